/* SPDX-License-Identifier: Apache-2.0
 *
 * setup.c - from a chain's INI to its rules and plugins.
 */
#include "chain/setup.h"

#include "base/alloc.h"
#include "base/log.h"
#include "base/status.h"
#include "chain/genesis.h"
#include "chain/params.h"
#include "chain/plugin_names.h"
#include "ledger/request.h"

#include <stdio.h>
#include <string.h>

#define MIB (UINT64_C(1) << 20)

vt_status vt_setup_options(const struct vt_setup *setup,
                           enum vt_plugin_kind kind, const char *stem,
                           const struct vt_module *module,
                           struct vt_options **out, struct vt_err *err)
{
    char section[96];

    (void)snprintf(section, sizeof section, "%s.%s", vt_plugin_kind_name(kind),
                   stem);
    return vt_chain_config_options(setup->config, section, module->desc.keys,
                                   out, err);
}

/* Consensus messages have no room for large keys or signatures. */
static vt_status check_vote_scheme(const char *stem,
                                   const struct vt_signature *scheme,
                                   struct vt_err *err)
{
    return vt_tx_sizes_are_large(scheme->pk_len, scheme->sig_max)
               ? vt_err_set(err, VT_E_INVALID,
                            "[chain] signatures: the first scheme signs votes, "
                            "and the keys or signatures of %s are too large "
                            "for that; list another scheme first",
                            stem)
               : VT_OK;
}

static vt_status load_schemes(struct vt_setup *s, uint32_t first,
                              struct vt_err *err)
{
    vt_status status = VT_OK;

    for (uint32_t i = first; i < s->config->scheme_count && status == VT_OK;
         i++) {
        const struct vt_module *module = NULL;
        struct vt_options *options = NULL;
        const char *stem = s->config->schemes[i];

        status = vt_registry_load(s->parts_args.registry, stem,
                                  VT_KIND_SIGNATURE, &module, err);
        if (status == VT_OK && i == 0) {
            status = check_vote_scheme(stem, module->signature, err);
        }
        if (status == VT_OK && !s->defers_pins) {
            status = vt_setup_permits(s->config, module, err);
        }
        if (status == VT_OK) {
            status = vt_setup_options(s, VT_KIND_SIGNATURE, stem, module,
                                      &options, err);
            vt_options_free(options);
        }
        if (status == VT_OK) {
            s->schemes.scheme[i] = module->signature;
            s->schemes.count = i + 1;
        }
    }
    return status;
}

static vt_status make_parts(void *ctx, const char *engine, struct vt_view text,
                            struct vt_parts **out, struct vt_err *err)
{
    const struct vt_setup *s = ctx;

    return vt_parts_new(&s->parts_args, engine, text, out, err);
}

static vt_status amend(void *ctx, const struct vt_chain_config *config,
                       const struct vt_rules *rules,
                       const struct vt_tx_switch *amendment,
                       struct vt_setup **out, struct vt_err *err)
{
    const struct vt_setup *s = ctx;

    return vt_setup_amend(&s->parts_args, config, rules, amendment, out, err);
}

static vt_status load_consensus(struct vt_setup *s, struct vt_err *err)
{
    const char *stem = s->config->consensus;
    const struct vt_module *module = NULL;
    struct vt_options *options = NULL;
    vt_status status = vt_parts_load(&s->parts_args, stem, &module, err);

    if (status == VT_OK && !s->defers_pins) {
        status = vt_setup_permits(s->config, module, err);
    }
    if (status == VT_OK) {
        status =
            vt_setup_options(s, VT_KIND_CONSENSUS, stem, module, &options, err);
    }
    if (status != VT_OK) {
        vt_parts_unload(module);
        return status;
    }
    return vt_parts_of(&s->parts_args, module, options, &s->parts, err);
}

static void set_isolation(struct vt_setup *s)
{
    const struct vt_chain_config *c = s->config;

    if (c->is_isolated) {
        s->isolation.memory_max_bytes = c->isolation_memory_bytes;
        s->isolation.step_max_ns = c->isolation_timeout_ns;
        s->isolation.schemes = (const char *const *)c->schemes;
        s->isolation.scheme_count = c->scheme_count;
        s->isolation.accepts_version_3 = s->schemes.accepts_version_3;
        s->parts_args.isolation = &s->isolation;
    }
}

vt_status vt_setup_load_schemes(struct vt_setup *s, uint32_t first,
                                struct vt_err *err)
{
    s->parts_args.schemes = &s->schemes;
    s->maker = (struct vt_parts_maker){make_parts, amend, s,
                                       s->parts_args.registry, s->defers_pins};
    s->schemes.accepts_version_3 =
        s->config->rule_version >= VT_RULES_REQUEST_IDS;
    set_isolation(s);
    return load_schemes(s, first, err);
}

static vt_status make_canonical(struct vt_setup *s, const char *path,
                                struct vt_err *err)
{
    const struct vt_options *options[VT_ENGINES_MAX];
    struct vt_params_args args = {.config = s->config,
                                  .consensus = s->parts->module,
                                  .consensus_options = s->parts->options,
                                  .schemes = s->schemes.scheme,
                                  .machines = s->machines,
                                  .machine_options = options};
    vt_status status;

    for (uint32_t i = 0; i < VT_ENGINES_MAX; i++) {
        options[i] = s->machine[i].options;
    }
    status = vt_params_text(&args, &s->canonical);

    return status == VT_OK
               ? status
               : vt_err_set(err, status, "%s: the parameters are too long",
                            path);
}

/* Scales down the sizes that the file leaves at their defaults, by the factor
 * that would fit all three into the budget. The least is 1 MiB, so that the
 * mempool still takes the largest transaction. */
static void fit_memory(struct vt_chain_config *config, uint64_t budget)
{
    const struct {
        const char *section, *key;
        uint64_t *bytes;
    } sizes[] = {{"chain", "mempool_bytes", &config->mempool_max_bytes},
                 {"chain", "state_cache", &config->state_cache_bytes},
                 {"contracts", "cache", &config->code_cache_bytes}};
    const uint64_t total_mib = config->mempool_max_bytes / MIB +
                               config->state_cache_bytes / MIB +
                               config->code_cache_bytes / MIB;

    if (budget == 0 || budget / MIB >= total_mib) {
        return;
    }
    for (size_t i = 0; i < sizeof sizes / sizeof sizes[0]; i++) {
        if (vt_sections_row(&config->sections, sizes[i].section,
                            sizes[i].key) == NULL) {
            uint64_t mib = *sizes[i].bytes / MIB * (budget / MIB) / total_mib;

            mib = mib > 0 ? mib : 1;
            *sizes[i].bytes = mib * MIB;
            vt_log("chain", VT_LOG_INFO,
                   "%s: [%s] %s is %u MiB, to fit the memory limit",
                   config->name, sizes[i].section, sizes[i].key, (unsigned)mib);
        }
    }
}

static vt_status load(struct vt_setup *s, const struct vt_setup_args *args,
                      struct vt_err *err)
{
    vt_status status =
        args->config_text.len == 0
            ? vt_chain_config_load(args->config_path, &s->config, err)
            : vt_chain_config_load_text(args->config_path,
                                        (const char *)args->config_text.ptr,
                                        args->config_text.len, &s->config, err);

    if (status == VT_OK) {
        vt_chain_name_plugins(s->config, args->registry);
        fit_memory(s->config, args->memory_bytes);
        s->parts_args.chain_name = s->config->name;
        status = vt_rules_new(s->config, &s->rules, err);
    }
    if (status == VT_OK) {
        status = vt_setup_load_schemes(s, 0, err);
    }
    if (status == VT_OK) {
        status = vt_setup_load_machines(s, err);
    }
    if (status == VT_OK) {
        status = load_consensus(s, err);
    }
    if (status == VT_OK && args->recoveries != NULL &&
        args->recoveries[0] != '\0') {
        status = vt_recoveries_load(args->recoveries, &s->recoveries, err);
    }
    return status == VT_OK ? make_canonical(s, args->config_path, err) : status;
}

vt_status vt_setup_new(const struct vt_setup_args *args, struct vt_setup **out,
                       struct vt_err *err)
{
    struct vt_setup *s = vt_alloc(sizeof *s);
    vt_status status;

    *out = NULL;
    if (s == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for a chain");
    }
    s->parts_args.registry = args->registry;
    s->parts_args.host_name = args->host_name;
    s->parts_args.mono_ns = args->mono_ns;
    s->parts_args.wall_ms = args->wall_ms;
    s->defers_pins = args->defers_pins;
    vt_buf_init(&s->canonical, VT_PARAMS_MAX);
    status = load(s, args, err);
    if (status == VT_OK && args->name != NULL &&
        strcmp(s->config->name, args->name) != 0) {
        status = vt_err_set(err, VT_E_INVALID,
                            "%s: the chain is called '%s' there but '%s' in "
                            "[chains] of the node: use one name",
                            args->config_path, s->config->name, args->name);
    }
    if (status != VT_OK) {
        vt_setup_free(s);
        return status;
    }
    *out = s;
    return VT_OK;
}

vt_status vt_setup_check_keys(const struct vt_setup *setup, struct vt_err *err)
{
    const struct vt_chain_config *config = setup->config;
    const struct vt_signature *scheme = setup->schemes.scheme[0];

    for (size_t i = 0; scheme != NULL && i < config->validator_count; i++) {
        const struct vt_validator_entry *v = &config->validators[i];
        struct vt_err why = VT_ERR_INIT;
        uint32_t verdict = VT_BAD;

        (void)vt_err_set(&why, VT_E_INVALID,
                         "%s: [validators] '%s' has no public key of scheme "
                         "%s: take it from `vtchain key show`",
                         config->path, v->name, config->schemes[0]);
        if (v->pk_len != scheme->pk_len) {
            return vt_err_set(err, why.code, "%s", why.text);
        }
        if (scheme->pk_check(vt_view_of(v->pk, v->pk_len), &verdict) != VT_OK ||
            verdict != VT_GOOD) {
            vt_log("node", VT_LOG_WARN, "%s", why.text);
        }
    }
    return VT_OK;
}

struct vt_chain_args vt_setup_chain_args(const struct vt_setup *s)
{
    return (struct vt_chain_args){.config = s->config,
                                  .rules = s->rules,
                                  .recoveries = s->recoveries,
                                  .parts = s->parts,
                                  .maker = &s->maker,
                                  .schemes = &s->schemes,
                                  .canonical = vt_buf_view(&s->canonical)};
}

vt_status vt_setup_id(const struct vt_setup *s, struct vt_hash *chain,
                      struct vt_hash *params, struct vt_err *err)
{
    struct vt_block *genesis = NULL;
    struct vt_state *state = NULL;
    vt_status status;

    vt_params_hash(vt_buf_view(&s->canonical), params);
    status =
        vt_genesis_make(s->config, s->rules, params, &genesis, &state, err);
    if (status == VT_OK) {
        *chain = genesis->id;
        vt_block_unref(genesis);
        vt_state_unref(state);
    }
    return status;
}

void vt_setup_free(struct vt_setup *s)
{
    if (s != NULL) {
        vt_recoveries_free(s->recoveries);
        vt_parts_free(s->parts);
        vt_buf_fini(&s->canonical);
        vt_rules_free(s->rules);
        vt_setup_free_machines(s);
        vt_chain_config_free(s->config);
        vt_free(s);
    }
}
