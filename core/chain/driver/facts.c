/* SPDX-License-Identifier: Apache-2.0
 *
 * facts.c - see chain/facts.h.
 */
#include "chain/facts.h"

#include "base/bytes.h"
#include "modules/moves/origin.h"
#include "modules/subchains/subchains.h"

/* Facts wait in the same short queue as the attestations of states. Those of
 * further assets are told when these move again. */
#define ASSETS_PER_BLOCK 4u

static void tell(const struct vt_fact_listener *to, enum vt_fact fact,
                 const struct vt_hash *subject, struct vt_view value)
{
    struct vt_tx_move p = {.act = VT_MOVE_VOUCH, .height = VT_FACT_HEIGHT};
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);

    vt_fact_key(fact, subject, &p.chain);
    if (value.len <= sizeof p.state.b) {
        memcpy(p.state.b, value.ptr, value.len);
        if (vt_tx_move_encode(&p, &payload) == VT_OK) {
            to->tell(to->ctx, &payload);
        }
    }
    vt_buf_fini(&payload);
}

/* The parent passes on assets that other subchains issue. */
static void tell_issuers(const struct vt_state *state,
                         const struct vt_block *block,
                         const struct vt_fact_listener *to)
{
    struct vt_hash told[ASSETS_PER_BLOCK];
    size_t count = 0;

    for (uint32_t i = 0; i < block->header.tx_count && count < ASSETS_PER_BLOCK;
         i++) {
        struct vt_asset_origin origin;
        struct vt_tx_move p;
        struct vt_view name;
        size_t at = 0;

        if (block->txs[i].kind != VT_TX_MOVE ||
            vt_tx_move_decode(block->txs[i].payload, &p) != VT_OK ||
            p.act != VT_MOVE_SEND || !vt_hash_eq(&p.chain, to->subchain)) {
            continue;
        }
        while (at < count && !vt_hash_eq(&told[at], &p.asset)) {
            at++;
        }
        if (at == count &&
            vt_asset_origin_get(state, &p.asset, &origin) == VT_OK &&
            !vt_hash_eq(&origin.chain, to->subchain) &&
            vt_subchain_by_id_get(state, &origin.chain, &name) == VT_OK) {
            told[count++] = p.asset;
            tell(to, VT_FACT_NAME, &origin.chain, name);
            tell(to, VT_FACT_ISSUER, &p.asset,
                 vt_view_of(origin.chain.b, VT_HASH_LEN));
        }
    }
}

void vt_tell_facts(const struct vt_chain *chain, const struct vt_block *block,
                   const struct vt_fact_listener *to)
{
    const struct vt_hash *id = vt_chain_id(chain);

    if (to->parent == NULL) {
        return;
    }
    tell(to, VT_FACT_PARENT, NULL, vt_view_of(to->parent->b, VT_HASH_LEN));
    if (vt_hash_eq(id, to->parent)) {
        uint64_t height;
        struct vt_state *state = vt_chain_state(chain, &height);

        tell_issuers(state, block, to);
        vt_state_unref(state);
    } else {
        tell(to, VT_FACT_NAME, id, vt_view_str(vt_chain_conf(chain)->name));
    }
}
