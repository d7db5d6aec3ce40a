/* SPDX-License-Identifier: Apache-2.0
 *
 * survivor.c - a running node as a source of blocks. Its log is read as for a
 * backup, which also works with nodes of release 0.2.0.
 */
#include "cli/backup/sources.h"

#include "api/codes.h"
#include "base/alloc.h"
#include "base/bytes.h"
#include "cli/json_members.h"
#include "cli/node.h"
#include "cli/scoped.h"

#include <inttypes.h>

#define CALL_MS 60000u
#define BUSY_TRIES 600u
#define BUSY_PAUSE_MS 50u
#define BODY_SPACE 1u /* height, id -> block; see core/chain/README.md */

struct survivor {
    struct vt_block_source source;
    const char *chain;
    struct vt_client *client;
    uint64_t session;
    struct vt_buf finals, bodies; /* the last page of each space */
    uint64_t gap_first, gap_end;  /* heights that it was found to lack */
};

/* Returns VT_OK, VT_E_NOTFOUND, or VT_E_IO for every other failure. */
static vt_status call(const struct survivor *s, const char *method,
                      const struct vt_json_entry *members, struct vt_json **out,
                      struct vt_err *err)
{
    SCOPED_JSON params = NULL;
    int64_t code = VT_RPC_BUSY;
    struct vt_json_maker m;

    vt_cli_params(s->chain, &m);
    vt_json_put_list(&m, members);
    if (vt_json_end(&m, &params) != VT_OK) {
        return vt_err_set(err, VT_E_IO, "%s cannot be asked", method);
    }
    for (unsigned i = 0; i < BUSY_TRIES && code == VT_RPC_BUSY; i++) {
        vt_sleep_ms(i == 0 ? 0 : BUSY_PAUSE_MS);
        if (vt_client_call(s->client, method, params, CALL_MS, out, err) ==
            VT_OK) {
            return VT_OK;
        }
        code = 0;
        (void)vt_json_get_i64(vt_client_error(s->client), "code", &code, NULL);
    }
    err->code = code == VT_RPC_NOT_FOUND ? VT_E_NOTFOUND : VT_E_IO;
    return err->code;
}

static vt_status begin_session(struct survivor *s, struct vt_err *err)
{
    SCOPED_JSON answer = NULL;
    vt_status status =
        call(s, "backup.begin", VT_JSON_LIST(NO_MEMBERS), &answer, err);

    if (status == VT_OK) {
        status = vt_json_get_u64(answer, "session", &s->session, err);
    }
    vt_buf_clear(&s->source.genesis);
    return status == VT_OK
               ? vt_json_get_hex(answer, "genesis", &s->source.genesis, err)
               : status;
}

static vt_status read_page(const struct survivor *s, uint32_t space,
                           struct vt_view after, struct vt_buf *page,
                           struct vt_err *err)
{
    uint64_t len = 0;
    vt_status status;

    vt_buf_clear(page);
    do {
        const size_t offset = page->len;
        SCOPED_JSON answer = NULL;

        status = call(s, "backup.read",
                      VT_JSON_LIST(AS_NUMBER("session", s->session),
                                   AS_NUMBER("space", space),
                                   AS_HEX("after_key", after),
                                   AS_NUMBER("offset", offset)),
                      &answer, err);
        len = vt_json_u64_or(answer, "bytes", 0);
        if (status == VT_OK &&
            (vt_json_get_hex(answer, "data", page, err) != VT_OK ||
             page->len > len || (page->len < len && page->len == offset))) {
            status =
                vt_err_set(err, VT_E_CORRUPT, "the node sent a malformed page");
        }
    } while (status == VT_OK && page->len < len);
    return status;
}

static int look_up(struct vt_view page, struct vt_view key, struct vt_view *out)
{
    struct vt_dump_record record;

    while (vt_dump_take(&page, &record)) {
        if (vt_view_eq(record.key, key)) {
            *out = record.value;
            return 1;
        }
    }
    return 0;
}

/* `after` is just below the key. *out lasts until the space is read again. */
static vt_status get(struct survivor *s, uint32_t space, struct vt_view key,
                     struct vt_view after, struct vt_view *out,
                     struct vt_err *err)
{
    struct vt_buf *page = space == BODY_SPACE ? &s->bodies : &s->finals;
    vt_status status;

    if (look_up(vt_buf_view(page), key, out)) {
        return VT_OK;
    }
    status = read_page(s, space, after, page, err);
    /* The session expires while another source is read. */
    if (status == VT_E_NOTFOUND && begin_session(s, err) == VT_OK) {
        status = read_page(s, space, after, page, err);
    }
    if (status != VT_OK) {
        return status == VT_E_NOTFOUND ? VT_E_IO : status;
    }
    return look_up(vt_buf_view(page), key, out) ? VT_OK : VT_E_NOTFOUND;
}

/* The page that was read for a missing height begins with the next one that the
 * node has. So its pruned blocks do not cost a request each. */
static void note_gap(struct survivor *s, uint64_t height)
{
    struct vt_view page = vt_buf_view(&s->finals);
    struct vt_dump_record next;

    if (vt_dump_take(&page, &next) && next.key.len == 8) {
        s->gap_first = height;
        s->gap_end = vt_get_u64be(next.key.ptr);
    }
}

static vt_status read_block(struct vt_block_source *source, uint64_t height,
                            struct vt_block **out, struct vt_buf *seal,
                            struct vt_err *err)
{
    struct survivor *s = (struct survivor *)source;
    uint8_t key[8 + VT_HASH_LEN];
    uint8_t below[8];
    struct vt_view final;
    struct vt_view body;
    vt_status status;

    *out = NULL;
    if (s->gap_first <= height && height < s->gap_end) {
        return VT_E_NOTFOUND;
    }
    vt_put_u64be(key, height);
    vt_put_u64be(below, height - 1);
    status = get(s, VT_DUMP_FINAL, vt_view_of(key, 8), vt_view_of(below, 8),
                 &final, err);
    if (status == VT_E_NOTFOUND) {
        note_gap(s, height);
    }
    if (status != VT_OK) {
        return status;
    }
    if (final.len < VT_HASH_LEN ||
        (seal != NULL && vt_buf_put(seal, final.ptr + VT_HASH_LEN,
                                    final.len - VT_HASH_LEN) != VT_OK)) {
        return vt_err_set(err, VT_E_CORRUPT, "its seal is malformed");
    }
    memcpy(key + 8, final.ptr, VT_HASH_LEN);
    status = get(s, BODY_SPACE, vt_view_of(key, sizeof key),
                 vt_view_of(key, sizeof key - 1), &body, err);
    return status == VT_OK ? vt_block_decode(body, out, err) : status;
}

static void fini(struct vt_block_source *source)
{
    struct survivor *s = (struct survivor *)source;
    struct vt_err unused = VT_ERR_INIT;
    SCOPED_JSON answer = NULL;

    if (s->session != 0) {
        (void)call(s, "backup.end",
                   VT_JSON_LIST(AS_NUMBER("session", s->session)), &answer,
                   &unused);
    }
    vt_client_free(s->client);
    vt_buf_fini(&s->finals);
    vt_buf_fini(&s->bodies);
}

/* The session begins after the status, so it has the block that is named there.
 */
static vt_status meet(struct survivor *s, const struct vt_hash *chain_id,
                      struct vt_err *err)
{
    SCOPED_JSON answer = NULL;
    struct vt_hash id;
    const vt_status status =
        call(s, "chain.status", VT_JSON_LIST(NO_MEMBERS), &answer, err);

    if (status != VT_OK) {
        return status;
    }
    if (vt_json_get_hash(answer, "chain_id", &id, NULL) != VT_OK ||
        !vt_hash_eq(&id, chain_id)) {
        return vt_err_set(err, VT_E_INVALID,
                          "it runs another chain of this name");
    }
    s->source.last = vt_json_u64_or(answer, "executed_height", 0);
    s->source.mark.custody_paused_ms =
        vt_json_u64_or(answer, "custody_paused_ms", 0);
    s->source.mark.custody_restored_ms =
        vt_json_u64_or(answer, "custody_restored_ms", 0);
    return begin_session(s, err) == VT_OK ? VT_OK : VT_E_IO;
}

vt_status vt_block_source_of_survivor(const struct vt_stopped_chain *chain,
                                      const char *endpoint,
                                      const struct vt_hash *chain_id,
                                      struct vt_block_source **out,
                                      struct vt_err *err)
{
    struct vt_cli *cli = chain->node->cli;
    struct survivor *s = vt_alloc(sizeof *s);
    vt_status status;

    *out = NULL;
    if (s == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory to ask a node");
    }
    *s = (struct survivor){
        .source = {.genesis = VT_BUF_INIT(VT_CHAIN_SHARED_MAX),
                   .is_remote = 1,
                   .is_survivor = 1,
                   .read = read_block,
                   .fini = fini},
        .chain = chain->name,
        .finals = VT_BUF_INIT(VT_DUMP_PAGE_MAX),
        .bodies = VT_BUF_INIT(VT_DUMP_PAGE_MAX)};
    (void)snprintf(s->source.label, sizeof s->source.label, "the node %.140s",
                   endpoint);
    status = vt_cli_connect_named(cli, endpoint, &s->client) == 0
                 ? meet(s, chain_id, err)
                 : vt_err_set(err, VT_E_INVALID, "%.200s", cli->message);
    if (status == VT_OK) {
        *out = &s->source;
        return VT_OK;
    }
    vt_block_sources_free(&s->source);
    return status == VT_E_NOTFOUND ? VT_OK : status;
}
