/* SPDX-License-Identifier: Apache-2.0
 *
 * node_config.h - the node's INI: sections node, network, api, plugins,
 * subchains, monitor, archive, chains, peers, services, settlements.
 */
#ifndef VT_CONFIG_NODE_CONFIG_H
#define VT_CONFIG_NODE_CONFIG_H

#include "config/roles.h"
#include "config/sections.h"

#define VT_CHAINS_MAX 1024u
#define VT_PEERS_MAX 64u
#define VT_SERVICES_MAX 8u
#define VT_SERVICE_ROWS_MAX 32u

struct vt_chain_entry {
    char *name; /* key in [chains] */
    char *path; /* absolute path of the chain's INI */
};

/* [peers] name = host:port */
struct vt_peer_entry {
    char *name;
    char *address;
};

/* [services] name = plugin, and the rows of [service.name] as they are: what
 * they mean, node/services.c and the plugin say. [settlements] likewise, with
 * node/settlements.c. */
enum vt_service_use { VT_USE_SERVICE = 0, VT_USE_SETTLEMENT = 1 };
struct vt_service_entry {
    enum vt_service_use use;
    char *name;
    char *plugin; /* stem */
    char *where;
    struct vt_sections *sections; /* owns the rows */
    struct vt_config_row *rows[VT_SERVICE_ROWS_MAX];
    size_t row_count;
};

/* What to do about a chain that names this node and is in no file here. */
enum vt_accept { VT_ACCEPT_OFF = 0, VT_ACCEPT_ASK = 1, VT_ACCEPT_AUTO = 2 };

enum vt_client_certs {
    VT_CLIENT_CERTS_OFF = 0,
    VT_CLIENT_CERTS_OPTIONAL = 1,
    VT_CLIENT_CERTS_REQUIRED = 2
};

/* [monitor], for each chain */
struct vt_monitor_config {
    uint32_t cpu_percent;  /* of one core; 0: no inspections and no scans */
    uint32_t sample;       /* one call in this many; at least 1 */
    uint32_t trace_blocks; /* at least 1 */
    uint64_t trace_changes;
    uint64_t scan_interval_ns, peer_lag_ns;
};

/* [archive], for each chain. Without folder and s3 there is none. */
struct vt_archive_config {
    char *folder, *s3, *region, *credentials, *ca, *url; /* "" = not given */
    uint64_t segment_bytes, interval_ns, snapshot_after_bytes, state_max_bytes;
};

/* The strings of a loaded configuration belong to its sections. */
struct vt_node_config {
    char *path; /* of the file */
    char *dir;  /* its folder, absolute */
    /* [node] */
    char *name;
    char *roles;             /* "consensus, data" */
    uint32_t role_bits;      /* the same, enum vt_role; 0: ordinary */
    char *data_dir;          /* absolute */
    char *key_file;          /* node's signing key, absolute */
    char *key_password_file; /* absolute, "" = the key file is plain */
    char *log_level;         /* "info" */
    uint32_t workers;        /* 0 = one per core */
    char *probes;
    char *recoveries;      /* absolute; it need not exist */
    uint32_t call_threads; /* for the contract calls of one block */
    uint32_t miners;       /* threads per chain with proof of work */
    /* [network] */
    char *listen; /* host:port, "" = none */
    char *cert_file, *key_tls_file, *ca_file;
    char *key_tls_password_file; /* "" = the key has none */
    char *key_tls_token;         /* PKCS#11 URI, "" = the key is in its file */
    char *crl_file;              /* see vt_trust_crl_path */
    uint64_t frame_max_bytes;
    uint64_t reconnect_max_ns;
    uint64_t lag_max_ns; /* ordinary: a data node so far behind is left */
    char *token_file;    /* ordinary: API token for its peers, "" = none */
                         /* [api] */
    char *api_listen;    /* 127.0.0.1:7201 or unix:/path, "" = none */
    char *api_public;    /* where others reach it, "" = they are not told */
    uint64_t api_body_max_bytes;
    uint64_t api_deadline_ns;
    uint32_t api_clients_max;
    uint32_t api_expose;                /* 1: api_listen need not be loopback */
    char *api_cert_file, *api_key_file; /* "" = no TLS */
    char *api_key_password_file;
    uint32_t api_client_certs; /* enum vt_client_certs */
    uint32_t api_rate;         /* calls per second and client, 0 = unlimited */
    char *api_grants_dir;
    char *api_anonymous, *api_hosts, *api_origins, *api_proxies; /* lists */
    char *api_sign_in, *api_sign_in_rights, *api_own_files;      /* lists */
    uint64_t api_sign_in_max_ns;
    uint32_t api_own_proofs;
    char *api_oidc_issuer, *api_oidc_audience, *api_oidc_clients;
    char *api_oidc_claim, *api_oidc_ca;
    /* [plugins] */
    char *plugin_path;         /* extra folder, "" = none */
    uint32_t plugin_signature; /* 0 off, 1 warn, 2 enforce */
    char *plugin_trusted;      /* folder of publishers, "" = none */
    uint32_t plugin_validate;  /* 0 off, 1 on */
    uint32_t plugin_cache;     /* 1: load a checked private copy */
    /* [subchains] */
    uint32_t subchains_accept; /* enum vt_accept */
    char *subchains_owners;    /* addresses, "" = everybody's */
    uint32_t subchains_max;
    uint32_t subchains_miners;
    uint64_t subchains_mempool_bytes; /* and below: shares of each, 0 = all */
    uint64_t subchains_cpu_percent, subchains_send_bytes, subchains_disk_bytes;
    char *subchains_isolation; /* "none" or "process", as in a chain's INI */
    char *subchains_storage, *subchains_log_storage, *subchains_retain;
    uint64_t subchains_state_cache_bytes, subchains_retain_archives;
    uint64_t subchains_snapshot_lag;
    struct vt_monitor_config monitor;
    struct vt_archive_config archive;
    /* [chains], [peers] */
    struct vt_chain_entry chains[VT_CHAINS_MAX];
    size_t chain_count;
    struct vt_peer_entry peers[VT_PEERS_MAX];
    size_t peer_count;
    struct vt_service_entry services[VT_SERVICES_MAX];
    size_t service_count;
    struct vt_sections sections;
};

/* Returns VT_OK and *out; the error has file:line, the key and the cure. */
vt_status vt_node_config_load(const char *path, struct vt_node_config **out,
                              struct vt_err *err);
/* Loads a file and hands all its problems to `report`. If there were any,
 * required strings may be NULL. Returns VT_OK and *out, VT_E_IO or VT_E_NOMEM.
 */
vt_status vt_node_config_inspect(const char *path,
                                 struct vt_config_report report,
                                 struct vt_node_config **out,
                                 struct vt_err *err);
/* Makes the configuration of a node with defaults only, no key and no sockets,
 * that runs the chain in the file `path`. Returns as vt_node_config_load. */
vt_status vt_node_config_for_chain(const char *path,
                                   struct vt_node_config **out,
                                   struct vt_err *err);
void vt_node_config_free(struct vt_node_config *config);

#define VT_SUBCHAIN_STORAGE_PREFIX "subchains.storage."
/* For a row of [subchains.storage.PLUGIN], returns PLUGIN, which the row owns.
 * Returns NULL for any other row. */
const char *vt_node_subchain_storage(const struct vt_config_row *row);

/* Whether [services] has a row. */
int vt_node_has_service(const struct vt_node_config *config);

/* node_services.c: one row of config->sections. Returns 0 when its section is
 * another's, else 1 and *status. */
int vt_node_services_take(struct vt_node_config *config,
                          struct vt_config_row *row, vt_status *status,
                          struct vt_err *err);
/* Returns VT_OK, VT_E_INVALID for a section of no service. */
vt_status vt_node_services_check(const struct vt_node_config *config,
                                 struct vt_err *err);

/* A module whose schema has `node: [settings]` defines vt_NAME_settings. Its
 * rows refer to a struct of its own, which it fills with vt_options_store. */
struct vt_node_section {
    const char *name;
    struct vt_tab table;
};
#define VT_MODULE_SECTIONS_MAX 8u
/* Generated: those sections, and the names of the modules that this build
 * lacks. NULL ends each list. */
extern const struct vt_node_section
    *const vt_module_sections[VT_MODULE_SECTIONS_MAX + 1];
extern const char *const vt_missing_sections[];

/* The tables behind it, for docs: section name and rows. Index 0.. until
 * NULL. */
const char *vt_node_config_table(uint32_t index, struct vt_tab *out_table);

#endif
