/* SPDX-License-Identifier: Apache-2.0
 *
 * file_pass.c - makes and checks download passes.
 */
#include "modules/hosting/files/file_pass.h"

#include "base/bytes.h"
#include "modules/hosting/hosting.h"

#define KEY_OFFSET 10u /* after the expiry, the scheme and the key's length */
#define MESSAGE_MAX (32u + 8u + 128u)

/* The request borrows message. */
static struct vt_sign_request request_for(const uint8_t expiry[8],
                                          const char *chain,
                                          const struct vt_hash *file,
                                          uint8_t message[MESSAGE_MAX])
{
    const size_t name_len = strnlen(chain, MESSAGE_MAX - 40);
    struct vt_sign_request request = {.purpose = VT_SIGN_FILE_PASS,
                                      .message = {message, 40 + name_len}};

    memcpy(message, file->b, 32);
    memcpy(message + 32, expiry, 8);
    memcpy(message + 40, chain, name_len);
    (void)vt_sign_request_complete(&request);
    return request;
}

vt_status vt_file_pass_make(const struct vt_signer *signer, const char *chain,
                            const struct vt_hash *file, int64_t now_ms,
                            struct vt_file_pass *out)
{
    uint8_t bytes[VT_FILE_PASS_BYTES_MAX];
    const size_t head = KEY_OFFSET + signer->pk.len;
    uint32_t len = VT_TX_SIG_MAX;
    uint8_t message[MESSAGE_MAX];
    struct vt_sign_request request;
    vt_status status;

    if (vt_tx_sizes_are_large(signer->scheme->pk_len,
                              signer->scheme->sig_max)) {
        out->text[0] = '\0';
        return VT_E_UNSUPPORTED;
    }
    vt_put_u64(bytes, (uint64_t)now_ms + VT_DAY_MS);
    bytes[8] = (uint8_t)signer->scheme->code;
    bytes[9] = (uint8_t)signer->pk.len;
    memcpy(bytes + KEY_OFFSET, signer->pk.ptr, signer->pk.len);
    request = request_for(bytes, chain, file, message);
    status = vt_signer_sign(signer, &request, bytes + head, &len, NULL);
    vt_hex_encode(bytes, status == VT_OK ? head + len : 0, out->text);
    return status;
}

void vt_file_pass_add_account(struct vt_file_pass *pass,
                              const struct vt_address *account)
{
    char *end = pass->text + strlen(pass->text);

    *end = '.';
    vt_hex_encode(account->b, VT_ADDRESS_LEN, end + 1);
}

int vt_file_pass_take_account(struct vt_file_pass *pass, struct vt_address *out)
{
    char *dot = strchr(pass->text, '.');

    *out = (struct vt_address){{0}};
    if (dot == NULL) {
        return 1;
    }
    *dot = '\0';
    return vt_hex_decode(dot + 1, strlen(dot + 1), out->b, VT_ADDRESS_LEN) == 0;
}

int vt_file_pass_check(struct vt_view text, const struct vt_schemes *schemes,
                       const char *chain, const struct vt_hash *file,
                       int64_t now_ms, struct vt_address *out)
{
    uint8_t bytes[VT_FILE_PASS_BYTES_MAX];
    const size_t len = text.len / 2;
    const struct vt_signature *scheme;
    uint32_t verdict = VT_BAD;
    uint8_t message[MESSAGE_MAX];
    struct vt_sign_request request;
    struct vt_view pk;

    if (len <= KEY_OFFSET || len > sizeof bytes ||
        vt_hex_decode((const char *)text.ptr, text.len, bytes, len) != 0) {
        return 0;
    }
    scheme = vt_schemes_by_code(schemes, bytes[8]);
    pk = vt_view_of(bytes + KEY_OFFSET, bytes[9]);
    if (scheme == NULL || pk.len != scheme->pk_len ||
        pk.len >= len - KEY_OFFSET || vt_get_u64(bytes) < (uint64_t)now_ms) {
        return 0;
    }
    request = request_for(bytes, chain, file, message);
    vt_address_from_key(bytes[8], pk, out);
    return scheme->verify(
               pk, request.digest,
               vt_view_of(pk.ptr + pk.len, len - KEY_OFFSET - pk.len),
               &verdict) == VT_OK &&
           verdict == VT_GOOD;
}
