/* SPDX-License-Identifier: Apache-2.0
 *
 * copies.h - an issuer's controls on the other chains that have its asset.
 * Private to this module.
 *
 * The issuing chain decides, and the module decisions brings that here. Under
 * rule version 3, only the controls and roles follow, by proof. Each chain
 * decides the chains to which the asset may go from there.
 * Before rule version 3 no asset has controls, so the checks allow everything.
 * Ownership, threads and errors are as in ledger/module.h.
 */
#ifndef VT_MODULES_MOVES_COPIES_H
#define VT_MODULES_MOVES_COPIES_H

#include "modules/bank/controls.h"
#include "modules/moves/internal.h"

/* Registers the copy of an asset of that chain unless it exists, and gives its
 * id here. */
void vt_copy_register(struct vt_exec *x, const struct vt_asset_origin *origin,
                      struct vt_view symbol, uint8_t decimals,
                      struct vt_hash *out);
int vt_copy_needs_controls(struct vt_exec *x, const struct vt_hash *asset);

uint32_t vt_copy_check_send(struct vt_exec *x, const struct vt_address *sender,
                            const struct vt_tx_move *p);
/* For a transfer from that chain. A refund needs no check. */
uint32_t vt_copy_check_arrival(struct vt_exec *x, const struct vt_hash *chain,
                               const struct vt_moved *moved);
/* For a claim or an award against the exit root, or a release, which has none.
 */
uint32_t vt_copy_check_exit(struct vt_exec *x, const struct vt_tx_exit *p,
                            const struct vt_hash *root);

#endif
