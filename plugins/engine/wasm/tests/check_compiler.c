/* SPDX-License-Identifier: Apache-2.0
 *
 * check_compiler.c - the cache, and compilers that are missing or too slow.
 */
#include "runtime.h"

#include "support.h"
#include "unit/suite.h"

#include <fcntl.h>
#include <glob.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

static char *folder;
static struct wasm_compiler_options options;
static char problem[256];
static char script_path[256];

static void remember(void *context, const char *text)
{
    (void)context;
    (void)snprintf(problem, sizeof problem, "%s", text);
}

static void set_up(void)
{
    folder = test_folder_new();
    options = test_compiler_options(folder);
    options.report = remember;
}

static void tear_down(void)
{
    test_folder_free(folder);
}

/* Makes a shell script the compiler. */
static void use_script(const char *body)
{
    FILE *file;

    (void)snprintf(script_path, sizeof script_path, "%s/compiler", folder);
    file = fopen(script_path, "w");
    ck_assert_int_gt(fprintf(file, "#!/bin/sh\n%s\n", body), 0);
    ck_assert_int_eq(fclose(file), 0);
    ck_assert_int_eq(chmod(script_path, 0700), 0);
    options.program = script_path;
}

/* A module whose export "f" returns a number below 64. */
static struct wasm_module *module_of(uint8_t number)
{
    uint8_t bytes[] = "\0asm\1\0\0\0\1\5\1\x60\0\1\x7f\3\2\1\0\7\5\1\1f\0\0"
                      "\x0a\6\1\4\0\x41?\x0b";

    bytes[sizeof bytes - 3] = number;
    return test_load(bytes, sizeof bytes - 1, &wasm_default_limits);
}

/* Submits a module, checks that it works, and returns whether it is native. */
static bool compile_and_call(uint8_t number)
{
    struct wasm_compiler *compiler = test_compiler(&options);
    struct wasm_module *module = module_of(number);
    struct wasm_thread *thread = wasm_thread_new(&wasm_default_limits, NULL);
    struct wasm_instance *instance;
    struct wasm_error error;
    uint64_t value = 0;
    bool native;

    problem[0] = '\0';
    ck_assert(wasm_compiler_submit(compiler, module));
    ck_assert_int_eq(wasm_instance_new(module, NULL, &instance, &error),
                     WASM_OK);
    wasm_compiler_wait(compiler);
    wasm_compiler_free(compiler);
    native = wasm_module_is_native(module);
    wasm_module_free(module);
    wasm_gas_set(thread, 1);
    ck_assert_int_eq(
        wasm_call(thread,
                  wasm_instance_function(instance, wasm_name_of("f"), ":i"),
                  &value),
        WASM_OK);
    ck_assert_uint_eq(value, number);
    ck_assert_int_eq(native, problem[0] == '\0');
    wasm_instance_free(instance);
    wasm_thread_free(thread);
    return native;
}

/* Counts the files that match, and empties them if asked to. */
static size_t find(const char *name, bool empty)
{
    char pattern[256];
    glob_t found = {0};
    size_t count;

    (void)snprintf(pattern, sizeof pattern, "%s/%s", folder, name);
    count = glob(pattern, 0, NULL, &found) == 0 ? found.gl_pathc : 0;
    for (size_t i = 0; empty && i < count; i++) {
        ck_assert_int_eq(truncate(found.gl_pathv[i], 0), 0);
    }
    globfree(&found);
    return count;
}

START_TEST(the_cache_is_used_repaired_and_bounded)
{
    const char *program = options.program;

    ck_assert(compile_and_call(1));
    options.program = "no-such-compiler";
    ck_assert(compile_and_call(1));
    ck_assert(!compile_and_call(2));
    ck_assert_ptr_nonnull(strstr(problem, "no-such-compiler"));

    options.program = program;
    ck_assert_uint_eq(find("*.so", true), 1);
    ck_assert(compile_and_call(1));
    options.cache_bytes = 1;
    ck_assert(compile_and_call(2));
    ck_assert_uint_eq(find("*", false), 1);
}
END_TEST

START_TEST(a_compiler_runs_under_its_limits)
{
    options.cpu_seconds = 7;
    options.memory_mib = 100;
    use_script("echo $(ulimit -t) $(ulimit -v); exit 1");
    ck_assert(!compile_and_call(1));
    ck_assert_ptr_nonnull(strstr(problem, "failed: 7 102400"));

    options.wall_seconds = 0;
    use_script("sleep 1000");
    ck_assert(!compile_and_call(1));
    ck_assert_ptr_nonnull(strstr(problem, "stopped before it finished"));
    ck_assert_uint_eq(find("build-*", false), 0);
}
END_TEST

START_TEST(the_queue_is_bounded_and_can_be_abandoned)
{
    struct wasm_module *first = module_of(1);
    struct wasm_module *second = module_of(2);
    struct wasm_compiler *compiler;

    options.queue_length = 1;
    use_script("touch ../started; sleep 1000");
    compiler = test_compiler(&options);
    ck_assert(wasm_compiler_submit(compiler, first));
    ck_assert(wasm_compiler_submit(compiler, first));
    ck_assert(!wasm_compiler_submit(compiler, second));
    wasm_module_free(first);
    wasm_module_free(second);
    while (find("started", false) == 0) {
        usleep(1000);
    }
    wasm_compiler_free(compiler);
    ck_assert_uint_eq(find("build-*", false), 0);
}
END_TEST

/* The compiler's child holds a named pipe open, which ends when it is gone. */
START_TEST(the_compiler_and_its_children_end_with_a_killed_node)
{
    char path[256];
    char byte;
    pid_t node;
    int alive;

    (void)snprintf(path, sizeof path, "%s/alive", folder);
    ck_assert_int_eq(mkfifo(path, 0600), 0);
    use_script("case $* in *probe.o*) exit 1;; esac; sleep 100 >../alive; :");
    node = fork();
    ck_assert_int_ge(node, 0);
    if (node == 0) {
        (void)compile_and_call(1);
        _exit(1);
    }
    alive = open(path, O_RDONLY | O_CLOEXEC);
    ck_assert_int_ge(alive, 0);
    ck_assert_int_eq(kill(node, SIGKILL), 0);
    ck_assert_int_eq(waitpid(node, NULL, 0), node);
    ck_assert_int_eq(poll(&(struct pollfd){alive, POLLIN, 0}, 1, 30000), 1);
    ck_assert_int_eq(read(alive, &byte, 1), 0);
    ck_assert_int_eq(close(alive), 0);
}
END_TEST

START_TEST(a_cache_that_others_can_write_to_is_refused)
{
    struct wasm_error error;

    ck_assert_int_eq(chmod(folder, 0770), 0);
    ck_assert_ptr_null(wasm_compiler_new(&options, &error));
    ck_assert_ptr_nonnull(strstr(error.text, "only this user can write to"));
}
END_TEST

int main(void)
{
    Suite *suite = suite_create("wasm compiler");
    TCase *tcase = tcase_create("compiler");

    tcase_set_timeout(tcase, 60);
    tcase_add_checked_fixture(tcase, set_up, tear_down);
    tcase_add_test(tcase, the_cache_is_used_repaired_and_bounded);
    tcase_add_test(tcase, a_compiler_runs_under_its_limits);
    tcase_add_test(tcase, the_queue_is_bounded_and_can_be_abandoned);
    tcase_add_test(tcase, the_compiler_and_its_children_end_with_a_killed_node);
    tcase_add_test(tcase, a_cache_that_others_can_write_to_is_refused);
    suite_add_tcase(suite, tcase);
    return vt_suite_run(suite);
}
