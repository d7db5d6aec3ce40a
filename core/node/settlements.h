/* SPDX-License-Identifier: Apache-2.0
 *
 * settlements.h - the adapters to other ledgers of [settlements]: loaded here
 * or in a process of their own, each with its settler.
 */
#ifndef VT_NODE_SETTLEMENTS_H
#define VT_NODE_SETTLEMENTS_H

#include "api/api.h"
#include "api/outside.h"
#include "isolate/isolate.h"
#include "node/rows.h"
#include "node/settler.h"
#include "plugin/host.h"

struct vt_settlement_run {
    const char *name;
    const struct vt_module *module;
    struct vt_rows rows;
    struct vt_outside outside;
    struct vt_isolation isolation;
    const struct vt_host *host; /* NULL: that of its process */
    char dir[4096];
    struct vt_settler *settler;
};

struct vt_settlements {
    struct vt_settlement_run list[VT_SERVICES_MAX];
    size_t count;
    _Atomic int is_stopping;
};

/* Rows of [settlement.NAME] that are the node's, not the plugin's. */
extern const struct vt_tab vt_settlement_own_keys;

/* Loads the plugins and judges their rows; one that is not trusted is left out
 * with a line in the log. Returns VT_OK, VT_E_INVALID with file and line, what
 * loading returns. Thread: main; free what was made. */
vt_status vt_settlements_make(struct vt_settlements *settlements,
                              const struct vt_rows_args *args,
                              struct vt_err *err);
vt_status vt_settlements_start(struct vt_settlements *settlements,
                               struct vt_err *err);
/* After the chains were stopped. */
void vt_settlements_free(struct vt_settlements *settlements);
/* The last final block of a chain that begins here. Thread: main, before the
 * chain runs. */
void vt_settlements_review(struct vt_settlements *settlements,
                           struct vt_chain *chain);
/* Thread: the event's chain. */
void vt_settlements_event(struct vt_settlements *settlements,
                          const struct vt_chain_event *event);
/* Filled for the API; settlements stay where they are until vt_api_free. */
void vt_settlements_door(struct vt_settlements *settlements,
                         struct vt_api_settlements *out);

#endif
