/* SPDX-License-Identifier: Apache-2.0
 *
 * fuzz.c - whatever a parser accepts must say what the text says, as the C
 * library reads it, and must lie within the limits of the interface.
 */
#include "fuzz.h"

#include "../answer.h"
#include "../encode.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

static void require(int is_true)
{
    if (!is_true) {
        abort();
    }
}

static const char *field(const json_t *object, const char *name)
{
    return json_string_value(json_object_get(object, name));
}

static void require_same(const uint8_t *bytes, size_t len, const char *text)
{
    char again[2 * 32 + 3];

    eth_to_text(bytes, len, again);
    require(strcasecmp(again, text) == 0);
}

static void try_text(const char *text)
{
    const size_t digits = strncmp(text, "0x", 2) == 0
                              ? strspn(text + 2, "0123456789abcdefABCDEF")
                              : 0;
    const int is_quantity =
        digits > 0 && digits <= 64 && text[2 + digits] == '\0';
    uint8_t word[32];
    uint64_t found = 0;
    uint64_t expected;
    int is_small;

    errno = 0;
    expected = strtoull(text, NULL, 16);
    is_small = is_quantity && errno == 0;
    require(eth_read_quantity(text, word) == is_quantity);
    require(eth_read_u64(text, &found) == is_small);
    require(!is_small || found == expected);
    require(eth_read_data(text, word, 32) == (is_quantity && digits == 64));
    require(eth_read_refusal(text) <= ETH_REFUSED_REVERT);
}

static void try_log(const json_t *value)
{
    const json_t *topics = json_object_get(value, "topics");
    const char *data = field(value, "data");
    char amount[2 * 32 + 3];
    struct eth_log log;

    if (!eth_read_log(value, &log)) {
        return;
    }
    require_same(log.vault, ETH_ADDRESS, field(value, "address"));
    require_same(log.block, 32, field(value, "blockHash"));
    require_same(log.transaction, 32, field(value, "transactionHash"));
    require(log.height == strtoull(field(value, "blockNumber"), NULL, 16));
    require(log.subject ==
            strtoull(json_string_value(json_array_get(topics, 1)), NULL, 16));
    require(log.kind != VT_AD_DEPOSIT || log.subject <= UINT32_MAX);
    require(eth_fits(log.amount_be, log.kind == VT_AD_FAILED ? 0 : 16));
    eth_to_text(log.amount_be, 32, amount);
    require(log.kind == VT_AD_FAILED ||
            strcasecmp(amount + 2, data + strlen(data) - 64) == 0);
}

static void try_transfer(const json_t *value)
{
    struct eth_log log;

    if (eth_read_transfer(value, &log)) {
        require_same(log.token, ETH_ADDRESS, field(value, "address"));
        require_same(log.amount_be, 32, field(value, "data"));
        require(eth_fits(log.amount_be, 16));
    }
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    char *text = calloc(size + 1, 1);
    json_t *value;
    uint8_t hash[32];
    int is_behind = 0;

    if (text == NULL) {
        return 0;
    }
    memcpy(text, data, size);
    value = json_loads(text, JSON_DECODE_ANY, NULL);
    try_text(text);
    try_log(value);
    try_transfer(value);
    if (eth_read_block(value, 7, hash)) {
        require_same(hash, 32, field(value, "hash"));
    }
    require(!eth_read_syncing(value, &is_behind) || json_is_boolean(value) ||
            json_is_object(value));
    json_decref(value);
    free(text);
    return 0;
}
