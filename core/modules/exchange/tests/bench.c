/* SPDX-License-Identifier: Apache-2.0
 *
 * bench.c - the CPU time of an order beside that of a transfer, with a small
 * and with a large book. Each figure is one signature check, the execution and
 * the update of the state tree. It leaves out the network, consensus and
 * storage.
 */
#include <vt/signature.h>

#include "base/bytes.h"
#include "base/rng.h"
#include "base/status.h"
#include "modules/exchange/tests/harness.h"
#include "plugin/registry.h"
#include "unit/suite.h"

#include <stdio.h>
#include <stdlib.h>
#include <time.h>

#define BLOCK_TXS 500u
#define ROUNDS 4u
#define TURNS 5u /* more would drain the best prices of the large book */
#define TICK UINT64_C(10000000000000) /* 0.00001 */

static struct vt_rng rng;
static uint64_t next_id;

static double cpu_us(void)
{
    struct timespec now;

    (void)clock_gettime(CLOCK_THREAD_CPUTIME_ID, &now);
    return (double)now.tv_sec * 1e6 + (double)now.tv_nsec / 1e3;
}

static double time_signature(void)
{
    const struct vt_registry_policy policy = {
        .path = getenv("VT_TEST_PLUGIN_DIR"), .trust_any_owner = 1};
    const uint8_t seed[64] = {1};
    const struct vt_module *module = NULL;
    struct vt_registry *registry = NULL;
    uint8_t sk[256];
    uint8_t pk[64];
    uint8_t sig[256];
    uint32_t len = 0;
    uint32_t verdict;
    double best = 1e9;

    ck_assert(vt_registry_new(&policy, &registry, NULL) == VT_OK &&
              vt_registry_load(registry, "schnorr", VT_KIND_SIGNATURE, &module,
                               NULL) == VT_OK &&
              module->signature->keypair(seed, sk, pk) == VT_OK &&
              module->signature->sign(sk, seed, sig, &len) == VT_OK);
    for (uint32_t i = 0; i < 1000; i++) {
        double us = -cpu_us();

        (void)module->signature->verify(
            vt_view_of(pk, module->signature->pk_len), seed,
            vt_view_of(sig, len), &verdict);
        us += cpu_us();
        best = us < best ? us : best;
    }
    vt_registry_free(registry);
    return best;
}

enum load { TRANSFERS, RESTING, TRADING };

/* In a trading block every other order rests, and the next takes the best one.
 * So the size of the book stays. */
static uint16_t make_tx(enum load load, uint32_t index, struct vt_buf *out)
{
    const int takes = load == TRADING && index % 2 == 1;
    const int buys = index / 2 % 2 == 0;
    const uint64_t distance = 1 + vt_rng_below(&rng, 5000);
    const struct vt_tx_order order = {
        .id = next_id++,
        .type = takes ? VT_ORDER_MARKET : VT_ORDER_LIMIT,
        .side = buys != takes ? VT_SIDE_BUY : VT_SIDE_SELL,
        .base = high,
        .quote = low,
        .quantity = vt_amount_u64(1000),
        .price =
            vt_amount_u64(TICK * (buys ? 100000 - (takes ? 9000 : distance)
                                       : 100000 + (takes ? 9000 : distance)))};
    struct vt_tx_transfer transfer = {.asset = low, .amount = vt_amount_u64(1)};

    transfer.to.b[1] = (uint8_t)vt_rng_u64(&rng);
    (void)(load == TRANSFERS ? vt_tx_transfer_encode(&transfer, out)
                             : vt_tx_order_encode(&order, out));
    return load == TRANSFERS ? VT_TX_TRANSFER : VT_TX_ORDER;
}

static double time_block(enum load load)
{
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);
    const struct vt_receipt *receipts;
    struct vt_state *next;
    struct vt_hash root;
    size_t count;
    double us = -cpu_us();

    vt_box_open(&box);
    for (uint32_t i = 0; i < BLOCK_TXS; i++) {
        const uint16_t kind = make_tx(load, i, &payload);
        struct vt_tx tx = {.version = 1,
                           .scheme = 1,
                           .kind = kind,
                           .nonce = box.nonces[1 + i % 4]++,
                           .gas_limit = 1000000,
                           .sender = box.people[1 + i % 4],
                           .payload = vt_buf_view(&payload)};
        uint32_t code;

        if (vt_exec_tx(box.exec, &tx, &code) != VT_OK || code != VT_TX_DONE) {
            ck_abort_msg("%s", vt_tx_code_text(code));
        }
        vt_buf_clear(&payload);
    }
    ck_assert_int_eq(vt_exec_finish(box.exec, &next, &receipts, &count, &root),
                     VT_OK);
    vt_exec_free(box.exec);
    vt_state_unref(box.state);
    box.state = next;
    vt_buf_fini(&payload);
    return (us + cpu_us()) / BLOCK_TXS;
}

/* Lowers *best to the least time of several blocks on a ledger, since other
 * work only adds to it. */
static void measure(struct vt_ledger_box *ledger, enum load load, double *best)
{
    box = *ledger;
    for (uint32_t i = 0; i < ROUNDS; i++) {
        const double us = time_block(load);

        *best = us < *best ? us : *best;
    }
    *ledger = box;
}

/* Adds resting orders, and returns a ledger with a state of its own. */
static struct vt_ledger_box grow_book(uint32_t count)
{
    for (uint32_t i = 0; i < count; i += BLOCK_TXS) {
        (void)time_block(RESTING);
    }
    (void)vt_state_ref(box.state);
    return box;
}

START_TEST(an_order_costs_little_more_than_a_transfer)
{
    const double signature = time_signature();
    struct vt_ledger_box small;
    struct vt_ledger_box large;
    double transfer = 1e9;
    double among_few = 1e9;
    double among_many = 1e9;

    vt_rng_init(&rng, 1);
    begin();
    small = grow_book(1000);
    large = grow_book(99000);
    vt_state_unref(box.state);
    /* They take turns, because the machine's speed changes over seconds. */
    for (uint32_t turn = 0; turn < TURNS; turn++) {
        measure(&small, TRADING, &among_few);
        measure(&small, TRANSFERS, &transfer);
        measure(&large, TRADING, &among_many);
    }
    transfer += signature;
    among_few += signature;
    among_many += signature;
    (void)printf("signature check %.1f us; with it, a transfer %.1f us\n"
                 "an order among 1000: %.1f us; among 100000: %.1f us\n"
                 "order to transfer %.2f (target 2); large to small book %.2f "
                 "(target 1.5)\n",
                 signature, transfer, among_few, among_many,
                 among_few / transfer, among_many / among_few);
    (void)fflush(stdout);
    vt_state_unref(small.state);
    end();
}
END_TEST

int main(void)
{
    Suite *suite = suite_create("exchange benchmark");
    TCase *tests = tcase_create("orders");

    tcase_set_timeout(tests, 0);
    tcase_add_test(tests, an_order_costs_little_more_than_a_transfer);
    suite_add_tcase(suite, tests);
    return vt_suite_run(suite);
}
