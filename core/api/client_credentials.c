/* SPDX-License-Identifier: Apache-2.0
 *
 * client_credentials.c - reads and checks a client's token and TLS files.
 */
#include "api/carrier.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/text.h"
#include "identity/password.h"
#include "identity/pem_export.h"

#include <errno.h>
#include <fcntl.h>
#include <unistd.h>

#define PEM_MAX ((size_t)2 << 20)
/* RFC 6750, b64token. Nothing else may get into a header field. */
#define TOKEN_CHARACTERS                                                       \
    "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-._~+/="

static vt_status set_token(struct vt_client *client, const char *source,
                           const char *text, struct vt_err *err)
{
    const struct vt_view token = vt_text_unquote(vt_view_str(text));

    if (token.len == 0 || token.len > VT_CLIENT_TOKEN_MAX ||
        strspn((const char *)token.ptr, TOKEN_CHARACTERS) != token.len) {
        return vt_err_set(err, VT_E_INVALID,
                          "%.140s must hold one token, as `vtchain access "
                          "token` prints it, and nothing else",
                          source);
    }
    if (!client->where.is_tls && !client->where.is_local) {
        return vt_err_set(err, VT_E_INVALID,
                          "a token is not sent to %s without TLS; use https://",
                          client->endpoint);
    }
    memcpy(client->token, token.ptr, token.len);
    return VT_OK;
}

static vt_status read_token(struct vt_client *client, struct vt_err *err)
{
    const char *path = client->files[VT_CLIENT_TOKEN];
    struct vt_secret *text = vt_secret_new((size_t)2 * VT_CLIENT_TOKEN_MAX);
    const int fd = open(path, O_RDONLY | O_CLOEXEC);
    vt_status status;

    if (fd < 0 || text == NULL) {
        status = vt_err_set(err, VT_E_IO, "%.160s: %s", path, strerror(errno));
    } else {
        status = vt_secret_read_text(fd, path, text, err);
        if (status == VT_OK) {
            status = set_token(client, path, (const char *)text->bytes, err);
        }
    }
    if (fd >= 0) {
        (void)close(fd);
    }
    vt_secret_free(text);
    return status;
}

/* Without a key file, the key is expected beside the certificates. An unusable
 * file is reported when a connection fails for it. */
static vt_status read_identity(struct vt_client *client, struct vt_err *err)
{
    const char *cert = client->files[VT_CLIENT_CERT];
    const char *key = client->files[VT_CLIENT_KEY] == NULL
                          ? cert
                          : client->files[VT_CLIENT_KEY];
    const struct vt_password_args ask = {
        .file = client->files[VT_CLIENT_KEY_PASSWORD],
        .opens = key == NULL ? NULL : vt_password_opens_pem,
        .key = key};
    struct vt_secret *secret = NULL;
    vt_status status =
        ask.file == NULL ? VT_OK : vt_password_read(&ask, &secret, err);

    if (status == VT_OK && cert != NULL &&
        vt_pem_export_chain(cert, &client->cert_pem, &client->tls_problem) ==
            VT_OK) {
        (void)vt_pem_export_key(
            key, secret == NULL ? vt_view_of(NULL, 0) : vt_secret_view(secret),
            &client->key_pem, &client->tls_problem);
    }
    vt_secret_free(secret);
    return status;
}

static vt_status read_tls_files(struct vt_client *client, struct vt_err *err)
{
    const char *ca = client->files[VT_CLIENT_CA];

    vt_buf_init(&client->ca_pem, PEM_MAX);
    vt_buf_init(&client->cert_pem, PEM_MAX);
    vt_buf_init(&client->key_pem, PEM_MAX);
    /* A system's bundle has more certificates than our parser takes, so libcurl
     * gets the path of a file that cannot be converted. */
    if (ca != NULL && vt_pem_export_chain(ca, &client->ca_pem, NULL) != VT_OK) {
        vt_buf_fini(&client->ca_pem);
    }
    return read_identity(client, err);
}

vt_status vt_client_load_credentials(struct vt_client *client,
                                     const struct vt_client_args *args,
                                     struct vt_err *err)
{
    static const char *const names[VT_CLIENT_FILES] = {
        "token file", "CA file", "client certificate", "client key",
        "password file"};
    vt_status status = VT_OK;

    for (size_t i = 0; i < VT_CLIENT_FILES; i++) {
        const char *path = args->files[i];

        if (path == NULL || path[0] == '\0') {
            continue;
        }
        if (access(path, R_OK) != 0) {
            return vt_err_set(err, VT_E_INVALID, "%s %.160s: %s", names[i],
                              path, strerror(errno));
        }
        client->files[i] = vt_strdup(path);
        if (client->files[i] == NULL) {
            return vt_err_set(err, VT_E_NOMEM, "no memory for a connection");
        }
    }
    if (client->files[VT_CLIENT_TOKEN] != NULL) {
        status = read_token(client, err);
    } else if (args->token != NULL && args->token[0] != '\0') {
        status = set_token(
            client, args->is_embedded ? "the option `token`" : "VTCHAIN_TOKEN",
            args->token, err);
    }
    if (status == VT_OK && client->where.is_tls) {
        status = read_tls_files(client, err);
    }
    return status;
}

void vt_client_drop_credentials(struct vt_client *client)
{
    for (size_t i = 0; i < VT_CLIENT_FILES; i++) {
        vt_free(client->files[i]);
    }
    if (client->key_pem.len > 0) {
        vt_wipe(client->key_pem.data, client->key_pem.len);
    }
    vt_buf_fini(&client->key_pem);
    vt_buf_fini(&client->cert_pem);
    vt_buf_fini(&client->ca_pem);
    vt_wipe(client->token, sizeof client->token);
}
