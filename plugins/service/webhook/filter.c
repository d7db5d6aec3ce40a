/* SPDX-License-Identifier: Apache-2.0
 *
 * filter.c - see filter.h.
 */
#include "filter.h"

#include <string.h>
#include <strings.h>

#define SEPARATORS ", \t"
#define ADDRESS_LEN 43u
#define PREFIX_LEN 3u
#define CHECKSUM_LEN 6u

/* Moves *item to the next item and returns its length, or 0 at the end. */
static size_t next_item(const char **item, size_t previous_len)
{
    *item += previous_len;
    *item += strspn(*item, SEPARATORS);
    return strcspn(*item, SEPARATORS);
}

int webhook_filter_has_addresses(const struct webhook_filter *filter)
{
    const char *item = filter->accounts;

    for (size_t len = 0; (len = next_item(&item, len)) > 0;) {
        if (len != ADDRESS_LEN || (strncasecmp(item, "vt1", PREFIX_LEN) != 0 &&
                                   strncasecmp(item, "vs1", PREFIX_LEN) != 0)) {
            return 0;
        }
    }
    return 1;
}

/* Case is ignored, because an address may be written in capitals. */
static int lists(const char *list, const json_t *value)
{
    for (size_t len = 0; (len = next_item(&list, len)) > 0;) {
        if (len == json_string_length(value) &&
            strncasecmp(list, json_string_value(value), len) == 0) {
            return 1;
        }
    }
    return 0;
}

/* The forms vt1... and vs1... of an address differ only at both ends. */
static int lists_address(const char *list, const json_t *value)
{
    if (json_string_length(value) != ADDRESS_LEN) {
        return 0;
    }
    for (size_t len = 0; (len = next_item(&list, len)) > 0;) {
        if (len == ADDRESS_LEN &&
            strncasecmp(list + PREFIX_LEN,
                        json_string_value(value) + PREFIX_LEN,
                        ADDRESS_LEN - PREFIX_LEN - CHECKSUM_LEN) == 0) {
            return 1;
        }
    }
    return 0;
}

/* Tests the member `key` of each item, or the item itself if `key` is NULL. */
static int any(const json_t *items, const char *key,
               int (*test)(const char *list, const json_t *value),
               const char *list)
{
    for (size_t i = 0; i < json_array_size(items); i++) {
        const json_t *item = json_array_get(items, i);

        if (test(list, key == NULL ? item : json_object_get(item, key))) {
            return 1;
        }
    }
    return 0;
}

static int lists_kind(const char *list, const json_t *action)
{
    return lists(list, json_object_get(action, "kind"));
}

/* Tests a member of each event that contracts have emitted. */
static int any_event(const json_t *data, const char *key,
                     int (*test)(const char *list, const json_t *value),
                     const char *list)
{
    return any(json_object_get(json_object_get(data, "run"), "events"), key,
               test, list);
}

/* A timer has no transaction, and so no kind, sender or receipt. */
static int accepts_timer(const struct webhook_filter *filter,
                         const json_t *data)
{
    const json_t *run = json_object_get(data, "run");

    return (filter->wants_failed ||
            lists("done", json_object_get(run, "text"))) &&
           (filter->accounts[0] == '\0' ||
            lists_address(filter->accounts, json_object_get(run, "contract")) ||
            any_event(data, "contract", lists_address, filter->accounts));
}

static int accepts_transaction(const struct webhook_filter *filter,
                               const json_t *data)
{
    const json_t *tx = json_object_get(data, "tx");
    const json_t *actions = json_object_get(tx, "actions");
    const json_t *subjects = json_object_get(data, "subjects");

    return (filter->wants_failed ||
            lists("done", json_object_get(data, "code"))) &&
           (filter->kinds[0] == '\0' || lists_kind(filter->kinds, tx) ||
            any(actions, "action", lists_kind, filter->kinds)) &&
           (filter->accounts[0] == '\0' ||
            any(subjects, NULL, lists_address, filter->accounts) ||
            any_event(data, "contract", lists_address, filter->accounts));
}

int webhook_filter_accepts(const struct webhook_filter *filter,
                           const char *name, const json_t *data)
{
    const int is_timer = strcmp(name, "timer") == 0;

    if (!is_timer && strcmp(name, "transaction") != 0) {
        return 1;
    }
    return (is_timer ? accepts_timer(filter, data)
                     : accepts_transaction(filter, data)) &&
           (filter->contract_events[0] == '\0' ||
            any_event(data, "name", lists, filter->contract_events));
}
