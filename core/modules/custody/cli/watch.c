/* SPDX-License-Identifier: Apache-2.0
 *
 * watch.c - reads the final blocks of the outside ledger, and records how far.
 */
#include "modules/custody/cli/operator.h"

#include <inttypes.h>

/* How many slots the undone blocks may have given out. */
#define UNDONE_SLOTS_MAX 1000u

/* A payout whose outcome the adapter does not tell, or on which the operators
 * have not agreed yet. The reading goes on without it, but the stored progress
 * stays below it, so a restart finds it. */
struct held {
    uint64_t number;
    struct vt_ad_scan range; /* where its own reading goes on */
    int is_reported;
    struct vt_err why;
};

/* With accounts, an outcome may depend on what an outside node can prove, so
 * the vote may be split, and have to be taken again. */
void vt_operator_hold_reported(struct vt_operator *op, uint64_t number)
{
    struct held one = {
        .number = number, .range.height = op->reading.height, .is_reported = 1};

    memcpy(one.range.block, op->reading.block.b, sizeof one.range.block);
    (void)vt_buf_put(&op->held, &one, sizeof one);
}

/* The snapshot's assets are newer than its position. After a resume between the
 * two, an alarm would be a vote to pause again for what is already mended. */
static int is_position_current(struct vt_operator *op)
{
    SCOPED_JSON network = NULL;
    const int is_current =
        vt_operator_check_node(
            op, vt_cli_network(op->cli, NULL, op->now.number, &network)) &&
        vt_json_u64_or(network, "resets", 0) ==
            vt_json_u64_or(op->now.network, "resets", 0);

    return is_current;
}

static void raise_alarm(struct vt_operator *op, uint64_t height)
{
    if (!is_position_current(op)) {
        return;
    }
    vt_operator_warn(op,
                     "outside block %" PRIu64 " was final and is gone; nothing "
                     "is signed until the governors run `vtchain settlement "
                     "resume`; if the asset stays open, too few operators have "
                     "read that block, and `settlement pause` must come first",
                     height);
    VT_JSON_FOR (asset, op->now.assets) {
        const struct vt_tx_custody_pause p = {
            vt_snapshot_hash(&op->now, asset, "asset"),
            VT_PAUSE_REORGANISATION};

        if (vt_snapshot_is_open(&op->now, asset) &&
            !vt_asset_is_paused(asset)) {
            (void)vt_operator_send(op, VT_TX_CUSTODY_PAUSE, &p,
                                   "voted to pause %s",
                                   vt_json_text_or(asset, "terms.symbol", ""));
        }
    }
}

/* An adapter finds deposits only in the slots that it is told of. */
static struct vt_tab watched_vaults(const struct vt_custody_snapshot *now,
                                    struct vt_ad_vault copy[VT_VAULTS_MAX])
{
    memcpy(copy, now->vaults, sizeof now->vaults);
    if (now->paused_ms != 0) {
        copy[now->vault_count - 1].slot_count += UNDONE_SLOTS_MAX;
    }
    return (struct vt_tab){copy, now->vault_count, sizeof *copy};
}

struct vt_ad_scan vt_operator_range(const struct vt_operator *op,
                                    struct vt_ad_scan range,
                                    struct vt_tab payouts,
                                    struct vt_ad_vault vaults[VT_VAULTS_MAX])
{
    range.size = VT_UPTO(struct vt_ad_scan, tokens);
    range.is_after_restore = op->now.is_restored != 0;
    range.vaults = watched_vaults(&op->now, vaults);
    range.payouts = payouts;
    range.tokens = op->now.tokens;
    return range;
}

vt_status vt_operator_read(struct vt_operator *op, struct vt_ad_scan range,
                           struct vt_tab payouts, vt_take_event_fn *take,
                           void *ctx, struct vt_ad_scanned *done,
                           struct vt_err *err)
{
    struct vt_ad_vault vaults[VT_VAULTS_MAX];

    range = vt_operator_range(op, range, payouts, vaults);
    *done =
        (struct vt_ad_scanned){.size = VT_UPTO(struct vt_ad_scanned, block)};
    return op->adapter.table->scan(op->adapter.instance, &range, take, ctx,
                                   done, err);
}

/* ---- held payouts -------------------------------------------------------- */

static size_t held_count(const struct vt_operator *op)
{
    return op->held.len / sizeof(struct held);
}

static struct held *held_at(const struct vt_operator *op, size_t at)
{
    return (struct held *)(void *)op->held.data + at;
}

static int is_held(const struct vt_operator *op, uint64_t number)
{
    for (size_t i = 0; i < held_count(op); i++) {
        if (held_at(op, i)->number == number) {
            return 1;
        }
    }
    return 0;
}

static void warn_held(struct vt_operator *op, const struct held *one)
{
    vt_operator_warn(op, "payout %" PRIu64 " is held: %s", one->number,
                     one->why.text);
    vt_operator_remark(op, one->number, VT_NOTE_HELD, one->why.text);
}

static vt_status ignore_event(void *ctx, const struct vt_ad_event *event)
{
    (void)ctx;
    (void)event;
    return VT_OK;
}

/* Whether the blocks can be read with only this payout, or with none. */
static int can_read(struct vt_operator *op, const struct vt_ad_payout *payout,
                    struct held *trial)
{
    const struct vt_tab payouts = {payout, payout != NULL, sizeof *payout};
    struct vt_ad_scanned unused;

    trial->why = (struct vt_err)VT_ERR_INIT;
    return vt_operator_read(op, trial->range, payouts, ignore_event, op,
                            &unused, &trial->why) == VT_OK;
}

/* After a failed scan, holds the payouts that are its cause, and returns 1 if
 * there are any. With coins, later events depend on a payout's change. */
static int hold_payouts(struct vt_operator *op, struct vt_ad_scan range,
                        struct vt_tab started)
{
    const size_t before = held_count(op);
    struct held trial = {.range = range};

    if (op->now.has_coins || started.count == 0 ||
        !can_read(op, NULL, &trial)) {
        return 0;
    }
    for (uint32_t i = 0; i < started.count; i++) {
        const struct vt_ad_payout *payout =
            VT_AT(struct vt_ad_payout, started, i);

        if (!can_read(op, payout, &trial)) {
            trial.number = payout->number;
            (void)vt_buf_put(&op->held, &trial, sizeof trial);
            warn_held(op, &trial);
        }
    }
    return held_count(op) > before;
}

static int is_stuck(const struct vt_operator *op, size_t at)
{
    return vt_operator_has_waited(op, vt_json_item(op->now.queue, at),
                                  op->bump_after_ms);
}

/* Reads the blocks that were passed without this payout, for it alone, and ends
 * the hold once it has caught up. A report is not repeated, because the outside
 * node may have lost the trace on which it rests. */
static void catch_up(struct vt_operator *op, size_t at)
{
    const size_t count = held_count(op);
    struct held one = *held_at(op, at);
    const struct vt_ad_payout *payout =
        &op->now.payouts[vt_snapshot_find(&op->now, one.number)];
    struct vt_err why = VT_ERR_INIT;
    struct vt_ad_scanned done;
    vt_status status;

    if (one.is_reported || one.range.height >= op->reading.height) {
        return;
    }
    one.range.until = op->reading.height;
    status = vt_operator_read(op, one.range,
                              (struct vt_tab){payout, 1, sizeof *payout},
                              vt_operator_report_outcome, op, &done, &why);
    if (held_count(op) > count) { /* The report has held it anew. */
        one.is_reported = 1;
        op->held.len = count * sizeof one;
    } else if (status == VT_OK && !done.is_reorganised) {
        one.range.height = done.height;
        memcpy(one.range.block, done.block, sizeof done.block);
        op->has_acted = 1;
    } else if (why.text[0] != '\0') {
        one.why = why;
    }
    if (one.range.height >= op->reading.height) {
        one = *held_at(op, count - 1);
        op->held.len -= sizeof one;
    }
    *held_at(op, at) = one;
}

/* Forgets the payouts that are settled, warns of the rest, and tries one of
 * them again. */
static void review_held(struct vt_operator *op)
{
    size_t kept = 0;

    for (size_t i = 0; i < held_count(op); i++) {
        const struct held one = *held_at(op, i);
        const size_t at = vt_snapshot_find(&op->now, one.number);

        if (at == vt_json_count(op->now.queue)) {
            continue;
        }
        *held_at(op, kept++) = one;
        if (!one.is_reported) {
            warn_held(op, &one);
        } else if (is_stuck(op, at)) {
            vt_operator_warn(op,
                             "too few operators agree on the outcome of payout "
                             "%" PRIu64 "; start the missing ones, or restart "
                             "one that errs with a better outside node",
                             one.number);
        }
    }
    op->held.len = kept * sizeof(struct held);
    if (kept > 0) {
        catch_up(op, op->held_turn++ % kept);
    }
}

/* ---- payouts that the reading has passed --------------------------------- */

static vt_status stop_at_payout(void *ctx, const struct vt_ad_event *event)
{
    (void)ctx;
    return event->kind == VT_AD_PAID || event->kind == VT_AD_FAILED ? VT_E_STATE
                                                                    : VT_OK;
}

/* Whether the blocks that are still to be read, final or not, are known to have
 * no outcome of this payout. */
static int has_no_later_outcome(struct vt_operator *op,
                                const struct vt_ad_payout *payout)
{
    const struct vt_tab payouts = {payout, 1, sizeof *payout};
    struct vt_ad_scan range = {.height = op->reading.height};
    struct vt_err unused = VT_ERR_INIT;
    vt_status status =
        op->adapter.table->tip(op->adapter.instance, &range.until, &unused);

    while (status == VT_OK && range.height < range.until) {
        struct vt_ad_scanned done;

        status = vt_operator_read(op, range, payouts, stop_at_payout, op, &done,
                                  &unused);
        range.height = done.height;
    }
    return status == VT_OK;
}

/* The pause after a restore starts every payout that waits, also one whose
 * number was used below the stored progress. No scan would ever end it. */
static void warn_of_passed(struct vt_operator *op)
{
    for (size_t i = 0; i < vt_json_count(op->now.queue); i++) {
        const struct vt_ad_payout *payout = &op->now.payouts[i];
        int is_used = 0;

        if (payout->rate != 0 && !is_held(op, payout->number) &&
            (op->now.paused_ms != 0 || is_stuck(op, i)) &&
            vt_operator_ask_used(op, payout, &is_used) && is_used &&
            has_no_later_outcome(op, payout)) {
            vt_operator_warn(
                op,
                "the vault used the number of payout %" PRIu64
                " in a block that was read before it started; the governors "
                "must pause its asset, and go back to that block with `vtchain "
                "settlement resume --rescan`",
                payout->number);
        }
    }
}

/* ---- reading ------------------------------------------------------------- */

struct vt_tab vt_operator_started(struct vt_operator *op)
{
    const size_t count = vt_json_count(op->now.queue);
    struct vt_ad_payout *started =
        vt_arena_alloc(&op->now.arena, (count + 1) * sizeof *started);
    struct vt_tab payouts = {started, 0, sizeof *started};

    op->now.is_malformed |= started == NULL;
    for (size_t i = 0; started != NULL && i < count; i++) {
        if (op->now.payouts[i].rate != 0 &&
            !is_held(op, op->now.payouts[i].number)) {
            started[payouts.count++] = op->now.payouts[i];
        }
    }
    return payouts;
}

/* Moves op->reading on, or holds a payout. Returns 0 if it can do neither. */
static int read_blocks(struct vt_operator *op, uint64_t until,
                       vt_take_event_fn *take)
{
    const uint32_t unowned_count = op->reading.unowned_count;
    const struct vt_tab payouts = vt_operator_started(op);
    struct vt_ad_scan range = {.height = op->reading.height, .until = until};
    struct vt_ad_scanned done = {0};
    struct vt_err err = VT_ERR_INIT;
    vt_status status = VT_E_NOMEM;

    memcpy(range.block, op->reading.block.b, sizeof range.block);
    if (!op->now.is_malformed) {
        status = vt_operator_read(op, range, payouts, take, op, &done, &err);
    }
    if ((status == VT_E_DENIED || status == VT_E_IO) &&
        hold_payouts(op, range, payouts)) {
        op->reading.unowned_count = unowned_count;
        return 1;
    }
    if (vt_operator_must_yield(op) || op->awaits_others ||
        !vt_operator_check(op, status, &err, "go on to later blocks")) {
        op->reading.unowned_count = unowned_count;
        return 0;
    }
    op->is_reorganised = done.is_reorganised != 0;
    if (!op->is_reorganised) {
        op->reading.height = done.height;
        memcpy(op->reading.block.b, done.block, sizeof done.block);
    }
    return !op->is_reorganised;
}

int vt_operator_find_unowned(struct vt_operator *op)
{
    int is_read = 1;

    op->reading = (struct vt_reading){
        .height = vt_json_u64_or(op->now.network, "height", 0)};
    while (is_read && op->now.vault_count > 0 &&
           op->reading.height < op->final_height) {
        is_read = read_blocks(op, op->final_height, vt_operator_note_unowned);
    }
    return is_read;
}

/* It changes when the stored position moves or a restore becomes known, and
 * during the pause also when a payout starts, a slot is given out, or an asset
 * is added. */
static uint64_t digest_premises(const struct vt_operator *op,
                                const struct vt_tx_report_progress *stored)
{
    const struct vt_custody_snapshot *now = &op->now;
    const uint64_t prime = UINT64_C(1099511628211);
    const int is_paused = now->paused_ms != 0;
    const uint64_t parts[] = {now->paused_ms,
                              now->is_restored != 0,
                              stored->resets,
                              stored->outside_height,
                              is_paused ? vt_snapshot_next_slot(now) : 0,
                              is_paused ? vt_json_count(now->assets) : 0};
    uint64_t digest = 0;

    for (size_t i = 0; i < sizeof parts / sizeof *parts; i++) {
        digest = (digest + parts[i]) * prime;
    }
    for (size_t i = 0; is_paused && i < vt_json_count(now->queue); i++) {
        if (vt_operator_starts_alone(op, &now->payouts[i])) {
            digest = (digest + now->payouts[i].number) * prime;
        }
    }
    return digest;
}

/* Sets the position up to which nothing is left to report. */
static void advance(const struct vt_operator *op,
                    struct vt_tx_report_progress *p)
{
    const struct vt_reading *r = &op->reading;

    if (op->now.paused_ms != 0 &&
        (r->unowned_count > 0 || vt_operator_has_waiting_payout(op))) {
        return;
    }
    p->outside_height = r->height;
    p->outside_block = r->block;
    for (size_t i = 0; i < held_count(op); i++) {
        const struct vt_ad_scan *range = &held_at(op, i)->range;

        if (range->height < p->outside_height) {
            p->outside_height = range->height;
            memcpy(p->outside_block.b, range->block, VT_HASH_LEN);
        }
    }
}

/* After a restore, the blocks may pay a payout that still waits, or a slot that
 * has no account yet. Stored progress cannot go back, so it stays where it is
 * meanwhile, and the reading starts there again whenever more can be found. */
void vt_operator_scan(struct vt_operator *op)
{
    const struct vt_json *network = op->now.network;
    const struct vt_json *mine =
        vt_operator_own(op, vt_json_at(network, "progress"));
    /* The snapshot contains the report of this tip, so it also has every slot
     * and payout that blocks up to it can concern, however far the operator's
     * VTChain node lags. */
    const uint64_t reported_tip = vt_json_u64_or(mine, "tip", 0);
    const uint64_t until =
        op->final_height < reported_tip ? op->final_height : reported_tip;
    const uint64_t stored_height = vt_json_u64_or(mine, "height", 0);
    struct vt_tx_report_progress p = {
        .network = op->now.number,
        .resets = (uint32_t)vt_json_u64_or(network, "resets", 0),
        .outside_height = stored_height,
        .outside_block = vt_snapshot_hash(&op->now, mine, "block"),
        .tip = op->tip};
    const uint64_t premises = digest_premises(op, &p);
    struct vt_reading *r = &op->reading;

    if ((op->now.paused_ms == 0 && held_count(op) == 0) ||
        r->premises != premises) {
        vt_buf_clear(&op->held);
        *r = (struct vt_reading){.premises = premises,
                                 .height = stored_height,
                                 .block = p.outside_block};
    }
    review_held(op);
    if (until > r->height && read_blocks(op, until, vt_operator_report_event)) {
        /* The chain does not show how far such a reading is. */
        op->has_acted |= op->now.paused_ms != 0 || held_count(op) > 0;
    }
    if (op->is_reorganised) {
        raise_alarm(op, r->height);
        return;
    }
    if (!op->now.has_coins && r->height >= until && reported_tip != 0) {
        warn_of_passed(op);
    }
    advance(op, &p);
    if ((p.outside_height != stored_height || op->tip != reported_tip) &&
        vt_operator_send(op, VT_TX_REPORT_PROGRESS, &p,
                         "recorded that block %" PRIu64 " is read",
                         p.outside_height) == VT_TX_DONE) {
        r->premises = digest_premises(op, &p);
    }
}

/* Returns what a release would credit after others of this round have credited
 * `released`. Admission does not count those, and a refusal in a block costs a
 * fee. */
static struct vt_amount part_of(const struct vt_operator *op,
                                const struct vt_json *asset,
                                struct vt_amount waiting,
                                struct vt_amount released)
{
    const struct vt_amount earlier =
        vt_json_u64_or(asset, "day", 0) == op->time_ms / VT_CUSTODY_DAY_MS
            ? vt_asset_amount(asset, "deposited")
            : vt_amount_u64(0);

    return vt_deposit_part(vt_asset_amount(asset, "terms.daily_max"),
                           vt_amount_add_or_max(earlier, released), waiting);
}

static void release(struct vt_operator *op, const struct vt_json *deposit)
{
    const struct vt_tx_deposit_release p = {
        vt_snapshot_address(&op->now, deposit, "account"),
        vt_json_u64_or(deposit, "number", 0)};

    (void)vt_operator_send(op, VT_TX_DEPOSIT_RELEASE, &p,
                           "released deposit %" PRIu64, p.number);
}

static int credits_parts(struct vt_operator *op)
{
    SCOPED_JSON status = NULL;

    (void)vt_operator_check_node(
        op, vt_cli_query(op->cli, "chain.status", &status, NO_MEMBERS));
    return vt_json_u64_or(status, "rules", 1) >= VT_RULES_DEPOSIT_PARTS;
}

/* A part takes all that is left of the day, so whole deposits go first. */
void vt_operator_release(struct vt_operator *op, const struct vt_json *asset)
{
    const struct vt_hash id = vt_snapshot_hash(&op->now, asset, "asset");
    struct vt_amount released = {0, 0};
    SCOPED_JSON delayed = NULL;
    const struct vt_json *large = NULL;
    uint32_t count = 0;

    if (strcmp(vt_json_text_or(asset, "delayed", "0"), "0") == 0) {
        return;
    }
    (void)vt_operator_check_node(op,
                                 vt_cli_scan(op->cli, "custody.delayed",
                                             &delayed, AS_HASH("asset", &id)));
    for (size_t i = 0; i < vt_json_count(delayed) && count < VT_REPORTS_MAX;
         i++) {
        const struct vt_json *deposit = vt_json_item(delayed, i);
        const struct vt_amount waiting = vt_json_amount_or_zero(
            deposit, "amount",
            (uint32_t)vt_json_u64_or(deposit, "decimals", 0));
        const struct vt_amount part = part_of(op, asset, waiting, released);

        if (vt_amount_cmp(part, waiting) == 0) {
            count++;
            released = vt_amount_add_or_max(released, part);
            release(op, deposit);
        } else if (large == NULL && !vt_amount_is_zero(part)) {
            large = deposit;
        }
    }
    if (count == 0 && large != NULL && credits_parts(op)) {
        release(op, large);
    }
}
