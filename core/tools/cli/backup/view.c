/* SPDX-License-Identifier: Apache-2.0
 *
 * view.c - see view.h. Each attempt in a file is a sorted layer of changes, and
 * the newest layer that has a key decides.
 */
#include "cli/backup/view.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/status.h"
#include "cli/scoped.h"

/* A block is read from two spaces of each layer in turn. */
#define SLOTS_PER_LAYER 4u

/* A page in memory. */
struct slot {
    const struct vt_backup_page *page; /* NULL: empty */
    struct vt_buf bytes;
    struct vt_buf offsets; /* of its records, u32 */
    uint64_t used;
};

struct layer {
    const struct vt_backup_file *file;
    const struct vt_backup_page *pages;
    size_t page_count;
    struct slot slots[SLOTS_PER_LAYER];
};

/* What the storage interface knows as a vt_db. */
struct part {
    struct vt_backup_view *view;
    uint32_t first_space;
};

struct vt_backup_view {
    struct part log, state, files;
    uint64_t clock;
    struct vt_err err;
    size_t layer_count;
    struct layer layers[VT_SERIES_MAX * (1 + VT_RESUMES_MAX)];
};

struct value {
    struct value *next;
    uint8_t bytes[];
};

struct transaction {
    struct part *part;
    struct value *values; /* that get has handed out */
};

struct cursor {
    struct vt_backup_view *view;
    uint32_t space;
    uint8_t key[VT_DUMP_KEY_MAX];
    size_t key_len;
    struct vt_buf value;
};

/* ---- finding a record ---------------------------------------------------- */

static vt_status load(struct vt_backup_view *view, struct layer *layer,
                      const struct vt_backup_page *page, struct slot **out)
{
    struct slot *slot = layer->slots;
    struct vt_dump_record record;
    struct vt_view rest;
    vt_status status;

    for (size_t i = 1; i < SLOTS_PER_LAYER && slot->page != page; i++) {
        if (layer->slots[i].page == page || layer->slots[i].used < slot->used) {
            slot = &layer->slots[i];
        }
    }
    slot->used = ++view->clock;
    *out = slot;
    if (slot->page == page) {
        return VT_OK;
    }
    vt_buf_fini(&slot->bytes); /* it may have held a very large record */
    vt_buf_clear(&slot->offsets);
    status = vt_backup_read(layer->file, page, &slot->bytes, &view->err);
    for (rest = vt_buf_view(&slot->bytes); status == VT_OK && rest.len > 0;) {
        status = vt_buf_put_u32(&slot->offsets,
                                (uint32_t)(slot->bytes.len - rest.len));
        (void)vt_dump_take(&rest, &record);
    }
    slot->page = status == VT_OK ? page : NULL;
    return status;
}

static void record_at(const struct slot *slot, size_t index,
                      struct vt_dump_record *out)
{
    const uint32_t offset = vt_get_u32(slot->offsets.data + 4 * index);
    struct vt_view rest =
        vt_view_of(slot->bytes.data + offset, slot->bytes.len - offset);

    (void)vt_dump_take(&rest, out);
}

/* The layer's first record at the key, or with is_strict after it. */
static vt_status find_in(const struct cursor *cur, struct layer *layer,
                         int is_strict, struct vt_dump_record *out)
{
    const struct vt_view key = vt_view_of(cur->key, cur->key_len);
    struct slot *slot;
    size_t low = 0;
    size_t high = layer->page_count;
    vt_status status;

    while (low < high) {
        const size_t mid = low + (high - low) / 2;

        if (vt_backup_page_cmp(&layer->pages[mid], cur->space, key) <
            is_strict) {
            low = mid + 1;
        } else {
            high = mid;
        }
    }
    if (low == layer->page_count || layer->pages[low].space != cur->space) {
        return VT_E_NOTFOUND;
    }
    status = load(cur->view, layer, &layer->pages[low], &slot);
    if (status != VT_OK) {
        return status;
    }
    for (low = 0, high = slot->offsets.len / 4 - 1; low < high;) {
        const size_t mid = low + (high - low) / 2;

        record_at(slot, mid, out);
        if (vt_view_cmp(out->key, key) < is_strict) {
            low = mid + 1;
        } else {
            high = mid;
        }
    }
    record_at(slot, low, out);
    return VT_OK;
}

/* Moves the cursor's key to the lowest record of all layers, which may be a
 * deletion. *out lasts until the next search. */
static vt_status find(struct cursor *cur, int is_strict,
                      struct vt_dump_record *out)
{
    *out = (struct vt_dump_record){0};
    for (size_t i = 0; i < cur->view->layer_count; i++) {
        struct vt_dump_record record;
        const vt_status status =
            find_in(cur, &cur->view->layers[i], is_strict, &record);

        if (status != VT_OK && status != VT_E_NOTFOUND) {
            return status;
        }
        if (status == VT_OK &&
            (out->key.len == 0 || vt_view_cmp(record.key, out->key) < 0)) {
            *out = record;
        }
    }
    if (out->key.len == 0) {
        return VT_E_NOTFOUND;
    }
    memcpy(cur->key, out->key.ptr, out->key.len);
    cur->key_len = out->key.len;
    return VT_OK;
}

static vt_status set_key(struct cursor *cur, struct vt_view key)
{
    if (key.len > sizeof cur->key) {
        return VT_E_LIMIT;
    }
    if (key.len > 0) {
        memmove(cur->key, key.ptr, key.len);
    }
    cur->key_len = key.len;
    return VT_OK;
}

/* ---- the storage interface ----------------------------------------------- */

static vt_status begin(struct vt_db *db, uint32_t flags, struct vt_db_tx **out,
                       struct vt_err *err)
{
    struct transaction *tx;

    if (flags != VT_TX_RO) {
        return vt_err_set(err, VT_E_UNSUPPORTED, "a backup is read-only");
    }
    tx = vt_alloc(sizeof *tx);
    if (tx == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory to read a backup");
    }
    tx->part = (struct part *)db;
    *out = (struct vt_db_tx *)tx;
    return VT_OK;
}

static void end(struct vt_db_tx *handle)
{
    struct transaction *tx = (struct transaction *)handle;

    while (tx != NULL && tx->values != NULL) {
        struct value *value = tx->values;

        tx->values = value->next;
        vt_free(value);
    }
    vt_free(tx);
}

static struct cursor cursor_of(const struct transaction *tx, uint32_t space)
{
    return (struct cursor){.view = tx->part->view,
                           .space = tx->part->first_space + space,
                           .value = VT_BUF_INIT(VT_DUMP_PAGE_MAX)};
}

static vt_status get(struct vt_db_tx *handle, uint32_t space,
                     struct vt_view key, struct vt_view *out)
{
    struct transaction *tx = (struct transaction *)handle;
    struct cursor cur = cursor_of(tx, space);
    struct vt_dump_record record;
    struct value *value;
    vt_status status = set_key(&cur, key);

    status = status == VT_OK ? find(&cur, 0, &record) : status;
    if (status != VT_OK) {
        return status;
    }
    if (record.is_deletion || !vt_view_eq(record.key, key)) {
        return VT_E_NOTFOUND;
    }
    value = vt_alloc(sizeof *value + record.value.len);
    if (value == NULL) {
        return VT_E_NOMEM;
    }
    memcpy(value->bytes, record.value.ptr, record.value.len);
    value->next = tx->values;
    tx->values = value;
    *out = vt_view_of(value->bytes, record.value.len);
    return VT_OK;
}

static vt_status open_cursor(struct vt_db_tx *tx, uint32_t space,
                             struct vt_db_cursor **out)
{
    const struct cursor cur = cursor_of((struct transaction *)tx, space);

    *out = vt_memdup(&cur, sizeof cur);
    return *out == NULL ? VT_E_NOMEM : VT_OK;
}

static void close_cursor(struct vt_db_cursor *cur)
{
    if (cur != NULL) {
        vt_buf_fini(&((struct cursor *)cur)->value);
        vt_free(cur);
    }
}

static vt_status move(struct cursor *cur, int is_strict, struct vt_view *key,
                      struct vt_view *value)
{
    struct vt_dump_record record;
    vt_status status = find(cur, is_strict, &record);

    while (status == VT_OK && record.is_deletion) {
        status = find(cur, 1, &record);
    }
    if (status == VT_OK) {
        vt_buf_clear(&cur->value);
        status = vt_buf_put(&cur->value, record.value.ptr, record.value.len);
        *key = vt_view_of(cur->key, cur->key_len);
        *value = vt_buf_view(&cur->value);
    }
    return status;
}

static vt_status seek(struct vt_db_cursor *handle, struct vt_view from,
                      struct vt_view *key, struct vt_view *value)
{
    struct cursor *cur = (struct cursor *)handle;
    const vt_status status = set_key(cur, from);

    return status == VT_OK ? move(cur, 0, key, value) : status;
}

static vt_status step(struct vt_db_cursor *cur, int32_t direction,
                      struct vt_view *key, struct vt_view *value)
{
    return direction > 0 ? move((struct cursor *)cur, 1, key, value)
                         : VT_E_UNSUPPORTED;
}

/* This includes the pages that later layers have superseded. */
static vt_status verify(struct vt_db *db, uint32_t depth, struct vt_err *err)
{
    const struct part *part = (struct part *)db;
    SCOPED_BUF bytes = VT_BUF_INIT(VT_DUMP_PAGE_MAX);
    vt_status status = VT_OK;

    (void)depth;
    for (size_t i = 0; i < part->view->layer_count; i++) {
        const struct layer *layer = &part->view->layers[i];

        for (size_t k = 0; k < layer->page_count && status == VT_OK; k++) {
            if (layer->pages[k].space - part->first_space < VT_DUMP_STATE) {
                status =
                    vt_backup_read(layer->file, &layer->pages[k], &bytes, err);
            }
        }
    }
    return status;
}

static const struct vt_storage table = {.size = sizeof table,
                                        .begin = begin,
                                        .get = get,
                                        .cursor = open_cursor,
                                        .seek = seek,
                                        .step = step,
                                        .cursor_close = close_cursor,
                                        .abort = end,
                                        .verify = verify};

/* ---- the view ------------------------------------------------------------ */

/* Returns 0 if the index lacks the chain. */
static int add_layer(struct vt_backup_view *view,
                     const struct vt_backup_file *file,
                     const struct vt_backup_index *index, const char *chain)
{
    const struct vt_backup_chain *own = vt_backup_find(index, chain);
    struct layer *layer = &view->layers[view->layer_count];

    if (own == NULL) {
        return 0;
    }
    layer->file = file;
    layer->pages = vt_backup_pages(index, own);
    layer->page_count = own->page_count;
    for (size_t k = 0; k < SLOTS_PER_LAYER; k++) {
        vt_buf_init(&layer->slots[k].bytes, VT_DUMP_PAGE_MAX);
        vt_buf_init(&layer->slots[k].offsets, VT_DUMP_PAGE_MAX);
    }
    view->layer_count++;
    return 1;
}

struct vt_backup_view *vt_backup_view_new(const struct vt_series *series,
                                          const char *chain,
                                          struct vt_store_set *out_stores)
{
    struct vt_backup_view *view = vt_alloc(sizeof *view);

    if (view == NULL) {
        return NULL;
    }
    view->err = (struct vt_err)VT_ERR_INIT;
    view->log = (struct part){view, 0};
    view->state = (struct part){view, VT_DUMP_STATE};
    view->files = (struct part){view, VT_DUMP_FILES};
    for (uint32_t i = 0; i < VT_STORE_COUNT; i++) {
        struct part *part = i == VT_STORE_LOG ? &view->log : &view->state;

        out_stores->at[i] = (struct vt_store){&table, (struct vt_db *)part};
    }
    /* A chain that the previous backup lacks was stored in full. */
    for (size_t i = 0; i < series->count; i++) {
        const struct vt_backup_file *file = series->files[i];

        if (!add_layer(view, file, &file->index, chain) &&
            !file->is_unfinished) {
            break;
        }
        for (size_t k = 0; k < file->earlier_count; k++) {
            (void)add_layer(view, file, file->earlier[k], chain);
        }
    }
    return view;
}

void vt_backup_view_files(struct vt_backup_view *view,
                          struct vt_store_set *out_stores)
{
    for (uint32_t i = 0; i < VT_STORE_COUNT; i++) {
        out_stores->at[i] =
            (struct vt_store){&table, (struct vt_db *)&view->files};
    }
}

void vt_backup_view_free(struct vt_backup_view *view)
{
    for (size_t i = 0; view != NULL && i < view->layer_count; i++) {
        for (size_t k = 0; k < SLOTS_PER_LAYER; k++) {
            vt_buf_fini(&view->layers[i].slots[k].bytes);
            vt_buf_fini(&view->layers[i].slots[k].offsets);
        }
    }
    vt_free(view);
}

vt_status vt_backup_view_explain(const struct vt_backup_view *view,
                                 vt_status status, struct vt_err *err)
{
    if (status != VT_OK && view != NULL && view->err.code != VT_OK) {
        *err = view->err;
    }
    return status;
}

vt_status vt_backup_each_part(const struct vt_series *series, const char *chain,
                              vt_change_fn *take, void *sink,
                              struct vt_err *err)
{
    struct vt_store_set stores;
    struct vt_backup_view *view = vt_backup_view_new(series, chain, &stores);
    struct vt_dump dump = {0};
    struct vt_diff diff = {.read = vt_diff_read_dump,
                           .source = &dump,
                           .change = take,
                           .sink = sink};
    vt_status status;

    if (view == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for a backup");
    }
    vt_backup_view_files(view, &stores);
    status = vt_dump_begin(&dump, &stores, err);
    if (status == VT_OK) {
        status = vt_diff_run(&diff, VT_DUMP_FILES, VT_DUMP_FILES + 1, err);
    }
    status = vt_backup_view_explain(view, status, err);
    vt_dump_end(&dump);
    vt_backup_view_free(view);
    return status;
}
