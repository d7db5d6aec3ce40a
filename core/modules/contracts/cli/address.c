/* SPDX-License-Identifier: Apache-2.0
 *
 * address.c - keeps the address of a folder's last deployment in
 * DIR/build/CHAIN_ID.address. The id tells apart the chains of two networks,
 * which often have the same name.
 */
#include "base/bech32.h"
#include "base/bytes.h"
#include "base/text.h"
#include "cli/hooks.h"
#include "cli/node.h"
#include "cli/request_id.h"
#include "modules/contracts/cli/commands.h"
#include "modules/contracts/cli/sdk.h"
#include "wire/tx.h"

#include <unistd.h>

static int is_project(const char *dir)
{
    char path[PATH_MAX];

    return snprintf(path, sizeof path, "%s/contract.ini", dir) < PATH_MAX &&
           access(path, F_OK) == 0;
}

static int find_file(struct vt_cli *cli, const char *dir, char out[PATH_MAX])
{
    struct vt_hash id;
    char hex[2 * VT_HASH_LEN + 1];
    char name[sizeof hex + 16];

    if (vt_cli_chain_id(cli, vt_cli_chain(cli), &id) != 0) {
        return cli->exit_code;
    }
    vt_hex_encode(id.b, VT_HASH_LEN, hex);
    (void)snprintf(name, sizeof name, "build/%s.address", hex);
    return vt_sdk_path(cli, out, dir, name);
}

void vt_cli_remember_contract(struct vt_cli *cli, const char *dir,
                              const char *address)
{
    SCOPED_BUF text = VT_BUF_INIT(2 * (size_t)VT_BECH32_TEXT_MAX);
    struct vt_err err = VT_ERR_INIT;
    char path[PATH_MAX];

    if (is_project(dir) && find_file(cli, dir, path) == 0) {
        (void)vt_buf_printf(&text, "%s\n", address);
        if (vt_file_replace(path, &text, 0666, &err) != VT_OK) {
            vt_cli_note(cli, "the address is not remembered: %s", err.text);
        }
    }
}

/* Gives "" for a folder that was not deployed. */
static int read_address(struct vt_cli *cli, const char *dir,
                        char out[VT_BECH32_TEXT_MAX])
{
    SCOPED_BUF text = VT_BUF_INIT(PATH_MAX);
    char path[PATH_MAX];

    if (find_file(cli, dir, path) != 0) {
        return cli->exit_code;
    }
    (void)vt_text_read(path, 0, &text, NULL);
    (void)vt_text_fold(vt_buf_view(&text), out, VT_BECH32_TEXT_MAX);
    out[strcspn(out, " ")] = '\0';
    return 0;
}

int vt_cli_check_redeployment(struct vt_cli *cli)
{
    const char *dir = vt_cli_arg(cli, 0);
    char address[VT_BECH32_TEXT_MAX] = "";

    if (is_project(dir) && read_address(cli, dir, address) != 0) {
        return cli->exit_code;
    }
    return address[0] == '\0' ||
                   vt_cli_request_id_is_used(cli, vt_cli_chain(cli))
               ? 0
               : vt_cli_announce_replacement(
                     cli,
                     "%.200s is deployed as %s; a second contract starts "
                     "without its data, and takes its place for this folder",
                     dir, address);
}

int vt_cli_recall_contract(struct vt_cli *cli)
{
    static char address[VT_BECH32_TEXT_MAX];
    const char *dir = vt_cli_arg(cli, 0);
    struct vt_address parsed;

    if (vt_address_read(dir, &parsed, NULL) == VT_OK || !is_project(dir)) {
        return 0;
    }
    if (read_address(cli, dir, address) != 0) {
        return cli->exit_code;
    }
    if (address[0] == '\0') {
        return vt_cli_bad_input(cli,
                                "%s was not deployed to this chain %s: run "
                                "`vtchain contract deploy %s`, or give an "
                                "address",
                                dir, vt_cli_chain(cli), dir);
    }
    cli->args[0] = address;
    return 0;
}

int vt_cli_read_contract(struct vt_cli_form *form, const char *text, void *out)
{
    (void)
        text; /* It is the first argument, which a folder's address replaces. */
    return vt_cli_recall_contract(form->cli) != 0
               ? form->cli->exit_code
               : vt_cli_address(form->cli, vt_cli_arg(form->cli, 0), out);
}
