/* SPDX-License-Identifier: Apache-2.0
 *
 * extension.c - warns of the orders that a pause or a retirement leaves behind
 * under old rules.
 */
#include "cli/extension.h"
#include "cli/node.h"
#include "cli/tx_warnings.h"
#include "modules/contracts/contracts.h"

static int warn(struct vt_cli *cli, const char *chain, const struct vt_tx *tx)
{
    SCOPED_JSON orders = NULL;
    struct vt_tx_manage p;

    if (tx->kind != VT_TX_MANAGE ||
        vt_tx_manage_decode(tx->payload, &p) != VT_OK ||
        p.act == VT_MANAGE_RESUME) {
        return 0;
    }
    if (vt_cli_query(cli, "exchange.orders", &orders, AS_TEXT("chain", chain),
                     AS_ADDRESS("owner", &p.contract),
                     AS_NUMBER("count", 1)) != 0) {
        return cli->exit_code;
    }
    if (vt_json_at(orders, "items[0]") != NULL) {
        vt_cli_warn_of_old_rules(
            chain, p.act == VT_MANAGE_PAUSE
                       ? "the contract's open orders go on trading during "
                         "the pause"
                       : "the contract's open orders go on trading, and "
                         "nobody can cancel them once it is retired");
    }
    return 0;
}

const struct vt_cli_extension vt_cli_exchange_extension = {.warn_of_loss =
                                                               warn};
