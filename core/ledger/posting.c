/* SPDX-License-Identifier: Apache-2.0
 *
 * posting.c - the encoding of postings; README.md has the bytes.
 */
#include "ledger/posting.h"

#define AMOUNT_LEN 16u
#define PARTY_MAX (1u + VT_ADDRESS_LEN + 17u + 9u)
#define HEAD_MAX (7u + 2 * PARTY_MAX + 1u + VT_HASH_LEN + 17u + 3u)
_Static_assert(HEAD_MAX + VT_POSTING_REFERENCE_MAX == VT_POSTING_MAX,
               "the header states the largest posting");

/* Most postings are in a native asset, whose id need not be stored. */
enum asset_form { TOKEN, GAS, REGISTERED };

static size_t significant_bytes(uint64_t number)
{
    return number == 0 ? 0 : 8 - (size_t)__builtin_clzll(number) / 8;
}

/* Writing all 16 bytes is faster than a loop whose length varies. */
uint8_t *vt_posting_put_number(uint8_t *at, struct vt_amount number)
{
    const size_t len = number.hi != 0 ? 8 + significant_bytes(number.hi)
                                      : significant_bytes(number.lo);

    at[0] = (uint8_t)len;
    vt_put_u64(at + 1, number.lo);
    vt_put_u64(at + 9, number.hi);
    return at + 1 + len;
}

struct vt_amount vt_posting_take_amount(struct vt_rd *rd)
{
    const struct vt_view bytes = vt_rd_bytes(rd, vt_rd_u8(rd));
    uint8_t padded[AMOUNT_LEN] = {0};

    if (bytes.len == 0) {
        return vt_amount_u64(0);
    }
    if (bytes.len > AMOUNT_LEN || bytes.ptr[bytes.len - 1] == 0) {
        rd->failed = 1;
        return vt_amount_u64(0);
    }
    /* Most numbers take one load, if enough bytes follow them. */
    if (bytes.len <= 8 && rd->left >= 8 - bytes.len) {
        return vt_amount_u64(vt_get_u64(bytes.ptr) &
                             UINT64_MAX >> 8 * (8 - bytes.len));
    }
    memcpy(padded, bytes.ptr, bytes.len);
    return (struct vt_amount){vt_get_u64(padded), vt_get_u64(padded + 8)};
}

uint64_t vt_posting_take_up_to(struct vt_rd *rd, uint64_t most)
{
    const struct vt_amount number = vt_posting_take_amount(rd);

    rd->failed |= number.hi != 0 || number.lo > most;
    return rd->failed ? 0 : number.lo;
}

static uint8_t *put_party(uint8_t *at, const struct vt_party *party)
{
    *at++ = (uint8_t)party->kind;
    if (party->kind != VT_PARTY_ADDRESS) {
        return at;
    }
    memcpy(at, party->address.b, VT_ADDRESS_LEN);
    at = vt_posting_put_number(at + VT_ADDRESS_LEN, party->balance);
    return vt_posting_put_number(at, vt_amount_u64(party->sequence));
}

static enum asset_form form_of(const struct vt_hash *asset)
{
    return vt_hash_eq(asset, &vt_asset_token) ? TOKEN
           : vt_hash_eq(asset, &vt_asset_gas) ? GAS
                                              : REGISTERED;
}

static uint8_t *put_asset(uint8_t *at, const struct vt_hash *asset)
{
    *at = (uint8_t)form_of(asset);
    if (*at++ != REGISTERED) {
        return at;
    }
    memcpy(at, asset->b, VT_HASH_LEN);
    return at + VT_HASH_LEN;
}

void vt_posting_put(struct vt_buf *list, const struct vt_posting *posting)
{
    struct vt_view reference = posting->cause.reference;
    uint8_t head[HEAD_MAX + AMOUNT_LEN];
    uint8_t *at = head;

    if (reference.len > VT_POSTING_REFERENCE_MAX) {
        reference.len = VT_POSTING_REFERENCE_MAX;
    }
    *at++ = (uint8_t)posting->origin.kind;
    at = vt_posting_put_number(at, vt_amount_u64(posting->origin.index));
    *at++ = (uint8_t)posting->cause.reason;
    at = put_party(at, &posting->from);
    at = put_party(at, &posting->to);
    at = put_asset(at, &posting->asset);
    at = vt_posting_put_number(at, posting->amount);
    at = vt_posting_put_number(at, vt_amount_u64(reference.len));
    (void)vt_buf_put(list, head, (size_t)(at - head));
    (void)vt_buf_put(list, reference.ptr, reference.len);
}

static uint8_t take_below(struct vt_rd *rd, unsigned limit)
{
    const uint8_t number = vt_rd_u8(rd);

    rd->failed |= number >= limit;
    return number < limit ? number : 0;
}

static void take_party(struct vt_rd *rd, struct vt_party *out)
{
    *out = (struct vt_party){.kind = take_below(rd, VT_PARTY_KINDS)};
    if (out->kind == VT_PARTY_ADDRESS) {
        vt_rd_copy(rd, out->address.b, VT_ADDRESS_LEN);
        out->balance = vt_posting_take_amount(rd);
        out->sequence = vt_posting_take_up_to(rd, UINT64_MAX);
    }
}

int vt_posting_take(struct vt_view *list, struct vt_posting *out)
{
    struct vt_rd rd;
    uint8_t form;

    vt_rd_init(&rd, *list);
    out->origin.kind = take_below(&rd, VT_POSTING_ORIGINS);
    out->origin.index = (uint32_t)vt_posting_take_up_to(&rd, UINT32_MAX);
    out->cause.reason = take_below(&rd, VT_REASONS);
    take_party(&rd, &out->from);
    take_party(&rd, &out->to);
    form = take_below(&rd, REGISTERED + 1);
    out->asset = form == GAS ? vt_asset_gas : vt_asset_token;
    if (form == REGISTERED) {
        vt_rd_copy(&rd, out->asset.b, VT_HASH_LEN);
        rd.failed |= form_of(&out->asset) != REGISTERED;
    }
    out->amount = vt_posting_take_amount(&rd);
    out->cause.reference = vt_rd_bytes(
        &rd, (size_t)vt_posting_take_up_to(&rd, VT_POSTING_REFERENCE_MAX));
    if (rd.failed) {
        return 0;
    }
    *list = vt_view_of(rd.ptr, rd.left);
    return 1;
}

int vt_posting_next(struct vt_posting_reader *reader)
{
    const int is_read = vt_posting_take(&reader->rest, &reader->posting);

    reader->count += (uint32_t)is_read;
    return is_read;
}

/* Transactions come before timers, and the block's own postings may lie
 * anywhere after the transactions. */
int vt_posting_next_of(struct vt_posting_reader *reader,
                       struct vt_posting_origin origin)
{
    struct vt_posting_reader ahead = *reader;
    const struct vt_posting_origin *found = &ahead.posting.origin;

    while (vt_posting_next(&ahead)) {
        const int is_same_kind = found->kind == origin.kind;

        if (is_same_kind ? found->index > origin.index
                         : origin.kind == VT_POSTED_BY_TRANSACTION) {
            return 0;
        }
        *reader = ahead;
        if (is_same_kind && found->index == origin.index) {
            return 1;
        }
    }
    return 0;
}

const char *vt_party_name(enum vt_party_kind kind)
{
    static const char *const names[VT_PARTY_KINDS] = {NULL, "supply", "fees",
                                                      "escrow"};

    return names[kind];
}

const char *vt_posting_origin_name(enum vt_posting_origin_kind kind)
{
    static const char *const names[VT_POSTING_ORIGINS] = {
        "block", "transaction", "timer"};

    return names[kind];
}

const char *vt_reason_name(enum vt_reason reason)
{
    static const char *const names[] = {
        "genesis",   "transfer",   "burn",         "fee",    "fee_refund",
        "emission",  "reward",     "issue",        "redeem", "contract",
        "timer_fee", "order",      "order_refund", "trade",  "payment",
        "invoice",   "stake",      "unstake",      "slash",  "move",
        "deposit",   "withdrawal", "rent",         "use_fee"};

    _Static_assert(sizeof names / sizeof names[0] == VT_REASONS,
                   "each reason has a name");
    return names[reason];
}
