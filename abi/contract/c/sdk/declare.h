/* SPDX-License-Identifier: Apache-2.0
 *
 * declare.h - what the declarations of vtchain.h expand to: typed functions
 * that read and write JSON, and a constructor that adds the declaration to the
 * interface. The linker drops the functions that a contract does not use.
 */
#ifndef VT_ABI_CONTRACT_C_SDK_DECLARE_H
#define VT_ABI_CONTRACT_C_SDK_DECLARE_H

#include "runtime.h"

/* Macro arguments here are types and names, which cannot be parenthesised. */
/* NOLINTBEGIN(bugprone-macro-parentheses) */
/* clang-format off */

/* ---- Preprocessor tools ---- */

#define VT_QUOTE(x) #x
#define VT_TEXT(x) VT_QUOTE(x)
#define VT_HERE __FILE__ ":" VT_TEXT(__LINE__)
#define VT_MORE(...) __VA_OPT__(,) __VA_ARGS__
#define VT_NEEDS_SEMICOLON struct vt_declaration
#define VT_FUNCTION __attribute__((unused)) static
#define VT_CONSTANT __attribute__((unused)) static const

/* VT_EACH(m, x, a, b) is m(x, a) m(x, b). Each rescan expands one more item,
 * which is enough for 64 of them. */
#define VT_SCAN_1(...) __VA_ARGS__
#define VT_SCAN_4(...) VT_SCAN_1(VT_SCAN_1(VT_SCAN_1(VT_SCAN_1(__VA_ARGS__))))
#define VT_SCAN_16(...) VT_SCAN_4(VT_SCAN_4(VT_SCAN_4(VT_SCAN_4(__VA_ARGS__))))
#define VT_SCAN_64(...) VT_SCAN_16(VT_SCAN_16(VT_SCAN_16(VT_SCAN_16(__VA_ARGS__))))
#define VT_PARENTHESES ()
#define VT_AGAIN() VT_STEP
#define VT_STEP(m, x, item, ...)                                               \
    m(x, item) __VA_OPT__(VT_AGAIN VT_PARENTHESES(m, x, __VA_ARGS__))
#define VT_EACH(m, x, ...) __VA_OPT__(VT_SCAN_64(VT_STEP(m, x, __VA_ARGS__)))

/* VT_PAIRS(m, (type, name), ...) is m(type, name) ... */
#define VT_APPLY(m, pair) m pair
#define VT_PAIRS(m, ...) VT_EACH(VT_APPLY, m, __VA_ARGS__)

/* The same for a macro that starts with a comma, without the first comma. */
#define VT_DROP_FIRST(first, ...) __VA_ARGS__
#define VT_REST(...) VT_DROP_FIRST(__VA_ARGS__)
#define VT_JOINED(m, ...) VT_REST(first VT_PAIRS(m, __VA_ARGS__))

/* Chooses between two macros or expressions by whether the type is void. */
#define VT_PROBE_void ,
#define VT_THIRD(a, b, c, ...) c
#define VT_CHOOSE(...) VT_THIRD(__VA_ARGS__)
#define VT_IF_VOID(type, yes, no) VT_CHOOSE(VT_PROBE_##type, yes, no, )

/* ---- What a (type, name) pair becomes ---- */

#define VT_AS_MEMBER(T, name) {#name, &T##_type},
#define VT_AS_FIELD(T, name) T name;
#define VT_AS_PARAMETER(T, name) , T name
/* The prefix keeps a parameter from hiding a function of the same name. */
#define VT_AS_INPUT(T, name) , T vt_input_##name
#define VT_AS_ARGUMENT(T, name) , vt_input_##name
#define VT_READ_INPUT(T, name) T vt_input_##name = T##_read();
#define VT_WRITE_INPUT(T, name) T##_write(vt_input_##name);

#define VT_REGISTER(id, ...)                                                   \
    __attribute__((constructor)) static void vt_register_##id(void)            \
    {                                                                          \
        static struct vt_declaration vt_it = {.where = VT_HERE, __VA_ARGS__};  \
        vt_declare(&vt_it);                                                    \
    }
#define VT_MEMBERS(id, ...)                                                    \
    static const struct vt_member vt_members_##id[] = {                        \
        VT_PAIRS(VT_AS_MEMBER, __VA_ARGS__) {NULL, NULL}};

/* ---- Types ---- */

/* These let VT_DEFINE_STORAGE check its types at compile time. */
enum vt_use { VT_USE_ARGUMENT, VT_USE_STORED, VT_USE_KEY };

#define VT_DEFINE_TYPE(T, inner, text, use, ...)                               \
    VT_CONSTANT struct vt_type T##_type = {inner, text};                       \
    enum { T##_use = use };                                                    \
    VT_FUNCTION T T##_zero(void) { return __VA_ARGS__; }

#define VT_DEFINE_OPTIONAL(T, O, has_parts)                                    \
    typedef struct { bool present; T value; } O;                               \
    VT_DEFINE_TYPE(O, &T##_type, "?", VT_USE_ARGUMENT, (O){false, T##_zero()}) \
    VT_FUNCTION O O##_read(void)                                               \
    {                                                                          \
        return vt_read_null() ? O##_zero() : (O){true, T##_read()};            \
    }                                                                          \
    VT_FUNCTION void O##_write(O vt_it)                                        \
    {                                                                          \
        vt_it.present ? T##_write(vt_it.value) : vt_write_raw("null,");        \
    }                                                                          \
    VT_FUNCTION void vt_update_##O(O *vt_old, O vt_it, vt_guard vt_may_write)  \
    {                                                                          \
        if (vt_old->present && vt_it.present) {                                \
            vt_update_##T(&vt_old->value, vt_it.value, vt_may_write);          \
        } else {                                                               \
            vt_is_uncertain |= (has_parts) && vt_old->present;                 \
            *vt_old = vt_it;                                                   \
        }                                                                      \
    }

#define VT_DEFINE_LIST(T, L, has_parts)                                        \
    typedef struct { T *items; size_t count, capacity; } L;                    \
    VT_DEFINE_TYPE(L, &T##_type, "[]", VT_USE_STORED, (L){NULL, 0, 0})         \
    VT_FUNCTION L L##_read(void)                                               \
    {                                                                          \
        L vt_it = L##_zero();                                                  \
        for (vt_read_open('['); !vt_read_close(']'); vt_it.count++) {          \
            vt_it.items = vt_reserve(vt_it.items, vt_it.count,                 \
                                     &vt_it.capacity, sizeof(T));              \
            vt_it.items[vt_it.count] = T##_read();                             \
        }                                                                      \
        return vt_it;                                                          \
    }                                                                          \
    VT_FUNCTION void L##_write(L vt_it)                                        \
    {                                                                          \
        vt_write_raw("[");                                                     \
        for (size_t vt_i = 0; vt_i < vt_it.count; vt_i++) {                    \
            T##_write(vt_it.items[vt_i]);                                      \
        }                                                                      \
        vt_write_close(']');                                                   \
    }                                                                          \
    VT_FUNCTION bool vt_starts_with_##L(L vt_it, L vt_start)                   \
    {                                                                          \
        if (vt_it.count < vt_start.count) { return false; }                    \
        vt_it.count = vt_start.count;                                          \
        vt_write_start();                                                      \
        L##_write(vt_start);                                                   \
        size_t vt_middle = vt_written().length;                                \
        L##_write(vt_it);                                                      \
        return vt_wrote_twice(vt_middle);                                      \
    }                                                                          \
    VT_FUNCTION void vt_update_##L(L *vt_old, L vt_it, vt_guard vt_may_write)  \
    {                                                                          \
        size_t vt_room = vt_old->count > vt_old->capacity ? vt_old->count      \
                                                          : vt_old->capacity;  \
        if (!vt_may_write((vt_bytes){(const uint8_t *)vt_old->items,           \
                                     vt_room * sizeof(T)})) {                  \
            if (vt_old->count != vt_it.count ||                                \
                !vt_starts_with_##L(vt_it, *vt_old)) {                         \
                vt_is_uncertain = true;                                        \
                *vt_old = vt_it;                                               \
            }                                                                  \
            return;                                                            \
        }                                                                      \
        vt_is_uncertain |= (has_parts) && !vt_starts_with_##L(vt_it, *vt_old); \
        for (size_t vt_i = 0; vt_i < vt_it.count; vt_i++) {                    \
            if (vt_i < vt_old->count) {                                        \
                vt_update_##T(&vt_old->items[vt_i], vt_it.items[vt_i],         \
                              vt_may_write);                                   \
            } else {                                                           \
                vt_old->items = vt_reserve(vt_old->items, vt_i,                \
                                           &vt_old->capacity, sizeof(T));      \
                vt_old->items[vt_i] = vt_it.items[vt_i];                       \
            }                                                                  \
        }                                                                      \
        vt_old->count = vt_it.count;                                           \
    }

#define VT_DEFINE_CONTAINERS(T, has_parts)                                     \
    VT_DEFINE_OPTIONAL(T, T##_optional, has_parts)                             \
    VT_DEFINE_LIST(T, T##_list, has_parts)

#define VT_DEFINE_BASIC(T, text, use, ...)                                     \
    VT_DEFINE_TYPE(T, NULL, text, use, __VA_ARGS__)                            \
    VT_FUNCTION void vt_update_##T(T *vt_old, T vt_it, vt_guard vt_may_write)  \
    {                                                                          \
        (void)vt_may_write;                                                    \
        *vt_old = vt_it;                                                       \
    }                                                                          \
    VT_DEFINE_CONTAINERS(T, false)

VT_DEFINE_BASIC(vt_bool, "bool", VT_USE_KEY, false)
VT_DEFINE_BASIC(vt_int32, "int32", VT_USE_KEY, 0)
VT_DEFINE_BASIC(vt_int, "int", VT_USE_KEY, 0)
VT_DEFINE_BASIC(vt_amount, "amount", VT_USE_KEY, 0)
VT_DEFINE_BASIC(vt_bigint, "bigint", VT_USE_STORED, "0")
VT_DEFINE_BASIC(vt_decimal, "decimal", VT_USE_STORED, "0")
VT_DEFINE_BASIC(vt_string, "string", VT_USE_KEY, "")
VT_DEFINE_BASIC(vt_bytes, "bytes", VT_USE_KEY, (vt_bytes){NULL, 0})
VT_DEFINE_BASIC(vt_address, "address", VT_USE_KEY, (vt_address){"", 0})
VT_DEFINE_BASIC(vt_asset, "asset", VT_USE_KEY, NULL)

#define VT_ZERO_FIELD(T, name) T##_zero(),
#define VT_READ_FIELD(T, name)                                                 \
    if (vt_is_name(vt_field, #name)) { vt_it.name = T##_read(); continue; }
#define VT_WRITE_FIELD(T, name) vt_write_field(#name); T##_write(vt_it.name);
#define VT_UPDATE_FIELD(T, name)                                               \
    vt_update_##T(&vt_old->name, vt_it.name, vt_may_write);

/* Fields are read by name, because another contract or an earlier version of
 * this one may have written more or fewer of them. */
#define VT_DEFINE_RECORD(T, ...)                                               \
    typedef struct T { VT_PAIRS(VT_AS_FIELD, __VA_ARGS__) } T;                 \
    VT_FUNCTION T T##_zero(void);                                              \
    VT_FUNCTION T T##_read(void)                                               \
    {                                                                          \
        T vt_it = T##_zero();                                                  \
        for (vt_read_open('{'); !vt_read_close('}');) {                        \
            vt_string vt_field = vt_read_field();                              \
            VT_PAIRS(VT_READ_FIELD, __VA_ARGS__)                               \
            vt_skip_value();                                                   \
        }                                                                      \
        return vt_it;                                                          \
    }                                                                          \
    VT_FUNCTION void T##_write(T vt_it)                                        \
    {                                                                          \
        vt_write_raw("{");                                                     \
        VT_PAIRS(VT_WRITE_FIELD, __VA_ARGS__)                                  \
        vt_write_close('}');                                                   \
    }                                                                          \
    VT_FUNCTION void vt_update_##T(T *vt_old, T vt_it, vt_guard vt_may_write)  \
    {                                                                          \
        VT_PAIRS(VT_UPDATE_FIELD, __VA_ARGS__)                                 \
    }                                                                          \
    VT_DEFINE_TYPE(T, NULL, #T, VT_USE_STORED,                                 \
                   (T){VT_PAIRS(VT_ZERO_FIELD, __VA_ARGS__)})                  \
    VT_DEFINE_CONTAINERS(T, true)                                              \
    VT_MEMBERS(type_##T, __VA_ARGS__)                                          \
    VT_REGISTER(type_##T, .kind = VT_KIND_RECORD, .name = #T,                  \
                .members = vt_members_type_##T)                                \
    VT_NEEDS_SEMICOLON

#define VT_AS_CONSTANT(T, value) T##_##value,
#define VT_AS_VALUE(T, value) {#value, NULL},

#define VT_DEFINE_ENUM(T, ...)                                                 \
    typedef enum T { VT_EACH(VT_AS_CONSTANT, T, __VA_ARGS__) } T;              \
    static const struct vt_member vt_values_##T[] = {                          \
        VT_EACH(VT_AS_VALUE, T, __VA_ARGS__) {NULL, NULL}};                    \
    VT_FUNCTION T T##_read(void) { return (T)vt_read_enum(vt_values_##T); }    \
    VT_FUNCTION void T##_write(T vt_it)                                        \
    {                                                                          \
        vt_write_enum(vt_values_##T,                                           \
                      sizeof vt_values_##T / sizeof(struct vt_member) - 1,     \
                      (unsigned)vt_it);                                        \
    }                                                                          \
    VT_DEFINE_BASIC(T, #T, VT_USE_KEY, (T)0)                                   \
    VT_REGISTER(type_##T, .kind = VT_KIND_ENUM, .name = #T,                    \
                .members = vt_values_##T)                                      \
    VT_NEEDS_SEMICOLON

/* ---- Storage ---- */

#define VT_CHECK_KEY(T, name)                                                  \
    _Static_assert((int)T##_use == VT_USE_KEY,                                 \
                   "a key is a bool, an integer, an amount, a string, bytes, " \
                   "an address, an asset or an enum, but not " #T);
#define VT_COUNT_KEY(T, name) +1
#define VT_OR_IS_ASSET(T, name) || &T##_type == &vt_asset_type
#define VT_WRITE_KEY(N, ...)                                                   \
    vt_begin(vt_at); vt_write_name(#N); VT_PAIRS(VT_WRITE_INPUT, __VA_ARGS__)
#define VT_AT_AND(...) const char *vt_at VT_PAIRS(VT_AS_INPUT, __VA_ARGS__)

#define VT_DEFINE_STORAGE(T, N, ...)                                           \
    _Static_assert((int)T##_use != VT_USE_ARGUMENT,                            \
                   "a stored value cannot be optional; vt_find tells whether " \
                   "it is present");                                           \
    _Static_assert(0 VT_PAIRS(VT_COUNT_KEY, __VA_ARGS__) <= 4,                 \
                   "a key has at most four parts");                            \
    VT_PAIRS(VT_CHECK_KEY, __VA_ARGS__)                                        \
    VT_FUNCTION T vt_get_##N(VT_AT_AND(__VA_ARGS__))                           \
    {                                                                          \
        VT_WRITE_KEY(N, __VA_ARGS__)                                           \
        vt_request(VT_OP_GET);                                                 \
        return vt_read_null() ? T##_zero() : T##_read();                       \
    }                                                                          \
    VT_FUNCTION T##_optional vt_find_##N(VT_AT_AND(__VA_ARGS__))               \
    {                                                                          \
        VT_WRITE_KEY(N, __VA_ARGS__)                                           \
        vt_request(VT_OP_GET);                                                 \
        return T##_optional_read();                                            \
    }                                                                          \
    VT_FUNCTION void vt_put_##N(VT_AT_AND(__VA_ARGS__), T vt_value)            \
    {                                                                          \
        VT_WRITE_KEY(N, __VA_ARGS__)                                           \
        T##_write(vt_value);                                                   \
        vt_request(VT_OP_PUT);                                                 \
    }                                                                          \
    VT_FUNCTION void vt_delete_##N(VT_AT_AND(__VA_ARGS__))                     \
    {                                                                          \
        VT_WRITE_KEY(N, __VA_ARGS__)                                           \
        vt_write_raw("null,");                                                 \
        vt_request(VT_OP_PUT);                                                 \
    }                                                                          \
    VT_FUNCTION void vt_decode_##N(void *vt_it)                                \
    {                                                                          \
        *(T *)vt_it = vt_read_null() ? T##_zero() : T##_read();                \
    }                                                                          \
    VT_FUNCTION void vt_encode_##N(const void *vt_it)                          \
    {                                                                          \
        T##_write(*(T const *)vt_it);                                          \
    }                                                                          \
    VT_FUNCTION void vt_assign_##N(void *vt_old, const void *vt_it,            \
                                   vt_guard vt_may_write)                      \
    {                                                                          \
        vt_update_##T((T *)vt_old, *(T const *)vt_it, vt_may_write);           \
    }                                                                          \
    VT_FUNCTION T *vt_entry_##N(bool vt_may_create, VT_AT_AND(__VA_ARGS__))    \
    {                                                                          \
        static const struct vt_codec vt_codec = {                              \
            #N, sizeof(T), vt_decode_##N, vt_encode_##N, vt_assign_##N};       \
        if (false VT_PAIRS(VT_OR_IS_ASSET, __VA_ARGS__)) {                     \
            vt_resolve_assets();                                               \
        }                                                                      \
        VT_WRITE_KEY(N, __VA_ARGS__)                                           \
        return vt_open_entry(&vt_codec, vt_may_create);                        \
    }                                                                          \
    VT_MEMBERS(storage_##N, __VA_ARGS__)                                       \
    VT_REGISTER(storage_##N, .kind = VT_KIND_STORAGE, .name = #N,              \
                .members = vt_members_storage_##N, .result = &T##_type)

#define VT_WRITE_PART(T, name)                                                 \
    if (vt_parts-- > 0) { T##_write(vt_scan->key.name); }

#define VT_DEFINE_SCAN(T, N, ...)                                              \
    typedef struct {                                                           \
        vt_int limit;                                                          \
        int prefix;                                                            \
        bool after;                                                            \
        struct vt_key_##N key;                                                 \
        T value;                                                               \
        struct vt_page page;                                                   \
    } N##_scan;                                                                \
    VT_FUNCTION void vt_write_parts_##N(const N##_scan *vt_scan, int vt_parts) \
    {                                                                          \
        vt_write_raw("[");                                                     \
        VT_PAIRS(VT_WRITE_PART, __VA_ARGS__)                                   \
        vt_write_close(']');                                                   \
    }                                                                          \
    VT_FUNCTION bool vt_next_##N(const char *vt_at, N##_scan *vt_scan)         \
    {                                                                          \
        if (vt_scan->limit <= 0) { return false; }                             \
        if (vt_entries != NULL) { vt_entries->flush(#N, VT_FLUSH_NEW); }       \
        vt_begin(vt_at);                                                       \
        if (!vt_resume_page(&vt_scan->page)) {                                 \
            vt_write_name(#N);                                                 \
            vt_write_parts_##N(vt_scan, vt_scan->prefix);                      \
            vt_scan->after ? vt_write_parts_##N(vt_scan, 4)                    \
                           : vt_write_raw("null,");                            \
            if (!vt_finish_scan(VT_OP_SCAN, vt_scan->limit, &vt_scan->page)) { \
                return false;                                                  \
            }                                                                  \
        }                                                                      \
        vt_scan->value = vt_read_row_##N(&vt_scan->key);                       \
        vt_read_close(']');                                                    \
        vt_scan->page.next = vt_input;                                         \
        vt_scan->after = true;                                                 \
        vt_scan->limit--;                                                      \
        return true;                                                           \
    }                                                                          \
    VT_NEEDS_SEMICOLON

#define VT_AS_OPTIONAL_FIELD(T, name) T##_optional name;
#define VT_READ_KEY(T, name) vt_key->name = T##_read();
#define VT_WRITE_ROW_KEY(T, name) T##_write(vt_key->name);
#define VT_WRITE_BOUND(T, name)                                                \
    if (vt_it->name.present) {                                                 \
        vt_count_part(vt_part, &vt_count);                                     \
        T##_write(vt_it->name.value);                                          \
    }                                                                          \
    vt_part++;

/* What the scans of a map and of its indexes share. The value of a row that has
 * an entry comes from there, because it may be newer. */
#define VT_DEFINE_ROW(T, N, ...)                                               \
    struct vt_key_##N { VT_PAIRS(VT_AS_FIELD, __VA_ARGS__) };                  \
    typedef T vt_value_##N;                                                    \
    VT_FUNCTION T vt_read_row_##N(struct vt_key_##N *vt_key)                   \
    {                                                                          \
        VT_PAIRS(VT_READ_KEY, __VA_ARGS__)                                     \
        T vt_value = T##_read();                                               \
        if (vt_entries != NULL) {                                              \
            char *vt_rest = vt_input;                                          \
            vt_write_start();                                                  \
            vt_write_name(#N);                                                 \
            VT_PAIRS(VT_WRITE_ROW_KEY, __VA_ARGS__)                            \
            if (vt_entries->read()) { vt_value = T##_read(); }                 \
            vt_input = vt_rest;                                                \
        }                                                                      \
        return vt_value;                                                       \
    }

/* N is the map M or one of its indexes, and `write_index` writes which. */
#define VT_DEFINE_RANGE(M, N, write_index, which, ...)                         \
    struct vt_bound_##N { VT_PAIRS(VT_AS_OPTIONAL_FIELD, __VA_ARGS__) };       \
    struct vt_range_##N {                                                      \
        vt_int limit;                                                          \
        bool reverse;                                                          \
        struct vt_bound_##N match, from, to;                                   \
        vt_string after;                                                       \
        struct vt_key_##M key;                                                 \
        vt_value_##M value;                                                    \
        struct vt_page page;                                                   \
    };                                                                         \
    VT_FUNCTION int vt_write_bound_##N(const struct vt_bound_##N *vt_it,       \
                                       int vt_count)                           \
    {                                                                          \
        int vt_part = 0;                                                       \
        vt_write_raw("[");                                                     \
        VT_PAIRS(VT_WRITE_BOUND, __VA_ARGS__)                                  \
        vt_write_close(']');                                                   \
        return vt_count;                                                       \
    }                                                                          \
    VT_FUNCTION bool vt_advance_##N(const char *vt_at,                         \
                                    struct vt_range_##N *vt_it)                \
    {                                                                          \
        if (vt_it->limit <= 0) { return false; }                               \
        if (vt_entries != NULL) { vt_entries->flush(#M, which); }              \
        vt_begin(vt_at);                                                       \
        if (!vt_resume_page(&vt_it->page)) {                                   \
            vt_write_name(#M);                                                 \
            write_index;                                                       \
            int vt_matched = vt_write_bound_##N(&vt_it->match, 0);             \
            vt_write_bound_##N(&vt_it->from, vt_matched);                      \
            vt_write_bound_##N(&vt_it->to, vt_matched);                        \
            vt_string_write(vt_it->after);                                     \
            vt_bool_write(vt_it->reverse);                                     \
            if (!vt_finish_scan(VT_OP_RANGE, vt_it->limit, &vt_it->page)) {    \
                return false;                                                  \
            }                                                                  \
        }                                                                      \
        vt_it->value = vt_read_row_##M(&vt_it->key);                           \
        vt_it->after = vt_string_read();                                       \
        vt_read_close(']');                                                    \
        vt_it->page.next = vt_input;                                           \
        vt_it->limit--;                                                        \
        return true;                                                           \
    }

#define VT_DEFINE_INDEX(M, N, unique, fields, ...)                             \
    VT_DEFINE_RANGE(M, N, vt_write_name(#N), VT_FLUSH_INDEXED, __VA_ARGS__)    \
    VT_REGISTER(index_##N, .kind = VT_KIND_INDEX, .name = #N, .map = #M,       \
                .is_unique = (unique), .members = (fields))                    \
    VT_NEEDS_SEMICOLON

#define VT_DEFINE_FIELD_INDEX(M, N, unique, ...)                               \
    VT_MEMBERS(index_##N, __VA_ARGS__)                                         \
    VT_DEFINE_INDEX(M, N, unique, vt_members_index_##N, __VA_ARGS__)

/* ---- Events, errors and methods ---- */

#define VT_DEFINE_EVENT(N, ...)                                                \
    VT_FUNCTION void vt_emit_##N(VT_AT_AND(__VA_ARGS__))                       \
    {                                                                          \
        VT_WRITE_KEY(N, __VA_ARGS__)                                           \
        vt_request(VT_OP_EMIT);                                                \
    }                                                                          \
    VT_MEMBERS(event_##N, __VA_ARGS__)                                         \
    VT_REGISTER(event_##N, .kind = VT_KIND_EVENT, .name = #N,                  \
                .members = vt_members_event_##N)                               \
    VT_NEEDS_SEMICOLON

#define VT_DEFINE_ERROR(N)                                                     \
    static const char vt_error_##N[] = #N;                                     \
    VT_REGISTER(error_##N, .kind = VT_KIND_ERROR, .name = vt_error_##N)        \
    VT_NEEDS_SEMICOLON

#define VT_RETURN_NOTHING(R, call) call;
#define VT_RETURN_VALUE(R, call)                                               \
    R vt_result = call;                                                        \
    vt_begin(VT_HERE);                                                         \
    R##_write(vt_result);                                                      \
    vt_request(VT_OP_RETURN);

#define VT_DEFINE_METHOD(F, R, N, ...)                                         \
    static R N(VT_JOINED(VT_AS_PARAMETER, __VA_ARGS__));                       \
    static void vt_invoke_##N(void)                                            \
    {                                                                          \
        VT_PAIRS(VT_READ_INPUT, __VA_ARGS__)                                   \
        VT_IF_VOID(R, VT_RETURN_NOTHING, VT_RETURN_VALUE)(                     \
            R, N(VT_JOINED(VT_AS_ARGUMENT, __VA_ARGS__)))                      \
    }                                                                          \
    VT_FUNCTION vt_int vt_schedule_##N(const char *vt_at, vt_int vt_time,      \
        vt_int vt_gas VT_PAIRS(VT_AS_INPUT, __VA_ARGS__))                      \
    {                                                                          \
        vt_begin(vt_at);                                                       \
        vt_int_write(vt_time);                                                 \
        vt_write_raw("[");                                                     \
        vt_write_name(#N);                                                     \
        VT_PAIRS(VT_WRITE_INPUT, __VA_ARGS__)                                  \
        vt_write_close(']');                                                   \
        vt_int_write(vt_gas);                                                  \
        vt_request(VT_OP_SCHEDULE);                                            \
        return vt_int_read();                                                  \
    }                                                                          \
    VT_MEMBERS(method_##N, __VA_ARGS__)                                        \
    VT_REGISTER(method_##N, .kind = VT_KIND_METHOD, .name = #N,                \
                .members = vt_members_method_##N,                              \
                .result = VT_IF_VOID(R, NULL, &R##_type), .flags = (F),        \
                .invoke = vt_invoke_##N)                                       \
    static R N(VT_JOINED(VT_AS_PARAMETER, __VA_ARGS__))

#define VT_IGNORE_ANSWER(R) vt_finish_call(vt_options);
#define VT_READ_ANSWER(R)                                                      \
    return vt_finish_call(vt_options) ? R##_read() : R##_zero();

#define VT_DEFINE_REMOTE(R, N, ...)                                            \
    VT_FUNCTION R vt_remote_##N(const char *vt_at,                             \
        const struct vt_call *vt_options VT_PAIRS(VT_AS_INPUT, __VA_ARGS__))   \
    {                                                                          \
        vt_begin_call(vt_at, vt_options, #N);                                  \
        VT_PAIRS(VT_WRITE_INPUT, __VA_ARGS__)                                  \
        VT_IF_VOID(R, VT_IGNORE_ANSWER, VT_READ_ANSWER)(R)                     \
    }                                                                          \
    VT_NEEDS_SEMICOLON

/* clang-format on */
/* NOLINTEND(bugprone-macro-parentheses) */

#endif
