/* SPDX-License-Identifier: Apache-2.0
 *
 * scalar.c - reads and writes the values that have no parts.
 */
#include <vt/signature.h>

#include "base/bech32.h"
#include "base/bytes.h"
#include "base/status.h"
#include "ledger/address.h"
#include "ledger/rules.h"
#include "modules/contracts/prices.h"
#include "modules/contracts/value.h"

#define DIGITS_MAX 200u
#define GAS_ADDRESS 600u
#define KNOWN_ADDRESSES 4u

struct number {
    int is_negative;
    struct vt_view digits;   /* without leading zeros */
    struct vt_view fraction; /* with its point */
};

int vt_check_fail(struct vt_checker *c, const struct vt_token *token,
                  const char *expected)
{
    const struct vt_view got =
        token == NULL ? vt_view_str("nothing") : vt_token_source(token);

    (void)vt_err_set(c->err, VT_E_INVALID, "expected %s, but got %.*s",
                     expected, VT_QUOTE(got));
    return 0;
}

/* Returns no text for other kinds of token. */
static struct vt_view text_of(const struct vt_token *token,
                              enum vt_token_kind also)
{
    return token != NULL &&
                   (token->kind == VT_TOKEN_STRING || token->kind == also)
               ? token->text
               : vt_view_str("");
}

/* ---- numbers ------------------------------------------------------------- */

static size_t skip_range(struct vt_view text, size_t at, uint8_t last)
{
    while (at < text.len && text.ptr[at] >= '0' && text.ptr[at] <= last) {
        at++;
    }
    return at;
}

static int read_number(const struct vt_token *token, struct number *out)
{
    const struct vt_view text = text_of(token, VT_TOKEN_NUMBER);
    const size_t sign = text.len > 0 && text.ptr[0] == '-';
    const size_t point = skip_range(text, sign, '9');
    size_t first = skip_range(text, sign, '0');
    int is_zero;

    if (point == sign ||
        (point < text.len && (text.ptr[point] != '.' || point + 1 == text.len ||
                              skip_range(text, point + 1, '9') < text.len))) {
        return 0;
    }
    is_zero = first == point && skip_range(text, point + 1, '0') >= text.len;
    first -= first == point;
    *out = (struct number){sign && !is_zero,
                           vt_view_of(text.ptr + first, point - first),
                           vt_view_of(text.ptr + point, text.len - point)};
    return text.len - first - (point < text.len) <= DIGITS_MAX;
}

static int is_at_most(struct vt_view digits, const char *limit)
{
    const size_t len = strlen(limit);

    return digits.len < len ||
           (digits.len == len && memcmp(digits.ptr, limit, len) <= 0);
}

static int is_in_range(enum vt_type_kind kind, const struct number *n)
{
    if (kind != VT_TYPE_DECIMAL && n->fraction.len > 0) {
        return 0;
    }
    if (kind == VT_TYPE_INT32) {
        return is_at_most(n->digits,
                          n->is_negative ? "2147483648" : "2147483647");
    }
    if (kind == VT_TYPE_INT) {
        return is_at_most(n->digits, n->is_negative ? "9223372036854775808"
                                                    : "9223372036854775807");
    }
    return kind != VT_TYPE_AMOUNT ||
           (!n->is_negative &&
            is_at_most(n->digits, "340282366920938463463374607431768211455"));
}

static int read_typed(struct vt_checker *c, enum vt_type_kind kind,
                      const struct vt_token *token, struct number *out)
{
    static const char *const expected[] = {
        [VT_TYPE_INT32] = "an integer of 32 bits",
        [VT_TYPE_INT] = "an integer of 64 bits",
        [VT_TYPE_AMOUNT] = "an amount (a whole number from 0 to 2^128 - 1)",
        [VT_TYPE_BIGINT] = "an integer of at most 200 digits",
        [VT_TYPE_DECIMAL] = "a decimal number of at most 200 digits"};

    if (read_number(token, out) && is_in_range(kind, out)) {
        return 1;
    }
    (void)vt_check_fail(c, token, expected[kind]);
    return 0;
}

void vt_put_json_digits(struct vt_buf *out, enum vt_type_kind kind,
                        int is_negative, struct vt_view digits)
{
    const size_t quote =
        kind != VT_TYPE_INT32 &&
        (kind != VT_TYPE_INT || !is_at_most(digits, "9007199254740991"));

    (void)vt_buf_put(out, "\"", quote);
    (void)vt_buf_put(out, "-", is_negative != 0);
    (void)vt_buf_put(out, digits.ptr, digits.len);
    (void)vt_buf_put(out, "\"", quote);
}

int vt_read_amount(struct vt_checker *c, const struct vt_token *token,
                   struct vt_amount *out)
{
    struct number n;

    *out = vt_amount_u64(0);
    if (!read_typed(c, VT_TYPE_AMOUNT, token, &n)) {
        return 0;
    }
    for (size_t i = 0; i < n.digits.len; i++) {
        (void)!vt_amount_mul_u64(*out, 10, out);
        (void)!vt_amount_add(*out, vt_amount_u64(n.digits.ptr[i] & 15u), out);
    }
    return 1;
}

int vt_read_count(struct vt_checker *c, const struct vt_token *token,
                  uint64_t *out)
{
    struct vt_amount n;
    const int is_good =
        vt_read_amount(c, token, &n) && n.hi == 0 && n.lo <= INT64_MAX;

    *out = n.lo;
    return is_good ||
           vt_check_fail(c, token, "a whole number from 0 to 2^63 - 1");
}

void vt_put_json_amount(struct vt_buf *out, struct vt_amount amount)
{
    char text[64];

    vt_amount_format(amount, 0, text);
    vt_put_json_digits(out, VT_TYPE_AMOUNT, 0, vt_view_str(text));
}

void vt_put_json_int(struct vt_buf *out, int64_t number)
{
    const uint64_t bits = (uint64_t)number;
    char text[64];

    vt_amount_format(vt_amount_u64(number < 0 ? 0 - bits : bits), 0, text);
    vt_put_json_digits(out, VT_TYPE_INT, number < 0, vt_view_str(text));
}

/* ---- addresses, assets and bytes ----------------------------------------- */

/* A call names the same few addresses again and again, and checking one costs
 * more than the rest of a request. So each thread remembers the latest ones. */
struct known_address {
    char text[VT_BECH32_TEXT_MAX];
    size_t len; /* 0 in an unused place */
    struct vt_address address;
};

static _Thread_local struct {
    struct known_address list[KNOWN_ADDRESSES];
    size_t count;
} known;

static void remember(struct vt_view text, const struct vt_address *address)
{
    struct known_address *k = &known.list[known.count++ % KNOWN_ADDRESSES];

    memcpy(k->text, text.ptr, text.len);
    k->len = text.len;
    k->address = *address;
}

static int recall(struct vt_view text, struct vt_address *out)
{
    for (size_t i = 0; i < KNOWN_ADDRESSES && text.len > 0; i++) {
        const struct known_address *k = &known.list[i];

        if (vt_view_eq(text, vt_view_of(k->text, k->len))) {
            *out = k->address;
            return 1;
        }
    }
    return 0;
}

static int parse_address(struct vt_view text, struct vt_address *out)
{
    char terminated[VT_BECH32_TEXT_MAX] = "";
    struct vt_err ignored = VT_ERR_INIT;

    if (text.len >= sizeof terminated) {
        return 0;
    }
    memcpy(terminated, text.ptr, text.len);
    if (vt_address_parse(terminated, out, &ignored) != VT_OK) {
        return 0;
    }
    remember(text, out);
    return 1;
}

int vt_read_address(struct vt_checker *c, const struct vt_token *token,
                    struct vt_address *out)
{
    const struct vt_view text = text_of(token, VT_TOKEN_STRING);

    c->gas += GAS_ADDRESS;
    return recall(text, out) || parse_address(text, out) ||
           vt_check_fail(c, token, "an address");
}

static const char *address_prefix(const struct vt_rules *rules)
{
    return rules->is_subchain ? "vs" : "vt";
}

void vt_put_json_address(struct vt_buf *out, const struct vt_rules *rules,
                         const struct vt_address *address)
{
    char text[91] = "";

    (void)vt_address_format(address_prefix(rules), address, text);
    remember(vt_view_str(text), address);
    vt_put_literal(out, "\"");
    vt_put_literal(out, text);
    vt_put_literal(out, "\"");
}

int vt_read_asset(struct vt_checker *c, const struct vt_token *token,
                  struct vt_hash *out)
{
    const struct vt_view text = text_of(token, VT_TOKEN_STRING);

    *out = vt_asset_token;
    if (token == NULL || token->kind == VT_TOKEN_NULL ||
        vt_view_eq(text, vt_view_str(c->rules->token_name))) {
        return 1;
    }
    *out = vt_asset_gas;
    return vt_view_eq(text, vt_view_str(c->rules->gas_name)) ||
           vt_hex_decode((const char *)text.ptr, text.len, out->b,
                         sizeof out->b) == 0 ||
           vt_check_fail(c, token, "a native asset's name or an asset's id");
}

void vt_put_json_asset(struct vt_buf *out, const struct vt_rules *rules,
                       const struct vt_hash *asset)
{
    if (vt_hash_eq(asset, &vt_asset_token)) {
        vt_put_json_text(out, vt_view_str(rules->token_name));
    } else if (vt_hash_eq(asset, &vt_asset_gas)) {
        vt_put_json_text(out, vt_view_str(rules->gas_name));
    } else {
        vt_put_json_hex(out, vt_view_of(asset->b, sizeof asset->b));
    }
}

/* Writes the bytes themselves, or their canonical digits. */
static int convert_hex(struct vt_checker *c, const struct vt_token *token,
                       int as_digits)
{
    const struct vt_view text = text_of(token, VT_TOKEN_STRING);
    int is_good =
        token != NULL && token->kind == VT_TOKEN_STRING && text.len % 2 == 0;
    size_t i = text.len >= 2 && memcmp(text.ptr, "0x", 2) == 0 ? 2 : 0;

    for (; is_good && i < text.len; i += 2) {
        uint8_t byte = 0;
        char digits[3];

        is_good = vt_hex_decode((const char *)text.ptr + i, 2, &byte, 1) == 0;
        vt_hex_encode(&byte, 1, digits);
        (void)(as_digits ? vt_buf_put(c->out, digits, 2)
                         : vt_buf_put_u8(c->out, byte));
    }
    return is_good || vt_check_fail(c, token, "bytes in hexadecimal");
}

int vt_read_bytes(struct vt_checker *c, const struct vt_token *token)
{
    return convert_hex(c, token, 0);
}

/* ---- any of them --------------------------------------------------------- */

/* What a contract stores under the wrong form of an address is lost. */
static int check_account(struct vt_checker *c, const struct vt_token *token,
                         const struct vt_address *address)
{
    const struct vt_address account = vt_exec_account(c->x, address);

    c->gas += VT_GAS_READ;
    vt_put_json_address(c->out, c->rules, &account);
    return !vt_exec_is_ambiguous(c->x, &account) ||
           vt_check_fail(c, token,
                         "the account's own address, because no transaction "
                         "has shown whose Ethereum address this is");
}

static int check_address(struct vt_checker *c, const struct vt_token *token)
{
    struct vt_address address;

    if (!vt_read_address(c, token, &address)) {
        return 0;
    }
    if (c->x != NULL && address.b[0] == VT_SCHEME_SECP256K1) {
        return check_account(c, token, &address);
    }
    /* A valid address has one case, so its prefix shows if it is canonical. */
    if (memcmp(token->text.ptr, address_prefix(c->rules), 2) == 0) {
        vt_token_put_string(token, c->out);
    } else {
        vt_put_json_address(c->out, c->rules, &address);
    }
    return 1;
}

int vt_check_scalar(struct vt_checker *c, enum vt_type_kind kind,
                    const struct vt_token *token)
{
    struct vt_hash asset;
    struct number n;
    int is_good;

    switch (kind) {
    case VT_TYPE_BOOL:
        if (token == NULL || token->kind != VT_TOKEN_BOOL) {
            return vt_check_fail(c, token, "true or false");
        }
        (void)vt_buf_put(c->out, token->text.ptr, token->text.len);
        return 1;
    case VT_TYPE_STRING:
        if (token == NULL || token->kind != VT_TOKEN_STRING) {
            return vt_check_fail(c, token, "a string");
        }
        vt_token_put_string(token, c->out);
        return 1;
    case VT_TYPE_BYTES:
        vt_put_literal(c->out, "\"");
        is_good = convert_hex(c, token, 1);
        vt_put_literal(c->out, "\"");
        return is_good;
    case VT_TYPE_ADDRESS:
        return check_address(c, token);
    case VT_TYPE_ASSET:
        is_good = token == NULL ? vt_check_fail(c, token, "an asset")
                                : vt_read_asset(c, token, &asset);
        vt_put_json_asset(c->out, c->rules, is_good ? &asset : &vt_asset_token);
        return is_good;
    default:
        if (!read_typed(c, kind, token, &n)) {
            return 0;
        }
        n.digits.len += n.fraction.len;
        vt_put_json_digits(c->out, kind, n.is_negative, n.digits);
        return 1;
    }
}
