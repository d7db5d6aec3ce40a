/* SPDX-License-Identifier: Apache-2.0
 *
 * sign_queue.c - see sign_queue.h.
 */
#include "chain/sign_queue.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/status.h"
#include "chain/context.h"

#include <string.h>

/* A retry is cheap: it fails at once until the signer is known to be back. */
#define RETRY_NS (100 * VT_MS)

struct vt_signing {
    struct vt_job job;
    struct vt_list list;
    struct vt_ctx *ctx;
    vt_signed_fn fn; /* NULL once cancelled */
    void *owner;
    uint64_t token;
    int is_released; /* its token has been answered, and there is no new one */
    int is_held_up;  /* the signer is absent; alike in all pending requests */
    struct vt_sign_request request;
    vt_status status;
    struct vt_err err;
    uint32_t output_len;
    uint8_t output[VT_TX_SIG_MAX]; /* a node has no key of a larger scheme */
    uint8_t message[];
};

struct vt_signing *vt_signing_new(struct vt_ctx *ctx,
                                  const struct vt_sign_request *request,
                                  vt_signed_fn fn, void *owner)
{
    const struct vt_view message = request->message;
    struct vt_signing *s = vt_alloc(sizeof *s + message.len);

    if (s != NULL) {
        s->ctx = ctx;
        s->fn = fn;
        s->owner = owner;
        s->request = *request;
        (void)vt_sign_request_complete(&s->request);
        s->request.message.ptr = s->message;
        s->err.size = sizeof s->err;
        if (message.len > 0) {
            memcpy(s->message, message.ptr, message.len);
        }
    }
    return s;
}

static void take_out(struct vt_signing *s)
{
    vt_list_remove(&s->list);
    s->ctx->signing.count--;
}

static void answer(struct vt_signing *s, vt_status status)
{
    if (s->fn != NULL && !s->is_released) {
        s->fn(s->owner, s->token, status, &s->request,
              vt_view_of(s->output, status == VT_OK ? s->output_len : 0));
    }
    vt_free(s);
}

/* Consensus plugins take the wait for a vote as this host's lag, and stretch
 * their timeouts by it. So a vote's token does not wait for an absent signer.
 * The vote keeps its turn, and the plugin asks for it again. */
static void release_token(struct vt_signing *s)
{
    if (s->request.purpose == VT_SIGN_VOTE && s->fn != NULL &&
        !s->is_released) {
        s->is_released = 1;
        s->fn(s->owner, s->token, VT_E_IO, &s->request, vt_view_of(NULL, 0));
    }
}

static int is_signer_absent(const struct vt_sign_queue *queue)
{
    if (queue->running != NULL) {
        return queue->running->is_held_up;
    }
    return queue->count > 0 &&
           VT_CONTAINER(queue->waiting.next, struct vt_signing, list)
               ->is_held_up;
}

/* A transaction alone is no stall: consensus may need no signature here. */
static int stalls_consensus(const struct vt_signing *s)
{
    return s != NULL && s->is_held_up && s->fn != NULL &&
           s->request.purpose != VT_SIGN_TRANSACTION;
}

static void set_signer_absent(struct vt_sign_queue *queue, int is_absent)
{
    queue->is_stalled = stalls_consensus(queue->running);
    VT_LIST_FOR (item, &queue->waiting) {
        struct vt_signing *s = VT_CONTAINER(item, struct vt_signing, list);

        s->is_held_up = is_absent;
        queue->is_stalled |= stalls_consensus(s);
        if (is_absent) {
            release_token(s);
        }
    }
}

static void refuse_oldest_vote(struct vt_sign_queue *queue)
{
    VT_LIST_FOR (item, &queue->waiting) {
        struct vt_signing *s = VT_CONTAINER(item, struct vt_signing, list);

        if (s->request.purpose != VT_SIGN_TRANSACTION) {
            take_out(s);
            answer(s, VT_E_DENIED);
            return;
        }
    }
}

static int is_same(const struct vt_signing *a, const struct vt_signing *b)
{
    return a->fn == b->fn && a->request.major == b->request.major &&
           a->request.minor == b->request.minor &&
           memcmp(a->request.digest, b->request.digest, 32) == 0;
}

static struct vt_signing *find_same(const struct vt_sign_queue *queue,
                                    const struct vt_signing *signing)
{
    VT_LIST_FOR (item, &queue->waiting) {
        struct vt_signing *s = VT_CONTAINER(item, struct vt_signing, list);

        if (is_same(s, signing)) {
            return s;
        }
    }
    return queue->running != NULL && is_same(queue->running, signing)
               ? queue->running
               : NULL;
}

void vt_sign_queue_add(struct vt_signing *signing, uint64_t token)
{
    struct vt_ctx *ctx = signing->ctx;
    struct vt_sign_queue *queue = &ctx->signing;
    struct vt_signing *same = find_same(queue, signing);
    const int is_absent = is_signer_absent(queue);

    /* Engines repeat what is not answered. The copies must not push the
     * original out, because its position could then never be signed. */
    if (same != NULL) {
        vt_free(signing);
        signing = same;
    } else {
        if (queue->count >= VT_SIGN_QUEUE_MAX) {
            refuse_oldest_vote(queue);
        }
        vt_list_append(&queue->waiting, &signing->list);
        queue->count++;
    }
    signing->token = token;
    signing->is_released = 0;
    signing->is_held_up = is_absent;
    if (is_absent) {
        queue->is_stalled |= stalls_consensus(signing);
        release_token(signing);
    }
    vt_sign_queue_run(ctx);
}

static void sign(struct vt_job *job)
{
    struct vt_signing *s = VT_CONTAINER(job, struct vt_signing, job);

    s->status = vt_signer_sign(s->ctx->args.signer, &s->request, s->output,
                               &s->output_len, &s->err);
}

static void on_signed(struct vt_job *job)
{
    struct vt_signing *s = VT_CONTAINER(job, struct vt_signing, job);
    struct vt_ctx *ctx = s->ctx;
    struct vt_sign_queue *queue = &ctx->signing;

    queue->running = NULL;
    if (s->status == VT_E_IO && s->fn != NULL) {
        vt_list_insert(&queue->waiting, &s->list); /* It keeps its turn. */
        queue->count++;
        queue->retry_ns = vt_ctx_now(ctx) + RETRY_NS;
        set_signer_absent(queue, 1);
        vt_ctx_dirty(ctx);
        return;
    }
    if (s->is_held_up && s->status != VT_E_IO) {
        set_signer_absent(queue, 0);
    }
    if (s->status != VT_OK && s->fn != NULL) {
        VT_CTX_LOG(ctx, VT_LOG_WARN, "a signature was refused: %s",
                   s->err.text);
    }
    answer(s, s->status == VT_E_STATE ? VT_E_DENIED : s->status);
    vt_sign_queue_run(ctx);
}

void vt_sign_queue_run(struct vt_ctx *ctx)
{
    struct vt_sign_queue *queue = &ctx->signing;
    struct vt_signing *s;

    if (vt_sign_queue_deadline(ctx) == UINT64_MAX || !vt_ctx_works(ctx) ||
        vt_ctx_now(ctx) < queue->retry_ns) {
        return;
    }
    s = VT_CONTAINER(queue->waiting.next, struct vt_signing, list);
    if (vt_ctx_run(ctx, VT_LANE_SIGNER, &s->job, VT_STAGE_CONSENSUS, sign,
                   on_signed) != VT_OK) {
        queue->retry_ns = vt_ctx_now(ctx) + RETRY_NS;
        return;
    }
    take_out(s);
    queue->running = s;
    queue->retry_ns = 0;
}

uint64_t vt_sign_queue_deadline(const struct vt_ctx *ctx)
{
    return ctx->signing.count == 0 || ctx->signing.running != NULL
               ? UINT64_MAX
               : ctx->signing.retry_ns;
}

void vt_sign_queue_cancel(struct vt_ctx *ctx, const void *owner)
{
    struct vt_sign_queue *queue = &ctx->signing;

    if (queue->running != NULL &&
        (owner == NULL || queue->running->owner == owner)) {
        queue->running->fn = NULL;
    }
    if (queue->count == 0) {
        queue->is_stalled = stalls_consensus(queue->running);
        return;
    }
    VT_LIST_FOR_SAFE (item, next, &queue->waiting) {
        struct vt_signing *s = VT_CONTAINER(item, struct vt_signing, list);

        if (owner == NULL || s->owner == owner) {
            take_out(s);
            vt_free(s);
        }
    }
    set_signer_absent(queue, is_signer_absent(queue));
}
