/* SPDX-License-Identifier: Apache-2.0
 *
 * check_ethereum.c - hashes, transactions and parsers. The known values are
 * those of Foundry's `cast`.
 */
#include "../../common/fake_signer.h"
#include "../answer.h"
#include "../encode.h"
#include "fuzz.h"
#include "unit/suite.h"

#include <string.h>

static void expect_hex(const uint8_t *bytes, size_t len, const char *expected)
{
    json_t *text = eth_json_data(bytes, len);

    ck_assert_str_eq(json_string_value(text), expected);
    json_decref(text);
}

static void open_key(struct eth_key *key)
{
    uint8_t seed[32];

    memset(seed, 7, sizeof seed);
    ck_assert(eth_key_open(key, seed));
}

START_TEST(keccak_is_right_around_the_block_size)
{
    static const struct {
        size_t len;
        const char *hash;
    } known[] = {
        {0,
         "0xc5d2460186f7233c927e7db2dcc703c0e500b653ca82273b7bfad8045d85a470"},
        {135,
         "0x34367dc248bbd832f4e3e69dfaac2f92638bd0bbd18f2912ba4ef454919cf446"},
        {136,
         "0xa6c4d403279fe3e0af03729caada8374b5ca54d8065329a3ebcaeb4b60aa386e"},
        {300,
         "0x5b7e0e47a96f32a88b4f14ca177982790807c40e1a105742ba0fc1babe1ef826"},
    };
    uint8_t text[300];
    uint8_t hash[32];

    memset(text, 'a', sizeof text);
    for (size_t i = 0; i < sizeof known / sizeof known[0]; i++) {
        eth_keccak(text, known[i].len, hash);
        expect_hex(hash, sizeof hash, known[i].hash);
    }
}
END_TEST

/* A change of the derivation would lock operators out of their vaults. */
START_TEST(the_key_and_its_transactions_are_known)
{
    const struct eth_bytes data = {1, {0}};
    uint8_t address[ETH_ADDRESS];
    struct eth_transaction transaction = {.chain_id = 1,
                                          .nonce = 127,
                                          .price_max = 128,
                                          .gas = 21000,
                                          .to = {address, sizeof address},
                                          .data = &data};
    struct eth_bytes raw = {0};
    struct eth_key key;

    open_key(&key);
    expect_hex(key.address, ETH_ADDRESS,
               "0x19845913c9e50af65ee855dfa8360200a11cedfb");
    memset(address, 0x11, sizeof address);
    ck_assert_int_eq(eth_put_transaction(&raw, &key, &transaction, NULL),
                     VT_OK);
    expect_hex(raw.at, raw.len,
               "0x02f863017f808180825208941111111111111111111111111111111111111"
               "1118000c001a0303645b5dfadd84a9a43efb24f084c52f5c71207520e234aa2"
               "2af659881eb032a07c16d76eaa937a49183d1daaf3b244629611b61c3d847ef"
               "97c1b9980f7d1259f");
    raw.len = 0;
    transaction.nonce = UINT64_MAX;
    ck_assert_int_eq(eth_put_transaction(&raw, &key, &transaction, NULL),
                     VT_E_IO);
    ck_assert_uint_eq(raw.len, 0);
    vt_eth_address_of_creation(key.address, 0, address);
    expect_hex(address, ETH_ADDRESS,
               "0x222dc14b3aa2676341eb8153193031a6f57d25b5");
    vt_eth_address_of_creation(key.address, 128, address);
    expect_hex(address, ETH_ADDRESS,
               "0x92de347209dc671d53f6a943eae27b197847a7fa");
    eth_key_close(&key);
}
END_TEST

START_TEST(only_the_signature_that_the_vault_takes_is_valid)
{
    const uint8_t digest[32] = {1};
    uint8_t bytes[ETH_SIGNATURE];
    const struct vt_view signature = {bytes, sizeof bytes};
    struct eth_key key;

    open_key(&key);
    ck_assert_int_eq(eth_sign(&key, digest, bytes, NULL), VT_OK);
    ck_assert(eth_is_signed(&key, digest, signature, key.address));
    ck_assert(
        !eth_is_signed(&key, digest, (struct vt_view){bytes, 64}, key.address));
    for (size_t i = 0; i < sizeof bytes; i++) {
        bytes[i] ^= 4;
        ck_assert(!eth_is_signed(&key, digest, signature, key.address));
        bytes[i] ^= 4;
    }
    /* The twin recovers to the same address. */
    ck_assert(secp256k1_ec_seckey_negate(key.context, bytes + 32));
    bytes[64] = (uint8_t)(27 + 28 - bytes[64]);
    ck_assert(!eth_is_signed(&key, digest, signature, key.address));
    eth_key_close(&key);
}
END_TEST

/* Both values of s, and of the recovery bit, occur among these digests. */
START_TEST(a_signer_gives_the_signature_that_the_secret_gives)
{
    struct fake_signer signer;
    struct eth_key own;
    struct eth_key linked;
    uint8_t expected[ETH_SIGNATURE];
    uint8_t found[ETH_SIGNATURE];
    uint8_t digest[32] = {0};

    open_key(&own);
    signer = fake_signer_of(own.context, own.secret);
    ck_assert_int_eq(eth_key_link(&linked, &signer.table, NULL), VT_OK);
    ck_assert_mem_eq(linked.address, own.address, ETH_ADDRESS);
    for (; digest[0] < 16; digest[0]++) {
        signer.is_high = digest[0] % 2;
        ck_assert_int_eq(eth_sign(&own, digest, expected, NULL), VT_OK);
        ck_assert_int_eq(eth_sign(&linked, digest, found, NULL), VT_OK);
        ck_assert_mem_eq(found, expected, sizeof found);
    }
    signer.secret[31] ^= 1;
    ck_assert_int_eq(eth_sign(&linked, digest, found, NULL), VT_E_IO);
    eth_key_close(&linked);
    eth_key_close(&own);
}
END_TEST

#define ZEROS "000000000000000000000000"
#define TWENTY "0123456789abcdef0123456789ABCDEF01234567"
#define LOG_START                                                              \
    "{\"address\":\"0x" TWENTY "\",\"blockHash\":\"0x" TWENTY ZEROS "\","      \
    "\"transactionHash\":\"0x" ZEROS TWENTY "\",\"blockNumber\":\"0x1b4\","    \
    "\"logIndex\":\"0x0\",\"removed\":false,\"topics\":[\"0x"
#define SUBJECT "\",\"0x" ZEROS ZEROS "0000000000000102\"],\"data\":\"0x"
#define AMOUNT ZEROS ZEROS "0de0b6b3a7640000"

static const char *const samples[] = {
    LOG_START
    "b4a9def2fd8280f66d7eb7d0861fdd0878c951bb271d1fd4dd2886755e196af2" SUBJECT
        ZEROS TWENTY AMOUNT "\"}",
    LOG_START
    "8ef914faafcdc7237fbbac75ec5140cf1a29b85ca1878f9fa8d9933dcf9f9385" SUBJECT
        AMOUNT "\"}",
    LOG_START
    "4cfe9cb7463667f89b0e9f0167273276cb888186be1147c37f056f82c147162c" SUBJECT
    "\"}",
    LOG_START "ddf252ad1be2c89b69c2b068fc378daa952ba7f163c4a11628f55a4df523b3ef"
              "\",\"0x" ZEROS TWENTY SUBJECT AMOUNT "\"}",
    "{\"number\":\"0x7\",\"hash\":\"0x" ZEROS TWENTY "\"}",
    "{\"currentBlock\":\"0x386\",\"highestBlock\":\"0x454\"}",
    "0x0",
    "0xffffffffffffffff",
    "0x10000000000000000",
    "0x" TWENTY ZEROS,
    "replacement transaction underpriced",
};

START_TEST(the_three_events_are_read)
{
    for (size_t i = 0; i < 3; i++) {
        json_t *value = json_loads(samples[i], 0, NULL);
        struct eth_log log;

        ck_assert(eth_read_log(value, &log));
        ck_assert_uint_eq(log.kind, VT_AD_DEPOSIT + i);
        ck_assert_uint_eq(log.subject, 0x102);
        ck_assert_uint_eq(log.height, 436);
        ck_assert_uint_eq(log.token[0], log.kind == VT_AD_DEPOSIT);
        ck_assert_uint_eq(log.amount_be[24], log.kind == VT_AD_FAILED ? 0 : 13);
        ck_assert_int_eq(json_object_set(value, "removed", json_true()), 0);
        ck_assert(!eth_read_log(value, &log));
        json_decref(value);
    }
}
END_TEST

static size_t random_below(uint32_t *seed, size_t limit)
{
    *seed = *seed * 1664525U + 1013904223U;
    return (*seed >> 8) % limit;
}

START_TEST(no_damage_makes_a_parser_misread)
{
    static const char alphabet[] = "0019afAFgxX+- \",:[]{}";
    uint32_t seed = 1559;

    for (size_t i = 0; i < 20000; i++) {
        const char *sample = samples[i % (sizeof samples / sizeof samples[0])];
        size_t len = strlen(sample);
        uint8_t text[1024];

        memcpy(text, sample, len + 1);
        for (size_t edits = random_below(&seed, 3); edits > 0; edits--) {
            const size_t at = random_below(&seed, len);
            const size_t how = random_below(&seed, 4);

            if (how == 0) {
                memmove(text + at, text + at + 1, len-- - at);
                continue;
            }
            if (how == 1) {
                memmove(text + at + 1, text + at, len++ - at);
            }
            text[at] = (uint8_t)alphabet[random_below(&seed, strlen(alphabet))];
        }
        ck_assert_int_eq(LLVMFuzzerTestOneInput(text, len), 0);
    }
}
END_TEST

START_TEST(refusals_are_told_apart)
{
    static const struct {
        const char *message;
        enum eth_refusal refusal;
    } known[] = {
        {"replacement transaction underpriced", ETH_REFUSED_PRICE},
        {"already known", ETH_REFUSED_PRICE},
        {"transaction already imported", ETH_REFUSED_PRICE},
        {"Known transaction", ETH_REFUSED_PRICE},
        {"Insufficient funds for gas * price + value", ETH_REFUSED_FUNDS},
        {"execution reverted: done already", ETH_REFUSED_REVERT},
        {"unknown transaction type", ETH_REFUSED_OTHERWISE},
        {"nonce too low: next nonce 5, tx nonce 3", ETH_REFUSED_OTHERWISE},
        {NULL, ETH_REFUSED_OTHERWISE},
    };

    for (size_t i = 0; i < sizeof known / sizeof known[0]; i++) {
        ck_assert_int_eq(eth_read_refusal(known[i].message), known[i].refusal);
    }
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {
        keccak_is_right_around_the_block_size,
        the_key_and_its_transactions_are_known,
        only_the_signature_that_the_vault_takes_is_valid,
        a_signer_gives_the_signature_that_the_secret_gives,
        the_three_events_are_read,
        no_damage_makes_a_parser_misread,
        refusals_are_told_apart};
    Suite *suite = suite_create("settlement/ethereum");

    VT_SUITE_ADD(suite, "formats", tests);
    return vt_suite_run(suite);
}
