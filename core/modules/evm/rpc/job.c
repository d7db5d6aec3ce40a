/* SPDX-License-Identifier: Apache-2.0
 *
 * job.c - a job's way from the loop to the pool and back. A chain's jobs take
 * turns on one worker, so that blocks never wait for more than that one.
 */
#include "base/status.h"
#include "chain/stored.h"
#include "modules/evm/rpc/rpc.h"
#include "net/loop.h"

#include <stdarg.h>
#include <stdio.h>

/* Clients give up after ten seconds, and should hear why before. */
#define WORK_NS UINT64_C(8000000000)
#define TIMEOUT_MS 9000u

void vt_evm_fail(struct vt_evm_job *job, enum vt_rpc_code code, const char *fmt,
                 ...)
{
    va_list list;

    if (job->code == 0) {
        job->code = code;
        va_start(list, fmt);
        (void)vsnprintf(job->message, sizeof job->message, fmt, list);
        va_end(list);
    }
}

int vt_evm_fail_on(struct vt_evm_job *job, vt_status status)
{
    if (status == VT_E_LIMIT) {
        vt_evm_fail(job, VT_RPC_BUSY,
                    "response size exceeded: a result has at most 7 MiB; "
                    "request less");
    } else if (status != VT_OK) {
        vt_evm_fail(job, VT_RPC_INTERNAL, "the chain cannot be read: %s",
                    vt_status_text(status));
    }
    return job->code != 0;
}

void vt_evm_fail_reverted(struct vt_evm_job *job, struct vt_view output)
{
    const struct vt_view reason = vt_evm_revert_reason(output);

    vt_buf_clear(&job->out);
    (void)vt_buf_put(&job->out, output.ptr, output.len);
    job->has_reverted = !vt_evm_fail_on(job, job->out.failed);
    vt_evm_fail(job, VT_RPC_REFUSED, "execution reverted%s%.*s",
                reason.len > 0 ? ": " : "", (int)reason.len,
                (const char *)reason.ptr);
}

void vt_evm_answer_null(struct vt_evm_job *job)
{
    vt_evm_put_raw(&job->out, NULL, "null");
    job->work = NULL;
}

/* ---- on the pool --------------------------------------------------------- */

static void take_step(struct vt_evm_job *job)
{
    if (vt_clock_mono_ns() > job->deadline_ns) {
        vt_evm_fail(job, VT_RPC_BUSY,
                    "query timeout exceeded: the node is busy, or the request "
                    "takes more than 8 s; try again or request less");
    }
    job->is_done = job->code != 0 || job->work(job) ||
                   vt_evm_fail_on(job, job->out.failed);
}

static void take_all_steps(struct vt_evm_job *job)
{
    while (!job->is_done) {
        take_step(job);
    }
}

static void run_step(struct vt_job *step)
{
    take_step(VT_CONTAINER(step, struct vt_evm_job, step));
}

static vt_status run_on_archive(struct vt_archive_job *archive_job,
                                struct vt_archive *archive)
{
    struct vt_evm_job *job = (struct vt_evm_job *)archive_job->hop;
    const vt_status status = vt_evm_rebuild_state(job, archive);

    if (status == VT_OK) {
        take_all_steps(job);
    }
    return status;
}

/* ---- on the chain's thread ----------------------------------------------- */

static struct vt_evm_job *first_of(const struct vt_evm_follower *follower)
{
    return VT_CONTAINER(follower->queue.next, struct vt_evm_job, list);
}

static void leave_queue(struct vt_evm_job *job)
{
    vt_list_remove(&job->list);
    job->follower->queue_length--;
    vt_hop_return(&job->hop);
}

static void end_step(struct vt_job *step)
{
    struct vt_evm_job *job = VT_CONTAINER(step, struct vt_evm_job, step);
    struct vt_evm_follower *follower = job->follower;

    follower->is_running = 0;
    if (job->is_done) {
        vt_evm_cache_blocks(job);
        leave_queue(job);
    } else {
        vt_list_remove(&job->list);
        vt_list_append(&follower->queue, &job->list);
    }
    vt_evm_resume(follower);
}

/* The pool is closed between two epochs. The jobs wait for the next look. */
void vt_evm_resume(struct vt_evm_follower *follower)
{
    if (!follower->is_running && follower->queue_length > 0) {
        struct vt_evm_job *job = first_of(follower);

        follower->is_running = vt_stored_run(job->hop.chain->chain, &job->step,
                                             run_step, end_step) == VT_OK;
    }
}

static void enqueue(struct vt_evm_job *job)
{
    struct vt_evm_follower *follower = job->follower;

    follower->queue_length++;
    vt_list_append(&follower->queue, &job->list);
    vt_evm_resume(follower);
}

static int ask(struct vt_hop *hop)
{
    struct vt_evm_job *job = (struct vt_evm_job *)hop;
    struct vt_api_chain *chain = hop->chain;

    if (chain->modules[VT_MODULE_INDEX_EVM] == NULL) {
        vt_api_look(chain, NULL);
    }
    job->follower = chain->modules[VT_MODULE_INDEX_EVM];
    if (job->follower == NULL) {
        vt_evm_fail(job, VT_RPC_REFUSED, "%s",
                    vt_evm_is_on(chain->rules)
                        ? vt_status_text(VT_E_NOMEM)
                        : vt_tx_code_text(VT_TX_EVM_OFF));
        return 1;
    }
    job->tip = chain->snap.status.paced_height;
    job->prepare(job);
    if (job->code != 0 || job->work == NULL) {
        return 1;
    }
    if (job->needs_archive) {
        return vt_api_ask_archive(hop, &job->archive, VT_ARCHIVE_STATES,
                                  run_on_archive);
    }
    if (!job->is_short) {
        enqueue(job);
        return 0;
    }
    take_all_steps(job);
    vt_evm_cache_blocks(job);
    return 1;
}

/* ---- on the loop --------------------------------------------------------- */

void vt_evm_abandon(struct vt_evm_follower *follower)
{
    while (follower->queue_length > 0) {
        vt_evm_fail(first_of(follower), VT_RPC_BUSY, "the chain is stopping");
        leave_queue(first_of(follower));
    }
}

static void tell_reverted(struct vt_call *call, const struct vt_evm_job *job)
{
    struct vt_buf text = VT_BUF_INIT(VT_API_ANSWER_MAX);
    struct vt_json_maker m;

    vt_evm_put_data(&text, NULL, job->out.data, job->out.len);
    vt_call_begin_fail(call, &m, job->code, job->message);
    if (text.failed == VT_OK) {
        vt_json_put_view(&m, "output", vt_view_of(text.data + 1, text.len - 2));
    }
    vt_call_end(call, &m);
    vt_buf_fini(&text);
}

static void tell(struct vt_hop *hop)
{
    struct vt_evm_job *job = (struct vt_evm_job *)hop;

    if (vt_call_fail_archive(hop->call, &job->archive)) {
        return;
    }
    if (job->has_reverted) {
        tell_reverted(hop->call, job);
    } else if (vt_evm_fail_on(job, job->out.failed)) {
        vt_call_fail(hop->call, job->code, "%s", job->message);
    } else {
        vt_call_end_printed(hop->call, vt_buf_view(&job->out));
    }
}

static void release(struct vt_hop *hop)
{
    struct vt_evm_job *job = (struct vt_evm_job *)hop;

    if (job->release != NULL) {
        job->release(job);
    }
    vt_evm_release_blocks(job);
    vt_state_unref(job->moment.state);
    vt_buf_fini(&job->out);
}

static void on_timeout(struct vt_call *call)
{
    vt_call_fail(call, VT_RPC_TIME_OVER,
                 "request timed out: the chain is busy, or the archive is "
                 "still rebuilding a past state; ask again");
}

void vt_evm_start(struct vt_call *call, const struct vt_args *args,
                  struct vt_evm_job *job, size_t size)
{
    job->hop = (struct vt_hop){
        .ask = ask, .tell = tell, .release = release, .call = call};
    job->deadline_ns = vt_clock_mono_ns() + WORK_NS;
    vt_buf_init(&job->out, VT_EVM_RESPONSE_MAX);
    vt_buf_init(&job->held, SIZE_MAX);
    if (job->code != 0) {
        tell(&job->hop);
        release(&job->hop);
        return;
    }
    job->hop.turns = &args->chain->queues[VT_QUEUE_ETHEREUM];
    call->timeout_ms = TIMEOUT_MS;
    call->on_timeout = on_timeout;
    vt_call_send(call, args->chain, &job->hop, size);
}
