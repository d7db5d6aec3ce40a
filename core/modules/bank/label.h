/* SPDX-License-Identifier: Apache-2.0
 *
 * label.h - how every output names an asset. docs/accounts.md has the forms.
 *
 * Labels are no part of consensus. Arguments are borrowed, and no label fails:
 * with less knowledge, it shows more of the ids. Thread: any.
 */
#ifndef VT_MODULES_BANK_LABEL_H
#define VT_MODULES_BANK_LABEL_H

#include "ledger/describe.h"
#include "ledger/ledger.h"
#include "ledger/state.h"
#include "modules/bank/schema.h"
#include "wire/names.h"

/* Too many for anybody to search for an asset with the same ones. */
#define VT_LABEL_ID_DIGITS 16
/* SYMBOL@CHAIN#DIGITS */
#define VT_LABEL_SIZE                                                          \
    (VT_SYMBOL_MAX + VT_CHAIN_NAME_MAX + VT_LABEL_ID_DIGITS + 3)

struct vt_asset_label {
    char text[VT_LABEL_SIZE];
    /* The asset's own symbol, or `text` if that could pass for another asset.
     */
    char symbol[VT_LABEL_SIZE];
    /* The rest is only for an asset of another chain, and needs the state. */
    int has_origin;
    struct vt_hash origin_chain;             /* that issues it */
    char origin_name[VT_CHAIN_NAME_MAX + 1]; /* empty if it is not known */
    int is_origin_closed; /* Only that chain's parent knows this. */
    /* The chain that has locked it for this one, and its id there. */
    struct vt_hash source_chain, source_asset;
    /* Unless this is NULL, a module that finds an origin appends the keys of
     * the entries in the log ledger, present or absent, that tell it. */
    struct vt_buf *origin_keys;
};

/* `state` may be NULL. A caller that lacks the asset's entry gives one with
 * only the symbol. */
void vt_asset_label(const struct vt_rules *rules, const struct vt_state *state,
                    const struct vt_hash *id, const struct vt_asset *asset,
                    struct vt_asset_label *out);

/* Appends the proofs of a foreign asset's origin, and nothing for another
 * asset. Returns the errors of vt_state_prove. */
#define VT_ORIGIN_KEYS_MAX 4u
#define VT_ORIGIN_PROOF_MAX                                                    \
    (VT_ORIGIN_KEYS_MAX * (VT_HASH_LEN + 4 + VT_PROOF_MAX))
vt_status vt_asset_origin_prove(const struct vt_rules *rules,
                                const struct vt_state *state,
                                const struct vt_hash *id,
                                const struct vt_asset *asset,
                                struct vt_buf *out);
/* Checks those proofs, and gives a state with only their entries, which is
 * enough for the asset's label. The caller unrefs it. Returns VT_OK,
 * VT_E_NOMEM, or VT_E_CORRUPT if a proof is wrong or missing. */
vt_status vt_asset_origin_check(const struct vt_rules *rules,
                                const struct vt_hash *root,
                                const struct vt_hash *id,
                                const struct vt_asset *asset,
                                struct vt_view proofs, struct vt_state **out);

/* Adds `key`, which ends in "symbol". With the same prefix it adds `label` if
 * that is not the asset's own symbol, `origin_chain` if it is foreign, and
 * `origin_closed` if that chain has closed. */
void vt_describe_asset_symbol(const struct vt_describe *d, const char *key,
                              const struct vt_hash *id,
                              const struct vt_asset *asset);
/* The JSON formats of a symbol that a record has copied from the asset. */
void vt_describe_symbol(const struct vt_describe *d, const char *key,
                        const char *symbol, struct vt_hash id);
#define vt_describe_base_symbol vt_describe_symbol
#define vt_describe_quote_symbol vt_describe_symbol

#endif
