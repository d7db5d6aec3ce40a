/* SPDX-License-Identifier: Apache-2.0
 *
 * relay_vm.c - a virtual machine with the draft interface, which the ledger
 * still serves but no shipped plugin has. It runs only the relay of relay.h.
 */
#include "modules/contracts/sim/relay.h"

#include <vt/engine.h>

#include "modules/contracts/sim/stateless_vm.h"

#define GAS_PER_CALL 1000

struct frame {
    const struct vt_vm_state *host;
    struct vt_xctx *x;
    const struct vt_vm_call *call;
    struct vt_sink *output;
};

static vt_status count(const struct frame *f)
{
    static const uint8_t key[32];
    uint8_t word[32];
    uint32_t flag;
    vt_status status = f->host->load(f->x, f->call->self, key, word, &flag);

    vt_put_u64(word, vt_get_u64(word) + 1);
    if (status == VT_OK) {
        status = f->host->store(f->x, f->call->self, key, word, &flag);
    }
    return status != VT_OK ? status
                           : f->host->event(f->x, f->call->self,
                                            (struct vt_tab){key, 1, sizeof key},
                                            vt_view_of(word, sizeof word));
}

/* The nodes get different receipts if they see different things. */
static vt_status report(const struct frame *f)
{
    uint8_t words[VT_BLOCK_CHAIN + 1][32];
    struct vt_view code;
    vt_status status = f->host->balance(f->x, f->call->self, words[0]);

    for (uint32_t i = VT_BLOCK_HEIGHT; i <= VT_BLOCK_CHAIN && status == VT_OK;
         i++) {
        status = f->host->block(f->x, i, words[i]);
    }
    if (status == VT_OK) {
        status = f->host->code(f->x, f->call->self, &code);
    }
    if (status == VT_OK) {
        status = f->output->write(f->output, code.ptr, code.len);
    }
    return status != VT_OK ? status
                           : f->output->write(f->output, words, sizeof words);
}

/* The inner call counts too, but reverts, so its count must be undone. */
static vt_status relay(const struct frame *f, struct vt_relay_input input,
                       struct vt_vm_result *result)
{
    struct vt_vm_result inner = {.size = sizeof inner};
    struct vt_vm_call call = {.size = sizeof call, .gas = f->call->gas / 4};
    vt_status status;

    memcpy(call.self, input.to.b, sizeof input.to.b);
    memcpy(call.value_be, f->call->value_be, sizeof call.value_be);
    status = f->host->call(f->x, &call, &inner, f->output);
    result->outcome =
        inner.outcome != VT_OUT_DONE || input.ending != VT_RELAY_DONE
            ? VT_OUT_REVERTED
            : VT_OUT_DONE;
    if (status != VT_OK || result->outcome != VT_OUT_DONE) {
        return status;
    }
    input.ending = VT_RELAY_REVERT;
    call.input = vt_view_of(&input, sizeof input);
    memcpy(call.self, f->call->self, sizeof call.self);
    memset(call.value_be, 0, sizeof call.value_be);
    return f->host->call(f->x, &call, &inner, f->output);
}

static vt_status execute(struct vt_vm *vm, const struct vt_code *code,
                         const struct vt_vm_state *host, struct vt_xctx *x,
                         const struct vt_vm_call *call,
                         struct vt_vm_result *result, struct vt_sink *output)
{
    const struct frame f = {host, x, call, output};
    struct vt_relay_input input;
    vt_status status;
    uint32_t how;

    (void)vm;
    (void)code;
    result->gas_left = call->gas > GAS_PER_CALL ? call->gas - GAS_PER_CALL : 0;
    if (call->input.len != sizeof input) {
        return report(&f);
    }
    memcpy(&input, call->input.ptr, sizeof input);
    if (input.ending == VT_RELAY_TRESPASS) {
        return host->store(x, call->caller, call->self, call->self, &how);
    }
    status = count(&f);
    return status != VT_OK ? status : relay(&f, input, result);
}

static vt_status validate(struct vt_vm *vm, uint64_t revision,
                          struct vt_view code, uint32_t *verdict,
                          struct vt_err *err)
{
    (void)vm;
    (void)revision;
    (void)err;
    *verdict = vt_view_eq(code, vt_view_str(VT_RELAY)) ? VT_GOOD : VT_BAD;
    return VT_OK;
}

static vt_status prepare(struct vt_vm *vm, uint64_t revision,
                         struct vt_view code, struct vt_code **out,
                         struct vt_err *err)
{
    (void)revision;
    (void)code;
    (void)err;
    *out = (struct vt_code *)(void *)vm;
    return VT_OK;
}

static vt_status gas_table(struct vt_vm *vm, uint64_t revision,
                           struct vt_sink *out)
{
    static const char text[] = "call 1000\n";

    (void)vm;
    (void)revision;
    return out->write(out, text, sizeof text - 1);
}

static const struct vt_vm_engine table = {
    .size = VT_UPTO(struct vt_vm_engine, sample_len),
    .bytecode = VT_RELAY,
    .revision_min = 1,
    .revision_max = 1,
    .create = vt_stateless_create,
    .destroy = vt_stateless_destroy,
    .validate = validate,
    .prepare = prepare,
    .release = vt_stateless_release,
    .execute = execute,
    .gas_table = gas_table,
    .sample = VT_RELAY,
    .sample_len = sizeof VT_RELAY - 1};
static const struct vt_iface interfaces[] = {{VT_IF_ENGINE, &table}};

const struct vt_plugin vt_relay_plugin =
    VT_STATELESS_PLUGIN(VT_RELAY, interfaces);
