/* SPDX-License-Identifier: Apache-2.0
 *
 * compiler.c - the queue of modules and the thread that works through it.
 */
#include "cache.h"

#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define FAILURES_KEPT 1024u

struct wasm_compiler {
    struct wasm_compiler_options options;
    char *program;
    char *directory;
    pthread_t worker;
    bool has_worker; /* which has yet to be joined */
    atomic_bool cancelled;
    /* A ring that belongs to the worker. Without it, whoever can have a module
     * unloaded and loaded again could repeat a failure without end. */
    struct wasm_key *failed; /* FAILURES_KEPT */
    size_t failures;

    pthread_mutex_t lock; /* guards the queue */
    pthread_cond_t changed;
    /* A ring. A module leaves it only when it is finished. */
    struct wasm_module **queue;
    size_t first;
    size_t count;
};

static bool has_failed(const struct wasm_compiler *c,
                       const struct wasm_key *key)
{
    for (size_t i = 0; i < c->failures && i < FAILURES_KEPT; i++) {
        if (strcmp(c->failed[i].name, key->name) == 0) {
            return true;
        }
    }
    return false;
}

static bool can_compile(const struct wasm_compiler *c)
{
    return c->program != NULL && c->directory != NULL;
}

static void compile(struct wasm_compiler *c, struct wasm_module *module)
{
    const struct wasm_key key = wasm_cache_key(&c->options, module);
    struct wasm_error error = {"there is no compiler or no cache folder"};

    if (wasm_cache_find(&c->options, &key, module) || has_failed(c, &key) ||
        (can_compile(c) &&
         wasm_cache_fill(&c->options, &key, module, &c->cancelled, &error))) {
        return;
    }
    c->failed[c->failures++ % FAILURES_KEPT] = key;
    if (c->options.report != NULL && !atomic_load(&c->cancelled)) {
        c->options.report(c->options.context, key.title, error.text);
    }
}

static void *work(void *argument)
{
    struct wasm_compiler *c = argument;

    pthread_mutex_lock(&c->lock);
    while (c->count > 0) {
        struct wasm_module *module = c->queue[c->first];

        pthread_mutex_unlock(&c->lock);
        if (!atomic_load(&c->cancelled)) {
            compile(c, module);
        }
        wasm_module_free(module);
        pthread_mutex_lock(&c->lock);
        c->first = (c->first + 1) % c->options.queue_length;
        c->count--;
        pthread_cond_broadcast(&c->changed);
    }
    pthread_mutex_unlock(&c->lock);
    return NULL;
}

/* The worker ends when its queue is empty, so an idle chain has no thread. It
 * blocks all signals, which are the embedder's to handle. */
static bool start_worker(struct wasm_compiler *c)
{
    sigset_t all;
    sigset_t before;
    int failure;

    if (c->has_worker) {
        pthread_join(c->worker, NULL);
    }
    sigfillset(&all);
    pthread_sigmask(SIG_SETMASK, &all, &before);
    failure = pthread_create(&c->worker, NULL, work, c);
    pthread_sigmask(SIG_SETMASK, &before, NULL);
    c->has_worker = failure == 0;
    return c->has_worker;
}

static void destroy(struct wasm_compiler *c)
{
    pthread_cond_destroy(&c->changed);
    pthread_mutex_destroy(&c->lock);
    free(c->failed);
    free(c->queue);
    free(c->directory);
    free(c->program);
    free(c);
}

struct wasm_compiler *wasm_compiler_new(
    const struct wasm_compiler_options *options, struct wasm_error *error)
{
    struct wasm_compiler *c;

    if (options->queue_length == 0) {
        (void)snprintf(error->text, sizeof error->text,
                       "the compiler's queue must hold at least 1 module");
        return NULL;
    }
    (void)snprintf(error->text, sizeof error->text,
                   "no memory is available for the compiler");
    c = calloc(1, sizeof *c);
    if (c == NULL) {
        return NULL;
    }
    c->options = *options;
    pthread_mutex_init(&c->lock, NULL);
    pthread_cond_init(&c->changed, NULL);
    c->program = options->program ? strdup(options->program) : NULL;
    c->directory =
        options->directory ? wasm_cache_open(options->directory, error) : NULL;
    c->queue = calloc(options->queue_length, sizeof *c->queue);
    c->failed = malloc(FAILURES_KEPT * sizeof *c->failed);
    c->options.program = c->program;
    c->options.directory = c->directory;
    if ((options->program && !c->program) ||
        (options->directory && !c->directory) || !c->queue || !c->failed) {
        destroy(c);
        return NULL;
    }
    return c;
}

void wasm_compiler_free(struct wasm_compiler *compiler)
{
    if (compiler == NULL) {
        return;
    }
    atomic_store(&compiler->cancelled, true);
    if (compiler->has_worker) {
        pthread_join(compiler->worker, NULL);
    }
    destroy(compiler);
}

bool wasm_compiler_submit(struct wasm_compiler *compiler,
                          struct wasm_module *module)
{
    size_t length = compiler->options.queue_length;
    bool has_room;

    if (atomic_load(&module->submitted)) {
        return true;
    }
    pthread_mutex_lock(&compiler->lock);
    has_room = compiler->count < length;
    if (has_room && !atomic_exchange(&module->submitted, true)) {
        if (compiler->count == 0 && !start_worker(compiler)) {
            atomic_store(&module->submitted, false);
            pthread_mutex_unlock(&compiler->lock);
            return false;
        }
        compiler->queue[(compiler->first + compiler->count++) % length] =
            wasm_module_retain(module);
    }
    pthread_mutex_unlock(&compiler->lock);
    return has_room;
}

bool wasm_compiler_find(struct wasm_compiler *compiler,
                        struct wasm_module *module)
{
    const struct wasm_key key = wasm_cache_key(&compiler->options, module);

    if (wasm_cache_find(&compiler->options, &key, module)) {
        atomic_store(&module->submitted, true);
        return true;
    }
    if (can_compile(compiler) &&
        wasm_cache_is_unfinished(&compiler->options, &key)) {
        (void)wasm_compiler_submit(compiler, module);
    }
    return false;
}

void wasm_compiler_wait(struct wasm_compiler *compiler)
{
    pthread_mutex_lock(&compiler->lock);
    while (compiler->count > 0) {
        pthread_cond_wait(&compiler->changed, &compiler->lock);
    }
    pthread_mutex_unlock(&compiler->lock);
}
