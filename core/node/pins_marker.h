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
#include "plugin/registry.h"

int vt_pins_have_changed(const char *dir);
/* Writes the current pins to the marker if it exists, or if the two differ in
 * their pins. A failure is logged. */
void vt_pins_note_change(const char *dir, const struct vt_chain_config *genesis,
                         const struct vt_chain_config *current);
/* As vt_setup_permits, but with the marker's pins. It serves commands that open
 * the stores without running the chain. Returns VT_E_IO or VT_E_INVALID if the
 * marker cannot be read. */
vt_status vt_pins_permit(const char *dir, const struct vt_chain_config *genesis,
                         const struct vt_module *module, struct vt_err *err);

#endif
