/* SPDX-License-Identifier: Apache-2.0
 *
 * net_folders.c - see net_folders.h.
 */
#include "cli/net/net_folders.h"

#include "api/grants.h"
#include "base/bech32.h"
#include "base/bytes.h"
#include "base/file.h"
#include "chain/setup.h"
#include "cli/dev/devnet.h"
#include "cli/extension.h"
#include "cli/paths.h"
#include "cli/plugins.h"
#include "identity/keyfile.h"
#include "net/loop.h"

#include <errno.h>
#include <string.h>
#include <sys/stat.h>

#define YEAR_MS (INT64_C(365) * 86400000)
#define CLOCK_SKEW_MS 60000 /* the hosts' clocks may be behind this one */

#define GENESIS_MAX 1048576u
#define SUPPLY "1000000000"

static const struct vt_view no_password = {NULL, 0};
static const struct vt_grant admin_grant = {
    .kind = VT_GRANT_TOKEN, .name = "admin", .rights = "*:all"};

const char *vt_net_path(const struct vt_net *net, const char *folder,
                        const char *file, char out[PATH_MAX])
{
    (void)snprintf(out, PATH_MAX, "%s/%s%s%s", net->dir, folder,
                   file[0] == '\0' ? "" : "/", file);
    return out;
}

vt_status vt_net_create(struct vt_net *net, const char *folder,
                        struct vt_err *err)
{
    char path[PATH_MAX];
    const vt_status status =
        vt_path_make_parent(vt_net_path(net, folder, "", path), err);

    if (status != VT_OK) {
        return status;
    }
    if (mkdir(path, 0700) == 0) {
        net->created[net->created_count++] = folder;
        return VT_OK;
    }
    return errno == EEXIST
               ? vt_err_set(err, VT_E_STATE,
                            "%.110s already exists and is never overwritten: "
                            "choose another --out or name; `vtchain net add` "
                            "extends a network",
                            path)
               : vt_err_set(err, VT_E_IO, "%.160s: %s", path, strerror(errno));
}

void vt_net_undo(struct vt_net *net)
{
    char path[PATH_MAX];

    while (net->created_count > 0) {
        vt_dir_remove(
            vt_net_path(net, net->created[--net->created_count], "", path));
    }
}

/* Writes the file and frees the text. */
static vt_status write_file(const char *path, struct vt_buf *text,
                            struct vt_err *err)
{
    const vt_status status = vt_file_write(path, text, 0600, err);

    vt_buf_fini(text);
    return status;
}

/* ---- keys ---------------------------------------------------------------- */

static vt_status new_key(const struct vt_net *net, const char *path,
                         struct vt_view password, struct vt_keyfile **out,
                         struct vt_err *err)
{
    vt_status status = vt_path_make_parent(path, err);

    if (status == VT_OK) {
        status =
            vt_devnet_new_key(net->registry, path, "schnorr", password, err);
    }
    return status == VT_OK ? vt_keyfile_read(path, out, err) : status;
}

static struct vt_subject subject_of(const struct vt_net_host *host)
{
    return (struct vt_subject){
        host->name, host->organisation,
        VT_ROLE_CONSENSUS | VT_ROLE_DATA |
            (host->is_coordinator ? VT_ROLE_COORDINATOR : 0u)};
}

static vt_status write_host_keys(const struct vt_net *net,
                                 struct vt_net_host *host, struct vt_err *err)
{
    const struct vt_subject subject = subject_of(host);
    SCOPED_BUF csr = VT_BUF_INIT(sizeof host->csr - 1);
    struct vt_keyfile *key = NULL;
    char path[PATH_MAX];
    vt_status status =
        new_key(net, vt_net_path(net, host->name, "node.key", path),
                no_password, &key, err);

    if (status == VT_OK) {
        vt_hex_encode(key->pk, sizeof host->public_key / 2, host->public_key);
        status = vt_request_make(&subject, "p256", no_password,
                                 vt_net_path(net, host->name, "tls.key", path),
                                 &csr, err);
        (void)snprintf(host->csr, sizeof host->csr, "%s", vt_buf_text(&csr));
    }
    vt_keyfile_free(key);
    return status;
}

vt_status vt_net_write_keys(struct vt_net *net, struct vt_err *err)
{
    vt_status status = VT_OK;

    for (size_t i = net->first_new; i < net->inventory.count && status == VT_OK;
         i++) {
        struct vt_net_host *host = &net->inventory.hosts[i];

        status = vt_net_create(net, host->name, err);
        if (status == VT_OK && host->fingerprint[0] == '\0') {
            status = write_host_keys(net, host, err);
        }
    }
    return status;
}

/* ---- the admin folder ---------------------------------------------------- */

static vt_status put_governors(const char *list, struct vt_buf *text,
                               struct vt_err *err)
{
    char typed[VT_BECH32_TEXT_MAX];
    struct vt_address address;

    for (unsigned n = 2; vt_item_copy(&list, typed, sizeof typed) > 0; n++) {
        if (vt_address_parse(typed, &address, err) != VT_OK) {
            return vt_err_wrap(err, "--governors");
        }
        (void)vt_buf_printf(text, "governor%u = %s\n", n, typed);
    }
    return VT_OK;
}

static vt_status write_genesis(const struct vt_net *net,
                               const struct vt_net_founding *founding,
                               const struct vt_address *governor,
                               struct vt_err *err)
{
    SCOPED_BUF text = VT_BUF_INIT(GENESIS_MAX);
    struct vt_setup *setup = NULL;
    char address[VT_BECH32_TEXT_MAX];
    char path[PATH_MAX];
    vt_status status;

    (void)vt_address_format("vt", governor, address);
    (void)vt_buf_printf(
        &text,
        "; The genesis file. All nodes need the same one, for good.\n"
        "; `vtchain config defaults chain` lists every option.\n"
        "\n[chain]\nname = main\nrules = %u\nconsensus = %s\ngenesis_time = "
        "%lld\nengines = %s\n"
        "\n[contracts]\nblock_gas = %u\n"
        "\n[channel]\naccess = %s\n"
        "\n[economy]\ntoken = BVC\ntoken_supply = " SUPPLY "\n"
        "\n[genesis]\n%s = " SUPPLY " BVC\n"
        "\n[registrars]\ngovernor = %s\n"
        "\n[governors]\ngovernor = %s\n",
        VT_RULES_NEWEST, founding->consensus,
        (long long)(vt_clock_wall_ms() - CLOCK_SKEW_MS),
        vt_cli_default_vm(net->registry), VT_CONTRACT_BLOCK_GAS,
        net->inventory.is_listed ? "listed" : "open", address, address,
        address);
    status = put_governors(founding->governors, &text, err);
    (void)vt_buf_printf(&text, "\n[validators]\n");
    for (size_t i = 0; i < net->inventory.count; i++) {
        const struct vt_net_host *host = &net->inventory.hosts[i];

        (void)vt_buf_printf(&text, "%s = %s\n", host->name, host->public_key);
    }
    if (status == VT_OK) { /* what a node would refuse is refused here */
        status = vt_cli_setup(net->registry, "main.ini", vt_buf_view(&text),
                              &setup, err);
    }
    if (status == VT_OK) {
        vt_setup_free(setup);
        status = write_file(vt_net_path(net, VT_NET_ADMIN, "main.ini", path),
                            &text, err);
    }
    return status;
}

static vt_status write_token(const struct vt_net *net, struct vt_err *err)
{
    struct vt_buf text = VT_BUF_INIT(VT_TOKEN_SIZE + 1);
    struct vt_grant grant = admin_grant;
    char token[VT_TOKEN_SIZE];
    char path[PATH_MAX];
    vt_status status = vt_grant_new_token(&grant, token, err);

    if (status == VT_OK) {
        status = vt_grant_save(vt_net_path(net, VT_NET_ADMIN, "grants", path),
                               &grant, err);
    }
    if (status == VT_OK) {
        (void)vt_buf_printf(&text, "%s\n", token);
        status = write_file(vt_net_path(net, VT_NET_ADMIN, "api.token", path),
                            &text, err);
    }
    return status;
}

vt_status vt_net_write_admin(const struct vt_net *net,
                             const struct vt_net_founding *founding,
                             struct vt_err *err)
{
    char ca_dir[PATH_MAX];
    const struct vt_authority_args ca = {
        .dir = vt_net_path(net, VT_NET_ADMIN, "ca", ca_dir),
        .name = founding->name,
        .key_type = "p256",
        .password = founding->password,
        .now_ms = vt_clock_wall_ms(),
        .root_valid_ms = 10 * YEAR_MS,
        .issuer_valid_ms = 5 * YEAR_MS};
    const struct vt_module *module;
    struct vt_keyfile *governor = NULL;
    char path[PATH_MAX];
    vt_status status;

    if (vt_registry_load(net->registry, founding->consensus, VT_KIND_CONSENSUS,
                         &module, err) != VT_OK) {
        return vt_err_wrap(err, "--consensus");
    }
    status =
        new_key(net, vt_net_path(net, VT_NET_ADMIN, "keys/governor.key", path),
                founding->password, &governor, err);
    if (status == VT_OK) {
        status = write_genesis(net, founding, &governor->address, err);
    }
    vt_keyfile_free(governor);
    if (status == VT_OK) {
        status = vt_authority_make(&ca, err);
    }
    return status == VT_OK ? write_token(net, err) : status;
}

/* ---- a host's folder ----------------------------------------------------- */

/* Behind NAT a host does not own the address that peers dial, so it listens on
 * all of its own. A network on loopback stays on loopback. */
static const char *listen_address(const struct vt_net_host *host)
{
    if (host->type == VT_HOST_IPV6) {
        return strcmp(host->address, "::1") == 0 ? "[::1]" : "[::]";
    }
    if (host->type == VT_HOST_IPV4 && strncmp(host->address, "127.", 4) == 0) {
        return host->address;
    }
    return strcmp(host->address, "localhost") == 0 ? "127.0.0.1" : "0.0.0.0";
}

static vt_status write_node_ini(const struct vt_net *net,
                                const struct vt_net_host *host,
                                struct vt_err *err)
{
    struct vt_buf text = VT_BUF_INIT(VT_NET_FILE_MAX);
    char endpoint[VT_NET_HOST_TEXT];
    char path[PATH_MAX];

    (void)vt_buf_printf(
        &text,
        "; Paths are relative to this file, so the folder can be moved.\n"
        "; `vtchain config defaults node network api` lists every option.\n"
        "\n[node]\nname = %s\nroles = consensus, data%s\n"
        "data = data\nkey = node.key\n"
        "\n[network]\nlisten = %s:%u\nca = ca.crt\ncrl = crl.pem\n"
        "certificate = node.crt\ncertificate_key = tls.key\n"
        "\n[api]\nlisten = %s:%u\nexpose = on\nrate = 1000\n"
        "certificate = api.crt\ncertificate_key = tls.key\n",
        host->name, host->is_coordinator ? ", coordinator" : "",
        listen_address(host), host->port, listen_address(host), host->api_port);
    if (host->type == VT_HOST_DNS) {
        (void)vt_buf_printf(&text, "hosts = %s\n", host->address);
    }
    for (size_t i = 0; vt_cli_extensions[i] != NULL; i++) {
        if (vt_cli_extensions[i]->net_configure != NULL) {
            vt_cli_extensions[i]->net_configure(
                vt_net_host_endpoint(host, host->api_port, endpoint), &text);
        }
    }
    (void)vt_buf_printf(&text, "\n[chains]\nmain = main.ini\n\n[peers]\n");
    for (size_t i = 0; i < net->inventory.count; i++) {
        const struct vt_net_host *peer = &net->inventory.hosts[i];

        if (peer != host) {
            (void)vt_buf_printf(
                &text, "%s = %s\n", peer->name,
                vt_net_host_endpoint(peer, peer->port, endpoint));
        }
    }
    return write_file(vt_net_path(net, host->name, "node.ini", path), &text,
                      err);
}

static vt_status copy_genesis(const struct vt_net *net, const char *folder,
                              struct vt_err *err)
{
    SCOPED_BUF text = VT_BUF_INIT(GENESIS_MAX);
    char path[PATH_MAX];
    vt_status status = vt_pem_read_text(
        vt_net_path(net, VT_NET_ADMIN, "main.ini", path), &text, err);

    return status == VT_OK
               ? write_file(vt_net_path(net, folder, "main.ini", path), &text,
                            err)
               : status;
}

static vt_status copy_grant(const struct vt_net *net, const char *folder,
                            struct vt_err *err)
{
    struct vt_grant grant = admin_grant;
    char path[PATH_MAX];
    const vt_status status = vt_grant_load(
        vt_net_path(net, VT_NET_ADMIN, "grants", path), &grant, err);

    if (status == VT_E_NOTFOUND) {
        return VT_OK; /* the operator has revoked the token */
    }
    return status == VT_OK
               ? vt_grant_save(vt_net_path(net, folder, "grants", path), &grant,
                               err)
               : status;
}

vt_status vt_net_write_host(const struct vt_net *net,
                            const struct vt_net_host *host,
                            struct vt_authority *ca, int64_t valid_ms,
                            struct vt_err *err)
{
    const struct vt_subject subject = subject_of(host);
    SCOPED_BUF chain = VT_BUF_INIT(VT_CHAIN_PEM_MAX);
    struct vt_cert_info info;
    char hosts[VT_NET_HOST_TEXT];
    char path[PATH_MAX];
    vt_status status = write_node_ini(net, host, err);

    if (status == VT_OK) {
        status = copy_genesis(net, host->name, err);
    }
    /* Another organisation decides for itself who may use its API. */
    if (status == VT_OK && host->fingerprint[0] == '\0') {
        status = copy_grant(net, host->name, err);
    }
    if (status == VT_OK) {
        (void)snprintf(hosts, sizeof hosts, "%s localhost 127.0.0.1 ::1",
                       host->address);
        vt_authority_set_hosts(ca, hosts);
        status = vt_authority_sign(ca, vt_view_str(host->csr), &subject,
                                   valid_ms, &chain, &info, err);
        vt_authority_set_hosts(ca, NULL);
    }
    return status == VT_OK
               ? vt_authority_hand_out(ca,
                                       vt_net_path(net, host->name, "", path),
                                       vt_buf_view(&chain), err)
               : status;
}
