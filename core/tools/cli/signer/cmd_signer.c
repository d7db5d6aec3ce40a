/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_signer.c - `signer serve`, which opens the keys, their guards and the
 * socket, and `signer forget`.
 */
#include "base/alloc.h"
#include "base/bytes.h"
#include "base/file.h"
#include "base/log_queue.h"
#include "cli/acting.h"
#include "cli/commands.h"
#include "cli/keys.h"
#include "cli/signer/server.h"
#include "identity/password.h"
#include "net/https.h"
#include "net/loop.h"

#include <signal.h>
#include <string.h>
#include <unistd.h>

#define CONNECTIONS_MAX 256u
#define HEAD_DEADLINE_NS UINT64_C(5000000000)
#define REFRESH_MS 1000u
#define DIR_MAX (PATH_MAX - 128u) /* leaves room for a file's name */

struct service {
    struct vt_cli_key opened[VT_CLI_ARGS_MAX];
    struct vt_served_key keys[VT_CLI_ARGS_MAX];
    struct vt_signer_server server;
    /* The API's TLS code takes a node's configuration, and borrows it. */
    struct vt_node_config tls;
    char cert[PATH_MAX], key[PATH_MAX], ca[PATH_MAX];
    char password[PATH_MAX], state[PATH_MAX];
    struct vt_https *https;
    struct vt_loop *loop;
    struct vt_http *http;
};

/* A key is served under its file's name, without ".key". */
static int name_key(struct vt_cli *cli, struct service *s, size_t index)
{
    const char *path = s->opened[index].file->path;
    const char *slash = strrchr(path, '/');
    const char *base = slash == NULL ? path : slash + 1;
    char *name = s->keys[index].name;
    size_t len = strlen(base);

    len -= len > 4 && strcmp(base + len - 4, ".key") == 0 ? 4 : 0;
    (void)snprintf(name, sizeof s->keys[index].name, "%.*s", (int)len, base);
    if (len > VT_NODE_NAME_MAX || !vt_node_name_ok(name)) {
        return vt_cli_bad_input(cli,
                                "%s: a served key's name has up to %u letters, "
                                "digits, '.', '_' and '-'; rename the file",
                                path, VT_NODE_NAME_MAX);
    }
    for (size_t i = 0; i < index; i++) {
        if (strcmp(s->keys[i].name, name) == 0) {
            return vt_cli_bad_input(
                cli, "two keys are called %s; rename one of the files", name);
        }
    }
    return 0;
}

static int open_key(struct vt_cli *cli, struct service *s, size_t index)
{
    const int is_custody = vt_cli_flag(cli, "custody");
    struct vt_cli_key *opened = &s->opened[index];
    struct vt_served_key *key = &s->keys[index];
    const char *name = vt_cli_arg(cli, index);
    int code = 0;

    for (size_t i = 0; i < index && code == 0; i++) {
        code = vt_cli_check_password_file(cli, vt_cli_arg(cli, i), name);
    }
    code = code != 0 ? code : vt_cli_key_open(cli, name, is_custody, opened);
    code = code != 0 ? code : name_key(cli, s, index);
    if (code != 0) {
        return code;
    }
    if (!is_custody) {
        key->signer = vt_cli_key_signer(opened);
        return 0;
    }
    key->custody =
        vt_ecdsa_key_new(vt_secret_view(opened->secret), key->custody_pk);
    return key->custody != NULL
               ? 0
               : vt_cli_failed(cli, "OpenSSL cannot make a secp256k1 key");
}

/* The files are named after the address, so a renamed key keeps its guard. */
static void state_path(struct vt_cli *cli, const struct vt_address *key,
                       const char *extension, char out[PATH_MAX])
{
    char address[91] = "";

    (void)vt_address_format("vt", key, address);
    (void)snprintf(out, PATH_MAX, "%s/%s.%s", vt_cli_text(cli, "state"),
                   address, extension);
}

static vt_status open_guard(struct vt_cli *cli, struct service *s, size_t index,
                            struct vt_err *err)
{
    const struct vt_address *key = &s->opened[index].file->address;
    char path[PATH_MAX];

    state_path(cli, key, "lease", path);
    vt_lease_init(&s->keys[index].lease, path, vt_cli_u64(cli, "lease"));
    state_path(cli, key, "guard", path);
    return vt_signer_guard_open(path, &s->keys[index].guard, err);
}

static vt_status open_tls(struct vt_cli *cli, struct service *s,
                          struct vt_err *err)
{
    const char *dir = vt_cli_text(cli, "identity");
    const struct vt_password_args ask = {
        .file = s->password, .opens = vt_password_opens_pem, .key = s->key};
    struct vt_secret *password = NULL;
    struct vt_cert_info own;
    vt_status status = VT_OK;

    (void)snprintf(s->cert, sizeof s->cert, "%s/node.crt", dir);
    (void)snprintf(s->key, sizeof s->key, "%s/tls.key", dir);
    (void)snprintf(s->ca, sizeof s->ca, "%s/ca.crt", dir);
    (void)snprintf(s->password, sizeof s->password, "%s",
                   vt_cli_text(cli, "key_password_file"));
    s->tls.api_cert_file = s->cert;
    s->tls.api_key_file = s->key;
    s->tls.api_key_password_file = s->password;
    s->tls.ca_file = s->ca;
    s->tls.cert_file = s->cert; /* The CRL lies beside it. */
    s->tls.api_client_certs = VT_CLIENT_CERTS_REQUIRED;
    if (s->password[0] != '\0') {
        status = vt_password_read(&ask, &password, err);
    }
    if (status ==
        VT_OK) { /* Its errors name files, and not a node's options. */
        const struct vt_cert_files files = {s->cert, s->key, s->ca,
                                            vt_cli_password_view(password)};

        status = vt_cert_check_files(&files, &own, NULL, err);
    }
    vt_secret_free(password);
    return status == VT_OK ? vt_https_new(&s->tls, &s->https, err) : status;
}

static void on_signal(void *loop)
{
    vt_loop_stop(loop);
}

static void on_refresh(void *https)
{
    vt_https_refresh(https);
}

static vt_status start(struct vt_cli *cli, struct service *s,
                       struct vt_err *err)
{
    /* A client is known by its certificate, so Host is not checked. */
    struct vt_http_args http = {.listen = vt_cli_text(cli, "listen"),
                                .may_expose = 1,
                                .https = s->https,
                                .body_max_bytes = VT_SIGNER_BODY_MAX,
                                .head_deadline_ns = HEAD_DEADLINE_NS,
                                .clients_max = CONNECTIONS_MAX,
                                .is_for_pages = 1,
                                .on_call = vt_signer_server_on_call,
                                .ctx = &s->server};
    vt_status status = vt_dir_make(s->state, err);

    for (size_t i = 0; i < cli->arg_count && status == VT_OK; i++) {
        status =
            s->keys[i].custody != NULL ? VT_OK : open_guard(cli, s, i, err);
    }
    if (status == VT_OK) {
        status = vt_loop_new(&s->loop, err);
    }
    if (status != VT_OK) {
        return status;
    }
    if (vt_loop_on_signal(s->loop, SIGINT, on_signal, s->loop) != VT_OK ||
        vt_loop_on_signal(s->loop, SIGTERM, on_signal, s->loop) != VT_OK ||
        vt_loop_on_signal(s->loop, SIGHUP, on_refresh, s->https) != VT_OK ||
        vt_loop_every(s->loop, REFRESH_MS, on_refresh, s->https) != VT_OK) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for the signer");
    }
    http.base = vt_loop_base(s->loop);
    return vt_http_new(&http, &s->http, err);
}

static void service_free(struct service *s)
{
    vt_http_free(s->http);
    vt_loop_free(s->loop);
    vt_https_free(s->https);
    for (size_t i = 0; i < VT_CLI_ARGS_MAX; i++) {
        vt_signer_guard_free(s->keys[i].guard);
        vt_ecdsa_key_free(s->keys[i].custody);
        vt_cli_key_free(&s->opened[i]);
    }
    vt_free(s);
}

static int serve(struct vt_cli *cli, struct service *s)
{
    const int check_only = vt_cli_flag(cli, "check");
    struct vt_err err = VT_ERR_INIT;

    if (strlen(vt_cli_text(cli, "state")) > DIR_MAX ||
        strlen(vt_cli_text(cli, "identity")) > DIR_MAX) {
        return vt_cli_usage(cli, "--state or --identity is too long");
    }
    (void)snprintf(s->state, sizeof s->state, "%s", vt_cli_text(cli, "state"));
    vt_log_use_queue();
    s->server = (struct vt_signer_server){s->keys, cli->arg_count,
                                          vt_cli_text(cli, "clients")};
    if (open_tls(cli, s, &err) != VT_OK ||
        (!check_only && start(cli, s, &err) != VT_OK)) {
        return vt_cli_fail_err(cli, &err);
    }
    if (check_only) {
        return vt_cli_show_text(cli, "status",
                                "the keys and certificates can be used");
    }
    vt_cli_note(cli, "listens at %s", vt_http_endpoint(s->http));
    vt_loop_run(s->loop);
    return cli->json ? vt_cli_show_text(cli, "status", "stopped") : VT_EXIT_OK;
}

static int vt_cmd_signer_serve(struct vt_cli *cli)
{
    struct service *s = vt_alloc(sizeof *s);
    int code = 0;

    if (s == NULL) {
        return vt_cli_no_memory(cli);
    }
    for (size_t i = 0; i < cli->arg_count && code == 0; i++) {
        code = open_key(cli, s, i);
    }
    code = code != 0 ? code : serve(cli, s);
    service_free(s);
    return code;
}

static int vt_cmd_signer_forget(struct vt_cli *cli)
{
    const char *id = vt_cli_arg(cli, 1);
    struct vt_signer_guard *guard = NULL;
    struct vt_err err = VT_ERR_INIT;
    struct vt_address key;
    uint8_t chain_id[32];
    char path[PATH_MAX];
    vt_status status;

    if (strlen(vt_cli_text(cli, "state")) > DIR_MAX) {
        return vt_cli_usage(cli, "--state is too long");
    }
    if (vt_hex_decode(id, strlen(id), chain_id, sizeof chain_id) != 0) {
        return vt_cli_usage(cli, "CHAIN_ID has 64 hexadecimal digits; "
                                 "`vtchain chain status` shows it");
    }
    if (!vt_cli_key_address(cli, vt_cli_arg(cli, 0), &key)) {
        return vt_cli_bad_input(cli,
                                "%s is not a readable key; name it as for "
                                "`vtchain signer serve`",
                                vt_cli_arg(cli, 0));
    }
    state_path(cli, &key, "guard", path);
    if (access(path, F_OK) != 0) {
        return vt_cli_bad_input(
            cli, "cannot find %s; check the key and --state", path);
    }
    status = vt_signer_guard_open(path, &guard, &err);
    if (status == VT_OK) {
        status = vt_signer_guard_forget(guard, chain_id, &err);
    }
    vt_signer_guard_free(guard);
    return status == VT_OK
               ? vt_cli_show_text(cli, "status",
                                  "the votes on this chain are forgotten")
               : vt_cli_fail_err(cli, &err);
}

#define REQUIRED_DIR(name, help)                                               \
    OPTION(name, VT_T_PATH, VT_KF_REQUIRED, NULL, NULL, "DIR",                 \
           VT_COMPLETE_DIR, help)

const struct vt_cli_command vt_cli_signer_commands[] = {
    {.path = "signer serve",
     .summary = "sign for nodes and commands on other machines until SIGTERM",
     .details =
         "Serves each key as remote://HOST:PORT/NAME over mutual TLS, where "
         "NAME is the file's name without .key. It records each vote before it "
         "signs, refuses conflicting ones, and lets one process at a time vote "
         "with a key.",
     .args = {{"KEY", "name or path of a key", VT_ARG_MANY, VT_COMPLETE_KEY}},
     .options =
         {REQUIRED_DIR("identity", "folder from `ca issue`, with node.crt, "
                                   "tls.key, ca.crt and optionally crl.pem"),
          OPTION("clients", VT_T_STRING, VT_KF_REQUIRED, NULL, "1..4096",
                 "NAMES", VT_COMPLETE_NONE,
                 "names in the certificates that may use the keys"),
          REQUIRED_DIR("state", "folder for the record of votes; never "
                                "restore it from a backup"),
          TEXT("listen", "127.0.0.1:7400", "ADDRESS", VT_COMPLETE_NONE,
               "address and port"),
          DURATION(
              "lease", "10s", "2s..24h",
              "how long a silent node keeps a key before another may vote"),
          FLAG("custody", "serve secp256k1 ECDSA keys, derived from the key "
                          "files, which sign only for outside ledgers"),
          FLAG("check", "check the keys and certificates, and exit"),
          PATH("key_password_file", "FILE", VT_COMPLETE_FILE,
               "file whose first line decrypts tls.key"),
          PASSWORD_FILE, KEYS, PLUGINS},
     .example = "vtchain signer serve alice --identity nodes/node3 --clients "
                "node1 --state votes --check",
     .run = vt_cmd_signer_serve},
    {.path = "signer forget",
     .summary = "drop a key's votes on one chain from a stopped signer's guard",
     .details =
         "Use it when a chain is closed, or when all its validators were "
         "rolled back or began anew. On any other chain the key could then "
         "sign twice, and be slashed. Other chains stay protected.",
     .args = {{"KEY", "name or path of a key", 0, VT_COMPLETE_KEY},
              {"CHAIN_ID", "the chain's id, as in `chain status`", 0,
               VT_COMPLETE_NONE}},
     .options = {REQUIRED_DIR("state", "the same folder as for `signer serve`"),
                 KEYS},
     .example = "vtchain signer forget alice "
                "5f0c3a9e7b1d48c2a6e4f8091b3d5c7e"
                "2a4c6e80d1f3b5a79c8e0f2143658a7b --state votes",
     .run = vt_cmd_signer_forget},
    {0}};
