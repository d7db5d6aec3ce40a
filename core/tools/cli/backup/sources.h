/* SPDX-License-Identifier: Apache-2.0
 *
 * sources.h - the places from which a restore takes the final blocks that its
 * backup lacks. A source verifies nothing; chain/import.h does. Thread: main.
 */
#ifndef VT_CLI_BACKUP_SOURCES_H
#define VT_CLI_BACKUP_SOURCES_H

#include "chain/restored.h"
#include "cli/backup/series.h"
#include "cli/backup/stopped.h"

#define VT_SOURCE_LABEL_SIZE 160u

/* One chain in one place. It is the first member of an implementation, which is
 * one allocation. */
struct vt_block_source {
    struct vt_block_source *next;
    char label[VT_SOURCE_LABEL_SIZE]; /* such as "the archive /srv/a" */
    uint64_t last;                    /* its newest height; there may be gaps */
    int is_remote;                    /* so VT_E_IO may pass */
    int is_survivor;                  /* whose history is the one to restore */
    int is_replaced;                  /* the node's own log */
    int has_failed;                   /* and the user knows it */
    struct vt_buf genesis;            /* the chain's INI; may be empty */
    struct vt_restore_mark mark;
    /* The caller unrefs the block. The seal is appended unless it is NULL.
     * Returns VT_OK, VT_E_NOTFOUND, or a failure that err explains. */
    vt_status (*read)(struct vt_block_source *source, uint64_t height,
                      struct vt_block **out, struct vt_buf *seal,
                      struct vt_err *err);
    void (*fini)(struct vt_block_source *source);
};

/* Frees a source and those after it. NULL is fine. */
void vt_block_sources_free(struct vt_block_source *first);

/* Each of these returns VT_OK or a failure that err explains. *out is NULL if
 * the place has nothing of the chain. Chains, series and the strings of
 * `access` are borrowed until the source is freed. */

/* The log that the restore replaces. The chain's setup is loaded. */
vt_status vt_block_source_of_old_data(const struct vt_stopped_chain *chain,
                                      struct vt_block_source **out,
                                      struct vt_err *err);
/* The backups that follow a series, which owns its repository. */
vt_status vt_block_source_of_later_backups(const struct vt_stopped_chain *chain,
                                           const struct vt_series *series,
                                           struct vt_block_source **out,
                                           struct vt_err *err);
/* `place` is a folder or an S3 URL, which takes the region, credentials and CA
 * of `access`. */
vt_status vt_block_source_of_archive(const char *place,
                                     const struct vt_archive_config *access,
                                     const struct vt_hash *chain_id,
                                     struct vt_block_source **out,
                                     struct vt_err *err);
/* survivor.c: a running node. */
vt_status vt_block_source_of_survivor(const struct vt_stopped_chain *chain,
                                      const char *endpoint,
                                      const struct vt_hash *chain_id,
                                      struct vt_block_source **out,
                                      struct vt_err *err);

#endif
