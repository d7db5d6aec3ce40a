/* SPDX-License-Identifier: Apache-2.0
 *
 * archives.h - the archives at which a browser's call for pruned data is
 * repeated. A page may contact only its own origin, so the service follows for
 * it, by the rules of the client SDKs. Thread: any.
 */
#ifndef VT_COMMON_ARCHIVES_H
#define VT_COMMON_ARCHIVES_H

#include <event2/buffer.h>

#define WEB_HOPS_MAX 4u
#define WEB_URL_SIZE 160u

/* It starts zeroed. */
struct web_trail {
    char urls[WEB_HOPS_MAX][WEB_URL_SIZE];
    size_t count;
    char chain[WEB_URL_SIZE]; /* as the newest pruned answer names it */
};

enum web_verdict {
    WEB_RESULT,
    WEB_ERROR,    /* one that says more than "pruned" */
    WEB_NO_ANSWER /* pruned, denied, not found, or no JSON-RPC */
};

/* Returns 1 for a single call of a method that is followed. */
int web_is_followed(const char *request, size_t len);
/* Judges the answer of the node at `source`, and adds the archives it names. */
enum web_verdict web_trail_add(struct web_trail *trail, const char *source,
                               struct evbuffer *answer);
/* Returns the call that asks for the browser's rights on the trail's chain, for
 * free(), or NULL if there is no memory. */
char *web_trail_question(const struct web_trail *trail);
/* Judges the node's answer to it. An archive cannot cut its answers down to one
 * account, so only a browser that may read everything is taken there. */
int web_may_follow(struct evbuffer *answer);

#endif
