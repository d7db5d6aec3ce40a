/* SPDX-License-Identifier: Apache-2.0
 *
 * check_index.c - an index that shows a block of another one, as a file that
 * was not synced may after a power cut, is made again.
 */
#include <vt/plugin.h>

#include "../../common/crc.h"
#include "../index.h"
#include "../index_format.h"
#include "base/bytes.h"
#include "support/store.h"
#include "unit/suite.h"

#include <fcntl.h>
#include <stdio.h>
#include <unistd.h>

extern const struct vt_plugin segment_LTX_vt_plugin_v1;

#define KEYS 200u
#define SMALL_KEYS 2000u  /* so that the fifth index has several blocks */
#define VALUE_BYTES 1000u /* so that three segments and more are sealed */

static struct store s;

static const char *key_of(unsigned i)
{
    static char key[16];

    (void)snprintf(key, sizeof key, "key %u", i);
    return key;
}

static const char *index_path(unsigned id)
{
    static char path[200];

    (void)snprintf(path, sizeof path, "%s/%016x.idx", s.dir, id);
    return path;
}

static void setup(void)
{
    static const uint8_t value[VALUE_BYTES];
    const struct vt_plugin *plugin = &segment_LTX_vt_plugin_v1;

    store_init(&s, "storage.segment", plugin->keys,
               VT_AT(struct vt_iface, plugin->ifaces, 0)->table);
    store_set(&s, "segment_size", "64KiB");
    ck_assert_int_eq(store_open(&s), VT_OK);
    for (unsigned i = 0; i < KEYS; i++) {
        ck_assert_int_eq(
            store_put(&s, key_of(i), vt_view_of(value, sizeof value), 0),
            VT_OK);
    }
    store_close(&s);
}

static void teardown(void)
{
    store_fini(&s);
}

/* The first block of one index over that of another. */
static void copy_block(unsigned from_id, unsigned to_id)
{
    uint8_t block[SEG_BLOCK];
    int from = open(index_path(from_id), O_RDONLY | O_CLOEXEC);
    int to = open(index_path(to_id), O_WRONLY | O_CLOEXEC);

    ck_assert_int_ge(from, 0);
    ck_assert_int_ge(to, 0);
    ck_assert_int_eq(pread(from, block, sizeof block, 0), sizeof block);
    ck_assert_int_eq(pwrite(to, block, sizeof block, 0), sizeof block);
    (void)close(from);
    (void)close(to);
}

START_TEST(a_block_of_another_index_is_found_out)
{
    copy_block(1, 2);
    ck_assert_int_eq(store_open(&s), VT_OK);
    ck_assert_int_eq(s.table->verify(s.db, 1, &s.err), VT_OK);
    for (unsigned i = 0; i < KEYS; i++) {
        ck_assert_int_eq(store_len(&s, key_of(i)), VALUE_BYTES);
    }
}
END_TEST

/* The open does not read it, and a lookup gives an error instead of "absent".
 */
START_TEST(an_old_index_is_checked_when_it_is_used)
{
    static const uint8_t value[32 * VALUE_BYTES];
    struct vt_db_tx *tx;
    struct vt_view found;

    ck_assert_int_eq(store_open(&s), VT_OK);
    for (unsigned i = 0; i < 60; i++) {
        ck_assert_int_eq(
            store_put(&s, key_of(KEYS + i), vt_view_of(value, sizeof value), 0),
            VT_OK);
    }
    store_close(&s);
    copy_block(2, 1);
    ck_assert_int_eq(store_open(&s), VT_OK);
    tx = store_begin(&s, VT_TX_RO);
    ck_assert_int_eq(s.table->get(tx, 0, vt_view_str("key 0"), &found),
                     VT_E_CORRUPT);
    s.table->abort(tx);
    ck_assert_int_eq(s.table->verify(s.db, 1, &s.err), VT_E_CORRUPT);
    store_close(&s);
    ck_assert_int_eq(unlink(index_path(1)), 0);
    ck_assert_int_eq(store_open(&s), VT_OK);
    ck_assert_int_eq(store_len(&s, "key 0"), VALUE_BYTES);
}
END_TEST

/* Returns how many lookups have failed. No other may give a wrong answer. */
static unsigned look_up_small_keys(void)
{
    struct vt_db_tx *tx = store_begin(&s, VT_TX_RO);
    unsigned failed = 0;

    for (unsigned i = KEYS; i < KEYS + SMALL_KEYS; i++) {
        struct vt_view found;
        const vt_status status =
            s.table->get(tx, 0, vt_view_str(key_of(i)), &found);

        if (status != VT_OK) {
            ck_assert_int_eq(status, VT_E_CORRUPT);
            failed++;
        }
    }
    s.table->abort(tx);
    return failed;
}

/* A search compares the first keys of blocks before it has checked them. */
START_TEST(a_damaged_first_key_never_hides_an_entry)
{
    const off_t first_key = INDEX_BLOCK_HEAD + INDEX_ENTRY;
    int fd;

    ck_assert_int_eq(store_open(&s), VT_OK);
    for (unsigned i = KEYS; i < KEYS + SMALL_KEYS; i++) {
        ck_assert_int_eq(store_put(&s, key_of(i), vt_view_str("v"), 0), VT_OK);
    }
    fd = open(index_path(5), O_RDWR | O_CLOEXEC);
    ck_assert_int_ge(fd, 0);
    for (off_t block = 0; block < 4; block++) {
        const off_t at = block * SEG_BLOCK + first_key;

        for (const char *byte = "azk"; *byte != '\0'; byte++) {
            ck_assert_int_eq(pwrite(fd, byte, 1, at), 1);
            ck_assert_int_eq(look_up_small_keys() > 0, *byte != 'k');
        }
    }
    (void)close(fd);
}
END_TEST

START_TEST(long_checksums_equal_those_by_table)
{
    static uint8_t bytes[3 * SEG_BLOCK];

    for (size_t i = 0; i < sizeof bytes; i++) {
        bytes[i] = (uint8_t)(i * i / 7);
    }
    for (uint32_t len = 0; len < sizeof bytes; len += 17) {
        ck_assert_uint_eq(crc32c(len, bytes + 1, len),
                          crc32c_portable(len, bytes + 1, len));
    }
}
END_TEST

int main(void)
{
    Suite *suite = suite_create("segment");
    TCase *tcase = tcase_create("index");

    tcase_add_checked_fixture(tcase, setup, teardown);
    tcase_add_test(tcase, a_block_of_another_index_is_found_out);
    tcase_add_test(tcase, an_old_index_is_checked_when_it_is_used);
    tcase_add_test(tcase, a_damaged_first_key_never_hides_an_entry);
    tcase_add_test(tcase, long_checksums_equal_those_by_table);
    suite_add_tcase(suite, tcase);
    return vt_suite_run(suite);
}
