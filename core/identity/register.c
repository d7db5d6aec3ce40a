/* SPDX-License-Identifier: Apache-2.0
 *
 * register.c - see register.h. A line that a crash cut off has no newline: it
 * was never confirmed and is removed before the next one is written.
 */
#include "identity/register.h"

#include "base/alloc.h"
#include "base/status.h"
#include "base/typed.h"
#include "base/utc.h"
#include "identity/pem_file.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#define HEAD "VTChain certificates 1\n"
#define LINE_MAX_BYTES 256u

/* ---- writing ------------------------------------------------------------- */

const char *vt_register_time(int64_t ms, char out[32])
{
    return vt_utc_format(ms, 'T', out);
}

/* Where the last whole line ends; -1 with errno. */
static off_t whole_end(int fd)
{
    off_t end = lseek(fd, 0, SEEK_END);
    char last = '\n';

    while (end > 0 && pread(fd, &last, 1, end - 1) == 1 && last != '\n') {
        end--;
    }
    return last == '\n' ? end : -1;
}

static vt_status append(const char *path, const char *line, struct vt_err *err)
{
    int fd = open(path, O_RDWR | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0644);
    off_t end = -1;
    int good = fd >= 0 && flock(fd, LOCK_EX) == 0;

    if (good) {
        end = whole_end(fd);
        good = end >= 0 && ftruncate(fd, end) == 0;
    }
    if (good && end == 0) {
        good = pwrite(fd, HEAD, strlen(HEAD), 0) == (ssize_t)strlen(HEAD);
        end = (off_t)strlen(HEAD);
    }
    good = good &&
           pwrite(fd, line, strlen(line), end) == (ssize_t)strlen(line) &&
           fsync(fd) == 0;
    if (!good) {
        (void)vt_err_set(err, VT_E_IO, "%.160s: %s", path, strerror(errno));
    }
    if (fd >= 0) {
        (void)close(fd);
    }
    return good ? VT_OK : VT_E_IO;
}

vt_status vt_register_issued(const char *path, int64_t now_ms,
                             const struct vt_cert_info *cert,
                             struct vt_err *err)
{
    char line[LINE_MAX_BYTES];
    char now[32];
    char until[32];

    (void)snprintf(line, sizeof line, "%s issued %s %s %s\n",
                   vt_register_time(now_ms, now), cert->serial,
                   vt_register_time(cert->not_after_ms, until), cert->subject);
    return append(path, line, err);
}

vt_status vt_register_revoked(const char *path, int64_t now_ms,
                              const char *serial, const char *reason,
                              struct vt_err *err)
{
    char line[LINE_MAX_BYTES];
    char now[32];

    (void)snprintf(line, sizeof line, "%s revoked %s %s\n",
                   vt_register_time(now_ms, now), serial, reason);
    return append(path, line, err);
}

/* ---- reading ------------------------------------------------------------- */

struct reading {
    struct vt_register_entry *entries;
    size_t count, room;
};

static int read_time(const char *text, int64_t *out_ms)
{
    char again[32];

    return vt_typed_time(text, out_ms, NULL) == VT_OK &&
           strcmp(vt_register_time(*out_ms, again), text) == 0;
}

static int add_issued(struct reading *r, int64_t at_ms, const char *serial,
                      const char *until, const char *name)
{
    struct vt_register_entry *e;

    if (r->count == r->room) {
        const size_t room = r->room == 0 ? 64 : 2 * r->room;

        e = room > VT_REGISTER_MAX
                ? NULL
                : vt_realloc(r->entries, room * sizeof *r->entries);
        if (e == NULL) {
            return 0;
        }
        r->entries = e;
        r->room = room;
    }
    e = &r->entries[r->count];
    memset(e, 0, sizeof *e);
    e->issued_ms = at_ms;
    (void)snprintf(e->serial, sizeof e->serial, "%s", serial);
    (void)snprintf(e->name, sizeof e->name, "%s", name);
    r->count++;
    return read_time(until, &e->not_after_ms) && vt_node_name_ok(name);
}

static int add_revoked(struct reading *r, int64_t at_ms, const char *serial,
                       const char *reason)
{
    for (size_t i = r->count; i-- > 0;) {
        struct vt_register_entry *e = &r->entries[i];

        if (strcmp(e->serial, serial) == 0 && e->revoked_ms == 0) {
            e->revoked_ms = at_ms;
            (void)snprintf(e->reason, sizeof e->reason, "%s", reason);
            return 1;
        }
    }
    return 0;
}

int vt_register_word(const char **at, char *out, size_t size)
{
    const char *from = *at + strspn(*at, " ");
    size_t len = strcspn(from, " \n");

    if (len == 0 || len >= size) {
        return 0;
    }
    memcpy(out, from, len);
    out[len] = '\0';
    *at = from + len;
    return 1;
}

static int read_line(struct reading *r, const char *line)
{
    char at[32];
    char what[8];
    char serial[41];
    char third[65];
    char name[65];
    int64_t at_ms;

    if (!vt_register_word(&line, at, sizeof at) || !read_time(at, &at_ms) ||
        !vt_register_word(&line, what, sizeof what) ||
        !vt_register_word(&line, serial, sizeof serial) ||
        !vt_register_word(&line, third, sizeof third)) {
        return 0;
    }
    if (strcmp(what, "issued") == 0) {
        return vt_register_word(&line, name, sizeof name) && *line == '\0' &&
               add_issued(r, at_ms, serial, third, name);
    }
    return strcmp(what, "revoked") == 0 && *line == '\0' &&
           add_revoked(r, at_ms, serial, third);
}

static vt_status read_lines(struct reading *r, const char *path, char *text,
                            struct vt_err *err)
{
    unsigned number = 1;
    char *line = text;
    char *end;

    while ((end = strchr(line, '\n')) != NULL) {
        *end = '\0';
        if (number == 1 ? strlen(line) + 1 != strlen(HEAD) ||
                              strncmp(line, HEAD, strlen(line)) != 0
                        : !read_line(r, line)) {
            return vt_err_set(err, VT_E_CORRUPT,
                              "%.160s:%u: not a line of ours: restore the file "
                              "from a copy",
                              path, number);
        }
        line = end + 1;
        number++;
    }
    return VT_OK;
}

vt_status vt_register_read(const char *path, struct vt_register_entry **out,
                           size_t *out_count, struct vt_err *err)
{
    struct vt_buf text = VT_BUF_INIT(VT_REGISTER_MAX * LINE_MAX_BYTES);
    struct reading r = {0};
    vt_status status = vt_pem_read_text(path, &text, err);

    if (status == VT_OK) {
        (void)vt_buf_text(&text);
        status = text.failed != VT_OK
                     ? vt_err_set(err, VT_E_NOMEM, "no memory for %.160s", path)
                     : read_lines(&r, path, (char *)text.data, err);
    }
    vt_buf_fini(&text);
    if (status != VT_OK) {
        vt_free(r.entries);
        return status;
    }
    *out = r.entries;
    *out_count = r.count;
    return VT_OK;
}
