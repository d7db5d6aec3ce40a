/* SPDX-License-Identifier: Apache-2.0
 *
 * deploy_govern.c - carries a deployment's changes to a running chain.
 *
 * Only what has changed in the file since it was last applied is sent. What the
 * governors have changed by other commands therefore stays.
 */
#include "cli/net/deploy.h"

#include "net/loop.h"

#include <string.h>

#define SWITCH_S 300u /* for a scheduled change to take effect */

struct governing {
    struct vt_deploy *run;
    const struct vt_deployment_chain *chain;
    struct vt_deploy_chain *c;
    int is_unfinished;
};

/* ---- the read policy ----------------------------------------------------- */

/* Gives the live list with the items that the file has added or removed.
 * Returns 1 if that differs from the live one. */
static int merge_list(const struct governing *g, const struct vt_json *policy,
                      const char *key, struct vt_buf *out)
{
    const char *before = vt_doc_value(&g->c->applied, "channel", key, "");
    const char *after = vt_doc_value(&g->c->wanted, "channel", key, "");
    const char *list = after;
    char name[VT_NET_HOST_TEXT];
    int differs = 0;

    VT_JSON_FOR (item, vt_json_at(policy, key)) {
        const char *live = vt_json_text_or(item, "", "");

        if (vt_list_has(before, live) && !vt_list_has(after, live)) {
            differs = 1;
        } else {
            (void)vt_buf_printf(out, "%s%s", out->len == 0 ? "" : ",", live);
        }
    }
    while (vt_item_copy(&list, name, sizeof name) > 0) {
        if (!vt_list_has(before, name) &&
            !vt_list_has(vt_buf_text(out), name)) {
            (void)vt_buf_printf(out, "%s%s", out->len == 0 ? "" : ",", name);
            differs = 1;
        }
    }
    return differs;
}

static int is_policy_changed(const struct governing *g, const char *key)
{
    return strcmp(vt_doc_value(&g->c->applied, "channel", key, ""),
                  vt_doc_value(&g->c->wanted, "channel", key, "")) != 0;
}

static int set_policy(struct governing *g)
{
    static const char *const keys[][2] = {{"access", "--access"},
                                          {"organisations", "--organisations"},
                                          {"roles", "--roles"}};
    const char *words[12] = {"read-policy", "set", g->chain->name};
    SCOPED_BUF names = VT_BUF_INIT(VT_NET_FILE_MAX);
    SCOPED_JSON live = NULL;
    SCOPED_JSON later = NULL;
    size_t count = 3;

    if (vt_deploy_run(g->run, &live, "read-policy", "show", g->chain->name) !=
        0) {
        return g->run->cli->exit_code;
    }
    for (size_t i = 0; i < 3; i++) {
        const char *value =
            vt_doc_value(&g->c->wanted, "channel", keys[i][0], "");

        if (is_policy_changed(g, keys[i][0]) &&
            (i > 0 || !vt_json_text_is(live, "access", value))) {
            words[count++] = keys[i][1];
            words[count++] = value;
        }
    }
    if (merge_list(g, live, "certificates", &names)) {
        words[count++] = "--certificates";
        words[count++] = vt_buf_text(&names);
    }
    if (count == 3 ||
        !vt_deploy_step(g->run, g->chain->name, "change the read policy") ||
        vt_deploy_run_words(g->run, 1, words, NULL) != 0 ||
        vt_deploy_run(g->run, &later, "read-policy", "show", g->chain->name) !=
            0) {
        return g->run->cli->exit_code;
    }
    if (!vt_json_is_null(vt_json_at(later, "proposed"))) {
        g->is_unfinished = 1;
        vt_deploy_defer(g->run, g->chain->name,
                        "the read policy needs more governors; see `vtchain "
                        "read-policy show %s`",
                        g->chain->name);
    }
    return 0;
}

/* ---- changes that begin an epoch ----------------------------------------- */

/* Gives the epoch once no change is scheduled. */
static int settle(struct governing *g, uint64_t *epoch)
{
    const uint64_t start_ns = vt_clock_mono_ns();

    do {
        SCOPED_JSON status = NULL;

        if (vt_deploy_run(g->run, &status, "chain", "status", g->chain->name) !=
            0) {
            return g->run->cli->exit_code;
        }
        *epoch = vt_json_u64_or(status, "epoch", 0);
        if (vt_json_is_null(vt_json_at(status, "switch")) || !g->run->writes) {
            return 0;
        }
    } while (vt_deploy_keeps_waiting(g->run, start_ns, SWITCH_S));
    return vt_cli_time_over(g->run->cli,
                            "a change of %s has not taken effect yet; see "
                            "`vtchain chain status %s`, and repeat the command",
                            g->chain->name, g->chain->name);
}

/* A chain takes one such change at a time. */
static int change(struct governing *g, const char *const *words,
                  const char *what)
{
    uint64_t before = 0;
    uint64_t after = 0;

    if (g->is_unfinished) {
        vt_deploy_defer(g->run, g->chain->name, "%s, after that", what);
        return 0;
    }
    if (!vt_deploy_step(g->run, g->chain->name, "%s", what) ||
        settle(g, &before) != 0 ||
        vt_deploy_run_words(g->run, 1, words, NULL) != 0 ||
        settle(g, &after) != 0) {
        return g->run->cli->exit_code;
    }
    if (after == before) {
        g->is_unfinished = 1;
        vt_deploy_defer(g->run, g->chain->name,
                        "that needs more governors or ready validators; see "
                        "`vtchain proposal list --chain %s`",
                        g->chain->name);
    }
    return 0;
}

static void add_setting(const struct vt_json *live,
                        const struct vt_doc_row *row, const char *value,
                        struct vt_doc *settings)
{
    char name[256];

    (void)snprintf(name, sizeof name, "%s.%s", row->section, row->key);
    if (strcmp(vt_json_text_or(vt_json_named(live, name), "value", ""),
               value) != 0) {
        vt_doc_set(settings, "", name, "%s=%s", name, value);
    }
}

static int set_parameters(struct governing *g)
{
    const char *words[VT_DEPLOY_WORDS_MAX + 1] = {"chain", "set",
                                                  g->chain->name};
    SCOPED_DOC settings = {.first = NULL};
    SCOPED_BUF what = VT_BUF_INIT(VT_NET_FILE_MAX);
    SCOPED_JSON live = NULL;
    size_t count = 3;

    if (vt_deploy_run(g->run, &live, "chain", "params", g->chain->name) != 0) {
        return g->run->cli->exit_code;
    }
    VT_DOC_FOR (row, &g->c->wanted_parameters) {
        if (!vt_doc_has(&g->c->applied_parameters, row)) {
            add_setting(vt_json_at(live, "parameters"), row, row->value,
                        &settings);
        }
    }
    VT_DOC_FOR (row, &g->c->applied_parameters) {
        if (vt_doc_find(&g->c->wanted_parameters, row->section, row->key) ==
            NULL) {
            add_setting(vt_json_at(live, "parameters"), row, "", &settings);
        }
    }
    if (settings.has_failed || settings.count > VT_CLI_ARGS_MAX - 1) {
        return vt_cli_failed(g->run->cli,
                             "%s: change fewer than %u parameters at a time",
                             g->chain->where, VT_CLI_ARGS_MAX);
    }
    (void)vt_buf_printf(&what, "set");
    VT_DOC_FOR (row, &settings) {
        words[count++] = row->value;
        (void)vt_buf_printf(&what, " %s", row->value);
    }
    return count == 3 ? 0 : change(g, words, vt_buf_text(&what));
}

/* ---- validators ---------------------------------------------------------- */

int vt_deploy_is_validator(struct vt_deploy *run, const char *chain,
                           const char *name, int *out)
{
    SCOPED_JSON epochs = NULL;
    char params[64];

    (void)snprintf(params, sizeof params, "{\"chain\": \"%s\"}", chain);
    *out = 0;
    if (vt_deploy_run(run, &epochs, "rpc", "chain.epochs", params) != 0) {
        return run->cli->exit_code;
    }
    VT_JSON_FOR (member,
                 vt_json_at(vt_json_item(epochs, vt_json_count(epochs) - 1),
                            "members")) {
        *out |= vt_json_text_is(member, "", name);
    }
    return 0;
}

/* The chain itself refuses a set that is not ready, but only after a while. */
static int has_caught_up(struct governing *g, size_t host)
{
    const uint64_t start_ns = vt_clock_mono_ns();
    enum vt_deploy_health health;

    if ((g->run->file.own_hosts & VT_HOST_BIT(host)) == 0) {
        return 1; /* the operator's token is not valid there */
    }
    do {
        health = vt_deploy_health(g->run, host, g->chain->name);
    } while (health != VT_HEALTH_READY && g->run->writes &&
             vt_deploy_keeps_waiting(g->run, start_ns,
                                     health == VT_HEALTH_SILENT ? 0 : 20));
    return health == VT_HEALTH_READY;
}

static int add_validator(struct governing *g, size_t index)
{
    const struct vt_net_host *host = &g->run->file.inventory.hosts[index];
    char member[VT_NET_HOST_TEXT];
    char what[VT_NET_HOST_TEXT];
    const char *const words[] = {"chain", "add-validator", g->chain->name,
                                 member, NULL};
    int votes = 0;

    if ((g->chain->validators & VT_HOST_BIT(index)) == 0 ||
        vt_doc_find(&g->c->applied, "validators", host->name) != NULL ||
        vt_deploy_is_validator(g->run, g->chain->name, host->name, &votes) !=
            0 ||
        votes) {
        return g->run->cli->exit_code;
    }
    (void)snprintf(member, sizeof member, "%s = %s", host->name,
                   host->public_key);
    (void)snprintf(what, sizeof what, "make %s a validator", host->name);
    if (!g->is_unfinished && !has_caught_up(g, index)) {
        g->is_unfinished = 1;
        vt_deploy_defer(g->run, g->chain->name, "%s, once it has caught up",
                        what);
        return 0;
    }
    return change(g, words, what);
}

static int remove_validator(struct governing *g, const char *name)
{
    const char *const words[] = {"chain", "remove-validator", g->chain->name,
                                 name, NULL};
    char what[VT_NET_HOST_TEXT];
    int votes = 0;

    if (vt_doc_find(&g->c->wanted, "validators", name) != NULL ||
        vt_deploy_is_validator(g->run, g->chain->name, name, &votes) != 0 ||
        !votes) {
        return g->run->cli->exit_code;
    }
    (void)snprintf(what, sizeof what, "remove the validator %s", name);
    return change(g, words, what);
}

int vt_deploy_govern(struct vt_deploy *run, size_t chain)
{
    struct governing g = {run, &run->file.chains[chain], &run->chains[chain],
                          0};
    SCOPED_BUF text = VT_BUF_INIT(VT_DEPLOY_TEXT_MAX);
    char path[PATH_MAX];
    uint64_t epoch;
    int code;

    if (!g.c->is_pending) {
        return 0;
    }
    /* An interrupted run may have left its change scheduled. */
    code = settle(&g, &epoch);
    code = code != 0 ? code : set_policy(&g);
    code = code != 0 ? code : set_parameters(&g);
    for (size_t i = 0; i < run->file.inventory.count && code == 0; i++) {
        code = add_validator(&g, i);
    }
    VT_DOC_FOR (row, &g.c->applied) {
        if (code == 0 && strcmp(row->section, "validators") == 0) {
            code = remove_validator(&g, row->key);
        }
    }
    if (code != 0 || g.is_unfinished) {
        return code;
    }
    vt_doc_print(&g.c->wanted, &text);
    return text.failed != VT_OK
               ? vt_cli_no_memory(run->cli)
               : vt_deploy_save(
                     run, vt_deploy_record(run, g.chain, "chain", "", path),
                     vt_buf_view(&text));
}
