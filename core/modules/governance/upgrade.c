/* SPDX-License-Identifier: Apache-2.0
 *
 * upgrade.c - the validators' vote for a later rule version.
 *
 * A vote also says that its sender is ready, so the switch is sealed in the
 * block in which it passes. The rules here name no newest version, because all
 * releases that know the vote must count it alike.
 */
#include "modules/governance/upgrade.h"

#include "modules/governance/amendment.h"
#include "modules/governance/internal.h"

#include <string.h>

#define FIRST_VERSION 4u
/* Bounds the free votes of a validator in an epoch. */
#define STEP_MAX 8u

struct tally {
    struct vt_upgrade_votes votes; /* with the sender's */
    int passes;
};

vt_status vt_upgrade_spec(uint32_t version, uint64_t at, struct vt_buf *out)
{
    struct vt_buf text = VT_BUF_INIT(VT_SWITCH_OPTIONS_MAX);
    struct vt_tx_switch p = {.at = at,
                             .engine = vt_view_str(VT_AMENDMENT_NAME)};
    vt_status status;

    vt_amendment_begin(version, &text);
    p.options = vt_buf_view(&text);
    status = text.failed != VT_OK ? text.failed : vt_tx_switch_encode(&p, out);
    vt_buf_fini(&text);
    return status;
}

/* A proposal may be a pin. But before VT_RULES_PROPOSALS it ends only with a
 * height, which a chain that takes no payments would never reach. */
int vt_upgrade_must_wait(const struct vt_rules *rules,
                         enum vt_switch_phase phase)
{
    return phase >= (rules->version < VT_RULES_PROPOSALS ? VT_SWITCH_SCHEDULED
                                                         : VT_SWITCH_PROPOSED);
}

/* If the governors' switch comes to nothing, a validator repeats its vote. */
static uint32_t count(struct vt_exec *x, const struct vt_tx *tx,
                      uint32_t version, struct tally *out)
{
    const struct vt_electorate *now = &x->block.now;
    const uint32_t voter =
        vt_address_find(now->members, now->count, &tx->sender);
    struct vt_switch sw;
    int is_repeated;

    /* An earlier release may have stored a block 1 with this transaction. */
    if (x->block.height == VT_UPGRADE_VALID_UNTIL &&
        x->rules->version < FIRST_VERSION) {
        return VT_TX_UNKNOWN_KIND;
    }
    if (voter == UINT32_MAX || x->rules->is_pinned || version < FIRST_VERSION ||
        version <= x->rules->version ||
        version > x->rules->version + STEP_MAX) {
        return VT_TX_NO_UPGRADE;
    }
    if (!vt_upgrade_votes_load(x->store, version, &out->votes) ||
        out->votes.epoch != now->epoch) {
        out->votes = (struct vt_upgrade_votes){.epoch = now->epoch};
    }
    is_repeated = vt_switch_bit(out->votes.voters, voter);
    vt_switch_set_bit(out->votes.voters, voter);
    vt_switch_load(x->store, &sw);
    out->passes = !vt_upgrade_must_wait(x->rules, sw.phase) &&
                  vt_switch_count_bits(out->votes.voters) == now->count;
    return is_repeated && !out->passes ? VT_TX_NO_UPGRADE : VT_TX_DONE;
}

uint32_t vt_upgrade_admit(struct vt_exec *x, const struct vt_tx *tx,
                          const uint32_t *p)
{
    struct tally tally;

    return count(x, tx, *p, &tally);
}

uint32_t vt_upgrade_waive_fee(struct vt_exec *x, const struct vt_tx *tx,
                              const uint32_t *p)
{
    return vt_upgrade_admit(x, tx, p);
}

static void schedule(struct vt_exec *x, uint32_t version,
                     const struct vt_upgrade_votes *votes)
{
    const uint64_t at = x->block.height + x->rules->freeze;
    struct vt_buf spec = VT_BUF_INIT(VT_TX_MAX);
    struct vt_switch sw;

    vt_store_fail(x->store, vt_upgrade_spec(version, at, &spec));
    vt_switch_schedule(x, at, vt_buf_view(&spec));
    vt_switch_load(x->store, &sw);
    memcpy(sw.ready, votes->voters, sizeof sw.ready);
    vt_switch_save(x->store, &sw);
    vt_buf_fini(&spec);
}

uint32_t vt_upgrade_execute(struct vt_exec *x, const struct vt_tx *tx,
                            const uint32_t *p)
{
    struct tally tally;
    const uint32_t code = count(x, tx, *p, &tally);

    if (code == VT_TX_DONE) {
        vt_upgrade_votes_save(x->store, *p, &tally.votes);
        if (tally.passes) {
            schedule(x, *p, &tally.votes);
        }
    }
    return code;
}
