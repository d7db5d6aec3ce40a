/* SPDX-License-Identifier: Apache-2.0
 *
 * light.c - life of an ordinary node's chain, its status, and which method goes
 * where.
 */
#include "light/light.h"

#include "base/alloc.h"
#include "base/file.h"
#include "base/status.h"
#include "chain/params.h"
#include "ledger/query.h"
#include "light/inside.h"
#include "net/clocks.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

/* ---- status -------------------------------------------------------------- */

/* Has the node a newer block than we know? Its word is enough for a no: who
 * says so for long while others have more is behind. */
static vt_status look(struct vt_ask *ask, void *what)
{
    struct vt_light *light = ask->light;
    struct vt_chain_status *ours = what;
    struct vt_json_maker m;
    struct vt_json *answer = NULL;
    struct vt_hash id;
    struct vt_head head = {.height = 0};
    vt_status status;

    vt_ask_params(ask, &m);
    status = vt_ask_call(ask, "chain.status", &m, 0, &answer);
    if (status == VT_OK) {
        status = vt_json_get_hash(answer, "final_id", &id, &ask->err);
        /* One healthy data node is enough. */
        ours->lacks_quorum &= !vt_json_bool_or(answer, "quorum_reachable", 1);
        ours->may_be_behind &= !vt_json_bool_or(answer, "caught_up", 1);
    }
    vt_json_free(answer);
    if (status == VT_OK && !vt_heads_get(light, &id, &head)) {
        vt_ask_params(ask, &m);
        vt_json_put_hash(&m, "id", &id);
        vt_json_put_u64(&m, "count", 0);
        status = vt_ask_block(ask, &m, &head, NULL, NULL);
    }
    if (status != VT_OK) {
        return status;
    }
    if (vt_light_not_behind(ask, head.height) != VT_OK) {
        return vt_forks_check_laggard(ask, &head);
    }
    vt_forks_note_agreement(ask);
    return VT_OK;
}

vt_status vt_light_not_behind(struct vt_ask *ask, uint64_t height)
{
    uint64_t settled = vt_heads_settled(ask->light);

    if (height < settled) {
        return vt_err_set(
            &ask->err, VT_E_STATE,
            "its newest block is %" PRIu64 ", others showed %" PRIu64
            " more than %" PRIu64 " ms ago",
            height, settled, ask->light->args.node->lag_max_ns / 1000000);
    }
    ask->source->height = height;
    return VT_OK;
}

static void fill_status(struct vt_light *light, const struct vt_head *head,
                        struct vt_chain_status *out)
{
    const char *engine;

    (void)pthread_mutex_lock(&light->follow_lock);
    engine = vt_follow_engine(light->follow, head->epoch);
    (void)snprintf(out->engine, sizeof out->engine, "%s",
                   engine == NULL ? "" : engine);
    out->rules = vt_follow_rules(light->follow);
    out->epoch = vt_follow_epoch(light->follow);
    out->member_count = vt_follow_members(light->follow, out->epoch);
    out->epoch_start = vt_follow_start(light->follow, out->epoch);
    (void)pthread_mutex_unlock(&light->follow_lock);
    out->final_height = out->executed_height = out->head_height =
        out->best_peer_height = head->height;
    out->final_id = head->id;
    out->final_time_ms = head->time_ms;
    out->state_root = head->state_root;
}

/* The newest blocks of all data nodes. */
static vt_status on_status(void *ctx, struct vt_chain_status *out,
                           struct vt_err *err)
{
    struct vt_light *light = ctx;
    struct vt_head head = {.height = 0};
    struct vt_far_answer faults = {.code = 0};
    size_t up;

    *out = (struct vt_chain_status){.lacks_quorum = 1, .may_be_behind = 1};
    up = vt_forks_fill_status(light, out) ? 0
                                          : vt_sources_each(light, look, out);
    vt_light_learn(light);
    vt_trail_retry(light);
    if (!vt_forks_fill_status(light, out) && up == 0 &&
        vt_sources_ask(light, look, out, &faults) != VT_OK) {
        (void)vt_err_set(err, VT_E_IO, "%s", faults.message);
        vt_far_forget(&faults);
        return VT_E_IO;
    }
    if (!vt_heads_get(light, NULL, &head)) {
        return vt_err_set(err, VT_E_IO, "no data node has shown a block yet");
    }
    (void)snprintf(out->name, sizeof out->name, "%s",
                   light->setup->config->name);
    out->chain_id = light->ground.chain_id;
    out->params = light->params;
    out->self = VT_PEER_NONE;
    out->peers_up = (uint32_t)up;
    fill_status(light, &head, out);
    vt_clocks_check_block(light->setup->config, head.height, head.time_ms);
    return VT_OK;
}

/* ---- methods ------------------------------------------------------------- */

static const struct {
    const char *name;
    vt_light_method *fn;
} methods[] = {{"account.get", vt_light_account_get},
               {"balance.get", vt_light_balance_get},
               {"asset.get", vt_light_asset_get},
               {"tx.get", vt_light_tx_get},
               {"tx.list", vt_light_tx_list},
               {"tx.proof", vt_light_tx_proof},
               {"tx.submit", vt_light_tx_submit},
               {"block.get", vt_light_block_get},
               {"chain.borders", vt_light_borders}};

static void on_call(void *ctx, const char *method, const struct vt_json *params,
                    struct vt_far_answer *out)
{
    const struct vt_query *query = vt_query_find(method);

    if (query != NULL && !query->is_scan) {
        vt_light_look_up(ctx, query, params, out);
        return;
    }
    for (size_t i = 0; i < sizeof methods / sizeof methods[0]; i++) {
        if (strcmp(method, methods[i].name) == 0) {
            methods[i].fn(ctx, params, out);
            return;
        }
    }
    vt_far_fail(out, VT_RPC_ELSEWHERE,
                "a light client does not serve %s, because nothing proves the "
                "result: ask a data node that you trust",
                method);
}

static size_t on_peers(void *ctx, struct vt_peer_info *out, size_t max)
{
    struct vt_light *light = ctx;
    size_t count = 0;

    (void)pthread_mutex_lock(&light->lock);
    for (size_t i = 0; i < light->source_count && count < max; i++) {
        const struct vt_source *s = &light->sources[i];
        struct vt_peer_info *p = &out[count];

        if (s->is_removed) {
            continue;
        }
        count++;
        memset(p, 0, sizeof *p);
        (void)snprintf(p->name, sizeof p->name, "%s", s->name);
        (void)snprintf(p->address, sizeof p->address, "%s", s->address);
        (void)snprintf(p->last_error, sizeof p->last_error, "%s", s->fault);
        p->connected = s->is_up;
        p->frames_out = s->calls;
        p->score = s->lies > 0 ? 0 : 100;
    }
    (void)pthread_mutex_unlock(&light->lock);
    return count;
}

static const struct vt_far far_table = {on_status, on_call, on_peers,
                                        vt_light_policy};

vt_status vt_light_attach(struct vt_light *light, struct vt_api *api,
                          struct vt_pool *pool)
{
    struct vt_far_args args = {.name = light->args.name,
                               .config = light->setup->config,
                               .rules = light->setup->rules,
                               .pool = pool,
                               .table = &far_table,
                               .ctx = light};

    return vt_api_add_far(api, &args, &light->ground.chain_id);
}

/* ---- life ---------------------------------------------------------------- */

static vt_status load_setup(struct vt_light *light, struct vt_err *err)
{
    struct vt_setup_args args = {.name = light->args.name,
                                 .config_path = light->args.config_path,
                                 .recoveries = light->args.node->recoveries,
                                 .host_name = light->args.host_name,
                                 .registry = light->args.registry,
                                 .defers_pins = 1,
                                 .mono_ns = vt_clock_host_mono_ns,
                                 .wall_ms = vt_clock_host_wall_ms};
    const vt_status status = vt_setup_new(&args, &light->setup, err);

    if (status == VT_OK) {
        vt_sections_log_warnings(&light->setup->config->sections);
    }
    return status;
}

/* The parameters decide what is in block 0, and so the chain's id. */
static vt_status begin_at_genesis(struct vt_light *light, struct vt_err *err)
{
    struct vt_setup *s = light->setup;
    const struct vt_chain_args chain = vt_setup_chain_args(s);
    vt_status status = vt_follow_new(&chain, &light->follow, err);

    if (status != VT_OK) {
        return status;
    }
    light->ground.chain_id = *vt_follow_chain_id(light->follow);
    light->ground.token_decimals = vt_rules_asset_decimals(s->rules, 0);
    light->ground.gas_decimals = vt_rules_asset_decimals(s->rules, 1);
    vt_params_hash(chain.canonical, &light->params);
    return VT_OK;
}

size_t vt_source_find(const struct vt_light *light, const char *address)
{
    size_t i = 0;

    while (i < light->source_count &&
           strcmp(light->sources[i].address, address) != 0) {
        i++;
    }
    return i;
}

/* Sources keep their places, because other threads may be asking them. */
static vt_status replace_sources(struct vt_light *light,
                                 const struct vt_peer_entry *list, size_t count,
                                 struct vt_err *err)
{
    size_t needed = light->source_count;

    for (size_t i = 0; i < count; i++) {
        needed += vt_source_find(light, list[i].address) == light->source_count;
    }
    if (needed > VT_PEERS_MAX) {
        return vt_err_set(
            err, VT_E_LIMIT,
            "[peers]: more than %u addresses since the start: restart the node",
            VT_PEERS_MAX);
    }
    for (size_t i = 0; i < light->source_count; i++) {
        light->sources[i].is_removed = light->sources[i].was_listed;
    }
    for (size_t i = 0; i < count; i++) {
        const size_t at = vt_source_find(light, list[i].address);
        struct vt_source *to = &light->sources[at];

        if (at == light->source_count) {
            (void)snprintf(to->name, sizeof to->name, "%s", list[i].name);
            (void)snprintf(to->address, sizeof to->address, "%s",
                           list[i].address);
            light->source_count++;
        }
        to->was_listed = 1;
        to->is_removed = 0;
    }
    return VT_OK;
}

vt_status vt_light_set_sources(struct vt_light *light,
                               const struct vt_peer_entry *list, size_t count,
                               struct vt_err *err)
{
    vt_status status;

    if (count == 0) {
        return vt_err_set(err, VT_E_INVALID,
                          "a light client needs data nodes: list their [api] "
                          "listen addresses in [peers]");
    }
    for (size_t i = 0; i < count; i++) {
        struct vt_client_args args = {.endpoint = list[i].address};
        struct vt_client *client = NULL;

        args.files[VT_CLIENT_TOKEN] = light->args.node->token_file;
        if (vt_client_new_plain(&args, &client, err) != VT_OK) {
            return vt_err_wrap(err, "[peers] %s", list[i].name);
        }
        vt_client_free(client);
    }
    (void)pthread_mutex_lock(&light->lock);
    status = replace_sources(light, list, count, err);
    (void)pthread_mutex_unlock(&light->lock);
    return status;
}

vt_status vt_light_new(const struct vt_light_args *args, struct vt_light **out,
                       struct vt_err *err)
{
    struct vt_light *light = vt_alloc(sizeof *light);
    vt_status status;

    *out = NULL;
    if (light == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for a chain");
    }
    light->args = *args;
    (void)pthread_mutex_init(&light->lock, NULL);
    (void)pthread_mutex_init(&light->follow_lock, NULL);
    status = vt_light_set_sources(light, args->node->peers,
                                  args->node->peer_count, err);
    if (status == VT_OK) {
        status = vt_light_trust(light, err);
    }
    if (status == VT_OK) {
        status = load_setup(light, err);
    }
    if (status == VT_OK) {
        status = begin_at_genesis(light, err);
    }
    if (status == VT_OK) {
        (void)snprintf(light->dir, sizeof light->dir, "%.3800s/%.40s",
                       args->node->data_dir, args->name);
        status = vt_dir_make(light->dir, err);
    }
    if (status == VT_OK) {
        status = vt_trail_open(light, err);
    }
    if (status != VT_OK) {
        vt_light_free(light);
        return status;
    }
    *out = light;
    return VT_OK;
}

void vt_light_stop(struct vt_light *light)
{
    light->is_stopping = 1;
}

void vt_light_free(struct vt_light *light)
{
    if (light != NULL) {
        vt_trail_close(light);
        vt_follow_free(light->follow);
        vt_setup_free(light->setup);
        vt_trust_free(light->trust);
        (void)pthread_mutex_destroy(&light->lock);
        (void)pthread_mutex_destroy(&light->follow_lock);
        vt_free(light);
    }
}
