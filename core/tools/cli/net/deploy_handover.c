/* SPDX-License-Identifier: Apache-2.0
 *
 * deploy_handover.c - finds out what still depends on a host that is losing a
 * duty: its vote, its copies of files, or its archive.
 *
 * The governor ends the host's role as a data node. That makes its copies
 * vacant, so the nodes pass them on by themselves, whether the host runs or
 * not.
 */
#include "base/bytes.h"
#include "cli/net/deploy.h"
#include "net/loop.h"

#include <stdarg.h>
#include <string.h>

struct handover {
    struct vt_deploy *run;
    size_t host;
    const char *name;
    bool is_abandoned;
    /* The first thing that depends on the host, and its chain. */
    char obstacle[1024], chain[64];
};

__attribute__((format(printf, 3, 4))) static void hold_up(struct handover *h,
                                                          const char *chain,
                                                          const char *format,
                                                          ...)
{
    va_list args;

    va_start(args, format);
    (void)vsnprintf(h->obstacle, sizeof h->obstacle, format, args);
    va_end(args);
    (void)snprintf(h->chain, sizeof h->chain, "%s", chain);
}

static bool is_clear(const struct handover *h)
{
    return h->obstacle[0] == '\0' && h->run->cli->exit_code == 0;
}

static bool is_among(const struct handover *h, uint64_t hosts)
{
    return (hosts & VT_HOST_BIT(h->host)) != 0;
}

static void check_vote(struct handover *h, const char *chain)
{
    int votes = 0;

    if (vt_deploy_is_validator(h->run, chain, h->name, &votes) == 0 && votes) {
        hold_up(h, chain,
                "it is a validator; if the file never made it one, run "
                "`vtchain chain remove-validator %s %s`",
                chain, h->name);
    }
}

/* ---- files --------------------------------------------------------------- */

/* Whether an address of the chain is the account of one of these hosts. */
static bool is_account_of(struct vt_deploy *run, const char *address,
                          uint64_t hosts)
{
    struct vt_address wanted;

    if (vt_address_parse(address, &wanted, nullptr) != VT_OK) {
        return false;
    }
    for (size_t i = 0; i < run->host_count; i++) {
        struct vt_address account;
        char text[VT_BECH32_TEXT_MAX];

        if ((hosts & VT_HOST_BIT(i)) != 0 &&
            vt_deploy_account(run, i, &account, text) == 0 &&
            vt_address_eq(&account, &wanted)) {
            return true;
        }
    }
    return false;
}

/* The data nodes of one chain. */
struct keepers {
    const char *chain;
    uint64_t leaving;
    uint64_t copies_max; /* that those which stay can hold */
};

static bool needs_host(const struct handover *h, const struct keepers *keepers,
                       const struct vt_json *file)
{
    uint64_t held = 0;
    bool is_holder = false;

    VT_JSON_FOR (holder, vt_json_at(file, "holders")) {
        const char *node = vt_json_text_or(holder, "node", "");

        is_holder |= is_account_of(h->run, node, VT_HOST_BIT(h->host));
        held += vt_json_text_is(holder, "state", "current") &&
                !is_account_of(h->run, node, keepers->leaving);
    }
    return is_holder && held < vt_json_u64_or(file, "copies", 0) &&
           (held == 0 || held < keepers->copies_max);
}

static void check_files(struct handover *h, const struct keepers *keepers,
                        const char *cure)
{
    SCOPED_JSON files = nullptr;
    const char *first = "";
    size_t count = 0;

    if (h->is_abandoned || vt_deploy_run(h->run, &files, "file", "list",
                                         "--chain", keepers->chain) != 0) {
        return;
    }
    VT_JSON_FOR (file, files) {
        if (needs_host(h, keepers, file) && count++ == 0) {
            first = vt_json_text_or(file, "id", "");
        }
    }
    if (count > 0) {
        hold_up(h, keepers->chain,
                "its files need more copies elsewhere: %zu, such as %s. %s; "
                "--abandon %s gives them up",
                count, first, cure, h->name);
    }
}

static bool has_successor(struct vt_deploy *run, const struct keepers *keepers)
{
    SCOPED_JSON nodes = nullptr;

    (void)vt_deploy_run(run, &nodes, "data-node", "list", "--chain",
                        keepers->chain);
    VT_JSON_FOR (node, nodes) {
        if (vt_json_bool_or(node, "is_certified", 1) &&
            !is_account_of(run, vt_json_text_or(node, "account", ""),
                           keepers->leaving)) {
            return true;
        }
    }
    return false;
}

static int end_role(const struct handover *h, const char *chain)
{
    struct vt_deploy *run = h->run;
    SCOPED_JSON bound = nullptr;
    struct vt_address address;
    char account[VT_BECH32_TEXT_MAX];
    char params[256];
    const char *certificate;

    if (vt_deploy_account(run, h->host, &address, account) != 0) {
        return run->cli->exit_code;
    }
    (void)snprintf(params, sizeof params,
                   "{\"chain\": \"%s\", \"account\": \"%s\"}", chain, account);
    (void)vt_deploy_run(run, &bound, "rpc", "certificates.participant", params);
    certificate = vt_json_text_or(bound, "value.certificate", nullptr);
    if (vt_deploy_allow_missing(run) != 0 || certificate == nullptr ||
        !vt_deploy_step(run, chain, "hand over the files of %s", h->name)) {
        return run->cli->exit_code;
    }
    /* Without roles, this removes the binding. */
    return vt_deploy_sign(run, "certificates", "grant", account, certificate,
                          "--chain", chain);
}

/* The last data node keeps its role, and so its copies, while files need it. */
static void drain(struct handover *h, size_t index)
{
    static const char *const command[] = {"data-node", "add"};
    const struct vt_deployment *d = &h->run->file;
    const struct keepers keepers = {
        d->chains[index].name, h->run->kept.files[index],
        (uint64_t)__builtin_popcountll(d->chains[index].hosts & d->data_hosts)};

    if (vt_cli_find(command, 2) == nullptr) {
        return;
    }
    if (!has_successor(h->run, &keepers) && is_clear(h)) {
        check_files(h, &keepers, "Start another data node of this chain");
    }
    if (is_clear(h) && end_role(h, keepers.chain) == 0) {
        check_files(h, &keepers,
                    "Keep it and the other data nodes running, and pay any "
                    "rent that is due");
    }
}

/* ---- history ------------------------------------------------------------- */

/* Returns run->host_count if there is none of that name. */
static size_t host_named(const struct vt_deploy *run, const char *name)
{
    size_t i = 0;

    while (i < run->host_count &&
           strcmp(run->file.inventory.hosts[i].name, name) != 0) {
        i++;
    }
    return i;
}

/* A host that has been released announces its archive until it restarts. */
static bool goes_on_archiving(const struct vt_deployment *d, uint64_t hosts,
                              size_t i)
{
    return i < d->inventory.count && (hosts & VT_HOST_BIT(i)) != 0 &&
           ((d->archive_hosts & VT_HOST_BIT(i)) != 0 ||
            vt_deployment_sets(d, i, "archive.folder") ||
            vt_deployment_sets(d, i, "archive.s3"));
}

/* Whether this node, with the archives of the hosts that stay, has every block.
 */
static bool covers_history(const struct vt_deploy *run, uint64_t hosts,
                           const struct vt_json *status)
{
    const struct vt_deployment *d = &run->file;
    const struct vt_json *retention = vt_json_at(status, "retention");
    const uint64_t first = vt_json_u64_or(retention, "complete_from", 0);

    VT_JSON_FOR (archive, vt_json_at(retention, "archives")) {
        if (goes_on_archiving(
                d, hosts,
                host_named(run, vt_json_text_or(archive, "name", ""))) &&
            vt_json_u64_or(archive, "first_height", UINT64_MAX) <= 1 &&
            vt_json_u64_or(archive, "last_height", 0) + 1 >= first) {
            return true;
        }
    }
    /* A node that prunes would go on doing so while the old archive runs. */
    return vt_json_is_null(retention) ||
           (first <= 1 && (d->archive_hosts & hosts) == 0);
}

/* `hosts` are those that stay on the chain. */
static void check_history(struct handover *h, const char *chain, uint64_t hosts)
{
    struct vt_deploy *run = h->run;

    for (size_t i = 0; i < run->file.inventory.count; i++) {
        SCOPED_JSON status = (hosts & run->file.own_hosts & VT_HOST_BIT(i)) != 0
                                 ? vt_deploy_status(run, i, chain)
                                 : nullptr;

        if (vt_json_bool_or(status, "caught_up", 0) &&
            vt_json_bool_or(status, "quorum_reachable", 0) &&
            covers_history(run, hosts, status)) {
            return;
        }
    }
    hold_up(h, chain,
            "no other host has all the blocks of its archive yet. Keep it "
            "running, and %s; --abandon %s gives the blocks up",
            vt_deployment_chain(&run->file, chain) != nullptr
                ? "restart the hosts that archive now"
                : "let a host that archives run this chain, with `vtchain "
                  "chain add-node`, `read-policy set --admit` and `chain join`",
            h->name);
}

/* ---- the hosts ----------------------------------------------------------- */

static void check_chain(struct handover *h, size_t index)
{
    const struct vt_deploy_duties *kept = &h->run->kept;
    const char *chain = h->run->file.chains[index].name;

    if (!is_among(h, kept->chains[index] | kept->files[index] |
                         kept->archives[index])) {
        return;
    }
    if (!vt_deploy_choose_node(h->run, index)) {
        hold_up(h, chain, "no node is ready: %.900s", h->run->silence);
    }
    if (is_clear(h) && is_among(h, kept->chains[index])) {
        check_vote(h, chain);
    }
    if (is_clear(h) && is_among(h, kept->files[index])) {
        drain(h, index);
    }
    if (is_clear(h) && is_among(h, kept->archives[index]) && !h->is_abandoned) {
        check_history(h, chain, h->run->file.chains[index].hosts);
    }
}

static bool lists_host(const struct handover *h, const struct vt_json *names)
{
    VT_JSON_FOR (name, names) {
        if (vt_json_text_is(name, "", h->name)) {
            return true;
        }
    }
    return false;
}

/* Whether a subchain names an own host that does not deny running it. Without
 * the operator's token a node leaves out private chains, which is no denial. */
static bool may_run(const struct handover *h, const struct vt_json *entry)
{
    const char *chain = vt_json_text_or(entry, "name", "");
    const bool is_named =
        is_among(h, h->run->file.own_hosts | h->run->kept.own) &&
        (lists_host(h, vt_json_at(entry, "members")) ||
         lists_host(h, vt_json_at(entry, "guests")));
    SCOPED_JSON status = is_named && is_among(h, h->run->file.own_hosts)
                             ? vt_deploy_status(h->run, h->host, nullptr)
                             : nullptr;

    return is_named &&
           (status == nullptr ||
            vt_json_named(vt_json_at(status, "chains"), chain) != nullptr ||
            vt_json_named(vt_json_at(status, "unavailable_chains"), chain) !=
                nullptr);
}

/* Anybody can name a node in a subchain, so only one that an own host may run
 * can hold up a removal. The governor has no say there. */
static void check_joined_chain(struct handover *h, const struct vt_json *entry)
{
    struct vt_deploy *run = h->run;
    const char *chain = vt_json_text_or(entry, "name", "");
    const struct keepers keepers = {chain, VT_HOST_BIT(h->host), 1};
    const bool is_removed = h->host >= run->file.inventory.count;
    uint64_t ready = 0;
    uint64_t unready = 0;

    for (size_t i = 0; i < run->host_count; i++) {
        if ((run->file.own_hosts & VT_HOST_BIT(i)) != 0) {
            const enum vt_deploy_health health =
                vt_deploy_health(run, i, chain);

            ready |= health == VT_HEALTH_READY ? VT_HOST_BIT(i) : 0;
            unready |= health == VT_HEALTH_UNREADY ? VT_HOST_BIT(i) : 0;
        }
    }
    if (ready == 0) {
        if (is_among(h, unready) || may_run(h, entry)) {
            hold_up(h, chain,
                    "it runs this chain, on which no node is ready; "
                    "--abandon %s gives the chain up",
                    h->name);
        }
        return;
    }
    run->node = &run->file.inventory.hosts[__builtin_ctzll(ready)];
    if (is_removed || is_among(h, run->kept.files[0])) {
        check_files(h, &keepers, "Run `vtchain data-node leave` with its key");
    }
    if (is_clear(h) && is_among(h, run->kept.archives[0]) &&
        (is_among(h, ready | unready) || may_run(h, entry))) {
        check_history(h, chain, ready & run->file.all_hosts);
    }
    /* This is last, because a listed chain shuts a former validator out. */
    if (is_clear(h) && is_removed) {
        check_vote(h, chain);
    }
}

static void check_joined_chains(struct handover *h)
{
    struct vt_deploy *run = h->run;
    SCOPED_JSON registry = nullptr;

    if (h->is_abandoned) {
        return;
    }
    if (!vt_deploy_choose_node(run, 0)) {
        hold_up(h, "main", "no node is ready: %.900s", run->silence);
        return;
    }
    (void)vt_deploy_run(run, &registry, "chain", "registry");
    VT_JSON_FOR (entry, registry) {
        const char *chain = vt_json_text_or(entry, "name", "");

        if (is_clear(h) && !vt_json_bool_or(entry, "archived", 0) &&
            vt_deployment_chain(&run->file, chain) == nullptr) {
            check_joined_chain(h, entry);
        }
    }
}

static void check_host(struct handover *h)
{
    h->obstacle[0] = '\0';
    for (size_t i = 0; i < h->run->file.chain_count && is_clear(h); i++) {
        check_chain(h, i);
    }
    if (is_clear(h) &&
        (h->host >= h->run->file.inventory.count ||
         is_among(h, h->run->kept.files[0] | h->run->kept.archives[0]))) {
        check_joined_chains(h);
    }
}

/* Returns the hosts that are left. They hand over at the same time. */
static uint64_t try_hosts(struct vt_deploy *run, uint64_t hosts,
                          bool is_last_try)
{
    for (size_t i = 0; i < run->host_count && run->cli->exit_code == 0; i++) {
        const char *name = run->file.inventory.hosts[i].name;
        struct handover h = {.run = run,
                             .host = i,
                             .name = name,
                             .is_abandoned = vt_list_has(
                                 vt_cli_text(run->cli, "abandon"), name)};

        if (!is_among(&h, hosts)) {
            continue;
        }
        check_host(&h);
        if (is_clear(&h)) {
            hosts &= ~VT_HOST_BIT(i);
            if (vt_deploy_step(run, "main", "relieve %s", name)) {
                (void)vt_deploy_relieve(run, i);
            }
        } else if (is_last_try && run->cli->exit_code == 0) {
            vt_deploy_defer(run, h.chain, "%s is still needed: %s", name,
                            h.obstacle);
        }
    }
    return hosts;
}

int vt_deploy_hand_over(struct vt_deploy *run)
{
    uint64_t left = run->kept.any;
    bool is_last_try = false;

    /* After a relief, the run plans anew and comes back for the others. */
    while (left != 0 && !is_last_try && !run->has_relieved &&
           run->cli->exit_code == 0) {
        is_last_try = !run->writes || !vt_deploy_keeps_waiting(run, 0, 0);
        left = try_hosts(run, left, is_last_try);
    }
    return run->cli->exit_code;
}

int vt_deploy_check_abandon(struct vt_deploy *run)
{
    const char *list = vt_cli_text(run->cli, "abandon");
    char name[VT_NET_HOST_TEXT];

    while (vt_item_copy(&list, name, sizeof name) > 0) {
        const size_t host = host_named(run, name);

        if ((host == run->host_count ||
             (VT_HOST_BIT(host) & run->kept.any) == 0) &&
            !vt_deploy_was_relieved(run, name)) {
            return vt_cli_usage(run->cli,
                                "--abandon: no host '%s' is handing anything "
                                "over; take it out of %s first",
                                name, run->file.path);
        }
    }
    return 0;
}
