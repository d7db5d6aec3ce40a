/* SPDX-License-Identifier: Apache-2.0
 *
 * describe.c - shows the actions of a transaction, and whom they concern.
 */
#include "base/bytes.h"
#include "modules/compound/compound.h"
#include "modules/compound/internal.h"
#include "modules/contracts/contracts.h"

/* A compound transaction is no action, so nothing here recurses. */
void vt_describe_action(const struct vt_describe *d, const char *key,
                        uint16_t kind, struct vt_view payload)
{
    struct vt_tx action = d->tx == NULL ? (struct vt_tx){0} : *d->tx;

    action.kind = kind;
    action.payload = payload;
    if (!vt_tx_is_action(NULL, &action)) {
        vt_json_put_null(d->json, key);
        return;
    }
    vt_json_open_object(d->json, key);
    vt_describe_payload(d, &action);
    vt_json_close(d->json);
}

void vt_concerns_actions(const struct vt_concerns *d, struct vt_view actions)
{
    struct vt_tx action;

    while (vt_compound_take(d->tx, &actions, &action)) {
        if (vt_tx_has_flag(&action, VT_KIND_ACTION)) {
            vt_concerns_visit(&(struct vt_concerns){&action, d->add, d->ctx});
        }
    }
}

void vt_concerns_sponsor(const struct vt_concerns *d, struct vt_address sponsor)
{
    if (!vt_address_eq(&sponsor, &vt_address_black_hole)) {
        vt_concerns_address(d, sponsor);
    }
}
