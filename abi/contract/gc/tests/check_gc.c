/* SPDX-License-Identifier: Apache-2.0 */
/* Runs the collector natively, as a translated program would use it. The test
 * is built twice, the second time with GC_STRESS. */
#include "../gc.h"

#include <check.h>

#include <setjmp.h>
#include <stdlib.h>
#include <string.h>

enum { MEMORY = 32 << 20, PAGE = 65536, LINKS = 3, LOCALS = 4, GLOBALS = 4 };

#ifdef GC_STRESS
enum { STEPS = 6000, LARGEST = 3000 };
#else
enum { STEPS = 60000, LARGEST = 200000 };
#endif

/* Bytes that follow from `serial` fill the rest of its size. */
struct object {
    uint32_t size, has_references;
    uint32_t serial, link_serials[LINKS];
    /* Each points somewhere into its object, `link_offsets` from the start. */
    uint32_t link_offsets[LINKS];
    char *links[LINKS];
};

/* A variable of the program, and what it should find there. */
struct variable {
    struct object *object;
    uint32_t serial;
};

static _Alignas(8) char memory[MEMORY];
static size_t reserved, allocated;
static struct variable globals[GLOBALS];
static jmp_buf exhausted;
static uint32_t serials, seed;
static int collections, steps;

static size_t gc_size_of(const char *object)
{
    return ((const struct object *)(const void *)object)->size;
}

static int gc_has_references(const char *object)
{
    return ((const struct object *)(const void *)object)->has_references != 0;
}

static _Noreturn void gc_out_of_memory(void)
{
    longjmp(exhausted, 1);
}

static char *gc_memory_start(void)
{
    return memory;
}

static size_t gc_memory_reserve(uint64_t size)
{
    if (size > MEMORY) {
        return 0;
    }
    while (reserved < size) {
        reserved += PAGE;
    }
    return reserved;
}

static void gc_keep_globals(void)
{
    gc_keep_range(globals, sizeof globals);
}

static uint32_t below(uint32_t limit)
{
    seed = seed * 1664525u + 1013904223u;
    return (seed >> 8) % limit;
}

static struct variable create(size_t extra, int has_references)
{
    static const char zero[LARGEST + sizeof(struct object)];
    size_t size = sizeof(struct object) + extra;
    struct object *object = (struct object *)(void *)gc_allocate(size);

    if (memcmp(object, zero, size < sizeof zero ? size : sizeof zero) != 0) {
        ck_abort_msg("object %u is not zero", serials);
    }
    object->size = (uint32_t)size;
    object->has_references = (uint32_t)has_references;
    object->serial = ++serials;
    memset(object + 1, (int)(serials % 255 + 1), extra);
    allocated += size;
    return (struct variable){object, serials};
}

static struct variable checked(struct variable variable)
{
    const struct object *object = variable.object;

    if (object != NULL && (object->serial != variable.serial ||
                           (object->size > sizeof *object &&
                            ((const unsigned char *)object)[object->size - 1] !=
                                variable.serial % 255 + 1))) {
        ck_abort_msg("object %u was freed", variable.serial);
    }
    return variable;
}

static void store(struct variable holder, uint32_t index, struct variable value)
{
    struct object *object = checked(holder).object;

    if (object != NULL && object->has_references && value.object != NULL) {
        object->link_offsets[index] = below(checked(value).object->size);
        object->link_serials[index] = value.serial;
        object->links[index] =
            (char *)value.object + object->link_offsets[index];
    }
}

static struct variable load(struct variable holder, uint32_t index)
{
    const struct object *object = checked(holder).object;

    if (object == NULL || object->links[index] == NULL) {
        return (struct variable){NULL, 0};
    }
    void *start = object->links[index] - object->link_offsets[index];

    return checked((struct variable){start, object->link_serials[index]});
}

static void safe_point(gc_time frame, const struct variable *locals, int count)
{
    if (gc_due(frame)) {
        gc_begin(frame);
        for (int i = 0; i < count; i++) {
            gc_keep(locals[i].object);
        }
        gc_finish();
        collections++;
    }
}

/* A random function. The collector never sees the locals of its callers. */
static struct variable wander(struct variable argument, int depth)
{
    gc_time frame = gc_now();
    struct variable locals[LOCALS] = {argument};

    for (uint32_t left = depth == 0 ? STEPS : below(2u << below(12));
         left > 0 && steps++ < STEPS; left--) {
        struct variable *local = &locals[below(LOCALS)];
        struct variable other = checked(locals[below(LOCALS)]);
        uint32_t choice = below(100);

        if (choice < 40) {
            *local = create(below(below(20) == 0 ? LARGEST : 64), below(4) > 0);
        } else if (choice < 75) {
            store(*local, below(LINKS), other);
        } else if (choice < 90) {
            *local = load(other, below(LINKS));
        } else if (choice < 93) {
            globals[below(GLOBALS)] = other;
        } else if (choice < 99) {
            *local = checked(globals[below(GLOBALS)]);
        } else if (depth < 3) {
            *local = wander(other, depth + 1);
        }
        safe_point(frame, locals, LOCALS);
    }
    return checked(locals[0]);
}

START_TEST(random_programs_keep_what_they_can_reach)
{
    seed = (uint32_t)_i;
    wander((struct variable){NULL, 0}, 0);
    ck_assert_int_gt(collections, 10);

    memset(globals, 0, sizeof globals);
    gc_begin(0);
    gc_finish();
    ck_assert_int_eq(gc_now(), 0);
    ck_assert(memory[0] == 0 && memcmp(memory, memory + 1, reserved - 1) == 0);
}
END_TEST

START_TEST(numbers_that_look_like_addresses_keep_nothing)
{
    struct variable numbers = create(0, 0);

    numbers.object->links[0] = (char *)create(1000, 1).object;
    gc_begin(0);
    gc_keep(numbers.object);
    gc_keep(memory + MEMORY - 1);
    gc_keep(&numbers);
    gc_finish();
    ck_assert_int_eq(gc_now(), sizeof(struct object));
}
END_TEST

START_TEST(a_wide_graph_overflows_the_stack_and_survives)
{
    enum { WIDTH = 5000 };
    struct variable table = create(WIDTH * sizeof(char *), 1);
    struct object **rows = (struct object **)(void *)(table.object + 1);

    for (int i = 0; i < WIDTH; i++) {
        struct variable leaf = create(0, 0), row = create(0, 1);

        store(row, 0, leaf);
        rows[i] = row.object;
    }
    gc_time before = gc_now();

    gc_begin(0);
    ck_assert_uint_lt(gc_work.capacity, WIDTH);
    gc_keep(table.object);
    gc_finish();
    ck_assert_int_eq(gc_now(), before);
}
END_TEST

START_TEST(too_much_live_data_is_reported)
{
    if (setjmp(exhausted) == 0) {
        for (;;) {
            struct variable next = create(1 << 20, 1);

            store(next, 0, globals[0]);
            globals[0] = next;
            safe_point(0, NULL, 0);
        }
    }
    ck_assert_uint_gt(allocated, 29 << 20);
    if (setjmp(exhausted) == 0) {
        gc_allocate((uint64_t)1 << 34);
        ck_abort_msg("16 GiB were allocated");
    }
}
END_TEST

#ifndef GC_STRESS

/* Appends to a string. */
static struct variable append(int times, size_t step)
{
    gc_time frame = gc_now();
    struct variable text = create(0, 0);

    for (int i = 0; i < times; i++) {
        safe_point(frame, &text, 1);
        text =
            create(checked(text).object->size - sizeof *text.object + step, 0);
    }
    return text;
}

START_TEST(a_small_call_never_collects)
{
    append(500, 15);
    ck_assert_int_eq(collections, 0);
}
END_TEST

START_TEST(appending_needs_little_memory)
{
    append(4000, 15);
    ck_assert_uint_gt(allocated, 3 * MEMORY);
    ck_assert_uint_lt(reserved, (size_t)GC_FIRST_BUDGET / 2 * 3);
}
END_TEST

START_TEST(a_callee_that_collects_does_not_starve_its_caller)
{
    gc_time frame = gc_now();

    for (int i = 0; i < 60; i++) {
        append(100, 1000);
        safe_point(frame, NULL, 0);
    }
    ck_assert_uint_lt(reserved, 12 << 20);
}
END_TEST

static void descend(int depth)
{
    gc_time frame = gc_now();

    create(100, 0);
    if (depth > 0) {
        descend(depth - 1);
    } else {
        globals[0] = create(8 << 20, 0);
    }
    safe_point(frame, NULL, 0);
}

START_TEST(returning_from_a_recursion_collects_once)
{
    descend(1000);
    ck_assert_int_eq(collections, 1);
}
END_TEST

#endif

int main(void)
{
    Suite *suite = suite_create("gc");
    TCase *tests = tcase_create("gc");
    SRunner *runner = srunner_create(suite);

    tcase_set_timeout(tests, 120);
    tcase_add_loop_test(tests, random_programs_keep_what_they_can_reach, 0, 8);
    tcase_add_test(tests, numbers_that_look_like_addresses_keep_nothing);
    tcase_add_test(tests, a_wide_graph_overflows_the_stack_and_survives);
    tcase_add_test(tests, too_much_live_data_is_reported);
#ifndef GC_STRESS
    tcase_add_test(tests, a_small_call_never_collects);
    tcase_add_test(tests, appending_needs_little_memory);
    tcase_add_test(tests, a_callee_that_collects_does_not_starve_its_caller);
    tcase_add_test(tests, returning_from_a_recursion_collects_once);
#endif
    suite_add_tcase(suite, tests);
    /* Each test needs a heap of its own. */
    srunner_set_fork_status(runner, CK_FORK);
    srunner_run_all(runner, CK_ENV);
    int failed = srunner_ntests_failed(runner);

    srunner_free(runner);
    return failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
