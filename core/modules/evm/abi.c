/* SPDX-License-Identifier: Apache-2.0
 *
 * abi.c - see abi.h.
 *
 * The reader takes only the bytes that Solidity's own encoder writes. No two
 * values can therefore share bytes, and the work is linear in the input.
 */
#include "modules/evm/abi.h"

#include "base/bytes.h"
#include "base/status.h"
#include "base/utf8.h"
#include "modules/contracts/prices.h"
#include "modules/contracts/value.h"
#include "modules/evm/private.h"

#define TYPES_TEXT_MAX 1024u /* of a method's signature, and of its result */
#define NESTING_MAX 12u
#define ADDRESS_AT (VT_ABI_WORD - VT_ETH_ADDRESS_LEN)
#define BILLION 1000000000u

enum {
    GAS_SIGNATURE = 1000,
    GAS_SIGNATURE_BYTE = 30,
    GAS_VALUE = 500,
    GAS_ADDRESS = 3 * VT_GAS_READ,
    GAS_ENUM_NAME = 4
};

static int fail(struct vt_abi *abi, const char *error, const char *text)
{
    abi->error = error;
    (void)vt_err_set(&abi->err, VT_E_INVALID, "%s", text);
    return 0;
}

static int spend(struct vt_abi *abi, uint64_t gas)
{
    abi->gas += gas;
    return abi->gas <= abi->gas_max ||
           fail(abi, "OutOfGas", "the call ran out of gas");
}

static int has_room(struct vt_abi *abi, const struct vt_buf *out)
{
    vt_run_check_memory(abi->x, out);
    return out->failed == VT_OK ||
           fail(abi, "TooLarge", "a converted value has at most 65536 bytes");
}

/* ---- types --------------------------------------------------------------- */

/* The limit on the text ends a record that contains itself, or that doubles at
 * each level. All other functions rely on both limits. */
static int put_type(const struct vt_type *type, uint32_t depth,
                    struct vt_buf *out)
{
    static const char *const names[] = {
        [VT_TYPE_BOOL] = "bool",       [VT_TYPE_INT32] = "int32",
        [VT_TYPE_INT] = "int64",       [VT_TYPE_AMOUNT] = "uint256",
        [VT_TYPE_BIGINT] = "int256",   [VT_TYPE_DECIMAL] = "string",
        [VT_TYPE_STRING] = "string",   [VT_TYPE_BYTES] = "bytes",
        [VT_TYPE_ADDRESS] = "address", [VT_TYPE_ASSET] = "address",
        [VT_TYPE_ENUM] = "uint8"};
    const struct vt_declaration *d = type->declaration;
    int is_good = depth <= NESTING_MAX;

    if (type->item != NULL) {
        /* JSON cannot tell the two levels of T?? apart. */
        is_good = is_good && vt_type_required(type)->kind != VT_TYPE_OPTIONAL &&
                  put_type(type->item, depth + 1, out);
        vt_put_literal(out, "[]");
    } else if (type->kind == VT_TYPE_RECORD) {
        is_good = is_good && d->count > 0;
        for (uint32_t i = 0; is_good && i < d->count; i++) {
            vt_put_literal(out, i == 0 ? "(" : ",");
            is_good = put_type(d->members[i].type, depth + 1, out);
        }
        vt_put_literal(out, ")");
    } else {
        vt_put_literal(out, names[type->kind]);
    }
    return is_good && out->len <= TYPES_TEXT_MAX && out->failed == VT_OK;
}

int vt_abi_signature(struct vt_abi *abi, const struct vt_declaration *method,
                     uint32_t count, struct vt_buf *out)
{
    int is_good;

    vt_buf_clear(out);
    is_good = method->result == NULL || put_type(method->result, 0, out);
    abi->gas += GAS_SIGNATURE + GAS_SIGNATURE_BYTE * out->len;
    vt_buf_clear(out);
    (void)vt_buf_put(out, method->name.ptr, method->name.len);
    vt_put_literal(out, "(");
    for (uint32_t i = 0; is_good && i < count; i++) {
        (void)vt_buf_put(out, ",", i > 0);
        is_good = put_type(method->members[i].type, 0, out);
    }
    vt_put_literal(out, ")");
    abi->gas += GAS_SIGNATURE_BYTE * out->len;
    vt_run_check_memory(abi->x, out);
    return is_good && out->len <= TYPES_TEXT_MAX && out->failed == VT_OK;
}

/* Returns 0 for a type whose values are dynamic, and so follow the heads. */
static size_t static_size(const struct vt_type *type)
{
    size_t size = 0;

    if (type->kind != VT_TYPE_RECORD) {
        return type->item != NULL || type->kind == VT_TYPE_DECIMAL ||
                       type->kind == VT_TYPE_STRING ||
                       type->kind == VT_TYPE_BYTES
                   ? 0
                   : VT_ABI_WORD;
    }
    for (uint32_t i = 0; i < type->declaration->count; i++) {
        const size_t part = static_size(type->declaration->members[i].type);

        if (part == 0) {
            return 0;
        }
        size += part;
    }
    return size;
}

/* The arguments of a call, the fields of a record or the items of a list. */
struct sequence {
    const struct vt_typed_name *members; /* NULL in a list */
    const struct vt_type *item;
    size_t count;
    int is_record;
};

static const struct vt_type *type_at(const struct sequence *s, size_t index)
{
    return s->members != NULL ? s->members[index].type : s->item;
}

static size_t head_size(const struct vt_type *type)
{
    const size_t size = static_size(type);

    return size == 0 ? VT_ABI_WORD : size;
}

static size_t heads_size(const struct sequence *s)
{
    size_t size = 0;

    if (s->members == NULL) {
        return s->count == 0 ? 0 : s->count * head_size(s->item);
    }
    for (size_t i = 0; i < s->count; i++) {
        size += head_size(s->members[i].type);
    }
    return size;
}

static struct sequence fields_of(const struct vt_type *record)
{
    return (struct sequence){.members = record->declaration->members,
                             .count = record->declaration->count,
                             .is_record = 1};
}

/* ---- words --------------------------------------------------------------- */

static int is_filled(const uint8_t *bytes, size_t len, uint8_t filler)
{
    while (len > 0 && bytes[len - 1] == filler) {
        len--;
    }
    return len == 0;
}

/* Returns SIZE_MAX for a number that no length or offset can be. */
static size_t size_of_word(const uint8_t word[VT_ABI_WORD])
{
    const uint64_t low = vt_get_u64be(word + VT_ABI_WORD - 8);

    return is_filled(word, VT_ABI_WORD - 8, 0) && low <= VT_ABI_BYTES_MAX
               ? (size_t)low
               : SIZE_MAX;
}

static void negate(uint8_t word[VT_ABI_WORD])
{
    uint32_t carry = 1;

    for (size_t i = VT_ABI_WORD; i-- > 0; carry >>= 8) {
        carry += (uint8_t)~word[i];
        word[i] = (uint8_t)carry;
    }
}

/* Divides in place, and returns the remainder. */
static uint32_t take_nine_digits(uint8_t word[VT_ABI_WORD])
{
    uint64_t rest = 0;

    for (size_t i = 0; i < VT_ABI_WORD; i++) {
        rest = rest << 8 | word[i];
        word[i] = (uint8_t)(rest / BILLION);
        rest %= BILLION;
    }
    return (uint32_t)rest;
}

/* Returns 0 if the product has more than 256 bits. */
static int append_digit(uint8_t word[VT_ABI_WORD], uint32_t digit)
{
    uint32_t carry = digit;

    for (size_t i = VT_ABI_WORD; i-- > 0; carry >>= 8) {
        carry += 10u * word[i];
        word[i] = (uint8_t)carry;
    }
    return carry == 0;
}

/* Takes a length, so many bytes, and the zeros up to the next word. */
static int take_bytes(struct vt_rd *rd, struct vt_view *out)
{
    const struct vt_view word = vt_rd_bytes(rd, VT_ABI_WORD);
    struct vt_view padding;

    *out = vt_rd_bytes(rd, rd->failed ? 0 : size_of_word(word.ptr));
    padding = vt_rd_bytes(rd, -out->len % VT_ABI_WORD);
    return !rd->failed && is_filled(padding.ptr, padding.len, 0);
}

int vt_abi_read_error(struct vt_view data, struct vt_view *text)
{
    static const uint8_t start[VT_ABI_SELECTOR_LEN + VT_ABI_WORD] = {
        0x08, 0xc3, 0x79, 0xa0,
        [VT_ABI_SELECTOR_LEN + VT_ABI_WORD - 1] = VT_ABI_WORD};
    struct vt_rd rd;

    vt_rd_init(&rd, data);
    return vt_view_eq(vt_rd_bytes(&rd, sizeof start),
                      vt_view_of(start, sizeof start)) &&
           take_bytes(&rd, text) && vt_rd_end(&rd);
}

/* ---- reading ------------------------------------------------------------- */

static int read_value(struct vt_abi *abi, const struct vt_type *type,
                      struct vt_rd *rd, struct vt_buf *out);

static int misread(struct vt_abi *abi, const char *text)
{
    return fail(abi, "TypeError", text);
}

static int read_integer(struct vt_abi *abi, enum vt_type_kind kind,
                        const uint8_t given[VT_ABI_WORD], struct vt_buf *out)
{
    static const uint8_t widths[] = {[VT_TYPE_INT32] = 4,
                                     [VT_TYPE_INT] = 8,
                                     [VT_TYPE_AMOUNT] = 16,
                                     [VT_TYPE_BIGINT] = VT_ABI_WORD};
    const size_t first = VT_ABI_WORD - widths[kind];
    const int is_negative = kind != VT_TYPE_AMOUNT && given[first] >= 0x80;
    uint8_t word[VT_ABI_WORD];
    char digits[81];
    size_t at = sizeof digits;

    if (!is_filled(given, first, is_negative ? UINT8_MAX : 0)) {
        return misread(abi, kind == VT_TYPE_AMOUNT
                                ? "an amount is at most 2^128 - 1"
                                : "the integer is out of its type's range");
    }
    memcpy(word, given, sizeof word);
    if (is_negative) {
        negate(word);
    }
    do {
        uint32_t part = take_nine_digits(word);

        for (size_t i = 0; i < 9; i++, part /= 10) {
            digits[--at] = (char)('0' + part % 10);
        }
    } while (!is_filled(word, sizeof word, 0));
    while (at + 1 < sizeof digits && digits[at] == '0') {
        at++;
    }
    vt_put_json_digits(out, kind, is_negative,
                       vt_view_of(digits + at, sizeof digits - at));
    return 1;
}

/* What a contract stores under the wrong form of an address is lost. */
static int put_owner(struct vt_abi *abi, const struct vt_evm_place *place,
                     struct vt_buf *out)
{
    if (vt_exec_is_ambiguous(abi->x, &place->owner)) {
        return misread(abi, "the owner of this address must first send any "
                            "transaction, to show which account it means");
    }
    vt_put_json_address(out, abi->x->rules, &place->owner);
    return 1;
}

static int read_address(struct vt_abi *abi, enum vt_type_kind kind,
                        const uint8_t word[VT_ABI_WORD], struct vt_buf *out)
{
    struct vt_evm_place place;

    if (!is_filled(word, ADDRESS_AT, 0)) {
        return misread(abi, "an address has 20 bytes");
    }
    if (!spend(abi, GAS_ADDRESS)) {
        return 0;
    }
    vt_evm_find(abi->x, word + ADDRESS_AT, &place);
    if (kind == VT_TYPE_ADDRESS) {
        return put_owner(abi, &place, out);
    }
    if (place.entry.role != VT_EVM_ROLE_TOKEN) {
        return misread(abi, "no asset has its ERC-20 contract at this address");
    }
    vt_put_json_asset(out, abi->x->rules, &place.entry.id);
    return 1;
}

static int read_text(struct vt_abi *abi, enum vt_type_kind kind,
                     struct vt_rd *rd, struct vt_buf *out)
{
    struct vt_view bytes;

    if (!take_bytes(rd, &bytes)) {
        return misread(abi,
                       "the bytes are cut short, or not padded with zeros");
    }
    if (!spend(abi, VT_GAS_JSON_BYTE * bytes.len)) {
        return 0;
    }
    if (kind == VT_TYPE_BYTES) {
        vt_put_json_hex(out, bytes);
        return 1;
    }
    for (size_t at = 0, len = 0; at < bytes.len; at += len) {
        len = vt_utf8_len(bytes.ptr + at, bytes.len - at);
        if (len == 0) {
            return misread(abi, "the string is not UTF-8");
        }
    }
    vt_put_json_text(out, bytes);
    return 1;
}

static int read_element(struct vt_abi *abi, const struct vt_type *type,
                        struct vt_rd *heads, size_t offset, struct vt_rd *tails,
                        struct vt_buf *out)
{
    if (static_size(type) != 0) {
        return read_value(abi, type, heads, out);
    }
    return size_of_word(vt_rd_bytes(heads, VT_ABI_WORD).ptr) == offset
               ? read_value(abi, type, tails, out)
               : misread(abi, "the offset is not that of the next free byte");
}

/* Writes the values with commas between them. */
static int read_sequence(struct vt_abi *abi, const struct sequence *s,
                         struct vt_rd *rd, struct vt_buf *out)
{
    const size_t start = rd->left;
    struct vt_rd heads;

    vt_rd_init(&heads, vt_rd_bytes(rd, heads_size(s)));
    if (rd->failed) {
        return misread(abi, "the call data is cut short");
    }
    for (size_t i = 0; i < s->count; i++) {
        (void)vt_buf_put(out, ",", i > 0);
        if (s->is_record) {
            vt_put_json_text(out, s->members[i].name);
            vt_put_literal(out, ":");
        }
        if (read_element(abi, type_at(s, i), &heads, start - rd->left, rd,
                         out)) {
            continue;
        }
        (void)(s->members != NULL ? vt_err_wrap(&abi->err, "%.*s",
                                                VT_QUOTE(s->members[i].name))
                                  : vt_err_wrap(&abi->err, "item %zu", i + 1));
        return 0;
    }
    return 1;
}

static int read_list(struct vt_abi *abi, const struct vt_type *type,
                     size_t count, struct vt_rd *rd, struct vt_buf *out)
{
    const struct sequence items = {.item = type->item, .count = count};
    int is_good;

    if (type->kind == VT_TYPE_OPTIONAL) {
        vt_put_literal(out, count == 0 ? "null" : "");
        return count <= 1
                   ? read_sequence(abi, &items, rd, out)
                   : misread(abi, "an optional value has at most 1 item");
    }
    if (count > rd->left / VT_ABI_WORD) {
        return misread(abi, "the call data is cut short");
    }
    vt_put_literal(out, "[");
    is_good = read_sequence(abi, &items, rd, out);
    vt_put_literal(out, "]");
    return is_good;
}

static int read_word(struct vt_abi *abi, const struct vt_type *type,
                     struct vt_rd *rd, struct vt_buf *out)
{
    const uint8_t *word = vt_rd_bytes(rd, VT_ABI_WORD).ptr;
    const size_t number = rd->failed ? 0 : size_of_word(word);

    if (rd->failed) {
        return misread(abi, "the call data is cut short");
    }
    switch (type->kind) {
    case VT_TYPE_BOOL:
        vt_put_literal(out, number == 0 ? "false" : "true");
        return number <= 1 || misread(abi, "a bool is 0 or 1");
    case VT_TYPE_ENUM:
        if (number >= type->declaration->count) {
            return misread(abi, "the enum has no value with this number");
        }
        vt_put_json_text(out, type->declaration->members[number].name);
        return 1;
    case VT_TYPE_ADDRESS:
    case VT_TYPE_ASSET:
        return read_address(abi, type->kind, word, out);
    case VT_TYPE_OPTIONAL:
    case VT_TYPE_LIST:
        return read_list(abi, type, number, rd, out);
    default:
        return read_integer(abi, type->kind, word, out);
    }
}

static int read_value(struct vt_abi *abi, const struct vt_type *type,
                      struct vt_rd *rd, struct vt_buf *out)
{
    int is_good = spend(abi, GAS_VALUE) && has_room(abi, out);

    if (is_good && type->kind == VT_TYPE_RECORD) {
        const struct sequence fields = fields_of(type);

        vt_put_literal(out, "{");
        is_good = read_sequence(abi, &fields, rd, out);
        vt_put_literal(out, "}");
    } else if (is_good) {
        is_good = type->item == NULL && static_size(type) == 0
                      ? read_text(abi, type->kind, rd, out)
                      : read_word(abi, type, rd, out);
    }
    return is_good;
}

/* A selector may leave out optional parameters at the end, so callers outlast
 * an upgrade that appends one. Returns how many it has, or UINT32_MAX. */
static uint32_t match(struct vt_abi *abi, const struct vt_declaration *method,
                      const uint8_t *selector, struct vt_buf *text)
{
    for (uint32_t count = method->count; spend(abi, 0); count--) {
        uint8_t hash[VT_HASH_LEN];

        if (vt_abi_signature(abi, method, count, text)) {
            vt_keccak256(vt_buf_view(text), hash);
            if (memcmp(hash, selector, VT_ABI_SELECTOR_LEN) == 0) {
                return count;
            }
        }
        if (count == 0 ||
            method->members[count - 1].type->kind != VT_TYPE_OPTIONAL) {
            break;
        }
    }
    return UINT32_MAX;
}

static const struct vt_declaration *find_method(
    struct vt_abi *abi, const struct vt_interface *interface,
    const uint8_t *selector, uint32_t *count)
{
    const struct vt_declarations *methods = &interface->methods;
    struct vt_buf text = VT_BUF_INIT(2 * (size_t)TYPES_TEXT_MAX);
    const struct vt_declaration *found = NULL;

    for (uint32_t i = 0; found == NULL && i < methods->count; i++) {
        *count = match(abi, &methods->items[i], selector, &text);
        found = *count == UINT32_MAX ? NULL : &methods->items[i];
    }
    vt_buf_fini(&text);
    if (found == NULL && spend(abi, 0)) {
        char digits[2 * VT_ABI_SELECTOR_LEN + 1];

        vt_hex_encode(selector, VT_ABI_SELECTOR_LEN, digits);
        abi->error = "UnknownMethod";
        (void)vt_err_set(&abi->err, VT_E_INVALID,
                         "%.*s has no method with the selector 0x%s",
                         VT_QUOTE(interface->name), digits);
    }
    return found;
}

int vt_abi_read_call(struct vt_abi *abi, const struct vt_interface *interface,
                     struct vt_view data, struct vt_buf *out)
{
    const struct vt_declaration *method;
    uint32_t count = 0;
    struct vt_rd rd;

    if (data.len < VT_ABI_SELECTOR_LEN) {
        return fail(abi, "UnknownMethod",
                    "the call has no selector; call one of the methods");
    }
    vt_rd_init(&rd, data);
    method = find_method(abi, interface,
                         vt_rd_bytes(&rd, VT_ABI_SELECTOR_LEN).ptr, &count);
    if (method == NULL) {
        return 0;
    }
    vt_put_literal(out, "[");
    vt_put_json_text(out, method->name);
    (void)vt_buf_put(out, ",", count > 0);
    if (!read_sequence(
            abi, &(struct sequence){.members = method->members, .count = count},
            &rd, out)) {
        (void)vt_err_wrap(&abi->err, "%.*s", VT_QUOTE(method->name));
        return 0;
    }
    vt_put_literal(out, "]");
    return (vt_rd_end(&rd) || misread(abi, "bytes follow the last argument")) &&
           spend(abi, 0) && has_room(abi, out);
}

/* ---- writing ------------------------------------------------------------- */

static int write_value(struct vt_abi *abi, const struct vt_type *type,
                       const struct vt_token *token, struct vt_buf *out);

static void write_size(size_t size, struct vt_buf *out)
{
    uint8_t word[VT_ABI_WORD];

    vt_run_amount(vt_amount_u64(size), word);
    (void)vt_buf_put(out, word, sizeof word);
}

static int write_integer(struct vt_abi *abi, struct vt_view text,
                         struct vt_buf *out)
{
    const int is_negative = text.ptr[0] == '-';
    uint8_t word[VT_ABI_WORD] = {0};
    int fits = 1;

    for (size_t i = (size_t)is_negative; fits && i < text.len; i++) {
        fits = append_digit(word, text.ptr[i] & 15u);
    }
    if (is_negative) {
        negate(word);
    }
    (void)vt_buf_put(out, word, sizeof word);
    return (fits && (word[0] >= 0x80) == is_negative) ||
           misread(abi, "the result does not fit into an int256");
}

static int write_address(struct vt_abi *abi, enum vt_type_kind kind,
                         const struct vt_token *token, struct vt_buf *out)
{
    struct vt_checker c = {.rules = abi->x->rules, .err = &abi->err};
    uint8_t word[VT_ABI_WORD] = {0};
    struct vt_address address = {{0}};
    struct vt_hash asset;

    if (kind == VT_TYPE_ADDRESS) {
        (void)vt_read_address(&c, token, &address);
        memcpy(word + ADDRESS_AT, vt_evm_shown(&address), VT_ETH_ADDRESS_LEN);
    } else {
        (void)vt_read_asset(&c, token, &asset);
        vt_evm_token_address(&asset, word + ADDRESS_AT);
    }
    (void)vt_buf_put(out, word, sizeof word);
    return spend(abi, c.gas);
}

static void write_text(enum vt_type_kind kind, const struct vt_token *token,
                       struct vt_buf *out)
{
    static const uint8_t zeros[VT_ABI_WORD];
    const size_t start = out->len + VT_ABI_WORD;
    uint8_t *bytes;

    write_size(0, out);
    if (kind != VT_TYPE_BYTES) {
        vt_token_put_text(token, out);
    } else if ((bytes = vt_buf_grow(out, token->text.len / 2)) != NULL) {
        (void)vt_hex_decode((const char *)token->text.ptr, token->text.len,
                            bytes, token->text.len / 2);
    }
    if (out->failed == VT_OK) {
        vt_run_amount(vt_amount_u64(out->len - start),
                      out->data + start - VT_ABI_WORD);
        (void)vt_buf_put(out, zeros, (start - out->len) % VT_ABI_WORD);
    }
}

/* Writes the heads, or the tails with their offsets into those heads. */
static int write_pass(struct vt_abi *abi, const struct sequence *s,
                      const struct vt_token *token, const size_t *heads_at,
                      struct vt_buf *out)
{
    size_t head = 0;

    for (size_t i = 0; i < s->count; i++, token = vt_token_next(token)) {
        const struct vt_type *type = type_at(s, i);
        const int is_dynamic = static_size(type) == 0;

        token += s->is_record; /* the field's name */
        if (is_dynamic && heads_at == NULL) {
            write_size(0, out);
        } else if (is_dynamic) {
            vt_run_amount(vt_amount_u64(out->len - *heads_at),
                          out->data + *heads_at + head);
        }
        if (is_dynamic == (heads_at != NULL) &&
            !write_value(abi, type, token, out)) {
            return 0;
        }
        head += head_size(type);
    }
    return has_room(abi, out);
}

static int write_sequence(struct vt_abi *abi, struct sequence s,
                          const struct vt_token *first, struct vt_buf *out)
{
    const size_t start = out->len;

    return write_pass(abi, &s, first, NULL, out) &&
           write_pass(abi, &s, first, &start, out);
}

static int write_value(struct vt_abi *abi, const struct vt_type *type,
                       const struct vt_token *token, struct vt_buf *out)
{
    const int is_list = type->kind == VT_TYPE_LIST;
    struct sequence items = {.item = type->item};

    if (!spend(abi, GAS_VALUE) || !has_room(abi, out)) {
        return 0;
    }
    switch (type->kind) {
    case VT_TYPE_OPTIONAL:
    case VT_TYPE_LIST:
        items.count = is_list ? token->count : token->kind != VT_TOKEN_NULL;
        write_size(items.count, out);
        return write_sequence(abi, items, token + is_list, out);
    case VT_TYPE_RECORD:
        return write_sequence(abi, fields_of(type), token + 1, out);
    case VT_TYPE_BOOL:
        write_size(token->text.ptr[0] == 't', out);
        return 1;
    case VT_TYPE_ENUM:
        write_size((size_t)(vt_member_find(type->declaration, token->text) -
                            type->declaration->members),
                   out);
        return spend(abi, (uint64_t)GAS_ENUM_NAME * type->declaration->count);
    case VT_TYPE_ADDRESS:
    case VT_TYPE_ASSET:
        return write_address(abi, type->kind, token, out);
    case VT_TYPE_DECIMAL:
    case VT_TYPE_STRING:
    case VT_TYPE_BYTES:
        write_text(type->kind, token, out);
        return 1;
    default:
        return write_integer(abi, token->text, out);
    }
}

int vt_abi_write_result(struct vt_abi *abi, const struct vt_type *type,
                        struct vt_view json, struct vt_buf *out)
{
    struct vt_buf tokens = VT_TOKENS_INIT;
    const struct vt_token *root = NULL;
    const int is_good =
        spend(abi, 2 * (uint64_t)VT_GAS_JSON_BYTE * json.len) &&
        (vt_tokens_parse(json, &tokens, &root, &abi->err) == VT_OK ||
         misread(abi, "the result is not JSON")) &&
        write_sequence(abi, (struct sequence){.item = type, .count = 1}, root,
                       out);

    vt_run_check_memory(abi->x, &tokens);
    vt_buf_fini(&tokens);
    return is_good;
}
