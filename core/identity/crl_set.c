/* SPDX-License-Identifier: Apache-2.0
 *
 * crl_set.c - see crl_set.h.
 */
#include "identity/crl_set.h"

#include "base/status.h"
#include "identity/cert_make.h"
#include "identity/pem_file.h"

#include <openssl/x509v3.h>

#include <errno.h>
#include <string.h>
#include <unistd.h>

/* Every CRL may have filled a DER file, and PEM is less than twice as long. */
#define SAVED_MAX ((size_t)VT_CRLS_MAX * 2 * VT_PEM_MAX)

static int entry_count(X509_CRL *crl)
{
    return sk_X509_REVOKED_num(X509_CRL_get_REVOKED(crl));
}

/* A hold is the one kind of revocation that a later CRL may lift. */
static int is_permanent(const X509_REVOKED *entry)
{
    ASN1_ENUMERATED *reason =
        X509_REVOKED_get_ext_d2i(entry, NID_crl_reason, NULL, NULL);
    const long code = ASN1_ENUMERATED_get(reason);

    ASN1_ENUMERATED_free(reason);
    return code != CRL_REASON_CERTIFICATE_HOLD &&
           code != CRL_REASON_REMOVE_FROM_CRL;
}

int vt_crl_includes(X509_CRL *crl, X509_CRL *other)
{
    for (int i = 0; i < entry_count(other); i++) {
        const X509_REVOKED *entry =
            sk_X509_REVOKED_value(X509_CRL_get_REVOKED(other), i);

        if (is_permanent(entry) &&
            X509_CRL_get0_by_serial(
                crl, NULL, X509_REVOKED_get0_serialNumber(entry)) != 1) {
            return 0;
        }
    }
    return 1;
}

static AUTHORITY_KEYID *signer_id(const X509_CRL *crl)
{
    return X509_CRL_get_ext_d2i(crl, NID_authority_key_identifier, NULL, NULL);
}

/* Two CAs may share a name; key identifiers tell them apart where present. */
static int is_from(const X509_CRL *crl, const X509_NAME *name,
                   const ASN1_OCTET_STRING *key_id)
{
    AUTHORITY_KEYID *id;
    int matches;

    if (X509_NAME_cmp(X509_CRL_get_issuer(crl), name) != 0) {
        return 0;
    }
    id = signer_id(crl);
    matches = id == NULL || id->keyid == NULL || key_id == NULL ||
              ASN1_OCTET_STRING_cmp(id->keyid, key_id) == 0;
    AUTHORITY_KEYID_free(id);
    return matches;
}

static int has_same_signer(const X509_CRL *a, const X509_CRL *b)
{
    AUTHORITY_KEYID *id = signer_id(b);
    const int matches =
        is_from(a, X509_CRL_get_issuer(b), id == NULL ? NULL : id->keyid);

    AUTHORITY_KEYID_free(id);
    return matches;
}

vt_status vt_crl_set_read(struct vt_crl_set *set, const char *path,
                          struct vt_err *err)
{
    const vt_status status = vt_pem_read_crls(path, &set->crls, err);

    set->installed_count = status == VT_OK ? sk_X509_CRL_num(set->crls) : 0;
    return status;
}

void vt_crl_set_fini(struct vt_crl_set *set)
{
    sk_X509_CRL_pop_free(set->crls, X509_CRL_free);
    memset(set, 0, sizeof *set);
}

static vt_status retain(struct vt_crl_set *set, X509_CRL *earlier,
                        struct vt_err *err)
{
    int is_replaced = 0;

    for (int i = 0; i < sk_X509_CRL_num(set->crls); i++) {
        X509_CRL *crl = sk_X509_CRL_value(set->crls, i);

        if (has_same_signer(crl, earlier)) {
            if (vt_crl_includes(crl, earlier)) {
                return VT_OK;
            }
            is_replaced |= i < set->installed_count;
        }
    }
    if (sk_X509_CRL_num(set->crls) == VT_CRLS_MAX) {
        return vt_err_set(err, VT_E_LIMIT,
                          "more than %d installed and earlier CRLs: stop the "
                          "node and delete known-crls.pem in its data folder",
                          VT_CRLS_MAX);
    }
    if (set->crls == NULL) {
        set->crls = sk_X509_CRL_new_null();
    }
    if (set->crls == NULL || sk_X509_CRL_push(set->crls, earlier) <= 0) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for a CRL");
    }
    (void)X509_CRL_up_ref(earlier);
    if (is_replaced) {
        vt_cert_label(X509_CRL_get_issuer(earlier), set->outdated);
    }
    return VT_OK;
}

vt_status vt_crl_set_retain(struct vt_crl_set *set,
                            const struct vt_crl_set *earlier,
                            struct vt_err *err)
{
    vt_status status = VT_OK;

    for (int i = 0; i < sk_X509_CRL_num(earlier->crls) && status == VT_OK;
         i++) {
        X509_CRL *crl = sk_X509_CRL_value(earlier->crls, i);

        if (entry_count(crl) > 0) {
            status = retain(set, crl, err);
        }
    }
    return status;
}

vt_status vt_crl_set_restore(struct vt_crl_set *set, const char *path,
                             struct vt_err *err)
{
    struct vt_buf text = VT_BUF_INIT(SAVED_MAX);
    struct vt_crl_set saved = {0};
    vt_status status;

    /* Users who check a node's INI often cannot enter its data folder. */
    if (access(path, F_OK) != 0 && errno != EIO) {
        return VT_OK;
    }
    status = vt_pem_read_text(path, &text, err);
    if (status == VT_OK) {
        status = vt_x509_parse_crls(path, vt_buf_view(&text), &saved.crls, err);
    }
    if (status == VT_OK) {
        status = vt_crl_set_retain(set, &saved, err);
    }
    vt_crl_set_fini(&saved);
    vt_buf_fini(&text);
    return status;
}

vt_status vt_crl_set_save(const struct vt_crl_set *set, const char *path,
                          struct vt_err *err)
{
    struct vt_buf text = VT_BUF_INIT(SAVED_MAX);
    vt_status status = VT_OK;

    for (int i = 0; i < sk_X509_CRL_num(set->crls) && status == VT_OK; i++) {
        X509_CRL *crl = sk_X509_CRL_value(set->crls, i);

        if (entry_count(crl) > 0) {
            status = vt_pem_put_crl(&text, crl, err);
        }
    }
    if (status == VT_OK && text.len > 0) {
        status = vt_pem_write_text(path, vt_buf_view(&text), err);
    }
    vt_buf_fini(&text);
    return status;
}

int vt_crl_set_revokes(const struct vt_crl_set *set, X509 *cert, X509 *issuer)
{
    for (int i = 0; i < sk_X509_CRL_num(set->crls); i++) {
        X509_CRL *crl = sk_X509_CRL_value(set->crls, i);
        X509_REVOKED *entry = NULL;

        if (X509_CRL_get0_by_cert(crl, &entry, cert) == 1 &&
            (i < set->installed_count || is_permanent(entry)) &&
            vt_x509_verify_crl(crl, issuer)) {
            return 1;
        }
    }
    return 0;
}

X509_CRL *vt_crl_set_find(const struct vt_crl_set *set, X509 *ca)
{
    X509_CRL *latest = NULL;

    for (int i = 0; i < set->installed_count; i++) {
        X509_CRL *crl = sk_X509_CRL_value(set->crls, i);

        if (is_from(crl, X509_get_subject_name(ca),
                    X509_get0_subject_key_id(ca)) &&
            (latest == NULL ||
             ASN1_TIME_compare(X509_CRL_get0_lastUpdate(crl),
                               X509_CRL_get0_lastUpdate(latest)) > 0)) {
            latest = crl;
        }
    }
    return latest;
}

int64_t vt_crl_set_expiry(const struct vt_crl_set *set)
{
    int64_t first_ms = 0;

    for (int i = 0; i < set->installed_count; i++) {
        const int64_t end_ms = vt_cert_time_ms(
            X509_CRL_get0_nextUpdate(sk_X509_CRL_value(set->crls, i)));

        if (end_ms != 0 && (first_ms == 0 || end_ms < first_ms)) {
            first_ms = end_ms;
        }
    }
    return first_ms;
}
