/* SPDX-License-Identifier: Apache-2.0
 *
 * lag.h - how far this node's host is behind with its own work.
 *
 * A timeout that is shorter than the host's queues repeats work that is merely
 * waiting, which makes the queues longer. Consensus plugins therefore keep
 * their timeouts above a multiple of the lag: the recent peak of the time the
 * host took to answer a request or to deliver a timer. Only local work is
 * measured, so a peer cannot raise the lag by being slow or silent.
 *
 * One heavy block can take far longer than the lag may be, on a host that is
 * otherwise responsive. The execution time is therefore measured separately.
 * It lengthens only the waits that include the execution of a block.
 *
 * A zeroed struct is ready for use and owns no memory. It belongs to the
 * chain's thread, and no function can fail.
 */
#ifndef VT_CONSENSUS_COMMON_LAG_H
#define VT_CONSENSUS_COMMON_LAG_H

#include <vt/consensus.h>

#include <string.h>

#define CS_LAG_MS UINT64_C(1000000)
#define CS_LAG_MAX_NS (4000 * CS_LAG_MS)
#define CS_LAG_STEP_NS (100 * CS_LAG_MS)   /* see cs_lag_sample() */
#define CS_LAG_FADE_NS (1000 * CS_LAG_MS)  /* a peak fades over this time, */
#define CS_LAG_FADE_PEAKS 8u               /* plus this multiple of itself */
#define CS_LAG_LOST_NS (60000 * CS_LAG_MS) /* then a probe is reused */
#define CS_LAG_PROBES 16u                  /* requests timed at once */

/* The shortest waits, as multiples of the lag. */
#define CS_LAGS_RETRANSMIT 3u /* for an answer from a peer */
#define CS_LAGS_REQUEST 4u    /* for an answer from the host */
#define CS_LAGS_VIEW 8u       /* for a leader's block and the votes on it */

#define CS_EXEC_MIN_NS (250 * CS_LAG_MS) /* the lag covers anything shorter */
#define CS_EXEC_MAX_NS (300000 * CS_LAG_MS)
/* Answers this close together belong to one repeated request. */
#define CS_EXEC_BURST_NS (10 * CS_LAG_MS)
#define CS_EXEC_KEPT 64u  /* a peak lasts for this multiple of itself */
#define CS_EXECS_ROUND 4u /* one build and one check, with a margin of two */

struct cs_lag_probe {
    uint64_t token; /* 0: the probe is free */
    uint64_t since_ns;
    uint32_t executes; /* the request may execute a block */
};

/* When the host first found a block good. */
#define CS_LAG_ACCEPTED 64u
struct cs_lag_accepted {
    uint8_t id[32];
    uint64_t at_ns;
};

struct cs_lag {
    uint64_t peak_ns, peak_at_ns;
    uint64_t exec_ns, exec_at_ns;
    uint64_t accepted_count;
    struct cs_lag_accepted accepted[CS_LAG_ACCEPTED]; /* a ring */
    struct cs_lag_probe probes[CS_LAG_PROBES];
};

/* Returns the current lag, at most CS_LAG_MAX_NS. */
static inline uint64_t cs_lag_ns(const struct cs_lag *lag, uint64_t now_ns)
{
    uint64_t fade_ms =
        (CS_LAG_FADE_NS + CS_LAG_FADE_PEAKS * lag->peak_ns) / CS_LAG_MS;
    uint64_t age_ms = (now_ns - lag->peak_at_ns) / CS_LAG_MS;

    return age_ms >= fade_ms ? 0 : lag->peak_ns * (fade_ms - age_ms) / fade_ms;
}

/* Records one delay. It can only double the lag and add a step, because a
 * process that was suspended once is not overloaded. */
static inline void cs_lag_sample(struct cs_lag *lag, uint64_t now_ns,
                                 uint64_t delay_ns)
{
    uint64_t current_ns = cs_lag_ns(lag, now_ns);
    uint64_t limit_ns = 2 * current_ns + CS_LAG_STEP_NS;

    if (delay_ns > current_ns) {
        limit_ns = limit_ns < CS_LAG_MAX_NS ? limit_ns : CS_LAG_MAX_NS;
        lag->peak_ns = delay_ns < limit_ns ? delay_ns : limit_ns;
        lag->peak_at_ns = now_ns;
    }
}

/* Returns the recent peak of the time that a slow block took to build or to
 * check, or 0. It falls with every final block rather than with time, so that
 * it lasts until enough validators have measured it. */
static inline uint64_t cs_lag_exec_ns(const struct cs_lag *lag, uint64_t now_ns)
{
    return lag->exec_ns >= CS_EXEC_MIN_NS &&
                   now_ns - lag->exec_at_ns < CS_EXEC_KEPT * lag->exec_ns
               ? lag->exec_ns
               : 0;
}

/* Returns 0 if the block is not among the latest that were found good. */
static inline uint64_t cs_lag_accepted_ns(const struct cs_lag *lag,
                                          const uint8_t id[32])
{
    for (uint32_t i = 0; i < CS_LAG_ACCEPTED; i++) {
        if (memcmp(lag->accepted[i].id, id, 32) == 0) {
            return lag->accepted[i].at_ns;
        }
    }
    return 0;
}

/* Notes a verdict, and returns the time from which its wait counts as
 * execution. A faulty leader must gain no time from a bad block, nor from
 * delaying the verdict on a parent. */
static inline uint64_t cs_lag_verdict(struct cs_lag *lag,
                                      const struct vt_ev_block *ev)
{
    if (ev->verdict == VT_GOOD && cs_lag_accepted_ns(lag, ev->id) == 0) {
        struct cs_lag_accepted *entry =
            &lag->accepted[lag->accepted_count++ % CS_LAG_ACCEPTED];

        memcpy(entry->id, ev->id, 32);
        entry->at_ns = ev->h.now_ns;
    }
    return ev->verdict == VT_BAD ? ev->h.now_ns
                                 : cs_lag_accepted_ns(lag, ev->parent);
}

/* No execution for this request began before `ready_ns`. */
static inline void cs_lag_answer(struct cs_lag *lag, uint64_t now_ns,
                                 const struct cs_lag_probe *probe,
                                 uint64_t ready_ns)
{
    const uint64_t delay_ns = now_ns - probe->since_ns;
    const uint64_t exec_ns =
        ready_ns > probe->since_ns ? now_ns - ready_ns : delay_ns;
    const int is_slow = probe->executes && exec_ns >= CS_EXEC_MIN_NS;

    if (!is_slow || now_ns - lag->exec_at_ns >= CS_EXEC_BURST_NS) {
        cs_lag_sample(lag, now_ns, delay_ns);
    }
    if (is_slow) {
        if (exec_ns > cs_lag_exec_ns(lag, now_ns)) {
            lag->exec_ns = exec_ns < CS_EXEC_MAX_NS ? exec_ns : CS_EXEC_MAX_NS;
        }
        lag->exec_at_ns = now_ns;
    }
}

/* Starts timing an effect that the host answers without help from peers. */
static inline void cs_lag_request(struct cs_lag *lag, uint64_t now_ns,
                                  const struct vt_eff *eff)
{
    const uint32_t executes = eff->type == VT_EFF_VALIDATE ||
                              eff->type == VT_EFF_BUILD ||
                              eff->type == VT_EFF_JOIN;

    if (!executes && eff->type != VT_EFF_VERIFY && eff->type != VT_EFF_BATCH &&
        eff->type != VT_EFF_SIGN) {
        return;
    }
    for (uint32_t i = 0; i < CS_LAG_PROBES; i++) {
        struct cs_lag_probe *probe = &lag->probes[i];
        /* Half of the probes outlast the slowest block. */
        const uint64_t lost_ns =
            probe->executes && i % 2 == 0 ? CS_EXEC_MAX_NS : CS_LAG_LOST_NS;

        if (probe->token == 0 || now_ns - probe->since_ns >= lost_ns) {
            *probe = (struct cs_lag_probe){eff->token, now_ns, executes};
            return;
        }
    }
}

/* Call this with every event. An answer counts even if the plugin has given up
 * waiting for it. */
static inline void cs_lag_event(struct cs_lag *lag, const struct vt_ev *ev)
{
    uint64_t token = 0;
    uint64_t ready_ns = 0;

    if (ev->type == VT_EV_VERIFIED || ev->type == VT_EV_SIGNED) {
        token = ((const struct vt_ev_done *)(const void *)ev)->token;
    } else if (ev->type == VT_EV_VALIDATED || ev->type == VT_EV_BUILT) {
        const struct vt_ev_block *block =
            (const struct vt_ev_block *)(const void *)ev;

        token = block->token;
        if (ev->type == VT_EV_VALIDATED) {
            ready_ns = cs_lag_verdict(lag, block);
        }
    } else if (ev->type == VT_EV_APPLIED) {
        lag->exec_ns -= lag->exec_ns / 4;
    }
    for (uint32_t i = 0; token != 0 && i < CS_LAG_PROBES; i++) {
        struct cs_lag_probe *probe = &lag->probes[i];

        if (probe->token == token) {
            cs_lag_answer(lag, ev->now_ns, probe, ready_ns);
            *probe = (struct cs_lag_probe){0};
            return;
        }
    }
}

#endif
