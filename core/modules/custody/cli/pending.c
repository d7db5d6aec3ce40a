/* SPDX-License-Identifier: Apache-2.0
 *
 * pending.c - tells the chain of deposits and payouts that are not final, and
 * collects the funds at plain addresses.
 */
#include "base/bytes.h"
#include "modules/custody/cli/operator.h"

#include <stdlib.h>

#define COLLECTED_MAX 50u
/* Where blocks come faster than rounds, the preview is never up to date. */
#define BEHIND_ROUNDS_MAX 10u
/* A balance that grows by itself is noted again when it has grown by this part.
 */
#define NOTICED_PART 64u
/* So is the limit that a payout needs, whose margin is larger than this part.
 */
#define NOTICED_FEE_PART 5u

/* Where the events of one call go. */
struct collector {
    struct vt_buf *out;
    uint64_t height; /* for an event that has none; 0 outside of blocks */
    int has_coins;
};

static uint8_t reason_of(const struct vt_ad_event *event)
{
    switch (VT_HAS(struct vt_ad_event, event, wait) ? event->wait : 0) {
    case VT_AD_UNCOLLECTED:
        return VT_NOTE_UNCOLLECTED;
    case VT_AD_FEE_TOO_LOW:
        return VT_NOTE_FEE_TOO_LOW;
    case VT_AD_NO_GAS:
        return VT_NOTE_NO_GAS;
    default:
        return VT_NOTE_IN_MEMPOOL;
    }
}

static vt_status add_event(void *ctx, const struct vt_ad_event *event)
{
    const struct collector *c = ctx;
    const int is_payout =
        event->kind == VT_AD_PAID || event->kind == VT_AD_FAILED;
    struct vt_sighting one = {.reason = c->height != 0 ? VT_NOTE_CONFIRMING
                                                       : reason_of(event),
                              .height = c->height};

    if (!is_payout &&
        ((event->kind != VT_AD_DEPOSIT && event->kind != VT_AD_STRAY) ||
         event->id.len == 0 || event->id.len > VT_AD_ID_MAX)) {
        return VT_OK;
    }
    if (c->height != 0 && VT_HAS(struct vt_ad_event, event, height) &&
        event->height != 0) {
        one.height = event->height;
    }
    if (is_payout) {
        one.number = event->number;
        if (one.reason == VT_NOTE_FEE_TOO_LOW && !c->has_coins) {
            one.units = vt_snapshot_units(event->amount_be);
        }
        vt_problem_set(one.problem,
                       event->kind == VT_AD_FAILED
                           ? "the recipient or the token refused it"
                           : "");
    } else {
        one.reason = event->kind == VT_AD_STRAY ? 0 : one.reason;
        one.slot = event->slot;
        one.units = vt_snapshot_units(event->amount_be);
        one.id_len = (uint32_t)event->id.len;
        memcpy(one.id, event->id.ptr, event->id.len);
        (void)snprintf(one.token, sizeof one.token, "%s", event->token);
    }
    (void)snprintf(one.reference, sizeof one.reference, "%s",
                   event->reference != NULL ? event->reference : "");
    return vt_buf_put(c->out, &one, sizeof one);
}

void vt_operator_remark(struct vt_operator *op, uint64_t number,
                        enum vt_note_reason reason, const char *problem)
{
    struct vt_sighting one = {.reason = (uint8_t)reason, .number = number};

    vt_problem_set(one.problem, problem);
    (void)vt_buf_put(&op->preview.unmined, &one, sizeof one);
}

static void drop_final(struct vt_preview *p, uint64_t height)
{
    struct vt_sighting *kept = (struct vt_sighting *)(void *)p->mined.data;
    size_t count = 0;

    VT_SIGHTINGS_FOR (one, &p->mined) {
        if (one->height > height) {
            memmove(&kept[count++], one, sizeof *one);
        }
    }
    p->mined.len = count * sizeof *kept;
}

static void restart(struct vt_operator *op)
{
    vt_buf_clear(&op->preview.mined);
    op->preview.height = op->reading.height;
    op->preview.block = (struct vt_hash){{0}};
}

/* A failure only delays the notes, and the reading meets it again. */
static void read_ahead(struct vt_operator *op, struct vt_tab payouts,
                       uint64_t until)
{
    struct vt_preview *p = &op->preview;
    int may_restart = 1;

    if (p->height <= op->reading.height || p->height > until) {
        restart(op);
    }
    drop_final(p, op->reading.height);
    while (p->height < until) {
        struct vt_ad_scan range = {.height = p->height, .until = until};
        struct collector c = {&p->mined, until, op->now.has_coins};
        struct vt_err unused = VT_ERR_INIT;
        struct vt_ad_scanned done;
        const size_t len = p->mined.len;

        memcpy(range.block, p->block.b, sizeof range.block);
        if (vt_operator_read(op, range, payouts, add_event, &c, &done,
                             &unused) != VT_OK ||
            (done.is_reorganised && !may_restart)) {
            p->mined.len = len;
            return;
        }
        if (done.is_reorganised) {
            may_restart = 0;
            restart(op);
        } else {
            p->height = done.height;
            memcpy(p->block.b, done.block, sizeof done.block);
        }
    }
}

/* As in the reading, the snapshot is known to have the slots and payouts of the
 * blocks up to the reported tip only. */
void vt_operator_preview(struct vt_operator *op)
{
    const struct vt_adapter *table = op->adapter.table;
    const uint64_t reported_tip = vt_json_u64_or(
        vt_operator_own(op, vt_json_at(op->now.network, "progress")), "tip", 0);
    const struct vt_tab payouts = vt_operator_started(op);
    struct vt_ad_vault vaults[VT_VAULTS_MAX];
    const struct vt_ad_scan all =
        vt_operator_range(op, (struct vt_ad_scan){0}, payouts, vaults);
    struct collector c = {&op->preview.unmined, 0, op->now.has_coins};
    struct vt_err err = VT_ERR_INIT;
    uint64_t tip = 0;

    /* An operator that catches up has nothing to say about the newest blocks.
     */
    if ((op->reading.height < op->final_height && !op->is_reorganised) ||
        op->now.is_malformed || vt_snapshot_is_unproven(&op->now)) {
        return;
    }
    read_ahead(op, payouts, reported_tip < op->tip ? reported_tip : op->tip);
    if (op->preview.height < reported_tip ||
        (table->pending != NULL &&
         !vt_operator_check(
             op,
             table->pending(op->adapter.instance, &all, add_event, &c, &err),
             &err, "look for pending transactions")) ||
        table->tip(op->adapter.instance, &tip, &err) != VT_OK) {
        return;
    }
    op->preview.behind_count =
        tip == op->preview.height ? 0 : op->preview.behind_count + 1;
    op->preview.is_current = tip == op->preview.height ||
                             op->preview.behind_count > BEHIND_ROUNDS_MAX;
}

/* ---- notes --------------------------------------------------------------- */

struct note {
    uint64_t slot;
    const char *name; /* in hexadecimal */
    const struct vt_json *json;
    int is_seen;
};

struct publisher {
    struct vt_operator *op;
    struct note *notes; /* sorted by slot and name */
    size_t note_count;
    uint32_t sent_count;
};

static int compare_notes(const void *left, const void *right)
{
    const struct note *a = left;
    const struct note *b = right;

    return a->slot != b->slot ? (a->slot < b->slot ? -1 : 1)
                              : strcmp(a->name, b->name);
}

static struct vt_view name_of(const struct vt_sighting *one, uint8_t number[8])
{
    vt_put_u64(number, one->number);
    return one->number != 0 ? vt_view_of(number, 8)
                            : vt_view_of(one->id, one->id_len);
}

static struct note *find_note(const struct publisher *p,
                              const struct vt_sighting *one)
{
    uint8_t number[8];
    const struct vt_view name = name_of(one, number);
    char text[2 * VT_AD_ID_MAX + 1];
    const struct note key = {.slot = one->slot, .name = text};

    vt_hex_encode(name.ptr, name.len, text);
    return bsearch(&key, p->notes, p->note_count, sizeof key, compare_notes);
}

static int may_change(const struct publisher *p, const struct vt_json *note)
{
    const struct vt_address reporter =
        vt_snapshot_address(&p->op->now, note, "reporter");

    return vt_address_eq(&reporter, &p->op->adapter.key.account) ||
           p->op->time_ms >=
               vt_json_u64_or(note, "time_ms", 0) + VT_NOTE_OWNED_MS;
}

static int is_near(struct vt_amount noted, struct vt_amount seen,
                   uint32_t parts)
{
    struct vt_amount part = {0, 0};

    (void)!vt_amount_mul_div(noted, 1, parts, &part);
    return vt_amount_cmp(vt_amount_excess(seen, noted), part) <= 0 &&
           vt_amount_cmp(vt_amount_excess(noted, seen), part) <= 0;
}

/* A made-up token can claim another balance in every block. */
static int has_same_balance(const struct vt_operator *op,
                            struct vt_amount noted,
                            const struct vt_sighting *one)
{
    return vt_snapshot_asset(&op->now, "terms.token", one->token) == NULL ||
           is_near(noted, one->units, NOTICED_PART);
}

/* Operators may know different transactions of an uncollected balance, or have
 * read the balance before any. Only that case is worth a new note. */
static int is_told(const struct vt_operator *op, const struct vt_json *note,
                   const struct vt_sighting *one)
{
    static const char *const reasons[] = {[VT_NOTE_IN_MEMPOOL] = "in_mempool",
                                          [VT_NOTE_CONFIRMING] = "confirming",
                                          [VT_NOTE_UNCOLLECTED] = "uncollected",
                                          [VT_NOTE_FEE_TOO_LOW] = "fee_too_low",
                                          [VT_NOTE_NO_GAS] = "no_gas",
                                          [VT_NOTE_UNPAYABLE] = "unpayable",
                                          [VT_NOTE_HELD] = "held",
                                          [VT_NOTE_UNDONE] = "undone"};
    const struct vt_amount noted =
        vt_json_amount_or_zero(note, "note.units", 0);

    if (!vt_json_text_is(note, "note.reason", reasons[one->reason]) ||
        vt_json_u64_or(note, "note.outside_height", 0) != one->height) {
        return 0;
    }
    return one->reason == VT_NOTE_UNCOLLECTED
               ? has_same_balance(op, noted, one) &&
                     (one->reference[0] == '\0' ||
                      vt_json_text_or(note, "note.reference", "")[0] != '\0')
               : (one->reason == VT_NOTE_FEE_TOO_LOW
                      ? is_near(noted, one->units, NOTICED_FEE_PART)
                      : vt_amount_cmp(noted, one->units) == 0) &&
                     (one->reference[0] == '\0' ||
                      vt_json_text_is(note, "note.reference", one->reference));
}

/* Returns 0 if the sighting is of nobody's. */
static int find_account(struct vt_operator *op, const struct vt_sighting *one,
                        struct vt_address *out)
{
    const size_t at = vt_snapshot_find(&op->now, one->number);
    SCOPED_JSON slot = NULL;

    if (one->reason == VT_NOTE_UNDONE) {
        memcpy(out, one->id, sizeof *out);
        return 1;
    }
    if (at < vt_json_count(op->now.queue)) {
        *out = vt_snapshot_address(&op->now, vt_json_item(op->now.queue, at),
                                   "owner");
        return 1;
    }
    if (one->number != 0 ||
        !vt_operator_check_node(
            op, vt_cli_look_up(op->cli, "custody.slot", &slot,
                               AS_NUMBER("network", op->now.number),
                               AS_NUMBER("slot", one->slot))) ||
        slot == NULL) {
        return 0;
    }
    *out = vt_snapshot_address(&op->now, slot, "account");
    return 1;
}

static void send_note(struct publisher *p, const struct vt_tx_report_note *note)
{
    const uint32_t code = vt_operator_send(p->op, VT_TX_REPORT_NOTE, note,
                                           "noted why a transfer waits");

    p->sent_count +=
        code == VT_TX_CUSTODY_FULL ? VT_REPORTS_MAX : code != VT_TX_REPORTED;
}

/* Of several sightings of one thing, the first counts. */
static void tell(struct publisher *p, const struct vt_sighting *one)
{
    struct note *found = find_note(p, one);
    const struct vt_json *old = found != NULL ? found->json : NULL;
    uint8_t number[8];
    struct vt_tx_report_note note = {.network = p->op->now.number,
                                     .slot = one->slot,
                                     .name = name_of(one, number),
                                     .reason = one->reason,
                                     .units = one->units,
                                     .outside_height = one->height};

    if (one->reason == 0 ||
        (one->number == 0 &&
         vt_operator_is_dust(p->op, one->token, one->units)) ||
        (found != NULL && found->is_seen++ > 0)) {
        return;
    }
    if (old != NULL &&
        (is_told(p->op, old, one) ||
         (one->height <= vt_json_u64_or(old, "note.outside_height", 0) &&
          (!may_change(p, old) || !p->op->preview.is_current)))) {
        return;
    }
    if (p->sent_count < VT_REPORTS_MAX &&
        find_account(p->op, one, &note.account)) {
        memcpy(note.token, one->token, sizeof note.token);
        memcpy(note.reference, one->reference, sizeof note.reference);
        memcpy(note.problem, one->problem, sizeof note.problem);
        send_note(p, &note);
    }
}

/* A note in a block that only some operators have read ends with their reports.
 */
static void withdraw_note(struct publisher *p, const struct vt_json *old)
{
    struct vt_custody_snapshot *now = &p->op->now;
    const uint64_t height = vt_json_u64_or(old, "note.outside_height", 0);
    const struct vt_tx_report_note note = {
        .network = now->number,
        .account = vt_snapshot_address(now, old, "note.account"),
        .slot = (uint32_t)vt_json_u64_or(old, "note.slot", 0),
        .name = vt_snapshot_bytes(now, old, "note.name"),
        .reason = VT_NOTE_ENDED};
    const uint64_t agreed = vt_json_u64_or(now->network, "height", 0);

    if (may_change(p, old) && p->sent_count < VT_REPORTS_MAX &&
        (height == 0 ? agreed >= p->op->reading.height ||
                           p->op->preview.behind_count > 0
                     : height <= agreed || height > p->op->reading.height)) {
        send_note(p, &note);
    }
}

/* ---- plain addresses ----------------------------------------------------- */

/* Collecting costs a fee, so the operators take turns by the clock. */
static int has_turn(const struct vt_operator *op)
{
    const struct vt_ad_vault *newest = &op->now.vaults[op->now.vault_count - 1];

    return op->handover_ms == 0 ||
           op->time_ms / op->handover_ms % newest->keys.count ==
               vt_operator_place(op, newest);
}

/* A small amount waits for more. */
static int is_to_collect(const struct vt_sighting *one,
                         const struct vt_json *asset)
{
    return one->reason == VT_NOTE_UNCOLLECTED &&
           vt_json_text_is(asset, "terms.token", one->token) &&
           vt_amount_cmp(one->units,
                         vt_asset_amount(asset, "terms.amount_min")) >= 0;
}

static void collect(struct vt_operator *op, const struct vt_json *asset,
                    const struct vt_ad_vault *vault)
{
    uint32_t slots[COLLECTED_MAX];
    struct vt_ad_collection c = {
        .size = VT_UPTO(struct vt_ad_collection, slots),
        .token = vt_json_text_or(asset, "terms.token", ""),
        .vault = vault,
        .slots = {slots, 0, sizeof *slots}};
    struct vt_err err = VT_ERR_INIT;

    VT_SIGHTINGS_FOR (one, &op->preview.unmined) {
        if (c.slots.count < COLLECTED_MAX &&
            one->slot - vault->first_slot < vault->slot_count &&
            is_to_collect(one, asset)) {
            slots[c.slots.count++] = one->slot;
        }
    }
    if (c.slots.count > 0) {
        (void)vt_operator_check(
            op, op->adapter.table->collect(op->adapter.instance, &c, &err),
            &err, "collect deposits");
    }
}

static void collect_all(struct vt_operator *op)
{
    const struct vt_custody_snapshot *now = &op->now;

    VT_JSON_FOR (asset, now->assets) {
        if (!vt_snapshot_is_open(now, asset)) {
            continue;
        }
        for (uint32_t i = 0; i < now->vault_count; i++) {
            collect(op, asset, &now->vaults[i]);
        }
    }
}

static int index_notes(struct publisher *p, const struct vt_json *notes)
{
    p->notes = vt_arena_alloc(&p->op->now.arena,
                              (vt_json_count(notes) + 1) * sizeof *p->notes);
    if (p->notes == NULL) {
        return 0;
    }
    VT_JSON_FOR (one, notes) {
        p->notes[p->note_count++] =
            (struct note){vt_json_u64_or(one, "note.slot", 0),
                          vt_json_text_or(one, "note.name", ""), one, 0};
    }
    qsort(p->notes, p->note_count, sizeof *p->notes, compare_notes);
    return 1;
}

/* New notes come first, so that they inherit when their funds were first seen.
 */
void vt_operator_publish(struct vt_operator *op)
{
    SCOPED_JSON notes = NULL;
    struct publisher p = {.op = op};

    if (op->adapter.table->collect != NULL && has_turn(op)) {
        collect_all(op);
    }
    if (!vt_operator_check_node(
            op, vt_cli_scan(op->cli, "custody.notes", &notes,
                            AS_NUMBER("network", op->now.number))) ||
        !index_notes(&p, notes)) {
        return;
    }
    VT_SIGHTINGS_FOR (one, &op->preview.mined) {
        tell(&p, one);
    }
    VT_SIGHTINGS_FOR (one, &op->preview.unmined) {
        tell(&p, one);
    }
    p.sent_count = 0;
    for (size_t i = 0; op->preview.is_current && i < p.note_count; i++) {
        if (!p.notes[i].is_seen) {
            withdraw_note(&p, p.notes[i].json);
        }
    }
}
