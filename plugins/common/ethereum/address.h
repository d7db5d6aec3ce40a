/* SPDX-License-Identifier: Apache-2.0
 *
 * address.h - an Ethereum address as text, whose case is the checksum of
 * EIP-55. Arguments are borrowed. Thread: any.
 */
#ifndef VT_COMMON_ETHEREUM_ADDRESS_H
#define VT_COMMON_ETHEREUM_ADDRESS_H

#include "keccak.h"

#include <string.h>

#define VT_ETH_ADDRESS_DIGITS 40u
#define VT_ETH_ADDRESS_TEXT_SIZE 43u

static inline void vt_eth_address_text(const uint8_t address[20],
                                       char out[VT_ETH_ADDRESS_TEXT_SIZE])
{
    char *digits = out + 2;
    uint8_t hash[32];

    out[0] = '0';
    out[1] = 'x';
    for (size_t i = 0; i < VT_ETH_ADDRESS_DIGITS; i++) {
        digits[i] = "0123456789abcdef"[address[i / 2] >> (i % 2 ? 0 : 4) & 15];
    }
    digits[VT_ETH_ADDRESS_DIGITS] = '\0';
    vt_keccak256(
        (struct vt_view){(const uint8_t *)digits, VT_ETH_ADDRESS_DIGITS}, hash);
    for (size_t i = 0; i < VT_ETH_ADDRESS_DIGITS; i++) {
        if (digits[i] > '9' && (hash[i / 2] & (i % 2 ? 0x08 : 0x80)) != 0) {
            digits[i] = (char)(digits[i] - 'a' + 'A');
        }
    }
}

/* Returns NULL, or what is wrong. Text of one case has no checksum. */
static inline const char *vt_eth_address_read(const char *text, uint8_t out[20])
{
    char expected[VT_ETH_ADDRESS_TEXT_SIZE];

    if (strncmp(text, "0x", 2) != 0 ||
        strlen(text + 2) != VT_ETH_ADDRESS_DIGITS ||
        strspn(text + 2, "0123456789abcdefABCDEF") != VT_ETH_ADDRESS_DIGITS) {
        return "an Ethereum address is 0x and 40 hexadecimal digits";
    }
    memset(out, 0, VT_ETH_ADDRESS_DIGITS / 2);
    for (size_t i = 0; i < VT_ETH_ADDRESS_DIGITS; i++) {
        const char c = text[2 + i];

        out[i / 2] = (uint8_t)(out[i / 2] << 4 |
                               (c > '9' ? (c | 0x20) - 'a' + 10 : c - '0'));
    }
    vt_eth_address_text(out, expected);
    return strpbrk(text, "abcdef") == NULL || strpbrk(text, "ABCDEF") == NULL ||
                   strcmp(text, expected) == 0
               ? NULL
               : "the case of its letters is not its checksum; look for a "
                 "typing error";
}

#endif
