/* SPDX-License-Identifier: Apache-2.0
 *
 * show_posting.c - see show_posting.h.
 */
#include "api/show_posting.h"

#include "api/pruned.h"
#include "api/show.h"
#include "base/bytes.h"
#include "json/json_line.h"

#define POSTINGS_PER_EVENT 256u

static void put_party(const struct vt_describe *d, const char *key,
                      const struct vt_party *party)
{
    if (party->kind == VT_PARTY_ADDRESS) {
        vt_describe_address(d, key, party->address);
    } else {
        vt_describe_name(d, key, vt_party_name(party->kind));
    }
}

static void put_signed(const struct vt_describe *d, const char *key,
                       const char *sign, struct vt_amount amount,
                       uint32_t decimals)
{
    char text[1 + 64] = {sign[0]};

    vt_amount_format(amount, decimals, text + (sign[0] != '\0'));
    vt_json_put_text(d->json, key, text);
}

/* `sign` goes before both forms of the amount. */
static void put_movement(const struct vt_describe *d,
                         const struct vt_posting *posting,
                         const struct vt_asset *asset, const char *sign)
{
    vt_describe_name(d, "reason", vt_reason_name(posting->cause.reason));
    if (posting->cause.reference.len > 0) {
        vt_describe_text(d, "reference", posting->cause.reference);
    }
    put_party(d, "from", &posting->from);
    put_party(d, "to", &posting->to);
    vt_describe_hash(d, "asset", posting->asset);
    vt_describe_asset_symbol(d, "symbol", &posting->asset, asset);
    put_signed(d, "amount", sign, posting->amount, asset->decimals);
    put_signed(d, "units", sign, posting->amount, 0);
}

void vt_show_payment(const struct vt_describe *d,
                     const struct vt_posting *posting,
                     const struct vt_asset *asset)
{
    put_movement(d, posting, asset, "");
}

static void put_posting(const struct vt_describe *d,
                        const struct vt_posting *posting,
                        const struct vt_asset *asset, uint32_t number,
                        uint32_t tx_count, const char *sign)
{
    const struct vt_posting_origin origin = posting->origin;

    vt_describe_number(d, "number", number);
    vt_describe_name(d, "origin", vt_posting_origin_name(origin.kind));
    if (origin.kind == VT_POSTED_BY_BLOCK) {
        vt_json_put_null(d->json, "index");
    } else {
        vt_describe_number(
            d, "index",
            origin.index + (origin.kind == VT_POSTED_BY_TIMER ? tx_count : 0));
    }
    put_movement(d, posting, asset, sign);
}

/* Adds the posting that the reader has read last. */
static void put_read_posting(const struct vt_describe *d,
                             const struct vt_posting_reader *reader,
                             uint32_t tx_count)
{
    struct vt_asset asset;
    /* An asset is never deleted, and its symbol and decimals never change. */
    const vt_status status =
        vt_asset_find(d->rules, d->state, &reader->posting.asset, &asset);

    if (status == VT_OK) {
        put_posting(d, &reader->posting, &asset, reader->count - 1, tx_count,
                    "");
    } else {
        d->json->failed = status;
    }
}

static void put_block(const struct vt_describe *d, uint64_t height,
                      uint64_t time_ms, const struct vt_hash *tx)
{
    vt_describe_number(d, "height", height);
    vt_describe_number(d, "time_ms", time_ms);
    if (tx == NULL) {
        vt_json_put_null(d->json, "tx");
    } else {
        vt_describe_hash(d, "tx", *tx);
    }
}

void vt_show_statement_entry(const struct vt_describe *d,
                             const struct vt_statement_entry *entry,
                             const struct vt_asset *asset)
{
    const int is_credit = vt_entry_is_credit(entry);
    struct vt_posting posting = entry->posting;

    posting.cause.reference.ptr = entry->reference;
    vt_json_open_object(d->json, NULL);
    put_block(d, entry->height, entry->at.time_ms,
              vt_hash_is_zero(&entry->tx) ? NULL : &entry->tx);
    put_posting(d, &posting, asset, entry->at.line / 2, entry->tx_count,
                is_credit ? "" : "-");
    put_party(d, "counterparty", is_credit ? &posting.from : &posting.to);
    vt_describe_decimal(d, "balance", vt_entry_balance(entry), asset->decimals);
    vt_json_close(d->json);
}

void vt_show_postings_of(const struct vt_describe *d,
                         struct vt_posting_reader reader,
                         struct vt_posting_origin origin, uint32_t tx_count)
{
    uint32_t count = 0;

    vt_json_open_array(d->json, "postings");
    while (vt_posting_next_of(&reader, origin)) {
        if (++count <= POSTINGS_PER_EVENT) {
            vt_json_open_object(d->json, NULL);
            put_read_posting(d, &reader, tx_count);
            vt_json_close(d->json);
        }
    }
    vt_json_close(d->json);
    if (count > POSTINGS_PER_EVENT) {
        vt_describe_number(d, "postings_omitted", count - POSTINGS_PER_EVENT);
    }
}

void vt_show_trial_postings(const struct vt_describe *d, struct vt_rd *rd)
{
    const uint32_t count = vt_rd_u32(rd);
    struct vt_view rest = vt_rd_bytes(rd, rd->left);
    struct vt_posting posting;
    struct vt_asset asset;
    uint32_t shown = 0;

    vt_json_open_array(d->json, "postings");
    while (rest.len > sizeof asset) {
        memcpy(&asset, rest.ptr, sizeof asset);
        rest = vt_view_of(rest.ptr + sizeof asset, rest.len - sizeof asset);
        if (!vt_posting_take(&rest, &posting)) {
            break;
        }
        vt_json_open_object(d->json, NULL);
        put_posting(d, &posting, &asset, shown++, 1, "");
        vt_json_close(d->json);
    }
    vt_json_close(d->json);
    if (count > shown) {
        vt_describe_number(d, "postings_omitted", count - shown);
    }
}

static void add_account(const struct vt_describe *d, struct vt_buf *shown,
                        const struct vt_party *party)
{
    if (party->kind == VT_PARTY_ADDRESS &&
        vt_address_find((const void *)shown->data,
                        (uint32_t)(shown->len / VT_ADDRESS_LEN),
                        &party->address) == UINT32_MAX) {
        /* Without memory, an address is only shown again. */
        (void)vt_buf_put(shown, &party->address, VT_ADDRESS_LEN);
        vt_describe_address(d, NULL, party->address);
    }
}

void vt_show_accounts_of(const struct vt_describe *d,
                         struct vt_posting_reader *reader,
                         struct vt_posting_origin origin)
{
    struct vt_buf shown = VT_BUF_INIT(SIZE_MAX);

    vt_json_open_array(d->json, "accounts");
    while (vt_posting_next_of(reader, origin)) {
        add_account(d, &shown, &reader->posting.from);
        add_account(d, &shown, &reader->posting.to);
    }
    vt_json_close(d->json);
    vt_buf_fini(&shown);
}

void vt_show_block_posting(const struct vt_describe *d,
                           const struct vt_block *block,
                           const struct vt_posting_reader *reader)
{
    const struct vt_header *header = &block->header;
    const struct vt_posting_origin origin = reader->posting.origin;
    const int has_tx = origin.kind == VT_POSTED_BY_TRANSACTION &&
                       origin.index < header->tx_count;

    put_block(d, header->height, (uint64_t)header->time_ms,
              has_tx ? &block->txs[origin.index].id : NULL);
    put_read_posting(d, reader, header->tx_count);
}

void vt_show_posting_event(struct vt_api_chain *chain,
                           const struct vt_block *block,
                           const struct vt_posting_reader *reader,
                           struct vt_buf *out)
{
    struct vt_json_line line;
    struct vt_json_maker *m = vt_json_line_begin(&line, out);
    struct vt_describe d = {.json = m, .rules = chain->rules};
    struct vt_snap snap;

    vt_api_snap(chain, &snap);
    d.state = snap.state;
    vt_json_put_text(m, "chain", chain->name);
    vt_json_put_hash(m, "block", &block->id);
    vt_show_block_posting(&d, block, reader);
    vt_json_line_end(&line);
    vt_api_snap_fini(&snap);
}

uint64_t vt_api_first_posted(const struct vt_api_chain *chain)
{
    const uint64_t first = vt_chain_first_posted(chain->chain);
    struct vt_retention retention;

    vt_api_retention(chain, &retention);
    return retention.ledger_from[VT_LEDGER_ASSET] > first
               ? retention.ledger_from[VT_LEDGER_ASSET]
               : first;
}
