/* SPDX-License-Identifier: Apache-2.0
 *
 * ethereum.c - the fuzz target for signed Ethereum transactions.
 */
#include "base/alloc.h"
#include "base/bytes.h"
#include "fuzz/targets.h"
#include "wire/ethereum.h"

void vt_fuzz_ethereum_tx(const struct vt_fuzz_target *self,
                         struct vt_view bytes)
{
    struct vt_eth_tx tx;
    const char *reason = vt_eth_tx_decode(bytes, &tx);
    struct vt_rlp_writer again = {NULL, bytes.len, 0};
    uint8_t hash[VT_HASH_LEN];

    (void)self;
    if (reason != NULL) {
        vt_fuzz_must(reason[0] != '\0', "a refusal gives a reason");
        return;
    }
    again.bytes = vt_alloc(bytes.len);
    vt_fuzz_must(again.bytes != NULL, "there is memory for the test");
    vt_eth_tx_signing_hash(&tx, hash);
    vt_eth_tx_encode(&tx, &again);
    vt_fuzz_must(again.len == bytes.len &&
                     vt_view_eq(vt_view_of(again.bytes, again.len), bytes),
                 "an accepted transaction encodes to the same bytes");
    vt_free(again.bytes);
}
