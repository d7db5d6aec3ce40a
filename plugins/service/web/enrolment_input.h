/* SPDX-License-Identifier: Apache-2.0
 *
 * enrolment_input.h - what the routes under /enrolment take from a client.
 *
 * Thread: any.
 */
#ifndef WEB_ENROLMENT_INPUT_H
#define WEB_ENROLMENT_INPUT_H

#include "../common/reply.h"
#include "enrolment_store.h"

#define WEB_NUMBER_SIZE 24u

enum web_audience {
    WEB_FOR_CUSTOMERS, /* any signed-in account, about its own request */
    WEB_FOR_READERS,   /* registrars and staff */
    WEB_FOR_REGISTRARS
};

struct web_verb {
    const char *name;
    enum web_audience audience;
    unsigned members; /* private to enrolment_input.c */
    web_store_fn *run;
};

/* It must not be copied, because `args` points into it. */
struct web_order {
    const struct web_verb *verb;
    json_t *body; /* has the texts; the owner releases it in any case */
    const char *chain;
    struct web_store_args args; /* without chain_id, account and source */
    char id[WEB_NUMBER_SIZE], from[WEB_NUMBER_SIZE];
};

/* Returns NULL if there is no such route. */
const struct web_verb *web_verb_find(const char *name);
/* Returns NULL, or a static text that says what is wrong. */
const char *web_order_parse(const struct web_verb *verb, struct vt_view body,
                            struct web_order *out);
/* A number of 24 bits for the client's IPv4 address or IPv6 network. It is too
 * short to identify one, and without the seed nobody can aim at another's. */
uint32_t web_source_of(const struct vt_http_call *request, uint64_t seed);

#endif
