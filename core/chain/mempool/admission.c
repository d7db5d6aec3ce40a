/* SPDX-License-Identifier: Apache-2.0
 *
 * admission.c - refuses a client's transaction before its signature is checked,
 * if the node has no room for it. docs/overload.md has the rules.
 */
#include "chain/mempool/intake.h"

#include "modules/compound/compound.h"

/* For so long, a backlog is a burst, which the lanes share. */
#define BURST_NS (1000 * VT_MS)
/* It has ended when this part of it is left. */
#define ENDED_AT 4u

/* A backlog that stays only costs: it swells the batches under way, and its
 * transactions are passed on to other lanes, which have a backlog too. */
static int is_behind(struct vt_intake *in)
{
    const size_t backlog =
        vt_mempool_backlog(in->pool) + in->waiting_count + in->verifying_count;
    uint64_t now_ns;

    if (!vt_gossip_has_own_lane(in) || backlog < VT_KEPT_MAX / ENDED_AT) {
        in->burst_end_ns = 0;
        return 0;
    }
    if (backlog < VT_KEPT_MAX) {
        return 0;
    }
    now_ns = vt_ctx_now(in->ctx);
    if (in->burst_end_ns == 0) {
        in->burst_end_ns = now_ns + BURST_NS;
    }
    return now_ns >= in->burst_end_ns;
}

struct vt_amount vt_admission_back(const struct vt_intake *in,
                                   const struct vt_tx *tx)
{
    const struct vt_rules *rules = vt_epochs_rules(in->epochs);

    /* One budget admits any number of senders, so their fees must not displace
     * transactions whose senders pay. */
    return vt_tx_is_sponsored(tx)
               ? tx->fee
               : vt_amount_add_or_max(vt_tx_gas_price(rules, tx, tx->gas_limit),
                                      vt_tx_charge(rules, tx));
}

uint32_t vt_admission_check(struct vt_intake *in, const struct vt_tx *tx)
{
    const struct vt_mempool_arrival arrival = {
        .tx = tx, .back = vt_admission_back(in, tx)};

    return vt_mempool_foresee(in->pool, &arrival, is_behind(in));
}
