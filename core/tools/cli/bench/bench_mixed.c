/* SPDX-License-Identifier: Apache-2.0
 *
 * bench_mixed.c - a business's load: payments under order numbers, a controlled
 * asset, batches and contract calls. tests/bench/README.md states the mix.
 */
#include "cli/bench/bench.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/status.h"
#include "modules/bank/bank.h"
#include "modules/compound/compound.h"
#include "modules/contracts/contracts.h"
#include "net/loop.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#define BUSY_ACCOUNTS 100u
#define BATCH_PAYMENTS 10u
#define AMOUNT_MAX 1000u
#define SYMBOL "DEP"
#define GRANT UINT64_C(1000000000)
#define ACTION_GAS UINT64_C(100000)
/* Beyond the longest load, and within the default `request_memory`. */
#define EXPIRY_MS UINT64_C(10800000)
#define PATIENCE_MS 60000u
/* Compound transactions of the issuer that may wait in a mempool. */
#define SETUP_WINDOW 64u

enum sort { PAYMENT, ASSET, CALL, BATCH, SORTS };

static const char *const sort_names[SORTS] = {"payments", "asset_transfers",
                                              "calls", "batches"};
/* A batch is larger than a transaction's share of the bytes, so it is last. */
static const enum sort cycle[] = {PAYMENT, ASSET,   PAYMENT, CALL,    PAYMENT,
                                  ASSET,   PAYMENT, ASSET,   PAYMENT, CALL,
                                  PAYMENT, ASSET,   PAYMENT, ASSET,   PAYMENT,
                                  CALL,    PAYMENT, ASSET,   PAYMENT, BATCH};

struct vt_bench_mix {
    struct vt_hash asset;
    uint64_t expires_ms;
    _Atomic size_t bytes_used;
    uint64_t succeeded[SORTS];
};

/* Each node gets the whole cycle. */
static enum sort sort_of(const struct vt_bench *bench, size_t i)
{
    return cycle[i / bench->clients % (sizeof cycle / sizeof cycle[0])];
}

static int has_request_key(enum sort sort)
{
    return sort == PAYMENT || sort == BATCH;
}

/* The output function of SplitMix64, so every run has the same load. */
static uint64_t draw(size_t i, uint32_t which)
{
    uint64_t x = ((uint64_t)i << 8 | which) * UINT64_C(0x9e3779b97f4a7c15);

    x = (x ^ x >> 30) * UINT64_C(0xbf58476d1ce4e5b9);
    x = (x ^ x >> 27) * UINT64_C(0x94d049bb133111eb);
    return x ^ x >> 31;
}

/* A sender keeps to one node, so that its nonces arrive in order. */
static uint32_t sender_of(const struct vt_bench *bench, size_t i)
{
    const enum sort sort = sort_of(bench, i);
    const uint64_t x = draw(i, 0);
    const uint32_t range = sort == CALL || sort == BATCH || x % 2 == 0
                               ? BUSY_ACCOUNTS
                               : bench->accounts;

    return (uint32_t)(x / 2 % (range / bench->clients)) * bench->clients +
           vt_bench_node_of(bench, i);
}

static const struct vt_address *payee_of(const struct vt_bench *bench, size_t i,
                                         uint32_t which)
{
    const uint64_t x = draw(i, 1 + which);
    const uint64_t payee =
        x / 2 % (x % 2 == 0 ? BUSY_ACCOUNTS : bench->accounts);

    return &bench
                ->senders[payee != bench->txs[i].sender
                              ? payee
                              : (payee + 1) % bench->accounts]
                .address;
}

static uint64_t amount_of(size_t i)
{
    return 1 + i % AMOUNT_MAX;
}

void vt_bench_mix_plan(struct vt_bench *bench)
{
    bench->mix->expires_ms = (uint64_t)vt_clock_wall_ms() + EXPIRY_MS;
    for (size_t i = 0; i < bench->count; i++) {
        struct vt_bench_tx *tx = &bench->txs[i];

        tx->sender = sender_of(bench, i);
        if (!has_request_key(sort_of(bench, i))) {
            tx->nonce = bench->senders[tx->sender].next_nonce++;
        }
    }
}

/* ---- one transaction ----------------------------------------------------- */

static void put_payment(const struct vt_bench *bench, size_t i, uint32_t which,
                        const struct vt_hash *asset, struct vt_buf *out)
{
    struct vt_tx_transfer transfer = {.to = *payee_of(bench, i, which),
                                      .asset = *asset,
                                      .amount = vt_amount_u64(amount_of(i))};
    char reference[48];

    (void)snprintf(reference, sizeof reference, "invoice %09zu-%02u", i, which);
    transfer.memo = vt_view_str(reference);
    (void)vt_tx_transfer_encode(&transfer, out);
}

/* Empties the payload for the next action. */
static void put_action(uint16_t kind, struct vt_buf *payload,
                       struct vt_buf *actions)
{
    (void)vt_action_encode(&(struct vt_action){kind, vt_buf_view(payload)},
                           actions);
    payload->len = 0;
}

static void put_compound(const struct vt_buf *actions, uint32_t count,
                         struct vt_tx *tx, struct vt_buf *payload)
{
    tx->kind = VT_TX_COMPOUND;
    tx->gas_limit = count * ACTION_GAS;
    (void)vt_tx_compound_encode(
        &(struct vt_tx_compound){.count = count,
                                 .actions = vt_buf_view(actions)},
        payload);
}

static void put_payload(const struct vt_bench *bench, size_t i,
                        struct vt_tx *tx, struct vt_buf *payload)
{
    SCOPED_BUF actions = VT_BUF_INIT(VT_TX_MAX);
    const enum sort sort = sort_of(bench, i);

    if (sort == CALL) {
        tx->kind = VT_TX_INVOKE;
        tx->gas_limit = bench->gas_limit;
        (void)vt_bench_token_transfer(bench, payee_of(bench, i, 0),
                                      amount_of(i), payload);
    } else if (sort == BATCH) {
        for (uint32_t which = 0; which < BATCH_PAYMENTS; which++) {
            put_payment(bench, i, which, &bench->mix->asset, payload);
            put_action(VT_TX_TRANSFER, payload, &actions);
        }
        put_compound(&actions, BATCH_PAYMENTS, tx, payload);
    } else {
        tx->kind = VT_TX_TRANSFER;
        put_payment(bench, i, 0,
                    sort == ASSET ? &bench->mix->asset : &vt_asset_token,
                    payload);
    }
}

static vt_status sign(const struct vt_bench *bench, uint32_t sender,
                      struct vt_tx *tx, const struct vt_buf *payload,
                      struct vt_buf *raw, struct vt_hash *id)
{
    const struct vt_bench_account *account = &bench->senders[sender];
    uint8_t sig[VT_TX_SIG_MAX];
    uint32_t sig_len = sizeof sig;
    vt_status status = payload->failed;

    tx->version = vt_tx_has_request_id(tx) ? VT_TX_VERSION_3 : VT_TX_VERSION;
    tx->chain_id = bench->chain_id;
    tx->scheme = (uint8_t)bench->scheme->code;
    tx->pk = vt_view_of(account->pk, bench->scheme->pk_len);
    tx->payload = vt_buf_view(payload);
    if (status == VT_OK) {
        status = vt_tx_encode_unsigned(tx, raw);
    }
    if (status == VT_OK) {
        vt_tx_sign_hash(vt_buf_view(raw), id);
        status = bench->scheme->sign(account->sk, id->b, sig, &sig_len);
    }
    return status == VT_OK ? vt_tx_append_sig(raw, vt_view_of(sig, sig_len))
                           : status;
}

vt_status vt_bench_mix_sign(struct vt_bench *bench, size_t i)
{
    SCOPED_BUF payload = VT_BUF_INIT(VT_TX_MAX);
    SCOPED_BUF raw = VT_BUF_INIT(VT_TX_MAX);
    struct vt_bench_tx *place = &bench->txs[i];
    struct vt_tx tx = {.nonce = place->nonce};
    vt_status status;
    size_t at;

    if (has_request_key(sort_of(bench, i))) {
        char key[32];

        (void)snprintf(key, sizeof key, "order %zu", i);
        vt_request_id_of_key(vt_view_str(key), &tx.request_id);
        tx.guard = VT_GUARD_REQUEST_KEY;
        tx.nonce = VT_TX_NO_NONCE;
        tx.expires_ms = bench->mix->expires_ms;
    }
    put_payload(bench, i, &tx, &payload);
    status = sign(bench, place->sender, &tx, &payload, &raw, &place->id);
    at = atomic_fetch_add(&bench->mix->bytes_used, raw.len);
    if (status != VT_OK || at + raw.len > bench->count * VT_BENCH_TX_BYTES) {
        return status != VT_OK ? status : VT_E_LIMIT;
    }
    place->raw = memcpy(bench->bytes + at, raw.data, raw.len);
    place->len = (uint32_t)raw.len;
    return VT_OK;
}

/* ---- the asset, which the first account issues --------------------------- */

static vt_status require_done(const struct vt_json *answer, const char *what,
                              struct vt_err *err)
{
    const char *code = vt_json_text_or(answer, "receipt.code", "no receipt");

    return strcmp(code, "done") == 0
               ? VT_OK
               : vt_err_set(err, VT_E_STATE,
                            "the mixed workload: %s failed with %s: %.100s; "
                            "--keep DIR keeps the network",
                            what, code,
                            vt_json_text_or(answer, "receipt.text", ""));
}

static struct vt_json *submission(const struct vt_bench *bench,
                                  struct vt_view raw, int waits)
{
    return vt_json_object(AS_TEXT("chain", bench->chain), AS_HEX("raw", raw),
                          AS_TEXT("wait", waits ? "executed" : "received"),
                          AS_NUMBER("timeout_ms", PATIENCE_MS));
}

static vt_status submit_to(const struct vt_bench *bench, uint32_t node,
                           const struct vt_buf *raw, int waits,
                           struct vt_err *err)
{
    struct vt_client_args args = {.endpoint = bench->net->nodes[node].api};
    SCOPED_JSON params = submission(bench, vt_buf_view(raw), waits);
    SCOPED_JSON answer = NULL;
    struct vt_client *client = NULL;
    vt_status status = vt_client_new(&args, &client, err);

    if (status == VT_OK) {
        status = vt_client_call(client, "tx.submit", params, PATIENCE_MS,
                                &answer, err);
    }
    vt_client_free(client);
    return status == VT_OK && waits
               ? require_done(answer, "issuing its asset", err)
               : status;
}

/* With `waits`, it returns when all nodes that get the load have run it. */
static vt_status send_as_issuer(struct vt_bench *bench, struct vt_tx *tx,
                                const struct vt_buf *payload, int waits,
                                struct vt_err *err)
{
    SCOPED_BUF raw = VT_BUF_INIT(VT_TX_MAX);
    struct vt_hash id;
    vt_status status;

    tx->nonce = bench->senders[0].next_nonce++;
    status = sign(bench, 0, tx, payload, &raw, &id);
    if (status != VT_OK) {
        return vt_err_set(err, status, "the asset cannot be issued: %s",
                          vt_status_text(status));
    }
    for (uint32_t i = 0; i < (waits ? bench->clients : 1) && status == VT_OK;
         i++) {
        status = submit_to(bench, i, &raw, waits, err);
    }
    return status;
}

/* Allows and funds as many accounts from *next on as one transaction can. */
static vt_status admit_some(struct vt_bench *bench, uint32_t *next,
                            struct vt_err *err)
{
    SCOPED_BUF payload = VT_BUF_INIT(VT_TX_MAX);
    SCOPED_BUF actions = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx tx = {0};
    uint32_t count = 0;

    for (; count < VT_ACTIONS_MAX && *next < bench->accounts; count += 2) {
        const struct vt_address *to = &bench->senders[(*next)++].address;

        (void)vt_tx_asset_control_encode(
            &(struct vt_tx_asset_control){.act = VT_DECISION_ALLOW,
                                          .asset = bench->mix->asset,
                                          .address = *to},
            &payload);
        put_action(VT_TX_ASSET_CONTROL, &payload, &actions);
        (void)vt_tx_asset_issue_encode(
            &(struct vt_tx_asset_issue){bench->mix->asset, *to,
                                        vt_amount_u64(GRANT)},
            &payload);
        put_action(VT_TX_ASSET_ISSUE, &payload, &actions);
    }
    put_compound(&actions, count, &tx, &payload);
    return send_as_issuer(bench, &tx, &payload,
                          *next == bench->accounts ||
                              bench->senders[0].next_nonce % SETUP_WINDOW == 0,
                          err);
}

vt_status vt_bench_mix_new(struct vt_bench *bench, struct vt_err *err)
{
    const struct vt_tx_asset_register_controlled asset = {
        .symbol = vt_view_str(SYMBOL),
        .name = vt_view_str("Deposit"),
        .decimals = 2,
        .controls = VT_CONTROLS_ALL};
    SCOPED_BUF payload = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx tx = {.kind = VT_TX_ASSET_REGISTER_CONTROLLED};
    vt_status status;

    bench->mix = vt_alloc(sizeof *bench->mix);
    if (bench->mix == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for the workload");
    }
    vt_asset_id(&bench->senders[0].address, asset.symbol, &bench->mix->asset);
    (void)vt_tx_asset_register_controlled_encode(&asset, &payload);
    status = send_as_issuer(bench, &tx, &payload, 1, err);
    for (uint32_t next = 0; next < bench->accounts && status == VT_OK;) {
        status = admit_some(bench, &next, err);
    }
    return status;
}

/* ---- the receipts -------------------------------------------------------- */

/* Submitting a final transaction again returns its receipt. Unlike tx.get, that
 * waits for the execution and does not read the whole block. */
static vt_status check_some(struct vt_bench *bench, struct vt_client *client,
                            const size_t *indexes, size_t count,
                            struct vt_err *err)
{
    struct vt_json *params[VT_CLIENT_BATCH_MAX] = {NULL};
    SCOPED_JSON answers = NULL;
    vt_status status;

    for (size_t i = 0; i < count; i++) {
        const struct vt_bench_tx *tx = &bench->txs[indexes[i]];

        params[i] = submission(bench, vt_view_of(tx->raw, tx->len), 1);
    }
    status = vt_client_batch(client, "tx.submit", params, count, &answers, err);
    for (size_t i = 0; i < count && status == VT_OK; i++) {
        const struct vt_json *answer = vt_json_item(answers, i);

        status =
            vt_json_at(answer, "error") != NULL
                ? vt_err_set(
                      err, VT_E_DENIED,
                      "the mixed workload: a receipt cannot be read: %.150s",
                      vt_json_text_or(answer, "error.message", ""))
                : require_done(vt_json_at(answer, "result"), "a transaction",
                               err);
        bench->mix->succeeded[sort_of(bench, indexes[i])] += status == VT_OK;
    }
    for (size_t i = 0; i < count; i++) {
        vt_json_free(params[i]);
    }
    return status;
}

vt_status vt_bench_mix_check(struct vt_bench *bench, struct vt_err *err)
{
    struct vt_client_args args = {.endpoint = bench->net->nodes[0].api,
                                  .total_timeout_ms = PATIENCE_MS};
    const uint64_t missing = bench->sent - bench->done + bench->lost;
    size_t indexes[VT_CLIENT_BATCH_MAX];
    struct vt_client *client = NULL;
    size_t count = 0;
    vt_status status =
        missing == 0 ? vt_client_new(&args, &client, err)
                     : vt_err_set(err, VT_E_STATE,
                                  "the mixed workload: %" PRIu64
                                  " transactions did not become final; %.150s",
                                  missing,
                                  bench->refused > 0 ? bench->refusal
                                                     : "try a lower --rate");

    for (size_t i = 0; i < bench->count && status == VT_OK; i++) {
        if (bench->txs[i].final_ns != 0) {
            indexes[count++] = i;
        }
        if (count == VT_CLIENT_BATCH_MAX ||
            (count > 0 && i + 1 == bench->count)) {
            status = check_some(bench, client, indexes, count, err);
            count = 0;
        }
    }
    vt_client_free(client);
    return status;
}

void vt_bench_mix_report(const struct vt_bench_mix *mix,
                         struct vt_json_maker *m)
{
    const uint64_t *done = mix->succeeded;

    if (m == NULL) {
        (void)printf("\nall succeeded      %" PRIu64 " payments, %" PRIu64
                     " transfers of an asset, %" PRIu64
                     " contract calls, %" PRIu64 " batches of %u\n",
                     done[PAYMENT], done[ASSET], done[CALL], done[BATCH],
                     BATCH_PAYMENTS);
        return;
    }
    vt_json_open_object(m, "succeeded");
    for (size_t i = 0; i < SORTS; i++) {
        vt_json_put_u64(m, sort_names[i], done[i]);
    }
    vt_json_close(m);
}
