/* SPDX-License-Identifier: Apache-2.0
 *
 * salt.c - see salt.h.
 */
#include "wire/salt.h"

#define SALT_MIN (UINT64_C(1) << 52)
#define GAS_RANGE (UINT64_C(1) << 14)

uint64_t vt_salt_from_bits(uint64_t bits)
{
    return SALT_MIN + bits % SALT_MIN;
}

void vt_salt_apply(struct vt_tx *tx, uint64_t salt, int is_metered)
{
    if (tx->valid_until == 0) {
        tx->valid_until = salt;
    } else if (!is_metered) {
        tx->gas_limit = salt;
    }
}

uint64_t vt_salt_estimate(uint64_t estimate, uint64_t used, uint64_t salt)
{
    return estimate > used
               ? estimate - salt % GAS_RANGE % ((estimate - used) / 4 + 1)
               : estimate;
}

void vt_request_id_add_expiry(struct vt_tx *tx)
{
    for (unsigned i = 0; i < 4; i++) {
        tx->request_id.b[i] = (uint8_t)(tx->expires_ms >> 8 * (3 - i));
    }
}
