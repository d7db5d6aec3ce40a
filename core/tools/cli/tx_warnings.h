/* SPDX-License-Identifier: Apache-2.0
 *
 * tx_warnings.h - warnings before a transaction that would lose or strand
 * funds. They go to stderr, also with --json or --quiet. What the node cannot
 * answer gives no warning. Arguments are borrowed. Thread: main.
 */
#ifndef VT_CLI_TX_WARNINGS_H
#define VT_CLI_TX_WARNINGS_H

#include "cli/cli.h"
#include "wire/tx.h"

enum vt_cli_recipient {
    VT_RECIPIENT_GOOD,
    VT_RECIPIENT_CONTRACT, /* It is not told of a plain payment. */
    /* The ledger refuses payments to the rest. */
    VT_RECIPIENT_DECLINES, /* a contract, for this payer and asset */
    VT_RECIPIENT_UNLISTED, /* The chain has not added its scheme. */
    VT_RECIPIENT_BURNS,
    VT_RECIPIENT_RETIRED,
    VT_RECIPIENT_KEYLESS
};

/* `from` may be NULL; a contract is then taken to accept. A NULL `asset` is the
 * token. */
enum vt_cli_recipient vt_cli_judge_payment(struct vt_cli *cli,
                                           const char *chain,
                                           const struct vt_address *from,
                                           const struct vt_address *to,
                                           const struct vt_hash *asset);
/* It knows no payer, so it never returns VT_RECIPIENT_DECLINES. */
enum vt_cli_recipient vt_cli_judge_recipient(struct vt_cli *cli,
                                             const char *chain,
                                             const struct vt_address *to);
/* Returns a static clause, or NULL for VT_RECIPIENT_GOOD. */
const char *vt_cli_recipient_text(enum vt_cli_recipient verdict);
void vt_cli_warn_of_recipient(struct vt_cli *cli, const char *chain,
                              const struct vt_address *to);

/* Takes the result of a request, and forgets the error if the node denies it or
 * does not run the chain. */
int vt_cli_unless_withheld(struct vt_cli *cli, int code);

#define VT_KEY_ADVICE_SIZE 512u
/* Continues a message that the account has another key on `to`, namely `there`,
 * than on `from`. The text is empty or begins with a full stop. Call it before
 * the command fails, because it forgets the error. */
void vt_cli_key_advice(struct vt_cli *cli, const char *from, const char *to,
                       const struct vt_address *account,
                       const struct vt_address *there,
                       char out[VT_KEY_ADVICE_SIZE]);
/* Fails with such a message about a recipient, and names --other-key. */
int vt_cli_refuse_other_key(struct vt_cli *cli, const char *from,
                            const char *to, const struct vt_address *account,
                            const struct vt_address *there);

/* A transaction holds no prefix, so only the text of an address shows that it
 * is a subchain's. Returns a static clause if it is, although `status` is that
 * of a main chain; otherwise NULL. */
const char *vt_cli_prefix_text(const struct vt_json *status, const char *typed);
/* Prints that clause for the command's chain. */
void vt_cli_warn_of_prefix(struct vt_cli *cli, const char *typed);

/* `asset` is any object of the node that has a `symbol`. */
void vt_cli_warn_of_closed_origin(const struct vt_json *asset);

/* Gives every warning for a transaction, which has its sender and payload.
 * Returns 0, or an exit code for a payment that the chain would refuse and
 * charge for. */
int vt_cli_warn_of_loss(struct vt_cli *cli, const char *chain,
                        const struct vt_tx *tx);
/* If the executed transaction has retired a contract, lists what that holds. */
void vt_cli_warn_of_remains(struct vt_cli *cli, const char *chain,
                            struct vt_view raw);

#endif
