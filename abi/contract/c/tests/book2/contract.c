/* SPDX-License-Identifier: Apache-2.0
 *
 * Version 2 of the contract that abi/contract/scenarios/book.test describes.
 */
#include "vtchain.h"

VT_CONTRACT(Book);
VT_RECORD(OldInvoice, (vt_string, customer), (vt_int, due),
          (vt_string_optional, number));
VT_RECORD(Invoice, (vt_string, customer), (vt_int, due),
          (vt_string_optional, number), (vt_string, currency));
VT_MAP(Invoice, invoices, (vt_int32, id));
VT_INDEX(invoices, by_customer, (vt_string, customer), (vt_int, due));
VT_UNIQUE_INDEX(invoices, by_number, (vt_string, number));
VT_INDEX(invoices, by_due, (vt_int, due));
VT_CELL(vt_int, total);
VT_ERROR(Negative);

VT_METHOD_WITH(VT_INTERNAL, Invoice_optional, migrate_invoices_v2,
               (vt_int32, id), (OldInvoice, old))
{
    const Invoice next = {old.customer, old.due * 100, old.number, "CNY"};

    vt_require(old.due >= 0, Negative, vt_format("invoice %d", id));
    vt_put(total, vt_get(total) + next.due);
    return (Invoice_optional){old.due != 0, next};
}

VT_VIEW(vt_int, due, (vt_int32, id))
{
    return vt_get(invoices, id).due;
}

VT_VIEW(vt_int32, largest)
{
    VT_RANGE(by_due) range = {.limit = 1, .reverse = true};

    return vt_next_in(by_due, &range) ? range.key.id : 0;
}
