/* SPDX-License-Identifier: Apache-2.0
 *
 * external_key.h - a key behind a signer plugin. It serialises the calls,
 * verifies the answers and tracks whether the signer is available.
 *
 * Thread: init to open, watch and close; any for the rest. err may be NULL.
 */
#ifndef VT_PLUGIN_EXTERNAL_KEY_H
#define VT_PLUGIN_EXTERNAL_KEY_H

#include "plugin/registry.h"
#include "plugin/signer.h"

struct vt_external_key_args {
    const char *uri;
    /* The key file that holds the URI. Relative paths in the URI start at its
     * folder, or at the working directory if this is NULL. */
    const char *key_file;
    struct vt_view pin;
    uint64_t timeout_ns; /* of each call; 0 means 10 seconds */
    /* The expected key, with which signatures are verified. The table is
     * borrowed until close. Without one, `scheme_name` may give the scheme, and
     * only keys of VT_SIGNER_ECDSA can sign: the caller verifies. */
    const struct vt_signature *scheme;
    struct vt_view pk;
    const char *scheme_name;
};

/* Loads the plugin that the URI's scheme names, and does not contact the
 * signer. Returns VT_OK and *out; VT_E_INVALID for a bad URI; as
 * vt_registry_load; or the plugin's failure. */
vt_status vt_external_key_open(struct vt_registry *registry,
                               const struct vt_external_key_args *args,
                               struct vt_external_key **out,
                               struct vt_err *err);
/* The same for a signer that is no plugin and is open already. The table is
 * borrowed, and close closes the instance. Returns NULL without memory. */
struct vt_external_key *vt_external_key_new(
    const struct vt_signer_table *table, struct vt_signer_key *instance,
    const struct vt_external_key_args *args);
/* NULL is fine. No call may be running. */
void vt_external_key_close(struct vt_external_key *key);

/* Asks the signer. Returns as public_key in vt/signer.h, or VT_E_CORRUPT if it
 * has another key than the expected one. */
vt_status vt_external_key_describe(struct vt_external_key *key,
                                   struct vt_signer_info *out,
                                   struct vt_err *err);
/* out has room for one signature or proof of the scheme. Returns as sign in
 * vt/signer.h, or VT_E_CORRUPT for an answer that does not verify. */
vt_status vt_external_key_sign(struct vt_external_key *key,
                               const struct vt_sign_request *request,
                               uint8_t *out, uint32_t *out_len,
                               struct vt_err *err);

/* For a daemon: asks the signer now, and then from a thread whenever it has
 * been idle. From now on signing returns VT_E_IO for every failure that makes
 * the signer unavailable, and does so at once until it is back. Changes go to
 * the log and the metrics. Returns VT_OK or VT_E_NOMEM. */
vt_status vt_external_key_watch(struct vt_external_key *key);
/* The thread does not ask while the key is unused, so that a lease on it ends
 * and another node can take over. */
void vt_external_key_set_unused(struct vt_external_key *key, int is_unused);

struct vt_signer_health {
    char name[128]; /* the URI without its query, which may hold a PIN */
    int is_available;
    int has_vrf;            /* the plugin's claim until the signer answers */
    uint64_t refused_votes; /* by the signer's guard */
    char problem[248];      /* why it is unavailable or keeps refusing, or "" */
};
/* Never waits for the signer. */
void vt_external_key_health(struct vt_external_key *key,
                            struct vt_signer_health *out);

#endif
