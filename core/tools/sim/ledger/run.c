/* SPDX-License-Identifier: Apache-2.0
 *
 * run.c - one run: the start, the steps with a check after each, and the drain.
 */
#include "sim/ledger/run.h"

#include "base/alloc.h"
#include "base/status.h"
#include "plugin/fault_model.h"
#include "sim/ledger/world.h"
#include "sim/model.h"

#include <string.h>

#define DRAIN_ROUNDS 4u
#define NODES_MIN 3u
#define RULES_MIN 3u /* The clients need request ids. */
/* A workload lasts longer than the transfers that the profiles were made for.
 */
#define FAULT_STRETCH 2u

/* These need the clients or the rules of a single-chain run. */
static int is_unsupported(const struct vt_sim_fault *fault)
{
    return fault->verb == VT_SIM_FLOOD || fault->verb == VT_SIM_WRONG_STATE;
}

void vt_lsim_adapt_faults(struct vt_sim_scenario *s)
{
    const struct vt_sim_args subchain = {.nodes = s->nodes,
                                         .observers = s->nodes > 1};

    vt_sim_plan_restrict(&s->plan, VT_FAULTS_ALL, &subchain);
    s->plan.calm_ns *= FAULT_STRETCH;
    for (size_t i = s->plan.count; i-- > 0;) {
        s->plan.faults[i].at_ns *= FAULT_STRETCH;
        if (is_unsupported(&s->plan.faults[i])) {
            vt_sim_plan_drop(&s->plan, i, 1);
        }
    }
}

static void end_step(struct lsim_world *w)
{
    for (uint32_t i = 0; i < w->chain_count; i++) {
        for (size_t k = 0; vt_lsim_parts[k] != NULL; k++) {
            if (vt_lsim_parts[k]->end_step != NULL) {
                vt_lsim_parts[k]->end_step(&w->chains[i].shown);
            }
        }
    }
}

static void take_step(struct lsim_world *w, const struct vt_lsim_step *step)
{
    struct vt_buf text = VT_BUF_INIT(512);

    if (!vt_lsim_add_chains(w, step->chain)) {
        return;
    }
    vt_lsim_step_print(step, &text);
    vt_lsim_say(w, "%s", vt_buf_text(&text));
    vt_buf_fini(&text);
    w->step = step;
    w->twist = step->twist;
    step->generator->run(&w->chains[step->chain].shown);
    w->twist = VT_TWIST_NONE;
    end_step(w);
    vt_lsim_model_check(w);
    if (w->args->progress != NULL) {
        w->args->progress(w->args->ctx);
    }
}

static void take_steps(struct lsim_world *w, struct lsim_dealer *dealer)
{
    struct vt_lsim_scenario *s = w->scenario;

    if (w->args->selection == NULL) {
        for (uint32_t i = 0; i < s->step_count && !vt_lsim_is_over(w); i++) {
            take_step(w, &s->steps[i]);
        }
        return;
    }
    while (s->step_count < s->sim.txs && !vt_lsim_is_over(w) &&
           vt_lsim_deal(dealer, w, &s->steps[s->step_count])) {
        take_step(w, &s->steps[s->step_count++]);
    }
}

/* A module comes after those that it uses, so it lets go before them. */
static void drain_once(struct lsim_world *w)
{
    size_t count = 0;

    while (vt_lsim_parts[count] != NULL) {
        count++;
    }
    while (count-- > 0) {
        for (uint32_t i = w->chain_count; i-- > 0;) {
            if (vt_lsim_parts[count]->drain != NULL &&
                !w->chains[i].shown.is_closed) {
                vt_lsim_parts[count]->drain(&w->chains[i].shown);
                vt_lsim_refresh(&w->chains[i].shown);
            }
        }
    }
}

static void drain(struct lsim_world *w)
{
    vt_lsim_say(w, "drain");
    for (uint32_t i = 0; i < w->chain_count; i++) {
        if (!w->chains[i].cluster.is_calm && !w->chains[i].shown.is_closed) {
            vt_sim_calm(&w->chains[i].cluster);
        }
    }
    vt_lsim_refresh(&w->chains[0].shown);
    for (uint32_t round = 0; round == 0 || w->stranded[0] != '\0'; round++) {
        if (round == DRAIN_ROUNDS) {
            vt_lsim_violation(&w->chains[0].shown, "%s", w->stranded);
            return;
        }
        drain_once(w);
    }
}

static vt_status check_scenario(const struct vt_sim_scenario *s,
                                struct vt_err *err)
{
    if (s->nodes < NODES_MIN || s->txs > VT_LSIM_STEPS_MAX) {
        return vt_err_set(err, VT_E_INVALID,
                          "a workload needs at least %u nodes, and takes at "
                          "most %u steps",
                          NODES_MIN, VT_LSIM_STEPS_MAX);
    }
    if (s->rules != 0 && (s->rules < RULES_MIN || s->rules > VT_RULES_NEWEST)) {
        return vt_err_set(err, VT_E_INVALID,
                          "a workload needs a rule version from %u to %u",
                          RULES_MIN, VT_RULES_NEWEST);
    }
    for (size_t i = 0; i < s->plan.count; i++) {
        if (is_unsupported(&s->plan.faults[i])) {
            return vt_err_set(err, VT_E_INVALID,
                              "a workload has no floods and no wrong "
                              "executors; remove fault %zu",
                              i + 1);
        }
    }
    return VT_OK;
}

vt_status vt_lsim_run(struct vt_lsim_scenario *s,
                      const struct vt_lsim_args *args,
                      struct vt_lsim_result *out, struct vt_err *err)
{
    vt_status status = check_scenario(&s->sim, err);
    struct lsim_dealer dealer;
    struct lsim_world *w;

    memset(out, 0, sizeof *out);
    if (status != VT_OK) {
        return status;
    }
    w = vt_alloc(sizeof *w);
    if (w == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for a simulation");
    }
    w->scenario = s;
    w->args = args;
    w->result = out;
    if (args->selection != NULL) {
        s->step_count = 0;
        vt_lsim_dealer_init(&dealer, s, args->selection);
    }
    status = vt_lsim_world_start(w, err);
    if (status == VT_OK) {
        take_steps(w, &dealer);
    }
    if (!vt_lsim_is_over(w)) {
        drain(w);
        vt_lsim_await_nodes(w);
        vt_lsim_model_check(w);
    }
    vt_lsim_world_end(w);
    if (status == VT_OK && w->failed != VT_OK) {
        status = vt_err_set(err, w->failed,
                            "the run exceeds the simulator's memory, accounts, "
                            "assets or hash rate; use fewer steps and the "
                            "plugin's options for tests");
    }
    vt_free(w);
    return status;
}
