/* SPDX-License-Identifier: Apache-2.0
 *
 * tests_loops.c - every loop must use gas, or one transaction stalls the chain.
 *
 * The host does not know a VM's language. It runs the VM's own `endless`
 * program, and searches for other loops: among short sequences of the words in
 * the gas table and the samples, and among the samples with one byte changed.
 * A watchdog on processor time fails the test if a program does not return.
 */
#include "conform/cell.h"

#include "base/bytes.h"
#include "base/log.h"
#include "base/rng.h"
#include "base/status.h"

#include <inttypes.h>
#include <signal.h>
#include <stdatomic.h>
#include <string.h>
#include <sys/time.h>
#include <time.h>

#define STALL_SECONDS 2  /* of processor time for one program */
#define SEARCH_SECONDS 3 /* for each search, so that slow VMs finish too */
#define SEARCH_GAS 10000 /* unless the sample needs more */
#define RANDOM_PHRASES 20000u
#define WORDS_MAX 48u
#define WORD_BYTES_MAX 24u
#define PHRASE_WORDS_MAX 8u
#define MUTATED_BYTES_MAX 512u
#define PRICES_MAX 65536u

/* ---- the watchdog -------------------------------------------------------- */

static struct vt_trial *watched;
static atomic_bool has_progress;

static void on_tick(int signal_number)
{
    (void)signal_number;
    if (!atomic_exchange(&has_progress, 0)) {
        vt_trial_fail(watched,
                      "a loop uses no gas, so one transaction could stall the "
                      "chain: charge for every jump. Still running: %s",
                      watched->page->note);
    }
}

static void start_watchdog(struct vt_trial *t)
{
    const struct sigaction action = {.sa_handler = on_tick,
                                     .sa_flags = SA_RESTART};
    const struct timeval period = {.tv_sec = vt_trial_is_instrumented()
                                                 ? 5 * STALL_SECONDS
                                                 : STALL_SECONDS};

    watched = t;
    VT_EXPECT(t,
              sigaction(SIGPROF, &action, NULL) == 0 &&
                  setitimer(ITIMER_PROF, &(struct itimerval){period, period},
                            NULL) == 0,
              "no timer for the test");
}

/* Returns the outcome, or -1 if the code is invalid or the VM failed. */
static int32_t run_watched(struct vt_cell *cell, struct vt_view code,
                           int64_t gas)
{
    struct vt_err err = VT_ERR_INIT;
    struct vt_cell_end end;
    uint32_t verdict = VT_BAD;
    char quoted[256];

    atomic_store(&has_progress, 1);
    vt_trial_note(cell->t, "%s", vt_log_quote(code, quoted));
    return vt_cell_validate(cell, code, &verdict, &err) == VT_OK &&
                   verdict == VT_GOOD &&
                   vt_cell_run(cell, code, gas, &end) == VT_OK &&
                   end.status == VT_OK
               ? end.outcome
               : -1;
}

static void runs_out_of_gas_in_its_endless_loop(struct vt_trial *t)
{
    struct vt_probe probe;
    struct vt_cell cell;

    vt_cell_begin(&cell, t, &probe);
    (void)vt_cell_sample(&cell); /* It skips a VM that has no programs. */
    start_watchdog(t);
    for (int64_t gas = 1; gas <= VT_CELL_GAS; gas *= 10) {
        const int32_t outcome = run_watched(&cell, cell.stable->endless, gas);

        VT_EXPECT(t, outcome >= 0, "its `endless` program does not run");
        VT_EXPECT(t, outcome == VT_OUT_NO_GAS,
                  "its `endless` program ends with outcome %d instead of using "
                  "up %" PRId64 " units of gas",
                  outcome, gas);
    }
    vt_cell_close(&cell);
}

/* ---- the search ---------------------------------------------------------- */

struct search {
    struct vt_cell cell;
    int64_t gas;
    clock_t deadline;
    struct vt_view words[WORDS_MAX];
    uint32_t word_count;
};

static void set_deadline(struct search *s)
{
    s->deadline = clock() + (clock_t)vt_trial_rounds(s->cell.t) *
                                SEARCH_SECONDS * CLOCKS_PER_SEC;
}

/* Returns 0 once the search has used its time. */
static int try_program(struct search *s, struct vt_view code)
{
    (void)run_watched(&s->cell, code, s->gas);
    return clock() < s->deadline;
}

static void add_word(struct search *s, struct vt_view word)
{
    for (uint32_t i = 0; i < s->word_count; i++) {
        if (vt_view_eq(s->words[i], word)) {
            return;
        }
    }
    if (word.len > 0 && word.len <= WORD_BYTES_MAX &&
        s->word_count < WORDS_MAX) {
        s->words[s->word_count++] = word;
    }
}

/* The words borrow from `text`. Numbers are prices or mere data. */
static void add_words(struct search *s, struct vt_view text)
{
    size_t start = 0;

    for (size_t i = 0; i <= text.len && text.len > 0; i++) {
        if (i < text.len && text.ptr[i] > ' ') {
            continue;
        }
        if (i > start && (text.ptr[start] < '0' || text.ptr[start] > '9')) {
            add_word(s, vt_view_of(text.ptr + start, i - start));
        }
        start = i + 1;
    }
}

/* The digits of `number`, in base word_count, choose the words. */
static int try_phrase(struct search *s, uint64_t number, uint32_t length)
{
    uint8_t text[PHRASE_WORDS_MAX * (WORD_BYTES_MAX + 1)];
    size_t len = 0;

    for (uint32_t i = 0; i < length; i++, number /= s->word_count) {
        /* NOLINTNEXTLINE(clang-analyzer-core.DivideZero): 0 and 1 are words */
        const struct vt_view word = s->words[number % s->word_count];

        memcpy(text + len, word.ptr, word.len);
        len += word.len;
        text[len++] = ' ';
    }
    return try_program(s, vt_view_of(text, len - 1));
}

/* Every phrase of up to three words, then random longer ones. */
static void search_phrases(struct search *s)
{
    uint64_t count = 1;
    struct vt_rng rng;
    int has_time = 1;

    set_deadline(s);
    for (uint32_t length = 1; length <= 3; length++) {
        count *= s->word_count;
        for (uint64_t i = 0; i < count && has_time; i++) {
            has_time = try_phrase(s, i, length);
        }
    }
    vt_rng_init(&rng, s->cell.t->args->seed);
    for (uint32_t i = 0;
         i < RANDOM_PHRASES * vt_trial_rounds(s->cell.t) && has_time; i++) {
        has_time =
            try_phrase(s, vt_rng_u64(&rng), 4 + i % (PHRASE_WORDS_MAX - 3));
    }
}

/* Every value at every position, from the end, where the code usually is. */
static void search_mutations(struct search *s, struct vt_view sample)
{
    uint8_t code[MUTATED_BYTES_MAX];
    int has_time = sample.len <= sizeof code;

    set_deadline(s);
    for (size_t at = sample.len; at > 0 && has_time; at--) {
        memcpy(code, sample.ptr, sample.len);
        for (unsigned value = 0; value <= UINT8_MAX && has_time; value++) {
            code[at - 1] = (uint8_t)value;
            has_time = try_program(s, vt_view_of(code, sample.len));
        }
    }
}

static void has_no_loop_without_gas(struct vt_trial *t)
{
    struct vt_buf prices = VT_BUF_INIT(PRICES_MAX);
    struct search s = {.gas = SEARCH_GAS};
    struct vt_cell_end end;
    struct vt_probe probe;
    struct vt_sink sink;

    vt_cell_begin(&s.cell, t, &probe);
    if (vt_cell_run(&s.cell, vt_cell_sample(&s.cell), VT_CELL_GAS, &end) ==
            VT_OK &&
        end.outcome == VT_OUT_DONE && VT_CELL_GAS - end.gas_left > s.gas) {
        s.gas = VT_CELL_GAS - end.gas_left;
    }
    vt_buf_sink(&prices, &sink);
    (void)vt_cell_prices(&s.cell, &sink);
    add_word(&s, vt_view_str("0"));
    add_word(&s, vt_view_str("1"));
    add_words(&s, s.cell.stable->endless);
    add_words(&s, vt_buf_view(&prices));
    add_words(&s, vt_cell_sample(&s.cell));
    start_watchdog(t);
    search_phrases(&s);
    search_mutations(&s, s.cell.stable->endless);
    search_mutations(&s, vt_cell_sample(&s.cell));
    vt_buf_fini(&prices);
    vt_cell_close(&s.cell);
}

#define MACHINE VT_FOR(VT_KIND_ENGINE), 0, 0
const struct vt_conform_test vt_tests_loops[] = {
    VT_TEST(runs_out_of_gas_in_its_endless_loop, "R44", 5, MACHINE),
    VT_TEST(has_no_loop_without_gas, "R44", 5, MACHINE),
    {0}};
