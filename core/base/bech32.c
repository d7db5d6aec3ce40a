/* SPDX-License-Identifier: Apache-2.0
 *
 * bech32.c - Bech32m as BIP350 specifies it, for whole bytes and a known
 * prefix. Constants and vectors are those of BIP173 and BIP350.
 */
#include "base/bech32.h"

#include "base/status.h"

#include <string.h>

#define HRP_MAX 8u
#define BYTES_MAX 40u
#define CHECKSUM_LEN 6u
#define BECH32M_CONST 0x2bc830a3u

static const char charset[] = "qpzry9x8gf2tvdw0s3jn54khce6mua7l";
/* Each character's place in `charset`, counted from 1; 0 for all others. */
static const uint8_t places[256] = {
    ['q'] = 1,  ['p'] = 2,  ['z'] = 3,  ['r'] = 4,  ['y'] = 5,  ['9'] = 6,
    ['x'] = 7,  ['8'] = 8,  ['g'] = 9,  ['f'] = 10, ['2'] = 11, ['t'] = 12,
    ['v'] = 13, ['d'] = 14, ['w'] = 15, ['0'] = 16, ['s'] = 17, ['3'] = 18,
    ['j'] = 19, ['n'] = 20, ['5'] = 21, ['4'] = 22, ['k'] = 23, ['h'] = 24,
    ['c'] = 25, ['e'] = 26, ['6'] = 27, ['m'] = 28, ['u'] = 29, ['a'] = 30,
    ['7'] = 31, ['l'] = 32};

/* The sum of the generators that five bits select, for all 32 of them. */
#define TERM(top, bit, generator) ((((top) >> (bit)) & 1u) * (generator))
#define SUM(top)                                                               \
    (TERM(top, 0, 0x3b6a57b2u) ^ TERM(top, 1, 0x26508e6du) ^                   \
     TERM(top, 2, 0x1ea119fau) ^ TERM(top, 3, 0x3d4233ddu) ^                   \
     TERM(top, 4, 0x2a1462b3u))
#define SUMS(top) SUM(top), SUM((top) + 1), SUM((top) + 2), SUM((top) + 3)

static uint32_t polymod_step(uint32_t value)
{
    static const uint32_t sums[32] = {SUMS(0u),  SUMS(4u),  SUMS(8u),
                                      SUMS(12u), SUMS(16u), SUMS(20u),
                                      SUMS(24u), SUMS(28u)};

    return (value & 0x1ffffffu) << 5 ^ sums[value >> 25];
}

static uint32_t polymod(const char *hrp, const uint8_t *values, size_t count)
{
    uint32_t chk = 1;

    for (const char *p = hrp; *p != '\0'; p++) {
        chk = polymod_step(chk) ^ ((uint32_t)(uint8_t)*p >> 5);
    }
    chk = polymod_step(chk);
    for (const char *p = hrp; *p != '\0'; p++) {
        chk = polymod_step(chk) ^ ((uint8_t)*p & 31u);
    }
    for (size_t i = 0; i < count; i++) {
        chk = polymod_step(chk) ^ values[i];
    }
    return chk;
}

/* Bytes to groups of five bits, padded with zeros. */
static size_t to_groups(const uint8_t *bytes, size_t len, uint8_t *out)
{
    uint32_t acc = 0;
    unsigned bits = 0;
    size_t count = 0;

    for (size_t i = 0; i < len; i++) {
        acc = (acc << 8 | bytes[i]) & 0xfffu;
        bits += 8;
        while (bits >= 5) {
            bits -= 5;
            out[count++] = (uint8_t)(acc >> bits & 31u);
        }
    }
    if (bits > 0) {
        out[count++] = (uint8_t)(acc << (5 - bits) & 31u);
    }
    return count;
}

vt_status vt_bech32m_encode(const char *hrp, const void *bytes, size_t len,
                            char out[VT_BECH32_TEXT_MAX])
{
    uint8_t values[BYTES_MAX * 8 / 5 + 1 + CHECKSUM_LEN] = {0};
    size_t hrp_len = strlen(hrp);
    size_t count;
    uint32_t chk;

    if (hrp_len < 1 || hrp_len > HRP_MAX || len < 1 || len > BYTES_MAX) {
        return VT_E_LIMIT;
    }
    count = to_groups(bytes, len, values);
    chk = polymod(hrp, values, count + CHECKSUM_LEN) ^ BECH32M_CONST;
    for (unsigned i = 0; i < CHECKSUM_LEN; i++) {
        values[count + i] = (uint8_t)(chk >> 5 * (5 - i) & 31u);
    }
    memcpy(out, hrp, hrp_len);
    out[hrp_len] = '1';
    for (size_t i = 0; i < count + CHECKSUM_LEN; i++) {
        out[hrp_len + 1 + i] = charset[values[i]];
    }
    out[hrp_len + 1 + count + CHECKSUM_LEN] = '\0';
    return VT_OK;
}

/* The character as a small letter; 0 when its case is not that of the text. */
static char small(char c, int upper)
{
    if (c >= 'A' && c <= 'Z') {
        return upper ? (char)(c - 'A' + 'a') : '\0';
    }
    return upper && c >= 'a' && c <= 'z' ? '\0' : c;
}

static vt_status read_values(const char *text, size_t at, size_t count,
                             int upper, uint8_t *values, struct vt_err *err)
{
    for (size_t i = 0; i < count; i++) {
        char c = small(text[at + i], upper);
        const uint8_t place = places[(uint8_t)c];

        if (c == '\0') {
            return vt_err_set(err, VT_E_INVALID,
                              "upper and lower case are mixed at position %zu",
                              at + i + 1);
        }
        if (place == 0) {
            return vt_err_set(err, VT_E_INVALID,
                              "character %zu is not one of %s", at + i + 1,
                              charset);
        }
        values[i] = (uint8_t)(place - 1);
    }
    return VT_OK;
}

static vt_status from_groups(const uint8_t *values, size_t count, uint8_t *out,
                             size_t len, struct vt_err *err)
{
    uint32_t acc = 0;
    unsigned bits = 0;
    size_t used = 0;

    for (size_t i = 0; i < count; i++) {
        acc = (acc << 5 | values[i]) & 0xfffu;
        bits += 5;
        if (bits >= 8) {
            bits -= 8;
            out[used++] = (uint8_t)(acc >> bits);
        }
    }
    if (used != len || bits >= 5 || (acc & ((1u << bits) - 1u)) != 0) {
        return vt_err_set(err, VT_E_INVALID, "padding is not zero");
    }
    return VT_OK;
}

vt_status vt_bech32m_decode(const char *hrp, const char *text, void *out,
                            size_t len, struct vt_err *err)
{
    uint8_t values[BYTES_MAX * 8 / 5 + 1 + CHECKSUM_LEN];
    uint8_t bytes[BYTES_MAX];
    size_t hrp_len = strlen(hrp);
    size_t count = (len * 8 + 4) / 5;
    int upper = text[0] >= 'A' && text[0] <= 'Z';

    if (hrp_len < 1 || hrp_len > HRP_MAX || len < 1 || len > BYTES_MAX) {
        return vt_err_set(err, VT_E_LIMIT, "prefix or length out of range");
    }
    for (size_t i = 0; i <= hrp_len; i++) {
        char want = i < hrp_len ? hrp[i] : '1';

        if (small(text[i], upper) != want) {
            return vt_err_set(err, VT_E_INVALID, "must start with '%s1'", hrp);
        }
    }
    if (strlen(text) != hrp_len + 1 + count + CHECKSUM_LEN) {
        return vt_err_set(err, VT_E_INVALID,
                          "has %zu characters, %zu are needed", strlen(text),
                          hrp_len + 1 + count + CHECKSUM_LEN);
    }
    if (read_values(text, hrp_len + 1, count + CHECKSUM_LEN, upper, values,
                    err) != VT_OK) {
        return VT_E_INVALID;
    }
    if (polymod(hrp, values, count + CHECKSUM_LEN) != BECH32M_CONST) {
        return vt_err_set(err, VT_E_INVALID,
                          "checksum does not fit: a character is wrong");
    }
    if (from_groups(values, count, bytes, len, err) != VT_OK) {
        return VT_E_INVALID;
    }
    memcpy(out, bytes, len);
    return VT_OK;
}

int vt_segwit_is_good(const char *hrp, const char *text)
{
    const size_t at = strlen(hrp) + 1;
    const size_t count = strlen(text) - at;
    const int upper = text[0] >= 'A' && text[0] <= 'Z';
    /* The version, and the program in groups of five bits. */
    const size_t short_count = 1 + 32 + CHECKSUM_LEN;
    uint8_t values[1 + 52 + CHECKSUM_LEN];
    uint8_t program[32];

    if (at == 1 || (count != short_count && count != sizeof values)) {
        return 0;
    }
    for (size_t i = 0; i < at; i++) {
        if (small(text[i], upper) != (i + 1 < at ? hrp[i] : '1')) {
            return 0;
        }
    }
    return read_values(text, at, count, upper, values, NULL) == VT_OK &&
           values[0] <= (count == short_count ? 0 : 1) &&
           polymod(hrp, values, count) ==
               (values[0] == 0 ? 1u : BECH32M_CONST) &&
           from_groups(values + 1, count - 1 - CHECKSUM_LEN, program,
                       count == short_count ? 20 : 32, NULL) == VT_OK;
}
