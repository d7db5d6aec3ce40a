/* SPDX-License-Identifier: Apache-2.0
 *
 * tx.h - making, signing and sending one transaction: what transfers, asset
 * registrations and issues have in common.
 */
#ifndef VT_CLI_TX_H
#define VT_CLI_TX_H

#include "cli/keys.h"
#include "cli/node.h"
#include "cli/request_id.h"
#include "modules/bank/label.h"
#include "wire/tx.h"

/* What the node says about an asset: asset.get. */
struct vt_cli_asset {
    struct vt_hash id;
    uint32_t decimals;
    char symbol[VT_LABEL_SIZE];
    char label[VT_LABEL_SIZE];   /* for people */
    struct vt_hash origin_chain; /* zero unless it is foreign */
};

/* Adds `symbol`, and `label` and `origin_chain` as the node does. */
void vt_cli_put_symbol(struct vt_json_maker *m,
                       const struct vt_cli_asset *asset);

/* By a reserved symbol, a label, 64 hex digits, or ISSUER/SYMBOL.
 * Returns 0 or an exit code. */
int vt_cli_asset_get(struct vt_cli *cli, const char *name,
                     struct vt_cli_asset *out);
/* The asset parameter for the node: ISSUER/SYMBOL becomes the id. Returns 0 or
 * an exit code. */
int vt_cli_put_asset(struct vt_cli *cli, const char *name,
                     struct vt_json_maker *m);
/* Whole units as typed to smallest units; zero is refused. */
int vt_cli_amount(struct vt_cli *cli, const char *text,
                  const struct vt_cli_asset *asset, struct vt_amount *out);
/* The same for the asset of this name, or the chain's token if name is NULL.
 * Its id goes to *id unless id is NULL. */
int vt_cli_asset_amount(struct vt_cli *cli, const char *name, const char *text,
                        struct vt_hash *id, struct vt_amount *out);
int vt_cli_address(struct vt_cli *cli, const char *text,
                   struct vt_address *out);
/* Adds a list of at most `max` addresses to `list` and sorts it. `what` names
 * them in errors. Returns 0 or an exit code. */
int vt_cli_addresses(struct vt_cli *cli, const char *text, const char *what,
                     uint32_t max, struct vt_address *list, uint32_t *count);
/* The account for which a key or a multisig list signs (acting.h).
 * Returns 0 if there is none of this name. */
int vt_cli_signer_address(struct vt_cli *cli, const char *name,
                          struct vt_address *out);
/* An address, or the name of a key. Returns 0 or an exit code. */
int vt_cli_key_or_address(struct vt_cli *cli, const char *text,
                          struct vt_address *out);
/* An option with a height of the command's chain; "+100" counts from the newest
 * final block. */
int vt_cli_height(struct vt_cli *cli, const char *option, uint64_t *out);

/* Rules that have only what fees and rent depend on, but not the price of gas,
 * from an answer of chain.status. They own no memory. */
struct vt_rules;
void vt_cli_fee_rules(const struct vt_json *status, struct vt_rules *out);
/* What a fee must cover beyond the minimum and the gas, by such an answer. */
struct vt_amount vt_cli_charge(const struct vt_json *status,
                               const struct vt_tx *tx);

/* Fails if such an answer shows rule version 1 or 2, unless the command is
 * `chain upgrade`. Returns 0 or an exit code. */
int vt_cli_check_rules(struct vt_cli *cli, const char *chain,
                       const struct vt_json *status);

/*
 * Fill the envelope (chain id, request id or nonce, fee, by the options),
 * sign with --key, submit and print the outcome; with --dry-run print the
 * bytes instead. When --key is an account of several keys, write the unsigned
 * transaction to --unsigned instead. Returns the exit code.
 */
int vt_cli_tx_send(struct vt_cli *cli, uint16_t kind, struct vt_view payload);

/* The same for a payload that its encoder has just written, with the encoder's
 * result. Frees the payload. */
int vt_cli_tx_send_encoded(struct vt_cli *cli, uint16_t kind, vt_status encoded,
                           struct vt_buf *payload);

/* What is certain about a transaction after its command has failed. */
enum vt_cli_fate {
    VT_FATE_UNSENT,  /* This command has given it to no node. */
    VT_FATE_REFUSED, /* It has had no effect, and never will. */
    VT_FATE_OPEN     /* It has run, or may yet. */
};

struct vt_action;
/* A transaction that needs more than the command's options say. */
struct vt_cli_send {
    const char *chain;
    uint16_t kind;
    struct vt_view payload;
    uint64_t gas; /* that a contract may use, and the fee pays for */
    int is_free;  /* it needs no fee */
    int is_step;  /* one of several: its outcome is not printed */
    /* It continues an earlier transaction, to which --request-id applied. */
    int is_follow_up;
    /* NULL, or --key decrypted already. vt_cli_tx_send_as empties it. */
    struct vt_cli_key *key;
    /* NULL, or receives a successful outcome, which the caller frees. */
    struct vt_json **outcome;
    /* NULL, or is updated from VT_FATE_UNSENT as the transaction proceeds. */
    enum vt_cli_fate *fate;
    /* NULL, or an action to run first, for a command with ACTION_OPTIONS. */
    const struct vt_action *before;
    /* NULL, or the asset of which the result is an amount. The outcome then has
     * it in whole units under `result_name`, which is "spent" or "traded". */
    const struct vt_cli_asset *result_asset;
    const char *result_name;
    /* NULL, or adds members to such an outcome, given the transaction's `run`.
     */
    void (*put_more)(const void *context, const struct vt_json *run,
                     struct vt_json_maker *m);
    const void *context;
    /* NULL, or returns a new `run` to show in place of the node's. */
    struct vt_json *(*explain_run)(struct vt_cli *cli,
                                   const struct vt_json *run);
};
/* Works and returns as vt_cli_tx_send. */
int vt_cli_tx_send_as(struct vt_cli *cli, const struct vt_cli_send *send);
/* Signs with send->key and submits with the minimum fee. With `answer` it waits
 * until the transaction is final, and gives the result of tx.submit, which the
 * caller frees. A command's steps run in their order. Returns 0 or an exit
 * code. */
int vt_cli_tx_step(struct vt_cli *cli, const struct vt_cli_send *send,
                   struct vt_json **answer);

/* Works like vt_cli_tx_send. Unless --at names a height, it votes for a
 * proposal that differs only in its height. With `has_instead`, it replaces an
 * approved switch only with --instead. */
int vt_cli_switch_send(struct vt_cli *cli, struct vt_view payload,
                       int has_instead);
/* Completes `tx` with the signature and own address of --key and appends it to
 * *out, without asking a node. For a multisig account it writes --unsigned
 * instead. Returns 0 or an exit code. */
int vt_cli_tx_sign(struct vt_cli *cli, struct vt_tx *tx, struct vt_buf *out);

/* The steps of signing, for commands that fill the envelope themselves. */
void vt_cli_tx_set_sender(const struct vt_cli_key *key, struct vt_tx *tx);
/* The gas limit that a simulation suggests. With --valid-for it is salted, as
 * wire/salt.h describes. */
uint64_t vt_cli_gas_estimate(struct vt_cli *cli, const struct vt_json *outcome);
/* The price of one unit of gas, borrowed from the answer of chain.status. */
const char *vt_cli_gas_price(const struct vt_json *status);
/* `bytes` holds an unsigned transaction. Returns 0 or an exit code. */
int vt_cli_tx_append_signature(struct vt_cli *cli, const struct vt_cli_key *key,
                               struct vt_buf *bytes);

/* Reads a final transaction of the command's chain into `raw`, from which *out
 * borrows. It checks the id, but not the signature. Returns 0 or an exit code.
 */
int vt_cli_tx_fetch(struct vt_cli *cli, const struct vt_hash *id,
                    struct vt_buf *raw, struct vt_tx *out);

/* Fails the command with an outcome whose receipt is not `done`, and takes the
 * outcome. Returns the exit code. */
int vt_cli_tx_failed(struct vt_cli *cli, struct vt_json *result);

/* Prints the members of an object made by vt_describe_tx, one on each line. */
void vt_cli_tx_members(const struct vt_json *tx, FILE *to);
/* Says on stderr what a transaction does, for who is about to sign it. */
void vt_cli_tx_tell(const struct vt_cli *cli, const struct vt_tx *tx);
/* Print finished bytes, in hexadecimal or with --json their id, too. Returns
 * the exit code. */
int vt_cli_tx_print(struct vt_cli *cli, struct vt_view raw);
/* Submit finished bytes: the node has them, no more is waited for or printed.
 * Returns 0 or an exit code. */
int vt_cli_tx_hand_in(struct vt_cli *cli, const struct vt_cli_send *send,
                      struct vt_view raw);
/* Waits until the bytes are final; was_received says that a node has taken them
 * already. *answer is as above. */
int vt_cli_tx_await(struct vt_cli *cli, const struct vt_cli_send *send,
                    struct vt_view raw, int was_received,
                    struct vt_json **answer);
/* Submits finished bytes and prints the outcome. It fails with `duplicate` if
 * the node had them before, unless `is_own` says that this command gave them
 * their request id. Returns the exit code. */
int vt_cli_tx_submit(struct vt_cli *cli, const struct vt_cli_send *send,
                     struct vt_view raw, int is_own);

/* Sends an encoded payload, frees it, and with `must_wait` fails unless it has
 * had its effect. */
int vt_cli_step(struct vt_cli *cli, struct vt_cli_key *key, uint16_t kind,
                struct vt_buf *payload, int must_wait);

#endif
