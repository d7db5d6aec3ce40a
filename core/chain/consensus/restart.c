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
#include "chain/inside.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>

#define PAUSE_NS (100 * VT_MS) /* before the first one; then twice as long */
#define RESTARTS_MAX 6u
#define FORGIVEN_NS (600 * 1000 * VT_MS) /* without a loss */
#define SOON_NS (10 * VT_MS)

static const struct vt_isolated *isolated_of(const struct vt_chain *chain)
{
    return chain->epoch->parts->module->isolated;
}

static void count(const struct vt_chain *chain)
{
    char labels[64];

    (void)snprintf(labels, sizeof labels, "chain=\"%s\"",
                   chain->args.config->name);
    vt_metric_add(vt_metric_counter("engine_restarts_total", labels,
                                    "Engines in a process of their own that "
                                    "were lost and made anew."),
                  1);
}

static void wake(struct vt_chain *chain, uint64_t at_ns)
{
    chain->wake_ns = at_ns;
    chain->args.world->ops->wake_at(chain->args.world, at_ns);
}

static void ask(struct vt_chain *chain, const char *why)
{
    struct vt_restart *r = &chain->restart;
    const uint64_t now = vt_chain_now(chain);
    uint64_t pause_ns;

    if (now - r->lost_ns > FORGIVEN_NS) {
        r->count = 0;
    }
    r->lost_ns = now;
    if (r->count == RESTARTS_MAX) {
        chain->handover.is_on = 0;
        vt_chain_fail(chain,
                      "its engine was started again %u times, and now it %s",
                      RESTARTS_MAX, why);
        return;
    }
    pause_ns = PAUSE_NS << r->count++;
    r->at_ns = now + pause_ns;
    chain->handover.is_on = 1;
    wake(chain, r->at_ns);
    vt_log("chain", VT_LOG_WARN,
           "%s: at height %" PRIu64 " its engine %s; it starts again in "
           "%" PRIu64 " ms, %" PRIu32 " of %u times",
           chain->args.config->name, chain->tip.height, why, pause_ns / VT_MS,
           r->count, RESTARTS_MAX);
    count(chain);
}

void vt_restart_step(struct vt_chain *chain, vt_status status)
{
    if (isolated_of(chain) == NULL) {
        vt_chain_fail(chain, "the engine cannot go on: %s",
                      vt_status_text(status));
    } else if (!chain->is_halted && !chain->is_stopping) {
        ask(chain, vt_isolated_why(isolated_of(chain)));
    }
}

void vt_engine_blame(struct vt_chain *chain, const char *fmt, ...)
{
    char what[200];
    va_list args;

    va_start(args, fmt);
    (void)vsnprintf(what, sizeof what, fmt, args);
    va_end(args);
    if (isolated_of(chain) == NULL) {
        vt_chain_fail(chain, "the engine %s", what);
    } else if (!chain->is_halted && !chain->is_stopping &&
               chain->restart.at_ns == 0) {
        ask(chain, what);
    }
}

int vt_restart_create(struct vt_chain *chain)
{
    const struct vt_isolated *isolated = isolated_of(chain);

    if (isolated == NULL || vt_isolated_why(isolated)[0] == '\0') {
        return 0;
    }
    ask(chain, vt_isolated_why(isolated));
    return 1;
}

/* ---- making it anew ------------------------------------------------------ */

static void forget_waits(struct vt_candidate *c)
{
    while (!vt_list_empty(&c->waits)) {
        struct vt_wait *wait =
            VT_CONTAINER(c->waits.next, struct vt_wait, list);

        vt_list_remove(&wait->list);
        vt_free(wait);
    }
}

/* Bodies that were stored are promised to others and stay; their transactions
 * wait again, here too, because the engine may remember nothing of them. */
static void give_back(struct vt_chain *chain)
{
    VT_LIST_FOR_SAFE (item, next, &chain->blocks.all) {
        struct vt_candidate *c = VT_CONTAINER(item, struct vt_candidate, all);

        forget_waits(c);
        if (!c->is_retired) {
            vt_commit_requeue(chain, c);
        }
    }
}

static void make(struct vt_chain *chain)
{
    static const uint8_t no_target[32];
    struct vt_err err = VT_ERR_INIT;
    vt_status status;

    give_back(chain);
    (void)chain->args.world->ops->work(chain->args.world, 0,
                                       vt_view_of(NULL, 0), no_target);
    vt_engine_fini(&chain->engine);
    status = vt_engine_init(&chain->engine, chain, chain->epoch, &err);
    if (status == VT_OK) {
        status = vt_engine_open(&chain->engine, &err);
    }
    if (status == VT_OK) {
        vt_handover_start(chain);
        vt_sync_poll(chain); /* peers may still think that it is paused */
        vt_handover_follow(chain);
        vt_offences_follow(chain);
    } else if (!vt_restart_create(chain)) {
        chain->handover.is_on = 0;
        vt_chain_fail_with(chain, "its engine cannot start again", &err);
    }
}

void vt_restart_try(struct vt_chain *chain)
{
    const uint64_t now = vt_chain_now(chain);

    vt_build_drop_all(chain);
    vt_fetch_drop_all(chain);
    vt_commit_publish(chain);
    if (chain->jobs > 0 || vt_journal_busy(chain->journal) ||
        chain->is_halted) {
        return; /* something will come back */
    }
    if (!vt_list_empty(&chain->decided)) {
        wake(chain, now + SOON_NS); /* the pool was full */
    } else if (now < chain->restart.at_ns) {
        wake(chain, chain->restart.at_ns);
    } else {
        make(chain);
    }
}

void vt_restart_now(struct vt_chain *chain)
{
    chain->restart.at_ns = 1; /* in the past, and 0 means no restart */
    chain->handover.is_on = 1;
}
