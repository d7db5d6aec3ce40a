/* SPDX-License-Identifier: Apache-2.0
 *
 * web_server.h - how `app dev` and `ide` use the HTTP server of api/server.h.
 * It listens on 127.0.0.1, and refuses requests whose Host or Origin is not its
 * own, so that other sites in the developer's browser cannot use it.
 * Thread: main.
 */
#ifndef VT_CLI_WEB_SERVER_H
#define VT_CLI_WEB_SERVER_H

#include "api/server.h"
#include "cli/cli.h"

enum vt_web_status {
    VT_WEB_OK = 200,
    VT_WEB_BAD_REQUEST = 400,
    VT_WEB_UNAUTHORIZED = 401,
    VT_WEB_FORBIDDEN = 403,
    VT_WEB_NOT_FOUND = 404,
    VT_WEB_CONFLICT = 409,
    VT_WEB_TOO_LARGE = 413,
    VT_WEB_FAILED = 500,
    VT_WEB_UNAVAILABLE = 503
};

/* The strings and the body last until the handler returns or replies. */
struct vt_web_request {
    struct vt_http_call *exchange; /* lasts until the reply */
    const char *method;            /* GET also stands for HEAD */
    const char *path;              /* decoded; begins with a slash */
    struct vt_view body;
};

struct vt_web_server {
    /* It replies to each request once: at once, or before vt_web_server_fini.
     */
    void (*handle)(void *ctx, const struct vt_web_request *request);
    void *ctx;
    size_t body_max;
    uint32_t answer_ms; /* the longest wait for a reply; 0: the API's */
    /* NULL, or the one path that a document without an origin may ask for. */
    const char *public_path;
    /* vt_web_server_open sets the rest. */
    char host[24]; /* 127.0.0.1:PORT */
    struct event_base *base;
    struct vt_http *http;
};

/* Takes the first free port from `port` on. Returns 0 or an exit code; call
 * vt_web_server_fini in any case. A zeroed server is fine for that too. */
int vt_web_server_open(struct vt_web_server *server, struct vt_cli *cli,
                       uint16_t port);
/* Answers requests for this long. */
void vt_web_server_turn(struct vt_web_server *server, uint32_t ms);
/* Lets a handler end the current turn early. */
void vt_web_server_end_turn(struct vt_web_server *server);
void vt_web_server_fini(struct vt_web_server *server);

/* Returns the media type for a file name; static. */
const char *vt_web_media_type(const char *path);

void vt_web_reply(struct vt_http_call *exchange, enum vt_web_status status,
                  const char *type, struct vt_view body);
/* Ends m, and replies with its value. */
void vt_web_reply_json(struct vt_http_call *exchange, enum vt_web_status status,
                       struct vt_json_maker *m);
/* Replies with an error in the form that commands print with --json. */
void vt_web_refuse(struct vt_http_call *exchange, enum vt_web_status status,
                   const char *code, const char *message);
/* Passes one JSON-RPC call on to the command's node, and waits for it. */
void vt_web_forward_call(const struct vt_web_request *request,
                         struct vt_cli *cli);

#endif
