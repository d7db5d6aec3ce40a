/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_data_node.c - vtchain data-node: the nodes that keep hosted files.
 */
#include "modules/hosting/cli/data_nodes.h"

#include "base/bytes.h"
#include "cli/commands.h"
#include "cli/send.h"
#include "cli/tx.h"
#include "config/roles.h"
#include "identity/certs.h"
#include "modules/hosting/cli/files_inside.h"

/* ---- add ----------------------------------------------------------------- */

struct candidate {
    struct vt_cert_info info;
    struct vt_tx_participant binding;
    int is_bound;
    struct vt_amount lacking_fee;
};

static int find_account(struct vt_cli *cli, const char *certificate,
                        struct vt_address *out)
{
    const char *slash = strrchr(certificate, '/');
    char key[PATH_MAX];

    if (vt_cli_given(cli, "account")) {
        return vt_cli_address(cli, vt_cli_text(cli, "account"), out);
    }
    (void)snprintf(key, sizeof key, "%.*s/node.key",
                   slash == NULL ? 1 : (int)(slash - certificate),
                   slash == NULL ? "." : certificate);
    return vt_cli_signer_address(cli, key, out)
               ? 0
               : vt_cli_bad_input(cli,
                                  "%.800s cannot be read; give the address of "
                                  "the node's key with --account, as `vtchain "
                                  "data-node status` shows it there",
                                  key);
}

static int read_candidate(struct vt_cli *cli, const char *certificate,
                          struct candidate *c)
{
    struct vt_err err = VT_ERR_INIT;

    if (vt_cert_info_load(certificate, &c->info, &err) != VT_OK ||
        vt_cert_check_path(certificate, &err) != VT_OK) {
        return vt_cli_fail_err(cli, &err);
    }
    if ((c->info.roles & VT_ROLE_DATA) == 0) {
        return vt_cli_bad_input(cli,
                                "%.800s lacks the role data; issue another "
                                "certificate with --roles",
                                certificate);
    }
    (void)vt_hex_decode(c->info.id, strlen(c->info.id),
                        c->binding.certificate.b, VT_HASH_LEN);
    return find_account(cli, certificate, &c->binding.account);
}

/* Returns the fee for registering, less the account's balance. */
static struct vt_amount lacking_fee(struct vt_cli *cli,
                                    const struct vt_json *status,
                                    const struct vt_address *account)
{
    const uint32_t decimals =
        (uint32_t)vt_json_u64_or(status, "gas.decimals", 0);
    struct vt_amount lacking = {0, 0};
    struct vt_amount fee = {0, 0};
    struct vt_amount gas = {0, 0};
    SCOPED_JSON balance = NULL;

    (void)vt_cli_query(cli, "balance.get", &balance,
                       AS_ADDRESS("address", account),
                       AS_HASH("asset", &vt_asset_gas));
    (void)vt_json_get_amount(status, "gas.fee_min", decimals, &fee, NULL);
    (void)vt_json_get_amount(balance, "amount", decimals, &gas, NULL);
    (void)!vt_amount_sub(fee, gas, &lacking);
    return lacking;
}

static int send_steps(struct vt_cli *cli, struct vt_cli_key *registrar,
                      const struct candidate *c, int must_wait)
{
    const struct vt_tx_certificate record = {
        .state = VT_CERTIFICATE_GOOD,
        .id = c->binding.certificate,
        .not_after_ms =
            c->info.not_after_ms > 0 ? (uint64_t)c->info.not_after_ms : 0,
        .roles = c->info.roles,
        .name = vt_view_str(c->info.subject)};
    const struct vt_tx_transfer fee = {.to = c->binding.account,
                                       .asset = vt_asset_gas,
                                       .amount = c->lacking_fee};

    /* If it is recorded already, this fails and the binding still works. */
    if (!c->is_bound &&
        (vt_cli_send_step(cli, registrar, VT_TX_CERTIFICATE, &record, 0) != 0 ||
         vt_cli_send_step(cli, registrar, VT_TX_PARTICIPANT, &c->binding,
                          must_wait) != 0)) {
        return cli->exit_code;
    }
    return vt_amount_is_zero(fee.amount)
               ? 0
               : vt_cli_send_step(cli, registrar, VT_TX_TRANSFER, &fee,
                                  must_wait);
}

int vt_cli_data_node_add(struct vt_cli *cli, struct vt_cli_key *registrar,
                         const char *certificate, int must_wait)
{
    SCOPED_JSON bound = NULL;
    SCOPED_JSON status = NULL;
    struct candidate c = {.is_bound = 0};

    if (read_candidate(cli, certificate, &c) != 0 ||
        vt_cli_chain_status(cli, vt_cli_chain(cli), &status) != 0 ||
        vt_cli_look_up(cli, "certificates.participant", &bound,
                       AS_ADDRESS("account", &c.binding.account)) != 0) {
        return cli->exit_code;
    }
    c.is_bound = vt_json_text_is(bound, "certificate", c.info.id);
    /* The roles that contracts see stay as they are. */
    c.binding.roles = vt_view_str(vt_json_text_or(bound, "roles", "data"));
    c.lacking_fee = lacking_fee(cli, status, &c.binding.account);
    return cli->exit_code != 0 ? cli->exit_code
                               : send_steps(cli, registrar, &c, must_wait);
}

static int cmd_add(struct vt_cli *cli)
{
    struct vt_cli_hosting hosting;
    struct vt_cli_key key = {0};
    int code =
        vt_cli_given(cli, "account") && cli->arg_count > 1
            ? vt_cli_usage(cli, "--account goes with a single certificate")
            : vt_cli_hosting_ask(cli, &hosting);

    if (code == 0) {
        code = vt_cli_key_open(cli, vt_cli_text(cli, "key"), 0, &key);
    }
    for (size_t i = 0; i < cli->arg_count && code == 0; i++) {
        code = vt_cli_data_node_add(cli, &key, vt_cli_arg(cli, i), 1);
    }
    vt_cli_key_free(&key);
    return code != 0 ? code
                     : vt_cli_show_text(cli, "next",
                                        "certified; a node with [hosting] url "
                                        "now registers itself");
}

const struct vt_cli_command vt_cli_data_node_commands[] = {
    {.path = "data-node add",
     .summary = "allow nodes to keep hosted files",
     .details = "Sign with a registrar's key. For each node it records the "
                "certificate, binds the node's account to it, and sends that "
                "account the fee for its registration. Steps that are done "
                "already are skipped. Run it again for a renewed certificate.",
     .args = {{"CERTIFICATE", "a node's certificate with the role data",
               VT_ARG_MANY, VT_COMPLETE_FILE}},
     .options = {CHAIN, KEY, KEYS, PASSWORD_FILE,
                 STRING("account", "ADDRESS",
                        "the node's account; by default that of node.key "
                        "beside the certificate"),
                 REQUEST_ID, TIMEOUT, PLUGINS},
     .example = "vtchain data-node add nodes/node1/node.crt --key alice",
     .run = cmd_add,
     .flags = VT_CLI_NEEDS_NODE},
    {0}};
