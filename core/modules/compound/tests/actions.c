/* SPDX-License-Identifier: Apache-2.0
 *
 * actions.c - see actions.h.
 */
#include "modules/compound/tests/actions.h"

#include "ledger/module.h"
#include "modules/compound/compound.h"

static struct vt_buf actions = VT_BUF_INIT(VT_TX_MAX);
static uint32_t action_count;

void add_bytes(uint16_t kind, struct vt_view payload)
{
    const struct vt_action action = {.kind = kind, .payload = payload};

    ck_assert_int_eq(vt_action_encode(&action, &actions), VT_OK);
    action_count++;
}

void add(uint16_t kind, const void *payload)
{
    struct vt_buf bytes = VT_BUF_INIT(VT_TX_MAX);

    ck_assert_int_eq(
        vt_record_encode(vt_tx_type_find(kind)->record, payload, &bytes),
        VT_OK);
    add_bytes(kind, vt_buf_view(&bytes));
    vt_buf_fini(&bytes);
}

void add_transfer(uint32_t to, const struct vt_hash *asset, uint64_t units)
{
    add(VT_TX_TRANSFER,
        &(struct vt_tx_transfer){.to = h.box.people[to],
                                 .asset = *asset,
                                 .amount = vt_amount_u64(units)});
}

void add_call(int contract, const char *input)
{
    add(VT_TX_INVOKE,
        &(struct vt_tx_invoke){.act = VT_INVOKE_CALL,
                               .contract = h.contracts[contract],
                               .input = vt_view_str(expand(input))});
}

uint32_t send_actions(uint32_t who, const struct vt_address *sponsor)
{
    const uint32_t code =
        submit(who, VT_TX_COMPOUND,
               &(struct vt_tx_compound){
                   .sponsor = sponsor ? *sponsor : vt_address_black_hole,
                   .actions = vt_buf_view(&actions),
                   .count = action_count});

    vt_buf_fini(&actions);
    vt_buf_init(&actions, VT_TX_MAX);
    action_count = 0;
    return code;
}

uint64_t balance(uint32_t who, const struct vt_hash *asset)
{
    struct vt_amount amount;

    ck_assert_int_eq(
        vt_balance_get(h.box.state, &h.box.people[who], asset, &amount), VT_OK);
    return amount.lo;
}
