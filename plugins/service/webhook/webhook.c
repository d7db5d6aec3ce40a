/* SPDX-License-Identifier: Apache-2.0
 *
 * webhook.c - posts one event at a time, until the receiver has accepted it.
 */
#include "endpoint.h"

#include "filter.h"

#include <openssl/crypto.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define HTTP_GONE 410
#define HOUR_MS 3600000u

struct vt_sv {
    struct sv_worker worker;
    struct webhook_endpoint *endpoint;
    struct webhook_filter filter;
    uint64_t retry_min_ms, retry_max_ms;
    uint32_t metric_delivered, metric_filtered;
};

enum {
    KEY_URL,
    KEY_SECRET,
    KEY_PREVIOUS_SECRET,
    KEY_KINDS,
    KEY_ACCOUNTS,
    KEY_CONTRACT_EVENTS,
    KEY_FAILED,
    KEY_CA,
    KEY_PROXY,
    KEY_TIMEOUT,
    KEY_RETRY_MIN,
    KEY_RETRY_MAX
};
static const struct vt_key webhook_keys[] = {
    {"url", VT_T_STRING, VT_KF_REQUIRED | VT_KF_SECRET, NULL, "1..2000",
     "HTTPS or HTTP URL of the receiver.", "0.1"},
    {"secret", VT_T_STRING, VT_KF_REQUIRED | VT_KF_SECRET, NULL, "1..200",
     "Signing secret: whsec_ and 24 to 64 random bytes in Base64.", "0.1"},
    {"previous_secret", VT_T_STRING, VT_KF_SECRET, "", "0..200",
     "Second secret that also signs, during a rotation.", "0.1"},
    {"kinds", VT_T_STRING, 0, "", "0..4000",
     "Only transactions of these kinds or with such an action, "
     "comma-separated.",
     "0.1"},
    {"accounts", VT_T_STRING, 0, "", "0..4000",
     "Only transactions, timers and postings that name, pay or charge one of "
     "these addresses, or in which it emits an event.",
     "0.1"},
    {"contract_events", VT_T_STRING, 0, "", "0..4000",
     "Only transactions that emit a contract event with one of these names.",
     "0.1"},
    {"failed", VT_T_BOOL, 0, "off", NULL, "Also deliver failed transactions.",
     "0.1"},
    {"ca", VT_T_PATH, 0, "", NULL,
     "Certificate authorities of the receiver; empty for the system's.", "0.1"},
    {"proxy", VT_T_STRING, VT_KF_SECRET, "", "0..2000",
     "URL of a proxy; empty for none, whatever the environment says.", "0.1"},
    {"timeout", VT_T_DURATION_NS, 0, "20s", "100ms..5m",
     "Limit for one attempt.", "0.1"},
    {"retry_min", VT_T_DURATION_NS, 0, "1s", "10ms..1h",
     "Delay before the first retry; it doubles with each further one.", "0.1"},
    {"retry_max", VT_T_DURATION_NS, 0, "5m", "10ms..24h",
     "Longest delay between retries.", "0.1"},
};

/* ---- delivery ------------------------------------------------------------ */

static uint64_t larger(uint64_t a, uint64_t b)
{
    return a > b ? a : b;
}

/* Returns 1 if the event is done with: delivered, or not wanted. */
static int attempt(struct vt_sv *sv, const struct sv_event *event,
                   struct webhook_outcome *outcome)
{
    json_t *data = json_loadb(event->data, event->len, JSON_ALLOW_NUL, NULL);
    struct webhook_message message = {.body = NULL};
    int is_done = 0;

    *outcome = (struct webhook_outcome){.error = "cannot encode it"};
    if (data != NULL &&
        !webhook_filter_accepts(&sv->filter, event->name, data)) {
        sv_worker_add(&sv->worker, sv->metric_filtered, 1);
        is_done = 1;
    } else if (data != NULL &&
               webhook_message_make(event, data, &sv->filter, &message)) {
        is_done = webhook_endpoint_post(sv->endpoint, &message, outcome);
        sv_worker_add(&sv->worker, sv->metric_delivered, (uint64_t)is_done);
    }
    free(message.body);
    json_decref(data);
    return is_done;
}

static void report_and_wait(struct vt_sv *sv, const struct sv_event *event,
                            const struct webhook_outcome *outcome)
{
    const int is_gone = outcome->status == HTTP_GONE;
    const uint64_t asked_ms = outcome->retry_after_ms;
    char text[2 * SV_MESSAGE_SIZE];

    (void)snprintf(text, sizeof text, "%s %s of %s: %s%s", event->name,
                   event->id, event->chain, outcome->error,
                   is_gone ? "; nothing is sent until the node restarts" : "");
    sv_worker_fail(&sv->worker, text);
    do {
        sv_worker_back_off(&sv->worker, larger(sv->retry_min_ms, asked_ms),
                           larger(sv->retry_max_ms, asked_ms));
    } while (is_gone && !sv_worker_is_stopping(&sv->worker));
}

static void *run(void *ctx)
{
    struct vt_sv *sv = ctx;
    struct sv_worker *w = &sv->worker;
    struct sv_event *event = NULL;
    struct webhook_outcome outcome;

    while (!sv_worker_is_stopping(w)) {
        if (event == NULL) {
            event = sv_worker_next(w, HOUR_MS);
        } else if (attempt(sv, event, &outcome)) {
            w->feed->taken(w->feed, event->number);
            sv_worker_succeed(w);
            free(event);
            event = NULL;
        } else {
            report_and_wait(sv, event, &outcome);
        }
    }
    free(event);
    return NULL;
}

/* ---- life cycle ---------------------------------------------------------- */

static vt_status read_options(struct vt_sv *sv, const struct vt_cfg *cfg,
                              struct vt_err *err)
{
    struct webhook_filter *filter = &sv->filter;

    (void)snprintf(filter->kinds, WEBHOOK_LIST_SIZE, "%s",
                   sv_option(cfg, KEY_KINDS));
    (void)snprintf(filter->accounts, WEBHOOK_LIST_SIZE, "%s",
                   sv_option(cfg, KEY_ACCOUNTS));
    (void)snprintf(filter->contract_events, WEBHOOK_LIST_SIZE, "%s",
                   sv_option(cfg, KEY_CONTRACT_EVENTS));
    filter->wants_failed = cfg->u64(cfg, KEY_FAILED) != 0;
    sv->retry_min_ms = cfg->u64(cfg, KEY_RETRY_MIN) / SV_NS_PER_MS;
    sv->retry_max_ms = cfg->u64(cfg, KEY_RETRY_MAX) / SV_NS_PER_MS;
    return webhook_filter_has_addresses(filter)
               ? VT_OK
               : sv_error(err, VT_E_INVALID,
                          "accounts: give addresses, which `vtchain key "
                          "address NAME` prints");
}

static vt_status open_endpoint(struct vt_sv *sv, const struct vt_cfg *cfg,
                               struct vt_err *err)
{
    struct webhook_endpoint_args args = {
        .url = sv_option(cfg, KEY_URL),
        .ca = sv_option(cfg, KEY_CA),
        .proxy = sv_option(cfg, KEY_PROXY),
        .timeout_ms = cfg->u64(cfg, KEY_TIMEOUT) / SV_NS_PER_MS,
        .worker = &sv->worker};
    vt_status status = VT_OK;

    for (uint32_t i = 0; i < WEBHOOK_SECRETS && status == VT_OK; i++) {
        const char *text = sv_option(cfg, KEY_SECRET + i);

        if ((i == 0 || text[0] != '\0') &&
            !webhook_secret_parse(text, &args.secrets[i])) {
            status = sv_error(err, VT_E_INVALID,
                              "%s: it must be whsec_ and 24 to 64 bytes in "
                              "Base64; make one with `echo whsec_$(openssl "
                              "rand -base64 32)`",
                              webhook_keys[KEY_SECRET + i].name);
        }
    }
    if (status == VT_OK) {
        status = webhook_endpoint_new(&args, &sv->endpoint, err);
    }
    OPENSSL_cleanse(args.secrets, sizeof args.secrets);
    return status;
}

static vt_status webhook_create(const struct vt_host *host,
                                const struct vt_cfg *cfg,
                                const struct vt_sv_feed *feed,
                                struct vt_sv **out, struct vt_err *err)
{
    struct vt_sv *sv = calloc(1, sizeof *sv);
    vt_status status;

    if (sv == NULL) {
        return sv_error(err, VT_E_NOMEM, "out of memory");
    }
    sv_worker_init(&sv->worker, host, feed);
    sv->metric_delivered = sv_worker_counter(
        &sv->worker, "delivered", "Events that the receiver accepted.");
    sv->metric_filtered = sv_worker_counter(
        &sv->worker, "filtered", "Events that the filters left out.");
    status = read_options(sv, cfg, err);
    if (status == VT_OK) {
        status = open_endpoint(sv, cfg, err);
    }
    if (status == VT_OK) {
        status = sv_worker_start(&sv->worker, run, sv, err);
    }
    if (status == VT_OK) {
        *out = sv;
    } else {
        webhook_endpoint_free(sv->endpoint);
        free(sv);
    }
    return status;
}

static void webhook_destroy(struct vt_sv *sv)
{
    if (sv != NULL) {
        sv_worker_stop(&sv->worker);
        webhook_endpoint_free(sv->endpoint);
        free(sv);
    }
}

static vt_status webhook_put(struct vt_sv *sv, const struct vt_sv_event *event)
{
    return sv_worker_put(&sv->worker, event);
}

static const struct vt_service webhook_base = {
    .size = VT_UPTO(struct vt_service, put),
    .create = webhook_create,
    .destroy = webhook_destroy,
    .put = webhook_put};
static const struct vt_extension webhook_table = {
    .size = VT_UPTO(struct vt_extension, cancel), .base = &webhook_base};
static const struct vt_iface webhook_ifaces[] = {
    {VT_IF_EXTENSION, &webhook_table}};
static const struct vt_need webhook_needs[] = {SV_WORKER_NEEDS};

VT_PLUGIN_DEFINE(webhook) = {
    SV_DESCRIPTOR("webhook"),
    .ifaces = VT_TAB(webhook_ifaces),
    .needs = VT_TAB(webhook_needs),
    .keys = VT_TAB(webhook_keys),
};
