/* SPDX-License-Identifier: Apache-2.0
 *
 * record.h - the strict codec for every record that a schema declares.
 *
 * The generator describes each C struct with these tables, and wraps the
 * functions below as vt_NAME_encode, vt_NAME_decode and vt_NAME_take. A value
 * has exactly one encoding. Decoded views borrow from the input. Thread: any.
 */
#ifndef VT_WIRE_RECORD_H
#define VT_WIRE_RECORD_H

#include "wire/tx.h"

enum vt_layout {
    VT_LAYOUT_INTEGER, /* `width` bytes, little-endian */
    VT_LAYOUT_AMOUNT,
    VT_LAYOUT_FIXED,  /* `size` bytes */
    VT_LAYOUT_VIEW,   /* a length and bytes, held as a struct vt_view */
    VT_LAYOUT_STRING, /* the same without NUL bytes, held as a C string */
    VT_LAYOUT_LIST,   /* a count and records, which stay encoded in a view */
    VT_LAYOUT_ARRAY,  /* the same, decoded into a C array */
    VT_LAYOUT_RECORD
};

struct vt_named_value {
    const char *name; /* NULL ends the list */
    uint32_t value;
};

struct vt_field_type {
    const char *name;
    enum vt_layout layout;
    uint16_t offset, size, count_offset; /* in the C struct */
    /* Encoded bytes of the integer, length or count. With 0, the field takes
     * the rest of the input. */
    uint8_t width;
    uint8_t is_ascending;
    /* The last field of an entry, an integer, has no bytes while it is 0. */
    uint8_t omits_zero;
    /* If not 0, the field exists only when the record's first field has a value
     * whose bit is set here. */
    uint32_t variants;
    uint64_t min, max; /* of the integer, length or count */
    const struct vt_named_value *values;
    const struct vt_record_type *record;
    int (*check)(struct vt_view bytes); /* is not called for empty bytes */
};

struct vt_record_type {
    const char *name;
    uint16_t size;
    uint8_t tag;     /* the first byte of a state entry; 0 for other records */
    uint8_t borrows; /* the struct contains views */
    uint32_t field_count;
    const struct vt_field_type *fields;
    int (*is_valid)(const void *value); /* a rule across fields, or NULL */
};

/* Space for a decoded record of any type. */
union vt_any_record {
    max_align_t alignment;
    uint8_t bytes[4096];
};

/* Appends the value without validating it. Returns out->failed. */
vt_status vt_record_encode(const struct vt_record_type *type, const void *value,
                           struct vt_buf *out);
/* Returns VT_OK, or VT_E_CORRUPT with *out zeroed. */
vt_status vt_record_decode(const struct vt_record_type *type,
                           struct vt_view bytes, void *out);
/* Decodes the first record of a list and advances the list. Returns 0 at the
 * end. */
int vt_record_take(const struct vt_record_type *type, struct vt_view *list,
                   void *out);

/* In these functions, `value` is the record that contains the field. */
int vt_field_is_present(const struct vt_record_type *type,
                        const struct vt_field_type *field, const void *value);
uint64_t vt_field_integer(const struct vt_field_type *field, const void *value);
/* Returns NULL if the field does not name this number. */
const char *vt_field_value_name(const struct vt_field_type *field,
                                uint64_t number);

/* The elements of a list of addresses, which need no decoding. */
static inline const struct vt_address *vt_address_list(struct vt_view list)
{
    return (const struct vt_address *)list.ptr;
}

#endif
