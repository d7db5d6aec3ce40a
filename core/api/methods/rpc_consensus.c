/* SPDX-License-Identifier: Apache-2.0
 *
 * rpc_consensus.c - the borders between a chain's epochs, evidence against its
 * validators, and the two ways to get it deciding again. Thread: chain.
 */
#include "api/methods.h"

#include "base/bytes.h"
#include "base/status.h"
#include "chain/restored.h"
#include "net/problems.h"

#define BORDERS_MAX 64u
#define BORDERS_BYTES (2u << 20) /* answered at once, the first one apart */

static void put_border(struct vt_json_maker *m, uint64_t epoch,
                       struct vt_view border)
{
    struct vt_rd rd;

    vt_rd_init(&rd, border);
    vt_json_open_object(m, NULL);
    vt_show_u64(m, "epoch", epoch);
    vt_json_put_hex(m, "last", vt_rd_var(&rd, VT_HEADER_MAX));
    vt_json_put_hex(m, "handoff", vt_rd_var(&rd, VT_HEADER_MAX));
    vt_json_close(m);
}

void vt_compute_chain_borders(struct vt_answer *a, const struct vt_args *args)
{
    const uint64_t first = args->first > 0 ? args->first : 1;
    const uint64_t most =
        a->page.count < BORDERS_MAX ? a->page.count : BORDERS_MAX;
    struct vt_buf border = VT_BUF_INIT(2u * VT_HEADER_MAX + 8u);
    struct vt_chain *chain = args->chain->chain;
    struct vt_epoch_info info;
    vt_status status = VT_OK;
    size_t bytes = 0;

    for (uint64_t i = 0; i < most && bytes < BORDERS_BYTES && status == VT_OK &&
                         vt_chain_epoch(chain, first + i, &info) == VT_OK;
         i++) {
        vt_buf_clear(&border);
        status = vt_chain_border(chain, info.epoch, &border);
        if (status == VT_OK) {
            put_border(&a->json, info.epoch, vt_buf_view(&border));
        }
        bytes += border.len;
    }
    /* A border is not found if its epoch begins, but has no block yet. */
    if (status != VT_OK && status != VT_E_NOTFOUND) {
        vt_answer_fail(a, VT_RPC_INTERNAL,
                       "the blocks at an epoch boundary cannot be read (status "
                       "%d); see the node's log",
                       (int)status);
    }
    vt_buf_fini(&border);
}

/* Each record has the two items with which anybody can check it. */
void vt_compute_chain_evidence(struct vt_answer *a, const struct vt_args *args)
{
    struct vt_json_maker *m = &a->json;
    struct vt_chain_status status;
    struct vt_evidence_info info;

    vt_chain_get_status(args->chain->chain, &status);
    for (size_t i = 0; i < status.evidence_count &&
                       vt_chain_evidence(args->chain->chain, i, &info) == VT_OK;
         i++) {
        vt_json_open_object(m, NULL);
        vt_show_u64(m, "epoch", info.epoch);
        vt_json_put_text(m, "engine", info.engine);
        vt_json_put_u64(m, "member", info.member);
        vt_json_put_text(m, "name", info.name);
        vt_json_put_u64(m, "kind", info.kind);
        vt_json_put_bool(m, "verified", info.is_verified);
        vt_json_put_i64(m, "seen_ms", info.seen_ms);
        vt_show_u64(m, "count", info.count);
        vt_json_put_hex(m, "a", info.a);
        vt_json_put_hex(m, "b", info.b);
        vt_json_close(m);
    }
}

void vt_compute_chain_resume_voting(struct vt_answer *a,
                                    const struct vt_args *args)
{
    const vt_status status =
        vt_chain_resume_voting(args->chain->chain, args->discard_record);

    if (status == VT_E_STATE) {
        vt_answer_fail(a, VT_RPC_BUSY,
                       "chain %s is halted, between epochs or loading a "
                       "snapshot; try again when it runs",
                       args->chain->name);
    }
    if (status == VT_E_INVALID) {
        vt_answer_fail(a, VT_RPC_DENIED,
                       "chain %s lacks blocks that this node had finalised; "
                       "to undo them for good, add --discard-record",
                       args->chain->name);
    }
    if (status == VT_E_DENIED) {
        vt_answer_fail(a, VT_RPC_DENIED,
                       "chain %s lacks blocks that were final before its "
                       "restore or are in its archive; to undo them, run "
                       "`vtchain backup restore` "
                       "again with --replace --accept-loss",
                       args->chain->name);
    }
    vt_json_put_bool(&a->json, "resumed", status == VT_OK);
}

void vt_compute_chain_resume_custody(struct vt_answer *a,
                                     const struct vt_args *args)
{
    const vt_status status = vt_chain_resume_custody(args->chain->chain);

    if (status == VT_E_STATE) {
        vt_answer_fail(
            a, VT_RPC_BUSY,
            "chain %s is halted or between epochs; try again when it runs",
            args->chain->name);
    } else {
        (void)vt_problem_resolve(VT_CAUSE_UNRECONCILED, args->chain->name);
    }
    vt_json_put_bool(&a->json, "resumed", status == VT_OK);
}

void vt_compute_chain_draft_recovery(struct vt_answer *a,
                                     const struct vt_args *args)
{
    struct vt_err err = VT_ERR_INIT;
    struct vt_block *block = NULL;
    struct vt_tx_switch change;
    const vt_status status =
        vt_tx_switch_decode(vt_buf_view(&args->raw), &change) == VT_OK
            ? vt_chain_draft_recovery(args->chain->chain, change, &block, &err)
            : vt_err_set(&err, VT_E_INVALID,
                         "raw is not the payload of a switch");

    if (status == VT_OK) {
        vt_recovery_to_json(block, vt_view_str(VT_RECOVERY_TAG), &a->json);
    } else {
        vt_answer_fail(a, status == VT_E_STATE ? VT_RPC_BUSY : VT_RPC_PARAMS,
                       "%s", err.text);
    }
    vt_block_unref(block);
}
