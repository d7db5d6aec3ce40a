/* SPDX-License-Identifier: Apache-2.0
 *
 * feeds.h - service plugins (vt/service.h) as subscribers of this node's
 * chains.
 *
 * Each goes on where it said it had come, with a cursor for each chain that is
 * called service.NAME. A plugin that has no room, or was cut off, is asked
 * again every second. An index has no cursor; it seeks the height that it
 * wants.
 */
#ifndef VT_API_EVENTS_FEEDS_H
#define VT_API_EVENTS_FEEDS_H

#include <vt/service.h>

#include "api/events/subs.h"

/* As the `chains` of an index, it asks for a group: one index for each chain.
 */
#define VT_EACH_CHAIN "*"
#define VT_FEEDS_MAX (VT_SERVICES_MAX + VT_CHAINS_MAX)
#define VT_FEED_NAME_SIZE (40u + 1u + 32u + 1u) /* SERVICE-CHAIN */

struct vt_feeds {
    struct vt_events *events;
    struct vt_feed *list[VT_FEEDS_MAX];
    uint32_t count;
    /* May be NULL. The clock calls it for each chain that the node executes,
     * and it may make feeds. */
    void (*on_chain)(void *ctx, const char *name);
    void *ctx;
};

struct vt_feed_args {
    const char *name;   /* of the service */
    const char *chains; /* names with commas between; "" = all of the node */
    const char *events; /* as the parameter types of GET /events */
    int wants_proof;
    int filters_accounts; /* its option `accounts` is set */
    int is_index; /* VT_SV_INDEX: chains has one name, and events is ignored */
    int indexes_postings; /* VT_SV_POSTINGS */
    int has_endpoints;    /* chains has one name, too */
    int is_of_group;      /* such an instance is called NAME-CHAIN */
};

/* Returns VT_OK, VT_E_INVALID with the cure. Thread: any. */
vt_status vt_feed_args_check(const struct vt_feed_args *args,
                             struct vt_err *err);
/* Copies args. Returns VT_OK, VT_E_INVALID with the cure, VT_E_LIMIT above
 * VT_FEEDS_MAX, VT_E_NOMEM. Thread: main before the loop runs, or the loop. */
vt_status vt_feed_new(struct vt_feeds *feeds, const struct vt_feed_args *args,
                      struct vt_feed **out, struct vt_err *err);
/* It lives as long as the feed. Thread: any. */
const char *vt_feed_name(const struct vt_feed *feed);
/* What the plugin's create gets. */
const struct vt_sv_feed *vt_feed_door(struct vt_feed *feed);
/* From now on it gets events. Thread: as vt_feed_new. */
void vt_feed_begin(struct vt_feed *feed, const struct vt_service *table,
                   struct vt_sv *sv);
/* Stores a cursor for each service that follows a new chain. Thread: loop. */
void vt_feeds_on_chain(struct vt_feeds *feeds,
                       const struct vt_api_chain *chain);
/* Plugins that are not subscribed, or not any more, are again. Thread: loop. */
void vt_feeds_on_clock(struct vt_feeds *feeds);
/* After the loop has ended and the plugin was destroyed, before vt_api_free.
 * NULL is fine. */
void vt_feed_free(struct vt_feed *feed);

#endif
