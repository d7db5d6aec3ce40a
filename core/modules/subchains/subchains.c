/* SPDX-License-Identifier: Apache-2.0
 *
 * subchains.c - registers subchains and applies their owners' changes.
 */
#include "modules/subchains/subchains.h"

#include "base/bytes.h"
#include "config/chain_config.h"
#include "modules/governance/recovery.h"
#include "modules/ownership/ownership.h"
#include "modules/subchains/internal.h"

static int has_guest(struct vt_view guests, struct vt_view node)
{
    struct vt_view name;

    while (vt_guest_take(&guests, &name)) {
        if (vt_view_eq(name, node)) {
            return 1;
        }
    }
    return 0;
}

int vt_subchain_admits(const struct vt_subchain *subchain, struct vt_view node)
{
    struct vt_switch_member member;
    struct vt_tx_switch p;

    (void)vt_tx_switch_decode(subchain->what.members, &p);
    while (vt_switch_member_take(&p.members, &member)) {
        if (vt_view_eq(member.name, node)) {
            return 2;
        }
    }
    return has_guest(subchain->what.guests, node);
}

int vt_subchain_find(struct vt_exec *x, const struct vt_hash *id,
                     struct vt_subchain *out)
{
    struct vt_view name;

    return vt_subchain_by_id_load(x->store, id, &name) &&
           vt_subchain_load(x->store, name, out);
}

void vt_subchain_put_founders(const struct vt_chain_config *config,
                              struct vt_buf *out)
{
    struct vt_buf list = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx_switch p = {.member_count = (uint32_t)config->validator_count};

    for (size_t i = 0; i < config->validator_count; i++) {
        const struct vt_validator_entry *v = &config->validators[i];
        const struct vt_switch_member m = {.name = vt_view_str(v->name),
                                           .pk = vt_view_of(v->pk, v->pk_len),
                                           .weight = v->weight};

        (void)vt_switch_member_encode(&m, &list);
    }
    p.members = vt_buf_view(&list);
    (void)vt_tx_switch_encode(&p, out);
    vt_buf_fini(&list);
}

void vt_subchain_founders_digest(struct vt_view members, struct vt_hash *out)
{
    vt_hash_tagged("VTC/founders/1", &members, 1, out);
}

/* The fields' limits together exceed what one entry can hold. */
static uint32_t save_if_it_fits(struct vt_exec *x, const struct vt_subchain *s)
{
    struct vt_buf trial = VT_BUF_INIT(VT_STATE_VALUE_MAX);
    const vt_status status = vt_subchain_encode(s, &trial);

    vt_buf_fini(&trial);
    if (status == VT_E_LIMIT || s->what.guest_count > VT_SUBCHAIN_GUESTS_MAX) {
        return VT_TX_GUESTS_FULL;
    }
    vt_subchain_save(x->store, s->what.name, s);
    return VT_TX_DONE;
}

uint32_t vt_subchain_set_validators(struct vt_exec *x, const struct vt_hash *id,
                                    struct vt_view members)
{
    struct vt_subchain s;

    if (!vt_subchain_find(x, id, &s)) {
        return VT_TX_NO_CHAIN;
    }
    s.what.members = members;
    return save_if_it_fits(x, &s);
}

void vt_subchain_set_archived(struct vt_exec *x, const struct vt_hash *id,
                              int is_archived)
{
    struct vt_subchain s;

    if (vt_subchain_find(x, id, &s)) {
        s.is_archived = is_archived != 0;
        vt_subchain_save(x->store, s.what.name, &s);
    }
}

static uint32_t archive(struct vt_exec *x, const struct vt_hash *id)
{
    uint32_t code = VT_TX_DONE;
    int is_deferred = 0;

    for (size_t i = 0; i < vt_ledger_module_count && code == VT_TX_DONE; i++) {
        if (vt_ledger_modules[i].defer_archive != NULL) {
            code = vt_ledger_modules[i].defer_archive(x, id, &is_deferred);
        }
    }
    if (code == VT_TX_DONE && !is_deferred) {
        vt_subchain_set_archived(x, id, 1);
    }
    return code;
}

static uint32_t register_subchain(struct vt_exec *x, const struct vt_tx *tx,
                                  const struct vt_tx_subchain *p)
{
    struct vt_subchain s;
    uint64_t number;

    if (vt_subchain_load(x->store, p->name, &s) ||
        vt_subchain_find(x, &p->chain, &s) ||
        vt_hash_eq(&p->chain, &x->block.chain_id)) {
        return VT_TX_CHAIN_EXISTS;
    }
    vt_subchain_count_load(x->store, &number);
    vt_subchain_count_save(x->store, number + 1);
    vt_subchain_name_save(x->store, number, p->name);
    vt_subchain_by_id_save(x->store, &p->chain, p->name);
    if (x->rules->version >= VT_RULES_SUCCESSIONS) {
        struct vt_hash founders;

        vt_subchain_founders_digest(p->members, &founders);
        vt_subchain_founders_save(x->store, &p->chain, &founders);
    }
    s = (struct vt_subchain){
        .owner = tx->sender, .since = x->block.height, .what = *p};
    return save_if_it_fits(x, &s);
}

/* Appends the names that are neither excluded nor there. Returns how many. */
static uint32_t add_guests(struct vt_view names, struct vt_view excluded,
                           struct vt_buf *out)
{
    struct vt_view name;
    uint32_t count = 0;

    while (vt_guest_take(&names, &name)) {
        if (!has_guest(excluded, name) && !has_guest(vt_buf_view(out), name)) {
            (void)vt_guest_encode(name, out);
            count++;
        }
    }
    return count;
}

static uint32_t change_guests(struct vt_exec *x, struct vt_subchain *s,
                              const struct vt_tx_subchain *p)
{
    const struct vt_view removed =
        p->act == VT_SUBCHAIN_DISMISS ? p->guests : vt_view_of(NULL, 0);
    struct vt_buf guests = VT_BUF_INIT(VT_STATE_VALUE_MAX);
    uint32_t code;

    s->what.guest_count = add_guests(s->what.guests, removed, &guests);
    s->what.guest_count += add_guests(p->guests, removed, &guests);
    s->what.guests = vt_buf_view(&guests);
    vt_store_fail(x->store, guests.failed);
    code = save_if_it_fits(x, s);
    vt_buf_fini(&guests);
    return code;
}

uint32_t vt_subchain_execute(struct vt_exec *x, const struct vt_tx *tx,
                             const struct vt_tx_subchain *p)
{
    struct vt_subchain s;

    if (x->rules->is_subchain) {
        return VT_TX_NOT_MAIN;
    }
    if (p->act == VT_SUBCHAIN_REGISTER) {
        return register_subchain(x, tx, p);
    }
    if (!vt_subchain_load(x->store, p->name, &s)) {
        return VT_TX_NO_CHAIN;
    }
    if (!vt_address_eq(&s.owner, &tx->sender)) {
        return VT_TX_NOT_OWNER;
    }
    if (s.is_archived) {
        return VT_TX_CHAIN_ARCHIVED;
    }
    return p->act == VT_SUBCHAIN_ARCHIVE ? archive(x, &s.what.chain)
                                         : change_guests(x, &s, p);
}

uint32_t vt_subchain_ownership_execute(struct vt_exec *x,
                                       const struct vt_tx *tx,
                                       const struct vt_tx_subchain_ownership *p)
{
    struct vt_subchain s;
    uint32_t code;

    if (!vt_subchain_load(x->store, p->name, &s)) {
        return x->rules->is_subchain ? VT_TX_NOT_MAIN : VT_TX_NO_CHAIN;
    }
    if (s.is_archived) {
        return VT_TX_CHAIN_ARCHIVED;
    }
    code =
        vt_ownership_take(x, tx,
                          &(struct vt_ownership_step){p->act, p->name, s.owner,
                                                      p->to, VT_TX_NOT_OWNER});
    if (code == VT_TX_DONE && p->act == VT_OWNERSHIP_ACCEPT) {
        s.owner = tx->sender;
        vt_subchain_save(x->store, p->name, &s);
    }
    return code;
}
