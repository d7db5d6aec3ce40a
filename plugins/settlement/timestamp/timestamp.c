/* SPDX-License-Identifier: Apache-2.0
 *
 * timestamp.c - settlement: a time-stamping authority signs that a block's id
 * existed at a time (RFC 3161). Nobody can change a chain's past any more, not
 * even all its members together, without this showing.
 *
 *   submit -> request -> authority -> response, checked -> poll
 */
#include <vt/adapter.h>
#include <vt/plugin.h>

#include "token.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define KEPT 8u /* answers that nobody polled for */
#define RESPONSE_MAX 65536u
#define RETRY_NS UINT64_C(1000000000)

enum { KEY_URL, KEY_TRUST };
static const struct vt_key timestamp_keys[] = {
    {"url", VT_T_STRING, VT_KF_REQUIRED, NULL, "1..180",
     "URL of the time-stamping authority; its host must be in `hosts`.", "0.1"},
    {"trust", VT_T_STRING, VT_KF_REQUIRED, NULL, "64..180",
     "Hex SHA-256 of the authority's certificate or of a CA above it; during a "
     "rollover two, comma-separated and without colons.",
     "0.1"},
};

struct stamp {
    uint8_t idem[32];
    uint8_t *response;
    size_t len;
    char text[TOKEN_TEXT_MAX];
};

struct vt_st {
    const struct vt_host *host;
    const struct vt_svc_net *net;
    char url[256];
    struct timestamp_pins pins;
    uint64_t count; /* of answers; the last KEPT are here */
    struct stamp stamps[KEPT];
};

static vt_status fail(struct vt_err *err, vt_status status, const char *what,
                      const char *why)
{
    err->code = status;
    (void)snprintf(err->text, sizeof err->text, "%s%s", what, why);
    return status;
}

/* ---- an answer ----------------------------------------------------------- */

struct answer {
    uint8_t *bytes;
    size_t len;
};

static vt_status take(struct vt_sink *sink, const void *bytes, size_t len)
{
    struct answer *a = sink->ctx;
    uint8_t *more;

    if (len > RESPONSE_MAX - a->len) {
        return VT_E_LIMIT;
    }
    more = realloc(a->bytes, a->len + len + 1);
    if (more == NULL) {
        return VT_E_NOMEM;
    }
    memcpy(more + a->len, bytes, len);
    a->bytes = more;
    a->len += len;
    return VT_OK;
}

static vt_status ask(const struct vt_st *st, const uint8_t digest[32],
                     struct answer *answer, struct vt_err *err)
{
    struct vt_sink sink = {VT_UPTO(struct vt_sink, write), 0, answer, take};
    struct vt_net_request request = {.size =
                                         VT_UPTO(struct vt_net_request, body),
                                     .answer_max = RESPONSE_MAX,
                                     .url = st->url,
                                     .type = "application/timestamp-query"};
    uint8_t *query = NULL;
    uint32_t http_status = 0;
    vt_status status;

    request.body.len = timestamp_request(digest, &query);
    request.body.ptr = query;
    if (request.body.len == 0) {
        return fail(err, VT_E_NOMEM, "no memory for a request", "");
    }
    status = st->net->ask(st->host, &request, &http_status, &sink, err);
    free(query);
    if (status == VT_OK && http_status != 200) {
        char code[32];

        (void)snprintf(code, sizeof code, "HTTP %u", http_status);
        status = fail(err, VT_E_IO, "the authority answers ", code);
    }
    return status;
}

static const struct stamp *find(const struct vt_st *st, const uint8_t idem[32])
{
    for (uint32_t i = 0; i < KEPT; i++) {
        if (st->stamps[i].len > 0 &&
            memcmp(st->stamps[i].idem, idem, 32) == 0) {
            return &st->stamps[i];
        }
    }
    return NULL;
}

static vt_status timestamp_submit(struct vt_st *st,
                                  const struct vt_st_request *request,
                                  struct vt_err *err)
{
    struct stamp *stamp = &st->stamps[st->count % KEPT];
    struct answer answer = {NULL, 0};
    char text[TOKEN_TEXT_MAX];
    char why[TOKEN_WHY_MAX];
    vt_status status;

    if (request->kind != VT_ST_ANCHOR) {
        return fail(err, VT_E_UNSUPPORTED, "it stamps blocks only", "");
    }
    if (find(st, request->idem) != NULL) {
        return VT_OK;
    }
    status = ask(st, request->idem, &answer, err);
    if (status == VT_OK &&
        !timestamp_verify((struct vt_view){answer.bytes, answer.len},
                          request->idem, &st->pins, text, why)) {
        status = fail(err, VT_E_IO,
                      "the authority's answer is no time stamp: ", why);
    }
    if (status != VT_OK) {
        free(answer.bytes);
        return status;
    }
    free(stamp->response);
    memcpy(stamp->idem, request->idem, 32);
    memcpy(stamp->text, text, sizeof text);
    stamp->response = answer.bytes;
    stamp->len = answer.len;
    st->count++;
    return VT_OK;
}

/* A stamp is for good as soon as it is there. */
static vt_status timestamp_poll(
    struct vt_st *st, uint64_t since, uint64_t *next,
    vt_status (*put)(void *ctx, const struct vt_st_note *n), void *ctx)
{
    uint64_t at = st->count > KEPT ? st->count - KEPT : 0;
    vt_status status = VT_OK;

    for (at = since > at ? since : at; at < st->count && status == VT_OK;
         at++) {
        const struct stamp *stamp = &st->stamps[at % KEPT];
        struct vt_st_note note = {.size = VT_UPTO(struct vt_st_note, proof),
                                  .kind = VT_ST_ANCHOR,
                                  .depth = 1,
                                  .is_final = 1};

        memcpy(note.idem, stamp->idem, 32);
        note.ref.ptr = (const uint8_t *)stamp->text;
        note.ref.len = strlen(stamp->text);
        note.proof.ptr = stamp->response;
        note.proof.len = stamp->len;
        status = put(ctx, &note);
    }
    if (status == VT_OK) {
        *next = st->count;
    }
    return status;
}

static vt_status timestamp_check(const struct vt_host *host,
                                 const struct vt_cfg *cfg,
                                 const struct vt_st_note *note,
                                 uint32_t *verdict, struct vt_err *err)
{
    struct timestamp_pins pins;
    char text[TOKEN_TEXT_MAX];
    char why[TOKEN_WHY_MAX];

    (void)host;
    if (!timestamp_read_pins(cfg->bytes(cfg, KEY_TRUST), &pins)) {
        return fail(err, VT_E_INVALID, "trust: 64 hexadecimal digits", "");
    }
    *verdict = timestamp_verify(note->proof, note->idem, &pins, text, why)
                   ? VT_GOOD
                   : VT_BAD;
    return VT_OK;
}

static vt_status timestamp_cost(struct vt_st *st,
                                const struct vt_st_request *request,
                                uint8_t fee_be[32], struct vt_err *err)
{
    (void)st;
    (void)request;
    (void)err;
    memset(fee_be, 0, 32);
    return VT_OK;
}

/* ---- life ---------------------------------------------------------------- */

static void timestamp_destroy(struct vt_st *st)
{
    if (st != NULL) {
        for (uint32_t i = 0; i < KEPT; i++) {
            free(st->stamps[i].response);
        }
        free(st);
    }
}

static vt_status timestamp_create(const struct vt_host *host,
                                  const struct vt_cfg *cfg, struct vt_st **out,
                                  struct vt_err *err)
{
    const struct vt_view url = cfg->bytes(cfg, KEY_URL);
    struct vt_st *st = calloc(1, sizeof *st);

    *out = NULL;
    if (st == NULL) {
        return fail(err, VT_E_NOMEM, "no memory for an adapter", "");
    }
    st->host = host;
    st->net = host->service(host, VT_SVC_HTTP, VT_UPTO(struct vt_svc_net, ask));
    (void)snprintf(st->url, sizeof st->url, "%.*s", (int)url.len,
                   (const char *)url.ptr);
    if (st->net == NULL ||
        !timestamp_read_pins(cfg->bytes(cfg, KEY_TRUST), &st->pins)) {
        const int has_net = st->net != NULL;

        timestamp_destroy(st);
        return has_net ? fail(err, VT_E_INVALID,
                              "trust: 64 hexadecimal digits, as `openssl x509 "
                              "-fingerprint -sha256` prints them",
                              "")
                       : fail(err, VT_E_UNSUPPORTED, "the host has no ",
                              VT_SVC_HTTP);
    }
    *out = st;
    return VT_OK;
}

/* Where a plugin has a process to itself no file can be read later on; OpenSSL
 * and the C library's calendar look for theirs when they are needed first:
 * here. */
static vt_status timestamp_self_test(const struct vt_host *host,
                                     struct vt_err *err)
{
    char why[TOKEN_WHY_MAX];

    (void)host;
    return timestamp_knows(why)
               ? VT_OK
               : fail(err, VT_E_INTERNAL, "OpenSSL and time stamps: ", why);
}

/* ---- descriptor ---------------------------------------------------------- */

static const struct vt_settlement timestamp_table = {
    .size = VT_UPTO(struct vt_settlement, cost),
    .finality_depth = 1,
    .retry_after_ns = RETRY_NS,
    .create = timestamp_create,
    .destroy = timestamp_destroy,
    .submit = timestamp_submit,
    .poll = timestamp_poll,
    .check_proof = timestamp_check,
    .cost = timestamp_cost,
};
static const struct vt_adapter timestamp_adapter = {
    .size = VT_UPTO(struct vt_adapter, audit), .anchors = &timestamp_table};
static const struct vt_iface timestamp_ifaces[] = {
    {VT_IF_ADAPTER, &timestamp_adapter}};
static const struct vt_need timestamp_needs[] = {
    {VT_SVC_HTTP, VT_UPTO(struct vt_svc_net, ask), 0}};

VT_PLUGIN_DEFINE(timestamp) = {
    .magic = VT_PLUGIN_MAGIC,
    .size = VT_UPTO(struct vt_plugin, self_test),
    .abi_major = VT_ABI_MAJOR,
    .abi_minor = 1,
    .protocol = 1,
    .id = "org.vtchain.timestamp",
    .name = "timestamp",
    .version = "0.4.0",
    .vendor = "VTChain",
    .license = "Apache-2.0",
    .url = "https://vtchain.org",
    .build = "",
    .ifaces = VT_TAB(timestamp_ifaces),
    .needs = VT_TAB(timestamp_needs),
    .keys = VT_TAB(timestamp_keys),
    .self_test = timestamp_self_test,
};
