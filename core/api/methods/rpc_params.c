/* SPDX-License-Identifier: Apache-2.0
 *
 * rpc_params.c - chain.params and chain.genesis: the parameters in force, a
 * pending change, and the parameters with which the chain began.
 */
#include "api/methods.h"

#include "chain/params.h"
#include "config/governed.h"
#include "modules/governance/governance.h"

#include <stdio.h>

struct listing {
    struct vt_json_maker *m;
    uint32_t rule_version;
};

static vt_status put_row(void *ctx, const char *section, const char *key,
                         const char *value, const char *where,
                         struct vt_err *err)
{
    const struct listing *listing = ctx;
    struct vt_json_maker *m = listing->m;
    char name[256];

    (void)where;
    (void)err;
    (void)snprintf(name, sizeof name, "%s.%s", section, key);
    vt_json_open_object(m, NULL);
    vt_json_put_text(m, "name", name);
    vt_json_put_text(m, "value", value);
    vt_json_put_bool(m, "governed",
                     vt_is_governed(listing->rule_version, section, key));
    vt_json_close(m);
    return VT_OK;
}

static void put_pending(struct vt_json_maker *m, const struct vt_state *state)
{
    struct vt_tx_switch p;
    struct vt_switch sw;

    if (vt_switch_get(state, &sw) != VT_OK ||
        vt_tx_switch_decode(sw.spec, &p) != VT_OK ||
        vt_amendment_version(&p) == 0) {
        vt_json_put_null(m, "pending");
        return;
    }
    vt_json_open_object(m, "pending");
    vt_json_put_text(
        m, "phase", vt_field_value_name(&vt_switch_record.fields[0], sw.phase));
    vt_show_u64(m, "at", sw.at);
    vt_json_open_array(m, "changes");
    (void)vt_ini_read_text(
        "", (const char *)p.options.ptr, p.options.len, put_row,
        &(struct listing){m, vt_amendment_version(&p)}, NULL);
    vt_json_close(m);
    vt_json_close(m);
}

void vt_rpc_chain_params(struct vt_call *call, struct vt_args *args)
{
    const struct vt_chain_status *status = &args->snap->status;
    struct vt_json_maker m;

    vt_call_begin_object(call, &m);
    vt_json_put_u64(&m, "rules", vt_rules_version(status->rules));
    vt_json_put_u64(&m, "rules_supported", VT_RULES_NEWEST);
    vt_show_u64(&m, "epoch", status->epoch);
    vt_json_open_array(&m, "parameters");
    vt_governed_list(status->config, put_row,
                     &(struct listing){&m, vt_rules_version(status->rules)});
    vt_json_close(&m);
    put_pending(&m, args->snap->state);
    vt_call_end(call, &m);
}

struct genesis_hop {
    struct vt_hop hop;
    struct vt_buf text;
};

static int ask_genesis(struct vt_hop *hop)
{
    const struct vt_view text = vt_chain_genesis_params(hop->chain->chain);

    (void)vt_buf_put(&((struct genesis_hop *)hop)->text, text.ptr, text.len);
    return 1;
}

static void tell_genesis(struct vt_hop *hop)
{
    const struct vt_buf *text = &((struct genesis_hop *)hop)->text;
    struct vt_json_maker m;

    if (text->failed != VT_OK) {
        vt_call_fail(hop->call, VT_RPC_BUSY, "out of memory; try again");
        return;
    }
    vt_call_begin_object(hop->call, &m);
    vt_json_put_hex(&m, "parameters", vt_buf_view(text));
    vt_call_end(hop->call, &m);
}

static void free_genesis(struct vt_hop *hop)
{
    vt_buf_fini(&((struct genesis_hop *)hop)->text);
}

void vt_rpc_chain_genesis(struct vt_call *call, struct vt_args *args)
{
    struct genesis_hop job = {.hop = {.ask = ask_genesis,
                                      .tell = tell_genesis,
                                      .release = free_genesis},
                              .text = VT_BUF_INIT(VT_PARAMS_MAX)};

    vt_call_send(call, args->chain, &job.hop, sizeof job);
}
