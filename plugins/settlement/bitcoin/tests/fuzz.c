/* SPDX-License-Identifier: Apache-2.0
 *
 * fuzz.c - what the parsers accept can be walked again, and stays in bounds.
 */
#include "fuzz.h"

#include "../address.h"
#include "../block.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

static void require(int condition)
{
    if (!condition) {
        abort();
    }
}

static void walk(struct btc_tx *tx)
{
    const struct vt_view body = tx->hashed[1];

    for (size_t i = 0; i < tx->input_count; i++) {
        require(btc_take_input(&tx->inputs).len == BTC_OUTPOINT_SIZE);
        (void)btc_take_witness(&tx->witnesses);
    }
    for (size_t i = 0; i < tx->output_count; i++) {
        (void)btc_take_output(&tx->outputs);
    }
    require(!tx->inputs.is_bad && !tx->outputs.is_bad &&
            tx->inputs.at < tx->outputs.at &&
            tx->outputs.at == body.ptr + body.len);
}

/* Random bytes never match a Merkle root, so refused blocks are walked too. */
static void fuzz_block(const uint8_t *data, size_t size)
{
    struct btc_block block;
    const int is_good = btc_block_read((struct vt_view){data, size}, &block);
    struct btc_tx tx;
    size_t count = 0;

    for (; count < block.tx_count && btc_take_tx(&block.txs, &tx); count++) {
        walk(&tx);
    }
    require(!is_good || (count > 0 && count == block.tx_count));
}

static void fuzz_address(const uint8_t *data, size_t size)
{
    const struct btc_network *network =
        btc_network_find("bip122:000000000019d6689c085ae165831e93");
    char text[VT_AD_TEXT_SIZE] = "";
    char again[VT_AD_TEXT_SIZE];
    struct btc_script script;

    btc_address_of(network, (struct vt_view){data, size}, again);
    if (size > 0 && size < sizeof text) {
        memcpy(text, data, size);
    }
    if (btc_address_read(network, text, &script) && text[0] != '1' &&
        text[0] != '3') {
        btc_address_write(network, &script, again);
        require(strcasecmp(text, again) == 0);
    }
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct btc_tx tx;

    fuzz_block(data, size);
    fuzz_address(data, size);
    (void)btc_tx_read((struct vt_view){data, size}, (uint8_t[32]){0}, &tx);
    return 0;
}
