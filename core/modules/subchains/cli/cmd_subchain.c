/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_subchain.c - chain create, add-node, remove-node, join and leave:
 * chains below one that runs. Members with a vote are in cmd_validator.c.
 */
#include "base/bytes.h"
#include "base/typed.h"
#include "chain/epoch/follow.h"
#include "chain/setup.h"
#include "cli/commands.h"
#include "cli/dev/devnet.h"
#include "cli/hooks.h"
#include "cli/multisig/multisig.h"
#include "cli/net/doc.h"
#include "cli/plugins.h"
#include "cli/term.h"
#include "cli/tx.h"
#include "config/chain_reading.h"
#include "config/ini.h"
#include "modules/contracts/machines.h"
#include "modules/governance/cli/members.h"
#include "modules/governance/governance.h"
#include "modules/governance/recovery.h"
#include "modules/subchains/subchains.h"
#include "plugin/fault_model.h"

#include <errno.h>
#include <inttypes.h>
#include <string.h>

#define INI_MAX 65536u
#define FILE_NAME_SIZE 64u
#define POLL_MS 50u

/* ---- what a registration says -------------------------------------------- */

/* Appends the rows of a file that all nodes need, in one plain spelling. */
static int read_shared(struct vt_cli *cli, const char *path, struct vt_buf *out)
{
    SCOPED_BUF text = VT_BUF_INIT(VT_INI_FILE_MAX);
    struct vt_err err = VT_ERR_INIT;
    int code = vt_cli_file_text(cli, path, &text);

    if (code == 0 && vt_chain_config_shared(path, vt_buf_text(&text), text.len,
                                            out, &err) != VT_OK) {
        code = vt_cli_fail_err(cli, &err);
    }
    return code;
}

static int has_row(const struct vt_buf *ini, const char *section,
                   const char *key)
{
    SCOPED_DOC rows = {.first = NULL};
    struct vt_err err = VT_ERR_INIT;

    (void)vt_doc_read(&rows, "", vt_buf_view(ini), &err);
    return key == NULL ? vt_doc_count(&rows, section) > 0
                       : vt_doc_find(&rows, section, key) != NULL;
}

/* Lets only the validators and these nodes read a chain whose file has no read
 * policy of its own. */
static void close_to_others(const char *readers, struct vt_buf *ini)
{
    const char *separator = "certificates = ";
    const char *name;
    size_t len;

    if (ini->len == 0 || has_row(ini, "channel", "access")) {
        return;
    }
    if (has_row(ini, "channel", "certificates")) {
        readers = "";
    }
    (void)vt_buf_printf(ini, "\n[channel]\naccess = listed\n");
    for (; (len = vt_typed_word(&readers, &name)) > 0; separator = ", ") {
        (void)vt_buf_printf(ini, "%s%.*s", separator, (int)len, name);
    }
    (void)vt_buf_put_u8(ini, '\n');
}

/* The INI under its new name, below the chain it is registered on, perhaps with
 * other members. `readers` is NULL for an open chain. A chain that
 * exists already must be registered with the rules and readers that it has. */
static int make_ini(struct vt_cli *cli, const char *members,
                    const char *readers, int is_new, struct vt_buf *out)
{
    const char *const drop[] = {members[0] == '\0' ? NULL : "validators", NULL};
    struct vt_devnet_change changes[] = {
        {"chain", "name", vt_cli_arg(cli, 0), 0},
        {"chain", "parent", vt_cli_chain(cli), 0}};
    SCOPED_BUF text = VT_BUF_INIT(INI_MAX);
    SCOPED_BUF made = VT_BUF_INIT(INI_MAX);
    struct vt_err err = VT_ERR_INIT;
    int code = read_shared(cli, vt_cli_text(cli, "genesis"), &text);

    if (code == 0) {
        (void)vt_devnet_ini(vt_buf_text(&text), changes, 2, drop, &made);
        for (size_t i = 0; i < 2; i++) {
            if (!changes[i].used) {
                (void)vt_buf_printf(&made, "[chain]\n%s = %s\n", changes[i].key,
                                    changes[i].value);
            }
        }
        if (is_new && !has_row(&text, "chain", "rules")) {
            (void)vt_buf_printf(&made, "[chain]\nrules = %u\n",
                                VT_RULES_NEWEST);
        }
        if (is_new && readers != NULL) {
            close_to_others(readers, &made);
        }
        code = members[0] == '\0' ? 0 : vt_cli_members_ini(cli, members, &made);
    }
    if (code == 0 &&
        vt_chain_config_shared(vt_cli_text(cli, "genesis"), vt_buf_text(&made),
                               made.len, out, &err) != VT_OK) {
        code = vt_cli_fail_err(cli, &err);
    }
    return code;
}

static void put_plugins(const struct vt_setup *setup, struct vt_buf *out)
{
    (void)vt_buf_printf(out, "consensus %s %u\n", setup->parts->module->desc.id,
                        setup->parts->module->desc.protocol);
    /* The parent needs it before the validators can tell it anything. */
    if (setup->config->rule_version >= VT_RULES_SUCCESSIONS) {
        (void)vt_buf_printf(
            out, "quorum %s 1\n",
            vt_quorum_name(vt_attestation_quorum(setup->parts->consensus)));
    }
    for (uint32_t i = 0; i < setup->config->scheme_count; i++) {
        (void)vt_buf_printf(out, "signature %s %s\n",
                            setup->schemes.scheme[i]->scheme,
                            setup->schemes.scheme[i]->ruleset);
    }
    for (uint32_t i = 0; i < setup->config->engine_count; i++) {
        const struct vt_machine *m = vt_machines_at(setup->machines, i);

        (void)vt_buf_printf(out, "engine %s %" PRIu64 "\n",
                            vt_machine_bytecode(m), m->revision);
    }
}

/* "node5, node6" or arguments, one at a time. */
static void add_guests(const char *text, struct vt_buf *out, uint32_t *count)
{
    const char *item;
    size_t len;

    while ((len = vt_typed_word(&text, &item)) > 0) {
        (void)vt_buf_put_var(out, vt_view_of(item, len));
        ++*count;
    }
}

/* ---- sending ------------------------------------------------------------- */

static int send(struct vt_cli *cli, struct vt_tx_subchain *p)
{
    SCOPED_BUF payload = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx_subchain check;
    int code;

    p->name = vt_view_str(vt_cli_arg(cli, 0));
    if (vt_tx_subchain_encode(p, &payload) != VT_OK) {
        code = vt_cli_bad_input(
            cli, "the registration does not fit into a transaction");
    } else if (vt_tx_subchain_decode(vt_buf_view(&payload), &check) != VT_OK) {
        code = vt_cli_bad_input(
            cli, "a chain needs validators and a name of lowercase letters, "
                 "digits and hyphens that starts with a letter; node names "
                 "must not contain spaces");
    } else {
        code = vt_cli_tx_send(cli, VT_TX_SUBCHAIN, vt_buf_view(&payload));
    }
    return code;
}

/* Is the command's answer that the registration stands? */
static int is_awaited(const struct vt_cli *cli)
{
    const char *stage = vt_cli_text(cli, "wait");

    return !vt_cli_flag(cli, "dry_run") && !vt_cli_given(cli, "unsigned") &&
           (strcmp(stage, "final") == 0 || strcmp(stage, "executed") == 0);
}

/* Does the node run the chain, or has it said why not? */
static int is_decided(const struct vt_json *c)
{
    return c != NULL && (!vt_json_text_is(c, "here", "invited") ||
                         vt_json_text_or(c, "why", "")[0] != '\0');
}

/* `genesis` is the file of a private chain, and else NULL. */
static void note_what_is_left(struct vt_cli *cli, const struct vt_json *entry,
                              const char *genesis)
{
    const char *name = vt_cli_arg(cli, 0);
    const char *why = vt_json_text_or(entry, "why", "");
    const int has_parent = vt_cli_given(cli, "chain");
    char clean[512];

    if (vt_json_text_is(entry, "here", "runs")) {
        return;
    }
    if (why[0] == '\0') {
        why = vt_json_text_is(entry, "here", "no")
                  ? "it is not one of the chain's nodes"
                  : "it has not decided yet; see `vtchain chain registry`";
    }
    vt_cli_notice(
        cli, "%s is registered, but this node does not show it as running%s%s",
        name, genesis == NULL ? ": " : "",
        genesis == NULL ? vt_text_clean(why, clean, sizeof clean) : "");
    if (genesis != NULL) {
        vt_cli_notice(
            cli,
            "still to do: run `vtchain chain join %s --genesis %s%s%s` "
            "for each of its nodes, also your own",
            name, genesis, has_parent ? " --chain " : "",
            has_parent ? vt_cli_chain(cli) : "");
    }
}

/* A final registration is not yet a chain that answers: opening it takes the
 * node a moment, and the next command would find nothing. */
static int wait_for_node(struct vt_cli *cli, const char *genesis)
{
    uint64_t tries = vt_cli_u64(cli, "timeout") / (POLL_MS * UINT64_C(1000000));

    for (; tries > 0; tries--) {
        SCOPED_JSON chains = vt_cli_ask_chain(cli, "subchain.list");
        const struct vt_json *entry = vt_json_named(chains, vt_cli_arg(cli, 0));

        if (chains == NULL) {
            return cli->exit_code;
        }
        if (tries == 1 || is_decided(entry)) {
            note_what_is_left(cli, entry, genesis);
            break;
        }
        vt_sleep_ms(POLL_MS);
    }
    return 0;
}

/* The parent keeps only hashes, so this may be the one copy of the file that
 * gives them. The id in its name keeps it from replacing another chain's.
 * `path` stays empty if the user's file has to serve. */
static int keep_private(struct vt_cli *cli, const struct vt_setup *setup,
                        const struct vt_hash *id, const struct vt_buf *ini,
                        char path[FILE_NAME_SIZE])
{
    SCOPED_BUF given = VT_BUF_INIT(INI_MAX);
    char digits[9];
    int error;

    if (read_shared(cli, vt_cli_text(cli, "genesis"), &given) != 0 ||
        vt_view_eq(vt_buf_view(&given), vt_buf_view(ini))) {
        return cli->exit_code;
    }
    vt_hex_encode(id->b, sizeof digits / 2, digits);
    (void)snprintf(path, FILE_NAME_SIZE, "%s-%s.ini", setup->config->name,
                   digits);
    error = vt_file_create(path, vt_buf_view(ini), 0600);
    if (error != 0 && error != EEXIST) {
        vt_cli_note(cli,
                    "warning: the complete genesis file cannot be saved as %s: "
                    "%s; operators can join with your file until the chain's "
                    "nodes change",
                    path, strerror(error));
        path[0] = '\0';
        return 0;
    }
    vt_cli_note(cli,
                "send the complete genesis file %s to its nodes' operators, "
                "for `vtchain chain join %s --genesis %s`",
                path, setup->config->name, path);
    return 0;
}

static int register_chain(struct vt_cli *cli, const struct vt_setup *setup,
                          const struct vt_buf *ini)
{
    SCOPED_BUF plugins = VT_BUF_INIT(VT_SUBCHAIN_PLUGINS_MAX);
    SCOPED_BUF members = VT_BUF_INIT(VT_TX_MAX);
    SCOPED_BUF guests = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx_subchain p = {.act = VT_SUBCHAIN_REGISTER,
                               .ui = vt_view_str(vt_cli_text(cli, "ui"))};
    const int is_private = vt_cli_flag(cli, "private");
    char saved[FILE_NAME_SIZE] = "";
    struct vt_err err = VT_ERR_INIT;
    int code = vt_setup_id(setup, &p.chain, &p.params, &err) == VT_OK
                   ? 0
                   : vt_cli_fail_err(cli, &err);

    put_plugins(setup, &plugins);
    vt_subchain_put_founders(setup->config, &members);
    add_guests(vt_cli_text(cli, "non_validators"), &guests, &p.guest_count);
    p.plugins = vt_buf_view(&plugins);
    p.members = vt_buf_view(&members);
    p.guests = vt_buf_view(&guests);
    if (!is_private) {
        p.ini = vt_buf_view(ini);
    } else if (code == 0) {
        code = keep_private(cli, setup, &p.chain, ini, saved);
    }
    if (code == 0) {
        vt_cli_note(
            cli, "%s below %s: %zu validators, %u non-validators, %s; %s",
            setup->config->name, setup->config->parent,
            setup->config->validator_count, p.guest_count,
            setup->parts->module->desc.id,
            is_private ? "each node starts it when its operator joins it"
                       : "nodes that accept it start it once the registration "
                         "is final");
        code = send(cli, &p);
    }
    if (code == 0 && is_awaited(cli)) {
        const char *file =
            saved[0] != '\0' ? saved : vt_cli_text(cli, "genesis");

        code = wait_for_node(cli, is_private ? file : NULL);
    }
    return code;
}

static int has_id(struct vt_cli *cli, const struct vt_buf *ini,
                  const struct vt_json *entry, const char *key)
{
    struct vt_registry *registry = NULL;
    struct vt_setup *setup = NULL;
    struct vt_err err = VT_ERR_INIT;
    struct vt_hash ids[3];
    const int is_same =
        vt_cli_registry(cli, &registry) == 0 &&
        vt_cli_setup(registry, "", vt_buf_view(ini), &setup, &err) == VT_OK &&
        vt_setup_id(setup, &ids[0], &ids[1], &err) == VT_OK &&
        vt_json_get_hash(entry, key, &ids[2], &err) == VT_OK &&
        vt_hash_eq(&ids[0], &ids[2]);

    vt_setup_free(setup);
    vt_registry_free(registry);
    return is_same;
}

static int has_open_parent(struct vt_cli *cli)
{
    SCOPED_JSON policy = vt_cli_ask_chain(cli, "chain.channel");

    return vt_json_text_is(policy, "access", "open");
}

/* Nodes may run a chain from their own files before it is registered. One that
 * runs because this command is repeated still counts as new. */
static int make_genesis(struct vt_cli *cli, struct vt_buf *ini, int *is_new,
                        bool *is_running)
{
    const char *validators = vt_cli_text(cli, "validators");
    const char *readers = vt_cli_flag(cli, "private") || !has_open_parent(cli)
                              ? vt_cli_text(cli, "non_validators")
                              : NULL;
    SCOPED_JSON running = NULL;

    if (cli->exit_code != 0) {
        return cli->exit_code;
    }
    (void)vt_cli_chain_status(cli, vt_cli_arg(cli, 0), &running);
    vt_cli_forget_error(cli);
    if (make_ini(cli, validators, readers, 1, ini) != 0) {
        return cli->exit_code;
    }
    *is_running = running != NULL && has_id(cli, ini, running, "chain_id");
    *is_new = running == NULL || *is_running;
    if (*is_new) {
        return 0;
    }
    vt_buf_clear(ini);
    if (make_ini(cli, validators, readers, 0, ini) != 0) {
        return cli->exit_code;
    }
    *is_running = has_id(cli, ini, running, "chain_id");
    return 0;
}

static int check_genesis(struct vt_cli *cli,
                         const struct vt_chain_config *config, int is_new)
{
    if (is_new && config->rule_version < VT_RULES_SUCCESSIONS) {
        return vt_cli_bad_input(
            cli,
            "%s: a new chain cannot begin with rule version %u; remove `rules` "
            "from [chain] to get the newest",
            vt_cli_text(cli, "genesis"), config->rule_version);
    }
    if (vt_cli_flag(cli, "private") && !config->access.is_listed) {
        return vt_cli_bad_input(
            cli,
            "%s: [channel] access is open, so anybody could read the chain; %s",
            vt_cli_text(cli, "genesis"),
            is_new ? "remove that line, or leave out --private"
                   : "it runs already, so register it without --private");
    }
    return 0;
}

/* Says which rows of the file the registration does not follow. */
static int review_rows(struct vt_cli *cli)
{
    const char *path = vt_cli_text(cli, "genesis");
    SCOPED_BUF local = VT_BUF_INIT(VT_INI_FILE_MAX);
    struct vt_sections file = {};
    const struct vt_config_row *parent;
    int code = 0;

    if (vt_sections_init(&file, vt_chain_config_table, "/", nullptr) == VT_OK) {
        (void)vt_sections_read(&file, path, vt_view_of(nullptr, 0),
                               &(struct vt_err)VT_ERR_INIT);
    }
    for (const struct vt_config_row *row = file.rows; row != nullptr;
         row = row->next) {
        if (vt_chain_is_local_row(row)) {
            (void)vt_buf_printf(&local, "%s%s.%s", local.len == 0 ? "" : ", ",
                                row->section, row->key);
        }
    }
    parent = vt_sections_row(&file, "chain", "parent");
    if (parent != nullptr && parent->value[0] != '\0' &&
        !vt_cli_given(cli, "chain") &&
        strcmp(parent->value, vt_cli_chain(cli)) != 0) {
        code = vt_cli_bad_input(
            cli,
            "%s: the parent is '%.40s', but the chain would be registered on "
            "%s; "
            "correct the file, or name the parent with --chain",
            parent->where, parent->value, vt_cli_chain(cli));
    } else if (local.len > 0) {
        vt_cli_note(cli,
                    "%s: these keys are not registered, because each node's "
                    "[subchains] "
                    "decides its storage and limits: %s",
                    path, vt_buf_text(&local));
    }
    vt_sections_fini(&file);
    return code;
}

static int vt_cmd_chain_create(struct vt_cli *cli)
{
    SCOPED_BUF ini = VT_BUF_INIT(VT_SUBCHAIN_INI_MAX);
    struct vt_registry *registry = NULL;
    struct vt_setup *setup = NULL;
    struct vt_err err = VT_ERR_INIT;
    bool is_running = false;
    int is_new = 1;
    int code = strcmp(vt_cli_arg(cli, 0), vt_cli_chain(cli)) != 0
                   ? make_genesis(cli, &ini, &is_new, &is_running)
                   : vt_cli_bad_input(cli,
                                      "no node can run a subchain that has the "
                                      "name of its parent, %s; choose another "
                                      "name",
                                      vt_cli_chain(cli));

    if (code == 0) {
        code = vt_cli_registry(cli, &registry);
    }
    if (code == 0 && vt_cli_setup(registry, vt_cli_text(cli, "genesis"),
                                  vt_buf_view(&ini), &setup, &err) != VT_OK) {
        code = vt_cli_fail_err(cli, &err);
    }
    if (code == 0) {
        code = check_genesis(cli, setup->config, is_new);
    }
    /* A chain that runs cannot change its genesis any more. */
    if (code == 0 && !is_running) {
        const struct vt_chain_args args = vt_setup_chain_args(setup);

        if (vt_follow_check_genesis(&args, &err) != VT_OK) {
            code = vt_cli_bad_input(cli, "%s: %s", vt_cli_text(cli, "genesis"),
                                    err.text);
        }
    }
    if (code == 0) {
        code = review_rows(cli);
    }
    if (code == 0) {
        code = register_chain(cli, setup, &ini);
    }
    vt_setup_free(setup);
    vt_registry_free(registry);
    return code;
}

/* NAME NODE... */
static int change_guests(struct vt_cli *cli, enum vt_subchain_act act)
{
    SCOPED_BUF guests = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx_subchain p = {.act = act};

    for (size_t i = 1; vt_cli_arg(cli, i) != NULL; i++) {
        add_guests(vt_cli_arg(cli, i), &guests, &p.guest_count);
    }
    p.guests = vt_buf_view(&guests);
    return send(cli, &p);
}

static int vt_cmd_chain_add_member(struct vt_cli *cli)
{
    return change_guests(cli, VT_SUBCHAIN_INVITE);
}

static int vt_cmd_chain_remove_member(struct vt_cli *cli)
{
    return change_guests(cli, VT_SUBCHAIN_DISMISS);
}

/* ---- this node ----------------------------------------------------------- */

static int ask_node(struct vt_cli *cli, const char *method,
                    const struct vt_buf *ini)
{
    struct vt_json_maker m;
    struct vt_json *answer = NULL;
    int code;

    vt_cli_chain_params(cli, &m);
    vt_json_put_text(&m, "name", vt_cli_arg(cli, 0));
    if (ini != NULL && ini->len > 0) {
        vt_json_put_view(&m, "ini", vt_buf_view(ini));
    }
    code = vt_cli_call(cli, method, &m, 60000, &answer);
    if (code != 0) {
        return code;
    }
    if (cli->json) {
        return vt_cli_emit(cli, answer);
    }
    (void)printf("%s %s\n", vt_cli_arg(cli, 0),
                 vt_json_text_is(answer, "here", "runs")
                     ? "runs on this node"
                     : "does not run on this node any more");
    vt_json_free(answer);
    return VT_EXIT_OK;
}

static void put_names(const struct vt_json *names, char separator,
                      struct vt_buf *out)
{
    VT_JSON_FOR (name, names) {
        (void)vt_buf_printf(out, "%s%c", vt_json_text_or(name, "", ""),
                            separator);
    }
}

/* Adds to the owner's original file what `chain create --private` added, if
 * that gives the registered chain. Otherwise the node judges the file. */
static void complete_file(struct vt_cli *cli, struct vt_buf *ini)
{
    SCOPED_JSON chains = vt_cli_ask_chain(cli, "subchain.list");
    const struct vt_json *entry = vt_json_named(chains, vt_cli_arg(cli, 0));
    SCOPED_BUF members = VT_BUF_INIT(VT_TX_MAX);
    SCOPED_BUF guests = VT_BUF_INIT(VT_TX_MAX);
    SCOPED_BUF made = VT_BUF_INIT(VT_SUBCHAIN_INI_MAX);

    if (!has_row(ini, "validators", NULL)) {
        put_names(vt_json_at(entry, "members"), ';', &members);
    }
    put_names(vt_json_at(entry, "guests"), ',', &guests);
    if (entry != NULL &&
        make_ini(cli, vt_buf_text(&members), vt_buf_text(&guests), 1, &made) ==
            0 &&
        has_id(cli, &made, entry, "id")) {
        vt_buf_clear(ini);
        (void)vt_buf_put(ini, made.data, made.len);
    }
    vt_cli_forget_error(cli);
}

static int vt_cmd_chain_join(struct vt_cli *cli)
{
    const char *path = vt_cli_text(cli, "genesis");
    SCOPED_BUF ini = VT_BUF_INIT(VT_SUBCHAIN_INI_MAX);
    int code = path[0] == '\0' ? 0 : read_shared(cli, path, &ini);

    if (code == 0 && ini.len > 0) {
        complete_file(cli, &ini);
    }
    return code != 0 ? code : ask_node(cli, "subchain.join", &ini);
}

static int vt_cmd_chain_leave(struct vt_cli *cli)
{
    return ask_node(cli, "subchain.leave", NULL);
}

void vt_cli_print_genesis(const struct vt_json *answer)
{
    (void)fputs(vt_json_text_or(answer, "ini", ""), stdout);
}

const struct vt_cli_command vt_cli_subchain_commands[] = {
    {.path = "chain create",
     .summary = "register a subchain and start it on the nodes it names",
     .details =
         "Registers the genesis file on the parent chain (--chain). The named "
         "nodes check that they have its plugins and start it if their "
         "[subchains] accept allows. The command returns when the node it uses "
         "has started the subchain or reported why not, and then says what is "
         "left to do. With --private no node starts it before `chain join`, "
         "not even yours. The signer owns the "
         "registration; a multisig account shares that control.",
     .args = {ARG("NAME", "lowercase letters, digits and hyphens")},
     .options =
         {TX_OPTIONS,
          OPTION("genesis", VT_T_PATH, VT_KF_REQUIRED, NULL, NULL, "FILE",
                 VT_COMPLETE_FILE,
                 "the subchain's genesis file; its name is replaced"),
          OPTION("validators", VT_T_STRING, 0, "", NULL, "LIST",
                 VT_COMPLETE_NONE,
                 "`node1; node2; node5 = public key[, weight]`, instead of the "
                 "file's [validators]; the parent's validators need no key"),
          OPTION("non_validators", VT_T_STRING, 0, "", NULL, "NODES",
                 VT_COMPLETE_NONE,
                 "nodes that run it without voting, `node7, node8`"),
          STRING("ui", "TEXT",
                 "user interface template: an application of the new chain, or "
                 "CHAIN/NAME of another; see `app show`"),
          FLAG("private",
               "let only its nodes read it, and register the genesis "
               "file's hash; operators get the file from you and run `chain "
               "join --genesis`")},
     .example = "vtchain chain create gold --genesis gold.ini --validators "
                "'node1; node2; node3; node4' --key alice",
     .run = vt_cmd_chain_create,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "chain join",
     .summary = "start running a subchain that names this node",
     .args = {ARG("NAME", "name of the subchain")},
     .options = {CHAIN,
                 OPTION("genesis", VT_T_PATH, 0, "", NULL, "FILE",
                        VT_COMPLETE_FILE,
                        "genesis file, if the subchain was registered "
                        "with --private"),
                 PLUGINS},
     .example = "vtchain chain join gold",
     .run = vt_cmd_chain_join,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "chain leave",
     .summary = "stop running a subchain on this node",
     .details = "The stored data is kept. A validator that leaves counts as "
                "offline, so run `chain remove-validator` first.",
     .args = {{"NAME", "name of the subchain", 0, VT_COMPLETE_CHAIN}},
     .options = {CHAIN},
     .example = "vtchain chain leave gold",
     .run = vt_cmd_chain_leave,
     .flags = VT_CLI_NEEDS_NODE},
    {0}};

const struct vt_cli_command vt_cli_subchain_owner_commands[] = {
    {.path = "chain add-node",
     .summary = "add non-validator nodes to a subchain that you registered",
     .details = "The nodes follow the subchain without voting. Use `chain "
                "add-validator` to let one vote.",
     .args = {{"NAME", "name of the subchain", 0, VT_COMPLETE_CHAIN},
              ARGS("NODE", "names of nodes")},
     .options = {TX_OPTIONS},
     .example = "vtchain chain add-node gold node5 --key alice",
     .run = vt_cmd_chain_add_member,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "chain remove-node",
     .summary =
         "remove non-validator nodes from a subchain that you registered",
     .args = {{"NAME", "name of the subchain", 0, VT_COMPLETE_CHAIN},
              ARGS("NODE", "names of nodes")},
     .options = {TX_OPTIONS},
     .example = "vtchain chain remove-node gold node5 --key alice",
     .run = vt_cmd_chain_remove_member,
     .flags = VT_CLI_NEEDS_NODE},
    {0}};
