/* SPDX-License-Identifier: Apache-2.0
 *
 * sender.c - see sender.h. JetStream acknowledges each message by itself.
 */
#include "sender.h"

#include "stream.h"

#include <inttypes.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define NAME_SIZE 160U          /* of a subject or a message id */
#define ID_HEADER "Nats-Msg-Id" /* by which JetStream knows it again */

struct nats_sender {
    struct nats_where where;
    natsConnection *conn;
    jsCtx *js;
    struct nats_stream stream;
    char why[NATS_TEXT_MAX];
    pthread_mutex_t lock; /* of the two below, which a library thread writes */
    natsStatus stream_status; /* of a message of the batch under way */
    char stream_error[256];
};

struct nats_sender *nats_sender_new(const struct nats_where *where)
{
    struct nats_sender *sender = calloc(1, sizeof *sender);

    if (sender != NULL) {
        sender->where = *where;
        (void)pthread_mutex_init(&sender->lock, NULL);
    }
    return sender;
}

static void disconnect(struct nats_sender *sender)
{
    jsCtx_Destroy(sender->js);
    natsConnection_Destroy(sender->conn);
    sender->js = NULL;
    sender->conn = NULL;
    sender->stream = (struct nats_stream){};
}

void nats_sender_free(struct nats_sender *sender)
{
    if (sender != NULL) {
        disconnect(sender);
        (void)pthread_mutex_destroy(&sender->lock);
        free(sender);
    }
}

/* ---- connecting ---------------------------------------------------------- */

static natsStatus set_tls(natsOptions *opts, const struct nats_where *where)
{
    natsStatus s = NATS_OK;

    if (where->ca[0] != '\0') {
        s = natsOptions_SetSecure(opts, true);
        if (s == NATS_OK) {
            s = natsOptions_LoadCATrustedCertificates(opts, where->ca);
        }
    }
    if (s == NATS_OK && where->certificate[0] != '\0') {
        s = natsOptions_LoadCertificatesChain(opts, where->certificate,
                                              where->key);
    }
    return s;
}

static natsStatus set_options(natsOptions *opts, struct nats_where *where)
{
    const char *urls[16];
    char list[NATS_TEXT_MAX];
    char *rest = NULL;
    int count = 0;
    natsStatus s;

    memcpy(list, where->url, sizeof list);
    for (char *url = strtok_r(list, ", ", &rest); url != NULL && count < 16;
         url = strtok_r(NULL, ", ", &rest)) {
        urls[count++] = url;
    }
    s = natsOptions_SetServers(opts, urls, count);
    if (s == NATS_OK) {
        s = natsOptions_SetTimeout(opts, (int64_t)where->wait_ms);
    }
    if (s == NATS_OK) {
        s = natsOptions_SetName(opts, "vtchain");
    }
    if (s == NATS_OK) { /* a lost connection is made anew by the next batch */
        s = natsOptions_SetAllowReconnect(opts, false);
    }
    if (s == NATS_OK && where->credentials[0] != '\0') {
        s = natsOptions_SetUserCredentialsFromFiles(opts, where->credentials,
                                                    NULL);
    }
    return s == NATS_OK ? set_tls(opts, where) : s;
}

static void on_refused(jsCtx *js, jsPubAckErr *why, void *ctx)
{
    struct nats_sender *sender = ctx;

    (void)js;
    (void)pthread_mutex_lock(&sender->lock);
    sender->stream_status = why->Err == NATS_OK ? NATS_ERR : why->Err;
    (void)snprintf(sender->stream_error, sizeof sender->stream_error,
                   "the stream does not take a message: %s",
                   why->ErrText != NULL ? why->ErrText
                                        : natsStatus_GetText(why->Err));
    (void)pthread_mutex_unlock(&sender->lock);
}

static natsStatus open_context(struct nats_sender *sender)
{
    jsOptions opts;
    const natsStatus s = jsOptions_Init(&opts);

    opts.Wait = (int64_t)sender->where.wait_ms;
    opts.PublishAsync.ErrHandler = on_refused;
    opts.PublishAsync.ErrHandlerClosure = sender;
    return s == NATS_OK
               ? natsConnection_JetStream(&sender->js, sender->conn, &opts)
               : s;
}

static natsStatus connect_to(struct nats_sender *sender)
{
    natsOptions *opts = NULL;
    natsStatus s = natsOptions_Create(&opts);

    disconnect(sender);
    if (s == NATS_OK) {
        s = set_options(opts, &sender->where);
    }
    if (s == NATS_OK) {
        s = natsConnection_Connect(&sender->conn, opts);
    }
    natsOptions_Destroy(opts);
    return s == NATS_OK ? open_context(sender) : s;
}

/* ---- a batch ------------------------------------------------------------- */

/* JetStream must not take different events for duplicates. Another history has
 * the same positions, so the block's id is added. Findings share the
 * position of the event before them, and get an FNV-1a hash of their data. */
static void format_id(const struct sv_event *event, char out[NAME_SIZE])
{
    static const char member[] = "\"block\":\"";
    const char *block = strstr(event->data, member);
    uint64_t hash = UINT64_C(0xcbf29ce484222325);
    char suffix[66] = "";

    if (strcmp(event->name, "finding") == 0) {
        for (size_t i = 0; i < event->len; i++) {
            hash = (hash ^ (uint8_t)event->data[i]) * UINT64_C(0x100000001b3);
        }
        (void)snprintf(suffix, sizeof suffix, "/%016" PRIx64, hash);
    } else if (block != NULL) {
        (void)snprintf(suffix, sizeof suffix, "/%.64s", block + strlen(member));
    }
    (void)snprintf(out, NAME_SIZE, "%s/%s/%s%s", event->chain, event->name,
                   event->id, suffix);
}

static natsStatus publish(struct nats_sender *sender, const struct sv_event *m)
{
    char subject[NAME_SIZE];
    char id[NAME_SIZE];
    natsMsg *msg = NULL;
    natsStatus s;

    (void)snprintf(subject, sizeof subject, "%s.%s.%s", sender->where.subject,
                   m->chain, m->name);
    format_id(m, id);
    s = natsMsg_Create(&msg, subject, NULL, m->data, (int)m->len);
    if (s == NATS_OK) {
        s = natsMsgHeader_Set(msg, ID_HEADER, id);
    }
    if (s == NATS_OK) {
        s = js_PublishMsgAsync(sender->js, &msg, NULL);
    }
    natsMsg_Destroy(msg);
    return s;
}

static natsStatus confirm(struct nats_sender *sender)
{
    jsPubOptions opts;
    const natsStatus s = jsPubOptions_Init(&opts);

    opts.MaxWait = (int64_t)sender->where.wait_ms;
    return s == NATS_OK ? js_PublishAsyncComplete(sender->js, &opts) : s;
}

/* ---- failures ------------------------------------------------------------ */

static const char *cure_for(natsStatus s)
{
    switch (s) {
    case NATS_NOT_PERMITTED:
        return "grant the NATS user this permission";
    case NATS_MAX_PAYLOAD:
        return "raise max_payload on the server, or set proof = off";
    case NATS_CONNECTION_AUTH_FAILED:
        return "check the option credentials, or the user in url";
    case NATS_SSL_ERROR:
    case NATS_SECURE_CONNECTION_REQUIRED:
    case NATS_SECURE_CONNECTION_WANTED:
        return "check the options ca, certificate and certificate_key";
    case NATS_NO_RESPONDERS:
        return "enable JetStream and give the stream these subjects";
    case NATS_TOO_FEW_SERVERS:
        return "start a second server with JetStream and room for the stream";
    default:
        return "check the service's options, the stream and the server's log";
    }
}

static int is_outage(natsStatus s)
{
    return s == NATS_NO_SERVER || s == NATS_TIMEOUT || s == NATS_IO_ERROR ||
           s == NATS_SYS_ERROR || s == NATS_CONNECTION_CLOSED ||
           s == NATS_CONNECTION_DISCONNECTED || s == NATS_STALE_CONNECTION;
}

/* The library's errors start with a place in its source, "(conn.c:12): ". */
static const char *last_library_error(natsStatus s)
{
    natsStatus last = NATS_OK;
    const char *text = nats_GetLastError(&last);
    const char *words = text == NULL || last != s ? NULL : strstr(text, "): ");

    /* An invalid argument may be a URL with a password. */
    return words == NULL || s == NATS_INVALID_ARG ? natsStatus_GetText(s)
                                                  : words + 3;
}

/* A refused request to JetStream only times out. It leaves an error on the
 * connection, so that error takes precedence over s. */
static enum nats_outcome judge(struct nats_sender *sender, natsStatus s)
{
    const char *cause = NULL;
    const natsStatus of_server =
        sender->conn == NULL
            ? NATS_OK
            : natsConnection_GetLastError(sender->conn, &cause);

    (void)pthread_mutex_lock(&sender->lock);
    if (of_server != NATS_OK && !is_outage(of_server)) {
        s = of_server;
    } else if (sender->stream_status != NATS_OK) {
        s = sender->stream_status;
        cause = sender->stream_error;
    } else if (sender->stream.refusal[0] != '\0') {
        cause = sender->stream.refusal;
    } else if (s != NATS_OK) {
        cause = is_outage(s) ? natsStatus_GetText(s) : last_library_error(s);
    }
    if (s != NATS_OK) {
        (void)snprintf(sender->why, sizeof sender->why, "%.256s; %s", cause,
                       is_outage(s) ? "check that a server runs at url"
                                    : cure_for(s));
    }
    sender->stream_status = NATS_OK;
    (void)pthread_mutex_unlock(&sender->lock);
    if (s == NATS_OK) {
        return NATS_DELIVERED;
    }
    return is_outage(s) ? NATS_UNREACHABLE : NATS_REFUSED;
}

enum nats_outcome nats_sender_send(struct nats_sender *sender,
                                   const struct sv_event *first,
                                   const struct sv_event *end, const char **why)
{
    natsStatus s = sender->conn == NULL ? connect_to(sender) : NATS_OK;
    enum nats_outcome outcome;

    /* A server that was away when the stream was set up may have returned. */
    if (s == NATS_OK && !sender->stream.is_complete) {
        s = nats_stream_ensure(sender->conn, &sender->where, &sender->stream);
    }
    for (const struct sv_event *m = first; m != end && s == NATS_OK;
         m = m->next) {
        s = publish(sender, m);
    }
    outcome = judge(sender, s == NATS_OK ? confirm(sender) : s);
    if (outcome != NATS_DELIVERED) {
        *why = sender->why;
        disconnect(sender); /* forgets what is under way: all is sent again */
    }
    return outcome;
}
