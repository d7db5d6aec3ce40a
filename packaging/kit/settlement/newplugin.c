/* SPDX-License-Identifier: Apache-2.0
 *
 * newplugin.c - a settlement adapter for the toy ledger in ledger.py, which
 * describes its requests. It has two halves; delete one that you do not need.
 *
 *   anchors  submit -> POST -> receipt -> poll -> check_proof, on any node
 *   custody  address -> scan (deposit); quote -> sign -> send -> scan (paid)
 */
#include <vt/adapter.h>
#include <vt/plugin.h>

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define RECEIPT_MAX 4096u
#define DIGITS 64u
#define RETRY_NS UINT64_C(1000000000)

enum { KEY_URL };
static const struct vt_key keys[] = {
    {"url", VT_T_STRING, VT_KF_REQUIRED, NULL, "1..180",
     "URL of the ledger; its host must be in `hosts`.", "0.1"},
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

/* ---- anchors ------------------------------------------------------------- */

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
        host, VT_SVC_HTTP, VT_UPTO(struct vt_svc_net, ask));
    struct vt_st *st = (struct vt_st *)calloc(1, sizeof *st);

    *out = NULL;
    if (st == NULL) {
        return fail(err, VT_E_NOMEM, "no memory for an adapter");
    }
    if (net == NULL || url.len >= sizeof st->url) {
        free(st);
        return net == NULL
                   ? fail(err, VT_E_UNSUPPORTED, "the host has no " VT_SVC_HTTP)
                   : fail(err, VT_E_INVALID, "url: too long");
    }
    memcpy(st->url, url.ptr, url.len);
    st->host = host;
    st->net = net;
    *out = st;
    return VT_OK;
}

/* ---- custody: requests and answers --------------------------------------- */

#define DECIMALS 8u
#define ANSWER_MAX 16384u
#define TEXT_SIZE 4096u /* enough for a vault's keys and their signatures */
#define HEX_SIZE (DIGITS + 1)

/* It keeps nothing between calls, so a crash loses nothing. */
struct vt_ad {
    const struct vt_host *host;
    const struct vt_svc_net *net;
    const struct vt_svc_crypto *crypto;
    char url[256], network[HEX_SIZE], key[HEX_SIZE];
    char answer[ANSWER_MAX + 1];
    size_t answer_len;
    const char *next; /* the unread part of the answer; NULL if malformed */
};

/* The limits of vt/adapter.h keep every text below TEXT_SIZE. */
__attribute__((format(printf, 2, 3))) static void append(char text[TEXT_SIZE],
                                                         const char *format,
                                                         ...)
{
    const size_t len = strlen(text);
    va_list args;

    va_start(args, format);
    (void)vsnprintf(text + len, TEXT_SIZE - len, format, args);
    va_end(args);
}

static void hash(const struct vt_ad *ad, const void *bytes, size_t len,
                 char out[HEX_SIZE])
{
    const struct vt_view part = {(const uint8_t *)bytes, len};
    uint8_t digest[VT_HASH_LEN];

    (void)ad->crypto->hash(ad->host, "toy", &part, 1, digest);
    put_hex(digest, out);
}

/* Keys, signatures, addresses and ids all have this form. */
static int is_hex(const void *text, size_t len)
{
    size_t i = 0;

    while (i < len && memchr("0123456789abcdef", ((const char *)text)[i], 16)) {
        i++;
    }
    return len == DIGITS && i == len;
}

static vt_status take_answer(struct vt_sink *sink, const void *bytes,
                             size_t len)
{
    struct vt_ad *ad = (struct vt_ad *)sink->ctx;

    if (len > ANSWER_MAX - ad->answer_len) {
        return VT_E_LIMIT;
    }
    if (len > 0) {
        memcpy(ad->answer + ad->answer_len, bytes, len);
    }
    ad->answer_len += len;
    return VT_OK;
}

static vt_status post(struct vt_ad *ad, const char *words, struct vt_err *err)
{
    struct vt_sink sink = {VT_UPTO(struct vt_sink, write), 0, ad, take_answer};
    char body[TEXT_SIZE] = "";
    struct vt_net_request request = {VT_UPTO(struct vt_net_request, body),
                                     ANSWER_MAX,
                                     ad->url,
                                     "text/plain",
                                     {(const uint8_t *)body, 0}};
    uint32_t code = 0;
    vt_status status;

    append(body, "%s %s", ad->network, words);
    request.body.len = strlen(body);
    ad->answer_len = 0;
    status = ad->net->ask(ad->host, &request, &code, &sink, err);
    if (status != VT_OK) {
        return status == VT_E_LIMIT ? VT_E_IO : status;
    }
    ad->answer[ad->answer_len] = '\0';
    ad->next = strncmp(ad->answer, "ok ", 3) == 0 ? ad->answer + 3 : NULL;
    switch (code) {
    case 200:
        return VT_OK;
    case 403:
        return fail(err, VT_E_STATE, "too few signatures are valid");
    case 409:
        return fail(err, VT_E_DENIED, "the ledger is on another network");
    default:
        return fail(err, VT_E_IO, "the ledger refused the request");
    }
}

static void read_hex(struct vt_ad *ad, char out[HEX_SIZE])
{
    const int is_good = ad->next != NULL &&
                        is_hex(ad->next, strcspn(ad->next, " ")) &&
                        ad->next[DIGITS] == ' ';

    (void)snprintf(out, HEX_SIZE, "%.64s", is_good ? ad->next : "");
    ad->next = is_good ? ad->next + DIGITS + 1 : NULL;
}

static uint64_t read_number(struct vt_ad *ad)
{
    const char *at = ad->next == NULL ? "" : ad->next;
    const size_t len = strspn(at, "0123456789");

    ad->next = len > 0 && len < 20 && at[len] == ' ' ? at + len + 1 : NULL;
    return strtoull(at, NULL, 10);
}

/* The last word shows that the answer was not cut short. */
static vt_status read_end(const struct vt_ad *ad, struct vt_err *err)
{
    return ad->next != NULL && strcmp(ad->next, "end") == 0
               ? VT_OK
               : fail(err, VT_E_IO, "the ledger's answer is malformed");
}

static void put_amount(uint64_t amount, uint8_t out_be[32])
{
    for (int i = 31; i >= 0; i--, amount >>= 8) {
        out_be[i] = (uint8_t)amount;
    }
}

/* ---- custody: deposits --------------------------------------------------- */

/* A vault is the text "FIRST_SLOT,THRESHOLD,KEY,...", and its address is the
 * hash of that text. */
static vt_status name_vault(const struct vt_ad *ad,
                            const struct vt_ad_vault *vault,
                            char text[TEXT_SIZE], char address[HEX_SIZE],
                            struct vt_err *err)
{
    if (vault->threshold == 0 || vault->threshold > vault->keys.count) {
        return fail(err, VT_E_INVALID, "the vault's threshold is impossible");
    }
    text[0] = '\0';
    append(text, "%" PRIu32 ",%" PRIu32, vault->first_slot, vault->threshold);
    for (uint32_t i = 0; i < vault->keys.count; i++) {
        const struct vt_view *key = VT_AT(struct vt_view, vault->keys, i);

        if (!is_hex(key->ptr, key->len)) {
            return fail(err, VT_E_INVALID, "a key of the vault is malformed");
        }
        append(text, ",%.64s", (const char *)key->ptr);
    }
    hash(ad, text, strlen(text), address);
    return VT_OK;
}

static vt_status custody_tip(struct vt_ad *ad, uint64_t *height,
                             struct vt_err *err)
{
    const vt_status status = post(ad, "tip", err);

    *height = status == VT_OK ? read_number(ad) : 0;
    return status == VT_OK ? read_end(ad, err) : status;
}

static vt_status custody_address(struct vt_ad *ad,
                                 const struct vt_ad_vault *vault, uint32_t slot,
                                 struct vt_ad_address *out, struct vt_err *err)
{
    char text[TEXT_SIZE];

    (void)snprintf(out->memo, sizeof out->memo, "%" PRIu32, slot);
    return name_vault(ad, vault, text, out->address, err);
}

struct transfer {
    char id[HEX_SIZE], from[HEX_SIZE], to[HEX_SIZE];
    uint64_t memo, number, amount;
};

/* Leaves event->kind 0 if the transfer is nothing to this vault. */
static void make_event(const struct transfer *transfer,
                       const struct vt_ad_vault *vault, const char *address,
                       struct vt_ad_event *event)
{
    memset(event, 0, sizeof *event);
    event->size = VT_UPTO(struct vt_ad_event, id);
    event->token = "";
    event->reference = transfer->id;
    if (strcmp(transfer->from, address) == 0) {
        event->kind = VT_AD_PAID;
        event->number = transfer->number;
    } else if (strcmp(transfer->to, address) == 0 &&
               transfer->memo > vault->first_slot &&
               transfer->memo - vault->first_slot < vault->slot_count) {
        event->kind = VT_AD_DEPOSIT;
        event->slot = (uint32_t)transfer->memo;
        event->id.ptr = (const uint8_t *)transfer->id;
        event->id.len = DIGITS;
        put_amount(transfer->amount, event->amount_be);
    }
}

/* Reads the answer's next transfer, and passes on its events. */
static vt_status scan_transfer(struct vt_ad *ad, struct vt_tab vaults,
                               vt_status (*put)(void *ctx,
                                                const struct vt_ad_event *e),
                               void *ctx, struct vt_err *err)
{
    struct transfer transfer;
    vt_status status = VT_OK;

    read_hex(ad, transfer.id);
    read_hex(ad, transfer.from);
    read_hex(ad, transfer.to);
    transfer.memo = read_number(ad);
    transfer.number = read_number(ad);
    transfer.amount = read_number(ad);
    for (uint32_t i = 0; i < vaults.count && status == VT_OK && ad->next; i++) {
        const struct vt_ad_vault *vault = VT_AT(struct vt_ad_vault, vaults, i);
        char text[TEXT_SIZE];
        char address[HEX_SIZE];
        struct vt_ad_event event;

        status = name_vault(ad, vault, text, address, err);
        if (status == VT_OK) {
            make_event(&transfer, vault, address, &event);
            status = event.kind == 0 ? VT_OK : put(ctx, &event);
        }
    }
    return status;
}

/* It reads one block with one request, so it cannot mix two histories. */
static vt_status custody_scan(struct vt_ad *ad, const struct vt_ad_scan *scan,
                              vt_status (*put)(void *ctx,
                                               const struct vt_ad_event *e),
                              void *ctx, struct vt_ad_scanned *out,
                              struct vt_err *err)
{
    static const uint8_t unknown[32] = {0};
    char words[TEXT_SIZE] = "";
    char id[HEX_SIZE], parent[HEX_SIZE], expected[HEX_SIZE];
    vt_status status;

    append(words, "block %" PRIu64, scan->height + 1);
    status = post(ad, words, err);
    if (status != VT_OK) {
        return status;
    }
    read_hex(ad, id);
    read_hex(ad, parent);
    put_hex(scan->block, expected);
    out->is_reorganised = memcmp(scan->block, unknown, sizeof unknown) != 0 &&
                          strcmp(parent, expected) != 0;
    if (out->is_reorganised && ad->next != NULL) {
        return VT_OK;
    }
    while (status == VT_OK && ad->next != NULL && strlen(ad->next) > DIGITS) {
        status = scan_transfer(ad, scan->vaults, put, ctx, err);
    }
    out->height = scan->height + 1;
    for (size_t i = 0; i < VT_HASH_LEN && id[0] != '\0'; i++) {
        const char pair[3] = {id[2 * i], id[2 * i + 1], '\0'};

        out->block[i] = (uint8_t)strtoul(pair, NULL, 16);
    }
    return status == VT_OK ? read_end(ad, err) : status;
}

static vt_status custody_audit(struct vt_ad *ad,
                               const struct vt_ad_audit *audit,
                               uint8_t found_be[32], struct vt_err *err)
{
    char words[TEXT_SIZE] = "";
    char text[TEXT_SIZE];
    char address[HEX_SIZE];
    vt_status status =
        audit->token[0] != '\0' || audit->decimals != DECIMALS
            ? fail(err, VT_E_INVALID, "the ledger has one coin, of 8 decimals")
            : name_vault(ad, audit->vault, text, address, err);

    if (status == VT_OK) {
        append(words, "balance %s", address);
        status = post(ad, words, err);
    }
    put_amount(status == VT_OK ? read_number(ad) : 0, found_be);
    return status == VT_OK ? read_end(ad, err) : status;
}

/* ---- custody: payouts ---------------------------------------------------- */

/* Writes what operators sign: "VAULT NUMBER TO AMOUNT". The ledger pays each
 * number of a vault once, so sending it again does no harm. */
static vt_status name_payout(const struct vt_ad *ad,
                             const struct vt_ad_payout *payout,
                             char text[TEXT_SIZE], struct vt_err *err)
{
    char from[HEX_SIZE], swept[HEX_SIZE] = "";
    const char *to = payout->to_vault == NULL ? payout->address : swept;
    uint64_t amount = 0;
    vt_status status = payout->to_vault == NULL
                           ? VT_OK
                           : name_vault(ad, payout->to_vault, text, swept, err);

    for (size_t i = 0; i < sizeof payout->amount_be; i++) {
        if (amount >> 55 != 0) {
            return fail(err, VT_E_INVALID, "the amount is too large");
        }
        amount = amount << 8 | payout->amount_be[i];
    }
    if (payout->token[0] != '\0' || !is_hex(to, strlen(to))) {
        return fail(err, VT_E_INVALID, "the token or recipient is unknown");
    }
    if (status == VT_OK) {
        status = name_vault(ad, payout->vault, text, from, err);
    }
    if (status == VT_OK) {
        append(text, " %" PRIu64 " %s %" PRIu64, payout->number, to, amount);
    }
    return status;
}

/* The toy charges no fee. A real adapter asks its node for the current rate. */
static vt_status custody_quote(struct vt_ad *ad,
                               const struct vt_ad_payout *payout,
                               uint64_t *rate, struct vt_err *err)
{
    char text[TEXT_SIZE];

    *rate = payout->rate > 0 ? payout->rate : 1;
    return name_payout(ad, payout, text, err);
}

/* Anybody who knows the public key can forge this signature. Replace it, and
 * the key in custody_open, with those of your ledger. */
static vt_status custody_sign(struct vt_ad *ad,
                              const struct vt_ad_payout *payout,
                              struct vt_sink *signature, struct vt_err *err)
{
    char text[TEXT_SIZE];
    char digits[HEX_SIZE];
    const vt_status status = name_payout(ad, payout, text, err);

    if (status != VT_OK) {
        return status;
    }
    append(text, " %s %s", ad->network, ad->key);
    hash(ad, text, strlen(text), digits);
    return signature->write(signature, digits, DIGITS);
}

static vt_status custody_send(struct vt_ad *ad,
                              const struct vt_ad_payout *payout,
                              struct vt_tab signatures, struct vt_err *err)
{
    char words[TEXT_SIZE] = "";
    char text[TEXT_SIZE];
    vt_status status = name_payout(ad, payout, text, err);

    if (status != VT_OK) {
        return status;
    }
    append(words, "pay %s", text);
    for (uint32_t i = 0; i < signatures.count; i++) {
        const struct vt_view *s = VT_AT(struct vt_view, signatures, i);

        append(words, " %.64s",
               is_hex(s->ptr, s->len) ? (const char *)s->ptr : "-");
    }
    status = post(ad, words, err);
    return status == VT_OK ? read_end(ad, err) : status;
}

static vt_status custody_public_key(struct vt_ad *ad, struct vt_sink *key,
                                    struct vt_err *err)
{
    (void)err;
    return key->write(key, ad->key, DIGITS);
}

static void custody_close(struct vt_ad *ad)
{
    free(ad);
}

static vt_status custody_open(const struct vt_host *host,
                              const struct vt_cfg *cfg,
                              const struct vt_ad_args *args, struct vt_ad **out,
                              struct vt_err *err)
{
    const struct vt_view url = cfg->bytes(cfg, KEY_URL);
    struct vt_ad *ad = (struct vt_ad *)calloc(1, sizeof *ad);

    *out = NULL;
    if (ad == NULL) {
        return fail(err, VT_E_NOMEM, "no memory for an adapter");
    }
    ad->host = host;
    ad->net = (const struct vt_svc_net *)host->service(
        host, VT_SVC_HTTP, VT_UPTO(struct vt_svc_net, ask));
    ad->crypto = (const struct vt_svc_crypto *)host->service(
        host, VT_SVC_CRYPTO, VT_UPTO(struct vt_svc_crypto, hash));
    if (ad->net == NULL || ad->crypto == NULL) {
        free(ad);
        return fail(err, VT_E_UNSUPPORTED,
                    "the host lacks " VT_SVC_HTTP " or " VT_SVC_CRYPTO);
    }
    (void)snprintf(ad->url, sizeof ad->url, "%.*s", (int)url.len,
                   (const char *)url.ptr);
    (void)snprintf(ad->network, sizeof ad->network, "%s", args->network);
    hash(ad, args->secret, sizeof args->secret, ad->key);
    *out = ad;
    return VT_OK;
}

/* ---- descriptor ---------------------------------------------------------- */

static const struct vt_settlement anchors = {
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
static const struct vt_adapter table = {
    .size = VT_UPTO(struct vt_adapter, audit),
    .flags = 0,
    .anchors = &anchors,
    .open = custody_open,
    .close = custody_close,
    .public_key = custody_public_key,
    .deploy = NULL, /* the keys alone make a vault */
    .tip = custody_tip,
    .address = custody_address,
    .scan = custody_scan,
    .quote = custody_quote,
    .sign = custody_sign,
    .send = custody_send,
    .audit = custody_audit,
};
static const struct vt_iface ifaces[] = {{VT_IF_ADAPTER, &table}};
static const struct vt_need needs[] = {
    {VT_SVC_HTTP, VT_UPTO(struct vt_svc_net, ask), 0},
    {VT_SVC_CRYPTO, VT_UPTO(struct vt_svc_crypto, hash), 0}};

VT_PLUGIN_DEFINE(newplugin) = {
    .magic = VT_PLUGIN_MAGIC,
    .size = VT_UPTO(struct vt_plugin, self_test),
    .abi_major = VT_ABI_MAJOR,
    .abi_minor = 1,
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
