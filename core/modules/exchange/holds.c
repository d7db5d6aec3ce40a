/* SPDX-License-Identifier: Apache-2.0
 *
 * holds.c - the escrow of an open order as a hold.
 */
#include "base/bytes.h"
#include "modules/exchange/private.h"

static const struct vt_hold_kind order_kind = {
    "order", VT_HOLD_BY_NUMBER, "exchange cancel {id}",
    "Its owner can cancel it at any time. It also ends when it has traded or "
    "expired."};
/* Nobody can sign for a contract. */
static const struct vt_hold_kind contract_order_kind = {
    "order", VT_HOLD_BY_NUMBER, NULL,
    "The contract's code can cancel it. It also ends when it has traded or "
    "expired."};

static void add_order(const void *record, struct vt_holds *out)
{
    const struct vt_open_order *order = record;
    const struct vt_hold_kind *kind =
        order->owner.b[0] == 0 ? &contract_order_kind : &order_kind;

    vt_holds_add(out, (struct vt_hold){.kind = kind,
                                       .beneficiary = order->owner,
                                       .asset = *vt_order_escrow_asset(order),
                                       .amount = order->escrow,
                                       .number = order->id,
                                       .until_ms = order->expires_ms});
}

void vt_exchange_holds(const struct vt_stored_entry *entry,
                       struct vt_holds *out)
{
    struct vt_open_order order;

    if (entry->ledger == VT_LEDGER_ASSET &&
        vt_open_order_decode(entry->value, &order) == VT_OK) {
        add_order(&order, out);
    }
}

void vt_exchange_list_holds(struct vt_hold_search *search)
{
    struct vt_scan scan;

    vt_open_order_seek(&search->owner, 0, VT_ADDRESS_LEN, &scan);
    vt_hold_source_scan(search, &scan, add_order);
}

uint32_t vt_exchange_take_exit(struct vt_exec *x, const struct vt_tx *as_owner,
                               struct vt_view kind, uint64_t number,
                               const struct vt_hash *hash)
{
    (void)hash;
    return vt_view_eq(kind, vt_view_str(order_kind.name))
               ? vt_order_cancel_execute(x, as_owner, &number)
               : VT_TX_DONE;
}
