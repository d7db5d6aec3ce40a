/* SPDX-License-Identifier: Apache-2.0
 *
 * md5.h - MD5, only for protocols that demand it as a check of a transfer. It
 * resists no attacker. Thread: any.
 */
#ifndef VT_BASE_MD5_H
#define VT_BASE_MD5_H

#include <vt/types.h>

#define VT_MD5_BASE64_SIZE 25u

/* Writes the value of the HTTP header Content-MD5, with its NUL. */
void vt_md5_base64(struct vt_view bytes, char out[VT_MD5_BASE64_SIZE]);

#endif
