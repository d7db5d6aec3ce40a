/* SPDX-License-Identifier: Apache-2.0
 *
 * server.c - see server.h. Requests are served one by one, so nothing comes
 * between the guard's decision and the signature.
 */
#include "cli/signer/server.h"

#include "base/bytes.h"
#include "base/log.h"
#include "base/status.h"
#include "net/https.h"
#include "plugin/external_key.h"
#include "plugin/host.h"

#include <string.h>

enum http_status {
    HTTP_OK = 200,
    HTTP_BAD_REQUEST = 400,
    HTTP_FORBIDDEN = 403,
    HTTP_NOT_FOUND = 404,
    HTTP_CONFLICT = 409,
    HTTP_UNPROCESSABLE = 422,
    HTTP_LOCKED = 423,
    HTTP_UNAVAILABLE = 503
};

struct exchange {
    struct vt_http_call *call;
    struct vt_cert_info client;
    struct vt_served_key *key;
    char verb[16];
    char session[64]; /* "" for a client that does not vote */
    struct vt_buf answer;
    struct vt_err err;
};

static int refuse(struct exchange *x, int http_status, const char *text)
{
    (void)vt_err_set(&x->err, VT_E_DENIED, "%s", text);
    return http_status;
}

static int is_listed(const char *list, const char *name)
{
    while (*list != '\0') {
        const size_t len = strcspn(list, ", ");

        if (len == strlen(name) && memcmp(list, name, len) == 0) {
            return 1;
        }
        list += len + strspn(list + len, ", ");
    }
    return 0;
}

static int authenticate(const struct vt_signer_server *server,
                        struct exchange *x)
{
    const vt_status status =
        vt_https_client(vt_http_client(x->call)->tls, &x->client, &x->err);

    if (status == VT_E_NOTFOUND) {
        return refuse(x, HTTP_FORBIDDEN, "a client certificate is required");
    }
    if (status == VT_OK && !is_listed(server->clients, x->client.subject)) {
        (void)vt_err_set(&x->err, VT_E_DENIED,
                         "%s may not use this signer; add it to --clients",
                         x->client.subject);
        return HTTP_FORBIDDEN;
    }
    return status == VT_OK ? HTTP_OK : HTTP_FORBIDDEN;
}

/* Returns the key's name in "/v1/VERB/KEY", or NULL for another form. */
static const char *split_path(const char *path, struct exchange *x)
{
    static const char prefix[] = "/v1/";
    size_t len;

    if (strncmp(path, prefix, sizeof prefix - 1) != 0) {
        return NULL;
    }
    path += sizeof prefix - 1;
    len = strcspn(path, "/");
    if (path[len] != '/' || len >= sizeof x->verb) {
        return NULL;
    }
    memcpy(x->verb, path, len);
    x->verb[len] = '\0';
    return path + len + 1;
}

static int route(const struct vt_signer_server *server, struct exchange *x)
{
    char path[VT_HEAD_LINE_MAX];
    char name[sizeof x->session];
    const char *key_name;
    const vt_status query =
        vt_http_query(x->call, 0, name, x->session, sizeof x->session);

    vt_http_decode_path(x->call, path);
    key_name = split_path(path, x);
    if (vt_http_method(x->call) != VT_HTTP_POST || key_name == NULL) {
        return refuse(x, HTTP_BAD_REQUEST, "expected POST /v1/VERB/KEY");
    }
    if (query == VT_E_NOTFOUND) {
        x->session[0] = '\0';
    } else if (query != VT_OK || strcmp(name, "session") != 0 ||
               strspn(x->session, "0123456789abcdef") != VT_LEASE_SESSION_LEN ||
               x->session[VT_LEASE_SESSION_LEN] != '\0') {
        return refuse(
            x, HTTP_BAD_REQUEST,
            "the only parameter is session, of 32 hexadecimal digits");
    }
    for (size_t i = 0; i < server->key_count; i++) {
        if (strcmp(server->keys[i].name, key_name) == 0) {
            x->key = &server->keys[i];
            return HTTP_OK;
        }
    }
    return refuse(x, HTTP_NOT_FOUND,
                  "there is no such key; name it in `vtchain signer serve`");
}

static int hold_lease(struct exchange *x)
{
    struct vt_lease *lease = &x->key->lease;
    const int was_holder = strcmp(lease->holder, x->session) == 0;
    const vt_status status = vt_lease_acquire(lease, x->session, &x->err);

    if (status == VT_OK && !was_holder) {
        vt_signer_guard_hand_over(x->key->guard);
        vt_log("signer", VT_LOG_INFO, "%s: a process of %s votes from now on",
               x->key->name, x->client.subject);
    }
    return status == VT_OK        ? HTTP_OK
           : status == VT_E_STATE ? HTTP_LOCKED
                                  : HTTP_UNAVAILABLE;
}

static int put_key(struct exchange *x, uint32_t flags, const char *scheme,
                   struct vt_view pk)
{
    (void)vt_buf_put_u8(&x->answer, (uint8_t)flags);
    (void)vt_buf_put_u8(&x->answer, (uint8_t)strlen(scheme));
    (void)vt_buf_put(&x->answer, scheme, strlen(scheme));
    (void)vt_buf_put(&x->answer, pk.ptr, pk.len);
    return HTTP_OK;
}

static int serve_public_key(struct exchange *x)
{
    const struct vt_signer *signer = &x->key->signer;
    struct vt_signer_info info = {
        .flags = vt_scheme_has_vrf(signer->scheme) ? VT_SIGNER_HAS_VRF : 0};

    if (signer->external != NULL &&
        vt_external_key_describe(signer->external, &info, &x->err) != VT_OK) {
        return HTTP_UNAVAILABLE;
    }
    return put_key(x, info.flags | VT_SIGNER_HAS_GUARD, signer->scheme->scheme,
                   signer->pk);
}

/* No digest is transmitted: it follows from the purpose and the rest. */
static void decode(struct vt_view body, struct vt_sign_request *out)
{
    *out = (struct vt_sign_request){
        .purpose = vt_get_u32(body.ptr),
        .role = vt_get_u32(body.ptr + 4),
        .epoch = vt_get_u64(body.ptr + 8),
        .major = vt_get_u64(body.ptr + 16),
        .minor = vt_get_u64(body.ptr + 24),
        .exclusive_roles = vt_get_u64(body.ptr + 32),
        .message = {body.ptr + VT_SIGNER_REQUEST_HEAD_LEN,
                    body.len - VT_SIGNER_REQUEST_HEAD_LEN}};
    memcpy(out->chain_id, body.ptr + 40, 32);
    memcpy(out->epoch_digest, body.ptr + 72, 32);
}

static int sign_digest(struct exchange *x,
                       const struct vt_sign_request *request)
{
    uint8_t signature[VT_ECDSA_SIGNATURE_LEN];

    if (request->purpose != VT_SIGN_DIGEST || request->message.len != 32) {
        return refuse(x, HTTP_UNPROCESSABLE,
                      "a custody key signs only digests for outside ledgers");
    }
    if (vt_ecdsa_sign(x->key->custody, request->message.ptr, signature) !=
        VT_OK) {
        return refuse(x, HTTP_UNAVAILABLE, "out of memory");
    }
    (void)vt_buf_put(&x->answer, signature, sizeof signature);
    return HTTP_OK;
}

static int serve_sign(struct exchange *x)
{
    const struct vt_view body = vt_http_body(x->call);
    uint8_t output[VT_SIGNER_OUTPUT_MAX];
    struct vt_sign_request request;
    uint32_t len = 0;
    vt_status status = VT_OK;

    if (body.len < VT_SIGNER_REQUEST_HEAD_LEN) {
        return refuse(x, HTTP_BAD_REQUEST, "a request has at least 104 bytes");
    }
    decode(body, &request);
    if (x->key->custody != NULL) {
        return sign_digest(x, &request);
    }
    if (request.purpose == VT_SIGN_VOTE) {
        if (x->session[0] == '\0') {
            return refuse(x, HTTP_BAD_REQUEST, "a vote needs a session");
        }
        (void)vt_sign_request_complete(&request);
        status = vt_signer_guard_allow(x->key->guard, &request, &x->err);
    }
    if (status == VT_OK) {
        status =
            vt_signer_sign(&x->key->signer, &request, output, &len, &x->err);
    }
    if (status == VT_OK) {
        (void)vt_buf_put(&x->answer, output, len);
        return HTTP_OK;
    }
    vt_log("signer", VT_LOG_WARN, "%s: not signed for %s: %s", x->key->name,
           x->client.subject, x->err.text);
    return status == VT_E_STATE         ? HTTP_CONFLICT
           : status == VT_E_UNSUPPORTED ? HTTP_UNPROCESSABLE
                                        : HTTP_UNAVAILABLE;
}

static int serve(struct exchange *x)
{
    const int is_sign = strcmp(x->verb, "sign") == 0;
    int http_status = HTTP_OK;

    if (strcmp(x->verb, "release") == 0) {
        vt_lease_release(&x->key->lease, x->session);
        return HTTP_OK;
    }
    if (!is_sign && strcmp(x->verb, "public-key") != 0) {
        return refuse(x, HTTP_BAD_REQUEST,
                      "the verbs are public-key, sign and release");
    }
    if (x->key->custody != NULL) {
        return is_sign
                   ? serve_sign(x)
                   : put_key(x, 0, VT_SIGNER_ECDSA,
                             vt_view_of(x->key->custody_pk, VT_ECDSA_PK_LEN));
    }
    if (x->session[0] != '\0') {
        http_status = hold_lease(x);
    }
    return http_status != HTTP_OK ? http_status
           : is_sign              ? serve_sign(x)
                                  : serve_public_key(x);
}

void vt_signer_server_on_call(void *ctx, struct vt_http_call *call)
{
    struct exchange x = {.call = call,
                         .answer = VT_BUF_INIT(VT_SIGNER_OUTPUT_MAX),
                         .err = VT_ERR_INIT};
    int http_status = authenticate(ctx, &x);

    if (http_status == HTTP_OK) {
        http_status = route(ctx, &x);
    }
    if (http_status == HTTP_OK) {
        http_status = serve(&x);
    }
    if (http_status == HTTP_OK) {
        vt_http_answer(call, HTTP_OK, "application/octet-stream", &x.answer);
    } else {
        vt_http_answer_text(call, http_status, x.err.text);
    }
    vt_buf_fini(&x.answer);
}
