/* SPDX-License-Identifier: Apache-2.0
 *
 * probe.h - a host made for tests: it may leave services out, cut their tables
 * short, and remembers what was asked and said. Private to core/tools/conform.
 */
#ifndef VT_CONFORM_PROBE_H
#define VT_CONFORM_PROBE_H

#include "conform/trial.h"

struct vt_probe {
    struct vt_host abi; /* first: the plugin's pointer is ours */
    struct vt_trial *t;
    const char *denied;  /* a service that is not there, or NULL */
    int denies_optional; /* nor is any that the plugin can do without */
    int denies_net;      /* nor is the network, under either id */
    int is_cut;          /* tables end at the size asked for, then a page
                            that faults */
    uint32_t complaints; /* lines of level HOST_ or PLUGIN_MISBEHAVING */
    char complaint[120]; /* the last one */
    char broken[160];    /* the first breach of the contract, "" none */
    uint32_t metrics;
    uint32_t verifies; /* signatures it had checked */
    /* who answers requests over the network; NULL: one that repeats them */
    vt_status (*ask)(void *ctx, const struct vt_net_request *request,
                     uint32_t *http_status, struct vt_sink *answer);
    void *ask_ctx;
};

/* kind decides what may be had at all. Returns its host. */
const struct vt_host *vt_probe_init(struct vt_probe *probe, struct vt_trial *t);
const struct vt_host *vt_probe_host(const struct vt_probe *probe);
/* Fails the test when something was said or done that may not be. */
void vt_probe_judge(struct vt_probe *probe);

#endif
