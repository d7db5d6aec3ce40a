/* SPDX-License-Identifier: Apache-2.0
 *
 * forks.c - see forks.h.
 */
#include "net/forks.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "net/problems.h"

#include <inttypes.h>
#include <pthread.h>
#include <stdio.h>
#include <string.h>

#define ID_TEXT_SIZE 72u

static const enum vt_cause causes[] = {[VT_FORK_STOPS_CHAIN] = VT_CAUSE_FORK,
                                       [VT_FORK_STOPS_READER] =
                                           VT_CAUSE_READER_FORK,
                                       [VT_FORK_OF_PEER] = VT_CAUSE_PEER_FORK};

/* There is at most one entry for each peer and reader of a chain. */
struct entry {
    struct entry *next;
    char chain[33];
    struct vt_fork fork;
    const char *cure;
};

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static struct entry *entries;

static void name_block(const struct vt_hash *id, const char *if_zero,
                       char out[ID_TEXT_SIZE])
{
    char hex[65];

    vt_hex_encode(id->b, sizeof id->b, hex);
    if (vt_hash_is_zero(id)) {
        (void)snprintf(out, ID_TEXT_SIZE, "%s", if_zero);
    } else {
        (void)snprintf(out, ID_TEXT_SIZE, "block %s", hex);
    }
}

void vt_fork_describe(const struct vt_fork *fork, char out[VT_FORK_TEXT_SIZE])
{
    char ours[ID_TEXT_SIZE];
    char theirs[ID_TEXT_SIZE];

    name_block(&fork->id, "no block", ours);
    name_block(&fork->other_id, "another block", theirs);
    (void)snprintf(out, VT_FORK_TEXT_SIZE,
                   "fork at height %" PRIu64
                   "%s: this node has %s, but %s has %s",
                   fork->height, fork->is_first ? "" : " or below", ours,
                   fork->other, theirs);
}

/* Returns the link to the next such entry, or the empty link at the end. */
static struct entry **find(struct entry **link, const char *chain,
                           enum vt_fork_effect effect, const char *other)
{
    while (*link != NULL &&
           ((*link)->fork.effect != effect ||
            strcmp((*link)->chain, chain) != 0 ||
            (other != NULL && strcmp((*link)->fork.other, other) != 0))) {
        link = &(*link)->next;
    }
    return link;
}

/* A problem has one message, so it describes the oldest report. */
static void update_problem(const char *chain, enum vt_fork_effect effect)
{
    struct entry *first = *find(&entries, chain, effect, NULL);
    char text[VT_FORK_TEXT_SIZE];
    char more[40] = "";
    unsigned others = 0;

    if (first == NULL) {
        (void)vt_problem_resolve(causes[effect], chain);
        return;
    }
    for (struct entry *at = *find(&first->next, chain, effect, NULL);
         at != NULL; at = *find(&at->next, chain, effect, NULL)) {
        others++;
    }
    if (others > 0) {
        (void)snprintf(more, sizeof more, " (and %u more)", others);
    }
    vt_fork_describe(&first->fork, text);
    vt_problem_report(causes[effect], chain, "%s%s%s%s", text, more,
                      first->cure == NULL ? "" : "; ",
                      first->cure == NULL ? "" : first->cure);
}

void vt_fork_report(const char *chain, const struct vt_fork *fork,
                    const char *cure)
{
    struct entry **link;

    (void)pthread_mutex_lock(&lock);
    link = find(&entries, chain, fork->effect, fork->other);
    if (*link == NULL) {
        *link = vt_alloc(sizeof **link);
    }
    if (*link != NULL) {
        (void)snprintf((*link)->chain, sizeof(*link)->chain, "%s", chain);
        (*link)->fork = *fork;
        (*link)->cure = cure;
        update_problem(chain, fork->effect);
    }
    (void)pthread_mutex_unlock(&lock);
}

void vt_fork_resolve(const char *chain, enum vt_fork_effect effect,
                     const char *other)
{
    int has_changed = 0;

    (void)pthread_mutex_lock(&lock);
    for (struct entry **link = find(&entries, chain, effect, other);
         *link != NULL; link = find(link, chain, effect, other)) {
        struct entry *entry = *link;

        *link = entry->next;
        vt_free(entry);
        has_changed = 1;
    }
    if (has_changed) {
        update_problem(chain, effect);
    }
    (void)pthread_mutex_unlock(&lock);
}

void vt_forks_forget(const char *chain)
{
    vt_fork_resolve(chain, VT_FORK_STOPS_CHAIN, NULL);
    vt_fork_resolve(chain, VT_FORK_STOPS_READER, NULL);
    vt_fork_resolve(chain, VT_FORK_OF_PEER, NULL);
}

int vt_fork_of_chain(const char *chain, struct vt_fork *out)
{
    const struct entry *entry;

    (void)pthread_mutex_lock(&lock);
    entry = *find(&entries, chain, VT_FORK_STOPS_CHAIN, NULL);
    if (entry != NULL) {
        *out = entry->fork;
    }
    (void)pthread_mutex_unlock(&lock);
    return entry != NULL;
}
