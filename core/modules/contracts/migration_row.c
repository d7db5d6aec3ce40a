/* SPDX-License-Identifier: Apache-2.0
 *
 * migration_row.c - converts or indexes one row, as a call of the contract.
 */
#include "base/bytes.h"
#include "base/status.h"
#include "modules/contracts/migration.h"
#include "modules/contracts/request.h"

/* Nothing else can run while the contract has tasks. */
int vt_frame_waits_for(const struct vt_frame *f, const struct vt_declaration *d)
{
    const int is_index = d->result == NULL;
    struct vt_migration_task task;

    return (f->message->row != NULL || f->message->kind == VT_CALL_UPGRADE) &&
           f->x->rules->version >= VT_RULES_CONTRACT_DATA &&
           vt_migration_task_load(f->x->store, &f->context->self,
                                  (uint8_t)is_index, d->name, &task);
}

static void index_row(struct vt_frame *f, const struct vt_declaration *storage)
{
    const struct vt_migration_row *row = f->message->row;
    struct vt_request r = {
        .f = f,
        .check = {.rules = f->x->rules, .out = &f->scratch, .err = &r.err},
        .err = VT_ERR_INIT,
        .error = "TypeError"};
    const int is_good = vt_index_add_row(
        &r, storage, vt_storage_find_index(storage, row->index), row->key,
        row->value);

    if (vt_frame_charge(f, r.check.gas) && !is_good) {
        vt_frame_fail(f, VT_OUT_REVERTED, r.error, vt_view_str(r.err.text));
    }
    vt_frame_end(f, VT_OUT_DONE, vt_view_str("null"));
}

/* An upgrade without a data version may have left rows with any key. Decoding
 * alone does not tell a string from an address, or an int from an int32. A key
 * must also be spelt as `get` would spell it, or two rows could have the same.
 */
int vt_migration_key_fits(struct vt_exec *x,
                          const struct vt_declaration *storage,
                          struct vt_view key)
{
    struct vt_buf json = VT_BUF_INIT(VT_VM_TEXT_MAX);
    struct vt_buf encoded = VT_BUF_INIT(VT_VM_TEXT_MAX);
    struct vt_err err = VT_ERR_INIT;
    vt_status status = VT_E_INVALID;
    int fits;

    vt_put_literal(&json, "[");
    if (vt_storage_key_decode(storage, key, &json)) {
        json.len -= json.len > 1; /* the last comma */
        vt_put_literal(&json, "]");
        status = vt_storage_key_encode(x->rules, storage, vt_buf_view(&json),
                                       &encoded, &err);
    }
    fits = status == VT_OK && vt_view_eq(vt_buf_view(&encoded), key);
    vt_store_fail(x->store, status == VT_E_NOMEM ? status : VT_OK);
    vt_run_check_memory(x, &json);
    vt_buf_fini(&encoded);
    vt_buf_fini(&json);
    return fits;
}

/* The plan keeps tasks only for what the contract's interface has. */
int vt_frame_begin_row(struct vt_frame *f, struct vt_view *input)
{
    const struct vt_migration_row *row = f->message->row;
    const struct vt_declaration *storage =
        vt_declaration_find(&f->interface->storage, row->storage);
    struct vt_buf *parts = &f->scratch;

    /* No converter could take such a key, so stopping would be final. */
    if (!vt_migration_key_fits(f->x, storage, row->key)) {
        *row->fate = VT_ROW_SKIPPED;
        vt_frame_end(f, VT_OUT_DONE, vt_view_str("null"));
        return 0;
    }
    (void)vt_storage_key_decode(storage, row->key, parts);
    vt_put_literal(row->shown, "[");
    (void)vt_buf_put(row->shown, parts->data, parts->len - (parts->len > 0));
    vt_put_literal(row->shown, "]");
    if (row->index.len > 0) {
        index_row(f, storage);
        return 0;
    }
    vt_put_literal(&f->answer, "[");
    vt_put_json_text(&f->answer, storage->converter->name);
    vt_put_literal(&f->answer, ",");
    (void)vt_buf_put(&f->answer, parts->data, parts->len);
    (void)vt_buf_put(&f->answer, row->value.ptr, row->value.len);
    vt_put_literal(&f->answer, "]");
    *input = vt_buf_view(&f->answer);
    return 1;
}

/* The indexes of a converted storage are built afterwards. */
void vt_frame_end_row(struct vt_frame *f)
{
    const struct vt_migration_row *row = f->message->row;
    const struct vt_view result = vt_buf_view(&f->output);
    const int deletes = vt_view_eq(result, vt_view_str("null"));

    *row->fate = deletes ? VT_ROW_DELETED : VT_ROW_KEPT;
    f->has_ended = 0; /* The write can still make the call fail. */
    if (vt_frame_put(f, row->key, deletes ? vt_view_of(NULL, 0) : result)) {
        f->has_ended = 1;
    }
}
