/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_module.h - the functions behind the `commands` of the schemas, whose rows
 * are generated. Each returns an exit code. Thread: main.
 */
#ifndef VT_CLI_CMD_MODULE_H
#define VT_CLI_CMD_MODULE_H

#include "cli/table.h"
#include "ledger/query.h"

#define LOOKUP_OPTIONS                                                         \
    CHAIN, TIMEOUT, FLAG("proof", "print a proof that can be verified offline")
#define SCAN_OPTIONS                                                           \
    CHAIN, COUNT("count", "50", "1..200", "entries on a page"),                \
        TEXT("after", "", "CURSOR", VT_COMPLETE_NONE,                          \
             "`next` of the last page")

/* docs/modules.md explains these types, and the members of both structs. */
enum vt_cli_input_type {
    VT_INPUT_PLAIN,
    VT_INPUT_ACCOUNT,
    VT_INPUT_ASSET,
    VT_INPUT_AMOUNT,
    VT_INPUT_GAS,
    VT_INPUT_ADDRESSES
};

/* An argument or an option. A NULL name ends a list of them. */
struct vt_cli_input {
    const char *name, *field;
    enum vt_cli_input_type type;
    const char *option, *none, *invalid; /* may be NULL */
    size_t position;                     /* of an argument */
};

/* A method, and how its result is printed. */
struct vt_cli_view {
    const char *method;
    int is_scan;
    const struct vt_column *fields, *columns;
    size_t field_count, column_count;
    const char *rows, *empty;
};

/* Parses *text. In place of a hash, a file is hashed; *text is then `hex`. */
int vt_cli_module_parse(struct vt_cli *cli, const struct vt_field_type *field,
                        const char **text, char hex[2 * VT_HASH_LEN + 1],
                        struct vt_field_value *out);
/* A field without an input is zero or empty. */
int vt_cli_module_send(struct vt_cli *cli, uint16_t kind,
                       const struct vt_cli_input *inputs);
int vt_cli_module_call(struct vt_cli *cli, const struct vt_cli_view *view,
                       const struct vt_cli_input *inputs);
/* The arguments are the parts of the key. For `verify`, a proof follows. */
int vt_cli_module_query(struct vt_cli *cli, const char *method);
int vt_cli_module_verify(struct vt_cli *cli, const char *method);

#endif
