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
};

/* "final,transaction" to bits; 0: it is none of them. */
uint32_t vt_wish_types(const char *text);
/* From the query and Last-Event-ID of GET /events. Returns NULL, or what is
 * wrong, for the client to read. */
const char *vt_wish_read(const struct vt_http_call *http, struct vt_wish *out);

#endif
