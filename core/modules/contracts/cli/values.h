/* SPDX-License-Identifier: Apache-2.0
 *
 * values.h - turns the words of a command line or a test into JSON, by the
 * types of a contract's interface.
 *
 * The result is not checked; vt_value_check and the chain do that. Arguments
 * are borrowed, and errors stay in out->failed. Thread: any.
 */
#ifndef VT_MODULES_CONTRACTS_CLI_VALUES_H
#define VT_MODULES_CONTRACTS_CLI_VALUES_H

#include "modules/contracts/interface.h"

/* The arguments of "%.*s". */
#define VT_VIEW_ARGS(view) (int)(view).len, (const char *)(view).ptr

struct vt_word_reader {
    /* Returns 1 if the name stands for an address. */
    int (*find)(void *ctx, const char *name, struct vt_address *out);
    void *ctx;
    /* A string may be in JSON's quotes. A shell has removed quotes already. */
    int has_quotes;
    /* NULL, or returns the id that a symbol stands for, if there is one. */
    const struct vt_hash *(*find_asset)(void *ctx, const char *symbol);
};

/* A NULL type stands for a value that the interface does not expect. */
void vt_word_to_json(const struct vt_word_reader *reader,
                     const struct vt_type *type, const char *typed,
                     struct vt_buf *out);
/* Writes a JSON array: `first` as a string unless it is NULL, then the words as
 * the members of `declaration`, which may be NULL. */
void vt_words_to_json(const struct vt_word_reader *reader, const char *first,
                      const struct vt_declaration *declaration,
                      const char *const *words, size_t count,
                      struct vt_buf *out);

/* Do the words, a method and its arguments, spell this canonical input? It
 * needs no interface, so a number must have the same digits. */
int vt_words_spell(const struct vt_word_reader *reader,
                   const char *const *words, size_t count,
                   struct vt_view input);

/* Writes "transfer(to: address, amount: amount) -> bool". */
void vt_signature_text(const struct vt_declaration *declaration,
                       struct vt_buf *out);
/* Writes "add, get", or "none". */
void vt_names_text(const struct vt_declarations *list, struct vt_buf *out);

#endif
