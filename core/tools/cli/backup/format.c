/* SPDX-License-Identifier: Apache-2.0
 *
 * format.c - see format.h.
 */
#include "cli/backup/format.h"

#include "base/bytes.h"
#include "base/status.h"
#include "wire/names.h"

#define END_OF_PAGES 0xffu                    /* in place of a space */
#define TIME_MAX_MS UINT64_C(253402300799999) /* the end of the year 9999 */

void vt_backup_put_head(struct vt_buf *out, const struct vt_backup_index *head)
{
    (void)vt_buf_put_u64(out, head->number);
    (void)vt_buf_put_u64(out, head->time_ms);
    (void)vt_buf_put(out, head->previous.b, sizeof head->previous.b);
    (void)vt_buf_put_var(out, vt_view_str(head->node));
    (void)vt_buf_put_var(out, vt_view_str(head->omitted));
    (void)vt_buf_put_var(out, head->earlier);
    (void)vt_buf_put_u64(out, head->earlier_bytes);
}

void vt_backup_put_chain(struct vt_buf *out,
                         const struct vt_backup_chain *chain)
{
    (void)vt_buf_put_var(out, vt_view_str(chain->name));
    (void)vt_buf_put_u8(out, chain->is_hosted != 0);
    (void)vt_buf_put_var(out, chain->genesis);
}

void vt_backup_put_page(struct vt_buf *out, const struct vt_backup_page *page)
{
    (void)vt_buf_put_u8(out, (uint8_t)page->space);
    (void)vt_buf_put_u32(out, page->len);
    (void)vt_buf_put(out, page->hash.b, sizeof page->hash.b);
    (void)vt_buf_put_u8(out, (uint8_t)page->last.len);
    (void)vt_buf_put(out, page->last.ptr, page->last.len);
}

void vt_backup_put_pages_end(struct vt_buf *out)
{
    (void)vt_buf_put_u8(out, END_OF_PAGES);
}

void vt_backup_put_chain_end(struct vt_buf *out, uint64_t height,
                             const struct vt_hash *block)
{
    vt_backup_put_pages_end(out);
    (void)vt_buf_put_u64(out, height);
    (void)vt_buf_put(out, block->b, sizeof block->b);
}

const struct vt_backup_page *vt_backup_pages(
    const struct vt_backup_index *index, const struct vt_backup_chain *chain)
{
    const struct vt_backup_page *all = (const void *)index->pages.data;

    return all == NULL ? NULL : all + chain->first_page;
}

const struct vt_backup_chain *vt_backup_find(
    const struct vt_backup_index *index, const char *name)
{
    if (strcmp(name, VT_NODE_FILES) == 0) {
        return index->version < 2 ? NULL : &index->node_files;
    }
    for (size_t i = 0; i < index->chain_count; i++) {
        if (strcmp(index->chains[i].name, name) == 0) {
            return &index->chains[i];
        }
    }
    return NULL;
}

int vt_backup_page_cmp(const struct vt_backup_page *page, uint32_t space,
                       struct vt_view key)
{
    if (page->space != space) {
        return page->space < space ? -1 : 1;
    }
    return vt_view_cmp(page->last, key);
}

/* ---- decoding ------------------------------------------------------------ */

/* Names reach terminals and paths, so they must be printable ASCII. */
static void read_name(struct vt_rd *rd, char *out, size_t size)
{
    const struct vt_view name = vt_rd_var(rd, (uint32_t)size - 1);

    for (size_t i = 0; i < name.len; i++) {
        rd->failed |= name.ptr[i] < ' ' || name.ptr[i] > '~';
        out[i] = (char)name.ptr[i];
    }
    out[name.len] = '\0';
}

static void read_pages(struct vt_rd *rd, struct vt_backup_index *index,
                       uint32_t first_space, struct vt_backup_chain *chain)
{
    const uint32_t last_space =
        index->version < 2 ? VT_DUMP_SPACES - 1 : VT_DUMP_FILES;
    struct vt_backup_page before = {0};
    struct vt_backup_page page = {0};

    chain->first_page = index->pages.len / sizeof page;
    while ((page.space = vt_rd_u8(rd)) != END_OF_PAGES && !rd->failed) {
        page.offset = index->pages_end;
        page.len = vt_rd_u32(rd);
        vt_rd_copy(rd, page.hash.b, sizeof page.hash.b);
        page.last = vt_rd_bytes(rd, vt_rd_u8(rd));
        rd->failed |= page.space < first_space || page.space > last_space ||
                      page.len == 0 || page.len > VT_DUMP_PAGE_MAX ||
                      page.last.len == 0 ||
                      vt_backup_page_cmp(&before, page.space, page.last) >= 0;
        rd->failed |= vt_buf_put(&index->pages, &page, sizeof page) != VT_OK;
        index->pages_end += page.len;
        chain->page_count++;
        before = page;
    }
}

static void read_chain(struct vt_rd *rd, struct vt_backup_index *index)
{
    struct vt_backup_chain chain = {0};

    read_name(rd, chain.name, sizeof chain.name);
    chain.is_hosted = vt_rd_u8(rd);
    chain.genesis = vt_rd_var(rd, VT_CHAIN_SHARED_MAX);
    read_pages(rd, index, 0, &chain);
    chain.height = vt_rd_u64(rd);
    if (index->version >= 2) {
        vt_rd_copy(rd, chain.block.b, sizeof chain.block.b);
    }
    rd->failed |= !vt_chain_name_is_good(vt_view_str(chain.name)) ||
                  chain.is_hosted > 1 || index->chain_count == VT_CHAINS_MAX ||
                  vt_backup_find(index, chain.name) != NULL;
    if (!rd->failed) {
        index->chains[index->chain_count++] = chain;
    }
}

vt_status vt_backup_decode(uint32_t version, struct vt_view bytes,
                           struct vt_backup_index *out, struct vt_err *err)
{
    struct vt_rd rd;

    *out = (struct vt_backup_index){.version = version,
                                    .pages = VT_BUF_INIT(SIZE_MAX / 2),
                                    .pages_end = VT_BACKUP_MAGIC_LEN};
    vt_rd_init(&rd, bytes);
    out->number = vt_rd_u64(&rd);
    out->time_ms = vt_rd_u64(&rd);
    vt_rd_copy(&rd, out->previous.b, sizeof out->previous.b);
    read_name(&rd, out->node, sizeof out->node);
    if (version >= 2) {
        read_name(&rd, out->omitted, sizeof out->omitted);
        out->earlier = vt_rd_var(&rd, VT_BACKUP_INDEX_MAX);
        out->earlier_bytes = vt_rd_u64(&rd);
        rd.failed |= out->earlier_bytes > INT64_MAX / 2;
        out->pages_end += out->earlier_bytes;
        read_pages(&rd, out, VT_DUMP_FILES, &out->node_files);
    }
    if (rd.failed || out->number == 0 || out->number > VT_BACKUP_NUMBER_MAX ||
        out->time_ms > TIME_MAX_MS) {
        return vt_err_set(err, VT_E_CORRUPT, "its index has a malformed head");
    }
    while (rd.left > 0 && !rd.failed) {
        read_chain(&rd, out);
    }
    if (out->pages.failed != VT_OK) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for its index");
    }
    return rd.failed ? vt_err_set(err, VT_E_CORRUPT,
                                  "chain %zu of its index is malformed",
                                  out->chain_count + 1)
                     : VT_OK;
}
