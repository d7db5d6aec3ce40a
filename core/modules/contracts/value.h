/* SPDX-License-Identifier: Apache-2.0
 *
 * value.h - writes parsed JSON in the canonical form of its type. Private to
 * this module. Messages become part of receipts, so their words are consensus
 * rules too. Thread: one at a time for each checker.
 */
#ifndef VT_MODULES_CONTRACTS_VALUE_H
#define VT_MODULES_CONTRACTS_VALUE_H

#include "modules/contracts/interface.h"
#include "modules/contracts/tokens.h"

struct vt_checker {
    const struct vt_rules *rules;
    struct vt_buf *out;
    struct vt_err *err;
    uint64_t gas; /* grows with the work done */
    /* If it is set, each address becomes the account that it means. */
    struct vt_exec *x;
};

/* The types that have no parts, by their kind. */
extern const struct vt_type vt_plain_types[VT_TYPE_OPTIONAL];

/* These return 1, or 0 with the reason in c->err. They stop when c->out is
 * full. A NULL token stands for an absent value. */
int vt_check_value(struct vt_checker *c, const struct vt_type *type,
                   const struct vt_token *token);
int vt_check_scalar(struct vt_checker *c, enum vt_type_kind kind,
                    const struct vt_token *token);
/* Checks `count` tokens against the members of a method or an event. Writes
 * each after a comma, or all as one object. */
int vt_check_members(struct vt_checker *c, const struct vt_declaration *d,
                     const struct vt_token *first, uint32_t count,
                     int as_object);
/* Encodes the first `count` parts of a storage key. */
int vt_check_key(struct vt_checker *c, const struct vt_declaration *storage,
                 const struct vt_token *first, uint32_t count);
/* Appends `count` parts to a key that has `done` of them. */
int vt_check_key_parts(struct vt_checker *c,
                       const struct vt_declaration *storage, uint32_t done,
                       const struct vt_token *first, uint32_t count);
/* As vt_input_check. */
int vt_check_input(struct vt_checker *c, const struct vt_interface *interface,
                   const struct vt_token *root,
                   const struct vt_declaration **method);
/* These read a value and write nothing. */
int vt_read_address(struct vt_checker *c, const struct vt_token *token,
                    struct vt_address *out);
int vt_read_asset(struct vt_checker *c, const struct vt_token *token,
                  struct vt_hash *out);
int vt_read_amount(struct vt_checker *c, const struct vt_token *token,
                   struct vt_amount *out);
/* Accepts 0 to 2^63 - 1. */
int vt_read_count(struct vt_checker *c, const struct vt_token *token,
                  uint64_t *out);
/* Appends the decoded bytes to c->out. */
int vt_read_bytes(struct vt_checker *c, const struct vt_token *token);
/* Says what was expected in place of the token, and returns 0. */
int vt_check_fail(struct vt_checker *c, const struct vt_token *token,
                  const char *expected);

void vt_put_json_address(struct vt_buf *out, const struct vt_rules *rules,
                         const struct vt_address *address);
void vt_put_json_asset(struct vt_buf *out, const struct vt_rules *rules,
                       const struct vt_hash *asset);
void vt_put_json_amount(struct vt_buf *out, struct vt_amount amount);
void vt_put_json_int(struct vt_buf *out, int64_t number);
/* Writes an integer from its shortest digits, quoted if its type needs that. */
void vt_put_json_digits(struct vt_buf *out, enum vt_type_kind kind,
                        int is_negative, struct vt_view digits);

/* The arguments of "%.*s" for a name or a quotation in a message. */
#define VT_QUOTE(view) (int)((view).len < 48 ? (view).len : 48), (view).ptr

#endif
