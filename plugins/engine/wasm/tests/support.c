/* SPDX-License-Identifier: Apache-2.0
 *
 * support.c - a compiler, files and the assembler for tests.
 */
#include "support.h"

#include <dlfcn.h>
#include <errno.h>
#include <ftw.h>
#include <spawn.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

void test_die(const char *what, const char *why)
{
    (void)fprintf(stderr, "%s: %s\n", what, why);
    exit(EXIT_FAILURE);
}

void test_digest(const void *bytes, size_t size, uint8_t digest[32])
{
    uint64_t hash = 0xcbf29ce484222325u;

    for (size_t i = 0; i < size; i++) {
        hash = (hash ^ ((const uint8_t *)bytes)[i]) * 0x100000001b3u;
    }
    memset(digest, 0, 32);
    memcpy(digest, &hash, sizeof hash);
}

static void *open_library(void *context, const char *path)
{
    (void)context;
    return dlopen(path, RTLD_NOW | RTLD_LOCAL);
}

static void print_problem(void *context, const char *module,
                          const char *problem)
{
    (void)context;
    (void)fprintf(stderr, "%s: %s\n", module, problem);
}

struct wasm_compiler_options test_compiler_options(const char *directory)
{
    const char *program = getenv("WASM_CC");
    const char *size = getenv("WASM_UNIT_SIZE");

    return (struct wasm_compiler_options){
        .program = program ? program : "cc",
        .directory = directory,
        .cache_bytes = 256u << 20,
        .queue_length = 4,
        .unit_size = size ? (uint32_t)strtoul(size, NULL, 10) : WASM_UNIT_SIZE,
        .may_run_unconfined = true,
        .cpu_seconds = 3600,
        .wall_seconds = 1800,
        .memory_mib = 4096,
        .sha256 = test_digest,
        .open = open_library,
        .symbol = dlsym,
        .close = dlclose,
        .report = print_problem};
}

struct wasm_compiler *test_compiler(const struct wasm_compiler_options *options)
{
    struct wasm_error error;
    struct wasm_compiler *compiler = wasm_compiler_new(options, &error);

    if (compiler == NULL) {
        test_die("compiler", error.text);
    }
    return compiler;
}

void test_compile(struct wasm_compiler *compiler, struct wasm_module *module)
{
    wasm_compiler_submit(compiler, module);
    wasm_compiler_wait(compiler);
    if (!wasm_module_is_native(module)) {
        test_die("compiler", "a module was not compiled");
    }
}

double test_cpu_seconds(void)
{
    struct timespec now;

    clock_gettime(CLOCK_THREAD_CPUTIME_ID, &now);
    return (double)now.tv_sec + (double)now.tv_nsec / 1e9;
}

uint8_t *test_read_file(const char *path, size_t *size)
{
    FILE *file = fopen(path, "rb");
    struct stat status;
    uint8_t *bytes;

    if (file == NULL || fstat(fileno(file), &status) != 0) {
        test_die(path, strerror(errno));
    }
    *size = (size_t)status.st_size;
    bytes = calloc(*size + 1, 1);
    if (bytes == NULL || fread(bytes, 1, *size, file) != *size) {
        test_die(path, "cannot be read");
    }
    (void)fclose(file);
    return bytes;
}

char *test_folder_new(void)
{
    const char *parent = getenv("TMPDIR");
    char *folder;

    if (asprintf(&folder, "%s/vt-wasm-XXXXXX", parent ? parent : "/tmp") < 0 ||
        mkdtemp(folder) == NULL) {
        test_die("a temporary folder", strerror(errno));
    }
    return folder;
}

static int remove_entry(const char *path, const struct stat *status, int kind,
                        struct FTW *place)
{
    (void)status;
    (void)kind;
    (void)place;
    return remove(path);
}

void test_folder_free(char *folder)
{
    if (nftw(folder, remove_entry, 8, FTW_DEPTH | FTW_PHYS) != 0) {
        test_die(folder, strerror(errno));
    }
    free(folder);
}

static bool run_program(char *const arguments[])
{
    int status = -1;
    pid_t pid;

    return posix_spawnp(&pid, arguments[0], NULL, NULL, arguments, environ) ==
               0 &&
           waitpid(pid, &status, 0) == pid && status == 0;
}

void test_need(const char *program)
{
    char name[64];
    char option[] = "--version";

    (void)snprintf(name, sizeof name, "%s", program);
    if (!run_program((char *[]){name, option, NULL})) {
        printf("no %s: skipped\n", program);
        exit(77);
    }
}

uint8_t *test_assemble(const char *text, size_t *size)
{
    char *folder = test_folder_new();
    char program[] = "wat2wasm";
    char option[] = "-o";
    char path[4096];
    FILE *file;
    uint8_t *bytes;

    (void)snprintf(path, sizeof path, "%s/module", folder);
    file = fopen(path, "w");
    if (file == NULL || fputs(text, file) < 0 || fclose(file) != 0) {
        test_die(path, strerror(errno));
    }
    if (!run_program((char *[]){program, path, option, path, NULL})) {
        test_die(program, "the text was not assembled");
    }
    bytes = test_read_file(path, size);
    test_folder_free(folder);
    return bytes;
}

struct wasm_module *test_load(const uint8_t *bytes, size_t size,
                              const struct wasm_limits *limits)
{
    struct wasm_module *module;
    struct wasm_error error;

    if (wasm_module_load(bytes, size, limits, &module, &error) != WASM_OK) {
        test_die("module", error.text);
    }
    return module;
}
