/* SPDX-License-Identifier: Apache-2.0
 *
 * snapshot.c - records the state of an instance and returns to it.
 *
 * An instance remembers its last snapshot as its baseline, and every write
 * since has marked a card or a table as dirty. A reset to the baseline copies
 * only those, without a system call or a page fault. Lazy memory does not even
 * copy a new baseline: access.h fills each block when it is first used.
 */
#include "snapshot.h"

#include "instance.h"
#include "memory.h"

#include <stdlib.h>
#include <string.h>

/* What the list of cards counts as, whatever the size of a pointer. */
#define WEIGHT_PER_CARD 4u

static const uint8_t zeros[WASM_CARD_BYTES];

const uint8_t *wasm_snapshot_card(const struct wasm_snapshot *s, size_t card)
{
    return s == NULL || card >= s->card_count || s->cards[card] == NULL
               ? zeros
               : s->cards[card];
}

static bool is_own(const struct wasm_snapshot *s, size_t card)
{
    return wasm_snapshot_card(s, card) != wasm_snapshot_card(s->base, card);
}

static bool is_lazy(const struct wasm_instance *instance)
{
    return instance->memory != NULL && instance->memory->is_lazy;
}

static size_t card_count(const struct wasm_instance *instance)
{
    return (size_t)(wasm_memory_size(instance) >> WASM_CARD_SHIFT);
}

/* False means that the card is all zero, or in lazy memory that it is as in the
 * baseline. Then it need not even be read. */
static bool may_differ(const struct wasm_instance *instance, size_t card)
{
    const struct wasm_memory *memory = instance->memory;
    bool is_written = memory->dirty[card] || (card + 1 < card_count(instance) &&
                                              memory->dirty[card + 1]);

    return memory->is_lazy
               ? is_written && memory->resident[card / WASM_CARDS_PER_BLOCK]
               : is_written ||
                     wasm_snapshot_card(instance->baseline, card) != zeros;
}

void *wasm_snapshot_allocate(struct wasm_snapshot *s, size_t count, size_t size)
{
    s->footprint += count * size;
    return calloc(count > 0 ? count : 1, size);
}

struct wasm_snapshot *wasm_snapshot_new(struct wasm_module *module,
                                        struct wasm_snapshot *base,
                                        size_t card_count)
{
    struct wasm_snapshot *s = calloc(1, sizeof *s);

    if (s == NULL) {
        return NULL;
    }
    atomic_init(&s->references, 1);
    s->module = wasm_module_retain(module);
    s->footprint = sizeof *s;
    s->card_count = card_count;
    s->globals = wasm_snapshot_allocate(s, module->count[WASM_GLOBAL],
                                        sizeof *s->globals);
    s->tables =
        wasm_snapshot_allocate(s, module->count[WASM_TABLE], sizeof *s->tables);
    s->dropped = wasm_snapshot_allocate(s, wasm_segment_count(module),
                                        sizeof *s->dropped);
    s->cards = wasm_snapshot_allocate(s, card_count, sizeof *s->cards);
    if (!s->globals || !s->tables || !s->dropped || !s->cards) {
        wasm_snapshot_free(s);
        return NULL;
    }
    if (base != NULL) {
        atomic_fetch_add(&base->references, 1);
        s->base = base;
        memcpy(s->cards, base->cards, base->card_count * sizeof *s->cards);
    }
    return s;
}

/* The changed cards point into the instance until they are counted. */
static bool save_memory(struct wasm_snapshot *s,
                        const struct wasm_instance *instance)
{
    size_t count = 0;
    uint8_t *next;

    for (size_t i = 0; i < s->card_count; i++) {
        const uint8_t *card = instance->memory->bytes + i * WASM_CARD_BYTES;

        if (may_differ(instance, i) &&
            memcmp(card, wasm_snapshot_card(s->base, i), WASM_CARD_BYTES) !=
                0) {
            s->cards[i] = card;
            count++;
        }
    }
    next = s->own_cards = wasm_snapshot_allocate(s, count, WASM_CARD_BYTES);
    for (size_t i = 0; next != NULL && i < s->card_count; i++) {
        const uint8_t *card = instance->memory->bytes + i * WASM_CARD_BYTES;

        if (is_own(s, i)) {
            s->cards[i] = memcpy(next, card, WASM_CARD_BYTES);
            next += WASM_CARD_BYTES;
        }
    }
    return next != NULL;
}

/* Returns false for a function of another instance. */
static bool save_value(const struct wasm_instance *instance, char type,
                       uint64_t value, uint64_t *saved)
{
    if (type != 'r' || value == 0) {
        *saved = value;
        return true;
    }
    *saved = (uint64_t)WASM_FUNCREF(value)->index + 1;
    return WASM_FUNCREF(value)->instance == instance;
}

static uint64_t restored_value(const struct wasm_instance *instance, char type,
                               uint64_t saved)
{
    return type != 'r' || saved == 0
               ? saved
               : (uintptr_t)instance->functions[saved - 1];
}

static enum wasm_status save(struct wasm_snapshot *s,
                             const struct wasm_instance *instance)
{
    const struct wasm_module *m = instance->module;
    bool alone = true;

    if (!save_memory(s, instance)) {
        return WASM_NO_MEMORY;
    }
    memcpy(s->dropped, instance->dropped,
           wasm_segment_count(m) * sizeof *s->dropped);
    for (uint32_t i = 0; i < m->count[WASM_GLOBAL]; i++) {
        alone &= save_value(instance, m->globals[i].type,
                            instance->own_globals[i], &s->globals[i]);
    }
    for (uint32_t i = 0; i < m->count[WASM_TABLE]; i++) {
        const struct wasm_table *table = &instance->own_tables[i];
        uint64_t *entries =
            wasm_snapshot_allocate(s, table->size, sizeof *entries);

        if (entries == NULL) {
            return WASM_NO_MEMORY;
        }
        s->tables[i] = (struct saved_table){entries, table->size};
        for (uint32_t j = 0; j < table->size; j++) {
            alone &= save_value(instance, m->tables[i].element,
                                table->entries[j], &entries[j]);
        }
    }
    return alone ? WASM_OK : WASM_UNLINKABLE;
}

/* Declares that the instance is in exactly the state of the snapshot. */
static void set_baseline(struct wasm_instance *instance,
                         struct wasm_snapshot *s)
{
    if (instance->baseline != s) {
        atomic_fetch_add(&s->references, 1);
        wasm_snapshot_free(instance->baseline);
        instance->baseline = s;
    }
    if (is_lazy(instance)) {
        instance->memory->saved = s->cards;
        instance->memory->saved_count = s->card_count;
    }
    for (uint32_t i = 0; i < s->module->count[WASM_TABLE]; i++) {
        instance->own_tables[i].dirty = false;
    }
    instance->dropped_dirty = false;
}

enum wasm_status wasm_snapshot_take(struct wasm_instance *instance,
                                    struct wasm_snapshot **snapshot)
{
    struct wasm_snapshot *s;
    enum wasm_status status;

    *snapshot = NULL;
    if (instance->has_provider) {
        return WASM_UNLINKABLE;
    }
    s = wasm_snapshot_new(instance->module,
                          is_lazy(instance) ? instance->baseline : NULL,
                          card_count(instance));
    if (s == NULL) {
        return WASM_NO_MEMORY;
    }
    status = save(s, instance);
    if (status != WASM_OK) {
        wasm_snapshot_free(s);
        return status;
    }
    if (instance->memory != NULL) {
        wasm_memory_cool(instance->memory);
        for (size_t i = 0; i < s->card_count; i++) {
            if (instance->memory->dirty[i]) {
                wasm_memory_clean(instance->memory, i);
            }
        }
    }
    set_baseline(instance, s);
    *snapshot = s;
    return WASM_OK;
}

void wasm_snapshot_free(struct wasm_snapshot *snapshot)
{
    if (snapshot == NULL || atomic_fetch_sub(&snapshot->references, 1) > 1) {
        return;
    }
    if (snapshot->tables != NULL) {
        for (uint32_t i = 0; i < snapshot->module->count[WASM_TABLE]; i++) {
            free(snapshot->tables[i].entries);
        }
    }
    free(snapshot->tables);
    free(snapshot->globals);
    free(snapshot->dropped);
    free(snapshot->cards);
    free(snapshot->own_cards);
    wasm_snapshot_free(snapshot->base);
    wasm_module_free(snapshot->module);
    free(snapshot);
}

size_t wasm_snapshot_footprint(const struct wasm_snapshot *snapshot)
{
    return snapshot->footprint;
}

uint64_t wasm_snapshot_pages(const struct wasm_snapshot *snapshot)
{
    return snapshot->card_count / (WASM_PAGE_BYTES / WASM_CARD_BYTES);
}

uint64_t wasm_snapshot_lazy_weight(const struct wasm_snapshot *snapshot)
{
    const struct wasm_module *m = snapshot->module;
    uint64_t bytes = wasm_definition_bytes(m) +
                     (uint64_t)snapshot->card_count * WEIGHT_PER_CARD;

    for (uint32_t i = 0; i < m->count[WASM_TABLE]; i++) {
        bytes += (uint64_t)snapshot->tables[i].size * sizeof(uint64_t);
    }
    return bytes;
}

uint64_t wasm_snapshot_weight(const struct wasm_snapshot *snapshot)
{
    /* A snapshot with a base is never copied into whole blocks. */
    size_t cards = snapshot->base != NULL ? 1 : WASM_CARDS_PER_BLOCK;
    uint64_t bytes = wasm_snapshot_lazy_weight(snapshot);

    for (size_t i = 0; i < snapshot->card_count; i++) {
        if (is_own(snapshot, i)) {
            bytes += cards * WASM_CARD_BYTES;
            i |= cards - 1;
        }
    }
    return bytes;
}

/* Marks the cards in which the baseline and another snapshot may differ. */
static void mark_differences(struct wasm_instance *instance,
                             const struct wasm_snapshot *s)
{
    for (size_t i = 0, count = card_count(instance); i < count; i++) {
        if (wasm_snapshot_card(s, i) !=
            wasm_snapshot_card(instance->baseline, i)) {
            instance->memory->dirty[i] = 1;
        }
    }
}

static void restore_memory(struct wasm_instance *instance,
                           const struct wasm_snapshot *s)
{
    struct wasm_memory *memory = instance->memory;
    uint64_t size = (uint64_t)s->card_count << WASM_CARD_SHIFT;
    size_t count;

    wasm_memory_cool(memory);
    if (memory->size < size) {
        wasm_memory_resize(memory, size);
    }
    if (instance->baseline != s && memory->is_lazy) {
        wasm_memory_discard(memory);
    } else if (instance->baseline != s) {
        mark_differences(instance, s);
    }
    count = card_count(instance);
    for (size_t i = wasm_memory_next_dirty(memory, 0); i < count;
         i = wasm_memory_next_dirty(memory, i + 1)) {
        uint8_t *card = memory->bytes + i * WASM_CARD_BYTES;

        /* Unlike memcpy, memmove is not expanded into a slow string move. */
        memmove(card, wasm_snapshot_card(s, i), WASM_CARD_BYTES);
        if (i > 0) {
            memcpy(card - WASM_CARD_SPILL,
                   wasm_snapshot_card(s, i - 1) + WASM_CARD_BYTES -
                       WASM_CARD_SPILL,
                   WASM_CARD_SPILL);
        }
        wasm_memory_clean(memory, i);
    }
    wasm_memory_resize(memory, size);
}

enum wasm_status wasm_instance_reset(struct wasm_instance *instance,
                                     struct wasm_snapshot *snapshot)
{
    const struct wasm_module *m = instance->module;
    bool everything = instance->baseline != snapshot;

    if (instance->has_provider || snapshot->module != m) {
        return WASM_UNLINKABLE;
    }
    for (uint32_t i = 0; i < m->count[WASM_TABLE]; i++) {
        struct wasm_table *table = &instance->own_tables[i];
        const struct saved_table *saved = &snapshot->tables[i];

        if (!everything && !table->dirty) {
            continue;
        }
        if (!wasm_table_resize(table, saved->size)) {
            return WASM_NO_MEMORY;
        }
        for (uint32_t j = 0; j < saved->size; j++) {
            table->entries[j] = restored_value(instance, m->tables[i].element,
                                               saved->entries[j]);
        }
    }
    for (uint32_t i = 0; i < m->count[WASM_GLOBAL]; i++) {
        instance->own_globals[i] =
            restored_value(instance, m->globals[i].type, snapshot->globals[i]);
    }
    if (everything || instance->dropped_dirty) {
        memcpy(instance->dropped, snapshot->dropped,
               wasm_segment_count(m) * sizeof *instance->dropped);
    }
    if (instance->memory != NULL) {
        restore_memory(instance, snapshot);
    }
    set_baseline(instance, snapshot);
    return WASM_OK;
}
