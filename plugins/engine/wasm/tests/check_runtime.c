/* SPDX-License-Identifier: Apache-2.0
 *
 * check_runtime.c - host functions, stack limits, snapshots and threads. Every
 * test runs once interpreted (_i is 0) and once precompiled (_i is 1).
 */
#include "runtime.h"

#include "support.h"
#include "unit/suite.h"

#include <pthread.h>
#include <string.h>

#define GAS 100000000u

/* These locals stay alive across a call, so the native frame is large. */
#define TWELVE(X) X(1) X(2) X(3) X(4) X(5) X(6) X(7) X(8) X(9) X(10) X(11) X(12)
#define DECLARE(n) " i64"
#define LOAD(n) "(local.set " #n " (i64.load offset=" #n " (i32.const 0)))"
#define ADD(n) "(i64.add (local.get " #n "))"
#define FOUR(x) x x x x
#define LOAD_64 FOUR(FOUR(FOUR("(call $load)")))
#define ADD_64 FOUR(FOUR(FOUR(" i64.rotl")))

/* clang-format off */
static const char text[] =
    "(module"
    " (import \"env\" \"pay\" (func $pay (param i64) (result i64 i32)))"
    " (import \"env\" \"stop\" (func $stop (param i32)))"
    " (import \"env\" \"try\" (func $try (param i32 i32) (result i32)))"
    " (memory 1) (data (i32.const 1024) \"start\") (data $spare \"spare\")"
    " (table 3 funcref) (elem (i32.const 0) $stop $nest $grow)"
    " (global $n (export \"n\") (mut i32) (i32.const 0))"
    " (func $count (global.set $n (i32.add (global.get $n) (i32.const 1))))"
    " (func (export \"pay\") (param i64) (result i64)"
    "  (call $pay (local.get 0)) (i64.extend_i32_u) (i64.add))"
    " (func (export \"stop\") (param i32) (call $stop (local.get 0)))"
    " (func (export \"try\") (param i32) (result i32)"
    "  (i32.add (i32.const 100) (call $try (i32.const 0) (local.get 0))))"
    " (func $nest (export \"nest\") (param i32)"
    "  (call $count) (call $stop (call $try (i32.const 1) (i32.const 0))))"
    " (func $grow (param i32) (drop (memory.grow (local.get 0))))"
    " (func (export \"grow\") (param i32)"
    "  (drop (call $try (i32.const 2) (local.get 0)))"
    "  (i32.store (i32.const 65536) (i32.const -1)))"
    " (func $deep (export \"deep\") (param i32) (result i64)"
    "  (local" TWELVE(DECLARE) ")" TWELVE(LOAD)
    "  (call $count) (if (i32.eqz (local.get 0)) (then (return (i64.const 9))))"
    "  (call $deep (i32.sub (local.get 0) (i32.const 1)))" TWELVE(ADD) ")"
    " (func $load (result i64) (call $count) (i64.load (i32.const 8)))"
    " (func $wide (result i64)" LOAD_64 "(call $count) (call $wide)" ADD_64 ")"
    " (func $shift (export \"shift\") (param i32)"
    "  (if (i32.eqz (local.get 0)) (then (drop (call $wide))))"
    "  (call $shift (i32.sub (local.get 0) (i32.const 1))) (call $count))"
    " (func (export \"change\") (param i32) (result i32)"
    "  (call $count) (i64.store (local.get 0) (i64.const -1))"
    "  (memory.init $spare (i32.const 5000) (i32.const 0) (i32.const 5))"
    "  (data.drop $spare) (table.set 0 (i32.const 1) (ref.null func))"
    "  (table.grow 0 (ref.func $grow) (global.get $n))))";
/* clang-format on */

static struct wasm_module *module;

/* Charges its argument and returns the gas left, and an unclean i32 zero. */
static enum wasm_status host_pay(const struct wasm_host_call *call)
{
    enum wasm_status status = wasm_gas_charge(call->thread, call->values[0]);

    call->values[0] = wasm_gas_left(call->thread);
    call->values[1] = UINT64_C(1) << 40;
    return status;
}

static enum wasm_status host_stop(const struct wasm_host_call *call)
{
    return (enum wasm_status)call->values[0];
}

/* Calls an element of the table. Like setjmp, it catches an unwinding. */
static enum wasm_status host_try(const struct wasm_host_call *call)
{
    uint64_t value = call->values[1];
    enum wasm_status status =
        wasm_call(call->thread,
                  wasm_instance_element(call->instance, 0,
                                        (uint32_t)call->values[0], "i:"),
                  &value);

    call->values[0] = status;
    return status == WASM_UNWIND ? WASM_OK : status;
}

static const struct wasm_host_function host[] = {
    {"env", "pay", "I:Ii", host_pay, NULL},
    {"env", "stop", "i:", host_stop, NULL},
    {"env", "try", "ii:i", host_try, NULL}};

struct world {
    struct wasm_thread *thread;
    struct wasm_instance *instance;
    uint64_t value;
};

static struct world open_world(int native, const struct wasm_limits *limits)
{
    const struct wasm_imports imports = {host, 3, NULL, 0};
    struct world w = {.thread = wasm_thread_new(limits, NULL)};
    struct wasm_error error;

    wasm_thread_interpret(w.thread, !native);
    wasm_gas_set(w.thread, GAS);
    ck_assert_int_eq(wasm_instance_new(module, &imports, &w.instance, &error),
                     WASM_OK);
    ck_assert_int_eq(wasm_instance_start(w.thread, w.instance), WASM_OK);
    return w;
}

static void close_world(struct world *w)
{
    wasm_instance_free(w->instance);
    wasm_thread_free(w->thread);
}

static enum wasm_status run(struct world *w, const char *name, uint64_t value)
{
    w->value = value;
    wasm_gas_set(w->thread, GAS);
    return wasm_call(
        w->thread,
        wasm_instance_function(w->instance, wasm_name_of(name), NULL),
        &w->value);
}

static uint64_t counted(const struct world *w)
{
    return *wasm_instance_global(w->instance, wasm_name_of("n"), 'i');
}

START_TEST(the_host_sees_and_charges_exact_gas)
{
    struct world w = open_world(_i, &wasm_default_limits);

    /* Before the host: get 1, call 12 + 3. After it: extend 1, add 1. */
    ck_assert_int_eq(run(&w, "pay", 1000), WASM_OK);
    ck_assert_uint_eq(w.value, GAS - 1016);
    ck_assert_uint_eq(wasm_gas_left(w.thread), GAS - 1018);
    ck_assert_int_eq(run(&w, "pay", GAS - 18), WASM_OK);
    ck_assert_int_eq(run(&w, "pay", GAS - 17), WASM_OUT_OF_GAS);
    ck_assert_int_eq(run(&w, "pay", UINT64_MAX), WASM_OUT_OF_GAS);
    close_world(&w);
}
END_TEST

START_TEST(unwinding_keeps_gas_and_a_trap_does_not)
{
    struct world w = open_world(_i, &wasm_default_limits);
    size_t count;

    ck_assert_int_eq(run(&w, "stop", WASM_UNWIND), WASM_UNWIND);
    ck_assert_uint_eq(wasm_gas_left(w.thread), GAS - 14);
    ck_assert_int_eq(run(&w, "try", WASM_UNWIND), WASM_OK);
    ck_assert_uint_eq(w.value, 100 + WASM_UNWIND);
    ck_assert_int_eq(run(&w, "try", WASM_TRAP_HOST), WASM_TRAP_HOST);
    ck_assert_uint_eq(wasm_gas_left(w.thread), 0);
    wasm_thread_trace(w.thread, &count);
    ck_assert_uint_eq(count, _i ? 0 : 1);
    close_world(&w);
}
END_TEST

START_TEST(recursion_through_the_host_is_counted)
{
    struct world w = open_world(_i, &wasm_default_limits);

    ck_assert_int_eq(run(&w, "nest", 0), WASM_TRAP_STACK);
    ck_assert_uint_eq(counted(&w), wasm_default_limits.reentries);
    ck_assert_int_eq(run(&w, "deep", 8190), WASM_OK);
    close_world(&w);
}
END_TEST

static void *recurse_deeply(void *argument)
{
    struct world *w = argument;

    return run(w, "deep", 99998) == WASM_OK && w->value == 9 &&
                   run(w, "deep", 99999) == WASM_TRAP_STACK
               ? w
               : NULL;
}

/* Natively, these frames would need more than 10 MiB. */
START_TEST(the_native_stack_decides_nothing)
{
    struct wasm_limits limits = wasm_default_limits;
    struct world w;
    pthread_attr_t attributes;
    pthread_t thread;
    void *result = NULL;

    limits.call_depth = 100000;
    limits.stack_slots = 2000000;
    w = open_world(_i, &limits);
    pthread_attr_init(&attributes);
    pthread_attr_setstacksize(&attributes, SMALLEST_STACK);
    ck_assert_int_eq(pthread_create(&thread, &attributes, recurse_deeply, &w),
                     0);
    pthread_join(thread, &result);
    pthread_attr_destroy(&attributes);
    ck_assert_ptr_nonnull(result);
    close_world(&w);
}
END_TEST

/* Native code has no entry to $wide, which is neither exported nor in a table.
 * $shift moves its large frames across the floor of the native stack. */
START_TEST(an_internal_function_crosses_the_floor)
{
    struct wasm_limits limits = wasm_default_limits;

    limits.stack_slots = 200000;
    for (uint64_t frames = 0; frames < 32; frames++) {
        struct world w = open_world(_i, &limits);

        ck_assert_int_eq(run(&w, "shift", frames), WASM_TRAP_STACK);
        close_world(&w);
    }
}
END_TEST

/* $deep has 13 locals and 2 operands, and $count has 2 operands. */
START_TEST(stack_slots_are_counted)
{
    struct wasm_limits limits = wasm_default_limits;

    for (uint32_t spare = 0; spare < 2; spare++) {
        struct world w;

        limits.stack_slots = 10 * 15 + 1 + spare;
        w = open_world(_i, &limits);
        ck_assert_int_eq(run(&w, "deep", 1000), WASM_TRAP_STACK);
        ck_assert_uint_eq(counted(&w), 9 + spare);
        close_world(&w);
    }
}
END_TEST

static void assert_same_memory(const struct world *a, const struct world *b)
{
    uint64_t size = wasm_memory_size(a->instance);

    ck_assert_uint_eq(size, wasm_memory_size(b->instance));
    ck_assert(memcmp(wasm_memory_read(a->instance, 0, size),
                     wasm_memory_read(b->instance, 0, size), size) == 0);
}

START_TEST(a_reset_undoes_everything)
{
    struct world w = open_world(_i, &wasm_default_limits);
    struct world fresh = open_world(_i, &wasm_default_limits);
    struct wasm_snapshot *snapshot;

    ck_assert_int_eq(wasm_snapshot_take(w.instance, &snapshot), WASM_OK);
    ck_assert_uint_lt(wasm_snapshot_footprint(snapshot), 2048);
    for (int round = 0; round < 2; round++) {
        /* The store begins in one card and ends in the next. */
        ck_assert_int_eq(run(&w, "change", 1023), WASM_OK);
        ck_assert_uint_eq(w.value, 3);
        ck_assert_uint_eq(wasm_memory_dirty(w.instance), 2048);
        memset(wasm_memory_write(w.instance, 60000, 5536), 1, 5536);
        ck_assert_int_eq(run(&w, "grow", 100), WASM_OK);
        ck_assert_int_eq(wasm_instance_reset(w.instance, snapshot), WASM_OK);
        assert_same_memory(&w, &fresh);
        ck_assert_uint_eq(counted(&w), 0);
        ck_assert_ptr_nonnull(wasm_instance_element(w.instance, 0, 1, "i:"));
    }
    ck_assert_ptr_null(wasm_memory_write(w.instance, 60000, 5537));
    ck_assert_ptr_null(wasm_memory_read(w.instance, UINT64_MAX, 2));
    wasm_snapshot_free(snapshot);
    close_world(&w);
    close_world(&fresh);
}
END_TEST

START_TEST(an_instance_can_switch_between_snapshots)
{
    struct world a = open_world(_i, &wasm_default_limits);
    struct world b = open_world(_i, &wasm_default_limits);
    struct wasm_snapshot *early;
    struct wasm_snapshot *late;

    ck_assert_int_eq(wasm_snapshot_take(a.instance, &early), WASM_OK);
    ck_assert_int_eq(run(&a, "grow", 1), WASM_OK);
    ck_assert_int_eq(run(&a, "change", 9 * 1024 - 1), WASM_OK);
    ck_assert_int_eq(wasm_snapshot_take(a.instance, &late), WASM_OK);
    ck_assert_int_eq(wasm_instance_reset(b.instance, late), WASM_OK);
    assert_same_memory(&a, &b);
    /* The table refers to b's own function, and the segment is dropped. */
    ck_assert_ptr_eq(wasm_instance_element(b.instance, 0, 3, NULL),
                     wasm_instance_element(b.instance, 0, 2, NULL));
    ck_assert_int_eq(run(&b, "change", 0), WASM_TRAP_MEMORY);

    /* Memory that is grown again must be zero. */
    ck_assert_int_eq(wasm_instance_reset(b.instance, early), WASM_OK);
    ck_assert_int_eq(run(&a, "change", 70000), WASM_TRAP_MEMORY);
    ck_assert_int_eq(wasm_instance_reset(a.instance, early), WASM_OK);
    ck_assert_int_eq(run(&a, "grow", 1), WASM_OK);
    ck_assert_int_eq(run(&b, "grow", 1), WASM_OK);
    assert_same_memory(&a, &b);
    wasm_snapshot_free(early);
    wasm_snapshot_free(late);
    close_world(&a);
    close_world(&b);
}
END_TEST

struct worker {
    pthread_t thread;
    struct world world;
    struct wasm_snapshot *snapshots[2];
    unsigned good_calls;
};

static void *call_repeatedly(void *argument)
{
    struct worker *k = argument;

    for (unsigned i = 0; i < 500; i++) {
        wasm_instance_reset(k->world.instance, k->snapshots[i % 2]);
        k->good_calls += run(&k->world, "deep", 9) == WASM_OK &&
                         counted(&k->world) == 10 + i % 2;
    }
    return NULL;
}

START_TEST(threads_share_a_module_and_snapshots)
{
    struct worker workers[3] = {
        {.world = open_world(_i, &wasm_default_limits)}};
    struct wasm_snapshot **snapshots = workers[0].snapshots;

    wasm_snapshot_take(workers[0].world.instance, &snapshots[0]);
    run(&workers[0].world, "deep", 0);
    wasm_snapshot_take(workers[0].world.instance, &snapshots[1]);
    for (int i = 1; i < 3; i++) {
        workers[i] = workers[0];
        workers[i].world = open_world(_i, &wasm_default_limits);
    }
    for (struct worker *k = workers; k < workers + 3; k++) {
        ck_assert_int_eq(pthread_create(&k->thread, NULL, call_repeatedly, k),
                         0);
    }
    for (struct worker *k = workers; k < workers + 3; k++) {
        pthread_join(k->thread, NULL);
        ck_assert_uint_eq(k->good_calls, 500);
        close_world(&k->world);
    }
    wasm_snapshot_free(snapshots[0]);
    wasm_snapshot_free(snapshots[1]);
}
END_TEST

START_TEST(imports_are_denied_by_default)
{
    const struct wasm_host_function other = {"env", "pay", ":", host_pay, NULL};
    const struct wasm_imports too_few = {host, 2, NULL, 0};
    const struct wasm_imports mistyped = {&other, 1, NULL, 0};
    struct wasm_instance *instance;
    struct wasm_error error;

    ck_assert_int_eq(wasm_instance_new(module, &too_few, &instance, &error),
                     WASM_UNLINKABLE);
    ck_assert_str_eq(error.text, "unknown import \"env\" \"try\"");
    ck_assert_int_eq(wasm_instance_new(module, &mistyped, &instance, &error),
                     WASM_UNLINKABLE);
    ck_assert_str_eq(error.text, "incompatible import type \"env\" \"pay\": "
                                 "the signature must be :");
    ck_assert_ptr_null(instance);
}
END_TEST

static void load_module(void)
{
    char *folder = test_folder_new();
    struct wasm_compiler_options options = test_compiler_options(folder);
    struct wasm_compiler *compiler = test_compiler(&options);
    size_t size;
    uint8_t *bytes = test_assemble(text, &size);

    module = test_load(bytes, size, &wasm_default_limits);
    test_compile(compiler, module);
    wasm_compiler_free(compiler);
    test_folder_free(folder);
    free(bytes);
}

int main(void)
{
    const TTest *const tests[] = {the_host_sees_and_charges_exact_gas,
                                  unwinding_keeps_gas_and_a_trap_does_not,
                                  recursion_through_the_host_is_counted,
                                  the_native_stack_decides_nothing,
                                  an_internal_function_crosses_the_floor,
                                  stack_slots_are_counted,
                                  a_reset_undoes_everything,
                                  an_instance_can_switch_between_snapshots,
                                  threads_share_a_module_and_snapshots};
    Suite *suite;
    TCase *tcase;
    int status;

    test_need("wat2wasm");
    load_module();
    suite = suite_create("wasm runtime");
    tcase = tcase_create("both modes");
    tcase_set_timeout(tcase, 60);
    for (size_t i = 0; i < sizeof tests / sizeof tests[0]; i++) {
        tcase_add_loop_test(tcase, tests[i], 0, 2);
    }
    tcase_add_test(tcase, imports_are_denied_by_default);
    suite_add_tcase(suite, tcase);
    status = vt_suite_run(suite);
    wasm_module_free(module);
    return status;
}
