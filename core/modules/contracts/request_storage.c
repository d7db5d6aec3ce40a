/* SPDX-License-Identifier: Apache-2.0
 *
 * request_storage.c - the operations get, put, scan and range.
 */
#include "base/bytes.h"
#include "base/status.h"
#include "modules/contracts/loops.h"
#include "modules/contracts/migration.h"
#include "modules/contracts/request.h"

#define SCAN_LIMIT_MAX 256u
/* For decoding, parsing and encoding a key, whose parts may be addresses. */
#define GAS_KEY_PART 700u
#define GAS_KEY_BYTE (3 * (uint64_t)VT_GAS_JSON_BYTE)

struct key {
    uint8_t bytes[VT_STORAGE_KEY_MAX + 1]; /* A bound may have one more. */
    struct vt_view view;
};

/* Takes a storage or an index, or NULL after an error. */
static const struct vt_declaration *require_ready(
    struct vt_request *r, const struct vt_declaration *d)
{
    if (d == NULL || !vt_frame_waits_for(r->f, d)) {
        return d;
    }
    (void)vt_request_fail(r, "Migrating", "the migration has yet to finish it");
    (void)vt_err_wrap(&r->err, "%.*s", VT_QUOTE(d->name));
    return NULL;
}

static const struct vt_declaration *take_storage(struct vt_request *r)
{
    return require_ready(r, vt_request_declaration(r, &r->f->interface->storage,
                                                   "the name of a storage"));
}

/* Moves a key out of the scratch buffer. */
static int keep_key(struct vt_request *r, struct key *out)
{
    struct vt_buf *scratch = r->check.out;

    if (scratch->failed != VT_OK || scratch->len > VT_STORAGE_KEY_MAX) {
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

static int encode_key(struct vt_request *r,
                      const struct vt_declaration *storage,
                      const struct vt_token *first, uint32_t count,
                      struct key *out)
{
    vt_buf_clear(r->check.out);
    return vt_check_key(&r->check, storage, first, count) && keep_key(r, out);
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
    return vt_indexes_update(r, storage, key.view, vt_buf_view(&f->scratch)) &&
           vt_frame_put(f, key.view, vt_buf_view(&f->scratch));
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

/* Converters skip the rows whose keys have older types, so their values may be
 * in an older form too. No converter runs before data version 2. */
static int is_left_over(struct vt_request *r,
                        const struct vt_declaration *storage,
                        struct vt_view key)
{
    if (r->f->interface->data_version < 2) {
        return 0;
    }
    r->check.gas +=
        (uint64_t)GAS_KEY_PART * storage->count + GAS_KEY_BYTE * key.len;
    return !vt_migration_key_fits(r->f->x, storage, key);
}

static int take_limit(struct vt_request *r, uint64_t *out)
{
    return vt_read_count(&r->check, vt_request_take(r), out) &&
           ((*out > 0 && *out <= SCAN_LIMIT_MAX) ||
            vt_request_fail(r, "TooLarge", "a scan's limit is 1 to 256"));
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
        !take_key_list(r, storage, &after) || !take_limit(r, &limit)) {
        return 0;
    }
    /* No key is a prefix of another, so the name alone is below all of them. */
    key = after.view.len > storage->name.len + 1 ? after.view
                                                 : vt_view_of(NULL, 0);
    vt_put_literal(&f->answer, "[");
    /* A page ends while the largest entry would still fit. */
    while (limit > 0 && f->answer.len < VT_VM_TEXT_MAX / 4) {
        if (vt_frame_host.next(&f->shown, prefix.view, key, &key, &value) !=
            VT_OK) {
            return 0;
        }
        if (key.len == 0) {
            break;
        }
        if (is_left_over(r, storage, key)) {
            continue;
        }
        if (!answer_entry(r, storage, key, value)) {
            return 0;
        }
        limit--;
    }
    vt_put_literal(&f->answer, "]");
    return 1;
}

/* ---- ranges -------------------------------------------------------------- */

/* A cursor of a loop starts with this byte, which no key has, and the number of
 * its batch. */
#define BATCH_MARK 0xffu
#define BATCH_MARK_LEN 5u

struct range {
    const struct vt_declaration *storage;
    const struct vt_declaration *order; /* the storage, or one of its indexes */
    struct key prefix, from, to, after; /* `after` is empty without a cursor */
    uint32_t prefix_parts;
    int is_reverse;
    uint64_t limit;
    uint32_t cursor_batch;  /* 0 if the cursor names none */
    int may_move;           /* whether rows can move while the loop runs */
    struct vt_batch batch;  /* only if they can */
    struct key first, last; /* the bytes of that batch's views */
};

/* Returns NULL for an argument that is absent or null. */
static const struct vt_token *take_optional(struct vt_request *r)
{
    const struct vt_token *token = vt_request_take(r);

    return token == NULL || token->kind == VT_TOKEN_NULL ? NULL : token;
}

static int take_order(struct vt_request *r, struct range *range)
{
    const struct vt_token *name = take_optional(r);

    range->order = name == NULL ? range->storage
                   : name->kind == VT_TOKEN_STRING
                       ? vt_storage_find_index(range->storage, name->text)
                       : NULL;
    if (range->order == NULL) {
        (void)vt_check_fail(&r->check, name, "the name of an index");
        return 0;
    }
    range->prefix_parts =
        r->left > 0 && r->next->kind == VT_TOKEN_ARRAY ? r->next->count : 0;
    return require_ready(r, range->order) != NULL;
}

/* Without parts, the bound is the prefix. */
static int take_bound(struct vt_request *r, const struct range *range,
                      struct key *out)
{
    const struct vt_token *list = take_optional(r);

    if (list != NULL && list->kind != VT_TOKEN_ARRAY) {
        (void)vt_check_fail(&r->check, list, "parts of a key");
        return 0;
    }
    (void)vt_buf_put(r->check.out, range->prefix.bytes, range->prefix.view.len);
    return (list == NULL ||
            vt_check_key_parts(&r->check, range->order, range->prefix_parts,
                               list + 1, list->count)) &&
           keep_key(r, out);
}

/* A cursor is a key without the name, so it cannot lead to other storage. */
static int take_cursor(struct vt_request *r, struct range *range)
{
    const struct vt_token *cursor = take_optional(r);
    const size_t name = range->order->name.len + 1;
    struct vt_buf *key = r->check.out;

    if (cursor == NULL) {
        return 1;
    }
    (void)vt_check_key(&r->check, range->order, NULL, 0);
    if (!vt_read_bytes(&r->check, cursor)) {
        (void)vt_err_wrap(&r->err, "cursor");
        return 0;
    }
    if (key->len > name + BATCH_MARK_LEN && key->data[name] == BATCH_MARK) {
        range->cursor_batch = vt_get_u32(key->data + name + 1);
        key->len -= BATCH_MARK_LEN;
        memmove(key->data + name, key->data + name + BATCH_MARK_LEN,
                key->len - name);
    }
    return keep_key(r, &range->after);
}

static int take_range(struct vt_request *r, struct range *range)
{
    const struct vt_token *reverse;

    if (!take_order(r, range) ||
        !take_key_list(r, range->order, &range->prefix) ||
        !take_bound(r, range, &range->from) ||
        !take_bound(r, range, &range->to) || !take_cursor(r, range)) {
        return 0;
    }
    if (range->to.view.len == range->prefix.view.len) {
        range->to.bytes[range->to.view.len++] =
            0xff; /* No key has this byte. */
    }
    reverse = vt_request_take(r);
    if (reverse == NULL || reverse->kind != VT_TOKEN_BOOL) {
        (void)vt_check_fail(&r->check, reverse, "true or false");
        return 0;
    }
    range->is_reverse = reverse->text.ptr[0] == 't';
    return take_limit(r, &range->limit);
}

static int contains(const struct range *range, struct vt_view key)
{
    return vt_view_cmp(key, range->from.view) >= 0 &&
           vt_view_cmp(key, range->to.view) < 0;
}

/* Returns 0 if the cursor lies beyond the end of the range. */
static int seek(const struct vt_frame *f, const struct range *range,
                struct vt_scan *out)
{
    const struct vt_view after = range->after.view;
    const struct vt_view start =
        range->is_reverse ? range->to.view : range->from.view;
    const int continues = contains(range, after);

    vt_storage_seek(&f->context->self, continues ? after : start,
                    VT_ADDRESS_LEN + range->prefix.view.len, out);
    out->has_started = continues;
    return continues || after.len == 0 ||
           (vt_view_cmp(after, start) >= 0) == range->is_reverse;
}

static void put_cursor(const struct range *range, struct vt_view entry,
                       struct vt_buf *out)
{
    const size_t name = range->order->name.len + 1;
    const size_t mark = range->may_move ? BATCH_MARK_LEN : 0;
    uint8_t bytes[BATCH_MARK_LEN + VT_STORAGE_KEY_MAX] = {BATCH_MARK};

    vt_put_u32(bytes + 1, range->batch.number);
    memcpy(bytes + mark, entry.ptr + name, entry.len - name);
    vt_put_json_hex(out, vt_view_of(bytes, mark + entry.len - name));
}

static struct vt_view copy_key(struct vt_view key, struct key *out)
{
    memcpy(out->bytes, key.ptr, key.len);
    return out->view = vt_view_of(out->bytes, key.len);
}

/* Answers the row of this entry, unless the range leaves it out. */
static int answer_row(struct vt_request *r, struct range *range,
                      struct vt_view entry, struct vt_view value)
{
    struct vt_buf *answer = &r->f->answer;
    uint8_t bytes[VT_STORAGE_KEY_MAX];
    struct vt_view key = entry;

    if (range->order != range->storage) {
        key = vt_index_row_key(range->storage, range->order, entry, bytes);
        if (range->may_move &&
            vt_batch_has_passed(r->f, &range->batch, range->order, key)) {
            return !r->f->has_ended;
        }
        if (vt_frame_host.get(&r->f->shown, key, &value) != VT_OK) {
            return 0;
        }
    } else if (is_left_over(r, range->storage, key)) {
        return 1; /* An index has no entries for such rows. */
    }
    if (!answer_entry(r, range->storage, key, value)) {
        return 0;
    }
    if (range->batch.first.len == 0) {
        range->batch.first = copy_key(entry, &range->first);
    }
    range->batch.last = copy_key(entry, &range->last);
    range->limit--;
    answer->data[answer->len - 1] = ',';
    put_cursor(range, entry, answer);
    return vt_buf_put_u8(answer, ']') == VT_OK;
}

int vt_request_range(struct vt_request *r)
{
    struct range range = {.storage = take_storage(r)};
    struct vt_frame *f = r->f;
    struct vt_view key;
    struct vt_view value;
    struct vt_scan scan;
    int has_more;

    if (range.storage == NULL || !take_range(r, &range)) {
        return 0;
    }
    range.may_move = range.order != range.storage && !f->context->is_read_only;
    vt_batch_begin(f, range.cursor_batch, range.after.view, range.is_reverse,
                   &range.batch);
    has_more = seek(f, &range, &scan);
    vt_put_literal(&f->answer, "[");
    while (has_more && range.limit > 0 && f->answer.len < VT_VM_TEXT_MAX / 4) {
        if (!vt_frame_step(f, &scan, range.is_reverse, &key, &value)) {
            return 0;
        }
        has_more = contains(&range, key);
        if (has_more && !answer_row(r, &range, key, value)) {
            return 0;
        }
    }
    if (range.may_move && range.batch.first.len > 0) {
        vt_batch_keep(f, &range.batch);
    }
    vt_put_literal(&f->answer, "]");
    return 1;
}
