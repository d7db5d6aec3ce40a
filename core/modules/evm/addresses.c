/* SPDX-License-Identifier: Apache-2.0
 *
 * addresses.c - which account an Ethereum address stands for.
 *
 * Twenty bytes do not say which scheme they are of. They belong to their alias
 * until a native account with those bytes has shown that it exists, by signing.
 * That account then gets what the alias has received.
 */
#include "modules/bank/controls.h"

#include "modules/compound/compound.h"
#include "modules/evm/private.h"
#include "modules/moves/schema.h"

#define PRECOMPILE_MAX                                                         \
    0x1ffu /* the end of the range that EIP-7587 reserves                      \
            */
#define ESCROW_NUMBER 0x1002u

/* The ids of the two native assets end in zeros, so these are their contracts.
 */
static const uint8_t token_contract[VT_ETH_ADDRESS_LEN] = {[18] = 0x10, 0x00};
static const uint8_t gas_contract[VT_ETH_ADDRESS_LEN] = {[18] = 0x10, 0x01};

struct vt_address vt_evm_alias(const uint8_t address[20])
{
    struct vt_address alias = {{VT_SCHEME_SECP256K1}};

    memcpy(alias.b + 1, address, VT_ETH_ADDRESS_LEN);
    return alias;
}

void vt_evm_token_address(const struct vt_hash *asset, uint8_t out[20])
{
    memcpy(out,
           vt_hash_eq(asset, &vt_asset_token) ? token_contract
           : vt_hash_eq(asset, &vt_asset_gas)
               ? gas_contract
               : asset->b + VT_HASH_LEN - VT_ETH_ADDRESS_LEN,
           VT_ETH_ADDRESS_LEN);
}

/* For an address whose entry says nothing about it. */
static void recognise(struct vt_ledger_store *store, const uint8_t address[20],
                      struct vt_evm_place *place)
{
    const int is_gas = memcmp(address, gas_contract, VT_ETH_ADDRESS_LEN) == 0;
    struct vt_address keyless = place->alias;

    keyless.b[0] = 0;
    if (is_gas || memcmp(address, token_contract, VT_ETH_ADDRESS_LEN) == 0) {
        place->entry.role = VT_EVM_ROLE_TOKEN;
        place->entry.id = is_gas ? vt_asset_gas : vt_asset_token;
    } else if (vt_address_eq(&keyless, &vt_address_black_hole) ||
               vt_address_standing(store, &keyless) != VT_STANDING_NONE) {
        place->owner = keyless;
    }
}

static void find(struct vt_ledger_store *store, const uint8_t address[20],
                 struct vt_evm_place *out)
{
    out->owner = out->alias = vt_evm_alias(address);
    vt_evm_address_load(store, &out->alias, &out->entry);
    if (out->entry.role == VT_EVM_ROLE_LINKED) {
        out->owner.b[0] = out->entry.scheme;
    } else if (out->entry.role == VT_EVM_ROLE_PLAIN) {
        recognise(store, address, out);
    }
}

void vt_evm_find(struct vt_exec *x, const uint8_t address[20],
                 struct vt_evm_place *out)
{
    find(x->store, address, out);
}

int vt_evm_is_reserved(const struct vt_rules *rules,
                       const struct vt_evm_place *place)
{
    static const uint8_t zeros[VT_ETH_ADDRESS_LEN - 2];
    const uint8_t *address = vt_evm_shown(&place->alias);
    const uint32_t number = (uint32_t)address[18] << 8 | address[19];

    return vt_evm_predeployed(rules, place).len > 0 ||
           (memcmp(address, zeros, sizeof zeros) == 0 && number != 0 &&
            (number <= PRECOMPILE_MAX || number == ESCROW_NUMBER));
}

void vt_evm_identify(const struct vt_rules *rules,
                     struct vt_ledger_store *store,
                     struct vt_identity *identity)
{
    struct vt_evm_place place;

    if (!vt_evm_is_on(rules) || identity->account.b[0] != VT_SCHEME_SECP256K1) {
        return;
    }
    find(store, vt_evm_shown(&identity->account), &place);
    identity->account = place.owner;
    if (place.entry.role == VT_EVM_ROLE_TOKEN ||
        vt_evm_is_reserved(rules, &place)) {
        identity->kind = VT_ADDRESS_KEYLESS;
    }
}

/* A Solidity contract cannot say that it takes plain payments, and nobody could
 * return them. */
int vt_evm_declines(struct vt_ledger_store *store,
                    const struct vt_plain_payment *payment)
{
    return vt_evm_standing(store, payment->to) != VT_STANDING_NONE;
}

struct vt_address vt_evm_owner(struct vt_exec *x, const uint8_t address[20])
{
    struct vt_evm_place place;

    vt_evm_find(x, address, &place);
    return place.owner;
}

void vt_evm_keep(struct vt_exec *x, const struct vt_evm_place *place)
{
    const struct vt_evm_address *e = &place->entry;

    if (e->role == VT_EVM_ROLE_PLAIN && e->remainder == 0 && !e->has_receipts) {
        vt_evm_address_delete(x->store, &place->alias);
    } else {
        vt_evm_address_save(x->store, &place->alias, e);
    }
}

int vt_evm_is_foreign(const struct vt_evm_place *place)
{
    return place->owner.b[0] == 0 &&
           !vt_address_eq(&place->owner, &vt_address_black_hole);
}

int vt_evm_is_taken(struct vt_exec *x, const uint8_t address[20])
{
    const struct vt_address alias = vt_evm_alias(address);
    struct vt_evm_address entry;

    vt_evm_address_load(x->store, &alias, &entry);
    return entry.role != VT_EVM_ROLE_PLAIN &&
           entry.role != VT_EVM_ROLE_DELEGATE;
}

enum vt_standing vt_evm_standing(struct vt_ledger_store *store,
                                 const struct vt_address *address)
{
    struct vt_evm_address entry = {0};

    if (address->b[0] == VT_SCHEME_SECP256K1) {
        vt_evm_address_load(store, address, &entry);
    }
    return entry.role == VT_EVM_ROLE_CONTRACT || entry.role == VT_EVM_ROLE_TOKEN
               ? VT_STANDING_ACTIVE
               : VT_STANDING_NONE;
}

void vt_evm_add_token(struct vt_exec *x, const struct vt_hash *asset)
{
    uint8_t address[VT_ETH_ADDRESS_LEN];
    struct vt_evm_place place;

    vt_evm_token_address(asset, address);
    place.owner = place.alias = vt_evm_alias(address);
    vt_evm_address_load(x->store, &place.alias, &place.entry);
    if (place.entry.role == VT_EVM_ROLE_PLAIN) {
        place.entry.role = VT_EVM_ROLE_TOKEN;
        place.entry.id = *asset;
        vt_evm_keep(x, &place);
    }
}

/* ---- what an alias has received ------------------------------------------ */

/* The holder stays the same, so no control stops this. */
static uint32_t collect(struct vt_exec *x, const struct vt_evm_place *place,
                        const struct vt_hash *asset)
{
    struct vt_amount amount;

    if (vt_address_eq(&place->alias, &place->owner)) {
        return VT_TX_DONE;
    }
    amount = vt_bank_balance(x, &place->alias, asset);
    return vt_amount_is_zero(amount)
               ? VT_TX_DONE
               : vt_bank_force(x, &place->alias, &place->owner, asset, amount,
                               VT_CAUSE(TRANSFER));
}

static void collect_receipts(struct vt_exec *x, struct vt_evm_place *place)
{
    for (uint32_t i = 0; i < VT_EVM_CLAIMS_PER_TX; i++) {
        struct vt_scan scan;
        struct vt_hash asset;

        vt_evm_receipt_seek(&place->alias, &(struct vt_hash){{0}},
                            VT_ADDRESS_LEN, &scan);
        if (!vt_evm_receipt_next(x->store, &scan, &asset)) {
            place->entry.has_receipts = 0;
            vt_evm_keep(x, place);
            return;
        }
        vt_evm_receipt_delete(x->store, &place->alias, &asset);
        (void)collect(x, place, &asset);
    }
}

/* Only a collision of hashes gives two owners the same 20 bytes. The first to
 * use them then keeps them, as in EIP-3607. */
static int can_link(struct vt_exec *x, const struct vt_evm_place *place)
{
    return place->owner.b[0] != VT_SCHEME_SECP256K1 &&
           place->entry.role == VT_EVM_ROLE_PLAIN &&
           !vt_address_has_signed(x->store, &place->alias);
}

void vt_evm_link(struct vt_exec *x, const struct vt_address *address)
{
    struct vt_evm_place place = {.alias = vt_evm_alias(vt_evm_shown(address)),
                                 .owner = *address};
    const int is_native = address->b[0] != VT_SCHEME_SECP256K1;

    vt_evm_address_load(x->store, &place.alias, &place.entry);
    if (can_link(x, &place)) {
        place.entry.role = VT_EVM_ROLE_LINKED;
        place.entry.scheme = address->b[0];
        vt_evm_keep(x, &place);
        (void)collect(x, &place, &vt_asset_gas);
        (void)collect(x, &place, &vt_asset_token);
    }
    if (place.entry.has_receipts &&
        (!is_native || (place.entry.role == VT_EVM_ROLE_LINKED &&
                        place.entry.scheme == address->b[0]))) {
        collect_receipts(x, &place);
    }
}

void vt_evm_on_signed(struct vt_exec *x, const struct vt_tx *tx)
{
    if (vt_evm_is_on(x->rules)) {
        vt_evm_link(x, &tx->sender);
    }
}

void vt_evm_note_receipt(struct vt_exec *x, const struct vt_address *alias,
                         const struct vt_hash *asset)
{
    struct vt_evm_place place;

    vt_evm_find(x, vt_evm_shown(alias), &place);
    if (!vt_address_eq(&place.owner, alias)) {
        (void)collect(x, &place, asset);
    } else if (place.entry.role == VT_EVM_ROLE_PLAIN &&
               !vt_asset_is_native(asset) &&
               !vt_address_has_signed(x->store, alias)) {
        vt_evm_receipt_save(x->store, alias, asset, asset);
        place.entry.has_receipts = 1;
        vt_evm_keep(x, &place);
    }
}

uint32_t vt_evm_token_execute(struct vt_exec *x, const struct vt_tx *tx,
                              const struct vt_hash *p)
{
    struct vt_evm_place place;
    struct vt_asset asset;

    if (!vt_evm_is_on(x->rules)) {
        return VT_TX_NO_MACHINE;
    }
    if (!vt_bank_asset(x, p, &asset)) {
        return VT_TX_NO_ASSET;
    }
    vt_evm_add_token(x, p);
    vt_evm_find(x, vt_evm_shown(&tx->sender), &place);
    return collect(x, &place, p);
}

/* ---- screening ----------------------------------------------------------- */

static struct vt_amount arriving_gas(struct vt_exec *x, const struct vt_tx *tx)
{
    struct vt_evm_place place = {
        .alias = vt_evm_alias(vt_evm_shown(&tx->sender)), .owner = tx->sender};

    if (vt_amount_cmp(vt_bank_balance(x, &tx->sender, &vt_asset_gas),
                      tx->fee) >= 0) {
        return vt_amount_u64(0);
    }
    vt_evm_address_load(x->store, &place.alias, &place.entry);
    return can_link(x, &place) ? vt_bank_balance(x, &place.alias, &vt_asset_gas)
                               : vt_amount_u64(0);
}

/* The addresses of a field, as one run of bytes. */
static struct vt_view addresses_in(const struct vt_field_type *field,
                                   const void *payload)
{
    const void *value = (const uint8_t *)payload + field->offset;

    if (field->layout == VT_LAYOUT_LIST &&
        field->record == &vt_address_item_record) {
        return *(const struct vt_view *)value;
    }
    return vt_view_of(value, field->layout == VT_LAYOUT_FIXED &&
                                     field->size == VT_ADDRESS_LEN
                                 ? VT_ADDRESS_LEN
                                 : 0);
}

static int is_anothers_alias(struct vt_exec *x,
                             const struct vt_address *address)
{
    return address->b[0] == VT_SCHEME_SECP256K1 &&
           vt_evm_owner(x, vt_evm_shown(address)).b[0] != VT_SCHEME_SECP256K1;
}

/* From VT_RULES_ADDRESSES on, the kernel replaces every alias outside of lists.
 * Older rules accept one as the recipient of a move. */
static int refuses_alias(const struct vt_exec *x, const struct vt_tx *tx,
                         const struct vt_field_type *field)
{
    return x->rules->version >= VT_RULES_ADDRESSES
               ? field->layout == VT_LAYOUT_LIST
               : tx->kind != VT_TX_MOVE;
}

/* A right would stay unused at the alias, and a payment would avoid the checks
 * of its recipient. */
static int names_alias(struct vt_exec *x, const struct vt_tx *tx,
                       const void *payload)
{
    const struct vt_tx_type *type = vt_tx_type_find(tx->kind);
    union vt_any_record decoded;
    int found = 0;

    if (type == NULL || (type->flags & VT_KIND_NAMES_ACCOUNTS) == 0 ||
        (payload == NULL &&
         vt_record_decode(type->record, tx->payload, &decoded) != VT_OK)) {
        return 0;
    }
    for (uint32_t i = 0; i < type->record->field_count; i++) {
        const struct vt_field_type *field = &type->record->fields[i];
        const struct vt_view list =
            addresses_in(field, payload != NULL ? payload : &decoded);

        for (size_t k = 0;
             refuses_alias(x, tx, field) && k < list.len / VT_ADDRESS_LEN;
             k++) {
            found |= is_anothers_alias(x, &vt_address_list(list)[k]);
        }
    }
    return found;
}

uint32_t vt_evm_screen_addresses(struct vt_exec *x, const struct vt_tx *tx,
                                 const void *payload)
{
    struct vt_view actions = {NULL, 0};
    struct vt_tx action;
    int found;

    if (tx->sender.b[0] != VT_SCHEME_SECP256K1) {
        if (x->rules->version < VT_RULES_ADDRESSES) {
            x->arriving = arriving_gas(x, tx);
        }
    } else if (vt_evm_is_taken(x, vt_evm_shown(&tx->sender))) {
        return VT_TX_EVM_INVALID;
    }
    if (tx->kind == VT_TX_COMPOUND && payload != NULL) {
        actions = ((const struct vt_tx_compound *)payload)->actions;
    }
    found = names_alias(x, tx, payload);
    while (!found && vt_compound_take(tx, &actions, &action)) {
        found = names_alias(x, &action, NULL);
    }
    return found ? VT_TX_EVM_ALIAS : VT_TX_DONE;
}
