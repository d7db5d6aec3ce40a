/* SPDX-License-Identifier: Apache-2.0
 *
 * problems.h - what is currently wrong with the machine under this node.
 *
 * A problem is reported once here and appears in the log, in node.status and as
 * the gauge vtchain_problem. Like the metrics, the list belongs to the process.
 * Thread: any.
 */
#ifndef VT_NET_PROBLEMS_H
#define VT_NET_PROBLEMS_H

#include <stddef.h>

enum vt_cause {
    /* Problems of the node. Their messages never name a chain, because callers
     * without access to that chain can read them. */
    VT_CAUSE_DISK_FULL,
    VT_CAUSE_DESCRIPTORS,
    VT_CAUSE_CLOCK_SKEW,
    VT_CAUSE_LISTEN_ADDRESS,
    VT_CAUSE_API_ADDRESS,
    VT_CAUSE_CHAIN_CLOSED,
    VT_CAUSE_RELOAD_FAILED,
    VT_CAUSE_RESTART_REQUIRED,
    VT_CAUSE_SERVICE,
    VT_CAUSE_SIGNER,
    VT_CAUSE_NOT_JOINED,
    /* Problems of one chain. */
    VT_CAUSE_STORAGE,
    VT_CAUSE_DISK_MAX,
    VT_CAUSE_NOT_RUNNING,
    VT_CAUSE_FILES_LOST,
    VT_CAUSE_READER,
    VT_CAUSE_PROPOSAL_TIME,
    VT_CAUSE_UNRECONCILED,
    VT_CAUSE_FUTURE_BLOCK,
    VT_CAUSE_FUTURE_GENESIS,
    VT_CAUSE_HISTORY_GAP,
    VT_CAUSE_ARCHIVE,
    /* These three are reported through forks.h. */
    VT_CAUSE_FORK,
    VT_CAUSE_READER_FORK,
    VT_CAUSE_PEER_FORK,
    VT_CAUSE_COUNT
};

/* In place of a chain's name. */
#define VT_WHOLE_NODE ""
#define VT_PROBLEM_CHAIN_SIZE 33u
#define VT_PROBLEM_MESSAGE_MAX 512u

struct vt_problem {
    enum vt_cause cause;
    char message[VT_PROBLEM_MESSAGE_MAX];
};

/* Static strings: the stable name, and what the operator should do. */
const char *vt_cause_name(enum vt_cause cause);
const char *vt_cause_fix(enum vt_cause cause);

/* Exports the node's series as 0, so that their first increase is visible. */
void vt_problems_init(void);
/* Adds the problem or updates its message. It is logged when it begins and
 * every five minutes while it keeps being reported. */
void vt_problem_report(enum vt_cause cause, const char *chain, const char *fmt,
                       ...) __attribute__((format(printf, 3, 4)));
/* Returns 1 if there was such a problem. */
int vt_problem_resolve(enum vt_cause cause, const char *chain);
int vt_problem_exists(enum vt_cause cause, const char *chain);
/* Whether a problem keeps the chain from running, if the node lacks it. */
int vt_problem_closes(const char *chain);
/* Replaces `chain` with the next name, in byte order, of a chain that has a
 * problem. Begin with an empty name. Returns 0 after the last one. */
int vt_problems_next_chain(char chain[VT_PROBLEM_CHAIN_SIZE]);
/* Copies the problems of the chain or the node and returns their number. */
size_t vt_problems_list(const char *chain,
                        struct vt_problem out[VT_CAUSE_COUNT]);

#endif
