/* SPDX-License-Identifier: Apache-2.0
 *
 * filter.c - see filter.h.
 */
#include "filter.h"

#include <string.h>
#include <strings.h>

#define SEPARATORS ", \t"
#define ADDRESS_LEN 43u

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
        if (len != ADDRESS_LEN || (strncasecmp(item, "vt1", 3) != 0 &&
                                   strncasecmp(item, "vs1", 3) != 0)) {
            return 0;
        }
    }
    return 1;
}

/* Case is ignored, because an address may be written in capitals. */
static int lists(const char *list, const json_t *object, const char *key)
{
    const json_t *value = json_object_get(object, key);

    for (size_t len = 0; (len = next_item(&list, len)) > 0;) {
        if (len == json_string_length(value) &&
            strncasecmp(list, json_string_value(value), len) == 0) {
            return 1;
        }
    }
    return 0;
}

static int lists_event(const char *list, const json_t *data, const char *key)
{
    const json_t *events =
        json_object_get(json_object_get(data, "run"), "events");

    for (size_t i = 0; i < json_array_size(events); i++) {
        if (lists(list, json_array_get(events, i), key)) {
            return 1;
        }
    }
    return 0;
}

static int lists_account(const char *list, const json_t *data)
{
    const json_t *tx = json_object_get(data, "tx");

    return lists(list, tx, "sender") || lists(list, tx, "to") ||
           lists(list, tx, "contract") || lists_event(list, data, "contract");
}

/* A timer has no transaction, and so no kind, sender or receipt. */
static int accepts_timer(const struct webhook_filter *filter,
                         const json_t *data)
{
    const json_t *run = json_object_get(data, "run");

    return (filter->wants_failed || lists("done", run, "text")) &&
           (filter->accounts[0] == '\0' ||
            lists(filter->accounts, run, "contract") ||
            lists_event(filter->accounts, data, "contract"));
}

static int accepts_transaction(const struct webhook_filter *filter,
                               const json_t *data)
{
    return (filter->wants_failed || lists("done", data, "code")) &&
           (filter->kinds[0] == '\0' ||
            lists(filter->kinds, json_object_get(data, "tx"), "kind")) &&
           (filter->accounts[0] == '\0' ||
            lists_account(filter->accounts, data));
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
            lists_event(filter->contract_events, data, "name"));
}
