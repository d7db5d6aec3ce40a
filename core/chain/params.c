/* SPDX-License-Identifier: Apache-2.0
 *
 * params.c - what the configuration says and what the loaded plugins are, as
 * one text.
 */
#include "chain/params.h"

#include "base/bytes.h"
#include "modules/governance/recovery.h"
#include "plugin/fault_model.h"

#include <inttypes.h>

#define GAS_TABLE_MAX 65536u

/* What the same code costs must be the same everywhere. */
static vt_status put_machine(const struct vt_machine *m, uint32_t number,
                             struct vt_buf *out)
{
    struct vt_buf prices = VT_BUF_INIT(GAS_TABLE_MAX);
    struct vt_sink sink;
    struct vt_hash hash;
    char hex[65];
    vt_status status;

    vt_buf_sink(&prices, &sink);
    status = m->stable != NULL ? m->stable->gas_table(m->vm, m->revision, &sink)
                               : m->table->gas_table(m->vm, m->revision, &sink);
    if (status == VT_OK) {
        vt_hash_bytes("VTC/gastable/1", prices.data, prices.len, &hash);
        vt_hex_encode(hash.b, sizeof hash.b, hex);
        status = vt_buf_printf(
            out, "plugin.engine.%" PRIu32 "=%s revision %" PRIu64 " gas %s\n",
            number, vt_machine_bytecode(m), m->revision, hex);
    }
    vt_buf_fini(&prices);
    return status;
}

vt_status vt_params_machines(const struct vt_params_args *args,
                             struct vt_buf *out)
{
    vt_status status = VT_OK;

    for (uint32_t i = 0; i < args->config->engine_count && status == VT_OK;
         i++) {
        status = put_machine(vt_machines_at(args->machines, i), i, out);
        if (status == VT_OK) {
            status = vt_options_consensus(args->machine_options[i], out);
        }
    }
    return status;
}

void vt_params_schemes(const struct vt_params_args *args, uint32_t first,
                       struct vt_buf *out)
{
    for (uint32_t i = first; i < args->config->scheme_count; i++) {
        (void)vt_buf_printf(out, "plugin.signature.%u=%s %s\n", i,
                            args->schemes[i]->scheme,
                            args->schemes[i]->ruleset);
    }
}

void vt_params_quorum(const struct vt_chain_config *config,
                      const struct vt_consensus *table, struct vt_buf *out)
{
    if (config->parent[0] != '\0' &&
        config->rule_version >= VT_RULES_SUCCESSIONS) {
        (void)vt_buf_printf(out, "plugin.quorum=%s\n",
                            vt_quorum_name(vt_attestation_quorum(table)));
    }
}

vt_status vt_params_text(const struct vt_params_args *args, struct vt_buf *out)
{
    struct vt_buf extra = VT_BUF_INIT(VT_PARAMS_MAX);
    vt_status status;

    (void)vt_buf_printf(&extra, "plugin.consensus=%s protocol %u\n",
                        args->consensus->desc.id,
                        args->consensus->desc.protocol);
    vt_params_quorum(args->config, args->consensus->consensus, &extra);
    vt_params_schemes(args, 0, &extra);
    status = vt_params_machines(args, &extra);
    if (status == VT_OK) {
        status = vt_options_consensus(args->consensus_options, &extra);
    }
    if (status == VT_OK) {
        status =
            vt_chain_config_canonical(args->config, vt_buf_view(&extra), out);
    }
    vt_buf_fini(&extra);
    return status;
}

void vt_params_hash(struct vt_view text, struct vt_hash *out)
{
    vt_hash_bytes("VTC/params/1", text.ptr, text.len, out);
}
