/* SPDX-License-Identifier: Apache-2.0
 *
 * age.c - age headers and segments from OpenSSL's primitives.
 */
#include "identity/age.h"

#include "base/bytes.h"

#include <openssl/err.h>
#include <openssl/evp.h>
#include <openssl/hmac.h>
#include <openssl/kdf.h>

/* With one recipient, a header is three values of 32 bytes in fixed places:
 * the ephemeral share, the encrypted file key and the MAC. */
#define INTRO "age-encryption.org/v1\n-> X25519 "
#define VALUE_BYTES 32
#define VALUE_CHARS 43u
#define SHARE_AT (sizeof INTRO - 1)
#define BODY_AT (SHARE_AT + VALUE_CHARS + sizeof "\n" - 1)
#define MAC_AT (BODY_AT + VALUE_CHARS + sizeof "\n--- " - 1)

_Static_assert(MAC_AT + VALUE_CHARS + 1 == VT_AGE_HEADER_BYTES, "the layout");

/* ---- primitives ---------------------------------------------------------- */

vt_status vt_hkdf(struct vt_view key, struct vt_view salt, const char *info,
                  void *out, size_t len)
{
    EVP_PKEY_CTX *ctx = EVP_PKEY_CTX_new_id(EVP_PKEY_HKDF, NULL);
    const int ok =
        ctx != NULL && EVP_PKEY_derive_init(ctx) == 1 &&
        EVP_PKEY_CTX_set_hkdf_md(ctx, EVP_sha256()) == 1 &&
        EVP_PKEY_CTX_set1_hkdf_key(ctx, key.ptr, (int)key.len) == 1 &&
        (salt.len == 0 ||
         EVP_PKEY_CTX_set1_hkdf_salt(ctx, salt.ptr, (int)salt.len) == 1) &&
        EVP_PKEY_CTX_add1_hkdf_info(ctx, (const uint8_t *)info,
                                    (int)strlen(info)) == 1 &&
        EVP_PKEY_derive(ctx, out, &len) == 1;

    EVP_PKEY_CTX_free(ctx);
    return ok ? VT_OK : VT_E_INTERNAL;
}

/* OpenSSL refuses a result of zero, which a point of low order gives. */
static vt_status x25519(const struct vt_age_secret *scalar,
                        const uint8_t *point, uint8_t out[VALUE_BYTES])
{
    EVP_PKEY *own = EVP_PKEY_new_raw_private_key(EVP_PKEY_X25519, NULL,
                                                 scalar->b, VALUE_BYTES);
    EVP_PKEY *peer =
        EVP_PKEY_new_raw_public_key(EVP_PKEY_X25519, NULL, point, VALUE_BYTES);
    EVP_PKEY_CTX *ctx = own == NULL ? NULL : EVP_PKEY_CTX_new(own, NULL);
    vt_status status = VT_E_INTERNAL;
    size_t len = VALUE_BYTES;

    if (ctx != NULL && peer != NULL && EVP_PKEY_derive_init(ctx) == 1 &&
        EVP_PKEY_derive_set_peer(ctx, peer) == 1) {
        status = EVP_PKEY_derive(ctx, out, &len) == 1 ? VT_OK : VT_E_INVALID;
    }
    ERR_clear_error();
    EVP_PKEY_CTX_free(ctx);
    EVP_PKEY_free(peer);
    EVP_PKEY_free(own);
    return status;
}

static vt_status public_key_of(const struct vt_age_secret *scalar,
                               uint8_t out[VALUE_BYTES])
{
    static const uint8_t base_point[VALUE_BYTES] = {9};

    return x25519(scalar, base_point, out);
}

static vt_status chacha20_poly1305(int encrypts,
                                   const struct vt_age_secret *key,
                                   struct vt_age_position position,
                                   uint8_t *bytes, size_t len)
{
    EVP_CIPHER_CTX *ctx = EVP_CIPHER_CTX_new();
    vt_status status = VT_E_INTERNAL;
    uint8_t *tag = bytes + len;
    uint8_t nonce[12] = {0};
    int done = 0;

    vt_put_u64be(nonce + 3, position.index);
    nonce[11] = position.is_last != 0;
    if (ctx == NULL ||
        EVP_CipherInit_ex(ctx, EVP_chacha20_poly1305(), NULL, key->b, nonce,
                          encrypts) != 1 ||
        EVP_CipherUpdate(ctx, bytes, &done, bytes, (int)len) != 1) {
        EVP_CIPHER_CTX_free(ctx);
        return status;
    }
    if (encrypts && EVP_CipherFinal_ex(ctx, tag, &done) == 1 &&
        EVP_CIPHER_CTX_ctrl(ctx, EVP_CTRL_AEAD_GET_TAG, VT_AGE_TAG_BYTES,
                            tag) == 1) {
        status = VT_OK;
    } else if (!encrypts && EVP_CIPHER_CTX_ctrl(ctx, EVP_CTRL_AEAD_SET_TAG,
                                                VT_AGE_TAG_BYTES, tag) == 1) {
        status =
            EVP_CipherFinal_ex(ctx, tag, &done) == 1 ? VT_OK : VT_E_CORRUPT;
    }
    EVP_CIPHER_CTX_free(ctx);
    return status;
}

vt_status vt_age_identity_derive(struct vt_view seed,
                                 struct vt_age_identity *out)
{
    const vt_status status =
        vt_hkdf(seed, vt_view_of(NULL, 0), "VTC/readeridentity/1",
                out->secret.b, sizeof out->secret.b);

    return status != VT_OK ? status
                           : public_key_of(&out->secret, out->public_key.b);
}

/* ---- the payload --------------------------------------------------------- */

vt_status vt_age_payload_key(const struct vt_age_file_key *key,
                             const uint8_t nonce[VT_AGE_NONCE_BYTES],
                             struct vt_age_secret *out)
{
    return vt_hkdf(vt_view_of(key->b, sizeof key->b),
                   vt_view_of(nonce, VT_AGE_NONCE_BYTES), "payload", out->b,
                   sizeof out->b);
}

vt_status vt_age_encrypt(const struct vt_age_secret *key,
                         struct vt_age_position position, uint8_t *bytes,
                         size_t len)
{
    return chacha20_poly1305(1, key, position, bytes, len);
}

vt_status vt_age_decrypt(const struct vt_age_secret *key,
                         struct vt_age_position position, uint8_t *bytes,
                         size_t len)
{
    return chacha20_poly1305(0, key, position, bytes, len);
}

/* ---- the header ---------------------------------------------------------- */

struct stanza {
    uint8_t share[VALUE_BYTES];
    uint8_t body[VALUE_BYTES]; /* the file key and its tag */
};

/* Writes Base64 without padding, followed by `after`. */
static void put_value(uint8_t *out, const uint8_t value[VALUE_BYTES],
                      struct vt_view after)
{
    uint8_t padded[VALUE_CHARS + 2];

    (void)EVP_EncodeBlock(padded, value, VALUE_BYTES);
    memcpy(out, padded, VALUE_CHARS);
    memcpy(out + VALUE_CHARS, after.ptr, after.len);
}

static int get_value(const uint8_t *text, uint8_t out[VALUE_BYTES])
{
    uint8_t padded[VALUE_CHARS + 1];
    uint8_t value[VALUE_BYTES + 1] = {0};
    int len;

    memcpy(padded, text, VALUE_CHARS);
    padded[VALUE_CHARS] = '=';
    len = EVP_DecodeBlock(value, padded, (int)sizeof padded);
    memcpy(out, value, VALUE_BYTES);
    return len >= VALUE_BYTES;
}

/* Writes all of a header that precedes the MAC. */
static void put_stanza(const struct stanza *stanza, struct vt_age_header *out)
{
    memcpy(out->b, INTRO, SHARE_AT);
    put_value(out->b + SHARE_AT, stanza->share, vt_view_str("\n"));
    put_value(out->b + BODY_AT, stanza->body, vt_view_str("\n--- "));
}

/* Writing the values again rejects every encoding but the canonical one. */
static int get_stanza(struct vt_view header, struct stanza *out)
{
    struct vt_age_header again;

    if (header.len != VT_AGE_HEADER_BYTES ||
        !get_value(header.ptr + SHARE_AT, out->share) ||
        !get_value(header.ptr + BODY_AT, out->body)) {
        return 0;
    }
    put_stanza(out, &again);
    return memcmp(again.b, header.ptr, MAC_AT) == 0;
}

static vt_status put_header(const struct stanza *stanza,
                            const struct vt_age_file_key *key,
                            struct vt_age_header *out)
{
    struct vt_age_secret mac_key;
    uint8_t mac[VALUE_BYTES] = {0};
    vt_status status =
        vt_hkdf(vt_view_of(key->b, sizeof key->b), vt_view_of(NULL, 0),
                "header", mac_key.b, sizeof mac_key.b);

    put_stanza(stanza, out);
    /* The MAC does not cover the space before it. */
    if (status == VT_OK && HMAC(EVP_sha256(), mac_key.b, VALUE_BYTES, out->b,
                                MAC_AT - 1, mac, NULL) == NULL) {
        status = VT_E_INTERNAL;
    }
    put_value(out->b + MAC_AT, mac, vt_view_str("\n"));
    vt_wipe(&mac_key, sizeof mac_key);
    return status;
}

vt_status vt_age_header_check(struct vt_view header,
                              const struct vt_age_file_key *key)
{
    struct vt_age_header again;
    struct stanza stanza;
    const vt_status status = get_stanza(header, &stanza)
                                 ? put_header(&stanza, key, &again)
                                 : VT_E_CORRUPT;

    return status != VT_OK || vt_equal_ct(again.b, header.ptr, sizeof again.b)
               ? status
               : VT_E_CORRUPT;
}

/* The sender combines its ephemeral secret with the recipient's key, and the
 * recipient its own secret with the share. */
static vt_status agree(const struct vt_age_secret *own, const uint8_t *peer,
                       const struct stanza *stanza,
                       const struct vt_hash *recipient,
                       struct vt_age_secret *out)
{
    uint8_t salt[2 * VALUE_BYTES];
    uint8_t shared[VALUE_BYTES];
    vt_status status = x25519(own, peer, shared);

    memcpy(salt, stanza->share, VALUE_BYTES);
    memcpy(salt + VALUE_BYTES, recipient->b, VALUE_BYTES);
    if (status == VT_OK) {
        status = vt_hkdf(vt_view_of(shared, sizeof shared),
                         vt_view_of(salt, sizeof salt),
                         "age-encryption.org/v1/X25519", out->b, sizeof out->b);
    }
    vt_wipe(shared, sizeof shared);
    return status;
}

/* A wrapping key is used once, with a nonce of zeros. */
static const struct vt_age_position zero_nonce = {0, 0};

vt_status vt_age_wrap(const struct vt_age_file_key *key,
                      const struct vt_hash *recipient,
                      const struct vt_age_secret *ephemeral,
                      struct vt_age_header *out)
{
    struct vt_age_secret drawn;
    struct vt_age_secret wrapping;
    struct stanza stanza;
    vt_status status = VT_OK;

    if (ephemeral == NULL) {
        status = vt_random(drawn.b, sizeof drawn.b);
        ephemeral = &drawn;
    }
    if (status == VT_OK) {
        status = public_key_of(ephemeral, stanza.share);
    }
    if (status == VT_OK) {
        status = agree(ephemeral, recipient->b, &stanza, recipient, &wrapping);
    }
    if (status == VT_OK) {
        memcpy(stanza.body, key->b, sizeof key->b);
        status =
            vt_age_encrypt(&wrapping, zero_nonce, stanza.body, sizeof key->b);
    }
    if (status == VT_OK) {
        status = put_header(&stanza, key, out);
    }
    vt_wipe(&drawn, sizeof drawn);
    vt_wipe(&wrapping, sizeof wrapping);
    vt_wipe(&stanza, sizeof stanza);
    return status;
}

vt_status vt_age_unwrap(struct vt_view header,
                        const struct vt_age_identity *identity,
                        struct vt_age_file_key *out)
{
    struct vt_age_secret wrapping;
    struct stanza stanza;
    vt_status status;

    if (!get_stanza(header, &stanza)) {
        return VT_E_CORRUPT;
    }
    status = agree(&identity->secret, stanza.share, &stanza,
                   &identity->public_key, &wrapping);
    if (status == VT_OK) {
        status =
            vt_age_decrypt(&wrapping, zero_nonce, stanza.body, sizeof out->b);
        status = status == VT_E_CORRUPT ? VT_E_DENIED : status;
    }
    if (status == VT_OK) {
        memcpy(out->b, stanza.body, sizeof out->b);
        status = vt_age_header_check(header, out);
    }
    vt_wipe(&wrapping, sizeof wrapping);
    vt_wipe(&stanza, sizeof stanza);
    return status == VT_E_INVALID ? VT_E_CORRUPT : status;
}
