/* SPDX-License-Identifier: Apache-2.0
 *
 * call.c - checks a row that calls a contract against that contract's
 * interface, and estimates its gas.
 */
#include "base/bytes.h"
#include "cli/csv/number.h"
#include "cli/run.h"
#include "modules/bank/cli/import/import.h"

#include <inttypes.h>

#define JSON_MAX (8 * (size_t)VT_CSV_CELL_MAX)

/* A file means the same on every machine, so it cannot name local keys. */
static int find_no_key(void *ctx, const char *name, struct vt_address *out)
{
    (void)ctx;
    (void)name;
    (void)out;
    return 0;
}

static const struct vt_word_reader reader = {.find = find_no_key};

static int is_number(enum vt_type_kind kind)
{
    return kind == VT_TYPE_INT32 || kind == VT_TYPE_INT ||
           kind == VT_TYPE_AMOUNT || kind == VT_TYPE_BIGINT ||
           kind == VT_TYPE_DECIMAL;
}

/* Undoes a spreadsheet's spelling of numbers and truth values. */
static vt_status put_cell(const struct vt_type *type, const char *cell,
                          char mark, struct vt_buf *json, struct vt_err *err)
{
    const int is_optional = type->kind == VT_TYPE_OPTIONAL;
    const enum vt_type_kind kind = is_optional ? type->item->kind : type->kind;
    const int is_negative = cell[0] == '-';
    char number[VT_TYPED_SIZE + 1] = "-";
    int truth = 0;

    if (cell[0] == '\0' && is_optional) {
        cell = "null";
    } else if (cell[0] == '\0' && kind != VT_TYPE_STRING &&
               kind != VT_TYPE_BYTES) {
        return vt_err_set(err, VT_E_INVALID, "it is missing");
    } else if (kind == VT_TYPE_BOOL &&
               vt_typed_bool(cell, &truth, NULL) == VT_OK) {
        cell = truth ? "true" : "false";
    } else if (is_number(kind) && strcmp(cell, "null") != 0 &&
               cell[strspn(cell, "-0123456789")] != '\0') {
        if (vt_csv_number(cell + is_negative, mark, number + is_negative,
                          err) != VT_OK) {
            return VT_E_INVALID;
        }
        cell = number;
    }
    vt_word_to_json(&reader, type, cell, json);
    return json->failed;
}

static void blame_argument(struct vt_import *im,
                           const struct vt_import_row *row,
                           enum vt_sheet_field field,
                           const struct vt_declaration *method,
                           const char *cause)
{
    struct vt_buf signature = VT_BUF_INIT(VT_INTERFACE_MAX);

    vt_signature_text(method, &signature);
    vt_import_problem(im, row->record, field, "%s; the method is %s", cause,
                      vt_buf_text(&signature));
    vt_buf_fini(&signature);
}

/* Each cell is checked alone, so that it cannot pass for several arguments. */
static void put_arguments(struct vt_import *im, const struct vt_import_row *row,
                          const struct vt_declaration *method,
                          struct vt_buf *input)
{
    for (uint32_t i = 0; i < VT_SHEET_ARGS_MAX; i++) {
        const enum vt_sheet_field field =
            (enum vt_sheet_field)(VT_FIELD_ARG1 + i);
        const char *cell = vt_import_cell(im, row->record, field);
        struct vt_buf json = VT_BUF_INIT(JSON_MAX);
        struct vt_err err = VT_ERR_INIT;

        if (i >= method->count) {
            if (cell[0] != '\0') {
                blame_argument(im, row, field, method, "too many arguments");
            }
            continue;
        }
        (void)vt_buf_put_u8(input, ',');
        if (im->sheet.column[field] < 0 &&
            method->members[i].type->kind != VT_TYPE_OPTIONAL) {
            (void)vt_err_set(&err, VT_E_INVALID,
                             "the file has no column arg%" PRIu32, i + 1);
        } else if (put_cell(
                       method->members[i].type, cell,
                       vt_import_mark(im, row->record, im->sheet.column[field]),
                       &json, &err) == VT_OK) {
            (void)vt_value_check(im->target->rules, method->members[i].type,
                                 vt_buf_view(&json), input, &err);
        }
        if (err.code != VT_OK) {
            (void)vt_err_wrap(&err, "argument %.*s",
                              VT_VIEW_ARGS(method->members[i].name));
            blame_argument(im, row, field, method, err.text);
        }
        vt_buf_fini(&json);
    }
    (void)vt_buf_put_u8(input, ']');
}

/* The column `args` has all arguments as a JSON array. */
static void put_array(struct vt_import *im, const struct vt_import_row *row,
                      struct vt_buf *input)
{
    const char *cell = vt_import_cell(im, row->record, VT_FIELD_ARGS);
    const int is_empty = cell[1 + strspn(cell + 1, " ")] == ']';
    int has_cells = 0;

    for (int field = VT_FIELD_ARG1; field < VT_FIELDS; field++) {
        has_cells |= vt_import_cell(im, row->record,
                                    (enum vt_sheet_field)field)[0] != '\0';
    }
    if (cell[0] != '[' || has_cells) {
        vt_import_problem(im, row->record, VT_FIELD_ARGS,
                          "give the arguments either here as a JSON array, "
                          "such as [5, \"text\"], or in the columns arg1, arg2 "
                          "and so on");
    }
    (void)vt_buf_printf(input, "%s%s", is_empty ? "" : ",", cell + 1);
}

static const struct vt_declaration *find_method(
    struct vt_import *im, const struct vt_import_row *row,
    const struct vt_interface *interface)
{
    const char *name = vt_import_cell(im, row->record, VT_FIELD_METHOD);
    const struct vt_declaration *method =
        vt_declaration_find(&interface->methods, vt_view_str(name));
    struct vt_buf names = VT_BUF_INIT(VT_INTERFACE_MAX);

    if (method == NULL) {
        vt_names_text(&interface->methods, &names);
        vt_import_problem(im, row->record, VT_FIELD_METHOD,
                          "%.*s has no method '%.60s'; its methods are: %s",
                          VT_VIEW_ARGS(interface->name), name,
                          vt_buf_text(&names));
        vt_buf_fini(&names);
    } else if (!vt_amount_is_zero(row->amount) &&
               (method->flags & VT_METHOD_PAYABLE) == 0) {
        vt_import_problem(im, row->record, VT_FIELD_AMOUNT,
                          "the method %.60s is not payable; empty this cell",
                          name);
    }
    return method;
}

static void check_gas(struct vt_import *im, struct vt_import_row *row)
{
    const char *cell = vt_import_cell(im, row->record, VT_FIELD_GAS);
    const uint64_t most = vt_json_u64_or(im->status, "contracts.block_gas", 0);
    struct vt_err err = VT_ERR_INIT;

    if (cell[0] != '\0' && vt_typed_u64(cell, &row->gas, &err) != VT_OK) {
        vt_import_problem(im, row->record, VT_FIELD_GAS, "%s", err.text);
    } else if (row->gas > most) {
        vt_import_problem(im, row->record, VT_FIELD_GAS,
                          "a block has only %" PRIu64 " gas; lower the limit",
                          most);
    }
}

int vt_import_check_call(struct vt_import *im, struct vt_import_row *row,
                         struct vt_buf *payload)
{
    const size_t problems = im->problems.count;
    const struct vt_interface *interface = NULL;
    const struct vt_declaration *method = NULL;
    const struct vt_declaration *found = NULL;
    struct vt_buf text = VT_BUF_INIT(JSON_MAX);
    struct vt_buf input = VT_BUF_INIT(VT_TX_MAX);
    struct vt_err err = VT_ERR_INIT;
    const int code = vt_import_interface(im, row, &interface);

    if (code != 0 || interface == NULL ||
        (method = find_method(im, row, interface)) == NULL) {
        return code;
    }
    check_gas(im, row);
    if (vt_import_cell(im, row->record, VT_FIELD_MEMO)[0] != '\0') {
        vt_import_warning(im, row->record, VT_FIELD_MEMO,
                          "a call has no memo, so this text is not sent");
    }
    (void)vt_buf_printf(&text, "[\"%.*s\"", VT_VIEW_ARGS(method->name));
    if (vt_import_cell(im, row->record, VT_FIELD_ARGS)[0] != '\0') {
        put_array(im, row, &text);
    } else {
        put_arguments(im, row, method, &text);
    }
    if (im->problems.count == problems && row->asset != NULL) {
        const vt_status status =
            text.failed != VT_OK
                ? text.failed
                : vt_input_check(im->target->rules, interface,
                                 vt_buf_view(&text), &found, &input, &err);
        const struct vt_tx_invoke call = {.act = VT_INVOKE_CALL,
                                          .contract = row->to,
                                          .asset = row->asset->asset.id,
                                          .amount = row->amount,
                                          .input = vt_buf_view(&input)};

        if (status == VT_E_INVALID) {
            blame_argument(im, row, VT_FIELD_ARGS, method, err.text);
        } else {
            payload->failed =
                status != VT_OK ? status : vt_tx_invoke_encode(&call, payload);
        }
    }
    vt_buf_fini(&text);
    vt_buf_fini(&input);
    return 0;
}

int vt_import_estimate(struct vt_import *im, struct vt_import_row *row)
{
    struct vt_invocation call = {.mode = VT_MODE_SIMULATE,
                                 .caller = im->key.account};
    struct vt_json *outcome = NULL;
    struct vt_buf cause = VT_BUF_INIT(VT_VM_TEXT_MAX);
    int code;

    (void)vt_tx_invoke_decode(row->payload, &call.payload);
    code = im->target->ops->invoke(im->target, &call, &outcome);
    if (code == 0 && !vt_outcome_is_done(outcome)) {
        vt_cli_failure_text(outcome, vt_json_at(outcome, "run"), &cause);
        vt_import_problem(im, row->record, VT_FIELD_METHOD,
                          "the call would fail with %.600s; correct it, or if "
                          "it depends on an earlier row, give its gas limit in "
                          "a column `gas`",
                          vt_buf_text(&cause));
    }
    row->gas = vt_cli_gas_estimate(im->cli, outcome);
    vt_buf_fini(&cause);
    vt_json_free(outcome);
    return code;
}
