/* SPDX-License-Identifier: Apache-2.0
 *
 * serve.h - the plugin's side of the calls. Private to the plugin host.
 */
#ifndef VT_ISOLATE_SERVE_H
#define VT_ISOLATE_SERVE_H

#include "base/arena.h"
#include "isolate/talk.h"
#include "plugin/host.h"

/* A value of an option, as struct vt_cfg gives it. */
struct vt_served_value {
    uint64_t number;
    struct vt_view bytes;
};

/* What this process serves: one plugin and perhaps one instance of it. */
struct vt_served {
    struct vt_talk talk;
    enum vt_plugin_kind kind;
    const struct vt_module *module;
    const struct vt_host *host;
    struct vt_schemes schemes;
    struct vt_cfg cfg; /* its ctx is this */
    struct vt_arena values_arena;
    struct vt_served_value *values;
    uint32_t value_count;
    struct vt_cs *cs; /* of the two, what its kind has */
    struct vt_st *st;
    struct vt_cs_epoch epoch; /* of cs; it points into epoch_arena */
    struct vt_arena epoch_arena;
    vt_status answered; /* status of the last answer */
    uint32_t tested;    /* metrics of self tests, which come first: nobody's */
    int64_t told[VT_TALK_METRICS_MAX]; /* metrics, as the node knows them */
    uint32_t told_count;
};

/* An answer begins with a status and, for a failure, what to say about it. */
void vt_serve_answer(struct vt_served *served, vt_status status,
                     const struct vt_err *err);
/* Does what a message of this kind asks and writes the answer. Returns 0 for a
 * kind or bytes that make no sense: the two sides are of different builds. */
int vt_serve_consensus(struct vt_served *served, uint32_t kind,
                       struct vt_rd *question);
/* serve_settlement.c: the same for the other kind. */
int vt_serve_settlement(struct vt_served *served, uint32_t kind,
                        struct vt_rd *question);
/* x.net/1 as a struct vt_net_door has it; ctx is the struct vt_served. */
vt_status vt_serve_net(void *ctx, const struct vt_net_request *request,
                       uint32_t *http_status, struct vt_sink *answer,
                       struct vt_err *err);
/* serve_step.c */
int vt_serve_step(struct vt_served *served, struct vt_rd *question);
/* Those that were declared, and values that changed, since the last time. */
void vt_serve_metrics(struct vt_served *served);

#endif
