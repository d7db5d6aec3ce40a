/* SPDX-License-Identifier: Apache-2.0
 *
 * stream.c - see stream.h. It sends JetStream's JSON itself, because an update
 * through libnats would reset every setting that the library does not know.
 */
#include "stream.h"

#include <jansson.h>

#include <stdio.h>
#include <stdlib.h>

/* With two, both have stored a message when it is acknowledged. */
#define SAFE_REPLICAS 2

struct exchange {
    natsConnection *conn;
    const struct nats_where *where;
    struct nats_stream *out;
    json_t *reply; /* the last one */
};

static json_int_t error_code(const struct exchange *x)
{
    return json_integer_value(
        json_object_get(json_object_get(x->reply, "error"), "err_code"));
}

/* Returns NATS_ERR if the reply is an error. The request may be NULL. */
static natsStatus ask(struct exchange *x, const char *verb,
                      const json_t *request)
{
    char *body = json_dumps(request, JSON_COMPACT);
    char subject[sizeof x->where->stream + 32];
    natsMsg *msg = nullptr;
    const json_t *error;
    const char *words;
    natsStatus s = NATS_NO_MEMORY;

    (void)snprintf(subject, sizeof subject, "$JS.API.STREAM.%s.%s", verb,
                   x->where->stream);
    if (body != nullptr || request == nullptr) {
        s = natsConnection_RequestString(&msg, x->conn, subject, body,
                                         (int64_t)x->where->wait_ms);
    }
    free(body);
    json_decref(x->reply);
    x->reply = s != NATS_OK
                   ? nullptr
                   : json_loadb(natsMsg_GetData(msg),
                                (size_t)natsMsg_GetDataLength(msg), 0, nullptr);
    natsMsg_Destroy(msg);
    error = json_object_get(x->reply, "error");
    words = json_string_value(json_object_get(error, "description"));
    x->out->refusal[0] = '\0';
    if (s != NATS_OK || json_is_object(json_object_get(x->reply, "config"))) {
        return s;
    }
    (void)snprintf(x->out->refusal, sizeof x->out->refusal,
                   "the stream %s cannot be set up: %s", x->where->stream,
                   words != nullptr ? words : "the reply is malformed");
    return NATS_ERR;
}

static natsStatus configure(struct exchange *x, const char *verb,
                            json_t *config, json_int_t replicas)
{
    return json_object_set_new(config, "num_replicas",
                               json_integer(replicas)) == 0
               ? ask(x, verb, config)
               : NATS_NO_MEMORY;
}

static bool lacks_servers(const struct exchange *x)
{
    return error_code(x) == JSClusterNoPeersErr ||
           error_code(x) == JSInsufficientResourcesErr;
}

/* Asks for as many replicas as the cluster can place. `present` is 0 for a new
 * stream. */
static natsStatus replicate(struct exchange *x, json_t *config,
                            json_int_t present)
{
    const char *verb = present == 0 ? "CREATE" : "UPDATE";
    json_int_t count = x->where->replicas;
    natsStatus s = configure(x, verb, config, count);

    if (error_code(x) == JSStreamReplicasNotSupportedErr) {
        return present == 0 ? configure(x, verb, config, 1) : NATS_OK;
    }
    while (lacks_servers(x) && --count > present && count >= SAFE_REPLICAS) {
        s = configure(x, verb, config, count);
    }
    x->out->is_complete = s == NATS_OK && count == x->where->replicas;
    if (s == NATS_ERR && present >= SAFE_REPLICAS) {
        return NATS_OK;
    }
    return lacks_servers(x) ? NATS_TOO_FEW_SERVERS : s;
}

natsStatus nats_stream_ensure(natsConnection *conn,
                              const struct nats_where *where,
                              struct nats_stream *out)
{
    struct exchange x = {.conn = conn, .where = where, .out = out};
    natsStatus s = ask(&x, "INFO", nullptr);
    json_t *config = json_incref(json_object_get(x.reply, "config"));
    const json_int_t present =
        json_integer_value(json_object_get(config, "num_replicas"));
    const bool is_clustered =
        json_object_get(json_object_get(x.reply, "cluster"), "name") != nullptr;

    out->is_complete = true;
    if (error_code(&x) == JSStreamNotFoundErr) {
        json_decref(config);
        config = json_pack("{s:s, s:[s+], s:s}", "name", where->stream,
                           "subjects", where->subject, ".>", "storage", "file");
        s = replicate(&x, config, 0);
    } else if (s == NATS_OK && is_clustered && present < where->replicas) {
        s = replicate(&x, config, present);
    }
    if (s == NATS_OK) {
        out->refusal[0] = '\0';
    }
    json_decref(config);
    json_decref(x.reply);
    return s;
}
