/* SPDX-License-Identifier: Apache-2.0
 *
 * talk.c - see talk.h.
 */
#include "isolate/talk.h"

#include "base/alloc.h"
#include "base/bytes.h"

#include <errno.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/time.h>
#include <unistd.h>

#define HEAD_LEN 8u
#define IN_FIRST (64u << 10)
#define KEPT_MAX (1u << 20) /* larger buffers go when they are empty */

void vt_talk_init(struct vt_talk *talk, int fd, size_t in_max, size_t out_max)
{
    memset(talk, 0, sizeof *talk);
    talk->fd = fd;
    talk->in_max = in_max;
    vt_buf_init(&talk->out, out_max + HEAD_LEN);
}

void vt_talk_fini(struct vt_talk *talk)
{
    vt_buf_fini(&talk->out);
    vt_free(talk->in);
    talk->in = NULL;
    if (talk->fd >= 0) {
        (void)close(talk->fd);
        talk->fd = -1;
    }
}

void vt_talk_begin(struct vt_talk *talk, uint32_t kind)
{
    if (talk->out.cap > KEPT_MAX) {
        vt_buf_fini(&talk->out);
    }
    vt_buf_clear(&talk->out);
    (void)vt_buf_put_u32(&talk->out, 0);
    (void)vt_buf_put_u32(&talk->out, kind);
}

vt_status vt_talk_send(struct vt_talk *talk)
{
    size_t done = 0;

    if (talk->out.failed != VT_OK) {
        return talk->out.failed;
    }
    vt_put_u32(talk->out.data, (uint32_t)(talk->out.len - HEAD_LEN));
    while (done < talk->out.len) {
        ssize_t n = send(talk->fd, talk->out.data + done, talk->out.len - done,
                         MSG_NOSIGNAL);

        if (n <= 0 && errno != EINTR) {
            return n < 0 && errno == EAGAIN ? VT_E_STATE : VT_E_IO;
        }
        done += n > 0 ? (size_t)n : 0;
    }
    return VT_OK;
}

/* ---- receiving ----------------------------------------------------------- */

/* Room for a message of len bytes behind what was read and not used. */
static vt_status make_room(struct vt_talk *talk, size_t len)
{
    size_t have = talk->in_len - talk->in_at;
    uint8_t *more;

    if (have == 0 && talk->in_cap > KEPT_MAX && len <= KEPT_MAX) {
        vt_free(talk->in);
        talk->in = NULL;
        talk->in_cap = 0;
    }
    if (have > 0 && talk->in_at > 0) {
        memmove(talk->in, talk->in + talk->in_at, have);
    }
    talk->in_at = 0;
    talk->in_len = have;
    len = len < IN_FIRST ? IN_FIRST : len;
    if (talk->in_cap >= len) {
        return VT_OK;
    }
    more = vt_realloc(talk->in, len);
    if (more == NULL) {
        return VT_E_NOMEM;
    }
    talk->in = more;
    talk->in_cap = len;
    return VT_OK;
}

/* Nothing read is no fault when a signal came; the caller looks at the time
 * then, because the socket would begin to wait anew. */
static vt_status read_some(struct vt_talk *talk, int is_late)
{
    ssize_t n = recv(talk->fd, talk->in + talk->in_len,
                     talk->in_cap - talk->in_len, is_late ? MSG_DONTWAIT : 0);

    if (n > 0) {
        talk->in_len += (size_t)n;
        return VT_OK;
    }
    if (n < 0 && errno == EINTR) {
        return VT_OK;
    }
    return n < 0 && errno == EAGAIN ? VT_E_STATE : VT_E_IO;
}

/* Bytes that are there; the message is whole when *need are. */
static size_t look(const struct vt_talk *talk, uint64_t *need)
{
    size_t have = talk->in_len - talk->in_at;

    *need = HEAD_LEN;
    if (have >= HEAD_LEN) {
        *need += vt_get_u32(talk->in + talk->in_at);
    }
    return have;
}

/* The socket gives up by itself after the time its owner set; neither a trickle
 * of bytes nor one log line or signal after the other must stretch that. */
vt_status vt_talk_receive(struct vt_talk *talk, uint64_t until_ns,
                          uint32_t *kind, struct vt_rd *body)
{
    vt_status status;
    uint64_t need; /* the largest length and the head exceed 32 bits */

    while (look(talk, &need) < need) {
        if (need - HEAD_LEN > talk->in_max) {
            return VT_E_LIMIT;
        }
        status = make_room(talk, (size_t)need);
        if (status == VT_OK) {
            status = read_some(talk,
                               until_ns != 0 && talk->now_ns(NULL) >= until_ns);
        }
        if (status != VT_OK) {
            return status;
        }
    }
    *kind = vt_get_u32(talk->in + talk->in_at + 4);
    vt_rd_init(body, vt_view_of(talk->in + talk->in_at + HEAD_LEN,
                                (size_t)need - HEAD_LEN));
    talk->in_at += (size_t)need;
    return VT_OK;
}
