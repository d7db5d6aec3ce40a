/* SPDX-License-Identifier: Apache-2.0
 *
 * address.h - which account an address means, and who can spend from it on this
 * chain. docs/endings.md and docs/ethereum.md have the rules.
 *
 * Arguments are borrowed, and a failed read stays in the store or the state.
 * Thread: any, but one at a time for each store.
 */
#ifndef VT_LEDGER_ADDRESS_H
#define VT_LEDGER_ADDRESS_H

#include "ledger/ledger.h"

/* The first rule version that judges an address by what it is, and counts all
 * forms of an address as one account. */
#define VT_RULES_ADDRESSES 4u
#define VT_SCHEME_CODE_MAX 127u /* No plugin with a higher code is loaded. */

struct vt_ledger_store;

/* ---- what an address is -------------------------------------------------- */

enum vt_address_kind {
    VT_ADDRESS_KEY,
    VT_ADDRESS_CONTRACT, /* active or paused */
    VT_ADDRESS_BURN,
    /* Nobody can spend from these three. */
    VT_ADDRESS_UNLISTED, /* Its current key's scheme is not the chain's. */
    VT_ADDRESS_RETIRED,
    VT_ADDRESS_KEYLESS
};

struct vt_identity {
    struct vt_address account; /* differs only for an Ethereum address */
    enum vt_address_kind kind;
};

/* Gets an Ethereum address, with the kind VT_ADDRESS_KEY. It replaces the
 * address by the account that owns it, or marks it as VT_ADDRESS_KEYLESS. It
 * also gets a rotated account, whose kind it may set by the current key. */
typedef void vt_identify_hook(const struct vt_rules *rules,
                              struct vt_ledger_store *store,
                              struct vt_identity *identity);

struct vt_identity vt_address_identify(const struct vt_rules *rules,
                                       struct vt_ledger_store *store,
                                       const struct vt_address *address);
/* Whether the account has sent a transaction, or is a Solidity contract. Before
 * VT_RULES_ADDRESSES, one with a request id has left no trace. */
bool vt_address_has_signed(struct vt_ledger_store *store,
                           const struct vt_address *address);
/* A static name for JSON. */
const char *vt_address_kind_name(enum vt_address_kind kind);
/* The account that the address means. Before VT_RULES_ADDRESSES, that is always
 * the address itself. */
struct vt_address vt_exec_account(struct vt_exec *x,
                                  const struct vt_address *address);

/* Reads the list of [chain] signatures into the rules. */
void vt_rules_read_schemes(struct vt_rules *rules, const char *list);
/* Whether addresses with this first byte can have a key, now or once the
 * governors have added a scheme of this release. */
int vt_scheme_may_sign(const struct vt_rules *rules, uint8_t scheme);
/* Whether a key of this scheme can sign now. */
int vt_scheme_is_listed(const struct vt_rules *rules, uint8_t scheme);
/* Whether no chain can have a key or a contract with this address. */
int vt_address_is_void(const struct vt_address *address);

/* ---- what it can be named for -------------------------------------------- */

/* A payment that runs none of the recipient's code. */
struct vt_plain_payment {
    const struct vt_address *from, *to;
    const struct vt_hash *asset; /* NULL for one from another chain or ledger */
};

/* Returns 1 if the recipient is a contract of this module that does not accept
 * the payment. */
typedef int vt_declines_hook(struct vt_ledger_store *store,
                             const struct vt_plain_payment *payment);

/* Returns VT_TX_DEAD_RECIPIENT if nobody could spend a payment to this address,
 * and otherwise VT_TX_DONE. The burn address passes, and before
 * VT_RULES_ENDINGS every address does. */
uint32_t vt_exec_check_recipient(struct vt_exec *x,
                                 const struct vt_address *to);
/* The same, or VT_TX_PAYMENT_DECLINED. From VT_RULES_ADDRESSES on, only a
 * contract may pay the burn address, which is also what an empty field names.
 * No contract declines the payment of another, which may be a refund. */
uint32_t vt_payment_check(const struct vt_rules *rules,
                          struct vt_ledger_store *store,
                          struct vt_plain_payment payment);
uint32_t vt_exec_check_payment(struct vt_exec *x, const struct vt_address *from,
                               const struct vt_address *to,
                               const struct vt_hash *asset);
/* For a role. Returns VT_TX_CANNOT_SIGN unless the address is a key's on this
 * chain. Before VT_RULES_ADDRESSES it returns as vt_exec_check_recipient. */
uint32_t vt_exec_check_signer(struct vt_exec *x,
                              const struct vt_address *address);
/* Whether a list of addresses passes that test, and has no account in two
 * forms. Before VT_RULES_ADDRESSES every list does. */
int vt_exec_can_all_sign(struct vt_exec *x, struct vt_view list);

/* ---- the forms of one account -------------------------------------------- */

/* An Ethereum address does not show its owner's scheme, so until the owner
 * signs it is paid apart from the native address with the same 20 bytes. Only
 * that owner can sign for any such form, so their balances count as one. */
#define VT_FORMS_MAX 8u
struct vt_forms {
    uint32_t count;
    struct vt_address items[VT_FORMS_MAX]; /* The first is the one asked for. */
};
/* Before VT_RULES_ADDRESSES an address has no other form. */
void vt_forms_load(const struct vt_rules *rules, struct vt_ledger_store *store,
                   const struct vt_address *address, struct vt_forms *out);

/* Whether the two can be forms of one account, whatever the state says. */
bool vt_address_may_be_same(const struct vt_address *a,
                            const struct vt_address *b);
/* Whether a role that was given to `named` is the signer's. Nobody can tell
 * whose an Ethereum address is before its owner signs, so from
 * VT_RULES_ADDRESSES on it names the key of any scheme that has its 20 bytes.
 * Anybody can make up such an address, so `signer` must have signed. */
bool vt_address_names(const struct vt_rules *rules,
                      const struct vt_address *named,
                      const struct vt_address *signer);
/* Returns the index of the signer's own address, or else of one that names it,
 * or else UINT32_MAX. */
uint32_t vt_address_find_named(const struct vt_rules *rules,
                               const struct vt_address *list, uint32_t count,
                               const struct vt_address *signer);
/* Whether an earlier item of the list is another form of the one at `index`. */
bool vt_address_repeats(const struct vt_address *list, uint32_t index);
/* The form of an Ethereum address that has signed, and so owns it. Without one,
 * and for any other address, it returns the address itself. This holds under
 * every rule version, and on a chain without the EVM. With NULL for the rules,
 * it tries no scheme of another vendor. */
struct vt_address vt_address_signer(const struct vt_rules *rules,
                                    struct vt_ledger_store *store,
                                    const struct vt_address *address);

/* Whether the account is an Ethereum address for which nobody has signed, so
 * that a key of any scheme may own it. */
bool vt_exec_is_ambiguous(struct vt_exec *x, const struct vt_address *account);

/* ---- outside of blocks --------------------------------------------------- */

void vt_forms_get(const struct vt_rules *rules, const struct vt_state *state,
                  const struct vt_address *address, struct vt_forms *out);
struct vt_identity vt_identity_get(const struct vt_rules *rules,
                                   const struct vt_state *state,
                                   const struct vt_address *address);

#endif
