/* SPDX-License-Identifier: Apache-2.0
 *
 * interface.h - the interface description of a contract, and the check of JSON
 * values against its types. docs/contract-abi.md defines both; they are
 * consensus rules.
 *
 * An interface is immutable, owns everything that it points to, and may be
 * shared between threads. A function that checks something returns VT_OK,
 * VT_E_INVALID with the place and the cause in `err`, or VT_E_NOMEM. It appends
 * to `out`, and returns VT_E_LIMIT if that is full.
 */
#ifndef VT_MODULES_CONTRACTS_INTERFACE_H
#define VT_MODULES_CONTRACTS_INTERFACE_H

#include "base/arena.h"
#include "ledger/ledger.h"

/* Ranges, indexes, migrations with a version, and wording. */
#define VT_RULES_CONTRACT_DATA 3u

#define VT_KEY_PARTS_MAX 4u
#define VT_FIELDS_MAX 64u /* parameters or fields */

enum vt_type_kind {
    VT_TYPE_BOOL,
    VT_TYPE_INT32,
    VT_TYPE_INT,
    VT_TYPE_AMOUNT,
    VT_TYPE_BIGINT,
    VT_TYPE_DECIMAL,
    VT_TYPE_STRING,
    VT_TYPE_BYTES,
    VT_TYPE_ADDRESS,
    VT_TYPE_ASSET,
    VT_TYPE_OPTIONAL,
    VT_TYPE_LIST,
    VT_TYPE_RECORD,
    VT_TYPE_ENUM
};

struct vt_type {
    enum vt_type_kind kind;
    struct vt_view text;                      /* as written: "Holder[]" */
    const struct vt_type *item;               /* of an optional or a list */
    const struct vt_declaration *declaration; /* of a record or an enum */
};

/* A parameter, a field, a part of a key (no name) or an enum value (no type).
 */
struct vt_typed_name {
    struct vt_view name;
    const struct vt_type *type;
};

enum vt_declaration_flag {
    VT_METHOD_VIEW = 1,
    VT_METHOD_PAYABLE = 2,
    VT_METHOD_REENTRANT = 4,
    VT_METHOD_INTERNAL = 8,
    VT_DECLARATION_ENUM = 16,
    VT_INDEX_UNIQUE = 32,
    /* A view or an event that is open to callers with the right `own`. */
    VT_DECLARATION_CUSTOMERS = 64
};

/* A type, a storage, a method, an event, an error or an index. An index is
 * named "storage.index". Its members are its fields, whose types are never
 * optional, and then the parts of the storage's key. The value itself is a
 * field without a name. */
struct vt_declaration {
    struct vt_view name;
    struct vt_typed_name *members;
    uint32_t count, flags;
    const struct vt_type *result;   /* a storage's value; NULL for none */
    struct vt_hash topic;           /* of an event */
    struct vt_declaration *indexes; /* of a storage */
    uint32_t index_count;
    /* Of a storage: its converter to the interface's data version, or NULL. */
    const struct vt_declaration *converter;
    uint32_t converts_to; /* the data version of a converter, or else 0 */
};

struct vt_declarations {
    struct vt_declaration *items;
    uint32_t count;
};

struct vt_interface {
    struct vt_view text, name;
    struct vt_declarations types, storage, methods, events, errors;
    uint32_t data_version; /* 0 if it has none, which counts as 1 */
    struct vt_arena arena;
};

vt_status vt_interface_parse(struct vt_view text, struct vt_interface **out,
                             struct vt_err *err);
/* The same, but it refuses what that rule version does not know. */
vt_status vt_interface_parse_under(uint32_t rule_version, struct vt_view text,
                                   struct vt_interface **out,
                                   struct vt_err *err);
/* For the parser: sets `converter` and `converts_to`. Returns 0 with `err`. */
int vt_interface_find_converters(struct vt_interface *interface,
                                 struct vt_err *err);
void vt_interface_free(struct vt_interface *interface);
/* Returns NULL if there is none of that name. */
const struct vt_declaration *vt_declaration_find(
    const struct vt_declarations *list, struct vt_view name);
/* Returns the parameter or field of that name, or NULL. */
const struct vt_typed_name *vt_member_find(const struct vt_declaration *d,
                                           struct vt_view name);
/* The type without its question mark, if it has one. */
static inline const struct vt_type *vt_type_required(const struct vt_type *type)
{
    return type->kind == VT_TYPE_OPTIONAL ? type->item : type;
}
/* Takes the index's own name. Returns NULL if there is none. */
const struct vt_declaration *vt_storage_find_index(
    const struct vt_declaration *storage, struct vt_view name);
/* Checks that `next` keeps what callers and stored values of `old` rely on. It
 * does not look for a `migrate` method. */
vt_status vt_interface_check_upgrade(const struct vt_interface *old,
                                     const struct vt_interface *next,
                                     struct vt_err *err);

#define VT_UPGRADE_LOOK_BACK 1000u /* versions */

/* An upgrade under VT_RULES_CONTRACT_DATA. */
struct vt_upgrade {
    /* The caller sets these. */
    const struct vt_interface *old, *next;
    uint64_t versions;   /* how many the contract has had */
    int is_same_package; /* as the one that it runs now */
    /* The newest of its last VT_UPGRADE_LOOK_BACK versions that had this
     * package, or 0. Version 1 is the deployment. */
    uint64_t former_version;
    int (*is_empty)(void *ctx, const struct vt_declaration *storage);
    void *ctx;

    int raises_version, runs_migrate;
};
/* Decides whether the upgrade is allowed, and what it runs. Returns VT_TX_DONE,
 * or VT_TX_INCOMPATIBLE or VT_TX_BAD_MIGRATION with the reason in `err`. */
uint32_t vt_upgrade_judge(struct vt_upgrade *upgrade, struct vt_err *err);

/* Writes the canonical form of a JSON value. */
vt_status vt_value_check(const struct vt_rules *rules,
                         const struct vt_type *type, struct vt_view json,
                         struct vt_buf *out, struct vt_err *err);
/* Writes the canonical form of ["method", argument...]. *method is NULL if the
 * interface has no such method. */
vt_status vt_input_check(const struct vt_rules *rules,
                         const struct vt_interface *interface,
                         struct vt_view json,
                         const struct vt_declaration **method,
                         struct vt_buf *out, struct vt_err *err);

/* Encodes a JSON array of all parts of a key, or of its first ones, as the key
 * of a `storage` entry or a prefix of such keys. */
vt_status vt_storage_key_encode(const struct vt_rules *rules,
                                const struct vt_declaration *storage,
                                struct vt_view json, struct vt_buf *out,
                                struct vt_err *err);
/* Writes the parts of such a key as JSON values, each followed by a comma.
 * Returns 0 if the key was written with other types. */
int vt_storage_key_decode(const struct vt_declaration *storage,
                          struct vt_view key, struct vt_buf *out);

#endif
