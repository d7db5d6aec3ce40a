/* SPDX-License-Identifier: Apache-2.0
 *
 * validate_service.c - around every call of a bridge to another system, and
 * around what it says is safe, from whatever thread of its own.
 */
#include <vt/extension.h>

#include "base/alloc.h"
#include "plugin/validate.h"

#include <inttypes.h>
#include <stdatomic.h>
#include <string.h>

/* The bridge the host holds. It is never freed: a thread that the plugin left
 * behind may still speak to its feed. */
struct vt_sv {
    struct vt_sv_feed feed; /* the plugin's; first, so that it leads here */
    const struct vt_sv_feed *real;
    struct vt_sv *inner;
    const struct vt_wrapped *w;
    const struct vt_extension *extension; /* the plugin's; may be NULL */
    struct vt_sv *next;
    _Atomic uint64_t put, taken; /* highest numbers */
    _Atomic int busy, is_over;
};

static struct vt_sv *_Atomic all;

static const struct vt_service *own(const struct vt_wrapped *w)
{
    return w->inner;
}

static void f_taken(const struct vt_sv_feed *feed, uint64_t number)
{
    struct vt_sv *sv = (struct vt_sv *)(uintptr_t)feed;
    const uint64_t before = atomic_exchange(&sv->taken, number);

    if (atomic_load(&sv->is_over)) {
        vt_violation(sv->w->stem, 0, "R32: taken: called after destroy");
        return;
    }
    if (number < before) {
        vt_violation(sv->w->stem, 0,
                     "R46: taken: %" PRIu64 " after %" PRIu64 ": numbers grow",
                     number, before);
    }
    if (number > atomic_load(&sv->put)) {
        vt_violation(sv->w->stem, 0,
                     "R46: taken: event %" PRIu64 ", which it never got",
                     number);
    }
    sv->real->taken(sv->real, number);
}

static void f_report(const struct vt_sv_feed *feed, const char *failure)
{
    const struct vt_sv *sv = (const struct vt_sv *)(const void *)feed;

    if (atomic_load(&sv->is_over)) {
        vt_violation(sv->w->stem, 0, "R32: report: called after destroy");
    } else {
        sv->real->report(sv->real, failure);
    }
}

/* Returns the host's feed if an index may call this now, and else NULL. */
static const struct vt_sv_feed *feed_of_index(const struct vt_sv_feed *feed,
                                              const char *function)
{
    const struct vt_sv *sv = (const struct vt_sv *)(const void *)feed;

    if (atomic_load(&sv->is_over)) {
        vt_violation(sv->w->stem, 0, "R32: %s: called after destroy", function);
    } else if ((own(sv->w)->flags & VT_SV_INDEX) == 0) {
        vt_violation(sv->w->stem, 0, "R46: %s: it is not an index", function);
    } else {
        return sv->real;
    }
    return NULL;
}

static void f_seek(const struct vt_sv_feed *feed, uint64_t height)
{
    const struct vt_sv_feed *real = feed_of_index(feed, "seek");

    if (real != NULL) {
        real->seek(real, height);
    }
}

static void f_forked(const struct vt_sv_feed *feed, uint64_t height,
                     const uint8_t chain_block[32],
                     const uint8_t index_block[32])
{
    const struct vt_sv_feed *real = feed_of_index(feed, "forked");

    if (real != NULL) {
        real->forked(real, height, chain_block, index_block);
    }
}

static void f_stored(const struct vt_sv_feed *feed, uint64_t height)
{
    const struct vt_sv_feed *real = feed_of_index(feed, "stored");

    if (real != NULL) {
        real->stored(real, height);
    }
}

static vt_status v_create(const struct vt_host *host, const struct vt_cfg *cfg,
                          const struct vt_sv_feed *feed, struct vt_sv **out,
                          struct vt_err *err)
{
    const struct vt_wrapped *w = vt_wrapped_of(vt_host_module(host)->service);
    struct vt_sv *sv = vt_alloc(sizeof *sv);
    vt_status status;

    *out = NULL;
    if (sv == NULL) {
        return VT_E_NOMEM;
    }
    sv->feed.size = VT_UPTO(struct vt_sv_feed, taken);
    sv->feed.taken = f_taken;
    if (VT_HAS(struct vt_sv_feed, feed, path)) {
        sv->feed.size = VT_UPTO(struct vt_sv_feed, path);
        sv->feed.report = f_report;
        sv->feed.seek = f_seek;
        sv->feed.path = feed->path;
    }
    if (VT_HAS(struct vt_sv_feed, feed, stored)) {
        sv->feed.size = VT_UPTO(struct vt_sv_feed, stored);
        sv->feed.forked = f_forked;
        sv->feed.stored = f_stored;
    }
    sv->real = feed;
    sv->w = w;
    sv->extension = vt_wrapped_of(vt_host_module(host)->extension)->inner;
    sv->next = atomic_load(&all);
    while (!atomic_compare_exchange_weak(&all, &sv->next, sv)) {
    }
    status = own(w)->create(host, cfg, &sv->feed, &sv->inner, err);
    status = vt_made_check(w->stem, "create", status, sv->inner);
    if (status != VT_OK) {
        atomic_store(&sv->is_over, 1);
        return status;
    }
    *out = sv;
    return VT_OK;
}

static void v_destroy(struct vt_sv *sv)
{
    if (sv != NULL) {
        own(sv->w)->destroy(sv->inner);
        atomic_store(&sv->is_over, 1);
    }
}

static const char *lend_text(struct vt_loans *loans, int room, const char *text)
{
    struct vt_view view = {(const uint8_t *)text, strlen(text) + 1};

    vt_loans_lend(loans, room, &view);
    return (const char *)view.ptr;
}

static vt_status v_put(struct vt_sv *sv, const struct vt_sv_event *event)
{
    struct vt_loans *loans = sv->w->loans;
    const int room = vt_loans_open(loans);
    const uint64_t before = atomic_exchange(&sv->put, event->number);
    struct vt_sv_event lent = *event;
    vt_status status;

    vt_domain_check(sv->w->stem, "put", "chain");
    if (atomic_exchange(&sv->busy, 1) != 0) {
        vt_violation(sv->w->stem, 1, "put: entered twice");
    }
    lent.chain = lend_text(loans, room, event->chain);
    lent.name = lend_text(loans, room, event->name);
    lent.id = lend_text(loans, room, event->id);
    vt_loans_lend(loans, room, &lent.data);
    status = own(sv->w)->put(sv->inner, &lent);
    vt_loans_close(loans, room);
    if (status == VT_E_LIMIT) {
        atomic_store(&sv->put, before);
    } else if (status != VT_OK) {
        vt_violation(sv->w->stem, 0, "R46: put: returned %" PRId32, status);
    }
    atomic_store(&sv->busy, 0);
    return status;
}

static vt_status v_start(struct vt_sv *sv, const struct vt_sv_api *api,
                         struct vt_err *err)
{
    const vt_status status = sv->extension->start(sv->inner, api, err);

    vt_status_check(sv->w->stem, "start", status);
    return status;
}

static vt_status v_serve(struct vt_sv *sv, const struct vt_sv_request *request)
{
    struct vt_loans *loans = sv->w->loans;
    const int room = vt_loans_open(loans);
    struct vt_sv_request lent = *request;
    vt_status status;

    vt_domain_check(sv->w->stem, "serve", "chain");
    lent.principal = lend_text(loans, room, request->principal);
    vt_loans_lend(loans, room, &lent.path);
    vt_loans_lend(loans, room, &lent.query);
    vt_loans_lend(loans, room, &lent.body);
    status = sv->extension->serve(sv->inner, &lent);
    vt_loans_close(loans, room);
    vt_status_check(sv->w->stem, "serve", status);
    return status;
}

static void v_complete(struct vt_sv *sv, uint64_t tag,
                       const struct vt_sv_response *response)
{
    struct vt_loans *loans = sv->w->loans;
    const int room = vt_loans_open(loans);
    struct vt_sv_response lent = *response;

    lent.message = lend_text(loans, room, response->message);
    vt_loans_lend(loans, room, &lent.body);
    sv->extension->complete(sv->inner, tag, &lent);
    vt_loans_close(loans, room);
}

static void v_cancel(struct vt_sv *sv, uint64_t request)
{
    sv->extension->cancel(sv->inner, request);
}

void vt_validate_service(struct vt_module *module)
{
    struct vt_service *t = vt_wrap(module->service, sizeof *t, module->stem);
    struct vt_extension *e =
        vt_wrap(module->extension, sizeof *e, module->stem);

    if (t == NULL || e == NULL) {
        return;
    }
    t->create = v_create;
    t->destroy = v_destroy;
    t->put = t->put == NULL ? NULL : v_put;
    e->start = e->start == NULL ? NULL : v_start;
    e->serve = e->serve == NULL ? NULL : v_serve;
    e->complete = e->complete == NULL ? NULL : v_complete;
    e->cancel = e->cancel == NULL ? NULL : v_cancel;
    module->service = t;
    module->extension = e;
}
