/* SPDX-License-Identifier: Apache-2.0
 *
 * units.c - see units.h. The API belongs to the loop's thread, so a chain that
 * comes or goes later is told to it there.
 */
#include "node/units.h"

#include "base/alloc.h"
#include "base/log.h"
#include "base/sparse.h"
#include "base/status.h"
#include "chain/retention.h"
#include "net/clocks.h"
#include "net/forks.h"
#include "net/problems.h"
#include "node/anchors.h"
#include "node/moves.h"

#include <semaphore.h>
#include <stdio.h>
#include <string.h>

void vt_units_init(struct vt_units *units, const struct vt_units_args *args)
{
    units->args = *args;
    (void)snprintf(units->hosted_dir, sizeof units->hosted_dir,
                   "%.3900s/subchains", args->config->data_dir);
    (void)pthread_rwlock_init(&units->lock, NULL);
    (void)pthread_mutex_init(&units->changing, NULL);
}

/* Where a chain comes from: the node's INI, an earlier run, or a request. */
enum origin { CONFIGURED, HOSTED, JOINING };

static vt_status new_unit(struct vt_units *units,
                          const struct vt_chain_entry *entry,
                          enum origin origin, struct vt_unit **out,
                          struct vt_err *err)
{
    const int is_hosted = origin != CONFIGURED;
    struct vt_unit_args args = units->args.unit;
    vt_status status;

    /* The others report a failure to whoever starts the node or asks for them.
     * This one would only be missing. */
    args.awaits_storage = origin == HOSTED;
    args.name = entry->name;
    args.recoveries = units->args.config->recoveries;
    args.monitor = &units->args.config->monitor;
    args.node = units->args.config;
    args.config_path = entry->path;
    args.data_dir =
        is_hosted ? units->hosted_dir : units->args.config->data_dir;
    args.miners = is_hosted ? units->args.config->subchains_miners
                            : units->args.config->miners;
    /* A small chain uses little of its tables, and there may be many. */
    vt_alloc_sparsely(is_hosted);
    status = vt_unit_new(&args, out, err);
    vt_alloc_sparsely(0);
    return status;
}

static vt_status add(struct vt_units *units, struct vt_unit *unit)
{
    vt_status status = VT_E_LIMIT;

    (void)pthread_rwlock_wrlock(&units->lock);
    if (units->count < VT_CHAINS_MAX) {
        units->list[units->count++] = unit;
        status = VT_OK;
    }
    (void)pthread_rwlock_unlock(&units->lock);
    return status;
}

/* Takes the unit over. Returns VT_OK or VT_E_LIMIT. */
static vt_status add_closed(struct vt_units *units, struct vt_unit *unit,
                            struct vt_err *err)
{
    if (units->closed_count == VT_CHAINS_MAX) {
        vt_unit_free(unit);
        return vt_err_set(err, VT_E_LIMIT, "more than %u chains",
                          VT_CHAINS_MAX);
    }
    units->closed[units->closed_count++] = unit;
    return VT_OK;
}

/* Returns count if there is none of that name. */
static size_t index_of(struct vt_unit *const *list, size_t count,
                       const char *name)
{
    size_t i = 0;

    while (i < count && strcmp(vt_unit_name(list[i]), name) != 0) {
        i++;
    }
    return i;
}

static struct vt_unit *take_out(struct vt_units *units, const char *name)
{
    struct vt_unit *unit = NULL;
    size_t i;

    (void)pthread_rwlock_wrlock(&units->lock);
    i = index_of(units->list, units->count, name);
    if (i < units->count) {
        unit = units->list[i];
        units->count--;
        memmove(&units->list[i], &units->list[i + 1],
                (units->count - i) * sizeof units->list[0]);
    }
    (void)pthread_rwlock_unlock(&units->lock);
    return unit;
}

static vt_status tell_api(struct vt_units *units, struct vt_unit *unit)
{
    if (units->args.api == NULL) {
        return VT_OK;
    }
    /* The API moves this hold when it has looked at its cursors. */
    (void)vt_chain_hold(vt_unit_chain(unit), VT_HOLD_SUBSCRIBERS, 0);
    return vt_api_add_chain(units->args.api, vt_unit_name(unit),
                            vt_unit_runner(unit), vt_unit_chain(unit),
                            vt_unit_monitor(unit), vt_unit_archive(unit),
                            vt_unit_first_new_height(unit));
}

/* ---- with the node ------------------------------------------------------- */

vt_status vt_units_make(struct vt_units *units,
                        const struct vt_chain_entry *entry, int is_hosted,
                        struct vt_err *err)
{
    struct vt_unit *unit;
    vt_status status =
        new_unit(units, entry, is_hosted ? HOSTED : CONFIGURED, &unit, err);

    if (status == VT_OK && vt_unit_chain(unit) == NULL) {
        return add_closed(units, unit, err);
    }
    if (status == VT_OK) {
        status = add(units, unit);
        if (status != VT_OK) {
            vt_unit_free(unit);
            return vt_err_set(err, status, "more than %u chains",
                              VT_CHAINS_MAX);
        }
        status = tell_api(units, unit);
    }
    return status;
}

static void introduce_family(struct vt_units *units, const char *name);

/* An idle parent has no event that would do this. */
static vt_status pass_demand(struct vt_units *units, struct vt_unit *unit)
{
    const size_t parent =
        index_of(units->list, units->count, vt_unit_parent(unit));

    if (parent < units->count) {
        vt_moves_pass_demand(units, units->list[parent], unit);
    }
    return VT_OK;
}

vt_status vt_units_start(struct vt_units *units, struct vt_err *err)
{
    vt_status status = VT_OK;

    /* children first: a parent that runs already would be ahead of what is
     * read of it */
    for (int is_child = 1; is_child >= 0; is_child--) {
        for (size_t i = 0; i < units->count && status == VT_OK; i++) {
            struct vt_unit *unit = units->list[i];

            if ((vt_unit_parent(unit)[0] != '\0') != is_child) {
                continue;
            }
            if (!is_child) {
                vt_anchors_replay(unit, units->list, units->count);
            }
            status = vt_unit_start(unit, err);
            if (status == VT_OK) {
                (void)pass_demand(units, unit);
            }
            if (status == VT_OK && !is_child) {
                introduce_family(units, vt_unit_name(unit));
            }
        }
    }
    return status;
}

void vt_units_event(struct vt_units *units, const struct vt_chain_event *event)
{
    (void)pthread_rwlock_rdlock(&units->lock);
    vt_anchors_event(units->list, units->count, event);
    vt_moves_event(units, event);
    (void)pthread_rwlock_unlock(&units->lock);
}

void vt_units_stop(struct vt_units *units)
{
    for (size_t i = units->count; i-- > 0;) {
        vt_unit_stop(units->list[i]);
    }
}

void vt_units_free(struct vt_units *units)
{
    for (size_t i = units->count; i-- > 0;) {
        vt_unit_free(units->list[i]);
    }
    for (size_t i = 0; i < units->closed_count; i++) {
        vt_unit_free(units->closed[i]);
    }
    (void)pthread_mutex_destroy(&units->changing);
    (void)pthread_rwlock_destroy(&units->lock);
}

/* ---- while it runs ------------------------------------------------------- */

/* Work on one unit that must be done on the loop's or some chain's thread. */
struct visit {
    struct vt_units *units;
    struct vt_unit *unit;
    vt_status (*work)(struct vt_units *units, struct vt_unit *unit);
    vt_status status;
    sem_t done;
};

static void do_visit(void *arg)
{
    struct visit *visit = arg;

    visit->status = visit->work(visit->units, visit->unit);
    (void)sem_post(&visit->done);
}

/* On the host's thread, or without one on the loop's. The caller holds
 * `changing`, so the list stays as it is. Returns VT_E_STATE when that thread
 * has ended. */
static vt_status visit_on(const struct vt_unit *host,
                          vt_status (*work)(struct vt_units *units,
                                            struct vt_unit *unit),
                          struct vt_units *units, struct vt_unit *unit)
{
    struct visit visit = {.units = units, .unit = unit, .work = work};
    vt_status status;

    (void)sem_init(&visit.done, 0, 0);
    do {
        status = host == NULL
                     ? vt_loop_post(units->args.loop, do_visit, &visit)
                     : vt_runner_post(vt_unit_runner(host), do_visit, &visit);
    } while (host == NULL && status == VT_E_LIMIT);
    while (status == VT_OK && sem_wait(&visit.done) != 0) {
        /* interrupted by a signal */
    }
    (void)sem_destroy(&visit.done);
    return status == VT_OK ? visit.status : status;
}

static vt_status introduce(struct vt_units *units, struct vt_unit *unit)
{
    vt_moves_introduce(units->list, units->count, vt_unit_chain(unit));
    vt_moves_meet_parent(units->list, units->count, vt_unit_chain(unit));
    return VT_OK;
}

/* The chain of this name has started. A parent does not remember its subchains'
 * epochs across a start, so they tell it again. */
static void introduce_family(struct vt_units *units, const char *name)
{
    for (size_t i = 0; i < units->count; i++) {
        struct vt_unit *unit = units->list[i];
        const char *parent = vt_unit_parent(unit);

        if (parent[0] != '\0' && (strcmp(parent, name) == 0 ||
                                  strcmp(vt_unit_name(unit), name) == 0)) {
            (void)visit_on(unit, introduce, units, unit);
        }
    }
}

static vt_status leave_api(struct vt_units *units, struct vt_unit *unit)
{
    vt_api_remove_chain(units->args.api, vt_unit_chain(unit));
    return VT_OK;
}

/* A chain on its way into the API or out of it. */
static vt_status run_errand(struct vt_units *units, struct vt_unit *unit,
                            int is_leaving)
{
    return units->args.api == NULL
               ? VT_OK
               : visit_on(NULL, is_leaving ? leave_api : tell_api, units, unit);
}

static void ask_parent(struct vt_units *units, struct vt_unit *unit)
{
    const size_t parent =
        index_of(units->list, units->count, vt_unit_parent(unit));

    if (parent < units->count) {
        (void)visit_on(units->list[parent], pass_demand, units, unit);
    }
}

static void close_unit(struct vt_units *units, const char *name);

static vt_status open_unit(struct vt_units *units,
                           const struct vt_chain_entry *entry,
                           struct vt_err *err)
{
    struct vt_unit *unit;
    vt_status status;

    /* Or buffers that plugins never fill would keep used pages resident. */
    vt_alloc_trim();
    status = new_unit(units, entry, JOINING, &unit, err);
    if (status != VT_OK) {
        return status;
    }
    if (vt_unit_chain(unit) == NULL) {
        return add_closed(units, unit, err);
    }
    status = vt_unit_start(unit, err);
    if (status == VT_OK) {
        status = add(units, unit);
        if (status != VT_OK) {
            (void)vt_err_set(err, status, "more than %u chains", VT_CHAINS_MAX);
        }
    }
    if (status != VT_OK) {
        vt_unit_stop(unit);
        vt_unit_free(unit);
        return status;
    }
    status = run_errand(units, unit, 0);
    if (status != VT_OK) {
        close_unit(units, entry->name);
        return vt_err_set(err, status,
                          status == VT_E_STATE
                              ? "the node is stopping, or has a chain of this "
                                "name"
                              : "the API has no room for it");
    }
    introduce_family(units, entry->name);
    ask_parent(units, unit);
    return VT_OK;
}

static void close_unit(struct vt_units *units, const char *name)
{
    struct vt_unit *unit = take_out(units, name);

    if (unit == NULL) {
        return;
    }
    vt_unit_stop(unit);
    if (run_errand(units, unit, 1) == VT_OK) {
        vt_unit_free(unit);
    } else {
        /* the API still knows it: it goes when all go */
        (void)add(units, unit);
    }
}

vt_status vt_units_open(struct vt_units *units,
                        const struct vt_chain_entry *entry, struct vt_err *err)
{
    vt_status status;

    (void)pthread_mutex_lock(&units->changing);
    status = open_unit(units, entry, err);
    (void)pthread_mutex_unlock(&units->changing);
    return status;
}

void vt_units_close(struct vt_units *units, const char *name)
{
    size_t at;

    (void)pthread_mutex_lock(&units->changing);
    close_unit(units, name);
    at = index_of(units->closed, units->closed_count, name);
    if (at < units->closed_count) {
        vt_unit_free(units->closed[at]);
        units->closed[at] = units->closed[--units->closed_count];
    }
    vt_forks_forget(name);
    for (enum vt_cause cause = 0; cause < VT_CAUSE_COUNT; cause++) {
        (void)vt_problem_resolve(cause, name);
    }
    (void)pthread_mutex_unlock(&units->changing);
}

/* ---- recovery ------------------------------------------------------------ */

/* On the parent's thread, so that no anchor is missed or told twice. */
static vt_status add_below_parent(struct vt_units *units, struct vt_unit *unit)
{
    const size_t parent =
        index_of(units->list, units->count, vt_unit_parent(unit));

    vt_anchors_replay(units->list[parent], &unit, 1);
    return add(units, unit);
}

static vt_status resume(struct vt_units *units, struct vt_unit *unit,
                        struct vt_err *err)
{
    const size_t parent =
        index_of(units->list, units->count, vt_unit_parent(unit));
    vt_status status;

    units->args.review(units->args.unit.ctx, vt_unit_chain(unit));
    status = parent < units->count
                 ? visit_on(units->list[parent], add_below_parent, units, unit)
                 : add(units, unit);
    if (status != VT_OK) {
        return vt_err_set(err, status,
                          "too many chains, or its parent is busy");
    }
    status = vt_unit_start(unit, err);
    if (status == VT_OK && run_errand(units, unit, 0) != VT_OK) {
        status = vt_err_set(err, VT_E_STATE, "the API does not take the chain");
    }
    if (status != VT_OK) {
        (void)take_out(units, vt_unit_name(unit));
        vt_unit_stop(unit);
        return status;
    }
    introduce_family(units, vt_unit_name(unit));
    ask_parent(units, unit);
    return VT_OK;
}

/* Takes over a unit that neither list nor the API holds. */
static void reopen(struct vt_units *units, struct vt_unit *unit)
{
    struct vt_err err = VT_ERR_INIT;

    if (vt_unit_reopen(unit, &err) != VT_OK ||
        resume(units, unit, &err) != VT_OK) {
        vt_log("node", VT_LOG_ERROR, "%s cannot be reopened yet: %s",
               vt_unit_name(unit), err.text);
        vt_unit_close(unit, err.text);
        (void)add_closed(units, unit, NULL);
        return;
    }
    vt_unit_end_outage(unit);
}

/* A subchain waits for a closed parent, from which it reads its anchors. */
static int is_due(const struct vt_units *units, struct vt_unit *unit)
{
    return index_of(units->closed, units->closed_count, vt_unit_parent(unit)) ==
               units->closed_count &&
           vt_unit_should_reopen(unit);
}

void vt_units_recover(struct vt_units *units)
{
    (void)pthread_mutex_lock(&units->changing);
    for (size_t i = units->closed_count; i-- > 0;) {
        struct vt_unit *unit = units->closed[i];

        if (is_due(units, unit)) {
            units->closed[i] = units->closed[--units->closed_count];
            reopen(units, unit);
        }
    }
    /* A halted chain keeps answering queries until it can be reopened. */
    for (size_t i = units->count; i-- > 0;) {
        struct vt_unit *unit = units->list[i];

        if (!is_due(units, unit)) {
            continue;
        }
        vt_unit_stop(take_out(units, vt_unit_name(unit)));
        if (run_errand(units, unit, 1) == VT_OK) {
            reopen(units, unit);
        } else {
            (void)add(units, unit); /* the node is stopping */
        }
    }
    if (units->closed_count > 0) {
        vt_problem_report(
            VT_CAUSE_CHAIN_CLOSED, VT_WHOLE_NODE,
            "a chain is closed because its storage cannot be opened");
    } else {
        (void)vt_problem_resolve(VT_CAUSE_CHAIN_CLOSED, VT_WHOLE_NODE);
    }
    (void)pthread_mutex_unlock(&units->changing);
}

static vt_status review(struct vt_units *units, struct vt_unit *unit)
{
    units->args.review(units->args.unit.ctx, vt_unit_chain(unit));
    return VT_OK;
}

void vt_units_review(struct vt_units *units)
{
    (void)pthread_mutex_lock(&units->changing);
    for (size_t i = 0; i < units->count; i++) {
        (void)visit_on(units->list[i], review, units, units->list[i]);
    }
    (void)pthread_mutex_unlock(&units->changing);
}

int vt_units_are_halted(struct vt_units *units)
{
    int are_halted = 1;

    (void)pthread_rwlock_rdlock(&units->lock);
    for (size_t i = 0; i < units->count; i++) {
        are_halted &= vt_unit_is_halted(units->list[i]);
    }
    (void)pthread_rwlock_unlock(&units->lock);
    return are_halted;
}

void vt_units_check_clocks(struct vt_units *units)
{
    uint64_t drift_ns = UINT64_MAX;

    (void)pthread_rwlock_rdlock(&units->lock);
    for (size_t i = 0; i < units->count; i++) {
        struct vt_unit *unit = units->list[i];
        const uint64_t own_ns =
            vt_chain_conf(vt_unit_chain(unit))->time_drift_ns;

        drift_ns = own_ns < drift_ns ? own_ns : drift_ns;
        vt_unit_check_clock(unit);
    }
    (void)pthread_rwlock_unlock(&units->lock);
    if (units->args.unit.links != NULL) {
        vt_clocks_check_peers(units->args.unit.links,
                              (int64_t)(drift_ns / 1000000u));
    }
}
