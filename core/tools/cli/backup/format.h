/* SPDX-License-Identifier: Apache-2.0
 *
 * format.h - the index of a backup file, as docs/backup.md describes it.
 * Nothing here touches a file. Thread: any.
 */
#ifndef VT_CLI_BACKUP_FORMAT_H
#define VT_CLI_BACKUP_FORMAT_H

#include "chain/dump.h"
#include "cli/backup/repository.h"

#define VT_BACKUP_VERSION 2u
#define VT_BACKUP_MAGIC "VTBACKUP\2\0\0\0" /* with the version */
#define VT_BACKUP_MAGIC_LEN 12u
#define VT_BACKUP_TRAILER_LEN 40u
#define VT_BACKUP_INDEX_MAX (1u << 30)
#define VT_BACKUP_NAME_SIZE 65u
/* Among the names of omitted chains, it stands for any. */
#define VT_ANY_CHAIN "*"
#define VT_OMITTED_SIZE (VT_CHAINS_MAX * VT_BACKUP_NAME_SIZE)
/* The node's own files are kept like those of a chain with this name. */
#define VT_NODE_FILES ""

struct vt_backup_page {
    uint64_t offset; /* in the file; it follows from the lengths */
    uint32_t space, len;
    struct vt_hash hash;
    struct vt_view last; /* key */
};

struct vt_backup_chain {
    char name[VT_BACKUP_NAME_SIZE];
    int is_hosted;
    struct vt_view genesis;
    uint64_t height;
    struct vt_hash block;          /* zero at height 0 and in version 1 */
    size_t first_page, page_count; /* in the index's list */
};

struct vt_backup_index {
    uint32_t version;
    uint64_t number, time_ms;
    struct vt_hash previous; /* of that backup's index; zero in a full backup */
    char node[VT_BACKUP_NAME_SIZE];
    /* The node's chains that --chain left out, with commas between. */
    char omitted[VT_OMITTED_SIZE];
    /* The index of an interrupted attempt, or nothing, and the bytes that lie
     * between the magic and this attempt's pages. */
    struct vt_view earlier;
    uint64_t earlier_bytes;
    struct vt_backup_chain node_files; /* only its pages */
    struct vt_backup_chain chains[VT_CHAINS_MAX];
    size_t chain_count;
    struct vt_buf pages; /* of struct vt_backup_page */
    uint64_t pages_end;  /* the offset behind the last one */
};

/* An index is a head, the pages of the node's files and their end, and for each
 * chain a beginning, its pages and an end. The buffer's status tells of a
 * failure. */
void vt_backup_put_head(struct vt_buf *out, const struct vt_backup_index *head);
void vt_backup_put_chain(struct vt_buf *out,
                         const struct vt_backup_chain *chain);
void vt_backup_put_page(struct vt_buf *out, const struct vt_backup_page *page);
void vt_backup_put_pages_end(struct vt_buf *out);
void vt_backup_put_chain_end(struct vt_buf *out, uint64_t height,
                             const struct vt_hash *block);

/* *out borrows from bytes. The caller frees out->pages, also after a failure.
 * Returns VT_OK, VT_E_NOMEM, or VT_E_CORRUPT with the place. */
vt_status vt_backup_decode(uint32_t version, struct vt_view bytes,
                           struct vt_backup_index *out, struct vt_err *err);

const struct vt_backup_page *vt_backup_pages(
    const struct vt_backup_index *index, const struct vt_backup_chain *chain);
/* NULL if the backup has no such chain. */
const struct vt_backup_chain *vt_backup_find(
    const struct vt_backup_index *index, const char *name);
/* Orders the end of a page and a place in a dump, as memcmp does. */
int vt_backup_page_cmp(const struct vt_backup_page *page, uint32_t space,
                       struct vt_view key);

#endif
