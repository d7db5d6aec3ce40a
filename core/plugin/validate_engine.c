/* SPDX-License-Identifier: Apache-2.0
 *
 * validate_engine.c - around every call of a virtual machine, and around what
 * it asks while it runs: it keeps within its gas, ends where the host refuses,
 * and keeps nothing of what it was lent.
 */
#include "base/alloc.h"
#include "plugin/validate.h"

#include <pthread.h>

/* The machine the host holds. */
struct vt_vm {
    struct vt_vm *inner;
    const struct vt_wrapped *w;
};

/* One execute: what the plugin gets as x. */
struct vt_xctx {
    struct vt_xctx *real;
    const struct vt_vm_state *state;
    const struct vt_wrapped *w;
    int room;
    vt_status refused; /* the host's first answer that was not VT_OK */
    pthread_t thread;
};

static const struct vt_vm_engine *own(const struct vt_wrapped *w)
{
    return w->inner;
}

static vt_status v_create(const struct vt_host *host, const struct vt_cfg *cfg,
                          struct vt_vm **out, struct vt_err *err)
{
    const struct vt_wrapped *w = vt_wrapped_of(vt_host_module(host)->engine);
    struct vt_vm *vm = vt_alloc(sizeof *vm);
    vt_status status;

    *out = NULL;
    if (vm == NULL) {
        return VT_E_NOMEM;
    }
    vm->w = w;
    status = own(w)->create(host, cfg, &vm->inner, err);
    status = vt_made_check(w->stem, "create", status, vm->inner);
    if (status != VT_OK) {
        vt_free(vm);
        return status;
    }
    *out = vm;
    return VT_OK;
}

static void v_destroy(struct vt_vm *vm)
{
    if (vm != NULL) {
        own(vm->w)->destroy(vm->inner);
        vt_free(vm);
    }
}

static vt_status v_validate(struct vt_vm *vm, uint64_t revision,
                            struct vt_view code, uint32_t *verdict,
                            struct vt_err *err)
{
    const int room = vt_loans_open(vm->w->loans);
    vt_status status;

    vt_loans_lend(vm->w->loans, room, &code);
    status = own(vm->w)->validate(vm->inner, revision, code, verdict, err);
    vt_loans_close(vm->w->loans, room);
    vt_verdict_check(vm->w->stem, "validate", status, *verdict);
    if (status == VT_OK && *verdict == VT_BAD && err != NULL &&
        err->text[0] == '\0') {
        vt_violation(vm->w->stem, 0, "R24: validate: VT_BAD, and err is empty");
    }
    return status;
}

static vt_status v_prepare(struct vt_vm *vm, uint64_t revision,
                           struct vt_view code, struct vt_code **out,
                           struct vt_err *err)
{
    const int room = vt_loans_open(vm->w->loans);
    vt_status status;

    *out = NULL;
    vt_loans_lend(vm->w->loans, room, &code);
    status = own(vm->w)->prepare(vm->inner, revision, code, out, err);
    vt_loans_close(vm->w->loans, room);
    return vt_made_check(vm->w->stem, "prepare", status, *out);
}

static void v_release(struct vt_vm *vm, struct vt_code *code)
{
    own(vm->w)->release(vm->inner, code);
}

static vt_status v_gas_table(struct vt_vm *vm, uint64_t revision,
                             struct vt_sink *out)
{
    vt_status status = own(vm->w)->gas_table(vm->inner, revision, out);

    vt_status_check(vm->w->stem, "gas_table", status);
    return status;
}

/* ---- what it asks while it runs ------------------------------------------ */

static struct vt_xctx *asks(struct vt_xctx *x, const char *what)
{
    if (x->refused != VT_OK) {
        vt_violation(x->w->stem, 0, "R44: execute: %s after the host said %d",
                     what, x->refused);
    }
    if (!pthread_equal(x->thread, pthread_self())) {
        vt_violation(x->w->stem, 0, "R30: execute: %s from another thread",
                     what);
    }
    return x->real;
}

static vt_status is_told(struct vt_xctx *x, vt_status status)
{
    if (x->refused == VT_OK) {
        x->refused = status;
    }
    return status;
}

static vt_status s_load(struct vt_xctx *x, const uint8_t account[32],
                        const uint8_t key[32], uint8_t out[32], uint32_t *warm)
{
    return is_told(x, x->state->load(asks(x, "load"), account, key, out, warm));
}

static vt_status s_store(struct vt_xctx *x, const uint8_t account[32],
                         const uint8_t key[32], const uint8_t value[32],
                         uint32_t *how)
{
    return is_told(x,
                   x->state->store(asks(x, "store"), account, key, value, how));
}

static vt_status s_balance(struct vt_xctx *x, const uint8_t account[32],
                           uint8_t out_be[32])
{
    return is_told(x, x->state->balance(asks(x, "balance"), account, out_be));
}

static vt_status s_code(struct vt_xctx *x, const uint8_t account[32],
                        struct vt_view *out)
{
    const vt_status status = x->state->code(asks(x, "code"), account, out);

    if (status == VT_OK) {
        vt_loans_lend(x->w->loans, x->room, out);
    }
    return is_told(x, status);
}

static vt_status s_call(struct vt_xctx *x, const struct vt_vm_call *call,
                        struct vt_vm_result *result, struct vt_sink *output)
{
    return is_told(x, x->state->call(asks(x, "call"), call, result, output));
}

static vt_status s_event(struct vt_xctx *x, const uint8_t account[32],
                         struct vt_tab topics, struct vt_view data)
{
    return is_told(x, x->state->event(asks(x, "event"), account, topics, data));
}

static vt_status s_block(struct vt_xctx *x, uint32_t field, uint8_t out[32])
{
    return is_told(x, x->state->block(asks(x, "block"), field, out));
}

static const struct vt_vm_state state = {.size =
                                             VT_UPTO(struct vt_vm_state, block),
                                         .load = s_load,
                                         .store = s_store,
                                         .balance = s_balance,
                                         .code = s_code,
                                         .call = s_call,
                                         .event = s_event,
                                         .block = s_block};

struct output {
    struct vt_xctx *x;
    struct vt_sink *real;
};

static vt_status write_output(struct vt_sink *sink, const void *bytes,
                              size_t len)
{
    const struct output *o = sink->ctx;

    (void)asks(o->x, "output");
    return is_told(o->x, o->real->write(o->real, bytes, len));
}

/* ---- what it comes to ---------------------------------------------------- */

static int is_the_contracts_fault(vt_status refused)
{
    return refused == VT_E_LIMIT || refused == VT_E_DENIED ||
           refused == VT_E_UNSUPPORTED;
}

static void judge(const struct vt_xctx *x, const struct vt_vm_call *call,
                  vt_status status, const struct vt_vm_result *result)
{
    const char *stem = x->w->stem;
    const int keeps =
        result->outcome == VT_OUT_DONE || result->outcome == VT_OUT_REVERTED;

    vt_status_check(stem, "execute", status);
    if (status != VT_OK) {
        if (is_the_contracts_fault(x->refused)) {
            vt_violation(stem, 0,
                         "R25: execute: returned %d where the host said %d, "
                         "which is a trap",
                         status, x->refused);
        }
        return;
    }
    if (result->outcome < 0) {
        vt_violation(stem, 0, "R25: execute: outcome %d", result->outcome);
    }
    if (result->gas_left < 0 || result->gas_left > call->gas ||
        (!keeps && result->gas_left != 0)) {
        vt_violation(
            stem, 0,
            "R44: execute: outcome %d leaves %lld of %lld units of gas",
            result->outcome, (long long)result->gas_left, (long long)call->gas);
    }
    if (x->refused != VT_OK && (!is_the_contracts_fault(x->refused) ||
                                result->outcome == VT_OUT_DONE)) {
        vt_violation(stem, 0, "R44: execute: outcome %d after the host said %d",
                     result->outcome, x->refused);
    }
}

static vt_status v_execute(struct vt_vm *vm, const struct vt_code *code,
                           const struct vt_vm_state *real, struct vt_xctx *ctx,
                           const struct vt_vm_call *call,
                           struct vt_vm_result *result, struct vt_sink *output)
{
    struct vt_xctx x = {.real = ctx,
                        .state = real,
                        .w = vm->w,
                        .room = vt_loans_open(vm->w->loans),
                        .thread = pthread_self()};
    struct output o = {&x, output};
    struct vt_sink sink = {.size = VT_UPTO(struct vt_sink, write),
                           .ctx = &o,
                           .write = write_output};
    struct vt_vm_call lent = *call;
    vt_status status;

    vt_domain_check(vm->w->stem, "execute", "pool");
    vt_loans_lend(vm->w->loans, x.room, &lent.input);
    status =
        own(vm->w)->execute(vm->inner, code, &state, &x, &lent, result, &sink);
    vt_loans_close(vm->w->loans, x.room);
    judge(&x, call, status, result);
    return status;
}

const struct vt_vm_engine *vt_validate_engine(const struct vt_vm_engine *table,
                                              const char *stem)
{
    struct vt_vm_engine *t = vt_wrap(table, sizeof *table, stem);

    if (t == NULL) {
        return table;
    }
    t->create = v_create;
    t->destroy = v_destroy;
    t->validate = v_validate;
    t->prepare = v_prepare;
    t->release = v_release;
    t->execute = v_execute;
    t->gas_table = v_gas_table;
    return t;
}
