/* SPDX-License-Identifier: Apache-2.0
 *
 * trace.c - the monitor's reader of traces, parts of which contracts write.
 */
#include "fuzz/targets.h"

#include "monitor/inside.h"

static void on_pattern(void *ctx, struct vt_report *report,
                       const struct vt_hash *code, const char *message)
{
    (void)ctx;
    (void)code;
    vt_fuzz_must(report->contract != NULL && message[0] != '\0',
                 "a pattern names its contract and the risk");
}

void vt_fuzz_trace(const struct vt_fuzz_target *self, struct vt_view bytes)
{
    struct vt_view lines = bytes;
    size_t left = lines.len;
    struct vt_json *step;

    (void)self;
    while ((step = vt_trace_take_step(&lines)) != NULL) {
        vt_fuzz_must(lines.len < left, "a step uses up its line");
        left = lines.len;
        vt_json_free(step);
    }
    vt_patterns_find(bytes, on_pattern, NULL);
}
