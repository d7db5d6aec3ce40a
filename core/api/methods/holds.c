/* SPDX-License-Identifier: Apache-2.0
 *
 * holds.c - see holds.h.
 */
#include "api/methods/holds.h"

#include "base/bytes.h"
#include "ledger/rules.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#define COMMAND_MAX 512u

/* ---- reading ------------------------------------------------------------- */

struct peers {
    struct vt_hold_peer items[VT_CHAINS_MAX];
    struct vt_state *states[VT_CHAINS_MAX]; /* referenced */
    size_t count;
};

static int may_search(const struct vt_caller *caller, const char *chain,
                      const struct vt_address *account)
{
    const uint32_t rights = vt_caller_rights(caller, chain);

    return (rights & VT_RIGHT_READ) != 0 ||
           ((rights & VT_RIGHT_OWN) != 0 &&
            vt_address_eq(&caller->sign_in.account, account));
}

static void find_peers(struct vt_call *call, const struct vt_api_chain *own,
                       const struct vt_address *account, struct peers *out)
{
    out->count = 0;
    for (uint32_t i = 0; i < call->node->chain_count; i++) {
        struct vt_api_chain *chain = call->node->chains[i];
        struct vt_snap snap;

        if (chain == own ||
            !may_search(&call->batch->caller, chain->name, account)) {
            continue;
        }
        vt_api_snap(chain, &snap);
        if (snap.state != NULL) {
            out->states[out->count] = vt_state_ref(snap.state);
            out->items[out->count++] =
                (struct vt_hold_peer){chain->id, chain->name, snap.state};
        }
        vt_api_snap_fini(&snap);
    }
}

static void collect(void *holds, const struct vt_hold *hold)
{
    (void)vt_buf_put(holds, hold, sizeof *hold);
}

void vt_hold_page_read(struct vt_call *call, struct vt_hold_page *page)
{
    struct vt_ledger_store store;
    struct peers peers;
    struct vt_hold_search search = {.store = &store,
                                    .chain_id = page->chain->id,
                                    .owner = page->owner,
                                    .peers = peers.items,
                                    .handle = collect,
                                    .ctx = &page->holds,
                                    .reads_left = page->reads};

    if (page->after.len > 0 && page->after.len <= sizeof search.cursor.bytes) {
        search.cursor.len = page->after.len;
        memcpy(search.cursor.bytes, page->after.ptr, page->after.len);
    }
    vt_buf_init(&page->holds,
                page->reads * VT_ENTRY_HOLDS_MAX * sizeof(struct vt_hold));
    find_peers(call, page->chain, &page->owner, &peers);
    search.peer_count = peers.count;
    vt_store_init(&store, page->state, (const uint8_t[16]){0});
    if (vt_holds_list(&search)) {
        page->next = search.cursor;
    }
    page->failed = store.failed != VT_OK ? store.failed : page->holds.failed;
    vt_store_fini(&store);
    for (size_t i = 0; i < peers.count; i++) {
        vt_state_unref(peers.states[i]);
    }
}

static const struct vt_hold *hold_at(const struct vt_hold_page *page,
                                     size_t index)
{
    const struct vt_hold *holds = (const void *)page->holds.data;

    return index < page->holds.len / sizeof *holds ? &holds[index] : NULL;
}

struct vt_amount vt_hold_page_sum(const struct vt_hold_page *page,
                                  const struct vt_hash *asset)
{
    struct vt_amount sum = {0, 0};
    const struct vt_hold *hold;

    for (size_t i = 0; (hold = hold_at(page, i)) != NULL; i++) {
        if (vt_hash_eq(&hold->asset, asset)) {
            sum = vt_amount_add_or_max(sum, hold->amount);
        }
    }
    return sum;
}

/* ---- showing ------------------------------------------------------------- */

/* What a kind's command may refer to. */
struct words {
    char id[91], amount[64], asset[2 * VT_HASH_LEN + 1], owner[91];
    const char *peer, *prefix;
};

static void expand(const char *text, const struct words *words,
                   struct vt_buf *out)
{
    const char *const pairs[][2] = {{"{id}", words->id},
                                    {"{amount}", words->amount},
                                    {"{asset}", words->asset},
                                    {"{owner}", words->owner},
                                    {"{peer}", words->peer}};
    const size_t count = sizeof pairs / sizeof pairs[0];

    while (*text != '\0') {
        size_t i = 0;

        while (i < count &&
               strncmp(text, pairs[i][0], strlen(pairs[i][0])) != 0) {
            i++;
        }
        if (i < count) {
            (void)vt_buf_printf(out, "%s", pairs[i][1]);
            text += strlen(pairs[i][0]);
        } else {
            (void)vt_buf_put(out, text++, 1);
        }
    }
}

static void put_command(const struct vt_hold_page *page,
                        const struct vt_hold *hold, const struct words *words,
                        struct vt_json_maker *m)
{
    struct vt_buf command = VT_BUF_INIT(COMMAND_MAX);

    if (hold->kind->command == NULL) {
        vt_json_put_null(m, "command");
        return;
    }
    (void)vt_buf_printf(&command, "vtchain ");
    expand(hold->kind->command, words, &command);
    (void)vt_buf_printf(&command, " --chain %s", page->chain->name);
    vt_json_put_text(m, "command",
                     command.failed == VT_OK ? vt_buf_text(&command) : NULL);
    vt_buf_fini(&command);
}

static void put_id(const struct vt_hold *hold, struct words *words,
                   struct vt_json_maker *m)
{
    if (hold->kind->id == VT_HOLD_NO_ID) {
        vt_json_put_null(m, "id");
        return;
    }
    if (hold->kind->id == VT_HOLD_BY_HASH) {
        vt_hex_encode(hold->hash.b, VT_HASH_LEN, words->id);
    } else if (hold->kind->id == VT_HOLD_BY_ADDRESS) {
        (void)vt_address_format(words->prefix, &hold->address, words->id);
    } else {
        (void)snprintf(words->id, sizeof words->id, "%" PRIu64, hold->number);
    }
    vt_json_put_text(m, "id", words->id);
}

static void put_hold(const struct vt_hold_page *page,
                     const struct vt_hold *hold, const struct vt_describe *d)
{
    struct words words = {.peer = hold->peer == NULL ? "" : hold->peer,
                          .prefix = d->rules->is_subchain ? "vs" : "vt"};
    struct vt_asset asset;
    const vt_status status =
        vt_asset_find(d->rules, d->state, &hold->asset, &asset);

    if (status != VT_OK) {
        d->json->failed = status;
        return;
    }
    vt_amount_format(hold->amount, asset.decimals, words.amount);
    vt_hex_encode(hold->asset.b, VT_HASH_LEN, words.asset);
    (void)vt_address_format(words.prefix, &page->owner, words.owner);
    vt_json_open_object(d->json, NULL);
    vt_describe_name(d, "kind", hold->kind->name);
    put_id(hold, &words, d->json);
    vt_describe_hash(d, "asset", hold->asset);
    vt_describe_asset_symbol(d, "symbol", &hold->asset, &asset);
    vt_describe_number(d, "decimals", asset.decimals);
    vt_describe_decimal(d, "amount", hold->amount, asset.decimals);
    if (hold->peer != NULL) {
        vt_describe_name(d, "to_chain", hold->peer);
    }
    if (hold->until_ms != 0) {
        vt_describe_number(d, "until_ms", hold->until_ms);
    }
    if (hold->until_height != 0) {
        vt_describe_number(d, "until_height", hold->until_height);
    }
    put_command(page, hold, &words, d->json);
    vt_describe_name(d, "exit", hold->kind->exit);
    vt_json_close(d->json);
}

void vt_hold_page_show(const struct vt_hold_page *page, struct vt_json_maker *m)
{
    const struct vt_describe d = {
        .json = m, .rules = page->chain->rules, .state = page->state};
    const struct vt_hold *hold;

    if (m->failed == VT_OK) {
        m->failed = page->failed;
    }
    vt_json_open_array(m, "items");
    for (size_t i = 0; (hold = hold_at(page, i)) != NULL; i++) {
        put_hold(page, hold, &d);
    }
    vt_json_close(m);
    if (page->next.len > 0) {
        vt_json_put_hex(m, "next",
                        vt_view_of(page->next.bytes, page->next.len));
    } else {
        vt_json_put_null(m, "next");
    }
}

void vt_compute_account_holds(struct vt_answer *a, const struct vt_args *args)
{
    struct vt_hold_page page = {.chain = args->chain,
                                .state = a->d.state,
                                .owner = args->address,
                                .after = vt_buf_view(&args->after),
                                .reads = (size_t)args->read_count};

    vt_hold_page_read(a->call, &page);
    vt_hold_page_show(&page, &a->json);
    vt_buf_fini(&page.holds);
}
