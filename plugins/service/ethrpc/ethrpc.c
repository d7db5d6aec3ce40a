/* SPDX-License-Identifier: Apache-2.0
 *
 * ethrpc.c - the options and the life cycle of Ethereum's JSON-RPC.
 */
#include "listener.h"

#include "service.h"

#include <stdlib.h>

enum { KEY_FILTERS_MAX = ETH_LISTENER_KEYS, KEY_FILTER_TIMEOUT };
static const struct vt_key ethrpc_keys[] = {
    {"listen", VT_T_STRING, 0, "", "0..60",
     "Address of a port for HTTP and WebSocket, as IP:PORT; empty for none.",
     "0.3"},
    {"node", VT_T_STRING, 0, "", "0..200",
     "With listen, the API address of this node: a URL or unix:/PATH.", "0.3"},
    {"ca", VT_T_PATH, 0, "", NULL,
     "CA of that API's https certificate; empty for the system's.", "0.3"},
    {"certificate", VT_T_PATH, 0, "", NULL,
     "PEM certificate chain for TLS, reloaded when replaced; empty for none.",
     "0.3"},
    {"certificate_key", VT_T_PATH, 0, "", NULL, "Its unencrypted PEM key.",
     "0.3"},
    {"expose", VT_T_BOOL, 0, "off", NULL,
     "Allow HTTP on other addresses than loopback, behind a proxy with TLS.",
     "0.3"},
    {"hosts", VT_T_STRING, 0, "", "0..1000",
     "DNS names of the port, comma-separated; with TLS, empty allows all.",
     "0.3"},
    {"origins", VT_T_STRING, 0, "", "0..1000",
     "Sites whose pages may call the port, comma-separated; * for all.", "0.3"},
    {"clients", VT_T_UINT, 0, "256", "1..10000", "Connections to the port.",
     "0.3"},
    {"standby", VT_T_BOOL, 0, "off", NULL,
     "While another node holds the port, wait for it without a warning.",
     "0.3"},
    {"filters_max", VT_T_UINT, 0, "512", "0..4096",
     "Filters that one token or certificate may have; anonymous clients count "
     "as one.",
     "0.3"},
    {"filter_timeout", VT_T_DURATION_NS, 0, "5m", "100ms..24h",
     "A filter ends when nobody has polled it for this long.", "0.3"},
};

static vt_status ethrpc_create(const struct vt_host *host,
                               const struct vt_cfg *cfg,
                               const struct vt_sv_feed *feed,
                               struct vt_sv **out, struct vt_err *err)
{
    struct vt_sv *sv = calloc(1, sizeof *sv);
    vt_status status;

    if (sv == NULL) {
        return sv_error(err, VT_E_NOMEM, "out of memory");
    }
    status = ethrpc_filters_load(
        sv, VT_HAS(struct vt_sv_feed, feed, path) ? feed->path : "", err);
    if (status == VT_OK) {
        status = eth_listener_new(host, cfg, feed, &sv->listener, err);
    }
    if (status != VT_OK) {
        ethrpc_filters_free(sv);
        free(sv);
        return status;
    }
    sv->filters_max = cfg->u64(cfg, KEY_FILTERS_MAX);
    sv->filter_timeout_ms = cfg->u64(cfg, KEY_FILTER_TIMEOUT) / SV_NS_PER_MS;
    *out = sv;
    return VT_OK;
}

static vt_status ethrpc_start(struct vt_sv *sv, const struct vt_sv_api *api,
                              struct vt_err *err)
{
    (void)err;
    sv->api = api;
    return VT_OK;
}

static void ethrpc_destroy(struct vt_sv *sv)
{
    if (sv != NULL) {
        eth_listener_free(sv->listener);
        ethrpc_filters_free(sv);
        free(sv);
    }
}

static const struct vt_service ethrpc_base = {
    .size = VT_UPTO(struct vt_service, check),
    .create = ethrpc_create,
    .destroy = ethrpc_destroy,
    .check = eth_listener_check};
static const struct vt_extension ethrpc_table = {
    .size = VT_UPTO(struct vt_extension, cancel),
    .base = &ethrpc_base,
    .endpoints = VT_TAB(ethrpc_endpoints),
    .start = ethrpc_start,
    .serve = ethrpc_serve,
    .complete = ethrpc_complete};
static const struct vt_iface ethrpc_ifaces[] = {
    {VT_IF_EXTENSION, &ethrpc_table}};
static const struct vt_need ethrpc_needs[] = {SV_WORKER_NEEDS};

VT_PLUGIN_DEFINE(ethrpc) = {
    SV_DESCRIPTOR("ethrpc"),
    .ifaces = VT_TAB(ethrpc_ifaces),
    .needs = VT_TAB(ethrpc_needs),
    .keys = VT_TAB(ethrpc_keys),
};
