/* SPDX-License-Identifier: Apache-2.0
 *
 * checks.c - turns failed assertions and the checks that clang's
 * UndefinedBehaviorSanitizer inserts into failures with a file and a line.
 *
 * The unsigned checks are on for the sake of amounts. Their handlers return for
 * narrower types, which therefore wrap and convert as C defines.
 */
#include "vtchain.h"

#include <string.h>

/* These four are the layouts that clang emits. */
struct location {
    const char *file;
    uint32_t line, column;
};

struct integer_type {
    uint16_t kind;
    uint16_t info; /* twice the logarithm of the width, plus one if signed */
};

struct arithmetic {
    struct location at;
    const struct integer_type *type;
};

struct conversion {
    struct location at;
    const struct integer_type *from, *to;
};

_Noreturn static void fail(const struct location *at, const char *error,
                           const char *message)
{
    vt_string line = vt_amount_text(at->line);
    size_t length = strlen(at->file), digits = strlen(line);
    char *where = vt_allocate(length + digits + 2);

    memcpy(where, at->file, length + 1);
    where[length] = ':';
    memcpy(where + length + 1, line, digits + 1);
    vt_fail_at(where, error, message);
}

static bool is_amount(const struct integer_type *type)
{
    return type->info == 2 * 7;
}

static void overflow(const struct arithmetic *check, const char *message)
{
    if (is_amount(check->type) || check->type->info % 2 == 1) {
        fail(&check->at, "Overflow", message);
    }
}

/* The compiler and the C library fix these names and parameters. */
/* NOLINTBEGIN(bugprone-reserved-identifier, misc-unused-parameters) */

#define HANDLE_OVERFLOW(operation, result)                                     \
    void __ubsan_handle_##operation##_overflow(const struct arithmetic *check, \
                                               size_t a, size_t b)             \
    {                                                                          \
        overflow(check, "the " result " is out of range");                     \
    }
HANDLE_OVERFLOW(add, "sum")
HANDLE_OVERFLOW(sub, "difference")
HANDLE_OVERFLOW(mul, "product")

void __ubsan_handle_negate_overflow(const struct arithmetic *check, size_t a)
{
    overflow(check, "the negation is out of range");
}

void __ubsan_handle_divrem_overflow(const struct location *at, size_t a,
                                    size_t b)
{
    fail(at, "Overflow", "division by zero, or the quotient is out of range");
}

void __ubsan_handle_implicit_conversion(const struct conversion *check,
                                        size_t from, size_t to)
{
    if (is_amount(check->from) || is_amount(check->to)) {
        fail(&check->at, "Overflow", "the conversion changes the value");
    }
}

void __ubsan_handle_out_of_bounds(const struct location *at, size_t index)
{
    fail(at, "Panic", "the index is out of bounds");
}

/* Address 0 is ordinary memory in WebAssembly, so nothing else would notice. */
void __ubsan_handle_type_mismatch_v1(const struct location *at, size_t pointer)
{
    fail(at, "Panic", "the pointer is null");
}

_Noreturn void __assert_fail(const char *condition, const char *file, int line,
                             const char *function)
{
    fail(&(struct location){file, (uint32_t)line, 0}, "Panic", condition);
}

/* Debian builds the compiler's library with a stack protector, which its
 * wasi-libc lacks. The remainder of two amounts needs that library. */
__attribute__((weak)) uintptr_t __stack_chk_guard = 0xff0a0d00;

__attribute__((weak)) void __stack_chk_fail(void)
{
    __builtin_trap();
}

/* NOLINTEND(bugprone-reserved-identifier, misc-unused-parameters) */
