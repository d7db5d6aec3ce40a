/* SPDX-License-Identifier: Apache-2.0
 *
 * branding.c - see branding.h.
 */
#include "branding.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define LOGO_BYTES_MAX ((size_t)256 << 10)
#define SEPARATORS ", \t"
/* The views of ui/wallet/main.tsx. */
#define SECTIONS                                                               \
    "overview, send, receive, exchange, invoices, history, staking, "          \
    "governance, cosign, keys, contacts, accounts"

/* Pages show the logo as an image, which runs no script. This policy holds if
 * somebody opens an SVG file as a document. */
static const char logo_policy[] =
    WEB_POLICY_INERT "; style-src 'unsafe-inline'; img-src data:";

static vt_status read_name(const char *name, json_t *members,
                           struct vt_err *err)
{
    int is_plain = name[strspn(name, " ")] != '\0';

    for (const char *c = name; *c != '\0'; c++) {
        is_plain &= (uint8_t)*c >= ' ' && *c != '\x7f';
    }
    return is_plain &&
                   json_object_set_new(members, "name", json_string(name)) == 0
               ? VT_OK
               : sv_error(err, VT_E_INVALID,
                          "name: give one line of UTF-8 text, or leave the "
                          "option out");
}

static size_t next_word(const char **list, const char **word)
{
    *word = *list + strspn(*list, SEPARATORS);
    *list = *word + strcspn(*word, SEPARATORS);
    return (size_t)(*list - *word);
}

static int is_section(const char *word, size_t len)
{
    const char *list = SECTIONS;
    const char *known;
    size_t known_len;

    while ((known_len = next_word(&list, &known)) > 0) {
        if (known_len == len && memcmp(known, word, len) == 0) {
            return 1;
        }
    }
    return 0;
}

static vt_status read_sections(const char *list, json_t *members,
                               struct vt_err *err)
{
    json_t *names = json_array();
    int has_memory =
        json_object_set_new(members, "wallet_sections", names) == 0;
    const char *word;
    size_t len;

    while (has_memory && (len = next_word(&list, &word)) > 0) {
        if (!is_section(word, len)) {
            return sv_error(err, VT_E_INVALID,
                            "wallet_sections: there is no section '%.*s'; "
                            "choose from " SECTIONS,
                            len < 30 ? (int)len : 30, word);
        }
        has_memory = json_array_append_new(names, json_stringn(word, len)) == 0;
    }
    return has_memory ? VT_OK : sv_error(err, VT_E_NOMEM, "out of memory");
}

static int has_at(const struct web_branding *b, size_t at, const char *mark)
{
    return b->logo_len >= at + strlen(mark) &&
           memcmp(b->logo + at, mark, strlen(mark)) == 0;
}

/* A browser draws an SVG image only if it declares this namespace. */
static const char *image_type(const struct web_branding *b)
{
    const char *text = (const char *)b->logo;

    if (has_at(b, 0, "\x89PNG")) {
        return "image/png";
    }
    if (has_at(b, 0, "\xff\xd8\xff")) {
        return "image/jpeg";
    }
    if (has_at(b, 0, "RIFF") && has_at(b, 8, "WEBP")) {
        return "image/webp";
    }
    return strstr(text, "<svg") != NULL &&
                   strstr(text, "http://www.w3.org/2000/svg") != NULL
               ? "image/svg+xml"
               : NULL;
}

/* Reads one byte more than the limit, and ends the bytes with a NUL. Returns 0
 * or an errno. */
static int load_logo(const char *path, struct web_branding *b)
{
    const int fd = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
    ssize_t got = 1;
    int error;

    if (fd < 0) {
        return errno;
    }
    b->logo = calloc(1, LOGO_BYTES_MAX + 2);
    while (b->logo != NULL && got > 0 && b->logo_len <= LOGO_BYTES_MAX) {
        got = read(fd, b->logo + b->logo_len, LOGO_BYTES_MAX + 1 - b->logo_len);
        b->logo_len += got > 0 ? (size_t)got : 0;
    }
    error = got < 0 ? errno : 0;
    (void)close(fd);
    return b->logo == NULL ? ENOMEM : error;
}

static vt_status read_logo(const char *path, struct web_branding *b,
                           struct vt_err *err)
{
    const int error = load_logo(path, b);

    if (error != 0 || b->logo == NULL) {
        return sv_error(err, VT_E_INVALID,
                        "logo: cannot read %.150s: %s; give the path of an "
                        "image",
                        path, strerror(error));
    }
    b->logo_type = image_type(b);
    if (b->logo_type == NULL || b->logo_len > LOGO_BYTES_MAX) {
        return sv_error(err, VT_E_INVALID,
                        "logo: %.130s must be a PNG, JPEG or WebP file, or an "
                        "SVG file with xmlns, of at most 256 KiB",
                        path);
    }
    return json_object_set_new(b->members, "logo",
                               json_string(WEB_LOGO_PATH)) == 0
               ? VT_OK
               : sv_error(err, VT_E_NOMEM, "out of memory");
}

vt_status web_branding_read(const struct web_branding_args *args,
                            struct web_branding *out, struct vt_err *err)
{
    vt_status status = VT_OK;

    *out = (struct web_branding){.members = json_object()};
    if (out->members == NULL) {
        return sv_error(err, VT_E_NOMEM, "out of memory");
    }
    if (args->name[0] != '\0') {
        status = read_name(args->name, out->members, err);
    }
    if (status == VT_OK && args->wallet_sections[0] != '\0') {
        status = read_sections(args->wallet_sections, out->members, err);
    }
    return status == VT_OK && args->logo[0] != '\0'
               ? read_logo(args->logo, out, err)
               : status;
}

void web_branding_fini(struct web_branding *branding)
{
    json_decref(branding->members);
    free(branding->logo);
}

void web_branding_serve_logo(const struct web_branding *branding,
                             struct vt_http_call *request)
{
    if (branding->logo == NULL) {
        web_refuse(request, WEB_NOT_FOUND, "the option logo is not set");
        return;
    }
    web_describe(request, branding->logo_type, logo_policy);
    web_add_header(request, "Cache-Control", "max-age=600");
    vt_http_send(request, WEB_OK, NULL,
                 (struct vt_view){branding->logo, branding->logo_len}, NULL);
}
