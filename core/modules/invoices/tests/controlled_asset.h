/* SPDX-License-Identifier: Apache-2.0
 *
 * controlled_asset.h - the asset and the parties of check_controls.c. Accounts
 * 0 to 2 govern, and account 0 owns the asset and the contract.
 */
#ifndef VT_MODULES_INVOICES_TESTS_CONTROLLED_ASSET_H
#define VT_MODULES_INVOICES_TESTS_CONTROLLED_ASSET_H

#include "modules/bank/controls.h"
#include "modules/compound/tests/actions.h"
#include "modules/exchange/exchange.h"

#define EXPECT(call, code)                                                     \
    ck_assert_str_eq(vt_tx_code_name(call), vt_tx_code_name(code))
#define DONE(call) EXPECT(call, VT_TX_DONE)
#define DUE_MS 2000000

enum {
    OP_FAIL = 2,
    OP_TRANSFER = 9,
    OP_CALL = 10
}; /* as in docs/contract-abi.md */
enum { LOT = 1000, FUNDS = 1000 * LOT };
enum party {
    ISSUER,
    OFFICER,
    SPONSOR,
    PAYER,
    PAYEE,
    MAKER,
    TILL, /* the contract */
    DEAD, /* an address that cannot spend */
    NOBODY
};

static const struct vt_amount lot = {LOT, 0};
static struct vt_hash dep;
static char dep_text[2 * VT_HASH_LEN + 1];

static inline struct vt_address at(enum party party)
{
    return party == TILL   ? h.contracts[0]
           : party == DEAD ? h.contracts[1]
                           : h.box.people[party];
}

static inline uint64_t available(enum party party, const struct vt_hash *asset)
{
    const struct vt_address address = at(party);
    struct vt_amount amount;

    ck_assert_int_eq(vt_balance_get(h.box.state, &address, asset, &amount),
                     VT_OK);
    return amount.lo;
}

/* The balance, and the escrow of order 0. */
static inline uint64_t funds(enum party party, const struct vt_hash *asset)
{
    const struct vt_address address = at(party);
    struct vt_open_order order;
    const int is_held =
        vt_open_order_get(h.box.state, &address, 0, &order) == VT_OK &&
        vt_hash_eq(vt_order_escrow_asset(&order), asset);

    return available(party, asset) + (is_held ? order.escrow.lo : 0);
}

static inline uint64_t supply(void)
{
    struct vt_amount total;
    struct vt_asset asset;

    ck_assert_int_eq(vt_asset_get(h.box.state, &dep, &asset), VT_OK);
    ck_assert_int_eq(vt_ledger_total(h.box.state, &dep, &total), VT_OK);
    ck_assert_uint_eq(total.lo, asset.supply.lo);
    return total.lo;
}

static inline uint32_t decide(enum party by, enum vt_decision_kind act,
                              enum party about)
{
    return submit(by, VT_TX_ASSET_CONTROL,
                  &(struct vt_tx_asset_control){act, dep, at(about),
                                                vt_view_str("case 17")});
}

static inline uint32_t claw_back(enum party by, enum party from, uint64_t units)
{
    return submit(
        by, VT_TX_ASSET_CLAWBACK,
        &(struct vt_tx_asset_clawback){.asset = dep,
                                       .holder = at(from),
                                       .amount = {units, 0},
                                       .reason = vt_view_str("case 17")});
}

static inline uint32_t issue_to(enum party by, enum party to, uint64_t units)
{
    return submit(by, VT_TX_ASSET_ISSUE,
                  &(struct vt_tx_asset_issue){dep, at(to), {units, 0}});
}

static inline uint32_t renounce(enum party by, uint8_t controls)
{
    return submit(by, VT_TX_ASSET_RENOUNCE,
                  &(struct vt_tx_asset_renounce){dep, controls});
}

static inline uint32_t register_with(uint8_t controls)
{
    const struct vt_view symbol = vt_view_str("DEP");

    vt_asset_id(&h.box.people[ISSUER], symbol, &dep);
    vt_hex_encode(dep.b, sizeof dep.b, dep_text);
    return submit(
        ISSUER, VT_TX_ASSET_REGISTER_CONTROLLED,
        &(struct vt_tx_asset_register_controlled){
            .symbol = symbol,
            .name = symbol,
            .decimals = (uint8_t)vt_rules_asset_decimals(h.box.rules, 0),
            .controls = controls});
}

/* All parties but `unlisted` are allowed. */
static inline void begin(enum party unlisted)
{
    harness_begin();
    h.box.rules->version = 3;
    h.box.rules->burn_rate = 0;
    deploy(0);
    h.contracts[1] = (struct vt_address){{0, 1}};
    DONE(register_with(VT_CONTROLS_ALL));
    for (enum party party = PAYER; party < NOBODY; party++) {
        const struct vt_address to = at(party);

        if (party != unlisted) {
            add(VT_TX_ASSET_CONTROL,
                &(struct vt_tx_asset_control){VT_DECISION_ALLOW, dep, to, {0}});
        }
        if (party != unlisted && party != DEAD) {
            add(VT_TX_ASSET_ISSUE,
                &(struct vt_tx_asset_issue){dep, to, {FUNDS, 0}});
        }
        if (party < TILL) {
            add_transfer(party, &vt_asset_token, FUNDS);
        }
    }
    DONE(send_actions(ISSUER, NULL));
}

#endif
