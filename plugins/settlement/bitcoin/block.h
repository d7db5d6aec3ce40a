/* SPDX-License-Identifier: Apache-2.0
 *
 * block.h - reads serialised blocks. Every result points into the bytes that
 * were read. Thread: any.
 */
#ifndef VT_SETTLEMENT_BITCOIN_BLOCK_H
#define VT_SETTLEMENT_BITCOIN_BLOCK_H

#include "bytes.h"

#define BTC_OUTPOINT_SIZE 36u

struct btc_tx {
    /* The version, the inputs and outputs, and the lock time. */
    struct vt_view hashed[3];
    size_t input_count, output_count;
    struct btc_reader inputs, outputs;
    struct btc_reader witnesses; /* empty if no input has one */
    int is_hogex; /* the transaction that settles Litecoin's MWEB */
};

struct btc_output {
    uint64_t amount;
    struct vt_view script;
};

struct btc_block {
    uint8_t id[32], parent[32]; /* as nodes show them */
    size_t tx_count;
    struct btc_reader txs;
};

/* Returns 1 if the block is well formed and has the transactions that its
 * header commits to. Then tx_count calls of btc_take_tx succeed. */
int btc_block_read(struct vt_view bytes, struct btc_block *out);

/* Returns 1 if a block that was read commits to witnesses, but has none. */
int btc_block_is_stripped(const struct btc_block *block);

/* Returns 1 if a whole transaction was read. Then its inputs and outputs can be
 * taken from its readers. */
int btc_take_tx(struct btc_reader *reader, struct btc_tx *out);
/* Returns the serialised outpoint that the input spends. */
struct vt_view btc_take_input(struct btc_reader *reader);
struct btc_output btc_take_output(struct btc_reader *reader);
/* Returns the last item of an input's witness, or an empty view. */
struct vt_view btc_take_witness(struct btc_reader *reader);

/* Reads the inputs and outputs of a transaction outside a block, which may have
 * an MWEB part. Returns 1 if it has this id. */
int btc_tx_read(struct vt_view bytes, const uint8_t id[32], struct btc_tx *out);
/* Gives the id as nodes show it. */
void btc_tx_id(const struct btc_tx *tx, uint8_t out[32]);

#endif
