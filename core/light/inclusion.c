/* SPDX-License-Identifier: Apache-2.0
 *
 * inclusion.c - follows Merkle paths from a transaction and its receipt.
 */
#include "light/inclusion.h"

#include "base/status.h"

#define PATH_MAX_LEN 64u

struct path {
    struct vt_hash hash[PATH_MAX_LEN];
    size_t count;
};

static vt_status read_path(const struct vt_json *json, struct path *out,
                           struct vt_err *err)
{
    const struct vt_json *list = NULL;
    vt_status status = vt_json_get_array(json, "path", &list, err);

    out->count = vt_json_count(list);
    if (out->count > PATH_MAX_LEN) {
        return vt_err_set(err, VT_E_CORRUPT, "'path' is too long");
    }
    for (size_t i = 0; i < out->count && status == VT_OK; i++) {
        status =
            vt_json_get_hash(vt_json_item(list, i), "", &out->hash[i], err);
    }
    return status;
}

vt_status vt_inclusion_check_tx(const struct vt_json *json,
                                const struct vt_header *header,
                                const struct vt_tx *tx, uint64_t *index,
                                struct vt_err *err)
{
    struct vt_hash leaf;
    struct path path;
    vt_status status = vt_json_get_u64(json, "index", index, err);

    if (status == VT_OK) {
        status = read_path(json, &path, err);
    }
    if (status != VT_OK) {
        return status;
    }
    vt_tx_leaf(tx->raw, &leaf);
    if (!vt_merkle_check(&leaf, *index, header->tx_count, path.hash, path.count,
                         &header->body_root)) {
        return vt_err_set(err, VT_E_CORRUPT,
                          "the path does not lead from the transaction to the "
                          "header");
    }
    return VT_OK;
}

/* The receipt of a contract's run has both members. */
static vt_status read_run(const struct vt_json *json, struct vt_receipt *out,
                          struct vt_err *err)
{
    vt_status status = vt_json_get_hash(json, "result", &out->result, err);

    if (status == VT_OK) {
        status = vt_json_get_u64(json, "gas_used", &out->gas_used, err);
    }
    return status == VT_OK && vt_hash_is_zero(&out->result)
               ? vt_err_set(err, VT_E_CORRUPT, "'result' is of nothing")
               : status;
}

static vt_status read_receipt(const struct vt_json *json,
                              struct vt_receipt *out, struct vt_err *err)
{
    uint64_t code = 0;
    vt_status status = vt_json_get_u64(json, "code", &code, err);

    if (status == VT_OK) {
        status = vt_json_get_amount(json, "fee_units", 0, &out->fee, err);
    }
    if (status == VT_OK) {
        status = vt_json_get_amount(json, "burned_units", 0, &out->burned, err);
    }
    if (status == VT_OK && (vt_json_at(json, "result") != NULL ||
                            vt_json_at(json, "gas_used") != NULL)) {
        status = read_run(json, out, err);
    }
    if (status == VT_OK && code > UINT32_MAX) {
        status = vt_err_set(err, VT_E_CORRUPT, "'code' is out of range");
    }
    out->code = (uint32_t)code;
    return status;
}

vt_status vt_inclusion_check_receipt(const struct vt_json *json,
                                     const struct vt_header *block,
                                     const struct vt_hash *block_id,
                                     const struct vt_header *next,
                                     uint64_t index, struct vt_receipt *receipt,
                                     struct vt_err *err)
{
    struct vt_hash leaf;
    struct path path;
    vt_status status = read_receipt(json, receipt, err);

    if (status == VT_OK) {
        status = read_path(json, &path, err);
    }
    if (status != VT_OK) {
        return status;
    }
    vt_receipt_leaf(receipt, &leaf);
    if (!vt_hash_eq(&next->parent, block_id) ||
        next->exec_height != block->height ||
        !vt_merkle_check(&leaf, index, block->tx_count, path.hash, path.count,
                         &next->receipts_root)) {
        return vt_err_set(err, VT_E_CORRUPT,
                          "the path does not lead from the receipt to the "
                          "header above the block");
    }
    return VT_OK;
}
