/* SPDX-License-Identifier: Apache-2.0
 *
 * concern.h - the addresses, assets and certificates under which the history
 * index lists a transaction: its sender, and the fields with a `history` key.
 *
 * Each `history` of a schema is a function vt_concerns_NAME. Arguments are
 * borrowed, and nothing here can fail. Thread: any.
 */
#ifndef VT_LEDGER_CONCERN_H
#define VT_LEDGER_CONCERN_H

#include "wire/tx.h"

/* Opaque. It is the first part of a key in the index. */
#define VT_CONCERN_LEN 33u
struct vt_concern {
    uint8_t b[VT_CONCERN_LEN];
};
void vt_concern_address(const struct vt_address *address,
                        struct vt_concern *out);
void vt_concern_asset(const struct vt_hash *asset, struct vt_concern *out);
void vt_concern_certificate(const struct vt_hash *id, struct vt_concern *out);
/* Adds the address or the id as a JSON string. */
struct vt_describe;
void vt_concern_describe(const struct vt_describe *d, const char *key,
                         const struct vt_concern *concern);
int vt_concern_is_of(const struct vt_concern *concern, const struct vt_tx *tx);

struct vt_concerns {
    const struct vt_tx *tx;
    void (*add)(void *ctx, const struct vt_concern *concern);
    void *ctx;
};
/* Calls `add` for each concern of the transaction, possibly more than once. */
void vt_concerns_visit(const struct vt_concerns *d);
void vt_concerns_address(const struct vt_concerns *d,
                         struct vt_address address);
/* The native assets concern everybody and are left out. */
void vt_concerns_asset(const struct vt_concerns *d, struct vt_hash asset);
void vt_concerns_certificate(const struct vt_concerns *d, struct vt_hash id);

#endif
