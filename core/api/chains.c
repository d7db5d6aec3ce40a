/* SPDX-License-Identifier: Apache-2.0
 *
 * chains.c - what the API knows of each chain without asking it: looked at on
 * the chain's thread after each block and once a second.
 */
#include "api/chains.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/status.h"
#include "ledger/module.h"
#include "ledger/request.h"
#include "modules/bank/bank.h"
#include "modules/bank/namesakes.h"
#include "net/forks.h"
#include "net/problems.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#define KNOWN_ASSETS_MAX (UINT32_MAX / 4) /* the most that a map holds */

/* The calls that are under way at a time. Most kinds have one worker, so the
 * others only keep it fed, and delay each other caller. Ethereum's queries
 * alternate step by step, so a long one holds up nobody. */
static const struct {
    uint32_t all, of_one_caller;
} running_max[VT_QUEUE_COUNT] = {
    [VT_QUEUE_BLOCKS] = {8, 1},    [VT_QUEUE_ARCHIVED_BLOCKS] = {8, 4},
    [VT_QUEUE_CONTRACTS] = {3, 2}, [VT_QUEUE_ETHEREUM] = {64, 2},
    [VT_QUEUE_TRACES] = {4, 1},    [VT_QUEUE_PAST_STATES] = {4, 1}};

/* ---- adding -------------------------------------------------------------- */

void vt_api_chain_free(struct vt_api_chain *chain)
{
    if (chain == NULL) {
        return;
    }
    for (size_t i = 0; vt_module_followers[i] != NULL; i++) {
        vt_module_followers[i]->forget(chain);
    }
    vt_namesakes_forget(chain->name);
    vt_api_snap_fini(&chain->snap);
    vt_map_free(chain->waiters);
    vt_map_free(chain->assets_known);
    vt_buf_fini(&chain->asset_ids);
    (void)pthread_mutex_destroy(&chain->lock);
    vt_free(chain);
}

static struct vt_api_chain *chain_new(struct vt_api_node *node,
                                      const char *name)
{
    struct vt_api_chain *chain = vt_alloc(sizeof *chain);
    uint8_t seed[16];

    if (chain == NULL) {
        return NULL;
    }
    chain->node = node;
    chain->route.hops = &node->hops;
    for (size_t i = 0; i < VT_QUEUE_COUNT; i++) {
        vt_turns_init(&chain->queues[i], running_max[i].all,
                      running_max[i].of_one_caller);
    }
    (void)pthread_mutex_init(&chain->lock, NULL);
    (void)snprintf(chain->name, sizeof chain->name, "%s", name);
    if (vt_random(seed, sizeof seed) == VT_OK) {
        chain->waiters = vt_map_new(VT_API_PLACE_LEN, VT_API_WAITERS_MAX, seed);
        chain->assets_known = vt_map_new(VT_HASH_LEN, KNOWN_ASSETS_MAX, seed);
        vt_namesakes_seed(seed);
    }
    vt_buf_init(&chain->asset_ids, SIZE_MAX);
    if (chain->waiters == NULL || chain->assets_known == NULL) {
        vt_api_chain_free(chain);
        return NULL;
    }
    return chain;
}

vt_status vt_api_chain_new(struct vt_api_node *node, const char *name,
                           struct vt_api_chain **out)
{
    if (node->chain_count == VT_CHAINS_MAX) {
        return VT_E_LIMIT;
    }
    if (vt_api_chain_find(node, name) != NULL) {
        return VT_E_STATE;
    }
    *out = chain_new(node, name);
    return *out == NULL ? VT_E_NOMEM : VT_OK;
}

void vt_api_chain_add(struct vt_api_node *node, struct vt_api_chain *chain)
{
    (void)pthread_mutex_lock(&node->lock);
    node->chains[node->chain_count++] = chain;
    (void)pthread_mutex_unlock(&node->lock);
}

struct vt_api_chain *vt_api_chain_take(struct vt_api_node *node,
                                       const struct vt_chain *chain)
{
    struct vt_api_chain *found = NULL;

    (void)pthread_mutex_lock(&node->lock);
    for (uint32_t i = 0; i < node->chain_count && found == NULL; i++) {
        if (node->chains[i]->chain == chain) {
            found = node->chains[i];
            node->chains[i] = node->chains[--node->chain_count];
            node->chains[node->chain_count] = NULL;
        }
    }
    (void)pthread_mutex_unlock(&node->lock);
    return found;
}

struct vt_api_chain *vt_api_chain_find(struct vt_api_node *node,
                                       const char *name)
{
    uint32_t count = node->chain_count;

    for (uint32_t i = 0; i < count; i++) {
        if (strcmp(node->chains[i]->name, name) == 0) {
            return node->chains[i];
        }
    }
    return NULL;
}

/* ---- assets -------------------------------------------------------------- */

/* Only this thread replaces the snapshot, so it reads that without the lock. */
static void add_asset(struct vt_api_chain *chain, const struct vt_hash *id)
{
    bool is_new;

    (void)pthread_mutex_lock(&chain->lock);
    is_new = vt_map_get(chain->assets_known, id->b) == NULL &&
             vt_map_put(chain->assets_known, id->b, chain, NULL) == VT_OK;
    if (is_new) {
        (void)vt_buf_put(&chain->asset_ids, id, sizeof *id);
        chain->is_sorted = 0;
    }
    (void)pthread_mutex_unlock(&chain->lock);
    if (is_new) {
        vt_namesakes_note(chain->name, chain->snap.state, id);
    }
}

size_t vt_api_first_assets(struct vt_api_chain *chain, struct vt_hash *out)
{
    size_t count = 0;
    size_t position = 0;
    const void *id;
    void *unused;

    (void)pthread_mutex_lock(&chain->lock);
    while (count < VT_API_ASSETS_MAX &&
           vt_map_next(chain->assets_known, &position, &id, &unused)) {
        memcpy(&out[count++], id, sizeof *out);
    }
    (void)pthread_mutex_unlock(&chain->lock);
    return count;
}

static int compare_ids(const void *a, const void *b)
{
    return memcmp(a, b, VT_HASH_LEN);
}

size_t vt_api_assets_after(struct vt_api_chain *chain,
                           const struct vt_hash *after, struct vt_hash *out)
{
    const struct vt_buf *ids = &chain->asset_ids;
    size_t count = 0;

    (void)pthread_mutex_lock(&chain->lock);
    if (!chain->is_sorted && ids->len > 0) {
        qsort(ids->data, ids->len / VT_HASH_LEN, VT_HASH_LEN, compare_ids);
        chain->is_sorted = 1;
    }
    for (size_t at = 0; at < ids->len && count < VT_API_ASSETS_MAX;
         at += VT_HASH_LEN) {
        if (compare_ids(ids->data + at, after) > 0) {
            memcpy(&out[count++], ids->data + at, sizeof *out);
        }
    }
    (void)pthread_mutex_unlock(&chain->lock);
    return count;
}

static void add_held(void *chain, const struct vt_record_type *record,
                     struct vt_view before, struct vt_view after)
{
    struct vt_hash asset;

    if (before.len == 0 && vt_ledger_held_asset(record, after, &asset)) {
        add_asset(chain, &asset);
    }
}

/* A block of transfers moves only assets that somebody held before. */
static void add_issued(struct vt_api_chain *chain,
                       const struct vt_chain_event *event)
{
    for (uint32_t i = 0; i < event->block->header.tx_count; i++) {
        if (event->block->txs[i].kind != VT_TX_TRANSFER) {
            vt_store_visit_changes(event->exec->store, add_held, chain);
            return;
        }
    }
}

int vt_api_asset(struct vt_api_chain *chain, const struct vt_state *state,
                 const struct vt_hash *id, struct vt_asset *out)
{
    int gas = vt_hash_eq(id, &vt_asset_gas);

    if (!gas && !vt_hash_eq(id, &vt_asset_token)) {
        return state != NULL &&
               vt_asset_find(chain->rules, state, id, out) == VT_OK;
    }
    memset(out, 0, sizeof *out);
    (void)snprintf(out->symbol, sizeof out->symbol, "%s",
                   vt_rules_asset_name(chain->rules, gas));
    (void)snprintf(out->name, sizeof out->name, "%s", out->symbol);
    out->decimals = (uint8_t)vt_rules_asset_decimals(chain->rules, gas);
    return 1;
}

/* ---- looking ------------------------------------------------------------- */

void vt_api_snap(struct vt_api_chain *chain, struct vt_snap *out)
{
    (void)pthread_mutex_lock(&chain->lock);
    *out = chain->snap;
    if (out->state != NULL) {
        (void)vt_state_ref(out->state);
    }
    if (out->below != NULL) {
        (void)vt_state_ref(out->below);
    }
    if (out->tip != NULL) {
        (void)vt_block_ref(out->tip);
    }
    (void)pthread_mutex_unlock(&chain->lock);
}

int vt_api_is_halted(struct vt_api_chain *chain)
{
    int halted;

    (void)pthread_mutex_lock(&chain->lock);
    halted = chain->snap.status.halted;
    (void)pthread_mutex_unlock(&chain->lock);
    return halted;
}

struct vt_state *vt_api_state_of(struct vt_api_node *node,
                                 const struct vt_hash *id)
{
    struct vt_snap snap = {0};
    struct vt_state *state;

    (void)pthread_mutex_lock(&node->lock);
    for (uint32_t i = 0; i < node->chain_count; i++) {
        if (vt_hash_eq(&node->chains[i]->id, id)) {
            vt_api_snap(node->chains[i], &snap);
            break;
        }
    }
    (void)pthread_mutex_unlock(&node->lock);
    state = snap.state == NULL ? NULL : vt_state_reader(snap.state);
    vt_api_snap_fini(&snap);
    return state;
}

void vt_api_snap_fini(struct vt_snap *snap)
{
    vt_state_unref(snap->state);
    vt_state_unref(snap->below);
    vt_block_unref(snap->tip);
    memset(snap, 0, sizeof *snap);
}

void vt_api_look(struct vt_api_chain *chain, const struct vt_chain_event *event)
{
    struct vt_snap next = {.taken_ns = vt_clock_mono_ns()};
    struct vt_snap old;
    uint64_t height = 0;

    vt_chain_get_status(chain->chain, &next.status);
    chain->rules = next.status.rules;
    next.state = vt_chain_state(chain->chain, &height);
    next.below = vt_chain_proven(chain->chain, &next.tip);
    (void)pthread_mutex_lock(&chain->lock);
    old = chain->snap;
    chain->snap = next;
    (void)pthread_mutex_unlock(&chain->lock);
    vt_api_snap_fini(&old);
    if (event != NULL && event->type == VT_CHAIN_FINAL) {
        add_issued(chain, event);
    }
    for (size_t i = 0; vt_module_followers[i] != NULL; i++) {
        vt_module_followers[i]->look(chain, event);
    }
}

vt_status vt_api_refresh_policy(struct vt_api_chain *chain)
{
    const vt_status policy = chain->far->policy(chain->far_ctx);

    if (policy != VT_E_IO) {
        chain->far_is_open = policy == VT_OK;
    }
    return policy;
}

static void look_far(struct vt_api_chain *chain)
{
    struct vt_chain_status status;
    struct vt_err err = VT_ERR_INIT;
    vt_status known = chain->far->status(chain->far_ctx, &status, &err);

    if (chain->node->is_exposed) {
        (void)vt_api_refresh_policy(chain);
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

struct refresh {
    struct vt_hop hop;
    int is_attached; /* before, and then after this look */
};

static void on_asset(void *chain, const struct vt_hash *id)
{
    add_asset(chain, id);
}

static int look_again(struct vt_hop *hop)
{
    struct refresh *r = (struct refresh *)hop;
    struct vt_api_chain *chain = hop->chain;

    if (chain->far != NULL) {
        look_far(chain);
        return 1;
    }
    vt_api_look(chain, NULL);
    if (!r->is_attached) {
        r->is_attached =
            vt_chain_census(chain->chain, on_asset, chain) == VT_OK;
    }
    return 1;
}

static void looked(struct vt_hop *hop)
{
    const struct refresh *r = (const struct refresh *)hop;

    if (!hop->chain->is_attached && r->is_attached) {
        hop->chain->is_attached = 1;
    }
}

static void refresh(struct vt_api_chain *chain)
{
    struct refresh r = {.hop = {.ask = look_again,
                                .tell = looked,
                                .counter = &chain->is_refreshing,
                                .chain = chain},
                        .is_attached = chain->is_attached};

    if (!chain->is_refreshing) {
        (void)vt_hop_send(&chain->route, &r.hop, sizeof r);
    }
}

void vt_api_refresh(struct vt_api_node *node)
{
    uint32_t count = node->chain_count;

    for (uint32_t i = 0; i < count; i++) {
        struct vt_api_chain *chain = node->chains[i];

        if (chain->route.runner == NULL ||
            vt_runner_is_look_due(chain->route.runner, &chain->look_turn)) {
            refresh(chain);
        }
    }
}

vt_status vt_api_read_sealed(struct vt_chain *chain, uint64_t height,
                             struct vt_block **block, struct vt_buf *seal)
{
    struct vt_buf whole = VT_BUF_INIT(VT_SEAL_MAX);
    vt_status status = vt_chain_block(chain, height, block, &whole);

    if (status == VT_OK) {
        status = vt_chain_short_seal(chain, &(*block)->header, &(*block)->id,
                                     vt_buf_view(&whole), seal);
    }
    vt_buf_fini(&whole);
    return status;
}

/* ---- trouble ------------------------------------------------------------- */

static void peer_trouble(const struct vt_chain_status *s, char out[320])
{
    if (s->voting_paused[0] != '\0') {
        (void)snprintf(out, 320, "chain %s: %s", s->name, s->voting_paused);
    } else if (s->lacks_quorum) {
        (void)snprintf(
            out, 320, "chain %s cannot reach a quorum of validators%s%s",
            s->name,
            s->unreachable[0] == '\0' ? "" : "; missing: ", s->unreachable);
    } else if (s->may_be_behind) {
        (void)snprintf(out, 320,
                       "chain %s is catching up: too few peers have confirmed "
                       "height %" PRIu64,
                       s->name, s->executed_height);
    } else if (s->is_upgrading &&
               vt_rules_version(s->rules) < VT_RULES_REQUEST_IDS) {
        (void)snprintf(out, 320,
                       "chain %s takes payments once it has moved to the "
                       "newest rule version, which is under way",
                       s->name);
    }
}

/* Such a chain loses its votes at every restart. Its wait for the other
 * validators must not take the durable chains out of service. */
static int is_disposable(const struct vt_api_chain *chain,
                         const struct vt_snap *snap)
{
    return chain->config->parent[0] != '\0' && snap->status.has_volatile_log;
}

static void find_trouble(struct vt_api_chain *chain, int is_for_node,
                         char out[320])
{
    struct vt_snap snap;
    uint64_t silent_ms;
    char far[sizeof chain->far_trouble];
    char text[VT_FORK_TEXT_SIZE];
    struct vt_fork fork;

    vt_api_snap(chain, &snap);
    (void)pthread_mutex_lock(&chain->lock);
    memcpy(far, chain->far_trouble, sizeof far);
    (void)pthread_mutex_unlock(&chain->lock);
    silent_ms = (vt_clock_mono_ns() - snap.taken_ns) / 1000000;
    out[0] = '\0';
    if (vt_fork_of_chain(chain->name, &fork)) {
        vt_fork_describe(&fork, text);
        (void)snprintf(out, 320, "chain %.32s: %.278s", chain->name, text);
    } else if (far[0] != '\0') {
        (void)snprintf(out, 320, "chain %s: %s", chain->name, far);
    } else if (snap.taken_ns == 0) {
        (void)snprintf(out, 320, "chain %s is not open yet", chain->name);
    } else if (snap.status.halted) {
        (void)snprintf(out, 320, "chain %s is halted: %s", chain->name,
                       snap.status.halted_why);
    } else if (silent_ms > VT_API_SILENT_MS) {
        (void)snprintf(out, 320, "chain %s has not responded for %" PRIu64 " s",
                       chain->name, silent_ms / 1000);
    } else if (snap.status.syncing) {
        (void)snprintf(out, 320,
                       "chain %s is catching up: height %" PRIu64
                       ", the others are at %" PRIu64,
                       chain->name, snap.status.final_height,
                       snap.status.best_peer_height);
    } else if (!is_for_node || !is_disposable(chain, &snap)) {
        peer_trouble(&snap.status, out);
    }
    vt_api_snap_fini(&snap);
    if (out[0] != '\0' && chain->far == NULL) {
        refresh(chain); /* a caller that waits will ask again */
    }
}

void vt_api_chain_trouble(struct vt_api_chain *chain, char out[320])
{
    find_trouble(chain, 0, out);
}

static int has_lost_blocks(struct vt_api_chain *chain)
{
    int has_lost;

    (void)pthread_mutex_lock(&chain->lock);
    has_lost = chain->snap.status.has_lost_blocks;
    (void)pthread_mutex_unlock(&chain->lock);
    return has_lost;
}

/* A joined subchain takes the node out of service only if its storage has
 * failed here. Its own validators can cause an outage, a fork or an alarm, or
 * use up its quota, and would do so on every node that hosts it. */
static int counts_for_node(const struct vt_node_config *config,
                           struct vt_api_chain *chain)
{
    for (size_t i = 0; i < config->chain_count; i++) {
        if (strcmp(config->chains[i].name, chain->name) == 0) {
            return 1;
        }
    }
    return has_lost_blocks(chain) ||
           (vt_api_is_halted(chain) &&
            vt_problem_exists(VT_CAUSE_STORAGE, chain->name));
}

int vt_api_next_closed(struct vt_api_node *node, char name[33])
{
    while (vt_problems_next_chain(name)) {
        if (vt_api_chain_find(node, name) == NULL && vt_problem_closes(name)) {
            return 1;
        }
    }
    return 0;
}

void vt_api_trouble(struct vt_api_node *node, char out[400])
{
    const struct vt_node_config *config = node->args.config;
    uint32_t count = node->chain_count;
    struct vt_problem problems[VT_CAUSE_COUNT];
    char closed[VT_PROBLEM_CHAIN_SIZE] = "";
    char one[320] = "";

    out[0] = '\0';
    if (vt_api_next_closed(node, closed) &&
        vt_problems_list(closed, problems) > 0) {
        (void)snprintf(out, 400, "chain %s does not run here: %.320s", closed,
                       problems[0].message);
    }
    for (size_t i = 0; i < config->chain_count && out[0] == '\0'; i++) {
        if (vt_api_chain_find(node, config->chains[i].name) == NULL) {
            (void)snprintf(out, 400, "chain %s is not open yet",
                           config->chains[i].name);
        }
    }
    for (uint32_t i = 0; i < count && out[0] == '\0'; i++) {
        if (counts_for_node(config, node->chains[i])) {
            find_trouble(node->chains[i], 1, one);
            (void)snprintf(out, 400, "%s", one);
        }
    }
    if (out[0] == '\0' && node->hops.is_stopping) {
        (void)snprintf(out, 400, "the node is stopping");
    }
}

struct scheme_search {
    const struct vt_chain_config *config;
    struct vt_schemes *found;
};

static void add_scheme(void *ctx, const struct vt_module *module)
{
    const struct scheme_search *s = ctx;
    const size_t most = sizeof s->found->scheme / sizeof s->found->scheme[0];

    for (uint32_t i = 0; i < s->config->scheme_count; i++) {
        if (module->signature != NULL && s->found->count < most &&
            strcmp(module->stem, s->config->schemes[i]) == 0 &&
            vt_schemes_by_code(s->found, module->signature->code) == NULL) {
            s->found->scheme[s->found->count++] = module->signature;
        }
    }
}

void vt_api_add_schemes(struct vt_api_chain *chain, struct vt_schemes *schemes)
{
    struct scheme_search search = {.found = schemes};
    struct vt_snap snap;

    vt_api_snap(chain, &snap);
    search.config = snap.status.config; /* with those added since genesis */
    vt_api_snap_fini(&snap);
    if (search.config != NULL) {
        vt_registry_each(add_scheme, &search);
    }
}
