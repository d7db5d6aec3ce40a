/* SPDX-License-Identifier: Apache-2.0
 *
 * moves.c - see moves.h. A note that finds the other chain's inbox full is
 * lost. The duty for pending transfers then asks again (chain/transfers.h).
 */
#include "node/moves.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/status.h"
#include "chain/attest.h"
#include "chain/facts.h"
#include "chain/transfers.h"
#include "ledger/module.h"
#include "modules/moves/moves.h"

#include <string.h>

#define DEMANDS_REPEATED 16u /* after a block that changes none */

/* A payload on its way to another chain's thread. */
struct note {
    struct vt_chain *to;
    void (*deliver)(struct vt_chain *to, struct vt_view payload);
    size_t len;
    uint8_t payload[];
};

static void arrive(void *arg)
{
    struct note *note = arg;

    note->deliver(note->to, vt_view_of(note->payload, note->len));
    vt_free(note);
}

static void post(const struct vt_unit *unit,
                 void (*deliver)(struct vt_chain *, struct vt_view),
                 const struct vt_buf *payload)
{
    struct note *note =
        payload->failed == VT_OK ? vt_alloc(sizeof *note + payload->len) : NULL;

    if (note != NULL) {
        note->to = vt_unit_chain(unit);
        note->deliver = deliver;
        note->len = payload->len;
        if (payload->len > 0) {
            memcpy(note->payload, payload->data, payload->len);
        }
        if (vt_runner_post(vt_unit_runner(unit), arrive, note) != VT_OK) {
            vt_free(note);
        }
    }
}

static int is_parent_of(const struct vt_unit *unit,
                        const struct vt_chain *chain)
{
    return strcmp(vt_unit_name(unit), vt_chain_conf(chain)->parent) == 0;
}

void vt_moves_introduce(struct vt_unit *const *units, size_t count,
                        const struct vt_chain *chain)
{
    for (size_t i = 0; i < count; i++) {
        if (is_parent_of(units[i], chain)) {
            struct vt_buf votes = VT_BUF_INIT(VT_SUCCESSIONS_BYTES_MAX);

            vt_attest_successions(chain, &votes);
            post(units[i], vt_chain_post_successions, &votes);
            vt_buf_fini(&votes);
        }
    }
}

void vt_moves_meet_parent(struct vt_unit *const *units, size_t count,
                          struct vt_chain *chain)
{
    for (size_t i = 0; i < count; i++) {
        if (is_parent_of(units[i], chain)) {
            vt_chain_meet_parent(chain, vt_chain_id(vt_unit_chain(units[i])));
        }
    }
}

struct transfer_delivery {
    struct vt_chain *to;
    struct vt_transfer_note *note;
};

static void deliver_transfer_note(void *arg)
{
    struct transfer_delivery *delivery = arg;

    vt_chain_post_transfer_note(delivery->to, delivery->note);
    vt_free(delivery);
}

static void pass_transfer_note(const struct vt_units *units,
                               struct vt_transfer_note **note)
{
    for (size_t i = 0; i < units->count && *note != NULL; i++) {
        const struct vt_unit *unit = units->list[i];
        const struct transfer_delivery delivery = {vt_unit_chain(unit), *note};
        struct transfer_delivery *copy;

        if (!vt_hash_eq(vt_chain_id(delivery.to),
                        vt_transfer_note_addressee(*note))) {
            continue;
        }
        *note = NULL;
        copy = vt_memdup(&delivery, sizeof delivery);
        if (copy == NULL ||
            vt_runner_post(vt_unit_runner(unit), deliver_transfer_note, copy) !=
                VT_OK) {
            vt_transfer_note_free(delivery.note);
            vt_free(copy);
        }
    }
}

static void tell_facts(struct vt_unit *const *units, size_t count,
                       const struct vt_unit *to,
                       const struct vt_chain_event *event)
{
    for (size_t i = 0; i < count; i++) {
        if (strcmp(vt_unit_name(units[i]), vt_unit_parent(to)) == 0) {
            struct vt_buf facts = VT_BUF_INIT(VT_FACTS_BYTES_MAX);

            vt_tell_facts(event->chain, event->block,
                          vt_chain_id(vt_unit_chain(to)),
                          vt_chain_id(vt_unit_chain(units[i])), &facts);
            post(to, vt_chain_post_facts, &facts);
            vt_buf_fini(&facts);
        }
    }
}

static void confirm_root(const struct vt_unit *parent,
                         const struct vt_chain *chain)
{
    struct vt_buf confirmation = VT_BUF_INIT(VT_CONFIRMATION_LEN);

    vt_attest_confirmation(chain, vt_attest_last_root(chain), &confirmation);
    if (confirmation.len > 0) {
        post(parent, vt_chain_post_confirmation, &confirmation);
    }
    vt_buf_fini(&confirmation);
}

/* A demand on its way to a subchain's thread. */
struct demand_note {
    struct vt_units *units;
    struct vt_chain *to;
    struct vt_exit_demand demand;
};

/* The parent may have been closed since it sent the note. */
static void confirm_to_parent(struct vt_units *units,
                              const struct vt_chain *chain)
{
    (void)pthread_rwlock_rdlock(&units->lock);
    for (size_t i = 0; i < units->count; i++) {
        if (is_parent_of(units->list[i], chain)) {
            confirm_root(units->list[i], chain);
        }
    }
    (void)pthread_rwlock_unlock(&units->lock);
}

static void deliver_demand(void *arg)
{
    struct demand_note *note = arg;
    const int is_new_root = !vt_hash_eq(&vt_attest_last_root(note->to)->state,
                                        &note->demand.root.state);

    vt_attest_on_demand(note->to, &note->demand);
    if (is_new_root) {
        confirm_to_parent(note->units, note->to);
    }
    vt_free(note);
}

void vt_moves_pass_demand(struct vt_units *units, const struct vt_unit *parent,
                          const struct vt_unit *child)
{
    struct demand_note note = {.units = units, .to = vt_unit_chain(child)};
    struct demand_note *copy;

    if (strcmp(vt_unit_name(parent), vt_unit_parent(child)) != 0) {
        return;
    }
    vt_attest_demand(vt_unit_chain(parent), vt_chain_id(note.to), &note.demand);
    copy = note.demand.is_active || note.demand.root.height > 0
               ? vt_memdup(&note, sizeof note)
               : NULL;
    if (copy != NULL &&
        vt_runner_post(vt_unit_runner(child), deliver_demand, copy) != VT_OK) {
        vt_free(copy);
    }
}

static void note_change(void *has_changed, const struct vt_record_type *record,
                        struct vt_view before, struct vt_view after)
{
    (void)before;
    (void)after;
    *(int *)has_changed |=
        record == &vt_moved_count_record || record == &vt_vouched_record ||
        record == &vt_exit_status_record || record == &vt_exit_root_record;
}

/* Demands follow from those records and from the rules. */
static int may_change_demands(const struct vt_chain_event *event)
{
    struct vt_chain_status status;
    int has_changed;

    if (event->type == VT_CHAIN_LANDED) {
        return 1;
    }
    vt_chain_get_status(event->chain, &status);
    has_changed = event->block->header.height <= status.epoch_start;
    vt_store_visit_changes(event->exec->store, note_change, &has_changed);
    return has_changed;
}

/* Other blocks repeat a few demands in turn, in case a note was lost. */
static void pass_demands(struct vt_units *units,
                         const struct vt_chain_event *event)
{
    const size_t count = units->count;
    size_t first = 0;
    size_t end = count;
    size_t own = 0;

    while (own < count && vt_unit_chain(units->list[own]) != event->chain) {
        own++;
    }
    if (own == count) {
        return;
    }
    if (count > DEMANDS_REPEATED && !may_change_demands(event)) {
        first =
            (size_t)(event->block->header.height % count) * DEMANDS_REPEATED;
        end = first + DEMANDS_REPEATED;
    }
    for (size_t i = first; i < end; i++) {
        vt_moves_pass_demand(units, units->list[own], units->list[i % count]);
    }
}

static int asks_any_vouch(const struct vt_block *block)
{
    struct vt_hash chain;

    for (uint32_t i = 0; i < block->header.tx_count; i++) {
        if (vt_tx_asks_vouch(&block->txs[i], &chain)) {
            return 1;
        }
    }
    return 0;
}

static void on_final(struct vt_unit *const *units, size_t count,
                     const struct vt_chain_event *event)
{
    const int asks = asks_any_vouch(event->block);
    const int is_checkpoint = vt_attest_is_checkpoint(event->chain);
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);

    for (size_t i = 0; i < count && (asks || is_checkpoint); i++) {
        const struct vt_chain *other = vt_unit_chain(units[i]);

        if ((asks && vt_block_asks_vouch(event->block, vt_chain_id(other))) ||
            (is_checkpoint && is_parent_of(units[i], event->chain))) {
            if (payload.len == 0) {
                vt_attest_state(event->chain, &payload);
            }
            tell_facts(units, count, units[i], event);
            vt_moves_introduce(&units[i], 1, event->chain);
            post(units[i], vt_chain_vouch, &payload);
            confirm_root(units[i], event->chain);
        }
    }
    vt_buf_fini(&payload);
}

/* The parent's rule version decides which of the two forms it takes. */
static void on_epoch(struct vt_unit *const *units, size_t count,
                     const struct vt_chain *chain)
{
    vt_moves_introduce(units, count, chain);
    for (size_t i = 0; i < count; i++) {
        if (is_parent_of(units[i], chain)) {
            struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);

            vt_attest_validators(chain, &payload);
            post(units[i], vt_chain_vouch, &payload);
            vt_buf_fini(&payload);
        }
    }
}

static void relay_decisions(struct vt_unit *const *units, size_t count,
                            const struct vt_chain_event *event)
{
    struct vt_buf vote = VT_BUF_INIT(VT_TX_MAX);

    (void)vt_buf_put(&vote, event->payload.ptr, event->payload.len);
    for (size_t i = 0; i < count; i++) {
        if (is_parent_of(units[i], event->chain)) {
            post(units[i], vt_chain_relay, &vote);
        }
    }
    vt_buf_fini(&vote);
}

void vt_moves_event(struct vt_units *units, const struct vt_chain_event *event)
{
    if (event->type == VT_CHAIN_FINAL) {
        pass_demands(units, event);
        on_final(units->list, units->count, event);
    } else if (event->type == VT_CHAIN_DECIDED) {
        relay_decisions(units->list, units->count, event);
    } else if (event->type == VT_CHAIN_NOTE) {
        pass_transfer_note(units, event->note);
    } else if (event->type == VT_CHAIN_EPOCH) {
        on_epoch(units->list, units->count, event->chain);
    } else if (event->type == VT_CHAIN_LANDED &&
               units->count > DEMANDS_REPEATED) {
        pass_demands(units, event);
    }
}
