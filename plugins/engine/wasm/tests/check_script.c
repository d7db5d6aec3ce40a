/* SPDX-License-Identifier: Apache-2.0
 *
 * check_script.c - QuickJS and MicroPython without an SDK, on the worst code.
 *
 * With a folder as its argument, it compiles both runtimes there and compares
 * the two modes. That takes minutes: `make check-script-modes`.
 */
#include "mock.h"

#include "guest_script.h"
#include "support.h"
#include "unit/suite.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define GAS 100000000
#define COUNT(array) ((int)(sizeof(array) / sizeof(array)[0]))
#define VIEW(text) ((struct vt_view){(const uint8_t *)(text), strlen(text)})

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

enum language { JS, PY };

static const char *const runtime_files[] = {"javascript/quickjs.wasm",
                                            "python/micropython.wasm"};
/* Each puts one statement into the entry point. */
static const char *const frames[] = {
    "const end = (text) => vtRequest(1, text);\n"
    "globalThis.vtGeneral = [() => 'unsent', (text) => `raw ${text}`];\n"
    "const send = (...parts) => vtShortcut('3 0 0 [')(...parts);\n"
    "const echo = (answer, text) => {\n"
    "  const value = vtShortcut(`98 ${answer} 0 [${text},`)();\n"
    "  return `${typeof value} ${value};`; };\n"
    "globalThis.vtCall = (...input) => { if (vtRequest(0, '')) { %s } };",
    "import vt_request\n"
    "def end(text): vt_request(1, text)\n"
    "def vt_add(name, text): pass\n"
    "def vt_load(): pass\n"
    "def vt_call():\n if vt_request(0, ''):\n  %s"};

static struct mock mock;
static struct vt_code *runtimes[2];

static struct vt_vm_loaded load(struct vt_view code, struct vt_code *runtime,
                                struct vt_err *err)
{
    const struct vt_vm_program program = {.size = sizeof program,
                                          .is_runtime = runtime == NULL,
                                          .revision = 1,
                                          .gas = GAS,
                                          .code = code,
                                          .runtime = runtime};
    struct vt_vm_loaded loaded = {.size = sizeof loaded};

    *err = (struct vt_err){.size = sizeof *err};
    if (mock.table->load(mock.vm, &program, &loaded, err) != VT_OK) {
        test_die("load", err->text);
    }
    return loaded;
}

static struct vt_code *load_statement(enum language language,
                                      const char *statement)
{
    const char *hole = strstr(frames[language], "%s");
    char code[1024];
    struct vt_vm_loaded loaded;
    struct vt_err err;

    (void)snprintf(code, sizeof code, "%zu main\n%.*s%s%s\n",
                   strlen(frames[language]) - 2 + strlen(statement),
                   (int)(hole - frames[language]), frames[language], statement,
                   hole + 2);
    loaded = load(VIEW(code), runtimes[language], &err);
    ck_assert_msg(loaded.outcome == VT_OUT_DONE, "%s", err.text);
    return loaded.code;
}

static const struct {
    enum language language;
    uint32_t outcome;
    const char *output; /* a part of it */
    const char *statement;
} calls[] = {
    {JS, VT_OUT_DONE, "\xc3\xa9", "end(vtRequest(3, '\\u00e9'));"},
    {JS, VT_OUT_DONE, "!no", "end(vtRequest(99, 'no'));"},
    {JS, VT_OUT_DONE, "first", "try { end('first'); } finally { end('x'); }"},
    {JS, VT_OUT_DONE, "n=1", "globalThis.n ||= 0; end('n=' + ++n);"},
    {JS, VT_OUT_DONE, "0.", "end(`${Math.random()} ${Date.now()}`);"},
    {JS, VT_OUT_NO_GAS, "", "for (;;) try { for (;;); } catch {} finally {}"},
    {JS, VT_OUT_NO_GAS, "", "/(a+)+b/.test('a'.repeat(64));"},
    {JS, VT_OUT_NO_GAS, "", "for (const a = [];;) a.push({});"},
    {JS, VT_OUT_NO_GAS, "", "for (;;) vtRequest(3, 'again');"},
    {JS, VT_OUT_NO_GAS, "",
     "const f = () => { try { f(); } catch { f(); } }; f();"},
    {JS, VT_OUT_TRAP, "RangeError", "const f = () => 1 + f(); f();"},
    {JS, VT_OUT_TRAP, "stack", "JSON.parse('['.repeat(1e5));"},
    {JS, VT_OUT_TRAP, "stack", "eval('('.repeat(1e4));"},
    {JS, VT_OUT_TRAP, "out of memory", "new ArrayBuffer(1e9);"},
    {JS, VT_OUT_TRAP, "two arguments", "vtRequest(1);"},
    {JS, VT_OUT_TRAP, "an operation", "vtRequest(NaN, '');"},
    {JS, VT_OUT_TRAP, "to text", "vtRequest(1, Symbol());"},
    {JS, VT_OUT_TRAP, "stack",
     "const o = { toString: () => vtRequest(3, o) }; `${o}`;"},
    {JS, VT_OUT_DONE, "raw []", "end(send());"},
    {JS, VT_OUT_DONE, "raw [0,-2147483648,\"-7\",\"\",\"a b\"]",
     "end(send(0, 1 << 31, -7n, '', 'a b'));"},
    {JS, VT_OUT_DONE, "raw [\"-18446744073709551616\",\"xyzxyz\"]",
     "end(send(-(2n ** 64n), 'xyz'.repeat(2000).slice(3, 9)));"},
    {JS, VT_OUT_DONE, "all unsent",
     "const rest = ['\"', '\\\\', '\\n', '\\x7f', '\\xe9', '\\u20ac', 1.5, NaN,"
     " null, undefined, true, [], {}, Symbol(), 'a'.repeat(509), "
     "'\"'.padEnd(20), 10n ** 600n];"
     "if (rest.every((part) => send(part) === 'unsent')) end('all unsent');"},
    {JS, VT_OUT_DONE, "raw [\"aaa", "end(send('a'.repeat(508)).slice(0, 9));"},
    {JS, VT_OUT_DONE, "unsent", "end(send(...Array(300).fill(1)));"},
    {JS, VT_OUT_DONE, "raw ![1]", "end(vtShortcut('99 1 0 [')(1));"},
    {JS, VT_OUT_DONE, "undefined undefined;string a b;string raw \"\\n\";",
     "end(echo(0, 'null') + echo(1, '\"a b\"') + echo(1, '\"\\\\n\"'));"},
    {JS, VT_OUT_DONE, "string raw 1;string raw \"a\";string raw [\"a\"];",
     "end(echo(1, '1') + echo(0, '\"a\"') + echo(1, '[\"a\"]'));"},
    {JS, VT_OUT_DONE, "bigint 0;bigint -999999999999999999;bigint 4294967296;",
     "end(echo(2, '0') + echo(2, '\"-999999999999999999\"') +"
     " echo(2, '4294967296'));"},
    {JS, VT_OUT_DONE, "raw 9999999999999999999;string raw -;string raw 1.5;",
     "end(echo(2, '9'.repeat(19)) + echo(2, '-') + echo(2, '1.5'));"},
    {JS, VT_OUT_NO_GAS, "", "for (;;) send('again', {});"},
    {JS, VT_OUT_TRAP, "three numbers", "vtShortcut('3 0 [')();"},
    {JS, VT_OUT_TRAP, "one argument", "vtShortcut();"},
    {JS, VT_OUT_TRAP, "not a function", "vtShortcut('3 0 9 [')();"},
    {PY, VT_OUT_DONE, "\xc3\xa9", "end(vt_request(3, '\\u00e9'))"},
    {PY, VT_OUT_DONE, "!no", "end(vt_request(99, 'no'))"},
    {PY, VT_OUT_DONE, "first", "try: end('first')\n  finally: end('x')"},
    {PY, VT_OUT_DONE, "caught", "try: 1 // 0\n  except: end('caught')"},
    {PY, VT_OUT_DONE, "0.",
     "import random, time; end(str((random.random(), time.time(), id([]))))"},
    {PY, VT_OUT_NO_GAS, "",
     "while True:\n   try:\n    while True: pass\n   except: pass"},
    {PY, VT_OUT_NO_GAS, "", "import re; re.match('(a+)+b', 'a' * 64)"},
    {PY, VT_OUT_NO_GAS, "", "a = []\n  while True: a.append([a])"},
    {PY, VT_OUT_NO_GAS, "", "n = 9; n ** n ** n"},
    {PY, VT_OUT_NO_GAS, "", "import time; time.sleep(1)"},
    {PY, VT_OUT_TRAP, "RuntimeError", "f = lambda: 1 + f(); f()"},
    {PY, VT_OUT_TRAP, "RuntimeError", "a = []; a.append(a); repr(a)"},
    {PY, VT_OUT_TRAP, "MemoryError", "bytearray(10 ** 9)"},
    {PY, VT_OUT_TRAP, "OSError", "open('/etc/hostname')"},
    {PY, VT_OUT_TRAP, "an int and a str", "vt_request('', 1)"},
    {PY, VT_OUT_TRAP, "cannot use JavaScript", "vt_request()"},
};

START_TEST(a_call_ends_the_same_way_every_time)
{
    struct vt_code *code =
        load_statement(calls[_i].language, calls[_i].statement);
    struct mock_call a = mock_execute(&mock, code, "go", GAS, VT_VM_INTERPRET);
    struct mock_call b;

    ck_assert_msg(a.outcome == calls[_i].outcome &&
                      strstr(a.output, calls[_i].output) != NULL,
                  "%s: outcome %u, %s", calls[_i].statement, a.outcome,
                  a.output);
    if (mock.folder != NULL) {
        mock_await_native(&mock, code);
    }
    b = mock_execute(&mock, code, "go", GAS, 0);
    ck_assert_uint_eq(a.outcome, b.outcome);
    ck_assert_str_eq(a.output, b.output);
    ck_assert_int_eq(a.gas_used, b.gas_used);
    mock.table->release(mock.vm, code);
}
END_TEST

/* The arguments of vtCall are either the whole input or nothing. */
START_TEST(damaged_inputs_are_passed_whole_or_not_at_all)
{
    static const char good[] = "[\"ab\",\"\",\"c d\"]";
    static const char alphabet[] = "[]\",\\a \n\xe9";
    struct vt_code *code =
        load_statement(JS, "end(input.length ? JSON.stringify(input) : '');");
    uint32_t seed = 1;
    int passed = 0;
    struct mock_call call;

    call = mock_execute(&mock, code, good, GAS, 0);
    ck_assert_str_eq(call.output, good);
    call = mock_execute(&mock, code, "[\"\",\"\",\"\",\"\",\"\",\"\"]", GAS, 0);
    ck_assert_str_eq(call.output, "");
    for (int round = 0; round < 1000; round++) {
        char input[sizeof good];

        memcpy(input, good, sizeof good);
        for (int edit = 0; edit <= round % 2; edit++) {
            seed = seed * 1664525 + 1013904223;
            input[(seed >> 8) % (sizeof good - 1)] =
                alphabet[(seed >> 20) % sizeof alphabet];
        }
        call = mock_execute(&mock, code, input, GAS, 0);
        ck_assert_uint_eq(call.outcome, VT_OUT_DONE);
        if (input[0] != '\0' && call.output[0] != '\0') {
            ck_assert_str_eq(call.output, input);
            passed++;
        }
    }
    ck_assert(passed > 100 && passed < 500);
    mock.table->release(mock.vm, code);
}
END_TEST

static const struct {
    enum language language;
    uint32_t outcome;
    const char *reason;
    const char *code;
} refusals[] = {
    {JS, VT_OUT_TRAP, "file 1 of the code does not start with its size", ""},
    {JS, VT_OUT_TRAP, "does not start with its size", "01 a\n;\n"},
    {JS, VT_OUT_TRAP, "does not start with its size", "12345678 a\n;\n"},
    {JS, VT_OUT_TRAP, "needs a name", "1 a b\n;\n"},
    {JS, VT_OUT_TRAP, "does not have the size", "2 a\n;\n"},
    {JS, VT_OUT_TRAP, "file 2 of the code", "1 a\n;\n\n"},
    {JS, VT_OUT_TRAP, "SyntaxError", "1 a\n(\n"},
    {JS, VT_OUT_TRAP, "could not load module", "11 a\nimport 'os'\n"},
    {JS, VT_OUT_TRAP, "never ends", "27 a\nawait new Promise(() => {})\n"},
    {JS, VT_OUT_TRAP, "while it is loaded", "16 a\nvtRequest(0, '')\n"},
    {JS, VT_OUT_NO_GAS, "", "8 a\nfor(;;);\n"},
    {PY, VT_OUT_TRAP, "does not have the size", "9 a\npass\n"},
    {PY, VT_OUT_TRAP, "SyntaxError", "1 a\n(\n"},
    {PY, VT_OUT_TRAP, "no attribute 'vt_call'", "4 a\npass\n"},
    {PY, VT_OUT_NO_GAS, "", "12 a\nwhile 1:pass\n"},
};

START_TEST(a_refusal_names_its_cause)
{
    struct vt_err err;
    struct vt_vm_loaded loaded =
        load(VIEW(refusals[_i].code), runtimes[refusals[_i].language], &err);

    ck_assert_msg(loaded.outcome == refusals[_i].outcome &&
                      strstr(err.text, refusals[_i].reason) != NULL,
                  "%s: outcome %u, %s", refusals[_i].code, loaded.outcome,
                  err.text);
}
END_TEST

START_TEST(the_number_of_files_is_limited)
{
    static const char file[] = "0 a\n\n";
    enum { SIZE = sizeof file - 1 };
    uint8_t code[(SCRIPT_FILES_MAX + 1) * SIZE];
    struct vt_view list = {code, sizeof code};
    struct vt_vm_loaded loaded;
    struct vt_err err;

    for (size_t at = 0; at < sizeof code; at += SIZE) {
        memcpy(code + at, file, SIZE);
    }
    ck_assert_uint_eq(load(list, runtimes[JS], &err).outcome, VT_OUT_TRAP);
    ck_assert_str_eq(err.text, "source file 257 of the code is one too many");
    list.len -= SIZE;
    loaded = load(list, runtimes[JS], &err);
    ck_assert_uint_eq(loaded.outcome, VT_OUT_DONE);
    mock.table->release(mock.vm, loaded.code);
}
END_TEST

START_TEST(damaged_lists_are_refused_or_canonical)
{
    static const char good[] = "3 a.js\n1\n2\n0 b/c\n\n10 d\n0123456789\n";
    static const char alphabet[] = "0129 \n/a\r\xff";
    uint32_t seed = 1;
    int accepted = 0;

    for (int round = 0; round < 20000; round++) {
        size_t size = 1 + (size_t)round % (sizeof good - 1);
        uint8_t *bytes =
            malloc(size); /* exact, so that sanitizers see its end */
        struct vt_view code = {bytes, size};
        struct script_file file;

        memcpy(bytes, good, size);
        for (int edit = 0; edit < round % 3; edit++) {
            seed = seed * 1664525 + 1013904223;
            bytes[(seed >> 8) % size] =
                (uint8_t)alphabet[(seed >> 20) % sizeof alphabet];
        }
        LLVMFuzzerTestOneInput(bytes, size);
        accepted += script_next_file(&code, &file) == NULL;
        free(bytes);
    }
    ck_assert(accepted > 5000 && accepted < 15000);
}
END_TEST

/* `make runtimes` puts them into the build tree; a tarball has its own. */
static struct vt_code *load_runtime(const char *file)
{
    static const char *const roots[] = {"VT_TEST_BUILD_DIR", "VT_TEST_SRC_DIR"};

    for (int i = 0; i < COUNT(roots); i++) {
        const char *root = getenv(roots[i]);
        char path[4096];
        struct vt_vm_loaded loaded;
        struct vt_err err;
        uint8_t *bytes;
        size_t size;

        (void)snprintf(path, sizeof path, "%s/abi/contract/%s",
                       root ? root : ".", file);
        if (access(path, R_OK) == 0) {
            bytes = test_read_file(path, &size);
            loaded = load((struct vt_view){bytes, size}, NULL, &err);
            free(bytes);
            if (loaded.code == NULL) {
                test_die(path, err.text);
            }
            return loaded.code;
        }
    }
    printf("skipped: %s is missing; run `make runtimes`\n", file);
    exit(77);
}

static void open_runtimes(void)
{
    mock_open(&mock);
    runtimes[JS] = load_runtime(runtime_files[JS]);
    runtimes[PY] = load_runtime(runtime_files[PY]);
}

int main(int argc, char **argv)
{
    Suite *suite;
    TCase *tcase;
    int status;

    mock.folder = argc > 1 ? argv[1] : NULL;
    /* The compiler's thread would not survive a fork. */
    (void)setenv("CK_FORK", "no", 1);
    open_runtimes();
    suite = suite_create("scripts");
    tcase = tcase_create("mock host");
    tcase_add_loop_test(tcase, a_call_ends_the_same_way_every_time, 0,
                        COUNT(calls));
    tcase_add_loop_test(tcase, a_refusal_names_its_cause, 0, COUNT(refusals));
    tcase_add_test(tcase, damaged_inputs_are_passed_whole_or_not_at_all);
    tcase_add_test(tcase, the_number_of_files_is_limited);
    tcase_add_test(tcase, damaged_lists_are_refused_or_canonical);
    suite_add_tcase(suite, tcase);
    status = vt_suite_run(suite);
    mock.table->release(mock.vm, runtimes[JS]);
    mock.table->release(mock.vm, runtimes[PY]);
    mock_close(&mock);
    return status;
}
