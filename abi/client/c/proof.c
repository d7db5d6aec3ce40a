/* SPDX-License-Identifier: Apache-2.0
 *
 * proof.c - checks Merkle proofs against a block that the caller trusts.
 */
#include "internal.h"

#include "light/inclusion.h"

#include <stdio.h>

struct header {
    struct vt_header fields; /* Its views are not kept. */
    struct vt_hash id;
};

static int read_header(const struct vt_json *part, struct header *out,
                       vtc_error *error)
{
    SDK_BUF bytes = VT_BUF_INIT(VT_HEADER_MAX);
    struct vt_err why = VT_ERR_INIT;

    if (!sdk_parse_hex(vt_json_text_or(part, "header", NULL),
                       "the header of a final block", &bytes, error) ||
        !sdk_check(vt_header_decode(vt_buf_view(&bytes), &out->fields, &why),
                   VTC_PROOF, &why, error)) {
        return 0;
    }
    if (vt_header_is_batch(&out->fields)) {
        sdk_fail(error, VTC_PROOF, "the header is not that of a block");
    }
    vt_header_id(vt_buf_view(&bytes), &out->id);
    return sdk_ok(error);
}

static void put_receipt(struct vt_json_maker *m, const struct vt_receipt *r)
{
    vt_json_open_object(m, "receipt");
    vt_json_put_text(m, "code", vt_tx_code_name(r->code));
    vt_json_put_amount(m, "fee", r->fee, 0);
    vt_json_put_amount(m, "burned", r->burned, 0);
    if (!vt_hash_is_zero(&r->result)) {
        sdk_put_number(m, "gas_used", r->gas_used);
        vt_json_put_hash(m, "result", &r->result);
    }
    vt_json_close(m);
}

static void verify(const struct vt_json *proof, const struct vt_hash *trusted,
                   struct vt_json_maker *m, vtc_error *error)
{
    const struct vt_json *inclusion = vt_json_at(proof, "block");
    const struct vt_json *executed = vt_json_at(proof, "executed");
    SDK_BUF raw = VT_BUF_INIT(VT_TX_MAX);
    SDK_JSON transaction = NULL;
    struct vt_err why = VT_ERR_INIT;
    struct vt_receipt receipt = {0};
    struct header block, next;
    struct vt_tx tx;
    uint64_t index = 0;

    if (!sdk_parse_tx(vt_json_text_or(proof, "tx", NULL), &raw, &tx, error) ||
        !sdk_parse_hash(vt_json_text_or(proof, "id", NULL), "'id'", &receipt.tx,
                        error) ||
        !read_header(inclusion, &block, error) ||
        !read_header(executed == NULL ? inclusion : executed, &next, error)) {
        return;
    }
    if (!vt_hash_eq(&receipt.tx, &tx.id)) {
        sdk_fail(error, VTC_PROOF, "it is for another transaction");
    }
    if (!vt_hash_eq(&next.id, trusted)) {
        sdk_fail(error, VTC_PROOF, "it is for another block");
    }
    if (sdk_check(
            vt_inclusion_check_tx(inclusion, &block.fields, &tx, &index, &why),
            VTC_PROOF, &why, error) &&
        executed != NULL &&
        sdk_check(vt_inclusion_check_receipt(executed, &block.fields, &block.id,
                                             &next.fields, index, &receipt,
                                             &why),
                  VTC_PROOF, &why, error)) {
        put_receipt(m, &receipt);
    }
    transaction = sdk_describe_tx(&tx, error);
    vt_json_put(m, "transaction", transaction);
    sdk_put_number(m, "height", block.fields.height);
    sdk_put_number(m, "index", index);
    vt_json_put_i64(m, "time_ms", block.fields.time_ms);
}

/* Whatever is malformed in a proof makes it a false proof. */
static vtc_value *conclude(struct vt_json *proven, vtc_error *error)
{
    if (!sdk_ok(error) && error->kind != VTC_SYSTEM) {
        sdk_wrap(error, VTC_PROOF, "the proof does not hold");
    }
    return sdk_owned(proven);
}

vtc_value *vtc_verify_inclusion(const vtc_value *proof,
                                const char *trusted_block_id, vtc_error *error)
{
    struct vt_json_maker m;
    struct vt_hash trusted;

    if (!sdk_given(proof, "the proof", error) ||
        !sdk_parse_hash(trusted_block_id, "the block id", &trusted, error)) {
        return NULL;
    }
    vt_json_begin(&m);
    verify(sdk_json(proof), &trusted, &m, error);
    return conclude(sdk_end(&m, error), error);
}

vtc_value *vtc_verify_transaction(const vtc_value *proof,
                                  const char *trusted_block_id,
                                  vtc_error *error)
{
    vtc_value *proven = vtc_verify_inclusion(proof, trusted_block_id, error);
    const char *code = vtc_value_text(proven, "receipt.code");

    if (code == NULL) {
        sdk_fail(error, VTC_PROOF,
                 "the proof has no receipt, so the transaction may have "
                 "failed; ask for it again once the next block is final");
    } else if (strcmp(code, "done") != 0) {
        sdk_fail(error, VTC_EXECUTION,
                 "the proof shows that the transaction failed: %s", code);
        (void)snprintf(error->code, sizeof error->code, "%s", code);
    } else {
        return proven;
    }
    vtc_value_free(proven);
    return NULL;
}

vtc_value *vtc_verify_entry(const char *entry, const char *proof,
                            const char *trusted_state_root, vtc_error *error,
                            const char *format, ...)
{
    const struct sdk_record *record = sdk_record_named("", entry, error);
    SDK_BUF bytes = VT_BUF_INIT(VT_PROOF_MAX);
    SDK_JSON key = NULL;
    struct vt_hash root, place;
    struct vt_view value = {NULL, 0};
    int is_present = 0;

    if (record == NULL || record->key == NULL) {
        sdk_fail(error, VTC_INPUT, "this record is not an entry of the state");
        return NULL;
    }
    SDK_FORMAT_ARGUMENTS(key, error, format);
    sdk_entry_key(record, key, &place, error);
    if (!sdk_parse_hash(trusted_state_root, "the state root", &root, error)) {
        return NULL;
    }
    if (sdk_parse_hex(proof, "it", &bytes, error) &&
        vt_state_check_proof(&root, record->ledger, &place, vt_buf_view(&bytes),
                             &is_present, &value) != VT_OK) {
        sdk_fail(error, VTC_PROOF,
                 "the path does not lead from this key to the state root");
    }
    return conclude(is_present ? sdk_decode(record, value, error) : NULL,
                    error);
}
