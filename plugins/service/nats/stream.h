/* SPDX-License-Identifier: Apache-2.0
 *
 * stream.h - creates the JetStream stream, and keeps it on several servers of a
 * cluster. Private to the plugin; one thread.
 */
#ifndef NATS_STREAM_H
#define NATS_STREAM_H

#include "sender.h"

#include <nats/nats.h>

/* libnats has no status for this, and never returns that one here. */
#define NATS_TOO_FEW_SERVERS NATS_INSUFFICIENT_BUFFER

struct nats_stream {
    bool is_complete;  /* it has all the replicas that it should */
    char refusal[256]; /* the server's words, or "" */
};

/* Returns NATS_OK once an acknowledged message survives the loss of a server,
 * or there is no cluster, or the options ask for one replica. Returns
 * NATS_TOO_FEW_SERVERS if the cluster has no room for a second replica. */
natsStatus nats_stream_ensure(natsConnection *conn,
                              const struct nats_where *where,
                              struct nats_stream *out);

#endif
