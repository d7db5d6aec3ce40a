/* SPDX-License-Identifier: Apache-2.0
 *
 * fixture.h - an adapter with one vault and one payout on the simulated node.
 */
#ifndef VT_SETTLEMENT_ETHEREUM_TESTS_FIXTURE_H
#define VT_SETTLEMENT_ETHEREUM_TESTS_FIXTURE_H

#include "simulated.h"

#include <check.h>

#define CAP_GWEI 100u
#define DEPOSITED "Deposited(uint32,address,uint128)"
#define PAID "Paid(uint64,uint128)"
#define TOKEN "0x3333333333333333333333333333333333333333"
#define SINK(bytes) (&(struct vt_sink){.ctx = (bytes), .write = append})

/* What the last call has reported. */
struct events {
    size_t count;
    uint32_t last_kind, last_wait;
    uint64_t last_height;
    char last_reference[VT_AD_TEXT_SIZE];
    uint64_t subjects[8], amounts[8];
    uint8_t ids[8][VT_AD_ID_MAX];
};

extern const struct vt_adapter *adapter;
extern struct vt_ad *ad;
extern struct vt_err err;
extern struct eth_bytes locator;
extern struct vt_view key;
extern struct vt_ad_vault vault;
extern struct vt_ad_payout payout;
extern struct vt_ad_scanned scanned;
extern struct events events;
/* The options of the next start, and what the host passes. */
extern uint64_t finality;
extern const char *relayed;
extern int host_has_tokens;

/* The vault has one key and the slots 10 to 19. Its creation took nonce 0. */
void set_up(void);
void tear_down(void);
vt_status restart_on(const char *network);
vt_status append(struct vt_sink *sink, const void *bytes, size_t len);
void expect(vt_status status, vt_status expected, const char *words);
void add_log(const char *event, uint64_t subject, uint64_t height,
             uint64_t index, uint8_t transaction);
/* Reads on from block 100, as it was in a fork. */
vt_status scan_from(uint64_t fork);
vt_status ask_pending(void);
vt_status send_number(uint64_t number);

/* The tests of check_plain.c. */
void add_plain_tests(TCase *tcase);

#endif
