/* SPDX-License-Identifier: Apache-2.0
 *
 * description.h - an application that is described as records and roles, and
 * the contract that is generated from it. Thread: any.
 */
#ifndef VT_MODULES_APPLICATIONS_CLI_DESCRIPTION_H
#define VT_MODULES_APPLICATIONS_CLI_DESCRIPTION_H

#include "json/json.h"

#define VT_DESCRIPTION_BYTES_MAX 65536u
#define VT_DESCRIPTION_OUTPUT_MAX 1048576u /* of a generated file */
#define VT_DESCRIPTION_NAME_MAX 20u
#define VT_DESCRIPTION_RECORDS_MAX 8u
#define VT_DESCRIPTION_LIST_MAX 16u /* of roles, fields and choices */

/* A rule has a bit for each role, and these. Without a bit it admits nobody. */
#define VT_RULE_ANYONE (1u << VT_DESCRIPTION_LIST_MAX)
#define VT_RULE_OWNER (VT_RULE_ANYONE << 1)
#define VT_RULE_CREATOR (VT_RULE_ANYONE << 2)

struct vt_described_type {
    const char *name;
    const char *abi;       /* NULL for a choice, which gets an enum */
    const char *check;     /* NULL, or the contract's function that checks it */
    const char *sample[2]; /* two values for the tests, as JSON */
};

struct vt_described_name {
    const char *text;
    char capital[VT_DESCRIPTION_NAME_MAX + 1]; /* with a capital first letter */
};

struct vt_described_names {
    size_t count;
    struct vt_described_name at[VT_DESCRIPTION_LIST_MAX];
};

struct vt_described_field {
    const struct vt_described_type *type;
    struct vt_described_names choices;
    int is_optional;
    uint32_t change;
};

struct vt_described_record {
    struct vt_described_names field_names;
    struct vt_described_field fields[VT_DESCRIPTION_LIST_MAX];
    uint32_t create;
};

struct vt_description {
    struct vt_described_names roles, record_names;
    struct vt_described_record records[VT_DESCRIPTION_RECORDS_MAX];
};

/* Fills a zeroed description, which borrows its names from json. Returns VT_OK,
 * or VT_E_INVALID with the path of the faulty value. */
vt_status vt_description_read(const struct vt_json *json,
                              struct vt_description *out, struct vt_err *err);

/* Each appends a file's text, and leaves a failure in out->failed. */
void vt_description_put_contract(const struct vt_description *d,
                                 struct vt_buf *out);
void vt_description_put_tests(const struct vt_description *d,
                              struct vt_buf *out);
void vt_description_put_wording(const struct vt_description *d,
                                struct vt_buf *out);

#endif
