/* SPDX-License-Identifier: Apache-2.0
 *
 * health.c - decides whether a node may answer: it is current and has the
 * client's writes.
 */
#include "client.h"

#include <inttypes.h>
#include <stdio.h>

#define VERDICT_MS 2000u

/* Operators need these methods most when no node is healthy. */
enum sdk_use sdk_use_of(const char *method)
{
    static const char *const starts[] = {"chain.status",
                                         "chain.draft_recovery",
                                         "chain.resume_voting",
                                         "backup.",
                                         "events.",
                                         "monitor."};

    for (size_t i = 0; i < sizeof starts / sizeof starts[0]; i++) {
        if (strncmp(method, starts[i], strlen(starts[i])) == 0) {
            return SDK_ANY;
        }
    }
    return sdk_takes_chain(method) ? SDK_HEALTHY : SDK_ANY;
}

int sdk_report_outage(const vtc_client *client, const vtc_error *outage)
{
    if (client->on_outage != NULL) {
        return client->on_outage(client->outage_context, outage);
    }
    (void)fprintf(stderr, "no node is healthy: %s\n", outage->message);
    return 0;
}

const char *sdk_fault_of(const struct vt_json *status)
{
    if (vt_json_bool_or(status, "halted", 0)) {
        return "its chain is halted";
    }
    if (!vt_json_bool_or(status, "quorum_reachable", 1)) {
        return "it cannot reach a quorum of validators";
    }
    return vt_json_bool_or(status, "caught_up", 1) ? NULL
                                                   : "it has not caught up yet";
}

/* Returns the height that the node has executed. */
static uint64_t probe(struct sdk_connection *c, uint64_t written,
                      vtc_error *error)
{
    vtc_error failure = {0};
    SDK_JSON status = sdk_call(c, "chain.status", &failure, "{}");
    const char *fault = sdk_fault_of(status);
    uint64_t height = 0;

    if (failure.kind == VTC_ACCESS || failure.kind == VTC_RPC) {
        return written; /* The client may have only the right to submit. */
    }
    (void)sdk_get_number(status, "executed_height", &height);
    if (!sdk_ok(&failure)) {
        *error = failure;
    } else if (fault != NULL) {
        sdk_fail(error, VTC_UNAVAILABLE, "%s: %s", c->node->args.endpoint,
                 fault);
    }
    return height;
}

static void store(vtc_client *client, struct sdk_node *node,
                  struct sdk_verdict verdict)
{
    (void)pthread_mutex_lock(&client->lock);
    node->verdict = verdict;
    (void)pthread_mutex_unlock(&client->lock);
}

void sdk_check_health(struct sdk_connection *c, vtc_error *error)
{
    struct sdk_verdict v;
    uint64_t written;

    (void)pthread_mutex_lock(&c->client->lock);
    written = c->client->written;
    v = c->node->verdict;
    (void)pthread_mutex_unlock(&c->client->lock);
    if (sdk_now_ms() < v.until_ms && v.height >= written) {
        return;
    }
    v.height = probe(c, written, error);
    v.until_ms = sdk_now_ms() + VERDICT_MS;
    if (v.height < written) {
        sdk_fail(error, VTC_UNAVAILABLE,
                 "%s: it is at block %" PRIu64
                 ", but this client has written to block %" PRIu64,
                 c->node->args.endpoint, v.height, written);
    } else if (sdk_ok(error)) {
        store(c->client, c->node, v);
    }
}

void sdk_forget_health(vtc_client *client, struct sdk_node *node)
{
    store(client, node, (struct sdk_verdict){0});
}

void sdk_record_write(struct sdk_connection *c, uint64_t height)
{
    (void)pthread_mutex_lock(&c->client->lock);
    if (height > c->client->written) {
        c->client->written = height;
    }
    if (height > c->node->verdict.height) {
        c->node->verdict.height = height;
    }
    (void)pthread_mutex_unlock(&c->client->lock);
}
