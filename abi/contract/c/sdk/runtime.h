/* SPDX-License-Identifier: Apache-2.0
 *
 * runtime.h - the basic types, and the functions that declarations expand to.
 * Contracts include vtchain.h, whose rules for memory and errors apply here.
 *
 * There is one request being written and one answer being read. No code of the
 * contract runs in between, so both are global.
 */
#ifndef VT_ABI_CONTRACT_C_SDK_RUNTIME_H
#define VT_ABI_CONTRACT_C_SDK_RUNTIME_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

typedef bool vt_bool;
typedef int32_t vt_int32;
typedef int64_t vt_int;
/* Overflow and implicit conversions that lose the value fail the call. */
typedef unsigned __int128 vt_amount;
/* These four are terminated by a NUL. */
typedef const char *vt_string;
typedef const char *vt_bigint;
typedef const char *vt_decimal;
typedef const char *vt_asset;

typedef struct {
    const uint8_t *data;
    size_t length;
} vt_bytes;

/* Only the SDK makes addresses, so they are written without escaping. */
typedef struct {
    const char *text;
    size_t length;
} vt_address;

struct vt_error {
    vt_string name, message; /* both are NULL after a success */
};

struct vt_call {
    vt_address to;
    vt_amount amount;
    vt_asset asset;
    vt_int gas; /* 0 gives the callee all that is left */
    /* If set, it receives the callee's error, and the result is zero. */
    struct vt_error *error;
};

enum vt_method_flag {
    VT_IS_VIEW = 1,
    VT_PAYABLE = 2,
    VT_REENTRANT = 4,
    VT_INTERNAL = 8
};

/* ---- The interface ---- */

enum vt_kind {
    VT_KIND_RECORD,
    VT_KIND_ENUM,
    VT_KIND_STORAGE,
    VT_KIND_METHOD,
    VT_KIND_EVENT,
    VT_KIND_ERROR,
    VT_KIND_INDEX
};

/* The name of a type is that of `inner`, if there is one, and then `text`. */
struct vt_type {
    const struct vt_type *inner;
    const char *text;
};

struct vt_member {
    const char *name;
    const struct vt_type *type;
};

struct vt_declaration {
    enum vt_kind kind;
    const char *name, *where;
    const char *map; /* of an index */
    bool is_unique;
    const struct vt_member *members; /* up to one without a name */
    const struct vt_type *result;
    unsigned flags;
    void (*invoke)(void);
    struct vt_declaration *next;
};

extern const char vt_contract_name[];

/* Can another contract call this one while it runs? */
extern bool vt_is_reentrant;

/* Constructors call this while the code is loaded. */
void vt_declare(struct vt_declaration *declaration);

/* ---- Requests ---- */

enum vt_operation {
    VT_OP_INPUT,
    VT_OP_RETURN,
    VT_OP_FAIL,
    VT_OP_GET,
    VT_OP_PUT,
    VT_OP_SCAN,
    VT_OP_CALLER,
    VT_OP_CONTEXT,
    VT_OP_BALANCE,
    VT_OP_TRANSFER,
    VT_OP_CALL,
    VT_OP_EMIT,
    VT_OP_SCHEDULE,
    VT_OP_CANCEL,
    VT_OP_HASH,
    VT_OP_VERIFY,
    VT_OP_ROLES,
    VT_OP_LOG,
    VT_OP_ASSETS,
    VT_OP_RANGE
};

/* The "file:line" that a failure in the current request is blamed on. */
extern const char *vt_where;

void vt_begin(const char *where);
/* Sends the request and starts to read its answer. */
void vt_request(enum vt_operation operation);
/* Like vt_request, but ignores entries. If `error` is set, it returns false
 * after an error. */
bool vt_send(enum vt_operation operation, struct vt_error *error);
_Noreturn void vt_fail_at(const char *where, const char *error,
                          vt_string message);

void vt_begin_call(const char *where, const struct vt_call *call,
                   const char *method);
bool vt_finish_call(const struct vt_call *call);

/* ---- Entries ---- */

/* Tells whether an update may write to the buffer of a list. If not, a list
 * that differs is replaced. */
typedef bool (*vt_guard)(vt_bytes buffer);

/* Storage keeps no identities, so an update sets this if a pointer into the old
 * value may no longer lead to the same item. */
extern bool vt_is_uncertain;

struct vt_codec {
    const char *map;
    size_t size;
    void (*read)(void *value); /* it reads null as the type's zero */
    void (*write)(const void *value);
    /* Assigns field by field, so that pointers into lists stay valid. */
    void (*update)(void *value, const void *fresh, vt_guard may_write);
};

/* The entries to write: those that storage lacks, also those whose place in an
 * index may have changed, or all that have changed. */
enum vt_flush { VT_FLUSH_NEW, VT_FLUSH_INDEXED, VT_FLUSH_ALL };

/* This is NULL until the call has an entry. A contract without entries thus
 * has none of their code. */
extern const struct vt_entries {
    bool (*request)(enum vt_operation operation, struct vt_error *error);
    void (*flush)(const char *map, enum vt_flush which);
    /* Starts to read the entry of the key that was written, if there is one. */
    bool (*read)(void);
} * vt_entries;

/* Returns the entry of the key that was written, or NULL. */
void *vt_open_entry(const struct vt_codec *codec, bool may_create);
/* From now on, assets are spelled as the node does, so that all spellings of a
 * key give one entry. The names are NULL until then. */
void vt_resolve_assets(void);
extern vt_asset vt_token_name, vt_gas_name;

/* ---- Scans and memory ---- */

/* The rows that a scan has read ahead. */
struct vt_page {
    char *next;
    uint32_t changes; /* the writes and calls before they were read */
    bool was_outdated;
};

/* Requests a page of at most `limit` entries, and works as vt_resume_page. */
bool vt_finish_scan(enum vt_operation operation, vt_int limit,
                    struct vt_page *page);
/* Starts to read the next entry of a page. Returns false at its end, and if the
 * storage may have changed. */
bool vt_resume_page(struct vt_page *page);
/* Counts a part of a range's bound, which must be the next one. */
void vt_count_part(int part, int *count);

void *vt_allocate(size_t size);
/* Returns `items`, or a larger copy, with room for one more. */
void *vt_reserve(void *items, size_t count, size_t *capacity, size_t size);

/* ---- JSON. Every value is written and read with the comma after it. ---- */

/* Clears the request. The second function returns what has been written. */
void vt_write_start(void);
vt_bytes vt_written(void);
/* Replaces the request with a copy of an earlier result of vt_written. */
void vt_write_again(vt_bytes request);
/* Are the two values in the request equal? `middle` is the length that
 * vt_written gave after the first. */
bool vt_wrote_twice(size_t middle);
void vt_write_raw(const char *text);
/* Replaces the last comma with a bracket. */
void vt_write_close(char bracket);
/* Writes a C name in camelCase. The compiler knows the length of a literal. */
#define vt_write_name(name) vt_write_sized_name(name, __builtin_strlen(name))
void vt_write_sized_name(const char *name, size_t length);
void vt_write_field(const char *name);
void vt_write_enum(const struct vt_member *values, unsigned count,
                   unsigned value);

/* Reading terminates and unescapes strings in place. */
extern char *vt_input;

bool vt_read_null(void);
void vt_read_open(char bracket);
/* Consumes the bracket if it comes next. */
bool vt_read_close(char bracket);
/* Reads a field's name and the colon. */
vt_string vt_read_field(void);
unsigned vt_read_enum(const struct vt_member *values);
void vt_skip_value(void);
/* Is `text` the camelCase form of the C name? */
bool vt_is_name(vt_string text, const char *name);

/* Every type T has T_read, T_write, T_zero, T_type and vt_update_T. */
vt_bool vt_bool_read(void);
void vt_bool_write(vt_bool value);
vt_int32 vt_int32_read(void);
void vt_int32_write(vt_int32 value);
vt_int vt_int_read(void);
void vt_int_write(vt_int value);
vt_amount vt_amount_read(void);
void vt_amount_write(vt_amount value);
vt_string vt_string_read(void);
void vt_string_write(vt_string value);
vt_bytes vt_bytes_read(void);
void vt_bytes_write(vt_bytes value);
vt_address vt_address_read(void);
void vt_address_write(vt_address value);
#define vt_bigint_read vt_string_read
#define vt_bigint_write vt_string_write
#define vt_decimal_read vt_string_read
#define vt_decimal_write vt_string_write
/* NULL is the token. */
vt_asset vt_asset_read(void);
void vt_asset_write(vt_asset value);

#endif
