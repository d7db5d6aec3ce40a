/* SPDX-License-Identifier: Apache-2.0
 *
 * mnemonic_keys.c - from recovery words to a seed, and from there to keys.
 */
#include "identity/mnemonic.h"

#include "base/bytes.h"

#include <openssl/bn.h>
#include <openssl/evp.h>
#include <openssl/hmac.h>

#include <string.h>

/* "VT" in ASCII. SLIP-0044 has not assigned a number to VTChain. */
#define COIN_TYPE 22100u
#define HARDENED 0x80000000u
#define SECP256K1_ORDER                                                        \
    "FFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFEBAAEDCE6AF48A03BBFD25E8CD0364141"

struct extended_key {
    uint8_t key[VT_MNEMONIC_KEY_BYTES];
    uint8_t chain_code[32];
};

vt_status vt_mnemonic_seed(const struct vt_mnemonic *mnemonic, const char *salt,
                           uint8_t out[VT_MNEMONIC_SEED_BYTES])
{
    /* Both lists are in the Unicode form NFKD already, as BIP 39 demands. */
    char text[VT_MNEMONIC_TEXT_SIZE];
    const size_t len = vt_mnemonic_format(mnemonic, text);
    const int ok = PKCS5_PBKDF2_HMAC(text, (int)len, (const uint8_t *)salt,
                                     (int)strlen(salt), 2048, EVP_sha512(),
                                     VT_MNEMONIC_SEED_BYTES, out);

    vt_wipe(text, sizeof text);
    return ok == 1 ? VT_OK : VT_E_INTERNAL;
}

static int expand(struct vt_view key, struct vt_view data,
                  struct extended_key *out)
{
    return HMAC(EVP_sha512(), key.ptr, (int)key.len, data.ptr, data.len,
                (uint8_t *)out, NULL) != NULL;
}

/* Adds the parent's scalar to the child's. It fails where SLIP-0010 would hash
 * again, which happens for one key in 2^127. */
static int add_scalars(const uint8_t *parent, uint8_t *child)
{
    BIGNUM *a = BN_bin2bn(parent, VT_MNEMONIC_KEY_BYTES, NULL);
    BIGNUM *b = BN_bin2bn(child, VT_MNEMONIC_KEY_BYTES, NULL);
    BIGNUM *order = NULL;
    const int ok = a != NULL && b != NULL &&
                   BN_hex2bn(&order, SECP256K1_ORDER) != 0 &&
                   BN_cmp(a, order) < 0 && BN_cmp(b, order) < 0 &&
                   BN_mod_add_quick(b, a, b, order) == 1 && !BN_is_zero(b) &&
                   BN_bn2binpad(b, child, VT_MNEMONIC_KEY_BYTES) > 0;

    BN_clear_free(a);
    BN_clear_free(b);
    BN_free(order);
    return ok;
}

static int descend(struct extended_key *node, int is_secp256k1, uint32_t step)
{
    uint8_t data[1 + VT_MNEMONIC_KEY_BYTES + 4] = {0};
    uint8_t *index = data + 1 + VT_MNEMONIC_KEY_BYTES;
    struct extended_key child = {{0}, {0}};
    int ok;

    memcpy(data + 1, node->key, sizeof node->key);
    for (size_t i = 0; i < 4; i++) {
        index[i] = (uint8_t)((step | HARDENED) >> (24 - 8 * i));
    }
    ok = expand(vt_view_of(node->chain_code, sizeof node->chain_code),
                vt_view_of(data, sizeof data), &child) &&
         (!is_secp256k1 || add_scalars(node->key, child.key));
    *node = child;
    vt_wipe(data, sizeof data);
    vt_wipe(&child, sizeof child);
    return ok;
}

vt_status vt_mnemonic_derive(struct vt_view seed, const char *scheme,
                             const uint32_t *path, size_t steps,
                             uint8_t out[VT_MNEMONIC_KEY_BYTES])
{
    const int is_secp256k1 = strcmp(scheme, "schnorr") == 0;
    struct extended_key node = {{0}, {0}};
    int ok;

    if (!is_secp256k1 && strcmp(scheme, "ed25519") != 0) {
        return VT_E_UNSUPPORTED;
    }
    ok = expand(vt_view_str(is_secp256k1 ? "Bitcoin seed" : "ed25519 seed"),
                seed, &node);
    for (size_t i = 0; i < steps && ok; i++) {
        ok = descend(&node, is_secp256k1, path[i]);
    }
    memcpy(out, node.key, sizeof node.key);
    vt_wipe(&node, sizeof node);
    return ok ? VT_OK : VT_E_INTERNAL;
}

vt_status vt_mnemonic_account(const struct vt_mnemonic *mnemonic,
                              const char *scheme, uint32_t account,
                              uint8_t out[VT_MNEMONIC_KEY_BYTES])
{
    const uint32_t path[] = {44, COIN_TYPE, account};
    uint8_t seed[VT_MNEMONIC_SEED_BYTES];
    vt_status status = vt_mnemonic_seed(mnemonic, "mnemonic", seed);

    if (status == VT_OK) {
        status = vt_mnemonic_derive(vt_view_of(seed, sizeof seed), scheme, path,
                                    sizeof path / sizeof path[0], out);
    }
    vt_wipe(seed, sizeof seed);
    return status;
}
