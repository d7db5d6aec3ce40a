/* SPDX-License-Identifier: Apache-2.0
 *
 * tls.c - TLS 1.3 streams: our authority only, a certificate on both sides.
 *
 * A BIO of our own receives from the socket and appends to the link's buffer:
 * one system call per 64 KiB in and out, no retry of half-written records.
 */
#include "net/tls.h"

#include "base/alloc.h"
#include "base/log.h"
#include "base/status.h"
#include "identity/password.h"
#include "identity/pem_file.h"
#include "identity/signed.h"
#include "net/loop.h"

#include <openssl/err.h>
#include <openssl/ssl.h>

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>

#define READ_AHEAD_BYTES 65536u
#define CERT_LIST_MAX 32768 /* bytes of certificates a stranger may send */
#define CHAIN_DEPTH_MAX 12  /* rotations of the root a peer may be behind */
#define CIPHERS                                                                \
    "TLS_AES_128_GCM_SHA256:TLS_AES_256_GCM_SHA384:"                           \
    "TLS_CHACHA20_POLY1305_SHA256"

enum {
    FILE_CERT,
    FILE_KEY,
    FILE_CA,
    FILE_CRL,
    FILE_PASSWORD,
    FILE_WATCHED_CRL
};

struct vt_tls {
    SSL_CTX *ctx;
    BIO_METHOD *method;
    struct vt_trust *trust;
    char name[65];
    uint32_t roles;            /* this node wants to have */
    char *files[VT_TLS_FILES]; /* "" or a path */
    char *token;               /* where the key is when it is in no file */
    char *data_dir;
};

struct vt_stream {
    const struct vt_tls *tls;
    SSL *ssl;
    int fd;
    int ended;      /* the socket is at its end */
    int is_drained; /* the last read got less than it had room for */
    struct vt_outbuf *out;
    char claimed[65];
    char refusal[VT_WHY_BYTES]; /* why we refuse the other's certificate */
};

/* ---- the BIO ------------------------------------------------------------- */

static int bio_create(BIO *bio)
{
    BIO_set_init(bio, 1);
    return 1;
}

static int bio_write(BIO *bio, const char *bytes, int len)
{
    struct vt_stream *s = BIO_get_data(bio);

    BIO_clear_retry_flags(bio); /* those of the last read */
    if (len < 0 || (size_t)len > VT_OUT_BYTES - s->out->len) {
        /* only a peer that asks for answers without reading them gets here */
        return -1;
    }
    memcpy(s->out->bytes + s->out->len, bytes, (size_t)len);
    s->out->len += (size_t)len;
    return len;
}

static int bio_read(BIO *bio, char *bytes, int room)
{
    struct vt_stream *s = BIO_get_data(bio);
    ssize_t got;

    BIO_clear_retry_flags(bio);
    /* The event loop tells of whatever has come since, without this call. */
    if (s->is_drained) {
        s->is_drained = 0;
        BIO_set_retry_read(bio);
        return -1;
    }
    got = recv(s->fd, bytes, (size_t)room, 0);
    s->is_drained = got > 0 && got < room && SSL_is_init_finished(s->ssl);
    if (got < 0 && (errno == EAGAIN || errno == EINTR)) {
        BIO_set_retry_read(bio);
        return -1;
    }
    s->ended = got == 0;
    return (int)got;
}

static long bio_ctrl(BIO *bio, int cmd, long num, void *ptr)
{
    struct vt_stream *s = BIO_get_data(bio);

    (void)num;
    (void)ptr;
    switch (cmd) {
    case BIO_CTRL_FLUSH:
        return 1;
    case BIO_CTRL_EOF:
        return s->ended;
    default:
        return 0;
    }
}

static BIO_METHOD *make_method(void)
{
    BIO_METHOD *method =
        BIO_meth_new(BIO_get_new_index() | BIO_TYPE_SOURCE_SINK, "link");

    if (method != NULL && (BIO_meth_set_create(method, bio_create) != 1 ||
                           BIO_meth_set_write(method, bio_write) != 1 ||
                           BIO_meth_set_read(method, bio_read) != 1 ||
                           BIO_meth_set_ctrl(method, bio_ctrl) != 1)) {
        BIO_meth_free(method);
        return NULL;
    }
    return method;
}

/* ---- the context --------------------------------------------------------- */

/* Called for each certificate of a chain; 0 ends the handshake with an alert
 * that tells the other side. */
static int on_verify(int good, X509_STORE_CTX *store)
{
    SSL *ssl =
        X509_STORE_CTX_get_ex_data(store, SSL_get_ex_data_X509_STORE_CTX_idx());
    struct vt_stream *s = SSL_get_app_data(ssl);
    X509 *leaf = X509_STORE_CTX_get0_cert(store);
    struct vt_cert_info info = {.subject = ""};

    if (leaf != NULL) {
        vt_cert_info_of(leaf, &info);
        (void)snprintf(s->claimed, sizeof s->claimed, "%s", info.subject);
    }
    return vt_trust_step(s->tls->trust, good, store, vt_clock_wall_ms(),
                         s->refusal, sizeof s->refusal);
}

static int set_rules(SSL_CTX *ctx)
{
    (void)SSL_CTX_set_session_cache_mode(ctx, SSL_SESS_CACHE_OFF);
    (void)SSL_CTX_set_options(ctx, SSL_OP_NO_RENEGOTIATION |
                                       SSL_OP_CIPHER_SERVER_PREFERENCE);
    (void)SSL_CTX_set_max_cert_list(ctx, CERT_LIST_MAX);
    SSL_CTX_set_security_level(ctx, 2);
    SSL_CTX_set_read_ahead(ctx, 1);
    SSL_CTX_set_default_read_buffer_len(ctx, READ_AHEAD_BYTES);
    SSL_CTX_set_verify(ctx, SSL_VERIFY_PEER | SSL_VERIFY_FAIL_IF_NO_PEER_CERT,
                       on_verify);
    SSL_CTX_set_verify_depth(ctx, CHAIN_DEPTH_MAX);
    /* no tickets: a client that closes before it has read them would reset the
     * connection and lose what it sent */
    return SSL_CTX_set_min_proto_version(ctx, TLS1_3_VERSION) == 1 &&
           SSL_CTX_set_max_proto_version(ctx, TLS1_3_VERSION) == 1 &&
           SSL_CTX_set_num_tickets(ctx, 0) == 1 &&
           SSL_CTX_set_ciphersuites(ctx, CIPHERS) == 1;
}

static vt_status check_own(const struct vt_tls *tls,
                           const struct vt_cert_info *own, struct vt_err *err)
{
    char wanted[VT_ROLES_TEXT];
    char has[VT_ROLES_TEXT];

    if (strcmp(own->subject, tls->name) != 0) {
        return vt_err_set(err, VT_E_DENIED,
                          "%.100s is the certificate of '%s', this node is "
                          "'%.63s': set [node] name or use its own certificate",
                          tls->files[FILE_CERT], own->subject, tls->name);
    }
    if ((tls->roles & ~own->roles) != 0) {
        return vt_err_set(err, VT_E_DENIED,
                          "[node] roles = %s, but %.100s is for %s: correct "
                          "roles or get another certificate",
                          vt_roles_format(tls->roles, wanted),
                          tls->files[FILE_CERT],
                          vt_roles_format(own->roles, has));
    }
    return VT_OK;
}

static vt_status unusable(const char *path, struct vt_err *err)
{
    char why[VT_WHY_BYTES];

    vt_tls_explain(ERR_peek_error(), why);
    ERR_clear_error();
    return vt_err_set(err, VT_E_DENIED, "%.100s: %s", path, why);
}

/* OpenSSL's own loader would refuse some files that our parser accepts. */
vt_status vt_tls_use_chain(SSL_CTX *ctx, const char *path, struct vt_err *err)
{
    STACK_OF(X509) *certs = NULL;
    const vt_status status = vt_pem_read_chain(path, &certs, err);
    int good = status == VT_OK &&
               SSL_CTX_use_certificate(ctx, sk_X509_value(certs, 0)) == 1;

    for (int i = 1; good && i < sk_X509_num(certs); i++) {
        good = SSL_CTX_add1_chain_cert(ctx, sk_X509_value(certs, i)) == 1;
    }
    sk_X509_pop_free(certs, X509_free);
    return status != VT_OK || good ? status : unusable(path, err);
}

/* The key stays locked up in OpenSSL; the password is forgotten at once. */
static vt_status load_own(const struct vt_tls *tls, SSL_CTX *ctx,
                          struct vt_cert_info *own, struct vt_err *err)
{
    struct vt_cert_files files = {
        .cert = tls->files[FILE_CERT],
        .key = tls->token[0] != '\0' ? tls->token : tls->files[FILE_KEY],
        .ca = tls->files[FILE_CA]};
    const struct vt_password_args ask = {.file = tls->files[FILE_PASSWORD],
                                         .opens = vt_password_opens_pem,
                                         .key = files.key};
    struct vt_secret *password = NULL;
    EVP_PKEY *key = NULL;
    vt_status status = VT_OK;

    if (ask.file[0] != '\0') {
        status = vt_password_read(&ask, &password, err);
        files.password =
            password == NULL ? files.password : vt_secret_view(password);
    }
    if (status == VT_OK) {
        status = vt_cert_check_files(&files, own, &key, err);
    }
    vt_secret_free(password);
    if (status == VT_OK) {
        status = check_own(tls, own, err);
    }
    if (status == VT_OK) {
        status = vt_tls_use_chain(ctx, files.cert, err);
    }
    if (status == VT_OK && SSL_CTX_use_PrivateKey(ctx, key) != 1) {
        status = unusable(files.cert, err);
    }
    if (status == VT_OK && own->warning[0] != '\0') {
        vt_log("net", VT_LOG_WARN, "%s: %s", files.cert, own->warning);
    }
    EVP_PKEY_free(key);
    return status;
}

vt_status vt_tls_reload(struct vt_tls *tls, struct vt_cert_info *out_own,
                        struct vt_err *err)
{
    SSL_CTX *ctx = SSL_CTX_new(TLS_method());
    vt_status status;

    if (ctx == NULL || !set_rules(ctx)) {
        SSL_CTX_free(ctx);
        ERR_clear_error();
        return vt_err_set(err, VT_E_UNSUPPORTED,
                          "this OpenSSL cannot do TLS 1.3 as we need it");
    }
    status = load_own(tls, ctx, out_own, err);
    if (status == VT_OK) {
        const struct vt_node_config files = {.cert_file = tls->files[FILE_CERT],
                                             .ca_file = tls->files[FILE_CA],
                                             .crl_file = tls->files[FILE_CRL],
                                             .data_dir = tls->data_dir};

        status = vt_trust_load_node(tls->trust, &files, err);
    }
    if (status != VT_OK) {
        SSL_CTX_free(ctx);
        return status;
    }
    SSL_CTX_set1_cert_store(ctx, vt_trust_store(tls->trust));
    SSL_CTX_free(tls->ctx); /* links that are up hold on to it */
    tls->ctx = ctx;
    return VT_OK;
}

static vt_status copy_config(struct vt_tls *tls,
                             const struct vt_node_config *config,
                             struct vt_err *err)
{
    char watched_crl[4096];
    const char *const from[VT_TLS_FILES] = {
        config->cert_file, config->key_tls_file,          config->ca_file,
        config->crl_file,  config->key_tls_password_file, watched_crl};
    int good;

    vt_trust_crl_path(config, watched_crl);
    (void)snprintf(tls->name, sizeof tls->name, "%s", config->name);
    tls->token =
        vt_strdup(config->key_tls_token == NULL ? "" : config->key_tls_token);
    tls->data_dir = vt_strdup(config->data_dir == NULL ? "" : config->data_dir);
    good = tls->token != NULL && tls->data_dir != NULL;
    for (uint32_t i = 0; i < VT_TLS_FILES && good; i++) {
        tls->files[i] = vt_strdup(from[i] == NULL ? "" : from[i]);
        good = tls->files[i] != NULL;
    }
    if (!good) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for TLS");
    }
    return config->roles == NULL
               ? VT_OK
               : vt_roles_parse(config->roles, &tls->roles, err);
}

static void free_paths(struct vt_tls *tls)
{
    for (uint32_t i = 0; i < VT_TLS_FILES; i++) {
        vt_free(tls->files[i]);
    }
    vt_free(tls->token);
    vt_free(tls->data_dir);
}

vt_status vt_tls_use_files(struct vt_tls *tls,
                           const struct vt_node_config *config,
                           struct vt_cert_info *out_own, struct vt_err *err)
{
    struct vt_tls next = {.ctx = tls->ctx,
                          .method = tls->method,
                          .trust = tls->trust,
                          .roles = tls->roles};
    struct vt_node_config paths = *config;
    vt_status status;

    /* These change only with a restart. */
    paths.name = tls->name;
    paths.data_dir = tls->data_dir;
    paths.roles = NULL;
    status = copy_config(&next, &paths, err);
    if (status == VT_OK) {
        status = vt_tls_reload(&next, out_own, err);
    }
    if (status != VT_OK) {
        free_paths(&next);
        return status;
    }
    free_paths(tls);
    *tls = next;
    return VT_OK;
}

vt_status vt_tls_new(const struct vt_node_config *config, struct vt_tls **out,
                     struct vt_cert_info *out_own, struct vt_err *err)
{
    struct vt_tls *tls = vt_alloc(sizeof *tls);
    vt_status status;

    if (tls == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for TLS");
    }
    tls->method = make_method();
    tls->trust = vt_trust_new();
    status = tls->method == NULL || tls->trust == NULL
                 ? vt_err_set(err, VT_E_NOMEM, "no memory for TLS")
                 : copy_config(tls, config, err);
    if (status == VT_OK) {
        status = vt_tls_reload(tls, out_own, err);
    }
    if (status != VT_OK) {
        vt_tls_free(tls);
        return status;
    }
    *out = tls;
    return VT_OK;
}

void vt_tls_free(struct vt_tls *tls)
{
    if (tls != NULL) {
        SSL_CTX_free(tls->ctx);
        BIO_meth_free(tls->method);
        vt_trust_free(tls->trust);
        free_paths(tls);
        vt_free(tls);
    }
}

const char *vt_tls_file(const struct vt_tls *tls, uint32_t index)
{
    return tls->files[index];
}

struct vt_trust *vt_tls_trust(const struct vt_tls *tls)
{
    return tls->trust;
}

vt_status vt_tls_sign(const struct vt_tls *tls, const char *tag,
                      struct vt_view bytes, struct vt_buf *out)
{
    STACK_OF(X509) *others = NULL;

    (void)SSL_CTX_get0_chain_certs(tls->ctx, &others);
    return vt_signed_make(SSL_CTX_get0_certificate(tls->ctx), others,
                          SSL_CTX_get0_privatekey(tls->ctx), tag, bytes, out);
}

/* ---- a stream ------------------------------------------------------------ */

static void tls_close(struct vt_stream *s)
{
    SSL_free(s->ssl);
    vt_free(s);
}

static struct vt_stream *tls_open(void *ctx, int fd, const char *expect,
                                  struct vt_outbuf *out)
{
    struct vt_tls *tls = ctx;
    struct vt_stream *s = vt_alloc(sizeof *s);
    BIO *bio;

    if (s == NULL) {
        return NULL;
    }
    s->tls = tls;
    s->fd = fd;
    s->out = out;
    s->ssl = SSL_new(tls->ctx);
    bio = s->ssl == NULL ? NULL : BIO_new(tls->method);
    if (bio == NULL) {
        tls_close(s);
        return NULL;
    }
    BIO_set_data(bio, s);
    SSL_set_bio(s->ssl, bio, bio);
    (void)SSL_set_app_data(s->ssl, s);
    if (expect == NULL) {
        SSL_set_accept_state(s->ssl);
        return s;
    }
    SSL_set_connect_state(s->ssl);
    if (SSL_set1_host(s->ssl, expect) != 1) {
        tls_close(s);
        return NULL;
    }
    return s;
}

/* Clearing OpenSSL's queue takes long even if it is empty. */
static void forget_errors(void)
{
    if (ERR_peek_error() != 0) {
        ERR_clear_error();
    }
    errno = 0;
}

/* After a call that did not succeed. */
static enum vt_io outcome(struct vt_stream *s, int result,
                          char why[VT_WHY_BYTES])
{
    int saved_errno = errno;
    int what = SSL_get_error(s->ssl, result);
    unsigned long code = ERR_peek_error();

    if (what == SSL_ERROR_WANT_READ) {
        return VT_IO_AGAIN;
    }
    if (what == SSL_ERROR_ZERO_RETURN) {
        return VT_IO_CLOSED;
    }
    if (s->refusal[0] != '\0') {
        (void)snprintf(why, VT_WHY_BYTES, "%s", s->refusal);
    } else if (code != 0) {
        vt_tls_explain(code, why);
    } else {
        (void)snprintf(why, VT_WHY_BYTES, "connection lost: %s",
                       saved_errno == 0 ? "closed" : strerror(saved_errno));
    }
    ERR_clear_error();
    return VT_IO_FAILED;
}

static enum vt_io tls_handshake(struct vt_stream *s, char why[VT_WHY_BYTES])
{
    int result;

    forget_errors();
    result = SSL_do_handshake(s->ssl);
    return result == 1 ? VT_IO_OK : outcome(s, result, why);
}

static vt_status tls_peer(struct vt_stream *s, struct vt_cert_info *out,
                          struct vt_err *err)
{
    X509 *cert = SSL_get1_peer_certificate(s->ssl);
    vt_status status;

    /* belt and braces: the handshake has seen to both */
    if (cert == NULL || SSL_get_verify_result(s->ssl) != X509_V_OK) {
        X509_free(cert);
        return vt_err_set(err, VT_E_DENIED, "it showed no valid certificate");
    }
    vt_cert_info_of(cert, out);
    status = vt_cert_check_node(cert, err);
    X509_free(cert);
    return status;
}

vt_status vt_tls_check(struct vt_stream *s, struct vt_err *err)
{
    X509 *cert = SSL_get1_peer_certificate(s->ssl);
    vt_status status =
        cert == NULL ? VT_OK /* has none yet */
                     : vt_trust_again(s->tls->trust, cert,
                                      SSL_get_peer_cert_chain(s->ssl), err);

    X509_free(cert);
    return status;
}

int vt_tls_lacks_crl(struct vt_stream *s, char out[VT_TRUST_WARNING_TEXT])
{
    return vt_trust_lacks_crl(s->tls->trust, SSL_get0_verified_chain(s->ssl),
                              out);
}

static const char *tls_claimed(struct vt_stream *s)
{
    return s->claimed;
}

static enum vt_io tls_read(struct vt_stream *s, void *buf, size_t room,
                           size_t *got, char why[VT_WHY_BYTES])
{
    int result;

    forget_errors();
    result = SSL_read_ex(s->ssl, buf, room, got);
    return result == 1 ? VT_IO_OK : outcome(s, result, why);
}

static enum vt_io tls_write(struct vt_stream *s, const void *buf, size_t len,
                            char why[VT_WHY_BYTES])
{
    size_t done;
    int result;

    forget_errors();
    result = SSL_write_ex(s->ssl, buf, len, &done);
    return result == 1 && done == len ? VT_IO_OK : outcome(s, result, why);
}

static void tls_finish(struct vt_stream *s)
{
    if (SSL_is_init_finished(s->ssl)) {
        (void)SSL_shutdown(s->ssl);
    }
    ERR_clear_error();
}

const struct vt_stream_ops vt_tls_ops = {
    .open = tls_open,
    .handshake = tls_handshake,
    .peer = tls_peer,
    .claimed = tls_claimed,
    .read = tls_read,
    .write = tls_write,
    .finish = tls_finish,
    .close = tls_close,
};
