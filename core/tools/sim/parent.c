/* SPDX-License-Identifier: Apache-2.0
 *
 * parent.c - the parent chain as the members of an anchored one see it: what
 * they say there is final a while later, in one order for all, and each node
 * reads it when it gets to it. The parent itself never fails.
 */
#include "sim/cluster.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "modules/anchors/schema.h"

#include <string.h>

#define FINAL_NS (40 * VT_SIM_MS) /* from a word to the block it is in */
#define READ_NS (10 * VT_SIM_MS)  /* until a node has read that block */
#define BEHIND_EACH 8u            /* one time of so many it is far behind */
#define BEHIND_TIMES 60u

static uint64_t some(struct sim_cluster *c, uint64_t about_ns)
{
    return about_ns / 2 + vt_rng_below(&c->net, about_ns);
}

void vt_sim_parent_post(struct sim_node *node,
                        const struct vt_tx_anchor *anchor)
{
    struct sim_cluster *c = node->cluster;
    struct vt_tx_anchor word = *anchor;
    struct sim_event *ev;

    if (vt_sim_is_liar(node)) {
        word.id.b[0] ^= 1; /* a block that nobody has */
    }
    ev = vt_sim_schedule(c, SIM_PARENT, VT_SIM_NOBODY,
                         c->now_ns + some(c, FINAL_NS),
                         vt_view_of((const uint8_t *)&word, sizeof word));
    if (ev != NULL) {
        ev->arg = node->member;
    }
}

static struct sim_word *next_word(struct sim_cluster *c)
{
    if (c->parent.count == c->parent.cap) {
        size_t cap = c->parent.cap == 0 ? 64 : c->parent.cap * 2;
        struct sim_word *more = vt_realloc(c->parent.words, cap * sizeof *more);

        if (more == NULL) {
            c->failed = 1;
            return NULL;
        }
        c->parent.words = more;
        c->parent.cap = cap;
    }
    return &c->parent.words[c->parent.count++];
}

void vt_sim_parent_final(struct sim_cluster *c, const struct sim_event *ev)
{
    struct sim_word *word = next_word(c);

    if (word == NULL) {
        return;
    }
    word->member = (uint32_t)ev->arg;
    memcpy(&word->anchor, ev->bytes, sizeof word->anchor);
    for (uint32_t i = 0; i < c->slots; i++) {
        uint64_t times =
            vt_rng_chance(&c->net, 1, BEHIND_EACH) ? BEHIND_TIMES : 1;
        (void)vt_sim_post(c, SIM_ANCHOR, i,
                          c->now_ns + some(c, READ_NS) * times,
                          c->parent.count);
    }
}

void vt_sim_parent_read(struct sim_node *node, uint64_t count)
{
    const struct sim_cluster *c = node->cluster;

    while (node->up && node->words_read < count) {
        const struct sim_word *word = &c->parent.words[node->words_read++];
        struct vt_address sender;

        vt_address_from_key(
            (uint8_t)c->scheme->code,
            vt_view_of(c->nodes[word->member].pk, c->scheme->pk_len), &sender);
        vt_chain_anchored(node->chain, &sender, &word->anchor);
    }
}
