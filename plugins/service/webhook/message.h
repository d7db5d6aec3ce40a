/* SPDX-License-Identifier: Apache-2.0
 *
 * message.h - the payload, id and signature of the Standard Webhooks
 * specification. Arguments are borrowed. Thread: any.
 */
#ifndef WEBHOOK_MESSAGE_H
#define WEBHOOK_MESSAGE_H

#include "../common/worker.h"
#include "filter.h"

#include <jansson.h>

#define WEBHOOK_SECRET_MIN 24u
#define WEBHOOK_SECRET_MAX 64u
#define WEBHOOK_SIGNATURE_SIZE 48u /* "v1,", 44 of Base64 and a NUL */

struct webhook_secret {
    unsigned char bytes[WEBHOOK_SECRET_MAX + 2]; /* and Base64's padding */
    size_t len;                                  /* 0: there is none */
};

struct webhook_message {
    char id[96];
    char *body; /* the caller frees it */
    size_t len;
};

/* The Unix time in seconds, also after 2038. */
long long webhook_now(void);
/* Reads "whsec_" and Base64. Returns 0 if the text is anything else. */
int webhook_secret_parse(const char *text, struct webhook_secret *out);
/* `data` is the event's parsed JSON. Returns 0 if there is no memory. */
int webhook_message_make(const struct sv_event *event, const json_t *data,
                         const struct webhook_filter *filter,
                         struct webhook_message *out);
/* Signs one attempt, made at this Unix time. Returns 0 if there is no memory.
 */
int webhook_message_sign(const struct webhook_message *message,
                         long long timestamp,
                         const struct webhook_secret *secret,
                         char out[WEBHOOK_SIGNATURE_SIZE]);

#endif
