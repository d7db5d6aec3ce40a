/* SPDX-License-Identifier: Apache-2.0
 *
 * head.h - the strict reader of an HTTP/1 request head.
 *
 * By the rules of RFC 9112 and RFC 9110, and where these leave a server the
 * choice, the narrow one: what two readers could understand differently is
 * refused. Pure: no sockets, no clock, nothing allocated. Thread: any.
 */
#ifndef VT_HTTP_HEAD_H
#define VT_HTTP_HEAD_H

#include <vt/types.h>

#define VT_HEAD_MAX 16384u     /* bytes of a whole head */
#define VT_HEAD_LINE_MAX 2048u /* bytes of the request line */
#define VT_HEAD_FIELDS_MAX 64u
#define VT_HEAD_EVENT_ID_MAX 26U
#define VT_ORIGIN_MAX 255U
#define VT_ADDRESS_TEXT 46U /* an IP address and a NUL */

/* Why a request is refused: an HTTP status and words for its sender. */
struct vt_head_fault {
    int status;
    const char *text; /* static */
};

/* Looks for the end of a head in bytes that come piece by piece. */
struct vt_head_scan {
    size_t done; /* bytes looked at */
    size_t line; /* start of the current line */
    uint32_t lines;
    int takes_long_line; /* see struct vt_head_rules */
};

/* bytes is all that came so far. Returns VT_OK and the head's length with its
 * empty line; VT_E_STATE when more is needed; VT_E_INVALID with *fault as soon
 * as no head can come of it. */
vt_status vt_head_scan(struct vt_head_scan *scan, struct vt_view bytes,
                       size_t *out_len, struct vt_head_fault *fault);

enum vt_http_method {
    VT_HTTP_GET,
    VT_HTTP_POST,
    VT_HTTP_OPTIONS,
    VT_HTTP_HEAD,
    VT_HTTP_PUT, /* these two need is_for_pages */
    VT_HTTP_DELETE
};
#define VT_HTTP_METHODS "GET, HEAD, POST, OPTIONS"

const char *vt_head_method_name(enum vt_http_method method);
/* Whether c may be part of a method, a field name or another token. */
int vt_head_is_token_char(uint8_t c);

/* What this server is willing to be called and to take. */
struct vt_head_rules {
    const char *host; /* as configured, without port; "" for a socket */
    int is_exposed;   /* answers to any literal address */
    uint64_t body_max_bytes;
    const char *hosts, *origins; /* see vt_allowlist_has */
    int is_tls;
    int admits_extensions; /* of browsers, as if `origins` listed them */
    int takes_long_line;   /* the request line may fill the head */
    /* The server shows pages to a browser. It also takes PUT, DELETE, a POST
     * without a length and the characters that browsers leave unencoded in a
     * target, and it streams to HTTP/1.0 clients. Its handler must check Host
     * and Origin, because the rule differs from path to path. */
    int is_for_pages;
    /* What a refused Host or Origin is told; NULL names the keys of [api]. */
    const char *site_refusal;
};

struct vt_head {
    enum vt_http_method method;
    int is_http10;
    int wants_close;
    int wants_continue;           /* Expect: 100-continue */
    int wants_events;             /* Accept names text/event-stream */
    int is_chunked;               /* see chunked.h */
    uint64_t content_length;      /* 0 without a body, or if it is chunked */
    struct vt_view target;        /* origin-form, borrowed from the bytes */
    struct vt_view host;          /* with port, borrowed */
    struct vt_view origin;        /* borrowed; empty without */
    struct vt_view last_event_id; /* digits, dots, borrowed; empty without */
    struct vt_view token;       /* of Authorization: Bearer; ptr NULL without */
    struct vt_view cors_origin; /* an Origin on the allowlist, or empty */
    struct vt_view forwarded_for; /* last entry of X-Forwarded-For */
    int is_forwarded;             /* it has a field that proxies add */
};

/* head is a whole one, as vt_head_scan found it. Returns VT_OK and *out;
 * VT_E_INVALID with *fault. */
vt_status vt_head_parse(struct vt_view head, const struct vt_head_rules *rules,
                        struct vt_head *out, struct vt_head_fault *fault);

/* Returns the value of the first field of that name in a head that has passed
 * vt_head_parse, or an empty view. */
struct vt_view vt_head_field(struct vt_view head, const char *name);

/* The parts of vt_head_parse about who is asked and who asks, in head_host.c. A
 * page that was given our address under its own site's name fails by the first,
 * for it cannot choose the Host its browser sends. Return as vt_head_parse. */
vt_status vt_head_check_host(struct vt_view host,
                             const struct vt_head_rules *rules,
                             struct vt_head_fault *fault);
vt_status vt_head_check_origin(struct vt_view origin, struct vt_view host,
                               const struct vt_head_rules *rules,
                               struct vt_head_fault *fault);
/* Whether the list has "*" or, ignoring case, this entry. Commas or spaces
 * separate the entries, and a NULL list is empty. */
int vt_allowlist_has(const char *list, struct vt_view entry);

#endif
