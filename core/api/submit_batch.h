/* SPDX-License-Identifier: Apache-2.0
 *
 * submit_batch.h - POST /submit/CHAIN, which takes many transactions without
 * JSON. docs/api.md has the format. Thread: loop.
 */
#ifndef VT_API_SUBMIT_BATCH_H
#define VT_API_SUBMIT_BATCH_H

#include "api/auth.h"

#define VT_SUBMIT_BATCH_MAX 1024u /* transactions in a request */
#define VT_SUBMIT_BATCHES_MAX 64u /* requests at a time; more get 503 */

/* Returns the number of transactions in a body, or 0 if it is malformed, empty
 * or has too many. It does not decode them. Thread: any. */
uint32_t vt_submit_batch_count(struct vt_view body);
/* Returns 1 if the path is this route's, and then takes the call over. */
int vt_submit_batch_on_call(struct vt_api_node *node,
                            const struct vt_caller *caller,
                            struct vt_http_call *http);

#endif
