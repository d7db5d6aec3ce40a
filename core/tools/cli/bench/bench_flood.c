/* SPDX-License-Identifier: Apache-2.0
 *
 * bench_flood.c - a neighbour of the chain that is measured: it gets as much
 * load as it takes, by threads of its own.
 */
#include "cli/bench/bench.h"

#include "base/alloc.h"
#include "base/status.h"

static void *flood(void *arg)
{
    struct vt_bench_flood *f = arg;
    struct vt_progress unseen = {.on = 0};

    f->status = vt_bench_run(&f->bench, f->bench.seconds, &unseen, &f->err);
    return NULL;
}

vt_status vt_bench_flood_new(const struct vt_bench *measured,
                             const char *key_path, struct vt_registry *registry,
                             struct vt_bench_flood **out, struct vt_err *err)
{
    struct vt_progress unseen = {.on = 0};
    struct vt_bench_flood *f = vt_alloc(sizeof *f);
    vt_status status;

    if (f == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for a second load");
    }
    f->err = (struct vt_err)VT_ERR_INIT;
    f->bench.net = measured->net;
    f->bench.chain = VT_BENCH_NEIGHBOUR "1";
    f->bench.stem = measured->stem;
    f->bench.seconds = measured->seconds;
    f->bench.window = measured->window;
    f->bench.clients = measured->clients;
    status = vt_bench_fund(&f->bench, key_path, registry, err);
    if (status == VT_OK) {
        status = vt_bench_sign(&f->bench, &unseen, err);
    }
    if (status != VT_OK) {
        vt_bench_flood_free(f);
        return status;
    }
    *out = f;
    return VT_OK;
}

vt_status vt_bench_flood_start(struct vt_bench_flood *f, struct vt_err *err)
{
    f->started = pthread_create(&f->thread, NULL, flood, f) == 0;
    return f->started ? VT_OK : vt_err_set(err, VT_E_NOMEM, "no thread");
}

vt_status vt_bench_flood_end(struct vt_bench_flood *f, double *out_tps,
                             struct vt_err *err)
{
    double seconds;

    (void)pthread_join(f->thread, NULL);
    f->started = 0;
    if (f->status != VT_OK) {
        *err = f->err;
        return f->status;
    }
    seconds = (double)(f->bench.last_final_ns - f->bench.start_ns) / 1e9;
    *out_tps = f->bench.last_final_ns == 0
                   ? 0
                   : (double)(f->bench.done - f->bench.lost) / seconds;
    return VT_OK;
}

void vt_bench_flood_free(struct vt_bench_flood *f)
{
    if (f == NULL) {
        return;
    }
    if (f->started) { /* the measurement failed */
        f->bench.stop = 1;
        f->bench.finish = 1;
        (void)pthread_join(f->thread, NULL);
    }
    vt_bench_free(&f->bench);
    vt_free(f);
}
