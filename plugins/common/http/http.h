/* SPDX-License-Identifier: Apache-2.0
 *
 * http.h - the calls of an HTTP server (gate.h): requests that come in, answers
 * and streams that go out.
 * Thread: loop.
 */
#ifndef VT_HTTP_HTTP_H
#define VT_HTTP_HTTP_H

#include "gate.h"

/* Answers that wait for their clients, all together; beyond it the long ones
 * are replaced by 503. */
#define VT_HTTP_BACKLOGS_MAX 67108864u
#define VT_HTTP_SHORT_MAX 65536u
#define VT_HTTP_EVENTS_PATH "/events"
#define VT_HTTP_EVENTS_TYPE "text/event-stream"

/* The functions that read the request may be called, and their results used,
 * until the answer has ended or the client is gone. */
const struct vt_head *vt_http_head(const struct vt_http_call *call);
enum vt_http_method vt_http_method(const struct vt_http_call *call);
/* The value of a header field; empty if the request has none. */
struct vt_view vt_http_field(const struct vt_http_call *call, const char *name);
const struct vt_gate_client *vt_http_client(const struct vt_http_call *call);
/* Path as it came, without the query. */
struct vt_view vt_http_path(const struct vt_http_call *call);
/* The same, percent-decoded. It begins with a slash and has no NUL inside. */
void vt_http_decode_path(const struct vt_http_call *call,
                         char out[VT_HEAD_LINE_MAX]);
/* The query as it came, without the "?". */
struct vt_view vt_http_raw_query(const struct vt_http_call *call);
/* Parameter `index` of the query, decoded, into key and value of size bytes
 * each. Returns VT_OK, VT_E_NOTFOUND behind the last one, VT_E_INVALID when it
 * is not of the form key=value or too long. */
vt_status vt_http_query(const struct vt_http_call *call, size_t index,
                        char *key, char *value, size_t size);
struct vt_view vt_http_body(struct vt_http_call *call);

/* Counts a new call against its caller's share of the connections. Returns
 * false if it has answered with 503. Only a call that is answered at once may
 * do without. */
bool vt_http_admit(struct vt_http_call *call, struct vt_claimant claimant);
/* For an owner that checks no credentials: the caller of a new call by its
 * token or else its address, or by another name. */
struct vt_claimant vt_http_claimant(const struct vt_http_call *call);
struct vt_claimant vt_http_claimant_named(struct vt_view name);
/* Whether an admitted call may have one more of `limit` places, of which each
 * open request holds at most one. */
bool vt_http_has_share(const struct vt_http_call *call, size_t used,
                       size_t limit);
/* Whether its caller's share of VT_HTTP_BACKLOGS_MAX has room for `held` bytes
 * that the server does not have yet. All callers have `used` such bytes. */
bool vt_http_has_room(const struct vt_http_call *call, size_t held,
                      size_t used);

/* fn when the client goes away before the answer, which must still be given.
 */
void vt_http_on_gone(struct vt_http_call *call, void (*fn)(void *ctx),
                     void *ctx);
/* Adds a header field to the coming answer, unless the value has a line end. */
void vt_http_add_field(struct vt_http_call *call, const char *name,
                       const char *value);
/* Answers and ends the call. A HEAD gets only the body's length. The server
 * frees `owned`, a block from malloc that holds the body, or copies the body if
 * that is NULL. With a type, here and below, it adds the API's header fields;
 * with NULL only Date and those about the length and the connection. */
void vt_http_send(struct vt_http_call *call, int status, const char *type,
                  struct vt_view body, void *owned);
/* The same with a line of text. */
void vt_http_answer_text(struct vt_http_call *call, int status,
                         const char *text);
/* The same for a refusal that will pass. An EventSource gives up on any status
 * but 200, so it gets a stream that ends at once, and reconnects. */
void vt_http_answer_later(struct vt_http_call *call, int status,
                          const char *text);
/* Answers a HEAD with the header fields of a stream, and ends the call. */
void vt_http_answer_stream_head(struct vt_http_call *call, const char *type);

/* Starts an answer without end. Returns VT_OK; VT_E_UNSUPPORTED when a client
 * speaks HTTP/1.0 without is_for_pages, the call is still to be answered then.
 */
vt_status vt_http_stream(struct vt_http_call *call, const char *type,
                         void (*on_drained)(void *ctx), void *ctx);
vt_status vt_http_put(struct vt_http_call *call, struct vt_view bytes);
size_t vt_http_backlog(const struct vt_http_call *call);
/* Ends the stream and the call. */
void vt_http_end(struct vt_http_call *call);

/* Answers 101, and makes the call a stream in both directions, whose bytes pass
 * unchanged. on_input drains what it takes. The client must not be gone. */
void vt_http_upgrade(struct vt_http_call *call, const char *protocol,
                     void (*on_input)(void *ctx, struct evbuffer *in),
                     void (*on_drained)(void *ctx), void *ctx);
/* Stops or resumes the reading of such a stream. */
void vt_http_pause(struct vt_http_call *call, int is_paused);

#endif
