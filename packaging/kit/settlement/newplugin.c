/* SPDX-License-Identifier: Apache-2.0
 *
 * newplugin.c - settlement: has the ids of a chain's blocks kept by a ledger
 * that is asked over HTTP. It gets an id as 64 hexadecimal digits by POST, and
 * answers with a receipt, a text that holds them.
 *
 *   submit -> POST -> receipt -> poll -> check_proof, on whatever node
 */
#include <vt/plugin.h>
#include <vt/settlement.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define RECEIPT_MAX 4096u
#define DIGITS 64u
#define RETRY_NS UINT64_C(1000000000)

enum { KEY_URL };
static const struct vt_key keys[] = {
    {"url", VT_T_STRING, VT_KF_REQUIRED, NULL, "1..180",
     "URL that takes block ids; its host must be in `hosts`.", "0.1"},
};

/* The last receipt is enough: the node asks for one block after the other, and
 * again for what it has not seen. */
struct vt_st {
    const struct vt_host *host;
    const struct vt_svc_net *net;
    char url[256];
    uint64_t count; /* of receipts so far */
    uint8_t idem[VT_HASH_LEN];
    uint8_t receipt[RECEIPT_MAX];
    size_t receipt_len;
    uint8_t answer[RECEIPT_MAX]; /* of the request under way */
    size_t answer_len;
};

static vt_status fail(struct vt_err *err, vt_status status, const char *why)
{
    err->code = status;
    (void)snprintf(err->text, sizeof err->text, "%s", why);
    return status;
}

static void put_hex(const uint8_t idem[VT_HASH_LEN], char out[DIGITS + 1])
{
    for (size_t i = 0; i < VT_HASH_LEN; i++) {
        (void)snprintf(out + 2 * i, 3, "%02x", idem[i]);
    }
}

/* Anybody can write such a receipt: a ledger that is worth something signs it,
 * and this is where the signature is checked. */
static int is_receipt(const uint8_t idem[VT_HASH_LEN], const uint8_t *bytes,
                      size_t len)
{
    char digits[DIGITS + 1];

    put_hex(idem, digits);
    for (size_t i = 0; i + DIGITS <= len; i++) {
        if (memcmp(bytes + i, digits, DIGITS) == 0) {
            return 1;
        }
    }
    return 0;
}

/* ---- the ledger ---------------------------------------------------------- */

static vt_status take(struct vt_sink *sink, const void *bytes, size_t len)
{
    struct vt_st *st = (struct vt_st *)sink->ctx;

    if (len > sizeof st->answer - st->answer_len) {
        return VT_E_LIMIT;
    }
    memcpy(st->answer + st->answer_len, bytes, len);
    st->answer_len += len;
    return VT_OK;
}

static vt_status settlement_submit(struct vt_st *st,
                                   const struct vt_st_request *request,
                                   struct vt_err *err)
{
    struct vt_sink sink = {VT_UPTO(struct vt_sink, write), 0, st, take};
    struct vt_net_request ask = {VT_UPTO(struct vt_net_request, body),
                                 RECEIPT_MAX,
                                 st->url,
                                 "text/plain",
                                 {NULL, 0}};
    char digits[DIGITS + 1];
    uint32_t http_status = 0;
    vt_status status;

    if (request->kind != VT_ST_ANCHOR) {
        return fail(err, VT_E_UNSUPPORTED, "the ledger keeps blocks only");
    }
    put_hex(request->idem, digits);
    ask.body.ptr = (const uint8_t *)digits;
    ask.body.len = DIGITS;
    st->answer_len = 0;
    status = st->net->ask(st->host, &ask, &http_status, &sink, err);
    if (status == VT_OK && http_status != 200) {
        status = fail(err, VT_E_IO, "the ledger does not take it now");
    }
    if (status == VT_OK &&
        !is_receipt(request->idem, st->answer, st->answer_len)) {
        status = fail(err, VT_E_IO, "the ledger's answer is no receipt");
    }
    if (status == VT_OK) {
        memcpy(st->idem, request->idem, sizeof st->idem);
        memcpy(st->receipt, st->answer, st->answer_len);
        st->receipt_len = st->answer_len;
        st->count++;
    }
    return status;
}

/* Of this ledger a receipt is for good. One whose blocks can be replaced says
 * is_final when enough others are on top. */
static vt_status settlement_poll(
    struct vt_st *st, uint64_t since, uint64_t *next,
    vt_status (*put)(void *ctx, const struct vt_st_note *n), void *ctx)
{
    static const char ref[] = "receipt";
    struct vt_st_note note;
    vt_status status = VT_OK;

    if (st->count > since) {
        memset(&note, 0, sizeof note);
        note.size = VT_UPTO(struct vt_st_note, proof);
        note.kind = VT_ST_ANCHOR;
        note.depth = 1;
        note.is_final = 1;
        memcpy(note.idem, st->idem, sizeof note.idem);
        note.ref.ptr = (const uint8_t *)ref;
        note.ref.len = sizeof ref - 1;
        note.proof.ptr = st->receipt;
        note.proof.len = st->receipt_len;
        status = put(ctx, &note);
    }
    if (status == VT_OK) {
        *next = st->count;
    }
    return status;
}

/* The same answer on every node. */
static vt_status settlement_check(const struct vt_host *host,
                                  const struct vt_cfg *cfg,
                                  const struct vt_st_note *note,
                                  uint32_t *verdict, struct vt_err *err)
{
    (void)host;
    (void)cfg;
    (void)err;
    *verdict = is_receipt(note->idem, note->proof.ptr, note->proof.len)
                   ? VT_GOOD
                   : VT_BAD;
    return VT_OK;
}

static vt_status settlement_cost(struct vt_st *st,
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

static void settlement_destroy(struct vt_st *st)
{
    free(st);
}

static vt_status settlement_create(const struct vt_host *host,
                                   const struct vt_cfg *cfg, struct vt_st **out,
                                   struct vt_err *err)
{
    const struct vt_view url = cfg->bytes(cfg, KEY_URL);
    const struct vt_svc_net *net = (const struct vt_svc_net *)host->service(
        host, VT_SVC_NET, VT_UPTO(struct vt_svc_net, ask));
    struct vt_st *st = (struct vt_st *)calloc(1, sizeof *st);

    *out = NULL;
    if (st == NULL) {
        return fail(err, VT_E_NOMEM, "no memory for an adapter");
    }
    if (net == NULL || url.len >= sizeof st->url) {
        free(st);
        return net == NULL
                   ? fail(err, VT_E_UNSUPPORTED, "the host has no " VT_SVC_NET)
                   : fail(err, VT_E_INVALID, "url: too long");
    }
    memcpy(st->url, url.ptr, url.len);
    st->host = host;
    st->net = net;
    *out = st;
    return VT_OK;
}

/* ---- descriptor ---------------------------------------------------------- */

static const struct vt_settlement table = {
    .size = VT_UPTO(struct vt_settlement, cost),
    .flags = 0,
    .decimals = 0,
    .finality_depth = 1,
    .retry_after_ns = RETRY_NS,
    .create = settlement_create,
    .destroy = settlement_destroy,
    .submit = settlement_submit,
    .poll = settlement_poll,
    .check_proof = settlement_check,
    .cost = settlement_cost,
};
static const struct vt_iface ifaces[] = {{VT_IF_SETTLEMENT, &table}};
static const struct vt_need needs[] = {
    {VT_SVC_NET, VT_UPTO(struct vt_svc_net, ask), 0}};

VT_PLUGIN_DEFINE(newplugin) = {
    .magic = VT_PLUGIN_MAGIC,
    .size = VT_UPTO(struct vt_plugin, self_test),
    .abi_major = VT_ABI_MAJOR,
    .abi_minor = 0,
    .flags = 0,
    .protocol = 1, /* raise it when proofs change */
    .id = "com.example.newplugin",
    .name = "newplugin",
    .version = "0.1",
    .vendor = "Example Vendor",
    .license = "LicenseRef-newplugin",
    .url = "https://example.com/newplugin",
    .build = "",
    .ifaces = VT_TAB(ifaces),
    .needs = VT_TAB(needs),
    .keys = VT_TAB(keys),
};
