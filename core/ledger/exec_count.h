/* SPDX-License-Identifier: Apache-2.0
 *
 * exec_count.h - the amount of execution done. It is the same on every machine,
 * so the simulator turns it into virtual time.
 */
#ifndef VT_LEDGER_EXEC_COUNT_H
#define VT_LEDGER_EXEC_COUNT_H

#include <stdint.h>

struct vt_exec_count {
    uint64_t txs, gas;
};

/* Returns the totals of the receipts that vt_exec_tx() has made on the calling
 * thread. Any thread; it cannot fail. */
struct vt_exec_count vt_exec_counted(void);

#endif
