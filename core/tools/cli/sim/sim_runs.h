/* SPDX-License-Identifier: Apache-2.0
 *
 * sim_runs.h - what the ways to use `vtchain sim` share: one seed, many, a soak
 * by the clock, a replay.
 */
#ifndef VT_CLI_SIM_SIM_RUNS_H
#define VT_CLI_SIM_SIM_RUNS_H

#include "cli/cli.h"
#include "cli/progress.h"
#include "sim/scenario.h"

/* Nanoseconds of processor time of this process. */
uint64_t vt_sim_cpu_ns(void);
uint64_t vt_sim_per_second(uint64_t count, uint64_t ns);

/* What all runs of a command take from the plugins it names. A plugin that is
 * given no options gets those it ships for tests (vt_conform_options). */
#define VT_SIM_ROWS_MAX sizeof(((struct vt_sim_scenario *)NULL)->options)
struct vt_sim_plugins {
    char rows[VT_SIM_ROWS_MAX];     /* options of the first plugin */
    char switches[VT_SIM_ROWS_MAX]; /* --switch with the options filled in */
    uint32_t faults;        /* the VT_FAULT_ bits that all of them tolerate */
    const char *undeclared; /* a plugin without a fault model, or NULL */
};
/* Returns what loading the plugins and reading their options return. */
vt_status vt_sim_plugins_load(const struct vt_cli *cli,
                              struct vt_registry *registry,
                              struct vt_sim_plugins *out, struct vt_err *err);
/* The fault model of the runs, on stderr and as a JSON member. */
void vt_sim_note_faults(const struct vt_cli *cli,
                        const struct vt_sim_plugins *plugins);
void vt_sim_put_faults(struct vt_json_maker *m, uint32_t faults);
/* vt_sim_run with a progress line of its own, --trace and --plot. Returns 0 or
 * an exit code. */
int vt_sim_run_shown(struct vt_cli *cli, const struct vt_sim_args *args,
                     struct vt_sim_result *out);
/* Makes a long run refresh the progress line of its campaign. */
void vt_sim_refresh(struct vt_sim_args *args, struct vt_progress *progress);
/* The scenario one seed means with the options given and these plugins. Returns
 * what the profile returns. */
vt_status vt_sim_scenario_of(const struct vt_cli *cli,
                             const struct vt_sim_plugins *plugins,
                             const char *profile, uint32_t nodes, uint64_t seed,
                             struct vt_sim_scenario *out, struct vt_err *err);
/* Prints the outcome of one run, cpu_ns for its speed. Returns the exit code,
 * violations not counted. */
int vt_sim_emit_run(struct vt_cli *cli, const struct vt_sim_scenario *s,
                    const struct vt_sim_result *r, uint64_t cpu_ns);
/* Makes the failing run as small as it gets (s changes) and writes it into the
 * folder --keep. path has 512 bytes. */
vt_status vt_sim_keep(struct vt_cli *cli, struct vt_registry *registry,
                      struct vt_sim_scenario *s, char path[512],
                      struct vt_err *err);

/* What all runs of a campaign add up to. */
#define VT_SIM_SHOWN_MAX 20u /* failing seeds listed by number */
#define VT_SIM_KEPT_MAX 3u   /* replay files written */
struct vt_sim_totals {
    uint64_t runs, events, virtual_ms, frames, crashes, txs_final, heights;
    uint64_t failed, cpu_ns;
    struct vt_progress progress;
    uint64_t failed_seed[VT_SIM_SHOWN_MAX];
    char first[300];   /* first violation */
    char kept[3][512]; /* replay files */
    char label[80];    /* of the progress bar */
    uint32_t kept_count;
};
/* Adds a run; a failing one is shrunk and kept, the first few of them. */
void vt_sim_add_run(struct vt_cli *cli, struct vt_registry *registry,
                    struct vt_sim_totals *t, struct vt_sim_scenario *s,
                    const struct vt_sim_result *r);
/* "simulating, 512 k events/s, no violation" for the progress bar. */
void vt_sim_label(struct vt_sim_totals *t, struct vt_progress *progress);
/* The first failure and the seeds, as the command's error. */
int vt_sim_tell_failed(struct vt_cli *cli, const struct vt_sim_totals *t);

/* cmd_sim_workload.c */
int vt_cmd_sim_workload(struct vt_cli *cli, struct vt_registry *registry,
                        const struct vt_sim_plugins *plugins);
int vt_cmd_sim_workload_replay(struct vt_cli *cli,
                               struct vt_registry *registry);

/* cmd_sim_replay.c, cmd_sim_soak.c */
int vt_cmd_sim_replay(struct vt_cli *cli, struct vt_registry *registry);
int vt_cmd_sim_soak(struct vt_cli *cli, struct vt_registry *registry,
                    const struct vt_sim_plugins *plugins);

#endif
