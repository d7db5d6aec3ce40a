/* SPDX-License-Identifier: Apache-2.0
 *
 * precompiles.c - finds the precompile at an address, and charges for it.
 */
#include "precompiles.h"

#include "precompile.h"

#include <stdlib.h>
#ifdef __x86_64__
#include <cpuid.h>
#endif

#define LAST_OF_CANCUN 0x0au
#define P256_ADDRESS 0x100u

struct evm_precompiles {
    enum evm_fork fork;
};

static const struct evm_precompile *const by_address[] = {
    [0x01] = &evm_ecrecover,   [0x02] = &evm_sha256,
    [0x03] = &evm_ripemd160,   [0x04] = &evm_identity,
    [0x05] = &evm_modexp,      [0x06] = &evm_bn254_add,
    [0x07] = &evm_bn254_mul,   [0x08] = &evm_bn254_pairing,
    [0x09] = &evm_blake2f,     [0x0a] = &evm_point_evaluation,
    [0x0b] = &evm_bls_g1_add,  [0x0c] = &evm_bls_g1_msm,
    [0x0d] = &evm_bls_g2_add,  [0x0e] = &evm_bls_g2_msm,
    [0x0f] = &evm_bls_pairing, [0x10] = &evm_bls_g1_map,
    [0x11] = &evm_bls_g2_map,
};

static const struct evm_precompile *find(enum evm_fork fork,
                                         const uint8_t address[20])
{
    const unsigned number = (unsigned)address[18] << 8 | address[19];

    if (number > (fork == EVM_CANCUN ? LAST_OF_CANCUN : P256_ADDRESS) ||
        !evm_all_zero(address, 18)) {
        return NULL;
    }
    if (number < sizeof by_address / sizeof by_address[0]) {
        return by_address[number];
    }
    return number == P256_ADDRESS ? &evm_p256_verify : NULL;
}

static uint64_t price_of(const struct evm_precompile *precompile,
                         const struct evm_precompile_call *call)
{
    uint64_t price = precompile->base;

    if (precompile->unit != 0) {
        price += ((uint64_t)call->input.len + precompile->unit - 1) /
                 precompile->unit * precompile->per_unit;
    }
    return precompile->price == NULL ? price : price + precompile->price(call);
}

#if defined(EVM_HAS_OWN_BLST) && defined(__x86_64__)
/* NOLINTNEXTLINE(bugprone-reserved-identifier): the name is blst's */
extern int __blst_platform_cap;

/* blst would do this in a constructor, which a plugin may not have (R4). Only
 * the first instance writes, and no precompile runs before that. */
static void choose_blst_code(void)
{
    unsigned r[4] = {0};

    if (__blst_platform_cap == 0 &&
        __get_cpuid_count(7, 0, &r[0], &r[1], &r[2], &r[3]) &&
        (r[1] & bit_ADX) != 0) {
        __blst_platform_cap = 1;
    }
}
#else
static void choose_blst_code(void)
{
}
#endif

vt_status evm_precompiles_new(enum evm_fork fork, struct evm_precompiles **out)
{
    choose_blst_code();
    *out = calloc(1, sizeof **out);
    if (*out == NULL) {
        return VT_E_NOMEM;
    }
    (*out)->fork = fork;
    return VT_OK;
}

void evm_precompiles_free(struct evm_precompiles *p)
{
    free(p);
}

int evm_is_precompile(enum evm_fork fork, const uint8_t address[20])
{
    return find(fork, address) != NULL;
}

vt_status evm_precompile_run(struct evm_precompiles *p,
                             const uint8_t address[20], struct vt_view input,
                             uint64_t *gas, uint32_t *outcome,
                             struct vt_sink *output)
{
    const struct evm_precompile *precompile = find(p->fork, address);
    const struct evm_precompile_call call = {
        .fork = p->fork, .input = input, .output = output};
    uint64_t price;
    vt_status status;

    if (precompile == NULL) {
        return VT_E_INVALID;
    }
    price = price_of(precompile, &call);
    if (price > *gas || price == EVM_UNPAYABLE) {
        *gas = 0;
        *outcome = VT_OUT_NO_GAS;
        return VT_OK;
    }
    status = precompile->run(&call);
    if (status < 0) {
        return status;
    }
    *gas = status == EVM_REJECTED ? 0 : *gas - price;
    *outcome = status == EVM_REJECTED ? VT_OUT_TRAP : VT_OUT_DONE;
    return VT_OK;
}
