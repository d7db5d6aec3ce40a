/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_params.c - chain params, chain set and chain upgrade.
 */
#include "base/bytes.h"
#include "base/items.h"
#include "base/text.h"
#include "base/typed.h"
#include "cli/commands.h"
#include "cli/hooks.h"
#include "cli/plugins.h"
#include "cli/table.h"
#include "cli/tx.h"
#include "config/chain_config.h"
#include "config/value.h"
#include "modules/governance/amendment.h"
#include "modules/governance/cli/changes.h"
#include "modules/governance/cli/proposals.h"
#include "modules/governance/cli/protocol.h"
#include "modules/governance/parameters.h"

#include <inttypes.h>
#include <string.h>
#include <strings.h>

void vt_cli_print_params(const struct vt_json *answer)
{
    const struct vt_json *pending = vt_json_at(answer, "pending");

    vt_cli_print_parameters(vt_json_at(answer, "parameters"));
    if (vt_json_at(answer, "consensus") != NULL) {
        vt_json_show(answer, "\nOptions of {consensus.plugin}, which `vtchain "
                             "chain switch --options` changes:\n");
    }
    VT_JSON_FOR (option, vt_json_at(answer, "consensus.options")) {
        vt_json_show(option, "  {name} = {value}\n");
    }
    if (!vt_json_is_null(pending)) {
        vt_json_show(pending, "\n{phase}, to take effect after block {at}:\n");
    }
    VT_JSON_FOR (change, vt_json_at(pending, "changes")) {
        SCOPED_BUF value = VT_BUF_INIT(SIZE_MAX);

        vt_cli_put_reading(vt_json_at(change, "reading"),
                           vt_json_text_or(change, "value", ""), &value);
        vt_json_show(change, "  {name} = ");
        (void)puts(vt_buf_text(&value));
    }
}

/* Returns 1 if `p`, at its height, is the proposal at this path of the status.
 */
static int is_proposed(const struct vt_json *status, const char *path,
                       struct vt_tx_switch *p)
{
    const struct vt_json *proposal = vt_json_at(status, path);
    SCOPED_BUF payload = VT_BUF_INIT(VT_TX_MAX);
    struct vt_hash ours;
    struct vt_hash theirs;

    p->at = vt_json_u64_or(proposal, "at", 0);
    (void)vt_tx_switch_encode(p, &payload);
    vt_tx_switch_digest(vt_buf_view(&payload), &ours);
    return vt_json_get_hash(proposal, "digest", &theirs, NULL) == VT_OK &&
           vt_hash_eq(&ours, &theirs);
}

static int has_proposals(const struct vt_json *status)
{
    return vt_json_u64_or(status, "rules", 0) >= VT_RULES_PROPOSALS;
}

/* Approvals count only for equal payloads, so a governor who repeats a pending
 * change takes its height. From VT_RULES_PROPOSALS on, vt_cli_switch_send
 * chooses among the changes that have not passed yet. */
static int propose(struct vt_cli *cli, const struct vt_json *status,
                   const struct vt_buf *text)
{
    SCOPED_BUF payload = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx_switch p = {.engine = vt_view_str(VT_AMENDMENT_NAME),
                             .options = vt_buf_view(text)};
    const int joins =
        !vt_cli_given(cli, "at") &&
        (has_proposals(status)
             ? !vt_json_text_is(status, "switch.phase", "proposed") &&
                   is_proposed(status, "switch", &p)
             : is_proposed(status, "switch", &p) ||
                   is_proposed(status, "switch.instead", &p));
    int code = joins ? 0 : vt_cli_height(cli, "at", &p.at);

    if (code == 0) {
        code = vt_tx_switch_encode(&p, &payload) == VT_OK
                   ? vt_cli_switch_send(cli, vt_buf_view(&payload), 1)
                   : vt_cli_no_memory(cli);
    }
    if (code == 0 && !has_proposals(status)) {
        vt_cli_note(cli,
                    "the change takes effect after block %" PRIu64
                    " if enough governors approve it and the validators are "
                    "ready; `vtchain chain params %s` shows its progress",
                    p.at, vt_cli_chain(cli));
    }
    return code;
}

struct plugin_search {
    const char *typed;
    int is_adapter; /* otherwise `typed` is the id of any plugin */
    const char *nearest;
    size_t distance;
};

static int compare_plugin(void *ctx, const char *file,
                          const struct vt_module *module,
                          const struct vt_err *why)
{
    struct plugin_search *search = ctx;

    (void)file, (void)why;
    if (module != NULL &&
        (!search->is_adapter || vt_module_kind(module) == VT_KIND_SETTLEMENT)) {
        const char *name = search->is_adapter ? module->stem : module->desc.id;
        const size_t distance = vt_value_distance(search->typed, name);

        if (distance < search->distance) {
            search->distance = distance;
            search->nearest = name;
        }
    }
    return search->distance == 0;
}

/* A chain may name a plugin that this machine lacks, so this only warns. */
static void warn_if_unknown(struct vt_cli *cli, const char *typed,
                            int is_adapter)
{
    struct plugin_search search = {typed, is_adapter, NULL, SIZE_MAX};
    struct vt_registry *registry = NULL;

    if (vt_cli_registry(cli, &registry) != 0) {
        vt_cli_forget_error(cli);
        return;
    }
    (void)vt_registry_list(registry, compare_plugin, &search, NULL);
    if (search.distance > 0) {
        vt_cli_note(cli, "warning: no %s installed here has the %s '%s'%s%s",
                    is_adapter ? "settlement adapter" : "plugin",
                    is_adapter ? "name" : "id", typed,
                    search.nearest == NULL ? "" : "; the nearest is ",
                    search.nearest == NULL ? "" : search.nearest);
    }
    vt_registry_free(registry);
}

/* Nodes cannot tell these names from those of plugins yet to be installed. */
static void check_plugin_names(struct vt_cli *cli, const char *assignment)
{
    static const char adapters[] = "chain.settlements=";
    static const char pin[] = "publishers.";
    char name[129]; /* the longest id of a plugin */

    if (strncmp(assignment, adapters, strlen(adapters)) == 0) {
        const char *list = assignment + strlen(adapters);

        while (vt_item_copy(&list, name, sizeof name) > 0) {
            warn_if_unknown(cli, name, 1);
        }
    } else if (strncmp(assignment, pin, strlen(pin)) == 0) {
        const char *id = assignment + strlen(pin);

        (void)snprintf(name, sizeof name, "%.*s", (int)strcspn(id, "= "), id);
        warn_if_unknown(cli, name, 0);
    }
}

/* A number without its unit means what it does in an INI file. The node judges
 * its range, with the other limits of a change. */
static int read_value(struct vt_cli *cli, const char *name,
                      const struct vt_parameter *p, const char *given,
                      char value[VT_VALUE_SIZE])
{
    const uint32_t type = p->key->type;
    struct vt_err err = VT_ERR_INIT;
    struct vt_reading advice;
    const bool is_plain =
        vt_value_clean(type, type == VT_T_ENUM ? p->key->range : NULL, given,
                       value, &err) == VT_OK;

    if ((!is_plain || type == VT_T_STRING) &&
        vt_parameter_names_unit(p, given)) {
        return vt_parameter_read(p, given, value, &advice)
                   ? 0
                   : vt_cli_bad_input(cli, "%s cannot be '%.60s'. %s", name,
                                      given, advice.en);
    }
    if (!is_plain && p->decimals > 0) {
        char smallest[64];

        vt_amount_format(vt_amount_u64(1), p->decimals, smallest);
        return vt_cli_bad_input(
            cli, "%s: %s; add the unit %s, or count in steps of %s %s", name,
            err.text, p->unit.en, smallest, p->unit.en);
    }
    if (!is_plain ||
        (strcmp(name, "economy.burn_max") == 0 &&
         vt_typed_decimal(given, VT_TYPED_SIZE, value, &err) == VT_E_INVALID)) {
        return vt_cli_bad_input(cli, "%s: %s", name, err.text);
    }
    return 0;
}

/* A chain accepts only the strict grammar, so a value is rewritten in it. The
 * types of a plugin's parameters are unknown here; those go as typed. */
static int add_assignment(struct vt_cli *cli,
                          const struct vt_native_assets *assets,
                          const char *typed, struct vt_buf *text)
{
    const size_t name_len = strcspn(typed, "=");
    struct vt_parameter parameter = {};
    struct vt_err err = VT_ERR_INIT;
    char name[VT_TYPED_SIZE];
    char value[VT_VALUE_SIZE];
    char clean[VT_TYPED_SIZE + VT_VALUE_SIZE];

    /* vt_amendment_add explains what is not one assignment. */
    if (typed[name_len] == '=' && typed[name_len + 1] != '\0' &&
        strchr(typed, ';') == NULL &&
        vt_text_fold(vt_view_of(typed, name_len), name, sizeof name)) {
        vt_row_lower(name, '\0');
        parameter = vt_parameter_find(assets, name);
    }
    if (parameter.key != NULL && strcmp(name, "chain.rules") == 0) {
        return vt_cli_bad_input(
            cli, "chain.rules is changed with `vtchain chain upgrade`");
    }
    if (parameter.key != NULL) {
        if (read_value(cli, name, &parameter, typed + name_len + 1, value) !=
            0) {
            return cli->exit_code;
        }
        (void)snprintf(clean, sizeof clean, "%s=%s", name, value);
        typed = clean;
    }
    check_plugin_names(cli, typed);
    return vt_cli_check(cli, vt_amendment_add(vt_view_str(typed), text, &err),
                        &err);
}

/* The roles that a row of permissions.get has after this command. */
static const char *roles_after(const struct vt_cli *cli,
                               const struct vt_json *row)
{
    char name[VT_TYPED_SIZE];
    char typed[VT_TYPED_SIZE];

    (void)snprintf(name, sizeof name, "permissions.%s",
                   vt_json_text_or(row, "name", ""));
    for (size_t i = 1; i < cli->arg_count; i++) {
        const char *equals = strchr(cli->args[i], '=');

        if (equals != NULL &&
            vt_trim_copy(cli->args[i], equals, typed, sizeof typed) &&
            strcasecmp(typed, name) == 0) {
            return equals + 1;
        }
    }
    return vt_json_text_or(row, "roles", "anybody");
}

static int admits(const char *roles, const char *role)
{
    char item[VT_VALUE_SIZE];

    while (vt_item_copy(&roles, item, sizeof item) > 0) {
        if (strcmp(item, role) == 0 || strcmp(item, "anybody") == 0) {
            return 1;
        }
    }
    return 0;
}

static void warn_of_lost_roles(const char *permission, const char *before,
                               const char *after)
{
    char role[VT_VALUE_SIZE];

    while (vt_item_copy(&before, role, sizeof role) > 0) {
        if (admits(after, role)) {
            continue;
        }
        if (strcmp(role, "anybody") == 0) {
            (void)fprintf(
                stderr,
                "warning: permissions.%s will need one of the roles %s; check "
                "an account with `vtchain permissions show ACCOUNT`\n",
                permission, after);
        } else {
            (void)fprintf(stderr, "warning: the role %s loses permissions.%s\n",
                          role, permission);
        }
    }
}

static void warn_of_idle_roles(const char *permission, const char *roles,
                               const char *transact)
{
    char role[VT_VALUE_SIZE];

    while (vt_item_copy(&roles, role, sizeof role) > 0) {
        if (strcmp(role, "anybody") != 0 && !admits(transact, role)) {
            (void)fprintf(stderr,
                          "warning: the role %s is in permissions.%s but not "
                          "in permissions.transact, so an account with only "
                          "that role can send nothing\n",
                          role, permission);
        }
    }
}

/* The ledger cannot list the holders of a role, so this compares the lists. */
static void warn_of_lockouts(struct vt_cli *cli, struct vt_buf *text)
{
    SCOPED_JSON policy = NULL;
    const struct vt_json *transact;

    if (strstr(vt_buf_text(text), "[permissions]") == NULL) {
        return;
    }
    if ((policy = vt_cli_ask_chain(cli, "permissions.get")) == NULL) {
        vt_cli_forget_error(cli);
    }
    transact = vt_json_at(policy, "permissions[0]");
    VT_JSON_FOR (row, vt_json_at(policy, "permissions")) {
        const char *name = vt_json_text_or(row, "name", "");
        const char *after = roles_after(cli, row);

        warn_of_lost_roles(name, vt_json_text_or(row, "roles", ""), after);
        warn_of_idle_roles(name, after, roles_after(cli, transact));
    }
}

static int set(struct vt_cli *cli)
{
    SCOPED_BUF text = VT_BUF_INIT(VT_SWITCH_OPTIONS_MAX);
    SCOPED_JSON status = vt_cli_ask_chain(cli, "chain.status");
    const struct vt_native_assets assets = {
        vt_json_text_or(status, "token.symbol", NULL),
        vt_json_text_or(status, "gas.symbol", NULL),
        (uint32_t)vt_json_u64_or(status, "token.decimals", 0),
        (uint32_t)vt_json_u64_or(status, "gas.decimals", 0)};

    if (status == NULL) {
        return cli->exit_code;
    }
    vt_amendment_begin((uint32_t)vt_json_u64_or(status, "rules", 0), &text);
    for (size_t i = 1; i < cli->arg_count; i++) {
        if (add_assignment(cli, &assets, cli->args[i], &text) != 0) {
            return cli->exit_code;
        }
    }
    if (vt_cli_leaves_no_governor(cli, vt_cli_chain(cli), vt_buf_text(&text))) {
        (void)fputs("warning: " VT_NO_GOVERNOR_STAYS "\n", stderr);
    }
    warn_of_lockouts(cli, &text);
    return propose(cli, status, &text);
}

static int upgrade(struct vt_cli *cli)
{
    SCOPED_BUF text = VT_BUF_INIT(VT_SWITCH_OPTIONS_MAX);
    SCOPED_JSON status = vt_cli_ask_chain(cli, "chain.status");
    const uint64_t version = vt_cli_u64(cli, "rules") == 0
                                 ? VT_RULES_NEWEST
                                 : vt_cli_u64(cli, "rules");
    const int pins = vt_cli_flag(cli, "pin");

    if (status == NULL) {
        return cli->exit_code;
    }
    if (version < VT_RULES_PROPOSALS) {
        return vt_cli_usage(cli,
                            "--rules must be at least %u, because clients "
                            "cannot use an older chain",
                            VT_RULES_PROPOSALS);
    }
    if (version == vt_json_u64_or(status, "rules", 0) &&
        pins == vt_json_bool_or(status, "rules_pinned", 0)) {
        return vt_cli_fail(cli, VT_EXIT_FAILED, "no_change",
                           "chain %s has rule version %" PRIu64 " already",
                           vt_cli_chain(cli), version);
    }
    vt_amendment_begin((uint32_t)version, &text);
    if (pins) {
        vt_amendment_pin(&text);
    }
    return propose(cli, status, &text);
}

#define PROPOSAL                                                               \
    ENVELOPE, SWITCH_AT,                                                       \
        FLAG("instead", "replace a change that is approved already")

const struct vt_cli_command vt_cli_params_commands[] = {
    {.path = "chain upgrade",
     .summary = "raise or pin the rule version of a running chain",
     .details = "A chain moves to the newest rules by itself once all its "
                "validators run a release that has them. This command does it "
                "with more than two thirds of their weight, and any other node "
                "stops until it is upgraded. Each governor runs the same "
                "command.",
     .args = {CHAIN_ARG("CHAIN")},
     .options = {COUNT("rules", "0", "0..1000000",
                       "the rule version; 0 is the newest"),
                 FLAG("pin",
                      "keep that version until the next `chain upgrade`"),
                 PROPOSAL},
     .example = "vtchain chain upgrade main --rules 3 --pin --key alice",
     .run = upgrade,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "chain set",
     .summary = "change parameters of a running chain",
     .details =
         "Each governor runs the same command. A value may name its unit, "
         "as in `chain.fee_min=0.005BVG` or `economy.burn_rate=0.01%`. "
         "A number without one means what it does in the chain's INI "
         "file, where fees are in smallest units. `governors.NAME=ADDRESS` "
         "adds or "
         "replaces a governor, and `governors.NAME=` removes one. A "
         "change that would strand the chain or break a running "
         "feature is refused with the "
         "reason. `chain switch --withdraw` withdraws a pending change.",
     .args = {CHAIN_ARG("CHAIN"),
              {"KEY=VALUE",
               "a parameter that `chain params` lists as "
               "changeable",
               VT_ARG_MANY, VT_COMPLETE_NONE}},
     .options = {PROPOSAL},
     .example = "vtchain chain set main chain.fee_min=0.005BVG --key alice",
     .run = set,
     .flags = VT_CLI_NEEDS_NODE},
    {0}};
