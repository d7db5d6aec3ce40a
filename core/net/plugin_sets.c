/* SPDX-License-Identifier: Apache-2.0
 *
 * plugin_sets.c - nodes show each other the plugins of the chains both may know
 * of, so that one of them can tell an operator who runs something else.
 */
#include "base/alloc.h"
#include "base/status.h"
#include "net/links_int.h"
#include "wire/plugin_note.h"

#include <string.h>

/* ---- ours ---------------------------------------------------------------- */

vt_status vt_links_set_plugins(struct vt_links *links,
                               const struct vt_hash *chain_id,
                               const struct vt_plugin_note *notes,
                               uint32_t count)
{
    struct vt_plugin_note *copy =
        count > VT_PLUGIN_NOTES_MAX ? NULL
                                    : vt_alloc_array(count + 1u, sizeof *copy);
    struct vt_chain_link *chain;
    void *old = copy;

    if (copy == NULL) {
        return count > VT_PLUGIN_NOTES_MAX ? VT_E_LIMIT : VT_E_NOMEM;
    }
    memcpy(copy, notes, count * sizeof *copy);
    (void)pthread_rwlock_wrlock(&links->table);
    chain = vt_links_chain_by_id(links, chain_id);
    if (chain != NULL) {
        old = chain->plugins;
        chain->plugins = copy;
        chain->plugin_count = count;
    }
    (void)pthread_rwlock_unlock(&links->table);
    vt_free(old);
    atomic_store(&links->announce, 1);
    vt_links_wake(links);
    return chain == NULL ? VT_E_NOTFOUND : VT_OK;
}

static void add(struct vt_plugin_note *set, uint32_t *count,
                const struct vt_plugin_note *note)
{
    uint32_t at = 0;

    while (at < *count && (strcmp(set[at].id, note->id) != 0 ||
                           memcmp(set[at].sha256, note->sha256, 32) != 0)) {
        at++;
    }
    if (at == *count && *count < VT_PLUGIN_NOTES_MAX) {
        set[(*count)++] = *note;
    }
}

/* Of a chain that is not for the other side nothing is in it, as in the
 * greeting. */
static uint32_t gather(const struct vt_conn *conn, struct vt_plugin_note *set)
{
    struct vt_links *links = conn->links;
    uint32_t count = 0;

    (void)pthread_rwlock_rdlock(&links->table);
    for (uint32_t i = 0; i < links->chain_count; i++) {
        const struct vt_chain_link *chain = links->chains[i];

        for (uint32_t k = 0; k < chain->plugin_count &&
                             vt_access_ok(chain, conn->peer, &conn->cert);
             k++) {
            add(set, &count, &chain->plugins[k]);
        }
    }
    (void)pthread_rwlock_unlock(&links->table);
    return count;
}

void vt_plugins_send(struct vt_conn *conn)
{
    struct vt_buf buf = VT_BUF_INIT(vt_frame_max(VT_FRAME_PLUGINS));
    struct vt_plugin_note *set;
    struct vt_hash hash;
    uint32_t count;

    if (!vt_conn_is_up(conn)) {
        return;
    }
    set = vt_alloc_array(VT_PLUGIN_NOTES_MAX, sizeof *set);
    if (set == NULL) {
        return; /* the next change tells it */
    }
    count = gather(conn, set);
    if (vt_plugin_notes_encode(set, count, &buf) == VT_OK) {
        /* twice the same would tell that something else happened */
        vt_hash_bytes("VTC/plugins/1", buf.data, buf.len, &hash);
        if (!vt_hash_eq(&hash, &conn->told_plugins)) {
            conn->told_plugins = hash;
            vt_conn_put(conn, VT_FRAME_PLUGINS, vt_buf_view(&buf));
            vt_conn_push(conn);
        }
    }
    vt_buf_fini(&buf);
    vt_free(set);
}

/* ---- theirs -------------------------------------------------------------- */

void vt_plugins_take(struct vt_conn *conn, struct vt_view payload)
{
    struct vt_peer *peer = conn->peer;
    struct vt_plugin_note *set =
        vt_alloc_array(VT_PLUGIN_NOTES_MAX, sizeof *set);
    struct vt_err err = VT_ERR_INIT;
    uint32_t count = 0;

    if (set != NULL &&
        vt_plugin_notes_decode(payload, set, &count, &err) == VT_OK) {
        vt_free(peer->plugins);
        peer->plugins = set;
        peer->plugin_count = count;
        return;
    }
    vt_free(set);
    if (err.code != VT_OK) {
        vt_conn_malformed(conn, err.text);
    }
}

void vt_links_plugins(struct vt_links *links, vt_links_plugin_fn fn, void *ctx)
{
    const uint32_t count = atomic_load(&links->slot_count);

    for (uint32_t slot = 0; slot < count; slot++) {
        const struct vt_peer *peer = vt_peer_at(links, slot);

        for (uint32_t i = 0; peer->conn != NULL && i < peer->plugin_count;
             i++) {
            fn(ctx, peer->name, &peer->plugins[i]);
        }
    }
}
