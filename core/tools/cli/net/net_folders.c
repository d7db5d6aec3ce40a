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
#include "cli/net/net_node.h"
#include "cli/paths.h"
#include "cli/plugins.h"
#include "identity/keyfile.h"
#include "net/loop.h"

#include <errno.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define YEAR_MS (INT64_C(365) * 86400000)

#define GENESIS_MAX 1048576u
#define SUPPLY "1000000000"

static const struct vt_view no_password = {NULL, 0};
static const struct vt_grant admin_grant = {
    .kind = VT_GRANT_TOKEN, .name = "admin", .rights = "*:all"};
static const struct vt_grant data_grant = {
    .kind = VT_GRANT_TOKEN, .name = "data-nodes", .rights = "*:read+submit"};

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

vt_status vt_net_new_key(struct vt_registry *registry, const char *path,
                         struct vt_view password, struct vt_err *err)
{
    const vt_status status = vt_path_make_parent(path, err);

    return status == VT_OK
               ? vt_devnet_new_key(registry, path, "schnorr", password, err)
               : status;
}

static vt_status new_key(struct vt_registry *registry, const char *path,
                         struct vt_view password, struct vt_keyfile **out,
                         struct vt_err *err)
{
    const vt_status status = vt_net_new_key(registry, path, password, err);

    return status == VT_OK ? vt_keyfile_read(path, out, err) : status;
}

/* A node can become a coordinator later without a new certificate. */
static struct vt_subject subject_of(const struct vt_net_host *host)
{
    return (struct vt_subject){host->name, host->organisation,
                               VT_ROLE_CONSENSUS | VT_ROLE_DATA |
                                   VT_ROLE_COORDINATOR};
}

vt_status vt_net_host_keys(struct vt_registry *registry, const char *dir,
                           struct vt_net_host *host, struct vt_err *err)
{
    const struct vt_subject subject = subject_of(host);
    SCOPED_BUF csr = VT_BUF_INIT(sizeof host->csr - 1);
    struct vt_keyfile *key = NULL;
    char path[PATH_MAX];
    vt_status status;

    (void)snprintf(path, sizeof path, "%.4000s/node.key", dir);
    status = new_key(registry, path, no_password, &key, err);
    if (status == VT_OK) {
        vt_hex_encode(key->pk, sizeof host->public_key / 2, host->public_key);
        (void)snprintf(path, sizeof path, "%.4000s/tls.key", dir);
        status =
            vt_request_make(&subject, "p256", no_password, path, &csr, err);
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
        char dir[PATH_MAX];

        status = vt_net_create(net, host->name, err);
        if (status == VT_OK && host->fingerprint[0] == '\0') {
            status = vt_net_host_keys(net->registry,
                                      vt_net_path(net, host->name, "", dir),
                                      host, err);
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
        (long long)(vt_clock_wall_ms() - VT_NET_CLOCK_SKEW_MS),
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

static vt_status write_token(const struct vt_net *net, struct vt_grant grant,
                             const char *file, struct vt_err *err)
{
    struct vt_buf text = VT_BUF_INIT(VT_TOKEN_SIZE + 1);
    char token[VT_TOKEN_SIZE];
    char path[PATH_MAX];
    vt_status status = vt_grant_new_token(&grant, token, err);

    if (status == VT_OK) {
        status = vt_grant_save(vt_net_path(net, VT_NET_ADMIN, "grants", path),
                               &grant, err);
    }
    if (status == VT_OK) {
        (void)vt_buf_printf(&text, "%s\n", token);
        status =
            write_file(vt_net_path(net, VT_NET_ADMIN, file, path), &text, err);
    }
    return status;
}

vt_status vt_net_make_ca(const char *dir, const char *name,
                         struct vt_view password, struct vt_err *err)
{
    const struct vt_authority_args ca = {.dir = dir,
                                         .name = name,
                                         .key_type = "p256",
                                         .password = password,
                                         .now_ms = vt_clock_wall_ms(),
                                         .root_valid_ms = 10 * YEAR_MS,
                                         .issuer_valid_ms = 5 * YEAR_MS};

    return vt_authority_make(&ca, err);
}

vt_status vt_net_write_admin(const struct vt_net *net,
                             const struct vt_net_founding *founding,
                             struct vt_err *err)
{
    const struct vt_module *module;
    struct vt_keyfile *governor = NULL;
    char path[PATH_MAX];
    vt_status status;

    if (vt_registry_load(net->registry, founding->consensus, VT_KIND_CONSENSUS,
                         &module, err) != VT_OK) {
        return vt_err_wrap(err, "--consensus");
    }
    status = new_key(net->registry,
                     vt_net_path(net, VT_NET_ADMIN, "keys/governor.key", path),
                     founding->password, &governor, err);
    if (status == VT_OK) {
        status = write_genesis(net, founding, &governor->address, err);
    }
    vt_keyfile_free(governor);
    if (status == VT_OK) {
        status = vt_net_make_ca(vt_net_path(net, VT_NET_ADMIN, "ca", path),
                                founding->name, founding->password, err);
    }
    if (status == VT_OK) {
        status = write_token(net, data_grant, VT_NET_DATA_TOKEN, err);
    }
    return status == VT_OK ? write_token(net, admin_grant, "api.token", err)
                           : status;
}

/* ---- a host's folder ----------------------------------------------------- */

static vt_status write_node_ini(const struct vt_net *net,
                                const struct vt_net_host *host,
                                int has_data_token, struct vt_err *err)
{
    const struct vt_net_node node = {.network = &net->inventory,
                                     .index =
                                         (size_t)(host - net->inventory.hosts),
                                     .keeps_files = 1,
                                     .has_data_token = has_data_token};
    struct vt_buf text = VT_BUF_INIT(VT_NET_FILE_MAX);
    SCOPED_DOC ini = {.first = NULL};
    char path[PATH_MAX];

    vt_net_node_base(&node, &ini);
    if (node.index < VT_NET_ARCHIVES && host->fingerprint[0] == '\0') {
        vt_net_node_archive(&node, true, &ini);
    }
    vt_doc_set(&ini, "chains", "main", "main.ini");
    vt_net_node_peers(&node, &ini);
    (void)vt_buf_printf(&text, VT_NET_NODE_HEAD);
    vt_doc_print(&ini, &text);
    if (net->inventory.count == 1) { /* for the rows of later hosts */
        (void)vt_buf_printf(&text, "\n[peers]\n");
    }
    return write_file(vt_net_path(net, host->name, "node.ini", path), &text,
                      err);
}

static vt_status copy_file(const struct vt_net *net, const char *folder,
                           const char *file, struct vt_err *err)
{
    SCOPED_BUF text = VT_BUF_INIT(GENESIS_MAX);
    char path[PATH_MAX];
    vt_status status = vt_pem_read_text(
        vt_net_path(net, VT_NET_ADMIN, file, path), &text, err);

    return status == VT_OK
               ? write_file(vt_net_path(net, folder, file, path), &text, err)
               : status;
}

static vt_status copy_grant(const struct vt_net *net, const char *folder,
                            struct vt_grant grant, struct vt_err *err)
{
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

vt_status vt_net_certify(struct vt_authority *ca,
                         const struct vt_net_host *host, int64_t valid_ms,
                         const char *dir, struct vt_err *err)
{
    const struct vt_subject subject = subject_of(host);
    SCOPED_BUF chain = VT_BUF_INIT(VT_CHAIN_PEM_MAX);
    struct vt_cert_info info;
    char hosts[VT_NET_HOST_TEXT];
    vt_status status;

    (void)snprintf(hosts, sizeof hosts, "%s localhost 127.0.0.1 ::1",
                   host->address);
    vt_authority_set_hosts(ca, hosts);
    status = vt_authority_sign(ca, vt_view_str(host->csr), &subject, valid_ms,
                               &chain, &info, err);
    vt_authority_set_hosts(ca, NULL);
    return status == VT_OK
               ? vt_authority_hand_out(ca, dir, vt_buf_view(&chain), err)
               : status;
}

vt_status vt_net_write_host(const struct vt_net *net,
                            const struct vt_net_host *host,
                            struct vt_authority *ca, int64_t valid_ms,
                            struct vt_err *err)
{
    char path[PATH_MAX];
    /* Another organisation decides for itself who may use its API. */
    const int is_own = host->fingerprint[0] == '\0';
    /* A network of release 0.2.0 has no such token. */
    const int has_data_token =
        is_own &&
        access(vt_net_path(net, VT_NET_ADMIN, VT_NET_DATA_TOKEN, path), F_OK) ==
            0;
    vt_status status = write_node_ini(net, host, has_data_token, err);

    if (status == VT_OK) {
        status = copy_file(net, host->name, "main.ini", err);
    }
    if (status == VT_OK && is_own) {
        status = copy_grant(net, host->name, admin_grant, err);
    }
    if (status == VT_OK && has_data_token) {
        status = copy_grant(net, host->name, data_grant, err);
    }
    if (status == VT_OK && has_data_token) {
        status = copy_file(net, host->name, VT_NET_DATA_TOKEN, err);
    }
    return status == VT_OK
               ? vt_net_certify(ca, host, valid_ms,
                                vt_net_path(net, host->name, "", path), err)
               : status;
}
