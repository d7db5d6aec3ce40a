/* SPDX-License-Identifier: Apache-2.0
 *
 * balance.c - compares all that the vaults hold with the books. audit.c finds
 * what is missing, and this finds what the operators have missed: if the two
 * differ, the blocks since they last agreed are read again. The chain ignores
 * an event that it has, so that is always safe.
 */
#include "base/bytes.h"
#include "modules/custody/cli/operator.h"
#include "net/loop.h"

#include <inttypes.h>
#include <stdlib.h>

/* How far a second reading goes back at most. Blocks with coins are large. */
#define REREAD_COIN_BLOCKS_MAX 1000u
#define REREAD_ACCOUNT_BLOCKS_MAX 100000u
/* A lasting difference is looked into after 1, 2, 4... audits, up to 2^this. */
#define BACKOFF_MAX 6u
/* Listing a vault's coins may take this part of an operator's time. */
#define LISTING_SHARE 20u
/* While blocks or reports keep coming, a difference counts once it has been the
 * same in so many rounds. */
#define STEADY_ROUNDS 3u
#define NAMES_BYTES_MAX ((size_t)256 << 20)

struct comparison {
    struct vt_operator *op;
    const struct vt_json *asset;
    const char *token;
    struct vt_json *strays;
    struct vt_tx_report_balance report;
    int differs;
    uint64_t settled_height; /* which this operator and k in all have read */
    uint64_t suspect_height; /* below every coin that the books lack */
    int lists_unknown;       /* reports those coins as strays */
    struct vt_buf names;     /* the hashes of the books' coins, sorted */
};

static void add_to(struct vt_amount *sum, struct vt_amount amount)
{
    *sum = vt_amount_add_or_max(*sum, amount);
}

/* ---- accounts ------------------------------------------------------------ */

/* What the blocks that are not final have added to the vaults, and taken. */
static void sum_preview(const struct comparison *c, struct vt_amount *added,
                        struct vt_amount *taken)
{
    const struct vt_custody_snapshot *now = &c->op->now;

    VT_SIGHTINGS_FOR (one, &c->op->preview.mined) {
        const size_t at = vt_snapshot_find(now, one->number);

        if (one->number == 0 && strcmp(one->token, c->token) == 0) {
            add_to(added, one->units);
        } else if (at < vt_json_count(now->queue) && one->problem[0] == '\0' &&
                   now->payouts[at].to_vault == NULL &&
                   strcmp(now->payouts[at].token, c->token) == 0) {
            add_to(taken, vt_snapshot_units(now->payouts[at].amount_be));
        }
    }
}

/* Whether nothing has happened that could explain a difference. */
static int is_quiet(const struct comparison *c)
{
    struct vt_operator *op = c->op;
    struct vt_err unused = VT_ERR_INIT;
    uint64_t tip = 0;

    return !op->has_acted && c->settled_height == op->reading.height &&
           op->adapter.table->tip(op->adapter.instance, &tip, &unused) ==
               VT_OK &&
           tip == op->preview.height;
}

static int is_steady(const struct comparison *c, struct vt_amount less)
{
    struct vt_buf *all = &c->op->rereading.differences;
    struct vt_difference now = {c->report.asset, c->report.surplus, less, 1};

    for (size_t at = 0; at < all->len; at += sizeof now) {
        struct vt_difference *last = (void *)(all->data + at);

        if (vt_hash_eq(&last->asset, &now.asset)) {
            if (vt_amount_cmp(last->more, now.more) == 0 &&
                vt_amount_cmp(last->less, now.less) == 0) {
                now.count += last->count;
            }
            *last = now;
            return now.count >= STEADY_ROUNDS;
        }
    }
    (void)vt_buf_put(all, &now, sizeof now);
    return 0;
}

/* Returns 0 if the balances are unknown, or their difference may pass. */
static int compare_accounts(struct comparison *c)
{
    struct vt_operator *op = c->op;
    struct vt_ad_audit audit = {
        .size = VT_UPTO(struct vt_ad_audit, coins),
        .decimals = (uint32_t)vt_json_u64_or(c->asset, "terms.decimals", 0),
        .token = c->token};
    struct vt_amount expected = vt_asset_amount(c->asset, "held");
    struct vt_amount had = {0, 0};

    if (!op->preview.is_current) {
        return 0;
    }
    for (uint32_t i = 0; i < op->now.vault_count; i++) {
        struct vt_amount found;

        audit.vault = &op->now.vaults[i];
        if (!vt_operator_count(op, &audit, &found)) {
            return 0;
        }
        add_to(&c->report.found, found);
    }
    VT_JSON_FOR (stray, c->strays) {
        if (vt_json_text_is(stray, "token", c->token)) {
            add_to(&expected, vt_json_amount_or_zero(stray, "units", 0));
        }
    }
    sum_preview(c, &expected, &had);
    add_to(&had, c->report.found);
    c->report.surplus = vt_amount_excess(had, expected);
    c->differs = vt_amount_cmp(had, expected) != 0;
    return is_steady(c, vt_amount_excess(expected, had)) || !c->differs ||
           is_quiet(c);
}

/* ---- coins --------------------------------------------------------------- */

static int compare_names(const void *a, const void *b)
{
    return memcmp(a, b, VT_HASH_LEN);
}

static void add_names(struct comparison *c, const struct vt_json *list,
                      const char *path)
{
    VT_JSON_FOR (item, list) {
        const struct vt_view id = vt_snapshot_bytes(&c->op->now, item, path);
        struct vt_hash name;

        vt_hash_plain(id.ptr, id.len, &name);
        (void)vt_buf_put(&c->names, name.b, sizeof name.b);
    }
}

/* A coin goes from the strays to the free ones and on to a payout, so in this
 * order none is missed. */
static int read_names(struct comparison *c)
{
    struct vt_operator *op = c->op;
    SCOPED_JSON queue = NULL;
    int code = 0;

    add_names(c, c->strays, "coin");
    for (uint32_t vault = 1; code == 0 && vault <= op->now.vault_count;
         vault++) {
        SCOPED_JSON coins = NULL;

        code = vt_cli_scan(op->cli, "custody.coins", &coins,
                           AS_HASH("asset", &c->report.asset),
                           AS_NUMBER("vault", vault));
        add_names(c, coins, "id");
    }
    code = code != 0 ? code
                     : vt_cli_scan(op->cli, "custody.queue", &queue,
                                   AS_NUMBER("network", op->now.number));
    VT_JSON_FOR (payout, queue) {
        add_names(c, vt_json_at(payout, "coins"), "id");
    }
    if (c->names.len > 0) {
        qsort(c->names.data, c->names.len / VT_HASH_LEN, VT_HASH_LEN,
              compare_names);
    }
    return vt_operator_check_node(op, code) && c->names.failed == VT_OK;
}

static vt_status compare_coin(void *ctx, const struct vt_ad_event *coin)
{
    struct comparison *c = ctx;
    struct vt_hash name;

    add_to(&c->report.found, vt_snapshot_units(coin->amount_be));
    vt_hash_plain(coin->id.ptr, coin->id.len, &name);
    if (coin->height > 0 && coin->height <= c->settled_height &&
        (c->names.len == 0 ||
         bsearch(name.b, c->names.data, c->names.len / VT_HASH_LEN, VT_HASH_LEN,
                 compare_names) == NULL)) {
        add_to(&c->report.surplus, vt_snapshot_units(coin->amount_be));
        if (vt_operator_is_dust(c->op, c->token,
                                vt_snapshot_units(coin->amount_be))) {
            return VT_OK;
        }
        if (c->lists_unknown) {
            (void)vt_operator_report_stray(c->op, coin);
        }
        c->differs = 1;
        if (coin->height <= c->suspect_height) {
            c->suspect_height = coin->height - 1;
        }
    }
    return VT_OK;
}

/* Without a list of the coins, every block is read twice. */
static int compare_coins(struct comparison *c)
{
    struct vt_operator *op = c->op;
    const struct vt_adapter *table = op->adapter.table;
    const uint64_t start_ms = (uint64_t)vt_clock_wall_ms();
    struct vt_err err = VT_ERR_INIT;
    vt_status status = VT_OK;

    c->differs = !vt_amount_is_zero(vt_asset_amount(c->asset, "missing"));
    if (table->unspent == NULL) {
        c->report.found =
            vt_amount_excess(vt_asset_amount(c->asset, "held"),
                             vt_asset_amount(c->asset, "missing"));
        return 1;
    }
    if (start_ms < op->rereading.next_listing_ms || !read_names(c)) {
        return 0;
    }
    for (uint32_t i = 0; status == VT_OK && i < op->now.vault_count; i++) {
        status = vt_cli_adapter_unspent(&op->adapter, &op->now.vaults[i],
                                        compare_coin, c, &err);
        /* A vault with unusable keys has no coins. */
        status = status == VT_E_INVALID ? VT_OK : status;
    }
    op->rereading.next_listing_ms =
        start_ms + LISTING_SHARE * ((uint64_t)vt_clock_wall_ms() - start_ms);
    /* Another operator may be listing its coins on the same outside node. */
    return status != VT_E_STATE &&
           vt_operator_check(op, status, &err, "list a vault's coins");
}

/* ---- the second reading -------------------------------------------------- */

uint64_t vt_operator_reach(const struct vt_operator *op, uint64_t height)
{
    const uint64_t reach =
        op->now.has_coins ? REREAD_COIN_BLOCKS_MAX : REREAD_ACCOUNT_BLOCKS_MAX;

    return height > reach ? height - reach : 0;
}

void vt_operator_reread(struct vt_operator *op)
{
    struct vt_rereading *r = &op->rereading;
    const struct vt_ad_scan range = {.height = r->height, .until = r->until};
    const int had_acted = op->has_acted;
    struct vt_err err = VT_ERR_INIT;
    struct vt_ad_scanned done;
    vt_status status;

    if (op->is_reorganised || r->until > op->reading.height) {
        r->until = 0;
    }
    if (r->height >= r->until) {
        return;
    }
    op->has_acted = 0;
    status = vt_operator_read(op, range, vt_operator_started(op),
                              vt_operator_report_event, op, &done, &err);
    r->fruitless_count = op->has_acted ? 0 : r->fruitless_count;
    op->has_acted |= had_acted;
    if (!op->awaits_others &&
        vt_operator_check(op, status, &err, "read blocks again")) {
        r->height = done.height;
        r->ended_ms = op->time_ms;
        op->has_acted = 1;
    }
}

/* Returns 0 if those blocks were read again too recently. */
static int start_rereading(struct vt_operator *op, uint64_t from)
{
    struct vt_rereading *r = &op->rereading;
    const uint64_t until = op->reading.height;
    const uint64_t oldest = vt_operator_reach(op, until);
    const uint32_t backoff =
        r->fruitless_count < BACKOFF_MAX ? r->fruitless_count : BACKOFF_MAX;

    from = from < oldest ? oldest : from;
    if (from >= until ||
        (r->ended_ms != 0 && r->from <= from &&
         op->time_ms < r->ended_ms + (op->audit_every_ms << backoff) / 2)) {
        return 0;
    }
    r->from = from;
    r->height = from;
    r->until = until;
    r->fruitless_count++;
    op->has_acted = 1;
    return 1;
}

/* A missed payout and a missed deposit can cancel out, but the payout then
 * stays open. */
static int has_unseen_payout(const struct comparison *c)
{
    const struct vt_custody_snapshot *now = &c->op->now;

    for (size_t i = 0; i < vt_json_count(now->queue); i++) {
        int is_seen =
            now->payouts[i].rate == 0 ||
            strcmp(now->payouts[i].token, c->token) != 0 ||
            !vt_operator_has_waited(c->op, vt_json_item(now->queue, i),
                                    c->op->audit_every_ms);

        VT_SIGHTINGS_FOR (one, &c->op->preview.mined) {
            is_seen |= one->number == now->payouts[i].number;
        }
        VT_SIGHTINGS_FOR (one, &c->op->preview.unmined) {
            is_seen |= one->number == now->payouts[i].number;
        }
        if (!is_seen) {
            return 1;
        }
    }
    return 0;
}

/* The governors have given it to its account, which may want to return it. */
static int is_vaults_own(const struct vt_operator *op,
                         const struct vt_json *stray)
{
    const struct vt_ad_vault *vault =
        vt_snapshot_vault(&op->now, stray, "vault");

    return vault == NULL ||
           vault->first_slot == vt_json_u64_or(stray, "slot", 0);
}

/* Those of a token that was listed later, or of a minimum that was lowered. */
static void claim_strays(const struct comparison *c)
{
    const struct vt_amount least =
        vt_asset_amount(c->asset, "terms.amount_min");
    uint32_t count = 0;

    VT_JSON_FOR (stray, c->strays) {
        struct vt_tx_stray_claim p = {.network = c->op->now.number,
                                      .number =
                                          vt_json_u64_or(stray, "number", 0)};

        if (count < VT_REPORTS_MAX &&
            vt_json_text_is(stray, "token", c->token) &&
            vt_amount_cmp(vt_json_amount_or_zero(stray, "units", 0), least) >=
                0 &&
            vt_read_account(vt_json_text_or(stray, "account", ""), &p.account,
                            NULL) == VT_OK &&
            !is_vaults_own(c->op, stray)) {
            count++;
            (void)vt_operator_send(c->op, VT_TX_STRAY_CLAIM, &p,
                                   "credited stray deposit %" PRIu64, p.number);
        }
    }
}

/* A coin that no event explains, such as a miner's reward or one that a
 * governor has covered, could otherwise never leave. It must not be a payout's
 * change, or a coin that an undone payout spends again. */
static int may_list_unknown(const struct comparison *c,
                            const struct vt_json *last)
{
    const struct vt_operator *op = c->op;

    return op->now.has_coins && op->rereading.ended_ms != 0 &&
           !vt_amount_is_zero(vt_json_amount_or_zero(last, "surplus", 0)) &&
           !vt_asset_is_paused(c->asset) && !op->is_reorganised &&
           !op->undoing.is_suspected && op->undoing.payouts.len == 0 &&
           !has_unseen_payout(c);
}

static void conclude(struct comparison *c, uint64_t checked)
{
    struct vt_operator *op = c->op;
    const char *symbol = vt_json_text_or(c->asset, "terms.symbol", "");
    const int is_blind =
        op->now.has_coins && op->adapter.table->unspent == NULL;
    const int is_doubtful =
        c->differs || op->is_reorganised || has_unseen_payout(c);
    /* A reorganisation may have replaced blocks at which the books agreed. */
    const uint64_t margin = c->differs ? VT_REORGANISED_BLOCKS : 0;
    const uint64_t from = checked > margin ? checked - margin : 0;
    char amount[64];

    /* Until the governors resume, no reading can explain a difference. */
    if (op->is_reorganised) {
        c->report.surplus = vt_amount_u64(0);
    } else if ((is_doubtful || is_blind) &&
               start_rereading(
                   op, from < c->suspect_height ? from : c->suspect_height)) {
        op->rereading.next_listing_ms = 0;
        return;
    }
    op->undoing.is_suspected |= c->differs;
    c->report.outside_height = is_doubtful ? checked
                               : is_blind  ? op->rereading.height
                                           : c->settled_height;
    if (!is_doubtful) {
        op->rereading.fruitless_count = 0;
    }
    vt_amount_format(c->report.surplus,
                     (uint32_t)vt_json_u64_or(c->asset, "terms.decimals", 0),
                     amount);
    (void)vt_operator_send(op, VT_TX_REPORT_BALANCE, &c->report,
                           "reported a surplus of %s %s", amount, symbol);
    claim_strays(c);
}

void vt_operator_balance(struct vt_operator *op, const struct vt_json *asset)
{
    const uint64_t agreed = vt_json_u64_or(op->now.network, "height", 0);
    struct comparison c = {
        .op = op,
        .settled_height =
            agreed < op->reading.height ? agreed : op->reading.height,
        .asset = asset,
        .token = vt_json_text_or(asset, "terms.token", ""),
        .report.asset = vt_snapshot_hash(&op->now, asset, "asset"),
        .suspect_height = UINT64_MAX,
        .names = VT_BUF_INIT(NAMES_BYTES_MAX)};
    SCOPED_JSON all = NULL;
    const struct vt_json *last;

    if ((op->reading.height < op->final_height && !op->is_reorganised) ||
        op->rereading.height < op->rereading.until ||
        !vt_operator_check_node(
            op, vt_cli_look_up(op->cli, "custody.balance", &all,
                               AS_HASH("asset", &c.report.asset)))) {
        return;
    }
    last = vt_operator_own(op, vt_json_at(all, "reports"));
    c.lists_unknown = may_list_unknown(&c, last);
    if (op->time_ms >=
            vt_json_u64_or(last, "time_ms", 0) + op->audit_every_ms &&
        vt_operator_check_node(
            op, vt_cli_scan(op->cli, "custody.strays", &c.strays,
                            AS_NUMBER("network", op->now.number))) &&
        (op->now.has_coins ? compare_coins(&c) : compare_accounts(&c))) {
        conclude(&c, vt_json_u64_or(last, "outside_height", 0));
    }
    vt_json_free(c.strays);
    vt_buf_fini(&c.names);
}
