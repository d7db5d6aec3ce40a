/* SPDX-License-Identifier: Apache-2.0
 *
 * state.c - the chain's status, and the accounts, code and slots of a state.
 */
#include "modules/evm/rpc/rpc.h"

#include <inttypes.h>

static void put_syncing(struct vt_buf *out, const struct vt_chain_status *s)
{
    vt_evm_put_raw(out, "syncing", s->syncing ? "{" : "false");
    if (s->syncing) {
        vt_evm_put_u64(out, "startingBlock", s->first_height);
        vt_evm_put_u64(out, "currentBlock", s->executed_height);
        vt_evm_put_u64(out, "highestBlock", s->best_peer_height);
        vt_evm_put_end(out, '}');
    }
}

void vt_rpc_evm_status(struct vt_call *call, struct vt_args *args)
{
    const struct vt_chain_status *status = &args->snap->status;
    const uint64_t chain_id = vt_ethereum_chain_id(&status->chain_id);
    struct vt_buf out = VT_BUF_INIT(VT_EVM_RESPONSE_MAX);

    if (!vt_evm_is_on(status->rules)) {
        vt_call_fail(call, VT_RPC_REFUSED, "%s",
                     vt_tx_code_text(VT_TX_EVM_OFF));
        return;
    }
    (void)vt_buf_printf(&out, "{\"network\":\"%" PRIu64 "\"", chain_id);
    vt_evm_put_u64(&out, "chainId", chain_id);
    vt_evm_put_u64(&out, "blockNumber", status->paced_height);
    vt_evm_put_amount(&out, "gasPrice", vt_evm_base_fee(status->rules));
    vt_evm_put_u64(&out, "peerCount", status->peers_up);
    put_syncing(&out, status);
    vt_evm_put_end(&out, '}');
    if (out.failed == VT_OK) {
        vt_call_end_printed(call, vt_buf_view(&out));
    } else {
        vt_call_fail(call, VT_RPC_BUSY, "no memory for a response");
    }
    vt_buf_fini(&out);
}

/* ---- one address --------------------------------------------------------- */

struct state_job {
    struct vt_evm_job job;
    void (*put)(struct state_job *s, struct vt_exec *x);
    uint8_t address[VT_ETH_ADDRESS_LEN], slot[32];
};

static void put_account(struct state_job *s, struct vt_exec *x)
{
    struct vt_buf *out = &s->job.out;
    struct vt_evm_account account;

    vt_evm_read_account(x, s->address, &account);
    /* The newest state is never the archive's, so this is the chain's thread.
     */
    if (s->job.tag.kind == VT_EVM_PENDING && !s->job.needs_archive) {
        const struct vt_address owner = vt_evm_owner(x, s->address);

        account.nonce = vt_chain_next_nonce(s->job.hop.chain->chain, &owner);
    }
    vt_evm_put_raw(out, NULL, "{");
    vt_evm_put_word(out, "balance", account.balance);
    vt_evm_put_u64(out, "nonce", account.nonce);
    vt_evm_put_end(out, '}');
}

static void put_code(struct state_job *s, struct vt_exec *x)
{
    const struct vt_view code = vt_evm_read_code(x, s->address);

    vt_evm_put_data(&s->job.out, NULL, code.ptr, code.len);
}

static void put_slot(struct state_job *s, struct vt_exec *x)
{
    uint8_t value[32];

    vt_evm_read_slot(x, s->address, s->slot, value);
    vt_evm_put_data(&s->job.out, NULL, value, sizeof value);
}

static int work(struct vt_evm_job *job)
{
    struct state_job *s = (struct state_job *)job;
    const struct vt_evm_moment *at = &job->moment;
    struct vt_exec *x = NULL;

    if (!vt_evm_fail_on(job,
                        vt_exec_new(at->rules, at->state, &at->context, &x))) {
        s->put(s, x);
        (void)vt_evm_fail_on(job, x->store->failed);
    }
    vt_exec_free(x);
    return 1;
}

static void ask(struct vt_call *call, const struct vt_args *args,
                void (*put)(struct state_job *s, struct vt_exec *x))
{
    struct state_job s = {.job = {.prepare = vt_evm_want_tagged_state,
                                  .work = work,
                                  .is_short = 1},
                          .put = put};

    (void)vt_evm_parse_fixed(&s.job, vt_json_at(args->json, "holder"),
                             "the address", s.address, sizeof s.address);
    (void)vt_evm_parse_word(&s.job, vt_json_at(args->json, "slot"), "the slot",
                            s.slot);
    (void)vt_evm_parse_tag(&s.job, vt_json_at(args->json, "at"), "the block",
                           &s.job.tag);
    vt_evm_start(call, args, &s.job, sizeof s);
}

void vt_rpc_evm_account(struct vt_call *call, struct vt_args *args)
{
    ask(call, args, put_account);
}

void vt_rpc_evm_code(struct vt_call *call, struct vt_args *args)
{
    ask(call, args, put_code);
}

void vt_rpc_evm_storage(struct vt_call *call, struct vt_args *args)
{
    ask(call, args, put_slot);
}
