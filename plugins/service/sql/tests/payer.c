/* SPDX-License-Identifier: Apache-2.0
 *
 * payer.c - a contract that pays an account which no transaction names.
 */
#include "vtchain.h"

VT_CONTRACT(Payer);

VT_EVENT(Paid, (vt_string, note), (vt_amount, amount));

VT_METHOD_WITH(VT_PAYABLE, void, forward, (vt_string, note))
{
    const struct vt_context now = vt_context();

    vt_transfer(vt_parse_address("vt1qy9mws957qf3qegddpzvkfgwpjdm63t8hc0ug6lp"),
                now.amount, now.asset);
    vt_emit(Paid, note, now.amount);
    vt_emit(Paid, "again", now.amount);
}

/* A C string cannot hold a NUL, so this writes the event's JSON itself. */
VT_METHOD(void, emit_nul)
{
    vt_begin(VT_HERE);
    vt_write_name("Paid");
    vt_write_raw("\"a\\u0000b\",\"1\",");
    vt_request(VT_OP_EMIT);
}
