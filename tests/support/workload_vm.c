/* SPDX-License-Identifier: Apache-2.0
 *
 * workload_vm.c - a VM that ignores its code and makes seeded host calls. It
 * also ignores the host's errors, as a careless VM would.
 */
#include "base/bytes.h"
#include "support/workload.h"

#define INPUT_LEN (8u + 4u * VT_ADDRESS_LEN)

struct frame {
    const struct vt_vm_state *host;
    struct vt_xctx *x;
    const struct vt_vm_call *call;
    struct vt_sink *output;
    struct vt_rng rng;
    uint64_t seen; /* sums up what the host answered */
};

static void call_contract(struct frame *f, const uint8_t account[32],
                          uint64_t seed)
{
    uint8_t input[INPUT_LEN];
    struct vt_vm_call inner = {.size = sizeof inner,
                               .gas = f->call->gas / 2,
                               .input = {input, sizeof input}};
    struct vt_vm_result result = {0};

    memcpy(input, f->call->input.ptr, sizeof input);
    vt_put_u64(input, seed);
    memcpy(inner.self, account, 32);
    inner.value_be[30] = (uint8_t)vt_rng_below(&f->rng, 3);
    (void)f->host->call(f->x, &inner, &result, f->output);
    f->seen += (uint64_t)result.outcome;
}

static void random_host_call(struct frame *f)
{
    const uint64_t r = vt_rng_u64(&f->rng);
    const uint8_t key[32] = {(uint8_t)(r >> 8 & 3)};
    uint8_t word[32] = {(uint8_t)(r >> 16 & 3)};
    uint8_t account[32] = {0};
    uint32_t flag = 0;

    memcpy(account, f->call->input.ptr + 8 + (r >> 24 & 3) * VT_ADDRESS_LEN,
           VT_ADDRESS_LEN);
    if (r % 7 < 3) {
        (void)f->host->store(f->x, f->call->self, key, word, &flag);
    } else if (r % 7 == 3) {
        (void)f->host->load(f->x, account, key, word, &flag);
    } else if (r % 7 == 4) {
        (void)f->host->balance(f->x, account, word);
    } else if (r % 7 == 5) {
        (void)f->host->event(f->x, f->call->self, (struct vt_tab){0},
                             vt_view_of(word, 2));
    } else {
        call_contract(f, account, r);
    }
    f->seen = f->seen * 31 + flag + word[0] + word[30];
}

/* Rewrites the same slots in nested calls until the limit of changes ends it. A
 * failure's receipt has no output, so the last call count that fits shows it.
 */
static void approach_change_limit(struct frame *f, uint64_t calls)
{
    uint8_t key[32] = {0};
    uint8_t word[32];
    uint32_t flag;

    for (uint64_t i = 0; i < calls; i++) {
        call_contract(f, f->call->self, 0);
    }
    for (uint32_t i = 0; calls == 0 && i < 2048; i++) {
        vt_put_u32(key, i / 2);
        (void)f->host->load(f->x, f->call->self, key, word, &flag);
        word[0]++;
        (void)f->host->store(f->x, f->call->self, key, word, &flag);
    }
}

static vt_status execute(struct vt_vm *vm, const struct vt_code *code,
                         const struct vt_vm_state *host, struct vt_xctx *x,
                         const struct vt_vm_call *call,
                         struct vt_vm_result *result, struct vt_sink *output)
{
    struct frame f = {.host = host, .x = x, .call = call, .output = output};
    uint8_t seen[8];

    (void)vm;
    (void)code;
    if (call->input.len != INPUT_LEN) {
        return VT_OK;
    }
    vt_rng_init(&f.rng, vt_get_u64(call->input.ptr));
    if (vt_get_u64(call->input.ptr) < 256) {
        approach_change_limit(&f, call->input.ptr[0]);
        return VT_OK;
    }
    for (int i = 0; i < 6; i++) {
        random_host_call(&f);
    }
    result->outcome = vt_rng_chance(&f.rng, 1, 3)
                          ? (int32_t)vt_rng_below(&f.rng, 4)
                          : VT_OUT_DONE;
    result->gas_left = call->gas / 3;
    result->gas_refund = 7;
    vt_put_u64(seen, f.seen);
    return output->write(output, seen, sizeof seen);
}

static vt_status validate(struct vt_vm *vm, uint64_t revision,
                          struct vt_view code, uint32_t *verdict,
                          struct vt_err *err)
{
    (void)vm;
    (void)revision;
    (void)err;
    *verdict = code.ptr[code.len - 1] == '0' ? VT_BAD : VT_GOOD;
    return VT_OK;
}

static vt_status prepare(struct vt_vm *vm, uint64_t revision,
                         struct vt_view code, struct vt_code **out,
                         struct vt_err *err)
{
    uint32_t verdict;

    *out = NULL;
    return validate(vm, revision, code, &verdict, err);
}

static void release(struct vt_vm *vm, struct vt_code *code)
{
    (void)vm;
    (void)code;
}

static void destroy(struct vt_vm *vm)
{
    (void)vm;
}

const struct vt_vm_engine vt_workload_vm = {.bytecode = "vm",
                                            .destroy = destroy,
                                            .validate = validate,
                                            .prepare = prepare,
                                            .release = release,
                                            .execute = execute};
