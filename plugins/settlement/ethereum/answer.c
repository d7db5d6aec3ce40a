/* SPDX-License-Identifier: Apache-2.0
 *
 * answer.c - parsers of quantities, data, logs, blocks and refusals.
 */
#include "config.h"

#include "answer.h"

#include "../common/rpc.h"

#include <string.h>
#include <strings.h>

static const char *digits_of(const char *text)
{
    return text != NULL && strncmp(text, "0x", 2) == 0 ? text + 2 : NULL;
}

static const char *field(const json_t *object, const char *name)
{
    return json_string_value(json_object_get(object, name));
}

int eth_read_data(const char *text, uint8_t *out, size_t len)
{
    return outside_from_hex(digits_of(text), out, len);
}

int eth_read_quantity(const char *text, uint8_t out_be[32])
{
    const char *digits = digits_of(text);
    const size_t count = digits == NULL ? 0 : strlen(digits);
    char padded[65];

    if (count == 0 || count > 64) {
        return 0;
    }
    memset(padded, '0', 64 - count);
    memcpy(padded + 64 - count, digits, count + 1);
    return outside_from_hex(padded, out_be, 32);
}

int eth_fits(const uint8_t word[32], size_t len)
{
    static const uint8_t zeros[32];

    return memcmp(word, zeros, 32 - len) == 0;
}

void eth_limit_amount(uint8_t word[32])
{
    if (!eth_fits(word, 16)) {
        memset(word, 0, 16);
        memset(word + 16, 0xff, 16);
    }
}

uint64_t eth_divide(const uint8_t word[32], uint32_t by)
{
    uint64_t quotient = 0;
    uint64_t rest = 0;

    for (size_t i = 0; i < 32; i++) {
        if (quotient >> 56 != 0) {
            return UINT64_MAX;
        }
        rest = rest << 8 | word[i];
        quotient = quotient << 8 | rest / by;
        rest %= by;
    }
    return quotient;
}

static int word_to_u64(const uint8_t word[32], uint64_t *out)
{
    *out = 0;
    for (size_t i = 24; i < 32; i++) {
        *out = *out << 8 | word[i];
    }
    return eth_fits(word, 8);
}

int eth_read_u64(const char *text, uint64_t *out)
{
    uint8_t word[32];

    return eth_read_quantity(text, word) && word_to_u64(word, out);
}

/* Each has its subject as the second topic. The data ends with the amount. */
static const struct event {
    enum vt_ad_event_kind kind;
    const char *signature;
    size_t subject_len, data_len;
} events[] = {
    {VT_AD_DEPOSIT, "Deposited(uint32,address,uint128)", 4, 64},
    {VT_AD_PAID, "Paid(uint64,uint128)", 8, 32},
    {VT_AD_FAILED, "Failed(uint64)", 8, 0},
};

static const struct event *event_of(const char *topic)
{
    uint8_t found[32];
    uint8_t hash[32];

    if (!eth_read_data(topic, found, sizeof found)) {
        return NULL;
    }
    for (size_t i = 0; i < sizeof events / sizeof events[0]; i++) {
        eth_keccak(events[i].signature, strlen(events[i].signature), hash);
        if (memcmp(found, hash, sizeof hash) == 0) {
            return &events[i];
        }
    }
    return NULL;
}

static int read_event(const json_t *topics, const char *text,
                      struct eth_log *out)
{
    const struct event *event =
        event_of(json_string_value(json_array_get(topics, 0)));
    uint8_t subject[32];
    uint8_t data[64] = {0};

    if (event == NULL || json_array_size(topics) != 2 ||
        !eth_read_data(json_string_value(json_array_get(topics, 1)), subject,
                       sizeof subject) ||
        !eth_read_data(text, data + sizeof data - event->data_len,
                       event->data_len)) {
        return 0;
    }
    out->kind = event->kind;
    memcpy(out->token, data + 32 - ETH_ADDRESS, ETH_ADDRESS);
    memcpy(out->amount_be, data + 32, 32);
    return word_to_u64(subject, &out->subject) &&
           eth_fits(subject, event->subject_len) &&
           eth_fits(data, ETH_ADDRESS) && eth_fits(out->amount_be, 16);
}

static int read_place(const json_t *value, uint8_t address[ETH_ADDRESS],
                      struct eth_log *out)
{
    if (!eth_read_u64(field(value, "transactionIndex"), &out->place)) {
        out->place = 0;
    }
    return !json_is_true(json_object_get(value, "removed")) &&
           eth_read_data(field(value, "address"), address, ETH_ADDRESS) &&
           eth_read_data(field(value, "blockHash"), out->block, 32) &&
           eth_read_data(field(value, "transactionHash"), out->transaction,
                         32) &&
           eth_read_u64(field(value, "blockNumber"), &out->height) &&
           eth_read_u64(field(value, "logIndex"), &out->index);
}

int eth_read_log(const json_t *value, struct eth_log *out)
{
    return read_place(value, out->vault, out) &&
           read_event(json_object_get(value, "topics"), field(value, "data"),
                      out);
}

int eth_read_transfer(const json_t *value, struct eth_log *out)
{
    const json_t *topics = json_object_get(value, "topics");
    uint8_t words[3][32];
    uint8_t hash[32];

    for (size_t i = 0; i < 3; i++) {
        if (!eth_read_data(json_string_value(json_array_get(topics, i)),
                           words[i], 32)) {
            return 0;
        }
    }
    eth_keccak(ETH_TRANSFER_EVENT, strlen(ETH_TRANSFER_EVENT), hash);
    out->kind = VT_AD_STRAY;
    out->subject = 0;
    memcpy(out->from, words[1] + 32 - ETH_ADDRESS, ETH_ADDRESS);
    memcpy(out->vault, words[2] + 32 - ETH_ADDRESS, ETH_ADDRESS);
    return json_array_size(topics) == 3 && memcmp(words[0], hash, 32) == 0 &&
           eth_fits(words[1], ETH_ADDRESS) && eth_fits(words[2], ETH_ADDRESS) &&
           read_place(value, out->token, out) &&
           eth_read_data(field(value, "data"), out->amount_be, 32) &&
           eth_fits(out->amount_be, 16);
}

int eth_read_block(const json_t *value, uint64_t height, uint8_t hash[32])
{
    uint64_t number = 0;

    return eth_read_u64(field(value, "number"), &number) && number == height &&
           eth_read_data(field(value, "hash"), hash, 32);
}

int eth_read_syncing(const json_t *value, int *is_behind)
{
    uint64_t current = 0;
    uint64_t highest = 0;

    if (json_is_boolean(value)) {
        *is_behind = json_is_true(value);
        return 1;
    }
    if (!eth_read_u64(field(value, "currentBlock"), &current) ||
        !eth_read_u64(field(value, "highestBlock"), &highest)) {
        return 0;
    }
    /* Geth also reports progress while it only indexes old transactions. That
     * takes hours, and the adapter seldom asks for an old one by its hash. */
    *is_behind = current < highest;
    return 1;
}

static const struct {
    const char *words;
    enum eth_refusal refusal;
} refusals[] = {
    {"underpriced", ETH_REFUSED_PRICE},
    {"already known", ETH_REFUSED_PRICE},         /* geth, Erigon, Reth */
    {"already imported", ETH_REFUSED_PRICE},      /* anvil */
    {"known transaction", ETH_REFUSED_PRICE},     /* Besu */
    {"could not replace", ETH_REFUSED_PRICE},     /* Erigon */
    {"AlreadyKnown", ETH_REFUSED_PRICE},          /* Nethermind */
    {"ReplacementNotAllowed", ETH_REFUSED_PRICE}, /* Nethermind */
    {"insufficient funds", ETH_REFUSED_FUNDS},
    {"InsufficientFunds", ETH_REFUSED_FUNDS}, /* Nethermind */
    {"revert", ETH_REFUSED_REVERT},
    /* This is how old contracts refuse an unknown function. */
    {"invalid opcode", ETH_REFUSED_REVERT},
    {"invalid jump", ETH_REFUSED_REVERT},
    {"InvalidFEOpcode", ETH_REFUSED_REVERT}, /* anvil, Reth */
    {"InvalidJump", ETH_REFUSED_REVERT},
};

enum eth_refusal eth_read_refusal(const char *message)
{
    for (const char *at = message; at != NULL && *at != '\0'; at++) {
        /* "unknown transaction type" must not match. */
        if (at != message && at[-1] != ' ') {
            continue;
        }
        for (size_t i = 0; i < sizeof refusals / sizeof refusals[0]; i++) {
            const char *words = refusals[i].words;

            if (strncasecmp(at, words, strlen(words)) == 0) {
                return refusals[i].refusal;
            }
        }
    }
    return ETH_REFUSED_OTHERWISE;
}
