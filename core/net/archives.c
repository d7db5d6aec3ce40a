/* SPDX-License-Identifier: Apache-2.0
 *
 * archives.c - data nodes tell their peers what their archives hold. A note is
 * believed only on the node's own connection, whose certificate must have the
 * role data, only while that connection lasts, and only from a node that has
 * this node's history.
 */
#include "net/links_int.h"

#include "base/bytes.h"
#include "wire/archive_note.h"

#include <stdio.h>

void vt_links_set_archive(struct vt_links *links,
                          const struct vt_hash *chain_id,
                          const struct vt_archive_info *info)
{
    struct vt_chain_link *chain;

    (void)pthread_rwlock_wrlock(&links->table);
    chain = vt_links_chain_by_id(links, chain_id);
    if (chain != NULL) {
        chain->archive = *info;
    }
    (void)pthread_rwlock_unlock(&links->table);
}

static void put_notes(struct vt_conn *conn, struct vt_buf *frame)
{
    if (frame->len > 0 && frame->failed == VT_OK) {
        vt_conn_put(conn, VT_FRAME_ARCHIVES, vt_buf_view(frame));
    }
    vt_buf_clear(frame);
}

/* Repeating the notes every second reaches a chain that the peer reopens. */
void vt_archives_send(struct vt_peer *peer)
{
    struct vt_buf frame = VT_BUF_INIT(vt_frame_max(VT_FRAME_ARCHIVES));
    struct vt_links *links = peer->links;
    int has_notes = 0;

    if (peer->conn == NULL) {
        return;
    }
    (void)pthread_rwlock_rdlock(&links->table);
    for (uint32_t i = 0; i < links->chain_count; i++) {
        const struct vt_chain_link *chain = links->chains[i];
        const struct vt_archive_info *own = &chain->archive;
        const struct vt_archive_note note = {chain->chain_id, own->first_height,
                                             own->last_height,
                                             vt_view_str(own->api)};

        if (own->name[0] != '\0' && atomic_load(&chain->shared[peer->slot])) {
            (void)vt_archive_note_encode(&note, &frame);
            has_notes = 1;
        }
        if (frame.len > vt_frame_max(VT_FRAME_ARCHIVES) / 2) {
            put_notes(peer->conn, &frame);
        }
    }
    (void)pthread_rwlock_unlock(&links->table);
    put_notes(peer->conn, &frame);
    if (has_notes) {
        vt_conn_push(peer->conn);
    }
    vt_buf_fini(&frame);
}

static void tell_chain(const struct vt_chain_link *chain,
                       const struct vt_peer *peer,
                       const struct vt_archive_note *note)
{
    struct vt_archive_info info = {.first_height = note->first_height,
                                   .last_height = note->last_height};

    (void)snprintf(info.name, sizeof info.name, "%.63s", peer->name);
    if (note->url.len > 0) {
        memcpy(info.api, note->url.ptr, note->url.len);
    }
    vt_chain_archive_holds(chain->chain, &info);
}

void vt_archives_forget(struct vt_chain_link *chain, const struct vt_peer *peer)
{
    const struct vt_archive_note nothing = {.last_height = 0};

    atomic_store(&chain->archive_counts[peer->slot], 0);
    if (chain->chain != NULL) {
        tell_chain(chain, peer, &nothing);
    }
}

void vt_links_count_archive(struct vt_links *links,
                            const struct vt_hash *chain_id, uint32_t peer,
                            int counts)
{
    struct vt_chain_link *chain;
    uint32_t slot;

    (void)pthread_rwlock_rdlock(&links->table);
    chain = vt_links_chain_by_id(links, chain_id);
    slot = chain == NULL ? VT_SLOT_NONE : vt_route_slot(chain, peer);
    if (slot != VT_SLOT_NONE && counts && atomic_load(&chain->shared[slot])) {
        atomic_store(&chain->archive_counts[slot], 1);
    } else if (slot != VT_SLOT_NONE) {
        vt_archives_forget(chain, vt_peer_at(links, slot));
    }
    (void)pthread_rwlock_unlock(&links->table);
}

void vt_archives_take(struct vt_conn *conn, struct vt_view payload)
{
    struct vt_links *links = conn->links;
    struct vt_archive_note note;
    vt_status status = VT_OK;
    struct vt_rd rd;

    if ((conn->cert.roles & VT_ROLE_DATA) == 0) {
        vt_peer_error(conn->peer, "its archive does not count, because its "
                                  "certificate lacks the role data");
        return;
    }
    vt_rd_init(&rd, payload);
    (void)pthread_rwlock_rdlock(&links->table);
    while (rd.left > 0 && status == VT_OK) {
        const struct vt_chain_link *chain;

        status = vt_archive_note_decode(&rd, &note);
        chain = status == VT_OK ? vt_links_chain_by_id(links, &note.chain_id)
                                : NULL;
        if (chain != NULL && atomic_load(&chain->shared[conn->peer->slot]) &&
            atomic_load(&chain->archive_counts[conn->peer->slot])) {
            tell_chain(chain, conn->peer, &note);
        }
    }
    (void)pthread_rwlock_unlock(&links->table);
    if (status != VT_OK) {
        vt_conn_malformed(conn, "it sends a malformed note of an archive");
    }
}
