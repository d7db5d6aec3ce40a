/* SPDX-License-Identifier: Apache-2.0
 *
 * cs_isolated.c - a node may run the engine in a process of its own, behind
 * walls: there it must answer as it does here.
 */
#include "conform/tests_consensus.h"

#include "base/bytes.h"
#include "isolate/isolate.h"
#include "plugin/host.h"

#include <string.h>

#define CHAIN "conform"

static void play_here(struct vt_trial *t, const struct vt_tape *tape,
                      struct vt_tape *out)
{
    const struct vt_schemes none = {.count = 0};
    const struct vt_host_args args = {.module = t->module,
                                      .kind = VT_KIND_CONSENSUS,
                                      .host_name = CHAIN,
                                      .chain_name = CHAIN,
                                      .schemes = &none};
    const struct vt_host *host = vt_host_new(&args);

    VT_EXPECT(t, host != NULL, "no memory for the test");
    vt_trial_note(t, "an instance in the same process");
    (void)vt_cs_replay(t, host, tape, 0, out);
    vt_host_free(host);
}

static void play_there(struct vt_trial *t, const struct vt_tape *tape,
                       struct vt_tape *out)
{
    const struct vt_registry_policy policy = {.path = t->dir,
                                              .trust_any_owner = 1};
    const struct vt_isolation isolation = {.memory_max_bytes = 1u << 30,
                                           .step_max_ns = 30000000000u};
    struct vt_isolated_args args = {.isolation = &isolation,
                                    .host_name = CHAIN,
                                    .chain_name = CHAIN,
                                    .mono_ns = vt_trial_mono_ns};
    const struct vt_module *here = t->module;
    const struct vt_module *there = NULL;
    struct vt_err err = {.size = sizeof err};
    vt_status status = vt_registry_new(&policy, &args.registry, &err);

    if (status == VT_OK) {
        status = vt_isolated_load(&args, t->stem, &there, &err);
    }
    if (status == VT_E_NOTFOUND) {
        vt_trial_skip(t, "%s", err.text);
    }
    VT_EXPECT(t, status == VT_OK, "in a process of its own: %s", err.text);
    VT_EXPECT(t, vt_isolated_set(there->isolated, &t->cfg) == VT_OK,
              "no memory for the test");
    vt_trial_note(t, "an instance in a process of its own");
    t->module = there;
    status = vt_cs_replay(t, vt_isolated_host(there->isolated), tape, 0, out);
    t->module = here;
    VT_EXPECT(t, vt_isolated_why(there->isolated)[0] == '\0',
              "in a process of its own it %s",
              vt_isolated_why(there->isolated));
    vt_isolated_free(there->isolated);
    vt_registry_free(args.registry);
}

void vt_cs_same_isolated(struct vt_trial *t)
{
    struct vt_tape *here = vt_cs_shared_tape(t);
    struct vt_tape *there = vt_cs_shared_tape(t);
    struct vt_tape tape;
    char why[300];

    vt_cs_record(t, &tape);
    play_here(t, &tape, here);
    play_there(t, &tape, there);
    if (!vt_tape_equal(here, there, 0, why, sizeof why)) {
        vt_trial_fail(t, "an instance here and one in a process of its own: %s",
                      why);
    }
}
