/* SPDX-License-Identifier: Apache-2.0
 *
 * sign_queue.h - the requests that wait for an external signer.
 *
 * They go out one at a time and in order, because a signer's guard refuses a
 * vote that a later one has overtaken. While the signer is unavailable they
 * wait. Private to core/chain. Thread: the chain's own.
 */
#ifndef VT_CHAIN_SIGN_QUEUE_H
#define VT_CHAIN_SIGN_QUEUE_H

#include "chain/chain.h"

/* Beyond this many, the oldest vote or proof is answered with VT_E_DENIED. */
#define VT_SIGN_QUEUE_MAX 1024u

struct vt_ctx;
struct vt_signing;

struct vt_sign_queue {
    struct vt_list waiting;
    size_t count;
    struct vt_signing *running; /* no longer in the list; may be NULL */
    uint64_t retry_ns;          /* 0 unless the first request has to wait */
    int is_stalled;             /* a vote or proof waits for an absent signer */
};

/* status is as of vt_signer_sign, but VT_E_DENIED if a guard has refused. Only
 * a vote gets VT_E_IO: it keeps its turn, and is to be asked for again. The
 * request and the output are borrowed. */
typedef void (*vt_signed_fn)(void *owner, uint64_t token, vt_status status,
                             const struct vt_sign_request *request,
                             struct vt_view output);

/* Copies the request. Returns NULL if out of memory. Pass the result to
 * vt_sign_queue_add, or to vt_free. */
VT_MUST_USE struct vt_signing *vt_signing_new(
    struct vt_ctx *ctx, const struct vt_sign_request *request, vt_signed_fn fn,
    void *owner);
/* Takes the request over. Its function runs at most once for each token, and
 * for a vote perhaps before this returns. If the same
 * request is pending already, that one is answered with the new token. */
void vt_sign_queue_add(struct vt_signing *signing, uint64_t token);

/* Starts the next request if it is due. */
void vt_sign_queue_run(struct vt_ctx *ctx);
/* When that is; UINT64_MAX if no timer is needed. */
uint64_t vt_sign_queue_deadline(const struct vt_ctx *ctx);
/* Forgets an owner's requests, or all for NULL, without answering them. */
void vt_sign_queue_cancel(struct vt_ctx *ctx, const void *owner);

#endif
