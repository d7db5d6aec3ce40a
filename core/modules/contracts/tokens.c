/* SPDX-License-Identifier: Apache-2.0
 *
 * tokens.c - reads JSON into a flat list of tokens, and writes JSON strings.
 */
#include "modules/contracts/tokens.h"

#include "base/bytes.h"
#include "base/status.h"
#include "base/utf8.h"

#define NO_CHARACTER UINT32_MAX

struct parser {
    const uint8_t *at, *end;
    struct vt_buf *tokens;
    const char *expected;
};

static int peek(const struct parser *p)
{
    return p->at < p->end ? *p->at : -1;
}

static int take(struct parser *p, int c)
{
    const int is_there = peek(p) == c;

    p->at += is_there;
    return is_there;
}

static inline void skip_space(struct parser *p)
{
    while (p->at < p->end && *p->at <= ' ' &&
           (take(p, ' ') || take(p, '\n') || take(p, '\r') || take(p, '\t'))) {
    }
}

static int expect(struct parser *p, int is_there, const char *what)
{
    p->expected = what;
    return is_there;
}

static int take_word(struct parser *p, const char *word)
{
    while (*word != '\0' && take(p, *word)) {
        word++;
    }
    return expect(p, *word == '\0', "a value");
}

static int take_digits(struct parser *p)
{
    const uint8_t *start = p->at;

    while (peek(p) >= '0' && peek(p) <= '9') {
        p->at++;
    }
    return p->at > start;
}

static int take_number(struct parser *p)
{
    (void)take(p, '-');
    if (!take(p, '0') && !take_digits(p)) {
        return expect(p, 0, "a value");
    }
    if (take(p, '.') && !take_digits(p)) {
        return expect(p, 0, "a digit");
    }
    if (take(p, 'e') || take(p, 'E')) {
        (void)(take(p, '+') || take(p, '-'));
        return expect(p, take_digits(p), "a digit");
    }
    return 1;
}

static uint32_t take_code_unit(struct parser *p)
{
    uint8_t unit[2];

    if (!take(p, 'u') || p->end - p->at < 4 ||
        vt_hex_decode((const char *)p->at, 4, unit, sizeof unit) != 0) {
        return NO_CHARACTER;
    }
    p->at += 4;
    return (uint32_t)unit[0] << 8 | unit[1];
}

/* Reads what follows a backslash. Half of a surrogate pair is no character. */
static uint32_t take_escape(struct parser *p)
{
    static const char letters[] = "\"\\/bfnrt";
    static const uint8_t meanings[] = "\"\\/\b\f\n\r\t";
    uint32_t high;
    uint32_t low;

    for (size_t i = 0; letters[i] != '\0'; i++) {
        if (take(p, letters[i])) {
            return meanings[i];
        }
    }
    high = take_code_unit(p);
    if (high < 0xd800 || high > 0xdfff) {
        return high;
    }
    low = high < 0xdc00 && take(p, '\\') ? take_code_unit(p) : 0;
    return low < 0xdc00 || low > 0xdfff
               ? NO_CHARACTER
               : 0x10000 + ((high - 0xd800) << 10) + (low - 0xdc00);
}

/* Whether each of eight bytes is ASCII that stands for itself. Subtracting sets
 * the top bit of a byte that is too small, and XOR makes a match zero. */
static int are_plain(const uint8_t *bytes)
{
    const uint64_t each = UINT64_C(0x0101010101010101);
    uint64_t word;

    memcpy(&word, bytes, sizeof word);
    return ((word | (word - each * ' ') | ((word ^ each * '"') - each) |
             ((word ^ each * '\\') - each)) &
            each * 0x80) == 0;
}

/* Skips the ASCII that stands for itself, and then takes a closing quote. */
static int take_to_quote(struct parser *p)
{
    const uint8_t *at = p->at;

    while (p->end - at >= 8 && are_plain(at)) {
        at += 8;
    }
    while (at < p->end && *at >= 0x20 && *at < 0x80 && *at != '"' &&
           *at != '\\') {
        at++;
    }
    p->at = at;
    return take(p, '"');
}

static int take_string_body(struct parser *p)
{
    while (!take_to_quote(p)) {
        size_t len;

        if (peek(p) < 0x20) {
            return expect(p, 0, "the end of the string");
        }
        if (take(p, '\\')) {
            if (take_escape(p) == NO_CHARACTER) {
                return expect(p, 0, "a valid escape");
            }
            continue;
        }
        len = vt_utf8_len(p->at, (size_t)(p->end - p->at));
        if (len == 0) {
            return expect(p, 0, "UTF-8");
        }
        p->at += len;
    }
    return 1;
}

static int take_value(struct parser *p, uint32_t depth);

static int take_name(struct parser *p, uint32_t depth)
{
    skip_space(p);
    return expect(p, peek(p) == '"', "a name in double quotes") &&
           take_value(p, depth) && expect(p, take(p, ':'), "a colon");
}

static int take_items(struct parser *p, uint32_t depth, struct vt_token *token)
{
    const int is_object = token->kind == VT_TOKEN_OBJECT;
    const int close = is_object ? '}' : ']';

    if (depth > VT_TOKENS_DEPTH_MAX) {
        return expect(p, 0, "at most 32 levels of nesting");
    }
    skip_space(p);
    if (take(p, close)) {
        return 1;
    }
    do {
        if ((is_object && !take_name(p, depth)) || !take_value(p, depth)) {
            return 0;
        }
        token->count++;
    } while (take(p, ','));
    return expect(p, take(p, close), "a comma or a closing bracket");
}

static int take_contents(struct parser *p, uint32_t depth,
                         struct vt_token *token)
{
    const int first = peek(p);

    if (take(p, '"')) {
        token->kind = VT_TOKEN_STRING;
        return take_string_body(p);
    }
    if (take(p, '[') || take(p, '{')) {
        token->kind = first == '[' ? VT_TOKEN_ARRAY : VT_TOKEN_OBJECT;
        return take_items(p, depth + 1, token);
    }
    if (first == 't' || first == 'f') {
        token->kind = VT_TOKEN_BOOL;
        return take_word(p, first == 't' ? "true" : "false");
    }
    token->kind = first == 'n' ? VT_TOKEN_NULL : VT_TOKEN_NUMBER;
    return first == 'n' ? take_word(p, "null") : take_number(p);
}

static int take_value(struct parser *p, uint32_t depth)
{
    const size_t place = p->tokens->len;
    struct vt_token token = {0};
    struct vt_token *kept;
    const uint8_t *start;
    size_t quote;

    skip_space(p);
    start = p->at;
    if (vt_buf_grow(p->tokens, sizeof token) == NULL) {
        return expect(p, 0, "a shorter text");
    }
    if (!take_contents(p, depth, &token)) {
        return 0;
    }
    quote = token.kind == VT_TOKEN_STRING;
    /* Copying the whole token would stall on the narrow stores just made. */
    kept = (void *)(p->tokens->data + place);
    kept->kind = token.kind;
    kept->count = token.count;
    kept->span = (uint32_t)((p->tokens->len - place) / sizeof token);
    kept->text = vt_view_of(start + quote, (size_t)(p->at - start) - 2 * quote);
    skip_space(p);
    return 1;
}

vt_status vt_tokens_parse(struct vt_view text, struct vt_buf *tokens,
                          const struct vt_token **root, struct vt_err *err)
{
    struct parser p = {.at = text.ptr, .tokens = tokens};

    *root = NULL;
    vt_buf_clear(tokens);
    if (text.len == 0 || text.len > VT_TOKENS_TEXT_MAX) {
        (void)vt_err_set(err, VT_E_INVALID,
                         "expected 1 to %u bytes of JSON, but got %zu",
                         VT_TOKENS_TEXT_MAX, text.len);
        return VT_E_INVALID;
    }
    p.end = text.ptr + text.len;
    if (take_value(&p, 0) && expect(&p, p.at == p.end, "the end")) {
        *root = (const void *)tokens->data;
        return VT_OK;
    }
    (void)vt_err_set(err, VT_E_INVALID, "invalid JSON at byte %zu: expected %s",
                     (size_t)(p.at - text.ptr) + 1, p.expected);
    return tokens->failed == VT_E_NOMEM ? VT_E_NOMEM : VT_E_INVALID;
}

struct vt_view vt_token_source(const struct vt_token *token)
{
    return token->kind == VT_TOKEN_STRING
               ? vt_view_of(token->text.ptr - 1, token->text.len + 2)
               : token->text;
}

/* ---- writing ------------------------------------------------------------- */

void vt_put_literal(struct vt_buf *out, const char *text)
{
    (void)vt_buf_put(out, text, strlen(text));
}

static void put_utf8(struct vt_buf *out, uint32_t c)
{
    static const uint8_t leads[] = {0x00, 0xc0, 0xe0, 0xf0};
    uint32_t more = (uint32_t)((c > 0x7f) + (c > 0x7ff) + (c > 0xffff));

    (void)vt_buf_put_u8(out, (uint8_t)(leads[more] | c >> (6 * more)));
    while (more-- > 0) {
        (void)vt_buf_put_u8(out, (uint8_t)(0x80 | (c >> (6 * more) & 0x3f)));
    }
}

static void put_character(struct vt_buf *out, uint32_t c)
{
    if (c < 0x20) {
        const uint8_t byte = (uint8_t)c;
        char escape[7] = "\\u00";

        vt_hex_encode(&byte, 1, escape + 4);
        vt_put_literal(out, escape);
        return;
    }
    if (c == '"' || c == '\\') {
        (void)vt_buf_put_u8(out, '\\');
    }
    put_utf8(out, c);
}

static void put_unescaped(struct vt_view source, struct vt_buf *out,
                          void (*put)(struct vt_buf *out, uint32_t c))
{
    struct parser p = {.at = source.ptr, .end = source.ptr + source.len};

    while (p.at < p.end) {
        const uint8_t *escape = memchr(p.at, '\\', (size_t)(p.end - p.at));
        const uint8_t *stop = escape == NULL ? p.end : escape;

        (void)vt_buf_put(out, p.at, (size_t)(stop - p.at));
        p.at = stop;
        if (take(&p, '\\')) {
            put(out, take_escape(&p));
        }
    }
}

void vt_token_put_string(const struct vt_token *token, struct vt_buf *out)
{
    put_unescaped(vt_token_source(token), out, put_character);
}

void vt_token_put_text(const struct vt_token *token, struct vt_buf *out)
{
    put_unescaped(token->text, out, put_utf8);
}

void vt_put_json_text(struct vt_buf *out, struct vt_view text)
{
    (void)vt_buf_put_u8(out, '"');
    for (size_t i = 0; i < text.len;) {
        const size_t len = vt_utf8_len(text.ptr + i, text.len - i);

        if (len > 1) {
            (void)vt_buf_put(out, text.ptr + i, len);
        } else {
            put_character(out, len == 0 ? '?' : text.ptr[i]);
        }
        i += len == 0 ? 1 : len;
    }
    (void)vt_buf_put_u8(out, '"');
}

void vt_put_json_hex(struct vt_buf *out, struct vt_view bytes)
{
    char *text = (char *)vt_buf_grow(out, 2 * bytes.len + 2);

    if (text != NULL) {
        vt_hex_encode(bytes.ptr, bytes.len, text + 1);
        text[0] = text[2 * bytes.len + 1] = '"';
    }
}
