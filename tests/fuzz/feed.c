/* SPDX-License-Identifier: Apache-2.0
 *
 * feed.c - the fuzz target for the answers of a price server.
 */
#include "base/status.h"
#include "fuzz/targets.h"
#include "modules/rates/cli/feed.h"
#include "modules/rates/rates.h"

void vt_fuzz_feed(const struct vt_fuzz_target *self, struct vt_view bytes)
{
    struct vt_err err = VT_ERR_INIT;
    struct vt_amount price;

    (void)self;
    if (vt_feed_parse(bytes, "data[0].usd", &price, &err) == VT_OK) {
        vt_fuzz_must(vt_price_is_good(price), "the chain accepts the price");
    } else {
        vt_fuzz_must(err.text[0] != '\0', "a refused answer has a reason");
    }
}
