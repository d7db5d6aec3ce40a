/* SPDX-License-Identifier: Apache-2.0
 *
 * copies.h - the controls of an asset that is on several chains. Arguments are
 * borrowed, and functions return 0 or an exit code. Thread: main.
 */
#ifndef VT_MODULES_MOVES_CLI_COPIES_H
#define VT_MODULES_MOVES_CLI_COPIES_H

#include "modules/moves/cli/journey.h"
#include "modules/moves/cli/legs.h"

/* Gives a result of bank.controls, or NULL if the asset has no controls. */
int vt_cli_controls_get(struct vt_cli *cli, const char *chain,
                        const struct vt_hash *asset, struct vt_json **out);
/* Gives a result of moves.destination on `from`, or NULL if the issuer has
 * never approved `to`. */
int vt_cli_destination_get(struct vt_cli *cli, const char *from,
                           const struct vt_hash *asset,
                           const struct vt_hash *to, struct vt_json **out);
/* Fails if the controls on a chain of the route would refuse the transfer.
 * Every leg but the last pays `sender`, which may be NULL for a single leg. */
int vt_cli_move_check_controls(struct vt_cli *cli,
                               const struct vt_move_legs *legs,
                               const struct vt_address *sender,
                               const struct vt_address *to);
/* Proves the controls of j->asset on j->to if they differ there. *is_done stays
 * 0 until a state is attested that is as new as the newest of the first call.
 * Earlier controls there suffice if the present ones cannot be proven. */
int vt_cli_controls_carry(struct vt_cli *cli, struct vt_journey *j,
                          int *is_done);
/* Asks for an attestation too, and waits for up to --timeout. With `is_forced`
 * it also proves equal controls, so that older states cannot change them. */
int vt_cli_controls_sync(struct vt_cli *cli, struct vt_journey *j,
                         int is_forced);

#endif
