/* SPDX-License-Identifier: Apache-2.0
 *
 * memory.h - the bucket of check_archive.c, which lies in memory and can fail.
 */
#ifndef VT_ARCHIVE_TESTS_MEMORY_H
#define VT_ARCHIVE_TESTS_MEMORY_H

#include "archive/bucket.h"
#include "base/rng.h"
#include "base/status.h"
#include "unit/suite.h"

#include <stdio.h>

#define OBJECTS_MAX 4096u
#define OK(call) ck_assert_msg((call) == VT_OK, "%s: %s", #call, err.text)

static struct vt_err err = VT_ERR_INIT;
static struct vt_rng rng;

static struct stored {
    char name[VT_OBJECT_NAME_MAX];
    struct vt_buf bytes;
} objects[OBJECTS_MAX];
static size_t object_count, reads;
static uint64_t failure_percent;
static int refuses_replacing;
static size_t short_read; /* the number of a read that gives no bytes */

static struct stored *find(const char *name)
{
    for (size_t i = 0; i < object_count; i++) {
        if (strcmp(objects[i].name + 65, name + 65) == 0) {
            return &objects[i];
        }
    }
    return NULL;
}

/* The name follows the chain's id. */
static struct stored *named(const char *name)
{
    char whole[VT_OBJECT_NAME_MAX];

    (void)snprintf(whole, sizeof whole, "%064d/%s", 0, name);
    return find(whole);
}

static int fails(void)
{
    return vt_rng_chance(&rng, failure_percent, 100);
}

static vt_status create(struct vt_bucket *bucket, const char *name,
                        struct vt_view bytes, struct vt_err *why)
{
    struct stored *object = &objects[object_count];

    (void)bucket;
    if (fails() || find(name) != NULL) {
        return vt_err_set(why, find(name) ? VT_E_STATE : VT_E_IO, "refused");
    }
    ck_assert_uint_lt(object_count++, OBJECTS_MAX);
    (void)snprintf(object->name, sizeof object->name, "%s", name);
    vt_buf_init(&object->bytes, bytes.len);
    OK(vt_buf_put(&object->bytes, bytes.ptr, bytes.len));
    return fails() ? vt_err_set(why, VT_E_IO, "the answer is lost") : VT_OK;
}

static vt_status read_range(struct vt_bucket *bucket, const char *name,
                            uint64_t offset, size_t len, struct vt_buf *out,
                            struct vt_err *why)
{
    const struct stored *object = find(name);
    size_t left;

    (void)bucket;
    reads++;
    if (object == NULL) {
        return vt_err_set(why, VT_E_NOTFOUND, "absent");
    }
    left = offset < object->bytes.len ? object->bytes.len - (size_t)offset : 0;
    return left == 0 || reads == short_read
               ? VT_OK
               : vt_buf_put(out, object->bytes.data + offset,
                            len < left ? len : left);
}

static void close_nothing(struct vt_bucket *bucket)
{
    (void)bucket;
}

static vt_status replace(struct vt_bucket *bucket, const char *name,
                         struct vt_view bytes, struct vt_err *why)
{
    struct vt_buf *stored = &find(name)->bytes;

    (void)bucket;
    if (refuses_replacing) {
        return vt_err_set(why, VT_E_IO, "refused");
    }
    vt_buf_fini(stored);
    vt_buf_init(stored, bytes.len);
    return vt_buf_put(stored, bytes.ptr, bytes.len);
}

static struct vt_bucket memory = {create, read_range, NULL, close_nothing,
                                  replace};

#endif
