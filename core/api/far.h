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

#include "api/api.h"
#include "json/json.h"
#include "modules/bank/bank.h"

/* How a call ended: result, or code (codes.h) with message and perhaps data.
 * The API frees the values. */
struct vt_far_answer {
    struct vt_json *result;
    int code;
    char message[512];
    struct vt_json *data;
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
/* Returns as vt_api_add_chain. The pool must be freed between vt_api_stop and
 * vt_api_free. Thread: loop or before it runs. */
vt_status vt_api_add_far(struct vt_api *api, const struct vt_far_args *args,
                         const struct vt_hash *chain_id);

/* The forms of README.md, for whoever makes a result. Amounts of assets the
 * process does not know are in smallest units. Thread: any. */
struct vt_far_forms {
    const struct vt_chain_config *config;
    const struct vt_rules *rules;
};
void vt_far_put_tx(struct vt_json_maker *m, const char *key,
                   const struct vt_far_forms *forms, const struct vt_tx *tx);
void vt_far_put_receipt(struct vt_json_maker *m,
                        const struct vt_far_forms *forms,
                        const struct vt_receipt *receipt);
/* Members of asset.get's result. */
void vt_far_put_asset(struct vt_json_maker *m, const struct vt_far_forms *forms,
                      const struct vt_hash *id, const struct vt_asset *asset);
/* Members of block.get's result that are in a header. */
void vt_far_put_header(struct vt_json_maker *m,
                       const struct vt_far_forms *forms,
                       const struct vt_header *header,
                       const struct vt_hash *id);

#endif
