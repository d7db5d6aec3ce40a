/* SPDX-License-Identifier: Apache-2.0
 *
 * fixture.c - see fixture.h.
 */
#include "fixture.h"

#include <vt/plugin.h>

#include "../answer.h"

#include <stdio.h>
#include <string.h>

extern const struct vt_plugin VT_PLUGIN_SYMBOL(ethereum);

const struct vt_adapter *adapter;
struct vt_ad *ad;
struct vt_err err = {.size = sizeof err};
struct eth_bytes locator;
int host_has_tokens;
static struct eth_bytes key_bytes;
struct vt_view key;
struct vt_ad_vault vault;
struct vt_ad_payout payout;
struct vt_ad_scanned scanned;
struct events events;

uint64_t finality;
const char *relayed = "";

static uint64_t option_number(const struct vt_cfg *self, uint32_t index)
{
    const struct vt_key *option =
        VT_AT(struct vt_key, VT_PLUGIN_SYMBOL(ethereum).keys, index);

    (void)self;
    if (strcmp(option->name, "finality") == 0) {
        return finality;
    }
    return strcmp(option->name, "log_blocks") == 0 ? 64 : CAP_GWEI;
}

static struct vt_view option_text(const struct vt_cfg *self, uint32_t index)
{
    const char *text = index == 0 ? "simulated" : relayed;

    (void)self;
    return (struct vt_view){(const uint8_t *)text, strlen(text)};
}

vt_status restart_on(const char *network)
{
    const struct vt_cfg cfg = {.u64 = option_number, .bytes = option_text};
    const struct vt_ad_args args = {.size = sizeof args, .network = network};

    adapter->close(ad);
    return adapter->open(&simulated_host, &cfg, &args, &ad, &err);
}

vt_status append(struct vt_sink *sink, const void *bytes, size_t len)
{
    eth_put(sink->ctx, bytes, len);
    return VT_OK;
}

void set_up(void)
{
    adapter =
        VT_AT(struct vt_iface, VT_PLUGIN_SYMBOL(ethereum).ifaces, 0)->table;
    node = (struct simulated){.chain_id = 1,
                              .height = 1000,
                              .price = 10 * ETH_GWEI,
                              .tip = ETH_GWEI,
                              .span_max = 1000,
                              .is_mining = 1,
                              .syncing = "false",
                              .logs = json_array()};
    key_bytes.len = locator.len = finality = 0;
    relayed = "";
    host_has_tokens = 0;
    ck_assert_int_eq(restart_on("eip155:1"), VT_OK);
    ck_assert_int_eq(adapter->public_key(ad, SINK(&key_bytes), &err), VT_OK);
    key = (struct vt_view){key_bytes.at, key_bytes.len};
    vault = (struct vt_ad_vault){.threshold = 1,
                                 .first_slot = 10,
                                 .slot_count = 10,
                                 .keys = {&key, 1, sizeof key}};
    vt_eth_address_of_creation(key.ptr, 0, node.creator);
    ck_assert_int_eq(adapter->deploy(ad, &vault, SINK(&locator), &err), VT_OK);
    vault.locator = (struct vt_view){locator.at, locator.len};
    payout = (struct vt_ad_payout){
        .number = 5,
        .token = "",
        .address = "0x1111111111111111111111111111111111111111",
        .vault = &vault};
    node.is_mining = 0;
    node.offers = 0;
}

void tear_down(void)
{
    adapter->close(ad);
    ad = NULL;
    json_decref(node.logs);
    json_decref(node.transfers);
}

void expect(vt_status status, vt_status expected, const char *words)
{
    ck_assert_int_eq(status, expected);
    ck_assert_msg(strstr(err.text, words) != NULL, "%s", err.text);
}

void add_log(const char *event, uint64_t subject, uint64_t height,
             uint64_t index, uint8_t transaction)
{
    const uint8_t id[32] = {transaction};
    struct eth_bytes words = {0};
    uint8_t block[32];

    simulated_block(height, block);
    eth_put_hash(&words, event, strlen(event));
    eth_put_number(&words, subject);
    if (strcmp(event, DEPOSITED) == 0) {
        eth_put_number(&words, 0);
        eth_put_number(&words, 1000);
    } else if (strcmp(event, PAID) == 0) {
        eth_put_number(&words, 0);
    }
    json_array_append_new(
        node.logs,
        json_pack("{s:o, s:o, s:o, s:o, s:o, s:[o, o], s:o}", "address",
                  eth_json_data(locator.at, locator.len), "blockHash",
                  eth_json_data(block, 32), "blockNumber",
                  eth_json_quantity(height), "logIndex",
                  eth_json_quantity(index), "transactionHash",
                  eth_json_data(id, 32), "topics", eth_json_data(words.at, 32),
                  eth_json_data(words.at + 32, 32), "data",
                  eth_json_data(words.at + 64, words.len - 64)));
}

static vt_status keep_event(void *ctx, const struct vt_ad_event *event)
{
    (void)ctx;
    ck_assert_uint_lt(events.count, 8);
    events.subjects[events.count] = event->slot + event->number;
    if (event->id.len > 0) {
        memcpy(events.ids[events.count], event->id.ptr, event->id.len);
    }
    events.amounts[events.count] = eth_divide(event->amount_be, 1);
    events.last_kind = event->kind;
    events.last_wait = event->wait;
    events.last_height = event->height;
    (void)snprintf(events.last_reference, sizeof events.last_reference, "%s",
                   event->reference);
    events.count++;
    return VT_OK;
}

static struct vt_ad_scan begin_call(void)
{
    static const struct vt_view token = {(const uint8_t *)TOKEN,
                                         sizeof TOKEN - 1};

    memset(&events, 0, sizeof events);
    return (struct vt_ad_scan){
        .size = host_has_tokens ? VT_UPTO(struct vt_ad_scan, tokens)
                                : VT_UPTO(struct vt_ad_scan, is_after_restore),
        .height = 100,
        .until = 900,
        .vaults = {&vault, 1, sizeof vault},
        .payouts = {&payout, 1, sizeof payout},
        .tokens = {&token, 1, sizeof token}};
}

vt_status scan_from(uint64_t fork)
{
    struct vt_ad_scan scan = begin_call();
    const uint64_t present = node.fork;

    node.fork = fork;
    simulated_block(scan.height, scan.block);
    node.fork = present;
    return adapter->scan(ad, &scan, keep_event, NULL, &scanned, &err);
}

vt_status ask_pending(void)
{
    const struct vt_ad_scan scan = begin_call();

    return adapter->pending(ad, &scan, keep_event, NULL, &err);
}

vt_status send_number(uint64_t number)
{
    struct eth_bytes bytes = {0};
    const struct vt_view signature = {bytes.at, ETH_SIGNATURE};

    payout.number = number;
    ck_assert_int_eq(adapter->sign(ad, &payout, SINK(&bytes), &err), VT_OK);
    return adapter->send(
        ad, &payout, (struct vt_tab){&signature, 1, sizeof signature}, &err);
}
