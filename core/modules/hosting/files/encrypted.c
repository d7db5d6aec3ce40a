/* SPDX-License-Identifier: Apache-2.0
 *
 * encrypted.c - encrypts a file at any offset, and decrypts it in order.
 */
#include "modules/hosting/files/encrypted.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/status.h"

#include <inttypes.h>

#define PREFIX_BYTES (VT_AGE_HEADER_BYTES + VT_AGE_NONCE_BYTES)
#define STORED_BYTES (VT_AGE_SEGMENT_BYTES + VT_AGE_TAG_BYTES) /* a segment */
#define NO_SEGMENT UINT64_MAX

/* ---- sizes --------------------------------------------------------------- */

static size_t smaller(uint64_t a, size_t b)
{
    return a < b ? (size_t)a : b;
}

/* An empty file has one empty segment. */
static uint64_t segment_count(uint64_t plain_size)
{
    return plain_size == 0 ? 1 : (plain_size - 1) / VT_AGE_SEGMENT_BYTES + 1;
}

static size_t segment_length(uint64_t plain_size, uint64_t index)
{
    return smaller(plain_size - index * VT_AGE_SEGMENT_BYTES,
                   VT_AGE_SEGMENT_BYTES);
}

static struct vt_age_position position_of(uint64_t plain_size, uint64_t index)
{
    return (struct vt_age_position){index,
                                    index + 1 == segment_count(plain_size)};
}

uint64_t vt_encrypted_size(uint64_t plain_size)
{
    return PREFIX_BYTES + plain_size +
           segment_count(plain_size) * VT_AGE_TAG_BYTES;
}

int vt_decrypted_size(uint64_t size, uint64_t *out)
{
    const uint64_t payload = size - PREFIX_BYTES;

    if (size < vt_encrypted_size(0)) {
        return 0;
    }
    *out = payload - ((payload - 1) / STORED_BYTES + 1) * VT_AGE_TAG_BYTES;
    return vt_encrypted_size(*out) == size;
}

static vt_status explain(vt_status status, struct vt_err *err)
{
    return status == VT_OK ? VT_OK
                           : vt_err_set(err, status, "the cipher failed: %s",
                                        vt_status_text(status));
}

/* ---- encrypting ---------------------------------------------------------- */

struct encryptor {
    struct vt_encryption visible; /* first, so that the two convert */
    const struct vt_file_source *plain;
    struct vt_hash *hashes; /* of the plaintext's segments */
    struct vt_age_secret payload_key;
    uint8_t prefix[PREFIX_BYTES];
    uint64_t loaded; /* the index of the encrypted bytes in `segment` */
    uint8_t segment[STORED_BYTES];
};

static vt_status read_plain(struct encryptor *e, uint64_t index,
                            struct vt_hash *hash, struct vt_err *err)
{
    const size_t len = segment_length(e->plain->size, index);
    vt_status status = VT_OK;

    e->loaded = NO_SEGMENT;
    if (len > 0) {
        status = e->plain->read(e->plain->ctx, index * VT_AGE_SEGMENT_BYTES,
                                e->segment, len, err);
    }
    vt_hash_bytes("VTC/privatesegment/1", e->segment, len, hash);
    return status;
}

static vt_status load_segment(struct encryptor *e, uint64_t index,
                              struct vt_err *err)
{
    const uint64_t size = e->plain->size;
    struct vt_hash hash;
    vt_status status = read_plain(e, index, &hash, err);

    if (status != VT_OK) {
        return status;
    }
    /* Two plaintexts under one key and nonce would reveal each other. */
    if (!vt_hash_eq(&hash, &e->hashes[index])) {
        return vt_err_set(err, VT_E_INVALID,
                          "the file changed while it was encrypted; repeat "
                          "the command when nothing writes to it");
    }
    status = vt_age_encrypt(&e->payload_key, position_of(size, index),
                            e->segment, segment_length(size, index));
    e->loaded = status == VT_OK ? index : NO_SEGMENT;
    return explain(status, err);
}

static vt_status read_encrypted(void *ctx, uint64_t offset, uint8_t *out,
                                size_t len, struct vt_err *err)
{
    struct encryptor *e = ctx;
    size_t done = 0;

    if (offset < PREFIX_BYTES) {
        done = smaller(PREFIX_BYTES - offset, len);
        memcpy(out, e->prefix + offset, done);
    }
    while (done < len) {
        const uint64_t at = offset + done - PREFIX_BYTES;
        const uint64_t index = at / STORED_BYTES;
        const size_t skip = (size_t)(at % STORED_BYTES);
        const size_t take = smaller(STORED_BYTES - skip, len - done);
        const vt_status status =
            index == e->loaded ? VT_OK : load_segment(e, index, err);

        if (status != VT_OK) {
            return status;
        }
        memcpy(out + done, e->segment + skip, take);
        done += take;
    }
    return VT_OK;
}

static vt_status derive_keys(struct encryptor *e,
                             const struct vt_age_identity *owner,
                             const struct vt_hash *context)
{
    const struct vt_view parts[] = {
        vt_view_of(context->b, sizeof context->b),
        vt_view_of(e->hashes,
                   (size_t)segment_count(e->plain->size) * sizeof *e->hashes)};
    struct {
        struct vt_age_file_key key;
        uint8_t nonce[VT_AGE_NONCE_BYTES];
        struct vt_age_secret ephemeral;
    } derived = {0};
    struct vt_hash salt;
    vt_status status;

    _Static_assert(sizeof derived == 64, "no padding");
    vt_hash_tagged("VTC/privatecontent/1", parts, 2, &salt);
    status = vt_hkdf(vt_view_of(owner->secret.b, sizeof owner->secret.b),
                     vt_view_of(salt.b, sizeof salt.b), "VTC/privatefile/1",
                     &derived, sizeof derived);
    if (status == VT_OK) {
        status = vt_age_wrap(&derived.key, &owner->public_key,
                             &derived.ephemeral, &e->visible.header);
    }
    if (status == VT_OK) {
        status =
            vt_age_payload_key(&derived.key, derived.nonce, &e->payload_key);
    }
    e->visible.key = derived.key;
    memcpy(e->prefix, e->visible.header.b, VT_AGE_HEADER_BYTES);
    memcpy(e->prefix + VT_AGE_HEADER_BYTES, derived.nonce, VT_AGE_NONCE_BYTES);
    vt_wipe(&derived, sizeof derived);
    return status;
}

static vt_status hash_segments(struct encryptor *e,
                               struct vt_file_progress progress,
                               struct vt_err *err)
{
    const uint64_t count = segment_count(e->plain->size);
    vt_status status = VT_OK;

    e->hashes = vt_alloc_array((size_t)count, sizeof *e->hashes);
    if (e->hashes == NULL) {
        return explain(VT_E_NOMEM, err);
    }
    for (uint64_t i = 0; i < count && status == VT_OK; i++) {
        status = read_plain(e, i, &e->hashes[i], err);
        if (progress.update != NULL) {
            progress.update(progress.ctx, i * VT_AGE_SEGMENT_BYTES);
        }
    }
    return status;
}

vt_status vt_encryption_new(const struct vt_file_source *plain,
                            const struct vt_age_identity *owner,
                            const struct vt_hash *context,
                            struct vt_file_progress progress,
                            struct vt_encryption **out, struct vt_err *err)
{
    const uint64_t size = vt_encrypted_size(plain->size);
    struct encryptor *e;
    vt_status status;

    if (size > VT_HOSTED_BYTES_MAX) {
        return vt_err_set(err, VT_E_LIMIT,
                          "encrypted, the file has %" PRIu64
                          " bytes, but the limit is 64 GiB; split it",
                          size);
    }
    e = vt_alloc(sizeof *e);
    if (e == NULL) {
        return explain(VT_E_NOMEM, err);
    }
    e->plain = plain;
    e->visible.source = (struct vt_file_source){size, read_encrypted, e};
    status = hash_segments(e, progress, err);
    if (status == VT_OK) {
        status = explain(derive_keys(e, owner, context), err);
    }
    if (status == VT_OK) {
        *out = &e->visible;
    } else {
        vt_encryption_free(&e->visible);
    }
    return status;
}

void vt_encryption_free(struct vt_encryption *encryption)
{
    struct encryptor *e = (struct encryptor *)encryption;

    if (e != NULL) {
        vt_free(e->hashes);
        vt_free_secret(e, sizeof *e);
    }
}

/* ---- decrypting ---------------------------------------------------------- */

struct vt_decryption {
    struct vt_age_file_key key;
    struct vt_age_secret payload_key;
    struct vt_plain_sink sink;
    uint64_t plain_size;
    uint64_t index; /* of the next segment */
    int has_prefix;
    size_t filled;
    uint8_t buffer[STORED_BYTES]; /* the prefix, then each segment */
};

vt_status vt_decryption_new(const struct vt_age_file_key *key, uint64_t size,
                            struct vt_plain_sink sink,
                            struct vt_decryption **out, struct vt_err *err)
{
    uint64_t plain_size = 0;

    if (!vt_decrypted_size(size, &plain_size)) {
        return vt_err_set(err, VT_E_CORRUPT,
                          "no encrypted file has %" PRIu64 " bytes", size);
    }
    *out = vt_alloc(sizeof **out);
    if (*out == NULL) {
        return explain(VT_E_NOMEM, err);
    }
    (*out)->key = *key;
    (*out)->sink = sink;
    (*out)->plain_size = plain_size;
    return VT_OK;
}

/* The MAC ties the file to one key, which the segments' tags alone would not:
 * an owner could make them fit a different key for each reader. */
static vt_status take_prefix(struct vt_decryption *d, struct vt_err *err)
{
    vt_status status = vt_age_header_check(
        vt_view_of(d->buffer, VT_AGE_HEADER_BYTES), &d->key);

    if (status == VT_E_CORRUPT) {
        return vt_err_set(err, status,
                          "the file's header does not match the key");
    }
    if (status == VT_OK) {
        status = vt_age_payload_key(&d->key, d->buffer + VT_AGE_HEADER_BYTES,
                                    &d->payload_key);
    }
    d->has_prefix = 1;
    return explain(status, err);
}

static vt_status take_segment(struct vt_decryption *d, struct vt_err *err)
{
    const size_t len = segment_length(d->plain_size, d->index);
    vt_status status = vt_age_decrypt(
        &d->payload_key, position_of(d->plain_size, d->index), d->buffer, len);

    if (status == VT_E_CORRUPT) {
        return vt_err_set(err, status,
                          "the segment at byte %" PRIu64
                          " was changed, moved or cut off",
                          PREFIX_BYTES + d->index * STORED_BYTES);
    }
    status = status != VT_OK
                 ? explain(status, err)
                 : d->sink.write(d->sink.ctx, vt_view_of(d->buffer, len), err);
    d->index += status == VT_OK;
    return status;
}

vt_status vt_decryption_feed(struct vt_decryption *d, struct vt_view bytes,
                             struct vt_err *err)
{
    vt_status status = VT_OK;

    while (status == VT_OK && bytes.len > 0) {
        size_t need = PREFIX_BYTES;
        size_t take;

        if (d->index == segment_count(d->plain_size)) {
            return vt_err_set(err, VT_E_CORRUPT,
                              "there are bytes after the last segment");
        }
        if (d->has_prefix) {
            need = segment_length(d->plain_size, d->index) + VT_AGE_TAG_BYTES;
        }
        take = smaller(need - d->filled, bytes.len);
        memcpy(d->buffer + d->filled, bytes.ptr, take);
        bytes = vt_view_of(bytes.ptr + take, bytes.len - take);
        d->filled += take;
        if (d->filled == need) {
            d->filled = 0;
            status = d->has_prefix ? take_segment(d, err) : take_prefix(d, err);
        }
    }
    return status;
}

vt_status vt_decryption_finish(const struct vt_decryption *d,
                               struct vt_err *err)
{
    return d->index == segment_count(d->plain_size)
               ? VT_OK
               : vt_err_set(err, VT_E_CORRUPT,
                            "the file ends before its last segment");
}

void vt_decryption_free(struct vt_decryption *d)
{
    if (d != NULL) {
        vt_free_secret(d, sizeof *d);
    }
}
