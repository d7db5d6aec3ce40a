/* SPDX-License-Identifier: Apache-2.0
 *
 * routes.h - between the API and a node's data service: the routes under
 * /files, and the API's view of the chains, which no chain's thread has to
 * answer for.
 */
#ifndef VT_MODULES_HOSTING_SERVICE_ROUTES_H
#define VT_MODULES_HOSTING_SERVICE_ROUTES_H

#include "api/host.h"
#include "ledger/rules.h"
#include "modules/hosting/hosting.h"

#define VT_FILE_REQUESTS_MAX 16u /* at a time; more get 503 */

/* A request of a client with the right, for a file that the chain lists. */
struct vt_file_request {
    char chain[33];
    struct vt_state *state;
    struct vt_hosted_file file;
    int is_upload;
    int is_list; /* else it is for the chunk `index` */
    size_t index;
    struct vt_view body;
};

/* Reads CHAIN/ID or CHAIN/ID/INDEX into those fields. Returns 0 for other text.
 * Thread: any. */
int vt_file_path_parse(struct vt_view rest, struct vt_file_request *out);

/* Returns 0 if the path is not under /files, else takes the call over.
 * Thread: loop. */
int vt_api_files_on_call(void *self, struct vt_api_node *node,
                         const struct vt_caller *caller,
                         struct vt_http_call *http);

/* A chain as of its newest final block. */
struct vt_chain_view {
    char name[33];
    struct vt_hash id;
    struct vt_state *state; /* a reference */
    uint64_t height;
    int64_t time_ms;
    int is_current; /* it runs, and its peers confirm the height */
    uint32_t rule_version;
    struct vt_amount fee_min;
    struct fee_rules fees;
};

/* The chains that can host files. Returns their number. Thread: any. */
size_t vt_api_chain_views(struct vt_api_node *node,
                          struct vt_chain_view out[VT_CHAINS_MAX]);
/* Submits a copy of signed transactions, each after its u32 length, without
 * waiting. Refusals go to the debug log. Returns VT_OK, VT_E_NOTFOUND or as
 * vt_runner_post. Thread: any. */
vt_status vt_api_submit_own(struct vt_api_node *node, const char *chain,
                            struct vt_view transactions);

#endif
