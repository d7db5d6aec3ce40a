/* SPDX-License-Identifier: Apache-2.0
 *
 * bytes.h - Bitcoin's serialisation and hashes. No function keeps a pointer or
 * shares state, so any thread may call them.
 */
#ifndef VT_SETTLEMENT_BITCOIN_BYTES_H
#define VT_SETTLEMENT_BITCOIN_BYTES_H

#include <vt/types.h>

/* After a read past the end, is_bad stays set and all reads give nothing. */
struct btc_reader {
    const uint8_t *at;
    size_t left;
    int is_bad;
};

/* Returns the next len bytes, or an empty view if there are fewer. */
struct vt_view btc_take(struct btc_reader *reader, uint64_t len);
/* Returns a little-endian number of at most 8 bytes. */
uint64_t btc_take_number(struct btc_reader *reader, size_t len);
/* Returns a CompactSize, which cannot exceed the bytes that are left. */
size_t btc_take_count(struct btc_reader *reader);

/* A transaction with 16 inputs of 15 signatures each, and 254 outputs, takes
 * under 41,000. */
#define BTC_BUFFER_SIZE 49152u

/* Bytes that do not fit are dropped. */
struct btc_buffer {
    size_t len;
    uint8_t bytes[BTC_BUFFER_SIZE];
};

void btc_put(struct btc_buffer *buffer, const void *bytes, size_t len);
void btc_put_number(struct btc_buffer *buffer, uint64_t number, size_t len);
/* Appends a CompactSize below 65,536. */
void btc_put_count(struct btc_buffer *buffer, size_t count);
/* Appends such a count and that many bytes. */
void btc_put_counted(struct btc_buffer *buffer, const void *bytes, size_t len);

void btc_sha256(const void *bytes, size_t len, uint8_t out[32]);
/* SHA-256 twice. `out` may overlap the input. */
void btc_hash(const void *bytes, size_t len, uint8_t out[32]);
void btc_hash_parts(const struct vt_view *parts, size_t count, uint8_t out[32]);
/* Nodes show a hash in the reverse of the order in which it is serialised. */
void btc_reverse(const uint8_t hash[32], uint8_t out[32]);

#endif
