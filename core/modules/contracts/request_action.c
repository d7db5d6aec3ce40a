/* SPDX-License-Identifier: Apache-2.0
 *
 * request_action.c - a contract's call of the ledger's address. The method is a
 * transaction kind with the flag `callable`, and the arguments are its fields.
 */
#include "base/bytes.h"
#include "ledger/missing.h"
#include "modules/bank/controls.h"
#include "modules/contracts/request.h"
#include "modules/permissions/permissions.h"

const struct vt_address vt_address_ledger = {{[VT_ADDRESS_LEN - 1] = 1}};

static uint16_t callable_kind(struct vt_view name)
{
    for (uint16_t kind = 1; kind <= UINT8_MAX; kind++) {
        const struct vt_tx_type *type = vt_tx_type_find(kind);

        if (type != NULL && (type->flags & VT_KIND_CALLABLE) != 0 &&
            vt_view_eq(name, vt_view_str(type->record->name))) {
            return kind;
        }
    }
    return 0;
}

static int read_integer(struct vt_request *r, const struct vt_field_type *field,
                        const struct vt_token *token, uint64_t *out)
{
    for (const struct vt_named_value *v = field->values;
         v != NULL && v->name != NULL && token != NULL; v++) {
        if (vt_view_eq(token->text, vt_view_str(v->name))) {
            *out = v->value;
            return 1;
        }
    }
    /* The decoder checks the range, but must see all of the number. */
    return (field->values == NULL && vt_read_count(&r->check, token, out) &&
            (field->width == 8 || *out >> (8 * field->width) == 0)) ||
           vt_check_fail(&r->check, token, field->name);
}

/* A timer that fails now waits until the subject may use the asset. */
static void note_restriction(struct vt_frame *f,
                             const struct vt_address *subject,
                             const struct vt_hash *asset)
{
    f->context->run->obstacle =
        (struct vt_obstacle){.reason = VT_OBSTACLE_ASSET_CONTROL,
                             .subject = *subject,
                             .caller = f->context->self,
                             .asset = *asset};
}

/* The payload of an action that pays somebody begins with the recipient and the
 * asset that it gets. */
static void note_unlisted_recipient(struct vt_frame *f, struct vt_view payload)
{
    struct vt_address recipient = {{0}};
    struct vt_hash asset = {{0}};
    struct vt_rd rd;

    vt_rd_init(&rd, payload);
    vt_rd_copy(&rd, &recipient, VT_ADDRESS_LEN);
    vt_rd_copy(&rd, &asset, VT_HASH_LEN);
    if (vt_controls_may_receive(f->x, &recipient, &asset) != VT_TX_DONE) {
        note_restriction(f, &recipient, &asset);
    }
}

static int put_field(struct vt_request *r, const struct vt_field_type *field,
                     struct vt_buf *out)
{
    const struct vt_token *token = vt_request_take(r);
    struct vt_address address = {{0}};
    struct vt_amount amount = {0, 0};
    struct vt_hash asset = {{0}};
    uint64_t number = 0;
    uint8_t bytes[8];
    int is_good = 1;

    if (field->layout == VT_LAYOUT_INTEGER) {
        is_good = read_integer(r, field, token, &number);
        vt_put_u64(bytes, number);
        (void)vt_buf_put(out, bytes, field->width);
    } else if (field->layout == VT_LAYOUT_AMOUNT) {
        is_good = vt_read_amount(&r->check, token, &amount);
        (void)vt_buf_put_amount(out, amount);
    } else if (field->layout == VT_LAYOUT_VIEW) {
        vt_buf_clear(r->check.out);
        if (token == NULL || token->kind != VT_TOKEN_STRING) {
            return vt_check_fail(&r->check, token, "a string");
        }
        vt_token_put_text(token, r->check.out);
        vt_put_u64(bytes, r->check.out->len);
        (void)vt_buf_put(out, bytes, field->width);
        (void)vt_buf_put(out, r->check.out->data, r->check.out->len);
    } else if (field->size == VT_ADDRESS_LEN) {
        is_good = vt_read_address(&r->check, token, &address);
        (void)vt_buf_put(out, address.b, VT_ADDRESS_LEN);
    } else {
        is_good = vt_read_asset(&r->check, token, &asset);
        (void)vt_buf_put(out, asset.b, VT_HASH_LEN);
        if (is_good && vt_controls_may_send(r->f->x, &r->f->context->self,
                                            &asset) != VT_TX_DONE) {
            note_restriction(r->f, &r->f->context->self, &asset);
        }
    }
    return is_good;
}

/* The fields of a nested record are arguments of their own. */
static int put_payload(struct vt_request *r,
                       const struct vt_record_type *record, struct vt_buf *out)
{
    int is_good = 1;

    for (uint32_t i = 0; i < record->field_count && is_good; i++) {
        const struct vt_field_type *field = &record->fields[i];

        is_good = field->layout == VT_LAYOUT_RECORD
                      ? put_payload(r, field->record, out)
                      : put_field(r, field, out);
    }
    return is_good;
}

/* A failed action is undone, and the contract gets its code as the error. */
static int act(struct vt_request *r, const struct vt_tx *action)
{
    struct vt_frame *f = r->f;
    struct vt_run *run = f->context->run;
    const struct vt_run before = *run;
    const size_t savepoint = vt_store_savepoint(f->x->store);
    struct vt_meter meter = {.run = run, .gas_left = (uint64_t)f->shown.gas};
    const struct vt_amount listed = f->x->listed;
    uint32_t code = vt_permissions_check(f->x, action);

    code = code != VT_TX_DONE ? code : vt_meter_act(&meter, action);
    /* A contract's payment costs gas. The sender's fee covers no charge for it.
     */
    f->x->listed = listed;
    if (code != VT_TX_DONE) {
        vt_store_rollback(f->x->store, savepoint);
        run->events.len = before.events.len;
        run->event_count = before.event_count;
        run->burned = before.burned;
    } else if (meter.has_result) {
        vt_put_json_amount(&f->answer, meter.result);
    }
    if (code == VT_TX_RECIPIENT_NOT_ALLOWED) {
        note_unlisted_recipient(f, action->payload);
    }
    return vt_frame_charge(f, (uint64_t)f->shown.gas - meter.gas_left +
                                  (code == VT_TX_RUN_NO_GAS)) &&
           (code == VT_TX_DONE ||
            vt_request_fail(r, "ActionFailed", vt_tx_code_name(code)));
}

int vt_request_action(struct vt_request *r, const struct vt_run_message *m,
                      const struct vt_token *input)
{
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx action = {.chain_id = r->f->x->block.chain_id,
                           .sender = r->f->context->self};
    struct vt_trace_step step = {
        .name = "action", .gas = r->f->shown.gas, .request = input->text};
    const struct vt_token *name;
    int is_good;

    if (r->f->context->is_read_only) {
        return vt_request_fail(r, "ReadOnly",
                               "a view or a query cannot change anything");
    }
    if (!vt_amount_is_zero(m->amount)) {
        return vt_request_fail(r, "NotPayable",
                               "an action spends from the contract's balance");
    }
    r->next = input + 1;
    r->left = input->kind == VT_TOKEN_ARRAY ? input->count : 0;
    name = vt_request_take(r);
    action.kind = name == NULL ? 0 : callable_kind(name->text);
    if (action.kind == 0) {
        if (name != NULL) {
            (void)vt_exec_lacks(r->f->x, vt_missing_callable(name->text));
        }
        return vt_request_fail(r, "UnknownMethod",
                               "contracts can call no action of this name");
    }
    is_good = put_payload(r, vt_tx_type_find(action.kind)->record, &payload);
    action.payload = vt_buf_view(&payload);
    vt_run_check_memory(r->f->x, &payload);
    if (is_good && (r->left > 0 || payload.failed != VT_OK ||
                    !vt_tx_is_action(r->f->x->rules, &action))) {
        is_good = vt_request_fail(r, "TypeError",
                                  "an argument is extra or out of its range");
    }
    is_good = is_good && act(r, &action);
    if (is_good) {
        step.answer = r->f->answer.len > 0 ? vt_buf_view(&r->f->answer)
                                           : vt_view_str("null");
        vt_trace_request(r->f, &step);
    }
    vt_buf_fini(&payload);
    return is_good;
}
