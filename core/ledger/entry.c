/* SPDX-License-Identifier: Apache-2.0
 *
 * entry.c - the keys of entries, and reading one without a cache; see store.h.
 */
#include "base/bytes.h"
#include "ledger/store.h"

void vt_entry_key_add(struct vt_entry_key *key, const void *bytes, size_t len)
{
    const size_t space = sizeof key->bytes - key->len;

    len = len < space ? len : space;
    if (len > 0) {
        memcpy(key->bytes + key->len, bytes, len);
        key->len += len;
    }
}

void vt_entry_key_add_number(struct vt_entry_key *key, uint64_t number,
                             size_t width)
{
    uint8_t bytes[8];

    if (key->type->is_ordered) {
        vt_put_u64be(bytes, number << (64 - 8 * width));
    } else {
        vt_put_u64(bytes, number);
    }
    vt_entry_key_add(key, bytes, width);
}

void vt_entry_key_hash(const struct vt_entry_key *key, struct vt_hash *out)
{
    if (key->type->domain == NULL) {
        memcpy(out->b, key->bytes, sizeof out->b);
    } else {
        vt_hash_bytes(key->type->domain, key->bytes, key->len, out);
    }
    if (key->type->key_prefix > 0 && key->len >= VT_HASH_LEN) {
        memcpy(out->b, key->bytes + key->len - VT_HASH_LEN,
               key->type->key_prefix);
    }
}

vt_status vt_entry_get(const struct vt_state *state,
                       const struct vt_entry_key *key, void *out)
{
    const struct vt_entry_type *type = key->type;
    struct vt_page *lease = NULL;
    struct vt_hash hash;
    struct vt_view bytes;
    vt_status status;

    vt_entry_key_hash(key, &hash);
    status = type->record->borrows
                 ? vt_state_get(state, type->ledger, &hash, &bytes)
                 : vt_state_lease(state, type->ledger, &hash, &bytes, &lease);
    if (status == VT_OK) {
        status = vt_record_decode(type->record, bytes, out);
        vt_state_end_lease(lease);
        return vt_state_fail(state, status);
    }
    memset(out, 0, key->type->record->size);
    return status == VT_E_NOTFOUND && key->type->defaults_to_zero ? VT_OK
                                                                  : status;
}
