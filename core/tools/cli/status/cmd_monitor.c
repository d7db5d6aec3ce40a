/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_monitor.c - `vtchain monitor`: the duties and findings of a node's
 * security monitor.
 */

#include "cli/commands.h"

#include "cli/node.h"
#include "cli/table.h"
#include "cli/term.h"

#include <string.h>

#define SHOWN_MAX 20u
#define FIELD_MAX 512u

/* Each summary names members of monitor.status in braces. */
static const struct {
    const char *name, *title, *summary;
} duties[] = {
    {"types", "type checker",
     "calls refused {calls_refused}, stored values checked {values_checked}"},
    {"security", "code security",
     "code refused {code_refused}, calls inspected {calls_inspected}"},
    {"garbage", "garbage collector",
     "waiting {waiting}, entries reclaimed {reclaimed_entries} "
     "({reclaimed_bytes} bytes)"},
    {"exceptions", "exception manager",
     "calls {calls}, failed {failures}, contracts paused {paused}"},
    {"compatibility", "compatibility",
     "upgrades {upgrades}, migrations {migrations}, refused "
     "{upgrades_refused}"},
    {"chain", "chain and peers",
     "blocks verified {blocks_verified}, replayed {blocks_replayed}, invariant "
     "checks {invariant_checks}"}};

static void print_duties(const struct vt_json *status)
{
    static const struct vt_column columns[] = {
        {"DUTY", "", 0}, {"FINDINGS", "", 1}, {"SO FAR", "", 0}};
    SCOPED_BUF summary = VT_BUF_INIT(FIELD_MAX);
    struct vt_table table;
    char text[32];

    vt_json_show(status,
                 "height {height}, monitored since {since_ms:date}\n\n");
    vt_table_init(&table, VT_COLUMNS(columns));
    for (size_t i = 0; i < sizeof duties / sizeof duties[0]; i++) {
        const struct vt_json *duty = vt_json_at(status, duties[i].name);

        vt_buf_clear(&summary);
        vt_json_expand(duty, duties[i].summary, &summary);
        vt_table_cell(&table, duties[i].title);
        vt_table_cell(&table, vt_json_shown(vt_json_at(duty, "findings"), text,
                                            sizeof text));
        vt_table_cell(&table, vt_buf_text(&summary));
    }
    (void)vt_table_print(&table, 1, stdout);
    vt_table_fini(&table);
}

static void print_member(const struct vt_json *finding, const char *before,
                         const char *key)
{
    char text[FIELD_MAX];

    if (vt_json_at(finding, key) != NULL) {
        (void)printf(
            "%s%s", before,
            vt_json_shown(vt_json_at(finding, key), text, sizeof text));
    }
}

static int has_severity(const struct vt_json *finding, const char *severity)
{
    return vt_json_text_is(finding, "severity", severity);
}

static void print_finding(const struct vt_json *finding)
{
    const enum vt_term_style style =
        has_severity(finding, "critical")  ? VT_TERM_RED
        : has_severity(finding, "warning") ? VT_TERM_YELLOW
                                           : VT_TERM_DIM;

    (void)printf("\n%s", vt_term_style(stdout, style));
    print_member(finding, "", "severity");
    (void)printf("%s", vt_term_plain(stdout));
    print_member(
        finding,
        vt_json_bool_or(finding, "active", 1) ? " " : ", resolved: ", "kind");
    print_member(finding, " in ", "contract");
    print_member(finding, ".", "method");
    print_member(finding, ": ", "cause");
    print_member(finding, " at ", "location");
    print_member(finding, "\n  ", "message");
    print_member(finding, "\n  count ", "count");
    print_member(finding, ", last at height ", "height");
    print_member(finding, " in transaction ", "tx");
    print_member(finding, "\n  fix: ", "fix");
    print_member(finding, "\n       ", "command");
    (void)printf("\n");
}

/* The most severe first, and the newest first within a severity. */
static void print_findings(const struct vt_json *findings, size_t max)
{
    static const char *const severities[] = {"critical", "warning", "info"};
    const size_t count = vt_json_count(findings);
    size_t shown = 0;

    for (size_t s = 0; s < sizeof severities / sizeof severities[0]; s++) {
        for (size_t i = count; i-- > 0 && shown < max;) {
            if (has_severity(vt_json_item(findings, i), severities[s])) {
                print_finding(vt_json_item(findings, i));
                shown++;
            }
        }
    }
    if (count == 0) {
        (void)printf("\nno findings\n");
    } else if (shown < count) {
        (void)printf("\n%zu more; --all shows them\n", count - shown);
    }
}

static struct vt_json *combine(struct vt_cli *cli, const struct vt_json *status,
                               const struct vt_json *findings)
{
    struct vt_json_maker m;

    vt_json_begin(&m);
    vt_json_put(&m, "status", status);
    vt_json_open_array(&m, "findings");
    VT_JSON_FOR (finding, findings) {
        if (vt_cli_flag(cli, "all") || vt_json_bool_or(finding, "active", 1)) {
            vt_json_put(&m, NULL, finding);
        }
    }
    return vt_cli_made(cli, &m);
}

static int show(struct vt_cli *cli)
{
    SCOPED_JSON status = vt_cli_ask_chain(cli, "monitor.status");
    SCOPED_JSON findings = NULL;
    SCOPED_JSON both = NULL;
    struct vt_json_maker params;

    if (status == NULL) {
        return cli->exit_code;
    }
    vt_cli_chain_params(cli, &params);
    if (vt_cli_call_all(cli, "monitor.findings", &params, "", &findings) == 0) {
        both = combine(cli, status, findings);
    }
    if (both == NULL || cli->json) {
        return vt_cli_show(cli, vt_json_hold(both), NULL);
    }
    print_duties(status);
    print_findings(vt_json_at(both, "findings"),
                   vt_cli_flag(cli, "all") ? SIZE_MAX : SHOWN_MAX);
    return VT_EXIT_OK;
}

struct follower {
    struct vt_cli *cli;
    uint64_t count;
};

static int on_event(void *ctx, const char *name, const char *id,
                    const struct vt_json *data)
{
    struct follower *f = ctx;

    (void)id;
    if (strcmp(name, "finding") != 0) {
        return vt_cli_failed(f->cli, "the node has ended the subscription: %s",
                             vt_json_text_or(data, "reason", name));
    }
    if (f->cli->json) {
        (void)vt_cli_emit(f->cli, vt_json_hold(data));
    } else {
        print_finding(data);
    }
    return fflush(stdout) != 0 || ++f->count == vt_cli_u64(f->cli, "count");
}

static int follow(struct vt_cli *cli)
{
    struct follower follower = {.cli = cli};
    struct vt_err err = VT_ERR_INIT;
    /* It fails with the usual errors for an unknown chain. */
    SCOPED_JSON status = vt_cli_ask_chain(cli, "monitor.status");
    vt_status result;

    if (status == NULL) {
        return cli->exit_code;
    }
    vt_cli_note(cli, "following the findings of %s; Ctrl-C stops",
                vt_cli_chain(cli));
    vt_catch_interrupts(0);
    result = vt_client_events(cli->client, vt_cli_chain(cli), "finding",
                              on_event, &follower, &vt_interrupted, &err);
    if (result == VT_OK || cli->exit_code != 0) {
        return cli->exit_code;
    }
    return result == VT_E_DENIED
               ? vt_cli_fail(cli, VT_EXIT_FAILED, "denied", "%s", err.text)
               : vt_cli_fail(cli, VT_EXIT_UNREACHABLE, "unreachable", "%s",
                             err.text);
}

static int run_monitor(struct vt_cli *cli)
{
    if (vt_cli_flag(cli, "follow") ? vt_cli_flag(cli, "all")
                                   : vt_cli_given(cli, "count")) {
        return vt_cli_usage(cli,
                            "--count needs --follow, and --all excludes it");
    }
    return vt_cli_flag(cli, "follow") ? follow(cli) : show(cli);
}

const struct vt_cli_command vt_cli_monitor_commands[] = {
    {.path = "monitor",
     .summary = "show what a node's security monitor has found on a chain",
     .details = "Summarises the checks of contracts, stored blocks and peers, "
                "and lists the 20 most severe findings with a suggested fix. "
                "JSON has all active findings, and with --follow one on each "
                "line.",
     .options = {CHAIN, FLAG("all", "list all findings, resolved ones too"),
                 FLAG("follow", "print active and new findings until Ctrl-C"),
                 COUNT("count", "0", NULL,
                       "with --follow, stop after N findings; 0 is never")},
     .example = "vtchain monitor",
     .run = run_monitor,
     .flags = VT_CLI_NEEDS_NODE | VT_CLI_ANY_STATE},
    {0}};
