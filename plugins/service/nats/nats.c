/* SPDX-License-Identifier: Apache-2.0
 *
 * nats.c - events into a bounded queue, and a thread that sends them batch by
 * batch until the server has them; README.md says what readers get.
 */
#include "sender.h"

#include <vt/vt.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define BATCH_MAX 512u /* messages */
#define IDLE_MS 60000U
#define RETRY_MS 1000U
#define REFUSED_RETRY_MAX_MS 16000U

struct vt_sv {
    struct sv_worker worker;
    struct nats_sender *sender;
    uint32_t metric_refusals;
    size_t queue_bytes;
    _Atomic size_t waiting_bytes; /* those being sent, too */
};

enum {
    URL,
    SUBJECT,
    STREAM,
    CREDENTIALS,
    CA,
    CERTIFICATE,
    KEY,
    QUEUE,
    TIMEOUT,
    REPLICAS
};
static const struct vt_key nats_keys[] = {
    {"url", VT_T_STRING, 0, "nats://127.0.0.1:4222", "1..500",
     "Server URLs, comma-separated.", "0.1"},
    {"subject", VT_T_STRING, 0, "vtchain", "1..40",
     "Subject prefix: SUBJECT.CHAIN.EVENT.", "0.1"},
    {"stream", VT_T_STRING, 0, "VTCHAIN", "1..60",
     "JetStream stream that stores the events, created if missing.", "0.1"},
    {"credentials", VT_T_PATH, 0, "", NULL,
     "File of the user's JWT and key; empty for none.", "0.1"},
    {"ca", VT_T_PATH, 0, "", NULL,
     "Certificate authorities of the servers; empty: no TLS.", "0.1"},
    {"certificate", VT_T_PATH, 0, "", NULL,
     "This node's certificate for the servers; empty for none.", "0.1"},
    {"certificate_key", VT_T_PATH, 0, "", NULL, "Private key of certificate.",
     "0.1"},
    {"queue", VT_T_BYTES, 0, "4MiB", "64KiB..1GiB",
     "Memory for queued events; further ones are read from the chain later.",
     "0.1"},
    {"timeout", VT_T_DURATION_NS, 0, "5s", "100ms..1m",
     "Wait for the server's answer.", "0.1"},
    {"replicas", VT_T_UINT, 0, "3", "1..5",
     "Servers of a cluster that should store the stream; it is never lowered.",
     "0.4"},
};

/* ---- the thread ---------------------------------------------------------- */

/* The oldest events as a list; NULL if none came for a while. */
static struct sv_event *next_batch(struct vt_sv *sv)
{
    struct sv_event *batch = NULL;
    struct sv_event **end = &batch;

    for (unsigned i = 0; i < BATCH_MAX; i++) {
        *end = sv_worker_next(&sv->worker, i == 0 ? IDLE_MS : 0);
        if (*end == NULL) {
            break;
        }
        end = &(*end)->next;
    }
    *end = NULL;
    return batch;
}

static void fail_and_wait(struct vt_sv *sv, enum nats_outcome outcome,
                          const struct sv_event *first, const char *why)
{
    char text[SV_MESSAGE_SIZE];

    if (outcome == NATS_REFUSED) {
        (void)snprintf(text, sizeof text, "delivery stops at %s/%s/%s: %s",
                       first->chain, first->name, first->id, why);
        sv_worker_add(&sv->worker, sv->metric_refusals, 1);
    } else {
        (void)snprintf(text, sizeof text, "no server takes events: %s", why);
    }
    sv_worker_fail(&sv->worker, text);
    sv_worker_back_off(&sv->worker, RETRY_MS,
                       outcome == NATS_REFUSED ? REFUSED_RETRY_MAX_MS
                                               : RETRY_MS);
}

/* Tries until all is delivered or the service stops. After a refusal the
 * events go one at a time. That finds the refused one, and subscribers do not
 * get the others again with every attempt. */
static void send_batch(struct vt_sv *sv, const struct sv_event *first)
{
    int is_one_by_one = 0;

    while (first != NULL && !sv_worker_is_stopping(&sv->worker)) {
        const struct sv_event *end = is_one_by_one ? first->next : NULL;
        const char *why = "";
        const enum nats_outcome outcome =
            nats_sender_send(sv->sender, first, end, &why);

        if (outcome == NATS_DELIVERED) {
            while (first->next != end) {
                first = first->next;
            }
            sv->worker.feed->taken(sv->worker.feed, first->number);
            sv_worker_succeed(&sv->worker);
            first = end;
        } else if (outcome == NATS_REFUSED && first->next != end) {
            is_one_by_one = 1;
        } else {
            fail_and_wait(sv, outcome, first, why);
        }
    }
}

static void *run(void *ctx)
{
    struct vt_sv *sv = ctx;

    while (!sv_worker_is_stopping(&sv->worker)) {
        struct sv_event *batch = next_batch(sv);

        send_batch(sv, batch);
        while (batch != NULL) {
            struct sv_event *next = batch->next;

            sv->waiting_bytes -= batch->len;
            free(batch);
            batch = next;
        }
    }
    return NULL;
}

/* ---- events -------------------------------------------------------------- */

static vt_status nats_put(struct vt_sv *sv, const struct vt_sv_event *event)
{
    const size_t len = event->data.len;
    const size_t waiting = atomic_fetch_add(&sv->waiting_bytes, len);
    /* one that is larger than the queue goes alone */
    const vt_status status = waiting > 0 && waiting + len > sv->queue_bytes
                                 ? VT_E_LIMIT
                                 : sv_worker_put(&sv->worker, event);

    if (status != VT_OK) {
        sv->waiting_bytes -= len;
    }
    return status;
}

/* ---- life ---------------------------------------------------------------- */

static void text_of(const struct vt_cfg *cfg, uint32_t key, char *out,
                    size_t size)
{
    struct vt_view text = cfg->bytes(cfg, key);
    size_t len = text.len < size - 1 ? text.len : size - 1;

    if (len > 0) {
        memcpy(out, text.ptr, len);
    }
    out[len] = '\0';
}

static void read_where(const struct vt_cfg *cfg, struct nats_where *where)
{
    text_of(cfg, URL, where->url, sizeof where->url);
    text_of(cfg, SUBJECT, where->subject, sizeof where->subject);
    text_of(cfg, STREAM, where->stream, sizeof where->stream);
    text_of(cfg, CREDENTIALS, where->credentials, sizeof where->credentials);
    text_of(cfg, CA, where->ca, sizeof where->ca);
    text_of(cfg, CERTIFICATE, where->certificate, sizeof where->certificate);
    text_of(cfg, KEY, where->key, sizeof where->key);
    where->replicas = (uint32_t)cfg->u64(cfg, REPLICAS);
    where->wait_ms = cfg->u64(cfg, TIMEOUT) / 1000000;
}

static vt_status nats_create(const struct vt_host *host,
                             const struct vt_cfg *cfg,
                             const struct vt_sv_feed *feed, struct vt_sv **out,
                             struct vt_err *err)
{
    struct nats_where where = {.url = ""};
    struct vt_sv *sv = calloc(1, sizeof *sv);

    read_where(cfg, &where);
    if (strpbrk(where.subject, " *>\t") != NULL) {
        free(sv);
        return sv_error(err, VT_E_INVALID,
                        "subject: words with dots between, without * and >");
    }
    if (strpbrk(where.stream, " .*>\t") != NULL) {
        free(sv);
        return sv_error(err, VT_E_INVALID,
                        "stream: give a name without spaces, dots, * and >");
    }
    if (sv != NULL) {
        sv->sender = nats_sender_new(&where);
    }
    if (sv == NULL || sv->sender == NULL) {
        free(sv);
        return sv_error(err, VT_E_NOMEM, "no memory for a queue");
    }
    sv->queue_bytes = (size_t)cfg->u64(cfg, QUEUE);
    sv_worker_init(&sv->worker, host, feed);
    sv->metric_refusals = sv_worker_counter(
        &sv->worker, "refusals", "Failed attempts that the server refused.");
    if (sv_worker_start(&sv->worker, run, sv, err) != VT_OK) {
        nats_sender_free(sv->sender);
        free(sv);
        return VT_E_NOMEM;
    }
    *out = sv;
    return VT_OK;
}

static void nats_destroy(struct vt_sv *sv)
{
    if (sv == NULL) {
        return;
    }
    sv_worker_stop(&sv->worker);
    nats_sender_free(sv->sender);
    free(sv);
}

/* ---- the descriptor ------------------------------------------------------ */

static const struct vt_service nats_base = {
    .size = VT_UPTO(struct vt_service, put),
    .create = nats_create,
    .destroy = nats_destroy,
    .put = nats_put,
};

static const struct vt_extension nats_table = {
    .size = VT_UPTO(struct vt_extension, cancel), .base = &nats_base};
static const struct vt_iface nats_ifaces[] = {{VT_IF_EXTENSION, &nats_table}};
static const struct vt_need nats_needs[] = {SV_WORKER_NEEDS};

VT_PLUGIN_DEFINE(nats) = {
    SV_DESCRIPTOR("nats"),
    .ifaces = VT_TAB(nats_ifaces),
    .needs = VT_TAB(nats_needs),
    .keys = VT_TAB(nats_keys),
};
