/* SPDX-License-Identifier: Apache-2.0
 *
 * postings.c - fuzz target for a block's list of postings, and for the parts
 * in which it is stored.
 */
#include "base/bytes.h"
#include "chain/log/posting_parts.h"
#include "fuzz/targets.h"

/* Appends the postings of a part. Returns 0 if it is malformed. */
static int expand(struct vt_view part, struct vt_buf *list)
{
    struct vt_part_reader reader;

    vt_part_open(&reader, part);
    while (vt_part_next(&reader)) {
        vt_posting_put(list, &reader.posting);
    }
    return !reader.rd.failed;
}

static void check_parts(struct vt_view list)
{
    struct vt_buf again = VT_BUF_INIT(VT_POSTINGS_MAX);
    struct vt_view rest = list;
    uint8_t part[VT_PART_MAX];
    size_t len;

    while ((len = vt_part_encode(&rest, NULL, part)) > 0) {
        vt_fuzz_must(expand(vt_view_of(part, len), &again),
                     "a part that was written can be read");
    }
    vt_fuzz_must(vt_view_eq(vt_buf_view(&again), list),
                 "the parts give the same list");
    vt_buf_fini(&again);
}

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
    check_parts(vt_buf_view(&again));
    vt_buf_clear(&again);
    (void)expand(bytes, &again);
    check_parts(vt_buf_view(&again));
    vt_buf_fini(&again);
}
