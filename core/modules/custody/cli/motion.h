/* SPDX-License-Identifier: Apache-2.0
 *
 * motion.h - sends a governor's approval, and says what has to happen next.
 * Functions borrow their arguments. Thread: main.
 */
#ifndef VT_MODULES_CUSTODY_CLI_MOTION_H
#define VT_MODULES_CUSTODY_CLI_MOTION_H

#include "modules/custody/cli/lookup.h"

enum vt_motion_stage {
    VT_MOTION_VOTING,   /* More governors must approve it. */
    VT_MOTION_CHECKING, /* The operators must check it. */
    VT_MOTION_REFUSED,  /* One of them objects. */
    VT_MOTION_OPEN
};

struct vt_cli_motion {
    uint16_t kind;
    const void *record;
    const struct vt_json *network; /* as it was before, or NULL */
    int follows;                   /* Wait while the operators check it. */
    int has_passed; /* For `report`: the node has said that it applies. */
    /* Describes the state of the chain, unless that shows nothing of the
     * motion. Returns 0 or an exit code. */
    int (*report)(struct vt_cli *cli, const struct vt_cli_motion *motion,
                  struct vt_buf *text, enum vt_motion_stage *stage);
};

/* Returns the exit code. */
int vt_cli_send_motion(struct vt_cli *cli, struct vt_cli_motion *motion);
/* The stage of a vault's or an asset's proposal. Appends an objection. */
enum vt_motion_stage vt_cli_stage_of(const struct vt_json *proposal,
                                     struct vt_buf *text);

#endif
