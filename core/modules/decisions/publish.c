/* SPDX-License-Identifier: Apache-2.0
 *
 * publish.c - on a home chain, turns the transactions that decide something
 * into queued decisions.
 */
#include "modules/decisions/publish.h"

#include "base/bytes.h"
#include "ledger/timer.h"
#include "modules/accounts/accounts.h"
#include "modules/bank/controls.h"
#include "modules/certificates/certificates.h"
#include "modules/moves/moves.h"
#include "modules/permissions/permissions.h"

#define NUMBERS_PER_MS 1000u

const struct vt_hash vt_all_subchains = {{0}}, vt_new_subchains = {{1}};

/* Numbers follow the clock, so that a home chain which is restored from a
 * backup does not reuse those that other chains have applied already. */
static uint64_t next_number(struct vt_exec *x)
{
    const uint64_t lowest = (uint64_t)x->block.time_ms * NUMBERS_PER_MS;
    uint64_t number;

    vt_newest_decision_load(x->store, &number);
    number = number < lowest ? lowest : number + 1;
    vt_newest_decision_save(x->store, number);
    return number;
}

static void enqueue(struct vt_exec *x, const struct vt_hash *audience,
                    struct vt_decision decision)
{
    decision.number = next_number(x);
    vt_queued_decision_save(x->store, audience, decision.number, &decision);
}

/* ---- accounts ------------------------------------------------------------ */

static void publish_key(struct vt_exec *x, const struct vt_address *account,
                        const struct vt_address *key, int is_restated)
{
    struct vt_decision d = {.subject = VT_DECIDED_KEY,
                            .is_restated = is_restated,
                            .account = *account,
                            .key = *key};

    if (!vt_shared_key_load(x->store, account, &d.previous_key)) {
        d.previous_key = *account;
    }
    vt_shared_key_save(x->store, account, key);
    enqueue(x, is_restated ? &vt_new_subchains : &vt_all_subchains, d);
}

/* The state cannot list the accounts that replaced their keys under rule
 * version 3, so each is published when it is next used. An older subchain does
 * not get it, because funds there would change hands by an upgrade. */
static void restate_key(struct vt_exec *x, const struct vt_address *address)
{
    struct vt_account_keys keys;
    struct vt_account account;
    struct vt_address shared;

    vt_account_load(x->store, address, &account);
    if (account.is_rotated && !vt_shared_key_load(x->store, address, &shared)) {
        vt_keys_of(x->store, address, &keys);
        publish_key(x, address, &keys.key, 1);
    }
}

void vt_decisions_on_signed(struct vt_exec *x, const struct vt_tx *tx)
{
    /* The original key of a rotated account signs only to take it back. */
    if (x->rules->version >= VT_RULES_DECISIONS && !x->rules->is_subchain &&
        (tx->form != VT_FORM_KEY || tx->kind == VT_TX_KEY_ACCEPT)) {
        restate_key(x, &tx->sender);
    }
}

static void set_revoked(struct vt_exec *x, const struct vt_address *account,
                        int is_revoked)
{
    if (!is_revoked) {
        vt_return_order_end(x, account);
    }
    if (vt_account_set_revoked(x, account, VT_REVOKED_HERE, is_revoked) &&
        !x->rules->is_subchain) {
        enqueue(x, &vt_all_subchains,
                (struct vt_decision){.subject = VT_DECIDED_REVOCATION,
                                     .account = *account,
                                     .is_revoked = is_revoked});
    }
}

static void reinstate(struct vt_exec *x, const struct vt_tx *tx,
                      const struct vt_address *account)
{
    if (vt_registrar_may_reinstate(x, tx, account)) {
        set_revoked(x, account, 0);
    }
}

static void note_certificate(struct vt_exec *x, const struct vt_tx *tx,
                             const void *payload)
{
    const struct vt_tx_enrollment *enrollment = payload;
    const struct vt_tx_participant *binding = payload;

    if (tx->kind == VT_TX_ACCOUNT_REVOCATION) {
        const struct vt_address account = vt_exec_account(x, payload);

        set_revoked(x, &account, 1);
    } else if (tx->kind == VT_TX_ENROLLMENT) {
        reinstate(x, tx, &enrollment->account);
    } else if (tx->kind == VT_TX_PARTICIPANT && binding->roles.len > 0) {
        reinstate(x, tx, &binding->account);
    }
}

static void note_keys(struct vt_exec *x, const struct vt_tx *tx,
                      const void *payload)
{
    const struct vt_address *key = payload;
    const struct vt_tx_move *move = payload;

    if (tx->kind == VT_TX_KEY_ACCEPT) {
        publish_key(x, &tx->sender, key, 0);
    } else if (tx->kind == VT_TX_KEY_REVOKE) {
        enqueue(x, &vt_all_subchains,
                (struct vt_decision){.subject = VT_DECIDED_LIMITED_KEY,
                                     .account = tx->sender,
                                     .key = *key});
    } else if (tx->kind == VT_TX_MOVE && vt_move_is_send(move)) {
        const struct vt_address to =
            vt_address_signer(x->rules, x->store, &move->to);

        restate_key(x, &to);
    }
}

/* ---- assets -------------------------------------------------------------- */

static struct vt_decision control_of(struct vt_tx_asset_control control,
                                     int is_restated)
{
    return (struct vt_decision){.subject = VT_DECIDED_CONTROL,
                                .is_restated = is_restated,
                                .control = control};
}

static struct vt_address key_of(struct vt_exec *x, struct vt_address account)
{
    struct vt_account_keys keys;

    if (!x->rules->is_subchain) {
        restate_key(x, &account);
    }
    vt_keys_of(x->store, &account, &keys);
    return keys.key;
}

static void enqueue_asset(struct vt_exec *x, const struct vt_hash *id,
                          const struct vt_hash *chain, int is_restated)
{
    struct vt_decision d = {
        .subject = VT_DECIDED_ASSET, .is_restated = is_restated, .asset = *id};
    struct vt_asset asset;

    if (vt_bank_asset(x, id, &asset) && vt_controls_load(x, id, &d.controls)) {
        d.symbol = vt_view_str(asset.symbol);
        d.decimals = asset.decimals;
        /* The other chain compares the officer's key under this address. */
        d.controls.clawback_role =
            vt_address_signer(x->rules, x->store, &d.controls.clawback_role);
        d.issuer_key = key_of(x, d.controls.issuer);
        d.clawback_key =
            key_of(x, vt_controls_role(&d.controls, VT_CONTROL_CLAWBACK));
        enqueue(x, chain, d);
    }
}

static void schedule(struct vt_exec *x, struct vt_restatement work)
{
    work.turn = next_number(x);
    vt_restatement_save(x->store, work.turn, &work);
}

/* Returns 0 if the asset's decisions do not go to that chain. A revoked
 * approval counts, because funds may remain there. */
static int add_follower(struct vt_exec *x, const struct vt_hash *asset,
                        const struct vt_hash *chain)
{
    struct vt_destination destination;
    uint64_t since;

    if (!vt_destination_load(x->store, asset, chain, &destination) ||
        !vt_copy_may_follow(x, asset, chain)) {
        return 0;
    }
    if (!vt_asset_follower_load(x->store, asset, chain, &since)) {
        vt_asset_follower_save(x->store, asset, chain, x->block.height);
        schedule(x, (struct vt_restatement){.asset = *asset, .chain = *chain});
    }
    return 1;
}

uint32_t vt_decisions_share(struct vt_exec *x, const struct vt_hash *asset,
                            const struct vt_tx_asset_control *control)
{
    uint32_t count = 0;
    struct vt_destination destination;
    struct vt_scan scan;

    vt_destination_seek(asset, &vt_all_subchains, VT_HASH_LEN, &scan);
    for (uint32_t i = 0; i < VT_DESTINATIONS_MAX &&
                         vt_destination_next(x->store, &scan, &destination);
         i++) {
        if (!add_follower(x, asset, &destination.chain)) {
            continue;
        }
        if (control == NULL) {
            enqueue_asset(x, asset, &destination.chain, 0);
        } else {
            enqueue(x, &destination.chain, control_of(*control, 0));
        }
        count++;
    }
    return count;
}

static uint32_t approve_chain(struct vt_exec *x,
                              const struct vt_tx_asset_destination *p)
{
    struct vt_destination destination;
    struct vt_scan scan;
    uint32_t count = 0;

    vt_destination_seek(&p->asset, &vt_all_subchains, VT_HASH_LEN, &scan);
    while (vt_destination_next(x->store, &scan, &destination)) {
        if (++count > VT_DESTINATIONS_MAX) {
            return VT_TX_TOO_MANY_CHAINS;
        }
    }
    (void)add_follower(x, &p->asset, &p->chain);
    return VT_TX_DONE;
}

static uint32_t note_asset(struct vt_exec *x, uint16_t kind,
                           const void *payload)
{
    const struct vt_tx_asset_destination *destination = payload;
    const struct vt_tx_asset_control *control = payload;
    const struct vt_tx_asset_renounce *renounce = payload;
    const struct vt_tx_asset_assign *assign = payload;
    const struct vt_tx_move_onward *onward = payload;
    const struct vt_tx_move *move = payload;

    if (kind == VT_TX_ASSET_CONTROL) {
        const struct vt_hash asset = control->asset;

        (void)vt_decisions_share(x, &asset, control);
    } else if (kind == VT_TX_ASSET_ASSIGN) {
        (void)vt_decisions_share(x, &assign->asset, NULL);
    } else if (kind == VT_TX_ASSET_RENOUNCE) {
        (void)vt_decisions_share(x, &renounce->asset, NULL);
    } else if (kind == VT_TX_ASSET_ACCEPT) {
        (void)vt_decisions_share(x, payload, NULL);
    } else if (kind == VT_TX_MOVE && vt_move_is_send(move)) {
        (void)add_follower(x, &move->asset, &move->chain);
    } else if (kind == VT_TX_MOVE_ONWARD) {
        (void)add_follower(x, &onward->asset, &onward->parent);
    } else if (kind == VT_TX_ASSET_DESTINATION &&
               destination->act == VT_DESTINATION_APPROVE) {
        return approve_chain(x, destination);
    }
    return VT_TX_DONE;
}

uint32_t vt_decisions_on_done(struct vt_exec *x, const struct vt_tx *tx,
                              const void *payload)
{
    if (x->rules->version < VT_RULES_DECISIONS) {
        return VT_TX_DONE;
    }
    note_certificate(x, tx, payload);
    if (!x->rules->is_subchain) {
        note_keys(x, tx, payload);
    }
    return note_asset(x, tx->kind, payload);
}

/* ---- telling a new follower what went before ----------------------------- */

static void restate_control(struct vt_exec *x, const struct vt_restatement *r,
                            enum vt_decision_kind act,
                            struct vt_address account, const char *reason)
{
    enqueue(
        x, &r->chain,
        control_of((struct vt_tx_asset_control){.act = act,
                                                .asset = r->asset,
                                                .address = account,
                                                .reason = vt_view_str(reason)},
                   1));
}

/* Only restrictions and the allowlist are told, so that a restriction which the
 * other chain has made under rule version 3 stays. */
static void restate_holder(struct vt_exec *x, const struct vt_restatement *r,
                           const struct vt_asset_holder *holder)
{
    if (holder->is_frozen) {
        restate_control(x, r, VT_DECISION_FREEZE, holder->address,
                        holder->freeze_reason);
    }
    if (holder->listing != VT_LISTING_UNLISTED) {
        restate_control(x, r, VT_DECISION_ALLOW, holder->address, "");
    }
    if (holder->listing == VT_LISTING_REMOVED) {
        restate_control(x, r, VT_DECISION_DISALLOW, holder->address,
                        holder->listing_reason);
    }
}

/* The asset comes last. The other chain takes no transfer of it before that,
 * and so knows every restriction by then. Returns what is left of `budget`. */
static uint32_t restate(struct vt_exec *x, struct vt_restatement r,
                        uint32_t budget)
{
    struct vt_asset_holder holder;
    struct vt_scan scan;

    vt_asset_holder_seek(&r.asset, &r.next_holder, VT_HASH_LEN, &scan);
    for (; vt_asset_holder_next(x->store, &scan, &holder); budget--) {
        if (budget == 1) {
            r.next_holder = holder.address;
            schedule(x, r);
            return 0;
        }
        restate_holder(x, &r, &holder);
    }
    enqueue_asset(x, &r.asset, &r.chain, 1);
    return budget - 1;
}

void vt_decisions_end_block(struct vt_exec *x)
{
    uint32_t budget = VT_RESTATED_PER_BLOCK;
    struct vt_restatement work;
    struct vt_scan scan;

    vt_restatement_seek(0, 0, &scan);
    while (budget > 0 && vt_restatement_next(x->store, &scan, &work)) {
        vt_restatement_delete(x->store, work.turn);
        budget = restate(x, work, budget);
    }
    vt_timers_request_blocks(x, budget == 0);
}
