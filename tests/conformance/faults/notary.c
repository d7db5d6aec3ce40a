/* SPDX-License-Identifier: Apache-2.0
 *
 * notary.c - an adapter that keeps the contract, and faults to break it with,
 * one at a time. Its ledger repeats the id of a block, which proves nothing.
 */
#include <vt/settlement.h>
#include <vt/vt.h>

#include <stdlib.h>
#include <string.h>

struct vt_st {
    const struct vt_host *host;
    const struct vt_svc_net *net;
    uint64_t count;
    uint8_t idem[32], answer[32];
    size_t len;
};

static vt_status create(const struct vt_host *host, const struct vt_cfg *cfg,
                        struct vt_st **out, struct vt_err *err)
{
    const struct vt_svc_net *net =
        host->service(host, VT_SVC_NET, VT_UPTO(struct vt_svc_net, ask));

    *out = NULL;
    if (net == NULL) {
        memcpy(err->text, "no network", 11);
        return VT_E_UNSUPPORTED;
    }
    *out = calloc(1, sizeof **out);
    if (*out == NULL) {
        return VT_E_NOMEM;
    }
    (*out)->host = host;
    (*out)->net = net;
    return VT_OK;
}

static void destroy(struct vt_st *st)
{
    free(st);
}

static vt_status take(struct vt_sink *sink, const void *bytes, size_t len)
{
    struct vt_st *st = sink->ctx;

    if (len > sizeof st->answer - st->len) {
        return VT_E_LIMIT;
    }
    memcpy(st->answer + st->len, bytes, len);
    st->len += len;
    return VT_OK;
}

static vt_status submit(struct vt_st *st, const struct vt_st_request *request,
                        struct vt_err *err)
{
    struct vt_sink sink = {VT_UPTO(struct vt_sink, write), 0, st, take};
    struct vt_net_request ask = {VT_UPTO(struct vt_net_request, body),
                                 32,
                                 "http://ledger.example/",
                                 "text/plain",
                                 {request->idem, 32}};
    uint32_t http_status = 0;
    vt_status status;

    st->len = 0;
    status = st->net->ask(st->host, &ask, &http_status, &sink, err);
#ifdef FAULT_GHOST
    status = VT_OK;
    memcpy(st->answer, request->idem, 32);
    st->len = 32;
#endif
#ifndef FAULT_BELIEVER
    if (status == VT_OK &&
        (st->len != 32 || memcmp(st->answer, request->idem, 32) != 0)) {
        status = VT_E_IO;
    }
#endif
    if (status == VT_OK) {
        memcpy(st->idem, request->idem, 32);
        st->count++;
    }
    return status;
}

static vt_status poll(struct vt_st *st, uint64_t since, uint64_t *next,
                      vt_status (*put)(void *ctx,
                                       const struct vt_st_note *note),
                      void *ctx)
{
    struct vt_st_note note = {.size = VT_UPTO(struct vt_st_note, proof),
                              .kind = VT_ST_ANCHOR,
                              .is_final = 1,
                              .proof = {st->answer, st->len}};

#ifdef FAULT_AGAIN
    since = 0;
#endif
    memcpy(note.idem, st->idem, 32);
    if (st->count > since && put(ctx, &note) != VT_OK) {
        return VT_E_IO;
    }
    *next = st->count;
    return VT_OK;
}

static vt_status check(const struct vt_host *host, const struct vt_cfg *cfg,
                       const struct vt_st_note *note, uint32_t *verdict,
                       struct vt_err *err)
{
    size_t len = 32;

#ifdef FAULT_STATUS
    if (note->proof.len != 32) {
        return VT_E_INVALID;
    }
#endif
#ifdef FAULT_LOOSE
    len = 31;
#endif
    *verdict =
        note->proof.len == 32 && memcmp(note->proof.ptr, note->idem, len) == 0
            ? VT_GOOD
            : VT_BAD;
    return VT_OK;
}

static vt_status cost(struct vt_st *st, const struct vt_st_request *request,
                      uint8_t fee_be[32], struct vt_err *err)
{
    memset(fee_be, 0, 32);
    return VT_OK;
}

static const struct vt_settlement anchors = {
    .size = VT_UPTO(struct vt_settlement, cost),
    .finality_depth = 1,
    .retry_after_ns = 1000000,
    .create = create,
    .destroy = destroy,
    .submit = submit,
    .poll = poll,
    .check_proof = check,
    .cost = cost};
static const struct vt_adapter table = {
    .size = VT_UPTO(struct vt_adapter, audit), .anchors = &anchors};
static const struct vt_iface ifaces[] = {{VT_IF_ADAPTER, &table}};
static const struct vt_need needs[] = {
    {VT_SVC_NET, VT_UPTO(struct vt_svc_net, ask), 0}};

VT_PLUGIN_DEFINE(notary) = {.magic = VT_PLUGIN_MAGIC,
                            .size = VT_UPTO(struct vt_plugin, self_test),
                            .abi_major = VT_ABI_MAJOR,
                            .protocol = 1,
                            .id = "org.vtchain.test.notary",
                            .name = "notary",
                            .version = "1.0",
                            .vendor = "VTChain",
                            .license = "Apache-2.0",
                            .url = "",
                            .build = "",
                            .ifaces = VT_TAB(ifaces),
                            .needs = VT_TAB(needs)};
