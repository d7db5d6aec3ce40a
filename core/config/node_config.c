/* SPDX-License-Identifier: Apache-2.0
 *
 * node_config.c - the node's tables and how their values become the struct.
 */
#include "config/node_config.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/status.h"
#include "config/chain_config.h"
#include "config/ini.h"
#include "config/retention.h"

#include <fnmatch.h>
#include <limits.h>
#include <string.h>

#define KEY(...) VT_SETTING(struct vt_node_config, __VA_ARGS__)

static const struct vt_setting node_keys[] = {
    KEY(name, "name", VT_T_STRING, VT_KF_REQUIRED, NULL, "1..63",
        "Name of this node; the common name of its certificate.", "0.1"),
    KEY(roles, "roles", VT_T_STRING, 0, "consensus", "0..120",
        "Some of consensus, data (serves RPC) and coordinator (indexes "
        "history), or ordinary (light client).",
        "0.1"),
    KEY(data_dir, "data", VT_T_PATH, VT_KF_REQUIRED, NULL, NULL,
        "Folder for everything this node stores.", "0.1"),
    KEY(key_file, "key", VT_T_PATH, 0, "node.key", NULL,
        "Key file that signs votes; made with `vtchain key new`.", "0.1"),
    KEY(key_password_file, "key_password", VT_T_PATH, 0, "", NULL,
        "File whose first line is the key file's password; empty if it is "
        "unencrypted.",
        "0.1"),
    KEY(log_level, "log", VT_T_STRING, VT_KF_RELOAD, "info", "1..120",
        "Log level, perhaps per subsystem: info,net=debug.", "0.1"),
    KEY(workers, "workers", VT_T_UINT, 0, "0", "0..64",
        "Worker threads for signatures; 0 is one per usable core.", "0.1"),
    KEY(call_threads, "call_threads", VT_T_UINT, 0, "0", "0..64",
        "Workers that may run the contract calls of one block at once; 1 runs "
        "them in order, and 0 is one per usable core, up to 8.",
        "0.2"),
    KEY(miners, "miners", VT_T_UINT, 0, "1", "0..256",
        "Mining threads per proof-of-work chain; 0 is none.", "0.1"),
    KEY(recoveries, "recoveries", VT_T_PATH, 0, "recoveries", NULL,
        "Folder, if it exists, of the files from `vtchain chain recover` that "
        "this node consents to follow.",
        "0.2"),
    KEY(probes, "probes", VT_T_STRING, 0, "", "0..120",
        "Address, host:port, that answers /health and /ready without TLS or "
        "credentials from the first moment; empty listens nowhere.",
        "0.3"),
};

static const struct vt_setting network_keys[] = {
    KEY(listen, "listen", VT_T_STRING, 0, "", "0..120",
        "Address for other nodes, host:port; empty listens nowhere.", "0.1"),
    KEY(cert_file, "certificate", VT_T_PATH, 0, "node.crt", NULL,
        "This node's X.509 certificate.", "0.1"),
    KEY(key_tls_file, "certificate_key", VT_T_PATH, 0, "tls.key", NULL,
        "Private key of the certificate, mode 0600.", "0.1"),
    KEY(ca_file, "ca", VT_T_PATH, 0, "ca.crt", NULL,
        "Trusted root certificates of the network's CA.", "0.1"),
    KEY(key_tls_password_file, "certificate_password", VT_T_PATH, 0, "", NULL,
        "File whose first line is the password of certificate_key, or the PIN "
        "of certificate_token; empty for none.",
        "0.1"),
    KEY(key_tls_token, "certificate_token", VT_T_STRING, 0, "", "0..500",
        "PKCS#11 URI of the key, in place of certificate_key: "
        "pkcs11:token=NAME;object=NAME.",
        "0.1"),
    KEY(crl_file, "crl", VT_T_PATH, 0, "", NULL,
        "Certificate revocation lists (CRLs); empty for crl.pem beside the "
        "certificate, if it exists.",
        "0.1"),
    KEY(frame_max_bytes, "frame_max", VT_T_BYTES, 0, "33MiB", "64KiB..33MiB",
        "Largest frame accepted from a peer.", "0.1"),
    KEY(reconnect_max_ns, "reconnect_max", VT_T_DURATION_NS, 0, "10s",
        "100ms..10m", "Longest wait between two attempts to reach a peer.",
        "0.1"),
    KEY(lag_max_ns, "lag_max", VT_T_DURATION_NS, 0, "10s", "100ms..1h",
        "A light client drops a data node that lags behind the others for this "
        "long.",
        "0.1"),
    KEY(token_file, "token_file", VT_T_PATH, 0, "", NULL,
        "File with the API token that a light node presents to the data nodes "
        "in [peers].",
        "0.1"),
};

static const struct vt_setting api_keys[] = {
    KEY(api_listen, "listen", VT_T_STRING, 0, "", "0..120",
        "Loopback host:port or unix:/path for clients; empty listens nowhere.",
        "0.1"),
    KEY(api_body_max_bytes, "body_max", VT_T_BYTES, 0, "4MiB", "1KiB..64MiB",
        "Largest request body.", "0.1"),
    KEY(api_deadline_ns, "deadline", VT_T_DURATION_NS, 0, "5s", "100ms..60s",
        "Time a client has to send its whole request header.", "0.1"),
    KEY(api_clients_max, "clients", VT_T_UINT, 0, "256", "1..10000",
        "Maximum concurrent connections.", "0.1"),
    KEY(api_expose, "expose", VT_T_BOOL, 0, "off", NULL,
        "Let listen name an address that others can reach, and stop trusting "
        "local clients.",
        "0.1"),
    KEY(api_public, "public", VT_T_STRING, 0, "", "0..127",
        "Public host:port of this API, perhaps a proxy's; each chain's "
        "directory advertises it.",
        "0.1"),
    KEY(api_cert_file, "certificate", VT_T_PATH, 0, "", NULL,
        "PEM certificate chain for HTTPS, reloaded when it changes; empty "
        "serves plain HTTP.",
        "0.1"),
    KEY(api_key_file, "certificate_key", VT_T_PATH, 0, "", NULL,
        "Private key of that certificate.", "0.1"),
    KEY(api_key_password_file, "certificate_password", VT_T_PATH, 0, "", NULL,
        "File whose first line decrypts that key; empty for an unencrypted "
        "key.",
        "0.1"),
    KEY(api_client_certs, "client_certificates", VT_T_ENUM, 0, "off",
        "off|optional|required",
        "Whether clients authenticate with certificates from [network] ca.",
        "0.1"),
    KEY(api_grants_dir, "grants", VT_T_PATH, 0, "grants", NULL,
        "Folder of token hashes and rights; see `vtchain access`.", "0.1"),
    KEY(api_anonymous, "anonymous", VT_T_STRING, 0, "auto", "0..60",
        "Rights of clients without credentials on open chains, or none; auto "
        "is read, submit and subscribe, but none on chains with sign-in.",
        "0.1"),
    KEY(api_rate, "rate", VT_T_UINT, 0, "0", "0..1000000",
        "Calls per second for each token, certificate or anonymous address; 0 "
        "is unlimited.",
        "0.1"),
    KEY(api_hosts, "hosts", VT_T_STRING, 0, "", "0..1024",
        "DNS names that clients may use for this API; empty allows any with "
        "HTTPS and none without.",
        "0.1"),
    KEY(api_origins, "origins", VT_T_STRING, 0, "", "0..1024",
        "Origins of other sites whose pages may call this API (CORS).", "0.1"),
    KEY(api_proxies, "proxies", VT_T_STRING, 0, "", "0..1024",
        "IP addresses of proxies whose X-Forwarded-For identifies the client "
        "for the rate limit.",
        "0.1"),
    KEY(api_sign_in, "sign_in", VT_T_STRING, 0, "", "0..1024",
        "Origins of the sites for which accounts may sign in with their keys; "
        "empty for none.",
        "0.3"),
    KEY(api_sign_in_rights, "sign_in_rights", VT_T_STRING, 0, "", "0..1024",
        "The chains on which such accounts have the right own, as in main:own.",
        "0.3"),
    KEY(api_sign_in_max_ns, "sign_in_max", VT_T_DURATION_NS, 0, "12h",
        "60s..30d", "Longest lifetime of a sign-in.", "0.3"),
    KEY(api_own_files, "own_files", VT_T_STRING, 0, "operator", "0..1024",
        "Roles whose public files every signed-in account may fetch, besides "
        "those of publishers.",
        "0.3"),
    KEY(api_own_proofs, "own_proofs", VT_T_BOOL, 0, "off", NULL,
        "Give signed-in accounts proofs of their state, which show whether "
        "other accounts exist and how many postings they have.",
        "0.3"),
    KEY(api_oidc_issuer, "oidc_issuer", VT_T_STRING, 0, "", "0..400",
        "URL of the OpenID Connect provider whose tokens are accepted; empty "
        "for none.",
        "0.3"),
    KEY(api_oidc_audience, "oidc_audience", VT_T_STRING, 0, "", "0..200",
        "Client id that those tokens must name.", "0.3"),
    KEY(api_oidc_clients, "oidc_clients", VT_T_STRING, 0, "", "0..200",
        "Further client ids to which those tokens may have been issued.",
        "0.4"),
    KEY(api_oidc_claim, "oidc_claim", VT_T_STRING, 0, "groups", "1..200",
        "Claim that lists a user's groups; see `vtchain access group`.", "0.3"),
    KEY(api_oidc_ca, "oidc_ca", VT_T_PATH, 0, "", NULL,
        "CA of the provider's certificate, besides those of the system.",
        "0.3"),
};

static const struct vt_setting plugin_keys[] = {
    KEY(plugin_path, "path", VT_T_PATH, 0, "", NULL,
        "Folder searched for plugins before the installed ones.", "0.1"),
    KEY(plugin_signature, "signature", VT_T_ENUM, 0, "off", "off|warn|enforce",
        "Load, warn about or reject plugins that no trusted publisher signed "
        "and root did not install.",
        "0.1"),
    KEY(plugin_trusted, "trusted", VT_T_PATH, 0, "", NULL,
        "Folder of publishers trusted besides those of the whole machine; see "
        "`vtchain plugin trust`.",
        "0.1"),
    KEY(plugin_validate, "validate", VT_T_BOOL, 0, "off", NULL,
        "Check every call between core and plugins.", "0.1"),
    KEY(plugin_cache, "cache", VT_T_BOOL, 0, "on", NULL,
        "Load a checked private copy of each plugin.", "0.1"),
};

static const struct vt_setting subchain_keys[] = {
    KEY(subchains_accept, "accept", VT_T_ENUM, 0, "ask", "off|ask|auto",
        "Subchains that list this node are ignored, run after `vtchain chain "
        "join`, or run at once.",
        "0.1"),
    KEY(subchains_owners, "owners", VT_T_STRING, 0, "", "0..1024",
        "Owner addresses to which auto applies, others need a join; empty is "
        "all.",
        "0.1"),
    KEY(subchains_max, "max", VT_T_UINT, 0, "8", "0..1023",
        "Maximum chains besides those in [chains].", "0.1"),
    KEY(subchains_miners, "miners", VT_T_UINT, 0, "0", "0..256",
        "Mining threads per proof-of-work subchain.", "0.1"),
    KEY(subchains_mempool_bytes, "mempool_bytes", VT_T_BYTES, 0, "16MiB",
        "64KiB..4GiB", "Mempool size per subchain.", "0.1"),
    KEY(subchains_cpu_percent, "cpu_max", VT_T_UINT, 0, "0", "0..100000",
        "CPU limit per subchain; see [chain] cpu_max.", "0.1"),
    KEY(subchains_send_bytes, "send_max", VT_T_BYTES, 0, "0", NULL,
        "Bandwidth limit per subchain; see [chain] send_max.", "0.1"),
    KEY(subchains_disk_bytes, "disk_max", VT_T_BYTES, 0, "0", NULL,
        "Disk quota per subchain; see [chain] disk_max.", "0.1"),
    KEY(subchains_isolation, "isolation", VT_T_ENUM, 0, "none", "none|process",
        "Sandbox for their consensus plugins; see [chain] isolation.", "0.1"),
    KEY(subchains_storage, "storage", VT_T_STRING, 0, "leveldb", "1..32",
        "Storage plugin for their state; see [chain] storage.", "0.3"),
    KEY(subchains_log_storage, "log_storage", VT_T_STRING, 0, "segment",
        "1..32", "Storage plugin for their log; see [chain] log_storage.",
        "0.3"),
    KEY(subchains_state_cache_bytes, "state_cache", VT_T_BYTES, 0, "40MiB",
        NULL, "Memory for the state of each; see [chain] state_cache.", "0.3"),
    KEY(subchains_retain, "retain", VT_T_STRING, 0, "all", "1..40",
        "History that this node keeps of each; see [chain] retain.", "0.3"),
    KEY(subchains_retain_archives, "retain_archives", VT_T_UINT, 0, "1",
        "0..16",
        "Archives that must hold a block of theirs before it is pruned.",
        "0.3"),
    KEY(subchains_snapshot_lag, "snapshot_lag", VT_T_UINT, 0, "0",
        "0..1000000000", "State sync for each; see [chain] snapshot_lag.",
        "0.3"),
};

static const struct vt_setting monitor_keys[] = {
    KEY(monitor.cpu_percent, "cpu_max", VT_T_UINT, 0, "2", "0..100",
        "Percent of one core for each chain's replays and scans; 0 turns them "
        "off.",
        "0.2"),
    KEY(monitor.sample, "sample", VT_T_UINT, 0, "100", "1..1000000",
        "After the first calls of a method, one call in this many is "
        "inspected.",
        "0.2"),
    KEY(monitor.scan_interval_ns, "scan_interval", VT_T_DURATION_NS, 0, "1h",
        "100ms..720h",
        "Pause between two passes over stored blocks, invariants and stored "
        "values.",
        "0.2"),
    KEY(monitor.peer_lag_ns, "peer_lag", VT_T_DURATION_NS, 0, "30s", "2s..1h",
        "A validator that is disconnected or behind for longer is reported.",
        "0.2"),
    KEY(monitor.trace_blocks, "trace_blocks", VT_T_UINT, 0, "128", "1..65536",
        "Recent blocks with contract transactions that `vtchain tx trace` can "
        "replay.",
        "0.2"),
    KEY(monitor.trace_changes, "trace_changes", VT_T_UINT, 0, "100000",
        "1000..1000000000",
        "Such a block is dropped after this many later writes to the state, "
        "which bounds memory.",
        "0.2"),
};

static const struct vt_setting archive_keys[] = {
    KEY(archive.folder, "folder", VT_T_PATH, 0, "", NULL,
        "Folder in which a data node archives its chains; empty for none.",
        "0.2"),
    KEY(archive.s3, "s3", VT_T_STRING, 0, "", "0..500",
        "In place of a folder, the URL of an S3 bucket, perhaps with a prefix: "
        "https://HOST/BUCKET/PREFIX.",
        "0.2"),
    KEY(archive.region, "region", VT_T_STRING, 0, "us-east-1", "1..60",
        "Region for which requests to S3 are signed.", "0.2"),
    KEY(archive.credentials, "credentials", VT_T_PATH, 0, "", NULL,
        "File with the lines AWS_ACCESS_KEY_ID=... and "
        "AWS_SECRET_ACCESS_KEY=...; empty takes them from the environment.",
        "0.2"),
    KEY(archive.ca, "ca", VT_T_PATH, 0, "", NULL,
        "CA of the S3 server's certificate; empty for the system's.", "0.2"),
    KEY(archive.url, "url", VT_T_STRING, 0, "", "0..150",
        "The http[s]://host:port to which other nodes refer their clients; "
        "empty follows [api] public or listen.",
        "0.2"),
    KEY(archive.segment_bytes, "segment_size", VT_T_BYTES, 0, "8MiB",
        "1KiB..64MiB", "Blocks are stored once they have this many bytes.",
        "0.2"),
    KEY(archive.interval_ns, "interval", VT_T_DURATION_NS, 0, "1m",
        "100ms..24h", "Fewer blocks are stored after this time at the latest.",
        "0.2"),
    KEY(archive.snapshot_after_bytes, "snapshot_after", VT_T_BYTES, 0, "32MiB",
        "1KiB..1024GiB",
        "Least bytes of blocks between two snapshots of the state; a large "
        "state raises it.",
        "0.2"),
    KEY(archive.state_max_bytes, "state_max", VT_T_BYTES, 0, "128MiB", NULL,
        "Largest snapshot that is loaded for a question about a past height; "
        "it takes about four times that in memory.",
        "0.2"),
};

static const struct vt_node_section sections[] = {
    {"node", VT_TAB(node_keys)},
    {"network", VT_TAB(network_keys)},
    {"api", VT_TAB(api_keys)},
    {"plugins", VT_TAB(plugin_keys)},
    {"subchains", VT_TAB(subchain_keys)},
    {"monitor", VT_TAB(monitor_keys)},
    {"archive", VT_TAB(archive_keys)},
};

#define OWN_SECTIONS (sizeof sections / sizeof sections[0])
_Static_assert(OWN_SECTIONS + VT_MODULE_SECTIONS_MAX <= VT_SECTIONS_MAX,
               "raise VT_SECTIONS_MAX");

const char *vt_node_config_table(uint32_t index, struct vt_tab *out_table)
{
    const struct vt_node_section *section = NULL;

    if (index < OWN_SECTIONS) {
        section = &sections[index];
    } else if (index < OWN_SECTIONS + VT_MODULE_SECTIONS_MAX) {
        section = vt_module_sections[index - OWN_SECTIONS];
    }
    if (section == NULL) {
        return NULL;
    }
    *out_table = section->table;
    return section->name;
}

static vt_status add_chain(struct vt_node_config *c, char *name, char *path,
                           const char *where, struct vt_err *err)
{
    for (size_t i = 0; i < c->chain_count; i++) {
        if (strcmp(c->chains[i].name, name) == 0) {
            return vt_err_set(err, VT_E_INVALID,
                              "%s: chain '%s' is listed twice", where, name);
        }
    }
    if (c->chain_count == VT_CHAINS_MAX) {
        return vt_err_set(err, VT_E_INVALID, "%s: more than %u chains", where,
                          VT_CHAINS_MAX);
    }
    c->chains[c->chain_count].name = name;
    c->chains[c->chain_count].path =
        path[0] == '/' ? path
                       : vt_sections_text(&c->sections, "%s/%s", c->dir, path);
    c->chain_count++;
    return VT_OK;
}

static vt_status add_peer(struct vt_node_config *c, char *name, char *address,
                          const char *where, struct vt_err *err)
{
    const char *colon = strrchr(address, ':');

    if (colon == NULL || colon == address || colon[1] == '\0') {
        return vt_err_set(err, VT_E_INVALID,
                          "%s: peer '%s' needs host:port, not '%.60s'", where,
                          name, address);
    }
    if (c->peer_count == VT_PEERS_MAX) {
        return vt_err_set(err, VT_E_INVALID, "%s: more than %u peers", where,
                          VT_PEERS_MAX);
    }
    c->peers[c->peer_count].name = name;
    c->peers[c->peer_count].address = address;
    c->peer_count++;
    return VT_OK;
}

/* Values that are keywords or names of plugins have no letter case. */
static void clean_words(struct vt_sections *s, struct vt_config_row *row)
{
    static const struct {
        const char *section, *key; /* patterns */
        const char *separator;
    } lists[] = {
        {"node", "roles", ", "},       {"node", "log", ","},
        {"api", "anonymous", ", "},    {"services", "*", ", "},
        {"settlements", "*", ", "},    {"service.*", "events", ", "},
        {"service.*", "chains", ", "}, {"subchains", "*storage", ", "}};

    for (size_t i = 0; i < sizeof lists / sizeof lists[0]; i++) {
        if (fnmatch(lists[i].section, row->section, 0) == 0 &&
            fnmatch(lists[i].key, row->key, 0) == 0) {
            vt_sections_clean_words(s, row, lists[i].separator);
        }
    }
}

const char *vt_node_subchain_storage(const struct vt_config_row *row)
{
    static const char prefix[] = VT_SUBCHAIN_STORAGE_PREFIX;
    const size_t len = sizeof prefix - 1;

    return strncmp(row->section, prefix, len) == 0 && row->section[len] != '\0'
               ? row->section + len
               : NULL;
}

static vt_status take_row(void *ctx, struct vt_config_row *row,
                          struct vt_err *err)
{
    static const char *const lists[] = {"chains", "peers", "services",
                                        "settlements", NULL};
    struct vt_node_config *c = ctx;
    struct vt_options *options = vt_sections_find(&c->sections, row->section);
    vt_status status;

    clean_words(&c->sections, row);
    if (options != NULL) {
        return vt_sections_set(&c->sections, options, row, err);
    }
    if (vt_node_subchain_storage(row) != NULL) {
        return VT_OK; /* Only its plugin can judge it. */
    }
    if (strcmp(row->section, "chains") == 0) {
        vt_sections_choose_path(&c->sections, row);
        return add_chain(c, row->key, row->value, row->where, err);
    }
    if (strcmp(row->section, "peers") == 0) {
        return add_peer(c, row->name, row->value, row->where, err);
    }
    for (size_t i = 0; vt_missing_sections[i] != NULL; i++) {
        if (strcmp(row->section, vt_missing_sections[i]) == 0) {
            row->warning = "ignored, because this build lacks that module";
            return VT_OK;
        }
    }
    return vt_node_services_take(c, row, &status, err)
               ? status
               : vt_sections_refuse(&c->sections, row, "node", lists, err);
}

static vt_status check_roles(struct vt_node_config *c, struct vt_err *err)
{
    vt_status status = vt_roles_parse(c->roles, &c->role_bits, err);

    if (status == VT_OK &&
        (c->role_bits & (VT_ROLE_APPLICATION | VT_ROLE_ADMIN)) != 0) {
        return vt_err_set(err, VT_E_INVALID,
                          "[node] roles '%.60s': application and admin are "
                          "roles of client certificates, not of nodes",
                          c->roles);
    }
    return status;
}

static vt_status check_subchain_row(void *ctx, struct vt_config_row *row,
                                    struct vt_err *err)
{
    const struct vt_node_config *c = ctx;
    const char *plugin = vt_node_subchain_storage(row);

    if (plugin == NULL || strcmp(plugin, c->subchains_storage) == 0 ||
        strcmp(plugin, c->subchains_log_storage) == 0) {
        return VT_OK;
    }
    return vt_err_set(err, VT_E_INVALID,
                      "%s: subchains do not use the plugin of [%.60s]: name it "
                      "as storage or log_storage in [subchains], or remove the "
                      "section",
                      row->where, row->section);
}

static vt_status take_rows(struct vt_node_config *c, const char *path,
                           struct vt_err *err)
{
    struct vt_sections *s = &c->sections;
    struct vt_retain retain;
    vt_status status = vt_sections_take(s, take_row, c, err);

    if (status == VT_OK && s->is_out_of_memory) {
        status = vt_err_set(err, VT_E_NOMEM, "%s: out of memory", path);
    }
    if (status == VT_OK) {
        status = vt_sections_store(s, path, c, err);
    }
    if (status == VT_OK && check_roles(c, err) != VT_OK) {
        (void)vt_err_wrap(err, "%s", path);
        status = vt_sections_report(s, VT_E_INVALID, err);
    }
    if (status == VT_OK) {
        status = vt_sections_take(s, check_subchain_row, c, err);
    }
    if (status == VT_OK &&
        vt_retain_read(c->subchains_retain, &retain, err) != VT_OK) {
        (void)vt_err_wrap(err, "%s: [subchains]", path);
        status = vt_sections_report(s, VT_E_INVALID, err);
    }
    return status == VT_OK
               ? vt_sections_report(s, vt_node_services_check(c, err), err)
               : status;
}

/* The text is that of the file if text.ptr is NULL. */
static vt_status load(const char *path, struct vt_view text,
                      struct vt_config_report report,
                      struct vt_node_config **out, struct vt_err *err)
{
    struct vt_node_config *c = vt_alloc(sizeof *c);
    char real[PATH_MAX];
    char dir[PATH_MAX];
    vt_status status =
        c == NULL ? VT_E_NOMEM : vt_ini_locate(path, real, dir, err);

    if (status == VT_OK) {
        status = vt_sections_init(&c->sections, vt_node_config_table, dir, err);
    }
    if (status == VT_OK) {
        c->sections.report = report;
        c->sections.stored_count = OWN_SECTIONS;
        c->path = vt_sections_text(&c->sections, "%s", real);
        c->dir = vt_sections_text(&c->sections, "%s", dir);
        status = vt_sections_read(&c->sections, path, text, err);
    }
    if (status == VT_OK) {
        status = take_rows(c, path, err);
    }
    if (status != VT_OK) {
        vt_node_config_free(c);
        c = NULL;
    }
    *out = c;
    return status;
}

vt_status vt_node_config_inspect(const char *path,
                                 struct vt_config_report report,
                                 struct vt_node_config **out,
                                 struct vt_err *err)
{
    return load(path, vt_view_of(NULL, 0), report, out, err);
}

vt_status vt_node_config_load(const char *path, struct vt_node_config **out,
                              struct vt_err *err)
{
    return vt_node_config_inspect(path, (struct vt_config_report){NULL, NULL},
                                  out, err);
}

vt_status vt_node_config_for_chain(const char *path,
                                   struct vt_node_config **out,
                                   struct vt_err *err)
{
    static const char text[] =
        "[node]\nname = check\ndata = .\nkey =\nrecoveries =\nworkers = 1\n";
    struct vt_chain_config *chain = NULL;
    vt_status status = vt_chain_config_load(path, &chain, err);

    *out = NULL;
    if (status == VT_OK) {
        status = load(path, vt_view_str(text),
                      (struct vt_config_report){NULL, NULL}, out, err);
    }
    if (status == VT_OK) {
        struct vt_sections *s = &(*out)->sections;

        (*out)->chains[(*out)->chain_count++] =
            (struct vt_chain_entry){vt_sections_text(s, "%s", chain->name),
                                    vt_sections_text(s, "%s", path)};
    }
    vt_chain_config_free(chain);
    return status;
}

void vt_node_config_free(struct vt_node_config *c)
{
    if (c != NULL) {
        vt_sections_fini(&c->sections);
        vt_free(c);
    }
}
