/* SPDX-License-Identifier: Apache-2.0
 *
 * check_hash.c - tagged hashes, list Merkle trees, SipHash, key-file crypto,
 * against published vectors where there are some.
 */
#include "unit/suite.h"

#include "base/bytes.h"
#include "base/hash.h"
#include "base/hash_count.h"
#include "base/map.h"

#include <string.h>

static void is_hex(const void *bytes, size_t len, const char *want)
{
    char text[257];

    vt_hex_encode(bytes, len, text);
    ck_assert_str_eq(text, want);
}

START_TEST(plain_hash_is_sha256)
{
    struct vt_hash h;

    vt_hash_plain("abc", 3, &h); /* FIPS 180-4 */
    is_hex(h.b, 32,
           "ba7816bf8f01cfea414140de5dae2223"
           "b00361a396177a9cb410ff61f20015ad");
}
END_TEST

START_TEST(tagged_hash_is_the_one_of_bip340)
{
    struct vt_hash tag;
    struct vt_hash want;
    struct vt_hash got;
    uint8_t bytes[69];

    vt_hash_plain("VTC/test/1", 10, &tag);
    memcpy(bytes, tag.b, 32);
    memcpy(bytes + 32, tag.b, 32);
    memcpy(bytes + 64, "hello", 5);
    vt_hash_plain(bytes, sizeof bytes, &want);
    for (int i = 0; i < 3; i++) { /* first use and cached midstate */
        struct vt_view parts[2] = {vt_view_str("he"), vt_view_str("llo")};

        vt_hash_tagged("VTC/test/1", parts, 2, &got);
        ck_assert(vt_hash_eq(&got, &want));
    }
}
END_TEST

/* Short messages take a path of their own, which pads them itself. */
START_TEST(one_part_hashes_alike_at_every_length)
{
    uint8_t bytes[200];

    for (size_t len = 0; len < sizeof bytes; len++) {
        const struct vt_view part = vt_view_of(bytes, len);
        const uint64_t start = vt_hash_block_count();
        struct vt_hash want;
        struct vt_hash got;

        bytes[len] = (uint8_t)(255 - len);
        vt_hash_tagged("VTC/test/1", &part, 1, &want);
        vt_hash_bytes("VTC/test/1", bytes, len, &got);
        ck_assert(vt_hash_eq(&got, &want));
        ck_assert_uint_eq(vt_hash_block_count() - start, 2 * ((len + 72) / 64));
    }
}
END_TEST

START_TEST(more_tags_than_the_cache_holds_still_hash_right)
{
    static char names[200][8];
    struct vt_hash first[200];
    struct vt_hash again;

    for (size_t i = 0; i < 200; i++) {
        names[i][0] = 't';
        names[i][1] = (char)('0' + i / 100);
        names[i][2] = (char)('0' + i / 10 % 10);
        names[i][3] = (char)('0' + i % 10);
        vt_hash_bytes(names[i], "x", 1, &first[i]);
    }
    for (size_t i = 0; i < 200; i++) {
        vt_hash_bytes(names[i], "x", 1, &again);
        ck_assert(vt_hash_eq(&again, &first[i]));
        ck_assert(i == 0 || !vt_hash_eq(&first[i], &first[i - 1]));
    }
}
END_TEST

START_TEST(merkle_paths_prove_every_leaf_and_nothing_else)
{
    struct vt_hash leaves[33];
    struct vt_hash path[64];
    struct vt_hash root;

    for (size_t i = 0; i < 33; i++) {
        vt_hash_bytes("VTC/test/1", &i, sizeof i, &leaves[i]);
    }
    for (size_t n = 1; n <= 33; n++) {
        ck_assert_int_eq(vt_merkle_root(leaves, n, &root), VT_OK);
        for (size_t i = 0; i < n; i++) {
            size_t len;

            ck_assert_int_eq(vt_merkle_path(leaves, n, i, path, &len), VT_OK);
            ck_assert(vt_merkle_check(&leaves[i], i, n, path, len, &root));
            ck_assert(!vt_merkle_check(&leaves[(i + 1) % 33], i, n, path, len,
                                       &root));
            if (len > 0) {
                path[len - 1].b[3] ^= 1;
                ck_assert(!vt_merkle_check(&leaves[i], i, n, path, len, &root));
                ck_assert(
                    !vt_merkle_check(&leaves[i], i, n, path, len - 1, &root));
            }
        }
    }
}
END_TEST

START_TEST(siphash_matches_the_reference_vectors)
{
    uint8_t key[16];
    uint8_t in[15];

    for (uint8_t i = 0; i < 16; i++) {
        key[i] = i;
        in[i % 15] = (uint8_t)(i % 15);
    }
    /* from a model that gives Aumasson and Bernstein's vectors for 2-4 and,
     * for 1-3, what CPython's hash() says with a key of zeros: the last two */
    ck_assert_uint_eq(vt_siphash(in, 0, key), UINT64_C(0xabac0158050fc4dc));
    ck_assert_uint_eq(vt_siphash(in, 1, key), UINT64_C(0xc9f49bf37d57ca93));
    ck_assert_uint_eq(vt_siphash(in, 15, key), UINT64_C(0xd320d86d2a519956));
    memset(key, 0, sizeof key);
    ck_assert_uint_eq(vt_siphash("abc", 3, key), UINT64_C(0xc03bc3a0042630f2));
    ck_assert_uint_eq(vt_siphash("a longer text of words", 22, key),
                      UINT64_C(0x576b2ded1367f129));
}
END_TEST

START_TEST(sealing_opens_only_what_was_not_touched)
{
    uint8_t key[32];
    uint8_t salt[16] = {1};
    uint8_t nonce[12] = {2};
    uint8_t sealed[5];
    uint8_t opened[5];
    uint8_t tag[16];
    struct vt_view aad = vt_view_str("head");

    ck_assert_int_eq(vt_scrypt("pw", 2, salt, key), VT_OK);
    ck_assert_int_eq(
        vt_seal(key, nonce, aad, vt_view_str("hello"), sealed, tag), VT_OK);
    ck_assert_int_eq(
        vt_unseal(key, nonce, aad, vt_view_of(sealed, 5), tag, opened), VT_OK);
    ck_assert_mem_eq(opened, "hello", 5);
    sealed[2] ^= 1;
    ck_assert_int_eq(
        vt_unseal(key, nonce, aad, vt_view_of(sealed, 5), tag, opened),
        VT_E_DENIED);
    sealed[2] ^= 1;
    ck_assert_int_eq(vt_unseal(key, nonce, vt_view_str("tail"),
                               vt_view_of(sealed, 5), tag, opened),
                     VT_E_DENIED);
}
END_TEST

int main(void)
{
    static const TTest *tests[7];
    Suite *suite = suite_create("core/hash");

    tests[0] = plain_hash_is_sha256;
    tests[1] = tagged_hash_is_the_one_of_bip340;
    tests[2] = more_tags_than_the_cache_holds_still_hash_right;
    tests[3] = merkle_paths_prove_every_leaf_and_nothing_else;
    tests[4] = siphash_matches_the_reference_vectors;
    tests[5] = sealing_opens_only_what_was_not_touched;
    tests[6] = one_part_hashes_alike_at_every_length;
    VT_SUITE_ADD(suite, "hash", tests);
    return vt_suite_run(suite);
}
