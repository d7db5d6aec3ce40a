/* SPDX-License-Identifier: Apache-2.0
 *
 * events.c - reads the events of the exchange for the ledger simulation.
 */
#include "modules/contracts/sim/part.h"

#include "modules/exchange/sim/model.h"

#include <stdlib.h>

const char *vt_event_field_text(struct vt_lsim_chain *c, struct vt_view json,
                                const char *name)
{
    const char *key = vt_lsim_text(c, "\"%s\":", name);
    const char *value = strstr(
        vt_lsim_text(c, "%.*s", (int)json.len, (const char *)json.ptr), key);

    value = value == NULL ? "" : value + strlen(key);
    value += value[0] == '"';
    return vt_lsim_text(c, "%.*s", (int)strcspn(value, "\",}"), value);
}

int vt_event_is_named(struct vt_lsim_chain *c, const struct vt_run_event *event,
                      const char *name)
{
    const char *start = vt_lsim_text(c, "[\"%s\",", name);

    return event->data.len > strlen(start) &&
           memcmp(event->data.ptr, start, strlen(start)) == 0;
}

/* The market as it was before somebody turned it. */
static struct vt_market turned_back(const struct vt_market *now)
{
    const struct vt_view ids[] = {{now->quote.b, VT_HASH_LEN},
                                  {now->base.b, VT_HASH_LEN}};
    struct vt_market before = {.base = now->quote,
                               .quote = now->base,
                               .base_decimals = now->quote_decimals,
                               .quote_decimals = now->base_decimals};
    struct vt_hash hash;

    vt_hash_tagged("VTC/marketaddress/1", ids, 2, &hash);
    memcpy(before.address.b + 1, hash.b, VT_ADDRESS_LEN - 1);
    return before;
}

int vt_events_take_trade(struct vt_lsim_chain *c, struct vt_view *events,
                         struct trade *out)
{
    struct vt_run_event event;
    struct vt_scan scan;

    while (vt_run_event_take(events, &event)) {
        if (!vt_event_is_named(c, &event, "Trade")) {
            continue;
        }
        vt_market_seek(&vt_asset_token, &vt_asset_token, 0, &scan);
        while (vt_market_next(c->store, &scan, &out->market)) {
            /* The store may be ahead of the event. */
            if (!vt_address_eq(&out->market.address, &event.contract)) {
                out->market = turned_back(&out->market);
            }
            if (!vt_address_eq(&out->market.address, &event.contract)) {
                continue;
            }
            out->buys =
                strcmp(vt_event_field_text(c, event.data, "side"), "buy") == 0;
            out->quantity = strtoull(
                vt_event_field_text(c, event.data, "quantity"), NULL, 10);
            out->total =
                strtoull(vt_event_field_text(c, event.data, "total"), NULL, 10);
            out->order =
                strtoull(vt_event_field_text(c, event.data, "order"), NULL, 10);
            return vt_address_parse(vt_event_field_text(c, event.data, "taker"),
                                    &out->taker, NULL) == VT_OK &&
                   vt_address_parse(vt_event_field_text(c, event.data, "maker"),
                                    &out->maker, NULL) == VT_OK;
        }
    }
    return 0;
}

struct vt_view vt_outcome_events(const struct vt_lsim_outcome *o)
{
    struct vt_run_result result;

    (void)vt_run_result_decode(o->result, &result);
    return result.events;
}
