/* SPDX-License-Identifier: Apache-2.0
 *
 * simulate.c - a deposit and two withdrawals in the simulator. All three
 * clients govern. The first pays, and the others operate the vault. A step that
 * comes too early is refused at admission, and its client sends it again.
 *
 * Usage: simulate CONSENSUS OPTIONS SEEDS
 */
#include "base/bytes.h"
#include "ledger/module.h"
#include "modules/bank/bank.h"
#include "modules/custody/custody.h"
#include "support/module_sim.h"

static struct vt_address clients[3];

static void configure_client(uint32_t index, const char *address,
                             struct vt_buf *ini)
{
    (void)vt_address_parse(address, &clients[index], NULL);
    (void)vt_buf_printf(ini, "%s[governors]\nclient%u = %s\n",
                        index == 0 ? "[chain]\nrules = 2\n" : "", index,
                        address);
}

struct step {
    uint16_t kind;
    const void *record;
};

#define MOTIONS 3u

static vt_status encode(struct vt_tx *tx, struct step step, struct vt_buf *out)
{
    tx->kind = step.kind;
    return vt_record_encode(vt_tx_type_find(step.kind)->record, step.record,
                            out);
}

/* A client follows its script after the motions, and then makes transfers. */
static vt_status take_step(struct vt_tx *tx, const struct step *script,
                           size_t count, struct vt_buf *out)
{
    const struct vt_tx_transfer filler = {.to = {{1, 7}},
                                          .amount = vt_amount_u64(1)};

    return encode(tx,
                  tx->nonce - MOTIONS < count
                      ? script[tx->nonce - MOTIONS]
                      : (struct step){VT_TX_TRANSFER, &filler},
                  out);
}

static vt_status govern(struct vt_tx *tx, struct vt_buf *out)
{
    const struct vt_tx_custody_network network = {
        .network = {"toy", "toy", "toy:1", VT_MODEL_COINS, VT_ADDRESS_ANY,
                    .depth = 2}};
    const struct vt_tx_custody_vault vault = {
        .network = 1,
        .threshold = 2,
        .operator_count = 2,
        .operators = {{clients[1], vt_view_str("1")},
                      {clients[2], vt_view_str("2")}}};
    const struct vt_tx_custody_asset terms = {
        .network = 1, .symbol = vt_view_str("TOY"), .amount_min = {10, 0}};
    const struct step motions[MOTIONS] = {{VT_TX_CUSTODY_NETWORK, &network},
                                          {VT_TX_CUSTODY_VAULT, &vault},
                                          {VT_TX_CUSTODY_ASSET, &terms}};

    return encode(tx, motions[tx->nonce], out);
}

static vt_status pay(struct vt_tx *tx, struct vt_hash asset, struct vt_buf *out)
{
    const struct vt_tx_withdraw withdraw = {asset, {300, 0}, {20, 0}, "out"};
    const struct vt_tx_deposit_open open = {1, clients[0]};
    const struct step script[] = {{VT_TX_DEPOSIT_OPEN, &open},
                                  {VT_TX_WITHDRAW, &withdraw},
                                  {VT_TX_WITHDRAW, &withdraw}};

    return take_step(tx, script, sizeof script / sizeof *script, out);
}

static vt_status operate(struct vt_tx *tx, struct vt_hash asset,
                         struct vt_buf *out)
{
    const uint64_t number = tx->nonce < MOTIONS + 5 ? 1 : 2;
    const struct vt_tx_report_deposit deposit = {
        asset, clients[0], 1, {1000, 0}, vt_view_str("coin"), "in"};
    const struct vt_tx_report_address address = {1, 1, "slot", ""};
    const struct vt_tx_payout_approve approve = {clients[0], number, 5};
    const struct vt_tx_payout_sign sign = {clients[0], number, 1,
                                           vt_view_str("signature")};
    const struct vt_tx_report_payout paid = {
        clients[0], number, 1, {7, 0}, vt_view_str(number == 1 ? "a" : "b"),
        ""};
    const struct vt_tx_report_audit audit = {.asset = asset};
    const struct step script[] = {
        {VT_TX_REPORT_ADDRESS, &address}, {VT_TX_REPORT_DEPOSIT, &deposit},
        {VT_TX_PAYOUT_APPROVE, &approve}, {VT_TX_PAYOUT_SIGN, &sign},
        {VT_TX_REPORT_PAYOUT, &paid},     {VT_TX_PAYOUT_APPROVE, &approve},
        {VT_TX_PAYOUT_SIGN, &sign},       {VT_TX_REPORT_PAYOUT, &paid},
        {VT_TX_REPORT_AUDIT, &audit}};

    return take_step(tx, script, sizeof script / sizeof *script, out);
}

static vt_status make_tx(struct vt_tx *tx, struct vt_buf *out)
{
    struct vt_hash asset;

    if (tx->nonce < MOTIONS) {
        return govern(tx, out);
    }
    vt_asset_id(&vt_address_outside, vt_view_str("TOY"), &asset);
    return vt_address_eq(&tx->sender, &clients[0]) ? pay(tx, asset, out)
                                                   : operate(tx, asset, out);
}

int main(int argc, char **argv)
{
    const struct vt_sim_args workload = {
        .txs = 75, .make_tx = make_tx, .configure_client = configure_client};

    return vt_module_sim_main(argc, argv, &workload);
}
