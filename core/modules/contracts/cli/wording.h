/* SPDX-License-Identifier: Apache-2.0
 *
 * wording.h - adds to a contract's interface what its source language does not
 * declare: the sentences and units of wording.ini, and [customers] of
 * contract.ini. docs/contract-wording.md describes both.
 *
 * Functions return VT_OK, VT_E_NOMEM, or another status with the cause and the
 * cure in `err`. The caller frees *out. Thread: any.
 */
#ifndef VT_MODULES_CONTRACTS_CLI_WORDING_H
#define VT_MODULES_CONTRACTS_CLI_WORDING_H

#include "json/json.h"
#include "modules/contracts/interface.h"

#define VT_SENTENCE_MAX 600u /* bytes */
/* The placeholder for the amount that is sent with a call. */
#define VT_SENTENCE_SENT "$sent"

/* Takes the bytes of contract.ini and wording.ini; either may be empty. Errors
 * begin with one of these names and the line. */
vt_status vt_wording_apply(struct vt_view settings, struct vt_view wording,
                           const struct vt_json *interface,
                           struct vt_json **out, struct vt_err *err);

/* Checks a sentence of a method or an event. `err` may be NULL. */
vt_status vt_sentence_check(const struct vt_declaration *d, int is_method,
                            const char *text, struct vt_err *err);

/* units.c: reads the unit of a member of `owner`, which is a method, an event
 * or a record. *view is the view that names its asset, or NULL. */
vt_status vt_unit_parse(const struct vt_interface *interface,
                        const struct vt_declaration *owner,
                        const struct vt_typed_name *member, const char *text,
                        struct vt_json **out,
                        const struct vt_declaration **view, struct vt_err *err);
/* Whether every character of the text is visible, and on one line. */
int vt_wording_is_plain(struct vt_view text);
/* Fails with a message that lists the members that `owner` does have. */
vt_status vt_wording_no_member(const struct vt_declaration *owner,
                               struct vt_view name, struct vt_err *err);

#endif
