/* SPDX-License-Identifier: Apache-2.0
 *
 * stage.h - how far a transaction has come, and what a client waits for.
 */
#ifndef VT_API_STAGE_H
#define VT_API_STAGE_H

enum vt_api_stage {
    VT_API_RECEIVED = 0,
    VT_API_WITNESSED = 1, /* enum vt_cs_stage */
    VT_API_NOTARIZED = 2,
    VT_API_FINAL = 3,
    VT_API_EXECUTED = 4, /* and a final block above shows its effects */
    VT_API_STAGES = 5
};
static const char *const vt_api_stage_names[VT_API_STAGES] = {
    "received", "witnessed", "notarized", "final", "executed"};

#endif
