/* SPDX-License-Identifier: Apache-2.0
 *
 * sm3.c - see sm3.h.
 */
#include "base/sm3.h"

#include <openssl/evp.h>

vt_status vt_sm3(struct vt_view data, uint8_t out[32])
{
    EVP_MD *sm3 = EVP_MD_fetch(NULL, "SM3", NULL);
    int ok;

    if (sm3 == NULL) {
        return VT_E_UNSUPPORTED;
    }
    ok = EVP_Digest(data.ptr, data.len, out, NULL, sm3, NULL) == 1;
    EVP_MD_free(sm3);
    return ok ? VT_OK : VT_E_NOMEM;
}
