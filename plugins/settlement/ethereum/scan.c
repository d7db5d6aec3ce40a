/* SPDX-License-Identifier: Apache-2.0
 *
 * scan.c - turns the logs of the vaults into events.
 *
 * eth_getLogs names blocks by height, so a scan reads the id of its last block
 * before and after everything else. That id commits to all earlier blocks.
 */
#include "scan.h"

#include "answer.h"
#include "payout.h"
#include "vault.h"

#include <stdlib.h>
#include <string.h>

#define DEPOSIT_ID (32 + ETH_ADDRESS + 4)

struct reading {
    const struct vt_ad_scan *scan;
    json_t *vaults;      /* the addresses of those that are genuine */
    uint8_t *is_genuine; /* for each vault of the scan */
    uint64_t end;
    uint8_t end_block[32];
    struct eth_log *logs;
    size_t count;
};

/* A false vault never got an address or a sweep. Failing because of it would
 * stop the network for good, even after the governors have named a better one.
 */
static vt_status choose_vaults(struct vt_ad *ad, struct reading *reading,
                               struct vt_err *err)
{
    reading->vaults = json_array();
    reading->is_genuine = calloc((size_t)reading->scan->vaults.count + 1, 1);
    if (reading->vaults == NULL || reading->is_genuine == NULL) {
        return outside_fail(err, VT_E_NOMEM, "no memory for a scan");
    }
    for (uint32_t i = 0; i < reading->scan->vaults.count; i++) {
        const struct vt_ad_vault *vault =
            VT_AT(struct vt_ad_vault, reading->scan->vaults, i);
        const vt_status status = eth_verify_vault(ad, vault, err);

        if (status == VT_E_INVALID) {
            continue;
        }
        if (status != VT_OK) {
            return status;
        }
        if (json_array_append_new(
                reading->vaults,
                eth_json_data(vault->locator.ptr, ETH_ADDRESS)) != 0) {
            return outside_fail(err, VT_E_NOMEM, "no memory for a scan");
        }
        reading->is_genuine[i] = 1;
    }
    return VT_OK;
}

static vt_status check_block(struct vt_ad *ad, uint64_t height,
                             const uint8_t expected[32], struct vt_err *err)
{
    uint8_t hash[32];
    const vt_status status = eth_ask_block(ad, height, hash, err);

    return status != VT_OK || memcmp(hash, expected, 32) == 0
               ? status
               : outside_fail(err, VT_E_IO,
                              "the outside chain was reorganised during a "
                              "scan, which will be repeated");
}

/* The order also rules out a repeated log, which would count twice. */
static int follows(const struct eth_log *log, const struct eth_log *before)
{
    return log->height != before->height
               ? log->height > before->height
               : log->index > before->index &&
                     memcmp(log->block, before->block, 32) == 0;
}

static vt_status parse_logs(struct reading *reading, const json_t *result,
                            struct vt_err *err)
{
    const size_t count = json_array_size(result);
    struct eth_log *logs = calloc(count + 1, sizeof *logs);
    int is_good = json_is_array(result);

    reading->logs = logs;
    if (logs == NULL) {
        return outside_fail(err, VT_E_NOMEM, "no memory for a scan");
    }
    for (size_t i = 0; i < count && is_good; i++) {
        is_good = eth_read_log(json_array_get(result, i), &logs[i]) &&
                  logs[i].height > reading->scan->height &&
                  logs[i].height <= reading->end &&
                  (i == 0 || follows(&logs[i], &logs[i - 1]));
    }
    reading->count = is_good ? count : 0;
    return is_good ? VT_OK : eth_malformed(err, "eth_getLogs");
}

/* Nodes limit the blocks, the results or the time of a request, and each says
 * so in its own way. So any failure halves the range, down to one block. */
static vt_status fetch_logs(struct vt_ad *ad, struct reading *reading,
                            struct vt_err *err)
{
    const uint64_t height = reading->scan->height;
    const uint64_t wanted = reading->scan->until - height;
    json_t *result = NULL;
    vt_status status = VT_OK;

    for (uint64_t span = wanted < ad->log_blocks ? wanted : ad->log_blocks;
         span > 0 && result == NULL; span /= 2) {
        reading->end = height + span;
        status = eth_ask_block(ad, reading->end, reading->end_block, err);
        /* The node has that block, so it knows every vault with logs in it. */
        if (status == VT_OK && reading->vaults == NULL) {
            status = choose_vaults(ad, reading, err);
        }
        /* An empty filter would match the logs of all contracts. */
        if (status != VT_OK || json_array_size(reading->vaults) == 0) {
            return status;
        }
        status =
            outside_call(&ad->rpc, "eth_getLogs",
                         json_pack("[{s:o, s:o, s:O}]", "fromBlock",
                                   eth_json_quantity(height + 1), "toBlock",
                                   eth_json_quantity(reading->end), "address",
                                   reading->vaults),
                         &result, err);
    }
    if (status == VT_OK) {
        status = parse_logs(reading, result, err);
    }
    json_decref(result);
    return status;
}

/* Confirms that the logs are of the history that ends in the last block, and
 * finds out whether that history still has the scan's first block. */
static vt_status check_history(struct vt_ad *ad, const struct reading *reading,
                               uint32_t *is_reorganised, struct vt_err *err)
{
    const struct vt_ad_scan *scan = reading->scan;
    const struct eth_log *logs = reading->logs;
    vt_status status = VT_OK;
    uint8_t hash[32];

    if (!eth_fits(scan->block, 0)) {
        status = eth_ask_block(ad, scan->height, hash, err);
        *is_reorganised = status == VT_OK && memcmp(hash, scan->block, 32) != 0;
    }
    for (size_t i = 0; i < reading->count && status == VT_OK; i++) {
        if (i == 0 || logs[i].height != logs[i - 1].height) {
            status = check_block(ad, logs[i].height, logs[i].block, err);
        }
    }
    return status == VT_OK
               ? check_block(ad, reading->end, reading->end_block, err)
               : status;
}

static int is_at(const struct vt_ad_vault *vault, const struct eth_log *log)
{
    return vault->locator.len == ETH_ADDRESS &&
           memcmp(vault->locator.ptr, log->vault, ETH_ADDRESS) == 0;
}

/* The chain books a deposit on the vault of its slot, so the funds must be in
 * that very vault. */
static int is_for_account(const struct reading *reading,
                          const struct eth_log *log)
{
    for (uint32_t i = 0; i < reading->scan->vaults.count; i++) {
        const struct vt_ad_vault *vault =
            VT_AT(struct vt_ad_vault, reading->scan->vaults, i);

        if (reading->is_genuine[i] && is_at(vault, log) &&
            log->subject > vault->first_slot &&
            log->subject - vault->first_slot < vault->slot_count) {
            return 1;
        }
    }
    return 0;
}

/* The signers of a retired vault must not settle another vault's payout. */
static const struct vt_ad_payout *payout_of(const struct vt_ad_scan *scan,
                                            const struct eth_log *log)
{
    for (uint32_t i = 0; i < scan->payouts.count; i++) {
        const struct vt_ad_payout *payout =
            VT_AT(struct vt_ad_payout, scan->payouts, i);

        if (payout->number == log->subject && is_at(payout->vault, log)) {
            return payout;
        }
    }
    return NULL;
}

/* After a restore, an undone payout may use up the number of a new one. The new
 * one has then failed, because the vault pays each number once. */
static vt_status check_payments(struct vt_ad *ad, const struct reading *reading,
                                struct vt_err *err)
{
    vt_status status = VT_OK;

    for (size_t i = 0; i < reading->count && status == VT_OK; i++) {
        struct eth_log *log = &reading->logs[i];
        const struct vt_ad_payout *payout =
            log->kind == VT_AD_PAID ? payout_of(reading->scan, log) : NULL;
        int is_other = 0;

        log->is_alone =
            (i == 0 || log[-1].height != log->height) &&
            (i + 1 == reading->count || log[1].height != log->height);
        if (payout != NULL) {
            status = eth_is_other_payout(ad, payout, log, &is_other, err);
        }
        if (is_other) {
            log->kind = VT_AD_FAILED;
            memset(log->amount_be, 0, sizeof log->amount_be);
        }
    }
    return status;
}

/* The transaction, the vault, and how many of the vault's deposits came earlier
 * in that transaction. A log's own index would change with its block. */
static void name_deposit(const struct eth_log *logs, size_t at,
                         uint8_t id[DEPOSIT_ID])
{
    uint32_t earlier = 0;

    for (size_t i = at; i > 0 && memcmp(logs[i - 1].transaction,
                                        logs[at].transaction, 32) == 0;
         i--) {
        earlier +=
            memcmp(logs[i - 1].vault, logs[at].vault, ETH_ADDRESS) == 0 &&
            logs[i - 1].kind == VT_AD_DEPOSIT;
    }
    memcpy(id, logs[at].transaction, 32);
    memcpy(id + 32, logs[at].vault, ETH_ADDRESS);
    for (size_t i = 0; i < 4; i++) {
        id[32 + ETH_ADDRESS + i] = (uint8_t)(earlier >> (24 - 8 * i));
    }
}

static vt_status report(const struct reading *reading, size_t at,
                        eth_put_event put, void *ctx)
{
    static const uint8_t ether[ETH_ADDRESS];
    const struct eth_log *log = &reading->logs[at];
    char token[ETH_ADDRESS_TEXT] = "";
    char reference[2 * 32 + 3];
    uint8_t id[DEPOSIT_ID];
    struct vt_ad_event event = {.size = VT_UPTO(struct vt_ad_event, id),
                                .kind = log->kind,
                                .token = token,
                                .reference = reference};

    memcpy(event.amount_be, log->amount_be, 32);
    eth_to_text(log->transaction, 32, reference);
    if (log->kind != VT_AD_DEPOSIT) {
        event.number = log->subject;
        return payout_of(reading->scan, log) != NULL ? put(ctx, &event) : VT_OK;
    }
    if (memcmp(log->token, ether, ETH_ADDRESS) != 0) {
        eth_to_text(log->token, ETH_ADDRESS, token);
    }
    name_deposit(reading->logs, at, id);
    event.slot = (uint32_t)log->subject;
    event.id = (struct vt_view){id, sizeof id};
    return is_for_account(reading, log) ? put(ctx, &event) : VT_OK;
}

vt_status eth_scan(struct vt_ad *ad, const struct vt_ad_scan *scan,
                   eth_put_event put, void *ctx, struct vt_ad_scanned *out,
                   struct vt_err *err)
{
    struct reading reading = {.scan = scan};
    vt_status status = scan->until > scan->height
                           ? eth_check_network(ad, err)
                           : outside_fail(err, VT_E_INVALID,
                                          "a scan needs at least one block");

    out->is_reorganised = 0;
    ad->is_after_restore |= VT_HAS(struct vt_ad_scan, scan, is_after_restore) &&
                            scan->is_after_restore != 0;
    if (status == VT_OK) {
        status = fetch_logs(ad, &reading, err);
    }
    if (status == VT_OK) {
        status = check_payments(ad, &reading, err);
    }
    if (status == VT_OK) {
        status = check_history(ad, &reading, &out->is_reorganised, err);
    }
    for (size_t i = 0;
         i < reading.count && status == VT_OK && !out->is_reorganised; i++) {
        status = report(&reading, i, put, ctx);
    }
    out->height = out->is_reorganised ? scan->height : reading.end;
    memcpy(out->block, out->is_reorganised ? scan->block : reading.end_block,
           32);
    json_decref(reading.vaults);
    free(reading.is_genuine);
    free(reading.logs);
    return status;
}
