/* SPDX-License-Identifier: Apache-2.0
 *
 * delta.c - the difference between two snapshots of a module, as bytes. This
 * format is a consensus rule. Numbers are little-endian.
 *
 *     u32      the pages of memory
 *     changes  of the globals
 *     for each table: u32 its size, and the changes of its entries
 *     changes  of the flags of dropped segments
 *     u32      the number of changed cards of 1 KiB
 *     u32 ...  their indices
 *     bytes    each of these cards, XORed with what it held before
 *
 * Changes are a u32 count, and for each a u32 index and a u64
 * value. An index is written as the number of those skipped before it. Memory
 * and tables can only grow, and what they gain starts as zeros. The XOR leaves
 * long runs of zeros around a changed reference count.
 */
#include "snapshot.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define CARDS_PER_PAGE (WASM_PAGE_BYTES / WASM_CARD_BYTES)

static void xor_card(uint8_t *restrict to, const uint8_t *restrict a,
                     const uint8_t *restrict b)
{
    for (size_t i = 0; i < WASM_CARD_BYTES; i++) {
        to[i] = a[i] ^ b[i];
    }
}

/* ---- Writing ---- */

struct writer {
    uint8_t *bytes; /* NULL while it only measures */
    size_t size;
};

static void put_at(const struct writer *w, size_t at, uint64_t number,
                   size_t size)
{
    for (size_t i = 0; w->bytes != NULL && i < size; i++) {
        w->bytes[at + i] = (uint8_t)(number >> 8 * i);
    }
}

static void put(struct writer *w, uint64_t number, size_t size)
{
    put_at(w, w->size, number, size);
    w->size += size;
}

struct list {
    size_t start;
    uint32_t count;
    size_t next; /* the index after the last one */
};

static struct list open_list(struct writer *w)
{
    put(w, 0, 4);
    return (struct list){.start = w->size - 4};
}

static void put_index(struct writer *w, struct list *list, size_t index)
{
    put_at(w, list->start, ++list->count, 4);
    put(w, index - list->next, 4);
    list->next = index + 1;
}

static void put_change(struct writer *w, struct list *list, size_t index,
                       uint64_t before, uint64_t after)
{
    if (before != after) {
        put_index(w, list, index);
        put(w, after, 8);
    }
}

static void put_table(struct writer *w, const struct saved_table *before,
                      const struct saved_table *after)
{
    struct list list;

    put(w, after->size, 4);
    list = open_list(w);
    for (uint32_t i = 0; i < after->size; i++) {
        put_change(w, &list, i, i < before->size ? before->entries[i] : 0,
                   after->entries[i]);
    }
}

static bool card_differs(const struct wasm_snapshot *base,
                         const struct wasm_snapshot *s, size_t card)
{
    const uint8_t *before = wasm_snapshot_card(base, card);
    const uint8_t *after = wasm_snapshot_card(s, card);

    return before != after && memcmp(before, after, WASM_CARD_BYTES) != 0;
}

static void put_cards(struct writer *w, const struct wasm_snapshot *base,
                      const struct wasm_snapshot *s)
{
    struct list list = open_list(w);

    for (size_t i = 0; i < s->card_count; i++) {
        if (card_differs(base, s, i)) {
            put_index(w, &list, i);
        }
    }
    for (size_t i = 0; i < s->card_count; i++) {
        if (!card_differs(base, s, i)) {
            continue;
        }
        if (w->bytes != NULL) {
            xor_card(w->bytes + w->size, wasm_snapshot_card(base, i),
                     wasm_snapshot_card(s, i));
        }
        w->size += WASM_CARD_BYTES;
    }
}

static void put_delta(struct writer *w, const struct wasm_snapshot *base,
                      const struct wasm_snapshot *s)
{
    const struct wasm_module *m = s->module;
    struct list list;

    put(w, s->card_count / CARDS_PER_PAGE, 4);
    list = open_list(w);
    for (uint32_t i = 0; i < m->count[WASM_GLOBAL]; i++) {
        put_change(w, &list, i, base->globals[i], s->globals[i]);
    }
    for (uint32_t i = 0; i < m->count[WASM_TABLE]; i++) {
        put_table(w, &base->tables[i], &s->tables[i]);
    }
    list = open_list(w);
    for (size_t i = 0; i < wasm_segment_count(m); i++) {
        put_change(w, &list, i, base->dropped[i], s->dropped[i]);
    }
    put_cards(w, base, s);
}

uint8_t *wasm_snapshot_diff(const struct wasm_snapshot *base,
                            const struct wasm_snapshot *later, size_t *size)
{
    struct writer w = {NULL, 0};

    put_delta(&w, base, later);
    *size = w.size;
    w = (struct writer){malloc(w.size), 0};
    if (w.bytes != NULL) {
        put_delta(&w, base, later);
    }
    return w.bytes;
}

/* ---- Reading ---- */

/* After the first failure, it reads only zeros. */
struct reader {
    const uint8_t *at;
    size_t left;
    enum wasm_status status;
    struct wasm_error *error;
};

static bool require(struct reader *r, bool condition, const char *problem)
{
    if (!condition && r->status == WASM_OK) {
        r->status = WASM_INVALID;
        (void)snprintf(r->error->text, sizeof r->error->text, "%s", problem);
    }
    return r->status == WASM_OK;
}

static bool allocated(struct reader *r, const void *memory)
{
    if (memory == NULL && r->status == WASM_OK) {
        r->status = WASM_NO_MEMORY;
    }
    return memory != NULL;
}

static uint64_t take(struct reader *r, size_t size)
{
    uint64_t number = 0;

    if (!require(r, size <= r->left, "it ends too early")) {
        return 0;
    }
    for (size_t i = 0; i < size; i++) {
        number |= (uint64_t)r->at[i] << 8 * i;
    }
    r->at += size;
    r->left -= size;
    return number;
}

struct cursor {
    uint32_t left;
    size_t index, next;
};

static struct cursor take_list(struct reader *r)
{
    return (struct cursor){.left = (uint32_t)take(r, 4)};
}

/* Returns false at the end of the list. */
static bool take_index(struct reader *r, struct cursor *c, size_t end)
{
    uint64_t index;

    if (c->left == 0) {
        return false;
    }
    c->left--;
    index = c->next + take(r, 4);
    c->index = (size_t)index;
    c->next = c->index + 1;
    return require(r, index < end, "an index is out of range");
}

/* Both modes rely on zero-extended values, and native code has no entry for a
 * function to which the module declares no reference. */
static uint64_t take_value(struct reader *r, const struct wasm_module *m,
                           char type)
{
    uint64_t value = take(r, 8);

    if (type == 'r') {
        require(r,
                value == 0 || (value <= m->count[WASM_FUNCTION] &&
                               m->functions[value - 1].referenced),
                "it refers to a function that the runtime does not expose");
    } else if (type == 'e') {
        require(r, value == 0, "it holds an externref that is not null");
    } else {
        require(r, type == 'I' || type == 'F' || value <= UINT32_MAX,
                "a value is too large for its type");
    }
    return value;
}

static size_t take_size(struct reader *r, size_t before,
                        const struct wasm_extent *extent, uint32_t limit)
{
    uint64_t size = take(r, 4);

    return require(r, size >= before && size <= extent->max && size <= limit,
                   "the runtime cannot have a memory or table of that size")
               ? (size_t)size
               : before;
}

static void take_globals(struct reader *r, struct wasm_snapshot *s)
{
    const struct wasm_module *m = s->module;

    memcpy(s->globals, s->base->globals,
           m->count[WASM_GLOBAL] * sizeof *s->globals);
    for (struct cursor c = take_list(r);
         take_index(r, &c, m->count[WASM_GLOBAL]);) {
        require(r, m->globals[c.index].is_mutable,
                "it changes an immutable global");
        s->globals[c.index] = take_value(r, m, m->globals[c.index].type);
    }
}

static void take_table(struct reader *r, struct wasm_snapshot *s,
                       uint32_t index)
{
    const struct wasm_module *m = s->module;
    const struct saved_table *before = &s->base->tables[index];
    size_t size =
        take_size(r, before->size, &m->tables[index], m->limits.table_entries);
    uint64_t *entries = wasm_snapshot_allocate(s, size, sizeof *entries);

    if (!allocated(r, entries)) {
        return;
    }
    s->tables[index] = (struct saved_table){entries, (uint32_t)size};
    memcpy(entries, before->entries, before->size * sizeof *entries);
    for (struct cursor c = take_list(r); take_index(r, &c, size);) {
        entries[c.index] = take_value(r, m, m->tables[index].element);
    }
}

static void take_dropped(struct reader *r, struct wasm_snapshot *s)
{
    size_t count = wasm_segment_count(s->module);

    memcpy(s->dropped, s->base->dropped, count * sizeof *s->dropped);
    for (struct cursor c = take_list(r); take_index(r, &c, count);) {
        s->dropped[c.index] =
            require(r, take(r, 8) == 1, "it restores a dropped segment");
    }
}

static void take_cards(struct reader *r, struct wasm_snapshot *s)
{
    struct cursor c = take_list(r);
    const uint8_t *change;

    if (!require(r, r->left == (uint64_t)c.left * (4 + WASM_CARD_BYTES),
                 "its memory does not have the size that it states")) {
        return;
    }
    change = r->at + (size_t)c.left * 4;
    s->own_cards = wasm_snapshot_allocate(s, c.left, WASM_CARD_BYTES);
    for (size_t at = 0;
         allocated(r, s->own_cards) && take_index(r, &c, s->card_count);
         at += WASM_CARD_BYTES) {
        xor_card(s->own_cards + at, change + at,
                 wasm_snapshot_card(s->base, c.index));
        s->cards[c.index] = s->own_cards + at;
    }
}

enum wasm_status wasm_snapshot_patch(struct wasm_snapshot *base,
                                     const uint8_t *bytes, size_t size,
                                     struct wasm_snapshot **snapshot,
                                     struct wasm_error *error)
{
    struct wasm_module *m = base->module;
    struct reader r = {bytes, size, WASM_OK, error};
    size_t pages = take_size(&r, base->card_count / CARDS_PER_PAGE, &m->memory,
                             m->count[WASM_MEMORY] > 0 ? m->limits.pages : 0);
    struct wasm_snapshot *s =
        wasm_snapshot_new(m, base, pages * CARDS_PER_PAGE);

    if (allocated(&r, s)) {
        take_globals(&r, s);
        for (uint32_t i = 0; i < m->count[WASM_TABLE]; i++) {
            take_table(&r, s, i);
        }
        take_dropped(&r, s);
        take_cards(&r, s);
    }
    if (r.status != WASM_OK) {
        wasm_snapshot_free(s);
        s = NULL;
    }
    *snapshot = s;
    return r.status;
}
