/* SPDX-License-Identifier: Apache-2.0
 *
 * nats.c - events into a bounded queue, and a thread that sends them batch by
 * batch until the server has them; README.md says what readers get.
 */
#include "sender.h"

#include <vt/vt.h>

#include <errno.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#define BATCH_MAX 512u /* messages */
#define RETRY_SECONDS 1

struct vt_sv {
    const struct vt_host *host;
    const struct vt_svc_log *log;
    const struct vt_sv_feed *feed;
    struct nats_sender *sender;
    char subject[64];
    uint64_t queue_bytes;
    pthread_t thread;
    pthread_mutex_t lock; /* of all below */
    pthread_cond_t wake;
    struct nats_message *first, **end;
    uint64_t waiting_bytes; /* those being sent, too */
    int is_stopping;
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
    TIMEOUT
};
static const struct vt_key nats_keys[] = {
    {"url", VT_T_STRING, 0, "nats://127.0.0.1:4222", "1..500",
     "Server URLs, comma-separated.", "0.1"},
    {"subject", VT_T_STRING, 0, "vtchain", "1..40",
     "Subject prefix: SUBJECT.CHAIN.EVENT.", "0.1"},
    {"stream", VT_T_STRING, 0, "", "0..60",
     "JetStream stream that stores the events, created if missing; if empty, "
     "only current subscribers get them.",
     "0.1"},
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
};

static void say(const struct vt_sv *sv, uint32_t level, const char *text)
{
    if (sv->log != NULL) {
        sv->log->put(sv->host, level, text, strlen(text));
    }
}

/* ---- the thread ---------------------------------------------------------- */

static void free_all(struct nats_message *m)
{
    while (m != NULL) {
        struct nats_message *next = m->next;

        free(m);
        m = next;
    }
}

/* The oldest ones, cut off the queue; NULL when it is over. */
static struct nats_message *next_batch(struct vt_sv *sv)
{
    struct nats_message *batch;
    struct nats_message **cut = &sv->first;

    (void)pthread_mutex_lock(&sv->lock);
    while (sv->first == NULL && !sv->is_stopping) {
        (void)pthread_cond_wait(&sv->wake, &sv->lock);
    }
    batch = sv->is_stopping ? NULL : sv->first;
    for (unsigned i = 0; i < BATCH_MAX && batch != NULL && *cut != NULL; i++) {
        cut = &(*cut)->next;
    }
    if (batch != NULL) {
        struct nats_message *rest = *cut;

        *cut = NULL;
        sv->first = rest;
        sv->end = rest == NULL ? &sv->first : sv->end;
    }
    (void)pthread_mutex_unlock(&sv->lock);
    return batch;
}

/* Returns 1 when it is to go on. */
static int rest_a_while(struct vt_sv *sv)
{
    struct timespec until = {0};
    int goes_on;

    (void)clock_gettime(CLOCK_REALTIME, &until);
    until.tv_sec += RETRY_SECONDS;
    (void)pthread_mutex_lock(&sv->lock);
    while (!sv->is_stopping &&
           pthread_cond_timedwait(&sv->wake, &sv->lock, &until) != ETIMEDOUT) {
    }
    goes_on = !sv->is_stopping;
    (void)pthread_mutex_unlock(&sv->lock);
    return goes_on;
}

static int send_batch(struct vt_sv *sv, const struct nats_message *batch)
{
    const char *why = "";
    char text[700];
    int failed = 0;

    while (!nats_sender_send(sv->sender, batch, &why)) {
        if (!failed) { /* once for each time it is away */
            (void)snprintf(text, sizeof text,
                           "no server takes events (%s); trying again", why);
            say(sv, VT_LOG_WARN, text);
        }
        failed = 1;
        if (!rest_a_while(sv)) {
            return 0;
        }
    }
    if (failed) {
        say(sv, VT_LOG_INFO, "a server takes events again");
    }
    return 1;
}

static void *run(void *ctx)
{
    struct vt_sv *sv = ctx;
    struct nats_message *batch;

    while ((batch = next_batch(sv)) != NULL) {
        uint64_t last = 0;
        uint64_t bytes = 0;

        for (const struct nats_message *m = batch; m != NULL; m = m->next) {
            last = m->number;
            bytes += m->bytes;
        }
        if (send_batch(sv, batch)) {
            sv->feed->taken(sv->feed, last);
        }
        free_all(batch);
        (void)pthread_mutex_lock(&sv->lock);
        sv->waiting_bytes -= bytes;
        (void)pthread_mutex_unlock(&sv->lock);
    }
    return NULL;
}

/* ---- events -------------------------------------------------------------- */

/* All in one piece of memory. */
static struct nats_message *message_new(const struct vt_sv *sv,
                                        const struct vt_sv_event *event)
{
    size_t subject =
        strlen(sv->subject) + strlen(event->chain) + strlen(event->name) + 3;
    size_t id =
        strlen(event->chain) + strlen(event->name) + strlen(event->id) + 3;
    size_t bytes = sizeof(struct nats_message) + subject + id + event->data.len;
    struct nats_message *m = malloc(bytes);

    if (m == NULL) {
        return NULL;
    }
    *m = (struct nats_message){.number = event->number, .bytes = bytes};
    m->subject = (char *)(m + 1);
    m->id = m->subject + subject;
    m->data = m->id + id;
    m->len = event->data.len;
    (void)snprintf(m->subject, subject, "%s.%s.%s", sv->subject, event->chain,
                   event->name);
    (void)snprintf(m->id, id, "%s/%s/%s", event->chain, event->name, event->id);
    memcpy(m->data, event->data.ptr, event->data.len);
    return m;
}

static vt_status nats_put(struct vt_sv *sv, const struct vt_sv_event *event)
{
    struct nats_message *m = message_new(sv, event);
    vt_status status = VT_OK;

    if (m == NULL) {
        return VT_E_NOMEM;
    }
    (void)pthread_mutex_lock(&sv->lock);
    /* one that is larger than the queue goes alone */
    if (sv->waiting_bytes > 0 &&
        sv->waiting_bytes + m->bytes > sv->queue_bytes) {
        status = VT_E_LIMIT;
    } else {
        sv->waiting_bytes += m->bytes;
        *sv->end = m;
        sv->end = &m->next;
        (void)pthread_cond_signal(&sv->wake);
    }
    (void)pthread_mutex_unlock(&sv->lock);
    if (status != VT_OK) {
        free(m);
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
    where->wait_ms = cfg->u64(cfg, TIMEOUT) / 1000000;
}

static vt_status fail(struct vt_err *err, vt_status status, const char *text)
{
    if (err != NULL && err->size >= VT_UPTO(struct vt_err, text)) {
        err->code = status;
        (void)snprintf(err->text, sizeof err->text, "%s", text);
    }
    return status;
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
        return fail(err, VT_E_INVALID,
                    "subject: words with dots between, without * and >");
    }
    if (sv != NULL) {
        sv->sender = nats_sender_new(&where);
    }
    if (sv == NULL || sv->sender == NULL) {
        free(sv);
        return fail(err, VT_E_NOMEM, "no memory for a queue");
    }
    sv->host = host;
    sv->log = host->service(host, VT_SVC_LOG, VT_UPTO(struct vt_svc_log, put));
    sv->feed = feed;
    memcpy(sv->subject, where.subject, sizeof sv->subject);
    sv->queue_bytes = cfg->u64(cfg, QUEUE);
    sv->end = &sv->first;
    (void)pthread_mutex_init(&sv->lock, NULL);
    (void)pthread_cond_init(&sv->wake, NULL);
    if (pthread_create(&sv->thread, NULL, run, sv) != 0) {
        nats_sender_free(sv->sender);
        free(sv);
        return fail(err, VT_E_NOMEM, "no thread for the connection");
    }
    *out = sv;
    return VT_OK;
}

static void nats_destroy(struct vt_sv *sv)
{
    if (sv == NULL) {
        return;
    }
    (void)pthread_mutex_lock(&sv->lock);
    sv->is_stopping = 1;
    (void)pthread_cond_signal(&sv->wake);
    (void)pthread_mutex_unlock(&sv->lock);
    (void)pthread_join(sv->thread, NULL);
    nats_sender_free(sv->sender);
    free_all(sv->first);
    (void)pthread_cond_destroy(&sv->wake);
    (void)pthread_mutex_destroy(&sv->lock);
    free(sv);
}

/* ---- the descriptor ------------------------------------------------------ */

static const struct vt_service nats_table = {
    .size = VT_UPTO(struct vt_service, put),
    .create = nats_create,
    .destroy = nats_destroy,
    .put = nats_put,
};

static const struct vt_iface nats_ifaces[] = {{VT_IF_SERVICE, &nats_table}};
static const struct vt_need nats_needs[] = {
    {VT_SVC_LOG, VT_UPTO(struct vt_svc_log, put), 1}};

VT_PLUGIN_DEFINE(nats) = {
    .magic = VT_PLUGIN_MAGIC,
    .size = VT_UPTO(struct vt_plugin, self_test),
    .abi_major = VT_ABI_MAJOR,
    .abi_minor = 0,
    .protocol = 1,
    .id = "org.vtchain.nats",
    .name = "nats",
    .version = "0.1",
    .vendor = "VTChain",
    .license = "Apache-2.0",
    .url = "https://vtchain.org",
    .build = "",
    .ifaces = VT_TAB(nats_ifaces),
    .needs = VT_TAB(nats_needs),
    .keys = VT_TAB(nats_keys),
};
