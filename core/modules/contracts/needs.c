/* SPDX-License-Identifier: Apache-2.0
 *
 * needs.c - the permissions that code needs to get onto a chain.
 */
#include "modules/contracts/internal.h"

#include "modules/permissions/permissions.h"

#define TO_DEPLOY (VT_MAY_TRANSACT | VT_MAY_DEPLOY)

uint32_t vt_contract_needs(struct vt_exec *x, const struct vt_tx *tx,
                           const struct vt_tx_contract *p)
{
    (void)x, (void)tx;
    return p->act == VT_CONTRACT_PUBLISH || p->act == VT_CONTRACT_UPGRADE
               ? TO_DEPLOY
               : VT_MAY_TRANSACT;
}

uint32_t vt_upload_needs(struct vt_exec *x, const struct vt_tx *tx,
                         const struct vt_tx_upload *p)
{
    (void)x, (void)tx, (void)p;
    return TO_DEPLOY;
}

uint32_t vt_invoke_needs(struct vt_exec *x, const struct vt_tx *tx,
                         const struct vt_tx_invoke *p)
{
    (void)x, (void)tx;
    return p->act == VT_INVOKE_CALL ? VT_MAY_TRANSACT : TO_DEPLOY;
}
