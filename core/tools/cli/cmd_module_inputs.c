/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_module_inputs.c - turns the arguments that a schema declares into a
 * transaction or a call.
 */
#include "cli/cmd_module.h"

#include "base/bytes.h"
#include "base/typed.h"
#include "cli/send.h"
#include "ledger/module.h"

#define FORM_BYTES_MAX (1u << 20)

/* Returns NULL if the input is left out. */
static const char *text_of(const struct vt_cli *cli,
                           const struct vt_cli_input *input)
{
    const char *text = input->option != NULL ? vt_cli_text(cli, input->option)
                                             : vt_cli_arg(cli, input->position);

    if (text == NULL ||
        (input->none != NULL && strcmp(text, input->none) == 0) ||
        (input->option != NULL && text[0] == '\0' &&
         !vt_cli_given(cli, input->option))) {
        return NULL;
    }
    return text;
}

static void store_integer(const struct vt_field_type *field, uint64_t number,
                          void *out)
{
    if (field->size == sizeof(uint8_t)) {
        *(uint8_t *)out = (uint8_t)number;
    } else if (field->size == sizeof(uint16_t)) {
        *(uint16_t *)out = (uint16_t)number;
    } else if (field->size == sizeof(uint32_t)) {
        *(uint32_t *)out = (uint32_t)number;
    } else {
        *(uint64_t *)out = number;
    }
}

static int read_plain(struct vt_cli_form *f, const char *text, void *out)
{
    struct vt_field_value value;
    char hex[2 * VT_HASH_LEN + 1];
    int code;

    if (f->field->layout == VT_LAYOUT_FIXED &&
        f->field->size == sizeof value.address) {
        return vt_cli_address(f->cli, text, out);
    }
    code = vt_cli_module_parse(f->cli, f->field, &text, hex, &value);
    if (f->input->invalid != NULL && (code != 0 || text[0] == '\0')) {
        return vt_cli_bad_input(f->cli, "'%.70s': %s", text, f->input->invalid);
    }
    if (code != 0) {
        return code;
    }
    if (f->field->layout == VT_LAYOUT_INTEGER) {
        store_integer(f->field, value.number, out);
    } else if (f->field->layout == VT_LAYOUT_FIXED) {
        *(struct vt_hash *)out = value.hash;
    } else {
        *(struct vt_view *)out = value.bytes;
    }
    return 0;
}

static int read_gas(struct vt_cli_form *f, const char *text, void *out)
{
    struct vt_err err = VT_ERR_INIT;
    SCOPED_JSON status = vt_cli_ask_chain(f->cli, "chain.status");
    const uint32_t decimals =
        (uint32_t)vt_json_u64_or(status, "gas.decimals", 0);

    if (status == NULL) {
        return f->cli->exit_code;
    }
    return vt_typed_amount(text, decimals, out, &err) == VT_OK
               ? 0
               : vt_cli_bad_input(f->cli, "%s '%.60s': %s", f->input->name,
                                  text, err.text);
}

static int read_addresses(struct vt_cli_form *f, const char *text, void *out)
{
    const uint32_t max = (uint32_t)f->field->max;
    struct vt_address *list = vt_arena_alloc(&f->arena, max * sizeof *list);
    uint32_t *count = (void *)((char *)f->record + f->field->count_offset);

    if (list == NULL) {
        return vt_cli_no_memory(f->cli);
    }
    if (vt_cli_addresses(f->cli, text, "addresses", max, list, count) != 0) {
        return f->cli->exit_code;
    }
    *(struct vt_view *)out = vt_view_of(list, *count * sizeof *list);
    /* An unset variable in a script must not empty a list. */
    return *count > 0
               ? 0
               : vt_cli_bad_input(f->cli, "%s is empty; %s", f->input->name,
                                  f->input->invalid != NULL
                                      ? f->input->invalid
                                      : "give an address");
}

static int read_input(struct vt_cli_form *f, void *out)
{
    struct vt_cli *cli = f->cli;
    const enum vt_cli_input_type type = f->input->type;
    const char *text;

    if (type == VT_INPUT_FLAG || type == VT_INPUT_COUNT) {
        store_integer(f->field,
                      type == VT_INPUT_FLAG
                          ? (uint64_t)vt_cli_flag(cli, f->input->option)
                          : vt_cli_u64(cli, f->input->option),
                      out);
        return f->input->read != NULL ? f->input->read(f, NULL, out) : 0;
    }
    text = text_of(cli, f->input);
    if (f->input->read != NULL) {
        return f->input->read(f, text, out);
    }
    /* A required text that is left out is refused as an empty one is. */
    if (text == NULL) {
        return f->field->layout == VT_LAYOUT_VIEW && f->field->min > 0
                   ? read_plain(f, "", out)
                   : 0;
    }
    switch (type) {
    case VT_INPUT_ACCOUNT:
        return vt_cli_key_or_address(cli, text, out);
    case VT_INPUT_ASSET:
        if (vt_cli_asset_get(cli, text, &f->asset) != 0) {
            return cli->exit_code;
        }
        *(struct vt_hash *)out = f->asset.id;
        return 0;
    case VT_INPUT_AMOUNT:
        return f->asset.symbol[0] != '\0'
                   ? vt_cli_amount(cli, text, &f->asset, out)
                   : vt_cli_asset_amount(cli, NULL, text, NULL, out);
    case VT_INPUT_GAS:
        return read_gas(f, text, out);
    case VT_INPUT_ADDRESSES:
        return read_addresses(f, text, out);
    default:
        return read_plain(f, text, out);
    }
}

int vt_cli_module_send(struct vt_cli *cli, uint16_t kind,
                       const struct vt_cli_input *inputs, void *record)
{
    const struct vt_record_type *type = vt_tx_type_find(kind)->record;
    struct vt_cli_form f = {.cli = cli, .record = record};
    int code = 0;

    vt_arena_init(&f.arena, FORM_BYTES_MAX);
    for (f.input = inputs; f.input->name != NULL && code == 0; f.input++) {
        f.field = type->fields;
        while (strcmp(f.field->name, f.input->field) != 0) {
            f.field++;
        }
        code = read_input(&f, (char *)record + f.field->offset);
    }
    code = code != 0 ? code : vt_cli_send(cli, kind, record);
    vt_arena_fini(&f.arena);
    vt_json_free(f.context);
    return code;
}

static int put_param(struct vt_cli *cli, const struct vt_cli_input *input,
                     struct vt_json_maker *m)
{
    const char *text = text_of(cli, input);
    struct vt_cli_asset asset = {.decimals = 0};
    struct vt_address address = {{0}};
    int code = 0;

    if (text == NULL) {
        return 0;
    }
    if (input->type == VT_INPUT_ASSET) {
        code = vt_cli_asset_get(cli, text, &asset);
        vt_json_put_hash(m, input->field, &asset.id);
    } else if (input->type == VT_INPUT_ACCOUNT) {
        code = vt_cli_key_or_address(cli, text, &address);
        vt_json_put_address(m, input->field, &address);
    } else {
        vt_json_put_text(m, input->field, text);
    }
    return code;
}

/* For a copy, asset.get names the escrow as the issuer. People want to see the
 * account that has the issuer's rights, which only the controls tell. */
static void add_copy_issuer(struct vt_cli *cli, struct vt_json **asset)
{
    SCOPED_JSON controls = NULL;
    struct vt_json *both = NULL;

    if (vt_json_at(*asset, "controls") != NULL &&
        vt_json_text_or(*asset, "origin_chain", NULL) != NULL &&
        vt_cli_look_up(cli, "bank.controls", &controls,
                       AS_TEXT("asset", vt_json_text_or(*asset, "id", ""))) ==
            0) {
        both = vt_cli_object(
            cli, MEMBERS_OF(*asset),
            IF_TEXT("copy_issuer", vt_json_text_or(controls, "issuer", NULL)));
    }
    vt_cli_forget_error(cli);
    if (both != NULL) {
        vt_json_free(*asset);
        *asset = both;
    }
}

int vt_cli_module_call(struct vt_cli *cli, const struct vt_cli_view *view,
                       const struct vt_cli_input *inputs)
{
    SCOPED_JSON answer = NULL;
    struct vt_json_maker m;
    struct vt_json_maker *params = view->has_chain ? &m : NULL;
    int code;

    if (view->has_chain) {
        vt_cli_chain_params(cli, &m);
    }
    for (; inputs->name != NULL; inputs++) {
        if (put_param(cli, inputs, &m) != 0) {
            (void)vt_json_end(&m, &answer);
            return cli->exit_code;
        }
    }
    if (!view->is_scan && view->print == NULL && view->field_count == 0 &&
        view->rows[0] == '\0') {
        return vt_cli_show_list(cli, view->method, params, view->columns,
                                view->column_count, view->empty);
    }
    code = view->is_scan ? vt_cli_scan_all(cli, view->method, params, &answer)
                         : vt_cli_call(cli, view->method, params, 0, &answer);
    if (code == 0 && !cli->json && strcmp(view->method, "asset.get") == 0) {
        add_copy_issuer(cli, &answer);
    }
    if (code != 0 || cli->json || view->print != NULL) {
        return code != 0 ? code
                         : vt_cli_show(cli, vt_json_hold(answer), view->print);
    }
    (void)vt_table_fields(answer, view->fields, view->field_count, stdout);
    if (view->column_count > 0) {
        /* The pages of a scan have been joined into one array. */
        (void)vt_table_array(
            view->is_scan ? answer : vt_json_at(answer, view->rows),
            view->columns, view->column_count, view->empty, stdout);
    }
    return VT_EXIT_OK;
}
