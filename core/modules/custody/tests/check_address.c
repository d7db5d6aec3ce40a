/* SPDX-License-Identifier: Apache-2.0
 *
 * check_address.c - outside addresses: published ones, those of other networks,
 * and seeded typing mistakes.
 */
#include "base/bytes.h"
#include "base/rng.h"
#include "modules/custody/custody.h"
#include "unit/suite.h"

#include <stdio.h>

static const struct vt_outside_network networks[] = {
    {.addresses = VT_ADDRESS_BITCOIN,
     .prefix = "bc",
     .versions = {(const uint8_t *)"\x00\x05", 2}},
    {.addresses = VT_ADDRESS_BITCOIN,
     .prefix = "tb",
     .versions = {(const uint8_t *)"\x6f\xc4", 2}},
    {.addresses = VT_ADDRESS_ETHEREUM}};
enum { BITCOIN, TESTNET, ETHEREUM, NOWHERE };

/* From BIP173, BIP350, BIP13, EIP-55 and Bitcoin's genesis block. */
static const struct {
    int network;
    const char *text;
} samples[] = {
    {BITCOIN, "bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4"},
    {BITCOIN, "BC1QW508D6QEJXTDG4Y5R3ZARVARY0C5XW7KV8F3T4"},
    {BITCOIN, "bc1p0xlxvlhemja6c4dqv22uapctqupfhlxm9h8z3k2e72q4k9hcz7vqzk5jj0"},
    {BITCOIN, "1A1zP1eP5QGefi2DMPTfTL5SLmv7DivfNa"},
    {BITCOIN, "3J98t1WpEZ73CNmQviecrnyiWrnqRhWNLy"},
    {TESTNET, "tb1qrp33g0q5c5txsp9arysrx4k6zdkfs4nce4xj0gdcccefvpysxf3q0sl5k7"},
    {ETHEREUM, "0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAed"},
    {ETHEREUM, "0xfB6916095ca1df60bB79Ce92cE3Ea74c37c5d359"},
    {ETHEREUM, "0xde709f2102306220921060314715629080e2fb77"},
    /* The checksum of the other witness version. */
    {NOWHERE, "bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kemeawh"},
    {NOWHERE, "bc1p0xlxvlhemja6c4dqv22uapctqupfhlxm9h8z3k2e72q4k9hcz7vqh2y7hd"},
    /* A future version, which anybody could spend. */
    {NOWHERE, "bc1zw508d6qejxtdg4y5r3zarvaryvaxxpcs"},
    {NOWHERE, "bc1qW508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4"},
    {NOWHERE, "11A1zP1eP5QGefi2DMPTfTL5SLmv7DivfNa"},
    {NOWHERE, "A1zP1eP5QGefi2DMPTfTL5SLmv7DivfNa"},
    {NOWHERE, "0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAeD"},
    {NOWHERE, "0x0000000000000000000000000000000000000000"},
    {NOWHERE, "0xde709f2102306220921060314715629080e2fb7"},
    {NOWHERE, "0"},
    {NOWHERE, ""}};
#define SAMPLE_COUNT (sizeof samples / sizeof *samples)

START_TEST(an_address_is_good_on_its_own_network_only)
{
    for (size_t i = 0; i < SAMPLE_COUNT; i++) {
        for (int n = 0; n < NOWHERE; n++) {
            ck_assert_msg(
                vt_outside_address_is_good(&networks[n], samples[i].text) ==
                    (n == samples[i].network),
                "%s on network %d", samples[i].text, n);
        }
    }
}
END_TEST

START_TEST(no_typing_mistake_gives_a_bitcoin_address)
{
    struct vt_rng rng;

    vt_rng_init(&rng, 1);
    for (int round = 0; round < 20000; round++) {
        const size_t i = vt_rng_below(&rng, 6);
        const size_t len = strlen(samples[i].text);
        const size_t at = vt_rng_below(&rng, len);
        char text[VT_OUTSIDE_TEXT_MAX + 1];

        /* It inserts a character, or replaces one or two with it. */
        (void)snprintf(text, sizeof text, "%.*s%c%s", (int)at, samples[i].text,
                       (int)(1 + vt_rng_below(&rng, 255)),
                       samples[i].text + at +
                           vt_rng_below(&rng, at + 1 < len ? 3 : 2));
        if (strcmp(text, samples[i].text) != 0 &&
            vt_outside_address_is_good(&networks[samples[i].network], text)) {
            ck_abort_msg("%s is accepted", text);
        }
    }
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {an_address_is_good_on_its_own_network_only,
                                  no_typing_mistake_gives_a_bitcoin_address};
    Suite *suite = suite_create("address");

    VT_SUITE_ADD(suite, "address", tests);
    return vt_suite_run(suite);
}
