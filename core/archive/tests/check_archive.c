/* SPDX-License-Identifier: Apache-2.0
 *
 * check_archive.c - the format and the index, on a bucket in memory that can
 * fail, lose its answers and be damaged.
 */
#include "archive/checks.h"

#include "archive/index.h"
#include "archive/segments.h"
#include "archive/snapshots.h"
#include "archive/sources.h"
#include "archive/tests/memory.h"
#include "archive/verify.h"
#include "base/alloc.h"
#include "base/bytes.h"
#include "base/rng.h"
#include "base/status.h"
#include "unit/suite.h"

#include <stdio.h>

#define HEIGHTS_MAX 1024u

static const struct vt_hash chain_id = {{7}};
static struct vt_catalog catalog;
static struct vt_block *blocks[HEIGHTS_MAX];

static void set_up(void)
{
    vt_rng_init(&rng, 30);
    object_count = 0;
    failure_percent = short_read = 0;
    vt_catalog_init(&catalog, &memory, &chain_id);
    OK(vt_segments_open(&catalog, &err));
}

static void tear_down(void)
{
    vt_catalog_fini(&catalog);
    while (object_count > 0) {
        vt_buf_fini(&objects[--object_count].bytes);
    }
    for (size_t h = 0; h < HEIGHTS_MAX; h++) {
        vt_block_unref(blocks[h]);
        blocks[h] = NULL;
    }
}

/* ---- blocks -------------------------------------------------------------- */

/* Nothing compresses but the fixed fields: every key and recipient is new. */
static void make_transfer(struct vt_buf *out)
{
    uint8_t random[32 + 64];
    uint8_t payload[VT_ADDRESS_LEN + 32 + 16] = {0};
    const struct vt_tx tx = {.version = VT_TX_VERSION,
                             .chain_id = chain_id,
                             .scheme = 1,
                             .pk = {random, 32},
                             .nonce = vt_rng_below(&rng, 10000),
                             .fee = {100000, 0},
                             .kind = 1,
                             .payload = {payload, sizeof payload}};

    vt_rng_fill(&rng, random, sizeof random);
    vt_rng_fill(&rng, payload, VT_ADDRESS_LEN);
    vt_rng_fill(&rng, payload + VT_ADDRESS_LEN + 32, 4);
    vt_buf_init(out, VT_TX_MAX);
    OK(vt_tx_encode_unsigned(&tx, out));
    OK(vt_tx_append_sig(out, vt_view_of(random + 32, 64)));
}

static void make_block(uint64_t height, uint32_t count)
{
    struct vt_header header = {.version = VT_HEADER_VERSION, .height = height};
    struct vt_buf *txs = vt_alloc_array(count, sizeof *txs);
    struct vt_view *views = vt_alloc_array(count, sizeof *views);

    for (uint32_t i = 0; i < count; i++) {
        make_transfer(&txs[i]);
        views[i] = vt_buf_view(&txs[i]);
    }
    OK(vt_block_make(&header, views, count, &blocks[height], &err));
    for (uint32_t i = 0; i < count; i++) {
        vt_buf_fini(&txs[i]);
    }
    vt_free(views);
    vt_free(txs);
}

/* The seal is the block's id, and receipts follow from their place. */
static void add_block(struct vt_draft *draft, uint64_t height, uint32_t count)
{
    struct vt_buf record = VT_BUF_INIT(VT_OBJECT_FRAME_MAX);

    if (blocks[height] == NULL) {
        make_block(height, count);
    }
    vt_archived_put_block(&record, blocks[height],
                          vt_view_of(blocks[height]->id.b, 32));
    for (uint32_t i = 0; i < blocks[height]->header.tx_count; i++) {
        const struct vt_receipt receipt = {.code = i % 3, .fee = {height, 0}};

        vt_archived_put_receipt(&record, &receipt, vt_view_of(NULL, 0));
    }
    vt_draft_add(draft, height, vt_buf_view(&record), record.len);
    vt_buf_fini(&record);
}

static vt_status append(uint64_t first, uint64_t last, uint32_t txs)
{
    struct vt_draft draft;
    vt_status status;

    vt_draft_init(&draft);
    for (uint64_t h = first; h <= last; h++) {
        add_block(&draft, h, txs);
    }
    /* A writer may repeat a failed attempt, or be killed. */
    do {
        status = vt_segments_append(&catalog, &draft, &err);
    } while (status == VT_E_IO && vt_rng_chance(&rng, 1, 2));
    vt_draft_fini(&draft);
    return status;
}

static uint64_t last_height(void)
{
    return vt_catalog_contents(&catalog).segments.newest.last;
}

static void check_found(uint64_t height)
{
    const struct vt_block *block = blocks[height];
    const uint32_t wanted =
        (uint32_t)vt_rng_below(&rng, block->header.tx_count);
    struct vt_archived found;
    uint32_t index;

    OK(vt_segments_find(&catalog, &block->txs[wanted].id, &found, &index,
                        &err));
    ck_assert(vt_view_eq(found.block->raw, block->raw));
    ck_assert(vt_view_eq(found.seal, vt_view_of(block->id.b, 32)));
    ck_assert_uint_eq(index, wanted);
    ck_assert_uint_eq(found.receipts[index].code, index % 3);
    ck_assert_uint_eq(found.receipts[index].fee.lo, height);
    vt_archived_fini(&found);
    OK(vt_segments_find(&catalog, &block->id, &found, NULL, &err));
    vt_archived_fini(&found);
    ck_assert_int_eq(
        vt_segments_find(&catalog, &block->id, &found, &index, &err),
        VT_E_NOTFOUND);
}

static vt_status read_height(uint64_t height)
{
    struct vt_cursor cursor = {0};
    struct vt_archived found;
    const vt_status status =
        vt_segments_read(&catalog, &cursor, height, &found, &err);

    ck_assert(status != VT_OK ||
              vt_view_eq(found.block->raw, blocks[height]->raw));
    vt_archived_fini(&found);
    vt_cursor_fini(&cursor);
    return status;
}

/* ---- tests --------------------------------------------------------------- */

START_TEST(ids_are_found_and_a_start_reads_little_at_any_length)
{
    struct vt_archived found;

    for (uint64_t h = 1; h <= 700; h++) {
        OK(append(h, h, 3));
        check_found(1 + vt_rng_below(&rng, h));
    }
    ck_assert_ptr_nonnull(named("index/3/000000/188"));
    reads = 0;
    OK(vt_segments_open(&catalog, &err));
    ck_assert_uint_le(reads, 100);
    ck_assert_uint_eq(last_height(), 700);
    reads = 0;
    ck_assert_int_eq(vt_segments_find(&catalog, &chain_id, &found, NULL, &err),
                     VT_E_NOTFOUND);
    ck_assert_uint_le(reads, 90);
}
END_TEST

START_TEST(what_is_published_survives_failures_and_kills)
{
    vt_rng_init(&rng, (uint64_t)_i);
    failure_percent = 20;
    while (last_height() < 200) {
        const uint64_t before = last_height();

        if (append(before + 1, before + 1 + vt_rng_below(&rng, 4), 2) ==
            VT_OK) {
            continue;
        }
        ck_assert_uint_eq(last_height(), before);
        while (vt_segments_open(&catalog, &err) != VT_OK) {
            ck_assert_int_eq(err.code, VT_E_IO);
        }
        ck_assert_uint_ge(last_height(), before);
    }
    for (uint64_t h = 1; h <= 200; h++) {
        check_found(h);
    }
}
END_TEST

START_TEST(no_damaged_byte_gives_a_wrong_block)
{
    struct vt_buf *bytes;

    OK(append(1, 2, 2));
    OK(append(3, 4, 2));
    OK(append(5, 6, 2));
    bytes = &named("blocks/000000/001")->bytes;
    for (size_t i = 0; i < bytes->len; i++) {
        const uint8_t flip = (uint8_t)(1 + vt_rng_below(&rng, 255));
        vt_status status;

        bytes->data[i] ^= flip;
        status = vt_segments_open(&catalog, &err);
        ck_assert_int_eq(status == VT_OK ? read_height(3) : status,
                         VT_E_CORRUPT);
        ck_assert_ptr_nonnull(strstr(err.text, "blocks/000000/001"));
        bytes->data[i] ^= flip;
    }
    OK(vt_segments_open(&catalog, &err));
    OK(read_height(3));
    while (bytes->len > 0) {
        bytes->len--;
        OK(vt_segments_open(&catalog, &err));
        ck_assert_int_eq(read_height(3), VT_E_CORRUPT);
    }
}
END_TEST

START_TEST(a_lost_object_is_not_written_over)
{
    struct stored *newest;

    OK(append(1, 1, 1));
    OK(append(2, 2, 1));
    OK(append(3, 3, 1));
    OK(append(4, 4, 1));
    newest = named("blocks/000000/003");
    newest->name[65] = 'x';
    ck_assert_int_eq(append(5, 5, 1), VT_E_CORRUPT);
    newest->name[65] = 'b';
    named("blocks/000000/002")->name[65] = 'x';
    named("index/0/000000/002")->name[65] = 'x';
    ck_assert_int_eq(vt_segments_open(&catalog, &err), VT_E_CORRUPT);
    ck_assert_ptr_nonnull(strstr(err.text, "000/002: the object is missing"));
    ck_assert_uint_eq(last_height(), 0);
}
END_TEST

/* Segments _i and _i + 1 are lost, and come back divided in another way. */
START_TEST(lost_segments_hide_no_others_and_can_be_restored)
{
    const uint64_t number = (uint64_t)_i;
    const uint64_t first = 2 * number + 1;
    struct vt_object_header below = {0};
    struct vt_draft draft;

    for (uint64_t h = 1; h < 20; h += 2) {
        OK(append(h, h + 1, 1));
    }
    for (int n = _i; n < _i + 2; n++) {
        char name[32];

        (void)snprintf(name, sizeof name, "blocks/000000/%03d", n);
        named(name)->name[65] = 'x';
    }
    OK(vt_segments_open(&catalog, &err));
    for (uint64_t h = 1; h <= 20; h++) {
        ck_assert_int_eq(read_height(h),
                         first <= h && h < first + 4 ? VT_E_CORRUPT : VT_OK);
    }
    if (number > 0) {
        OK(vt_catalog_probe(
            &catalog, (struct vt_object_name){VT_OBJECT_SEGMENT, 0, number - 1},
            &below, &err));
    }
    vt_draft_init(&draft);
    add_block(&draft, first, 1);
    OK(vt_segments_restore(&catalog, number, &below, &draft, &err));
    for (uint64_t h = first + 1; h < first + 4; h++) {
        add_block(&draft, h, 1);
    }
    OK(vt_segments_restore(&catalog, number + 1, &below, &draft, &err));
    ck_assert_uint_eq(below.since, 1);
    for (uint64_t h = 1; h <= 20; h++) {
        check_found(h);
    }
}
END_TEST

static void damage(const char *name, int is_in_frame)
{
    struct vt_buf *bytes = &named(name)->bytes;

    bytes->data[is_in_frame ? bytes->len - 1 : 4] ^= 2;
}

/* The damage is in the version number or in the frame. */
START_TEST(a_damaged_first_segment_hides_no_others_and_is_replaced)
{
    const struct vt_object_name name = {VT_OBJECT_SEGMENT, 0, 0};
    struct vt_object_header below = {0};
    struct vt_buf damaged = VT_BUF_INIT(VT_OBJECT_MAX);
    struct vt_object_header found;
    struct vt_draft draft;
    size_t count;

    for (uint64_t h = 1; h <= 3; h++) {
        OK(append(h, h, 1));
    }
    damage("blocks/000000/000", _i);
    OK(vt_buf_put(&damaged, objects[0].bytes.data, objects[0].bytes.len));
    count = object_count;
    OK(vt_segments_open(&catalog, &err));
    ck_assert_int_eq(read_height(1), VT_E_CORRUPT);
    check_found(2);
    ck_assert_int_eq(vt_catalog_probe(&catalog, name, &found, &err),
                     VT_E_NOTFOUND);
    vt_draft_init(&draft);
    add_block(&draft, 1, 1);
    refuses_replacing = 1;
    ck_assert_int_eq(vt_segments_restore(&catalog, 0, &below, &draft, &err),
                     VT_E_IO);
    ck_assert_ptr_nonnull(strstr(err.text, "cannot be replaced"));
    refuses_replacing = 0;
    OK(vt_segments_restore(&catalog, 0, &below, &draft, &err));
    check_found(1);
    ck_assert_uint_eq(object_count, count + 1);
    ck_assert(
        vt_view_eq(vt_buf_view(&objects[count].bytes), vt_buf_view(&damaged)));
    /* Now that it is intact, nothing replaces it. */
    add_block(&draft, 2, 1);
    ck_assert_int_eq(vt_segments_restore(&catalog, 0, &below, &draft, &err),
                     VT_E_STATE);
    check_found(1);
    vt_draft_fini(&draft);
    vt_buf_fini(&damaged);
}
END_TEST

/* Returns the length of the record without its effects, and has no seal. */
static size_t make_record(struct vt_buf *record, struct vt_commitment *above)
{
    const struct vt_archived effects = {.effects =
                                            VT_BLOCK_TIMERS | VT_BLOCK_BALANCES,
                                        .balances = vt_view_str("balances")};
    struct vt_hash leaves[2];
    size_t len;

    make_block(5, 2);
    vt_archived_put_block(record, blocks[5], vt_view_of(NULL, 0));
    for (uint32_t i = 0; i < 2; i++) {
        const struct vt_receipt receipt = {
            .tx = blocks[5]->txs[i].id, .code = i, .fee = {7, 0}};

        vt_archived_put_receipt(record, &receipt, vt_view_of(NULL, 0));
        vt_receipt_leaf(&receipt, &leaves[i]);
    }
    *above = (struct vt_commitment){.height = 5, .id = blocks[5]->id};
    OK(vt_merkle_root(leaves, 2, &above->receipts_root));
    len = record->len;
    vt_archived_put_effects(record, &effects);
    return len;
}

START_TEST(only_what_the_next_header_names_is_taken_from_a_peer)
{
    struct vt_buf record = VT_BUF_INIT(VT_OBJECT_FRAME_MAX);
    struct vt_buf again = VT_BUF_INIT(VT_OBJECT_FRAME_MAX);
    struct vt_commitment above;
    struct vt_archived found;
    const size_t plain_len = make_record(&record, &above);

    OK(vt_record_verify(vt_buf_view(&record), &above, 1, &found, &err));
    vt_archived_encode(&found, &again);
    ck_assert(vt_view_eq(vt_buf_view(&again), vt_buf_view(&record)));
    ck_assert(vt_view_eq(found.balances, vt_view_str("balances")));
    vt_archived_fini(&found);
    OK(vt_record_verify(vt_buf_view(&record), &above, 0, &found, &err));
    ck_assert_uint_eq(found.effects + found.balances.len, 0);
    vt_archived_fini(&found);
    /* Release 0.2.0 wrote no effects. No other prefix is a record. */
    for (size_t len = 0; len < record.len; len++) {
        ck_assert_int_eq(vt_record_verify(vt_view_of(record.data, len), &above,
                                          1, &found, &err),
                         len == plain_len ? VT_OK : VT_E_CORRUPT);
        ck_assert_uint_eq(found.effects, 0);
        vt_archived_fini(&found);
    }
    for (size_t i = 0; i < plain_len; i++) {
        const uint8_t flip = (uint8_t)(1 + vt_rng_below(&rng, 255));

        record.data[i] ^= flip;
        ck_assert_int_eq(vt_record_verify(vt_view_of(record.data, plain_len),
                                          &above, 0, &found, &err),
                         VT_E_CORRUPT);
        record.data[i] ^= flip;
    }
    vt_buf_fini(&again);
    vt_buf_fini(&record);
}
END_TEST

START_TEST(a_gap_begins_a_new_range)
{
    OK(append(1, 3, 1));
    OK(append(10, 11, 1));
    OK(append(12, 12, 1));
    ck_assert_uint_eq(vt_catalog_contents(&catalog).segments.newest.since, 10);
    for (uint64_t h = 0; h <= 13; h++) {
        ck_assert_int_eq(read_height(h),
                         blocks[h] != NULL ? VT_OK : VT_E_NOTFOUND);
    }
}
END_TEST

/* Each level of the index takes the same bytes. This counts eight, which hold
 * two million segments. */
START_TEST(a_transfer_takes_less_than_six_fifths_of_its_bytes)
{
    uint64_t own = 0;
    uint64_t segments = 0;
    uint64_t level = 0;

    for (uint64_t h = 1; h <= 8; h++) {
        OK(append(h, h, 2000));
        own += blocks[h]->txs[0].raw.len * 2000;
        check_found(h);
    }
    for (size_t i = 0; i < object_count; i++) {
        segments +=
            strstr(objects[i].name, "/blocks/") ? objects[i].bytes.len : 0;
        level +=
            strstr(objects[i].name, "/index/0/") ? objects[i].bytes.len : 0;
    }
    ck_assert_uint_le(5 * (segments + 8 * level), 6 * own);
}
END_TEST

static struct vt_state *make_state(size_t count)
{
    struct vt_state_change *changes = vt_alloc_array(count, sizeof *changes);
    struct vt_state *empty = vt_state_new();
    struct vt_state *state = NULL;
    static uint8_t values[8192];

    vt_rng_fill(&rng, values, sizeof values);
    for (size_t i = 0; i < count; i++) {
        vt_rng_fill(&rng, changes[i].key.b, sizeof changes[i].key.b);
        changes[i].value = vt_view_of(values + i % 4096, 1 + i % 256);
    }
    OK(vt_state_update(empty, VT_LEDGER_CONTRACT, changes, count, &state));
    vt_state_unref(empty);
    vt_free(changes);
    return state;
}

START_TEST(a_snapshot_gives_its_state_back)
{
    static const _Atomic int stop;
    struct vt_state *states[] = {make_state(1), make_state(10000)};
    struct vt_snapshot_info info;

    OK(append(1, 1, 1));
    OK(vt_snapshots_append(&catalog, 10, states[0], &stop, &err));
    OK(vt_snapshots_append(&catalog, 20, states[1], &stop, &err));
    OK(vt_segments_open(&catalog, &err));
    OK(vt_snapshots_find(&catalog, 9, &info, &err));
    ck_assert_uint_eq(info.height, 0);
    for (size_t i = 0; i < 2; i++) {
        struct vt_state *loaded;
        struct vt_hash roots[2];

        OK(vt_snapshots_find(&catalog, 19 + i, &info, &err));
        ck_assert_uint_eq(info.height, 10 + 10 * i);
        OK(vt_snapshots_load(&catalog, &info, &loaded, &err));
        vt_state_root(states[i], &roots[0]);
        vt_state_root(loaded, &roots[1]);
        ck_assert(vt_hash_eq(&roots[0], &roots[1]));
        vt_state_unref(loaded);
        vt_state_unref(states[i]);
    }
}
END_TEST

/* ---- verifying ----------------------------------------------------------- */

static char findings[4096];

static void note_damage(void *ctx, const char *text)
{
    const size_t len = strlen(findings);

    (void)ctx;
    (void)snprintf(findings + len, sizeof findings - len, "%s\n", text);
}

static void note_gap(void *ctx, uint64_t first, uint64_t last)
{
    char text[64];

    (void)snprintf(text, sizeof text, "gap %u-%u", (unsigned)first,
                   (unsigned)last);
    note_damage(ctx, text);
}

static void check_progress(void *ctx, uint64_t done, uint64_t total)
{
    (void)ctx;
    ck_assert_uint_lt(done, total);
}

static vt_status verify_from(uint64_t segment, struct vt_verified *out)
{
    const struct vt_verify_args args = {.first_segment = segment,
                                        .progress = check_progress,
                                        .damage = note_damage,
                                        .gap = note_gap};

    findings[0] = '\0';
    return vt_catalog_verify(&catalog, &args, out, &err);
}

static struct vt_verified verify(void)
{
    struct vt_verified found;

    OK(verify_from(0, &found));
    return found;
}

/* Empty blocks in a segment each. Two may have a wrong header. */
static void append_linked(uint64_t first, uint64_t last, uint64_t wrong_parent,
                          uint64_t wrong_receipts)
{
    for (uint64_t h = first; h <= last; h++) {
        struct vt_header header = {
            .version = VT_HEADER_VERSION,
            .chain_id = chain_id,
            .height = h,
            .parent = blocks[h - 1] == NULL ? chain_id : blocks[h - 1]->id};

        OK(vt_merkle_root(NULL, 0, &header.receipts_root));
        header.parent.b[0] ^= h == wrong_parent;
        header.receipts_root.b[0] ^= h == wrong_receipts;
        OK(vt_block_make(&header, NULL, 0, &blocks[h], &err));
        OK(append(h, h, 0));
    }
}

static void lose(const char *name)
{
    named(name)->name[65] = '-';
}

START_TEST(verifying_finds_broken_links_and_gaps)
{
    struct vt_verified found;

    append_linked(1, 20, 0, 0);
    ck_assert_uint_eq(verify().blocks, 20);
    ck_assert_str_eq(findings, "");
    append_linked(21, 25, 22, 24);
    append_linked(30, 31, 0, 0);
    ck_assert_uint_eq(verify().last_height, 31);
    ck_assert_str_eq(
        findings,
        "block 22 does not follow block 21: the archive mixes two histories\n"
        "the receipts of block 23 do not fit the next header\ngap 26-29\n");
    OK(verify_from(21, &found));
    ck_assert_ptr_nonnull(strstr(findings, "22 does not follow block 21"));
    OK(verify_from(25, &found));
    ck_assert_str_eq(findings, "gap 26-29\n");
    ck_assert_int_eq(verify_from(27, &found), VT_E_INVALID);
}
END_TEST

START_TEST(no_block_follows_one_that_cannot_be_read)
{
    static struct vt_archive archive;
    const struct vt_block after_gap = {.header.height = 9};

    append_linked(1, 4, 0, 0);
    lose("blocks/000000/000");
    vt_catalog_init(&archive.catalog, &memory, &chain_id);
    OK(vt_segments_open(&archive.catalog, &err));
    archive.catalog.refused_from = 1;
    OK(vt_checks_follows(&archive, blocks[1], &err));
    ck_assert_int_eq(vt_checks_follows(&archive, blocks[2], &err),
                     VT_E_CORRUPT);
    OK(vt_checks_follows(&archive, blocks[3], &err));
    OK(vt_checks_follows(&archive, &after_gap, &err));
    vt_catalog_fini(&archive.catalog);
}
END_TEST

START_TEST(verifying_finds_every_damaged_object)
{
    append_linked(1, 10, 0, 0);
    for (size_t i = 0; i < object_count; i++) {
        struct vt_buf *bytes = &objects[i].bytes;
        const size_t at = (size_t)vt_rng_below(&rng, bytes->len);

        bytes->data[at] ^= 1;
        (void)verify();
        ck_assert_msg(strstr(findings, objects[i].name) != NULL, "%s: %s",
                      objects[i].name, findings);
        bytes->data[at] ^= 1;
    }
}
END_TEST

START_TEST(the_writer_replaces_the_newest_segments_and_index_objects)
{
    uint64_t first;
    uint64_t last;

    for (uint64_t h = 1; h < 24; h += 2) {
        OK(append(h, h + 1, 1));
    }
    lose("blocks/000000/010");
    damage("blocks/000000/011", 1);
    damage("index/0/000000/004", 0);
    lose("index/0/000000/003"); /* The merge of the next start needs it. */
    lose("index/1/000000/000");
    catalog.rewrites_newest = 1;
    /* A damaged frame is known only after it was read. */
    ck_assert_int_eq(read_height(24), VT_E_CORRUPT);
    OK(vt_segments_open(&catalog, &err));
    ck_assert_uint_eq(last_height(), 20);
    for (uint64_t number = 10; number < 12; number++) {
        OK(vt_index_heights(&catalog, number, &first, &last, &err));
        ck_assert(first == 2 * number + 1 && last == first + 1);
        OK(append(first, last, 1));
    }
    ck_assert_int_eq(vt_index_heights(&catalog, 12, &first, &last, &err),
                     VT_E_NOTFOUND);
    for (uint64_t h = 1; h <= 24; h++) {
        check_found(h);
    }
}
END_TEST

/* The version, the kind or the archive's id is another one. */
START_TEST(a_newer_or_foreign_object_is_not_replaced)
{
    struct vt_buf *bytes;
    struct vt_hash checksum;
    size_t len;

    OK(append(1, 1, 1));
    OK(append(2, 2, 1));
    damage("blocks/000000/001", 1);
    ck_assert_int_eq(read_height(2), VT_E_CORRUPT);
    catalog.rewrites_newest = 1;
    OK(vt_segments_open(&catalog, &err));
    bytes = &named("blocks/000000/001")->bytes;
    len = vt_object_prefix_len(vt_buf_view(bytes)) - sizeof checksum;
    bytes->data[(size_t[]){4, 6, 56}[_i]] ^= 8;
    vt_hash_plain(bytes->data, len, &checksum);
    memcpy(bytes->data + len, checksum.b, sizeof checksum);
    ck_assert_int_eq(append(2, 2, 1), VT_E_STATE);
    ck_assert_int_eq(vt_segments_open(&catalog, &err), VT_E_CORRUPT);
    ck_assert_ptr_nonnull(strstr(err.text, _i < 2 ? "format" : "another"));
    ck_assert_uint_eq(object_count, 4);
}
END_TEST

START_TEST(one_short_read_replaces_nothing)
{
    OK(append(1, 1, 1));
    for (size_t i = 1; i < 8; i++) {
        struct vt_object_header below = {0};
        struct vt_draft draft;

        vt_draft_init(&draft);
        add_block(&draft, 2, 1);
        short_read = reads + i;
        ck_assert_int_ne(vt_segments_restore(&catalog, 0, &below, &draft, &err),
                         VT_OK);
        ck_assert_uint_eq(object_count, 2);
        vt_draft_fini(&draft);
    }
}
END_TEST

START_TEST(a_damaged_end_keeps_its_height_and_its_history)
{
    uint64_t end;

    OK(append(1, 3, 1));
    damage("blocks/000000/000", 0);
    catalog.rewrites_newest = 1;
    OK(vt_segments_open(&catalog, &err));
    OK(vt_segments_end(&catalog, &end, &err));
    ck_assert(end == 3 && last_height() == 0);
    vt_block_unref(blocks[3]);
    blocks[3] = NULL;
    ck_assert_int_eq(append(1, 4, 1), VT_E_DENIED);
    ck_assert_uint_eq(object_count, 2);
    damage("index/0/000000/000", 1);
    OK(vt_segments_end(&catalog, &end, &err));
    ck_assert_uint_eq(end, 1);
    lose("index/0/000000/000");
    OK(vt_segments_end(&catalog, &end, &err));
    ck_assert_uint_eq(end, 1);
}
END_TEST

/* Counting by doubling looks at segment 6, and takes the hole for the end. */
START_TEST(adjacent_and_last_segments_are_missed)
{
    append_linked(1, 12, 0, 0);
    lose("blocks/000000/011");
    ck_assert_int_eq(vt_segments_open(&catalog, &err), VT_E_CORRUPT);
    lose("blocks/000000/006");
    lose("blocks/000000/007");
    lose("index/0/000000/006");
    ck_assert_int_eq(vt_segments_open(&catalog, &err), VT_E_CORRUPT);
    ck_assert_uint_eq(verify().segments, 9);
    ck_assert_ptr_nonnull(strstr(findings, "blocks/000000/006: the object is"));
    ck_assert_ptr_nonnull(strstr(findings, "blocks/000000/007: the object is"));
    ck_assert_ptr_nonnull(strstr(findings, "blocks/000000/011: the object is"));
}
END_TEST

int main(void)
{
    Suite *suite = suite_create("archive");
    TCase *stored = tcase_create("objects");

    tcase_set_timeout(stored, 120);
    tcase_add_checked_fixture(stored, set_up, tear_down);
    tcase_add_test(stored,
                   ids_are_found_and_a_start_reads_little_at_any_length);
    tcase_add_loop_test(stored, what_is_published_survives_failures_and_kills,
                        0, 4);
    tcase_add_test(stored, no_damaged_byte_gives_a_wrong_block);
    tcase_add_test(stored, a_lost_object_is_not_written_over);
    tcase_add_loop_test(stored,
                        lost_segments_hide_no_others_and_can_be_restored, 0, 8);
    tcase_add_test(stored,
                   only_what_the_next_header_names_is_taken_from_a_peer);
    tcase_add_loop_test(
        stored, a_damaged_first_segment_hides_no_others_and_is_replaced, 0, 2);
    tcase_add_test(stored, a_gap_begins_a_new_range);
    tcase_add_test(stored, a_transfer_takes_less_than_six_fifths_of_its_bytes);
    tcase_add_test(stored, a_snapshot_gives_its_state_back);
    tcase_add_test(stored, verifying_finds_broken_links_and_gaps);
    tcase_add_test(stored, verifying_finds_every_damaged_object);
    tcase_add_test(stored,
                   the_writer_replaces_the_newest_segments_and_index_objects);
    tcase_add_loop_test(stored, a_newer_or_foreign_object_is_not_replaced, 0,
                        3);
    tcase_add_test(stored, one_short_read_replaces_nothing);
    tcase_add_test(stored, a_damaged_end_keeps_its_height_and_its_history);
    tcase_add_test(stored, adjacent_and_last_segments_are_missed);
    tcase_add_test(stored, no_block_follows_one_that_cannot_be_read);
    suite_add_tcase(suite, stored);
    return vt_suite_run(suite);
}
