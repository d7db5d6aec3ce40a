/* SPDX-License-Identifier: Apache-2.0
 *
 * tokens.h - strict JSON (RFC 8259) for consensus code. What it accepts is a
 * rule of the chain, so it cannot come from a library that distributions
 * update. Private to this module. Thread: one at a time for each document.
 */
#ifndef VT_MODULES_CONTRACTS_TOKENS_H
#define VT_MODULES_CONTRACTS_TOKENS_H

#include "base/buf.h"

#define VT_TOKENS_TEXT_MAX 65536u
#define VT_TOKENS_DEPTH_MAX 32u

enum vt_token_kind {
    VT_TOKEN_NULL,
    VT_TOKEN_BOOL,
    VT_TOKEN_NUMBER,
    VT_TOKEN_STRING,
    VT_TOKEN_ARRAY,
    VT_TOKEN_OBJECT
};

/* The items of an array follow it, and so do the names and values of an object,
 * in turns. */
struct vt_token {
    enum vt_token_kind kind;
    uint32_t count;      /* of items, or of members */
    uint32_t span;       /* tokens in this value, including this one */
    struct vt_view text; /* borrowed; a string's is without its quotes */
};

#define VT_TOKENS_INIT VT_BUF_INIT(VT_TOKENS_TEXT_MAX * sizeof(struct vt_token))

/* Replaces the contents of `tokens`, which then owns *root. Returns VT_OK,
 * VT_E_INVALID with the place in `err`, or VT_E_NOMEM. */
vt_status vt_tokens_parse(struct vt_view text, struct vt_buf *tokens,
                          const struct vt_token **root, struct vt_err *err);

static inline const struct vt_token *vt_token_next(const struct vt_token *token)
{
    return token + token->span;
}
/* The value as it was written, with the quotes of a string. */
struct vt_view vt_token_source(const struct vt_token *token);
/* Writes a string token in canonical form. */
void vt_token_put_string(const struct vt_token *token, struct vt_buf *out);

/* Writes the characters of a string token in UTF-8, without escapes. */
void vt_token_put_text(const struct vt_token *token, struct vt_buf *out);

/* Both write a JSON string. Bytes that are not UTF-8 become '?'. */
void vt_put_json_text(struct vt_buf *out, struct vt_view text);
void vt_put_json_hex(struct vt_buf *out, struct vt_view bytes);
void vt_put_literal(struct vt_buf *out, const char *text);

#endif
