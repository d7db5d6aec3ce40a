/* SPDX-License-Identifier: Apache-2.0
 *
 * words.c - from a text of words to code whose jumps are known.
 */
#include "words.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define NESTED_MAX 32u
#define WORD_MAX 20u /* the digits of the largest number */

const struct word_row newplugin_words[WORDS] = {
    {"NUMBER", 0, 1, 1},   {"+", 2, 1, 1},       {"-", 2, 1, 1},
    {"*", 2, 1, 1},        {"/", 2, 1, 2},       {"%", 2, 1, 2},
    {"=", 2, 1, 1},        {"<", 2, 1, 1},       {"not", 1, 1, 1},
    {"dup", 1, 2, 1},      {"drop", 1, 0, 1},    {"swap", 2, 2, 1},
    {"over", 2, 3, 1},     {"arg", 1, 1, 1},     {"value", 0, 1, 1},
    {"height", 0, 1, 5},   {"time", 0, 1, 5},    {"load", 1, 1, 200},
    {"store", 2, 0, 1000}, {"event", 1, 0, 300}, {"pay", 1, 1, 2000},
    {"return", 1, 0, 1},   {"fail", 1, 0, 1},    {"if", 1, 0, 1},
    {"else", 0, 0, 1},     {"then", 0, 0, 0},    {"begin", 0, 0, 0},
    {"until", 1, 0, 1},
};

struct compiler {
    struct vt_code *code;
    uint32_t room;
    uint32_t open[NESTED_MAX]; /* places of if, else and begin */
    uint32_t depth;
};

static vt_status wrong(struct vt_err *err, const char *word, const char *why)
{
    err->code = VT_E_INVALID;
    (void)snprintf(err->text, sizeof err->text, "'%s' %s", word, why);
    return VT_E_INVALID;
}

/* The next word of text, "" at its end; # begins a comment. Returns 0 for one
 * that is too long, or no text. */
static int next_word(struct vt_view *text, char out[WORD_MAX + 1])
{
    size_t len = 0;
    int is_comment = 0;

    for (; text->len > 0; text->ptr++, text->len--) {
        const char c = (char)*text->ptr;
        const int is_blank = c == ' ' || c == '\n' || c == '\t' || c == '\r';

        is_comment = c == '#' || (is_comment && c != '\n');
        if (is_comment || is_blank) {
            if (len > 0) {
                break;
            }
        } else if (len == WORD_MAX || c == '\0') {
            return 0;
        } else {
            out[len++] = c;
        }
    }
    out[len] = '\0';
    return 1;
}

static int read_number(const char *word, uint64_t *out)
{
    *out = 0;
    for (; *word != '\0'; word++) {
        const uint64_t digit = (uint64_t)(*word - '0');

        if (*word < '0' || *word > '9' || *out > (UINT64_MAX - digit) / 10) {
            return 0;
        }
        *out = *out * 10 + digit;
    }
    return 1;
}

static uint32_t find_word(const char *word, uint64_t *number)
{
    uint32_t i = W_ADD;

    if (read_number(word, number)) {
        return W_NUMBER;
    }
    while (i < WORDS && strcmp(newplugin_words[i].name, word) != 0) {
        i++;
    }
    return i;
}

/* Words that jump, and where they jump to. Returns 0 when one has no partner.
 */
static int nest(struct compiler *c, uint32_t word, struct op *op)
{
    struct op *ops = c->code->ops;
    const uint32_t here = c->code->count;
    uint32_t from;

    if (word == W_IF || word == W_BEGIN) {
        if (c->depth == NESTED_MAX) {
            return 0;
        }
        c->open[c->depth++] = here;
        return 1;
    }
    if (c->depth == 0) {
        return 0;
    }
    from = c->open[c->depth - 1];
    if (word == W_UNTIL) {
        op->number = from;
        c->depth--;
        return ops[from].word == W_BEGIN;
    }
    ops[from].number = here + 1;
    if (word == W_ELSE) {
        c->open[c->depth - 1] = here;
        return ops[from].word == W_IF;
    }
    c->depth--;
    return ops[from].word == W_IF || ops[from].word == W_ELSE;
}

static vt_status add(struct compiler *c, const char *text, struct vt_err *err)
{
    struct op op = {0, 0};

    op.word = find_word(text, &op.number);
    if (op.word == WORDS) {
        return wrong(err, text, "is no word of this language");
    }
    if (c->code->count == c->room) {
        const uint32_t room = 2 * c->room + 64;
        struct op *ops = (struct op *)realloc(c->code->ops, room * sizeof *ops);

        if (ops == NULL) {
            return VT_E_NOMEM;
        }
        c->code->ops = ops;
        c->room = room;
    }
    if (op.word >= W_IF && !nest(c, op.word, &op)) {
        return wrong(err, text, "has no partner, or there are too many in it");
    }
    c->code->ops[c->code->count++] = op;
    return VT_OK;
}

vt_status newplugin_compile(struct vt_view text, struct vt_code **out,
                            struct vt_err *err)
{
    struct compiler c;
    char word[WORD_MAX + 1] = "";
    vt_status status = VT_OK;

    *out = NULL;
    memset(&c, 0, sizeof c);
    c.code = (struct vt_code *)calloc(1, sizeof *c.code);
    if (c.code == NULL) {
        return VT_E_NOMEM;
    }
    while (status == VT_OK) {
        if (!next_word(&text, word)) {
            status = wrong(err, word, "begins something that is no word");
        } else if (word[0] == '\0') {
            break;
        } else {
            status = add(&c, word, err);
        }
    }
    if (status == VT_OK && c.depth > 0) {
        status = wrong(err, newplugin_words[c.code->ops[c.open[0]].word].name,
                       "is never closed");
    }
    if (status != VT_OK) {
        free(c.code->ops);
        free(c.code);
        return status;
    }
    *out = c.code;
    return VT_OK;
}
