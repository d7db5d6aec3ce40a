/* SPDX-License-Identifier: Apache-2.0
 *
 * compact.c - attached blocks that travel as short ids. The receiver rebuilds
 * one from the transactions that it holds, and asks the sender for the rest.
 * The message waits for its block, so an engine sees no difference, and a lost
 * question or answer is to it a lost message.
 */
#include "base/alloc.h"
#include "base/bytes.h"
#include "base/status.h"
#include "chain/sync/sync.h"
#include "wire/compact.h"

#include <string.h>

/* A smaller block would save few bytes and risk a round trip. */
#define COMPACT_TXS_MIN 5u
#define PARKED_MAX 64u              /* messages of one peer */
#define PARKED_BYTES_MAX (4u << 20) /* the same */
#define ASK_AGAIN_NS (100 * VT_MS)

/* A consensus message whose block is not complete yet. */
struct parked {
    struct vt_list list;
    uint32_t peer, proto;
    struct vt_hash id;
    uint64_t height;
    uint64_t asked_ns;
    size_t len;
    uint8_t msg[];
};

/* ---- sending ------------------------------------------------------------- */

/* With lanes, transactions are not gossiped to all. */
static int is_worth_compacting(const struct vt_sync *sync,
                               const struct vt_block *block)
{
    return block->header.tx_count >= COMPACT_TXS_MIN &&
           !vt_header_is_batch(&block->header) &&
           sync->pipe->intake->lanes == NULL &&
           sync->engine->self != VT_PEER_NONE;
}

void vt_compact_send(struct vt_sync *sync, const struct vt_eff_send *send,
                     const struct vt_block *block)
{
    struct vt_consensus_msg msg = {.proto = send->proto, .msg = send->msg};
    struct vt_buf ids = VT_BUF_INIT(VT_BLOCK_MAX);
    struct vt_buf payload = VT_BUF_INIT(VT_FRAME_MAX);

    if (block != NULL) {
        msg.is_compact =
            is_worth_compacting(sync, block) &&
            vt_compact_encode(block, vt_view_of(NULL, 0), &ids) == VT_OK;
        msg.attach = msg.is_compact ? vt_buf_view(&ids) : block->raw;
    }
    if (vt_consensus_msg_encode(&msg, &payload) == VT_OK) {
        struct vt_frame frame = {.kind = VT_FRAME_CONSENSUS,
                                 .payload = vt_buf_view(&payload)};

        (void)vt_ctx_send_frame(sync->ctx, send->to, send->klass, &frame);
    }
    vt_buf_fini(&ids);
    vt_buf_fini(&payload);
}

void vt_compact_get_txs(struct vt_sync *sync, uint32_t peer,
                        struct vt_view payload)
{
    struct vt_buf out = VT_BUF_INIT(VT_FRAME_MAX - VT_FRAME_HEAD);
    struct vt_block *block;
    struct vt_hash id;
    vt_status status;

    if (payload.len <= sizeof id.b) {
        vt_ctx_penalize(sync->ctx, peer, "malformed request for transactions");
        return;
    }
    memcpy(id.b, payload.ptr, sizeof id.b);
    block = vt_block_in_memory(sync->pipe, &id);
    if (block == NULL) {
        return; /* It is long decided, and the peer gets it by sync. */
    }
    status = vt_compact_encode(
        block, vt_view_of(payload.ptr + sizeof id.b, payload.len - sizeof id.b),
        &out);
    if (status == VT_OK) {
        /* Only validators' requests may go ahead of the gossip. */
        (void)vt_ctx_send(sync->ctx, peer, VT_FRAME_BLOCK_TXS,
                          peer < VT_PEER_OBSERVER ? VT_SEND_PROP : VT_SEND_BULK,
                          vt_buf_view(&out));
    } else if (status == VT_E_INVALID) {
        vt_ctx_penalize(sync->ctx, peer,
                        "asked for transactions that the block does not have");
    }
    vt_buf_fini(&out);
    vt_block_unref(block);
}

/* ---- parked messages ----------------------------------------------------- */

static void unpark(struct parked *p)
{
    vt_list_remove(&p->list);
    vt_free(p);
}

void vt_compact_drop_all(struct vt_sync *sync)
{
    VT_LIST_FOR_SAFE (item, next, &sync->parked) {
        unpark(VT_CONTAINER(item, struct parked, list));
    }
}

uint64_t vt_compact_asked_ns(const struct vt_sync *sync, uint32_t peer,
                             const struct vt_hash *id)
{
    VT_LIST_FOR (item, &sync->parked) {
        const struct parked *p = VT_CONTAINER(item, struct parked, list);

        if (p->peer == peer && vt_hash_eq(&p->id, id)) {
            return p->asked_ns;
        }
    }
    return UINT64_MAX;
}

/* The list has the newest first. Each peer can displace only its own. */
static void trim(struct vt_sync *sync, uint32_t peer)
{
    size_t count = 0;
    size_t bytes = 0;

    VT_LIST_FOR_SAFE (item, next, &sync->parked) {
        struct parked *p = VT_CONTAINER(item, struct parked, list);

        count += p->peer == peer;
        bytes += p->peer == peer ? p->len : 0;
        if (p->height <= sync->ctx->tip.height ||
            (p->peer == peer &&
             (count > PARKED_MAX || bytes > PARKED_BYTES_MAX))) {
            unpark(p);
        }
    }
}

/* Returns the new entry, or NULL without memory. */
static struct parked *park(struct vt_sync *sync, uint32_t peer,
                           const struct vt_consensus_msg *msg,
                           const struct vt_compact *compact)
{
    struct parked *p = vt_alloc(sizeof *p + msg->msg.len);

    if (p != NULL) {
        p->peer = peer;
        p->proto = msg->proto;
        p->id = compact->id;
        p->height = compact->header.height;
        p->len = msg->msg.len;
        if (p->len > 0) {
            memcpy(p->msg, msg->msg.ptr, p->len);
        }
        vt_list_insert(&sync->parked, &p->list);
    }
    return p;
}

void vt_compact_arrived(struct vt_sync *sync, const struct vt_hash *id)
{
    struct vt_list *item = sync->parked.prev;

    while (item != &sync->parked) {
        struct parked *p = VT_CONTAINER(item, struct parked, list);

        item = item->prev;
        if (vt_hash_eq(&p->id, id)) {
            vt_engine_recv(sync->engine, p->peer, p->proto,
                           vt_view_of(p->msg, p->len), id);
            unpark(p);
        }
    }
}

/* ---- rebuilding ---------------------------------------------------------- */

struct rebuild {
    const struct vt_compact *compact;
    struct vt_tx *txs; /* They borrow from the intake or from the frame. */
    uint8_t *request;  /* the block's id and the bitmap of what it lacks */
    size_t request_len;
    uint32_t included, missing;
    size_t bytes; /* that the block would have */
};

static vt_status rebuild_init(struct rebuild *r,
                              const struct vt_compact *compact)
{
    *r = (struct rebuild){.compact = compact,
                          .request_len = VT_HASH_LEN + compact->included.len,
                          .bytes = compact->raw_header.len};
    r->txs = vt_alloc_array(compact->header.tx_count + 1u, sizeof *r->txs);
    r->request = vt_alloc(r->request_len);
    if (r->txs == NULL || r->request == NULL) {
        return VT_E_NOMEM;
    }
    memcpy(r->request, compact->id.b, VT_HASH_LEN);
    return VT_OK;
}

static void rebuild_fini(struct rebuild *r)
{
    vt_free(r->txs);
    vt_free(r->request);
}

static void request(struct rebuild *r, uint32_t index)
{
    r->request[VT_HASH_LEN + index / 8] |= (uint8_t)(1u << index % 8);
}

/* Returns VT_E_CORRUPT if a transaction that came in full does not decode. */
static vt_status gather(struct vt_sync *sync, struct rebuild *r)
{
    const struct vt_compact *compact = r->compact;
    struct vt_rd rd;

    vt_rd_init(&rd, compact->items);
    for (uint32_t i = 0; i < compact->header.tx_count; i++) {
        const struct vt_view item = vt_compact_next(compact, &rd, i);
        const struct vt_tx *held;

        if (vt_compact_includes(compact->included, i)) {
            if (vt_tx_decode(item, &r->txs[i], NULL) != VT_OK) {
                return VT_E_CORRUPT;
            }
            r->included++;
        } else if ((held = vt_intake_find(sync->pipe->intake, item.ptr)) !=
                   NULL) {
            r->txs[i] = *held;
        } else {
            request(r, i);
            r->missing++;
        }
        r->bytes += r->txs[i].raw.len;
    }
    return VT_OK;
}

/* Returns VT_E_NOTFOUND if transactions are missing or were mistaken. A few ids
 * can name many bytes, so an oversized block is not built from them. */
static vt_status assemble(struct vt_sync *sync, struct rebuild *r,
                          struct vt_block **out)
{
    struct vt_header header = r->compact->header;
    vt_status status = gather(sync, r);
    const int is_whole = r->included == header.tx_count;

    if (status != VT_OK) {
        return status;
    }
    if (r->missing > 0 ||
        (!is_whole &&
         r->bytes > sync->epochs->current->config->block_max_bytes)) {
        return VT_E_NOTFOUND;
    }
    status = vt_block_of(&header, r->txs, header.tx_count, out, NULL);
    if (status == VT_E_NOMEM ||
        (status == VT_OK && vt_hash_eq(&(*out)->id, &r->compact->id))) {
        return status;
    }
    return is_whole ? VT_E_CORRUPT : VT_E_NOTFOUND;
}

/* A wrong match cannot be located, and a second miss is rare: both are settled
 * by asking for everything. */
static void ask(struct vt_sync *sync, uint32_t peer, struct rebuild *r)
{
    if (r->missing == 0 || r->included > 0) {
        for (uint32_t i = 0; i < r->compact->header.tx_count; i++) {
            request(r, i);
        }
    }
    (void)vt_ctx_send(sync->ctx, peer, VT_FRAME_GET_BLOCK_TXS, VT_SEND_CERT,
                      vt_view_of(r->request, r->request_len));
}

/* A block that is complete releases its messages: see vt_compact_arrived(). */
static void complete(struct vt_sync *sync, uint32_t peer,
                     const struct vt_compact *compact, int may_ask)
{
    struct vt_block *block = NULL;
    struct rebuild r;
    vt_status status = rebuild_init(&r, compact);

    if (status == VT_OK) {
        status = assemble(sync, &r, &block);
    }
    if (status == VT_OK) {
        (void)vt_commit_have(sync->pipe, block, peer);
    } else if (status == VT_E_NOTFOUND && may_ask) {
        ask(sync, peer, &r);
    } else if (status == VT_E_CORRUPT) {
        vt_ctx_penalize(sync->ctx, peer,
                        "sent transactions that do not fit their block");
    }
    vt_block_unref(block);
    rebuild_fini(&r);
}

static int decode(struct vt_sync *sync, uint32_t peer, struct vt_view bytes,
                  struct vt_compact *out)
{
    struct vt_err err = VT_ERR_INIT;

    if (vt_compact_decode(bytes, out, &err) != VT_OK) {
        vt_ctx_penalize(sync->ctx, peer, err.text);
        return 0;
    }
    return 1;
}

void vt_compact_take(struct vt_sync *sync, uint32_t peer,
                     const struct vt_consensus_msg *msg)
{
    const uint64_t now_ns = vt_ctx_now(sync->ctx);
    struct vt_compact compact;
    struct parked *p;
    uint64_t asked_ns;
    int may_ask;

    if (!decode(sync, peer, msg->attach, &compact)) {
        return;
    }
    if (compact.header.height <= sync->ctx->tip.height) {
        /* As for a whole block of a decided height, nothing is kept. */
        vt_engine_recv(sync->engine, peer, msg->proto, msg->msg, &compact.id);
        return;
    }
    asked_ns = vt_compact_asked_ns(sync, peer, &compact.id);
    may_ask = asked_ns == UINT64_MAX || now_ns - asked_ns >= ASK_AGAIN_NS;
    p = park(sync, peer, msg, &compact);
    if (p != NULL) {
        p->asked_ns = may_ask ? now_ns : asked_ns;
        trim(sync, peer);
        complete(sync, peer, &compact, may_ask);
    }
}

void vt_compact_block_txs(struct vt_sync *sync, uint32_t peer,
                          struct vt_view payload)
{
    struct vt_compact compact;

    if (decode(sync, peer, payload, &compact) &&
        vt_compact_asked_ns(sync, peer, &compact.id) != UINT64_MAX) {
        complete(sync, peer, &compact, 1);
    }
}
