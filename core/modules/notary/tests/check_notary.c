/* SPDX-License-Identifier: Apache-2.0
 *
 * check_notary.c - the rules of the notary inside of blocks.
 */
#include "base/bytes.h"
#include "ledger/rules.h"
#include "modules/notary/schema.h"
#include "support/ledger_box.h"
#include "unit/suite.h"

static const struct vt_hash hash = {{7}};
static struct vt_ledger_box box;

static uint32_t notarize(uint32_t who, const char *note)
{
    const struct vt_tx_notarize p = {hash, vt_view_str(note)};
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);
    uint32_t code;

    ck_assert_int_eq(vt_tx_notarize_encode(&p, &payload), VT_OK);
    code = vt_box_say(&box, who, VT_TX_NOTARIZE, vt_buf_view(&payload));
    vt_buf_fini(&payload);
    return code;
}

START_TEST(the_first_record_under_rule_version_2_stands)
{
    struct vt_document found;

    vt_box_begin(&box, NULL, 0);
    vt_box_open(&box);
    ck_assert_uint_eq(notarize(0, "too early"), VT_TX_UNKNOWN_KIND);
    vt_box_close(&box);
    box.rules->version = 2;
    vt_box_open(&box);
    ck_assert_uint_eq(notarize(0, "two\nlines"), VT_TX_BAD_PAYLOAD);
    ck_assert_uint_eq(notarize(1, "first"), VT_TX_DONE);
    ck_assert_uint_eq(notarize(2, "second"), VT_TX_ALREADY_RECORDED);
    vt_box_close(&box);
    ck_assert_int_eq(vt_document_get(box.state, &hash, &found), VT_OK);
    ck_assert(vt_address_eq(&found.sender, &box.people[1]));
    ck_assert(found.height == 2 && found.time_ms == 1000002);
    ck_assert(vt_view_eq(found.note, vt_view_str("first")));
    vt_box_end(&box);
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {the_first_record_under_rule_version_2_stands};
    Suite *suite = suite_create("notary");

    VT_SUITE_ADD(suite, "notary", tests);
    return vt_suite_run(suite);
}
