/* SPDX-License-Identifier: Apache-2.0
 *
 * tx_words.c - what a transaction does, said by the machine of who signs it and
 * by nobody else: no node is asked, so amounts are in smallest units.
 */
#include "base/bytes.h"
#include "cli/tx.h"
#include "modules/anchors/schema.h"
#include "modules/bank/bank.h"
#include "modules/certificates/certificates.h"
#include "modules/channels/channels.h"
#include "modules/contracts/contracts.h"
#include "modules/governance/governance.h"
#include "modules/moves/moves.h"
#include "modules/staking/staking.h"
#include "modules/subchains/subchains.h"

#include <inttypes.h>
#include <string.h>

static const char *kind_of(const struct vt_tx *tx)
{
    static const char *const names[] = {[VT_TX_TRANSFER] = "transfer",
                                        [VT_TX_ASSET_REGISTER] =
                                            "asset_register",
                                        [VT_TX_ASSET_ISSUE] = "asset_issue",
                                        [VT_TX_SWITCH] = "switch",
                                        [VT_TX_READY] = "ready",
                                        [VT_TX_STAKE] = "stake",
                                        [VT_TX_UNSTAKE] = "unstake",
                                        [VT_TX_VOTE] = "vote",
                                        [VT_TX_CANDIDATE] = "candidate",
                                        [VT_TX_ANCHOR] = "anchor",
                                        [VT_TX_EVIDENCE] = "evidence",
                                        [VT_TX_CERTIFICATE] = "certificate",
                                        [VT_TX_REGISTRARS] = "registrars",
                                        [VT_TX_SUBCHAIN] = "subchain",
                                        [VT_TX_CHANNEL] = "channel",
                                        [VT_TX_MOVE] = "move",
                                        [VT_TX_CONTRACT] = "contract"};
    const size_t count = sizeof names / sizeof names[0];

    return tx->kind < count && names[tx->kind] != NULL ? names[tx->kind]
                                                       : "unknown";
}

static void tell_transfer(const struct vt_cli *cli, const struct vt_tx *tx)
{
    struct vt_tx_transfer p;
    char asset[2 * VT_HASH_LEN + 1], to[91] = "", amount[64];

    if (vt_tx_transfer_decode(tx->payload, &p) != VT_OK) {
        vt_cli_note(cli, "  its payload cannot be read: nothing would happen");
        return;
    }
    vt_amount_format(p.amount, 0, amount);
    vt_hex_encode(p.asset.b, VT_HASH_LEN, asset);
    (void)vt_address_format("vt", &p.to, to);
    vt_cli_note(cli, "  pays    %s smallest units of %s%s", amount,
                vt_hash_is_zero(&p.asset) ? "the chain's token" : "asset ",
                vt_hash_is_zero(&p.asset) ? "" : asset);
    vt_cli_note(cli, "  to      %s", to);
}

void vt_cli_tx_tell(const struct vt_cli *cli, const struct vt_tx *tx)
{
    char from[91] = "", fee[64], chain[2 * VT_HASH_LEN + 1];

    vt_amount_format(tx->fee, 0, fee);
    vt_hex_encode(tx->chain_id.b, VT_HASH_LEN, chain);
    (void)vt_address_format("vt", &tx->sender, from);
    vt_cli_note(cli, "you sign a transaction of kind %s", kind_of(tx));
    vt_cli_note(cli, "  from    %s", from);
    if (tx->kind == VT_TX_TRANSFER) {
        tell_transfer(cli, tx);
    }
    vt_cli_note(cli, "  fee     %s smallest units", fee);
    vt_cli_note(cli, "  chain   %s", chain);
    vt_cli_note(cli, "  nonce   %" PRIu64 ", good until height %" PRIu64,
                tx->nonce, tx->valid_until);
}
