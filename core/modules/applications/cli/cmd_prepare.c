/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_prepare.c - app prepare: makes a chain of a development network ready for
 * `app publish`, and first creates that chain if it is asked to.
 */
#include "base/alloc.h"
#include "base/bytes.h"
#include "cli/dev/devnet.h"
#include "cli/keys.h"
#include "cli/paths.h"
#include "cli/table.h"
#include "config/roles.h"
#include "identity/certs.h"
#include "modules/applications/cli/commands.h"
#include "modules/applications/cli/release.h"
#include "modules/hosting/cli/data_nodes.h"
#include "net/loop.h"
#include "wire/names.h"

#include <errno.h>
#include <unistd.h>

#define DAY_MS INT64_C(86400000)
#define POLL_MS 100u

/* ---- the certificate ----------------------------------------------------- */

static vt_status issue(const char *dir, struct vt_cert_info *out,
                       struct vt_err *err)
{
    const int64_t now_ms = vt_clock_wall_ms();
    const struct vt_validity years = {now_ms - DAY_MS, now_ms + 3000 * DAY_MS};
    const struct vt_subject subject = {VT_APP_DEVELOPER, "org1",
                                       VT_ROLE_APPLICATION};
    struct vt_ca *ca = NULL;
    char cert[PATH_MAX];
    char key[PATH_MAX];
    vt_status status;

    (void)snprintf(cert, sizeof cert, "%s/ca/ca.crt", dir);
    (void)snprintf(key, sizeof key, "%s/ca/ca.key", dir);
    status = vt_ca_load(cert, key, &ca, err);
    (void)snprintf(cert, sizeof cert, "%s/application.crt", dir);
    (void)snprintf(key, sizeof key, "%s/application.key", dir);
    if (status == VT_OK && access(cert, F_OK) != 0) {
        status = vt_ca_issue(ca, &subject, &years, cert, key, err);
    }
    vt_ca_free(ca);
    return status == VT_OK ? vt_cert_info_load(cert, out, err) : status;
}

static int bind_certificate(struct vt_target *t,
                            const struct vt_cert_info *info)
{
    struct vt_tx_certificate record = {.state = VT_CERTIFICATE_GOOD,
                                       .not_after_ms =
                                           (uint64_t)info->not_after_ms,
                                       .roles = info->roles,
                                       .name = vt_view_str(info->subject)};
    struct vt_tx_participant binding = {.roles = vt_view_str("publisher")};
    SCOPED_BUF payload = VT_BUF_INIT(VT_TX_MAX);
    int code;

    (void)vt_hex_decode(info->id, strlen(info->id), record.id.b, VT_HASH_LEN);
    binding.certificate = record.id;
    (void)vt_tx_certificate_encode(&record, &payload);
    code = vt_release_send(t, VT_APP_DEVELOPER, VT_TX_CERTIFICATE, &payload);
    /* A network from --keep has it already. */
    if (code == 0 ||
        strcmp(t->cli->code, vt_tx_code_name(VT_TX_CERT_KNOWN)) == 0) {
        vt_cli_forget_error(t->cli);
        code = vt_remote_address(t, VT_APP_DEVELOPER, &binding.account);
    }
    if (code == 0) {
        vt_buf_clear(&payload);
        (void)vt_tx_participant_encode(&binding, &payload);
        code =
            vt_release_send(t, VT_APP_DEVELOPER, VT_TX_PARTICIPANT, &payload);
    }
    return code;
}

int vt_app_certify(struct vt_cli *cli, const char *network)
{
    struct vt_err err = VT_ERR_INIT;
    struct vt_target *target = NULL;
    struct vt_cert_info info;
    int code;

    if (issue(network, &info, &err) != VT_OK) {
        return vt_cli_fail_err(cli, &err);
    }
    code = vt_remote_open(cli, &target);
    code = code != 0 ? code : bind_certificate(target, &info);
    vt_target_close(target);
    return code;
}

/* ---- the network --------------------------------------------------------- */

static int has_file(const struct vt_devnet *net, const char *folder,
                    const char *name)
{
    char path[PATH_MAX];

    (void)snprintf(path, sizeof path, "%s/%s/%s", net->dir, folder, name);
    return access(path, F_OK) == 0;
}

/* The network's folder is the one above its keys. */
static int find_network(struct vt_cli *cli, struct vt_devnet *net)
{
    char keys[VT_KEY_DIRS_MAX][PATH_MAX];
    struct vt_err err = VT_ERR_INIT;

    if (vt_path_key_dirs(cli, keys, &err) == 0) {
        return vt_cli_fail_err(cli, &err);
    }
    if (snprintf(net->dir, sizeof net->dir, "%s/..", keys[0]) >=
            (int)sizeof net->dir ||
        !has_file(net, "ca", "ca.key")) {
        return vt_cli_failed(cli,
                             "%.200s is not the key folder of a development "
                             "network; start `vtchain dev`, or give --keys",
                             keys[0]);
    }
    for (; net->node_count < VT_DEVNET_NODES_MAX; net->node_count++) {
        struct vt_devnet_node *node = &net->nodes[net->node_count];

        (void)snprintf(node->name, sizeof node->name, "node%u",
                       net->node_count + 1);
        if (!has_file(net, node->name, "node.crt")) {
            break;
        }
    }
    return 0;
}

static int run_command(struct vt_cli *step, const struct vt_devnet *net)
{
    (void)net;
    return step->command->run(step);
}

/* Calls `run` with the options of another command, this command's node and the
 * developer's key. Drops the answer. */
static int run_step(struct vt_cli *cli, const struct vt_devnet *net,
                    const char *chain, const char *const *words,
                    int (*run)(struct vt_cli *step,
                               const struct vt_devnet *net))
{
    char key[PATH_MAX];
    const char *const options[] = {"--json", "--key", key, NULL};
    struct vt_cli_each quiet = {.chain = chain};
    struct vt_cli step;
    int code;

    (void)snprintf(key, sizeof key, "%s/keys/" VT_APP_DEVELOPER ".key",
                   net->dir);
    code =
        vt_cli_parse_words(&step, words, options, vt_cli_text(cli, "plugins"));
    if (code == 0) {
        step.each = &quiet;
        step.client = cli->client;
        code = run(&step, net);
        step.client = NULL;
    }
    if (code != 0) {
        (void)vt_cli_fail(cli, code, step.code, "%s", step.message);
    }
    vt_json_free(quiet.answer);
    vt_cli_fini(&step);
    return code;
}

/* ---- a new subchain ------------------------------------------------------ */

static int read_account(struct vt_cli *cli, const char *name,
                        struct vt_devnet_account *out)
{
    struct vt_cli_key key = {0};
    const int code = vt_cli_key_open(cli, name, 0, &key);

    if (code == 0) {
        out->address = key.account;
    }
    vt_cli_key_free(&key);
    return code;
}

/* Writes the genesis file as `vtchain dev --chain` would, but without
 * validators. It cannot stay in `chains`, because a resumed network would start
 * it a second time. */
static int write_genesis(struct vt_cli *cli, struct vt_devnet *net,
                         char path[PATH_MAX])
{
    const uint32_t node_count = net->node_count;
    struct vt_devnet_chain *chain = &net->chains[1];
    struct vt_err err = VT_ERR_INIT;
    char written[PATH_MAX];
    vt_status status;

    (void)snprintf(net->chains[0].name, sizeof chain->name, "main");
    (void)snprintf(chain->name, sizeof chain->name, "%s", vt_cli_chain(cli));
    (void)snprintf(chain->engine, sizeof chain->engine, "%s",
                   vt_cli_text(cli, "consensus"));
    (void)snprintf(written, PATH_MAX, "%s/chains/%s.ini", net->dir,
                   chain->name);
    (void)snprintf(path, PATH_MAX, "%s/%s.genesis.ini", net->dir, chain->name);
    if (access(written, F_OK) == 0 || access(path, F_OK) == 0) {
        return vt_cli_bad_input(cli,
                                "the chain %s exists already; choose another "
                                "name, or leave out --consensus",
                                chain->name);
    }
    net->chain_count = 2;
    net->engines = "wasm";
    net->node_count = 0;
    status = vt_devnet_write_chains(net, vt_clock_wall_ms(), &err);
    net->node_count = node_count;
    if (status != VT_OK) {
        return vt_cli_fail_err(cli, &err);
    }
    return rename(written, path) == 0
               ? 0
               : vt_cli_failed(cli, "%s: %s", path, strerror(errno));
}

static int register_chain(struct vt_cli *cli, const struct vt_devnet *net,
                          const char *genesis)
{
    char validators[VT_DEVNET_NODES_MAX * 20] = "";
    const char *const words[] = {
        "chain",    "create", vt_cli_chain(cli),      "--genesis",
        genesis,    "--ui",   vt_cli_text(cli, "ui"), "--validators",
        validators, NULL};

    for (uint32_t i = 0; i < net->node_count; i++) {
        const size_t len = strlen(validators);

        (void)snprintf(validators + len, sizeof validators - len, "%s;",
                       net->nodes[i].name);
    }
    return run_step(cli, net, "main", words, run_command);
}

/* A node lists a new chain before it has opened it. */
static int await_chain(struct vt_cli *cli)
{
    const uint64_t end_ns = vt_clock_mono_ns() + vt_cli_u64(cli, "timeout");

    for (;;) {
        SCOPED_JSON status = NULL;
        const int code = vt_cli_chain_status(cli, vt_cli_chain(cli), &status);

        if (code == 0 || vt_clock_mono_ns() >= end_ns) {
            return code;
        }
        vt_cli_forget_error(cli);
        vt_sleep_ms(POLL_MS);
    }
}

static int create_chain(struct vt_cli *cli, struct vt_devnet *net)
{
    char genesis[PATH_MAX];

    if (!vt_chain_name_is_good(vt_view_str(vt_cli_chain(cli))) ||
        !vt_chain_name_is_good(vt_view_str(vt_cli_text(cli, "consensus")))) {
        return vt_cli_bad_input(cli, "--chain and --consensus take a name of "
                                     "lower-case letters, digits and hyphens");
    }
    if (read_account(cli, VT_APP_DEVELOPER, &net->accounts[0]) != 0 ||
        read_account(cli, "bob", &net->accounts[1]) != 0 ||
        write_genesis(cli, net, genesis) != 0) {
        return cli->exit_code;
    }
    vt_cli_note(cli, "creating the chain %s", vt_cli_chain(cli));
    if (register_chain(cli, net, genesis) != 0) {
        (void)unlink(genesis);
        return cli->exit_code;
    }
    return await_chain(cli);
}

/* ---- the command --------------------------------------------------------- */

/* A publisher gets only as many copies as there are data nodes at that time. */
static int await_data_nodes(struct vt_cli *cli, uint64_t *count)
{
    const uint64_t end_ns = vt_clock_mono_ns() + vt_cli_u64(cli, "timeout");

    for (;;) {
        SCOPED_JSON period = vt_cli_ask_chain(cli, "hosting.period");

        if (period == NULL) {
            return cli->exit_code;
        }
        *count = vt_json_u64_or(period, "value.node_count", 0);
        if (*count > 0) {
            return 0;
        }
        if (vt_clock_mono_ns() >= end_ns) {
            return vt_cli_failed(cli, "no data node has registered yet; see "
                                      "`vtchain data-node status`");
        }
        vt_sleep_ms(POLL_MS);
    }
}

static int prepare(struct vt_cli *cli, struct vt_devnet *net)
{
    static const struct vt_column fields[] = {{"chain", "chain", 0},
                                              {"publisher", "key", 0},
                                              {"data nodes", "data_nodes", 0}};
    static const char *const add[] = {"data-node", "add", "node.crt", NULL};
    struct vt_client *client = NULL;
    uint64_t count = 0;

    if (find_network(cli, net) != 0 || vt_cli_client(cli, &client) != 0 ||
        (vt_cli_given(cli, "consensus") && create_chain(cli, net) != 0)) {
        return cli->exit_code;
    }
    vt_cli_note(cli, "certifying the data nodes and " VT_APP_DEVELOPER);
    if (run_step(cli, net, vt_cli_chain(cli), add, vt_devnet_add_data_nodes) !=
            0 ||
        vt_app_certify(cli, net->dir) != 0 ||
        await_data_nodes(cli, &count) != 0) {
        return cli->exit_code;
    }
    return vt_cli_show_object(cli, fields, AS_TEXT("chain", vt_cli_chain(cli)),
                              AS_TEXT("key", VT_APP_DEVELOPER),
                              AS_NUMBER("data_nodes", count));
}

int vt_cmd_app_prepare(struct vt_cli *cli)
{
    struct vt_devnet *net;
    int code;

    if (vt_cli_given(cli, "ui") && !vt_cli_given(cli, "consensus")) {
        return vt_cli_usage(cli, "--ui is for a new chain; add --consensus");
    }
    net = vt_alloc(sizeof *net);
    code = net == NULL ? vt_cli_no_memory(cli) : prepare(cli, net);
    vt_free(net);
    return code;
}
