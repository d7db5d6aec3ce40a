/* SPDX-License-Identifier: Apache-2.0
 *
 * rpc.c - the quote of a withdrawal, and the list of what waits. Both depend on
 * the time and on many entries, so they are computed.
 */
#include "api/methods/rpc_account.h"
#include "api/own/own.h"
#include "base/bech32.h"
#include "ledger/rules.h"
#include "modules/custody/waits.h"

#include <stdio.h>

/* These run on the event loop, so a page reads only this many entries. */
#define READS_MAX 2048u
/* The source and the network come before the key. */
#define PLACE_HEAD 2u

static void put_asset(struct vt_answer *a, const struct vt_outside_asset *asset)
{
    vt_describe_hash(&a->d, "asset", asset->asset);
    vt_json_put_view(&a->json, "symbol", asset->terms.symbol);
    vt_json_put_u64(&a->json, "decimals", asset->terms.decimals);
}

/* Returns 0 after it has failed the call. */
static int read_units(struct vt_answer *a, const char *name, const char *text,
                      struct vt_amount *out)
{
    if (vt_amount_parse(text, 0, out, NULL) != VT_OK) {
        vt_call_fail_param(a->call, name, "a string of digits",
                           "give a whole amount in smallest units");
        return 0;
    }
    return 1;
}

/* Returns 0 after it has failed the call. */
static int find_asset(struct vt_answer *a, const struct vt_args *args,
                      struct vt_ledger_store *store,
                      struct vt_outside_asset *out)
{
    struct vt_asset issued;
    struct vt_hash id;

    if (!vt_api_find_asset(a->call, args, a->d.state, &id, &issued)) {
        return 0;
    }
    if (!vt_outside_asset_load(store, &id, out)) {
        vt_answer_fail(a, VT_RPC_NOT_FOUND, "%s",
                       vt_tx_code_text(VT_TX_NOT_OUTSIDE));
        return 0;
    }
    return 1;
}

void vt_compute_custody_quote(struct vt_answer *a, const struct vt_args *args)
{
    struct vt_ledger_store *store = vt_answer_store(a);
    struct vt_json_maker *m = &a->json;
    struct vt_withdrawal_quote q;
    struct vt_outside_asset asset;
    struct vt_amount amount;
    struct vt_amount balance;
    uint32_t decimals;

    if (!find_asset(a, args, store, &asset)) {
        return;
    }
    amount = asset.terms.amount_min;
    decimals = asset.terms.decimals;
    if ((args->has_units && !read_units(a, "units", args->units, &amount)) ||
        (args->has_balance_units &&
         !read_units(a, "balance_units", args->balance_units, &balance))) {
        return;
    }
    vt_withdrawal_quote(store, &asset, amount,
                        args->has_balance_units ? &balance : NULL,
                        (uint64_t)vt_api_next_time_ms(args->snap), &q);
    put_asset(a, &asset);
    vt_json_put_amount(m, "amount", amount, decimals);
    vt_json_put_amount(m, "amount_min", asset.terms.amount_min, decimals);
    vt_json_put_bool(m, "live", q.is_live);
    vt_json_put_amount(m, "fee", q.fee, decimals);
    vt_json_put_amount(m, "fee_limit", q.limit, decimals);
    vt_json_put_amount(m, "fee_limit_min", q.limit_min, decimals);
    vt_json_put_u64(m, "rate", q.costs.rate);
    vt_json_put_u64(m, "coins", q.coins);
    vt_json_put_u64(m, "merges", q.merges);
    if (q.is_live) {
        VT_ANSWER_RECORD(a, "costs", outside_costs, &q.costs);
    }
    if (args->has_balance_units) {
        vt_json_put_amount(m, "amount_max", q.amount_max, decimals);
        vt_json_put_amount(m, "amount_max_fee_limit", q.amount_max_limit,
                           decimals);
    }
    vt_json_put_bool(m, "paused", asset.paused != 0);
}

struct listing {
    struct vt_answer *answer;
    const char *chain;
};

static void put_text_if(struct vt_json_maker *m, const char *key,
                        const char *text)
{
    if (text[0] != '\0') {
        vt_json_put_text(m, key, text);
    }
}

static void put_number_if(struct vt_json_maker *m, const char *key,
                          uint64_t number)
{
    if (number != 0) {
        vt_json_put_u64(m, key, number);
    }
}

static void put_command(const struct listing *l, const char *key,
                        const char *words)
{
    char command[VT_WAIT_TEXT_SIZE + 64];

    if (words[0] != '\0') {
        (void)snprintf(command, sizeof command, "vtchain %s --chain %s", words,
                       l->chain);
        vt_json_put_text(&l->answer->json, key, command);
    }
}

static void put_reason(const struct listing *l, const struct vt_wait *w)
{
    struct vt_json_maker *m = &l->answer->json;
    char account[VT_BECH32_TEXT_MAX] = "";
    char text[VT_WAIT_TEXT_SIZE];

    (void)vt_address_format(l->answer->d.rules->is_subchain ? "vs" : "vt",
                            &w->account, account);
    vt_json_put_text(m, "reason", vt_wait_reason_name(w->reason));
    vt_wait_text(w, text);
    vt_json_put_text(m, "text", text);
    put_text_if(m, "problem", w->problem);
    vt_wait_forward(w, account, text);
    put_command(l, "forward", text);
    vt_wait_back(w, account, text);
    put_command(l, "back", text);
}

static void put_funds(struct vt_answer *a, const struct vt_wait *w)
{
    if (w->kind == VT_WAIT_ADDRESS) {
        return;
    }
    /* The return of an unlisted token pays only its fee in an asset. */
    if (w->asset != NULL && strcmp(w->token, w->asset->terms.token) == 0) {
        put_asset(a, w->asset);
        vt_json_put_amount(&a->json, "amount", w->units,
                           w->asset->terms.decimals);
    }
    put_text_if(&a->json, "token", w->token);
    vt_json_put_amount(&a->json, "units", w->units, 0);
}

static void put_wait(void *context, const struct vt_wait *w)
{
    const struct listing *l = context;
    struct vt_answer *a = l->answer;
    struct vt_json_maker *m = &a->json;

    vt_json_open_object(m, NULL);
    vt_json_put_text(m, "kind", vt_wait_kind_names[w->kind]);
    vt_json_put_u64(m, "network", w->network->number);
    vt_json_put_text(m, "network_name", w->network->ledger.name);
    vt_describe_optional_address(&a->d, "account", w->account);
    put_number_if(m, "number", w->number);
    put_number_if(m, "slot", w->slot);
    put_number_if(m, "batch", w->batch);
    put_funds(a, w);
    put_text_if(m, "to", w->to);
    put_reason(l, w);
    put_text_if(m, "reference", w->reference);
    if (!vt_address_eq(&w->reporter, &(struct vt_address){0})) {
        vt_describe_address(&a->d, "reporter", w->reporter);
        if (!w->is_left && w->reason != VT_WHY_UNCOLLECTED) {
            vt_json_put_u64(m, "confirmations", w->confirmations);
        }
    }
    vt_json_put_u64(m, "confirmations_needed", w->network->ledger.depth);
    put_number_if(m, "since_ms", w->since_ms);
    put_number_if(m, "late_ms", w->late_ms);
    vt_json_put_bool(m, "late", w->is_late);
    vt_json_close(m);
}

void vt_compute_custody_waiting(struct vt_answer *a, const struct vt_args *args)
{
    const struct vt_view after = vt_buf_view(&args->after);
    struct listing listing = {a, args->chain->name};
    const struct vt_wait_search search = {
        .store = vt_answer_store(a),
        .time_ms = (uint64_t)vt_api_next_time_ms(args->snap),
        .account = args->has_address ? &args->address : NULL,
        .reads_max = READS_MAX,
        .count_max = (uint32_t)args->scan_count,
        .visit = put_wait,
        .context = &listing};
    struct vt_wait_place place = {0};
    uint8_t next[PLACE_HEAD + sizeof place.key];
    int has_more;

    if (after.len > 0 && (after.len <= PLACE_HEAD || after.len > sizeof next)) {
        vt_call_fail_param(a->call, "after", "the value of `next`",
                           "'after' is not from this method");
        return;
    }
    if (after.len > 0) {
        place.source = after.ptr[0];
        place.network = after.ptr[1];
        place.key_len = after.len - PLACE_HEAD;
        memcpy(place.key, after.ptr + PLACE_HEAD, place.key_len);
    }
    vt_json_open_array(&a->json, "items");
    has_more = vt_waits_find(&search, &place);
    vt_json_close(&a->json);
    if (has_more) {
        next[0] = place.source;
        next[1] = place.network;
        memcpy(next + PLACE_HEAD, place.key, place.key_len);
        vt_json_put_hex(&a->json, "next",
                        vt_view_of(next, PLACE_HEAD + place.key_len));
    } else {
        vt_json_put_null(&a->json, "next");
    }
}

const char *vt_own_check_slot(const struct vt_own *own, struct vt_args *args)
{
    const uint64_t network = vt_json_u64_or(args->json, "network", UINT64_MAX);
    const uint64_t number = vt_json_u64_or(args->json, "slot", UINT64_MAX);
    struct vt_deposit_slot slot;

    return network <= UINT32_MAX && number <= UINT32_MAX &&
                   vt_deposit_slot_get(own->state, (uint32_t)network,
                                       (uint32_t)number, &slot) == VT_OK &&
                   vt_own_is(own, &slot.account)
               ? NULL
               : VT_OWN_OTHER_ACCOUNT;
}
