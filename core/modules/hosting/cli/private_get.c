/* SPDX-License-Identifier: Apache-2.0
 *
 * private_get.c - decrypts a private file while it is downloaded.
 */
#include "base/bytes.h"
#include "cli/tx.h"
#include "modules/hosting/cli/private.h"
#include "net/loop.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <unistd.h>

/* What a reader needs for one file. */
struct permit {
    struct vt_age_file_key key;
    struct vt_file_pass pass;
};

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
                      const struct permit *permit, struct output output)
{
    const struct vt_plain_sink sink = {write_plain, &output};
    struct vt_decryption *decryption = NULL;
    struct vt_err err = VT_ERR_INIT;
    const vt_status status =
        vt_decryption_new(&permit->key, file->size, sink, &decryption, &err);
    int code = vt_cli_check(cli, blame_owner(status, &err), &err);

    if (code == 0) {
        code = vt_cli_file_download(
            cli, file, permit->pass.text,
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
                const struct permit *permit, const char *path)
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
    code = decrypt_to(cli, file, permit, (struct output){part, fd});
    if (code == 0 && (fsync(fd) != 0 || rename(part, path) != 0)) {
        code = vt_cli_failed(cli, "%s: %s", path, strerror(errno));
    }
    if (code != 0) {
        (void)unlink(part);
    }
    (void)close(fd);
    return code;
}

static int open_permit(struct vt_cli *cli, const struct vt_hosted_file *file,
                       struct permit *out)
{
    struct vt_cli_key key = {0};
    struct vt_cli_keyring keyring;
    int code = vt_cli_keyring_open(cli, "key", &key, &keyring);

    if (code == 0) {
        code = vt_cli_grant_unwrap(cli, file, &keyring, &out->key);
    }
    if (code == 0 &&
        vt_file_pass_make(
            &(struct vt_signer){key.scheme, key.secret->bytes,
                                vt_view_of(key.file->pk, key.scheme->pk_len),
                                NULL},
            vt_cli_chain(cli), &file->id, vt_clock_wall_ms(),
            &out->pass) != VT_OK) {
        code = vt_cli_failed(cli, "the key cannot sign a download pass");
    }
    if (code == 0 && !vt_address_eq(&key.account, &key.file->address)) {
        vt_file_pass_add_account(&out->pass, &key.account);
    }
    vt_cli_keyring_free(&keyring);
    vt_cli_key_free(&key);
    return code;
}

int vt_cli_private_get(struct vt_cli *cli, const struct vt_hosted_file *file,
                       const char *path, uint64_t *size)
{
    const struct output standard = {"standard output", STDOUT_FILENO};
    struct permit permit;
    int code = vt_cli_given(cli, "key")
                   ? open_permit(cli, file, &permit)
                   : vt_cli_fail(cli, VT_EXIT_FAILED, "private",
                                 "the file is private; give a reader's --key");

    if (code == 0 && vt_cli_flag(cli, "encrypted")) {
        code = vt_cli_file_save(cli, file, permit.pass.text, path);
    } else if (code == 0) {
        (void)vt_decrypted_size(file->size, size);
        code = strcmp(path, "-") == 0 ? decrypt_to(cli, file, &permit, standard)
                                      : save(cli, file, &permit, path);
    }
    vt_wipe(&permit, sizeof permit);
    return code;
}
