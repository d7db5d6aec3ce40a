/* SPDX-License-Identifier: Apache-2.0
 *
 * bytes.c - Bitcoin's serialisation and hashes.
 */
/* Unlike their successors, the SHA256_ functions cannot fail. */
#define OPENSSL_SUPPRESS_DEPRECATED

#include "bytes.h"

#include <openssl/sha.h>

#include <string.h>

struct vt_view btc_take(struct btc_reader *reader, uint64_t len)
{
    struct vt_view taken = {reader->at, 0};

    if (reader->is_bad || len > reader->left) {
        reader->is_bad = 1;
    } else if (len > 0) {
        taken.len = (size_t)len;
        reader->at += taken.len;
        reader->left -= taken.len;
    }
    return taken;
}

uint64_t btc_take_number(struct btc_reader *reader, size_t len)
{
    const struct vt_view bytes = btc_take(reader, len);
    uint64_t number = 0;

    for (size_t i = bytes.len; i > 0; i--) {
        number = number << 8 | bytes.ptr[i - 1];
    }
    return number;
}

size_t btc_take_count(struct btc_reader *reader)
{
    uint64_t count = btc_take_number(reader, 1);

    if (count >= 253) {
        count = btc_take_number(reader, (size_t)2 << (count - 253));
    }
    if (count > reader->left) {
        reader->is_bad = 1;
        return 0;
    }
    return (size_t)count;
}

void btc_put(struct btc_buffer *buffer, const void *bytes, size_t len)
{
    if (len > 0 && len <= sizeof buffer->bytes - buffer->len) {
        memcpy(buffer->bytes + buffer->len, bytes, len);
        buffer->len += len;
    }
}

void btc_put_number(struct btc_buffer *buffer, uint64_t number, size_t len)
{
    for (size_t i = 0; i < len; i++) {
        const uint8_t byte = (uint8_t)(number >> 8 * i);

        btc_put(buffer, &byte, 1);
    }
}

void btc_put_count(struct btc_buffer *buffer, size_t count)
{
    if (count >= 253) {
        btc_put_number(buffer, 253, 1);
    }
    btc_put_number(buffer, count, count >= 253 ? 2 : 1);
}

void btc_put_counted(struct btc_buffer *buffer, const void *bytes, size_t len)
{
    btc_put_count(buffer, len);
    btc_put(buffer, bytes, len);
}

static void sha256_parts(const struct vt_view *parts, size_t count,
                         uint8_t out[32])
{
    SHA256_CTX sha;

    (void)SHA256_Init(&sha);
    for (size_t i = 0; i < count; i++) {
        (void)SHA256_Update(&sha, parts[i].ptr, parts[i].len);
    }
    (void)SHA256_Final(out, &sha);
}

void btc_sha256(const void *bytes, size_t len, uint8_t out[32])
{
    sha256_parts(&(struct vt_view){bytes, len}, 1, out);
}

void btc_hash_parts(const struct vt_view *parts, size_t count, uint8_t out[32])
{
    sha256_parts(parts, count, out);
    btc_sha256(out, 32, out);
}

void btc_hash(const void *bytes, size_t len, uint8_t out[32])
{
    btc_hash_parts(&(struct vt_view){bytes, len}, 1, out);
}

void btc_reverse(const uint8_t hash[32], uint8_t out[32])
{
    for (size_t i = 0; i < 32; i++) {
        out[i] = hash[31 - i];
    }
}
