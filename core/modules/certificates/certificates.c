/* SPDX-License-Identifier: Apache-2.0
 *
 * certificates.c - records and revokes certificates, and changes the
 * registrars.
 */
#include "modules/certificates/certificates.h"

#include <vt/signature.h>

#include "base/bytes.h"
#include "base/items.h"
#include "config/roles.h"
#include "modules/certificates/internal.h"
#include "modules/certificates/quorum.h"
#include "modules/governance/governance.h"

#define DAY_MS UINT64_C(86400000)
#define ENROLLMENTS_PER_BLOCK 16u /* of one account, with one expiry */
#define REASON_FIELD (&vt_tx_certificate_record.fields[1])

int vt_revocation_number(const char *name, uint8_t *out)
{
    const struct vt_named_value *v = REASON_FIELD->values;

    while (v->name != NULL && strcmp(v->name, name) != 0) {
        v++;
    }
    *out = (uint8_t)v->value;
    return v->name != NULL;
}

static struct vt_tx_registrars genesis_registrars(const struct vt_rules *rules)
{
    return (struct vt_tx_registrars){
        rules->registrar_count,
        vt_view_of(rules->registrars,
                   rules->registrar_count * sizeof *rules->registrars)};
}

vt_status vt_registrars_get(const struct vt_rules *rules,
                            const struct vt_state *state,
                            struct vt_tx_registrars *out)
{
    const vt_status status = vt_registrar_set_get(state, out);

    if (status != VT_E_NOTFOUND) {
        return status;
    }
    *out = genesis_registrars(rules);
    return VT_OK;
}

int vt_is_registrar(struct vt_ledger_store *store, const struct vt_rules *rules,
                    const struct vt_address *address)
{
    struct vt_tx_registrars set;

    if (!vt_registrar_set_load(store, &set)) {
        set = genesis_registrars(rules);
    }
    return vt_address_find_named(rules, vt_address_list(set.list), set.count,
                                 address) != UINT32_MAX;
}

static int is_registrar(struct vt_exec *x, const struct vt_address *address)
{
    return vt_is_registrar(x->store, x->rules, address);
}

uint32_t vt_certificate_permit(struct vt_exec *x, const struct vt_tx *tx)
{
    return is_registrar(x, &tx->sender) ? VT_TX_DONE : VT_TX_NOT_REGISTRAR;
}

uint32_t vt_certificate_admit(struct vt_exec *x, const struct vt_tx *tx,
                              const struct vt_tx_certificate *p)
{
    const uint32_t code = vt_certificate_permit(x, tx);

    return code != VT_TX_DONE ? code : vt_node_certificate_check(x, tx, p);
}

static uint32_t set_state(struct vt_exec *x, const struct vt_tx *tx,
                          const struct vt_tx_certificate *p, int tells_nodes)
{
    struct vt_certificate c;
    uint64_t number;

    if (!vt_certificate_load(x->store, &p->id, &c)) {
        c.registrar = tx->sender;
        c.not_after_ms = p->not_after_ms;
        c.roles = p->roles;
        memcpy(c.name, p->name.ptr, p->name.len);
    } else if (!vt_address_eq(&c.registrar, &tx->sender) &&
               is_registrar(x, &c.registrar)) {
        return VT_TX_OTHER_REGISTRAR;
    } else if (c.state == VT_CERTIFICATE_REVOKED) {
        return VT_TX_CERT_REVOKED;
    } else if (p->state == VT_CERTIFICATE_GOOD) {
        return vt_node_certificate_is_missed(x, p) ? VT_TX_DONE
                                                   : VT_TX_CERT_KNOWN;
    }
    c.state = (uint8_t)p->state;
    c.reason = p->reason;
    if (p->state == VT_CERTIFICATE_GOOD) {
        c.issued_at = x->block.height;
    } else {
        c.revoked_at = x->block.height;
    }
    if (p->state == VT_CERTIFICATE_REVOKED && tells_nodes) {
        vt_revocation_count_load(x->store, &number);
        vt_revocation_count_save(x->store, number + 1);
        vt_revocation_save(x->store, number, &p->id);
    }
    vt_certificate_save(x->store, &p->id, &c);
    return VT_TX_DONE;
}

uint32_t vt_certificate_execute(struct vt_exec *x, const struct vt_tx *tx,
                                const struct vt_tx_certificate *p)
{
    uint32_t code = vt_node_certificate_check(x, tx, p);

    code = code != VT_TX_DONE ? code : set_state(x, tx, p, 1);
    if (code == VT_TX_DONE) {
        vt_node_certificate_note(x, p);
    }
    return code;
}

uint32_t vt_registrars_admit(struct vt_exec *x, const struct vt_tx *tx,
                             const struct vt_tx_registrars *p)
{
    if (vt_require_governor(x, tx) != VT_TX_DONE) {
        return VT_TX_NOT_GOVERNOR;
    }
    return vt_exec_can_all_sign(x, p->list) ? VT_TX_DONE : VT_TX_CANNOT_SIGN;
}

uint32_t vt_registrars_execute(struct vt_exec *x, const struct vt_tx *tx,
                               const struct vt_tx_registrars *p)
{
    const uint32_t code = vt_registrars_admit(x, tx, p);
    struct vt_motion motion;

    if (code != VT_TX_DONE) {
        return code;
    }
    vt_registrars_next_load(x->store, &motion);
    if (vt_motion_approve(x, tx, &motion)) {
        vt_registrars_next_delete(x->store);
        vt_registrar_set_save(x->store, p);
    } else {
        vt_registrars_next_save(x->store, &motion);
    }
    return VT_TX_DONE;
}

int vt_roles_are_good(struct vt_view roles)
{
    uint8_t previous = ',';

    for (size_t i = 0; i < roles.len; previous = roles.ptr[i++]) {
        const uint8_t c = roles.ptr[i];
        const int is_name = (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') ||
                            c == '_' || c == '-';

        if (!is_name && (c != ',' || previous == ',')) {
            return 0;
        }
    }
    return previous != ',';
}

static int load_valid(struct vt_ledger_store *store, const struct vt_hash *id,
                      int64_t time_ms, struct vt_certificate *c)
{
    return vt_certificate_load(store, id, c) &&
           c->state == VT_CERTIFICATE_GOOD &&
           (time_ms < 0 || (uint64_t)time_ms <= c->not_after_ms);
}

int vt_certificate_is_valid(struct vt_ledger_store *store,
                            const struct vt_hash *id, int64_t time_ms)
{
    struct vt_certificate c;

    return load_valid(store, id, time_ms, &c);
}

int vt_participant_certificate(struct vt_ledger_store *store,
                               const struct vt_address *account,
                               int64_t time_ms, uint32_t role,
                               struct vt_hash *out)
{
    struct vt_tx_participant binding;
    struct vt_certificate c;
    const int is_bound = vt_participant_load(store, account, &binding);

    *out = binding.certificate;
    return is_bound && load_valid(store, out, time_ms, &c) &&
           (c.roles & role) != 0;
}

struct vt_view vt_participant_roles(struct vt_ledger_store *store,
                                    const struct vt_address *account,
                                    int64_t time_ms)
{
    struct vt_tx_participant binding;
    struct vt_certificate c;

    return vt_participant_load(store, account, &binding) &&
                   load_valid(store, &binding.certificate, time_ms, &c)
               ? binding.roles
               : vt_view_of(NULL, 0);
}

/* ---- the forms of an account --------------------------------------------- */

struct vt_address vt_ethereum_form(const struct vt_address *account)
{
    struct vt_address alias = *account;

    alias.b[0] = VT_SCHEME_SECP256K1;
    return alias;
}

struct forms {
    uint32_t count;
    struct vt_address items[VT_SCHEME_CODE_MAX + 1];
};

/* The address, and each that names it or that it names. They do not depend on
 * the state, so a subchain lifts the same revocations as its parent. */
static void list_forms(const struct vt_rules *rules,
                       const struct vt_address *address, struct forms *out)
{
    struct vt_address form = *address;

    out->count = 1;
    out->items[0] = *address;
    for (form.b[0] = 1; vt_scheme_may_sign(rules, form.b[0]); form.b[0]++) {
        if (form.b[0] != address->b[0] &&
            (vt_address_names(rules, &form, address) ||
             vt_address_names(rules, address, &form))) {
            out->items[out->count++] = form;
        }
    }
}

/* The same, but the form that has signed comes first. */
static void list_signer_first(struct vt_exec *x,
                              const struct vt_address *address,
                              struct forms *out)
{
    list_forms(x->rules, address, out);
    if (out->count > 1) {
        const struct vt_address signer =
            vt_address_signer(x->rules, x->store, address);

        out->items[vt_address_find(out->items, out->count, &signer)] = *address;
        out->items[0] = signer;
    }
}

/* Returns 0 if none of the forms is bound. */
static int find_binding(struct vt_ledger_store *store,
                        const struct forms *forms,
                        struct vt_tx_participant *out)
{
    for (uint32_t i = 0; i < forms->count; i++) {
        if (vt_participant_load(store, &forms->items[i], out)) {
            return 1;
        }
    }
    return 0;
}

struct vt_address vt_participant_form(const struct vt_rules *rules,
                                      struct vt_ledger_store *store,
                                      const struct vt_address *signer)
{
    const struct vt_address alias = vt_ethereum_form(signer);
    struct vt_tx_participant binding;

    return !vt_participant_load(store, signer, &binding) &&
                   vt_address_names(rules, &alias, signer) &&
                   vt_participant_load(store, &alias, &binding)
               ? alias
               : *signer;
}

struct vt_view vt_signer_roles(const struct vt_rules *rules,
                               struct vt_ledger_store *store,
                               const struct vt_address *signer, int64_t time_ms)
{
    const struct vt_address form = vt_participant_form(rules, store, signer);

    return vt_participant_roles(store, &form, time_ms);
}

/* The signature shows whose the Ethereum form is. Contracts and proofs see a
 * binding only under the account's own address. */
void vt_certificates_on_signed(struct vt_exec *x, const struct vt_tx *tx)
{
    const struct vt_address alias = vt_ethereum_form(&tx->sender);
    struct vt_tx_participant binding;
    struct vt_tx_participant own;

    if (x->rules->version >= VT_RULES_ADDRESSES &&
        vt_participant_load(x->store, &alias, &binding) &&
        !vt_participant_load(x->store, &tx->sender, &own)) {
        binding.account = tx->sender;
        vt_participant_save(x->store, &tx->sender, &binding);
        vt_participant_delete(x->store, &alias);
    }
}

/* ---- bindings ------------------------------------------------------------ */

/* The certificate may be recorded by a transaction that still waits. */
uint32_t vt_participant_admit(struct vt_exec *x, const struct vt_tx *tx,
                              const struct vt_tx_participant *p)
{
    (void)p;
    return vt_certificate_permit(x, tx);
}

static int is_of_another(struct vt_exec *x, const struct vt_tx *tx,
                         const struct vt_certificate *c)
{
    return !vt_address_eq(&c->registrar, &tx->sender) &&
           is_registrar(x, &c->registrar);
}

/* A registrar keeps the accounts that it has certified, and those that it has
 * revoked. Another could otherwise undo the revocation. */
static int keeps_account(struct vt_exec *x, const struct vt_hash *id,
                         struct vt_certificate *c)
{
    return load_valid(x->store, id, x->block.time_ms, c) ||
           (x->rules->version >= VT_RULES_ENROLLMENTS &&
            c->state == VT_CERTIFICATE_REVOKED);
}

enum keeper { NOBODY, SENDER, ANOTHER, REVOKED_BY_ANOTHER };

static enum keeper keeper_of(struct vt_exec *x, const struct vt_tx *tx,
                             const struct vt_address *form)
{
    struct vt_tx_participant old;
    struct vt_certificate c;

    if (!vt_participant_load(x->store, form, &old) ||
        !keeps_account(x, &old.certificate, &c)) {
        return NOBODY;
    }
    if (is_of_another(x, tx, &c)) {
        return c.state == VT_CERTIFICATE_REVOKED ? REVOKED_BY_ANOTHER : ANOTHER;
    }
    return vt_address_eq(&c.registrar, &tx->sender) ? SENDER : NOBODY;
}

/* Returns the highest value among all forms of the 20 bytes. Another registrar
 * could otherwise revoke or free the Ethereum form through a made-up one. */
static enum keeper keeper_of_bytes(struct vt_exec *x, const struct vt_tx *tx,
                                   const struct vt_address *account)
{
    const struct vt_address alias = vt_ethereum_form(account);
    enum keeper highest = keeper_of(x, tx, account);
    struct forms forms;

    list_forms(x->rules, &alias, &forms);
    for (uint32_t i = 0;
         x->rules->version >= VT_RULES_ADDRESSES && i < forms.count; i++) {
        const enum keeper keeper = keeper_of(x, tx, &forms.items[i]);

        highest = keeper > highest ? keeper : highest;
    }
    return highest;
}

bool vt_registrar_may_reinstate(struct vt_exec *x, const struct vt_tx *tx,
                                const struct vt_address *account)
{
    return keeper_of_bytes(x, tx, account) != REVOKED_BY_ANOTHER;
}

/* Chooses the form to bind, and unbinds the others. Older rules let registrars
 * share the forms of an account, and each then stays with its own. Returns
 * false if the sender has none. */
static bool choose_form(struct vt_exec *x, const struct vt_tx *tx,
                        const struct vt_address *account,
                        struct vt_address *out)
{
    const bool is_shared = keeper_of_bytes(x, tx, account) >= ANOTHER;
    struct vt_tx_participant old;
    struct forms forms;
    bool is_chosen = false;

    list_signer_first(x, account, &forms);
    for (uint32_t i = 0; i < forms.count; i++) {
        const struct vt_address *form = &forms.items[i];

        if (is_shared && keeper_of(x, tx, form) != SENDER) {
            continue;
        }
        if (!is_chosen) {
            *out = *form;
            is_chosen = true;
        } else if (vt_participant_load(x->store, form, &old)) {
            vt_participant_delete(x->store, form);
        }
    }
    return is_chosen;
}

uint32_t vt_participant_execute(struct vt_exec *x, const struct vt_tx *tx,
                                const struct vt_tx_participant *p)
{
    struct vt_tx_participant binding = *p;
    struct vt_certificate c;

    if (!choose_form(x, tx, &p->account, &binding.account)) {
        return VT_TX_OTHER_REGISTRAR;
    }
    if (p->roles.len == 0) {
        vt_participant_delete(x->store, &binding.account);
        return VT_TX_DONE;
    }
    if (!load_valid(x->store, &p->certificate, x->block.time_ms, &c)) {
        return VT_TX_CERT_INVALID;
    }
    if (is_of_another(x, tx, &c)) {
        return VT_TX_OTHER_REGISTRAR;
    }
    vt_participant_save(x->store, &binding.account, &binding);
    return VT_TX_DONE;
}

/* ---- accounts that are no nodes ------------------------------------------ */

static struct vt_hash enrollment_id(const struct vt_address *account,
                                    uint64_t height, uint64_t not_after_ms)
{
    uint8_t numbers[16];
    const struct vt_view parts[] = {{account->b, sizeof account->b},
                                    {numbers, sizeof numbers}};
    struct vt_hash id;

    vt_put_u64(numbers, height);
    vt_put_u64(numbers + 8, not_after_ms);
    vt_hash_tagged("VTC/enrollment/1", parts, 2, &id);
    return id;
}

uint32_t vt_enrollment_execute(struct vt_exec *x, const struct vt_tx *tx,
                               const struct vt_tx_enrollment *p)
{
    struct vt_tx_certificate c = {
        .state = VT_CERTIFICATE_GOOD,
        .not_after_ms = (uint64_t)x->block.time_ms + p->days * DAY_MS,
        .roles = p->publisher ? VT_ROLE_APPLICATION : 0,
        .name = vt_view_str("account")};
    struct vt_certificate known;
    uint32_t code;

    /* A correction in the same block lasts a millisecond longer, so that it has
     * an id of its own. */
    for (uint32_t i = 0; i < ENROLLMENTS_PER_BLOCK; i++, c.not_after_ms++) {
        c.id = enrollment_id(&p->account, x->block.height, c.not_after_ms);
        if (!vt_certificate_load(x->store, &c.id, &known)) {
            break;
        }
    }
    code = set_state(x, tx, &c, 1);
    return code != VT_TX_DONE
               ? code
               : vt_participant_execute(
                     x, tx,
                     &(struct vt_tx_participant){p->account, c.id, p->roles});
}

static bool is_enrollment(const struct forms *forms, const struct vt_hash *id,
                          const struct vt_certificate *c)
{
    for (uint32_t i = 0; i < forms->count; i++) {
        const struct vt_hash enrolled =
            enrollment_id(&forms->items[i], c->issued_at, c->not_after_ms);

        if (vt_hash_eq(&enrolled, id)) {
            return true;
        }
    }
    return false;
}

uint32_t vt_account_revocation_execute(struct vt_exec *x,
                                       const struct vt_tx *tx,
                                       const struct vt_address *p)
{
    struct vt_tx_certificate revocation = {.state = VT_CERTIFICATE_REVOKED,
                                           .name = vt_view_str("account")};
    const struct vt_address account = vt_exec_account(x, p);
    struct vt_tx_participant binding;
    struct vt_certificate c;
    struct forms forms;

    list_signer_first(x, &account, &forms);
    if (!find_binding(x->store, &forms, &binding)) {
        return VT_TX_NOT_CERTIFIED;
    }
    revocation.id = binding.certificate;
    vt_certificate_load(x->store, &revocation.id, &c);
    /* Nodes keep only so many revocations, and no peer can have this id. */
    return is_enrollment(&forms, &revocation.id, &c)
               ? set_state(x, tx, &revocation, 0)
               : vt_certificate_execute(x, tx, &revocation);
}

static int set_revoked(struct vt_exec *x, const struct vt_address *account,
                       enum vt_revoked_by chain, int is_revoked)
{
    uint8_t before;
    uint8_t after;

    vt_revoked_account_load(x->store, account, &before);
    after = (uint8_t)(is_revoked ? before | chain : before & ~(uint32_t)chain);
    if (after != 0) {
        vt_revoked_account_save(x->store, account, after);
    } else if (before != 0) {
        vt_revoked_account_delete(x->store, account);
    }
    return after != before;
}

int vt_account_set_revoked(struct vt_exec *x, const struct vt_address *account,
                           enum vt_revoked_by chain, int is_revoked)
{
    struct forms forms;
    int has_changed = 0;

    list_forms(x->rules, account, &forms);
    for (uint32_t i = 0; i < (is_revoked ? 1 : forms.count); i++) {
        has_changed |= set_revoked(x, &forms.items[i], chain, is_revoked);
    }
    return has_changed;
}

int vt_roles_have_any(struct vt_view held, const char *list)
{
    const char *item;

    for (size_t len; (len = vt_item_next(&list, &item)) > 0;) {
        if (vt_list_has_name(held, vt_view_of(item, len))) {
            return 1;
        }
    }
    return 0;
}
