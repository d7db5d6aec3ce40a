/* SPDX-License-Identifier: Apache-2.0
 *
 * hold.c - see hold.h. Sources are numbered in the order in which the modules
 * name them, so a cursor needs nothing but that number and a position.
 */
#include "ledger/hold.h"

#include "base/bytes.h"
#include "ledger/module.h"

#include <string.h>

void vt_holds_add(struct vt_holds *holds, struct vt_hold hold)
{
    if (!vt_amount_is_zero(hold.amount) && holds->count < VT_ENTRY_HOLDS_MAX) {
        holds->items[holds->count++] = hold;
    }
}

void vt_entry_holds(const struct vt_stored_entry *entry, struct vt_holds *out)
{
    out->count = 0;
    for (size_t i = 0; i < vt_ledger_module_count; i++) {
        if (vt_ledger_modules[i].holds != NULL) {
            vt_ledger_modules[i].holds(entry, out);
        }
    }
}

struct vt_address vt_entry_owner(const struct vt_stored_entry *entry,
                                 const struct vt_hash *claimants_key)
{
    return vt_hash_eq(entry->key, claimants_key) ? *entry->claimant
                                                 : (struct vt_address){{0}};
}

int vt_holds_list(struct vt_hold_search *search)
{
    search->source = 0;
    for (search->is_shared = 0; search->is_shared < 2; search->is_shared++) {
        for (size_t i = 0; i < vt_ledger_module_count; i++) {
            if (vt_ledger_modules[i].list_holds != NULL) {
                vt_ledger_modules[i].list_holds(search);
            }
        }
    }
    return search->reads_left == 0;
}

int vt_hold_source_begin(struct vt_hold_search *search, int is_shared,
                         struct vt_view *after)
{
    const struct vt_hold_cursor *cursor = &search->cursor;
    const uint8_t first = cursor->len > 0 ? cursor->bytes[0] : 0;

    search->source++;
    *after = vt_view_of(cursor->bytes + 1,
                        search->source == first ? cursor->len - 1 : 0);
    return is_shared == search->is_shared && search->source >= first &&
           search->reads_left > 0;
}

int vt_hold_source_add(struct vt_hold_search *search, struct vt_view position,
                       const struct vt_holds *holds)
{
    for (size_t i = 0; i < holds->count; i++) {
        if (vt_address_eq(&holds->items[i].beneficiary, &search->owner)) {
            search->handle(search->ctx, &holds->items[i]);
        }
    }
    search->cursor.len = 1 + position.len;
    search->cursor.bytes[0] = search->source;
    memcpy(search->cursor.bytes + 1, position.ptr, position.len);
    return --search->reads_left > 0;
}

/* A position leaves out the prefix, so no cursor leads to another's entries. */
void vt_hold_source_scan(struct vt_hold_search *search, struct vt_scan *scan,
                         void (*holds_of)(const void *record,
                                          struct vt_holds *out))
{
    const size_t prefix_len = scan->prefix_len;
    union vt_any_record record;
    struct vt_holds holds;
    struct vt_view after;
    int has_room = vt_hold_source_begin(search, prefix_len == 0, &after);

    scan->key.len = prefix_len;
    scan->has_started = after.len > 0;
    vt_entry_key_add(&scan->key, after.ptr, after.len);
    while (has_room && vt_index_next(search->store, scan, &record)) {
        holds.count = 0;
        holds_of(&record, &holds);
        has_room = vt_hold_source_add(search,
                                      vt_view_of(scan->key.bytes + prefix_len,
                                                 scan->key.len - prefix_len),
                                      &holds);
    }
}
