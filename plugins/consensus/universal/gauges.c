/* SPDX-License-Identifier: Apache-2.0
 *
 * gauges.c - what this node does in each of its roles, for /metrics and
 * `vtchain chain status`: a member verifies batches and collects cuts,
 * everybody accepts what is final.
 */
#include "inside.h"

#include "common/plugin.h"

#define NS_IN_US 1000u
#define WEIGHT 8u /* a new value counts an eighth */

static const struct cs_gauge gauges[UNI_GAUGES] = {
    {"verifier_shard", "", "Shard of this member, -1 for an observer."},
    {"verifier_batches", "", "Batches of the own lane in this epoch."},
    {"verifier_witnessed", "", "Batches of others this member signed for."},
    {"verifier_spared", "",
     "Transactions of this epoch that others checked in place of this member."},
    {"verifier_wait", "us",
     "From an own batch to its certificate, moving average."},
    {"collector_view", "", "View of the ordering core."},
    {"collector_final_height", "", "Last final height."},
    {"collector_interval", "us",
     "From one final cut to the next, moving average."},
    {"acceptor_lag", "", "Final heights that are not executed yet."},
    {"host_lag", "nanoseconds",
     "How far this node is behind with its own work, recent peak."},
};

void uni_gauges_declare(struct vt_cs *cs)
{
    cs_declare_gauges(cs->host, gauges, cs->gauge, UNI_GAUGES);
}

void uni_average(uint64_t *us, uint64_t from_ns, uint64_t to_ns)
{
    uint64_t one = (to_ns - from_ns) / NS_IN_US;

    *us = *us == 0 ? one : *us - *us / WEIGHT + one / WEIGHT;
}

void uni_gauges(struct vt_cs *cs)
{
    const int64_t now[UNI_GAUGES] = {
        uni_is_member(cs) ? (int64_t)cs->seats.shard_of[cs->self] : -1,
        (int64_t)cs->own_seq,
        (int64_t)cs->counted,
        (int64_t)cs->spared,
        (int64_t)cs->witness_us,
        (int64_t)bft_view(cs->bft),
        (int64_t)uni_root(cs)->height,
        (int64_t)cs->cut_us,
        (int64_t)(uni_root(cs)->height - cs->applied),
        (int64_t)(cs_lag_ns(&cs->box.lag, cs->box.now_ns) / CS_LAG_MS *
                  CS_LAG_MS)};

    cs_emit_gauges(&cs->box, now, cs->gauge_told, cs->gauge, UNI_GAUGES);
}
