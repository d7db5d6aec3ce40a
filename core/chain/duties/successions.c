/* SPDX-License-Identifier: Apache-2.0
 *
 * successions.c - on a main chain, this node's votes for the epochs of the
 * subchains that it runs. The ledger decides which of them are still needed, so
 * nothing has to be stored across restarts. Votes that have counted are kept,
 * because an appointment makes the ledger need them again.
 */
#include "chain/duties/duties.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "chain/attest.h"

#include <string.h>

/* Each place costs time after every block. */
#define PLACES_KEPT 64u

/* Returns 0 if the ledger cannot be told. */
static int keep_voting(struct vt_duties *duties, struct vt_successions *place)
{
    struct vt_rd rd;

    place->is_known = 0;
    vt_rd_init(&rd, vt_buf_view(&place->votes));
    for (uint32_t i = 0; rd.left > 0 && !rd.failed; i++) {
        const struct vt_view vote = vt_rd_var(&rd, VT_TX_MAX);
        const uint32_t code =
            vt_say_rehearse(duties->intake, VT_TX_SUCCESSION, vote);

        if (code == VT_TX_DONE) {
            return vt_say(duties->intake, VT_TX_SUCCESSION, vote,
                          duties->ctx->tip.height + VT_ATTESTATION_LIFETIME) ==
                   VT_TX_DONE;
        }
        if (code == VT_TX_EPOCH_KNOWN) {
            place->is_known = i == 0;
            break; /* The rest is older. */
        }
    }
    return 1;
}

void vt_successions_follow(struct vt_duties *duties)
{
    for (size_t i = 0;
         i < duties->succession_count && vt_ctx_works(duties->ctx); i++) {
        struct vt_successions *place = &duties->successions[i];

        if (place->votes.len > 0 && (!keep_voting(duties, place) ||
                                     (place->is_known && i >= PLACES_KEPT))) {
            vt_buf_clear(&place->votes);
        }
    }
}

/* Returns a free place, or NULL. */
static struct vt_successions *add_place(struct vt_duties *duties)
{
    struct vt_successions *all =
        duties->succession_count == VT_SUBCHAINS_MAX
            ? NULL
            : vt_grow(duties->successions, sizeof *all,
                      duties->succession_count, &duties->succession_cap, 8);

    if (all == NULL) {
        return NULL;
    }
    duties->successions = all;
    return memset(&all[duties->succession_count++], 0, sizeof *all);
}

/* Subchains come and go, so votes that have counted give way if the kept places
 * are taken. A subchain that still runs sends them again with its next
 * attestation. */
static struct vt_successions *place_for(struct vt_duties *duties,
                                        const struct vt_hash *chain)
{
    struct vt_successions *unused = NULL;
    struct vt_successions *known = NULL;

    for (size_t i = duties->succession_count; i-- > 0;) {
        struct vt_successions *place = &duties->successions[i];

        if (vt_hash_eq(&place->chain, chain)) {
            return place;
        }
        unused = place->votes.len == 0 ? place : unused;
        known = place->is_known ? place : known;
    }
    if (unused != NULL) {
        return unused;
    }
    return known != NULL && duties->succession_count >= PLACES_KEPT
               ? known
               : add_place(duties);
}

void vt_successions_post(struct vt_duties *duties, struct vt_view votes)
{
    struct vt_successions *place;
    struct vt_tx_succession newest;
    struct vt_rd rd;

    vt_rd_init(&rd, votes);
    if (duties->ctx->args.signer == NULL ||
        vt_tx_succession_decode(vt_rd_var(&rd, VT_TX_MAX), &newest) != VT_OK ||
        (place = place_for(duties, &newest.chain)) == NULL) {
        return;
    }
    place->chain = newest.chain;
    vt_buf_fini(&place->votes);
    vt_buf_init(&place->votes, VT_SUCCESSIONS_BYTES_MAX);
    (void)vt_buf_put(&place->votes, votes.ptr, votes.len);
    vt_successions_follow(duties);
    vt_ctx_leave(duties->ctx);
}

void vt_successions_fini(struct vt_duties *duties)
{
    for (size_t i = 0; i < duties->succession_count; i++) {
        vt_buf_fini(&duties->successions[i].votes);
    }
    vt_free(duties->successions);
}
