/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_doctor.c - `vtchain doctor`: the examination of a node's files, and the
 * report. It changes nothing.
 */
#include "api/endpoint.h"
#include "base/bytes.h"
#include "base/utf8.h"
#include "cli/commands.h"
#include "cli/contexts.h"
#include "cli/node.h"
#include "cli/plugins.h"
#include "cli/status/doctor.h"
#include "cli/term.h"
#include "config/node_config.h"
#include "identity/trust.h"
#include "net/loop.h"
#include "net/problems.h"
#include "net/resources.h"
#include "node/disk.h"
#include "node/node.h"

#include <errno.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define TEXT_MAX 1024u

static void put_clean(struct vt_json_maker *m, const char *key,
                      const char *text)
{
    char clean[TEXT_MAX];

    if (text == NULL) {
        vt_json_put_null(m, key);
        return;
    }
    vt_utf8_clean(vt_view_str(text), clean, sizeof clean);
    vt_json_put_text(m, key, clean);
}

void vt_doctor_add(struct vt_doctor *doctor, struct vt_finding finding,
                   const char *fmt, ...)
{
    struct vt_json_maker *m = &doctor->findings;
    char message[TEXT_MAX];
    va_list args;

    va_start(args, fmt);
    (void)vsnprintf(message, sizeof message, fmt, args);
    va_end(args);
    vt_json_open_object(m, NULL);
    vt_json_put_text(m, "severity", finding.is_warning ? "warning" : "error");
    put_clean(m, "cause", finding.cause);
    put_clean(m, "chain", finding.chain);
    put_clean(m, "message", message);
    put_clean(m, "fix", finding.fix);
    vt_json_close(m);
    doctor->errors += !finding.is_warning;
}

/* ---- a node that does not answer ----------------------------------------- */

static void check_disk(struct vt_doctor *doctor, const char *dir)
{
    const struct vt_finding full = {.cause = vt_cause_name(VT_CAUSE_DISK_FULL),
                                    .fix = vt_cause_fix(VT_CAUSE_DISK_FULL)};
    struct vt_disk_space space;

    if (vt_disk_space(dir, &space) && space.lacks != NULL) {
        vt_doctor_add(doctor, full, "the disk of %s is full: no %s left", dir,
                      space.lacks);
    }
}

static void check_listen(struct vt_doctor *doctor, const char *section,
                         const char *address)
{
    static const struct vt_finding unusable = {
        .cause = "cannot_listen",
        .fix = "Choose an address of this host (`ip address`) and a free port "
               "(`ss -ltnp`)."};
    const int error = vt_probe_listen(address);

    if (error != 0) {
        vt_doctor_add(doctor, unusable, "[%s] listen = %s: %s", section,
                      address, strerror(error));
    }
}

static void check_certificates(struct vt_doctor *doctor,
                               const struct vt_node_config *config)
{
    struct vt_trust *trust = vt_trust_new();
    struct vt_err err = VT_ERR_INIT;
    char expiry[VT_TRUST_WARNING_TEXT] = "";
    char crl[VT_TRUST_WARNING_TEXT] = "";

    /* Files that do not load are reported by the trial start. */
    if (trust != NULL && vt_trust_load_node(trust, config, &err) == VT_OK) {
        (void)vt_trust_expiry_warning(trust, vt_clock_wall_ms(), expiry);
        (void)vt_trust_crl_warning(trust, vt_clock_wall_ms(), crl);
        vt_doctor_add_certificates(doctor, expiry, crl);
    }
    vt_trust_free(trust);
}

static int examine_stopped(struct vt_doctor *doctor,
                           const struct vt_node_config *config)
{
    char plugins[PATH_MAX] = "";
    char fix[TEXT_MAX];
    const struct vt_node_run run = {.config_path = config->path,
                                    .host_name = "vtchaind",
                                    .plugin_path = plugins,
                                    .check_only = 1};
    struct vt_err err = VT_ERR_INIT;
    const int code = vt_cli_plugin_path(doctor->cli, plugins);

    if (code != 0) {
        return code;
    }
    check_listen(doctor, "network", config->listen);
    check_listen(doctor, "api", config->api_listen);
    check_certificates(doctor, config);
    if (vt_node_main(&run, &err) != VT_OK) {
        (void)snprintf(fix, sizeof fix,
                       "Correct this, then run `vtchain node %s --check`.",
                       config->path);
        vt_doctor_add(doctor,
                      (struct vt_finding){.cause = "cannot_start", .fix = fix},
                      "%s", err.text);
    }
    (void)snprintf(fix, sizeof fix,
                   "Run `systemctl start vtchaind` or `vtchain node %s`. "
                   "`journalctl -u vtchaind` shows why it stopped.",
                   config->path);
    vt_doctor_add(doctor,
                  (struct vt_finding){.cause = "not_running", .fix = fix},
                  "node %s is not running", config->name);
    return 0;
}

static void use_if_same(void *url, const struct vt_context *context,
                        int is_current)
{
    if (!vt_endpoint_is_among(url, context->node)) {
        return;
    }
    if (!vt_endpoint_is_list(context->node)) {
        (void)setenv("VTCHAIN_NODE", context->name, is_current);
        return;
    }
    /* The name of such a context would lead to another of its nodes. */
    (void)setenv("VTCHAIN_TOKEN_FILE", context->files[VT_CLIENT_TOKEN], 0);
    (void)setenv("VTCHAIN_TLS_CA", context->files[VT_CLIENT_CA], 0);
}

/* Makes the node's own API the default, with the credentials of a context that
 * names it. --node still takes precedence. */
static void aim_at_api(const struct vt_node_config *config)
{
    const char *address = config->api_listen;
    const char *host = "";
    char endpoint[VT_ENDPOINT_MAX];
    struct vt_endpoint parsed;

    if (strncmp(address, "0.0.0.0:", strlen("0.0.0.0:")) == 0 ||
        strncmp(address, "[::]:", strlen("[::]:")) == 0) {
        host = "localhost";
        address = strrchr(address, ':');
    }
    (void)snprintf(endpoint, sizeof endpoint, "%s%s%s",
                   config->api_cert_file[0] == '\0' ? "" : "https://", host,
                   address);
    (void)unsetenv("VTCHAIN_NODE");
    if (vt_endpoint_parse(endpoint, &parsed, NULL) == VT_OK) {
        (void)vt_contexts_each(use_if_same, parsed.url, NULL);
    }
    (void)setenv("VTCHAIN_NODE", endpoint, 0);
}

/* The network's authority may have issued the API's certificate too, as it does
 * in `vtchain net init`. */
static int ask_with_network_ca(struct vt_doctor *doctor,
                               const struct vt_node_config *config)
{
    struct vt_cli *cli = doctor->cli;

    if (config->api_cert_file[0] == '\0' || config->ca_file[0] == '\0' ||
        vt_cli_given(cli, "tls_ca") || vt_cli_given(cli, "node")) {
        return VT_EXIT_UNREACHABLE;
    }
    (void)setenv("VTCHAIN_TLS_CA", config->ca_file, 1);
    vt_client_free(cli->client);
    cli->client = NULL;
    vt_cli_forget_error(cli);
    return vt_doctor_ask_node(doctor);
}

static int examine_running(struct vt_doctor *doctor,
                           const struct vt_node_config *config)
{
    static const struct vt_finding silent = {
        .cause = "no_answer",
        .fix = "Read its log (`journalctl -u vtchaind`): it may be replaying "
               "blocks or out of file descriptors. If its API has another "
               "address, give --node."};
    int code;

    if (config->api_listen[0] == '\0') {
        vt_doctor_add(doctor, silent,
                      "node %s runs without an API: [api] listen is empty",
                      config->name);
        return 0;
    }
    aim_at_api(config);
    code = vt_doctor_ask_node(doctor);
    if (code == VT_EXIT_UNREACHABLE) {
        code = ask_with_network_ca(doctor, config);
    }
    if (code != VT_EXIT_UNREACHABLE) {
        return code;
    }
    check_disk(doctor, config->data_dir);
    vt_doctor_add(doctor, silent, "node %s runs but does not answer: %s",
                  config->name, doctor->cli->message);
    return 0;
}

static int examine_config(struct vt_doctor *doctor, const char *path)
{
    static const struct vt_finding invalid = {
        .cause = "bad_config",
        .fix = "`vtchain config check NODE.ini` lists all errors in the file."};
    struct vt_node_config *config = NULL;
    struct vt_err err = VT_ERR_INIT;
    int code = 0;

    if (vt_node_config_load(path, &config, &err) != VT_OK) {
        vt_doctor_add(doctor, invalid, "%s", err.text);
    } else if (access(config->data_dir, X_OK) != 0 && errno == EACCES) {
        code = vt_cli_fail(
            doctor->cli, VT_EXIT_FAILED, "denied",
            "%s: %s: run this as the node's user (`runuser -u vtchain -- ...`)",
            config->data_dir, strerror(errno));
    } else if (vt_node_is_running(config->data_dir)) {
        code = examine_running(doctor, config);
    } else {
        check_disk(doctor, config->data_dir);
        code = examine_stopped(doctor, config);
    }
    vt_node_config_free(config);
    return code;
}

/* ---- the report ---------------------------------------------------------- */

static void print_finding(const struct vt_json *finding)
{
    const char *severity = vt_json_text_or(finding, "severity", "");
    const char *chain = vt_json_text_or(finding, "chain", NULL);

    (void)printf("%s%s:%s ",
                 vt_term_style(stdout, strcmp(severity, "error") == 0
                                           ? VT_TERM_RED
                                           : VT_TERM_BOLD),
                 severity, vt_term_plain(stdout));
    if (chain != NULL) {
        (void)printf("chain %s: ", chain);
    }
    (void)printf("%s\n  fix: %s\n", vt_json_text_or(finding, "message", ""),
                 vt_json_text_or(finding, "fix", ""));
}

static int report(struct vt_cli *cli, const struct vt_json *findings,
                  unsigned errors)
{
    struct vt_json_maker m;

    for (size_t i = 0; i < vt_json_count(findings) && !cli->json; i++) {
        print_finding(vt_json_item(findings, i));
    }
    if (errors == 0 && !cli->json) {
        (void)puts(
            "nothing was found that keeps this node from making progress");
        return VT_EXIT_OK;
    }
    vt_json_begin(&m);
    vt_json_put(&m, "findings", findings);
    return vt_cli_report(cli,
                         errors == 0
                             ? VT_EXIT_OK
                             : vt_cli_fail(cli, VT_EXIT_FAILED, "unhealthy",
                                           "%u error%s found", errors,
                                           errors == 1 ? "" : "s"),
                         &m);
}

static int vt_cmd_doctor(struct vt_cli *cli)
{
    const char *path = vt_cli_arg(cli, 0);
    struct vt_doctor doctor = {.cli = cli};
    SCOPED_JSON findings = NULL;
    int code;

    vt_json_begin_array(&doctor.findings);
    code = path == NULL ? vt_doctor_ask_node(&doctor)
                        : examine_config(&doctor, path);
    if (vt_json_end(&doctor.findings, &findings) != VT_OK) {
        return vt_cli_no_memory(cli);
    }
    if (code == 0) {
        code = report(cli, findings, doctor.errors);
    } else if (code == VT_EXIT_UNREACHABLE) {
        const size_t len = strlen(cli->message);

        (void)snprintf(cli->message + len, sizeof cli->message - len,
                       "; on the node's host, `vtchain doctor NODE.ini` says "
                       "why it is down");
    }
    return code;
}

const struct vt_cli_command vt_cli_doctor_commands[] = {
    {.path = "doctor",
     .summary = "diagnose why a node or chain makes no progress",
     .details = "Given a node's INI, it also examines a node that is down. It "
                "changes nothing, and exits with 1 if it finds an error.",
     .args = {{"CONFIG", "the node's INI", VT_ARG_OPTIONAL, VT_COMPLETE_FILE}},
     .options = {DURATION(
                     "watch", "20s", "100ms..1h",
                     "how long a chain with pending work may make no block"),
                 PLUGINS},
     .example = "vtchain doctor",
     .run = vt_cmd_doctor,
     .flags = VT_CLI_NEEDS_NODE | VT_CLI_ANY_STATE},
    {0}};
