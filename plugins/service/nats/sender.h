/* SPDX-License-Identifier: Apache-2.0
 *
 * sender.h - the door to libnats: one connection, and batches of events that
 * are either all safe at the server or are sent again. Private to the plugin;
 * one thread.
 */
#ifndef NATS_SENDER_H
#define NATS_SENDER_H

#include "../common/worker.h"

#define NATS_TEXT_MAX 512u

/* Texts may be "": not used. */
struct nats_where {
    char url[NATS_TEXT_MAX]; /* one or several, with commas between */
    char subject[64];        /* what all subjects begin with */
    char stream[64];         /* of JetStream; made when it is not there */
    char credentials[NATS_TEXT_MAX];
    char ca[NATS_TEXT_MAX], certificate[NATS_TEXT_MAX], key[NATS_TEXT_MAX];
    uint32_t replicas; /* of the stream, in a cluster */
    uint64_t wait_ms;  /* for an answer */
};

enum nats_outcome {
    NATS_DELIVERED,
    NATS_UNREACHABLE, /* no server answered, which may pass by itself */
    NATS_REFUSED      /* an operator must change something */
};

struct nats_sender;

/* Does not connect. NULL: no memory. */
struct nats_sender *nats_sender_new(const struct nats_where *where);
void nats_sender_free(struct nats_sender *sender);
/* Connects if need be and sends the list from first up to, but without, end.
 * Unless the server has accepted all of it, *why is set to the cause and its
 * cure, and lives until the next call. */
enum nats_outcome nats_sender_send(struct nats_sender *sender,
                                   const struct sv_event *first,
                                   const struct sv_event *end,
                                   const char **why);

#endif
