/* SPDX-License-Identifier: Apache-2.0
 *
 * names.h - the characters that names and texts in transactions may contain.
 * These are consensus rules. Each function returns 1 or 0. Thread: any.
 */
#ifndef VT_WIRE_NAMES_H
#define VT_WIRE_NAMES_H

#include <vt/types.h>

#define VT_MEMBER_NAME_MAX 64u
#define VT_CHAIN_NAME_MAX 32u
#define VT_BYTECODE_MAX 32u

/* Printable ASCII without spaces. */
int vt_member_name_is_good(struct vt_view name);
/* Printable ASCII without commas, and without a space at either end. */
int vt_channel_name_is_good(struct vt_view name);
/* Plain UTF-8 (vt_utf8_is_plain) without an ASCII space at either end. */
int vt_organisation_is_good(struct vt_view name);
/* A lower-case letter, then also digits and hyphens. */
int vt_chain_name_is_good(struct vt_view name);
/* A lower-case letter, then also digits and underscores. */
int vt_plugin_name_is_good(struct vt_view name);
/* An upper-case letter, then also digits. */
int vt_symbol_is_good(struct vt_view name);
/* Lower-case letters, digits, underscores, dots and hyphens. */
int vt_bytecode_name_is_good(struct vt_view name);
/* Printable ASCII without spaces, as outside ledgers name things. */
int vt_outside_text_is_good(struct vt_view text);
/* Lines of plain UTF-8 (vt_utf8_is_plain). */
int vt_rows_are_good(struct vt_view rows);
/* Whether a list separated by commas has this name, which is not empty. */
int vt_list_has_name(struct vt_view list, struct vt_view name);
/* The single byte 1, so that an optional marker has one encoding. */
int vt_marker_is_good(struct vt_view marker);

#endif
