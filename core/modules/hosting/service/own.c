/* SPDX-License-Identifier: Apache-2.0
 *
 * own.c - see own.h.
 */
#include "modules/hosting/service/own.h"

#include "api/methods.h"
#include "config/roles.h"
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
