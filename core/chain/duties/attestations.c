/* SPDX-License-Identifier: Apache-2.0
 *
 * attestations.c - the queue of this node's attestations of other chains'
 * states. The sources take turns. See attestations.h for the order of a
 * source's states.
 */
#include "chain/duties/attestations.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "chain/duties/duties.h"
#include "ledger/rules.h"

#include <string.h>

struct entry {
    struct vt_buf payload;
    uint64_t height;
    /* The last accepted state that the subchain has confirmed since. */
    struct vt_hash confirmed_root;
    int names_validators;
    int is_wanted; /* by the ledger, when it was last asked */
};

struct vt_attestation_source {
    struct vt_hash chain;
    uint64_t turn;                        /* The lowest is next. */
    struct entry entries[VT_VOUCHED_MAX]; /* the oldest first */
    size_t count;                         /* With 0, any chain may take it. */
};

static void remove_entry(struct vt_attestation_source *source, struct entry *e)
{
    const size_t later = --source->count - (size_t)(e - source->entries);

    vt_buf_fini(&e->payload);
    memmove(e, e + 1, later * sizeof *e);
}

/* ---- sending ------------------------------------------------------------- */

/* An attestation that the ledger does not want now is kept until it has
 * accepted a state as high, because it may count once the ledger knows other
 * validators. A source has used its turn when the ledger takes one. */
static void refresh_entries(struct vt_duties *duties,
                            struct vt_attestation_source *source)
{
    const uint64_t accepted =
        vt_vouched_highest(duties->ctx->tip.state, &source->chain).height;

    for (size_t i = source->count; i-- > 0;) {
        struct entry *e = &source->entries[i];
        const uint32_t code = vt_say_rehearse(duties->intake, VT_TX_MOVE,
                                              vt_buf_view(&e->payload));

        if (e->is_wanted && code != VT_TX_DONE) {
            source->turn = ++duties->moves.attestations.last_turn;
        }
        e->is_wanted = code == VT_TX_DONE;
        /* From rule version 3, none that names validators is ever wanted. */
        if (code == VT_TX_BAD_PAYLOAD ||
            (!e->is_wanted && e->height <= accepted)) {
            remove_entry(source, e);
        }
    }
}

/* A restored subchain may have made an attestation while this copy of its
 * parent was old. It waits until the subchain has seen the current root.
 * Returns 0 if the parent has no such root. */
static int find_root_to_confirm(const struct vt_duties *duties,
                                const struct vt_hash *chain,
                                struct vt_hash *out)
{
    const struct vt_rules *rules = vt_epochs_rules(duties->epochs);
    struct vt_exit_demand demand = {0};

    if (!rules->is_subchain) {
        vt_exit_demand_of(rules, duties->ctx->tip.state, chain, &demand);
    }
    *out = demand.root.state;
    return demand.root.height > 0;
}

/* Whether the entry would overwrite this node's attestation of new validators
 * in the ledger, where a slower validator may still need it. */
static int overwrites_validators(const struct vt_attestation_source *source,
                                 const struct entry *e)
{
    for (const struct entry *older = source->entries; older < e; older++) {
        if (older->names_validators &&
            (e->height - older->height) % VT_VOUCHED_MAX == 0) {
            return 1;
        }
    }
    return 0;
}

static uint64_t urgency(const struct vt_attestation_source *source,
                        const struct entry *e)
{
    return overwrites_validators(source, e) ? 0
                                            : vt_attestation_rank(e->height);
}

/* No state passes one that names validators, in either direction, because they
 * decide whose attestations count. Returns NULL if none can be sent. */
static struct entry *choose_entry(const struct vt_duties *duties,
                                  struct vt_attestation_source *source)
{
    struct entry *best = NULL;
    struct vt_hash root;
    const int has_root = find_root_to_confirm(duties, &source->chain, &root);

    for (size_t i = 0; i < source->count; i++) {
        struct entry *e = &source->entries[i];

        if (!e->is_wanted ||
            (has_root && !vt_hash_eq(&root, &e->confirmed_root))) {
            continue;
        }
        if (e->names_validators) {
            return best != NULL ? best : e;
        }
        if (best == NULL || urgency(source, e) > urgency(source, best)) {
            best = e;
        }
    }
    return best;
}

static int is_before(const struct vt_attestation_source *source,
                     const struct vt_attestation_source *other)
{
    return source->count > 0 && (other == NULL || source->turn < other->turn);
}

uint32_t vt_attestations_say(struct vt_duties *duties, struct vt_view payload)
{
    return vt_say(duties->intake, VT_TX_MOVE, payload,
                  duties->ctx->tip.height + VT_ATTESTATION_LIFETIME);
}

int vt_attestations_send(struct vt_duties *duties)
{
    const struct vt_attestations *queue = &duties->moves.attestations;
    struct vt_attestation_source *next = NULL;
    struct entry *entry = NULL;

    if (!vt_epochs_rules(duties->epochs)->is_subchain &&
        !duties->moves.has_caught_up) {
        return 0;
    }
    for (size_t i = 0; i < queue->count; i++) {
        struct vt_attestation_source *source = &queue->sources[i];
        struct entry *e;

        if (is_before(source, next)) {
            refresh_entries(duties, source);
        }
        /* That may have ended the source's turn, or removed its last entry. */
        if (is_before(source, next) &&
            (e = choose_entry(duties, source)) != NULL) {
            next = source;
            entry = e;
        }
    }
    if (entry != NULL &&
        vt_attestations_say(duties, vt_buf_view(&entry->payload)) !=
            VT_TX_DONE) {
        remove_entry(next, entry);
    }
    return entry != NULL;
}

/* ---- queueing ------------------------------------------------------------ */

static struct vt_attestation_source *find_source(
    const struct vt_attestations *queue, const struct vt_hash *chain)
{
    for (size_t i = 0; i < queue->count; i++) {
        if (queue->sources[i].count > 0 &&
            vt_hash_eq(&queue->sources[i].chain, chain)) {
            return &queue->sources[i];
        }
    }
    return NULL;
}

/* Returns an empty source whose turn is the last, or NULL without memory. */
static struct vt_attestation_source *add_source(struct vt_attestations *queue,
                                                const struct vt_hash *chain)
{
    struct vt_attestation_source *sources = queue->sources;
    size_t i = 0;

    while (i < queue->count && sources[i].count > 0) {
        i++;
    }
    if (i == queue->count) {
        sources = i == VT_SUBCHAINS_MAX
                      ? NULL
                      : vt_grow(sources, sizeof *sources, i, &queue->cap, 1);
        if (sources == NULL) {
            return NULL;
        }
        queue->sources = sources;
        queue->count++;
    }
    sources[i] = (struct vt_attestation_source){.chain = *chain,
                                                .turn = ++queue->last_turn};
    return &sources[i];
}

static int matters_less(const struct entry *a, const struct entry *b)
{
    return a->is_wanted != b->is_wanted ? b->is_wanted
                                        : vt_attestation_rank(a->height) <
                                              vt_attestation_rank(b->height);
}

/* The newest state stays, because no other proves its transfers. One that names
 * validators goes only if there is no other way. */
static struct entry *choose_victim(struct vt_attestation_source *source)
{
    struct entry *victim = NULL;
    struct entry *newest = NULL;

    for (size_t i = source->count; i-- > 0;) {
        struct entry *e = &source->entries[i];

        if (e->names_validators) {
            continue;
        }
        if (newest == NULL) {
            newest = e;
        } else if (victim == NULL || matters_less(e, victim)) {
            victim = e;
        }
    }
    return victim != NULL ? victim
                          : &source->entries[newest == source->entries];
}

void vt_attestations_add(struct vt_duties *duties, struct vt_view payload)
{
    struct vt_attestations *queue = &duties->moves.attestations;
    struct entry entry = {.payload = VT_BUF_INIT(VT_TX_MAX)};
    struct vt_attestation_source *source = NULL;
    struct vt_tx_move p;

    if (vt_tx_move_decode(payload, &p) == VT_OK &&
        vt_buf_put(&entry.payload, payload.ptr, payload.len) == VT_OK) {
        source = find_source(queue, &p.chain);
        source = source != NULL ? source : add_source(queue, &p.chain);
    }
    if (source == NULL) {
        vt_buf_fini(&entry.payload);
        return;
    }
    if (source->count == VT_VOUCHED_MAX) {
        remove_entry(source, choose_victim(source));
    }
    entry.height = p.height;
    entry.names_validators = p.members.len > 0;
    entry.is_wanted =
        vt_say_rehearse(duties->intake, VT_TX_MOVE, payload) == VT_TX_DONE;
    source->entries[source->count++] = entry;
}

void vt_attestations_confirm(struct vt_attestations *queue,
                             const struct vt_hash *chain,
                             const struct vt_hash *root)
{
    struct vt_attestation_source *source = find_source(queue, chain);

    for (size_t i = 0; source != NULL && i < source->count; i++) {
        source->entries[i].confirmed_root = *root;
    }
}

void vt_attestations_fini(struct vt_attestations *queue)
{
    for (size_t i = 0; i < queue->count; i++) {
        for (size_t j = 0; j < queue->sources[i].count; j++) {
            vt_buf_fini(&queue->sources[i].entries[j].payload);
        }
    }
    vt_free(queue->sources);
    *queue = (struct vt_attestations){0};
}
