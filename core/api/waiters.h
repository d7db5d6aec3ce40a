/* SPDX-License-Identifier: Apache-2.0
 *
 * waiters.h - calls of tx.submit that wait for what becomes of a transaction.
 * Private to core/api.
 *
 * A call is in its chain's table from the moment the mempool has the
 * transaction until the engine says that a block or batch that holds it came so
 * far, or that block is final and durable here; for executed until the one
 * above is, too. It leaves at once, too, when the transaction can never become
 * final, because another one of its sender with its nonce did, or its time is
 * over. Under a request id, any transaction with the same intent ends the wait.
 */
#ifndef VT_API_WAITERS_H
#define VT_API_WAITERS_H

#include "api/chains.h"
#include "api/stage.h"
#include "ledger/ledger.h"

enum vt_submit_outcome {
    VT_SUBMIT_VERDICT, /* code and text are the mempool's or the chain's */
    VT_SUBMIT_REACHED, /* stage */
    VT_SUBMIT_HALTED,  /* after it was received */
    VT_SUBMIT_CROWDED  /* received, but no room to wait */
};

struct vt_submission {
    struct vt_hop hop;
    enum vt_api_stage wanted;
    _Atomic int stage; /* it came to; read on the loop, too */
    enum vt_submit_outcome outcome;
    struct vt_hash id;
    uint32_t code;
    char text[200];
    uint64_t height; /* of its block once final; 0 before */
    uint32_t index;
    struct vt_receipt receipt;
    struct vt_buf run; /* of a contract */
    int wants_proof;
    int is_duplicate;       /* the node had it before this call */
    struct vt_block *early; /* what brought it to a stage before final */
    struct vt_buf early_by; /* and the proof of that */
    _Atomic int is_received;
    _Atomic uint32_t dropped_for; /* why the mempool has dropped it, or 0 */
    size_t raw_len;
    uint8_t *raw; /* NULL once the chain has taken it */

    /* Set before it is sent. */
    uint8_t place[VT_API_PLACE_LEN];
    uint64_t nonce, valid_until;
    /* With a request id, `id` may become that of another attempt. */
    int is_request;
    struct vt_request_name request;
    struct vt_hash own_id, intent;
    uint64_t expires_ms;

    /* Under the chain's lock. */
    int is_abandoned, is_waiting;
    struct vt_submission *next; /* with the same place */
};

/* Where a transaction waits in the table. */
void vt_waiters_place(const struct vt_tx *tx, uint8_t out[VT_API_PLACE_LEN]);
/* Returns 1 when it waits now, and comes back with vt_hop_return; 0: there is
 * no room, or nobody wants it any more. Thread: the chain's. */
int vt_waiters_add(struct vt_submission *s);
/* The caller went away. Returns 1 when it waited, and is the caller's again.
 * Thread: the loop. */
int vt_waiters_take_back(struct vt_submission *s);
/* Submitters of what this event makes final, or of a chain that is
 * halted now. Thread: the chain's. */
void vt_api_waiters_on_event(struct vt_api_chain *chain,
                             const struct vt_chain_event *event);

#endif
