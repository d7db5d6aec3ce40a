/* SPDX-License-Identifier: Apache-2.0
 *
 * client.c - turns the EVM on in the ledger simulation, and signs for its keys.
 */
#include "modules/bank/bank.h"

#include "modules/contracts/sim/part.h"
#include "modules/evm/sim/model.h"
#include "modules/governance/sim/votes.h"
#include "plugin/registry.h"

#define STEP_GAS 500000u
#define FUNDS_LOW 50000000u /* units; more than any fee */
#define FUNDS_ADDED 500000000u
#define RAW_MAX 2048u

/* ---- setting up ---------------------------------------------------------- */

/* Returns 0 if a plugin is not installed. */
static int make_keys(struct vt_lsim_chain *c)
{
    struct vt_registry *registry = vt_lsim_registry(c);
    const struct vt_module *module;

    if (vt_registry_load(registry, "evm", VT_KIND_ENGINE, &module, NULL) !=
            VT_OK ||
        vt_registry_load(registry, "secp256k1", VT_KIND_SIGNATURE, &module,
                         NULL) != VT_OK) {
        return 0;
    }
    vt_evm_model_of(c)->scheme = module->signature;
    for (uint32_t party = VT_PARTY_KEY_A; party <= VT_PARTY_KEY_B; party++) {
        struct vt_evm_holder *h = vt_evm_holder_of(c, party);
        const uint8_t seed[32] = {(uint8_t)party};
        uint8_t address[VT_ETH_ADDRESS_LEN];

        (void)module->signature->keypair(seed, h->secret, h->key);
        vt_eth_address_of_key(h->key, address);
        vt_evm_sim_add(c, party, address);
    }
    return 1;
}

int vt_evm_sim_turn_on(struct vt_lsim_chain *c)
{
    const struct vt_evm_model *m = vt_evm_model_of(c);

    if (!m->is_on && (m->scheme != NULL || make_keys(c))) {
        (void)vt_lsim_amend(
            c,
            (const char *const[]){"chain.engines=" VT_LSIM_ENGINES ", evm",
                                  "chain.signatures=schnorr, secp256k1", NULL});
    }
    return m->is_on;
}

int vt_evm_sim_deploy(struct vt_lsim_chain *c)
{
    const struct vt_evm_holder *puppet = vt_evm_holder_of(c, VT_PARTY_PUPPET);

    if (vt_evm_sim_turn_on(c) && !puppet->is_known) {
        vt_lsim_settle(c);
        (void)vt_evm_sim_send(
            c, (struct vt_evm_draft){.key = VT_PARTY_KEY_A,
                                     .input = vt_puppet_creation()});
    }
    return puppet->is_known;
}

/* A call to a token that has no contract yet would succeed and do nothing. */
int vt_evm_sim_add_token(struct vt_lsim_chain *c, const struct vt_hash *asset)
{
    uint8_t address[VT_ETH_ADDRESS_LEN];
    struct vt_evm_address entry;
    struct vt_address alias;

    vt_evm_token_address(asset, address);
    alias = vt_evm_alias(address);
    vt_evm_address_load(c->store, &alias, &entry);
    return vt_asset_is_native(asset) || entry.role == VT_EVM_ROLE_TOKEN ||
           vt_lsim_send(c, VT_GRACE, VT_TX_EVM_TOKEN, asset) == VT_TX_DONE;
}

/* ---- sending ------------------------------------------------------------- */

static uint64_t gas_of(struct vt_lsim_chain *c, uint32_t party)
{
    const struct vt_address owner = vt_evm_sim_owner(c, party);

    return vt_lsim_funds(c, &owner, &vt_asset_gas);
}

static void fund(struct vt_lsim_chain *c, uint32_t key)
{
    const struct vt_tx_transfer p = {.to = vt_evm_sim_owner(c, key),
                                     .asset = vt_asset_gas,
                                     .amount = {FUNDS_ADDED, 0}};

    if (gas_of(c, key) < FUNDS_LOW) {
        (void)vt_lsim_send(c, VT_GRACE, VT_TX_TRANSFER, &p);
    }
}

static void sign(struct vt_lsim_chain *c, uint32_t key, const uint8_t hash[32],
                 uint8_t out[VT_ETH_SIGNATURE_LEN])
{
    uint32_t len;

    (void)vt_evm_model_of(c)->scheme->sign(vt_evm_holder_of(c, key)->secret,
                                           hash, out, &len);
}

static struct vt_eth_tx fill_in(struct vt_lsim_chain *c,
                                const struct vt_evm_draft *d)
{
    const uint64_t base_fee = vt_evm_model_of(c)->base_fee;
    const uint64_t most = (d->is_legacy ? base_fee : 2 * base_fee) + d->tip;
    struct vt_eth_tx tx = {.type = d->authorizations.len > 0 ? VT_ETH_SET_CODE
                                   : d->is_legacy            ? VT_ETH_LEGACY
                                                  : VT_ETH_DYNAMIC_FEE,
                           .creates = d->to == NULL,
                           .chain_id = vt_ethereum_chain_id(&c->id),
                           .nonce = vt_evm_holder_of(c, d->key)->nonce,
                           .gas_limit = d->gas == 0 ? STEP_GAS : d->gas,
                           .input = d->input,
                           .authorizations = d->authorizations};

    vt_run_amount(vt_amount_u64(most), tx.max_fee);
    vt_run_amount(vt_amount_u64(d->is_legacy ? most : d->tip), tx.max_tip);
    vt_run_amount(d->value, tx.value);
    if (d->to != NULL) {
        memcpy(tx.to, d->to, sizeof tx.to);
    }
    return tx;
}

static uint32_t submit(struct vt_lsim_chain *c, const struct vt_evm_draft *d)
{
    struct vt_eth_tx tx = fill_in(c, d);
    const uint64_t price = vt_evm_sim_price(c, &tx);
    struct vt_buf envelope = VT_BUF_INIT(VT_TX_MAX);
    uint8_t raw[RAW_MAX];
    struct vt_rlp_writer w = {raw, sizeof raw, 0};
    struct vt_eth_tx unsigned_tx;
    uint8_t hash[32];
    uint32_t code;

    vt_eth_tx_encode(&tx, &w);
    (void)vt_eth_tx_decode(vt_view_of(raw, w.len), &unsigned_tx);
    vt_eth_tx_signing_hash(&unsigned_tx, hash);
    sign(c, d->key, hash, tx.signature);
    w.len = 0;
    vt_eth_tx_encode(&tx, &w);
    (void)vt_ethereum_encode(
        &(struct vt_tx){
            .chain_id = c->id,
            .pk = {vt_evm_holder_of(c, d->key)->key, VT_ETH_KEY_LEN},
            .fee = {price * tx.gas_limit / VT_EVM_SIM_UNIT, 0},
            .payload = {raw, w.len}},
        &envelope);
    code = vt_lsim_submit(c, vt_buf_view(&envelope), d->is_offer);
    vt_buf_fini(&envelope);
    return code;
}

uint32_t vt_evm_sim_send(struct vt_lsim_chain *c, struct vt_evm_draft draft)
{
    fund(c, draft.key);
    return submit(c, &draft);
}

void vt_evm_sim_empty(struct vt_lsim_chain *c, struct vt_evm_draft draft)
{
    const struct vt_evm_holder *h = vt_evm_holder_of(c, draft.key);

    vt_lsim_settle(c);
    if (gas_of(c, draft.key) == 0 && h->rest == 0) {
        return;
    }
    fund(c, draft.key);
    draft.gas = VT_EVM_SIM_TRANSFER_GAS;
    if (vt_amount_sub(vt_evm_sim_wei(gas_of(c, draft.key), (uint64_t)h->rest),
                      vt_amount_u64(draft.gas *
                                    (vt_evm_model_of(c)->base_fee + draft.tip)),
                      &draft.value)) {
        (void)submit(c, &draft);
    }
}

uint32_t vt_evm_sim_call(struct vt_lsim_chain *c, uint32_t party,
                         const uint8_t to[20], struct vt_view input,
                         int is_offer)
{
    struct vt_evm_draft draft = {
        .key = party, .to = to, .input = input, .is_offer = is_offer};
    struct vt_buf order = VT_BUF_INIT(RAW_MAX);
    uint32_t code;

    if (party < VT_LSIM_USERS) {
        const struct vt_tx_invoke p = {.act = VT_INVOKE_CALL,
                                       .contract = vt_evm_alias(to),
                                       .input = input};

        return (is_offer ? vt_lsim_offer : vt_lsim_send)(c, party, VT_TX_INVOKE,
                                                         &p);
    }
    if (party == VT_PARTY_PUPPET) {
        vt_puppet_put_order(VT_PUPPET_CALL, to, vt_amount_u64(0), &order);
        (void)vt_buf_put(&order, input.ptr, input.len);
        draft.key = VT_PARTY_KEY_A;
        draft.to = vt_evm_holder_of(c, party)->address;
        draft.input = vt_buf_view(&order);
    }
    code = vt_evm_sim_send(c, draft);
    vt_buf_fini(&order);
    return code;
}

void vt_evm_sim_authorize(struct vt_lsim_chain *c, const uint8_t code[20],
                          uint64_t nonce, struct vt_buf *out)
{
    uint8_t fields[128];
    uint8_t list[sizeof fields + VT_RLP_HEAD_MAX];
    struct vt_rlp_writer w = {fields, sizeof fields, 0};
    struct vt_rlp_writer whole = {list, sizeof list, 0};
    struct vt_eth_authorization a = {0};
    uint8_t hash[32];

    vt_rlp_put_u64(&w, vt_ethereum_chain_id(&c->id));
    vt_rlp_put_string(&w, vt_view_of(code, VT_ETH_ADDRESS_LEN));
    vt_rlp_put_u64(&w, nonce);
    a.signed_fields = vt_view_of(fields, w.len);
    vt_eth_authorization_hash(&a, hash);
    sign(c, VT_PARTY_KEY_B, hash, a.signature);
    vt_rlp_put_u64(&w, a.signature[VT_ETH_SIGNATURE_LEN - 1]);
    vt_rlp_put_word(&w, a.signature);
    vt_rlp_put_word(&w, a.signature + 32);
    vt_rlp_put_list(&whole, vt_view_of(fields, w.len));
    (void)vt_buf_put(out, list, whole.len);
}
