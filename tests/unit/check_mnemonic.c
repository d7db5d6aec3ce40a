/* SPDX-License-Identifier: Apache-2.0
 *
 * check_mnemonic.c - recovery words against the published vectors of BIP 39
 * (python-mnemonic), BIP 32 and SLIP-0010, and in the forms that people type.
 */
#include "base/bytes.h"
#include "base/hash.h"
#include "base/rng.h"
#include "identity/mnemonic.h"
#include "unit/suite.h"

#include <stdio.h>
#include <string.h>

#define LEGAL                                                                  \
    "legal winner thank year wave sausage worth useful legal winner thank "    \
    "yellow"

static void assert_hex(const uint8_t *bytes, size_t len, const char *wanted)
{
    char hex[2 * VT_MNEMONIC_SEED_BYTES + 1];

    vt_hex_encode(bytes, len, hex);
    ck_assert_str_eq(hex, wanted);
}

/* The words in their standard form, or the error. */
static const char *reading(const char *typed)
{
    static struct vt_err err = VT_ERR_INIT;
    static char text[VT_MNEMONIC_TEXT_SIZE];
    struct vt_mnemonic mnemonic;

    if (vt_mnemonic_parse(vt_view_str(typed), &mnemonic, &err) != VT_OK) {
        return err.text;
    }
    (void)vt_mnemonic_format(&mnemonic, text);
    return text;
}

START_TEST(the_lists_are_the_standard_ones)
{
    static const char *const sha256[] = {
        "2f5eed53a4727b4bf8880d8f3f199efc90e58503646d9ff8eff3a2ed3b24dbda",
        "5c5942792bd8340cb8b27cd592f1015edf56a8c5b26276ee18a482428e7c5726"};
    static char file[sizeof vt_mnemonic_lists[0] + 1];
    struct vt_hash hash;

    for (size_t list = 0; list < 2; list++) {
        size_t len = 0;

        for (size_t i = 0; i < VT_MNEMONIC_LIST_WORDS; i++) {
            len += (size_t)snprintf(file + len, sizeof file - len, "%s\n",
                                    vt_mnemonic_lists[list][i]);
        }
        vt_hash_plain(file, len, &hash);
        assert_hex(hash.b, sizeof hash.b, sha256[list]);
    }
}
END_TEST

START_TEST(words_and_seeds_match_the_vectors)
{
    static const char *const seeds[] = {
        "c55257c360c07c72029aebc1b53c05ed0362ada38ead3e3e9efa3708e5349553"
        "1f09a6987599d18264c1e1c92f2cf141630c7a3c4ab7c81b2f001698e7463b04",
        "7f7c7f91ef81f0fb6a3b95b346c50e6472c1d554f8ba90637bad8afce4a4de87"
        "c322c1acafa2f6f5e9a8f9b2d2c40e9d389efdc2adbe4445c21a0939fb39e91f"};
    uint8_t entropy[16] = {0}, seed[VT_MNEMONIC_SEED_BYTES];
    char text[VT_MNEMONIC_TEXT_SIZE];
    struct vt_mnemonic mnemonic;

    for (unsigned language = 0; language < 2; language++) {
        ck_assert_int_eq(vt_mnemonic_from_entropy(vt_view_of(entropy, 16),
                                                  language, &mnemonic),
                         VT_OK);
        ck_assert_int_eq(vt_mnemonic_seed(&mnemonic, "mnemonicTREZOR", seed),
                         VT_OK);
        assert_hex(seed, sizeof seed, seeds[language]);
    }
    memset(entropy, 0x7f, sizeof entropy);
    ck_assert_int_eq(vt_mnemonic_from_entropy(vt_view_of(entropy, 16),
                                              VT_MNEMONIC_ENGLISH, &mnemonic),
                     VT_OK);
    (void)vt_mnemonic_format(&mnemonic, text);
    ck_assert_str_eq(text, LEGAL);
}
END_TEST

START_TEST(keys_match_the_vectors)
{
    static const uint32_t path[] = {0, 1, 2};
    uint8_t bytes[16], key[VT_MNEMONIC_KEY_BYTES];
    const struct vt_view seed = vt_view_of(bytes, sizeof bytes);

    for (size_t i = 0; i < sizeof bytes; i++) {
        bytes[i] = (uint8_t)i;
    }
    ck_assert_int_eq(vt_mnemonic_derive(seed, "schnorr", path, 1, key), VT_OK);
    assert_hex(
        key, sizeof key,
        "edb2e14f9ee77d26dd93b4ecede8d16ed408ce149b6cd80b0715a2d911a0afea");
    ck_assert_int_eq(vt_mnemonic_derive(seed, "ed25519", path, 3, key), VT_OK);
    assert_hex(
        key, sizeof key,
        "92a5b23c0b8a99e37d07df3fb9966917f5d06e02ddbd909c7e184371463e9fc9");
    ck_assert_int_eq(vt_mnemonic_derive(seed, "sm2", path, 3, key),
                     VT_E_UNSUPPORTED);
}
END_TEST

START_TEST(typed_forms_are_read)
{
    ck_assert_str_eq(reading("“Legal, WINNER;thank\tyear　ｗａｖｅ\n"
                             "saus wort usef lega winn than yell.”"),
                     LEGAL);
    ck_assert_str_eq(reading("1. legal 7. worth\n2. winner 8. useful\n"
                             "3. thank 9. legal\n4. year 10. winner\n"
                             "5. wave 11. thank\n6. sausage 12. yellow"),
                     LEGAL);
    ck_assert_str_eq(reading("①的②的的的的的、的，的　的的的在。"),
                     "的 的 的 的 的 的 的 的 的 的 的 在");
}
END_TEST

START_TEST(mistakes_are_named)
{
    ck_assert_str_eq(reading("legal winner thank year wave sausege"),
                     "word 6, 'sausege', is not a recovery word; the nearest "
                     "one is 'sausage'");
    ck_assert_ptr_nonnull(strstr(reading("的的這的"), "word 3, '這'"));
    ck_assert_ptr_nonnull(strstr(reading(""), "there are 0 words"));
    ck_assert_ptr_nonnull(strstr(reading(LEGAL " zoo"), "there are 13 words"));
    ck_assert_ptr_nonnull(
        strstr(reading(LEGAL " " LEGAL " " LEGAL), "there are 36 words"));
    ck_assert_ptr_nonnull(
        strstr(reading("的的的的的的的的的的在的"), "checksum"));
}
END_TEST

START_TEST(any_words_survive_any_spacing)
{
    static const char *const gaps[] = {" ", "\n", "　", ", ", " 7) ", "、"};
    char typed[VT_MNEMONIC_INPUT_MAX], text[VT_MNEMONIC_TEXT_SIZE];
    struct vt_mnemonic mnemonic;
    uint8_t entropy[32];
    struct vt_rng rng;

    vt_rng_init(&rng, 39);
    for (unsigned round = 0; round < 500; round++) {
        size_t len = 0;

        vt_rng_fill(&rng, entropy, sizeof entropy);
        ck_assert_int_eq(
            vt_mnemonic_from_entropy(vt_view_of(entropy, 16 + round % 5 * 4),
                                     round % 2, &mnemonic),
            VT_OK);
        for (size_t i = 0; i < mnemonic.count; i++) {
            len += (size_t)snprintf(
                typed + len, sizeof typed - len, "%s%s",
                gaps[vt_rng_below(&rng, sizeof gaps / sizeof gaps[0])],
                vt_mnemonic_lists[mnemonic.language][mnemonic.words[i]]);
        }
        (void)vt_mnemonic_format(&mnemonic, text);
        ck_assert_str_eq(reading(typed), text);
    }
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {the_lists_are_the_standard_ones,
                                  words_and_seeds_match_the_vectors,
                                  keys_match_the_vectors,
                                  typed_forms_are_read,
                                  mistakes_are_named,
                                  any_words_survive_any_spacing};
    Suite *suite = suite_create("mnemonic");

    VT_SUITE_ADD(suite, "recovery words", tests);
    return vt_suite_run(suite);
}
