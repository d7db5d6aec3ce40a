/* SPDX-License-Identifier: Apache-2.0
 *
 * rpc_account.c - account.get, balance.get, asset.get. They read a version of
 * the state, which never changes, so all but the waiting transactions of
 * account.get is the loop's own work.
 *
 * A proof is for the newest state that a header holds the root of: that below
 * the newest block.
 */
#include "api/methods/rpc_account.h"

#include <vt/signature.h>

#include "api/answer.h"
#include "api/methods/holds.h"
#include "api/methods/paging.h"
#include "api/methods/past_state.h"
#include "base/alloc.h"
#include "base/bech32.h"
#include "base/bytes.h"
#include "base/status.h"
#include "modules/bank/controls.h"
#include "net/loop.h"

#include <stdio.h>

/* ---- states and proofs --------------------------------------------------- */

const struct vt_state *vt_api_choose_state(struct vt_call *call,
                                           const struct vt_snap *snap,
                                           int wants_proof, uint64_t *height)
{
    if (snap->state == NULL) {
        vt_call_fail(call, VT_RPC_BUSY, "the chain is not open yet");
        return NULL;
    }
    *height = snap->status.executed_height;
    if (!wants_proof) {
        return snap->state;
    }
    if (snap->below == NULL) {
        vt_call_fail(call, VT_RPC_BUSY,
                     "no proof yet: a state is proven by the block after it, "
                     "and none was made since this node was updated");
        return NULL;
    }
    *height = snap->tip->header.exec_height;
    return snap->below;
}

void vt_show_state_root(struct vt_json_maker *m, const struct vt_state *state,
                        uint64_t height)
{
    struct vt_hash root;

    vt_state_root(state, &root);
    vt_show_u64(m, "height", height);
    vt_json_put_hash(m, "state_root", &root);
}

void vt_show_state_proof(struct vt_json_maker *m, const struct vt_snap *snap,
                         enum vt_ledger_kind ledger, const struct vt_hash *key)
{
    struct vt_buf proof = VT_BUF_INIT(VT_PROOF_MAX);

    if (vt_state_prove(snap->below, ledger, key, &proof) != VT_OK) {
        vt_json_put_text(m, "proof", NULL); /* fails the making */
    } else {
        vt_json_put_hash(m, "key", key);
        vt_json_put_hex(m, "proof", vt_buf_view(&proof));
        vt_json_put_hex(m, "header", snap->tip->raw_header);
    }
    vt_buf_fini(&proof);
}

/* A proof covers one entry, so an answer with one leaves out the account's
 * other forms. */
static struct vt_forms forms_shown(const struct vt_rules *rules,
                                   const struct vt_state *state,
                                   const struct vt_address *address,
                                   int wants_proof)
{
    struct vt_forms forms;

    vt_forms_get(rules, state, address, &forms);
    forms.count = wants_proof ? 1 : forms.count;
    return forms;
}

/* ---- Ethereum addresses as parameters ------------------------------------ */

/* A parameter `alias` names the Ethereum address itself. */
static struct vt_address *ethereum_address(struct vt_args *args,
                                           const struct vt_param *p)
{
    struct vt_address *address = (void *)((char *)args + p->offset);

    return p->type == VT_PARAM_ADDRESS && strcmp(p->name, "alias") != 0 &&
                   address->b[0] == VT_SCHEME_SECP256K1
               ? address
               : NULL;
}

/* Module queries read their key from the JSON, so that is replaced too. */
static int replace_param(struct vt_args *args, const char *name,
                         const struct vt_address *account,
                         struct vt_json **json)
{
    struct vt_json *previous = *json;
    struct vt_json_maker m;
    vt_status status;

    vt_json_begin(&m);
    vt_json_put_members(&m, args->json);
    vt_show_address(&m, name, args->chain->rules, account);
    status = vt_json_end(&m, json);
    args->json = *json;
    vt_json_free(previous);
    return status == VT_OK;
}

int vt_args_name_accounts(struct vt_call *call, struct vt_args *args,
                          struct vt_json **json)
{
    for (const struct vt_param *p = args->method->params;
         args->chain != NULL && p->name != NULL; p++) {
        const char *text = vt_json_text_or(args->json, p->name, "");
        struct vt_address *named = ethereum_address(args, p);
        struct vt_address account;
        struct vt_snap snap;

        if (named == NULL || text[0] == '\0') {
            continue;
        }
        vt_api_snap(args->chain, &snap);
        account = snap.state == NULL
                      ? *named
                      : vt_identity_get(args->chain->rules, snap.state, named)
                            .account;
        vt_api_snap_fini(&snap);
        if (vt_address_eq(&account, named)) {
            continue;
        }
        /* A client would check the proof against the address that it gave. */
        if (args->proof) {
            char own[VT_BECH32_TEXT_MAX];

            (void)vt_address_format("vt", &account, own);
            vt_call_fail(call, VT_RPC_PARAMS,
                         "'%s' is the Ethereum form of %s; ask for a proof "
                         "under that address",
                         p->name, own);
            return 0;
        }
        /* The alias keeps a statement of its own from before its owner signed.
         */
        if (text[0] != '0') {
            continue;
        }
        *named = account;
        if (!replace_param(args, p->name, &account, json)) {
            vt_call_fail(call, VT_RPC_INTERNAL, "no memory for the parameters");
            return 0;
        }
    }
    return 1;
}

/* ---- account.identify ---------------------------------------------------- */

void vt_compute_account_identify(struct vt_answer *a,
                                 const struct vt_args *args)
{
    struct vt_ledger_store *store = vt_answer_store(a);
    const struct vt_identity identity =
        vt_address_identify(a->d.rules, store, &args->address);
    struct vt_hash id = vt_asset_token;
    struct vt_asset asset;
    uint32_t code;

    if (args->has_asset &&
        !vt_api_find_asset(a->call, args, a->d.state, &id, &asset)) {
        return;
    }
    /* A module's address stands for a payer who owns no contract. */
    code = vt_payment_check(a->d.rules, store,
                            (struct vt_plain_payment){args->has_caller
                                                          ? &args->caller
                                                          : &vt_address_outside,
                                                      &args->address, &id});
    vt_describe_address(&a->d, "address", identity.account);
    vt_describe_name(&a->d, "kind", vt_address_kind_name(identity.kind));
    vt_describe_bool(&a->d, "accepts", code == VT_TX_DONE);
}

/* ---- account.get --------------------------------------------------------- */

struct account_hop {
    struct vt_hop hop;
    struct vt_address address;
    struct vt_forms forms;
    int wants_proof, wants_holds;
    const struct vt_hold_page *holds; /* while it is answered */
    int is_paged, is_past;
    uint64_t count;
    struct vt_hash after; /* zero on the first page */
    struct vt_catch_up_waiter waiter;
    int is_caught_up;
    uint64_t next_nonce;
};

static void read_nonce(struct vt_catch_up_waiter *waiter, int is_caught_up)
{
    struct account_hop *a = VT_CONTAINER(waiter, struct account_hop, waiter);

    a->is_caught_up = is_caught_up;
    a->next_nonce = vt_chain_next_nonce(a->hop.chain->chain, &a->address);
    vt_hop_return(&a->hop);
}

static int ask_account(struct vt_hop *hop)
{
    struct account_hop *a = (struct account_hop *)hop;

    a->waiter.done = read_nonce;
    vt_chain_await_catch_up(hop->chain->chain, &a->waiter);
    return 0;
}

static void put_balance(struct vt_json_maker *m, const struct account_hop *a,
                        const struct vt_state *state, const struct vt_hash *id,
                        struct vt_amount amount)
{
    struct vt_asset asset;

    if (vt_amount_is_zero(amount) ||
        !vt_api_asset(a->hop.chain, state, id, &asset)) {
        return;
    }
    vt_json_open_object(m, NULL);
    vt_json_put_hash(m, "asset", id);
    vt_show_symbol(m, a->hop.chain->rules, state, id, &asset);
    vt_json_put_amount(m, "amount", amount, asset.decimals);
    if (a->wants_holds) {
        vt_json_put_amount(m, "held", vt_hold_page_sum(a->holds, id),
                           asset.decimals);
    }
    vt_describe_restriction(
        &(struct vt_describe){m, a->hop.chain->rules, state, NULL}, &a->address,
        id);
    vt_json_close(m);
}

/* Adds the balances of registered assets, closes the array, and says whether
 * there may be more. The work is bounded, so a page may be short or empty. */
static void put_holdings(struct vt_json_maker *m, const struct account_hop *a,
                         const struct vt_state *state, struct vt_hash *ids)
{
    struct vt_api_chain *chain = a->hop.chain;
    const size_t count = a->is_paged
                             ? vt_api_assets_after(chain, &a->after, ids)
                             : vt_api_first_assets(chain, ids);
    uint64_t room = a->is_paged ? a->count : count;
    size_t i = 0;

    for (; i < count && room > 0; i++) {
        struct vt_amount amount;

        if (vt_balance_sum(state, &a->forms, &ids[i], &amount) == VT_OK &&
            !vt_amount_is_zero(amount)) {
            put_balance(m, a, state, &ids[i], amount);
            room--;
        }
    }
    vt_json_close(m);
    if (a->is_paged && (i < count || count == VT_API_ASSETS_MAX)) {
        vt_json_put_hash(m, "next", i == 0 ? &a->after : &ids[i - 1]);
    } else if (a->is_paged) {
        vt_json_put_null(m, "next");
    } else if (count == VT_API_ASSETS_MAX) {
        vt_json_put_bool(m, "incomplete", 1);
    }
}

static void put_balances(struct vt_json_maker *m, struct account_hop *a,
                         const struct vt_state *state)
{
    struct vt_hash *ids = vt_alloc_array(VT_API_ASSETS_MAX, sizeof *ids);
    struct vt_account account;

    a->forms =
        forms_shown(a->hop.chain->rules, state, &a->address, a->wants_proof);
    if (ids == NULL || vt_account_get(state, &a->address, &account) != VT_OK ||
        vt_balance_sum(state, &a->forms, &vt_asset_token, &account.token) !=
            VT_OK ||
        vt_balance_sum(state, &a->forms, &vt_asset_gas, &account.gas) !=
            VT_OK) {
        vt_free(ids);
        vt_json_put_text(m, "balances", NULL); /* fails the making */
        return;
    }
    vt_show_u64(m, "nonce", account.nonce);
    vt_json_put_bool(m, "caught_up", a->is_caught_up);
    if (a->is_caught_up && !a->is_past) {
        /* the state may have moved on since the chain was asked */
        vt_show_u64(m, "next_nonce",
                    a->next_nonce > account.nonce ? a->next_nonce
                                                  : account.nonce);
    } else {
        vt_json_put_null(m, "next_nonce");
    }
    vt_json_open_array(m, "balances");
    if (vt_hash_is_zero(&a->after)) {
        put_balance(m, a, state, &vt_asset_token, account.token);
        put_balance(m, a, state, &vt_asset_gas, account.gas);
    }
    put_holdings(m, a, state, ids);
    vt_free(ids);
}

static void put_with_holds(struct vt_call *call, struct vt_json_maker *m,
                           struct account_hop *a, const struct vt_state *state)
{
    struct vt_hold_page page = {.chain = a->hop.chain,
                                .state = state,
                                .owner = a->address,
                                .reads = VT_HOLD_READS_MAX};

    vt_hold_page_read(call, &page);
    a->holds = &page;
    put_balances(m, a, state);
    a->holds = NULL;
    vt_json_open_object(m, "holds");
    vt_hold_page_show(&page, m);
    vt_json_close(m);
    vt_buf_fini(&page.holds);
}

static void answer_account(struct vt_call *call, struct account_hop *a,
                           const struct vt_snap *snap)
{
    uint64_t height = 0;
    const struct vt_state *state =
        vt_api_choose_state(call, snap, a->wants_proof, &height);
    struct vt_json_maker m;
    struct vt_hash key;

    if (state == NULL) {
        return;
    }
    vt_call_begin_object(call, &m);
    vt_show_address(&m, "address", a->hop.chain->rules, &a->address);
    if (a->wants_holds) {
        put_with_holds(call, &m, a, state);
    } else {
        put_balances(&m, a, state);
    }
    vt_show_state_root(&m, state, height);
    if (a->wants_proof) {
        vt_account_key(&a->address, &key);
        vt_show_state_proof(&m, snap, VT_LEDGER_ASSET, &key);
    }
    vt_call_end(call, &m);
}

static void tell_account(struct vt_hop *hop)
{
    struct vt_snap snap;

    vt_api_snap(hop->chain, &snap);
    answer_account(hop->call, (struct account_hop *)hop, &snap);
    vt_api_snap_fini(&snap);
}

static struct account_hop account_job(const struct vt_args *args)
{
    return (struct account_hop){
        .hop = {.ask = ask_account, .tell = tell_account, .chain = args->chain},
        .address = args->address,
        .wants_proof = args->proof,
        .wants_holds = args->holds,
        .is_paged = args->has_count || args->has_after_asset,
        .count = vt_paging_of(args).count,
        .after = args->after_asset};
}

static void answer_past_account(struct vt_call *call, struct vt_args *args)
{
    struct account_hop job = account_job(args);

    job.is_past = job.is_caught_up = 1;
    answer_account(call, &job, args->snap);
}

void vt_rpc_account_get(struct vt_call *call, struct vt_args *args)
{
    struct account_hop job = account_job(args);

    if (args->has_height) {
        vt_call_at_height(call, args, answer_past_account);
    } else {
        vt_call_send(call, args->chain, &job.hop, sizeof job);
    }
}

/* ---- assets by name ------------------------------------------------------ */

int64_t vt_api_next_time_ms(const struct vt_snap *snap)
{
    const int64_t now_ms = vt_clock_wall_ms();

    return now_ms > snap->status.final_time_ms ? now_ms
                                               : snap->status.final_time_ms;
}

int vt_api_find_asset(struct vt_call *call, const struct vt_args *args,
                      const struct vt_state *state, struct vt_hash *id,
                      struct vt_asset *out)
{
    struct vt_err err = VT_ERR_INIT;

    if (vt_api_name_asset(args->chain, state, args->asset, id, out, &err) !=
        VT_OK) {
        vt_call_fail(call, VT_RPC_NOT_FOUND, "%s", err.text);
        return 0;
    }
    return 1;
}

/* ---- balance.get --------------------------------------------------------- */

static void answer_balance(struct vt_call *call, struct vt_args *args)
{
    const struct vt_snap *snap = args->snap;
    uint64_t height = 0;
    const struct vt_state *state =
        vt_api_choose_state(call, snap, args->proof, &height);
    struct vt_json_maker m;
    struct vt_forms forms;
    struct vt_amount amount;
    struct vt_asset asset;
    struct vt_hash id;
    struct vt_hash key;

    if (state == NULL || !vt_api_find_asset(call, args, state, &id, &asset)) {
        return;
    }
    forms = forms_shown(args->chain->rules, state, &args->address, args->proof);
    if (vt_balance_sum(state, &forms, &id, &amount) != VT_OK) {
        vt_call_fail(call, VT_RPC_INTERNAL, "the entry cannot be read");
        return;
    }
    vt_call_begin_object(call, &m);
    vt_json_put_hash(&m, "asset", &id);
    vt_show_symbol(&m, args->chain->rules, state, &id, &asset);
    vt_json_put_amount(&m, "amount", amount, asset.decimals);
    vt_show_state_root(&m, state, height);
    if (args->proof) {
        vt_balance_key(&args->address, &id, &key);
        vt_show_state_proof(&m, snap, VT_LEDGER_ASSET, &key);
    }
    vt_call_end(call, &m);
}

void vt_rpc_balance_get(struct vt_call *call, struct vt_args *args)
{
    if (args->has_height) {
        vt_call_at_height(call, args, answer_balance);
    } else {
        answer_balance(call, args);
    }
}

/* ---- asset.get ----------------------------------------------------------- */

static void put_controls_proof(struct vt_json_maker *m,
                               const struct vt_state *state,
                               const struct vt_hash *id)
{
    struct vt_buf proof = VT_BUF_INIT(VT_PROOF_MAX);
    struct vt_hash key;

    vt_asset_controls_key(id, &key);
    if (vt_state_prove(state, VT_LEDGER_LOG, &key, &proof) == VT_OK) {
        vt_json_put_hex(m, "controls_proof", vt_buf_view(&proof));
    } else {
        vt_json_put_text(m, "controls_proof", NULL); /* fails the making */
    }
    vt_buf_fini(&proof);
}

void vt_rpc_asset_get(struct vt_call *call, struct vt_args *args)
{
    const struct vt_snap *snap = args->snap;
    uint64_t height = 0;
    const struct vt_state *state =
        vt_api_choose_state(call, snap, args->proof, &height);
    struct vt_json_maker m;
    struct vt_asset_controls controls;
    struct vt_asset asset;
    struct vt_hash id;
    struct vt_hash key;

    if (state == NULL || !vt_api_find_asset(call, args, state, &id, &asset)) {
        return;
    }
    if (vt_asset_is_native(&id)) {
        vt_asset_native(args->chain->rules, &id, &asset);
    }
    if (vt_hash_eq(&id, &vt_asset_gas)) {
        asset.supply = vt_economy_gas_supply(args->chain->rules,
                                             snap->status.final_time_ms);
    }
    vt_call_begin_object(call, &m);
    vt_show_controlled_asset(
        &(struct vt_describe){&m, args->chain->rules, state, NULL}, &id, &asset,
        vt_asset_controls_get(state, &id, &controls) == VT_OK ? &controls
                                                              : NULL);
    vt_show_state_root(&m, state, height);
    if (args->proof) {
        vt_asset_key(&id, &key);
        vt_show_state_proof(&m, snap, VT_LEDGER_ASSET, &key);
        put_controls_proof(&m, state, &id);
    }
    vt_call_end(call, &m);
}
