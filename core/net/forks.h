/* SPDX-License-Identifier: Apache-2.0
 *
 * forks.h - the forks that this process knows of. One report makes a problem
 * (problems.h), and so reaches the log, the status, `doctor` and the metrics.
 * api/forked.h tells clients. Arguments are borrowed. Thread: any.
 */
#ifndef VT_NET_FORKS_H
#define VT_NET_FORKS_H

#include "chain/fork.h"

#define VT_FORK_TEXT_SIZE 320u

/* Adds the fork, or replaces that of the same chain, effect and `other`. The
 * caller stops its own work. `cure` is a static clause that tells the operator
 * how to go on, such as "delete the cursor with events.forget", or NULL. */
void vt_fork_report(const char *chain, const struct vt_fork *fork,
                    const char *cure);
/* Withdraws a report, or with `other` NULL all of that effect. It is cheap if
 * there is none. */
void vt_fork_resolve(const char *chain, enum vt_fork_effect effect,
                     const char *other);
/* Withdraws all reports about a chain. */
void vt_forks_forget(const char *chain);
/* Returns 1 and the fork at which the chain has stopped, or else 0. */
int vt_fork_of_chain(const char *chain, struct vt_fork *out);
/* Writes one sentence with the height, both sides and both block ids. */
void vt_fork_describe(const struct vt_fork *fork, char out[VT_FORK_TEXT_SIZE]);

#endif
