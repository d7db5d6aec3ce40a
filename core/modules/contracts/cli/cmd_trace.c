/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_trace.c - `vtchain tx trace`: what the contracts of a transaction did.
 */
#include "cli/commands.h"
#include "cli/node.h"
#include "cli/table.h"
#include "cli/term.h"
#include "modules/contracts/contracts.h"

#include <inttypes.h>

#define REPLAY_MS 60000u
#define VALUE_MAX 200u /* bytes of one value; JSON has all */

/* JSON text, but addresses and other plain words go without quotes. */
static void print_value(const char *before, const struct vt_json *value)
{
    SCOPED_BUF json = VT_BUF_INIT(SIZE_MAX);
    const char *text = vt_json_text_or(value, "", "");
    char clean[VALUE_MAX + 1];

    if (value == NULL) {
        text = "null";
    } else if (text[0] == '\0' ||
               text[strspn(text, "abcdefghijklmnopqrstuvwxyz0123456789")] !=
                   '\0') {
        (void)vt_json_print(value, 0, &json);
        text = vt_buf_text(&json);
    }
    (void)printf("%s%s%s", before, vt_text_clean(text, clean, sizeof clean),
                 strlen(text) > VALUE_MAX ? "..." : "");
}

/* A name or a message, unless it is empty. */
static void print_text(const char *before, const struct vt_json *json,
                       const char *path)
{
    const char *text = vt_json_text_or(json, path, "");
    char clean[4 * VALUE_MAX];

    if (text[0] != '\0') {
        (void)printf("%s%s", before, vt_text_clean(text, clean, sizeof clean));
    }
}

static void print_items(const struct vt_json *list, size_t first, size_t end,
                        const char brackets[2])
{
    (void)putchar(brackets[0]);
    for (size_t i = first; i < end; i++) {
        print_value(i > first ? ", " : "", vt_json_item(list, i));
    }
    (void)putchar(brackets[1]);
}

/* ["Name", "message", "file:line"], or the VM's own words. */
static void print_error(const char *before, const struct vt_json *error)
{
    (void)printf("%s", vt_term_style(stdout, VT_TERM_RED));
    print_text(before, error, vt_json_is_array(error) ? "[0]" : "");
    print_text(": ", error, "[1]");
    print_text(" at ", error, "[2]");
    (void)printf("%s", vt_term_plain(stdout));
}

static void print_call(const struct vt_json *step, int is_outermost)
{
    const struct vt_json *input = vt_json_at(step, "input");

    print_text(" ", step, "contract");
    if (vt_json_is_array(input)) {
        print_text(".", input, "[0]");
        print_items(input, 1, vt_json_count(input), "()");
    } else {
        print_text(" with input ", input, "");
    }
    if (is_outermost) {
        print_text(" from ", step, "caller");
    }
    if (strcmp(vt_json_text_or(step, "amount", "0"), "0") != 0) {
        print_text(" paying ", step, "amount");
        print_text(" units of ", step, "asset");
    }
}

static void print_end(const struct vt_json *step)
{
    const uint32_t outcome = (uint32_t)vt_json_u64_or(step, "outcome", 0);

    if (outcome == VT_OUT_DONE) {
        print_value(" -> ", vt_json_at(step, "output"));
    } else {
        (void)printf(", changes undone");
        if (!vt_json_is_array(vt_json_at(step, "output"))) {
            (void)printf(": %s", vt_outcome_text(outcome));
        }
        print_error(": ", vt_json_at(step, "output"));
    }
}

/* The request is [storage, key...], and for `put` the value follows. */
static void print_access(const struct vt_json *step, int is_put)
{
    const struct vt_json *request = vt_json_at(step, "request");
    const size_t count = vt_json_count(request);
    const size_t key_end = count - (size_t)is_put;

    print_text(" ", request, "[0]");
    if (key_end > 1) {
        print_items(request, 1, key_end, "[]");
    }
    if (is_put) {
        print_value(": ", vt_json_at(step, "old"));
    }
    print_value(" -> ", is_put ? vt_json_item(request, key_end)
                               : vt_json_at(step, "answer"));
}

static void print_operation(const char *name, const struct vt_json *step)
{
    const struct vt_json *request = vt_json_at(step, "request");
    const size_t count = vt_json_count(request);
    const int is_put = strcmp(name, "put") == 0;

    if (vt_json_at(step, "error") == NULL && count > 0 &&
        (is_put || strcmp(name, "get") == 0)) {
        print_access(step, is_put);
        return;
    }
    if (strcmp(name, "log") == 0) {
        print_text(" ", request, "[0]");
    } else if (strcmp(name, "emit") == 0) {
        print_text(" ", request, "[0]");
        print_items(request, 1, count, "()");
    } else if (count > 0) {
        print_items(request, 0, count, "()");
    }
    if (vt_json_at(step, "error") != NULL) {
        print_error(" fails: ", vt_json_at(step, "error"));
    } else if (!vt_json_is_null(vt_json_at(step, "answer"))) {
        print_value(" -> ", vt_json_at(step, "answer"));
    }
}

static void print_step(const struct vt_json *step, uint64_t base_depth)
{
    const char *name = vt_json_text_or(step, "step", "");
    const uint64_t depth = vt_json_u64_or(step, "depth", 0) - base_depth;
    const int is_call = strcmp(name, "call") == 0;
    const int is_end = strcmp(name, "end") == 0;
    const int level =
        (int)(depth < VT_RUN_DEPTH_MAX ? depth : VT_RUN_DEPTH_MAX) +
        (vt_json_at(step, "request") != NULL);

    (void)printf("%10" PRIu64 "  %*s", vt_json_u64_or(step, "gas", 0),
                 2 * level, "");
    print_text("", step, "step");
    if (vt_json_bool_or(step, "omitted", 0)) {
        (void)printf(" (its details cannot be shown)");
    } else if (is_call) {
        print_call(step, depth == 0);
    } else if (is_end) {
        print_end(step);
    } else {
        print_text(" code ", step, "code");
        print_operation(name, step);
    }
    if (vt_json_at(step, "gas_used") != NULL) {
        (void)printf(" (%" PRIu64 " gas)", vt_json_u64_or(step, "gas_used", 0));
    }
    (void)putchar('\n');
}

static void print_trace(const struct vt_json *trace)
{
    static const struct vt_column fields[] = {
        {"transaction", "receipt.tx", 0},
        {"height", "height", 0},
        {"result", "receipt.text", 0},
        {"gas used", "receipt.gas_used", 0}};
    const struct vt_json *steps = vt_json_at(trace, "steps");

    (void)vt_table_fields(trace, VT_COLUMNS(fields), stdout);
    if (vt_json_at(trace, "run.error") != NULL) {
        print_text("\n", trace, "run.error.name");
        print_text(": ", trace, "run.error.message");
        print_text(" at ", trace, "run.error.location");
        (void)putchar('\n');
    }
    (void)printf(
        "\n%s\n",
        vt_json_count(steps) > 0 ? "  GAS LEFT  STEP"
        : vt_json_at(trace, "run") == NULL
            ? "No contract ran."
            : "No steps were recorded: no code ran, or its VM records none.");
    VT_JSON_FOR (step, steps) {
        print_step(step, vt_json_u64_or(steps, "[0].depth", 0));
    }
    if (vt_json_bool_or(trace, "truncated", 0)) {
        (void)printf("The trace ends here, at its size limit.\n");
    }
}

static int run_trace(struct vt_cli *cli)
{
    const char *text = vt_cli_arg(cli, 0);
    struct vt_json *trace = NULL;
    struct vt_json_maker params;
    struct vt_hash id;
    int code;

    if (!vt_read_id(text, &id)) {
        return vt_cli_bad_input(
            cli, "'%.70s' is not a transaction id of 64 hexadecimal digits",
            text);
    }
    vt_cli_chain_params(cli, &params);
    vt_json_put_hash(&params, "id", &id);
    code = vt_cli_call(cli, "tx.trace", &params, REPLAY_MS, &trace);
    return code != 0 ? code : vt_cli_show(cli, trace, print_trace);
}

const struct vt_cli_command vt_cli_tx_trace_commands[] = {
    {.path = "tx trace",
     .summary = "replay a recent transaction and show what its contracts did",
     .details = "Shows the calls with their gas, reads and writes, transfers, "
                "events, logs and the source line of a failure. Amounts are in "
                "smallest units. [monitor] trace_blocks sets how far back a "
                "node can replay.",
     .args = {ARG("ID", "64 hexadecimal digits")},
     .options = {CHAIN},
     .example =
         "vtchain tx trace "
         "9f2c4d1e0b7a68539f2c4d1e0b7a68539f2c4d1e0b7a68539f2c4d1e0b7a6853",
     .run = run_trace,
     .flags = VT_CLI_NEEDS_NODE},
    {0}};
