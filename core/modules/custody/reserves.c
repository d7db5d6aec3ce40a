/* SPDX-License-Identifier: Apache-2.0
 *
 * reserves.c - what keeps an asset backed: audits, pauses, the daily limit and
 * the cover of a loss.
 */
#include "base/bytes.h"
#include "modules/custody/private.h"
#include "modules/governance/governance.h"

/* For this long after a resume, one governor cannot undo it alone. */
#define RESUME_HOLDS_MS VT_PROPOSAL_LIFETIME_MS

int vt_daily_add(const struct vt_outside_asset *asset, struct vt_amount *sum,
                 struct vt_amount amount)
{
    const struct vt_amount total = vt_amount_add_or_max(*sum, amount);

    if (!vt_amount_is_zero(asset->terms.daily_max) &&
        vt_amount_cmp(total, asset->terms.daily_max) > 0) {
        return 0;
    }
    *sum = total;
    return 1;
}

void vt_asset_pause(struct vt_exec *x, struct vt_outside_asset *asset,
                    uint8_t cause)
{
    struct vt_pause_topic topic;

    asset->paused = cause;
    if (asset->pauses > 0) {
        vt_motion_end(
            x, VT_TX_CUSTODY_RESUME,
            vt_pause_topic(&asset->asset, asset->pauses - 1, 0, &topic));
    }
}

static int is_just_resumed(struct vt_exec *x, const struct vt_hash *asset)
{
    uint64_t time_ms;

    return x->rules->version >= VT_RULES_PROPOSALS &&
           vt_last_resume_load(x->store, asset, &time_ms) &&
           (uint64_t)x->block.time_ms < time_ms + RESUME_HOLDS_MS;
}

uint32_t vt_custody_pause_execute(struct vt_exec *x, const struct vt_tx *tx,
                                  const struct vt_tx_custody_pause *p)
{
    const int is_governor = vt_require_governor(x, tx) == VT_TX_DONE;
    int has_passed = is_governor && !is_just_resumed(x, &p->asset);
    struct vt_pause_topic topic;
    struct vt_custody c;
    uint32_t code = vt_custody_load_asset(x, &p->asset, &c);

    code = is_governor ? code : vt_require_operator(code, &c, tx);
    if (code != VT_TX_DONE || c.asset.paused != 0) {
        return code != VT_TX_DONE ? code : VT_TX_ASSET_PAUSED;
    }
    if (!has_passed && vt_operator_index(&c.vault, &tx->sender) != UINT32_MAX) {
        code = vt_ballot_cast(x, tx, &c.vault, c.asset.pauses,
                              vt_view_of(p->asset.b, sizeof p->asset.b),
                              vt_view_str(""), &has_passed);
    }
    if (!has_passed && is_governor) {
        code = VT_TX_DONE;
        has_passed = vt_motion_approve_on(
            x, tx, vt_pause_topic(&p->asset, c.asset.pauses, 0, &topic),
            &(struct vt_motion){0});
    }
    if (has_passed) {
        vt_asset_pause(x, &c.asset, (uint8_t)p->cause);
        vt_outside_asset_save(x->store, &p->asset, &c.asset);
    }
    return code;
}

uint32_t vt_report_audit_execute(struct vt_exec *x, const struct vt_tx *tx,
                                 const struct vt_tx_report_audit *p)
{
    struct vt_amount missing[VT_OPERATORS_MAX];
    struct vt_amount times[VT_OPERATORS_MAX];
    struct vt_custody c;
    struct vt_outside_asset *asset = &c.asset;
    uint32_t count;
    const uint32_t code =
        vt_require_operator(vt_custody_load_asset(x, &p->asset, &c), &c, tx);

    if (code != VT_TX_DONE) {
        return code;
    }
    count = vt_reports_of_others(asset->audits, asset->audit_count,
                                 sizeof *asset->audits, &c.vault.terms,
                                 &tx->sender);
    asset->audits[count++] =
        (struct vt_operator_audit){tx->sender, asset->terms.decimals,
                                   p->missing, (uint64_t)x->block.time_ms};
    asset->audit_count = count;
    for (uint32_t i = 0; i < count; i++) {
        missing[i] = asset->audits[i].missing;
        times[i] = vt_amount_u64(asset->audits[i].time_ms);
    }
    asset->missing = vt_quorum_value(missing, count, c.vault.terms.threshold);
    asset->audited_ms =
        vt_quorum_value(times, count, c.vault.terms.threshold).lo;
    if (asset->paused == 0 && !vt_amount_is_zero(asset->missing)) {
        vt_asset_pause(x, asset, VT_PAUSE_SHORTFALL);
    }
    vt_outside_asset_save(x->store, &p->asset, asset);
    return VT_TX_DONE;
}

uint32_t vt_report_balance_execute(struct vt_exec *x, const struct vt_tx *tx,
                                   const struct vt_tx_report_balance *p)
{
    struct vt_amount found[VT_OPERATORS_MAX];
    struct vt_amount surplus[VT_OPERATORS_MAX];
    struct vt_amount times[VT_OPERATORS_MAX];
    struct vt_asset_balance b;
    struct vt_custody c;
    uint32_t count;
    const uint32_t code =
        vt_require_operator(vt_custody_load_asset(x, &p->asset, &c), &c, tx);

    if (code != VT_TX_DONE) {
        return code;
    }
    vt_asset_balance_load(x->store, &p->asset, &b);
    count = vt_reports_of_others(b.reports, b.report_count, sizeof *b.reports,
                                 &c.vault.terms, &tx->sender);
    b.reports[count++] = (struct vt_operator_balance){
        tx->sender, p->found, p->surplus, p->outside_height,
        (uint64_t)x->block.time_ms};
    b.report_count = count;
    for (uint32_t i = 0; i < count; i++) {
        found[i] = b.reports[i].found;
        surplus[i] = b.reports[i].surplus;
        times[i] = vt_amount_u64(b.reports[i].time_ms);
    }
    b.found = vt_quorum_value(found, count, c.vault.terms.threshold);
    b.surplus = vt_quorum_value(surplus, count, c.vault.terms.threshold);
    b.time_ms = vt_quorum_value(times, count, c.vault.terms.threshold).lo;
    vt_asset_balance_save(x->store, &p->asset, &b);
    return VT_TX_DONE;
}

/* One sender is enough, because the record only makes operators ask for proof.
 */
uint32_t vt_report_restore_execute(struct vt_exec *x, const struct vt_tx *tx,
                                   const uint32_t *p)
{
    struct vt_custody_restore restore;
    struct vt_custody c;
    const uint32_t code =
        vt_require_governor(x, tx) == VT_TX_DONE
            ? VT_TX_DONE
            : vt_require_operator(vt_custody_load(x, *p, &c), &c, tx);

    if (code != VT_TX_DONE || vt_custody_restore_load(x->store, &restore)) {
        return code != VT_TX_DONE ? code : VT_TX_REPORTED;
    }
    restore =
        (struct vt_custody_restore){tx->sender, (uint64_t)x->block.time_ms};
    vt_custody_restore_save(x->store, &restore);
    return VT_TX_DONE;
}

uint32_t vt_custody_cover_execute(struct vt_exec *x, const struct vt_tx *tx,
                                  const struct vt_tx_custody_cover *p)
{
    struct vt_custody c;
    uint32_t code = vt_require_governor(x, tx);

    code = code != VT_TX_DONE ? code : vt_custody_load_asset(x, &p->asset, &c);
    if (code != VT_TX_DONE || c.asset.paused == 0) {
        return code != VT_TX_DONE ? code : VT_TX_NOT_PAUSED;
    }
    code = vt_funds_remove(x, &c, p->vault, p->amount, p->coin);
    if (code != VT_TX_DONE) {
        return code;
    }
    if (vt_custody_has_checks(x) && vt_custody_has_coins(&c)) {
        if (vt_is_undone_change(x, c.network.number, p->coin)) {
            return VT_TX_COIN_RETURNS;
        }
        vt_deposit_mark_save(x->store, c.network.number, p->coin,
                             VT_MARK_COVERED);
    }
    (void)!vt_amount_sub(c.asset.held, p->amount, &c.asset.held);
    vt_outside_asset_save(x->store, &p->asset, &c.asset);
    return vt_bank_burn(x, &tx->sender, &p->asset, p->amount, VT_CAUSE(REDEEM));
}

/* What the vaults hold of an asset, by their own entries. */
static struct vt_amount count_vaults(struct vt_ledger_store *store,
                                     const struct vt_outside_asset *asset)
{
    struct vt_amount sum = {0, 0};
    struct vt_vault_funds funds;
    struct vt_payout payout;
    struct vt_scan scan;
    uint64_t batch;

    vt_vault_funds_seek(&asset->asset, 0, sizeof asset->asset, &scan);
    while (vt_vault_funds_next(store, &scan, &funds)) {
        sum = vt_amount_add_or_max(sum, funds.available);
    }
    vt_open_payout_seek(asset->terms.network, 0, sizeof(uint32_t), &scan);
    while (vt_open_payout_next(store, &scan, &payout)) {
        if (payout.state == VT_PAYOUT_STARTED &&
            vt_hash_eq(&payout.asset, &asset->asset) &&
            !vt_payout_in_batch(store, &payout, &batch)) {
            sum = vt_amount_add_or_max(sum, vt_payout_funds(&payout));
        }
    }
    return sum;
}

const char *vt_custody_invariants(const struct vt_rules *rules,
                                  const struct vt_state *state)
{
    static const uint8_t seed[16];
    const char *violation = NULL;
    struct vt_ledger_store store;
    struct vt_outside_asset asset;
    struct vt_asset issued;
    struct vt_amount debts;
    struct vt_scan scan;

    (void)rules;
    vt_store_init(&store, state, seed);
    vt_outside_asset_seek(&(struct vt_hash){{0}}, 0, &scan);
    while (vt_outside_asset_next(&store, &scan, &asset)) {
        vt_asset_load(&store, &asset.asset, &issued);
        vt_uncovered_debt_load(&store, &asset.asset, &debts);
        if (vt_amount_cmp(vt_amount_add_or_max(issued.supply, asset.delayed),
                          vt_amount_add_or_max(asset.held, debts)) != 0 ||
            vt_amount_cmp(count_vaults(&store, &asset), asset.held) != 0) {
            violation = "an outside asset's supply differs from its vaults";
        }
    }
    violation = store.failed == VT_OK ? violation : NULL;
    vt_store_fini(&store);
    return violation;
}
