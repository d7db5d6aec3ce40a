/* SPDX-License-Identifier: Apache-2.0
 *
 * model.h - what the files of the exchange's model share. The rules of
 * sim/ledger/part.h apply.
 */
#ifndef VT_MODULES_EXCHANGE_SIM_MODEL_H
#define VT_MODULES_EXCHANGE_SIM_MODEL_H

#include "modules/exchange/sim/part.h"

#define ORDERS_MAX 2000u /* of all users and contracts together */

struct order {
    struct vt_address owner;
    struct vt_tx_order terms; /* with the open quantity; zero frees the place */
    uint64_t traded, total;   /* as the taker */
    int is_capped; /* It is pegged and converted, and keeps its signed terms. */
    int may_be_seized;         /* There was a clawback since the last check. */
    struct vt_open_order seen; /* at the last check; zero before the first */
};

struct model {
    struct order orders[ORDERS_MAX];
    struct order *taker; /* placed by the current transaction */
    /* A converting payment, until the events of its transaction are known. */
    struct vt_tx_pay payment;
    int has_payment;
    int converts_for_self; /* The current transaction does. */
    int has_rates;
    int is_crowded; /* The chain has had enough pegged orders to watch them. */
    int has_new_rates, has_new_terms, has_matched; /* since the last check */
};

struct trade {
    struct vt_market market;
    struct vt_address taker, maker;
    uint64_t quantity, total, order;
    int buys; /* the taker */
};

static inline struct model *model_of(struct vt_lsim_chain *c)
{
    return vt_lsim_data(c, &vt_exchange_sim);
}

static inline void forget(struct order *o)
{
    if (o != NULL) {
        o->terms.quantity = vt_amount_u64(0);
    }
}

/* model.c */
/* Without an owner, finds a free place. Returns NULL if there is none. */
struct order *vt_order_model_find(struct vt_lsim_chain *c,
                                  const struct vt_address *owner, uint64_t id);
/* Compares a total with the exact product of a quantity and a price. */
int vt_total_compare(const struct vt_market *market, uint64_t total,
                     uint64_t quantity, struct vt_amount price);

/* events.c */
struct vt_view vt_outcome_events(const struct vt_lsim_outcome *o);
int vt_event_is_named(struct vt_lsim_chain *c, const struct vt_run_event *event,
                      const char *name);
/* The text of a field, or an empty one. */
const char *vt_event_field_text(struct vt_lsim_chain *c, struct vt_view json,
                                const char *name);
/* Reads up to and including the next trade. Returns 0 if there is none. */
int vt_events_take_trade(struct vt_lsim_chain *c, struct vt_view *events,
                         struct trade *out);

/* checks.c */
void vt_order_model_check(struct vt_lsim_chain *c);

#endif
