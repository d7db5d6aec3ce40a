/* SPDX-License-Identifier: Apache-2.0
 *
 * run.h - runs, shrinks, reads and writes a simulation of the whole ledger.
 *
 * Arguments are borrowed. A run uses only the calling thread.
 */
#ifndef VT_SIM_LEDGER_RUN_H
#define VT_SIM_LEDGER_RUN_H

#include "sim/parts.h"
#include "sim/scenario.h"

#define VT_LSIM_CHAINS_MAX 3u
#define VT_LSIM_PARAMETERS_MAX 7u
#define VT_LSIM_GENERATORS_MAX 256u
#define VT_LSIM_WORD_MAX 32u

/* What happens to the transaction that a step offers. */
enum vt_lsim_twist {
    VT_TWIST_NONE,
    VT_TWIST_NO_WAIT,   /* the next step begins before it is final */
    VT_TWIST_STRANGER,  /* Dave, who holds no office, sends it */
    VT_TWIST_TRUNCATED, /* its payload lacks the last byte */
    VT_TWISTS
};

struct vt_lsim_step {
    const struct vt_lsim_generator *generator;
    uint32_t chain;
    enum vt_lsim_twist twist;
    char values[VT_LSIM_PARAMETERS_MAX][VT_LSIM_WORD_MAX];
};

struct vt_lsim_scenario {
    struct vt_sim_scenario sim; /* every chain has these nodes and faults */
    uint32_t subchains;
    uint32_t
        late_subchains; /* The last ones are created by their first step. */
    int has_uninformed_node; /* the last one never learns of an exit */
    uint32_t step_count;
    struct vt_lsim_step steps[VT_LSIM_STEPS_MAX];
};

/* Generators, in the order of their modules. */
struct vt_lsim_selection {
    uint32_t count;
    struct {
        const struct vt_lsim_generator *generator;
        const struct vt_lsim_kind *kind;
        int is_certain; /* Every seed uses it. */
    } items[VT_LSIM_GENERATORS_MAX];
};

struct sim_cluster;

struct vt_lsim_args {
    struct vt_registry *registry;
    /* Draws `sim.txs` steps from these and records them in the scenario. With
     * NULL, the scenario's steps are replayed. */
    const struct vt_lsim_selection *selection;
    void (*trace)(void *ctx, const char *line); /* may be NULL */
    int traces_nodes;            /* also every event of the clusters */
    void (*progress)(void *ctx); /* may be NULL */
    /* Sees each chain at the end of a run that passes; may be NULL. */
    void (*on_end)(void *ctx, const struct sim_cluster *cluster);
    void *ctx;
};

struct vt_lsim_count {
    uint64_t done, failed;
    uint64_t refused; /* those of `failed` that never got into a block */
};

struct vt_lsim_result {
    struct vt_hash trace_hash;
    uint64_t events, virtual_ms, blocks, calls_adopted, calls_discarded;
    struct vt_lsim_count kinds[VT_LSIM_KINDS]; /* as vt_lsim_kinds */
    char violation[200];                       /* "" if there is none */
};

/* Reads a list of `all`, modules and generators, with commas between them. A
 * minus sign takes one away, and a plus sign makes it certain. Returns VT_OK or
 * VT_E_INVALID. */
vt_status vt_lsim_select(const char *list, struct vt_lsim_selection *out,
                         struct vt_err *err);
/* Adapts the faults that a profile has drawn for a single chain. */
void vt_lsim_adapt_faults(struct vt_sim_scenario *s);

/* Returns VT_OK if the run could be made; a violation is in the result. */
vt_status vt_lsim_run(struct vt_lsim_scenario *s,
                      const struct vt_lsim_args *args,
                      struct vt_lsim_result *out, struct vt_err *err);

int vt_lsim_is_same_class(const char *violation, const char *other);
/* Removes faults, steps and subchains while the class of the violation stays,
 * and leaves the last violation in s->sim.violation. Returns VT_OK, VT_E_STATE
 * if the scenario has no violation, or the error of a run. */
vt_status vt_lsim_shrink(struct vt_lsim_scenario *s,
                         const struct vt_lsim_args *args, struct vt_err *err);

/* Reads the value of a row `step`. Returns VT_OK or VT_E_INVALID. */
vt_status vt_lsim_step_read(struct vt_view text, struct vt_lsim_step *step,
                            struct vt_err *err);
void vt_lsim_step_print(const struct vt_lsim_step *step, struct vt_buf *out);
/* Returns 1 if this is a regular file with a section [workload]. */
int vt_lsim_is_scenario(const char *path);
/* Initialises out->sim, also on failure. Returns as vt_sim_scenario_read. */
vt_status vt_lsim_scenario_read(const char *path, struct vt_lsim_scenario *out,
                                struct vt_err *err);
void vt_lsim_scenario_print(const struct vt_lsim_scenario *s,
                            struct vt_buf *out);

#endif
