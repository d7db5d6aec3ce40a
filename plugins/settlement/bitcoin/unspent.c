/* SPDX-License-Identifier: Apache-2.0
 *
 * unspent.c - lists a vault's coins with scantxoutset.
 */
#include "unspent.h"

#include <stdio.h>
#include <string.h>
#include <time.h>

#define METHOD "scantxoutset"
/* Each request reads the whole set. This many scripts take 16 MB, which is half
 * of what a node accepts. */
#define SCRIPTS_MAX 200000u
#define COINBASE_MATURITY 100
#define TRIES 20u
#define PAUSE_NS 100000000L
#define RPC_SCAN_IN_PROGRESS (-8)

/* Returns the descriptors of the table's entries from *at on, and moves *at. */
static json_t *describe(const struct btc_slots *slots, size_t *at)
{
    json_t *list = json_array();

    for (; list != NULL && *at < slots->capacity; ++*at) {
        char program[65];
        char text[80];

        if (slots->table[*at].vault == 0) {
            continue;
        }
        if (json_array_size(list) == SCRIPTS_MAX) {
            break;
        }
        outside_to_hex(slots->table[*at].program, 32, program);
        (void)snprintf(text, sizeof text, "raw(0020%s)", program);
        if (json_array_append_new(list, json_string(text)) != 0) {
            json_decref(list);
            list = NULL;
        }
    }
    return list;
}

/* A node runs one scan at a time. Another operator's is never aborted. */
static vt_status ask(const struct btc_scan *scan, json_t *list, json_t **answer)
{
    for (uint32_t i = 0; i < TRIES; i++) {
        const vt_status status = btc_node_call(
            scan->node, METHOD, json_pack("[s, O]", "start", list), answer,
            scan->err);

        if (btc_node_lacks_method(scan->node)) {
            return outside_fail(scan->err, VT_E_DENIED,
                                "the outside node does not allow " METHOD
                                "; add it to the node's rpcwhitelist");
        }
        if (scan->node->rpc.code != RPC_SCAN_IN_PROGRESS) {
            return status;
        }
        (void)nanosleep(&(struct timespec){0, PAUSE_NS}, NULL);
    }
    return outside_fail(scan->err, VT_E_STATE,
                        "the outside node is busy with another " METHOD
                        "; the vault's coins are listed later");
}

/* Splitting off the whole coins keeps this exact wherever the double is. */
static uint64_t units_of(double coins)
{
    const uint64_t whole = (uint64_t)coins;

    return whole * 100000000 +
           ((uint64_t)((coins - (double)whole) * 2e8) + 1) / 2;
}

static vt_status report_coin(const struct btc_scan *scan, json_t *row,
                             json_int_t tip)
{
    struct btc_output_state state = {0, 0, 0};
    const struct btc_slot *slot = NULL;
    const char *txid_hex = NULL;
    const char *script_hex = NULL;
    json_int_t index = 0;
    json_int_t height = 0;
    double coins = 0;
    uint8_t script[34];
    uint8_t txid[32];
    vt_status status = VT_OK;

    if (json_unpack(row, "{s:s, s:I, s:s, s:F, s:I}", "txid", &txid_hex, "vout",
                    &index, "scriptPubKey", &script_hex, "amount", &coins,
                    "height", &height) == 0 &&
        outside_from_hex(script_hex, script, sizeof script)) {
        slot = btc_slots_find(scan->slots,
                              (struct vt_view){script, sizeof script});
    }
    if (slot == NULL || !outside_from_hex(txid_hex, txid, 32) || index < 0 ||
        index > UINT32_MAX || height < 0 || coins < 0 || coins > 9e7) {
        return btc_node_malformed(METHOD, scan->err);
    }
    /* A payout with a young coinbase output would be refused. Only newer nodes
     * tell those apart in this answer. */
    if (tip - height < COINBASE_MATURITY &&
        !json_is_false(json_object_get(row, "coinbase"))) {
        status = btc_node_output(scan->node, txid, (uint64_t)index, &state,
                                 scan->err);
    }
    return status != VT_OK || state.is_coinbase || units_of(coins) == 0
               ? status
               : btc_report(scan, txid, (uint64_t)index, units_of(coins),
                            (struct vt_ad_event){.kind = VT_AD_DEPOSIT,
                                                 .slot = slot->slot,
                                                 .height = (uint64_t)height});
}

static vt_status report_coins(const struct btc_scan *scan, json_t *answer)
{
    const json_t *rows = json_object_get(answer, "unspents");
    const json_int_t tip =
        json_integer_value(json_object_get(answer, "height"));
    vt_status status = VT_OK;

    if (!json_is_array(rows) || tip < 0) {
        return btc_node_malformed(METHOD, scan->err);
    }
    if (!json_is_true(json_object_get(answer, "success"))) {
        return outside_fail(scan->err, VT_E_IO,
                            "the outside node's " METHOD " was aborted; the "
                            "vault's coins are listed later");
    }
    for (size_t i = 0; i < json_array_size(rows) && status == VT_OK; i++) {
        status = report_coin(scan, json_array_get(rows, i), tip);
    }
    return status;
}

vt_status btc_unspent(const struct btc_scan *scan,
                      const struct vt_ad_vault *vault)
{
    struct btc_vault checked;
    size_t at = 0;
    vt_status status = btc_vault_read(scan->curve, vault, &checked, scan->err);

    if (status == VT_OK) {
        status = btc_slots_update(scan->slots, scan->curve,
                                  (struct vt_tab){vault, 1, sizeof *vault},
                                  scan->err);
    }
    while (status == VT_OK && at < scan->slots->capacity) {
        json_t *list = describe(scan->slots, &at);
        json_t *answer = NULL;

        status = ask(scan, list, &answer);
        if (status == VT_OK) {
            status = report_coins(scan, answer);
        }
        json_decref(list);
        json_decref(answer);
    }
    return status;
}
