/* SPDX-License-Identifier: Apache-2.0
 *
 * calls_service.c - the calls of bridges to other systems. What they say is
 * safe is no call and has no line: it comes from threads of their own.
 */
#include "conform/calls_inside.h"

#include <inttypes.h>

static vt_status b_create(const struct vt_host *host, const struct vt_cfg *cfg,
                          const struct vt_sv_feed *feed, struct vt_sv **out,
                          struct vt_err *err)
{
    vt_call(0, "create()");
    return vt_watched.service->create(host, cfg, feed, out, err);
}

static void b_destroy(struct vt_sv *sv)
{
    vt_call(0, "destroy()");
    vt_watched.service->destroy(sv);
}

static vt_status b_put(struct vt_sv *sv, const struct vt_sv_event *event)
{
    vt_call(0, "put(event %" PRIu64 ", %s %s of %s, %zu bytes)", event->number,
            event->name, event->id, event->chain, event->data.len);
    return vt_watched.service->put(sv, event);
}

const struct vt_service *vt_watch_service(const struct vt_service *table)
{
    static struct vt_service mine;

    vt_watched.service = table;
    mine = *table;
    mine.create = b_create;
    mine.destroy = b_destroy;
    mine.put = b_put;
    return &mine;
}
