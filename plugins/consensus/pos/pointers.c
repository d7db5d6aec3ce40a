/* SPDX-License-Identifier: Apache-2.0
 *
 * pointers.c - finality: the ordering core agrees on pointers into the tree,
 * everything below a final one is decided.
 */
#include "inside.h"

/* ---- what the core asks -------------------------------------------------- */

/* D2: a good block is stored already, and what is not good is not voted for. */
static void on_store(void *ctx, const struct bft_block *block)
{
    (void)ctx;
    (void)block;
}

static int is_ripe(const struct vt_cs *cs, uint32_t index)
{
    const struct pos_word *w = &cs->blocks[index].word;
    uint64_t now = pos_now_slot(cs);

    return pos_rule_ripe(pos_head_height(cs) - w->height,
                         now > w->slot ? now - w->slot : 0, cs->opt.share);
}

/* Pointers stop at the seal. But one that was notarized in a view that timed
 * out becomes final only through a later one, which must name a higher block.
 */
static int is_within_seal(const struct vt_cs *cs, uint64_t height,
                          const struct bft_block *parent)
{
    return cs->seal == 0 || height <= cs->seal ||
           (parent->height >= cs->seal && cs->fin.height < cs->seal);
}

/* The highest block of the head's branch a pointer may name above parent, or
 * POS_NONE. */
static uint32_t find_pointer(const struct vt_cs *cs,
                             const struct bft_block *parent)
{
    uint32_t base = pos_find_link(cs, parent->height, parent->value);
    uint32_t at = cs->head;

    if (base == POS_NONE || !pos_descends(cs, at, base)) {
        return POS_NONE;
    }
    while (at < POS_BLOCKS && cs->blocks[at].word.height > parent->height) {
        const struct pos_block *b = &cs->blocks[at];

        if (b->word.height <= parent->height + POS_STRIDE &&
            b->word.height < cs->root.height + POS_PATH &&
            is_within_seal(cs, b->word.height, parent) && is_ripe(cs, at)) {
            return at;
        }
        at = b->up;
    }
    return POS_NONE;
}

static int on_value(void *ctx, uint64_t view, const struct bft_block *parent,
                    uint64_t *height, uint8_t value[32])
{
    const struct vt_cs *cs = cs_bft_owner(ctx);
    uint32_t at = find_pointer(cs, parent);

    (void)view;
    if (at == POS_NONE) {
        return 0;
    }
    *height = cs->blocks[at].word.height;
    memcpy(value, cs->blocks[at].link, 32);
    return 1;
}

static uint32_t on_check(void *ctx, const struct bft_block *block,
                         const struct bft_block *parent)
{
    struct vt_cs *cs = cs_bft_owner(ctx);
    uint32_t base = pos_find_link(cs, parent->height, parent->value);
    uint32_t at = pos_find_link(cs, block->height, block->value);

    if (block->height > parent->height + POS_STRIDE) {
        return VT_BAD;
    }
    if (base == POS_NONE || at >= POS_BLOCKS ||
        block->height >= cs->root.height + POS_PATH ||
        !is_within_seal(cs, block->height, parent)) {
        return VT_LATER;
    }
    if (!pos_descends(cs, at, base)) {
        return VT_BAD;
    }
    if (!pos_descends(cs, cs->head, at) || !is_ripe(cs, at)) {
        return VT_LATER;
    }
    if (cs->seal != 0 && block->height >= cs->seal) {
        pos_trace(cs, block->height == cs->seal ? "S2 boundary" : "S3 beyond",
                  block->height);
    }
    return VT_GOOD;
}

static void on_final(void *ctx, const struct bft_block *block,
                     struct vt_view proof)
{
    struct vt_cs *cs = cs_bft_owner(ctx);

    if (block->height <= cs->fin.height || proof.len > BFT_MESSAGE_MAX) {
        return;
    }
    /* one at a time: the path of a proof stays short */
    pos_commit(cs);
    cs->fin.height = block->height;
    memcpy(cs->fin.value, block->value, 32);
    memcpy(cs->fin.proof, proof.ptr, proof.len);
    cs->fin.len = proof.len;
    pos_trace(cs, "F1 final pointer", block->height);
}

static void on_trace(void *ctx, const char *what, uint64_t view)
{
    pos_trace(cs_bft_owner(ctx), what, view);
}

static const struct bft_ops ops = {CS_BFT_OPS,          .store = on_store,
                                   .send = cs_bft_send, .value = on_value,
                                   .check = on_check,   .final = on_final,
                                   .trace = on_trace};

/* ---- making the instance ------------------------------------------------- */

/* Leaders of views in an order that nobody could choose. */
static void shuffle(const struct vt_cs *cs, uint8_t *order)
{
    uint8_t hash[32];
    uint8_t count[4];
    struct cs_wr wr;
    struct vt_view parts[2] = {{cs->beacon, 32}, {count, sizeof count}};

    for (uint32_t i = 0; i < cs->n; i++) {
        order[i] = (uint8_t)i;
    }
    for (uint32_t i = cs->n; i-- > 1;) {
        uint32_t k;
        uint8_t swap;

        cs_wr_init(&wr, count, sizeof count);
        cs_put_u32(&wr, i);
        (void)cs->crypto->hash(cs->host, "VTC/pos/order/1", parts, 2, hash);
        k = ((uint32_t)hash[0] << 16 | (uint32_t)hash[1] << 8 | hash[2]) %
            (i + 1);
        swap = order[i];
        order[i] = order[k];
        order[k] = swap;
    }
}

/* D6: the pointer that made the host's last block final is final here, too. */
static vt_status take_final(struct vt_cs *cs, const struct vt_cs_start *start,
                            struct bft_config *config, struct vt_err *err)
{
    struct cs_pointed p;

    if (start->final_height < cs->start) {
        memcpy(cs->root.link, start->epoch->parent, 32);
        return VT_OK;
    }
    if (!cs_get_pointed(start->final_proof, &p)) {
        return cs_fail(err, VT_E_CORRUPT,
                       "the proof of the last final block is not one of this "
                       "engine");
    }
    cs_link_next(&cs->hasher, p.below, start->final_id, cs->root.link);
    config->final_proof = p.bft;
    config->final_height = start->final_height + p.above;
    cs_pointed_value(&cs->hasher, &p, start->final_id, config->final_value);
    cs->fin.height = config->final_height;
    memcpy(cs->fin.value, config->final_value, 32);
    cs->fin.len = p.bft.len;
    if (p.bft.len > BFT_MESSAGE_MAX) {
        return cs_fail(err, VT_E_CORRUPT, "the last final proof is too long");
    }
    memcpy(cs->fin.proof, p.bft.ptr, p.bft.len);
    return VT_OK;
}

vt_status pos_pointers_open(struct vt_cs *cs, const struct vt_cs_start *start,
                            struct vt_err *err)
{
    uint8_t order[CS_COUNCIL_MAX];
    struct bft_config config = {.host = cs->host,
                                .crypto = cs->crypto,
                                .ops = &ops,
                                .role_base = POS_ROLE_BFT,
                                .order = order,
                                .timeout_ns = cs->opt.timeout_ns,
                                .retransmit_ns = cs->opt.tick_ns};
    vt_status status;

    shuffle(cs, order);
    cs->port = (struct cs_bft_port){.cs = cs,
                                    .box = &cs->box,
                                    .token_mark = POS_TOKEN_BFT,
                                    .proto_base = POS_PROTO_BFT,
                                    .timer_base = POS_TIMER_BFT,
                                    .slot_base = 0,
                                    .slot_last = BFT_SLOTS - 1u,
                                    .skips_empty = 1};
    status = take_final(cs, start, &config, err);
    return status != VT_OK
               ? status
               : cs_bft_open(&cs->port, &config, start, &cs->bft, err);
}

/* ---- deciding ------------------------------------------------------------ */

static size_t make_proof(struct vt_cs *cs, uint32_t target, uint32_t index)
{
    uint8_t path[POS_PATH][32];
    struct cs_pointed p = {.path = {path[0], 0},
                           .bft = {cs->fin.proof, cs->fin.len}};
    struct cs_wr wr;

    memcpy(p.below, cs->root.link, 32);
    p.above = (uint32_t)(cs->blocks[target].word.height -
                         cs->blocks[index].word.height);
    if (p.above >= POS_PATH) {
        return 0;
    }
    for (uint32_t i = p.above; i > 0; i--) {
        memcpy(path[i - 1], cs->blocks[target].word.id, 32);
        target = cs->blocks[target].up;
    }
    p.path.len = (size_t)p.above * 32;
    cs_wr_init(&wr, cs->buffer, 2u * BFT_MESSAGE_MAX);
    cs_put_pointed(&wr, &p);
    return wr.is_full ? 0 : wr.len;
}

static int commit_one(struct vt_cs *cs)
{
    uint32_t target = pos_find_link(cs, cs->fin.height, cs->fin.value);
    uint32_t next = target == POS_NONE
                        ? POS_NONE
                        : pos_ancestor(cs, target, cs->root.height + 1);
    size_t len;

    if (next >= POS_BLOCKS) {
        return 0;
    }
    len = make_proof(cs, target, next);
    if (len == 0) {
        return 0;
    }
    cs_emit_commit(&cs->box, VT_EFF_COMMIT, cs->blocks[next].word.height,
                   cs->blocks[next].word.id, cs_view(cs->buffer, len));
    if (cs->seal == cs->blocks[next].word.height && !cs->is_sealed) {
        cs->is_sealed = 1;
        cs_emit_commit(&cs->box, VT_EFF_SEALED, cs->seal,
                       cs->blocks[next].word.id, cs_view(cs->buffer, len));
        pos_trace(cs, "S1 sealed", cs->seal);
    }
    pos_advance_root(cs, next);
    return 1;
}

/* Not far above what is applied: the host says SEAL when it has applied some
 * height below, and nothing above the seal may be decided. */
void pos_commit(struct vt_cs *cs)
{
    while (cs->fin.height > cs->root.height &&
           cs->root.height < cs->applied + POS_LEAD &&
           (cs->seal == 0 || cs->root.height < cs->seal)) {
        if (!commit_one(cs)) {
            pos_sync(cs, cs->fin.height); /* it is not here, or too far */
            return;
        }
    }
}

void pos_pointers_update(struct vt_cs *cs)
{
    uint32_t is_idle;

    pos_commit(cs);
    pos_choose(cs);
    is_idle = find_pointer(cs, bft_notarized(cs->bft)) == POS_NONE;
    if (is_idle != cs->is_idle) {
        cs->is_idle = is_idle;
        bft_idle(cs->bft, (int)is_idle);
    }
}
