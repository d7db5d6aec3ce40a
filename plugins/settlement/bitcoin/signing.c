/* SPDX-License-Identifier: Apache-2.0
 *
 * signing.c - signs the transaction of a payout, and puts it together.
 */
#include "signing.h"

#include "../common/rpc.h"

#include <string.h>

#define TX_VERSION 2u
#define SEQUENCE UINT32_C(0xfffffffd) /* signals replacement (BIP125) */
#define LOCK_TIME 0u
#define SIGHASH_ALL 1u

/* One version of a payout, and what is signed for each of its coins. */
struct attempt {
    const struct btc_payout *payout;
    uint64_t fee;
    struct btc_multisig scripts[VT_AD_COINS_MAX];
    uint8_t digests[VT_AD_COINS_MAX][32];
    uint32_t chosen_count;
    const uint8_t *chosen[VT_AD_KEYS_MAX]; /* valid signatures, in key order */
};

/* The parts of the digest that all inputs share. */
struct shared {
    uint8_t outpoints[32], sequences[32], outputs[32];
};

static void hash_and_empty(struct btc_buffer *buffer, uint8_t out[32])
{
    btc_hash(buffer->bytes, buffer->len, out);
    buffer->len = 0;
}

static void hash_shared(const struct attempt *attempt,
                        struct btc_buffer *buffer, struct shared *out)
{
    const struct btc_payout *payout = attempt->payout;

    for (uint32_t i = 0; i < payout->coin_count; i++) {
        btc_put(buffer, payout->coins[i].outpoint, BTC_OUTPOINT_SIZE);
    }
    hash_and_empty(buffer, out->outpoints);
    for (uint32_t i = 0; i < payout->coin_count; i++) {
        btc_put_number(buffer, SEQUENCE, 4);
    }
    hash_and_empty(buffer, out->sequences);
    btc_payout_outputs(payout, attempt->fee, buffer);
    hash_and_empty(buffer, out->outputs);
}

static vt_status prepare(const struct btc_payout *payout, uint64_t rate,
                         struct attempt *out, struct vt_err *err)
{
    struct btc_buffer buffer = {0};
    struct shared shared;
    vt_status status = btc_payout_fee(payout, rate, &out->fee, err);

    out->payout = payout;
    out->chosen_count = 0;
    if (status != VT_OK) {
        return status;
    }
    hash_shared(out, &buffer, &shared);
    for (uint32_t i = 0; i < payout->coin_count; i++) {
        const struct btc_coin *coin = &payout->coins[i];
        struct btc_multisig *script = &out->scripts[i];

        status = btc_vault_multisig(&payout->vault, coin->slot, script, err);
        if (status != VT_OK) {
            return status;
        }
        btc_put_number(&buffer, TX_VERSION, 4);
        btc_put(&buffer, shared.outpoints, 32);
        btc_put(&buffer, shared.sequences, 32);
        btc_put(&buffer, coin->outpoint, BTC_OUTPOINT_SIZE);
        btc_put_counted(&buffer, script->bytes, script->len);
        btc_put_number(&buffer, coin->amount, 8);
        btc_put_number(&buffer, SEQUENCE, 4);
        btc_put(&buffer, shared.outputs, 32);
        btc_put_number(&buffer, LOCK_TIME, 4);
        btc_put_number(&buffer, SIGHASH_ALL, 4);
        hash_and_empty(&buffer, out->digests[i]);
    }
    return VT_OK;
}

static int is_member(const struct btc_keys *keys, const struct btc_vault *vault)
{
    for (uint32_t i = 0; i < vault->key_count; i++) {
        if (memcmp(vault->keys[i], keys->public_key, BTC_KEY_SIZE) == 0) {
            return 1;
        }
    }
    return 0;
}

vt_status btc_sign(const struct btc_keys *keys, const struct btc_payout *payout,
                   uint64_t rate, struct vt_sink *out, struct vt_err *err)
{
    uint8_t signatures[VT_AD_COINS_MAX][BTC_SIGNATURE_SIZE];
    struct attempt attempt;
    vt_status status;

    if (!is_member(keys, &payout->vault)) {
        return outside_fail(err, VT_E_INVALID,
                            "the vault does not have this operator's key; "
                            "compare it with `vtchain settlement key`");
    }
    status = prepare(payout, rate, &attempt, err);
    for (uint32_t i = 0; i < payout->coin_count && status == VT_OK; i++) {
        status = btc_keys_sign(keys, payout->coins[i].slot, attempt.digests[i],
                               signatures[i], err);
    }
    return status != VT_OK
               ? status
               : out->write(out, signatures,
                            payout->coin_count * sizeof *signatures);
}

static int is_valid(const struct attempt *attempt, uint32_t index,
                    struct vt_view signature)
{
    const struct btc_payout *payout = attempt->payout;
    int is_good = signature.len == payout->coin_count * BTC_SIGNATURE_SIZE;

    for (size_t i = 0; i < payout->coin_count && is_good; i++) {
        is_good = btc_multisig_verify(payout->vault.curve, &attempt->scripts[i],
                                      index, attempt->digests[i],
                                      signature.ptr + i * BTC_SIGNATURE_SIZE);
    }
    return is_good;
}

static void put_witness(const struct attempt *attempt, size_t input,
                        struct btc_buffer *out)
{
    const struct btc_vault *vault = &attempt->payout->vault;

    btc_put_number(out, attempt->chosen_count + 2, 1);
    btc_put_counted(out, "", 0); /* CHECKMULTISIG takes one item too many */
    for (uint32_t i = 0; i < attempt->chosen_count; i++) {
        secp256k1_ecdsa_signature signature;
        uint8_t der[73];
        size_t len = sizeof der - 1;

        /* Neither can fail for a signature that was verified. */
        (void)secp256k1_ecdsa_signature_parse_compact(
            vault->curve, &signature,
            attempt->chosen[i] + input * BTC_SIGNATURE_SIZE);
        (void)secp256k1_ecdsa_signature_serialize_der(vault->curve, der, &len,
                                                      &signature);
        der[len] = SIGHASH_ALL;
        btc_put_counted(out, der, len + 1);
    }
    btc_put_counted(out, attempt->scripts[input].bytes,
                    attempt->scripts[input].len);
}

static void put_body(const struct btc_payout *payout, uint64_t fee,
                     struct btc_buffer *out)
{
    btc_put_count(out, payout->coin_count);
    for (uint32_t i = 0; i < payout->coin_count; i++) {
        btc_put(out, payout->coins[i].outpoint, BTC_OUTPOINT_SIZE);
        btc_put_counted(out, "", 0);
        btc_put_number(out, SEQUENCE, 4);
    }
    btc_put_count(out, btc_payout_output_count(payout, fee));
    btc_payout_outputs(payout, fee, out);
}

void btc_payout_txid(const struct btc_payout *payout, uint64_t fee,
                     uint8_t out[32])
{
    struct btc_buffer buffer;
    uint8_t hash[32];

    buffer.len = 0;
    btc_put_number(&buffer, TX_VERSION, 4);
    put_body(payout, fee, &buffer);
    btc_put_number(&buffer, LOCK_TIME, 4);
    btc_hash(buffer.bytes, buffer.len, hash);
    btc_reverse(hash, out);
}

static void put_transaction(const struct attempt *attempt,
                            struct btc_buffer *out)
{
    const struct btc_payout *payout = attempt->payout;

    out->len = 0;
    btc_put_number(out, TX_VERSION, 4);
    btc_put(out, "\0\1", 2); /* it has witnesses */
    put_body(payout, attempt->fee, out);
    for (uint32_t i = 0; i < payout->coin_count; i++) {
        put_witness(attempt, i, out);
    }
    btc_put_number(out, LOCK_TIME, 4);
}

vt_status btc_assemble(const struct btc_payout *payout, uint64_t rate,
                       struct vt_tab signatures, struct btc_buffer *out,
                       struct vt_err *err)
{
    const struct btc_vault *vault = &payout->vault;
    struct attempt attempt;
    const vt_status status = prepare(payout, rate, &attempt, err);

    if (status != VT_OK) {
        return status;
    }
    for (uint32_t i = 0; i < signatures.count && i < vault->key_count &&
                         attempt.chosen_count < vault->threshold;
         i++) {
        const struct vt_view signature = *VT_AT(struct vt_view, signatures, i);

        if (is_valid(&attempt, i, signature)) {
            attempt.chosen[attempt.chosen_count++] = signature.ptr;
        }
    }
    if (attempt.chosen_count < vault->threshold) {
        return outside_fail(err, VT_E_STATE,
                            "the payout has %u of %u valid signatures",
                            attempt.chosen_count, vault->threshold);
    }
    put_transaction(&attempt, out);
    return VT_OK;
}
