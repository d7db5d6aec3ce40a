/* SPDX-License-Identifier: Apache-2.0
 *
 * cs_sim.c - campaigns in the simulator: the chain driver of a node around the
 * engine, and all that can go wrong outside of it.
 */
#include "conform/tests_consensus.h"

#include "base/status.h"
#include "conform/calls.h"
#include "plugin/fault_model.h"
#include "sim/model.h"

#include <inttypes.h>
#include <string.h>

#define SEEDS_USUAL 6u
#define STEPS_MAX 2000000u
#define SIM_TXS 20u
#define LIARS_OF 7u
#define SLOW_SECONDS 30u
#define SLOW_TXS 2u
#define GAS_PER_SECOND UINT64_C(1000000000)

/* Pauses so many validators that transactions wait past the usual timeouts.
 * The seed chooses which. */
static void stall_validators(struct vt_trial *t, struct vt_sim_plan *plan,
                             uint32_t validators, uint64_t seed)
{
    struct vt_sim_fault pause = {.verb = VT_SIM_PAUSE,
                                 .at_ns = plan->calm_ns / 4,
                                 .for_ns = plan->calm_ns / 2,
                                 .set_count = 1};

    for (uint32_t i = 0; i < (validators + 1) / 2; i++) {
        vt_sim_group_add(&pause.set[0], (uint32_t)((seed + i) % validators));
    }
    VT_EXPECT(t, vt_sim_plan_add(plan, &pause) == VT_OK,
              "no memory for the test");
}

static void run_seed(struct vt_trial *t, const char *profile, uint64_t seed,
                     uint32_t byzantine, uint32_t observers)
{
    uint32_t faults = vt_fault_model_of(t->module->consensus).faults;
    struct vt_sim_switches as_profile = {VT_SIM_AS_PROFILE, VT_SIM_AS_PROFILE,
                                         VT_SIM_AS_PROFILE, VT_SIM_AS_PROFILE,
                                         VT_SIM_AS_PROFILE, byzantine};
    struct vt_sim_args args = {.registry = t->registry,
                               .engine = t->stem,
                               .options = t->args->options,
                               .nodes = vt_cs_members(t) + observers,
                               .observers = observers,
                               .seed = seed,
                               .steps = STEPS_MAX,
                               .txs = SIM_TXS};
    struct vt_sim_result result;
    struct vt_err err = VT_ERR_INIT;
    struct vt_sim_plan plan;

    /* Among four validators a mere majority is two thirds, too. */
    if (byzantine != 0 && seed % 2 == 0 && args.nodes < LIARS_OF &&
        t->module->consensus->members_max >= LIARS_OF) {
        args.nodes = LIARS_OF;
    }
    vt_trial_note(t, "profile %s, seed %" PRIu64, profile, seed);
    VT_EXPECT(t,
              vt_sim_profile_plan(profile, &as_profile, args.nodes, seed, &plan,
                                  &err) == VT_OK,
              "%s", err.text);
    if (byzantine == 0) {
        faults &= ~VT_FAULT_BYZANTINE;
    }
    vt_sim_plan_restrict(&plan, faults, &args);
    if (observers > 0) {
        stall_validators(t, &plan, args.nodes - observers, seed);
    }
    args.plan = &plan;
    vt_calls_forget(t);
    VT_EXPECT(t, vt_sim_run(&args, &result, &err) == VT_OK, "%s", err.text);
    vt_sim_plan_fini(&plan);
    VT_EXPECT(t, result.violations == 0,
              "profile %s, seed %" PRIu64 ", %u members: %s", profile, seed,
              args.nodes, result.violation);
}

/* What goes wrong when nothing is wrong is told plainer by a quiet run. */
static void campaign(struct vt_trial *t, const char *profile,
                     uint32_t byzantine)
{
    struct vt_probe probe;
    struct vt_rig_args args;

    vt_cs_usual(t, &probe, &args);
    vt_cs_run(&args, "a quiet run");
    for (uint32_t i = 0; i < SEEDS_USUAL * vt_trial_rounds(t); i++) {
        run_seed(t, profile, t->args->seed + i, byzantine, 0);
    }
}

void vt_cs_sim_usual(struct vt_trial *t)
{
    campaign(t, "usual", 0);
}

void vt_cs_sim_observer(struct vt_trial *t)
{
    for (uint32_t i = 0; i < SEEDS_USUAL * vt_trial_rounds(t); i++) {
        run_seed(t, i % 2 == 0 ? "calm" : "usual", t->args->seed + i, 0, 1);
    }
}

void vt_cs_sim_network(struct vt_trial *t)
{
    campaign(t, "network", 0);
}

void vt_cs_sim_disk(struct vt_trial *t)
{
    campaign(t, "disk", 0);
}

void vt_cs_sim_machine(struct vt_trial *t)
{
    campaign(t, "machine", 0);
}

void vt_cs_sim_slow_blocks(struct vt_trial *t)
{
    struct vt_sim_plan plan;
    struct vt_sim_args args = {.registry = t->registry,
                               .engine = t->stem,
                               .options = t->args->options,
                               .nodes = vt_cs_members(t),
                               .steps = UINT64_MAX, /* the deadline ends it */
                               .plan = &plan,
                               .txs = SLOW_TXS,
                               .min_gas = SLOW_SECONDS * GAS_PER_SECOND};

    vt_sim_plan_init(&plan);
    for (uint32_t i = 0; i < vt_trial_rounds(t); i++) {
        struct vt_sim_result result;
        struct vt_err err = VT_ERR_INIT;

        args.seed = t->args->seed + i;
        vt_trial_note(t, "slow blocks, seed %" PRIu64, args.seed);
        vt_calls_forget(t);
        VT_EXPECT(t, vt_sim_run(&args, &result, &err) == VT_OK, "%s", err.text);
        VT_EXPECT(t, result.violations == 0,
                  "when a block takes %u s to execute: %s; let timeouts grow "
                  "until BUILD and VALIDATE can finish",
                  SLOW_SECONDS, result.violation);
    }
    vt_sim_plan_fini(&plan);
}

int vt_cs_stands_liars(struct vt_trial *t)
{
    const struct vt_consensus *table = t->module->consensus;
    struct vt_err err = {.size = sizeof err};
    struct vt_probe probe;
    struct vt_rig_args args;
    struct vt_rig *rig;
    uint32_t verdict = VT_BAD;
    uint32_t signers = 0;
    struct vt_fault_model model = vt_fault_model_of(table);

    if (model.is_declared) {
        return (model.faults & VT_FAULT_BYZANTINE) != 0;
    }
    if (table->members_max < LIARS_OF || table->members_min > LIARS_OF) {
        return 0;
    }
    vt_cs_usual(t, &probe, &args);
    args.members = LIARS_OF;
    args.txs = 1;
    rig = vt_rig_new(&args);
    if (vt_rig_run(rig, VT_CS_LIMIT_MS) && rig->truth[0] != 0) {
        probe.verifies = 0;
        (void)table->check_proof(
            args.host, &rig->epoch, rig->epoch.start_height,
            rig->blocks[rig->truth[0] - 1].id,
            (struct vt_view){rig->proofs[0].bytes, rig->proofs[0].len},
            &verdict, &err);
        signers = verdict == VT_GOOD ? probe.verifies : 0;
    }
    vt_rig_free(rig);
    return 3 * signers > 2 * LIARS_OF;
}

/* Fewer than a third lie. */
void vt_cs_sim_liars(struct vt_trial *t)
{
    struct vt_fault_model model = vt_fault_model_of(t->module->consensus);

    if ((model.faults & VT_FAULT_BYZANTINE) == 0) {
        vt_trial_skip(t, "its fault model has no Byzantine validators");
    }
    if (!vt_cs_stands_liars(t)) {
        vt_trial_skip(t, "its proofs need no more than two thirds of the "
                         "members: it does not claim to stand liars");
    }
    campaign(t, "byzantine", VT_SIM_AS_PROFILE);
    campaign(t, "twins", VT_SIM_AS_PROFILE);
}
