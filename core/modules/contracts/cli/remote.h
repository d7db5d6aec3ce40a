/* SPDX-License-Identifier: Apache-2.0
 *
 * remote.h - what commands need of a node's chain beyond target.h, whose rules
 * apply here too. Every `t` comes from vt_remote_open.
 */
#ifndef VT_MODULES_CONTRACTS_CLI_REMOTE_H
#define VT_MODULES_CONTRACTS_CLI_REMOTE_H

#include "modules/contracts/cli/target.h"
#include "modules/contracts/cli/values.h"

/* Does this answer of chain.status name a VM for packages? */
int vt_status_runs_packages(const struct vt_json *status);
/* Reads words with the names of keys and multisig accounts as addresses. */
struct vt_word_reader vt_remote_reader(struct vt_target *t);
/* An address, or the name of a key or a multisig account. */
int vt_remote_address(struct vt_target *t, const char *word,
                      struct vt_address *out);
/* Returns the key if an earlier step has decrypted it, or NULL. */
struct vt_cli_key *vt_remote_key(struct vt_target *t, const char *name);
/* Decrypts the key, unless an earlier step has. */
int vt_remote_unlock(struct vt_target *t, const char *name);
/* Parses the interface in an answer of contract.get; *out is NULL if there is
 * none. The caller frees it. */
int vt_remote_interface(struct vt_cli *cli, const struct vt_json *contract,
                        struct vt_interface **out);
/* Opens the parameters of a method about the contract at this address. */
void vt_remote_params(const struct vt_cli *cli,
                      const struct vt_address *contract,
                      struct vt_json_maker *m);

/* Signs and submits one of several transactions. Without `outcome`, it returns
 * as soon as the node has it. */
int vt_remote_submit(struct vt_target *t, const char *sender,
                     const struct vt_cli_send *send, struct vt_json **outcome);

/* upgrade.c. Whether an upgrade to or from this interface can start a
 * migration in steps. */
int vt_interface_uses_data(const struct vt_interface *interface);

struct vt_upgrade_check {
    const struct vt_address *address;
    const struct vt_json *contract; /* the answer of contract.get */
    const struct vt_interface *deployed;
    const struct vt_cli_package *package;
    int is_restoring; /* It restores former code, so `migrate` must not run. */
    int is_forced;    /* It leaves to the chain whatever the chain checks. */
};
/* Refuses what the ledger would. */
int vt_remote_check_upgrade(struct vt_target *t,
                            const struct vt_upgrade_check *check);
/* As in struct vt_target_ops. It reports the progress. */
int vt_remote_await_migration(struct vt_target *t,
                              const struct vt_address *contract,
                              struct vt_json **outcome);
/* The same, but a migration that has stopped is an error. */
int vt_remote_finish_migration(struct vt_target *t,
                               const struct vt_address *contract);

/* cmd_invoke.c: a deployment or an upgrade as one step of a command. */
struct vt_code_change {
    const char *name; /* stands for the contract in errors */
    const char *sender;
    const struct vt_cli_package *package;
    const struct vt_address *contract; /* NULL deploys */
    /* NULL, or the method to run if the package has it, with its arguments. */
    const char *method;
    struct vt_word_reader reader;
    const char *const *words;
    size_t word_count;
};
/* Checks what can be known before the package is uploaded. */
int vt_code_change_check(struct vt_target *t,
                         const struct vt_code_change *change);
/* Sends it for an uploaded package, unless a simulation fails, and waits. */
int vt_code_change_send(struct vt_target *t,
                        const struct vt_code_change *change,
                        struct vt_address *out);

/* upload.c. *out is how many minimum fees storing a file takes at most; 0 if
 * the chain has it. */
int vt_remote_upload_fees(struct vt_target *t, const struct vt_hash *id,
                          size_t size, uint64_t *out);
int vt_remote_has_file(struct vt_target *t, const struct vt_hash *id, int *out);
int vt_remote_upload(struct vt_target *t, const char *sender,
                     const struct vt_cli_package *package);

#endif
