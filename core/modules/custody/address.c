/* SPDX-License-Identifier: Apache-2.0
 *
 * address.c - checks the addresses of outside ledgers, so that a typing mistake
 * locks nothing.
 */
#include "base/bech32.h"
#include "base/bytes.h"
#include "modules/custody/custody.h"
#include "wire/ethereum.h"

#define BASE58_BYTES 25u /* a version, a hash of 20 bytes, and a checksum */

static int base58_decode(const char *text, uint8_t out[BASE58_BYTES])
{
    static const char digits[] =
        "123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz";
    size_t zeros = 0;

    memset(out, 0, BASE58_BYTES);
    for (const char *c = text; *c != '\0'; c++) {
        const char *digit = strchr(digits, *c);
        uint32_t carry = digit == NULL ? 0 : (uint32_t)(digit - digits);

        for (size_t i = BASE58_BYTES; i-- > 0; carry >>= 8) {
            carry += out[i] * 58u;
            out[i] = (uint8_t)carry;
        }
        if (digit == NULL || carry != 0) {
            return 0;
        }
    }
    /* Each leading zero byte is written as one "1". */
    while (zeros < BASE58_BYTES && out[zeros] == 0) {
        zeros++;
    }
    return strspn(text, "1") == zeros;
}

static int base58_is_good(struct vt_view versions, const char *text)
{
    uint8_t bytes[BASE58_BYTES];
    struct vt_hash once;
    struct vt_hash twice;

    if (versions.len == 0 || !base58_decode(text, bytes)) {
        return 0;
    }
    vt_hash_plain(bytes, BASE58_BYTES - 4, &once);
    vt_hash_plain(once.b, sizeof once.b, &twice);
    return memcmp(twice.b, bytes + BASE58_BYTES - 4, 4) == 0 &&
           memchr(versions.ptr, bytes[0], versions.len) != NULL;
}

static int ethereum_is_good(const char *text)
{
    uint8_t bytes[VT_ETH_ADDRESS_LEN];

    return vt_eth_address_read(text, bytes) == NULL &&
           strspn(text + 2, "0") < VT_ETH_ADDRESS_DIGITS;
}

int vt_outside_address_is_good(const struct vt_outside_network *network,
                               const char *text)
{
    switch (network->addresses) {
    case VT_ADDRESS_BITCOIN:
        return vt_segwit_is_good(network->prefix, text) ||
               base58_is_good(network->versions, text);
    case VT_ADDRESS_ETHEREUM:
        return ethereum_is_good(text);
    default:
        return text[0] != '\0';
    }
}
