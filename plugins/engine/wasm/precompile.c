/* SPDX-License-Identifier: Apache-2.0
 *
 * precompile.c - a module is compiled once the interpreter has spent enough on
 * it. Larger modules must earn more, so that cheap calls cannot keep the
 * compiler busy.
 */
#include "precompile.h"

#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define HOT_GAS 100000000u
#define HOT_GAS_PER_BYTE 2000u

struct precompiler {
    const struct vt_host *host;
    const struct vt_svc_native *native;
    const struct vt_svc_metrics *metrics;
    uint32_t failures; /* the handle of the metric */
    enum precompile_mode mode;
    bool has_warned; /* only the compiler's thread uses it */
    struct wasm_compiler *compiler;
};

static void say(const struct vt_host *host, uint32_t level, const char *what,
                const char *why)
{
    const struct vt_svc_log *log =
        host->service(host, VT_SVC_LOG, VT_UPTO(struct vt_svc_log, put));
    char line[400];

    if (log != NULL) {
        (void)snprintf(line, sizeof line, "%s: %s", what, why);
        log->put(host, level, line, strlen(line));
    }
}

/* A broken compiler fails for every module, so only the first is a warning. */
static void report(void *context, const char *problem)
{
    struct precompiler *p = context;

    say(p->host, p->has_warned ? VT_LOG_DEBUG : VT_LOG_WARN,
        "a contract stays interpreted", problem);
    p->has_warned = true;
    if (p->metrics != NULL) {
        p->metrics->add(p->host, p->failures, 1);
    }
}

static void *open_library(void *context, const char *path)
{
    const struct precompiler *p = context;
    struct vt_err err = {.size = sizeof err};
    void *library = NULL;

    return p->native->open(p->host, path, &library, &err) == VT_OK ? library
                                                                   : NULL;
}

static bool is_installed(const char *program)
{
    const char *path = getenv("PATH");

    if (strchr(program, '/') != NULL) {
        return access(program, X_OK) == 0;
    }
    for (path = path != NULL ? path : "/usr/bin:/bin"; *path != '\0';) {
        size_t length = strcspn(path, ":");
        char file[4096];

        (void)snprintf(file, sizeof file, "%.*s/%s", (int)length, path,
                       program);
        if (access(file, X_OK) == 0) {
            return true;
        }
        path += length + (path[length] == ':');
    }
    return false;
}

static bool start(struct precompiler *p, const struct precompile_options *given,
                  struct wasm_error *error)
{
    struct vt_err err = {.size = sizeof err};
    struct wasm_compiler_options options = {.program = given->compiler,
                                            .cache_bytes = given->cache_bytes,
                                            .queue_length = 16,
                                            .cpu_seconds = 1800,
                                            .wall_seconds = 4 * 3600,
                                            .memory_mib = 4096,
                                            .niceness = 19,
                                            .sha256 = p->native->sha256,
                                            .open = open_library,
                                            .symbol = p->native->symbol,
                                            .close = p->native->close,
                                            .report = report,
                                            .context = p};

    if (!is_installed(given->compiler)) {
        (void)snprintf(error->text, sizeof error->text,
                       "the compiler \"%.100s\" was not found; install gcc, or "
                       "set `compiler` in [engine.wasm]",
                       given->compiler);
        return false;
    }
    if (p->native->folder(p->host, &options.directory, &err) != VT_OK) {
        (void)snprintf(error->text, sizeof error->text, "%s", err.text);
        return false;
    }
    p->compiler = wasm_compiler_new(&options, error);
    return p->compiler != NULL;
}

struct precompiler *precompiler_new(const struct vt_host *host,
                                    const struct precompile_options *options)
{
    static const char interpreted[] = "contracts are interpreted";
    const struct vt_svc_native *native = host->service(
        host, VT_SVC_NATIVE, VT_UPTO(struct vt_svc_native, close));
    struct wasm_error error = {"there is no memory for a compiler"};
    struct precompiler *p;

    if (options->mode == MODE_DYNAMIC) {
        return NULL;
    }
    if (native == NULL) {
        say(host, options->mode == MODE_AUTO ? VT_LOG_DEBUG : VT_LOG_WARN,
            interpreted, "this program does not load native code");
        return NULL;
    }
    p = malloc(sizeof *p);
    if (p != NULL) {
        *p = (struct precompiler){
            .host = host, .native = native, .mode = options->mode};
        p->metrics = host->service(host, VT_SVC_METRICS,
                                   VT_UPTO(struct vt_svc_metrics, add));
        if (p->metrics != NULL) {
            p->failures =
                p->metrics->counter(host, "compile_failures", "total",
                                    "Modules that could not be compiled.");
        }
        if (start(p, options, &error)) {
            return p;
        }
    }
    say(host, options->mode == MODE_AUTO ? VT_LOG_INFO : VT_LOG_WARN,
        interpreted, error.text);
    free(p);
    return NULL;
}

void precompiler_free(struct precompiler *p)
{
    if (p != NULL) {
        wasm_compiler_free(p->compiler);
        free(p);
    }
}

void precompile_loaded(struct precompiler *p, struct wasm_module *module,
                       size_t size, struct precompile_heat *heat)
{
    heat->threshold = p != NULL && p->mode == MODE_PRECOMPILED
                          ? 0
                          : HOT_GAS + (uint64_t)size * HOT_GAS_PER_BYTE;
    precompile_used(p, module, 0, heat);
}

/* If the queue is full, the next call tries again. */
void precompile_used(struct precompiler *p, struct wasm_module *module,
                     uint64_t gas, struct precompile_heat *heat)
{
    if (p != NULL && !wasm_module_is_native(module) &&
        atomic_fetch_add(&heat->gas, gas) + gas >= heat->threshold) {
        (void)wasm_compiler_submit(p->compiler, module);
    }
}
