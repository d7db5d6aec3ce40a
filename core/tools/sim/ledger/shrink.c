/* SPDX-License-Identifier: Apache-2.0
 *
 * shrink.c - reduces a failing scenario to the steps and faults that it needs.
 */
#include "base/alloc.h"
#include "base/status.h"
#include "sim/ledger/run.h"

#include <stdio.h>
#include <string.h>

#define RUNS_MAX 300u

struct shrinker {
    struct vt_lsim_scenario *best;
    struct vt_lsim_scenario trial;
    struct vt_lsim_args args;
    uint32_t runs;
    vt_status status;
    struct vt_err *err;
};

int vt_lsim_is_same_class(const char *violation, const char *other)
{
    return strncmp(violation, other, strcspn(violation, ":") + 1) == 0;
}

/* Returns a copy of the best scenario for the caller to change. */
static struct vt_lsim_scenario *begin_trial(struct shrinker *k)
{
    k->trial = *k->best;
    if (vt_sim_plan_copy(&k->best->sim.plan, &k->trial.sim.plan) != VT_OK) {
        k->status = vt_err_set(k->err, VT_E_NOMEM, "no memory to shrink");
    }
    return &k->trial;
}

/* Returns 1 if the trial still fails, and has become the best. */
static int end_trial(struct shrinker *k)
{
    struct vt_sim_scenario *trial = &k->trial.sim;
    struct vt_lsim_result result = {.violation = ""};

    if (k->status == VT_OK && k->runs++ < RUNS_MAX) {
        k->status = vt_lsim_run(&k->trial, &k->args, &result, k->err);
    }
    if (result.violation[0] == '\0' ||
        (trial->violation[0] != '\0' &&
         !vt_lsim_is_same_class(trial->violation, result.violation))) {
        vt_sim_scenario_fini(trial);
        return 0;
    }
    (void)snprintf(trial->violation, sizeof trial->violation, "%s",
                   result.violation);
    vt_sim_scenario_fini(&k->best->sim);
    *k->best = k->trial;
    return 1;
}

static int drop_faults(struct shrinker *k, size_t first, size_t count)
{
    vt_sim_plan_drop(&begin_trial(k)->sim.plan, first, count);
    return end_trial(k);
}

static int drop_steps(struct shrinker *k, uint32_t first, uint32_t count)
{
    struct vt_lsim_scenario *s = begin_trial(k);

    s->step_count -= count;
    memmove(&s->steps[first], &s->steps[first + count],
            (s->step_count - first) * sizeof *s->steps);
    return end_trial(k);
}

static void shrink_steps(struct shrinker *k)
{
    uint32_t size = k->best->step_count;
    uint32_t before;

    do {
        before = k->best->step_count;
        size = (size + 1) / 2;
        for (uint32_t end = before; end > 0;) {
            const uint32_t count = size < end ? size : end;

            end -= count;
            (void)drop_steps(k, end, count);
        }
    } while (size > 1 || k->best->step_count < before);
}

/* The steps of the last subchain move to the one before it. */
static int drop_subchain(struct shrinker *k)
{
    struct vt_lsim_scenario *s = begin_trial(k);
    uint32_t kept = 0;

    s->subchains--;
    if (s->late_subchains > s->subchains) {
        s->late_subchains--;
    }
    for (uint32_t i = 0; i < s->step_count; i++) {
        struct vt_lsim_step step = s->steps[i];

        step.chain -= step.chain > s->subchains;
        if (step.chain > 0 || step.generator->scope != VT_ON_SUBCHAIN) {
            s->steps[kept++] = step;
        }
    }
    s->step_count = kept;
    return end_trial(k);
}

static void shrink(struct shrinker *k)
{
    const struct vt_lsim_scenario *best = k->best;

    for (uint32_t round = 0; round < 2; round++) {
        if (best->sim.plan.count > 0) {
            (void)drop_faults(k, 0, best->sim.plan.count);
        }
        shrink_steps(k);
    }
    for (uint32_t i = best->subchains; i > 0 && drop_subchain(k);) {
        i--;
    }
    if (best->late_subchains > 0) {
        begin_trial(k)->late_subchains = 0;
        (void)end_trial(k);
    }
    for (uint32_t i = 0; i < best->step_count; i++) {
        if (best->steps[i].twist != VT_TWIST_NONE) {
            begin_trial(k)->steps[i].twist = VT_TWIST_NONE;
            (void)end_trial(k);
        }
    }
    for (size_t i = best->sim.plan.count; i-- > 0;) {
        (void)drop_faults(k, i, 1);
    }
    shrink_steps(k);
}

vt_status vt_lsim_shrink(struct vt_lsim_scenario *s,
                         const struct vt_lsim_args *args, struct vt_err *err)
{
    struct shrinker *k = vt_alloc(sizeof *k);
    vt_status status;

    if (k == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory to shrink");
    }
    k->best = s;
    k->err = err;
    k->args = (struct vt_lsim_args){.registry = args->registry,
                                    .progress = args->progress,
                                    .ctx = args->ctx};
    begin_trial(k)->sim.violation[0] = '\0';
    if (end_trial(k)) {
        shrink(k);
    } else if (k->status == VT_OK) {
        k->status = vt_err_set(err, VT_E_STATE,
                               "the scenario has no violation to shrink");
    }
    status = k->status;
    s->sim.txs = s->step_count;
    vt_free(k);
    return status;
}
