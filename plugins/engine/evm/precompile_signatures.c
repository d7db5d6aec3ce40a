/* SPDX-License-Identifier: Apache-2.0
 *
 * precompile_signatures.c - ecrecover, and ECDSA on P-256 (EIP-7951). Both
 * answer an invalid signature with success and no output.
 */
#include "precompile.h"

#include "../../common/ethereum/keccak.h"
#include "../../common/ethereum/recover.h"

#include <openssl/ec.h>
#include <openssl/err.h>
#include <openssl/obj_mac.h>

static vt_status run_ecrecover(const struct evm_precompile_call *call)
{
    uint8_t hash[32];
    uint8_t v[32];
    uint8_t signature[VT_ETH_SIGNATURE_LEN];
    uint8_t key[VT_ETH_KEY_LEN];
    uint8_t word[32];

    evm_read_padded(call->input, 0, hash, sizeof hash);
    evm_read_padded(call->input, 32, v, sizeof v);
    evm_read_padded(call->input, 64, signature, 64);
    signature[64] = (uint8_t)(v[31] - 27);
    if (!evm_all_zero(v, 31) || !vt_eth_recover(hash, signature, 1, key)) {
        return VT_OK;
    }
    vt_keccak256((struct vt_view){key, sizeof key}, word);
    memset(word, 0, sizeof word - VT_ETH_ADDRESS_LEN);
    return evm_answer(call, word, sizeof word);
}

/* OpenSSL's verification reports an invalid key and a lack of memory alike.
 * So the rules are checked here one by one, and every failure of the library
 * is the node's fault. */

/* The five words of the input, the curve, and two temporaries. */
enum { HASH, R, S, X, Y, PRIME, A, B, T, U, NUMBERS };
#define P256_WORDS 5u

struct p256 {
    EC_GROUP *group;
    BN_CTX *scratch;
    EC_POINT *key;
    EC_POINT *sum;
    BIGNUM *n[NUMBERS];
};

/* The three functions below return 1 for yes, 0 for no, and -1 for a fault. */

static int p256_is_on_curve(const struct p256 *v)
{
    BIGNUM *const *n = v->n;

    if (BN_cmp(n[X], n[PRIME]) >= 0 || BN_cmp(n[Y], n[PRIME]) >= 0) {
        return 0;
    }
    if (!BN_sqr(n[T], n[X], v->scratch) || !BN_add(n[T], n[T], n[A]) ||
        !BN_mul(n[T], n[T], n[X], v->scratch) ||
        !BN_mod_add(n[T], n[T], n[B], n[PRIME], v->scratch) ||
        !BN_mod_sqr(n[U], n[Y], n[PRIME], v->scratch)) {
        return -1;
    }
    return BN_cmp(n[T], n[U]) == 0;
}

/* Whether the x of (hash * G + r * key) / s is r, modulo the order. */
static int p256_equation_holds(const struct p256 *v)
{
    const BIGNUM *order = EC_GROUP_get0_order(v->group);
    BIGNUM *const *n = v->n;

    if (!EC_POINT_set_affine_coordinates(v->group, v->key, n[X], n[Y],
                                         v->scratch) ||
        BN_mod_inverse(n[U], n[S], order, v->scratch) == NULL ||
        !BN_mod_mul(n[T], n[HASH], n[U], order, v->scratch) ||
        !BN_mod_mul(n[U], n[R], n[U], order, v->scratch) ||
        !EC_POINT_mul(v->group, v->sum, n[T], v->key, n[U], v->scratch)) {
        return -1;
    }
    if (EC_POINT_is_at_infinity(v->group, v->sum)) {
        return 0;
    }
    if (!EC_POINT_get_affine_coordinates(v->group, v->sum, n[T], NULL,
                                         v->scratch) ||
        !BN_nnmod(n[U], n[T], order, v->scratch)) {
        return -1;
    }
    return BN_cmp(n[U], n[R]) == 0;
}

static int p256_is_valid(struct p256 *v, const uint8_t *input)
{
    const BIGNUM *order = EC_GROUP_get0_order(v->group);
    BIGNUM **n = v->n;
    int on_curve;

    for (size_t i = 0; i < NUMBERS; i++) {
        n[i] = i < P256_WORDS ? BN_bin2bn(input + 32 * i, 32, NULL) : BN_new();
        if (n[i] == NULL) {
            return -1;
        }
    }
    if (!EC_GROUP_get_curve(v->group, n[PRIME], n[A], n[B], v->scratch)) {
        return -1;
    }
    if (BN_is_zero(n[R]) || BN_cmp(n[R], order) >= 0 || BN_is_zero(n[S]) ||
        BN_cmp(n[S], order) >= 0) {
        return 0;
    }
    on_curve = p256_is_on_curve(v);
    return on_curve == 1 ? p256_equation_holds(v) : on_curve;
}

static vt_status run_p256_verify(const struct evm_precompile_call *call)
{
    struct p256 v = {0};
    int valid = -1;

    if (call->input.len != (size_t)32 * P256_WORDS) {
        return VT_OK;
    }
    v.scratch = BN_CTX_new();
    v.group = EC_GROUP_new_by_curve_name(NID_X9_62_prime256v1);
    if (v.group != NULL) {
        v.key = EC_POINT_new(v.group);
        v.sum = EC_POINT_new(v.group);
    }
    if (v.scratch != NULL && v.key != NULL && v.sum != NULL) {
        valid = p256_is_valid(&v, call->input.ptr);
    }
    for (size_t i = 0; i < NUMBERS; i++) {
        BN_free(v.n[i]);
    }
    EC_POINT_free(v.key);
    EC_POINT_free(v.sum);
    EC_GROUP_free(v.group);
    BN_CTX_free(v.scratch);
    if (valid < 0) {
        ERR_clear_error();
        return VT_E_NOMEM;
    }
    return valid ? evm_answer_bool(call, 1) : VT_OK;
}

const struct evm_precompile evm_ecrecover = {.base = 3000,
                                             .run = run_ecrecover};
const struct evm_precompile evm_p256_verify = {.base = 6900,
                                               .run = run_p256_verify};
