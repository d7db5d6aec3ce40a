/* SPDX-License-Identifier: Apache-2.0
 *
 * rates.h - prices, and the live rate between two assets. Ownership, threads
 * and errors are as in ledger/module.h.
 */
#ifndef VT_MODULES_RATES_RATES_H
#define VT_MODULES_RATES_RATES_H

#include "ledger/ledger.h"
#include "modules/rates/schema.h"

/* A price is an amount with this many decimal places. */
#define VT_PRICE_DECIMALS 18u
#define VT_PRICE_DIGITS 8u /* significant ones */
#define VT_BASIS_POINTS 10000u

enum vt_rounding { VT_ROUND_DOWN, VT_ROUND_UP };

/* The exponent is at most 38. */
struct vt_amount vt_power_of_ten(uint32_t exponent);
/* a * b / divisor, with a product of 256 bits. Returns 0 if the divisor is zero
 * or the result does not fit. */
VT_MUST_USE int vt_amount_scale(struct vt_amount a, struct vt_amount b,
                                struct vt_amount divisor,
                                enum vt_rounding rounding,
                                struct vt_amount *out);
/* Returns price * numerator / denominator with VT_PRICE_DIGITS digits, or zero
 * if that is out of range. */
struct vt_amount vt_price_scale(struct vt_amount price,
                                struct vt_amount numerator,
                                struct vt_amount denominator,
                                enum vt_rounding rounding);
int vt_price_is_good(struct vt_amount price);

/* From this rule version on, feeders also report currencies that are no asset
 * of the chain. */
#define VT_RULES_CURRENCIES 3u
#define VT_CURRENCY_PREFIX "currency:"
/* The id of a currency is that prefix, its three capitals as in ISO 4217, and
 * zeros, which no asset's hash can be. Returns 0 for any other code. */
int vt_currency_id(const char *code, struct vt_hash *out);

/* Returns a price in the unit of account, or zero if the rate is absent, stale
 * or paused at this time. */
struct vt_amount vt_rate_live(struct vt_ledger_store *store,
                              const struct vt_hash *asset, int64_t time_ms);
/* Returns the price of `base` in `quote`, rounded down, or zero if the rate of
 * either is absent, stale or paused at this time. */
struct vt_amount vt_rate_between(struct vt_ledger_store *store,
                                 const struct vt_hash *base,
                                 const struct vt_hash *quote, int64_t time_ms);

#endif
