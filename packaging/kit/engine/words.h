/* SPDX-License-Identifier: Apache-2.0
 *
 * words.h - the language of newplugin and its compiler. A contract is a text of
 * words that work on a stack of 64-bit numbers, as in Forth.
 */
#ifndef NEWPLUGIN_WORDS_H
#define NEWPLUGIN_WORDS_H

#include <vt/vm.h>

/* Each word's id, its text, and how many numbers it pops and pushes. */
#define NEWPLUGIN_WORDS(X)                                                     \
    X(NUMBER, "NUMBER", 0, 1)                                                  \
    X(ADD, "+", 2, 1)                                                          \
    X(SUBTRACT, "-", 2, 1)                                                     \
    X(EQUAL, "=", 2, 1)                                                        \
    X(LESS, "<", 2, 1)                                                         \
    X(DUP, "dup", 1, 2)                                                        \
    X(DROP, "drop", 1, 0)                                                      \
    X(SWAP, "swap", 2, 2)                                                      \
    X(ARG, "arg", 1, 1)                                                        \
    X(HEIGHT, "height", 0, 1)                                                  \
    X(LOAD, "load", 1, 1)                                                      \
    X(STORE, "store", 2, 0)                                                    \
    X(EVENT, "event", 1, 0)                                                    \
    X(RETURN, "return", 1, 0)                                                  \
    X(FAIL, "fail", 1, 0)                                                      \
    X(IF, "if", 1, 0)                                                          \
    X(THEN, "then", 0, 0)                                                      \
    X(BEGIN, "begin", 0, 0)                                                    \
    X(UNTIL, "until", 1, 0)

#define NEWPLUGIN_ID(id, text, pops, pushes) WORD_##id,
enum word { NEWPLUGIN_WORDS(NEWPLUGIN_ID) WORD_COUNT };

struct word_info {
    const char *text;
    uint32_t pops, pushes;
};
extern const struct word_info newplugin_words[WORD_COUNT];

struct instruction {
    enum word word;
    uint64_t operand; /* a number's value, or where `if` and `until` jump */
};

/* It never changes after compilation, so threads can share it. */
struct vt_code {
    struct instruction *instructions;
    size_t count;
};

/* Appends to `code`, which has room for text.len / 2 + 1 instructions. Returns
 * 1, or 0 with the line and the cause in err. */
int newplugin_compile(struct vt_view text, struct vt_code *code,
                      struct vt_err *err);

#endif
