/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_plugin_debug.c - the first breach of the plugin contract: its rule, the
 * call it happened in, and what came before.
 */
#include "cli/commands.h"

#include "api/outside.h"
#include "cli/term.h"
#include "conform/conform.h"

#include <inttypes.h>
#include <string.h>

#define LINE_MAX_BYTES 1024u

struct finding {
    struct vt_cli *cli;
    const struct vt_conform_args *args;
    struct vt_json_maker m;
    char rule[24], test[80];
};

static void put_lines(struct vt_json_maker *m, const char *name,
                      const char *lines)
{
    char line[LINE_MAX_BYTES];

    vt_json_open_array(m, name);
    while (*lines != '\0') {
        size_t len = strcspn(lines, "\n");

        (void)snprintf(line, sizeof line, "%.*s", (int)len, lines);
        vt_json_put_text(m, NULL, line);
        lines += len + (lines[len] == '\n');
    }
    vt_json_close(m);
}

static void print_lines(const char *lines)
{
    while (*lines != '\0') {
        size_t len = strcspn(lines, "\n");

        (void)printf("    %.*s\n", (int)len, lines);
        lines += len + (lines[len] == '\n');
    }
}

static void on_result(void *ctx, const struct vt_conform_result *r)
{
    struct finding *f = ctx;
    char clean[LINE_MAX_BYTES];

    if (r->outcome != VT_CONFORM_FAIL) {
        return;
    }
    (void)snprintf(f->rule, sizeof f->rule, "%s", r->rule);
    (void)snprintf(f->test, sizeof f->test, "%s", r->name);
    (void)vt_text_clean(r->text, clean, sizeof clean);
    if (f->cli->json) {
        vt_json_put_text(&f->m, "rule", r->rule);
        vt_json_put_text(&f->m, "what", clean);
        put_lines(&f->m, "call", r->call);
        put_lines(&f->m, "before", r->before);
        vt_json_put_text(&f->m, "test", r->name);
        vt_json_put_u64(&f->m, "seed", r->seed);
        return;
    }
    (void)printf("%s%s%s: %s\n", vt_term_style(stdout, VT_TERM_RED), r->rule,
                 vt_term_plain(stdout), clean);
    if (r->call[0] != '\0') {
        (void)printf("in the call\n");
        print_lines(r->call);
    }
    if (r->before[0] != '\0') {
        (void)printf("after\n");
        print_lines(r->before);
    }
    (void)printf("found by %s, seed %" PRIu64 "\n", r->name, r->seed);
}

static int finish(struct finding *f, const struct vt_conform_total *total)
{
    if (total->failed > 0) {
        return vt_cli_fail(f->cli, VT_EXIT_FAILED, "contract",
                           "%s: violates %s in test %s", f->args->file, f->rule,
                           f->test);
    }
    if (f->cli->json) {
        return VT_EXIT_OK;
    }
    (void)printf("%s: nothing found by %u tests up to level %u\n",
                 f->args->file, total->passed, f->args->level);
    return VT_EXIT_OK;
}

static int vt_cmd_plugin_debug(struct vt_cli *cli)
{
    SCOPED_BUF beside = VT_BUF_INIT(VT_CONFORM_OPTIONS_MAX);
    struct vt_conform_args args = {.file = vt_cli_arg(cli, 0),
                                   .options = vt_cli_rows(cli),
                                   .level = (uint32_t)vt_cli_u64(cli, "level"),
                                   .seed = vt_cli_u64(cli, "seed"),
                                   .calls = (uint32_t)vt_cli_u64(cli, "calls"),
                                   .on_result = on_result};
    struct finding f = {.cli = cli, .args = &args};
    struct vt_err err = VT_ERR_INIT;
    struct vt_conform_total total;
    int code;

    args.ctx = &f;
    args.ask = vt_outside_ask_hosts;
    if (!vt_cli_given(cli, "options")) {
        if (vt_conform_options(args.file, &beside, &err) != VT_OK) {
            return vt_cli_fail_err(cli, &err);
        }
        args.options = vt_buf_text(&beside);
    }
    vt_json_begin(&f.m);
    vt_json_put_text(&f.m, "file", args.file);
    code = vt_conform_run(&args, &total, &err) == VT_OK
               ? finish(&f, &total)
               : vt_cli_fail_err(cli, &err);
    vt_json_put_bool(&f.m, "ok", code == VT_EXIT_OK);
    return vt_cli_report(cli, code, &f.m);
}

const struct vt_cli_command vt_cli_plugin_debug_commands[] = {
    {.path = "plugin debug",
     .summary =
         "find a plugin's first ABI violation and the calls that led to it",
     .details = "Runs the plugin in the validating host and then through the "
                "tests of `plugin check --conformance` until one fails. Shows "
                "the violated rule, the failing call and the calls before it. "
                "For a consensus plugin, these are the calls of the same "
                "validator, with their effects.",
     .args = {FILE_ARG("FILE", "path of a plugin")},
     .options = {COUNT("calls", "6", "1..1000",
                       "number of preceding calls to show"),
                 COUNT("level", "5", "1..10", "run the tests up to this level"),
                 COUNT("seed", "1", NULL, "random seed"), PLUGIN_OPTIONS},
     .example = "vtchain plugin debug ./schnorr.so",
     .run = vt_cmd_plugin_debug},
    {0}};
