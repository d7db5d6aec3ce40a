/* SPDX-License-Identifier: Apache-2.0
 *
 * vault.c - BIP32 keys and the multi-signature scripts of slots.
 */
#include "vault.h"

#include "../common/rpc.h"
#include "bytes.h"

#include <openssl/crypto.h>
#include <openssl/hmac.h>
#include <openssl/rand.h>

#include <string.h>

#define HARDENED UINT32_C(0x80000000)
#define OP_NUMBER 0x50u /* plus 1 to 16 */

/* Apart from a lack of memory, a derivation fails once in 2^127 times. */
static vt_status no_key(struct vt_err *err)
{
    return outside_fail(err, VT_E_NOMEM, "no memory to derive a key");
}

static int write_point(const secp256k1_context *curve,
                       const secp256k1_pubkey *point, uint8_t *out)
{
    size_t len = BTC_POINT_SIZE;

    return secp256k1_ec_pubkey_serialize(curve, out, &len, point,
                                         SECP256K1_EC_COMPRESSED);
}

/* The first half of `out` is what the child's key adds to its parent's. */
static int child_tweak(const uint8_t key[BTC_KEY_SIZE], uint32_t slot,
                       uint8_t out[64])
{
    uint8_t data[BTC_POINT_SIZE + 4];

    memcpy(data, key, BTC_POINT_SIZE);
    for (size_t i = 0; i < 4; i++) {
        data[BTC_POINT_SIZE + i] = (uint8_t)(slot >> (24 - 8 * i));
    }
    return HMAC(EVP_sha512(), key + BTC_POINT_SIZE, 32, data, sizeof data, out,
                NULL) != NULL;
}

vt_status btc_keys_open(struct btc_keys *keys, const uint8_t seed[32],
                        struct vt_err *err)
{
    static const char label[] = "Bitcoin seed";
    unsigned flags = SECP256K1_CONTEXT_SIGN;
    uint8_t master[64] = {0};
    uint8_t blinding[32];
    secp256k1_pubkey point;
    int is_good;

    /* Before version 0.2 the library needs both flags. */
    flags |= SECP256K1_CONTEXT_VERIFY;
    keys->curve = secp256k1_context_create(flags);
    is_good =
        keys->curve != NULL && RAND_bytes(blinding, sizeof blinding) == 1 &&
        secp256k1_context_randomize(keys->curve, blinding) &&
        HMAC(EVP_sha512(), label, sizeof label - 1, seed, 32, master, NULL) !=
            NULL &&
        secp256k1_ec_pubkey_create(keys->curve, &point, master) &&
        write_point(keys->curve, &point, keys->public_key);
    memcpy(keys->secret, master, 32);
    memcpy(keys->public_key + BTC_POINT_SIZE, master + 32, 32);
    OPENSSL_cleanse(master, sizeof master);
    OPENSSL_cleanse(blinding, sizeof blinding);
    return is_good ? VT_OK : no_key(err);
}

/* Reads the point of a BIP32 key or a fixed one. */
static int read_point(const secp256k1_context *curve, const uint8_t *key,
                      secp256k1_pubkey *out)
{
    uint8_t point[BTC_POINT_SIZE];

    memcpy(point, key, sizeof point);
    point[0] &= (uint8_t)~BTC_KEY_FIXED;
    return secp256k1_ec_pubkey_parse(curve, out, point, sizeof point);
}

vt_status btc_keys_link(struct btc_keys *keys,
                        const struct vt_ad_signer *signer,
                        const uint8_t salt[32], struct vt_err *err)
{
    secp256k1_pubkey point;
    vt_status status;

    keys->signer = signer;
    keys->curve = secp256k1_context_create(SECP256K1_CONTEXT_VERIFY);
    if (keys->curve == NULL) {
        return no_key(err);
    }
    status = signer->public_key(signer, keys->public_key, err);
    if (status != VT_OK) {
        return status;
    }
    keys->public_key[0] |= BTC_KEY_FIXED;
    memcpy(keys->public_key + BTC_POINT_SIZE, salt, 32);
    return read_point(keys->curve, keys->public_key, &point)
               ? VT_OK
               : outside_fail(err, VT_E_INVALID, OUTSIDE_NOT_SECP256K1);
}

void btc_keys_close(struct btc_keys *keys)
{
    if (keys->curve != NULL) {
        secp256k1_context_destroy(keys->curve);
    }
    OPENSSL_cleanse(keys, sizeof *keys);
}

/* Nodes relay only signatures with a low s. */
static vt_status ask_signer(const struct btc_keys *keys,
                            const uint8_t digest[32],
                            uint8_t out[BTC_SIGNATURE_SIZE], struct vt_err *err)
{
    const vt_status status = keys->signer->sign(keys->signer, digest, out, err);
    secp256k1_ecdsa_signature signature;
    secp256k1_pubkey point;

    if (status != VT_OK) {
        return status;
    }
    /* A signature that cannot be parsed is left as one that never verifies. */
    (void)secp256k1_ecdsa_signature_parse_compact(keys->curve, &signature, out);
    (void)secp256k1_ecdsa_signature_normalize(keys->curve, &signature,
                                              &signature);
    (void)secp256k1_ecdsa_signature_serialize_compact(keys->curve, out,
                                                      &signature);
    return read_point(keys->curve, keys->public_key, &point) &&
                   secp256k1_ecdsa_verify(keys->curve, &signature, digest,
                                          &point)
               ? VT_OK
               : outside_fail(err, VT_E_IO, OUTSIDE_OTHER_KEY);
}

vt_status btc_keys_sign(const struct btc_keys *keys, uint32_t slot,
                        const uint8_t digest[32],
                        uint8_t out[BTC_SIGNATURE_SIZE], struct vt_err *err)
{
    secp256k1_ecdsa_signature signature;
    uint8_t tweak[64];
    uint8_t child[32];
    int is_good;

    if (keys->signer != NULL) {
        return ask_signer(keys, digest, out, err);
    }
    memcpy(child, keys->secret, sizeof child);
    is_good = child_tweak(keys->public_key, slot, tweak) &&
              secp256k1_ec_seckey_tweak_add(keys->curve, child, tweak) &&
              secp256k1_ecdsa_sign(keys->curve, &signature, digest, child, NULL,
                                   NULL) &&
              secp256k1_ecdsa_signature_serialize_compact(keys->curve, out,
                                                          &signature);
    OPENSSL_cleanse(child, sizeof child);
    return is_good ? VT_OK : no_key(err);
}

static vt_status read_key(struct btc_vault *vault, uint32_t index,
                          struct vt_view key, struct vt_err *err)
{
    if (key.len != BTC_KEY_SIZE ||
        !read_point(vault->curve, key.ptr, &vault->points[index])) {
        return outside_fail(err, VT_E_INVALID,
                            "key %u of the vault is not one that `vtchain "
                            "settlement key` prints for this network",
                            index + 1);
    }
    /* Whoever has a key also has its negation, and with any chain code. */
    for (uint32_t i = 0; i < index; i++) {
        if (memcmp(vault->keys[i] + 1, key.ptr + 1, 32) == 0) {
            return outside_fail(err, VT_E_INVALID,
                                "keys %u and %u of the vault have one owner; "
                                "make a vault with different keys",
                                i + 1, index + 1);
        }
    }
    vault->keys[index] = key.ptr;
    return VT_OK;
}

/* The point is BIP341's H, whose secret nobody knows. The chain code depends on
 * all keys, so that no operator alone can make two chains share addresses. */
static void add_filler(struct btc_vault *vault)
{
    static const char point[] =
        "0250929b74c1a04954b78b4b6035e97a5e078a5a0f28ec96d547bfee9ace803ac0";
    struct vt_view parts[VT_AD_KEYS_MAX];
    int has_fixed = 0;

    for (uint32_t i = 0; i < vault->key_count; i++) {
        parts[i] = (struct vt_view){vault->keys[i], BTC_KEY_SIZE};
        /* NOLINTNEXTLINE(clang-analyzer-core.NullDereference): all are read. */
        has_fixed |= (vault->keys[i][0] & BTC_KEY_FIXED) != 0;
    }
    if (has_fixed) {
        (void)outside_from_hex(point, vault->filler, BTC_POINT_SIZE);
        btc_hash_parts(parts, vault->key_count, vault->filler + BTC_POINT_SIZE);
        (void)read_point(vault->curve, vault->filler,
                         &vault->points[vault->script_key_count++]);
    }
}

vt_status btc_vault_read(const secp256k1_context *curve,
                         const struct vt_ad_vault *vault, struct btc_vault *out,
                         struct vt_err *err)
{
    vt_status status = VT_OK;

    *out = (struct btc_vault){.curve = curve,
                              .threshold = vault->threshold,
                              .key_count = vault->keys.count,
                              .script_key_count = vault->keys.count,
                              .first_slot = vault->first_slot};
    if (out->threshold == 0 || out->threshold > out->key_count ||
        out->key_count > VT_AD_KEYS_MAX || vault->locator.len != 0 ||
        (uint64_t)vault->first_slot + vault->slot_count > HARDENED) {
        return outside_fail(
            err, VT_E_INVALID,
            "a vault on this ledger needs k of at most %u keys, "
            "slots below 2^31 and no locator",
            VT_AD_KEYS_MAX);
    }
    for (uint32_t i = 0; i < out->key_count && status == VT_OK; i++) {
        status = read_key(out, i, *VT_AT(struct vt_view, vault->keys, i), err);
    }
    if (status == VT_OK) {
        add_filler(out);
    }
    return status;
}

static int write_slot_key(const struct btc_vault *vault, uint32_t index,
                          uint32_t slot, uint8_t out[BTC_POINT_SIZE])
{
    const uint8_t *key =
        index < vault->key_count ? vault->keys[index] : vault->filler;
    secp256k1_pubkey point = vault->points[index];
    uint8_t tweak[64];

    if ((key[0] & BTC_KEY_FIXED) == 0 &&
        (!child_tweak(key, slot, tweak) ||
         !secp256k1_ec_pubkey_tweak_add(vault->curve, &point, tweak))) {
        return 0;
    }
    return write_point(vault->curve, &point, out);
}

vt_status btc_vault_multisig(const struct btc_vault *vault, uint32_t slot,
                             struct btc_multisig *out, struct vt_err *err)
{
    out->len = 0;
    if (slot >= HARDENED) {
        return outside_fail(err, VT_E_INVALID, "slot %u is not below 2^31",
                            slot);
    }
    out->bytes[out->len++] = (uint8_t)(OP_NUMBER + vault->threshold);
    for (uint32_t i = 0; i < vault->script_key_count; i++) {
        out->bytes[out->len++] = BTC_POINT_SIZE;
        if (!write_slot_key(vault, i, slot, out->bytes + out->len)) {
            return no_key(err);
        }
        out->len += BTC_POINT_SIZE;
    }
    out->bytes[out->len++] = (uint8_t)(OP_NUMBER + vault->script_key_count);
    out->bytes[out->len++] = BTC_OP_CHECKMULTISIG;
    return VT_OK;
}

vt_status btc_vault_script(const struct btc_vault *vault, uint32_t slot,
                           struct btc_script *out, struct vt_err *err)
{
    struct btc_multisig multisig;
    const vt_status status = btc_vault_multisig(vault, slot, &multisig, err);

    *out = (struct btc_script){34, {0, 32}};
    if (status == VT_OK) {
        btc_sha256(multisig.bytes, multisig.len, out->bytes + 2);
    }
    return status;
}

int btc_multisig_verify(const secp256k1_context *curve,
                        const struct btc_multisig *multisig, uint32_t index,
                        const uint8_t digest[32],
                        const uint8_t signature[BTC_SIGNATURE_SIZE])
{
    const uint8_t *key = multisig->bytes + 2 + index * (1 + BTC_POINT_SIZE);
    secp256k1_ecdsa_signature parsed;
    secp256k1_pubkey point;

    return secp256k1_ec_pubkey_parse(curve, &point, key, BTC_POINT_SIZE) &&
           secp256k1_ecdsa_signature_parse_compact(curve, &parsed, signature) &&
           secp256k1_ecdsa_verify(curve, &parsed, digest, &point);
}
