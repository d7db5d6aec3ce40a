/* SPDX-License-Identifier: Apache-2.0
 *
 * gossip.c - transactions on their way out: to all members or, when the engine
 * has lanes, to the one whose lane takes them, so that only those who witness
 * its batch check a transaction again. What waits for long goes to all.
 */
#include "base/bytes.h"
#include "base/status.h"
#include "chain/mempool/intake.h"

#define GOSSIP_BYTES 262144u    /* one frame */
#define AGAIN_NS (2000 * VT_MS) /* age after which one is sent again */
#define AGAIN_BYTES 262144u     /* at most, each time */
#define KEPT_TURNS 4u           /* patience with what is as good as said */
#define MISSED_BLOCKS 4u /* may be under way when a transaction is sent */

static void send_out(struct vt_intake *in, struct vt_outlet *out, uint32_t to)
{
    if (out->count == 0) {
        return;
    }
    vt_put_u32(out->frame.data, out->count);
    if (out->frame.failed == VT_OK) {
        (void)vt_ctx_send(in->ctx, to, VT_FRAME_TXS, VT_SEND_BULK,
                          vt_buf_view(&out->frame));
    }
    vt_buf_clear(&out->frame);
    out->count = 0;
}

void vt_gossip_flush(struct vt_intake *in)
{
    struct vt_lanes *lanes = in->lanes;

    send_out(in, &in->all, VT_PEER_ALL);
    for (uint32_t m = 0; lanes != NULL && m < lanes->count; m++) {
        send_out(in, &lanes->member[m].out, m);
    }
}

static void put(struct vt_intake *in, const struct vt_pooled *p,
                struct vt_outlet *out, uint32_t to)
{
    if (out->count > 0 && out->frame.len + p->len > GOSSIP_BYTES) {
        send_out(in, out, to);
    }
    if (out->count == 0) {
        (void)vt_buf_put_u32(&out->frame, 0);
    }
    (void)vt_buf_put_var(&out->frame, vt_view_of(p->raw, p->len));
    out->count++;
    vt_ctx_dirty(in->ctx);
}

void vt_gossip_add(struct vt_intake *in, struct vt_pooled *p)
{
    struct vt_lanes *lanes = in->lanes;
    uint64_t now_ns = vt_ctx_now(in->ctx);
    uint32_t owner = VT_PEER_NONE;

    p->gossip_ns = now_ns;
    p->gossip_height = in->ctx->tip.height + 1;
    if (lanes != NULL && !in->ctx->signing.is_stalled &&
        (lanes->wait_ns == 0 || now_ns - p->received_ns < lanes->wait_ns)) {
        owner = vt_lanes_owner(lanes, vt_lane_key(p));
    }
    if (owner == VT_PEER_NONE) {
        put(in, p, &in->all, VT_PEER_ALL);
    } else if (owner != in->engine->self) {
        put(in, p, &lanes->member[owner].out, owner);
    }
}

/* With one shard everybody gets every batch. The own lane is then the
 * shortest way into a block, and the others hear of a transaction once, in its
 * batch. */
int vt_gossip_has_own_lane(const struct vt_intake *in)
{
    const struct vt_lanes *lanes = in->lanes;

    return lanes != NULL && lanes->shards == 1 &&
           in->engine->self < lanes->count;
}

/* What clients bring beyond VT_KEPT_MAX the lanes share. A node without its
 * signer can make no batch. */
static int is_kept(const struct vt_intake *in, const struct vt_pooled *p)
{
    return vt_gossip_has_own_lane(in) && !in->ctx->signing.is_stalled &&
           vt_mempool_ready(in->pool) <= VT_KEPT_MAX &&
           p->len <= vt_batch_tx_max(&p->tx);
}

void vt_gossip_client(struct vt_intake *in, struct vt_pooled *p)
{
    p->is_client = 1;
    p->is_kept = is_kept(in, p);
    if (p->is_kept) {
        p->gossip_ns = vt_ctx_now(in->ctx);
    } else {
        vt_gossip_add(in, p);
    }
}

/* How long one waits before it is said again. */
static uint64_t patience(const struct vt_intake *in)
{
    const struct vt_lanes *lanes = in->lanes;

    return lanes != NULL && lanes->wait_ns > 0 ? lanes->wait_ns : AGAIN_NS;
}

/* Are signature checks queued, or is consensus at work on a block or batch? */
static int is_chain_busy(const struct vt_intake *in)
{
    if (in->waiting_count > 0) {
        return 1;
    }
    VT_LIST_FOR (item, &in->blocks->all) {
        const struct vt_candidate *c =
            VT_CONTAINER(item, struct vt_candidate, all);

        if (vt_header_is_batch(&c->block->header) ? vt_batched_is_pending(c)
                                                  : c->is_marked) {
            return 1;
        }
    }
    return 0;
}

/* Age alone does not show that a transaction was lost: on an overloaded chain
 * all of them are old. It is missed when the chain is idle or has committed
 * several blocks without it. */
enum urgency {
    MISSED_OWN,     /* this node took it from a client */
    MISSED_RELAYED, /* every other validator may be sending it again, too */
    DELAYED,        /* probably on its way, unless its block is abandoned */
    URGENCIES
};

static enum urgency urgency_of(const struct vt_intake *in,
                               const struct vt_pooled *p, int is_busy)
{
    if (p->is_kept && in->ctx->signing.is_stalled) {
        return MISSED_OWN; /* Its batch cannot be signed. */
    }
    if (p->in_blocks > 0 ||
        (is_busy && in->ctx->tip.height < p->gossip_height + MISSED_BLOCKS)) {
        return DELAYED;
    }
    return p->is_client ? MISSED_OWN : MISSED_RELAYED;
}

/* What waits for long may not have reached who makes a block of it. Each node
 * receives what all others send, so the budgets shrink with their number. */
static void say_again(struct vt_intake *in, uint64_t now_ns)
{
    const size_t n = in->epochs->current->cs.members.count;
    const size_t weight[URGENCIES] = {1, n, n * n};
    const uint64_t age_ns = patience(in);
    const int is_busy = is_chain_busy(in);
    size_t spent[URGENCIES] = {0};
    size_t pos = 0;
    struct vt_pooled *p;

    while ((p = vt_mempool_next(in->pool, &pos)) != NULL) {
        enum urgency urgency = urgency_of(in, p, is_busy);
        const int is_in_lane = p->is_kept && !in->ctx->signing.is_stalled;
        uint64_t turns = is_in_lane || urgency == DELAYED ? KEPT_TURNS : 1;

        if (spent[urgency] < AGAIN_BYTES &&
            now_ns - p->gossip_ns >= turns * age_ns) {
            vt_gossip_add(in, p);
            spent[urgency] += p->len * weight[urgency];
        }
    }
}

/* What clients gave this node is for other members now. */
static void say_anew(struct vt_intake *in)
{
    size_t pos = 0;
    struct vt_pooled *p;

    in->is_anew = 0;
    while ((p = vt_mempool_next(in->pool, &pos)) != NULL) {
        if (p->is_client && p->in_blocks == 0) {
            vt_gossip_add(in, p);
        }
    }
}

void vt_gossip_tick(struct vt_intake *in, uint64_t now_ns)
{
    if (in->is_anew) {
        say_anew(in);
    }
    if (now_ns >= in->regossip_at_ns && vt_mempool_count(in->pool) > 0) {
        in->regossip_at_ns = now_ns + patience(in);
        vt_mempool_expire(in->pool, in->ctx->tip.height + 1,
                          in->ctx->tip.time_ms);
        vt_unpayable_sweep(in);
        say_again(in, now_ns);
    }
}

void vt_gossip_lanes(struct vt_intake *in, struct vt_lanes *lanes)
{
    vt_lanes_free(in->lanes);
    in->lanes = lanes;
    if (lanes != NULL) {
        say_anew(in);
    }
}

void vt_gossip_peer(struct vt_intake *in, uint32_t peer, int up)
{
    if (in->lanes != NULL && peer < in->lanes->count) {
        in->lanes->member[peer].is_up = up;
    }
}

void vt_gossip_anew(struct vt_intake *in)
{
    in->is_anew = 1;
}
