/* SPDX-License-Identifier: Apache-2.0
 *
 * frame.c - see frame.h.
 */
#include "frame.h"

#include <stdlib.h>

#define FIRST_ROOM 1024u
/* More memory than this is out of gas at any limit. It would cost 3.5e13. */
#define MEMORY_MAX (UINT32_MAX - WORD_BYTES)

static struct evm_frame *frame_new(struct evm_run *run,
                                   struct evm_frame *parent)
{
    struct evm_frame *f = malloc(sizeof *f);
    uint8_t *bytes = malloc(FIRST_ROOM);

    if (f == NULL || bytes == NULL) {
        free(f);
        free(bytes);
        evm_fail(run, VT_E_NOMEM);
        return NULL;
    }
    memset(f, 0, offsetof(struct evm_frame, stack));
    f->memory = (struct evm_memory){bytes, 0, FIRST_ROOM};
    f->run = run;
    f->parent = parent;
    if (parent != NULL) {
        parent->child = f;
    }
    return f;
}

struct evm_frame *evm_frame_open(struct evm_run *run, struct evm_frame *parent,
                                 uint32_t kind)
{
    struct evm_frame *f = parent != NULL && parent->child != NULL
                              ? parent->child
                              : frame_new(run, parent);

    if (f == NULL) {
        return NULL;
    }
    evm_code_release(run->vm->cache, f->initcode);
    f->code = f->initcode = NULL;
    f->top = f->stack;
    f->memory.len = 0;
    f->runner = EVM_BYTECODE;
    f->input = f->returned = (struct vt_view){NULL, 0};
    f->message = (struct vt_evm_message){
        .size = sizeof f->message,
        .kind = kind,
        .flags = parent != NULL ? parent->message.flags
                                : run->tx->flags & VT_EVM_READ_ONLY,
        .depth = parent != NULL ? parent->message.depth + 1 : 0};
    if (kind == VT_EVM_STATICCALL) {
        f->message.flags |= VT_EVM_READ_ONLY;
    }
    return f;
}

void evm_frame_free(struct evm_frame *f)
{
    while (f != NULL) {
        struct evm_frame *child = f->child;

        evm_code_release(f->run->vm->cache, f->initcode);
        free(f->memory.bytes);
        free(f);
        f = child;
    }
}

/* ---- memory -------------------------------------------------------------- */

/* Returns 0 after a fault. */
static int reserve(struct evm_frame *f, size_t len)
{
    const size_t room = len <= SIZE_MAX / 2 ? 2 * len : len;
    uint8_t *bytes;

    if (len <= f->memory.room) {
        return 1;
    }
    bytes = realloc(f->memory.bytes, room);
    if (bytes == NULL) {
        evm_fail(f->run, VT_E_NOMEM);
        return 0;
    }
    f->memory.bytes = bytes;
    f->memory.room = room;
    return 1;
}

static uint64_t memory_price(uint64_t words)
{
    return GAS_MEMORY_WORD * words + words * words / GAS_MEMORY_SQUARE_DIVISOR;
}

int evm_expand(struct evm_frame *f, uint64_t at, uint64_t len)
{
    const size_t old_len = f->memory.len;
    size_t new_len;

    if (len > MEMORY_MAX || at > MEMORY_MAX - len) {
        (void)evm_out_of_gas(f);
        return 0;
    }
    new_len = (size_t)(evm_words(at + len) * WORD_BYTES);
    if (!evm_charge(f, memory_price(new_len / WORD_BYTES) -
                           memory_price(old_len / WORD_BYTES)) ||
        !reserve(f, new_len)) {
        return 0;
    }
    memset(f->memory.bytes + old_len, 0, new_len - old_len);
    f->memory.len = new_len;
    return 1;
}

static vt_status append(struct vt_sink *sink, const void *bytes, size_t len)
{
    struct evm_frame *f = sink->ctx;

    if (!reserve(f, f->memory.len + len)) {
        return VT_E_NOMEM;
    }
    if (len > 0) {
        memcpy(f->memory.bytes + f->memory.len, bytes, len);
        f->memory.len += len;
    }
    return VT_OK;
}

struct vt_sink evm_memory_sink(struct evm_frame *f)
{
    return (struct vt_sink){sizeof(struct vt_sink), 0, f, append};
}

/* ---- endings ------------------------------------------------------------- */

enum evm_next evm_end(struct evm_frame *f, uint32_t outcome,
                      struct vt_view output)
{
    f->ending =
        (struct vt_evm_ending){sizeof f->ending, outcome,
                               evm_is_orderly(outcome) ? f->gas : 0, output};
    return EVM_ENDED;
}

static struct vt_view text(const char *line)
{
    return (struct vt_view){(const uint8_t *)line, strlen(line)};
}

enum evm_next evm_trap(struct evm_frame *f, const char *reason)
{
    return evm_end(f, VT_OUT_TRAP, text(reason));
}

enum evm_next evm_out_of_gas(struct evm_frame *f)
{
    return evm_end(f, VT_OUT_NO_GAS, text("out of gas"));
}

enum evm_next evm_write_protected(struct evm_frame *f)
{
    return evm_trap(f, "write protection");
}

enum evm_next evm_invalid_opcode(struct evm_frame *f)
{
    return evm_trap(f, "invalid opcode");
}

enum evm_next evm_end_copying(struct evm_frame *f, uint32_t outcome,
                              struct vt_view output)
{
    /* The output may be a part of this memory that the host has handed back.
     * It then fits, and does not move. */
    if (f->run->fault != VT_OK || !reserve(f, output.len)) {
        return EVM_ENDED;
    }
    if (output.len > 0) {
        memmove(f->memory.bytes, output.ptr, output.len);
    }
    return evm_end(f, outcome, (struct vt_view){f->memory.bytes, output.len});
}

enum evm_next evm_obey(struct evm_frame *f, const struct vt_evm_ending *answer)
{
    if (answer->outcome == VT_OUT_DONE) {
        return EVM_GO_ON;
    }
    return evm_end_copying(
        f, evm_is_orderly(answer->outcome) ? VT_OUT_REVERTED : answer->outcome,
        answer->output);
}
