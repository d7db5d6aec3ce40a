/* SPDX-License-Identifier: Apache-2.0
 *
 * The build must refuse the marked lines, and no others.
 */
#include "vtchain.h"

VT_CONTRACT(Shop);
VT_RECORD(Order, (vt_bool, paid), (vt_int, total), (vt_int_list, lines));
VT_MAP(Order, orders, (vt_int, id));
VT_MAP(Order, archive, (vt_int, id));
VT_CELL(vt_int, revenue);

static vt_int visits;
static vt_int steps;

static Order load(vt_int id)
{
    return vt_get(orders, id);
}

static void save(vt_int id, Order order)
{
    vt_put(orders, id, order);
}

static void mark(Order *order)
{
    order->paid = true;
}

VT_METHOD(void, forgets, (vt_int, id))
{
    Order order = vt_get(orders, id);
    Order_optional found = vt_find(orders, id);
    Order other = load(id);
    orders_scan scan = {.limit = 9};

    order.paid = true; /* lost */
    vt_put(revenue, order.total);
    found.value.total++;        /* lost */
    mark(&other);               /* lost */
    vt_append(&order.lines, 1); /* lost */
    /* This file is never run, so an empty list does no harm. */
    /* NOLINTNEXTLINE(clang-analyzer-core.NullDereference) */
    vt_get(orders, id).lines.items[0] = 1; /* lost */
    while (vt_next(orders, &scan)) {
        scan.value.paid = true; /* lost */
    }
    visits++; /* lost */
}

VT_METHOD(void, returns_early, (vt_int, id))
{
    Order order = load(id);

    if (id > 0) {
        order.total = 0; /* lost */
        return;
    }
    mark(&order);
    save(id, order);
}

VT_METHOD(vt_int, remembers, (vt_int, id))
{
    Order order = vt_get(orders, id);
    Order scratch = order;
    vt_int sum = vt_get(revenue);

    scratch.total *= 2;
    sum += scratch.total;
    order.paid = true; /* A comment or a string is no code: "{". */
    vt_put(archive, id, order);
    steps++;
    return sum + steps;
}

VT_VIEW(vt_int, preview, (vt_int, id))
{
    Order order = load(id);

    order.total += visits;
    return order.total;
}
