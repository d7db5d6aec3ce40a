/* SPDX-License-Identifier: Apache-2.0
 *
 * recovery_funds.c - finds a network's funds with the adapter alone, and plans
 * their payouts.
 */
#include "base/bytes.h"
#include "modules/contracts/contracts.h"
#include "modules/custody/cli/plain.h"
#include "modules/custody/cli/recovery_plan.h"

#include <stdlib.h>
#include <strings.h>

#define COINS_BYTES_MAX ((size_t)1 << 30)
#define TOKENS_MAX 1000u
#define NUMBER_TRIES_MAX 10000u

struct asset {
    const char *symbol, *token;
    uint32_t decimals;        /* what the chain says, or a guess */
    struct vt_amount minimum; /* of a collection */
    uint32_t next_slot; /* the first whose plain address is not surveyed */
};

struct coin {
    struct vt_amount amount;
    uint32_t slot, id_len;
    uint8_t id[VT_AD_ID_MAX];
};

struct search {
    struct vt_cli *cli;
    struct vt_cli_adapter *adapter;
    struct vt_recovery_file *file;
    const char *to;
    uint64_t look_ahead, fee_factor;
    struct asset *assets; /* The ledger's own coin is the first. */
    uint32_t asset_count;
    struct vt_ad_vault *vault; /* the one whose turn it is */
    uint64_t next_number;      /* of that vault's payouts */
    struct vt_buf coins;       /* of that vault: struct coin */
    struct vt_json_maker payouts, left;
};

/* ---- questions to the outside node --------------------------------------- */

static vt_status ask_balance(const struct vt_cli_adapter *adapter,
                             const struct vt_ad_payout *payout,
                             uint32_t decimals, struct vt_amount *out,
                             struct vt_err *err)
{
    const struct vt_ad_audit audit = {VT_UPTO(struct vt_ad_audit, coins),
                                      decimals, payout->token, payout->vault,
                                      payout->coins};
    uint8_t found[32] = {0};
    const vt_status status =
        adapter->table->audit(adapter->instance, &audit, found, err);

    if (status == VT_OK && !vt_run_read_amount(found, out)) {
        *out = (struct vt_amount){UINT64_MAX, UINT64_MAX};
    }
    return status;
}

/* With accounts, sending without signatures succeeds only for a used number. */
static vt_status ask_used(const struct vt_cli_adapter *adapter,
                          const struct vt_ad_payout *payout, int *is_used,
                          struct vt_err *err)
{
    static const struct vt_view none[VT_AD_KEYS_MAX];
    const struct vt_tab table = {none, payout->vault->keys.count, sizeof *none};
    const vt_status status =
        adapter->table->send(adapter->instance, payout, table, err);

    *is_used = status == VT_OK;
    return status == VT_E_STATE ? VT_OK : status;
}

vt_status vt_recovery_ask_state(const struct vt_cli_adapter *adapter,
                                const struct vt_planned_payout *p,
                                enum vt_plan_state *out, struct vt_err *err)
{
    const int has_coins = p->payout.coins.count > 0;
    struct vt_amount found = {0, 0};
    int is_used = 0;
    vt_status status =
        has_coins ? VT_OK : ask_used(adapter, &p->payout, &is_used, err);

    if (status == VT_OK) {
        status = ask_balance(adapter, &p->payout, p->decimals, &found, err);
    }
    if (vt_amount_is_zero(found) && (has_coins || is_used)) {
        *out = VT_PLAN_DONE;
    } else {
        *out = is_used || vt_amount_cmp(found, vt_amount_add_or_max(p->amount,
                                                                    p->fee)) < 0
                   ? VT_PLAN_OUTDATED
                   : VT_PLAN_OPEN;
    }
    return status;
}

static vt_status ask_costs(const struct vt_cli_adapter *adapter,
                           const struct vt_ad_vault *vault,
                           struct vt_ad_costs *out, struct vt_err *err)
{
    const struct vt_adapter *table = adapter->table;

    *out = (struct vt_ad_costs){.size = VT_UPTO(struct vt_ad_costs, output)};
    return VT_HAS(struct vt_adapter, table, costs) && table->costs != NULL
               ? table->costs(adapter->instance, vault, out, err)
               : vt_err_set(err, VT_E_UNSUPPORTED,
                            "the adapter cannot quote fees; install a release "
                            "of it that has `costs`");
}

static struct vt_amount fee_of(const struct vt_ad_costs *costs, uint32_t coins)
{
    struct vt_amount fee = vt_amount_add_or_max(vt_amount_u64(costs->base),
                                                vt_amount_u64(costs->output));

    for (uint32_t i = 0; i < coins; i++) {
        fee = vt_amount_add_or_max(fee, vt_amount_u64(costs->input));
    }
    return fee;
}

vt_status vt_recovery_ask_fee(const struct vt_cli_adapter *adapter,
                              const struct vt_ad_payout *payout,
                              struct vt_amount *out, struct vt_err *err)
{
    struct vt_ad_costs costs;
    const vt_status status = ask_costs(adapter, payout->vault, &costs, err);

    *out = fee_of(&costs, payout->coins.count);
    return status;
}

/* ---- the plan's rows ----------------------------------------------------- */

static uint64_t vault_number(const struct search *s)
{
    return (uint64_t)(s->vault - s->file->vaults) + 1;
}

static void leave(struct search *s, const struct asset *asset, const char *why)
{
    vt_json_put_object(&s->left, NULL, AS_NUMBER("vault", vault_number(s)),
                       AS_TEXT("symbol", asset->symbol),
                       AS_TEXT("token", asset->token), AS_TEXT("reason", why));
}

/* What can never be paid must not hold up the rest. */
static vt_status leave_if_invalid(struct search *s, const struct asset *asset,
                                  vt_status status, const struct vt_err *err)
{
    if (status == VT_E_INVALID) {
        leave(s, asset, err->text);
    }
    return status == VT_E_INVALID ? VT_OK : status;
}

static void put_be_amount(struct vt_json_maker *m, const char *key,
                          const uint8_t amount_be[32], uint32_t decimals)
{
    struct vt_amount amount = {0, 0};

    (void)vt_run_read_amount(amount_be, &amount);
    vt_json_put_amount(m, key, amount, decimals);
}

static void put_payout(struct search *s, const struct asset *asset,
                       const struct vt_ad_payout *payout)
{
    struct vt_json_maker *m = &s->payouts;

    vt_json_open_object(m, NULL);
    vt_json_put_list(m, VT_JSON_LIST(AS_NUMBER("vault", vault_number(s)),
                                     AS_NUMBER("number", payout->number),
                                     AS_TEXT("symbol", asset->symbol),
                                     AS_TEXT("token", asset->token),
                                     AS_NUMBER("decimals", asset->decimals),
                                     AS_NUMBER("rate", payout->rate)));
    put_be_amount(m, "amount", payout->amount_be, asset->decimals);
    put_be_amount(m, "fee", payout->fee_max_be, asset->decimals);
    vt_json_open_array(m, "coins");
    for (uint32_t i = 0; i < payout->coins.count; i++) {
        const struct vt_ad_coin *coin =
            VT_AT(struct vt_ad_coin, payout->coins, i);

        vt_json_open_object(m, NULL);
        vt_json_put_hex(m, "id", coin->id);
        vt_json_put_u64(m, "slot", coin->slot);
        put_be_amount(m, "amount", coin->amount_be, asset->decimals);
        vt_json_close(m);
    }
    vt_json_close(m);
    vt_json_close(m);
    s->next_number = payout->number + 1;
}

static struct vt_ad_payout new_payout(const struct search *s,
                                      const struct asset *asset)
{
    return (struct vt_ad_payout){.size = VT_UPTO(struct vt_ad_payout, coins),
                                 .number = s->next_number,
                                 .token = asset->token,
                                 .address = s->to,
                                 .vault = s->vault,
                                 .coins = {NULL, 0, sizeof(struct vt_ad_coin)}};
}

/* The chain may have wrong decimals, and has none for an unlisted token. The
 * adapter accepts only the right ones. */
static vt_status audit(const struct search *s, struct asset *asset,
                       struct vt_amount *found, struct vt_err *err)
{
    const struct vt_ad_payout payout = new_payout(s, asset);
    const vt_status status =
        ask_balance(s->adapter, &payout, asset->decimals, found, err);

    for (uint32_t i = 0; status == VT_E_INVALID && i <= VT_PLAN_DECIMALS_MAX;
         i++) {
        struct vt_err other = VT_ERR_INIT;
        const vt_status tried =
            ask_balance(s->adapter, &payout, i, found, &other);

        if (tried != VT_E_INVALID) {
            asset->decimals = i;
            *err = other;
            return tried;
        }
    }
    return status;
}

/* ---- with coins ---------------------------------------------------------- */

/* Adds slots to the newest vault so that --look-ahead of them follow this one.
 */
static void look_beyond(struct search *s, uint32_t slot)
{
    struct vt_ad_vault *newest = &s->file->vaults[s->file->vault_count - 1];
    uint64_t end = slot + 1 + s->look_ahead;

    end = end < VT_SLOTS_MAX ? end : VT_SLOTS_MAX;
    if (slot >= newest->first_slot &&
        end > newest->first_slot + newest->slot_count) {
        newest->slot_count = (uint32_t)end - newest->first_slot;
    }
}

static vt_status keep_coin(void *ctx, const struct vt_ad_event *event)
{
    struct search *s = ctx;
    struct coin coin = {.slot = event->slot, .id_len = (uint32_t)event->id.len};

    if (event->id.len == 0 || event->id.len > sizeof coin.id ||
        !vt_run_read_amount(event->amount_be, &coin.amount)) {
        return VT_E_CORRUPT;
    }
    memcpy(coin.id, event->id.ptr, event->id.len);
    look_beyond(s, event->slot);
    return vt_buf_put(&s->coins, &coin, sizeof coin);
}

static int largest_first(const void *one, const void *other)
{
    const struct coin *a = one;
    const struct coin *b = other;
    const int order = vt_amount_cmp(b->amount, a->amount);

    return order != 0 ? order : memcmp(a->id, b->id, sizeof a->id);
}

static vt_status find_coins(struct search *s, struct vt_err *err)
{
    struct vt_ad_vault searched;
    vt_status status;

    do {
        searched = *s->vault;
        vt_buf_clear(&s->coins);
        status =
            vt_cli_adapter_unspent(s->adapter, &searched, keep_coin, s, err);
    } while (status == VT_OK && searched.slot_count < s->vault->slot_count);
    if (s->coins.len > 0) {
        qsort(s->coins.data, s->coins.len / sizeof(struct coin),
              sizeof(struct coin), largest_first);
    }
    return status;
}

static vt_status plan_group(struct search *s, const struct vt_ad_costs *costs,
                            const struct coin *group, uint32_t count,
                            struct vt_err *err)
{
    struct vt_ad_payout payout = new_payout(s, s->assets);
    struct vt_ad_coin coins[VT_AD_COINS_MAX];
    struct vt_amount amount = {0, 0};
    struct vt_amount fee;
    uint64_t ignored;
    vt_status status;

    for (uint32_t i = 0; i < count; i++) {
        coins[i] =
            (struct vt_ad_coin){.size = VT_UPTO(struct vt_ad_coin, id),
                                .slot = group[i].slot,
                                .id = vt_view_of(group[i].id, group[i].id_len)};
        vt_run_amount(group[i].amount, coins[i].amount_be);
        amount = vt_amount_add_or_max(amount, group[i].amount);
    }
    if (!vt_amount_mul_u64(fee_of(costs, count), s->fee_factor, &fee) ||
        !vt_amount_sub(amount, fee, &amount)) {
        return vt_err_set(err, VT_E_INVALID,
                          "%u coins are worth less than their fee", count);
    }
    payout.coins = (struct vt_tab){coins, count, sizeof *coins};
    vt_run_amount(amount, payout.amount_be);
    vt_run_amount(fee, payout.fee_max_be);
    status =
        s->adapter->table->quote(s->adapter->instance, &payout, &ignored, err);
    payout.rate = VT_PLAN_RATE;
    if (status == VT_OK) {
        put_payout(s, s->assets, &payout);
    }
    return status;
}

/* Returns how many coins are worth more than they add to the fee. */
static size_t leave_dust(struct search *s, const struct vt_ad_costs *costs)
{
    const struct coin *coins = (const void *)s->coins.data;
    const size_t all = s->coins.len / sizeof *coins;
    const struct vt_amount cost = vt_amount_u64(costs->input * s->fee_factor);
    size_t count = 0;
    char why[80];

    while (count < all && vt_amount_cmp(coins[count].amount, cost) > 0) {
        count++;
    }
    if (count < all) {
        (void)snprintf(why, sizeof why,
                       "%zu coins are worth less than their fee", all - count);
        leave(s, s->assets, why);
    }
    return count;
}

static vt_status plan_coins(struct search *s, struct vt_err *err)
{
    struct vt_ad_costs costs;
    struct vt_amount ignored;
    size_t count;
    vt_status status = find_coins(s, err);

    if (status != VT_OK || s->coins.len == 0) {
        return leave_if_invalid(s, s->assets, status, err);
    }
    status = audit(s, s->assets, &ignored, err);
    if (status == VT_OK) {
        status = ask_costs(s->adapter, s->vault, &costs, err);
    }
    count = status == VT_OK ? leave_dust(s, &costs) : 0;
    for (size_t at = 0; at < count && status == VT_OK; at += VT_AD_COINS_MAX) {
        const struct coin *coins = (const void *)s->coins.data;
        const size_t size =
            count - at < VT_AD_COINS_MAX ? count - at : VT_AD_COINS_MAX;

        status = plan_group(s, &costs, coins + at, (uint32_t)size, err);
        status = leave_if_invalid(s, s->assets, status, err);
    }
    return status;
}

/* ---- with accounts ------------------------------------------------------- */

/* Plans take the first free numbers, so of two plans that are made at the same
 * time, the vault pays only one. */
static vt_status plan_balance(struct search *s, struct asset *asset,
                              struct vt_err *err)
{
    struct vt_ad_payout payout = new_payout(s, asset);
    struct vt_amount found = {0, 0};
    vt_status status = audit(s, asset, &found, err);
    int is_used = 1;

    if (status != VT_OK || vt_amount_is_zero(found)) {
        return status;
    }
    vt_run_amount(found, payout.amount_be);
    status = s->adapter->table->quote(s->adapter->instance, &payout,
                                      &payout.rate, err);
    while (status == VT_OK &&
           (status = ask_used(s->adapter, &payout, &is_used, err)) == VT_OK &&
           is_used) {
        if (++payout.number - s->next_number > NUMBER_TRIES_MAX) {
            return vt_err_set(err, VT_E_IO,
                              "the outside node calls every number used");
        }
    }
    if (status == VT_OK) {
        put_payout(s, asset, &payout);
    }
    return status;
}

static vt_status plan_balances(struct search *s, struct vt_err *err)
{
    vt_status status = VT_OK;

    for (uint32_t i = 0; i < s->asset_count && status == VT_OK; i++) {
        status = plan_balance(s, &s->assets[i], err);
        status = leave_if_invalid(s, &s->assets[i], status, err);
    }
    return status;
}

static void note_plain_slot(void *ctx, uint32_t slot)
{
    look_beyond(ctx, slot);
}

/* What cannot be collected must not hold up the rest. */
static vt_status collect(struct search *s, struct asset *asset,
                         struct vt_err *err)
{
    struct vt_plain_search plain = {.adapter = s->adapter,
                                    .vault = s->vault,
                                    .token = asset->token,
                                    .from_slot = asset->next_slot,
                                    .on_slot = note_plain_slot,
                                    .ctx = s,
                                    .patience_ns = vt_cli_u64(s->cli, "wait")};
    struct vt_err trouble = VT_ERR_INIT;
    struct vt_amount ignored;
    uint32_t dust_count;
    char why[120];
    vt_status status = audit(s, asset, &ignored, err);

    /* plan_balance reports an unusable vault or token. */
    if (status != VT_OK) {
        return status == VT_E_INVALID ? VT_OK : status;
    }
    if (!vt_cli_flag(s->cli, "collect_dust")) {
        plain.minimum = asset->minimum;
    }
    status = vt_plain_collect_all(&plain, &dust_count, &trouble);
    if (status != VT_OK) {
        (void)vt_err_wrap(&trouble, "cannot collect");
        leave(s, asset, trouble.text);
    }
    if (dust_count > 0) {
        (void)snprintf(why, sizeof why,
                       "%u plain addresses hold less than the asset's minimum, "
                       "which only --collect-dust collects",
                       dust_count);
        leave(s, asset, why);
    }
    return VT_OK;
}

/* One asset's funds may add slots, which may hold the others. */
static vt_status collect_assets(struct search *s, struct vt_err *err)
{
    const struct vt_ad_vault *vault = s->vault;
    vt_status status = VT_OK;

    for (uint32_t i = 0; i < s->asset_count; i++) {
        s->assets[i].next_slot = vault->first_slot;
    }
    for (uint32_t i = 0; status == VT_OK && s->asset_count > 0;
         i = (i + 1) % s->asset_count) {
        if (s->assets[i].next_slot == vault->first_slot + vault->slot_count) {
            break;
        }
        status = collect(s, &s->assets[i], err);
        s->assets[i].next_slot = vault->first_slot + vault->slot_count;
    }
    return status;
}

/* ---- the whole network --------------------------------------------------- */

static void add_asset(struct search *s, struct asset asset)
{
    uint32_t at = 0;

    while (at < s->asset_count &&
           strcasecmp(s->assets[at].token, asset.token) != 0) {
        at++;
    }
    /* The first one is only a placeholder until the chain names it. */
    if (at == s->asset_count || at == 0) {
        s->assets[at] = asset;
        s->asset_count += at == s->asset_count;
    }
}

static struct asset asset_of(const struct vt_json *json)
{
    struct asset asset = {.symbol = vt_json_text_or(json, "symbol", ""),
                          .token = vt_json_text_or(json, "token", ""),
                          .decimals =
                              (uint32_t)vt_json_u64_or(json, "decimals", 0)};

    (void)vt_json_get_amount(json, "amount_min", asset.decimals, &asset.minimum,
                             NULL);
    return asset;
}

/* `list` has more tokens. */
static int list_assets(struct search *s, const char *list)
{
    char token[VT_AD_TEXT_SIZE];

    s->assets = vt_recovery_file_alloc(
        s->file, vt_json_count(s->file->assets) + TOKENS_MAX,
        sizeof *s->assets);
    if (s->assets == NULL) {
        return vt_cli_no_memory(s->cli);
    }
    add_asset(s, (struct asset){.symbol = "coin", .token = "", .decimals = 18});
    VT_JSON_FOR (asset, s->file->assets) {
        add_asset(s, asset_of(asset));
    }
    for (uint32_t i = 0; vt_item_copy(&list, token, sizeof token) > 0; i++) {
        const char *copy =
            vt_arena_dup(&s->file->arena, token, strlen(token) + 1);

        if (copy == NULL || i == TOKENS_MAX || s->file->has_coins) {
            return vt_cli_bad_input(s->cli,
                                    "--tokens takes at most %u tokens, on a "
                                    "ledger with accounts",
                                    TOKENS_MAX);
        }
        add_asset(s, (struct asset){
                         .symbol = "unlisted", .token = copy, .decimals = 18});
    }
    return 0;
}

static vt_status plan_vault(struct search *s, struct vt_err *err)
{
    vt_status status = VT_OK;

    if (s->file->has_coins) {
        return plan_coins(s, err);
    }
    if (!vt_cli_flag(s->cli, "no_collect")) {
        status = collect_assets(s, err);
    }
    return status == VT_OK ? plan_balances(s, err) : status;
}

static int plan_vaults(struct search *s)
{
    struct vt_ad_vault *newest = &s->file->vaults[s->file->vault_count - 1];

    look_beyond(s, newest->first_slot + newest->slot_count - 1);
    for (s->vault = s->file->vaults; s->vault <= newest; s->vault++) {
        struct vt_err err = VT_ERR_INIT;
        vt_status status;

        vt_cli_note(s->cli, "searching vault %u", (unsigned)vault_number(s));
        s->next_number = VT_PLAN_FIRST_NUMBER;
        status = plan_vault(s, &err);
        if (status != VT_OK) {
            return vt_cli_failed(
                s->cli, "vault %u: %s", (unsigned)vault_number(s),
                err.text[0] != '\0' ? err.text : vt_status_text(status));
        }
    }
    return 0;
}

static int make_terms(struct search *s, const char *tokens,
                      struct vt_json **out)
{
    struct vt_cli *cli = s->cli;
    const struct vt_recovery_file *file = s->file;
    SCOPED_JSON payouts = NULL;
    SCOPED_JSON left = NULL;
    int code;

    *out = NULL;
    s->coins = (struct vt_buf)VT_BUF_INIT(COINS_BYTES_MAX);
    vt_json_begin_array(&s->payouts);
    vt_json_begin_array(&s->left);
    code = list_assets(s, tokens);
    code = code != 0 ? code : plan_vaults(s);
    vt_buf_fini(&s->coins);
    payouts = vt_cli_made(cli, &s->payouts);
    left = vt_cli_made(cli, &s->left);
    if (code == 0 && payouts != NULL && left != NULL) {
        *out = vt_cli_object(
            cli, AS_JSON("recovery", file->json), AS_TEXT("to", s->to),
            AS_NUMBER("slot_count",
                      file->vaults[file->vault_count - 1].slot_count),
            AS_NUMBER("fee_factor", s->fee_factor), AS_JSON("payouts", payouts),
            AS_JSON("left", left));
    }
    return cli->exit_code;
}

int vt_recovery_plan_make(struct vt_cli *cli, struct vt_cli_adapter *adapter,
                          struct vt_recovery_file *file, const char *to,
                          struct vt_json **out)
{
    struct search s = {.cli = cli,
                       .adapter = adapter,
                       .file = file,
                       .to = to,
                       .look_ahead = vt_cli_u64(cli, "look_ahead"),
                       .fee_factor = vt_cli_u64(cli, "fee_factor")};

    return make_terms(&s, vt_cli_text(cli, "tokens"), out);
}

int vt_recovery_find_remains(struct vt_cli *cli, struct vt_cli_adapter *adapter,
                             struct vt_recovery_plan *plan, uint64_t *vault)
{
    struct search s = {.cli = cli,
                       .adapter = adapter,
                       .file = &plan->file,
                       .to = plan->to,
                       .fee_factor = plan->fee_factor};
    SCOPED_JSON terms = NULL;
    const int code = make_terms(&s, "", &terms);

    *vault = vt_json_u64_or(vt_json_item(vt_json_at(terms, "payouts"), 0),
                            "vault", 0);
    return code;
}
