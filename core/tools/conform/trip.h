/* SPDX-License-Identifier: Apache-2.0
 *
 * trip.h - the steps of tests_round_trip.c that other tests on a test ledger
 * use too. A step that fails ends the test. Private to core/tools/conform.
 */
#ifndef VT_CONFORM_TRIP_H
#define VT_CONFORM_TRIP_H

#include "conform/custodian.h"

#define DEPOSITS 2u /* of one unit each, into slots 1 and 2 */
#define ALL ((1u << VT_CUSTODIAN_OPERATORS) - 1)

struct trip {
    struct vt_trial *t;
    struct vt_custodian *c;
    uint64_t unit;
    struct vt_custody_result deposits;
    char recipient[VT_AD_TEXT_SIZE];
};

/* One version of the payout, with every operator's signature. */
struct version {
    uint64_t number, rate;
    struct vt_custody_result signatures[VT_CUSTODIAN_OPERATORS];
};

uint64_t vt_trip_amount_of(struct trip *p, const uint8_t amount_be[32]);
/* Replaces the instance and starts a round, as after a crash. Returns the tip.
 */
uint64_t vt_trip_restart(struct trip *p, uint32_t who);
/* The result of an instance that has run for a while, which a fresh one of
 * another operator must repeat. */
const struct vt_custody_result *vt_trip_agreed(struct trip *p,
                                               enum vt_custody_call call);
/* Mines a block. Returns all events since the scan's height. */
const struct vt_custody_result *vt_trip_mine(struct trip *p);
/* Later scans start after the last block of this result. */
void vt_trip_scan_after(struct trip *p, const struct vt_custody_result *r);
void vt_trip_expect_reserve(struct trip *p, uint32_t vault, uint64_t amount);
void vt_trip_pay_in(struct trip *p, uint32_t slot);
struct vt_view vt_trip_id_of(const struct vt_seen_event *event);
void vt_trip_begin(struct trip *p, struct vt_trial *t);
/* The vault could pay it several times. */
void vt_trip_start_withdrawal(struct trip *p);
void vt_trip_sign(struct trip *p, struct version *out);
/* Makes this version the payout, with the signatures of a set of operators. */
void vt_trip_choose(struct trip *p, const struct version *v, uint32_t signers);
void vt_trip_send_anew(struct trip *p, uint32_t who);
void vt_trip_expect_received(struct trip *p, uint64_t amount);

#endif
