/* SPDX-License-Identifier: Apache-2.0
 *
 * commands.h - the functions of the contract commands, whose rows are in
 * rows.c.
 *
 * Each function returns the exit code. `contract` is the borrowed answer of
 * contract.get. Thread: main.
 */
#ifndef VT_MODULES_CONTRACTS_CLI_COMMANDS_H
#define VT_MODULES_CONTRACTS_CLI_COMMANDS_H

#include "cli/cli.h"

/* cmd_source.c */
int vt_cmd_contract_new(struct vt_cli *cli);
int vt_cmd_contract_build(struct vt_cli *cli);
int vt_cmd_contract_verify(struct vt_cli *cli);

/* bindings/cmd_bindings.c */
int vt_cmd_contract_bindings(struct vt_cli *cli);

/* cmd_proof.c */
int vt_cmd_package_prove(struct vt_cli *cli, const struct vt_json *contract);
int vt_cmd_contract_verify_proof(struct vt_cli *cli);
/* Appends the encoded key that the arguments from the second on name. */
int vt_cli_whole_key(struct vt_cli *cli, const struct vt_json *contract,
                     struct vt_buf *out);

/* cmd_history.c */
int vt_cmd_package_history(struct vt_cli *cli, const struct vt_json *contract);

/* cmd_test.c */
int vt_cmd_contract_test(struct vt_cli *cli);

/* cmd_invoke.c */
int vt_cmd_package_upload(struct vt_cli *cli);
int vt_cmd_package_deploy(struct vt_cli *cli);
int vt_cmd_package_upgrade(struct vt_cli *cli);
int vt_cmd_package_call(struct vt_cli *cli, const struct vt_json *contract);
int vt_cmd_package_ask(struct vt_cli *cli, const struct vt_json *contract);

/* address.c: a folder stands for the contract that was last deployed from it to
 * the command's chain. Remembering is a convenience, and cannot fail. */
void vt_cli_remember_contract(struct vt_cli *cli, const char *dir,
                              const char *address);
/* Announces it if the first argument is a folder that is deployed already. */
int vt_cli_check_redeployment(struct vt_cli *cli);
/* If the first argument is a folder, replaces it by that address. */
int vt_cli_recall_contract(struct vt_cli *cli);

/* cmd_show.c. A NULL interface prints nothing. */
struct vt_interface;
void vt_cli_print_interface(const struct vt_interface *interface);
/* Reads the second argument as the name of a storage, and the rest as the first
 * parts of its key. The caller frees *key, a JSON array. */
struct vt_target;
int vt_cli_storage_key(struct vt_target *chain,
                       const struct vt_interface *interface,
                       struct vt_json **key);
/* Prints the `items` of an answer of contract.storage. */
void vt_cli_print_storage(const struct vt_json *page);
/* Shows a borrowed page, and tells how to get the next. */
int vt_cli_show_with_cursor(struct vt_cli *cli, const struct vt_json *page,
                            void (*print)(const struct vt_json *page));
int vt_cli_no_named_storage(struct vt_cli *cli);
int vt_cmd_package_show(struct vt_cli *cli, const struct vt_json *contract);
int vt_cmd_package_storage(struct vt_cli *cli, const struct vt_json *contract);
int vt_cmd_contract_timers(struct vt_cli *cli);

/* cmd_contract.c: for both packages and the plain code of draft VMs. */
int vt_cmd_contract_call(struct vt_cli *cli);
int vt_cmd_contract_ask(struct vt_cli *cli);
int vt_cmd_contract_show(struct vt_cli *cli);
int vt_cmd_contract_prove(struct vt_cli *cli);
int vt_cmd_contract_history(struct vt_cli *cli);
/* Appends the arguments from number `first` on as raw bytes. */
int vt_cli_raw_input(struct vt_cli *cli, size_t first, struct vt_buf *out);

#endif
