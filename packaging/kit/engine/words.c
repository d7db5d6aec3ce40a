/* SPDX-License-Identifier: Apache-2.0
 *
 * words.c - compiles a contract's text to instructions with resolved jumps.
 */
#include "words.h"

#include <stdio.h>
#include <string.h>

#define NESTING_MAX 32u
#define QUOTED_MAX 40u

#define INFO(id, text, pops, pushes) {text, pops, pushes},
const struct word_info newplugin_words[WORD_COUNT] = {NEWPLUGIN_WORDS(INFO)};

struct parser {
    struct vt_view rest, token;
    unsigned line;
    size_t open[NESTING_MAX]; /* the positions of unclosed `if` and `begin` */
    size_t depth;
};

/* Returns 0 at the end of the text. A # starts a comment. */
static int next_token(struct parser *p)
{
    int in_comment = 0;

    p->token.len = 0;
    for (; p->rest.len > 0; p->rest.ptr++, p->rest.len--) {
        const uint8_t c = *p->rest.ptr;

        in_comment = c == '#' || (in_comment && c != '\n');
        if (!in_comment && c > ' ') {
            p->token.ptr = p->rest.ptr - p->token.len++;
        } else if (p->token.len > 0) {
            break;
        } else {
            p->line += c == '\n';
        }
    }
    return p->token.len > 0;
}

static int parse_number(struct vt_view token, uint64_t *value)
{
    *value = 0;
    for (size_t i = 0; i < token.len; i++) {
        const uint64_t digit = (uint64_t)token.ptr[i] - '0';

        if (digit > 9 || *value > (UINT64_MAX - digit) / 10) {
            return 0;
        }
        *value = *value * 10 + digit;
    }
    return 1;
}

static int parse_token(struct vt_view token, struct instruction *out)
{
    for (int word = WORD_NUMBER + 1; word < WORD_COUNT; word++) {
        const char *text = newplugin_words[word].text;

        if (strlen(text) == token.len &&
            memcmp(text, token.ptr, token.len) == 0) {
            out->word = (enum word)word;
            return 1;
        }
    }
    out->word = WORD_NUMBER;
    return parse_number(token, &out->operand);
}

/* Pairs the newest instruction with its partner. Returns NULL or a problem. */
static const char *link_jump(struct parser *p, struct vt_code *code)
{
    struct instruction *newest = &code->instructions[code->count];
    const enum word opener = newest->word == WORD_THEN ? WORD_IF : WORD_BEGIN;

    if (newest->word == WORD_IF || newest->word == WORD_BEGIN) {
        if (p->depth == NESTING_MAX) {
            return "is nested too deeply";
        }
        p->open[p->depth++] = code->count;
    } else if (newest->word == WORD_THEN || newest->word == WORD_UNTIL) {
        if (p->depth == 0 ||
            code->instructions[p->open[p->depth - 1]].word != opener) {
            return "closes nothing";
        }
        newest->operand = p->open[--p->depth];
        code->instructions[newest->operand].operand = code->count;
    }
    return NULL;
}

int newplugin_compile(struct vt_view text, struct vt_code *code,
                      struct vt_err *err)
{
    struct parser p = {text, {NULL, 0}, 1, {0}, 0};

    for (; next_token(&p); code->count++) {
        const char *problem =
            parse_token(p.token, &code->instructions[code->count])
                ? link_jump(&p, code)
                : "is no word of this language";

        if (problem != NULL) {
            (void)snprintf(
                err->text, sizeof err->text, "line %u: '%.*s' %s", p.line,
                (int)(p.token.len < QUOTED_MAX ? p.token.len : QUOTED_MAX),
                (const char *)p.token.ptr, problem);
            return 0;
        }
    }
    if (p.depth > 0) {
        (void)snprintf(err->text, sizeof err->text,
                       "an `if` or a `begin` is never closed");
    }
    return p.depth == 0;
}
