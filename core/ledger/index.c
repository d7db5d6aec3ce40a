/* SPDX-License-Identifier: Apache-2.0
 *
 * index.c - a B+ tree of keys whose pages are state entries.
 *
 * Page 0 is the root. A full page splits in half and an empty page is removed;
 * pages are never merged. The depth is therefore logarithmic in the number of
 * insertions, whichever keys a sender chooses. In an inner page, each item but
 * the first holds a lower bound of the keys below it.
 */
#include "ledger/index.h"

#include "base/bytes.h"
#include "ledger/internal.h"

#define DEPTH_MAX 17u /* enough for 2^64 insertions */

struct step {
    uint64_t number;
    uint32_t at; /* the item followed; in the leaf, the first item >= the key */
    struct vt_index_page page;
};

/* The pages from the root to a leaf. */
struct path {
    struct vt_ledger_store *store;
    struct vt_view collection;
    size_t key_len; /* where a value follows in an item, or else SIZE_MAX */
    struct step steps[DEPTH_MAX];
};

static struct vt_view key_of(const struct path *path,
                             const struct vt_index_item *item)
{
    return item->key.len > path->key_len
               ? vt_view_of(item->key.ptr, path->key_len)
               : item->key;
}

/* Follows a key down from the page that `step` names. Returns the leaf. */
static struct step *descend(struct path *path, struct step *step,
                            struct vt_view key)
{
    for (;; step++) {
        const struct vt_index_page *page = &step->page;

        vt_index_page_load(path->store, step->number, path->collection,
                           &step->page);
        step->at = 0;
        if (!page->is_inner || step == &path->steps[DEPTH_MAX - 1]) {
            while (step->at < page->count &&
                   vt_view_cmp(page->items[step->at].key, key) < 0) {
                step->at++;
            }
            return step;
        }
        while (step->at + 1 < page->count &&
               vt_view_cmp(page->items[step->at + 1].key, key) <= 0) {
            step->at++;
        }
        step[1].number = page->items[step->at].child;
    }
}

/* Returns 1 if the key is in the index, at (*leaf)->at. */
static int search(struct path *path, struct vt_ledger_store *store,
                  const struct vt_entry_key *key, struct step **leaf)
{
    const struct vt_view bytes = vt_view_of(key->bytes, key->len);

    path->store = store;
    path->collection = vt_view_str(key->type->domain);
    path->key_len = key->type->is_in_index ? key->len : SIZE_MAX;
    path->steps[0].number = 0;
    *leaf = descend(path, path->steps, bytes);
    return (*leaf)->at < (*leaf)->page.count &&
           vt_view_eq(key_of(path, &(*leaf)->page.items[(*leaf)->at]), bytes);
}

/* Moves the items from `first` on to a new page. Returns its parent's item. */
static struct vt_index_item split_off(struct path *path,
                                      struct vt_index_page *page,
                                      uint32_t first)
{
    struct vt_index_page half = {.is_inner = page->is_inner,
                                 .count = page->count - first};
    struct vt_index_item item = {.key = key_of(path, &page->items[first])};

    memcpy(half.items, page->items + first, half.count * sizeof item);
    page->count = first;
    vt_index_pages_load(path->store, path->collection, &item.child);
    vt_index_pages_save(path->store, path->collection, ++item.child);
    vt_index_page_save(path->store, item.child, path->collection, &half);
    return item;
}

static void insert(struct path *path, struct step *step, struct vt_view key)
{
    struct vt_index_item item = {.key = key};

    for (uint32_t at = step->at;; at = (--step)->at + 1) {
        struct vt_index_page *page = &step->page;
        const int is_full = page->count + 1 == VT_INDEX_PAGE_MAX;

        memmove(page->items + at + 1, page->items + at,
                (page->count++ - at) * sizeof item);
        page->items[at] = item;
        if (is_full) {
            item = split_off(path, page, VT_INDEX_PAGE_MAX / 2);
        }
        if (is_full && step == path->steps) {
            const struct vt_index_item lower = split_off(path, page, 0);

            *page = (struct vt_index_page){
                .is_inner = 1, .count = 2, .items = {lower, item}};
        }
        vt_index_page_save(path->store, step->number, path->collection, page);
        if (!is_full || step == path->steps) {
            return;
        }
    }
}

static void erase(struct path *path, struct step *step)
{
    for (; step->page.count == 1; step--) {
        vt_index_page_delete(path->store, step->number, path->collection);
        if (step == path->steps) {
            return;
        }
    }
    memmove(step->page.items + step->at, step->page.items + step->at + 1,
            (--step->page.count - step->at) * sizeof step->page.items[0]);
    vt_index_page_save(path->store, step->number, path->collection,
                       &step->page);
}

static void put_in_leaf(struct vt_ledger_store *store,
                        const struct vt_entry_key *key, const void *value)
{
    struct vt_buf item = VT_BUF_INIT(VT_ENTRY_KEY_MAX);
    struct path path;
    struct step *leaf;
    const int exists = search(&path, store, key, &leaf);

    if (value == NULL) {
        if (exists) {
            erase(&path, leaf);
        }
        return;
    }
    (void)vt_buf_put(&item, key->bytes, key->len);
    if (!vt_store_encode(store, key->type->record, value, &item)) {
        vt_buf_fini(&item);
        return;
    }
    if (exists) {
        leaf->page.items[leaf->at].key = vt_buf_view(&item);
        vt_index_page_save(store, leaf->number, path.collection, &leaf->page);
    } else {
        insert(&path, leaf, vt_buf_view(&item));
    }
    vt_buf_fini(&item);
}

void vt_index_put(struct vt_ledger_store *store, const struct vt_entry_key *key,
                  const void *value)
{
    struct path path;
    struct step *leaf;

    if (key->type->is_in_index) {
        put_in_leaf(store, key, value);
        return;
    }
    /* Replacing a value leaves the index as it is. */
    if (vt_store_has(store, key) != (value != NULL)) {
        const int exists = search(&path, store, key, &leaf);

        if (exists && value == NULL) {
            erase(&path, leaf);
        } else if (!exists && value != NULL) {
            insert(&path, leaf, vt_view_of(key->bytes, key->len));
        }
    }
    vt_store_put(store, key, value);
}

/* Moves the scan to the leaf's current item, if that has the scan's prefix. */
static int read_item(const struct path *path, const struct step *step,
                     struct vt_scan *scan, void *out)
{
    const struct vt_view item = step->page.items[step->at].key;
    const struct vt_view key = key_of(path, &step->page.items[step->at]);
    struct vt_ledger_store *store = path->store;

    if (key.len < scan->prefix_len ||
        !vt_view_eq(vt_view_of(key.ptr, scan->prefix_len),
                    vt_view_of(scan->key.bytes, scan->prefix_len))) {
        return 0;
    }
    scan->has_started = 1;
    scan->key.len = 0;
    vt_entry_key_add(&scan->key, key.ptr, key.len);
    if (!scan->key.type->is_in_index) {
        return vt_store_get(store, &scan->key, out);
    }
    return !vt_store_fail(
        store, vt_record_decode(
                   scan->key.type->record,
                   vt_view_of(item.ptr + key.len, item.len - key.len), out));
}

int vt_index_next(struct vt_ledger_store *store, struct vt_scan *scan,
                  void *out)
{
    struct path path;
    struct step *step;

    if (search(&path, store, &scan->key, &step) && scan->has_started) {
        step->at++;
    }
    while (step->at == step->page.count) {
        if (step == path.steps) {
            return 0;
        }
        step--;
        if (++step->at < step->page.count) {
            step[1].number = step->page.items[step->at].child;
            step = descend(&path, step + 1, vt_view_of(NULL, 0));
        }
    }
    return read_item(&path, step, scan, out);
}

int vt_index_previous(struct vt_ledger_store *store, struct vt_scan *scan,
                      void *out)
{
    uint8_t highest[VT_ENTRY_KEY_MAX + 1];
    struct path path;
    struct step *step;

    (void)search(&path, store, &scan->key, &step);
    while (step->at == 0) {
        if (step == path.steps) {
            return 0;
        }
        step--;
        if (step->at > 0) {
            memset(highest, 0xff, sizeof highest);
            step[1].number = step->page.items[--step->at].child;
            step =
                descend(&path, step + 1, vt_view_of(highest, sizeof highest));
        }
    }
    step->at--;
    return read_item(&path, step, scan, out);
}
