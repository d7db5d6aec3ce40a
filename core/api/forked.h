/* SPDX-License-Identifier: Apache-2.0
 *
 * forked.h - the error that tells a client of a fork (net/forks.h).
 * Thread: loop.
 */
#ifndef VT_API_FORKED_H
#define VT_API_FORKED_H

#include "api/chains.h"
#include "api/rpc.h"
#include "net/forks.h"

/* Puts the members of the error's `data`: `chain`, and the object `fork`. */
void vt_show_fork(struct vt_json_maker *m, const char *chain,
                  const struct vt_fork *fork);
/* Ends a call. The code is VT_RPC_HALTED if the fork stops the chain, so that
 * clients turn to another node, and VT_RPC_FORKED otherwise. */
void vt_call_fail_fork(struct vt_call *call, const char *chain,
                       const struct vt_fork *fork);
/* Answers an HTTP request with the same error as JSON, and 503 or 409. */
void vt_http_answer_fork(struct vt_http_call *http, const char *chain,
                         const struct vt_fork *fork);

#endif
