/* SPDX-License-Identifier: Apache-2.0
 *
 * transfer.h - moves hosted files to and from data nodes, one chunk at a time.
 * Nothing that a server sends is passed on before it is verified against the
 * file's root. Commands use cli/files.h, which builds on this.
 *
 * All calls block and borrow their arguments. Thread: any, one transfer by one
 * thread at a time.
 */
#ifndef VT_MODULES_HOSTING_FILES_TRANSFER_H
#define VT_MODULES_HOSTING_FILES_TRANSFER_H

#include "api/client.h"
#include "modules/hosting/files/chunks.h"
#include "modules/hosting/files/file_pass.h"

/* A data node as the chain lists it. */
struct vt_file_server {
    struct vt_address account;
    char url[VT_DATA_NODE_URL_MAX + 1];
};

struct vt_transfer {
    const char *chain;
    const struct vt_hosted_file *file;
    const char *pass; /* for the download of a private file; may be NULL */
    const struct vt_file_server *servers; /* in the order to try them */
    size_t server_count;
    /* Makes a client for args.endpoint with the credentials meant for it. */
    vt_status (*connect)(void *ctx, struct vt_client_args args,
                         struct vt_client **out, struct vt_err *err);
    /* Is told why a server is passed over: VT_E_CORRUPT if it sent wrong
     * bytes. May be NULL. */
    void (*on_failure)(void *ctx, const struct vt_file_server *server,
                       const struct vt_err *why);
    void *ctx;
    const _Atomic int *stop; /* not 0 ends it with VT_E_STATE; may be NULL */
    struct vt_file_progress progress;
};

/* Takes the verified chunks in ascending order. */
struct vt_file_sink {
    /* Returns 1 to skip a chunk that is there already. May be NULL. */
    int (*has)(void *ctx, const struct vt_chunk_list *list, size_t index);
    vt_status (*write)(void *ctx, const struct vt_chunk_list *list,
                       size_t index, struct vt_view chunk, struct vt_err *err);
    void *ctx;
};

/* These two turn to the next server when one fails. They return VT_OK; VT_E_IO
 * with the last failure when all have failed; VT_E_NOMEM; or the sink's error.
 * The caller ends *out with vt_chunk_list_fini. */
vt_status vt_transfer_list(const struct vt_transfer *transfer,
                           struct vt_chunk_list *out, struct vt_err *err);
vt_status vt_transfer_download(const struct vt_transfer *transfer,
                               const struct vt_chunk_list *list,
                               const struct vt_file_sink *sink,
                               struct vt_err *err);

/* Sends the chunks that it lacks to the first server from *next on that takes
 * them all, and moves *next past that server. Returns as above, or the source's
 * error; VT_E_INVALID if the source has changed since it was hashed. */
vt_status vt_transfer_upload(const struct vt_transfer *transfer,
                             const struct vt_chunk_list *list,
                             const struct vt_file_source *source, size_t *next,
                             struct vt_err *err);

/* Sorts up to 256 servers into the order in which they take copies of a file.
 * It is the same for everybody, and spreads the files evenly. */
void vt_file_servers_rank(const struct vt_hash *id,
                          struct vt_file_server *servers, size_t count);

#endif
