/* SPDX-License-Identifier: Apache-2.0
 *
 * solidity.h - what the commands for Solidity share.
 *
 * A Solidity contract has an interface like any other, made from its ABI, so
 * the commands and tests of the module `contracts` work on it. Only their
 * target is replaced, by one that converts JSON to and from the ABI.
 *
 * An *artifact* is JSON with the member `abi`. That of a build is the code of
 * its package. Arguments are borrowed, and the caller frees JSON results.
 * Functions that return int return 0, or an exit code with the command's error
 * set. Thread: main.
 */
#ifndef VT_MODULES_EVM_CLI_SOLIDITY_H
#define VT_MODULES_EVM_CLI_SOLIDITY_H

#include "base/bech32.h"
#include "modules/contracts/cli/target.h"
#include "modules/evm/evm.h"

/* ---- helper.c ------------------------------------------------------------ */

/* Runs an operation of abi/contract/solidity/helper.mjs, which looks for its
 * library from the folder `dir`. The folder of the first request counts. */
#define vt_solidity_ask(cli, dir, operation, out, ...)                         \
    vt_solidity_ask_with(cli, dir, out,                                        \
                         VT_JSON_LIST(AS_TEXT("op", operation), __VA_ARGS__))
int vt_solidity_ask_with(struct vt_cli *cli, const char *dir,
                         struct vt_json **out,
                         const struct vt_json_entry *request);

/* ---- target.c ------------------------------------------------------------ */

/* Until vt_solidity_end, every target that is opened can run Solidity. For a
 * test, results have the chain's addresses, and otherwise Ethereum's. */
void vt_solidity_begin(const char *dir, int is_test);
void vt_solidity_end(void);
/* Makes a contract known. The artifact has an `interface`, too. */
int vt_solidity_add_contract(struct vt_cli *cli,
                             const struct vt_address *address,
                             const struct vt_json *artifact);
int vt_solidity_is_package(const struct vt_cli_package *package);
int vt_solidity_artifact(struct vt_cli *cli,
                         const struct vt_cli_package *package,
                         struct vt_json **out);

/* ---- cmd_solidity.c ------------------------------------------------------ */

/* Runs a `contract` command if it is about Solidity, and sets *is_done. */
int vt_solidity_run(struct vt_cli *cli, int *is_done);

/* ---- cmd_evm.c ----------------------------------------------------------- */

/* Fails unless the command's chain has the EVM. */
int vt_cli_require_evm(struct vt_cli *cli);
/* Replaces an alias by the account that has its balances. *entry is the value
 * of evm.address, or NULL. */
int vt_cli_evm_owner(struct vt_cli *cli, struct vt_address *address,
                     struct vt_json **entry);
/* Writes an address with the prefix of the command's chain. */
int vt_cli_evm_format(struct vt_cli *cli, const struct vt_address *address,
                      char out[VT_BECH32_TEXT_MAX]);

#endif
