/* SPDX-License-Identifier: Apache-2.0
 *
 * legs.h - splits a cross-chain transfer into the legs that the rules allow.
 * Arguments are borrowed. Thread: main.
 */
#ifndef VT_MODULES_MOVES_CLI_LEGS_H
#define VT_MODULES_MOVES_CLI_LEGS_H

#include "cli/cli.h"
#include "wire/names.h"
#include "wire/tx.h"

#define VT_MOVE_LEGS_MAX 8u

struct vt_move_leg {
    char from[VT_CHAIN_NAME_MAX + 1], to[VT_CHAIN_NAME_MAX + 1];
    struct vt_hash from_id, to_id;
    struct vt_hash asset; /* its id on `from` */
    int is_free;          /* an arrival has earned it a free send */
    int is_relayed;       /* as vt_cli_move_is_relayed() tells */
};

struct vt_move_legs {
    struct vt_move_leg at[VT_MOVE_LEGS_MAX];
    size_t count;
};

/* Returns 0 or an exit code, as does the next. *out is 1 if the validators
 * complete and refund the transfers between these chains by themselves. */
int vt_cli_move_is_relayed(struct vt_cli *cli, const char *from, const char *to,
                           int *out);
int vt_cli_move_legs(struct vt_cli *cli, const char *from, const char *to,
                     const struct vt_hash *asset, struct vt_move_legs *out);

struct vt_move_arrival {
    struct vt_hash asset; /* its id on the leg's destination */
    int is_home;          /* that chain has locked the asset */
};

/* Tells what a leg brings to its destination. Returns 0 or an exit code. */
int vt_cli_move_arrival(struct vt_cli *cli, const struct vt_move_leg *leg,
                        struct vt_move_arrival *out);
/* Fails if the last of several legs enters a subchain that is closing or closed
 * and would be refused. Returns 0 or an exit code. */
int vt_cli_move_check_open(struct vt_cli *cli, const struct vt_move_legs *legs);
/* Fails if the destination's rules refuse the recipient, and otherwise gives
 * the usual warning. `leg` is the last one, and `sender` is NULL if it is not
 * known. Returns 0 or an exit code. */
int vt_cli_move_check_recipient(struct vt_cli *cli,
                                const struct vt_move_leg *leg,
                                const struct vt_address *sender,
                                const struct vt_address *to);

#endif
