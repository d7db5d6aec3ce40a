/* SPDX-License-Identifier: Apache-2.0
 *
 * hash.c - tagged SHA-256 through OpenSSL, tuned for many short inputs: the
 * state after the two tag blocks is kept per thread and tag.
 *
 * The plain SHA256_ functions, which OpenSSL 3 calls deprecated and keeps: a
 * message digest context has its state on the heap, so a copy of a midstate
 * costs an allocation, as much time as the hash of 64 bytes itself (205 against
 * 116 ns).
 */
#define OPENSSL_SUPPRESS_DEPRECATED
#include "base/hash.h"

#include "base/bytes.h"
#include "base/hash_count.h"
#include "base/sha256_vector.h"

#include <openssl/sha.h>

#include <stdio.h>

#define SHORT_MAX (2 * SHA256_CBLOCK - VT_SHA256_PADDING_MIN)
#define TAGS_MAX 64u
#define TAG_GUESSES 509u
#define TAG_TEXT_MAX 48u

struct tag_state {
    char tag[TAG_TEXT_MAX]; /* a copy: a plugin may reuse its buffer */
    SHA256_CTX midstate;
};

static _Thread_local struct {
    struct tag_state tags[TAGS_MAX];
    size_t count;
    uint8_t by_address[TAG_GUESSES]; /* a guess of the index in `tags` */
} known;

static _Thread_local uint64_t block_count;

uint64_t vt_hash_block_count(void)
{
    return block_count;
}

/* Updates and the end of a SHA-256 in memory cannot fail. */
static void start_tag(const char *tag, SHA256_CTX *out)
{
    uint8_t digest[32];

    (void)SHA256_Init(out);
    (void)SHA256_Update(out, tag, strlen(tag));
    (void)SHA256_Final(digest, out);
    (void)SHA256_Init(out);
    (void)SHA256_Update(out, digest, sizeof digest);
    (void)SHA256_Update(out, digest, sizeof digest);
}

static const struct tag_state *find_tag(const char *tag)
{
    uint8_t *guess = &known.by_address[(uintptr_t)tag % TAG_GUESSES];

    if (*guess < known.count && strcmp(known.tags[*guess].tag, tag) == 0) {
        return &known.tags[*guess];
    }
    for (uint8_t i = 0; i < known.count; i++) {
        if (strcmp(known.tags[i].tag, tag) == 0) {
            *guess = i;
            return &known.tags[i];
        }
    }
    return NULL;
}

static void midstate(const char *tag, SHA256_CTX *out)
{
    const struct tag_state *found = find_tag(tag);

    if (found != NULL) {
        *out = found->midstate;
        return;
    }
    start_tag(tag, out);
    if (known.count < TAGS_MAX && strlen(tag) < TAG_TEXT_MAX) {
        struct tag_state *fresh = &known.tags[known.count++];

        memcpy(fresh->tag, tag, strlen(tag) + 1);
        fresh->midstate = *out;
    }
}

void vt_hash_begin_blocks(const char *tag, size_t blocks, uint32_t out[8])
{
    SHA256_CTX work;

    midstate(tag, &work);
    memcpy(out, work.h, sizeof work.h);
    block_count += blocks;
}

/* Ends the hash of a message of at most SHORT_MAX bytes, which lies at the
 * start of `blocks` before zeros. Most hashes are that short, and do not
 * need OpenSSL's buffering. */
static void end_short(SHA256_CTX *work, uint8_t blocks[2 * SHA256_CBLOCK],
                      size_t len, struct vt_hash *out)
{
    const size_t count = vt_hash_blocks_of((uint32_t)len);

    blocks[len] = 0x80;
    vt_put_u64be(blocks + count * SHA256_CBLOCK - 8, 8 * (SHA256_CBLOCK + len));
    for (size_t i = 0; i < count; i++) {
        SHA256_Transform(work, blocks + i * SHA256_CBLOCK);
    }
    block_count += count;
    for (size_t i = 0; i < 4; i++) {
        vt_put_u64be(out->b + 8 * i,
                     (uint64_t)work->h[2 * i] << 32 | work->h[2 * i + 1]);
    }
}

/* Ends the hash of a message of which `work` has the first `len` bytes. */
static void end_long(SHA256_CTX *work, size_t len, const struct vt_view *rest,
                     size_t count, struct vt_hash *out)
{
    for (size_t i = 0; i < count; i++) {
        if (rest[i].len > 0) {
            (void)SHA256_Update(work, rest[i].ptr, rest[i].len);
            len += rest[i].len;
        }
    }
    len += VT_SHA256_PADDING_MIN;
    block_count += (len + SHA256_CBLOCK - 1) / SHA256_CBLOCK;
    (void)SHA256_Final(out->b, work);
}

void vt_hash_tagged(const char *tag, const struct vt_view *parts, size_t count,
                    struct vt_hash *out)
{
    uint8_t blocks[2 * SHA256_CBLOCK] = {0};
    SHA256_CTX work;
    size_t len = 0;
    size_t i = 0;

    midstate(tag, &work);
    for (; i < count && parts[i].len <= SHORT_MAX - len; i++) {
        if (parts[i].len > 0) {
            memcpy(blocks + len, parts[i].ptr, parts[i].len);
            len += parts[i].len;
        }
    }
    if (i == count) {
        end_short(&work, blocks, len, out);
    } else {
        (void)SHA256_Update(&work, blocks, len);
        end_long(&work, len, parts + i, count - i, out);
    }
    vt_wipe(blocks, len); /* A part may be a secret. */
}

void vt_hash_bytes(const char *tag, const void *bytes, size_t len,
                   struct vt_hash *out)
{
    const struct vt_view part = vt_view_of(bytes, len);

    vt_hash_tagged(tag, &part, 1, out);
}

void vt_hash_pair(const char *tag, const struct vt_hash *left,
                  const struct vt_hash *right, struct vt_hash *out)
{
    uint8_t both[64];

    memcpy(both, left->b, 32);
    memcpy(both + 32, right->b, 32);
    vt_hash_bytes(tag, both, sizeof both, out);
}

void vt_hash_plain(const void *bytes, size_t len, struct vt_hash *out)
{
    SHA256_CTX work;

    (void)SHA256_Init(&work);
    if (len > 0) {
        (void)SHA256_Update(&work, bytes, len);
    }
    (void)SHA256_Final(out->b, &work);
}

vt_status vt_hash_file(const char *path, struct vt_hash *out)
{
    FILE *file = fopen(path, "re");
    uint8_t chunk[65536];
    SHA256_CTX work;
    size_t len;
    int has_failed;

    if (file == NULL) {
        return VT_E_IO;
    }
    (void)SHA256_Init(&work);
    while ((len = fread(chunk, 1, sizeof chunk, file)) > 0) {
        (void)SHA256_Update(&work, chunk, len);
    }
    (void)SHA256_Final(out->b, &work);
    has_failed = ferror(file);
    (void)fclose(file);
    return has_failed ? VT_E_IO : VT_OK;
}
