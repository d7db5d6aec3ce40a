/* SPDX-License-Identifier: Apache-2.0
 *
 * scratch.c - see scratch.h.
 */
#include "node/scratch.h"

#include "base/file.h"
#include "base/log.h"
#include "base/status.h"
#include "node/disk.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <libgen.h>
#include <linux/fs.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/sendfile.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#define DEPTH_MAX 8u
#define CHUNK_BYTES (1u << 30)
#define MIB (1u << 20)

static vt_status io_error(const char *path, struct vt_err *err)
{
    return vt_err_set(err, VT_E_IO, "%s: %s", path, strerror(errno));
}

/* ---- the folder ---------------------------------------------------------- */

/* The pipe closes when the parent is done, however it ends. */
static _Noreturn void remove_when_closed(const char *dir, const int ends[2])
{
    sigset_t all;
    char byte;

    (void)sigfillset(&all);
    (void)sigprocmask(SIG_BLOCK, &all, NULL);
    (void)close(ends[1]);
    if (read(ends[0], &byte, 1) == 0) {
        vt_dir_remove(dir);
    }
    _exit(EXIT_SUCCESS);
}

vt_status vt_scratch_new(struct vt_scratch *scratch, struct vt_err *err)
{
    const char *parent = getenv("TMPDIR");
    int ends[2];

    if (parent == NULL || parent[0] != '/') {
        parent = "/tmp";
    }
    (void)snprintf(scratch->dir, sizeof scratch->dir,
                   "%.2000s/vtchain-check-XXXXXX", parent);
    if (mkdtemp(scratch->dir) == NULL) {
        return vt_err_set(
            err, VT_E_IO,
            "%s: %s: a check needs a temporary folder; set TMPDIR", parent,
            strerror(errno));
    }
    if (pipe2(ends, O_CLOEXEC) == 0) {
        const pid_t pid = fork();

        if (pid == 0) {
            remove_when_closed(scratch->dir, ends);
        }
        (void)close(ends[0]);
        if (pid > 0) {
            scratch->remover = pid;
            scratch->pipe_fd = ends[1];
            return VT_OK;
        }
        (void)close(ends[1]);
    }
    (void)io_error(scratch->dir, err);
    (void)rmdir(scratch->dir);
    return VT_E_IO;
}

void vt_scratch_free(struct vt_scratch *scratch)
{
    if (scratch->remover > 0) {
        (void)close(scratch->pipe_fd);
        (void)waitpid(scratch->remover, NULL, 0);
        scratch->remover = 0;
    }
}

void vt_scratch_translate(const struct vt_scratch *scratch,
                          const char *original, struct vt_err *err)
{
    const struct vt_err was = *err;
    const char *at = strstr(was.text, scratch->dir);

    if (scratch->remover > 0 && at != NULL) {
        (void)vt_err_set(err, was.code, "%.*s%s%s", (int)(at - was.text),
                         was.text, original, at + strlen(scratch->dir));
    }
}

/* ---- copying ------------------------------------------------------------- */

static vt_status copy_file(const char *from, const char *to, struct vt_err *err)
{
    const int in = open(from, O_RDONLY | O_CLOEXEC);
    vt_status status = VT_OK;
    ssize_t sent = -1;
    int out;

    if (in < 0) {
        return io_error(from, err);
    }
    out = open(to, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
    if (out >= 0) {
        /* XFS and Btrfs share the blocks instead of copying them. */
        sent = ioctl(out, FICLONE, in) == 0 ? 0 : 1;
        while (sent > 0) {
            sent = sendfile(out, in, NULL, CHUNK_BYTES);
        }
        (void)close(out);
    }
    if (sent < 0) {
        status = vt_err_set(err, VT_E_IO, "%s cannot be copied to TMPDIR: %s",
                            from, strerror(errno));
    }
    (void)close(in);
    return status;
}

/* Symbolic links are followed: a copied link would lead back to the data. */
static vt_status copy_entry(const char *from_dir, const char *to_dir,
                            const char *name, unsigned depth,
                            struct vt_err *err)
{
    char from[PATH_MAX];
    char to[PATH_MAX];
    const struct dirent *entry;
    vt_status status = VT_OK;
    struct stat st;
    DIR *dir;

    if (depth > DEPTH_MAX ||
        snprintf(from, sizeof from, "%s/%s", from_dir, name) >= PATH_MAX ||
        snprintf(to, sizeof to, "%s/%s", to_dir, name) >= PATH_MAX) {
        return vt_err_set(err, VT_E_IO, "%s: folders are nested too deeply",
                          from_dir);
    }
    if (stat(from, &st) != 0 || access(from, R_OK | W_OK) != 0) {
        return errno == ENOENT ? VT_OK : io_error(from, err);
    }
    if (!S_ISDIR(st.st_mode)) {
        return S_ISREG(st.st_mode) ? copy_file(from, to, err) : VT_OK;
    }
    dir = mkdir(to, 0700) == 0 || errno == EEXIST ? opendir(from) : NULL;
    if (dir == NULL) {
        return io_error(from, err);
    }
    while (status == VT_OK && (entry = readdir(dir)) != NULL) {
        if (strcmp(entry->d_name, ".") != 0 &&
            strcmp(entry->d_name, "..") != 0 &&
            strcmp(entry->d_name, "lost+found") != 0) {
            status = copy_entry(from, to, entry->d_name, depth + 1, err);
        }
    }
    (void)closedir(dir);
    return status;
}

static vt_status copy_if_it_fits(const struct vt_scratch *scratch,
                                 const char *data_dir, const char *name,
                                 struct vt_err *err)
{
    struct vt_disk_space space;
    char from[PATH_MAX];
    uint64_t bytes;

    (void)snprintf(from, sizeof from, "%s/%s", data_dir, name);
    bytes = vt_disk_used(from);
    /* Half of the space is left to replays and to other programs. */
    if (vt_disk_space(scratch->dir, &space) && bytes > space.free_bytes / 2) {
        vt_log("node", VT_LOG_WARN,
               "the data in %s is NOT checked: set TMPDIR to a folder with "
               "%" PRIu64 " MiB free",
               from, 2 * bytes / MIB + 1);
        return VT_OK;
    }
    if (bytes > 0) {
        vt_log("node", VT_LOG_INFO,
               "checking a temporary copy of %s (%" PRIu64 " MiB)", from,
               bytes / MIB);
    }
    return copy_entry(data_dir, scratch->dir, name, 0, err);
}

/* A start creates the data folder, but not its parent. */
static int is_usable(const char *data_dir)
{
    char path[PATH_MAX];

    (void)snprintf(path, sizeof path, "%s/", data_dir);
    return access(path, W_OK | X_OK) == 0 ||
           (errno == ENOENT && access(dirname(path), W_OK | X_OK) == 0);
}

vt_status vt_scratch_copy_data(const struct vt_scratch *scratch,
                               const struct vt_node_config *config,
                               struct vt_err *err)
{
    const char *data_dir = config->data_dir;
    vt_status status = VT_OK;

    if (!is_usable(data_dir)) {
        return vt_err_set(err, VT_E_IO, "[node] data: %s: %s", data_dir,
                          strerror(errno));
    }
    for (size_t i = 0; i < config->chain_count && status == VT_OK; i++) {
        status =
            copy_if_it_fits(scratch, data_dir, config->chains[i].name, err);
    }
    return status == VT_OK
               ? copy_if_it_fits(scratch, data_dir, "subchains", err)
               : status;
}
