/* SPDX-License-Identifier: Apache-2.0
 *
 * follower.c - the recent states of a chain with the EVM, which tools read at a
 * pinned height. States are immutable versions, so keeping one copies nothing.
 */
#include "base/alloc.h"
#include "chain/stored.h"
#include "modules/evm/rpc/rpc.h"
#include "net/loop.h"

#include <inttypes.h>

#define MOMENTS (VT_EVM_PAST_STATES + 1)

static const struct vt_evm_moment *moment_at(
    const struct vt_evm_follower *follower, uint64_t height)
{
    const struct vt_evm_moment *moment = &follower->moments[height % MOMENTS];

    return moment->state != NULL && moment->context.height == height ? moment
                                                                     : NULL;
}

/* Fills in all but the state. */
static vt_status describe(struct vt_chain *chain, const struct vt_block *block,
                          struct vt_evm_moment *out)
{
    const vt_status status =
        vt_stored_context(chain, &block->header, &out->rules, &out->context);

    out->context.recovery = vt_view_of(NULL, 0); /* It is the block's. */
    out->id = block->id;
    return status;
}

/* After a failure the state is missing until the next look. */
static void remember(struct vt_api_chain *chain, uint64_t height,
                     struct vt_state *state)
{
    struct vt_evm_follower *follower = chain->modules[VT_MODULE_INDEX_EVM];
    struct vt_evm_moment *place = &follower->moments[height % MOMENTS];
    struct vt_block *block = chain->snap.tip;
    struct vt_block *older = NULL;
    struct vt_evm_moment moment;

    if (state == NULL || moment_at(follower, height) != NULL) {
        return;
    }
    if (block == NULL || block->header.height != height) {
        block = vt_chain_block(chain->chain, height, &older, NULL) == VT_OK
                    ? older
                    : NULL;
    }
    if (block != NULL && describe(chain->chain, block, &moment) == VT_OK) {
        moment.state = vt_state_reader(state);
        vt_state_unref(place->state);
        *place = moment;
    }
    vt_block_unref(older);
}

static void drop_states(struct vt_evm_follower *follower)
{
    for (size_t i = 0; i < MOMENTS; i++) {
        vt_state_unref(follower->moments[i].state);
        follower->moments[i].state = NULL;
    }
}

static void look(struct vt_api_chain *chain, const struct vt_chain_event *event)
{
    struct vt_evm_follower *follower = chain->modules[VT_MODULE_INDEX_EVM];
    const struct vt_snap *snap = &chain->snap; /* Only this thread writes it. */

    if (follower == NULL) {
        follower =
            vt_evm_is_on(chain->rules) ? vt_alloc(sizeof *follower) : NULL;
        if (follower == NULL) {
            return;
        }
        vt_list_init(&follower->queue);
        chain->modules[VT_MODULE_INDEX_EVM] = follower;
    }
    /* They would keep alive the whole state that a snapshot has replaced. */
    if (event != NULL && event->type == VT_CHAIN_LANDED) {
        drop_states(follower);
    }
    if (snap->below != NULL) {
        remember(chain, snap->tip->header.exec_height, snap->below);
    }
    remember(chain, snap->status.executed_height, snap->state);
    vt_evm_resume(follower);
}

static void forget(struct vt_api_chain *chain)
{
    struct vt_evm_follower *follower = chain->modules[VT_MODULE_INDEX_EVM];

    if (follower == NULL) {
        return;
    }
    vt_evm_abandon(follower);
    vt_hops_drain(chain->route.hops);
    drop_states(follower);
    for (size_t i = 0; i < VT_EVM_CACHED_BLOCKS; i++) {
        vt_evm_final_unref(follower->cache[i]);
    }
    vt_free(follower);
}

const struct vt_module_follower vt_evm_follower = {look, forget};

/* ---- the state of a job -------------------------------------------------- */

int vt_evm_resolve(struct vt_evm_job *job, const struct vt_evm_tag *tag,
                   uint64_t *height)
{
    struct vt_block *block = NULL;
    vt_status status;

    if (tag->kind != VT_EVM_HASH) {
        *height = tag->kind == VT_EVM_NUMBER ? tag->number : job->tip;
        return *height <= job->tip;
    }
    for (size_t i = 0; i < MOMENTS; i++) {
        const struct vt_evm_moment *moment = &job->follower->moments[i];

        if (moment->state != NULL && vt_hash_eq(&moment->id, &tag->hash)) {
            *height = moment->context.height;
            return 1;
        }
    }
    status =
        vt_chain_block_by_id(job->hop.chain->chain, &tag->hash, &block, NULL);
    if (status != VT_OK) {
        (void)vt_evm_fail_on(job, status == VT_E_NOTFOUND ? VT_OK : status);
        return 0;
    }
    *height = block->header.height;
    vt_block_unref(block);
    return *height <= job->tip;
}

static void fail_too_old(struct vt_evm_job *job, uint64_t height)
{
    vt_evm_fail(job, VT_RPC_REFUSED,
                "historical state is not available for block %" PRIu64
                ": this node keeps that of the last %u blocks since it "
                "started; ask a data node whose archive covers it",
                height, VT_EVM_PAST_STATES);
}

void vt_evm_want_state(struct vt_evm_job *job, uint64_t height)
{
    const struct vt_evm_moment *moment = moment_at(job->follower, height);

    if (moment != NULL) {
        job->moment = *moment;
        job->moment.state = vt_state_reader(moment->state);
    } else if (job->hop.chain->archive != NULL) {
        job->moment.context.height = height;
        job->needs_archive = 1;
    } else {
        fail_too_old(job, height);
    }
}

/* The last block of an idle chain may be old, and a contract that waits for a
 * time would then never let a client's simulation pass. */
static void move_to_present(struct vt_evm_job *job)
{
    const struct vt_chain_status *status = &job->hop.chain->snap.status;
    struct vt_exec_block *context = &job->moment.context;
    const int64_t now_ms = vt_clock_wall_ms();

    job->moment.rules = status->rules; /* An epoch may have just begun. */
    if (job->tag.kind == VT_EVM_PENDING) {
        context->now = *status->electorate;
        context->height++;
        context->parent = job->moment.id;
        context->parent_time_ms = context->time_ms++;
        context->has_random = 0;
    }
    context->time_ms = now_ms > context->time_ms ? now_ms : context->time_ms;
}

void vt_evm_want_tagged_state(struct vt_evm_job *job)
{
    uint64_t height;

    if (!vt_evm_resolve(job, &job->tag, &height)) {
        vt_evm_fail(job, VT_RPC_NOT_FOUND, "header not found");
        return;
    }
    /* The next transaction runs above a block that is not shown yet. */
    vt_evm_want_state(job, job->tag.kind == VT_EVM_PENDING
                               ? job->hop.chain->snap.status.executed_height
                               : height);
    if (job->tag.kind == VT_EVM_LATEST || job->tag.kind == VT_EVM_PENDING) {
        move_to_present(job);
    }
}

vt_status vt_evm_rebuild_state(struct vt_evm_job *job,
                               struct vt_archive *archive)
{
    const uint64_t height = job->moment.context.height;
    struct vt_buf seal = VT_BUF_INIT(VT_SEAL_MAX);
    struct vt_err *err = &job->archive.err;
    struct vt_state *state = NULL;
    struct vt_block *above = NULL;
    struct vt_block *block = NULL;
    vt_status status = vt_archive_state(archive, height, &state, &above, err);

    if (status == VT_OK) {
        job->moment.state = vt_state_reader(state);
        status = vt_archive_block(archive, height, &block, &seal, err);
    }
    if (status == VT_OK) {
        (void)vt_evm_fail_on(
            job, describe(job->hop.chain->chain, block, &job->moment));
    } else if (status == VT_E_NOTFOUND) {
        fail_too_old(job, height);
    }
    vt_state_unref(state);
    vt_block_unref(above);
    vt_block_unref(block);
    vt_buf_fini(&seal);
    return status;
}
