/* SPDX-License-Identifier: Apache-2.0 */
#include "precompile_caller.h"

#include <stdlib.h>
#include <string.h>

static vt_status append(struct vt_sink *self, const void *bytes, size_t len)
{
    struct answer *answer = self->ctx;
    uint8_t *longer = malloc(answer->len + len);

    if (longer == NULL) {
        return VT_E_NOMEM;
    }
    if (answer->len > 0) {
        memcpy(longer, answer->output, answer->len);
    }
    memcpy(longer + answer->len, bytes, len);
    free(answer->output);
    answer->output = longer;
    answer->len += len;
    return VT_OK;
}

struct answer call_precompile(struct evm_precompiles *p, unsigned number,
                              struct vt_view input, uint64_t gas)
{
    const uint8_t address[20] = {[18] = (uint8_t)(number >> 8),
                                 (uint8_t)number};
    struct answer answer = {.gas_left = gas};
    struct vt_sink sink = {
        .size = sizeof sink, .ctx = &answer, .write = append};

    answer.status = evm_precompile_run(p, address, input, &answer.gas_left,
                                       &answer.outcome, &sink);
    return answer;
}
