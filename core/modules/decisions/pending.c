/* SPDX-License-Identifier: Apache-2.0
 *
 * pending.c - compares the states of two chains: which decisions one of them
 * lacks, and which transactions a subchain must refuse in view of the other.
 */
#include "modules/decisions/decisions.h"

#include "base/bytes.h"
#include "ledger/posting_count.h"
#include "modules/accounts/accounts.h"
#include "modules/certificates/schema.h"
#include "modules/compound/compound.h"

#define QUEUES_MAX 3u
#define VOTE_HEAD_LEN (VT_HASH_LEN + 4u) /* the chain and the count */

/* ---- the queues ---------------------------------------------------------- */

struct queue {
    struct vt_scan scan;
    struct vt_decision next; /* all zero at the end */
};

static void advance(struct vt_ledger_store *store, struct queue *q)
{
    if (!vt_queued_decision_next(store, &q->scan, &q->next)) {
        q->next = (struct vt_decision){0};
    }
}

/* Returns NULL if all have ended. */
static struct queue *oldest(struct queue *queues, size_t count)
{
    struct queue *best = NULL;

    for (struct queue *q = queues; q < queues + count; q++) {
        if (q->next.number != 0 &&
            (best == NULL || q->next.number < best->next.number)) {
            best = q;
        }
    }
    return best;
}

static void write_vote(struct vt_ledger_store *store, struct queue *queues,
                       size_t count, const struct vt_hash *home,
                       struct vt_buf *out)
{
    struct vt_buf list = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx_relay p = {.chain = *home};
    struct queue *q;

    while (p.count < VT_RELAYED_MAX && (q = oldest(queues, count)) != NULL &&
           vt_decision_encode(&q->next, &list) == VT_OK &&
           VOTE_HEAD_LEN + list.len <= out->max) {
        p.decisions = vt_buf_view(&list);
        p.count++;
        advance(store, q);
    }
    p.decisions.ptr = list.data; /* The last decision may have moved it. */
    out->failed =
        list.failed != VT_OK ? list.failed : vt_tx_relay_encode(&p, out);
    vt_buf_fini(&list);
}

uint64_t vt_decisions_pending(const struct vt_decision_party *home,
                              const struct vt_decision_party *follower,
                              struct vt_buf *vote)
{
    const struct vt_hash *const audiences[QUEUES_MAX] = {
        &follower->id, &vt_all_subchains, &vt_new_subchains};
    const size_t count = !follower->is_subchain ? 1
                         : follower->genesis_rules < VT_RULES_DECISIONS
                             ? 2
                             : QUEUES_MAX;
    struct queue queues[QUEUES_MAX];
    struct vt_ledger_store store;
    const struct queue *first;
    uint64_t applied;
    uint64_t number;

    if (follower->rules < VT_RULES_DECISIONS) {
        return 0;
    }
    vt_store_init(&store, home->state, home->id.b);
    (void)vt_store_fail(
        &store, vt_applied_decision_get(follower->state, &home->id, &applied));
    for (size_t i = 0; i < count; i++) {
        vt_queued_decision_seek(audiences[i], applied + 1, VT_HASH_LEN,
                                &queues[i].scan);
        advance(&store, &queues[i]);
    }
    first = oldest(queues, count);
    number = first == NULL ? 0 : first->next.number;
    if (number != 0 && vote != NULL) {
        write_vote(&store, queues, count, &home->id, vote);
    }
    if (store.failed != VT_OK) {
        number = 1;
        if (vote != NULL) {
            vote->failed = store.failed;
        }
    }
    vt_store_fini(&store);
    return number;
}

/* ---- admission ----------------------------------------------------------- */

static int changes_owner(const struct vt_tx *tx)
{
    struct vt_tx_guardians_set guardians;
    struct vt_address offered;

    if (tx->kind == VT_TX_KEY_OFFER) {
        return vt_tx_key_offer_decode(tx->payload, &offered) == VT_OK &&
               !vt_key_is_none(&offered);
    }
    return tx->kind == VT_TX_GUARDIANS_SET &&
           vt_tx_guardians_set_decode(tx->payload, &guardians) == VT_OK &&
           guardians.count > 0;
}

int vt_decisions_concern(const struct vt_tx *tx, uint32_t main_genesis_rules)
{
    return main_genesis_rules < VT_RULES_DECISIONS || changes_owner(tx);
}

/* An account that the main chain has never seen, or that has another key there,
 * can only look after itself here. Request ids leave the nonce at zero. */
static int lives_on_main(const struct vt_decision_party *parent,
                         const struct vt_tx *tx)
{
    const struct vt_address *who = &tx->sender;
    struct vt_tx_participant participant;
    struct vt_ledger_store store;
    struct vt_account_keys keys;
    struct vt_account account;
    int is_known;

    vt_store_init(&store, parent->state, parent->id.b);
    vt_account_load(&store, who, &account);
    is_known = account.nonce > 0 || !vt_amount_is_zero(account.gas) ||
               !vt_amount_is_zero(account.token) ||
               vt_balance_count_load(&store, who, &vt_asset_token) > 0 ||
               vt_balance_count_load(&store, who, &vt_asset_gas) > 0 ||
               vt_account_keys_load(&store, who, &keys) ||
               vt_participant_load(&store, who, &participant);
    vt_store_fini(&store);
    return is_known && vt_key_owns(parent->state, &tx->signer, who);
}

/* Whether the original key rules here although the main chain has replaced it.
 * No decision says so if that happened under rule version 3. */
static bool has_stale_key(const struct vt_decision_party *parent,
                          const struct vt_decision_party *subchain,
                          const struct vt_address *address)
{
    struct vt_ledger_store store;
    struct vt_account account;
    struct vt_address owner;

    vt_store_init(&store, parent->state, parent->id.b);
    /* The codes of other vendors are too many to try for each transfer. */
    owner = vt_address_signer(NULL, &store, address);
    vt_store_fini(&store);
    (void)vt_account_get(parent->state, &owner, &account);
    return account.is_rotated && vt_key_owns(subchain->state, &owner, &owner);
}

/* The owner may need gas to replace the key here. */
static int favours_stale_key(const struct vt_decision_party *parent,
                             const struct vt_decision_party *subchain,
                             const struct vt_tx *action)
{
    struct vt_tx_transfer transfer;
    struct vt_tx_asset_issue issue;

    switch (action->kind) {
    case VT_TX_TRANSFER:
        return vt_tx_transfer_decode(action->payload, &transfer) == VT_OK &&
               !vt_hash_eq(&transfer.asset, &vt_asset_gas) &&
               has_stale_key(parent, subchain, &transfer.to);
    case VT_TX_ASSET_ISSUE:
        return vt_tx_asset_issue_decode(action->payload, &issue) == VT_OK &&
               has_stale_key(parent, subchain, &issue.to);
    default:
        return action->kind == VT_TX_ASSET_CLAWBACK &&
               has_stale_key(parent, subchain, &action->sender);
    }
}

static int any_favours_stale_key(const struct vt_decision_party *parent,
                                 const struct vt_decision_party *subchain,
                                 const struct vt_tx *tx)
{
    struct vt_tx_compound compound;
    struct vt_tx action;

    if (tx->kind != VT_TX_COMPOUND ||
        vt_tx_compound_decode(tx->payload, &compound) != VT_OK) {
        return favours_stale_key(parent, subchain, tx);
    }
    while (vt_compound_take(tx, &compound.actions, &action)) {
        if (favours_stale_key(parent, subchain, &action)) {
            return 1;
        }
    }
    return 0;
}

static int is_unpublished(const struct vt_decision_party *parent,
                          const struct vt_decision_party *subchain,
                          const struct vt_address *account)
{
    struct vt_address key;

    return has_stale_key(parent, subchain, account) &&
           vt_shared_key_get(parent->state, account, &key) == VT_E_NOTFOUND;
}

uint32_t vt_decisions_admit(const struct vt_decision_party *parent,
                            const struct vt_decision_party *subchain,
                            const struct vt_tx *tx)
{
    const int follows = parent->rules >= VT_RULES_DECISIONS &&
                        subchain->rules >= VT_RULES_DECISIONS;

    if (follows && changes_owner(tx) && lives_on_main(parent, tx)) {
        return VT_TX_DECIDED_ON_MAIN;
    }
    if (parent->genesis_rules >= VT_RULES_DECISIONS) {
        return VT_TX_DONE;
    }
    if (follows && subchain->genesis_rules >= VT_RULES_DECISIONS) {
        return is_unpublished(parent, subchain, &tx->sender)
                   ? VT_TX_KEY_NOT_PUBLISHED
                   : VT_TX_DONE;
    }
    return any_favours_stale_key(parent, subchain, tx)
               ? VT_TX_KEY_REPLACED_ON_MAIN
               : VT_TX_DONE;
}
