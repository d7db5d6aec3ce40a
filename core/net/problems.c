/* SPDX-License-Identifier: Apache-2.0
 *
 * problems.c - see problems.h.
 */
#include "net/problems.h"

#include "base/alloc.h"
#include "base/log.h"
#include "net/loop.h"
#include "plugin/host.h"

#include <pthread.h>
#include <stdio.h>
#include <string.h>

#define LOG_AGAIN_NS UINT64_C(300000000000)
#define FIX_CLOCKS                                                             \
    "Compare `date -u` on the hosts and run `timedatectl set-ntp true` where " \
    "it is wrong."

static const struct {
    const char *name, *fix;
} causes[VT_CAUSE_COUNT] = {
    [VT_CAUSE_DISK_FULL] =
        {"disk_full", "Free space on that file system or enlarge it (`df -h`, "
                      "`df -i`). Do not delete files in the data folder."},
    [VT_CAUSE_DESCRIPTORS] =
        {"file_descriptors",
         "Raise the limit with `prlimit --pid PID --nofile=65536`, and with "
         "LimitNOFILE or `ulimit -n` for the next start."},
    [VT_CAUSE_CLOCK_SKEW] = {"clock_skew", FIX_CLOCKS},
    [VT_CAUSE_LISTEN_ADDRESS] =
        {"listen_address", "Restore the address (`ip address`), or change "
                           "[network] listen and restart the node."},
    [VT_CAUSE_API_ADDRESS] = {"api_address",
                              "Restore the address (`ip address`), or change "
                              "[api] listen and restart the node."},
    [VT_CAUSE_CHAIN_CLOSED] =
        {"chain_closed", "The log names the chain and the error (`journalctl "
                         "-u vtchaind`). The node keeps trying."},
    [VT_CAUSE_RELOAD_FAILED] =
        {"reload_failed",
         "Correct the error that the log names (`vtchain config check "
         "NODE.ini`), then run `systemctl reload vtchaind`."},
    [VT_CAUSE_RESTART_REQUIRED] = {"restart_required",
                                   "Run `systemctl restart vtchaind`."},
    [VT_CAUSE_SERVICE] =
        {"service",
         "If the message names a fork or a rebuild, retrying does not help; "
         "see \"Forks\" in recovery.md. Otherwise check the other system and "
         "the service's section in the INI; the service then catches up."},
    [VT_CAUSE_SIGNER] = {"signer", "Start the signer or restore the connection "
                                   "to it, and the node resumes voting. For "
                                   "refused votes, see signers.md."},
    [VT_CAUSE_NOT_JOINED] =
        {"not_joined", "`vtchain chain registry` names each and the cause. "
                       "Remove that, and run `vtchain chain join NAME`."},
    [VT_CAUSE_NOT_RUNNING] =
        {"not_running", "Remove that cause and restart the node. To do without "
                        "a subchain, run `vtchain chain leave NAME`."},
    [VT_CAUSE_STORAGE] =
        {"storage",
         "Check free space (`df -h`), limits (`prlimit --pid PID`) and the "
         "disk (`dmesg`), or the database server if the store has one. The "
         "chain resumes when writes succeed."},
    [VT_CAUSE_HISTORY_GAP] =
        {"history_gap",
         "Connect this node to one that has those blocks in its log or its "
         "archive; the node keeps "
         "asking. If they are lost, shorten [chain] retain, move the reader "
         "past them, or set [chain] archive_from above them. If the message "
         "names the disk, make room."},
    [VT_CAUSE_ARCHIVE] =
        {"archive", "Check the folder or the S3 server of [archive], and put "
                    "back a damaged object. The node retries, and prunes "
                    "nothing that it has not archived."},
    [VT_CAUSE_FORK] = {"fork",
                       "The chain has stopped here, because final "
                       "blocks conflict. Agree on one history with the "
                       "other operators; see \"Forks\" in recovery.md."},
    [VT_CAUSE_READER_FORK] =
        {"reader_fork", "The chain goes on; only that archive, service or "
                        "other reader has stopped. Find out what was undone "
                        "before you reset it; see \"Forks\" in recovery.md."},
    [VT_CAUSE_PEER_FORK] =
        {"peer_fork", "This node ignores that history. Agree on one with the "
                      "other operator; see \"Forks\" in recovery.md."},
    [VT_CAUSE_DISK_MAX] =
        {"disk_max",
         "Raise disk_max in that file. The chain resumes without a restart."},
    [VT_CAUSE_FILES_LOST] =
        {"files_lost", "The node fetches them if another data node has them. "
                       "Otherwise restore a backup with hosted files, or have "
                       "the owners repeat `vtchain file put`."},
    [VT_CAUSE_READER] =
        {"reader", "`vtchain rpc "
                   "events.cursors` lists the cursors, events.seek moves one, "
                   "and events.release deletes abandoned ones."},
    [VT_CAUSE_PROPOSAL_TIME] = {"proposal_time", FIX_CLOCKS
                                " If all are right by now, stop that validator "
                                "until the others have made a block."},
    [VT_CAUSE_UNRECONCILED] =
        {"unreconciled", "Start the custody operators, and then run `vtchain "
                         "settlement reconcile` on this node."},
    [VT_CAUSE_FUTURE_BLOCK] =
        {"future_block", "If `date -u` is wrong here, run `timedatectl set-ntp "
                         "true`. Otherwise the validators' clocks were ahead: "
                         "PoS, DPoS and PoW chains wait until that time."},
    [VT_CAUSE_FUTURE_GENESIS] = {"future_genesis",
                                 "If `date -u` is wrong here, run `timedatectl "
                                 "set-ntp true`. Otherwise wait, or create the "
                                 "chain again with an earlier genesis_time."},
};

/* There is at most one entry for each cause and chain. */
struct entry {
    struct entry *next;
    char chain[VT_PROBLEM_CHAIN_SIZE];
    uint64_t log_at_ns;
    struct vt_problem problem;
};

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static struct entry *entries;

const char *vt_cause_name(enum vt_cause cause)
{
    return causes[cause].name;
}

const char *vt_cause_fix(enum vt_cause cause)
{
    return causes[cause].fix;
}

static void update_metrics(enum vt_cause cause, const char *chain, int begins)
{
    char labels[96];

    if (chain[0] == '\0') {
        (void)snprintf(labels, sizeof labels, "cause=\"%s\"",
                       causes[cause].name);
    } else {
        (void)snprintf(labels, sizeof labels, "chain=\"%s\",cause=\"%s\"",
                       chain, causes[cause].name);
    }
    vt_metric_set(
        vt_metric_gauge("problem", labels, "1 while the problem lasts."),
        begins);
    vt_metric_add(
        vt_metric_counter("problems_total", labels, "Times the problem began."),
        (uint64_t)begins);
}

void vt_problems_init(void)
{
    for (enum vt_cause cause = 0; cause < VT_CAUSE_STORAGE; cause++) {
        update_metrics(cause, VT_WHOLE_NODE, 0);
    }
}

/* Returns the link to the entry, or the empty link at the end of the list. */
static struct entry **find(enum vt_cause cause, const char *chain)
{
    struct entry **link = &entries;

    while (*link != NULL && ((*link)->problem.cause != cause ||
                             strcmp((*link)->chain, chain) != 0)) {
        link = &(*link)->next;
    }
    return link;
}

static struct entry *find_or_add(enum vt_cause cause, const char *chain)
{
    struct entry **link = find(cause, chain);

    if (*link != NULL) {
        return *link;
    }
    *link = vt_alloc(sizeof **link);
    if (*link != NULL) {
        (*link)->problem.cause = cause;
        (void)snprintf((*link)->chain, sizeof(*link)->chain, "%s", chain);
        update_metrics(cause, chain, 1);
    }
    return *link;
}

void vt_problem_report(enum vt_cause cause, const char *chain, const char *fmt,
                       ...)
{
    const uint64_t now_ns = vt_clock_mono_ns();
    struct vt_problem problem = {.cause = cause};
    struct entry *entry;
    int must_log = 1;
    va_list args;

    va_start(args, fmt);
    (void)vsnprintf(problem.message, sizeof problem.message, fmt, args);
    va_end(args);
    (void)pthread_mutex_lock(&lock);
    entry = find_or_add(cause, chain);
    if (entry != NULL) {
        entry->problem = problem;
        must_log = now_ns >= entry->log_at_ns;
        if (must_log) {
            entry->log_at_ns = now_ns + LOG_AGAIN_NS;
        }
    }
    (void)pthread_mutex_unlock(&lock);
    if (must_log) {
        vt_log("node", VT_LOG_WARN, "%s%s%s. %s", chain,
               chain[0] == '\0' ? "" : ": ", problem.message,
               causes[cause].fix);
    }
}

int vt_problem_resolve(enum vt_cause cause, const char *chain)
{
    struct entry **link;
    struct entry *entry;

    (void)pthread_mutex_lock(&lock);
    link = find(cause, chain);
    entry = *link;
    if (entry != NULL) {
        *link = entry->next;
        update_metrics(cause, chain, 0);
    }
    (void)pthread_mutex_unlock(&lock);
    if (entry == NULL) {
        return 0;
    }
    /* The message is repeated because a full disk may have lost the first. */
    vt_log("node", VT_LOG_INFO, "%s%sresolved: %s", chain,
           chain[0] == '\0' ? "" : ": ", entry->problem.message);
    vt_free(entry);
    return 1;
}

int vt_problem_exists(enum vt_cause cause, const char *chain)
{
    int exists;

    (void)pthread_mutex_lock(&lock);
    exists = *find(cause, chain) != NULL;
    (void)pthread_mutex_unlock(&lock);
    return exists;
}

int vt_problem_closes(const char *chain)
{
    return vt_problem_exists(VT_CAUSE_STORAGE, chain) ||
           vt_problem_exists(VT_CAUSE_DISK_MAX, chain) ||
           vt_problem_exists(VT_CAUSE_NOT_RUNNING, chain);
}

int vt_problems_next_chain(char chain[VT_PROBLEM_CHAIN_SIZE])
{
    const struct entry *next = NULL;

    (void)pthread_mutex_lock(&lock);
    for (const struct entry *at = entries; at != NULL; at = at->next) {
        if (strcmp(at->chain, chain) > 0 &&
            (next == NULL || strcmp(at->chain, next->chain) < 0)) {
            next = at;
        }
    }
    if (next != NULL) {
        memcpy(chain, next->chain, sizeof next->chain);
    }
    (void)pthread_mutex_unlock(&lock);
    return next != NULL;
}

size_t vt_problems_list(const char *chain,
                        struct vt_problem out[VT_CAUSE_COUNT])
{
    size_t count = 0;

    (void)pthread_mutex_lock(&lock);
    for (const struct entry *at = entries; at != NULL; at = at->next) {
        if (strcmp(at->chain, chain) == 0) {
            out[count++] = at->problem;
        }
    }
    (void)pthread_mutex_unlock(&lock);
    return count;
}
