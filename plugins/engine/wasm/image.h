/* SPDX-License-Identifier: Apache-2.0
 *
 * image.h - a contract that carries its initialized state, from rule version 3.
 *
 * An image replaces the evaluation of a contract's source by the result: what
 * then differs from the runtime's snapshot in memory, globals and tables. Its
 * numbers are little-endian.
 *
 *     "VTI1"
 *     u32, bytes   the source, which only people read
 *     u32          the size of the difference (see delta.c)
 *     bytes        the difference, compressed as in lz.h
 *
 * No code of rule version 2 starts like that, so all such code keeps its gas.
 * An image is untrusted and can hold any memory. It cannot hold a global or a
 * table entry that the runtime's own instructions could not have stored.
 *
 * A runtime needs no such format, because data segments are its image. See
 * `is_large` in guest.h.
 *
 * Threads: any.
 */
#ifndef VT_WASM_IMAGE_H
#define VT_WASM_IMAGE_H

#include <vt/types.h>

#include "runtime.h"

/* The rule version that brought images and large runtimes. */
#define IMAGE_RULES 3u
#define IMAGE_DELTA_MAX (80u << 20)

bool image_is(struct vt_view code);

/* Makes the snapshot that an image describes, and charges for the work. Fails
 * with WASM_OUT_OF_GAS, WASM_NO_MEMORY, or with WASM_INVALID and `error`. */
enum wasm_status image_load(struct wasm_thread *thread, struct vt_view code,
                            struct wasm_snapshot *runtime,
                            struct wasm_snapshot **snapshot,
                            struct wasm_error *error);

/* Equal arguments give equal bytes. Returns VT_OK, VT_E_NOMEM, or the failure
 * of the sink. */
vt_status image_write(struct vt_view source,
                      const struct wasm_snapshot *runtime,
                      const struct wasm_snapshot *contract,
                      struct vt_sink *out);

#endif
