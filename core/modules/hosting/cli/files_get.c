/* SPDX-License-Identifier: Apache-2.0
 *
 * files_get.c - downloads a hosted file.
 */
#include "modules/hosting/cli/files_inside.h"

#include "base/alloc.h"
#include "base/bytes.h"

#include <errno.h>
#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

int vt_cli_file_download(struct vt_cli *cli, const struct vt_hosted_file *file,
                         const char *pass, const struct vt_file_sink *sink)
{
    struct vt_err err = VT_ERR_INIT;
    struct vt_cli_hosting hosting;
    struct vt_cli_transfer t;
    struct vt_chunk_list list;
    size_t count;
    vt_status status;

    if (file->copies == 0) {
        return vt_cli_fail(
            cli, VT_EXIT_FAILED, "erased",
            "the file was erased; the chain keeps only its hash");
    }
    if (vt_cli_hosting_ask(cli, &hosting) != 0) {
        return cli->exit_code;
    }
    /* A holder that has lapsed or lost its role may still have the file. */
    count = vt_cli_holders(&hosting, file, VT_HOLDER_CURRENT, t.servers);
    count +=
        vt_cli_holders(&hosting, file, VT_HOLDER_LAPSED, t.servers + count);
    count += vt_cli_holders(&hosting, file, VT_HOLDER_UNCERTIFIED,
                            t.servers + count);
    if (count == 0) {
        return vt_cli_fail(cli, VT_EXIT_FAILED, "unavailable",
                           "no data node holds the file; whoever has it can "
                           "run `vtchain file put` with the owner's key");
    }
    vt_cli_transfer_begin(&t, cli, file, "downloading");
    t.transfer.server_count = count;
    t.transfer.pass = pass;
    status = vt_transfer_list(&t.transfer, &list, &err);
    if (status == VT_OK) {
        status = vt_transfer_download(&t.transfer, &list, sink, &err);
    }
    vt_progress_end(&t.progress);
    vt_chunk_list_fini(&list);
    return vt_cli_check(cli, status, &err);
}

/* ---- into a file --------------------------------------------------------- */

struct partial {
    char path[PATH_MAX];
    int fd;
    uint8_t *chunk;
};

static int has_chunk(void *ctx, const struct vt_chunk_list *list, size_t index)
{
    const struct partial *part = ctx;
    const ssize_t len =
        pread(part->fd, part->chunk, vt_chunk_length(list->size, index),
              (off_t)index * (off_t)VT_CHUNK_BYTES);

    return len > 0 &&
           vt_chunk_check(list, index, vt_view_of(part->chunk, (size_t)len)) ==
               VT_OK;
}

static vt_status write_chunk(void *ctx, const struct vt_chunk_list *list,
                             size_t index, struct vt_view chunk,
                             struct vt_err *err)
{
    const struct partial *part = ctx;

    (void)list;
    for (size_t done = 0; done < chunk.len;) {
        const ssize_t len =
            pwrite(part->fd, chunk.ptr + done, chunk.len - done,
                   (off_t)index * (off_t)VT_CHUNK_BYTES + (off_t)done);

        if (len < 0) {
            return vt_err_set(err, VT_E_IO, "%.180s: %s", part->path,
                              strerror(errno));
        }
        done += (size_t)len;
    }
    return VT_OK;
}

static int fill(struct vt_cli *cli, const struct vt_hosted_file *file,
                const char *pass, struct partial *part, const char *path)
{
    const struct vt_file_sink sink = {has_chunk, write_chunk, part};
    int code;

    if (flock(part->fd, LOCK_EX | LOCK_NB) != 0 && errno == EWOULDBLOCK) {
        return vt_cli_failed(cli, "another command is writing %s", part->path);
    }
    code = vt_cli_file_download(cli, file, pass, &sink);
    if (code == 0 && (ftruncate(part->fd, (off_t)file->size) != 0 ||
                      fsync(part->fd) != 0 || rename(part->path, path) != 0)) {
        code = vt_cli_failed(cli, "%s: %s", path, strerror(errno));
    } else if (code != 0 && lseek(part->fd, 0, SEEK_END) == 0) {
        (void)unlink(part->path);
    } else if (code != 0) {
        vt_cli_note(cli, "%s is kept; the same command resumes", part->path);
    }
    return code;
}

static vt_status write_stdout(void *ctx, const struct vt_chunk_list *list,
                              size_t index, struct vt_view chunk,
                              struct vt_err *err)
{
    (void)ctx;
    (void)list;
    (void)index;
    return fwrite(chunk.ptr, 1, chunk.len, stdout) == chunk.len
               ? VT_OK
               : vt_err_set(err, VT_E_IO, "standard output: %s",
                            strerror(errno));
}

int vt_cli_file_save(struct vt_cli *cli, const struct vt_hosted_file *file,
                     const char *pass, const char *path)
{
    struct partial part = {.fd = -1};
    int code;

    if (strcmp(path, "-") == 0) {
        return vt_cli_file_download(
            cli, file, pass, &(struct vt_file_sink){.write = write_stdout});
    }
    errno = path[0] == '\0' ? ENOENT : ENAMETOOLONG;
    if (path[0] != '\0' && snprintf(part.path, sizeof part.path, "%s.part",
                                    path) < (int)sizeof part.path) {
        part.fd =
            open(part.path, O_RDWR | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0666);
    }
    if (part.fd < 0) {
        return vt_cli_bad_input(cli, "%.900s.part: %s", path, strerror(errno));
    }
    part.chunk = vt_alloc(VT_CHUNK_BYTES);
    code = part.chunk == NULL ? vt_cli_no_memory(cli)
                              : fill(cli, file, pass, &part, path);
    vt_free(part.chunk);
    (void)close(part.fd);
    return code;
}
