/* SPDX-License-Identifier: Apache-2.0
 *
 * ini.c - feeds libinih line by line. The distribution's library cuts a line
 * longer than its 200-byte buffer in two without telling, so our reader stops
 * at such a line; and it has no line numbers in its handler, so we count. It
 * takes an indented line for more of the value above: blanks before a line are
 * left out.
 */
#include "config/ini.h"

#include "base/status.h"
#include "base/utf8.h"

#include <ini.h>

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define LINE_BYTES_MAX 199u

struct feed {
    const char *name;
    const char *text;
    size_t len, at;
    unsigned line;
    vt_ini_row_fn fn;
    void *ctx;
    struct vt_err *err;
    vt_status status;
};

static const char *line_problem(const char *line, size_t len)
{
    size_t i = 0;

    if (len > LINE_BYTES_MAX) {
        return "line is longer than 199 bytes: shorten it";
    }
    while (i < len) {
        size_t step = vt_utf8_len((const uint8_t *)line + i, len - i);

        if (step == 0) {
            return "text is not UTF-8";
        }
        if (line[i] == '\0') {
            return "line holds a NUL byte";
        }
        i += step;
    }
    return NULL;
}

/* libinih's reader: like fgets. */
static char *next_line(char *out, int room, void *stream)
{
    struct feed *feed = stream;
    const char *start = feed->text + feed->at;
    size_t left = feed->len - feed->at;
    const char *end;
    size_t len;
    const char *problem;

    if (left == 0 || feed->status != VT_OK) {
        return NULL;
    }
    end = memchr(start, '\n', left);
    len = end == NULL ? left : (size_t)(end - start);
    feed->at += len + (end != NULL);
    feed->line++;
    if (len > 0 && start[len - 1] == '\r') {
        len--;
    }
    while (len > 0 && (*start == ' ' || *start == '\t')) {
        start++;
        len--;
    }
    if (len > 0 && (*start == ';' || *start == '#')) {
        len = 0; /* may be as long as it likes */
    }
    problem = line_problem(start, len);
    if (problem == NULL && len + 2 > (size_t)room) {
        problem = "line is too long";
    }
    if (problem != NULL) {
        feed->status = vt_err_set(feed->err, VT_E_INVALID, "%s:%u: %s",
                                  feed->name, feed->line, problem);
        return NULL;
    }
    memcpy(out, start, len);
    out[len] = '\n';
    out[len + 1] = '\0';
    return out;
}

static int on_row(void *user, const char *section, const char *key,
                  const char *value)
{
    struct feed *feed = user;
    char where[600];

    (void)snprintf(where, sizeof where, "%s:%u", feed->name, feed->line);
    if (section[0] == '\0') {
        feed->status =
            vt_err_set(feed->err, VT_E_INVALID,
                       "%s: '%.60s' stands before any [section]", where, key);
    } else {
        feed->status = feed->fn(feed->ctx, section, key,
                                value == NULL ? "" : value, where, feed->err);
    }
    return feed->status == VT_OK;
}

vt_status vt_ini_read_text(const char *name, const char *text, size_t len,
                           vt_ini_row_fn fn, void *ctx, struct vt_err *err)
{
    struct feed feed = {.name = name,
                        .text = text,
                        .len = len,
                        .fn = fn,
                        .ctx = ctx,
                        .err = err,
                        .status = VT_OK};
    int line;

    if (len > VT_INI_FILE_MAX) {
        return vt_err_set(err, VT_E_INVALID, "%s: larger than 1 MiB", name);
    }
    line = ini_parse_stream(next_line, &feed, on_row, &feed);
    if (feed.status == VT_OK && line != 0) {
        return vt_err_set(err, VT_E_INVALID,
                          "%s:%d: neither [section], key = value nor comment",
                          name, line > 0 ? line : 0);
    }
    return feed.status;
}

/* Kubernetes makes FOLDER/NAME a link to FOLDER/..VERSION/NAME, and deletes
 * that version at each update. So the file is taken to lie in FOLDER. */
static void leave_version_folder(char *real)
{
    const char *version = strstr(real, "/..");
    const char *name = version == NULL ? NULL : strchr(version + 1, '/');
    char link[PATH_MAX];
    char target[PATH_MAX];

    if (name == NULL) {
        return;
    }
    (void)snprintf(link, sizeof link, "%.*s%s", (int)(version - real), real,
                   name);
    if (realpath(link, target) != NULL && strcmp(target, real) == 0) {
        memcpy(real, link, strlen(link) + 1);
    }
}

vt_status vt_ini_locate(const char *path, char *real, char *dir,
                        struct vt_err *err)
{
    if (realpath(path, real) == NULL) {
        return vt_err_set(err, VT_E_IO, "%s: no such file", path);
    }
    leave_version_folder(real);
    memcpy(dir, real, strlen(real) + 1);
    dir[strrchr(real, '/') - real] = '\0';
    return VT_OK;
}
