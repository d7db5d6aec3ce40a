/* SPDX-License-Identifier: Apache-2.0
 *
 * requests.c - transfers with request ids, which clients sign anew for every
 * retry, and I22: one of them runs, and none that a node called expired.
 */
#include "sim/cluster.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "ledger/request.h"

/* The first attempts under a key often expire; each lives twice as long. */
#define FIRST_LIFETIME_MS UINT64_C(100)
#define RANDOM_ID_LIFETIME_MS (VT_RANDOM_ID_LIFETIME_MS * 9 / 10)

static uint64_t wall_ms(const struct sim_cluster *c)
{
    return (uint64_t)VT_SIM_WALL_START_MS + c->now_ns / VT_SIM_MS;
}

int vt_sim_request_begin(struct sim_cluster *c, struct vt_tx *tx)
{
    if (vt_sim_genesis_rules(c) < VT_RULES_REQUEST_IDS ||
        c->args->make_tx != NULL) {
        return 0;
    }
    /* A run that models speed sends what the SDKs send by default. */
    tx->guard = c->args->cores > 0
                    ? VT_GUARD_RANDOM_ID
                    : (uint8_t)vt_rng_below(&c->load, VT_GUARD_REQUEST_KEY + 1);
    if (!vt_tx_has_request_id(tx)) {
        return 0;
    }
    tx->version = VT_TX_VERSION_3;
    vt_rng_fill(&c->load, tx->request_id.b, VT_HASH_LEN);
    tx->expires_ms =
        wall_ms(c) + (tx->guard == VT_GUARD_RANDOM_ID ? RANDOM_ID_LIFETIME_MS
                                                      : FIRST_LIFETIME_MS);
    return 1;
}

void vt_sim_request_repeat(struct sim_cluster *c, struct sim_tx *order)
{
    struct vt_buf raw = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx tx;

    if (order->attempts == 0 || order->attempts == VT_SIM_ATTEMPTS_MAX ||
        vt_tx_decode(vt_view_of(order->raw, order->len), &tx, NULL) != VT_OK) {
        return;
    }
    tx.gas_limit = order->attempts; /* A transfer ignores it. */
    if (tx.guard == VT_GUARD_REQUEST_KEY) {
        tx.expires_ms = wall_ms(c) + (FIRST_LIFETIME_MS << order->attempts);
    }
    if (!vt_sim_sign(c, &c->clients[order->client], &tx, &raw) ||
        vt_tx_decode(vt_buf_view(&raw), &tx, NULL) != VT_OK ||
        vt_map_put(c->tx_by_id, tx.id.b, order, NULL) != VT_OK) {
        vt_buf_fini(&raw);
        c->failed = 1;
        return;
    }
    vt_free(order->raw);
    order->raw = raw.data;
    order->len = (uint32_t)raw.len;
    order->id = tx.id;
    order->attempts++;
}

static void check_not_both(struct sim_cluster *c, const struct sim_tx *order)
{
    if (vt_map_get(c->expired_ids, order->final_id.b) != NULL) {
        vt_sim_violation(c, "I22 request ids: a node called a transaction "
                            "expired that is final");
    }
}

void vt_sim_request_expired(struct sim_node *node, const struct vt_hash *id)
{
    struct sim_cluster *c = node->cluster;
    struct sim_tx *order = vt_map_get(c->tx_by_id, id->b);

    if (order != NULL && !vt_sim_is_twin(node)) {
        c->failed |= vt_map_put(c->expired_ids, id->b, order, NULL) != VT_OK;
        check_not_both(c, order);
    }
}

void vt_sim_request_final(struct sim_cluster *c, struct sim_tx *order,
                          const struct vt_hash *id)
{
    if (vt_hash_is_zero(&order->final_id)) {
        order->final_id = *id;
        check_not_both(c, order);
    } else if (!vt_hash_eq(&order->final_id, id)) {
        vt_sim_violation(c, "I22 request ids: two transactions ran under one");
    }
}
