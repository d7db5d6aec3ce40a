/* SPDX-License-Identifier: Apache-2.0
 *
 * text.c - amounts, addresses and bytes to and from text.
 */
#include "internal.h"

#include <vt/signature.h>

#include <stdio.h>
#include <string.h>

#define DECIMALS_MAX 18u

int sdk_parse_hex(const char *text, const char *name, struct vt_buf *out,
                  vtc_error *error)
{
    size_t len;
    uint8_t *bytes;

    if (!sdk_given(text, name, error)) {
        return 0;
    }
    len = strlen(text);
    if (len == 0) {
        return 1;
    }
    bytes = vt_buf_grow(out, (len + 1) / 2);
    if (out->failed == VT_E_LIMIT) {
        sdk_fail(error, VTC_INPUT, "%s exceeds %zu bytes", name, out->max);
    } else if (bytes != NULL && vt_hex_decode(text, len, bytes, len / 2) != 0) {
        sdk_fail(error, VTC_INPUT, "%s must be pairs of hexadecimal digits",
                 name);
    }
    return sdk_check(out->failed, VTC_SYSTEM, NULL, error);
}

int sdk_parse_hash(const char *text, const char *name, struct vt_hash *out,
                   vtc_error *error)
{
    if (sdk_given(text, name, error) &&
        vt_hex_decode(text, strlen(text), out->b, sizeof out->b) != 0) {
        sdk_fail(error, VTC_INPUT, "%s must be 64 hexadecimal digits", name);
    }
    return sdk_ok(error);
}

int sdk_parse_address(const char *text, struct vt_address *out,
                      vtc_error *error)
{
    struct vt_err why = VT_ERR_INIT;

    return sdk_given(text, "the address", error) &&
           sdk_check(vt_address_read(text, out, &why), VTC_INPUT, &why, error);
}

static int check_decimals(uint64_t decimals, vtc_error *error)
{
    if (decimals > DECIMALS_MAX) {
        sdk_fail(error, VTC_INPUT, "an asset has at most %u decimal places",
                 DECIMALS_MAX);
    }
    return sdk_ok(error);
}

int sdk_parse_amount(const char *text, uint64_t decimals, struct vt_amount *out,
                     vtc_error *error)
{
    struct vt_err why = VT_ERR_INIT;
    vtc_text trimmed;
    size_t point;

    if (!sdk_given(text, "the amount", error) ||
        !check_decimals(decimals, error)) {
        return 0;
    }
    /* Zeros beyond the last decimal place lose nothing. */
    point = strcspn(text, ".");
    if (strlen(text) > point + 1 + decimals) {
        const char *extra = text + point + 1 + decimals;

        if (extra[strspn(extra, "0")] == '\0' && point < 64) {
            (void)snprintf(trimmed.text, sizeof trimmed.text, "%.*s",
                           (int)(decimals == 0 ? point : point + 1 + decimals),
                           text);
            text = trimmed.text;
        }
    }
    return sdk_check(vt_amount_parse(text, (uint32_t)decimals, out, &why),
                     VTC_INPUT, &why, error);
}

vtc_text sdk_address_text(const struct vt_address *address)
{
    vtc_text out = {""};

    (void)vt_address_format("vt", address, out.text);
    return out;
}

vtc_text sdk_hash_text(const struct vt_hash *hash)
{
    vtc_text out = {""};

    vt_hex_encode(hash->b, sizeof hash->b, out.text);
    return out;
}

const char *sdk_hex(struct vt_view bytes, struct vt_buf *out, vtc_error *error)
{
    char *text;

    vt_buf_fini(out);
    vt_buf_init(out, 2 * bytes.len + 1);
    text = (char *)vt_buf_grow(out, out->max);
    if (text == NULL) {
        sdk_fail_status(error, VTC_SYSTEM, out->failed, NULL);
        return "";
    }
    vt_hex_encode(bytes.ptr, bytes.len, text);
    return text;
}

static vtc_text convert(const char *text, unsigned from, unsigned to,
                        vtc_error *error)
{
    struct vt_amount amount;
    vtc_text out = {""};

    if (check_decimals(to, error) &&
        sdk_parse_amount(text, from, &amount, error)) {
        vt_amount_format(amount, to, out.text);
    }
    return out;
}

vtc_text vtc_amount_to_units(const char *amount, unsigned decimals,
                             vtc_error *error)
{
    return convert(amount, decimals, 0, error);
}

vtc_text vtc_amount_from_units(const char *units, unsigned decimals,
                               vtc_error *error)
{
    return convert(units, 0, decimals, error);
}

vtc_text vtc_address_bytes(const char *address, vtc_error *error)
{
    struct vt_address parsed;
    vtc_text out = {""};

    if (sdk_parse_address(address, &parsed, error)) {
        vt_hex_encode(parsed.b, sizeof parsed.b, out.text);
    }
    return out;
}

int vtc_same_address(const char *first, const char *second, vtc_error *error)
{
    struct vt_address a;
    struct vt_address b;

    return sdk_parse_address(first, &a, error) &&
           sdk_parse_address(second, &b, error) &&
           memcmp(a.b + 1, b.b + 1, sizeof a.b - 1) == 0 &&
           (a.b[0] == b.b[0] || a.b[0] == VT_SCHEME_SECP256K1 ||
            b.b[0] == VT_SCHEME_SECP256K1);
}
