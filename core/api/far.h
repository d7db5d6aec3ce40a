/* SPDX-License-Identifier: Apache-2.0
 *
 * far.h - chains the API serves but this process does not keep: somebody else
 * is asked, what he says is checked (core/light), and clients notice nothing.
 *
 * The API reads requests and parameters and tells what was last seen, as for
 * its own chains; all else is one call of the functions below.
 */
#ifndef VT_API_FAR_H
#define VT_API_FAR_H

#include "json/json.h"
#include "net/links.h"

/* How a call ended: result, or code (codes.h) with message and perhaps data.
 * The API frees the values. */
struct vt_far_answer {
    struct vt_json *result;
    int code;
    char message[512];
    struct vt_json *data;
    bool is_stale; /* The result is proven, but out of date. */
};

/* Thread: pool, several at a time; they may take long. */
struct vt_far {
    /* The chain's newest state, asked for now. Called once a second, too. */
    vt_status (*status)(void *ctx, struct vt_chain_status *out,
                        struct vt_err *err);
    /* params were read once by the API: names and types are right. */
    void (*call)(void *ctx, const char *method, const struct vt_json *params,
                 struct vt_far_answer *out);
    /* Who is asked, for peer.list. Returns how many. Thread: loop. */
    size_t (*peers)(void *ctx, struct vt_peer_info *out, size_t max);
    /* Asks for the channel policy now. Returns VT_OK if the chain is open,
     * VT_E_DENIED if it is listed, VT_E_IO if no data node says. */
    vt_status (*policy)(void *ctx);
};

struct vt_far_args {
    const char *name;
    /* all borrowed until vt_api_free */
    const struct vt_chain_config *config;
    const struct vt_rules *rules;
    struct vt_pool *pool;
    const struct vt_far *table;
    void *ctx;
};
#endif
