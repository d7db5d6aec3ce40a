/* SPDX-License-Identifier: Apache-2.0
 *
 * uri.c - see uri.h. libcurl does the parsing and decoding.
 */
#include "uri.h"

#include <curl/curl.h>

#include <stdio.h>
#include <string.h>

#define NAME_CHARACTERS                                                        \
    "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-"

static int is_name(const char *text)
{
    return text[0] != '\0' && text[0] != '.' &&
           text[strspn(text, NAME_CHARACTERS)] == '\0';
}

/* Returns 0 if the part is missing or too long. */
static int get_part(CURLU *url, CURLUPart what, char *out, size_t size)
{
    char *part = NULL;
    const int fits = curl_url_get(url, what, &part, 0) == CURLUE_OK &&
                     (size_t)snprintf(out, size, "%s", part) < size;

    curl_free(part);
    return fits;
}

static int set_path(const char *folder, const char *path,
                    char out[REMOTE_PATH_SIZE])
{
    const int is_absolute = path[0] == '/';

    return path[0] != '\0' &&
           (size_t)snprintf(out, REMOTE_PATH_SIZE, "%s%s%s",
                            is_absolute ? "" : folder, is_absolute ? "" : "/",
                            path) < REMOTE_PATH_SIZE;
}

static int set_option(struct remote_uri *out, const char *folder,
                      const char *name, const char *value)
{
    if (strcmp(name, "server") == 0) {
        return is_name(value) &&
               (size_t)snprintf(out->server, sizeof out->server, "%s", value) <
                   sizeof out->server;
    }
    return (strcmp(name, "ca") == 0 && set_path(folder, value, out->ca)) ||
           (strcmp(name, "cert") == 0 && set_path(folder, value, out->cert)) ||
           (strcmp(name, "key") == 0 && set_path(folder, value, out->key));
}

static int parse_query(char *query, const char *folder, struct remote_uri *out)
{
    char *rest = NULL;
    int is_valid = 1;

    for (char *name = strtok_r(query, "&", &rest); name != NULL && is_valid;
         name = strtok_r(NULL, "&", &rest)) {
        char *equals = strchr(name, '=');
        char *value;
        int len = 0;

        if (equals == NULL) {
            return 0;
        }
        *equals = '\0';
        value = curl_easy_unescape(NULL, equals + 1, 0, &len);
        is_valid = value != NULL && strlen(value) == (size_t)len &&
                   set_option(out, folder, name, value);
        curl_free(value);
    }
    return is_valid;
}

static const char *read_parts(CURLU *url, const char *folder,
                              struct remote_uri *out)
{
    char text[VT_SIGNER_URI_MAX + 1];

    if (!get_part(url, CURLUPART_HOST, out->host, sizeof out->host) ||
        !get_part(url, CURLUPART_PORT, out->port, sizeof out->port) ||
        !get_part(url, CURLUPART_PATH, text, sizeof out->name) ||
        !is_name(text + 1)) {
        return "write it as remote://HOST:PORT/KEY; a key's name has letters, "
               "digits, '.', '_' and '-'";
    }
    (void)snprintf(out->name, sizeof out->name, "%s", text + 1);
    (void)snprintf(out->server, sizeof out->server, "%s", out->host);
    if (!set_path(folder, "ca.crt", out->ca) ||
        !set_path(folder, "node.crt", out->cert) ||
        !set_path(folder, "tls.key", out->key)) {
        return "the path of the key file's folder is too long";
    }
    if (get_part(url, CURLUPART_QUERY, text, sizeof text) &&
        !parse_query(text, folder, out)) {
        return "the options after '?' are server=NAME, ca=FILE, cert=FILE and "
               "key=FILE, joined by '&'";
    }
    return NULL;
}

const char *remote_uri_parse(const struct vt_signer_args *args,
                             struct remote_uri *out)
{
    static const char prefix[] = "remote://";
    const char *fault = "write it as remote://HOST:PORT/KEY";
    CURLU *url = curl_url();

    if (url != NULL && strncmp(args->uri, prefix, sizeof prefix - 1) == 0 &&
        strlen(args->uri) <= VT_SIGNER_URI_MAX &&
        strchr(args->uri, '#') == NULL &&
        curl_url_set(url, CURLUPART_URL, args->uri,
                     CURLU_NON_SUPPORT_SCHEME | CURLU_DISALLOW_USER) ==
            CURLUE_OK) {
        fault = read_parts(url, args->folder, out);
    }
    curl_url_cleanup(url);
    return fault;
}
