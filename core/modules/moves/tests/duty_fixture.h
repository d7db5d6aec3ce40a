/* SPDX-License-Identifier: Apache-2.0
 *
 * duty_fixture.h - a validator's duties on a ledger, with a stand-in for its
 * mempool. The program must wrap vt_say and vt_say_rehearse.
 */
#ifndef VT_MODULES_MOVES_TESTS_DUTY_FIXTURE_H
#define VT_MODULES_MOVES_TESTS_DUTY_FIXTURE_H

#include <vt/signature.h>

#include "chain/duties/duties.h"
#include "unit/suite.h"

struct duty {
    struct vt_intake intake; /* first, so that the stand-ins find the rest */
    struct vt_duties duties;
    struct vt_ctx ctx;
    struct vt_epoch epoch;
    struct vt_epochs epochs;
    const struct vt_address *validator;
    /* The mempool has room for one attestation, as vt_say() has it. */
    struct vt_tx_move pooled;
};

uint32_t say(struct vt_intake *in, uint16_t kind, struct vt_view payload,
             uint64_t valid_until) __asm__("__wrap_vt_say");
uint32_t rehearse(const struct vt_intake *in, uint16_t kind,
                  struct vt_view payload) __asm__("__wrap_vt_say_rehearse");

uint32_t say(struct vt_intake *in, uint16_t kind, struct vt_view payload,
             uint64_t valid_until)
{
    struct duty *d = (struct duty *)in;

    (void)kind, (void)valid_until;
    return d->pooled.act != 0 || vt_tx_move_decode(payload, &d->pooled) == VT_OK
               ? VT_TX_DONE
               : VT_TX_BAD_PAYLOAD;
}

uint32_t rehearse(const struct vt_intake *in, uint16_t kind,
                  struct vt_view payload)
{
    static const uint64_t weight = 1;
    const struct duty *d = (const struct duty *)in;
    const struct vt_exec_block next = {.chain_id = d->ctx.chain_id,
                                       .now = {.members = d->validator,
                                               .weights = &weight,
                                               .count = 1,
                                               .scheme = VT_SCHEME_SCHNORR}};
    const struct vt_tx tx = {.chain_id = d->ctx.chain_id,
                             .sender = *d->validator,
                             .kind = kind,
                             .payload = payload};

    return vt_ledger_waives_fee(d->epoch.rules, d->ctx.tip.state, &next, &tx);
}

static inline void leave(struct vt_chain *chain)
{
    (void)chain;
}

/* The caller sets d->ctx.tip.state anew after each block. */
static inline void begin_duty(struct duty *d, const struct vt_hash *chain_id,
                              struct vt_rules *rules, struct vt_state *state,
                              const struct vt_address *validator)
{
    static const struct vt_hooks hooks = {.leave = leave};
    static const struct vt_signer signer;

    *d = (struct duty){
        .duties = {.ctx = &d->ctx, .epochs = &d->epochs, .intake = &d->intake},
        .ctx = {.hooks = &hooks,
                .args.signer = &signer,
                .chain_id = *chain_id,
                .tip.state = state,
                .is_running = 1},
        .epoch.rules = rules,
        .epochs.current = &d->epoch,
        .validator = validator};
}

static inline void queue_attestation(struct duty *d, const struct vt_tx_move *p)
{
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);

    ck_assert_int_eq(vt_tx_move_encode(p, &payload), VT_OK);
    vt_moves_vouch(&d->duties, vt_buf_view(&payload));
    vt_buf_fini(&payload);
}

static inline void confirm_root(struct duty *d, const struct vt_hash *chain,
                                const struct vt_hash *root)
{
    const struct vt_hash ids[] = {*chain, *root};

    vt_moves_confirm(&d->duties, vt_view_of(ids, sizeof ids));
}

#endif
