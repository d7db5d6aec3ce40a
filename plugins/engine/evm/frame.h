/* SPDX-License-Identifier: Apache-2.0
 *
 * frame.h - call frames: their gas, their memory, and how they end.
 *
 * A run has one frame on the heap for each depth that it reaches, and uses it
 * for all calls at that depth. Input and return data are never copied: the
 * input lies in the memory of the waiting parent, and the return data in that
 * of the child, which lasts until the parent's next call.
 *
 * Thread: that of the transaction.
 */
#ifndef VT_EVM_FRAME_H
#define VT_EVM_FRAME_H

#include "prices.h"
#include "run.h"

/* What follows an instruction. */
enum evm_next {
    EVM_GO_ON, /* the next instruction */
    EVM_CALLS, /* the child frame, which is prepared */
    EVM_ENDED  /* the frame has its `ending`, or the run has a fault */
};

enum evm_runner { EVM_BYTECODE, EVM_PRECOMPILE, EVM_FOREIGN };

/* Bytes in a frame's memory. An empty range starts at 0. */
struct evm_range {
    size_t at, len;
};

struct evm_memory {
    uint8_t *bytes;
    size_t len; /* what the frame has paid for */
    size_t room;
};

struct evm_frame {
    /* The interpreter stores these three before it calls out. */
    const uint8_t *pc; /* after the current opcode */
    struct word *top;  /* above the newest word */
    uint64_t gas;

    const struct evm_code *code; /* NULL if there is none */
    struct evm_memory memory;
    struct evm_run *run;
    struct evm_frame *parent, *child;
    struct vt_evm_message message;
    enum evm_runner runner;
    struct evm_account *self, *caller;
    struct evm_code *initcode; /* owned */
    struct vt_view input;
    struct vt_view returned;       /* by the last call */
    struct evm_range return_range; /* for the output of the running call */
    struct evm_mark mark;
    struct vt_evm_ending ending;
    struct word stack[LIMIT_STACK];
};

/* Returns the parent's child, or the outermost frame if `parent` is NULL. It
 * is blank but for the message's kind, depth and flags. Returns NULL after a
 * fault. */
struct evm_frame *evm_frame_open(struct evm_run *run, struct evm_frame *parent,
                                 uint32_t kind);
/* Frees the frame and those below it. It accepts NULL. */
void evm_frame_free(struct evm_frame *f);

static inline uint64_t evm_words(uint64_t bytes)
{
    return (bytes + WORD_BYTES - 1) / WORD_BYTES;
}

static inline int evm_is_read_only(const struct evm_frame *f)
{
    return (f->message.flags & VT_EVM_READ_ONLY) != 0;
}

/* Whether a frame with this outcome has output and returns its unused gas. */
static inline int evm_is_orderly(uint32_t outcome)
{
    return outcome == VT_OUT_DONE || outcome == VT_OUT_REVERTED ||
           outcome == VT_OUT_NO_FUNDS;
}

/* These end the frame, and return EVM_ENDED. The reasons use geth's words. */
enum evm_next evm_end(struct evm_frame *f, uint32_t outcome,
                      struct vt_view output);
enum evm_next evm_trap(struct evm_frame *f, const char *reason);
enum evm_next evm_out_of_gas(struct evm_frame *f);
enum evm_next evm_write_protected(struct evm_frame *f);
enum evm_next evm_invalid_opcode(struct evm_frame *f);
/* The same with a copy of the output, which takes the place of the memory. */
enum evm_next evm_end_copying(struct evm_frame *f, uint32_t outcome,
                              struct vt_view output);

/* What the host gets to fill in. */
static inline struct vt_evm_ending evm_blank_answer(void)
{
    return (struct vt_evm_ending){.size = sizeof(struct vt_evm_ending)};
}

/* Ends the frame if the host has refused what it did. */
enum evm_next evm_obey(struct evm_frame *f, const struct vt_evm_ending *answer);

/* The next three return 0 if they have ended the frame. */
static inline int evm_charge(struct evm_frame *f, uint64_t gas)
{
    if (EVM_RARELY(gas > f->gas)) {
        (void)evm_out_of_gas(f);
        return 0;
    }
    f->gas -= gas;
    return 1;
}

/* Pays for and clears memory, so that it holds `len` bytes from `at`. */
int evm_expand(struct evm_frame *f, uint64_t at, uint64_t len);

/* The same for two operands. With a length of zero, any offset will do. */
static inline int evm_reach(struct evm_frame *f, const struct word *offset,
                            const struct word *length, struct evm_range *out)
{
    const uint64_t len = word_saturated(length);
    const uint64_t at = len > 0 ? word_saturated(offset) : 0;

    *out = (struct evm_range){(size_t)at, (size_t)len};
    return (len <= f->memory.len && at <= f->memory.len - len) ||
           evm_expand(f, at, len);
}

static inline struct vt_view evm_view(const struct evm_frame *f,
                                      struct evm_range range)
{
    return (struct vt_view){f->memory.bytes + range.at, range.len};
}

/* A sink that appends to the frame's memory, free of charge. */
struct vt_sink evm_memory_sink(struct evm_frame *f);

#endif
