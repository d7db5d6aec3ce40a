/* SPDX-License-Identifier: Apache-2.0
 *
 * prices.h - the gas that the node charges contracts on stable VMs. These are
 * consensus rules. One unit stands for about a nanosecond, and bytes that stay
 * in the state or the log cost more than the time to write them.
 */
#ifndef VT_MODULES_CONTRACTS_PRICES_H
#define VT_MODULES_CONTRACTS_PRICES_H

/* The first rule version with SM3, and with a price for each signature scheme.
 * Before it, every scheme costs VT_GAS_VERIFY. */
#define VT_RULES_SCHEMES 3u

enum vt_gas_price {
    VT_GAS_FRAME = 5000,
    VT_GAS_REQUEST = 300,
    VT_GAS_JSON_BYTE = 12, /* parsed or written */
    VT_GAS_JSON_TOKEN = 30,
    VT_GAS_ERROR = 3000,
    VT_GAS_READ = 2000,
    VT_GAS_READ_BYTE = 1,
    VT_GAS_NEXT = 6000,
    VT_GAS_WRITE = 10000,
    VT_GAS_INDEX = 25000, /* in addition, if a key comes or goes */
    VT_GAS_KEPT_BYTE = 20,
    VT_GAS_TRANSFER = 25000,
    VT_GAS_ACTION = 50000, /* of a compound transaction, unless it is a call */
    VT_GAS_CALL = 8000,
    VT_GAS_EVENT = 2000,
    VT_GAS_TIMER = 60000,
    VT_GAS_HASH = 4000,
    VT_GAS_HASH_BYTE = 15,
    VT_GAS_VERIFY = 200000, /* Schnorr, Ed25519 and P-256 */
    VT_GAS_VERIFY_PASSKEY = 250000,
    VT_GAS_VERIFY_MLDSA = 400000,
    VT_GAS_VERIFY_SLOW = 800000, /* SM2, and the schemes of other vendors */
    VT_GAS_FILE = 30000, /* for loading it, and updating the warm list */
    VT_GAS_FILE_BYTE = 8,
    VT_GAS_INTERFACE_BYTE = 100,
    VT_GAS_LOAD_MAX = 2000000000 /* what a VM may use to load one file */
};

#endif
