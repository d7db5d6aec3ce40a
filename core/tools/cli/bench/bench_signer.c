/* SPDX-License-Identifier: Apache-2.0
 *
 * bench_signer.c - valid BIP340 signatures without a curve operation, for a
 * load that is too long to be signed ahead.
 *
 * A signature is R = kG and s = k + e * d. With a table of pairs (k, R), what
 * remains is a hash and one product. Using k twice REVEALS THE SECRET KEY d, so
 * this is only for the throwaway accounts of a benchmark. A node has the usual
 * work with each signature, because it remembers nothing about R.
 */
#include "cli/bench/bench.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/status.h"

/* A prime, so that each node gets all of them before any comes again. */
#define NONCES 4093u
#define LIMBS 8u
#define SCALAR_LEN 32u

struct scalar {
    uint32_t limb[LIMBS]; /* the least significant first */
};

/* The point is the one with an even y, as BIP340 has it. */
struct pair {
    struct scalar secret;
    uint8_t x[SCALAR_LEN];
};

struct vt_bench_signer {
    struct pair nonces[NONCES];
    struct pair senders[];
};

static const struct scalar order = {{0xd0364141, 0xbfd25e8c, 0xaf48a03b,
                                     0xbaaedce6, 0xfffffffe, 0xffffffff,
                                     0xffffffff, 0xffffffff}};

static struct scalar scalar_of(const uint8_t bytes[SCALAR_LEN])
{
    struct scalar a = {{0}};

    for (uint32_t i = 0; i < SCALAR_LEN; i++) {
        a.limb[i / 4] |= (uint32_t)bytes[SCALAR_LEN - 1 - i] << i % 4 * 8;
    }
    return a;
}

/* Returns the borrow. */
static int subtract(const struct scalar *a, const struct scalar *b,
                    struct scalar *out)
{
    uint64_t borrow = 0;

    for (uint32_t i = 0; i < LIMBS; i++) {
        const uint64_t difference = (uint64_t)a->limb[i] - b->limb[i] - borrow;

        out->limb[i] = (uint32_t)difference;
        borrow = difference >> 63;
    }
    return borrow != 0;
}

/* Returns k + e * d modulo the order. */
static struct scalar multiply_add(const struct scalar *k,
                                  const struct scalar *e,
                                  const struct scalar *d)
{
    /* 2^256 is congruent to this, so the upper half folds into the lower. */
    static const struct scalar wrap = {
        {0x2fc9bebf, 0x402da173, 0x50b75fc4, 0x45512319, 1}};
    static const struct scalar zero;
    struct scalar low = *k;
    struct scalar high = *e;
    struct scalar reduced;

    for (; memcmp(&high, &zero, sizeof zero) != 0; d = &wrap) {
        uint32_t sum[2 * LIMBS];

        memcpy(sum, &low, sizeof low);
        for (uint32_t i = 0; i < LIMBS; i++) {
            uint64_t carry = 0;

            for (uint32_t j = 0; j < LIMBS; j++) {
                carry += (uint64_t)high.limb[i] * d->limb[j] + sum[i + j];
                sum[i + j] = (uint32_t)carry;
                carry >>= 32;
            }
            sum[i + LIMBS] = (uint32_t)carry;
        }
        memcpy(&low, sum, sizeof low);
        memcpy(&high, sum + LIMBS, sizeof high);
    }
    return subtract(&low, &order, &reduced) ? low : reduced;
}

static void sign(const struct pair *key, const struct pair *nonce,
                 const struct vt_hash *digest, uint8_t out[VT_BENCH_SIG_LEN])
{
    const struct vt_view parts[] = {vt_view_of(nonce->x, SCALAR_LEN),
                                    vt_view_of(key->x, SCALAR_LEN),
                                    vt_view_of(digest->b, sizeof digest->b)};
    struct vt_hash challenge;
    struct scalar e;
    struct scalar s;

    vt_hash_tagged("BIP0340/challenge", parts, 3, &challenge);
    e = scalar_of(challenge.b);
    s = multiply_add(&nonce->secret, &e, &key->secret);
    memcpy(out, nonce->x, SCALAR_LEN);
    for (uint32_t i = 0; i < SCALAR_LEN; i++) {
        out[VT_BENCH_SIG_LEN - 1 - i] = (uint8_t)(s.limb[i / 4] >> i % 4 * 8);
    }
}

/* A public key does not show the sign of its secret, but a signature does. */
static void make_pair(const struct vt_signature *scheme,
                      const struct vt_bench_account *account, struct pair *out)
{
    static const struct vt_hash digest;
    uint8_t sig[VT_BENCH_SIG_LEN];
    uint32_t verdict = VT_BAD;

    out->secret = scalar_of(account->sk);
    memcpy(out->x, account->pk, SCALAR_LEN);
    sign(out, out, &digest, sig);
    (void)scheme->verify(vt_view_of(out->x, SCALAR_LEN), digest.b,
                         vt_view_of(sig, sizeof sig), &verdict);
    if (verdict != VT_GOOD) {
        (void)subtract(&order, &out->secret, &out->secret);
    }
}

vt_status vt_bench_signer_new(struct vt_bench *bench, struct vt_err *err)
{
    struct vt_bench nonces = {.scheme = bench->scheme, .accounts = NONCES};
    struct vt_bench_signer *signer =
        vt_alloc(sizeof *signer + bench->accounts * sizeof(struct pair));
    const vt_status status =
        signer == NULL ? vt_err_set(err, VT_E_NOMEM, "no memory for the keys")
                       : vt_bench_make_senders(&nonces, err);

    bench->signer = signer;
    if (signer != NULL && status == VT_OK) {
        for (uint32_t i = 0; i < NONCES; i++) {
            make_pair(bench->scheme, &nonces.senders[i], &signer->nonces[i]);
        }
        for (uint32_t i = 0; i < bench->accounts; i++) {
            make_pair(bench->scheme, &bench->senders[i], &signer->senders[i]);
        }
    }
    vt_bench_free(&nonces);
    return status;
}

void vt_bench_signer_sign(const struct vt_bench *bench, size_t index,
                          const struct vt_hash *digest,
                          uint8_t out[VT_BENCH_SIG_LEN])
{
    sign(&bench->signer->senders[index % bench->accounts],
         &bench->signer->nonces[index % NONCES], digest, out);
}
