/* SPDX-License-Identifier: Apache-2.0
 *
 * governed.h - the parameters of a chain that its governors can change.
 *
 * The functions borrow their arguments and may be called from any thread.
 */
#ifndef VT_CONFIG_GOVERNED_H
#define VT_CONFIG_GOVERNED_H

#include "config/chain_config.h"
#include "config/ini.h"

/* Stands for the file name in errors about a change. */
#define VT_GOVERNED_ORIGIN "the change"

/* The first rule version in which governors change publishers and signature
 * schemes, and in which [chain] settlements takes effect. */
#define VT_RULES_PLUGINS 3u
/* From this rule version on, the ledger remembers request keys for good unless
 * the governors set chain.forget_request_keys. */
#define VT_RULES_LASTING_KEYS 4u
/* From this rule version on, a chain with the EVM makes a block after each
 * chain.empty_block_interval. */
#define VT_RULES_EMPTY_BLOCKS 4u

/* Whether the governors of a chain with that rule version can change it. */
int vt_is_governed(uint32_t version, const char *section, const char *key);

/* Passes each consensus parameter of a chain, each governor and each pinned
 * publisher to `fn`. */
void vt_governed_list(const struct vt_chain_config *config, vt_ini_row_fn fn,
                      void *ctx);

/* Passes to `fn` the rows of `text`, and then those of `base` that they do not
 * replace. A row of [governors] or [publishers] without a value removes that
 * row. Returns what `fn` returns, or VT_E_INVALID with the reason for a row
 * that governors cannot set. */
vt_status vt_governed_merge(const struct vt_chain_config *base,
                            struct vt_view text, vt_ini_row_fn fn, void *ctx,
                            struct vt_err *err);

#endif
