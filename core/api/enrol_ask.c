/* SPDX-License-Identifier: Apache-2.0
 *
 * enrol_ask.c - one question to a registration authority, through libcurl.
 */
#include "api/enrol.h"

#include "base/bytes.h"
#include "base/status.h"
#include "net/libcurl.h"

#include <stdio.h>
#include <string.h>

#define ANSWER_MAX (UINT32_C(4) << 20)
#define PIN_LEN 44u
#define TIMEOUT_MS 20000L

static size_t on_bytes(char *bytes, size_t size, size_t count, void *ctx)
{
    return vt_buf_put(ctx, bytes, size * count) == VT_OK ? size * count : 0;
}

static vt_status make_body(const struct vt_enrol_order *order,
                           struct vt_view secret, struct vt_buf *out)
{
    struct vt_json_maker m;
    struct vt_json *made = NULL;
    vt_status status;

    vt_json_begin(&m);
    vt_json_put_text(&m, "request", order->request);
    vt_json_put_view(&m, "token", secret);
    status = vt_json_end(&m, &made);
    if (status == VT_OK) {
        status = vt_json_print(made, 0, out);
    }
    vt_json_free(made);
    return status;
}

/* The pin stands for the whole check of the server's certificate. */
static CURLcode post(CURL *curl, const char *url, const char *pin,
                     struct vt_buf *body, struct vt_buf *answer)
{
    struct curl_slist *headers =
        curl_slist_append(NULL, "Content-Type: application/json");
    struct curl_slist *all = curl_slist_append(headers, "Host: localhost");
    CURLcode code;

    (void)curl_easy_setopt(curl, CURLOPT_URL, url);
    (void)curl_easy_setopt(curl, CURLOPT_PROTOCOLS_STR, "https");
    (void)curl_easy_setopt(curl, CURLOPT_PROXY, "");
    (void)curl_easy_setopt(curl, CURLOPT_NOSIGNAL, 1L);
    (void)curl_easy_setopt(curl, CURLOPT_USERAGENT, "vtchain");
    (void)curl_easy_setopt(curl, CURLOPT_TIMEOUT_MS, TIMEOUT_MS);
    (void)curl_easy_setopt(curl, CURLOPT_SSL_VERIFYPEER, 0L);
    (void)curl_easy_setopt(curl, CURLOPT_SSL_VERIFYHOST, 0L);
    (void)curl_easy_setopt(curl, CURLOPT_HTTPHEADER, all);
    (void)curl_easy_setopt(curl, CURLOPT_POSTFIELDSIZE_LARGE,
                           (curl_off_t)body->len);
    (void)curl_easy_setopt(curl, CURLOPT_POSTFIELDS, vt_buf_text(body));
    (void)curl_easy_setopt(curl, CURLOPT_WRITEFUNCTION, on_bytes);
    (void)curl_easy_setopt(curl, CURLOPT_WRITEDATA, answer);
    code = curl_easy_setopt(curl, CURLOPT_PINNEDPUBLICKEY, pin);
    if (code == CURLE_OK) {
        code = curl_easy_perform(curl);
    }
    curl_slist_free_all(all);
    return code;
}

static vt_status read_answer(const char *url, CURLcode code,
                             struct vt_buf *answer, struct vt_json **out,
                             struct vt_err *err)
{
    const char *error;

    if (code == CURLE_SSL_PINNEDPUBKEYNOTMATCH) {
        return vt_err_set(err, VT_E_DENIED,
                          "%.200s is not the authority the token is from: "
                          "nothing was sent to it",
                          url);
    }
    if (code != CURLE_OK) {
        return vt_err_set(err, VT_E_IO,
                          "no answer from %.200s: %s; does `vtchain ca serve` "
                          "run there?",
                          url, curl_easy_strerror(code));
    }
    if (vt_json_parse(vt_buf_view(answer), ANSWER_MAX, out, err) != VT_OK) {
        return vt_err_wrap(
            err, "%.200s does not respond as a certificate authority", url);
    }
    error = vt_json_text_or(*out, "error", NULL);
    if (error != NULL) {
        (void)vt_err_set(err, VT_E_DENIED, "%s", error);
        vt_json_free(*out);
        *out = NULL;
        return VT_E_DENIED;
    }
    return VT_OK;
}

vt_status vt_enrol_ask(const struct vt_enrol_order *order, struct vt_json **out,
                       struct vt_err *err)
{
    const char *colon = strchr(order->token, ':');
    struct vt_buf body = VT_BUF_INIT(ANSWER_MAX);
    struct vt_buf answer = VT_BUF_INIT(ANSWER_MAX);
    char pin[PIN_LEN + 16];
    char url[512];
    CURL *curl;
    vt_status status;

    if (colon == NULL || strlen(colon + 1) != PIN_LEN ||
        strncmp(order->url, "https://", 8) != 0 || strlen(order->url) > 400) {
        return vt_err_set(err, VT_E_INVALID,
                          "enrolling at a CA needs --from https://HOST:PORT "
                          "and the whole --token that `vtchain ca token` "
                          "printed");
    }
    status = vt_libcurl_load(err);
    if (status != VT_OK) {
        return status;
    }
    (void)snprintf(pin, sizeof pin, "sha256//%s", colon + 1);
    (void)snprintf(url, sizeof url, "%s/enrol", order->url);
    curl = curl_easy_init();
    status = curl == NULL
                 ? VT_E_NOMEM
                 : make_body(
                       order,
                       vt_view_of(order->token, (size_t)(colon - order->token)),
                       &body);
    if (status != VT_OK) {
        (void)vt_err_set(err, status, "no memory for a request");
    } else {
        status = read_answer(order->url, post(curl, url, pin, &body, &answer),
                             &answer, out, err);
    }
    curl_easy_cleanup(curl);
    vt_buf_fini(&body);
    vt_buf_fini(&answer);
    return status;
}
