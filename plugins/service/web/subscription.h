/* SPDX-License-Identifier: Apache-2.0
 *
 * subscription.h - what a request for /events asks for, as far as the service
 * must know it to share a stream. Thread: the server's.
 */
#ifndef WEB_SUBSCRIPTION_H
#define WEB_SUBSCRIPTION_H

#include "../common/reply.h"

#define WEB_BLOCK_DIGITS 64U
#define WEB_ID_SIZE 112U

/* A place between two events: `index` items of block `height` lie before it. */
struct web_position {
    uint64_t height, index;
    char block[WEB_BLOCK_DIGITS + 1]; /* of the event before it, or "" */
};

struct web_subscription {
    int has_position; /* otherwise it begins with the next block */
    int is_reconnect; /* the position is an event's id, and not `from` */
    struct web_position position;
    int is_shared; /* the stream is the same for all who may open it */
    int wants_block_ids;
};

/* Reads the request, and writes its target without `from`. Returns 0 if only
 * the node can judge it, or if it needs a stream of its own. */
int web_subscription_read(const struct vt_http_call *request,
                          struct web_subscription *out,
                          char target[VT_HEAD_LINE_MAX]);

/* Reads "H" or "H.I", perhaps with "@BLOCK", up to a NUL or a line's end.
 * Returns 0 if it is no event id. */
int web_position_read(const char *id, struct web_position *out);
/* Takes a block's id from the beginning of the text. Returns 0 without one. */
int web_position_set_block(struct web_position *position, const char *text);
void web_position_write(const struct web_position *position, int with_block,
                        char out[WEB_ID_SIZE]);
/* Returns less than, equal to or more than 0. It ignores the blocks. */
int web_position_cmp(const struct web_position *a,
                     const struct web_position *b);

#endif
