/* SPDX-License-Identifier: Apache-2.0
 *
 * wish.c - the parameters of GET /events.
 */
#include "api/events/wish.h"

#include "base/items.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static uint32_t type_of(const char *name, size_t len)
{
    const char *types = VT_EVENT_TYPES;
    const char *type;

    for (uint32_t bit = 1; bit < VT_WANT_UNUSED; bit <<= 1) {
        if (vt_item_next(&types, &type) == len &&
            memcmp(type, name, len) == 0) {
            return bit;
        }
    }
    return 0;
}

uint32_t vt_wish_types(const char *text)
{
    uint32_t wants = 0;
    const char *item;
    size_t len;

    while ((len = vt_item_next(&text, &item)) > 0) {
        uint32_t bit = type_of(item, len);

        if (bit == 0) {
            return 0;
        }
        wants |= bit;
    }
    return wants;
}

static const char *read_from(const char *value, struct vt_wish *wish)
{
    wish->has_from = 1;
    wish->from.height = strtoull(value, NULL, 10);
    return value[0] != '\0' && strlen(value) <= 15 &&
                   strspn(value, "0123456789") == strlen(value)
               ? NULL
               : "from: give a height";
}

static const char *read_contracts(const char *list,
                                  struct vt_contract_filter *out)
{
    const char *item;
    char text[91];
    size_t len;

    while ((len = vt_item_next(&list, &item)) > 0) {
        (void)snprintf(text, sizeof text, "%.*s", (int)len, item);
        if (out->count == VT_WISH_CONTRACTS_MAX ||
            vt_address_parse(text, &out->items[out->count++], NULL) != VT_OK) {
            return "contracts: give at most 32 addresses, with commas between";
        }
    }
    return NULL;
}

static const char *conflict_in(const struct vt_wish *wish)
{
    const uint32_t shared = VT_WANT_CONTRACT | VT_WANT_FINAL | VT_WANT_HALTED;

    if (wish->contracts.count > 0 && (wish->wants & VT_WANT_CONTRACT) == 0) {
        return "contracts: it selects only events of the type contract";
    }
    return wish->is_shared && (wish->wants & ~shared) != 0
               ? "shared: such a stream has only the types contract, final and "
                 "halted"
               : NULL;
}

/* NULL, or what is wrong. */
static const char *read_pair(const char *key, const char *value,
                             struct vt_wish *wish)
{
    if (strcmp(key, "chain") == 0) {
        (void)snprintf(wish->chain, sizeof wish->chain, "%.60s", value);
        return NULL;
    }
    if (strcmp(key, "types") == 0) {
        wish->wants = vt_wish_types(value);
        return wish->wants != 0 || value[0] == '\0'
                   ? NULL
                   : "types: give " VT_EVENT_TYPES ", with commas between";
    }
    if (strcmp(key, "from") == 0) {
        return read_from(value, wish);
    }
    if (strcmp(key, "cursor") == 0) {
        (void)snprintf(wish->cursor, sizeof wish->cursor, "%.63s", value);
        return vt_cursor_name_ok(value)
                   ? NULL
                   : "cursor: give a name, 1..63 of A-Z a-z 0-9 . _ -";
    }
    if (strcmp(key, "proof") == 0) {
        wish->wants_proof = strcmp(value, "true") == 0;
        return wish->wants_proof || strcmp(value, "false") == 0
                   ? NULL
                   : "proof: give true or false";
    }
    if (strcmp(key, "ids") == 0) {
        wish->wants_block_ids = strcmp(value, "block") == 0;
        return wish->wants_block_ids || strcmp(value, "plain") == 0
                   ? NULL
                   : "ids: give plain or block";
    }
    if (strcmp(key, "shared") == 0) {
        wish->is_shared = strcmp(value, "true") == 0;
        return wish->is_shared || strcmp(value, "false") == 0
                   ? NULL
                   : "shared: give true or false";
    }
    if (strcmp(key, "calls") == 0) {
        wish->wants_calls = strcmp(value, "true") == 0;
        return wish->wants_calls || strcmp(value, "false") == 0
                   ? NULL
                   : "calls: give true or false";
    }
    return strcmp(key, "contracts") == 0
               ? read_contracts(value, &wish->contracts)
               : "unknown parameter: /events takes chain, types, from, cursor, "
                 "ids, proof, contracts, calls and shared";
}

/* Nodes of release 0.2.0 refuse a longer id, but ignore a second header. */
static const char *read_last_event(const struct vt_http_call *http,
                                   struct vt_wish *wish)
{
    const struct vt_view last = vt_http_field(http, "last-event-id");
    const struct vt_view block = vt_http_field(http, "last-event-block");

    if (last.len == 0) {
        return block.len == 0 ? NULL : "Last-Event-Block needs a Last-Event-ID";
    }
    wish->has_from = wish->is_reconnect = 1; /* It overrides `from`. */
    if (!vt_position_read(last, &wish->from, &wish->seen)) {
        return "Last-Event-ID is not an event id";
    }
    return block.len == 0 || vt_seen_read(block, &wish->from, &wish->seen)
               ? NULL
               : "Last-Event-Block is not a block id";
}

const char *vt_wish_read(const struct vt_http_call *http, struct vt_wish *wish)
{
    char key[2048];
    char value[2048];
    const char *why = NULL;
    vt_status status = VT_OK;

    memset(wish, 0, sizeof *wish);
    for (size_t i = 0; why == NULL; i++) {
        status = vt_http_query(http, i, key, value, sizeof key);
        if (status != VT_OK) {
            break;
        }
        why = read_pair(key, value, wish);
    }
    if (why == NULL && status == VT_E_INVALID) {
        why = "the query must be key=value&key=value";
    }
    if (why == NULL && wish->chain[0] == '\0') {
        why = "chain is missing: /events?chain=NAME";
    }
    if (wish->wants == 0) {
        wish->wants = VT_WANT_FINAL | VT_WANT_HALTED;
    }
    why = why != NULL ? why : conflict_in(wish);
    return why != NULL ? why : read_last_event(http, wish);
}
