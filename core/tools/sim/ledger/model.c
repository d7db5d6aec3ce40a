/* SPDX-License-Identifier: Apache-2.0
 *
 * model.c - predicts the funds of each account from the final transactions, and
 * compares them with the state. The modules' parts say what each kind does.
 */
#include "sim/ledger/world.h"

#include "modules/bank/bank.h"
#include "modules/moves/schema.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#define BURN_RATE_SCALE 10000000u
#define BURN_MAX 10000u /* [economy] burn_max in smallest units */

/* ---- accounts and assets ------------------------------------------------- */

static struct lsim_account *find_account(struct vt_lsim_chain *c,
                                         const struct vt_address *address)
{
    struct lsim_chain *inside = vt_lsim_inside(c);

    for (uint32_t i = 0; address != NULL && i < inside->account_count; i++) {
        if (vt_address_eq(&inside->accounts[i].address, address)) {
            return &inside->accounts[i];
        }
    }
    return NULL;
}

void vt_lsim_add_account(struct vt_lsim_chain *c,
                         const struct vt_address *address, const char *name)
{
    struct lsim_chain *inside = vt_lsim_inside(c);
    struct lsim_account *account;

    if (inside->account_count == LSIM_ACCOUNTS_MAX) {
        inside->world->failed = VT_E_LIMIT;
        return;
    }
    account = &inside->accounts[inside->account_count++];
    account->address = *address;
    (void)snprintf(account->name, sizeof account->name, "%s", name);
}

const char *vt_lsim_account_name(struct vt_lsim_chain *c,
                                 const struct vt_address *address)
{
    const struct lsim_account *account = find_account(c, address);

    return account == NULL ? NULL : account->name;
}

const struct vt_address *vt_lsim_account_at(struct vt_lsim_chain *c,
                                            uint32_t index)
{
    const struct lsim_chain *inside = vt_lsim_inside(c);

    return index < inside->account_count ? &inside->accounts[index].address
                                         : NULL;
}

const struct vt_lsim_asset *vt_lsim_find_asset(struct vt_lsim_chain *c,
                                               const struct vt_hash *id)
{
    for (uint32_t i = 0; i < c->asset_count; i++) {
        if (vt_hash_eq(&c->assets[i].id, id)) {
            return &c->assets[i];
        }
    }
    return NULL;
}

const char *vt_lsim_asset_name(struct vt_lsim_chain *c,
                               const struct vt_hash *id)
{
    const struct vt_lsim_asset *asset = vt_lsim_find_asset(c, id);

    return asset == NULL ? "of an unknown asset" : asset->name;
}

void vt_lsim_add_asset(struct vt_lsim_chain *c, const struct vt_hash *id,
                       const char *name, const struct vt_lsim_asset *origin)
{
    struct vt_lsim_asset asset = {.id = *id, .chain = c, .origin = origin};

    if (vt_lsim_find_asset(c, id) != NULL) {
        return;
    }
    if (c->asset_count == VT_LSIM_ASSETS_MAX) {
        vt_lsim_inside(c)->world->failed = VT_E_LIMIT;
        return;
    }
    (void)snprintf(asset.name, sizeof asset.name, "%s", name);
    c->assets[c->asset_count++] = asset;
}

struct lsim_funds *vt_lsim_funds_of(struct vt_lsim_chain *c,
                                    const struct vt_address *owner,
                                    const struct vt_hash *id)
{
    const struct vt_lsim_asset *asset = vt_lsim_find_asset(c, id);
    struct lsim_account *account = find_account(c, owner);

    return asset == NULL || account == NULL
               ? NULL
               : &account->funds[asset - c->assets];
}

uint64_t vt_lsim_funds(struct vt_lsim_chain *c, const struct vt_address *owner,
                       const struct vt_hash *asset)
{
    const struct lsim_funds *funds = vt_lsim_funds_of(c, owner, asset);

    return funds == NULL || funds->total < 0 ? 0 : (uint64_t)funds->total;
}

uint64_t vt_lsim_balance(struct vt_lsim_chain *c,
                         const struct vt_address *owner,
                         const struct vt_hash *asset)
{
    const struct lsim_funds *funds = vt_lsim_funds_of(c, owner, asset);

    return funds == NULL || funds->total < funds->held
               ? 0
               : (uint64_t)(funds->total - funds->held);
}

void vt_lsim_book(struct vt_lsim_chain *c, const struct vt_address *from,
                  const struct vt_address *to, const struct vt_hash *asset,
                  uint64_t amount)
{
    const struct vt_lsim_outcome *o = vt_lsim_inside(c)->outcome;
    struct lsim_funds *debited = vt_lsim_funds_of(c, from, asset);
    struct lsim_funds *credited = vt_lsim_funds_of(c, to, asset);

    if (vt_lsim_find_asset(c, asset) == NULL && amount > 0) {
        vt_lsim_violation(c, "unknown asset: %" PRIu64 " of it moved on %s",
                          amount, c->name);
    }
    if (debited != NULL) {
        debited->total -= (int64_t)amount;
    }
    if (credited != NULL) {
        credited->total += (int64_t)amount;
    }
    for (size_t i = 0; o != NULL && amount > 0 && vt_lsim_parts[i] != NULL;
         i++) {
        if (vt_lsim_parts[i]->on_booking != NULL) {
            vt_lsim_parts[i]->on_booking(c, o, from, to, asset);
        }
    }
}

uint64_t vt_lsim_pay(struct vt_lsim_chain *c, const struct vt_address *from,
                     const struct vt_address *to, const struct vt_hash *asset,
                     uint64_t amount)
{
    uint64_t burn = 0;

    if (vt_hash_eq(asset, &vt_asset_token)) {
        burn = amount * c->burn_rate / BURN_RATE_SCALE;
        burn = burn < BURN_MAX ? burn : BURN_MAX;
    }
    vt_lsim_book(c, from, &vt_address_black_hole, asset, burn);
    vt_lsim_book(c, from, to, asset, amount - burn);
    return amount - burn;
}

void vt_lsim_may_spend(struct vt_lsim_chain *c, const struct vt_address *owner,
                       const struct vt_hash *asset, uint64_t amount)
{
    struct lsim_funds *funds = vt_lsim_funds_of(c, owner, asset);

    if (funds != NULL) {
        funds->may_spend += (int64_t)amount;
    }
}

void vt_lsim_model_start(struct lsim_chain *c)
{
    for (uint32_t i = 0; i < VT_LSIM_ACTORS; i++) {
        c->shown.actors[i] = c->cluster.clients[i].address;
    }
    for (uint32_t i = 0; i < c->shown.nodes; i++) {
        vt_address_from_key((uint8_t)c->cluster.scheme->code,
                            c->cluster.nodes[i].signer.pk,
                            &c->node_accounts[i]);
    }
    for (uint32_t i = 0; i < VT_LSIM_USERS; i++) {
        const struct vt_address *user = &c->shown.actors[i];

        vt_lsim_add_account(&c->shown, user, vt_lsim_actor_names[i]);
        vt_lsim_book(&c->shown, NULL, user, &vt_asset_token, LSIM_TOKENS);
        vt_lsim_book(&c->shown, NULL, user, &vt_asset_gas, LSIM_GAS);
    }
    vt_lsim_add_account(&c->shown, &vt_address_black_hole, "the burn address");
}

/* ---- votes --------------------------------------------------------------- */

int vt_lsim_tally(struct vt_lsim_chain *c, const struct vt_tx *tx,
                  const char *subject, uint32_t needed)
{
    struct lsim_vote *votes = vt_lsim_inside(c)->votes;
    const struct lsim_vote vote = {vt_sim_digest(vt_view_str(subject)) | 1,
                                   vt_sim_digest(tx->payload), tx->sender};
    struct lsim_vote *place = NULL;
    uint32_t agreeing = 1;

    for (struct lsim_vote *v = votes; v < votes + LSIM_VOTES_MAX; v++) {
        if (v->subject == vote.subject &&
            vt_address_eq(&v->sender, &vote.sender)) {
            v->subject = 0;
        }
        agreeing += v->subject == vote.subject && v->payload == vote.payload;
        place = v->subject == 0 ? v : place;
    }
    if (agreeing < needed && place != NULL) {
        *place = vote;
    }
    for (uint32_t i = 0; agreeing >= needed && i < LSIM_VOTES_MAX; i++) {
        votes[i].subject =
            votes[i].subject == vote.subject ? 0 : votes[i].subject;
    }
    return agreeing >= needed;
}

int vt_lsim_tally_governors(struct vt_lsim_chain *c, const struct vt_tx *tx,
                            const char *subject)
{
    const struct lsim_vote vote = {vt_sim_digest(vt_view_str(subject)) | 1,
                                   vt_sim_digest(tx->payload), tx->sender};
    struct lsim_vote *last = vt_lsim_inside(c)->decisions;
    const struct lsim_vote *end = last + LSIM_VOTES_MAX - 1;

    while (last < end && last->subject != 0 && last->subject != vote.subject) {
        last++;
    }
    if (vt_address_find(c->actors, c->governors, &tx->sender) == UINT32_MAX) {
        vt_lsim_violation(c, "unauthorised: a vote on %s by no governor of %s",
                          subject, c->name);
    }
    if (c->governors > 1 && last->subject == vote.subject &&
        last->payload == vote.payload) {
        /* It only takes the place of the sender's earlier vote. */
        (void)vt_lsim_tally(c, tx, subject, UINT32_MAX);
        vt_lsim_untally(c, tx);
        return 0;
    }
    if (!vt_lsim_tally(c, tx, subject, c->governors / 2 + 1)) {
        return 0;
    }
    *last = vote;
    return 1;
}

void vt_lsim_untally(struct vt_lsim_chain *c, const struct vt_tx *tx)
{
    struct lsim_vote *votes = vt_lsim_inside(c)->votes;

    for (struct lsim_vote *v = votes; v < votes + LSIM_VOTES_MAX; v++) {
        if (v->payload == vt_sim_digest(tx->payload) &&
            vt_address_eq(&v->sender, &tx->sender)) {
            v->subject = 0;
        }
    }
}

/* ---- blocks -------------------------------------------------------------- */

void vt_lsim_count_timers(struct vt_lsim_chain *c, uint16_t kind,
                          uint64_t count)
{
    vt_lsim_count_of(vt_lsim_inside(c)->world, kind)->done += count;
}

static void predict(struct vt_lsim_chain *c, struct vt_lsim_outcome o)
{
    const struct vt_tx_type *type = vt_tx_type_find(o.kind);
    const struct vt_lsim_outcome *outer = vt_lsim_inside(c)->outcome;
    union vt_any_record payload;

    if (type != NULL &&
        vt_record_decode(type->record, o.tx->payload, &payload) != VT_OK) {
        vt_lsim_violation(c, "bad payload: a malformed %s succeeded on %s",
                          type->record->name, c->name);
        return;
    }
    o.payload = type == NULL ? NULL : &payload;
    vt_lsim_inside(c)->outcome = &o;
    for (size_t i = 0; vt_lsim_parts[i] != NULL; i++) {
        if (vt_lsim_parts[i]->predict != NULL) {
            vt_lsim_parts[i]->predict(c, &o);
        }
    }
    vt_lsim_inside(c)->outcome = outer;
}

void vt_lsim_predict_action(struct vt_lsim_chain *c, const struct vt_tx *tx,
                            struct vt_address sponsor)
{
    predict(c, (struct vt_lsim_outcome){
                   .kind = tx->kind, .tx = tx, .sponsor = sponsor});
}

/* Returns 0 if the key was in the set already. */
static int add_once(struct lsim_chain *c, struct vt_map *set, const void *key)
{
    void *old = NULL;

    if (vt_map_put(set, key, c, &old) != VT_OK) {
        c->world->failed = VT_E_LIMIT;
    }
    return old == NULL;
}

/* The clients never use a request id for a second request. */
static void check_once(struct lsim_chain *c, const struct vt_tx *tx)
{
    uint8_t request[VT_ADDRESS_LEN + VT_HASH_LEN];
    const char *fault = NULL;

    memcpy(request, tx->sender.b, VT_ADDRESS_LEN);
    memcpy(request + VT_ADDRESS_LEN, tx->request_id.b, VT_HASH_LEN);
    if (!add_once(c, c->final_ids, tx->id.b)) {
        fault = "I4 integrity: a transaction";
    } else if (vt_tx_has_request_id(tx) &&
               !add_once(c, c->final_requests, request)) {
        fault = "I22 request ids: a request";
    }
    if (fault != NULL) {
        vt_lsim_violation(&c->shown,
                          "%s is final again at height %" PRIu64 " of %s",
                          fault, c->shown.height, c->shown.name);
    }
}

/* A block of the parent that the model has not seen may lift a restriction. */
static uint64_t known_parent_height(const struct lsim_pending *p)
{
    const struct lsim_chain *parent =
        p == NULL ? NULL : p->chain->world->chains;

    return parent == NULL ||
                   parent->shown.height + 1 < parent->cluster.truth_count
               ? 0
               : p->known_parent_height;
}

static void follow_tx(struct lsim_chain *c, struct vt_chain *node,
                      const struct vt_tx *tx)
{
    struct vt_lsim_count *count = vt_lsim_count_of(c->world, tx->kind);
    struct lsim_pending *pending = vt_lsim_pending_of(c, tx);
    const char *sender = vt_lsim_account_name(&c->shown, &tx->sender);
    const char *kind = vt_tx_kind_name(tx->kind);
    struct vt_buf result = VT_BUF_INIT(VT_RUN_RESULT_MAX);
    struct vt_tx_status status;
    int is_done;

    if (count == NULL || vt_chain_tx(node, &tx->id, &status) != VT_OK ||
        status.where != VT_TX_FINAL) {
        vt_lsim_violation(&c->shown, "no receipt: in block %" PRIu64 " of %s",
                          c->shown.height, c->shown.name);
        return;
    }
    is_done = status.receipt.code == VT_TX_DONE;
    ++*(is_done ? &count->done : &count->failed);
    vt_lsim_say(c->world, "  %s %" PRIu64 ": %s by %s: %s", c->shown.name,
                c->shown.height, kind, sender == NULL ? "a service" : sender,
                vt_tx_code_name(status.receipt.code));
    if (vt_amount_cmp(status.receipt.fee, tx->fee) > 0) {
        vt_lsim_violation(&c->shown, "beyond the signed fee: %s on %s", kind,
                          c->shown.name);
    }
    if (vt_tx_has_flag(tx, VT_KIND_METERED)) {
        (void)vt_chain_run_result(node, &tx->id, &result);
    }
    vt_lsim_book(&c->shown, &tx->sender, NULL, &vt_asset_gas,
                 status.receipt.fee.lo);
    c->shown.known_parent_height = known_parent_height(pending);
    predict(&c->shown,
            (struct vt_lsim_outcome){.kind = is_done ? tx->kind : 0,
                                     .tx = tx,
                                     .receipt = &status.receipt,
                                     .result = vt_buf_view(&result)});
    c->shown.known_parent_height = 0;
    if (pending != NULL) {
        pending->code = status.receipt.code;
    }
    vt_buf_fini(&result);
}

static void begin_epoch(struct lsim_chain *c, const struct vt_chain *node,
                        uint64_t epoch)
{
    struct vt_chain_status status;

    vt_chain_get_status(node, &status);
    c->shown.epoch = epoch;
    c->shown.new_rules = status.rules;
    c->shown.fee_min = vt_rules_fee_min(status.rules).lo;
    (void)snprintf(c->shown.consensus, sizeof c->shown.consensus, "%s",
                   status.engine_stem);
    vt_lsim_say(c->world, "  %s %" PRIu64 ": epoch %" PRIu64 " with %s",
                c->shown.name, c->shown.height, epoch, c->shown.consensus);
    for (size_t i = 0; vt_lsim_parts[i] != NULL; i++) {
        if (vt_lsim_parts[i]->begin_epoch != NULL) {
            vt_lsim_parts[i]->begin_epoch(&c->shown);
        }
    }
}

/* The model must see a transfer leave before it sees it arrive. */
static void follow_source(struct lsim_world *w, const struct vt_tx *tx)
{
    struct vt_tx_move p;

    if (tx->kind != VT_TX_MOVE || vt_tx_move_decode(tx->payload, &p) != VT_OK ||
        p.act != VT_MOVE_CLAIM) {
        return;
    }
    for (struct lsim_chain *c = w->chains; c < w->chains + w->chain_count;
         c++) {
        if (vt_hash_eq(&c->shown.id, &p.chain) && p.height <= c->state_height) {
            vt_lsim_model_follow(c, p.height);
        }
    }
}

void vt_lsim_model_follow(struct lsim_chain *c, uint64_t height)
{
    struct vt_chain *node = c->reader;

    while (c->shown.height < height && !vt_lsim_is_over(c->world)) {
        struct vt_block *block;

        if (vt_chain_block(node, ++c->shown.height, &block, NULL) != VT_OK) {
            vt_lsim_violation(&c->shown, "no block: height %" PRIu64 " of %s",
                              c->shown.height, c->shown.name);
            return;
        }
        c->shown.time_ms = (uint64_t)block->header.time_ms;
        if (block->header.epoch != c->shown.epoch) {
            begin_epoch(c, node, block->header.epoch);
        }
        for (uint32_t i = 0; i < block->header.tx_count; i++) {
            follow_source(c->world, &block->txs[i]);
            check_once(c, &block->txs[i]);
            follow_tx(c, node, &block->txs[i]);
        }
        vt_block_unref(block);
    }
}

/* ---- checks -------------------------------------------------------------- */

/* What a closed chain has issued has ended with it, and its parent owes the
 * rest. */
void vt_lsim_debt(struct vt_lsim_chain *c, struct vt_lsim_claim claim)
{
    struct lsim_world *w = vt_lsim_inside(c)->world;
    const struct vt_lsim_asset *asset = vt_lsim_find_asset(c, &claim.asset);
    const char *owner = vt_lsim_account_name(c, &claim.owner);

    if (claim.amount > 0 && owner != NULL && asset != NULL && !c->is_closed &&
        w->stranded[0] == '\0') {
        (void)snprintf(
            w->stranded, sizeof w->stranded,
            "stranded in %s: %s cannot get back %" PRIu64 " %s from %s on %s",
            claim.kind, owner, claim.amount, asset->name, claim.place, c->name);
    }
}

void vt_lsim_hold(struct vt_lsim_chain *c, struct vt_lsim_claim claim)
{
    struct lsim_funds *funds = vt_lsim_funds_of(c, &claim.owner, &claim.asset);

    if (funds != NULL) {
        funds->held += (int64_t)claim.amount;
    }
    vt_lsim_expect_listed(c, &claim.owner, &claim.asset, claim.amount);
    if (claim.kind != NULL) {
        vt_lsim_debt(c, claim);
    }
}

static void compare(struct lsim_chain *c, struct lsim_account *account,
                    uint32_t index)
{
    const struct vt_lsim_asset *asset = &c->shown.assets[index];
    struct lsim_funds *funds = &account->funds[index];
    struct vt_amount balance;
    int64_t total;

    (void)vt_balance_get(c->state, &account->address, &asset->id, &balance);
    total = (int64_t)balance.lo + funds->held;
    if (balance.hi != 0 || total > funds->total ||
        total < funds->total - funds->may_spend) {
        vt_lsim_violation(&c->shown,
                          "wrong balance: %s has %" PRId64
                          " %s on %s, and the model predicts %" PRId64,
                          account->name, total, asset->name, c->shown.name,
                          funds->total);
    }
    funds->total = total;
    funds->may_spend = 0;
}

static void check_chain(struct lsim_chain *c)
{
    const char *why = vt_ledger_violation(c->shown.rules, c->state);

    if (why != NULL) {
        vt_lsim_violation(&c->shown, "invariant: %s on %s", why, c->shown.name);
    }
    for (uint32_t i = 0; i < c->account_count; i++) {
        for (uint32_t k = 0; k < c->shown.asset_count; k++) {
            c->accounts[i].funds[k].held = 0;
            c->accounts[i].funds[k].listed = 0;
        }
    }
    for (size_t i = 0; vt_lsim_parts[i] != NULL; i++) {
        if (vt_lsim_parts[i]->check != NULL) {
            vt_lsim_parts[i]->check(&c->shown);
        }
    }
    for (uint32_t i = 0; i < c->account_count; i++) {
        for (uint32_t k = 0; k < c->shown.asset_count; k++) {
            compare(c, &c->accounts[i], k);
        }
    }
    vt_lsim_check_balances(c);
    vt_lsim_check_holds(c);
}

void vt_lsim_model_check(struct lsim_world *w)
{
    w->stranded[0] = '\0';
    for (uint32_t i = 0; i < w->chain_count && !vt_lsim_is_over(w); i++) {
        check_chain(&w->chains[i]);
    }
}

void vt_lsim_refresh(struct vt_lsim_chain *c)
{
    vt_lsim_settle(c);
    vt_lsim_model_check(vt_lsim_inside(c)->world);
}
