/* SPDX-License-Identifier: Apache-2.0
 *
 * cell.h - the host of one virtual machine under test: a few entries, a record
 * of all that it was asked, and a call at which it refuses. Private to
 * core/tools/conform.
 */
#ifndef VT_CONFORM_CELL_H
#define VT_CONFORM_CELL_H

#include "base/hash.h"
#include "conform/probe.h"
#include "conform/trial.h"

#define VT_CELL_CODE_MAX (UINT32_C(1) << 20)
#define VT_CELL_INPUT "12345678"
#define VT_CELL_GAS INT64_C(10000000) /* enough for a sample */
#define VT_CELL_LOAD_GAS INT64_C(100000000)

/* What one call came to. */
struct vt_cell_end {
    vt_status status;
    int32_t outcome;
    int64_t gas_left;
    uint64_t asked;       /* calls to the host */
    int is_echo;          /* it finished with its input */
    struct vt_hash words; /* of those, their answers and the output */
};

struct vt_cell {
    struct vt_trial *t;
    const struct vt_vm_table *stable;
    struct vt_vm *vm;
    /* The number of the host function that ends a call; 0 for none. */
    uint64_t refuse_at;
    /* The flags of each frame, and a hook that runs inside the first host
     * function of each call. */
    uint32_t flags;
    void (*during)(struct vt_cell *cell, uint32_t depth);
};

/* Without a machine: vt_cell_open makes it. It skips the test for a plugin of
 * the draft interface. */
void vt_cell_init(struct vt_cell *cell, struct vt_trial *t);
vt_status vt_cell_open(struct vt_cell *cell, const struct vt_host *host,
                       const struct vt_cfg *cfg, struct vt_err *err);
/* Both of these, on a new probe. A failure fails the test. */
void vt_cell_begin(struct vt_cell *cell, struct vt_trial *t,
                   struct vt_probe *probe);
void vt_cell_close(struct vt_cell *cell);
/* A copy of code, good until the next one of any cell, behind which nothing can
 * be read. */
struct vt_view vt_cell_fenced(const struct vt_cell *cell, struct vt_view code);
/* Would the machine take this code? Returns what it returned. */
vt_status vt_cell_validate(struct vt_cell *cell, struct vt_view code,
                           uint32_t *verdict, struct vt_err *err);
/* Writes the gas table of the newest revision. Returns what that returned. */
vt_status vt_cell_prices(struct vt_cell *cell, struct vt_sink *out);
/* All that is done with code before it runs: validate, which has to take it,
 * and the prices. Returns what they could not do. */
vt_status vt_cell_check(struct vt_cell *cell, struct vt_view code,
                        struct vt_err *err);
/* Loads code and calls it once, on entries that are all empty. Returns what
 * load did; *end is of the call. */
vt_status vt_cell_run(struct vt_cell *cell, struct vt_view code, int64_t gas,
                      struct vt_cell_end *end);
/* What the plugin says can be called. */
struct vt_view vt_cell_sample(const struct vt_cell *cell);
int vt_cell_is_same(const struct vt_cell_end *a, const struct vt_cell_end *b);
/* Adds something that the machine told its host to end->words. */
void vt_cell_record(struct vt_cell_end *end, uint8_t what, const void *bytes,
                    size_t len);

/* cell_vm.c. Returns what load returned; the caller releases loaded->code. */
vt_status vt_cell_load(struct vt_cell *cell, struct vt_view code, int64_t gas,
                       struct vt_vm_loaded *loaded, struct vt_err *err);
/* One call on empty storage. Thread: any, also several on one cell. */
void vt_cell_execute(struct vt_cell *cell, struct vt_code *code, int64_t gas,
                     uint32_t depth, struct vt_cell_end *end);

#endif
