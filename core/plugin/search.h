/* SPDX-License-Identifier: Apache-2.0
 *
 * search.h - looks through a registry's folders without loading anything, so
 * that no code runs which belongs into a sandbox. Thread: any, except where
 * said.
 */
#ifndef VT_PLUGIN_SEARCH_H
#define VT_PLUGIN_SEARCH_H

#include "plugin/registry.h"

#define VT_PLUGIN_NAME_SIZE 33u

/* Calls fn for each plugin. `builtin` is NULL for a file, else `path` is. */
typedef void (*vt_registry_walk_fn)(void *ctx, const char *name,
                                    const char *path,
                                    const struct vt_plugin *builtin);
void vt_registry_walk(const struct vt_registry *registry,
                      vt_registry_walk_fn fn, void *ctx);

/* Returns `typed`, unless that is a plugin's id, such as org.vtchain.raft. Then
 * it returns the plugin's name, in `room`. For an id that no plugin here has,
 * that is the last part, unless another plugin has that name. */
const char *vt_registry_name(const struct vt_registry *registry,
                             const char *typed, char room[VT_PLUGIN_NAME_SIZE]);
/* Gives the installed name that is nearest to a misspelt one, or "". */
void vt_registry_suggest(const struct vt_registry *registry, const char *typed,
                         char out[VT_PLUGIN_NAME_SIZE]);

/* Names the folder in which a node keeps the records of retired.h.
 * Thread: init. */
void vt_registry_set_records(struct vt_registry *registry, const char *dir);
/* Index 0 is that folder or "", then come those of plugins, and then NULL. */
const char *vt_registry_folder(const struct vt_registry *registry,
                               size_t index);
/* Finds a file with this name in those folders, and checks its owner and mode.
 * Returns VT_OK, VT_E_NOTFOUND without a text, or a refusal. */
vt_status vt_registry_find_record(const struct vt_registry *registry,
                                  const char *name, char *path, size_t size,
                                  struct vt_err *err);

#endif
