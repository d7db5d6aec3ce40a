/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_test.c - contract test: finds the test files, runs them and reports.
 */
#include "base/text.h"
#include "cli/term.h"
#include "modules/contracts/cli/commands.h"
#include "modules/contracts/cli/sdk.h"
#include "modules/contracts/cli/steps.h"

#include <inttypes.h>
#include <string.h>

#define MEMORY_MAX (256u << 20)

struct file {
    struct file *next;
    struct vt_step *steps;
    char path[PATH_MAX];
};

struct suite {
    struct vt_cli *cli;
    struct vt_arena arena;
    struct file *files, **last;
    const char *folder; /* that is being listed */
    int code;           /* of the listing */
    struct vt_tester tester;
    struct vt_json_maker report;
    unsigned passed, failed;
    struct vt_buf warnings; /* that were shown, one on each line */
};

/* ---- files --------------------------------------------------------------- */

static int add_file(struct suite *s, const char *path)
{
    struct file *file = vt_arena_alloc(&s->arena, sizeof *file);
    SCOPED_BUF text = VT_BUF_INIT(VT_SCRIPT_MAX);
    struct vt_err err = VT_ERR_INIT;
    int code = 0;

    if (file == NULL) {
        code = vt_cli_no_memory(s->cli);
    } else if (vt_text_read(path, 0, &text, &err) != VT_OK) {
        code = vt_cli_bad_input(s->cli, "%s", err.text);
    } else if (vt_script_parse(path, vt_buf_view(&text), &s->arena,
                               &file->steps, &err) != VT_OK) {
        code = vt_cli_fail_err(s->cli, &err);
    } else if (file->steps == NULL) {
        code = vt_cli_bad_input(s->cli, "%s: has no steps", path);
    } else {
        (void)snprintf(file->path, sizeof file->path, "%s", path);
        *s->last = file;
        s->last = &file->next;
    }
    return code;
}

static void add_listed(void *ctx, const char *stem)
{
    struct suite *s = ctx;
    char name[NAME_MAX + 8];
    char path[PATH_MAX];

    (void)snprintf(name, sizeof name, "%s.test", stem);
    if (s->code == 0 && stem[0] != '.') {
        s->code = vt_sdk_path(s->cli, path, s->folder, name);
        s->code = s->code != 0 ? s->code : add_file(s, path);
    }
}

static int find_files(struct suite *s, const char *dir)
{
    char below[PATH_MAX];
    const char *const folders[] = {dir, below};

    for (size_t i = 1; i < s->cli->arg_count && s->code == 0; i++) {
        s->code = add_file(s, vt_cli_arg(s->cli, i));
    }
    if (s->cli->arg_count > 1) {
        return s->code;
    }
    s->code = vt_sdk_path(s->cli, below, dir, "tests");
    for (size_t i = 0; i < 2 && s->code == 0; i++) {
        s->folder = folders[i];
        (void)vt_dir_each(s->folder, ".test", add_listed, s);
    }
    s->folder = NULL;
    return s->code;
}

/* ---- reporting ----------------------------------------------------------- */

static void print_line(const char *label, const char *text)
{
    char clean[4096];

    (void)printf("%s%s\n", label, vt_text_clean(text, clean, sizeof clean));
}

static void print_logs(const struct vt_tester *t)
{
    const struct vt_json *logs = vt_json_at(t->last_run, "logs");

    VT_JSON_FOR (log, logs) {
        print_line("  log       ", vt_json_text_or(log, "", ""));
    }
}

/* The SDKs log "file:line: warning: text". Each such line is shown once. */
static void print_warnings(struct suite *s)
{
    const struct vt_json *logs = vt_json_at(s->tester.last_run, "logs");

    VT_JSON_FOR (log, logs) {
        const char *text = vt_json_text_or(log, "", "");

        if (strstr(text, ": warning: ") != NULL &&
            strstr(vt_buf_text(&s->warnings), text) == NULL) {
            (void)vt_buf_printf(&s->warnings, "%s\n", text);
            print_line("", text);
        }
    }
}

static void report_step(struct suite *s, const struct vt_step *step)
{
    const struct vt_tester *t = &s->tester;
    const int has_run = t->gas_used > 0 || step->verb == VT_VERB_WAIT;
    char label[48];

    vt_json_open_object(&s->report, NULL);
    vt_json_put_u64(&s->report, "line", step->line);
    vt_json_put_text(&s->report, "step", step->text);
    vt_json_put_u64(&s->report, "gas_used", t->gas_used);
    if (has_run && vt_json_count(vt_json_at(t->last_run, "logs")) > 0) {
        vt_json_put(&s->report, "logs", vt_json_at(t->last_run, "logs"));
    }
    vt_json_close(&s->report);
    if (!s->cli->json) {
        print_warnings(s);
    }
    if (s->cli->verbose && !s->cli->json) {
        (void)snprintf(label, sizeof label, "%12" PRIu64 " gas  ", t->gas_used);
        print_line(label, step->text);
        if (has_run && t->got.len == 0) {
            print_logs(t);
        }
    }
}

static void report_mismatch(struct suite *s, const struct vt_step *step)
{
    struct vt_tester *t = &s->tester;
    char place[PATH_MAX + 16];

    vt_json_put_object(&s->report, "failure", AS_NUMBER("line", step->line),
                       AS_TEXT("expected", vt_buf_text(&t->expected)),
                       AS_TEXT("got", vt_buf_text(&t->got)));
    if (!s->cli->json) {
        (void)snprintf(place, sizeof place, "%s:%u: ", t->file, step->line);
        print_line(place, step->text);
        print_line("  expected  ", vt_buf_text(&t->expected));
        print_line("  got       ", vt_buf_text(&t->got));
        print_logs(t);
    }
}

static void report_test(struct suite *s, const char *title, uint64_t gas,
                        const struct vt_step *failed)
{
    char clean[256];

    vt_json_put_bool(&s->report, "passed", failed == NULL);
    vt_json_put_u64(&s->report, "gas_used", gas);
    if (!s->cli->json) {
        (void)printf(
            "%s%-4s%s  %s (%" PRIu64 " gas)\n",
            vt_term_style(stdout, failed ? VT_TERM_RED : VT_TERM_GREEN),
            failed ? "FAIL" : "ok", vt_term_plain(stdout),
            vt_text_clean(title, clean, sizeof clean), gas);
    }
    if (failed != NULL) {
        report_mismatch(s, failed);
    }
    s->passed += failed == NULL;
    s->failed += failed != NULL;
    (void)fflush(stdout);
}

/* ---- running ------------------------------------------------------------- */

static int blame_step(struct suite *s, const struct vt_step *step, int code)
{
    char message[sizeof s->cli->message];
    char name[sizeof s->cli->code];

    memcpy(message, s->cli->message, sizeof message);
    memcpy(name, s->cli->code, sizeof name);
    return vt_cli_fail(s->cli, code, name, "%s:%u: %s", s->tester.file,
                       step->line, message);
}

/* Runs the steps before the first test, then those after `header`, which is
 * NULL in a file without tests. */
static int run_test(struct suite *s, const struct file *file,
                    const struct vt_step *header)
{
    const struct vt_step *const starts[] = {
        file->steps, header == NULL ? NULL : header->next};
    const char *title = header == NULL ? file->path : header->text;
    const struct vt_step *failed = NULL;
    uint64_t gas = 0;
    int code = vt_tester_begin(&s->tester, file->path);

    vt_json_open_object(&s->report, NULL);
    vt_json_put_text(&s->report, "file", file->path);
    vt_json_put_text(&s->report, "title", title);
    vt_json_open_array(&s->report, "steps");
    for (size_t i = 0; i < 2 && code == 0; i++) {
        for (const struct vt_step *step = starts[i];
             step != NULL && step->verb != VT_VERB_TEST && failed == NULL;
             step = step->next) {
            code = vt_tester_step(&s->tester, step);
            if (code != 0) {
                return blame_step(s, step, code);
            }
            report_step(s, step);
            gas += s->tester.gas_used;
            failed = s->tester.got.len > 0 ? step : NULL;
        }
    }
    vt_json_close(&s->report);
    if (code == 0) {
        report_test(s, title, gas, failed);
    }
    vt_json_close(&s->report);
    return code;
}

static int run_file(struct suite *s, const struct file *file)
{
    int has_tests = 0;
    int code = 0;

    for (const struct vt_step *step = file->steps; step != NULL && code == 0;
         step = step->next) {
        if (step->verb == VT_VERB_TEST) {
            has_tests = 1;
            code = run_test(s, file, step);
        }
    }
    return has_tests ? code : run_test(s, file, NULL);
}

static int run_files(struct suite *s)
{
    struct vt_json *unused = NULL;
    int code = 0;

    vt_json_begin(&s->report);
    vt_json_open_array(&s->report, "tests");
    for (const struct file *f = s->files; f != NULL && code == 0; f = f->next) {
        code = run_file(s, f);
    }
    if (code != 0) {
        (void)vt_json_end(&s->report, &unused);
        vt_json_free(unused);
        return code;
    }
    vt_json_close(&s->report);
    vt_json_put_u64(&s->report, "passed", s->passed);
    vt_json_put_u64(&s->report, "failed", s->failed);
    if (s->failed > 0) {
        code = vt_cli_fail(s->cli, VT_EXIT_FAILED, "tests_failed",
                           "%u of %u tests failed", s->failed,
                           s->failed + s->passed);
    } else if (!s->cli->json) {
        (void)printf("%u %s passed\n", s->passed,
                     s->passed == 1 ? "test" : "tests");
    }
    return vt_cli_report(s->cli, code, &s->report);
}

int vt_cmd_contract_test(struct vt_cli *cli)
{
    const char *dir = cli->arg_count > 0 ? vt_cli_arg(cli, 0) : ".";
    struct suite s = {.cli = cli, .last = &s.files, .tester.dir = dir};
    const struct vt_cli_package *package = NULL;
    const int serves = vt_cli_flag(cli, "serve");
    int code;

    if (serves && (cli->arg_count > 1 || vt_cli_flag(cli, "on_chain"))) {
        return vt_cli_usage(cli, "--serve takes neither files nor --on-chain");
    }
    vt_arena_init(&s.arena, MEMORY_MAX);
    vt_buf_init(&s.warnings, VT_TEST_TEXT_MAX);
    code = serves ? 0 : find_files(&s, dir);
    if (code == 0) {
        code = vt_cli_flag(cli, "on_chain")
                   ? vt_remote_open(cli, &s.tester.target)
                   : vt_local_open(cli, &s.tester.target);
    }
    if (code == 0 && !serves) {
        code = vt_tester_package(&s.tester, dir, &package);
    }
    if (code == 0) {
        code = serves ? vt_tester_serve(&s.tester)
               : s.files != NULL
                   ? run_files(&s)
                   : vt_cli_bad_input(cli,
                                      "%s: there is no *.test file in it or in "
                                      "its folder tests",
                                      dir);
    }
    vt_tester_fini(&s.tester);
    vt_target_close(s.tester.target);
    vt_buf_fini(&s.warnings);
    vt_arena_fini(&s.arena);
    return code;
}
