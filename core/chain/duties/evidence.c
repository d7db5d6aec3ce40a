/* SPDX-License-Identifier: Apache-2.0
 *
 * evidence.c - who was caught lying: what the engines of a chain proved, judged
 * here by the engine's own check, kept in the log and listed for people.
 *
 * One record per epoch, member and kind: the first. What comes after it is
 * counted only, so that a liar can neither fill the disk nor push another one's
 * record out.
 */
#include "base/alloc.h"
#include "base/bytes.h"
#include "base/log.h"
#include "base/status.h"
#include "chain/duties/duties.h"
#include "modules/staking/staking.h"

#include <inttypes.h>
#include <string.h>

#define HEAD 12u /* time and length of the first item, before the items */

void vt_evidence_of(const struct vt_evidence_record *r,
                    struct vt_tx_evidence *out)
{
    out->epoch = r->epoch;
    out->kind = r->kind;
    out->a = vt_view_of(r->items, r->a_len);
    out->b = vt_view_of(r->items + r->a_len, r->b_len);
}

/* The engine's word is not enough: its pure check, the one that anybody else
 * would ask, must name the same member. */
static int convicts(const struct vt_duties *duties,
                    const struct vt_evidence_record *r, struct vt_err *err)
{
    struct vt_tx_evidence evidence;
    uint32_t member;
    int is_good;

    vt_evidence_of(r, &evidence);
    return vt_evidence_judge(duties->epochs, &evidence, &is_good, &member,
                             err) == VT_OK &&
           is_good && member == r->member;
}

/* ---- the book ------------------------------------------------------------ */

static struct vt_evidence_record *find(const struct vt_evidence_book *book,
                                       const struct vt_evidence_record *like)
{
    for (size_t i = 0; i < book->count; i++) {
        struct vt_evidence_record *r = &book->records[i];

        if (r->epoch == like->epoch && r->member == like->member &&
            r->kind == like->kind) {
            return r;
        }
    }
    return NULL;
}

static void drop_oldest(struct vt_duties *duties)
{
    struct vt_evidence_book *book = &duties->evidence;
    const struct vt_evidence_record *r = &book->records[0];
    struct vt_log_key key;

    vt_log_key_evidence(r->epoch, r->member, r->kind, &key);
    (void)vt_journal_del(duties->disk->journal, VT_LOG_EVIDENCE,
                         vt_log_key_view(&key));
    vt_free(r->items);
    book->count--;
    memmove(book->records, book->records + 1,
            book->count * sizeof *book->records);
}

/* Takes the items. Returns VT_OK, VT_E_NOMEM. */
static vt_status append(struct vt_duties *duties, struct vt_evidence_record *r)
{
    struct vt_evidence_book *book = &duties->evidence;

    if (book->records == NULL) {
        book->records = vt_alloc_array(VT_EVIDENCE_MAX, sizeof *book->records);
        if (book->records == NULL) {
            vt_free(r->items);
            return VT_E_NOMEM;
        }
    }
    if (book->count == VT_EVIDENCE_MAX) {
        drop_oldest(duties);
    }
    book->records[book->count++] = *r;
    return VT_OK;
}

void vt_evidence_fini(struct vt_evidence_book *book)
{
    for (size_t i = 0; i < book->count; i++) {
        vt_free(book->records[i].items);
    }
    vt_free(book->records);
    memset(book, 0, sizeof *book);
}

/* ---- news ---------------------------------------------------------------- */

static void write_down(struct vt_duties *duties,
                       const struct vt_evidence_record *r)
{
    struct vt_buf value = VT_BUF_INIT(HEAD + VT_EVIDENCE_BOTH_MAX);
    struct vt_log_key key;

    vt_log_key_evidence(r->epoch, r->member, r->kind, &key);
    (void)vt_buf_put_u64(&value, (uint64_t)r->seen_ms);
    (void)vt_buf_put_u32(&value, (uint32_t)r->a_len);
    (void)vt_buf_put(&value, r->items, r->a_len + r->b_len);
    if (value.failed != VT_OK ||
        vt_journal_put(duties->disk->journal, VT_LOG_EVIDENCE,
                       vt_log_key_view(&key), vt_buf_view(&value)) != VT_OK) {
        VT_CTX_LOG(duties->ctx, VT_LOG_WARN,
                   "evidence against member %" PRIu32
                   " is not kept: no room in the journal",
                   r->member);
    }
    vt_buf_fini(&value);
    vt_ctx_dirty(duties->ctx);
}

static int copy_items(struct vt_evidence_record *r, struct vt_view a,
                      struct vt_view b)
{
    if (a.len > VT_EVIDENCE_ITEM_MAX || b.len > VT_EVIDENCE_ITEM_MAX ||
        a.len + b.len > VT_EVIDENCE_BOTH_MAX) {
        return 0;
    }
    r->a_len = a.len;
    r->b_len = b.len;
    r->items = vt_alloc(a.len + b.len + 1);
    if (r->items == NULL) {
        return 0;
    }
    if (a.len > 0) {
        memcpy(r->items, a.ptr, a.len);
    }
    if (b.len > 0) {
        memcpy(r->items + a.len, b.ptr, b.len);
    }
    return 1;
}

int vt_evidence_add(struct vt_duties *duties, const struct vt_eff_evidence *e,
                    int *out_is_new)
{
    struct vt_evidence_record fresh = {.epoch =
                                           duties->epochs->current->cs.epoch,
                                       .count = 1,
                                       .member = e->member,
                                       .kind = e->kind};
    struct vt_evidence_record *known = find(&duties->evidence, &fresh);
    struct vt_err err = VT_ERR_INIT;

    *out_is_new = known == NULL;
    if (known != NULL && known->is_convicting) {
        known->count++;
        return 1;
    }
    if (!copy_items(&fresh, e->a, e->b)) {
        return 0;
    }
    fresh.is_convicting = convicts(duties, &fresh, &err);
    fresh.seen_ms =
        duties->ctx->args.world->ops->wall_ms(duties->ctx->args.world);
    if (!fresh.is_convicting) {
        vt_free(fresh.items);
        return 0;
    }
    if (append(duties, &fresh) == VT_OK) {
        write_down(duties, &fresh);
    }
    return 1;
}

/* ---- from the log -------------------------------------------------------- */

static vt_status unreadable(vt_status status, struct vt_err *err)
{
    return vt_err_set(err, status, "the evidence in the log cannot be read: %s",
                      vt_status_text(status));
}

static vt_status load_one(void *ctx, struct vt_view key, struct vt_view value,
                          struct vt_err *err)
{
    struct vt_duties *duties = ctx;
    struct vt_evidence_record r = {.count = 1};
    struct vt_err ignored = VT_ERR_INIT;
    struct vt_view a;
    struct vt_rd rd;

    vt_rd_init(&rd, value);
    r.seen_ms = (int64_t)vt_rd_u64(&rd);
    a = vt_rd_var(&rd, value.len);
    if (key.len != 24 || rd.failed) {
        return unreadable(VT_E_CORRUPT, err);
    }
    r.epoch = vt_get_u64be(key.ptr);
    r.member = (uint32_t)vt_get_u64be(key.ptr + 8);
    r.kind = (uint32_t)vt_get_u64be(key.ptr + 16);
    if (r.epoch >= duties->epochs->count) {
        return VT_OK;
    }
    if (!copy_items(&r, a, vt_rd_bytes(&rd, rd.left))) {
        return unreadable(VT_E_NOMEM, err);
    }
    r.is_convicting = convicts(duties, &r, &ignored);
    return append(duties, &r) == VT_OK ? VT_OK : unreadable(VT_E_NOMEM, err);
}

vt_status vt_evidence_open(struct vt_duties *duties, struct vt_err *err)
{
    return vt_log_walk(&duties->ctx->args.log, VT_LOG_EVIDENCE,
                       vt_view_of(NULL, 0), load_one, duties, err);
}
