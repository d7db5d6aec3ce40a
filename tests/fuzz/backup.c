/* SPDX-License-Identifier: Apache-2.0
 *
 * backup.c - fuzz target for the index and the pages of a backup, behind their
 * checksums.
 */
#include "base/bytes.h"
#include "base/status.h"
#include "chain/file_dump.h"
#include "cli/backup/format.h"
#include "fuzz/targets.h"

static void encode_pages(const struct vt_backup_index *index,
                         const struct vt_backup_chain *chain,
                         struct vt_buf *out)
{
    for (size_t i = 0; i < chain->page_count; i++) {
        vt_backup_put_page(out, &vt_backup_pages(index, chain)[i]);
    }
}

static void encode(const struct vt_backup_index *index, struct vt_buf *out)
{
    vt_backup_put_head(out, index);
    encode_pages(index, &index->node_files, out);
    vt_backup_put_pages_end(out);
    for (size_t i = 0; i < index->chain_count; i++) {
        const struct vt_backup_chain *chain = &index->chains[i];

        vt_backup_put_chain(out, chain);
        encode_pages(index, chain, out);
        vt_backup_put_chain_end(out, chain->height, &chain->block);
    }
}

/* Only the newest version is written. */
static void try_index(uint32_t version, struct vt_view bytes)
{
    struct vt_buf again = VT_BUF_INIT(VT_BACKUP_INDEX_MAX);
    struct vt_err err = VT_ERR_INIT;
    struct vt_backup_index index;

    if (vt_backup_decode(version, bytes, &index, &err) == VT_OK) {
        encode(&index, &again);
        vt_fuzz_must(version < VT_BACKUP_VERSION ||
                         vt_view_eq(vt_buf_view(&again), bytes),
                     "an index encodes back to itself");
    } else {
        vt_fuzz_must(err.text[0] != '\0', "a refusal has a reason");
    }
    vt_buf_fini(&index.pages);
    vt_buf_fini(&again);
}

static void try_page(struct vt_view bytes)
{
    struct vt_buf again = VT_BUF_INIT(VT_DUMP_PAGE_MAX);
    struct vt_dump_record record;
    struct vt_view rest = bytes;
    struct vt_view last;

    if (vt_dump_check(bytes, vt_view_of(NULL, 0), &last) > 0) {
        while (vt_dump_take(&rest, &record)) {
            (void)vt_dump_put(&again, &record);
        }
        vt_fuzz_must(vt_view_eq(vt_buf_view(&again), bytes),
                     "a page encodes back to itself");
    }
    vt_buf_fini(&again);
}

static void try_file_key(struct vt_view bytes)
{
    static const struct vt_file_roots roots = {{{"r", "*", 1, 0, "dir"}}, 1};
    struct vt_file_key key;

    if (vt_file_key_parse(&roots, bytes, &key)) {
        vt_fuzz_must(key.path[0] != '/' && key.path[0] != '.' &&
                         strstr(key.path, "/.") == NULL,
                     "a path stays within its root");
    }
}

void vt_fuzz_backup(const struct vt_fuzz_target *self, struct vt_view bytes)
{
    (void)self;
    for (uint32_t version = 1; version <= VT_BACKUP_VERSION; version++) {
        try_index(version, bytes);
    }
    try_file_key(bytes);
    try_page(bytes);
}
