/* SPDX-License-Identifier: Apache-2.0
 *
 * address.c - see address.h.
 */
#include "ledger/address.h"

#include <vt/signature.h>

#include "base/bytes.h"
#include "base/items.h"
#include "ledger/internal.h"

/* ---- schemes ------------------------------------------------------------- */

/* Returns 0 for another vendor's plugin. Both the stems and the codes belong to
 * the rule version. */
static uint32_t bundled_code(struct vt_view stem)
{
    static const char *const stems[] = {
        [VT_SCHEME_SCHNORR] = "schnorr",    [VT_SCHEME_ED25519] = "ed25519",
        [VT_SCHEME_P256] = "p256",          [VT_SCHEME_SM2] = "sm2",
        [VT_SCHEME_MLDSA] = "mldsa",        [VT_SCHEME_PASSKEY] = "passkey",
        [VT_SCHEME_SECP256K1] = "secp256k1"};

    for (uint32_t code = 0; code < sizeof stems / sizeof stems[0]; code++) {
        if (stems[code] != NULL && vt_view_eq(stem, vt_view_str(stems[code]))) {
            return code;
        }
    }
    return 0;
}

void vt_rules_read_schemes(struct vt_rules *rules, const char *list)
{
    const char *item;
    size_t len;

    rules->has_other_schemes = 0;
    rules->bundled_schemes = 1u << VT_SCHEME_LISTED; /* multisig accounts */
    while ((len = vt_item_next(&list, &item)) > 0) {
        const uint32_t code = bundled_code(vt_view_of(item, len));

        rules->has_other_schemes |= code == 0;
        rules->bundled_schemes |= code == 0 ? 0 : 1u << code;
    }
}

/* The code of another vendor's plugin is not in the chain's parameters, so with
 * such a plugin every code may be in use. */
int vt_scheme_may_sign(const struct vt_rules *rules, uint8_t scheme)
{
    return scheme != 0 &&
           scheme <= (rules->has_other_schemes ? VT_SCHEME_CODE_MAX
                                               : (uint32_t)VT_SCHEME_SECP256K1);
}

int vt_scheme_is_listed(const struct vt_rules *rules, uint8_t scheme)
{
    return vt_scheme_may_sign(rules, scheme) &&
           (rules->has_other_schemes ||
            (rules->bundled_schemes >> scheme & 1) != 0);
}

/* The kernel and its modules number their own addresses in the last byte. */
int vt_address_is_void(const struct vt_address *address)
{
    const size_t last = VT_ADDRESS_LEN - 1;

    return address->b[0] > VT_SCHEME_CODE_MAX ||
           (memcmp(address->b, vt_address_black_hole.b, last) == 0 &&
            address->b[last] != 0);
}

/* ---- what an address is -------------------------------------------------- */

static enum vt_address_kind kind_of(const struct vt_rules *rules,
                                    struct vt_ledger_store *store,
                                    const struct vt_address *account)
{
    const enum vt_standing standing = vt_address_standing(store, account);

    if (standing != VT_STANDING_NONE) {
        return standing == VT_STANDING_RETIRED ? VT_ADDRESS_RETIRED
                                               : VT_ADDRESS_CONTRACT;
    }
    if (vt_scheme_is_listed(rules, account->b[0])) {
        return VT_ADDRESS_KEY;
    }
    if (vt_scheme_may_sign(rules, account->b[0])) {
        return VT_ADDRESS_UNLISTED;
    }
    return vt_address_eq(account, &vt_address_black_hole) ? VT_ADDRESS_BURN
                                                          : VT_ADDRESS_KEYLESS;
}

static void ask_modules(const struct vt_rules *rules,
                        struct vt_ledger_store *store,
                        struct vt_identity *identity)
{
    for (size_t i = 0; i < vt_ledger_module_count; i++) {
        if (vt_ledger_modules[i].identify != NULL) {
            vt_ledger_modules[i].identify(rules, store, identity);
        }
    }
}

static struct vt_identity find_owner(const struct vt_rules *rules,
                                     struct vt_ledger_store *store,
                                     const struct vt_address *address)
{
    struct vt_identity identity = {*address, VT_ADDRESS_KEY};

    if (address->b[0] == VT_SCHEME_SECP256K1) {
        ask_modules(rules, store, &identity);
    }
    return identity;
}

struct vt_identity vt_address_identify(const struct vt_rules *rules,
                                       struct vt_ledger_store *store,
                                       const struct vt_address *address)
{
    struct vt_identity identity = find_owner(rules, store, address);
    struct vt_account account;

    if (identity.kind != VT_ADDRESS_KEYLESS) {
        identity.kind = kind_of(rules, store, &identity.account);
    }
    /* An address shows only the scheme of the account's first key. */
    if (rules->version >= VT_RULES_ADDRESSES &&
        (identity.kind == VT_ADDRESS_KEY ||
         identity.kind == VT_ADDRESS_UNLISTED)) {
        vt_account_load(store, &identity.account, &account);
        if (account.is_rotated) {
            ask_modules(rules, store, &identity);
        }
    }
    return identity;
}

bool vt_address_has_signed(struct vt_ledger_store *store,
                           const struct vt_address *address)
{
    struct vt_account account;
    uint64_t height;

    vt_account_load(store, address, &account);
    return account.nonce > 0 || account.is_rotated ||
           vt_first_request_load(store, address, &height);
}

const char *vt_address_kind_name(enum vt_address_kind kind)
{
    static const char *const names[] = {
        [VT_ADDRESS_KEY] = "key",         [VT_ADDRESS_CONTRACT] = "contract",
        [VT_ADDRESS_BURN] = "burn",       [VT_ADDRESS_UNLISTED] = "unlisted",
        [VT_ADDRESS_RETIRED] = "retired", [VT_ADDRESS_KEYLESS] = "keyless"};

    return names[kind];
}

struct vt_address vt_exec_account(struct vt_exec *x,
                                  const struct vt_address *address)
{
    return x->rules->version < VT_RULES_ADDRESSES
               ? *address
               : find_owner(x->rules, x->store, address).account;
}

/* ---- what it can be named for -------------------------------------------- */

/* Rule version 3 takes every address of a possible scheme for a key's. */
static struct vt_identity as_recipient(const struct vt_rules *rules,
                                       struct vt_ledger_store *store,
                                       const struct vt_address *to)
{
    if (rules->version >= VT_RULES_ADDRESSES) {
        return vt_address_identify(rules, store, to);
    }
    return (struct vt_identity){*to, rules->version < VT_RULES_ENDINGS ||
                                             vt_scheme_may_sign(rules, to->b[0])
                                         ? VT_ADDRESS_KEY
                                         : kind_of(rules, store, to)};
}

static uint32_t check_kind(enum vt_address_kind kind)
{
    return kind >= VT_ADDRESS_UNLISTED ? VT_TX_DEAD_RECIPIENT : VT_TX_DONE;
}

uint32_t vt_exec_check_recipient(struct vt_exec *x, const struct vt_address *to)
{
    return check_kind(as_recipient(x->rules, x->store, to).kind);
}

uint32_t vt_payment_check(const struct vt_rules *rules,
                          struct vt_ledger_store *store,
                          struct vt_plain_payment payment)
{
    const struct vt_identity to = as_recipient(rules, store, payment.to);

    if (rules->version < VT_RULES_ADDRESSES ||
        (to.kind != VT_ADDRESS_CONTRACT && to.kind != VT_ADDRESS_BURN) ||
        vt_address_identify(rules, store, payment.from).kind ==
            VT_ADDRESS_CONTRACT) {
        return check_kind(to.kind);
    }
    if (to.kind == VT_ADDRESS_BURN) {
        return VT_TX_DEAD_RECIPIENT;
    }
    payment.to = &to.account;
    for (size_t i = 0; i < vt_ledger_module_count; i++) {
        if (vt_ledger_modules[i].declines != NULL &&
            vt_ledger_modules[i].declines(store, &payment)) {
            return VT_TX_PAYMENT_DECLINED;
        }
    }
    return VT_TX_DONE;
}

uint32_t vt_exec_check_payment(struct vt_exec *x, const struct vt_address *from,
                               const struct vt_address *to,
                               const struct vt_hash *asset)
{
    return vt_payment_check(x->rules, x->store,
                            (struct vt_plain_payment){from, to, asset});
}

uint32_t vt_exec_check_signer(struct vt_exec *x,
                              const struct vt_address *address)
{
    const enum vt_address_kind kind =
        as_recipient(x->rules, x->store, address).kind;

    if (x->rules->version < VT_RULES_ADDRESSES) {
        return check_kind(kind);
    }
    return kind == VT_ADDRESS_KEY ? VT_TX_DONE : VT_TX_CANNOT_SIGN;
}

int vt_exec_can_all_sign(struct vt_exec *x, struct vt_view list)
{
    const struct vt_address *items = vt_address_list(list);

    for (uint32_t i = 0; x->rules->version >= VT_RULES_ADDRESSES &&
                         i < list.len / VT_ADDRESS_LEN;
         i++) {
        if (vt_exec_check_signer(x, &items[i]) != VT_TX_DONE ||
            vt_address_repeats(items, i)) {
            return 0;
        }
    }
    return 1;
}

/* ---- the forms of one account -------------------------------------------- */

static void add_form(struct vt_forms *forms, uint8_t scheme)
{
    forms->items[forms->count] = forms->items[0];
    forms->items[forms->count++].b[0] = scheme;
}

void vt_forms_load(const struct vt_rules *rules, struct vt_ledger_store *store,
                   const struct vt_address *address, struct vt_forms *out)
{
    const int is_native = address->b[0] != VT_SCHEME_SECP256K1;
    struct vt_address alias = *address;
    struct vt_identity owner;

    out->count = 1;
    out->items[0] = *address;
    if (rules->version < VT_RULES_ADDRESSES ||
        !vt_scheme_may_sign(rules, address->b[0])) {
        return;
    }
    alias.b[0] = VT_SCHEME_SECP256K1;
    owner = vt_address_identify(rules, store, &alias);
    if (!vt_address_eq(&owner.account, &alias)) {
        if (!is_native || vt_address_eq(&owner.account, address)) {
            add_form(out, is_native ? alias.b[0] : owner.account.b[0]);
        }
    } else if (owner.kind != VT_ADDRESS_KEY &&
               owner.kind != VT_ADDRESS_UNLISTED) {
        return; /* A key whose hash collides with a contract's gains nothing. */
    } else if (!is_native) {
        for (uint8_t scheme = 1; scheme != VT_SCHEME_SECP256K1; scheme++) {
            if (vt_scheme_is_listed(rules, scheme)) {
                add_form(out, scheme);
            }
        }
    } else if (!vt_address_has_signed(store, &alias)) {
        add_form(out, alias.b[0]);
    }
}

bool vt_address_may_be_same(const struct vt_address *a,
                            const struct vt_address *b)
{
    return (a->b[0] == b->b[0] || a->b[0] == VT_SCHEME_SECP256K1 ||
            b->b[0] == VT_SCHEME_SECP256K1) &&
           memcmp(a->b + 1, b->b + 1, VT_ADDRESS_LEN - 1) == 0;
}

/* A contract of scheme 0 has no key, so it must not inherit a key's role. */
bool vt_address_names(const struct vt_rules *rules,
                      const struct vt_address *named,
                      const struct vt_address *signer)
{
    return vt_address_eq(named, signer) ||
           (rules->version >= VT_RULES_ADDRESSES &&
            named->b[0] == VT_SCHEME_SECP256K1 && signer->b[0] != 0 &&
            vt_address_may_be_same(named, signer));
}

uint32_t vt_address_find_named(const struct vt_rules *rules,
                               const struct vt_address *list, uint32_t count,
                               const struct vt_address *signer)
{
    uint32_t index = vt_address_find(list, count, signer);

    for (uint32_t i = 0; index == UINT32_MAX && i < count; i++) {
        if (vt_address_names(rules, &list[i], signer)) {
            index = i;
        }
    }
    return index;
}

bool vt_address_repeats(const struct vt_address *list, uint32_t index)
{
    for (uint32_t i = 0; i < index; i++) {
        if (list[i].b[0] != list[index].b[0] &&
            vt_address_may_be_same(&list[i], &list[index])) {
            return true;
        }
    }
    return false;
}

struct vt_address vt_address_signer(const struct vt_rules *rules,
                                    struct vt_ledger_store *store,
                                    const struct vt_address *address)
{
    struct vt_address form = *address;

    if (address->b[0] != VT_SCHEME_SECP256K1 ||
        vt_address_has_signed(store, address)) {
        return *address;
    }
    for (form.b[0] = 1; form.b[0] <= VT_SCHEME_SECP256K1 ||
                        (rules != NULL && vt_scheme_may_sign(rules, form.b[0]));
         form.b[0]++) {
        if (form.b[0] != VT_SCHEME_SECP256K1 &&
            vt_address_has_signed(store, &form)) {
            return form;
        }
    }
    return *address;
}

bool vt_exec_is_ambiguous(struct vt_exec *x, const struct vt_address *account)
{
    struct vt_forms forms;

    if (x->rules->version < VT_RULES_ADDRESSES ||
        account->b[0] != VT_SCHEME_SECP256K1 ||
        vt_address_has_signed(x->store, account)) {
        return false;
    }
    vt_forms_load(x->rules, x->store, account, &forms);
    return forms.count > 1;
}

/* ---- outside of blocks --------------------------------------------------- */

static const uint8_t no_seed[16]; /* These read only a few entries. */

void vt_forms_get(const struct vt_rules *rules, const struct vt_state *state,
                  const struct vt_address *address, struct vt_forms *out)
{
    struct vt_ledger_store store;

    vt_store_init(&store, state, no_seed);
    vt_forms_load(rules, &store, address, out);
    vt_store_fini(&store);
}

struct vt_identity vt_identity_get(const struct vt_rules *rules,
                                   const struct vt_state *state,
                                   const struct vt_address *address)
{
    struct vt_ledger_store store;
    struct vt_identity identity;

    vt_store_init(&store, state, no_seed);
    identity = vt_address_identify(rules, &store, address);
    vt_store_fini(&store);
    return identity;
}
