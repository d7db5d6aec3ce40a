/* SPDX-License-Identifier: Apache-2.0
 *
 * part.c - compound transactions in the ledger simulation. They take their
 * first action from the next step, of whatever module.
 */
#include "modules/bank/schema.h"

#include "modules/compound/schema.h"
#include "sim/parts.h"

struct bundle {
    int is_waiting;
    struct vt_address sponsor;
    struct vt_amount tip; /* a transfer after the first action */
};

static void bundle_next(struct vt_lsim_chain *c)
{
    struct bundle *b = vt_lsim_data(c, &vt_compound_sim);

    *b = (struct bundle){.is_waiting = 1, .tip = vt_lsim_amount(c, "tip")};
    if (!vt_lsim_is(c, "sponsor", "none")) {
        b->sponsor = vt_lsim_address(c, "sponsor");
    }
}

static void pay_twice(struct vt_lsim_chain *c)
{
    const struct vt_tx_transfer p = {.to = vt_lsim_address(c, "to"),
                                     .amount = vt_lsim_amount(c, "amount")};

    bundle_next(c);
    (void)vt_lsim_offer(c, vt_lsim_user(c, "by"), VT_TX_TRANSFER, &p);
}

/* Nobody can pay the large tip, so the first action is rolled back. */
#define TERMS "sponsor:none|none|alice|bob tip:1|1|999999999"
const struct vt_lsim_generator vt_compound_generators[] = {
    {"bundle-next", TERMS, .run = bundle_next},
    {"pay-twice", "by:user to:user amount:amount " TERMS, .run = pay_twice},
    {0}};

static void wrap(struct vt_lsim_chain *c, struct vt_tx *tx,
                 struct vt_buf *payload)
{
    struct bundle *b = vt_lsim_data(c, &vt_compound_sim);
    const struct vt_tx_transfer tip = {.to = c->actors[VT_GRACE],
                                       .amount = b->tip};
    struct vt_buf actions = VT_BUF_INIT(VT_TX_MAX);

    if (!b->is_waiting || !vt_tx_has_flag(tx, VT_KIND_ACTION)) {
        return;
    }
    b->is_waiting = 0;
    (void)vt_action_encode(&(struct vt_action){tx->kind, vt_buf_view(payload)},
                           &actions);
    vt_buf_clear(payload);
    (void)vt_tx_transfer_encode(&tip, payload);
    (void)vt_action_encode(
        &(struct vt_action){VT_TX_TRANSFER, vt_buf_view(payload)}, &actions);
    vt_buf_clear(payload);
    tx->kind = VT_TX_COMPOUND;
    (void)vt_tx_compound_encode(
        &(struct vt_tx_compound){b->sponsor, 2, vt_buf_view(&actions)},
        payload);
    vt_buf_fini(&actions);
}

static void predict(struct vt_lsim_chain *c, const struct vt_lsim_outcome *o)
{
    const struct vt_tx_compound *p = o->payload;
    struct vt_action action;

    if (o->kind != VT_TX_COMPOUND) {
        return;
    }
    for (struct vt_view list = p->actions; vt_action_take(&list, &action);) {
        struct vt_tx tx = *o->tx;

        tx.kind = action.kind;
        tx.payload = action.payload;
        vt_lsim_predict_action(c, &tx, p->sponsor);
    }
}

const struct vt_lsim_part vt_compound_sim = {
    .data_size = sizeof(struct bundle), .predict = predict, .wrap = wrap};
