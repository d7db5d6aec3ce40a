/* SPDX-License-Identifier: Apache-2.0
 *
 * abi-freeze-x.evm.c - the draft in vt/evm.h, as assertions. Made by
 * tests/abi/make-freeze; compiled, never run. A draft may change, but then its
 * id gets the next number, so that hosts refuse what was built for the old one.
 * When this no longer compiles, change the id and call `make abi-drafts`.
 */
#include <vt/vt.h>

/* rows of a table */
/* clang-format off */
/* NOLINTBEGIN(bugprone-branch-clone,bugprone-sizeof-expression,misc-redundant-expression): generated comparisons of constants */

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

MEMBER(vt_evm_block, size, 0, 4, 0, 4, 0, 4, uint32_t);
MEMBER(vt_evm_block, reserved, 4, 4, 4, 4, 4, 4, uint32_t);
MEMBER(vt_evm_block, chain_id, 8, 8, 8, 8, 8, 8, uint64_t);
MEMBER(vt_evm_block, number, 16, 8, 16, 8, 16, 8, uint64_t);
MEMBER(vt_evm_block, time, 24, 8, 24, 8, 24, 8, uint64_t);
MEMBER(vt_evm_block, gas_limit, 32, 8, 32, 8, 32, 8, uint64_t);
MEMBER(vt_evm_block, random, 40, 32, 40, 32, 40, 32, uint8_t [32]);
MEMBER(vt_evm_block, base_fee, 72, 32, 72, 32, 72, 32, uint8_t [32]);
MEMBER(vt_evm_block, blob_base_fee, 104, 32, 104, 32, 104, 32, uint8_t [32]);
MEMBER(vt_evm_block, coinbase, 136, 20, 136, 20, 136, 20, uint8_t [VT_EVM_ADDRESS_LEN]);
MEMBER(vt_evm_block, reserved2, 156, 4, 156, 4, 156, 4, uint32_t);
STRUCT(vt_evm_block, reserved2, 160, 160, 160, 160, 160, 160);

MEMBER(vt_evm_transaction, size, 0, 4, 0, 4, 0, 4, uint32_t);
MEMBER(vt_evm_transaction, flags, 4, 4, 4, 4, 4, 4, uint32_t);
MEMBER(vt_evm_transaction, revision, 8, 8, 8, 8, 8, 8, uint64_t);
MEMBER(vt_evm_transaction, gas_limit, 16, 8, 16, 8, 16, 8, uint64_t);
MEMBER(vt_evm_transaction, nonce, 24, 8, 24, 8, 24, 8, uint64_t);
MEMBER(vt_evm_transaction, value, 32, 32, 32, 32, 32, 32, uint8_t [32]);
MEMBER(vt_evm_transaction, gas_price, 64, 32, 64, 32, 64, 32, uint8_t [32]);
MEMBER(vt_evm_transaction, sender, 96, 20, 96, 20, 96, 20, uint8_t [VT_EVM_ADDRESS_LEN]);
MEMBER(vt_evm_transaction, to, 116, 20, 116, 20, 116, 20, uint8_t [VT_EVM_ADDRESS_LEN]);
MEMBER(vt_evm_transaction, origin, 136, 20, 136, 20, 136, 20, uint8_t [VT_EVM_ADDRESS_LEN]);
MEMBER(vt_evm_transaction, type, 156, 4, 156, 4, 156, 4, uint32_t);
MEMBER(vt_evm_transaction, input, 160, 16, 160, 8, 160, 8, struct vt_view);
MEMBER(vt_evm_transaction, access_list, 176, 16, 168, 8, 168, 8, struct vt_view);
MEMBER(vt_evm_transaction, authorizations, 192, 16, 176, 8, 176, 8, struct vt_view);
STRUCT(vt_evm_transaction, authorizations, 208, 208, 184, 184, 184, 184);

MEMBER(vt_evm_result, size, 0, 4, 0, 4, 0, 4, uint32_t);
MEMBER(vt_evm_result, outcome, 4, 4, 4, 4, 4, 4, uint32_t);
MEMBER(vt_evm_result, gas_used, 8, 8, 8, 8, 8, 8, uint64_t);
MEMBER(vt_evm_result, gas_run, 16, 8, 16, 8, 16, 8, uint64_t);
MEMBER(vt_evm_result, created, 24, 20, 24, 20, 24, 20, uint8_t [VT_EVM_ADDRESS_LEN]);
MEMBER(vt_evm_result, reserved, 44, 4, 44, 4, 44, 4, uint32_t);
STRUCT(vt_evm_result, reserved, 48, 48, 48, 48, 48, 48);

MEMBER(vt_evm_account, size, 0, 4, 0, 4, 0, 4, uint32_t);
MEMBER(vt_evm_account, flags, 4, 4, 4, 4, 4, 4, uint32_t);
MEMBER(vt_evm_account, nonce, 8, 8, 8, 8, 8, 8, uint64_t);
MEMBER(vt_evm_account, balance, 16, 32, 16, 32, 16, 32, uint8_t [32]);
MEMBER(vt_evm_account, code_hash, 48, 32, 48, 32, 48, 32, uint8_t [32]);
STRUCT(vt_evm_account, code_hash, 80, 80, 80, 80, 80, 80);

MEMBER(vt_evm_message, size, 0, 4, 0, 4, 0, 4, uint32_t);
MEMBER(vt_evm_message, kind, 4, 4, 4, 4, 4, 4, uint32_t);
MEMBER(vt_evm_message, flags, 8, 4, 8, 4, 8, 4, uint32_t);
MEMBER(vt_evm_message, depth, 12, 4, 12, 4, 12, 4, uint32_t);
MEMBER(vt_evm_message, gas, 16, 8, 16, 8, 16, 8, uint64_t);
MEMBER(vt_evm_message, value, 24, 32, 24, 32, 24, 32, uint8_t [32]);
MEMBER(vt_evm_message, from, 56, 20, 56, 20, 56, 20, uint8_t [VT_EVM_ADDRESS_LEN]);
MEMBER(vt_evm_message, to, 76, 20, 76, 20, 76, 20, uint8_t [VT_EVM_ADDRESS_LEN]);
MEMBER(vt_evm_message, input, 96, 16, 96, 8, 96, 8, struct vt_view);
STRUCT(vt_evm_message, input, 112, 112, 104, 104, 104, 104);

MEMBER(vt_evm_ending, size, 0, 4, 0, 4, 0, 4, uint32_t);
MEMBER(vt_evm_ending, outcome, 4, 4, 4, 4, 4, 4, uint32_t);
MEMBER(vt_evm_ending, gas_left, 8, 8, 8, 8, 8, 8, uint64_t);
MEMBER(vt_evm_ending, output, 16, 16, 16, 8, 16, 8, struct vt_view);
STRUCT(vt_evm_ending, output, 32, 32, 24, 24, 24, 24);

MEMBER(vt_evm_host, size, 0, 4, 0, 4, 0, 4, uint32_t);
MEMBER(vt_evm_host, reserved, 4, 4, 4, 4, 4, 4, uint32_t);
MEMBER(vt_evm_host, block, 8, 8, 8, 4, 8, 4, const struct vt_evm_block *);
MEMBER(vt_evm_host, account, 16, 8, 12, 4, 12, 4, vt_status (*)(struct vt_evm_host *host, const uint8_t address[20], struct vt_evm_account *out));
MEMBER(vt_evm_host, code, 24, 8, 16, 4, 16, 4, vt_status (*)(struct vt_evm_host *host, const uint8_t address[20], struct vt_view *out));
MEMBER(vt_evm_host, load, 32, 8, 20, 4, 20, 4, vt_status (*)(struct vt_evm_host *host, const uint8_t address[20], const uint8_t slot[32], uint8_t out[32]));
MEMBER(vt_evm_host, store, 40, 8, 24, 4, 24, 4, vt_status (*)(struct vt_evm_host *host, const uint8_t address[20], const uint8_t slot[32], const uint8_t value[32], struct vt_evm_ending *answer));
MEMBER(vt_evm_host, set_nonce, 48, 8, 28, 4, 28, 4, vt_status (*)(struct vt_evm_host *host, const uint8_t address[20], uint64_t nonce));
MEMBER(vt_evm_host, set_code, 56, 8, 32, 4, 32, 4, vt_status (*)(struct vt_evm_host *host, const uint8_t address[20], struct vt_view code));
MEMBER(vt_evm_host, burn, 64, 8, 36, 4, 36, 4, vt_status (*)(struct vt_evm_host *host, const uint8_t address[20]));
MEMBER(vt_evm_host, log, 72, 8, 40, 4, 40, 4, vt_status (*)(struct vt_evm_host *host, const uint8_t address[20], struct vt_view topics, struct vt_view data, struct vt_evm_ending *answer));
MEMBER(vt_evm_host, block_hash, 80, 8, 44, 4, 44, 4, vt_status (*)(struct vt_evm_host *host, uint64_t number, uint8_t out[32]));
MEMBER(vt_evm_host, enter, 88, 8, 48, 4, 48, 4, vt_status (*)(struct vt_evm_host *host, const struct vt_evm_message *message, struct vt_evm_ending *answer));
MEMBER(vt_evm_host, leave, 96, 8, 52, 4, 52, 4, vt_status (*)(struct vt_evm_host *host, const struct vt_evm_ending *ending));
MEMBER(vt_evm_host, call, 104, 8, 56, 4, 56, 4, vt_status (*)(struct vt_evm_host *host, const struct vt_evm_message *message, struct vt_evm_ending *answer));
STRUCT(vt_evm_host, call, 112, 112, 60, 60, 60, 60);

STRING(VT_EVM_BYTECODE, "evm");
NUMBER(VT_EVM_ADDRESS_LEN, 20);
NUMBER(VT_EVM_INVALID, 16);
NUMBER(VT_EVM_CREATES, 1);
NUMBER(VT_EVM_CHECK, 2);
NUMBER(VT_EVM_INNER, 4);
NUMBER(VT_EVM_READ_ONLY, 8);
NUMBER(VT_EVM_UNCAPPED, 16);
NUMBER(VT_EVM_HAS_STORAGE, 1);
NUMBER(VT_EVM_FOREIGN, 2);
NUMBER(VT_EVM_KEY_REPLACED, 4);
NUMBER(VT_EVM_KEY_REVOKED, 8);
NUMBER(VT_EVM_CREATE, 240);
NUMBER(VT_EVM_CALL, 241);
NUMBER(VT_EVM_CALLCODE, 242);
NUMBER(VT_EVM_DELEGATECALL, 244);
NUMBER(VT_EVM_CREATE2, 245);
NUMBER(VT_EVM_STATICCALL, 250);
NUMBER(VT_EVM_SELFDESTRUCT, 255);
/* NOLINTEND(bugprone-branch-clone,bugprone-sizeof-expression,misc-redundant-expression) */
