/* SPDX-License-Identifier: Apache-2.0
 *
 * remote.h - what commands need of a node's chain beyond target.h, whose rules
 * apply here too. Every `t` comes from vt_remote_open.
 */
#ifndef VT_CLI_CONTRACT_REMOTE_H
#define VT_CLI_CONTRACT_REMOTE_H

#include "cli/contract/target.h"
#include "cli/contract/values.h"

/* Reads words with the names of keys and multisig accounts as addresses. */
struct vt_word_reader vt_remote_reader(struct vt_target *t);
/* An address, or the name of a key or a multisig account. */
int vt_remote_address(struct vt_target *t, const char *word,
                      struct vt_address *out);
/* Returns the key if an earlier step has decrypted it, or NULL. */
struct vt_cli_key *vt_remote_key(struct vt_target *t, const char *name);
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

/* upload.c */
int vt_remote_has_file(struct vt_target *t, const struct vt_hash *id, int *out);
int vt_remote_upload(struct vt_target *t, const char *sender,
                     const struct vt_cli_package *package);

#endif
