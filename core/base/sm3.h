/* SPDX-License-Identifier: Apache-2.0
 *
 * sm3.h - the hash function SM3 (GB/T 32905) through OpenSSL.
 */
#ifndef VT_BASE_SM3_H
#define VT_BASE_SM3_H

#include <vt/status.h>
#include <vt/types.h>

/* Returns VT_OK, VT_E_UNSUPPORTED if OpenSSL was built or configured without
 * SM3, VT_E_NOMEM. Thread: any. */
vt_status vt_sm3(struct vt_view data, uint8_t out[32]);

#endif
