/* SPDX-License-Identifier: Apache-2.0
 *
 * exit_proofs.c - finds and proves what an account can claim from a state of a
 * subchain. The pages cover the asset ledger first, and then the withdrawals.
 */
#include "base/bytes.h"
#include "ledger/hold.h"
#include "modules/moves/exit.h"

#define PAGE_BYTES (256u << 10)
#define PAGE_MOVES 1000u
#define PAGE_PROOFS 100u
#define NUMBER_LEN 8u

struct page {
    struct vt_describe d;
    const struct vt_exit_query *query;
    uint32_t proof_count;
    /* The next page begins at a key or a number. It is empty after the last. */
    uint8_t next[VT_HASH_LEN];
    size_t next_len;
    vt_status status;
};

static void put_proof(struct page *page, const char *name,
                      enum vt_ledger_kind ledger, const struct vt_hash *key)
{
    struct vt_buf proof = VT_BUF_INIT(VT_PROOF_MAX);
    const vt_status status = vt_state_prove(page->d.state, ledger, key, &proof);

    page->status = page->status == VT_OK ? status : page->status;
    page->proof_count++;
    vt_describe_hex(&page->d, name, vt_buf_view(&proof));
    vt_buf_fini(&proof);
}

static void open_claim(struct page *page, const char *kind,
                       enum vt_ledger_kind ledger, const struct vt_hash *key)
{
    vt_json_open_object(page->d.json, NULL);
    vt_describe_name(&page->d, "kind", kind);
    put_proof(page, "proof", ledger, key);
}

static void put_key_proof(struct page *page, const struct vt_address *account)
{
    struct vt_hash key;

    vt_ruling_key_key(account, &key);
    put_proof(page, "key_proof", VT_LEDGER_LOG, &key);
}

static void put_hold(struct page *page, const struct vt_hash *key,
                     const struct vt_hold *hold)
{
    const struct vt_describe *d = &page->d;
    struct vt_asset_controls controls;
    struct vt_asset_origin origin;
    struct vt_asset asset;
    struct vt_hash holder;

    if (!vt_address_eq(&hold->beneficiary, &page->query->owner) ||
        vt_asset_origin_get(d->state, &hold->asset, &origin) != VT_OK ||
        !vt_hash_eq(&origin.chain, &page->query->parent)) {
        return;
    }
    (void)vt_asset_get(d->state, &hold->asset, &asset);
    open_claim(page, hold->kind->name, VT_LEDGER_ASSET, key);
    if (vt_asset_controls_get(d->state, &hold->asset, &controls) == VT_OK) {
        vt_asset_holder_key(&hold->asset, &hold->beneficiary, &holder);
        put_proof(page, "holder_proof", VT_LEDGER_LOG, &holder);
    }
    put_key_proof(page, &hold->beneficiary);
    vt_describe_hash(d, "entry", *key);
    vt_describe_hash(d, "asset", origin.asset);
    vt_describe_decimal(d, "amount", hold->amount, asset.decimals);
    vt_json_close(d->json);
}

static int put_entry(void *ctx, const struct vt_hash *key, struct vt_view value)
{
    struct page *page = ctx;
    const struct vt_stored_entry entry = {VT_LEDGER_ASSET, value, key,
                                          &page->query->owner};
    struct vt_holds holds;

    if (page->proof_count >= PAGE_PROOFS) {
        return 1;
    }
    vt_entry_holds(&entry, &holds);
    for (size_t i = 0; i < holds.count; i++) {
        put_hold(page, key, &holds.items[i]);
    }
    return 0;
}

static void put_entries(struct page *page, struct vt_hash next)
{
    page->next_len = NUMBER_LEN;
    if (vt_state_scan(page->d.state, VT_LEDGER_ASSET, &next, PAGE_BYTES,
                      put_entry, page)) {
        page->next_len = VT_HASH_LEN;
        memcpy(page->next, next.b, VT_HASH_LEN);
    }
}

static void put_withdrawal(struct page *page, uint64_t number)
{
    const struct vt_exit_query *query = page->query;
    const struct vt_describe *d = &page->d;
    struct vt_moved moved;
    struct vt_hash key;

    if (vt_moved_get(d->state, &query->parent, number, &moved) != VT_OK ||
        (moved.flags & VT_MOVED_RETURNED) != 0 ||
        (!vt_address_eq(&moved.to, &query->owner) &&
         !vt_address_eq(&moved.sender, &query->owner))) {
        return;
    }
    vt_moved_claim_key(d->state, &query->parent, number, &key);
    open_claim(page, "withdrawal", VT_LEDGER_LOG, &key);
    put_key_proof(page, &moved.sender);
    vt_describe_number(d, "number", number);
    vt_describe_address(d, "sender", moved.sender);
    vt_describe_hash(d, "asset", moved.asset);
    vt_describe_bool(d, "issued", (moved.flags & VT_MOVED_HOME) == 0);
    vt_describe_decimal(d, "amount", moved.amount, moved.decimals);
    vt_json_close(d->json);
}

static void put_withdrawals(struct page *page, uint64_t first)
{
    uint64_t number = first;
    uint64_t count = 0;

    (void)vt_moved_count_get(page->d.state, &page->query->parent, 0, &count);
    while (number < count && number - first < PAGE_MOVES &&
           page->proof_count < PAGE_PROOFS) {
        put_withdrawal(page, number++);
    }
    vt_put_u64(page->next, number);
    page->next_len = number < count ? NUMBER_LEN : 0;
}

static void put_deposit(struct page *page)
{
    const struct vt_exit_query *query = page->query;
    struct vt_hash key;

    if (!vt_moved_arrived(page->d.state, &query->parent, query->number, NULL)) {
        vt_moved_arrived_key(&query->parent, query->number, &key);
        open_claim(page, "deposit", VT_LEDGER_LOG, &key);
        vt_describe_number(&page->d, "number", query->number);
        vt_json_close(page->d.json);
    }
}

vt_status vt_exit_put_proofs(struct vt_json_maker *m,
                             const struct vt_state *state,
                             const struct vt_exit_query *query)
{
    struct page page = {.d = {.json = m, .state = state}, .query = query};
    const struct vt_view after = query->after;
    struct vt_hash start = {{0}};
    struct vt_hash root;

    if (after.len != 0 && after.len != NUMBER_LEN && after.len != VT_HASH_LEN) {
        return VT_E_INVALID;
    }
    vt_state_root(state, &root);
    vt_json_put_hash(m, "root", &root);
    vt_json_open_array(m, "claims");
    if (query->is_deposit) {
        put_deposit(&page);
    } else if (after.len == NUMBER_LEN) {
        put_withdrawals(&page, vt_get_u64(after.ptr));
    } else {
        if (after.len > 0) {
            memcpy(start.b, after.ptr, VT_HASH_LEN);
        }
        put_entries(&page, start);
    }
    vt_json_close(m);
    if (page.next_len == 0) {
        vt_json_put_null(m, "next");
    } else {
        vt_json_put_hex(m, "next", vt_view_of(page.next, page.next_len));
    }
    return page.status != VT_OK ? page.status : vt_state_failure(state);
}
