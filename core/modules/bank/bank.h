/* SPDX-License-Identifier: Apache-2.0
 *
 * bank.h - balances and assets. Other modules move funds only through it.
 *
 * Each change of a balance becomes a posting with the given cause. These
 * functions also enforce an asset's controls (controls.h).
 * Functions with a context return VT_TX_DONE or an error code. After an error
 * the caller fails its transaction or rolls back. Ownership and threads are as
 * in ledger/module.h.
 */
#ifndef VT_MODULES_BANK_BANK_H
#define VT_MODULES_BANK_BANK_H

#include "ledger/address.h"
#include "modules/bank/label.h"
#include "modules/bank/schema.h"

/* It issues every outside asset and holds what payouts have locked. */
extern const struct vt_address vt_address_outside;

static inline int vt_asset_is_native(const struct vt_hash *id)
{
    return vt_hash_eq(id, &vt_asset_token) || vt_hash_eq(id, &vt_asset_gas);
}
void vt_asset_id(const struct vt_address *issuer, struct vt_view symbol,
                 struct vt_hash *out);
/* Describes the token or the gas asset, with its supply limit as its supply. */
void vt_asset_native(const struct vt_rules *rules, const struct vt_hash *id,
                     struct vt_asset *out);

/* These read native and registered assets alike, and return as vt_entry_get. */
vt_status vt_asset_find(const struct vt_rules *rules,
                        const struct vt_state *state, const struct vt_hash *id,
                        struct vt_asset *out);
vt_status vt_balance_get(const struct vt_state *state,
                         const struct vt_address *address,
                         const struct vt_hash *asset, struct vt_amount *out);
/* The sum of such balances over the forms of one account. */
vt_status vt_balance_sum(const struct vt_state *state,
                         const struct vt_forms *forms,
                         const struct vt_hash *asset, struct vt_amount *out);
/* The same for the forms of this address: what its owner can spend. */
vt_status vt_balance_total(const struct vt_rules *rules,
                           const struct vt_state *state,
                           const struct vt_address *address,
                           const struct vt_hash *asset, struct vt_amount *out);
/* The key of the entry that holds such a balance. */
void vt_balance_key(const struct vt_address *address,
                    const struct vt_hash *asset, struct vt_hash *out);

/* Reads a native or registered asset. Returns 0 if there is none. */
int vt_bank_asset(struct vt_exec *x, const struct vt_hash *id,
                  struct vt_asset *out);
/* The balance of all forms of an account (ledger/address.h), for display. */
struct vt_amount vt_bank_total(struct vt_exec *x,
                               const struct vt_address *owner,
                               const struct vt_hash *asset);
/* What a debit can take. Only the sender has shown that all its forms are its
 * own, so for anybody else it is the balance of this address alone. */
struct vt_amount vt_bank_balance(struct vt_exec *x,
                                 const struct vt_address *owner,
                                 const struct vt_hash *asset);
/* A module that keeps funds in entries of its own takes and returns them with
 * these two, which post to and from the escrow account. It reports them through
 * its `holds` hook. A credit is a refund, which no control stops. */
uint32_t vt_bank_debit(struct vt_exec *x, const struct vt_address *from,
                       const struct vt_hash *asset, struct vt_amount amount,
                       struct vt_posting_cause cause);
uint32_t vt_bank_credit(struct vt_exec *x, const struct vt_address *to,
                        const struct vt_hash *asset, struct vt_amount amount,
                        struct vt_posting_cause cause);
/* A credit of funds that were somebody else's, so the controls apply. */
uint32_t vt_bank_pay_out(struct vt_exec *x, const struct vt_address *to,
                         const struct vt_hash *asset, struct vt_amount amount,
                         struct vt_posting_cause cause);
/* With `burned` it is a payment: the recipient must pass
 * vt_exec_check_payment unless a contract pays, the burn rate applies to the
 * token, and the burned amount is reported there. The reason `contract` marks a
 * payment that comes with a call, which no contract declines. With NULL it is a
 * refund or a module's own booking, and the whole amount arrives at any
 * address. vt_controls_check says which controls apply. */
uint32_t vt_bank_send(struct vt_exec *x, const struct vt_address *from,
                      const struct vt_address *to, const struct vt_hash *asset,
                      struct vt_amount amount, struct vt_amount *burned,
                      struct vt_posting_cause cause);

/* For vt_bank_send: records a contract's payment to a dead address, unless that
 * has an owner who can still collect it. */
void vt_undelivered_add(struct vt_exec *x, const struct vt_posting *payment);
/* Whether that much of such payments is still undelivered. */
int vt_undelivered_covers(struct vt_exec *x, const struct vt_undelivered *part);
/* Takes a covered part off the record. Returns 1 if something is left. */
int vt_undelivered_lower(struct vt_exec *x, const struct vt_undelivered *part);
/* Returns VT_TX_DONE if this part of such payments can go to the recipient. */
uint32_t vt_undelivered_check(struct vt_exec *x,
                              const struct vt_undelivered *part,
                              const struct vt_address *recipient);
/* Pays a part that has passed that check. The caller authorises it. */
uint32_t vt_undelivered_redirect(struct vt_exec *x,
                                 const struct vt_undelivered *part,
                                 const struct vt_address *recipient,
                                 int *is_rest_left);

/* The `charge` of every other kind by which a sender pays somebody: that of a
 * transfer, from rule version 3 on. */
struct vt_amount vt_payment_charge(const struct vt_rules *rules,
                                   const struct vt_tx *tx);

/* Registered assets only. The caller checks that the sender is authorised.
 * Controls can stop a burn but not a mint, which may be a move that arrives. */
uint32_t vt_bank_register(struct vt_exec *x, const struct vt_hash *id,
                          const struct vt_asset *asset);
uint32_t vt_bank_mint(struct vt_exec *x, const struct vt_address *to,
                      const struct vt_hash *id, struct vt_amount amount,
                      struct vt_posting_cause cause);
uint32_t vt_bank_burn(struct vt_exec *x, const struct vt_address *from,
                      const struct vt_hash *id, struct vt_amount amount,
                      struct vt_posting_cause cause);

/* What a token transfer of this amount burns. */
struct vt_amount vt_economy_burn(const struct vt_rules *rules,
                                 struct vt_amount amount);
/* Finds the least transfer of the token of which `net` arrives, which must be
 * above zero. Returns false if no amount is large enough. */
[[nodiscard]] bool vt_economy_gross(const struct vt_rules *rules,
                                    struct vt_amount net,
                                    struct vt_amount *out);
/* The gas that a block mints. It is the difference of two points on the
 * emission curve, so the blocks add up to the supply exactly. */
struct vt_amount vt_economy_emission(const struct vt_rules *rules,
                                     int64_t parent_time_ms, int64_t time_ms);
/* All gas that exists after a block of this time, in accounts and in escrow. */
struct vt_amount vt_economy_gas_supply(const struct vt_rules *rules,
                                       int64_t time_ms);
/* The highest price beyond the minimum fee that all of that gas could pay. */
uint64_t vt_economy_price_max(const struct vt_rules *rules, int64_t time_ms);

/* A `history` of the schema: the asset that the sender registers. */
void vt_concerns_new_asset(const struct vt_concerns *d, struct vt_view symbol);
/* A JSON format: the names of the controls, as an array. */
void vt_describe_controls(const struct vt_describe *d, const char *key,
                          uint32_t controls);
/* A JSON format: `symbol` and whole units, or `units` of an unknown asset. */
void vt_describe_asset_amount(const struct vt_describe *d, const char *key,
                              struct vt_amount amount, struct vt_hash id);

#endif
