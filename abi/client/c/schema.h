/* SPDX-License-Identifier: Apache-2.0
 *
 * schema.h - what the library needs from the schemas beyond the layouts of
 * wire/record.h. core/tools/generate/templates/sdk.c.j2 makes these tables.
 */
#ifndef VT_ABI_CLIENT_C_SCHEMA_H
#define VT_ABI_CLIENT_C_SCHEMA_H

#include "ledger/ledger.h"
#include "wire/record.h"

struct sdk_field {
    const char *name; /* NULL ends a list. */
    const char *type; /* As in the schema: "hash", "u64", "text" and so on. */
    uint8_t width;
};

struct sdk_record {
    const char *name; /* NULL ends the table. A transaction's has "tx_". */
    const struct vt_record_type *type;
    const struct sdk_field *fields; /* In the order of type->fields. */
    int is_bare; /* Another record holds it as the value of its only field. */
    /* Of a transaction: */
    uint16_t kind;
    uint32_t flags;
    /* Of a state entry: */
    const struct sdk_field *key;
    enum vt_ledger_kind ledger;
    const char *domain;
    int is_ordered, ignores_scheme;
    size_t key_prefix;
};

extern const struct sdk_record sdk_records[];
/* The methods that take no `chain`. NULL ends the list. */
extern const char *const sdk_node_methods[];

#endif
