/* SPDX-License-Identifier: Apache-2.0
 *
 * requests.c - requests for certificates: made by who needs one, queued by the
 * registration authority until somebody decides, or let through by a token.
 *
 * A request's files are requests/ID.csr while it waits, then ID.crt or ID.no.
 */
#include "identity/authority_int.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/hash.h"
#include "base/status.h"
#include "identity/cert_roles.h"
#include "identity/pem_file.h"
#include "identity/pkcs11.h"
#include "identity/register.h"

#include <openssl/err.h>

#include <dirent.h>
#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define ID_DIGITS 16u
#define TOKEN_BYTES 16u
#define SECURITY_BITS_MIN 112 /* what TLS between nodes demands */

/* ---- made by who needs one ----------------------------------------------- */

static int fill_request(X509_REQ *request, EVP_PKEY *key,
                        const struct vt_subject *subject)
{
    return request != NULL && X509_REQ_set_version(request, 0) == 1 &&
           vt_cert_set_name(X509_REQ_get_subject_name(request), subject) &&
           X509_REQ_set_pubkey(request, key) == 1 &&
           vt_request_roles_add(request, subject->roles) &&
           vt_x509_sign_request(request, key);
}

/* That of the token, or a new one. */
static vt_status have_key(const char *type, const char *path,
                          struct vt_view password, EVP_PKEY **out,
                          struct vt_err *err)
{
    return vt_pkcs11_is_uri(path) ? vt_pkcs11_key(path, password, out, err)
                                  : vt_cert_key_new(type, out, err);
}

vt_status vt_request_make(const struct vt_subject *subject,
                          const char *key_type, struct vt_view password,
                          const char *key_path, struct vt_buf *out,
                          struct vt_err *err)
{
    X509_REQ *request = NULL;
    EVP_PKEY *key = NULL;
    vt_status status = vt_cert_check_subject(subject, err);

    if (status == VT_OK) {
        status = have_key(key_type, key_path, password, &key, err);
    }
    if (status == VT_OK) {
        request = X509_REQ_new();
        status = fill_request(request, key, subject) &&
                         vt_pem_put_request(out, request) == VT_OK
                     ? VT_OK
                     : vt_openssl_failed(err, "making a request");
    }
    if (status == VT_OK && !vt_pkcs11_is_uri(key_path)) {
        status = vt_pem_write_key(key_path, key, password, err);
    }
    X509_REQ_free(request);
    EVP_PKEY_free(key);
    return status;
}

/* ---- read ---------------------------------------------------------------- */

static vt_status describe(X509_REQ *request, struct vt_request *said,
                          struct vt_err *err)
{
    const X509_NAME *name = X509_REQ_get_subject_name(request);
    const char *problem =
        vt_cert_name_part(name, NID_organizationName, said->organisation,
                          sizeof said->organisation);

    (void)vt_cert_name_part(name, NID_commonName, said->name,
                            sizeof said->name);
    if (problem != NULL) {
        return vt_err_set(err, VT_E_INVALID,
                          "the organisation (O) in the request of '%s' %s; "
                          "make the request with one O (openssl req -utf8)",
                          said->name, problem);
    }
    if (EVP_PKEY_get_security_bits(X509_REQ_get0_pubkey(request)) <
        SECURITY_BITS_MIN) {
        return vt_err_set(err, VT_E_INVALID,
                          "the request of '%s' has a weak key; use P-256, "
                          "P-384 or RSA of 2048 bits or more",
                          said->name);
    }
    return vt_request_roles_of(request, &said->roles)
               ? VT_OK
               : vt_err_set(err, VT_E_INVALID,
                            "the request of '%s' has malformed roles",
                            said->name);
}

/* Who asks proves that it has the key by signing with it. */
static vt_status read_request(struct vt_view text, X509_REQ **out,
                              struct vt_request *said, struct vt_err *err)
{
    X509_REQ *request = NULL;
    struct vt_hash hash;
    const int good = text.len <= VT_REQUEST_MAX &&
                     vt_x509_parse_request("", text, &request, NULL) == VT_OK &&
                     vt_x509_verify_request(request);

    ERR_clear_error();
    if (!good) {
        X509_REQ_free(request);
        return vt_err_set(err, VT_E_INVALID,
                          "this is no certificate request in PEM or DER form, "
                          "or its signature is wrong");
    }
    memset(said, 0, sizeof *said);
    vt_hash_bytes("VTC/request/1", text.ptr, text.len, &hash);
    vt_hex_encode(hash.b, ID_DIGITS / 2, said->id);
    if (describe(request, said, err) != VT_OK) {
        X509_REQ_free(request);
        return VT_E_INVALID;
    }
    *out = request;
    return VT_OK;
}

vt_status vt_authority_identify(struct vt_view text, struct vt_request *out,
                                struct vt_err *err)
{
    X509_REQ *request;
    vt_status status = read_request(text, &request, out, err);

    if (status == VT_OK) {
        X509_REQ_free(request);
    }
    return status;
}

vt_status vt_authority_sign(struct vt_authority *a, struct vt_view text,
                            const struct vt_subject *subject, int64_t valid_ms,
                            struct vt_buf *out_chain, struct vt_cert_info *out,
                            struct vt_err *err)
{
    X509_REQ *request;
    struct vt_request said;
    struct vt_subject asked;
    vt_status status = read_request(text, &request, &said, err);

    if (status != VT_OK) {
        return status;
    }
    asked = (struct vt_subject){said.name, said.organisation, said.roles};
    status = vt_authority_issue(a, X509_REQ_get0_pubkey(request),
                                subject == NULL ? &asked : subject, valid_ms,
                                out_chain, out, err);
    X509_REQ_free(request);
    return status;
}

/* ---- the queue ----------------------------------------------------------- */

static int id_ok(const char *id)
{
    return strlen(id) == ID_DIGITS &&
           strspn(id, "0123456789abcdef") == ID_DIGITS;
}

static int by_id(const void *a, const void *b)
{
    return strcmp(((const struct vt_request *)a)->id,
                  ((const struct vt_request *)b)->id);
}

/* A file of the queue that is no request any more is passed over: it can only
 * have been changed by hand. */
static int read_waiting(const struct vt_authority *a, const char *id,
                        struct vt_request *out)
{
    struct vt_buf text = VT_BUF_INIT(VT_REQUEST_MAX);
    X509_REQ *request = NULL;
    char path[4096];
    int good;

    vt_authority_path(a, path, "requests/%s.csr", id);
    good = vt_pem_read_text(path, &text, NULL) == VT_OK &&
           read_request(vt_buf_view(&text), &request, out, NULL) == VT_OK;
    X509_REQ_free(request);
    vt_buf_fini(&text);
    return good;
}

size_t vt_authority_pending(const struct vt_authority *a,
                            struct vt_request *out, size_t max)
{
    char path[4096];
    DIR *dir;
    struct dirent *entry;
    size_t count = 0;

    vt_authority_path(a, path, "requests");
    dir = opendir(path);
    while (dir != NULL && count < max && (entry = readdir(dir)) != NULL) {
        char id[ID_DIGITS + 1];

        if (strlen(entry->d_name) == ID_DIGITS + 4 &&
            strcmp(entry->d_name + ID_DIGITS, ".csr") == 0) {
            memcpy(id, entry->d_name, ID_DIGITS);
            id[ID_DIGITS] = '\0';
            count += id_ok(id) && read_waiting(a, id, &out[count]);
        }
    }
    if (dir != NULL) {
        (void)closedir(dir);
    }
    qsort(out, count, sizeof *out, by_id);
    return count;
}

static size_t count_waiting(const struct vt_authority *a)
{
    struct vt_request *all = vt_alloc_array(VT_REQUESTS_MAX, sizeof *all);
    size_t count = all == NULL ? VT_REQUESTS_MAX
                               : vt_authority_pending(a, all, VT_REQUESTS_MAX);

    vt_free(all);
    return count;
}

vt_status vt_authority_ask(struct vt_authority *a, struct vt_view text,
                           struct vt_request *out, struct vt_err *err)
{
    X509_REQ *request;
    char path[4096];
    vt_status status = read_request(text, &request, out, err);

    if (status != VT_OK) {
        return status;
    }
    status = vt_authority_check_key(a, X509_REQ_get0_pubkey(request), err);
    X509_REQ_free(request);
    vt_authority_path(a, path, "requests/%s.csr", out->id);
    if (status != VT_OK || access(path, F_OK) == 0) {
        return status;
    }
    if (count_waiting(a) >= VT_REQUESTS_MAX) {
        return vt_err_set(
            err, VT_E_LIMIT,
            "%u requests are already pending: approve or reject some",
            VT_REQUESTS_MAX);
    }
    return vt_pem_write_text(path, text, err);
}

static vt_status no_request(const char *id, struct vt_err *err)
{
    return vt_err_set(err, VT_E_NOTFOUND,
                      "no request %.20s waits here: see `vtchain ca pending`",
                      id);
}

vt_status vt_authority_approve(struct vt_authority *a, const char *id,
                               const struct vt_subject *subject,
                               int64_t valid_ms, struct vt_buf *out_chain,
                               struct vt_cert_info *out, struct vt_err *err)
{
    struct vt_buf text = VT_BUF_INIT(VT_REQUEST_MAX);
    char path[4096];
    char to[4096];
    vt_status status;

    vt_authority_path(a, path, "requests/%.16s.csr", id);
    if (!id_ok(id) || access(path, F_OK) != 0) {
        return no_request(id, err);
    }
    status = vt_pem_read_text(path, &text, err);
    if (status == VT_OK) {
        status = vt_authority_sign(a, vt_buf_view(&text), subject, valid_ms,
                                   out_chain, out, err);
    }
    vt_buf_fini(&text);
    if (status == VT_OK) {
        vt_authority_path(a, to, "requests/%s.crt", id);
        status = vt_pem_write_text(to, vt_buf_view(out_chain), err);
    }
    if (status == VT_OK) {
        (void)unlink(path);
    }
    return status;
}

vt_status vt_authority_reject(struct vt_authority *a, const char *id,
                              const char *why, struct vt_err *err)
{
    char path[4096];
    char to[4096];
    vt_status status;

    vt_authority_path(a, path, "requests/%.16s.csr", id);
    if (!id_ok(id) || access(path, F_OK) != 0) {
        return no_request(id, err);
    }
    vt_authority_path(a, to, "requests/%s.no", id);
    status = vt_pem_write_text(to, vt_view_str(why), err);
    if (status == VT_OK) {
        (void)unlink(path);
    }
    return status;
}

vt_status vt_authority_answer(const struct vt_authority *a, const char *id,
                              struct vt_buf *out_chain, struct vt_err *err)
{
    struct vt_buf why = VT_BUF_INIT(VT_REQUEST_MAX);
    char path[4096];
    vt_status status;

    if (!id_ok(id)) {
        return no_request(id, err);
    }
    vt_authority_path(a, path, "requests/%s.crt", id);
    if (access(path, F_OK) == 0) {
        X509 *cert = NULL;

        status = vt_pem_read_cert(path, &cert, err);
        if (status == VT_OK) {
            status = vt_authority_check_key(a, X509_get0_pubkey(cert), err);
        }
        X509_free(cert);
        return status == VT_OK ? vt_pem_read_text(path, out_chain, err)
                               : status;
    }
    vt_authority_path(a, path, "requests/%s.csr", id);
    if (access(path, F_OK) == 0) {
        return vt_err_set(err, VT_E_STATE, "request %s waits for approval", id);
    }
    vt_authority_path(a, path, "requests/%s.no", id);
    status = vt_pem_read_text(path, &why, NULL) == VT_OK
                 ? vt_err_set(err, VT_E_DENIED, "request %s was rejected: %s",
                              id, vt_buf_text(&why))
                 : no_request(id, err);
    vt_buf_fini(&why);
    return status;
}

/* ---- tokens -------------------------------------------------------------- */

/* Its file is named for the token's hash: who reads the folder cannot use it.
 */
static void token_path(const struct vt_authority *a, const char *token,
                       char out[4096])
{
    struct vt_hash hash;
    char hex[65];

    vt_hash_bytes("VTC/token/1", token, strlen(token), &hash);
    vt_hex_encode(hash.b, sizeof hash.b, hex);
    vt_authority_path(a, out, "tokens/%s", hex);
}

vt_status vt_token_new(struct vt_authority *a, const struct vt_subject *subject,
                       int64_t until_ms, char out[33], struct vt_err *err)
{
    struct vt_buf text = VT_BUF_INIT(VT_REQUEST_MAX);
    uint8_t bytes[TOKEN_BYTES];
    char path[4096];
    vt_status status = vt_cert_check_subject(subject, err);

    if (status == VT_OK && vt_random(bytes, sizeof bytes) != VT_OK) {
        status = vt_err_set(err, VT_E_IO, "no random numbers");
    }
    if (status != VT_OK) {
        return status;
    }
    vt_hex_encode(bytes, sizeof bytes, out);
    vt_wipe(bytes, sizeof bytes);
    token_path(a, out, path);
    (void)vt_buf_printf(&text, "%s %" PRId64 " %u %s\n", subject->name,
                        until_ms, (unsigned)subject->roles,
                        subject->organisation == NULL ? ""
                                                      : subject->organisation);
    status = vt_pem_write_text(path, vt_buf_view(&text), err);
    vt_buf_fini(&text);
    return status;
}

struct token {
    char name[65];
    char organisation[VT_CERT_NAME_TEXT];
    int64_t until_ms;
    uint32_t roles;
};

/* "name until roles organisation" */
static int read_token(const char *line, struct token *out)
{
    char until[24];
    char roles[4];

    if (!vt_register_word(&line, out->name, sizeof out->name) ||
        !vt_register_word(&line, until, sizeof until) ||
        !vt_register_word(&line, roles, sizeof roles)) {
        return 0;
    }
    out->until_ms = strtoll(until, NULL, 10);
    out->roles = (uint32_t)strtoul(roles, NULL, 10) & VT_ROLES_ALL;
    line += strspn(line, " ");
    (void)snprintf(out->organisation, sizeof out->organisation, "%.*s",
                   (int)strcspn(line, "\n"), line);
    return 1;
}

/* Removing the file is what uses it up: of two that come at once one wins. */
static int take_token(const struct vt_authority *a, const char *token,
                      struct token *out)
{
    struct vt_buf text = VT_BUF_INIT(VT_REQUEST_MAX);
    char path[4096];
    int good;

    memset(out, 0, sizeof *out);
    token_path(a, token, path);
    good = vt_pem_read_text(path, &text, NULL) == VT_OK && unlink(path) == 0 &&
           read_token(vt_buf_text(&text), out);
    vt_buf_fini(&text);
    return good;
}

vt_status vt_token_use(struct vt_authority *a, const char *token,
                       struct vt_view text, int64_t valid_ms,
                       struct vt_buf *out_chain, struct vt_cert_info *out,
                       struct vt_err *err)
{
    struct vt_request said;
    struct token t;
    int64_t until_ms = INT64_MAX;
    X509_REQ *request;
    struct vt_subject subject;
    vt_status status = read_request(text, &request, &said, err);

    if (status != VT_OK) {
        return status;
    }
    /* A request that cannot be signed must not use up the token. */
    status = vt_authority_check_key(a, X509_REQ_get0_pubkey(request), err);
    X509_REQ_free(request);
    if (status == VT_OK) {
        status = vt_authority_check_issuer(a, &until_ms, err);
    }
    if (status != VT_OK) {
        return status;
    }
    if (!take_token(a, token, &t) || a->now_ms > t.until_ms) {
        return vt_err_set(err, VT_E_DENIED,
                          "the token is unknown, used or expired: ask for "
                          "another, `vtchain ca token` makes them");
    }
    if (strcmp(t.name, said.name) != 0) {
        return vt_err_set(err, VT_E_DENIED,
                          "the token is for '%s', not for '%s', and used up "
                          "now",
                          t.name, said.name);
    }
    subject = (struct vt_subject){t.name, t.organisation, t.roles};
    return vt_authority_sign(a, text, &subject, valid_ms, out_chain, out, err);
}
