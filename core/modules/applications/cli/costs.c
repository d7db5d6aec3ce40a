/* SPDX-License-Identifier: Apache-2.0
 *
 * costs.c - what a release will cost. A contract's gas is not included, because
 * it can only be measured when the code is on the chain.
 */
#include "modules/applications/cli/release.h"

#include "cli/table.h"
#include "modules/hosting/cli/files_inside.h"

#include <inttypes.h>

#define ITEM_SIZE 160u

struct bill {
    struct vt_release *r;
    struct vt_json_maker json;
    struct vt_amount total;
    const struct vt_hash *runtimes[VT_APP_CONTRACTS_MAX]; /* listed already */
    size_t runtime_count;
};

static void put_row(struct bill *b, const char *item, struct vt_amount amount)
{
    vt_json_open_object(&b->json, NULL);
    vt_json_put_text(&b->json, "item", item);
    vt_json_put_amount(&b->json, "amount", amount, b->r->prices.gas_decimals);
    vt_json_close(&b->json);
    b->total = vt_amount_add_or_max(b->total, amount);
}

/* Adds the minimum fee of so many transactions. */
static struct vt_amount with_fees(const struct bill *b, struct vt_amount amount,
                                  uint64_t count)
{
    struct vt_amount fees = {0, 0};

    (void)!vt_amount_mul_u64(b->r->prices.fee_min, count, &fees);
    return vt_amount_add_or_max(amount, fees);
}

static int add_upload(struct bill *b, const char *what, const char *name,
                      const struct vt_hash *id, size_t size)
{
    char item[ITEM_SIZE];
    uint64_t fee_count = 0;
    const int code = vt_remote_upload_fees(b->r->target, id, size, &fee_count);

    if (code == 0 && fee_count > 0) {
        (void)snprintf(item, sizeof item, "upload the %s of %s, %zu bytes",
                       what, name, size);
        put_row(b, item, with_fees(b, vt_amount_u64(0), fee_count));
    }
    return code;
}

static int add_contract(struct bill *b, const struct vt_release_contract *c)
{
    const struct vt_cli_package *p = &c->package;
    int is_listed = vt_hash_is_zero(&p->parts.runtime);
    char item[ITEM_SIZE];

    for (size_t i = 0; i < b->runtime_count; i++) {
        is_listed |= vt_hash_eq(b->runtimes[i], &p->parts.runtime);
    }
    b->runtimes[b->runtime_count++] = &p->parts.runtime;
    if ((!is_listed && add_upload(b, "runtime", c->row->name, &p->parts.runtime,
                                  p->runtime.len) != 0) ||
        add_upload(b, "package", c->row->name, &p->id, p->bytes.len) != 0) {
        return b->r->cli->exit_code;
    }
    (void)snprintf(item, sizeof item, "%s %s, without gas",
                   c->step == VT_CODE_DEPLOY ? "deploy" : "upgrade",
                   c->row->name);
    put_row(b, item,
            with_fees(b, vt_amount_u64(b->r->prices.fees.contract), 1));
    return 0;
}

static int add_file(struct bill *b, const char *name,
                    const struct vt_release_file *file)
{
    const struct vt_release *r = b->r;
    /* A quote needs only the address, so no password is asked for yet. */
    struct vt_keyfile owner = {.address = r->owner};
    struct vt_cli_key key = {.file = &owner, .account = r->owner};
    const struct vt_cli_file_put put = {.name = name,
                                        .copies = (uint32_t)r->manifest.copies,
                                        .days = r->manifest.days,
                                        .key = &key};
    struct vt_cli_file_quote quote;
    char item[ITEM_SIZE];
    int code;

    if (file->archive.len == 0) {
        return 0;
    }
    code = vt_cli_file_quote(r->cli, &put, &file->chunks, &quote);
    if (code == 0 && !quote.is_paid) {
        (void)snprintf(item, sizeof item,
                       "rent of the %s, %u x %zu bytes for %" PRIu64 "d", name,
                       quote.store.copies, file->archive.len, put.days);
        put_row(b, item, with_fees(b, quote.store.deposit, 1));
    }
    return code;
}

static void print_costs(const struct vt_json *costs)
{
    const struct vt_column columns[] = {
        {"COST", "item", 0},
        {vt_json_text_or(costs, "asset", ""), "amount", 1}};
    struct vt_table table;

    vt_table_init(&table, VT_COLUMNS(columns));
    VT_JSON_FOR (item, vt_json_at(costs, "items")) {
        vt_table_row(&table, item);
    }
    vt_table_cell(&table, "total");
    vt_table_cell(&table, vt_json_text_or(costs, "total", ""));
    (void)vt_table_print(&table, 1, stdout);
    vt_table_fini(&table);
    (void)putchar('\n');
    (void)fflush(stdout);
}

static int check_balance(const struct bill *b)
{
    const struct vt_release *r = b->r;
    const struct vt_cli_asset gas = {.id = vt_asset_gas,
                                     .decimals = r->prices.gas_decimals};
    struct vt_amount balance;
    char text[64];
    const int code =
        r->target->ops->balance(r->target, &r->owner, &gas, &balance);

    if (code != 0 || vt_amount_cmp(balance, b->total) >= 0) {
        return code;
    }
    vt_amount_format(balance, gas.decimals, text);
    return vt_cli_fail(r->cli, VT_EXIT_FAILED, vt_tx_code_name(VT_TX_NO_FUNDS),
                       "this costs %s %s, and the account has %s; nothing was "
                       "sent",
                       vt_json_text_or(r->costs, "total", ""),
                       vt_json_text_or(r->costs, "asset", ""), text);
}

int vt_release_show_costs(struct vt_release *r, uint16_t kind,
                          struct vt_view payload)
{
    const struct vt_tx last = {.kind = kind, .payload = payload};
    struct bill b = {.r = r};
    int code = 0;

    vt_json_begin(&b.json);
    vt_json_put_text(&b.json, "asset", r->target->rules->gas_name);
    vt_json_open_array(&b.json, "items");
    if (r->asset.must_register) {
        put_row(&b, "register the asset",
                with_fees(&b, vt_amount_u64(r->prices.fees.asset), 1));
    }
    if (r->asset.must_issue) {
        put_row(&b, "issue its supply", with_fees(&b, vt_amount_u64(0), 1));
    }
    for (size_t i = 0; i < r->manifest.contract_count && code == 0; i++) {
        if (r->contracts[i].step != VT_CODE_KEEP) {
            code = add_contract(&b, &r->contracts[i]);
        }
    }
    code = code != 0 ? code : add_file(&b, "bundle", &r->bundle);
    code = code != 0 ? code : add_file(&b, "source", &r->source);
    put_row(&b, "publish the version", vt_tx_fee_min(&r->prices, &last));
    vt_json_close(&b.json);
    vt_json_put_amount(&b.json, "total", b.total, r->prices.gas_decimals);
    r->costs = vt_cli_made(r->cli, &b.json);
    if (code != 0 || r->costs == NULL) {
        return r->cli->exit_code;
    }
    if (!r->cli->json && r->mode != VT_RELEASE_ANY) {
        print_costs(r->costs);
    }
    return check_balance(&b);
}
