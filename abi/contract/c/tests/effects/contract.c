/* SPDX-License-Identifier: Apache-2.0
 *
 * The build must refuse the marked lines, and no others. See check_effects.
 */
#include "vtchain.h"

#include <errno.h>
#include <string.h>

VT_CONTRACT(Shop);
VT_RECORD(Order, (vt_bool, paid), (vt_int, total), (vt_int_list, lines));
VT_RECORD(Batch, (Order_list, orders));
VT_MAP(Order, orders, (vt_int, id));
VT_INDEX(orders, by_total, (vt_int, total));
VT_CELL(Batch, batch);
VT_NESTED(vt_int_list);
VT_CELL(vt_int_list, ids);
VT_CELL(vt_int, revenue);

static vt_int visits, counts[4];
static char owner[8];
static char greeting[] = "hello";
static vt_int fees[] = {1, 2};
VT_SCRATCH static vt_int steps;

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
    order->paid = true; /* lost */
}

static void double_total(Order *order)
{
    order->total *= 2;
}

static void collect(vt_int_list *list, vt_int id)
{
    vt_append(list, id);
}

VT_METHOD(void, forgets, (vt_int, id))
{
    Order order = vt_get(orders, id);
    Order_optional found = vt_find(orders, id);
    Order other = load(id);
    Order_list due = {0};
    vt_int_list ids = vt_get(ids);

    order.paid = true; /* lost */
    vt_put(revenue, order.total);
    found.value.total++; /* lost */
    mark(&other);
    vt_append(&order.lines, 1); /* lost */
    vt_append(&ids, id);        /* lost */
    vt_append(&due, order);
    due.items[0].paid = true; /* lost */
    /* This file is never run, so an empty list does no harm. */
    /* NOLINTNEXTLINE(clang-analyzer-core.NullDereference) */
    vt_get(orders, id).lines.items[0] = 1; /* lost */
}

VT_METHOD(void, scans)
{
    orders_scan scan = {.limit = 9};

    while (vt_next(orders, &scan)) {
        scan.limit = 1;
        scan.value.paid = true; /* lost */
    }
}

VT_METHOD(void, ranges)
{
    VT_RANGE(by_total) range = {.limit = 3};

    while (vt_next_in(by_total, &range)) {
        range.value.total = 0; /* lost */
    }
}

VT_METHOD(vt_int, changes_globals, (vt_int, id))
{
    static vt_int calls;

    visits++;               /* dropped */
    counts[id] = 1;         /* dropped */
    memcpy(owner, "al", 3); /* dropped */
    steps += fees[id] + (vt_int)(strlen(greeting) + sizeof owner);
    errno = 0;
    return ++calls; /* dropped */
}

VT_METHOD(vt_int, changes_its_own, (vt_int, id))
{
    Order order = vt_get(orders, id);
    Order scratch = order;
    Order fresh = {0};
    vt_int_list list = {0};
    vt_int sum = vt_get(revenue);

    scratch.total += 1;
    double_total(&scratch);
    vt_append(&fresh.lines, 1);
    collect(&list, (vt_int)vt_get(ids).count);
    sum += scratch.total;
    return sum;
}

VT_METHOD(void, stores, (vt_int, id))
{
    Order order = load(id);

    order.paid = true;
    save(id, order);
}

VT_METHOD(void, stores_one_of_two, (vt_int, id))
{
    Order from = load(id), to = load(-id);

    from.total -= 1;
    to.total += 1; /* lost */
    vt_put(orders, id, from);
    vt_put(revenue, to.total);
}

VT_METHOD(void, changes_the_entry, (vt_int, id))
{
    vt_entry(orders, id)->total += load(-id).total;
}

VT_METHOD(void, nests, (vt_int, id))
{
    Order order = load(id);

    order.paid = true;
    vt_append(&vt_entry(batch)->orders, order);
}

VT_METHOD(void, closes, (vt_int, id))
{
    Order order = vt_get(orders, id);

    vt_delete(orders, id);
    order.total -= 1;
    vt_put(revenue, order.total);
}

VT_VIEW(vt_int, preview, (vt_int, id))
{
    Order order = load(id);

    order.total += visits;
    return order.total;
}

VT_METHOD_WITH(VT_INTERNAL, Order, migrate_archive_v2, (vt_int, id),
               (vt_int, old))
{
    Order order = vt_get(orders, id);

    order.total = old;
    return order;
}
