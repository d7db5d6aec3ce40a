/* SPDX-License-Identifier: Apache-2.0
 *
 * catalog.h - the objects of one chain in a bucket. Objects are numbered, so
 * they are found by bisection, without a list or a manifest. Private to
 * core/archive. Thread: any, but only one thread writes.
 *
 * Functions return VT_OK, VT_E_IO, VT_E_NOMEM, or VT_E_CORRUPT for an object
 * that is damaged, foreign, missing or of an unknown format. Errors name it.
 */
#ifndef VT_ARCHIVE_CATALOG_H
#define VT_ARCHIVE_CATALOG_H

#include "archive/bucket.h"
#include "archive/object.h"

#include <pthread.h>

#define VT_CATALOG_CACHE 256u
#define VT_CATALOG_DAMAGES 16u

/* A frame whose checksum has failed. It is free while the kind is 0. */
struct vt_damage {
    struct vt_object_name name;
    uint32_t frame;
};

/* The segments or the snapshots that are complete. */
struct vt_series {
    uint64_t count;
    struct vt_object_header newest; /* zero if there is none */
};

struct vt_contents {
    uint8_t archive_id[16];
    struct vt_series segments, snapshots;
};

struct vt_catalog {
    struct vt_bucket *bucket;
    struct vt_hash chain_id;
    uint64_t gap; /* the last height of the gap that it fills, or 0 */
    /* A scan leaves out the newest objects if they are lost or damaged. The
     * writer stores them again, and a restore reports the segments. */
    int rewrites_newest;
    /* Readers get no block from this height on, because it may belong to
     * another history. 0 refuses nothing. */
    _Atomic uint64_t refused_from;
    pthread_mutex_t lock; /* of all below */
    struct vt_contents contents;
    struct vt_object cache[VT_CATALOG_CACHE]; /* tables of at most 16 KiB */
    /* What reads have found. An entry that is pushed out comes back with the
     * next read of its frame. */
    struct vt_damage damages[VT_CATALOG_DAMAGES];
    uint32_t damage_count; /* so far */
};

/* Takes over the bucket. The catalog is empty until it is published. */
void vt_catalog_init(struct vt_catalog *catalog, struct vt_bucket *bucket,
                     const struct vt_hash *chain_id);
void vt_catalog_fini(struct vt_catalog *catalog);

/* Finds out what the bucket holds, and makes that durable. An empty archive
 * gets a new id. Readers see nothing until the next vt_catalog_publish. */
vt_status vt_catalog_scan(struct vt_catalog *catalog, struct vt_contents *out,
                          struct vt_err *err);
/* Publishes what a bucket holds that may have lost objects, without writing.
 * The counts include the lost ones, and `newest` is the last intact one. */
vt_status vt_catalog_survey(struct vt_catalog *catalog, struct vt_contents *out,
                            struct vt_err *err);
void vt_catalog_publish(struct vt_catalog *catalog,
                        const struct vt_contents *contents);
struct vt_contents vt_catalog_contents(struct vt_catalog *catalog);

/* Gives the object's name in the bucket, and returns `out`. */
const char *vt_catalog_path(const struct vt_catalog *catalog,
                            struct vt_object_name name,
                            char out[VT_OBJECT_NAME_MAX]);
void vt_catalog_uncache(struct vt_catalog *catalog, struct vt_object_name name);

/* Reads the table of an object; the caller ends it with vt_object_fini. */
vt_status vt_catalog_open(struct vt_catalog *catalog,
                          struct vt_object_name name, struct vt_object *out,
                          struct vt_err *err);
/* Returns VT_OK if the object exists, and VT_E_NOTFOUND if it does not. */
vt_status vt_catalog_has(const struct vt_catalog *catalog,
                         struct vt_object_name name, struct vt_err *err);
/* Asks the bucket, not the cache, whether the object is still there. */
vt_status vt_catalog_confirm(struct vt_catalog *catalog,
                             struct vt_object_name name, struct vt_err *err);
/* The same with its header. Returns VT_E_NOTFOUND for one that must be written
 * again: it is missing, or its table or a frame that was read is damaged. */
vt_status vt_catalog_probe(struct vt_catalog *catalog,
                           struct vt_object_name name,
                           struct vt_object_header *out, struct vt_err *err);
/* Opens the last object of a series whose first height is at most `height`.
 * Also returns VT_E_NOTFOUND. */
vt_status vt_catalog_seek(struct vt_catalog *catalog,
                          const struct vt_series *series, uint64_t height,
                          struct vt_object *out, struct vt_err *err);
/* Replaces the content of `out` with a frame's plain bytes. */
vt_status vt_catalog_read(struct vt_catalog *catalog,
                          const struct vt_object *object, uint32_t frame,
                          struct vt_buf *out, struct vt_err *err);
/* Reports an object whose checksums hold but whose content is wrong. */
vt_status vt_catalog_malformed(const struct vt_catalog *catalog,
                               struct vt_object_name name, struct vt_err *err);

/* Stores an object durably, after adding both ids to the header. It may be
 * repeated. It replaces a damaged object, whose bytes get another name. Also
 * returns VT_E_STATE if the name has other content that is intact, foreign or
 * of an unknown format, and VT_E_LIMIT. */
vt_status vt_catalog_write(struct vt_catalog *catalog,
                           struct vt_object_header *header,
                           const struct vt_object_writer *writer,
                           struct vt_err *err);

#endif
