/* SPDX-License-Identifier: Apache-2.0
 *
 * predeploys.c - contracts that Ethereum's tools expect at fixed addresses.
 * Their bytes are consensus rules. Those of the table are the same on all such
 * networks.
 */
#include "modules/evm/private.h"

#define BYTES(text)                                                            \
    {                                                                          \
        (const uint8_t *)(text), sizeof(text) - 1                              \
    }

static const struct {
    struct vt_view address, code;
} predeploys[] = {
    /* The block hashes of EIP-2935. The host supplies its storage. */
    {BYTES("\x00\x00\xf9\x08\x27\xf1\xc5\x3a\x10\xcb\x7a\x02\x33\x5b\x17\x53"
           "\x20\x00\x29\x35"),
     BYTES("\x33\x73\xff\xff\xff\xff\xff\xff\xff\xff\xff\xff\xff\xff\xff\xff"
           "\xff\xff\xff\xff\xff\xfe\x14\x60\x46\x57\x60\x20\x36\x03\x60\x42"
           "\x57\x5f\x35\x60\x01\x43\x03\x81\x11\x60\x42\x57\x61\x1f\xff\x81"
           "\x43\x03\x11\x60\x42\x57\x61\x1f\xff\x90\x06\x54\x5f\x52\x60\x20"
           "\x5f\xf3\x5b\x5f\x5f\xfd\x5b\x5f\x35\x61\x1f\xff\x60\x01\x43\x03"
           "\x06\x55\x00")},
    /* The CREATE2 factory, which takes a salt and initialisation code. */
    {BYTES("\x4e\x59\xb4\x48\x47\xb3\x79\x57\x85\x88\x92\x0c\xa7\x8f\xbf\x26"
           "\xc0\xb4\x95\x6c"),
     BYTES("\x7f\xff\xff\xff\xff\xff\xff\xff\xff\xff\xff\xff\xff\xff\xff\xff"
           "\xff\xff\xff\xff\xff\xff\xff\xff\xff\xff\xff\xff\xff\xff\xff\xff"
           "\xe0\x36\x01\x60\x00\x81\x60\x20\x82\x37\x80\x35\x82\x82\x34\xf5"
           "\x80\x15\x15\x60\x39\x57\x81\x82\xfd\x5b\x80\x82\x52\x50\x50\x50"
           "\x60\x14\x60\x0c\xf3")}};

static const uint8_t multicall[VT_ETH_ADDRESS_LEN] = {
    0xca, 0x11, 0xbd, 0xe0, 0x59, 0x77, 0xb3, 0x63, 0x11, 0x67,
    0x02, 0x88, 0x62, 0xbe, 0x2a, 0x17, 0x39, 0x76, 0xca, 0x11};

struct vt_view vt_evm_predeployed(const struct vt_rules *rules,
                                  const struct vt_evm_place *place)
{
    const uint8_t *address = vt_evm_shown(&place->alias);

    /* Code that older rules have stored there stays. */
    if (rules->version >= VT_RULES_MULTICALL &&
        vt_hash_is_zero(&place->entry.id) &&
        memcmp(address, multicall, sizeof multicall) == 0) {
        return vt_evm_multicall_code;
    }
    for (size_t i = 0; i < sizeof predeploys / sizeof predeploys[0]; i++) {
        if (memcmp(address, predeploys[i].address.ptr, VT_ETH_ADDRESS_LEN) ==
            0) {
            return predeploys[i].code;
        }
    }
    return (struct vt_view){NULL, 0};
}

int vt_evm_is_history(const uint8_t address[20])
{
    return memcmp(address, predeploys[0].address.ptr, VT_ETH_ADDRESS_LEN) == 0;
}
