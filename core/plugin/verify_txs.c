/* SPDX-License-Identifier: Apache-2.0
 *
 * verify_txs.c - signatures of many transactions, grouped by scheme so that
 * each plugin gets one batch. One of k of n keys brings k signatures.
 */
#include "plugin/host.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "wire/ethereum.h"
#include "wire/listed.h"

#include <string.h>

/* What an Ethereum transaction has only in encoded form. */
struct decoded {
    uint8_t hash[32], signature[VT_ETH_SIGNATURE_LEN];
};

struct group {
    struct decoded *decoded, *next_decoded;
    struct vt_sig_item *items;
    uint32_t *index; /* items[k] is of txs[index[k]] */
    uint8_t *verdicts;
    uint32_t count;
};

static void add(struct group *g, uint32_t index, const struct vt_tx *tx,
                struct vt_view pk, struct vt_view sig)
{
    g->items[g->count].pk = pk;
    g->items[g->count].msg = tx->id.b;
    g->items[g->count].sig = sig;
    g->index[g->count] = index;
    g->count++;
}

static void add_ethereum(struct group *g, uint32_t index,
                         const struct vt_tx *tx)
{
    struct decoded *d = g->next_decoded++;
    struct vt_eth_tx inner;

    (void)vt_eth_tx_decode(tx->payload, &inner); /* Parsing has checked it. */
    vt_eth_tx_signing_hash(&inner, d->hash);
    memcpy(d->signature, inner.signature, sizeof d->signature);
    add(g, index, tx, tx->pk, vt_view_of(d->signature, sizeof d->signature));
    g->items[g->count - 1].msg = d->hash;
}

/* Returns 0, with nothing added, when this scheme does not decide, or no
 * signature can. */
static int add_listed(struct group *g, const struct vt_signature *scheme,
                      uint32_t index, const struct vt_tx *tx)
{
    struct vt_listed who;
    struct vt_listed_sigs sigs;

    if (!vt_listed_decode(tx->pk, &who) || who.scheme != scheme->code ||
        who.key[0].len != scheme->pk_len ||
        !vt_listed_sigs_decode(&who, tx->sig, &sigs)) {
        return 0;
    }
    for (uint32_t i = 0; i < who.count; i++) {
        if (sigs.sig[i].len > 0) {
            add(g, index, tx, who.key[i], sigs.sig[i]);
        }
    }
    return 1;
}

/* All that this scheme decides are GOOD until one of their signatures is not.
 */
static void gather(struct group *g, const struct vt_signature *scheme,
                   const struct vt_tx *const *txs, size_t count,
                   uint8_t *verdicts)
{
    g->count = 0;
    g->next_decoded = g->decoded;
    for (size_t i = 0; i < count; i++) {
        const struct vt_tx *tx = txs[i];

        if (tx->scheme == VT_SCHEME_LISTED) {
            if (add_listed(g, scheme, (uint32_t)i, tx)) {
                verdicts[i] = VT_GOOD;
            }
        } else if (tx->scheme == scheme->code && tx->pk.len == scheme->pk_len) {
            if (tx->version == VT_TX_VERSION_ETHEREUM) {
                add_ethereum(g, (uint32_t)i, tx);
            } else {
                add(g, (uint32_t)i, tx, tx->pk, tx->sig);
            }
            verdicts[i] = VT_GOOD;
        }
    }
}

static vt_status verify_scheme(struct group *g,
                               const struct vt_signature *scheme,
                               const struct vt_tx *const *txs, size_t count,
                               uint8_t *verdicts)
{
    struct vt_tab tab = {g->items, 0, (uint32_t)sizeof g->items[0]};
    vt_status status;

    gather(g, scheme, txs, count, verdicts);
    tab.count = g->count;
    if (g->count == 0) {
        return VT_OK;
    }
    status = scheme->verify_many(tab, g->verdicts);
    for (uint32_t k = 0; k < g->count; k++) {
        if (status != VT_OK || g->verdicts[k] != VT_GOOD) {
            verdicts[g->index[k]] = VT_BAD;
        }
    }
    return status;
}

vt_status vt_txs_verify(const struct vt_schemes *schemes,
                        const struct vt_tx *const *txs, size_t count,
                        uint8_t *verdicts)
{
    struct group g = {.count = 0};
    vt_status status = VT_OK;
    size_t room = 0;
    size_t ethereum = 0;

    for (size_t i = 0; i < count; i++) {
        room += vt_tx_sig_count(txs[i]);
        ethereum += txs[i]->version == VT_TX_VERSION_ETHEREUM;
    }
    g.decoded =
        ethereum == 0 ? NULL : vt_alloc_array(ethereum, sizeof *g.decoded);
    g.items = vt_alloc_array(room, sizeof *g.items);
    g.index = vt_alloc_array(room, sizeof *g.index);
    g.verdicts = vt_alloc_array(room, 1);
    memset(verdicts, VT_BAD, count);
    if (g.items == NULL || g.index == NULL || g.verdicts == NULL ||
        (ethereum > 0 && g.decoded == NULL)) {
        status = VT_E_NOMEM;
    }
    for (uint32_t s = 0; s < schemes->count && status == VT_OK; s++) {
        status = verify_scheme(&g, schemes->scheme[s], txs, count, verdicts);
    }
    for (size_t i = 0; i < count; i++) {
        if (!vt_schemes_accept(schemes, txs[i])) {
            verdicts[i] = VT_BAD;
        }
    }
    vt_free(g.decoded);
    vt_free(g.items);
    vt_free(g.index);
    vt_free(g.verdicts);
    return status;
}
