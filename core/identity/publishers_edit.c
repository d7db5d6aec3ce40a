/* SPDX-License-Identifier: Apache-2.0
 *
 * publishers_edit.c - an operator's folder of publishers is changed; nodes that
 * run see it within a second.
 */
#include "identity/publishers.h"

#include "base/bytes.h"
#include "base/status.h"
#include "identity/publisher_int.h"

#include <dirent.h>
#include <errno.h>
#include <fnmatch.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

vt_status vt_publisher_read_all(const char *path,
                                struct vt_publisher out[VT_PUBLISHER_CERTS_MAX],
                                size_t *out_count, struct vt_err *err)
{
    STACK_OF(X509) * certs;
    vt_status status = vt_pem_read_certs(path, &certs, err);

    *out_count = 0;
    if (status != VT_OK) {
        return status;
    }
    for (int i = 0; i < sk_X509_num(certs) && status == VT_OK; i++) {
        status = vt_publisher_of(sk_X509_value(certs, i), path,
                                 &out[*out_count], err);
        *out_count += status == VT_OK;
    }
    sk_X509_pop_free(certs, X509_free);
    return status;
}

static void path_of(const char *dir, const char *name, const char *suffix,
                    char out[PATH_MAX])
{
    (void)snprintf(out, PATH_MAX, "%.3900s/%.64s%s", dir, name, suffix);
}

/* Is this key among the revoked ones of that name? */
static int is_revoked(const char *path, const uint8_t *key)
{
    struct vt_publisher found[VT_PUBLISHER_CERTS_MAX];
    size_t count = 0;

    if (access(path, F_OK) != 0) {
        return 0;
    }
    (void)vt_publisher_read_all(path, found, &count, NULL);
    while (count > 0 && memcmp(found[count - 1].key, key, sizeof found->key)) {
        count--;
    }
    return count > 0;
}

/* Is this key, under any name? out gets the file. */
static int find_revoked(const char *dir, const uint8_t *key, char out[PATH_MAX])
{
    DIR *d = opendir(dir);
    struct dirent *entry;
    int found = 0;

    while (d != NULL && !found && (entry = readdir(d)) != NULL) {
        if (fnmatch("*.revoked", entry->d_name, 0) == 0) {
            (void)snprintf(out, PATH_MAX, "%.3800s/%s", dir, entry->d_name);
            found = is_revoked(out, key);
        }
    }
    if (d != NULL) {
        (void)closedir(d);
    }
    return found;
}

/* With the one above it. Whoever runs the node reads it: the umask has no say.
 */
static vt_status make_dir(const char *dir, struct vt_err *err)
{
    char above[PATH_MAX];
    char *slash;

    (void)snprintf(above, sizeof above, "%s", dir);
    slash = strrchr(above, '/');
    if (slash != NULL && slash != above) {
        *slash = '\0';
        if (mkdir(above, 0755) == 0) {
            (void)chmod(above, 0755);
        }
    }
    if (mkdir(dir, 0755) == 0) {
        (void)chmod(dir, 0755);
        return VT_OK;
    }
    return errno == EEXIST
               ? VT_OK
               : vt_err_set(err, VT_E_IO, "%.160s: %s", dir, strerror(errno));
}

vt_status vt_publishers_add(const char *dir, const char *path,
                            struct vt_publisher *out, struct vt_err *err)
{
    char to[PATH_MAX];
    X509 *cert = NULL;
    vt_status status = vt_pem_read_cert(path, &cert, err);

    if (status != VT_OK) {
        return status;
    }
    status = vt_publisher_of(cert, path, out, err);
    if (status == VT_OK && find_revoked(dir, out->key, to)) {
        status = vt_err_set(err, VT_E_STATE,
                            "%s is revoked with this key: ask the publisher "
                            "for a new one, or delete %.120s",
                            out->name, to);
    }
    if (status == VT_OK) {
        status = make_dir(dir, err);
    }
    if (status == VT_OK) {
        path_of(dir, out->name, ".pub", to);
        status = vt_pem_write_certs(to, &cert, 1, err);
    }
    X509_free(cert);
    return status;
}

static vt_status not_there(const char *dir, const char *name,
                           struct vt_err *err)
{
    return vt_err_set(err, VT_E_NOTFOUND,
                      "%.120s has no publisher %.64s: `vtchain plugin trust "
                      "list` names them",
                      dir, name);
}

vt_status vt_publishers_remove(const char *dir, const char *name,
                               struct vt_err *err)
{
    char path[PATH_MAX];

    path_of(dir, name, ".pub", path);
    if (!vt_node_name_ok(name) || access(path, F_OK) != 0) {
        return not_there(dir, name, err);
    }
    return unlink(path) == 0
               ? VT_OK
               : vt_err_set(err, VT_E_IO, "%.160s: %s", path, strerror(errno));
}

/* Appended to what was revoked under this name before. */
static vt_status write_revoked(const char *path, X509 *cert, struct vt_err *err)
{
    X509 *all[VT_PEM_CERTS_MAX + 1];
    STACK_OF(X509) *earlier = NULL;
    size_t count = 0;
    /* Parsed rather than appended to: the file may be DER, or damaged. */
    vt_status status = access(path, F_OK) == 0
                           ? vt_pem_read_certs(path, &earlier, err)
                           : VT_OK;

    for (int i = 0; i < sk_X509_num(earlier); i++) {
        all[count++] = sk_X509_value(earlier, i);
    }
    all[count++] = cert;
    if (status == VT_OK) {
        status = vt_pem_write_certs(path, all, count, err);
    }
    sk_X509_pop_free(earlier, X509_free);
    return status;
}

/* By name, trusted or revoked already, else a file of that path. */
static int find(const char *dir, const char *who, char out[PATH_MAX])
{
    if (vt_node_name_ok(who)) {
        path_of(dir, who, ".pub", out);
        if (access(out, F_OK) == 0) {
            return 1;
        }
        path_of(dir, who, ".revoked", out);
        if (access(out, F_OK) == 0) {
            return 1;
        }
    }
    (void)snprintf(out, PATH_MAX, "%s", who);
    return access(out, F_OK) == 0;
}

vt_status vt_publishers_revoke(const char *dir, const char *who,
                               struct vt_publisher *out, struct vt_err *err)
{
    char path[PATH_MAX];
    char revoked[PATH_MAX];
    struct vt_publisher there;
    X509 *cert = NULL;
    vt_status status;

    if (!find(dir, who, path)) {
        return not_there(dir, who, err);
    }
    status = vt_pem_read_cert(path, &cert, err);
    if (status != VT_OK) {
        return status;
    }
    status = vt_publisher_of(cert, path, out, err);
    if (status == VT_OK) {
        status = make_dir(dir, err);
    }
    if (status == VT_OK) {
        out->is_revoked = 1;
        path_of(dir, out->name, ".revoked", revoked);
        if (!is_revoked(revoked, out->key)) {
            status = write_revoked(revoked, cert, err);
        }
    }
    if (status == VT_OK) { /* now of no use; another key of his stays */
        path_of(dir, out->name, ".pub", path);
        if (vt_publisher_read(path, &there, NULL) == VT_OK &&
            memcmp(there.key, out->key, sizeof there.key) == 0) {
            (void)unlink(path);
        }
    }
    X509_free(cert);
    return status;
}
