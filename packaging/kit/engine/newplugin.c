/* SPDX-License-Identifier: Apache-2.0
 *
 * newplugin.c - a virtual machine that runs the language of words.h.
 *
 *   0 load  0 arg +  dup 0 store  return      # a counter
 *
 * The host charges for storage and events. This VM charges for loading and for
 * every word, so no loop can run without using gas.
 */
#include "words.h"

#include <vt/plugin.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define REVISION 1u /* raise it when a word or a price changes */
#define STACK_MAX 64u

/* One unit of gas stands for about a nanosecond. */
#define GAS_PER_WORD 10
#define GAS_PER_LOADED_BYTE 50

/* One call. Nothing of it outlives execute. */
struct run {
    const struct vt_vm_host *host;
    struct vt_vm_frame *frame;
    uint64_t stack[STACK_MAX];
    size_t depth;
    size_t next; /* the position of the next instruction */
};

/* Numbers cross to the host as eight big-endian bytes. */
static struct vt_view encode(uint64_t number, uint8_t bytes[8])
{
    const struct vt_view view = {bytes, 8};

    for (int i = 7; i >= 0; i--, number >>= 8) {
        bytes[i] = (uint8_t)number;
    }
    return view;
}

/* The index-th number in `bytes`; what is missing counts as zeros. */
static uint64_t decode(struct vt_view bytes, uint64_t index)
{
    uint64_t number = 0;

    for (uint64_t i = 0; i < 8 && index <= bytes.len / 8; i++) {
        const uint64_t at = 8 * index + i;

        number = number << 8 | (at < bytes.len ? bytes.ptr[at] : 0u);
    }
    return number;
}

/* Ends the call with a reason. Like every host function, finish returns
 * VT_E_STATE once the call has ended, and that stops the loop in execute. */
static vt_status stop(struct run *r, uint32_t outcome, const char *reason)
{
    const struct vt_view text = {(const uint8_t *)reason, strlen(reason)};

    return r->host->finish(r->frame, outcome, text);
}

/* `top` holds what the word popped, and receives what it pushes. */
static vt_status use_host(struct run *r, enum word word, uint64_t *top)
{
    const struct vt_tab no_topics = {NULL, 0, 0};
    uint8_t bytes[2][8];
    const struct vt_view first = encode(top[0], bytes[0]);
    struct vt_view value = {NULL, 0};
    vt_status status;

    if (word == WORD_LOAD) {
        status = r->host->get(r->frame, first, &value);
        top[0] = status == VT_OK ? decode(value, 0) : 0;
        return status;
    }
    if (word == WORD_STORE) {
        return r->host->put(r->frame, encode(top[1], bytes[1]), first);
    }
    if (word == WORD_EVENT) {
        return r->host->event(r->frame, no_topics, first);
    }
    return r->host->finish(
        r->frame, word == WORD_FAIL ? VT_OUT_REVERTED : VT_OUT_DONE, first);
}

static vt_status perform(struct run *r, const struct instruction *instruction,
                         uint64_t *top)
{
    const uint64_t first = top[0];

    switch (instruction->word) {
    case WORD_NUMBER:
        top[0] = instruction->operand;
        return VT_OK;
    case WORD_ADD:
        top[0] += top[1];
        return top[0] < first ? stop(r, VT_OUT_TRAP, "overflow") : VT_OK;
    case WORD_SUBTRACT:
        top[0] -= top[1];
        return top[0] > first ? stop(r, VT_OUT_TRAP, "underflow") : VT_OK;
    case WORD_EQUAL:
        top[0] = first == top[1];
        return VT_OK;
    case WORD_LESS:
        top[0] = first < top[1];
        return VT_OK;
    case WORD_DUP:
        top[1] = first;
        return VT_OK;
    case WORD_SWAP:
        top[0] = top[1];
        top[1] = first;
        return VT_OK;
    case WORD_ARG:
        top[0] = decode(r->frame->input, first);
        return VT_OK;
    case WORD_HEIGHT:
        top[0] = r->frame->height;
        return VT_OK;
    case WORD_IF:
    case WORD_UNTIL:
        r->next = first == 0 ? (size_t)instruction->operand : r->next;
        return VT_OK;
    case WORD_LOAD:
    case WORD_STORE:
    case WORD_EVENT:
    case WORD_RETURN:
    case WORD_FAIL:
        return use_host(r, instruction->word, top);
    case WORD_DROP:
    case WORD_THEN:
    case WORD_BEGIN:
    case WORD_COUNT:
        break;
    }
    return VT_OK;
}

static vt_status step(struct run *r, const struct instruction *instruction)
{
    const struct word_info *info = &newplugin_words[instruction->word];
    uint64_t *top;

    /* Charge first, and for every word: this is what ends an endless loop. */
    if (r->frame->gas < GAS_PER_WORD) {
        return stop(r, VT_OUT_NO_GAS, "out of gas");
    }
    r->frame->gas -= GAS_PER_WORD;
    if (r->depth < info->pops) {
        return stop(r, VT_OUT_TRAP, "the stack is empty");
    }
    if (r->depth - info->pops + info->pushes >= STACK_MAX) {
        return stop(r, VT_OUT_TRAP, "the stack is full");
    }
    top = &r->stack[r->depth - info->pops];
    r->depth = r->depth - info->pops + info->pushes;
    return perform(r, instruction, top);
}

static vt_status vm_execute(struct vt_vm *vm, struct vt_code *code,
                            const struct vt_vm_host *host,
                            struct vt_vm_frame *frame)
{
    struct run r = {host, frame, {0}, 0, 0};
    vt_status status = VT_OK;

    (void)vm;
    while (status == VT_OK && r.next < code->count) {
        status = step(&r, &code->instructions[r.next++]);
    }
    /* The host knows how the call ended. A failure here would halt the chain.
     */
    return VT_OK;
}

static void vm_release(struct vt_vm *vm, struct vt_code *code)
{
    (void)vm;
    free(code);
}

/* Bad code is an outcome, the same on all nodes. A lack of memory is a status,
 * because it is this node's alone. */
static vt_status vm_load(struct vt_vm *vm, const struct vt_vm_program *program,
                         struct vt_vm_loaded *loaded, struct vt_err *err)
{
    const size_t size = sizeof(struct vt_code) + (program->code.len / 2 + 1) *
                                                     sizeof(struct instruction);
    struct vt_code *code;

    loaded->gas_used = GAS_PER_LOADED_BYTE * (int64_t)program->code.len;
    if (loaded->gas_used > program->gas) {
        loaded->outcome = VT_OUT_NO_GAS;
        return VT_OK;
    }
    if (program->is_runtime || program->runtime != NULL) {
        (void)snprintf(err->text, sizeof err->text, "this VM has no runtimes");
        loaded->outcome = VT_OUT_TRAP;
        return VT_OK;
    }
    code = (struct vt_code *)calloc(1, size);
    if (code == NULL) {
        return VT_E_NOMEM;
    }
    code->instructions = (struct instruction *)(void *)(code + 1);
    if (!newplugin_compile(program->code, code, err)) {
        vm_release(vm, code);
        loaded->outcome = VT_OUT_TRAP;
        return VT_OK;
    }
    loaded->footprint = size;
    loaded->code = code;
    return VT_OK;
}

/* The hash of this text is a chain parameter, so nodes with other words or
 * prices cannot join the chain. */
static vt_status vm_gas_table(struct vt_vm *vm, uint64_t revision,
                              struct vt_sink *out)
{
    vt_status status = VT_OK;

    (void)vm;
    (void)revision;
    for (int word = 0; word <= WORD_COUNT && status == VT_OK; word++) {
        const int is_word = word < WORD_COUNT;
        char line[32];
        const int len = snprintf(line, sizeof line, "%s %d\n",
                                 is_word ? newplugin_words[word].text : "BYTE",
                                 is_word ? GAS_PER_WORD : GAS_PER_LOADED_BYTE);

        status = out->write(out, line, (size_t)len);
    }
    return status;
}

/* Options and host services would be kept here. */
struct vt_vm {
    const struct vt_host *host;
};

static vt_status vm_create(const struct vt_host *host, const struct vt_cfg *cfg,
                           struct vt_vm **out, struct vt_err *err)
{
    (void)cfg;
    (void)err;
    *out = (struct vt_vm *)malloc(sizeof **out);
    if (*out == NULL) {
        return VT_E_NOMEM;
    }
    (*out)->host = host;
    return VT_OK;
}

static void vm_destroy(struct vt_vm *vm)
{
    free(vm);
}

/* For `vtchain plugin check --conformance`. */
static const uint8_t sample[] = "0 arg 7 store 7 load return";
static const uint8_t endless[] = "begin 0 until";

static const struct vt_vm_table table = {
    .size = VT_UPTO(struct vt_vm_table, endless),
    .flags = 0,
    .bytecode = "newplugin",
    .revision_min = REVISION,
    .revision_max = REVISION,
    .create = vm_create,
    .destroy = vm_destroy,
    .load = vm_load,
    .release = vm_release,
    .execute = vm_execute,
    .gas_table = vm_gas_table,
    .sample = {sample, sizeof sample - 1},
    .endless = {endless, sizeof endless - 1},
};
static const struct vt_iface ifaces[] = {{VT_IF_VM, &table}};

VT_PLUGIN_DEFINE(newplugin) = {
    .magic = VT_PLUGIN_MAGIC,
    .size = VT_UPTO(struct vt_plugin, self_test),
    .abi_major = VT_ABI_MAJOR,
    .abi_minor = 1,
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
