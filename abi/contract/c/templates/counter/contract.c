/* SPDX-License-Identifier: Apache-2.0 */
#include "vtchain.h"

VT_CONTRACT(Counter);

VT_CELL(vt_int, count);

/* Adds n and returns the new count. An overflow fails the call. */
VT_METHOD(vt_int, add, (vt_int, n))
{
    vt_int *count = vt_entry(count);

    *count += n;
    return *count;
}

VT_VIEW(vt_int, get)
{
    return vt_get(count);
}
