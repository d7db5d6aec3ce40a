/* SPDX-License-Identifier: Apache-2.0
 *
 * rpc_proofs.c - the proofs that a client carries to another chain.
 *
 * Under load the newest state is never attested yet, and may be skipped. A
 * proof therefore uses the highest state that the other chain has accepted,
 * unless that is too old for its purpose.
 */
#include "api/methods.h"
#include "base/bytes.h"
#include "chain/attest.h"
#include "modules/bank/bank.h"
#include "modules/moves/moves.h"

/* The two states of this chain between which a proof chooses. */
struct choice {
    const struct vt_args *args;
    const struct vt_state *newest, *accepted;
    uint64_t accepted_ms;
    const struct vt_state *there; /* the other chain's own state */
};

typedef int suffices_fn(const struct choice *c);

static int has_transfer(const struct choice *c)
{
    struct vt_moved moved;

    return vt_moved_get(c->accepted, &c->args->id, c->args->number, &moved) ==
           VT_OK;
}

static int is_after_deadline(const struct choice *c)
{
    struct vt_moved moved;

    return vt_moved_get(c->there, &c->args->chain->id, c->args->number,
                        &moved) == VT_OK &&
           c->accepted_ms > moved.until_ms;
}

static int has_same_entry(const struct choice *c, const struct vt_hash *key)
{
    struct vt_view before;
    struct vt_view after;
    const vt_status status =
        vt_state_get(c->accepted, VT_LEDGER_LOG, key, &before);

    return status == vt_state_get(c->newest, VT_LEDGER_LOG, key, &after) &&
           (status == VT_OK ? vt_view_eq(before, after)
                            : status == VT_E_NOTFOUND);
}

static int has_same_controls(const struct choice *c)
{
    const struct vt_hash *asset = &c->args->id;
    struct vt_address officers[VT_OFFICERS_MAX];
    const uint32_t count = vt_list_officers(c->newest, asset, officers);
    struct vt_hash key;
    int is_same;

    vt_asset_controls_key(asset, &key);
    is_same = has_same_entry(c, &key);
    vt_destination_key(asset, &c->args->destination, &key);
    is_same = is_same && has_same_entry(c, &key);
    for (uint32_t i = 0; is_same && i < count; i++) {
        vt_ruling_key_key(&officers[i], &key);
        is_same = has_same_entry(c, &key);
    }
    return is_same;
}

/* Returns a reference to the highest state that `other` has accepted, and sets
 * *height to it. Returns NULL if this node lacks it, or it does not suffice. */
static struct vt_state *find_accepted(struct choice c,
                                      const struct vt_hash *other,
                                      suffices_fn *suffices, uint64_t *height)
{
    const struct vt_api_chain *own = c.args->chain;
    struct vt_state *there = vt_api_state_of(own->node, other);
    const struct vt_vouched vouched = there == NULL
                                          ? (struct vt_vouched){0}
                                          : vt_vouched_highest(there, &own->id);
    struct vt_state *accepted =
        vouched.height == 0 ? NULL : vt_attest_kept(own->chain, vouched.height);
    struct vt_hash root;

    if (accepted != NULL) {
        c.accepted = accepted;
        c.accepted_ms = vouched.time_ms;
        c.there = there;
        vt_state_root(accepted, &root);
        if (vt_hash_eq(&root, &vouched.state) && suffices(&c)) {
            *height = vouched.height;
        } else {
            vt_state_unref(accepted);
            accepted = NULL;
        }
    }
    vt_state_unref(there);
    return accepted;
}

/* Returns a reference to the state for a proof to `other`, or with NULL to any
 * chain, and adds its height. Returns NULL after a failure. */
static struct vt_state *find_state(struct vt_answer *a,
                                   const struct vt_args *args,
                                   const struct vt_hash *other,
                                   suffices_fn *suffices)
{
    uint64_t height = 0;
    struct vt_state *newest =
        vt_attest_shown_to(args->chain->chain, other, &height);
    struct vt_state *accepted = NULL;

    if (newest == NULL) {
        vt_answer_fail(a, VT_RPC_NOT_FOUND,
                       "no state was attested to other chains since this node "
                       "started; `vtchain move finish` requests one");
        return NULL;
    }
    if (other != NULL) {
        accepted =
            find_accepted((struct choice){.args = args, .newest = newest},
                          other, suffices, &height);
    }
    vt_describe_number(&a->d, "height", height);
    if (accepted == NULL) {
        return newest;
    }
    vt_state_unref(newest);
    return accepted;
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
    struct vt_state *state =
        find_state(a, args, args->has_destination ? &args->destination : NULL,
                   has_same_controls);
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
