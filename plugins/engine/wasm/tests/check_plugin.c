/* SPDX-License-Identifier: Apache-2.0
 *
 * check_plugin.c - the plugin through vt.engine/1, as a node uses it.
 */
#include "mock.h"

#include "support.h"
#include "support/source.h"
#include "unit/suite.h"

#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define GAS 50000000
#define COUNT(array) ((int)(sizeof(array) / sizeof(array)[0]))
#define ENTRY "(func (export \"vt_call\"))"

static char *folder;
static struct vt_view contract;

/* Runs a call in both modes, which must agree. */
static struct mock_call both(struct mock *mock, struct vt_code *code,
                             const char *input, int64_t gas)
{
    uint64_t native_calls = mock_metric(mock, "precompiled_calls");
    struct mock_call a = mock_execute(mock, code, input, gas, VT_VM_INTERPRET);
    struct mock_call b;

    ck_assert_uint_eq(mock_metric(mock, "precompiled_calls"), native_calls);
    b = mock_execute(mock, code, input, gas, 0);
    ck_assert_uint_gt(mock_metric(mock, "precompiled_calls"), native_calls);
    ck_assert_uint_eq(a.outcome, b.outcome);
    ck_assert_str_eq(a.output, b.output);
    ck_assert_int_eq(a.gas_used, b.gas_used);
    return a;
}

static struct vt_code *open_native(struct mock *mock)
{
    struct vt_code *code;

    mock->folder = folder;
    mock_open(mock);
    code = mock_load(mock, contract, GAS, NULL).code;
    mock_await_native(mock, code);
    return code;
}

static void close_with(struct mock *mock, struct vt_code *code)
{
    mock->table->release(mock->vm, code);
    ck_assert_uint_eq(mock_metric(mock, "pool"), 0);
    mock_close(mock);
}

static const struct {
    const char *input;
    uint32_t outcome;
    const char *output;
} calls[] = {
    {"a", VT_OUT_DONE, "[]"},
    {"b and more", VT_OUT_DONE, "b and more"},
    {"c says no", VT_OUT_REVERTED, "c says no"},
    {"d", VT_OUT_DONE, "Bb1"},
    {"e", VT_OUT_NO_GAS, "out of gas"},
    {"f", VT_OUT_TRAP, "call stack exhausted"},
    {"g", VT_OUT_TRAP, "out of bounds memory access"},
    {"h", VT_OUT_TRAP, "unreachable executed: panic: caf??"},
    {"i", VT_OUT_TRAP, "exited with status 2: debug"},
    {"j", VT_OUT_TRAP, "out of bounds memory access"},
    {"k", VT_OUT_TRAP, "out of bounds memory access"},
    {"l", VT_OUT_DONE, "5"},
    {"n", VT_OUT_DONE, "2"},
    {"z", VT_OUT_TRAP, "undefined element"},
};

START_TEST(both_modes_agree_and_nothing_survives_a_call)
{
    struct mock mock = {0};
    struct vt_code *code = open_native(&mock);
    int64_t fresh_gas = both(&mock, code, "d", GAS).gas_used;

    for (int i = 0; i < COUNT(calls); i++) {
        struct mock_call call = both(&mock, code, calls[i].input, GAS);

        ck_assert_str_eq(call.output, calls[i].output);
        ck_assert_uint_eq(call.outcome, calls[i].outcome);
        ck_assert_int_eq(call.gas_used == GAS, call.outcome > VT_OUT_REVERTED);
        call = both(&mock, code, "d", GAS);
        ck_assert_str_eq(call.output, "Bb1");
        ck_assert_int_eq(call.gas_used, fresh_gas);
    }
    close_with(&mock, code);
}
END_TEST

START_TEST(a_call_succeeds_exactly_if_the_limit_covers_it)
{
    struct mock mock = {0};
    struct vt_code *code = open_native(&mock);
    int64_t needed = both(&mock, code, "b", GAS).gas_used;

    for (int64_t gas = 0; gas <= needed; gas++) {
        struct mock_call call = both(&mock, code, "b", gas);

        ck_assert_uint_eq(call.outcome,
                          gas < needed ? VT_OUT_NO_GAS : VT_OUT_DONE);
        ck_assert_int_eq(call.gas_used, gas);
    }
    close_with(&mock, code);
}
END_TEST

struct job {
    struct mock mock;
    struct vt_code *code;
};

static void *nest(void *argument)
{
    struct job *job = argument;
    struct mock_call call =
        both(&job->mock, job->code, "mmmmmmmmmmmmmmmb", GAS);

    ck_assert_str_eq(call.output, "bCDEFGHIJKLMNOPQ");
    return NULL;
}

/* Each of the calls alone would take half of this stack. */
START_TEST(nested_calls_have_their_own_state_and_share_the_stack)
{
    struct job job = {0};
    pthread_attr_t attributes;
    pthread_t thread;

    job.code = open_native(&job.mock);
    pthread_attr_init(&attributes);
    pthread_attr_setstacksize(&attributes, SMALLEST_STACK);
    ck_assert_int_eq(pthread_create(&thread, &attributes, nest, &job), 0);
    pthread_join(thread, NULL);
    pthread_attr_destroy(&attributes);
    close_with(&job.mock, job.code);
}
END_TEST

static void *count_often(void *argument)
{
    struct job *job = argument;
    bool fresh = true;

    for (int i = 0; i < 500; i++) {
        fresh &= strcmp(mock_execute(&job->mock, job->code, "d", GAS, 0).output,
                        "Bb1") == 0;
    }
    return fresh ? job : NULL;
}

START_TEST(threads_share_code)
{
    struct job job = {0};
    pthread_t threads[4];

    job.code = open_native(&job.mock);
    for (int i = 0; i < COUNT(threads); i++) {
        ck_assert_int_eq(pthread_create(&threads[i], NULL, count_often, &job),
                         0);
    }
    for (int i = 0; i < COUNT(threads); i++) {
        void *result = NULL;

        pthread_join(threads[i], &result);
        ck_assert_ptr_nonnull(result);
    }
    close_with(&job.mock, job.code);
}
END_TEST

START_TEST(the_pool_is_bounded_and_changes_no_result)
{
    enum { CONTRACTS = 200 };
    struct mock mock = {.pool_bytes = 1u << 20};
    struct vt_code *codes[CONTRACTS];
    int64_t gas;

    mock_open(&mock);
    for (int i = 0; i < CONTRACTS; i++) {
        codes[i] = mock_load(&mock, contract, GAS, NULL).code;
    }
    gas = mock_execute(&mock, codes[CONTRACTS - 1], "d", GAS, 0).gas_used;
    ck_assert_uint_eq(mock_metric(&mock, "pool_misses"), 0);
    for (int i = 0; i < CONTRACTS; i++) {
        struct mock_call call = mock_execute(&mock, codes[i], "d", GAS, 0);

        ck_assert_str_eq(call.output, "Bb1");
        ck_assert_int_eq(call.gas_used, gas);
        ck_assert_uint_le(mock_metric(&mock, "pool"), mock.pool_bytes);
    }
    ck_assert_uint_eq(mock_metric(&mock, "pool_misses"), CONTRACTS);
    for (int i = 1; i < CONTRACTS; i++) {
        mock.table->release(mock.vm, codes[i]);
    }
    close_with(&mock, codes[0]);
}
END_TEST

static const struct {
    const char *text;
    uint32_t outcome;
    const char *reason;
} refusals[] = {
    {"(import \"env\" \"system\" (func))" ENTRY, VT_OUT_TRAP,
     "unknown import \"env\" \"system\""},
    {"(import \"wasi_snapshot_preview1\" \"sock_send\" (func))" ENTRY,
     VT_OUT_TRAP, "\"sock_send\""},
    {"(import \"vt\" \"put\" (func (param i32 i32 i32 i32)))" ENTRY,
     VT_OUT_TRAP, "unknown import \"vt\" \"put\""},
    {"(import \"vt\" \"answer\" (func))" ENTRY, VT_OUT_TRAP, "must be i:"},
    {"(import \"env\" \"memory\" (memory 1))" ENTRY, VT_OUT_TRAP, "\"memory\""},
    {"(func (export \"main\"))", VT_OUT_TRAP, "does not export \"vt_call\""},
    {"(func (export \"vt_call\") (param i32))", VT_OUT_TRAP,
     "without parameters"},
    {"(memory 513)" ENTRY, VT_OUT_TRAP, "512"},
    {"(func $spin (loop (br 0))) (start $spin)" ENTRY, VT_OUT_NO_GAS,
     "out of gas"},
    {"(func (export \"_initialize\") (loop (br 0)))" ENTRY, VT_OUT_NO_GAS,
     "out of gas"},
    {"(func $f (export \"_initialize\") (call $f))" ENTRY, VT_OUT_TRAP,
     "call stack exhausted"},
    /* There is gas to fill the memory, but not to record it too. */
    {"(memory 512) (func (export \"_initialize\")"
     " (memory.fill (i32.const 0) (i32.const 1) (i32.const 0x2000000)))" ENTRY,
     VT_OUT_NO_GAS, "out of gas"},
    {MOCK_IMPORTS "(memory 1) (func (export \"_initialize\") (drop"
                  " (call $request (i32.const 0) (i32.const 0) (i32.const "
                  "0))))" ENTRY,
     VT_OUT_TRAP, "while it is loaded"},
};

START_TEST(a_refusal_names_its_cause)
{
    struct mock mock = {0};
    struct vt_err err = {.size = sizeof err};
    struct vt_vm_loaded loaded;

    mock_open(&mock);
    loaded = mock_load_text(&mock, refusals[_i].text, GAS, &err);
    ck_assert_msg(strstr(err.text, refusals[_i].reason), "%s", err.text);
    ck_assert_uint_eq(loaded.outcome, refusals[_i].outcome);
    ck_assert_ptr_null(loaded.code);
    ck_assert(loaded.gas_used > 0 && loaded.gas_used <= GAS);
    mock_close(&mock);
}
END_TEST

START_TEST(loading_costs_the_same_under_any_limit)
{
    struct mock mock = {0};
    struct vt_err err = {.size = sizeof err};
    struct vt_vm_loaded first;
    struct vt_vm_loaded second;

    mock_open(&mock);
    first = mock_load(&mock, contract, INT64_MAX, NULL);
    ck_assert_uint_gt(first.footprint, contract.len);
    second = mock_load(&mock, contract, first.gas_used, NULL);
    ck_assert_int_eq(second.gas_used, first.gas_used);
    for (int64_t gas = first.gas_used - 1; gas > 0; gas = gas * 7 / 8) {
        struct vt_vm_loaded refused = mock_load(&mock, contract, gas, &err);

        ck_assert_uint_eq(refused.outcome, VT_OUT_NO_GAS);
        ck_assert_int_eq(refused.gas_used, gas);
    }
    mock.table->release(mock.vm, first.code);
    close_with(&mock, second.code);
}
END_TEST

START_TEST(bytes_are_paid_for_before_they_are_decoded)
{
    static const uint8_t junk[VT_VM_CODE_MAX];
    struct mock mock = {0};
    struct vt_err err = {.size = sizeof err};
    struct vt_view bytes = {junk, sizeof junk};
    struct vt_vm_loaded loaded;

    mock_open(&mock);
    ck_assert_uint_eq(mock_load(&mock, bytes, GAS, &err).outcome,
                      VT_OUT_NO_GAS);
    loaded = mock_load(&mock, bytes, INT64_MAX, &err);
    ck_assert_uint_eq(loaded.outcome, VT_OUT_TRAP);
    ck_assert_int_eq(loaded.gas_used, 100000 + 44 * (int64_t)sizeof junk);
    mock_close(&mock);
}
END_TEST

static int64_t gas_of_call(struct mock *mock, const char *text)
{
    struct vt_code *code = mock_load_text(mock, text, GAS, NULL).code;
    int64_t gas = mock_execute(mock, code, "", GAS, 0).gas_used;

    mock->table->release(mock->vm, code);
    return gas - MOCK_REQUEST_GAS;
}

START_TEST(each_call_pays_for_very_large_code)
{
    enum { NOPS = 65536 + 100 };
    struct mock mock = {0};
    char *text = NULL;
    size_t size;
    FILE *out = open_memstream(&text, &size);

    (void)fputs(ENTRY "(func", out);
    for (int i = 0; i < NOPS; i++) {
        (void)fputs(" nop", out);
    }
    (void)fputs(")", out);
    ck_assert_int_eq(fclose(out), 0);
    mock_open(&mock);
    ck_assert_int_eq(gas_of_call(&mock, ENTRY), 1000);
    /* The body also has a count of locals and an end. */
    ck_assert_int_eq(gas_of_call(&mock, text), 1000 + 4 * 102);
    /* The snapshot has 3 MiB of data and an index of 12 KiB. */
    ck_assert_int_eq(
        gas_of_call(
            &mock, "(memory 48) (func (export \"_initialize\") (memory.fill"
                   " (i32.const 0) (i32.const 1) (i32.const 0x300000)))" ENTRY),
        1000 + 8 * 48 + 1024 * (1024 + 12));
    mock_close(&mock);
    free(text);
}
END_TEST

/* The gas of a call that runs `count` copies of some instructions. */
static int64_t gas_of_copies(struct mock *mock, const char *copy, int count)
{
    char *text = NULL;
    size_t size;
    FILE *out = open_memstream(&text, &size);
    int64_t gas;

    (void)fputs("(func (export \"vt_call\") (local i32) local.get 0", out);
    for (int i = 0; i < count; i++) {
        (void)fprintf(out, " %s", copy);
    }
    (void)fputs(" drop)", out);
    ck_assert_int_eq(fclose(out), 0);
    gas = gas_of_call(mock, text);
    free(text);
    return gas - 1000;
}

START_TEST(much_cheap_code_pays_for_its_steps)
{
    struct mock mock = {0};

    mock_open(&mock);
    /* Each module has its own allowance. */
    for (int i = 0; i < 2; i++) {
        ck_assert_int_eq(gas_of_copies(&mock, "i32.eqz", 600), 2 + 1200);
        ck_assert_int_eq(gas_of_copies(&mock, "i32.eqz", 1000), 7000 - 3072);
    }
    ck_assert_int_eq(gas_of_copies(&mock, "i32.const 1 i32.add", 1000),
                     7000 - 3072);
    ck_assert_int_eq(gas_of_copies(&mock, "local.tee 0", 1000), 7000 - 3072);
    /* A costly instruction makes up for the cheap ones around it. */
    ck_assert_int_eq(
        gas_of_copies(
            &mock, "i32.eqz f32.convert_i32_u f32.sqrt i32.trunc_f32_u", 1000),
        2 + 50 * 1000);
    mock_close(&mock);
}
END_TEST

static vt_status write_to_file(struct vt_sink *sink, const void *bytes,
                               size_t len)
{
    return fwrite(bytes, 1, len, sink->ctx) == len ? VT_OK : VT_E_IO;
}

START_TEST(the_gas_table_is_the_released_one)
{
    struct mock mock = {0};
    char *text = NULL;
    size_t size;
    char *released = (char *)test_read_file(
        vt_source_path("tests/compat/bac1b6e/gas-table.txt"), &size);
    struct vt_sink sink = {.ctx = open_memstream(&text, &size),
                           .write = write_to_file};

    mock_open(&mock);
    ck_assert_int_eq(mock.table->gas_table(mock.vm, 2, &sink),
                     VT_E_UNSUPPORTED);
    ck_assert_int_eq(mock.table->gas_table(mock.vm, 1, &sink), VT_OK);
    ck_assert_int_eq(fclose(sink.ctx), 0);
    for (size_t i = 0, line = 1; i <= size; i++) {
        ck_assert_msg(text[i] == released[i],
                      "gas-table.txt:%zu: this has changed, which needs a "
                      "new revision of the VM",
                      line);
        line += text[i] == '\n';
    }
    mock_close(&mock);
    free(released);
    free(text);
}
END_TEST

START_TEST(the_programs_for_conformance_work)
{
    struct mock mock = {0};
    struct vt_code *code;

    mock_open(&mock);
    code = mock_load(&mock, mock.table->sample, GAS, NULL).code;
    ck_assert_str_eq(mock_execute(&mock, code, "hello", GAS, 0).output,
                     "hello");
    mock.table->release(mock.vm, code);
    code = mock_load(&mock, mock.table->endless, GAS, NULL).code;
    ck_assert_uint_eq(mock_execute(&mock, code, "", 100000, 0).outcome,
                      VT_OUT_NO_GAS);
    close_with(&mock, code);
}
END_TEST

START_TEST(without_a_compiler_or_a_folder_it_interprets_and_says_so_once)
{
    char *empty = test_folder_new();
    struct mock mock = {.folder = _i == 0 ? empty : "/dev/null",
                        .compiler = _i == 0 ? "no-such-compiler" : NULL};
    struct vt_code *code;

    mock_open(&mock);
    code = mock_load(&mock, contract, GAS, NULL).code;
    ck_assert_uint_eq(mock.log_count, 1);
    ck_assert_ptr_nonnull(
        strstr(mock.log, _i == 0 ? "no-such-compiler" : "/dev/null"));
    while (mock_metric(&mock, "compile_failures") == 0) {
        ck_assert_str_eq(mock_execute(&mock, code, "d", GAS, 0).output, "Bb1");
    }
    ck_assert_str_eq(mock_execute(&mock, code, "d", GAS, 0).output, "Bb1");
    ck_assert_uint_eq(mock.log_count, 2);
    ck_assert_ptr_nonnull(strstr(mock.log, "stays interpreted"));
    close_with(&mock, code);
    test_folder_free(empty);
}
END_TEST

START_TEST(much_used_code_is_compiled)
{
    struct mock mock = {.folder = folder, .is_lazy = true};
    struct vt_code *code;

    mock_open(&mock);
    code = mock_load(&mock, contract, GAS, NULL).code;
    /* A trap uses all its gas at once. */
    mock_execute(&mock, code, "z", 1000000000, 0);
    mock_await_native(&mock, code);
    ck_assert_uint_eq(mock_metric(&mock, "compile_failures"), 0);
    close_with(&mock, code);
}
END_TEST

/* The queue is in order, so the first module would be done before the second.
 */
START_TEST(a_simulation_gets_nothing_compiled)
{
    struct mock mock = {.folder = folder, .is_lazy = _i == 0};
    struct vt_code *simulated;
    struct vt_code *paid;

    mock_open(&mock);
    simulated = mock_load(&mock, contract, GAS, NULL).code;
    paid = mock_load(&mock, contract, GAS, NULL).code;
    mock_execute(&mock, simulated, "z", 1000000000, VT_VM_SIMULATED);
    mock_execute(&mock, paid, "z", 1000000000, 0);
    mock_await_native(&mock, paid);
    mock_execute(&mock, simulated, "d", GAS, VT_VM_SIMULATED);
    ck_assert_uint_eq(mock_metric(&mock, "precompiled_calls"), 1);
    mock_execute(&mock, paid, "d", GAS, VT_VM_SIMULATED);
    ck_assert_uint_eq(mock_metric(&mock, "precompiled_calls"), 2);
    mock.table->release(mock.vm, simulated);
    close_with(&mock, paid);
}
END_TEST

START_TEST(installed_code_needs_no_compiler_and_no_folder)
{
    struct mock builder = {0};
    struct mock mock = {.folder = "/dev/null",
                        .installed = folder,
                        .compiler = "no-such-compiler"};
    struct vt_code *code;

    close_with(&builder, open_native(&builder));
    mock_open(&mock);
    code = mock_load(&mock, contract, GAS, NULL).code;
    mock_await_native(&mock, code);
    ck_assert_str_eq(both(&mock, code, "d", GAS).output, "Bb1");
    close_with(&mock, code);
}
END_TEST

/* Any attempt to compile would fail, and the log would say so. */
START_TEST(the_mode_installed_looks_for_no_compiler)
{
    struct mock mock = {.folder = folder,
                        .compiler = "no-such-compiler",
                        .never_compiles = true};
    struct vt_code *code;

    mock_open(&mock);
    code = mock_load(&mock, contract, GAS, NULL).code;
    mock_execute(&mock, code, "z", 1000000000, 0);
    ck_assert_str_eq(mock_execute(&mock, code, "d", GAS, 0).output, "Bb1");
    ck_assert_uint_eq(mock_metric(&mock, "interpreted_calls"), 2);
    close_with(&mock, code);
    ck_assert_uint_eq(mock.log_count, 0);
}
END_TEST

static void read_contract(void)
{
    size_t size;
    char *text = (char *)test_read_file(
        vt_source_path("plugins/engine/wasm/tests/contract.wat"), &size);

    contract.ptr = test_assemble(text, &contract.len);
    free(text);
}

int main(void)
{
    const TTest *const tests[] = {
        both_modes_agree_and_nothing_survives_a_call,
        a_call_succeeds_exactly_if_the_limit_covers_it,
        nested_calls_have_their_own_state_and_share_the_stack,
        threads_share_code,
        the_pool_is_bounded_and_changes_no_result,
        loading_costs_the_same_under_any_limit,
        bytes_are_paid_for_before_they_are_decoded,
        each_call_pays_for_very_large_code,
        much_cheap_code_pays_for_its_steps,
        the_gas_table_is_the_released_one,
        the_programs_for_conformance_work,
        installed_code_needs_no_compiler_and_no_folder,
        the_mode_installed_looks_for_no_compiler,
        much_used_code_is_compiled};
    Suite *suite;
    TCase *tcase;
    int status;

    test_need("wat2wasm");
    read_contract();
    folder = test_folder_new();
    suite = suite_create("wasm plugin");
    tcase = tcase_create("mock host");
    tcase_set_timeout(tcase, 600);
    for (int i = 0; i < COUNT(tests); i++) {
        tcase_add_test(tcase, tests[i]);
    }
    tcase_add_loop_test(tcase, a_refusal_names_its_cause, 0, COUNT(refusals));
    tcase_add_loop_test(tcase, a_simulation_gets_nothing_compiled, 0, 2);
    tcase_add_loop_test(
        tcase, without_a_compiler_or_a_folder_it_interprets_and_says_so_once, 0,
        2);
    suite_add_tcase(suite, tcase);
    status = vt_suite_run(suite);
    test_folder_free(folder);
    return status;
}
