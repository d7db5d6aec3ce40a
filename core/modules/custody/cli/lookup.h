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
/* An outside asset by any of its names, and its entry. */
int vt_cli_outside_asset(struct vt_cli *cli, const char *name,
                         struct vt_cli_asset *asset, struct vt_json **out);
/* What the chain says about restores. `status` is an answer of chain.status. */
enum vt_restore_record {
    VT_RECORD_IMPOSSIBLE, /* under its rule version */
    VT_RECORD_ABSENT,
    VT_RECORD_PRESENT
};
int vt_cli_restore_record(struct vt_cli *cli, const struct vt_json *status,
                          enum vt_restore_record *out);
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

#define NETWORK_ARG ARG("NETWORK", "name of the outside network")
#define OUTSIDE_ASSET_ARG ARG("ASSET", "symbol of the outside asset")

#endif
