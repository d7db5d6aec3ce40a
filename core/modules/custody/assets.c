/* SPDX-License-Identifier: Apache-2.0
 *
 * assets.c - the terms of outside assets. From rule version 3 the bank gets an
 * asset only once the operators have confirmed them, so no order or invoice can
 * rest on terms that are then corrected.
 */
#include "base/bytes.h"
#include "modules/custody/private.h"
#include "modules/governance/governance.h"

#include <stdio.h>

/* Operators compare tokens as text, so each has one spelling. */
int vt_token_is_good(const struct vt_outside_network *network,
                     const char *token)
{
    return token[0] == '\0' || network->addresses == VT_ADDRESS_ANY ||
           (network->addresses == VT_ADDRESS_ETHEREUM &&
            strpbrk(token, "ABCDEF") == NULL &&
            vt_outside_address_is_good(network, token));
}

int vt_asset_of_token(struct vt_exec *x, uint32_t network, const char *token,
                      struct vt_outside_asset *out)
{
    struct vt_scan scan;

    vt_outside_asset_seek(&(struct vt_hash){{0}}, 0, &scan);
    while (vt_outside_asset_next(x->store, &scan, out)) {
        if (out->terms.network == network &&
            strcmp(out->terms.token, token) == 0) {
            return 1;
        }
    }
    return 0;
}

static int is_proposed(struct vt_exec *x, const struct vt_hash *id)
{
    struct vt_asset_proposal proposal;

    return vt_custody_has_checks(x) &&
           vt_asset_proposal_load(x->store, id, &proposal);
}

uint32_t vt_require_open(struct vt_exec *x, uint32_t code,
                         const struct vt_custody *c)
{
    return code == VT_TX_DONE && is_proposed(x, &c->asset.asset)
               ? VT_TX_ASSET_UNCHECKED
               : code;
}

/* The revision is the count of all such proposals, so it never repeats. A quote
 * or a surplus under other terms says nothing about these. */
static void propose(struct vt_exec *x, const struct vt_hash *id)
{
    struct vt_network_tally all;

    vt_network_tally_load(x->store, 0, &all);
    all.revisions++;
    vt_network_tally_save(x->store, 0, &all);
    vt_asset_costs_delete(x->store, id);
    vt_asset_balance_delete(x->store, id);
    vt_asset_proposal_save(
        x->store, id,
        &(struct vt_asset_proposal){.asset = *id,
                                    .revision = all.revisions,
                                    .proposed_ms = (uint64_t)x->block.time_ms});
}

void vt_assets_check_again(struct vt_exec *x, uint32_t network)
{
    struct vt_outside_asset asset;
    struct vt_scan scan;

    vt_outside_asset_seek(&(struct vt_hash){{0}}, 0, &scan);
    while (vt_outside_asset_next(x->store, &scan, &asset)) {
        if (asset.terms.network == network) {
            propose(x, &asset.asset);
        }
    }
}

static uint32_t register_asset(struct vt_exec *x, const struct vt_hash *id,
                               const struct vt_network *network,
                               const struct vt_tx_custody_asset *p)
{
    struct vt_asset asset = {.issuer = vt_address_outside,
                             .decimals = p->decimals};

    memcpy(asset.symbol, p->symbol.ptr, p->symbol.len);
    (void)snprintf(asset.name, sizeof asset.name, "%s", network->ledger.name);
    return vt_bank_register(x, id, &asset);
}

/* A payout that locks nothing needs its asset too, in order to end. */
static int has_payouts(struct vt_exec *x, const struct vt_outside_asset *asset)
{
    struct vt_payout payout;
    struct vt_scan scan;

    vt_open_payout_seek(asset->terms.network, 0, sizeof(uint32_t), &scan);
    while (vt_open_payout_next(x->store, &scan, &payout)) {
        if (vt_hash_eq(&payout.asset, &asset->asset)) {
            return 1;
        }
    }
    return 0;
}

static int is_correctable(struct vt_exec *x,
                          const struct vt_outside_asset *asset)
{
    return vt_custody_has_checks(x) && vt_amount_is_zero(asset->held) &&
           (asset->paused != 0 || is_proposed(x, &asset->asset)) &&
           !has_payouts(x, asset);
}

/* Another symbol for the same token is a mistake, which this one replaces. The
 * bank cannot change the decimals of a symbol that it has. */
static uint32_t list_token(struct vt_exec *x, const struct vt_hash *id,
                           const struct vt_network *network,
                           const struct vt_tx_custody_asset *p)
{
    struct vt_outside_asset other;
    struct vt_asset issued;

    if (vt_asset_of_token(x, p->network, p->token, &other) &&
        !vt_hash_eq(&other.asset, id)) {
        if (!is_correctable(x, &other)) {
            return VT_TX_CUSTODY_FIXED;
        }
        vt_outside_asset_delete(x->store, &other.asset);
        vt_asset_proposal_delete(x->store, &other.asset);
    }
    if (!vt_custody_has_checks(x)) {
        return register_asset(x, id, network, p);
    }
    if (vt_asset_load(x->store, id, &issued) &&
        issued.decimals != p->decimals) {
        return VT_TX_CUSTODY_FIXED;
    }
    propose(x, id);
    return VT_TX_DONE;
}

static int is_same_token(const struct vt_tx_custody_asset *a,
                         const struct vt_tx_custody_asset *b)
{
    return a->network == b->network && a->decimals == b->decimals &&
           strcmp(a->token, b->token) == 0;
}

static uint32_t set_asset(struct vt_exec *x,
                          const struct vt_tx_custody_asset *p)
{
    struct vt_outside_asset asset;
    struct vt_custody c;
    struct vt_hash id;
    uint32_t code = vt_custody_load(x, p->network, &c);

    if (code != VT_TX_DONE) {
        return code;
    }
    if (vt_amount_is_zero(p->amount_min) ||
        !vt_token_is_good(&c.network.ledger, p->token)) {
        return VT_TX_BAD_TERMS;
    }
    vt_asset_id(&vt_address_outside, p->symbol, &id);
    if (!vt_outside_asset_load(x->store, &id, &asset) || is_proposed(x, &id)) {
        code = list_token(x, &id, &c.network, p);
    } else if (!is_same_token(&asset.terms, p)) {
        code = is_correctable(x, &asset) ? list_token(x, &id, &c.network, p)
                                         : VT_TX_CUSTODY_FIXED;
    }
    asset.asset = id;
    asset.terms = *p;
    vt_outside_asset_save(x->store, &id, &asset);
    return code;
}

uint32_t vt_custody_asset_execute(struct vt_exec *x, const struct vt_tx *tx,
                                  const struct vt_tx_custody_asset *p)
{
    const size_t savepoint = vt_store_savepoint(x->store);

    /* Only a governor may make the node scan all assets. */
    return vt_require_governor(x, tx) != VT_TX_DONE
               ? VT_TX_NOT_GOVERNOR
               : vt_custody_approve(x, tx, p->symbol, savepoint,
                                    set_asset(x, p));
}

uint32_t vt_report_asset_execute(struct vt_exec *x, const struct vt_tx *tx,
                                 const struct vt_tx_report_asset *p)
{
    struct vt_asset_proposal proposal;
    struct vt_asset issued;
    struct vt_custody c;
    uint32_t good_count;
    uint32_t code =
        vt_require_operator(vt_custody_load_asset(x, &p->asset, &c), &c, tx);

    if (code != VT_TX_DONE) {
        return code;
    }
    if (!vt_asset_proposal_load(x->store, &p->asset, &proposal) ||
        proposal.revision != p->revision) {
        return VT_TX_REPORTED;
    }
    code = vt_check_add(proposal.checks, &proposal.check_count, &c.vault.terms,
                        &tx->sender, p->problem, &good_count);
    if (good_count < c.vault.terms.threshold) {
        vt_asset_proposal_save(x->store, &p->asset, &proposal);
        return code;
    }
    vt_asset_proposal_delete(x->store, &p->asset);
    return vt_asset_load(x->store, &p->asset, &issued)
               ? VT_TX_DONE
               : register_asset(x, &p->asset, &c.network, &c.asset.terms);
}
