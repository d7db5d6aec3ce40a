/* SPDX-License-Identifier: Apache-2.0
 *
 * far.c - calls about chains that somebody else keeps: over the pool to whoever
 * asks him, and back.
 */
#include "api/far.h"

#include "api/show.h"
#include "base/alloc.h"
#include "base/bytes.h"
#include "base/status.h"
#include "modules/bank/bank.h"

#include <stdio.h>

#define CALL_MS 30000u /* several may be asked, one after the other */

/* ---- calls --------------------------------------------------------------- */

struct far_hop {
    struct vt_hop hop;
    const char *method; /* of the table of methods */
    struct vt_json *params;
    struct vt_far_answer answer;
    int needs_open; /* see vt_caller_needs_open */
    vt_status policy;
};

/* Returns as policy in struct vt_far. Thread: pool. */
static vt_status refresh_policy(struct vt_api_chain *chain)
{
    const vt_status policy = chain->far->policy(chain->far_ctx);

    if (policy != VT_E_IO) {
        chain->far_is_open = policy == VT_OK;
    }
    return policy;
}

static struct far_hop *far_of(struct vt_hop *hop)
{
    return VT_CONTAINER(hop, struct far_hop, hop);
}

static int ask_far(struct vt_hop *hop)
{
    struct far_hop *f = far_of(hop);
    const struct vt_api_chain *chain = hop->chain;

    chain->far->call(chain->far_ctx, f->method, f->params, &f->answer);
    /* Asked afterwards, so that the policy is not older than the answer. */
    f->policy = f->needs_open ? refresh_policy(hop->chain) : VT_OK;
    return 1;
}

static void tell_far(struct vt_hop *hop)
{
    const struct vt_far_answer *a = &far_of(hop)->answer;
    struct vt_json_maker m;

    if (far_of(hop)->policy == VT_E_DENIED) {
        vt_call_fail_no_chain(hop->call, hop->chain->name);
        return;
    }
    if (far_of(hop)->policy != VT_OK) {
        vt_call_fail(hop->call, VT_RPC_BUSY,
                     "no data node confirms that the chain is open");
        return;
    }
    if (a->result != NULL) {
        vt_call_begin(hop->call, &m);
        vt_json_put(&m, "result", a->result);
        vt_call_end(hop->call, &m);
        return;
    }
    vt_call_begin_fail(hop->call, &m, (enum vt_rpc_code)a->code, a->message);
    for (size_t i = 0; i < vt_json_count(a->data); i++) {
        const char *key = NULL;
        const struct vt_json *value = vt_json_member(a->data, i, &key);

        vt_json_put(&m, key, value);
    }
    vt_call_end_fail(hop->call, &m);
}

static void free_far(struct vt_hop *hop)
{
    struct far_hop *f = far_of(hop);

    vt_json_free(f->params);
    vt_json_free(f->answer.result);
    vt_json_free(f->answer.data);
    vt_free(f);
}

void vt_rpc_far(struct vt_call *call, const struct vt_args *args)
{
    struct far_hop *f = vt_alloc(sizeof *f);
    uint32_t wait_ms = (uint32_t)args->timeout_ms + CALL_MS;

    if (f == NULL) {
        vt_call_fail(call, VT_RPC_INTERNAL, "no memory for a question");
        return;
    }
    f->method = args->method->name;
    f->needs_open =
        vt_caller_needs_open(&call->batch->caller, args->chain->name);
    f->params = vt_json_hold(args->json);
    f->hop.ask = ask_far;
    f->hop.tell = tell_far;
    f->hop.free = free_far;
    vt_call_send(call, &f->hop, args->chain, wait_ms);
}

/* ---- the chain ----------------------------------------------------------- */

vt_status vt_api_add_far(struct vt_api *api, const struct vt_far_args *args,
                         const struct vt_hash *chain_id)
{
    struct vt_api_chain *chain = NULL;
    vt_status status = vt_api_chain_new(api, args->name, &chain);

    if (status != VT_OK) {
        return status;
    }
    chain->rules = args->rules;
    chain->config = args->config;
    chain->id = *chain_id;
    chain->far = args->table;
    chain->far_ctx = args->ctx;
    chain->far_pool = args->pool;
    vt_api_chain_add(api, chain);
    return VT_OK;
}

void vt_api_look_far(struct vt_api_chain *chain)
{
    struct vt_chain_status status;
    struct vt_err err = VT_ERR_INIT;
    vt_status known = chain->far->status(chain->far_ctx, &status, &err);

    if (chain->api->auth.is_exposed) {
        (void)refresh_policy(chain);
    }
    (void)pthread_mutex_lock(&chain->lock);
    (void)snprintf(chain->far_trouble, sizeof chain->far_trouble, "%s",
                   err.text);
    if (known == VT_OK) {
        chain->snap.status = status;
        chain->snap.taken_ns = vt_clock_mono_ns();
    }
    (void)pthread_mutex_unlock(&chain->lock);
}

/* ---- forms --------------------------------------------------------------- */

/* As much of a chain as showing needs. */
static struct vt_api_chain shown(const struct vt_far_forms *forms)
{
    struct vt_api_chain chain = {.config = forms->config,
                                 .rules = forms->rules};

    return chain;
}

void vt_far_put_tx(struct vt_json_maker *m, const char *key,
                   const struct vt_far_forms *forms, const struct vt_tx *tx)
{
    struct vt_api_chain chain = shown(forms);

    vt_show_tx(m, key, &chain, NULL, tx);
}

void vt_far_put_receipt(struct vt_json_maker *m,
                        const struct vt_far_forms *forms,
                        const struct vt_receipt *receipt)
{
    struct vt_api_chain chain = shown(forms);

    vt_show_receipt(m, &chain, receipt);
}

void vt_far_put_asset(struct vt_json_maker *m, const struct vt_far_forms *forms,
                      const struct vt_hash *id, const struct vt_asset *asset)
{
    struct vt_api_chain chain = shown(forms);

    vt_show_asset(m, &chain, id, asset);
}

void vt_far_put_header(struct vt_json_maker *m,
                       const struct vt_far_forms *forms,
                       const struct vt_header *header, const struct vt_hash *id)
{
    struct vt_api_chain chain = shown(forms);

    vt_show_header(m, &chain, header, id);
}
