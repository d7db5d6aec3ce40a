/* SPDX-License-Identifier: Apache-2.0
 *
 * kinds.c - see kinds.h. docs/monitor.md explains each row.
 */
#include "monitor/kinds.h"

const char *const vt_duty_names[VT_DUTY_COUNT] = {
    "types", "security", "garbage", "exceptions", "compatibility", "chain"};
const char *const vt_severity_names[VT_SEVERITY_COUNT] = {"info", "warning",
                                                          "critical"};

static const struct vt_finding_type types[VT_FINDING_OF_MODULES] = {
    [VT_FINDING_CALL_REFUSED] = {"call_refused", VT_DUTY_TYPES,
                                 VT_SEVERITY_INFO,
                                 .fix = "Correct the client, so that its calls "
                                        "match the contract's interface."},
    [VT_FINDING_STORED_TYPE] =
        {"stored_type", VT_DUTY_TYPES, VT_SEVERITY_WARNING, .is_condition = 1,
         .fix = "Upgrade the contract with a `migrate` method that rewrites or "
                "deletes these entries."},
    [VT_FINDING_CODE_REFUSED] =
        {"code_refused", VT_DUTY_SECURITY, VT_SEVERITY_WARNING,
         .fix = "Build the code with `vtchain contract build`, and check it "
                "with `vtchain contract test`."},
    [VT_FINDING_UNCHECKED_CALLER] =
        {"unchecked_caller", VT_DUTY_SECURITY, VT_SEVERITY_WARNING,
         .action = "pause",
         .fix = "Unless anybody may trigger this payment, pause the contract "
                "and upgrade it to check the caller first."},
    [VT_FINDING_UNBOUNDED_SCAN] =
        {"unbounded_scan", VT_DUTY_SECURITY, VT_SEVERITY_WARNING,
         .fix = "Process a limited number of entries in each call. Otherwise "
                "the method runs out of gas once the storage has grown."},
    [VT_FINDING_WRITE_AFTER_CALL] =
        {"write_after_call", VT_DUTY_SECURITY, VT_SEVERITY_WARNING,
         .action = "pause",
         .fix = "Write to storage before calling another contract, or remove "
                "the method's `reentrant` flag."},
    [VT_FINDING_CALL_FAILED] =
        {"call_failed", VT_DUTY_EXCEPTIONS, VT_SEVERITY_INFO, .action = "pause",
         .fix =
             "Look at the last transaction with `vtchain tx trace`. If the "
             "contract is at fault, its owner or the governors can pause it."},
    [VT_FINDING_TIMER_FAILED] = {"timer_failed", VT_DUTY_EXCEPTIONS,
                                 VT_SEVERITY_WARNING, .is_condition = 1,
                                 .fix = "Correct the method or give the timer "
                                        "more gas, and schedule it again."},
    [VT_FINDING_CONTRACT_PAUSED] =
        {"contract_paused", VT_DUTY_EXCEPTIONS, VT_SEVERITY_INFO,
         .is_condition = 1, .action = "resume",
         .fix = "Whoever paused the contract can resume it."},
    [VT_FINDING_UPGRADE_REFUSED] =
        {"upgrade_refused", VT_DUTY_COMPATIBILITY, VT_SEVERITY_WARNING,
         .fix =
             "Keep the methods and stored types, or add a `migrate` method."},
    [VT_FINDING_MIGRATED] = {"migrated", VT_DUTY_COMPATIBILITY,
                             VT_SEVERITY_INFO,
                             .fix = "Check that clients and calling contracts "
                                    "match the new interface."},
    [VT_FINDING_BLOCK_DAMAGED] =
        {"block_damaged", VT_DUTY_CHAIN, VT_SEVERITY_CRITICAL,
         .is_condition = 1,
         .fix = "Check the disk. Then stop the node and run `vtchain db "
                "repair`."},
    [VT_FINDING_INVARIANT_VIOLATED] =
        {"invariant_violated", VT_DUTY_CHAIN, VT_SEVERITY_CRITICAL,
         .is_condition = 1,
         .fix = "Run `vtchain monitor` on other nodes. If only this one is "
                "affected, check its memory and restart it; otherwise report a "
                "bug."},
    [VT_FINDING_REPLAY_DIFFERS] =
        {"replay_differs", VT_DUTY_CHAIN, VT_SEVERITY_CRITICAL,
         .fix = "Turn off native code in the VM's options, restart the node, "
                "and report the transaction to the VM's publisher."},
    [VT_FINDING_STATE_DIVERGED] =
        {"state_diverged", VT_DUTY_CHAIN, VT_SEVERITY_CRITICAL,
         .fix = "Compare the releases and plugins of the nodes with `vtchain "
                "status --plugins`."},
    [VT_FINDING_PEER_DOWN] = {"peer_down", VT_DUTY_CHAIN, VT_SEVERITY_WARNING,
                              .is_condition = 1,
                              .fix = "Check that the validator runs. `vtchain "
                                     "peers` shows the last connection error."},
    [VT_FINDING_PEER_LAGGING] = {"peer_lagging", VT_DUTY_CHAIN,
                                 VT_SEVERITY_WARNING, .is_condition = 1,
                                 .fix =
                                     "Run `vtchain status` on that validator, "
                                     "and check its load, disk and network."},
    [VT_FINDING_MISBEHAVIOUR] =
        {"misbehaviour", VT_DUTY_CHAIN, VT_SEVERITY_CRITICAL, .is_condition = 1,
         .fix = "See `vtchain chain evidence`. Check whether two nodes use "
                "this validator's key, and remove the validator if the key is "
                "compromised."},
};

const struct vt_finding_type *vt_finding_type_of(enum vt_finding_kind kind)
{
    const size_t at = (size_t)kind - VT_FINDING_OF_MODULES;

    return kind < VT_FINDING_OF_MODULES
               ? &types[kind]
               : &vt_module_checks[at / VT_CHECK_KINDS_MAX]
                      ->types[at % VT_CHECK_KINDS_MAX];
}
