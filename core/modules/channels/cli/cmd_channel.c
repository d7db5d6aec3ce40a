/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_channel.c - who may receive a chain's data: read-policy show, read-policy
 * set.
 */
#include "base/bytes.h"
#include "base/text.h"
#include "base/typed.h"
#include "cli/commands.h"
#include "cli/hooks.h"
#include "cli/node.h"
#include "cli/table.h"
#include "cli/tx.h"
#include "modules/channels/channels.h"

#include <string.h>

static const char *const lists[VT_CHANNEL_LISTS] = {"organisations", "roles",
                                                    "certificates"};

/* Appends a name so that vt_typed_name reads it back. */
static void put_name(const char *name, struct vt_buf *out)
{
    char again[VT_CHANNEL_ORGANISATION_MAX + 1];
    const char *rest = name;
    const char *closing;

    if (vt_text_quote(vt_view_str(name), &closing) == 0 &&
        vt_typed_name(&rest, again, sizeof again, NULL) == VT_OK &&
        strcmp(again, name) == 0) {
        (void)vt_buf_printf(out, "%s", name);
        return;
    }
    (void)vt_buf_put_u8(out, '"');
    for (; *name != '\0'; name++) {
        (void)vt_buf_printf(out, "%s%c", *name == '"' ? "\"" : "", *name);
    }
    (void)vt_buf_put_u8(out, '"');
}

/* The names of an array with commas between. */
static void join(const struct vt_json *names, struct vt_buf *out)
{
    char text[VT_CHANNEL_ORGANISATION_MAX + 1];

    for (size_t i = 0; i < vt_json_count(names); i++) {
        (void)vt_buf_printf(out, "%s", i == 0 ? "" : ", ");
        put_name(vt_json_shown(vt_json_item(names, i), text, sizeof text), out);
    }
}

/* ---- read-policy show
 * -------------------------------------------------------- */

static void print_policy(const struct vt_json *policy)
{
    vt_json_show(policy, "access         {access}\n");
    for (int i = 0; i < VT_CHANNEL_LISTS; i++) {
        SCOPED_BUF names = VT_BUF_INIT(VT_CHANNEL_POLICY_MAX);

        join(vt_json_at(policy, lists[i]), &names);
        if (names.len > 0) {
            (void)printf("%-14s %s\n", lists[i], vt_buf_text(&names));
        }
    }
}

void vt_cli_print_channel(const struct vt_json *channel)
{
    const struct vt_json *proposed = vt_json_at(channel, "proposed");

    print_policy(channel);
    if (!vt_json_is_null(proposed)) {
        vt_json_show(proposed, "\nproposed, {agreed} agreed so far:\n");
        print_policy(proposed);
    }
}

/* ---- read-policy set
 * --------------------------------------------------------- */

/* What is not given stays as it is; an open channel has no lists. */
static int make_policy(struct vt_cli *cli, const struct vt_json *now,
                       struct vt_buf *payload)
{
    struct vt_buf names[VT_CHANNEL_LISTS];
    struct vt_channel_text text = {.is_listed = 0};
    struct vt_err err = VT_ERR_INIT;
    vt_status status;

    text.is_listed = vt_cli_given(cli, "access")
                         ? strcmp(vt_cli_text(cli, "access"), "listed") == 0
                         : vt_json_text_is(now, "access", "listed");
    for (int i = 0; i < VT_CHANNEL_LISTS; i++) {
        vt_buf_init(&names[i], VT_CHANNEL_POLICY_MAX);
        if (vt_cli_given(cli, lists[i])) {
            (void)vt_buf_printf(&names[i], "%s", vt_cli_text(cli, lists[i]));
        } else if (text.is_listed) {
            join(vt_json_at(now, lists[i]), &names[i]);
        }
        if (i == VT_CHANNEL_CERTIFICATES) {
            (void)vt_buf_printf(&names[i], ",%s", vt_cli_text(cli, "admit"));
        }
        text.names[i] = vt_buf_text(&names[i]);
    }
    status = vt_channel_from_text(&text, payload, &err);
    for (int i = 0; i < VT_CHANNEL_LISTS; i++) {
        vt_buf_fini(&names[i]);
    }
    return vt_cli_check(cli, status, &err);
}

static int vt_cmd_channel_set(struct vt_cli *cli)
{
    SCOPED_BUF payload = VT_BUF_INIT(VT_CHANNEL_POLICY_MAX);
    SCOPED_JSON now = vt_cli_ask_chain(cli, "chain.channel");
    const int code =
        now == NULL ? cli->exit_code : make_policy(cli, now, &payload);
    struct vt_err doubt = VT_ERR_INIT;

    /* Also with --json and --quiet: a split name grants access to others. */
    if (vt_typed_names_doubt(vt_cli_text(cli, "organisations"), &doubt)) {
        (void)fprintf(stderr, "vtchain: warning: --organisations: %s\n",
                      doubt.text);
    }
    return code != 0
               ? code
               : vt_cli_tx_send(cli, VT_TX_CHANNEL, vt_buf_view(&payload));
}

const struct vt_cli_command vt_cli_channel_commands[] = {
    {.path = "read-policy set",
     .summary = "change a chain's read access policy",
     .details =
         "Validators can always read the chain. Other nodes can if access is "
         "open, or if it is listed and their certificate is on the allowlist, "
         "by name or by organisation and role. Omitted options keep their "
         "values. The policy takes effect when enough governors have sent the "
         "same one; excluded peers then receive no more data of the chain.",
     .args = {CHAIN_ARG("CHAIN")},
     .options =
         {ENVELOPE,
          OPTION("access", VT_T_ENUM, 0, "open", "open|listed", "WHO",
                 VT_COMPLETE_NONE, "everyone, or only the allowlist"),
          STRING("organisations", "NAMES",
                 "allowed organisations, separated by commas; put a name that "
                 "has a comma in quotes"),
          STRING("roles", "NAMES",
                 "roles of which a certificate needs one; empty allows any"),
          STRING("certificates", "NAMES", "names of allowed certificates"),
          STRING("admit", "NAMES",
                 "names of certificates to add to the allowlist")},
     .example = "vtchain read-policy set trade --access listed "
                "--certificates node5,node6 --key alice --fee 0.001",
     .run = vt_cmd_channel_set,
     .flags = VT_CLI_NEEDS_NODE},
    {0}};
