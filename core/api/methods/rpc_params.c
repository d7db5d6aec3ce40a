/* SPDX-License-Identifier: Apache-2.0
 *
 * rpc_params.c - chain.params and chain.genesis: the parameters in force, a
 * pending change, and the parameters with which the chain began.
 */
#include "api/methods.h"

#include "api/methods/changes.h"
#include "chain/params.h"
#include "config/governed.h"
#include "config/option.h"
#include "modules/governance/governance.h"

#include <stdio.h>
#include <string.h>

struct listing {
    struct vt_json_maker *m;
    const struct vt_rules *rules;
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
    vt_show_parameter(m, listing->rules, name, value);
    vt_json_close(m);
    return VT_OK;
}

static void put_pending(struct vt_json_maker *m, const struct vt_rules *rules,
                        const struct vt_state *state)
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
        &(struct listing){m, rules, vt_amendment_version(&p)}, NULL);
    vt_json_close(m);
    vt_json_close(m);
}

/* Secrets and paths are the node's own business. */
static void put_consensus(struct vt_json_maker *m,
                          const struct vt_chain_status *status)
{
    const struct vt_options *options = status->engine_options;
    const struct vt_tab table = vt_options_table(options);

    vt_json_open_object(m, "consensus");
    vt_json_put_text(m, "plugin", status->engine_stem);
    vt_json_open_array(m, "options");
    for (uint32_t i = 0; i < table.count; i++) {
        const struct vt_key *key = VT_AT(struct vt_key, table, i);

        if ((key->flags & VT_KF_SECRET) == 0 && key->type != VT_T_PATH) {
            vt_json_open_object(m, NULL);
            vt_json_put_text(m, "name", key->name);
            vt_json_put_text(m, "value", vt_options_text(options, i));
            vt_json_put_bool(m, "is_default",
                             strcmp(vt_options_origin(options, i), "default") ==
                                 0);
            vt_json_close(m);
        }
    }
    vt_json_close(m);
    vt_json_close(m);
}

void vt_compute_chain_params(struct vt_answer *a, const struct vt_args *args)
{
    const struct vt_chain_status *status = &args->snap->status;
    struct vt_json_maker *m = &a->json;

    vt_json_put_u64(m, "rules", vt_rules_version(status->rules));
    vt_json_put_u64(m, "rules_supported", VT_RULES_NEWEST);
    vt_show_u64(m, "epoch", status->epoch);
    vt_json_open_array(m, "parameters");
    vt_governed_list(
        status->config, put_row,
        &(struct listing){m, status->rules, vt_rules_version(status->rules)});
    vt_json_close(m);
    if (status->engine_options != NULL) {
        put_consensus(m, status);
    }
    put_pending(m, status->rules, a->d.state);
}

void vt_compute_chain_genesis(struct vt_answer *a, const struct vt_args *args)
{
    vt_json_put_hex(&a->json, "parameters",
                    vt_chain_genesis_params(args->chain->chain));
}
