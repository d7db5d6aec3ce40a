/* SPDX-License-Identifier: Apache-2.0
 *
 * deploy_steps.c - what a deployment needs on its running chains: the
 * operator's role, the subchains' registrations and the data nodes.
 */
#include "base/bytes.h"
#include "cli/net/deploy.h"
#include "net/loop.h"

#include <stdarg.h>
#include <string.h>

#define POLL_MS 250u
#define READY_S 20u    /* for a node that answers but has just started */
#define REGISTER_S 60u /* for a data node to register itself */
#define COPIES 3u      /* that a file has by default */
#define ROLE "operator"
#define RENEW_MS (UINT64_C(365) * 86400000)

/* ---- the list of steps --------------------------------------------------- */

static void list_step(struct vt_deploy *run, const char *chain,
                      const char *state, const char *text)
{
    vt_json_put_object(&run->steps, NULL, AS_TEXT("chain", chain),
                       AS_TEXT("state", state), AS_TEXT("text", text));
    if (!run->cli->json) {
        (void)printf("%-7s %s: %s\n", state, chain, text);
        (void)fflush(stdout);
    }
}

int vt_deploy_step(struct vt_deploy *run, const char *chain, const char *format,
                   ...)
{
    char text[2048];
    va_list args;

    va_start(args, format);
    (void)vsnprintf(text, sizeof text, format, args);
    va_end(args);
    list_step(run, chain, run->writes ? "run" : "plan", text);
    return run->writes;
}

void vt_deploy_defer(struct vt_deploy *run, const char *chain,
                     const char *format, ...)
{
    char text[2048];
    va_list args;

    va_start(args, format);
    (void)vsnprintf(text, sizeof text, format, args);
    va_end(args);
    list_step(run, chain, "wait", text);
    run->is_incomplete = 1;
}

/* ---- finding a node ------------------------------------------------------ */

int vt_deploy_keeps_waiting(const struct vt_deploy *run, uint64_t start_ns,
                            unsigned seconds)
{
    const uint64_t now_ns = vt_clock_mono_ns();

    if (vt_interrupted ||
        (now_ns >= run->deadline_ns &&
         now_ns - start_ns >= seconds * UINT64_C(1000000000))) {
        return 0;
    }
    vt_sleep_ms(POLL_MS);
    return 1;
}

struct vt_json *vt_deploy_status(struct vt_deploy *run, size_t host,
                                 const char *chain)
{
    const struct vt_net_host *asked = run->node;
    SCOPED_JSON node = nullptr;
    struct vt_json *status = nullptr;

    run->node = &run->file.inventory.hosts[host];
    if (vt_deploy_run(run, &node, "rpc", "node.status") == 0) {
        if (!vt_json_text_is(node, "name", run->node->name)) {
            (void)vt_cli_failed(run->cli, "%s answers at the address of %s",
                                vt_json_text_or(node, "name", "another node"),
                                run->node->name);
        } else if (chain == nullptr) {
            status = vt_json_hold(node);
        } else {
            (void)vt_deploy_run(run, &status, "chain", "status", chain);
        }
    }
    vt_deploy_allow_silence(run);
    run->node = asked;
    return status;
}

enum vt_deploy_health vt_deploy_health(struct vt_deploy *run, size_t host,
                                       const char *chain)
{
    SCOPED_JSON status = vt_deploy_status(run, host, chain);

    if (status == nullptr) {
        return VT_HEALTH_SILENT;
    }
    (void)snprintf(run->silence, sizeof run->silence,
                   "%s is behind, halted or cut off from the validators",
                   run->file.inventory.hosts[host].name);
    return vt_json_bool_or(status, "caught_up", 0) &&
                   vt_json_bool_or(status, "quorum_reachable", 0) &&
                   !vt_json_bool_or(status, "halted", 0)
               ? VT_HEALTH_READY
               : VT_HEALTH_UNREADY;
}

/* Prefers a data node, because a token uploads only to its own node. A host
 * that is leaving may be the only one that the chain admits so far. */
int vt_deploy_choose_node(struct vt_deploy *run, size_t chain)
{
    const struct vt_deployment *d = &run->file;
    const uint64_t hosts = d->chains[chain].hosts & d->own_hosts;
    const uint64_t tiers[] = {hosts & d->data_hosts, hosts & ~d->data_hosts,
                              run->kept.chains[chain] & d->own_hosts};
    const uint64_t start_ns = vt_clock_mono_ns();
    unsigned seconds = 0;

    do {
        for (size_t n = 0; n < 3 * run->host_count; n++) {
            const size_t i = n % run->host_count;
            const enum vt_deploy_health health =
                (tiers[n / run->host_count] & VT_HOST_BIT(i)) == 0
                    ? VT_HEALTH_SILENT
                    : vt_deploy_health(run, i, d->chains[chain].name);

            if (health == VT_HEALTH_READY) {
                run->node = &d->inventory.hosts[i];
                return 1;
            }
            seconds = health == VT_HEALTH_UNREADY ? READY_S : seconds;
        }
    } while (vt_deploy_keeps_waiting(run, start_ns, seconds));
    return 0;
}

/* ---- the operator -------------------------------------------------------- */

static int needs_operator(const struct vt_deploy *run, size_t index)
{
    const struct vt_deployment *d = &run->file;
    int needs = vt_doc_count(&run->chains[index].wanted, "permissions") > 0;

    for (size_t i = 0; i < d->application_count; i++) {
        needs |= d->applications[i].chain == &d->chains[index];
    }
    return needs;
}

/* Its applications stop when its certificate ends, so that lasts ten years. */
static int certify_operator(struct vt_deploy *run, const char *chain)
{
    SCOPED_JSON rights = NULL;
    const char *held;
    char roles[512];

    if (vt_deploy_run(run, &rights, "permissions", "show", run->operator,
                      "--chain", chain) != 0) {
        return run->cli->exit_code;
    }
    held = vt_json_text_or(rights, "account.roles", "");
    if (vt_json_text_is(rights, "account.status", "valid") &&
        vt_list_has(held, ROLE) &&
        vt_json_u64_or(rights, "account.not_after_ms", 0) >
            (uint64_t)vt_clock_wall_ms() + RENEW_MS) {
        return 0;
    }
    (void)snprintf(roles, sizeof roles, "%s%s", held,
                   vt_list_has(held, ROLE) ? ""
                   : held[0] == '\0'       ? ROLE
                                           : "," ROLE);
    return vt_deploy_step(run, chain,
                          "certify the governor as " ROLE " and publisher")
               ? vt_deploy_sign(run, "certificates", "enroll", run->operator,
                                roles, "--publisher", "--days=3650", "--chain",
                                chain)
               : 0;
}

/* ---- subchains ----------------------------------------------------------- */

/* On an open main chain, anybody may have taken the name first. */
static int check_registration(struct vt_deploy *run, size_t index,
                              const struct vt_json *entry)
{
    const struct vt_deployment_chain *chain = &run->file.chains[index];
    struct vt_hash id;

    return vt_json_get_hash(entry, "id", &id, NULL) == VT_OK &&
                   vt_hash_eq(&id, &run->chains[index].id)
               ? 0
               : vt_cli_failed(
                     run->cli,
                     "%s: %s has registered another chain as %s on "
                     "main; choose another name, and move %s/" VT_NET_ADMIN
                     "/%s.ini away",
                     chain->where, vt_json_text_or(entry, "owner", ""),
                     chain->name, run->dir, chain->name);
}

/* The nodes run it from their own files. The registration lets funds move
 * between it and the main chain. */
static int register_chain(struct vt_deploy *run, size_t index)
{
    const struct vt_deployment_chain *chain = &run->file.chains[index];
    SCOPED_DOC founded = {.first = NULL};
    SCOPED_BUF others = VT_BUF_INIT(VT_NET_FILE_MAX);
    SCOPED_JSON registry = NULL;
    struct vt_err err = VT_ERR_INIT;
    char path[PATH_MAX];

    if (vt_deploy_run(run, &registry, "chain", "registry") != 0) {
        return run->cli->exit_code;
    }
    if (vt_json_named(registry, chain->name) != NULL) {
        return check_registration(run, index,
                                  vt_json_named(registry, chain->name));
    }
    if (!vt_deploy_step(run, chain->name, "register it on main")) {
        return 0;
    }
    (void)vt_deploy_path(run, path, VT_NET_ADMIN "/%s.ini", chain->name);
    if (vt_doc_read(&founded, path, vt_view_of(NULL, 0), &err) != VT_OK) {
        return vt_cli_fail_err(run->cli, &err);
    }
    for (size_t i = 0; i < run->file.inventory.count; i++) {
        const char *name = run->file.inventory.hosts[i].name;

        if ((chain->hosts & VT_HOST_BIT(i)) != 0 &&
            vt_doc_find(&founded, "validators", name) == NULL) {
            (void)vt_buf_printf(&others, "%s,", name);
        }
    }
    return vt_deploy_sign(
        run, "chain", "create", chain->name, "--genesis", path,
        "--non-validators", vt_buf_text(&others),
        strcmp(vt_doc_value(&founded, "channel", "access", ""), "listed") == 0
            ? "--private"
            : NULL);
}

/* ---- data nodes ---------------------------------------------------------- */

static int certify_data_node(struct vt_deploy *run, const char *chain,
                             size_t index)
{
    const struct vt_net_host *host = &run->file.inventory.hosts[index];
    SCOPED_JSON bound = NULL;
    struct vt_address address;
    struct vt_err err = VT_ERR_INIT;
    struct vt_cert_info info = {.id = "?"};
    char account[VT_BECH32_TEXT_MAX];
    char params[256];
    char path[PATH_MAX];

    if (vt_deploy_account(run, index, &address, account) != 0) {
        return run->cli->exit_code;
    }
    /* A dry run may come before the certificate. */
    (void)vt_cert_info_load(
        vt_deploy_path(run, path, "%s/node.crt", host->name), &info, &err);
    (void)snprintf(params, sizeof params,
                   "{\"chain\": \"%s\", \"account\": \"%s\"}", chain, account);
    (void)vt_deploy_run(run, &bound, "rpc", "certificates.participant", params);
    if (vt_deploy_allow_missing(run) != 0 ||
        vt_json_text_is(bound, "value.certificate", info.id) ||
        !vt_deploy_step(run, chain, "certify the data node %s", host->name)) {
        return run->cli->exit_code;
    }
    return vt_deploy_sign(run, "data-node", "add", path, "--account", account,
                          "--chain", chain);
}

static int certify_data_nodes(struct vt_deploy *run,
                              const struct vt_deployment_chain *chain)
{
    static const char *const command[] = {"data-node", "add"};
    int code = 0;

    for (size_t i = 0; i < run->file.inventory.count && code == 0; i++) {
        if ((run->file.data_hosts & chain->hosts & VT_HOST_BIT(i)) != 0 &&
            vt_cli_find(command, 2) != NULL) {
            code = certify_data_node(run, chain->name, i);
        }
    }
    return code;
}

int vt_deploy_await_data_nodes(struct vt_deploy *run,
                               const struct vt_deployment_chain *chain)
{
    const uint64_t start_ns = vt_clock_mono_ns();
    const size_t all =
        (size_t)__builtin_popcountll(run->file.data_hosts & chain->hosts);
    size_t count = 0;

    do {
        SCOPED_JSON nodes = NULL;

        if (vt_deploy_run(run, &nodes, "data-node", "list", "--chain",
                          chain->name) != 0) {
            return run->cli->exit_code;
        }
        count = 0;
        VT_JSON_FOR (node, nodes) {
            count += vt_json_bool_or(node, "is_certified", 1) != 0;
        }
    } while (count < all && count < COPIES &&
             vt_clock_mono_ns() - start_ns <
                 REGISTER_S * UINT64_C(1000000000) &&
             vt_deploy_keeps_waiting(run, start_ns, REGISTER_S));
    return count > 0 ? 0
                     : vt_cli_failed(run->cli,
                                     "no data node has registered on %s; see "
                                     "`vtchain data-node status --chain %s`",
                                     chain->name, chain->name);
}

/* ---- all of them --------------------------------------------------------- */

static int set_up_chain(struct vt_deploy *run, size_t index)
{
    const struct vt_deployment *d = &run->file;
    const struct vt_deployment_chain *chain = &d->chains[index];
    int code = index == 0 ? 0 : register_chain(run, index);

    if (code == 0 && needs_operator(run, index)) {
        code = certify_operator(run, chain->name);
    }
    code = code != 0 ? code : vt_deploy_govern(run, index);
    code = code != 0 ? code : certify_data_nodes(run, chain);
    for (size_t i = 0; i < d->asset_count && code == 0; i++) {
        if (d->assets[i].chain == chain) {
            code = vt_deploy_asset(run, &d->assets[i]);
        }
    }
    for (size_t i = 0; i < d->application_count && code == 0; i++) {
        if (d->applications[i].chain == chain) {
            code = vt_deploy_application(run, &d->applications[i]);
        }
    }
    return code;
}

int vt_deploy_steps(struct vt_deploy *run)
{
    int may_run = !run->is_new || (run->deadline_ns != 0 && run->writes);
    int code = 0;

    (void)snprintf(run->silence, sizeof run->silence, "none has been started");
    for (size_t i = 0; i < run->file.chain_count && code == 0; i++) {
        const struct vt_deployment_chain *chain = &run->file.chains[i];

        if (may_run && vt_deploy_choose_node(run, i)) {
            code = set_up_chain(run, i);
        } else {
            vt_deploy_defer(run, chain->name, "no node %sis ready: %s",
                            may_run || i == 0 ? "" : "of main ", run->silence);
            may_run &= i != 0;
        }
    }
    return code != 0 || !may_run ? code : vt_deploy_hand_over(run);
}
