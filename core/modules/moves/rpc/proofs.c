/* SPDX-License-Identifier: Apache-2.0
 *
 * proofs.c - the proofs that a client carries to another chain.
 *
 * Under load the newest state is never attested yet, and may be skipped. A
 * proof therefore uses the highest state that the other chain has accepted,
 * unless that is too old for its purpose. A node that does not run the other
 * chain learns that state's height from the client.
 */
#include "api/methods.h"
#include "base/bytes.h"
#include "chain/attest.h"
#include "modules/bank/bank.h"
#include "modules/moves/moves.h"

#include <string.h>

/* The highest state of this chain that the other one has accepted. */
struct accepted {
    struct vt_vouched vouched;
    const struct vt_state *state;
    const struct vt_state *there; /* the other chain's own state, or NULL */
};

typedef int suffices_fn(const struct accepted *a, const struct vt_args *args);

static int has_transfer(const struct accepted *a, const struct vt_args *args)
{
    struct vt_moved moved;

    return vt_moved_get(a->state, &args->id, args->number, &moved) == VT_OK;
}

static int is_after_deadline(const struct accepted *a,
                             const struct vt_args *args)
{
    struct vt_moved moved;

    /* Only the other chain knows the deadline, and refuses an early proof. */
    if (a->there == NULL) {
        return 1;
    }
    return vt_moved_get(a->there, &args->chain->id, args->number, &moved) ==
               VT_OK &&
           a->vouched.time_ms > moved.until_ms;
}

static int has_height(const struct accepted *a, const struct vt_args *args)
{
    return args->has_height && a->vouched.height >= args->height;
}

/* Returns the height that the client names, or 0. One above the newest attested
 * state would let a customer have proofs of every block. */
static uint64_t named_height(const struct vt_args *args,
                             const struct vt_hash *other)
{
    uint64_t newest = 0;

    if (!args->has_height) {
        return 0;
    }
    vt_state_unref(vt_attest_shown_to(args->chain->chain, other, &newest));
    return args->height <= newest ? args->height : 0;
}

/* Returns a reference to the highest state that `other` has accepted, and sets
 * *height to it. Returns NULL if this node lacks it, or it does not suffice. */
static struct vt_state *find_accepted(const struct vt_args *args,
                                      const struct vt_hash *other,
                                      suffices_fn *suffices, uint64_t *height)
{
    const struct vt_api_chain *own = args->chain;
    struct vt_state *there = vt_api_state_of(own->node, other);
    const struct vt_vouched vouched =
        there == NULL ? (struct vt_vouched){.height = named_height(args, other)}
                      : vt_vouched_highest(there, &own->id);
    struct vt_state *state =
        vouched.height == 0 ? NULL : vt_attest_kept(own->chain, vouched.height);
    struct vt_hash root;

    if (state != NULL) {
        vt_state_root(state, &root);
        if ((there == NULL || vt_hash_eq(&root, &vouched.state)) &&
            suffices(&(struct accepted){vouched, state, there}, args)) {
            *height = vouched.height;
        } else {
            vt_state_unref(state);
            state = NULL;
        }
    }
    vt_state_unref(there);
    return state;
}

/* Returns a reference to the state for a proof to `other`, or with NULL to any
 * chain, and adds its height. Returns NULL after a failure. */
static struct vt_state *find_state(struct vt_answer *a,
                                   const struct vt_args *args,
                                   const struct vt_hash *other,
                                   suffices_fn *suffices)
{
    uint64_t height = 0;
    struct vt_state *state =
        other == NULL ? NULL : find_accepted(args, other, suffices, &height);

    if (state == NULL) {
        state = vt_attest_shown_to(args->chain->chain, other, &height);
    }
    if (state == NULL) {
        vt_answer_fail(a, VT_RPC_NOT_FOUND,
                       "no state was attested to other chains since this node "
                       "started; `vtchain move finish` requests one");
    } else {
        vt_describe_number(&a->d, "height", height);
    }
    return state;
}

/* Takes the proof, and the status with which it was built. */
static void put_built(struct vt_answer *a, const char *name,
                      struct vt_buf *proof, vt_status status)
{
    vt_describe_hex(&a->d, name, vt_buf_view(proof));
    vt_buf_fini(proof);
    if (status != VT_OK) {
        vt_answer_fail(a, VT_RPC_INTERNAL, "the proof cannot be built");
    }
}

static void put_proof(struct vt_answer *a, const char *name,
                      const struct vt_state *state, enum vt_ledger_kind ledger,
                      const struct vt_hash *key)
{
    struct vt_buf proof = VT_BUF_INIT(VT_PROOF_MAX);

    put_built(a, name, &proof, vt_state_prove(state, ledger, key, &proof));
}

void vt_compute_move_proof(struct vt_answer *a, const struct vt_args *args)
{
    struct vt_state *state = find_state(
        a, args, &args->id, args->arrived ? is_after_deadline : has_transfer);
    struct vt_hash key;

    if (state == NULL) {
        return;
    }
    if (args->arrived) {
        vt_moved_arrived_key(&args->id, args->number, &key);
    } else {
        vt_moved_claim_key(state, &args->id, args->number, &key);
    }
    put_proof(a, "proof", state, VT_LEDGER_LOG, &key);
    vt_state_unref(state);
}

void vt_compute_move_prove_controls(struct vt_answer *a,
                                    const struct vt_args *args)
{
    struct vt_state *state = find_state(
        a, args, args->has_destination ? &args->destination : NULL, has_height);
    struct vt_buf keys = VT_BUF_INIT(VT_MOVE_PROOF_MAX);
    struct vt_hash key;

    if (state == NULL) {
        return;
    }
    vt_asset_key(&args->id, &key);
    put_proof(a, "asset_proof", state, VT_LEDGER_ASSET, &key);
    vt_asset_controls_key(&args->id, &key);
    put_proof(a, "controls_proof", state, VT_LEDGER_LOG, &key);
    put_built(a, "key_proofs", &keys,
              vt_officer_keys_prove(state, &args->id, &keys));
    if (args->has_destination) {
        vt_destination_key(&args->id, &args->destination, &key);
        put_proof(a, "destination_proof", state, VT_LEDGER_LOG, &key);
    }
    vt_state_unref(state);
}
