/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_module_inputs.c - turns the arguments that a schema declares into a
 * transaction or a call.
 */
#include "cli/cmd_module.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/typed.h"
#include "cli/tx.h"
#include "ledger/module.h"

struct encoder {
    struct vt_cli *cli;
    struct vt_buf payload;
    const struct vt_field_type *field;
    const struct vt_cli_input *input;
    struct vt_cli_asset asset; /* of amounts; without a symbol, the token */
};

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

/* Appends an integer, length or count, and then the bytes. */
static int put(struct encoder *e, uint64_t number, struct vt_view bytes)
{
    uint8_t encoded[8];

    vt_put_u64(encoded, number);
    if (e->field->layout != VT_LAYOUT_FIXED &&
        e->field->layout != VT_LAYOUT_AMOUNT) {
        (void)vt_buf_put(&e->payload, encoded, e->field->width);
    }
    (void)vt_buf_put(&e->payload, bytes.ptr, bytes.len);
    return 0;
}

static int put_zero(struct encoder *e)
{
    const struct vt_field_type *f = e->field;
    const int is_fixed =
        f->layout == VT_LAYOUT_FIXED || f->layout == VT_LAYOUT_AMOUNT;

    for (size_t left = is_fixed ? f->size : f->width; left > 0; left--) {
        (void)vt_buf_put_u8(&e->payload, 0);
    }
    return 0;
}

static int put_plain(struct encoder *e, const char *text)
{
    struct vt_field_value value;
    char hex[2 * VT_HASH_LEN + 1];
    int code;

    if (e->field->layout == VT_LAYOUT_FIXED &&
        e->field->size == sizeof value.address) {
        code = vt_cli_address(e->cli, text, &value.address);
        return code != 0
                   ? code
                   : put(e, 0, vt_view_of(value.address.b, e->field->size));
    }
    code = vt_cli_module_parse(e->cli, e->field, &text, hex, &value);
    if (e->input->invalid != NULL && (code != 0 || text[0] == '\0')) {
        return vt_cli_bad_input(e->cli, "'%.70s': %s", text, e->input->invalid);
    }
    return code != 0 ? code : put(e, value.number, value.bytes);
}

static int read_gas(struct encoder *e, const char *text, struct vt_amount *out)
{
    struct vt_err err = VT_ERR_INIT;
    struct vt_json *status = NULL;
    const int code = vt_cli_chain_status(e->cli, vt_cli_chain(e->cli), &status);
    const uint32_t decimals =
        (uint32_t)vt_json_u64_or(status, "gas.decimals", 0);

    vt_json_free(status);
    if (code == 0 && vt_typed_amount(text, decimals, out, &err) != VT_OK) {
        return vt_cli_bad_input(e->cli, "%s '%.60s': %s", e->input->name, text,
                                err.text);
    }
    return code;
}

static int put_amount(struct encoder *e, const char *text)
{
    struct vt_amount amount = {0, 0};
    uint8_t bytes[16];
    int code;

    if (e->input->type == VT_INPUT_GAS) {
        code = read_gas(e, text, &amount);
    } else if (e->asset.symbol[0] != '\0') {
        code = vt_cli_amount(e->cli, text, &e->asset, &amount);
    } else {
        code = vt_cli_asset_amount(e->cli, NULL, text, NULL, &amount);
    }
    vt_put_u64(bytes, amount.lo);
    vt_put_u64(bytes + 8, amount.hi);
    return code != 0 ? code : put(e, 0, vt_view_of(bytes, sizeof bytes));
}

static int put_addresses(struct encoder *e, const char *text)
{
    const uint32_t max = (uint32_t)e->field->max;
    struct vt_address *list = vt_alloc_array(max, sizeof *list);
    uint32_t count = 0;
    int code = list == NULL ? vt_cli_no_memory(e->cli)
                            : vt_cli_addresses(e->cli, text, "addresses", max,
                                               list, &count);

    /* An unset variable in a script must not empty a list. */
    if (code == 0 && count == 0) {
        code = vt_cli_bad_input(e->cli, "%s is empty; %s", e->input->name,
                                e->input->invalid != NULL ? e->input->invalid
                                                          : "give an address");
    }
    if (code == 0) {
        code = put(e, count, vt_view_of(list, count * sizeof *list));
    }
    vt_free(list);
    return code;
}

static int put_input(struct encoder *e, const char *text)
{
    struct vt_address address;

    switch (e->input->type) {
    case VT_INPUT_ACCOUNT:
        return vt_cli_key_or_address(e->cli, text, &address) != 0
                   ? e->cli->exit_code
                   : put(e, 0, vt_view_of(address.b, sizeof address.b));
    case VT_INPUT_ASSET:
        return vt_cli_asset_get(e->cli, text, &e->asset) != 0
                   ? e->cli->exit_code
                   : put(e, 0, vt_view_of(e->asset.id.b, VT_HASH_LEN));
    case VT_INPUT_AMOUNT:
    case VT_INPUT_GAS:
        return put_amount(e, text);
    case VT_INPUT_ADDRESSES:
        return put_addresses(e, text);
    case VT_INPUT_PLAIN:
        break;
    }
    return put_plain(e, text);
}

int vt_cli_module_send(struct vt_cli *cli, uint16_t kind,
                       const struct vt_cli_input *inputs)
{
    const struct vt_record_type *record = vt_tx_type_find(kind)->record;
    struct encoder e = {.cli = cli, .payload = VT_BUF_INIT(VT_TX_MAX)};

    for (uint32_t i = 0; i < record->field_count; i++) {
        const char *text;

        e.field = &record->fields[i];
        e.input = inputs;
        while (e.input->name != NULL &&
               strcmp(e.input->field, e.field->name) != 0) {
            e.input++;
        }
        text = e.input->name == NULL ? NULL : text_of(cli, e.input);
        if ((text == NULL ? put_zero(&e) : put_input(&e, text)) != 0) {
            vt_buf_fini(&e.payload);
            return cli->exit_code;
        }
    }
    return vt_cli_tx_send_encoded(cli, kind, e.payload.failed, &e.payload);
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

int vt_cli_module_call(struct vt_cli *cli, const struct vt_cli_view *view,
                       const struct vt_cli_input *inputs)
{
    struct vt_json *answer = NULL;
    struct vt_json_maker m;
    int code;

    vt_cli_chain_params(cli, &m);
    for (; inputs->name != NULL; inputs++) {
        if (put_param(cli, inputs, &m) != 0) {
            (void)vt_json_end(&m, &answer);
            vt_json_free(answer);
            return cli->exit_code;
        }
    }
    if (!view->is_scan && view->field_count == 0 && view->rows[0] == '\0') {
        return vt_cli_show_list(cli, view->method, &m, view->columns,
                                view->column_count, view->empty);
    }
    code = view->is_scan ? vt_cli_scan_all(cli, view->method, &m, &answer)
                         : vt_cli_call(cli, view->method, &m, 0, &answer);
    if (code == 0 && cli->json) {
        return vt_cli_emit(cli, answer);
    }
    if (code == 0 && view->field_count > 0) {
        (void)vt_table_fields(answer, view->fields, view->field_count, stdout);
    }
    if (code == 0 && view->column_count > 0) {
        (void)vt_table_array(vt_json_at(answer, view->rows), view->columns,
                             view->column_count, view->empty, stdout);
    }
    vt_json_free(answer);
    return code;
}
