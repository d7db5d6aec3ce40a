/* SPDX-License-Identifier: Apache-2.0
 *
 * retention.h - how much of a ledger's past a node keeps. Thread: any.
 */
#ifndef VT_CONFIG_RETENTION_H
#define VT_CONFIG_RETENTION_H

#include <vt/status.h>

enum vt_retain_unit {
    VT_RETAIN_ALL = 0,
    VT_RETAIN_BLOCKS,
    VT_RETAIN_MS,
    VT_RETAIN_BYTES
};

struct vt_retain {
    enum vt_retain_unit unit;
    uint64_t amount;
};

/* Reads "all", "30d", "100000 blocks" (or only the number) and "20GiB".
 * Returns VT_OK or VT_E_INVALID. */
vt_status vt_retain_read(const char *text, struct vt_retain *out,
                         struct vt_err *err);

#endif
