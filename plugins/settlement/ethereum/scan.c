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
#include "strays.h"
#include "vault.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#define DEPOSIT_ID (32 + ETH_ADDRESS + 4)
/* After so many full ranges without a refusal, a longer one is tried. */
#define PROBE_AFTER 32u
/* How far a vault's newest block may be from the node's, on the same chain. */
#define LAG_MAX 64u

struct reading {
    const struct vt_ad_scan *scan;
    json_t *vaults; /* the addresses of those that are genuine */
    json_t *topics; /* the same, as the recipients of transfers */
    json_t *tokens;
    enum eth_vault_kind *kinds; /* for each vault of the scan */
    uint64_t end;
    uint8_t end_block[32];
    struct eth_logs logs, transfers;
};

/* A false vault never got an address or a sweep. Failing because of it would
 * stop the network for good, even after the governors have named a better one.
 */
static vt_status choose_vaults(struct vt_ad *ad, struct reading *reading,
                               struct vt_err *err)
{
    reading->vaults = json_array();
    reading->topics = json_array();
    reading->tokens = eth_scan_tokens(reading->scan);
    reading->kinds =
        calloc((size_t)reading->scan->vaults.count + 1, sizeof *reading->kinds);
    if (reading->vaults == NULL || reading->tokens == NULL ||
        reading->kinds == NULL) {
        return outside_fail(err, VT_E_NOMEM, "no memory for a scan");
    }
    for (uint32_t i = 0; i < reading->scan->vaults.count; i++) {
        const struct vt_ad_vault *vault =
            VT_AT(struct vt_ad_vault, reading->scan->vaults, i);
        const vt_status status =
            eth_identify_vault(ad, vault, &reading->kinds[i], err);
        uint8_t word[ETH_WORD] = {0};

        if (status == VT_E_INVALID) {
            continue;
        }
        if (status != VT_OK) {
            return status;
        }
        memcpy(word + ETH_WORD - ETH_ADDRESS, vault->locator.ptr, ETH_ADDRESS);
        if (json_array_append_new(reading->topics,
                                  eth_json_data(word, sizeof word)) != 0 ||
            json_array_append_new(
                reading->vaults,
                eth_json_data(vault->locator.ptr, ETH_ADDRESS)) != 0) {
            return outside_fail(err, VT_E_NOMEM, "no memory for a scan");
        }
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

/* Of the transfers, it keeps those that could be strays. */
static vt_status parse_logs(struct reading *reading, const json_t *result,
                            int are_transfers, struct vt_err *err)
{
    struct eth_logs *logs =
        are_transfers ? &reading->transfers : &reading->logs;
    vt_status status = VT_OK;

    for (size_t i = 0; i < json_array_size(result) && status == VT_OK; i++) {
        const json_t *item = json_array_get(result, i);
        struct eth_log log = {0};

        if (are_transfers &&
            (!eth_read_transfer(item, &log) || eth_fits(log.amount_be, 0))) {
            continue;
        }
        status = (are_transfers || eth_read_log(item, &log)) &&
                         log.height > reading->scan->height &&
                         log.height <= reading->end &&
                         (logs->count == 0 ||
                          follows(&log, &logs->at[logs->count - 1]))
                     ? eth_add_log(logs, &log, err)
                     : eth_malformed(err, "eth_getLogs");
    }
    return status;
}

/* Gives the vaults' own logs, and the tokens' transfers to them. */
static vt_status ask_range(struct vt_ad *ad, const struct reading *reading,
                           json_t *results[2], struct vt_err *err)
{
    const uint64_t height = reading->scan->height;
    vt_status status = eth_ask_logs(
        ad, height, reading->end,
        json_pack("{s:O}", "address", reading->vaults), &results[0], err);

    if (status == VT_OK && json_array_size(reading->tokens) > 0) {
        status = eth_ask_logs(ad, height, reading->end,
                              json_pack("{s:O, s:[o, n, O]}", "address",
                                        reading->tokens, "topics",
                                        eth_transfer_topic(), reading->topics),
                              &results[1], err);
    }
    if (status != VT_OK) {
        json_decref(results[0]);
        results[0] = NULL;
    }
    return status;
}

static uint64_t first_span(const struct vt_ad *ad, uint64_t wanted)
{
    uint64_t span = ad->span.blocks;

    span *= ad->span.successes >= PROBE_AFTER ? 2 : 1;
    span = span < ad->log_blocks ? span : ad->log_blocks;
    return span < wanted ? span : wanted;
}

/* Once a longer range works, the next scan tries a longer one still. */
static void remember_span(struct eth_span *known, uint64_t first,
                          uint64_t worked)
{
    if (worked < first) {
        *known = (struct eth_span){worked, 0};
    } else if (worked >= known->blocks) {
        known->blocks = worked;
        known->successes += known->successes < PROBE_AFTER;
    }
}

/* Nodes limit the blocks, the results or the time of a request, and each says
 * so in its own way. So any failure but throttling halves the range, down to
 * one block. */
static vt_status fetch_logs(struct vt_ad *ad, struct reading *reading,
                            struct vt_err *err)
{
    const uint64_t height = reading->scan->height;
    const uint64_t first = first_span(ad, reading->scan->until - height);
    json_t *results[2] = {NULL, NULL};
    uint64_t span = first;
    vt_status status;

    do {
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
        status = ask_range(ad, reading, results, err);
        span = span / 2 < ad->span.blocks && span > ad->span.blocks
                   ? ad->span.blocks
                   : span / 2;
    } while (status != VT_OK && span > 0 &&
             ad->rpc.http_status != OUTSIDE_THROTTLED);
    if (status == VT_OK) {
        remember_span(&ad->span, first, reading->end - height);
    }
    for (int i = 0; i < 2; i++) {
        if (status == VT_OK) {
            status = parse_logs(reading, results[i], i, err);
        }
        json_decref(results[i]);
    }
    return status;
}

/* Contracts on some rollups see the block numbers of the parent chain, so their
 * count says nothing about a range of the rollup's own blocks. */
static vt_status compare_numbering(struct vt_ad *ad, uint64_t newest,
                                   int *is_foreign, struct vt_err *err)
{
    uint64_t tip = 0;
    const vt_status status =
        eth_ask_u64(ad, "eth_blockNumber", json_array(), &tip, err);

    *is_foreign = status == VT_OK &&
                  (tip > newest ? tip - newest : newest - tip) > LAG_MAX;
    if (*is_foreign && !ad->has_warned_of_numbering) {
        ad->has_warned_of_numbering = 1;
        eth_warn(ad, "the vault sees other block numbers than the outside "
                     "node, so its events are not counted; that is normal on "
                     "some rollups, and elsewhere the node's state lags");
    }
    return status;
}

/* The vault knows the block of each of its events, so its newest state tells
 * how many logs any range has. */
static vt_status check_count(struct vt_ad *ad, const struct reading *reading,
                             const uint8_t vault[ETH_ADDRESS],
                             struct vt_err *err)
{
    struct eth_bytes call = {0};
    uint8_t words[2][ETH_WORD];
    uint64_t count = 0;
    uint64_t newest;
    int is_foreign;
    vt_status status;

    eth_put_selector(&call, "eventCount(uint256,uint256)");
    eth_put_number(&call, reading->scan->height);
    eth_put_number(&call, reading->end);
    status = eth_ask_words(ad, (struct eth_call){.to = vault, .data = &call},
                           (uint8_t *)words, 2, err);
    if (status != VT_OK) {
        return status == VT_E_INVALID ? VT_E_IO : status;
    }
    newest = eth_divide(words[1], 1);
    for (size_t i = 0; i < reading->logs.count; i++) {
        count += memcmp(reading->logs.at[i].vault, vault, ETH_ADDRESS) == 0;
    }
    if (newest >= reading->end && count >= eth_divide(words[0], 1)) {
        return VT_OK;
    }
    status = compare_numbering(ad, newest, &is_foreign, err);
    if (status != VT_OK || is_foreign) {
        return status;
    }
    return newest < reading->end
               ? outside_fail(
                     err, VT_E_IO,
                     "the outside node's state is behind block %" PRIu64
                     ", which will be read again",
                     reading->end)
               : eth_omitted(err, reading->scan->height + 1, reading->end);
}

static vt_status check_counts(struct vt_ad *ad, const struct reading *reading,
                              struct vt_err *err)
{
    const struct vt_tab vaults = reading->scan->vaults;
    vt_status status = VT_OK;

    for (uint32_t i = 0; i < vaults.count && status == VT_OK; i++) {
        if (reading->kinds[i] == ETH_VAULT_COLLECTING) {
            status = check_count(
                ad, reading, VT_AT(struct vt_ad_vault, vaults, i)->locator.ptr,
                err);
        }
    }
    return status;
}

/* Confirms that the logs are of the history that ends in the last block, and
 * finds out whether that history still has the scan's first block. */
static vt_status check_history(struct vt_ad *ad, const struct reading *reading,
                               uint32_t *is_reorganised, struct vt_err *err)
{
    const struct vt_ad_scan *scan = reading->scan;
    const struct eth_log *logs = reading->logs.at;
    vt_status status = VT_OK;
    uint8_t hash[32];

    if (!eth_fits(scan->block, 0)) {
        status = eth_ask_block(ad, scan->height, hash, err);
        *is_reorganised = status == VT_OK && memcmp(hash, scan->block, 32) != 0;
    }
    for (size_t i = 0; i < reading->logs.count && status == VT_OK; i++) {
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

static int is_for_account(const struct vt_ad_vault *vault,
                          const struct eth_log *log)
{
    return log->kind == VT_AD_DEPOSIT && log->subject > vault->first_slot &&
           log->subject - vault->first_slot < vault->slot_count;
}

/* The place of the genuine vault that has the funds, or the number of vaults.
 * The chain books a deposit on the vault of its slot, and may have named one
 * contract twice, so a vault with that slot comes first. */
static uint32_t vault_of(const struct reading *reading,
                         const struct eth_log *log)
{
    const struct vt_tab vaults = reading->scan->vaults;
    uint32_t found = vaults.count;

    for (uint32_t i = 0; i < vaults.count; i++) {
        const struct vt_ad_vault *vault = VT_AT(struct vt_ad_vault, vaults, i);

        if (reading->kinds[i] != ETH_VAULT_FALSE && is_at(vault, log) &&
            (found == vaults.count || is_for_account(vault, log))) {
            found = i;
        }
    }
    return found;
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

    for (size_t i = 0; i < reading->logs.count && status == VT_OK; i++) {
        struct eth_log *log = &reading->logs.at[i];
        const struct vt_ad_payout *payout =
            log->kind == VT_AD_PAID ? payout_of(reading->scan, log) : NULL;
        int is_other = 0;

        log->is_alone =
            (i == 0 || log[-1].height != log->height) &&
            (i + 1 == reading->logs.count || log[1].height != log->height);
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

static int is_alike(const struct eth_log *a, const struct eth_log *b)
{
    return a->subject == b->subject &&
           memcmp(a->token, b->token, ETH_ADDRESS) == 0 &&
           memcmp(a->amount_be, b->amount_be, 32) == 0;
}

/*
 * The transaction, the vault, and how many of the vault's deposits came earlier
 * in that transaction. A log's own index would change with its block.
 *
 * A collection that is mined again moves whatever is there then. So except for
 * the deposits of a basic vault, whose ids are stored, a hash of the funds
 * takes the vault's place, and only deposits of the same funds are counted.
 */
static void name_deposit(const struct eth_log *logs, size_t at,
                         enum eth_vault_kind kind, uint8_t id[DEPOSIT_ID])
{
    const struct eth_log *log = &logs[at];
    const int is_basic = kind == ETH_VAULT_BASIC && log->kind == VT_AD_DEPOSIT;
    struct {
        uint8_t kind, slot[4], vault[ETH_ADDRESS], token[ETH_ADDRESS];
        uint8_t amount_be[32];
    } funds = {.kind = (uint8_t)log->kind};
    VT_STATIC_ASSERT(sizeof funds == 77, "no padding is hashed");
    uint32_t earlier = 0;

    for (size_t i = at;
         i > 0 && memcmp(logs[i - 1].transaction, log->transaction, 32) == 0;
         i--) {
        earlier += memcmp(logs[i - 1].vault, log->vault, ETH_ADDRESS) == 0 &&
                   logs[i - 1].kind == log->kind &&
                   (is_basic || is_alike(&logs[i - 1], log));
    }
    eth_write_u32((uint32_t)log->subject, funds.slot);
    memcpy(funds.vault, log->vault, ETH_ADDRESS);
    memcpy(funds.token, log->token, ETH_ADDRESS);
    memcpy(funds.amount_be, log->amount_be, 32);
    memcpy(id, log->transaction, 32);
    if (is_basic) {
        memcpy(id + 32, log->vault, ETH_ADDRESS);
    } else {
        eth_hash_to_address(&funds, sizeof funds, id + 32);
    }
    eth_write_u32(earlier, id + 32 + ETH_ADDRESS);
}

static vt_status report(const struct reading *reading, size_t at,
                        eth_put_event put, void *ctx)
{
    static const uint8_t ether[ETH_ADDRESS];
    const struct vt_ad_scan *scan = reading->scan;
    const struct eth_log *log = &reading->logs.at[at];
    const uint32_t place = vault_of(reading, log);
    const struct vt_ad_vault *vault;
    char token[ETH_ADDRESS_TEXT] = "";
    char reference[2 * 32 + 3];
    uint8_t id[DEPOSIT_ID];
    struct vt_ad_event event = {.size = VT_UPTO(struct vt_ad_event, wait),
                                .kind = log->kind,
                                .token = token,
                                .reference = reference,
                                .height = log->height};

    memcpy(event.amount_be, log->amount_be, 32);
    eth_to_text(log->transaction, 32, reference);
    if (log->kind == VT_AD_PAID || log->kind == VT_AD_FAILED) {
        event.number = log->subject;
        return payout_of(scan, log) != NULL ? put(ctx, &event) : VT_OK;
    }
    if (place == scan->vaults.count) {
        return VT_OK;
    }
    if (memcmp(log->token, ether, ETH_ADDRESS) != 0) {
        eth_to_text(log->token, ETH_ADDRESS, token);
    }
    name_deposit(reading->logs.at, at, reading->kinds[place], id);
    event.id = (struct vt_view){id, sizeof id};
    vault = VT_AT(struct vt_ad_vault, scan->vaults, place);
    if (is_for_account(vault, log)) {
        event.slot = (uint32_t)log->subject;
        return put(ctx, &event);
    }
    event.kind = VT_AD_STRAY;
    event.slot = vault->first_slot;
    return VT_HAS(struct vt_ad_scan, scan, tokens) ? put(ctx, &event) : VT_OK;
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
    if (status == VT_OK) {
        status = fetch_logs(ad, &reading, err);
    }
    if (status == VT_OK) {
        status = check_counts(ad, &reading, err);
    }
    if (status == VT_OK) {
        status = check_payments(ad, &reading, err);
    }
    if (status == VT_OK) {
        status = eth_add_strays(ad, reading.vaults, reading.tokens,
                                &reading.transfers, &reading.logs, err);
    }
    if (status == VT_OK) {
        status = check_history(ad, &reading, &out->is_reorganised, err);
    }
    for (size_t i = 0;
         i < reading.logs.count && status == VT_OK && !out->is_reorganised;
         i++) {
        status = report(&reading, i, put, ctx);
    }
    out->height = out->is_reorganised ? scan->height : reading.end;
    memcpy(out->block, out->is_reorganised ? scan->block : reading.end_block,
           32);
    json_decref(reading.vaults);
    json_decref(reading.topics);
    json_decref(reading.tokens);
    free(reading.kinds);
    free(reading.logs.at);
    free(reading.transfers.at);
    return status;
}
