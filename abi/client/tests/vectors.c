/* SPDX-License-Identifier: Apache-2.0
 *
 * vectors.c - prints test vectors for the client SDKs: for every record of the
 * schemas, some encodings and the values that the node's codec reads from them.
 * Each line is a JSON object; ../README.md describes the form of its values.
 */
#include "base/bytes.h"
#include "base/rng.h"
#include "ledger/module.h"
#include "wire/record.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#define VECTORS_PER_RECORD 6
#define ATTEMPTS_MAX 100000
#define RECORD_BYTES_MAX 65536u

static void put_record(const struct vt_record_type *type, struct vt_rng *rng,
                       struct vt_buf *out);
static void print_record(const struct vt_record_type *type, const void *value);

static void put_number(uint64_t number, size_t width, struct vt_buf *out)
{
    uint8_t bytes[8];

    vt_put_u64(bytes, number);
    (void)vt_buf_put(out, bytes, width);
}

static uint64_t pick_small(const struct vt_field_type *f, struct vt_rng *rng)
{
    const uint64_t span = f->max - f->min;

    return f->min + vt_rng_below(rng, (span < 3 ? span : 3) + 1);
}

static uint64_t pick_integer(const struct vt_field_type *f, struct vt_rng *rng)
{
    size_t count = 0;

    while (f->values != NULL && f->values[count].name != NULL) {
        count++;
    }
    if (count > 0) {
        return f->values[vt_rng_below(rng, count)].value;
    }
    return vt_rng_chance(rng, 1, 2) ? pick_small(f, rng)
                                    : f->max & vt_rng_u64(rng);
}

/* Letters of one case pass the checks of names; other bytes are rarely UTF-8.
 */
static void put_bytes(uint64_t len, struct vt_rng *rng, struct vt_buf *out)
{
    static const struct {
        unsigned first, count;
    } ranges[] = {{'a', 26}, {'A', 26}, {0, 256}};
    const uint64_t range = vt_rng_below(rng, 3);

    for (uint64_t i = 0; i < len; i++) {
        put_number(ranges[range].first + vt_rng_below(rng, ranges[range].count),
                   1, out);
    }
}

/* Returns the number of an integer field, which may select later fields. */
static uint64_t put_field(const struct vt_field_type *f, struct vt_rng *rng,
                          struct vt_buf *out)
{
    const uint64_t number = f->layout == VT_LAYOUT_INTEGER
                                ? pick_integer(f, rng)
                                : pick_small(f, rng);

    if (f->layout == VT_LAYOUT_AMOUNT || f->layout == VT_LAYOUT_FIXED) {
        put_bytes(f->size, rng, out);
    } else if (f->layout == VT_LAYOUT_RECORD) {
        put_record(f->record, rng, out);
    } else {
        put_number(number, f->width, out);
    }
    if (f->layout == VT_LAYOUT_VIEW || f->layout == VT_LAYOUT_STRING) {
        put_bytes(number, rng, out);
    } else if (f->layout == VT_LAYOUT_LIST || f->layout == VT_LAYOUT_ARRAY) {
        for (uint64_t i = 0; i < number; i++) {
            put_record(f->record, rng, out);
        }
    }
    return number;
}

static void put_record(const struct vt_record_type *type, struct vt_rng *rng,
                       struct vt_buf *out)
{
    uint64_t first = 0;

    put_number(type->tag, type->tag != 0, out);
    for (uint32_t i = 0; i < type->field_count; i++) {
        const struct vt_field_type *f = &type->fields[i];

        if (i == 0) {
            first = put_field(f, rng, out);
        } else if (f->variants == 0 || (f->variants >> first & 1) != 0) {
            (void)put_field(f, rng, out);
        }
    }
}

static void print_hex(struct vt_view bytes)
{
    printf("\"0x");
    for (size_t i = 0; i < bytes.len; i++) {
        printf("%02x", bytes.ptr[i]);
    }
    printf("\"");
}

static void print_elements(const struct vt_field_type *f, const uint8_t *value)
{
    const uint8_t *at = value + f->offset;
    struct vt_view list = {NULL, 0};
    union vt_any_record element;
    uint32_t count;

    memcpy(&count, value + f->count_offset, sizeof count);
    if (f->layout == VT_LAYOUT_LIST) {
        memcpy(&list, at, sizeof list);
    }
    printf("[");
    for (size_t i = 0; i < count; i++) {
        printf("%s", i > 0 ? "," : "");
        if (f->layout == VT_LAYOUT_LIST) {
            (void)vt_record_take(f->record, &list, &element);
            print_record(f->record, &element);
        } else {
            print_record(f->record, at + i * f->record->size);
        }
    }
    printf("]");
}

static void print_field(const struct vt_field_type *f, const uint8_t *value)
{
    const void *at = value + f->offset;
    char text[91];

    if (f->layout == VT_LAYOUT_INTEGER && f->values != NULL) {
        printf("\"%s\"", vt_field_value_name(f, vt_field_integer(f, value)));
    } else if (f->layout == VT_LAYOUT_INTEGER) {
        printf("\"%" PRIu64 "n\"", vt_field_integer(f, value));
    } else if (f->layout == VT_LAYOUT_AMOUNT) {
        vt_amount_format(*(const struct vt_amount *)at, 0, text);
        printf("\"%sn\"", text);
    } else if (f->layout == VT_LAYOUT_FIXED && f->size == VT_ADDRESS_LEN) {
        (void)vt_address_format("vt", at, text);
        printf("\"%s\"", text);
    } else if (f->layout == VT_LAYOUT_FIXED) {
        print_hex(vt_view_of(at, f->size));
    } else if (f->layout == VT_LAYOUT_VIEW) {
        print_hex(*(const struct vt_view *)at);
    } else if (f->layout == VT_LAYOUT_STRING) {
        print_hex(vt_view_str(at));
    } else if (f->layout == VT_LAYOUT_RECORD) {
        print_record(f->record, at);
    } else {
        print_elements(f, value);
    }
}

static void print_record(const struct vt_record_type *type, const void *value)
{
    for (uint32_t i = 0; i < type->field_count; i++) {
        if (vt_field_is_present(type, &type->fields[i], value)) {
            printf("%s\"%s\":", i > 0 ? "," : "{", type->fields[i].name);
            print_field(&type->fields[i], value);
        }
    }
    printf("}");
}

/* Returns the number of vectors that it printed. */
static int print_vectors(size_t index, struct vt_rng *rng)
{
    const struct vt_record_type *type = vt_record_types[index];
    struct vt_buf bytes = VT_BUF_INIT(RECORD_BYTES_MAX);
    union vt_any_record value;
    int count = 0;

    for (int i = 0; i < ATTEMPTS_MAX && count < VECTORS_PER_RECORD; i++) {
        vt_buf_clear(&bytes);
        put_record(type, rng, &bytes);
        if (vt_record_decode(type, vt_buf_view(&bytes), &value) == VT_OK) {
            printf("{\"record\":%zu,\"name\":\"%s\",\"bytes\":", index,
                   type->name);
            print_hex(vt_buf_view(&bytes));
            printf(",\"value\":");
            print_record(type, &value);
            printf("}\n");
            count++;
        }
    }
    vt_buf_fini(&bytes);
    return count;
}

int main(void)
{
    struct vt_rng rng;

    vt_rng_init(&rng, 1);
    for (size_t i = 0; vt_record_types[i] != NULL; i++) {
        if (print_vectors(i, &rng) == 0) {
            (void)fprintf(stderr, "no random input was a valid %s\n",
                          vt_record_types[i]->name);
            return 1;
        }
    }
    return 0;
}
