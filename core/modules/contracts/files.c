/* SPDX-License-Identifier: Apache-2.0
 *
 * files.c - stores files piece by piece, and reads them.
 */
#include "modules/contracts/files.h"

#include "modules/contracts/garbage.h"

static void read_pieces(struct vt_ledger_store *store, uint64_t number,
                        uint32_t count, struct vt_buf *out)
{
    for (uint32_t i = 0; i < count; i++) {
        struct vt_view piece;

        vt_store_fail(store, vt_code_piece_load(store, number, i, &piece)
                                 ? vt_buf_put(out, piece.ptr, piece.len)
                                 : VT_E_CORRUPT);
    }
}

int vt_code_file_read(struct vt_ledger_store *store, const struct vt_hash *id,
                      struct vt_buf *out)
{
    struct vt_code_file file;

    if (!vt_code_file_load(store, id, &file)) {
        return 0;
    }
    read_pieces(store, file.number, file.pieces, out);
    return store->failed == VT_OK;
}

static struct vt_code_upload start(struct vt_exec *x, const struct vt_tx *tx,
                                   const struct vt_tx_upload *p)
{
    struct vt_garbage item = {
        .what = VT_GARBAGE_UPLOAD, .address = tx->sender, .id = p->file};

    vt_garbage_add(x, &item, VT_GARBAGE_GRACE_MS);
    return (struct vt_code_upload){
        .number = item.number, .size = p->size, .expires_ms = item.due_ms};
}

static uint32_t complete(struct vt_exec *x, const struct vt_tx *tx,
                         const struct vt_hash *id,
                         const struct vt_code_upload *upload)
{
    struct vt_code_file file = {.number = upload->number,
                                .size = upload->size,
                                .pieces = upload->pieces};
    struct vt_buf bytes = VT_BUF_INIT(VT_RUNTIME_FILE_MAX);
    struct vt_hash hash;

    read_pieces(x->store, file.number, file.pieces, &bytes);
    vt_hash_plain(bytes.data, bytes.len, &hash);
    vt_buf_fini(&bytes);
    if (!vt_hash_eq(&hash, id)) {
        /* Otherwise one small piece could have a file hashed again and again.
         */
        vt_garbage_drop_upload(x, &tx->sender, id, upload);
        x->savepoint = vt_store_savepoint(x->store);
        return VT_TX_BAD_FILE;
    }
    vt_code_upload_delete(x->store, &tx->sender, id);
    vt_garbage_keep_file(x, id, &file);
    return VT_TX_DONE;
}

uint32_t vt_upload_execute(struct vt_exec *x, const struct vt_tx *tx,
                           const struct vt_tx_upload *p)
{
    struct vt_code_upload upload;
    struct vt_code_file file;
    int has_started;

    if (p->size > VT_CODE_FILE_MAX && x->rules->version < VT_RULES_IMAGES) {
        return VT_TX_BAD_PAYLOAD;
    }
    has_started = vt_code_upload_load(x->store, &tx->sender, &p->file, &upload);
    if (vt_code_file_load(x->store, &p->file, &file)) {
        return VT_TX_DONE;
    }
    if (p->offset == 0) {
        if (has_started) {
            vt_garbage_drop_upload(x, &tx->sender, &p->file, &upload);
        }
        upload = start(x, tx, p);
    }
    if (upload.size != p->size || upload.received != p->offset) {
        return VT_TX_BAD_PIECE;
    }
    vt_code_piece_save(x->store, upload.number, upload.pieces++, p->data);
    upload.received += (uint32_t)p->data.len;
    if (upload.received == upload.size) {
        return complete(x, tx, &p->file, &upload);
    }
    vt_code_upload_save(x->store, &tx->sender, &p->file, &upload);
    return VT_TX_DONE;
}
