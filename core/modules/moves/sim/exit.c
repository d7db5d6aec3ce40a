/* SPDX-License-Identifier: Apache-2.0
 *
 * exit.c - see exit.h. A step that ends a subchain waits until its exit root is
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

static uint64_t escrow_of(struct vt_lsim_chain *c, const struct vt_hash *asset)
{
    struct vt_address escrow;
    struct vt_amount amount;

    vt_moved_escrow(&c->id, &escrow);
    (void)vt_balance_get(c->parent->store->parent, &escrow, asset, &amount);
    return amount.lo;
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
            add_due(s, &(struct vt_lsim_due){.entry = *key,
                                             .amount = h->amount.lo,
                                             .owner = *owner,
                                             .asset = a->origin});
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
            (is_deposit ? vt_moved_arrived_key : vt_moved_key)(
                &s->chain->parent->id, due.number, &due.entry);
            due.owner = is_deposit ? m.sender : m.to;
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

/* ---- claiming ------------------------------------------------------------ */

static int is_keyless(const struct vt_address *address)
{
    return address->b[0] == 0;
}

/* `thief` is NULL, or claims in the owner's place. */
static void claim(struct vt_lsim_chain *c, const struct vt_lsim_due *due,
                  const struct vt_address *thief)
{
    const struct vt_view proof = vt_view_of(due->proof, due->proof_len);
    const struct vt_tx_move move = {
        .act = due->kind == VT_DUE_DEPOSIT ? VT_MOVE_RETURN : VT_MOVE_CLAIM,
        .chain = c->id,
        .height = vt_lsim_exit_of(c)->height,
        .number = due->number,
        .proof = proof};
    struct vt_tx_exit p = {.act = VT_EXIT_CLAIM,
                           .chain = c->id,
                           .owner = thief != NULL ? *thief : due->owner,
                           .asset = due->asset->id,
                           .entry = due->entry,
                           .proof = proof,
                           .to = c->actors[VT_CAROL]};

    if (due->kind != VT_DUE_ENTRY) {
        vt_lsim_post(c->parent, VT_GRACE, VT_TX_MOVE, &move);
    } else if (is_keyless(&p.owner)) {
        p.act = VT_EXIT_AWARD;
        (void)vt_lsim_decide(c->parent, VT_TX_EXIT, &p);
    } else {
        vt_lsim_post(c->parent, VT_GRACE, VT_TX_EXIT, &p);
    }
}

/* Claims some dues, paid or not, and each of them twice at once. */
static void claim_some(struct vt_lsim_chain *parent)
{
    const struct vt_address thief = vt_lsim_address(parent, "by");
    const int is_theft = vt_lsim_is(parent, "for", "self");
    struct vt_lsim_chain *c;

    for (uint32_t i = 1; (c = vt_lsim_chain_at(parent, i)) != NULL; i++) {
        const struct vt_lsim_exit *e = vt_lsim_exit_of(c);
        const struct vt_tx_exit early = {.act = VT_EXIT_EXPIRE, .chain = c->id};

        for (uint32_t k = vt_lsim_number(parent, "first"); k < e->count;
             k += 3) {
            claim(c, &e->dues[k], is_theft ? &thief : NULL);
            claim(c, &e->dues[k], NULL);
        }
        (void)vt_lsim_offer(parent, vt_lsim_user(parent, "by"), VT_TX_EXIT,
                            &early);
    }
    vt_lsim_settle(parent);
}

void vt_lsim_exit_drain(struct vt_lsim_chain *parent)
{
    struct vt_lsim_chain *c;

    for (uint32_t i = 1; (c = vt_lsim_chain_at(parent, i)) != NULL; i++) {
        const struct vt_lsim_exit *e = vt_lsim_exit_of(c);

        for (uint32_t k = 0; k < e->count; k++) {
            if (!e->dues[k].is_paid) {
                claim(c, &e->dues[k], NULL);
            }
        }
    }
}

#define LATE "late:nothing|moves"
const struct vt_lsim_generator vt_exit_generators[] = {
    {"archive", LATE "|payments", archive, VT_ON_SUBCHAIN, 12},
    {"close-subchain", LATE "|payments", close_subchain, VT_ON_SUBCHAIN, 20},
    {"destroy-validators",
     LATE " ms:0|12000 closer:holder|governors|extended|cancelled",
     destroy_validators, VT_ON_SUBCHAIN, 12},
    {"request-exit", "by:user", request_exit, VT_ON_SUBCHAIN, 4},
    {"claim-exit", "by:user for:owner|self first:0|1|2", claim_some,
     VT_ON_PARENT, 3},
    {0}};

/* ---- the model ----------------------------------------------------------- */

static void pay(struct vt_lsim_chain *c, struct vt_lsim_due *due,
                const struct vt_address *to)
{
    struct vt_hash id = due->asset->id;
    struct vt_address escrow;

    due->is_paid = 1;
    vt_moved_escrow(&c->id, &escrow);
    if (due->asset->chain == c) {
        vt_moved_asset(&c->id, &due->asset->id, &id);
        vt_lsim_add_asset(c->parent, &id, due->asset->name, due->asset);
    }
    vt_lsim_book(c->parent, due->asset->chain == c ? NULL : &escrow, to, &id,
                 due->amount);
}

/* Returns NULL after a violation. */
static struct vt_lsim_due *find_unpaid(struct vt_lsim_chain *c,
                                       const struct vt_lsim_due *like)
{
    struct vt_lsim_exit *e = vt_lsim_exit_of(c);

    for (struct vt_lsim_due *due = e->dues; due < e->dues + e->count; due++) {
        if (!due->is_paid && due->kind == like->kind &&
            (due->kind == VT_DUE_ENTRY
                 ? vt_hash_eq(&due->entry, &like->entry) &&
                       vt_address_eq(&due->owner, &like->owner)
                 : due->number == like->number)) {
            return due;
        }
    }
    vt_lsim_violation(c, "paid twice: a claim from %s was not due", c->name);
    return NULL;
}

static void predict_exit(struct vt_lsim_chain *c, const struct vt_tx *tx,
                         const struct vt_tx_exit *p)
{
    const int is_award = p->act == VT_EXIT_AWARD;
    struct vt_lsim_due *due;

    if (p->act != VT_EXIT_CLAIM && !is_award) {
        return;
    }
    due = find_unpaid(
        c, &(struct vt_lsim_due){.entry = p->entry, .owner = p->owner});
    if (is_award != is_keyless(&p->owner)) {
        vt_lsim_violation(c, "unauthorised: a claim from %s", c->name);
    }
    if (due != NULL &&
        (!is_award || vt_lsim_tally_governors(
                          c->parent, tx,
                          vt_lsim_text(c, "award %s %td", c->name,
                                       due - vt_lsim_exit_of(c)->dues)))) {
        pay(c, due, is_award ? &p->to : &p->owner);
    }
}

int vt_lsim_exit_predict(struct vt_lsim_chain *parent,
                         const struct vt_lsim_outcome *o)
{
    const struct vt_tx_move *move = o->payload;
    const struct vt_tx_exit *exit = o->payload;
    struct vt_lsim_chain *c;

    for (uint32_t i = 1; (c = vt_lsim_chain_at(parent, i)) != NULL; i++) {
        if (o->kind == VT_TX_EXIT && vt_hash_eq(&exit->chain, &c->id)) {
            predict_exit(c, o->tx, exit);
            return 1;
        }
        if (o->kind == VT_TX_MOVE && vt_hash_eq(&move->chain, &c->id) &&
            vt_lsim_exit_of(c)->has_root) {
            struct vt_lsim_due *due = find_unpaid(
                c, &(struct vt_lsim_due){.kind = move->act == VT_MOVE_CLAIM
                                                     ? VT_DUE_WITHDRAWAL
                                                     : VT_DUE_DEPOSIT,
                                         .number = move->number});

            if (due != NULL) {
                pay(c, due, &due->owner);
            }
            return 1;
        }
    }
    return 0;
}

/* The escrow is exactly what is still due. */
void vt_lsim_exit_check(struct vt_lsim_chain *c)
{
    const struct vt_lsim_exit *e = vt_lsim_exit_of(c);
    struct vt_lsim_chain *parent = c->parent;

    if (!e->has_root && status_of(c).phase != VT_EXIT_EMPTY) {
        return;
    }
    for (const struct vt_lsim_asset *a = parent->assets;
         a < parent->assets + parent->asset_count; a++) {
        uint64_t sum = 0;

        for (uint32_t i = 0; i < e->count; i++) {
            sum += e->dues[i].asset == a && !e->dues[i].is_paid
                       ? e->dues[i].amount
                       : 0;
        }
        if (sum != escrow_of(c, &a->id)) {
            vt_lsim_violation(c,
                              "wrong escrow: %" PRIu64 " %s are locked for "
                              "claims of %" PRIu64 " from %s",
                              escrow_of(c, &a->id), a->name, sum, c->name);
        }
    }
    for (const struct vt_lsim_due *due = e->dues; due < e->dues + e->count;
         due++) {
        vt_lsim_debt(
            parent,
            (struct vt_lsim_claim){
                is_keyless(&due->owner) ? parent->actors[VT_CAROL] : due->owner,
                due->asset->id, due->is_paid ? 0 : due->amount, c->fate,
                vt_lsim_text(c, "the exit of %s", c->name)});
    }
}
