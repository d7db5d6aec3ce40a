/* SPDX-License-Identifier: Apache-2.0
 *
 * deploy_ended.c - the chains that a deployment no longer has.
 *
 * A name is never used again: main keeps its registration, and the hosts keep
 * its data. admin/ended/NAME.ini remembers that while no node answers.
 */
#include "cli/net/deploy.h"

#include <string.h>

#define ENDED VT_NET_ADMIN "/ended/%s.ini"

/* Returns nullptr if there is none, or if no node answers. */
static const struct vt_json *registration(struct vt_deploy *run,
                                          const char *name)
{
    const struct vt_net_host *asked = run->node;

    for (size_t i = 0; i < run->host_count && run->subchains == nullptr &&
                       !run->has_asked_subchains && !run->is_new;
         i++) {
        if ((run->file.own_hosts & VT_HOST_BIT(i)) != 0) {
            run->node = &run->file.inventory.hosts[i];
            (void)vt_deploy_run(run, &run->subchains, "chain", "registry");
            vt_deploy_allow_silence(run);
        }
    }
    run->node = asked;
    run->has_asked_subchains = true;
    return vt_json_named(run->subchains, name);
}

static int refuse_running(struct vt_deploy *run, const char *name,
                          const struct vt_json *entry, const char *genesis)
{
    char cure[PATH_MAX + 128] = "";

    if (entry == nullptr || !vt_json_text_is(entry, "owner", run->operator)) {
        (void)snprintf(cure, sizeof cure,
                       ". If it was never registered, move %s away", genesis);
    }
    return vt_cli_fail(run->cli, VT_EXIT_BAD_INPUT, "genesis",
                       "%s: [chain.%s] is gone, so its nodes would stop "
                       "running it, but %s. Put it back until `vtchain chain "
                       "archive %s` has closed it%s",
                       run->file.path, name,
                       run->subchains == nullptr
                           ? "no node answers to confirm that it has ended"
                           : "main does not list it as archived",
                       name, cure);
}

/* A misspelt name must not take a chain with its funds off all nodes. */
static void end_chain(void *ctx, const char *name)
{
    struct vt_deploy *run = ctx;
    const struct vt_json *entry;
    char genesis[PATH_MAX];
    char ended[PATH_MAX];
    bool has_genesis;

    if (run->cli->exit_code != 0 ||
        vt_deployment_chain(&run->file, name) != nullptr) {
        return;
    }
    has_genesis = vt_deploy_exists(
        vt_deploy_path(run, genesis, VT_NET_ADMIN "/%s.ini", name));
    if (vt_deploy_exists(vt_deploy_path(run, ended, ENDED, name)) &&
        !has_genesis) {
        return;
    }
    entry = registration(run, name);
    if (run->cli->exit_code != 0) {
        return;
    }
    if (!vt_json_bool_or(entry, "archived", 0) &&
        (has_genesis || vt_json_text_is(entry, "owner", run->operator))) {
        (void)refuse_running(run, name, entry, genesis);
        return;
    }
    vt_deploy_report(run, "end", name, nullptr, nullptr);
    (void)(has_genesis ? vt_deploy_move(run, genesis, ended)
                       : vt_deploy_save(run, ended, vt_view_str("")));
}

/* The operator may have moved a genesis file away that the hosts still run. */
int vt_deploy_end_chains(struct vt_deploy *run)
{
    SCOPED_DOC names = {};
    char path[PATH_MAX];

    (void)vt_dir_each(vt_deploy_path(run, path, VT_NET_ADMIN), ".ini",
                      end_chain, run);
    for (size_t i = 0; i < run->host_count && run->cli->exit_code == 0; i++) {
        SCOPED_DOC ini = {};

        (void)vt_deploy_read_written(run, run->file.inventory.hosts[i].name,
                                     &ini);
        VT_DOC_FOR (row, &ini) {
            if (strcmp(row->section, "chains") == 0 &&
                !vt_deploy_exists(vt_deploy_path(
                    run, path, VT_NET_ADMIN "/%s.ini", row->key)) &&
                vt_deploy_exists(vt_deploy_path(
                    run, path, VT_DEPLOY_WRITTEN "/%s/%s.ini",
                    run->file.inventory.hosts[i].name, row->key))) {
                vt_doc_put(&names, row);
            }
        }
    }
    VT_DOC_FOR (row, &names) {
        end_chain(run, row->key);
    }
    return names.has_failed ? vt_cli_no_memory(run->cli) : run->cli->exit_code;
}

int vt_deploy_check_name(struct vt_deploy *run,
                         const struct vt_deployment_chain *chain)
{
    char path[PATH_MAX];

    if (!vt_deploy_exists(vt_deploy_path(run, path, ENDED, chain->name)) &&
        registration(run, chain->name) == nullptr) {
        return 0;
    }
    return vt_cli_fail(run->cli, VT_EXIT_BAD_INPUT, "genesis",
                       "%s: the network has or had another chain %s, and a "
                       "name is never used again; choose another",
                       chain->where, chain->name);
}
