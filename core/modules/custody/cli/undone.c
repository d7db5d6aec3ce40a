/* SPDX-License-Identifier: Apache-2.0
 *
 * undone.c - puts the books right after a reorganisation below the depth. A
 * paid payout that it has removed is sent again, and a deposit is taken back.
 */
#include "base/bytes.h"
#include "modules/custody/cli/operator.h"

#include <inttypes.h>

/* The recent entries that are searched for, and which of them were found. */
struct search {
    struct vt_operator *op;
    uint64_t oldest; /* an entry of an earlier block is left out */
    struct vt_json *payout_list, *deposit_list;
    struct vt_ad_payout *payouts; /* those of the list that are searched for */
    const struct vt_json **payout_items;
    uint32_t payout_count;
    const struct vt_json **deposits; /* the same for the deposits */
    uint32_t deposit_count;
    uint8_t *is_found; /* for each payout, and then each deposit */
};

static int is_suspected(const struct vt_operator *op)
{
    VT_JSON_FOR (asset, op->now.assets) {
        if (vt_snapshot_is_own(&op->now, asset) && vt_asset_is_paused(asset) &&
            !vt_json_text_is(asset, "paused", "by_hand")) {
            return 1;
        }
    }
    return op->is_reorganised || op->undoing.is_suspected ||
           op->undoing.payouts.len > 0;
}

static void *zeroed(struct search *s, size_t count, size_t size)
{
    void *memory = vt_arena_alloc(&s->op->now.arena, (count + 1) * size);

    s->op->now.is_malformed |= memory == NULL;
    return memory == NULL ? NULL : memset(memory, 0, (count + 1) * size);
}

static int is_searched(const struct search *s, const struct vt_json *recent)
{
    return vt_json_u64_or(recent, "height", 0) >= s->oldest;
}

static int read_payouts(struct search *s)
{
    struct vt_operator *op = s->op;
    int code = vt_cli_scan(op->cli, "custody.recent_payouts", &s->payout_list,
                           AS_NUMBER("network", op->now.number));
    const size_t count = vt_json_count(s->payout_list);

    s->payouts = zeroed(s, count, sizeof *s->payouts);
    s->payout_items = zeroed(s, count, sizeof(const struct vt_json *));
    for (size_t i = 0; code == 0 && !op->now.is_malformed && i < count; i++) {
        const struct vt_json *recent = vt_json_item(s->payout_list, i);
        const struct vt_json *json = vt_json_at(recent, "payout");

        if (vt_snapshot_asset(&op->now, "asset",
                              vt_json_text_or(json, "asset", "")) != NULL &&
            is_searched(s, recent)) {
            s->payout_items[s->payout_count] = json;
            code = vt_snapshot_read_payout(op->cli, &op->now, json,
                                           &s->payouts[s->payout_count++]);
        }
    }
    return vt_operator_check_node(op, code) && !op->now.is_malformed;
}

static int read_deposits(struct search *s)
{
    struct vt_operator *op = s->op;
    const int code =
        vt_cli_scan(op->cli, "custody.recent_deposits", &s->deposit_list,
                    AS_NUMBER("network", op->now.number));
    const size_t count = vt_json_count(s->deposit_list);

    s->deposits = zeroed(s, count, sizeof(const struct vt_json *));
    s->is_found = zeroed(s, s->payout_count + count, 1);
    VT_JSON_FOR (recent, s->deposit_list) {
        if (!op->now.is_malformed && is_searched(s, recent)) {
            s->deposits[s->deposit_count++] = vt_json_at(recent, "deposit");
        }
    }
    return vt_operator_check_node(op, code) && !op->now.is_malformed;
}

static void mark_deposit(struct search *s, struct vt_view id)
{
    char text[2 * VT_AD_ID_MAX + 1];

    vt_hex_encode(id.ptr, id.len <= VT_AD_ID_MAX ? id.len : 0, text);
    for (uint32_t i = 0; i < s->deposit_count; i++) {
        s->is_found[s->payout_count + i] |=
            (uint8_t)vt_json_text_is(s->deposits[i], "coin", text);
    }
}

static vt_status mark_found(void *ctx, const struct vt_ad_event *event)
{
    struct search *s = ctx;

    if (event->kind == VT_AD_DEPOSIT || event->kind == VT_AD_STRAY) {
        mark_deposit(s, event->id);
    }
    for (uint32_t i = 0; event->kind == VT_AD_PAID && i < s->payout_count;
         i++) {
        s->is_found[i] |= s->payouts[i].number == event->number;
    }
    return VT_OK;
}

static int search_blocks(struct search *s, uint64_t height, uint64_t until)
{
    struct vt_operator *op = s->op;
    const struct vt_tab payouts = {s->payouts,
                                   op->now.has_coins ? s->payout_count : 0,
                                   sizeof *s->payouts};
    struct vt_ad_scan range = {.height = height, .until = until};
    struct vt_err err = VT_ERR_INIT;
    vt_status status = VT_OK;

    while (status == VT_OK && range.height < range.until) {
        struct vt_ad_scanned done;

        status =
            vt_operator_read(op, range, payouts, mark_found, s, &done, &err);
        if (status == VT_OK && done.is_reorganised) {
            return 0;
        }
        range.height = done.height;
        memcpy(range.block, done.block, sizeof range.block);
    }
    return vt_operator_check(op, status, &err,
                             "search for undone transactions");
}

/* With accounts, the vault itself knows which numbers it has paid. */
static int search_recent(struct search *s)
{
    struct vt_operator *op = s->op;

    for (uint32_t i = 0; !op->now.has_coins && i < s->payout_count; i++) {
        int is_used;

        if (!vt_operator_ask_used(op, &s->payouts[i], &is_used)) {
            return 0;
        }
        s->is_found[i] = (uint8_t)is_used;
    }
    VT_SIGHTINGS_FOR (one, &op->preview.unmined) {
        if (one->number == 0) {
            mark_deposit(s, vt_view_of(one->id, one->id_len));
        }
    }
    return s->payout_count + s->deposit_count == 0 ||
           search_blocks(s, s->oldest, op->tip);
}

/* Payouts and deposits are numbered separately. */
static uint64_t name_entry(const struct search *s, uint32_t at)
{
    return at < s->payout_count
               ? 2 * s->payouts[at].number
               : 2 * vt_json_u64_or(s->deposits[at - s->payout_count], "number",
                                    0) +
                     1;
}

static int has_number(const struct vt_buf *numbers, uint64_t number)
{
    for (size_t at = 0; at < numbers->len; at += sizeof number) {
        if (memcmp(numbers->data + at, &number, sizeof number) == 0) {
            return 1;
        }
    }
    return 0;
}

/* What a second reading has found lies far before the block that its entry
 * names. Those blocks are many, so they are searched again only if the entries
 * change. */
static int search_older(struct search *s)
{
    struct vt_undoing *u = &s->op->undoing;
    const uint32_t count = s->payout_count + s->deposit_count;
    uint8_t *is_recent = zeroed(s, count, 1);
    uint64_t premises = s->oldest + 1;

    if (is_recent == NULL || memchr(s->is_found, 0, count) == NULL) {
        return is_recent != NULL;
    }
    for (uint32_t i = 0; i < count; i++) {
        premises = (premises + name_entry(s, i)) * UINT64_C(1099511628211);
    }
    if (premises != u->older_premises) {
        memcpy(is_recent, s->is_found, count);
        if (!search_blocks(s, vt_operator_reach(s->op, s->oldest), s->oldest)) {
            return 0;
        }
        u->older_premises = premises;
        vt_buf_clear(&u->older);
        for (uint32_t i = 0; i < count; i++) {
            const uint64_t name = name_entry(s, i);

            if (s->is_found[i] && !is_recent[i]) {
                (void)vt_buf_put(&u->older, &name, sizeof name);
            }
        }
    }
    for (uint32_t i = 0; i < count; i++) {
        s->is_found[i] |= (uint8_t)has_number(&u->older, name_entry(s, i));
    }
    return 1;
}

static int lacks_coin(struct vt_operator *op, const struct vt_json *asset,
                      const struct vt_json *deposit)
{
    struct vt_ad_coin coin = {
        .size = VT_UPTO(struct vt_ad_coin, id),
        .slot = (uint32_t)vt_json_u64_or(deposit, "slot", 0),
        .id = vt_snapshot_bytes(&op->now, deposit, "coin")};
    const struct vt_ad_audit audit = {
        .size = VT_UPTO(struct vt_ad_audit, coins),
        .decimals = (uint32_t)vt_json_u64_or(asset, "terms.decimals", 0),
        .token = vt_json_text_or(asset, "terms.token", ""),
        .vault = vt_snapshot_vault(&op->now, deposit, "vault"),
        .coins = {&coin, 1, sizeof coin}};
    struct vt_amount found;

    vt_run_amount(vt_json_amount_or_zero(deposit, "units", 0), coin.amount_be);
    return audit.vault != NULL && vt_operator_count(op, &audit, &found) &&
           vt_amount_is_zero(found);
}

/* A node that omits events must not cost anybody a deposit, so there has to be
 * other evidence: the coin is gone or, with accounts, a final block is, or the
 * vaults lack that much. One that turns up after all is credited again. */
static int is_confirmed(struct vt_operator *op, const struct vt_json *deposit)
{
    const struct vt_json *asset = vt_snapshot_asset(
        &op->now, "terms.token", vt_json_text_or(deposit, "token", ""));

    if (op->now.has_coins) {
        return asset != NULL && lacks_coin(op, asset, deposit);
    }
    return op->is_reorganised ||
           vt_amount_cmp(vt_asset_amount(asset, "missing"),
                         vt_json_amount_or_zero(deposit, "units", 0)) >= 0;
}

static void report_deposits(struct search *s)
{
    struct vt_operator *op = s->op;

    for (uint32_t i = 0; i < s->deposit_count; i++) {
        const struct vt_json *deposit = s->deposits[i];
        const struct vt_tx_report_undone p = {
            op->now.number, vt_json_u64_or(deposit, "number", 0)};

        if (!s->is_found[s->payout_count + i] && is_confirmed(op, deposit)) {
            (void)vt_operator_send(
                op, VT_TX_REPORT_UNDONE, &p,
                "reported that deposit %" PRIu64 " in %s is undone", p.number,
                vt_json_text_or(deposit, "reference", ""));
        }
    }
}

static void search(struct search *s)
{
    struct vt_operator *op = s->op;
    struct vt_undoing *u = &op->undoing;

    if (!read_deposits(s) || !search_recent(s) || !search_older(s)) {
        return;
    }
    u->is_suspected = 0;
    u->tip = op->tip;
    u->time_ms = op->time_ms;
    vt_buf_clear(&u->payouts);
    for (uint32_t i = 0; i < s->payout_count; i++) {
        if (!s->is_found[i]) {
            (void)vt_buf_put(&u->payouts, &s->payouts[i].number,
                             sizeof(uint64_t));
        }
    }
    if (vt_operator_own(op, vt_json_at(op->now.network, "progress")) != NULL) {
        report_deposits(s);
    }
}

static void send_again(struct vt_operator *op, const struct vt_json *json,
                       const struct vt_ad_payout *payout)
{
    const struct vt_address owner =
        vt_snapshot_address(&op->now, json, "owner");
    struct vt_sighting note = {.reason = VT_NOTE_UNDONE,
                               .number = payout->number};

    vt_operator_warn(
        op, "payout %" PRIu64 " was paid and is undone, so it is sent again%s",
        payout->number,
        op->now.has_coins
            ? "; if its coins are gone for good, the governors end it with "
              "`vtchain settlement cancel`"
            : "");
    memcpy(note.id, &owner, sizeof owner);
    (void)snprintf(note.reference, sizeof note.reference, "%s",
                   vt_json_text_or(json, "reference", ""));
    (void)vt_buf_put(&op->preview.unmined, &note, sizeof note);
    if (!vt_json_text_is(vt_snapshot_asset(&op->now, "asset",
                                           vt_json_text_or(json, "asset", "")),
                         "paused", "by_hand")) {
        vt_operator_pay_one(op, json, payout);
    }
}

/* The list is in the order of the numbers, so a payout follows the one whose
 * change it spends. */
void vt_operator_mend(struct vt_operator *op)
{
    const uint64_t height = vt_json_u64_or(op->now.network, "height", 0);
    const uint64_t reach = VT_REORGANISED_BLOCKS +
                           vt_json_u64_or(op->now.network, "ledger.depth", 0);
    const struct vt_undoing *u = &op->undoing;
    struct search s = {.op = op, .oldest = height > reach ? height - reach : 0};

    if (is_suspected(op) && read_payouts(&s)) {
        if (u->tip != op->tip ||
            op->time_ms >= u->time_ms + op->audit_every_ms || op->has_acted) {
            search(&s);
        }
        for (uint32_t i = 0; i < s.payout_count; i++) {
            if (has_number(&u->payouts, s.payouts[i].number)) {
                send_again(op, s.payout_items[i], &s.payouts[i]);
            }
        }
    }
    vt_json_free(s.payout_list);
    vt_json_free(s.deposit_list);
}
