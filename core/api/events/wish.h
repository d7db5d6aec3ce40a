/* SPDX-License-Identifier: Apache-2.0
 *
 * wish.h - what a subscriber of events asks for. Private to core/api.
 */
#ifndef VT_API_EVENTS_WISH_H
#define VT_API_EVENTS_WISH_H

#include "api/cursors.h"
#include "api/event_types.h"
#include "api/server.h"
#include "wire/tx.h"

#include <string.h>

/* The events of VT_SV_INDEX; not over HTTP. */
#define VT_WANT_INDEX VT_WANT_UNUSED
/* These are read from a block's contents. */
#define VT_WANT_TXS                                                            \
    (VT_WANT_TRANSACTION | VT_WANT_PARTICIPANT | VT_WANT_TIMER |               \
     VT_WANT_POSTING | VT_WANT_CONTRACT)
#define VT_WANT_TIMERS (VT_WANT_TIMER | VT_WANT_CONTRACT)
#define VT_WISH_CONTRACTS_MAX 32u

static inline int vt_wants_blocks(uint32_t wants)
{
    return (wants & (VT_WANT_FINAL | VT_WANT_TXS)) != 0;
}

/* Those whose events `contract` selects; none means all. */
struct vt_contract_filter {
    struct vt_address items[VT_WISH_CONTRACTS_MAX];
    uint32_t count;
};

/* A customer gets only her part of the events. */
struct vt_viewer {
    bool is_customer;
    struct vt_address account; /* zero for what every customer may see */
};

/* Whether the address has her 20 bytes. own/own.h has the exact test. */
static inline bool vt_viewer_may_be(const struct vt_viewer *viewer,
                                    const struct vt_address *address)
{
    return viewer->account.b[0] != 0 &&
           memcmp(viewer->account.b + 1, address->b + 1, VT_ADDRESS_LEN - 1) ==
               0;
}

struct vt_wish {
    char chain[64];
    char cursor[VT_CURSOR_NAME_MAX + 1]; /* "": none */
    struct vt_hash cursor_scope;         /* zero: the chain's id */
    uint32_t wants;                      /* enum vt_want */
    int wants_proof;
    int filters_accounts; /* a service that goes by `accounts` of the events */
    int has_from;
    int is_reconnect; /* from is behind the last event it got */
    struct vt_place from;
    struct vt_seen seen; /* the block of that event, if the client names it */
    int wants_block_ids; /* each event id ends with its block's */
    struct vt_contract_filter contracts;
    int wants_calls; /* of those contracts, also if they emit nothing */
    int is_shared;   /* only what every customer may see */
    struct vt_viewer viewer;
};

/* "final,transaction" to bits; 0: it is none of them. */
uint32_t vt_wish_types(const char *text);
/* From the query and Last-Event-ID of GET /events. Returns NULL, or what is
 * wrong, for the client to read. */
const char *vt_wish_read(const struct vt_http_call *http, struct vt_wish *out);

#endif
