/* SPDX-License-Identifier: Apache-2.0
 *
 * The build must refuse the marked lines, and no others. See check_effects.
 */
#include "vtchain.h"

VT_CONTRACT(Shop);
VT_RECORD(Order, (vt_bool, paid), (vt_int, total), (vt_int_list, lines));
VT_MAP(Order, orders, (vt_int, id));
VT_MAP(Order, archive, (vt_int, id));
VT_CELL(vt_int, revenue);
VT_MAP(vt_int, stock, (vt_int, id));
VT_MAP(vt_int, in_stock, (vt_int, id));
VT_VALUE_INDEX(stock, by_count, vt_int);
VT_ERROR(Closed);

#define SAVE(id, order) vt_put(orders, id, order)
#define SAVE_ORDER() SAVE(id, order)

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
    visits++; /* dropped */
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

static void refuse(void)
{
    vt_fail(Closed, "closed");
}

VT_METHOD(void, debits, (vt_int, from), (vt_int, to))
{
    Order order = vt_get(orders, from);
    Order other = vt_get(orders, to);

    order.total -= 1; /* lost */
    vt_require(order.total >= 0, Closed, "empty");
    other.total += 1;
    SAVE(to, other);
}

VT_METHOD(void, branches, (vt_int, id))
{
    Order order;

    if (id > 0) {
        order = vt_get(orders, id);
    } else {
        order = load(-id);
    }
    if (id == 1) {
        order.total = 1; /* lost */
    } else if (id == 2) {
        order.total = 2; /* lost */
        if (order.paid) {
            save(id, order);
        }
    } else {
        order.total = 3;
        switch (id) {
        case 3:
            refuse();
            break;
        case 4:
            goto store;
        default:
            SAVE_ORDER();
        }
    }
    return;
store:
    SAVE(id, order);
}

VT_METHOD(void, loops, (vt_int, id))
{
    stock_scan scan = {.limit = 3};
    VT_RANGE(by_count) range = {.limit = 3};
    vt_int_optional found = vt_find(in_stock, id);

    while (vt_next(stock, &scan)) {
        scan.limit = 1;
        scan.value += 1; /* lost */
        if (scan.key.id == id) {
            continue;
        }
        vt_put(stock, scan.key.id, scan.value);
    }
    while (vt_next_in(by_count, &range)) {
        range.value = 0; /* lost */
    }
    found.value += 1; /* lost */
}

VT_METHOD(void, points, (vt_int, id))
{
    Order order = vt_get(orders, id);
    Order *pointer = &order;

    order.total = 1;
    vt_put(orders, id, *pointer);
    pointer->total = 2; /* lost */
}

VT_METHOD(void, closes, (vt_int, id))
{
    Order order = vt_get(orders, id);

    vt_delete(orders, id);
    order.total -= 1;
    vt_put(revenue, order.total);
}

VT_METHOD(Order, creates, (vt_int, id))
{
    Order order = {0};

    for (vt_int i = 0; i < 3; i++) {
        order.total = i;
        vt_put(orders, id + i, order);
    }
    order.paid = true; /* lost */
    return order;
}

VT_METHOD_WITH(VT_INTERNAL, Order, migrate_archive_v2, (vt_int, id),
               (vt_int, old))
{
    Order order = vt_get(orders, id);

    order.total = old;
    return order;
}
