/* SPDX-License-Identifier: Apache-2.0
 *
 * grants.c - rights lists, tokens and grant files.
 */
#include "api/grants.h"

#include "base/bytes.h"
#include "base/items.h"
#include "base/status.h"
#include "base/text.h"
#include "base/utf8.h"
#include "config/ini.h"
#include "config/option.h"
#include "identity/certs.h"

#include <event2/http.h>

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#define TOKEN_PREFIX "vtc_"
#define CHAIN_CHARACTERS "abcdefghijklmnopqrstuvwxyz0123456789-"

const char *const vt_grant_kinds[VT_GRANT_KINDS] = {"token", "certificate",
                                                    "group"};

/* ---- rights -------------------------------------------------------------- */

static const struct {
    const char *name;
    uint32_t bits;
} right_names[] = {{"read", VT_RIGHT_READ},
                   {"submit", VT_RIGHT_SUBMIT},
                   {"subscribe", VT_RIGHT_SUBSCRIBE},
                   {"administer", VT_RIGHT_ADMINISTER},
                   {"own", VT_RIGHT_OWN},
                   {"all", VT_RIGHTS_ALL},
                   {"none", 0}};
#define RIGHT_NAMES (sizeof right_names / sizeof right_names[0])

const char *vt_right_name(uint32_t right)
{
    for (size_t i = 0; i < RIGHT_NAMES; i++) {
        if (right_names[i].bits == right) {
            return right_names[i].name;
        }
    }
    return "unknown";
}

static int add_right(struct vt_view word, uint32_t *rights)
{
    for (size_t i = 0; i < RIGHT_NAMES; i++) {
        if (vt_view_eq(word, vt_view_str(right_names[i].name))) {
            *rights |= right_names[i].bits;
            return 1;
        }
    }
    return 0;
}

vt_status vt_rights_parse(struct vt_view text, uint32_t *out,
                          struct vt_err *err)
{
    uint32_t rights = 0;
    size_t start = 0;

    for (size_t end = 0; end <= text.len; end++) {
        if (end < text.len && strchr("+, ", text.ptr[end]) == NULL) {
            continue;
        }
        if (end > start &&
            !add_right(vt_view_of(text.ptr + start, end - start), &rights)) {
            return vt_err_set(err, VT_E_INVALID,
                              "unknown right '%.*s'; use read, submit, "
                              "subscribe, administer, all or none",
                              (int)(end - start),
                              (const char *)text.ptr + start);
        }
        start = end + 1;
    }
    *out = rights;
    return VT_OK;
}

vt_status vt_grant_rights(const struct vt_grant *grant, const char *chain,
                          uint32_t *out, struct vt_err *err)
{
    return vt_rights_on(grant->rights, chain, out, err);
}

vt_status vt_rights_on(const char *list, const char *chain, uint32_t *out,
                       struct vt_err *err)
{
    const char *item;
    size_t len;
    uint32_t named = 0;
    uint32_t wildcard = 0;
    int has_named = 0;
    int has_wildcard = 0;

    while ((len = vt_item_next(&list, &item)) > 0) {
        size_t colon = item[0] == '*' ? 1 : strspn(item, CHAIN_CHARACTERS);
        uint32_t rights = 0;

        if (colon == 0 || colon + 1 >= len || item[colon] != ':') {
            return vt_err_set(err, VT_E_INVALID,
                              "'%.*s' is not CHAIN:RIGHTS; write rights like "
                              "'main:read+submit, *:read'",
                              (int)len, item);
        }
        if (vt_rights_parse(vt_view_of(item + colon + 1, len - colon - 1),
                            &rights, err) != VT_OK) {
            return VT_E_INVALID;
        }
        if (item[0] == '*' || chain == NULL) {
            wildcard |= rights;
            has_wildcard = 1;
        } else if (vt_view_eq(vt_view_of(item, colon), vt_view_str(chain))) {
            named |= rights;
            has_named = 1;
        }
    }
    if (!has_named && !has_wildcard) {
        return VT_E_NOTFOUND;
    }
    *out = has_named ? named : wildcard;
    return VT_OK;
}

/* ---- reading ------------------------------------------------------------- */

static const struct vt_key grant_keys[] = {
    {"rights", VT_T_STRING, VT_KF_REQUIRED, NULL, "1..180", "Rights per chain.",
     "0.1"},
    {"sha256", VT_T_HEX, 0, "", NULL, "Hash of the token.", "0.1"},
    {"expires_ms", VT_T_UINT, 0, "0", NULL, "Unix time; 0 is never.", "0.1"},
    {"rate", VT_T_UINT, 0, "0", "0..1000000", "Calls per second.", "0.1"},
    {"disabled", VT_T_BOOL, 0, "off", NULL, "A restore sets it.", "0.4"},
};
enum { KEY_RIGHTS, KEY_SHA256, KEY_EXPIRES, KEY_RATE, KEY_DISABLED };

static vt_status on_grant_row(void *options, const struct vt_config_row *row,
                              struct vt_err *err)
{
    if (strcmp(row->section, "grant") != 0) {
        return vt_err_set(err, VT_E_INVALID, "%s: the only section is [grant]",
                          row->where);
    }
    /* VT_E_NOTFOUND for an unknown key must not read as "no such grant". */
    return vt_options_set_typed(options, row->key, row->value, row->where,
                                err) == VT_OK
               ? VT_OK
               : VT_E_INVALID;
}

static vt_status fill_grant(const char *path, const struct vt_options *options,
                            struct vt_grant *grant, struct vt_err *err)
{
    const struct vt_view hash = vt_options_bytes(options, KEY_SHA256);
    uint32_t unused;

    if (vt_options_check(options, NULL) != VT_OK) {
        return vt_err_set(err, VT_E_INVALID, "%s: [grant] rights is missing",
                          path);
    }
    if (grant->kind == VT_GRANT_TOKEN) {
        if (hash.len != sizeof grant->hash.b) {
            return vt_err_set(err, VT_E_INVALID,
                              "%s: [grant] sha256 needs 64 hexadecimal digits",
                              path);
        }
        memcpy(grant->hash.b, hash.ptr, hash.len);
    }
    (void)snprintf(grant->rights, sizeof grant->rights, "%s",
                   vt_options_text(options, KEY_RIGHTS));
    grant->expires_ms = vt_options_i64(options, KEY_EXPIRES);
    grant->rate = (uint32_t)vt_options_u64(options, KEY_RATE);
    grant->is_disabled = vt_options_u64(options, KEY_DISABLED) != 0;
    if (vt_grant_rights(grant, "", &unused, err) == VT_E_INVALID) {
        (void)vt_err_wrap(err, "%s", vt_options_origin(options, KEY_RIGHTS));
        return VT_E_INVALID;
    }
    return VT_OK;
}

vt_status vt_grant_parse(const char *path, struct vt_view text,
                         struct vt_grant *grant, struct vt_err *err)
{
    const struct vt_tab table = VT_TAB(grant_keys);
    struct vt_options *options = NULL;
    vt_status status = vt_options_new("grant", table, "/", &options, err);

    if (status == VT_OK && text.len > 0) {
        status = vt_ini_scan(path, text, on_grant_row, options, err);
    }
    if (status == VT_OK) {
        status = fill_grant(path, options, grant, err);
    }
    vt_options_free(options);
    return status;
}

bool vt_grant_set_name(struct vt_grant *grant, const char *name)
{
    /* Keycloak sends the path of a group. */
    name += grant->kind == VT_GRANT_GROUP && name[0] == '/';
    return (size_t)snprintf(grant->name, sizeof grant->name, "%s", name) <
           sizeof grant->name;
}

/* An identity provider chooses the form of its groups' names. */
static bool has_good_name(const struct vt_grant *grant)
{
    if (grant->kind == VT_GRANT_CERTIFICATE &&
        strcmp(grant->name, VT_GRANT_OTHERS) == 0) {
        return true;
    }
    return grant->kind == VT_GRANT_GROUP
               ? grant->name[0] != '\0' &&
                     vt_utf8_is_plain(vt_view_str(grant->name))
               : vt_node_name_ok(grant->name);
}

/* Clients choose the name, so it is escaped before it enters a path. */
static int grant_path(const char *dir, const struct vt_grant *grant,
                      char out[PATH_MAX])
{
    char *escaped = evhttp_uriencode(grant->name, -1, 0);
    const int is_made =
        escaped != NULL && dir != NULL && dir[0] != '\0' &&
        has_good_name(grant) &&
        snprintf(out, PATH_MAX, "%s/%s-%s.ini", dir,
                 vt_grant_kinds[grant->kind], escaped) < PATH_MAX;

    free(escaped); /* discouraged: libevent's */
    return is_made;
}

static vt_status find_file(const char *dir, const struct vt_grant *grant,
                           char path[PATH_MAX], struct vt_err *err)
{
    if (!grant_path(dir, grant, path) ||
        (access(path, F_OK) != 0 && errno == ENOENT)) {
        (void)vt_err_set(
            err, VT_E_NOTFOUND,
            "there is no grant for %s '%s'; see `vtchain access list`",
            vt_grant_kinds[grant->kind], grant->name);
        return VT_E_NOTFOUND;
    }
    return VT_OK;
}

vt_status vt_grant_load(const char *dir, struct vt_grant *grant,
                        struct vt_err *err)
{
    struct vt_buf text = VT_BUF_INIT(VT_GRANT_FILE_MAX);
    char path[PATH_MAX];
    vt_status status = find_file(dir, grant, path, err);

    if (status == VT_OK) {
        status = vt_text_read(path, VT_TEXT_ANY_BYTES, &text, err);
    }
    if (status == VT_OK) {
        status = vt_grant_parse(path, vt_buf_view(&text), grant, err);
    }
    vt_buf_fini(&text);
    return status;
}

/* Takes the name that lies between a prefix of text and end. */
static int take_name(const char *text, const char *prefix, const char *end,
                     struct vt_grant *out)
{
    const size_t skip = strlen(prefix);

    memset(out, 0, sizeof *out);
    if (end == NULL || strncmp(text, prefix, skip) != 0 || end <= text + skip ||
        (size_t)(end - text) - skip > VT_GRANT_NAME_MAX) {
        return 0;
    }
    memcpy(out->name, text + skip, (size_t)(end - text) - skip);
    return 1;
}

vt_status vt_grant_of_token(const char *dir, const char *token,
                            struct vt_grant *out, struct vt_err *err)
{
    struct vt_hash hash;
    vt_status status;

    if (!take_name(token, TOKEN_PREFIX, strrchr(token, '_'), out) ||
        !vt_node_name_ok(out->name)) {
        return vt_err_set(err, VT_E_NOTFOUND, "the token is malformed");
    }
    out->kind = VT_GRANT_TOKEN;
    status = vt_grant_load(dir, out, err);
    vt_hash_plain(token, strlen(token), &hash);
    if (status == VT_OK && !vt_equal_ct(hash.b, out->hash.b, sizeof hash.b)) {
        return vt_err_set(err, VT_E_NOTFOUND, "the token does not match");
    }
    return status;
}

int vt_grant_of_filename(const char *filename, struct vt_grant *out)
{
    char *plain = evhttp_uridecode(filename, 0, NULL);
    char path[PATH_MAX];
    char prefix[16];
    int is_grant = 0;

    for (int kind = 0; kind < VT_GRANT_KINDS && plain != NULL && !is_grant;
         kind++) {
        (void)snprintf(prefix, sizeof prefix, "%s-", vt_grant_kinds[kind]);
        is_grant = take_name(plain, prefix, strrchr(plain, '.'), out);
        out->kind = (enum vt_grant_kind)kind;
    }
    free(plain); /* discouraged: libevent's */
    /* The node reads a grant under one spelling only. */
    return is_grant && grant_path(".", out, path) &&
           strcmp(path + strlen("./"), filename) == 0;
}

/* ---- writing ------------------------------------------------------------- */

vt_status vt_grant_new_token(struct vt_grant *grant, char token[VT_TOKEN_SIZE],
                             struct vt_err *err)
{
    /* 256 random bits cannot be guessed, so a fast unsalted hash is enough. */
    uint8_t secret[32];

    if (vt_random(secret, sizeof secret) != VT_OK) {
        return vt_err_set(err, VT_E_IO,
                          "the system provides no random numbers");
    }
    (void)snprintf(token, VT_TOKEN_SIZE, TOKEN_PREFIX "%s_", grant->name);
    vt_hex_encode(secret, sizeof secret, token + strlen(token));
    vt_wipe(secret, sizeof secret);
    vt_hash_plain(token, strlen(token), &grant->hash);
    return VT_OK;
}

static vt_status write_grant(const char *path, const struct vt_grant *grant,
                             struct vt_err *err)
{
    struct vt_buf text = VT_BUF_INIT(VT_GRANT_FILE_MAX);
    char hash[65];
    vt_status status;

    (void)vt_buf_printf(
        &text, "[grant]\nrights = %s\nexpires_ms = %" PRId64 "\nrate = %u\n",
        grant->rights, grant->expires_ms, grant->rate);
    if (grant->kind == VT_GRANT_TOKEN) {
        vt_hex_encode(grant->hash.b, sizeof grant->hash.b, hash);
        (void)vt_buf_printf(&text, "sha256 = %s\n", hash);
    }
    if (grant->is_disabled) {
        (void)vt_buf_printf(&text, "disabled = on\n");
    }
    status = text.failed == VT_OK
                 ? vt_pem_write_text(path, vt_buf_view(&text), err)
                 : vt_err_set(err, VT_E_NOMEM, "no memory for a grant");
    vt_buf_fini(&text);
    return status;
}

/* `access revoke` leaves this of a certificate, and a new grant replaces it. */
static int is_revoked(const char *dir, struct vt_grant grant)
{
    return grant.kind == VT_GRANT_CERTIFICATE &&
           vt_grant_load(dir, &grant, NULL) == VT_OK &&
           strcmp(grant.rights, "*:none") == 0;
}

static vt_status create_grant(const char *dir, const char *path,
                              const struct vt_grant *grant, struct vt_err *err)
{
    if (access(path, F_OK) == 0 && !is_revoked(dir, *grant)) {
        return vt_err_set(err, VT_E_STATE,
                          "%s '%s' already has a grant; choose another name or "
                          "run `vtchain access revoke` first",
                          vt_grant_kinds[grant->kind], grant->name);
    }
    return write_grant(path, grant, err);
}

vt_status vt_grant_replace(const char *dir, const struct vt_grant *grant,
                           struct vt_err *err)
{
    char path[PATH_MAX];
    const vt_status status = find_file(dir, grant, path, err);

    return status == VT_OK ? write_grant(path, grant, err) : status;
}

static vt_status system_error(const char *path, struct vt_err *err)
{
    return vt_err_set(err, VT_E_IO, "%.180s: %s", path, strerror(errno));
}

vt_status vt_grant_save(const char *dir, const struct vt_grant *grant,
                        struct vt_err *err)
{
    char path[PATH_MAX];
    uint32_t rights = 0;
    vt_status status;
    int folder;

    if (!grant_path(dir, grant, path)) {
        return vt_err_set(err, VT_E_INVALID,
                          "'%s' cannot name a grant; use letters, digits, '.', "
                          "'_' and '-', starting with a letter or digit, or "
                          "for a group any printable text",
                          grant->name);
    }
    if (strchr(grant->rights, ':') == NULL) {
        return vt_err_set(err, VT_E_INVALID,
                          "the rights name no chain; write them like "
                          "'main:read+submit, *:read'");
    }
    if (vt_grant_rights(grant, NULL, &rights, err) == VT_E_INVALID) {
        return VT_E_INVALID;
    }
    if ((rights & VT_RIGHT_OWN) != 0) {
        return vt_err_set(err, VT_E_INVALID,
                          "the right own is for accounts that sign in; give it "
                          "in [api] sign_in_rights");
    }
    /* The node's user must be able to read what root writes, whatever the
     * umask. */
    if (mkdir(dir, 0755) == 0 ? chmod(dir, 0755) != 0 : errno != EEXIST) {
        return system_error(dir, err);
    }
    folder = open(dir, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (folder < 0) {
        return system_error(dir, err);
    }
    /* The lock keeps two commands from both taking a name. */
    status = flock(folder, LOCK_EX) == 0 ? create_grant(dir, path, grant, err)
                                         : system_error(dir, err);
    (void)close(folder);
    return status;
}

vt_status vt_grant_remove(const char *dir, const struct vt_grant *grant,
                          struct vt_err *err)
{
    char path[PATH_MAX];
    vt_status status = find_file(dir, grant, path, err);
    int folder;

    if (status != VT_OK) {
        return status;
    }
    folder = open(dir, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (folder < 0) {
        return system_error(dir, err);
    }
    /* Without the sync a power cut could bring a revoked token back. */
    if (unlink(path) != 0 || fsync(folder) != 0) {
        status = system_error(path, err);
    }
    (void)close(folder);
    return status;
}
