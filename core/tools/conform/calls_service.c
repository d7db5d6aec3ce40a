/* SPDX-License-Identifier: Apache-2.0
 *
 * calls_service.c - the calls of bridges to other systems. What they say is
 * safe is no call and has no line: it comes from threads of their own.
 */
#include <vt/extension.h>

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
    mine.put = table->put == NULL ? NULL : b_put;
    return &mine;
}

static vt_status b_start(struct vt_sv *sv, const struct vt_sv_api *api,
                         struct vt_err *err)
{
    vt_call(0, "start()");
    return vt_watched.extension->start(sv, api, err);
}

static vt_status b_serve(struct vt_sv *sv, const struct vt_sv_request *request)
{
    vt_call(0, "serve(request %" PRIu64 ", endpoint %" PRIu32 ", %zu bytes)",
            request->id, request->endpoint, request->body.len);
    return vt_watched.extension->serve(sv, request);
}

static void b_complete(struct vt_sv *sv, uint64_t tag,
                       const struct vt_sv_response *response)
{
    vt_call(0, "complete(tag %" PRIu64 ", error %" PRId32 ")", tag,
            response->error);
    vt_watched.extension->complete(sv, tag, response);
}

static void b_cancel(struct vt_sv *sv, uint64_t request)
{
    vt_call(0, "cancel(request %" PRIu64 ")", request);
    vt_watched.extension->cancel(sv, request);
}

const struct vt_extension *vt_watch_extension(const struct vt_extension *table)
{
    static struct vt_extension mine;

    vt_watched.extension = table;
    mine = *table;
    mine.start = table->start == NULL ? NULL : b_start;
    mine.serve = table->serve == NULL ? NULL : b_serve;
    mine.complete = table->complete == NULL ? NULL : b_complete;
    mine.cancel = table->cancel == NULL ? NULL : b_cancel;
    return &mine;
}
