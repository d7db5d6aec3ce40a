/* SPDX-License-Identifier: Apache-2.0
 *
 * address.c - Base58Check, Bech32 (BIP173) and Bech32m (BIP350) addresses.
 */
#include "address.h"

#include "bytes.h"

#include <string.h>

#define BECH32_MAX 90u
#define CHECK_DIGITS 6u
#define OP_1 0x51u

static const char base32[] = "qpzry9x8gf2tvdw0s3jn54khce6mua7l";
static const char base58[] =
    "123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz";

static uint32_t polymod_step(uint32_t sum, uint32_t digit)
{
    static const uint32_t generator[] = {0x3b6a57b2, 0x26508e6d, 0x1ea119fa,
                                         0x3d4233dd, 0x2a1462b3};
    uint32_t next = (sum & 0x1ffffff) << 5 ^ digit;

    for (uint32_t i = 0; i < 5; i++) {
        next ^= (sum >> (25 + i) & 1) != 0 ? generator[i] : 0;
    }
    return next;
}

/* Zero for digits that end with their checksum. The first digit is the witness
 * version, which selects Bech32 or Bech32m. */
static uint32_t residue(const char *prefix, const uint8_t *digits, size_t count)
{
    uint32_t sum = 1;

    for (const char *c = prefix; *c != '\0'; c++) {
        sum = polymod_step(sum, (uint32_t)*c >> 5);
    }
    sum = polymod_step(sum, 0);
    for (const char *c = prefix; *c != '\0'; c++) {
        sum = polymod_step(sum, (uint32_t)*c & 31);
    }
    for (size_t i = 0; i < count; i++) {
        sum = polymod_step(sum, digits[i]);
    }
    return sum ^ (digits[0] == 0 ? 1 : 0x2bc830a3);
}

void btc_address_write(const struct btc_network *network,
                       const struct btc_script *script,
                       char out[VT_AD_TEXT_SIZE])
{
    const size_t bits = 8 * (script->len - 2);
    const size_t count = 1 + (bits + 4) / 5 + CHECK_DIGITS;
    size_t len = strlen(network->prefix);
    uint8_t digits[BECH32_MAX] = {0};
    uint32_t check;

    digits[0] =
        script->bytes[0] == 0 ? 0 : (uint8_t)(script->bytes[0] - OP_1 + 1);
    for (size_t i = 0; i < bits; i++) {
        const unsigned bit = script->bytes[2 + i / 8] >> (7 - i % 8) & 1;

        digits[1 + i / 5] |= (uint8_t)(bit << (4 - i % 5));
    }
    check = residue(network->prefix, digits, count);
    for (size_t i = 0; i < CHECK_DIGITS; i++) {
        digits[count - 1 - i] = check >> 5 * i & 31;
    }
    memcpy(out, network->prefix, len);
    out[len++] = '1';
    for (size_t i = 0; i < count; i++) {
        out[len++] = base32[digits[i]];
    }
    out[len] = '\0';
}

/* Returns 0 if the text is too long or mixes the cases. */
static int to_lower(const char *text, char out[BECH32_MAX + 1])
{
    int has_upper = 0;
    int has_lower = 0;
    size_t len = 0;

    for (; text[len] != '\0' && len < BECH32_MAX; len++) {
        const int is_upper = text[len] >= 'A' && text[len] <= 'Z';

        has_upper |= is_upper;
        has_lower |= text[len] >= 'a' && text[len] <= 'z';
        out[len] = (char)(is_upper ? text[len] - 'A' + 'a' : text[len]);
    }
    out[len] = '\0';
    return text[len] == '\0' && !(has_upper && has_lower);
}

static int is_payable(const struct btc_network *network, size_t version,
                      size_t len)
{
    /* MWEB reserves these two versions for moving coins into itself. */
    if (network->has_mweb && (version == 8 || version == 9)) {
        return 0;
    }
    return version == 0 ? len == 20 || len == 32
                        : version <= 16 && len >= 2 && len <= 40;
}

/* Decodes leniently and then encodes again. Only the right prefix, padding and
 * checksum give the same text. */
static int read_bech32(const struct btc_network *network, const char *address,
                       struct btc_script *out)
{
    const size_t start = strlen(network->prefix) + 1;
    char text[BECH32_MAX + 1] = "";
    char again[VT_AD_TEXT_SIZE];
    size_t version;
    size_t len;

    if (!to_lower(address, text) || strlen(text) <= start + CHECK_DIGITS ||
        strspn(text + start, base32) != strlen(text + start)) {
        return 0;
    }
    version = (size_t)(strchr(base32, text[start]) - base32);
    len = (strlen(text) - start - 1 - CHECK_DIGITS) * 5 / 8;
    if (!is_payable(network, version, len)) {
        return 0;
    }
    *out = (struct btc_script){
        2 + len,
        {version == 0 ? 0 : (uint8_t)(OP_1 - 1 + version), (uint8_t)len}};
    for (size_t i = 0; i < 8 * len; i++) {
        const size_t digit =
            (size_t)(strchr(base32, text[start + 1 + i / 5]) - base32);

        out->bytes[2 + i / 8] |=
            (uint8_t)((digit >> (4 - i % 5) & 1) << (7 - i % 8));
    }
    btc_address_write(network, out, again);
    return strcmp(text, again) == 0;
}

/* Decodes a version, a hash of 20 bytes and a checksum. */
static int read_base58(const char *address, uint8_t out[25])
{
    uint8_t check[32];
    size_t zeros = 0;

    memset(out, 0, 25);
    for (const char *c = address; *c != '\0'; c++) {
        const char *digit = strchr(base58, *c);
        size_t carry;

        if (digit == NULL) {
            return 0;
        }
        carry = (size_t)(digit - base58);
        for (size_t i = 25; i > 0; i--) {
            carry += (size_t)out[i - 1] * 58;
            out[i - 1] = (uint8_t)carry;
            carry >>= 8;
        }
        if (carry != 0) {
            return 0;
        }
    }
    while (zeros < 25 && out[zeros] == 0) {
        zeros++;
    }
    btc_hash(out, 21, check);
    return strspn(address, "1") == zeros && memcmp(check, out + 21, 4) == 0;
}

int btc_address_read(const struct btc_network *network, const char *address,
                     struct btc_script *out)
{
    /* DUP HASH160 <hash> EQUALVERIFY CHECKSIG, and HASH160 <hash> EQUAL. */
    static const struct btc_script p2pkh = {
        25, {0x76, 0xa9, 20, [23] = 0x88, 0xac}};
    static const struct btc_script p2sh = {23, {0xa9, 20, [22] = 0x87}};
    uint8_t raw[25];

    if (!read_base58(address, raw)) {
        return read_bech32(network, address, out);
    }
    if (raw[0] == network->key_version) {
        *out = p2pkh;
        memcpy(out->bytes + 3, raw + 1, 20);
        return 1;
    }
    *out = p2sh;
    memcpy(out->bytes + 2, raw + 1, 20);
    return raw[0] == network->script_versions[0] ||
           raw[0] == network->script_versions[1];
}

static void write_base58(uint8_t version, const uint8_t hash[20], char *out)
{
    uint8_t raw[21 + 32] = {version};
    uint8_t digits[35] = {0}; /* the least significant first */
    size_t count = sizeof digits;

    memcpy(raw + 1, hash, 20);
    btc_hash(raw, 21, raw + 21);
    for (size_t i = 0; i < 25; i++) {
        size_t carry = raw[i];

        for (size_t j = 0; j < sizeof digits; j++) {
            carry += (size_t)digits[j] << 8;
            digits[j] = (uint8_t)(carry % 58);
            carry /= 58;
        }
    }
    for (size_t i = 0; i < 25 && raw[i] == 0; i++) {
        *out++ = '1';
    }
    while (count > 0 && digits[count - 1] == 0) {
        count--;
    }
    while (count > 0) {
        *out++ = base58[digits[--count]];
    }
    *out = '\0';
}

/* Guesses the kind from the first byte. Only the right guess reads back. */
void btc_address_of(const struct btc_network *network, struct vt_view script,
                    char out[VT_AD_TEXT_SIZE])
{
    struct btc_script copy = {script.len, {0}};

    out[0] = '\0';
    if (script.len < 4 || script.len > sizeof copy.bytes) {
        return;
    }
    memcpy(copy.bytes, script.ptr, script.len);
    if (copy.bytes[0] == 0x76) {
        write_base58(network->key_version, copy.bytes + 3, out);
    } else if (copy.bytes[0] == 0xa9) {
        write_base58(network->script_versions[0], copy.bytes + 2, out);
    } else if (copy.bytes[0] == 0 ||
               (copy.bytes[0] >= OP_1 && copy.bytes[0] < OP_1 + 16)) {
        btc_address_write(network, &copy, out);
    }
    if (!btc_address_read(network, out, &copy) || copy.len != script.len ||
        memcmp(copy.bytes, script.ptr, script.len) != 0) {
        out[0] = '\0';
    }
}

/* Nodes price the output and a typical input that spends it. */
uint64_t btc_dust_limit(const struct btc_network *network,
                        const struct btc_script *script)
{
    const int is_witness = script->bytes[0] < OP_1 + 16;

    return (9 + script->len + (is_witness ? 67 : 148)) * network->dust_rate;
}
