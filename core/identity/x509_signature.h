/* SPDX-License-Identifier: Apache-2.0
 *
 * x509_signature.h - signs and verifies certificates, requests and CRLs.
 *
 * An SM2 signature covers a distinguishing identifier that X.509 does not
 * carry. GM/T 0009 sets it to "1234567812345678", whereas OpenSSL 3.0 and
 * releases up to 0.2.0 leave it empty. Both are accepted.
 *
 * All arguments are borrowed. Thread: any.
 */
#ifndef VT_IDENTITY_X509_SIGNATURE_H
#define VT_IDENTITY_X509_SIGNATURE_H

#include <openssl/x509.h>

/* Keys of other types ignore it. */
enum vt_sm2_id { VT_SM2_ID_STANDARD, VT_SM2_ID_EMPTY };

/* These return 1, or 0 with the cause in OpenSSL's error queue. */
int vt_x509_sign_cert(X509 *cert, EVP_PKEY *key, enum vt_sm2_id id);
int vt_x509_sign_crl(X509_CRL *crl, EVP_PKEY *key, enum vt_sm2_id id);
int vt_x509_sign_request(X509_REQ *request, EVP_PKEY *key);

/* These return 1 if the signature is valid, for a key of any type. */
int vt_x509_verify_crl(X509_CRL *crl, X509 *issuer);
int vt_x509_verify_request(X509_REQ *request);

/* These return 1 if the issuer signed it with SM2 and this identifier. */
int vt_sm2_verify_cert(X509 *cert, X509 *issuer, enum vt_sm2_id id);
int vt_sm2_verify_crl(X509_CRL *crl, X509 *issuer, enum vt_sm2_id id);

/* A verification callback, or the first step of one. It returns is_valid, or 1
 * if OpenSSL refused an SM2 signature only because of its identifier. */
int vt_sm2_verify_callback(int is_valid, X509_STORE_CTX *ctx);

#endif
