/* SPDX-License-Identifier: Apache-2.0
 *
 * tx_words.c - shows a decoded transaction. No node is asked, so that no node
 * can mislead a signer; without the genesis file, amounts are in smallest
 * units.
 */
#include "base/bytes.h"
#include "base/utc.h"
#include "cli/table.h"
#include "cli/tx.h"
#include "ledger/describe.h"
#include "net/loop.h"

#include <string.h>

/* Returns NULL for a member that tells a reader nothing. */
static const char *label_of(const char *key)
{
    static const char *const labels[][2] = {
        {"sender", "from"},   {"valid_until", "until"},
        {"gas_limit", "gas"}, {"fee_units", "fee"},
        {"id", NULL},         {"scheme", NULL},
        {"public_key", NULL}, {"signature", NULL},
        {"size_bytes", NULL}};

    for (size_t i = 0; i < sizeof labels / sizeof *labels; i++) {
        if (strcmp(key, labels[i][0]) == 0) {
            return labels[i][1];
        }
    }
    return key;
}

static void print_units(const struct vt_json *tx, FILE *to)
{
    struct vt_hash asset = {{0}};

    (void)vt_json_get_hash(tx, "asset", &asset, NULL);
    (void)fprintf(to, "  pays    %s smallest units of %s\n",
                  vt_json_text_or(tx, "units", ""),
                  vt_hash_eq(&asset, &vt_asset_token) ? "the chain's token"
                  : vt_hash_eq(&asset, &vt_asset_gas) ? "the gas asset"
                                                      : "that asset");
}

void vt_cli_tx_members(const struct vt_json *tx, FILE *to)
{
    struct vt_buf json = VT_BUF_INIT(8 * (size_t)VT_TX_MAX);
    char expiry[VT_UTC_SIZE];

    for (size_t i = 0; i < vt_json_count(tx); i++) {
        const char *key;
        const struct vt_json *value = vt_json_member(tx, i, &key);
        const char *text = vt_json_text_or(value, "", NULL);

        /* Nothing is shortened, and a line break stays escaped. */
        if (text == NULL || strchr(text, '\n') != NULL) {
            vt_buf_clear(&json);
            (void)vt_json_print(value, 0, &json);
            text = vt_buf_text(&json);
        }
        if (vt_json_at(tx, "request_id") != NULL &&
            (strcmp(key, "nonce") == 0 || strcmp(key, "valid_until") == 0)) {
            continue;
        }
        if (strcmp(key, "units") == 0) {
            print_units(tx, to);
        } else if (strcmp(key, "request_expires_ms") == 0 &&
                   vt_utc_format(
                       (int64_t)vt_json_u64_or(tx, key, UINT64_MAX >> 1), 'T',
                       expiry)[0] != '\0') {
            (void)fprintf(to, "  expires %s\n", expiry);
        } else if (label_of(key) != NULL && text[0] != '\0') {
            (void)fprintf(to, "  %-7s %s%s\n", label_of(key), text,
                          strstr(key, "_units") != NULL ? " smallest units"
                                                        : "");
        }
    }
    vt_buf_fini(&json);
}

void vt_cli_tx_tell(const struct vt_cli *cli, const struct vt_tx *tx)
{
    char chain[2 * VT_HASH_LEN + 1];
    struct vt_json_maker m;
    struct vt_json *made = NULL;

    vt_json_begin(&m);
    vt_describe_tx(&(struct vt_describe){.json = &m}, "tx", tx);
    if (vt_json_end(&m, &made) == VT_OK && !cli->json && !cli->quiet) {
        vt_hex_encode(tx->chain_id.b, VT_HASH_LEN, chain);
        vt_cli_note(cli, "you sign a transaction of kind %s for chain %s",
                    vt_json_text_or(made, "tx.kind", "unknown"), chain);
        vt_cli_tx_members(vt_json_at(made, "tx"), stderr);
    }
    if (vt_tx_has_request_id(tx) &&
        tx->expires_ms < (uint64_t)vt_clock_wall_ms()) {
        vt_cli_note(cli, "warning: by this machine's clock the transaction has "
                         "expired, so the chain will refuse it; ask for a new "
                         "one with a longer --request-expiry");
    }
    vt_json_free(made);
}
