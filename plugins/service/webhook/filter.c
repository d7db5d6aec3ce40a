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

/* Tests a member of each event that contracts have emitted. */
static int any_event(const json_t *data, const char *key,
                     int (*test)(const char *list, const json_t *value),
                     const char *list)
{
    return any(json_object_get(json_object_get(data, "run"), "events"), key,
               test, list);
}

/* The event's subjects are what a transaction names, and its accounts are those
 * whose balances change. A contract also matches when it runs or emits. */
static int concerns_accounts(const char *list, const json_t *data)
{
    return list[0] == '\0' ||
           any(json_object_get(data, "subjects"), NULL, lists_address, list) ||
           any(json_object_get(data, "accounts"), NULL, lists_address, list) ||
           lists_address(list, json_object_get(json_object_get(data, "run"),
                                               "contract")) ||
           any_event(data, "contract", lists_address, list);
}

static int is_posted_to(const char *list, const json_t *posting)
{
    return list[0] == '\0' ||
           lists_address(list, json_object_get(posting, "from")) ||
           lists_address(list, json_object_get(posting, "to"));
}

/* A transaction may name an account anywhere, so an action with a recipient
 * must itself be to or from the account. An invoice is only its merchant's:
 * another merchant can use the same reference. */
static int matches_action(const struct webhook_filter *filter, const json_t *tx,
                          const json_t *action)
{
    const json_t *kind = json_object_get(action, "kind");
    const json_t *to = json_object_get(action, "to");

    return lists(filter->kinds, kind) &&
           (filter->accounts[0] == '\0' ||
            json_string_length(to) != ADDRESS_LEN ||
            lists_address(filter->accounts, to) ||
            (!lists("invoice_pay", kind) &&
             lists_address(filter->accounts, json_object_get(tx, "sender"))));
}

/* Counts the matching actions, and appends them to `out` unless it is NULL. */
static size_t match_actions(const struct webhook_filter *filter,
                            const json_t *data, json_t *out)
{
    json_t *tx = json_object_get(data, "tx");
    const json_t *items = json_object_get(tx, "actions");
    size_t count = 0;

    for (size_t i = 0; i <= json_array_size(items); i++) {
        json_t *action =
            i == 0 ? tx
                   : json_object_get(json_array_get(items, i - 1), "action");

        if (matches_action(filter, tx, action)) {
            count++;
            (void)json_array_append(out, action);
        }
    }
    return count;
}

char *webhook_filter_actions(const struct webhook_filter *filter,
                             const json_t *data)
{
    json_t *actions = json_array();
    const size_t count = match_actions(filter, data, actions);
    char *text = count == json_array_size(actions)
                     ? json_dumps(actions, JSON_COMPACT)
                     : NULL;

    json_decref(actions);
    return text;
}

int webhook_filter_accepts(const struct webhook_filter *filter,
                           const char *name, const json_t *data)
{
    const int is_timer = strcmp(name, "timer") == 0;
    /* A timer has no transaction, and so no kind or receipt. */
    const json_t *outcome =
        is_timer ? json_object_get(json_object_get(data, "run"), "text")
                 : json_object_get(data, "code");

    /* Any other filter would keep a receiver's books from adding up. */
    if (strcmp(name, "posting") == 0) {
        return is_posted_to(filter->accounts, data);
    }
    if (!is_timer && strcmp(name, "transaction") != 0) {
        return 1;
    }
    return concerns_accounts(filter->accounts, data) &&
           (filter->wants_failed || lists("done", outcome)) &&
           (is_timer || filter->kinds[0] == '\0' ||
            match_actions(filter, data, NULL) > 0) &&
           (filter->contract_events[0] == '\0' ||
            any_event(data, "name", lists, filter->contract_events));
}
