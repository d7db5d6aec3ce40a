/* SPDX-License-Identifier: Apache-2.0
 *
 * credentials.c - see credentials.h. Names have no letter case and other lines
 * are ignored, so the file may be an AWS credentials file with one profile.
 */
#include "archive/credentials.h"

#include "base/bytes.h"
#include "base/file_access.h"
#include "base/status.h"
#include "base/text.h"
#include "identity/secret.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <strings.h>
#include <sys/stat.h>
#include <unistd.h>

#define FILE_MAX 16384u

static const char *const names[VT_S3_CREDENTIALS] = {
    "AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY", "AWS_SESSION_TOKEN"};

static vt_status set(struct vt_s3_credentials *out, size_t which,
                     struct vt_view value, struct vt_err *err)
{
    int is_good = value.len <= VT_CREDENTIAL_MAX;

    if (out->value[which][0] != '\0') {
        return vt_err_set(err, VT_E_INVALID,
                          "%s is given twice; keep one profile", names[which]);
    }
    /* The values end up in header fields. */
    for (size_t i = 0; i < value.len; i++) {
        is_good &= value.ptr[i] > ' ' && value.ptr[i] <= '~';
    }
    if (!is_good) {
        return vt_err_set(err, VT_E_INVALID,
                          "%s must be at most %u printable ASCII characters "
                          "without spaces",
                          names[which], VT_CREDENTIAL_MAX);
    }
    if (value.len > 0) {
        memcpy(out->value[which], value.ptr, value.len);
    }
    return VT_OK;
}

static vt_status check_complete(const struct vt_s3_credentials *c,
                                struct vt_err *err)
{
    for (size_t i = 0; i < VT_S3_SESSION; i++) {
        if (c->value[i][0] == '\0') {
            return vt_err_set(err, VT_E_INVALID, "%s is missing", names[i]);
        }
    }
    return VT_OK;
}

static vt_status take_line(struct vt_view line, struct vt_s3_credentials *out,
                           struct vt_err *err)
{
    const uint8_t *equals =
        line.len == 0 ? NULL : memchr(line.ptr, '=', line.len);
    const size_t at = equals == NULL ? 0 : (size_t)(equals - line.ptr);
    const struct vt_view name = vt_text_trim(vt_view_of(line.ptr, at));

    for (size_t i = 0; equals != NULL && i < VT_S3_CREDENTIALS; i++) {
        if (name.len == strlen(names[i]) &&
            strncasecmp((const char *)name.ptr, names[i], name.len) == 0) {
            return set(
                out, i,
                vt_text_unquote(vt_view_of(equals + 1, line.len - at - 1)),
                err);
        }
    }
    return VT_OK;
}

vt_status vt_s3_credentials_parse(struct vt_view text,
                                  struct vt_s3_credentials *out,
                                  struct vt_err *err)
{
    struct vt_view line;
    vt_status status = VT_OK;

    memset(out, 0, sizeof *out);
    while (status == VT_OK && vt_text_next_line(&text, &line)) {
        status = take_line(line, out, err);
    }
    return status == VT_OK ? check_complete(out, err) : status;
}

static vt_status read_file(const char *path, struct vt_s3_credentials *out,
                           struct vt_err *err)
{
    struct vt_secret *text = vt_secret_new(FILE_MAX);
    const int fd = open(path, O_RDONLY | O_CLOEXEC);
    struct stat info;
    vt_status status;

    if (text == NULL || fd < 0 || fstat(fd, &info) != 0) {
        status = vt_err_set(err, VT_E_INVALID, "%s", strerror(errno));
    } else if (vt_file_is_exposed(path, &info, VT_FILE_GROUP_SECRET)) {
        status = vt_err_set(err, VT_E_INVALID,
                            "every user can read it; run `chmod o=` on it");
    } else {
        status = vt_secret_read_text(fd, "the file", text, err);
        if (status == VT_OK) {
            status = vt_s3_credentials_parse(vt_secret_view(text), out, err);
        }
    }
    if (fd >= 0) {
        (void)close(fd);
    }
    vt_secret_free(text);
    return status;
}

static vt_status read_environment(struct vt_s3_credentials *out,
                                  struct vt_err *err)
{
    vt_status status = VT_OK;

    memset(out, 0, sizeof *out);
    for (size_t i = 0; i < VT_S3_CREDENTIALS && status == VT_OK; i++) {
        const char *value = getenv(names[i]);

        status = set(out, i, vt_view_str(value == NULL ? "" : value), err);
    }
    return status == VT_OK ? check_complete(out, err) : status;
}

vt_status vt_s3_credentials_load(const char *path,
                                 struct vt_s3_credentials *out,
                                 struct vt_err *err)
{
    if (path[0] == '\0') {
        return read_environment(out, err) == VT_OK
                   ? VT_OK
                   : vt_err_wrap(err, "[archive] credentials names no file, "
                                      "and in the environment");
    }
    return read_file(path, out, err) == VT_OK
               ? VT_OK
               : vt_err_wrap(err, "[archive] credentials %.120s", path);
}
