/* SPDX-License-Identifier: Apache-2.0
 *
 * rules.c - from a chain's configuration to numbers, and the first state.
 */
#include "ledger/rules.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/status.h"
#include "ledger/internal.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define NS_PER_YEAR UINT64_C(31557600000000000) /* 365.25 days */

static vt_status parse_amount(const char *what, const char *text,
                              uint32_t decimals, struct vt_amount *out,
                              struct vt_err *err)
{
    vt_status status = vt_amount_parse(text, decimals, out, err);

    if (status != VT_OK) {
        (void)vt_err_wrap(err, "%s", what);
    }
    return status;
}

static vt_status read_version(const struct vt_chain_config *config,
                              struct vt_rules *r, struct vt_err *err)
{
    const struct vt_options *options =
        vt_sections_find(&config->sections, "chain");
    const uint32_t index = (uint32_t)vt_options_index(options, "rules");

    r->version = (uint32_t)vt_options_u64(options, index);
    if (r->version > VT_RULES_NEWEST) {
        return vt_err_set(err, VT_E_UNSUPPORTED,
                          "%s: this release has rule versions 1 to %u; install "
                          "a release with rule version %u",
                          vt_options_origin(options, index), VT_RULES_NEWEST,
                          r->version);
    }
    return VT_OK;
}

static vt_status read_economy(const struct vt_chain_config *config,
                              struct vt_rules *r, struct vt_err *err)
{
    vt_status status;

    (void)snprintf(r->token_name, sizeof r->token_name, "%s",
                   config->token_name);
    (void)snprintf(r->gas_name, sizeof r->gas_name, "%s", config->gas_name);
    if (strcmp(r->token_name, r->gas_name) == 0) {
        return vt_err_set(err, VT_E_INVALID,
                          "[economy] token and gas are both called %s: give "
                          "one of them another name",
                          r->token_name);
    }
    r->token_decimals = config->token_decimals;
    r->gas_decimals = config->gas_decimals;
    r->burn_rate = config->burn_ppm_x10;
    r->genesis_time_ms = config->genesis_time_ms;
    r->is_subchain = config->parent[0] != '\0';
    (void)snprintf(r->chain_name, sizeof r->chain_name, "%s", config->name);
    (void)snprintf(r->parent_name, sizeof r->parent_name, "%s", config->parent);
    r->interval_ns = config->block_interval_ns;
    r->fee_min = vt_amount_u64(config->fee_min);
    r->tx_max = config->tx_max_bytes;
    r->request_memory_ms = config->request_memory_ns / 1000000;
    r->forgets_request_keys = config->forgets_request_keys != 0;
    r->gas_price = config->gas_price;
    r->block_gas = config->block_gas;
    status = parse_amount("[economy] token_supply", config->token_supply,
                          r->token_decimals, &r->token_supply, err);
    if (status == VT_OK) {
        status = parse_amount("[economy] burn_max", config->burn_max,
                              r->token_decimals, &r->burn_max, err);
    }
    if (status == VT_OK) {
        status = parse_amount("[economy] gas_supply", config->gas_supply,
                              r->gas_decimals, &r->gas_supply, err);
    }
    if (status == VT_OK) {
        /* 1000 years in nanoseconds do not fit into 64 bits */
        struct vt_amount slots;

        if (!vt_amount_mul_div(vt_amount_u64(NS_PER_YEAR),
                               config->emission_years, r->interval_ns,
                               &slots)) {
            return vt_err_set(err, VT_E_INVALID,
                              "[economy] emission_years is too large");
        }
        r->slots = slots.hi != 0 || slots.lo == 0 ? 1 : slots.lo;
    }
    return status;
}

static struct genesis_row *row_of(struct vt_rules *r,
                                  const struct vt_address *address)
{
    for (size_t i = 0; i < r->genesis_count; i++) {
        if (memcmp(&r->genesis[i].address, address, sizeof *address) == 0) {
            return &r->genesis[i];
        }
    }
    r->genesis[r->genesis_count].address = *address;
    return &r->genesis[r->genesis_count++];
}

static vt_status read_row(struct vt_rules *r,
                          const struct vt_genesis_entry *entry,
                          struct vt_err *err)
{
    int gas = strcmp(entry->asset, r->gas_name) == 0;
    struct vt_address address;
    struct vt_amount amount = {0, 0};
    struct genesis_row *row;
    struct vt_amount *sum;
    vt_status status = vt_address_parse(entry->address, &address, err);

    if (status == VT_OK && !gas && strcmp(entry->asset, r->token_name) != 0) {
        status = vt_err_set(err, VT_E_INVALID,
                            "asset %s is not known here: use %s or %s",
                            entry->asset, r->token_name, r->gas_name);
    }
    if (status == VT_OK) {
        status = vt_amount_parse(entry->amount,
                                 gas ? r->gas_decimals : r->token_decimals,
                                 &amount, err);
    }
    if (status != VT_OK) {
        return vt_err_wrap(err, "%s", entry->where);
    }
    row = row_of(r, &address);
    sum = gas ? &row->gas : &row->token;
    if (!vt_amount_add(*sum, amount, sum)) {
        return vt_err_set(err, VT_E_INVALID, "%s: amounts overflow",
                          entry->where);
    }
    return VT_OK;
}

/* The whole token supply is handed out in genesis, or nothing of it; what of
 * the gas is not handed out is minted with the blocks. */
static vt_status check_sums(struct vt_rules *r, struct vt_err *err)
{
    struct vt_amount token = vt_amount_u64(0);
    struct vt_amount gas = vt_amount_u64(0);
    char have[64];
    char want[64];

    for (size_t i = 0; i < r->genesis_count; i++) {
        if (!vt_amount_add(token, r->genesis[i].token, &token) ||
            !vt_amount_add(gas, r->genesis[i].gas, &gas)) {
            return vt_err_set(err, VT_E_INVALID, "[genesis] sums overflow");
        }
    }
    if (r->genesis_count > 0 && vt_amount_cmp(token, r->token_supply) != 0) {
        vt_amount_format(token, r->token_decimals, have);
        vt_amount_format(r->token_supply, r->token_decimals, want);
        return vt_err_set(err, VT_E_INVALID,
                          "[genesis] gives out %s %s, but [economy] "
                          "token_supply is %s: make them equal",
                          have, r->token_name, want);
    }
    if (!vt_amount_sub(r->gas_supply, gas, &r->gas_minted)) {
        return vt_err_set(err, VT_E_INVALID,
                          "[genesis] gives out more %s than gas_supply",
                          r->gas_name);
    }
    return VT_OK;
}

static vt_status read_people(const struct vt_people *from,
                             struct vt_address **out, uint32_t *out_count,
                             struct vt_err *err)
{
    *out = vt_alloc_array(from->count + 1, sizeof **out);
    if (*out == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for addresses");
    }
    for (size_t i = 0; i < from->count; i++) {
        if (vt_address_parse(from->rows[i].address, &(*out)[i], err) != VT_OK) {
            return vt_err_wrap(err, "%s", from->rows[i].where);
        }
    }
    *out_count = (uint32_t)from->count;
    return VT_OK;
}

static vt_status read_governors(const struct vt_chain_config *config,
                                struct vt_rules *r, struct vt_err *err)
{
    vt_status status =
        read_people(&config->governors, &r->governors, &r->governor_count, err);

    if (status == VT_OK) {
        status = read_people(&config->registrars, &r->registrars,
                             &r->registrar_count, err);
    }
    if (status != VT_OK) {
        return status;
    }
    r->approvals = (uint32_t)config->approvals;
    r->freeze = config->switch_freeze;
    if (r->approvals > r->governor_count) {
        return vt_err_set(err, VT_E_INVALID,
                          "[chain] approvals is %u, but there are %u "
                          "[governors]",
                          r->approvals, r->governor_count);
    }
    return VT_OK;
}

vt_status vt_rules_new(const struct vt_chain_config *config,
                       struct vt_rules **out, struct vt_err *err)
{
    struct vt_rules *r = vt_alloc(sizeof *r);
    vt_status status;

    *out = NULL;
    if (r == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for the chain's rules");
    }
    (void)snprintf(r->settlements, sizeof r->settlements, "%s",
                   config->settlement_list);
    vt_rules_read_schemes(r, config->scheme_list);
    r->genesis = vt_alloc_array(config->genesis_count + 1, sizeof *r->genesis);
    status = r->genesis == NULL
                 ? vt_err_set(err, VT_E_NOMEM, "no memory for genesis rows")
                 : read_version(config, r, err);
    if (status == VT_OK) {
        status = read_economy(config, r, err);
    }
    for (size_t i = 0; i < config->genesis_count && status == VT_OK; i++) {
        status = read_row(r, &config->genesis[i], err);
    }
    if (status == VT_OK) {
        status = check_sums(r, err);
    }
    if (status == VT_OK) {
        status = read_governors(config, r, err);
    }
    for (size_t i = 0; i < vt_ledger_module_count && status == VT_OK; i++) {
        if (vt_ledger_modules[i].configure != NULL) {
            status = vt_ledger_modules[i].configure(config, r, err);
        }
    }
    if (status != VT_OK) {
        vt_rules_free(r);
        return status;
    }
    *out = r;
    return VT_OK;
}

void vt_rules_swap(struct vt_rules *a, struct vt_rules *b)
{
    struct vt_rules old = *a;

    *a = *b;
    *b = old;
}

void vt_rules_free(struct vt_rules *rules)
{
    if (rules != NULL) {
        vt_free(rules->genesis);
        vt_free(rules->governors);
        vt_free(rules->registrars);
        vt_buf_fini(&rules->channel);
        vt_free(rules);
    }
}

vt_status vt_rules_genesis(const struct vt_rules *rules, struct vt_state **out,
                           struct vt_err *err)
{
    static const uint8_t seed[16];
    struct vt_state *empty = vt_state_new();
    vt_status status = VT_E_NOMEM;

    *out = NULL;
    if (empty != NULL) {
        struct vt_state_change *changes;
        struct vt_ledger_store store;
        size_t count;

        vt_store_init(&store, empty, seed);
        for (size_t i = 0; i < rules->genesis_count; i++) {
            struct vt_account account = {.token = rules->genesis[i].token,
                                         .gas = rules->genesis[i].gas};

            vt_account_save(&store, &rules->genesis[i].address, &account);
        }
        count = vt_store_changes(&store, VT_LEDGER_ASSET, &changes);
        status = store.failed != VT_OK ? store.failed
                                       : vt_state_update(empty, VT_LEDGER_ASSET,
                                                         changes, count, out);
        vt_store_fini(&store);
    }
    vt_state_unref(empty);
    return status == VT_OK
               ? VT_OK
               : vt_err_set(err, status, "no memory for the first state");
}

const char *vt_rules_asset_name(const struct vt_rules *rules, int gas)
{
    return gas ? rules->gas_name : rules->token_name;
}

uint32_t vt_rules_asset_decimals(const struct vt_rules *rules, int gas)
{
    return gas ? rules->gas_decimals : rules->token_decimals;
}

void vt_rules_run_on(struct vt_rules *rules, struct vt_machines *machines)
{
    rules->machines = machines;
}

const struct vt_machines *vt_rules_machines(const struct vt_rules *rules)
{
    return rules->machines;
}

uint64_t vt_rules_block_gas(const struct vt_rules *rules)
{
    return rules->block_gas;
}

uint64_t vt_rules_gas_price(const struct vt_rules *rules)
{
    return rules->gas_price;
}

uint32_t vt_rules_version(const struct vt_rules *rules)
{
    return rules->version;
}

struct vt_amount vt_rules_fee_min(const struct vt_rules *rules)
{
    return rules->fee_min;
}
