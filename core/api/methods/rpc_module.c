/* SPDX-License-Identifier: Apache-2.0
 *
 * rpc_module.c - the one handler of the queries that schemas declare.
 */
#include "api/methods/rpc_account.h"

#include "api/pruned.h"
#include "base/status.h"
#include "ledger/query.h"
#include "ledger/rules.h"

#include <inttypes.h>
#include <string.h>

/* A client takes a missing request id for a payment that was never made. */
static int may_miss_request(const struct vt_args *args,
                            const struct vt_state *state,
                            const struct vt_entry_key *key)
{
    union vt_any_record value;

    return strcmp(args->method->name, "ledger.request") == 0 &&
           args->chain->far == NULL && vt_chain_may_lag(args->chain->chain) &&
           vt_entry_get(state, key, &value) == VT_E_NOTFOUND;
}

static void answer(struct vt_call *call, const struct vt_args *args,
                   const struct vt_query *query, const struct vt_entry_key *key)
{
    uint64_t height = 0;
    struct vt_json_maker m;
    const struct vt_describe d = {
        .json = &m,
        .rules = args->chain->rules,
        .state = vt_api_choose_state(call, args->snap, args->proof, &height)};
    const struct vt_view after = vt_buf_view(&args->after);
    struct vt_hash place;

    if (d.state == NULL) {
        return;
    }
    if (may_miss_request(args, d.state, key)) {
        vt_call_fail_lagging(call, "request id");
        return;
    }
    vt_call_begin_object(call, &m);
    if (query->is_scan) {
        vt_query_scan(query, key, args->has_after ? &after : NULL, args->count,
                      &d);
    } else {
        vt_query_get(query, key, &d);
    }
    vt_show_state_root(&m, d.state, height);
    if (args->proof) {
        vt_entry_key_hash(key, &place);
        vt_show_state_proof(&m, args->snap, key->type->ledger, &place);
    }
    vt_call_end(call, &m);
}

void vt_rpc_module_query(struct vt_call *call, struct vt_args *args)
{
    const struct vt_query *query = vt_query_find(args->method->name);
    struct vt_err err = VT_ERR_INIT;
    struct vt_entry_key key;

    if (args->chain->rules->version < query->since) {
        vt_call_fail(call, VT_RPC_DENIED,
                     "%s needs rule version %" PRIu32 "; the governors can run "
                     "`vtchain chain upgrade %s`",
                     query->method, query->since, args->chain->name);
    } else if (vt_query_key(query, args->json, &key, &err) != VT_OK) {
        vt_call_fail_param(call, "", "see rpc.discover", err.text);
    } else {
        answer(call, args, query, &key);
    }
}
