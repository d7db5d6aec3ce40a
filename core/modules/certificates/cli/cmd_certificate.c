/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_certificate.c - nodes' certificates on a chain: recorded, revoked, shown.
 */
#include "base/bytes.h"
#include "cli/ca/ca.h"
#include "cli/commands.h"
#include "cli/common.h"
#include "cli/hooks.h"
#include "cli/request_id.h"
#include "cli/send.h"
#include "cli/table.h"
#include "cli/tx.h"
#include "modules/certificates/certificates.h"

#include <stdio.h>
#include <string.h>

static int send_certificate(struct vt_cli *cli, uint8_t state, uint8_t reason)
{
    struct vt_tx_certificate p = {.state = state, .reason = reason};
    struct vt_err err = VT_ERR_INIT;
    struct vt_cert_info info;
    int code;

    if (vt_cert_info_load(vt_cli_arg(cli, 0), &info, &err) != VT_OK ||
        vt_cert_check_path(vt_cli_arg(cli, 0), &err) != VT_OK) {
        return vt_cli_fail_err(cli, &err);
    }
    (void)vt_hex_decode(info.id, strlen(info.id), p.id.b, sizeof p.id.b);
    p.not_after_ms = info.not_after_ms > 0 ? (uint64_t)info.not_after_ms : 0;
    p.roles = info.roles;
    p.name = vt_view_str(info.subject);
    code = vt_cli_send(cli, VT_TX_CERTIFICATE, &p);
    if (code == 0 && state == VT_CERTIFICATE_REVOKED &&
        vt_revocation_is_compromise(vt_cli_text(cli, "reason")) &&
        !vt_cli_flag(cli, "dry_run") && !vt_cli_given(cli, "unsigned")) {
        vt_cli_ca_report_compromise(cli, &info);
    }
    return code;
}

static int vt_cmd_tx_certify(struct vt_cli *cli)
{
    return send_certificate(cli, VT_CERTIFICATE_GOOD, 0);
}

static int vt_cmd_tx_revoke(struct vt_cli *cli)
{
    uint8_t reason = 0;

    (void)vt_revocation_number(vt_cli_text(cli, "reason"), &reason);
    return send_certificate(cli, VT_CERTIFICATE_REVOKED, reason);
}

int vt_cli_read_certificate(struct vt_cli_form *form, const char *text,
                            void *out)
{
    struct vt_err err = VT_ERR_INIT;
    struct vt_cert_info info;

    if (vt_read_id(text, out)) {
        return 0;
    }
    if (vt_cert_info_load(text, &info, &err) != VT_OK) {
        return vt_cli_fail_err(form->cli, &err);
    }
    (void)vt_read_id(info.id, out);
    return 0;
}

/* The new certificate replaces the old one, so without --publisher it would
 * suspend the account's applications. */
int vt_cli_read_publisher(struct vt_cli_form *form, const char *, void *)
{
    struct vt_tx_enrollment *p = form->record;
    struct vt_cli *cli = form->cli;
    struct vt_tx_enrollment first;
    SCOPED_JSON answer = NULL;

    if (p->publisher) {
        return 0;
    }
    if (vt_cli_request_first(cli, VT_CLI_MAIN_STEP, VT_TX_ENROLLMENT, &first)) {
        p->publisher = first.publisher;
        return 0;
    }
    if (vt_cli_query(cli, "permissions.get", &answer,
                     AS_ADDRESS("address", &p->account)) != 0) {
        vt_cli_forget_error(cli);
        (void)fputs("warning: this node does not tell whether the account is a "
                    "publisher; without --publisher, its applications stop\n",
                    stderr);
    } else if (vt_json_bool_or(answer, "account.publisher", 0) &&
               vt_json_text_is(answer, "account.status", "valid")) {
        p->publisher = 1;
        /* Only the node vouches for this right, so --quiet must not hide it. */
        (void)fputs("warning: the account stays a publisher, so its "
                    "applications go on; `vtchain certificates revoke` ends "
                    "that\n",
                    stderr);
    }
    return 0;
}

/* ---- registrars ---------------------------------------------------------- */

static void print_addresses(const struct vt_json *list)
{
    VT_JSON_FOR (address, list) {
        vt_json_show(address, "{}\n");
    }
    if (vt_json_count(list) == 0) {
        (void)printf("nobody\n");
    }
}

void vt_cli_print_registrars(const struct vt_json *answer)
{
    const struct vt_json *wanted = vt_json_at(answer, "proposed");

    print_addresses(vt_json_at(answer, "registrars"));
    if (!vt_json_is_null(wanted)) {
        vt_json_show(wanted, "\nproposed, {agreed} agreed so far:\n");
        print_addresses(vt_json_at(wanted, "registrars"));
    }
}

const struct vt_cli_command vt_cli_certificate_commands[] = {
    {.path = "tx certify",
     .summary = "record a node's certificate on the main chain",
     .details = "Sign with the key of one of the chain's [registrars]. From "
                "then on, only that registrar can revoke the certificate.",
     .args = {FILE_ARG("FILE", "the node's certificate, PEM or DER")},
     .options = {TX_OPTIONS},
     .example = "vtchain tx certify nodes/node1/node.crt --key alice",
     .run = vt_cmd_tx_certify,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "tx revoke",
     .summary = "permanently revoke a node's certificate on the main chain",
     .details = "Sign with the key of one of the chain's [registrars]. Once "
                "the block is final, all nodes close the peer connections that "
                "use the certificate and refuse new ones. The node's other "
                "certificates stay valid. With keyCompromise, the CA in --ca "
                "is told not to certify the key again.",
     .args = {FILE_ARG("FILE", "the node's certificate, PEM or DER")},
     .options = {TX_OPTIONS, CA,
                 OPTION("reason", VT_T_ENUM, 0, "unspecified",
                        "unspecified|keyCompromise|affiliationChanged|"
                        "superseded|cessationOfOperation",
                        "REASON", VT_COMPLETE_NONE,
                        "revocation reason of RFC 5280")},
     .example = "vtchain tx revoke nodes/node1/node.crt --key alice --reason "
                "keyCompromise",
     .run = vt_cmd_tx_revoke,
     .flags = VT_CLI_NEEDS_NODE},
    {0}};
