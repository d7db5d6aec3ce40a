/* SPDX-License-Identifier: Apache-2.0
 *
 * waiters.c - see waiters.h.
 */
#include "api/waiters.h"

#include "base/bytes.h"
#include "modules/moves/schema.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

/* Heights between two looks for those whose time is over: all are looked at. */
#define EXPIRY_EVERY 16u

void vt_waiters_place(const struct vt_tx *tx, uint8_t out[VT_API_PLACE_LEN])
{
    memcpy(out, vt_tx_queue(tx)->b, VT_ADDRESS_LEN);
    vt_put_u64(out + VT_ADDRESS_LEN, tx->nonce);
}

static void leave(struct vt_api_chain *chain, struct vt_submission *s)
{
    struct vt_submission *first = vt_map_get(chain->waiters, s->place);

    if (first != s) {
        while (first->next != s) {
            first = first->next;
        }
        first->next = s->next;
    } else if (s->next != NULL) {
        (void)vt_map_put(chain->waiters, s->place, s->next, NULL);
    } else {
        (void)vt_map_remove(chain->waiters, s->place);
    }
    chain->final_waiters -= s->height > 0;
    s->is_waiting = 0;
}

int vt_waiters_add(struct vt_submission *s)
{
    struct vt_api_chain *chain = s->hop.chain;
    void *next = NULL;
    int is_waiting;

    (void)pthread_mutex_lock(&chain->lock);
    s->is_waiting = !chain->is_closed && !s->is_abandoned &&
                    vt_map_put(chain->waiters, s->place, s, &next) == VT_OK;
    s->next = next;
    chain->final_waiters += s->is_waiting && s->height > 0;
    if (s->is_request && s->expires_ms < chain->first_expiry_ms) {
        chain->first_expiry_ms = s->expires_ms;
    }
    /* Once the lock is released, a timeout on another thread may free `s`. */
    is_waiting = s->is_waiting;
    (void)pthread_mutex_unlock(&chain->lock);
    return is_waiting;
}

int vt_waiters_take_back(struct vt_submission *s)
{
    struct vt_api_chain *chain = s->hop.chain;
    int was_waiting;

    (void)pthread_mutex_lock(&chain->lock);
    s->is_abandoned = 1;
    was_waiting = s->is_waiting;
    if (was_waiting) {
        leave(chain, s);
    }
    (void)pthread_mutex_unlock(&chain->lock);
    return was_waiting;
}

/* ---- what a chain tells -------------------------------------------------- */

static void send_back(struct vt_api_chain *chain, struct vt_submission *s,
                      enum vt_submit_outcome outcome)
{
    leave(chain, s);
    s->outcome = outcome;
    vt_hop_return(&s->hop);
}

/* It came so far; does that end the wait? */
static void reach(struct vt_api_chain *chain, struct vt_submission *s,
                  enum vt_api_stage stage)
{
    if ((int)stage > atomic_load(&s->stage)) {
        atomic_store(&s->stage, (int)stage);
    }
    if (stage >= s->wanted) {
        send_back(chain, s, VT_SUBMIT_REACHED);
    }
}

static void refuse(struct vt_api_chain *chain, struct vt_submission *s,
                   uint32_t code)
{
    s->code = code;
    send_back(chain, s, VT_SUBMIT_VERDICT);
}

static void on_place_taken(struct vt_api_chain *chain, struct vt_submission *s,
                           const struct vt_hash *by)
{
    char id[2 * VT_HASH_LEN + 1];

    vt_hex_encode(by->b, VT_HASH_LEN, id);
    if (s->is_request) {
        (void)snprintf(s->text, sizeof s->text, "%s: %s",
                       vt_tx_code_text(VT_TX_REQUEST_CONFLICT), id);
        refuse(chain, s, VT_TX_REQUEST_CONFLICT);
        return;
    }
    (void)snprintf(s->text, sizeof s->text,
                   "another transaction of this account took nonce %" PRIu64
                   " first: %s",
                   s->nonce, id);
    refuse(chain, s, VT_TX_REPLAY);
}

/* Who waits for what came with a final block below this one, or can wait no
 * longer. */
static void on_height(struct vt_api_chain *chain, uint64_t height)
{
    size_t pos = 0;
    void *value;

    while ((chain->final_waiters > 0 || height % EXPIRY_EVERY == 0) &&
           vt_map_next(chain->waiters, &pos, NULL, &value)) {
        struct vt_submission *next = value;

        while (next != NULL) {
            struct vt_submission *s = next;

            next = s->next;
            if (s->height > 0 && s->height < height) {
                reach(chain, s, VT_API_EXECUTED);
            } else if (s->height == 0 && s->valid_until != 0 &&
                       s->valid_until < height) {
                (void)snprintf(s->text, sizeof s->text,
                               "valid-until height %" PRIu64
                               " has passed before a block included it",
                               s->valid_until);
                refuse(chain, s, VT_TX_EXPIRED);
            }
        }
    }
}

/* Ends the wait of the requests that expired before this final block. */
static void on_time(struct vt_api_chain *chain, uint64_t time_ms)
{
    size_t pos = 0;
    void *value;

    if (time_ms <= chain->first_expiry_ms) {
        return;
    }
    chain->first_expiry_ms = UINT64_MAX;
    while (vt_map_next(chain->waiters, &pos, NULL, &value)) {
        struct vt_submission *next = value;

        while (next != NULL) {
            struct vt_submission *s = next;

            next = s->next;
            if (!s->is_request || s->height > 0) {
                continue;
            }
            if (s->expires_ms < time_ms) {
                s->text[0] = '\0';
                refuse(chain, s, VT_TX_REQUEST_EXPIRED);
            } else if (s->expires_ms < chain->first_expiry_ms) {
                chain->first_expiry_ms = s->expires_ms;
            }
        }
    }
}

static int has_intent(const struct vt_submission *s, const struct vt_tx *tx)
{
    struct vt_hash intent;

    vt_tx_intent(tx, &intent);
    return vt_hash_eq(&intent, &s->intent);
}

static void on_final_tx(struct vt_api_chain *chain, struct vt_submission *s,
                        const struct vt_chain_event *event, uint32_t index)
{
    if (s->is_request && has_intent(s, &event->block->txs[index])) {
        s->id = event->block->txs[index].id;
    }
    if (!vt_hash_eq(&s->id, &event->block->txs[index].id)) {
        on_place_taken(chain, s, &event->block->txs[index].id);
        return;
    }
    s->height = event->block->header.height;
    s->index = index;
    s->receipt = event->receipts[index];
    (void)vt_buf_put(&s->run, event->results[index].ptr,
                     event->results[index].len);
    chain->final_waiters++;
    reach(chain, s, VT_API_FINAL);
}

/* For who leaves here and wants to prove it. */
static void on_stage_tx(struct vt_api_chain *chain, struct vt_submission *s,
                        const struct vt_chain_event *event, uint32_t index)
{
    if (!vt_hash_eq(&s->id, &event->block->txs[index].id)) {
        return; /* not final yet: either may still be */
    }
    if (s->wants_proof && s->height == 0 && event->stage >= s->wanted) {
        s->early = vt_block_ref(event->block);
        s->index = index;
        (void)vt_buf_put(&s->early_by, event->seal.ptr, event->seal.len);
    }
    reach(chain, s, (enum vt_api_stage)event->stage);
}

static void on_txs(struct vt_api_chain *chain,
                   const struct vt_chain_event *event)
{
    const struct vt_block *block = event->block;
    uint8_t place[VT_API_PLACE_LEN];

    for (uint32_t i = 0; i < block->header.tx_count; i++) {
        struct vt_submission *next;

        vt_waiters_place(&block->txs[i], place);
        next = vt_map_get(chain->waiters, place);
        while (next != NULL) {
            struct vt_submission *s = next;

            next = s->next;
            if (event->type == VT_CHAIN_FINAL) {
                on_final_tx(chain, s, event, i);
            } else {
                on_stage_tx(chain, s, event, i);
            }
        }
    }
}

static void on_halted(struct vt_api_chain *chain)
{
    size_t pos = 0;
    void *value;

    while (vt_map_next(chain->waiters, &pos, NULL, &value)) {
        struct vt_submission *next = value;

        while (next != NULL) {
            struct vt_submission *s = next;

            next = s->next;
            send_back(chain, s, VT_SUBMIT_HALTED);
        }
    }
}

/* One of the blocks in between may have taken any of them. */
static void on_landed(struct vt_api_chain *chain)
{
    size_t pos = 0;
    void *value;

    while (vt_map_next(chain->waiters, &pos, NULL, &value)) {
        for (struct vt_submission *s = value; s != NULL; s = s->next) {
            s->valid_until = 0;
            s->expires_ms = UINT64_MAX;
        }
    }
}

/* Whether a later state or another proof has ended this proof on all nodes. */
static int is_superseded(uint32_t code)
{
    return code == VT_TX_NOT_VOUCHED || code == VT_TX_MOVE_OVER ||
           code == VT_TX_CONTROLS_OUTDATED;
}

/* Unless it is superseded, another node may still put it into a block, so the
 * wait goes on. */
static void on_dropped(struct vt_api_chain *chain,
                       const struct vt_chain_event *event)
{
    uint8_t place[VT_API_PLACE_LEN];
    struct vt_submission *next;

    vt_waiters_place(event->tx, place);
    next = vt_map_get(chain->waiters, place);
    while (next != NULL) {
        struct vt_submission *s = next;

        next = s->next;
        if (!vt_hash_eq(&s->id, &event->tx->id)) {
            continue;
        }
        if (is_superseded(event->code)) {
            s->text[0] = '\0';
            refuse(chain, s, event->code);
        } else {
            atomic_store(&s->dropped_for, event->code);
        }
    }
}

void vt_api_waiters_on_event(struct vt_api_chain *chain,
                             const struct vt_chain_event *event)
{
    (void)pthread_mutex_lock(&chain->lock);
    if (vt_map_count(chain->waiters) > 0) {
        if (event->type == VT_CHAIN_FINAL) {
            on_height(chain, event->block->header.height);
            on_txs(chain, event);
            on_time(chain, (uint64_t)event->block->header.time_ms);
        } else if (event->type == VT_CHAIN_STAGE) {
            on_txs(chain, event);
        } else if (event->type == VT_CHAIN_DROPPED) {
            on_dropped(chain, event);
        } else if (event->type == VT_CHAIN_HALTED) {
            on_halted(chain);
        } else if (event->type == VT_CHAIN_LANDED) {
            on_landed(chain);
        }
    }
    (void)pthread_mutex_unlock(&chain->lock);
}
