/* SPDX-License-Identifier: Apache-2.0
 *
 * inspect.h - what dumps and audits must know of the stores' layout. Private to
 * core/chain. Thread: any.
 */
#ifndef VT_CHAIN_LOG_INSPECT_H
#define VT_CHAIN_LOG_INSPECT_H

#include "chain/chain.h"

/* The ledger whose store holds a record of the state. Within a space it never
 * falls as the keys ascend, and it depends only on their first byte. */
uint32_t vt_inspect_owner(uint32_t space, uint8_t first_byte);

/* A hash that changes with each checkpoint; zero if there is none. */
void vt_inspect_stamp(const struct vt_store *ledger, struct vt_hash *out);

struct vt_inspected {
    uint64_t height;
    struct vt_hash block, root;
};
/* Checks the stored state against its root. Returns VT_OK; VT_E_NOTFOUND if
 * none is stored; VT_E_CORRUPT, VT_E_IO or VT_E_NOMEM with err. */
vt_status vt_inspect_state(const struct vt_store *ledger,
                           void (*progress)(void *ctx, uint64_t done,
                                            uint64_t total),
                           void *ctx, struct vt_inspected *out,
                           struct vt_err *err);

#endif
