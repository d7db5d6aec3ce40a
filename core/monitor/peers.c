/* SPDX-License-Identifier: Apache-2.0
 *
 * peers.c - validators that are unreachable, lag behind, or have misbehaved.
 * Heights are what the peers claim; evidence is signed.
 */
#include "base/alloc.h"
#include "base/bytes.h"
#include "monitor/inside.h"
#include "net/loop.h"

#include <inttypes.h>
#include <stdio.h>

struct vt_peer_watch {
    const char *name; /* lives as long as the chain */
    uint64_t connected_ns;
    /* The peer must reach our height of target_ns within [monitor] peer_lag. */
    uint64_t target_height, target_ns;
};

static void resolve(struct vt_monitor *m, enum vt_finding_kind kind,
                    const struct vt_peer_watch *watch)
{
    vt_findings_resolve(m->findings, kind, NULL, watch->name);
}

/* Validators that stay keep their history, however short the epochs are. */
static int follow_epoch(struct vt_monitor *m, uint64_t number, uint64_t now_ns)
{
    struct vt_peers *peers = &m->peers;
    struct vt_epoch_info epoch;
    struct vt_peer_watch *list;

    if (vt_chain_epoch(m->chain, number, &epoch) != VT_OK ||
        (list = vt_alloc_array(epoch.member_count, sizeof *list)) == NULL) {
        return 0;
    }
    for (uint32_t i = 0; i < epoch.member_count; i++) {
        list[i] =
            (struct vt_peer_watch){epoch.member_names[i], now_ns, 0, now_ns};
    }
    for (uint32_t old = 0; old < peers->count; old++) {
        uint32_t i = 0;

        while (i < epoch.member_count &&
               strcmp(list[i].name, peers->list[old].name) != 0) {
            i++;
        }
        if (i < epoch.member_count) {
            list[i] = peers->list[old];
        } else {
            resolve(m, VT_FINDING_PEER_DOWN, &peers->list[old]);
            resolve(m, VT_FINDING_PEER_LAGGING, &peers->list[old]);
        }
    }
    vt_free(peers->list);
    peers->list = list;
    peers->count = epoch.member_count;
    peers->epoch = number;
    return 1;
}

static void check_validator(struct vt_monitor *m, uint32_t index,
                            uint64_t height, uint64_t now_ns)
{
    struct vt_peer_watch *watch = &m->peers.list[index];
    const uint64_t lag_ns = m->config.peer_lag_ns;
    const int is_late = now_ns - watch->target_ns > lag_ns;
    struct vt_report report = {.cause = vt_view_str(watch->name),
                               .height = height};
    uint64_t peer_height = 0;
    const enum vt_link link = vt_chain_validator(m->chain, index, &peer_height);

    if (link != VT_LINK_DOWN && link != VT_LINK_NO_ROLE) {
        watch->connected_ns = now_ns;
        resolve(m, VT_FINDING_PEER_DOWN, watch);
    } else if (now_ns - watch->connected_ns > lag_ns) {
        report.kind = VT_FINDING_PEER_DOWN;
        vt_findings_report(m->findings, &report,
                           "validator %s is not connected", watch->name);
    }
    if (link != VT_LINK_UP || peer_height >= watch->target_height) {
        if (!is_late) {
            resolve(m, VT_FINDING_PEER_LAGGING, watch);
        }
        watch->target_height = height;
        watch->target_ns = now_ns;
    } else if (is_late) {
        report.kind = VT_FINDING_PEER_LAGGING;
        vt_findings_report(m->findings, &report,
                           "validator %s was at height %" PRIu64
                           " when this node was at %" PRIu64,
                           watch->name, peer_height, height);
    }
}

static void read_evidence(struct vt_monitor *m, uint64_t height)
{
    struct vt_evidence_info evidence;

    for (size_t i = 0; vt_chain_evidence(m->chain, i, &evidence) == VT_OK;
         i++) {
        if (evidence.is_verified) {
            vt_findings_report(
                m->findings,
                &(struct vt_report){.kind = VT_FINDING_MISBEHAVIOUR,
                                    .cause = vt_view_str(evidence.name),
                                    .height = height},
                "validator %s signed statements that break rule %" PRIu32
                " of %s in epoch %" PRIu64,
                evidence.name, evidence.kind, evidence.engine, evidence.epoch);
        }
    }
}

void vt_peers_check(struct vt_monitor *m, const struct vt_chain_status *status)
{
    const uint64_t now_ns = vt_clock_mono_ns();

    if (m->peers.has_new_evidence) {
        m->peers.has_new_evidence = 0;
        read_evidence(m, status->executed_height);
    }
    /* A halted chain no longer hears the heights of its peers. */
    if (status->halted ||
        ((m->peers.count == 0 || m->peers.epoch != status->epoch) &&
         !follow_epoch(m, status->epoch, now_ns))) {
        return;
    }
    for (uint32_t i = 0; i < m->peers.count; i++) {
        check_validator(m, i, status->executed_height, now_ns);
    }
}
