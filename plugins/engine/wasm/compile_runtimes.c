/* SPDX-License-Identifier: Apache-2.0
 *
 * compile_runtimes.c - the program behind `make native-runtimes`.
 *
 *     compile_runtimes FOLDER COMPILER JOBS MIB MODULE...
 *
 * It compiles each module into FOLDER, unless its library is there, and prints
 * the library's name. Each of the JOBS compilers may take MIB of memory.
 */
#include "../../common/sha256.h"
#include "runtime.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define READ_BYTES (WASM_LARGE_MODULE_BYTES + 1)
#define NUMBER_MAX 1000000u

static void show_progress(void *context, const struct wasm_progress *now)
{
    const char *path = context;

    if (now->stage != WASM_ENDED && now->units_done % 10 == 0) {
        (void)fprintf(stderr, "%s: %" PRIu32 " of %" PRIu32 " units are done\n",
                      path, now->units_done, now->units);
    } else if (now->stage == WASM_ENDED && now->units_done == now->units) {
        (void)fprintf(stderr,
                      "%s: compiled in %.0f s of CPU time; functions left to "
                      "the interpreter: %" PRIu32 "\n",
                      path, (double)now->cpu_ms / 1000, now->interpreted);
    }
}

/* Limits only refuse modules and never change their code. */
static bool load(const char *path, struct wasm_module **module,
                 struct wasm_error *error)
{
    FILE *file = fopen(path, "rbe");
    uint8_t *bytes = file != NULL ? malloc(READ_BYTES) : NULL;
    size_t size = bytes != NULL ? fread(bytes, 1, READ_BYTES, file) : 0;
    bool done = bytes != NULL && !ferror(file);

    (void)snprintf(error->text, sizeof error->text, "%s", strerror(errno));
    done = done && wasm_module_load(bytes, size, &wasm_large_limits, module,
                                    error) == WASM_OK;
    free(bytes);
    if (file != NULL) {
        (void)fclose(file);
    }
    return done;
}

/* Returns 0 for anything but a positive number. */
static uint32_t number_of(const char *text)
{
    char *end;
    const unsigned long number = strtoul(text, &end, 10);

    return *end == '\0' && number <= NUMBER_MAX ? (uint32_t)number : 0;
}

int main(int argc, char **argv)
{
    struct wasm_compiler_options options = {.unit_size = WASM_UNIT_SIZE,
                                            .cpu_seconds = UINT32_MAX,
                                            .wall_seconds = 4 * 3600,
                                            .may_run_unconfined = true,
                                            .sha256 = sha256_of,
                                            .progress = show_progress};

    if (argc < 5 || number_of(argv[3]) == 0 || number_of(argv[4]) == 0) {
        (void)fprintf(stderr, "usage: compile_runtimes FOLDER COMPILER JOBS "
                              "MIB MODULE...\n");
        return 2;
    }
    options.directory = argv[1];
    options.program = argv[2];
    options.jobs = number_of(argv[3]);
    options.memory_mib = number_of(argv[4]);
    for (int i = 5; i < argc; i++) {
        char name[WASM_LIBRARY_NAME_BYTES];
        struct wasm_module *module = NULL;
        struct wasm_error error;
        bool done;

        options.context = argv[i];
        done = load(argv[i], &module, &error) &&
               wasm_compile(&options, module, name, &error);
        wasm_module_free(module);
        if (!done) {
            (void)fprintf(stderr, "%s: %s\n", argv[i], error.text);
            return 1;
        }
        (void)printf("%s\n", name);
    }
    return fflush(stdout) == 0 ? 0 : 1;
}
