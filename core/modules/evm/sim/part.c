/* SPDX-License-Identifier: Apache-2.0
 *
 * part.c - the steps and the drain of Ethereum's accounts in the ledger
 * simulation. Without the plugins, only the steps that must fail do anything.
 */
#include "modules/bank/sim/part.h"

#include "modules/contracts/sim/part.h"
#include "modules/evm/sim/model.h"

#include <inttypes.h>
#include <stdlib.h>

#define INPUT_MAX 1024u
#define OP_ADDRESS 0x30u
#define OP_PUSH20 0x73u

/* ---- arguments ----------------------------------------------------------- */

/* The word `user` stands for the step's user `by`. */
static uint32_t party_named(struct vt_lsim_chain *c, const char *name)
{
    for (uint32_t party = 0; party < VT_EVM_PARTIES; party++) {
        if (vt_lsim_is(c, name, vt_evm_party_names[party])) {
            return party;
        }
    }
    return vt_lsim_user(c, "by");
}

static const uint8_t *address_of(struct vt_lsim_chain *c, uint32_t party)
{
    return vt_evm_holder_of(c, party)->address;
}

static const uint8_t *address_named(struct vt_lsim_chain *c, const char *name)
{
    return address_of(c, party_named(c, name));
}

static uint64_t long_number(struct vt_lsim_chain *c, const char *name)
{
    return strtoull(vt_lsim_word(c, name), NULL, 10);
}

static struct vt_amount chosen_wei(struct vt_lsim_chain *c, uint64_t divisor)
{
    return vt_evm_sim_wei(vt_lsim_amount(c, "amount").lo / divisor,
                          long_number(c, "wei"));
}

/* ---- the coin ------------------------------------------------------------ */

static struct vt_evm_draft payment(struct vt_lsim_chain *c)
{
    return (struct vt_evm_draft){.key = party_named(c, "key"),
                                 .to = address_named(c, "to"),
                                 .tip = long_number(c, "tip"),
                                 .is_legacy = vt_lsim_is(c, "type", "legacy"),
                                 .is_offer = 1};
}

static void pay_coin(struct vt_lsim_chain *c)
{
    if (vt_evm_sim_deploy(c)) {
        struct vt_evm_draft draft = payment(c);

        draft.value = chosen_wei(c, 1);
        (void)vt_evm_sim_send(c, draft);
    }
}

static void empty_key(struct vt_lsim_chain *c)
{
    if (vt_evm_sim_deploy(c)) {
        vt_evm_sim_empty(c, payment(c));
    }
}

static void forge_envelope(struct vt_lsim_chain *c)
{
    const struct vt_eth_tx tx = {.type = VT_ETH_DYNAMIC_FEE,
                                 .chain_id = vt_ethereum_chain_id(&c->id),
                                 .gas_limit = VT_EVM_SIM_TRANSFER_GAS};
    uint8_t raw[INPUT_MAX];
    struct vt_rlp_writer w = {raw, sizeof raw, 0};

    vt_eth_tx_encode(&tx, &w);
    (void)vt_lsim_offer(c, vt_lsim_user(c, "by"), VT_TX_ETHEREUM,
                        &(struct vt_view){raw, w.len});
}

/* ---- contracts ----------------------------------------------------------- */

/* The new contract destroys itself, for the step's party or for its own
 * address, which burns what it has. */
static void put_creation(struct vt_lsim_chain *c, struct vt_buf *out)
{
    if (vt_lsim_is(c, "to", "burn")) {
        (void)vt_buf_put_u8(out, OP_ADDRESS);
    } else {
        (void)vt_buf_put_u8(out, OP_PUSH20);
        (void)vt_buf_put(out, address_named(c, "to"), VT_ETH_ADDRESS_LEN);
    }
    (void)vt_buf_put_u8(out, VT_EVM_SELFDESTRUCT);
}

/* The puppet passes on half of the amount, and keeps the rest. */
static void put_order(struct vt_lsim_chain *c, struct vt_buf *out)
{
    const uint8_t *to = address_named(c, "to");
    const struct vt_amount wei = chosen_wei(c, 2);

    if (vt_lsim_is(c, "act", "try")) {
        vt_puppet_put_order(VT_PUPPET_TRY, address_of(c, VT_PARTY_PUPPET), wei,
                            out);
        vt_puppet_put_order(VT_PUPPET_REVERT, to, wei, out);
    } else if (vt_lsim_is(c, "act", "create")) {
        vt_puppet_put_order(VT_PUPPET_CREATE, to, wei, out);
        put_creation(c, out);
    } else {
        vt_puppet_put_order(vt_lsim_is(c, "act", "revert") ? VT_PUPPET_REVERT
                            : vt_lsim_is(c, "act", "destroy")
                                ? VT_PUPPET_DESTROY
                                : VT_PUPPET_CALL,
                            to, wei, out);
    }
}

/* Takes the recipient and any authorizations from the draft. */
static void offer_order(struct vt_lsim_chain *c, struct vt_evm_draft draft)
{
    struct vt_buf input = VT_BUF_INIT(INPUT_MAX);

    (draft.to == NULL ? put_creation : put_order)(c, &input);
    draft.key = party_named(c, "key");
    draft.value =
        vt_evm_sim_wei(vt_lsim_amount(c, "amount").lo, VT_EVM_SIM_UNIT - 1);
    draft.input = vt_buf_view(&input);
    draft.is_offer = 1;
    (void)vt_evm_sim_send(c, draft);
    vt_buf_fini(&input);
}

static void run_puppet(struct vt_lsim_chain *c)
{
    if (vt_evm_sim_deploy(c)) {
        offer_order(
            c, (struct vt_evm_draft){.to = address_of(c, VT_PARTY_PUPPET)});
    }
}

static void create_and_destroy(struct vt_lsim_chain *c)
{
    if (vt_evm_sim_deploy(c)) {
        offer_order(c, (struct vt_evm_draft){0});
    }
}

/* The second key takes the puppet's code or drops it, and then gets an order.
 */
static void delegate(struct vt_lsim_chain *c)
{
    struct vt_buf list = VT_BUF_INIT(INPUT_MAX);

    if (vt_evm_sim_deploy(c)) {
        vt_evm_sim_authorize(c, address_named(c, "code"),
                             vt_evm_holder_of(c, VT_PARTY_KEY_B)->nonce +
                                 (party_named(c, "key") == VT_PARTY_KEY_B) +
                                 (vt_lsim_is(c, "nonce", "wrong") != 0),
                             &list);
        offer_order(
            c, (struct vt_evm_draft){.to = address_of(c, VT_PARTY_KEY_B),
                                     .authorizations = vt_buf_view(&list)});
    }
    vt_buf_fini(&list);
}

/* The puppet pays a till, which pays a user. */
static void call_till(struct vt_lsim_chain *c)
{
    const struct vt_address user = vt_lsim_address(c, "to");
    struct vt_buf input = VT_BUF_INIT(INPUT_MAX);
    struct vt_address till;

    if (!vt_evm_sim_deploy(c)) {
        return;
    }
    till = vt_till_of(c, VT_BOB);
    if (vt_lsim_account_name(c, &till) == NULL) {
        return;
    }
    vt_puppet_put_order(vt_lsim_is(c, "act", "call") ? VT_PUPPET_CALL
                                                     : VT_PUPPET_REVERT,
                        vt_evm_shown(&till), chosen_wei(c, 1), &input);
    vt_puppet_put_text_call(
        "run(string)",
        vt_lsim_text(c, VT_TILL_TRANSFER "['%s','%" PRIu64 "','%s']",
                     vt_till_address_text(c, &user),
                     vt_lsim_amount(c, "amount").lo,
                     vt_till_asset_text(c, &vt_asset_gas)),
        &input);
    (void)vt_evm_sim_send(
        c, (struct vt_evm_draft){.key = party_named(c, "key"),
                                 .to = address_of(c, VT_PARTY_PUPPET),
                                 .value = chosen_wei(c, 1),
                                 .input = vt_buf_view(&input),
                                 .is_offer = 1});
    vt_buf_fini(&input);
}

/* A user pays the puppet with `invoke`, directly or through a till. */
static void invoke_puppet(struct vt_lsim_chain *c)
{
    struct vt_buf order = VT_BUF_INIT(sizeof(struct vt_puppet_order));
    char digits[2 * sizeof(struct vt_puppet_order) + 1];
    struct vt_tx_invoke p = {.act = VT_INVOKE_CALL};

    if (!vt_evm_sim_deploy(c)) {
        return;
    }
    put_order(c, &order);
    p.contract = vt_evm_sim_owner(c, VT_PARTY_PUPPET);
    p.input = vt_buf_view(&order);
    if (vt_lsim_is(c, "through", "till")) {
        const struct vt_address till = vt_till_of(c, VT_BOB);

        vt_hex_encode(order.data, order.len, digits);
        p = vt_till_call(
            c, till,
            vt_lsim_text(c, VT_TILL_CALL "['%s','%s','%" PRIu64 "','%s']",
                         vt_till_address_text(c, &p.contract), digits,
                         vt_lsim_amount(c, "amount").lo,
                         vt_till_asset_text(c, &vt_asset_gas)));
    }
    p.asset = vt_asset_gas;
    p.amount = vt_lsim_amount(c, "amount");
    (void)vt_lsim_offer(c, vt_lsim_user(c, "by"), VT_TX_INVOKE, &p);
    vt_buf_fini(&order);
}

/* ---- assets -------------------------------------------------------------- */

struct token_call {
    const char *signature;
    uint32_t caller;
    const uint8_t *holder; /* only of transferFrom */
    const uint8_t *to;
    uint64_t amount;
    int is_offer;
};

static void call_token(struct vt_lsim_chain *c, const struct vt_hash *asset,
                       struct token_call call)
{
    struct vt_buf input = VT_BUF_INIT(INPUT_MAX);
    uint8_t token[VT_ETH_ADDRESS_LEN];

    vt_evm_token_address(asset, token);
    vt_puppet_put_selector(call.signature, &input);
    if (call.holder != NULL) {
        vt_puppet_put_address(call.holder, &input);
    }
    vt_puppet_put_address(call.to, &input);
    vt_puppet_put_number(call.amount, &input);
    if (vt_evm_sim_add_token(c, asset)) {
        (void)vt_evm_sim_call(c, call.caller, token, vt_buf_view(&input),
                              call.is_offer);
    }
    vt_buf_fini(&input);
}

static void control(struct vt_lsim_chain *c, const struct vt_hash *asset,
                    uint32_t party, uint8_t act)
{
    const struct vt_tx_asset_control p = {.act = act,
                                          .asset = *asset,
                                          .address = vt_evm_sim_owner(c, party),
                                          .reason = vt_view_str("case 4")};

    (void)vt_lsim_send(c, vt_bank_sim_issuer(c, asset), VT_TX_ASSET_CONTROL,
                       &p);
}

/* The step's user gives a key or the puppet the amount, if it has none. */
static void supply(struct vt_lsim_chain *c, const struct vt_hash *asset,
                   uint32_t party)
{
    const struct vt_tx_transfer p = {.to = vt_evm_sim_owner(c, party),
                                     .asset = *asset,
                                     .amount = vt_lsim_amount(c, "amount")};

    if (party < VT_LSIM_USERS || vt_lsim_funds(c, &p.to, asset) > 0) {
        return;
    }
    if ((vt_bank_sim_asset(c, asset)->controls & VT_CONTROL_ALLOWLIST) != 0) {
        control(c, asset, party, VT_DECISION_ALLOW);
    }
    (void)vt_lsim_send(c, vt_lsim_user(c, "by"), VT_TX_TRANSFER, &p);
}

static void transfer_half(struct vt_lsim_chain *c, const struct vt_hash *asset)
{
    call_token(c, asset,
               (struct token_call){"transfer(address,uint256)",
                                   party_named(c, "from"), NULL,
                                   address_named(c, "to"),
                                   vt_lsim_amount(c, "amount").lo / 2, 1});
}

static void transfer_token(struct vt_lsim_chain *c)
{
    const struct vt_hash asset = vt_lsim_asset(c, "asset");

    if (vt_evm_sim_deploy(c)) {
        supply(c, &asset, party_named(c, "from"));
        transfer_half(c, &asset);
    }
}

static void spend_allowance(struct vt_lsim_chain *c)
{
    const struct vt_hash asset = vt_lsim_asset(c, "asset");
    const uint64_t amount = vt_lsim_amount(c, "amount").lo / 2;
    const uint32_t holder = party_named(c, "from");

    if (!vt_evm_sim_deploy(c)) {
        return;
    }
    supply(c, &asset, holder);
    if (!vt_lsim_is(c, "approved", "earlier")) {
        call_token(c, &asset,
                   (struct token_call){
                       "approve(address,uint256)", holder, NULL,
                       address_of(c, VT_PARTY_KEY_A),
                       amount / (vt_lsim_is(c, "approved", "half") ? 2 : 1),
                       0});
    }
    call_token(c, &asset,
               (struct token_call){"transferFrom(address,address,uint256)",
                                   VT_PARTY_KEY_A, address_of(c, holder),
                                   address_named(c, "to"), amount, 1});
}

/* It needs an asset with controls from another step. */
static void control_holder(struct vt_lsim_chain *c)
{
    static const char *const acts[] = {"freeze", "unfreeze", "allow",
                                       "disallow"};
    const uint32_t party = party_named(c, "from");
    uint8_t act = 0;

    while (act < VT_DECISION_DISALLOW && !vt_lsim_is(c, "act", acts[act])) {
        act++;
    }
    for (uint32_t i = 0; i < c->asset_count; i++) {
        const struct vt_hash asset = c->assets[i].id;

        if (vt_bank_sim_asset(c, &asset)->controls != 0 &&
            vt_evm_sim_deploy(c)) {
            supply(c, &asset, party);
            control(c, &asset, party, act);
            transfer_half(c, &asset);
        }
    }
}

/* Its user may not have signed since the chain gained the EVM. */
static void pay_alias(struct vt_lsim_chain *c)
{
    const struct vt_address user = vt_lsim_address(c, "to");
    const struct vt_tx_transfer p = {.to = vt_evm_alias(vt_evm_shown(&user)),
                                     .asset = vt_lsim_asset(c, "asset"),
                                     .amount = vt_lsim_amount(c, "amount")};

    if (vt_evm_sim_turn_on(c)) {
        (void)vt_lsim_offer(c, vt_lsim_user(c, "by"), VT_TX_TRANSFER, &p);
    }
}

static void add_token(struct vt_lsim_chain *c)
{
    const struct vt_hash asset = vt_lsim_asset(c, "asset");

    if (vt_lsim_is(c, "evm", "on")) {
        (void)vt_evm_sim_turn_on(c);
    }
    (void)vt_lsim_offer(c, vt_lsim_user(c, "by"), VT_TX_EVM_TOKEN, &asset);
}

#define KEY "key:key-a|key-b"
#define TO " to:alice|bob|carol|dave|key-a|key-b|puppet|burn"
#define WEI " amount:amount wei:0|1|6000000000|9999999999"
#define PRICE " tip:0|1|123456789 type:legacy|dynamic"
#define HOLDER "by:user from:user|key-a|key-b|puppet"
const struct vt_lsim_generator vt_ethereum_generators[] = {
    {"pay-coin", KEY TO WEI PRICE, pay_coin, VT_ON_PARENT, 0},
    {"empty-key", KEY " to:alice|dave|key-a|burn" PRICE, empty_key,
     VT_ON_PARENT, 2},
    {"run-puppet", KEY " act:call|try|revert|create|destroy" TO WEI, run_puppet,
     VT_ON_PARENT, 0},
    {"create-and-destroy", KEY TO " amount:amount", create_and_destroy,
     VT_ON_PARENT, 2},
    {"delegate-code",
     KEY " code:puppet|puppet|burn nonce:right|right|wrong "
         "act:call|try|revert|create" TO WEI,
     delegate, VT_ON_PARENT, 1},
    {"call-till", KEY " act:call|call|revert to:user amount:amount wei:0|0|0|1",
     call_till, VT_ON_PARENT, 1},
    {"invoke-puppet",
     "by:user through:till|nobody act:call|call|revert|destroy" TO WEI,
     invoke_puppet, VT_ON_PARENT, 1},
    {"transfer-erc20", HOLDER TO " asset:asset amount:amount", transfer_token,
     VT_ON_PARENT, 0},
    {"spend-allowance",
     HOLDER TO " asset:asset amount:amount approved:all|all|half|earlier",
     spend_allowance, VT_ON_PARENT, 1},
    {"control-erc20",
     "by:user from:key-a|key-b|puppet act:freeze|unfreeze|allow|disallow" TO
     " amount:amount",
     control_holder, VT_ON_PARENT, 1},
    {"pay-alias", "by:user to:user asset:asset amount:amount", pay_alias,
     VT_ON_PARENT, 1},
    {"forge-ethereum", "by:user", forge_envelope, VT_ON_ANY_CHAIN, 5},
    {0}};
const struct vt_lsim_generator vt_evm_token_generators[] = {
    {"add-token", "by:user asset:asset evm:on|on|as-it-is", add_token,
     VT_ON_PARENT, 1},
    {0}};

/* ---- the drain ----------------------------------------------------------- */

static void drain_assets(struct vt_lsim_chain *c, uint32_t party)
{
    const struct vt_address alias = vt_evm_alias(address_of(c, party));

    for (uint32_t i = 0; i < c->asset_count; i++) {
        const struct vt_hash asset = c->assets[i].id;
        const uint64_t amount = vt_lsim_funds(c, &alias, &asset);

        if (amount > 0 && party < VT_LSIM_USERS) {
            (void)vt_lsim_send(c, party, VT_TX_EVM_TOKEN, &asset);
        } else if (amount > 0 && !vt_hash_eq(&asset, &vt_asset_gas)) {
            call_token(c, &asset,
                       (struct token_call){"transfer(address,uint256)", party,
                                           NULL, address_of(c, VT_ALICE),
                                           amount, 0});
        }
    }
}

/* Alice gets what the keys and the puppet have. */
static void drain(struct vt_lsim_chain *c)
{
    const struct vt_evm_holder *puppet = vt_evm_holder_of(c, VT_PARTY_PUPPET);
    const struct vt_address account = vt_evm_alias(puppet->address);
    struct vt_evm_draft draft = {.to = address_of(c, VT_ALICE)};
    struct vt_buf order = VT_BUF_INIT(INPUT_MAX);

    if (!vt_evm_model_of(c)->is_on) {
        return;
    }
    for (uint32_t party = VT_PARTY_KEY_A; party <= VT_PARTY_PUPPET; party++) {
        drain_assets(c, party);
    }
    if (puppet->rest > 0 || vt_lsim_funds(c, &account, &vt_asset_gas) > 0) {
        vt_puppet_put_order(VT_PUPPET_DESTROY, draft.to, vt_amount_u64(0),
                            &order);
        (void)vt_evm_sim_call(c, VT_PARTY_KEY_A, puppet->address,
                              vt_buf_view(&order), 0);
        vt_buf_fini(&order);
    }
    for (draft.key = VT_PARTY_KEY_A; draft.key <= VT_PARTY_KEY_B; draft.key++) {
        vt_evm_sim_empty(c, draft);
    }
    vt_lsim_refresh(c);
    for (uint32_t user = 0; user < VT_LSIM_USERS; user++) {
        drain_assets(c, user);
    }
}

const struct vt_lsim_part vt_evm_sim = {.data_size =
                                            sizeof(struct vt_evm_model),
                                        .predict = vt_evm_sim_predict,
                                        .begin_epoch = vt_evm_sim_begin_epoch,
                                        .check = vt_evm_sim_check,
                                        .judge_payee = vt_evm_sim_judge_payee,
                                        .has_exit = vt_evm_sim_has_exit,
                                        .make_address = vt_evm_sim_make_address,
                                        .drain = drain};
