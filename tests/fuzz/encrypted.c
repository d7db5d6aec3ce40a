/* SPDX-License-Identifier: Apache-2.0
 *
 * encrypted.c - the fuzz target for grants and private files. The seeds were
 * made by the program age for the account with the seed "fuzz".
 */
#include "base/bytes.h"
#include "base/status.h"
#include "fuzz/targets.h"
#include "modules/hosting/files/encrypted.h"

/* Every seed's plaintext is a run of this letter. */
static vt_status check_plain(void *ctx, struct vt_view plain,
                             struct vt_err *err)
{
    (void)err;
    for (size_t i = 0; i < plain.len; i++) {
        vt_fuzz_must(plain.ptr[i] == 'a', "forged plaintext is not released");
    }
    *(uint64_t *)ctx += plain.len;
    return VT_OK;
}

static void check_file(const struct vt_age_file_key *key, struct vt_view bytes)
{
    struct vt_err err = VT_ERR_INIT;
    struct vt_decryption *d = NULL;
    uint64_t size = 0;

    if (vt_decryption_new(key, bytes.len,
                          (struct vt_plain_sink){check_plain, &size}, &d,
                          &err) == VT_OK &&
        vt_decryption_feed(d, bytes, &err) == VT_OK &&
        vt_decryption_finish(d, &err) == VT_OK) {
        vt_fuzz_must(vt_encrypted_size(size) == bytes.len,
                     "an accepted file was decrypted whole");
    } else {
        vt_fuzz_must(err.text[0] != '\0', "a refused file has a reason");
    }
    vt_decryption_free(d);
}

void vt_fuzz_encrypted(const struct vt_fuzz_target *self, struct vt_view bytes)
{
    static struct vt_age_identity identity;
    const struct vt_view header = vt_view_of(
        bytes.ptr,
        bytes.len < VT_AGE_HEADER_BYTES ? bytes.len : VT_AGE_HEADER_BYTES);
    struct vt_age_file_key key = {{0}};
    vt_status status;

    (void)self;
    if (vt_hash_is_zero(&identity.public_key)) {
        vt_fuzz_must(vt_age_identity_derive(vt_view_str("fuzz"), &identity) ==
                         VT_OK,
                     "any seed gives a reader key");
    }
    status = vt_age_unwrap(header, &identity, &key);
    vt_fuzz_must(status == VT_OK || status == VT_E_DENIED ||
                     status == VT_E_CORRUPT,
                 "a grant opens, is another reader's, or is damaged");
    check_file(&key, bytes);
}
