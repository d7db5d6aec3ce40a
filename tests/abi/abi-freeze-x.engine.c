/* SPDX-License-Identifier: Apache-2.0
 *
 * abi-freeze-x.engine.c - the draft in vt/engine.h, as assertions. Made by
 * tests/abi/make-freeze; compiled, never run. A draft may change, but then its
 * id gets the next number, so that hosts refuse what was built for the old one.
 * When this no longer compiles, change the id and call `make abi-drafts`.
 */
#include <vt/vt.h>

/* rows of a table */
/* clang-format off */

/* The values for 64 bit, 32 bit, and 32 bit with 64-bit integers on 4 bytes. */
struct vt_freeze_probe {
    char c;
    uint64_t v;
};
#define PICK(lp64, ilp32, i386)                                                \
    (sizeof(void *) == 8                               ? (lp64)                \
     : offsetof(struct vt_freeze_probe, v) == 8 ? (ilp32)               \
                                                : (i386))

#if defined(__GNUC__)
#define SAME_TYPE(have, ...) __builtin_types_compatible_p(have, __VA_ARGS__)
#define SAME_TEXT(have, want) (__builtin_strcmp(have, want) == 0)
#else
#define SAME_TYPE(have, ...) 1
#define SAME_TEXT(have, want) (sizeof(have) == sizeof(want))
#endif

/* offset and size of a member on each kind of machine, then its type */
#define MEMBER(s, m, o64, s64, o32, s32, o386, s386, ...)                      \
    _Static_assert(offsetof(struct s, m) == PICK(o64, o32, o386) &&            \
                       sizeof(((struct s *)0)->m) == PICK(s64, s32, s386) &&   \
                       SAME_TYPE(__typeof__(((struct s *)0)->m), __VA_ARGS__), \
                   #s "." #m)
/* what `size` says of version 1.0, and the least the struct takes */
#define STRUCT(s, last, u64, s64, u32, s32, u386, s386)                        \
    _Static_assert(VT_UPTO(struct s, last) == PICK(u64, u32, u386) &&          \
                       sizeof(struct s) >= PICK(s64, s32, s386),               \
                   #s)
/* passed by value, so it never grows */
#define FROZEN(s, s64, s32, s386)                                              \
    _Static_assert(sizeof(struct s) == PICK(s64, s32, s386), #s)
#define NUMBER(name, value) _Static_assert((name) == (value), #name)
#define STRING(name, text) _Static_assert(SAME_TEXT(name, text), #name)

#define STR_(x) #x
#define STR(x) STR_(x)
_Static_assert(SAME_TEXT(STR(VT_PLUGIN_SYMBOL(stem)), "stem_LTX_vt_plugin_v1"),
               "name of the exported symbol");
_Static_assert(sizeof(enum vt_status_code) == sizeof(vt_status), "status");

MEMBER(vt_vm_call, size, 0, 4, 0, 4, 0, 4, uint32_t);
MEMBER(vt_vm_call, kind, 4, 4, 4, 4, 4, 4, uint32_t);
MEMBER(vt_vm_call, depth, 8, 4, 8, 4, 8, 4, uint32_t);
MEMBER(vt_vm_call, flags, 12, 4, 12, 4, 12, 4, uint32_t);
MEMBER(vt_vm_call, revision, 16, 8, 16, 8, 16, 8, uint64_t);
MEMBER(vt_vm_call, gas, 24, 8, 24, 8, 24, 8, int64_t);
MEMBER(vt_vm_call, self, 32, 32, 32, 32, 32, 32, uint8_t [32]);
MEMBER(vt_vm_call, caller, 64, 32, 64, 32, 64, 32, uint8_t [32]);
MEMBER(vt_vm_call, value_be, 96, 32, 96, 32, 96, 32, uint8_t [32]);
MEMBER(vt_vm_call, input, 128, 16, 128, 8, 128, 8, struct vt_view);
STRUCT(vt_vm_call, input, 144, 144, 136, 136, 136, 136);

MEMBER(vt_vm_result, size, 0, 4, 0, 4, 0, 4, uint32_t);
MEMBER(vt_vm_result, outcome, 4, 4, 4, 4, 4, 4, int32_t);
MEMBER(vt_vm_result, gas_left, 8, 8, 8, 8, 8, 8, int64_t);
MEMBER(vt_vm_result, gas_refund, 16, 8, 16, 8, 16, 8, int64_t);
STRUCT(vt_vm_result, gas_refund, 24, 24, 24, 24, 24, 24);

MEMBER(vt_vm_state, size, 0, 4, 0, 4, 0, 4, uint32_t);
MEMBER(vt_vm_state, reserved, 4, 4, 4, 4, 4, 4, uint32_t);
MEMBER(vt_vm_state, load, 8, 8, 8, 4, 8, 4, vt_status (*)(struct vt_xctx *x, const uint8_t account[32], const uint8_t key[32], uint8_t out[32], uint32_t *warm));
MEMBER(vt_vm_state, store, 16, 8, 12, 4, 12, 4, vt_status (*)(struct vt_xctx *x, const uint8_t account[32], const uint8_t key[32], const uint8_t value[32], uint32_t *how));
MEMBER(vt_vm_state, balance, 24, 8, 16, 4, 16, 4, vt_status (*)(struct vt_xctx *x, const uint8_t account[32], uint8_t out_be[32]));
MEMBER(vt_vm_state, code, 32, 8, 20, 4, 20, 4, vt_status (*)(struct vt_xctx *x, const uint8_t account[32], struct vt_view *out));
MEMBER(vt_vm_state, call, 40, 8, 24, 4, 24, 4, vt_status (*)(struct vt_xctx *x, const struct vt_vm_call *call, struct vt_vm_result *result, struct vt_sink *output));
MEMBER(vt_vm_state, event, 48, 8, 28, 4, 28, 4, vt_status (*)(struct vt_xctx *x, const uint8_t account[32], struct vt_tab topics, struct vt_view data));
MEMBER(vt_vm_state, block, 56, 8, 32, 4, 32, 4, vt_status (*)(struct vt_xctx *x, uint32_t field, uint8_t out[32]));
STRUCT(vt_vm_state, block, 64, 64, 36, 36, 36, 36);

MEMBER(vt_vm_engine, size, 0, 4, 0, 4, 0, 4, uint32_t);
MEMBER(vt_vm_engine, flags, 4, 4, 4, 4, 4, 4, uint32_t);
MEMBER(vt_vm_engine, bytecode, 8, 8, 8, 4, 8, 4, const char *);
MEMBER(vt_vm_engine, revision_min, 16, 8, 16, 8, 12, 8, uint64_t);
MEMBER(vt_vm_engine, revision_max, 24, 8, 24, 8, 20, 8, uint64_t);
MEMBER(vt_vm_engine, create, 32, 8, 32, 4, 28, 4, vt_status (*)(const struct vt_host *host, const struct vt_cfg *cfg, struct vt_vm **out, struct vt_err *err));
MEMBER(vt_vm_engine, destroy, 40, 8, 36, 4, 32, 4, void (*)(struct vt_vm *vm));
MEMBER(vt_vm_engine, validate, 48, 8, 40, 4, 36, 4, vt_status (*)(struct vt_vm *vm, uint64_t revision, struct vt_view code, uint32_t *verdict, struct vt_err *err));
MEMBER(vt_vm_engine, prepare, 56, 8, 44, 4, 40, 4, vt_status (*)(struct vt_vm *vm, uint64_t revision, struct vt_view code, struct vt_code **out, struct vt_err *err));
MEMBER(vt_vm_engine, release, 64, 8, 48, 4, 44, 4, void (*)(struct vt_vm *vm, struct vt_code *code));
MEMBER(vt_vm_engine, execute, 72, 8, 52, 4, 48, 4, vt_status (*)(struct vt_vm *vm, const struct vt_code *code, const struct vt_vm_state *state, struct vt_xctx *x, const struct vt_vm_call *call, struct vt_vm_result *result, struct vt_sink *output));
MEMBER(vt_vm_engine, gas_table, 80, 8, 56, 4, 52, 4, vt_status (*)(struct vt_vm *vm, uint64_t revision, struct vt_sink *out));
MEMBER(vt_vm_engine, sample, 88, 8, 60, 4, 56, 4, const char *);
MEMBER(vt_vm_engine, sample_len, 96, 8, 64, 8, 60, 8, uint64_t);
STRUCT(vt_vm_engine, sample_len, 104, 104, 72, 72, 68, 68);
MEMBER(vt_vm_engine, endless, 104, 16, 72, 8, 68, 8, struct vt_view);

STRING(VT_IF_ENGINE, "x.engine/1");
NUMBER(VT_CALL_PLAIN, 0);
NUMBER(VT_CALL_PUBLISH, 1);
NUMBER(VT_CALL_UPGRADE, 2);
NUMBER(VT_CALL_READ_ONLY, 1);
NUMBER(VT_OUT_DONE, 0);
NUMBER(VT_OUT_REVERTED, 1);
NUMBER(VT_OUT_NO_GAS, 2);
NUMBER(VT_OUT_TRAP, 3);
NUMBER(VT_OUT_NO_FUNDS, 4);
NUMBER(VT_OUT_DEPTH, 5);
NUMBER(VT_OUT_LIMIT, 6);
NUMBER(VT_STORED_SAME, 0);
NUMBER(VT_STORED_CHANGED, 1);
NUMBER(VT_STORED_NEW, 2);
NUMBER(VT_STORED_DELETED, 3);
NUMBER(VT_BLOCK_HEIGHT, 1);
NUMBER(VT_BLOCK_TIME_MS, 2);
NUMBER(VT_BLOCK_PROPOSER, 3);
NUMBER(VT_BLOCK_CHAIN, 4);
NUMBER(VT_TOPICS_MAX, 4);
