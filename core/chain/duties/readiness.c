/* SPDX-License-Identifier: Apache-2.0
 *
 * readiness.c - whether this node reports that it is ready for the next epoch.
 *
 * The ledger calls a switch off unless more than two thirds of the next
 * validators' weight sends READY. A node sends it only when it can run the
 * engine and exchange votes with a quorum, so a validator set that could not
 * finalise a block never takes over.
 */
#include "base/bytes.h"
#include "base/log.h"
#include "base/status.h"
#include "chain/duties/duties.h"
#include "modules/governance/governance.h"

#include <inttypes.h>
#include <string.h>

/* Long enough to connect again with the default `reconnect_max`. */
#define GRACE_MS 15000
#define RECHECK_NS (100 * VT_MS)

/* ---- connections --------------------------------------------------------- */

static enum vt_link link_to(const struct vt_duties *duties, uint32_t index)
{
    struct vt_world *world = duties->ctx->args.world;

    return world->ops->link(world, duties->readiness.next->names[index]);
}

static int is_new(const struct vt_duties *duties, uint32_t index)
{
    const struct vt_epoch *now = duties->epochs->current;

    return vt_address_find(now->addresses, now->cs.members.count,
                           &duties->readiness.next->addresses[index]) ==
           UINT32_MAX;
}

static int is_ready(const struct vt_duties *duties, const struct vt_switch *sw,
                    uint32_t index)
{
    return !vt_switch_awaits(sw, &duties->epochs->current->electorate,
                             &duties->readiness.next->addresses[index],
                             &sw->digest);
}

/* The ledger's own threshold applies to an engine that declares no quorum.
 * Proof of work needs that much to end its epoch again. */
static int is_enough(struct vt_voting_power reached,
                     const struct vt_epoch *next)
{
    if (vt_fault_model_of(next->parts->consensus).is_declared &&
        vt_epoch_needs_quorum(next)) {
        return vt_power_is_quorum(&reached, next);
    }
    return vt_quorum_is_met(VT_QUORUM_TWO_THIRDS_WEIGHT, reached,
                            vt_power_total(next));
}

/* The index of a validator that this node needs and cannot reach, or
 * VT_PEER_NONE.
 *
 * Validators that each reach a different quorum may still not form one. The
 * current ones have shown that they do. A new one that lacks a connection
 * therefore lets them report first, and must reach all that are ready. */
static uint32_t find_missing(const struct vt_duties *duties,
                             const struct vt_switch *sw)
{
    const struct vt_epoch *next = duties->readiness.next;
    const int is_joining = is_new(duties, next->self);
    struct vt_voting_power reached = {0};
    uint32_t missing = VT_PEER_NONE;

    for (uint32_t i = 0; i < next->cs.members.count; i++) {
        if (i != next->self && link_to(duties, i) != VT_LINK_UP) {
            missing = i;
            if (is_joining && is_ready(duties, sw, i)) {
                return i;
            }
        } else if (!is_joining || is_new(duties, i) ||
                   is_ready(duties, sw, i)) {
            vt_power_add(&reached, next, i);
        }
    }
    return is_enough(reached, next) ? VT_PEER_NONE : missing;
}

static vt_status check_links(const struct vt_duties *duties,
                             const struct vt_switch *sw, struct vt_err *err)
{
    const struct vt_epoch *next = duties->readiness.next;
    uint32_t missing;

    if (link_to(duties, next->self) != VT_LINK_SELF) {
        return vt_err_set(err, VT_E_INVALID,
                          "its key is listed under the name %s; propose the "
                          "change again with this node's name",
                          next->names[next->self]);
    }
    missing = find_missing(duties, sw);
    if (missing == VT_PEER_NONE) {
        return VT_OK;
    }
    return vt_err_set(err, VT_E_STATE,
                      link_to(duties, missing) == VT_LINK_NO_ROLE
                          ? "the certificate of %s lacks the role consensus; "
                            "issue one that has it"
                          : "it has no connection to %s; check that name, "
                            "[peers], and that the node runs this chain",
                      next->names[missing]);
}

/* One miner is enough, so a node that does not mine waits until another one is
 * ready. The probe would end a search, and is left out while one may run. */
static vt_status check_mining(const struct vt_duties *duties,
                              const struct vt_switch *sw, struct vt_err *err)
{
    static const uint8_t no_target[32];
    struct vt_world *world = duties->ctx->args.world;
    uint64_t ready;
    uint64_t total;

    vt_switch_count(sw, &duties->epochs->current->electorate, &ready, &total);
    if (!duties->readiness.next->has_mining ||
        duties->epochs->current->has_mining || ready > 0 ||
        world->ops->work(world, 0, vt_view_of(NULL, 0), no_target) !=
            VT_E_UNSUPPORTED) {
        return VT_OK;
    }
    return vt_err_set(err, VT_E_STATE,
                      "no validator that mines is ready; set miners in [node], "
                      "or in [subchains], on at least one");
}

/* ---- reporting ----------------------------------------------------------- */

static void warn(const struct vt_duties *duties, uint64_t at)
{
    VT_CTX_LOG(duties->ctx, VT_LOG_WARN,
               "this node cannot take part in the epoch that begins after "
               "block %" PRIu64 ": %s",
               at, duties->readiness.obstacle.text);
}

/* A READY for a switch that was replaced or withdrawn gets into no block, and
 * would hold its sender's nonce against the next one until it expires. */
static void drop_obsolete(struct vt_duties *duties, const struct vt_switch *sw)
{
    const struct vt_pooled *pending;
    size_t position = 0;

    while ((pending = vt_mempool_next(duties->intake->pool, &position)) !=
           NULL) {
        if (pending->tx.kind == VT_TX_READY &&
            !vt_view_eq(pending->tx.payload, vt_view_of(sw->digest.b, 32))) {
            const struct vt_hash id = pending->tx.id;

            vt_mempool_remove(duties->intake->pool, &id);
        }
    }
}

/* The period runs from the tip's time, so that a node which restarts meanwhile
 * ends it with the others. They would time out on a leader that still waits. */
static uint64_t grace_end(const struct vt_ctx *ctx)
{
    struct vt_world *world = ctx->args.world;
    const int64_t age_ms = world->ops->wall_ms(world) - ctx->tip.time_ms;
    const int64_t left_ms = age_ms > 0 ? GRACE_MS - age_ms : GRACE_MS;

    return vt_ctx_now(ctx) + (left_ms > 0 ? (uint64_t)left_ms * VT_MS : 0);
}

void vt_readiness_report(struct vt_duties *duties, const struct vt_switch *sw)
{
    struct vt_readiness *h = &duties->readiness;

    if (!vt_hash_eq(&h->tried, &sw->digest)) {
        vt_readiness_reset(duties);
        drop_obsolete(duties, sw);
        h->tried = sw->digest;
        h->grace_end_ns = grace_end(duties->ctx);
        if (vt_epochs_try_next(duties->epochs, sw->at, sw->spec, &h->next,
                               &h->obstacle) != VT_OK) {
            warn(duties, sw->at);
        }
    }
    if (h->next == NULL || h->next->self == VT_PEER_NONE ||
        is_ready(duties, sw, h->next->self) ||
        (!h->has_reported &&
         (check_links(duties, sw, &h->obstacle) != VT_OK ||
          check_mining(duties, sw, &h->obstacle) != VT_OK))) {
        return;
    }
    h->obstacle.text[0] = '\0';
    h->has_reported = 1;
    /* It expires at the height where readiness is counted. */
    (void)vt_say(duties->intake, VT_TX_READY, vt_view_of(sw->digest.b, 32),
                 sw->at - duties->ctx->args.config->switch_freeze);
}

int vt_readiness_in_grace(struct vt_duties *duties, const struct vt_switch *sw)
{
    if (vt_ctx_now(duties->ctx) >= duties->readiness.grace_end_ns ||
        vt_switch_is_ready(sw, &duties->epochs->current->electorate)) {
        return 0;
    }
    /* No block announces a new connection or the end of the grace period. */
    vt_say_within(duties->intake, RECHECK_NS);
    return 1;
}

void vt_readiness_end(struct vt_duties *duties, uint64_t at)
{
    struct vt_readiness *h = &duties->readiness;

    if (h->next != NULL && h->obstacle.text[0] != '\0') {
        warn(duties, at);
    }
    vt_epoch_free(h->next);
    h->next = NULL;
    h->tried = (struct vt_hash){0};
}

void vt_readiness_reset(struct vt_duties *duties)
{
    struct vt_readiness *h = &duties->readiness;

    h->obstacle = (struct vt_err)VT_ERR_INIT;
    h->has_reported = 0;
    vt_readiness_end(duties, 0);
}
