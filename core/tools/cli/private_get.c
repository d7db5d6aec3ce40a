/* SPDX-License-Identifier: Apache-2.0
 *
 * private_get.c - decrypts a private file while it is downloaded.
 */
#include "base/bytes.h"
#include "cli/private.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <unistd.h>

struct output {
    const char *name;
    int fd;
};

static vt_status write_plain(void *ctx, struct vt_view plain,
                             struct vt_err *err)
{
    const struct output *output = ctx;

    for (size_t done = 0; done < plain.len;) {
        const ssize_t len =
            write(output->fd, plain.ptr + done, plain.len - done);

        if (len < 0) {
            return vt_err_set(err, VT_E_IO, "%.180s: %s", output->name,
                              strerror(errno));
        }
        done += (size_t)len;
    }
    return VT_OK;
}

/* The chunks match the file's id, so the fault is not a data node's. */
static vt_status blame_owner(vt_status status, struct vt_err *err)
{
    return status != VT_E_CORRUPT
               ? status
               : vt_err_wrap(err, "the owner stored a damaged file or grant, "
                                  "and must store the file again");
}

static vt_status decrypt_chunk(void *decryption,
                               const struct vt_chunk_list *list, size_t index,
                               struct vt_view chunk, struct vt_err *err)
{
    (void)list;
    (void)index;
    return blame_owner(vt_decryption_feed(decryption, chunk, err), err);
}

static int decrypt_to(struct vt_cli *cli, const struct vt_hosted_file *file,
                      const struct vt_age_file_key *key, struct output output)
{
    const struct vt_plain_sink sink = {write_plain, &output};
    struct vt_decryption *decryption = NULL;
    struct vt_err err = VT_ERR_INIT;
    const vt_status status =
        vt_decryption_new(key, file->size, sink, &decryption, &err);
    int code = vt_cli_check(cli, blame_owner(status, &err), &err);

    if (code == 0) {
        code = vt_cli_file_download(
            cli, file,
            &(struct vt_file_sink){.write = decrypt_chunk, .ctx = decryption});
    }
    if (code == 0) {
        code = vt_cli_check(cli, vt_decryption_finish(decryption, &err), &err);
    }
    vt_decryption_free(decryption);
    return code;
}

/* The partial file is always new, since others may have an old one open. */
static int save(struct vt_cli *cli, const struct vt_hosted_file *file,
                const struct vt_age_file_key *key, const char *path)
{
    char part[PATH_MAX];
    int fd = -1;
    int code;

    errno = path[0] == '\0' ? ENOENT : ENAMETOOLONG;
    if (path[0] != '\0' &&
        snprintf(part, sizeof part, "%s.part", path) < (int)sizeof part) {
        fd = open(part, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
    }
    if (fd < 0) {
        return vt_cli_bad_input(cli, "%.800s.part: %s", path,
                                errno == EEXIST
                                    ? "another download is running or was "
                                      "interrupted; remove this file first"
                                    : strerror(errno));
    }
    code = decrypt_to(cli, file, key, (struct output){part, fd});
    if (code == 0 && (fsync(fd) != 0 || rename(part, path) != 0)) {
        code = vt_cli_failed(cli, "%s: %s", path, strerror(errno));
    }
    if (code != 0) {
        (void)unlink(part);
    }
    (void)close(fd);
    return code;
}

int vt_cli_must_decrypt(struct vt_cli *cli, const struct vt_hosted_file *file,
                        int *out)
{
    *out = 0;
    /* The download says that a file was erased, with or without a grant. */
    if (vt_cli_flag(cli, "encrypted") || file->copies == 0) {
        return 0;
    }
    if (vt_cli_file_is_private(cli, &file->id, out) != 0) {
        return cli->exit_code;
    }
    if (*out && !vt_cli_given(cli, "key")) {
        return vt_cli_fail(cli, VT_EXIT_FAILED, "private",
                           "the file is private; give a reader's --key, or "
                           "--encrypted to download it as it is stored");
    }
    if (!*out && vt_cli_given(cli, "key")) {
        vt_cli_note(cli, "the file has no grants, so it is not decrypted");
    }
    return 0;
}

int vt_cli_private_get(struct vt_cli *cli, const struct vt_hosted_file *file,
                       const char *path, uint64_t *size)
{
    const struct output standard = {"standard output", STDOUT_FILENO};
    struct vt_cli_key signing_key = {0};
    struct vt_cli_keyring keyring;
    struct vt_age_file_key key;
    int code = vt_cli_keyring_open(cli, &signing_key, &keyring);

    if (code == 0) {
        code = vt_cli_grant_unwrap(cli, file, &keyring, &key);
    }
    vt_cli_keyring_free(&keyring);
    vt_cli_key_free(&signing_key);
    if (code == 0) {
        (void)vt_decrypted_size(file->size, size);
        code = strcmp(path, "-") == 0 ? decrypt_to(cli, file, &key, standard)
                                      : save(cli, file, &key, path);
    }
    vt_wipe(&key, sizeof key);
    return code;
}
