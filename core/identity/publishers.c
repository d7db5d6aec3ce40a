/* SPDX-License-Identifier: Apache-2.0
 *
 * publishers.c - whose word counts now, by the folders of publishers.h.
 */
#include "identity/publishers.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/file_access.h"
#include "base/hash.h"
#include "base/log.h"
#include "base/status.h"
#include "identity/publisher_int.h"
#include "identity/register.h"

#include <dirent.h>
#include <errno.h>
#include <limits.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

struct vt_publishers {
    char dirs[VT_PUBLISHERS_DIRS_MAX][PATH_MAX];
    int64_t (*wall_ms)(void);
    pthread_mutex_t lock; /* of all below */
    struct vt_hash seen;  /* of names, sizes and times of the files */
    struct vt_publisher *list;
    size_t count;
};

/* A list on its way in. */
struct reading {
    struct vt_publisher *list;
    size_t count;
};

vt_status vt_publishers_new(const char *const dirs[VT_PUBLISHERS_DIRS_MAX],
                            int64_t (*wall_ms)(void),
                            struct vt_publishers **out, struct vt_err *err)
{
    struct vt_publishers *p = vt_alloc(sizeof *p);

    *out = p;
    if (p == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for publishers");
    }
    for (size_t i = 0; i < VT_PUBLISHERS_DIRS_MAX; i++) {
        const char *dir = dirs[i] == NULL ? "" : dirs[i];

        /* one named twice is one: `seen` would be the same whatever is in it */
        for (size_t k = 0; k < i; k++) {
            dir = strcmp(p->dirs[k], dir) == 0 ? "" : dir;
        }
        (void)snprintf(p->dirs[i], sizeof p->dirs[i], "%s", dir);
    }
    p->wall_ms = wall_ms;
    (void)pthread_mutex_init(&p->lock, NULL);
    return VT_OK;
}

void vt_publishers_free(struct vt_publishers *p)
{
    if (p != NULL) {
        (void)pthread_mutex_destroy(&p->lock);
        vt_free(p->list);
        vt_free(p);
    }
}

/* ---- reading ------------------------------------------------------------- */

static int ends_with(const char *name, const char *suffix)
{
    size_t len = strlen(name);
    size_t end = strlen(suffix);

    return len > end && strcmp(name + len - end, suffix) == 0;
}

/* Whoever may write here decides whose code this node runs. */
static vt_status check_owner(const char *path, const struct stat *st,
                             struct vt_err *err)
{
    if (vt_file_is_exposed(path, st, VT_FILE_CODE)) {
        return vt_err_set(err, VT_E_DENIED,
                          "%.120s: others may write to it (%04o), so it says "
                          "nothing about publishers: chmod go-w",
                          path, (unsigned)(st->st_mode & 07777));
    }
    if (st->st_uid != 0 && st->st_uid != geteuid()) {
        return vt_err_set(err, VT_E_DENIED,
                          "%.120s: belongs to user %lu, must be root or this "
                          "user: chown it",
                          path, (unsigned long)st->st_uid);
    }
    return VT_OK;
}

static vt_status keep(struct reading *r, const struct vt_publisher *one,
                      struct vt_err *err)
{
    if (r->count == VT_PUBLISHERS_MAX) {
        return vt_err_set(err, VT_E_LIMIT, "more than %u publishers",
                          VT_PUBLISHERS_MAX);
    }
    r->list[r->count++] = *one;
    return VT_OK;
}

static vt_status read_revoked(struct reading *r, const char *path,
                              struct vt_err *err)
{
    struct vt_publisher found[VT_PUBLISHER_CERTS_MAX];
    size_t count = 0;
    vt_status status = vt_publisher_read_all(path, found, &count, err);

    for (size_t i = 0; i < count && status == VT_OK; i++) {
        found[i].is_revoked = 1;
        status = keep(r, &found[i], err);
    }
    return status;
}

static vt_status read_file(void *ctx, const char *path, struct vt_err *err)
{
    struct reading *r = ctx;
    struct vt_err why = VT_ERR_INIT;
    struct vt_publisher one;
    struct stat st;
    vt_status status;

    if (stat(path, &st) != 0) {
        return vt_err_set(err, VT_E_IO, "%.160s: %s", path, strerror(errno));
    }
    status = check_owner(path, &st, err);
    if (status != VT_OK || ends_with(path, ".revoked")) {
        return status == VT_OK ? read_revoked(r, path, err) : status;
    }
    if (vt_publisher_read(path, &one, &why) == VT_OK) {
        return keep(r, &one, err);
    }
    vt_log("plugin", VT_LOG_WARN, "a publisher is left out: %s", why.text);
    return VT_OK;
}

/* Calls fn for each file of a publisher; a folder that is not there has none.
 */
static vt_status walk(const char *dir,
                      vt_status (*fn)(void *ctx, const char *path,
                                      struct vt_err *err),
                      void *ctx, struct vt_err *err)
{
    DIR *d = dir[0] == '\0' ? NULL : opendir(dir);
    struct dirent *entry;
    vt_status status = VT_OK;

    if (d == NULL) {
        return dir[0] == '\0' || errno == ENOENT
                   ? VT_OK
                   : vt_err_set(err, VT_E_IO, "%.160s: %s", dir,
                                strerror(errno));
    }
    while (status == VT_OK && (entry = readdir(d)) != NULL) {
        char path[PATH_MAX + NAME_MAX + 2];

        if (ends_with(entry->d_name, ".pub") ||
            ends_with(entry->d_name, ".revoked")) {
            (void)snprintf(path, sizeof path, "%s/%s", dir, entry->d_name);
            status = fn(ctx, path, err);
        }
    }
    (void)closedir(d);
    return status;
}

/* Files in any order give one sum. */
static vt_status on_look(void *ctx, const char *path, struct vt_err *err)
{
    struct vt_hash *sum = ctx;
    struct vt_hash one;
    struct stat st;
    uint8_t facts[48];
    const struct vt_view parts[] = {vt_view_str(path),
                                    vt_view_of(facts, sizeof facts)};

    (void)err;
    if (stat(path, &st) != 0) {
        memset(&st, 0, sizeof st);
    }
    vt_put_u64(facts, (uint64_t)st.st_ino);
    vt_put_u64(facts + 8, (uint64_t)st.st_size);
    vt_put_u64(facts + 16, (uint64_t)st.st_ctim.tv_sec);
    vt_put_u64(facts + 24, (uint64_t)st.st_ctim.tv_nsec);
    vt_put_u64(facts + 32, (uint64_t)st.st_mode);
    vt_put_u64(facts + 40, (uint64_t)st.st_uid);
    vt_hash_tagged("VTC/publisher-file/1", parts, 2, &one);
    for (size_t i = 0; i < sizeof one.b; i++) {
        sum->b[i] ^= one.b[i];
    }
    return VT_OK;
}

static int by_name(const void *a, const void *b)
{
    const struct vt_publisher *x = a;
    const struct vt_publisher *y = b;
    int order = strcmp(x->name, y->name);

    return order != 0 ? order : memcmp(x->key, y->key, sizeof x->key);
}

static int is_revoked(const struct reading *r, const uint8_t *key)
{
    for (size_t i = 0; i < r->count; i++) {
        if (r->list[i].is_revoked &&
            memcmp(r->list[i].key, key, VT_PUBLISHER_KEY) == 0) {
            return 1;
        }
    }
    return 0;
}

static vt_status read_dirs(struct vt_publishers *p, struct reading *r,
                           struct vt_err *err)
{
    vt_status status = VT_OK;

    for (size_t i = 0; i < VT_PUBLISHERS_DIRS_MAX && status == VT_OK; i++) {
        struct stat st;

        if (p->dirs[i][0] != '\0' && stat(p->dirs[i], &st) == 0) {
            status = check_owner(p->dirs[i], &st, err);
        }
        if (status == VT_OK) {
            status = walk(p->dirs[i], read_file, r, err);
        }
    }
    for (size_t i = 0; i < r->count; i++) {
        r->list[i].is_revoked = is_revoked(r, r->list[i].key);
    }
    return status;
}

static vt_status refresh(struct vt_publishers *p, struct vt_err *err)
{
    struct vt_hash seen = {{0}};
    struct reading r = {.count = 0};
    vt_status status = VT_OK;

    for (size_t i = 0; i < VT_PUBLISHERS_DIRS_MAX && status == VT_OK; i++) {
        status = walk(p->dirs[i], on_look, &seen, err);
    }
    if (status != VT_OK || (p->list != NULL && vt_hash_eq(&seen, &p->seen))) {
        return status;
    }
    r.list = vt_alloc_array(VT_PUBLISHERS_MAX, sizeof *r.list);
    status = r.list == NULL ? vt_err_set(err, VT_E_NOMEM, "no memory")
                            : read_dirs(p, &r, err);
    if (status != VT_OK) {
        vt_free(r.list);
        return status;
    }
    qsort(r.list, r.count, sizeof *r.list, by_name);
    vt_free(p->list);
    p->list = r.list;
    p->count = r.count;
    p->seen = seen;
    return VT_OK;
}

vt_status vt_publishers_refresh(struct vt_publishers *p, struct vt_err *err)
{
    vt_status status;

    (void)pthread_mutex_lock(&p->lock);
    status = refresh(p, err);
    (void)pthread_mutex_unlock(&p->lock);
    return status;
}

size_t vt_publishers_list(struct vt_publishers *p, struct vt_publisher *out,
                          size_t max)
{
    size_t count;

    (void)pthread_mutex_lock(&p->lock);
    count = p->count;
    if (count > 0) {
        memcpy(out, p->list, (count < max ? count : max) * sizeof *out);
    }
    (void)pthread_mutex_unlock(&p->lock);
    return count;
}

/* ---- judging ------------------------------------------------------------- */

static vt_status judge(const struct vt_publisher *one, int64_t now_ms,
                       struct vt_err *err)
{
    char day[32];

    if (one->is_revoked) {
        return vt_err_set(err, VT_E_DENIED,
                          "publisher %s is revoked: install a build of one you "
                          "trust",
                          one->name);
    }
    if (now_ms > one->not_after_ms) {
        return vt_err_set(err, VT_E_DENIED,
                          "publisher %s expired on %.10s: get a new %s.pub "
                          "(`vtchain plugin publisher` renews it) for "
                          "`vtchain plugin trust add`",
                          one->name, vt_register_time(one->not_after_ms, day),
                          one->name);
    }
    if (now_ms < one->not_before_ms) {
        return vt_err_set(
            err, VT_E_DENIED,
            "publisher %s is valid only from %.10s: check this machine's clock",
            one->name, vt_register_time(one->not_before_ms, day));
    }
    return VT_OK;
}

/* Of several certificates that fit the one that counts speaks; if none does,
 * the last one says why. */
vt_status vt_publishers_check(void *ctx, const char *name, struct vt_view text,
                              const char *signature,
                              uint8_t out_key[VT_PUBLISHER_KEY],
                              struct vt_err *err)
{
    struct vt_publishers *p = ctx;
    vt_status status = VT_E_NOTFOUND;
    int is_known = 0;

    (void)pthread_mutex_lock(&p->lock);
    for (size_t i = 0; i < p->count && status != VT_OK; i++) {
        const struct vt_publisher *one = &p->list[i];

        if (strcmp(one->name, name) == 0) {
            is_known = 1;
            if (vt_publisher_signed(one->key, text, signature)) {
                memcpy(out_key, one->key, VT_PUBLISHER_KEY);
                status = judge(one, p->wall_ms(), err);
            }
        }
    }
    (void)pthread_mutex_unlock(&p->lock);
    if (status != VT_E_NOTFOUND) {
        return status;
    }
    return is_known
               ? vt_err_set(err, VT_E_DENIED,
                            "the signature is not that of publisher %s: "
                            "install it again",
                            name)
               : vt_err_set(err, VT_E_NOTFOUND,
                            "publisher %s is not trusted here: to trust it, "
                            "run `vtchain plugin trust add` on its .pub file",
                            name);
}

vt_status vt_publishers_standing(void *ctx, const uint8_t key[VT_PUBLISHER_KEY],
                                 struct vt_err *err)
{
    struct vt_publishers *p = ctx;
    vt_status status = VT_E_NOTFOUND;

    (void)pthread_mutex_lock(&p->lock);
    for (size_t i = 0; i < p->count && status != VT_OK; i++) {
        if (memcmp(p->list[i].key, key, VT_PUBLISHER_KEY) == 0) {
            status = judge(&p->list[i], p->wall_ms(), err);
        }
    }
    (void)pthread_mutex_unlock(&p->lock);
    return status != VT_E_NOTFOUND
               ? status
               : vt_err_set(err, VT_E_DENIED,
                            "its publisher is not trusted any more: install a "
                            "build of one you trust");
}

int64_t vt_publishers_until(struct vt_publishers *p,
                            const uint8_t key[VT_PUBLISHER_KEY])
{
    int64_t until_ms = 0;

    (void)pthread_mutex_lock(&p->lock);
    for (size_t i = 0; i < p->count; i++) {
        if (memcmp(p->list[i].key, key, VT_PUBLISHER_KEY) == 0 &&
            p->list[i].not_after_ms > until_ms) {
            until_ms = p->list[i].not_after_ms;
        }
    }
    (void)pthread_mutex_unlock(&p->lock);
    return until_ms;
}
