/* SPDX-License-Identifier: Apache-2.0
 *
 * pool.c - the processes of one isolated plugin: made alike from two stored
 * messages, lent to whoever asks.
 */
#include "config.h"

#include "isolate/inside.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/log.h"
#include "base/status.h"
#include "plugin/loader.h"

#include <stdio.h>
#include <string.h>

#define START_NS UINT64_C(60000000000) /* to map a plugin and test itself */
#define CHECKING_MAX 4u
#define LOST_MAX 16u /* in LOST_NS; then checks fail for the rest of it */
#define LOST_NS UINT64_C(60000000000)
#define SPARES_MAX 2u
#define LOAD_MAX (64u << 10)
#define OPTIONS_MAX (1u << 20)

vt_status vt_answer_status(struct vt_rd *answer, struct vt_err *err)
{
    vt_status status = (vt_status)vt_rd_u32(answer);
    struct vt_view text = vt_rd_var(answer, sizeof err->text - 1);
    char quoted[256];

    if (answer->failed || status > 0) {
        answer->failed = 1;
        return vt_err_set(err, VT_E_INTERNAL, "its answer is malformed");
    }
    if (status != VT_OK && text.len > 0) {
        text = vt_process_said(text, quoted);
        return vt_err_set(err, status, "%.*s", (int)text.len,
                          (const char *)text.ptr);
    }
    return status;
}

vt_status vt_isolated_lost(const struct vt_isolated *isolated,
                           const struct vt_process *process, vt_status status,
                           struct vt_err *err)
{
    return vt_err_set(
        err, VT_E_INTERNAL, "plugin %s: its process %s", isolated->stem,
        status == VT_E_IO ? process->why : vt_status_text(status));
}

/* ---- a new process ------------------------------------------------------- */

static void put_plugin(struct vt_buf *out, const char *stem,
                       const struct vt_plugin_file *file)
{
    vt_image_put_text(out, stem);
    vt_image_put_text(out, file->path);
}

static const char *log_level(const char *stem)
{
    static const char *const names[] = {"trace", "debug", "info",
                                        "warn",  "error", "fatal"};
    uint32_t level = VT_LOG_TRACE;

    while (level < VT_LOG_FATAL && !vt_log_enabled(stem, level)) {
        level++;
    }
    return names[level];
}

/* The files are checked here and now: the other side trusts that. */
static vt_status make_load(struct vt_isolated *s,
                           const struct vt_isolated_args *args,
                           struct vt_err *err)
{
    vt_status status = vt_registry_find(args->registry, s->stem, &s->file, err);

    vt_image_put_text(&s->load, PACKAGE_VERSION);
    vt_image_put_text(&s->load, args->host_name);
    vt_image_put_text(&s->load, args->chain_name);
    vt_image_put_text(&s->load, log_level(s->stem));
    (void)vt_buf_put_u32(&s->load, (uint32_t)s->kind);
    (void)vt_buf_put_u64(&s->load, args->isolation->memory_max_bytes);
    (void)vt_buf_put_u32(&s->load, s->file.validate);
    (void)vt_buf_put_u32(&s->load, args->isolation->scheme_count);
    (void)vt_buf_put_u32(&s->load, args->isolation->accepts_version_3 != 0);
    put_plugin(&s->load, s->stem, &s->file);
    for (uint32_t i = 0; i < args->isolation->scheme_count && status == VT_OK;
         i++) {
        struct vt_plugin_file *file = vt_alloc(sizeof *file);

        status = file == NULL
                     ? vt_err_set(err, VT_E_NOMEM, "no memory for a plugin")
                     : vt_registry_find(args->registry,
                                        args->isolation->schemes[i], file, err);
        if (status == VT_OK) {
            put_plugin(&s->load, args->isolation->schemes[i], file);
        }
        vt_free(file);
    }
    vt_hash_plain(s->load.data, s->load.len, &s->load_hash);
    return status == VT_OK && s->load.failed != VT_OK
               ? vt_err_set(err, s->load.failed, "no memory for a plugin")
               : status;
}

static vt_status tell(const struct vt_isolated *s, struct vt_process *p,
                      uint32_t kind, const struct vt_buf *message,
                      struct vt_rd *answer, struct vt_err *err)
{
    vt_status status;

    vt_talk_begin(&p->talk, kind);
    (void)vt_buf_put(&p->talk.out, message->data, message->len);
    status = vt_process_ask(p, START_NS, answer);
    if (status == VT_E_IO) {
        return vt_err_set(err, status, "%s: in a process of its own it %s",
                          s->file.shown, p->why);
    }
    return status == VT_OK ? vt_answer_status(answer, err)
                           : vt_err_set(err, status, "%s: %s", s->file.shown,
                                        vt_status_text(status));
}

/* Processes that had no instance and whose plugin was freed. An engine that is
 * about to take over is tried first, and time is short then: the second time it
 * is there already. */
static pthread_mutex_t spare_lock = PTHREAD_MUTEX_INITIALIZER;
static struct vt_process *spares[SPARES_MAX];

static struct vt_process *take_spare(const struct vt_isolated *s)
{
    struct vt_process *p = NULL;

    (void)pthread_mutex_lock(&spare_lock);
    for (size_t i = 0; i < SPARES_MAX && p == NULL; i++) {
        if (spares[i] != NULL &&
            vt_hash_eq(&spares[i]->loaded, &s->load_hash)) {
            p = spares[i];
            p->name = s->stem;
            p->stop = s->stop;
            spares[i] = NULL;
        }
    }
    (void)pthread_mutex_unlock(&spare_lock);
    return p;
}

/* In place of one that nobody wanted for longer. */
static void spare(struct vt_process *p)
{
    static size_t next;
    struct vt_process *old;

    p->name = "";
    p->stop = NULL;
    p->limit_set_ns = 0;
    p->has_options = 0;
    (void)pthread_mutex_lock(&spare_lock);
    old = spares[next];
    spares[next] = p;
    next = (next + 1) % SPARES_MAX;
    (void)pthread_mutex_unlock(&spare_lock);
    vt_process_end(old);
}

/* answer, of the load, borrows from *out. */
static vt_status start(const struct vt_isolated *s, struct vt_process **out,
                       struct vt_rd *answer, struct vt_err *err)
{
    vt_status status;

    *out = take_spare(s);
    if (*out != NULL &&
        tell(s, *out, VT_TALK_LOAD, &s->load, answer, err) == VT_OK) {
        return VT_OK;
    }
    vt_process_end(*out);
    status = vt_process_start(s->stem, s->mono_ns, out, err);
    if (status == VT_OK) {
        (*out)->loaded = s->load_hash;
        (*out)->stop = s->stop;
        status = tell(s, *out, VT_TALK_LOAD, &s->load, answer, err);
    }
    if (status != VT_OK) {
        vt_process_end(*out);
        *out = NULL;
    }
    return status;
}

static vt_status give_options(const struct vt_isolated *s, struct vt_process *p,
                              struct vt_err *err)
{
    struct vt_rd answer;
    vt_status status = VT_OK;

    if (!p->has_options) {
        status = tell(s, p, VT_TALK_OPTIONS, &s->options, &answer, err);
        p->has_options = status == VT_OK;
    }
    return status;
}

/* One that lives, or NULL. */
static struct vt_process *take_idle(struct vt_isolated *s)
{
    struct vt_process *p;

    for (;;) {
        (void)pthread_mutex_lock(&s->lock);
        p = s->idle;
        if (p != NULL) {
            s->idle = p->next;
        }
        (void)pthread_mutex_unlock(&s->lock);
        if (p == NULL || vt_process_lives(p)) {
            return p;
        }
        vt_process_end(p);
    }
}

vt_status vt_pool_process(struct vt_isolated *s, struct vt_process **out,
                          struct vt_err *err)
{
    struct vt_rd answer;
    vt_status status = VT_E_IO;

    *out = take_idle(s);
    if (*out != NULL) {
        status = give_options(s, *out, err);
    }
    if (status != VT_OK) {
        vt_process_end(*out);
        status = start(s, out, &answer, err);
        if (status == VT_OK) {
            status = give_options(s, *out, err);
        }
    }
    if (status != VT_OK) {
        vt_process_end(*out);
        *out = NULL;
    }
    return status;
}

/* ---- the pure functions -------------------------------------------------- */

/* Returns 0 when too many were lost of late. */
static int may_check(struct vt_isolated *s)
{
    int is_fine;

    (void)pthread_mutex_lock(&s->lock);
    while (s->checking == CHECKING_MAX) {
        (void)pthread_cond_wait(&s->freed, &s->lock);
    }
    if (s->lost > 0 && s->mono_ns(NULL) - s->lost_ns > LOST_NS) {
        s->lost = 0;
    }
    is_fine = s->lost < LOST_MAX;
    s->checking += (uint32_t)is_fine;
    (void)pthread_mutex_unlock(&s->lock);
    return is_fine;
}

void vt_pool_done(struct vt_isolated *s, struct vt_process *p)
{
    (void)pthread_mutex_lock(&s->lock);
    s->checking--;
    if (p != NULL && p->pid != 0) {
        p->next = s->idle;
        s->idle = p;
        p = NULL;
    }
    (void)pthread_cond_signal(&s->freed);
    (void)pthread_mutex_unlock(&s->lock);
    vt_process_end(p);
}

static void note_lost(struct vt_isolated *s, const struct vt_process *p)
{
    vt_log(s->stem, VT_LOG_WARN,
           "%s: the process that checks proofs and headers %s; another one "
           "takes its place",
           s->chain, p->why);
    (void)pthread_mutex_lock(&s->lock);
    if (s->lost++ == 0) {
        s->lost_ns = s->mono_ns(NULL);
    }
    (void)pthread_mutex_unlock(&s->lock);
}

void vt_pool_blame(struct vt_isolated *s, struct vt_process *p,
                   const char *what)
{
    (void)vt_process_blame(p, what);
    note_lost(s, p);
}

/* Returns VT_E_IO when the process was lost over it. */
static vt_status try_once(struct vt_isolated *s, uint32_t kind,
                          const struct vt_buf *question,
                          struct vt_process **process, struct vt_rd *answer,
                          struct vt_err *err)
{
    vt_status status = vt_pool_process(s, process, err);

    if (status != VT_OK) {
        return status == VT_E_IO ? VT_E_INTERNAL : status;
    }
    vt_talk_begin(&(*process)->talk, kind);
    (void)vt_buf_put(&(*process)->talk.out, question->data, question->len);
    status = vt_process_ask(*process, s->isolation.step_max_ns, answer);
    if (status == VT_E_IO) {
        note_lost(s, *process);
        (void)vt_isolated_lost(s, *process, status, err);
    }
    return status;
}

vt_status vt_pool_ask(struct vt_isolated *s, uint32_t kind,
                      const struct vt_buf *question,
                      struct vt_process **process, struct vt_rd *answer,
                      struct vt_err *err)
{
    vt_status status = question->failed;

    *process = NULL;
    for (int i = 0; i < 2 && status == VT_OK; i++) {
        if (!may_check(s)) {
            return vt_err_set(err, VT_E_INTERNAL,
                              "plugin %s: it lost %u processes over checks "
                              "within a minute: none more for now",
                              s->stem, LOST_MAX);
        }
        status = try_once(s, kind, question, process, answer, err);
        if (status == VT_OK) {
            return vt_answer_status(answer, err);
        }
        vt_pool_done(s, *process);
        *process = NULL;
        status = status == VT_E_IO && i == 0 ? VT_OK : status;
    }
    return status == VT_E_IO ? VT_E_INTERNAL : status;
}

/* ---- life ---------------------------------------------------------------- */

static const void *no_service(const struct vt_host *host, const char *id,
                              uint32_t min_size)
{
    (void)host;
    (void)id;
    (void)min_size;
    return NULL; /* the plugin has its services where it runs */
}

static struct vt_isolated *isolated_new(const struct vt_isolated_args *args,
                                        const char *stem)
{
    struct vt_isolated *s = vt_alloc(sizeof *s);

    if (s == NULL) {
        return NULL;
    }
    (void)snprintf(s->stem, sizeof s->stem, "%s", stem);
    (void)snprintf(s->chain, sizeof s->chain, "%s", args->chain_name);
    (void)snprintf(s->labels, sizeof s->labels, "chain=\"%.64s\"",
                   args->chain_name);
    s->isolation = *args->isolation;
    s->kind = args->kind;
    s->net = args->net;
    s->stop = args->stop;
    s->mono_ns = args->mono_ns;
    s->host.size = VT_UPTO(struct vt_host, service);
    s->host.abi_major = VT_ABI_MAJOR;
    s->host.abi_minor = VT_ABI_MINOR;
    s->host.name = args->host_name;
    s->host.version = PACKAGE_VERSION;
    s->host.ctx = s;
    s->host.service = no_service;
    vt_arena_init(&s->texts, 1u << 20);
    vt_buf_init(&s->load, LOAD_MAX);
    vt_buf_init(&s->options, OPTIONS_MAX);
    (void)pthread_mutex_init(&s->lock, NULL);
    (void)pthread_cond_init(&s->freed, NULL);
    return s;
}

vt_status vt_isolated_load(const struct vt_isolated_args *args,
                           const char *stem, const struct vt_module **out,
                           struct vt_err *err)
{
    struct vt_isolated *s = isolated_new(args, stem);
    struct vt_process *first = NULL;
    struct vt_rd answer;
    vt_status status;

    *out = NULL;
    if (s == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for a plugin");
    }
    status = make_load(s, args, err);
    if (status == VT_OK) {
        status = start(s, &first, &answer, err);
    }
    if (status == VT_OK) {
        s->idle = first;
        status = vt_isolated_describe(s, &answer, err);
    }
    if (status != VT_OK) {
        vt_isolated_free(s);
        return status;
    }
    *out = &s->module;
    return VT_OK;
}

vt_status vt_isolated_set(struct vt_isolated *s, const struct vt_cfg *cfg)
{
    vt_buf_clear(&s->options);
    (void)vt_buf_put_u32(&s->options, s->module.desc.keys.count);
    for (uint32_t i = 0; i < s->module.desc.keys.count; i++) {
        (void)vt_buf_put_u64(&s->options, cfg->u64(cfg, i));
        (void)vt_buf_put_var(&s->options, cfg->bytes(cfg, i));
    }
    return s->options.failed;
}

const struct vt_host *vt_isolated_host(const struct vt_isolated *isolated)
{
    return &isolated->host;
}

const char *vt_isolated_why(const struct vt_isolated *isolated)
{
    return isolated->why;
}

void vt_isolated_free(struct vt_isolated *s)
{
    struct vt_process *p;

    if (s == NULL) {
        return;
    }
    while ((p = take_idle(s)) != NULL) {
        if (s->idle == NULL) {
            spare(p);
        } else {
            vt_process_end(p);
        }
    }
    if (s->module.isolated != NULL) {
        vt_descriptor_drop(&s->module);
    }
    vt_arena_fini(&s->texts);
    vt_buf_fini(&s->load);
    vt_buf_fini(&s->options);
    (void)pthread_cond_destroy(&s->freed);
    (void)pthread_mutex_destroy(&s->lock);
    vt_free(s);
}
