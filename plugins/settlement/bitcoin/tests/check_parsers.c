/* SPDX-License-Identifier: Apache-2.0
 *
 * check_parsers.c - blocks and addresses: known, random and damaged ones.
 */
#include "../../common/rpc.h"
#include "../address.h"
#include "../block.h"
#include "fuzz.h"
#include "random.h"
#include "unit/suite.h"

#include <string.h>
#include <strings.h>

#define BITCOIN "bip122:000000000019d6689c085ae165831e93"
#define LITECOIN "bip122:12a765e31ffd4059bada1e25190f6e98"
#define TXS_MAX 20u

/* Mined by Litecoin Core 0.21.2, and cut off inside the extension block. Its
 * second transaction pays 1.5 LTC out of MWEB. */
static const char mweb_block[] =
    "00000020d468c98c49652e29a48d3de2b3e78543733ba2b9950f9d66356e39c05f1d1d13"
    "3a4ac1d7067c2950403b212c0079c0629a065e9f5a1708a66a3248b4ac822158ad8b2f6b"
    "ffff7f200000000002020000000001010000000000000000000000000000000000000000"
    "000000000000000000000000ffffffff0502b2010101ffffffff024e86814a0000000016"
    "00144bd79d002ee77572eafdf1d659ef50b867f130010000000000000000266a24aa21a9"
    "ed44e3e9a528c306226a8d1d2992c18acd70059d7c66e951a4a41a7ba12a987277012000"
    "000000000000000000000000000000000000000000000000000000000000000000000002"
    "000000000801ecc72e36fe9da11dc9d2b3fb4b82a4549fcd194c09aa591c3a232f787770"
    "2a6e0000000000ffffffff02988b904100000000225820be7b85e99f9ba94395426110dd"
    "c1ad576a4da805b4c5c678a782b660b36cf74280d1f00800000000160014315aeee6fa0f"
    "2b148898d537ac4e16f21d57cc6a00000000000182320d";

static void assert_hex(const uint8_t *bytes, size_t len, const char *expected)
{
    char hex[129];

    outside_to_hex(bytes, len, hex);
    ck_assert_str_eq(hex, expected);
}

START_TEST(a_block_with_mweb_is_read)
{
    uint8_t bytes[sizeof mweb_block / 2];
    struct btc_block block;
    struct btc_output output;
    struct btc_tx tx;

    ck_assert(outside_from_hex(mweb_block, bytes, sizeof bytes));
    ck_assert(btc_block_read((struct vt_view){bytes, sizeof bytes}, &block));
    assert_hex(block.id, 16, "e6f1c0ae1be82d28555c93fcdfd18eac");
    assert_hex(block.parent, 16, "131d1d5fc0396e35669d0f95b9a23b73");
    ck_assert_uint_eq(block.tx_count, 2);
    ck_assert(btc_take_tx(&block.txs, &tx) && btc_take_tx(&block.txs, &tx));
    (void)btc_take_output(&tx.outputs);
    output = btc_take_output(&tx.outputs);
    ck_assert_uint_eq(output.amount, 150000000);
    assert_hex(output.script.ptr, output.script.len,
               "0014315aeee6fa0f2b148898d537ac4e16f21d57cc6a");
}
END_TEST

static void put_noise(struct btc_buffer *out, uint64_t *seed, size_t len)
{
    for (size_t i = 0; i < len; i++) {
        btc_put_number(out, below(seed, 256), 1);
    }
}

static void put_script(struct btc_buffer *out, uint64_t *seed)
{
    static const uint8_t script[260] = {0x51};
    static const size_t lens[] = {0, 1, 22, 34, 34, 34, 252, 253};

    btc_put_counted(out, script, lens[below(seed, 8)]);
}

/* Appends a random transaction, and gives its hash. */
static void put_tx(struct btc_buffer *out, uint64_t *seed, uint8_t hash[32])
{
    static struct btc_buffer plain;
    const uint64_t inputs = 1 + below(seed, 2);
    const uint64_t outputs = 1 + below(seed, 2);
    const int has_witness = below(seed, 2) == 0;

    plain.len = 0;
    put_noise(&plain, seed, 4);
    btc_put_number(&plain, inputs, 1);
    for (uint64_t i = 0; i < inputs; i++) {
        put_noise(&plain, seed, BTC_OUTPOINT_SIZE);
        put_script(&plain, seed);
        put_noise(&plain, seed, 4);
    }
    btc_put_number(&plain, outputs, 1);
    for (uint64_t i = 0; i < outputs; i++) {
        put_noise(&plain, seed, 8);
        put_script(&plain, seed);
    }
    put_noise(&plain, seed, 4);
    btc_hash(plain.bytes, plain.len, hash);
    btc_put(out, plain.bytes, 4);
    btc_put(out, "\0\1", has_witness ? 2 : 0);
    btc_put(out, plain.bytes + 4, plain.len - 8);
    for (uint64_t i = 0; has_witness && i < inputs; i++) {
        btc_put_number(out, 1, 1);
        put_script(out, seed);
    }
    btc_put(out, plain.bytes + plain.len - 4, 4);
}

/* Builds the Merkle tree level by level, which the parser does not. */
static void make_block(struct btc_buffer *out, uint64_t *seed, size_t count)
{
    uint8_t level[(TXS_MAX + 1) * 32];

    out->len = 0;
    put_noise(out, seed, 80);
    btc_put_number(out, count, 1);
    for (size_t i = 0; i < count; i++) {
        put_tx(out, seed, level + 32 * i);
    }
    for (; count > 1; count = (count + 1) / 2) {
        memcpy(level + 32 * count, level + 32 * (count - 1), 32);
        for (size_t i = 0; i < count; i += 2) {
            btc_hash(level + 32 * i, 64, level + 16 * i);
        }
    }
    memcpy(out->bytes + 36, level, 32);
}

/* Hashes what a scan would see. Returns 0 if the block is refused. */
static int summarise(const uint8_t *bytes, size_t len, uint8_t out[32])
{
    struct btc_block block;
    struct btc_tx tx;

    (void)LLVMFuzzerTestOneInput(bytes, len);
    if (!btc_block_read((struct vt_view){bytes, len}, &block)) {
        return 0;
    }
    memset(out, 0, 32);
    for (size_t i = 0; i < block.tx_count; i++) {
        ck_assert(btc_take_tx(&block.txs, &tx));
        btc_hash_parts((struct vt_view[]){{out, 32}, tx.hashed[1]}, 2, out);
    }
    return 1;
}

START_TEST(damage_never_changes_the_transactions_of_a_block)
{
    static struct btc_buffer block;
    uint64_t seed = 141;

    for (size_t round = 0; round < 3 * TXS_MAX; round++) {
        uint8_t expected[32];
        uint8_t found[32];

        make_block(&block, &seed, 1 + round % TXS_MAX);
        ck_assert(summarise(block.bytes, block.len, expected));
        ck_assert(!summarise(block.bytes, block.len + 1, found));
        for (size_t i = 0; i < 50; i++) {
            uint8_t *byte = &block.bytes[below(&seed, block.len)];
            const uint8_t before = *byte;

            ck_assert(!summarise(block.bytes, below(&seed, block.len), found));
            *byte = (uint8_t)(i % 2 == 0 ? below(&seed, 256) : 253 + i % 3);
            ck_assert(!summarise(block.bytes, block.len, found) ||
                      memcmp(found, expected, 32) == 0);
            *byte = before;
        }
    }
}
END_TEST

static const struct {
    const char *address;
    const char *script;
    uint64_t dust;
} addresses[] = {
    {"1A1zP1eP5QGefi2DMPTfTL5SLmv7DivfNa",
     "76a91462e907b15cbf27d5425399ebf6f0fb50ebb88f1888ac", 546},
    {"3J98t1WpEZ73CNmQviecrnyiWrnqRhWNLy",
     "a914b472a266d0bd89c13706a4132ccfb16f7c3b9fcb87", 540},
    {"BC1QW508D6QEJXTDG4Y5R3ZARVARY0C5XW7KV8F3T4",
     "0014751e76e8199196d454941c45d1b3a323f1433bd6", 294},
    {"bc1p0xlxvlhemja6c4dqv22uapctqupfhlxm9h8z3k2e72q4k9hcz7vqzk5jj0",
     "512079be667ef9dcbbac55a06295ce870b07029bfcdb2dce28d959f2815b16f81798",
     330},
    {"BC1SW50QGDZ25J", "6002751e", 240},
};

START_TEST(an_address_gives_its_script_and_no_typo_does)
{
    const struct btc_network *network = btc_network_find(BITCOIN);
    char text[VT_AD_TEXT_SIZE];
    struct btc_script script;

    for (size_t i = 0; i < sizeof addresses / sizeof addresses[0]; i++) {
        const size_t len = strlen(addresses[i].address);

        ck_assert(btc_address_read(network, addresses[i].address, &script));
        assert_hex(script.bytes, script.len, addresses[i].script);
        ck_assert_uint_eq(btc_dust_limit(network, &script), addresses[i].dust);
        btc_address_of(network, (struct vt_view){script.bytes, script.len},
                       text);
        ck_assert_int_eq(strcasecmp(text, addresses[i].address), 0);
        btc_address_of(network, (struct vt_view){script.bytes, script.len - 1},
                       text);
        ck_assert_str_eq(text, "");
        (void)LLVMFuzzerTestOneInput((const uint8_t *)addresses[i].address,
                                     len);
        for (size_t change = 0; change < 128 * len; change++) {
            char typo[VT_AD_TEXT_SIZE] = "";

            memcpy(typo, addresses[i].address, len);
            typo[change / 128] = (char)(change % 128);
            ck_assert(strcmp(typo, addresses[i].address) == 0 ||
                      !btc_address_read(network, typo, &script));
        }
    }
}
END_TEST

START_TEST(other_networks_and_checksums_are_refused)
{
    const struct btc_network *bitcoin = btc_network_find(BITCOIN);
    const struct btc_network *litecoin = btc_network_find(LITECOIN);
    const struct btc_script pegin = {34, {0x59, 32}};
    char text[VT_AD_TEXT_SIZE];
    struct btc_script script;

    ck_assert(!btc_address_read(litecoin, addresses[0].address, &script));
    ck_assert(!btc_address_read(litecoin, addresses[2].address, &script));
    ck_assert(!btc_address_read(bitcoin, "11A1zP1eP5QGefi2DMPTfTL5SLmv7DivfNa",
                                &script));
    /* Version 0 with the checksum of Bech32m. */
    ck_assert(!btc_address_read(
        bitcoin, "bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kemeawh", &script));
    btc_address_write(litecoin, &pegin, text);
    ck_assert(!btc_address_read(litecoin, text, &script));
    btc_address_write(bitcoin, &pegin, text);
    ck_assert(btc_address_read(bitcoin, text, &script));
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {
        a_block_with_mweb_is_read,
        damage_never_changes_the_transactions_of_a_block,
        an_address_gives_its_script_and_no_typo_does,
        other_networks_and_checksums_are_refused};
    Suite *suite = suite_create("settlement/bitcoin");

    VT_SUITE_ADD(suite, "parsers", tests);
    return vt_suite_run(suite);
}
