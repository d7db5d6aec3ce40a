/* SPDX-License-Identifier: Apache-2.0
 *
 * clocks.c - see clocks.h.
 */
#include "net/clocks.h"

#include "chain/timestamps.h"
#include "net/links_int.h"
#include "net/problems.h"

#include <stdlib.h>

static int64_t ms_since(uint64_t mono_ns)
{
    return (int64_t)((vt_clock_mono_ns() - mono_ns) / 1000000u);
}

/* How far a clock that showed time_ms at mono_ns is ahead of ours now. A
 * correction of our own clock takes effect without a new sample. */
static int64_t offset_now(int64_t time_ms, uint64_t mono_ns)
{
    return time_ms + ms_since(mono_ns) - vt_clock_wall_ms();
}

static double seconds(int64_t offset_ms)
{
    return (double)llabs(offset_ms) / 1000;
}

static const char *direction(int64_t offset_ms)
{
    return offset_ms > 0 ? "ahead of" : "behind";
}

/* ---- peers --------------------------------------------------------------- */

struct survey {
    unsigned answered, skewed;
    const char *worst;
    int64_t worst_ms;
};

static void count_peer(struct survey *survey, const struct vt_peer *peer,
                       int64_t tolerance_ms)
{
    const struct vt_peer_clock *sample = &peer->conn->clock;
    const int64_t offset_ms = offset_now(sample->time_ms, sample->answered_ns);

    if (sample->answered_ns == 0) {
        return;
    }
    survey->answered++;
    if (llabs(offset_ms) - sample->error_ms <= tolerance_ms) {
        return;
    }
    survey->skewed++;
    if (llabs(offset_ms) > llabs(survey->worst_ms)) {
        survey->worst = peer->name;
        survey->worst_ms = offset_ms;
    }
}

static const char *suspect(const struct survey *survey)
{
    if (survey->answered == 1) {
        return "either may be wrong";
    }
    return 2 * survey->skewed > survey->answered
               ? "this node's is probably wrong"
               : "the peer's is probably wrong";
}

void vt_clocks_check_peers(struct vt_links *links, int64_t tolerance_ms)
{
    const uint32_t count = atomic_load(&links->slot_count);
    struct survey survey = {0};

    for (uint32_t slot = 0; slot < count; slot++) {
        struct vt_peer *peer = vt_peer_at(links, slot);

        if (peer->conn != NULL) {
            count_peer(&survey, peer, tolerance_ms);
            vt_clocks_query(peer->conn);
        }
    }
    vt_conn_reap(links);
    if (survey.worst == NULL) {
        (void)vt_problem_resolve(VT_CAUSE_CLOCK_SKEW, VT_WHOLE_NODE);
        return;
    }
    vt_problem_report(VT_CAUSE_CLOCK_SKEW, VT_WHOLE_NODE,
                      "this node's clock is %.1f s %s that of %s; %u of %u "
                      "peers differ by more than time_drift, so %s",
                      seconds(survey.worst_ms), direction(-survey.worst_ms),
                      survey.worst, survey.skewed, survey.answered,
                      suspect(&survey));
}

/* ---- chains -------------------------------------------------------------- */

static int64_t drift_ms(const struct vt_chain_config *config)
{
    return (int64_t)(config->time_drift_ns / 1000000u);
}

void vt_clocks_check_block(const struct vt_chain_config *config,
                           uint64_t height, int64_t time_ms)
{
    const int64_t ahead_ms = time_ms - vt_clock_wall_ms();
    const enum vt_cause cause =
        height == 0 ? VT_CAUSE_FUTURE_GENESIS : VT_CAUSE_FUTURE_BLOCK;

    if (height > 0) {
        (void)vt_problem_resolve(VT_CAUSE_FUTURE_GENESIS, config->name);
    }
    if (ahead_ms > drift_ms(config)) {
        vt_problem_report(cause, config->name,
                          "%s is %.0f s in the future by this node's clock",
                          height == 0 ? "genesis_time" : "the last final block",
                          seconds(ahead_ms));
    } else {
        (void)vt_problem_resolve(cause, config->name);
    }
}

/* Returns 1 if there was something to report. */
static int report_proposal(const struct vt_chain *chain,
                           const struct vt_chain_status *status)
{
    const struct vt_skewed_proposal *skewed = vt_timestamp_skew(chain);
    const int64_t tolerance_ms = drift_ms(vt_chain_conf(chain));
    struct vt_epoch_info epoch;
    int64_t offset_ms;

    /* It matters only while the proposal itself holds up the chain. */
    if (skewed == NULL || skewed->final_height != status->final_height ||
        status->mempool_runnable == 0 ||
        skewed->time_ms - vt_clock_wall_ms() <= tolerance_ms ||
        vt_chain_epoch(chain, skewed->epoch, &epoch) != VT_OK ||
        skewed->proposer >= epoch.member_count) {
        return 0;
    }
    offset_ms = offset_now(skewed->time_ms, skewed->seen_ns);
    vt_problem_report(VT_CAUSE_PROPOSAL_TIME, status->name,
                      "validator %s proposed a block dated %.1f s %s this "
                      "node's clock, more than time_drift allows",
                      epoch.member_names[skewed->proposer], seconds(offset_ms),
                      direction(offset_ms));
    return 1;
}

void vt_clocks_check_chain(const struct vt_chain *chain)
{
    struct vt_chain_status status;

    vt_chain_get_status(chain, &status);
    vt_clocks_check_block(vt_chain_conf(chain), status.executed_height,
                          status.final_time_ms);
    if (!report_proposal(chain, &status)) {
        (void)vt_problem_resolve(VT_CAUSE_PROPOSAL_TIME, status.name);
    }
}
