/* SPDX-License-Identifier: Apache-2.0
 *
 * authority.c - the folder of an authority: roots and issuers, one generation
 * after the other. A key is written before its certificate, and a generation
 * counts once its certificate is there.
 */
#include "identity/authority.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/status.h"
#include "identity/authority_int.h"
#include "identity/cert_hosts.h"
#include "identity/pem_file.h"
#include "identity/register.h"

#include <openssl/err.h>

#include <errno.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define SKEW_MS INT64_C(3600000) /* clocks that are behind accept it, too */

void vt_authority_path(const struct vt_authority *a, char out[4096],
                       const char *fmt, ...)
{
    int len = snprintf(out, 4096, "%s/", a->dir);
    va_list args;

    va_start(args, fmt);
    (void)vsnprintf(out + len, 4096 - (size_t)len, fmt, args);
    va_end(args);
}

static int exists(const struct vt_authority *a, const char *kind, uint32_t n)
{
    char path[4096];

    vt_authority_path(a, path, "%s/%u.crt", kind, n);
    return access(path, F_OK) == 0;
}

/* The newest generation, 0 when there is none. */
static uint32_t newest(const struct vt_authority *a, const char *kind)
{
    uint32_t n = 0;

    while (n < VT_GENERATIONS_MAX && exists(a, kind, n + 1)) {
        n++;
    }
    return n;
}

static vt_status make_dirs(const struct vt_authority *a, struct vt_err *err)
{
    static const char *const names[] = {"",      "roots",    "issuers",
                                        "certs", "requests", "tokens"};

    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        char path[4096];

        vt_authority_path(a, path, "%s", names[i]);
        if (mkdir(path, 0700) != 0 && errno != EEXIST) {
            return vt_err_set(err, VT_E_IO, "%.160s: %s", path,
                              strerror(errno));
        }
    }
    return VT_OK;
}

/* ---- what the folder hands out ------------------------------------------- */

static vt_status put_file(const struct vt_authority *a, struct vt_buf *text,
                          const char *kind, uint32_t n, const char *ending,
                          struct vt_err *err)
{
    char path[4096];

    vt_authority_path(a, path, "%s/%u%s", kind, n, ending);
    return vt_pem_read_text(path, text, err);
}

/* trust.crt has all roots, the newest first. chain.crt leads from a node's
 * certificate to any of them: the issuer, and each root as signed by the one
 * before. Who was away for several rotations finds the root it knows. */
static vt_status write_bundles(const struct vt_authority *a, struct vt_err *err)
{
    struct vt_buf trust = VT_BUF_INIT(VT_CHAIN_PEM_MAX);
    struct vt_buf chain = VT_BUF_INIT(VT_CHAIN_PEM_MAX);
    char path[4096];
    vt_status status = put_file(a, &chain, "issuers", a->issuer, ".crt", err);

    for (uint32_t n = a->root; n > 0 && status == VT_OK; n--) {
        status = put_file(a, &trust, "roots", n, ".crt", err);
        if (status == VT_OK && n > 1) {
            status = put_file(a, &chain, "roots", n, ".cross.crt", err);
        }
    }
    if (status == VT_OK) {
        vt_authority_path(a, path, "trust.crt");
        status = vt_pem_write_text(path, vt_buf_view(&trust), err);
    }
    if (status == VT_OK) {
        vt_authority_path(a, path, "chain.crt");
        status = vt_pem_write_text(path, vt_buf_view(&chain), err);
    }
    vt_buf_fini(&trust);
    vt_buf_fini(&chain);
    return status;
}

/* ---- a generation -------------------------------------------------------- */

struct generation {
    const char *kind; /* folder */
    uint32_t number;
    X509 *signer; /* NULL: itself */
    EVP_PKEY *signer_key;
    int64_t valid_ms;
};

static vt_status make_generation(struct vt_authority *a,
                                 const struct vt_authority_args *args,
                                 const struct generation *g, X509 **out_cert,
                                 EVP_PKEY **out_key, struct vt_err *err)
{
    const int is_root = strcmp(g->kind, "roots") == 0;
    const struct vt_validity validity = {a->now_ms - SKEW_MS,
                                         a->now_ms + g->valid_ms};
    char name[VT_NODE_NAME_MAX + 1];
    char path[4096];
    struct vt_subject subject = {name, args->organisation, 0};
    struct vt_cert_order order = {.kind =
                                      is_root ? VT_CERT_ROOT : VT_CERT_ISSUER,
                                  .subject = &subject,
                                  .validity = &validity,
                                  .issuer = g->signer,
                                  .issuer_key = g->signer_key,
                                  .sm2_id = vt_authority_sm2_id(a, g->signer)};
    vt_status status = vt_cert_key_new(args->key_type, &order.key, err);

    (void)snprintf(name, sizeof name, "%.40s-%s-%u", args->name,
                   is_root ? "root" : "issuer", g->number);
    if (status == VT_OK) {
        status = vt_cert_make(&order, out_cert, err);
    }
    *out_key = order.key;
    if (status == VT_OK) {
        vt_authority_path(a, path, "%s/%u.key", g->kind, g->number);
        status = vt_pem_write_key(path, order.key, args->password, err);
    }
    return status;
}

static vt_status keep_generation(const struct vt_authority *a,
                                 const struct generation *g, X509 *cert,
                                 struct vt_err *err)
{
    char path[4096];
    vt_status status = vt_authority_record(a, cert, err);

    vt_authority_path(a, path, "%s/%u.crt", g->kind, g->number);
    return status == VT_OK ? vt_pem_write_certs(path, &cert, 1, err) : status;
}

/* The new root once more, signed by the one before it. */
static vt_status cross_sign(const struct vt_authority *a, X509 *cert,
                            EVP_PKEY *key, X509 *old, EVP_PKEY *old_key,
                            struct vt_err *err)
{
    struct vt_cert_info info;
    struct vt_cert_info before;
    struct vt_subject subject = {info.subject, info.organisation, 0};
    struct vt_validity validity;
    const struct vt_cert_order order = {.kind = VT_CERT_ROOT,
                                        .subject = &subject,
                                        .validity = &validity,
                                        .key = key,
                                        .issuer = old,
                                        .issuer_key = old_key,
                                        .sm2_id = vt_authority_sm2_id(a, old)};
    char path[4096];
    X509 *cross = NULL;
    vt_status status;

    vt_cert_info_of(cert, &info);
    vt_cert_info_of(old, &before);
    validity.not_before_ms = info.not_before_ms;
    validity.not_after_ms = before.not_after_ms < info.not_after_ms
                                ? before.not_after_ms
                                : info.not_after_ms;
    if (validity.not_before_ms >= validity.not_after_ms) {
        /* The old root has expired, but chain.crt needs every link. */
        validity.not_before_ms = before.not_before_ms;
    }
    status = vt_cert_make(&order, &cross, err);
    if (status == VT_OK) {
        vt_authority_path(a, path, "roots/%u.cross.crt", a->root + 1);
        status = vt_pem_write_certs(path, &cross, 1, err);
    }
    X509_free(cross);
    return status;
}

static vt_status read_pair(const struct vt_authority *a, const char *kind,
                           uint32_t n, struct vt_view password, X509 **cert,
                           EVP_PKEY **key, struct vt_err *err)
{
    char path[4096];
    vt_status status;

    vt_authority_path(a, path, "%s/%u.crt", kind, n);
    status = vt_pem_read_cert(path, cert, err);
    if (status == VT_OK) {
        vt_authority_path(a, path, "%s/%u.key", kind, n);
        status = vt_pem_read_key(path, password, key, err);
    }
    return status;
}

/* A root after the one that is there, if any. */
static vt_status add_root(struct vt_authority *a,
                          const struct vt_authority_args *args,
                          struct vt_err *err)
{
    const struct generation g = {.kind = "roots",
                                 .number = a->root + 1,
                                 .valid_ms = args->root_valid_ms};
    X509 *cert = NULL;
    X509 *old = NULL;
    EVP_PKEY *key = NULL;
    EVP_PKEY *old_key = NULL;
    vt_status status = make_generation(a, args, &g, &cert, &key, err);

    if (status == VT_OK && a->root > 0) {
        status =
            read_pair(a, "roots", a->root, args->password, &old, &old_key, err);
        if (status == VT_OK) {
            status = cross_sign(a, cert, key, old, old_key, err);
        }
    }
    if (status == VT_OK) {
        status = keep_generation(a, &g, cert, err);
    }
    a->root += status == VT_OK;
    X509_free(cert);
    X509_free(old);
    EVP_PKEY_free(key);
    EVP_PKEY_free(old_key);
    return status;
}

static vt_status add_issuer(struct vt_authority *a,
                            const struct vt_authority_args *args,
                            struct vt_err *err)
{
    struct generation g = {.kind = "issuers",
                           .number = a->issuer + 1,
                           .valid_ms = args->issuer_valid_ms};
    X509 *cert = NULL;
    EVP_PKEY *key = NULL;
    vt_status status = read_pair(a, "roots", a->root, args->password, &g.signer,
                                 &g.signer_key, err);

    if (status == VT_OK) {
        status = make_generation(a, args, &g, &cert, &key, err);
    }
    if (status == VT_OK) {
        status = keep_generation(a, &g, cert, err);
    }
    X509_free(g.signer);
    EVP_PKEY_free(g.signer_key);
    if (status != VT_OK) {
        X509_free(cert);
        EVP_PKEY_free(key);
        return status;
    }
    a->issuer++;
    X509_free(a->issuer_cert);
    EVP_PKEY_free(a->issuer_key);
    a->issuer_cert = cert;
    a->issuer_key = key;
    return write_bundles(a, err);
}

/* ---- life ---------------------------------------------------------------- */

static vt_status new_handle(const char *dir, int64_t now_ms,
                            struct vt_authority **out, struct vt_err *err)
{
    struct vt_authority *a = vt_alloc(sizeof *a);

    if (a == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for an authority");
    }
    if (strlen(dir) >= sizeof a->dir) {
        vt_free(a);
        return vt_err_set(err, VT_E_LIMIT, "%.80s...: the path is too long",
                          dir);
    }
    (void)snprintf(a->dir, sizeof a->dir, "%s", dir);
    a->now_ms = now_ms;
    a->root = newest(a, "roots");
    a->issuer = newest(a, "issuers");
    *out = a;
    return VT_OK;
}

vt_status vt_authority_make(const struct vt_authority_args *args,
                            struct vt_err *err)
{
    struct vt_authority *a;
    vt_status status = new_handle(args->dir, args->now_ms, &a, err);

    if (status != VT_OK) {
        return status;
    }
    a->password = args->password;
    if (a->issuer > 0) {
        status = vt_err_set(err, VT_E_STATE,
                            "%.200s already holds a CA: choose another folder, "
                            "or use `vtchain ca rotate`",
                            args->dir);
    }
    if (status == VT_OK) {
        status = make_dirs(a, err);
    }
    if (status == VT_OK && a->root == 0) {
        status = add_root(a, args, err);
    }
    if (status == VT_OK) {
        status = add_issuer(a, args, err);
    }
    if (status == VT_OK) {
        status = vt_authority_write_lists(a, args->issuer_valid_ms, err);
    }
    vt_authority_free(a);
    return status;
}

vt_status vt_authority_open(const char *dir, int64_t now_ms,
                            struct vt_authority **out, struct vt_err *err)
{
    struct vt_authority *a;
    char path[4096];
    vt_status status = new_handle(dir, now_ms, &a, err);

    if (status != VT_OK) {
        return status;
    }
    if (a->issuer == 0) {
        status = vt_err_set(err, VT_E_NOTFOUND,
                            "%.200s holds no CA: `vtchain ca init` creates one",
                            dir);
    } else {
        vt_authority_path(a, path, "issuers/%u.crt", a->issuer);
        status = vt_pem_read_cert(path, &a->issuer_cert, err);
    }
    if (status != VT_OK) {
        vt_authority_free(a);
        return status;
    }
    *out = a;
    return VT_OK;
}

vt_status vt_authority_unlock(struct vt_authority *a, struct vt_view password,
                              struct vt_err *err)
{
    char path[4096];

    vt_authority_path(a, path, "issuers/%u.key", a->issuer);
    a->password = password;
    EVP_PKEY_free(a->issuer_key);
    a->issuer_key = NULL;
    return vt_pem_read_key(path, password, &a->issuer_key, err);
}

vt_status vt_authority_try_root(struct vt_authority *a, struct vt_view password,
                                struct vt_err *err)
{
    char path[4096];
    EVP_PKEY *key = NULL;
    vt_status status;

    vt_authority_path(a, path, "roots/%u.key", a->root > 0 ? a->root : 1);
    status = vt_pem_read_key(path, password, &key, err);
    EVP_PKEY_free(key);
    return status == VT_E_IO ? vt_err_wrap(err, "restore the root's key first")
                             : status;
}

vt_status vt_authority_needs_key(const struct vt_authority *a,
                                 struct vt_err *err)
{
    return a->issuer_key != NULL
               ? VT_OK
               : vt_err_set(err, VT_E_STATE, "the issuer's key is locked");
}

vt_status vt_authority_rotate(struct vt_authority *a, int is_root,
                              const struct vt_authority_args *args,
                              struct vt_err *err)
{
    int64_t until_ms = INT64_MAX;
    vt_status status =
        is_root ? VT_OK : vt_authority_check_root(a, &until_ms, err);

    a->password = args->password;
    if (status == VT_OK && a->issuer >= VT_GENERATIONS_MAX) {
        return vt_err_set(err, VT_E_LIMIT,
                          "more than %u rotations: create a new CA",
                          VT_GENERATIONS_MAX);
    }
    if (status == VT_OK && is_root) {
        status = add_root(a, args, err);
    }
    if (status == VT_OK) {
        status = add_issuer(a, args, err);
    }
    return status;
}

void vt_authority_free(struct vt_authority *a)
{
    if (a != NULL) {
        X509_free(a->issuer_cert);
        EVP_PKEY_free(a->issuer_key);
        vt_free(a);
    }
}

/* Go programs such as Prometheus reject the extension that holds the roles, so
 * HTTPS gets a certificate without it, for the same key, hosts and period. */
static vt_status write_api_certificate(struct vt_authority *a, const char *dir,
                                       X509 *cert, struct vt_err *err)
{
    struct vt_buf hosts = VT_BUF_INIT(VT_CERT_HOSTS_TEXT);
    struct vt_buf chain = VT_BUF_INIT(VT_CHAIN_PEM_MAX);
    const char *given_hosts = a->hosts;
    struct vt_cert_info node;
    struct vt_cert_info issued;
    char name[sizeof node.subject];
    const struct vt_subject subject = {name, node.organisation, 0};
    char path[4096];
    vt_status status = VT_OK;

    vt_cert_info_of(cert, &node);
    vt_cert_hosts_of(cert, &hosts);
    /* Every certificate has the name of its node as the first host. */
    if (node.roles != 0 && hosts.len > strlen(node.subject) + 1) {
        (void)snprintf(name, sizeof name, "%.59s-api", node.subject);
        a->hosts = vt_buf_text(&hosts);
        if (vt_host_type_of(node.subject) == VT_HOST_INVALID) {
            a->hosts += strlen(node.subject);
        }
        status = vt_authority_issue(a, X509_get0_pubkey(cert), &subject,
                                    node.not_after_ms - a->now_ms, &chain,
                                    &issued, err);
        a->hosts = given_hosts;
    }
    if (status == VT_OK && chain.len > 0) {
        (void)snprintf(path, sizeof path, "%.4000s/api.crt", dir);
        status = vt_pem_write_text(path, vt_buf_view(&chain), err);
    }
    vt_buf_fini(&hosts);
    vt_buf_fini(&chain);
    return status;
}

vt_status vt_authority_hand_out(struct vt_authority *a, const char *dir,
                                struct vt_view chain, struct vt_err *err)
{
    static const char *const names[] = {"ca.crt", "crl.pem"};
    char path[4096];
    X509 *cert = NULL;
    vt_status status;

    if (mkdir(dir, 0700) != 0 && errno != EEXIST) {
        return vt_err_set(err, VT_E_IO, "%.160s: %s", dir, strerror(errno));
    }
    (void)snprintf(path, sizeof path, "%.4000s/node.csr", dir);
    (void)unlink(path); /* has served */
    (void)snprintf(path, sizeof path, "%.4000s/node.crt", dir);
    status = vt_pem_write_text(path, chain, err);
    if (status == VT_OK) {
        status = vt_pem_read_cert(path, &cert, err);
    }
    if (status == VT_OK) {
        status = write_api_certificate(a, dir, cert, err);
    }
    X509_free(cert);
    for (size_t i = 0; i < 2 && status == VT_OK; i++) {
        struct vt_buf text = VT_BUF_INIT(VT_PEM_MAX);

        (void)snprintf(path, sizeof path, "%.4000s/%s", dir, names[i]);
        status = vt_authority_public(a, names[i], &text, err);
        if (status == VT_OK) {
            status = vt_pem_write_text(path, vt_buf_view(&text), err);
        }
        vt_buf_fini(&text);
    }
    return status;
}

vt_status vt_authority_public(const struct vt_authority *a, const char *name,
                              struct vt_buf *out, struct vt_err *err)
{
    char path[4096];

    vt_authority_path(a, path, "%s",
                      strcmp(name, "ca.crt") == 0 ? "trust.crt" : "crl.pem");
    return vt_pem_read_text(path, out, err);
}
