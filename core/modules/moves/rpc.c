/* SPDX-License-Identifier: Apache-2.0
 *
 * rpc.c - move.list, move.get, move.proof: assets between a chain and
 * another one, which is named by its id.
 */
#include "api/methods.h"
#include "modules/bank/bank.h"
#include "modules/moves/moves.h"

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

void vt_compute_move_get(struct vt_answer *a, const struct vt_args *args)
{
    struct vt_vouched vouched;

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
}

void vt_compute_move_proof(struct vt_answer *a, const struct vt_args *args)
{
    struct vt_buf proof = VT_BUF_INIT(VT_PROOF_MAX);
    uint64_t height = 0;
    struct vt_state *attested = vt_chain_shown(args->chain->chain, &height);
    struct vt_hash key;

    if (args->arrived) {
        vt_moved_arrived_key(&args->id, args->number, &key);
    } else {
        vt_moved_key(&args->id, args->number, &key);
    }
    if (attested == NULL) {
        vt_answer_fail(a, VT_RPC_NOT_FOUND,
                       "no state was attested to other chains since this node "
                       "started; `vtchain move finish` requests one");
    } else if (vt_state_prove(attested, VT_LEDGER_LOG, &key, &proof) != VT_OK) {
        vt_answer_fail(a, VT_RPC_INTERNAL, "the proof cannot be built");
    } else {
        vt_describe_number(&a->d, "height", height);
        vt_describe_hex(&a->d, "proof", vt_buf_view(&proof));
    }
    vt_buf_fini(&proof);
    vt_state_unref(attested);
}
