/* SPDX-License-Identifier: Apache-2.0
 *
 * tests_vm.c - a virtual machine gives the same result and gas however its code
 * is loaded and called.
 */
#include "conform/cell.h"

#include "base/status.h"

#include <inttypes.h>
#include <pthread.h>
#include <sched.h>

#define THREADS 4u
#define CALLS 200u
#define DEPTH_MAX 16u

/* The loaded sample, and what one undisturbed call of it comes to. */
struct fixture {
    struct vt_cell cell; /* first, so that a hook finds the rest */
    struct vt_probe probe;
    struct vt_vm_loaded loaded;
    struct vt_cell_end expected;
};

static void set_up(struct vt_trial *t, struct fixture *f)
{
    struct vt_err err = VT_ERR_INIT;

    vt_cell_begin(&f->cell, t, &f->probe);
    VT_EXPECT(t,
              vt_cell_load(&f->cell, vt_cell_sample(&f->cell), VT_CELL_LOAD_GAS,
                           &f->loaded, &err) == VT_OK &&
                  f->loaded.outcome == VT_OUT_DONE,
              "its sample does not load: %s", err.text);
    vt_cell_execute(&f->cell, f->loaded.code, VT_CELL_GAS, 0, &f->expected);
}

static void tear_down(struct fixture *f)
{
    f->cell.stable->release(f->cell.vm, f->loaded.code);
    vt_cell_close(&f->cell);
}

/* Runs the sample, which must use the same gas and give the same result. */
static void expect_same(struct fixture *f, int64_t gas, uint32_t depth,
                        const char *when)
{
    struct vt_cell_end end;

    vt_cell_execute(&f->cell, f->loaded.code, gas, depth, &end);
    end.gas_left += VT_CELL_GAS - gas;
    VT_EXPECT(f->cell.t, vt_cell_is_same(&end, &f->expected),
              "its sample gives another result or uses other gas %s", when);
}

static void expect_load(struct fixture *f, int64_t gas)
{
    const int64_t need = f->loaded.gas_used;
    struct vt_err err = VT_ERR_INIT;
    struct vt_vm_loaded loaded;
    const vt_status status =
        vt_cell_load(&f->cell, vt_cell_sample(&f->cell), gas, &loaded, &err);

    VT_EXPECT(f->cell.t,
              status == VT_OK &&
                  loaded.outcome == (gas < need ? VT_OUT_NO_GAS : VT_OUT_DONE),
              "loading needs %" PRId64 " units of gas, and with %" PRId64
              " it returns %d with outcome %u",
              need, gas, status, loaded.outcome);
    if (loaded.code != NULL) {
        VT_EXPECT(f->cell.t, loaded.gas_used == need,
                  "loading used %" PRId64 " units of gas, and now %" PRId64,
                  need, loaded.gas_used);
        f->cell.stable->release(f->cell.vm, loaded.code);
    }
}

static void charges_for_loading(struct vt_trial *t)
{
    struct fixture f;

    set_up(t, &f);
    VT_EXPECT(t, f.loaded.gas_used > 0, "loading its sample uses no gas");
    for (int64_t less = 1; less < f.loaded.gas_used; less *= 2) {
        expect_load(&f, f.loaded.gas_used - less);
    }
    expect_load(&f, 0);
    expect_load(&f, f.loaded.gas_used);
    expect_load(&f, INT64_C(1) << 60);
    tear_down(&f);
}

static void uses_the_same_gas_under_any_limit(struct vt_trial *t)
{
    struct fixture f;

    set_up(t, &f);
    for (int bit = 0; bit <= 60; bit++) {
        expect_same(&f, VT_CELL_GAS - f.expected.gas_left + (INT64_C(1) << bit),
                    0, "with a higher limit");
    }
    tear_down(&f);
}

static void interprets_with_the_same_result(struct vt_trial *t)
{
    struct fixture f;

    set_up(t, &f);
    f.cell.flags = VT_VM_INTERPRET;
    expect_same(&f, VT_CELL_GAS, 0, "with VT_VM_INTERPRET");
    tear_down(&f);
}

static void call_again(struct vt_cell *cell, uint32_t depth)
{
    if (depth + 1 < DEPTH_MAX) {
        expect_same((struct fixture *)(void *)cell, VT_CELL_GAS, depth + 1,
                    "in nested calls");
    }
}

static void runs_nested_calls(struct vt_trial *t)
{
    struct fixture f;

    set_up(t, &f);
    f.cell.during = call_again;
    expect_same(&f, VT_CELL_GAS, 0, "in nested calls");
    tear_down(&f);
}

/* This makes calls overlap even on one processor. */
static void yield(struct vt_cell *cell, uint32_t depth)
{
    (void)cell;
    (void)depth;
    (void)sched_yield();
}

static void *call_often(void *fixture)
{
    struct fixture *f = fixture;

    for (uint32_t i = 0; i < CALLS * vt_trial_rounds(f->cell.t); i++) {
        expect_same(f, VT_CELL_GAS, 0, "when threads share its code");
    }
    return NULL;
}

static void shares_code_between_threads(struct vt_trial *t)
{
    pthread_t threads[THREADS];
    struct fixture f;

    set_up(t, &f);
    f.cell.during = yield;
    for (uint32_t i = 0; i < THREADS; i++) {
        VT_EXPECT(t, pthread_create(&threads[i], NULL, call_often, &f) == 0,
                  "no thread for the test");
    }
    for (uint32_t i = 0; i < THREADS; i++) {
        (void)pthread_join(threads[i], NULL);
    }
    tear_down(&f);
}

#define MACHINE VT_FOR(VT_KIND_ENGINE), 0, 0
const struct vt_conform_test vt_tests_vm[] = {
    VT_TEST(charges_for_loading, "R44", 5, MACHINE),
    VT_TEST(uses_the_same_gas_under_any_limit, "R44", 5, MACHINE),
    VT_TEST(interprets_with_the_same_result, "R38", 5, MACHINE),
    VT_TEST(runs_nested_calls, "R44", 5, MACHINE),
    VT_TEST(shares_code_between_threads, "R30", 5, MACHINE),
    {0}};
