/* SPDX-License-Identifier: Apache-2.0
 *
 * probes.c - see probes.h.
 */
#include "api/probes.h"

#include "api/listen.h"
#include "api/server.h"
#include "base/alloc.h"
#include "base/bytes.h"
#include "base/pool.h"
#include "base/status.h"
#include "net/loop.h"

#include <stdatomic.h>
#include <string.h>

#define CLIENTS_MAX 32u
#define BODY_MAX 1024u
#define DEADLINE_NS UINT64_C(2000000000)

struct vt_probes {
    struct vt_listen listen;
    struct vt_loop *loop;
    struct vt_gate *gate;
    struct vt_pool *thread;
    _Atomic enum vt_probe_state state;
    _Atomic uint64_t stalled_at_ns;
};

static void on_call(void *ctx, struct vt_http_call *call)
{
    static const char *const names[] = {[VT_PROBE_STARTING] = "starting",
                                        [VT_PROBE_READY] = "ready",
                                        [VT_PROBE_NOT_READY] = "not ready",
                                        [VT_PROBE_STOPPING] = "stopping"};
    struct vt_probes *probes = ctx;
    const struct vt_view path = vt_http_path(call);
    const int is_health = vt_view_eq(path, vt_view_str("/health"));
    const uint64_t stalled_at_ns = probes->stalled_at_ns;
    const enum vt_probe_state state = probes->state;

    if (!is_health && !vt_view_eq(path, vt_view_str("/ready"))) {
        vt_http_answer_text(call, 404, "this port serves /health and /ready");
    } else if (stalled_at_ns != 0 && vt_clock_mono_ns() >= stalled_at_ns) {
        vt_http_answer_text(call, 503, "stalled");
    } else {
        vt_http_answer_text(call,
                            is_health || state == VT_PROBE_READY ? 200 : 503,
                            names[state]);
    }
}

/* The metrics of the API do not count probes. */
static void ignore_notice(void *ctx, enum vt_gate_notice what, int value)
{
    (void)ctx;
    (void)what;
    (void)value;
}

static void serve(void *loop)
{
    vt_loop_run(loop);
}

/* The errors of listen.h name the API's option. */
static vt_status name_option(vt_status status, struct vt_err *err)
{
    static const char other[] = "[api] listen";
    const struct vt_err was = *err;

    return status != VT_OK && strncmp(was.text, other, strlen(other)) == 0
               ? vt_err_set(err, status, "[node] probes%s",
                            was.text + strlen(other))
               : status;
}

/* Returns 0 if out of memory. */
static int start(struct vt_probes *probes)
{
    const struct vt_gate_args gate = {.base = vt_loop_base(probes->loop),
                                      .socket = probes->listen.fd,
                                      .rules = {.host = probes->listen.host,
                                                .hosts = "*",
                                                .origins = "",
                                                .is_exposed = 1,
                                                .body_max_bytes = BODY_MAX},
                                      .head_deadline_ns = DEADLINE_NS,
                                      .clients_max = CLIENTS_MAX,
                                      .resize = vt_realloc,
                                      .on_call = on_call,
                                      .on_notice = ignore_notice,
                                      .ctx = probes};

    probes->gate = vt_gate_new(&gate);
    probes->thread = vt_pool_new_serial("vt-probes", 1, 0);
    return probes->gate != NULL && probes->thread != NULL &&
           vt_pool_submit(probes->thread, serve, probes->loop) == VT_OK;
}

vt_status vt_probes_new(const char *listen, struct vt_probes **out,
                        struct vt_err *err)
{
    struct vt_probes *probes = vt_alloc(sizeof *probes);
    vt_status status;

    *out = probes;
    if (probes == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for the probes");
    }
    probes->listen.fd = -1;
    status = name_option(vt_listen_open(listen, 1, &probes->listen, err), err);
    if (status == VT_OK) {
        status = vt_loop_new(&probes->loop, err);
    }
    return status == VT_OK && !start(probes)
               ? vt_err_set(err, VT_E_NOMEM, "no memory for the probes")
               : status;
}

vt_status vt_probes_check(const char *listen, struct vt_err *err)
{
    return name_option(vt_listen_check(listen, 1, err), err);
}

void vt_probes_report(struct vt_probes *probes, enum vt_probe_state state,
                      uint64_t stalled_at_ns)
{
    if (probes != NULL) {
        probes->stalled_at_ns = stalled_at_ns;
        probes->state = state;
    }
}

void vt_probes_free(struct vt_probes *probes)
{
    if (probes == NULL) {
        return;
    }
    if (probes->loop != NULL) {
        vt_loop_stop(probes->loop);
    }
    vt_pool_free(probes->thread);
    vt_gate_free(probes->gate);
    vt_loop_free(probes->loop);
    vt_listen_close(&probes->listen);
    vt_free(probes);
}
