/* SPDX-License-Identifier: Apache-2.0
 *
 * feed.c - fetches a price. Floating point is harmless here: only the result
 * goes into a transaction.
 */
#include "modules/rates/cli/feed.h"

#include "api/outside.h"
#include "base/bytes.h"
#include "base/status.h"
#include "cli/common.h"
#include "json/json.h"
#include "modules/rates/rates.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#define URL_MAX 2048u
#define HOST_SIZE 256u

/* A string's characters, or any other value as JSON. */
static void copy_text(const struct vt_json *value, char *out, size_t size)
{
    SCOPED_BUF printed = VT_BUF_INIT(size);
    const char *text =
        value == NULL ? "absent" : vt_json_text_or(value, "", NULL);

    if (text == NULL && vt_json_print(value, 0, &printed) == VT_OK) {
        text = vt_buf_text(&printed);
    }
    (void)snprintf(out, size, "%s",
                   text == NULL || strlen(text) >= size ? "too long" : text);
}

vt_status vt_feed_parse(struct vt_view document, const char *path,
                        struct vt_amount *price, struct vt_err *err)
{
    SCOPED_JSON json = NULL;
    char text[64];
    char *end;
    double value;
    int places;

    if (document.len >= 3 && memcmp(document.ptr, "\xef\xbb\xbf", 3) == 0) {
        document = vt_view_of(document.ptr + 3, document.len - 3);
    }
    if (vt_json_parse(document, VT_FEED_BYTES_MAX, &json, err) != VT_OK) {
        return vt_err_wrap(err, "the answer is not JSON");
    }
    copy_text(vt_json_at(json, path), text, sizeof text);
    value = strtod(text, &end);
    if (text[strspn(text, "0123456789.eE+-")] != '\0' || *end != '\0' ||
        !(value >= 1e-11 && value <= 1e20)) {
        return vt_err_set(err, VT_E_INVALID,
                          "'%.80s' is %.40s, not a price from 1e-11 to 1e20",
                          path, text);
    }
    /* The text becomes D.DDDDDDDe+EE, and then these digits alone. */
    (void)snprintf(text, sizeof text, "%.*e", (int)VT_PRICE_DIGITS - 1, value);
    places = (int)strtol(text + VT_PRICE_DIGITS + 2, NULL, 10) +
             (int)(VT_PRICE_DECIMALS - VT_PRICE_DIGITS + 1);
    text[1] = text[0];
    text[VT_PRICE_DIGITS + 1] = '\0';
    return vt_amount_mul_u64(vt_power_of_ten((uint32_t)places),
                             strtoull(text + 1, NULL, 10), price)
               ? VT_OK
               : vt_err_set(err, VT_E_INVALID, "'%.80s' is too large", path);
}

/* Writes the host of a URL as vt_outside_ask names it: without a user, and
 * without the scheme's own port. Returns whether it speaks TLS. */
static int read_host(const char *url, char out[HOST_SIZE])
{
    const int is_tls = strncasecmp(url, "https:", 6) == 0;
    const char *start = strstr(url, "://") + 3;
    const char *end = start + strcspn(start, "/?#");
    const char *at = memrchr(start, '@', (size_t)(end - start));
    char *port;

    start = at != NULL ? at + 1 : start;
    (void)snprintf(out, HOST_SIZE, "%.*s", (int)(end - start), start);
    port = strrchr(out, ':');
    if (port != NULL && strcmp(port, is_tls ? ":443" : ":80") == 0) {
        *port = '\0';
    }
    return is_tls;
}

static void choose_fields(const char *url, const struct vt_feed_header *headers,
                          size_t count, const char **out)
{
    char host[HOST_SIZE];
    char other[HOST_SIZE];
    const int is_tls = read_host(url, host);

    for (size_t i = 0; i < count && i < VT_FEED_HEADERS_MAX; i++) {
        if (read_host(headers[i].origin, other) == is_tls &&
            strcasecmp(host, other) == 0) {
            *out++ = headers[i].name;
            *out++ = headers[i].value;
        }
    }
    *out = NULL;
}

vt_status vt_feed_fetch(const char *source,
                        const struct vt_feed_header *headers, size_t count,
                        struct vt_amount *price, struct vt_err *err)
{
    const char *path = strchr(source, '#');
    const char *start = strstr(source, "://");
    SCOPED_BUF answer = VT_BUF_INIT(VT_FEED_BYTES_MAX);
    char url[URL_MAX];
    char host[HOST_SIZE];
    const char *fields[2 * VT_FEED_HEADERS_MAX + 1];
    const struct vt_outside outside = {.hosts = host, .stop = &vt_interrupted};
    const struct vt_net_request request = {.size = sizeof request,
                                           .answer_max = VT_FEED_BYTES_MAX,
                                           .url = url,
                                           .type = ""};
    uint32_t http_status = 0;
    struct vt_sink sink;
    vt_status status;

    if (start == NULL || path == NULL || path < start ||
        path - source >= (int)URL_MAX) {
        return vt_err_set(err, VT_E_INVALID,
                          "write a URL of under %u bytes, then # and the path "
                          "of the price in its JSON",
                          URL_MAX);
    }
    (void)snprintf(url, sizeof url, "%.*s", (int)(path - source), source);
    (void)read_host(url, host);
    choose_fields(url, headers, count, fields);
    vt_buf_sink(&answer, &sink);
    status = vt_outside_ask_with(&outside, fields, &request, &http_status,
                                 &sink, err);
    if (status == VT_OK) {
        status = http_status == 200
                     ? vt_feed_parse(vt_buf_view(&answer), path + 1, price, err)
                     : vt_err_set(err, VT_E_IO, "HTTP status %u", http_status);
    }
    return status == VT_OK ? VT_OK : vt_err_wrap(err, "%s", host);
}
