/* SPDX-License-Identifier: Apache-2.0
 *
 * dump_session.c - the dump of a running chain, which a client reads page by
 * page. It holds a read transaction on each store, so neither new blocks nor
 * pruning wait for it.
 */
#include "base/bytes.h"
#include "base/status.h"
#include "chain/driver/driver.h"

#define IDLE_NS (VT_DUMP_IDLE_S * 1000 * VT_MS)

void vt_dump_session_fini(struct vt_dump_session *s)
{
    vt_dump_end(&s->dump);
    vt_file_walk_fini(&s->files);
    vt_buf_fini(&s->page);
    s->expires_ns = 0;
}

uint64_t vt_dump_session_deadline(const struct vt_dump_session *s)
{
    return s->expires_ns == 0 || s->request != NULL ? UINT64_MAX
                                                    : s->expires_ns;
}

static int is_open(const struct vt_dump_session *s, uint64_t number)
{
    return s->expires_ns != 0 && s->number == number;
}

/* A change of epoch or state waits until all jobs have ended. */
static int is_busy(const struct vt_chain *chain)
{
    return chain->dump.request != NULL || chain->ctx.is_stopping ||
           (chain->ctx.is_suspended && !chain->ctx.is_halted);
}

static vt_status refuse_busy(struct vt_err *err)
{
    return vt_err_set(err, VT_E_STATE,
                      "the chain is busy with another read, a new epoch or a "
                      "snapshot; try again");
}

vt_status vt_chain_dump_begin(struct vt_chain *chain, uint64_t *out_session,
                              struct vt_err *err)
{
    struct vt_dump_session *s = &chain->dump;
    struct vt_world *world = chain->ctx.args.world;
    const uint64_t now_ms = (uint64_t)world->ops->wall_ms(world);
    struct vt_store_set stores = {.at = {chain->ctx.args.log}};
    struct vt_hash before;
    struct vt_hash after;
    vt_status status;

    for (uint32_t i = 0; i < VT_LEDGER_COUNT; i++) {
        stores.at[VT_STORE_LEDGER + i] = chain->ctx.args.ledger[i];
    }
    if (is_busy(chain)) {
        return refuse_busy(err);
    }
    /* Its restore elsewhere would begin the history again. */
    if (vt_disk_has_lost_blocks(&chain->disk)) {
        return vt_err_set(err, VT_E_CORRUPT,
                          "this node has lost final blocks of the chain, so a "
                          "backup would lack them; see `vtchain doctor`, or "
                          "back up another node");
    }
    vt_dump_session_fini(s);
    vt_buf_init(&s->page, VT_DUMP_PAGE_MAX);
    /* A checkpoint's pages and blocks stay until the next one is written. */
    vt_inspect_stamp(chain->ctx.args.ledger, &before);
    status = vt_dump_begin(&s->dump, &stores, err);
    vt_inspect_stamp(chain->ctx.args.ledger, &after);
    if (status == VT_OK && !vt_hash_eq(&before, &after)) {
        status = refuse_busy(err);
    }
    if (status != VT_OK) {
        vt_dump_session_fini(s);
        return status;
    }
    /* The time keeps a reader from going on in a session of a later start. */
    s->number = now_ms > s->number ? now_ms : s->number + 1;
    s->expires_ns = vt_ctx_now(&chain->ctx) + IDLE_NS;
    *out_session = s->number;
    vt_ctx_leave(&chain->ctx);
    return VT_OK;
}

int vt_chain_dump_end(struct vt_chain *chain, uint64_t session)
{
    if (!is_open(&chain->dump, session) || chain->dump.request != NULL) {
        return 0;
    }
    vt_dump_session_fini(&chain->dump);
    return 1;
}

static void read_page(struct vt_job *job)
{
    struct vt_dump_session *s = VT_CONTAINER(job, struct vt_dump_session, job);
    struct vt_dump_request *r = s->request;
    const struct vt_view after = vt_view_of(r->after, r->after_len);
    struct vt_hash hash;

    r->status =
        r->space < VT_DUMP_FILES
            ? vt_dump_page(&s->dump, r->space, after, &s->page, &r->err)
            : vt_file_page(&s->files, r->roots, after, &s->page, &r->err);
    if (r->status == VT_OK && !vt_hash_is_zero(&r->known)) {
        vt_hash_plain(s->page.data, s->page.len, &hash);
        r->is_known = vt_hash_eq(&hash, &r->known);
    }
}

static void answer(const struct vt_dump_session *s, struct vt_dump_request *r)
{
    if (r->status == VT_OK && !r->is_known && r->offset < s->page.len) {
        const size_t left = s->page.len - (size_t)r->offset;

        r->slice = vt_view_of(s->page.data + r->offset,
                              left < VT_DUMP_SLICE ? left : VT_DUMP_SLICE);
    }
    r->page_len = r->status == VT_OK ? s->page.len : 0;
    r->done(r);
}

static void page_done(struct vt_job *job)
{
    struct vt_dump_session *s = VT_CONTAINER(job, struct vt_dump_session, job);
    struct vt_dump_request *r = s->request;

    s->request = NULL;
    answer(s, r);
}

void vt_chain_dump_read(struct vt_chain *chain, struct vt_dump_request *r)
{
    struct vt_dump_session *s = &chain->dump;

    if (!is_open(s, r->session)) {
        r->status = vt_err_set(&r->err, VT_E_NOTFOUND,
                               "the backup session has ended: it was idle, "
                               "another backup began, or the chain was "
                               "reopened; begin again");
    } else if (is_busy(chain)) {
        r->status = refuse_busy(&r->err);
    } else {
        s->expires_ns = vt_ctx_now(&chain->ctx) + IDLE_NS;
    }
    if (r->status == VT_OK && r->offset == 0) {
        s->request = r;
        if (vt_ctx_run(&chain->ctx, VT_LANE_POOL, &s->job, VT_STAGE_STATE,
                       read_page, page_done) == VT_OK) {
            return;
        }
        s->request = NULL;
        r->status = refuse_busy(&r->err);
    }
    answer(s, r);
}
