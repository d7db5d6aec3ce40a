/* SPDX-License-Identifier: Apache-2.0
 *
 * health.c - see health.h. Whatever may wait for a disk runs on a thread of
 * its own, the rest on the loop.
 */
#include "node/health.h"

#include "api/chains.h"
#include "api/module_service.h"
#include "api/probes.h"
#include "base/alloc.h"
#include "base/cgroup.h"
#include "base/log.h"
#include "base/pool.h"
#include "base/status.h"
#include "net/problems.h"
#include "net/resources.h"
#include "node/disk.h"

#include <errno.h>
#include <inttypes.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>
#include <sys/eventfd.h>
#include <sys/resource.h>
#include <unistd.h>

#define INTERVAL_MS 1000u
#define TRIM_EVERY 15u /* intervals */
#define CLOCK_STEP_MS 1000
/* A loop that misses its ticks for this long fails the liveness probe. */
#define STALL_NS UINT64_C(120000000000)
/* Held back so that status and metrics can be served when the rest is gone. */
#define RESERVE 4u
#define SPARE_MIN 12u

struct vt_health {
    const struct vt_node_config *config;
    struct vt_units *units;
    struct vt_external_key *signer; /* may be NULL */
    struct vt_probes *probes;       /* may be NULL */
    struct vt_api *api;
    struct vt_pool *disk_thread;
    _Atomic int is_checking_disk;
    _Atomic int needs_review; /* a shortage has ended */
    int reserve[RESERVE];
    unsigned reserved;
    unsigned disk_checks;
    int64_t clock_base_ms; /* wall clock minus monotonic clock */
    uint32_t metric_free, metric_size, metric_steps;
};

/* ---- the disk ------------------------------------------------------------ */

static void check_space(struct vt_health *m)
{
    struct vt_disk_space space;

    if (!vt_disk_space(m->config->data_dir, &space)) {
        return;
    }
    vt_metric_set(m->metric_free, (int64_t)space.free_bytes);
    vt_metric_set(m->metric_size, (int64_t)space.size_bytes);
    if (space.lacks != NULL) {
        vt_problem_report(VT_CAUSE_DISK_FULL, VT_WHOLE_NODE,
                          "the disk of [node] data is full: no %s left",
                          space.lacks);
    } else if (vt_problem_resolve(VT_CAUSE_DISK_FULL, VT_WHOLE_NODE)) {
        m->needs_review = 1;
    }
}

static void check_disk(void *arg)
{
    struct vt_health *m = arg;

    check_space(m);
    if (m->units != NULL) {
        vt_units_recover(m->units);
        /* A new subchain may have failed to install during the shortage. */
        if (atomic_exchange(&m->needs_review, 0)) {
            vt_units_review(m->units);
        }
    }
    /* The heap of each thread stays as large as its highest peak, so under load
     * their sum creeps up although no more is in use. */
    if (++m->disk_checks % TRIM_EVERY == 0) {
        vt_alloc_trim();
    }
    m->is_checking_disk = 0;
}

/* ---- descriptors --------------------------------------------------------- */

static void fill_reserve(struct vt_health *m)
{
    while (m->reserved < RESERVE) {
        const int fd = eventfd(0, EFD_CLOEXEC);

        if (fd < 0) {
            return;
        }
        m->reserve[m->reserved++] = fd;
    }
}

static void release_reserve(struct vt_health *m)
{
    while (m->reserved > 0) {
        (void)close(m->reserve[--m->reserved]);
    }
}

static void check_descriptors(struct vt_health *m)
{
    const int error = vt_probe_descriptors(SPARE_MIN + RESERVE - m->reserved);
    struct rlimit limit = {0, 0};

    if (error == 0) {
        fill_reserve(m);
        if (vt_problem_resolve(VT_CAUSE_DESCRIPTORS, VT_WHOLE_NODE)) {
            m->needs_review = 1;
        }
        return;
    }
    release_reserve(m);
    (void)getrlimit(RLIMIT_NOFILE, &limit);
    vt_problem_report(
        VT_CAUSE_DESCRIPTORS, VT_WHOLE_NODE,
        "process %ld is out of file descriptors (limit %" PRIu64 "): %s",
        (long)getpid(), (uint64_t)limit.rlim_cur, strerror(error));
}

/* ---- clock and address --------------------------------------------------- */

static void check_clock_step(struct vt_health *m)
{
    const int64_t mono_ms = (int64_t)(vt_clock_mono_ns() / 1000000u);
    const int64_t base_ms = vt_clock_wall_ms() - mono_ms;
    const int64_t step_ms = base_ms - m->clock_base_ms;

    if (m->clock_base_ms != 0 && llabs(step_ms) >= CLOCK_STEP_MS) {
        vt_log("node", VT_LOG_WARN, "the system clock was set %s by %.0f s",
               step_ms > 0 ? "forward" : "back", (double)llabs(step_ms) / 1000);
        vt_metric_add(m->metric_steps, 1);
    }
    m->clock_base_ms = base_ms;
}

/* The socket stays bound and works again when the address returns. */
static void check_api_address(const char *listen)
{
    if (vt_probe_listen(listen) == EADDRNOTAVAIL) {
        vt_problem_report(VT_CAUSE_API_ADDRESS, VT_WHOLE_NODE,
                          "clients cannot connect to [api] listen = %s: this "
                          "host does not have that address",
                          listen);
    } else {
        (void)vt_problem_resolve(VT_CAUSE_API_ADDRESS, VT_WHOLE_NODE);
    }
}

/* ---- the signer ---------------------------------------------------------- */

static void check_signer(struct vt_external_key *signer, struct vt_units *units)
{
    struct vt_signer_health health;

    vt_external_key_set_unused(signer,
                               units != NULL && vt_units_are_halted(units));
    vt_external_key_health(signer, &health);
    if (health.is_available && health.problem[0] == '\0') {
        (void)vt_problem_resolve(VT_CAUSE_SIGNER, VT_WHOLE_NODE);
    } else if (health.is_available) {
        vt_problem_report(VT_CAUSE_SIGNER, VT_WHOLE_NODE,
                          "the signer keeps refusing votes: %s",
                          health.problem);
    } else {
        vt_problem_report(VT_CAUSE_SIGNER, VT_WHOLE_NODE,
                          "voting is paused, because the signer %s is "
                          "unavailable: %s",
                          health.name, health.problem);
    }
}

void vt_health_watch_signer(struct vt_health *health,
                            struct vt_external_key *signer)
{
    health->signer = signer;
}

/* ---- the probes ---------------------------------------------------------- */

vt_status vt_health_open_probes(const struct vt_node_config *config,
                                int check_only, struct vt_probes **out,
                                struct vt_err *err)
{
    if (config->probes[0] == '\0') {
        return VT_OK;
    }
    if (config->api_listen[0] == '\0') {
        return vt_err_set(err, VT_E_INVALID,
                          "[node] probes reports whether the API is ready: set "
                          "[api] listen too, for example to 127.0.0.1:7201");
    }
    return check_only ? vt_probes_check(config->probes, err)
                      : vt_probes_new(config->probes, out, err);
}

void vt_health_report_to(struct vt_health *health, struct vt_probes *probes,
                         struct vt_api *api)
{
    health->probes = probes;
    health->api = api;
}

static void report_to_probes(struct vt_health *m)
{
    char trouble[400];

    vt_api_trouble(vt_api_node_of(m->api), trouble);
    vt_probes_report(m->probes,
                     trouble[0] == '\0' ? VT_PROBE_READY : VT_PROBE_NOT_READY,
                     vt_clock_mono_ns() + STALL_NS);
}

/* ---- life cycle ---------------------------------------------------------- */

static void on_tick(void *arg)
{
    struct vt_health *m = arg;

    check_descriptors(m);
    check_clock_step(m);
    check_api_address(m->config->api_listen);
    if (m->probes != NULL) {
        report_to_probes(m);
    }
    if (m->signer != NULL) {
        check_signer(m->signer, m->units);
    }
    if (m->units != NULL) {
        vt_units_check_clocks(m->units);
    }
    if (!atomic_exchange(&m->is_checking_disk, 1) &&
        vt_pool_submit(m->disk_thread, check_disk, m) != VT_OK) {
        m->is_checking_disk = 0;
    }
}

vt_status vt_health_new(const struct vt_node_config *config,
                        struct vt_health **out, struct vt_err *err)
{
    struct vt_health *m = vt_alloc(sizeof *m);

    *out = m;
    if (m == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for the health checks");
    }
    m->config = config;
    m->metric_free =
        vt_metric_gauge("disk_free_bytes", NULL,
                        "Free space on the data folder's file system.");
    m->metric_size = vt_metric_gauge("disk_size_bytes", NULL,
                                     "Size of the data folder's file system.");
    m->metric_steps =
        vt_metric_counter("clock_steps_total", NULL,
                          "Jumps of the system clock by a second or more.");
    vt_metric_set(vt_metric_gauge("usable_cores", NULL,
                                  "Processors that the node may use."),
                  vt_usable_cores());
    vt_metric_set(vt_metric_gauge("memory_limit_bytes", NULL,
                                  "Memory limit of its cgroup; 0 is none."),
                  (int64_t)vt_memory_limit());
    vt_problems_init();
    fill_reserve(m);
    return VT_OK;
}

vt_status vt_health_start(struct vt_health *health, struct vt_loop *loop,
                          struct vt_units *units, struct vt_err *err)
{
    health->units = units;
    health->disk_thread = vt_pool_new(1, 1);
    if (health->disk_thread == NULL ||
        vt_loop_every(loop, INTERVAL_MS, on_tick, health) != VT_OK ||
        vt_loop_post(loop, on_tick, health) != VT_OK) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for the health checks");
    }
    return VT_OK;
}

void vt_health_free(struct vt_health *health)
{
    if (health != NULL) {
        vt_pool_free(health->disk_thread);
        release_reserve(health);
        vt_free(health);
    }
}
