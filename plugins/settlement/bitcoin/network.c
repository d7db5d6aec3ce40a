/* SPDX-License-Identifier: Apache-2.0
 *
 * network.c - the ledgers that the adapter knows.
 */
#include "network.h"

#include <string.h>

/* clang-format off */
static const struct btc_network networks[] = {
    {"bip122:000000000019d6689c085ae165831e93", "bitcoin",
     "bc", 0, {5, 5}, 3, 0, 0},
    {"bip122:000000000933ea01ad0ee984209779ba", "bitcoin-testnet3",
     "tb", 111, {196, 196}, 3, 0, 0},
    {"bip122:00000000da84f2bafbbc53dee25a72ae", "bitcoin-testnet4",
     "tb", 111, {196, 196}, 3, 0, 0},
    {"bip122:00000008819873e925422c1ff0f99f7c", "bitcoin-signet",
     "tb", 111, {196, 196}, 3, 0, 0},
    {"bip122:0f9188f13cb7b2c71f2a335e3a4fc328", "bitcoin-regtest",
     "bcrt", 111, {196, 196}, 3, 0, 1},
    {"bip122:12a765e31ffd4059bada1e25190f6e98", "litecoin",
     "ltc", 48, {50, 5}, 30, 1, 0},
    {"bip122:4966625a4b2851d9fdee139e56211a0d", "litecoin-testnet",
     "tltc", 111, {58, 196}, 30, 1, 0},
    {"bip122:530827f38f93b43ed12af0b3ad25a288", "litecoin-regtest",
     "rltc", 111, {58, 196}, 30, 1, 1},
};
/* clang-format on */

const struct btc_network *btc_network_find(const char *id)
{
    for (size_t i = 0; i < sizeof networks / sizeof networks[0]; i++) {
        if (strcmp(networks[i].id, id) == 0) {
            return &networks[i];
        }
    }
    return NULL;
}
