/* SPDX-License-Identifier: Apache-2.0
 *
 * bench_load.c - accounts with something to spend, and their transfers, signed
 * before the clock starts.
 */
#include "cli/bench/bench.h"

#include "base/alloc.h"
#include "base/bech32.h"
#include "base/bytes.h"
#include "base/map.h"
#include "base/status.h"
#include "cli/keys.h"
#include "modules/contracts/contracts.h"

#include <string.h>

#define TX_MAX VT_BENCH_TX_BYTES
#define GRANT "1000"
#define SECOND_GRANT "0.2" /* A million of them fit into the first grants. */
#define FUNDING_SECONDS 3600u
#define READY_MS 30000u
/* Of an endless load. It is more than a mempool holds by default. */
#define PLACES 131072u

/* ---- one transfer -------------------------------------------------------- */

struct from {
    const struct vt_signature *scheme;
    const uint8_t *sk; /* NULL: the bench's signer signs transfer `index` */
    size_t index;
    struct vt_view pk;
    uint64_t nonce;
};

static vt_status make_transfer(const struct vt_bench *bench,
                               const struct from *from,
                               const struct vt_address *to,
                               struct vt_amount amount, struct vt_buf *out)
{
    SCOPED_BUF body = VT_BUF_INIT(TX_MAX);
    struct vt_tx_transfer transfer = {.to = *to, .amount = amount};
    struct vt_tx tx = {.version = VT_TX_VERSION,
                       .chain_id = bench->chain_id,
                       .scheme = (uint8_t)from->scheme->code,
                       .pk = from->pk,
                       .nonce = from->nonce,
                       .gas_limit = bench->gas_limit,
                       .kind = bench->gas_limit != 0 ? VT_TX_INVOKE
                                                     : VT_TX_TRANSFER};
    uint8_t sig[VT_TX_LARGE_SIG_MAX];
    uint32_t sig_len = VT_BENCH_SIG_LEN;
    struct vt_hash digest;
    vt_status status =
        bench->gas_limit != 0
            ? vt_bench_token_transfer(bench, to, amount.lo, &body)
            : vt_tx_transfer_encode(&transfer, &body);

    tx.payload = vt_buf_view(&body);
    if (status == VT_OK) {
        status = vt_tx_encode_unsigned(&tx, out);
    }
    if (status == VT_OK) {
        vt_tx_sign_hash(vt_buf_view(out), &digest);
        if (from->sk == NULL) {
            vt_bench_signer_sign(bench, from->index, &digest, sig);
        } else {
            status = from->scheme->sign(from->sk, digest.b, sig, &sig_len);
        }
    }
    return status == VT_OK ? vt_tx_append_sig(out, vt_view_of(sig, sig_len))
                           : status;
}

/* ---- funding ------------------------------------------------------------- */

static vt_status submit_one(struct vt_client *client, const char *chain,
                            struct vt_view raw, const char *wait,
                            struct vt_err *err)
{
    SCOPED_JSON params = vt_json_object(
        AS_TEXT("chain", chain), AS_HEX("raw", raw), AS_TEXT("wait", wait),
        AS_NUMBER("timeout_ms", READY_MS));
    SCOPED_JSON answer = NULL;

    return vt_client_call(client, "tx.submit", params, READY_MS, &answer, err);
}

static vt_status ask_chain(struct vt_bench *bench, struct vt_client *client,
                           uint32_t *decimals, struct vt_err *err)
{
    SCOPED_JSON params = vt_json_object(AS_TEXT("chain", bench->chain));
    SCOPED_JSON answer = NULL;
    vt_status status =
        vt_client_call(client, "chain.status", params, 0, &answer, err);

    if (status == VT_OK) {
        status = vt_json_get_hash(answer, "chain_id", &bench->chain_id, err);
        *decimals = (uint32_t)vt_json_u64_or(answer, "token.decimals", 0);
    }
    return status;
}

static vt_status ask_nonce(const struct vt_bench *bench,
                           struct vt_client *client,
                           const struct vt_address *account, uint64_t *out,
                           struct vt_err *err)
{
    char address[VT_BECH32_TEXT_MAX];
    SCOPED_JSON params = NULL;
    SCOPED_JSON answer = NULL;
    vt_status status;

    (void)vt_address_format("vt", account, address);
    params = vt_json_object(AS_TEXT("chain", bench->chain),
                            AS_TEXT("address", address));
    status = vt_client_call(client, "account.get", params, 0, &answer, err);
    return status == VT_OK ? vt_json_get_u64(answer, "next_nonce", out, err)
                           : status;
}

vt_status vt_bench_make_senders(struct vt_bench *bench, struct vt_err *err)
{
    const struct vt_signature *scheme = bench->scheme;

    if (scheme->sk_len > sizeof bench->senders->sk ||
        scheme->pk_len > sizeof bench->senders->pk ||
        scheme->sig_max > VT_TX_SIG_MAX) {
        return vt_err_set(err, VT_E_INVALID,
                          "the benchmark takes only schemes with keys of at "
                          "most 64 bytes and signatures of at most 256");
    }
    bench->accounts = bench->accounts == 0 ? VT_BENCH_SENDERS : bench->accounts;
    bench->senders = vt_alloc_array(bench->accounts, sizeof *bench->senders);
    if (bench->senders == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for the accounts");
    }
    for (uint32_t i = 0; i < bench->accounts; i++) {
        struct vt_bench_account *a = &bench->senders[i];
        uint8_t seed[64];

        if (vt_random(seed, sizeof seed) != VT_OK ||
            bench->scheme->keypair(seed, a->sk, a->pk) != VT_OK) {
            return vt_err_set(err, VT_E_IO, "no random numbers for keys");
        }
        vt_address_from_key((uint8_t)bench->scheme->code,
                            vt_view_of(a->pk, bench->scheme->pk_len),
                            &a->address);
    }
    return VT_OK;
}

static vt_status send_grants(struct vt_bench *bench, struct vt_client *client,
                             struct from *from, uint32_t decimals,
                             struct vt_err *err)
{
    struct vt_amount grant;
    vt_status status = vt_amount_parse(GRANT, decimals, &grant, err);

    for (uint32_t i = 0; i < bench->accounts && status == VT_OK; i++) {
        SCOPED_BUF raw = VT_BUF_INIT(TX_MAX);
        int last = i + 1 == bench->accounts;

        status =
            make_transfer(bench, from, &bench->senders[i].address, grant, &raw);
        if (status == VT_OK) {
            status = submit_one(client, bench->chain, vt_buf_view(&raw),
                                last ? "final" : "received", err);
        }
        from->nonce++;
    }
    return status;
}

/* A node holds only so many transactions of one sender, so a few accounts get
 * the grants and pass them on, as a load of its own. */
static vt_status send_through_funders(struct vt_bench *bench,
                                      struct vt_client *client,
                                      struct from *from, uint32_t decimals,
                                      struct vt_err *err)
{
    struct vt_progress unseen = {.on = 0};
    struct vt_bench funders = {.net = bench->net,
                               .chain = bench->chain,
                               .window = bench->window,
                               .is_binary = bench->is_binary,
                               .clients = bench->clients,
                               .scheme = bench->scheme,
                               .chain_id = bench->chain_id,
                               .payees = bench->senders,
                               .count = bench->accounts};
    vt_status status =
        vt_amount_parse(SECOND_GRANT, decimals, &funders.grant, err);

    status = status != VT_OK ? status : vt_bench_make_senders(&funders, err);
    status = status != VT_OK
                 ? status
                 : send_grants(&funders, client, from, decimals, err);
    status = status != VT_OK ? status : vt_bench_sign(&funders, &unseen, err);
    status = status != VT_OK
                 ? status
                 : vt_bench_run(&funders, FUNDING_SECONDS, &unseen, err);
    if (status == VT_OK && funders.done - funders.lost < funders.count) {
        status = vt_err_set(
            err, VT_E_STATE,
            "not all accounts were funded; --keep DIR keeps the nodes' logs");
    }
    vt_bench_free(&funders);
    return status;
}

vt_status vt_bench_fund(struct vt_bench *bench, const char *key_path,
                        struct vt_registry *registry, struct vt_err *err)
{
    struct vt_client_args args = {.endpoint = bench->net->nodes[0].api};
    const struct vt_module *module = NULL;
    struct vt_client *client = NULL;
    const struct vt_signature *scheme = NULL; /* of who gives */
    struct vt_keyfile *file = NULL;
    struct vt_secret *secret = NULL;
    uint32_t decimals = 0;
    vt_status status = vt_client_new(&args, &client, err);

    if (status == VT_OK) {
        status = vt_registry_load(registry, "schnorr", VT_KIND_SIGNATURE,
                                  &module, err);
    }
    if (status == VT_OK) {
        scheme = module->signature;
        status = vt_registry_load(registry, bench->stem, VT_KIND_SIGNATURE,
                                  &module, err);
    }
    if (status == VT_OK) {
        bench->scheme = module->signature;
        status = vt_bench_make_senders(bench, err);
    }
    if (status == VT_OK) {
        status = ask_chain(bench, client, &decimals, err);
    }
    if (status == VT_OK) {
        status = vt_keyfile_read(key_path, &file, err);
    }
    if (status == VT_OK) {
        status =
            vt_keyfile_unlock(file, vt_view_of(NULL, 0), scheme, &secret, err);
    }
    if (status == VT_OK) {
        struct from from = {.scheme = scheme,
                            .sk = vt_secret_view(secret).ptr,
                            .pk = vt_view_of(file->pk, file->pk_len)};

        status = ask_nonce(bench, client, &file->address, &from.nonce, err);
        if (status == VT_OK) {
            status =
                bench->accounts > VT_BENCH_SENDERS
                    ? send_through_funders(bench, client, &from, decimals, err)
                    : send_grants(bench, client, &from, decimals, err);
        }
    }
    vt_secret_free(secret);
    vt_keyfile_free(file);
    vt_client_free(client);
    return status;
}

/* ---- signing ------------------------------------------------------------- */

struct part {
    pthread_t thread;
    struct vt_bench *bench;
    struct vt_progress *progress; /* of the first part only */
    size_t first, step;
    vt_status status;
};

vt_status vt_bench_sign_one(struct vt_bench *bench, size_t i)
{
    const struct vt_bench_account *a = &bench->senders[i % bench->accounts];
    const struct vt_bench_account *to =
        bench->payees != NULL ? &bench->payees[i]
                              : &bench->senders[(i + 7) % bench->accounts];
    struct from from = {.scheme = bench->scheme,
                        .sk = bench->signer != NULL ? NULL : a->sk,
                        .index = i,
                        .pk = vt_view_of(a->pk, bench->scheme->pk_len),
                        .nonce = i / bench->accounts};
    SCOPED_BUF raw = VT_BUF_INIT(TX_MAX);
    struct vt_bench_tx *tx = &bench->txs[i % bench->count];
    struct vt_tx decoded;
    uint8_t *at = bench->bytes + i % bench->count * TX_MAX;
    vt_status status = make_transfer(
        bench, &from, &to->address,
        bench->payees != NULL ? bench->grant : vt_amount_u64(1 + i % 1000),
        &raw);

    if (status == VT_OK) {
        memcpy(at, raw.data, raw.len);
        tx->raw = at;
        tx->sender = (uint32_t)(i % bench->accounts);
        tx->len = (uint32_t)raw.len;
        status = vt_tx_decode(vt_view_of(at, raw.len), &decoded, NULL);
        tx->id = decoded.id;
    }
    return status;
}

static void *sign_part(void *arg)
{
    struct part *p = arg;

    for (size_t i = p->first; i < p->bench->count && p->status == VT_OK;
         i += p->step) {
        if (vt_interrupted) {
            p->status = VT_E_STATE;
            break;
        }
        p->status = p->bench->mix != NULL ? vt_bench_mix_sign(p->bench, i)
                                          : vt_bench_sign_one(p->bench, i);
        if (p->progress != NULL) {
            vt_progress_update(p->progress, i);
        }
    }
    return NULL;
}

static vt_status sign_all(struct vt_bench *bench, struct vt_progress *progress)
{
    struct part parts[2] = {{.bench = bench, .step = 2, .progress = progress},
                            {.bench = bench, .first = 1, .step = 2}};
    int threads =
        pthread_create(&parts[1].thread, NULL, sign_part, &parts[1]) == 0;

    (void)sign_part(&parts[0]);
    if (threads) {
        (void)pthread_join(parts[1].thread, NULL);
    } else {
        (void)sign_part(&parts[1]);
    }
    return parts[0].status == VT_OK ? parts[1].status : parts[0].status;
}

vt_status vt_bench_sign(struct vt_bench *bench, struct vt_progress *progress,
                        struct vt_err *err)
{
    static const uint8_t seed[16] = "bench";
    uint32_t rate = bench->rate == 0 ? VT_BENCH_RATE_MAX : bench->rate;
    vt_status status;

    if (bench->signer != NULL) { /* Each place keeps to one sender. */
        bench->count = (size_t)(PLACES / bench->accounts + 1) * bench->accounts;
    } else if (bench->count == 0) {
        bench->count = (size_t)rate * bench->seconds;
        if (bench->rate == 0 && bench->count < bench->accounts) {
            bench->count = bench->accounts;
        }
    }
    bench->txs = vt_alloc_array(bench->count + 1, sizeof *bench->txs);
    bench->bytes = vt_alloc_array(bench->count + 1, TX_MAX);
    bench->by_id = vt_map_new(32, bench->count + 1, seed);
    if (bench->txs == NULL || bench->bytes == NULL || bench->by_id == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for %zu transactions",
                          bench->count);
    }
    if (bench->signer != NULL) {
        return VT_OK;
    }
    if (bench->mix != NULL) {
        vt_bench_mix_plan(bench);
    }
    status = sign_all(bench, progress);
    for (size_t i = 0; i < bench->count && status == VT_OK; i++) {
        status =
            vt_map_put(bench->by_id, bench->txs[i].id.b, &bench->txs[i], NULL);
    }
    return status == VT_OK
               ? VT_OK
               : vt_err_set(err, status, "transactions cannot be signed: %s",
                            vt_status_text(status));
}

void vt_bench_free(struct vt_bench *bench)
{
    vt_map_free(bench->by_id);
    vt_free(bench->txs);
    vt_free(bench->bytes);
    vt_free(bench->signer);
    vt_free(bench->mix);
    if (bench->senders != NULL) {
        vt_wipe(bench->senders, bench->accounts * sizeof *bench->senders);
    }
    vt_free(bench->senders);
}
