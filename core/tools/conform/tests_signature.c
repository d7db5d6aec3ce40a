/* SPDX-License-Identifier: Apache-2.0
 *
 * tests_signature.c - known answers, one answer for one question however it
 * is asked, and input that is no key and no signature.
 */
#include "conform/trial.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/rng.h"

#include <inttypes.h>
#include <pthread.h>
#include <string.h>

#define BATCH_MAX 64u
#define SEED_MAX 64u
#define KEY_MAX 8192u
#define SIG_MAX 8192u
#define RANDOM_TRIES 300u

struct signer {
    uint8_t sk[KEY_MAX], pk[KEY_MAX];
    uint8_t msg[32], sig[SIG_MAX];
    uint32_t sig_len;
};

static const struct vt_signature *table_of(const struct vt_trial *t)
{
    return t->module->signature;
}

/* A seed may give no key, but not always. */
static void make_key(struct vt_trial *t, struct vt_rng *rng, struct signer *s)
{
    uint8_t seed[SEED_MAX];
    vt_status status = VT_E_INVALID;

    for (int i = 0; i < 16 && status != VT_OK; i++) {
        vt_rng_fill(rng, seed, sizeof seed);
        status = table_of(t)->keypair(seed, s->sk, s->pk);
    }
    VT_EXPECT(t, status == VT_OK, "keypair refuses 16 seeds: %d", status);
}

static void make_signature(struct vt_trial *t, struct vt_rng *rng,
                           struct signer *s)
{
    make_key(t, rng, s);
    vt_rng_fill(rng, s->msg, sizeof s->msg);
    memset(s->sig, 0, sizeof s->sig);
    VT_EXPECT(t, table_of(t)->sign(s->sk, s->msg, s->sig, &s->sig_len) == VT_OK,
              "sign failed");
    VT_EXPECT(t, s->sig_len > 0 && s->sig_len <= table_of(t)->sig_max,
              "a signature has %u bytes, but must have 1 to sig_max, %u",
              s->sig_len, table_of(t)->sig_max);
}

static uint32_t verify(struct vt_trial *t, struct vt_view pk,
                       const uint8_t msg[32], struct vt_view sig)
{
    uint32_t verdict = 77;
    vt_status status = table_of(t)->verify(pk, msg, sig, &verdict);

    VT_EXPECT(t, status == VT_OK, "verify returned %d, not a verdict", status);
    VT_EXPECT(t, verdict == VT_GOOD || verdict == VT_BAD,
              "verify must give VT_GOOD or VT_BAD, but gives %u", verdict);
    return verdict;
}

static struct vt_view pk_of(struct vt_trial *t, const struct signer *s)
{
    return vt_view_of(s->pk, table_of(t)->pk_len);
}

/* ---- known answers ------------------------------------------------------- */

struct answer {
    const char *ruleset, *seed, *pk, *msg, *sig;
    uint32_t verdict;
};

/* Rows 0, 4, 5 and 6 of the schnorr plugin's own vectors for BIP340; RFC 8032,
 * 7.1: seed and key of tests 1 to 3, whose messages are not of 32 bytes. */
static const struct answer answers[] = {
    {"bip340", NULL,
     "fe8d1eb1bcb3432b1db5833ff5f2226d9cb5e65cee430558c18ed3a3c86ce1af",
     "0000000000000000000000000000000000000000000000000000000000000000",
     "f78d8a0b2358a277104fd29ef9006319034a80e84940475bafc2de6fd33dfca7"
     "bb7e80aaab8f993d5ce0d3eb0a4790bea7f5331cb9b1e9413368b0f2888a2b32",
     VT_GOOD},
    {"bip340", NULL,
     "a194fafcfb3365637d9ff746acee9b50ca41b58a1d06fb1a300ebfbf4e0f0f4f",
     "d1292383263a0d6e4a472c7e1d1055dd45adb7958146b30bfb5611da615775cf",
     "00e3ae1974566ca06cc516d47e0fb165a674a3dabcfca15e722f0e3450f45889"
     "06ccb154d72903e7fbe3be907c1ef01486d9be63270dae1134bd4773dcc42199",
     VT_GOOD},
    {"bip340", NULL,
     "dccc41b06f5649d1998a102c3003343d42744af257e918441f48d8be5ec0926c",
     "d1292383263a0d6e4a472c7e1d1055dd45adb7958146b30bfb5611da615775cf",
     "2c870f0b9e345e373d78e24f5b522beb234757d8c65b251a8e121ed215fe5b6b"
     "b2b9a22f6b90c54f8e1817c826ecd805c41a67e3ce94734cf5ce5a5fe151ae93",
     VT_BAD},
    {"bip340", NULL,
     "a194fafcfb3365637d9ff746acee9b50ca41b58a1d06fb1a300ebfbf4e0f0f4f",
     "d1292383263a0d6e4a472c7e1d1055dd45adb7958146b30bfb5611da615775cf",
     "00e3ae1974566ca06cc516d47e0fb165a674a3dabcfca15e722f0e3450f45889"
     "06ccb154d72903e7fbe3be907c1ef01486d9be63270dae1134bd4773dcc42067",
     VT_BAD},
    {"rfc8032",
     "9d61b19deffd5a60ba844af492ec2cc44449c5697b326919703bac031cae7f60",
     "d75a980182b10ab7d54bfed3c964073a0ee172f3daa62325af021a68f707511a", NULL,
     NULL, VT_GOOD},
    {"rfc8032",
     "4ccd089b28ff96da9db6c346ec114e0f5b8a319f35aba624da8cf6ed4fb8a6fb",
     "3d4017c3e843895a92b70aa74d1b7ebc9c982ccf2ec4968cc0cd55f12af4660c", NULL,
     NULL, VT_GOOD},
    {"rfc8032",
     "c5aa8df43f9f837bedb7442f31dcb7b166d38535076f094b85ce3a2e0b4458f7",
     "fc51cd8e6218a1a38da47ed00230f0580816ed13ba3303ac5deb911548908025", NULL,
     NULL, VT_GOOD},
    /* RFC 6979, A.2.5, with SHA-256: "test", and "sample", whose s is high. */
    {"ecdsa-p256-low-s",
     "c9afa9d845ba75166b5c215767b1d6934e50c3db36e89b127b8a622b120f6721",
     "0360fed4ba255a9d31c961eb74c6356d68c049b8923b61fa6ce669622e60f29fb6",
     "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08",
     "f1abb023518351cd71d881567b1ea663ed3efcf6c5132b354f28d3b0b7d38367"
     "019f4113742a2b14bd25926b49c649155f267e60d3814b4c0cc84250e46f0083",
     VT_GOOD},
    {"ecdsa-p256-low-s", NULL,
     "0360fed4ba255a9d31c961eb74c6356d68c049b8923b61fa6ce669622e60f29fb6",
     "af2bdbe1aa9b6ec1e2ade1d694f41fc71a831d0268e9891562113d8a62add1bf",
     "efd48b2aacb6a8fd1140dd9cd45e81d69d2c877b56aaf991c34d0ea84eaf3716"
     "f7cb1c942d657c41d436c7a1b6e29f65f3e900dbb9aff4064dc4ab2f843acda8",
     VT_BAD},
    /* GB/T 32918.5, annex A: the key pair. Its message has 14 bytes. */
    {"gbt32918-sm3",
     "3945208f7b2144b13f36e38ac6d39f95889393692860b51a42fb81ef4df7c5b8",
     "0309f9df311e5421a150dd7d161e4bc5c672179fad1833fc076bb08ff356f35020", NULL,
     NULL, VT_GOOD}};

static size_t decode(const char *hex, uint8_t *out)
{
    size_t len = hex == NULL ? 0 : strlen(hex) / 2;

    return len > 0 && vt_hex_decode(hex, 2 * len, out, len) == 0 ? len : 0;
}

static void check_answer(struct vt_trial *t, const struct answer *a)
{
    uint8_t seed[SEED_MAX];
    uint8_t sk[KEY_MAX];
    uint8_t have[KEY_MAX];
    uint8_t pk[KEY_MAX];
    uint8_t msg[32];
    uint8_t sig[SIG_MAX];
    size_t pk_len = decode(a->pk, pk);

    if (decode(a->seed, seed) > 0) {
        VT_EXPECT(t, table_of(t)->keypair(seed, sk, have) == VT_OK,
                  "keypair refuses the seed %s", a->seed);
        VT_EXPECT(t, memcmp(have, pk, pk_len) == 0,
                  "the seed %s gives another key than published", a->seed);
    }
    if (decode(a->msg, msg) > 0) {
        size_t sig_len = decode(a->sig, sig);

        VT_EXPECT(t,
                  verify(t, vt_view_of(pk, pk_len), msg,
                         vt_view_of(sig, sig_len)) == a->verdict,
                  "the known signature %.16s... is %s here", a->sig,
                  a->verdict == VT_GOOD ? "BAD" : "GOOD");
    }
}

static void gives_the_published_answers(struct vt_trial *t)
{
    uint32_t known = 0;

    for (size_t i = 0; i < sizeof answers / sizeof answers[0]; i++) {
        if (strncmp(table_of(t)->ruleset, answers[i].ruleset,
                    strlen(answers[i].ruleset)) == 0) {
            check_answer(t, &answers[i]);
            known++;
        }
    }
    if (known == 0) {
        vt_trial_skip(t, "no published answers for %s are known here",
                      table_of(t)->ruleset);
    }
}

/* ---- keys ---------------------------------------------------------------- */

static void a_seed_is_one_key(struct vt_trial *t)
{
    const struct vt_signature *table = table_of(t);
    struct vt_rng rng;
    struct signer s[2];
    uint8_t seed[SEED_MAX];

    vt_rng_init(&rng, t->args->seed);
    for (uint32_t i = 0; i < RANDOM_TRIES; i++) {
        uint32_t verdict = VT_BAD;
        vt_status first;

        vt_rng_fill(&rng, seed, sizeof seed);
        memset(s, 0, sizeof s);
        memset(&s[1], 0xff, sizeof s[1]);
        first = table->keypair(seed, s[0].sk, s[0].pk);
        VT_EXPECT(t, table->keypair(seed, s[1].sk, s[1].pk) == first,
                  "one seed is refused and taken");
        if (first != VT_OK) {
            continue;
        }
        VT_EXPECT(t,
                  memcmp(s[0].sk, s[1].sk, table->sk_len) == 0 &&
                      memcmp(s[0].pk, s[1].pk, table->pk_len) == 0,
                  "one seed gives two keys");
        VT_EXPECT(t,
                  table->pk_check(pk_of(t, &s[0]), &verdict) == VT_OK &&
                      verdict == VT_GOOD,
                  "pk_check refuses a key of keypair");
    }
    memset(seed, 0, sizeof seed);
    (void)table->keypair(seed, s[0].sk, s[0].pk);
    memset(seed, 0xff, sizeof seed);
    (void)table->keypair(seed, s[0].sk, s[0].pk);
}

static void signs_the_same_way_twice(struct vt_trial *t)
{
    struct vt_rng rng;
    struct signer s;
    uint8_t again[SIG_MAX];
    uint32_t len = 0;

    vt_rng_init(&rng, t->args->seed);
    for (uint32_t i = 0; i < 50; i++) {
        make_signature(t, &rng, &s);
        VT_EXPECT(t, table_of(t)->sign(s.sk, s.msg, again, &len) == VT_OK,
                  "sign failed");
        VT_EXPECT(t,
                  verify(t, pk_of(t, &s), s.msg, vt_view_of(again, len)) ==
                      VT_GOOD,
                  "refuses its own signature");
        if ((table_of(t)->flags & VT_SIGF_DETERMINISTIC) != 0) {
            VT_EXPECT(t, len == s.sig_len && memcmp(again, s.sig, len) == 0,
                      "says it is deterministic and gives two signatures");
        }
    }
}

/* ---- batches ------------------------------------------------------------- */

static void set_items(struct vt_trial *t, const struct signer *s,
                      struct vt_sig_item *items, uint32_t count)
{
    for (uint32_t i = 0; i < count; i++) {
        items[i].pk = pk_of(t, &s[i]);
        items[i].msg = s[i].msg;
        items[i].sig = vt_view_of(s[i].sig, s[i].sig_len);
    }
}

static void expect_batch(struct vt_trial *t, const struct vt_sig_item *items,
                         uint32_t count, uint32_t bad)
{
    uint8_t verdicts[BATCH_MAX + 1];
    struct vt_tab tab = {items, count, sizeof items[0]};

    memset(verdicts, 77, sizeof verdicts);
    VT_EXPECT(t, table_of(t)->verify_many(tab, verdicts) == VT_OK,
              "verify_many failed");
    for (uint32_t i = 0; i < count; i++) {
        VT_EXPECT(t, verdicts[i] == (i == bad ? VT_BAD : VT_GOOD),
                  "a batch of %u with a bad one at %u: item %u is %u, verify "
                  "says otherwise",
                  count, bad, i, verdicts[i]);
    }
    VT_EXPECT(t, verdicts[count] == 77, "verify_many writes behind the last");
}

/* At the lower levels the ends and one in between. */
static int is_tried(const struct vt_trial *t, uint32_t bad, uint32_t count)
{
    return t->args->level >= VT_CONFORM_PUBLIC || bad == 0 ||
           bad == count - 1 || bad == count * 2 / 3;
}

static void a_batch_judges_like_one(struct vt_trial *t)
{
    struct signer *s = vt_trial_alloc(t, BATCH_MAX * sizeof *s);
    struct vt_sig_item items[BATCH_MAX];
    struct vt_rng rng;

    vt_rng_init(&rng, t->args->seed);
    for (uint32_t i = 0; i < BATCH_MAX; i++) {
        make_signature(t, &rng, &s[i]);
    }
    for (uint32_t count = 0; count <= BATCH_MAX; count++) {
        set_items(t, s, items, count);
        vt_trial_note(t, "a batch of %u", count);
        expect_batch(t, items, count, UINT32_MAX);
        for (uint32_t bad = 0; bad < count; bad++) {
            uint8_t *byte = &s[bad].sig[(bad + count) % s[bad].sig_len];

            if (!is_tried(t, bad, count)) {
                continue;
            }
            *byte ^= 1;
            expect_batch(t, items, count, bad);
            *byte ^= 1;
        }
    }
    vt_free(s);
}

/* ---- what is no signature ------------------------------------------------ */

static void expect_bad(struct vt_trial *t, struct vt_view pk,
                       const uint8_t msg[32], struct vt_view sig,
                       const char *what)
{
    struct vt_sig_item item = {pk, msg, sig};
    uint8_t many = 77;

    vt_trial_note(t, "%s", what);
    VT_EXPECT(t, verify(t, pk, msg, sig) == VT_BAD,
              "%s must be BAD, but is GOOD", what);
    VT_EXPECT(t,
              table_of(t)->verify_many((struct vt_tab){&item, 1, sizeof item},
                                       &many) == VT_OK &&
                  many == VT_BAD,
              "%s must be BAD in a batch too, but is GOOD", what);
}

static void a_bent_signature_is_bad(struct vt_trial *t)
{
    struct vt_rng rng;
    struct signer s;

    vt_rng_init(&rng, t->args->seed);
    for (uint32_t round = 0; round < vt_trial_rounds(t); round++) {
        make_signature(t, &rng, &s);
        for (uint32_t bit = 0; bit < 8 * s.sig_len; bit++) {
            s.sig[bit / 8] ^= (uint8_t)(1u << bit % 8);
            expect_bad(t, pk_of(t, &s), s.msg, vt_view_of(s.sig, s.sig_len),
                       "a signature with a bit turned");
            s.sig[bit / 8] ^= (uint8_t)(1u << bit % 8);
        }
        for (uint32_t bit = 0; bit < 256; bit++) {
            s.msg[bit / 8] ^= (uint8_t)(1u << bit % 8);
            expect_bad(t, pk_of(t, &s), s.msg, vt_view_of(s.sig, s.sig_len),
                       "a message with a bit turned");
            s.msg[bit / 8] ^= (uint8_t)(1u << bit % 8);
        }
        for (uint32_t bit = 0; bit < 8 * table_of(t)->pk_len; bit++) {
            s.pk[bit / 8] ^= (uint8_t)(1u << bit % 8);
            expect_bad(t, pk_of(t, &s), s.msg, vt_view_of(s.sig, s.sig_len),
                       "a key with a bit turned");
            s.pk[bit / 8] ^= (uint8_t)(1u << bit % 8);
        }
    }
}

static void stands_what_is_no_signature(struct vt_trial *t)
{
    const struct vt_signature *table = table_of(t);
    const size_t random_len = 64 + table->pk_len + table->sig_max;
    uint8_t bytes[64 + KEY_MAX + SIG_MAX];
    struct vt_rng rng;
    struct signer s;

    vt_rng_init(&rng, t->args->seed);
    make_signature(t, &rng, &s);
    for (size_t len = 0; len < table->sig_max + 8u && len < sizeof bytes;
         len++) {
        memset(bytes, 0, sizeof bytes);
        memcpy(bytes, s.sig, len < s.sig_len ? len : s.sig_len);
        if (len != s.sig_len) {
            expect_bad(t, pk_of(t, &s), s.msg,
                       vt_view_of(len == 0 ? NULL : bytes, len),
                       "a signature of another length");
        }
    }
    for (int fill = 0; fill < 256; fill += 255) {
        memset(bytes, fill, sizeof bytes);
        expect_bad(t, pk_of(t, &s), s.msg, vt_view_of(bytes, s.sig_len),
                   fill == 0 ? "a signature of zeros" : "a signature of ones");
        expect_bad(t, vt_view_of(bytes, table->pk_len), s.msg,
                   vt_view_of(s.sig, s.sig_len),
                   fill == 0 ? "a key of zeros" : "a key of ones");
        expect_bad(t, vt_view_of(bytes, table->pk_len), bytes,
                   vt_view_of(bytes, s.sig_len), "all the same byte");
    }
    for (size_t len = 0; len < table->pk_len + 64u; len++) {
        uint32_t verdict = VT_BAD;

        if (len != table->pk_len) {
            expect_bad(t, vt_view_of(len == 0 ? NULL : s.pk, len), s.msg,
                       vt_view_of(s.sig, s.sig_len), "a key of another length");
            VT_EXPECT(t,
                      table->pk_check(vt_view_of(len == 0 ? NULL : s.pk, len),
                                      &verdict) == VT_OK &&
                          verdict == VT_BAD,
                      "pk_check takes a key of %zu bytes", len);
        }
    }
    for (uint32_t i = 0; i < 4000 * vt_trial_rounds(t); i++) {
        vt_rng_fill(&rng, bytes, random_len);
        expect_bad(t, vt_view_of(bytes, table->pk_len), s.msg,
                   vt_view_of(bytes + 64, s.sig_len), "random bytes");
    }
}

/* ---- threads ------------------------------------------------------------- */

struct crowd {
    struct vt_trial *t;
    const struct signer *s;
};

static void *check_many(void *arg)
{
    const struct crowd *c = arg;

    for (uint32_t i = 0; i < 300; i++) {
        struct signer s = *c->s;
        uint8_t sig[SIG_MAX];
        uint32_t len = 0;

        s.sig[i % s.sig_len] ^= (uint8_t)(i % 2);
        VT_EXPECT(c->t,
                  verify(c->t, pk_of(c->t, &s), s.msg,
                         vt_view_of(s.sig, s.sig_len)) ==
                      (i % 2 == 0 ? VT_GOOD : VT_BAD),
                  "wrong when several threads verify");
        VT_EXPECT(c->t, table_of(c->t)->sign(s.sk, s.msg, sig, &len) == VT_OK,
                  "sign fails when several threads sign");
    }
    return NULL;
}

static void threads_do_not_disturb_it(struct vt_trial *t)
{
    pthread_t threads[4];
    struct vt_rng rng;
    struct signer s;
    struct crowd crowd = {t, &s};

    vt_rng_init(&rng, t->args->seed);
    make_signature(t, &rng, &s);
    for (int i = 0; i < 4; i++) {
        VT_EXPECT(t, pthread_create(&threads[i], NULL, check_many, &crowd) == 0,
                  "no thread for the test");
    }
    for (int i = 0; i < 4; i++) {
        (void)pthread_join(threads[i], NULL);
    }
}

#define SCHEME VT_FOR(VT_KIND_SIGNATURE), 0, 0

const struct vt_conform_test vt_tests_signature[] = {
    VT_TEST(gives_the_published_answers, "R43", 5, SCHEME),
    VT_TEST(a_seed_is_one_key, "R43", 5, SCHEME),
    VT_TEST(signs_the_same_way_twice, "R43", 5, SCHEME),
    VT_TEST(a_batch_judges_like_one, "R43", 5, SCHEME),
    VT_TEST(a_bent_signature_is_bad, "R43", 5, SCHEME),
    VT_TEST(stands_what_is_no_signature, "R25", 5, SCHEME),
    VT_TEST(threads_do_not_disturb_it, "vt/signature.h", 5, SCHEME),
    {0}};
