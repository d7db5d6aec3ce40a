/* SPDX-License-Identifier: Apache-2.0
 *
 * keccak.h - Keccak-256 as Ethereum uses it. It pads differently from SHA-3,
 * and OpenSSL 3.0 does not have it.
 */
#ifndef VT_BASE_KECCAK_H
#define VT_BASE_KECCAK_H

#include <vt/types.h>

/* Cannot fail. Thread: any. */
void vt_keccak256(struct vt_view data, uint8_t out[32]);

#endif
