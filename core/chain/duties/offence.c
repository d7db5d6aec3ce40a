/* SPDX-License-Identifier: Apache-2.0
 *
 * offence.c - evidence that an engine found, until the ledger has it.
 *
 * Each member that has evidence says so in a transaction without a fee; the
 * ledger takes the first one and knows the others. The book is in the log, so a
 * node that was away says it when it is back.
 */
#include "base/bytes.h"
#include "base/status.h"
#include "chain/duties/duties.h"
#include "modules/staking/staking.h"

#include <inttypes.h>
#include <string.h>

#define GOOD_FOR 40u  /* heights one transaction may wait */
#define OLD_EPOCHS 2u /* the ledger takes no older evidence */

static void follow(struct vt_duties *duties, struct vt_evidence_record *r)
{
    struct vt_tx_evidence evidence;
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);

    vt_evidence_of(r, &evidence);
    r->is_settled = r->epoch + OLD_EPOCHS < duties->epochs->current->cs.epoch ||
                    vt_tx_evidence_encode(&evidence, &payload) != VT_OK;
    if (!r->is_settled) {
        r->is_settled =
            !vt_evidence_is_new(&duties->epochs->current->electorate,
                                duties->ctx->tip.state, &evidence);
    }
    if (!r->is_settled &&
        vt_say(duties->intake, VT_TX_EVIDENCE, vt_buf_view(&payload),
               duties->ctx->tip.height + GOOD_FOR) != VT_TX_DONE) {
        r->retry_height = duties->ctx->tip.height + GOOD_FOR;
    }
    vt_buf_fini(&payload);
}

void vt_offences_follow(struct vt_duties *duties)
{
    if (!vt_ctx_works(duties->ctx) || duties->ctx->args.signer == NULL ||
        duties->epochs->current->self == VT_PEER_NONE) {
        return; /* a member will tell */
    }
    for (size_t i = 0; i < duties->evidence.count; i++) {
        struct vt_evidence_record *r = &duties->evidence.records[i];

        if (r->is_convicting && !r->is_settled &&
            duties->ctx->tip.height >= r->retry_height) {
            follow(duties, r);
        }
    }
}
