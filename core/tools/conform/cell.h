/* SPDX-License-Identifier: Apache-2.0
 *
 * cell.h - the host of one virtual machine under test: a few entries, a record
 * of all that it was asked, and a call at which it refuses. Private to
 * core/tools/conform.
 */
#ifndef VT_CONFORM_CELL_H
#define VT_CONFORM_CELL_H

#include "base/hash.h"
#include "conform/trial.h"

#define VT_CELL_SLOTS 64u
#define VT_CELL_OUTPUT_MAX 16384u
#define VT_CELL_CODE_MAX (UINT32_C(1) << 20)

/* What one call came to. */
struct vt_cell_end {
    vt_status status;
    int32_t outcome;
    int64_t gas_left;
    uint64_t asked;       /* calls to the host */
    int is_limited;       /* it said VT_E_LIMIT by itself */
    struct vt_hash words; /* of those, their answers and the output */
};

struct vt_cell {
    struct vt_trial *t;
    const struct vt_vm_engine *table;
    struct vt_vm *vm;
    /* the refuse_at-th call from now on, from 1, is answered with that; 0: none
     */
    uint64_t refuse_at;
    vt_status refusal;
    uint64_t refused_calls; /* after it: there must be none */
};

/* Without a machine: vt_cell_open makes it. */
void vt_cell_init(struct vt_cell *cell, struct vt_trial *t);
vt_status vt_cell_open(struct vt_cell *cell, const struct vt_host *host,
                       const struct vt_cfg *cfg, struct vt_err *err);
void vt_cell_close(struct vt_cell *cell);
/* A copy of code, good until the next one of any cell, behind which nothing can
 * be read. */
struct vt_view vt_cell_fenced(const struct vt_cell *cell, struct vt_view code);
/* All that is done with code before it runs: validate, which has to take it,
 * and the prices. Returns what they could not do. */
vt_status vt_cell_check(struct vt_cell *cell, struct vt_view code,
                        struct vt_err *err);
/* Prepares code and calls it once, on entries that are all empty. Returns what
 * prepare did; *end is of the call. */
vt_status vt_cell_run(struct vt_cell *cell, struct vt_view code, int64_t gas,
                      struct vt_cell_end *end);
/* What the plugin says can be called. */
struct vt_view vt_cell_sample(const struct vt_cell *cell);

#endif
