/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_ca_queue.c - requests for certificates: made by a node, decided by the
 * registration authority, at hand or over HTTPS.
 */
#include "api/enrol.h"
#include "base/alloc.h"
#include "base/bytes.h"
#include "cli/ca/ca.h"
#include "cli/commands.h"
#include "cli/keys.h"
#include "cli/table.h"
#include "identity/password.h"
#include "identity/pem_export.h"
#include "net/loop.h"

#include <signal.h>
#include <string.h>
#include <unistd.h>

/* ---- made by a node ------------------------------------------------------ */

/* The folder's request, or a new one with a new key: so the same command asks
 * again for what is not decided yet. */
static int have_request(struct vt_cli *cli, const char *name, const char *dir,
                        const struct vt_secret *password, struct vt_buf *out)
{
    struct vt_err err = VT_ERR_INIT;
    struct vt_subject subject;
    char csr[PATH_MAX + 16];
    const char *key_uri = vt_cli_text(cli, "key_uri");
    char key[PATH_MAX + 16];
    int code = vt_cli_ca_subject(cli, name, &subject);

    (void)snprintf(csr, sizeof csr, "%s/node.csr", dir);
    (void)snprintf(key, sizeof key, "%s/tls.key", dir);
    if (code == 0 && access(csr, F_OK) == 0) {
        return vt_cli_check(cli, vt_pem_export_request(csr, out, &err), &err);
    }
    if (code == 0 &&
        (vt_request_make(&subject, vt_cli_text(cli, "key_type"),
                         vt_cli_password_view(password),
                         key_uri[0] == '\0' ? key : key_uri, out,
                         &err) != VT_OK ||
         vt_pem_write_text(csr, vt_buf_view(out), &err) != VT_OK)) {
        code = vt_cli_fail_err(cli, &err);
    }
    return code;
}

static int ask_here(struct vt_cli *cli, struct vt_view request,
                    struct vt_json_maker *m)
{
    struct vt_err err = VT_ERR_INIT;
    struct vt_request said;
    struct vt_cli_ca ca;
    int code = vt_cli_ca_open(cli, 0, &ca);

    if (code == 0 && vt_authority_ask(ca.a, request, &said, &err) != VT_OK) {
        code = vt_cli_fail_err(cli, &err);
    }
    if (code == 0) {
        vt_json_put_text(m, "name", said.name);
        vt_json_put_text(m, "id", said.id);
        vt_json_put_text(m, "state", "waiting");
    }
    vt_cli_ca_close(&ca);
    return code;
}

/* What a node needs from the answer; the request has served. */
static int keep_answer(struct vt_cli *cli, const char *dir,
                       const struct vt_json *answer)
{
    static const char *const names[] = {"node.crt", "ca.crt", "crl.pem"};
    static const char *const keys[] = {"chain", "ca", "crl"};
    struct vt_err err = VT_ERR_INIT;
    char path[PATH_MAX + 16];

    for (size_t i = 0; i < 3; i++) {
        const char *text = vt_json_text_or(answer, keys[i], "");

        (void)snprintf(path, sizeof path, "%s/%s", dir, names[i]);
        if (vt_pem_write_text(path, vt_view_str(text), &err) != VT_OK) {
            return vt_cli_fail_err(cli, &err);
        }
    }
    (void)snprintf(path, sizeof path, "%s/node.csr", dir);
    (void)unlink(path);
    return 0;
}

static int ask_there(struct vt_cli *cli, const char *name, const char *dir,
                     struct vt_buf *request, struct vt_json_maker *m)
{
    const struct vt_enrol_order order = {.url = vt_cli_text(cli, "from"),
                                         .token = vt_cli_text(cli, "token"),
                                         .request = vt_buf_text(request)};
    struct vt_err err = VT_ERR_INIT;
    SCOPED_JSON answer = NULL;
    const char *state;
    int code = 0;

    if (vt_enrol_ask(&order, &answer, &err) != VT_OK) {
        return vt_cli_fail_err(cli, &err);
    }
    state = vt_json_text_or(answer, "state", "");
    if (strcmp(state, "issued") == 0) {
        code = keep_answer(cli, dir, answer);
    }
    vt_json_put_text(m, "name", name);
    vt_json_put_text(m, "id", vt_json_text_or(answer, "id", ""));
    vt_json_put_text(m, "state", state);
    return code;
}

static int request_one(struct vt_cli *cli, const char *name,
                       const struct vt_secret *password,
                       struct vt_json_maker *m)
{
    SCOPED_BUF request = VT_BUF_INIT(VT_REQUEST_MAX);
    char dir[PATH_MAX];
    int code = vt_cli_ca_node_dir(cli, name, dir);

    if (code == 0) {
        code = have_request(cli, name, dir, password, &request);
    }
    if (code == 0) {
        vt_json_open_object(m, NULL);
        code = vt_cli_text(cli, "from")[0] == '\0'
                   ? ask_here(cli, vt_buf_view(&request), m)
                   : ask_there(cli, name, dir, &request, m);
        vt_json_put_text(m, "folder", dir);
        vt_json_close(m);
    }
    return code;
}

/* What opens the node's key: its new password, or the PIN of the token it is
 * in. */
static int ask_password(struct vt_cli *cli, struct vt_secret **out)
{
    const struct vt_password_args pin = {
        .file = vt_cli_text(cli, "key_password_file"),
        .prompt = "PIN of the token",
        .ignore_environment = 1};
    struct vt_err err = VT_ERR_INIT;

    if (vt_cli_text(cli, "key_uri")[0] == '\0') {
        return vt_cli_ca_key_password(cli, out);
    }
    if (cli->arg_count > 1) {
        return vt_cli_bad_input(
            cli, "--key-uri names a single key, so give only one node");
    }
    return vt_cli_flag(cli, "unencrypted_key") ||
                   vt_password_read(&pin, out, &err) == VT_OK
               ? 0
               : vt_cli_fail_err(cli, &err);
}

static int vt_cmd_ca_request(struct vt_cli *cli)
{
    static const struct vt_column columns[] = {{"NAME", "name", 0},
                                               {"STATE", "state", 0},
                                               {"REQUEST", "id", 0},
                                               {"FOLDER", "folder", 0}};
    struct vt_secret *password = NULL;
    struct vt_json_maker m;
    int code = ask_password(cli, &password);

    vt_json_begin_array(&m);
    for (size_t i = 0; i < cli->arg_count && code == 0; i++) {
        code = request_one(cli, cli->args[i], password, &m);
    }
    vt_secret_free(password);
    return vt_cli_show_rows(cli, code, &m, columns, 4, "nothing was requested");
}

/* ---- decided by the authority -------------------------------------------- */

static size_t read_queue(const struct vt_cli_ca *ca, struct vt_request **out)
{
    *out = vt_alloc_array(VT_REQUESTS_MAX, sizeof **out);
    return *out == NULL ? 0
                        : vt_authority_pending(ca->a, *out, VT_REQUESTS_MAX);
}

static int vt_cmd_ca_pending(struct vt_cli *cli)
{
    static const struct vt_column columns[] = {
        {"REQUEST", "id", 0},
        {"NAME", "name", 0},
        {"ORGANISATION", "organisation", 0},
        {"ROLES", "roles", 0}};
    struct vt_request *queue = NULL;
    struct vt_json_maker m;
    struct vt_cli_ca ca;
    int code = vt_cli_ca_open(cli, 0, &ca);
    size_t count = code == 0 ? read_queue(&ca, &queue) : 0;

    vt_json_begin_array(&m);
    for (size_t i = 0; i < count; i++) {
        char roles[VT_ROLES_TEXT];

        vt_json_put_object(
            &m, NULL, AS_TEXT("id", queue[i].id),
            AS_TEXT("name", queue[i].name),
            AS_TEXT("organisation", queue[i].organisation),
            AS_TEXT("roles", vt_roles_format(queue[i].roles, roles)));
    }
    vt_free(queue);
    vt_cli_ca_close(&ca);
    return vt_cli_show_rows(cli, code, &m, columns, 4, "no requests wait");
}

/* word is an id, or the name in exactly one request. */
static int find_request(struct vt_cli *cli, const struct vt_cli_ca *ca,
                        const char *word, struct vt_request *out)
{
    struct vt_request *queue = NULL;
    size_t count = read_queue(ca, &queue);
    size_t found = 0;

    for (size_t i = 0; i < count; i++) {
        if (strcmp(queue[i].id, word) == 0 ||
            strcmp(queue[i].name, word) == 0) {
            *out = queue[i];
            found++;
        }
    }
    vt_free(queue);
    if (found == 1) {
        return 0;
    }
    return vt_cli_fail(
        cli, VT_EXIT_BAD_INPUT, "not_found",
        found == 0 ? "'%.70s' has no pending request: see `vtchain ca pending`"
                   : "'%.70s' has several pending requests: give the id of one "
                     "from `vtchain ca pending`",
        word);
}

/* As asked, or with the roles and organisation of the command line. */
static int approve(struct vt_cli *cli, struct vt_cli_ca *ca, const char *word,
                   struct vt_json_maker *m)
{
    SCOPED_BUF chain = VT_BUF_INIT(VT_CHAIN_PEM_MAX);
    struct vt_err err = VT_ERR_INIT;
    struct vt_request asked;
    struct vt_subject subject;
    struct vt_cert_info info;
    char dir[PATH_MAX] = "";
    int code = find_request(cli, ca, word, &asked);

    if (code == 0) {
        code = vt_cli_ca_subject(cli, asked.name, &subject);
    }
    if (code == 0) {
        if (!vt_cli_given(cli, "roles")) {
            subject.roles = asked.roles;
        }
        if (!vt_cli_given(cli, "organisation")) {
            subject.organisation = asked.organisation;
        }
        code = vt_cli_ca_node_dir(cli, asked.name, dir);
    }
    if (code == 0 && (vt_authority_approve(ca->a, asked.id, &subject,
                                           vt_cli_ms(cli, "valid"), &chain,
                                           &info, &err) != VT_OK ||
                      vt_authority_hand_out(ca->a, dir, vt_buf_view(&chain),
                                            &err) != VT_OK)) {
        code = vt_cli_fail_err(cli, &err);
    }
    if (code == 0) {
        vt_cli_ca_put_row(m, &info, dir);
    }
    return code;
}

static int vt_cmd_ca_approve(struct vt_cli *cli)
{
    struct vt_json_maker m;
    struct vt_cli_ca ca;
    int code = vt_cli_ca_open(cli, 1, &ca);

    vt_json_begin_array(&m);
    for (size_t i = 0; i < cli->arg_count && code == 0; i++) {
        code = approve(cli, &ca, cli->args[i], &m);
    }
    vt_cli_ca_close(&ca);
    return vt_cli_ca_show(cli, code, &m, "nothing was approved");
}

static int vt_cmd_ca_reject(struct vt_cli *cli)
{
    struct vt_err err = VT_ERR_INIT;
    struct vt_request asked;
    struct vt_cli_ca ca;
    int code = vt_cli_ca_open(cli, 0, &ca);

    if (code == 0) {
        code = find_request(cli, &ca, vt_cli_arg(cli, 0), &asked);
    }
    if (code == 0 &&
        vt_authority_reject(ca.a, asked.id, vt_cli_text(cli, "reason"), &err) !=
            VT_OK) {
        code = vt_cli_fail_err(cli, &err);
    }
    vt_cli_ca_close(&ca);
    if (code != 0) {
        return code;
    }
    if (cli->json) {
        return vt_cli_emit_object(cli, AS_TEXT("id", asked.id),
                                  AS_TEXT("state", "rejected"));
    }
    (void)printf("request %s of %s rejected\n", asked.id, asked.name);
    return VT_EXIT_OK;
}

/* ---- over HTTPS ---------------------------------------------------------- */

static int vt_cmd_ca_token(struct vt_cli *cli)
{
    struct vt_err err = VT_ERR_INIT;
    struct vt_subject subject;
    struct vt_cli_ca ca;
    char secret[33] = "";
    char pin[VT_PIN_TEXT] = "";
    char token[sizeof secret + sizeof pin];
    int code = vt_cli_ca_open(cli, 1, &ca);

    if (code == 0) {
        code = vt_cli_ca_subject(cli, vt_cli_arg(cli, 0), &subject);
    }
    if (code == 0 && (vt_authority_server(ca.a, pin, &err) != VT_OK ||
                      vt_token_new(ca.a, &subject,
                                   vt_clock_wall_ms() + vt_cli_ms(cli, "valid"),
                                   secret, &err) != VT_OK)) {
        code = vt_cli_fail_err(cli, &err);
    }
    vt_cli_ca_close(&ca);
    if (code != 0) {
        return code;
    }
    (void)snprintf(token, sizeof token, "%s:%s", secret, pin);
    if (cli->json) {
        return vt_cli_emit_object(cli, AS_TEXT("name", subject.name),
                                  AS_TEXT("token", token));
    }
    (void)printf("%s\n", token);
    vt_cli_note(cli,
                "note: on the node: vtchain ca request %s --from "
                "https://HOST:PORT --token TOKEN",
                subject.name);
    return VT_EXIT_OK;
}

static void on_signal(void *arg)
{
    vt_loop_stop(arg);
}

static int run_server(struct vt_cli *cli, struct vt_cli_ca *ca, const char *pin)
{
    struct vt_enrol_args args = {.listen = vt_cli_text(cli, "listen"),
                                 .dir = ca->dir,
                                 .password = vt_cli_password_view(ca->password),
                                 .valid_ms = vt_cli_ms(cli, "valid")};
    struct vt_enrol *server = NULL;
    struct vt_err err = VT_ERR_INIT;
    vt_status status = vt_loop_new(&args.loop, &err);

    if (status == VT_OK) {
        status = vt_enrol_new(&args, &server, &err);
    }
    if (status == VT_OK) {
        status = vt_loop_on_signal(args.loop, SIGINT, on_signal, args.loop);
    }
    if (status == VT_OK) {
        status = vt_loop_on_signal(args.loop, SIGTERM, on_signal, args.loop);
    }
    if (status == VT_OK) {
        vt_cli_note(cli,
                    "listens at https://%s; nodes without their own token "
                    "can queue a request with --token :%s",
                    args.listen, pin);
        (void)signal(SIGHUP, SIG_IGN);
        vt_loop_run(args.loop);
    }
    vt_enrol_free(server);
    vt_loop_free(args.loop);
    return vt_cli_check(cli, status, &err);
}

/* Does not create the server's certificate. */
static int check_server(struct vt_cli *cli, const struct vt_cli_ca *ca)
{
    const struct vt_enrol_args args = {.listen = vt_cli_text(cli, "listen"),
                                       .dir = ca->dir,
                                       .password =
                                           vt_cli_password_view(ca->password)};
    struct vt_err err = VT_ERR_INIT;

    if (vt_enrol_check(&args, &err) != VT_OK) {
        return vt_cli_fail_err(cli, &err);
    }
    vt_cli_note(cli,
                "can listen at https://%s; --json prints the pin and creates "
                "the server's key if needed",
                args.listen);
    return VT_EXIT_OK;
}

static int vt_cmd_ca_serve(struct vt_cli *cli)
{
    struct vt_err err = VT_ERR_INIT;
    struct vt_cli_ca ca;
    char pin[VT_PIN_TEXT] = "";
    int code = vt_cli_ca_open(cli, 1, &ca);
    const int check_only = vt_cli_flag(cli, "check");

    /* Scripts get the pin from `--check --json`, and a pin needs a key. */
    if (code == 0 && (!check_only || cli->json) &&
        vt_authority_server(ca.a, pin, &err) != VT_OK) {
        code = vt_cli_fail_err(cli, &err);
    }
    if (code == 0) {
        code = check_only ? check_server(cli, &ca) : run_server(cli, &ca, pin);
    }
    vt_cli_ca_close(&ca);
    return code == 0 && cli->json ? vt_cli_show_text(cli, "pin", pin) : code;
}

const struct vt_cli_command vt_cli_ca_queue_commands[] = {
    {.path = "ca request",
     .summary = "create a node's key and request its certificate",
     .details =
         "Sends the request to the CA in --ca, or with --from to one that runs "
         "`ca serve`. Repeat the command to poll a pending request. For a key "
         "in a PKCS#11 token, the password is the PIN.",
     .args = {ARGS("NODE", "name of the node")},
     .options =
         {ROLES, ORGANISATION, KEY_TYPE, NODES_OUT, NODE_KEY, CA,
          STRING("key_uri", "URI",
                 "PKCS#11 URI of a key in a token, instead of a new one"),
          STRING("from", "URL", "https://HOST:PORT of the CA"),
          STRING("token", "TOKEN", "token from `ca token`; needs --from")},
     .example = "vtchain ca request node3 node4 --out nodes --unencrypted-key",
     .run = vt_cmd_ca_request},
    {.path = "ca pending",
     .summary = "list pending certificate requests",
     .options = {CA},
     .example = "vtchain ca pending",
     .run = vt_cmd_ca_pending},
    {.path = "ca approve",
     .summary = "approve certificate requests and issue the certificates",
     .args = {ARGS("REQUEST", "request id or node name")},
     .options = {ROLES, ORGANISATION,
                 VALID("365d", "validity of the certificates"), NODES_OUT, CA,
                 CA_PASSWORD},
     .example = "vtchain ca approve node3 --out nodes",
     .run = vt_cmd_ca_approve},
    {.path = "ca reject",
     .summary = "reject a certificate request",
     .args = {ARG("REQUEST", "request id or node name")},
     .options = {TEXT("reason", "no reason given", "TEXT", VT_COMPLETE_NONE,
                      "reason sent to the requester"),
                 CA},
     .example = "vtchain ca reject node4 --reason 'not a member'",
     .run = vt_cmd_ca_reject},
    {.path = "ca token",
     .summary = "create a single-use token that approves one request",
     .args = {ARG("NODE", "name of the node it is for")},
     .options = {ROLES, ORGANISATION, VALID("1d", "validity of the token"), CA,
                 CA_PASSWORD},
     .example = "vtchain ca token node5",
     .run = vt_cmd_ca_token},
    {.path = "ca serve",
     .summary = "serve certificate requests over HTTPS until SIGTERM",
     .options = {TEXT("listen", "127.0.0.1:7300", "ADDRESS", VT_COMPLETE_NONE,
                      "address and port"),
                 VALID("365d", "validity of the certificates"),
                 FLAG("check", "check the configuration and exit"), CA,
                 CA_PASSWORD},
     .example = "vtchain ca serve --check",
     .run = vt_cmd_ca_serve},
    {0}};
