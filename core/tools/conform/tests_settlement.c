/* SPDX-License-Identifier: Apache-2.0
 *
 * tests_settlement.c - adapters to other ledgers: nothing is settled that no
 * ledger said, and no proof holds for what it is not of. The ledger here says
 * what was sent to it, nothing, or noise.
 */
#include "conform/ledger.h"

#include "base/bytes.h"
#include "base/rng.h"
#include "base/status.h"

#include <inttypes.h>
#include <string.h>

#define BLOCKS 20u
#define PROOFS 300u
#define PROOF_MAX 2000u

static void expect_ok(struct vt_settler_trial *s, vt_status status,
                      const char *what)
{
    VT_EXPECT(s->t,
              status == VT_OK || status == VT_E_IO || status == VT_E_LIMIT ||
                  status == VT_E_DENIED || status == VT_E_UNSUPPORTED,
              "%s returned %s: %s", what, vt_status_name(status), s->err.text);
}

/* Some blocks, each asked for twice, and what became of them. */
static void settle_some(struct vt_settler_trial *s, uint32_t blocks)
{
    for (uint32_t i = 1; i <= blocks; i++) {
        expect_ok(s, vt_settler_submit(s, i), "submit");
        expect_ok(s, vt_settler_submit(s, i), "submit, the same again,");
        expect_ok(s, vt_settler_poll(s), "poll");
    }
}

static void settles_nothing_without_a_ledger(struct vt_trial *t)
{
    struct vt_settler_trial s;

    vt_settler_begin(&s, t, VT_LEDGER_SILENT);
    settle_some(&s, BLOCKS);
    VT_EXPECT(t, s.settled == 0,
              "%" PRIu32 " blocks are settled, and no ledger answered",
              s.settled);
    vt_settler_end(&s);
}

/* vt_settler_poll has every proof checked. */
static void stands_what_a_ledger_says(struct vt_trial *t)
{
    struct vt_settler_trial s;

    vt_settler_begin(&s, t, VT_LEDGER_NOISY);
    settle_some(&s, BLOCKS * vt_trial_rounds(t));
    vt_settler_end(&s);
}

static void goes_on_from_where_it_was(struct vt_trial *t)
{
    struct vt_settler_trial s;
    uint64_t next;

    vt_settler_begin(&s, t, VT_LEDGER_ECHOING);
    settle_some(&s, 3);
    if (s.settled == 0) {
        vt_trial_skip(t, "its ledger does not answer with what it was sent");
    }
    next = s.next;
    s.settled = 0;
    expect_ok(&s, vt_settler_poll(&s), "poll");
    VT_EXPECT(t, s.settled == 0 && s.next == next,
              "poll after the last position brings %" PRIu32 " notes again",
              s.settled);
    vt_settler_end(&s);
}

/* ---- proofs -------------------------------------------------------------- */

static uint32_t judge(struct vt_settler_trial *s, const struct vt_st_note *note)
{
    uint32_t verdict = 77;
    vt_status status = vt_settler_check(s, note, &verdict);

    VT_EXPECT(s->t, status == VT_OK, "check_proof returned %s, not a verdict",
              vt_status_name(status));
    VT_EXPECT(s->t, verdict == VT_GOOD || verdict == VT_BAD,
              "check_proof must give VT_GOOD or VT_BAD, but gives %" PRIu32,
              verdict);
    return verdict;
}

static void a_proof_is_of_one_block(struct vt_trial *t)
{
    struct vt_settler_trial s;
    struct vt_st_note note;

    vt_settler_begin(&s, t, VT_LEDGER_ECHOING);
    settle_some(&s, 1);
    if (s.settled == 0) {
        vt_trial_skip(t, "its ledger does not answer with what it was sent");
    }
    note = s.last;
    note.proof = vt_view_of(s.proof, s.proof_len);
    for (uint32_t i = 0; i < 32; i++) {
        note.idem[i] ^= (uint8_t)(1u << i % 8);
        VT_EXPECT(
            t, judge(&s, &note) == VT_BAD,
            "a proof holds for a block whose id has another byte %" PRIu32, i);
        note.idem[i] ^= (uint8_t)(1u << i % 8);
    }
    vt_settler_end(&s);
}

static void stands_what_is_no_proof(struct vt_trial *t)
{
    struct vt_st_note note = {.size = VT_UPTO(struct vt_st_note, proof),
                              .kind = VT_ST_ANCHOR,
                              .is_final = 1};
    struct vt_settler_trial s;
    uint8_t bytes[PROOF_MAX];
    struct vt_rng rng;

    vt_settler_begin(&s, t, VT_LEDGER_SILENT);
    vt_rng_init(&rng, t->args->seed);
    for (uint32_t i = 0; i < PROOFS * vt_trial_rounds(t); i++) {
        size_t len = i == 0 ? 0 : (size_t)vt_rng_below(&rng, PROOF_MAX);

        vt_trial_note(t, "proof %" PRIu32 " of this seed", i);
        vt_rng_fill(&rng, note.idem, sizeof note.idem);
        vt_rng_fill(&rng, bytes, len);
        if (len > 2 && vt_rng_chance(&rng, 1, 2)) { /* as DER begins */
            bytes[0] = 0x30;
            bytes[1] = (uint8_t)(len - 2 < 0x80 ? len - 2 : 0x7f);
        }
        note.proof = vt_view_of(bytes, len);
        VT_EXPECT(t, judge(&s, &note) == VT_BAD,
                  "check_proof must find random bytes BAD, but accepts them");
    }
    vt_settler_end(&s);
}

#define ADAPTER VT_FOR(VT_KIND_SETTLEMENT), 0, 0
const struct vt_conform_test vt_tests_settlement[] = {
    VT_TEST(settles_nothing_without_a_ledger, "R45", 5, ADAPTER),
    VT_TEST(stands_what_a_ledger_says, "R45", 5, ADAPTER),
    VT_TEST(goes_on_from_where_it_was, "R45", 5, ADAPTER),
    VT_TEST(a_proof_is_of_one_block, "R45", 5, ADAPTER),
    VT_TEST(stands_what_is_no_proof, "R25", 5, ADAPTER),
    {0}};
