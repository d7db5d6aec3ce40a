/* SPDX-License-Identifier: Apache-2.0
 *
 * diff.c - see diff.h.
 */
#include "cli/backup/diff.h"

#include "base/bytes.h"
#include "base/status.h"

struct key {
    uint8_t bytes[VT_DUMP_KEY_MAX];
    size_t len;
};

struct walk {
    struct vt_diff *diff;
    struct vt_err *err;
    uint32_t space;
    struct vt_buf page, old_page;
    struct vt_view old_rest;
    struct vt_dump_record old; /* the next one; its key is empty at the end */
};

static struct vt_view keep(struct key *key, struct vt_view bytes)
{
    key->len = bytes.len;
    if (bytes.len > 0) {
        memmove(key->bytes, bytes.ptr, bytes.len);
    }
    return vt_view_of(key->bytes, key->len);
}

static vt_status load_old(struct walk *w, struct vt_view after)
{
    const vt_status status =
        w->diff->old == NULL
            ? VT_OK
            : vt_dump_page(w->diff->old, w->space, after, &w->old_page, w->err);

    w->old_rest = vt_buf_view(&w->old_page);
    if (!vt_dump_take(&w->old_rest, &w->old)) {
        w->old.key.len = 0;
    }
    return status;
}

static vt_status next_old(struct walk *w)
{
    struct key last;
    const struct vt_view after = keep(&last, w->old.key);

    return vt_dump_take(&w->old_rest, &w->old) ? VT_OK : load_old(w, after);
}

static vt_status change(struct walk *w, const struct vt_dump_record *record)
{
    struct vt_diff *diff = w->diff;

    diff->changes++;
    return diff->change == NULL
               ? VT_OK
               : diff->change(diff->sink, w->space, record, w->err);
}

/* Deletes the old records below a key, or all that are left if it is empty. */
static vt_status delete_below(struct walk *w, struct vt_view key)
{
    vt_status status = VT_OK;

    while (status == VT_OK && w->old.key.len > 0 &&
           (key.len == 0 || vt_view_cmp(w->old.key, key) < 0)) {
        const struct vt_dump_record deletion = {.key = w->old.key,
                                                .is_deletion = 1};

        status = change(w, &deletion);
        status = status == VT_OK ? next_old(w) : status;
    }
    return status;
}

static void note_final(struct walk *w, const struct vt_dump_record *record)
{
    struct vt_diff *diff = w->diff;

    if (w->space == VT_DUMP_FINAL && record->key.len == sizeof diff->height &&
        record->value.len >= sizeof diff->block.b) {
        diff->height = vt_get_u64be(record->key.ptr);
        memcpy(diff->block.b, record->value.ptr, sizeof diff->block.b);
    }
}

static vt_status merge(struct walk *w)
{
    struct vt_view rest = vt_buf_view(&w->page);
    struct vt_dump_record record;
    vt_status status = VT_OK;

    while (status == VT_OK && vt_dump_take(&rest, &record)) {
        int is_old;

        note_final(w, &record);
        status = delete_below(w, record.key);
        is_old = vt_view_eq(w->old.key, record.key);
        if (status == VT_OK &&
            !(is_old && vt_view_eq(w->old.value, record.value))) {
            status = change(w, &record);
        }
        if (status == VT_OK && is_old && rest.len > 0) {
            status = next_old(w);
        }
    }
    return status;
}

static vt_status run_space(struct walk *w)
{
    struct vt_diff *diff = w->diff;
    struct vt_view after = {NULL, 0};
    struct vt_view last;
    struct key key;
    vt_status status;

    do {
        status = load_old(w, after);
        if (status == VT_OK) {
            status = diff->read(diff->source, w->space, after,
                                vt_buf_view(&w->old_page), &w->page, w->err);
        }
        if (status != VT_OK || w->page.len == 0) {
            break;
        }
        if (vt_dump_check(vt_buf_view(&w->page), after, &last) == 0) {
            return vt_err_set(w->err, VT_E_CORRUPT,
                              "the source gave a malformed page");
        }
        status = merge(w);
        after = keep(&key, last);
        diff->bytes += w->page.len;
        if (diff->progress != NULL) {
            diff->progress(diff->ctx, diff->bytes);
        }
    } while (status == VT_OK);
    return status == VT_OK ? delete_below(w, vt_view_of(NULL, 0)) : status;
}

vt_status vt_diff_run(struct vt_diff *diff, uint32_t first, uint32_t end,
                      struct vt_err *err)
{
    struct walk w = {.diff = diff,
                     .err = err,
                     .page = VT_BUF_INIT(VT_DUMP_PAGE_MAX),
                     .old_page = VT_BUF_INIT(VT_DUMP_PAGE_MAX)};
    vt_status status = VT_OK;

    for (w.space = first; w.space < end && status == VT_OK; w.space++) {
        status = run_space(&w);
    }
    vt_buf_fini(&w.page);
    vt_buf_fini(&w.old_page);
    return status;
}

vt_status vt_diff_read_dump(void *source, uint32_t space, struct vt_view after,
                            struct vt_view guess, struct vt_buf *page,
                            struct vt_err *err)
{
    (void)guess;
    return vt_dump_page(source, space, after, page, err);
}
