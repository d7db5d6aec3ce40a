/* SPDX-License-Identifier: Apache-2.0
 *
 * filter.h - which events the receiver wants. Thread: any.
 */
#ifndef WEBHOOK_FILTER_H
#define WEBHOOK_FILTER_H

#include <jansson.h>

#define WEBHOOK_LIST_SIZE 4001u

/* Commas or spaces separate the items of a list. An empty list matches all. */
struct webhook_filter {
    char kinds[WEBHOOK_LIST_SIZE];
    char accounts[WEBHOOK_LIST_SIZE];
    char contract_events[WEBHOOK_LIST_SIZE];
    int wants_failed;
};

/* Returns 1 if all accounts look like addresses, and not like key names. */
int webhook_filter_has_addresses(const struct webhook_filter *filter);
/* Returns 1 if an event passes every part that applies to its name. */
int webhook_filter_accepts(const struct webhook_filter *filter,
                           const char *name, const json_t *data);
/* Returns the actions that match `kinds` and `accounts` as a JSON array, which
 * the caller frees, or NULL if there is no memory. */
char *webhook_filter_actions(const struct webhook_filter *filter,
                             const json_t *data);

#endif
