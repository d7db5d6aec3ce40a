/* SPDX-License-Identifier: Apache-2.0
 *
 * own.c - see own.h.
 */
#include "modules/hosting/service/own.h"

#include "api/methods.h"
#include "base/bytes.h"
#include "config/roles.h"
#include "identity/age.h"
#include "modules/certificates/certificates.h"
#include "net/loop.h"

static int is_published(const struct vt_own *own,
                        const struct vt_hosted_file *file)
{
    const int64_t now_ms = vt_clock_wall_ms();
    struct vt_ledger_store store;
    struct vt_hash certificate;
    int is_staff;

    vt_store_init(&store, own->state, (const uint8_t[16]){0});
    is_staff =
        vt_participant_certificate(&store, &file->owner, now_ms,
                                   VT_ROLE_APPLICATION, &certificate) ||
        vt_roles_have_any(vt_participant_roles(&store, &file->owner, now_ms),
                          own->config->api_own_files);
    vt_store_fini(&store);
    return is_staff;
}

int vt_own_sees_file(const struct vt_own *own,
                     const struct vt_hosted_file *file)
{
    if (own->account == NULL) {
        return 0;
    }
    if (file->is_private) {
        return vt_file_is_for(own->state, file, own->account);
    }
    return vt_file_is_party(file, own->account) || is_published(own, file);
}

const char *vt_own_check_file(const struct vt_own *own, struct vt_args *args)
{
    struct vt_hosted_file file;
    const vt_status status = vt_hosted_file_get(own->state, &args->id, &file);

    return status == VT_E_NOTFOUND ||
                   (status == VT_OK && vt_own_sees_file(own, &file))
               ? NULL
               : VT_OWN_OTHER_ACCOUNT;
}

/* A reader sees only its own grant. */
const char *vt_own_check_grants(const struct vt_own *own, struct vt_args *args)
{
    struct vt_hosted_file file;

    return vt_own_is_at(own, args->json, "reader") ||
                   (own->account != NULL &&
                    vt_hosted_file_get(own->state, &args->id, &file) == VT_OK &&
                    vt_file_is_party(&file, own->account))
               ? NULL
               : VT_OWN_OTHER_ACCOUNT;
}

/* ---- the list of files --------------------------------------------------- */

/* A page ends at the id of anybody's file, so she gets `next` encrypted, and
 * cannot make one up to search for ids. */
struct sealed_id {
    uint8_t nonce[VT_AGE_NONCE_BYTES];
    uint8_t bytes[VT_HASH_LEN + VT_AGE_TAG_BYTES];
};

/* The secret lasts as long as the process. Thread: loop. */
static bool derive_key(const struct sealed_id *id, struct vt_age_secret *out)
{
    static struct vt_age_file_key secret;
    static bool has_secret;

    has_secret = has_secret || vt_random(secret.b, sizeof secret.b) == VT_OK;
    return has_secret && vt_age_payload_key(&secret, id->nonce, out) == VT_OK;
}

const char *vt_own_check_files(const struct vt_own *, struct vt_args *args)
{
    struct vt_age_secret key;
    struct sealed_id id;

    if (!args->has_after) {
        return nullptr;
    }
    if (args->after.len == sizeof id) {
        memcpy(&id, args->after.data, sizeof id);
        if (derive_key(&id, &key) &&
            vt_age_decrypt(&key, (struct vt_age_position){}, id.bytes,
                           VT_HASH_LEN) == VT_OK) {
            memcpy(args->after.data, id.bytes, VT_HASH_LEN);
            args->after.len = VT_HASH_LEN;
            return nullptr;
        }
    }
    return "`after` is no `next` that this node gave since it started";
}

static bool put_next(struct vt_json_maker *m, const struct vt_json *result)
{
    struct vt_age_secret key;
    struct sealed_id id;
    struct vt_hash last;

    if (vt_json_get_hash(result, "next", &last, nullptr) != VT_OK) {
        vt_json_put_null(m, "next");
        return true;
    }
    memcpy(id.bytes, last.b, sizeof last.b);
    if (vt_random(id.nonce, sizeof id.nonce) != VT_OK ||
        !derive_key(&id, &key) ||
        vt_age_encrypt(&key, (struct vt_age_position){}, id.bytes,
                       VT_HASH_LEN) != VT_OK) {
        return false;
    }
    vt_json_put_hex(m, "next", vt_view_of(&id, sizeof id));
    return true;
}

/* A publisher's public file is for those who are given its id. */
static bool is_listed(const struct vt_own *own, const struct vt_json *item)
{
    struct vt_hosted_file file;
    struct vt_hash id;

    return own->account != nullptr &&
           vt_json_get_hash(item, "id", &id, nullptr) == VT_OK &&
           vt_hosted_file_get(own->state, &id, &file) == VT_OK &&
           (file.is_private ? vt_own_sees_file(own, &file)
                            : vt_file_is_party(&file, own->account));
}

int vt_own_trim_files(const struct vt_own *own, const struct vt_json *result,
                      struct vt_json_maker *m)
{
    const struct vt_json *items = vt_json_at(result, "items");

    vt_json_open_object(m, "result");
    vt_own_put_except(m, result,
                      (const char *const[]){"items", "next", nullptr});
    vt_json_open_array(m, "items");
    for (size_t i = 0; i < vt_json_count(items); i++) {
        if (is_listed(own, vt_json_item(items, i))) {
            vt_json_put(m, nullptr, vt_json_item(items, i));
        }
    }
    vt_json_close(m);
    return put_next(m, result);
}
