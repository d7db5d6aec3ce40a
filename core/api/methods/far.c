/* SPDX-License-Identifier: Apache-2.0
 *
 * far.c - calls about chains that somebody else keeps: over the pool to whoever
 * asks him, and back.
 */
#include "api/methods/far.h"

#include "api/methods.h"

#define CALL_MS 30000u /* several may be asked, one after the other */

struct far_hop {
    struct vt_hop hop;
    const char *method; /* of the table of methods */
    struct vt_json *params;
    struct vt_far_answer answer;
    int is_submission;
    int needs_open; /* see vt_caller_needs_open */
    vt_status policy;
};

static int ask_far(struct vt_hop *hop)
{
    struct far_hop *f = (struct far_hop *)hop;
    const struct vt_api_chain *chain = hop->chain;

    chain->far->call(chain->far_ctx, f->method, f->params, &f->answer);
    /* Asked afterwards, so that the policy is not older than the answer. */
    f->policy = f->needs_open ? vt_api_refresh_policy(hop->chain) : VT_OK;
    return 1;
}

/* The caller may not read the answer, but any other error would tell it that
 * no node has the transaction. */
static void withhold_outcome(struct vt_call *call)
{
    struct vt_json_maker m;

    vt_call_begin_fail(call, &m, VT_RPC_TIME_OVER,
                       "the transaction was passed on, but no full node "
                       "confirms that you may read its outcome; ask again with "
                       "a token for this chain");
    vt_json_put_text(&m, "stage", "sent");
    vt_call_end(call, &m);
}

static void tell_far(struct vt_hop *hop)
{
    const struct far_hop *f = (struct far_hop *)hop;
    const struct vt_far_answer *a = &f->answer;
    struct vt_json_maker m;

    /* After "busy", no node has the transaction. */
    if (f->policy != VT_OK && f->is_submission &&
        (a->result != NULL || a->code != VT_RPC_BUSY)) {
        withhold_outcome(hop->call);
        return;
    }
    if (f->policy == VT_E_DENIED) {
        vt_call_fail_no_chain(hop->call, hop->chain->name);
        return;
    }
    if (f->policy != VT_OK) {
        vt_call_fail(hop->call, VT_RPC_BUSY,
                     "no full node confirms that the chain's read access "
                     "policy is open");
        return;
    }
    if (a->result != NULL && a->is_stale) {
        vt_call_begin_fail(hop->call, &m, VT_RPC_BUSY,
                           "the newest block has changed this, and no block "
                           "proves that yet; ask again after the next block");
        vt_json_put(&m, "stale_result", a->result);
        vt_call_end(hop->call, &m);
        return;
    }
    if (a->result != NULL) {
        vt_call_begin(hop->call, &m);
        vt_json_put(&m, "result", a->result);
        vt_call_end(hop->call, &m);
        return;
    }
    vt_call_begin_fail(hop->call, &m, (enum vt_rpc_code)a->code, a->message);
    vt_json_put_members(&m, a->data);
    vt_call_end(hop->call, &m);
}

static void free_far(struct vt_hop *hop)
{
    struct far_hop *f = (struct far_hop *)hop;

    vt_json_free(f->params);
    vt_json_free(f->answer.result);
    vt_json_free(f->answer.data);
}

void vt_rpc_far(struct vt_call *call, const struct vt_args *args)
{
    struct far_hop job = {
        .hop = {.ask = ask_far, .tell = tell_far, .release = free_far},
        .method = args->method->name,
        .params = vt_json_hold(args->json),
        .is_submission = args->method->fn == vt_rpc_tx_submit,
        .needs_open =
            vt_caller_needs_open(&call->batch->caller, args->chain->name)};

    if (args->has_height && (args->method->fn == vt_rpc_account_get ||
                             args->method->fn == vt_rpc_balance_get)) {
        free_far(&job.hop);
        vt_call_fail(call, VT_RPC_ELSEWHERE,
                     "a light node answers only about the newest state; ask a "
                     "full node about a past height");
        return;
    }
    call->timeout_ms = (uint32_t)args->timeout_ms + CALL_MS;
    vt_call_send(call, args->chain, &job.hop, sizeof job);
}
