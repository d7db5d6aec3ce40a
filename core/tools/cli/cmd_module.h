/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_module.h - the functions behind the `commands` of the schemas, whose rows
 * are generated. Each returns an exit code. Thread: main.
 */
#ifndef VT_CLI_CMD_MODULE_H
#define VT_CLI_CMD_MODULE_H

#include "base/arena.h"
#include "cli/table.h"
#include "cli/tx.h"
#include "ledger/query.h"

#define LOOKUP_OPTIONS                                                         \
    CHAIN, TIMEOUT, FLAG("proof", "print a proof that can be verified offline")
#define SCAN_OPTIONS                                                           \
    CHAIN, COUNT("count", "50", "1..200", "entries on a page"),                \
        TEXT("after", "", "CURSOR", VT_COMPLETE_NONE,                          \
             "`next` of the last page")

/* The parameters for --count and --after. */
#define PAGE_PARAMS(cli)                                                       \
    AS_NUMBER("count", vt_cli_u64(cli, "count")),                              \
        AS_TEXT(vt_cli_given(cli, "after") ? "after" : NULL,                   \
                vt_cli_text(cli, "after"))

/* docs/modules.md explains these types, and the members of both structs. */
enum vt_cli_input_type {
    VT_INPUT_PLAIN,
    VT_INPUT_ACCOUNT,
    VT_INPUT_ASSET,
    VT_INPUT_AMOUNT,
    VT_INPUT_GAS,
    VT_INPUT_ADDRESSES,
    VT_INPUT_FLAG,
    VT_INPUT_COUNT
};

/* A transaction whose fields are being read from the command line. */
struct vt_cli_form {
    struct vt_cli *cli;
    void *record;
    const struct vt_field_type *field; /* that is being read */
    const struct vt_cli_input *input;
    struct vt_cli_asset asset; /* of amounts; without a symbol, the token */
    /* Readers leave these to later ones. The form frees both. */
    struct vt_json *context;
    struct vt_arena arena;
};
/* A module's own `read` function. `text` is NULL for an input that is left out,
 * and `out` points to the field. */
typedef int vt_cli_reader_fn(struct vt_cli_form *form, const char *text,
                             void *out);

/* An argument or an option. A NULL name ends a list of them. */
struct vt_cli_input {
    const char *name, *field;
    enum vt_cli_input_type type;
    const char *option, *none, *invalid; /* may be NULL */
    size_t position;                     /* of an argument */
    vt_cli_reader_fn *read;              /* NULL, or it replaces the type */
};

/* A method, and how its result is printed. */
struct vt_cli_view {
    const char *method;
    int is_scan, has_chain;
    const struct vt_column *fields, *columns;
    size_t field_count, column_count;
    const char *rows, *empty;
    void (*print)(
        const struct vt_json *answer); /* NULL, or it replaces those */
};

/* Parses *text. In place of a hash, a file is hashed; *text is then `hex`. */
int vt_cli_module_parse(struct vt_cli *cli, const struct vt_field_type *field,
                        const char **text, char hex[2 * VT_HASH_LEN + 1],
                        struct vt_field_value *out);
/* Reads the inputs into the fields of the record, and sends it. */
int vt_cli_module_send(struct vt_cli *cli, uint16_t kind,
                       const struct vt_cli_input *inputs, void *record);
int vt_cli_module_call(struct vt_cli *cli, const struct vt_cli_view *view,
                       const struct vt_cli_input *inputs);
/* The arguments are the parts of the key. For `verify`, a proof follows. */
int vt_cli_module_query(struct vt_cli *cli, const char *method);
int vt_cli_module_verify(struct vt_cli *cli, const char *method);

#endif
