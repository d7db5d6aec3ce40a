/* SPDX-License-Identifier: Apache-2.0
 *
 * check_image.c - images, lazy memory and large runtimes, on a small runtime
 * that has the exports of CPython's.
 */
#include "mock.h"

#include "support.h"
#include "unit/suite.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define GAS 1000000000
#define COUNT(array) ((int)(sizeof(array) / sizeof(array)[0]))
#define VIEW(text) ((struct vt_view){(const uint8_t *)(text), strlen(text)})

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

/* Evaluation grows the memory by 16 pages for each unit of the code's first
 * digit, fills them, and changes a global, the table and a segment. A call
 * returns eight letters that depend on all that, and then spoils them. */
static const char runtime_text[] =
    "(module " MOCK_IMPORTS "(memory 2 1024) (table 1 2 funcref)"
    "(global $mark (mut i32) (i32.const 0)) (global i32 (i32.const 0))"
    "(global (mut externref) (ref.null extern))"
    "(data (i32.const 8190) \"base\") (data $spare \"x\") (elem declare func "
    "$t)"
    "(func $t (result i32) (i32.const 116)) (func $hidden)"
    "(func (export \"malloc\") (param i32) (result i32) (i32.const 100))"
    "(func (export \"vt_cpython_evaluate\") (param i32) (local $n i32)"
    " (local.set $n (i32.shl (i32.sub (i32.load8_u (i32.const 100))"
    "  (i32.const 48)) (i32.const 4)))"
    " (drop (memory.grow (local.get $n)))"
    " (memory.fill (i32.const 131072) (i32.const 109)"
    "  (i32.shl (local.get $n) (i32.const 16)))"
    " (i32.store8 (i32.const 8192) (i32.const 83))"
    " (global.set $mark (i32.const 103)) (data.drop $spare)"
    " (drop (table.grow 0 (ref.func $t) (i32.const 1))))"
    "(func (export \"vt_cpython_call\")"
    " (i32.store (i32.const 0) (i32.load (i32.const 8190)))"
    " (memory.copy (i32.const 4) (i32.const 500000) (i32.const 1))"
    " (i32.store8 (i32.const 5) (global.get $mark))"
    " (i32.store8 (i32.const 6) (call_indirect (result i32) (i32.const 1)))"
    " (i32.store8 (i32.const 7) (i32.add (i32.const 48)"
    "  (i32.load8_u (i32.const 70000))))"
    " (i32.store (i32.const 8190) (i32.const -1))"
    " (i32.store8 (i32.const 70000) (i32.const 1))"
    " (memory.fill (i32.const 499000) (i32.const 0) (i32.const 9000))"
    " (global.set $mark (i32.const 0))"
    " (drop (call $request (i32.const 1) (i32.const 0) (i32.const 8)))))";
static const char answer[] = "baSemgt0";

static struct mock mock;
static struct vt_code *runtime;
static struct vt_err err;

struct bytes {
    uint8_t data[4096];
    size_t size;
};

static struct vt_view view_of(const struct bytes *b)
{
    return (struct vt_view){b->data, b->size};
}

static void put(struct bytes *b, const void *data, size_t size)
{
    ck_assert_uint_le(size, sizeof b->data - b->size);
    memcpy(b->data + b->size, data, size);
    b->size += size;
}

static void put_words(struct bytes *b, const uint32_t *words, size_t count)
{
    for (size_t i = 0; i < 4 * count; i++) {
        put(b, &(uint8_t){(uint8_t)(words[i / 4] >> 8 * (i % 4))}, 1);
    }
}

static vt_status write_image(struct vt_sink *sink, const void *data,
                             size_t size)
{
    put(sink->ctx, data, size);
    return VT_OK;
}

static struct vt_vm_loaded load(struct vt_view code, struct vt_code *on,
                                uint32_t rules, struct bytes *image)
{
    struct vt_sink sink = {.ctx = image, .write = write_image};
    const struct vt_vm_program program = {.size = sizeof program,
                                          .is_runtime = on == NULL,
                                          .revision = 1,
                                          .gas = GAS,
                                          .code = code,
                                          .runtime = on,
                                          .rules = rules,
                                          .image = image ? &sink : NULL};
    struct vt_vm_loaded loaded = {.size = sizeof loaded};

    err = (struct vt_err){.size = sizeof err};
    ck_assert_int_eq(mock.table->load(mock.vm, &program, &loaded, &err), VT_OK);
    ck_assert_uint_le(loaded.footprint, loaded.weight);
    return loaded;
}

static struct vt_vm_loaded load_runtime(const char *text, uint32_t rules)
{
    size_t size;
    uint8_t *bytes = test_assemble(text, &size);
    struct vt_vm_loaded loaded =
        load((struct vt_view){bytes, size}, NULL, rules, NULL);

    free(bytes);
    return loaded;
}

static void begin(uint64_t pool_bytes, const char *folder)
{
    mock = (struct mock){.pool_bytes = pool_bytes, .folder = folder};
    mock_open(&mock);
    runtime = load_runtime(runtime_text, 3).code;
    ck_assert_msg(runtime != NULL, "%s", err.text);
}

static void end(void)
{
    mock.table->release(mock.vm, runtime);
    mock_close(&mock);
}

static struct bytes image_of(const char *source)
{
    struct bytes image = {0};
    struct vt_code *code = load(VIEW(source), runtime, 3, &image).code;

    ck_assert_msg(code != NULL, "%s", err.text);
    mock.table->release(mock.vm, code);
    return image;
}

/* Returns the gas, which is the same for each call. */
static int64_t call_and_release(struct vt_code *code, uint32_t flags)
{
    int64_t gas = 0;

    ck_assert_msg(code != NULL, "%s", err.text);
    for (int i = 0; i < 3; i++) {
        struct mock_call call = mock_execute(&mock, code, "", GAS, flags);

        ck_assert_str_eq(call.output, answer);
        ck_assert(i == 0 || call.gas_used == gas);
        gas = call.gas_used;
    }
    mock.table->release(mock.vm, code);
    return gas;
}

/* The pool keeps the instance, only the instance without memory, or nothing. */
START_TEST(an_image_runs_like_its_source_and_pays_for_what_it_touches)
{
    static const uint64_t pools[] = {1u << 30, 100000, 1};
    struct bytes small, large, again;
    int64_t gas;

    begin(pools[_i], NULL);
    small = image_of("1 a\nx\n");
    large = image_of("9 a\n123456789\n");
    again = image_of("9 a\n123456789\n");
    ck_assert_mem_eq(&large, &again, sizeof large);
    gas = call_and_release(load(view_of(&small), runtime, 3, NULL).code, 0);
    ck_assert_uint_eq(mock_metric(&mock, "pool_misses"), _i < 2 ? 1 : 3);
    ck_assert_int_eq(
        call_and_release(load(VIEW("1 a\nx\n"), runtime, 3, NULL).code, 0),
        gas);
    /* These 8 MiB cost only the price of their 128 pages. */
    ck_assert_int_eq(
        call_and_release(load(view_of(&large), runtime, 3, NULL).code, 0),
        gas + 128 * 8);
    end();
}
END_TEST

/* A call loads 4 bytes from each address, and checks the second value. */
static int64_t gas_of_loads(uint32_t first, uint32_t second)
{
    struct vt_code *on, *code;
    struct mock_call call;
    char text[512];

    (void)snprintf(
        text, sizeof text,
        "(module (memory 1) (data (i32.const 16382) \"base\")"
        "(func (export \"malloc\") (param i32) (result i32) (i32.const 100))"
        "(func (export \"vt_cpython_evaluate\") (param i32))"
        "(func (export \"vt_cpython_call\") (drop (i32.load (i32.const %u)))"
        " (if (i32.ne (i32.load (i32.const %u)) (i32.const %u))"
        "  (then unreachable))))",
        first, second, second == 16382 ? 0x65736162u : 0);
    on = load_runtime(text, 3).code;
    code = load(VIEW("1 a\nx\n"), on, 3, NULL).code;
    ck_assert_msg(code != NULL, "%s", err.text);
    call = mock_execute(&mock, code, "", GAS, 0);
    ck_assert_str_eq(call.output, "[]");
    mock.table->release(mock.vm, code);
    mock.table->release(mock.vm, on);
    return call.gas_used;
}

/* The block of these addresses starts at 16384. */
START_TEST(lazy_memory_fills_the_block_below_only_for_the_first_kib)
{
    int64_t one_block;

    begin(1, NULL);
    one_block = gas_of_loads(17408, 17408);
    ck_assert_int_eq(gas_of_loads(17408, 20476), one_block);
    ck_assert_int_eq(gas_of_loads(17404, 17408), one_block + 3328);
    ck_assert_int_eq(gas_of_loads(17408, 16382), one_block + 3328 + 96);
    ck_assert_int_eq(gas_of_loads(16000, 16382), one_block + 3328 + 96);
    end();
}
END_TEST

START_TEST(native_code_fills_memory_like_the_interpreter)
{
    char *folder = test_folder_new();
    struct vt_code *code;
    struct bytes image;
    int64_t gas;

    begin(0, folder);
    image = image_of("1 a\nx\n");
    gas = call_and_release(load(view_of(&image), runtime, 3, NULL).code,
                           VT_VM_INTERPRET);
    code = load(view_of(&image), runtime, 3, NULL).code;
    mock_await_native(&mock, code);
    mock.table->release(mock.vm, code);
    ck_assert_int_eq(
        call_and_release(load(view_of(&image), runtime, 3, NULL).code, 0), gas);
    end();
    test_folder_free(folder);
}
END_TEST

START_TEST(rule_version_2_knows_neither_images_nor_large_runtimes)
{
    static const char large[] =
        "(module (memory 513) (func (export \"vt_cpython_call\")) %s)";
    struct bytes image, none = {0};
    char text[160];

    begin(0, NULL);
    image = image_of("1 a\nx\n");
    ck_assert_uint_eq(load(view_of(&image), runtime, 2, &none).outcome,
                      VT_OUT_TRAP);
    ck_assert_str_eq(
        err.text,
        "source file 1 of the code does not start with its size and a space");
    ck_assert_uint_eq(none.size, 0);
    ck_assert_uint_eq(load_runtime(runtime_text, 2).outcome, VT_OUT_TRAP);
    ck_assert_str_eq(err.text, "the module is not a known runtime");
    end();

    /* The mark of an older runtime keeps the older limits. */
    begin(0, NULL);
    (void)snprintf(text, sizeof text, large, "(func (export \"qjs_init\"))");
    ck_assert_uint_eq(load_runtime(text, 3).outcome, VT_OUT_TRAP);
    ck_assert_ptr_nonnull(strstr(err.text, "memory pages"));
    (void)snprintf(text, sizeof text, large, "");
    mock.table->release(mock.vm, load_runtime(text, 3).code);
    ck_assert_str_eq(err.text, "");
    end();
}
END_TEST

/* The weight decides what later calls pay, so it is a consensus rule. */
START_TEST(an_ordinary_module_has_a_fixed_weight)
{
    size_t size;
    uint8_t *bytes = test_assemble(
        "(module (memory 1) (func (export \"vt_call\") (local i32 i32)"
        " (block (br_if 0 (local.tee 1 (local.get 0)))"
        "  (br_table 0 0 0 (local.get 0)))))",
        &size);
    const struct vt_vm_program program = {.size = sizeof program,
                                          .revision = 1,
                                          .gas = GAS,
                                          .code = {bytes, size},
                                          .rules = 3};
    struct vt_vm_loaded loaded = {.size = sizeof loaded};

    begin(0, NULL);
    ck_assert_int_eq(mock.table->load(mock.vm, &program, &loaded, &err), VT_OK);
    ck_assert_msg(loaded.code != NULL, "%s", err.text);
    /* The module has 3 definitions, 2 locals and up to 14 instructions of the
     * IR. The snapshot has a function and a page. */
    ck_assert_uint_eq(loaded.weight, (4096 + size + 3 * 128 + 2 + 14 * 20) +
                                         (1024 + 64 + 512));
    mock.table->release(mock.vm, loaded.code);
    free(bytes);
    end();
}
END_TEST

/* Differences in the format of delta.c, as 32-bit words. */
static const struct {
    const char *problem;
    size_t count;
    uint32_t words[12];
} forgeries[] = {
    {"", 6, {2, 0, 1, 0, 0, 0}},
    {"ends too early", 5, {2, 0, 1, 0, 0}},
    {"the size that it states", 7, {2, 0, 1, 0, 0, 1, 0}},
    {"of that size", 6, {1, 0, 1, 0, 0, 0}},
    {"of that size", 6, {1025, 0, 1, 0, 0, 0}},
    {"of that size", 6, {2, 0, 0, 0, 0, 0}},
    {"of that size", 6, {2, 0, 3, 0, 0, 0}},
    {"immutable global", 9, {2, 1, 1, 7, 0, 1, 0, 0, 0}},
    {"too large for its type", 9, {2, 1, 0, 7, 1, 1, 0, 0, 0}},
    {"", 9, {2, 1, 2, 0, 0, 1, 0, 0, 0}},
    {"externref that is not null", 9, {2, 1, 2, 7, 0, 1, 0, 0, 0}},
    {"out of range", 9, {2, 1, 3, 7, 0, 1, 0, 0, 0}},
    {"immutable global", 12, {2, 2, 0, 7, 0, 0, 7, 0, 1, 0, 0, 0}},
    {"", 9, {2, 0, 1, 1, 0, 3, 0, 0, 0}},
    {"does not expose", 9, {2, 0, 1, 1, 0, 4, 0, 0, 0}},
    {"does not expose", 9, {2, 0, 1, 1, 0, 99, 0, 0, 0}},
    {"restores a dropped segment", 9, {2, 0, 1, 0, 1, 0, 0, 0, 0}},
};

START_TEST(an_image_holds_only_what_the_runtime_could_have_stored)
{
    begin(0, NULL);
    for (int i = 0; i < COUNT(forgeries); i++) {
        uint32_t size = (uint32_t)(4 * forgeries[i].count);
        struct bytes image = {.data = "VTI1", .size = 4};
        struct vt_code *code;

        put_words(&image, (uint32_t[]){0, size}, 2);
        put(&image, &(uint8_t){(uint8_t)size}, 1);
        put_words(&image, forgeries[i].words, forgeries[i].count);
        code = load(view_of(&image), runtime, 3, NULL).code;
        ck_assert_msg((code != NULL) == (forgeries[i].problem[0] == '\0') &&
                          strstr(err.text, forgeries[i].problem) != NULL,
                      "%d: %s", i, err.text);
        mock.table->release(mock.vm, code);
    }
    end();
}
END_TEST

static uint32_t draw(uint64_t *seed)
{
    *seed = *seed * 6364136223846793005u + 1442695040888963407u;
    return (uint32_t)(*seed >> 33);
}

static void damage(struct bytes *b, size_t within, uint64_t *seed)
{
    for (uint32_t n = draw(seed) % 4; n > 0; n--) {
        size_t at = draw(seed) % within;

        b->data[at] ^= (uint8_t)(1u << draw(seed) % 8);
    }
    b->size -= draw(seed) % 16 == 0;
}

START_TEST(damaged_images_are_refused_or_run_the_same_each_time)
{
    static const uint32_t words[] = {2, 1, 0, 9, 0, 2, 1, 0,
                                     1, 0, 1, 0, 1, 0, 1, 70};
    struct bytes image, delta = {0};
    uint64_t seed = 49;
    int accepted = 0;

    begin(0, NULL);
    image = image_of("1 a\nx\n");
    put_words(&delta, words, COUNT(words));
    delta.size += 1024;
    for (int round = 0; round < 200; round++) {
        struct bytes a = image, b = delta;
        struct vt_code *code;

        damage(&a, a.size, &seed);
        damage(&b, sizeof words + 64, &seed);
        (void)LLVMFuzzerTestOneInput(a.data, a.size);
        (void)LLVMFuzzerTestOneInput(b.data, b.size);
        code = load(view_of(&a), runtime, 3, NULL).code;
        if (code != NULL) {
            struct mock_call first = mock_execute(&mock, code, "", GAS, 0);
            struct mock_call second = mock_execute(&mock, code, "", GAS, 0);

            ck_assert_str_eq(first.output, second.output);
            ck_assert_int_eq(first.gas_used, second.gas_used);
            mock.table->release(mock.vm, code);
            accepted++;
        }
    }
    ck_assert(accepted > 40 && accepted < 180);
    end();
}
END_TEST

/* Noise with repeats of any length, from near and far. */
START_TEST(compression_loses_nothing)
{
    static uint8_t data[200000];
    uint64_t seed = 49;

    for (int round = 0; round < 12; round++) {
        size_t size = round < 6 ? (size_t)round : draw(&seed) % sizeof data;

        for (size_t at = 0; at < size;) {
            size_t length = 1 + draw(&seed) % (2u << round % 6 * 2);
            size_t distance = draw(&seed) % (draw(&seed) % 2 ? 4 : 70000);

            for (; length > 0 && at < size; length--, at++) {
                data[at] = distance > 0 && distance <= at
                               ? data[at - distance]
                               : (uint8_t)draw(&seed);
            }
        }
        ck_assert_int_eq(LLVMFuzzerTestOneInput(data, size), 0);
    }
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {
        lazy_memory_fills_the_block_below_only_for_the_first_kib,
        native_code_fills_memory_like_the_interpreter,
        rule_version_2_knows_neither_images_nor_large_runtimes,
        an_ordinary_module_has_a_fixed_weight,
        an_image_holds_only_what_the_runtime_could_have_stored,
        damaged_images_are_refused_or_run_the_same_each_time,
        compression_loses_nothing};
    Suite *suite = suite_create("wasm images");
    TCase *pools = tcase_create("pools");

    test_need("wat2wasm");
    VT_SUITE_ADD(suite, "images", tests);
    tcase_add_loop_test(
        pools, an_image_runs_like_its_source_and_pays_for_what_it_touches, 0,
        3);
    tcase_set_timeout(pools, 120);
    suite_add_tcase(suite, pools);
    return vt_suite_run(suite);
}
