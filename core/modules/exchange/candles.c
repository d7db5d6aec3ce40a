/* SPDX-License-Identifier: Apache-2.0
 *
 * candles.c - sums up the trades of the latest minutes, hours and days.
 */
#include "modules/exchange/private.h"

#define CANDLE_PREFIX_LEN 12u /* the market's number and the seconds */

/* Each new candle removes up to two that are too old, so gaps in trading leave
 * none behind for good. */
static void prune(struct vt_exec *x, uint64_t market, uint32_t seconds,
                  uint64_t start_ms)
{
    const uint64_t kept_ms = (uint64_t)VT_CANDLES_KEPT * seconds * 1000;
    struct vt_candle old;
    struct vt_scan scan;

    if (start_ms < kept_ms) {
        return;
    }
    vt_candle_seek(market, seconds, ~(start_ms - kept_ms), CANDLE_PREFIX_LEN,
                   &scan);
    for (int i = 0; i < 2 && vt_candle_next(x->store, &scan, &old); i++) {
        vt_candle_delete(x->store, market, seconds, ~old.start_ms);
    }
}

void vt_candle_merge(struct vt_candle *candle, const struct vt_candle *later)
{
    if (candle->trades == 0) {
        candle->open = later->open;
        candle->low = later->low;
    }
    if (vt_amount_cmp(later->high, candle->high) > 0) {
        candle->high = later->high;
    }
    if (vt_amount_cmp(later->low, candle->low) < 0) {
        candle->low = later->low;
    }
    candle->close = later->close;
    candle->volume = vt_amount_add_or_max(candle->volume, later->volume);
    candle->trades += later->trades;
}

static struct vt_candle candle_of(const struct vt_match *match)
{
    struct vt_candle all = {0};

    for (uint32_t i = 0; i < match->count; i++) {
        const struct vt_fill *fill = &match->fills[i];
        struct vt_candle one = {.volume = fill->quantity, .trades = 1};

        if (!vt_amount_is_zero(fill->quantity)) {
            one.open = one.high = one.low = one.close = fill->offer.price;
            vt_candle_merge(&all, &one);
        }
    }
    return all;
}

void vt_candles_add(struct vt_exec *x, const struct vt_match *match)
{
    static const uint32_t intervals[] = {60, 3600, 86400};
    const uint64_t now_ms = (uint64_t)x->block.time_ms;
    const uint64_t market = match->market.number;
    const struct vt_candle trades = candle_of(match);

    for (size_t i = 0; i < sizeof intervals / sizeof *intervals; i++) {
        const uint32_t seconds = intervals[i];
        const uint64_t start_ms = now_ms - now_ms % (seconds * UINT64_C(1000));
        struct vt_candle candle;

        if (!vt_candle_load(x->store, market, seconds, ~start_ms, &candle)) {
            candle.start_ms = start_ms;
            candle.base_decimals = match->market.base_decimals;
            prune(x, market, seconds, start_ms);
        }
        vt_candle_merge(&candle, &trades);
        vt_candle_save(x->store, market, seconds, ~start_ms, &candle);
    }
}
