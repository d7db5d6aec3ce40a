/* SPDX-License-Identifier: Apache-2.0
 *
 * vault_args.c - reads a threshold and a list of operators.
 */
#include "modules/custody/cli/vault_args.h"

#include "base/bech32.h"
#include "base/bytes.h"

#include <stdlib.h>

int vt_read_hex(const char *text, uint8_t *bytes, size_t max,
                struct vt_view *out)
{
    const char *digits = strncmp(text, "0x", 2) == 0 ? text + 2 : text;
    const size_t count = strlen(digits);

    *out = vt_view_of(bytes, count / 2);
    return out->len >= 1 && out->len <= max &&
           vt_hex_decode(digits, count, bytes, out->len) == 0;
}

static int read_operator(struct vt_cli *cli, const char *text, uint8_t *key,
                         struct vt_vault_operator *out)
{
    const char *colon = strchr(text, ':');
    char account[VT_BECH32_TEXT_MAX];

    if (colon == NULL || !vt_trim_copy(text, colon, account, sizeof account) ||
        !vt_read_hex(colon + 1, key, VT_OUTSIDE_KEY_MAX, &out->key)) {
        return vt_cli_bad_input(cli,
                                "operator '%.60s': write ACCOUNT:KEY, as "
                                "`vtchain settlement key` prints it",
                                text);
    }
    return vt_cli_address(cli, account, &out->account);
}

static int by_account(const void *a, const void *b)
{
    return memcmp(&((const struct vt_vault_operator *)a)->account,
                  &((const struct vt_vault_operator *)b)->account,
                  sizeof(struct vt_address));
}

int vt_cli_vault_args(struct vt_cli *cli, struct vt_cli_vault_args *out)
{
    const size_t count = cli->arg_count - 2;
    struct vt_tx_custody_vault *terms = &out->terms;
    uint64_t threshold = 0;
    int code = vt_cli_number(cli, "threshold", vt_cli_arg(cli, 1),
                             VT_OPERATORS_MAX, &threshold);

    if (code == 0 &&
        (threshold < 2 || threshold > count || count > VT_OPERATORS_MAX)) {
        code = vt_cli_bad_input(cli,
                                "a vault has 2 to %u operators, and its "
                                "threshold lies between 2 and their number",
                                VT_OPERATORS_MAX);
    }
    *terms = (struct vt_tx_custody_vault){.threshold = (uint8_t)threshold};
    for (uint32_t i = 0; code == 0 && i < count; i++) {
        code = read_operator(cli, vt_cli_arg(cli, 2 + i), out->keys[i],
                             &terms->operators[terms->operator_count++]);
    }
    qsort(terms->operators, terms->operator_count, sizeof *terms->operators,
          by_account);
    return code;
}
