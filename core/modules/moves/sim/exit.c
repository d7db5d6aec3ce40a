/* SPDX-License-Identifier: Apache-2.0
 *
 * exit.c - the steps that end a subchain. Each waits until the exit root is
 * fixed, and lists what is due from the data of one node.
 */
#include "modules/moves/sim/exit.h"

#include "base/status.h"
#include "chain/stored.h"
#include "ledger/hold.h"
#include "modules/bank/bank.h"
#include "modules/moves/exit.h"
#include "modules/subchains/schema.h"
#include "sim/parts.h"

#include <inttypes.h>

#define POLL_MS 200u
#define POLLS_MAX 1500u
#define BACKLOG_MS 100u
#define BACKLOG_BURST 4u
#define MOVE_DEADLINE_MS 30000u

static struct vt_exit_status status_of(struct vt_lsim_chain *c)
{
    struct vt_exit_status status;

    vt_exit_status_load(c->parent->store, &c->id, &status);
    return status;
}

/* ---- what is due --------------------------------------------------------- */

struct census {
    struct vt_lsim_chain *chain;
    struct vt_state *root;
};

static struct vt_state *replay(struct vt_chain *node, uint64_t height)
{
    struct vt_err err = VT_ERR_INIT;
    struct vt_state *state = NULL;
    int64_t time_ms = 0;

    (void)vt_rules_genesis(vt_chain_rules(node), &state, &err);
    for (uint64_t i = 0; i <= height && state != NULL; i++) {
        const struct vt_receipt *receipts;
        struct vt_state *next = NULL;
        struct vt_block *block = NULL;
        struct vt_exec *x = NULL;
        struct vt_hash root;
        size_t count;

        if (vt_stored_block(node, i, &block, NULL, &err) == VT_OK) {
            if (i == 0) {
                next = vt_state_ref(state);
            } else if (vt_stored_execute(node, block, state, time_ms, &x) ==
                       VT_OK) {
                (void)vt_exec_finish(x, &next, &receipts, &count, &root);
            }
            time_ms = block->header.time_ms;
        }
        vt_exec_free(x);
        vt_block_unref(block);
        vt_state_unref(state);
        state = next;
    }
    return state;
}

static void add_due(const struct census *s, const struct vt_lsim_due *due)
{
    struct vt_lsim_exit *e = vt_lsim_exit_of(s->chain);
    struct vt_buf proof = VT_BUF_INIT(VT_LSIM_PROOF_MAX);

    if (e->count == VT_LSIM_DUES_MAX || due->asset == NULL ||
        vt_state_prove(s->root,
                       due->kind == VT_DUE_ENTRY ? VT_LEDGER_ASSET
                                                 : VT_LEDGER_LOG,
                       &due->entry, &proof) != VT_OK) {
        vt_lsim_violation(s->chain, "no proof: of a claim from %s",
                          s->chain->name);
    } else {
        e->dues[e->count] = *due;
        e->dues[e->count].proof_len = proof.len;
        memcpy(e->dues[e->count++].proof, proof.data, proof.len);
    }
    vt_buf_fini(&proof);
}

static void add_holder(const struct census *s, const struct vt_hash *voucher,
                       struct vt_lsim_due *due)
{
    struct vt_buf proof = VT_BUF_INIT(VT_LSIM_PROOF_MAX);
    struct vt_asset_holder holder;
    struct vt_hash key;

    due->was_frozen =
        vt_asset_holder_get(s->root, voucher, &due->owner, &holder) == VT_OK &&
        holder.is_frozen;
    vt_asset_holder_key(voucher, &due->owner, &key);
    if (vt_state_prove(s->root, VT_LEDGER_LOG, &key, &proof) == VT_OK) {
        due->holder_proof_len = proof.len;
        memcpy(due->holder_proof, proof.data, proof.len);
    }
    vt_buf_fini(&proof);
}

static void add_key(const struct census *s, const struct vt_address *account,
                    struct vt_lsim_due *due)
{
    struct vt_buf proof = VT_BUF_INIT(VT_LSIM_PROOF_MAX);

    if (vt_ruling_key_get(s->root, account, &due->key) != VT_OK) {
        due->key = vt_address_black_hole;
    }
    if (vt_ruling_key_prove(s->root, account, &proof) == VT_OK) {
        due->key_proof_len = proof.len;
        memcpy(due->key_proof, proof.data, proof.len);
    }
    vt_buf_fini(&proof);
}

static void add_withdrawal_keys(const struct census *s, struct vt_lsim_due *due)
{
    const struct vt_hash *parent = &s->chain->parent->id;
    struct vt_keyed_move keyed;

    vt_moved_claim_key(s->root, parent, due->number, &due->entry);
    due->recipient_key =
        vt_keyed_move_get(s->root, parent, due->number, &keyed) == VT_OK
            ? keyed.key
            : vt_address_black_hole;
    add_key(s, &due->sender, due);
}

static void add_holds(const struct census *s, const struct vt_hash *key,
                      struct vt_view value, const struct vt_address *owner)
{
    const struct vt_stored_entry entry = {VT_LEDGER_ASSET, value, key, owner};
    struct vt_holds holds;

    vt_entry_holds(&entry, &holds);
    for (const struct vt_hold *h = holds.items; h < holds.items + holds.count;
         h++) {
        const struct vt_lsim_asset *a = vt_lsim_find_asset(s->chain, &h->asset);

        if (a != NULL && a->origin != NULL &&
            vt_address_eq(&h->beneficiary, owner)) {
            struct vt_lsim_due due = {.entry = *key,
                                      .amount = h->amount.lo,
                                      .owner = *owner,
                                      .asset = a->origin};

            add_holder(s, &h->asset, &due);
            add_key(s, owner, &due);
            add_due(s, &due);
        }
    }
}

static int add_entry(void *ctx, const struct vt_hash *key, struct vt_view value)
{
    const struct census *s = ctx;
    const struct vt_address *owner;

    for (uint32_t i = 0; (owner = vt_lsim_account_at(s->chain, i)); i++) {
        if (!vt_address_eq(owner, &vt_address_black_hole)) {
            add_holds(s, key, value, owner);
        }
    }
    return 0;
}

/* The transfers that are open in `source` and have not arrived in `target`. */
static void add_moves(const struct census *s, enum vt_lsim_due_kind kind)
{
    const int is_deposit = kind == VT_DUE_DEPOSIT;
    struct vt_lsim_chain *from = is_deposit ? s->chain->parent : s->chain;
    struct vt_lsim_chain *to = is_deposit ? s->chain : s->chain->parent;
    const struct vt_state *parent = s->chain->parent->store->parent;
    const struct vt_state *source = is_deposit ? parent : s->root;
    const struct vt_state *target = is_deposit ? s->root : parent;
    struct vt_lsim_due due = {.kind = kind};
    struct vt_moved m;

    for (; vt_moved_get(source, &to->id, due.number, &m) == VT_OK;
         due.number++) {
        if ((m.flags & VT_MOVED_RETURNED) == 0 &&
            !vt_moved_arrived(target, &from->id, due.number, NULL)) {
            due.owner = is_deposit ? m.sender : m.to;
            due.sender = m.sender;
            if (is_deposit) {
                vt_moved_arrived_key(&from->id, due.number, &due.entry);
            } else {
                add_withdrawal_keys(s, &due);
            }
            due.amount = m.amount.lo;
            due.asset = vt_lsim_find_asset(
                (m.flags & VT_MOVED_HOME) != 0 ? to : from, &m.asset);
            add_due(s, &due);
        }
    }
}

/* The model has followed every block of the subchain. */
static void check_nothing_undone(const struct census *s)
{
    struct vt_lsim_chain *c = s->chain;

    for (uint32_t i = 0; i < c->asset_count * VT_LSIM_USERS; i++) {
        const struct vt_lsim_asset *a = &c->assets[i / VT_LSIM_USERS];
        const struct vt_address *user = &c->actors[i % VT_LSIM_USERS];
        struct vt_amount proven;

        (void)vt_balance_get(s->root, user, &a->id, &proven);
        if (a->origin != NULL &&
            proven.lo != vt_lsim_balance(c, user, &a->id)) {
            vt_lsim_violation(c,
                              "payment undone: the exit root of %s gives %s "
                              "%" PRIu64 " %s",
                              c->name, vt_lsim_account_name(c, user), proven.lo,
                              a->name);
        }
    }
}

/* The root must have every block up to `complete_ms`, if it is that recent. */
static void list_dues(struct vt_lsim_chain *c, struct vt_chain *node,
                      uint64_t complete_ms)
{
    struct vt_lsim_exit *e = vt_lsim_exit_of(c);
    struct census s = {c, NULL};
    struct vt_exit_root root;

    vt_exit_root_load(c->parent->store, &c->id, &root);
    s.root = node == NULL ? NULL : replay(node, root.height);
    if (s.root == NULL) {
        vt_lsim_violation(c, "no proof: no node has the blocks of %s", c->name);
        return;
    }
    e->has_root = 1;
    e->height = root.height;
    vt_state_walk(s.root, VT_LEDGER_ASSET, add_entry, &s);
    add_moves(&s, VT_DUE_DEPOSIT);
    add_moves(&s, VT_DUE_WITHDRAWAL);
    vt_lsim_refresh(c);
    if (root.time_ms >= complete_ms) {
        check_nothing_undone(&s);
    }
    vt_state_unref(s.root);
}

/* ---- closing ------------------------------------------------------------- */

/* `node` is NULL while the subchain still runs. */
static void await_end(struct vt_lsim_chain *c, struct vt_chain *node,
                      uint64_t complete_ms)
{
    struct vt_exit_status status;

    vt_lsim_settle(c);
    status = status_of(c);
    for (uint32_t i = 0; i < POLLS_MAX && (status.phase == VT_EXIT_CHALLENGED ||
                                           status.phase == VT_EXIT_CLOSING);
         i++) {
        vt_lsim_exit_of(c)->release_ms =
            c->parent->time_ms + VT_LSIM_CLAIM_PERIOD_MS;
        (void)vt_lsim_wait(c, POLL_MS);
        status = status_of(c);
    }
    if (status.phase == VT_EXIT_CLOSED) {
        list_dues(c, node != NULL ? node : vt_lsim_stop_all_nodes(c),
                  complete_ms);
    } else if (status.phase == VT_EXIT_EMPTY) {
        c->is_closed = 1;
    } else if (node != NULL || status.phase == VT_EXIT_CHALLENGED ||
               status.phase == VT_EXIT_CLOSING) {
        vt_lsim_violation(c, "no exit: %s does not close", c->name);
    }
    if (c->is_closed) {
        c->fate = "a closed subchain";
    }
}

/* Sends Bob's first asset that can go this way, and relays nothing. */
static uint32_t leave_under_way(struct vt_lsim_chain *from,
                                struct vt_lsim_chain *to, int goes_home)
{
    const struct vt_address *bob = &from->actors[VT_BOB];

    vt_lsim_refresh(from);
    for (const struct vt_lsim_asset *a = from->assets;
         a < from->assets + from->asset_count; a++) {
        const struct vt_tx_move p = {.act = VT_MOVE_SEND,
                                     .chain = to->id,
                                     .to = to->actors[VT_DAVE],
                                     .asset = a->id,
                                     .amount = {1, 0},
                                     .until_ms = vt_lsim_now_ms(from) +
                                                 MOVE_DEADLINE_MS};

        if (goes_home == (a->origin != NULL && a->origin->chain == to) &&
            vt_lsim_balance(from, bob, &a->id) > 0) {
            return vt_lsim_send(from, VT_BOB, VT_TX_MOVE, &p);
        }
    }
    return VT_LSIM_NO_OUTCOME;
}

static void leave_moves(struct vt_lsim_chain *c)
{
    if (vt_lsim_is(c, "late", "moves")) {
        for (int goes_home = 0; goes_home < 2; goes_home++) {
            (void)leave_under_way(c->parent, c, goes_home);
            (void)leave_under_way(c, c->parent, goes_home);
        }
    }
}

/* Payments that are still under way when the subchain stops taking them. */
static void leave_backlog(struct vt_lsim_chain *c)
{
    const uint64_t due_ms = status_of(c).due_ms;
    const uint64_t start_ms = due_ms - BACKLOG_MS;
    struct vt_tx_transfer p = {.to = c->actors[VT_DAVE], .amount = {1, 0}};

    vt_lsim_refresh(c);
    for (uint32_t i = 0; i < c->asset_count; i++) {
        if (c->assets[i].origin != NULL &&
            vt_lsim_balance(c, &c->actors[VT_BOB], &c->assets[i].id) > 0) {
            p.asset = c->assets[i].id;
        }
    }
    if (vt_lsim_now_ms(c) < start_ms) {
        (void)vt_lsim_wait(c, start_ms - vt_lsim_now_ms(c));
    }
    while (vt_lsim_wait(c, 1) && vt_lsim_now_ms(c) < due_ms) {
        for (uint32_t i = 0; i < BACKLOG_BURST; i++) {
            vt_lsim_post(c, VT_BOB, VT_TX_TRANSFER, &p);
        }
    }
}

static void wind_down(struct vt_lsim_chain *c)
{
    struct vt_exit_status status;

    vt_lsim_settle(c);
    status = status_of(c);
    if (status_of(c).phase == VT_EXIT_CLOSING &&
        leave_under_way(c->parent, c, 0) == VT_TX_DONE) {
        vt_lsim_violation(c, "late deposit: %s took it while closing", c->name);
    }
    if (status_of(c).phase == VT_EXIT_CLOSING &&
        vt_lsim_is(c, "late", "payments")) {
        leave_backlog(c);
    }
    await_end(c, NULL,
              status.phase == VT_EXIT_CLOSING ? status.due_ms : UINT64_MAX);
}

static void archive(struct vt_lsim_chain *c)
{
    const struct vt_tx_subchain p = {.act = VT_SUBCHAIN_ARCHIVE,
                                     .name = vt_view_str(c->name)};

    leave_moves(c);
    (void)vt_lsim_offer(c->parent, VT_CAROL, VT_TX_SUBCHAIN, &p);
    wind_down(c);
}

static void close_subchain(struct vt_lsim_chain *c)
{
    const struct vt_tx_exit p = {.act = VT_EXIT_CLOSE, .chain = c->id};

    leave_moves(c);
    (void)vt_lsim_propose(c->parent, VT_TX_EXIT, &p);
    wind_down(c);
}

static void request_exit(struct vt_lsim_chain *c)
{
    const struct vt_tx_exit p = {.act = VT_EXIT_REQUEST, .chain = c->id};

    (void)vt_lsim_offer(c->parent, vt_lsim_user(c, "by"), VT_TX_EXIT, &p);
    await_end(c, NULL, UINT64_MAX);
    if (c->is_closed && vt_lsim_has_first_node(c)) {
        vt_lsim_violation(c, "closed alive: %s did not answer", c->name);
    }
}

/* A cancelled request is followed by another, so the subchain still closes. */
static void defer_request(struct vt_lsim_chain *c, enum vt_exit_act act)
{
    const struct vt_tx_exit request = {.act = VT_EXIT_REQUEST, .chain = c->id};
    struct vt_tx_exit p = {.act = act, .chain = c->id};

    vt_lsim_refresh(c->parent);
    p.until_ms = status_of(c).until_ms;
    (void)vt_lsim_decide(c->parent, VT_TX_EXIT, &p);
    (void)vt_lsim_send(c->parent, VT_DAVE, VT_TX_EXIT, &request);
}

/* The last deposit is sent to a chain that is already gone. */
static void destroy_validators(struct vt_lsim_chain *c)
{
    const struct vt_tx_exit p = {.act = vt_lsim_is(c, "closer", "governors")
                                            ? VT_EXIT_CLOSE
                                            : VT_EXIT_REQUEST,
                                 .chain = c->id};
    struct vt_chain *node;

    leave_moves(c);
    (void)vt_lsim_wait(c, vt_lsim_number(c, "ms"));
    vt_lsim_refresh(c);
    node = vt_lsim_stop_all_nodes(c);
    if (node == NULL) {
        return;
    }
    (void)leave_under_way(c->parent, c, 0);
    if (p.act == VT_EXIT_CLOSE ||
        vt_lsim_send(c->parent, VT_DAVE, VT_TX_EXIT, &p) != VT_TX_DONE) {
        (void)vt_lsim_decide(
            c->parent, VT_TX_EXIT,
            &(struct vt_tx_exit){.act = VT_EXIT_CLOSE, .chain = c->id});
    } else if (!vt_lsim_is(c, "closer", "holder")) {
        defer_request(c, vt_lsim_is(c, "closer", "extended") ? VT_EXIT_EXTEND
                                                             : VT_EXIT_CANCEL);
    }
    await_end(c, node, c->time_ms);
}

#define LATE "late:nothing|moves"
const struct vt_lsim_generator vt_exit_generators[] = {
    {"archive", LATE "|payments", archive, VT_ON_SUBCHAIN, 12},
    {"close-subchain", LATE "|payments", close_subchain, VT_ON_SUBCHAIN, 20},
    {"destroy-validators",
     LATE " ms:0|12000 closer:holder|governors|extended|cancelled",
     destroy_validators, VT_ON_SUBCHAIN, 12},
    {"request-exit", "by:user", request_exit, VT_ON_SUBCHAIN, 4},
    {"claim-exit", "by:user for:owner|self first:0|1|2", vt_lsim_claim_some,
     VT_ON_PARENT, 3},
    {"release-exit", "due:0|1|2 ms:0|21000|21000", vt_lsim_release_some,
     VT_ON_PARENT, 3},
    {"award-exit", "due:0|1|2 to:" VT_LSIM_ANY_ADDRESS,
     vt_lsim_award_to_any_address, VT_ON_PARENT, 3},
    {0}};
