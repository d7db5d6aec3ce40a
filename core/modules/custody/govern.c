/* SPDX-License-Identifier: Apache-2.0
 *
 * govern.c - the governors' motions about networks and pauses. Each approval is
 * checked as if it were the last, so a mistake shows at once.
 */
#include "base/bytes.h"
#include "base/items.h"
#include "config/governed.h"
#include "modules/custody/private.h"
#include "modules/governance/governance.h"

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

static void note_first_block(struct vt_exec *x, uint32_t network,
                             uint64_t from_block)
{
    struct vt_network_tally tally;

    vt_network_tally_load(x->store, network, &tally);
    tally.from_block = from_block;
    vt_network_tally_save(x->store, network, &tally);
}

/* Reading blocks again is harmless. Skipping some could lose a deposit, unless
 * no address was ever named. Block 0 stands for no change. */
static uint32_t move_first_block(struct vt_exec *x, struct vt_custody *c,
                                 uint64_t from_block)
{
    const int is_unused = vt_network_is_unproven(x, &c->network) ||
                          c->vault.first_slot + c->vault.slot_count == 1;
    struct vt_network_tally tally;

    vt_network_tally_load(x->store, c->network.number, &tally);
    if (from_block == 0 || from_block == tally.from_block) {
        return VT_TX_DONE;
    }
    if (from_block > c->network.height && !is_unused) {
        return VT_TX_CUSTODY_FIXED;
    }
    note_first_block(x, c->network.number, from_block);
    c->network.height = from_block;
    vt_progress_reset(c);
    return VT_TX_DONE;
}

/* The operators' proofs confirm all of a ledger but its address versions. Those
 * that were given for other terms do not count. */
static uint32_t correct_network(struct vt_exec *x, struct vt_network *network,
                                const struct vt_tx_custody_network *p)
{
    struct vt_custody c = {.network = *network};
    uint32_t code;

    vt_vault_load(x->store, network->number, network->vault, &c.vault);
    c.network.ledger.versions = p->network.versions;
    if (!is_same_ledger(&c.network.ledger, &p->network)) {
        if (!vt_network_is_unproven(x, network)) {
            return VT_TX_CUSTODY_FIXED;
        }
        if (!is_adapter_allowed(x->rules, p->network.adapter)) {
            return VT_TX_ADAPTER_NOT_LISTED;
        }
        vt_vault_check_again(x, network->number);
        vt_assets_check_again(x, network->number);
    }
    c.network.ledger = p->network;
    code = move_first_block(x, &c, p->from_block);
    vt_network_save(x->store, network->number, &c.network);
    return code;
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
        if (vt_custody_has_checks(x)) {
            return correct_network(x, &network, p);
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
    if (vt_custody_has_checks(x)) {
        note_first_block(x, network.number, p->from_block);
    }
    return VT_TX_DONE;
}

uint32_t vt_custody_network_execute(struct vt_exec *x, const struct vt_tx *tx,
                                    const struct vt_tx_custody_network *p)
{
    const size_t savepoint = vt_store_savepoint(x->store);

    return vt_custody_approve(x, tx, vt_view_str(p->network.name), savepoint,
                              set_network(x, p));
}

static uint32_t resume(struct vt_exec *x, const struct vt_tx_custody_resume *p)
{
    struct vt_pause_topic topic;
    struct vt_custody c;
    const uint32_t code = vt_custody_load_asset(x, &p->asset, &c);

    if (code != VT_TX_DONE || c.asset.paused == 0) {
        return code != VT_TX_DONE ? code : VT_TX_NOT_PAUSED;
    }
    if (vt_asset_has_uncovered_debts(x, &p->asset)) {
        return VT_TX_DEBTS_UNCOVERED;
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
