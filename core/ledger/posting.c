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

/* Writing whole words is faster than a loop whose length varies. */
uint8_t *vt_posting_put_number(uint8_t *at, struct vt_amount number)
{
    size_t len = significant_bytes(number.lo);

    vt_put_u64(at + 1, number.lo);
    if (number.hi != 0) {
        vt_put_u64(at + 9, number.hi);
        len = 8 + significant_bytes(number.hi);
    }
    at[0] = (uint8_t)len;
    return at + 1 + len;
}

/* Each block's postings are read several times, so this reader checks no
 * bounds. It reads whole words, up to a number's length beyond what it takes.
 */
struct cursor {
    const uint8_t *at;
    int is_bad;
};

/* Returns the bytes, or a padded copy if they are fewer than `size`. */
static const uint8_t *padded(struct vt_view bytes, uint8_t *copy, size_t size)
{
    if (bytes.len >= size) {
        return bytes.ptr;
    }
    memset(copy, 0, size);
    return bytes.len == 0 ? copy : memcpy(copy, bytes.ptr, bytes.len);
}

static inline uint8_t take_below(struct cursor *c, unsigned limit)
{
    const uint8_t number = *c->at++;

    c->is_bad |= number >= limit;
    return number < limit ? number : 0;
}

static inline uint64_t take_word(struct cursor *c, size_t len)
{
    const uint64_t word = vt_get_u64(c->at);

    c->at += len;
    return len == 0 ? 0 : word & UINT64_MAX >> 8 * (8 - len);
}

static inline void take_amount(struct cursor *c, struct vt_amount *out)
{
    const size_t len = take_below(c, AMOUNT_LEN + 1);

    out->lo = take_word(c, len < 8 ? len : 8);
    out->hi = len <= 8 ? 0 : take_word(c, len - 8);
    c->is_bad |= len > 0 && c->at[-1] == 0;
}

static inline uint64_t take_up_to(struct cursor *c, uint64_t most)
{
    struct vt_amount number;

    take_amount(c, &number);
    c->is_bad |= number.hi != 0 || number.lo > most;
    return number.lo;
}

struct vt_amount vt_posting_take_amount(struct vt_rd *rd)
{
    uint8_t copy[1 + AMOUNT_LEN];
    const uint8_t *first =
        padded(vt_view_of(rd->ptr, rd->left), copy, sizeof copy);
    struct cursor c = {first, 0};
    struct vt_amount number;

    take_amount(&c, &number);
    rd->failed |= c.is_bad;
    (void)vt_rd_bytes(rd, (size_t)(c.at - first));
    return rd->failed ? vt_amount_u64(0) : number;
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
    if (reference.len > 0) {
        (void)vt_buf_put(list, reference.ptr, reference.len);
    }
}

static inline void take_party(struct cursor *c, struct vt_party *out)
{
    *out = (struct vt_party){.kind = take_below(c, VT_PARTY_KINDS)};
    if (out->kind == VT_PARTY_ADDRESS) {
        memcpy(out->address.b, c->at, VT_ADDRESS_LEN);
        c->at += VT_ADDRESS_LEN;
        take_amount(c, &out->balance);
        out->sequence = take_up_to(c, UINT64_MAX);
    }
}

static inline void take_asset(struct cursor *c, struct vt_hash *out)
{
    const uint8_t form = take_below(c, REGISTERED + 1);

    *out = form == GAS ? vt_asset_gas : vt_asset_token;
    if (form == REGISTERED) {
        memcpy(out->b, c->at, VT_HASH_LEN);
        c->at += VT_HASH_LEN;
        c->is_bad |= form_of(out) != REGISTERED;
    }
}

int vt_posting_take(struct vt_view *list, struct vt_posting *out)
{
    /* A malformed posting may have seven numbers of the greatest length. */
    uint8_t copy[HEAD_MAX + 7 * AMOUNT_LEN];
    const uint8_t *first = padded(*list, copy, sizeof copy);
    struct cursor c = {first, 0};
    size_t head, reference;

    out->origin.kind = take_below(&c, VT_POSTING_ORIGINS);
    out->origin.index = (uint32_t)take_up_to(&c, UINT32_MAX);
    out->cause.reason = take_below(&c, VT_REASONS);
    take_party(&c, &out->from);
    take_party(&c, &out->to);
    take_asset(&c, &out->asset);
    take_amount(&c, &out->amount);
    reference = (size_t)take_up_to(&c, VT_POSTING_REFERENCE_MAX);
    head = (size_t)(c.at - first);
    if (c.is_bad || head + reference > list->len) {
        return 0;
    }
    out->cause.reference = vt_view_of(list->ptr + head, reference);
    *list =
        vt_view_of(list->ptr + head + reference, list->len - head - reference);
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
        "genesis",   "transfer",   "burn",         "fee",     "fee_refund",
        "emission",  "reward",     "issue",        "redeem",  "contract",
        "timer_fee", "order",      "order_refund", "trade",   "payment",
        "invoice",   "stake",      "unstake",      "slash",   "move",
        "deposit",   "withdrawal", "rent",         "use_fee", "clawback",
        "return"};

    _Static_assert(sizeof names / sizeof names[0] == VT_REASONS,
                   "each reason has a name");
    return names[reason];
}
