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
#include "chain/inside.h"
#include "modules/governance/governance.h"

#include <inttypes.h>
#include <string.h>

#define REPEAT_HEIGHTS 32u /* READY is sent again after so many blocks */

/* Only create() judges weights, the signature scheme and combined options. */
static vt_status try_engine(const struct vt_epoch *next, struct vt_err *err)
{
    const struct vt_parts *parts = next->parts;
    struct vt_cs_start start = {.size = VT_UPTO(struct vt_cs_start, handoff),
                                .self = next->self,
                                .epoch = &next->cs,
                                .slots.stride = sizeof(struct vt_slot),
                                .final_height = next->cs.start_height - 1};
    struct vt_cs *instance = NULL;
    vt_status status;

    memcpy(start.final_id, next->cs.parent, sizeof start.final_id);
    status = parts->consensus->create(parts->host, &parts->cfg, &start,
                                      &instance, err);
    if (status == VT_OK) {
        parts->consensus->destroy(instance);
    }
    return status;
}

static vt_status make_next(struct vt_chain *chain, uint64_t at,
                           struct vt_view spec, struct vt_epoch **out,
                           struct vt_err *err)
{
    struct vt_epoch_entry entry = {.start_height = at + 1, .spec = spec};
    struct vt_epoch *next = NULL;
    vt_status status = vt_epoch_next(&chain->ground, chain->epoch, &entry,
                                     &chain->tip.id, &next, err);

    if (status == VT_OK) {
        status = try_engine(next, err);
    }
    if (status != VT_OK) {
        vt_epoch_free(next);
        next = NULL;
    }
    *out = next;
    return status;
}

vt_status vt_handover_trial(struct vt_chain *chain, uint64_t at,
                            struct vt_view spec, struct vt_err *err)
{
    struct vt_epoch *next = NULL;
    const vt_status status = make_next(chain, at, spec, &next, err);

    vt_epoch_free(next);
    return status;
}

/* ---- connections --------------------------------------------------------- */

static enum vt_link link_to(const struct vt_chain *chain, uint32_t index)
{
    struct vt_world *world = chain->args.world;

    return world->ops->link(world, chain->handover.next->names[index]);
}

static int is_new(const struct vt_chain *chain, uint32_t index)
{
    const struct vt_epoch *now = chain->epoch;

    return vt_address_find(now->addresses, now->cs.members.count,
                           &chain->handover.next->addresses[index]) ==
           UINT32_MAX;
}

static int is_ready(const struct vt_chain *chain, const struct vt_switch *sw,
                    uint32_t index)
{
    return !vt_switch_awaits(sw, &chain->epoch->electorate,
                             &chain->handover.next->addresses[index],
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
static uint32_t find_missing(const struct vt_chain *chain,
                             const struct vt_switch *sw)
{
    const struct vt_epoch *next = chain->handover.next;
    const int is_joining = is_new(chain, next->self);
    struct vt_voting_power reached = {0};
    uint32_t missing = VT_PEER_NONE;

    for (uint32_t i = 0; i < next->cs.members.count; i++) {
        if (i != next->self && link_to(chain, i) != VT_LINK_UP) {
            missing = i;
            if (is_joining && is_ready(chain, sw, i)) {
                return i;
            }
        } else if (!is_joining || is_new(chain, i) || is_ready(chain, sw, i)) {
            vt_power_add(&reached, next, i);
        }
    }
    return is_enough(reached, next) ? VT_PEER_NONE : missing;
}

static vt_status check_links(const struct vt_chain *chain,
                             const struct vt_switch *sw, struct vt_err *err)
{
    const struct vt_epoch *next = chain->handover.next;
    uint32_t missing;

    if (link_to(chain, next->self) != VT_LINK_SELF) {
        return vt_err_set(err, VT_E_INVALID,
                          "its key is listed under the name %s; propose the "
                          "change again with this node's name",
                          next->names[next->self]);
    }
    missing = find_missing(chain, sw);
    if (missing == VT_PEER_NONE) {
        return VT_OK;
    }
    return vt_err_set(err, VT_E_STATE,
                      link_to(chain, missing) == VT_LINK_NO_ROLE
                          ? "the certificate of %s lacks the role consensus; "
                            "issue one that has it"
                          : "it has no connection to %s; check that name, "
                            "[peers], and that the node runs this chain",
                      next->names[missing]);
}

/* One miner is enough, so a node that does not mine waits until another one is
 * ready. The probe would end a search, and is left out while one may run. */
static vt_status check_mining(const struct vt_chain *chain,
                              const struct vt_switch *sw, struct vt_err *err)
{
    static const uint8_t no_target[32];
    struct vt_world *world = chain->args.world;
    uint64_t ready;
    uint64_t total;

    vt_switch_count(sw, &chain->epoch->electorate, &ready, &total);
    if (!chain->handover.next->has_mining || chain->epoch->has_mining ||
        ready > 0 ||
        world->ops->work(world, 0, vt_view_of(NULL, 0), no_target) !=
            VT_E_UNSUPPORTED) {
        return VT_OK;
    }
    return vt_err_set(err, VT_E_STATE,
                      "no validator that mines is ready; set miners in [node], "
                      "or in [subchains], on at least one");
}

/* ---- reporting ----------------------------------------------------------- */

static void warn(const struct vt_chain *chain, uint64_t at)
{
    vt_log("chain", VT_LOG_WARN,
           "%s: this node cannot take part in the epoch that begins after "
           "block %" PRIu64 ": %s",
           chain->args.config->name, at, chain->handover.obstacle.text);
}

/* A READY for a switch that was replaced or withdrawn gets into no block, and
 * would hold its sender's nonce against the next one until it expires. */
static void drop_obsolete(struct vt_chain *chain, const struct vt_switch *sw)
{
    const struct vt_pooled *pending;
    size_t position = 0;

    while ((pending = vt_mempool_next(chain->pool, &position)) != NULL) {
        if (pending->tx.kind == VT_TX_READY &&
            !vt_view_eq(pending->tx.payload, vt_view_of(sw->digest.b, 32))) {
            const struct vt_hash id = pending->tx.id;

            vt_mempool_remove(chain->pool, &id);
        }
    }
}

void vt_readiness_report(struct vt_chain *chain, const struct vt_switch *sw)
{
    struct vt_handover *h = &chain->handover;

    if (!vt_hash_eq(&h->tried, &sw->digest)) {
        vt_readiness_reset(chain);
        drop_obsolete(chain, sw);
        h->tried = sw->digest;
        if (make_next(chain, sw->at, sw->spec, &h->next, &h->obstacle) !=
            VT_OK) {
            warn(chain, sw->at);
        }
    }
    if (h->next == NULL || h->next->self == VT_PEER_NONE ||
        is_ready(chain, sw, h->next->self) ||
        (h->said_height != 0 &&
         chain->tip.height < h->said_height + REPEAT_HEIGHTS) ||
        check_links(chain, sw, &h->obstacle) != VT_OK ||
        check_mining(chain, sw, &h->obstacle) != VT_OK) {
        return;
    }
    h->obstacle.text[0] = '\0';
    h->said_height = chain->tip.height;
    /* It expires at the height where readiness is counted. */
    (void)vt_chain_say(chain, VT_TX_READY, vt_view_of(sw->digest.b, 32),
                       sw->at - chain->args.config->switch_freeze);
}

void vt_readiness_end(struct vt_chain *chain, uint64_t at)
{
    struct vt_handover *h = &chain->handover;

    if (h->next != NULL && h->obstacle.text[0] != '\0') {
        warn(chain, at);
    }
    vt_epoch_free(h->next);
    h->next = NULL;
    h->tried = (struct vt_hash){0};
}

void vt_readiness_reset(struct vt_chain *chain)
{
    struct vt_handover *h = &chain->handover;

    h->obstacle = (struct vt_err)VT_ERR_INIT;
    h->said_height = 0;
    vt_readiness_end(chain, 0);
}
