/* SPDX-License-Identifier: Apache-2.0
 *
 * facts.c - see chain/facts.h. A restart or a full queue loses facts, so those
 * of earlier transfers are told again. The block selects them, which makes all
 * validators tell the same ones.
 */
#include "chain/facts.h"

#include "base/bytes.h"
#include "chain/driver/driver.h"
#include "modules/moves/origin.h"
#include "modules/subchains/subchains.h"

void vt_facts_add(struct vt_buf *list, const struct vt_told_fact *fact)
{
    for (size_t at = 0; at < list->len; at += sizeof *fact) {
        if (memcmp(list->data + at, fact, sizeof *fact) == 0) {
            return;
        }
    }
    if (list->len < VT_FACTS_BYTES_MAX) {
        (void)vt_buf_put(list, fact, sizeof *fact);
    }
}

static void tell(enum vt_fact kind, const struct vt_hash *subject,
                 struct vt_view value, struct vt_buf *out)
{
    struct vt_told_fact fact = {0};

    vt_fact_key(kind, subject, &fact.key);
    if (value.len <= sizeof fact.value.b) {
        memcpy(fact.value.b, value.ptr, value.len);
        vt_facts_add(out, &fact);
    }
}

/* The parent passes on assets that other subchains issue. */
static void tell_issuer(const struct vt_state *state,
                        const struct vt_hash *subchain, uint64_t number,
                        struct vt_buf *out)
{
    struct vt_asset_origin origin;
    struct vt_moved moved;
    struct vt_view name;

    if (out->len < VT_FACTS_BYTES_MAX &&
        vt_moved_get(state, subchain, number, &moved) == VT_OK &&
        (moved.flags & VT_MOVED_HOME) == 0 &&
        vt_asset_origin_get(state, &moved.asset, &origin) == VT_OK &&
        vt_subchain_by_id_get(state, &origin.chain, &name) == VT_OK) {
        tell(VT_FACT_NAME, &origin.chain, name, out);
        tell(VT_FACT_ISSUER, &moved.asset,
             vt_view_of(origin.chain.b, VT_HASH_LEN), out);
    }
}

void vt_facts_of_transfers(const struct vt_state *state,
                           const struct vt_hash *subchain, uint64_t new_count,
                           uint64_t sample, struct vt_buf *out)
{
    const uint64_t recent = new_count + VT_FACTS_REVIEWED;
    uint64_t count;
    uint64_t older;

    if (vt_moved_count_get(state, subchain, 0, &count) != VT_OK) {
        return;
    }
    older = count > recent ? count - recent : 0;
    for (uint64_t number = older; number < count; number++) {
        tell_issuer(state, subchain, number, out);
    }
    for (uint64_t i = 0; i < older && i < VT_FACTS_REVIEWED; i++) {
        tell_issuer(state, subchain, (sample % older + i) % older, out);
    }
}

void vt_tell_facts(const struct vt_chain *chain, const struct vt_block *block,
                   const struct vt_hash *subchain, const struct vt_hash *parent,
                   struct vt_buf *out)
{
    const struct vt_hash *id = vt_chain_id(chain);
    uint64_t move_count = 0;

    tell(VT_FACT_PARENT, NULL, vt_view_of(parent->b, VT_HASH_LEN), out);
    if (!vt_hash_eq(id, parent)) {
        tell(VT_FACT_NAME, id, vt_view_str(vt_chain_conf(chain)->name), out);
        return;
    }
    for (uint32_t i = 0; i < block->header.tx_count; i++) {
        move_count += block->txs[i].kind == VT_TX_MOVE;
    }
    vt_facts_of_transfers(chain->ctx.tip.state, subchain, move_count,
                          vt_get_u64(block->id.b), out);
}

void vt_chain_post_facts(struct vt_chain *chain, struct vt_view list)
{
    vt_moves_learn(&chain->duties, list);
}
