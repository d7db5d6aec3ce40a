/* SPDX-License-Identifier: Apache-2.0
 *
 * template.c - fills a language's template, and keeps the identifiers that it
 * writes apart from reserved words and from each other.
 */
#include "base/bytes.h"
#include "base/map.h"
#include "base/status.h"
#include "cli/scoped.h"
#include "modules/contracts/cli/bindings/bindings.h"

#include <fnmatch.h>
#include <stdio.h>

#define PARTS_MAX 128u
#define WORD_SIZE 160u  /* of a tag or an identifier */
#define PIECE_MAX 4096u /* of an expression or a list of reserved words */
#define IDENTIFIERS_MAX (1u << 20)

/* A piece of a template. */
struct span {
    const char *begin, *end;
};

struct renderer {
    struct part {
        struct vt_view name;
        struct span body;
    } parts[PARTS_MAX];
    size_t part_count;
    const struct vt_json *model;
    /* From the hash of a scope and an identifier to the label of its owner. */
    struct vt_map *identifiers;
    struct vt_err *err;
};

struct context {
    const struct vt_json *node, *owner;
    const char *value;
    int is_first, is_last;
};

static void render(struct renderer *r, const struct context *c,
                   struct span text, struct vt_buf *out);

/* ---- parts --------------------------------------------------------------- */

static void read_parts(struct renderer *r, const char *source)
{
    const char *next = strstr(source, "\n@@ ");

    while (next != NULL && r->part_count < PARTS_MAX) {
        struct part *part = &r->parts[r->part_count++];
        const char *name = next + strlen("\n@@ ");
        const char *after = name + strcspn(name, " \n");
        const char *end;

        next = strstr(after, "\n@@ ");
        end = next != NULL ? next : after + strlen(after);
        while (end[-1] == '\n') {
            end--;
        }
        part->name = vt_view_of(name, (size_t)(after - name));
        /* A part that begins on a line of its own keeps its last line end. */
        part->body = (struct span){after + 1, end + (*after == '\n')};
    }
}

/* Finds NAME:VARIANT, or NAME if `variant` is NULL. */
static const struct part *find_part(const struct renderer *r, const char *name,
                                    const char *variant)
{
    char wanted[2 * WORD_SIZE];
    const int len = snprintf(wanted, sizeof wanted, "%s%s%s", name,
                             variant ? ":" : "", variant ? variant : "");

    for (size_t i = 0; i < r->part_count; i++) {
        if (vt_view_eq(r->parts[i].name, vt_view_of(wanted, (size_t)len))) {
            return &r->parts[i];
        }
    }
    return NULL;
}

static const struct part *choose_part(const struct renderer *r,
                                      const struct vt_json *node,
                                      const char *name)
{
    const struct part *part = NULL;

    if (vt_json_bool_or(node, "plain", 0)) {
        part = find_part(r, name, "plain");
    }
    if (part == NULL) {
        part = find_part(r, name, vt_json_text_or(node, "kind", NULL));
    }
    return part != NULL ? part : find_part(r, name, NULL);
}

/* ---- identifiers --------------------------------------------------------- */

static int is_reserved(struct renderer *r, const struct context *c,
                       const char *scope, const char *identifier)
{
    const struct part *part = find_part(r, "reserved", scope);
    SCOPED_BUF words = VT_BUF_INIT(PIECE_MAX);
    char word[WORD_SIZE];

    if (part != NULL) {
        render(r, c, part->body, &words);
    }
    for (const char *rest = vt_buf_text(&words); *rest != '\0';) {
        const size_t len = strcspn(rest, " \n");

        (void)snprintf(word, sizeof word, "%.*s", (int)len, rest);
        if (fnmatch(word, identifier, 0) == 0) {
            return 1;
        }
        rest += len + strspn(rest + len, " \n");
    }
    return 0;
}

/* Numbering the second name instead would let an upgrade that reorders the
 * interface swap the two, so a collision is an error. */
static void claim(struct renderer *r, const struct context *c,
                  const char *scope, const char *identifier)
{
    const char *label = vt_json_text_or(c->node, "label", "");
    const int is_local =
        strcmp(scope, "member") == 0 || strcmp(scope, "parameter") == 0;
    SCOPED_BUF key = VT_BUF_INIT(PIECE_MAX);
    struct vt_hash hash;
    void *other = NULL;

    (void)vt_buf_printf(&key, "%s %s %s", scope, identifier,
                        is_local ? vt_json_text_or(c->owner, "label", "") : "");
    vt_hash_plain(key.data, key.len, &hash);
    if (key.failed != VT_OK ||
        vt_map_put(r->identifiers, &hash, (void *)(uintptr_t)label, &other) !=
            VT_OK) {
        (void)vt_err_set(r->err, VT_E_NOMEM, "out of memory");
    } else if (other != NULL && strcmp(other, label) != 0) {
        (void)vt_err_set(r->err, VT_E_INVALID,
                         "%s and %s would both be called %s; rename one in "
                         "the contract",
                         (const char *)other, label, identifier);
    }
}

static void put_identifier(struct renderer *r, const struct context *c,
                           const struct part *part, const char *name,
                           struct vt_buf *out)
{
    SCOPED_BUF identifier = VT_BUF_INIT(PIECE_MAX);
    char scope[WORD_SIZE];

    (void)snprintf(scope, sizeof scope, "%.*s", (int)strcspn(name, "/"), name);
    render(r, c, part->body, &identifier);
    if (is_reserved(r, c, scope, vt_buf_text(&identifier))) {
        (void)vt_buf_put_u8(&identifier, '_');
    }
    if (r->err->code == VT_OK) {
        claim(r, c, scope, vt_buf_text(&identifier));
    }
    (void)vt_buf_put(out, identifier.data, identifier.len);
}

/* ---- tags ---------------------------------------------------------------- */

/* Follows a path up to its last name, which it returns. */
static const char *follow(const struct renderer *r, struct context *c,
                          char *path)
{
    for (char *dot; (dot = strchr(path, '.')) != NULL; path = dot + 1) {
        *dot = '\0';
        c->node = strcmp(path, "contract") == 0 ? r->model
                  : strcmp(path, "owner") == 0  ? c->owner
                                                : vt_json_at(c->node, path);
    }
    return path;
}

static void put_help(struct renderer *r, const struct context *c,
                     const char *help, struct vt_buf *out)
{
    for (; *help != '\0'; help++) {
        const char character[] = {*help, '\0'};
        const struct part *escape = find_part(r, "escape", character);

        if (escape != NULL) {
            render(r, c, escape->body, out);
        } else {
            (void)vt_buf_put(out, help, 1);
        }
    }
}

static void put_name(struct renderer *r, const struct context *c,
                     const char *name, struct vt_buf *out)
{
    const char *text = strcmp(name, "value") == 0 ? c->value
                       : strcmp(name, "space") == 0
                           ? " "
                           : vt_json_text_or(c->node, name, NULL);
    const struct part *part = text ? NULL : choose_part(r, c->node, name);

    if (text != NULL && strcmp(name, "help") == 0) {
        put_help(r, c, text, out);
    } else if (text != NULL) {
        (void)vt_buf_put(out, text, strlen(text));
    } else if (part == NULL) {
        (void)vt_err_set(r->err, VT_E_INTERNAL, "the template lacks '%s'",
                         name);
    } else if (strchr(name, '/') != NULL) {
        put_identifier(r, c, part, name, out);
    } else {
        render(r, c, part->body, out);
    }
}

static int is_true(const struct context *c, const char *name)
{
    const struct vt_json *json = vt_json_at(c->node, name);

    if (strcmp(name, "first") == 0) {
        return c->is_first;
    }
    if (strcmp(name, "last") == 0) {
        return c->is_last;
    }
    return vt_json_is_array(json) ? vt_json_count(json) > 0
                                  : vt_json_bool_or(json, "", json != NULL);
}

static void put_section(struct renderer *r, const struct context *c, char *tag,
                        struct span body, struct vt_buf *out)
{
    struct context target = *c;
    const char *name = follow(r, &target, tag + 1);
    const struct vt_json *list = vt_json_at(target.node, name);

    if (tag[0] == '>') {
        SCOPED_BUF value = VT_BUF_INIT(PIECE_MAX);

        render(r, c, body, &value);
        target.value = vt_buf_text(&value);
        put_name(r, &target, name, out);
    } else if (tag[0] == '#' && vt_json_is_array(list)) {
        for (size_t i = 0; i < vt_json_count(list); i++) {
            const struct context item = {vt_json_item(list, i), target.node,
                                         c->value, i == 0,
                                         i + 1 == vt_json_count(list)};

            render(r, &item, body, out);
        }
    } else if (is_true(&target, name) == (tag[0] == '#')) {
        render(r, c, body, out);
    }
}

static const char *next_tag(const char *from, const char *end)
{
    const char *tag = strstr(from, "${");

    return tag != NULL && tag < end ? tag : end;
}

static int opens_section(const char *tag)
{
    return tag[2] == '#' || tag[2] == '^' || tag[2] == '>';
}

/* A tag that opens or closes a section on a line of its own leaves no line. */
static const char *after_tag(const char *tag)
{
    const char *after = tag + strcspn(tag, "}") + 1;

    return after + (tag[-1] == '\n' && *after == '\n' &&
                    (opens_section(tag) || tag[2] == '/'));
}

static const char *closing_tag(const char *from, const char *end)
{
    const char *tag = next_tag(from, end);

    for (int depth = 0; tag < end; tag = next_tag(tag + 1, end)) {
        depth += opens_section(tag) - (tag[2] == '/');
        if (depth < 0) {
            break;
        }
    }
    return tag;
}

static void render(struct renderer *r, const struct context *c,
                   struct span text, struct vt_buf *out)
{
    while (text.begin < text.end && r->err->code == VT_OK &&
           out->failed == VT_OK) {
        const char *tag = next_tag(text.begin, text.end);
        struct context target = *c;
        char word[WORD_SIZE];

        (void)vt_buf_put(out, text.begin, (size_t)(tag - text.begin));
        if (tag == text.end) {
            break;
        }
        (void)snprintf(word, sizeof word, "%.*s", (int)strcspn(tag + 2, "}"),
                       tag + 2);
        text.begin = after_tag(tag);
        if (opens_section(tag)) {
            const char *close = closing_tag(text.begin, text.end);

            put_section(r, c, word, (struct span){text.begin, close}, out);
            text.begin = close < text.end ? after_tag(close) : close;
        } else {
            put_name(r, &target, follow(r, &target, word), out);
        }
    }
    if (out->failed != VT_OK && r->err->code == VT_OK) {
        (void)vt_err_set(r->err, out->failed,
                         "the bindings need more than %zu bytes", out->max);
    }
}

vt_status vt_bindings_render(const char *source, const char *part,
                             const struct vt_json *model, struct vt_buf *out,
                             struct vt_err *err)
{
    static const uint8_t seed[16];
    const struct context root = {model, NULL, "", 1, 1};
    struct renderer r = {.model = model,
                         .identifiers =
                             vt_map_new(VT_HASH_LEN, IDENTIFIERS_MAX, seed),
                         .err = err};

    if (r.identifiers == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "out of memory");
    }
    err->code = VT_OK;
    read_parts(&r, source);
    put_name(&r, &root, part, out);
    vt_map_free(r.identifiers);
    return err->code;
}
