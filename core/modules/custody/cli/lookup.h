/* SPDX-License-Identifier: Apache-2.0
 *
 * lookup.h - finds networks, assets and payouts for the commands of custody.
 * Functions return 0 or an exit code and borrow their arguments. The caller
 * frees the JSON that they give. Thread: main.
 */
#ifndef VT_MODULES_CUSTODY_CLI_LOOKUP_H
#define VT_MODULES_CUSTODY_CLI_LOOKUP_H

#include "cli/commands.h"
#include "cli/table.h"
#include "cli/tx.h"
#include "modules/custody/custody.h"

/* A network by its name or, if that is NULL, by its number. */
int vt_cli_network(struct vt_cli *cli, const char *name, uint64_t number,
                   struct vt_json **out);
/* An outside asset by any of its names, and its entry. One that is not open has
 * only its symbol. */
int vt_cli_outside_asset(struct vt_cli *cli, const char *name,
                         struct vt_cli_asset *asset, struct vt_json **out);
/* Takes the result of a query that a light node lacks or the caller may not
 * make, and forgets such a failure. */
int vt_cli_optional(struct vt_cli *cli, int code);
/* Gives an array from custody.waiting, or NULL if the node cannot tell. A NULL
 * account stands for all. */
int vt_cli_waits(struct vt_cli *cli, const struct vt_address *account,
                 struct vt_json **out);
/* Gives the asset's proposal, or NULL if it is open. */
int vt_cli_asset_proposal(struct vt_cli *cli, const struct vt_hash *asset,
                          struct vt_json **out);
/* Gives the network's proposed vault, or NULL. */
int vt_cli_vault_proposal(struct vt_cli *cli, uint64_t network,
                          struct vt_json **out);
int vt_cli_has_lapsed(const struct vt_json *vault_proposal);
/* The first objection in a proposal, or NULL. */
const struct vt_json *vt_cli_objection(const struct vt_json *proposal);
/* Gives the answer of custody.quote, or NULL if the node has none. `amount` and
 * `balance` may be NULL. */
int vt_cli_quote(struct vt_cli *cli, const struct vt_hash *asset,
                 const struct vt_amount *amount,
                 const struct vt_amount *balance, struct vt_json **out);
/* The account that this option names, or else that of --key. */
int vt_cli_account_option(struct vt_cli *cli, const char *option,
                          struct vt_address *out);
/* An argument that is an outside address. The chain checks its form. */
int vt_cli_destination(struct vt_cli *cli, const char *text,
                       char out[VT_OUTSIDE_TEXT_MAX + 1]);
/* Whether the command only prepares its transaction, or does not wait for it.
 */
int vt_cli_has_no_outcome(const struct vt_cli *cli);
/* Whether the chain has the record of a restore. `status` is an answer of
 * chain.status. */
int vt_cli_restore_record(struct vt_cli *cli, const struct vt_json *status,
                          int *is_recorded);
/* A whole number in an argument. `what` names it in errors. */
int vt_cli_number(struct vt_cli *cli, const char *what, const char *text,
                  uint64_t max, uint64_t *out);
/* An option that holds an amount, which may be zero. */
int vt_cli_amount_option(struct vt_cli *cli, const char *option,
                         uint32_t decimals, struct vt_amount *out);
/* --max-fee, or else the withdrawal fee in the asset's entry. */
int vt_cli_fee_limit(struct vt_cli *cli, const struct vt_cli_asset *asset,
                     const struct vt_json *entry, struct vt_amount *out);
/* A node's amount, or zero if the answer has none. */
struct vt_amount vt_json_amount_or_zero(const struct vt_json *json,
                                        const char *path, uint32_t decimals);

/* Between two questions of a command that waits. */
#define VT_CUSTODY_POLL_MS 250u

#define NETWORK_ARG ARG("NETWORK", "name of the outside network")
#define OUTSIDE_ASSET_ARG ARG("ASSET", "symbol of the outside asset")

#endif
