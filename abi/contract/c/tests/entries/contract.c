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
VT_RECORD(Line, (vt_int, due), (vt_int_list, marks), (vt_asset, asset));
VT_RECORD(Order, (vt_int, visits), (Line_list, lines));
VT_MAP(Order, orders, (vt_int32, id));
VT_ERROR(Refused);
VT_REMOTE(void, visit, (vt_int, due), (vt_int32, added));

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

VT_METHOD(void, swap_with_copy, (vt_int32, first), (vt_int32, second))
{
    Seat *a = vt_entry(seats, first);
    const Seat old = *a;

    *a = vt_get(seats, second);
    vt_put(seats, second, old);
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

#define ZEROS "00000000000000000000000000000000000000000000000000000000000000"

VT_METHOD(vt_bool_list, spell)
{
    const vt_asset pairs[][2] = {{"00" ZEROS, vt_token()},
                                 {vt_gas_asset(), "01" ZEROS},
                                 {"AB" ZEROS, "ab" ZEROS},
                                 {NULL, "01" ZEROS}};
    vt_bool_list same = {0};

    for (size_t i = 0; i < sizeof pairs / sizeof *pairs; i++) {
        const vt_int *total = vt_entry(totals, pairs[i][0]);

        vt_append(&same, total == vt_entry(totals, pairs[i][1]));
    }
    return same;
}

/* Gives an order one line, and returns that. */
static Line *reset_order(vt_int32 id)
{
    Order *order = vt_entry(orders, id); /* fails: stale */

    *order = Order_zero();
    vt_append(&order->lines, (Line){.due = 100});
    vt_append(&order->lines.items[0].marks, 1);
    return order->lines.items;
}

/* A negative `added` replaces the line, or with -2 deletes the order. */
VT_METHOD_WITH(VT_REENTRANT, void, visit, (vt_int, due), (vt_int32, added))
{
    Order *order = vt_entry(orders, 1);

    order->visits++;
    order->lines.items[0].due += due;
    for (vt_int32 i = 0; i < added; i++) {
        vt_append(&order->lines, (Line){0});
    }
    if (added == -1) {
        order->lines.count--;
        vt_append(&order->lines, (Line){.due = 7});
    } else if (added == -2) {
        vt_delete(orders, 1);
    }
}

VT_METHOD(vt_int_list, pay, (vt_int, due), (vt_int32, added))
{
    Line *line = reset_order(1);
    vt_int *mark = line->marks.items;
    vt_int_list seen = {0};

    vt_call(visit, vt_context().self, due, added);
    line->due -= 100;
    *mark = 2;
    if (added < 0) {
        return seen;
    }
    const Order order = vt_get(orders, 1);
    vt_append(&seen, order.lines.items[0].due);
    vt_append(&seen, order.lines.items[0].marks.items[0]);
    vt_append(&seen, (vt_int)order.lines.count);
    return seen;
}

VT_METHOD(void, pay_shared)
{
    Line *line = reset_order(2);

    vt_entry(orders, 1)->lines = vt_entry(orders, 2)->lines;
    vt_call(visit, vt_context().self, 0, 1);
    line->due -= 100;
}

VT_METHOD(void, pay_after_put)
{
    Line *line = reset_order(1);
    Order order = *vt_entry(orders, 1);

    order.visits = 7;
    vt_put(orders, 1, order);
    line->due = 0;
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
