/* SPDX-License-Identifier: Apache-2.0
 *
 * route.c - frames between chains and links: which peer a chain means, which
 * chain a frame is for, and who writes.
 */
#include "base/alloc.h"
#include "base/typed.h"
#include "ledger/ledger.h"
#include "net/links_int.h"
#include "net/loop.h"
#include "net/runner_int.h"

#include <event2/event.h>

#include <stdio.h>
#include <string.h>

uint32_t vt_route_slot(const struct vt_chain_link *chain, uint32_t id)
{
    if (id >= VT_PEER_OBSERVER) {
        uint32_t slot = id - VT_PEER_OBSERVER;

        return slot < VT_SLOTS_MAX && chain->id_of[slot] == id ? slot
                                                               : VT_SLOT_NONE;
    }
    return id < chain->member_count ? chain->slot_of[id] : VT_SLOT_NONE;
}

static int shares(const struct vt_chain_link *chain, uint32_t slot)
{
    return atomic_load_explicit(&chain->shared[slot], memory_order_acquire);
}

static int may_validate(struct vt_peer *peer)
{
    int may;

    (void)pthread_mutex_lock(&peer->queue);
    may =
        peer->conn != NULL && (peer->conn->cert.roles & VT_ROLE_CONSENSUS) != 0;
    (void)pthread_mutex_unlock(&peer->queue);
    return may;
}

int vt_links_peer_name(struct vt_links *links, const struct vt_hash *chain_id,
                       uint32_t peer, char out[65])
{
    const struct vt_chain_link *chain;
    uint32_t slot;

    (void)pthread_rwlock_rdlock(&links->table);
    chain = vt_links_chain_by_id(links, chain_id);
    slot = chain == NULL ? VT_SLOT_NONE : vt_route_slot(chain, peer);
    if (slot != VT_SLOT_NONE) {
        (void)snprintf(out, 65, "%s", vt_peer_at(links, slot)->name);
    }
    (void)pthread_rwlock_unlock(&links->table);
    return slot != VT_SLOT_NONE;
}

enum vt_link vt_route_link(struct vt_links *links,
                           const struct vt_hash *chain_id, const char *name)
{
    enum vt_link state = VT_LINK_NONE;
    const struct vt_chain_link *chain;
    struct vt_peer *peer;

    if (strcmp(name, links->name) == 0) {
        return VT_LINK_SELF;
    }
    (void)pthread_rwlock_rdlock(&links->table);
    chain = vt_links_chain_by_id(links, chain_id);
    peer = vt_peer_find(links, name);
    if (peer != NULL && chain != NULL && shares(chain, peer->slot)) {
        state = may_validate(peer) ? VT_LINK_UP : VT_LINK_NO_ROLE;
    } else if (peer != NULL && peer->configured) {
        state = VT_LINK_DOWN;
    }
    (void)pthread_rwlock_unlock(&links->table);
    return state;
}

uint32_t vt_route_rules(struct vt_links *links, const struct vt_hash *chain_id,
                        const char *name)
{
    const enum vt_link state = vt_route_link(links, chain_id, name);
    const size_t len = strlen(VT_RULES_MARK);
    const struct vt_peer *peer;
    uint64_t version = 0;

    if (state != VT_LINK_UP) {
        return state == VT_LINK_SELF ? VT_RULES_NEWEST : 0;
    }
    (void)pthread_rwlock_rdlock(&links->table);
    peer = vt_peer_find(links, name);
    for (uint32_t i = 0; peer != NULL && i < peer->their_count; i++) {
        const char *mark = peer->their_chains[i].name;

        if (strncmp(mark, VT_RULES_MARK, len) == 0) {
            (void)vt_typed_u64(mark + len, &version, NULL);
        }
    }
    (void)pthread_rwlock_unlock(&links->table);
    return version <= UINT32_MAX ? (uint32_t)version : 0;
}

/* ---- out ----------------------------------------------------------------- */

/* A frame on its way to some peers. It is copied once, if needed. */
struct parcel {
    const struct vt_frame *frame;
    uint32_t out_class;
    struct vt_blob *blob;
    uint64_t bytes; /* queued so far, for all peers */
};

static void queue_for(struct vt_peer *peer, struct parcel *parcel)
{
    struct vt_blob *blob;
    uint32_t dropped;

    if (parcel->blob == NULL) {
        parcel->blob = vt_blob_new(parcel->frame);
    }
    blob = parcel->blob;
    dropped = blob == NULL;
    (void)pthread_mutex_lock(&peer->queue);
    if (peer->conn != NULL && blob != NULL) {
        dropped = vt_outq_put(&peer->conn->outq, parcel->out_class, blob);
        parcel->bytes += blob->len;
    }
    (void)pthread_mutex_unlock(&peer->queue);
    atomic_store(&peer->dirty, 1);
    if (dropped > 0) {
        vt_metric_add(peer->links->metric_dropped[parcel->out_class], dropped);
    }
}

/* With table held. */
static void queue_for_all(struct vt_links *links,
                          const struct vt_chain_link *chain,
                          struct parcel *parcel)
{
    const uint32_t count = atomic_load(&links->slot_count);

    for (uint32_t slot = 0; slot < count; slot++) {
        if (shares(chain, slot)) {
            queue_for(vt_peer_at(links, slot), parcel);
        }
    }
}

/* With table held. */
static void queue_for_one(struct vt_links *links,
                          const struct vt_chain_link *chain, uint32_t peer,
                          struct parcel *parcel)
{
    uint32_t slot = vt_route_slot(chain, peer);

    if (slot != VT_SLOT_NONE && shares(chain, slot)) {
        queue_for(vt_peer_at(links, slot), parcel);
    }
}

/* Has the chain sent all it may, for now? bytes are on their way. */
static int is_spent(struct vt_chain_link *chain, uint64_t bytes)
{
    return chain->out.each_s != 0 &&
           vt_budget_spend(&chain->out, vt_clock_mono_ns(), bytes) != 0;
}

vt_status vt_links_send(struct vt_links *links, const struct vt_hash *chain_id,
                        uint32_t peer, uint32_t klass,
                        const struct vt_frame *frame)
{
    struct parcel parcel = {.frame = frame, .out_class = VT_OUT_OF(klass)};
    struct vt_chain_link *chain;

    if (frame->payload.len > vt_frame_max(frame->kind) ||
        klass > VT_SEND_BULK) {
        return VT_E_LIMIT;
    }
    (void)pthread_rwlock_rdlock(&links->table);
    chain = vt_links_chain_by_id(links, chain_id);
    if (chain != NULL && klass == VT_SEND_BULK && is_spent(chain, 0)) {
        vt_metric_add(links->metric_dropped[parcel.out_class], 1);
    } else if (chain != NULL) {
        if (peer == VT_PEER_ALL) {
            queue_for_all(links, chain, &parcel);
        } else {
            queue_for_one(links, chain, peer, &parcel);
        }
        (void)is_spent(chain, parcel.bytes);
    }
    (void)pthread_rwlock_unlock(&links->table);
    vt_blob_unref(parcel.blob);
    return VT_OK;
}

/* With peer->io held. */
static void write_queued(struct vt_peer *peer)
{
    struct vt_conn *conn = peer->conn;
    uint64_t bytes;

    if (conn == NULL || conn->blocked || conn->failed) {
        return; /* the loop will see to it */
    }
    (void)pthread_mutex_lock(&peer->queue);
    bytes = conn->outq.bytes;
    (void)pthread_mutex_unlock(&peer->queue);
    if (bytes > VT_DIRECT_MAX) {
        conn->blocked = 1;
        (void)event_add(conn->write_event, NULL);
    } else if (vt_conn_write(conn) == VT_IO_FAILED) {
        conn->failed = 1;
        vt_links_wake(peer->links);
    }
}

void vt_peer_flush(struct vt_peer *peer)
{
    /* Who finds the lock taken leaves dirty set; who held it looks at dirty
     * after letting go. The fence keeps the two from missing each other. */
    while (atomic_load(&peer->dirty)) {
        if (pthread_mutex_trylock(&peer->io) != 0) {
            return;
        }
        atomic_store(&peer->dirty, 0);
        write_queued(peer);
        (void)pthread_mutex_unlock(&peer->io);
        atomic_thread_fence(memory_order_seq_cst);
    }
}

void vt_links_flush(struct vt_links *links)
{
    const uint32_t count = atomic_load(&links->slot_count);

    atomic_thread_fence(memory_order_seq_cst);
    for (uint32_t slot = 0; slot < count; slot++) {
        vt_peer_flush(vt_peer_at(links, slot));
    }
}

void vt_links_penalize(struct vt_links *links, const struct vt_hash *chain_id,
                       uint32_t id, const char *reason)
{
    const struct vt_chain_link *chain;
    struct vt_peer *peer = NULL;

    (void)pthread_rwlock_rdlock(&links->table);
    chain = vt_links_chain_by_id(links, chain_id);
    if (chain != NULL) {
        uint32_t slot = vt_route_slot(chain, id);

        peer = slot == VT_SLOT_NONE ? NULL : vt_peer_at(links, slot);
    }
    (void)pthread_rwlock_unlock(&links->table);
    if (peer == NULL) {
        return;
    }
    (void)pthread_mutex_lock(&peer->queue);
    /* not below zero: what it sent before it was paused is still coming in */
    peer->score =
        peer->score > VT_FAULT_CHAIN ? peer->score - VT_FAULT_CHAIN : 0;
    peer->reported = 1;
    (void)snprintf(peer->penalty, sizeof peer->penalty, "%s", reason);
    (void)pthread_mutex_unlock(&peer->queue);
    vt_links_wake(links);
}

/* ---- in ------------------------------------------------------------------ */

int vt_route_in(struct vt_conn *conn, const struct vt_hash *chain_id,
                struct vt_view bytes, struct vt_item_frame *big)
{
    const uint32_t slot = conn->peer->slot;
    struct vt_links *links = conn->links;
    struct vt_chain_link *chain;
    struct vt_item_frame *item = big;

    (void)pthread_rwlock_rdlock(&links->table);
    chain = vt_links_chain_by_id(links, chain_id);
    if (chain == NULL || !shares(chain, slot)) {
        (void)pthread_rwlock_unlock(&links->table);
        return 0;
    }
    if (item == NULL) {
        item = vt_realloc(NULL, sizeof *item + bytes.len);
        if (item != NULL) {
            memcpy(item->bytes, bytes.ptr, bytes.len);
        }
    }
    if (item != NULL) {
        item->item.next = NULL;
        item->item.kind = VT_ITEM_FRAME;
        item->peer = chain->id_of[slot];
        item->len = (uint32_t)bytes.len;
        if (chain->batch == NULL) {
            vt_list_append(&links->batched, &chain->in_batched);
        }
        *chain->batch_end = &item->item;
        chain->batch_end = &item->item.next;
    }
    (void)pthread_rwlock_unlock(&links->table);
    return 1; /* out of memory is not the sender's fault */
}

void vt_route_deliver(struct vt_links *links)
{
    (void)pthread_rwlock_rdlock(&links->table);
    while (!vt_list_empty(&links->batched)) {
        struct vt_chain_link *chain =
            VT_CONTAINER(links->batched.next, struct vt_chain_link, in_batched);
        struct vt_item *batch = chain->batch;

        vt_list_remove(&chain->in_batched);
        chain->batch = NULL;
        chain->batch_end = &chain->batch;
        vt_runner_frames(chain->runner, batch);
    }
    (void)pthread_rwlock_unlock(&links->table);
}
