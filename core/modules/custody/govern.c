/* SPDX-License-Identifier: Apache-2.0
 *
 * govern.c - the governors' motions about networks, vaults and assets. Each
 * approval is checked as if it were the last, so a mistake shows at once.
 */
#include "base/bytes.h"
#include "base/items.h"
#include "config/governed.h"
#include "modules/custody/private.h"
#include "modules/governance/governance.h"

#include <stdio.h>
#include <strings.h>

struct vt_view vt_pause_topic(const struct vt_hash *asset, uint32_t pauses,
                              uint64_t number, struct vt_pause_topic *out)
{
    memcpy(out->b, asset->b, VT_HASH_LEN);
    vt_put_u32(out->b + VT_HASH_LEN, pauses);
    vt_put_u64(out->b + VT_HASH_LEN + 4, number);
    return vt_view_of(out->b, sizeof out->b);
}

uint32_t vt_custody_approve(struct vt_exec *x, const struct vt_tx *tx,
                            struct vt_view topic, size_t savepoint,
                            uint32_t code)
{
    struct vt_motion motion;

    if (vt_require_governor(x, tx) != VT_TX_DONE) {
        return VT_TX_NOT_GOVERNOR;
    }
    if (code != VT_TX_DONE) {
        return code;
    }
    vt_custody_motion_load(x->store, tx->kind, &motion);
    if (vt_motion_approve_on(x, tx, topic, &motion)) {
        vt_custody_motion_delete(x->store, tx->kind);
    } else {
        /* The rollback also undoes the vote, so it is cast again. */
        vt_store_rollback(x->store, savepoint);
        vt_custody_motion_load(x->store, tx->kind, &motion);
        (void)vt_motion_approve_on(x, tx, topic, &motion);
        vt_custody_motion_save(x->store, tx->kind, &motion);
    }
    return VT_TX_DONE;
}

static int is_same_ledger(const struct vt_outside_network *a,
                          const struct vt_outside_network *b)
{
    return strcmp(a->adapter, b->adapter) == 0 &&
           strcmp(a->identity, b->identity) == 0 && a->model == b->model &&
           a->addresses == b->addresses && strcmp(a->prefix, b->prefix) == 0 &&
           vt_view_eq(a->versions, b->versions);
}

/* An empty list allows every adapter. */
static int is_adapter_allowed(const struct vt_rules *rules, const char *adapter)
{
    const char *list = rules->settlements;
    const char *item;
    size_t len = vt_item_next(&list, &item);

    if (rules->version < VT_RULES_PLUGINS || len == 0) {
        return 1;
    }
    while (len > 0 &&
           (len != strlen(adapter) || strncasecmp(item, adapter, len) != 0)) {
        len = vt_item_next(&list, &item);
    }
    return len > 0;
}

static uint32_t set_network(struct vt_exec *x,
                            const struct vt_tx_custody_network *p)
{
    struct vt_custody_counts counts;
    struct vt_network network;

    vt_custody_counts_load(x->store, &counts);
    for (uint32_t number = 1; number <= counts.networks; number++) {
        vt_network_load(x->store, number, &network);
        if (strcmp(network.ledger.name, p->network.name) != 0) {
            continue;
        }
        if (!is_same_ledger(&network.ledger, &p->network)) {
            return VT_TX_CUSTODY_FIXED;
        }
        network.ledger.depth = p->network.depth;
        vt_network_save(x->store, number, &network);
        return VT_TX_DONE;
    }
    if (!is_adapter_allowed(x->rules, p->network.adapter)) {
        return VT_TX_ADAPTER_NOT_LISTED;
    }
    if (counts.networks == VT_NETWORKS_MAX) {
        return VT_TX_CUSTODY_FULL;
    }
    network = (struct vt_network){.number = ++counts.networks,
                                  .ledger = p->network,
                                  .height = p->from_block};
    vt_network_save(x->store, network.number, &network);
    vt_custody_counts_save(x->store, &counts);
    return VT_TX_DONE;
}

uint32_t vt_custody_network_execute(struct vt_exec *x, const struct vt_tx *tx,
                                    const struct vt_tx_custody_network *p)
{
    const size_t savepoint = vt_store_savepoint(x->store);

    return vt_custody_approve(x, tx, vt_view_str(p->network.name), savepoint,
                              set_network(x, p));
}

static int has_duplicates(const struct vt_tx_custody_vault *p)
{
    for (uint32_t i = 0; i < p->operator_count; i++) {
        for (uint32_t k = 0; k < i; k++) {
            if (vt_address_eq(&p->operators[i].account,
                              &p->operators[k].account) ||
                vt_view_eq(p->operators[i].key, p->operators[k].key)) {
                return 1;
            }
        }
    }
    return 0;
}

/* Two vaults in one contract would count each other's funds. */
static int is_locator_taken(struct vt_exec *x,
                            const struct vt_tx_custody_vault *p, uint32_t count)
{
    struct vt_vault other;

    for (uint32_t number = 1; p->locator.len > 0 && number <= count; number++) {
        vt_vault_load(x->store, p->network, number, &other);
        if (vt_view_eq(other.terms.locator, p->locator)) {
            return 1;
        }
    }
    return 0;
}

static uint32_t add_vault(struct vt_exec *x,
                          const struct vt_tx_custody_vault *p)
{
    struct vt_custody c;
    struct vt_vault last;

    if (!vt_network_load(x->store, p->network, &c.network)) {
        return VT_TX_NO_NETWORK;
    }
    if (has_duplicates(p) || is_locator_taken(x, p, c.network.vault)) {
        return VT_TX_BAD_TERMS;
    }
    /* Each operator gets a share of the fees. */
    for (uint32_t i = 0; i < p->operator_count; i++) {
        if (vt_exec_check_recipient(x, &p->operators[i].account) !=
            VT_TX_DONE) {
            return VT_TX_DEAD_RECIPIENT;
        }
    }
    if (c.network.vault == VT_VAULTS_MAX) {
        return VT_TX_CUSTODY_FULL;
    }
    vt_vault_load(x->store, p->network, c.network.vault, &last);
    c.vault = (struct vt_vault){.number = ++c.network.vault,
                                .first_slot = last.first_slot + last.slot_count,
                                .slot_count = 1,
                                .terms = *p};
    vt_progress_reset(&c);
    vt_vault_save(x->store, p->network, c.vault.number, &c.vault);
    vt_network_save(x->store, p->network, &c.network);
    return VT_TX_DONE;
}

uint32_t vt_custody_vault_execute(struct vt_exec *x, const struct vt_tx *tx,
                                  const struct vt_tx_custody_vault *p)
{
    const size_t savepoint = vt_store_savepoint(x->store);
    uint8_t network[4];

    vt_put_u32(network, p->network);
    return vt_custody_approve(x, tx, vt_view_of(network, sizeof network),
                              savepoint, add_vault(x, p));
}

/* Operators compare tokens as text, so each has one spelling. */
static int is_good_token(const struct vt_outside_network *network,
                         const char *token)
{
    return token[0] == '\0' || network->addresses == VT_ADDRESS_ANY ||
           (network->addresses == VT_ADDRESS_ETHEREUM &&
            strpbrk(token, "ABCDEF") == NULL &&
            vt_outside_address_is_good(network, token));
}

static uint32_t register_asset(struct vt_exec *x, const struct vt_hash *id,
                               const struct vt_network *network,
                               const struct vt_tx_custody_asset *p)
{
    struct vt_asset asset = {.issuer = vt_address_outside,
                             .decimals = p->decimals};
    struct vt_outside_asset other;
    struct vt_scan scan;

    vt_outside_asset_seek(&(struct vt_hash){{0}}, 0, &scan);
    while (vt_outside_asset_next(x->store, &scan, &other)) {
        if (other.terms.network == p->network &&
            strcmp(other.terms.token, p->token) == 0) {
            return VT_TX_CUSTODY_FIXED;
        }
    }
    memcpy(asset.symbol, p->symbol.ptr, p->symbol.len);
    (void)snprintf(asset.name, sizeof asset.name, "%s", network->ledger.name);
    return vt_bank_register(x, id, &asset);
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
        !is_good_token(&c.network.ledger, p->token)) {
        return VT_TX_BAD_TERMS;
    }
    vt_asset_id(&vt_address_outside, p->symbol, &id);
    if (!vt_outside_asset_load(x->store, &id, &asset)) {
        code = register_asset(x, &id, &c.network, p);
    } else if (asset.terms.network != p->network ||
               asset.terms.decimals != p->decimals ||
               strcmp(asset.terms.token, p->token) != 0) {
        code = VT_TX_CUSTODY_FIXED;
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

static uint32_t resume(struct vt_exec *x, const struct vt_tx_custody_resume *p)
{
    struct vt_pause_topic topic;
    struct vt_custody c;
    const uint32_t code = vt_custody_load_asset(x, &p->asset, &c);

    if (code != VT_TX_DONE || c.asset.paused == 0) {
        return code != VT_TX_DONE ? code : VT_TX_NOT_PAUSED;
    }
    if (x->rules->version >= VT_RULES_PROPOSALS) {
        vt_last_resume_save(x->store, &p->asset, (uint64_t)x->block.time_ms);
    }
    vt_motion_end(x, VT_TX_CUSTODY_PAUSE,
                  vt_pause_topic(&p->asset, c.asset.pauses, 0, &topic));
    c.asset.paused = 0;
    c.asset.pauses++;
    c.asset.missing = vt_amount_u64(0);
    c.asset.audited_ms = 0;
    c.asset.audit_count = 0;
    c.network.height -=
        p->rescan < c.network.height ? p->rescan : c.network.height;
    vt_progress_reset(&c);
    vt_outside_asset_save(x->store, &p->asset, &c.asset);
    vt_network_save(x->store, c.network.number, &c.network);
    return VT_TX_DONE;
}

uint32_t vt_custody_resume_execute(struct vt_exec *x, const struct vt_tx *tx,
                                   const struct vt_tx_custody_resume *p)
{
    const size_t savepoint = vt_store_savepoint(x->store);
    struct vt_outside_asset asset;
    struct vt_pause_topic topic;

    vt_outside_asset_load(x->store, &p->asset, &asset);
    return vt_custody_approve(
        x, tx, vt_pause_topic(&p->asset, asset.pauses, 0, &topic), savepoint,
        resume(x, p));
}
