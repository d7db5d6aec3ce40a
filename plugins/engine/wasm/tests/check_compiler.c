/* SPDX-License-Identifier: Apache-2.0
 *
 * check_compiler.c - the cache, the sandbox, translation units, and compilers
 * that are missing, too slow or killed.
 */
#include "runtime.h"

#include "sandbox.h"
#include "support.h"
#include "unit/suite.h"

#include <errno.h>
#include <fcntl.h>
#include <glob.h>
#include <inttypes.h>
#include <netinet/in.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

static char *folder;
static struct wasm_compiler_options options;
static char problem[256];
static char script_path[256];
static const char *real_compiler;
static unsigned reports;
static struct wasm_progress begun;
static struct wasm_progress ended;

static void remember(void *context, const char *module, const char *text)
{
    (void)context;
    (void)module;
    (void)snprintf(problem, sizeof problem, "%s", text);
    reports++;
}

static void follow(void *context, const struct wasm_progress *progress)
{
    (void)context;
    *(progress->stage == WASM_BEGUN ? &begun : &ended) = *progress;
}

static void set_up(void)
{
    folder = test_folder_new();
    options = test_compiler_options(folder);
    options.report = remember;
    options.progress = follow;
    options.may_run_unconfined = false;
    real_compiler = options.program;
    reports = 0;
}

static void tear_down(void)
{
    test_folder_free(folder);
}

/* Makes a shell script the compiler. If it ends, the real one runs. */
static void use_script(const char *body)
{
    FILE *file;

    (void)snprintf(script_path, sizeof script_path, "%s/compiler", folder);
    file = fopen(script_path, "w");
    ck_assert_int_gt(
        fprintf(file, "#!/bin/sh\n%s\nexec %s \"$@\"\n", body, real_compiler),
        0);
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
    ck_assert_uint_eq(find("build-*", false), 0);

    options.wall_seconds = 0;
    use_script("sleep 1000");
    ck_assert(!compile_and_call(1));
    ck_assert_ptr_nonnull(strstr(problem, "stopped before it finished"));
}
END_TEST

/* Each line tries something on this test's own files, process and socket. */
START_TEST(a_compiler_is_confined)
{
    struct sockaddr_in own = {.sin_family = AF_INET,
                              .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    socklen_t size = sizeof own;
    const int listener = socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    char script[1024];

    ck_assert_int_eq(bind(listener, (struct sockaddr *)&own, size), 0);
    ck_assert_int_eq(getsockname(listener, (struct sockaddr *)&own, &size), 0);
    (void)snprintf(
        script, sizeof script,
        "exec 2>/dev/null; echo 1 >own && echo writes its own\n"
        "kill -s 0 %ld && echo signals\n"
        "chmod 700 ../compiler && echo changes modes\n"
        "bash -c ': >/dev/udp/127.0.0.1/%d' && echo connects\n"
        "%s exit 1",
        (long)getpid(), ntohs(own.sin_port),
        wasm_compiler_can_hide_files()
            ? "echo 1 >../other && echo writes; ls .. && echo lists\n"
              "for file in ../*.so; do head -c 0 $file && echo reads; done\n"
            : "");
    ck_assert(compile_and_call(1));
    use_script(script);
    ck_assert(!compile_and_call(2));
    ck_assert_str_eq(strstr(problem, "failed: "), "failed: writes its own ");
    ck_assert_int_eq(close(listener), 0);
}
END_TEST

static bool is_refused(int result)
{
    return result == -1 && errno == EPERM;
}

/* Each call names only this process, and would succeed outside the sandbox.
 * Returns a bit for each one that has the wrong result. */
static int try_groups_and_owners(void)
{
    const pid_t self = getpid();
    const struct f_owner_ex owner = {F_OWNER_PID, self};
    const int own = socket(AF_UNIX, SOCK_DGRAM, 0);

    if (own < 0 || wasm_sandbox_calls() != 0 || setpgid(0, 0) != 0 ||
        fcntl(own, F_SETFD, FD_CLOEXEC) != 0) {
        return 1;
    }
    return !is_refused(setpgid(0, self)) << 1 |
           !is_refused(setpgid(self, 0)) << 2 |
           !is_refused(fcntl(own, F_SETOWN, self)) << 3 |
           !is_refused(fcntl(own, F_SETOWN_EX, &owner)) << 4 |
           !is_refused(ioctl(own, FIOSETOWN, &self)) << 5 |
           !is_refused(ioctl(own, SIOCSPGRP, &self)) << 6;
}

START_TEST(a_compiler_can_neither_join_a_group_nor_direct_signals)
{
    const pid_t child = fork();
    int status;

    if (child == 0) {
        _exit(try_groups_and_owners());
    }
    ck_assert_int_eq(waitpid(child, &status, 0), child);
    ck_assert_int_eq(status, 0);
}
END_TEST

START_TEST(a_module_that_has_failed_is_not_tried_again)
{
    struct wasm_compiler *compiler;

    use_script("exit 1");
    compiler = test_compiler(&options);
    for (int i = 0; i < 3; i++) {
        struct wasm_module *module = module_of(i < 2 ? 1 : 2);

        ck_assert(wasm_compiler_submit(compiler, module));
        wasm_module_free(module);
    }
    wasm_compiler_wait(compiler);
    wasm_compiler_free(compiler);
    ck_assert_uint_eq(reports, 2);
}
END_TEST

/* With units of 80 instructions, $large has one of its own, $huge is oversized,
 * and $short is copied. Calls go both ways between the modes. */
static struct wasm_module *mixed_module(void)
{
    static const char step[] =
        "(local.set 0 (i32.rotl (i32.mul (local.get 0) (local.get 0))"
        " (i32.load (i32.and (local.get 0) (i32.const 65532)))))"
        "(i32.store (i32.const 8) (local.tee 0 (call $short (local.get 0))))";
    char *text = NULL;
    size_t size;
    FILE *out = open_memstream(&text, &size);
    uint8_t *bytes;
    struct wasm_module *module;

    (void)fputs("(module (memory 1) (table funcref (elem $huge $large))"
                "(func $short (param i32) (result i32)"
                " (i32.add (local.get 0) (i32.const 7)))"
                "(func (export \"f\") (param i32) (result i32 i32)"
                " (call $large (call_indirect (param i32) (result i32 i32)"
                "  (i32.const 3) (local.get 0)) (i32.xor)))",
                out);
    for (int i = 0; i < 2; i++) {
        (void)fprintf(out, "(func %s (param i32) (result i32 i32)",
                      i == 0 ? "$large" : "$huge");
        for (int j = 0; j < (i == 0 ? 5 : 100); j++) {
            (void)fputs(step, out);
        }
        (void)fputs("(local.get 0) (i32.const 5))", out);
    }
    (void)fputs(")", out);
    ck_assert_int_eq(fclose(out), 0);
    bytes = test_assemble(text, &size);
    module = test_load(bytes, size, &wasm_default_limits);
    options.unit_size = 80;
    free(bytes);
    free(text);
    return module;
}

/* Returns the status, the results and the gas that is left, as text. */
static void transcribe(struct wasm_module *module, bool interprets,
                       uint64_t element, uint64_t gas, char text[static 96])
{
    struct wasm_thread *thread = wasm_thread_new(&wasm_default_limits, NULL);
    uint64_t values[2] = {element, 0};
    struct wasm_instance *instance;
    struct wasm_error error;
    enum wasm_status status;

    ck_assert_int_eq(wasm_instance_new(module, NULL, &instance, &error),
                     WASM_OK);
    wasm_gas_set(thread, 1000000);
    ck_assert_int_eq(wasm_instance_start(thread, instance), WASM_OK);
    wasm_thread_interpret(thread, interprets);
    wasm_gas_set(thread, gas);
    status = wasm_call(
        thread, wasm_instance_function(instance, wasm_name_of("f"), NULL),
        values);
    ck_assert(gas < 1000000 || (status == WASM_OK) == (element < 2));
    (void)snprintf(text, 96, "%d %" PRIu64 " %" PRIu64 " %" PRIu64, (int)status,
                   values[0], values[1], wasm_gas_left(thread));
    wasm_instance_free(instance);
    wasm_thread_free(thread);
}

static void assert_modes_agree(struct wasm_module *module)
{
    ck_assert_msg(wasm_module_is_native(module), "%s", problem);
    for (uint64_t element = 0; element < 3; element++) {
        for (uint64_t gas = 1; gas < 4000000; gas *= 2) {
            char interpreted[96];
            char native[96];

            transcribe(module, true, element, gas, interpreted);
            transcribe(module, false, element, gas, native);
            ck_assert_str_eq(native, interpreted);
        }
    }
}

START_TEST(a_killed_compilation_resumes_when_the_module_is_loaded)
{
    struct wasm_module *module = mixed_module();
    struct wasm_compiler *compiler;

    use_script("case $* in *1.c*) kill -s KILL 0; esac");
    compiler = test_compiler(&options);
    ck_assert(!wasm_compiler_find(compiler, module));
    ck_assert(wasm_compiler_submit(compiler, module));
    wasm_compiler_wait(compiler);
    wasm_compiler_free(compiler);
    ck_assert(!wasm_module_is_native(module));
    ck_assert_uint_eq(ended.units_done, 1);
    wasm_module_free(module);

    module = mixed_module();
    use_script("case $* in *0.c*) exit 1; esac");
    compiler = test_compiler(&options);
    ck_assert(!wasm_compiler_find(compiler, module));
    wasm_compiler_wait(compiler);
    ck_assert_uint_eq(begun.units_done, 1);
    ck_assert_uint_eq(ended.units_done, 3);
    ck_assert_uint_eq(ended.interpreted, 1);
    ck_assert_uint_eq(find("build-*", false), 0);
    assert_modes_agree(module);
    wasm_module_free(module);

    module = mixed_module();
    ck_assert(wasm_compiler_find(compiler, module));
    wasm_compiler_free(compiler);
    wasm_module_free(module);
}
END_TEST

START_TEST(a_function_that_the_compiler_refuses_stays_interpreted)
{
    struct wasm_module *module = mixed_module();
    char name[WASM_LIBRARY_NAME_BYTES];
    struct wasm_compiler *compiler;
    struct wasm_error error;

    use_script("case $* in *0.c*) ! grep -q '^LOAD(' 0.c || exit 1; esac");
    options.jobs = 2;
    ck_assert_msg(wasm_compile(&options, module, name, &error), "%s",
                  error.text);
    ck_assert_uint_eq(ended.interpreted, 2);
    ck_assert_uint_eq(find(name, false), 1);
    options.program = NULL;
    compiler = test_compiler(&options);
    ck_assert(wasm_compiler_find(compiler, module));
    wasm_compiler_free(compiler);
    assert_modes_agree(module);
    wasm_module_free(module);
}
END_TEST

START_TEST(the_queue_is_bounded_and_can_be_abandoned)
{
    struct wasm_module *first = module_of(1);
    struct wasm_module *second = module_of(2);
    struct wasm_compiler *compiler;

    options.queue_length = 1;
    use_script("touch started; sleep 1000");
    compiler = test_compiler(&options);
    ck_assert(wasm_compiler_submit(compiler, first));
    ck_assert(wasm_compiler_submit(compiler, first));
    ck_assert(!wasm_compiler_submit(compiler, second));
    wasm_module_free(first);
    wasm_module_free(second);
    while (find("*/started", false) == 0) {
        usleep(1000);
    }
    wasm_compiler_free(compiler);
    ck_assert_uint_eq(find("*.so", false), 0);
}
END_TEST

/* The compiler's child holds a lock, which ends when it is gone. */
START_TEST(the_compiler_and_its_children_end_with_a_killed_node)
{
    char pattern[256];
    glob_t found = {0};
    pid_t node;
    int held;

    use_script("exec 4>lock; flock 4; mv lock held; sleep 1000");
    node = fork();
    ck_assert_int_ge(node, 0);
    if (node == 0) {
        (void)compile_and_call(1);
        _exit(1);
    }
    (void)snprintf(pattern, sizeof pattern, "%s/*/held", folder);
    while (glob(pattern, 0, NULL, &found) != 0) {
        usleep(1000);
    }
    held = open(found.gl_pathv[0], O_RDONLY | O_CLOEXEC);
    globfree(&found);
    ck_assert_int_ne(flock(held, LOCK_EX | LOCK_NB), 0);
    ck_assert_int_eq(kill(node, SIGKILL), 0);
    ck_assert_int_eq(waitpid(node, NULL, 0), node);
    ck_assert_int_eq(flock(held, LOCK_EX), 0);
    ck_assert_int_eq(close(held), 0);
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
    tcase_add_test(tcase, a_compiler_is_confined);
    tcase_add_test(tcase,
                   a_compiler_can_neither_join_a_group_nor_direct_signals);
    tcase_add_test(tcase, a_module_that_has_failed_is_not_tried_again);
    tcase_add_test(tcase,
                   a_killed_compilation_resumes_when_the_module_is_loaded);
    tcase_add_test(tcase,
                   a_function_that_the_compiler_refuses_stays_interpreted);
    tcase_add_test(tcase, the_queue_is_bounded_and_can_be_abandoned);
    tcase_add_test(tcase, the_compiler_and_its_children_end_with_a_killed_node);
    tcase_add_test(tcase, a_cache_that_others_can_write_to_is_refused);
    suite_add_tcase(suite, tcase);
    return vt_suite_run(suite);
}
