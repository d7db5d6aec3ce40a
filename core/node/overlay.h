/* SPDX-License-Identifier: Apache-2.0
 *
 * overlay.h - a store that reads from one store and writes to another.
 *
 * A check replays blocks, so it must commit and read its commits back. With an
 * overlay, a plugin that keeps its data outside the check's temporary folder
 * gets no write at all, whether or not it knows of dry runs.
 */
#ifndef VT_NODE_OVERLAY_H
#define VT_NODE_OVERLAY_H

#include "chain/chain.h"

/* Makes *out show `base` with the commits that `changes` holds. `changes` is
 * empty, or comes from an earlier overlay of the same base. The overlay owns
 * both, and closes them when it is closed; its table ends with it. It obeys the
 * threading rules of vt/storage.h, and has no checkpoint. Returns VT_OK, or
 * VT_E_NOMEM, after which the caller still owns the stores. */
vt_status vt_overlay_new(struct vt_store base, struct vt_store changes,
                         struct vt_store *out, struct vt_err *err);

#endif
