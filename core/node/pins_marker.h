/* SPDX-License-Identifier: Apache-2.0
 *
 * pins_marker.h - a file in a chain's folder that says that governors have
 * changed its [publishers]. Without it, the pins of the genesis file are
 * checked before any plugin opens the chain's data.
 *
 * Thread: any. No function keeps a pointer.
 */
#ifndef VT_NODE_PINS_MARKER_H
#define VT_NODE_PINS_MARKER_H

#include "config/chain_config.h"

int vt_pins_have_changed(const char *dir);
/* Writes the marker if the two differ in their pins. A failure is logged. */
void vt_pins_note_change(const char *dir, const struct vt_chain_config *genesis,
                         const struct vt_chain_config *current);

#endif
