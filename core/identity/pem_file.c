/* SPDX-License-Identifier: Apache-2.0
 *
 * pem_file.c - PEM files, read with a bound and written so that a crash leaves
 * the old file or the new one, never half of one.
 */
#include "identity/pem_file.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/file.h"
#include "base/file_access.h"
#include "base/status.h"
#include "base/text.h"

#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/pkcs12.h>
#include <openssl/x509.h>

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define PATH_BYTES 4096u

static vt_status failed(struct vt_err *err, const char *path)
{
    return vt_err_set(err, VT_E_IO, "%.160s: %s", path, strerror(errno));
}

/* The whole file into buf. */
static vt_status read_file(const char *path, int is_secret, uint8_t *buf,
                           size_t *out_len, struct vt_err *err)
{
    int fd = open(path, O_RDONLY | O_CLOEXEC);
    struct stat st;
    size_t len = 0;
    ssize_t got = 1;

    if (fd < 0) {
        return failed(err, path);
    }
    if (fstat(fd, &st) == 0 && is_secret &&
        vt_file_is_exposed(path, &st, VT_FILE_SECRET)) {
        (void)close(fd);
        return vt_err_set(err, VT_E_DENIED,
                          "%.120s: a key that others may read (mode %04o) is "
                          "not used: chmod 600",
                          path, (unsigned)(st.st_mode & 07777u));
    }
    while (got > 0 && len < VT_PEM_MAX) {
        got = read(fd, buf + len, VT_PEM_MAX - len);
        len += got > 0 ? (size_t)got : 0;
    }
    if (got < 0) {
        vt_status status = failed(err, path);

        (void)close(fd);
        return status;
    }
    (void)close(fd);
    *out_len = len;
    return VT_OK;
}

vt_status vt_pem_read_certs(const char *path, STACK_OF(X509) * *out,
                            struct vt_err *err)
{
    struct vt_buf bytes = VT_BUF_INIT(VT_PEM_MAX);
    vt_status status = vt_pem_read_text(path, &bytes, err);

    if (status == VT_OK) {
        status = vt_x509_parse_certs(path, vt_buf_view(&bytes), out, err);
    }
    vt_buf_fini(&bytes);
    return status;
}

vt_status vt_pem_read_chain(const char *path, STACK_OF(X509) * *out,
                            struct vt_err *err)
{
    const vt_status status = vt_pem_read_certs(path, out, err);

    if (status == VT_OK) {
        vt_x509_sort_chain(*out);
    }
    return status;
}

vt_status vt_pem_read_cert(const char *path, X509 **out, struct vt_err *err)
{
    STACK_OF(X509) * certs;
    vt_status status = vt_pem_read_certs(path, &certs, err);

    if (status == VT_OK) {
        *out = sk_X509_shift(certs);
        sk_X509_pop_free(certs, X509_free);
    }
    return status;
}

vt_status vt_pem_read_crls(const char *path, STACK_OF(X509_CRL) * *out,
                           struct vt_err *err)
{
    struct vt_buf bytes = VT_BUF_INIT(VT_PEM_MAX);
    vt_status status = vt_pem_read_text(path, &bytes, err);

    if (status == VT_OK) {
        status = vt_x509_parse_crls(path, vt_buf_view(&bytes), out, err);
    }
    vt_buf_fini(&bytes);
    return status;
}

/* Never asks at the terminal: a node has none. */
struct asked {
    struct vt_view password;
    int is_sealed;
};

static int give_password(char *buf, int size, int rwflag, void *ctx)
{
    struct asked *asked = ctx;

    (void)rwflag;
    asked->is_sealed = 1;
    if (asked->password.ptr == NULL || asked->password.len > (size_t)size) {
        return -1;
    }
    memcpy(buf, asked->password.ptr, asked->password.len);
    return (int)asked->password.len;
}

static EVP_PKEY *key_of_der(struct vt_view der, struct asked *asked)
{
    BIO *bio = BIO_new_mem_buf(der.ptr, (int)der.len);
    EVP_PKEY *key = d2i_AutoPrivateKey(NULL, &der.ptr, (long)der.len);

    if (key == NULL && bio != NULL) {
        key = d2i_PKCS8PrivateKey_bio(bio, NULL, give_password, asked);
    }
    (void)BIO_free(bio);
    return key;
}

/* OpenSSL's PEM reader needs UTF-8 lines without indentation. */
static EVP_PKEY *key_of_pem(struct vt_view raw, struct asked *asked)
{
    const size_t room = 2 * raw.len + 1;
    uint8_t *decoded = vt_alloc(room);
    struct vt_view text = {decoded, room};
    struct vt_view line;
    BIO *bio = BIO_new(BIO_s_secmem());
    EVP_PKEY *key = NULL;

    if (decoded != NULL && bio != NULL &&
        vt_text_decode_into("", raw, NULL, VT_TEXT_ANY_BYTES, decoded,
                            &text.len, NULL) == VT_OK) {
        while (vt_text_next_line(&text, &line)) {
            line = vt_text_trim(line);
            (void)BIO_write(bio, line.ptr, (int)line.len);
            (void)BIO_write(bio, "\n", 1);
        }
        (void)BIO_set_mem_eof_return(bio, 0);
        key = PEM_read_bio_PrivateKey(bio, NULL, give_password, asked);
    }
    (void)BIO_free(bio);
    vt_free_secret(decoded, room);
    return key;
}

static vt_status parse_key(const char *path, struct vt_view bytes,
                           struct vt_view password, EVP_PKEY **out,
                           struct vt_err *err)
{
    struct asked asked = {password, 0};
    EVP_PKEY *key = vt_x509_is_der(bytes) ? key_of_der(bytes, &asked)
                                          : key_of_pem(bytes, &asked);

    ERR_clear_error();
    if (key != NULL) {
        *out = key;
        return VT_OK;
    }
    if (asked.is_sealed) {
        return vt_err_set(err, VT_E_DENIED, "%.160s: %s", path,
                          password.ptr == NULL
                              ? "the key has a password: name its file"
                              : "wrong password");
    }
    return vt_x509_refuse_pkcs12(path, bytes, err)
               ? VT_E_CORRUPT
               : vt_err_set(err, VT_E_CORRUPT,
                            "%.160s: no private key in PEM or DER form inside",
                            path);
}

static vt_status read_key(const char *path, int is_secret,
                          struct vt_view password, EVP_PKEY **out,
                          struct vt_err *err)
{
    uint8_t *bytes = vt_alloc(VT_PEM_MAX);
    size_t len = 0;
    vt_status status;

    if (bytes == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory to read %.120s", path);
    }
    status = read_file(path, is_secret, bytes, &len, err);
    if (status == VT_OK) {
        status = parse_key(path, vt_view_of(bytes, len), password, out, err);
    }
    vt_free_secret(bytes, VT_PEM_MAX);
    return status;
}

vt_status vt_pem_read_key(const char *path, struct vt_view password,
                          EVP_PKEY **out, struct vt_err *err)
{
    return read_key(path, 1, password, out, err);
}

vt_status vt_pem_read_shared_key(const char *path, struct vt_view password,
                                 EVP_PKEY **out, struct vt_err *err)
{
    return read_key(path, 0, password, out, err);
}

/* ---- writing ------------------------------------------------------------- */

int vt_durable_fill(int fd, struct vt_view bytes, mode_t mode)
{
    /* fchmod: the umask must not decide who may read */
    int error = fchmod(fd, mode) == 0 ? 0 : errno;

    for (size_t done = 0; error == 0 && done < bytes.len;) {
        const ssize_t len = write(fd, bytes.ptr + done, bytes.len - done);

        error = len < 0 && errno != EINTR ? errno : 0;
        done += len > 0 ? (size_t)len : 0;
    }
    if (error == 0 && fsync(fd) != 0) {
        error = errno;
    }
    return close(fd) != 0 && error == 0 ? errno : error;
}

int vt_durable_name(const char *path)
{
    char dir[PATH_BYTES];
    const char *slash = strrchr(path, '/');
    int fd;
    int good;

    (void)snprintf(dir, sizeof dir, "%.*s",
                   slash == NULL ? 1 : (int)(slash - path) + 1,
                   slash == NULL ? "." : path);
    fd = open(dir, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (fd < 0) {
        return 0;
    }
    good = fsync(fd) == 0;
    (void)close(fd);
    return good;
}

static vt_status replace_file(const char *path, const char *bytes, size_t len,
                              mode_t mode, struct vt_err *err)
{
    char temp[PATH_BYTES];
    int fd;

    if (snprintf(temp, sizeof temp, "%s.new", path) >= (int)sizeof temp) {
        return vt_err_set(err, VT_E_INVALID, "%.80s...: path too long", path);
    }
    (void)unlink(temp); /* left by a crash */
    fd = open(temp, O_WRONLY | O_CREAT | O_EXCL | O_NOFOLLOW | O_CLOEXEC, mode);
    if (fd < 0) {
        return failed(err, temp);
    }
    errno = vt_durable_fill(fd, vt_view_of(bytes, len), mode);
    if (errno != 0 || rename(temp, path) != 0 || !vt_durable_name(path)) {
        vt_status status = failed(err, path);

        (void)unlink(temp);
        return status;
    }
    return VT_OK;
}

vt_status vt_pem_write_text(const char *path, struct vt_view text,
                            struct vt_err *err)
{
    return replace_file(path, (const char *)text.ptr, text.len, 0644, err);
}

vt_status vt_pem_read_text(const char *path, struct vt_buf *out,
                           struct vt_err *err)
{
    errno = vt_file_read(path, out);
    if (errno == EFBIG) {
        return vt_err_set(err, VT_E_LIMIT, "%.160s: larger than %zu bytes",
                          path, out->max);
    }
    return errno == 0 ? VT_OK : failed(err, path);
}

/* Appends what was written to a memory BIO, and frees the BIO. */
static vt_status drain(struct vt_buf *out, BIO *bio, int is_written)
{
    char *bytes = NULL;
    const long len = is_written ? BIO_get_mem_data(bio, &bytes) : 0;
    const vt_status status =
        len > 0 ? vt_buf_put(out, bytes, (size_t)len) : VT_E_NOMEM;

    (void)BIO_free(bio);
    return status;
}

vt_status vt_pem_put_cert(struct vt_buf *out, X509 *cert)
{
    BIO *bio = BIO_new(BIO_s_mem());

    return drain(out, bio, bio != NULL && PEM_write_bio_X509(bio, cert) == 1);
}

vt_status vt_pem_put_request(struct vt_buf *out, X509_REQ *request)
{
    BIO *bio = BIO_new(BIO_s_mem());

    return drain(out, bio,
                 bio != NULL && PEM_write_bio_X509_REQ(bio, request) == 1);
}

vt_status vt_pem_put_key(struct vt_buf *out, EVP_PKEY *key)
{
    BIO *bio = BIO_new(BIO_s_secmem());

    return drain(out, bio,
                 bio != NULL && PEM_write_bio_PKCS8PrivateKey(
                                    bio, key, NULL, NULL, 0, NULL, NULL) == 1);
}

vt_status vt_pem_put_crl(struct vt_buf *out, X509_CRL *crl, struct vt_err *err)
{
    BIO *bio = BIO_new(BIO_s_mem());
    const vt_status status =
        drain(out, bio, bio != NULL && PEM_write_bio_X509_CRL(bio, crl) == 1);

    return status == VT_OK
               ? VT_OK
               : vt_err_set(err, status, "no room for CRLs of up to %zu bytes",
                            out->max);
}

vt_status vt_pem_write_certs(const char *path, X509 *const *certs, size_t count,
                             struct vt_err *err)
{
    struct vt_buf text = VT_BUF_INIT(VT_PEM_MAX);
    vt_status status = VT_OK;

    for (size_t i = 0; i < count && status == VT_OK; i++) {
        status = vt_pem_put_cert(&text, certs[i]);
    }
    status =
        status == VT_OK
            ? vt_pem_write_text(path, vt_buf_view(&text), err)
            : vt_err_set(err, status, "%.160s: no memory to write it", path);
    vt_buf_fini(&text);
    return status;
}

/* PKCS#8 as RFC 7914 has it. N = 2^14: OpenSSL reads no more than 32 MiB. */
static int write_sealed(BIO *bio, EVP_PKEY *key, struct vt_view password)
{
    PKCS8_PRIV_KEY_INFO *plain = EVP_PKEY2PKCS8(key);
    X509_ALGOR *how = PKCS5_pbe2_set_scrypt(EVP_aes_256_cbc(), NULL, 0, NULL,
                                            UINT64_C(1) << 14, 8, 1);
    X509_SIG *sealed = NULL;
    int good;

    if (plain != NULL && how != NULL) {
        sealed = PKCS8_set0_pbe((const char *)password.ptr, (int)password.len,
                                plain, how);
    }
    if (sealed == NULL) {
        X509_ALGOR_free(how);
    }
    good = sealed != NULL && PEM_write_bio_PKCS8(bio, sealed) == 1;
    X509_SIG_free(sealed);
    PKCS8_PRIV_KEY_INFO_free(plain);
    return good;
}

vt_status vt_pem_write_key(const char *path, EVP_PKEY *key,
                           struct vt_view password, struct vt_err *err)
{
    BIO *bio = BIO_new(BIO_s_secmem());
    char *bytes = NULL;
    int made = bio != NULL &&
               (password.ptr == NULL
                    ? PEM_write_bio_PKCS8PrivateKey(bio, key, NULL, NULL, 0,
                                                    NULL, NULL) == 1
                    : write_sealed(bio, key, password));
    long len = made ? BIO_get_mem_data(bio, &bytes) : 0;
    vt_status status;

    if (len <= 0) {
        ERR_clear_error();
        status =
            vt_err_set(err, VT_E_NOMEM, "%.160s: no memory to write it", path);
    } else {
        status = replace_file(path, bytes, (size_t)len, 0600, err);
        vt_wipe(bytes, (size_t)len);
    }
    (void)BIO_free(bio);
    return status;
}
