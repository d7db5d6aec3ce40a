/* SPDX-License-Identifier: Apache-2.0
 *
 * model.c - Ethereum's accounts in the model of the ledger simulation. It
 * follows docs/ethereum.md, and reads the calls that the steps write.
 */
#include "modules/evm/sim/model.h"

#include "ledger/ending.h"
#include "modules/accounts/schema.h"
#include "modules/bank/sim/part.h"
#include "modules/contracts/sim/model.h"

#include <inttypes.h>

#define WORD ((size_t)32)
#define SELECTOR_LEN 4u
#define CREATION_TARGET_AT 1u /* after PUSH20 */

const char *const vt_evm_party_names[] = {"alice", "bob",   "carol",  "dave",
                                          "key-a", "key-b", "puppet", "burn"};

struct call {
    const uint8_t *from, *to;
    struct vt_amount wei;
    struct vt_view input;
};

/* ---- parties ------------------------------------------------------------- */

void vt_evm_sim_add(struct vt_lsim_chain *c, uint32_t party,
                    const uint8_t address[20])
{
    struct vt_evm_holder *h = vt_evm_holder_of(c, party);
    const struct vt_address alias = vt_evm_alias(address);

    memcpy(h->address, address, sizeof h->address);
    h->is_known = 1;
    if (party != VT_PARTY_BURN) {
        vt_lsim_add_account(
            c, &alias,
            vt_lsim_text(c, "%s%s", vt_evm_party_names[party],
                         party < VT_LSIM_USERS ? "'s alias" : ""));
    }
}

/* Returns VT_EVM_PARTIES for a till or a token. */
static uint32_t party_at(struct vt_lsim_chain *c, const uint8_t address[20])
{
    uint32_t party = 0;

    while (party < VT_EVM_PARTIES &&
           (!vt_evm_holder_of(c, party)->is_known ||
            memcmp(vt_evm_holder_of(c, party)->address, address,
                   VT_ETH_ADDRESS_LEN) != 0)) {
        party++;
    }
    return party;
}

struct vt_address vt_evm_sim_owner(struct vt_lsim_chain *c, uint32_t party)
{
    const struct vt_evm_holder *h = vt_evm_holder_of(c, party);

    return party == VT_PARTY_BURN ? vt_address_black_hole
           : h->is_linked         ? c->actors[party]
                                  : vt_evm_alias(h->address);
}

static struct vt_address owner_at(struct vt_lsim_chain *c,
                                  const uint8_t address[20])
{
    const uint32_t party = party_at(c, address);
    struct vt_address till = vt_evm_alias(address);

    till.b[0] = 0;
    return party < VT_EVM_PARTIES ? vt_evm_sim_owner(c, party) : till;
}

void vt_evm_sim_begin_epoch(struct vt_lsim_chain *c)
{
    const struct vt_rules *rules = c->new_rules;
    const uint64_t flat =
        (rules->fee_min.lo + rules->fees.transfer) * VT_EVM_SIM_UNIT;
    struct vt_evm_model *m = vt_evm_model_of(c);

    m->base_fee =
        VT_ETHEREUM_GAS_FACTOR * rules->gas_price * VT_EVM_SIM_UNIT +
        (flat + VT_EVM_SIM_TRANSFER_GAS - 1) / VT_EVM_SIM_TRANSFER_GAS;
    if (m->is_on || !vt_evm_is_on(rules)) {
        return;
    }
    m->is_on = 1;
    for (uint32_t user = 0; user < VT_LSIM_USERS; user++) {
        vt_evm_sim_add(c, user, vt_evm_shown(&c->actors[user]));
    }
    vt_evm_sim_add(c, VT_PARTY_BURN, vt_evm_shown(&vt_address_black_hole));
    vt_lsim_add_account(c, &vt_address_evm_reserve, "the reserve");
}

/* ---- the coin ------------------------------------------------------------ */

static struct vt_amount amount_of(const uint8_t word[32])
{
    struct vt_amount amount;

    (void)vt_run_read_amount(word, &amount);
    return amount;
}

static uint64_t units_of(struct vt_amount wei)
{
    (void)!vt_amount_mul_div(wei, 1, VT_EVM_SIM_UNIT, &wei);
    return wei.lo;
}

/* An account has the whole units of its wei, and the reserve has the others. */
static void adjust(struct vt_lsim_chain *c, const uint8_t address[20], int sign,
                   struct vt_amount wei)
{
    const struct vt_address *reserve = &vt_address_evm_reserve;
    const struct vt_address owner = owner_at(c, address);
    const uint32_t party = party_at(c, address);
    const int64_t unit = (int64_t)VT_EVM_SIM_UNIT;
    uint64_t units = units_of(wei);

    if (party < VT_EVM_PARTIES) {
        int64_t *rest = &vt_evm_holder_of(c, party)->rest;

        *rest += sign * (int64_t)(wei.lo - units * VT_EVM_SIM_UNIT);
        units += *rest < 0 || *rest >= unit;
        *rest = (*rest + unit) % unit;
    }
    vt_lsim_book(c, sign < 0 ? &owner : reserve, sign < 0 ? reserve : &owner,
                 &vt_asset_gas, units);
}

static void pay(struct vt_lsim_chain *c, const uint8_t from[20],
                const uint8_t to[20], struct vt_amount wei)
{
    adjust(c, from, -1, wei);
    adjust(c, to, 1, wei);
}

static const uint8_t *burn_address(void)
{
    return vt_evm_shown(&vt_address_black_hole);
}

/* ---- ERC-20 -------------------------------------------------------------- */

static int calls(struct vt_view input, const char *signature)
{
    uint8_t hash[32];

    vt_keccak256(vt_view_str(signature), hash);
    return memcmp(input.ptr, hash, SELECTOR_LEN) == 0;
}

/* The bank's model watches the users. */
static int is_stopped(struct vt_lsim_chain *c, uint32_t party, uint32_t asset)
{
    const struct vt_bank_model_asset *a =
        vt_bank_sim_asset(c, &c->assets[asset].id);
    const struct vt_evm_holder *h = vt_evm_holder_of(c, party);
    const uint32_t stopping =
        (a->is_paused ? VT_CONTROL_PAUSE : 0u) |
        ((h->frozen >> asset & 1) != 0 ? VT_CONTROL_FREEZE : 0u) |
        ((h->allowed >> asset & 1) == 0 ? VT_CONTROL_ALLOWLIST : 0u);

    return party >= VT_LSIM_USERS && (a->controls & stopping) != 0;
}

/* Each function's last two arguments are an address and an amount. */
static void predict_token(struct vt_lsim_chain *c, const struct call *call,
                          uint32_t asset)
{
    const uint8_t *last = call->input.ptr + call->input.len - WORD;
    const uint32_t caller = party_at(c, call->from);
    const uint32_t to = party_at(c, last - VT_ETH_ADDRESS_LEN);
    const uint64_t amount = amount_of(last).lo;
    const struct vt_address recipient = vt_evm_sim_owner(c, to);
    struct vt_address payer;
    uint32_t from = caller;

    if (calls(call->input, "approve(address,uint256)")) {
        vt_evm_holder_of(c, caller)->allowances[to][asset] = amount;
        return;
    }
    if (calls(call->input, "transferFrom(address,address,uint256)")) {
        uint64_t *allowance;

        from = party_at(c, last - WORD - VT_ETH_ADDRESS_LEN);
        allowance = &vt_evm_holder_of(c, from)->allowances[caller][asset];
        if (*allowance < amount) {
            vt_lsim_violation(c, "unauthorised: %s spent beyond an allowance",
                              vt_evm_party_names[caller]);
        }
        *allowance -= amount;
    }
    if (amount > 0 && is_stopped(c, from, asset)) {
        vt_lsim_violation(c, "control ignored: %s, who is stopped, spent %s",
                          vt_evm_party_names[from], c->assets[asset].name);
    }
    payer = vt_evm_sim_owner(c, from);
    (void)vt_lsim_pay(c, &payer, &recipient, &c->assets[asset].id, amount);
}

static void predict_control(struct vt_lsim_chain *c,
                            const struct vt_tx_asset_control *p)
{
    const uint32_t party = party_at(c, vt_evm_shown(&p->address));
    const uint64_t bit = UINT64_C(1)
                         << (vt_lsim_find_asset(c, &p->asset) - c->assets);
    struct vt_evm_holder *h;

    if (party == VT_EVM_PARTIES) {
        return;
    }
    h = vt_evm_holder_of(c, party);
    h->frozen |= p->act == VT_DECISION_FREEZE ? bit : 0;
    h->frozen &= p->act == VT_DECISION_UNFREEZE ? ~bit : UINT64_MAX;
    h->allowed |= p->act == VT_DECISION_ALLOW ? bit : 0;
    h->allowed &= p->act == VT_DECISION_DISALLOW ? ~bit : UINT64_MAX;
}

/* ---- calls --------------------------------------------------------------- */

static void predict_call(struct vt_lsim_chain *c, struct call call);

/* A step creates only contracts that destroy themselves at once, either for a
 * party or for their own address. */
static void predict_creation(struct vt_lsim_chain *c, struct call call)
{
    pay(c, call.from,
        call.input.len > VT_ETH_ADDRESS_LEN
            ? call.input.ptr + CREATION_TARGET_AT
            : burn_address(),
        call.wei);
}

/* The callee of VT_PUPPET_TRY always fails. */
static void predict_puppet(struct vt_lsim_chain *c, uint32_t party,
                           struct vt_view input)
{
    const struct vt_puppet_order *order = (const void *)input.ptr;
    struct vt_evm_holder *h = vt_evm_holder_of(c, party);
    const struct vt_address self = vt_evm_alias(h->address);
    const struct call call = {h->address, order->target,
                              amount_of(order->value),
                              vt_view_of(order + 1, input.len - sizeof *order)};

    if (order->act == VT_PUPPET_CALL) {
        predict_call(c, call);
    } else if (order->act == VT_PUPPET_CREATE) {
        h->nonce++;
        predict_creation(c, call);
    } else if (order->act == VT_PUPPET_DESTROY) {
        pay(c, h->address, order->target,
            vt_evm_sim_wei(vt_lsim_funds(c, &self, &vt_asset_gas),
                           (uint64_t)h->rest));
    } else if (order->act != VT_PUPPET_TRY) {
        vt_lsim_violation(c, "wrong verdict: %s accepts a call that reverts",
                          c->name);
    }
}

/* The request is to pass the value on to a user. */
static void predict_till(struct vt_lsim_chain *c, const struct call *call,
                         const struct vt_address *till)
{
    const size_t start = SELECTOR_LEN + 2 * WORD;

    if (vt_till_is_stopped(c, till)) {
        vt_lsim_violation(c, "stopped contract ran: Solidity called it on %s",
                          c->name);
    }
    for (uint32_t user = 0; user < VT_LSIM_USERS; user++) {
        if (strstr(vt_lsim_text(c, "%.*s", (int)(call->input.len - start),
                                (const char *)call->input.ptr + start),
                   vt_till_address_text(c, &c->actors[user])) != NULL) {
            vt_lsim_book(c, till, &c->actors[user], &vt_asset_gas,
                         units_of(call->wei));
        }
    }
}

static void predict_call(struct vt_lsim_chain *c, struct call call)
{
    const struct vt_address callee = owner_at(c, call.to);
    const uint32_t party = party_at(c, call.to);

    pay(c, call.from, call.to, call.wei);
    if (call.input.len == 0) {
        return;
    }
    if (party < VT_EVM_PARTIES && vt_evm_holder_of(c, party)->has_code) {
        predict_puppet(c, party, call.input);
    } else if (vt_till_find(c, &callee) != NULL) {
        predict_till(c, &call, &callee);
    }
    for (uint32_t i = 0; i < c->asset_count; i++) {
        uint8_t token[VT_ETH_ADDRESS_LEN];

        vt_evm_token_address(&c->assets[i].id, token);
        if (memcmp(token, call.to, sizeof token) == 0) {
            predict_token(c, &call, i);
        }
    }
}

/* A till may pass the deposit that came with the call on to the puppet. */
static void predict_invoke(struct vt_lsim_chain *c, const struct vt_tx *tx,
                           const struct vt_tx_invoke *p)
{
    const struct vt_address puppet = vt_evm_sim_owner(c, VT_PARTY_PUPPET);
    const char *text =
        vt_lsim_text(c, "%.*s", (int)p->input.len, (const char *)p->input.ptr);
    const char *start = vt_lsim_text(c, "\"" VT_TILL_CALL "['%s','",
                                     vt_till_address_text(c, &puppet));
    struct call call = {vt_evm_shown(&tx->sender), vt_evm_shown(&p->contract),
                        vt_evm_sim_wei(p->amount.lo, 0), p->input};
    struct vt_till *till = vt_till_find(c, &p->contract);
    struct vt_puppet_order order;

    if (p->contract.b[0] == VT_SCHEME_SECP256K1) {
        predict_call(c, call);
    } else if (till != NULL && (text = strstr(text, start)) != NULL) {
        (void)vt_hex_decode(text + strlen(start), 2 * sizeof order,
                            (uint8_t *)&order, sizeof order);
        till->deposits[party_at(c, call.from)]
                      [vt_lsim_find_asset(c, &vt_asset_gas) - c->assets] -=
            p->amount.lo;
        predict_call(c, (struct call){call.to, vt_evm_shown(&puppet), call.wei,
                                      vt_view_of(&order, sizeof order)});
    }
}

/* ---- transactions -------------------------------------------------------- */

uint64_t vt_evm_sim_price(struct vt_lsim_chain *c, const struct vt_eth_tx *tx)
{
    const uint64_t most = amount_of(tx->max_fee).lo;
    const uint64_t wanted =
        vt_evm_model_of(c)->base_fee + amount_of(tx->max_tip).lo;

    return wanted < most ? wanted : most;
}

/* The whole units are booked already, and the wei beyond them are burned. */
static void predict_fee(struct vt_lsim_chain *c,
                        const struct vt_lsim_outcome *o,
                        const struct vt_eth_tx *tx)
{
    const uint64_t price = vt_evm_sim_price(c, tx);
    const uint64_t cost = o->receipt->gas_used / VT_ETHEREUM_GAS_FACTOR * price;

    if (o->receipt->fee.lo != cost / VT_EVM_SIM_UNIT ||
        price < vt_evm_model_of(c)->base_fee) {
        vt_lsim_violation(c,
                          "wrong fee: %" PRIu64 " for gas that costs %" PRIu64
                          " wei on %s",
                          o->receipt->fee.lo, cost, c->name);
    }
    pay(c, vt_evm_shown(&o->tx->sender), burn_address(),
        vt_amount_u64(cost % VT_EVM_SIM_UNIT));
}

/* They hold even if the call fails. */
static void predict_authorizations(struct vt_lsim_chain *c,
                                   const struct vt_eth_tx *tx)
{
    struct vt_evm_holder *h = vt_evm_holder_of(c, VT_PARTY_KEY_B);
    struct vt_rlp list = {tx->authorizations, 0};
    struct vt_eth_authorization a;

    while (vt_eth_authorization_take(&list, &a)) {
        if (a.nonce == h->nonce) {
            h->nonce++;
            h->has_code = party_at(c, a.address) == VT_PARTY_PUPPET;
        }
    }
}

static void predict_ethereum(struct vt_lsim_chain *c,
                             const struct vt_lsim_outcome *o)
{
    const uint8_t *sender = vt_evm_shown(&o->tx->sender);
    struct vt_eth_tx tx;
    struct call call;

    if (o->tx->version != VT_TX_VERSION_ETHEREUM) {
        vt_lsim_violation(c, "unauthorised: %s runs a forged Ethereum envelope",
                          c->name);
        return;
    }
    (void)vt_eth_tx_decode(o->tx->payload, &tx);
    call = (struct call){sender, tx.to, amount_of(tx.value), tx.input};
    vt_evm_holder_of(c, party_at(c, sender))->nonce++;
    predict_authorizations(c, &tx);
    if (o->kind != 0 && !tx.creates) {
        predict_call(c, call);
    } else if (o->kind != 0 && !vt_view_eq(tx.input, vt_puppet_creation())) {
        predict_creation(c, call);
    } else if (o->kind != 0) {
        vt_eth_address_of_creation(sender, tx.nonce, tx.to);
        vt_evm_sim_add(c, VT_PARTY_PUPPET, tx.to);
        vt_evm_holder_of(c, VT_PARTY_PUPPET)->has_code = 1;
        vt_evm_holder_of(c, VT_PARTY_PUPPET)->nonce = 1;
    }
    predict_fee(c, o, &tx);
}

void vt_evm_sim_predict(struct vt_lsim_chain *c,
                        const struct vt_lsim_outcome *o)
{
    const uint32_t user =
        vt_address_find(c->actors, VT_LSIM_USERS, &o->tx->sender);
    struct vt_evm_model *m = vt_evm_model_of(c);

    if (!m->is_on) {
        if (o->tx->kind == VT_TX_ETHEREUM || o->kind == VT_TX_EVM_TOKEN) {
            vt_lsim_violation(c, "wrong verdict: %s has no EVM", c->name);
        }
        return;
    }
    if (user != UINT32_MAX) {
        m->holders[user].is_linked = 1;
    }
    if (o->tx->kind == VT_TX_ETHEREUM) {
        predict_ethereum(c, o);
    } else if (o->kind == VT_TX_INVOKE &&
               m->holders[VT_PARTY_PUPPET].is_known) {
        predict_invoke(c, o->tx, o->payload);
    } else if (o->kind == VT_TX_ASSET_CONTROL) {
        predict_control(c, o->payload);
    } else if (o->kind == VT_TX_KEY_ACCEPT && user != UINT32_MAX &&
               vt_rules_version(c->rules) >= VT_RULES_GRANTS_END) {
        memset(m->holders[user].allowances, 0,
               sizeof m->holders[user].allowances);
    }
}

/* ---- checks -------------------------------------------------------------- */

/* A user who has signed has all that the alias received. */
static void collect(struct vt_lsim_chain *c, uint32_t user, uint32_t asset)
{
    const struct vt_address alias =
        vt_evm_alias(vt_evm_holder_of(c, user)->address);
    const struct vt_hash *id = &c->assets[asset].id;

    vt_lsim_book(c, &alias, &c->actors[user], id, vt_lsim_funds(c, &alias, id));
}

static void report_funds(struct vt_lsim_chain *c, uint32_t party)
{
    const struct vt_evm_holder *h = vt_evm_holder_of(c, party);
    const struct vt_address alias = vt_evm_alias(h->address);

    for (uint32_t i = 0; i < c->asset_count; i++) {
        const struct vt_hash *id = &c->assets[i].id;
        const int has_rest = party >= VT_LSIM_USERS && h->rest > 0 &&
                             vt_hash_eq(id, &vt_asset_gas);

        if (h->is_linked) {
            collect(c, party, i);
        }
        vt_lsim_debt(c, (struct vt_lsim_claim){
                            party < VT_LSIM_USERS ? c->actors[party] : alias,
                            *id, vt_lsim_funds(c, &alias, id) + (has_rest != 0),
                            "an Ethereum account", vt_evm_party_names[party]});
    }
}

static void check_account(struct vt_lsim_chain *c, uint32_t party)
{
    const struct vt_evm_holder *h = vt_evm_holder_of(c, party);
    const struct vt_address alias = vt_evm_alias(h->address);
    const uint8_t role = h->is_linked               ? VT_EVM_ROLE_LINKED
                         : party == VT_PARTY_PUPPET ? VT_EVM_ROLE_CONTRACT
                         : h->has_code              ? VT_EVM_ROLE_DELEGATE
                                                    : VT_EVM_ROLE_PLAIN;
    struct vt_evm_address entry;
    struct vt_account account;

    vt_evm_address_load(c->store, &alias, &entry);
    vt_account_load(c->store, &alias, &account);
    if (entry.remainder != (uint64_t)h->rest) {
        vt_lsim_violation(c,
                          "wrong remainder: %s has %" PRIu64
                          " wei, and the model predicts %" PRId64,
                          vt_evm_party_names[party], entry.remainder, h->rest);
    } else if (entry.role != role || account.nonce != h->nonce) {
        vt_lsim_violation(c, "wrong account: the role or the nonce of %s",
                          vt_evm_party_names[party]);
    }
}

void vt_evm_sim_check(struct vt_lsim_chain *c)
{
    const struct vt_evm_model *m = vt_evm_model_of(c);
    struct vt_amount reserve;
    uint64_t rests = 0;

    for (uint32_t party = 0; m->is_on && party < VT_EVM_PARTIES; party++) {
        if (m->holders[party].is_known) {
            check_account(c, party);
            report_funds(c, party);
            rests += (uint64_t)m->holders[party].rest;
        }
    }
    (void)vt_balance_get(c->store->parent, &vt_address_evm_reserve,
                         &vt_asset_gas, &reserve);
    if (reserve.lo * VT_EVM_SIM_UNIT != rests) {
        vt_lsim_violation(c,
                          "wrong reserve: %" PRIu64 " units for %" PRIu64
                          " wei of remainders on %s",
                          reserve.lo, rests, c->name);
    }
}
