/* SPDX-License-Identifier: Apache-2.0
 *
 * rpc_submit.c - tx.submit. To submit the same bytes again is safe at any time
 * and tells the same: who lost a connection need not know how far it was.
 */
#include "api/methods.h"

#include "api/pruned.h"
#include "api/waiters.h"
#include "base/alloc.h"
#include "base/bytes.h"
#include "base/status.h"
#include "ledger/request.h"
#include "modules/bank/bank.h"
#include "modules/contracts/contracts.h"
#include "net/loop.h"

#include <inttypes.h>
#include <stdio.h>

/* ---- on the chain's thread ----------------------------------------------- */

/* The stage that a transaction came to before this call. */
static void catch_up(struct vt_submission *s)
{
    struct vt_block *block = NULL;
    uint32_t stage = 0;

    if (vt_chain_tx_stage(s->hop.chain->chain, &s->id, &stage, &s->index,
                          &block, &s->early_by) == VT_OK) {
        atomic_store(&s->stage, (int)stage);
    }
    if (s->wants_proof && stage >= s->wanted) {
        s->early = block;
        return;
    }
    vt_block_unref(block);
    vt_buf_clear(&s->early_by);
}

/* The mempool has it, since just now or for longer. Returns 1 when what it is
 * waited for is still to come. */
static int is_to_come(struct vt_submission *s, int is_known)
{
    vt_free(s->raw);
    s->raw = NULL;
    s->raw_len = 0;
    s->code = VT_TX_DONE;
    atomic_store(&s->is_received, 1);
    if (is_known && s->wanted > VT_API_RECEIVED) {
        catch_up(s);
    }
    if (atomic_load(&s->stage) < (int)s->wanted) {
        return 1;
    }
    s->outcome = VT_SUBMIT_REACHED;
    return 0;
}

/* `height`, `index` and `receipt` are set. */
static void note_final(struct vt_submission *s)
{
    struct vt_block *above = NULL;

    atomic_store(&s->is_received, 1);
    atomic_store(&s->stage, VT_API_FINAL);
    if (s->wanted == VT_API_EXECUTED &&
        vt_chain_block(s->hop.chain->chain, s->height + 1, &above, NULL) ==
            VT_OK) {
        atomic_store(&s->stage, VT_API_EXECUTED);
    }
    vt_block_unref(above);
    s->outcome = VT_SUBMIT_REACHED;
}

/* It is no news because it is final. Returns 0 when it is not. */
static int is_done(struct vt_submission *s)
{
    struct vt_chain *chain = s->hop.chain->chain;
    struct vt_tx_status where;
    vt_status status = vt_chain_tx(chain, &s->id, &where);

    if (status == VT_OK && !vt_hash_is_zero(&where.receipt.result)) {
        status = vt_chain_run_result(chain, &s->id, &s->run);
    }
    /* A client takes these refusals as proof, and signs the payment again. */
    if (status != VT_OK &&
        (s->code == VT_TX_REPLAY || s->code == VT_TX_EXPIRED)) {
        s->code = VT_TX_POOL_FULL;
        (void)snprintf(s->text, sizeof s->text,
                       "this node cannot look up whether it has run: %s",
                       vt_status_text(status));
    }
    if (status != VT_OK || where.where != VT_TX_FINAL) {
        return 0;
    }
    s->height = where.height;
    s->index = where.index;
    s->receipt = where.receipt;
    note_final(s);
    return 1;
}

static int find_first(struct vt_submission *s, struct vt_request_entry *out)
{
    uint64_t height = 0;
    struct vt_state *state = vt_chain_state(s->hop.chain->chain, &height);
    const vt_status status =
        vt_request_entry_get(state, &s->request.sender, &s->request.id, out);

    vt_state_unref(state);
    return status == VT_OK;
}

/* The answer is that of the first transaction under this request id. If its
 * block is pruned, the ledger still has the receipt, but not a call's result.
 */
static int is_repeat(struct vt_submission *s)
{
    struct vt_request_entry first;
    char id[2 * VT_HASH_LEN + 1];

    if (!find_first(s, &first)) {
        return 0;
    }
    if (s->code == VT_TX_REQUEST_CONFLICT) {
        vt_hex_encode(first.tx.b, VT_HASH_LEN, id);
        (void)snprintf(s->text, sizeof s->text, "%s: %s",
                       vt_tx_code_text(s->code), id);
        return 0;
    }
    s->id = first.tx;
    if (!is_done(s)) {
        s->height = first.height;
        s->index = first.index;
        s->receipt = (struct vt_receipt){.tx = first.tx,
                                         .code = first.code,
                                         .fee = first.fee,
                                         .burned = first.burned};
        note_final(s);
    }
    return 1;
}

/* A node with all receipts knows what the ledger has forgotten, but not which
 * other attempts had the same key. */
static void consult_history(struct vt_submission *s)
{
    struct vt_retention kept;
    struct vt_tx_status where;
    struct vt_tx tx;

    vt_api_retention(s->hop.chain, &kept);
    if (vt_tx_parse(vt_view_of(s->raw, s->raw_len), &tx, NULL) == VT_OK &&
        tx.guard == VT_GUARD_RANDOM_ID && kept.complete_from == 0 &&
        kept.first_height <= 1 &&
        vt_chain_tx(s->hop.chain->chain, &s->id, &where) == VT_OK &&
        where.where != VT_TX_FINAL) {
        s->code = VT_TX_REQUEST_EXPIRED;
        s->text[0] = '\0';
    }
}

/* Returns 1 if the refusal only means that the transaction is final. */
static int has_run(struct vt_submission *s)
{
    switch (s->code) {
    case VT_TX_REPLAY:
    case VT_TX_EXPIRED:
        return is_done(s);
    case VT_TX_REQUEST_REPEATED:
    case VT_TX_REQUEST_CONFLICT:
        /* It may have run before its key was forgotten and used again. */
        return is_done(s) || is_repeat(s);
    case VT_TX_REQUEST_FORGOTTEN:
        consult_history(s);
        return is_done(s);
    default:
        return 0;
    }
}

static void on_verdict(void *ctx, const struct vt_hash *id, uint32_t code,
                       const char *text)
{
    struct vt_submission *s = ctx;
    int must_wait = 0;

    s->id = *id;
    s->code = code;
    (void)snprintf(s->text, sizeof s->text, "%s", text);
    s->outcome = VT_SUBMIT_VERDICT;
    s->is_duplicate = code != VT_TX_DONE;
    if (code == VT_TX_DONE || code == VT_TX_POOL_KNOWN) {
        must_wait = is_to_come(s, code == VT_TX_POOL_KNOWN);
    } else {
        must_wait = has_run(s) && atomic_load(&s->stage) < (int)s->wanted;
    }
    if (must_wait && vt_waiters_add(s)) {
        return;
    }
    if (must_wait) {
        s->outcome = VT_SUBMIT_CROWDED;
    }
    vt_hop_return(&s->hop);
}

static int ask_submit(struct vt_hop *hop)
{
    struct vt_submission *s = (struct vt_submission *)hop;

    vt_chain_submit(hop->chain->chain, vt_view_of(s->raw, s->raw_len),
                    on_verdict, s);
    return 0;
}

/* ---- on the loop --------------------------------------------------------- */

static int take_back(struct vt_hop *hop)
{
    return vt_waiters_take_back((struct vt_submission *)hop);
}

static void free_submit(struct vt_hop *hop)
{
    struct vt_submission *s = (struct vt_submission *)hop;

    vt_block_unref(s->early);
    vt_buf_fini(&s->early_by);
    vt_buf_fini(&s->run);
    vt_free(s->raw);
}

/* As tx.proof has it. */
static void put_early(struct vt_json_maker *m, const struct vt_submission *s)
{
    struct vt_placed placed = {s->early, vt_buf_view(&s->early_by), s->index};

    vt_json_open_object(m, "proof");
    vt_show_proof_head(m, atomic_load(&s->stage), &placed);
    vt_show_u64(m, "height", 0);
    vt_show_u64(m, "epoch", s->early->header.epoch);
    vt_show_placed(m, "early", &placed);
    vt_json_close(m);
}

static void tell_taken(struct vt_submission *s)
{
    struct vt_call *call = s->hop.call;
    struct vt_json_maker m;

    vt_call_begin_object(call, &m);
    vt_json_put_hash(&m, "id", &s->id);
    vt_json_put_text(&m, "stage", vt_api_stage_names[atomic_load(&s->stage)]);
    if (s->is_duplicate) {
        vt_json_put_bool(&m, "duplicate", 1);
    }
    if (s->is_request && !vt_hash_eq(&s->id, &s->own_id)) {
        vt_json_put_bool(&m, "repeated", 1);
    }
    if (atomic_load(&s->stage) >= VT_API_FINAL) {
        vt_show_u64(&m, "height", s->height);
        vt_json_put_u64(&m, "index", s->index);
        vt_show_receipt(&m, s->hop.chain->rules, &s->receipt);
        vt_show_run(&m, "run", s->hop.chain->rules, vt_buf_view(&s->run));
    } else if (s->early != NULL) {
        put_early(&m, s);
    }
    vt_call_end(call, &m);
}

/* What a refusal is about in numbers. */
struct shortage {
    struct vt_hash id;
    struct vt_asset asset;
    struct vt_amount have, need;
    struct vt_address sender;
};

static int find_shortage(struct vt_submission *s, const struct vt_state *state,
                         struct shortage *out)
{
    struct vt_api_chain *chain = s->hop.chain;
    struct vt_hash id = vt_asset_gas;
    struct vt_tx_transfer transfer;
    struct vt_tx tx;

    if (state == NULL ||
        vt_tx_decode(vt_view_of(s->raw, s->raw_len), &tx, NULL) != VT_OK) {
        return 0;
    }
    out->id = id;
    out->need = tx.fee;
    out->sender = tx.sender;
    if (s->code == VT_TX_FEE_TOO_LOW) {
        out->have = tx.fee;
        out->need = vt_tx_fee_min(chain->rules, &tx);
        return vt_api_asset(chain, state, &id, &out->asset);
    }
    if (s->code == VT_TX_NO_FUNDS && tx.kind == VT_TX_TRANSFER &&
        vt_tx_transfer_decode(tx.payload, &transfer) == VT_OK) {
        id = out->id = transfer.asset;
        out->need = transfer.amount;
    } else if (s->code != VT_TX_NO_FEE_FUNDS) {
        return 0;
    }
    return vt_balance_total(chain->rules, state, &tx.sender, &id, &out->have) ==
               VT_OK &&
           vt_api_asset(chain, state, &id, &out->asset);
}

/* A client that waits for such bytes can only report an unknown outcome, so the
 * text must say why they neither run nor expire. */
static void explain_too_early(struct vt_submission *s)
{
    const uint64_t now_ms = (uint64_t)vt_clock_wall_ms();
    struct vt_tx tx;

    if (vt_tx_decode(vt_view_of(s->raw, s->raw_len), &tx, NULL) == VT_OK &&
        tx.expires_ms > now_ms) {
        const uint64_t limit_ms = tx.guard == VT_GUARD_REQUEST_KEY
                                      ? s->hop.chain->rules->request_memory_ms
                                      : VT_RANDOM_ID_LIFETIME_MS;

        (void)snprintf(s->text, sizeof s->text,
                       "the expiry is %" PRIu64 " s away, and the transaction "
                       "cannot run until that is at most %" PRIu64 " s; check "
                       "the clocks or shorten it",
                       (tx.expires_ms - now_ms + 999) / 1000, limit_ms / 1000);
    }
}

static void tell_refused(struct vt_submission *s)
{
    struct vt_call *call = s->hop.call;
    struct vt_snap snap;
    struct vt_json_maker m;
    struct shortage lack;
    char message[256], sender[91];
    const char *text;
    int has_lack;

    if (s->code == VT_TX_REQUEST_TOO_EARLY) {
        explain_too_early(s);
    }
    vt_api_snap(s->hop.chain, &snap);
    has_lack = find_shortage(s, snap.state, &lack);
    text = has_lack || s->text[0] == '\0' ? vt_tx_code_text(s->code) : s->text;
    /* A key that should act for another account may have signed for its own. */
    if (has_lack && s->code == VT_TX_NO_FEE_FUNDS &&
        vt_address_format("vt", &lack.sender, sender) == VT_OK) {
        (void)snprintf(message, sizeof message, "%s; the sender is %s",
                       vt_tx_code_text(s->code), sender);
        text = message;
    }
    vt_call_begin_fail(
        call, &m, s->code == VT_TX_POOL_FULL ? VT_RPC_BUSY : VT_RPC_REFUSED,
        text);
    vt_json_put_text(&m, "code", vt_tx_code_name(s->code));
    vt_json_put_text(&m, "text",
                     s->text[0] == '\0' ? vt_tx_code_text(s->code) : s->text);
    if (!vt_hash_is_zero(&s->id)) {
        vt_json_put_hash(&m, "id", s->is_request ? &s->own_id : &s->id);
    }
    if (has_lack) {
        struct vt_asset_label label;

        vt_asset_label(s->hop.chain->rules, snap.state, &lack.id, &lack.asset,
                       &label);
        vt_json_put_amount(&m, "have", lack.have, lack.asset.decimals);
        vt_json_put_amount(&m, "need", lack.need, lack.asset.decimals);
        vt_show_words(&m, "asset", "asset_hex", vt_view_str(label.text));
    }
    vt_call_end(call, &m);
    vt_api_snap_fini(&snap);
}

/* Halted, and since when the transaction was known. */
static void fail_halted(struct vt_call *call, struct vt_api_chain *chain,
                        const char *stage)
{
    struct vt_snap snap;
    struct vt_json_maker m;
    char message[400];

    vt_api_snap(chain, &snap);
    (void)snprintf(message, sizeof message, "chain %s is halted: %s",
                   chain->name, snap.status.halted_why);
    vt_call_begin_fail(call, &m, VT_RPC_HALTED, message);
    if (stage != NULL) {
        vt_json_put_text(&m, "stage", stage);
    }
    vt_call_end(call, &m);
    vt_api_snap_fini(&snap);
}

static void tell_submit(struct vt_hop *hop)
{
    struct vt_submission *s = (struct vt_submission *)hop;
    struct vt_json_maker m;

    switch (s->outcome) {
    case VT_SUBMIT_VERDICT:
        if (s->code == VT_TX_DONE) {
            tell_taken(s);
        } else if (vt_api_is_halted(hop->chain)) {
            fail_halted(hop->call, hop->chain, NULL);
        } else {
            tell_refused(s);
        }
        break;
    case VT_SUBMIT_REACHED:
        tell_taken(s);
        break;
    case VT_SUBMIT_HALTED:
        fail_halted(hop->call, hop->chain,
                    vt_api_stage_names[atomic_load(&s->stage)]);
        break;
    case VT_SUBMIT_CROWDED:
        vt_call_begin_fail(hop->call, &m, VT_RPC_BUSY,
                           "received, but too many clients are waiting "
                           "already; poll with tx.get");
        vt_json_put_hash(&m, "id", &s->id);
        vt_json_put_text(&m, "stage", "received");
        vt_call_end(hop->call, &m);
        break;
    }
}

/* This is no refusal: its bytes stay valid, and other nodes may have them. */
static void tell_dropped(struct vt_call *call, uint32_t code)
{
    struct vt_json_maker m;
    char why[VT_API_MESSAGE_MAX];

    (void)snprintf(why, sizeof why,
                   "it was dropped from this node's mempool, and runs only if "
                   "another node has it when this cause ends: %s",
                   vt_tx_code_text(code));
    vt_call_begin_fail(call, &m, VT_RPC_TIME_OVER, why);
    vt_json_put_text(&m, "stage", "sent");
    vt_json_put_text(&m, "dropped", vt_tx_code_name(code));
    vt_call_end(call, &m);
}

/* Tells how far the transaction has come. */
static void on_timeout(struct vt_call *call)
{
    const struct vt_submission *s = (struct vt_submission *)call->hop;
    const int is_received = atomic_load(&s->is_received);
    struct vt_json_maker m;
    char why[64];

    if (atomic_load(&s->dropped_for) != VT_TX_DONE &&
        atomic_load(&s->stage) == VT_API_RECEIVED) {
        tell_dropped(call, atomic_load(&s->dropped_for));
        return;
    }
    (void)snprintf(why, sizeof why, "not %s in time",
                   is_received ? vt_api_stage_names[s->wanted] : "taken");
    vt_call_begin_fail(call, &m, VT_RPC_TIME_OVER, why);
    vt_json_put_text(&m, "stage",
                     is_received ? vt_api_stage_names[atomic_load(&s->stage)]
                                 : "sent");
    vt_call_end(call, &m);
}

static void note_request(struct vt_submission *s, struct vt_tx *tx)
{
    vt_txs_hash(tx, 1);
    s->is_request = 1;
    s->request = (struct vt_request_name){tx->sender, tx->request_id};
    s->own_id = tx->id;
    s->expires_ms = tx->expires_ms;
    vt_tx_intent(tx, &s->intent);
}

void vt_rpc_tx_submit(struct vt_call *call, struct vt_args *args)
{
    struct vt_submission job = {.hop = {.ask = ask_submit,
                                        .tell = tell_submit,
                                        .release = free_submit,
                                        .take_back = take_back},
                                .wanted = args->wait,
                                .wants_proof = args->proof,
                                .early_by = VT_BUF_INIT(VT_SEAL_MAX),
                                .run = VT_BUF_INIT(VT_RUN_RESULT_MAX),
                                .raw_len = args->raw.len};
    struct vt_tx tx;

    if (vt_api_is_halted(args->chain)) {
        fail_halted(call, args->chain, NULL);
        return;
    }
    job.raw = vt_memdup(args->raw.data, args->raw.len);
    if (job.raw == NULL) {
        vt_call_fail(call, VT_RPC_BUSY, "no memory for a transaction");
        return;
    }
    if (vt_tx_parse(vt_buf_view(&args->raw), &tx, NULL) == VT_OK) {
        vt_waiters_place(&tx,
                         job.place); /* else the chain says what is wrong */
        job.nonce = tx.nonce;
        job.valid_until = tx.valid_until;
        if (vt_tx_has_request_id(&tx)) {
            note_request(&job, &tx);
        }
    }
    call->on_timeout = on_timeout;
    call->timeout_ms = (uint32_t)args->timeout_ms;
    vt_call_send(call, args->chain, &job.hop, sizeof job);
}
