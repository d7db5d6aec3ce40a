/* SPDX-License-Identifier: Apache-2.0
 *
 * events.c - a subscription that survives the loss of nodes.
 */
#include "client.h"

#include <stdio.h>

#define SILENCE_MAX_MS 40000u /* A node sends a comment every 15 seconds. */
#define RECONNECT_MS 100u
/* A busy node is behind for moments, which is no outage. */
#define GRACE_MS 1000u

struct vtc_subscription {
    vtc_client *client;
    vtc_text types, after;
    uint64_t start;
    int with_proofs, has_opened;
    _Atomic int is_stopped;
    /* Of the current run: */
    vtc_event_fn *handle;
    void *context;
    int is_done;
    struct sdk_node *source;  /* the node of the open stream */
    struct sdk_node *healthy; /* the node that the last check chose */
    struct sdk_node *lost;    /* the node whose stream has ended */
    vtc_error outage;         /* the one at which the program has given up */
};

static void copy_option(vtc_text *out, const char *text, const char *name,
                        vtc_error *error)
{
    if (sdk_given(text, name, error) &&
        snprintf(out->text, sizeof out->text, "%s", text) >=
            (int)sizeof out->text) {
        sdk_fail(error, VTC_INPUT, "%s is too long", name);
    }
}

vtc_subscription *vtc_subscribe(vtc_client *client, const char *types,
                                const vtc_subscribe_options *options,
                                vtc_error *error)
{
    static const vtc_subscribe_options defaults;
    const vtc_subscribe_options *o = options == NULL ? &defaults : options;
    VTC_AUTO(vtc_value) status = NULL;
    vtc_subscription *s = sdk_given(client, "the client", error)
                              ? sdk_alloc(sizeof *s, error)
                              : NULL;

    if (s == NULL) {
        return NULL;
    }
    s->client = client;
    s->start = o->start;
    s->with_proofs = o->with_proofs;
    copy_option(&s->types, types == NULL || types[0] == '\0' ? NULL : types,
                "the list of types", error);
    copy_option(&s->after, o->after == NULL ? "" : o->after, "the event id",
                error);
    /* Without a fixed start, a reconnection before the first event loses some.
     */
    if (s->start == 0 && s->after.text[0] == '\0') {
        status = vtc_rpc(client, "chain.status", error, "{}");
        if (!sdk_get_number(sdk_json(status), "final_height", &s->start)) {
            sdk_fail(error, VTC_UNAVAILABLE, "the node did not state a height");
        }
        s->start++;
    }
    if (!sdk_ok(error)) {
        vt_free(s);
        return NULL;
    }
    return s;
}

void vtc_subscription_free(vtc_subscription *subscription)
{
    vt_free(subscription);
}

static int on_event(void *context, const char *type, const char *id,
                    const struct vt_json *data)
{
    vtc_subscription *s = context;

    /* The stream ends after this one, and the next connection resumes it. */
    if (strcmp(type, "evicted") == 0 || s->is_stopped) {
        return 1;
    }
    /* These two repeat the id of an earlier event. */
    if (strcmp(type, "halted") != 0 && strcmp(type, "finding") != 0) {
        const char *block = vt_json_text_or(data, "block", "");

        (void)snprintf(s->after.text, sizeof s->after.text, "%s%s%s", id,
                       block[0] == '\0' ? "" : "@", block);
    }
    s->is_done = s->handle(s->context, type, id, sdk_borrowed(data)) != 0;
    return s->is_done;
}

static void report_outage(vtc_subscription *s, const vtc_error *outage)
{
    if (sdk_report_outage(s->client, outage) != 0) {
        s->outage = *outage;
        s->is_done = 1;
    }
}

static void note_healthy(struct sdk_connection *c, void *context,
                         vtc_error *error)
{
    vtc_subscription *s = context;

    (void)error;
    s->healthy = c->node;
}

/* Ends the stream if its node is unhealthy and another one is not. */
static int on_comment(void *context)
{
    vtc_subscription *s = context;
    vtc_error outage = {0};

    sdk_run(s->client, SDK_HEALTHY, GRACE_MS, note_healthy, s, &outage);
    if (outage.kind == VTC_UNAVAILABLE) {
        report_outage(s, &outage);
    }
    return s->is_done || (sdk_ok(&outage) && s->healthy != s->source);
}

/* Succeeds if the node has opened a stream, however that ends. */
static void listen_to(struct sdk_connection *c, void *context, vtc_error *error)
{
    vtc_subscription *s = context;
    const struct vt_client_subscription wish = {.chain = c->client->chain,
                                                .types = s->types.text,
                                                .from = s->start,
                                                .after = s->after.text,
                                                .with_proofs = s->with_proofs,
                                                .silence_ms = SILENCE_MAX_MS,
                                                .on_comment = on_comment};
    struct vt_err why = VT_ERR_INIT;
    vt_status status;
    long http;

    s->source = c->node;
    status = s->is_stopped ? VT_OK
                           : vt_client_subscribe(c->http, &wish, on_event, s,
                                                 &s->is_stopped, &why);
    http = vt_client_http_status(c->http);
    s->has_opened |= http == 200;
    if (status == VT_OK) {
        return;
    }
    if (status == VT_E_IO && http == 200) {
        s->lost = c->node;
    } else if (http == 404 && s->has_opened) {
        /* A node that restarts answers before it has opened the chain. */
        sdk_fail_status(error, VTC_UNAVAILABLE, status, &why);
    } else if (http == 400) {
        sdk_fail_status(error, VTC_INPUT, status, &why);
    } else {
        sdk_fail_request(c, status, &why, error);
    }
}

void vtc_subscription_run(vtc_subscription *subscription, vtc_event_fn *handle,
                          void *context, vtc_error *error)
{
    vtc_subscription *s = subscription;

    if (!sdk_given(s, "the subscription", error)) {
        return;
    }
    if (handle == NULL) {
        sdk_fail(error, VTC_INPUT, "the function for events is missing");
    }
    s->handle = handle;
    s->context = context;
    s->is_done = 0;
    s->outage = (vtc_error){0};
    while (sdk_ok(error) && !s->is_done && !s->is_stopped) {
        vtc_error failure = {0};

        s->lost = NULL;
        sdk_run(s->client, SDK_ANY, 0, listen_to, s, &failure);
        if (failure.kind == VTC_UNAVAILABLE) {
            report_outage(s, &failure);
            sdk_sleep(s->is_done ? 0 : GRACE_MS);
        } else if (s->lost != NULL) {
            sdk_leave(s->client, s->lost);
            sdk_sleep(RECONNECT_MS);
        }
        *error = sdk_ok(&failure) || failure.kind == VTC_UNAVAILABLE ? s->outage
                                                                     : failure;
    }
}

void vtc_subscription_stop(vtc_subscription *subscription)
{
    if (subscription != NULL) {
        subscription->is_stopped = 1;
    }
}
