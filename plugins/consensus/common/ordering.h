/* SPDX-License-Identifier: Apache-2.0
 *
 * ordering.h - what the ordering core (bft.h) wants done, as effects of the
 * engine it works for, and its durable slots among the engine's.
 */
#ifndef VT_CONSENSUS_COMMON_ORDERING_H
#define VT_CONSENSUS_COMMON_ORDERING_H

#include "common/bft.h"
#include "common/check.h"
#include "common/effects.h"

#include <stdlib.h>

/*
 * Connects the core to a plugin: the plugin's outbox, and where the core's
 * numbers lie among the plugin's own. It is part of the plugin's instance and
 * is the ctx of every callback in struct bft_ops.
 */
struct cs_bft_port {
    struct vt_cs *cs;
    struct cs_outbox *box;
    uint32_t n;          /* validators; cs_bft_open() sets it */
    uint64_t token_mark; /* the bit that marks the core's tokens */
    uint32_t proto_base;
    uint64_t timer_base;
    uint64_t slot_base;
    uint64_t slot_last;   /* slots above it are not the core's */
    uint32_t skips_empty; /* an empty slot counts as absent, not as damaged */
};

/* The plugin's instance, for the callbacks that it writes itself. */
static inline struct vt_cs *cs_bft_owner(void *ctx)
{
    const struct cs_bft_port *port = ctx;

    return port->cs;
}

/* ---- outputs ------------------------------------------------------------- */

/* The members of struct bft_ops that are equal in all plugins. */
#define CS_BFT_OPS                                                             \
    .persist = cs_bft_persist, .sign = cs_bft_sign, .verify = cs_bft_verify,   \
    .timer = cs_bft_timer, .evidence = cs_bft_evidence,                        \
    .penalize = cs_bft_penalize

/* The core of an observer never calls this. */
static inline void cs_bft_persist(void *ctx, uint32_t slot,
                                  struct vt_view bytes)
{
    const struct cs_bft_port *port = ctx;

    cs_emit_persist(port->box, port->slot_base + slot, bytes);
}

static inline void cs_bft_sign(void *ctx, uint64_t token, uint32_t role,
                               uint64_t major, struct vt_view msg)
{
    const struct cs_bft_port *port = ctx;
    struct vt_eff_sign e = {.h = CS_HEAD(struct vt_eff_sign, msg, VT_EFF_SIGN,
                                         token | port->token_mark),
                            .role = role,
                            .major = major,
                            .msg = msg};

    cs_outbox_put(port->box, &e.h);
}

static inline void cs_bft_verify(void *ctx, uint64_t token,
                                 const struct vt_verify_item *items,
                                 uint32_t count)
{
    const struct cs_bft_port *port = ctx;

    cs_emit_verify(port->box, token | port->token_mark, items, count);
}

/* Sends a request as urgently as a vote, and for an observer too. A plugin that
 * wants neither has its own send() with cs_bft_class(). */
static inline void cs_bft_send(void *ctx, uint32_t to, uint32_t proto,
                               struct vt_view msg)
{
    const struct cs_bft_port *port = ctx;
    struct vt_eff_send e = {.h.flags = VT_EFF_EARLY,
                            .to = to,
                            .proto = port->proto_base + proto,
                            .klass = proto == BFT_PROPOSE ? VT_SEND_PROP
                                     : proto == BFT_CERT  ? VT_SEND_CERT
                                                          : VT_SEND_VOTE,
                            .msg = msg};

    cs_emit_send(port->box, &e, NULL);
}

static inline void cs_bft_timer(void *ctx, uint32_t timer, uint64_t delay_ns)
{
    const struct cs_bft_port *port = ctx;
    struct vt_eff_timer e = {
        .h = CS_HEAD(struct vt_eff_timer, delay_ns, VT_EFF_TIMER, 0),
        .timer = port->timer_base + timer,
        .delay_ns = delay_ns};

    cs_outbox_put(port->box, &e.h);
}

static inline void cs_bft_evidence(void *ctx, uint32_t kind, uint32_t member,
                                   struct vt_view a, struct vt_view b)
{
    const struct cs_bft_port *port = ctx;

    cs_emit_evidence(port->box, kind, member, a, b);
}

static inline void cs_bft_penalize(void *ctx, uint32_t peer, const char *why)
{
    const struct cs_bft_port *port = ctx;

    if (peer < port->n) {
        cs_emit_penalty(port->box, peer, why);
    }
}

/* How urgent a message of the core is. */
static inline uint32_t cs_bft_class(uint32_t proto)
{
    static const uint32_t classes[BFT_PROTOS] = {VT_SEND_PROP, VT_SEND_VOTE,
                                                 VT_SEND_CERT, VT_SEND_CERT};

    return classes[proto];
}

static inline void cs_bft_trace(void *ctx, const char *what, uint64_t view)
{
    const struct cs_bft_port *port = ctx;

    cs_emit_trace(port->box, what, "view", view);
}

/* ---- inputs -------------------------------------------------------------- */

/* Keeps the core's timers above the host's lag; call it as a step begins. */
static inline void cs_bft_stretch(const struct cs_outbox *box, struct bft *core)
{
    bft_stretch(core, cs_stretch(box, cs_slow_round_ns(box), CS_LAGS_VIEW),
                cs_stretch(box, 0, CS_LAGS_RETRANSMIT));
}

/* Does SIGNED or VERIFIED answer a request of the core? */
static inline int cs_bft_asked(const struct cs_bft_port *port,
                               const struct vt_ev_done *ev)
{
    return (ev->token & port->token_mark) != 0;
}

/* Passes such an answer to the core. */
static inline void cs_bft_answer(const struct cs_bft_port *port,
                                 struct bft *core, const struct vt_ev_done *ev)
{
    struct vt_view data = ev->status == VT_OK ? ev->data : cs_view(NULL, 0);
    uint64_t token = ev->token & ~port->token_mark;

    if ((ev->h.type & ~VT_EV_CRITICAL) == VT_EV_SIGNED) {
        bft_signed(core, token, data);
    } else {
        bft_verified(core, token, data);
    }
}

/* bft_new() for the epoch of start, with the port's slots in the core's own
 * numbers. It sets ctx, epoch, self, order_count and the root in config; the
 * caller sets the rest. Returns as bft_new(). */
static inline vt_status cs_bft_open(struct cs_bft_port *port,
                                    struct bft_config *config,
                                    const struct vt_cs_start *start,
                                    struct bft **out, struct vt_err *err)
{
    struct vt_slot *list = calloc(start->slots.count + 1u, sizeof *list);
    uint32_t count = 0;
    vt_status status;

    if (list == NULL) {
        return cs_fail(err, VT_E_NOMEM, "no memory for the ordering core");
    }
    for (uint32_t i = 0; i < start->slots.count; i++) {
        const struct vt_slot *slot = VT_AT(struct vt_slot, start->slots, i);

        if (slot->slot >= port->slot_base && slot->slot <= port->slot_last &&
            (slot->bytes.len > 0 || !port->skips_empty)) {
            list[count].slot = slot->slot - port->slot_base;
            list[count++].bytes = slot->bytes;
        }
    }
    port->n = start->epoch->members.count;
    config->ctx = port;
    config->epoch = start->epoch;
    config->self = start->self;
    config->order_count = port->n;
    config->root_height = start->epoch->start_height - 1;
    memcpy(config->root_value, start->epoch->parent, 32);
    config->slots = (struct vt_tab){list, count, (uint32_t)sizeof *list};
    status = bft_new(config, out, err);
    free(list);
    return status;
}

#endif
