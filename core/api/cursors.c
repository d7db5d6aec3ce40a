/* SPDX-License-Identifier: Apache-2.0
 *
 * cursors.c - a table of named places in a file, one write for each change.
 */
#include "api/cursors.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/status.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define COPY 256u /* bytes of each of the two copies */
#define HEIGHT_DIGITS_MAX 15u
#define NUMBER_DIGITS_MAX 10u

/* Copy: u64 writes, u64 height, u32 transactions, name in 64 bytes, chain id,
 * hash of all before it; then the id of the chain, or zeros if it is the same.
 * Then the u64 height and the id of the block that it has seen, a second hash
 * of all before it, and a byte that is 1 if it is sought. Release 0.2.0 ignores
 * these four, and writes zeros. */
#define AT_NAME 20u
#define AT_CHAIN 84u
#define AT_HASH 116u
#define AT_CHAIN_ID 148u
#define AT_SEEN 180u
#define AT_SEEN_HASH 220u
#define AT_SOUGHT 252u

struct vt_cursors {
    int fd; /* -1: kept in memory alone */
    struct vt_cursor list[VT_CURSORS_MAX];
};

int vt_place_read(const char *id, struct vt_place *out)
{
    static const char digits[] = "0123456789";
    const size_t height = strspn(id, digits);
    const char *more = id + height + (id[height] == '.');
    const size_t number = strspn(more, digits);
    unsigned long long txs = strtoull(more, NULL, 10);

    if (height == 0 || height > HEIGHT_DIGITS_MAX || more[number] != '\0' ||
        (id[height] == '.') != (number > 0) || number > NUMBER_DIGITS_MAX ||
        txs > UINT32_MAX) {
        return 0;
    }
    out->height = strtoull(id, NULL, 10) + (number == 0);
    out->txs = (uint32_t)txs;
    return 1;
}

int vt_position_read(struct vt_view text, struct vt_place *place,
                     struct vt_seen *seen)
{
    const uint8_t *at = text.len == 0 ? NULL : memchr(text.ptr, '@', text.len);
    const size_t len = at == NULL ? text.len : (size_t)(at - text.ptr);
    char id[VT_EVENT_ID_MAX + 1] = "";

    *seen = (struct vt_seen){0};
    if (len == 0 || len > VT_EVENT_ID_MAX) {
        return 0;
    }
    memcpy(id, text.ptr, len);
    return vt_place_read(id, place) &&
           (at == NULL ||
            vt_seen_read(vt_view_of(at + 1, text.len - len - 1), place, seen));
}

int vt_seen_read(struct vt_view hex, const struct vt_place *place,
                 struct vt_seen *out)
{
    *out = (struct vt_seen){.height = vt_place_block(place)};
    return vt_hex_decode((const char *)hex.ptr, hex.len, out->id.b,
                         sizeof out->id.b) == 0;
}

void vt_place_id(const struct vt_place *place, char out[VT_EVENT_ID_MAX + 1])
{
    out[0] = '\0';
    if (place->txs > 0) {
        (void)snprintf(out, VT_EVENT_ID_MAX + 1, "%" PRIu64 ".%u",
                       place->height, (unsigned)place->txs);
    } else if (place->height > 0) {
        (void)snprintf(out, VT_EVENT_ID_MAX + 1, "%" PRIu64, place->height - 1);
    }
}

int vt_cursor_name_ok(const char *name)
{
    const size_t len = strspn(name, "abcdefghijklmnopqrstuvwxyz"
                                    "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-");

    return len > 0 && len <= VT_CURSOR_NAME_MAX && name[len] == '\0';
}

/* ---- the file ------------------------------------------------------------ */

static void hash_copy(const uint8_t copy[COPY], struct vt_hash *out)
{
    vt_hash_bytes("VTC/cursor/1", copy, AT_HASH, out);
}

static void hash_seen(const uint8_t copy[COPY], struct vt_hash *out)
{
    vt_hash_bytes("VTC/cursor/2", copy, AT_SEEN_HASH, out);
}

static vt_status save(const struct vt_cursors *cursors,
                      struct vt_cursor *cursor)
{
    const off_t place = (off_t)(cursor - cursors->list) * 2 * COPY;
    uint8_t copy[COPY] = {0};
    struct vt_hash hash;

    cursor->writes++;
    vt_put_u64(copy, cursor->writes);
    vt_put_u64(copy + 8, cursor->at.height);
    vt_put_u32(copy + 16, cursor->at.txs);
    memcpy(copy + AT_NAME, cursor->name, sizeof cursor->name);
    memcpy(copy + AT_CHAIN, cursor->chain.b, 32);
    hash_copy(copy, &hash);
    memcpy(copy + AT_HASH, hash.b, 32);
    memcpy(copy + AT_CHAIN_ID, cursor->chain_id.b, 32);
    vt_put_u64(copy + AT_SEEN, cursor->seen.height);
    memcpy(copy + AT_SEEN + 8, cursor->seen.id.b, 32);
    hash_seen(copy, &hash);
    memcpy(copy + AT_SEEN_HASH, hash.b, 32);
    copy[AT_SOUGHT] = cursor->is_sought != 0;
    return cursors->fd < 0 ||
                   pwrite(cursors->fd, copy, COPY,
                          place + (off_t)(cursor->writes % 2 * COPY)) == COPY
               ? VT_OK
               : VT_E_IO;
}

static void load(struct vt_cursor *cursor, const uint8_t copy[COPY])
{
    const uint64_t writes = vt_get_u64(copy);
    struct vt_hash hash;

    hash_copy(copy, &hash);
    if (writes <= cursor->writes || memcmp(hash.b, copy + AT_HASH, 32) != 0) {
        return;
    }
    cursor->writes = writes;
    cursor->at.height = vt_get_u64(copy + 8);
    cursor->at.txs = vt_get_u32(copy + 16);
    memcpy(cursor->name, copy + AT_NAME, sizeof cursor->name);
    memcpy(cursor->chain.b, copy + AT_CHAIN, 32);
    memcpy(cursor->chain_id.b, copy + AT_CHAIN_ID, 32);
    cursor->is_sought = copy[AT_SOUGHT] == 1;
    cursor->seen = (struct vt_seen){0};
    hash_seen(copy, &hash);
    if (memcmp(hash.b, copy + AT_SEEN_HASH, 32) == 0) {
        cursor->seen.height = vt_get_u64(copy + AT_SEEN);
        memcpy(cursor->seen.id.b, copy + AT_SEEN + 8, 32);
    }
}

static vt_status load_all(struct vt_cursors *cursors, const char *path,
                          struct vt_err *err)
{
    uint8_t copy[COPY];
    ssize_t got = COPY;

    cursors->fd = open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0600);
    for (size_t i = 0; cursors->fd >= 0 && i < 2 * VT_CURSORS_MAX; i++) {
        got = pread(cursors->fd, copy, COPY, (off_t)(i * COPY));
        if (got != COPY) {
            break; /* as far as it was ever written */
        }
        load(&cursors->list[i / 2], copy);
    }
    return cursors->fd < 0 || got < 0
               ? vt_err_set(err, VT_E_IO,
                            "%s, which stores the subscription cursors: %s",
                            path, strerror(errno))
               : VT_OK;
}

vt_status vt_cursors_open(const char *path, struct vt_cursors **out,
                          struct vt_err *err)
{
    struct vt_cursors *cursors = vt_alloc(sizeof *cursors);
    vt_status status = VT_OK;

    if (cursors == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for cursors");
    }
    cursors->fd = -1;
    if (path != NULL) {
        status = load_all(cursors, path, err);
    }
    if (status != VT_OK) {
        vt_cursors_close(cursors);
        return status;
    }
    *out = cursors;
    return VT_OK;
}

void vt_cursors_close(struct vt_cursors *cursors)
{
    if (cursors != NULL) {
        if (cursors->fd >= 0) {
            (void)close(cursors->fd);
        }
        vt_free(cursors);
    }
}

/* ---- the table ----------------------------------------------------------- */

struct vt_cursor *vt_cursors_next(struct vt_cursors *cursors,
                                  const struct vt_hash *chain,
                                  const struct vt_cursor *last)
{
    size_t i = last == NULL ? 0 : (size_t)(last - cursors->list) + 1;

    for (; i < VT_CURSORS_MAX; i++) {
        if (cursors->list[i].name[0] != '\0' &&
            vt_hash_eq(&cursors->list[i].chain, chain)) {
            return &cursors->list[i];
        }
    }
    return NULL;
}

struct vt_cursor *vt_cursors_find(struct vt_cursors *cursors,
                                  const struct vt_hash *chain, const char *name)
{
    struct vt_cursor *cursor = NULL;

    do {
        cursor = vt_cursors_next(cursors, chain, cursor);
    } while (cursor != NULL && strcmp(cursor->name, name) != 0);
    return cursor;
}

size_t vt_cursors_count(const struct vt_cursors *cursors,
                        const struct vt_hash *scope)
{
    size_t count = 0;

    for (size_t i = 0; i < VT_CURSORS_MAX; i++) {
        count +=
            cursors->list[i].name[0] != '\0' &&
            (scope == nullptr || vt_hash_eq(&cursors->list[i].chain, scope));
    }
    return count;
}

vt_status vt_cursors_add(struct vt_cursors *cursors,
                         const struct vt_hash *chain, const char *name,
                         const struct vt_place *at, struct vt_cursor **out)
{
    struct vt_cursor *cursor = cursors->list;
    vt_status status;

    while (cursor < cursors->list + VT_CURSORS_MAX && cursor->name[0] != '\0') {
        cursor++;
    }
    if (cursor == cursors->list + VT_CURSORS_MAX) {
        return VT_E_LIMIT;
    }
    (void)snprintf(cursor->name, sizeof cursor->name, "%s", name);
    cursor->chain = *chain;
    cursor->chain_id = (struct vt_hash){{0}};
    cursor->is_sought = 0;
    cursor->generation++;
    status = vt_cursors_set(cursors, cursor, at, &(struct vt_seen){0});
    if (status != VT_OK) {
        cursor->name[0] = '\0';
        return status;
    }
    *out = cursor;
    return VT_OK;
}

vt_status vt_cursors_set_chain(struct vt_cursors *cursors,
                               struct vt_cursor *cursor,
                               const struct vt_hash *chain_id)
{
    if (vt_hash_eq(&cursor->chain, chain_id) ||
        vt_hash_eq(&cursor->chain_id, chain_id)) {
        return VT_OK;
    }
    cursor->chain_id = *chain_id;
    return save(cursors, cursor);
}

struct vt_cursor *vt_cursors_following(struct vt_cursors *cursors,
                                       const struct vt_hash *chain_id,
                                       const struct vt_cursor *last)
{
    size_t i = last == NULL ? 0 : (size_t)(last - cursors->list) + 1;

    for (; i < VT_CURSORS_MAX; i++) {
        struct vt_cursor *cursor = &cursors->list[i];

        if (cursor->name[0] != '\0' &&
            (vt_hash_eq(&cursor->chain, chain_id) ||
             vt_hash_eq(&cursor->chain_id, chain_id))) {
            return cursor;
        }
    }
    return NULL;
}

vt_status vt_cursors_move(struct vt_cursors *cursors, struct vt_cursor *cursor,
                          const struct vt_place *at)
{
    if (vt_place_cmp(at, &cursor->at) <= 0) {
        return VT_OK;
    }
    cursor->at = *at;
    return save(cursors, cursor);
}

vt_status vt_cursors_set(struct vt_cursors *cursors, struct vt_cursor *cursor,
                         const struct vt_place *at, const struct vt_seen *seen)
{
    cursor->at = *at;
    cursor->seen = *seen;
    cursor->rival = (struct vt_hash){{0}};
    return save(cursors, cursor);
}

vt_status vt_cursors_end_seek(struct vt_cursors *cursors,
                              struct vt_cursor *cursor)
{
    if (!cursor->is_sought) {
        return VT_OK;
    }
    cursor->is_sought = 0;
    return save(cursors, cursor);
}

vt_status vt_cursors_remove(struct vt_cursors *cursors,
                            struct vt_cursor *cursor)
{
    memset(cursor->name, 0, sizeof cursor->name);
    return save(cursors, cursor);
}
