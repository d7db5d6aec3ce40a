/* SPDX-License-Identifier: Apache-2.0
 *
 * tx_request_id.c - the option --request-id of the commands that send.
 */
#include "base/bytes.h"
#include "cli/tx.h"
#include "ledger/describe.h"
#include "net/loop.h"

#define KEY_MAX 256u

int vt_cli_request_id_check(struct vt_cli *cli)
{
    const size_t len = strlen(vt_cli_text(cli, "request_id"));

    if (!vt_cli_given(cli, "request_id")) {
        return vt_cli_given(cli, "request_expiry")
                   ? vt_cli_usage(cli, "--request-expiry needs --request-id")
                   : 0;
    }
    if (len == 0 || len > KEY_MAX) {
        return vt_cli_usage(cli,
                            "--request-id has %zu bytes; give a key of 1 to "
                            "%u, such as an order number",
                            len, KEY_MAX);
    }
    if (vt_cli_given(cli, "nonce") || vt_cli_given(cli, "valid_for")) {
        return vt_cli_usage(cli, "--request-id replaces --nonce and "
                                 "--valid-for; use --request-expiry to limit "
                                 "the time");
    }
    if (vt_options_index(cli->options, "add_to") >= 0 &&
        vt_cli_given(cli, "add_to")) {
        return vt_cli_usage(cli, "give --request-id to `tx compound`, which "
                                 "sends the file of --add-to");
    }
    return 0;
}

static struct vt_hash request_id(const struct vt_cli *cli)
{
    struct vt_hash id;

    vt_request_id_of_key(vt_view_str(vt_cli_text(cli, "request_id")), &id);
    return id;
}

void vt_cli_request_id_apply(const struct vt_cli *cli, struct vt_tx *tx)
{
    tx->version = VT_TX_VERSION_3;
    tx->guard = VT_GUARD_REQUEST_KEY;
    tx->request_id = request_id(cli);
    tx->expires_ms = (uint64_t)vt_clock_wall_ms() +
                     vt_cli_u64(cli, "request_expiry") / 1000000;
}

int vt_cli_request_id_is_used(struct vt_cli *cli, const char *chain)
{
    struct vt_json *answer = NULL;
    struct vt_address sender;
    struct vt_json_maker m;
    const struct vt_describe d = {.json = &m};
    int is_used;

    if (vt_options_index(cli->options, "request_id") < 0 ||
        !vt_cli_given(cli, "request_id") ||
        !vt_cli_signer_address(cli, vt_cli_text(cli, "key"), &sender)) {
        return 0;
    }
    vt_cli_params(chain, &m);
    vt_describe_address(&d, "sender", sender);
    vt_describe_hash(&d, "id", request_id(cli));
    if (vt_cli_call(cli, "ledger.request", &m, 0, &answer) != 0) {
        vt_cli_forget_error(cli); /* The next call reports it. */
    }
    is_used = vt_json_at(answer, "value.tx") != NULL;
    vt_json_free(answer);
    return is_used;
}
