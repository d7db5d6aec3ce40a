/* SPDX-License-Identifier: Apache-2.0
 *
 * amend.c - the configuration, rules and plugins after an amendment.
 *
 * These checks see no state, so every node of one release agrees on them.
 */
#include "chain/setup.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/status.h"
#include "chain/params.h"
#include "chain/plugin_names.h"
#include "chain/terms.h"
#include "ledger/rules.h"
#include "modules/contracts/machines.h"
#include "modules/governance/amendment.h"

#include <inttypes.h>
#include <string.h>

#define TX_MAX_LEAST 4096u

static vt_status check_version(uint32_t before, uint32_t after,
                               struct vt_err *err)
{
    if (after > VT_RULES_NEWEST) {
        return vt_err_set(err, VT_E_UNSUPPORTED,
                          "this release has rule versions 1 to %u; install a "
                          "release with rule version %" PRIu32,
                          VT_RULES_NEWEST, after);
    }
    if (after < before) {
        return vt_err_set(err, VT_E_INVALID,
                          "the chain has rule version %" PRIu32
                          ", and a version cannot be lowered",
                          before);
    }
    return after >= VT_RULES_GOVERNED
               ? VT_OK
               : vt_err_set(err, VT_E_INVALID,
                            "parameters are fixed under rule version 1; run "
                            "`vtchain chain upgrade` first");
}

/* A chain keeps the sizes that it began with, even if they break these rules.
 */
static vt_status check_sizes(const struct vt_chain_config *before,
                             const struct vt_chain_config *after,
                             struct vt_err *err)
{
    if (after->tx_max_bytes < before->tx_max_bytes &&
        after->tx_max_bytes < TX_MAX_LEAST) {
        return vt_err_set(err, VT_E_INVALID,
                          "chain.tx_max must be at least %u bytes, or the "
                          "governors' own transactions may not fit",
                          TX_MAX_LEAST);
    }
    if (after->block_max_bytes < 2 * after->tx_max_bytes &&
        (after->block_max_bytes < before->block_max_bytes ||
         after->tx_max_bytes > before->tx_max_bytes)) {
        return vt_err_set(err, VT_E_INVALID,
                          "chain.block_max must be at least twice "
                          "chain.tx_max, which is %" PRIu64
                          " bytes, or large transactions would fit no block",
                          after->tx_max_bytes);
    }
    return VT_OK;
}

vt_status vt_switch_check_values(const struct vt_chain_config *config,
                                 struct vt_view payload, struct vt_err *err)
{
    struct vt_chain_config *after = nullptr;
    struct vt_tx_switch p;
    vt_status status;

    if (vt_tx_switch_decode(payload, &p) != VT_OK ||
        vt_amendment_version(&p) == 0) {
        return VT_OK;
    }
    status = vt_chain_config_amend(config, p.options, &after, err);
    if (status == VT_OK) {
        status = check_sizes(config, after, err);
    }
    vt_chain_config_free(after);
    return status;
}

static vt_status check_machines(const struct vt_machines *before,
                                const struct vt_machines *after,
                                struct vt_err *err)
{
    const struct vt_machine *m;

    for (uint32_t i = 0; (m = vt_machines_at(before, i)) != NULL; i++) {
        if (vt_machines_find(after, vt_view_str(vt_machine_bytecode(m))) ==
            NULL) {
            return vt_err_set(err, VT_E_INVALID,
                              "chain.engines must keep a virtual machine for "
                              "%s, or its contracts could never pay out again",
                              vt_machine_bytecode(m));
        }
    }
    return VT_OK;
}

/* Transactions select a scheme by its code, and contracts by its name. */
static vt_status check_distinct(const struct vt_setup *s, uint32_t added,
                                struct vt_err *err)
{
    const struct vt_signature *const *schemes = s->schemes.scheme;

    for (uint32_t i = 0; i < added; i++) {
        if (schemes[i]->code == schemes[added]->code ||
            strcmp(schemes[i]->scheme, schemes[added]->scheme) == 0) {
            return vt_err_set(err, VT_E_INVALID,
                              "chain.signatures: %s has the same scheme code "
                              "or name as %s; leave it out",
                              s->config->schemes[added], s->config->schemes[i]);
        }
    }
    return VT_OK;
}

static vt_status add_schemes(struct vt_setup *s,
                             const struct vt_chain_config *before,
                             struct vt_err *err)
{
    const struct vt_chain_config *after = s->config;
    vt_status status;

    for (uint32_t i = 0; i < before->scheme_count; i++) {
        if (i == after->scheme_count ||
            strcmp(before->schemes[i], after->schemes[i]) != 0) {
            return vt_err_set(
                err, VT_E_INVALID,
                "chain.signatures must begin with %s, because validators and "
                "accounts hold such keys; add new schemes at the end",
                before->scheme_list);
        }
    }
    status = vt_setup_load_schemes(s, before->scheme_count, err);
    for (uint32_t i = before->scheme_count;
         i < after->scheme_count && status == VT_OK; i++) {
        status = check_distinct(s, i, err);
    }
    return status;
}

/* The amendment itself does not say which plugins its names stand for. */
static vt_status describe_plugins(struct vt_setup *s, uint32_t first_scheme,
                                  struct vt_err *err)
{
    const struct vt_options *options[VT_ENGINES_MAX];
    const struct vt_params_args args = {.config = s->config,
                                        .schemes = s->schemes.scheme,
                                        .machines = s->machines,
                                        .machine_options = options};

    for (uint32_t i = 0; i < VT_ENGINES_MAX; i++) {
        options[i] = s->machine[i].options;
    }
    vt_buf_init(&s->canonical, VT_PARAMS_MAX);
    vt_params_schemes(&args, first_scheme, &s->canonical);
    if (s->machines != NULL) {
        (void)vt_options_consensus(
            vt_sections_find(&s->config->sections, "contracts"), &s->canonical);
    }
    return vt_params_machines(&args, &s->canonical) == VT_OK &&
                   s->canonical.failed == VT_OK
               ? VT_OK
               : vt_err_set(err, VT_E_LIMIT, "the parameters are too long");
}

/* An amendment can add or replace a row of an engine, but not remove one. */
static int has_same_machines(const struct vt_chain_config *before,
                             const struct vt_chain_config *after)
{
    static const char prefix[] = "engine.";
    int is_same = before->rule_version == after->rule_version &&
                  before->scheme_count == after->scheme_count &&
                  before->engine_count == after->engine_count;

    for (uint32_t i = 0; is_same && i < after->engine_count; i++) {
        is_same = strcmp(before->engines[i], after->engines[i]) == 0 &&
                  before->engine_revisions[i] == after->engine_revisions[i];
    }
    for (const struct vt_config_row *row = after->sections.rows;
         is_same && row != NULL; row = row->next) {
        if (strncmp(row->section, prefix, sizeof prefix - 1) == 0) {
            const struct vt_config_row *old =
                vt_sections_row(&before->sections, row->section, row->key);

            is_same = old != NULL && strcmp(old->value, row->value) == 0;
        }
    }
    return is_same;
}

/* Every epoch stays in memory for replays. So that its machines need not, it
 * goes on with those of the epoch before, and with their loaded code. */
static void reuse_machines(struct vt_setup *s, const struct vt_rules *before)
{
    vt_setup_free_machines(s);
    memset(s->machine, 0, sizeof s->machine);
    s->machines = NULL;
    vt_rules_run_on(s->rules, before->machines);
}

static vt_status load(struct vt_setup *s, const struct vt_chain_config *config,
                      const struct vt_rules *rules, struct vt_view text,
                      struct vt_err *err)
{
    vt_status status = vt_chain_config_amend(config, text, &s->config, err);

    if (status == VT_OK) {
        vt_chain_name_plugins(s->config, s->parts_args.registry);
        status = check_sizes(config, s->config, err);
    }
    if (status == VT_OK) {
        status = vt_rules_new(s->config, &s->rules, err);
    }
    if (status == VT_OK) {
        status = add_schemes(s, config, err);
    }
    if (status == VT_OK) {
        status = vt_setup_load_machines(s, err);
    }
    if (status == VT_OK) {
        status = check_machines(rules->machines, s->machines, err);
    }
    if (status == VT_OK) {
        status = describe_plugins(s, config->scheme_count, err);
    }
    if (status == VT_OK && has_same_machines(config, s->config)) {
        reuse_machines(s, rules);
    }
    return status;
}

vt_status vt_setup_amend(const struct vt_parts_args *args,
                         const struct vt_chain_config *config,
                         const struct vt_rules *rules,
                         const struct vt_tx_switch *amendment,
                         struct vt_setup **out, struct vt_err *err)
{
    vt_status status =
        check_version(rules->version, vt_amendment_version(amendment), err);

    *out = status == VT_OK ? vt_alloc(sizeof **out) : NULL;
    if (*out == NULL) {
        return status != VT_OK
                   ? status
                   : vt_err_set(err, VT_E_NOMEM, "no memory for parameters");
    }
    (*out)->parts_args = *args;
    (*out)->defers_pins = 1;
    (*out)->schemes = *args->schemes;
    status = load(*out, config, rules, amendment->options, err);
    if (status != VT_OK) {
        vt_setup_free(*out);
        *out = NULL;
        return status;
    }
    (*out)->rules->is_pinned = vt_amendment_pins(amendment, rules->is_pinned);
    return VT_OK;
}
