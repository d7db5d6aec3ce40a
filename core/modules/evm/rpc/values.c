/* SPDX-License-Identifier: Apache-2.0
 *
 * values.c - reads and prints the values of Ethereum's JSON-RPC.
 */
#include "base/utf8.h"
#include "modules/evm/rpc/rpc.h"

#define WORD_DIGITS 64u

/* ---- reading ------------------------------------------------------------- */

void vt_evm_fail_param(struct vt_evm_job *job, const char *name,
                       const char *wanted)
{
    vt_evm_fail(job, VT_RPC_PARAMS, "invalid argument: %s must be %s", name,
                wanted);
}

/* Returns what follows "0x", or NULL. */
static const char *digits_of(const struct vt_json *value)
{
    const char *text = vt_json_text_or(value, "", "");

    return strncmp(text, "0x", 2) == 0 ? text + 2 : NULL;
}

int vt_evm_parse_word(struct vt_evm_job *job, const struct vt_json *value,
                      const char *name, uint8_t out[32])
{
    const char *digits = digits_of(value);
    const size_t len = digits == NULL ? 0 : strlen(digits);
    char padded[WORD_DIGITS];
    uint64_t number;

    if (vt_json_is_null(value)) {
        return 0;
    }
    if (vt_json_get_u64(value, "", &number, NULL) == VT_OK) {
        vt_run_amount(vt_amount_u64(number), out);
        return 1;
    }
    if (len > 0 && len <= sizeof padded) {
        memset(padded, '0', sizeof padded);
        memcpy(padded + sizeof padded - len, digits, len);
        if (vt_hex_decode(padded, sizeof padded, out, 32) == 0) {
            return 1;
        }
    }
    vt_evm_fail_param(job, name, "0x and 1 to 64 hexadecimal digits");
    return 0;
}

int vt_evm_parse_u64(struct vt_evm_job *job, const struct vt_json *value,
                     const char *name, uint64_t *out)
{
    struct vt_amount number;
    uint8_t word[32];

    if (!vt_evm_parse_word(job, value, name, word)) {
        return 0;
    }
    if (!vt_run_read_amount(word, &number) || number.hi != 0) {
        vt_evm_fail_param(job, name, "a number of at most 64 bits");
        return 0;
    }
    *out = number.lo;
    return 1;
}

int vt_evm_parse_fixed(struct vt_evm_job *job, const struct vt_json *value,
                       const char *name, uint8_t *out, size_t len)
{
    const char *digits = digits_of(value);

    if (vt_json_is_null(value)) {
        return 0;
    }
    if (digits == NULL ||
        vt_hex_decode(digits, strlen(digits), out, len) != 0) {
        vt_evm_fail(
            job, VT_RPC_PARAMS,
            "invalid argument: %s must be 0x and %zu hexadecimal digits", name,
            2 * len);
        return 0;
    }
    return 1;
}

int vt_evm_parse_bytes(struct vt_evm_job *job, const struct vt_json *value,
                       const char *name, struct vt_buf *out)
{
    const char *digits = digits_of(value);
    const size_t len = digits == NULL ? 0 : strlen(digits);
    uint8_t *bytes = len < 2 ? NULL : vt_buf_grow(out, len / 2);

    if (vt_json_is_null(value) || vt_evm_fail_on(job, out->failed)) {
        return 0;
    }
    if (digits == NULL ||
        (len > 0 &&
         (bytes == NULL || vt_hex_decode(digits, len, bytes, len / 2) != 0))) {
        vt_evm_fail_param(job, name,
                          "0x and an even number of hexadecimal digits");
        return 0;
    }
    return 1;
}

/* Every block is final, so `requireCanonical` of EIP-1898 always holds. */
int vt_evm_parse_tag(struct vt_evm_job *job, const struct vt_json *value,
                     const char *name, struct vt_evm_tag *out)
{
    const struct vt_json *hash = vt_json_at(value, "blockHash");
    const struct vt_json *number = vt_json_at(value, "blockNumber");
    const struct vt_json *inner = hash != NULL     ? hash
                                  : number != NULL ? number
                                                   : value;
    const char *text = vt_json_text_or(inner, "", "");

    if (vt_json_is_null(value)) {
        return 0;
    }
    *out = (struct vt_evm_tag){.kind = VT_EVM_NUMBER};
    if (hash != NULL && number != NULL) {
        vt_evm_fail_param(job, name, "either a blockHash or a blockNumber");
    } else if (hash != NULL || strlen(text) == 2 + WORD_DIGITS) {
        out->kind = VT_EVM_HASH;
        (void)vt_evm_parse_fixed(job, inner, name, out->hash.b, VT_HASH_LEN);
    } else if (strcmp(text, "latest") == 0 || strcmp(text, "safe") == 0 ||
               strcmp(text, "finalized") == 0) {
        out->kind = VT_EVM_LATEST;
    } else if (strcmp(text, "pending") == 0) {
        out->kind = VT_EVM_PENDING;
    } else if (digits_of(inner) != NULL) {
        (void)vt_evm_parse_u64(job, inner, name, &out->number);
    } else if (strcmp(text, "earliest") != 0) {
        vt_evm_fail_param(job, name,
                          "a hexadecimal number, a block's hash, latest, safe, "
                          "finalized, pending or earliest");
    }
    return job->code == 0;
}

struct vt_view vt_evm_revert_reason(struct vt_view output)
{
    static const uint8_t head[4 + 32] = {0x08, 0xc3, 0x79, 0xa0, [35] = 32};
    const size_t text_at = sizeof head + 32;
    struct vt_amount len;

    return output.len >= text_at &&
                   memcmp(output.ptr, head, sizeof head) == 0 &&
                   vt_run_read_amount(output.ptr + sizeof head, &len) &&
                   len.hi == 0 && len.lo <= output.len - text_at
               ? vt_view_of(output.ptr + text_at, (size_t)len.lo)
               : vt_view_str("");
}

/* ---- printing ------------------------------------------------------------ */

void vt_evm_put_raw(struct vt_buf *out, const char *key, const char *json)
{
    const uint8_t last = out->len == 0 ? '[' : out->data[out->len - 1];

    if (last != '[' && last != '{') {
        (void)vt_buf_put_u8(out, ',');
    }
    if (key != NULL) {
        (void)vt_buf_put_u8(out, '"');
        (void)vt_buf_put(out, key, strlen(key));
        (void)vt_buf_put(out, "\":", 2);
    }
    (void)vt_buf_put(out, json, strlen(json));
}

void vt_evm_put_end(struct vt_buf *out, char bracket)
{
    (void)vt_buf_put_u8(out, (uint8_t)bracket);
}

void vt_evm_put_data(struct vt_buf *out, const char *key, const uint8_t *bytes,
                     size_t len)
{
    char *digits;

    vt_evm_put_raw(out, key, "\"0x");
    digits = (char *)vt_buf_grow(out, 2 * len + 1);
    if (digits != NULL) {
        vt_hex_encode(bytes, len, digits);
        digits[2 * len] = '"';
    }
}

static void put_number(struct vt_buf *out, const char *key,
                       const uint8_t *bytes, size_t len)
{
    char digits[WORD_DIGITS + 1];
    size_t zeros = 0;

    vt_hex_encode(bytes, len, digits);
    while (zeros + 1 < 2 * len && digits[zeros] == '0') {
        zeros++;
    }
    digits[2 * len] = '"';
    vt_evm_put_raw(out, key, "\"0x");
    (void)vt_buf_put(out, digits + zeros, 2 * len + 1 - zeros);
}

void vt_evm_put_word(struct vt_buf *out, const char *key,
                     const uint8_t word[32])
{
    put_number(out, key, word, 32);
}

void vt_evm_put_u64(struct vt_buf *out, const char *key, uint64_t number)
{
    uint8_t bytes[8];

    vt_put_u64be(bytes, number);
    put_number(out, key, bytes, sizeof bytes);
}

void vt_evm_put_amount(struct vt_buf *out, const char *key,
                       struct vt_amount amount)
{
    uint8_t word[32];

    vt_run_amount(amount, word);
    vt_evm_put_word(out, key, word);
}

void vt_evm_put_text(struct vt_buf *out, const char *key, struct vt_view text)
{
    char clean[2 * VT_API_MESSAGE_MAX];

    vt_utf8_clean(text, clean, sizeof clean);
    vt_evm_put_raw(out, key, "\"");
    for (const char *at = clean; *at != '\0'; at++) {
        if (*at == '"' || *at == '\\') {
            (void)vt_buf_put_u8(out, '\\');
        }
        (void)vt_buf_put_u8(out, (uint8_t)*at);
    }
    (void)vt_buf_put_u8(out, '"');
}
