/* SPDX-License-Identifier: Apache-2.0
 *
 * A cursor fetches pages of rows. They start small, since most cursors read a
 * few keys, and grow while it moves on.
 */
#include "tx.h"

#include "reader.h"

#include <stdlib.h>
#include <string.h>

#define PAGE_ROWS_FIRST 4
#define PAGE_ROWS_MAX 1024

/* The space, a key, and one more byte to get past that key. */
#define BOUND_MAX (1 + PG_KEY_MAX + 1)

struct vt_db_cursor {
    const struct vt_db_tx *tx;
    uint8_t space;
    int beyond;      /* -1 before the first key, 1 after the last, 0 on a key */
    PGresult *page;  /* its rows are in the order of `direction` */
    PGresult *large; /* a value that its page left out */
    int direction;
    int limit, count, row;
};

vt_status pg_cursor_open(struct vt_db_tx *tx, uint32_t space,
                         struct vt_db_cursor **out)
{
    if (space >= PG_SPACES) {
        return VT_E_LIMIT;
    }
    *out = malloc(sizeof **out);
    if (*out == NULL) {
        return VT_E_NOMEM;
    }
    **out =
        (struct vt_db_cursor){.tx = tx, .space = (uint8_t)space, .beyond = -1};
    return VT_OK;
}

void pg_cursor_close(struct vt_db_cursor *cursor)
{
    if (cursor != NULL) {
        PQclear(cursor->page);
        PQclear(cursor->large);
        free(cursor);
    }
}

/* Reads from `bound` to the end of the space that lies in this direction. */
static vt_status fetch(struct vt_db_cursor *cursor, int direction,
                       struct vt_view bound, int limit)
{
    const uint8_t edge = (uint8_t)(cursor->space + (direction > 0));
    const struct vt_view end = {&edge, 1};
    const struct vt_view params[] = {
        PG_BIGINT(cursor->tx->snapshot), direction > 0 ? bound : end,
        direction > 0 ? end : bound, PG_BIGINT((uint64_t)limit)};
    PGresult *page;
    const vt_status status =
        pg_read(cursor->tx->db, direction > 0 ? PG_FORWARD : PG_BACKWARD, 4,
                params, &page, NULL);

    if (status != VT_OK) {
        return status;
    }
    PQclear(cursor->page);
    cursor->page = page;
    cursor->direction = direction;
    cursor->limit = limit;
    cursor->count = pg_field(page, 0, PG_KEY).ptr == NULL ? 0 : PQntuples(page);
    cursor->row = 0;
    cursor->beyond = cursor->count == 0 ? direction : 0;
    return VT_OK;
}

static vt_status current(struct vt_db_cursor *cursor, struct vt_view *key,
                         struct vt_view *value)
{
    struct vt_view full;
    vt_status status = VT_OK;

    if (cursor->beyond != 0) {
        return VT_E_NOTFOUND;
    }
    full = pg_field(cursor->page, cursor->row, PG_KEY);
    if (full.len < 2 || full.len > 1 + PG_KEY_MAX) {
        cursor->beyond = cursor->direction;
        return VT_E_CORRUPT;
    }
    *key = (struct vt_view){full.ptr + 1, full.len - 1};
    *value = pg_field(cursor->page, cursor->row, PG_VALUE);
    if (value->ptr == NULL) {
        PQclear(cursor->large);
        status =
            pg_read(cursor->tx->db, PG_GET, 2,
                    (struct vt_view[]){PG_BIGINT(cursor->tx->snapshot), full},
                    &cursor->large, NULL);
        *value = pg_field(cursor->large, 0, PG_VALUE);
    }
    return status == VT_OK && value->ptr == NULL ? VT_E_CORRUPT : status;
}

vt_status pg_cursor_seek(struct vt_db_cursor *cursor, struct vt_view from,
                         struct vt_view *key, struct vt_view *value)
{
    uint8_t bound[BOUND_MAX] = {cursor->space};
    const size_t len = from.len < BOUND_MAX - 1 ? from.len : BOUND_MAX - 1;
    vt_status status;

    if (len > 0) {
        memcpy(bound + 1, from.ptr, len);
    }
    status =
        fetch(cursor, 1, (struct vt_view){bound, 1 + len}, PAGE_ROWS_FIRST);
    return status == VT_OK ? current(cursor, key, value) : status;
}

/* Fetches the page that follows the cursor's place in this direction. */
static vt_status turn_page(struct vt_db_cursor *cursor, int direction)
{
    uint8_t bytes[BOUND_MAX] = {(uint8_t)(cursor->space + (direction < 0))};
    struct vt_view bound = {bytes, 1};
    int limit = PAGE_ROWS_FIRST;

    if (cursor->beyond == 0) {
        const struct vt_view here = pg_field(cursor->page, cursor->row, PG_KEY);

        /* The least key after another is that one and a zero byte. */
        memcpy(bytes, here.ptr, here.len);
        bound.len = here.len + (direction > 0);
        if (direction == cursor->direction) {
            limit = cursor->limit * (cursor->limit < PAGE_ROWS_MAX ? 4 : 1);
        }
    }
    return fetch(cursor, direction, bound, limit);
}

vt_status pg_cursor_step(struct vt_db_cursor *cursor, int32_t direction,
                         struct vt_view *key, struct vt_view *value)
{
    const int sign = direction < 0 ? -1 : 1;
    const int row = cursor->row + sign * cursor->direction;
    vt_status status = VT_OK;

    if (cursor->beyond == sign) {
        return VT_E_NOTFOUND;
    }
    if (cursor->beyond == 0 && row >= 0 && row < cursor->count) {
        cursor->row = row;
    } else if (cursor->beyond == 0 && row >= 0 && row < cursor->limit) {
        cursor->beyond = sign; /* A page that is not full is the last. */
    } else {
        status = turn_page(cursor, sign);
    }
    return status == VT_OK ? current(cursor, key, value) : status;
}
