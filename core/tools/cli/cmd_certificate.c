/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_certificate.c - nodes' certificates on a chain: recorded, revoked, shown.
 */
#include "base/bytes.h"
#include "base/items.h"
#include "cli/ca.h"
#include "cli/commands.h"
#include "cli/table.h"
#include "cli/tx.h"
#include "modules/certificates/certificates.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define ADDRESS_BYTES 96u

static int send_certificate(struct vt_cli *cli, uint8_t state, uint8_t reason)
{
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);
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
    code = vt_tx_certificate_encode(&p, &payload) == VT_OK
               ? vt_cli_tx_send(cli, VT_TX_CERTIFICATE, vt_buf_view(&payload))
               : vt_cli_no_memory(cli);
    vt_buf_fini(&payload);
    if (code == 0 && state == VT_CERTIFICATE_REVOKED &&
        vt_revocation_is_compromise(vt_cli_text(cli, "reason")) &&
        !vt_cli_flag(cli, "dry_run") && !vt_cli_given(cli, "unsigned")) {
        vt_cli_ca_report_compromise(cli, &info);
    }
    return code;
}

int vt_cmd_tx_certify(struct vt_cli *cli)
{
    return send_certificate(cli, VT_CERTIFICATE_GOOD, 0);
}

int vt_cmd_tx_revoke(struct vt_cli *cli)
{
    uint8_t reason = 0;

    (void)vt_revocation_number(vt_cli_text(cli, "reason"), &reason);
    return send_certificate(cli, VT_CERTIFICATE_REVOKED, reason);
}

int vt_cmd_chain_revocations(struct vt_cli *cli)
{
    static const struct vt_column columns[] = {
        {"NAME", "name", 0},
        {"HEIGHT", "height", 1},
        {"REASON", "reason", 0},
        {"CERTIFICATE", "certificate", 0},
        {"REGISTRAR", "registrar", 0}};
    struct vt_json_maker m;

    cli->chain = vt_cli_arg(cli, 0);
    vt_cli_chain_params(cli, &m);
    return vt_cli_show_list(cli, "chain.revocations", &m, columns,
                            sizeof columns / sizeof columns[0],
                            "no certificate is revoked");
}

/* ---- registrars ---------------------------------------------------------- */

static void print_addresses(const struct vt_json *list)
{
    char text[ADDRESS_BYTES];

    for (size_t i = 0; i < vt_json_count(list); i++) {
        (void)printf("%s\n",
                     vt_json_shown(vt_json_item(list, i), text, sizeof text));
    }
    if (vt_json_count(list) == 0) {
        (void)printf("nobody\n");
    }
}

int vt_cmd_registrars_show(struct vt_cli *cli)
{
    struct vt_json *answer = NULL;
    struct vt_json_maker m;
    const struct vt_json *wanted;
    int code;

    cli->chain = vt_cli_arg(cli, 0);
    vt_cli_chain_params(cli, &m);
    code = vt_cli_call(cli, "chain.registrars", &m, 0, &answer);
    if (code != 0) {
        return code;
    }
    if (cli->json) {
        return vt_cli_emit(cli, answer);
    }
    print_addresses(vt_json_at(answer, "registrars"));
    wanted = vt_json_at(answer, "proposed");
    if (!vt_json_is_null(wanted)) {
        (void)printf("\nproposed, %u agreed so far:\n",
                     (unsigned)vt_json_u64_or(wanted, "agreed", 0));
        print_addresses(vt_json_at(wanted, "registrars"));
    }
    vt_json_free(answer);
    return VT_EXIT_OK;
}

static int by_bytes(const void *a, const void *b)
{
    return memcmp(a, b, VT_ADDRESS_LEN);
}

/* "ADDRESS,ADDRESS", or "nobody". Returns 0 or an exit code. */
static int read_addresses(struct vt_cli *cli, const char *text,
                          struct vt_address *list, uint32_t *count)
{
    char address[ADDRESS_BYTES];
    const char *item;
    size_t len;
    int code = 0;

    if (strcmp(text, "nobody") == 0) {
        return 0;
    }
    while (code == 0 && (len = vt_item_next(&text, &item)) > 0) {
        if (*count == VT_REGISTRARS_MAX) {
            return vt_cli_fail(cli, VT_EXIT_BAD_INPUT, "bad_input",
                               "more than %u registrars", VT_REGISTRARS_MAX);
        }
        (void)snprintf(address, sizeof address, "%.*s", (int)len, item);
        code = vt_cli_address(cli, address, &list[(*count)++]);
    }
    if (code != 0) {
        return code;
    }
    if (*count == 0) { /* a variable of a script that is not set, say */
        return vt_cli_fail(cli, VT_EXIT_BAD_INPUT, "bad_input",
                           "no address: if there are to be none, say nobody");
    }
    qsort(list, *count, sizeof *list, by_bytes);
    for (uint32_t i = 1; i < *count && code == 0; i++) {
        if (vt_address_eq(&list[i - 1], &list[i])) {
            code = vt_cli_fail(cli, VT_EXIT_BAD_INPUT, "bad_input",
                               "an address is there twice");
        }
    }
    return code;
}

int vt_cmd_registrars_set(struct vt_cli *cli)
{
    struct vt_buf payload = VT_BUF_INIT(VT_REGISTRARS_BYTES);
    struct vt_address list[VT_REGISTRARS_MAX];
    struct vt_tx_registrars p = {0};
    int code;

    cli->chain = vt_cli_arg(cli, 0);
    code = read_addresses(cli, vt_cli_arg(cli, 1), list, &p.count);
    p.list = vt_view_of(list, p.count * sizeof *list);
    if (code == 0) {
        code =
            vt_tx_registrars_encode(&p, &payload) == VT_OK
                ? vt_cli_tx_send(cli, VT_TX_REGISTRARS, vt_buf_view(&payload))
                : vt_cli_no_memory(cli);
    }
    vt_buf_fini(&payload);
    return code;
}
