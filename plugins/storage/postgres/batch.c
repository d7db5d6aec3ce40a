/* SPDX-License-Identifier: Apache-2.0
 *
 * A binary array is five 32-bit numbers in network byte order, and then each
 * element as its length and its bytes. The length of NULL is -1.
 */
#include "batch.h"

#include <arpa/inet.h>
#include <stdlib.h>
#include <string.h>

#define PART_BYTES ((size_t)256 << 10)
#define PART_ROWS 2048u
#define HEADER_SIZE (5 * sizeof(uint32_t))
#define BYTEA_OID 17u

static void measure(void *ctx, const struct pg_change *change)
{
    struct pg_batch *batch = ctx;

    if (change->key.len > batch->keys.len) {
        batch->keys.len = change->key.len;
    }
    if (change->value.len > batch->values.len) {
        batch->values.len = change->value.len;
    }
}

/* A part is sent once it is full, so it exceeds its size by at most one row. */
int pg_batch_reserve(struct pg_batch *batch)
{
    const size_t base = PART_BYTES + sizeof(uint32_t);

    pg_changes_visit(batch->changes, measure, batch);
    batch->keys.bytes = malloc(2 * base + batch->keys.len + batch->values.len);
    if (batch->keys.bytes == NULL) {
        return 0;
    }
    batch->values.bytes = batch->keys.bytes + base + batch->keys.len;
    return 1;
}

void pg_batch_free(struct pg_batch *batch)
{
    free(batch->keys.bytes);
}

static void append(struct pg_array *array, struct vt_view element)
{
    const uint32_t len =
        htonl(element.ptr == NULL ? UINT32_MAX : (uint32_t)element.len);

    memcpy(array->bytes + array->len, &len, sizeof len);
    array->len += sizeof len;
    if (element.ptr != NULL) {
        memcpy(array->bytes + array->len, element.ptr, element.len);
        array->len += element.len;
    }
}

static struct vt_view finished(const struct pg_array *array, uint32_t rows)
{
    /* Dimensions, whether NULL may occur, type, length and first index. */
    const uint32_t header[] = {htonl(1), htonl(1), htonl(BYTEA_OID),
                               htonl(rows), htonl(1)};

    memcpy(array->bytes, header, sizeof header);
    return (struct vt_view){array->bytes, array->len};
}

static void start_part(struct pg_batch *batch, uint64_t part)
{
    batch->part = part;
    batch->rows = 0;
    batch->keys.len = HEADER_SIZE;
    batch->values.len = HEADER_SIZE;
}

static void send_part(const struct pg_batch *batch)
{
    pg_send(batch->connection, PG_COLLECT, 1,
            (struct vt_view[]){PG_BIGINT(batch->horizon)});
    pg_send(batch->connection, PG_INSERT, 4,
            (struct vt_view[]){PG_BIGINT(batch->number), PG_BIGINT(batch->part),
                               finished(&batch->keys, batch->rows),
                               finished(&batch->values, batch->rows)});
}

static void add_row(void *ctx, const struct pg_change *change)
{
    struct pg_batch *batch = ctx;

    if (batch->rows == PART_ROWS ||
        batch->keys.len + batch->values.len > PART_BYTES) {
        send_part(batch);
        (void)pg_flush(batch->connection);
        start_part(batch, batch->part + 1);
    }
    append(&batch->keys, change->key);
    append(&batch->values, change->value);
    batch->rows++;
}

void pg_batch_send(struct pg_batch *batch, struct pg_connection *c)
{
    batch->connection = c;
    start_part(batch, 0);
    pg_changes_visit(batch->changes, add_row, batch);
    send_part(batch);
}
