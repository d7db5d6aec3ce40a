/* SPDX-License-Identifier: Apache-2.0
 *
 * entries.c - keeps the values that vt_entry points to in step with storage.
 *
 * Once a call has an entry, its requests pass through this file. An entry is
 * found by the text with which a request for its key starts.
 */
#include "vtchain.h"

#include <string.h>

enum { BUCKETS = 64 };

typedef uint64_t __attribute__((may_alias)) word;

struct entry {
    vt_bytes key;
    vt_bytes stored; /* the value's text in storage; empty if there is none */
    void *value;     /* NULL after the key's deletion */
    void *written;   /* a shallow copy of the value in storage */
    size_t words;    /* the size of both, rounded up */
    const struct vt_codec *codec;
    const char *where;
    struct entry *next, *next_in_bucket;
};

/* The list is in the order of first use, which is the order of the writes. */
static struct entry *first, **last = &first, **buckets;
static size_t longest_key;
static bool has_new; /* storage may lack an entry */

bool vt_is_uncertain;

static bool equal(vt_bytes a, vt_bytes b)
{
    return a.length == b.length && memcmp(a.data, b.data, a.length) == 0;
}

/* The copy is terminated, so that it can be read. */
static vt_bytes duplicate(vt_bytes text)
{
    uint8_t *data = vt_allocate(text.length + 1);

    data[text.length] = '\0';
    return (vt_bytes){memcpy(data, text.data, text.length), text.length};
}

static vt_bytes suffix(vt_bytes text, size_t start)
{
    return (vt_bytes){text.data + start, text.length - start};
}

static struct entry **bucket_of(vt_bytes key)
{
    uint32_t hash = 0;

    for (size_t i = 0; i < key.length; i++) {
        hash = hash * 31 + key.data[i];
    }
    return &buckets[hash % BUCKETS];
}

/* Returns the entry of the key with which the request starts, or NULL. */
static struct entry *find(vt_bytes request)
{
    for (size_t end = 1; end <= request.length && end <= longest_key; end++) {
        if (end < request.length && request.data[end] != ',') {
            continue;
        }
        vt_bytes key = {request.data, end};

        for (struct entry *e = *bucket_of(key); e; e = e->next_in_bucket) {
            if (e->value != NULL && equal(e->key, key)) {
                return e;
            }
        }
    }
    return NULL;
}

/* Writes the request to store the value, and returns the value's part of it. */
static vt_bytes encode(const struct entry *entry, const void *value)
{
    vt_where = entry->where;
    vt_write_again(entry->key);
    entry->codec->write(value);
    return suffix(vt_written(), entry->key.length + 1);
}

/* Reading changes the text in place, so each reader gets a copy. */
static void start_reading(vt_bytes text)
{
    vt_input = (char *)duplicate(text).data;
}

static void note_written(struct entry *entry)
{
    memcpy(entry->written, entry->value, entry->words * sizeof(word));
}

/* Returns false if a unique index refuses the value and `may_clash` is set. */
static bool store(struct entry *entry, bool may_clash)
{
    vt_bytes text = encode(entry, entry->value);
    struct vt_error error = {NULL, NULL};

    note_written(entry);
    if (equal(text, entry->stored)) {
        return true;
    }
    entry->stored = duplicate(text);
    if (!vt_send(VT_OP_PUT, &error) &&
        (!may_clash || strcmp(error.name, "Duplicate") != 0)) {
        vt_fail_at(entry->where, error.name, error.message);
    }
    return error.name == NULL;
}

/* Each step through an index asks this of every entry, so it compares words. It
 * need not follow pointers, because no indexed field is a list. */
static bool may_have_moved(const struct entry *entry)
{
    const word *value = entry->value, *written = entry->written;

    for (size_t i = 0; i < entry->words; i++) {
        if (value[i] != written[i]) {
            return true;
        }
    }
    return false;
}

static bool is_due(const struct entry *entry, enum vt_flush which)
{
    return entry->value != NULL &&
           (which == VT_FLUSH_ALL || entry->stored.length == 0 ||
            (which == VT_FLUSH_INDEXED && may_have_moved(entry)));
}

/* Returns false if a row has clashed in a unique index. Such a row is deleted,
 * which frees its old fields for the others. */
static bool store_due(const char *map, enum vt_flush which, bool may_clash)
{
    bool is_complete = true;

    has_new = false;
    for (struct entry *e = first; e != NULL; e = e->next) {
        if (is_due(e, which) &&
            (map == NULL || strcmp(map, e->codec->map) == 0) &&
            !store(e, may_clash)) {
            vt_write_again(e->key);
            vt_write_raw("null,");
            vt_send(VT_OP_PUT, NULL);
            e->stored.length = 0;
            is_complete = false;
        }
        has_new |= e->value != NULL && e->stored.length == 0;
    }
    return is_complete;
}

/* Rows may have swapped unique fields, so one that clashes is stored again
 * after the others. A `map` of NULL stands for all maps. */
static void flush(const char *map, enum vt_flush which)
{
    const char *where = vt_where;

    if (which == VT_FLUSH_NEW && !has_new) {
        return;
    }
    if (!store_due(map, which, true)) {
        store_due(map, VT_FLUSH_INDEXED, true);
        store_due(map, VT_FLUSH_NEW, false);
    }
    vt_where = where;
}

/* The buffers of all entries' lists. */
static vt_bytes_list buffers;

static bool note_buffer(vt_bytes buffer)
{
    vt_append(&buffers, buffer);
    return true;
}

static bool starts_before_end(vt_bytes a, vt_bytes b)
{
    return (uintptr_t)a.data < (uintptr_t)b.data + b.length;
}

/* Writing to a buffer that two lists share would change both. */
static bool is_unshared(vt_bytes buffer)
{
    size_t users = 0;

    for (size_t i = 0; i < buffers.count; i++) {
        users += starts_before_end(buffer, buffers.items[i]) &&
                 starts_before_end(buffers.items[i], buffer);
    }
    return users <= 1;
}

/* The contract may still have a copy of the list that vt_put replaces. */
static bool never(vt_bytes buffer)
{
    (void)buffer;
    return false;
}

/* Assigning a value to itself passes all its lists. */
static void find_buffers(void)
{
    buffers.count = 0;
    for (struct entry *e = first; e != NULL; e = e->next) {
        if (e->value != NULL) {
            e->codec->update(e->value, e->value, note_buffer);
        }
    }
}

static void refuse_stale(const struct entry *entry)
{
    vt_fail_at(
        entry->where, "StaleRow",
        "a call back has deleted this entry, or moved or changed an item "
        "of it; take the entry only after the call, or store a list's "
        "items under their own keys");
}

/* Reads the entries again, in place. Before a call, that gives just the node's
 * spelling of them, which would otherwise look like the work of a call back. */
static void refresh(bool is_after_call)
{
    const char *where = vt_where;
    char *answer = vt_input;
    bool has_buffers = false;

    buffers.count = 0; /* A new spelling may be written to a shared list too. */
    for (struct entry *e = first; e != NULL; e = e->next) {
        if (e->value == NULL) {
            continue;
        }
        vt_write_again(e->key);
        vt_send(VT_OP_GET, NULL);
        if (vt_read_null()) {
            refuse_stale(e);
        }
        e->codec->read(e->written);
        vt_bytes text = encode(e, e->written);
        if (!equal(text, e->stored)) {
            e->stored = duplicate(text);
            if (is_after_call && !has_buffers) {
                find_buffers();
                has_buffers = true;
            }
            vt_is_uncertain = false;
            e->codec->update(e->value, e->written, is_unshared);
            if (is_after_call && vt_is_uncertain) {
                refuse_stale(e);
            }
        }
        note_written(e);
    }
    vt_where = where;
    vt_input = answer;
}

static bool read_entry(void)
{
    const struct entry *entry = find(vt_written());

    if (entry != NULL) {
        start_reading(encode(entry, entry->value));
    }
    return entry != NULL;
}

static void put(vt_bytes request)
{
    struct entry *entry = find(request);
    struct vt_error error;

    if (entry != NULL) {
        vt_bytes text = suffix(request, entry->key.length + 1);

        if (text.data[0] != 'n') {
            entry->where = vt_where;
            if (!equal(text, encode(entry, entry->value))) {
                void *fresh = vt_allocate(entry->codec->size);

                start_reading(text);
                entry->codec->read(fresh);
                entry->codec->update(entry->value, fresh, never);
            }
            return;
        }
        entry->value = NULL;
    }
    /* An entry may have given up the unique field that this value takes. If
     * it has taken this row's in exchange, the next flush stores it. */
    if (!vt_send(VT_OP_PUT, &error)) {
        const char *where = vt_where;

        store_due(NULL, VT_FLUSH_INDEXED, true);
        vt_where = where;
        vt_write_again(request);
        vt_send(VT_OP_PUT, NULL);
    }
}

static bool request(enum vt_operation operation, struct vt_error *error)
{
    const bool may_reenter = operation == VT_OP_CALL && vt_is_reentrant;

    if (operation == VT_OP_GET && read_entry()) {
        return true;
    }
    if (operation == VT_OP_PUT) {
        put(duplicate(vt_written()));
        return true;
    }
    if (operation == VT_OP_RETURN || may_reenter) {
        vt_bytes text = duplicate(vt_written());

        flush(NULL, VT_FLUSH_ALL);
        if (may_reenter) {
            refresh(false);
        }
        vt_write_again(text);
    }
    const bool has_succeeded = vt_send(operation, error);
    if (has_succeeded && may_reenter) {
        refresh(true);
    }
    return has_succeeded;
}

static struct entry *add(vt_bytes key, const struct vt_codec *codec)
{
    static const struct vt_entries hooks = {request, flush, read_entry};
    const size_t words = (codec->size + sizeof(word) - 1) / sizeof(word);
    struct entry *entry = vt_allocate(sizeof *entry);

    if (vt_entries == NULL) {
        const size_t size = BUCKETS * sizeof(void *);

        buckets = memset(vt_allocate(size), 0, size);
        vt_entries = &hooks;
    }
    struct entry **bucket = bucket_of(key);
    *entry = (struct entry){.key = key,
                            .stored = {key.data, 0},
                            .value = vt_allocate(words * sizeof(word)),
                            .written = vt_allocate(words * sizeof(word)),
                            .words = words,
                            .codec = codec,
                            .where = vt_where,
                            .next_in_bucket = *bucket};
    *bucket = *last = entry;
    last = &entry->next;
    longest_key = key.length > longest_key ? key.length : longest_key;
    return entry;
}

void *vt_open_entry(const struct vt_codec *codec, bool may_create)
{
    struct entry *entry = find(vt_written());

    if (entry != NULL) {
        return entry->value;
    }
    vt_bytes key = duplicate(vt_written());
    vt_send(VT_OP_GET, NULL);
    const bool is_stored = *vt_input != 'n';
    if (!is_stored && !may_create) {
        return NULL;
    }
    entry = add(key, codec);
    has_new |= !is_stored;
    codec->read(entry->value);
    if (is_stored) {
        entry->stored = duplicate(encode(entry, entry->value));
        note_written(entry);
    }
    return entry->value;
}
