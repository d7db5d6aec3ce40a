/* SPDX-License-Identifier: Apache-2.0
 *
 * unit.c - from a chain's INI to a running chain.
 */
#include "node/unit.h"

#include "archive/history.h"
#include "base/alloc.h"
#include "base/bytes.h"
#include "base/cgroup.h"
#include "base/file.h"
#include "base/log.h"
#include "base/status.h"
#include "chain/restored.h"
#include "chain/setup.h"
#include "chain/stored.h"
#include "modules/channels/channels.h"
#include "modules/channels/settings.h"
#include "net/access.h"
#include "net/clocks.h"
#include "net/problems.h"
#include "net/resources.h"
#include "node/disk.h"
#include "node/fork_watch.h"
#include "node/pins_marker.h"
#include "node/plugin_notes.h"
#include "node/revocations.h"
#include "node/services.h"
#include "node/stores.h"
#include "node/vote_file.h"

#include <errno.h>
#include <stdatomic.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#define PATH_LEN 4096u
#define CALL_THREADS_AUTO 8u
#define REOPEN_DESCRIPTORS 12u
#define PAUSE_MIN_NS UINT64_C(1000000000)
#define PAUSE_MAX_NS (16 * PAUSE_MIN_NS)

struct vt_unit {
    struct vt_unit_args args;
    char dir[PATH_LEN];
    struct vt_setup *setup;
    struct vt_signer signer;
    struct vt_vote_file *votes;
    struct vt_stores stores;
    struct vt_runner *runner;
    struct vt_chain *chain;
    struct vt_monitor *monitor;
    struct vt_archive *archive; /* may be NULL */
    struct vt_history *history; /* the same */
    uint64_t revocations;       /* of certificates, told to the links */
    struct vt_disk_share disk;
    struct vt_fork_watch forks;
    int is_started;
    bool uses_sources;   /* on the chain's thread */
    uint64_t started_at; /* the executed height then */
    _Atomic int is_halted;
    _Atomic int wants_reopen; /* halted or closed for a cause that may pass */
    uint64_t reopened_ns, pause_ns;
    uint64_t clock_turn; /* see vt_runner_is_look_due */
};

/* ---- stores -------------------------------------------------------------- */

static vt_status open_stores(struct vt_unit *unit, struct vt_store *log,
                             struct vt_store ledger[VT_LEDGER_COUNT],
                             struct vt_err *err)
{
    const struct vt_store *opened = unit->stores.set.at;
    vt_status status;

    unit->stores.setup = unit->setup;
    unit->stores.dir = unit->dir;
    unit->stores.heals_state = 1;
    unit->stores.is_dry_run = unit->stores.is_copy = unit->args.is_dry_run;
    status = vt_stores_open(&unit->stores, 0, VT_STORE_COUNT, err);
    *log = opened[VT_STORE_LOG];
    memcpy(ledger, &opened[VT_STORE_LEDGER], VT_LEDGER_COUNT * sizeof *ledger);
    if (status == VT_OK && (log->table->flags & VT_SF_VOLATILE) != 0) {
        vt_log("node", VT_LOG_WARN,
               "%s: the log is kept in memory: after a stop this node knows "
               "neither the chain nor its own votes",
               unit->setup->config->name);
    }
    return status;
}

/* ---- the chain ----------------------------------------------------------- */

/* A key of another scheme than the chain's first one cannot vote. */
static const struct vt_signer *choose_signer(struct vt_unit *unit)
{
    const struct vt_node_key *key = unit->args.key;

    if (key == NULL || unit->setup->config->scheme_count == 0) {
        return NULL;
    }
    if (strcmp(key->scheme, unit->setup->config->schemes[0]) != 0) {
        vt_log("node", VT_LOG_WARN,
               "%s: the node's key is of scheme %s, votes need %s: it does not "
               "vote",
               unit->setup->config->name, key->scheme,
               unit->setup->config->schemes[0]);
        return NULL;
    }
    unit->signer.scheme = unit->setup->schemes.scheme[0];
    unit->signer.sk = key->sk;
    unit->signer.external = key->external;
    unit->signer.pk = key->pk;
    return &unit->signer;
}

/* A main chain says whose certificates count. */
static void tell_revocations(struct vt_unit *unit, int64_t block_ms)
{
    if (unit->args.links != NULL && vt_unit_parent(unit)[0] == '\0') {
        vt_revocations_tell(unit->args.links, unit->chain, block_ms,
                            &unit->revocations);
    }
}

/* These two run on the chain's thread. */
static void begin_sources(void *arg)
{
    struct vt_unit *unit = arg;
    const char *sources =
        unit->args.node == NULL ? "" : vt_read_policy_sources(unit->args.node);

    unit->uses_sources = sources[0] != '\0';
    if (unit->uses_sources) {
        vt_links_set_sources(unit->args.links, vt_chain_id(unit->chain),
                             sources);
    }
}

static void end_sources_if_current(struct vt_unit *unit)
{
    struct vt_chain_status now;

    if (!unit->uses_sources) {
        return;
    }
    vt_chain_get_status(unit->chain, &now);
    if (!now.may_be_behind && !now.lacks_quorum &&
        now.executed_height >= now.final_height) {
        unit->uses_sources = false;
        vt_links_set_sources(unit->args.links, &now.chain_id, NULL);
    }
}

/* On the chain's thread: a block may have changed who receives the chain's
 * data. */
static void tell_access(void *arg)
{
    const struct vt_unit *unit = arg;
    uint64_t height;
    struct vt_state *state = vt_chain_state(unit->chain, &height);
    struct vt_view policy;
    vt_status status = vt_channel_get(unit->setup->rules, state, &policy);

    if (status == VT_OK) {
        status = vt_links_set_access(unit->args.links, vt_chain_id(unit->chain),
                                     policy);
    }
    if (status != VT_OK && status != VT_E_NOTFOUND) {
        vt_log("node", VT_LOG_ERROR,
               "%s: its read access policy cannot be changed: %s",
               unit->setup->config->name, vt_status_text(status));
    }
    vt_state_unref(state);
}

/* Peers who may know of the chain can see who runs something else. Thread: the
 * chain's. */
static void tell_plugins(void *arg)
{
    const struct vt_unit *unit = arg;
    struct vt_plugin_note *notes =
        vt_alloc_array(VT_PLUGIN_NOTES_MAX, sizeof *notes);
    struct vt_chain_status now;

    if (notes != NULL) {
        vt_chain_get_status(unit->chain, &now);
        (void)vt_links_set_plugins(
            unit->args.links, vt_chain_id(unit->chain), notes,
            vt_plugin_notes_of(now.config, unit->args.node, now.engine, notes));
        vt_free(notes);
    }
}

static void report_disk_max(const struct vt_unit *unit)
{
    vt_problem_report(VT_CAUSE_DISK_MAX, vt_unit_name(unit),
                      "the chain's files exceed disk_max in %s",
                      unit->setup->config->path);
}

static void halt_for_disk(void *arg)
{
    struct vt_unit *unit = arg;
    struct vt_chain_status status;

    vt_chain_get_status(unit->chain, &status);
    if (status.halted) {
        return; /* for a reason that a reopen may not cure */
    }
    vt_chain_halt(unit->chain, unit->disk.why);
    unit->wants_reopen = 1;
    report_disk_max(unit);
}

static void await_storage(struct vt_unit *unit, const char *why)
{
    unit->wants_reopen = 1;
    vt_problem_report(VT_CAUSE_STORAGE, vt_unit_name(unit), "%s", why);
}

/* Pruning moves the first height often, and each change is signed and sent. */
static int is_time_to_tell_first(const struct vt_chain_event *event)
{
    return event->type == VT_CHAIN_LANDED ||
           (event->type == VT_CHAIN_FINAL &&
            event->block->header.height % 1024 == 0);
}

/* On the chain's thread: another epoch may have other members. */
static void on_event(void *ctx, const struct vt_chain_event *event)
{
    struct vt_unit *unit = ctx;
    struct vt_chain_status status;
    struct vt_epoch_info epoch;

    if (event->type == VT_CHAIN_EPOCH && unit->args.links != NULL) {
        vt_chain_get_status(event->chain, &status);
        if (vt_chain_epoch(event->chain, status.epoch, &epoch) == VT_OK) {
            (void)vt_links_set_members(unit->args.links, &status.chain_id,
                                       epoch.member_names, epoch.member_count);
        }
        tell_plugins(unit);
    }
    if (event->type == VT_CHAIN_EPOCH || event->type == VT_CHAIN_HALTED) {
        vt_chain_get_status(event->chain, &status);
        vt_pins_note_change(unit->dir, unit->setup->config, status.config);
    }
    if (is_time_to_tell_first(event) && unit->args.links != NULL) {
        vt_chain_get_status(event->chain, &status);
        vt_links_set_first(unit->args.links, &status.chain_id,
                           status.first_height);
    }
    if (event->type == VT_CHAIN_LANDED) {
        vt_history_review(unit->history);
    }
    if (event->type == VT_CHAIN_FINAL && unit->args.links != NULL) {
        tell_revocations(unit, event->block->header.time_ms);
        tell_access(unit);
    }
    if (event->type == VT_CHAIN_FINAL && vt_disk_is_used_up(&unit->disk)) {
        (void)vt_runner_post(unit->runner, halt_for_disk, unit);
    }
    if (event->type == VT_CHAIN_HALTED && vt_chain_halted_on_io(event->chain)) {
        await_storage(unit, event->text);
    }
    if (event->type == VT_CHAIN_HALTED) {
        unit->is_halted = 1;
        vt_fork_watch_update(&unit->forks);
    }
    if (unit->monitor != NULL) { /* not while the chain opens */
        vt_monitor_on_event(unit->monitor, event);
    }
    unit->args.on_event(unit->args.ctx, event);
}

/* By default, only the cores that the process may run on count. */
static uint32_t call_threads(const struct vt_node_config *node)
{
    uint32_t threads;

    if (node == NULL) {
        return 1;
    }
    threads = node->call_threads;
    if (threads == 0) {
        threads = vt_usable_cores();
        threads = threads < CALL_THREADS_AUTO ? threads : CALL_THREADS_AUTO;
    }
    return node->workers > 0 && node->workers < threads ? node->workers
                                                        : threads;
}

/* A flooded subchain must not slow its parent: it gives way, and its jobs wait
 * in a queue of their own. */
static vt_status new_runner(struct vt_unit *unit, struct vt_err *err)
{
    const int is_sub = unit->setup->config->parent[0] != '\0';
    struct vt_runner_args args = {
        .name = unit->setup->config->name,
        .pool = is_sub ? unit->args.low_pool : unit->args.pool,
        .gives_way = is_sub,
        .links = unit->args.links,
        .miners = unit->args.miners,
        .call_threads = call_threads(unit->args.node),
        .cpu_max_percent = unit->setup->config->cpu_max_percent,
        .save_dir = unit->dir,
        .on_event = on_event,
        .ctx = unit};

    return vt_runner_new(&args, &unit->runner, err);
}

static vt_status open_chain(struct vt_unit *unit, struct vt_err *err)
{
    struct vt_chain_args args = vt_setup_chain_args(unit->setup);
    vt_status status = vt_random(args.seed, sizeof args.seed);
    struct vt_disk_space space;

    if (status != VT_OK) {
        return vt_err_set(err, status, "no random numbers");
    }
    if (vt_disk_space(unit->dir, &space)) {
        args.free_bytes = space.free_bytes > 0 ? space.free_bytes : 1;
    }
    args.signer = choose_signer(unit);
    args.main_chains = unit->args.main_chains;
    args.keeps_history = unit->args.keeps_history;
    args.keeps_postings = unit->args.keeps_postings;
    args.keeps_balances =
        vt_services_index(unit->args.services, args.config->name);
    args.world = vt_runner_world(unit->runner);
    status = open_stores(unit, &args.log, args.ledger, err);
    if (status == VT_OK) {
        status = vt_chain_config_finish(unit->setup->config, err);
    }
    if (status == VT_OK && args.signer != NULL) {
        status = vt_vote_file_open(unit->args.key->path, unit->args.data_dir,
                                   &args, &unit->votes, err);
    }
    if (status == VT_OK) {
        status = vt_chain_new(&args, &unit->chain, err);
    }
    /* Only a node may wait. Checks and tools never run the chain. */
    if (status == VT_OK && unit->args.may_wait &&
        vt_disk_take_clean_stop(unit->dir)) {
        vt_stored_defer_log_check(unit->chain);
    }
    return status == VT_OK ? vt_chain_open(unit->chain, unit->args.on_replay,
                                           unit->args.ctx, err)
                           : status;
}

/* Two nodes with one key would contradict each other, and be taken for one that
 * lies. In later epochs a member may have stood under whatever name. */
static vt_status check_owner(const char *chain, uint64_t epoch,
                             const char *owner, const char *name,
                             struct vt_err *err)
{
    if (strcmp(owner, name) == 0) {
        return VT_OK;
    }
    if (epoch > 0) {
        vt_log("node", VT_LOG_ERROR,
               "%s: this node is %s and votes as validator %s: no other node "
               "may use its key, and peers look for it by that name",
               chain, name, owner);
        return VT_OK;
    }
    return vt_err_set(err, VT_E_INVALID,
                      "%s: this node is %s, its key is that of validator %s: "
                      "give it a key of its own (`vtchain key new`)",
                      chain, name, owner);
}

static void name_peer(void *ctx, uint32_t peer, char out[65])
{
    const struct vt_unit *unit = ctx;

    if (unit->args.links != NULL) {
        (void)vt_links_peer_name(unit->args.links, vt_chain_id(unit->chain),
                                 peer, out);
    }
}

/* A member whose key this is not votes nowhere. */
static vt_status check_identity(const struct vt_unit *unit, struct vt_err *err)
{
    const char *name = unit->args.node_name;
    struct vt_chain_status status;
    struct vt_epoch_info epoch;

    vt_chain_get_status(unit->chain, &status);
    if (unit->args.key == NULL ||
        vt_chain_epoch(unit->chain, status.epoch, &epoch) != VT_OK) {
        return VT_OK;
    }
    if (status.self < epoch.member_count) {
        return check_owner(status.name, status.epoch,
                           epoch.member_names[status.self], name, err);
    }
    for (uint32_t i = 0; i < epoch.member_count; i++) {
        if (strcmp(epoch.member_names[i], name) == 0) {
            vt_log("node", VT_LOG_WARN,
                   "%s: validator %s has another key than this node, which "
                   "therefore does not vote",
                   status.name, name);
        }
    }
    return VT_OK;
}

static vt_status load_setup(struct vt_unit *unit, struct vt_err *err)
{
    struct vt_setup_args args = {.name = unit->args.name,
                                 .recoveries = unit->args.recoveries,
                                 .config_path = unit->args.config_path,
                                 .host_name = unit->args.host_name,
                                 .registry = unit->args.registry,
                                 .memory_bytes = unit->args.memory_bytes,
                                 .defers_pins = vt_pins_have_changed(unit->dir),
                                 .mono_ns = vt_clock_host_mono_ns,
                                 .wall_ms = vt_clock_host_wall_ms};
    const vt_status status = vt_setup_new(&args, &unit->setup, err);

    return status == VT_OK ? vt_setup_check_keys(unit->setup, err) : status;
}

static vt_status open_all(struct vt_unit *unit, struct vt_err *err)
{
    vt_status status = vt_dir_make(unit->dir, err);

    unit->is_halted = 0;
    if (status == VT_OK) {
        status = new_runner(unit, err);
    }
    if (status == VT_OK) {
        status = open_chain(unit, err);
    }
    if (status == VT_OK) {
        status = vt_fork_watch_begin(&unit->forks, unit->chain,
                                     unit->args.links, unit->dir, err);
    }
    if (status == VT_OK) {
        status = vt_monitor_new(unit->args.monitor, unit->chain, unit->runner,
                                &unit->monitor, err);
    }
    if (status == VT_OK && unit->args.node != NULL) {
        const struct vt_archive_args args = {
            .config = unit->args.node,
            .chain = unit->chain,
            .runner = unit->runner,
            .links = unit->args.links,
            .dir = unit->dir,
            .disk_max_bytes = unit->disk.max_bytes,
            .check_reserve = vt_disk_check_reserve};

        vt_chain_set_peer_namer(unit->chain, name_peer, unit);
        status = vt_archive_new(&args, &unit->archive, err);
        if (status == VT_OK) {
            status = vt_history_open(&args, unit->archive, &unit->history, err);
        }
    }
    return status == VT_OK ? check_identity(unit, err) : status;
}

/* Leaves the stores open. */
static void close_chain(struct vt_unit *unit)
{
    vt_history_close(unit->history);
    unit->history = NULL;
    vt_archive_free(unit->archive);
    unit->archive = NULL;
    vt_monitor_free(unit->monitor);
    vt_chain_free(unit->chain);
    vt_runner_free(unit->runner);
    vt_vote_file_close(unit->votes);
    unit->votes = NULL;
    unit->monitor = NULL;
    unit->chain = unit->forks.chain = NULL;
    unit->runner = NULL;
}

static void close_all(struct vt_unit *unit)
{
    close_chain(unit);
    vt_stores_close(&unit->stores);
}

/* A chain rebuilds its state in the same store, unless the store's own files
 * are so damaged that it cannot be emptied. */
static vt_status open_or_heal(struct vt_unit *unit, struct vt_err *err)
{
    const vt_status status = open_all(unit, err);
    int has_discarded;

    if (status != VT_E_CORRUPT) {
        return status;
    }
    close_chain(unit);
    has_discarded = vt_stores_discard_damaged(&unit->stores);
    vt_stores_close(&unit->stores);
    return has_discarded ? open_all(unit, err) : status;
}

static int lacks_resources(const struct vt_unit *unit)
{
    const int error = vt_disk_probe(unit->dir);

    return error == ENOSPC || error == EDQUOT || error == EFBIG ||
           vt_probe_descriptors(REOPEN_DESCRIPTORS) != 0;
}

vt_status vt_unit_new(const struct vt_unit_args *args, struct vt_unit **out,
                      struct vt_err *err)
{
    struct vt_unit *unit = vt_alloc(sizeof *unit);
    vt_status status;

    *out = NULL;
    if (unit == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for a chain");
    }
    unit->args = *args;
    (void)snprintf(unit->dir, sizeof unit->dir, "%.3800s/%.40s", args->data_dir,
                   args->name);
    status = load_setup(unit, err);
    if (status == VT_OK) {
        status = vt_stores_check_log(unit->setup->config, unit->dir, err);
    }
    if (status == VT_OK) {
        unit->disk.dir = unit->dir;
        unit->disk.max_bytes = unit->setup->config->disk_max_bytes;
        status = open_or_heal(unit, err);
        vt_sections_log_warnings(&unit->setup->config->sections);
        if (status == VT_E_IO && args->may_wait &&
            (args->awaits_storage || lacks_resources(unit))) {
            vt_unit_close(unit, err->text);
            status = VT_OK;
        }
    }
    if (status != VT_OK) {
        vt_unit_free(unit);
        return status;
    }
    *out = unit;
    return VT_OK;
}

/* ---- running ------------------------------------------------------------- */

/* Asked before the chain's thread runs; names live as long as the chain. */
static void describe(const struct vt_unit *unit, struct vt_links_chain *out)
{
    struct vt_chain_status status;
    struct vt_epoch_info epoch;

    memset(out, 0, sizeof *out);
    vt_chain_get_status(unit->chain, &status);
    out->runner = unit->runner;
    out->chain = unit->chain;
    out->chain_id = status.chain_id;
    out->params = status.params;
    out->name = unit->setup->config->name;
    out->canonical = vt_buf_view(&unit->setup->canonical);
    out->send_max_bytes = unit->setup->config->send_max_bytes;
    out->first_height = status.first_height;
    if (vt_chain_epoch(unit->chain, status.epoch, &epoch) == VT_OK) {
        out->member_names = epoch.member_names;
        out->member_count = epoch.member_count;
    }
}

uint64_t vt_unit_first_new_height(const struct vt_unit *unit)
{
    uint64_t height = unit->started_at;

    if (!unit->is_started) {
        vt_state_unref(vt_chain_state(unit->chain, &height));
    }
    return height + 1;
}

vt_status vt_unit_start(struct vt_unit *unit, struct vt_err *err)
{
    struct vt_chain_status now;
    struct vt_links_chain link;
    uint64_t height;
    struct vt_state *state = vt_chain_state(unit->chain, &height);
    vt_status status;

    unit->started_at = height;
    vt_chain_get_status(unit->chain, &now);
    if (vt_chain_custody_paused_ms(unit->chain) != 0) {
        vt_problem_report(VT_CAUSE_UNRECONCILED, vt_unit_name(unit),
                          "custody is paused after a restore: nothing is "
                          "withdrawn, signed or paid outside");
    }
    tell_revocations(unit, now.final_time_ms);
    describe(unit, &link);
    status = vt_channel_get(unit->setup->rules, state, &link.policy);
    if (status == VT_OK) {
        status = vt_runner_start(unit->runner, unit->chain, err);
        unit->is_started = 1;
    }
    if (status == VT_OK) {
        vt_monitor_start(unit->monitor);
    }
    if (status == VT_OK && unit->args.links != NULL) {
        status = vt_links_add_chain(unit->args.links, &link, err);
        (void)vt_runner_post(unit->runner, tell_plugins, unit);
        /* for what was decided since; the next block asks again */
        (void)vt_runner_post(unit->runner, tell_access, unit);
        (void)vt_runner_post(unit->runner, begin_sources, unit);
    }
    vt_state_unref(state);
    if (status != VT_OK) {
        return status;
    }
    vt_history_start(unit->history);
    return vt_archive_start(unit->archive, err);
}

void vt_unit_stop(struct vt_unit *unit)
{
    if (unit == NULL || !unit->is_started) {
        return;
    }
    if (unit->args.links != NULL) {
        vt_links_remove_chain(unit->args.links, vt_chain_id(unit->chain));
    }
    vt_archive_stop(unit->archive);
    vt_history_stop(unit->history);
    vt_monitor_stop(unit->monitor);
    vt_runner_stop(unit->runner);
    unit->is_started = 0;
    if (!unit->is_halted) {
        vt_disk_note_clean_stop(unit->dir);
    }
}

void vt_unit_free(struct vt_unit *unit)
{
    if (unit == NULL) {
        return;
    }
    close_all(unit);
    vt_stores_fini(&unit->stores);
    vt_setup_free(unit->setup);
    vt_free(unit);
}

/* ---- reopening ----------------------------------------------------------- */

/* The operator may have raised disk_max, so it is read again. */
static int is_within_disk_max(struct vt_unit *unit)
{
    struct vt_chain_config *config = NULL;
    struct vt_err err = VT_ERR_INIT;

    if (vt_chain_config_load(unit->setup->config->path, &config, &err) ==
        VT_OK) {
        unit->disk.max_bytes = config->disk_max_bytes;
        vt_chain_config_free(config);
    } else if (unit->disk.max_bytes != 0) {
        vt_log("node", VT_LOG_WARN, "%s: disk_max cannot be read again: %s",
               vt_unit_name(unit), err.text);
        unit->reopened_ns = vt_clock_mono_ns();
        unit->pause_ns = PAUSE_MAX_NS;
    }
    return unit->disk.max_bytes == 0 ||
           vt_disk_used(unit->dir) <= unit->disk.max_bytes;
}

int vt_unit_is_halted(const struct vt_unit *unit)
{
    return unit->is_halted;
}

int vt_unit_should_reopen(struct vt_unit *unit)
{
    if (!unit->wants_reopen ||
        vt_clock_mono_ns() - unit->reopened_ns < unit->pause_ns ||
        vt_probe_descriptors(REOPEN_DESCRIPTORS) != 0) {
        return 0;
    }
    if (!is_within_disk_max(unit)) {
        report_disk_max(unit);
        return 0;
    }
    return vt_disk_probe(unit->dir) == 0;
}

vt_status vt_unit_reopen(struct vt_unit *unit, struct vt_err *err)
{
    const uint64_t now_ns = vt_clock_mono_ns();
    vt_status status;

    /* Backs off from an error that the probe does not see. */
    if (unit->pause_ns == 0 || now_ns - unit->reopened_ns > 2 * PAUSE_MAX_NS) {
        unit->pause_ns = PAUSE_MIN_NS;
    } else if (unit->pause_ns < PAUSE_MAX_NS) {
        unit->pause_ns *= 2;
    }
    unit->reopened_ns = now_ns;
    vt_log("node", VT_LOG_INFO, "%s: reopening the chain from its log",
           vt_unit_name(unit));
    close_all(unit);
    vt_disk_drop_cache(unit->dir);
    status = open_or_heal(unit, err);
    if (status != VT_OK) {
        return status;
    }
    unit->wants_reopen = 0;
    return VT_OK;
}

void vt_unit_end_outage(struct vt_unit *unit)
{
    if (!unit->wants_reopen) {
        (void)vt_problem_resolve(VT_CAUSE_STORAGE, vt_unit_name(unit));
        (void)vt_problem_resolve(VT_CAUSE_DISK_MAX, vt_unit_name(unit));
    }
}

void vt_unit_close(struct vt_unit *unit, const char *why)
{
    close_all(unit);
    await_storage(unit, why);
}

static void check_clock(void *arg)
{
    struct vt_unit *unit = arg;

    vt_clocks_check_chain(unit->chain);
    end_sources_if_current(unit);
    vt_fork_watch_update(&unit->forks);
}

void vt_unit_check_clock(struct vt_unit *unit)
{
    if (vt_runner_is_look_due(unit->runner, &unit->clock_turn)) {
        (void)vt_runner_post(unit->runner, check_clock, unit);
    }
}

struct vt_chain *vt_unit_chain(const struct vt_unit *unit)
{
    return unit->chain;
}

struct vt_runner *vt_unit_runner(const struct vt_unit *unit)
{
    return unit->runner;
}

struct vt_monitor *vt_unit_monitor(const struct vt_unit *unit)
{
    return unit->monitor;
}

struct vt_archive *vt_unit_archive(const struct vt_unit *unit)
{
    return unit->archive;
}

const char *vt_unit_name(const struct vt_unit *unit)
{
    return unit->setup->config->name;
}

const char *vt_unit_parent(const struct vt_unit *unit)
{
    return unit->setup->config->parent;
}
