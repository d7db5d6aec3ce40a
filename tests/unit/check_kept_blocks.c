/* SPDX-License-Identifier: Apache-2.0
 *
 * check_kept_blocks.c - the final blocks and retired batches that stay in
 * memory are limited by their number and by their bytes.
 */
#include "unit/suite.h"

#include "base/bytes.h"
#include "chain/pipeline/pipeline.h"

#define BLOCKS 140u
#define PAYLOAD 50000u
#define TXS_MAX 20u

/* Blocks of 20 transactions have 1.0 MB, and those of 5 a quarter of that. */
static const struct {
    uint32_t txs;
    size_t blocks, batches;
} cases[] = {{0, 64, 128}, {5, 33, 33}, {TXS_MAX, 8, 16}};

static struct vt_block *make_block(uint16_t version, uint64_t height,
                                   uint32_t count)
{
    static const uint8_t zeros[PAYLOAD];
    const struct vt_tx tx = {.version = VT_TX_VERSION,
                             .payload = vt_view_of(zeros, sizeof zeros)};
    struct vt_header header = {.version = version, .height = height};
    struct vt_buf raw = VT_BUF_INIT(VT_TX_MAX);
    struct vt_view views[TXS_MAX];
    struct vt_block *block;

    ck_assert_int_eq(vt_tx_encode_unsigned(&tx, &raw), VT_OK);
    ck_assert_int_eq(vt_tx_append_sig(&raw, vt_view_of(zeros, 64)), VT_OK);
    for (size_t i = 0; i < TXS_MAX; i++) {
        views[i] = vt_buf_view(&raw);
    }
    ck_assert_int_eq(vt_block_make(&header, views, count, &block, NULL), VT_OK);
    vt_buf_fini(&raw);
    return block;
}

static void add(struct vt_pipeline *pipe, struct vt_block *block)
{
    struct vt_candidate *c;

    if (vt_header_is_batch(&block->header)) {
        ck_assert_int_eq(vt_blocks_add(&pipe->blocks, block, VT_PEER_NONE, &c),
                         VT_OK);
        vt_batch_retire(pipe, c);
    } else {
        vt_commit_step(pipe, block, NULL, &block->id);
    }
}

static void expect_newest(uint16_t version, uint32_t txs, size_t kept)
{
    struct vt_ctx ctx = {.genesis = make_block(VT_HEADER_VERSION, 0, 0)};
    struct vt_disk disk = {.ctx = &ctx};
    struct vt_engine engine = {0};
    struct vt_pipeline pipe = {0};
    struct vt_hash ids[BLOCKS];

    ck_assert_int_eq(vt_pipeline_init(&pipe, &disk, &engine, NULL), VT_OK);
    for (size_t i = 0; i < BLOCKS; i++) {
        struct vt_block *block = make_block(version, i + 1, txs);

        ids[i] = block->id;
        add(&pipe, block);
        vt_block_unref(block);
    }
    for (size_t i = 0; i < BLOCKS; i++) {
        struct vt_block *block = vt_block_in_memory(&pipe, &ids[i]);

        ck_assert_msg((block != NULL) == (i >= BLOCKS - kept),
                      "block %zu with %u transactions", i, (unsigned)txs);
        vt_block_unref(block);
    }
    vt_pipeline_fini(&pipe);
    vt_block_unref(ctx.genesis);
}

START_TEST(the_newest_final_blocks_stay)
{
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        expect_newest(VT_HEADER_VERSION, cases[i].txs, cases[i].blocks);
    }
}
END_TEST

START_TEST(the_newest_retired_batches_stay)
{
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        expect_newest(VT_HEADER_BATCH, cases[i].txs, cases[i].batches);
    }
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {the_newest_final_blocks_stay,
                                  the_newest_retired_batches_stay};
    Suite *suite = suite_create("kept blocks");

    VT_SUITE_ADD(suite, "kept", tests);
    return vt_suite_run(suite);
}
