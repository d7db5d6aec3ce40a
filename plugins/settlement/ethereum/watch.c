/* SPDX-License-Identifier: Apache-2.0
 *
 * watch.c - a transfer of ETH leaves no log, so the balances of all slots are
 * read in turn. Transfer logs only tell which to read first, and the newest
 * blocks which transaction has paid.
 */
#include "watch.h"

#include "answer.h"
#include "plain.h"
#include "strays.h"
#include "vault.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* The limits of one call. */
#define PAIRS_MAX 16u  /* requests for a vault's next slots and a token */
#define REREADS_MAX 8u /* requests for hinted slots and known funds */
#define INDEX_STEP 65536u
#define NEWEST_SLOTS 64u /* are in each request for a vault's next slots */
#define TURN_SLOTS (ETH_READ_MAX - NEWEST_SLOTS)
/* Logs are searched for any token that went to the newest slots, and for the
 * chain's tokens in far fewer blocks, because these may be busy. */
#define NAMED_SLOTS 256u
#define NAMED_BLOCKS 1000u
#define BUSY_BLOCKS 8u
/* Anybody can make up tokens, so only the latest are kept. */
#define UNLISTED_MAX 64u

struct funds {
    uint8_t vault[ETH_ADDRESS], token[ETH_ADDRESS];
    uint32_t slot;
    int is_unlisted;
    uint64_t read_in; /* the call that read the amount; 0 after a hint */
    uint8_t amount_be[32], transaction[32];
    uint8_t traced_be[32]; /* the amount of ETH whose payment was searched */
};

struct watched {
    struct eth_plain plain;
    uint32_t first, count; /* the slots of accounts */
    uint32_t turn;         /* how many of them precede the next to be read */
    /* The start of each address, to find the slot of a transfer. */
    uint64_t *prefixes;
    uint32_t prefix_count;
};

struct eth_watch {
    struct watched *vaults; /* newest first */
    size_t vault_count;
    struct funds *funds;
    size_t count, room;
    uint64_t call, pair, hinted_height;
    int has_warned;
};

static const uint8_t ether[ETH_ADDRESS];

static uint64_t least(uint64_t a, uint64_t b)
{
    return a < b ? a : b;
}

static int is_same(const uint8_t *a, const uint8_t *b)
{
    return memcmp(a, b, ETH_ADDRESS) == 0;
}

static vt_status no_memory(struct vt_err *err)
{
    return outside_fail(err, VT_E_NOMEM, "no memory to watch plain addresses");
}

static void free_vaults(struct watched *vaults, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        free(vaults[i].prefixes);
    }
    free(vaults);
}

void eth_watch_free(struct eth_watch *watch)
{
    if (watch != NULL) {
        free_vaults(watch->vaults, watch->vault_count);
        free(watch->funds);
        free(watch);
    }
}

static struct watched *find_vault(const struct eth_watch *w,
                                  const uint8_t address[ETH_ADDRESS])
{
    for (size_t i = 0; i < w->vault_count; i++) {
        if (is_same(w->vaults[i].plain.vault, address)) {
            return &w->vaults[i];
        }
    }
    return NULL;
}

/* The first turn depends on the tip, so that short runs do not all read the
 * same slots. */
static struct watched take_vault(struct eth_watch *w,
                                 const struct vt_ad_vault *vault, uint64_t tip)
{
    struct watched *known = find_vault(w, vault->locator.ptr);
    struct watched one = {.first = vault->first_slot + 1,
                          .turn = (uint32_t)(tip * TURN_SLOTS)};

    if (known != NULL && known->first == one.first) {
        one = *known;
        known->prefixes = NULL;
        known->prefix_count = 0;
    } else {
        eth_plain_init(&one.plain, vault->locator.ptr);
    }
    one.count = vault->slot_count - 1;
    return one;
}

static vt_status update_vaults(struct vt_ad *ad, struct vt_tab vaults,
                               uint64_t tip, struct vt_err *err)
{
    struct eth_watch *w = ad->watch;
    struct watched *now = calloc((size_t)vaults.count + 1, sizeof *now);
    vt_status status = now == NULL ? no_memory(err) : VT_OK;
    size_t count = 0;

    for (uint32_t i = vaults.count; i > 0 && now != NULL; i--) {
        const struct vt_ad_vault *vault =
            VT_AT(struct vt_ad_vault, vaults, i - 1);
        enum eth_vault_kind kind = ETH_VAULT_FALSE;

        if (vault->slot_count < 2 || vault->locator.len != ETH_ADDRESS) {
            continue;
        }
        /* Funds are only read from a vault, so one check is enough. */
        if (find_vault(w, vault->locator.ptr) != NULL) {
            kind = ETH_VAULT_COLLECTING;
        } else if (status == VT_OK) {
            status = eth_identify_vault(ad, vault, &kind, err);
            status = status == VT_E_INVALID ? VT_OK : status;
        }
        if (kind == ETH_VAULT_COLLECTING) {
            now[count++] = take_vault(w, vault, tip);
        }
    }
    if (now != NULL) {
        free_vaults(w->vaults, w->vault_count);
        w->vaults = now;
        w->vault_count = count;
    }
    return status;
}

/* Returns the entry of these funds, which may be new, or NULL. */
static struct funds *enter(struct eth_watch *w, const uint8_t *vault,
                           const uint8_t *token, uint32_t slot)
{
    struct funds *one;

    for (size_t i = 0; i < w->count; i++) {
        one = &w->funds[i];
        if (one->slot == slot && is_same(one->token, token) &&
            is_same(one->vault, vault)) {
            return one;
        }
    }
    if (w->count == w->room) {
        one = realloc(w->funds, (2 * w->room + 16) * sizeof *one);
        if (one == NULL) {
            return NULL;
        }
        w->funds = one;
        w->room = 2 * w->room + 16;
    }
    one = &w->funds[w->count++];
    *one = (struct funds){.slot = slot};
    memcpy(one->vault, vault, ETH_ADDRESS);
    memcpy(one->token, token, ETH_ADDRESS);
    return one;
}

/* Drops what is gone, what is no account's any more, and old unlisted tokens.
 */
static void prune(struct eth_watch *w, const json_t *tokens)
{
    size_t unlisted = 0;
    size_t kept = 0;

    for (size_t i = 0; i < w->count; i++) {
        struct funds *one = &w->funds[i];
        const struct watched *vault = find_vault(w, one->vault);

        if (vault != NULL && one->slot - vault->first < vault->count &&
            (one->read_in == 0 || !eth_fits(one->amount_be, 0))) {
            one->is_unlisted = !is_same(one->token, ether) &&
                               !eth_has_address(tokens, one->token);
            unlisted += one->is_unlisted != 0;
            w->funds[kept++] = *one;
        }
    }
    w->count = 0;
    for (size_t i = 0; i < kept; i++) {
        if (!w->funds[i].is_unlisted || unlisted-- <= UNLISTED_MAX) {
            w->funds[w->count++] = w->funds[i];
        }
    }
}

/* ---- hints --------------------------------------------------------------- */

static vt_status extend_index(struct watched *vault, struct vt_err *err)
{
    const uint32_t count =
        (uint32_t)least(vault->count, vault->prefix_count + INDEX_STEP);
    uint8_t address[ETH_ADDRESS];
    uint64_t *prefixes;

    if (count <= vault->prefix_count) {
        return VT_OK;
    }
    prefixes = realloc(vault->prefixes, count * sizeof *prefixes);
    if (prefixes == NULL) {
        return no_memory(err);
    }
    for (uint32_t i = vault->prefix_count; i < count; i++) {
        eth_plain_address(&vault->plain, vault->first + i, address);
        memcpy(&prefixes[i], address, sizeof *prefixes);
    }
    vault->prefixes = prefixes;
    vault->prefix_count = count;
    return VT_OK;
}

static int compare_prefix(const void *prefix, const void *log)
{
    return memcmp(prefix, ((const struct eth_log *)log)->vault,
                  sizeof(uint64_t));
}

/* By recipient, and then from old to new. */
static int compare_recipients(const void *left, const void *right)
{
    const struct eth_log *a = left;
    const struct eth_log *b = right;
    const int order = compare_prefix(a->vault, b);

    return order != 0 ? order
                      : (a->height > b->height) - (a->height < b->height);
}

static vt_status match_hints(struct eth_watch *w, const struct watched *vault,
                             const struct eth_logs *logs, struct vt_err *err)
{
    for (uint32_t i = 0; i < vault->prefix_count; i++) {
        const uint64_t *prefix = &vault->prefixes[i];
        const struct eth_log *log =
            bsearch(prefix, logs->at, logs->count, sizeof *log, compare_prefix);

        while (log != NULL && log > logs->at &&
               compare_prefix(prefix, log - 1) == 0) {
            log--;
        }
        for (; log != NULL && log < logs->at + logs->count &&
               compare_prefix(prefix, log) == 0;
             log++) {
            struct funds *one =
                enter(w, vault->plain.vault, log->token, vault->first + i);

            if (one == NULL) {
                return no_memory(err);
            }
            one->read_in = 0;
            memcpy(one->transaction, log->transaction, 32);
        }
    }
    return VT_OK;
}

/* The newest plain addresses, as topics. */
static json_t *name_slots(const struct eth_watch *w, int *has_more)
{
    json_t *topics = json_array();
    uint8_t word[ETH_WORD] = {0};
    uint32_t left = NAMED_SLOTS;

    for (size_t i = 0; i < w->vault_count; i++) {
        const struct watched *vault = &w->vaults[i];
        uint32_t at = vault->count;

        for (; at > 0 && left > 0; at--, left--) {
            eth_plain_address(&vault->plain, vault->first + at - 1,
                              word + ETH_WORD - ETH_ADDRESS);
            if (json_array_append_new(topics,
                                      eth_json_data(word, sizeof word)) != 0) {
                json_decref(topics);
                return NULL;
            }
        }
        *has_more |= at > 0;
    }
    return topics;
}

/* A refusal does no harm, because every slot gets its turn. */
static vt_status ask_hints(struct vt_ad *ad, uint64_t blocks, uint64_t tip,
                           json_t *filter, struct eth_logs *logs,
                           struct vt_err *err)
{
    struct vt_err ignored = {.size = sizeof ignored};
    json_t *result = NULL;
    vt_status status = VT_OK;

    (void)eth_ask_logs(ad, tip - least(blocks, ad->span.blocks), tip, filter,
                       &result, &ignored);
    for (size_t i = 0; i < json_array_size(result) && status == VT_OK; i++) {
        struct eth_log log = {0};

        if (eth_read_transfer(json_array_get(result, i), &log) &&
            !eth_fits(log.amount_be, 0)) {
            status = eth_add_log(logs, &log, err);
        }
    }
    json_decref(result);
    return status;
}

static vt_status take_hints(struct vt_ad *ad, json_t *tokens, uint64_t tip,
                            struct vt_err *err)
{
    struct eth_watch *w = ad->watch;
    const uint64_t blocks =
        tip < w->hinted_height ? tip : tip - w->hinted_height;
    struct eth_logs logs = {0};
    int has_more = 0;
    vt_status status;

    if (blocks == 0) {
        return VT_OK;
    }
    status =
        ask_hints(ad, least(blocks, NAMED_BLOCKS), tip,
                  json_pack("{s:[o, n, o]}", "topics", eth_transfer_topic(),
                            name_slots(w, &has_more)),
                  &logs, err);
    if (status == VT_OK && has_more && json_array_size(tokens) > 0) {
        status = ask_hints(ad, least(blocks, BUSY_BLOCKS), tip,
                           json_pack("{s:O, s:[o]}", "address", tokens,
                                     "topics", eth_transfer_topic()),
                           &logs, err);
    }
    if (ad->rpc.http_status != OUTSIDE_THROTTLED) {
        w->hinted_height = tip;
    }
    if (logs.count > 0) {
        qsort(logs.at, logs.count, sizeof *logs.at, compare_recipients);
    }
    for (size_t i = 0; i < w->vault_count && status == VT_OK; i++) {
        status = extend_index(&w->vaults[i], err);
        if (status == VT_OK && logs.count > 0) {
            status = match_hints(w, &w->vaults[i], &logs, err);
        }
    }
    free(logs.at);
    return status;
}

/* ---- balances ------------------------------------------------------------ */

static void choose_turn(struct watched *vault, struct eth_balances *b)
{
    const uint32_t older =
        vault->count - (uint32_t)least(vault->count, NEWEST_SLOTS);

    memcpy(b->vault, vault->plain.vault, ETH_ADDRESS);
    b->count = 0;
    for (uint32_t i = vault->count; i > older; i--) {
        b->slots[b->count++] = vault->first + i - 1;
    }
    vault->turn = older == 0 ? 0 : vault->turn % older;
    for (uint32_t i = 0; i < older && i < TURN_SLOTS; i++) {
        b->slots[b->count++] = vault->first + (vault->turn + i) % older;
    }
}

static void warn_unread(struct vt_ad *ad, const char *token, const char *why)
{
    char line[512];

    (void)snprintf(line, sizeof line,
                   "cannot read the token %s at plain addresses; check its "
                   "address, and the node's gas limit for calls: %s",
                   token, why);
    if (!ad->watch->has_warned) {
        ad->watch->has_warned = 1;
        eth_warn(ad, line);
    }
}

/* Reads the next slots of a vault, for ETH if `token` is NULL. */
static vt_status read_turn(struct vt_ad *ad, struct watched *vault,
                           const json_t *token, struct vt_err *err)
{
    struct eth_balances b = {0};
    vt_status status;

    (void)eth_read_data(json_string_value(token), b.token, ETH_ADDRESS);
    choose_turn(vault, &b);
    status = eth_ask_uncollected(ad, &b, err);
    /* A mistyped token may exhaust the call's gas, and must not stop ETH. */
    if (status == VT_E_DENIED && token != NULL) {
        warn_unread(ad, json_string_value(token), err->text);
        return VT_OK;
    }
    for (uint32_t i = 0; i < b.count && status == VT_OK; i++) {
        struct funds *one;

        if (eth_fits(b.amounts_be[i], 0)) {
            continue;
        }
        one = enter(ad->watch, b.vault, b.token, b.slots[i]);
        if (one == NULL) {
            return no_memory(err);
        }
        one->read_in = ad->watch->call;
        memcpy(one->amount_be, b.amounts_be[i], 32);
    }
    return status;
}

/* A vault's turn moves on when its slots were read for ETH and each token. */
static vt_status read_turns(struct vt_ad *ad, const json_t *tokens,
                            struct vt_err *err)
{
    struct eth_watch *w = ad->watch;
    const uint64_t kinds = json_array_size(tokens) + 1;
    const uint64_t pairs = w->vault_count * kinds;
    vt_status status = VT_OK;

    for (uint64_t i = 0; i < least(pairs, PAIRS_MAX) && status == VT_OK; i++) {
        const uint64_t pair = w->pair % pairs;
        struct watched *vault = &w->vaults[pair / kinds];
        const json_t *token = json_array_get(tokens, (size_t)(pair % kinds));

        status = read_turn(ad, vault, token, err);
        if (status == VT_OK) {
            w->pair = pair + 1;
            vault->turn += token == NULL ? TURN_SLOTS : 0;
        }
    }
    return status;
}

/* Chooses the funds that were read longest ago, and others of their vault and
 * token that this call has not read. */
static void choose_stale(const struct eth_watch *w, struct eth_balances *b,
                         struct funds *chosen[ETH_READ_MAX])
{
    uint64_t oldest = w->call;

    for (size_t i = 0; i < w->count; i++) {
        if (w->funds[i].read_in < oldest) {
            oldest = w->funds[i].read_in;
            memcpy(b->vault, w->funds[i].vault, ETH_ADDRESS);
            memcpy(b->token, w->funds[i].token, ETH_ADDRESS);
        }
    }
    for (int is_first = 1; is_first >= 0; is_first--) {
        for (size_t i = 0; i < w->count && b->count < ETH_READ_MAX; i++) {
            struct funds *one = &w->funds[i];

            if (one->read_in < w->call &&
                (one->read_in == oldest) == is_first &&
                is_same(one->vault, b->vault) &&
                is_same(one->token, b->token)) {
                chosen[b->count] = one;
                b->slots[b->count++] = one->slot;
            }
        }
    }
}

static vt_status read_stale(struct vt_ad *ad, struct vt_err *err)
{
    vt_status status = VT_OK;

    for (uint32_t i = 0; i < REREADS_MAX && status == VT_OK; i++) {
        struct funds *chosen[ETH_READ_MAX];
        struct eth_balances b = {0};

        choose_stale(ad->watch, &b, chosen);
        if (b.count == 0) {
            break;
        }
        status = eth_ask_uncollected(ad, &b, err);
        /* A made-up token that exhausts the call's gas must stop nothing. */
        if (status == VT_E_DENIED && chosen[0]->is_unlisted) {
            status = VT_OK;
        }
        for (uint32_t j = 0; j < b.count && status == VT_OK; j++) {
            chosen[j]->read_in = ad->watch->call;
            memcpy(chosen[j]->amount_be, b.amounts_be[j], 32);
        }
    }
    return status;
}

/* ---- the payments of ETH ------------------------------------------------- */

static bool is_untraced(const struct funds *one)
{
    return is_same(one->token, ether) && !eth_fits(one->amount_be, 0) &&
           memcmp(one->traced_be, one->amount_be, 32) != 0;
}

/* Returns true if the block has a transaction that pays these funds. */
static bool find_payment(const struct eth_watch *w, const json_t *transactions,
                         struct funds *one)
{
    const struct watched *vault = find_vault(w, one->vault);
    uint8_t address[ETH_ADDRESS];
    uint8_t to[ETH_ADDRESS];
    uint8_t value[32];

    eth_plain_address(&vault->plain, one->slot, address);
    for (size_t i = json_array_size(transactions); i-- > 0;) {
        const json_t *tx = json_array_get(transactions, i);

        if (eth_read_data(json_string_value(json_object_get(tx, "to")), to,
                          sizeof to) &&
            is_same(to, address) &&
            eth_read_quantity(json_string_value(json_object_get(tx, "value")),
                              value) &&
            !eth_fits(value, 0)) {
            return eth_read_data(json_string_value(json_object_get(tx, "hash")),
                                 one->transaction, sizeof one->transaction);
        }
    }
    return false;
}

/* Returns false if no older block need be read. */
static bool trace_in_block(struct vt_ad *ad, uint64_t height)
{
    struct vt_err ignored = {.size = sizeof ignored};
    json_t *block = nullptr;
    bool goes_on = false;

    (void)outside_call(&ad->rpc, "eth_getBlockByNumber",
                       json_pack("[o, b]", eth_json_quantity(height), 1),
                       &block, &ignored);
    const json_t *transactions = json_object_get(block, "transactions");

    for (size_t i = 0; i < ad->watch->count && transactions != nullptr; i++) {
        struct funds *one = &ad->watch->funds[i];

        if (is_untraced(one) && find_payment(ad->watch, transactions, one)) {
            memcpy(one->traced_be, one->amount_be, 32);
        }
        goes_on |= is_untraced(one);
    }
    json_decref(block);
    return goes_on;
}

/* A payer knows only the hash of her own transaction, so the newest blocks are
 * searched for it, once for each new balance. A failure does no harm. */
static void trace_payments(struct vt_ad *ad)
{
    struct vt_err ignored = {.size = sizeof ignored};
    struct eth_watch *w = ad->watch;
    bool goes_on = false;
    uint64_t tip = 0;

    for (size_t i = 0; i < w->count; i++) {
        goes_on |= is_untraced(&w->funds[i]);
    }
    goes_on = goes_on && eth_ask_u64(ad, "eth_blockNumber", json_array(), &tip,
                                     &ignored) == VT_OK;
    for (uint64_t i = 0; goes_on && i < least(tip, BUSY_BLOCKS); i++) {
        goes_on = trace_in_block(ad, tip - i);
    }
    for (size_t i = 0; i < w->count; i++) {
        memcpy(w->funds[i].traced_be, w->funds[i].amount_be, 32);
    }
}

static vt_status report(const struct funds *one, eth_put_event put, void *ctx)
{
    char token[ETH_ADDRESS_TEXT] = "";
    char reference[2 * 32 + 3] = "";
    uint8_t id[2 * ETH_ADDRESS + 4];
    struct vt_ad_event event = {.size = VT_UPTO(struct vt_ad_event, wait),
                                .kind = VT_AD_DEPOSIT,
                                .slot = one->slot,
                                .token = token,
                                .reference = reference,
                                .id = {id, sizeof id},
                                .wait = VT_AD_UNCOLLECTED};

    if (!is_same(one->token, ether)) {
        eth_to_text(one->token, ETH_ADDRESS, token);
    }
    if (!eth_fits(one->transaction, 0)) {
        eth_to_text(one->transaction, 32, reference);
    }
    memcpy(event.amount_be, one->amount_be, 32);
    memcpy(id, one->vault, ETH_ADDRESS);
    memcpy(id + ETH_ADDRESS, one->token, ETH_ADDRESS);
    eth_write_u32(one->slot, id + sizeof id - 4);
    return eth_fits(one->amount_be, 0) ? VT_OK : put(ctx, &event);
}

static vt_status search(struct vt_ad *ad, const struct vt_ad_scan *scan,
                        json_t *tokens, struct vt_err *err)
{
    struct eth_watch *w = ad->watch;
    uint64_t tip = 0;
    vt_status status =
        eth_ask_u64(ad, "eth_blockNumber", json_array(), &tip, err);

    w->call++;
    if (status == VT_OK) {
        status = update_vaults(ad, scan->vaults, tip, err);
    }
    if (status == VT_OK && w->vault_count > 0) {
        status = take_hints(ad, tokens, tip, err);
    }
    prune(w, tokens);
    if (status == VT_OK) {
        status = read_turns(ad, tokens, err);
    }
    return status == VT_OK ? read_stale(ad, err) : status;
}

vt_status eth_watch(struct vt_ad *ad, const struct vt_ad_scan *scan,
                    eth_put_event put, void *ctx, struct vt_err *err)
{
    json_t *tokens = eth_scan_tokens(scan);
    vt_status status;

    if (ad->watch == NULL) {
        ad->watch = calloc(1, sizeof *ad->watch);
    }
    if (ad->watch == NULL || tokens == NULL) {
        json_decref(tokens);
        return no_memory(err);
    }
    status = search(ad, scan, tokens, err);
    if (status == VT_OK) {
        trace_payments(ad);
    }
    for (size_t i = 0; i < ad->watch->count && status == VT_OK; i++) {
        status = report(&ad->watch->funds[i], put, ctx);
    }
    json_decref(tokens);
    return status;
}
