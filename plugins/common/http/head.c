/* SPDX-License-Identifier: Apache-2.0
 *
 * head.c - request line, fields, and what must not be among them.
 */
#include "head.h"

#include "view.h"

#include <string.h>
#include <strings.h>

#define LENGTH_DIGITS_MAX 15u

static vt_status refuse(struct vt_head_fault *fault, int status,
                        const char *text)
{
    fault->status = status;
    fault->text = text;
    return VT_E_INVALID;
}

/* ---- characters ---------------------------------------------------------- */

int vt_head_is_token_char(uint8_t c)
{
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') ||
           (c >= '0' && c <= '9') ||
           (c != '\0' && strchr("!#$%&'*+-.^_`|~", c) != NULL);
}

static int is_digit(uint8_t c)
{
    return c >= '0' && c <= '9';
}

static int is_hex(uint8_t c)
{
    return is_digit(c) || (c >= 'a' && c <= 'f') || (c >= 'A' && c <= 'F');
}

static int all(struct vt_view text, int (*is_good)(uint8_t c))
{
    for (size_t i = 0; i < text.len; i++) {
        if (!is_good(text.ptr[i])) {
            return 0;
        }
    }
    return text.len > 0;
}

static int is_word(struct vt_view text, const char *word)
{
    return text.len == strlen(word) &&
           strncasecmp((const char *)text.ptr, word, text.len) == 0;
}

static struct vt_view trim(struct vt_view text)
{
    while (text.len > 0 && (text.ptr[0] == ' ' || text.ptr[0] == '\t')) {
        text = vt_view_of(text.ptr + 1, text.len - 1);
    }
    while (text.len > 0 &&
           (text.ptr[text.len - 1] == ' ' || text.ptr[text.len - 1] == '\t')) {
        text.len--;
    }
    return text;
}

/* ---- the end of a head --------------------------------------------------- */

static vt_status bad_byte(uint8_t c, struct vt_head_fault *fault)
{
    return refuse(fault, 400,
                  c == '\0' ? "a NUL byte in the head"
                            : "a control character in the head");
}

/* A byte that may not stand where it stands, whatever follows. */
static vt_status check_byte(const struct vt_head_scan *scan,
                            struct vt_view bytes, struct vt_head_fault *fault)
{
    size_t i = scan->done;
    uint8_t c = bytes.ptr[i];
    int after_cr = i > 0 && bytes.ptr[i - 1] == '\r';

    if (c == '\n') {
        return after_cr ? VT_OK
                        : refuse(fault, 400, "a line that ends in a bare LF");
    }
    if (after_cr) {
        return refuse(fault, 400, "a bare CR in the head");
    }
    if ((c < 0x20 && c != '\t' && c != '\r') || c == 0x7f) {
        return bad_byte(c, fault);
    }
    if (i == 0 && c == '\r') {
        return refuse(fault, 400, "an empty line before the request");
    }
    if (i == 0 && !vt_head_is_token_char(c)) {
        return refuse(fault, 400, "this is not an HTTP request");
    }
    if (i >= VT_HEAD_MAX) {
        return refuse(fault, 431, "the head is longer than 16 KiB");
    }
    if (scan->lines == 0 && i >= VT_HEAD_LINE_MAX && !scan->takes_long_line) {
        return refuse(fault, 414, "the request line is longer than 2 KiB");
    }
    return VT_OK;
}

vt_status vt_head_scan(struct vt_head_scan *scan, struct vt_view bytes,
                       size_t *out_len, struct vt_head_fault *fault)
{
    while (scan->done < bytes.len) {
        vt_status status = check_byte(scan, bytes, fault);
        size_t i = scan->done;

        if (status != VT_OK) {
            return status;
        }
        scan->done++;
        if (bytes.ptr[i] != '\n') {
            continue;
        }
        if (i - scan->line == 1) {
            *out_len = i + 1;
            return VT_OK;
        }
        scan->line = i + 1;
        if (++scan->lines > VT_HEAD_FIELDS_MAX + 1) {
            return refuse(fault, 431, "more than 64 header fields");
        }
    }
    return VT_E_STATE;
}

/* ---- the request line ---------------------------------------------------- */

/* Up to the byte `end`, which is skipped; everything when it is not there. */
static struct vt_view cut(struct vt_view *rest, uint8_t end)
{
    const uint8_t *at =
        rest->len == 0 ? NULL : memchr(rest->ptr, end, rest->len);
    size_t len = at == NULL ? rest->len : (size_t)(at - rest->ptr);
    struct vt_view part = vt_view_of(rest->ptr, len);
    size_t skip = at == NULL ? len : len + 1;

    *rest = vt_view_of(rest->ptr + skip, rest->len - skip);
    return part;
}

static struct vt_view cut_line(struct vt_view *rest)
{
    struct vt_view line = cut(rest, '\n');

    line.len -= line.len > 0; /* the CR, which the scan has made sure of */
    return line;
}

const char *vt_head_method_name(enum vt_http_method method)
{
    static const char *const names[] = {"GET",  "POST", "OPTIONS",
                                        "HEAD", "PUT",  "DELETE"};

    return names[method];
}

static vt_status read_method(struct vt_view text, int is_for_pages,
                             struct vt_head *out, struct vt_head_fault *fault)
{
    const enum vt_http_method last =
        is_for_pages ? VT_HTTP_DELETE : VT_HTTP_HEAD;

    for (enum vt_http_method i = VT_HTTP_GET; i <= last; i++) {
        if (vt_view_eq(text, vt_view_str(vt_head_method_name(i)))) {
            out->method = i;
            return VT_OK;
        }
    }
    return all(text, vt_head_is_token_char)
               ? refuse(fault, 405,
                        is_for_pages
                            ? "this method is not served"
                            : "only GET, HEAD, POST and OPTIONS are served")
               : refuse(fault, 400, "the method is not a valid token");
}

static int is_target_char(uint8_t c)
{
    return is_digit(c) || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') ||
           (c != '\0' && strchr("-._~!$&'()*+,;=:@/?%", c) != NULL);
}

static vt_status read_target(struct vt_view text, int is_for_pages,
                             struct vt_head *out, struct vt_head_fault *fault)
{
    if (text.len == 0 || text.ptr[0] != '/') {
        return refuse(fault, 400,
                      "the target must be a path: proxies are not served");
    }
    if (text.len > 1 && text.ptr[1] == '/') {
        return refuse(fault, 400, "the target may not start with //");
    }
    for (size_t i = 0; i < text.len; i++) {
        const uint8_t c = text.ptr[i];
        const int is_code = c == '%' && i + 2 < text.len &&
                            is_hex(text.ptr[i + 1]) && is_hex(text.ptr[i + 2]);

        if (is_for_pages ? c <= ' ' || c > '~' || c == '#'
                         : !is_target_char(c)) {
            return refuse(fault, 400, "a character a target may not have");
        }
        if (c == '%' && !is_code && !is_for_pages) {
            return refuse(fault, 400, "% without two hexadecimal digits");
        }
        if (is_code && text.ptr[i + 1] == '0' && text.ptr[i + 2] == '0') {
            return refuse(fault, 400, "a NUL byte in the target");
        }
    }
    out->target = text;
    return VT_OK;
}

static vt_status read_line(struct vt_view line, int is_for_pages,
                           struct vt_head *out, struct vt_head_fault *fault)
{
    struct vt_view method = cut(&line, ' ');
    struct vt_view target = cut(&line, ' ');
    vt_status status = read_method(method, is_for_pages, out, fault);

    if (status == VT_OK) {
        status = read_target(target, is_for_pages, out, fault);
    }
    if (status != VT_OK) {
        return status;
    }
    out->is_http10 = vt_view_eq(line, vt_view_str("HTTP/1.0"));
    if (out->is_http10 || vt_view_eq(line, vt_view_str("HTTP/1.1"))) {
        out->wants_close = out->is_http10; /* whatever its fields say */
        return VT_OK;
    }
    if (line.len == 8 && memcmp(line.ptr, "HTTP/", 5) == 0 &&
        is_digit(line.ptr[5]) && line.ptr[6] == '.' && is_digit(line.ptr[7])) {
        return refuse(fault, 505, "only HTTP/1.0 and HTTP/1.1 are spoken");
    }
    return refuse(fault, 400,
                  "a request line is METHOD, space, path, space, version");
}

/* ---- fields -------------------------------------------------------------- */

struct reading {
    const struct vt_head_rules *rules;
    struct vt_head *out;
    struct vt_head_fault *fault;
    int has_host, has_length, has_coding, has_origin;
    int has_expect, has_event_id, is_cross_site;
};

static vt_status on_length(struct reading *r, struct vt_view value)
{
    if (r->has_length++) {
        return refuse(r->fault, 400, "Content-Length is given twice");
    }
    if (!all(value, is_digit)) {
        return refuse(r->fault, 400, "Content-Length must contain only digits");
    }
    if (value.len > LENGTH_DIGITS_MAX) {
        return refuse(r->fault, 413, "the body is too large");
    }
    for (size_t i = 0; i < value.len; i++) {
        r->out->content_length =
            r->out->content_length * 10 + (uint64_t)(value.ptr[i] - '0');
    }
    return r->out->content_length <= r->rules->body_max_bytes
               ? VT_OK
               : refuse(r->fault, 413, "the body is too large");
}

static vt_status on_coding(struct reading *r, struct vt_view value)
{
    if (r->has_coding++) {
        return refuse(r->fault, 400, "Transfer-Encoding is given twice");
    }
    r->out->is_chunked = is_word(value, "chunked");
    return VT_OK;
}

static vt_status on_host(struct reading *r, struct vt_view value)
{
    if (r->has_host++) {
        return refuse(r->fault, 400, "Host is given twice");
    }
    r->out->host = value;
    return VT_OK;
}

static vt_status on_origin(struct reading *r, struct vt_view value)
{
    if (r->has_origin++) {
        return refuse(r->fault, 400, "Origin is given twice");
    }
    r->out->origin = value;
    return VT_OK;
}

static vt_status on_connection(struct reading *r, struct vt_view value)
{
    while (value.len > 0) {
        if (is_word(trim(cut(&value, ',')), "close")) {
            r->out->wants_close = 1;
        }
    }
    return VT_OK;
}

static vt_status on_accept(struct reading *r, struct vt_view value)
{
    while (value.len > 0) {
        struct vt_view range = cut(&value, ',');

        if (is_word(trim(cut(&range, ';')), "text/event-stream")) {
            r->out->wants_events = 1;
        }
    }
    return VT_OK;
}

static vt_status on_expect(struct reading *r, struct vt_view value)
{
    if (r->has_expect++ || !is_word(value, "100-continue")) {
        return refuse(r->fault, 417, "only Expect: 100-continue is met");
    }
    r->out->wants_continue = !r->out->is_http10;
    return VT_OK;
}

static int is_of_event_id(uint8_t c)
{
    return is_digit(c) || c == '.';
}

static vt_status on_event_id(struct reading *r, struct vt_view value)
{
    const uint8_t *at =
        value.len == 0 ? NULL : memchr(value.ptr, '@', value.len);

    if (at != NULL) { /* The id of a block follows, which /events checks. */
        value.len = (size_t)(at - value.ptr);
    }
    if (r->has_event_id++) {
        return refuse(r->fault, 400, "Last-Event-ID is given twice");
    }
    if (value.len > 0 &&
        (!all(value, is_of_event_id) || value.len > VT_HEAD_EVENT_ID_MAX)) {
        return refuse(r->fault, 400, "Last-Event-ID is not an event id");
    }
    r->out->last_event_id = value;
    return VT_OK;
}

static vt_status on_content_coding(struct reading *r, struct vt_view value)
{
    return is_word(value, "identity")
               ? VT_OK
               : refuse(r->fault, 415, "compressed bodies are not supported");
}

/* Browsers say in this field who made the request, also where they send no
 * Origin. */
static vt_status on_fetch_site(struct reading *r, struct vt_view value)
{
    r->is_cross_site |=
        !is_word(value, "same-origin") && !is_word(value, "none");
    return VT_OK;
}

/* Other schemes are meant for a proxy in front of the node. */
static vt_status on_authorization(struct reading *r, struct vt_view value)
{
    if (!is_word(cut(&value, ' '), "bearer")) {
        return VT_OK;
    }
    if (r->out->token.ptr != NULL) {
        return refuse(r->fault, 400, "Authorization is given twice");
    }
    r->out->token = trim(value);
    return VT_OK;
}

/* Only the last entry is the nearest proxy's; the client may forge the rest. */
static vt_status on_forwarded_for(struct reading *r, struct vt_view value)
{
    r->out->is_forwarded = 1;
    while (value.len > 0) {
        r->out->forwarded_for = trim(cut(&value, ','));
    }
    return VT_OK;
}

static vt_status on_proxy_field(struct reading *r, struct vt_view value)
{
    (void)value;
    r->out->is_forwarded = 1;
    return VT_OK;
}

static const struct {
    const char *name;
    vt_status (*fn)(struct reading *r, struct vt_view value);
} fields[] = {{"content-length", on_length},
              {"transfer-encoding", on_coding},
              {"host", on_host},
              {"authorization", on_authorization},
              {"x-forwarded-for", on_forwarded_for},
              {"forwarded", on_proxy_field},
              {"via", on_proxy_field},
              {"x-forwarded-host", on_proxy_field},
              {"x-forwarded-proto", on_proxy_field},
              {"x-real-ip", on_proxy_field},
              {"vtchain-exposed", on_proxy_field},
              {"origin", on_origin},
              {"connection", on_connection},
              {"accept", on_accept},
              {"expect", on_expect},
              {"last-event-id", on_event_id},
              {"content-encoding", on_content_coding},
              {"sec-fetch-site", on_fetch_site}};

static vt_status read_field(struct reading *r, struct vt_view line)
{
    const uint8_t *colon =
        line.len == 0 ? NULL : memchr(line.ptr, ':', line.len);
    struct vt_view name;
    struct vt_view value;

    if (line.ptr[0] == ' ' || line.ptr[0] == '\t') {
        return refuse(r->fault, 400, "a folded header field");
    }
    if (colon == NULL) {
        return refuse(r->fault, 400, "a header field without colon");
    }
    name = vt_view_of(line.ptr, (size_t)(colon - line.ptr));
    value = trim(vt_view_of(colon + 1, line.len - name.len - 1));
    if (!all(name, vt_head_is_token_char)) {
        return refuse(
            r->fault, 400,
            "the name of a header field is not a valid token (a space before "
            "the colon?)");
    }
    for (size_t i = 0; i < sizeof fields / sizeof fields[0]; i++) {
        if (is_word(name, fields[i].name)) {
            return fields[i].fn(r, value);
        }
    }
    return VT_OK;
}

/* ---- all together -------------------------------------------------------- */

static vt_status check_framing(const struct reading *r)
{
    if (r->has_coding && r->has_length) {
        return refuse(r->fault, 400,
                      "both Content-Length and Transfer-Encoding");
    }
    if (r->has_coding && (r->out->is_http10 || !r->out->is_chunked)) {
        return refuse(r->fault, 400, "a transfer coding that is not known");
    }
    if (r->out->method == VT_HTTP_POST && !r->has_length && !r->has_coding &&
        !r->rules->is_for_pages) {
        return refuse(r->fault, 411,
                      "a POST needs Content-Length or a chunked body");
    }
    if (r->out->method != VT_HTTP_POST && r->out->method != VT_HTTP_PUT &&
        (r->out->content_length > 0 || r->has_coding)) {
        return refuse(r->fault, 400, "only a POST has a body");
    }
    return VT_OK;
}

/* A page cannot choose its Origin, so no site can pass for an extension. */
static bool is_extension(struct vt_view origin)
{
    static const char *const schemes[] = {
        "chrome-extension://", "moz-extension://", "safari-web-extension://"};

    for (size_t i = 0; i < sizeof schemes / sizeof schemes[0]; i++) {
        const size_t len = strlen(schemes[i]);

        if (origin.len > len && memcmp(origin.ptr, schemes[i], len) == 0) {
            return true;
        }
    }
    return false;
}

static vt_status check_site(const struct reading *r)
{
    const struct vt_view origin = r->out->origin;

    if (vt_head_check_host(r->out->host, r->rules, r->fault) != VT_OK) {
        return VT_E_INVALID;
    }
    if (origin.len > 0 && origin.len <= VT_ORIGIN_MAX &&
        (vt_allowlist_has(r->rules->origins, origin) ||
         (r->rules->admits_extensions && is_extension(origin)))) {
        r->out->cors_origin = origin;
        return VT_OK;
    }
    if (r->is_cross_site) {
        return refuse(r->fault, 403,
                      "requests from another site are refused unless [api] "
                      "origins lists it");
    }
    return r->has_origin
               ? vt_head_check_origin(origin, r->out->host, r->rules, r->fault)
               : VT_OK;
}

vt_status vt_head_parse(struct vt_view head, const struct vt_head_rules *rules,
                        struct vt_head *out, struct vt_head_fault *fault)
{
    struct vt_head result = {.method = VT_HTTP_GET};
    struct reading r = {.rules = rules, .out = &result, .fault = fault};
    vt_status status =
        read_line(cut_line(&head), rules->is_for_pages, &result, fault);

    while (status == VT_OK && head.len > 2) {
        status = read_field(&r, cut_line(&head));
    }
    if (status == VT_OK) {
        status = check_framing(&r);
    }
    if (status == VT_OK && !r.has_host) {
        status = refuse(fault, 400, "Host is missing");
    }
    if (status == VT_OK && !rules->is_for_pages) {
        status = check_site(&r);
        if (status != VT_OK && rules->site_refusal != NULL) {
            fault->text = rules->site_refusal;
        }
    }
    if (status == VT_OK) {
        *out = result;
    }
    return status;
}

struct vt_view vt_head_field(struct vt_view head, const char *name)
{
    (void)cut_line(&head);
    while (head.len > 2) {
        struct vt_view line = cut_line(&head);

        if (is_word(cut(&line, ':'), name)) {
            return trim(line);
        }
    }
    return vt_view_str("");
}
