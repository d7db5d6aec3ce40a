/* SPDX-License-Identifier: Apache-2.0
 *
 * rpc_move.c - move.list, move.get, move.proof: assets between a chain and
 * another one, which is named by its id.
 */
#include "api/methods.h"

#include "api/methods/paging.h"
#include "base/bytes.h"
#include "modules/bank/bank.h"
#include "modules/moves/moves.h"

/* ---- move.list ----------------------------------------------------------- */

static void put_moved(struct vt_json_maker *m, const struct vt_api_chain *chain,
                      uint64_t number, const struct vt_moved *moved)
{
    vt_json_open_object(m, NULL);
    vt_show_u64(m, "number", number);
    vt_show_address(m, "sender", chain->rules, &moved->sender);
    vt_describe_remote_address(
        &(struct vt_describe){.json = m, .rules = chain->rules}, "to",
        moved->to);
    vt_json_put_hash(m, "asset", &moved->asset);
    vt_show_words(m, "symbol", "symbol_hex", moved->symbol);
    vt_json_put_amount(m, "amount", moved->amount, moved->decimals);
    vt_show_u64(m, "until_ms", moved->until_ms);
    vt_json_put_bool(m, "home", (moved->flags & VT_MOVED_HOME) != 0);
    vt_json_put_bool(m, "returned", (moved->flags & VT_MOVED_RETURNED) != 0);
    vt_json_close(m);
}

void vt_rpc_move_list(struct vt_call *call, struct vt_args *args)
{
    struct vt_paging page = vt_paging_of(args);
    struct vt_json_maker m;
    struct vt_moved moved;
    uint64_t count = 0;

    (void)vt_moved_count_get(args->snap->state, &args->id, 0, &count);
    vt_paging_select(&page, count);
    vt_paging_begin(call, &m, &page);
    for (uint64_t i = page.first; i < page.end; i++) {
        if (vt_moved_get(args->snap->state, &args->id, i, &moved) == VT_OK) {
            put_moved(&m, args->chain, i, &moved);
        }
    }
    vt_call_end(call, &m);
}

/* ---- move.get ------------------------------------------------------------ */

void vt_rpc_move_get(struct vt_call *call, struct vt_args *args)
{
    struct vt_vouched vouched;
    struct vt_json_maker m;

    vt_call_begin_object(call, &m);
    vt_json_put_bool(
        &m, "arrived",
        vt_moved_arrived(args->snap->state, &args->id, args->number, NULL));
    if (args->has_height) {
        vt_json_put_bool(&m, "vouched",
                         vt_vouched_get(args->snap->state, &args->id,
                                        args->height % VT_VOUCHED_MAX,
                                        &vouched) == VT_OK &&
                             vouched.height == args->height);
    }
    vt_call_end(call, &m);
}

/* ---- move.proof ---------------------------------------------------------- */

struct proof_hop {
    struct vt_hop hop;
    struct vt_hash key;
    struct vt_state *state; /* as the members vouch for it */
    uint64_t height;
};

static int ask_proof(struct vt_hop *hop)
{
    struct proof_hop *p = (struct proof_hop *)hop;

    p->state = vt_chain_shown(hop->chain->chain, &p->height);
    return 1;
}

static void tell_proof(struct vt_hop *hop)
{
    struct proof_hop *p = (struct proof_hop *)hop;
    struct vt_buf proof = VT_BUF_INIT(VT_PROOF_MAX);
    struct vt_json_maker m;

    if (p->state == NULL) {
        vt_call_fail(hop->call, VT_RPC_NOT_FOUND,
                     "no state was attested to other chains since this node "
                     "started; `vtchain move finish` requests one");
        return;
    }
    if (vt_state_prove(p->state, VT_LEDGER_LOG, &p->key, &proof) != VT_OK) {
        vt_call_fail(hop->call, VT_RPC_INTERNAL, "the proof cannot be built");
    } else {
        vt_call_begin_object(hop->call, &m);
        vt_show_u64(&m, "height", p->height);
        vt_json_put_hex(&m, "proof", vt_buf_view(&proof));
        vt_call_end(hop->call, &m);
    }
    vt_buf_fini(&proof);
}

static void free_proof(struct vt_hop *hop)
{
    vt_state_unref(((struct proof_hop *)hop)->state);
}

void vt_rpc_move_proof(struct vt_call *call, struct vt_args *args)
{
    struct proof_hop job = {
        .hop = {.ask = ask_proof, .tell = tell_proof, .release = free_proof}};

    if (args->arrived) {
        vt_moved_arrived_key(&args->id, args->number, &job.key);
    } else {
        vt_moved_key(&args->id, args->number, &job.key);
    }
    vt_call_send(call, args->chain, &job.hop, sizeof job);
}
