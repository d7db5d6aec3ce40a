/* SPDX-License-Identifier: Apache-2.0
 *
 * request.c - one entry for each remembered request id.
 *
 * The entries of each guard form a linked queue in the order of execution,
 * which costs no writes beyond the entries themselves. Only its head is ever
 * deleted, so an entry may wait for an older one with a later expiry. That
 * delay is at most the longest lifetime of its guard.
 *
 * An entry's place in the tree begins as its id does, and clients begin a
 * random id with its expiry. So a block's entries share most of their path,
 * which costs less than half as much as scattered ones.
 */
#include "ledger/request.h"

#include "config/governed.h"
#include "ledger/internal.h"

static uint64_t unsigned_ms(int64_t time_ms)
{
    return time_ms < 0 ? 0 : (uint64_t)time_ms;
}

/* Keys that are kept still join their queue, so that they can be deleted if the
 * governors decide so later. */
static int forgets(const struct vt_rules *rules, uint8_t guard)
{
    return guard != VT_GUARD_REQUEST_KEY ||
           rules->version < VT_RULES_LASTING_KEYS ||
           rules->forgets_request_keys;
}

static uint32_t judge_repeat(const struct vt_request_entry *first,
                             const struct vt_tx *tx)
{
    struct vt_hash intent;

    vt_tx_intent(tx, &intent);
    return vt_hash_eq(&intent, &first->intent) ? VT_TX_REQUEST_REPEATED
                                               : VT_TX_REQUEST_CONFLICT;
}

static int is_too_early(const struct vt_rules *rules, const struct vt_tx *tx,
                        int64_t time_ms)
{
    const uint64_t lifetime_ms = tx->guard == VT_GUARD_REQUEST_KEY
                                     ? rules->request_memory_ms
                                     : VT_RANDOM_ID_LIFETIME_MS;

    return tx->expires_ms > unsigned_ms(time_ms) + lifetime_ms;
}

uint32_t vt_request_check(struct vt_exec *x, const struct vt_tx *tx)
{
    struct vt_request_entry first;

    if (vt_request_entry_load(x->store, &tx->sender, &tx->request_id, &first)) {
        return judge_repeat(&first, tx);
    }
    if (tx->expires_ms < unsigned_ms(x->block.time_ms)) {
        return VT_TX_REQUEST_EXPIRED;
    }
    return is_too_early(x->rules, tx, x->block.time_ms)
               ? VT_TX_REQUEST_TOO_EARLY
               : VT_TX_DONE;
}

/* The absence of its id proves that it never ran, unless the ledger has deleted
 * a request that expired as late. Under a key, an earlier attempt may have run
 * in its place, so a late question gets no answer that invites another one,
 * unless the ledger stopped deleting keys long before this attempt. */
static uint32_t judge_expired(const struct vt_rules *rules,
                              const struct vt_state *state,
                              const struct vt_tx *tx, uint64_t final_ms)
{
    const int is_late =
        tx->guard == VT_GUARD_REQUEST_KEY &&
        final_ms - tx->expires_ms > rules->request_memory_ms / 2;
    struct vt_request_queue queue;

    if (vt_request_queue_get(state, tx->guard, &queue) != VT_OK) {
        return VT_TX_NODE_FAILURE;
    }
    if (tx->expires_ms <= queue.forgotten_ms) {
        return VT_TX_REQUEST_FORGOTTEN;
    }
    if (!forgets(rules, tx->guard) &&
        tx->expires_ms - queue.forgotten_ms > 2 * rules->request_memory_ms) {
        return VT_TX_REQUEST_EXPIRED;
    }
    return !is_late || queue.forgotten_ms == 0 ? VT_TX_REQUEST_EXPIRED
                                               : VT_TX_REQUEST_FORGOTTEN;
}

uint32_t vt_request_admit(const struct vt_rules *rules,
                          const struct vt_state *state, const struct vt_tx *tx,
                          int64_t final_ms, int64_t now_ms)
{
    struct vt_request_entry first;
    const vt_status status =
        vt_request_entry_get(state, &tx->sender, &tx->request_id, &first);

    if (status != VT_E_NOTFOUND) {
        return status == VT_OK ? judge_repeat(&first, tx) : VT_TX_NODE_FAILURE;
    }
    if (tx->expires_ms < unsigned_ms(final_ms)) {
        return judge_expired(rules, state, tx, unsigned_ms(final_ms));
    }
    return is_too_early(rules, tx, now_ms > final_ms ? now_ms : final_ms)
               ? VT_TX_REQUEST_TOO_EARLY
               : VT_TX_DONE;
}

/* Returns how many it deleted. It goes by the parent's time, so that the first
 * block after a pause still leaves clients their answers. */
static uint32_t forget_due(struct vt_exec *x, struct vt_request_queue *queue,
                           uint32_t most)
{
    const uint64_t now_ms = unsigned_ms(x->block.parent_time_ms);
    struct vt_request_entry oldest;
    uint32_t count = 0;

    while (count < most && queue->count > 0 && queue->due_ms < now_ms &&
           vt_request_entry_load(x->store, &queue->first.sender,
                                 &queue->first.id, &oldest)) {
        if (oldest.forget_ms >= now_ms) {
            queue->due_ms = oldest.forget_ms;
            break;
        }
        vt_request_entry_delete(x->store, &queue->first.sender,
                                &queue->first.id);
        if (oldest.expires_ms > queue->forgotten_ms) {
            queue->forgotten_ms = oldest.expires_ms;
        }
        queue->first = oldest.next;
        queue->count--;
        count++;
    }
    return count;
}

static void append(struct vt_exec *x, struct vt_request_queue *queue,
                   const struct vt_request_name *name)
{
    struct vt_request_entry last;

    if (queue->count == 0) {
        queue->first = *name;
    } else {
        vt_request_entry_load(x->store, &queue->last.sender, &queue->last.id,
                              &last);
        last.next = *name;
        vt_request_entry_save(x->store, &queue->last.sender, &queue->last.id,
                              &last);
    }
    queue->last = *name;
    queue->count++;
}

void vt_request_remember(struct vt_exec *x, const struct vt_tx *tx,
                         uint32_t index)
{
    const struct vt_request_name name = {tx->sender, tx->request_id};
    const uint64_t key_forget_ms =
        unsigned_ms(x->block.time_ms) + x->rules->request_memory_ms;
    struct vt_request_entry request = {.tx = tx->id,
                                       .height = x->block.height,
                                       .index = index,
                                       .code = x->receipt.code,
                                       .fee = x->receipt.fee,
                                       .burned = x->receipt.burned,
                                       .expires_ms = tx->expires_ms,
                                       .forget_ms = tx->expires_ms +
                                                    VT_REQUEST_GRACE_MS};
    struct vt_request_queue queue;

    if (tx->guard == VT_GUARD_REQUEST_KEY &&
        request.forget_ms < key_forget_ms) {
        request.forget_ms = key_forget_ms;
    }
    vt_tx_intent(tx, &request.intent);
    vt_request_queue_load(x->store, tx->guard, &queue);
    if (forgets(x->rules, tx->guard)) {
        (void)forget_due(x, &queue, VT_REQUESTS_FORGOTTEN_PER_TX);
    }
    append(x, &queue, &name);
    vt_request_entry_save(x->store, &name.sender, &name.id, &request);
    vt_request_queue_save(x->store, tx->guard, &queue);
    /* The nonce stays as it is, and the request may be forgotten. */
    if (x->rules->version >= VT_RULES_ADDRESSES &&
        !vt_address_has_signed(x->store, &tx->sender)) {
        vt_first_request_save(x->store, &tx->sender, x->block.height);
    }
}

void vt_requests_forget(struct vt_exec *x)
{
    static const uint8_t guards[] = {VT_GUARD_RANDOM_ID, VT_GUARD_REQUEST_KEY};
    struct vt_request_queue queue;

    if (x->rules->version < VT_RULES_REQUEST_IDS) {
        return;
    }
    for (size_t i = 0; i < sizeof guards; i++) {
        const uint8_t guard = guards[i];

        vt_request_queue_load(x->store, guard, &queue);
        if (forgets(x->rules, guard) &&
            forget_due(x, &queue, VT_REQUESTS_FORGOTTEN_PER_BLOCK) > 0) {
            vt_request_queue_save(x->store, guard, &queue);
        }
    }
}
