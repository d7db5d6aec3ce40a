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
static int is_diagnostic(const char *method)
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

enum sdk_use sdk_use_of(vtc_client *client, const char *method)
{
    const int is_lookup =
        strcmp(method, "tx.get") == 0 || strcmp(method, "tx.proof") == 0;
    uint64_t written;

    if (is_diagnostic(method)) {
        return SDK_DIAGNOSIS;
    }
    (void)pthread_mutex_lock(&client->lock);
    written = client->written;
    (void)pthread_mutex_unlock(&client->lock);
    /* Until it has written, a lookup takes the nodes as a submission does. */
    return is_lookup && written == 0 ? SDK_SUBMISSION : SDK_READ;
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

static struct sdk_verdict probe(struct sdk_connection *c, uint64_t written,
                                vtc_error *error)
{
    vtc_error failure = {0};
    SDK_JSON status = sdk_call(c, "chain.status", &failure, "{}");
    struct sdk_verdict found = {0};

    (void)sdk_get_number(status, "executed_height", &found.height);
    if (failure.kind == VTC_ACCESS || failure.kind == VTC_RPC) {
        found.height =
            written; /* The client may have only the right to submit. */
    } else if (!sdk_ok(&failure)) {
        *error = failure;
    } else {
        found.fault = sdk_fault_of(status);
    }
    return found;
}

static void store(vtc_client *client, struct sdk_node *node,
                  struct sdk_verdict verdict, uint64_t until_ms)
{
    verdict.until_ms = until_ms;
    (void)pthread_mutex_lock(&client->lock);
    node->verdict = verdict;
    (void)pthread_mutex_unlock(&client->lock);
}

static int may_fall_back(enum sdk_use use, uint64_t height, uint64_t written)
{
    return use == SDK_SUBMISSION || (use == SDK_READ && height >= written);
}

struct sdk_verdict sdk_check_health(struct sdk_connection *c, enum sdk_use use,
                                    vtc_error *error)
{
    const char *node = c->node->args.endpoint;
    struct sdk_verdict v;
    uint64_t written;

    (void)pthread_mutex_lock(&c->client->lock);
    written = c->client->written;
    v = c->node->verdict;
    (void)pthread_mutex_unlock(&c->client->lock);
    if (sdk_now_ms() < v.until_ms &&
        (v.is_fallback ? may_fall_back(use, v.height, written)
                       : v.height >= written)) {
        return v;
    }
    v = probe(c, written, error);
    if (!sdk_ok(error)) {
        return v;
    }
    if (v.height < written) {
        sdk_fail(error, VTC_UNAVAILABLE,
                 "%s: it is at block %" PRIu64
                 ", but this client has written to block %" PRIu64,
                 node, v.height, written);
    } else if (v.fault != NULL) {
        sdk_fail(error, VTC_UNAVAILABLE, "%s: %s", node, v.fault);
    } else {
        store(c->client, c->node, v, sdk_now_ms() + VERDICT_MS);
    }
    v.is_fallback = !sdk_ok(error) && may_fall_back(use, v.height, written);
    return v;
}

void sdk_choose_fallback(vtc_client *client, struct sdk_node *node,
                         struct sdk_verdict verdict)
{
    store(client, node, verdict, sdk_now_ms() + VERDICT_MS);
}

void sdk_forget_health(vtc_client *client, struct sdk_node *node)
{
    store(client, node, (struct sdk_verdict){0}, 0);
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
