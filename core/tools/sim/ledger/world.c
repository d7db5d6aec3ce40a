/* SPDX-License-Identifier: Apache-2.0
 *
 * world.c - the clusters of a parent and its subchains in one virtual time.
 * Node N of every cluster has the same key and stands for one process, which
 * carries attestations and anchors between its chains as core/node does.
 */
#include "sim/ledger/world.h"

#include "chain/attest.h"
#include "chain/facts.h"
#include "chain/transfers.h"
#include "modules/moves/moves.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#define TICK_NS (20 * VT_SIM_MS)
#define OUTAGE_MAX_NS (120000 * VT_SIM_MS)
#define LOST_NOTE_ODDS 8u /* One in so many notes about transfers is lost. */

const char *const vt_lsim_chain_names[] = {"main", "gold", "silver"};
const char *const vt_lsim_actor_names[] = {"alice", "bob",   "carol", "dave",
                                           "erin",  "frank", "grace"};

enum note_kind {
    NOTE_ATTESTATION,
    NOTE_FACTS,
    NOTE_SUCCESSIONS,
    NOTE_DEMAND,
    NOTE_ANCHOR_UP,
    NOTE_ANCHOR_DOWN
};

/* `len` bytes of a payload follow it. */
struct note {
    enum note_kind kind;
    uint32_t chain, slot;
    struct vt_address sender;
    struct vt_tx_anchor anchor;
    size_t len;
};

struct transfer_delivery {
    uint32_t chain, slot;
    struct vt_transfer_note *note;
};

/* ---- messages ------------------------------------------------------------ */

void vt_lsim_say(struct lsim_world *w, const char *fmt, ...)
{
    char line[512];
    va_list args;
    int used;

    if (w->args->trace == NULL) {
        return;
    }
    used =
        snprintf(line, sizeof line, "%6" PRIu64 " ms  ", w->now_ns / VT_SIM_MS);
    va_start(args, fmt);
    (void)vsnprintf(line + used, sizeof line - (size_t)used, fmt, args);
    va_end(args);
    w->args->trace(w->args->ctx, line);
}

void vt_lsim_violation(struct vt_lsim_chain *c, const char *fmt, ...)
{
    struct lsim_world *w = vt_lsim_inside(c)->world;
    va_list args;

    if (!vt_lsim_is_over(w)) {
        va_start(args, fmt);
        (void)vsnprintf(w->result->violation, sizeof w->result->violation, fmt,
                        args);
        va_end(args);
        vt_lsim_say(w, "VIOLATION %s", w->result->violation);
    }
}

const char *vt_lsim_text(struct vt_lsim_chain *c, const char *fmt, ...)
{
    struct lsim_world *w = vt_lsim_inside(c)->world;
    char *text = w->texts[w->text_count++ % LSIM_TEXTS];
    va_list args;

    va_start(args, fmt);
    (void)vsnprintf(text, sizeof w->texts[0], fmt, args);
    va_end(args);
    return text;
}

/* ---- between the chains of a node ---------------------------------------- */

static void attest(struct lsim_chain *to, const struct sim_node *node,
                   void (*describe)(const struct vt_chain *, struct vt_buf *))
{
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);
    struct note note = {.chain = to->index, .slot = node->index};

    describe(node->chain, &payload);
    note.len = payload.len;
    (void)vt_buf_put(&to->world->notes, &note, sizeof note);
    (void)vt_buf_put(&to->world->notes, payload.data, payload.len);
    vt_buf_fini(&payload);
}

static void introduce(struct lsim_world *w, const struct sim_node *node)
{
    struct vt_buf votes = VT_BUF_INIT(VT_SUCCESSIONS_BYTES_MAX);
    struct note note = {.kind = NOTE_SUCCESSIONS, .slot = node->index};

    vt_attest_successions(node->chain, &votes);
    note.len = votes.len;
    (void)vt_buf_put(&w->notes, &note, sizeof note);
    (void)vt_buf_put(&w->notes, votes.data, votes.len);
    vt_buf_fini(&votes);
}

/* A node introduces a subchain to its parent when either has started. */
static void notice_starts(struct lsim_chain *c)
{
    struct lsim_world *w = c->world;

    for (uint32_t slot = 0; slot < c->shown.nodes; slot++) {
        const int has_started = c->cluster.nodes[slot].up && !c->was_up[slot];

        c->was_up[slot] = c->cluster.nodes[slot].up != 0;
        for (uint32_t i = 1; has_started && i < w->chain_count; i++) {
            const struct sim_node *node = &w->chains[i].cluster.nodes[slot];

            if (node->up && (c->index == 0 || c->index == i)) {
                introduce(w, node);
                vt_chain_meet_parent(node->chain, &w->chains[0].shown.id);
            }
        }
    }
}

static void tell_facts(struct lsim_chain *to, const struct sim_node *node,
                       const struct vt_block *block)
{
    struct note note = {
        .kind = NOTE_FACTS, .chain = to->index, .slot = node->index};
    struct vt_buf facts = VT_BUF_INIT(VT_FACTS_BYTES_MAX);

    if (to->index == 0) {
        return;
    }
    vt_tell_facts(node->chain, block, &to->shown.id,
                  &to->world->chains[0].shown.id, &facts);
    note.len = facts.len;
    (void)vt_buf_put(&to->world->notes, &note, sizeof note);
    (void)vt_buf_put(&to->world->notes, facts.data, facts.len);
    vt_buf_fini(&facts);
}

static void pass_anchors_down(struct lsim_chain *to,
                              const struct sim_node *node,
                              const struct vt_block *block)
{
    for (uint32_t i = 0; i < block->header.tx_count; i++) {
        const struct vt_tx *tx = &block->txs[i];
        struct note note = {.kind = NOTE_ANCHOR_DOWN,
                            .chain = to->index,
                            .slot = node->index,
                            .sender = tx->sender};

        if (tx->kind == VT_TX_ANCHOR &&
            vt_tx_anchor_decode(tx->payload, &note.anchor) == VT_OK &&
            vt_hash_eq(&note.anchor.chain, &to->shown.id)) {
            (void)vt_buf_put(&to->world->notes, &note, sizeof note);
        }
    }
}

/* A node that has started hears the demand with the next block of either chain.
 */
static void pass_demand(struct lsim_chain *to, const struct sim_node *node)
{
    const struct note note = {
        .kind = NOTE_DEMAND, .chain = to->index, .slot = node->index};

    (void)vt_buf_put(&to->world->notes, &note, sizeof note);
}

static void pass_transfer_note(struct lsim_world *w,
                               const struct sim_node *node,
                               struct vt_transfer_note **note)
{
    for (uint32_t i = 0; i < w->chain_count && *note != NULL; i++) {
        const struct transfer_delivery delivery = {i, node->index, *note};

        if (vt_hash_eq(&w->chains[i].shown.id,
                       vt_transfer_note_addressee(*note)) &&
            !w->chains[i].shown.is_closed &&
            w->chains[i].cluster.nodes[node->index].up &&
            vt_buf_put(&w->transfer_notes, &delivery, sizeof delivery) ==
                VT_OK) {
            *note = NULL;
        }
    }
}

/* These notes carry states, which must not outlive their nodes. So the replies
 * are delivered before the next event too. */
static void deliver_transfer_notes(struct lsim_world *w)
{
    struct transfer_delivery d;

    for (size_t at = 0; at < w->transfer_notes.len; at += sizeof d) {
        const struct sim_node *node;

        memcpy(&d, w->transfer_notes.data + at, sizeof d);
        node = &w->chains[d.chain].cluster.nodes[d.slot];
        if (node->up && !vt_lsim_is_over(w) &&
            vt_rng_below(&w->note_rng, LOST_NOTE_ODDS) != 0) {
            vt_chain_post_transfer_note(node->chain, d.note);
        } else {
            vt_transfer_note_free(d.note);
        }
    }
    vt_buf_clear(&w->transfer_notes);
}

void vt_lsim_on_event(void *ctx, struct sim_node *node,
                      const struct vt_chain_event *event)
{
    struct lsim_chain *c = ctx;
    struct lsim_world *w = c->world;

    if (event->type == VT_CHAIN_FINAL) {
        if (event->block->header.height > c->credited_height &&
            !vt_sim_is_twin(node)) {
            c->credited_height = event->block->header.height;
            vt_lsim_note_credits(c, vt_exec_postings(event->exec));
        }
        for (uint32_t i = 0; i < w->chain_count; i++) {
            if (vt_block_asks_vouch(event->block, &w->chains[i].shown.id) ||
                (i == 0 && vt_attest_is_checkpoint(node->chain))) {
                tell_facts(&w->chains[i], node, event->block);
                attest(&w->chains[i], node, vt_attest_state);
            }
            if (i > 0 && (c->index == 0 || c->index == i)) {
                pass_demand(&w->chains[i], node);
            }
            if (c->index == 0 && i > 0) {
                pass_anchors_down(&w->chains[i], node, event->block);
            }
        }
    } else if (event->type == VT_CHAIN_NOTE) {
        pass_transfer_note(w, node, event->note);
    } else if (event->type == VT_CHAIN_EPOCH && c->index > 0) {
        introduce(w, node);
    } else if (event->type == VT_CHAIN_ANCHOR) {
        const struct note note = {.kind = NOTE_ANCHOR_UP,
                                  .slot = node->index,
                                  .anchor = event->anchor};

        (void)vt_buf_put(&w->notes, &note, sizeof note);
    }
}

static void deliver_demand(const struct lsim_chain *c,
                           const struct sim_node *node)
{
    const struct sim_node *parent =
        &c->world->chains[0].cluster.nodes[node->index];
    const int is_uninformed = c->world->scenario->has_uninformed_node &&
                              node->index + 1 == c->shown.nodes;
    struct vt_buf confirmation = VT_BUF_INIT(VT_CONFIRMATION_LEN);
    struct vt_exit_demand demand;

    if (!parent->up) {
        return;
    }
    vt_attest_demand(parent->chain, &c->shown.id, &demand);
    if (!is_uninformed && (demand.is_active || demand.root.height > 0)) {
        vt_attest_on_demand(node->chain, &demand);
    }
    vt_attest_confirmation(node->chain, &demand.root, &confirmation);
    vt_chain_post_confirmation(parent->chain, vt_buf_view(&confirmation));
    vt_buf_fini(&confirmation);
}

static void deliver(struct lsim_world *w, const struct note *note,
                    struct vt_view payload)
{
    const struct lsim_chain *c = &w->chains[note->chain];
    const struct sim_node *node = &c->cluster.nodes[note->slot];

    if (!node->up || c->shown.is_closed) {
        return;
    }
    switch (note->kind) {
    case NOTE_ATTESTATION:
        vt_chain_vouch(node->chain, payload);
        break;
    case NOTE_FACTS:
        vt_chain_post_facts(node->chain, payload);
        break;
    case NOTE_SUCCESSIONS:
        vt_chain_post_successions(node->chain, payload);
        break;
    case NOTE_DEMAND:
        deliver_demand(c, node);
        break;
    case NOTE_ANCHOR_UP:
        vt_chain_post_anchor(node->chain, &note->anchor);
        break;
    case NOTE_ANCHOR_DOWN:
        vt_chain_anchored(node->chain, &note->sender, &note->anchor);
        break;
    }
}

/* A delivery may cause new notes, which wait for the next event. */
static void deliver_notes(struct lsim_world *w)
{
    struct vt_buf notes = w->notes;
    struct vt_rd rd;

    w->failed = w->failed == VT_OK ? notes.failed : w->failed;
    vt_buf_init(&w->notes, LSIM_NOTES_MAX);
    vt_rd_init(&rd, vt_buf_view(&notes));
    while (rd.left > 0 && w->failed == VT_OK) {
        struct note note = {0};

        vt_rd_copy(&rd, &note, sizeof note);
        deliver(w, &note, vt_rd_bytes(&rd, note.len));
    }
    vt_buf_fini(&notes);
}

/* ---- time ---------------------------------------------------------------- */

static void set_time(struct lsim_world *w, uint64_t now_ns)
{
    w->now_ns = now_ns > w->now_ns ? now_ns : w->now_ns;
    for (uint32_t i = 0; i < w->chain_count; i++) {
        w->chains[i].cluster.now_ns = w->now_ns;
    }
}

void vt_lsim_take_verdict(struct lsim_chain *c)
{
    if (c->cluster.failed || c->cluster.hopeless_hashes > 0) {
        c->world->failed = VT_E_LIMIT;
    } else if (c->result.violations > 0) {
        vt_lsim_violation(&c->shown, "%.170s, on %s", c->result.violation,
                          c->shown.name);
    } else if (c->result.events > c->world->scenario->sim.steps) {
        vt_lsim_violation(&c->shown,
                          "endless run: %s takes more than %" PRIu64
                          " events; if it makes progress, raise --steps",
                          c->shown.name, c->world->scenario->sim.steps);
    }
}

/* A node whose parent is down goes on with what its subchains know. */
static void notice_outage(struct lsim_world *w)
{
    const struct sim_cluster *parent = &w->chains[0].cluster;

    for (uint32_t slot = 0; slot < parent->slots; slot++) {
        for (uint32_t i = 0; !parent->nodes[slot].up && i < LSIM_PENDING_MAX;
             i++) {
            w->pending[i].known_parent_height = 0;
        }
    }
}

/* Returns 0, at that time, if no event comes before `until_ns`. */
static int run_event(struct lsim_world *w, uint64_t until_ns)
{
    struct lsim_chain *next = NULL;
    uint64_t at_ns = until_ns;

    for (uint32_t i = 0; i < w->chain_count; i++) {
        struct lsim_chain *c = &w->chains[i];
        const struct vt_heap_item *top = vt_heap_top(&c->cluster.queue);

        if (!c->shown.is_closed && top != NULL && top->at < at_ns) {
            next = c;
            at_ns = top->at;
        }
    }
    set_time(w, at_ns);
    if (next == NULL) {
        return 0;
    }
    vt_sim_next_event(&next->cluster);
    notice_starts(next);
    if (next->index == 0) {
        notice_outage(w);
    }
    if (w->notes.len > 0) {
        deliver_notes(w);
    }
    deliver_transfer_notes(w);
    vt_lsim_take_verdict(next);
    return 1;
}

static void run_until(struct lsim_world *w, uint64_t until_ns)
{
    while (!vt_lsim_is_over(w) && run_event(w, until_ns)) {
    }
}

static uint64_t executed_height(const struct sim_node *node)
{
    uint64_t height = 0;

    vt_state_unref(vt_chain_state(node->chain, &height));
    return height;
}

uint64_t vt_lsim_common_parent_height(const struct lsim_chain *c)
{
    const struct lsim_chain *parent = c->world->chains;
    uint64_t lowest = c == parent ? 0 : parent->shown.height;

    for (uint32_t i = 0; i < parent->cluster.slots && lowest > 0; i++) {
        const struct sim_node *node = &parent->cluster.nodes[i];
        const uint64_t height = node->up ? executed_height(node) : 0;

        lowest = height < lowest ? height : lowest;
    }
    return lowest;
}

int vt_lsim_is_current(const struct lsim_chain *c, const struct sim_node *node)
{
    return node->up && !vt_sim_is_liar(node) &&
           executed_height(node) >= c->shown.height;
}

/* Returns the node that is furthest ahead, or NULL if none can be read. */
static struct sim_node *find_reader(const struct lsim_chain *c)
{
    struct sim_node *best = NULL;

    for (uint32_t i = 0; i < c->shown.nodes; i++) {
        struct sim_node *node = &c->cluster.nodes[i];

        if (vt_lsim_is_current(c, node) &&
            executed_height(node) == node->final_height &&
            node->first_height <= c->shown.height + 1 &&
            (best == NULL || node->final_height > best->final_height)) {
            best = node;
        }
    }
    return best;
}

static void release_states(struct lsim_world *w)
{
    for (uint32_t i = 0; i < w->chain_count; i++) {
        struct lsim_chain *c = &w->chains[i];

        if (c->state != NULL && !c->shown.is_closed) {
            vt_store_fini(&c->store);
            vt_state_unref(c->state);
            c->state = NULL;
        }
    }
}

/* Without a reader the run is over, and parts see an empty state. */
static void read_state(struct lsim_chain *c, const struct sim_node *reader)
{
    c->reader = reader == NULL ? NULL : reader->chain;
    c->state_height = c->shown.height;
    c->state = reader == NULL ? vt_state_new()
                              : vt_chain_state(c->reader, &c->state_height);
    c->shown.rules =
        reader == NULL ? c->cluster.rules : vt_chain_rules(reader->chain);
    vt_store_init(&c->store, c->state, c->shown.id.b);
    if (reader != NULL) {
        c->shown.validators = reader->validators;
    }
}

/* Validators complete transfers by themselves, so one chain could show the
 * arrival of what the other one's reader has not seen leave. */
static int lags_attestations(const struct lsim_chain *c,
                             const struct sim_node *reader)
{
    const struct lsim_world *w = c->world;
    int lags = 0;

    /* Only a reader that lacks a final block can lack an attested one. */
    for (uint32_t i = 0; i < w->chain_count && !lags &&
                         reader->final_height + 1 < c->cluster.truth_count;
         i++) {
        const struct sim_node *other = find_reader(&w->chains[i]);
        uint64_t height;
        struct vt_state *state =
            other == NULL ? NULL : vt_chain_state(other->chain, &height);

        lags = state != NULL && vt_vouched_highest(state, &c->shown.id).height >
                                    reader->final_height;
        vt_state_unref(state);
    }
    return lags;
}

static struct lsim_chain *find_unreadable(struct lsim_world *w)
{
    for (struct lsim_chain *c = w->chains; c < w->chains + w->chain_count;
         c++) {
        const struct sim_node *reader;

        if (c->state == NULL && ((reader = find_reader(c)) == NULL ||
                                 lags_attestations(c, reader))) {
            return c;
        }
    }
    return NULL;
}

void vt_lsim_read_states(struct lsim_world *w)
{
    const uint64_t give_up_ns = w->now_ns + OUTAGE_MAX_NS;
    struct lsim_chain *c;

    while (!vt_lsim_is_over(w) && (c = find_unreadable(w)) != NULL) {
        run_until(w, w->now_ns + TICK_NS);
        if (w->now_ns > give_up_ns) {
            vt_lsim_violation(&c->shown, "outage: no node of %s comes back",
                              c->shown.name);
        }
    }
    for (uint32_t i = 0; i < w->chain_count; i++) {
        if (w->chains[i].state == NULL) {
            read_state(&w->chains[i], find_reader(&w->chains[i]));
        }
    }
    for (uint32_t i = 0; i < w->chain_count; i++) {
        vt_lsim_model_follow(&w->chains[i], w->chains[i].state_height);
    }
}

void vt_lsim_tick(struct lsim_world *w)
{
    release_states(w);
    run_until(w, w->now_ns + TICK_NS);
    vt_lsim_read_states(w);
    vt_lsim_clients_tick(w);
}

int vt_lsim_wait(struct vt_lsim_chain *c, uint64_t ms)
{
    struct lsim_world *w = vt_lsim_inside(c)->world;
    const uint64_t until_ns = w->now_ns + ms * VT_SIM_MS;

    while (!vt_lsim_is_over(w) && w->now_ns < until_ns) {
        vt_lsim_tick(w);
    }
    return !vt_lsim_is_over(w);
}

static struct vt_hash root_of(const struct sim_node *node)
{
    uint64_t height = 0;
    struct vt_state *state = vt_chain_state(node->chain, &height);
    struct vt_hash root;

    vt_state_root(state, &root);
    vt_state_unref(state);
    return root;
}

/* Returns a correct node that lacks the newest final state, or NULL. */
static const struct sim_node *find_straggler(const struct lsim_chain *c)
{
    const size_t count = c->cluster.truth_count;
    const uint64_t height = count == 0 ? 0 : count - 1;
    struct vt_hash first = {{0}};

    for (uint32_t i = 0; i < c->shown.nodes && !c->shown.is_closed; i++) {
        const struct sim_node *node = &c->cluster.nodes[i];
        struct vt_hash root;

        if (node->is_lost || vt_sim_is_liar(node)) {
            continue;
        }
        if (!node->up || node->final_height != height ||
            executed_height(node) != height) {
            return node;
        }
        root = root_of(node);
        first = vt_hash_is_zero(&first) ? root : first;
        if (!vt_hash_eq(&root, &first)) {
            return node;
        }
    }
    return NULL;
}

/* A chain that keeps making blocks is level only between some of its events. */
void vt_lsim_await_nodes(struct lsim_world *w)
{
    release_states(w);
    for (struct lsim_chain *c = w->chains; c < w->chains + w->chain_count;
         c++) {
        const uint64_t give_up_ns = w->now_ns + OUTAGE_MAX_NS;
        const struct sim_node *node;

        while (!vt_lsim_is_over(w) && (node = find_straggler(c)) != NULL) {
            if (!run_event(w, give_up_ns)) {
                vt_lsim_violation(
                    &c->shown, "I12 liveness: %s of %s %s at height %" PRIu64,
                    node->name, c->shown.name,
                    node->up ? "lacks the newest state" : "stays down",
                    node->final_height);
            }
        }
    }
    vt_lsim_read_states(w);
}

uint64_t vt_lsim_now_ms(const struct vt_lsim_chain *c)
{
    const struct lsim_chain *inside = (const void *)c;

    return (uint64_t)VT_SIM_WALL_START_MS + inside->world->now_ns / VT_SIM_MS;
}

void *vt_lsim_data(struct vt_lsim_chain *c, const struct vt_lsim_part *part)
{
    size_t i = 0;

    while (vt_lsim_parts[i] != part) {
        i++;
    }
    return vt_lsim_inside(c)->data[i];
}

struct vt_registry *vt_lsim_registry(struct vt_lsim_chain *c)
{
    return vt_lsim_inside(c)->world->args->registry;
}

struct vt_lsim_chain *vt_lsim_chain_at(struct vt_lsim_chain *c, uint32_t index)
{
    struct lsim_world *w = vt_lsim_inside(c)->world;

    return index < w->chain_count ? &w->chains[index].shown : NULL;
}
