/* SPDX-License-Identifier: Apache-2.0
 *
 * strays.c - a transfer into a vault is a stray unless an event of a vault
 * explains it.
 *
 * Both are read from the transaction's receipt. With two answers of
 * eth_getLogs, an omitted event would turn a deposit into a stray as well.
 */
#include "strays.h"

#include <stdlib.h>
#include <string.h>

vt_status eth_add_log(struct eth_logs *logs, const struct eth_log *log,
                      struct vt_err *err)
{
    if (logs->count == logs->room) {
        const size_t room = 2 * logs->room + 16;
        struct eth_log *at = realloc(logs->at, room * sizeof *at);

        if (at == NULL) {
            return outside_fail(err, VT_E_NOMEM, "no memory for logs");
        }
        logs->at = at;
        logs->room = room;
    }
    logs->at[logs->count++] = *log;
    return VT_OK;
}

json_t *eth_scan_tokens(const struct vt_ad_scan *scan)
{
    const uint32_t count =
        VT_HAS(struct vt_ad_scan, scan, tokens) ? scan->tokens.count : 0;
    json_t *tokens = json_array();

    for (uint32_t i = 0; i < count && tokens != NULL; i++) {
        const struct vt_view *name = VT_AT(struct vt_view, scan->tokens, i);
        char text[ETH_ADDRESS_TEXT] = "";
        uint8_t address[ETH_ADDRESS];

        if (name->len == sizeof text - 1) {
            memcpy(text, name->ptr, name->len);
        }
        if (eth_read_data(text, address, sizeof address) &&
            json_array_append_new(
                tokens, eth_json_data(address, sizeof address)) != 0) {
            json_decref(tokens);
            tokens = NULL;
        }
    }
    return tokens;
}

static int is_same(const uint8_t *a, const uint8_t *b)
{
    return memcmp(a, b, ETH_ADDRESS) == 0;
}

static int compare_places(const void *left, const void *right)
{
    const struct eth_log *a = left;
    const struct eth_log *b = right;

    return a->height != b->height
               ? (a->height > b->height) - (a->height < b->height)
               : (a->index > b->index) - (a->index < b->index);
}

/* Lowers `rest` by an amount, down to zero. */
static void use_up(uint8_t rest[32], const uint8_t amount_be[32])
{
    int borrow = 0;

    for (size_t i = 32; i > 0; i--) {
        const int digit = rest[i - 1] - amount_be[i - 1] - borrow;

        rest[i - 1] = (uint8_t)digit;
        borrow = digit < 0;
    }
    if (borrow) {
        memset(rest, 0, 32);
    }
}

/* A deposit explains the transfers just before it that make up its amount, and
 * all of each, because a token may log more than arrives. */
static void explain_deposit(struct eth_log *logs, size_t at)
{
    const struct eth_log *deposit = &logs[at];
    uint8_t rest[32];

    memcpy(rest, deposit->amount_be, sizeof rest);
    for (size_t i = at; i > 0 && !eth_fits(rest, 0); i--) {
        struct eth_log *log = &logs[i - 1];

        if (!is_same(log->vault, deposit->vault)) {
            continue;
        }
        if (log->kind != VT_AD_STRAY) {
            break;
        }
        if (is_same(log->token, deposit->token)) {
            use_up(rest, log->amount_be);
            memset(log->amount_be, 0, sizeof log->amount_be);
        }
    }
}

/* A token may have a second address, which moves the same funds and has the
 * listed one log the transfer. The deposit is then the only stray. */
static void explain_unlisted(struct eth_log *logs, size_t at)
{
    const struct eth_log *deposit = &logs[at];

    for (size_t i = at; i > 0; i--) {
        struct eth_log *log = &logs[i - 1];

        if (is_same(log->vault, deposit->vault)) {
            if (log->kind == VT_AD_STRAY &&
                memcmp(log->amount_be, deposit->amount_be, 32) == 0) {
                memset(log->amount_be, 0, sizeof log->amount_be);
            }
            break;
        }
    }
}

/* A token may pass a sweep through other accounts, so its transfers count as
 * the vault's own up to that vault's next event. */
static void explain_payout(struct eth_log *logs, size_t count, size_t at)
{
    const struct eth_log *first = &logs[at];

    for (size_t i = at + 1; i < count; i++) {
        if (logs[i].kind == VT_AD_STRAY ||
            !is_same(logs[i].vault, first->from)) {
            continue;
        }
        for (size_t j = at; j < i && logs[i].kind == VT_AD_PAID; j++) {
            if (logs[j].kind == VT_AD_STRAY &&
                is_same(logs[j].token, first->token)) {
                memset(logs[j].amount_be, 0, sizeof logs[j].amount_be);
            }
        }
        break;
    }
    memset(logs[at].amount_be, 0, sizeof logs[at].amount_be);
}

struct search {
    const json_t *vaults, *tokens;
    struct eth_logs *logs;
    size_t own_count; /* the first of `logs`, which are in order */
};

/* The vaults' events, and the transfers of the tokens that concern a vault. */
static vt_status read_receipt(const struct search *s, const json_t *receipt,
                              const struct eth_log *transfer,
                              struct eth_logs *out, struct vt_err *err)
{
    const json_t *items = json_object_get(receipt, "logs");
    vt_status status = VT_OK;
    int has_transfer = 0;

    for (size_t i = 0; i < json_array_size(items) && status == VT_OK; i++) {
        const json_t *item = json_array_get(items, i);
        struct eth_log log = {0};

        if (eth_read_transfer(item, &log)
                ? eth_has_address(s->tokens, log.token) &&
                      !eth_fits(log.amount_be, 0) &&
                      (eth_has_address(s->vaults, log.vault) ||
                       eth_has_address(s->vaults, log.from))
                : eth_read_log(item, &log) &&
                      eth_has_address(s->vaults, log.vault)) {
            has_transfer |= compare_places(&log, transfer) == 0 &&
                            memcmp(log.block, transfer->block, 32) == 0;
            status = eth_add_log(out, &log, err);
        }
    }
    return status != VT_OK || has_transfer
               ? status
               : outside_fail(err, VT_E_IO,
                              "the outside node has no receipt that fits a "
                              "transfer to the vault; if that lasts, use a "
                              "node that answers eth_getTransactionReceipt or "
                              "eth_getBlockReceipts");
}

static vt_status keep_strays(const struct search *s, struct eth_logs *found,
                             struct vt_err *err)
{
    static const uint8_t ether[ETH_ADDRESS];
    vt_status status = VT_OK;

    for (size_t i = 0; i < found->count; i++) {
        const struct eth_log *log = &found->at[i];

        if (log->kind == VT_AD_STRAY) {
            if (eth_has_address(s->vaults, log->from)) {
                explain_payout(found->at, found->count, i);
            }
        } else if (s->own_count == 0 ||
                   bsearch(log, s->logs->at, s->own_count, sizeof *log,
                           compare_places) == NULL) {
            return eth_omitted(err, log->height, log->height);
        } else if (log->kind == VT_AD_DEPOSIT && !is_same(log->token, ether)) {
            if (eth_has_address(s->tokens, log->token)) {
                explain_deposit(found->at, i);
            } else {
                explain_unlisted(found->at, i);
            }
        }
    }
    for (size_t i = 0; i < found->count && status == VT_OK; i++) {
        const struct eth_log *log = &found->at[i];

        if (log->kind == VT_AD_STRAY && !eth_fits(log->amount_be, 0) &&
            eth_has_address(s->vaults, log->vault)) {
            status = eth_add_log(s->logs, log, err);
        }
    }
    return status;
}

static vt_status search_transaction(struct vt_ad *ad, const struct search *s,
                                    const struct eth_log *transfer,
                                    struct vt_err *err)
{
    struct eth_logs found = {0};
    json_t *receipt = NULL;
    vt_status status = eth_ask_receipt(ad, transfer, &receipt, err);

    if (status == VT_OK) {
        status = read_receipt(s, receipt, transfer, &found, err);
    }
    if (status == VT_OK) {
        status = keep_strays(s, &found, err);
    }
    json_decref(receipt);
    free(found.at);
    return status;
}

vt_status eth_add_strays(struct vt_ad *ad, const json_t *vaults,
                         const json_t *tokens, const struct eth_logs *transfers,
                         struct eth_logs *logs, struct vt_err *err)
{
    const struct search search = {vaults, tokens, logs, logs->count};
    vt_status status = VT_OK;

    for (size_t i = 0; i < transfers->count && status == VT_OK; i++) {
        const struct eth_log *transfer = &transfers->at[i];

        if (i == 0 ||
            memcmp(transfer[-1].transaction, transfer->transaction, 32) != 0) {
            status = search_transaction(ad, &search, transfer, err);
        }
    }
    if (logs->count > search.own_count) {
        qsort(logs->at, logs->count, sizeof *logs->at, compare_places);
    }
    return status;
}
