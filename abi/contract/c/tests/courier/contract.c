/* SPDX-License-Identifier: Apache-2.0
 *
 * The contract of tests/soak. It takes a payment, and passes it on from a
 * timer.
 */
#include "vtchain.h"

#define DELIVERY_GAS 5000000

VT_CONTRACT(Courier);
VT_CELL(vt_int, parcels);

VT_METHOD_WITH(VT_INTERNAL, void, deliver, (vt_address, to),
               (vt_amount, amount), (vt_asset, asset))
{
    vt_put(parcels, vt_get(parcels) - 1);
    vt_transfer(to, amount, asset);
}

VT_METHOD_WITH(VT_PAYABLE, void, send_later, (vt_address, to),
               (vt_int, delay_ms))
{
    vt_put(parcels, vt_get(parcels) + 1);
    vt_schedule(deliver, vt_context().time_ms + delay_ms, DELIVERY_GAS, to,
                vt_context().amount, vt_context().asset);
}

VT_VIEW(vt_int, waiting)
{
    return vt_get(parcels);
}
