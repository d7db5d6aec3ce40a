/* SPDX-License-Identifier: Apache-2.0
 *
 * cursors.h - how far named subscribers have come, kept in a file. Private to
 * core/api; thread: loop.
 *
 * Each cursor has a place of its own in the file, written twice in turns, so
 * that a torn write leaves the one before. It is not synced: after a power cut
 * a cursor may stand where it stood seconds before, and events come again.
 */
#ifndef VT_API_CURSORS_H
#define VT_API_CURSORS_H

#include "base/hash.h"

#define VT_CURSORS_MAX 1024u /* of all chains */
#define VT_CURSOR_NAME_MAX 63u

/* Where to go on: in the block of this height, behind so many of its
 * transactions. The event of a block comes behind those of its transactions. */
struct vt_place {
    uint64_t height;
    uint32_t txs;
};
#define VT_EVENT_ID_MAX 26u /* "HEIGHT" or "HEIGHT.NUMBER", digits */
/* Behind the event with this id. 0: it is no id. */
int vt_place_read(const char *id, struct vt_place *out);
/* Id of the event before this place, "" when there is none. */
void vt_place_id(const struct vt_place *place, char out[VT_EVENT_ID_MAX + 1]);
static inline int vt_place_cmp(const struct vt_place *a,
                               const struct vt_place *b)
{
    return a->height != b->height ? (a->height > b->height ? 1 : -1)
                                  : (a->txs > b->txs) - (a->txs < b->txs);
}

/* The height of the event before this place; 0 if there is none. */
static inline uint64_t vt_place_block(const struct vt_place *place)
{
    return place->height - (place->txs == 0 && place->height > 0);
}

/* The newest block of which a reader has had events. It tells histories apart.
 */
struct vt_seen {
    uint64_t height;
    struct vt_hash id; /* zero if it is not known */
    int is_checked;    /* against the running chain; it is not stored */
};
static inline int vt_seen_is_known(const struct vt_seen *seen)
{
    return !vt_hash_is_zero(&seen->id);
}
/* Reads the id of the block before a place. Returns 0 if it is none. */
int vt_seen_read(struct vt_view hex, const struct vt_place *place,
                 struct vt_seen *out);
/* As vt_place_read, for an id that may end with "@" and its block's id. */
int vt_position_read(struct vt_view text, struct vt_place *place,
                     struct vt_seen *seen);

struct vt_cursor {
    char name[VT_CURSOR_NAME_MAX + 1]; /* "": nobody's */
    struct vt_hash chain;              /* or a client's scope within one */
    struct vt_hash chain_id;
    struct vt_place at; /* all before it is acknowledged */
    struct vt_seen seen;
    /* No event was sent since events.seek, so whatever its client acknowledges
     * is from before that. */
    int is_sought;
    uint64_t writes;
    /* These are not stored. */
    struct vt_hash rival; /* the chain's block in place of `seen`, or zero */
    uint32_t generation;  /* rises when older acknowledgements become void */
};
static inline int vt_cursor_is_forked(const struct vt_cursor *cursor)
{
    return !vt_hash_is_zero(&cursor->rival);
}

struct vt_cursors;

/* Reads what is there; path NULL keeps nothing. Returns VT_OK, VT_E_IO with the
 * cure, VT_E_NOMEM. */
vt_status vt_cursors_open(const char *path, struct vt_cursors **out,
                          struct vt_err *err);
/* NULL is fine. */
void vt_cursors_close(struct vt_cursors *cursors);
/* 1..63 of A-Z a-z 0-9 . _ - */
int vt_cursor_name_ok(const char *name);
/* NULL: there is none of that name. Lives until it is removed. */
struct vt_cursor *vt_cursors_find(struct vt_cursors *cursors,
                                  const struct vt_hash *chain,
                                  const char *name);
/* The first one of a chain behind last (NULL: from the beginning). */
struct vt_cursor *vt_cursors_next(struct vt_cursors *cursors,
                                  const struct vt_hash *chain,
                                  const struct vt_cursor *last);
/* The number of cursors in a scope, or with NULL in all. */
size_t vt_cursors_count(const struct vt_cursors *cursors,
                        const struct vt_hash *scope);
/* A new one. Returns VT_OK, VT_E_LIMIT when there are too many, VT_E_IO. */
vt_status vt_cursors_add(struct vt_cursors *cursors,
                         const struct vt_hash *chain, const char *name,
                         const struct vt_place *at, struct vt_cursor **out);
/* Says which chain a cursor in a client's scope follows. Returns as the next
 * function. */
vt_status vt_cursors_set_chain(struct vt_cursors *cursors,
                               struct vt_cursor *cursor,
                               const struct vt_hash *chain_id);
/* The first one behind last (NULL: from the beginning) that follows a chain, in
 * whatever scope. */
struct vt_cursor *vt_cursors_following(struct vt_cursors *cursors,
                                       const struct vt_hash *chain_id,
                                       const struct vt_cursor *last);
/* Forward; a place it has passed changes nothing. Returns VT_OK, VT_E_IO. */
vt_status vt_cursors_move(struct vt_cursors *cursors, struct vt_cursor *cursor,
                          const struct vt_place *at);
/* To any place, with its block. Returns as the previous function. */
vt_status vt_cursors_set(struct vt_cursors *cursors, struct vt_cursor *cursor,
                         const struct vt_place *at, const struct vt_seen *seen);
/* Clears `is_sought`. Returns as the previous function. */
vt_status vt_cursors_end_seek(struct vt_cursors *cursors,
                              struct vt_cursor *cursor);
vt_status vt_cursors_remove(struct vt_cursors *cursors,
                            struct vt_cursor *cursor);

#endif
