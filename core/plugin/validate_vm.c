/* SPDX-License-Identifier: Apache-2.0
 *
 * validate_vm.c - the validating wrapper of vt.engine/1. It checks that a VM
 * never gains gas, changes nothing else in its frame, stops when the call has
 * ended, and keeps no borrowed pointer.
 */
#include <vt/evm.h>

#include "base/alloc.h"
#include "plugin/validate.h"

#include <inttypes.h>
#include <pthread.h>
#include <string.h>

/* The instance that the host holds. */
struct vt_vm {
    struct vt_vm *inner;
    const struct vt_wrapped *w;
};

/* One running call. The VM gets a copy of the host's frame. */
struct call {
    struct vt_vm_frame frame; /* first, so that the VM's pointer is ours */
    struct vt_vm_frame *real;
    const struct vt_vm_host *host;
    const struct vt_wrapped *w;
    pthread_t thread;
    int has_ended;
};

static const struct vt_vm_table *inner(const struct vt_wrapped *w)
{
    return w->inner;
}

static vt_status v_create(const struct vt_host *host, const struct vt_cfg *cfg,
                          struct vt_vm **out, struct vt_err *err)
{
    struct vt_vm *vm = vt_alloc(sizeof *vm);
    vt_status status = VT_E_NOMEM;

    if (vm != NULL) {
        vm->w = vt_wrapped_of(vt_host_module(host)->vm);
        status = inner(vm->w)->create(host, cfg, &vm->inner, err);
        status = vt_made_check(vm->w->stem, "create", status, vm->inner);
    }
    if (status != VT_OK) {
        vt_free(vm);
        vm = NULL;
    }
    *out = vm;
    return status;
}

static void v_destroy(struct vt_vm *vm)
{
    if (vm != NULL) {
        inner(vm->w)->destroy(vm->inner);
        vt_free(vm);
    }
}

static void check_loaded(const char *stem, const struct vt_vm_program *program,
                         const struct vt_vm_loaded *loaded,
                         const struct vt_err *err)
{
    const int is_done = loaded->outcome == VT_OUT_DONE;

    if (!is_done && loaded->outcome != VT_OUT_NO_GAS &&
        loaded->outcome != VT_OUT_TRAP) {
        vt_violation(stem, 0, "R25: load: outcome %u", loaded->outcome);
    }
    if (is_done != (loaded->code != NULL)) {
        vt_violation(stem, 0, "R29: load: outcome %u, but code is %s",
                     loaded->outcome, is_done ? "NULL" : "not NULL");
    }
    if (loaded->gas_used < 0 || (is_done && loaded->gas_used > program->gas)) {
        vt_violation(stem, 0,
                     "R44: load: used %" PRId64 " of %" PRId64 " units of gas",
                     loaded->gas_used, program->gas);
    }
    if (loaded->outcome == VT_OUT_TRAP && err != NULL && err->text[0] == '\0') {
        vt_violation(stem, 0, "R24: load: refused the code, and err is empty");
    }
}

static vt_status v_load(struct vt_vm *vm, const struct vt_vm_program *program,
                        struct vt_vm_loaded *loaded, struct vt_err *err)
{
    const int room = vt_loans_open(vm->w->loans);
    struct vt_vm_program lent = *program;
    vt_status status;

    vt_loans_lend(vm->w->loans, room, &lent.code);
    status = inner(vm->w)->load(vm->inner, &lent, loaded, err);
    vt_loans_close(vm->w->loans, room);
    vt_status_check(vm->w->stem, "load", status);
    if (status == VT_OK) {
        check_loaded(vm->w->stem, program, loaded, err);
    }
    return status;
}

static void v_release(struct vt_vm *vm, struct vt_code *code)
{
    inner(vm->w)->release(vm->inner, code);
}

static vt_status v_gas_table(struct vt_vm *vm, uint64_t revision,
                             struct vt_sink *out)
{
    const vt_status status = inner(vm->w)->gas_table(vm->inner, revision, out);

    vt_status_check(vm->w->stem, "gas_table", status);
    return status;
}

/* Hands the VM's gas to the host. An ended call's gas is the host's affair. */
static void settle_gas(struct call *c, const char *when)
{
    if (c->has_ended) {
        return;
    }
    if (c->frame.gas < 0 || c->frame.gas > c->real->gas) {
        vt_violation(c->w->stem, 0,
                     "R44: execute: gas went from %" PRId64 " to %" PRId64
                     " before %s",
                     c->real->gas, c->frame.gas, when);
    }
    c->real->gas = c->frame.gas;
}

static struct call *enter(struct vt_vm_frame *frame, const char *function)
{
    struct call *c = (struct call *)(void *)frame;

    if (c->has_ended) {
        vt_violation(c->w->stem, 0,
                     "R44: execute: used %s after the call had ended",
                     function);
    }
    if (!pthread_equal(c->thread, pthread_self())) {
        vt_violation(c->w->stem, 0, "R30: execute: %s from another thread",
                     function);
    }
    settle_gas(c, function);
    return c;
}

static vt_status leave(struct call *c, vt_status status)
{
    c->frame.gas = c->real->gas;
    c->has_ended |= status != VT_OK;
    return status;
}

/* Defines the wrapper of one host function. */
#define FORWARD(name, arguments, ...)                                          \
    static vt_status h_##name(struct vt_vm_frame *frame, __VA_ARGS__)          \
    {                                                                          \
        struct call *c = enter(frame, #name);                                  \
                                                                               \
        return leave(c, c->host->name arguments);                              \
    }

FORWARD(finish, (c->real, outcome, output), uint32_t outcome,
        struct vt_view output)
FORWARD(request, (c->real, operation, request, verdict, answer),
        uint32_t operation, struct vt_view request, uint32_t *verdict,
        struct vt_view *answer)
FORWARD(get, (c->real, key, value), struct vt_view key, struct vt_view *value)
FORWARD(put, (c->real, key, value), struct vt_view key, struct vt_view value)
FORWARD(next, (c->real, prefix, after, key, value), struct vt_view prefix,
        struct vt_view after, struct vt_view *key, struct vt_view *value)
FORWARD(balance, (c->real, account, asset, out), const uint8_t account[32],
        const uint8_t asset[32], uint8_t out[32])
FORWARD(code, (c->real, account, out), const uint8_t account[32],
        uint8_t out[32])
FORWARD(call, (c->real, message, outcome, output),
        const struct vt_vm_message *message, uint32_t *outcome,
        struct vt_view *output)
FORWARD(event, (c->real, topics, data), struct vt_tab topics,
        struct vt_view data)
FORWARD(schedule, (c->real, time_ms, input, gas, id), int64_t time_ms,
        struct vt_view input, int64_t gas, uint64_t *id)
FORWARD(cancel, (c->real, id), uint64_t id)
FORWARD(hash, (c->real, algorithm, data, out), uint32_t algorithm,
        struct vt_view data, uint8_t out[32])
FORWARD(verify, (c->real, scheme, key, message, signature, signer),
        struct vt_view scheme, struct vt_view key, struct vt_view message,
        struct vt_view signature, uint8_t signer[32])
FORWARD(roles, (c->real, account, roles), const uint8_t account[32],
        struct vt_view *roles)

static const struct vt_vm_host checked_host = {
    .size = VT_UPTO(struct vt_vm_host, roles),
    .finish = h_finish,
    .request = h_request,
    .get = h_get,
    .put = h_put,
    .next = h_next,
    .balance = h_balance,
    .code = h_code,
    .call = h_call,
    .event = h_event,
    .schedule = h_schedule,
    .cancel = h_cancel,
    .hash = h_hash,
    .verify = h_verify,
    .roles = h_roles};

static vt_status v_execute(struct vt_vm *vm, struct vt_code *code,
                           const struct vt_vm_host *host,
                           struct vt_vm_frame *frame)
{
    const char *stem = vm->w->stem;
    const int room = vt_loans_open(vm->w->loans);
    struct call c = {.frame = *frame,
                     .real = frame,
                     .host = host,
                     .w = vm->w,
                     .thread = pthread_self()};
    struct vt_vm_frame before;
    vt_status status;

    vt_domain_check(stem, "execute", "pool");
    vt_loans_lend(vm->w->loans, room, &c.frame.input);
    before = c.frame;
    status = inner(vm->w)->execute(vm->inner, code, &checked_host, &c.frame);
    vt_loans_close(vm->w->loans, room);
    vt_status_check(stem, "execute", status);
    if (status == VT_E_STATE && c.has_ended) {
        vt_violation(stem, 0,
                     "R25: execute: returned the host's VT_E_STATE, which "
                     "would halt the chain; return VT_OK");
    }
    settle_gas(&c, "it returned");
    before.gas = c.frame.gas;
    /* The frame has no padding. */
    if (memcmp(&before, &c.frame, VT_UPTO(struct vt_vm_frame, input)) != 0) {
        vt_violation(stem, 0,
                     "R44: execute: wrote to more of the frame than gas");
    }
    return status;
}

static vt_status v_transact(struct vt_vm *vm, struct vt_evm_host *host,
                            const struct vt_evm_transaction *transaction,
                            struct vt_evm_result *result,
                            struct vt_sink *output, struct vt_err *err)
{
    const int room = vt_loans_open(vm->w->loans);
    struct vt_evm_transaction lent = *transaction;
    vt_status status;

    if ((transaction->flags & VT_EVM_CHECK) == 0) {
        vt_domain_check(vm->w->stem, "transact", "pool");
    }
    vt_loans_lend(vm->w->loans, room, &lent.input);
    vt_loans_lend(vm->w->loans, room, &lent.access_list);
    vt_loans_lend(vm->w->loans, room, &lent.authorizations);
    status =
        inner(vm->w)->transact(vm->inner, host, &lent, result, output, err);
    vt_loans_close(vm->w->loans, room);
    vt_status_check(vm->w->stem, "transact", status);
    return status;
}

const struct vt_vm_table *vt_validate_vm(const struct vt_vm_table *table,
                                         const char *stem)
{
    struct vt_vm_table *t = vt_wrap(table, sizeof *table, stem);

    if (t == NULL) {
        return table;
    }
    t->create = v_create;
    t->destroy = v_destroy;
    t->gas_table = v_gas_table;
    /* The ledger tells the two kinds of VM apart by the functions they have. */
    if (table->transact != NULL) {
        t->transact = v_transact;
    } else {
        t->load = v_load;
        t->release = v_release;
        t->execute = v_execute;
    }
    return t;
}
