/* SPDX-License-Identifier: Apache-2.0
 *
 * universal.c - the plugin: descriptor, options, create, and which event goes
 * where.
 */
#include "inside.h"

#include "common/plugin.h"

#define REST_AFTER_NS UINT64_C(10000000000)
#define REST_TICK_NS UINT64_C(60000000000)

/* ---- options; order is enum uni_key -------------------------------------- */

static const struct vt_key keys[] = {
    {"batch_bytes", VT_T_BYTES, 0, "512KiB", "4KiB..16MiB",
     "Largest batch; while batches are uncertified, this many pending bytes "
     "start the next one at once.",
     "0.1"},
    {"batch_delay", VT_T_DURATION_NS, 0, "20ms", "0ms..10s",
     "Longest wait for batch_bytes while batches have no certificate yet.",
     "0.1"},
    {"heartbeat", VT_T_DURATION_NS, VT_KF_CONSENSUS, "0ms", "0ms..1h",
     "Idle time after which an empty block is made, 0 for never.", "0.1"},
    {"settle", VT_T_DURATION_NS, 0, "500ms", "0ms..1h",
     "Idle time before one empty block puts the latest state root into a "
     "header, 0 for never.",
     "0.1"},
    {"timeout", VT_T_DURATION_NS, 0, "300ms", "10ms..1h",
     "Minimum view timeout: three message delays plus the execution of a "
     "block.",
     "0.1"},
    {"retransmit", VT_T_DURATION_NS, 0, "100ms", "5ms..1m",
     "Interval between retransmissions.", "0.1"},
    {"witness_wait", VT_T_DURATION_NS, 0, "200ms", "5ms..1m",
     "Wait for a shard's signatures before neighbouring shards are asked too; "
     "half of it is the wait for vouches.",
     "0.1"},
    {"lane_wait", VT_T_DURATION_NS, 0, "1s", "0ms..1h",
     "Wait for the author of a transaction's lane before the next lane takes "
     "it, too, 0 for ever.",
     "0.1"},
    {"cut_bytes", VT_T_BYTES, 0, "4MiB", "64KiB..32MiB",
     "Batches of one cut, in bytes.", "0.1"},
    {"shards", VT_T_UINT, VT_KF_CONSENSUS, "0", "0..16",
     "Shards of validators that check each other's batches; 0 chooses one or "
     "two, which is always safe.",
     "0.1"},
    {"audit", VT_T_UINT, VT_KF_CONSENSUS, "0", "0..64",
     "Auditors drawn from other shards to check each batch before execution, "
     "for more than two shards; 0 is none.",
     "0.1"},
    {"vouch_from", VT_T_UINT, 0, "8", "0..1000000",
     "Transactions in a batch from which only f+1 validators check its "
     "signatures, with one shard and rule version 2; 0 is never.",
     "0.1"},
    {"batch_slot", VT_T_DURATION_NS, 0, "30ms", "0ms..10s",
     "Under a steady stream of transactions, all lanes make one batch in each "
     "such period, which saves blocks and adds latency; 0 is never.",
     "0.3"},
};
VT_STATIC_ASSERT(sizeof keys / sizeof keys[0] == UNI_KEY_COUNT,
                 "a row for each enum uni_key");

static void read_options(struct vt_cs *cs, const struct vt_cfg *cfg)
{
    cs_pace_read(&cs->pace, cfg, UNI_KEY_PACE);
    cs->opt.timeout_ns = cfg->u64(cfg, UNI_KEY_TIMEOUT);
    cs->opt.tick_ns = cfg->u64(cfg, UNI_KEY_RETRANSMIT);
    cs->opt.witness_ns = cfg->u64(cfg, UNI_KEY_WITNESS);
    cs->opt.lane_wait_ns = cfg->u64(cfg, UNI_KEY_LANE_WAIT);
    cs->opt.cut_bytes = cfg->u64(cfg, UNI_KEY_CUT_BYTES);
    cs->opt.vouch_from = cfg->u64(cfg, UNI_KEY_VOUCH_FROM);
    cs->opt.slot_ns = cfg->u64(cfg, UNI_KEY_SLOT);
    cs->configured = cs->opt;
}

/* Each of these waits adds work when it ends: a retransmission, more witnesses,
 * a second batch with the same transactions, or another cut. */
static void stretch_waits(struct vt_cs *cs)
{
    const struct uni_options *base = &cs->configured;
    const struct cs_outbox *box = &cs->box;

    cs->opt.tick_ns = cs_stretch(box, base->tick_ns, CS_LAGS_RETRANSMIT);
    cs->opt.witness_ns = cs_stretch(box, base->witness_ns, CS_LAGS_VIEW);
    cs->opt.timeout_ns = cs_stretch(box, base->timeout_ns, CS_LAGS_VIEW);
    if (base->lane_wait_ns > 0) {
        cs->opt.lane_wait_ns =
            cs_stretch(box, base->lane_wait_ns, 3 * CS_LAGS_VIEW);
    }
    cs_bft_stretch(box, cs->bft);
    if (cs->is_resting) {
        bft_stretch(cs->bft, 0, REST_TICK_NS);
    }
}

/* ---- create and destroy -------------------------------------------------- */

static void engine_destroy(struct vt_cs *cs)
{
    if (cs == NULL) {
        return;
    }
    cs_outbox_fini(&cs->box);
    bft_free(cs->bft);
    uni_batches_free(cs);
    for (uint32_t i = 0; cs->candidates != NULL && i < cs->n * UNI_CHECKS;
         i++) {
        free(cs->candidates[i].cert);
    }
    for (uint32_t i = 0; i < UNI_FINALS; i++) {
        free(cs->finals[i].proof);
    }
    free(cs->candidates);
    free(cs->buckets);
    free(cs->lanes);
    free(cs->vouchers);
    free(cs->cuts);
    free(cs->cut_tips);
    free(cs->cut_audits);
    free(cs->more);
    free(cs->next);
    free(cs->audit_bytes);
    free(cs->ring);
    free(cs->joined);
    free(cs->buffer);
    free(cs);
}

/* Batches and cuts are cleared as their places are taken, so the pages above
 * batch_top and cut_top take no memory. */
static int allocate(struct vt_cs *cs)
{
    cs->batches = malloc(uni_places(cs) * sizeof *cs->batches);
    cs->buckets = malloc(UNI_BUCKETS * sizeof *cs->buckets);
    cs->lanes = calloc(cs->n, sizeof *cs->lanes);
    cs->vouchers = calloc(cs->n, sizeof *cs->vouchers);
    cs->candidates = calloc((size_t)cs->n * UNI_CHECKS, sizeof *cs->candidates);
    cs->cuts = malloc(UNI_CUTS * sizeof *cs->cuts);
    cs->cut_tips = malloc((size_t)UNI_CUTS * cs->n * sizeof *cs->cut_tips);
    cs->ring = calloc(UNI_HISTORY, sizeof *cs->ring);
    cs->joined = malloc((size_t)32 * UNI_JOINED_MAX);
    cs->buffer = malloc(UNI_BUFFER);
    if (cs->batches == NULL || cs->buckets == NULL || cs->lanes == NULL ||
        cs->candidates == NULL || cs->cuts == NULL || cs->cut_tips == NULL ||
        cs->ring == NULL || cs->joined == NULL || cs->buffer == NULL ||
        cs->vouchers == NULL) {
        return 0;
    }
    for (uint32_t i = 0; i < UNI_BUCKETS; i++) {
        cs->buckets[i] = UNI_NONE;
    }
    for (uint32_t i = 0; i < cs->n; i++) {
        cs->lanes[i].budget = UNI_OUTSIDE_MAX;
    }
    return 1;
}

static int allocate_audit(struct vt_cs *cs)
{
    if (cs->auditors == 0) {
        return 1;
    }
    cs->cut_audits = calloc(UNI_CUTS, sizeof *cs->cut_audits);
    cs->more = calloc(UNI_PEND_MAX, sizeof *cs->more);
    cs->next = calloc(1, sizeof *cs->next);
    cs->audit_bytes = malloc(UNI_CUT_AUDIT);
    return cs->cut_audits != NULL && cs->more != NULL && cs->next != NULL &&
           cs->audit_bytes != NULL;
}

/* The block everything stands on. What it says about the lanes is asked of the
 * host at START; an epoch begins with all lanes at zero. */
static void take_floor(struct vt_cs *cs, const struct vt_cs_start *start)
{
    struct uni_cut *root = uni_cut_add(cs, start->final_id);

    root->height = start->final_height;
    root->is_good = 1;
    root->is_wanted = 1;
    if (start->final_height < cs->start) {
        root->is_told = 1;
        root->is_true = 1;
        root->is_empty = 1;
        if (root->audit != NULL) {
            uni_audit_init(root->audit, cs->beacon);
        }
        cs->pace.is_settled = 1;
    }
    cs->root = (uint32_t)(root - cs->cuts);
    cs->applied = start->final_height;
    memcpy(cs->applied_id, start->final_id, 32);
    uni_remember_final(cs, root->height, root->id);
}

/* Random values are checked with them. */
static int take_keys(struct vt_cs *cs, const struct vt_cs_epoch *epoch)
{
    size_t len = strlen(epoch->scheme);

    if (len >= sizeof cs->scheme) {
        return 0;
    }
    memcpy(cs->scheme, epoch->scheme, len + 1);
    for (uint32_t i = 0; i < cs->n; i++) {
        struct vt_view pk = VT_AT(struct vt_member, epoch->members, i)->pk;

        if (pk.len > sizeof cs->pk[i]) {
            return 0;
        }
        memcpy(cs->pk[i], pk.ptr, pk.len);
        cs->pk_len[i] = (uint32_t)pk.len;
    }
    return 1;
}

/* Vouches spare more checks than two shards do, and need no certificates. */
static uint32_t shards_wanted(const struct vt_cs_epoch *epoch, uint32_t shards,
                              uint32_t auditors)
{
    return shards == 0 && auditors == 0 &&
                   cs_epoch_rules(epoch) >= UNI_RULES_VOUCH
               ? 1
               : shards;
}

static vt_status fill(struct vt_cs *cs, const struct vt_host *host,
                      const struct vt_cfg *cfg, const struct vt_cs_start *start,
                      struct vt_err *err)
{
    vt_status status = cs_check_members(start, CS_MEMBERS_MAX, err);

    if (status == VT_OK) {
        status = cs_check_timeout(start, cfg->u64(cfg, UNI_KEY_TIMEOUT), err);
    }
    if (status != VT_OK) {
        return status;
    }
    read_options(cs, cfg);
    cs->host = host;
    cs->crypto = uni_crypto(host);
    cs->self = start->self;
    cs->n = start->epoch->members.count;
    cs->epoch = start->epoch->epoch;
    cs->start = start->epoch->start_height;
    memcpy(cs->epoch_parent, start->epoch->parent, 32);
    memcpy(cs->chain_id, start->epoch->chain_id, 32);
    memcpy(cs->epoch_digest, start->epoch->digest, 32);
    memcpy(cs->beacon, start->epoch->beacon, 32);
    cs->auditors = (uint32_t)cfg->u64(cfg, UNI_KEY_AUDIT);
    if (!take_keys(cs, start->epoch)) {
        return cs_fail(err, VT_E_INVALID,
                       "members: a public key or the name of their scheme is "
                       "too long for this engine");
    }
    cs_outbox_init(&cs->box);
    if (cs->crypto == NULL) {
        return cs_fail(err, VT_E_UNSUPPORTED, "vt.crypto/1 is not granted");
    }
    cs->audit_hasher.host = host;
    cs->audit_hasher.crypto = cs->crypto;
    cs->audit_hasher.tag = UNI_AUDIT_TAG;
    if (!allocate(cs) || !allocate_audit(cs)) {
        return cs_fail(err, VT_E_NOMEM, "no memory for the engine's lanes");
    }
    uni_seats_init(&cs->seats, host, cs->crypto, start->epoch,
                   shards_wanted(start->epoch,
                                 (uint32_t)cfg->u64(cfg, UNI_KEY_SHARDS),
                                 cs->auditors));
    cs->is_vouching = uni_is_whole(cs) && cs->opt.vouch_from > 0 &&
                      cs_epoch_rules(start->epoch) >= UNI_RULES_VOUCH;
    uni_gauges_declare(cs);
    take_floor(cs, start);
    status = uni_restore(cs, start, err);
    return status == VT_OK ? uni_order_new(cs, start, err) : status;
}

static uint32_t option_of(const struct vt_cs_epoch *epoch, uint32_t key)
{
    const struct vt_cfg *cfg =
        VT_HAS(struct vt_cs_epoch, epoch, cfg) ? epoch->cfg : NULL;

    return cfg == NULL ? 0 : (uint32_t)cfg->u64(cfg, key);
}

uint32_t uni_shards_of(const struct vt_cs_epoch *epoch)
{
    return shards_wanted(epoch, option_of(epoch, UNI_KEY_SHARDS),
                         uni_auditors_of(epoch));
}

uint32_t uni_auditors_of(const struct vt_cs_epoch *epoch)
{
    return option_of(epoch, UNI_KEY_AUDIT);
}

static vt_status engine_create(const struct vt_host *host,
                               const struct vt_cfg *cfg,
                               const struct vt_cs_start *start,
                               struct vt_cs **out, struct vt_err *err)
{
    static const struct cs_factory factory = {sizeof(struct vt_cs), fill,
                                              engine_destroy};

    return cs_create(&factory, host, cfg, start, out, err);
}

/* ---- events -------------------------------------------------------------- */

static void on_start(struct vt_cs *cs)
{
    struct uni_cut *root = uni_root(cs);

    cs->is_started = 1;
    cs->is_moved = 1;
    cs->commit_ns = cs->box.now_ns;
    cs->pace.commit_ns = cs->box.now_ns;
    cs->notarized_ns = cs->box.now_ns;
    if (!root->is_true) {
        cs_emit_fetch(&cs->box, &root->fetch, root->id, cs_nobody());
    }
    uni_tell_lanes(cs);
    uni_trace_seat(cs);
    bft_start(cs->bft);
}

static void on_recv(struct vt_cs *cs, const struct vt_ev_recv *ev)
{
    if (ev->from >= cs->n || ev->from == cs->self ||
        cs_outbox_is_busy(&cs->box)) {
        return; /* strangers are answered by the host's sync */
    }
    switch (ev->proto) {
    case UNI_PROTO_SHOW:
        uni_on_show(cs, ev);
        break;
    case UNI_PROTO_VOUCH:
        uni_on_vouch(cs, ev);
        break;
    case UNI_PROTO_BATCH:
        uni_on_batch(cs, ev);
        break;
    case UNI_PROTO_WITNESS:
        uni_on_witness(cs, ev);
        break;
    case UNI_PROTO_CERT:
        uni_on_cert(cs, ev->from, ev->msg);
        break;
    case UNI_PROTO_CUT:
        uni_on_cut(cs, ev);
        break;
    case UNI_PROTO_APPROVE:
        uni_on_approve(cs, ev);
        break;
    case UNI_PROTO_FLAW:
        uni_on_flaw(cs, ev);
        break;
    case UNI_PROTO_ASK:
        uni_on_ask(cs, ev);
        break;
    default:
        if (ev->proto >= UNI_PROTO_BFT &&
            ev->proto < UNI_PROTO_BFT + (uint32_t)BFT_PROTOS) {
            bft_recv(cs->bft, ev->from, ev->proto - UNI_PROTO_BFT, ev->msg);
        } else {
            uni_penalize(cs, ev->from, "unknown message number");
        }
        break;
    }
}

static void on_tick(struct vt_cs *cs)
{
    cs_pace_retry(&cs->box, &cs->ask_batch, UNI_RETRY * cs->opt.tick_ns);
    uni_batches_retry(cs);
    uni_cuts_retry(cs);
    uni_author_tick(cs);
    uni_certs_tick(cs);
    uni_order_tick(cs);
    uni_audit_tick(cs);
    cs->is_moved = 1;
}

static void on_timer(struct vt_cs *cs, uint64_t id)
{
    if (id >= UNI_TIMER_BFT) {
        bft_timer(cs->bft, (uint32_t)(id - UNI_TIMER_BFT));
    } else if (id < UNI_TIMERS && cs_timer_fired(&cs->box, &cs->timers[id])) {
        if (id == UNI_TIMER_TICK) {
            on_tick(cs);
        }
        cs->is_moved = 1;
    }
}

static void on_signed(struct vt_cs *cs, const struct vt_ev_done *ev)
{
    if (cs_bft_asked(&cs->port, ev)) {
        cs_bft_answer(&cs->port, cs->bft, ev);
    } else if (!uni_approve_signed(cs, ev)) {
        uni_on_signed(cs, ev);
    }
}

static void on_verified(struct vt_cs *cs, const struct vt_ev_done *ev)
{
    if (cs_bft_asked(&cs->port, ev)) {
        cs_bft_answer(&cs->port, cs->bft, ev);
    } else if (!uni_author_verified(cs, ev) && !uni_witness_verified(cs, ev) &&
               !uni_approve_verified(cs, ev)) {
        (void)uni_cert_verified(cs, ev);
    }
}

static void on_built(struct vt_cs *cs, const struct vt_ev_block *ev)
{
    if (!uni_author_built(cs, ev) && !uni_order_built(cs, ev)) {
        (void)uni_cut_built(cs, ev);
    }
}

static void on_block(struct vt_cs *cs, const struct vt_ev_block *ev)
{
    if (ev->h.type == VT_EV_BUILT) {
        on_built(cs, ev);
    } else if (ev->h.type == VT_EV_VALIDATED) {
        if (!uni_batch_validated(cs, ev)) {
            (void)uni_cut_validated(cs, ev);
        }
    } else if (!uni_batch_fetched(cs, ev)) {
        (void)uni_cut_fetched(cs, ev);
    }
}

static vt_status dispatch(struct vt_cs *cs, const struct vt_ev *ev)
{
    switch (ev->type & ~VT_EV_CRITICAL) {
    case VT_EV_START:
        on_start(cs);
        break;
    case VT_EV_TIMER:
        on_timer(cs, CS_AS(struct vt_ev_timer, ev)->timer);
        break;
    case VT_EV_RECV:
        on_recv(cs, CS_AS(struct vt_ev_recv, ev));
        break;
    case VT_EV_SIGNED:
        on_signed(cs, CS_AS(struct vt_ev_done, ev));
        break;
    case VT_EV_VERIFIED:
        on_verified(cs, CS_AS(struct vt_ev_done, ev));
        break;
    case VT_EV_BUILT:
    case VT_EV_VALIDATED:
    case VT_EV_FETCHED:
        on_block(cs, CS_AS(struct vt_ev_block, ev));
        break;
    case VT_EV_PROVED:
        uni_on_proved(cs, CS_AS(struct vt_ev_done, ev));
        break;
    case VT_EV_APPLIED:
        uni_on_applied(cs, CS_AS(struct vt_ev_applied, ev));
        break;
    case VT_EV_TXS:
        uni_slots_arrival(cs, CS_AS(struct vt_ev_txs, ev)->size_bytes);
        cs_pace_txs(&cs->pace, &cs->ask_batch, CS_AS(struct vt_ev_txs, ev));
        break;
    case VT_EV_SEAL:
        uni_on_seal(cs, CS_AS(struct vt_ev_seal, ev));
        break;
    case VT_EV_PERSISTED: /* SIGN and SEND wait for it, so need not we */
    case VT_EV_PEER:      /* the next tick tells more */
    case VT_EV_MORE:
        break;
    default:
        return cs_unknown_event(ev);
    }
    return VT_OK;
}

/* ---- rest ---------------------------------------------------------------- */

static int is_from_core(const struct vt_ev *ev, uint32_t proto)
{
    return (ev->type & ~VT_EV_CRITICAL) == VT_EV_RECV &&
           CS_AS(struct vt_ev_recv, ev)->proto == UNI_PROTO_BFT + proto;
}

/* Idle members repeat certificates and votes, which must not keep each other
 * awake. One that is news leads to another event or another view. */
static int is_repetition(const struct vt_ev *ev)
{
    if ((ev->type & ~VT_EV_CRITICAL) == VT_EV_TIMER) {
        const uint64_t id = CS_AS(struct vt_ev_timer, ev)->timer;

        return id == UNI_TIMER_TICK ||
               id == UNI_TIMER_BFT + (uint32_t)BFT_TIMER_TICK;
    }
    return is_from_core(ev, BFT_CERT) || is_from_core(ev, BFT_VOTE);
}

static int has_nothing_open(const struct vt_cs *cs)
{
    const uint64_t height = uni_root(cs)->height;
    int is_done = cs->is_idle && cs->pace.waiting == 0 && cs->seal == 0 &&
                  cs->applied == height &&
                  bft_notarized(cs->bft)->height == height &&
                  cs->ask_batch.state == CS_NOT_ASKED;

    for (uint32_t i = 0; i < cs->batch_top && is_done; i++) {
        is_done = !cs->batches[i].is_used;
    }
    for (uint32_t i = 0; i < cs->cut_top && is_done; i++) {
        const struct uni_cut *cut = &cs->cuts[i];

        is_done = !cut->is_used || !cut->is_wanted ||
                  (cut->is_told && cut->height <= height);
    }
    return is_done;
}

/* An idle chain would else send its last certificate ten times a second. */
static void rest_or_wake(struct vt_cs *cs, const struct vt_ev *ev)
{
    const uint64_t now_ns = cs->box.now_ns;
    const uint32_t was_resting = cs->is_resting;

    if (!is_repetition(ev) || cs->rest_view != bft_view(cs->bft)) {
        cs->stirred_ns = now_ns;
        cs->rest_view = bft_view(cs->bft);
    }
    cs->is_resting =
        now_ns - cs->stirred_ns >= REST_AFTER_NS && has_nothing_open(cs);
    if (was_resting && !cs->is_resting) {
        cs_bft_timer(&cs->port, BFT_TIMER_TICK, cs->opt.tick_ns);
    }
    /* Its sender may lack the certificate that has made this vote needless. */
    if (cs->is_resting && is_from_core(ev, BFT_VOTE) && uni_is_member(cs) &&
        now_ns - cs->shown_ns >= cs->opt.tick_ns) {
        cs->shown_ns = now_ns;
        bft_show_certs(cs->bft);
    }
}

/* ---- a step -------------------------------------------------------------- */

/* Each round makes a batch sure, said or held, or decides a height: it ends. */
static void advance(struct vt_cs *cs, const struct vt_ev *ev)
{
    while (cs->is_moved && !cs->is_halted) {
        cs->is_moved = 0;
        (void)uni_finalize(cs);
        uni_batches_release(cs);
        uni_resume(cs);
        uni_batches_grow(cs);
        uni_audit_grow(cs);
        uni_order_poke(cs);
    }
    if (cs->is_halted) {
        return;
    }
    uni_author_build(cs);
    rest_or_wake(cs, ev);
    cs_timer_want(&cs->timers[UNI_TIMER_TICK],
                  cs->box.now_ns +
                      (cs->is_resting ? REST_TICK_NS : cs->opt.tick_ns));
    for (uint32_t id = UNI_TIMER_PACE; id < UNI_TIMERS; id++) {
        cs_timer_arm(&cs->box, &cs->timers[id], id);
    }
    uni_gauges(cs);
}

static vt_status engine_step(struct vt_cs *cs, const struct vt_ev *ev,
                             struct vt_out *out)
{
    vt_status status = VT_OK;

    cs_outbox_begin(&cs->box, out, ev);
    stretch_waits(cs);
    cs->wall_ms = ev->wall_ms;
    if (!cs->is_halted && (cs->is_started || ev->type == VT_EV_START)) {
        status = dispatch(cs, ev);
        if (status == VT_OK) {
            advance(cs, ev);
        }
    }
    return status != VT_OK ? status : cs->box.failed;
}

/* ---- the plugin ---------------------------------------------------------- */

static const struct vt_consensus engine_table = {
    .size = VT_UPTO(struct vt_consensus, exclusive_roles),
    .finality = VT_FIN_INSTANT,
    .members_min = 1,
    .members_max = CS_MEMBERS_MAX,
    .create = engine_create,
    .destroy = engine_destroy,
    .step = engine_step,
    .digest = uni_digest,
    .check_proof = uni_check_proof,
    .shorten_proof = uni_shorten_proof,
    .check_short = uni_check_short,
    .check_header = uni_check_header,
    .check_evidence = uni_check_evidence,
    .random = uni_random,
    .check_stage = uni_check_stage,
    .faults = VT_FAULT_CRASH | VT_FAULT_PARTITION | VT_FAULT_BYZANTINE,
    .quorum = VT_QUORUM_TWO_THIRDS,
    .exclusive_roles = BFT_EXCLUSIVE_ROLES(UNI_ROLE_BFT),
};

static const struct vt_iface ifaces[] = {{VT_IF_CONSENSUS, &engine_table}};

static const struct vt_need needs[] = {
    {VT_SVC_CRYPTO, VT_UPTO(struct vt_svc_crypto, check_flaw), 0},
    {VT_SVC_METRICS, VT_UPTO(struct vt_svc_metrics, gauge), 1},
    CS_NEEDS_ANY,
    {VT_NEED_BATCH, VT_UPTO(struct vt_eff_batch, payload), 0},
    {VT_NEED_JOIN, VT_UPTO(struct vt_eff_join, batches), 0},
    {VT_NEED_PROVE, VT_UPTO(struct vt_eff_prove, msg), 0},
    {VT_NEED_PLACE, VT_UPTO(struct vt_eff_block, id), 0},
    {VT_NEED_STAGE, VT_UPTO(struct vt_eff_stage, proof), 0},
    {VT_NEED_LANES, VT_UPTO(struct vt_eff_lanes, seats), 0},
    CS_NEEDS_BLOCKS,
};

VT_PLUGIN_DEFINE(universal) = {
    .protocol = 1,
    .id = "org.vtchain.universal",
    .name = "universal",
    .version = "0.4.0",
    CS_PLUGIN_FIELDS(ifaces, needs, keys),
};
