/* SPDX-License-Identifier: Apache-2.0
 *
 * backup.c - fuzz target for the index and the pages of a backup, behind their
 * checksums.
 */
#include "base/bytes.h"
#include "base/status.h"
#include "cli/backup/format.h"
#include "fuzz/targets.h"

static void encode(const struct vt_backup_index *index, struct vt_buf *out)
{
    vt_backup_put_head(out, index);
    for (size_t i = 0; i < index->chain_count; i++) {
        const struct vt_backup_chain *chain = &index->chains[i];

        vt_backup_put_chain(out, chain);
        for (size_t k = 0; k < chain->page_count; k++) {
            vt_backup_put_page(out, &vt_backup_pages(index, chain)[k]);
        }
        vt_backup_put_chain_end(out, chain->height);
    }
}

static void try_index(struct vt_view bytes)
{
    struct vt_buf again = VT_BUF_INIT(VT_BACKUP_INDEX_MAX);
    struct vt_err err = VT_ERR_INIT;
    struct vt_backup_index index;

    if (vt_backup_decode(bytes, &index, &err) == VT_OK) {
        encode(&index, &again);
        vt_fuzz_must(vt_view_eq(vt_buf_view(&again), bytes),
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

void vt_fuzz_backup(const struct vt_fuzz_target *self, struct vt_view bytes)
{
    (void)self;
    try_index(bytes);
    try_page(bytes);
}
