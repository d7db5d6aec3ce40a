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
    KEY_NODES = KEY_ORIGIN + WEB_SITES,
    KEY_CA,
    KEY_STANDBY,
    KEY_PAGES,
    KEY_INDEX_FOLDER,
    KEY_INDEX_URLS,
    KEY_FAUCET
};
static const struct vt_key web_keys[] = {
    {"listen", VT_T_STRING, 0, "127.0.0.1:7217", "1..21",
     "Loopback address of the explorer and the application client.", "0.1"},
    {"wallet_listen", VT_T_STRING, 0, "127.0.0.1:7218", "1..21",
     "Loopback address of the wallet.", "0.1"},
    {"origin", VT_T_STRING, 0, "", "0..200",
     "What browsers see of listen behind a proxy, as https://HOST.", "0.1"},
    {"wallet_origin", VT_T_STRING, 0, "", "0..200",
     "What browsers see of wallet_listen behind a proxy.", "0.1"},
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

static int read_address(const char *text, struct sockaddr_in *out)
{
    int len = sizeof *out;

    return evutil_parse_sockaddr_port(text, (struct sockaddr *)out, &len) ==
               0 &&
           out->sin_family == AF_INET && out->sin_port != 0 &&
           ntohl(out->sin_addr.s_addr) >> 24 == IN_LOOPBACKNET;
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

static vt_status read_sites(const struct vt_cfg *cfg, struct web_server *s,
                            struct vt_err *err)
{
    for (uint32_t site = 0; site < WEB_SITES; site++) {
        const char *listen = sv_option(cfg, KEY_LISTEN + site);
        const char *origin = sv_option(cfg, KEY_ORIGIN + site);

        if (!read_address(listen, &s->listeners[site].address)) {
            return sv_error(err, VT_E_INVALID,
                            "%s: give 127.0.0.1:PORT; other machines reach "
                            "the pages through a proxy with TLS",
                            web_keys[KEY_LISTEN + site].name);
        }
        (void)snprintf(s->routes.origins[site], WEB_ORIGIN_SIZE, "%s%s",
                       origin[0] == '\0' ? "http://" : origin,
                       origin[0] == '\0' ? listen : "");
        if (!is_origin(s->routes.origins[site])) {
            return sv_error(err, VT_E_INVALID,
                            "%s: give https://HOST or https://HOST:PORT, in "
                            "lower case and without a path",
                            web_keys[KEY_ORIGIN + site].name);
        }
    }
    if (strcmp(s->routes.origins[WEB_MAIN], s->routes.origins[WEB_WALLET]) ==
        0) {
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
        status = make_index(cfg, feed, s, err);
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

static const struct vt_service web_table = {
    .size = VT_UPTO(struct vt_service, put),
    .create = web_create,
    .destroy = web_destroy,
    .put = web_put,
};

static const struct vt_iface web_ifaces[] = {{VT_IF_SERVICE, &web_table}};
static const struct vt_need web_needs[] = {SV_WORKER_NEEDS};

VT_PLUGIN_DEFINE(web) = {
    SV_DESCRIPTOR("web", 1),
    .ifaces = VT_TAB(web_ifaces),
    .needs = VT_TAB(web_needs),
    .keys = VT_TAB(web_keys),
};
