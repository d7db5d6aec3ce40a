/* SPDX-License-Identifier: Apache-2.0
 *
 * hosting.c - the thread that starts and stops chains, and the decisions. Files
 * are in hosted_files.c.
 */
#include "node/hosting.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/items.h"
#include "base/log.h"
#include "base/queue.h"
#include "base/status.h"
#include "ledger/module.h"
#include "modules/subchains/subchains.h"
#include "net/problems.h"
#include "node/hosted_files.h"

#include <pthread.h>
#include <stdio.h>
#include <string.h>

#define JOBS_MAX (4u * VT_CHAINS_MAX)
#define REFUSALS_MAX VT_CHAINS_MAX
#define OWNERS_MAX 4u

/* A chain that is registered, or everything that is (name ""), or a wish. */
struct job {
    char name[33], parent[33];
    struct vt_state *state; /* of the parent */
    struct vt_api_wish *wish;
};

struct refusal {
    char name[33];
    char why[256];
    int has_failed; /* the node has accepted it, but could not join */
};

struct vt_hosting {
    struct vt_hosting_args args;
    struct vt_hosted_files files;
    struct vt_address owners[OWNERS_MAX];
    uint32_t owner_count;
    struct vt_queue *jobs;
    pthread_t thread;
    int is_started;
    pthread_mutex_t lock; /* of the two below */
    struct refusal refusals[REFUSALS_MAX];
    uint32_t next_refusal;
};

/* ---- what is told about a chain that does not run ------------------------ */

static struct refusal *find_refusal(struct vt_hosting *h, const char *name)
{
    for (uint32_t i = 0; i < REFUSALS_MAX; i++) {
        if (strcmp(h->refusals[i].name, name) == 0) {
            return &h->refusals[i];
        }
    }
    return NULL;
}

/* Whoever registers a subchain can make it fail here. So that is a problem of
 * the node, which takes nothing out of service. */
static void set_refusal(struct vt_hosting *h, const char *name, const char *why,
                        int has_failed)
{
    unsigned failures = 0;
    struct refusal *r;

    (void)pthread_mutex_lock(&h->lock);
    r = find_refusal(h, name);
    if (r == NULL && why[0] != '\0') {
        r = &h->refusals[h->next_refusal++ % REFUSALS_MAX];
    }
    if (r != NULL) {
        (void)snprintf(r->name, sizeof r->name, "%s", name);
        (void)snprintf(r->why, sizeof r->why, "%s", why);
        r->has_failed = has_failed;
    }
    for (uint32_t i = 0; i < REFUSALS_MAX; i++) {
        failures += (unsigned)h->refusals[i].has_failed;
    }
    (void)pthread_mutex_unlock(&h->lock);
    if (failures > 0) {
        vt_problem_report(VT_CAUSE_NOT_JOINED, VT_WHOLE_NODE,
                          "accepted subchains that could not be joined: %u",
                          failures);
    } else {
        (void)vt_problem_resolve(VT_CAUSE_NOT_JOINED, VT_WHOLE_NODE);
    }
}

static void set_why(struct vt_hosting *h, const char *name, const char *why)
{
    set_refusal(h, name, why, 0);
}

static void get_why(void *ctx, const char *name, char out[256])
{
    struct vt_hosting *h = ctx;
    const struct refusal *r;

    (void)pthread_mutex_lock(&h->lock);
    r = find_refusal(h, name);
    (void)snprintf(out, 256, "%s", r == NULL ? "" : r->why);
    (void)pthread_mutex_unlock(&h->lock);
}

void vt_hosting_refuse(struct vt_hosting *h, const char *name, const char *why)
{
    vt_problem_report(VT_CAUSE_NOT_RUNNING, name, "%s", why);
    set_why(h, name, why);
}

/* ---- starting and stopping ----------------------------------------------- */

static int is_configured(const struct vt_hosting *h, const char *name)
{
    for (size_t i = 0; i < h->args.config->chain_count; i++) {
        if (strcmp(h->args.config->chains[i].name, name) == 0) {
            return 1;
        }
    }
    return 0;
}

static vt_status start_chain(struct vt_hosting *h, const struct job *job,
                             const struct vt_subchain *s, struct vt_view ini,
                             struct vt_err *err)
{
    struct vt_chain_entry entry;
    struct vt_hosted_ask ask = {.name = job->name,
                                .parent = job->parent,
                                .chain = &s->what.chain,
                                .params = &s->what.params,
                                .registration = s,
                                .parent_state = job->state,
                                .ini = ini.len > 0 ? ini : s->what.ini,
                                .host_name = h->args.host_name,
                                .registry = h->args.registry};
    vt_status status = vt_hosted_install(&h->files, &ask, &entry, err);

    if (status == VT_OK) {
        status = vt_units_open(h->args.units, &entry, err);
        if (status != VT_OK) {
            vt_hosted_remove(&h->files, job->name, 0);
        }
        vt_hosted_entry_fini(&entry);
    }
    if (status != VT_OK) {
        vt_log("node", VT_LOG_WARN, "subchain %s does not run here: %s",
               job->name, err->text);
        /* A client that has asked for it gets the error. */
        set_refusal(h, job->name, err->text, job->wish == NULL);
        return status;
    }
    set_why(h, job->name, "");
    vt_log("node", VT_LOG_INFO, "subchain %s of %s runs here now", job->name,
           job->parent);
    return VT_OK;
}

static void stop_chain(struct vt_hosting *h, const char *name, int is_left,
                       const char *why)
{
    vt_units_close(h->args.units, name);
    vt_hosted_remove(&h->files, name, is_left);
    set_why(h, name, why);
    vt_log("node", VT_LOG_INFO, "subchain %s does not run here any more: %s",
           name, why);
}

/* ---- decisions ----------------------------------------------------------- */

static int is_welcome(const struct vt_hosting *h,
                      const struct vt_address *owner)
{
    return h->args.config->subchains_accept == VT_ACCEPT_AUTO &&
           (h->owner_count == 0 ||
            vt_address_find(h->owners, h->owner_count, owner) != UINT32_MAX);
}

/* Two main chains may register the same name; a node has it once. Returns
 * VT_E_STATE when another chain has it here. */
static vt_status find_own(const struct vt_hosting *h, const struct job *job,
                          int *runs, struct vt_err *err)
{
    char parent[33];

    *runs = vt_hosted_runs(&h->files, job->name, parent);
    if (is_configured(h, job->name)) {
        return vt_err_set(err, VT_E_STATE,
                          "[chains] of the node's INI has a chain %s",
                          job->name);
    }
    if (parent[0] != '\0' && strcmp(parent, job->parent) != 0) {
        return vt_err_set(err, VT_E_STATE, "this node runs a chain %s of %s",
                          job->name, parent);
    }
    return VT_OK;
}

static void decide(struct vt_hosting *h, const struct job *job)
{
    const struct vt_view node = vt_view_str(h->args.config->name);
    const struct vt_view none = {NULL, 0};
    struct vt_err err = VT_ERR_INIT;
    struct vt_subchain s;
    char owner[91] = "";
    int is_wanted;
    int runs;

    if (vt_subchain_get(job->state, vt_view_str(job->name), &s) != VT_OK) {
        return;
    }
    is_wanted = !s.is_archived && vt_subchain_admits(&s, node);
    if (find_own(h, job, &runs, &err) != VT_OK) {
        if (is_wanted) {
            set_why(h, job->name, err.text);
        }
        return;
    }
    if (runs && !is_wanted) {
        stop_chain(h, job->name, 0,
                   s.is_archived
                       ? "it is archived"
                       : "the registration no longer lists this node");
        return;
    }
    if (!is_wanted) {
        set_why(h, job->name, "");
    }
    if (runs || !is_wanted) {
        return;
    }
    if (vt_hosted_is_left(&h->files, job->name)) {
        set_why(h, job->name, "left: `vtchain chain join` starts it again");
        return;
    }
    if (h->args.config->subchains_accept == VT_ACCEPT_OFF) {
        set_why(h, job->name,
                "[subchains] accept = off: `vtchain chain join` starts it");
        return;
    }
    if (is_welcome(h, &s.owner)) {
        (void)start_chain(h, job, &s, none, &err);
        return;
    }
    (void)vt_address_format("vt", &s.owner, owner);
    set_why(h, job->name, "invited: `vtchain chain join` starts it");
    vt_log("node", VT_LOG_INFO,
           "%s invites this node to run subchain %s: `vtchain chain join %s` "
           "does",
           owner, job->name, job->name);
}

static void decide_all(struct vt_hosting *h, struct job *job)
{
    uint64_t count = 0;

    (void)vt_subchain_count_get(job->state, &count);
    for (uint64_t i = 0; i < count && !vt_queue_closed(h->jobs); i++) {
        struct vt_view name;

        if (vt_subchain_name_get(job->state, i, &name) == VT_OK) {
            (void)snprintf(job->name, sizeof job->name, "%.*s", (int)name.len,
                           (const char *)name.ptr);
            decide(h, job);
        }
    }
}

static vt_status grant(struct vt_hosting *h, const struct job *job,
                       struct vt_err *err)
{
    const struct vt_api_wish *wish = job->wish;
    struct vt_subchain s;
    int runs;
    vt_status status = find_own(h, job, &runs, err);

    if (status != VT_OK) {
        return status;
    }
    if (wish->is_leave != runs) {
        return vt_err_set(err, VT_E_STATE, "%s %s here", job->name,
                          wish->is_leave ? "does not run" : "runs already");
    }
    if (wish->is_leave) {
        stop_chain(h, job->name, 1, "left");
        return VT_OK;
    }
    if (vt_subchain_get(job->state, vt_view_str(job->name), &s) != VT_OK) {
        return vt_err_set(err, VT_E_NOTFOUND, "no chain %s is registered on %s",
                          job->name, job->parent);
    }
    if (s.is_archived ||
        !vt_subchain_admits(&s, vt_view_str(h->args.config->name))) {
        return vt_err_set(err, VT_E_DENIED,
                          s.is_archived
                              ? "%s is archived"
                              : "%s does not list this node: its owner can add "
                                "it with `vtchain chain add-node`",
                          job->name);
    }
    return start_chain(h, job, &s, wish->ini, err);
}

/* ---- the thread ---------------------------------------------------------- */

static void job_free(struct job *job)
{
    vt_state_unref(job->state);
    vt_free(job);
}

static void run_job(struct vt_hosting *h, struct job *job)
{
    struct vt_err err = VT_ERR_INIT;
    vt_status status;

    if (job->wish != NULL) {
        status = vt_queue_closed(h->jobs)
                     ? vt_err_set(&err, VT_E_STATE, "the node is stopping")
                     : grant(h, job, &err);
        job->wish->done(job->wish, status, err.text);
    } else if (job->name[0] == '\0') {
        decide_all(h, job);
    } else if (!vt_queue_closed(h->jobs)) {
        decide(h, job);
    }
    job_free(job);
}

static void *hosting_thread(void *arg)
{
    struct vt_hosting *h = arg;
    void *job;

    while (vt_queue_pop(h->jobs, &job, 1, UINT64_MAX) == 1) {
        run_job(h, job);
    }
    return NULL;
}

/* Takes the reference over in any case. */
static vt_status push(struct vt_hosting *h, struct vt_state *state,
                      const char *parent, struct vt_view name,
                      struct vt_api_wish *wish)
{
    struct job *job = vt_alloc(sizeof *job);
    vt_status status = VT_E_NOMEM;

    if (job != NULL) {
        job->state = state;
        job->wish = wish;
        (void)snprintf(job->parent, sizeof job->parent, "%s", parent);
        (void)snprintf(job->name, sizeof job->name, "%.*s", (int)name.len,
                       name.len == 0 ? "" : (const char *)name.ptr);
        status = vt_queue_push(h->jobs, job);
        if (status == VT_OK) {
            return VT_OK;
        }
        vt_free(job);
    }
    vt_state_unref(state);
    return status;
}

static vt_status ask(void *ctx, struct vt_api_wish *wish)
{
    struct vt_state *state = vt_state_ref(wish->parent_state);

    return push(ctx, state, wish->parent, vt_view_str(wish->name), wish);
}

/* ---- events -------------------------------------------------------------- */

void vt_hosting_review(struct vt_hosting *h, const struct vt_chain *chain)
{
    const struct vt_chain_config *config = vt_chain_conf(chain);
    const struct vt_view all = {NULL, 0};
    uint64_t height;

    if (config->parent[0] == '\0') {
        (void)push(h, vt_chain_state(chain, &height), config->name, all, NULL);
    }
}

struct changed_block {
    struct vt_hosting *hosting;
    const struct vt_chain *chain;
};

/* A validator that was removed keeps running, because it may still have to vote
 * for its successors. */
static int needs_decision(struct vt_view before, const struct vt_subchain *now)
{
    struct vt_subchain old;

    return vt_subchain_decode(before, &old) != VT_OK ||
           old.is_archived != now->is_archived ||
           !vt_view_eq(old.what.guests, now->what.guests);
}

static void on_change(void *ctx, const struct vt_record_type *record,
                      struct vt_view before, struct vt_view after)
{
    const struct changed_block *b = ctx;
    struct vt_subchain s;
    uint64_t height;

    if (record == &vt_subchain_record &&
        vt_subchain_decode(after, &s) == VT_OK && needs_decision(before, &s) &&
        push(b->hosting, vt_chain_state(b->chain, &height),
             vt_chain_conf(b->chain)->name, s.what.name, NULL) != VT_OK) {
        vt_log("node", VT_LOG_WARN,
               "too many subchains change at a time; what concerns this "
               "node is looked at when it starts again");
    }
}

/* A timer may archive a subchain, so the block's transactions do not tell. A
 * snapshot skips blocks, so any registration may have changed. */
void vt_hosting_event(struct vt_hosting *h, const struct vt_chain_event *event)
{
    struct changed_block block = {h, event->chain};

    if (event->type == VT_CHAIN_FINAL &&
        vt_chain_conf(event->chain)->parent[0] == '\0') {
        vt_store_visit_changes(event->exec->store, on_change, &block);
    } else if (event->type == VT_CHAIN_LANDED) {
        vt_hosting_review(h, event->chain);
    }
}

void vt_hosting_door(struct vt_hosting *h, struct vt_api_hosting *out)
{
    out->ctx = h;
    out->ask = ask;
    out->why = get_why;
}

/* ---- life ---------------------------------------------------------------- */

static vt_status read_owners(struct vt_hosting *h, struct vt_err *err)
{
    const char *list = h->args.config->subchains_owners;
    const char *item;
    char text[96];
    size_t len;

    while ((len = vt_item_next(&list, &item)) > 0) {
        (void)snprintf(text, sizeof text, "%.*s", (int)len, item);
        if (h->owner_count == OWNERS_MAX) {
            return vt_err_set(err, VT_E_INVALID,
                              "[subchains] owners: more than %u", OWNERS_MAX);
        }
        if (vt_address_parse(text, &h->owners[h->owner_count++], err) !=
            VT_OK) {
            return vt_err_wrap(err, "[subchains] owners");
        }
    }
    return VT_OK;
}

vt_status vt_hosting_new(const struct vt_hosting_args *args,
                         struct vt_hosting **out, struct vt_err *err)
{
    struct vt_hosting *h = vt_alloc(sizeof *h);
    vt_status status;

    *out = NULL;
    if (h == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for subchains");
    }
    h->args = *args;
    (void)pthread_mutex_init(&h->lock, NULL);
    h->jobs = vt_queue_new(JOBS_MAX);
    status = h->jobs == NULL ? vt_err_set(err, VT_E_NOMEM, "no memory")
                             : vt_hosted_open(args->config, &h->files, err);
    if (status == VT_OK) {
        status = read_owners(h, err);
    }
    if (status != VT_OK) {
        vt_hosting_free(h);
        return status;
    }
    *out = h;
    return VT_OK;
}

size_t vt_hosting_chains(struct vt_hosting *h, struct vt_chain_entry *out,
                         size_t max)
{
    return vt_hosted_list(&h->files, out, max);
}

vt_status vt_hosting_start(struct vt_hosting *h, struct vt_err *err)
{
    h->is_started = pthread_create(&h->thread, NULL, hosting_thread, h) == 0;
    return h->is_started
               ? VT_OK
               : vt_err_set(err, VT_E_NOMEM, "no thread for subchains");
}

void vt_hosting_stop(struct vt_hosting *h)
{
    void *job;

    if (h == NULL) {
        return;
    }
    vt_queue_close(h->jobs);
    if (h->is_started) {
        (void)pthread_join(h->thread, NULL);
        h->is_started = 0;
    }
    while (vt_queue_pop(h->jobs, &job, 1, 0) == 1) {
        run_job(h, job);
    }
}

void vt_hosting_free(struct vt_hosting *h)
{
    if (h != NULL) {
        vt_queue_free(h->jobs);
        (void)pthread_mutex_destroy(&h->lock);
        vt_free(h);
    }
}
