/* SPDX-License-Identifier: Apache-2.0
 *
 * precompile.c - a module is compiled once the interpreter has spent enough on
 * it. Larger modules must earn more, so that cheap calls cannot keep the
 * compiler busy.
 */
#include "precompile.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define HOT_GAS 100000000u
#define HOT_GAS_PER_BYTE 2000u
#define LOGGED_STEPS 10u

/* X(id, kind, name, unit, help). The node's status shows those that start with
 * "compile". */
#define METRICS(X)                                                             \
    X(FAILURES, counter, "compile_failures", "total",                          \
      "Modules that could not be compiled.")                                   \
    X(SUCCESSES, counter, "compiled_modules", "total",                         \
      "Modules that were compiled.")                                           \
    X(UNITS, gauge, "compile_units", "",                                       \
      "Translation units of the module that is being compiled, or 0.")         \
    X(UNITS_DONE, gauge, "compile_units_done", "",                             \
      "Those of them that are finished.")

#define METRIC_ID(id, ...) id,
enum metric { METRICS(METRIC_ID) METRIC_COUNT };

struct precompiler {
    const struct vt_host *host;
    const struct vt_svc_native *native;
    const struct vt_svc_metrics *metrics;
    uint32_t handles[METRIC_COUNT];
    enum precompile_mode mode;
    bool has_warned; /* only the compiler's thread uses it */
    atomic_bool has_warned_of_library;
    struct wasm_compiler *compiler;
};

__attribute__((format(printf, 3, 4))) static void say(
    const struct vt_host *host, uint32_t level, const char *format, ...)
{
    const struct vt_svc_log *log =
        host->service(host, VT_SVC_LOG, VT_UPTO(struct vt_svc_log, put));
    char line[400];
    va_list arguments;

    if (log != NULL) {
        va_start(arguments, format);
        (void)vsnprintf(line, sizeof line, format, arguments);
        va_end(arguments);
        log->put(host, level, line, strlen(line));
    }
}

static void count(const struct precompiler *p, enum metric metric)
{
    if (p->metrics != NULL) {
        p->metrics->add(p->host, p->handles[metric], 1);
    }
}

static void show_units(const struct precompiler *p, uint32_t done, uint32_t all)
{
    if (p->metrics != NULL) {
        p->metrics->set(p->host, p->handles[UNITS_DONE], done);
        p->metrics->set(p->host, p->handles[UNITS], all);
    }
}

/* A broken compiler fails for every module, so only the first is a warning. */
static void report(void *context, const char *module, const char *problem)
{
    struct precompiler *p = context;

    say(p->host, p->has_warned ? VT_LOG_INFO : VT_LOG_WARN,
        "module %s stays interpreted: %s", module, problem);
    p->has_warned = true;
    count(p, FAILURES);
}

static void show_progress(void *context, const struct wasm_progress *now)
{
    const struct precompiler *p = context;
    const uint32_t step = now->units / LOGGED_STEPS + 1;
    const bool is_complete = now->units_done == now->units;

    if (now->stage == WASM_BEGUN ||
        (now->stage == WASM_ADVANCED && step > 1 && !is_complete &&
         now->units_done % step == 0)) {
        say(p->host, VT_LOG_INFO,
            "compiling module %s (%zu bytes): %" PRIu32 " of %" PRIu32
            " units are done",
            now->module, now->bytes, now->units_done, now->units);
    }
    if (now->stage != WASM_ENDED) {
        show_units(p, now->units_done, now->units);
        return;
    }
    show_units(p, 0, 0);
    if (is_complete) {
        say(p->host, VT_LOG_INFO,
            "compiled module %s in %.1f s of CPU time; functions left to the "
            "interpreter: %" PRIu32,
            now->module, (double)now->cpu_ms / 1000, now->interpreted);
        count(p, SUCCESSES);
    }
}

static void *open_library(void *context, const char *path)
{
    struct precompiler *p = context;
    struct vt_err err = {.size = sizeof err};
    void *library = NULL;
    const vt_status status = p->native->open(p->host, path, &library, &err);

    if (status != VT_OK && status != VT_E_NOTFOUND &&
        !atomic_exchange(&p->has_warned_of_library, true)) {
        say(p->host, VT_LOG_WARN, "native code was not loaded: %s", err.text);
    }
    return status == VT_OK ? library : NULL;
}

static void declare_metrics(struct precompiler *p)
{
    p->metrics = p->host->service(p->host, VT_SVC_METRICS,
                                  VT_UPTO(struct vt_svc_metrics, set));
#define DECLARE(id, kind, name, unit, help)                                    \
    p->handles[id] = p->metrics->kind(p->host, name, unit, help);
    if (p->metrics != NULL) {
        METRICS(DECLARE)
    }
#undef DECLARE
}

/* Without a compiler or a folder, installed native code is still used. */
static void start(struct precompiler *p, const struct precompile_options *given)
{
    struct vt_err err = {.size = sizeof err};
    struct wasm_error error;
    const char *obstacle = NULL;
    struct wasm_compiler_options options = {.cache_bytes = given->cache_bytes,
                                            .queue_length = 16,
                                            .unit_size = WASM_UNIT_SIZE,
                                            .cpu_seconds = 3600,
                                            .wall_seconds = 4 * 3600,
                                            .memory_mib = 512,
                                            .niceness = 19,
                                            .sha256 = p->native->sha256,
                                            .open = open_library,
                                            .symbol = p->native->symbol,
                                            .close = p->native->close,
                                            .report = report,
                                            .progress = show_progress,
                                            .context = p};

    if (p->mode == MODE_INSTALLED) {
        p->compiler = wasm_compiler_new(&options, &error);
        return;
    }
    if (p->native->folder(p->host, &options.directory, &err) != VT_OK) {
        options.directory = NULL;
        obstacle = err.text;
    } else if (wasm_compiler_is_installed(given->compiler)) {
        options.program = given->compiler;
    } else {
        (void)snprintf(err.text, sizeof err.text,
                       "the compiler \"%.100s\" was not found; install gcc, or "
                       "set `compiler` in [engine.wasm]",
                       given->compiler);
        obstacle = err.text;
    }
    p->compiler = wasm_compiler_new(&options, &error);
    if (p->compiler == NULL) {
        obstacle = error.text;
        options.directory = NULL;
        p->compiler = wasm_compiler_new(&options, &(struct wasm_error){""});
    }
    if (obstacle != NULL) {
        say(p->host, p->mode == MODE_AUTO ? VT_LOG_INFO : VT_LOG_WARN,
            "contracts are interpreted unless their native code is installed: "
            "%s",
            obstacle);
    } else if (!wasm_compiler_can_hide_files()) {
        say(p->host, VT_LOG_INFO,
            "this kernel has no Landlock, so the compiler's access to files "
            "is not restricted");
    }
}

struct precompiler *precompiler_new(const struct vt_host *host,
                                    const struct precompile_options *options)
{
    const struct vt_svc_native *native = host->service(
        host, VT_SVC_NATIVE, VT_UPTO(struct vt_svc_native, close));
    struct precompiler *p;

    if (options->mode == MODE_DYNAMIC) {
        return NULL;
    }
    p = native != NULL ? malloc(sizeof *p) : NULL;
    if (p == NULL) {
        say(host,
            options->mode == MODE_PRECOMPILED ? VT_LOG_WARN : VT_LOG_DEBUG,
            "contracts are interpreted: %s",
            native == NULL ? "this program does not load native code"
                           : "there is no memory for a compiler");
        return NULL;
    }
    *p = (struct precompiler){
        .host = host, .native = native, .mode = options->mode};
    declare_metrics(p);
    start(p, options);
    if (p->compiler == NULL) {
        free(p);
        return NULL;
    }
    return p;
}

void precompiler_free(struct precompiler *p)
{
    if (p != NULL) {
        wasm_compiler_free(p->compiler);
        free(p);
    }
}

void precompile_loaded(struct precompiler *p, struct wasm_module *module,
                       size_t size, bool is_runtime,
                       struct precompile_heat *heat)
{
    heat->threshold = p != NULL && p->mode == MODE_PRECOMPILED
                          ? 0
                          : HOT_GAS + (uint64_t)size * HOT_GAS_PER_BYTE;
    if (p != NULL && is_runtime) {
        (void)wasm_compiler_find(p->compiler, module);
    }
}

/* If the queue is full, the next call tries again. */
void precompile_used(struct precompiler *p, struct wasm_module *module,
                     uint64_t gas, struct precompile_heat *heat)
{
    if (p != NULL && p->mode != MODE_INSTALLED &&
        !wasm_module_is_native(module) &&
        atomic_fetch_add(&heat->gas, gas) + gas >= heat->threshold) {
        (void)wasm_compiler_submit(p->compiler, module);
    }
}
