/* SPDX-License-Identifier: Apache-2.0
 *
 * fork_watch.c - see fork_watch.h.
 */
#include "node/fork_watch.h"

#include "base/log.h"
#include "net/forks.h"

#include <stdio.h>
#include <string.h>

#define CURE_CHAIN                                                             \
    "to keep this node's history run `vtchain chain keep-history NODE.ini`, "  \
    "or to take the other move the chain's folder away, and then restart"
#define CURE_ANCHOR                                                            \
    "anchors have stopped; restore the history that the parent has anchored"

static const char *name_of(const struct vt_fork_watch *watch)
{
    return vt_chain_conf(watch->chain)->name;
}

static void name_peer(const struct vt_fork_watch *watch, uint32_t peer,
                      struct vt_fork *fork)
{
    char name[65];

    if (watch->links != NULL && peer != VT_PEER_NONE &&
        vt_links_peer_name(watch->links, vt_chain_id(watch->chain), peer,
                           name)) {
        (void)snprintf(fork->other, sizeof fork->other, "peer %s", name);
    }
}

static void report_stop(struct vt_fork_watch *watch)
{
    const struct vt_fork_evidence *stop = vt_chain_stopped_at(watch->chain);
    struct vt_err err = VT_ERR_INIT;
    const int is_new = stop != NULL && watch->record.stop.fork.height == 0;

    if (stop == NULL) {
        return;
    }
    if (is_new) {
        watch->record.stop = *stop;
        name_peer(watch, stop->peer, &watch->record.stop.fork);
    }
    /* Saving only once leaves a later decision of the operator in place. */
    if (!watch->is_saved) {
        watch->is_saved =
            vt_fork_record_save(watch->dir, &watch->record, &err) == VT_OK;
    }
    if (is_new && !watch->is_saved) {
        vt_log("node", VT_LOG_ERROR, "%s: a restart would forget the fork: %s",
               name_of(watch), err.text);
    }
    vt_fork_report(name_of(watch), &watch->record.stop.fork, CURE_CHAIN);
}

static void report_peers(struct vt_fork_watch *watch)
{
    /* A stopped chain's own report says all. */
    const size_t max =
        vt_chain_stopped_at(watch->chain) == NULL ? VT_FORKED_PEERS_NAMED : 0;
    char now[VT_FORKED_PEERS_NAMED][VT_FORK_OTHER_SIZE] = {""};
    struct vt_peer_history peer;
    size_t count = 0;

    for (size_t i = 0; vt_chain_peer_history(watch->chain, i, &peer); i++) {
        vt_links_count_archive(watch->links, vt_chain_id(watch->chain),
                               peer.peer, peer.agrees);
        if (peer.fork != NULL && count < max) {
            struct vt_fork fork = *peer.fork;

            name_peer(watch, peer.peer, &fork);
            vt_fork_report(name_of(watch), &fork, NULL);
            memcpy(now[count++], fork.other, sizeof fork.other);
        }
    }
    for (size_t i = 0; i < VT_FORKED_PEERS_NAMED; i++) {
        size_t at = 0;

        while (at < count && strcmp(now[at], watch->peers[i]) != 0) {
            at++;
        }
        if (at == count && watch->peers[i][0] != '\0') {
            vt_fork_resolve(name_of(watch), VT_FORK_OF_PEER, watch->peers[i]);
        }
    }
    memcpy(watch->peers, now, sizeof now);
}

void vt_fork_watch_update(struct vt_fork_watch *watch)
{
    struct vt_fork anchor;

    if (watch->chain == NULL) {
        return; /* it is still being opened */
    }
    report_stop(watch);
    if (watch->links != NULL) {
        report_peers(watch);
    }
    if (vt_chain_anchor_conflict(watch->chain, &anchor)) {
        vt_fork_report(name_of(watch), &anchor, CURE_ANCHOR);
    } else {
        vt_fork_resolve(name_of(watch), anchor.effect, anchor.other);
    }
}

vt_status vt_fork_watch_begin(struct vt_fork_watch *watch,
                              struct vt_chain *chain, struct vt_links *links,
                              const char *dir, struct vt_err *err)
{
    struct vt_fork_record record;
    const vt_status status = vt_fork_record_load(dir, &record, err);

    if (status != VT_OK) {
        return status;
    }
    *watch = (struct vt_fork_watch){
        .chain = chain, .links = links, .dir = dir, .record = record};
    vt_fork_resolve(name_of(watch), VT_FORK_STOPS_CHAIN, NULL);
    vt_fork_resolve(name_of(watch), VT_FORK_OF_PEER, NULL);
    vt_chain_recall_conflict(chain, &record.stop, record.abandoned_ms);
    watch->is_saved = vt_chain_stopped_at(chain) != NULL;
    if (watch->is_saved || record.stop.fork.height == 0) {
        report_stop(watch);
        return VT_OK;
    }
    /* The log was replaced, which ends the conflict. */
    watch->record.stop = (struct vt_fork_evidence){0};
    return vt_fork_record_save(dir, &watch->record, err);
}
