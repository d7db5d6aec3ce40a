/* SPDX-License-Identifier: Apache-2.0
 *
 * transfer.c - the client side of the routes under /files.
 */
#include "modules/hosting/files/transfer.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/status.h"

#include <stdio.h>
#include <time.h>

#define REQUEST_MS 30000u
#define RETRIES 12u
#define RETRY_NS 250000000
#define REFUSAL_MAX 120
#define THE_LIST SIZE_MAX /* in place of a chunk's index */

/* A walk over the servers. */
struct session {
    const struct vt_transfer *transfer;
    size_t at;
    struct vt_client *client; /* of that server; NULL: not made yet */
    struct vt_buf answer;
    struct vt_err why; /* of the last failure */
};

static struct session session_of(const struct vt_transfer *transfer, size_t at)
{
    return (struct session){.transfer = transfer,
                            .at = at,
                            .answer = VT_BUF_INIT(VT_CHUNKS_MAX * VT_HASH_LEN),
                            .why = VT_ERR_INIT};
}

static void session_fini(struct session *s)
{
    vt_client_free(s->client);
    vt_buf_fini(&s->answer);
}

static int is_stopped(const struct session *s)
{
    return s->transfer->stop != NULL && *s->transfer->stop != 0;
}

static void report(const struct session *s, const struct vt_chunk_list *list,
                   size_t index)
{
    const struct vt_file_progress *progress = &s->transfer->progress;

    if (progress->update != NULL) {
        progress->update(progress->ctx, (uint64_t)index * VT_CHUNK_BYTES +
                                            vt_chunk_length(list->size, index));
    }
}

/* ---- one request --------------------------------------------------------- */

/* Of the server's words, only a line of printable ASCII is passed on. */
static vt_status refusal(struct session *s, const char *url, long http)
{
    const char *text = vt_buf_text(&s->answer);
    int len = 0;

    while (len < REFUSAL_MAX && text[len] >= ' ' && text[len] <= '~') {
        len++;
    }
    return vt_err_set(&s->why, VT_E_DENIED, "%s answered HTTP %ld: %.*s", url,
                      http, len, text);
}

/* A server that is a block behind does not know a new file or grant yet. */
static int is_transient(long http, struct vt_view body, int has_pass)
{
    return http == 429 || http == 503 || (http == 404 && body.len > 0) ||
           (http == 403 && has_pass);
}

/* Returns VT_OK and s->answer, or an error in s->why. */
static vt_status request(struct session *s, size_t index, struct vt_view body)
{
    const struct vt_transfer *t = s->transfer;
    const char *url = t->servers[s->at].url;
    const struct vt_client_args args = {
        .endpoint = url, .total_timeout_ms = REQUEST_MS, .stop = t->stop};
    char id[2 * VT_HASH_LEN + 1];
    char number[24] = "";
    char path[160 + sizeof(struct vt_file_pass)];
    const int has_pass = t->pass != NULL && body.len == 0;
    vt_status status = s->client != NULL
                           ? VT_OK
                           : t->connect(t->ctx, args, &s->client, &s->why);

    vt_hex_encode(t->file->id.b, VT_HASH_LEN, id);
    if (index != THE_LIST) {
        (void)snprintf(number, sizeof number, "/%zu", index);
    }
    (void)snprintf(path, sizeof path, "/files/%.32s/%s%s%s%s", t->chain, id,
                   number, has_pass ? "?pass=" : "", has_pass ? t->pass : "");
    for (unsigned tries = 0; status == VT_OK; tries++) {
        long http;

        vt_buf_clear(&s->answer);
        status = vt_client_request(s->client, path, body, &s->answer, &s->why);
        http = vt_client_http_status(s->client);
        if (status != VT_OK || http == 200) {
            break;
        }
        if (tries == RETRIES || !is_transient(http, body, has_pass) ||
            is_stopped(s)) {
            return refusal(s, url, http);
        }
        (void)nanosleep(&(struct timespec){.tv_nsec = RETRY_NS}, NULL);
    }
    /* The client's advice to start a node is for a command's own node. */
    if (status == VT_E_IO && strstr(s->why.text, "; start one") != NULL) {
        *strstr(s->why.text, "; start one") = '\0';
    }
    return status;
}

static void pass_over(struct session *s)
{
    const struct vt_transfer *t = s->transfer;

    if (t->on_failure != NULL && !is_stopped(s)) {
        t->on_failure(t->ctx, &t->servers[s->at], &s->why);
    }
    vt_client_free(s->client);
    s->client = NULL;
    s->at++;
}

static vt_status give_up(const struct session *s, const char *what,
                         struct vt_err *err)
{
    if (is_stopped(s)) {
        return vt_err_set(err, VT_E_STATE, "interrupted");
    }
    return vt_err_set(err, VT_E_IO, "no data node %s%s%s", what,
                      s->why.text[0] == '\0' ? "" : ": ", s->why.text);
}

/* ---- down ---------------------------------------------------------------- */

/* Gets the list into *list, or one of its chunks into s->answer. Each server is
 * asked once, beginning with the one that answered last. */
static vt_status fetch(struct session *s, size_t index,
                       struct vt_chunk_list *list, struct vt_err *err)
{
    const struct vt_transfer *t = s->transfer;
    char what[48] = "the chunk list";
    char failure[64];

    if (index != THE_LIST) {
        (void)snprintf(what, sizeof what, "chunk %zu", index);
    }
    for (size_t i = 0; i < t->server_count && !is_stopped(s); i++) {
        vt_status status;

        s->at %= t->server_count;
        if (request(s, index, vt_view_of(NULL, 0)) != VT_OK) {
            pass_over(s);
            continue;
        }
        status = index == THE_LIST
                     ? vt_chunk_list_parse(vt_buf_view(&s->answer),
                                           &t->file->root, t->file->size, list)
                     : vt_chunk_check(list, index, vt_buf_view(&s->answer));
        if (status != VT_E_CORRUPT) {
            return status == VT_OK
                       ? VT_OK
                       : vt_err_set(err, status, "no memory for %s", what);
        }
        (void)vt_err_set(&s->why, status, "%s sent wrong bytes for %s",
                         t->servers[s->at].url, what);
        pass_over(s);
    }
    (void)snprintf(failure, sizeof failure, "delivers %s", what);
    return give_up(s, failure, err);
}

vt_status vt_transfer_list(const struct vt_transfer *transfer,
                           struct vt_chunk_list *out, struct vt_err *err)
{
    struct session s = session_of(transfer, 0);
    vt_status status;

    *out = (struct vt_chunk_list){0};
    status = fetch(&s, THE_LIST, out, err);
    session_fini(&s);
    return status;
}

vt_status vt_transfer_download(const struct vt_transfer *transfer,
                               const struct vt_chunk_list *list,
                               const struct vt_file_sink *sink,
                               struct vt_err *err)
{
    struct session s = session_of(transfer, 0);
    struct vt_chunk_list borrowed = *list;
    vt_status status = VT_OK;

    for (size_t i = 0; i < list->count && status == VT_OK; i++) {
        if (sink->has == NULL || !sink->has(sink->ctx, list, i)) {
            status = fetch(&s, i, &borrowed, err);
            if (status == VT_OK) {
                status = sink->write(sink->ctx, list, i, vt_buf_view(&s.answer),
                                     err);
            }
        }
        report(&s, list, i);
    }
    session_fini(&s);
    return status;
}

/* ---- up ------------------------------------------------------------------ */

struct upload {
    struct session session;
    const struct vt_chunk_list *list;
    const struct vt_file_source *source;
    uint8_t *chunk;
    uint8_t lacks[VT_CHUNKS_MAX / 8]; /* a bit for each chunk */
};

static vt_status read_chunk(struct upload *u, size_t index, struct vt_view *out,
                            struct vt_err *err)
{
    vt_status status;

    *out = vt_view_of(u->chunk, vt_chunk_length(u->list->size, index));
    status = u->source->read(u->source->ctx, (uint64_t)index * VT_CHUNK_BYTES,
                             u->chunk, out->len, err);
    if (status == VT_OK && vt_chunk_check(u->list, index, *out) != VT_OK) {
        return vt_err_set(err, VT_E_INVALID,
                          "the file has changed since it was hashed");
    }
    return status;
}

static int offer_list(struct upload *u)
{
    struct session *s = &u->session;

    if (request(s, THE_LIST, vt_chunk_list_bytes(u->list)) != VT_OK) {
        return 0;
    }
    if (s->answer.len != (u->list->count + 7) / 8) {
        (void)vt_err_set(&s->why, VT_E_CORRUPT,
                         "%s does not say which chunks it lacks",
                         s->transfer->servers[s->at].url);
        return 0;
    }
    memcpy(u->lacks, s->answer.data, s->answer.len);
    return 1;
}

/* A failure of the server is VT_OK without *is_done. */
static vt_status send_file(struct upload *u, int *is_done, struct vt_err *err)
{
    struct session *s = &u->session;

    *is_done = offer_list(u);
    for (size_t i = 0; i < u->list->count && *is_done; i++) {
        if ((u->lacks[i / 8] >> i % 8 & 1) != 0) {
            struct vt_view chunk;
            const vt_status status = read_chunk(u, i, &chunk, err);

            if (status != VT_OK) {
                return status;
            }
            *is_done = !is_stopped(s) && request(s, i, chunk) == VT_OK;
        }
        report(s, u->list, i);
    }
    return VT_OK;
}

vt_status vt_transfer_upload(const struct vt_transfer *transfer,
                             const struct vt_chunk_list *list,
                             const struct vt_file_source *source, size_t *next,
                             struct vt_err *err)
{
    struct upload u = {.session = session_of(transfer, *next),
                       .list = list,
                       .source = source,
                       .chunk = vt_alloc(VT_CHUNK_BYTES)};
    struct session *s = &u.session;
    vt_status status =
        u.chunk != NULL ? VT_OK
                        : vt_err_set(err, VT_E_NOMEM, "no memory for a chunk");
    int is_done = 0;

    while (status == VT_OK && !is_done) {
        if (s->at >= transfer->server_count || is_stopped(s)) {
            status = give_up(s, "takes the file", err);
            break;
        }
        status = send_file(&u, &is_done, err);
        if (!is_done) {
            pass_over(s);
        }
    }
    *next = s->at + (size_t)is_done;
    session_fini(s);
    vt_free(u.chunk);
    return status;
}

/* ---- ranks --------------------------------------------------------------- */

/* Rendezvous hashing: a node that comes or goes does not change the order of
 * the others. */
void vt_file_servers_rank(const struct vt_hash *id,
                          struct vt_file_server *servers, size_t count)
{
    uint64_t scores[VT_DATA_NODES_MAX];

    for (size_t i = 0; i < count && i < VT_DATA_NODES_MAX; i++) {
        const struct vt_file_server server = servers[i];
        const struct vt_view parts[] = {
            {id->b, sizeof id->b}, {server.account.b, sizeof server.account.b}};
        struct vt_hash hash;
        size_t at = i;

        vt_hash_tagged("VTC/filerank/1", parts, 2, &hash);
        for (; at > 0 && scores[at - 1] > vt_get_u64(hash.b); at--) {
            scores[at] = scores[at - 1];
            servers[at] = servers[at - 1];
        }
        scores[at] = vt_get_u64(hash.b);
        servers[at] = server;
    }
}
