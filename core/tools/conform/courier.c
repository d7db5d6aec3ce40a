/* SPDX-License-Identifier: Apache-2.0
 *
 * courier.c - see courier.h. The feed's function is called by the plugin's own
 * threads, at any time: it judges at once.
 */
#include "conform/courier.h"

#include "base/bytes.h"
#include "base/status.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#define DATA_MAX 65536u

void vt_courier_pause(uint32_t ms)
{
    const struct timespec pause = {(time_t)(ms / 1000),
                                   (long)(ms % 1000) * 1000000};

    (void)nanosleep(&pause, NULL);
}

static void taken(const struct vt_sv_feed *feed, uint64_t number)
{
    struct vt_courier *c = (struct vt_courier *)(uintptr_t)feed;
    uint64_t before = atomic_exchange(&c->taken, number);

    VT_EXPECT(c->t, !atomic_load(&c->is_over),
              "says after destroy that events are safe");
    VT_EXPECT(c->t, number >= before,
              "says %" PRIu64 " after %" PRIu64 ": numbers grow", number,
              before);
    VT_EXPECT(c->t, number <= atomic_load(&c->put),
              "says that event %" PRIu64 " is safe, which it never got",
              number);
}

static void report(const struct vt_sv_feed *feed, const char *failure)
{
    struct vt_courier *c = (struct vt_courier *)(uintptr_t)feed;

    VT_EXPECT(c->t, !atomic_load(&c->is_over), "reports after destroy");
    VT_EXPECT(c->t, failure != NULL, "reports NULL instead of a text");
}

static void seek(const struct vt_sv_feed *feed, uint64_t height)
{
    struct vt_courier *c = (struct vt_courier *)(uintptr_t)feed;

    VT_EXPECT(c->t, !atomic_load(&c->is_over), "seeks after destroy");
    VT_EXPECT(c->t, (c->table->flags & VT_SV_INDEX) != 0,
              "seeks height %" PRIu64 " without the flag VT_SV_INDEX", height);
}

void vt_courier_begin(struct vt_courier *c, struct vt_trial *t,
                      const struct vt_host *host)
{
    struct vt_err err = VT_ERR_INIT;
    vt_status status;

    memset(c, 0, sizeof *c);
    c->t = t;
    c->table = t->module->service;
    c->feed.size = VT_UPTO(struct vt_sv_feed, path);
    c->feed.taken = taken;
    c->feed.report = report;
    c->feed.seek = seek;
    (void)snprintf(c->path, sizeof c->path, "%s/service", t->work);
    c->feed.path = c->path;
    vt_probe_init(&c->probe, t);
    status = c->table->create(host != NULL ? host : vt_probe_host(&c->probe),
                              &t->cfg, &c->feed, &c->sv, &err);
    VT_EXPECT(t, status == VT_OK && c->sv != NULL, "create: %s", err.text);
    vt_mock_api_start(&c->api, t, c->sv);
}

void vt_courier_end(struct vt_courier *c)
{
    vt_mock_api_stop(&c->api);
    c->table->destroy(c->sv);
    c->api.is_destroyed = 1;
    atomic_store(&c->is_over, 1);
    vt_courier_pause(5); /* for a thread that was left behind */
    vt_probe_judge(&c->probe);
}

vt_status vt_courier_put(struct vt_courier *c, size_t bytes)
{
    static char data[DATA_MAX + 1];
    char id[24];
    uint64_t number = atomic_load(&c->put) + 1;
    struct vt_sv_event event = {.size = VT_UPTO(struct vt_sv_event, data),
                                .number = number,
                                .chain = "main",
                                .name = "final",
                                .id = id};
    vt_status status;

    if (c->table->put == NULL) {
        return VT_E_LIMIT;
    }
    bytes = bytes < 2 ? 2 : bytes > DATA_MAX ? DATA_MAX : bytes;
    memset(data, ' ', bytes);
    data[0] = '{';
    data[bytes - 1] = '}';
    event.data = vt_view_of(data, bytes);
    (void)snprintf(id, sizeof id, "%" PRIu64, number);
    atomic_store(&c->put, number); /* it may be safe before put returns */
    status = c->table->put(c->sv, &event);
    memset(data, 'x', bytes); /* what it did not copy is gone */
    if (status == VT_E_LIMIT) {
        atomic_store(&c->put, number - 1);
    }
    VT_EXPECT(c->t, status == VT_OK || status == VT_E_LIMIT, "put returned %s",
              vt_status_name(status));
    return status;
}
