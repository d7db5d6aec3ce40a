/* SPDX-License-Identifier: Apache-2.0
 *
 * headers.c - see headers.h.
 */
#include "modules/rates/cli/headers.h"

#include "base/file_access.h"
#include "cli/keys.h"

#include <string.h>
#include <strings.h>

#define FILE_BYTES_MAX 16384u
#define BLANKS " \t"
/* RFC 9110, token. */
#define NAME_CHARACTERS                                                        \
    "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"           \
    "!#$%&'*+-.^_`|~"

/* Removes a final slash. */
static int read_origin(char *text)
{
    char *host = strncasecmp(text, "https://", 8) == 0  ? text + 8
                 : strncasecmp(text, "http://", 7) == 0 ? text + 7
                                                        : NULL;
    const size_t len = host == NULL ? 0 : strcspn(host, "/?#@");

    if (len == 0 || (host[len] != '\0' && strcmp(host + len, "/") != 0)) {
        return 0;
    }
    host[len] = '\0';
    return 1;
}

/* Removes final blanks. */
static int read_value(char *text)
{
    size_t len = strlen(text);

    while (len > 0 && strchr(BLANKS "\r", text[len - 1]) != NULL) {
        text[--len] = '\0';
    }
    for (size_t i = 0; i < len; i++) {
        if ((uint8_t)text[i] < ' ' && text[i] != '\t') {
            return 0;
        }
    }
    return len > 0;
}

/* Cuts the line into its parts. */
static int read_row(char *line, struct vt_feed_header *out)
{
    char *gap = line + strcspn(line, BLANKS);
    char *name = gap + strspn(gap, BLANKS);
    char *colon = name + strspn(name, NAME_CHARACTERS);
    char *value;

    if (colon == name || *colon != ':') {
        return 0;
    }
    value = colon + 1 + strspn(colon + 1, BLANKS);
    *gap = '\0';
    *colon = '\0';
    *out = (struct vt_feed_header){line, name, value};
    return read_origin(line) && read_value(value);
}

static int read_rows(struct vt_cli *cli, const char *path,
                     struct vt_feed_headers *out)
{
    char *rest = (char *)out->text->bytes;

    for (unsigned number = 1; rest != NULL; number++) {
        char *line = strsep(&rest, "\n");

        line += strspn(line, BLANKS "\r");
        if (line[0] == '\0' || line[0] == '#') {
            continue;
        }
        if (out->count == VT_FEED_HEADERS_MAX) {
            return vt_cli_bad_input(cli, "%s:%u: give at most %u headers", path,
                                    number, VT_FEED_HEADERS_MAX);
        }
        if (!read_row(line, &out->rows[out->count++])) {
            return vt_cli_bad_input(
                cli,
                "%s:%u: write an origin and a header, as in "
                "`https://prices.example X-Api-Key: 1234`",
                path, number);
        }
    }
    return 0;
}

int vt_feed_headers_read(struct vt_cli *cli, const char *path,
                         struct vt_feed_headers *out)
{
    struct stat info;

    *out = (struct vt_feed_headers){.text = NULL};
    if (path[0] == '\0') {
        return 0;
    }
    if (stat(path, &info) == 0 && S_ISREG(info.st_mode) &&
        vt_file_is_exposed(path, &info, VT_FILE_SECRET)) {
        return vt_cli_bad_input(
            cli, "%s: others may read these headers: chmod 600 %s", path, path);
    }
    out->text = vt_secret_new(FILE_BYTES_MAX);
    if (out->text == NULL) {
        return vt_cli_no_memory(cli);
    }
    return vt_cli_read_secret(cli, path, out->text) != 0
               ? cli->exit_code
               : read_rows(cli, path, out);
}
