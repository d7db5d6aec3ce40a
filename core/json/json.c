/* SPDX-License-Identifier: Apache-2.0
 *
 * json.c - making and printing. Reading is in json_read.c; both and nothing
 * else include jansson.
 */
#include "json/json.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/list.h"
#include "json/json_door.h"
#include "json/json_line.h"

#include <pthread.h>
#include <string.h>

#define EXACT_MAX (UINT64_C(1) << 53)

static _Thread_local int starved;

static void *get_memory(size_t size)
{
    void *memory = vt_alloc(size);

    starved |= memory == NULL;
    return memory;
}

int vt_json_starved(void)
{
    int was = starved;

    starved = 0;
    return was;
}

/* jansson has one allocator for the whole process, which a library must leave
 * to the program that loads it. */
#ifndef VT_CLIENT_LIBRARY
#define VT_CLIENT_LIBRARY 0
#endif

static void use_our_memory(void)
{
    if (!VT_CLIENT_LIBRARY) {
        json_set_alloc_funcs(get_memory, vt_free);
    }
}

void vt_json_init(void)
{
    static pthread_once_t once = PTHREAD_ONCE_INIT;

    (void)pthread_once(&once, use_our_memory);
}

static void fail(struct vt_json_maker *m, vt_status status)
{
    if (m->failed == VT_OK) {
        m->failed = status;
    }
}

/* ---- printing ------------------------------------------------------------ */

static int print_chunk(const char *text, size_t len, void *ctx)
{
    return vt_buf_put(ctx, text, len) == VT_OK ? 0 : -1;
}

static void print_with_jansson(const json_t *node, size_t flags,
                               struct vt_buf *out)
{
    if (json_dump_callback(node, print_chunk, out, JSON_ENCODE_ANY | flags) !=
            0 &&
        out->failed == VT_OK) {
        out->failed = VT_E_NOMEM;
    }
}

static void print_escape(uint8_t c, struct vt_buf *out)
{
    static const char named[] = "\"\\\b\f\n\r\t";
    const char *at = memchr(named, c, sizeof named - 1);

    if (at != NULL) {
        (void)vt_buf_printf(out, "\\%c", "\"\\bfnrt"[at - named]);
    } else {
        (void)vt_buf_printf(out, "\\u%04X", c);
    }
}

/* Is it ASCII that needs no escape? Nearly all text is, so eight bytes are
 * tested at once. A subtraction sets the top bit of a byte that is too small.
 */
static int is_plain(const char *text, size_t len)
{
    const uint64_t ones = UINT64_C(0x0101010101010101);
    uint64_t found = 0;
    size_t i = 0;

    for (; i + 8 <= len; i += 8) {
        uint64_t word;

        memcpy(&word, text + i, sizeof word);
        found |= word | (word - ones * ' ') | ((word ^ ones * '"') - ones) |
                 ((word ^ ones * '\\') - ones);
    }
    for (; i < len; i++) {
        const uint8_t c = (uint8_t)text[i];

        found |= c < ' ' || c == '"' || c == '\\' ? 0x80u : c;
    }
    return (found & ones * 0x80) == 0;
}

static void print_plain(const char *text, size_t len, struct vt_buf *out)
{
    uint8_t *at = vt_buf_grow(out, len + 2);

    if (at != NULL) {
        at[0] = at[len + 1] = '"';
        memcpy(at + 1, text, len);
    }
}

static void print_text(const char *text, size_t len, struct vt_buf *out)
{
    size_t printed = 0;

    if (is_plain(text, len)) {
        print_plain(text, len, out);
        return;
    }
    (void)vt_buf_put_u8(out, '"');
    for (size_t i = 0; i < len; i++) {
        const uint8_t c = (uint8_t)text[i];

        if (c < ' ' || c == '"' || c == '\\') {
            (void)vt_buf_put(out, text + printed, i - printed);
            print_escape(c, out);
            printed = i + 1;
        }
    }
    (void)vt_buf_put(out, text + printed, len - printed);
    (void)vt_buf_put_u8(out, '"');
}

static void print_natural(uint64_t number, struct vt_buf *out)
{
    char digits[20];
    size_t first = sizeof digits;

    do {
        digits[--first] = (char)('0' + number % 10);
        number /= 10;
    } while (number > 0);
    (void)vt_buf_put(out, digits + first, sizeof digits - first);
}

/* It gives the same bytes as jansson, several times as fast: our values cannot
 * hold a cycle or invalid UTF-8, which jansson would look for. */
/* NOLINTNEXTLINE(misc-no-recursion): makers and the parser limit the depth */
static void print_line(json_t *node, struct vt_buf *out)
{
    const char *separator = "";
    const char *key;
    json_t *value;
    size_t index;

    if (json_is_string(node)) {
        print_text(json_string_value(node), json_string_length(node), out);
    } else if (json_is_object(node)) {
        (void)vt_buf_put_u8(out, '{');
        json_object_foreach (node, key, value) {
            (void)vt_buf_put(out, separator, strlen(separator));
            print_text(key, strlen(key), out);
            (void)vt_buf_put_u8(out, ':');
            print_line(value, out);
            separator = ",";
        }
        (void)vt_buf_put_u8(out, '}');
    } else if (json_is_array(node)) {
        (void)vt_buf_put_u8(out, '[');
        json_array_foreach (node, index, value) {
            (void)vt_buf_put(out, separator, strlen(separator));
            print_line(value, out);
            separator = ",";
        }
        (void)vt_buf_put_u8(out, ']');
    } else if (json_is_integer(node) && json_integer_value(node) >= 0) {
        print_natural((uint64_t)json_integer_value(node), out);
    } else {
        print_with_jansson(node, JSON_COMPACT, out);
    }
}

vt_status vt_json_print(const struct vt_json *json, int indented,
                        struct vt_buf *out)
{
    if (indented) {
        print_with_jansson(vt_json_node(json), JSON_INDENT(2), out);
    } else {
        print_line(vt_json_node(json), out);
    }
    return out->failed;
}

/* ---- making a line ------------------------------------------------------- */

/* It stands for the root in a maker that is part of a line. */
static json_t no_tree;

static struct vt_json_line *line_of(struct vt_json_maker *m)
{
    return m->open[0] == vt_json_wrap(&no_tree)
               ? VT_CONTAINER(m, struct vt_json_line, maker)
               : NULL;
}

static void print_foreign(struct vt_json_line *line, struct vt_view text)
{
    const char *at = text.len == 0 ? "" : (const char *)text.ptr;

    if (is_plain(at, text.len)) {
        print_plain(at, text.len, line->out);
    } else if (vt_json_is_utf8(text)) {
        print_text(at, text.len, line->out);
    } else {
        fail(&line->maker, VT_E_INVALID);
    }
}

/* Returns the key's length. */
static size_t note_key(struct vt_json_line *line, const char *key)
{
    const uint8_t first = line->levels[line->maker.depth - 1].first_key;
    uint32_t hash = 0;
    size_t len = 0;

    for (; key[len] != '\0'; len++) {
        hash = hash * 33 + (uint8_t)key[len];
    }
    for (uint8_t i = first; i < line->key_count; i++) {
        line->may_repeat_key |= line->keys[i] == hash;
    }
    if (line->key_count < VT_JSON_LINE_KEYS) {
        line->keys[line->key_count++] = hash;
    } else {
        line->may_repeat_key = 1;
    }
    return len;
}

/* Prints what goes before a value. Returns 0 after a failure. */
static int begin_value(struct vt_json_line *line, const char *key)
{
    const size_t level = line->maker.depth - 1;

    if ((key == NULL) != line->levels[level].is_array) {
        fail(&line->maker, VT_E_INVALID);
    }
    if (line->maker.failed != VT_OK) {
        return 0;
    }
    if (line->levels[level].has_items) {
        (void)vt_buf_put_u8(line->out, ',');
    }
    line->levels[level].has_items = 1;
    if (key != NULL) {
        print_foreign(line, vt_view_of(key, note_key(line, key)));
        (void)vt_buf_put_u8(line->out, ':');
    }
    return 1;
}

static void push_level(struct vt_json_line *line, int is_array)
{
    const size_t level = line->maker.depth++;

    line->levels[level].is_array = (uint8_t)is_array;
    line->levels[level].has_items = 0;
    line->levels[level].first_key = line->key_count;
    (void)vt_buf_put_u8(line->out, is_array ? '[' : '{');
}

static void pop_level(struct vt_json_line *line)
{
    const size_t level = --line->maker.depth;

    line->key_count = line->levels[level].first_key;
    (void)vt_buf_put_u8(line->out, line->levels[level].is_array ? ']' : '}');
}

struct vt_json_maker *vt_json_line_begin(struct vt_json_line *line,
                                         struct vt_buf *out)
{
    vt_json_init();
    *line = (struct vt_json_line){
        .maker.open = {vt_json_wrap(&no_tree)}, .out = out, .start = out->len};
    push_level(line, 0);
    return &line->maker;
}

/* A repeated key keeps its first place and its last value, as in a tree. */
static void merge_keys(struct vt_json_line *line)
{
    struct vt_buf *out = line->out;
    json_t *tree = json_loadb((const char *)out->data + line->start,
                              out->len - line->start, JSON_ALLOW_NUL, NULL);

    if (vt_json_starved() || tree == NULL) {
        out->failed = VT_E_NOMEM;
    } else {
        out->len = line->start;
        print_line(tree, out);
    }
    json_decref(tree);
}

void vt_json_line_end(struct vt_json_line *line)
{
    while (line->maker.depth > 0) {
        pop_level(line);
    }
    if (line->maker.failed != VT_OK) {
        line->out->failed = line->maker.failed;
    } else if (line->may_repeat_key && line->out->failed == VT_OK) {
        (void)vt_json_starved();
        merge_keys(line);
    }
}

/* ---- making -------------------------------------------------------------- */

/* Takes value over, also when it fails. */
static void put_node(struct vt_json_maker *m, const char *key, json_t *value)
{
    struct vt_json_line *line = line_of(m);
    json_t *parent;
    int bad;

    if (value == NULL) {
        fail(m, VT_E_NOMEM);
        return;
    }
    if (line != NULL && begin_value(line, key)) {
        print_line(value, line->out);
    }
    if (line != NULL || m->failed != VT_OK) {
        json_decref(value);
        return;
    }
    parent = vt_json_node(m->open[m->depth - 1]);
    bad = key == NULL ? json_array_append_new(parent, value)
                      : json_object_set_new(parent, key, value);
    if (bad) {
        fail(m, VT_E_NOMEM);
    }
}

static void begin(struct vt_json_maker *m, json_t *root)
{
    memset(m, 0, sizeof *m);
    m->open[0] = vt_json_wrap(root);
    m->depth = 1;
    m->failed = root == NULL ? VT_E_NOMEM : VT_OK;
}

void vt_json_begin(struct vt_json_maker *m)
{
    vt_json_init();
    begin(m, json_object());
}

void vt_json_begin_array(struct vt_json_maker *m)
{
    vt_json_init();
    begin(m, json_array());
}

/* The parent owns value; the place in `open` borrows it. */
static void open_node(struct vt_json_maker *m, const char *key, int is_array)
{
    struct vt_json_line *line = line_of(m);
    json_t *value = NULL;

    if (line != NULL) {
        (void)begin_value(line, key);
    } else {
        value = is_array ? json_array() : json_object();
        put_node(m, key, value);
    }
    if (m->depth == VT_JSON_DEPTH_MAX) {
        fail(m, VT_E_LIMIT);
    }
    if (m->failed == VT_OK && line != NULL) {
        push_level(line, is_array);
    } else if (m->failed == VT_OK) {
        m->open[m->depth++] = vt_json_wrap(value);
    }
}

void vt_json_open_object(struct vt_json_maker *m, const char *key)
{
    open_node(m, key, 0);
}

void vt_json_open_array(struct vt_json_maker *m, const char *key)
{
    open_node(m, key, 1);
}

void vt_json_close(struct vt_json_maker *m)
{
    if (m->failed != VT_OK || m->depth <= 1) {
        return;
    }
    if (line_of(m) != NULL) {
        pop_level(line_of(m));
    } else {
        m->depth--;
    }
}

void vt_json_put_text(struct vt_json_maker *m, const char *key,
                      const char *text)
{
    vt_json_put_view(m, key, vt_view_str(text == NULL ? "\xff" : text));
}

void vt_json_put_view(struct vt_json_maker *m, const char *key,
                      struct vt_view text)
{
    const char *at = text.len == 0 ? "" : (const char *)text.ptr;
    struct vt_json_line *line = line_of(m);

    if (line != NULL) {
        if (begin_value(line, key)) {
            print_foreign(line, text);
        }
        return;
    }
    if (!vt_json_is_utf8(text)) {
        fail(m, VT_E_INVALID);
        return;
    }
    put_node(m, key, json_stringn_nocheck(at, text.len));
}

void vt_json_put_u64(struct vt_json_maker *m, const char *key, uint64_t v)
{
    struct vt_json_line *line = line_of(m);

    if (v > EXACT_MAX) {
        fail(m, VT_E_LIMIT);
    } else if (line == NULL) {
        put_node(m, key, json_integer((json_int_t)v));
    } else if (begin_value(line, key)) {
        print_natural(v, line->out);
    }
}

void vt_json_put_i64(struct vt_json_maker *m, const char *key, int64_t v)
{
    if (v > (int64_t)EXACT_MAX || v < -(int64_t)EXACT_MAX) {
        fail(m, VT_E_LIMIT);
        return;
    }
    put_node(m, key, json_integer(v));
}

void vt_json_put_real(struct vt_json_maker *m, const char *key, double v)
{
    put_node(m, key, json_real(v));
}

void vt_json_put_bool(struct vt_json_maker *m, const char *key, int v)
{
    put_node(m, key, json_boolean(v));
}

void vt_json_put_null(struct vt_json_maker *m, const char *key)
{
    put_node(m, key, json_null());
}

void vt_json_put_hash(struct vt_json_maker *m, const char *key,
                      const struct vt_hash *hash)
{
    vt_json_put_hex(m, key, vt_view_of(hash->b, sizeof hash->b));
}

static void print_hex(struct vt_view bytes, struct vt_buf *out)
{
    uint8_t *at = vt_buf_grow(out, 2 * bytes.len + 2);

    if (at != NULL) {
        vt_hex_encode(bytes.ptr, bytes.len, (char *)at + 1);
        at[0] = at[2 * bytes.len + 1] = '"';
    }
}

void vt_json_put_hex(struct vt_json_maker *m, const char *key,
                     struct vt_view bytes)
{
    struct vt_json_line *line = line_of(m);
    char *text;

    if (line != NULL) {
        if (begin_value(line, key)) {
            print_hex(bytes, line->out);
        }
        return;
    }
    text = vt_alloc_array(bytes.len + 1, 2);
    if (text == NULL) {
        fail(m, VT_E_NOMEM);
        return;
    }
    vt_hex_encode(bytes.ptr, bytes.len, text);
    put_node(m, key, json_stringn_nocheck(text, 2 * bytes.len));
    vt_free(text);
}

void vt_json_put_amount(struct vt_json_maker *m, const char *key,
                        struct vt_amount amount, uint32_t decimals)
{
    char text[64];

    vt_amount_format(amount, decimals, text);
    vt_json_put_text(m, key, text);
}

void vt_json_put(struct vt_json_maker *m, const char *key,
                 const struct vt_json *value)
{
    if (value == NULL) {
        fail(m, VT_E_INVALID);
        return;
    }
    put_node(m, key, json_incref(vt_json_node(value)));
}

void vt_json_put_members(struct vt_json_maker *m, const struct vt_json *object)
{
    const struct vt_json *value;
    const char *key;

    for (size_t i = 0; (value = vt_json_member(object, i, &key)) != NULL; i++) {
        vt_json_put(m, key, value);
    }
}

vt_status vt_json_end(struct vt_json_maker *m, struct vt_json **out)
{
    if (m->failed != VT_OK) {
        vt_json_free(m->open[0]);
        m->open[0] = NULL;
        return m->failed;
    }
    *out = m->open[0];
    m->open[0] = NULL;
    return VT_OK;
}

struct vt_json *vt_json_hold(const struct vt_json *json)
{
    return vt_json_wrap(json_incref(vt_json_node(json)));
}

void vt_json_free(struct vt_json *json)
{
    json_decref(vt_json_node(json));
}
