/* SPDX-License-Identifier: Apache-2.0
 *
 * proof.h - does what a node says about an entry of the asset ledger follow
 * from a block header? Checked here, without trust in the node.
 */
#ifndef VT_LIGHT_PROOF_H
#define VT_LIGHT_PROOF_H

#include "json/json.h"
#include "ledger/ledger.h"
#include "modules/bank/bank.h"

struct vt_proven {
    struct vt_buf header, proof; /* what the node sent */
    uint64_t block_height;       /* of the header */
    struct vt_hash block_id, state_root;
    int present;
    struct vt_view value; /* borrows from proof */
};

/*
 * answer is that of account.get or balance.get with proof: height, state_root,
 * key, proof, header. Returns VT_OK and the proven entry under key on the
 * chain; VT_E_CORRUPT with what does not fit; VT_E_INVALID, VT_E_NOTFOUND for
 * an answer of another form. Finish with vt_proof_fini in both cases.
 */
vt_status vt_proof_check(const struct vt_json *answer,
                         const struct vt_hash *chain_id,
                         const struct vt_hash *key, struct vt_proven *out,
                         struct vt_err *err);
void vt_proof_fini(struct vt_proven *proven);

/* What is known of a chain by whoever checks. */
struct vt_proof_ground {
    struct vt_hash chain_id;
    uint32_t token_decimals, gas_decimals;
};

/* The same for all that an answer says: nonce, token and gas of account.get,
 * amount of balance.get, everything in asset.get. Each Returns as
 * vt_proof_check; the header is still to be shown final. */
vt_status vt_proof_account(const struct vt_json *answer,
                           const struct vt_proof_ground *ground,
                           const struct vt_address *address,
                           struct vt_proven *out, struct vt_account *account,
                           struct vt_err *err);
vt_status vt_proof_balance(const struct vt_json *answer,
                           const struct vt_proof_ground *ground,
                           const struct vt_address *address,
                           const struct vt_hash *asset, uint32_t decimals,
                           struct vt_proven *out, struct vt_err *err);
/* Not for token and gas, which are in the chain's parameters. *asset is what
 * the ledger has, whatever else the answer says. VT_E_NOTFOUND: it is proven
 * that there is none. */
vt_status vt_proof_asset(const struct vt_json *answer,
                         const struct vt_proof_ground *ground,
                         const struct vt_hash *id, struct vt_proven *out,
                         struct vt_asset *asset, struct vt_err *err);

#endif
