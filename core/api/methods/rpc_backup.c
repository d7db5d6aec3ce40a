/* SPDX-License-Identifier: Apache-2.0
 *
 * rpc_backup.c - backup.begin, backup.read, backup.end: the operator reads a
 * running chain's stores. The node writes no file for it.
 */
#include "api/methods.h"

#include "api/backup_files.h"
#include "base/bytes.h"
#include "base/status.h"
#include "chain/cut.h"

#include <string.h>

#define READ_MS 60000u /* the disk may be slow, and the workers busy */

/* The right to administer a chain does not imply the right to see its data. */
int vt_backup_may_read(struct vt_call *call, const struct vt_args *args)
{
    call->timeout_ms = READ_MS;
    return vt_call_require(call, VT_RIGHT_READ, args->chain->name);
}

static enum vt_rpc_code code_of(vt_status status)
{
    return status == VT_E_STATE      ? VT_RPC_BUSY
           : status == VT_E_NOTFOUND ? VT_RPC_NOT_FOUND
                                     : VT_RPC_INTERNAL;
}

/* ---- backup.begin, backup.end -------------------------------------------- */

static int is_hosted(const struct vt_api_chain *chain)
{
    const struct vt_node_config *config = chain->node->args.config;

    for (size_t i = 0; i < config->chain_count; i++) {
        if (strcmp(config->chains[i].name, chain->name) == 0) {
            return 0;
        }
    }
    return 1;
}

static void put_reliance(struct vt_answer *a, const struct vt_chain *chain,
                         const struct vt_buf *others)
{
    struct vt_reliance heights;
    struct vt_hash id;

    vt_chain_extent(chain, &heights);
    vt_describe_number(&a->d, "height", heights.attested);
    vt_describe_number(&a->d, "head_height", heights.anchored);
    vt_json_open_array(&a->json, "relies_on");
    for (size_t at = 0; at + sizeof id.b <= others->len; at += sizeof id.b) {
        memcpy(id.b, others->data + at, sizeof id.b);
        vt_chain_reliance(chain, &id, &heights);
        vt_json_open_object(&a->json, NULL);
        vt_json_put_hash(&a->json, "id", &id);
        vt_describe_number(&a->d, "attested", heights.attested);
        vt_describe_number(&a->d, "anchored", heights.anchored);
        vt_json_close(&a->json);
    }
    vt_json_close(&a->json);
}

void vt_compute_backup_begin(struct vt_answer *a, const struct vt_args *args)
{
    struct vt_buf genesis = VT_BUF_INIT(VT_CHAIN_SHARED_MAX);
    struct vt_chain *chain = args->chain->chain;
    struct vt_err err = VT_ERR_INIT;
    uint64_t session = 0;
    vt_status status =
        vt_chain_config_shared_file(vt_chain_conf(chain)->path, &genesis, &err);

    if (status == VT_OK) {
        status = vt_chain_dump_begin(chain, &session, &err);
    }
    if (status == VT_OK) {
        vt_json_put_u64(&a->json, "session", session);
        vt_json_put_bool(&a->json, "hosted", is_hosted(args->chain));
        vt_json_put_hex(&a->json, "genesis", vt_buf_view(&genesis));
        put_reliance(a, chain, &args->others);
    } else {
        vt_answer_fail(a, code_of(status), "%s", err.text);
    }
    vt_buf_fini(&genesis);
}

void vt_compute_backup_end(struct vt_answer *a, const struct vt_args *args)
{
    vt_json_put_bool(&a->json, "ended",
                     vt_chain_dump_end(args->chain->chain, args->session));
}

/* ---- backup.read --------------------------------------------------------- */

struct read_hop {
    struct vt_hop hop;
    struct vt_dump_request request;
    struct vt_buf data;
    struct vt_file_roots roots;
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
    struct read_hop *r = (struct read_hop *)hop;

    r->request.roots = &r->roots;
    vt_chain_dump_read(hop->chain->chain, &r->request);
    return 0;
}

static void tell_read(struct vt_hop *hop)
{
    const struct read_hop *r = (struct read_hop *)hop;
    struct vt_json_maker m;

    if (r->request.status != VT_OK) {
        vt_call_fail(hop->call, code_of(r->request.status), "%s",
                     r->request.err.text);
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

/* Grants and cursors tell of all chains. */
static int may_read_node_files(struct vt_call *call)
{
    const struct vt_caller *caller = &call->batch->caller;
    int is_allowed = vt_caller_reads_all(caller);

    for (uint32_t i = 0; i < call->node->chain_count; i++) {
        is_allowed &= (vt_caller_rights(caller, call->node->chains[i]->name) &
                       VT_RIGHT_ADMINISTER) != 0;
    }
    if (!is_allowed) {
        vt_call_fail(call, VT_RPC_DENIED,
                     "the node's own files need a token with "
                     "*:read+administer");
    }
    return is_allowed;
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
    if (args->space >= VT_DUMP_FILES) {
        vt_backup_roots(call->node->args.config,
                        args->space == VT_DUMP_FILES ? args->chain->name : NULL,
                        &job.roots);
    }
    if (vt_backup_may_read(call, args) &&
        (args->space != VT_DUMP_NODE_FILES || may_read_node_files(call))) {
        vt_call_send(call, args->chain, &job.hop, sizeof job);
    }
}
