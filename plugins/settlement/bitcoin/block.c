/* SPDX-License-Identifier: Apache-2.0
 *
 * block.c - reads serialised blocks.
 *
 * Their form is the same in every version of every node, and amounts are
 * integers. Neither holds for the nodes' JSON.
 */
#include "block.h"

#include <string.h>

#define HEADER_SIZE 80u
#define FLAG_WITNESS 1u
#define FLAG_MWEB 8u

static struct vt_view take_counted(struct btc_reader *reader)
{
    return btc_take(reader, btc_take_count(reader));
}

struct vt_view btc_take_input(struct btc_reader *reader)
{
    const struct vt_view outpoint = btc_take(reader, BTC_OUTPOINT_SIZE);

    (void)take_counted(reader); /* the script */
    (void)btc_take(reader, 4);  /* the sequence */
    return outpoint;
}

struct btc_output btc_take_output(struct btc_reader *reader)
{
    const uint64_t amount = btc_take_number(reader, 8);

    return (struct btc_output){amount, take_counted(reader)};
}

static void take_body(struct btc_reader *reader, struct btc_tx *tx)
{
    const struct btc_reader start = *reader;

    tx->input_count = btc_take_count(reader);
    tx->inputs = *reader;
    for (size_t i = 0; i < tx->input_count && !reader->is_bad; i++) {
        (void)btc_take_input(reader);
    }
    tx->output_count = btc_take_count(reader);
    tx->outputs = *reader;
    for (size_t i = 0; i < tx->output_count && !reader->is_bad; i++) {
        (void)btc_take_output(reader);
    }
    tx->hashed[1] = (struct vt_view){start.at, start.left - reader->left};
}

struct vt_view btc_take_witness(struct btc_reader *reader)
{
    struct vt_view last = {NULL, 0};

    for (size_t n = btc_take_count(reader); n > 0 && !reader->is_bad; n--) {
        last = take_counted(reader);
    }
    return last;
}

/* Reads up to the witnesses, and returns the flags. */
static uint64_t take_start(struct btc_reader *reader, struct btc_tx *out)
{
    uint64_t flags = 0;

    *out = (struct btc_tx){.hashed = {btc_take(reader, 4)}};
    if (reader->left > 0 && reader->at[0] == 0) {
        flags = btc_take_number(reader, 2) >> 8;
    }
    take_body(reader, out);
    return flags;
}

void btc_tx_id(const struct btc_tx *tx, uint8_t out[32])
{
    uint8_t hash[32];

    btc_hash_parts(tx->hashed, 3, hash);
    btc_reverse(hash, out);
}

int btc_tx_read(struct vt_view bytes, const uint8_t id[32], struct btc_tx *out)
{
    struct btc_reader reader = {bytes.ptr, bytes.len, 0};
    uint8_t found[32];

    (void)take_start(&reader, out);
    if (reader.is_bad || reader.left < 4) {
        return 0;
    }
    out->hashed[2] = (struct vt_view){bytes.ptr + bytes.len - 4, 4};
    btc_tx_id(out, found);
    return memcmp(found, id, 32) == 0;
}

int btc_take_tx(struct btc_reader *reader, struct btc_tx *out)
{
    const uint64_t flags = take_start(reader, out);

    if ((flags & FLAG_WITNESS) != 0) {
        out->witnesses = *reader;
        for (size_t i = 0; i < out->input_count && !reader->is_bad; i++) {
            (void)btc_take_witness(reader);
        }
    }
    /* In a block the MWEB part of a transaction is always absent. */
    out->is_hogex = (flags & FLAG_MWEB) != 0;
    if ((out->is_hogex && btc_take_number(reader, 1) != 0) ||
        (flags | FLAG_WITNESS | FLAG_MWEB) != (FLAG_WITNESS | FLAG_MWEB)) {
        reader->is_bad = 1;
    }
    out->hashed[2] = btc_take(reader, 4);
    return !reader->is_bad;
}

static void join(const uint8_t left[32], const uint8_t right[32],
                 uint8_t out[32])
{
    const struct vt_view parts[] = {{left, 32}, {right, 32}};

    btc_hash_parts(parts, 2, out);
}

/* Reads `count` transactions, from 1 to `width`, and gives the root of their
 * Merkle tree. The recursion is as deep as that tree. */
static int take_tree(struct btc_reader *reader, size_t count, size_t width,
                     struct btc_tx *last, uint8_t root[32])
{
    const size_t half = width / 2;
    uint8_t right[32];

    if (width == 1) {
        if (!btc_take_tx(reader, last)) {
            return 0;
        }
        btc_hash_parts(last->hashed, 3, root);
        return 1;
    }
    if (!take_tree(reader, count < half ? count : half, half, last, root) ||
        (count > half && !take_tree(reader, count - half, half, last, right))) {
        return 0;
    }
    join(root, count > half ? right : root, root);
    return 1;
}

int btc_block_is_stripped(const struct btc_block *block)
{
    static const uint8_t commitment[] = {0x6a, 36, 0xaa, 0x21, 0xa9, 0xed};
    struct btc_reader txs = block->txs;
    struct btc_tx coinbase;

    (void)btc_take_tx(&txs, &coinbase);
    for (size_t i = 0; i < coinbase.output_count; i++) {
        const struct vt_view script = btc_take_output(&coinbase.outputs).script;

        if (script.len >= sizeof commitment + 32 &&
            memcmp(script.ptr, commitment, sizeof commitment) == 0) {
            return coinbase.witnesses.left == 0;
        }
    }
    return 0;
}

int btc_block_read(struct vt_view bytes, struct btc_block *out)
{
    struct btc_reader reader = {bytes.ptr, bytes.len, 0};
    const struct vt_view header = btc_take(&reader, HEADER_SIZE);
    struct btc_tx last;
    uint8_t hash[32];
    size_t width = 1;

    out->tx_count = btc_take_count(&reader);
    out->txs = reader;
    if (out->tx_count == 0) {
        return 0;
    }
    btc_hash(header.ptr, header.len, hash);
    btc_reverse(hash, out->id);
    btc_reverse(header.ptr + 4, out->parent);
    while (width < out->tx_count) {
        width *= 2;
    }
    /* MWEB's extension block follows its transaction. It has no scripts. */
    return take_tree(&reader, out->tx_count, width, &last, hash) &&
           memcmp(hash, header.ptr + 36, 32) == 0 &&
           (reader.left == 0 || last.is_hogex);
}
