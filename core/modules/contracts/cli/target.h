/* SPDX-License-Identifier: Apache-2.0
 *
 * target.h - the chain that contract commands and tests act on: a ledger inside
 * this process (local.c), or a node's chain (remote.c).
 *
 * Functions that return int return 0, or an exit code with the command's error
 * set. A failed transaction is not an error: its outcome says so. An outcome is
 * JSON that the caller frees:
 *
 *   {code, text, run?, logs?}   the receipt's code; `run` as in the API
 *
 * Accounts are named, as keys are. Thread: main.
 */
#ifndef VT_MODULES_CONTRACTS_CLI_TARGET_H
#define VT_MODULES_CONTRACTS_CLI_TARGET_H

#include "cli/plugins.h"
#include "cli/tx.h"
#include "modules/contracts/cli/package.h"

enum vt_invocation_mode {
    VT_MODE_SEND,    /* a transaction */
    VT_MODE_QUERY,   /* a call that may only read */
    VT_MODE_SIMULATE /* a transaction whose effects are discarded */
};

struct vt_invocation {
    enum vt_invocation_mode mode;
    struct vt_address caller;
    const char *sender; /* the caller's name, for VT_MODE_SEND */
    struct vt_tx_invoke payload;
    uint64_t gas; /* 0: as much as it needs */
    uint16_t
        kind; /* 0, or on the test chain another, with the input as payload */
};

struct vt_target {
    /* Aligned like the structs that start with this one and are cast from it.
     */
    _Alignas(uint64_t) const struct vt_target_ops *ops;
    struct vt_cli *cli;
    /* Those of a node's chain have the version, and suffice to check values. */
    const struct vt_rules *rules;
};

struct vt_target_ops {
    void (*close)(struct vt_target *t);
    /* Returns 0 if no account has this name, and sets no error. */
    int (*find_account)(struct vt_target *t, const char *name,
                        struct vt_address *out);
    /* A NULL name stands for the token. */
    int (*find_asset)(struct vt_target *t, const char *name,
                      struct vt_cli_asset *out);
    /* Stores the package and its runtime, unless the chain has them. */
    int (*upload)(struct vt_target *t, const char *sender,
                  const struct vt_cli_package *package);
    int (*invoke)(struct vt_target *t, const struct vt_invocation *call,
                  struct vt_json **outcome);
    /* Sends a transaction that uses no gas. */
    int (*send)(struct vt_target *t, const char *sender, uint16_t kind,
                struct vt_view payload, struct vt_json **outcome);
    /* `key` is a JSON array of all parts. Appends the value as JSON. */
    int (*read)(struct vt_target *t, const struct vt_address *contract,
                const struct vt_declaration *storage, struct vt_view key,
                struct vt_buf *out);
    int (*balance)(struct vt_target *t, const struct vt_address *owner,
                   const struct vt_cli_asset *asset, struct vt_amount *out);
    /* The outcome is that of the first timer that failed, if any did. */
    int (*wait)(struct vt_target *t, uint64_t ms, struct vt_json **outcome);
    /* Roles are separated by commas. NULL on a node's chain. */
    int (*grant)(struct vt_target *t, const struct vt_address *account,
                 struct vt_view roles, struct vt_json **outcome);
    /* Returns to the genesis state. NULL on a node's chain. */
    int (*reset)(struct vt_target *t);
    /* Waits until the contract's migration has ended or stopped. The outcome is
     * NULL unless it has stopped. */
    int (*await_migration)(struct vt_target *t,
                           const struct vt_address *contract,
                           struct vt_json **outcome);
    /* NULL, or takes the place of vt_cli_send_as for a command's call. */
    int (*submit)(struct vt_target *t, const struct vt_invocation *call,
                  struct vt_cli_send tx);
};

/* A module with a VM of its own sets this while its command runs. */
extern struct vt_target_adapter {
    const struct vt_target_ops *(*wrap)(const struct vt_target_ops *inner);
    const char *engines; /* continues that row of the test chain's INI */
} vt_target_adapter;

/* Call vt_target_close on *out in any case. */
int vt_local_open(struct vt_cli *cli, struct vt_target **out);
int vt_remote_open(struct vt_cli *cli, struct vt_target **out);

static inline void vt_target_close(struct vt_target *t)
{
    if (t != NULL) {
        t->ops->close(t);
    }
}

/* How to run a method without any effect. `method` may be NULL. */
static inline enum vt_invocation_mode vt_ask_mode(
    const struct vt_declaration *method, struct vt_amount amount)
{
    return vt_amount_is_zero(amount) &&
                   (method == NULL || (method->flags & VT_METHOD_VIEW) != 0)
               ? VT_MODE_QUERY
               : VT_MODE_SIMULATE;
}

static inline int vt_outcome_is_done(const struct vt_json *outcome)
{
    return strcmp(vt_json_text_or(outcome, "code", ""), "done") == 0;
}

/* Opens an outcome with its code and text, for more members. */
static inline void vt_outcome_begin(struct vt_json_maker *m, uint32_t code)
{
    vt_json_begin(m);
    vt_json_put_text(m, "code", vt_tx_code_name(code));
    vt_json_put_text(m, "text", vt_tx_code_text(code));
}

/* The receipt code of a query's outcome, which has no receipt. */
static inline uint32_t vt_query_code(uint64_t outcome)
{
    return outcome == VT_OUT_DONE       ? VT_TX_DONE
           : outcome == VT_OUT_REVERTED ? VT_TX_RUN_REVERTED
           : outcome == VT_OUT_NO_GAS   ? VT_TX_RUN_NO_GAS
                                        : VT_TX_RUN_FAILED;
}

#endif
