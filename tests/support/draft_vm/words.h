/* SPDX-License-Identifier: Apache-2.0
 *
 * words.h - the language of newplugin, and its code: a contract is a text of
 * words that work on a stack of 64-bit numbers, as in Forth.
 */
#ifndef NEWPLUGIN_WORDS_H
#define NEWPLUGIN_WORDS_H

#include <vt/engine.h>

enum word {
    W_NUMBER,
    W_ADD,
    W_SUB,
    W_MUL,
    W_DIV,
    W_MOD,
    W_SAME,
    W_LESS,
    W_NOT,
    W_DUP,
    W_DROP,
    W_SWAP,
    W_OVER,
    W_ARG,
    W_VALUE,
    W_HEIGHT,
    W_TIME,
    W_LOAD,
    W_STORE,
    W_EVENT,
    W_PAY,
    W_RETURN,
    W_FAIL,
    W_IF,
    W_ELSE,
    W_THEN,
    W_BEGIN,
    W_UNTIL,
    WORDS
};

/* What a word takes from the stack, puts there, and costs. */
struct word_row {
    const char *name;
    uint32_t takes, gives;
    int64_t gas;
};
extern const struct word_row newplugin_words[WORDS];

struct op {
    uint32_t word;   /* enum word */
    uint64_t number; /* W_NUMBER: it; W_IF, W_ELSE, W_UNTIL: the op to go to */
};

struct vt_code {
    struct op *ops;
    uint32_t count;
};

/* Returns VT_OK and *out, to be freed with its ops; VT_E_INVALID with the word
 * that is wrong; VT_E_NOMEM. */
vt_status newplugin_compile(struct vt_view text, struct vt_code **out,
                            struct vt_err *err);

#endif
