/* SPDX-License-Identifier: Apache-2.0
 *
 * ownership.c - see ownership.h.
 */
#include "modules/ownership/ownership.h"

#include "ledger/describe.h"
#include "modules/ownership/internal.h"

#define OFFERS_SINCE 3u

static uint32_t offer(struct vt_exec *x, uint16_t kind,
                      const struct vt_ownership_step *step)
{
    if (vt_address_names(x->rules, &step->to, &step->owner)) {
        return VT_TX_OFFER_TO_OWNER;
    }
    if (step->to.b[0] == 0 ||
        vt_exec_check_signer(x, &step->to) != VT_TX_DONE) {
        return VT_TX_OFFER_WITHOUT_KEY;
    }
    vt_ownership_offer_save(x->store, kind, step->subject, &step->to);
    return VT_TX_DONE;
}

uint32_t vt_ownership_take(struct vt_exec *x, const struct vt_tx *tx,
                           const struct vt_ownership_step *step)
{
    struct vt_address to;
    const int is_offered =
        vt_ownership_offer_load(x->store, tx->kind, step->subject, &to);

    if (step->act == VT_OWNERSHIP_ACCEPT) {
        if (!is_offered || !vt_address_names(x->rules, &to, &tx->sender)) {
            return VT_TX_NO_OFFER;
        }
    } else if (!vt_address_eq(&step->owner, &tx->sender)) {
        return step->not_owner;
    } else if (!vt_address_eq(&step->to, &vt_address_black_hole)) {
        return offer(x, tx->kind, step);
    } else if (!is_offered) {
        return VT_TX_NOTHING_OFFERED;
    }
    vt_ownership_offer_delete(x->store, tx->kind, step->subject);
    return VT_TX_DONE;
}

void vt_ownership_end_offer(struct vt_exec *x, uint16_t kind,
                            struct vt_view subject)
{
    if (x->rules->version >= OFFERS_SINCE) {
        vt_ownership_offer_delete(x->store, kind, subject);
    }
}

void vt_describe_offer(const struct vt_describe *d, uint16_t kind,
                       struct vt_view subject)
{
    struct vt_address to;

    if (vt_ownership_offer_get(d->state, kind, subject, &to) == VT_OK) {
        vt_describe_address(d, "offered_to", to);
    }
}
