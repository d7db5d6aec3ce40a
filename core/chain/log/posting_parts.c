/* SPDX-License-Identifier: Apache-2.0
 *
 * posting_parts.c - see posting_parts.h.
 */
#include "chain/log/posting_parts.h"

#include "base/bytes.h"

/* The bits of a posting's first byte. */
enum {
    ORIGIN_BITS = 3,
    HAS_TX = 4,
    IS_IN_GAS = 8,
    HAS_ASSET = 16,
    ALL_BITS = 31
};

/* ---- writing ------------------------------------------------------------- */

struct encoder {
    uint8_t *at;
    uint32_t last_tx; /* the index of the last id, or UINT32_MAX */
    /* By a byte of an address: 1 + the number of the last one that had it. */
    uint8_t recent[256];
    const uint8_t *addresses[2 * VT_PART_POSTINGS];
    uint32_t address_count;
};

static void put_bytes(struct encoder *e, const void *bytes, size_t len)
{
    if (len > 0) {
        memcpy(e->at, bytes, len);
        e->at += len;
    }
}

static void put_number(struct encoder *e, struct vt_amount number)
{
    e->at = vt_posting_put_number(e->at, number);
}

static void put_party(struct encoder *e, const struct vt_party *party)
{
    uint8_t *recent;

    if (party->kind != VT_PARTY_ADDRESS) {
        *e->at++ = (uint8_t)party->kind;
        return;
    }
    recent = &e->recent[party->address.b[VT_ADDRESS_LEN - 1]];
    if (*recent > 0 && memcmp(e->addresses[*recent - 1], party->address.b,
                              VT_ADDRESS_LEN) == 0) {
        *e->at++ = (uint8_t)(VT_PARTY_KINDS + *recent - 1);
    } else {
        *e->at++ = VT_PARTY_ADDRESS;
        e->addresses[e->address_count++] = e->at;
        *recent = (uint8_t)e->address_count;
        put_bytes(e, party->address.b, VT_ADDRESS_LEN);
    }
    put_number(e, party->balance);
    put_number(e, vt_amount_u64(party->sequence));
}

static void put_posting(struct encoder *e, const struct vt_posting *posting,
                        const struct vt_tx *txs)
{
    const struct vt_posting_origin origin = posting->origin;
    const struct vt_view reference = posting->cause.reference;
    uint8_t *flags = e->at++;

    *flags = (uint8_t)origin.kind;
    put_number(e, vt_amount_u64(origin.index));
    if (txs != NULL && origin.kind == VT_POSTED_BY_TRANSACTION &&
        origin.index != e->last_tx) {
        *flags |= HAS_TX;
        put_bytes(e, txs[origin.index].id.b, VT_HASH_LEN);
    }
    e->last_tx =
        origin.kind == VT_POSTED_BY_TRANSACTION ? origin.index : UINT32_MAX;
    *e->at++ = (uint8_t)posting->cause.reason;
    put_party(e, &posting->from);
    put_party(e, &posting->to);
    if (vt_hash_eq(&posting->asset, &vt_asset_gas)) {
        *flags |= IS_IN_GAS;
    } else if (!vt_hash_eq(&posting->asset, &vt_asset_token)) {
        *flags |= HAS_ASSET;
        put_bytes(e, posting->asset.b, VT_HASH_LEN);
    }
    put_number(e, posting->amount);
    put_number(e, vt_amount_u64(reference.len));
    put_bytes(e, reference.ptr, reference.len);
}

size_t vt_part_encode(struct vt_view *list, const struct vt_tx *txs,
                      uint8_t out[VT_PART_MAX])
{
    struct encoder e = {.at = out, .last_tx = UINT32_MAX};
    struct vt_posting posting;

    for (uint32_t i = 0;
         i < VT_PART_POSTINGS && vt_posting_take(list, &posting); i++) {
        put_posting(&e, &posting, txs);
    }
    return (size_t)(e.at - out);
}

/* ---- reading ------------------------------------------------------------- */

static void take_party(struct vt_part_reader *r, struct vt_party *out)
{
    const uint32_t tag = vt_rd_u8(&r->rd);
    const uint32_t number =
        tag == VT_PARTY_ADDRESS ? r->address_count : tag - VT_PARTY_KINDS;

    *out = (struct vt_party){.kind =
                                 tag < VT_PARTY_KINDS ? tag : VT_PARTY_ADDRESS};
    if (out->kind != VT_PARTY_ADDRESS) {
        return;
    }
    if (tag == VT_PARTY_ADDRESS) {
        r->addresses[r->address_count++] =
            vt_rd_bytes(&r->rd, VT_ADDRESS_LEN).ptr;
    }
    r->rd.failed |= number >= r->address_count;
    if (!r->rd.failed) {
        memcpy(out->address.b, r->addresses[number], VT_ADDRESS_LEN);
        out->balance = vt_posting_take_amount(&r->rd);
        out->sequence = vt_posting_take_up_to(&r->rd, UINT64_MAX);
    }
}

void vt_part_open(struct vt_part_reader *reader, struct vt_view part)
{
    vt_rd_init(&reader->rd, part);
    reader->count = reader->address_count = 0;
    reader->tx = NULL;
}

int vt_part_next(struct vt_part_reader *reader)
{
    struct vt_posting *out = &reader->posting;
    struct vt_rd *rd = &reader->rd;
    uint32_t flags;
    uint32_t reason;

    rd->failed |= rd->left > 0 && reader->count == VT_PART_POSTINGS;
    if (rd->failed || rd->left == 0) {
        return 0;
    }
    flags = vt_rd_u8(rd);
    out->origin.kind = flags & ORIGIN_BITS;
    out->origin.index = (uint32_t)vt_posting_take_up_to(rd, UINT32_MAX);
    if ((flags & HAS_TX) != 0) {
        reader->tx = vt_rd_bytes(rd, VT_HASH_LEN).ptr;
    } else if (out->origin.kind != VT_POSTED_BY_TRANSACTION) {
        reader->tx = NULL;
    }
    reason = vt_rd_u8(rd);
    out->cause.reason = reason;
    take_party(reader, &out->from);
    take_party(reader, &out->to);
    out->asset = (flags & IS_IN_GAS) != 0 ? vt_asset_gas : vt_asset_token;
    if ((flags & HAS_ASSET) != 0) {
        vt_rd_copy(rd, out->asset.b, VT_HASH_LEN);
    }
    out->amount = vt_posting_take_amount(rd);
    out->cause.reference = vt_rd_bytes(
        rd, (size_t)vt_posting_take_up_to(rd, VT_POSTING_REFERENCE_MAX));
    rd->failed |= flags > ALL_BITS || reason >= VT_REASONS ||
                  (flags & ORIGIN_BITS) >= VT_POSTING_ORIGINS;
    reader->count++;
    return !rd->failed;
}
