/* SPDX-License-Identifier: Apache-2.0
 *
 * worst.c - the start of a file's name says what is measured.
 *
 *   opcode-       calls, interpreted; only the slowest is shown
 *   interpreted-  calls, interpreted, of code that takes long to compile
 *   run-          calls, in both modes
 *   cold-         the same, with a new instance for each call
 *   load-         loading
 *
 * After that, large- marks a large runtime, whose contract is an image of what
 * the runtime's evaluation leaves. With load-, image- loads that image again.
 *
 * Other work on the machine only ever adds time, so the fastest round counts,
 * and a pattern that misses the target gets more rounds before it fails.
 */
#include "worst.h"

#include "mock.h"
#include "support.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define TARGET 5.0
#define ROUNDS 3
#define ROUNDS_MAX 20
#define ROUND_GAS 5000000
#define LOAD_GAS 10000000000

static bool is_kind(const char *name, const char *kind)
{
    return strncmp(name, kind, strlen(kind)) == 0;
}

static struct vt_vm_loaded load(struct mock *mock,
                                const struct vt_vm_program *program)
{
    struct vt_vm_loaded loaded = {.size = sizeof loaded};
    struct vt_err err = {.size = sizeof err};

    if (mock->table->load(mock->vm, program, &loaded, &err) != VT_OK ||
        loaded.outcome != VT_OUT_DONE) {
        test_die("load", err.text);
    }
    return loaded;
}

static vt_status write_to_file(struct vt_sink *sink, const void *bytes,
                               size_t len)
{
    return fwrite(bytes, 1, len, sink->ctx) == len ? VT_OK : VT_E_IO;
}

/* Turns the program of a runtime into that of an image on it. The caller frees
 * the result, which is the image, and releases the runtime. */
static char *make_image(struct mock *mock, struct vt_vm_program *program)
{
    static const uint8_t source[] = "1 a\nx\n";
    char *image = NULL;
    size_t size = 0;
    struct vt_sink sink = {.ctx = open_memstream(&image, &size),
                           .write = write_to_file};

    program->runtime = load(mock, program).code;
    program->is_runtime = 0;
    program->code = (struct vt_view){source, sizeof source - 1};
    program->image = &sink;
    mock->table->release(mock->vm, load(mock, program).code);
    (void)fclose(sink.ctx);
    program->code = (struct vt_view){(const uint8_t *)image, size};
    program->image = NULL;
    return image;
}

/* Returns the least seconds per gas. Without code, it loads the program. */
static double measure(struct mock *mock, const struct vt_vm_program *program,
                      struct vt_code *code, int64_t limit, uint32_t flags,
                      double ordinary)
{
    double best = INFINITY;

    for (int round = 0;
         round < (best > TARGET * ordinary ? ROUNDS_MAX : ROUNDS); round++) {
        double start = test_cpu_seconds();
        int64_t gas = 0;

        while (gas < ROUND_GAS && code == NULL) {
            struct vt_vm_loaded loaded = load(mock, program);

            gas += loaded.gas_used;
            mock->table->release(mock->vm, loaded.code);
        }
        while (gas < ROUND_GAS) {
            struct mock_call call = mock_execute(mock, code, "", limit, flags);

            if (call.outcome == VT_OUT_TRAP) {
                test_die("a pattern traps", call.output);
            }
            gas += call.gas_used;
        }
        best = fmin(best, (test_cpu_seconds() - start) / (double)gas);
    }
    return best;
}

/* Sets the seconds per gas, interpreted and precompiled. */
static void measure_file(const char *cache, const char *path, const char *name,
                         double ordinary, double seconds[2])
{
    bool is_cold = is_kind(name, "cold-");
    bool compiles = is_cold || is_kind(name, "run-");
    int64_t limit = ROUND_GAS;
    struct mock mock = {.folder = compiles ? cache : NULL,
                        .pool_bytes = is_cold};
    struct vt_code *code = NULL;
    size_t size;
    uint8_t *file = test_read_file(path, &size);
    struct vt_vm_program program = {.size = sizeof program,
                                    .is_runtime =
                                        strstr(name, "-large-") != NULL,
                                    .revision = 1,
                                    .gas = LOAD_GAS,
                                    .code = {file, size},
                                    .rules = 3};
    char *image = NULL;

    mock_open(&mock);
    if (program.is_runtime &&
        (!is_kind(name, "load-") || strstr(name, "-image-") != NULL)) {
        image = make_image(&mock, &program);
    }
    if (!is_kind(name, "load-")) {
        struct vt_vm_loaded loaded = load(&mock, &program);

        code = loaded.code;
        /* In a large memory, the steady state comes late. */
        limit += 3 * loaded.gas_used + (is_cold ? 10 * ROUND_GAS : 0);
    }
    seconds[0] =
        measure(&mock, &program, code, limit, VT_VM_INTERPRET, ordinary);
    if (compiles) {
        mock_await_native(&mock, code);
        seconds[1] = measure(&mock, &program, code, limit, 0, ordinary);
    }
    mock.table->release(mock.vm, code);
    mock.table->release(mock.vm, program.runtime);
    mock_close(&mock);
    free(image);
    free(file);
}

static bool show(const char *name, const double seconds[2], double ordinary)
{
    bool met = fmax(seconds[0], seconds[1]) <= TARGET * ordinary;

    printf("%-36.*s %11.2fx", (int)strcspn(name, "."), name,
           seconds[0] / ordinary);
    if (seconds[1] > 0) {
        printf(" %11.2fx", seconds[1] / ordinary);
    }
    printf("%s\n", met ? "" : "  above the target");
    (void)fflush(stdout);
    return met;
}

bool worst_compare(const char *cache, char *const *paths, int count,
                   double ordinary)
{
    const char *slowest = NULL;
    double slowest_seconds[2] = {0, 0};
    bool met = true;

    printf("\nTime per gas, as a multiple of the interpreted kernels' %.2f ns. "
           "The target is %.0fx.\n%-36s %12s %12s\n",
           ordinary * 1e9, TARGET, "pattern", "interpreted", "precompiled");
    for (int i = 0; i < count; i++) {
        const char *slash = strrchr(paths[i], '/');
        const char *name = slash != NULL ? slash + 1 : paths[i];
        double seconds[2] = {0, 0};

        measure_file(cache, paths[i], name, ordinary, seconds);
        if (!is_kind(name, "opcode-") || seconds[0] > TARGET * ordinary) {
            met &= show(name, seconds, ordinary);
        } else if (seconds[0] > slowest_seconds[0]) {
            slowest = name;
            slowest_seconds[0] = seconds[0];
        }
    }
    return (slowest == NULL || show(slowest, slowest_seconds, ordinary)) && met;
}
