/* SPDX-License-Identifier: Apache-2.0
 *
 * bench.c - bench CACHE MODULE V8_TIMES PATTERN... compares both modes, with
 * gas, against native code and V8. It takes the least CPU time of several
 * rounds, and fails if a geometric mean misses its target. `bench --v8` prints
 * the arguments for bench.mjs, whose output is V8_TIMES. The patterns are for
 * worst.c.
 */
#include "kernels.h"

#include "support.h"
#include "worst.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define ROUNDS 40
#define INTERPRETED_TARGET 10.0
#define PRECOMPILED_TARGET 1.6

enum { NATIVE, INTERPRETED, PRECOMPILED, V8, ENGINES };

static const struct kernel {
    const char *name;
    const char *export;
    uint32_t (*native)(uint32_t size);
    uint32_t size;
} kernels[] = {
#define ROW(name, size) {#name, "kernel_" #name, kernel_##name, size},
    KERNELS(ROW)};

enum { KERNEL_COUNT = sizeof kernels / sizeof kernels[0] };

struct bench {
    struct wasm_thread *thread;
    struct wasm_instance *instance;
    struct wasm_snapshot *snapshot;
    uint64_t gas_used;
    uint64_t gas[KERNEL_COUNT];
    double best[KERNEL_COUNT][ENGINES]; /* the least seconds */
    double seconds_per_gas;             /* the geometric mean, interpreted */
};

static uint32_t call(struct bench *b, const char *export, uint64_t value)
{
    const struct wasm_function *function =
        wasm_instance_function(b->instance, wasm_name_of(export), "i:i");

    wasm_gas_set(b->thread, WASM_GAS_MAX);
    if (function == NULL || wasm_call(b->thread, function, &value) != WASM_OK) {
        test_die(export, "the call failed");
    }
    b->gas_used = WASM_GAS_MAX - wasm_gas_left(b->thread);
    return (uint32_t)value;
}

/* Runs a kernel once on each engine, and keeps the least times. */
static void measure(struct bench *b, size_t kernel)
{
    const struct kernel *k = &kernels[kernel];
    uint32_t expected = 0;

    for (int engine = NATIVE; engine < V8; engine++) {
        double *best = &b->best[kernel][engine];
        double start = test_cpu_seconds();
        double seconds;
        uint32_t result;

        wasm_thread_interpret(b->thread, engine == INTERPRETED);
        result =
            engine == NATIVE ? k->native(k->size) : call(b, k->export, k->size);
        seconds = test_cpu_seconds() - start;
        *best = *best > 0 ? fmin(*best, seconds) : seconds;
        if (engine == NATIVE) {
            expected = result;
        } else if (result != expected) {
            test_die(k->name, "the engines give different results");
        }
    }
    b->gas[kernel] = b->gas_used;
}

/* The geometric mean of an engine's times, as a multiple of native code. */
static double mean(const struct bench *b, int engine)
{
    double product = 1;

    for (size_t k = 0; k < KERNEL_COUNT; k++) {
        product *= b->best[k][engine] / b->best[k][NATIVE];
    }
    return pow(product, 1.0 / (double)KERNEL_COUNT);
}

static bool meets_targets(const struct bench *b)
{
    return mean(b, INTERPRETED) <= INTERPRETED_TARGET &&
           mean(b, PRECOMPILED) <= PRECOMPILED_TARGET;
}

/* All kernels and engines take turns, so that a busy spell of the machine
 * cannot spoil every round of one of them. */
static void measure_all(struct bench *b)
{
    for (int round = 0; round < ROUNDS; round++) {
        for (size_t k = 0; k < KERNEL_COUNT; k++) {
            measure(b, k);
        }
    }
}

static void measure_fresh_call(struct bench *b)
{
    enum { CALLS = 20000 };
    double start = test_cpu_seconds();

    for (int i = 0; i < CALLS; i++) {
        wasm_instance_reset(b->instance, b->snapshot);
        call(b, "kernel_ledger", 1);
    }
    printf("reset and one transfer: %.2f us\n",
           (test_cpu_seconds() - start) / CALLS * 1e6);
}

static bool compare(struct bench *b, char *v8_times)
{
    measure_all(b);
    printf("%-8s %10s %12s %12s %12s %20s\n", "kernel", "native ms",
           "interpreted", "precompiled", "V8, no gas", "interpreted ns/gas");
    for (size_t k = 0; k < KERNEL_COUNT; k++) {
        double *best = b->best[k];
        double seconds_per_gas = best[INTERPRETED] / (double)b->gas[k];

        best[V8] = strtod(v8_times, &v8_times);
        printf("%-8s %10.2f", kernels[k].name, best[NATIVE] * 1e3);
        for (int e = INTERPRETED; e < ENGINES; e++) {
            printf(" %11.2fx", best[e] / best[NATIVE]);
        }
        b->seconds_per_gas *= pow(seconds_per_gas, 1.0 / (double)KERNEL_COUNT);
        printf(" %20.2f\n", seconds_per_gas * 1e9);
    }
    printf("%-19s %11.2fx %11.2fx %11.2fx\n", "geometric mean",
           mean(b, INTERPRETED), mean(b, PRECOMPILED), mean(b, V8));
    printf("%-19s %11.2fx %11.2fx\n", "target", INTERPRETED_TARGET,
           PRECOMPILED_TARGET);
    return meets_targets(b);
}

static bool run(const char *cache, const char *module_path, char *v8_times,
                char *const *patterns, int pattern_count)
{
    struct wasm_compiler_options options = test_compiler_options(cache);
    struct wasm_compiler *compiler = test_compiler(&options);
    struct bench b = {.thread = wasm_thread_new(&wasm_default_limits, NULL),
                      .seconds_per_gas = 1};
    size_t size;
    uint8_t *bytes = test_read_file(module_path, &size);
    struct wasm_module *module = test_load(bytes, size, &wasm_default_limits);
    struct wasm_error error;
    bool met;

    test_compile(compiler, module);
    wasm_gas_set(b.thread, WASM_GAS_MAX);
    if (wasm_instance_new(module, NULL, &b.instance, &error) != WASM_OK ||
        wasm_instance_start(b.thread, b.instance) != WASM_OK ||
        wasm_snapshot_take(b.instance, &b.snapshot) != WASM_OK) {
        test_die(module_path, "it cannot be instantiated");
    }
    met = compare(&b, v8_times);
    measure_fresh_call(&b);
    wasm_snapshot_free(b.snapshot);
    wasm_instance_free(b.instance);
    wasm_module_free(module);
    wasm_thread_free(b.thread);
    wasm_compiler_free(compiler);
    free(bytes);
    return worst_compare(cache, patterns, pattern_count, b.seconds_per_gas) &&
           met;
}

int main(int argc, char **argv)
{
    if (argc == 2 && strcmp(argv[1], "--v8") == 0) {
        printf("%d", ROUNDS);
        for (size_t i = 0; i < KERNEL_COUNT; i++) {
            printf(" %s=%u", kernels[i].name, (unsigned)kernels[i].size);
        }
        printf("\n");
        return EXIT_SUCCESS;
    }
    if (argc < 4) {
        test_die("usage", "bench CACHE MODULE V8_TIMES PATTERN...");
    }
    return run(argv[1], argv[2], argv[3], argv + 4, argc - 4) ? EXIT_SUCCESS
                                                              : EXIT_FAILURE;
}
