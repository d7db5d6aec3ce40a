/* SPDX-License-Identifier: Apache-2.0
 *
 * ethrpc.c - the options and the life cycle of Ethereum's JSON-RPC.
 */
#include "service.h"

#include <stdlib.h>

enum { KEY_FILTERS_MAX, KEY_FILTER_TIMEOUT };
static const struct vt_key ethrpc_keys[] = {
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

    (void)host, (void)feed;
    if (sv == NULL) {
        return sv_error(err, VT_E_NOMEM, "out of memory");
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
        ethrpc_filters_free(sv);
        free(sv);
    }
}

static const struct vt_service ethrpc_base = {
    .size = VT_UPTO(struct vt_service, check),
    .create = ethrpc_create,
    .destroy = ethrpc_destroy};
static const struct vt_extension ethrpc_table = {
    .size = VT_UPTO(struct vt_extension, cancel),
    .base = &ethrpc_base,
    .endpoints = VT_TAB(ethrpc_endpoints),
    .start = ethrpc_start,
    .serve = ethrpc_serve,
    .complete = ethrpc_complete};
static const struct vt_iface ethrpc_ifaces[] = {
    {VT_IF_EXTENSION, &ethrpc_table}};

VT_PLUGIN_DEFINE(ethrpc) = {
    SV_DESCRIPTOR("ethrpc", 2),
    .ifaces = VT_TAB(ethrpc_ifaces),
    .keys = VT_TAB(ethrpc_keys),
};
