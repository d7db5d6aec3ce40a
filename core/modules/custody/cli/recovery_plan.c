/* SPDX-License-Identifier: Apache-2.0
 *
 * recovery_plan.c - reads, checks and writes the file of a plan.
 */
#include "modules/custody/cli/recovery_plan.h"

#include "base/bytes.h"
#include "modules/contracts/contracts.h"

#define TERMS_BYTES_MAX ((size_t)1 << 30)

uint32_t vt_recovery_place(const struct vt_ad_vault *vault, struct vt_view key)
{
    for (uint32_t i = 0; i < vault->keys.count; i++) {
        if (vt_view_eq(*VT_AT(struct vt_view, vault->keys, i), key)) {
            return i;
        }
    }
    return UINT32_MAX;
}

/* Returns their sum. */
static struct vt_amount decode_coins(struct vt_recovery_file *file,
                                     struct vt_planned_payout *p)
{
    const struct vt_json *list = vt_json_at(p->json, "coins");
    const size_t count = vt_json_count(list);
    struct vt_ad_coin *coins =
        vt_recovery_file_alloc(file, count, sizeof *coins);
    struct vt_amount sum = {0, 0};

    file->is_malformed |=
        count > VT_AD_COINS_MAX || (count > 0) != file->has_coins;
    p->payout.coins = (struct vt_tab){coins, (uint32_t)count, sizeof *coins};
    for (size_t i = 0; i < count && !file->is_malformed; i++) {
        const struct vt_json *json = vt_json_item(list, i);
        struct vt_amount amount = {0, 0};

        coins[i].size = VT_UPTO(struct vt_ad_coin, id);
        coins[i].slot = (uint32_t)vt_json_u64_or(json, "slot", UINT32_MAX);
        coins[i].id = vt_recovery_file_hex(file, json, "id");
        file->is_malformed |=
            coins[i].id.len > VT_AD_ID_MAX ||
            vt_recovery_file_vault_of(file, coins[i].slot) != p->payout.vault ||
            vt_json_get_amount(json, "amount", p->decimals, &amount, NULL) !=
                VT_OK ||
            !vt_amount_add(sum, amount, &sum);
        vt_run_amount(amount, coins[i].amount_be);
    }
    return sum;
}

/* What people are shown must be all that a payout does. So it has no change,
 * and no number that a withdrawal could have. */
static void decode_payout(struct vt_recovery_plan *plan,
                          struct vt_planned_payout *p)
{
    struct vt_recovery_file *file = &plan->file;
    const uint64_t vault = vt_json_u64_or(p->json, "vault", 0);
    const uint64_t decimals = vt_json_u64_or(p->json, "decimals", UINT32_MAX);
    struct vt_amount total;

    p->decimals = (uint32_t)decimals;
    file->is_malformed |=
        vault == 0 || vault > file->vault_count ||
        decimals > VT_PLAN_DECIMALS_MAX ||
        vt_json_get_amount(p->json, "amount", p->decimals, &p->amount, NULL) !=
            VT_OK ||
        vt_json_get_amount(p->json, "fee", p->decimals, &p->fee, NULL) != VT_OK;
    if (file->is_malformed) {
        return;
    }
    p->payout =
        (struct vt_ad_payout){.size = VT_UPTO(struct vt_ad_payout, coins),
                              .number = vt_json_u64_or(p->json, "number", 0),
                              .rate = vt_json_u64_or(p->json, "rate", 0),
                              .token = vt_json_text_or(p->json, "token", ""),
                              .address = plan->to,
                              .vault = &file->vaults[vault - 1]};
    vt_run_amount(p->amount, p->payout.amount_be);
    vt_run_amount(p->fee, p->payout.fee_max_be);
    total = decode_coins(file, p);
    file->is_malformed |=
        p->payout.number < VT_PLAN_FIRST_NUMBER || p->payout.rate == 0 ||
        strlen(p->payout.token) >= VT_AD_TEXT_SIZE ||
        (file->has_coins &&
         (p->payout.rate != VT_PLAN_RATE ||
          vt_amount_cmp(total, vt_amount_add_or_max(p->amount, p->fee)) != 0));
}

static void add_signatures(struct vt_recovery_plan *plan,
                           const struct vt_json *copy)
{
    VT_JSON_FOR (signer, vt_json_at(copy, "signatures")) {
        const struct vt_view key =
            vt_recovery_file_hex(&plan->file, signer, "key");

        for (size_t i = 0; i < plan->count && !plan->file.is_malformed; i++) {
            struct vt_planned_payout *p = &plan->payouts[i];
            const uint32_t place = vt_recovery_place(p->payout.vault, key);
            const struct vt_view signature = vt_recovery_file_hex(
                &plan->file, vt_json_item(vt_json_at(signer, "payouts"), i),
                "");

            plan->file.is_malformed |= signature.len > VT_AD_SIGNATURE_MAX;
            if (place != UINT32_MAX && signature.len > 0) {
                p->signatures[place] = signature;
            }
        }
    }
}

static void decode(struct vt_recovery_plan *plan)
{
    struct vt_recovery_file *file = &plan->file;
    struct vt_ad_vault *newest = &file->vaults[file->vault_count - 1];
    const struct vt_json *payouts = vt_json_at(plan->json, "terms.payouts");
    const uint64_t slots = vt_json_u64_or(plan->json, "terms.slot_count", 0);

    plan->to = vt_json_text_or(plan->json, "terms.to", "");
    plan->fee_factor = vt_json_u64_or(plan->json, "terms.fee_factor", 0);
    plan->count = vt_json_count(payouts);
    plan->payouts =
        vt_recovery_file_alloc(file, plan->count, sizeof *plan->payouts);
    file->is_malformed |= slots == 0 || slots > VT_SLOTS_MAX ||
                          plan->fee_factor == 0 ||
                          plan->fee_factor > VT_PLAN_FEE_FACTOR_MAX ||
                          strlen(plan->to) >= VT_AD_TEXT_SIZE ||
                          !vt_outside_address_is_good(&file->ledger, plan->to);
    newest->slot_count = (uint32_t)slots;
    for (size_t i = 0; i < plan->count && !file->is_malformed; i++) {
        plan->payouts[i].json = vt_json_item(payouts, i);
        decode_payout(plan, &plan->payouts[i]);
    }
    add_signatures(plan, plan->json);
}

static int refuse(struct vt_cli *cli, const char *path)
{
    return vt_cli_bad_input(cli,
                            "%s is damaged or no plan; make one with `vtchain "
                            "settlement recover plan`",
                            path);
}

int vt_recovery_plan_read(struct vt_cli *cli, const char *path,
                          struct vt_recovery_plan *out)
{
    *out = (struct vt_recovery_plan){.json = NULL};
    if (vt_recovery_json_read(cli, path, &out->json) != 0) {
        return cli->exit_code;
    }
    if (!vt_json_text_is(out->json, "format", VT_PLAN_FORMAT) ||
        vt_recovery_file_decode(cli, path,
                                vt_json_at(out->json, "terms.recovery"),
                                &out->file) != 0) {
        return refuse(cli, path);
    }
    decode(out);
    return out->file.is_malformed ? refuse(cli, path) : 0;
}

void vt_recovery_plan_free(struct vt_recovery_plan *plan)
{
    vt_recovery_file_free(&plan->file);
    vt_json_free(plan->json);
}

int vt_recovery_plan_merge(struct vt_cli *cli, struct vt_recovery_plan *plan,
                           const char *path)
{
    SCOPED_JSON copy = NULL;

    if (vt_recovery_json_read(cli, path, &copy) != 0) {
        return cli->exit_code;
    }
    if (!vt_json_equal(vt_json_at(copy, "terms"),
                       vt_json_at(plan->json, "terms"))) {
        return vt_cli_bad_input(
            cli, "%s is another plan; all operators must sign copies of one",
            path);
    }
    add_signatures(plan, copy);
    return plan->file.is_malformed ? refuse(cli, path) : 0;
}

static void put_signer(struct vt_json_maker *m,
                       const struct vt_recovery_plan *plan, struct vt_view key)
{
    vt_json_open_object(m, NULL);
    vt_json_put_hex(m, "key", key);
    vt_json_open_array(m, "payouts");
    for (size_t i = 0; i < plan->count; i++) {
        const struct vt_planned_payout *p = &plan->payouts[i];
        const uint32_t place = vt_recovery_place(p->payout.vault, key);

        vt_json_put_hex(m, NULL,
                        place != UINT32_MAX ? p->signatures[place]
                                            : vt_view_str(""));
    }
    vt_json_close(m);
    vt_json_close(m);
}

/* Whether this is the first payout that the key has signed. */
static int is_first_signature(const struct vt_recovery_plan *plan, size_t index,
                              struct vt_view key)
{
    while (index-- > 0) {
        const struct vt_planned_payout *p = &plan->payouts[index];
        const uint32_t place = vt_recovery_place(p->payout.vault, key);

        if (place != UINT32_MAX && p->signatures[place].len > 0) {
            return 0;
        }
    }
    return 1;
}

int vt_recovery_plan_write(struct vt_cli *cli,
                           const struct vt_recovery_plan *plan,
                           const char *path)
{
    SCOPED_JSON json = NULL;
    struct vt_json_maker m;

    vt_json_begin(&m);
    vt_json_put_text(&m, "format", VT_PLAN_FORMAT);
    vt_json_put(&m, "terms", vt_json_at(plan->json, "terms"));
    vt_json_open_array(&m, "signatures");
    for (size_t i = 0; i < plan->count; i++) {
        const struct vt_planned_payout *p = &plan->payouts[i];

        for (uint32_t j = 0; j < p->payout.vault->keys.count; j++) {
            const struct vt_view key =
                *VT_AT(struct vt_view, p->payout.vault->keys, j);

            if (p->signatures[j].len > 0 && is_first_signature(plan, i, key)) {
                put_signer(&m, plan, key);
            }
        }
    }
    json = vt_cli_made(cli, &m);
    return json != NULL ? vt_recovery_json_write(cli, path, json)
                        : cli->exit_code;
}

struct vt_hash vt_recovery_plan_id(const struct vt_recovery_plan *plan)
{
    SCOPED_BUF text = VT_BUF_INIT(TERMS_BYTES_MAX);
    struct vt_hash id = {{0}};

    if (vt_json_print(vt_json_at(plan->json, "terms"), 0, &text) == VT_OK) {
        const struct vt_view part = vt_buf_view(&text);

        vt_hash_tagged("VTC/custodyplan/1", &part, 1, &id);
    }
    return id;
}
