/* SPDX-License-Identifier: Apache-2.0
 *
 * pages.h - reads all pages of a view that docs/contract-abi.md calls paged.
 * Errors and threads are as in target.h.
 */
#ifndef VT_MODULES_CONTRACTS_CLI_PAGES_H
#define VT_MODULES_CONTRACTS_CLI_PAGES_H

#include "modules/contracts/cli/target.h"

#define VT_PAGES_BYTES_MAX (64u << 20)
#define VT_PAGES_MAX 100000u

struct vt_pages {
    struct vt_buf items; /* a canonical JSON array */
    uint64_t count, gas_used;
    uint64_t first_height;
    struct vt_json
        *last; /* the outcome of the last page, which may have failed */
};

/* Returns the type of `items`, or NULL if the method is NULL or not paged. */
const struct vt_type *vt_paged_items(const struct vt_declaration *method);
/* Starts with the call's own `after`. Call vt_pages_fini in any case. */
int vt_pages_read(struct vt_target *t, const struct vt_interface *interface,
                  const struct vt_invocation *call, struct vt_pages *out);
void vt_pages_fini(struct vt_pages *pages);

#endif
