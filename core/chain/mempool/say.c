/* SPDX-License-Identifier: Apache-2.0
 *
 * say.c - the transactions that a node signs with its own key.
 *
 * A duty repeats its request until the ledger shows the effect, and the mempool
 * is the only record of what was sent. A transaction that lost its nonce, was
 * evicted or expired is therefore signed again, whatever the cause.
 */
#include "base/bytes.h"
#include "base/log.h"
#include "chain/mempool/intake.h"
#include "ledger/request.h"
#include "modules/bank/bank.h"
#include "wire/request_queue.h"

/* A transaction can leave the mempool without a block, so a timer is needed. */
#define RECHECK_NS (1000 * VT_MS)
/* Votes wait behind the requests that an external signer has to sign. */
#define SIGNING_MAX 16u

void vt_say_within(struct vt_intake *in, uint64_t delay_ns)
{
    const uint64_t at_ns = vt_ctx_now(in->ctx) + delay_ns;

    in->own.due_ns = at_ns < in->own.due_ns ? at_ns : in->own.due_ns;
}

void vt_say_soon(struct vt_intake *in)
{
    vt_say_within(in, 0);
}

int vt_say_is_due(struct vt_intake *in, uint64_t now_ns)
{
    const int is_due = in->own.due_ns <= now_ns;

    in->own.due_ns = is_due ? UINT64_MAX : in->own.due_ns;
    return is_due;
}

/* These may pass by themselves. */
static int is_refusal_temporary(uint32_t code)
{
    return code == VT_TX_POOL_KNOWN || code == VT_TX_POOL_FULL ||
           code == VT_TX_POOL_SENDER_FULL || code == VT_TX_POOL_UNDERPRICED ||
           code == VT_TX_REPLAY;
}

static void on_submitted(void *ctx, const struct vt_hash *id, uint32_t code,
                         const char *text)
{
    struct vt_intake *in = ctx;

    (void)id;
    if (code == VT_TX_DONE && in->own.has_more) {
        vt_say_soon(in);
    } else if (code != VT_TX_DONE) {
        VT_CTX_LOG(in->ctx,
                   is_refusal_temporary(code) ? VT_LOG_DEBUG : VT_LOG_WARN,
                   "a message of this node to the chain was refused: %s", text);
    }
    in->own.is_submitting = in->own.has_more = 0;
    in->own.code = is_refusal_temporary(code) ? VT_TX_DONE : code;
}

static void submit(struct vt_intake *in, const struct vt_buf *raw)
{
    if (raw->failed == VT_OK) {
        in->own.is_submitting = 1; /* on_submitted() may run at once. */
        vt_submit(in, vt_buf_view(raw), 1, on_submitted, in);
    } else if (raw->failed == VT_E_LIMIT) {
        in->own.code = VT_TX_TOO_LARGE;
    }
}

static void on_signed(void *owner, uint64_t token, vt_status status,
                      const struct vt_sign_request *request,
                      struct vt_view signature)
{
    struct vt_intake *in = owner;
    struct vt_buf raw = VT_BUF_INIT(VT_TX_MAX);

    (void)token;
    in->own.is_submitting = 0;
    if (status == VT_OK && vt_ctx_is_open(in->ctx)) {
        (void)vt_buf_put(&raw, request->message.ptr, request->message.len);
        (void)vt_tx_append_sig(&raw, signature);
        submit(in, &raw);
    }
    vt_buf_fini(&raw);
}

/* A refusal comes too late for the caller, who learns of it on repeating the
 * same message. */
static uint32_t sign_externally(struct vt_intake *in, const struct vt_tx *tx,
                                struct vt_view unsigned_bytes)
{
    const struct vt_sign_request request = {.purpose = VT_SIGN_TRANSACTION,
                                            .message = unsigned_bytes};
    const uint32_t last_code = in->own.code;
    struct vt_signing *signing;
    struct vt_hash intent;

    vt_tx_intent(tx, &intent);
    in->own.code = VT_TX_DONE;
    if (last_code != VT_TX_DONE && vt_hash_eq(&intent, &in->own.intent)) {
        return last_code;
    }
    signing = vt_signing_new(in->ctx, &request, on_signed, in);
    if (signing != NULL) {
        in->own.intent = intent;
        in->own.is_submitting = 1;
        vt_sign_queue_add(signing, 0);
    }
    return VT_TX_DONE;
}

static vt_status encode(const struct vt_intake *in, struct vt_tx *tx,
                        struct vt_buf *out)
{
    const struct vt_signer *signer = in->ctx->args.signer;

    tx->version = vt_tx_has_request_id(tx) ? VT_TX_VERSION_3 : VT_TX_VERSION;
    tx->chain_id = in->ctx->chain_id;
    tx->scheme = (uint8_t)signer->scheme->code;
    tx->pk = signer->pk;
    return vt_tx_encode_unsigned(tx, out);
}

static uint32_t sign_and_submit(struct vt_intake *in, struct vt_tx *tx)
{
    const struct vt_signer *signer = in->ctx->args.signer;
    struct vt_buf raw = VT_BUF_INIT(VT_TX_MAX);
    uint32_t code;

    if (encode(in, tx, &raw) == VT_OK && signer->external != NULL) {
        code = sign_externally(in, tx, vt_buf_view(&raw));
    } else {
        in->own.code = VT_TX_DONE;
        if (vt_signer_sign_tx(signer, &raw, NULL) == VT_OK ||
            raw.failed != VT_OK) {
            submit(in, &raw);
        }
        code = in->own.code;
    }
    vt_buf_fini(&raw);
    return code;
}

/* A duty does not wait for the sweep of unpayable.c, which also keeps a READY
 * that comes too late. */
static int fits_no_block(const struct vt_intake *in, const struct vt_tx *tx)
{
    const struct vt_electorate *now = &in->epochs->current->electorate;
    const struct vt_exec_block next = vt_intake_next_block(in);
    const struct vt_tip *tip = &in->ctx->tip;
    struct vt_switch sw;
    struct vt_hash digest;

    /* Admission accepts any READY of a validator, since it may be early. */
    if (tx->kind == VT_TX_READY &&
        (vt_tx_ready_decode(tx->payload, &digest) != VT_OK ||
         vt_switch_get(tip->state, &sw) != VT_OK ||
         !vt_switch_awaits(&sw, now, &tx->sender, &digest))) {
        return 1;
    }
    return vt_tx_code_is_void(
        vt_ledger_admit_to(vt_epochs_rules(in->epochs), tip->state, &next, tx));
}

/* Moves tx->nonce past the account's waiting transactions. Returns 0 if one of
 * them is this message, or is of its kind and `is_exclusive`. */
static int find_nonce(struct vt_intake *in, struct vt_tx *tx, int is_exclusive)
{
    const struct vt_pooled *p;

    for (; (p = vt_mempool_at(in->pool, &tx->sender, tx->nonce)) != NULL;
         tx->nonce++) {
        if (p->in_blocks == 0 && fits_no_block(in, &p->tx)) {
            const struct vt_hash id = p->tx.id;

            vt_mempool_remove(in->pool, &id);
            break;
        }
        if (p->tx.kind == tx->kind &&
            (is_exclusive || vt_view_eq(p->tx.payload, tx->payload))) {
            return 0;
        }
    }
    /* After a restart, a batch may hold what this node has sent before. */
    return vt_batched_next_nonce(in, &tx->sender, tx->nonce) == tx->nonce;
}

static uint32_t say(struct vt_intake *in, struct vt_tx tx, int is_exclusive)
{
    struct vt_account account;

    vt_say_within(in, RECHECK_NS);
    if (in->own.is_submitting) {
        in->own.has_more = 1;
        return VT_TX_DONE;
    }
    tx.sender = vt_say_address(in);
    if (vt_account_get(in->ctx->tip.state, &tx.sender, &account) != VT_OK) {
        return VT_TX_DONE;
    }
    tx.nonce = account.nonce;
    return find_nonce(in, &tx, is_exclusive) ? sign_and_submit(in, &tx)
                                             : VT_TX_DONE;
}

uint32_t vt_say(struct vt_intake *in, uint16_t kind, struct vt_view payload,
                uint64_t valid_until)
{
    const struct vt_tx tx = {
        .valid_until = valid_until, .kind = kind, .payload = payload};

    return say(in, tx, 1);
}

bool vt_say_is_pending(struct vt_intake *in, uint16_t kind)
{
    struct vt_tx tx = {.kind = kind};
    struct vt_account account;

    if (in->ctx->args.signer == NULL || in->own.is_submitting) {
        return false;
    }
    tx.sender = vt_say_address(in);
    if (vt_account_get(in->ctx->tip.state, &tx.sender, &account) != VT_OK) {
        return false;
    }
    tx.nonce = account.nonce;
    return !find_nonce(in, &tx, 1);
}

uint32_t vt_say_paid(struct vt_intake *in, uint16_t kind,
                     struct vt_view payload)
{
    const struct vt_tx tx = {.fee =
                                 vt_rules_fee_min(vt_epochs_rules(in->epochs)),
                             .kind = kind,
                             .payload = payload};

    return say(in, tx, 0);
}

/* ---- requests ------------------------------------------------------------ */

/* Losing the race against another sender is usual. */
static void on_request_submitted(void *ctx, const struct vt_hash *id,
                                 uint32_t code, const char *text)
{
    const struct vt_intake *in = ctx;

    (void)id;
    if (code != VT_TX_DONE) {
        VT_CTX_LOG(in->ctx, VT_LOG_DEBUG,
                   "a request of this node was refused: %s", text);
    }
}

static void on_request_signed(void *owner, uint64_t token, vt_status status,
                              const struct vt_sign_request *request,
                              struct vt_view signature)
{
    struct vt_buf raw = VT_BUF_INIT(VT_TX_MAX);

    (void)token;
    (void)vt_buf_put(&raw, request->message.ptr, request->message.len);
    if (status == VT_OK && vt_tx_append_sig(&raw, signature) == VT_OK) {
        vt_submit(owner, vt_buf_view(&raw), 1, on_request_submitted, owner);
    }
    vt_buf_fini(&raw);
}

static void sign_request(struct vt_intake *in, struct vt_buf *raw)
{
    const struct vt_signer *signer = in->ctx->args.signer;
    const struct vt_sign_request request = {.purpose = VT_SIGN_TRANSACTION,
                                            .message = vt_buf_view(raw)};
    struct vt_signing *signing;

    if (signer->external == NULL) {
        if (vt_signer_sign_tx(signer, raw, NULL) == VT_OK) {
            vt_submit(in, vt_buf_view(raw), 1, on_request_submitted, in);
        }
    } else if (in->ctx->signing.count < SIGNING_MAX &&
               (signing = vt_signing_new(in->ctx, &request, on_request_signed,
                                         in)) != NULL) {
        vt_sign_queue_add(signing, 0);
    }
}

void vt_say_request(struct vt_intake *in, uint16_t kind, struct vt_view payload,
                    const struct vt_hash *request_id)
{
    const struct vt_exec_block next = vt_intake_next_block(in);
    struct vt_tx tx = {.guard = VT_GUARD_RANDOM_ID,
                       .request_id = *request_id,
                       .expires_ms = (uint64_t)next.time_ms +
                                     VT_RANDOM_ID_LIFETIME_MS / 2,
                       .sender = vt_say_address(in),
                       .kind = kind,
                       .payload = payload};
    struct vt_buf raw = VT_BUF_INIT(VT_TX_MAX);

    vt_request_queue(&tx.sender, request_id, &tx.request_queue);
    if (vt_mempool_at(in->pool, vt_tx_queue(&tx), 0) == NULL &&
        encode(in, &tx, &raw) == VT_OK &&
        vt_ledger_waives_fee(vt_epochs_rules(in->epochs), in->ctx->tip.state,
                             &next, &tx) == VT_TX_DONE) {
        sign_request(in, &raw);
    }
    vt_buf_fini(&raw);
}

/* ---- questions ----------------------------------------------------------- */

struct vt_address vt_say_address(const struct vt_intake *in)
{
    const struct vt_signer *signer = in->ctx->args.signer;
    struct vt_address address;

    vt_address_from_key((uint8_t)signer->scheme->code, signer->pk, &address);
    return address;
}

uint32_t vt_say_rehearse(const struct vt_intake *in, uint16_t kind,
                         struct vt_view payload)
{
    const struct vt_tx tx = {.chain_id = in->ctx->chain_id,
                             .sender = vt_say_address(in),
                             .kind = kind,
                             .payload = payload};
    const struct vt_exec_block next = vt_intake_next_block(in);

    return vt_ledger_waives_fee(vt_epochs_rules(in->epochs), in->ctx->tip.state,
                                &next, &tx);
}
