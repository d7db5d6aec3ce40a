/* SPDX-License-Identifier: Apache-2.0
 *
 * rpc_process.c - tx.process. It reads the transaction, and then lets the
 * modules describe it until they ask for no further search.
 */
#include "api/process/inside.h"

#include "api/archived.h"
#include "api/methods.h"
#include "api/methods/rpc_account.h"
#include "api/own/own.h"
#include "base/alloc.h"
#include "modules/compound/compound.h"

#include <stdio.h>

struct process_hop {
    struct vt_hop hop;
    struct vt_process *process; /* owned until the next hop takes it */
    vt_status status;
    /* The rest is for the first hop. */
    struct vt_hash id;
    struct vt_tx_status where;
    struct vt_archive_job archive;
};

/* ---- what describers ask for --------------------------------------------- */

void vt_process_party(struct vt_process *p, const struct vt_address *account)
{
    const struct vt_caller *caller = &p->call->batch->caller;

    p->story.is_hers |=
        caller->is_signed_in &&
        vt_own_is(&(struct vt_own){.account = &caller->sign_in.account},
                  account);
}

static const struct vt_process_view *open_view(struct vt_process *p,
                                               struct vt_api_chain *chain)
{
    const uint32_t rights =
        vt_caller_rights(&p->call->batch->caller, chain->name);
    struct vt_process_view *view = &p->views[p->view_count];

    if (p->view_count == VT_PROCESS_CHAINS_MAX || chain->far != nullptr ||
        (rights & (VT_RIGHT_READ | VT_RIGHT_OWN)) == 0) {
        return nullptr;
    }
    vt_api_snap(chain, &view->snap);
    if (view->snap.state == nullptr) {
        vt_api_snap_fini(&view->snap);
        return nullptr;
    }
    vt_store_init(&view->store, view->snap.state, (const uint8_t[16]){});
    view->is_own_only = (rights & VT_RIGHT_READ) == 0;
    view->chain = (struct vt_process_chain){
        chain->name, chain->id, &view->snap.status, &view->store,
        (uint64_t)vt_api_next_time_ms(&view->snap)};
    p->view_count++;
    return view;
}

static void close_views(struct vt_process *p)
{
    while (p->view_count > 0) {
        struct vt_process_view *view = &p->views[--p->view_count];

        vt_store_fini(&view->store);
        vt_api_snap_fini(&view->snap);
    }
}

static bool may_see(const struct vt_process *p,
                    const struct vt_process_view *view)
{
    return view != nullptr && (!view->is_own_only || p->story.is_hers);
}

const struct vt_process_chain *vt_process_chain(struct vt_process *p,
                                                const struct vt_hash *id)
{
    const struct vt_api_node *node = p->call->node;
    const struct vt_process_view *view = nullptr;

    for (size_t i = 0; i < p->view_count; i++) {
        view = vt_hash_eq(&p->views[i].chain.id, id) ? &p->views[i] : view;
    }
    for (uint32_t i = 0; i < node->chain_count && view == nullptr; i++) {
        if (vt_hash_eq(&node->chains[i]->id, id)) {
            view = open_view(p, node->chains[i]);
        }
    }
    return may_see(p, view) ? &view->chain : nullptr;
}

/* The bounds of a search may follow a state that changes between two rounds,
 * so they do not tell searches apart. */
static bool is_same(const struct vt_process_query *q, const char *chain,
                    const struct vt_process_search *s)
{
    return strcmp(q->chain, chain) == 0 && q->search.matches == s->matches &&
           q->search.height == s->height &&
           q->search.looks_back == s->looks_back &&
           q->search.key_size == s->key_size &&
           memcmp(q->key, s->key, s->key_size) == 0;
}

static void add_query(struct vt_process *p, const char *chain,
                      const struct vt_process_search *search)
{
    struct vt_process_query *q = search->key_size <= sizeof q->key
                                     ? vt_alloc_array(1, sizeof *q)
                                     : nullptr;

    if (q == nullptr) {
        p->failed = VT_E_NOMEM;
        return;
    }
    *q = (struct vt_process_query){.search = *search};
    (void)snprintf(q->chain, sizeof q->chain, "%s", chain);
    q->search.key = memcpy(q->key, search->key, search->key_size);
    if (search->enough == 0 || search->enough > VT_PROCESS_FOUND_MAX) {
        q->search.enough = VT_PROCESS_FOUND_MAX;
    }
    p->queries[p->query_count++] = q;
}

struct vt_process_found vt_process_find(struct vt_process *p,
                                        const struct vt_process_chain *chain,
                                        struct vt_process_search search)
{
    for (size_t i = 0; i < p->query_count; i++) {
        const struct vt_process_query *q = p->queries[i];

        if (is_same(q, chain->name, &search)) {
            return (struct vt_process_found){q->items, q->count};
        }
    }
    if (p->query_count < VT_PROCESS_SEARCHES_MAX && may_see(p, &p->views[0]) &&
        (search.decides_state || !p->is_brief)) {
        add_query(p, chain->name, &search);
    }
    return (struct vt_process_found){};
}

const struct vt_process_tx *vt_process_find_one(
    struct vt_process *p, const struct vt_process_chain *chain,
    struct vt_process_search search)
{
    search.enough = 1;
    const struct vt_process_found found = vt_process_find(p, chain, search);

    return found.count > 0 ? found.items : nullptr;
}

/* ---- rounds -------------------------------------------------------------- */

static bool describe_action(struct vt_process *p,
                            const struct vt_process_tx *action)
{
    for (auto describer = vt_process_describers; *describer != nullptr;
         describer++) {
        memset(&p->story, 0, offsetof(struct vt_process_story, steps));
        if ((*describer)(p, &p->views[0].chain, action)) {
            return may_see(p, &p->views[0]);
        }
    }
    return false;
}

/* Of several actions, it describes the first that is not done, so that the
 * transaction does not pass for done before all of them are. */
static bool describe(struct vt_process *p)
{
    struct vt_process_tx action;
    struct vt_process_tx done = {};
    struct vt_view rest = {};

    while (vt_process_next_action(&p->asked, &rest, &action)) {
        if (!describe_action(p, &action)) {
            continue;
        }
        if (p->story.state != VT_PROCESS_DONE ||
            p->asked.tx.kind != VT_TX_COMPOUND) {
            return true;
        }
        done = action;
    }
    return done.height != 0 && describe_action(p, &done);
}

static void release(struct vt_hop *hop)
{
    struct vt_process *p = ((struct process_hop *)hop)->process;

    if (p == nullptr) {
        return;
    }
    for (size_t i = 0; i < p->query_count; i++) {
        for (size_t k = 0; k < p->queries[i]->count; k++) {
            vt_process_tx_fini(&p->queries[i]->items[k]);
        }
        vt_free(p->queries[i]);
    }
    vt_process_tx_fini(&p->asked);
    vt_free(p);
}

static int ask_queries(struct vt_hop *hop)
{
    struct process_hop *job = (struct process_hop *)hop;
    const struct vt_process *p = job->process;

    for (size_t i = 0; i < p->query_count && job->status == VT_OK; i++) {
        struct vt_process_query *q = p->queries[i];

        if (!q->is_answered && strcmp(q->chain, hop->chain->name) == 0) {
            job->status = vt_process_answer(hop->chain->chain, q);
        }
    }
    return 1;
}

static void tell(struct vt_hop *hop);

/* Returns false if no search waits. */
static bool send_queries(struct process_hop *job)
{
    struct vt_process *p = job->process;

    for (size_t i = 0; i < p->query_count; i++) {
        struct vt_api_chain *chain =
            vt_api_chain_find(p->call->node, p->queries[i]->chain);

        if (!p->queries[i]->is_answered && chain != nullptr) {
            struct process_hop next = {
                .hop = {.ask = ask_queries, .tell = tell, .release = release},
                .process = p};

            close_views(p);
            job->process = nullptr;
            next.hop.turns = vt_api_block_turns(chain);
            vt_call_send(p->call, chain, &next.hop, sizeof next);
            return true;
        }
    }
    return false;
}

static void respond(struct vt_process *p, bool has_process)
{
    struct vt_json_maker m;

    for (size_t i = 0; i < p->view_count && p->failed == VT_OK; i++) {
        p->failed = p->views[i].store.failed;
    }
    if (p->failed != VT_OK) {
        vt_call_fail(p->call, VT_RPC_INTERNAL,
                     "the steps cannot be read (status %d); see the node's log",
                     (int)p->failed);
        return;
    }
    vt_call_begin_object(p->call, &m);
    if (has_process) {
        vt_json_open_object(&m, "process");
        vt_process_show(p, &m);
    } else {
        vt_json_put_null(&m, "process");
    }
    vt_call_end(p->call, &m);
}

static void tell(struct vt_hop *hop)
{
    struct process_hop *job = (struct process_hop *)hop;
    struct vt_process *p = job->process;
    struct vt_api_chain *chain = vt_api_chain_find(p->call->node, p->chain);
    bool has_process = false;

    p->failed = job->status;
    if (p->failed == VT_OK && p->asked.height != 0 && chain != nullptr &&
        open_view(p, chain) != nullptr) {
        has_process = describe(p);
    }
    if (p->failed != VT_OK || !send_queries(job)) {
        respond(p, has_process);
        close_views(p);
    }
}

/* ---- the transaction ----------------------------------------------------- */

static vt_status take_asked(struct process_hop *job,
                            const struct vt_chain *chain,
                            const struct vt_block *block)
{
    const uint32_t index = job->where.index;

    if (index >= block->header.tx_count) {
        return VT_E_CORRUPT;
    }
    return vt_process_tx_copy(
        chain,
        &(struct vt_process_tx){.tx = block->txs[index],
                                .height = block->header.height,
                                .time_ms = (uint64_t)block->header.time_ms,
                                .has_succeeded =
                                    job->where.receipt.code == VT_TX_DONE},
        index, &job->process->asked);
}

static vt_status read_archived(struct vt_archive_job *archive_job,
                               struct vt_archive *archive)
{
    struct process_hop *job = (struct process_hop *)archive_job->hop;
    struct vt_archived found;
    const vt_status status = vt_api_find_archived_tx(
        archive_job, archive, &job->id, &found, &job->where);

    if (status == VT_OK) {
        job->status = take_asked(job, nullptr, found.block);
    }
    vt_archived_fini(&found);
    return status;
}

static int ask_first(struct vt_hop *hop)
{
    struct process_hop *job = (struct process_hop *)hop;
    struct vt_chain *chain = hop->chain->chain;
    struct vt_block *block = nullptr;

    job->status = vt_chain_tx(chain, &job->id, &job->where);
    if (job->status == VT_OK && job->where.where == VT_TX_FINAL) {
        job->status = vt_chain_block(chain, job->where.height, &block, nullptr);
    }
    if (vt_api_is_tx_archived(hop->chain, job->status, &job->where)) {
        vt_block_unref(block);
        return vt_api_ask_archive(hop, &job->archive, VT_ARCHIVE_BLOCKS,
                                  read_archived);
    }
    if (block != nullptr) {
        job->status = take_asked(job, chain, block);
        vt_block_unref(block);
    }
    return 1;
}

static void tell_first(struct vt_hop *hop)
{
    const struct process_hop *job = (struct process_hop *)hop;

    if (!vt_call_fail_archive(hop->call, &job->archive) &&
        !vt_call_fail_missing_tx(hop->call, hop->chain, job->status,
                                 &job->where, job->archive.is_absent)) {
        tell(hop);
    }
}

void vt_rpc_tx_process(struct vt_call *call, struct vt_args *args)
{
    struct vt_process *p = vt_alloc_array(1, sizeof *p);
    struct process_hop job = {
        .hop = {.ask = ask_first, .tell = tell_first, .release = release},
        .process = p,
        .id = args->id};

    if (p == nullptr) {
        vt_call_fail(call, VT_RPC_BUSY, "the node is out of memory");
        return;
    }
    memset(p, 0, offsetof(struct vt_process, story.steps));
    p->call = call;
    p->is_brief = args->brief;
    (void)snprintf(p->chain, sizeof p->chain, "%s", args->chain->name);
    job.hop.turns = vt_api_block_turns(args->chain);
    vt_call_send(call, args->chain, &job.hop, sizeof job);
}
