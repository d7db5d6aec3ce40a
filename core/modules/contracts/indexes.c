/* SPDX-License-Identifier: Apache-2.0
 *
 * indexes.c - keeps the secondary indexes of a map.
 *
 * An index has one entry for each row, in the contract's own storage. Its key
 * is "storage.index", the row's fields and the row's key, and its value is 1.
 * No storage can have such a name. The entries are priced, limited, undone and
 * collected as all others are.
 */
#include "base/bytes.h"
#include "base/status.h"
#include "modules/contracts/loops.h"
#include "modules/contracts/request.h"

struct entry {
    uint8_t bytes[VT_STORAGE_KEY_MAX];
    size_t len;        /* 0 if the row is not in the index */
    size_t fields_len; /* up to the row's key */
};

static struct vt_view key_of(const struct entry *entry)
{
    return vt_view_of(entry->bytes, entry->len);
}

static int fail(struct vt_request *r, const struct vt_declaration *index,
                const char *error, const char *message)
{
    (void)vt_request_fail(r, error, message);
    (void)vt_err_wrap(&r->err, "index %.*s", (int)index->name.len,
                      index->name.ptr);
    return 0;
}

/* Returns NULL if the field is null, or was added after the row was written. */
static const struct vt_token *find_field(const struct vt_token *value,
                                         struct vt_view wanted)
{
    const struct vt_token *name = value + 1;

    if (wanted.len == 0 || value->kind != VT_TOKEN_OBJECT) {
        return value;
    }
    for (uint32_t i = 0; i < value->count;
         i++, name = vt_token_next(name + 1)) {
        if (vt_view_eq(name->text, wanted)) {
            return name[1].kind == VT_TOKEN_NULL ? NULL : name + 1;
        }
    }
    return NULL;
}

/* `value` is NULL for a row that does not exist. */
static int make_entry(struct vt_request *r,
                      const struct vt_declaration *storage,
                      const struct vt_declaration *index, struct vt_view key,
                      const struct vt_token *value, struct entry *out)
{
    const size_t name = storage->name.len + 1;
    struct vt_checker c = {
        .rules = r->check.rules, .out = &r->f->answer, .err = &r->err};

    out->len = 0;
    vt_buf_clear(c.out);
    (void)vt_check_key(&c, index, NULL, 0);
    for (uint32_t i = 0; i + storage->count < index->count; i++) {
        const struct vt_token *field =
            value == NULL ? NULL : find_field(value, index->members[i].name);
        const int is_good =
            field == NULL || vt_check_key_parts(&c, index, i, field, 1);

        r->check.gas += c.gas + VT_GAS_REQUEST;
        c.gas = 0;
        if (field == NULL || !is_good) {
            return is_good;
        }
    }
    out->fields_len = c.out->len;
    (void)vt_buf_put(c.out, key.ptr + name, key.len - name);
    r->check.gas += VT_GAS_JSON_BYTE * c.out->len;
    if (c.out->failed != VT_OK || c.out->len > sizeof out->bytes) {
        return fail(r, index, "TooLarge",
                    "its name, the fields and the key have at most 224 bytes");
    }
    memcpy(out->bytes, c.out->data, c.out->len);
    out->len = c.out->len;
    return 1;
}

static int check_unique(struct vt_request *r,
                        const struct vt_declaration *index,
                        const struct entry *entry)
{
    struct vt_view key;
    struct vt_view value;
    struct vt_scan scan;

    if (entry->len == 0 || (index->flags & VT_INDEX_UNIQUE) == 0) {
        return 1;
    }
    vt_storage_seek(&r->f->context->self,
                    vt_view_of(entry->bytes, entry->fields_len),
                    VT_ADDRESS_LEN + entry->fields_len, &scan);
    return vt_frame_step(r->f, &scan, 0, &key, &value) &&
           (key.len == 0 ||
            fail(r, index, "Duplicate", "another row has the same fields"));
}

static int store(struct vt_request *r, const struct entry *entry,
                 const char *value)
{
    return entry->len == 0 ||
           vt_frame_put(r->f, key_of(entry), vt_view_str(value));
}

/* An index that a migration has yet to build gets no entry. */
static int make_entries(struct vt_request *r,
                        const struct vt_declaration *storage,
                        struct vt_view key, struct vt_view value,
                        struct entry *out)
{
    struct vt_frame *f = r->f;
    const struct vt_token *root =
        value.len == 0 ? NULL
                       : vt_frame_parse(f, value, &f->stored_tokens, &r->err);
    int is_good = value.len == 0 || root != NULL;

    for (uint32_t i = 0; is_good && i < storage->index_count; i++) {
        const struct vt_declaration *index = &storage->indexes[i];

        is_good =
            make_entry(r, storage, index, key,
                       vt_frame_waits_for(f, index) ? NULL : root, &out[i]);
    }
    vt_run_check_memory(f->x, &f->answer);
    vt_buf_clear(&f->answer);
    return is_good;
}

int vt_indexes_update(struct vt_request *r,
                      const struct vt_declaration *storage, struct vt_view key,
                      struct vt_view value)
{
    const uint32_t count = storage->index_count;
    struct entry before[VT_INDEXES_MAX];
    struct entry after[VT_INDEXES_MAX];
    struct vt_view old;

    if (count == 0) {
        return 1;
    }
    vt_storage_load(r->f->x->store, &r->f->context->self, key, &old);
    if (!make_entries(r, storage, key, old, before) ||
        !make_entries(r, storage, key, value, after)) {
        return 0;
    }
    /* The contract can catch an error, so all checks precede the first write.
     */
    for (uint32_t i = 0; i < count; i++) {
        if (vt_view_eq(key_of(&before[i]), key_of(&after[i]))) {
            before[i].len = after[i].len = 0;
        }
        if (!check_unique(r, &storage->indexes[i], &after[i])) {
            return 0;
        }
    }
    for (uint32_t i = 0; i < count; i++) {
        if (!store(r, &before[i], "") || !store(r, &after[i], "1")) {
            return 0;
        }
        vt_loops_note_removal(r->f, &storage->indexes[i], key,
                              key_of(&before[i]));
    }
    return 1;
}

int vt_index_add_row(struct vt_request *r, const struct vt_declaration *storage,
                     const struct vt_declaration *index, struct vt_view key,
                     struct vt_view value)
{
    const struct vt_token *root =
        vt_frame_parse(r->f, value, &r->f->stored_tokens, &r->err);
    struct entry entry;

    return root != NULL && make_entry(r, storage, index, key, root, &entry) &&
           check_unique(r, index, &entry) && store(r, &entry, "1");
}

struct vt_view vt_index_row_key(const struct vt_declaration *storage,
                                const struct vt_declaration *index,
                                struct vt_view entry,
                                uint8_t out[VT_STORAGE_KEY_MAX])
{
    const size_t name = storage->name.len + 1;
    size_t at = 0;

    /* The name and each field end with the only zero byte that they have. */
    for (uint32_t left = 1 + index->count - storage->count;
         left > 0 && at < entry.len; at++) {
        left -= entry.ptr[at] == 0;
    }
    memcpy(out, storage->name.ptr, name - 1);
    out[name - 1] = 0;
    memcpy(out + name, entry.ptr + at, entry.len - at);
    return vt_view_of(out, name + entry.len - at);
}
