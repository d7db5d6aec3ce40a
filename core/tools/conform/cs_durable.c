/* SPDX-License-Identifier: Apache-2.0
 *
 * cs_durable.c - checks that a validator records a vote before it casts it.
 *
 * A crash exposes a missing record only if it hits the right moment and the
 * other validators then behave in just the right way. These tests therefore
 * judge the order of the effects themselves, and cut the power of the whole
 * cluster exactly when a vote leaves.
 *
 * Messages and records are opaque. A signed vote is recognised by the signature
 * that the host made and by the block id it covers, an unsigned vote by its
 * class, VT_SEND_VOTE or VT_SEND_CERT.
 */
#include "config.h"

#include "conform/tests_consensus.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/list.h"
#include "plugin/fault_model.h"
#include "sim/cheap_sig.h"

#include <inttypes.h>
#include <string.h>

#define VOTES_MAX 256u   /* signed votes remembered per validator */
#define TYPES_MAX 64u    /* message numbers examined */
#define MESSAGE_MAX 512u /* bytes of an unsigned vote examined */
#define NUMBER_LEN 4u    /* fewer bytes than this match by chance */
#define RECORD_MIN 16u   /* so do whole records shorter than this */
#define OUTAGE_MS 10000u
#define RECOVERY_MS 3000u
#define ELECTION_MS 30000u
#define POWER_CUTS 12u

struct signed_vote {
    uint64_t major, minor;
    uint32_t role;
    uint32_t block; /* the newest block it names, or VT_RIG_NOBODY */
    uint32_t life;  /* in which it was cast */
    uint32_t signature_len;
    uint8_t signature[16];
    int is_cast;
};

/* The latest unsigned vote with one message number. */
struct unsigned_vote {
    uint8_t bytes[MESSAGE_MAX];
    size_t len;
    uint64_t step;    /* in which these bytes were first sent */
    uint64_t records; /* emitted before that */
};

struct validator {
    struct signed_vote votes[VOTES_MAX]; /* a ring */
    uint64_t vote_count;
    struct unsigned_vote latest[TYPES_MAX];
    uint64_t records;         /* PERSIST effects so far */
    uint64_t record_step;     /* the step of the latest one */
    uint32_t blocks_recorded; /* blocks older than the newest durable record */
    /* A vote of step unrecorded_step that no record of that step preceded. */
    const struct signed_vote *unrecorded;
    uint64_t unrecorded_step;
    int is_record_late;
};

struct monitor {
    struct vt_rig_monitor hooks;
    struct validator validators[VT_RIG_NODES_MAX];
    uint8_t carries_record[TYPES_MAX];
    uint64_t votes_cast;
};

static struct monitor *monitor_of(const struct vt_rig_node *node)
{
    return VT_CONTAINER(node->rig->args.monitor, struct monitor, hooks);
}

static struct validator *validator_of(const struct vt_rig_node *node)
{
    return &monitor_of(node)->validators[node->index];
}

static int contains(const struct vt_rig_op *op, const uint8_t *part, size_t len)
{
    return op->len >= len && memmem(op->bytes, op->len, part, len) != NULL;
}

/* ---- signed votes -------------------------------------------------------- */

static uint32_t newest_block_in(const struct vt_rig *rig,
                                const struct vt_rig_op *op)
{
    for (uint32_t i = rig->block_count; i > 0; i--) {
        if (contains(op, rig->blocks[i - 1].id, 32)) {
            return i - 1;
        }
    }
    return VT_RIG_NOBODY;
}

/* A statement about a final block cannot be contradicted after a crash, and
 * finality by depth does not rest on votes. */
static int needs_record(const struct vt_rig_node *node,
                        const struct signed_vote *vote)
{
    const struct vt_rig *rig = node->rig;

    return vote->block != VT_RIG_NOBODY &&
           rig->table->finality != VT_FIN_DEPTH &&
           (rig->blocks[vote->block].is_batch ||
            rig->blocks[vote->block].height > node->known);
}

/* Returns whether the same vote was requested before. */
static int compare_with_earlier(struct vt_rig_node *node,
                                const struct signed_vote *vote)
{
    const struct validator *v = validator_of(node);

    for (uint64_t i = 0; i < v->vote_count && i < VOTES_MAX; i++) {
        const struct signed_vote *old = &v->votes[i];

        if (old->role != vote->role || old->major != vote->major ||
            old->minor != vote->minor) {
            continue;
        }
        if (memcmp(old->signature, vote->signature, old->signature_len) == 0) {
            return 1;
        }
        if (old->is_cast && old->life != node->life &&
            node->rig->table->finality != VT_FIN_DEPTH) {
            vt_rig_fail(node,
                        "forgot its vote of role %u at (%" PRIu64 ", %" PRIu64
                        ") in a restart and signs a different one: PERSIST "
                        "the vote before SIGN and restore it in create",
                        vote->role, vote->major, vote->minor);
        }
    }
    return 0;
}

static void on_sign(struct vt_rig_node *node, const struct vt_rig_op *op)
{
    struct validator *v = validator_of(node);
    struct signed_vote vote = {.role = op->role,
                               .major = op->major,
                               .minor = op->minor,
                               .block = newest_block_in(node->rig, op)};
    struct signed_vote *kept = &v->votes[v->vote_count % VOTES_MAX];
    uint8_t hash[32];

    vt_rig_vote_hash(node->rig, op->role, vt_view_of(op->bytes, op->len), hash);
    (void)vt_sim_cheap_sig.sign(node->rig->sk[node->index], hash,
                                vote.signature, &vote.signature_len);
    if (compare_with_earlier(node, &vote)) {
        return;
    }
    if (op->is_early && v->record_step == node->steps) {
        vt_rig_fail(node,
                    "signs a vote of role %u before its record is durable: "
                    "remove VT_EFF_EARLY from the SIGN",
                    op->role);
    }
    *kept = vote;
    v->vote_count++;
    v->is_record_late = 0; /* that record may belong to this vote */
    v->unrecorded_step = node->steps;
    v->unrecorded =
        v->record_step != node->steps && needs_record(node, kept) ? kept : NULL;
}

/* A SEND or COMMIT takes effect, and with it the signatures inside. */
static void cast_votes(struct vt_rig_node *node, const struct vt_rig_op *op)
{
    struct validator *v = validator_of(node);

    for (uint64_t i = 0; i < v->vote_count && i < VOTES_MAX; i++) {
        struct signed_vote *vote = &v->votes[i];

        if (vote->is_cast ||
            !contains(op, vote->signature, vote->signature_len)) {
            continue;
        }
        if (needs_record(node, vote) && vote->block >= v->blocks_recorded) {
            vt_rig_fail(node,
                        "sends a vote of role %u at (%" PRIu64 ", %" PRIu64
                        ") without a durable record: PERSIST the vote before "
                        "SIGN",
                        vote->role, vote->major, vote->minor);
        }
        vote->is_cast = 1;
        vote->life = node->life;
        monitor_of(node)->votes_cast++;
    }
}

/* ---- unsigned votes ------------------------------------------------------ */

static int is_unsigned_vote(const struct vt_rig_node *node,
                            const struct vt_rig_op *op)
{
    if (op->klass > VT_SEND_CERT || op->has_attach || op->proto >= TYPES_MAX ||
        op->len == 0 || op->len > MESSAGE_MAX) {
        return 0;
    }
    for (uint32_t n = 0; n < node->rig->args.members; n++) {
        const struct validator *v = &monitor_of(node)->validators[n];

        for (uint64_t i = 0; i < v->vote_count && i < VOTES_MAX; i++) {
            if (contains(op, v->votes[i].signature,
                         v->votes[i].signature_len)) {
                return 0;
            }
        }
    }
    return 1;
}

static struct vt_view durable_value(const struct vt_rig_node *node,
                                    uint64_t slot)
{
    for (uint32_t i = 0; i < node->slot_count; i++) {
        if (node->slots[i].slot == slot) {
            return vt_view_of(node->slots[i].bytes, node->slots[i].len);
        }
    }
    return vt_view_of(NULL, 0);
}

/* Whether a message holds everything that a pending record changes. */
static int reveals(const struct vt_rig_node *node,
                   const struct unsigned_vote *vote,
                   const struct vt_rig_op *record)
{
    struct vt_view old = durable_value(node, record->slot);
    int has_number = 0;

    for (size_t start = 0; start < record->len; start++) {
        const uint8_t *change = record->bytes + start;
        size_t end = start;

        while (end < record->len &&
               record->bytes[end] != (end < old.len ? old.ptr[end] : 0)) {
            end++;
        }
        if (end == start) {
            continue;
        }
        if (memmem(vote->bytes, vote->len, change, end - start) == NULL) {
            return 0;
        }
        has_number |=
            start + NUMBER_LEN <= record->len &&
            memmem(vote->bytes, vote->len, change, NUMBER_LEN) != NULL;
        start = end;
    }
    return has_number;
}

static int carries_record(const struct vt_rig_node *node,
                          const struct vt_rig_op *op)
{
    for (uint32_t i = 0; i < node->slot_count; i++) {
        if (node->slots[i].len >= RECORD_MIN &&
            contains(op, node->slots[i].bytes, node->slots[i].len)) {
            return 1;
        }
    }
    return 0;
}

static void on_unsigned_vote(struct vt_rig_node *node,
                             const struct vt_rig_op *op)
{
    struct validator *v = validator_of(node);
    struct unsigned_vote *vote = &v->latest[op->proto];
    uint8_t *is_carrier = &monitor_of(node)->carries_record[op->proto];
    int has_record = carries_record(node, op);

    *is_carrier = *is_carrier || has_record;
    if (vote->len == op->len && memcmp(vote->bytes, op->bytes, op->len) == 0) {
        return;
    }
    /* Until a block is final, the slots are all the state there is. */
    if (*is_carrier && !has_record && vote->len > 0 &&
        vote->records == v->records && node->life == 0 &&
        node->rig->truth[0] == 0 && node->op_count == 0) {
        vt_rig_fail(node,
                    "message %u announces a new state without a durable "
                    "record: PERSIST the state before SEND",
                    op->proto);
    }
    memcpy(vote->bytes, op->bytes, op->len);
    vote->len = op->len;
    vote->step = node->steps;
    vote->records = v->records;
    for (uint32_t i = 0; op->is_early && i < node->op_count; i++) {
        const struct vt_rig_op *pending =
            &node->ops[(node->op_first + i) % VT_RIG_OPS_MAX];

        if (pending->type == VT_EFF_PERSIST && reveals(node, vote, pending)) {
            vt_rig_fail(node,
                        "sends vote message %u before its record is durable: "
                        "remove VT_EFF_EARLY from the SEND",
                        op->proto);
        }
    }
}

/* ---- records ------------------------------------------------------------- */

static void on_persist(struct vt_rig_node *node, const struct vt_rig_op *op)
{
    struct validator *v = validator_of(node);

    for (uint32_t i = 0; i < TYPES_MAX && v->record_step != node->steps; i++) {
        if (v->latest[i].step == node->steps &&
            reveals(node, &v->latest[i], op)) {
            vt_rig_fail(node,
                        "sends vote message %u and records it afterwards: "
                        "emit PERSIST before SEND",
                        i);
        }
    }
    if (v->unrecorded != NULL && v->unrecorded_step == node->steps &&
        contains(op, node->rig->blocks[v->unrecorded->block].id, 32)) {
        v->is_record_late = 1;
    }
    v->records++;
    v->record_step = node->steps;
}

static void on_emitted(struct vt_rig_node *node, const struct vt_rig_op *op)
{
    if (op->type == VT_EFF_PERSIST && op->len > 0) {
        on_persist(node, op);
    } else if (op->type == VT_EFF_SIGN) {
        on_sign(node, op);
    } else if (op->type == VT_EFF_SEND && is_unsigned_vote(node, op)) {
        on_unsigned_vote(node, op);
    }
}

static void on_performed(struct vt_rig_node *node, const struct vt_rig_op *op)
{
    if (op->type == VT_EFF_PERSIST && op->len > 0) {
        validator_of(node)->blocks_recorded = op->block_count;
    } else if (op->type == VT_EFF_SEND || op->type == VT_EFF_COMMIT) {
        cast_votes(node, op);
    }
}

static void on_stepped(struct vt_rig_node *node)
{
    const struct validator *v = validator_of(node);

    if (v->is_record_late) {
        vt_rig_fail(node,
                    "signs a vote of role %u and records it afterwards: emit "
                    "PERSIST before SIGN",
                    v->unrecorded->role);
    }
}

/* ---- the runs ------------------------------------------------------------ */

static struct vt_rig *start_run(struct vt_trial *t, struct vt_probe *probe,
                                struct monitor *monitor)
{
    struct vt_rig_args args;

    memset(monitor, 0, sizeof *monitor);
    monitor->hooks =
        (struct vt_rig_monitor){on_emitted, on_performed, on_stepped};
    vt_cs_usual(t, probe, &args);
    args.monitor = &monitor->hooks;
    return vt_rig_new(&args);
}

/* Without a network the validators time out and vote for new leaders. */
static void run_outage(struct vt_rig *rig)
{
    rig->args.loss = 1000;
    rig->calm_ns = OUTAGE_MS * VT_RIG_MS;
    (void)vt_rig_run(rig, OUTAGE_MS + RECOVERY_MS);
}

/* Returns 0 if the run ends with fewer votes. */
static int run_power_cut(struct vt_rig *rig, const struct monitor *monitor,
                         uint32_t votes)
{
    while (monitor->votes_cast < votes) {
        if (vt_rig_is_done(rig) || rig->now_ns > VT_CS_LIMIT_MS * VT_RIG_MS ||
            !vt_rig_step(rig)) {
            return 0;
        }
    }
    for (uint32_t i = 0; i < rig->args.members; i++) {
        vt_rig_die(&rig->nodes[i]);
    }
    VT_EXPECT(rig->args.trial, vt_rig_run(rig, VT_CS_LIMIT_MS),
              "the chain stalls after all validators lose power at vote %u: "
              "STORE the block and PERSIST the vote before SIGN",
              votes);
    return 1;
}

static int await_leader(struct vt_rig *rig)
{
    uint64_t deadline_ns = rig->now_ns + ELECTION_MS * VT_RIG_MS;

    rig->builder = NULL;
    while (rig->builder == NULL && rig->now_ns < deadline_ns &&
           !vt_rig_is_done(rig) && vt_rig_step(rig)) {
    }
    return rig->builder != NULL;
}

/* Stops the first leader for good before it proposes. Returns whether its
 * successor leads the same view. */
static int reuses_view(struct vt_trial *t, struct monitor *monitor,
                       int restarts_voters)
{
    struct vt_probe probe;
    struct vt_rig *rig = start_run(t, &probe, monitor);
    int is_reused = 0;

    if (await_leader(rig)) {
        uint64_t view = rig->build_view;

        for (uint32_t i = 0; i < rig->args.members; i++) {
            if (restarts_voters || &rig->nodes[i] == rig->builder) {
                vt_rig_die(&rig->nodes[i]);
            }
        }
        rig->builder->life++; /* cancels its restart */
        is_reused = await_leader(rig) && rig->build_view == view;
    }
    vt_rig_free(rig);
    return is_reused;
}

void vt_cs_records_first(struct vt_trial *t)
{
    const struct vt_consensus *table = t->module->consensus;
    struct monitor *monitor = vt_trial_alloc(t, sizeof *monitor);
    struct vt_probe probe;
    struct vt_rig *rig;
    int has_more = 1;

    rig = start_run(t, &probe, monitor);
    (void)vt_rig_run(rig, VT_CS_LIMIT_MS);
    vt_rig_free(rig);
    if (table->finality != VT_FIN_DEPTH &&
        (vt_fault_model_of(table).faults & VT_FAULT_PARTITION) != 0) {
        rig = start_run(t, &probe, monitor);
        run_outage(rig);
        vt_rig_free(rig);
    }
    for (uint32_t n = 1; has_more && n <= POWER_CUTS * vt_trial_rounds(t);
         n++) {
        rig = start_run(t, &probe, monitor);
        has_more = run_power_cut(rig, monitor, n);
        vt_rig_free(rig);
    }
    /* The run without restarts excuses protocols with several leaders. */
    VT_EXPECT(t,
              table->finality != VT_FIN_INSTANT ||
                  !reuses_view(t, monitor, 1) || reuses_view(t, monitor, 0),
              "restarted validators elect a second leader for the same view: "
              "PERSIST the vote before SEND and restore it in create");
    vt_free(monitor);
}
