/* SPDX-License-Identifier: Apache-2.0
 *
 * harness.c - see harness.h.
 */
#include "modules/exchange/tests/harness.h"

#include "base/bytes.h"
#include "ledger/module.h"
#include "modules/contracts/contracts.h"
#include "unit/suite.h"

#include <stdio.h>
#include <stdlib.h>

struct vt_ledger_box box;
struct vt_hash low, high;
uint64_t result;
char events[32768];

static void keep_result(struct vt_view bytes)
{
    struct vt_run_result run = {0};
    struct vt_run_event event;
    size_t len = 0;

    ck_assert(bytes.len == 0 || vt_run_result_decode(bytes, &run) == VT_OK);
    result = run.output.len > 0 && run.outcome == 0
                 ? strtoull((const char *)run.output.ptr + 1, NULL, 10)
                 : 0;
    events[0] = '\0';
    while (vt_run_event_take(&run.events, &event)) {
        len += (size_t)snprintf(events + len, sizeof events - len, "%.*s\n",
                                (int)event.data.len, event.data.ptr);
    }
}

uint32_t send_record(uint32_t who, uint16_t kind, const void *payload)
{
    struct vt_buf bytes = VT_BUF_INIT(VT_RUN_RESULT_MAX);
    const uint32_t code = vt_box_send(&box, who, kind, payload, &bytes);

    keep_result(vt_buf_view(&bytes));
    vt_buf_fini(&bytes);
    return code;
}

static void fund(uint16_t kind, const struct vt_hash *asset)
{
    for (uint32_t who = 1; who <= 4; who++) {
        const struct vt_tx_transfer transfer = {.to = box.people[who],
                                                .amount = vt_amount_u64(FUNDS)};
        const struct vt_tx_asset_issue issue = {*asset, box.people[who],
                                                vt_amount_u64(FUNDS)};

        ck_assert_uint_eq(kind == VT_TX_TRANSFER
                              ? send_record(0, kind, &transfer)
                              : send_record(0, kind, &issue),
                          VT_TX_DONE);
    }
}

static struct vt_hash add_asset(const char *symbol)
{
    const struct vt_tx_asset_register p = {
        .symbol = vt_view_str(symbol),
        .name = vt_view_str(symbol),
        .decimals = (uint8_t)box.rules->token_decimals};
    struct vt_hash id;

    ck_assert_uint_eq(send_record(0, VT_TX_ASSET_REGISTER, &p), VT_TX_DONE);
    vt_asset_id(&box.people[0], p.symbol, &id);
    fund(VT_TX_ASSET_ISSUE, &id);
    return id;
}

void begin(void)
{
    struct vt_tx_feeders feeders = {
        .count = 1, .age_max_ms = 60000, .jump_max = 1000000};
    struct vt_hash first;
    struct vt_hash second;

    vt_box_begin(&box, "governors", 1);
    box.rules->version = 2;
    box.rules->burn_rate = 0;
    box.gas_limit = 10000000;
    fund(VT_TX_TRANSFER, &vt_asset_token);
    first = add_asset("LTC");
    second = add_asset("ETH");
    low = vt_pair_is_good(&first, &second) ? second : first;
    high = vt_pair_is_good(&first, &second) ? first : second;
    feeders.list = vt_view_of(box.people, VT_ADDRESS_LEN);
    ck_assert_uint_eq(send_record(0, VT_TX_FEEDERS, &feeders), VT_TX_DONE);
}

void end(void)
{
    check_supplies();
    vt_box_end(&box);
}

struct vt_amount price_of(const char *text)
{
    struct vt_amount price;

    ck_assert_int_eq(vt_amount_parse(text, VT_PRICE_DECIMALS, &price, NULL),
                     VT_OK);
    return price;
}

uint64_t now_ms(void)
{
    return 1000000 + box.height;
}

void report(const struct vt_hash *asset, const char *price)
{
    struct vt_buf item = VT_BUF_INIT(64);
    struct vt_tx_report p = {.time_ms = now_ms() + box.gap_ms + 1, .count = 1};

    (void)vt_asset_price_encode(
        &(struct vt_asset_price){*asset, price_of(price)}, &item);
    p.prices = vt_buf_view(&item);
    ck_assert_uint_eq(send_record(0, VT_TX_REPORT, &p), VT_TX_DONE);
    vt_buf_fini(&item);
}

uint64_t balance(uint32_t who, const struct vt_hash *asset)
{
    struct vt_amount amount;

    ck_assert_int_eq(
        vt_balance_get(box.state, &box.people[who], asset, &amount), VT_OK);
    return amount.lo;
}

void check_supplies(void)
{
    const struct vt_hash *assets[] = {&vt_asset_token, &low, &high};

    for (size_t i = 0; i < 3; i++) {
        struct vt_amount total;

        ck_assert_int_eq(vt_ledger_total(box.state, assets[i], &total), VT_OK);
        ck_assert_uint_eq(total.lo, i == 0 ? box.rules->token_supply.lo
                                           : UINT64_C(4) * FUNDS);
    }
}
