/* SPDX-License-Identifier: Apache-2.0
 *
 * postings.c - fuzz target for a block's stored list of postings.
 */
#include "base/bytes.h"
#include "fuzz/targets.h"
#include "ledger/posting.h"

void vt_fuzz_postings(const struct vt_fuzz_target *self, struct vt_view bytes)
{
    struct vt_posting_reader reader = {.rest = bytes};
    struct vt_buf again = VT_BUF_INIT(VT_POSTINGS_MAX);

    (void)self;
    while (vt_posting_next(&reader)) {
        vt_fuzz_must(vt_reason_name(reader.posting.cause.reason) != NULL,
                     "a reason has a name");
        vt_posting_put(&again, &reader.posting);
    }
    vt_fuzz_must(vt_view_eq(vt_buf_view(&again),
                            vt_view_of(bytes.ptr, bytes.len - reader.rest.len)),
                 "what was read encodes to the same bytes");
    vt_buf_fini(&again);
}
