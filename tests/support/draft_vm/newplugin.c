/* SPDX-License-Identifier: Apache-2.0
 *
 * newplugin.c - engine: runs contracts that are texts of words (words.h).
 *
 *   0 load  0 arg +  dup 0 store  return      # a counter
 *
 * Nothing but its input and what the host says has a part in the outcome, so
 * every node comes to the same one; what it costs is in the table of words.
 */
#include <vt/plugin.h>

#include "words.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define STACK_MAX 64u
#define REVISION 1u /* raise it when words or prices change */

/* A run. */
struct run {
    const struct vt_code *code;
    const struct vt_vm_state *state;
    struct vt_xctx *x;
    const struct vt_vm_call *call;
    struct vt_sink *output;
    uint64_t stack[STACK_MAX];
    uint32_t depth, at; /* of the stack; the next op */
    int64_t gas;
    int32_t outcome; /* -1: it goes on */
};

/* ---- numbers ------------------------------------------------------------- */

static void put_number(uint64_t number, uint8_t out[32])
{
    memset(out, 0, 32);
    for (int i = 0; i < 8; i++) {
        out[31 - i] = (uint8_t)(number >> (8 * i));
    }
}

/* A larger one than the stack has room for is a trap. */
static uint64_t get_number(struct run *r, const uint8_t word[32])
{
    uint64_t number = 0;

    for (int i = 0; i < 32; i++) {
        if (i < 24 && word[i] != 0) {
            r->outcome = VT_OUT_TRAP;
        }
        number = number << 8 | word[i];
    }
    return number;
}

static uint64_t calculate(struct run *r, uint32_t word, uint64_t a, uint64_t b)
{
    const int is_over = (word == W_ADD && a > UINT64_MAX - b) ||
                        (word == W_SUB && a < b) ||
                        (word == W_MUL && b != 0 && a > UINT64_MAX / b) ||
                        ((word == W_DIV || word == W_MOD) && b == 0);

    if (is_over) {
        r->outcome = VT_OUT_TRAP;
        return 0;
    }
    return word == W_ADD    ? a + b
           : word == W_SUB  ? a - b
           : word == W_MUL  ? a * b
           : word == W_DIV  ? a / b
           : word == W_MOD  ? a % b
           : word == W_SAME ? a == b
                            : a < b;
}

/* ---- what the host is asked ---------------------------------------------- */

static uint64_t argument(const struct run *r, uint64_t number)
{
    const struct vt_view *input = &r->call->input;
    uint64_t out = 0;

    if (number > input->len) {
        return 0; /* and eight times as much would not fit */
    }
    for (uint64_t i = 0; i < 8; i++) {
        const uint64_t at = 8 * number + i;

        out = out << 8 | (at < input->len ? input->ptr[at] : 0u);
    }
    return out;
}

static vt_status ignore(struct vt_sink *sink, const void *bytes, size_t len)
{
    (void)sink;
    (void)bytes;
    (void)len;
    return VT_OK;
}

/* The caller gets an amount; 1 when it arrived. */
static vt_status pay(struct run *r, uint64_t amount, uint64_t *out)
{
    struct vt_sink sink = {VT_UPTO(struct vt_sink, write), 0, NULL, ignore};
    struct vt_vm_result result;
    struct vt_vm_call call;
    vt_status status;

    memset(&result, 0, sizeof result);
    memset(&call, 0, sizeof call);
    result.size = sizeof result;
    call.size = sizeof call;
    call.gas = r->gas;
    memcpy(call.self, r->call->caller, sizeof call.self);
    put_number(amount, call.value_be);
    status = r->state->call(r->x, &call, &result, &sink);
    if (status == VT_OK) {
        r->gas = result.gas_left;
        *out = result.outcome == VT_OUT_DONE;
    }
    return status;
}

static vt_status ask(struct run *r, uint32_t word, const uint64_t *taken,
                     uint64_t *out)
{
    const struct vt_tab no_topics = {NULL, 0, 0};
    uint8_t key[32];
    uint8_t value[32];
    uint32_t detail = 0;
    struct vt_view data;
    vt_status status;

    put_number(taken[0], value);
    switch (word) {
    case W_LOAD:
        memcpy(key, value, sizeof key);
        status = r->state->load(r->x, r->call->self, key, value, &detail);
        break;
    case W_STORE:
        put_number(taken[1], key);
        return r->state->store(r->x, r->call->self, key, value, &detail);
    case W_EVENT:
        data.ptr = value + 24;
        data.len = 8;
        return r->state->event(r->x, r->call->self, no_topics, data);
    case W_PAY:
        return pay(r, taken[0], out);
    default:
        status = r->state->block(
            r->x, word == W_HEIGHT ? VT_BLOCK_HEIGHT : VT_BLOCK_TIME_MS, value);
        break;
    }
    *out = status == VT_OK ? get_number(r, value) : 0;
    return status;
}

/* ---- running ------------------------------------------------------------- */

static vt_status end(struct run *r, int32_t outcome, uint64_t number)
{
    uint8_t word[32];

    put_number(number, word);
    r->outcome = outcome;
    return r->output->write(r->output, word + 24, 8);
}

/* taken: what the word took, the lowest first; given: what it puts there. */
static vt_status perform(struct run *r, const struct op *op,
                         const uint64_t *taken, uint64_t *given)
{
    switch (op->word) {
    case W_NUMBER:
        given[0] = op->number;
        return VT_OK;
    case W_NOT:
        given[0] = taken[0] == 0;
        return VT_OK;
    case W_DUP:
        given[0] = given[1] = taken[0];
        return VT_OK;
    case W_SWAP:
        given[0] = taken[1];
        given[1] = taken[0];
        return VT_OK;
    case W_OVER:
        given[0] = given[2] = taken[0];
        given[1] = taken[1];
        return VT_OK;
    case W_ARG:
        given[0] = argument(r, taken[0]);
        return VT_OK;
    case W_VALUE:
        given[0] = get_number(r, r->call->value_be);
        return VT_OK;
    case W_RETURN:
        return end(r, VT_OUT_DONE, taken[0]);
    case W_FAIL:
        return end(r, VT_OUT_REVERTED, taken[0]);
    case W_ELSE:
        r->at = (uint32_t)op->number;
        return VT_OK;
    case W_IF:
    case W_UNTIL:
        r->at = taken[0] == 0 ? (uint32_t)op->number : r->at;
        return VT_OK;
    case W_DROP:
    case W_THEN:
    case W_BEGIN:
        return VT_OK;
    default:
        if (op->word <= W_LESS) {
            given[0] = calculate(r, op->word, taken[0], taken[1]);
            return VT_OK;
        }
        return ask(r, op->word, taken, given);
    }
}

static vt_status step(struct run *r)
{
    const struct op *op = &r->code->ops[r->at++];
    const struct word_row *row = &newplugin_words[op->word];
    uint64_t taken[2] = {0, 0};
    uint64_t given[3] = {0, 0, 0};
    vt_status status;

    if (r->depth < row->takes ||
        r->depth - row->takes + row->gives > STACK_MAX) {
        r->outcome = VT_OUT_TRAP;
        return VT_OK;
    }
    if (r->gas < row->gas) {
        r->outcome = VT_OUT_NO_GAS;
        return VT_OK;
    }
    r->gas -= row->gas;
    r->depth -= row->takes;
    memcpy(taken, r->stack + r->depth, row->takes * sizeof taken[0]);
    status = perform(r, op, taken, given);
    memcpy(r->stack + r->depth, given, row->gives * sizeof given[0]);
    r->depth += row->gives;
    return status;
}

static vt_status engine_execute(struct vt_vm *vm, const struct vt_code *code,
                                const struct vt_vm_state *state,
                                struct vt_xctx *x,
                                const struct vt_vm_call *call,
                                struct vt_vm_result *result,
                                struct vt_sink *output)
{
    struct run r;
    vt_status status = VT_OK;

    (void)vm;
    memset(&r, 0, sizeof r);
    r.code = code;
    r.state = state;
    r.x = x;
    r.call = call;
    r.output = output;
    r.gas = call->gas;
    r.outcome = -1;
    while (r.outcome < 0 && status == VT_OK) {
        if (r.at == code->count) {
            r.outcome = VT_OUT_DONE;
        } else {
            status = step(&r);
        }
    }
    /* what the host does not allow is the contract's fault */
    if (status == VT_E_DENIED || status == VT_E_LIMIT) {
        r.outcome = VT_OUT_TRAP;
        status = VT_OK;
    }
    result->outcome = r.outcome;
    result->gas_left = r.outcome <= VT_OUT_REVERTED ? r.gas : 0;
    return status;
}

/* ---- code ---------------------------------------------------------------- */

static void engine_release(struct vt_vm *vm, struct vt_code *code)
{
    (void)vm;
    free(code->ops);
    free(code);
}

static vt_status engine_prepare(struct vt_vm *vm, uint64_t revision,
                                struct vt_view text, struct vt_code **out,
                                struct vt_err *err)
{
    (void)vm;
    (void)revision;
    return newplugin_compile(text, out, err);
}

static vt_status engine_validate(struct vt_vm *vm, uint64_t revision,
                                 struct vt_view text, uint32_t *verdict,
                                 struct vt_err *err)
{
    struct vt_code *code = NULL;
    const vt_status status = engine_prepare(vm, revision, text, &code, err);

    *verdict = status == VT_OK ? VT_GOOD : VT_BAD;
    if (status == VT_OK) {
        engine_release(vm, code);
    }
    return status == VT_E_INVALID ? VT_OK : status;
}

static vt_status engine_gas_table(struct vt_vm *vm, uint64_t revision,
                                  struct vt_sink *out)
{
    vt_status status = VT_OK;

    (void)vm;
    (void)revision;
    for (uint32_t i = 0; i < WORDS && status == VT_OK; i++) {
        char line[64];
        const int len =
            snprintf(line, sizeof line, "%s %d\n", newplugin_words[i].name,
                     (int)newplugin_words[i].gas);

        status = out->write(out, line, (size_t)len);
    }
    return status;
}

/* ---- life ---------------------------------------------------------------- */

struct vt_vm {
    int unused; /* this machine remembers nothing */
};

static vt_status engine_create(const struct vt_host *host,
                               const struct vt_cfg *cfg, struct vt_vm **out,
                               struct vt_err *err)
{
    (void)host;
    (void)cfg;
    (void)err;
    *out = (struct vt_vm *)calloc(1, sizeof **out);
    return *out == NULL ? VT_E_NOMEM : VT_OK;
}

static void engine_destroy(struct vt_vm *vm)
{
    free(vm);
}

/* ---- descriptor ---------------------------------------------------------- */

/* For the suites of `vtchain plugin check --conformance`. */
static const char sample[] =
    "0 load 0 arg + dup 0 store dup event 0 load - height * return";

static const struct vt_vm_engine table = {
    .size = VT_UPTO(struct vt_vm_engine, sample_len),
    .flags = 0,
    .bytecode = "newplugin",
    .revision_min = REVISION,
    .revision_max = REVISION,
    .create = engine_create,
    .destroy = engine_destroy,
    .validate = engine_validate,
    .prepare = engine_prepare,
    .release = engine_release,
    .execute = engine_execute,
    .gas_table = engine_gas_table,
    .sample = sample,
    .sample_len = sizeof sample - 1,
};
static const struct vt_iface ifaces[] = {{VT_IF_ENGINE, &table}};

VT_PLUGIN_DEFINE(newplugin) = {
    .magic = VT_PLUGIN_MAGIC,
    .size = VT_UPTO(struct vt_plugin, self_test),
    .abi_major = VT_ABI_MAJOR,
    .abi_minor = 0,
    .flags = VT_PF_DETERMINISTIC,
    .protocol = 1, /* raise it when contracts must be written anew */
    .id = "com.example.newplugin",
    .name = "newplugin",
    .version = "0.1",
    .vendor = "Example Vendor",
    .license = "LicenseRef-newplugin",
    .url = "https://example.com/newplugin",
    .build = "",
    .ifaces = VT_TAB(ifaces),
    .needs = VT_TAB_NONE,
    .keys = VT_TAB_NONE,
};
