/* SPDX-License-Identifier: Apache-2.0
 *
 * devnet_faucet.c - pays the wallet's requests for test funds from alice.
 *
 * The web service only leaves a request in the network's folder. The key stays
 * with `vtchain dev`, so no other network can pay anything by this route.
 */
#include "base/bytes.h"
#include "cli/dev/devnet.h"
#include "cli/send.h"
#include "cli/tx.h"
#include "modules/bank/bank.h"

#include <unistd.h>

#define TOKENS "1000"
#define GAS "10"

static int send_funds(struct vt_cli *cli, const struct vt_tx_transfer *transfer)
{
    struct vt_cli_key key = {0};
    int code = vt_cli_key_open(cli, vt_cli_text(cli, "key"), 0, &key);

    if (code == 0) {
        code = vt_cli_send_step(cli, &key, VT_TX_TRANSFER, transfer, 1);
    }
    vt_cli_key_free(&key);
    return code;
}

/* On some chains nobody has gas, and nobody needs any. */
static int send_gas(struct vt_cli *cli, const struct vt_address *from,
                    struct vt_tx_transfer transfer)
{
    char id[2 * VT_HASH_LEN + 1];
    SCOPED_JSON answer = NULL;
    struct vt_amount balance = {0, 0};
    struct vt_cli_asset gas;

    vt_hex_encode(vt_asset_gas.b, VT_HASH_LEN, id);
    if (vt_cli_asset_get(cli, id, &gas) != 0 ||
        vt_cli_amount(cli, GAS, &gas, &transfer.amount) != 0) {
        return cli->exit_code;
    }
    if (vt_cli_query(cli, "balance.get", &answer, AS_ADDRESS("address", from),
                     AS_TEXT("asset", id)) != 0) {
        return cli->exit_code;
    }
    (void)!vt_amount_parse(vt_json_text_or(answer, "amount", "0"), gas.decimals,
                           &balance, NULL);
    transfer.asset = gas.id;
    return vt_amount_cmp(balance, transfer.amount) > 0
               ? send_funds(cli, &transfer)
               : 0;
}

/* The tokens come last, because the wallet waits for them. */
static int fund(struct vt_cli *cli, const struct vt_devnet *net,
                const char *address)
{
    struct vt_tx_transfer transfer = {.memo = vt_view_str("")};

    return vt_cli_address(cli, address, &transfer.to) != 0 ||
                   send_gas(cli, &net->accounts[0].address, transfer) != 0 ||
                   vt_cli_asset_amount(cli, NULL, TOKENS, &transfer.asset,
                                       &transfer.amount) != 0
               ? cli->exit_code
               : send_funds(cli, &transfer);
}

void vt_devnet_faucet_serve(const struct vt_cli *dev,
                            const struct vt_devnet *net)
{
    char path[PATH_MAX];
    char request[256] = ""; /* CHAIN/ADDRESS */
    struct vt_devnet_job job = {.command = {"tx", "send", "TO", TOKENS},
                                .chain = request,
                                .run = fund,
                                .failure = "pays no test funds"};
    char *slash;

    (void)snprintf(path, sizeof path, "%s/" VT_DEVNET_FAUCET, net->dir);
    if (readlink(path, request, sizeof request - 1) < 0 || unlink(path) != 0) {
        return;
    }
    slash = strchr(request, '/');
    if (slash != NULL) {
        *slash = '\0';
        job.argument = slash + 1;
        vt_devnet_as_alice(dev, net, &job);
    }
}
