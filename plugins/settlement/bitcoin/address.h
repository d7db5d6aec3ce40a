/* SPDX-License-Identifier: Apache-2.0
 *
 * address.h - addresses and the output scripts that they stand for. Arguments
 * are borrowed. Thread: any.
 */
#ifndef VT_SETTLEMENT_BITCOIN_ADDRESS_H
#define VT_SETTLEMENT_BITCOIN_ADDRESS_H

#include <vt/adapter.h>

#include "network.h"

struct btc_script {
    size_t len;
    uint8_t bytes[42];
};

/* Returns 1 and the script of a Base58Check, Bech32 or Bech32m address, or 0 if
 * it is not one of this network that a plain output can pay. */
int btc_address_read(const struct btc_network *network, const char *address,
                     struct btc_script *out);

/* Writes the address of a script that is a witness program. */
void btc_address_write(const struct btc_network *network,
                       const struct btc_script *script,
                       char out[VT_AD_TEXT_SIZE]);

/* Writes the address of any script, or "" if it has none that can be paid. */
void btc_address_of(const struct btc_network *network, struct vt_view script,
                    char out[VT_AD_TEXT_SIZE]);

/* Returns the smallest amount that nodes relay to this script. */
uint64_t btc_dust_limit(const struct btc_network *network,
                        const struct btc_script *script);

#endif
