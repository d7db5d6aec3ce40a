/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_net.c - net init, net add and net request: a network on several machines.
 */
#include "api/client.h"
#include "base/alloc.h"
#include "base/bytes.h"
#include "base/typed.h"
#include "cli/ca/ca.h"
#include "cli/commands.h"
#include "cli/extension.h"
#include "cli/keys.h"
#include "cli/net/deploy.h"
#include "cli/plugins.h"
#include "cli/progress.h"
#include "config/row.h"
#include "net/loop.h"
#include "plugin/fault_model.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <unistd.h>

#define NEXT_MAX 131072u /* bytes of advice on what to do next */

/* ---- the new hosts ------------------------------------------------------- */

static vt_status add_hosts(struct vt_cli *cli, struct vt_net *net,
                           const char *list, struct vt_err *err)
{
    const char *organisation = vt_cli_text(cli, "organisation");
    struct vt_net_host host;
    vt_status status = VT_OK;
    const char *item;
    size_t len;

    if (strlen(organisation) >= sizeof host.organisation) {
        return vt_err_set(err, VT_E_INVALID,
                          "--organisation: use at most 64 characters");
    }
    while (status == VT_OK && (len = vt_typed_word(&list, &item)) > 0) {
        status = vt_net_host_parse(vt_view_of(item, len), &host, err);
        if (status == VT_OK) {
            (void)snprintf(host.organisation, sizeof host.organisation, "%s",
                           organisation);
            status = vt_net_inventory_add(&net->inventory, &host, err);
        }
    }
    return status;
}

/* Only commas separate the files, because a path may contain spaces. */
static vt_status add_requests(struct vt_net *net, const char *list,
                              struct vt_err *err)
{
    vt_status status = VT_OK;

    while (status == VT_OK && *list != '\0') {
        const size_t len = strcspn(list, ",");
        struct vt_net_host host;
        char path[PATH_MAX];

        (void)snprintf(path, sizeof path, "%.*s", (int)len, list);
        status = vt_net_request_load(path, &host, err);
        if (status == VT_OK) {
            status = vt_net_inventory_add(&net->inventory, &host, err);
        }
        list += len + strspn(list + len, ", ");
    }
    return status;
}

static int read_new_hosts(struct vt_cli *cli, struct vt_net *net)
{
    struct vt_err err = VT_ERR_INIT;

    net->first_new = net->inventory.count;
    if (add_hosts(cli, net, vt_cli_text(cli, "hosts"), &err) != VT_OK ||
        add_requests(net, vt_cli_text(cli, "requests"), &err) != VT_OK) {
        return vt_cli_fail_err(cli, &err);
    }
    /* Without any coordinator, a wallet could show no history. */
    for (size_t i = net->first_new; i < net->inventory.count; i++) {
        net->inventory.hosts[i].is_coordinator =
            i == 0 || vt_cli_flag(cli, "coordinator");
    }
    return net->inventory.count > net->first_new
               ? 0
               : vt_cli_usage(
                     cli, "name at least one host with --hosts or --requests");
}

/* The inventory comes last: it lists only hosts whose folders are complete. */
static vt_status write_new_hosts(struct vt_cli *cli, const struct vt_net *net,
                                 struct vt_authority *ca, struct vt_err *err)
{
    const size_t count = net->inventory.count - net->first_new;
    struct vt_progress progress;
    char path[PATH_MAX];
    vt_status status = VT_OK;

    vt_progress_begin(&progress, cli, "writing", count, "hosts");
    for (size_t i = 0; i < count && status == VT_OK; i++) {
        status =
            vt_net_write_host(net, &net->inventory.hosts[net->first_new + i],
                              ca, vt_cli_ms(cli, "valid"), err);
        vt_progress_update(&progress, i + 1);
    }
    vt_progress_end(&progress);
    return status == VT_OK
               ? vt_net_inventory_save(
                     vt_net_path(net, VT_NET_ADMIN, VT_NET_INVENTORY, path),
                     &net->inventory, err)
               : status;
}

/* ---- the answer ---------------------------------------------------------- */

void vt_net_put_host(struct vt_json_maker *m, const char *dir,
                     const struct vt_net_host *host)
{
    char endpoint[VT_NET_HOST_TEXT];
    char text[PATH_MAX];

    vt_json_put_text(m, "name", host->name);
    vt_json_put_text(m, "organisation", host->organisation);
    vt_json_put_text(m, "peer",
                     vt_net_host_endpoint(host, host->port, endpoint));
    (void)snprintf(text, sizeof text, "https://%s",
                   vt_net_host_endpoint(host, host->api_port, endpoint));
    vt_json_put_text(m, "api", text);
    (void)snprintf(text, sizeof text, "%s/%s", dir, host->name);
    vt_json_put_text(m, "folder", text);
    vt_json_put_text(m, "public_key", host->public_key);
    vt_json_put_text(m, "fingerprint", host->fingerprint);
}

static void print_hosts(const struct vt_json *json)
{
    static const struct vt_column columns[] = {{"NAME", "name", 0},
                                               {"PEERS DIAL", "peer", 0},
                                               {"API", "api", 0},
                                               {"FOLDER", "folder", 0}};

    (void)vt_table_array(vt_json_at(json, "hosts"), VT_COLUMNS(columns), "",
                         stdout);
    (void)printf("\n%s", vt_json_text_or(json, "next", ""));
}

/* Prints the new hosts and the text about what to do next. */
static int answer(struct vt_cli *cli, const struct vt_net *net,
                  const char *next)
{
    struct vt_json_maker m;

    vt_json_begin(&m);
    vt_json_open_array(&m, "hosts");
    for (size_t i = net->first_new; i < net->inventory.count; i++) {
        vt_json_open_object(&m, NULL);
        vt_net_put_host(&m, net->dir, &net->inventory.hosts[i]);
        vt_json_close(&m);
    }
    vt_json_close(&m);
    vt_json_put_text(&m, "next", next);
    return vt_cli_show(cli, vt_cli_made(cli, &m), print_hosts);
}

/* Appends an option with a path in the admin folder, quoted for the shell. */
static void put_admin_path(struct vt_buf *next, const char *dir,
                           const char *option, const char *file)
{
    char path[PATH_MAX];

    (void)snprintf(path, sizeof path, "%s/" VT_NET_ADMIN "/%s", dir, file);
    (void)vt_buf_printf(next, " \\\n      %s ", option);
    vt_shell_quote(path, next);
}

void vt_net_explain_request(const struct vt_net_host *host, struct vt_buf *next)
{
    if (host->fingerprint[0] != '\0') {
        (void)vt_buf_printf(
            next,
            "%s (organisation '%s') keeps its own keys. Before you send "
            "its folder,\n"
            "confirm this fingerprint with its operator: %s\n",
            host->name, host->organisation, host->fingerprint);
    }
}

static void explain_start(const struct vt_net *net, struct vt_buf *next)
{
    for (size_t i = net->first_new; i < net->inventory.count; i++) {
        vt_net_explain_request(&net->inventory.hosts[i], next);
    }
    (void)vt_buf_printf(next, "Copy each folder to its host and run there: "
                              "vtchain node FOLDER/node.ini\n");
}

/* A token goes only to the nodes of its context. With all of them in it,
 * commands reach the holders of files and the archives. */
void vt_net_explain_admin(const char *dir, const char *context,
                          const struct vt_net_inventory *inventory,
                          struct vt_buf *next)
{
    char nodes[VT_ENDPOINT_MAX] = "";

    (void)vt_buf_printf(
        next,
        "Back up %s/" VT_NET_ADMIN
        " and keep it off the hosts. It holds the CA,\n"
        "the API token and the key `governor`, which owns the supply.\n",
        dir);
    for (size_t i = 0; i < inventory->count; i++) {
        const struct vt_net_host *host = &inventory->hosts[i];
        const size_t len = strlen(nodes);
        char endpoint[VT_NET_HOST_TEXT];

        if (host->fingerprint[0] == '\0' &&
            snprintf(nodes + len, sizeof nodes - len, "%shttps://%s",
                     len == 0 ? "" : ",",
                     vt_net_host_endpoint(host, host->api_port, endpoint)) >=
                (int)(sizeof nodes - len)) {
            nodes[len] = '\0';
        }
    }
    if (nodes[0] != '\0') {
        (void)vt_buf_printf(next,
                            "To use the network from this machine:\n"
                            "  vtchain context set %s '%s'",
                            context, nodes);
        put_admin_path(next, dir, "--token-file", "api.token");
        put_admin_path(next, dir, "--tls-ca", "ca/trust.crt");
        put_admin_path(next, dir, "--keys", "keys");
        (void)vt_buf_put_u8(next, '\n');
    }
}

enum vt_quorum vt_net_quorum_of(struct vt_registry *registry,
                                const char *consensus)
{
    const struct vt_module *module;
    char stem[64];

    (void)snprintf(stem, sizeof stem, "%s", consensus);
    vt_row_lower(stem, '\0');
    return vt_registry_load(registry, stem, VT_KIND_CONSENSUS, &module, NULL) ==
                   VT_OK
               ? vt_fault_model_of(module->consensus).quorum
               : VT_QUORUM_NONE;
}

uint32_t vt_net_validators_needed(enum vt_quorum quorum)
{
    uint32_t count = 2;

    while (!vt_quorum_is_met(quorum,
                             (struct vt_voting_power){count - 1, count - 1},
                             (struct vt_voting_power){count, count})) {
        count++;
    }
    return count;
}

void vt_net_explain_tolerance(const char *chain, enum vt_quorum quorum,
                              size_t validators, struct vt_buf *next)
{
    const uint32_t needed = vt_net_validators_needed(quorum);

    if (validators < needed) {
        (void)vt_buf_printf(
            next,
            "WARNING: %s survives no failure: it stops whenever a validator "
            "does, also for a restart. It has %zu, and needs %u to spare "
            "one.\n",
            chain, validators, needed);
    }
}

static void explain_modules(const struct vt_net *net, struct vt_buf *next)
{
    for (size_t i = 0; vt_cli_extensions[i] != NULL; i++) {
        if (vt_cli_extensions[i]->net_explain != NULL) {
            vt_cli_extensions[i]->net_explain(net->dir, next);
        }
    }
}

static void explain_joining(const struct vt_net *net, struct vt_buf *next)
{
    (void)vt_buf_printf(next,
                        "A new node dials the others, which need no change.\n");
    for (size_t i = net->first_new; i < net->inventory.count; i++) {
        const struct vt_net_host *host = &net->inventory.hosts[i];

        (void)vt_buf_printf(
            next,
            "%s, admit %s to it:\n"
            "  vtchain read-policy set main --admit %s --key governor\n"
            "To make it a validator once it has caught up:\n"
            "  vtchain chain add-validator main '%s = %s' --key governor\n",
            net->inventory.is_listed ? "As the chain is listed"
                                     : "Only if the chain has become listed",
            host->name, host->name, host->name, host->public_key);
    }
}

/* ---- the commands -------------------------------------------------------- */

/* Each writes its folders and appends to next. Returns 0 or an exit code. */
typedef int command_fn(struct vt_cli *cli, struct vt_net *net,
                       struct vt_buf *next);

int vt_net_ask_password(struct vt_cli *cli, struct vt_secret **out,
                        struct vt_buf *next)
{
    if (vt_cli_given(cli, "password_file") ||
        getenv("VTCHAIN_PASSWORD_FILE") != NULL || isatty(STDIN_FILENO)) {
        return vt_cli_new_password(cli, "the CA and the governor", out);
    }
    if (!vt_cli_flag(cli, "no_password")) {
        (void)vt_buf_printf(next,
                            "Warning: without a terminal or --password-file, "
                            "the CA and governor keys\nare not encrypted.\n");
    }
    return 0;
}

static int init(struct vt_cli *cli, struct vt_net *net, struct vt_buf *next)
{
    struct vt_net_founding founding = {
        .name = vt_cli_text(cli, "name"),
        .consensus = vt_cli_text(cli, "consensus"),
        .governors = vt_cli_text(cli, "governors")};
    struct vt_cli_ca ca = {.a = NULL};
    struct vt_err err = VT_ERR_INIT;
    int code = read_new_hosts(cli, net);

    if (code != 0 || vt_net_ask_password(cli, &ca.password, next) != 0) {
        return cli->exit_code;
    }
    founding.password = vt_cli_password_view(ca.password);
    net->inventory.is_listed =
        vt_cli_flag(cli, "listed") || !vt_cli_flag(cli, "open");
    if (vt_net_create(net, VT_NET_ADMIN, &err) != VT_OK ||
        vt_net_write_keys(net, &err) != VT_OK ||
        vt_net_write_admin(net, &founding, &err) != VT_OK ||
        vt_authority_open(vt_net_path(net, VT_NET_ADMIN, "ca", ca.dir),
                          vt_clock_wall_ms(), &ca.a, &err) != VT_OK ||
        vt_authority_unlock(ca.a, founding.password, &err) != VT_OK ||
        write_new_hosts(cli, net, ca.a, &err) != VT_OK) {
        code = vt_cli_fail_err(cli, &err);
    }
    vt_cli_ca_close(&ca);
    explain_start(net, next);
    vt_net_explain_admin(net->dir, "main", &net->inventory, next);
    explain_modules(net, next);
    vt_net_explain_tolerance(
        "main", vt_net_quorum_of(net->registry, founding.consensus),
        net->inventory.count, next);
    return code;
}

static int add(struct vt_cli *cli, struct vt_net *net, struct vt_buf *next)
{
    struct vt_cli_ca ca = {.a = NULL};
    struct vt_err err = VT_ERR_INIT;
    char path[PATH_MAX];
    const int lock = open(vt_net_path(net, VT_NET_ADMIN, "", path),
                          O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    int code;

    if (lock < 0) {
        return vt_cli_fail(
            cli, VT_EXIT_BAD_INPUT, "not_found",
            "%s: %s: --out must name the folder that `vtchain net init` wrote",
            path, strerror(errno));
    }
    if (access(vt_net_path(net, VT_DEPLOY_WRITTEN, "", path), F_OK) == 0) {
        (void)close(lock);
        return vt_cli_bad_input(cli,
                                "%s was written from a deployment file; add "
                                "the host to its [hosts], and repeat `vtchain "
                                "net init FILE`",
                                net->dir);
    }
    (void)flock(lock, LOCK_EX); /* two commands must not lose a host */
    code = vt_net_inventory_load(
               vt_net_path(net, VT_NET_ADMIN, VT_NET_INVENTORY, path),
               &net->inventory, &err) == VT_OK
               ? read_new_hosts(cli, net)
               : vt_cli_fail_err(cli, &err);
    if (code == 0) {
        code = vt_cli_ca_open_at(
            cli, vt_net_path(net, VT_NET_ADMIN, "ca", path), &ca);
    }
    if (code == 0 && (vt_net_write_keys(net, &err) != VT_OK ||
                      write_new_hosts(cli, net, ca.a, &err) != VT_OK)) {
        code = vt_cli_fail_err(cli, &err);
    }
    vt_cli_ca_close(&ca);
    (void)close(lock);
    explain_start(net, next);
    explain_joining(net, next);
    explain_modules(net, next);
    return code;
}

static int request(struct vt_cli *cli, struct vt_net *net, struct vt_buf *next)
{
    const char *typed = vt_cli_arg(cli, 0);
    struct vt_net_host *host = &net->inventory.hosts[0];
    struct vt_err err = VT_ERR_INIT;
    char path[PATH_MAX];

    if (vt_net_host_parse(vt_view_str(typed), host, &err) != VT_OK) {
        return vt_cli_fail_err(cli, &err);
    }
    if (host->name[0] == '\0') { /* a numbered one would clash with others */
        return vt_cli_bad_input(
            cli, "give the node a name that is unique in the network: NAME=%s",
            typed);
    }
    if (add_hosts(cli, net, typed, &err) != VT_OK ||
        vt_net_write_keys(net, &err) != VT_OK ||
        vt_net_request_save(vt_net_path(net, host->name, "request.json", path),
                            host, &err) != VT_OK) {
        return vt_cli_fail_err(cli, &err);
    }
    (void)vt_buf_printf(
        next,
        "Send %s, which holds no secret, to the network's operator,\n"
        "and confirm its fingerprint by another channel: %s\n"
        "Copy the files that come back into the folder, then run: vtchain node "
        "FOLDER/node.ini\n",
        path, host->fingerprint);
    return 0;
}

static int check_out(struct vt_cli *cli)
{
    const size_t len = strlen(vt_cli_text(cli, "out"));

    return len > 0 && len <= VT_NET_DIR_MAX
               ? 0
               : vt_cli_bad_input(cli, "--out: give a path of 1 to %u bytes",
                                  VT_NET_DIR_MAX);
}

static int run(struct vt_cli *cli, command_fn *command)
{
    SCOPED_BUF next = VT_BUF_INIT(NEXT_MAX);
    struct vt_net *net = vt_alloc(sizeof *net);
    int code;

    if (net == NULL) {
        return vt_cli_no_memory(cli);
    }
    net->dir = vt_cli_text(cli, "out");
    code = check_out(cli) != 0 ? cli->exit_code
                               : vt_cli_registry(cli, &net->registry);
    if (code == 0) {
        code = command(cli, net, &next);
    }
    if (code == 0) {
        code = answer(cli, net, vt_buf_text(&next));
    } else {
        vt_net_undo(net);
    }
    vt_registry_free(net->registry);
    vt_free(net);
    return code;
}

static int vt_cmd_net_init(struct vt_cli *cli)
{
    const int has_file = vt_cli_arg(cli, 0) != NULL;
    const char *others = has_file ? "hosts requests coordinator organisation "
                                    "valid consensus open governors name"
                                  : "abandon confirm dry_run overwrite wait";
    char name[VT_CLI_WORD_SIZE];
    char dashed[VT_CLI_WORD_SIZE];

    while (vt_item_copy(&others, name, sizeof name) > 0) {
        if (vt_cli_given(cli, name)) {
            return vt_cli_usage(cli, "%s %s", vt_cli_dashed(name, dashed),
                                has_file
                                    ? "does not go with a deployment file; "
                                      "put the setting into the file"
                                    : "needs a deployment file");
        }
    }
    if (!has_file) {
        return run(cli, init);
    }
    return check_out(cli) != 0 ? cli->exit_code : vt_cmd_net_deploy(cli);
}

static int vt_cmd_net_add(struct vt_cli *cli)
{
    return run(cli, add);
}

static int vt_cmd_net_request(struct vt_cli *cli)
{
    return run(cli, request);
}

#define NET_OUT(help)                                                          \
    OPTION("out", VT_T_PATH, VT_KF_REQUIRED, NULL, NULL, "DIR",                \
           VT_COMPLETE_DIR, help)
#define NET_HOSTS                                                              \
    STRING("hosts", "LIST",                                                    \
           "[NAME=]ADDRESS[:PORT[:API_PORT]], separated by commas"),           \
        TEXT("requests", "", "FILES", VT_COMPLETE_FILE,                        \
             "files from `net request`, separated by commas"),                 \
        FLAG("coordinator", "all these hosts, not only the first, keep the "   \
                            "index for statements"),                           \
        ORGANISATION, VALID("365d", "how long the certificates are valid")

const struct vt_cli_command vt_cli_net_commands[] = {
    {.path = "net init",
     .summary = "write one ready folder for each host of a network",
     .details = "Every host validates the chain `main` and serves its API over "
                "HTTPS. The CA, the governor's key and the API token go to "
                "DIR/admin, which stays off the hosts. With --hosts, nothing "
                "is overwritten. A deployment file also describes subchains, "
                "pages and "
                "applications; run the command again to apply its changes, and "
                "to set up the chains once the nodes run.",
     .args = {{"FILE", "a deployment file, in place of --hosts",
               VT_ARG_OPTIONAL, VT_COMPLETE_FILE}},
     .options =
         {NET_HOSTS, NET_OUT("where to create the folders"),
          TEXT("consensus", "universal", "PLUGIN", VT_COMPLETE_CONSENSUS,
               "consensus plugin"),
          FLAG("listed", "show the chain only to those admitted; the default"),
          FLAG("open", "let clients without a token read the chain"),
          STRING("governors", "LIST", "addresses of further governors"),
          TEXT("name", "network", "NAME", VT_COMPLETE_NONE, "name of the CA"),
          FLAG("dry_run", "only show what FILE would change"),
          FLAG("overwrite",
               "replace files that were edited by hand, and keep copies"),
          FLAG("confirm",
               "let FILE open or close a chain, or move the wallet or data"),
          STRING("abandon", "HOSTS",
                 "give up the files and history that only these hosts have"),
          DURATION("wait", "0s", "0s..1d",
                   "wait this long for the nodes, and fail if a step of FILE "
                   "is left"),
          PASSWORD_FILE, NO_PASSWORD, PLUGINS},
     .example = "vtchain net init --hosts a,b,c,d --out nodes --no-password",
     .run = vt_cmd_net_init},
    {.path = "net add",
     .summary = "write the folder for another host of a network",
     .details = "Prints the commands that admit the node to a listed chain and "
                "make it a validator. The other hosts need no change.",
     .options = {NET_HOSTS, NET_OUT("the folder that `net init` wrote"),
                 CA_PASSWORD, PLUGINS},
     .example = "vtchain net add --hosts e --out nodes",
     .run = vt_cmd_net_add},
    {.path = "net request",
     .summary = "generate a host's keys and a request to join a network",
     .details = "For an organisation that keeps its own keys. The network's "
                "operator passes the request to `net init` or `net add` and "
                "sends back the rest of the folder.",
     .args = {ARG("HOST", "[NAME=]ADDRESS[:PORT[:API_PORT]]")},
     .options = {NET_OUT("where to create the host's folder"), ORGANISATION,
                 PLUGINS},
     .example = "vtchain net request bank=192.0.2.7 --out nodes",
     .run = vt_cmd_net_request},
    {0}};
