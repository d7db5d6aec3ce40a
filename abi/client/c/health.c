/* SPDX-License-Identifier: Apache-2.0
 *
 * health.c - decides whether a node may answer: it is current and has the
 * client's writes.
 */
#include "client.h"

#include <inttypes.h>
#include <stdio.h>

#define VERDICT_MS 2000u

int sdk_is_diagnostic(const char *method)
{
    static const char *const starts[] = {"chain.status",
                                         "chain.draft_recovery",
                                         "chain.resume_voting",
                                         "backup.",
                                         "events.",
                                         "monitor."};

    for (size_t i = 0; i < sizeof starts / sizeof starts[0]; i++) {
        if (strncmp(method, starts[i], strlen(starts[i])) == 0) {
            return 1;
        }
    }
    return !sdk_takes_chain(method);
}

int sdk_report_outage(const vtc_client *client, const vtc_error *outage)
{
    if (client->on_outage != NULL) {
        return client->on_outage(client->outage_context, outage);
    }
    (void)fprintf(stderr, "no node is healthy: %s\n", outage->message);
    return 0;
}

/* Returns the node's height. *fault says why its chain is not current. */
static uint64_t probe(struct sdk_connection *c, uint64_t written,
                      vtc_error *fault, vtc_error *error)
{
    const char *node = c->node->args.endpoint;
    vtc_error failure = {0};
    SDK_JSON status = sdk_call(c, "chain.status", &failure, "{}");
    uint64_t height = 0;

    if (failure.kind == VTC_ACCESS || failure.kind == VTC_RPC) {
        return written; /* The client may have only the right to submit. */
    }
    (void)sdk_get_number(status, "executed_height", &height);
    if (!sdk_ok(&failure)) {
        *error = failure;
    } else if (vt_json_bool_or(status, "halted", 0)) {
        sdk_fail(fault, VTC_UNAVAILABLE, "%s: its chain is halted", node);
    } else if (!vt_json_bool_or(status, "quorum_reachable", 1)) {
        sdk_fail(fault, VTC_UNAVAILABLE,
                 "%s: it cannot reach a quorum of validators", node);
    } else if (!vt_json_bool_or(status, "caught_up", 1)) {
        sdk_fail(fault, VTC_UNAVAILABLE, "%s: it has not caught up yet", node);
    }
    if (!sdk_ok(fault) && c->client->node_count > 1) {
        *error = *fault;
    } else if (sdk_ok(error) && height < written) {
        sdk_fail(error, VTC_UNAVAILABLE,
                 "%s: it is at block %" PRIu64
                 ", but this client has written to block %" PRIu64,
                 node, height, written);
    }
    return height;
}

static void store(vtc_client *client, struct sdk_node *node, uint64_t height,
                  uint64_t until_ms)
{
    (void)pthread_mutex_lock(&client->lock);
    node->height = height;
    node->healthy_until_ms = until_ms;
    (void)pthread_mutex_unlock(&client->lock);
}

int sdk_check_health(struct sdk_connection *c, int is_submission,
                     vtc_error *error)
{
    uint64_t written;
    int is_known;

    (void)pthread_mutex_lock(&c->client->lock);
    written =
        is_submission && c->client->node_count == 1 ? 0 : c->client->written;
    is_known =
        c->node->height >= written && sdk_now_ms() < c->node->healthy_until_ms;
    (void)pthread_mutex_unlock(&c->client->lock);
    if (!is_known) {
        vtc_error fault = {0};
        const uint64_t height = probe(c, written, &fault, error);

        store(c->client, c->node, height,
              sdk_ok(error) ? sdk_now_ms() + VERDICT_MS : 0);
        if (sdk_ok(error) && !sdk_ok(&fault) &&
            sdk_report_outage(c->client, &fault) != 0) {
            *error = fault;
        }
    }
    return sdk_ok(error);
}

void sdk_forget_health(vtc_client *client, struct sdk_node *node)
{
    store(client, node, 0, 0);
}

void sdk_record_write(struct sdk_connection *c, uint64_t height)
{
    (void)pthread_mutex_lock(&c->client->lock);
    if (height > c->client->written) {
        c->client->written = height;
    }
    if (height > c->node->height) {
        c->node->height = height;
    }
    (void)pthread_mutex_unlock(&c->client->lock);
}
