/* SPDX-License-Identifier: Apache-2.0
 *
 * chain_reading.h - decides how the rows of a chain's INI are read.
 *
 * Names such as `gas = BVG # fees` enter the chain's id as text. If every row
 * of the id is valid in the literal reading of row.h, a chain may exist with
 * that id, so the literal reading holds and draws a warning where it differs.
 * Otherwise no chain was made from the literal reading, and the ordinary one
 * holds. Rows that each node sets for itself have no say, and neither has
 * stored data, so all nodes decide alike. Thread: one at a time.
 */
#ifndef VT_CONFIG_CHAIN_READING_H
#define VT_CONFIG_CHAIN_READING_H

#include "config/sections.h"

/* Rewrites the rows of s, which has the tables of a chain. Returns VT_OK, or
 * VT_E_INVALID for an ambiguous amount or date. */
vt_status vt_chain_reading_settle(struct vt_sections *s, struct vt_err *err);
/* Returns 1 for a section such as [consensus.pbft]. */
int vt_chain_is_plugin_section(const char *section);
/* Return 1 for a key of [chain], or a row, that each node sets for itself. */
int vt_chain_is_local_key(const char *name);
int vt_chain_is_local_row(const struct vt_config_row *row);

#endif
