/* SPDX-License-Identifier: Apache-2.0
 *
 * restart.c - an engine in a process of its own can be lost while all else of
 * its chain is well. It is made anew from the log, as after a start of the
 * node: a few times, with growing pauses, then the chain halts. What was
 * decided is published first; what was not waits again.
 */
#include "base/alloc.h"
#include "base/bytes.h"
#include "base/log.h"
#include "base/status.h"
#include "chain/consensus/consensus.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>

#define PAUSE_NS (100 * VT_MS) /* before the first one; then twice as long */
#define RESTARTS_MAX 6u
#define FORGIVEN_NS (600 * 1000 * VT_MS) /* without a loss */

static const struct vt_isolated *isolated_of(const struct vt_engine *engine)
{
    return engine->epochs->current->parts->module->isolated;
}

static void count(const struct vt_engine *engine)
{
    char labels[64];

    (void)snprintf(labels, sizeof labels, "chain=\"%s\"",
                   engine->ctx->args.config->name);
    vt_metric_add(vt_metric_counter("engine_restarts_total", labels,
                                    "Engines in a process of their own that "
                                    "were lost and made anew."),
                  1);
}

static void ask(struct vt_engine *engine, const char *why)
{
    struct vt_restart *r = &engine->restart;
    const uint64_t now = vt_ctx_now(engine->ctx);
    uint64_t pause_ns;

    if (now - r->lost_ns > FORGIVEN_NS) {
        r->count = 0;
    }
    r->lost_ns = now;
    if (r->count == RESTARTS_MAX) {
        engine->ctx->is_suspended = 0;
        vt_ctx_fail(engine->ctx,
                    "its engine was started again %u times, and now it %s",
                    RESTARTS_MAX, why);
        return;
    }
    pause_ns = PAUSE_NS << r->count++;
    r->at_ns = now + pause_ns;
    engine->ctx->is_suspended = 1;
    vt_ctx_wake(engine->ctx, r->at_ns);
    VT_CTX_LOG(engine->ctx, VT_LOG_WARN,
               "at height %" PRIu64 " its engine %s; it starts again in "
               "%" PRIu64 " ms, %" PRIu32 " of %u times",
               engine->ctx->tip.height, why, pause_ns / VT_MS, r->count,
               RESTARTS_MAX);
    count(engine);
}

void vt_restart_step(struct vt_engine *engine, vt_status status)
{
    if (isolated_of(engine) == NULL) {
        vt_ctx_fail(engine->ctx, "the engine cannot go on: %s",
                    vt_status_text(status));
    } else if (!engine->ctx->is_halted && !engine->ctx->is_stopping) {
        ask(engine, vt_isolated_why(isolated_of(engine)));
    }
}

void vt_engine_blame(struct vt_engine *engine, const char *fmt, ...)
{
    char what[200];
    va_list args;

    va_start(args, fmt);
    (void)vsnprintf(what, sizeof what, fmt, args);
    va_end(args);
    if (isolated_of(engine) == NULL) {
        vt_ctx_fail(engine->ctx, "the engine %s", what);
    } else if (!engine->ctx->is_halted && !engine->ctx->is_stopping &&
               engine->restart.at_ns == 0) {
        ask(engine, what);
    }
}

int vt_restart_create(struct vt_engine *engine)
{
    const struct vt_isolated *isolated = isolated_of(engine);

    if (isolated == NULL || vt_isolated_why(isolated)[0] == '\0') {
        return 0;
    }
    ask(engine, vt_isolated_why(isolated));
    return 1;
}

void vt_restart_now(struct vt_engine *engine)
{
    engine->restart.at_ns = 1; /* in the past, and 0 means no restart */
    engine->ctx->is_suspended = 1;
}

void vt_restart_end(struct vt_engine *engine)
{
    engine->restart.at_ns = 0;
}
