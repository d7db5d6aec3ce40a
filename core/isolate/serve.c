/* SPDX-License-Identifier: Apache-2.0
 *
 * serve.c - the functions of struct vt_consensus where the plugin runs: a
 * question read, the function called, its result written.
 */
#include "isolate/serve.h"

#include "base/bytes.h"
#include "base/status.h"
#include "isolate/image.h"

#include <string.h>

#define ARENA_MAX (VT_TALK_ASK_MAX * 2u)
#define ERR_MAX (sizeof((struct vt_err *)0)->text - 1)

/* A question to a pure function, and what they all have in it. */
struct call {
    struct vt_served *served;
    const struct vt_consensus *table;
    struct vt_rd *rd;
    struct vt_arena arena;
    struct vt_cs_epoch epoch;
    struct vt_err err;
};

void vt_serve_answer(struct vt_served *served, vt_status status,
                     const struct vt_err *err)
{
    vt_talk_begin(&served->talk, VT_TALK_ANSWER);
    status = status > 0 ? VT_E_INTERNAL : status; /* reserved: nobody's */
    served->answered = status;
    (void)vt_buf_put_u32(&served->talk.out, (uint32_t)status);
    /* the text is the plugin's own: it may lack its NUL */
    (void)vt_buf_put_var(
        &served->talk.out,
        err == NULL ? vt_view_str("")
                    : vt_view_of(err->text, strnlen(err->text, ERR_MAX)));
}

static void answer(struct call *c, vt_status status)
{
    vt_serve_answer(c->served, status, &c->err);
}

/* The validating wrapper checks each commit against the epoch of create(), so
 * the epoch must outlive the request. Returns 0 when out of memory. */
static int keep_epoch(struct vt_served *served, const struct vt_cs_epoch *epoch)
{
    struct vt_arena *arena = &served->epoch_arena;
    struct vt_member *members;

    vt_arena_fini(arena);
    vt_arena_init(arena, ARENA_MAX);
    members = vt_arena_dup(arena, epoch->members.ptr,
                           epoch->members.count * sizeof *members);
    served->epoch = *epoch;
    served->epoch.members.ptr = members;
    if (epoch->scheme != NULL) {
        served->epoch.scheme =
            vt_arena_dup(arena, epoch->scheme, strlen(epoch->scheme) + 1);
        if (served->epoch.scheme == NULL) {
            return 0;
        }
    }
    for (uint32_t i = 0; members != NULL && i < epoch->members.count; i++) {
        struct vt_view *key = &members[i].pk;

        key->ptr = vt_arena_dup(arena, key->ptr, key->len);
        if (key->ptr == NULL) {
            return 0;
        }
    }
    return members != NULL;
}

static int create(struct call *c)
{
    struct vt_cs_start start;
    vt_status status;

    vt_image_get_start(c->rd, &c->arena, &start);
    if (!vt_rd_end(c->rd) || c->served->cs != NULL) {
        return 0;
    }
    if (!keep_epoch(c->served, &c->epoch)) {
        answer(c, VT_E_NOMEM);
        return 1;
    }
    start.epoch = &c->served->epoch;
    status = c->table->create(c->served->host, &c->served->cfg, &start,
                              &c->served->cs, &c->err);
    if (status == VT_OK && c->served->cs == NULL) {
        status = vt_err_set(&c->err, VT_E_INTERNAL, "it made no instance");
    }
    answer(c, status);
    if (status == VT_OK) {
        vt_serve_metrics(c->served);
    }
    return 1;
}

static int check_block(struct call *c, uint32_t kind)
{
    struct vt_buf *out = &c->served->talk.out;
    uint64_t height = vt_rd_u64(c->rd);
    struct vt_view id = vt_rd_bytes(c->rd, 32);
    struct vt_view proof = vt_rd_var(c->rd, UINT32_MAX);
    uint32_t verdict = VT_BAD;
    vt_status status;

    if (!vt_rd_end(c->rd)) {
        return 0;
    }
    if (kind == VT_TALK_SHORTEN_PROOF) {
        struct vt_buf shorter = VT_BUF_INIT(VT_CS_MSG_MAX);
        struct vt_sink sink;

        vt_buf_sink(&shorter, &sink);
        status = c->table->shorten_proof(c->served->host, &c->epoch, height,
                                         id.ptr, proof, &sink, &c->err);
        answer(c, status);
        (void)vt_buf_put_var(out, vt_buf_view(&shorter));
        vt_buf_fini(&shorter);
        return 1;
    }
    status = (kind == VT_TALK_CHECK_PROOF ? c->table->check_proof
                                          : c->table->check_short)(
        c->served->host, &c->epoch, height, id.ptr, proof, &verdict, &c->err);
    answer(c, status);
    (void)vt_buf_put_u32(out, verdict);
    return 1;
}

static int check_evidence(struct call *c)
{
    uint32_t kind = vt_rd_u32(c->rd);
    struct vt_view a = vt_rd_var(c->rd, UINT32_MAX);
    struct vt_view b = vt_rd_var(c->rd, UINT32_MAX);
    uint32_t verdict = VT_BAD;
    uint32_t member = 0;

    if (!vt_rd_end(c->rd)) {
        return 0;
    }
    answer(c, c->table->check_evidence(c->served->host, &c->epoch, kind, a, b,
                                       &member, &verdict, &c->err));
    (void)vt_buf_put_u32(&c->served->talk.out, verdict);
    (void)vt_buf_put_u32(&c->served->talk.out, member);
    return 1;
}

static int check_headers(struct call *c, uint32_t kind)
{
    struct vt_cs_header first = {0};
    struct vt_cs_header second = {0};
    const struct vt_cs_header *a = vt_image_get_header(c->rd, &first);
    const struct vt_cs_header *b = vt_image_get_header(c->rd, &second);
    uint32_t verdict = VT_BAD;
    int32_t order = 0;

    if (!vt_rd_end(c->rd) || b == NULL) {
        return 0;
    }
    if (kind == VT_TALK_COMPARE) {
        answer(c, c->table->compare(c->served->host, &c->epoch, a, b, &order));
        (void)vt_buf_put_u32(&c->served->talk.out, (uint32_t)order);
        return 1;
    }
    answer(c, c->table->check_header(c->served->host, &c->epoch, a, b, &verdict,
                                     &c->err));
    (void)vt_buf_put_u32(&c->served->talk.out, verdict);
    return 1;
}

static int draw(struct call *c)
{
    struct vt_cs_header header = {0};
    uint8_t value[32] = {0};
    uint32_t has = 0;

    if (vt_image_get_header(c->rd, &header) == NULL || !vt_rd_end(c->rd)) {
        return 0;
    }
    answer(c,
           c->table->random(c->served->host, &c->epoch, &header, value, &has));
    (void)vt_buf_put_u32(&c->served->talk.out, has);
    (void)vt_buf_put(&c->served->talk.out, value, sizeof value);
    return 1;
}

static int check_stage(struct call *c)
{
    uint32_t stage = vt_rd_u32(c->rd);
    struct vt_cs_header first = {0};
    const struct vt_cs_header *header = vt_image_get_header(c->rd, &first);
    struct vt_view proof = vt_rd_var(c->rd, UINT32_MAX);
    uint32_t verdict = VT_BAD;

    if (!vt_rd_end(c->rd) || header == NULL) {
        return 0;
    }
    answer(c, c->table->check_stage(c->served->host, &c->epoch, stage, header,
                                    proof, &verdict, &c->err));
    (void)vt_buf_put_u32(&c->served->talk.out, verdict);
    return 1;
}

static int digest(struct vt_served *served, const struct vt_rd *question)
{
    uint8_t out[32] = {0};

    if (!vt_rd_end(question) || served->cs == NULL) {
        return 0;
    }
    vt_serve_answer(served, served->module->consensus->digest(served->cs, out),
                    NULL);
    (void)vt_buf_put(&served->talk.out, out, sizeof out);
    return 1;
}

/* The node asks for nothing that the plugin did not say it has. */
static int call(struct call *c, uint32_t kind)
{
    switch (kind) {
    case VT_TALK_CREATE:
        return create(c);
    case VT_TALK_CHECK_PROOF:
    case VT_TALK_CHECK_SHORT:
    case VT_TALK_SHORTEN_PROOF:
        return check_block(c, kind);
    case VT_TALK_CHECK_EVIDENCE:
        return check_evidence(c);
    case VT_TALK_CHECK_HEADER:
    case VT_TALK_COMPARE:
        return check_headers(c, kind);
    case VT_TALK_RANDOM:
        return draw(c);
    case VT_TALK_CHECK_STAGE:
        return check_stage(c);
    default:
        return 0;
    }
}

int vt_serve_consensus(struct vt_served *served, uint32_t kind,
                       struct vt_rd *question)
{
    struct call c = {.served = served,
                     .table = served->module->consensus,
                     .rd = question,
                     .err = VT_ERR_INIT};
    int is_done;

    if (kind == VT_TALK_STEP) {
        return vt_serve_step(served, question);
    }
    if (kind == VT_TALK_DIGEST) {
        return digest(served, question);
    }
    vt_arena_init(&c.arena, ARENA_MAX);
    vt_image_get_epoch(question, &c.arena, &c.epoch);
    c.epoch.cfg = &served->cfg;
    is_done = call(&c, kind);
    vt_arena_fini(&c.arena);
    return is_done;
}
