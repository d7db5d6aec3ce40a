/* SPDX-License-Identifier: Apache-2.0
 *
 * check_encrypted.c - the format of private files. That it is age's is checked
 * against the program age in private.sh.
 */
#include "base/bytes.h"
#include "base/rng.h"
#include "base/status.h"
#include "modules/hosting/files/encrypted.h"
#include "unit/suite.h"

#define SEGMENT ((size_t)VT_AGE_SEGMENT_BYTES)
#define STORED (SEGMENT + VT_AGE_TAG_BYTES)
#define PREFIX ((size_t)VT_AGE_HEADER_BYTES + VT_AGE_NONCE_BYTES)
#define PLAIN_MAX (4 * SEGMENT)

static const struct vt_file_progress quiet = {NULL, NULL};
static const struct vt_hash chain_id = {{7}};
static uint8_t plain[PLAIN_MAX];
static uint8_t stored[PREFIX + 5 * STORED];
static struct vt_rng rng;

static struct vt_age_identity identity_of(const char *seed)
{
    struct vt_age_identity identity;

    ck_assert_int_eq(vt_age_identity_derive(vt_view_str(seed), &identity),
                     VT_OK);
    return identity;
}

static size_t piece(size_t left)
{
    const size_t most = vt_rng_chance(&rng, 1, 2) ? 200 : 2 * STORED;

    return 1 + (size_t)vt_rng_below(&rng, left < most ? left : most);
}

/* Encrypts the start of `plain` into `stored`, in random pieces from the end.
 */
static size_t encrypt_as(const char *seed, const struct vt_hash *chain,
                         size_t size, struct vt_age_file_key *key)
{
    const struct vt_age_identity owner = identity_of(seed);
    struct vt_view bytes = vt_view_of(plain, size);
    const struct vt_file_source source = vt_file_source_of(&bytes);
    struct vt_encryption *e = NULL;

    ck_assert_int_eq(vt_encryption_new(&source, &owner, chain, quiet, &e, NULL),
                     VT_OK);
    size = (size_t)e->source.size;
    for (size_t at = size; at > 0;) {
        const size_t len = piece(at);

        at -= len;
        ck_assert_int_eq(
            e->source.read(e->source.ctx, at, stored + at, len, NULL), VT_OK);
    }
    ck_assert_int_eq(
        vt_age_unwrap(vt_view_of(stored, VT_AGE_HEADER_BYTES), &owner, key),
        VT_OK);
    ck_assert_mem_eq(key->b, e->key.b, sizeof key->b);
    ck_assert_mem_eq(stored, e->header.b, sizeof e->header.b);
    vt_encryption_free(e);
    return size;
}

static size_t encrypt_random(size_t size, struct vt_age_file_key *key)
{
    vt_rng_fill(&rng, plain, size);
    return encrypt_as("owner", &chain_id, size, key);
}

/* Whatever happens to the file, a sink gets only a prefix of the plaintext. */
static vt_status compare(void *ctx, struct vt_view bytes, struct vt_err *err)
{
    size_t *done = ctx;

    (void)err;
    ck_assert_uint_le(*done + bytes.len, PLAIN_MAX);
    ck_assert(memcmp(plain + *done, bytes.ptr, bytes.len) == 0);
    *done += bytes.len;
    return VT_OK;
}

/* Feeds `len` bytes of `stored` as a file that is said to have `size`. */
static vt_status decrypt(const struct vt_age_file_key *key, size_t size,
                         size_t len, size_t *done)
{
    struct vt_err err = VT_ERR_INIT;
    struct vt_decryption *d = NULL;
    vt_status status = vt_decryption_new(
        key, size, (struct vt_plain_sink){compare, done}, &d, &err);

    *done = 0;
    for (size_t at = 0; status == VT_OK && at < len;) {
        const size_t take = piece(len - at);

        status = vt_decryption_feed(d, vt_view_of(stored + at, take), &err);
        at += take;
    }
    if (status == VT_OK) {
        status = vt_decryption_finish(d, &err);
    }
    ck_assert((status == VT_OK) == (err.text[0] == '\0'));
    vt_decryption_free(d);
    return status;
}

START_TEST(sizes_convert_both_ways)
{
    uint64_t next = 0;
    uint64_t found = 0;

    ck_assert_uint_eq(vt_encrypted_size(0), 200);
    ck_assert_uint_eq(vt_encrypted_size(65536), 65736);
    ck_assert_uint_eq(vt_encrypted_size(65537), 65753);
    for (uint64_t size = 0; size <= PREFIX + 2 * STORED; size++) {
        const int is_valid = size == vt_encrypted_size(next);

        if (vt_decrypted_size(size, &found) != is_valid ||
            (is_valid && found != next++)) {
            ck_abort_msg("size %zu", (size_t)size);
        }
    }
    ck_assert_uint_eq(next, 2 * SEGMENT + 1);
}
END_TEST

START_TEST(any_file_comes_back)
{
    static const size_t edges[] = {
        0, 1, SEGMENT - 1, SEGMENT, SEGMENT + 1, 2 * SEGMENT, PLAIN_MAX};
    struct vt_age_file_key key;

    vt_rng_init(&rng, 1);
    for (size_t i = 0; i < 60; i++) {
        const size_t size = i < sizeof edges / sizeof *edges
                                ? edges[i]
                                : (size_t)vt_rng_below(&rng, PLAIN_MAX);
        const size_t len = encrypt_random(size, &key);
        size_t done = 0;

        ck_assert_int_eq(decrypt(&key, len, len, &done), VT_OK);
        ck_assert_uint_eq(done, size);
    }
}
END_TEST

START_TEST(any_damage_is_detected)
{
    struct vt_age_file_key key;
    size_t done = 0;

    vt_rng_init(&rng, 2);
    for (size_t i = 0; i < 100; i++) {
        const size_t len =
            encrypt_random((size_t)vt_rng_below(&rng, PLAIN_MAX), &key);
        const size_t at = (size_t)vt_rng_below(&rng, i % 2 ? len : PREFIX);

        ck_assert_int_eq(decrypt(&key, at, at, &done), VT_E_CORRUPT);
        ck_assert_int_eq(decrypt(&key, len, at, &done), VT_E_CORRUPT);
        ck_assert_int_eq(decrypt(&key, len, len + 1, &done), VT_E_CORRUPT);
        ck_assert_int_eq(decrypt(&key, len + 1, len + 1, &done), VT_E_CORRUPT);
        stored[at] ^= (uint8_t)(1u << vt_rng_below(&rng, 8));
        ck_assert_int_eq(decrypt(&key, len, len, &done), VT_E_CORRUPT);
        ck_assert_uint_eq(done,
                          at < PREFIX ? 0 : (at - PREFIX) / STORED * SEGMENT);
    }
}
END_TEST

START_TEST(whole_segments_cannot_be_dropped_or_moved)
{
    uint8_t *const segments = stored + PREFIX;
    struct vt_age_file_key key;
    size_t done = 0;
    size_t len;

    vt_rng_init(&rng, 3);
    len = encrypt_random(PLAIN_MAX, &key);
    ck_assert_int_eq(decrypt(&key, len - STORED, len - STORED, &done),
                     VT_E_CORRUPT);
    ck_assert_uint_eq(done, 2 * SEGMENT);
    memcpy(segments + 4 * STORED, segments + 3 * STORED, STORED);
    ck_assert_int_eq(decrypt(&key, len + STORED, len + STORED, &done),
                     VT_E_CORRUPT);
    ck_assert_uint_eq(done, 3 * SEGMENT);
    memcpy(segments + 4 * STORED, segments + STORED, STORED);
    memcpy(segments + STORED, segments + 2 * STORED, STORED);
    memcpy(segments + 2 * STORED, segments + 4 * STORED, STORED);
    ck_assert_int_eq(decrypt(&key, len, len, &done), VT_E_CORRUPT);
    ck_assert_uint_eq(done, SEGMENT);
}
END_TEST

START_TEST(keys_depend_on_owner_chain_and_content)
{
    struct vt_age_file_key keys[6];
    struct vt_hash first;
    struct vt_hash again;
    size_t len;

    vt_rng_init(&rng, 4);
    len = encrypt_random(PLAIN_MAX, &keys[0]);
    vt_hash_plain(stored, len, &first);
    (void)encrypt_as("owner", &chain_id, PLAIN_MAX, &keys[1]);
    vt_hash_plain(stored, len, &again);
    ck_assert(vt_hash_eq(&first, &again));
    (void)encrypt_as("other", &chain_id, PLAIN_MAX, &keys[2]);
    (void)encrypt_as("owner", &first, PLAIN_MAX, &keys[3]);
    (void)encrypt_as("owner", &chain_id, PLAIN_MAX - 1, &keys[4]);
    plain[PLAIN_MAX - 1] ^= 1;
    (void)encrypt_as("owner", &chain_id, PLAIN_MAX, &keys[5]);
    for (size_t i = 2; i < 6; i++) {
        ck_assert_mem_ne(keys[0].b, keys[i].b, sizeof keys[i].b);
    }
}
END_TEST

START_TEST(a_changed_or_oversized_file_is_not_encrypted)
{
    const struct vt_age_identity owner = identity_of("owner");
    struct vt_view bytes = vt_view_of(plain, PLAIN_MAX);
    struct vt_file_source source = vt_file_source_of(&bytes);
    struct vt_err err = VT_ERR_INIT;
    struct vt_encryption *e = NULL;

    ck_assert_int_eq(
        vt_encryption_new(&source, &owner, &chain_id, quiet, &e, NULL), VT_OK);
    plain[SEGMENT] ^= 1;
    for (int i = 0; i < 2; i++) {
        ck_assert_int_eq(
            e->source.read(e->source.ctx, PREFIX + STORED, stored, 1, &err),
            VT_E_INVALID);
    }
    ck_assert_ptr_nonnull(strstr(err.text, "changed"));
    vt_encryption_free(e);
    source.size = VT_HOSTED_BYTES_MAX;
    ck_assert_int_eq(
        vt_encryption_new(&source, &owner, &chain_id, quiet, &e, NULL),
        VT_E_LIMIT);
}
END_TEST

START_TEST(a_grant_opens_only_for_its_reader)
{
    const struct vt_age_identity reader = identity_of("reader");
    const struct vt_age_identity stranger = identity_of("stranger");
    const struct vt_age_file_key key = {{1, 2, 3}};
    struct vt_age_header grant;
    struct vt_age_header second;
    const struct vt_view bytes = vt_view_of(grant.b, sizeof grant.b);
    struct vt_age_file_key found;

    ck_assert_int_eq(vt_age_wrap(&key, &reader.public_key, NULL, &grant),
                     VT_OK);
    ck_assert_int_eq(vt_age_wrap(&key, &reader.public_key, NULL, &second),
                     VT_OK);
    ck_assert_mem_ne(grant.b, second.b, sizeof grant.b);
    ck_assert_int_eq(vt_age_unwrap(bytes, &reader, &found), VT_OK);
    ck_assert_mem_eq(found.b, key.b, sizeof key.b);
    ck_assert_int_eq(vt_age_unwrap(bytes, &stranger, &found), VT_E_DENIED);
    ck_assert_int_eq(
        vt_age_unwrap(vt_view_of(grant.b, bytes.len - 1), &reader, &found),
        VT_E_CORRUPT);
    for (size_t bit = 0; bit < 8 * sizeof grant.b; bit++) {
        grant.b[bit / 8] ^= (uint8_t)(1u << bit % 8);
        ck_assert_int_ne(vt_age_unwrap(bytes, &reader, &found), VT_OK);
        grant.b[bit / 8] ^= (uint8_t)(1u << bit % 8);
    }
}
END_TEST

START_TEST(reader_keys_of_low_order_are_refused)
{
    static const struct vt_hash weak[] = {{{0}}, {{1}}};
    const struct vt_age_file_key key = {{1}};
    struct vt_age_header grant;

    for (size_t i = 0; i < sizeof weak / sizeof *weak; i++) {
        ck_assert_int_eq(vt_age_wrap(&key, &weak[i], NULL, &grant),
                         VT_E_INVALID);
    }
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {sizes_convert_both_ways,
                                  any_file_comes_back,
                                  any_damage_is_detected,
                                  whole_segments_cannot_be_dropped_or_moved,
                                  keys_depend_on_owner_chain_and_content,
                                  a_changed_or_oversized_file_is_not_encrypted,
                                  a_grant_opens_only_for_its_reader,
                                  reader_keys_of_low_order_are_refused};
    Suite *suite = suite_create("encrypted");

    VT_SUITE_ADD(suite, "encrypted", tests);
    return vt_suite_run(suite);
}
