/* SPDX-License-Identifier: Apache-2.0
 *
 * request_storage.c - the operations get, put and scan.
 */
#include "base/bytes.h"
#include "base/status.h"
#include "modules/contracts/request.h"

#define SCAN_LIMIT_MAX 256u

struct key {
    uint8_t bytes[VT_STORAGE_KEY_MAX];
    struct vt_view view;
};

static const struct vt_declaration *take_storage(struct vt_request *r)
{
    return vt_request_declaration(r, &r->f->interface->storage,
                                  "the name of a storage");
}

static int encode_key(struct vt_request *r,
                      const struct vt_declaration *storage,
                      const struct vt_token *first, uint32_t count,
                      struct key *out)
{
    struct vt_buf *scratch = r->check.out;

    vt_buf_clear(scratch);
    if (!vt_check_key(&r->check, storage, first, count)) {
        return 0;
    }
    if (scratch->failed != VT_OK || scratch->len > sizeof out->bytes) {
        (void)vt_request_fail(
            r, "TooLarge",
            "a key with its storage's name has at most 224 bytes");
        return 0;
    }
    memcpy(out->bytes, scratch->data, scratch->len);
    out->view = vt_view_of(out->bytes, scratch->len);
    vt_buf_clear(scratch);
    return 1;
}

/* `others` arguments follow the key. */
static int take_key(struct vt_request *r, const struct vt_declaration *storage,
                    uint32_t others, struct key *out)
{
    const struct vt_token *first = r->next;

    if (r->left != storage->count + others) {
        (void)vt_err_set(&r->err, VT_E_INVALID, "a key of %.*s has %u parts",
                         VT_QUOTE(storage->name), storage->count);
        return 0;
    }
    while (r->left > others) {
        (void)vt_request_take(r);
    }
    return encode_key(r, storage, first, storage->count, out);
}

/* After an upgrade, a value may lack new fields or have another type. */
static int answer_value(struct vt_request *r,
                        const struct vt_declaration *storage,
                        struct vt_view value)
{
    struct vt_frame *f = r->f;
    struct vt_checker c = r->check;
    const struct vt_token *root;
    int is_good;

    if (f->contract->versions == 1 || f->message->kind == VT_CALL_UPGRADE) {
        (void)vt_buf_put(&f->answer, value.ptr, value.len);
        return 1;
    }
    c.out = &f->answer;
    root = vt_frame_parse(f, value, &f->stored_tokens, &r->err);
    is_good = root != NULL && vt_check_value(&c, storage->result, root);
    r->check.gas = c.gas;
    if (!is_good) {
        (void)vt_err_wrap(&r->err, "stored value of %.*s",
                          VT_QUOTE(storage->name));
    }
    return is_good;
}

int vt_request_get(struct vt_request *r)
{
    const struct vt_declaration *storage = take_storage(r);
    struct vt_view value;
    struct key key;

    return storage != NULL && take_key(r, storage, 0, &key) &&
           vt_frame_host.get(&r->f->shown, key.view, &value) == VT_OK &&
           (value.len == 0 || answer_value(r, storage, value));
}

int vt_request_put(struct vt_request *r)
{
    const struct vt_declaration *storage = take_storage(r);
    struct vt_frame *f = r->f;
    struct key key;

    if (storage == NULL || !take_key(r, storage, 1, &key)) {
        return 0;
    }
    if (r->next->kind != VT_TOKEN_NULL &&
        !vt_check_value(&r->check, storage->result, r->next)) {
        (void)vt_err_wrap(&r->err, "value of %.*s", VT_QUOTE(storage->name));
        return 0;
    }
    if (f->scratch.len > VT_STORAGE_VALUE_MAX) {
        return vt_request_fail(r, "TooLarge",
                               "a value has at most 32768 bytes");
    }
    if (f->x->trace != NULL) {
        vt_storage_load(f->x->store, &f->context->self, key.view, &r->old);
    }
    return vt_frame_put(f, key.view, vt_buf_view(&f->scratch));
}

/* An absent or null list leaves the key as the storage's name. */
static int take_key_list(struct vt_request *r,
                         const struct vt_declaration *storage, struct key *out)
{
    const struct vt_token *list = vt_request_take(r);

    if (list == NULL || list->kind == VT_TOKEN_NULL) {
        return encode_key(r, storage, NULL, 0, out);
    }
    if (list->kind != VT_TOKEN_ARRAY) {
        (void)vt_check_fail(&r->check, list, "parts of a key");
        return 0;
    }
    return encode_key(r, storage, list + 1, list->count, out);
}

static int answer_entry(struct vt_request *r,
                        const struct vt_declaration *storage,
                        struct vt_view key, struct vt_view value)
{
    struct vt_buf *answer = &r->f->answer;

    vt_put_literal(answer, answer->len > 1 ? ",[" : "[");
    if (!vt_storage_key_decode(storage, key, answer)) {
        return vt_request_fail(r, "TypeError",
                               "a stored key does not have the declared types");
    }
    return answer_value(r, storage, value) &&
           vt_buf_put_u8(answer, ']') == VT_OK;
}

int vt_request_scan(struct vt_request *r)
{
    const struct vt_declaration *storage = take_storage(r);
    struct vt_frame *f = r->f;
    struct key prefix;
    struct key after;
    struct vt_view key;
    struct vt_view value;
    uint64_t limit;

    if (storage == NULL || !take_key_list(r, storage, &prefix) ||
        !take_key_list(r, storage, &after) ||
        !vt_read_count(&r->check, vt_request_take(r), &limit)) {
        return 0;
    }
    if (limit == 0 || limit > SCAN_LIMIT_MAX) {
        return vt_request_fail(r, "TooLarge", "a scan's limit is 1 to 256");
    }
    /* No key is a prefix of another, so the name alone is below all of them. */
    key = after.view.len > storage->name.len + 1 ? after.view
                                                 : vt_view_of(NULL, 0);
    vt_put_literal(&f->answer, "[");
    /* A page ends while the largest entry would still fit. */
    while (limit-- > 0 && f->answer.len < VT_VM_TEXT_MAX / 4) {
        if (vt_frame_host.next(&f->shown, prefix.view, key, &key, &value) !=
            VT_OK) {
            return 0;
        }
        if (key.len == 0) {
            break;
        }
        if (!answer_entry(r, storage, key, value)) {
            return 0;
        }
    }
    vt_put_literal(&f->answer, "]");
    return 1;
}
