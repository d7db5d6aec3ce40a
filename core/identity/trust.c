/* SPDX-License-Identifier: Apache-2.0
 *
 * trust.c - see trust.h. OpenSSL builds and checks the chain; dates and what
 * the main chain revoked are ours.
 */
#include "identity/trust.h"

#include "base/alloc.h"
#include "base/status.h"
#include "identity/cert_make.h"
#include "identity/trust_int.h"

#include <openssl/err.h>
#include <openssl/x509_vfy.h>

#include <stdatomic.h>
#include <stdio.h>
#include <string.h>

struct vt_trust *vt_trust_new(void)
{
    return vt_alloc(sizeof(struct vt_trust));
}

void vt_trust_free(struct vt_trust *trust)
{
    if (trust != NULL) {
        vt_trust_files_fini(&trust->files);
        vt_free(trust->revoked);
        vt_free(trust);
    }
}

X509_STORE *vt_trust_store(const struct vt_trust *trust)
{
    return trust->files.store;
}

/* ---- what the main chain says -------------------------------------------- */

static int has_revoked(const struct vt_trust *trust, const struct vt_hash *id)
{
    for (size_t i = 0; i < trust->revoked_count; i++) {
        if (vt_hash_eq(&trust->revoked[i], id)) {
            return 1;
        }
    }
    return 0;
}

static int is_revoked(const struct vt_trust *trust, X509 *cert)
{
    struct vt_hash id;

    if (trust->revoked_count == 0) {
        return 0;
    }
    vt_cert_id(cert, &id);
    return has_revoked(trust, &id);
}

vt_status vt_trust_revoke(struct vt_trust *trust, const struct vt_hash *id)
{
    if (has_revoked(trust, id)) {
        return VT_OK; /* a reopened chain reports its revocations again */
    }
    if (trust->revoked_count == VT_TRUST_REVOKED_MAX) {
        return VT_E_LIMIT;
    }
    if (trust->revoked_count == trust->revoked_room) {
        const size_t room =
            trust->revoked_room == 0 ? 16 : 2 * trust->revoked_room;
        struct vt_hash *more = vt_realloc(trust->revoked, room * sizeof *more);

        if (more == NULL) {
            return VT_E_NOMEM;
        }
        trust->revoked = more;
        trust->revoked_room = room;
    }
    trust->revoked[trust->revoked_count++] = *id;
    return VT_OK;
}

void vt_trust_set_block_time(struct vt_trust *trust, int64_t block_ms)
{
    int64_t last_ms = atomic_load(&trust->block_ms);

    while (block_ms > last_ms && !atomic_compare_exchange_weak(
                                     &trust->block_ms, &last_ms, block_ms)) {
    }
}

/* ---- judging ------------------------------------------------------------- */

/* OpenSSL consults one CRL per issuer and passes over delta CRLs. An entry in
 * any of ours counts. */
static int is_on_a_crl(const struct vt_trust *trust, X509_STORE_CTX *ctx)
{
    STACK_OF(X509) *path = X509_STORE_CTX_get0_chain(ctx);
    X509 *cert = X509_STORE_CTX_get_current_cert(ctx);
    const int above = X509_STORE_CTX_get_error_depth(ctx) + 1;

    return vt_crl_set_revokes(
        &trust->files.crls, cert,
        above < sk_X509_num(path) ? sk_X509_value(path, above) : cert);
}

/* OpenSSL's code for what is wrong with a date, X509_V_OK for nothing. */
static int date_error(const struct vt_trust *trust, X509 *cert, int64_t now_ms)
{
    const int64_t last_ms = atomic_load(&trust->block_ms);
    const int64_t block_ms = last_ms == 0 ? now_ms : last_ms;
    const int64_t early_ms = block_ms < now_ms ? block_ms : now_ms;
    const int64_t late_ms = block_ms < now_ms ? now_ms : block_ms;

    if (vt_cert_time_ms(X509_get0_notAfter(cert)) < early_ms) {
        return X509_V_ERR_CERT_HAS_EXPIRED;
    }
    return vt_cert_time_ms(X509_get0_notBefore(cert)) > late_ms
               ? X509_V_ERR_CERT_NOT_YET_VALID
               : X509_V_OK;
}

int vt_trust_step(const struct vt_trust *trust, int good, X509_STORE_CTX *ctx,
                  int64_t now_ms, char *why, size_t len)
{
    X509 *cert = X509_STORE_CTX_get_current_cert(ctx);
    int error = X509_STORE_CTX_get_error(ctx);

    good = vt_sm2_verify_callback(good, ctx);
    if (!good && error == X509_V_ERR_UNABLE_TO_GET_CRL) {
        /* a list is a list of the revoked, not a licence for the others */
        X509_STORE_CTX_set_error(ctx, X509_V_OK);
        return 1;
    }
    if (good && cert != NULL) {
        error = date_error(trust, cert, now_ms);
        if (error == X509_V_OK &&
            (is_revoked(trust, cert) || is_on_a_crl(trust, ctx))) {
            error = X509_V_ERR_CERT_REVOKED;
        }
        if (error == X509_V_OK) {
            return 1;
        }
        X509_STORE_CTX_set_error(ctx, error);
    }
    vt_cert_explain(cert, error, now_ms, why, len);
    return 0;
}

struct again {
    const struct vt_trust *trust;
    char why[200];
};

static int on_again(int good, X509_STORE_CTX *ctx)
{
    struct again *again = X509_STORE_CTX_get_app_data(ctx);
    X509 *cert = X509_STORE_CTX_get_current_cert(ctx);

    good = vt_sm2_verify_callback(good, ctx);
    if (good && cert != NULL &&
        (is_revoked(again->trust, cert) || is_on_a_crl(again->trust, ctx))) {
        X509_STORE_CTX_set_error(ctx, X509_V_ERR_CERT_REVOKED);
        good = 0;
    }
    if (!good &&
        X509_STORE_CTX_get_error(ctx) == X509_V_ERR_UNABLE_TO_GET_CRL) {
        X509_STORE_CTX_set_error(ctx, X509_V_OK);
        good = 1;
    }
    if (!good) {
        vt_cert_explain(cert, X509_STORE_CTX_get_error(ctx), 0, again->why,
                        sizeof again->why);
    }
    return good;
}

vt_status vt_trust_again(const struct vt_trust *trust, X509 *cert,
                         STACK_OF(X509) * others, struct vt_err *err)
{
    struct again again = {.trust = trust, .why = "out of memory"};
    X509_STORE_CTX *ctx = X509_STORE_CTX_new();
    int good =
        ctx != NULL &&
        X509_STORE_CTX_init(ctx, trust->files.store, cert, others) == 1 &&
        X509_STORE_CTX_set_app_data(ctx, &again) == 1;

    if (good) {
        X509_STORE_CTX_set_verify_cb(ctx, on_again);
        good = X509_verify_cert(ctx) == 1;
    }
    X509_STORE_CTX_free(ctx);
    ERR_clear_error();
    return good ? VT_OK : vt_err_set(err, VT_E_DENIED, "%s", again.why);
}
