/* SPDX-License-Identifier: Apache-2.0
 *
 * x509_parse.c - splits a file into DER objects, which OpenSSL then decodes.
 */
#include "identity/x509_parse.h"

#include "base/bytes.h"
#include "base/status.h"

#include <openssl/err.h>
#include <openssl/evp.h>
#include <openssl/pkcs12.h>
#include <openssl/pkcs7.h>
#include <openssl/x509v3.h>

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#define DER_SEQUENCE 0x30
#define DOS_END_OF_FILE 0x1a
#define BEGIN "-----BEGIN"
#define END "-----END"

struct object_type {
    const char *name;
    const char *labels[3]; /* what follows BEGIN or END, without spaces */
    const char *cure;
    int count_max;
    /* Decodes one object onto the stack and advances *der. 0 on failure. */
    int (*decode)(void *stack, const uint8_t **der, long len);
};

struct parser {
    const struct object_type *type;
    const char *path;
    void *stack;
    int count;
    unsigned line; /* 0 in a DER file */
    enum { OUTSIDE, IN_WANTED_BLOCK, IN_OTHER_BLOCK } state;
    struct vt_buf base64;
    struct vt_err *err;
};

static vt_status reject(const struct parser *p, const char *cause)
{
    char line[16] = "";

    if (p->line > 0) {
        (void)snprintf(line, sizeof line, ":%u", p->line);
    }
    return vt_err_set(p->err, VT_E_CORRUPT, "%.110s%s: not a usable %s: %s; %s",
                      p->path, line, p->type->name, cause, p->type->cure);
}

static vt_status no_memory(const struct parser *p)
{
    return vt_err_set(p->err, VT_E_NOMEM, "no memory to read %.160s", p->path);
}

static vt_status too_many(const struct object_type *type, const char *path,
                          struct vt_err *err)
{
    return vt_err_set(
        err, VT_E_LIMIT, "%.160s: more than %d %s%s; remove obsolete ones",
        path, type->count_max, type->name, type->count_max == 1 ? "" : "s");
}

int vt_x509_is_der(struct vt_view bytes)
{
    return bytes.len > 0 && bytes.ptr[0] == DER_SEQUENCE &&
           memmem(bytes.ptr, bytes.len, BEGIN, strlen(BEGIN)) == NULL;
}

int vt_x509_refuse_pkcs12(const char *path, struct vt_view bytes,
                          struct vt_err *err)
{
    PKCS12 *archive = d2i_PKCS12(NULL, &bytes.ptr, (long)bytes.len);

    ERR_clear_error();
    if (archive == NULL) {
        return 0;
    }
    PKCS12_free(archive);
    (void)vt_err_set(err, VT_E_CORRUPT,
                     "%.110s: a PKCS#12 archive; unpack it with `openssl "
                     "pkcs12 -in FILE -out node.pem` and name that file as "
                     "certificate and key",
                     path);
    return 1;
}

static vt_status parse_der(struct parser *p, struct vt_view der)
{
    const uint8_t *at = der.ptr;
    const uint8_t *end = at + der.len;

    do {
        if (p->count++ == p->type->count_max) {
            return too_many(p->type, p->path, p->err);
        }
        if (!p->type->decode(p->stack, &at, end - at)) {
            ERR_clear_error();
            return reject(p, "it is truncated, damaged or of another type");
        }
        /* EVP_DecodeBlock pads with zeros, and editors add a newline. */
        while (at < end && (*at == 0 || isspace(*at))) {
            at++;
        }
    } while (at < end);
    return VT_OK;
}

static vt_status parse_block(struct parser *p)
{
    struct vt_buf der = VT_BUF_INIT(p->base64.len + 1);
    const char *text = vt_buf_text(&p->base64);
    vt_status status;
    int len;

    if (p->base64.failed != VT_OK || vt_buf_grow(&der, der.max) == NULL) {
        return no_memory(p);
    }
    len = EVP_DecodeBlock(der.data, (const uint8_t *)text, (int)p->base64.len);
    status = len > 0 ? parse_der(p, vt_view_of(der.data, (size_t)len))
                     : reject(p, "the PEM block is not valid Base64");
    vt_buf_fini(&der);
    vt_buf_clear(&p->base64);
    return status;
}

static int is_wanted(const struct parser *p, const char *label)
{
    for (size_t i = 0; i < 3 && p->type->labels[i] != NULL; i++) {
        if (strcmp(label, p->type->labels[i]) == 0) {
            return 1;
        }
    }
    return 0;
}

static vt_status parse_line(struct parser *p, const char *line)
{
    if (strncmp(line, BEGIN, strlen(BEGIN)) == 0) {
        if (p->state != OUTSIDE) {
            return reject(p, "the previous PEM block is truncated");
        }
        p->state = is_wanted(p, line + strlen(BEGIN)) ? IN_WANTED_BLOCK
                                                      : IN_OTHER_BLOCK;
    } else if (strncmp(line, END, strlen(END)) == 0) {
        const int wanted = is_wanted(p, line + strlen(END));

        if (p->state != (wanted ? IN_WANTED_BLOCK : IN_OTHER_BLOCK)) {
            return reject(p, "this END line matches no BEGIN line");
        }
        p->state = OUTSIDE;
        return wanted ? parse_block(p) : VT_OK;
    } else if (p->state == IN_WANTED_BLOCK) {
        (void)vt_buf_put(&p->base64, line, strlen(line));
    }
    return VT_OK;
}

/* Lines keep only visible ASCII. That drops indentation, byte order marks and
 * the zero bytes of UTF-16. */
static vt_status parse_pem(struct parser *p, struct vt_view text)
{
    struct vt_buf line = VT_BUF_INIT(text.len + 1);
    vt_status status = VT_OK;

    p->line = 1;
    for (size_t i = 0; i < text.len && status == VT_OK; i++) {
        const uint8_t c = text.ptr[i];

        if (c == '\n' || c == '\r') {
            status = parse_line(p, vt_buf_text(&line));
            status = line.failed == VT_OK ? status : no_memory(p);
            vt_buf_clear(&line);
            p->line += c == '\n';
        } else if (isgraph(c)) {
            (void)vt_buf_put_u8(&line, c);
        } else if (iscntrl(c) && !isspace(c) && c != 0 &&
                   c != DOS_END_OF_FILE) {
            status = reject(p, "it is neither PEM nor DER");
        }
    }
    if (status == VT_OK && line.len > 0) {
        const char *last = vt_buf_text(&line);

        status =
            parse_line(p, strncmp(last, BEGIN, line.len) == 0 ? BEGIN : last);
    }
    vt_buf_fini(&line);
    return status == VT_OK && p->state != OUTSIDE
               ? reject(p, "the file is truncated")
               : status;
}

static vt_status parse(const struct object_type *type, const char *path,
                       struct vt_view bytes, void *stack, struct vt_err *err)
{
    struct parser p = {.type = type,
                       .path = path,
                       .stack = stack,
                       .base64 = VT_BUF_INIT(bytes.len),
                       .err = err};
    vt_status status;

    if (stack == NULL) {
        return no_memory(&p);
    }
    if (bytes.len == 0) {
        return reject(&p, "the file is empty");
    }
    if (vt_x509_is_der(bytes)) {
        return parse_der(&p, bytes);
    }
    status = parse_pem(&p, bytes);
    vt_buf_fini(&p.base64);
    p.line = 0;
    return status == VT_OK && p.count == 0
               ? reject(&p, "the file holds none in PEM or DER form")
               : status;
}

static int decode_bundle(STACK_OF(X509) * certs, const uint8_t **der, long len)
{
    PKCS7 *bundle = d2i_PKCS7(NULL, der, len);
    const int good =
        bundle != NULL && PKCS7_type_is_signed(bundle) &&
        bundle->d.sign != NULL && sk_X509_num(bundle->d.sign->cert) > 0 &&
        X509_add_certs(certs, bundle->d.sign->cert, X509_ADD_FLAG_UP_REF) == 1;

    PKCS7_free(bundle);
    return good;
}

static int decode_cert(void *ctx, const uint8_t **der, long len)
{
    STACK_OF(X509) *certs = ctx;
    X509 *cert = d2i_X509(NULL, der, len);

    if (cert == NULL) {
        ERR_clear_error();
        return decode_bundle(certs, der, len);
    }
    if (sk_X509_push(certs, cert) > 0) {
        return 1;
    }
    X509_free(cert);
    return 0;
}

vt_status vt_x509_parse_certs(const char *path, struct vt_view bytes,
                              STACK_OF(X509) * *out, struct vt_err *err)
{
    static const struct object_type type = {
        "certificate",
        {"CERTIFICATE-----", "X509CERTIFICATE-----", "PKCS7-----"},
        "copy it again from its source",
        VT_PEM_CERTS_MAX,
        decode_cert};
    STACK_OF(X509) *certs = sk_X509_new_null();
    vt_status status = parse(&type, path, bytes, certs, err);

    if (status == VT_OK && sk_X509_num(certs) > VT_PEM_CERTS_MAX) {
        status = too_many(&type, path, err); /* a bundle counted as one */
    } else if (status == VT_E_CORRUPT) {
        (void)vt_x509_refuse_pkcs12(path, bytes, err);
    }
    if (status == VT_OK) {
        *out = certs;
    } else {
        sk_X509_pop_free(certs, X509_free);
    }
    return status;
}

static int decode_crl(void *ctx, const uint8_t **der, long len)
{
    STACK_OF(X509_CRL) *crls = ctx;
    X509_CRL *crl = d2i_X509_CRL(NULL, der, len);

    if (crl != NULL && sk_X509_CRL_push(crls, crl) > 0) {
        return 1;
    }
    X509_CRL_free(crl);
    return 0;
}

vt_status vt_x509_parse_crls(const char *path, struct vt_view bytes,
                             STACK_OF(X509_CRL) * *out, struct vt_err *err)
{
    static const struct object_type type = {
        "CRL",
        {"X509CRL-----", "CRL-----"},
        "install the file that `vtchain ca crl` writes",
        VT_CRLS_MAX,
        decode_crl};
    STACK_OF(X509_CRL) *crls = sk_X509_CRL_new_null();
    const vt_status status = parse(&type, path, bytes, crls, err);

    if (status == VT_OK) {
        *out = crls;
    } else {
        sk_X509_CRL_pop_free(crls, X509_CRL_free);
    }
    return status;
}

static int decode_request(void *ctx, const uint8_t **der, long len)
{
    X509_REQ **request = ctx;

    *request = d2i_X509_REQ(NULL, der, len);
    return *request != NULL;
}

vt_status vt_x509_parse_request(const char *path, struct vt_view bytes,
                                X509_REQ **out, struct vt_err *err)
{
    static const struct object_type type = {
        "certificate request",
        {"CERTIFICATEREQUEST-----", "NEWCERTIFICATEREQUEST-----"},
        "make one with `vtchain ca request` or `openssl req`",
        1,
        decode_request};
    X509_REQ *request = NULL;
    const vt_status status = parse(&type, path, bytes, &request, err);

    if (status == VT_OK) {
        *out = request;
    } else {
        X509_REQ_free(request);
    }
    return status;
}

/* previous is NULL at the start of the chain. */
static int follows(X509 *cert, X509 *previous)
{
    return previous == NULL ? X509_check_ca(cert) == 0
                            : X509_check_issued(cert, previous) == X509_V_OK;
}

void vt_x509_sort_chain(STACK_OF(X509) * certs)
{
    const int count = sk_X509_num(certs);

    for (int place = 0; place < count; place++) {
        X509 *previous = place == 0 ? NULL : sk_X509_value(certs, place - 1);
        int next = place;

        while (next < count && !follows(sk_X509_value(certs, next), previous)) {
            next++;
        }
        if (next < count) {
            X509 *displaced = sk_X509_value(certs, place);

            (void)sk_X509_set(certs, place, sk_X509_value(certs, next));
            (void)sk_X509_set(certs, next, displaced);
        }
    }
}
