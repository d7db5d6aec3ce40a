/* SPDX-License-Identifier: Apache-2.0
 *
 * precompile_fuzz.c - the first byte chooses the fork and the precompile, and
 * the rest is its input. No input may cause a fault, and the price must be the
 * exact gas that the call needs.
 */
#include "precompile_caller.h"

#include <stdlib.h>
#include <string.h>

#define GAS 300000u

static void require(int condition)
{
    if (!condition) {
        abort();
    }
}

static void check_price(struct evm_precompiles *p, unsigned number,
                        struct vt_view input, const struct answer *first)
{
    const uint64_t price = GAS - first->gas_left;
    const struct answer again = call_precompile(p, number, input, price);

    require(again.status == VT_OK && again.outcome == VT_OUT_DONE &&
            again.gas_left == 0 && again.len == first->len);
    require(again.len == 0 ||
            memcmp(again.output, first->output, again.len) == 0);
    free(again.output);
    if (price > 0) {
        const struct answer poor = call_precompile(p, number, input, price - 1);

        require(poor.outcome == VT_OUT_NO_GAS && poor.output == NULL);
    }
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct evm_precompiles *p;
    struct vt_view input;
    struct answer answer;
    unsigned number;
    int is_cancun;

    if (size == 0) {
        return 0;
    }
    is_cancun = data[0] >= 0x80;
    number = is_cancun ? 1 + data[0] % 10u : data[0] % 18u;
    number = number == 0 ? 0x100 : number;
    input = (struct vt_view){size > 1 ? data + 1 : NULL, size - 1};
    require(evm_precompiles_new(is_cancun ? EVM_CANCUN : EVM_OSAKA, &p) ==
            VT_OK);
    answer = call_precompile(p, number, input, GAS);
    require(answer.status == VT_OK);
    if (answer.outcome == VT_OUT_DONE) {
        check_price(p, number, input, &answer);
    } else {
        require(answer.gas_left == 0 && answer.len == 0);
    }
    free(answer.output);
    evm_precompiles_free(p);
    return 0;
}
