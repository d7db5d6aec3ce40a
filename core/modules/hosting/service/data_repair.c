/* SPDX-License-Identifier: Apache-2.0
 *
 * data_repair.c - fetches files from other data nodes, and hands them over
 * after this node has left. It contacts only URLs that the chain lists.
 */
#include "modules/hosting/service/data_chain.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/log.h"
#include "base/status.h"
#include "net/loop.h"

#include <stdio.h>
#include <unistd.h>

#define NS_PER_S UINT64_C(1000000000)
#define TURN_S 5u                   /* for each node that ranks higher */
#define TURN_BYTES_PER_S (4u << 20) /* and the time that it may need */
#define RETRY_DOUBLINGS_MAX 8u      /* from a second to about four minutes */

struct job {
    struct vt_data_chain *chain;
    struct vt_data_task *task;
    struct vt_hosted_file file;
    int is_handover;
    size_t server_count;
    struct vt_file_server servers[VT_DATA_NODES_MAX];
};

static int is_holder(const struct vt_hosted_file *file,
                     const struct vt_address *account)
{
    for (uint32_t i = 0; i < file->holder_count; i++) {
        if (vt_address_eq(&file->holders[i].node, account)) {
            return 1;
        }
    }
    return 0;
}

/* The registered nodes that are holders of the file, or those that could
 * become one. */
static size_t list_servers(const struct vt_state *state,
                           const struct vt_hosted_file *file, int are_holders,
                           struct vt_file_server out[VT_DATA_NODES_MAX])
{
    struct vt_ledger_store store;
    struct vt_data_node node;
    struct vt_scan scan;
    size_t count = 0;

    vt_store_init(&store, state, file->id.b);
    vt_data_node_seek(&vt_address_black_hole, 0, &scan);
    while (count < VT_DATA_NODES_MAX &&
           vt_data_node_next(&store, &scan, &node)) {
        if (is_holder(file, &node.account) == are_holders &&
            (are_holders || vt_data_node_keeps_role(state, &node.account))) {
            out[count].account = node.account;
            (void)snprintf(out[count++].url, sizeof out->url, "%.*s",
                           (int)node.url.len, node.url.ptr);
        }
    }
    vt_store_fini(&store);
    vt_file_servers_rank(&file->id, out, count);
    return count;
}

static size_t rank_of(const struct vt_address *account,
                      const struct vt_file_server *servers, size_t count)
{
    size_t rank = 0;

    while (rank < count && !vt_address_eq(&servers[rank].account, account)) {
        rank++;
    }
    return rank;
}

uint64_t vt_data_patience_ns(const struct vt_data_chain *chain,
                             const struct vt_state *state,
                             const struct vt_hosted_file *file,
                             uint32_t vacancies)
{
    struct vt_file_server servers[VT_DATA_NODES_MAX];
    const size_t rank = rank_of(&chain->service->account, servers,
                                list_servers(state, file, 0, servers));

    return rank / vacancies * (TURN_S + file->size / TURN_BYTES_PER_S) *
           NS_PER_S;
}

void vt_data_task_fail(struct vt_data_task *task, const struct vt_err *why)
{
    task->failure = *why;
    task->due_ns = vt_clock_mono_ns() + (NS_PER_S << task->failures);
    task->failures += task->failures < RETRY_DOUBLINGS_MAX;
}

/* ---- on a worker --------------------------------------------------------- */

static vt_status connect_to(void *ctx, struct vt_client_args args,
                            struct vt_client **out, struct vt_err *err)
{
    const struct job *job = ctx;
    const struct vt_node_config *config = job->chain->service->config;

    args.files[VT_CLIENT_TOKEN] = job->chain->service->settings.token_file;
    /* A node without peers need not have this file. */
    if (access(config->ca_file, R_OK) == 0) {
        args.files[VT_CLIENT_CA] = config->ca_file;
    }
    return vt_client_new_plain(&args, out, err);
}

static void on_failure(void *ctx, const struct vt_file_server *server,
                       const struct vt_err *why)
{
    const struct job *job = ctx;
    const int is_wrong = why->code == VT_E_CORRUPT;

    (void)server;
    VT_DATA_LOG(job->chain, is_wrong ? VT_LOG_WARN : VT_LOG_DEBUG, "%s",
                why->text);
    vt_metric_add(job->chain->metrics[VT_DATA_BAD_ANSWERS], (uint64_t)is_wrong);
}

static int has_chunk(void *ctx, const struct vt_chunk_list *list, size_t index)
{
    const struct job *job = ctx;

    (void)list;
    return vt_chunk_store_has(job->chain->store, &job->file.id, index);
}

static vt_status write_chunk(void *ctx, const struct vt_chunk_list *list,
                             size_t index, struct vt_view chunk,
                             struct vt_err *err)
{
    const struct job *job = ctx;

    (void)list;
    vt_metric_add(job->chain->metrics[VT_DATA_FETCHED], chunk.len);
    return vt_chunk_store_write(job->chain->store, &job->file.id, index, chunk,
                                err);
}

static vt_status read_chunk(void *ctx, uint64_t offset, uint8_t *out,
                            size_t len, struct vt_err *err)
{
    const struct job *job = ctx;
    struct vt_buf chunk = VT_BUF_INIT(VT_CHUNK_BYTES);
    const vt_status status =
        vt_chunk_store_read(job->chain->store, &job->file.id,
                            (size_t)(offset / VT_CHUNK_BYTES), &chunk, err);

    vt_data_note_damage(job->chain, status, err);
    if (status == VT_OK) {
        memcpy(out, chunk.data, len);
    }
    vt_buf_fini(&chunk);
    return status;
}

static vt_status fetch(struct job *job, const struct vt_transfer *transfer,
                       struct vt_chunk_list *list, struct vt_err *err)
{
    const struct vt_file_sink sink = {has_chunk, write_chunk, job};
    vt_status status = VT_OK;

    if (vt_chunk_store_list(job->chain->store, &job->file.id, list) != VT_OK) {
        status = vt_transfer_list(transfer, list, err);
    }
    if (status == VT_OK) {
        status = vt_data_add_file(job->chain, &job->file.id, list, err);
    }
    return status == VT_OK ? vt_transfer_download(transfer, list, &sink, err)
                           : status;
}

/* Each attempt begins one node later, in case the last took it and failed. */
static vt_status hand_over(struct job *job, const struct vt_transfer *transfer,
                           struct vt_chunk_list *list, struct vt_err *err)
{
    const struct vt_file_source source = {job->file.size, read_chunk, job};
    size_t next =
        job->server_count == 0 ? 0 : job->task->handovers++ % job->server_count;

    return vt_chunk_store_list(job->chain->store, &job->file.id, list) == VT_OK
               ? vt_transfer_upload(transfer, list, &source, &next, err)
               : vt_err_set(err, VT_E_NOMEM, "its chunk list cannot be read");
}

/* Only an external signer can fail to sign a pass that a peer would accept. */
static vt_status make_pass(const struct job *job, struct vt_file_pass *pass,
                           struct vt_err *err)
{
    const struct vt_signer *signer = &job->chain->service->signer;
    const vt_status status = vt_file_pass_make(
        signer, job->chain->name, &job->file.id, vt_clock_wall_ms(), pass);

    return status == VT_OK || signer->external == NULL
               ? VT_OK
               : vt_err_set(err, status,
                            "this node's signer did not sign the request (%s); "
                            "`vtchain status` shows the cause",
                            vt_status_text(status));
}

static void run(void *arg)
{
    struct job *job = arg;
    struct vt_data_service *service = job->chain->service;
    struct vt_file_pass pass;
    const struct vt_transfer transfer = {.chain = job->chain->name,
                                         .pass = pass.text,
                                         .file = &job->file,
                                         .servers = job->servers,
                                         .server_count = job->server_count,
                                         .connect = connect_to,
                                         .on_failure = on_failure,
                                         .ctx = job,
                                         .stop = &service->stop};
    struct vt_err err = VT_ERR_INIT;
    struct vt_chunk_list list = {0};
    char id[2 * VT_HASH_LEN + 1];

    vt_hex_encode(job->file.id.b, VT_HASH_LEN, id);
    if (make_pass(job, &pass, &err) == VT_OK &&
        (job->is_handover ? hand_over : fetch)(job, &transfer, &list, &err) ==
            VT_OK) {
        VT_DATA_LOG(job->chain, VT_LOG_INFO, "%s file %s",
                    job->is_handover ? "handed over" : "fetched", id);
        job->task->failure = err;
        job->task->due_ns =
            vt_clock_mono_ns() + (job->is_handover ? TURN_S * NS_PER_S : 0);
    } else {
        (void)vt_err_wrap(&err, "file %.16s", id);
        vt_data_task_fail(job->task, &err);
    }
    job->task->is_running = 0;
    vt_data_service_wake(service);
    vt_chunk_list_fini(&list);
    vt_free(job);
}

int vt_data_transfer(struct vt_data_chain *chain, const struct vt_state *state,
                     const struct vt_hosted_file *file, int is_handover,
                     struct vt_data_task *task)
{
    struct job *job = vt_alloc(sizeof *job);
    size_t self;

    if (job == NULL) {
        return 0;
    }
    job->chain = chain;
    job->task = task;
    job->file = *file;
    job->is_handover = is_handover;
    job->server_count = list_servers(state, file, !is_handover, job->servers);
    self = rank_of(&chain->service->account, job->servers, job->server_count);
    if (self < job->server_count) {
        job->servers[self] = job->servers[--job->server_count];
    }
    task->is_running = 1;
    if (vt_pool_submit(chain->service->repairers, run, job) != VT_OK) {
        task->is_running = 0;
        vt_free(job);
        return 0;
    }
    return 1;
}
