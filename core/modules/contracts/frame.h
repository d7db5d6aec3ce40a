/* SPDX-License-Identifier: Apache-2.0
 *
 * frame.h - one running call on a stable VM. For this module and translators.
 *
 * A function that returns int returns 0 if the call has ended, and one that
 * returns a status then returns VT_E_STATE. A fault of the node ends the call
 * too, and is recorded in the store. Thread: that of the call tree.
 */
#ifndef VT_MODULES_CONTRACTS_FRAME_H
#define VT_MODULES_CONTRACTS_FRAME_H

#include "ledger/index.h"
#include "modules/contracts/prices.h"
#include "modules/contracts/run.h"
#include "modules/contracts/value.h"

struct vt_frame {
    struct vt_vm_frame shown; /* first, because the VM passes its address */
    struct vt_xctx *context;
    struct vt_exec *x;
    const struct vt_run_message *message;
    const struct vt_contract *contract;
    const struct vt_machine *machine;
    const struct vt_interface *interface; /* NULL if it reads raw bytes */
    const struct vt_declaration *method;
    uint64_t load_gas; /* of its package and runtime, whether paid or not */
    /* A guard's refusal that applies unless the call pays its caller. */
    const struct vt_refusal *deferred;
    int has_ended;
    uint32_t outcome;
    struct vt_buf input, output, answer, scratch, tokens, stored_tokens;
    uint8_t found_key[VT_STORAGE_KEY_MAX];
};

/* Lets a caller without JSON use an interface. `read` replaces the input, and
 * `write` sees the output of a call that has succeeded. */
struct vt_translator {
    int (*read)(struct vt_frame *f, struct vt_view *input);
    void (*write)(const struct vt_frame *f);
};

/* frame.c */
/* Runs the package of context->self and fills in the result of the message. */
void vt_frame_run(struct vt_xctx *context, const struct vt_contract *contract,
                  const struct vt_deployment *deployment,
                  struct vt_run_message *message, struct vt_sink *output);
int vt_frame_charge(struct vt_frame *f, uint64_t gas);
/* Charges for JSON and parses it. Returns NULL if the call has ended, or with
 * the reason in `err`. */
const struct vt_token *vt_frame_parse(struct vt_frame *f, struct vt_view text,
                                      struct vt_buf *tokens,
                                      struct vt_err *err);
/* These end the call, unless it has ended already. */
void vt_frame_end(struct vt_frame *f, uint32_t outcome, struct vt_view output);
void vt_frame_fail(struct vt_frame *f, uint32_t outcome, const char *error,
                   struct vt_view message);
/* A NULL token stands for no result. Returns 0 with the reason in c->err if the
 * result has the wrong type, and then the call goes on. */
int vt_frame_return(struct vt_frame *f, struct vt_checker *c,
                    const struct vt_token *result);
/* Writes ["error","message",""]. */
void vt_put_failure(struct vt_buf *out, const char *error,
                    struct vt_view message);

/* loading.c: returns the contract's code, to be given back, or NULL. */
const struct vt_ready *vt_frame_load(struct vt_frame *f,
                                     const struct vt_hash *runtime);

/* host.c */
extern const struct vt_vm_host vt_frame_host;
int vt_frame_put(struct vt_frame *f, struct vt_view key, struct vt_view value);
/* Takes one step of a scan of the contract's storage. The key lies in the scan,
 * and is empty at the end. */
int vt_frame_step(struct vt_frame *f, struct vt_scan *scan, int is_reverse,
                  struct vt_view *key, struct vt_view *value);
int vt_frame_emit(struct vt_frame *f, struct vt_tab topics,
                  struct vt_view data);
/* *code is that of vt_run_pay. */
int vt_frame_transfer(struct vt_frame *f, const struct vt_address *to,
                      const struct vt_hash *asset, struct vt_amount amount,
                      uint32_t *code);
/* Sends a message from this contract. Its output replaces f->answer. */
int vt_frame_call(struct vt_frame *f, struct vt_run_message *message);

/* migration_row.c. The first indexes the message's row and ends the call, or
 * returns the input of its converter. The second stores the converter's result.
 */
int vt_frame_begin_row(struct vt_frame *f, struct vt_view *input);
void vt_frame_end_row(struct vt_frame *f);
/* Whether a migration has yet to convert this storage or build this index. */
int vt_frame_waits_for(const struct vt_frame *f,
                       const struct vt_declaration *d);

/* request.c */
vt_status vt_frame_request(struct vt_vm_frame *frame, uint32_t operation,
                           struct vt_view request, uint32_t *verdict,
                           struct vt_view *answer);

/* trace.c: these do nothing unless the execution is traced. */
struct vt_trace_step {
    const char *name;
    int64_t gas;
    struct vt_view request, answer, old; /* JSON; empty if there is none */
    int has_failed;
};
void vt_trace_call(const struct vt_frame *f);
void vt_trace_load(const struct vt_frame *f, const struct vt_hash *id,
                   int64_t gas_used, int is_warm);
void vt_trace_request(const struct vt_frame *f, const struct vt_trace_step *s);
void vt_trace_end(const struct vt_frame *f);

#endif
