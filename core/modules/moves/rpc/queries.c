/* SPDX-License-Identifier: Apache-2.0
 *
 * queries.c - move.* and exit.*: assets between a chain and
 * another one, which is named by its id.
 */
#include "api/methods.h"
#include "api/own/own.h"
#include "base/alloc.h"
#include "base/bytes.h"
#include "chain/attest.h"
#include "ledger/rules.h"
#include "modules/bank/bank.h"
#include "modules/moves/attesters.h"
#include "modules/moves/exit.h"
#include "modules/moves/moves.h"
#include "modules/subchains/subchains.h"
#include "plugin/fault_model.h"

#include <inttypes.h>

static void put_moved(const struct vt_describe *d, const struct vt_hash *chain,
                      uint64_t number, const struct vt_moved *moved)
{
    char symbol[VT_SYMBOL_MAX + 1] = "";
    struct vt_hash id_here = moved->asset;

    memcpy(symbol, moved->symbol.ptr, moved->symbol.len);
    if ((moved->flags & VT_MOVED_HOME) != 0) {
        vt_moved_asset(chain, &moved->asset, &id_here);
    }
    vt_json_open_object(d->json, NULL);
    vt_describe_number(d, "number", number);
    vt_describe_address(d, "sender", moved->sender);
    vt_describe_remote_address(d, "to", moved->to);
    vt_describe_hash(d, "asset", moved->asset);
    vt_describe_symbol(d, "symbol", symbol, id_here);
    vt_describe_decimal(d, "amount", moved->amount, moved->decimals);
    vt_describe_number(d, "until_ms", moved->until_ms);
    vt_describe_bool(d, "home", (moved->flags & VT_MOVED_HOME) != 0);
    vt_describe_bool(d, "returned", (moved->flags & VT_MOVED_RETURNED) != 0);
    if ((moved->flags & VT_MOVED_CONTROLLED) != 0) {
        vt_describe_bool(d, "controlled", 1);
    }
    vt_json_close(d->json);
}

void vt_compute_move_list(struct vt_answer *a, const struct vt_args *args)
{
    struct vt_moved moved;
    uint64_t count = 0;

    (void)vt_moved_count_get(a->d.state, &args->id, 0, &count);
    for (uint64_t i = vt_answer_page(a, count); i < a->page.end; i++) {
        if (vt_moved_get(a->d.state, &args->id, i, &moved) == VT_OK) {
            put_moved(&a->d, &args->id, i, &moved);
        }
    }
}

int vt_own_trim_moves(const struct vt_own *own, const struct vt_json *result,
                      struct vt_json_maker *m)
{
    if (vt_json_is_array(result)) {
        vt_own_put_items(own, m, "result", result, "sender", "to");
    } else {
        vt_json_open_object(m, "result");
        vt_own_put_items(own, m, "items", vt_json_at(result, "items"), "sender",
                         "to");
        vt_own_put_except(m, result, (const char *const[]){"items", NULL});
    }
    return 1;
}

static int is_own_move(const struct vt_own *own, const struct vt_state *source,
                       const struct vt_hash *destination, uint64_t number)
{
    struct vt_moved moved;

    return vt_moved_get(source, destination, number, &moved) == VT_OK &&
           (vt_own_is(own, &moved.sender) || vt_own_is(own, &moved.to));
}

/* The proof of an outgoing transfer contains it. With a free choice of an
 * incoming one, a customer could choose whose hashes the proof contains. */
const char *vt_own_check_move(const struct vt_own *own, struct vt_args *args)
{
    struct vt_state *source;
    int is_own;

    if (!args->arrived) {
        return is_own_move(own, own->state, &args->id, args->number)
                   ? NULL
                   : VT_OWN_OTHER_ACCOUNT;
    }
    if (own->config->api_own_proofs) {
        return NULL;
    }
    source = vt_api_state_of(args->chain->node, &args->id);
    if (source == NULL) {
        return "this node does not run the other chain; ask one that runs both "
               "([api] own_proofs)";
    }
    is_own = is_own_move(own, source, &args->chain->id, args->number);
    vt_state_unref(source);
    return is_own ? NULL : VT_OWN_OTHER_ACCOUNT;
}

void vt_compute_move_get(struct vt_answer *a, const struct vt_args *args)
{
    const uint64_t highest = vt_vouched_highest(a->d.state, &args->id).height;
    struct vt_vouched vouched;
    uint64_t sent = 0;

    vt_json_put_bool(
        &a->json, "arrived",
        vt_moved_arrived(a->d.state, &args->id, args->number, NULL));
    if (args->has_height) {
        vt_json_put_bool(&a->json, "vouched",
                         vt_vouched_get(a->d.state, &args->id,
                                        args->height % VT_VOUCHED_MAX,
                                        &vouched) == VT_OK &&
                             vouched.height == args->height);
    }
    if (highest > 0) {
        vt_describe_number(&a->d, "attested_height", highest);
    }
    (void)vt_moved_count_get(a->d.state, &args->id, 0, &sent);
    vt_describe_number(&a->d, "next_outgoing", sent);
}

/* ---- exits --------------------------------------------------------------- */

static void put_escrow(struct vt_answer *a, const struct vt_hash *chain,
                       const struct vt_hash *id)
{
    const struct vt_describe *d = &a->d;
    struct vt_exit_total claimed;
    struct vt_address escrow;
    struct vt_amount locked;
    struct vt_amount left;
    struct vt_asset asset;

    vt_moved_escrow(chain, &escrow);
    (void)vt_balance_get(d->state, &escrow, id, &left);
    (void)vt_exit_total_get(d->state, chain, id, &claimed);
    locked = vt_amount_add_or_max(left, claimed.amount);
    if (vt_amount_is_zero(locked) ||
        vt_asset_find(d->rules, d->state, id, &asset) != VT_OK) {
        return;
    }
    vt_json_open_object(d->json, NULL);
    vt_describe_hash(d, "asset", *id);
    vt_describe_asset_symbol(d, "symbol", id, &asset);
    vt_describe_decimal(d, "locked", locked, asset.decimals);
    vt_describe_decimal(d, "claimed", claimed.amount, asset.decimals);
    vt_describe_decimal(d, "left", left, asset.decimals);
    vt_describe_bool(d, "released", claimed.is_released);
    vt_json_close(d->json);
}

static void put_issued(struct vt_answer *a, const struct vt_hash *chain,
                       const struct vt_hash *id)
{
    const struct vt_describe *d = &a->d;
    struct vt_asset asset;

    if (vt_exit_has_issued(vt_answer_store(a), chain, id, &asset)) {
        vt_json_open_object(d->json, NULL);
        vt_describe_hash(d, "asset", *id);
        vt_describe_asset_symbol(d, "symbol", id, &asset);
        vt_describe_decimal(d, "supply", asset.supply, asset.decimals);
        vt_json_close(d->json);
    }
}

static void put_funds(struct vt_answer *a, const struct vt_args *args,
                      const struct vt_hash *chain)
{
    struct vt_hash *ids = vt_alloc_array(VT_API_ASSETS_MAX, sizeof *ids);
    size_t count;

    if (ids == NULL) {
        vt_answer_fail(a, VT_RPC_BUSY, "no memory for the list of assets");
        return;
    }
    count = vt_api_first_assets(args->chain, ids);
    vt_describe_bool(&a->d, "has_all_assets", count < VT_API_ASSETS_MAX);
    vt_json_open_array(&a->json, "escrow");
    put_escrow(a, chain, &vt_asset_token);
    put_escrow(a, chain, &vt_asset_gas);
    for (size_t i = 0; i < count; i++) {
        put_escrow(a, chain, &ids[i]);
    }
    vt_json_close(&a->json);
    vt_json_open_array(&a->json, "issued");
    for (size_t i = 0; i < count; i++) {
        put_issued(a, chain, &ids[i]);
    }
    vt_json_close(&a->json);
    vt_free(ids);
}

static const char *phase_name(const struct vt_subchain *s,
                              const struct vt_exit_status *status)
{
    if (status->phase == VT_EXIT_CLOSED) {
        return "closed";
    }
    if (s->is_archived) {
        return "archived";
    }
    return status->phase == VT_EXIT_CLOSING      ? "closing"
           : status->phase == VT_EXIT_CHALLENGED ? "challenged"
                                                 : "open";
}

static void put_attesters(struct vt_answer *a, const struct vt_subchain *s)
{
    const struct vt_describe *d = &a->d;
    struct vt_switch_member member;
    struct vt_attesters known;

    vt_attesters_of(vt_answer_store(a), vt_rules_version(d->rules), s, &known);
    vt_describe_number(d, "diverged_at", known.diverged_at);
    vt_describe_name(d, "quorum", vt_quorum_name(known.quorum));
    vt_json_open_array(d->json, "attesters");
    while (vt_switch_member_take(&known.members, &member)) {
        vt_json_open_object(d->json, NULL);
        vt_describe_hex(d, "key", member.pk);
        vt_describe_number(d, "weight", member.weight);
        vt_json_close(d->json);
    }
    vt_json_close(d->json);
}

/* A claim may use any of these, and false validators may have attested some. */
static void put_unchecked(struct vt_answer *a, const struct vt_hash *chain,
                          uint64_t highest)
{
    const struct vt_describe *d = &a->d;
    struct vt_vouched vouched;

    vt_json_open_array(d->json, "unchecked");
    for (uint64_t i = 0; i < VT_VOUCHED_MAX; i++) {
        if (vt_vouched_get(d->state, chain, i, &vouched) == VT_OK &&
            vouched.height < highest) {
            vt_json_open_object(d->json, NULL);
            vt_describe_number(d, "height", vouched.height);
            vt_describe_hash(d, "root", vouched.state);
            vt_json_close(d->json);
        }
    }
    vt_json_close(d->json);
}

/* Returns 0 after it has failed the answer. */
static int find_chain(struct vt_answer *a, const struct vt_args *args,
                      struct vt_subchain *out)
{
    const int is_subchain = a->d.rules->is_subchain;

    if (is_subchain && args->has_id) {
        *out = (struct vt_subchain){.what.chain = args->id};
        return 1;
    }
    if (!args->has_name) {
        vt_answer_fail(a, VT_RPC_PARAMS, "give the chain's %s",
                       is_subchain ? "`id`" : "`name`, not its id");
        return 0;
    }
    if (!vt_subchain_load(vt_answer_store(a), vt_view_str(args->name), out)) {
        vt_answer_fail(a, VT_RPC_NOT_FOUND,
                       "no chain %.40s is registered on %s", args->name,
                       args->chain->name);
        return 0;
    }
    return 1;
}

void vt_compute_exit_get(struct vt_answer *a, const struct vt_args *args)
{
    struct vt_ledger_store *store = vt_answer_store(a);
    const struct vt_describe *d = &a->d;
    struct vt_exit_status status;
    struct vt_exit_root settled;
    struct vt_exit_root root;
    struct vt_subchain s;
    char id[2 * VT_HASH_LEN + 1];

    if (!find_chain(a, args, &s)) {
        return;
    }
    vt_hex_encode(s.what.chain.b, VT_HASH_LEN, id);
    vt_exit_status_load(store, &s.what.chain, &status);
    vt_exit_find_root(store, &s.what.chain, &root);
    vt_json_put_text(d->json, "name", d->rules->is_subchain ? id : args->name);
    vt_describe_hash(d, "id", s.what.chain);
    vt_describe_hash(d, "params", s.what.params);
    vt_describe_name(d, "phase", phase_name(&s, &status));
    vt_describe_bool(d, "keeps_running",
                     status.keeps_running && !s.is_archived);
    vt_describe_bool(d, "has_exit",
                     vt_rules_version(d->rules) >= VT_RULES_EXITS);
    vt_describe_number(d, "due_ms", status.due_ms);
    vt_describe_number(d, "until_ms", status.until_ms);
    vt_describe_number(d, "release_ms", status.release_ms);
    vt_describe_number(d, "root_height", root.height);
    vt_describe_number(d, "root_time_ms", root.time_ms);
    vt_describe_hash(d, "root", root.state);
    vt_describe_number(d, "later_from", root.sends);
    (void)vt_exit_find_settled(store, &s.what.chain, &settled);
    vt_describe_number(d, "settled_height", settled.height);
    vt_describe_hash(d, "settled_root", settled.state);
    put_attesters(a, &s);
    if (!vt_registration_is_checkable(d->state, &s)) {
        put_unchecked(a, &s.what.chain, root.height);
    }
    put_funds(a, args, &s.what.chain);
}

/* These proofs show which other balances exist, so she gets them only when she
 * needs them. A request to exit does not count, since anybody can make one.
 */
const char *vt_own_check_exit(const struct vt_own *own, struct vt_args *args)
{
    struct vt_api_chain *parent =
        vt_api_chain_find(args->chain->node, args->chain->rules->parent_name);
    struct vt_exit_status status = {0};
    struct vt_snap snap = {0};

    if (parent != NULL) {
        vt_api_snap(parent, &snap);
    }
    if (snap.state != NULL) {
        (void)vt_exit_status_get(snap.state, &args->chain->id, &status);
    }
    vt_api_snap_fini(&snap);
    return own->config->api_own_proofs || status.phase == VT_EXIT_CLOSING ||
                   status.phase == VT_EXIT_CLOSED
               ? NULL
               : "this node does not see the chain closing, and gives no "
                 "proofs of the state before that ([api] own_proofs)";
}

void vt_compute_exit_proofs(struct vt_answer *a, const struct vt_args *args)
{
    struct vt_state *state = vt_attest_kept(args->chain->chain, args->height);
    const struct vt_exit_query query = {.parent = args->id,
                                        .owner = args->address,
                                        .after = vt_buf_view(&args->after),
                                        .is_deposit = args->has_number,
                                        .number = args->number};
    vt_status status;

    if (state == NULL) {
        vt_answer_fail(a, VT_RPC_NOT_FOUND,
                       "this node does not keep the state of height %" PRIu64
                       " in memory; ask another one, or stop it and use "
                       "`vtchain exit save --data`",
                       args->height);
        return;
    }
    status = vt_exit_put_proofs(&a->json, state, &query);
    if (status == VT_E_INVALID) {
        vt_answer_fail(a, VT_RPC_PARAMS,
                       "`after` is not the `next` of an earlier response");
    } else if (status != VT_OK) {
        vt_answer_fail(a, VT_RPC_INTERNAL, "the proofs cannot be built");
    }
    vt_state_unref(state);
}
