/* SPDX-License-Identifier: Apache-2.0
 *
 * check_files.c - chunk lists against the ledger's definition of a file's root,
 * the store with damaged and left-over chunks, and download passes.
 */
#include "modules/hosting/files/file_pass.h"

#include "base/bytes.h"
#include "base/file.h"
#include "base/rng.h"
#include "base/status.h"
#include "modules/hosting/files/store.h"
#include "sim/cheap_sig.h"
#include "unit/suite.h"

#include <ftw.h>
#include <limits.h>
#include <stdio.h>
#include <unistd.h>

#define LONGEST (5 * VT_CHUNK_BYTES)

static uint8_t data[LONGEST];
static struct vt_err err = VT_ERR_INIT;

static void fill(struct vt_rng *rng, uint64_t seed)
{
    vt_rng_init(rng, seed);
    for (size_t i = 0; i < LONGEST; i += 8) {
        vt_put_u64(data + i, vt_rng_u64(rng));
    }
}

static struct vt_chunk_list list_of(size_t size)
{
    struct vt_view bytes = {data, size};
    const struct vt_file_source source = vt_file_source_of(&bytes);
    struct vt_chunk_list list;

    ck_assert_int_eq(
        vt_chunk_list_make(&source, (struct vt_file_progress){0}, &list, &err),
        VT_OK);
    return list;
}

static struct vt_view chunk_of(const struct vt_chunk_list *list, size_t index)
{
    return vt_view_of(data + index * VT_CHUNK_BYTES,
                      vt_chunk_length(list->size, index));
}

/* ---- lists --------------------------------------------------------------- */

static void check_size(size_t size, struct vt_rng *rng)
{
    static struct vt_hash leaves[LONGEST / VT_PIECE_BYTES];
    const size_t count = (size_t)vt_piece_count(size);
    const size_t pieces[] = {0, count - 1, (size_t)vt_rng_below(rng, count)};
    struct vt_chunk_list list = list_of(size);
    struct vt_hash root;

    for (size_t i = 0; i < count; i++) {
        const size_t at = i * VT_PIECE_BYTES;

        vt_piece_leaf(
            vt_view_of(data + at, i + 1 < count ? VT_PIECE_BYTES : size - at),
            &leaves[i]);
    }
    ck_assert_int_eq(vt_merkle_root(leaves, count, &root), VT_OK);
    ck_assert_msg(vt_hash_eq(&root, &list.root), "root of %zu bytes", size);
    for (size_t i = 0; i < 3; i++) {
        const size_t index = pieces[i] / VT_CHUNK_PIECES;
        const struct vt_view chunk = chunk_of(&list, index);
        const size_t flipped = index * VT_CHUNK_BYTES + pieces[2] % chunk.len;
        struct vt_tx_file_proof proof;
        struct vt_hash leaf;

        ck_assert_int_eq(vt_chunk_prove(&list, pieces[i], chunk, &proof),
                         VT_OK);
        vt_piece_leaf(proof.piece, &leaf);
        ck_assert(vt_merkle_check(&leaf, pieces[i], count, proof.path,
                                  proof.path_count, &root));
        ck_assert_int_eq(vt_chunk_check(&list, index, chunk), VT_OK);
        data[flipped] ^= 1;
        ck_assert_int_eq(vt_chunk_check(&list, index, chunk), VT_E_CORRUPT);
        data[flipped] ^= 1;
    }
    vt_chunk_list_fini(&list);
}

START_TEST(roots_and_proofs_are_the_ledgers)
{
    struct vt_rng rng;

    fill(&rng, 1);
    check_size(1, &rng);
    for (size_t size = 0; size < 3; size++) {
        check_size(VT_PIECE_BYTES - 1 + size, &rng);
        check_size(VT_CHUNK_BYTES - 1 + size, &rng);
    }
    for (int i = 0; i < 8; i++) {
        check_size(1 + (size_t)vt_rng_below(&rng, LONGEST), &rng);
    }
}
END_TEST

START_TEST(sizes_outside_the_limits_are_refused)
{
    struct vt_file_source source = {.size = 0};
    const struct vt_file_progress silent = {0};
    struct vt_chunk_list list;

    ck_assert_int_eq(vt_chunk_list_make(&source, silent, &list, &err),
                     VT_E_INVALID);
    source.size = VT_HOSTED_BYTES_MAX + 1;
    ck_assert_int_eq(vt_chunk_list_make(&source, silent, &list, &err),
                     VT_E_LIMIT);
}
END_TEST

/* ---- the store ----------------------------------------------------------- */

static const struct vt_hash first = {{1}};
static const struct vt_hash second = {{2}};
static struct vt_file_quota quota;
static struct vt_chunk_store *store;
static struct vt_chunk_list two, three; /* chunks; the first two are the same */
static char dir[256];

static void reopen(void)
{
    vt_chunk_store_free(store);
    ck_assert_uint_eq(quota.used, 0);
    ck_assert_int_eq(vt_chunk_store_open(dir, &quota, &store, &err), VT_OK);
}

static void keep(const struct vt_hash *id, const struct vt_chunk_list *list)
{
    ck_assert_int_eq(vt_chunk_store_add(store, id, list, &err), VT_OK);
    for (size_t i = 0; i < list->count; i++) {
        ck_assert_int_eq(
            vt_chunk_store_write(store, id, i, chunk_of(list, i), &err), VT_OK);
    }
    ck_assert_int_eq(vt_chunk_store_state(store, id), VT_COPY_COMPLETE);
}

static const char *path_of(const char *folder, const struct vt_hash *id)
{
    static char path[PATH_MAX];
    char hex[2 * VT_HASH_LEN + 1];

    vt_hex_encode(id->b, VT_HASH_LEN, hex);
    (void)snprintf(path, sizeof path, "%s/%.6s/%s", dir, folder, hex);
    return path;
}

static const char *chunk_path(const struct vt_hash *id, size_t index)
{
    static char path[PATH_MAX];
    char hex[2 * VT_HASH_LEN + 1];

    vt_hex_encode(three.hashes[index].b, VT_HASH_LEN, hex);
    (void)snprintf(path, sizeof path, "%.400s/%s", path_of("chunks", id), hex);
    return path;
}

static int has_folder(const struct vt_hash *id)
{
    return access(path_of("chunks", id), F_OK) == 0;
}

static void set_up(void)
{
    const char *tmp = getenv("TMPDIR");
    struct vt_rng rng;

    (void)snprintf(dir, sizeof dir, "%s/vt-files-XXXXXX", tmp ? tmp : "/tmp");
    ck_assert_ptr_nonnull(mkdtemp(dir));
    fill(&rng, 2);
    two = list_of(2 * VT_CHUNK_BYTES);
    three = list_of(2 * VT_CHUNK_BYTES + 10);
    quota.capacity = two.size + three.size;
    reopen();
    keep(&first, &three);
}

static int remove_entry(const char *path, const struct stat *st, int type,
                        struct FTW *ftw)
{
    (void)st;
    (void)type;
    (void)ftw;
    return remove(path);
}

static void tear_down(void)
{
    vt_chunk_store_free(store);
    store = NULL;
    vt_chunk_list_fini(&two);
    vt_chunk_list_fini(&three);
    ck_assert_int_eq(nftw(dir, remove_entry, 8, FTW_DEPTH | FTW_PHYS), 0);
}

START_TEST(files_share_no_chunks)
{
    ck_assert_int_eq(vt_chunk_store_add(store, &second, &two, &err), VT_OK);
    ck_assert_int_eq(vt_chunk_store_add(store, &two.root, &two, &err),
                     VT_E_LIMIT);
    reopen();
    ck_assert_uint_eq(quota.used, quota.capacity);
    ck_assert(vt_chunk_store_has(store, &first, 0) &&
              !vt_chunk_store_has(store, &second, 0));
    keep(&second, &two);
    ck_assert_int_eq(vt_chunk_store_remove(store, &first, &err), VT_OK);
    ck_assert(!has_folder(&first) && has_folder(&second));
    ck_assert_int_eq(vt_chunk_store_state(store, &second), VT_COPY_COMPLETE);
    ck_assert_int_eq(vt_chunk_store_remove(store, &second, &err), VT_OK);
    ck_assert_uint_eq(quota.used, 0);
}
END_TEST

START_TEST(damage_is_found_and_mended)
{
    struct vt_buf chunk = VT_BUF_INIT(VT_CHUNK_BYTES);
    unsigned damaged = 0;
    struct vt_scrub_position position = {0};
    vt_status status;

    ck_assert_int_eq(truncate(chunk_path(&first, 0), 99), 0);
    ck_assert_int_eq(unlink(chunk_path(&first, 2)), 0);
    ck_assert_int_eq(vt_chunk_store_read(store, &first, 0, &chunk, &err),
                     VT_E_CORRUPT);
    while ((status = vt_chunk_store_scrub(store, &position, &err)) !=
           VT_E_NOTFOUND) {
        damaged += status == VT_E_CORRUPT;
    }
    ck_assert_uint_eq(damaged, 1);
    ck_assert_int_eq(vt_chunk_store_state(store, &first), VT_COPY_PARTIAL);
    ck_assert_int_eq(
        vt_chunk_store_write(store, &first, 0, chunk_of(&three, 1), &err),
        VT_E_CORRUPT);
    keep(&first, &three);
    ck_assert_int_eq(vt_chunk_store_read(store, &first, 2, &chunk, &err),
                     VT_OK);
    ck_assert(vt_view_eq(vt_buf_view(&chunk), chunk_of(&three, 2)));
    vt_buf_fini(&chunk);
}
END_TEST

START_TEST(equal_chunks_of_a_file_are_mended_together)
{
    struct vt_buf chunk = VT_BUF_INIT(VT_CHUNK_BYTES);

    memcpy(data + VT_CHUNK_BYTES, data, VT_CHUNK_BYTES);
    vt_chunk_list_fini(&two);
    two = list_of(2 * VT_CHUNK_BYTES);
    keep(&second, &two);
    ck_assert_int_eq(truncate(chunk_path(&second, 0), 99), 0);
    ck_assert_int_eq(vt_chunk_store_read(store, &second, 1, &chunk, &err),
                     VT_E_CORRUPT);
    keep(&second, &two);
    ck_assert_int_eq(vt_chunk_store_read(store, &second, 0, &chunk, &err),
                     VT_OK);
    vt_buf_fini(&chunk);
}
END_TEST

/* A crash has interrupted a write, and a deletion after its first step. */
START_TEST(opening_removes_what_a_crash_left)
{
    keep(&second, &two);
    ck_assert_int_eq(
        vt_file_create(path_of("tmp", &first), vt_view_str("half"), 0600), 0);
    ck_assert_int_eq(unlink(path_of("lists", &first)), 0);
    reopen();
    ck_assert_int_ne(access(path_of("tmp", &first), F_OK), 0);
    ck_assert(!has_folder(&first));
    ck_assert_int_eq(vt_chunk_store_state(store, &first), VT_COPY_NONE);
    ck_assert_int_eq(vt_chunk_store_state(store, &second), VT_COPY_COMPLETE);
}
END_TEST

/* ---- passes -------------------------------------------------------------- */

static int passes(struct vt_view text, const char *chain,
                  const struct vt_hash *file, int64_t now_ms,
                  const struct vt_address *signer)
{
    const struct vt_schemes schemes = {.scheme = {&vt_sim_cheap_sig},
                                       .count = 1};
    struct vt_address account;

    return vt_file_pass_check(text, &schemes, chain, file, now_ms, &account) &&
           vt_address_eq(&account, signer);
}

START_TEST(a_pass_is_for_one_account_file_and_day)
{
    const struct vt_signature *scheme = &vt_sim_cheap_sig;
    const int64_t end_ms = 5 + (int64_t)VT_DAY_MS;
    uint8_t sk[256];
    uint8_t pk[VT_TX_PK_MAX];
    const struct vt_signer signer = {scheme, sk, {pk, scheme->pk_len}, NULL};
    struct vt_file_pass pass;
    struct vt_address who;
    struct vt_view text;
    struct vt_rng rng;

    fill(&rng, 3);
    ck_assert_int_eq(scheme->keypair(data, sk, pk), VT_OK);
    vt_address_from_key((uint8_t)scheme->code, signer.pk, &who);
    ck_assert_int_eq(vt_file_pass_make(&signer, "main", &first, 5, &pass),
                     VT_OK);
    text = vt_view_str(pass.text);
    ck_assert(passes(text, "main", &first, end_ms, &who));
    ck_assert(!passes(text, "main", &first, end_ms + 1, &who) &&
              !passes(text, "main", &second, 5, &who) &&
              !passes(text, "trade", &first, 5, &who));
    for (size_t i = 0; i < text.len; i++) {
        struct vt_file_pass changed = pass;

        changed.text[i] = "0123456789abcdefx"[vt_rng_below(&rng, 17)];
        ck_assert_int_eq(
            passes(vt_view_str(changed.text), "main", &first, 5, &who),
            changed.text[i] == pass.text[i]);
        ck_assert(!passes(vt_view_of(pass.text, i), "main", &first, 5, &who));
    }
}
END_TEST

int main(void)
{
    const TTest *const lists[] = {roots_and_proofs_are_the_ledgers,
                                  sizes_outside_the_limits_are_refused,
                                  a_pass_is_for_one_account_file_and_day};
    Suite *suite = suite_create("files");
    TCase *stored = tcase_create("store");

    VT_SUITE_ADD(suite, "lists", lists);
    tcase_set_timeout(stored, 60);
    tcase_add_checked_fixture(stored, set_up, tear_down);
    tcase_add_test(stored, files_share_no_chunks);
    tcase_add_test(stored, damage_is_found_and_mended);
    tcase_add_test(stored, equal_chunks_of_a_file_are_mended_together);
    tcase_add_test(stored, opening_removes_what_a_crash_left);
    suite_add_tcase(suite, stored);
    return vt_suite_run(suite);
}
