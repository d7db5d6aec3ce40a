/* SPDX-License-Identifier: Apache-2.0
 *
 * The cases of entries.test, which memory has no counterpart for.
 */
#include "vtchain.h"

VT_CONTRACT(Entries);
VT_RECORD(Seat, (vt_int32, number));
VT_MAP(Seat, seats, (vt_int32, id));
VT_UNIQUE_INDEX(seats, by_number, (vt_int32, number));
VT_MAP(vt_int, totals, (vt_asset, asset));
VT_ERROR(Refused);

VT_METHOD(void, seat, (vt_int32, id), (vt_int32, number), (vt_bool, succeeds))
{
    vt_entry(seats, id)->number = number; /* fails: duplicate */
    vt_require(succeeds, Refused, "no");
}

VT_METHOD(void, swap, (vt_int32, first), (vt_int32, second))
{
    Seat *a = vt_entry(seats, first), *b = vt_entry(seats, second);
    const Seat old = *a;

    *a = *b;
    *b = old;
}

VT_METHOD(void, hand_over, (vt_int32, from), (vt_int32, to))
{
    vt_put(seats, to, (Seat){vt_entry(seats, from)->number++});
}

VT_METHOD(void, add_twice)
{
    vt_int *unnamed = vt_entry(totals, NULL);

    *vt_entry(totals, vt_token()) += 1;
    *unnamed += 1;
}

VT_METHOD(void, raise, (vt_int32, id))
{
    Seat *seat = vt_entry(seats, id);

    seat->number += 10;
    vt_put(seats, id, *seat);
}

VT_METHOD_WITH(VT_INTERNAL, void, tick)
{
    vt_entry(seats, 1)->number = 7;
}

VT_METHOD(void, later)
{
    vt_schedule(tick, vt_context().time_ms + 1000, 5000000);
}

VT_VIEW(vt_int32, peek, (vt_int32, id), (vt_int32, raise))
{
    return vt_find_entry(seats, id)->number += raise; /* fails: view */
}
