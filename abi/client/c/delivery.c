/* SPDX-License-Identifier: Apache-2.0
 *
 * delivery.c - submits the same bytes again and again; the chain executes them
 * at most once. When any node may hold them, only a proven rejection is a known
 * outcome.
 */
#include "client.h"

#define WAIT_MAX_MS 60000u

struct delivery {
    vtc_tx *tx;
    const char *stage;
    struct vt_json *result;
};

static int has_code(const vtc_error *error, const char *one, const char *other)
{
    return strcmp(error->code, one) == 0 || strcmp(error->code, other) == 0;
}

/* A light node reports a `first_height` of 0, whatever its data nodes have
 * pruned. */
static int is_full_node(struct sdk_connection *c)
{
    vtc_error ignored = {0};
    SDK_JSON status = sdk_call(c, "node.status", &ignored, "{}");
    const struct vt_json *roles = vt_json_at(status, "roles");

    for (size_t i = 0; i < vt_json_count(roles); i++) {
        if (strcmp(vt_json_text_or(vt_json_item(roles, i), "", ""),
                   "ordinary") == 0) {
            return 0;
        }
    }
    return roles != NULL;
}

/* A node without all blocks calls even an executed transaction a replay. */
static int has_all_blocks(struct sdk_connection *c)
{
    vtc_error ignored = {0};
    SDK_JSON status = sdk_call(c, "chain.status", &ignored, "{}");
    const uint64_t first = vt_json_u64_or(status, "first_height", UINT64_MAX);

    return vt_json_bool_or(status, "caught_up", 1) &&
           vt_json_u64_or(status, "retention.complete_from", 0) <= 1 &&
           (first == 1 || (first == 0 && is_full_node(c)));
}

/* A gateway may have changed to this node after another one gave the
 * rejection. */
static int is_unknown(struct sdk_connection *c, const vtc_tx *tx)
{
    vtc_error ignored = {0};
    SDK_JSON found =
        sdk_call(c, "tx.get", &ignored, "{\"id\":\"%s\"}", tx->id.text);

    return strcmp(vt_json_text_or(found, "where", ""), "unknown") == 0;
}

/* A proof from another chain takes effect at most once, so a fresh one may
 * replace it. */
static int is_superseded(const vtc_error *error)
{
    return has_code(error, "not_vouched", "move_over") ||
           strcmp(error->code, "controls_outdated") == 0;
}

/* After these, a new transaction cannot repeat the effect of this one. */
static int is_rejected_for_good(struct sdk_connection *c, const vtc_tx *tx,
                                const vtc_error *error)
{
    return has_code(error, "request_conflict", "request_expired") ||
           is_superseded(error) ||
           (has_code(error, "replay", "expired") && has_all_blocks(c) &&
            is_unknown(c, tx));
}

static void attempt(struct sdk_connection *c, void *context, vtc_error *error)
{
    struct delivery *d = context;
    vtc_tx *tx = d->tx;
    const uint32_t wait_ms = c->node->args.total_timeout_ms / 2 + 1;

    d->result = sdk_call(c, "tx.submit", error,
                         "{\"raw\":\"%s\",\"wait\":\"%s\",\"timeout_ms\":%u}",
                         vtc_tx_raw(tx), d->stage,
                         wait_ms < WAIT_MAX_MS ? wait_ms : WAIT_MAX_MS);
    sdk_record_write(c, vt_json_u64_or(d->result, "height", 0));
    /* The answer is only to the last copy that libcurl has sent. */
    tx->may_be_held |= vt_client_send_count(c->http) > 1;
    if (error->kind == VTC_REJECTED || error->kind == VTC_RPC) {
        /* Another attempt with this request id may run, or may have run. */
        tx->may_be_held |=
            has_code(error, "request_pending", "request_forgotten");
        if (tx->may_be_held && is_rejected_for_good(c, tx, error)) {
            tx->may_be_held = 0;
        }
        /* These pass when the sender's earlier transactions are final. */
        if (tx->may_be_held ||
            has_code(error, "pool_sender_full", "nonce_gap")) {
            sdk_wrap(error, VTC_UNAVAILABLE, "%s", c->node->args.endpoint);
        }
    } else if (error->kind != VTC_ACCESS) {
        tx->may_be_held |= vt_client_send_count(c->http) > 0;
    }
}

void sdk_fail_unknown(const vtc_tx *tx, vtc_error *error)
{
    sdk_wrap(error, VTC_OUTCOME_UNKNOWN,
             "transaction %s may still execute, so send it again and do "
             "not make a new one",
             tx->id.text);
}

struct vt_json *sdk_deliver(vtc_tx *tx, const char *stage, uint32_t timeout_ms,
                            vtc_error *error)
{
    struct delivery d = {tx, stage, NULL};

    if (!sdk_ok(error)) {
        return NULL;
    }
    sdk_run(tx->client, SDK_ANY, timeout_ms, attempt, &d, error);
    if (!sdk_ok(error) && tx->may_be_held) {
        sdk_fail_unknown(tx, error);
    }
    return d.result;
}
