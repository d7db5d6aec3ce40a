/* SPDX-License-Identifier: Apache-2.0
 *
 * model.h - what the steps of the EVM's simulation share with its model. The
 * rules of sim/ledger/part.h apply.
 *
 * The parent gains the EVM in the first step that needs it, so every run that
 * has one also covers that change.
 */
#ifndef VT_MODULES_EVM_SIM_MODEL_H
#define VT_MODULES_EVM_SIM_MODEL_H

#include <vt/signature.h>

#include "modules/evm/sim/puppet.h"
#include "sim/parts.h"

/* In wei; the gas asset has 8 decimals. */
#define VT_EVM_SIM_UNIT UINT64_C(10000000000)
#define VT_EVM_SIM_TRANSFER_GAS 21000u

/* The users come first. Only the second key ever delegates. */
enum vt_evm_party {
    VT_PARTY_KEY_A = VT_LSIM_USERS,
    VT_PARTY_KEY_B,
    VT_PARTY_PUPPET,
    VT_PARTY_BURN,
    VT_EVM_PARTIES
};

struct vt_evm_holder {
    uint8_t address[VT_ETH_ADDRESS_LEN];
    int is_known;
    int is_linked; /* a user who has signed since the chain gained the EVM */
    int has_code;
    int64_t rest; /* in wei */
    uint64_t nonce;
    uint64_t frozen, allowed; /* one bit for each asset */
    uint64_t allowances[VT_EVM_PARTIES][VT_LSIM_ASSETS_MAX];
    uint8_t secret[32], key[VT_ETH_KEY_LEN];
};

struct vt_evm_model {
    const struct vt_signature *scheme;
    int is_on;
    uint64_t base_fee;
    struct vt_evm_holder holders[VT_EVM_PARTIES];
};

static inline struct vt_evm_model *vt_evm_model_of(struct vt_lsim_chain *c)
{
    return vt_lsim_data(c, &vt_evm_sim);
}

static inline struct vt_evm_holder *vt_evm_holder_of(struct vt_lsim_chain *c,
                                                     uint32_t party)
{
    return &vt_evm_model_of(c)->holders[party];
}

/* ---- model.c ------------------------------------------------------------- */

void vt_evm_sim_add(struct vt_lsim_chain *c, uint32_t party,
                    const uint8_t address[20]);
/* The words by which steps name the parties. */
extern const char *const vt_evm_party_names[VT_EVM_PARTIES];
/* The account that has the party's funds. */
struct vt_address vt_evm_sim_owner(struct vt_lsim_chain *c, uint32_t party);
uint64_t vt_evm_sim_price(struct vt_lsim_chain *c, const struct vt_eth_tx *tx);
void vt_evm_sim_begin_epoch(struct vt_lsim_chain *c);
void vt_evm_sim_predict(struct vt_lsim_chain *c,
                        const struct vt_lsim_outcome *o);
void vt_evm_sim_check(struct vt_lsim_chain *c);

/* ---- addresses.c --------------------------------------------------------- */

enum vt_lsim_payee vt_evm_sim_judge_payee(
    struct vt_lsim_chain *c, const struct vt_lsim_payment *payment);
bool vt_evm_sim_has_exit(struct vt_lsim_chain *c,
                         const struct vt_address *address,
                         const struct vt_hash *asset, uint64_t balance);
bool vt_evm_sim_make_address(struct vt_lsim_chain *c, const char *kind,
                             struct vt_address *out);

/* ---- client.c ------------------------------------------------------------ */

/* These wait, and return 0 if they could not bring it about. The first fails
 * for good without the plugins. The second includes it. */
int vt_evm_sim_turn_on(struct vt_lsim_chain *c);
int vt_evm_sim_deploy(struct vt_lsim_chain *c);
int vt_evm_sim_add_token(struct vt_lsim_chain *c, const struct vt_hash *asset);

/* A transaction of a key. */
struct vt_evm_draft {
    uint32_t key;
    const uint8_t *to; /* NULL creates a contract */
    struct vt_amount value;
    uint64_t tip;
    uint64_t gas; /* 0 is enough for any step */
    int is_legacy;
    struct vt_view input, authorizations;
    int is_offer; /* as vt_lsim_offer() */
};
/* Funds the key if it is nearly empty. Returns as vt_lsim_send(). */
uint32_t vt_evm_sim_send(struct vt_lsim_chain *c, struct vt_evm_draft draft);
/* Sends all that the key has, to the last wei. */
void vt_evm_sim_empty(struct vt_lsim_chain *c, struct vt_evm_draft draft);
/* Makes any party but the burn address call a contract. */
uint32_t vt_evm_sim_call(struct vt_lsim_chain *c, uint32_t party,
                         const uint8_t to[20], struct vt_view input,
                         int is_offer);
/* Appends the second key's authorization of EIP-7702. */
void vt_evm_sim_authorize(struct vt_lsim_chain *c, const uint8_t code[20],
                          uint64_t nonce, struct vt_buf *out);

static inline struct vt_amount vt_evm_sim_wei(uint64_t units, uint64_t rest)
{
    struct vt_amount wei;

    (void)!vt_amount_mul_u64(vt_amount_u64(units), VT_EVM_SIM_UNIT, &wei);
    return vt_amount_add_or_max(wei, vt_amount_u64(rest));
}

#endif
