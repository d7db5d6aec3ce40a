/* SPDX-License-Identifier: Apache-2.0
 *
 * request_id.h - the request ids of the commands that send.
 *
 * An id is random unless --request-id gives a key. A command's main transaction
 * then has the id of the key itself. Its other steps have ids that derive from
 * the key and their names, or else their contents. Every function accepts a
 * command without the option. Thread: main.
 */
#ifndef VT_CLI_REQUEST_ID_H
#define VT_CLI_REQUEST_ID_H

#include "cli/cli.h"
#include "wire/tx.h"

#define VT_CLI_MAIN_STEP ""

int vt_cli_has_request_id(const struct vt_cli *cli);
/* Whether --nonce or --valid-for asks for a nonce in place of a request id. */
int vt_cli_wants_nonce(const struct vt_cli *cli);
/* Checks --request-id against the command's other options. Returns 0 or an exit
 * code. */
int vt_cli_request_id_check(struct vt_cli *cli);
/* Derives a step's id from the id of a key. */
void vt_cli_step_id(const struct vt_hash *key, const char *step,
                    struct vt_hash *out);
/* Names the next transaction of vt_cli_tx_step. The name is borrowed until
 * then. */
void vt_cli_name_step(struct vt_cli *cli, const char *step);
/* Gives `tx` its request id. A NULL step is named after `tx`. */
void vt_cli_request_id_apply(struct vt_cli *cli, const char *step,
                             struct vt_tx *tx);
/* Gives `tx`, which has its chain id, the expiry, and a random request id if it
 * has none. `status` is the answer of the last call. Returns 0 or an exit code.
 */
int vt_cli_request_complete(struct vt_cli *cli, const char *chain,
                            const struct vt_json *status, struct vt_tx *tx);
/* Whether --key has used --request-id on this chain already. Such a repeat must
 * not be simulated, because the first transaction has changed the state. */
int vt_cli_request_id_is_used(struct vt_cli *cli, const char *chain);
/* Asks whether an attempt under --request-id has run or waits at the node.
 * Returns 0 or the exit code of a failed request. */
int vt_cli_find_attempt(struct vt_cli *cli, const char *chain, int *is_found);
/* The same, where a failed request counts as no. A command must not refuse a
 * repeat, because "nothing was sent" would invite a second payment. */
int vt_cli_request_is_repeat(struct vt_cli *cli, const char *chain);

/*
 * If this step has run already, and is of this kind or has such an action,
 * decodes that payload into the kind's struct and returns 1. Its views are
 * valid until the next call. It ignores a transaction that --key has not signed
 * for this step and chain. The step may have failed, so the caller still sends
 * it, and the ledger answers with the first outcome.
 *
 * A repeat copies from it whatever it would take from the clock, a price or
 * chance. The ledger then compares the rest, which is what the user typed.
 */
int vt_cli_request_first(struct vt_cli *cli, const char *step, uint16_t kind,
                         void *record);
/* Makes the command say that its result is that of an earlier transaction, if
 * this answer of tx.submit says so. */
void vt_cli_note_repeat(struct vt_cli *cli, const struct vt_json *answer);

/* Runs the parsed command. If another attempt got in first after
 * vt_cli_request_first had found none, waits for it and runs the command again.
 * Returns the exit code. */
int vt_cli_run(struct vt_cli *cli);

#endif
