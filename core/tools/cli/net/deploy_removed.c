/* SPDX-License-Identifier: Apache-2.0
 *
 * deploy_removed.c - the records of hosts that lose a duty or are removed.
 *
 * A host's last node.ini says which duties it has. The record of a removed host
 * stays in admin/hosts until it is relieved of them. It then moves to
 * admin/removed/NAME.json, and once the host's folder is gone and its
 * certificates are revoked, to admin/removed/PUBLIC_KEY.revoked.
 */
#include "base/alloc.h"
#include "cli/net/deploy.h"
#include "net/loop.h"

#include <string.h>
#include <unistd.h>

#define REMOVED VT_NET_ADMIN "/removed"
/* As long as the first lists, because no job renews them. */
#define CRL_VALID_MS (INT64_C(5) * 365 * 86400000)

/* ---- certificates -------------------------------------------------------- */

/* Another host may be called like this one's API or pages. */
static bool is_issued_to(const struct vt_deploy *run, const char *subject,
                         const char *host)
{
    char api[VT_NODE_NAME_MAX + 1];
    char pages[VT_NODE_NAME_MAX + 1];
    char path[PATH_MAX];

    (void)snprintf(api, sizeof api, "%.59s-api", host);
    (void)snprintf(pages, sizeof pages, "%.57s-pages", host);
    return strcmp(subject, host) == 0 ||
           ((strcmp(subject, api) == 0 || strcmp(subject, pages) == 0) &&
            !vt_deploy_exists(vt_deploy_path(
                run, path, VT_NET_ADMIN "/hosts/%s.json", subject)));
}

/* Reads the register, which needs no password. The caller frees *out. */
static int list_certificates(struct vt_deploy *run,
                             struct vt_register_entry **out, size_t *count)
{
    struct vt_authority *ca = nullptr;
    struct vt_err err = VT_ERR_INIT;
    char path[PATH_MAX];
    vt_status status =
        vt_authority_open(vt_deploy_path(run, path, VT_NET_ADMIN "/ca"),
                          vt_clock_wall_ms(), &ca, &err);

    if (status == VT_OK) {
        status = vt_authority_list(ca, out, count, &err);
    }
    vt_authority_free(ca);
    return vt_cli_check(run->cli, status, &err);
}

int vt_deploy_check_revoked(struct vt_deploy *run, size_t host, bool is_known)
{
    const struct vt_net_host *node = &run->file.inventory.hosts[host];
    const char *where =
        vt_doc_find(&run->file.source, "hosts", node->name)->where;
    struct vt_register_entry *entries = nullptr;
    char path[PATH_MAX];
    size_t count = 0;
    bool is_revoked = false;

    if (vt_deploy_exists(vt_deploy_path(run, path, REMOVED "/%s.revoked",
                                        node->public_key))) {
        return vt_cli_bad_input(run->cli,
                                "%s: this request has the key of a host that "
                                "was removed; ask for one with new keys",
                                where);
    }
    if (!is_known || list_certificates(run, &entries, &count) != 0) {
        return run->cli->exit_code;
    }
    for (size_t i = 0; i < count; i++) {
        if (strcmp(entries[i].name, node->name) == 0) {
            is_revoked = entries[i].revoked_ms != 0;
        }
    }
    vt_free(entries);
    return !is_revoked
               ? 0
               : vt_cli_bad_input(run->cli,
                                  "%s: the certificate of %s was revoked, so "
                                  "its key gets no other. Take the host out of "
                                  "the file and follow this command's advice; "
                                  "the name then gets new keys",
                                  where, node->name);
}

/* The lists are written even if nothing is left to revoke, because an earlier
 * run may have been stopped before that. */
static int revoke_host(struct vt_deploy *run, const char *name)
{
    struct vt_register_entry *entries = nullptr;
    struct vt_err err = VT_ERR_INIT;
    vt_status status = VT_OK;
    size_t count = 0;

    vt_deploy_report(run, "revoke", name, nullptr, nullptr);
    if (!run->writes || vt_deploy_unlock(run) != 0 ||
        list_certificates(run, &entries, &count) != 0) {
        return run->cli->exit_code;
    }
    for (size_t i = 0; i < count && status == VT_OK; i++) {
        if (entries[i].revoked_ms == 0 &&
            is_issued_to(run, entries[i].name, name)) {
            status = vt_authority_revoke(run->ca.a, entries[i].serial,
                                         "cessationOfOperation", &err);
        }
    }
    vt_free(entries);
    if (status == VT_OK) {
        status = vt_authority_write_lists(run->ca.a, CRL_VALID_MS, &err);
    }
    return vt_cli_check(run->cli, status, &err);
}

/* ---- hosts that were relieved -------------------------------------------- */

static int load_record(struct vt_deploy *run, const char *path,
                       struct vt_net_host *out)
{
    struct vt_err err = VT_ERR_INIT;

    *out = (struct vt_net_host){};
    return vt_net_request_load(path, out, &err) == VT_OK
               ? 0
               : vt_cli_failed(run->cli, "%s; restore it from your backup",
                               err.text);
}

static bool is_requested_again(const struct vt_deploy *run,
                               const struct vt_net_host *host)
{
    for (size_t i = 0; i < run->file.inventory.count; i++) {
        if (strcmp(run->file.inventory.hosts[i].public_key, host->public_key) ==
            0) {
            return true;
        }
    }
    return false;
}

static void finish_removal(void *ctx, const char *name)
{
    struct vt_deploy *run = ctx;
    const struct vt_doc_row *row =
        vt_doc_find(&run->file.source, "hosts", name);
    struct vt_net_host host;
    char folder[PATH_MAX];
    char record[PATH_MAX];
    char revoked[PATH_MAX];
    const bool has_folder =
        vt_deploy_exists(vt_deploy_path(run, folder, "%s", name));

    (void)vt_deploy_path(run, record, REMOVED "/%s.json", name);
    if (run->cli->exit_code != 0 || load_record(run, record, &host) != 0) {
        return;
    }
    if (is_requested_again(run, &host)) {
        (void)vt_cli_bad_input(run->cli,
                               "%s: a request has the key of %s, which was "
                               "removed; ask for one with new keys",
                               run->file.path, name);
    } else if (has_folder && row != nullptr) {
        (void)vt_cli_bad_input(run->cli,
                               "%s: an earlier host %s was removed; stop its "
                               "node and delete %s, and the name gets new keys",
                               row->where, name, folder);
    } else if (has_folder) {
        vt_deploy_note(run,
                       "%s is no longer a host, and no chain, files or history "
                       "depend on it: stop its node,\ndelete %s and repeat "
                       "this command, which then revokes its certificates.\n",
                       name, folder);
    } else if (revoke_host(run, name) == 0) {
        (void)vt_deploy_move(run, record,
                             vt_deploy_path(run, revoked, REMOVED "/%s.revoked",
                                            host.public_key));
    }
}

bool vt_deploy_was_relieved(const struct vt_deploy *run, const char *name)
{
    char path[PATH_MAX];

    return vt_deploy_exists(
        vt_deploy_path(run, path, REMOVED "/%s.json", name));
}

/* The file that exists once another organisation has been given the address of
 * a removed host. */
static const char *displaced_mark(const struct vt_deploy *run, const char *host,
                                  char out[PATH_MAX])
{
    return vt_deploy_path(run, out, VT_NET_ADMIN "/hosts/%s.displaced", host);
}

/* The record moves last, so that a stopped run is completed by the next. */
int vt_deploy_relieve(struct vt_deploy *run, size_t host)
{
    const char *name = run->file.inventory.hosts[host].name;
    char path[PATH_MAX];
    char to[PATH_MAX];

    run->has_relieved = true;
    if (host < run->file.inventory.count) {
        run->relieved |= VT_HOST_BIT(host);
        return 0;
    }
    vt_dir_remove(vt_deploy_path(run, path, VT_DEPLOY_WRITTEN "/%s", name));
    (void)unlink(
        vt_deploy_path(run, path, VT_NET_ADMIN "/hosts/%s.token", name));
    (void)unlink(vt_deploy_restart_mark(run, host, path));
    (void)unlink(displaced_mark(run, name, path));
    return vt_deploy_move(
        run, vt_deploy_path(run, path, VT_NET_ADMIN "/hosts/%s.json", name),
        vt_deploy_path(run, to, REMOVED "/%s.json", name));
}

/* ---- kept duties --------------------------------------------------------- */

/* Is a host of an earlier run still in the file, and spelt as it was? */
static void recall_host(void *ctx, const char *name)
{
    struct vt_deploy *run = ctx;
    const struct vt_doc_row *row =
        vt_doc_find(&run->file.source, "hosts", name);
    const size_t index = run->host_count;
    char path[PATH_MAX];

    if (row != nullptr && strcmp(row->key, name) != 0) {
        (void)vt_cli_bad_input(run->cli,
                               "%s: this host is called %s; with other letters "
                               "it would be a new node with new keys",
                               row->where, name);
    }
    if (row != nullptr && run->writes) {
        (void)unlink(displaced_mark(run, name, path));
    }
    if (row != nullptr || run->cli->exit_code != 0) {
        return;
    }
    if (index == VT_NET_HOSTS_MAX) {
        (void)vt_cli_bad_input(run->cli,
                               "%s: with those that it removes, there would be "
                               "more than %u hosts; remove hosts first, and "
                               "add the others afterwards",
                               run->file.path, VT_NET_HOSTS_MAX);
        return;
    }
    (void)vt_deploy_path(run, path, VT_NET_ADMIN "/hosts/%s.json", name);
    if (load_record(run, path, &run->file.inventory.hosts[index]) != 0) {
        return;
    }
    run->host_count++;
    run->kept.chains[0] |= VT_HOST_BIT(index);
    if (vt_deploy_exists(vt_deploy_path(
            run, path, VT_DEPLOY_WRITTEN "/%s/grants/token-admin.ini", name))) {
        run->kept.own |= VT_HOST_BIT(index);
    }
    /* The operator's token must not go to an address that another organisation
     * has taken over. Its node may still run there after it has left the file.
     */
    (void)displaced_mark(run, name, path);
    if ((vt_deployment_hosts_at(&run->file, &run->file.inventory.hosts[index]) &
         ~run->file.own_hosts) != 0) {
        (void)vt_deploy_save(run, path, vt_view_str(""));
    } else if (!vt_deploy_exists(path)) {
        run->file.own_hosts |= run->kept.own & VT_HOST_BIT(index);
    }
}

/* Both must run until the old one has handed everything over. */
int vt_deploy_check_addresses(struct vt_deploy *run)
{
    const struct vt_deployment *d = &run->file;

    for (size_t i = d->inventory.count; i < run->host_count; i++) {
        const struct vt_net_host *old = &d->inventory.hosts[i];
        const uint64_t heirs = vt_deployment_hosts_at(d, old);
        SCOPED_JSON status =
            heirs == 0 ? nullptr : vt_deploy_status(run, i, nullptr);

        if (status != nullptr) {
            const char *heir = d->inventory.hosts[__builtin_ctzll(heirs)].name;

            return vt_cli_bad_input(
                run->cli,
                "%s: %s still runs at this address, and must hand over its "
                "duties first; give %s other ports, or add it once %s has been "
                "removed",
                vt_doc_find(&d->source, "hosts", heir)->where, old->name, heir,
                old->name);
        }
    }
    return run->cli->exit_code;
}

/* Whether the host's INI has this option, and the file no longer gives it by a
 * key of [nodes] or [host.NAME]. */
static bool may_lose(const struct vt_deploy *run, size_t host,
                     const struct vt_doc *ini, const char *section,
                     const char *key)
{
    char option[64];

    (void)snprintf(option, sizeof option, "%s.%s", section, key);
    return vt_doc_find(ini, section, key) != nullptr &&
           (host >= run->file.inventory.count ||
            !vt_deployment_sets(&run->file, host, option));
}

static int recall_duties(struct vt_deploy *run, size_t host)
{
    const struct vt_deployment *d = &run->file;
    struct vt_deploy_duties *kept = &run->kept;
    const uint64_t bit = VT_HOST_BIT(host);
    SCOPED_DOC ini = {};
    bool has_files;
    bool has_archive;
    uint64_t files;
    uint64_t archive;

    if (vt_deploy_read_written(run, d->inventory.hosts[host].name, &ini) != 0) {
        return run->cli->exit_code;
    }
    has_files = vt_doc_find(&ini, "hosting", "url") != nullptr;
    has_archive = vt_doc_find(&ini, "archive", "folder") != nullptr ||
                  vt_doc_find(&ini, "archive", "s3") != nullptr;
    files = may_lose(run, host, &ini, "hosting", "url") ? bit : 0;
    archive = may_lose(run, host, &ini, "archive", "folder") ||
                      may_lose(run, host, &ini, "archive", "s3")
                  ? bit
                  : 0;
    for (size_t i = 0; i < d->chain_count; i++) {
        const uint64_t hosts = d->chains[i].hosts;

        if (vt_doc_find(&ini, "chains", d->chains[i].name) != nullptr) {
            kept->chains[i] |= bit & ~hosts;
            kept->files[i] |=
                (files & ~d->data_hosts) | (has_files ? bit & ~hosts : 0);
            kept->archives[i] |= (archive & ~d->archive_hosts) |
                                 (has_archive ? bit & ~hosts : 0);
        }
        kept->any_files |= kept->files[i];
        kept->any_archive |= kept->archives[i];
        kept->any |= kept->chains[i] | kept->files[i] | kept->archives[i];
    }
    return 0;
}

int vt_deploy_recall_hosts(struct vt_deploy *run)
{
    char path[PATH_MAX];

    run->host_count = run->file.inventory.count;
    run->file.own_hosts &= run->file.all_hosts;
    run->kept = (struct vt_deploy_duties){};
    (void)vt_dir_each(vt_deploy_path(run, path, REMOVED), ".json",
                      finish_removal, run);
    (void)vt_dir_each(vt_deploy_path(run, path, VT_NET_ADMIN "/hosts"), ".json",
                      recall_host, run);
    for (size_t i = 0; i < run->host_count && run->cli->exit_code == 0; i++) {
        if ((run->relieved & VT_HOST_BIT(i)) == 0) {
            (void)recall_duties(run, i);
        }
    }
    return run->cli->exit_code;
}
