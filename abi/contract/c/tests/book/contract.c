/* SPDX-License-Identifier: Apache-2.0
 *
 * Version 1 of the contract that abi/contract/scenarios/book.test describes.
 */
#include "vtchain.h"

VT_CONTRACT(Book);
VT_RECORD(Invoice, (vt_string, customer), (vt_int, due),
          (vt_string_optional, number));
VT_RECORD(Page, (vt_int32_list, items), (vt_string_optional, next));
VT_MAP(Invoice, invoices, (vt_int32, id));
VT_INDEX(invoices, by_customer, (vt_string, customer), (vt_int, due));
VT_UNIQUE_INDEX(invoices, by_number, (vt_string, number));

VT_METHOD(void, add, (vt_int32, id), (vt_string, customer), (vt_int, due),
          (vt_string_optional, number))
{
    vt_put(invoices, id, (Invoice){customer, due, number});
}

VT_METHOD(void, remove, (vt_int32, id))
{
    vt_delete(invoices, id);
}

VT_METHOD(void, fill, (vt_int32, first), (vt_int32, count))
{
    for (vt_int32 id = first; id < first + count; id++) {
        vt_put(invoices, id, (Invoice){.customer = "bulk", .due = id});
    }
}

VT_METHOD(vt_int32_list, drain)
{
    VT_RANGE(invoices) range = {.limit = 100, .reverse = true};
    vt_int32_list ids = {0};

    while (vt_next_in(invoices, &range)) {
        vt_append(&ids, range.key.id);
        vt_delete(invoices, range.key.id - 1);
    }
    return ids;
}

VT_METHOD(vt_int32_list, charge, (vt_string, customer), (vt_int, fee))
{
    VT_RANGE(by_customer)
    range = {.limit = 100, .match.customer = {true, customer}};
    VT_RANGE(by_customer) again = range;
    vt_int32_list ids = {0};

    while (vt_next_in(by_customer, &range)) {
        vt_append(&ids, range.key.id);
        range.value.due += fee;
        vt_put(invoices, range.key.id, range.value);
    }
    while (vt_next_in(by_customer, &again)) {
        vt_append(&ids, again.key.id);
    }
    return ids;
}

VT_VIEW(vt_int, due, (vt_int32, id))
{
    return vt_get(invoices, id).due;
}

VT_VIEW(vt_int32_list, between, (vt_int32_optional, low),
        (vt_int32_optional, high), (vt_bool, reverse))
{
    VT_RANGE(invoices)
    range = {.limit = 100, .from.id = low, .to.id = high, .reverse = reverse};
    vt_int32_list ids = {0};

    while (vt_next_in(invoices, &range)) {
        vt_append(&ids, range.key.id);
    }
    return ids;
}

VT_VIEW(vt_int32_list, of_customer, (vt_string, customer),
        (vt_int_optional, low), (vt_int_optional, high), (vt_bool, reverse))
{
    VT_RANGE(by_customer)
    range = {.limit = 100,
             .match.customer = {true, customer},
             .from.due = low,
             .to.due = high,
             .reverse = reverse};
    vt_int32_list ids = {0};

    while (vt_next_in(by_customer, &range)) {
        vt_append(&ids, range.key.id);
    }
    return ids;
}

VT_VIEW(vt_int32_optional, numbered, (vt_string, number))
{
    VT_RANGE(by_number) range = {.limit = 1, .match.number = {true, number}};
    const bool is_found = vt_next_in(by_number, &range);

    return (vt_int32_optional){is_found, range.key.id};
}

VT_VIEW(Page, page, (vt_int32, size), (vt_string_optional, after))
{
    VT_RANGE(invoices)
    range = {.limit = size,
             .reverse = true,
             .after = after.present ? after.value : NULL};
    Page result = {0};

    while (vt_next_in(invoices, &range)) {
        vt_append(&result.items, range.key.id);
    }
    result.next = (vt_string_optional){range.limit == 0, range.after};
    return result;
}
