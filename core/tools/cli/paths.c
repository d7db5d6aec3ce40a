/* SPDX-License-Identifier: Apache-2.0
 *
 * paths.c - folders by the XDG rules.
 */
#include "cli/paths.h"

#include "api/endpoint.h"
#include "base/file.h"
#include "cli/contexts.h"
#include "cli/node.h"
#include "identity/keyfile.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define KEY_NAME_MAX 64u
#define ACCOUNT_FILE_MAX 65536u

static vt_status too_long(struct vt_err *err)
{
    return vt_err_set(err, VT_E_LIMIT, "path is longer than %d bytes",
                      PATH_MAX);
}

vt_status vt_path_user(const char *variable, const char *fallback,
                       const char *tail, char out[PATH_MAX], struct vt_err *err)
{
    const char *base = secure_getenv(variable);
    const char *home = secure_getenv("HOME");
    int len;

    if (base != NULL && base[0] == '/') {
        len = snprintf(out, PATH_MAX, "%s/vtchain/%s", base, tail);
    } else if (home != NULL && home[0] == '/') {
        len = snprintf(out, PATH_MAX, "%s/%s/vtchain/%s", home, fallback, tail);
    } else {
        return vt_err_set(err, VT_E_NOTFOUND,
                          "neither %s nor HOME is set: there is no folder for "
                          "%s",
                          variable, tail);
    }
    return len > 0 && len < PATH_MAX ? VT_OK : too_long(err);
}

vt_status vt_path_make_parent(const char *path, struct vt_err *err)
{
    char part[PATH_MAX];

    if (strlen(path) >= sizeof part) {
        return too_long(err);
    }
    for (const char *slash = strchr(path + 1, '/'); slash != NULL;
         slash = strchr(slash + 1, '/')) {
        size_t len = (size_t)(slash - path);

        memcpy(part, path, len);
        part[len] = '\0';
        if (mkdir(part, 0700) != 0 && errno != EEXIST && errno != EROFS &&
            errno != EACCES) {
            return vt_err_set(err, VT_E_IO, "folder %s: %s", part,
                              strerror(errno));
        }
    }
    return VT_OK;
}

struct listings {
    const char *node;
    int by_current, by_other;
};

static void note_listing(void *ctx, const struct vt_context *context,
                         int is_current)
{
    struct listings *found = ctx;

    if (vt_endpoint_is_among(found->node, context->node)) {
        *(is_current ? &found->by_current : &found->by_other) = 1;
    }
}

/* An address that no context lists may be another node of the current one's
 * network. One that only another context lists is not. */
static int load_context(const struct vt_cli *cli, struct vt_context *out)
{
    struct listings found = {.node = vt_cli_named_node(cli)};

    if (found.node[0] != '\0' && strchr(found.node, ':') == NULL) {
        return vt_context_load(found.node, out, NULL) == VT_OK;
    }
    (void)vt_contexts_each(note_listing, &found, NULL);
    return (found.by_current || !found.by_other) &&
           vt_context_load(NULL, out, NULL) == VT_OK;
}

size_t vt_path_key_dirs(const struct vt_cli *cli,
                        char out[VT_KEY_DIRS_MAX][PATH_MAX], struct vt_err *err)
{
    const char *given = vt_cli_text(cli, "keys");
    struct vt_context context;
    size_t count = 0;

    if (given[0] != '\0') {
        (void)snprintf(out[0], PATH_MAX, "%s", given);
        return 1;
    }
    if (load_context(cli, &context) && context.keys[0] != '\0') {
        memcpy(out[count++], context.keys, sizeof context.keys);
    }
    return count + (vt_path_user("XDG_DATA_HOME", ".local/share", "keys",
                                 out[count], err) == VT_OK);
}

vt_status vt_path_keys(const struct vt_cli *cli, char out[PATH_MAX],
                       struct vt_err *err)
{
    char dirs[VT_KEY_DIRS_MAX][PATH_MAX];
    size_t count = vt_path_key_dirs(cli, dirs, err);

    if (count == 0) {
        return VT_E_NOTFOUND;
    }
    memcpy(out, dirs[count - 1], PATH_MAX);
    return VT_OK;
}

/* A key, or an account of several. */
static int has_name(const char *dir, const char *name)
{
    static const char *const endings[] = {"key", "account"};
    char path[PATH_MAX + KEY_NAME_MAX + 16];

    for (int i = 0; i < 2; i++) {
        (void)snprintf(path, sizeof path, "%s/%s.%s", dir, name, endings[i]);
        if (access(path, F_OK) == 0) {
            return 1;
        }
    }
    return 0;
}

/* Tells the keys and accounts of one name apart. A file that cannot be read
 * equals no other. */
static void identify(const char *dir, const char *name, struct vt_hash *out)
{
    SCOPED_BUF account = VT_BUF_INIT(ACCOUNT_FILE_MAX);
    char path[PATH_MAX + KEY_NAME_MAX + 16];
    struct vt_keyfile *file = NULL;

    (void)snprintf(path, sizeof path, "%s/%s.account", dir, name);
    if (vt_file_read(path, &account) == 0) {
        vt_hash_plain(account.data, account.len, out);
        return;
    }
    (void)snprintf(path, sizeof path, "%s/%s.key", dir, name);
    if (vt_keyfile_read(path, &file, NULL) == VT_OK) {
        vt_hash_plain(&file->address, sizeof file->address, out);
    } else {
        vt_hash_plain(path, strlen(path), out);
    }
    vt_keyfile_free(file);
}

/* The folders that have a name for different keys. */
struct rivals {
    const char *name;
    char first[PATH_MAX], second[PATH_MAX];
    struct vt_hash identity; /* of the key in the first */
};

static void note_folder(struct rivals *found, const char *dir)
{
    struct vt_hash identity;

    if (dir[0] == '\0' || !has_name(dir, found->name)) {
        return;
    }
    identify(dir, found->name, &identity);
    if (found->first[0] == '\0') {
        (void)snprintf(found->first, PATH_MAX, "%s", dir);
        found->identity = identity;
    } else if (!vt_hash_eq(&identity, &found->identity)) {
        (void)snprintf(found->second, PATH_MAX, "%s", dir);
    }
}

static void note_context(void *ctx, const struct vt_context *context,
                         int is_current)
{
    (void)is_current;
    note_folder(ctx, context->keys);
}

/* An address that no context lists may belong to any network, so a name must
 * mean the same key in every known folder. */
static vt_status check_unambiguous(const struct vt_cli *cli, const char *name,
                                   const char *own_dir, struct vt_err *err)
{
    struct listings listed = {.node = vt_cli_named_node(cli)};
    struct rivals found = {.name = name};

    if (vt_cli_text(cli, "keys")[0] != '\0' ||
        strchr(listed.node, ':') == NULL) {
        return VT_OK;
    }
    (void)vt_contexts_each(note_listing, &listed, NULL);
    if (listed.by_current || listed.by_other) {
        return VT_OK;
    }
    (void)vt_contexts_each(note_context, &found, NULL);
    if (found.first[0] != '\0') {
        note_folder(&found, own_dir);
    }
    return found.second[0] == '\0'
               ? VT_OK
               : vt_err_set(err, VT_E_INVALID,
                            "no context lists this node, so give --keys or "
                            "--node CONTEXT: '%s' names different keys in %s "
                            "and %s",
                            name, found.first, found.second);
}

vt_status vt_path_key(const struct vt_cli *cli, const char *name,
                      char out[PATH_MAX], struct vt_err *err)
{
    static const char good[] = "abcdefghijklmnopqrstuvwxyz"
                               "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-";
    char dirs[VT_KEY_DIRS_MAX][PATH_MAX];
    size_t len = strlen(name);
    size_t count;
    size_t at = 0;

    if (strchr(name, '/') != NULL) {
        if (len >= PATH_MAX) {
            return too_long(err);
        }
        memcpy(out, name, len + 1);
        return VT_OK;
    }
    if (len == 0 || len > KEY_NAME_MAX || strspn(name, good) != len ||
        name[0] == '.' || name[0] == '-') {
        return vt_err_set(
            err, VT_E_INVALID,
            "key name '%.70s': use 1 to %u letters, digits, '.', '_' and '-', "
            "starting with a letter or digit, or a path with a slash",
            name, KEY_NAME_MAX);
    }
    count = vt_path_key_dirs(cli, dirs, err);
    if (count == 0) {
        return VT_E_NOTFOUND;
    }
    if (check_unambiguous(cli, name, dirs[count - 1], err) != VT_OK) {
        return VT_E_INVALID;
    }
    while (at + 1 < count && !has_name(dirs[at], name)) {
        at++;
    }
    return snprintf(out, PATH_MAX, "%s/%s.key", dirs[at], name) < PATH_MAX
               ? VT_OK
               : too_long(err);
}
