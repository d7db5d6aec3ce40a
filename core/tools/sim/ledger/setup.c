/* SPDX-License-Identifier: Apache-2.0
 *
 * setup.c - the genesis of each simulated chain, and the start and the end of
 * its cluster.
 */
#include "base/alloc.h"
#include "base/status.h"
#include "chain/main_chains.h"
#include "sim/cheap_sig.h"
#include "sim/ledger/world.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#define FINAL_TXS_MAX (1u << 20) /* on one chain */

static const char *const symbols[VT_LSIM_CHAINS_MAX][2] = {
    {"BVC", "BVG"}, {"GLD", "GLG"}, {"SLV", "SLG"}};

static void trace_cluster(void *ctx, const char *line)
{
    const struct lsim_chain *c = ctx;

    vt_lsim_say(c->world, "    %s: %s", c->shown.name, strstr(line, "ms") + 4);
}

static void write_people(const struct lsim_chain *c, struct vt_buf *ini)
{
    const struct sim_cluster *cluster = &c->cluster;
    char text[160];

    for (uint32_t i = 0; i < VT_LSIM_ACTORS; i++) {
        (void)vt_address_format("vt", &cluster->clients[i].address, text);
        (void)vt_buf_printf(ini, "[genesis]\n%s = 1000000 %s\n%s = 10000 %s\n",
                            text, symbols[c->index][0], text,
                            symbols[c->index][1]);
        if (i < c->shown.governors) {
            (void)vt_buf_printf(ini, "[governors]\n%s = %s\n",
                                vt_lsim_actor_names[i], text);
        }
        if (i == VT_ALICE) {
            (void)vt_buf_printf(ini, "[registrars]\nalice = %s\n", text);
        }
    }
    for (uint32_t i = 0; i < c->args.nodes; i++) {
        const struct vt_view pk = cluster->nodes[i].signer.pk;
        struct vt_address address;

        /* Validators pay for their anchors. */
        vt_address_from_key((uint8_t)cluster->scheme->code, pk, &address);
        (void)vt_address_format("vt", &address, text);
        (void)vt_buf_printf(ini, "[genesis]\n%s = 1 %s\n", text,
                            symbols[c->index][1]);
        vt_hex_encode(pk.ptr, pk.len, text);
        if (i < c->args.nodes - c->args.observers) {
            (void)vt_buf_printf(ini, "[validators]\nn%u = %s\n", i, text);
        }
    }
}

static void write_config(void *ctx, const struct sim_cluster *cluster,
                         struct vt_buf *ini)
{
    const struct lsim_chain *c = ctx;

    (void)vt_buf_printf(
        ini,
        "[chain]\nname = %s\nconsensus = %s\nsignatures = %s\nrules = %u\n"
        "storage = memory\nlog_storage = memory\nstate_cache = %s\n"
        "genesis_time = %" PRId64 "\nblock_interval = 50ms\nfee_min = 10\n"
        "snapshot_lag = %u\n%s"
        "[economy]\ntoken = %s\ngas = %s\ntoken_decimals = 2\n"
        "token_supply = %u\nburn_rate = %u\nburn_max = 100\n",
        c->shown.name, c->args.engine, cluster->scheme->scheme, c->args.rules,
        c->args.seed % 4 == 0 ? "16KiB" : "64MiB", VT_SIM_WALL_START_MS,
        c->args.snapshot_lag,
        c->index == 0 ? "" : "parent = main\nanchor_every = 50\n",
        symbols[c->index][0], symbols[c->index][1], VT_LSIM_ACTORS * 1000000u,
        LSIM_BURN_RATE);
    write_people(c, ini);
    for (size_t i = 0; vt_lsim_parts[i] != NULL; i++) {
        if (vt_lsim_parts[i]->ini != NULL) {
            (void)vt_buf_printf(ini, "%s", vt_lsim_parts[i]->ini);
        }
    }
    (void)vt_buf_printf(ini, "[consensus.%s]\n%s\n", c->args.engine,
                        c->args.options);
}

static void set_args(struct lsim_chain *c)
{
    const struct vt_sim_scenario *s = &c->world->scenario->sim;
    const struct vt_lsim_args *args = c->world->args;

    c->args = (struct vt_sim_args){
        .registry = args->registry,
        .engine = s->engine,
        .options = s->options,
        .nodes = s->nodes,
        .observers = c->index > 0, /* the spare node of a subchain */
        .seed = s->seed,
        .plan = &s->plan,
        .snapshot_lag = s->snapshot_lag,
        .rules = s->rules == 0 ? VT_RULES_NEWEST : s->rules,
        .accounts = VT_LSIM_ACTORS,
        .real_crypto = s->real_crypto,
        .cheap_scheme = &c->world->cheap_scheme,
        .trace = args->traces_nodes ? trace_cluster : NULL,
        .ctx = c,
        .write_config = write_config,
        .on_event = vt_lsim_on_event,
        .main_chains = c->world->main_chains};
    c->cluster.args = &c->args;
    c->cluster.result = &c->result;
    c->cluster.now_ns = c->world->now_ns;
}

static vt_status start_chain(struct lsim_world *w, struct vt_err *err)
{
    static const uint8_t map_seed[16] = {0};
    struct lsim_chain *c = &w->chains[w->chain_count];
    vt_status status;

    c->world = w;
    c->index = w->chain_count++;
    c->shown = (struct vt_lsim_chain){
        .name = vt_lsim_chain_names[c->index],
        .parent = c->index == 0 ? NULL : &w->chains[0].shown,
        .governors = c->index == 0 ? 3 : 1,
        .nodes = w->scenario->sim.nodes,
        .store = &c->store,
        .time_ms = (uint64_t)VT_SIM_WALL_START_MS,
        .burn_rate = LSIM_BURN_RATE,
        .fate = "a subchain"};
    c->final_ids = vt_map_new(VT_HASH_LEN, FINAL_TXS_MAX, map_seed);
    c->final_requests =
        vt_map_new(VT_ADDRESS_LEN + VT_HASH_LEN, FINAL_TXS_MAX, map_seed);
    set_args(c);
    status = vt_sim_setup(&c->cluster, err);
    for (size_t i = 0; vt_lsim_parts[i] != NULL && status == VT_OK; i++) {
        c->data[i] = vt_alloc(vt_lsim_parts[i]->data_size + 1);
        if (c->data[i] == NULL || c->final_ids == NULL ||
            c->final_requests == NULL) {
            status = vt_err_set(err, VT_E_NOMEM, "no memory for the model");
        }
    }
    if (status != VT_OK) {
        return status;
    }
    /* The clients and vt_lsim_await_nodes() have deadlines of their own. */
    c->cluster.deadline_ns = UINT64_MAX;
    c->cluster.operators[0] = c->cluster.clients[VT_ALICE];
    c->shown.id = c->cluster.chain_id;
    (void)snprintf(c->shown.consensus, sizeof c->shown.consensus, "%s",
                   c->args.engine);
    vt_lsim_add_asset(&c->shown, &vt_asset_token, symbols[c->index][0], NULL);
    vt_lsim_add_asset(&c->shown, &vt_asset_gas, symbols[c->index][1], NULL);
    vt_lsim_model_start(c);
    return VT_OK;
}

/* The registry outlives a run, and keeps what an earlier one has added. */
static vt_status add_plugin(struct vt_registry *registry,
                            const struct vt_plugin *plugin, struct vt_err *err)
{
    const struct vt_module *module;

    return plugin == NULL ||
                   (vt_registry_load(registry, plugin->name, VT_KIND_ENGINE,
                                     &module, NULL) == VT_OK &&
                    strcmp(module->desc.id, plugin->id) == 0)
               ? VT_OK
               : vt_registry_add(registry, plugin, &module, err);
}

static vt_status add_plugins(struct vt_registry *registry, struct vt_err *err)
{
    vt_status status = VT_OK;

    for (size_t i = 0; vt_lsim_parts[i] != NULL; i++) {
        for (size_t k = 0; k < VT_LSIM_PLUGINS_MAX && status == VT_OK; k++) {
            status = add_plugin(registry, vt_lsim_parts[i]->plugins[k], err);
        }
    }
    return status;
}

static void start_parts(struct lsim_world *w, uint32_t first_chain)
{
    for (uint32_t i = first_chain; i < w->chain_count; i++) {
        for (size_t k = 0; vt_lsim_parts[k] != NULL; k++) {
            if (vt_lsim_parts[k]->start != NULL) {
                vt_lsim_parts[k]->start(&w->chains[i].shown);
            }
        }
    }
    vt_lsim_refresh(&w->chains[0].shown);
}

vt_status vt_lsim_world_start(struct lsim_world *w, struct vt_err *err)
{
    vt_buf_init(&w->notes, LSIM_NOTES_MAX);
    vt_buf_init(&w->transfer_notes, LSIM_NOTES_MAX);
    vt_rng_init(&w->note_rng, w->scenario->sim.seed);
    /* With another vendor's scheme, a chain takes any scheme for a key's. */
    w->cheap_scheme = vt_sim_cheap_sig;
    w->cheap_scheme.scheme = "schnorr";
    w->cheap_scheme.code = VT_SCHEME_SCHNORR;
    w->failed = add_plugins(w->args->registry, err);
    for (uint32_t i = 0; i < LSIM_SLOTS_MAX && w->failed == VT_OK; i++) {
        if ((w->main_chains[i] = vt_main_chains_new()) == NULL) {
            w->failed = vt_err_set(err, VT_E_NOMEM, "no memory for the nodes");
        }
    }
    while (w->failed == VT_OK &&
           w->chain_count <=
               w->scenario->subchains - w->scenario->late_subchains) {
        w->failed = start_chain(w, err);
    }
    if (w->failed != VT_OK) {
        return w->failed;
    }
    vt_lsim_read_states(w);
    start_parts(w, 0);
    return VT_OK;
}

bool vt_lsim_add_chains(struct lsim_world *w, uint32_t last)
{
    while (w->chain_count <= last && !vt_lsim_is_over(w)) {
        struct vt_err err = VT_ERR_INIT;

        vt_lsim_say(w, "%s is created", vt_lsim_chain_names[w->chain_count]);
        w->failed = start_chain(w, &err);
        if (w->failed == VT_OK) {
            vt_lsim_tick(w);
            start_parts(w, w->chain_count - 1);
        }
    }
    return !vt_lsim_is_over(w);
}

static void end_chain(struct lsim_chain *c)
{
    struct vt_lsim_result *result = c->world->result;
    uint8_t trace[VT_HASH_LEN + 8];

    if (!vt_lsim_is_over(c->world)) {
        vt_sim_check_end(&c->cluster);
        vt_lsim_take_verdict(c);
    }
    if (!vt_lsim_is_over(c->world) && c->world->args->on_end != NULL) {
        c->world->args->on_end(c->world->args->ctx, &c->cluster);
    }
    memcpy(trace, result->trace_hash.b, VT_HASH_LEN);
    vt_put_u64(trace + VT_HASH_LEN, c->cluster.trace);
    vt_hash_plain(trace, sizeof trace, &result->trace_hash);
    result->events += c->result.events;
    result->blocks += c->shown.height;
    result->calls_adopted += c->result.calls_adopted;
    result->calls_discarded += c->result.calls_discarded;
    if (c->state != NULL) {
        vt_store_fini(&c->store);
        vt_state_unref(c->state);
    }
    vt_sim_teardown(&c->cluster);
    vt_map_free(c->credits);
    vt_map_free(c->final_ids);
    vt_map_free(c->final_requests);
    for (size_t i = 0; vt_lsim_parts[i] != NULL; i++) {
        vt_free(c->data[i]);
    }
}

void vt_lsim_world_end(struct lsim_world *w)
{
    w->result->virtual_ms = w->now_ns / VT_SIM_MS;
    for (uint32_t i = 0; i < w->chain_count; i++) {
        end_chain(&w->chains[i]);
    }
    for (uint32_t i = 0; i < LSIM_PENDING_MAX; i++) {
        vt_buf_fini(&w->pending[i].raw);
    }
    for (uint32_t i = 0; i < LSIM_SLOTS_MAX; i++) {
        vt_main_chains_free(w->main_chains[i]);
    }
    vt_buf_fini(&w->notes);
    vt_buf_fini(&w->transfer_notes);
}
