/* SPDX-License-Identifier: Apache-2.0
 *
 * files.h - what commands do with hosted files on the command's chain. All of
 * it is streamed, shows progress on stderr, and prints nothing on stdout.
 *
 * Arguments are borrowed. Functions return 0 or an exit code. Thread: main.
 */
#ifndef VT_MODULES_HOSTING_CLI_FILES_H
#define VT_MODULES_HOSTING_CLI_FILES_H

#include "cli/keys.h"
#include "modules/hosting/files/transfer.h"

/* ---- storing ------------------------------------------------------------- */

struct vt_cli_file_put {
    const char *name; /* stands for the file in messages */
    const struct vt_file_source *source;
    uint32_t copies; /* 0: three, or as many as there are data nodes */
    uint64_t days;   /* that the deposit should cover from now on */
    int is_private;  /* the source is encrypted */
    struct vt_address subject; /* of a private file; zero for none */
    struct vt_cli_key *key;    /* of the owner, decrypted; it stays usable */
    const char *step;          /* of file_store, as in request_id.h */
};

/* Hashes the file, sends file_store, uploads, and waits until the copies exist.
 * A second run resumes, and pays only what is missing. Of the command's options
 * it reads --timeout and --request-id. *out is the file as the chain then lists
 * it. */
int vt_cli_file_put(struct vt_cli *cli, const struct vt_cli_file_put *put,
                    struct vt_hosted_file *out);

/* Its first step; the caller ends *out with vt_chunk_list_fini. The file's id
 * is vt_file_id(owner, &out->root, out->size). */
int vt_cli_file_hash(struct vt_cli *cli, const char *name,
                     const struct vt_file_source *source,
                     struct vt_chunk_list *out);
/* Its last step, for a command that has sent file_store itself. */
int vt_cli_file_upload(struct vt_cli *cli, const struct vt_hash *id,
                       const struct vt_chunk_list *list,
                       const struct vt_file_source *source,
                       struct vt_hosted_file *out);

/* The amount that pays what a file owes, and so many days more. It fails if
 * that is nothing. */
int vt_cli_file_rent(struct vt_cli *cli, const struct vt_hosted_file *file,
                     uint64_t days, struct vt_amount *out);

/* ---- reading ------------------------------------------------------------- */

/* Looks a file up. An erased one is found too, and has no copies. */
int vt_cli_file_find(struct vt_cli *cli, const struct vt_hash *id,
                     struct vt_hosted_file *out);
/* The same for the id in the command's first argument. */
int vt_cli_file_argument(struct vt_cli *cli, struct vt_hosted_file *out);
/* Passes the verified chunks to the sink, in order. `pass` is NULL for a public
 * file. */
int vt_cli_file_download(struct vt_cli *cli, const struct vt_hosted_file *file,
                         const char *pass, const struct vt_file_sink *sink);
/* Downloads to PATH.part, resuming what is there, and renames that to PATH. The
 * path "-" is standard output. */
int vt_cli_file_save(struct vt_cli *cli, const struct vt_hosted_file *file,
                     const char *pass, const char *path);

#endif
