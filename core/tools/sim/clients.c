/* SPDX-License-Identifier: Apache-2.0
 *
 * clients.c - a few accounts that send transfers to random nodes, or to the one
 * they know, and try again until somebody says final.
 */
#include "sim/cluster.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "modules/bank/bank.h"

#include <string.h>

#define RETRY_NS (700 * VT_SIM_MS)
#define TX_MAX 4096u
#define PATIENCE 20u
#define FORGED_EACH 4u /* transactions, when somebody is blind */

static const uint8_t map_seed[16] = {7};

vt_status vt_sim_clients_new(struct sim_cluster *c)
{
    const struct vt_sim_plan *plan = c->args->plan;
    uint32_t count = c->args->txs;
    size_t ids_max;

    c->txs_wanted = count;
    c->tx_cap = count;
    for (size_t i = 0; i < plan->count; i++) {
        c->tx_cap += plan->faults[i].verb == VT_SIM_FLOOD
                         ? (size_t)plan->faults[i].by
                         : 0;
    }
    c->txs = vt_alloc_array(c->tx_cap + 1u, sizeof *c->txs);
    ids_max = (c->tx_cap + 1u) * VT_SIM_ATTEMPTS_MAX;
    c->tx_by_id = vt_map_new(32, ids_max, map_seed);
    c->expired_ids = vt_map_new(32, ids_max, map_seed);
    if (c->txs == NULL || c->tx_by_id == NULL || c->expired_ids == NULL) {
        return VT_E_NOMEM;
    }
    for (uint32_t i = 0; i < count; i++) {
        uint64_t at = vt_rng_below(&c->load, plan->calm_ns);

        /* UINT64_MAX asks for a new one */
        if (vt_sim_post(c, SIM_SUBMIT, VT_SIM_NOBODY, at, UINT64_MAX) == NULL) {
            return VT_E_NOMEM;
        }
    }
    return VT_OK;
}

static vt_status sign_transfer(struct sim_cluster *c, struct sim_tx *out,
                               struct sim_client *from, struct vt_buf *raw)
{
    struct vt_buf body = VT_BUF_INIT(TX_MAX);
    struct vt_tx_transfer transfer = {
        .to = c->clients[vt_rng_below(&c->load, c->client_count)].address,
        .amount = vt_amount_u64(1 + vt_rng_below(&c->load, 1000000)),
    };
    struct vt_tx tx = {.version = VT_TX_VERSION,
                       .nonce = from->next_nonce,
                       .sender = from->address,
                       .kind = VT_TX_TRANSFER};
    vt_status status = c->args->make_tx == NULL
                           ? vt_tx_transfer_encode(&transfer, &body)
                           : c->args->make_tx(&tx, &body);

    out->attempts = (uint32_t)vt_sim_request_begin(c, &tx);
    from->next_nonce += out->attempts == 0;
    tx.chain_id = c->chain_id;
    tx.payload = vt_buf_view(&body);
    if (status == VT_OK && !vt_sim_sign(c, from, &tx, raw)) {
        status = VT_E_INTERNAL;
    }
    if (status == VT_OK) {
        status = vt_tx_decode(vt_buf_view(raw), &tx, NULL);
        out->id = tx.id;
    }
    vt_buf_fini(&body);
    return status;
}

static struct sim_tx *make_tx(struct sim_cluster *c, uint32_t client)
{
    struct sim_tx *tx = &c->txs[c->tx_count];
    struct vt_buf raw = VT_BUF_INIT(TX_MAX);

    tx->client = client;
    tx->offered_ns = c->now_ns;
    if (c->tx_count == c->tx_cap ||
        sign_transfer(c, tx, &c->clients[client], &raw) != VT_OK ||
        vt_map_put(c->tx_by_id, tx->id.b, tx, NULL) != VT_OK) {
        vt_buf_fini(&raw);
        c->failed = 1;
        return NULL;
    }
    tx->raw = raw.data; /* freed with the cluster */
    tx->len = (uint32_t)raw.len;
    c->tx_count++;
    return tx;
}

static void on_submitted(void *ctx, const struct vt_hash *id, uint32_t code,
                         const char *text)
{
    /* Refusals are normal: replays of retries, gaps, full pools. */
    (void)text;
    if (code == VT_TX_REQUEST_EXPIRED) {
        vt_sim_request_expired(ctx, id);
    }
}

static void submit(struct sim_cluster *c, uint32_t slot,
                   const struct sim_tx *tx)
{
    struct sim_node *node = &c->nodes[slot];
    struct sim_timer timer;

    if (node->up && node->paused_until <= c->now_ns) {
        vt_sim_timer_begin(c, &timer);
        vt_chain_submit(node->chain, vt_view_of(tx->raw, tx->len), on_submitted,
                        node);
        vt_sim_charge(node, vt_sim_timer_end(c, &timer));
    }
}

/* Both of two nodes with one key hear a client: each makes its own of it. */
static void submit_to_member(struct sim_cluster *c, uint32_t member,
                             const struct sim_tx *tx)
{
    submit(c, member, tx);
    for (uint32_t slot = c->args->nodes; slot < c->slots; slot++) {
        if (c->nodes[slot].member == member) {
            submit(c, slot, tx);
        }
    }
}

/* The same with a signature that fits nothing, to members that do not look. */
static void forge(struct sim_cluster *c, const struct sim_tx *tx)
{
    struct sim_tx forged = *tx;

    forged.raw = vt_memdup(tx->raw, tx->len);
    if (forged.raw == NULL) {
        c->failed = 1;
        return;
    }
    forged.raw[tx->len - 1] ^= 1;
    for (uint32_t slot = 0; slot < c->args->nodes; slot++) {
        if (vt_sim_is_in(&c->blind, slot)) {
            submit(c, slot, &forged);
        }
    }
    vt_free(forged.raw);
}

void vt_sim_offer(struct sim_cluster *c, uint64_t which)
{
    uint32_t node = (uint32_t)vt_rng_below(&c->load, c->args->nodes);
    uint64_t wait_ns = RETRY_NS;
    struct sim_tx *tx;

    if (which != UINT64_MAX && c->txs[which].attempts > 0 &&
        c->args->cores == 0) {
        /* The client asks about its last attempt, and a second worker makes
         * another, even if the first is final. */
        submit_to_member(c, node, &c->txs[which]);
        vt_sim_request_repeat(c, &c->txs[which]);
        submit_to_member(c, (node + 1) % c->args->nodes, &c->txs[which]);
    }
    if (which == UINT64_MAX) {
        tx = make_tx(c, (uint32_t)vt_rng_below(&c->load, c->client_count));
        which = c->tx_count - 1;
        c->result->txs_offered++;
        c->result->tx_bytes += tx != NULL ? tx->len : 0;
        if (tx != NULL && !vt_sim_is_empty(&c->blind) &&
            which % FORGED_EACH == 0) {
            forge(c, tx);
        }
    } else {
        tx = &c->txs[which];
    }
    if (tx == NULL || tx->final_height != 0) {
        return;
    }
    if (c->args->cores > 0) { /* an account has one node, and patience */
        uint32_t retries; /* Each goes to the next node: one may be silent. */

        wait_ns *= PATIENCE;
        retries = (uint32_t)((c->now_ns - tx->offered_ns) / wait_ns);
        node = (tx->client + retries) % c->args->nodes;
    }
    if (c->args->home > 0) {
        node = c->args->home - 1;
    }
    submit_to_member(c, node, tx);
    (void)vt_sim_post(c, SIM_SUBMIT, VT_SIM_NOBODY, c->now_ns + wait_ns, which);
}

/* All at once from one account, each to one node, never again: whether they
 * become final is nobody's concern. */
void vt_sim_flood(struct sim_cluster *c, const struct vt_sim_group *members,
                  uint64_t count)
{
    uint32_t slot = 0;

    for (uint64_t i = 0; i < count; i++) {
        const struct sim_tx *tx = make_tx(c, c->client_count);

        if (tx == NULL) {
            return;
        }
        do {
            slot = (slot + 1) % c->args->nodes;
        } while (!vt_sim_is_in(members, slot));
        submit(c, slot, tx);
    }
}
