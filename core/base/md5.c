/* SPDX-License-Identifier: Apache-2.0
 *
 * md5.c - see md5.h. Unlike EVP, the old functions also work where OpenSSL is
 * restricted to FIPS algorithms.
 */
#define OPENSSL_SUPPRESS_DEPRECATED
#include "base/md5.h"

#include <openssl/evp.h>
#include <openssl/md5.h>

void vt_md5_base64(struct vt_view bytes, char out[VT_MD5_BASE64_SIZE])
{
    unsigned char digest[MD5_DIGEST_LENGTH];

    (void)MD5(bytes.ptr, bytes.len, digest);
    (void)EVP_EncodeBlock((unsigned char *)out, digest, sizeof digest);
}
