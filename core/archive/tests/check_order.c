/* SPDX-License-Identifier: Apache-2.0
 *
 * check_order.c - the order in which two chains' segments are stored.
 */
#include "archive/order.h"

#include "modules/anchors/schema.h"
#include "unit/suite.h"

static uint64_t give_height(void *height, const struct vt_hash *other)
{
    (void)other;
    return *(const uint64_t *)height;
}

/* The next segment has an anchor of a height that no chain reaches. */
static void note_anchor(struct vt_order *order, const struct vt_hash *other,
                        uint64_t relied)
{
    const struct vt_tx_anchor anchor = {.chain = *other,
                                        .height = UINT64_C(1) << 60};
    const struct vt_receipt receipt = {.code = VT_TX_DONE};
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx tx = {.kind = VT_TX_ANCHOR};
    const struct vt_block block = {.header.tx_count = 1, .txs = &tx};

    ck_assert_int_eq(vt_tx_anchor_encode(&anchor, &payload), VT_OK);
    tx.payload = vt_buf_view(&payload);
    vt_order_note(order, &block, &receipt);
    ck_assert(vt_order_has_needs(order));
    vt_order_confirm(order, give_height, &relied);
    vt_buf_fini(&payload);
}

START_TEST(a_segment_waits_only_for_validators_and_not_for_ever)
{
    static struct vt_order parent;
    static struct vt_order sub;
    const struct vt_hash chain_id = {{7}};
    const struct vt_hash sub_id = {{8}};
    const uint64_t step_ns = VT_ORDER_PATIENCE_NS / 5;
    uint64_t now_ns = 0;

    vt_order_join(&parent, &chain_id);
    vt_order_join(&sub, &sub_id);
    vt_order_stored(&sub, 10);
    note_anchor(&parent, &sub_id, 10);
    ck_assert(vt_order_may_store(&parent, 1, now_ns));
    vt_order_stored(&parent, 1);

    note_anchor(&parent, &sub_id, 1000);
    for (; now_ns < VT_ORDER_WAIT_MAX_NS; now_ns += step_ns) {
        vt_order_stored(&sub, 11 + now_ns / step_ns);
        ck_assert(!vt_order_may_store(&parent, 2, now_ns));
        ck_assert_ptr_null(vt_order_missed(&parent));
    }
    ck_assert(vt_order_may_store(&parent, 2, now_ns));
    vt_order_stored(&parent, 2);
    ck_assert_uint_eq(vt_order_missed(&parent)->height, 1000);
    vt_order_stored(&sub, 999);
    ck_assert_ptr_null(vt_order_missed(&parent));
    vt_order_leave(&sub);
    vt_order_leave(&parent);
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {
        a_segment_waits_only_for_validators_and_not_for_ever};
    Suite *suite = suite_create("order of segments");

    VT_SUITE_ADD(suite, "order", tests);
    return vt_suite_run(suite);
}
