/* SPDX-License-Identifier: Apache-2.0
 *
 * file_check.c - may this file be loaded, and a private copy of what was
 * checked, so that nobody can change it under the running process.
 */
#include "config.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/file_access.h"
#include "base/log.h"
#include "base/status.h"
#include "plugin/libraries.h"
#include "plugin/loader.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <link.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

vt_status vt_refuse(struct vt_err *err, vt_status status, const char *file,
                    const char *step, const char *fmt, ...)
{
    char text[200];
    va_list args;
    size_t room;
    size_t len = strlen(file);

    va_start(args, fmt);
    (void)vsnprintf(text, sizeof text, fmt, args);
    va_end(args);
    /* of a long path the end is shown, so that reason and cure have room */
    room = sizeof err->text - sizeof ": : " - strlen(step) - strlen(text);
    if (len > room) {
        return vt_err_set(err, status, "...%s: %s: %s",
                          file + len - (room - strlen("...")), step, text);
    }
    return vt_err_set(err, status, "%s: %s: %s", file, step, text);
}

static vt_status check_mode(const struct vt_registry_policy *policy,
                            const char *path, const struct stat *st,
                            struct vt_err *err)
{
    int sticky = S_ISDIR(st->st_mode) && (st->st_mode & S_ISVTX) != 0;

    if (!sticky && vt_file_is_exposed(path, st, VT_FILE_CODE)) {
        return vt_refuse(err, VT_E_DENIED, path, "mode",
                         "others may write to it (%04o): chmod go-w",
                         (unsigned)(st->st_mode & 07777));
    }
    if (!policy->trust_any_owner && st->st_uid != 0 &&
        st->st_uid != geteuid()) {
        return vt_refuse(err, VT_E_DENIED, path, "owner",
                         "belongs to user %lu, must be root or this user: "
                         "chown it",
                         (unsigned long)st->st_uid);
    }
    return VT_OK;
}

vt_status vt_file_check(const struct vt_registry_policy *policy,
                        const char *path, struct vt_err *err)
{
    char part[PATH_MAX];
    struct stat st;
    vt_status status;

    if (path[0] != '/' || strlen(path) >= sizeof part) {
        return vt_refuse(err, VT_E_INVALID, path, "find",
                         "not an absolute path");
    }
    if (stat(path, &st) != 0) {
        return vt_refuse(err, errno == ENOENT ? VT_E_NOTFOUND : VT_E_IO, path,
                         "find", "%s", strerror(errno));
    }
    if (!S_ISREG(st.st_mode)) {
        return vt_refuse(err, VT_E_INVALID, path, "find", "not a regular file");
    }
    status = check_mode(policy, path, &st, err);
    (void)snprintf(part, sizeof part, "%s", path);
    while (status == VT_OK && strcmp(part, "/") != 0) {
        char *slash = strrchr(part, '/');

        slash[slash == part ? 1 : 0] = '\0';
        if (stat(part, &st) != 0) {
            return vt_refuse(err, VT_E_IO, part, "find", "%s", strerror(errno));
        }
        status = check_mode(policy, part, &st, err);
    }
    return status;
}

static vt_status read_all(const char *path, uint8_t **out, size_t *out_len,
                          uint32_t *out_owner, struct vt_err *err)
{
    int fd = open(path, O_RDONLY | O_CLOEXEC);
    struct stat st;
    uint8_t *bytes = NULL;
    size_t have = 0;

    if (fd < 0 || fstat(fd, &st) != 0 ||
        (uint64_t)st.st_size > VT_PLUGIN_FILE_MAX ||
        (bytes = vt_alloc((size_t)st.st_size + 1)) == NULL) {
        if (fd >= 0) {
            (void)close(fd);
        }
        return vt_refuse(err, VT_E_IO, path, "read", "%s",
                         fd < 0 ? strerror(errno) : "larger than 256 MiB");
    }
    while (have < (size_t)st.st_size) {
        ssize_t n = read(fd, bytes + have, (size_t)st.st_size - have);

        if (n <= 0) {
            break;
        }
        have += (size_t)n;
    }
    (void)close(fd);
    if (have != (size_t)st.st_size) {
        vt_free(bytes);
        return vt_refuse(err, VT_E_IO, path, "read", "changed while reading");
    }
    *out = bytes;
    *out_len = have;
    *out_owner = (uint32_t)st.st_uid;
    return VT_OK;
}

static vt_status write_all(const char *path, const uint8_t *bytes, size_t len,
                           struct vt_err *err)
{
    char temp[PATH_MAX];
    size_t done = 0;
    int fd;

    (void)snprintf(temp, sizeof temp, "%s.%ld", path, (long)getpid());
    (void)unlink(temp); /* of one who had this number and was killed here */
    fd = open(temp, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0500);
    if (fd < 0) {
        return vt_refuse(err, VT_E_IO, temp, "copy", "%s", strerror(errno));
    }
    while (done < len) {
        ssize_t n = write(fd, bytes + done, len - done);

        if (n <= 0) {
            break;
        }
        done += (size_t)n;
    }
    if (close(fd) != 0 || done != len || rename(temp, path) != 0) {
        (void)unlink(temp);
        return vt_refuse(err, VT_E_IO, path, "copy", "%s", strerror(errno));
    }
    return VT_OK;
}

static int same_bytes(const char *path, const uint8_t *bytes, size_t len)
{
    uint8_t *there = NULL;
    size_t there_len = 0;
    uint32_t owner;
    int same;

    if (access(path, R_OK) != 0 ||
        read_all(path, &there, &there_len, &owner, NULL) != VT_OK) {
        return 0;
    }
    same = there_len == len && memcmp(there, bytes, len) == 0;
    vt_free(there);
    return same;
}

/* Whoever could write there could change what is loaded after it was checked.
 */
static vt_status own_dir(const char *dir, struct vt_err *err)
{
    const int error = vt_dir_claim(dir);

    if (error == EPERM) {
        return vt_refuse(err, VT_E_DENIED, dir, "copy",
                         "not a folder of this user alone: delete it");
    }
    return error == 0
               ? VT_OK
               : vt_refuse(err, VT_E_IO, dir, "copy", "%s", strerror(error));
}

/* Copies a file to `name` below `dir`, with the folders on the way. *out is the
 * copy's path. */
static vt_status put_copy(const char *dir, const char *name,
                          struct vt_view bytes, char out[PATH_MAX],
                          struct vt_err *err)
{
    const int len = snprintf(out, PATH_MAX, "%s/%s", dir, name);
    vt_status status = VT_OK;

    if (len < 0 || len + 16 > PATH_MAX) {
        return vt_refuse(err, VT_E_LIMIT, dir, "copy", "path too long");
    }
    for (char *slash = out + strlen(dir); slash != nullptr && status == VT_OK;
         slash = strchr(slash + 1, '/')) {
        *slash = '\0';
        status = own_dir(out, err);
        *slash = '/';
    }
    return status != VT_OK || same_bytes(out, bytes.ptr, bytes.len)
               ? status
               : write_all(out, bytes.ptr, bytes.len, err);
}

/* The libraries keep their places relative to the plugin, which lies deep
 * enough for none to leave the folder that is named after all their bytes. */
static vt_status make_copy(const char *cache_dir,
                           const struct vt_file_bytes *file, char **out,
                           struct vt_err *err)
{
    const struct vt_libraries *libraries = file->libraries;
    const struct vt_view parts[] = {vt_view_of(file->sha256, 32),
                                    vt_view_str(libraries->rows)};
    char name[VT_LIBRARY_NAME_SIZE + 128];
    char path[PATH_MAX];
    struct vt_hash hash;
    size_t len = 2 * sizeof hash.b;
    vt_status status;

    memcpy(hash.b, file->sha256, sizeof hash.b);
    if (libraries->count > 0) {
        vt_hash_tagged("VTC/plugincopy/1", parts, 2, &hash);
    }
    vt_hex_encode(hash.b, sizeof hash.b, name);
    for (unsigned up = vt_libraries_ascent(libraries); up > 0; up--) {
        len += (size_t)snprintf(name + len, sizeof name - len, "/_");
    }
    (void)snprintf(name + len, sizeof name - len, "/%s.so", file->stem);
    status = put_copy(cache_dir, name, file->bytes, path, err);
    if (status != VT_OK) {
        return status;
    }
    *out = vt_strdup(path);
    *strrchr(path, '/') = '\0';
    for (size_t i = 0; i < libraries->count && status == VT_OK; i++) {
        const struct vt_library *library = &libraries->at[i];
        char unused[PATH_MAX];

        status =
            put_copy(path, library->name,
                     vt_view_of(library->bytes, library->len), unused, err);
    }
    return *out == nullptr ? VT_E_NOMEM : status;
}

/* A file cut short maps all the same and kills the process with SIGBUS at the
 * first touch, so its segments must lie inside it before dlopen sees it. */
static vt_status check_elf(const char *path, const uint8_t *bytes, size_t len,
                           struct vt_err *err)
{
    ElfW(Ehdr) head;
    ElfW(Phdr) ph;

    if (len < sizeof head || memcmp(bytes, ELFMAG, SELFMAG) != 0) {
        return vt_refuse(err, VT_E_CORRUPT, path, "read",
                         "not a shared object (invalid ELF header): rebuild "
                         "it");
    }
    memcpy(&head, bytes, sizeof head);
    if (head.e_phentsize != sizeof ph || head.e_phoff > len ||
        (len - head.e_phoff) / sizeof ph < head.e_phnum) {
        return vt_refuse(err, VT_E_CORRUPT, path, "read",
                         "made for another kind of machine, or damaged");
    }
    for (size_t i = 0; i < head.e_phnum; i++) {
        memcpy(&ph, bytes + head.e_phoff + i * sizeof ph, sizeof ph);
        if (ph.p_offset > len || ph.p_filesz > len - ph.p_offset) {
            return vt_refuse(err, VT_E_CORRUPT, path, "read",
                             "cut short after %zu bytes: install it again",
                             len);
        }
    }
    return VT_OK;
}

vt_status vt_shared_object_read(const char *path, struct vt_library *out,
                                struct vt_err *err)
{
    const vt_status status =
        read_all(path, &out->bytes, &out->len, &out->owner, err);

    return status == VT_OK ? check_elf(path, out->bytes, out->len, err)
                           : status;
}

vt_status vt_file_copy(const struct vt_registry_policy *policy,
                       const char *path, const char *stem, char **out,
                       struct vt_module *module, struct vt_err *err)
{
    struct vt_libraries libraries = {};
    struct vt_file_bytes file = {
        .path = path, .stem = stem, .libraries = &libraries};
    struct vt_library plugin = {};
    struct vt_hash hash;
    vt_status status = vt_shared_object_read(path, &plugin, err);

    *out = NULL;
    if (status == VT_OK) {
        vt_hash_plain(plugin.bytes, plugin.len, &hash);
        memcpy(module->sha256, hash.b, sizeof module->sha256);
        memcpy(file.sha256, hash.b, sizeof file.sha256);
        file.bytes = vt_view_of(plugin.bytes, plugin.len);
        file.owner = plugin.owner;
        status = vt_libraries_read(policy, path, file.bytes, &libraries, err);
    }
    if (status == VT_OK) {
        status = vt_file_vouch(policy, &file, &module->origin, err);
    }
    if (status == VT_OK &&
        (policy->cache_dir == NULL || policy->cache_dir[0] == '\0')) {
        *out = vt_strdup(path);
        status = *out == NULL ? VT_E_NOMEM : VT_OK;
    } else if (status == VT_OK) {
        status = make_copy(policy->cache_dir, &file, out, err);
    }
    vt_libraries_fini(&libraries);
    vt_free(plugin.bytes);
    return status;
}
