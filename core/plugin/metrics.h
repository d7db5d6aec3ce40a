/* SPDX-License-Identifier: Apache-2.0
 *
 * metrics.h - the process's table of counters and gauges. Outside core/plugin,
 * metrics are declared with the functions of host.h. Thread: any.
 */
#ifndef VT_PLUGIN_METRICS_H
#define VT_PLUGIN_METRICS_H

#include "plugin/host.h"

#define VT_METRIC_VALUE_SIZE 128U  /* a name of 63 bytes, escaped */
#define VT_METRIC_LABELS_SIZE 192U /* all labels of a series */

/* Escapes text for use between the quotes of a label. Any value that is not
 * known to be a plain word needs it. What does not fit is left out. */
void vt_metric_escape_value(const char *text, char out[VT_METRIC_VALUE_SIZE]);

/* The same full name and labels give the same handle. 0 = table full. */
uint32_t vt_metric_declare(const char *full_name, const char *labels,
                           const char *help, int is_counter);

/* Adds up what the plugins of a chain have declared under this name, which
 * includes the unit. Returns 0 if none has. */
int vt_metric_sum(const char *chain, const char *name, int64_t *sum);

#endif
