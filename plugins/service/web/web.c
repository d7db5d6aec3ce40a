/* SPDX-License-Identifier: Apache-2.0
 *
 * web.c - the options and the descriptor of the web service.
 */
#include "server.h"

#include <arpa/inet.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

struct vt_sv {
    struct web_server server;
};

/* The keys of the two sites are in the order of enum web_site. */
enum {
    KEY_LISTEN,
    KEY_ORIGIN = KEY_LISTEN + WEB_SITES,
    KEY_CERTIFICATE = KEY_ORIGIN + WEB_SITES,
    KEY_CERTIFICATE_KEY,
    KEY_EXPOSE,
    KEY_CLIENTS,
    KEY_STREAMS,
    KEY_NODES,
    KEY_CA,
    KEY_STANDBY,
    KEY_PAGES,
    KEY_NAME,
    KEY_LOGO,
    KEY_WALLET_SECTIONS,
    KEY_ENROLMENT,
    KEY_ENROLMENT_MAX,
    KEY_ENROLMENT_RATE,
    KEY_INDEX_FOLDER,
    KEY_INDEX_URLS,
    KEY_FAUCET
};
static const struct vt_key web_keys[] = {
    {"listen", VT_T_STRING, 0, "127.0.0.1:7217", "1..60",
     "Address of the explorer and the application client.", "0.1"},
    {"wallet_listen", VT_T_STRING, 0, "127.0.0.1:7218", "1..60",
     "Address of the wallet; it may be the same if the origins' hosts differ.",
     "0.1"},
    {"origin", VT_T_STRING, 0, "", "0..200",
     "What browsers see of listen, as https://HOST; empty for that address.",
     "0.1"},
    {"wallet_origin", VT_T_STRING, 0, "", "0..200",
     "What browsers see of wallet_listen.", "0.1"},
    {"certificate", VT_T_PATH, 0, "", NULL,
     "PEM certificate chain for HTTPS, reloaded when replaced; empty for HTTP.",
     "0.3"},
    {"certificate_key", VT_T_PATH, 0, "", NULL, "Its unencrypted PEM key.",
     "0.3"},
    {"expose", VT_T_BOOL, 0, "off", NULL,
     "Allow HTTP on other addresses than loopback, behind a proxy with TLS.",
     "0.3"},
    {"clients", VT_T_UINT, 0, "16384", "1..1000000",
     "Connections of browsers to each port.", "0.3"},
    {"streams", VT_T_UINT, 0, "48", "1..100000",
     "Event streams from the nodes that serve only one token.", "0.3"},
    {"nodes", VT_T_STRING, 0, "http://127.0.0.1:7201", "1..1000",
     "API addresses in order of preference, comma-separated: URLs or "
     "unix:/PATH.",
     "0.1"},
    {"ca", VT_T_PATH, 0, "", NULL,
     "CA of the nodes' https certificates; empty for the system's.", "0.1"},
    {"standby", VT_T_BOOL, 0, "off", NULL,
     "While another node holds the ports, wait for them without a warning.",
     "0.1"},
    {"pages", VT_T_PATH, 0, "", NULL,
     "Folder of the built pages; empty for the installed one.", "0.1"},
    {"name", VT_T_STRING, 0, "", "0..100",
     "The operator's name in pages and window titles; empty for VTChain.",
     "0.3"},
    {"logo", VT_T_PATH, 0, "", NULL,
     "PNG, JPEG, WebP or SVG file that the pages show beside the name.", "0.3"},
    {"wallet_sections", VT_T_STRING, 0, "", "0..200",
     "The wallet's sections, comma-separated; empty for all.", "0.3"},
    {"enrolment", VT_T_PATH, 0, "", NULL,
     "SQLite file of the requests to join an application; empty for none.",
     "0.3"},
    {"enrolment_max", VT_T_UINT, 0, "10000", "1..100000",
     "Most requests that are stored before a registrar has filed them.", "0.3"},
    {"enrolment_rate", VT_T_UINT, 0, "30", "1..100000",
     "Most requests to join in an hour from one network address.", "0.3"},
    {"index_folder", VT_T_PATH, 0, "", NULL,
     "Folder whose *.sqlite files are indexes; empty for the node's data "
     "folder.",
     "0.1"},
    {"index_urls", VT_T_STRING, VT_KF_SECRET, "", "0..4000",
     "PostgreSQL URLs of further indexes, separated by spaces.", "0.1"},
    {"faucet", VT_T_PATH, 0, "", NULL,
     "Where requests for test funds wait for vtchain dev; empty for none.",
     "0.1"},
};

static int is_wildcard(const union web_address *address)
{
    return address->any.sa_family == AF_INET6
               ? IN6_IS_ADDR_UNSPECIFIED(&address->v6.sin6_addr)
               : address->v4.sin_addr.s_addr == INADDR_ANY;
}

/* Browsers compare origins as text, and write them in lower case. */
static int is_origin(const char *text)
{
    const size_t start = strncmp(text, "https://", 8) == 0  ? 8
                         : strncmp(text, "http://", 7) == 0 ? 7
                                                            : 0;
    const size_t len =
        strspn(text + start, "abcdefghijklmnopqrstuvwxyz0123456789.-:[]");

    return start > 0 && len > 0 && text[start + len] == '\0';
}

static vt_status read_site(const struct vt_cfg *cfg, uint32_t site,
                           struct web_server *s, struct vt_err *err)
{
    const char *listen = sv_option(cfg, KEY_LISTEN + site);
    const char *origin = sv_option(cfg, KEY_ORIGIN + site);
    const int is_tls = s->certificate != NULL;
    const char *scheme = is_tls ? "https://" : "http://";
    union web_address *address = &s->listeners[site].address;

    if (!web_read_address(listen, address) ||
        (!web_is_loopback(address) && !is_tls &&
         cfg->u64(cfg, KEY_EXPOSE) == 0)) {
        return sv_error(err, VT_E_INVALID,
                        "%s: give 127.0.0.1:PORT; another IP address needs "
                        "certificate, or expose = on behind a proxy with TLS",
                        web_keys[KEY_LISTEN + site].name);
    }
    (void)snprintf(s->routes.origins[site], WEB_ORIGIN_SIZE, "%s%s",
                   origin[0] == '\0' ? scheme : origin,
                   origin[0] == '\0' ? listen : "");
    if (!is_origin(s->routes.origins[site]) ||
        (origin[0] == '\0' && is_wildcard(address)) ||
        (is_tls && strncmp(origin, "http:", 5) == 0)) {
        return sv_error(err, VT_E_INVALID,
                        "%s: give https://HOST or https://HOST:PORT, in "
                        "lower case and without a path",
                        web_keys[KEY_ORIGIN + site].name);
    }
    return VT_OK;
}

static vt_status read_certificate(const struct vt_cfg *cfg,
                                  struct web_server *s, struct vt_err *err)
{
    const char *chain = sv_option(cfg, KEY_CERTIFICATE);
    const char *key = sv_option(cfg, KEY_CERTIFICATE_KEY);

    if ((chain[0] == '\0') != (key[0] == '\0')) {
        return sv_error(
            err, VT_E_INVALID,
            "give both certificate and certificate_key, or neither");
    }
    return chain[0] == '\0'
               ? VT_OK
               : web_certificate_new(chain, key, &s->certificate, err);
}

static vt_status read_sites(const struct vt_cfg *cfg, struct web_server *s,
                            struct vt_err *err)
{
    const char *own = s->routes.origins[WEB_MAIN];
    const char *wallet = s->routes.origins[WEB_WALLET];
    vt_status status = read_certificate(cfg, s, err);

    for (uint32_t site = 0; status == VT_OK && site < WEB_SITES; site++) {
        status = read_site(cfg, site, s, err);
    }
    if (status != VT_OK) {
        return status;
    }
    s->clients_max = (uint32_t)cfg->u64(cfg, KEY_CLIENTS);
    s->port_count = strcmp(sv_option(cfg, KEY_LISTEN + WEB_MAIN),
                           sv_option(cfg, KEY_LISTEN + WEB_WALLET)) == 0
                        ? 1
                        : WEB_SITES;
    /* On one port only the Host tells them apart, and it has no scheme. */
    if (strcmp(own, wallet) == 0 ||
        (s->port_count == 1 &&
         strcmp(strchr(own, ':'), strchr(wallet, ':')) == 0)) {
        return sv_error(err, VT_E_INVALID,
                        "the wallet needs an origin of its own; change "
                        "wallet_listen or wallet_origin");
    }
    return VT_OK;
}

static vt_status make_index(const struct vt_cfg *cfg,
                            const struct vt_sv_feed *feed, struct web_server *s,
                            struct vt_err *err)
{
    const char *own = VT_HAS(struct vt_sv_feed, feed, path) ? feed->path : "";
    const char *slash = strrchr(own, '/');
    char data[PATH_MAX];
    struct web_index_args args = {.base = s->base,
                                  .upstream = s->routes.upstream,
                                  .worker = &s->worker,
                                  .folder = sv_option(cfg, KEY_INDEX_FOLDER),
                                  .urls = sv_option(cfg, KEY_INDEX_URLS)};

    if (args.folder[0] == '\0' && slash != NULL) {
        (void)snprintf(data, sizeof data, "%.*s", (int)(slash - own), own);
        args.folder = data;
    }
    return web_index_new(&args, &s->routes.index, err);
}

static vt_status read_branding(const struct vt_cfg *cfg,
                               struct web_branding *out, struct vt_err *err)
{
    const struct web_branding_args args = {sv_option(cfg, KEY_NAME),
                                           sv_option(cfg, KEY_LOGO),
                                           sv_option(cfg, KEY_WALLET_SECTIONS)};

    return web_branding_read(&args, out, err);
}

static vt_status make_enrolment(const struct vt_cfg *cfg, struct web_server *s,
                                struct vt_err *err)
{
    const struct web_enrolment_args args = {
        .base = s->base,
        .upstream = s->routes.upstream,
        .worker = &s->worker,
        .path = sv_option(cfg, KEY_ENROLMENT),
        .origin = s->routes.origins[WEB_MAIN],
        .unfiled_max = cfg->u64(cfg, KEY_ENROLMENT_MAX),
        .per_hour = cfg->u64(cfg, KEY_ENROLMENT_RATE)};

    return args.path[0] == '\0'
               ? VT_OK
               : web_enrolment_new(&args, &s->routes.enrolment, err);
}

static vt_status web_check(const struct vt_cfg *cfg, struct vt_err *err)
{
    const char *store = sv_option(cfg, KEY_ENROLMENT);
    struct web_branding branding;
    const vt_status status = read_branding(cfg, &branding, err);

    web_branding_fini(&branding);
    return status == VT_OK && store[0] != '\0' ? web_enrolment_check(store, err)
                                               : status;
}

static vt_status start(const struct vt_cfg *cfg, const struct vt_sv_feed *feed,
                       struct web_server *s, struct vt_err *err)
{
    const char *pages = sv_option(cfg, KEY_PAGES);
    vt_status status = read_sites(cfg, s, err);

    if (status != VT_OK) {
        return status;
    }
    (void)snprintf(s->routes.pages, sizeof s->routes.pages, "%s",
                   pages[0] == '\0' ? VT_WEBDIR : pages);
    (void)snprintf(s->routes.faucet, sizeof s->routes.faucet, "%s",
                   sv_option(cfg, KEY_FAUCET));
    s->is_standby = cfg->u64(cfg, KEY_STANDBY) != 0;
    s->base = event_base_new();
    if (s->base == NULL) {
        return sv_error(err, VT_E_NOMEM, "cannot create an event loop");
    }
    status = web_upstream_new(s->base, sv_option(cfg, KEY_NODES),
                              sv_option(cfg, KEY_CA), &s->routes.upstream, err);
    if (status == VT_OK) {
        status = web_viewers_new(s->base, s->routes.upstream,
                                 (size_t)cfg->u64(cfg, KEY_STREAMS),
                                 &s->routes.viewers, err);
    }
    if (status == VT_OK) {
        status = make_index(cfg, feed, s, err);
    }
    if (status == VT_OK) {
        status = read_branding(cfg, &s->routes.branding, err);
    }
    if (status == VT_OK) {
        status = make_enrolment(cfg, s, err);
    }
    return status == VT_OK ? web_server_start(s, err) : status;
}

static void web_destroy(struct vt_sv *sv)
{
    if (sv != NULL) {
        web_server_fini(&sv->server);
        free(sv);
    }
}

static vt_status web_create(const struct vt_host *host,
                            const struct vt_cfg *cfg,
                            const struct vt_sv_feed *feed, struct vt_sv **out,
                            struct vt_err *err)
{
    struct vt_sv *sv = calloc(1, sizeof *sv);
    vt_status status;

    if (sv == NULL) {
        return sv_error(err, VT_E_NOMEM, "out of memory");
    }
    sv_worker_init(&sv->server.worker, host, feed);
    status = start(cfg, feed, &sv->server, err);
    if (status != VT_OK) {
        web_destroy(sv);
        return status;
    }
    *out = sv;
    return VT_OK;
}

/* Browsers subscribe with their own rights, so these events have no reader. */
static vt_status web_put(struct vt_sv *sv, const struct vt_sv_event *event)
{
    const struct vt_sv_feed *feed = sv->server.worker.feed;

    feed->taken(feed, event->number);
    return VT_OK;
}

static const struct vt_service web_base = {
    .size = VT_UPTO(struct vt_service, check),
    .create = web_create,
    .destroy = web_destroy,
    .put = web_put,
    .check = web_check,
};

static const struct vt_extension web_table = {
    .size = VT_UPTO(struct vt_extension, cancel), .base = &web_base};
static const struct vt_iface web_ifaces[] = {{VT_IF_EXTENSION, &web_table}};
static const struct vt_need web_needs[] = {SV_WORKER_NEEDS};

VT_PLUGIN_DEFINE(web) = {
    SV_DESCRIPTOR("web"),
    .ifaces = VT_TAB(web_ifaces),
    .needs = VT_TAB(web_needs),
    .keys = VT_TAB(web_keys),
};
