/* SPDX-License-Identifier: Apache-2.0
 *
 * calls.h - what a plugin was asked last, and what it did: lines in memory that
 * outlives it, for `vtchain plugin debug`. Private to core/tools/conform.
 *
 * Functions of the plugin's tables are called through others that write a line
 * before. They make no system call and take no lock, so every test can be
 * watched.
 */
#ifndef VT_CONFORM_CALLS_H
#define VT_CONFORM_CALLS_H

#include "conform/trial.h"

#define VT_CALLS_KEPT 4096u
#define VT_CALLS_LINE 116u

struct vt_calls_line {
    uint32_t who; /* member of an engine's group; 0 with other kinds */
    uint32_t is_effect;
    char text[VT_CALLS_LINE];
};

struct vt_calls {
    uint64_t count; /* of all lines; the last ones are kept */
    struct vt_calls_line line[VT_CALLS_KEPT];
};

/* From now on t->module is a copy whose calls go to t->calls. Once per
 * process. */
void vt_calls_watch(struct vt_trial *t);
/* What follows is not seen: nothing is better than something old. */
void vt_calls_forget(struct vt_trial *t);
/* The last call; and up to count before it of the same member. Each is a line,
 * followed by those of its effects, which are indented. */
void vt_calls_tell(const struct vt_calls *calls, uint32_t count,
                   struct vt_buf *call, struct vt_buf *before);

#endif
