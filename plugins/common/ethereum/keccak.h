/* SPDX-License-Identifier: Apache-2.0
 *
 * keccak.h - Keccak-256 as Ethereum uses it. It pads differently from SHA-3,
 * and OpenSSL 3.0 does not have it. Nothing can fail. Thread: any.
 */
#ifndef VT_ETHEREUM_KECCAK_H
#define VT_ETHEREUM_KECCAK_H

#include <vt/types.h>

void vt_keccak256(struct vt_view data, uint8_t out[32]);
/* The hash of the parts, one after another. */
void vt_keccak256_parts(const struct vt_view *parts, size_t count,
                        uint8_t out[32]);

#endif
