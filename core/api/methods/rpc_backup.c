/* SPDX-License-Identifier: Apache-2.0
 *
 * rpc_backup.c - backup.begin, backup.read, backup.end: the operator reads a
 * running chain's stores. The node writes no file for it.
 */
#include "api/methods.h"

#include "base/bytes.h"
#include "base/status.h"
#include "chain/dump.h"

#include <string.h>

#define READ_MS 60000u /* the disk may be slow, and the workers busy */

/* The right to administer a chain does not imply the right to see its data. */
static void send_if_reader(struct vt_call *call, const struct vt_args *args,
                           struct vt_hop *job, size_t size)
{
    if (vt_call_require(call, VT_RIGHT_READ, args->chain->name)) {
        call->timeout_ms = READ_MS;
        vt_call_send(call, args->chain, job, size);
    }
}

static void fail(struct vt_call *call, vt_status status,
                 const struct vt_err *err)
{
    vt_call_fail(call,
                 status == VT_E_STATE      ? VT_RPC_BUSY
                 : status == VT_E_NOTFOUND ? VT_RPC_NOT_FOUND
                                           : VT_RPC_INTERNAL,
                 "%s", err->text);
}

/* ---- backup.begin, backup.end -------------------------------------------- */

struct session_hop {
    struct vt_hop hop;
    uint64_t session;
    struct vt_buf genesis;
    int has_ended;
    vt_status status;
    struct vt_err err;
};

static int ask_begin(struct vt_hop *hop)
{
    struct session_hop *s = (struct session_hop *)hop;
    struct vt_chain *chain = hop->chain->chain;

    s->status = vt_chain_config_shared_file(vt_chain_conf(chain)->path,
                                            &s->genesis, &s->err);
    if (s->status == VT_OK) {
        s->status = vt_chain_dump_begin(chain, &s->session, &s->err);
    }
    return 1;
}

static void tell_begin(struct vt_hop *hop)
{
    const struct session_hop *s = (struct session_hop *)hop;
    const struct vt_node_config *config = hop->chain->node->args.config;
    struct vt_json_maker m;
    int is_hosted = 1;

    if (s->status != VT_OK) {
        fail(hop->call, s->status, &s->err);
        return;
    }
    for (size_t i = 0; i < config->chain_count; i++) {
        is_hosted &= strcmp(config->chains[i].name, hop->chain->name) != 0;
    }
    vt_call_begin_object(hop->call, &m);
    vt_json_put_u64(&m, "session", s->session);
    vt_json_put_bool(&m, "hosted", is_hosted);
    vt_json_put_hex(&m, "genesis", vt_buf_view(&s->genesis));
    vt_call_end(hop->call, &m);
}

static void release_begin(struct vt_hop *hop)
{
    vt_buf_fini(&((struct session_hop *)hop)->genesis);
}

void vt_rpc_backup_begin(struct vt_call *call, struct vt_args *args)
{
    struct session_hop job = {
        .hop = {.ask = ask_begin, .tell = tell_begin, .release = release_begin},
        .genesis = VT_BUF_INIT(VT_CHAIN_SHARED_MAX),
        .err = VT_ERR_INIT};

    send_if_reader(call, args, &job.hop, sizeof job);
}

static int ask_end(struct vt_hop *hop)
{
    struct session_hop *s = (struct session_hop *)hop;

    s->has_ended = vt_chain_dump_end(hop->chain->chain, s->session);
    return 1;
}

static void tell_end(struct vt_hop *hop)
{
    struct vt_json_maker m;

    vt_call_begin_object(hop->call, &m);
    vt_json_put_bool(&m, "ended", ((struct session_hop *)hop)->has_ended);
    vt_call_end(hop->call, &m);
}

void vt_rpc_backup_end(struct vt_call *call, struct vt_args *args)
{
    struct session_hop job = {.hop = {.ask = ask_end, .tell = tell_end},
                              .session = args->session};

    send_if_reader(call, args, &job.hop, sizeof job);
}

/* ---- backup.read --------------------------------------------------------- */

struct read_hop {
    struct vt_hop hop;
    struct vt_dump_request request;
    struct vt_buf data;
};

static void on_page(struct vt_dump_request *request)
{
    struct read_hop *r = VT_CONTAINER(request, struct read_hop, request);

    if (vt_buf_put(&r->data, request->slice.ptr, request->slice.len) != VT_OK) {
        request->status =
            vt_err_set(&request->err, VT_E_NOMEM, "no memory for a page");
    }
    vt_hop_return(&r->hop);
}

static int ask_read(struct vt_hop *hop)
{
    vt_chain_dump_read(hop->chain->chain, &((struct read_hop *)hop)->request);
    return 0;
}

static void tell_read(struct vt_hop *hop)
{
    const struct read_hop *r = (struct read_hop *)hop;
    struct vt_json_maker m;

    if (r->request.status != VT_OK) {
        fail(hop->call, r->request.status, &r->request.err);
        return;
    }
    vt_call_begin_object(hop->call, &m);
    vt_json_put_u64(&m, "bytes", r->request.page_len);
    vt_json_put_bool(&m, "known", r->request.is_known);
    vt_json_put_hex(&m, "data", vt_buf_view(&r->data));
    vt_call_end(hop->call, &m);
}

static void release_read(struct vt_hop *hop)
{
    vt_buf_fini(&((struct read_hop *)hop)->data);
}

void vt_rpc_backup_read(struct vt_call *call, struct vt_args *args)
{
    struct read_hop job = {
        .hop = {.ask = ask_read, .tell = tell_read, .release = release_read},
        .request = {.session = args->session,
                    .space = (uint32_t)args->space,
                    .after_len = args->after_key.len,
                    .known = args->known,
                    .offset = args->offset,
                    .err = VT_ERR_INIT,
                    .done = on_page},
        .data = VT_BUF_INIT(VT_DUMP_SLICE)};

    if (args->after_key.len > 0) {
        memcpy(job.request.after, args->after_key.data, args->after_key.len);
    }
    send_if_reader(call, args, &job.hop, sizeof job);
}
