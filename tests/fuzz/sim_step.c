/* SPDX-License-Identifier: Apache-2.0
 *
 * sim_step.c - the fuzz target for a step of the ledger simulation's scenarios.
 */
#include "base/status.h"
#include "fuzz/targets.h"
#include "sim/ledger/run.h"

void vt_fuzz_sim_step(const struct vt_fuzz_target *self, struct vt_view bytes)
{
    struct vt_buf printed = VT_BUF_INIT(4096);
    struct vt_err err = VT_ERR_INIT;
    struct vt_lsim_step step;
    struct vt_lsim_step again;

    (void)self;
    if (vt_lsim_step_read(bytes, &step, &err) != VT_OK) {
        vt_fuzz_must(err.text[0] != '\0', "a refused step has a reason");
        return;
    }
    vt_lsim_step_print(&step, &printed);
    vt_fuzz_must(vt_lsim_step_read(vt_buf_view(&printed), &again, &err) ==
                         VT_OK &&
                     again.generator == step.generator &&
                     again.chain == step.chain && again.twist == step.twist &&
                     memcmp(again.values, step.values, sizeof step.values) == 0,
                 "a printed step reads back as itself");
    vt_buf_fini(&printed);
}
