/* SPDX-License-Identifier: Apache-2.0
 *
 * past_state.c - see past_state.h. Every full node has its newest two states.
 * Older ones come from the archive.
 */
#include "api/methods/past_state.h"

#include "api/archived.h"

#include <inttypes.h>

/* Clients give up after ten seconds, and should hear why before. */
#define PAST_STATE_MS 8000u

struct past_hop {
    struct vt_hop hop;
    struct vt_archive_job archive;
    struct vt_args args;
    struct vt_json *json; /* behind the texts of args */
    void (*answer)(struct vt_call *call, struct vt_args *args);
    struct vt_snap snap;
};

static vt_status read_state(struct vt_archive_job *job,
                            struct vt_archive *archive)
{
    struct past_hop *p = (struct past_hop *)job->hop;
    const vt_status status = vt_archive_state(
        archive, p->args.height, &p->snap.below, &p->snap.tip, &job->err);

    p->snap.state = status == VT_OK ? vt_state_ref(p->snap.below) : NULL;
    p->snap.status.executed_height = p->args.height;
    return status;
}

static int ask(struct vt_hop *hop)
{
    return vt_api_ask_archive(hop, &((struct past_hop *)hop)->archive,
                              VT_ARCHIVE_STATES, read_state);
}

/* All archives are named, because they also answer above their last height. */
static void refer_to_archives(struct vt_call *call,
                              const struct vt_api_chain *chain)
{
    struct vt_json_maker m;

    vt_call_begin_fail(call, &m, VT_RPC_PRUNED,
                       "this node does not keep the state of that height; ask "
                       "a data node whose archive covers it");
    vt_show_pruned(&m, chain, VT_HEIGHT_UNKNOWN);
    vt_call_end(call, &m);
}

static void tell(struct vt_hop *hop)
{
    struct past_hop *p = (struct past_hop *)hop;

    if (p->archive.status == VT_E_NOTFOUND) {
        refer_to_archives(hop->call, hop->chain);
    } else if (!vt_call_fail_archive(hop->call, &p->archive)) {
        p->args.snap = &p->snap;
        p->answer(hop->call, &p->args);
    }
}

static void release(struct vt_hop *hop)
{
    struct past_hop *p = (struct past_hop *)hop;

    vt_api_snap_fini(&p->snap);
    vt_json_free(p->json);
}

static void on_timeout(struct vt_call *call)
{
    vt_call_fail(call, VT_RPC_TIME_OVER,
                 "the archive is still rebuilding a past state, and keeps it "
                 "for a minute; ask again");
}

static void send_to_archive(struct vt_call *call, const struct vt_args *args,
                            void (*answer)(struct vt_call *call,
                                           struct vt_args *args))
{
    struct past_hop job = {
        .hop = {.ask = ask, .tell = tell, .release = release},
        .args = *args,
        .json = vt_json_hold(args->json),
        .answer = answer};

    job.hop.turns = &args->chain->queues[VT_QUEUE_PAST_STATES];
    call->timeout_ms = PAST_STATE_MS;
    call->on_timeout = on_timeout;
    vt_call_send(call, args->chain, &job.hop, sizeof job);
}

void vt_call_at_height(struct vt_call *call, const struct vt_args *args,
                       void (*answer)(struct vt_call *call,
                                      struct vt_args *args))
{
    struct vt_args copy = *args;
    struct vt_snap now;
    struct vt_snap shown;
    uint64_t newest;

    vt_api_snap(args->chain, &now);
    shown = now;
    copy.snap = &shown;
    newest = now.status.executed_height;
    if (now.below != NULL && args->height == now.tip->header.exec_height) {
        shown.state = now.below;
        shown.status.executed_height = args->height;
        answer(call, &copy);
    } else if (args->height == newest && !args->proof) {
        answer(call, &copy);
    } else if (args->height >= newest) {
        vt_call_fail(call, VT_RPC_NOT_FOUND,
                     "the newest height here is %" PRIu64 "%s", newest,
                     args->proof ? ", and a state is proven by the next block"
                                 : "");
    } else if (args->chain->archive == NULL) {
        refer_to_archives(call, args->chain);
    } else {
        send_to_archive(call, args, answer);
    }
    vt_api_snap_fini(&now);
}
