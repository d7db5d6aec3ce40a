/* SPDX-License-Identifier: Apache-2.0
 *
 * attested.h - compares what a parent has accepted about a subchain with the
 * subchain that the node runs. Arguments are borrowed. Thread: main.
 */
#ifndef VT_MODULES_MOVES_CLI_ATTESTED_H
#define VT_MODULES_MOVES_CLI_ATTESTED_H

#include "modules/moves/cli/legs.h"

enum vt_attested_state {
    VT_ATTESTED_UNKNOWN, /* There is none, or the node lacks its block. */
    VT_ATTESTED_OWN,
    VT_ATTESTED_AHEAD,  /* It is higher than the last block, and not older. */
    VT_ATTESTED_FOREIGN /* It has another root, or is higher and older. */
};

/* Compares the attested state in `exit`, a result of exit.get, with the
 * subchain that the node runs. Returns 0 or an exit code. */
int vt_cli_compare_attested(struct vt_cli *cli, const char *subchain,
                            const struct vt_json *exit,
                            enum vt_attested_state *out);
/* The same for the settled state. It never gives VT_ATTESTED_AHEAD, so call it
 * only if the node is not behind. */
int vt_cli_compare_settled(struct vt_cli *cli, const char *subchain,
                           const struct vt_json *exit,
                           enum vt_attested_state *out);
/* Fails if the leg enters a subchain whose funds others than its validators
 * could release, whose attested state is not its own, or whose escrow is short.
 * It waits up to
 * --timeout for the parent to learn a change. Returns 0 or an exit code. */
int vt_cli_move_check_attesters(struct vt_cli *cli,
                                const struct vt_move_leg *leg);

#endif
