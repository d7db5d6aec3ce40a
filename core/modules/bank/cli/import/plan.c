/* SPDX-License-Identifier: Apache-2.0
 *
 * plan.c - works out which rows are still due, and whether the account can pay
 * for them.
 */
#include "modules/bank/cli/import/import.h"

#include "cli/progress.h"
#include "ledger/dispatch.h"
#include "modules/bank/bank.h"

/* No balance is this large, so a sum that overflows is refused as too much. */
static struct vt_amount plus(struct vt_amount a, struct vt_amount b)
{
    struct vt_amount sum = {UINT64_MAX, UINT64_MAX};

    (void)!vt_amount_add(a, b, &sum);
    return sum;
}

struct vt_amount vt_import_fee(const struct vt_import *im,
                               const struct vt_import_row *row)
{
    const struct vt_tx tx = {.scheme = im->key.file->address.b[0],
                             .kind = row->kind,
                             .payload = row->payload};
    struct vt_amount fee = {UINT64_MAX, UINT64_MAX};
    struct vt_amount gas = fee;

    (void)!vt_amount_mul_u64(im->fee, vt_tx_fee_times(&tx), &fee);
    (void)!vt_amount_mul_u64(im->gas_price, row->gas, &gas);
    return plus(plus(fee, gas), vt_cli_charge(im->status, &tx));
}

static int read_balances(struct vt_import *im)
{
    int code = 0;

    for (size_t i = 0; i < im->asset_count && code == 0; i++) {
        struct vt_import_asset *a = &im->assets[i];
        struct vt_err err = VT_ERR_INIT;
        struct vt_json_maker m;
        struct vt_json *answer = NULL;

        vt_remote_params(im->cli, &im->key.account, &m);
        vt_json_put_hash(&m, "asset", &a->asset.id);
        code = vt_cli_call(im->cli, "balance.get", &m, 0, &answer);
        if (code == 0 && vt_json_get_amount(answer, "amount", a->asset.decimals,
                                            &a->balance, &err) != VT_OK) {
            code = vt_cli_bad_answer(im->cli, "balance.get", &err);
        }
        vt_json_free(answer);
    }
    return code;
}

struct wanted {
    const struct vt_hash *id;
    int is_found;
};

static int find_in_page(void *ctx, const struct vt_json *page, uint64_t first)
{
    struct wanted *w = ctx;

    (void)first;
    VT_JSON_FOR (tx, vt_json_at(page, "txs")) {
        struct vt_hash id;

        w->is_found |= vt_json_get_hash(tx, "id", &id, NULL) == VT_OK &&
                       vt_hash_eq(&id, w->id);
    }
    return 0;
}

/* Does the node lack this final attempt? A pruned block tells nothing. */
static int lacks(struct vt_import *im, const struct vt_attempt *a)
{
    struct wanted w = {&a->ran, 0};
    const struct vt_walk walk = {im->cli, find_in_page, &w};

    if (a->height > im->account.height) {
        return 1;
    }
    if (vt_walk_block(&walk, a->height) != 0) {
        vt_cli_forget_error(im->cli);
        return 0;
    }
    return !w.is_found;
}

static int resume(struct vt_import *im)
{
    const struct vt_attempt *last_request = NULL;
    uint64_t nonces_used = 0;
    struct vt_attempt *a;
    int code = 0;

    for (size_t i = 0; i < im->row_count; i++) {
        for (a = vt_map_get(im->journal.by_row, im->rows[i].id.b); a != NULL;
             a = a->earlier) {
            a->is_wanted = 1;
        }
    }
    for (size_t at = 0;
         code == 0 && (a = vt_import_journal_next(&im->journal, &at));) {
        if (a->state == VT_ATTEMPT_PENDING) {
            code = vt_import_add_pending(im, a);
        } else if (a->state != VT_ATTEMPT_VOID &&
                   vt_tx_has_request_id(&a->tx)) {
            last_request =
                last_request == NULL || a->height > last_request->height
                    ? a
                    : last_request;
        } else if (a->state != VT_ATTEMPT_VOID && a->tx.nonce >= nonces_used) {
            nonces_used = a->tx.nonce + 1;
        }
    }
    if (code != 0 || vt_import_settle(im) != 0) {
        return im->cli->exit_code;
    }
    if (im->account.nonce >= nonces_used &&
        (last_request == NULL || !lacks(im, last_request))) {
        return im->by_request == NULL ? 0 : vt_import_look_up_rows(im);
    }
    return vt_cli_fail(im->cli, VT_EXIT_FAILED, "node_behind",
                       "the node lacks transactions that batch '%s' saw "
                       "in final blocks; use another node, or if the "
                       "chain was started anew, %s with a new name",
                       im->batch, vt_import_batch_option(im));
}

/* The gas asset is short if its payments and all fees exceed the balance. */
static struct vt_amount needed(const struct vt_import *im,
                               const struct vt_import_asset *a)
{
    return a == im->gas ? plus(a->due, im->fees_due) : a->due;
}

static int is_short(const struct vt_import *im, const struct vt_import_asset *a)
{
    return vt_amount_cmp(needed(im, a), a->balance) > 0;
}

static void report_shortage(struct vt_import *im,
                            const struct vt_import_asset *a,
                            const struct vt_csv_record *first)
{
    char need[64];
    char have[64];

    vt_amount_format(needed(im, a), a->asset.decimals, need);
    vt_amount_format(a->balance, a->asset.decimals, have);
    vt_import_problem(im, first, VT_FIELD_AMOUNT,
                      "the funds end at this row: the import needs %s %s%s, "
                      "and the account has %s; add funds or remove rows",
                      need, a->asset.label, a == im->gas ? " with fees" : "",
                      have);
}

static int add_row(struct vt_import *im, struct vt_import_row *row)
{
    const struct vt_attempt *a = vt_import_journal_find(&im->journal, &row->id);
    int code = 0;

    row->asset->rows++;
    row->asset->total = plus(row->asset->total, row->amount);
    if (a != NULL && a->state == VT_ATTEMPT_DONE) {
        im->done_before++;
        return 0;
    }
    if (a != NULL && a->state == VT_ATTEMPT_FAILED) {
        im->failed_before++;
        return 0;
    }
    if (row->kind == VT_TX_INVOKE && row->gas == 0) {
        if (vt_attempt_counts(a)) {
            row->gas = a->tx.gas_limit;
        } else {
            code = vt_import_estimate(im, row);
        }
    }
    row->asset->due = plus(row->asset->due, row->amount);
    im->fees_due = plus(im->fees_due, vt_import_fee(im, row));
    return code;
}

int vt_import_plan(struct vt_import *im)
{
    const struct vt_csv_record *first_short[VT_IMPORT_NAMES_MAX] = {NULL};
    struct vt_progress progress;
    /* The balances come first, so that a row which becomes final meanwhile is
     * not both missing from them and counted as due. */
    int code = read_balances(im) != 0 ? im->cli->exit_code : resume(im);

    vt_progress_begin_logged(&progress, im->cli, "checking", im->row_count,
                             "rows");
    for (size_t i = 0; i < im->row_count && code == 0; i++) {
        const struct vt_import_asset *used[] = {im->rows[i].asset, im->gas};

        code = add_row(im, &im->rows[i]);
        for (size_t k = 0; k < 2; k++) {
            if (first_short[used[k] - im->assets] == NULL &&
                is_short(im, used[k])) {
                first_short[used[k] - im->assets] = im->rows[i].record;
            }
        }
        vt_progress_update(&progress, i + 1);
    }
    vt_progress_end(&progress);
    for (size_t i = 0; i < im->asset_count && code == 0; i++) {
        if (first_short[i] != NULL) {
            report_shortage(im, &im->assets[i], first_short[i]);
        }
    }
    return code;
}
