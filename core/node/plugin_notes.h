/* SPDX-License-Identifier: Apache-2.0
 *
 * plugin_notes.h - the plugins of one chain, as peers and operators are told.
 */
#ifndef VT_NODE_PLUGIN_NOTES_H
#define VT_NODE_PLUGIN_NOTES_H

#include "config/chain_config.h"
#include "config/node_config.h"
#include "wire/plugin_note.h"

/* Those of the process that the chain runs on, and the services and settlement
 * adapters of `node`, which may be NULL; engine is the id of the present
 * epoch's. Returns how many. Thread: any. */
uint32_t vt_plugin_notes_of(const struct vt_chain_config *config,
                            const struct vt_node_config *node,
                            const char *engine,
                            struct vt_plugin_note out[VT_PLUGIN_NOTES_MAX]);

#endif
