/* SPDX-License-Identifier: Apache-2.0
 *
 * doctor_ask.c - examines a running node through its API.
 */
#include "cli/status/doctor.h"

#include "cli/extension.h"
#include "cli/net/net_folders.h"
#include "cli/node.h"
#include "cli/plugins.h"
#include "cli/table.h"
#include "net/loop.h"
#include "net/problems.h"

#include <inttypes.h>
#include <string.h>

#define POLL_MS 250u
#define NS_PER_S 1000000000u

/* Of the node's problems, these stop a chain whatever its consensus. Whether
 * the others do shows in the chain's quorum and progress. */
static int stops_progress(const char *name)
{
    static const enum vt_cause stopping[] = {
        VT_CAUSE_DISK_FULL, VT_CAUSE_DESCRIPTORS, VT_CAUSE_CHAIN_CLOSED,
        VT_CAUSE_STORAGE,   VT_CAUSE_DISK_MAX,    VT_CAUSE_FUTURE_GENESIS,
        VT_CAUSE_FORK,      VT_CAUSE_NOT_RUNNING};

    for (size_t i = 0; i < sizeof stopping / sizeof stopping[0]; i++) {
        if (strcmp(name, vt_cause_name(stopping[i])) == 0) {
            return 1;
        }
    }
    return 0;
}

static void add_problems(struct vt_doctor *doctor, const struct vt_json *owner,
                         const char *chain)
{
    VT_JSON_FOR (problem, vt_json_at(owner, "problems")) {
        const char *cause = vt_json_text_or(problem, "cause", "");
        const struct vt_finding finding = {cause,
                                           vt_json_text_or(problem, "fix", ""),
                                           chain, !stops_progress(cause)};

        vt_doctor_add(doctor, finding, "%s",
                      vt_json_text_or(problem, "message", cause));
    }
}

/* ---- the node ------------------------------------------------------------ */

void vt_doctor_add_certificates(struct vt_doctor *doctor, const char *expiry,
                                const char *crl)
{
    static const struct vt_finding expiring = {
        "certificate",
        "Renew it (`vtchain ca renew`) and replace the files. No restart is "
        "needed.",
        NULL, 1};
    static const struct vt_finding bad_crl = {
        "crl", "Install a current CRL (`vtchain ca crl`) as [network] crl.",
        NULL, 1};

    if (expiry[0] != '\0') {
        vt_doctor_add(doctor, expiring, "the certificate %s", expiry);
    }
    if (crl[0] != '\0') {
        vt_doctor_add(doctor, bad_crl, "%s", crl);
    }
}

static void check_peers(struct vt_doctor *doctor, const struct vt_json *peers)
{
    static const struct vt_finding down = {
        "peer_down",
        "Run `vtchain doctor NODE.ini` on its host. If it has moved, correct "
        "[peers] here and run `systemctl reload vtchaind`.",
        NULL, 1};
    static const struct vt_finding mismatch = {
        "genesis_differs",
        "Give both nodes the same genesis file (`vtchain chain genesis`).",
        NULL, 1};

    VT_JSON_FOR (peer, peers) {
        const char *name = vt_json_text_or(peer, "name", "?");
        const char *error = vt_json_text_or(peer, "last_error", "");

        if (!vt_json_bool_or(peer, "connected", 1)) {
            vt_doctor_add(doctor, down, "peer %s is not connected%s%s", name,
                          error[0] == '\0' ? "" : ": ", error);
        } else if (strstr(error, "is another one there") != NULL) {
            /* This text is the only sign of it. */
            vt_doctor_add(doctor, mismatch, "peer %s: %s", name, error);
        }
    }
}

static void check_plugins(struct vt_doctor *doctor,
                          const struct vt_json *plugins)
{
    static const struct vt_finding distrusted = {
        "plugin_distrusted",
        "Install a trusted build before the next start (`vtchain plugin "
        "verify`).",
        NULL, 1};

    VT_JSON_FOR (plugin, plugins) {
        const char *why = vt_json_text_or(plugin, "trouble", NULL);

        if (why != NULL) {
            vt_doctor_add(doctor, distrusted, "plugin %s", why);
        }
    }
}

/* ---- chains -------------------------------------------------------------- */

/* Returns NULL after adding a finding. */
static struct vt_json *ask_chain(struct vt_doctor *doctor, const char *chain)
{
    const struct vt_finding silent = {
        "no_answer", "Read the node's log (`journalctl -u vtchaind`).", chain,
        0};
    struct vt_json *status = NULL;

    if (vt_cli_chain_status(doctor->cli, chain, &status) != 0) {
        vt_doctor_add(doctor, silent, "%s", doctor->cli->message);
        return NULL;
    }
    return status;
}

static void check_validators(struct vt_doctor *doctor, const char *chain,
                             const struct vt_json *status)
{
    const struct vt_json *missing =
        vt_json_at(status, "validators_unreachable");
    const char *paused = vt_json_text_or(status, "voting_paused", NULL);
    const int has_quorum = vt_json_bool_or(status, "quorum_reachable", 1);
    const struct vt_finding unreachable = {
        has_quorum ? "validators_unreachable" : "no_quorum",
        "Start those validators, or list them in [peers] and run `systemctl "
        "reload vtchaind`. On a listed chain, a node that is no validator also "
        "needs `vtchain read-policy set CHAIN --admit NODE`.",
        chain, has_quorum};
    const struct vt_finding not_voting = {
        "voting_paused",
        "Unless the message names another cure, keep the node connected to the "
        "other validators. Never run a second node with its key.",
        chain, 0};
    char names[512];

    if (!has_quorum || vt_json_count(missing) > 0) {
        vt_doctor_add(doctor, unreachable,
                      "%sno connection to the validators %s",
                      has_quorum ? "" : "no quorum: ",
                      vt_json_shown(missing, names, sizeof names));
    }
    if (paused != NULL) {
        vt_doctor_add(doctor, not_voting, "%s", paused);
    }
}

static void check_tolerance(struct vt_doctor *doctor, const char *chain,
                            const struct vt_json *status)
{
    const struct vt_finding fragile = {
        "survives_no_failure",
        "Add validators (`vtchain chain add-validator`, or in the deployment "
        "file).",
        chain, 1};
    const uint64_t count = vt_json_u64_or(status, "member_count", 0);
    SCOPED_JSON params =
        vt_cli_peek(doctor->cli, "chain.params", AS_TEXT("chain", chain));
    const char *plugin = vt_json_text_or(params, "consensus.plugin", NULL);
    struct vt_registry *registry = NULL;
    uint32_t needed;

    if (plugin == NULL || vt_cli_registry(doctor->cli, &registry) != 0) {
        vt_cli_forget_error(doctor->cli);
        return;
    }
    needed = vt_net_validators_needed(vt_net_quorum_of(registry, plugin));
    vt_registry_free(registry);
    if (count > 0 && count < needed) {
        vt_doctor_add(doctor, fragile,
                      "it stops whenever a validator does: it has %" PRIu64
                      ", and needs %u to spare one",
                      count, needed);
    }
}

static int is_behind(const struct vt_json *status)
{
    return vt_json_bool_or(status, "syncing", 0) ||
           !vt_json_bool_or(status, "caught_up", 1);
}

static uint64_t count_runnable(const struct vt_json *status)
{
    return vt_json_u64_or(status, "mempool_runnable",
                          vt_json_u64_or(status, "mempool_count", 0));
}

/* An idle chain makes no blocks, so only one with work to do can stall. */
static int has_work(const struct vt_json *status)
{
    return is_behind(status) || count_runnable(status) > 0;
}

static int differs(const struct vt_json *a, const struct vt_json *b,
                   const char *path)
{
    return vt_json_u64_or(a, path, 0) != vt_json_u64_or(b, path, 0);
}

static int stands_still(struct vt_doctor *doctor, const char *chain,
                        const struct vt_json *before)
{
    const uint64_t end_ns =
        vt_clock_mono_ns() + vt_cli_u64(doctor->cli, "watch");
    int is_still = 1;

    vt_cli_note(doctor->cli, "waiting for a new block ...");
    while (is_still && vt_clock_mono_ns() < end_ns) {
        struct vt_json *now;

        vt_sleep_ms(POLL_MS);
        now = ask_chain(doctor, chain);
        is_still = now != NULL && has_work(now) &&
                   !differs(before, now, "final_height") &&
                   !differs(before, now, "head_height");
        vt_json_free(now);
    }
    return is_still;
}

static void check_progress(struct vt_doctor *doctor, const char *chain,
                           const struct vt_json *status)
{
    const struct vt_finding stalled = {
        "stalled",
        "If nothing else is reported here, run `vtchain doctor` on the other "
        "validators.",
        chain, 0};
    const struct vt_finding behind = {
        "catching_up", "Wait; `vtchain chain status` shows the progress.",
        chain, 1};
    const uint64_t height = vt_json_u64_or(status, "final_height", 0);
    const uint64_t best = vt_json_u64_or(status, "best_peer_height", 0);

    if (has_work(status) && stands_still(doctor, chain, status)) {
        vt_doctor_add(doctor, stalled,
                      "no new block within %.1f s: height %" PRIu64
                      ", best peer %" PRIu64 ", pending transactions %" PRIu64,
                      (double)vt_cli_u64(doctor->cli, "watch") / NS_PER_S,
                      height, best, count_runnable(status));
    } else if (is_behind(status)) {
        vt_doctor_add(doctor, behind,
                      "this node is catching up: height %" PRIu64
                      " of %" PRIu64,
                      height, best);
    }
}

static void check_switch(struct vt_doctor *doctor, const char *chain,
                         const struct vt_json *status)
{
    const struct vt_finding pending = {
        "change_pending",
        "Every new validator must run, have the plugin and reach the others. "
        "`vtchain chain status` shows the change.",
        chain, 1};
    const char *phase = vt_json_text_or(status, "switch.phase", NULL);
    const char *obstacle = vt_json_text_or(status, "switch_obstacle", NULL);

    if (obstacle != NULL) {
        vt_doctor_add(doctor, pending,
                      "this node is not ready for the pending change: %s",
                      obstacle);
    } else if (phase != NULL) {
        vt_doctor_add(
            doctor, pending,
            "a change of consensus or validators is %s; weight %" PRIu64
            " of %" PRIu64 " is ready",
            phase, vt_json_u64_or(status, "switch.ready", 0),
            vt_json_u64_or(status, "switch.of", 0));
    }
}

static void check_rules(struct vt_doctor *doctor, const char *chain,
                        const struct vt_json *status)
{
    const struct vt_finding old = {
        "old_rules",
        "Run this release on every validator, or let the governors run "
        "`vtchain chain upgrade`.",
        chain, 1};
    const char *obstacle = vt_json_text_or(status, "upgrade_obstacle", NULL);

    if (obstacle != NULL) {
        vt_doctor_add(doctor, old,
                      "the chain stays on rule version %" PRIu64 ": %s",
                      vt_json_u64_or(status, "rules", 0), obstacle);
    }
}

static void check_compiler(struct vt_doctor *doctor, const char *chain,
                           const struct vt_json *entry)
{
    const struct vt_finding busy = {
        "compiling", "Wait; `vtchain status` shows the progress.", chain, 1};
    const struct vt_finding failed = {
        "not_compiled",
        "Search the node's log for \"stays interpreted\". Remove that cause, "
        "for example by installing gcc, then run `systemctl restart vtchaind`.",
        chain, 1};
    const uint64_t units = vt_json_u64_or(entry, "compiler.units", 0);
    const uint64_t failures = vt_json_u64_or(entry, "compiler.failures", 0);

    if (units > 0) {
        vt_doctor_add(doctor, busy,
                      "a module is interpreted while it is compiled: %" PRIu64
                      " of %" PRIu64 " units are done",
                      vt_json_u64_or(entry, "compiler.units_done", 0), units);
    }
    if (failures > 0) {
        vt_doctor_add(doctor, failed,
                      "much-used modules that could not be compiled, and run "
                      "several times slower: %" PRIu64,
                      failures);
    }
}

static void check_chain(struct vt_doctor *doctor, const struct vt_json *entry)
{
    const char *chain = vt_json_text_or(entry, "name", "");
    const struct vt_finding halted = {
        "halted", "Remove that cause, then run `systemctl restart vtchaind`.",
        chain, 0};
    const unsigned errors_before = doctor->errors;
    struct vt_json *status;

    add_problems(doctor, entry, chain);
    check_compiler(doctor, chain, entry);
    status = doctor->errors == errors_before ? ask_chain(doctor, chain) : NULL;
    if (status == NULL) {
        return;
    }
    if (vt_json_bool_or(status, "halted", 0)) {
        vt_doctor_add(doctor, halted, "halted: %s",
                      vt_json_text_or(status, "halted_why", "see the log"));
    } else {
        check_validators(doctor, chain, status);
        check_tolerance(doctor, chain, status);
        check_switch(doctor, chain, status);
        check_rules(doctor, chain, status);
    }
    if (doctor->errors == errors_before) {
        check_progress(doctor, chain, status);
    }
    for (size_t i = 0; vt_cli_extensions[i] != NULL; i++) {
        if (vt_cli_extensions[i]->doctor != NULL &&
            doctor->errors == errors_before) {
            vt_cli_extensions[i]->doctor(doctor, chain);
        }
    }
    vt_json_free(status);
}

int vt_doctor_ask_node(struct vt_doctor *doctor)
{
    static const struct vt_finding not_ready = {
        "not_ready",
        "If this lasts, read the node's log (`journalctl -u vtchaind`).", NULL,
        0};
    static const struct vt_finding no_chains = {
        "no_chains",
        "Give credentials that may read its chains (--token-file), or list a "
        "chain in [chains].",
        NULL, 0};
    SCOPED_JSON node = NULL;
    const struct vt_json *chains;
    const int code = vt_cli_call(doctor->cli, "node.status", NULL, 0, &node);

    if (code != 0) {
        return code;
    }
    add_problems(doctor, node, NULL);
    VT_JSON_FOR (chain, vt_json_at(node, "unavailable_chains")) {
        add_problems(doctor, chain, vt_json_text_or(chain, "name", ""));
    }
    vt_doctor_add_certificates(
        doctor, vt_json_text_or(node, "certificate.warning", ""),
        vt_json_text_or(node, "certificate.crl_warning", ""));
    check_plugins(doctor, vt_json_at(node, "plugins"));
    check_peers(doctor, vt_json_at(node, "peers"));
    chains = vt_json_at(node, "chains");
    VT_JSON_FOR (chain, chains) {
        check_chain(doctor, chain);
    }
    if (doctor->errors == 0 && !vt_json_bool_or(node, "ready", 1)) {
        vt_doctor_add(doctor, not_ready, "%s",
                      vt_json_text_or(node, "reason", "the node is not ready"));
    } else if (doctor->errors == 0 && vt_json_count(chains) == 0) {
        vt_doctor_add(doctor, no_chains, "the node shows no chain");
    }
    return 0;
}
