/* SPDX-License-Identifier: Apache-2.0
 *
 * check_decoder.c - limits, modules built to load slowly, and seeded mutants.
 */
#include "exercise.h"

#include "support.h"
#include "support/source.h"
#include "unit/suite.h"

#include <stdio.h>
#include <string.h>

static uint8_t *assemble_seed(size_t *size)
{
    char *text = (char *)test_read_file(
        vt_source_path("plugins/engine/wasm/tests/seed.wat"), size);
    uint8_t *bytes = test_assemble(text, size);

    free(text);
    return bytes;
}

static uint32_t below(uint64_t *state, size_t bound)
{
    *state = *state * 6364136223846793005u + 1442695040888963407u;
    return (uint32_t)((*state >> 33) % bound);
}

START_TEST(mutants_are_refused_or_run_safely)
{
    enum { MUTANTS = 10000 };
    size_t size;
    uint8_t *seed = assemble_seed(&size);
    uint8_t *mutant = malloc(size);
    uint64_t state = 1;
    unsigned accepted = 0;

    ck_assert_int_eq(exercise_module(seed, size), WASM_OK);
    for (size_t cut = 0; cut < size; cut++) {
        exercise_module(seed, cut);
    }
    for (unsigned i = 0; i < MUTANTS; i++) {
        memcpy(mutant, seed, size);
        for (uint32_t edits = 1 + below(&state, 3); edits > 0; edits--) {
            uint8_t *at = &mutant[below(&state, size)];
            const uint8_t choices[] = {(uint8_t)below(&state, 256),
                                       seed[below(&state, size)],
                                       (uint8_t)(*at + 1), (uint8_t)(*at - 1)};

            *at = choices[below(&state, sizeof choices)];
        }
        accepted += exercise_module(mutant, size) == WASM_OK;
    }
    ck_assert_uint_gt(accepted, MUTANTS / 50);
    ck_assert_uint_lt(accepted, MUTANTS / 2);
    free(mutant);
    free(seed);
}
END_TEST

static enum wasm_status load(const uint8_t *bytes, size_t size,
                             const struct wasm_limits *limits,
                             struct wasm_error *error)
{
    struct wasm_module *module;
    enum wasm_status status =
        wasm_module_load(bytes, size, limits, &module, error);

    /* Memory is linear in the size, whatever the module looks like. */
    ck_assert(status != WASM_OK ||
              wasm_module_footprint(module) < 32 * size + 4096);
    ck_assert(status != WASM_OK ||
              wasm_module_footprint(module) <= wasm_module_weight(module));
    wasm_module_free(module);
    return status;
}

START_TEST(each_limit_is_exact)
{
    static const char text[] =
        "(module (import \"a\" \"b\" (func (param i32)))"
        " (memory 3) (table 5 funcref) (global i32 (i32.const 0))"
        " (data \"a\") (data \"b\")"
        " (func (export \"f\") (local i32 i32 i32 i32)"
        "  (block (block (br_table 0 1 0 1"
        "   (i32.add (local.get 0) (local.get 1)))))))";
    size_t size;
    uint8_t *bytes = test_assemble(text, &size);
    struct wasm_limits l = wasm_default_limits;
    const struct {
        uint32_t *limit;
        uint32_t needed;
    } cases[] = {{&l.module_bytes, (uint32_t)size},
                 {&l.function_bytes, 21},
                 {&l.types, 2},
                 {&l.imports, 1},
                 {&l.exports, 1},
                 {&l.functions, 2},
                 {&l.globals, 1},
                 {&l.segments, 2},
                 {&l.tables, 1},
                 {&l.table_entries, 5},
                 {&l.pages, 3},
                 {&l.locals, 4},
                 {&l.operands, 2},
                 {&l.nesting, 2},
                 {&l.branch_targets, 3}};
    struct wasm_error error;

    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        *cases[i].limit = cases[i].needed - 1;
        ck_assert_int_eq(load(bytes, size, &l, &error), WASM_OVER_LIMIT);
        ck_assert_ptr_nonnull(strstr(error.text, "but the limit is"));
        *cases[i].limit = cases[i].needed;
        ck_assert_msg(load(bytes, size, &l, &error) == WASM_OK, "%s",
                      error.text);
    }
    free(bytes);
}
END_TEST

/* Loads `head`, `count` times `middle`, and `tail`, as one module. */
static enum wasm_status load_repeated(const char *head, const char *middle,
                                      unsigned count, const char *tail,
                                      struct wasm_error *error)
{
    char *text;
    size_t size;
    FILE *out = open_memstream(&text, &size);
    uint8_t *bytes;
    enum wasm_status status;

    (void)fputs(head, out);
    while (count-- > 0) {
        (void)fputs(middle, out);
    }
    (void)fputs(tail, out);
    ck_assert_int_eq(fclose(out), 0);
    bytes = test_assemble(text, &size);
    status = load(bytes, size, &wasm_default_limits, error);
    free(bytes);
    free(text);
    return status;
}

#define TEN " i32 i32 i32 i32 i32 i32 i32 i32 i32 i32"
#define HUNDRED TEN TEN TEN TEN TEN TEN TEN TEN TEN TEN

START_TEST(few_bytes_cannot_cause_much_work)
{
    static const char wide[] =
        "(module (type (func (param" HUNDRED ") (result" HUNDRED ")))";
    static const char *const bombs[][3] = {
        {"(func (type 0) unreachable", " call 0", ")"},
        {"(func (type 0) unreachable br_table", " 0", ")"},
        {"(func (type 0) unreachable", " block (type 0) end", ")"},
        {"", "(func (type 0) unreachable)", ""}};
    struct wasm_error error;

    for (size_t i = 0; i < sizeof bombs / sizeof bombs[0]; i++) {
        char head[1024];
        char tail[8];

        (void)snprintf(head, sizeof head, "%s %s", wide, bombs[i][0]);
        (void)snprintf(tail, sizeof tail, "%s)", bombs[i][2]);
        ck_assert_int_eq(load_repeated(head, bombs[i][1], 2000, tail, &error),
                         WASM_OVER_LIMIT);
        ck_assert_ptr_nonnull(strstr(error.text, "for a module of this size"));
    }
    /* Copies of a local pile up on the stack while it is overwritten. */
    ck_assert_int_eq(load_repeated("(module (func (local i32)",
                                   " local.get 0 local.get 0 local.set 0"
                                   " block end",
                                   4000, " return))", &error),
                     WASM_OK);
}
END_TEST

#define LOCALS_8 "i32 i32 i32 i32 i32 i32 i32 i32 "
#define LOCALS_32 LOCALS_8 LOCALS_8 LOCALS_8 LOCALS_8

/* Each repeated part is what makes its module large. */
START_TEST(no_module_occupies_more_than_it_weighs)
{
    static const char *const shapes[][3] = {
        {"(module (func (block (br_table ", "0 ", "(i32.const 0)))))"},
        {"(module ", "(func (local " LOCALS_32 LOCALS_32 LOCALS_32 "))", ")"},
        {"(module (func (local i32 i32) (local.get 0) ",
         "local.tee 1 local.tee 0 ", "drop))"},
        {"(module (func (result i32) (local i32) i32.const 1 i32.const 2 ",
         "local.get 0 br_if 0 ", "drop))"},
        {"(module (func) (elem func ", "0 ", "))"},
        {"(module ", "(func)", ")"},
        {"(module ", "(elem func)", ")"},
        {"(module ", "(import \"\" \"\" (func))", ")"}};
    struct wasm_error error;

    for (size_t i = 0; i < sizeof shapes / sizeof shapes[0]; i++) {
        ck_assert_msg(load_repeated(shapes[i][0], shapes[i][1], 600,
                                    shapes[i][2], &error) == WASM_OK,
                      "%zu: %s", i, error.text);
    }
}
END_TEST

START_TEST(a_refusal_names_place_and_cause)
{
    /* One function whose body is i64.const 0, i32.eqz; and a custom section. */
    uint8_t bytes[] = "\0asm\1\0\0\0"
                      "\1\5\1\x60\0\1\x7f\3\2\1\0\x0a\7\1\5\0\x42\0\x45\x0b"
                      "\0\4\1nhi";
    struct wasm_module *module;
    struct wasm_error error;
    size_t size = 0;

    ck_assert_int_eq(
        load(bytes, sizeof bytes - 1, &wasm_default_limits, &error),
        WASM_INVALID);
    ck_assert_str_eq(error.text, "function 0, byte 0x1a: type mismatch: "
                                 "i32_eqz expects i32 but finds i64");
    bytes[0x1a] = 0x50;
    module = test_load(bytes, sizeof bytes - 1, &wasm_default_limits);
    ck_assert_mem_eq(wasm_module_section(module, wasm_name_of("n"), &size),
                     "hi", 2);
    ck_assert_uint_eq(size, 2);
    ck_assert_ptr_null(wasm_module_section(module, wasm_name_of("m"), &size));
    wasm_module_free(module);
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {mutants_are_refused_or_run_safely,
                                  each_limit_is_exact,
                                  few_bytes_cannot_cause_much_work,
                                  no_module_occupies_more_than_it_weighs,
                                  a_refusal_names_place_and_cause};
    Suite *suite;

    test_need("wat2wasm");
    suite = suite_create("wasm decoder");
    VT_SUITE_ADD(suite, "decoder", tests);
    return vt_suite_run(suite);
}
