/* SPDX-License-Identifier: Apache-2.0
 *
 * pem_export.c - see pem_export.h.
 */
#include "identity/pem_export.h"

#include "base/status.h"
#include "identity/pem_file.h"

static vt_status check_room(vt_status status, const char *path,
                            const struct vt_buf *out, struct vt_err *err)
{
    return status == VT_OK
               ? VT_OK
               : vt_err_set(err, status,
                            "%.160s: cannot convert it to PEM of at most %zu "
                            "bytes",
                            path, out->max);
}

vt_status vt_pem_export_chain(const char *path, struct vt_buf *out,
                              struct vt_err *err)
{
    STACK_OF(X509) *certs = NULL;
    vt_status status = vt_pem_read_chain(path, &certs, err);

    for (int i = 0; status == VT_OK && i < sk_X509_num(certs); i++) {
        status = check_room(vt_pem_put_cert(out, sk_X509_value(certs, i)), path,
                            out, err);
    }
    sk_X509_pop_free(certs, X509_free);
    return status;
}

vt_status vt_pem_export_key(const char *path, struct vt_view password,
                            struct vt_buf *out, struct vt_err *err)
{
    EVP_PKEY *key = NULL;
    vt_status status = vt_pem_read_shared_key(path, password, &key, err);

    if (status == VT_OK) {
        status = check_room(vt_pem_put_key(out, key), path, out, err);
    }
    EVP_PKEY_free(key);
    return status;
}

static int is_ascii(struct vt_view bytes)
{
    for (size_t i = 0; i < bytes.len; i++) {
        if (bytes.ptr[i] == 0 || bytes.ptr[i] >= 0x80) {
            return 0;
        }
    }
    return 1;
}

vt_status vt_pem_export_request(const char *path, struct vt_buf *out,
                                struct vt_err *err)
{
    struct vt_buf bytes = VT_BUF_INIT(VT_PEM_MAX);
    X509_REQ *request = NULL;
    vt_status status = vt_pem_read_text(path, &bytes, err);

    if (status == VT_OK) {
        status =
            vt_x509_parse_request(path, vt_buf_view(&bytes), &request, err);
    }
    if (status == VT_OK) {
        status = is_ascii(vt_buf_view(&bytes))
                     ? vt_buf_put(out, bytes.data, bytes.len)
                     : vt_pem_put_request(out, request);
        status = check_room(status, path, out, err);
    }
    X509_REQ_free(request);
    vt_buf_fini(&bytes);
    return status;
}
