/* SPDX-License-Identifier: Apache-2.0
 *
 * tests_engine.c - virtual machines: every node comes to the same result at the
 * same price, whatever the code is and wherever the host says no.
 */
#include "conform/cell.h"

#include "base/bytes.h"
#include "base/rng.h"
#include "base/status.h"
#include "conform/probe.h"

#include <inttypes.h>
#include <string.h>

#define GAS VT_CELL_GAS
#define HOSTILE_GAS INT64_C(100000)
#define CODES 400u
#define BUDGETS 60u
#define REFUSALS_MAX 200u
#define CODE_MAX 4096u
#define ELSEWHERE 2u

static int64_t run_sample(struct vt_cell *cell, struct vt_cell_end *end)
{
    VT_EXPECT(cell->t,
              vt_cell_run(cell, vt_cell_sample(cell), GAS, end) == VT_OK,
              "its sample cannot be prepared");
    VT_EXPECT(cell->t, end->status == VT_OK && end->outcome == VT_OUT_DONE,
              "its sample comes to status %d, outcome %d with %" PRId64
              " units of gas",
              end->status, end->outcome, GAS);
    VT_EXPECT(cell->t, end->gas_left >= 0 && end->gas_left < GAS,
              "its sample leaves %" PRId64 " of %" PRId64 " units of gas",
              end->gas_left, GAS);
    return GAS - end->gas_left;
}

static void runs_its_sample(struct vt_trial *t)
{
    struct vt_probe probe;
    struct vt_cell cell;
    struct vt_cell_end end;

    vt_cell_begin(&cell, t, &probe);
    (void)run_sample(&cell, &end);
    VT_EXPECT(t, end.asked >= 2,
              "its sample asks the host %" PRIu64 " times: let it store "
              "something and read it back",
              end.asked);
    VT_EXPECT(t, end.is_echo,
              "its sample does not finish with the input that it stored");
    vt_cell_close(&cell);
    vt_probe_judge(&probe);
}

/* Memory that was used before is what a machine forgets to set. */
static void soil_stack(uint8_t with)
{
    volatile uint8_t dirt[16384];

    for (size_t i = 0; i < sizeof dirt; i++) {
        dirt[i] = with;
    }
}

static void comes_to_the_same_result(struct vt_trial *t)
{
    struct vt_probe probe;
    struct vt_cell cells[2];
    struct vt_cell_end first;
    struct vt_cell_end other;

    vt_cell_begin(&cells[0], t, &probe);
    vt_cell_begin(&cells[1], t, &probe);
    (void)run_sample(&cells[0], &first);
    for (uint8_t i = 1; i < 8; i++) {
        soil_stack(i);
        (void)run_sample(&cells[i % 2], &other);
        VT_EXPECT(t, other.gas_left == first.gas_left,
                  "the same call costs %" PRId64 " units more than before",
                  first.gas_left - other.gas_left);
        VT_EXPECT(t, vt_hash_eq(&other.words, &first.words),
                  "the same call says something else to the host");
    }
    vt_cell_close(&cells[0]);
    vt_cell_close(&cells[1]);
}

static void keeps_within_its_gas(struct vt_trial *t)
{
    struct vt_probe probe;
    struct vt_cell cell;
    struct vt_cell_end end;
    struct vt_rng rng;
    int64_t need;

    vt_cell_begin(&cell, t, &probe);
    vt_rng_init(&rng, t->args->seed);
    need = run_sample(&cell, &end);
    for (uint32_t i = 0; i < BUDGETS * vt_trial_rounds(t); i++) {
        int64_t gas = i == 0   ? need
                      : i == 1 ? need - 1
                               : (int64_t)vt_rng_below(&rng, (uint64_t)need);

        vt_trial_note(t, "%" PRId64 " units of gas", gas);
        VT_EXPECT(t,
                  vt_cell_run(&cell, vt_cell_sample(&cell), gas, &end) ==
                          VT_OK &&
                      end.status == VT_OK,
                  "execute must return VT_OK under any gas limit, but returns "
                  "%d with %" PRId64 " units of gas",
                  end.status, gas);
        VT_EXPECT(t, end.outcome == (gas < need ? VT_OUT_NO_GAS : VT_OUT_DONE),
                  "needs %" PRId64 " units of gas, and with %" PRId64
                  " its outcome is %d",
                  need, gas, end.outcome);
        VT_EXPECT(t, end.gas_left == 0, "%" PRId64 " of %" PRId64 " units left",
                  end.gas_left, gas);
    }
    vt_cell_close(&cell);
}

/* The mock checks that no host function follows the one that ended the call. */
static void ends_where_the_host_refuses(struct vt_trial *t)
{
    struct vt_probe probe;
    struct vt_cell cell;
    struct vt_cell_end end;
    uint64_t calls;

    vt_cell_begin(&cell, t, &probe);
    (void)run_sample(&cell, &end);
    calls = end.asked < REFUSALS_MAX ? end.asked : REFUSALS_MAX;
    for (uint64_t at = 1; at <= calls; at++) {
        cell.refuse_at = at;
        vt_trial_note(t, "a refusal at call %" PRIu64 " to the host", at);
        (void)vt_cell_run(&cell, vt_cell_sample(&cell), GAS, &end);
        VT_EXPECT(t,
                  end.status == VT_E_LIMIT ||
                      (end.status == VT_OK && end.outcome > 0),
                  "a refusal of the host must end the call, but it has status "
                  "%d and outcome %d after one at call %" PRIu64,
                  end.status, end.outcome, at);
    }
    cell.refuse_at = 0;
    vt_cell_close(&cell);
}

/* ---- hostile code -------------------------------------------------------- */

/* Noise, or the sample with some bytes changed, cut or said twice. */
static struct vt_view make_code(const struct vt_cell *cell, struct vt_rng *rng,
                                uint8_t out[CODE_MAX])
{
    struct vt_view sample = vt_cell_sample(cell);
    size_t len = (size_t)vt_rng_below(rng, 200);
    size_t from;

    vt_rng_fill(rng, out, len);
    if (vt_rng_chance(rng, 1, 4)) {
        return vt_view_of(out, len);
    }
    len = sample.len < CODE_MAX / 2 ? sample.len : CODE_MAX / 2;
    memcpy(out, sample.ptr, len);
    for (uint64_t i = vt_rng_below(rng, 6); i > 0 && len > 0; i--) {
        out[vt_rng_below(rng, len)] = (uint8_t)vt_rng_u64(rng);
    }
    from = (size_t)vt_rng_below(rng, len + 1);
    if (vt_rng_chance(rng, 1, 3)) {
        return vt_view_of(out, from);
    }
    memcpy(out + len, out + from, len - from);
    return vt_view_of(out, 2 * len - from);
}

static void stands_hostile_code(struct vt_trial *t)
{
    uint8_t bytes[CODE_MAX];
    struct vt_probe probe;
    struct vt_cell cell;
    struct vt_rng rng;

    vt_cell_begin(&cell, t, &probe);
    vt_rng_init(&rng, t->args->seed);
    for (uint32_t i = 0; i < CODES * vt_trial_rounds(t); i++) {
        struct vt_view code = make_code(&cell, &rng, bytes);
        struct vt_err err = VT_ERR_INIT;
        struct vt_cell_end end;
        uint32_t verdict = 77;
        vt_status status;

        vt_trial_note(t, "code number %u of this seed", i);
        status = vt_cell_validate(&cell, code, &verdict, &err);
        VT_EXPECT(t, status == VT_OK, "validate returned %d, not a verdict",
                  status);
        VT_EXPECT(t, verdict == VT_GOOD || verdict == VT_BAD,
                  "validate must give VT_GOOD or VT_BAD, but gives %u",
                  verdict);
        VT_EXPECT(t, verdict == VT_GOOD || err.text[0] != '\0',
                  "refuses code and does not say why");
        if (verdict == VT_GOOD) {
            VT_EXPECT(t, vt_cell_run(&cell, code, HOSTILE_GAS, &end) == VT_OK,
                      "code that validate takes cannot be prepared");
            VT_EXPECT(t,
                      end.status == VT_OK && end.outcome >= 0 &&
                          end.gas_left >= 0 && end.gas_left <= HOSTILE_GAS,
                      "damaged code must end with an outcome and within its "
                      "gas, but has status %d, outcome %d and %" PRId64
                      " units left",
                      end.status, end.outcome, end.gas_left);
        }
    }
    vt_cell_close(&cell);
}

/* What some code comes to; the first is the sample. */
struct told {
    uint32_t verdict;
    struct vt_cell_end end;
};

static void tell_all(struct vt_trial *t, void *ctx)
{
    struct told *told = ctx;
    uint8_t bytes[CODE_MAX];
    struct vt_probe probe;
    struct vt_cell cell;
    struct vt_rng rng;

    vt_cell_begin(&cell, t, &probe);
    vt_rng_init(&rng, t->args->seed);
    for (uint32_t i = 0; i < CODES; i++) {
        struct vt_view code =
            i == 0 ? vt_cell_sample(&cell) : make_code(&cell, &rng, bytes);
        struct vt_err err = VT_ERR_INIT;

        vt_trial_note(t, "code number %u of this seed", i);
        (void)vt_cell_validate(&cell, code, &told[i].verdict, &err);
        if (told[i].verdict == VT_GOOD) {
            (void)vt_cell_run(&cell, code, HOSTILE_GAS, &told[i].end);
        }
    }
}

static int is_alike(const struct told *a, const struct told *b)
{
    return a->verdict == b->verdict && vt_cell_is_same(&a->end, &b->end);
}

static void comes_to_the_same_elsewhere(struct vt_trial *t)
{
    struct told *first = vt_trial_shared(t, CODES * sizeof *first);

    vt_trial_elsewhere(t, 0, tell_all, first);
    for (uint32_t number = 1; number <= ELSEWHERE; number++) {
        struct told *other = vt_trial_shared(t, CODES * sizeof *other);

        vt_trial_elsewhere(t, number, tell_all, other);
        for (uint32_t i = 0; i < CODES; i++) {
            VT_EXPECT(t, is_alike(&first[i], &other[i]),
                      "%s comes to something else in another process: an "
                      "address, or memory that was not set, has a say",
                      i == 0 ? "its sample" : "changed code");
        }
    }
}

/* ---- prices -------------------------------------------------------------- */

static vt_status take(struct vt_sink *sink, const void *bytes, size_t len)
{
    struct vt_hash *sum = sink->ctx;
    struct vt_view parts[2] = {vt_view_of(sum->b, 32), vt_view_of(bytes, len)};
    struct vt_hash next;

    vt_hash_tagged("VTC/conform/1", parts, 2, &next);
    *sum = next;
    return VT_OK;
}

static void has_one_table_of_prices(struct vt_trial *t)
{
    const struct vt_hash nothing = {{0}};
    struct vt_hash sums[2] = {{{0}}, {{0}}};
    struct vt_probe probe;
    struct vt_cell cells[2];

    for (int i = 0; i < 2; i++) {
        struct vt_sink sink = {.size = VT_UPTO(struct vt_sink, write),
                               .ctx = &sums[i],
                               .write = take};

        vt_cell_begin(&cells[i], t, &probe);
        VT_EXPECT(t, vt_cell_prices(&cells[i], &sink) == VT_OK,
                  "gas_table failed");
    }
    VT_EXPECT(t, !vt_hash_eq(&sums[0], &nothing), "gas_table says nothing");
    VT_EXPECT(t, vt_hash_eq(&sums[0], &sums[1]),
              "two machines have different prices");
    vt_cell_close(&cells[0]);
    vt_cell_close(&cells[1]);
}

#define MACHINE VT_FOR(VT_KIND_ENGINE), 0, 0
const struct vt_conform_test vt_tests_engine[] = {
    VT_TEST(runs_its_sample, "R44", 5, MACHINE),
    VT_TEST(comes_to_the_same_result, "R38", 5, MACHINE),
    VT_TEST(comes_to_the_same_elsewhere, "R38", 5, VT_FOR(VT_KIND_ENGINE),
            VT_TEST_UNLOADED, 0),
    VT_TEST(keeps_within_its_gas, "R44", 5, MACHINE),
    VT_TEST(ends_where_the_host_refuses, "R44", 5, MACHINE),
    VT_TEST(stands_hostile_code, "R26", 5, MACHINE),
    VT_TEST(has_one_table_of_prices, "R44", 5, MACHINE),
    {0}};
