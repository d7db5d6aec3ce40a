/* SPDX-License-Identifier: Apache-2.0
 *
 * vtchain.h - the SDK for contracts in C. README.md is its manual.
 *
 * A call runs on one thread and starts from fresh memory. Whatever the SDK
 * returns stays valid until the call ends, and must not be freed. An operation
 * that the node refuses fails the call with the node's error and the line that
 * asked for it; only vt_call_with can catch an error.
 */
#ifndef VT_ABI_CONTRACT_C_SDK_VTCHAIN_H
#define VT_ABI_CONTRACT_C_SDK_VTCHAIN_H

#include "declare.h"

/* ---- Declarations. A field, a key or a parameter is (type, name). ---- */

#define VT_CONTRACT(name) const char vt_contract_name[] = #name
#define VT_RECORD(name, ...) VT_DEFINE_RECORD(name, __VA_ARGS__)
/* The constants are NAME_VALUE, such as State_open. */
#define VT_ENUM(name, ...) VT_DEFINE_ENUM(name, __VA_ARGS__)
/* Every type T has T_optional and T_list. This gives them to such a type. */
#define VT_NESTED(type) VT_DEFINE_CONTAINERS(type, true) VT_NEEDS_SEMICOLON

#define VT_CELL(type, name) VT_DEFINE_STORAGE(type, name, ) VT_NEEDS_SEMICOLON
#define VT_MAP(type, name, ...)                                                \
    VT_DEFINE_STORAGE(type, name, __VA_ARGS__)                                 \
    VT_DEFINE_ROW(type, name, __VA_ARGS__)                                     \
    VT_DEFINE_RANGE(name, name, vt_write_raw("null,"), VT_FLUSH_NEW,           \
                    __VA_ARGS__)                                               \
    VT_DEFINE_SCAN(type, name, __VA_ARGS__)
/* An index of a map by fields of its record, or by its whole value. The type of
 * an optional field is given without _optional. */
#define VT_INDEX(map, name, ...)                                               \
    VT_DEFINE_FIELD_INDEX(map, name, false, __VA_ARGS__)
#define VT_UNIQUE_INDEX(map, name, ...)                                        \
    VT_DEFINE_FIELD_INDEX(map, name, true, __VA_ARGS__)
#define VT_VALUE_INDEX(map, name, type)                                        \
    VT_DEFINE_INDEX(map, name, false, NULL, (type, value))

#define VT_EVENT(name, ...) VT_DEFINE_EVENT(name, __VA_ARGS__)
#define VT_ERROR(name) VT_DEFINE_ERROR(name)

/* These three are followed by the method's body. */
#define VT_METHOD(result, name, ...)                                           \
    VT_DEFINE_METHOD(0, result, name, __VA_ARGS__)
#define VT_VIEW(result, name, ...)                                             \
    VT_DEFINE_METHOD(VT_IS_VIEW, result, name, __VA_ARGS__)
/* flags: VT_IS_VIEW, VT_PAYABLE, VT_REENTRANT and VT_INTERNAL, joined by |. */
#define VT_METHOD_WITH(flags, result, name, ...)                               \
    VT_DEFINE_METHOD(flags, result, name, __VA_ARGS__)

/* Precedes a global or static variable that need not last beyond the call.
 * The attribute changes no code, and only marks it for the build. */
#define VT_SCRATCH __attribute__((nodebug))

/* A method of other contracts, for vt_call. */
#define VT_REMOTE(result, name, ...) VT_DEFINE_REMOTE(result, name, __VA_ARGS__)

/* ---- Storage. The name is followed by all parts of the key. ---- */

/* Returns a pointer to the entry, which is created with the type's zero if
 * there is none. One key gives one pointer, and a change through it is stored
 * when the call succeeds. */
#define vt_entry(name, ...) vt_entry_##name(true, VT_HERE VT_MORE(__VA_ARGS__))
/* Like vt_entry, but returns NULL if there is no entry. */
#define vt_find_entry(name, ...)                                               \
    vt_entry_##name(false, VT_HERE VT_MORE(__VA_ARGS__))

/* Returns a copy of the value, or the type's zero if there is none. */
#define vt_get(name, ...) vt_get_##name(VT_HERE VT_MORE(__VA_ARGS__))
/* Returns a copy of the value as an optional. */
#define vt_find(name, ...) vt_find_##name(VT_HERE VT_MORE(__VA_ARGS__))
/* The last argument is the value. */
#define vt_put(name, ...) vt_put_##name(VT_HERE, __VA_ARGS__)
#define vt_delete(name, ...) vt_delete_##name(VT_HERE VT_MORE(__VA_ARGS__))

/* Moves a NAME_scan to its next entry in key order, and returns false at the
 * end. The caller zeroes the scan and sets some of these members:
 *
 *   limit    the most entries to visit; nothing is visited without it
 *   prefix   visit only keys that share this many first parts with `key`
 *   after    start after `key`
 *   key      a member for each part; afterwards the entry's key, beside `value`
 */
#define vt_next(name, scan) vt_next_##name(VT_HERE, scan)

/* A range of a map or of an index. The caller zeroes it and sets some of these:
 *
 *   limit      as for a scan
 *   reverse    visit the highest key first
 *   match      the first parts, which every row must have, as optionals
 *   from, to   bounds for the parts that follow; `to` is not included
 *   after      start after this cursor
 *
 * vt_next_in sets `key` and `value` to the map's next row, and `after` to its
 * cursor. It returns false at the end. */
#define VT_RANGE(name) struct vt_range_##name
#define vt_next_in(name, range) vt_advance_##name(VT_HERE, range)

/* ---- Events, errors and logs ---- */

#define vt_emit(event, ...) vt_emit_##event(VT_HERE VT_MORE(__VA_ARGS__))
/* Undoes the call. It does not return. */
#define vt_fail(error, message) vt_fail_at(VT_HERE, vt_error_##error, message)
#define vt_require(condition, error, message)                                  \
    ((condition) ? (void)0 : vt_fail(error, message))
/* Fails with a struct vt_error that vt_call_with has caught. */
#define vt_rethrow(error) vt_fail_at(VT_HERE, (error).name, (error).message)
#define vt_log(text) vt_log_at(VT_HERE, text)

/* ---- The call and the chain ---- */

struct vt_context {
    vt_address self;
    vt_address_optional owner;
    vt_int height, time_ms;
    vt_string chain;
    vt_asset asset; /* the asset and the amount came with the call */
    vt_amount amount;
};

struct vt_context vt_context(void);
vt_address vt_caller(void);

/* The names of the chain's native assets. Compare assets with strcmp. */
vt_asset vt_token(void);
vt_asset vt_gas_asset(void);

#define vt_balance(account, asset) vt_balance_at(VT_HERE, account, asset)
/* Pays from the contract's balance. No code of the receiver runs. */
#define vt_transfer(to, amount, asset)                                         \
    vt_transfer_at(VT_HERE, to, amount, asset)
/* Returns a vt_string_list. */
#define vt_roles(account) vt_roles_at(VT_HERE, account)
/* These take and return vt_bytes. They are variadic only so that an argument
 * can be a compound literal. */
#define vt_sha256(...) vt_hash_at(VT_HERE, "sha256", __VA_ARGS__)
#define vt_keccak256(...) vt_hash_at(VT_HERE, "keccak256", __VA_ARGS__)
#define vt_sm3(...) vt_hash_at(VT_HERE, "sm3", __VA_ARGS__)
/* Takes the scheme, and the public key, the message and the signature as
 * vt_bytes. Returns the signer as a vt_address_optional. */
#define vt_verify(...) vt_verify_at(VT_HERE, __VA_ARGS__)

/* ---- Calls and timers ---- */

#define vt_call(method, contract, ...)                                         \
    vt_remote_##method(                                                        \
        VT_HERE, &(struct vt_call){.to = (contract)} VT_MORE(__VA_ARGS__))
/* Takes a pointer to a struct vt_call instead of an address. */
#define vt_call_with(method, options, ...)                                     \
    vt_remote_##method(VT_HERE, options VT_MORE(__VA_ARGS__))
/* Calls a method of this contract at a later time. Returns the timer's id. */
#define vt_schedule(method, time_ms, gas, ...)                                 \
    vt_schedule_##method(VT_HERE, time_ms, gas VT_MORE(__VA_ARGS__))
#define vt_cancel(timer) vt_cancel_at(VT_HERE, timer)

/* ---- Values ---- */

bool vt_same_address(vt_address a, vt_address b);
/* Takes a lower-case address of this chain. The node checks its checksum when
 * it is used. */
#define vt_parse_address(text) vt_parse_address_at(VT_HERE, text)
/* Returns the decimal digits, because printf has no format for amounts. */
vt_string vt_amount_text(vt_amount amount);
/* Formats like printf. */
vt_string vt_format(const char *format, ...)
    __attribute__((format(printf, 1, 2)));

/* Adds an item to a list, which starts as {0}. */
#define vt_append(list, ...)                                                   \
    do {                                                                       \
        __auto_type vt_list = (list);                                          \
        __typeof__(*vt_list->items) vt_item = __VA_ARGS__;                     \
        vt_list->items = vt_reserve(vt_list->items, vt_list->count,            \
                                    &vt_list->capacity, sizeof vt_item);       \
        vt_list->items[vt_list->count++] = vt_item;                            \
    } while (0)

/* ---- What the macros above call ---- */

void vt_log_at(const char *where, vt_string text);
vt_amount vt_balance_at(const char *where, vt_address account, vt_asset asset);
void vt_transfer_at(const char *where, vt_address to, vt_amount amount,
                    vt_asset asset);
vt_string_list vt_roles_at(const char *where, vt_address account);
vt_bytes vt_hash_at(const char *where, const char *algorithm, vt_bytes data);
vt_address_optional vt_verify_at(const char *where, vt_string scheme,
                                 vt_bytes public_key, vt_bytes message,
                                 vt_bytes signature);
void vt_cancel_at(const char *where, vt_int timer);
vt_address vt_parse_address_at(const char *where, vt_string text);

#endif
