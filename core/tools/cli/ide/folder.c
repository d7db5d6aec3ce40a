/* SPDX-License-Identifier: Apache-2.0
 *
 * folder.c - see folder.h.
 */
#include "cli/ide/folder.h"

#include "base/bytes.h"
#include "base/utf8.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <sys/stat.h>
#include <unistd.h>

#define OPEN_FOLDER (O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC)
#define REMOVE_DEPTH_MAX 64u

/* ---- paths --------------------------------------------------------------- */

/* An entry of an open folder. It need not exist. */
struct place {
    int parent;
    const char *name;
};

static int is_valid_name(struct vt_view name)
{
    return name.len > 0 && name.len <= NAME_MAX && vt_utf8_is_plain(name) &&
           !vt_view_eq(name, vt_view_str(".")) &&
           !vt_view_eq(name, vt_view_str("..")) &&
           !vt_view_eq(name, vt_view_str(".git"));
}

static int is_valid_path(const char *path)
{
    if (strlen(path) > VT_IDE_PATH_MAX) {
        return 0;
    }
    for (unsigned depth = 0; depth < VT_IDE_DEPTH_MAX; depth++) {
        const size_t len = strcspn(path, "/");

        if (!is_valid_name(vt_view_of(path, len))) {
            return 0;
        }
        if (path[len] == '\0') {
            return 1;
        }
        path += len + 1;
    }
    return 0;
}

static int is_link(int parent, const char *name)
{
    struct stat info;

    return fstatat(parent, name, &info, AT_SYMLINK_NOFOLLOW) == 0 &&
           S_ISLNK(info.st_mode);
}

static void leave(struct place *place)
{
    if (place->parent >= 0) {
        (void)close(place->parent);
    }
    place->parent = -1;
}

/* Call leave() in any case. */
static int find(int root, const char *path, int makes_parents,
                struct place *out)
{
    int error = 0;

    *out = (struct place){-1, path};
    if (!is_valid_path(path)) {
        return EINVAL;
    }
    out->parent = openat(root, ".", OPEN_FOLDER);
    error = out->parent < 0 ? errno : 0;
    while (error == 0 && strchr(out->name, '/') != NULL) {
        const size_t len = strcspn(out->name, "/");
        char name[NAME_MAX + 1];
        int below;

        (void)snprintf(name, sizeof name, "%.*s", (int)len, out->name);
        if (makes_parents) {
            (void)mkdirat(out->parent, name, 0777);
        }
        below = openat(out->parent, name, OPEN_FOLDER);
        error = below < 0 ? errno : 0;
        if (error != 0 && is_link(out->parent, name)) {
            error = ELOOP;
        }
        leave(out);
        *out = (struct place){below, out->name + len + 1};
    }
    return error;
}

int vt_ide_check_path(int root, const char *path)
{
    struct place place;
    int error = find(root, path, 0, &place);

    if (error == 0 && is_link(place.parent, place.name)) {
        error = ELOOP;
    }
    leave(&place);
    return error == ENOENT ? 0 : error;
}

static DIR *open_folder(int parent, const char *name)
{
    const int fd = openat(parent, name, OPEN_FOLDER);
    DIR *folder = fd < 0 ? NULL : fdopendir(fd);

    if (folder == NULL && fd >= 0) {
        (void)close(fd);
    }
    return folder;
}

/* ---- listing ------------------------------------------------------------- */

struct listing {
    struct vt_json_maker *m;
    char path[VT_IDE_PATH_MAX + NAME_MAX + 2];
    unsigned count;
    int is_truncated;
};

static int is_generated(int parent, const char *name)
{
    static const char *const outputs[][2] = {{"build", "contract.ini"},
                                             {"build", "app.ini"},
                                             {"target", "Cargo.toml"}};

    for (size_t i = 0; i < sizeof outputs / sizeof *outputs; i++) {
        if (strcmp(name, outputs[i][0]) == 0 &&
            faccessat(parent, outputs[i][1], F_OK, 0) == 0) {
            return 1;
        }
    }
    return strcmp(name, "node_modules") == 0;
}

static void put_entry(struct listing *l, const struct stat *info)
{
    char stamp[80];

    (void)snprintf(stamp, sizeof stamp, "%llx-%llx.%lx",
                   (unsigned long long)info->st_ino,
                   (unsigned long long)info->st_ctim.tv_sec,
                   (unsigned long)info->st_ctim.tv_nsec);
    vt_json_open_object(l->m, NULL);
    vt_json_put_text(l->m, "path", l->path);
    vt_json_put_text(l->m, "kind",
                     S_ISDIR(info->st_mode)   ? "folder"
                     : S_ISREG(info->st_mode) ? "file"
                                              : "other");
    if (S_ISREG(info->st_mode)) {
        vt_json_put_u64(l->m, "size", (uint64_t)info->st_size);
        vt_json_put_text(l->m, "stamp", stamp);
    }
    vt_json_close(l->m);
    l->count++;
}

/* l->path holds the folder's path. The rule for paths bounds the recursion. */
static void list_folder(struct listing *l, DIR *folder)
{
    const size_t len = strlen(l->path);
    const struct dirent *entry;
    struct stat info;

    while (!l->is_truncated && (entry = readdir(folder)) != NULL) {
        DIR *below;

        (void)snprintf(l->path + len, sizeof l->path - len, "%s%s",
                       len > 0 ? "/" : "", entry->d_name);
        if (!is_valid_path(l->path) ||
            is_generated(dirfd(folder), entry->d_name) ||
            fstatat(dirfd(folder), entry->d_name, &info, AT_SYMLINK_NOFOLLOW) !=
                0) {
            continue;
        }
        l->is_truncated = l->count == VT_IDE_ENTRIES_MAX;
        if (!l->is_truncated) {
            put_entry(l, &info);
        }
        below = S_ISDIR(info.st_mode)
                    ? open_folder(dirfd(folder), entry->d_name)
                    : NULL;
        if (below != NULL) {
            list_folder(l, below);
            (void)closedir(below);
        }
    }
}

int vt_ide_list(int root, struct vt_json_maker *m)
{
    struct listing l = {.m = m};
    DIR *folder = open_folder(root, ".");

    if (folder == NULL) {
        return errno;
    }
    vt_json_open_array(m, "entries");
    list_folder(&l, folder);
    vt_json_close(m);
    vt_json_put_bool(m, "truncated", l.is_truncated);
    (void)closedir(folder);
    return 0;
}

/* ---- reading and saving -------------------------------------------------- */

void vt_ide_version(struct vt_view content, char out[VT_IDE_VERSION_SIZE])
{
    struct vt_hash hash;

    vt_hash_plain(content.ptr, content.len, &hash);
    vt_hex_encode(hash.b, sizeof hash.b, out);
}

/* O_NONBLOCK keeps a named pipe from stopping the server. */
static int read_at(const struct place *place, struct vt_buf *out,
                   struct stat *info)
{
    const int fd = openat(place->parent, place->name,
                          O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC);
    int error = fd < 0 || fstat(fd, info) != 0 ? errno : 0;
    char chunk[16384];
    ssize_t len;

    if (error == 0 && !S_ISREG(info->st_mode)) {
        error = EISDIR;
    }
    while (error == 0 && (len = read(fd, chunk, sizeof chunk)) != 0) {
        if (len < 0) {
            error = errno;
        } else if (vt_buf_put(out, chunk, (size_t)len) != VT_OK) {
            error = out->failed == VT_E_LIMIT ? EFBIG : ENOMEM;
        }
    }
    if (fd >= 0) {
        (void)close(fd);
    }
    return error;
}

int vt_ide_read(int root, const char *path, struct vt_buf *out)
{
    struct place place;
    struct stat info = {0};
    int error = find(root, path, 0, &place);

    error = error != 0 ? error : read_at(&place, out, &info);
    leave(&place);
    return error;
}

static int write_all(int fd, struct vt_view content)
{
    for (size_t done = 0; done < content.len;) {
        const ssize_t len = write(fd, content.ptr + done, content.len - done);

        if (len < 0) {
            return errno;
        }
        done += (size_t)len;
    }
    return fsync(fd) == 0 ? 0 : errno;
}

/* Checks the old file, and gives its mode to the new one. */
static int take_over(const struct place *place, const char *version, int fd)
{
    struct vt_buf old = VT_BUF_INIT(VT_IDE_FILE_MAX);
    char found[VT_IDE_VERSION_SIZE];
    struct stat info = {0};
    const int error = read_at(place, &old, &info);

    vt_ide_version(vt_buf_view(&old), found);
    vt_buf_fini(&old);
    if (error != 0) {
        return error == ENOENT ? ESTALE : error;
    }
    if (strcmp(found, version) != 0) {
        return ESTALE;
    }
    /* A rename would get around the file's own write permission. */
    return faccessat(place->parent, place->name, W_OK, 0) == 0 &&
                   fchmod(fd, info.st_mode & 0777) == 0
               ? 0
               : errno;
}

/* Some network file systems have no RENAME_NOREPLACE. */
static int rename_new(const struct place *from, const struct place *to)
{
    if (renameat2(from->parent, from->name, to->parent, to->name,
                  RENAME_NOREPLACE) == 0) {
        return 0;
    }
    if (errno != EINVAL) {
        return errno;
    }
    if (faccessat(to->parent, to->name, F_OK, AT_SYMLINK_NOFOLLOW) == 0) {
        return EEXIST;
    }
    return renameat(from->parent, from->name, to->parent, to->name) == 0
               ? 0
               : errno;
}

/* The old file is checked last, so that a change has little time to slip in. */
static int save_at(const struct place *place, const char *version,
                   struct vt_view content)
{
    char name[48];
    const struct place temporary = {place->parent, name};
    const int is_new = version[0] == '\0';
    int error;
    int fd;

    (void)snprintf(name, sizeof name, ".vtchain-save-%ld", (long)getpid());
    (void)unlinkat(place->parent, name, 0);
    fd = openat(place->parent, name, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC,
                is_new ? 0666 : 0600);
    if (fd < 0) {
        return errno;
    }
    error = write_all(fd, content);
    if (error == 0) {
        error = is_new ? rename_new(&temporary, place)
                       : take_over(place, version, fd);
    }
    if (error == 0 && !is_new &&
        renameat(place->parent, name, place->parent, place->name) != 0) {
        error = errno;
    }
    (void)close(fd);
    if (error != 0) {
        (void)unlinkat(place->parent, name, 0);
    }
    (void)fsync(place->parent);
    return error;
}

int vt_ide_save(int root, const char *path, const char *version,
                struct vt_view content)
{
    const int is_new = version[0] == '\0';
    struct place place;
    int error = find(root, path, is_new, &place);

    error = error != 0 ? error : save_at(&place, version, content);
    leave(&place);
    return error == ENOENT && !is_new ? ESTALE : error;
}

/* ---- moving and removing ------------------------------------------------- */

int vt_ide_move(int root, const char *from, const char *to)
{
    struct place source;
    struct place target = {-1, to};
    int error = find(root, from, 0, &source);

    error = error != 0 ? error : find(root, to, 1, &target);
    error = error != 0 ? error : rename_new(&source, &target);
    leave(&source);
    leave(&target);
    return error;
}

static int remove_at(int parent, const char *name, unsigned depth)
{
    const struct dirent *entry;
    DIR *folder;
    int error = 0;

    if (unlinkat(parent, name, 0) == 0) {
        return 0;
    }
    if (errno != EISDIR || depth == REMOVE_DEPTH_MAX) {
        return errno == EISDIR ? ENOTEMPTY : errno;
    }
    folder = open_folder(parent, name);
    if (folder == NULL) {
        return errno;
    }
    while (error == 0 && (entry = readdir(folder)) != NULL) {
        /* A repository's history is hidden from the user, so it stays. */
        if (strcmp(entry->d_name, ".") != 0 &&
            strcmp(entry->d_name, "..") != 0 &&
            strcmp(entry->d_name, ".git") != 0) {
            error = remove_at(dirfd(folder), entry->d_name, depth + 1);
        }
    }
    (void)closedir(folder);
    if (error == 0 && unlinkat(parent, name, AT_REMOVEDIR) != 0) {
        error = errno;
    }
    return error;
}

int vt_ide_remove(int root, const char *path)
{
    struct place place;
    int error = find(root, path, 0, &place);

    error = error != 0 ? error : remove_at(place.parent, place.name, 0);
    leave(&place);
    return error;
}
