/* SPDX-License-Identifier: Apache-2.0
 *
 * grants.h - the rights that an operator has granted to API clients.
 *
 * Each grant is a small INI file, DIR/KIND-NAME.ini. The node reads it when a
 * client presents that credential, so there is no cache to invalidate and a
 * damaged file affects one client only. A token's file holds its hash, never
 * the token. Nothing here keeps a pointer. Thread: any.
 */
#ifndef VT_API_GRANTS_H
#define VT_API_GRANTS_H

#include "base/buf.h"
#include "base/hash.h"

#define VT_GRANT_NAME_MAX 63U
/* The name of the grant of all certificates that have none of their own. */
#define VT_GRANT_OTHERS "*"
#define VT_GRANT_RIGHTS_MAX 180U /* bytes; it must fit an INI line */
#define VT_GRANT_FILE_MAX 4096U
#define VT_TOKEN_SIZE 136U /* "vtc_NAME_", 64 hexadecimal digits and a NUL */

enum vt_right {
    VT_RIGHT_READ = 1,
    VT_RIGHT_SUBMIT = 2,
    VT_RIGHT_SUBSCRIBE = 4,
    VT_RIGHT_ADMINISTER = 8,
    VT_RIGHT_OWN = 16, /* only for an account that has signed in */
    /* Instead of that, for a key that may take the account over. It has no
     * name, so nobody can grant it or take it for a sign-in. */
    VT_RIGHT_TAKE_OVER = 128,
    VT_RIGHTS_CLIENT = VT_RIGHT_READ | VT_RIGHT_SUBMIT | VT_RIGHT_SUBSCRIBE,
    VT_RIGHTS_ALL = VT_RIGHTS_CLIENT | VT_RIGHT_ADMINISTER
};

enum vt_grant_kind {
    VT_GRANT_TOKEN,
    VT_GRANT_CERTIFICATE,
    VT_GRANT_GROUP,
    VT_GRANT_KINDS
};
extern const char *const vt_grant_kinds[VT_GRANT_KINDS];

struct vt_grant {
    enum vt_grant_kind kind;
    char name[VT_GRANT_NAME_MAX + 1]; /* of a certificate: its common name */
    char rights[VT_GRANT_RIGHTS_MAX + 1]; /* "main:read+submit, *:read" */
    struct vt_hash hash;                  /* SHA-256 of the token */
    int64_t expires_ms;                   /* Unix time; 0: never */
    uint32_t rate;   /* calls per second; 0: [api] rate applies */
    int is_disabled; /* restored from a backup, and not yet confirmed */
};

/* The name of one right, a static string. */
const char *vt_right_name(uint32_t right);
/* Parses "read+submit" or "read, submit"; "all" and "none" are also accepted.
 * Returns VT_OK or VT_E_INVALID. */
vt_status vt_rights_parse(struct vt_view text, uint32_t *out,
                          struct vt_err *err);
/* Looks a chain up in a grant's rights; its own entry overrides "*". Returns
 * VT_OK; VT_E_NOTFOUND, leaving *out alone; VT_E_INVALID for a malformed list.
 */
vt_status vt_grant_rights(const struct vt_grant *grant, const char *chain,
                          uint32_t *out, struct vt_err *err);
/* The same for any such list. A NULL chain gets the rights of all entries. */
vt_status vt_rights_on(const char *list, const char *chain, uint32_t *out,
                       struct vt_err *err);

/* Sets the name of a grant whose kind is set. Returns false if it is too long.
 */
bool vt_grant_set_name(struct vt_grant *grant, const char *name);
/* Generates a token for grant->name and sets grant->hash. Returns VT_OK, or
 * VT_E_IO if the system has no random numbers. */
vt_status vt_grant_new_token(struct vt_grant *grant, char token[VT_TOKEN_SIZE],
                             struct vt_err *err);
/* Stores a new grant durably and creates dir if needed. Returns VT_OK;
 * VT_E_STATE if the name is taken; VT_E_INVALID; VT_E_IO; VT_E_NOMEM. */
vt_status vt_grant_save(const char *dir, const struct vt_grant *grant,
                        struct vt_err *err);
/* Overwrites a grant durably. Returns as vt_grant_remove. */
vt_status vt_grant_replace(const char *dir, const struct vt_grant *grant,
                           struct vt_err *err);
/* Deletes the grant of that kind and name durably. Returns VT_OK,
 * VT_E_NOTFOUND or VT_E_IO. */
vt_status vt_grant_remove(const char *dir, const struct vt_grant *grant,
                          struct vt_err *err);
/* Completes a grant whose kind and name are set. Returns VT_OK; VT_E_NOTFOUND;
 * another status, with file and line, if it cannot be read. */
vt_status vt_grant_load(const char *dir, struct vt_grant *grant,
                        struct vt_err *err);
/* The same from a file's text; path is only used in messages. Returns VT_OK,
 * VT_E_INVALID or VT_E_NOMEM. */
vt_status vt_grant_parse(const char *path, struct vt_view text,
                         struct vt_grant *grant, struct vt_err *err);
/* The grant of a presented token, even if it has expired. Returns as
 * vt_grant_load; a wrong token is VT_E_NOTFOUND. */
vt_status vt_grant_of_token(const char *dir, const char *token,
                            struct vt_grant *out, struct vt_err *err);
/* Sets kind and name from a directory entry. Returns 0 if it is no grant. */
int vt_grant_of_filename(const char *filename, struct vt_grant *out);

#endif
