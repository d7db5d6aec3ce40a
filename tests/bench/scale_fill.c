/* SPDX-License-Identifier: Apache-2.0
 *
 * scale_fill.c - the fast path of scale.py. It adds accounts to the state store
 * of a stopped chain that has no block yet, and prints signed payments between
 * uniformly random ones, as one JSON-RPC batch on each line.
 *
 *   scale_fill PLUGIN FOLDER ACCOUNTS PAYMENTS [new]
 *
 * Only the accounts that pay have a key. The tokens come from a genesis
 * account. With `new`, each payment goes to an account that does not exist yet.
 */
#include "api/client.h"
#include "base/alloc.h"
#include "base/bytes.h"
#include "base/rng.h"
#include "base/status.h"
#include "chain/log/loading.h"
#include "config/option.h"
#include "modules/bank/bank.h"

#include <stdio.h>
#include <stdlib.h>

#define BALANCE 100000u
#define TX_MAX 512u

struct payer {
    uint8_t sk[64], pk[64];
    uint64_t nonce;
};

static struct vt_err err = VT_ERR_INIT;
static const struct vt_signature *scheme;
static struct payer **payers; /* by account; NULL if it never pays */
static uint64_t payer_count;

static void must(int is_good, const char *what)
{
    if (!is_good) {
        (void)fprintf(stderr, "scale_fill: %s: %s\n", what, err.text);
        exit(1);
    }
}

static void address_of(uint64_t account, struct vt_address *out)
{
    const struct payer *p = account < payer_count ? payers[account] : NULL;

    vt_address_from_key((uint8_t)scheme->code,
                        p != NULL ? vt_view_of(p->pk, scheme->pk_len)
                                  : vt_view_of(&account, sizeof account),
                        out);
}

/* The same sequence is drawn again for the payments. */
static void make_payers(uint64_t accounts, uint64_t payments)
{
    struct vt_rng rng;

    payers = vt_alloc_array(accounts, sizeof(struct payer *));
    must(payers != NULL, "memory");
    payer_count = accounts;
    vt_rng_init(&rng, 1);
    for (uint64_t i = 0; i < payments; i++) {
        struct payer **p = &payers[vt_rng_below(&rng, accounts)];
        struct vt_hash seed[2] = {0};

        /* Consecutive secret keys have equal sums, which real keys never have.
         * They would make batch verification fall back to single checks. */
        vt_hash_plain(&i, sizeof i, seed);
        if (*p == NULL) {
            *p = vt_alloc(sizeof **p);
            must(*p != NULL && scheme->keypair((const void *)seed, (*p)->sk,
                                               (*p)->pk) == VT_OK,
                 "a key");
        }
    }
}

/* ---- the accounts -------------------------------------------------------- */

struct funder {
    struct vt_amount needed;
    struct vt_hash key;
    struct vt_account account;
    int is_found;
};

static int find_funder(void *ctx, const struct vt_hash *key,
                       struct vt_view value)
{
    struct funder *f = ctx;

    f->key = *key;
    f->is_found = vt_account_decode(value, &f->account) == VT_OK &&
                  vt_amount_is_zero(f->account.gas) &&
                  vt_amount_sub(f->account.token, f->needed, &f->account.token);
    return f->is_found;
}

static void put_account(struct vt_loading *l, const struct vt_hash *key,
                        const struct vt_account *account)
{
    struct vt_buf value = VT_BUF_INIT(TX_MAX);

    must(vt_account_encode(account, &value) == VT_OK, "an account");
    vt_loading_put(l, VT_LEDGER_ASSET, vt_view_of(key, sizeof *key),
                   vt_buf_view(&value));
    vt_buf_fini(&value);
}

static int by_bytes(const void *a, const void *b)
{
    return memcmp(a, b, sizeof(struct vt_hash));
}

static void fill(const struct vt_store *ledger, uint64_t accounts,
                 struct vt_hash *chain_id)
{
    const struct vt_account account = {.token = vt_amount_u64(BALANCE)};
    struct funder funder = {.needed = vt_amount_u64(accounts * BALANCE)};
    struct vt_pages pages = {.ledger = ledger, .cache_bytes = 16u << 20};
    struct vt_hash *keys = vt_alloc_array(accounts, sizeof *keys);
    struct vt_checkpoint point;
    struct vt_loading l;

    must(keys != NULL, "memory");
    must(vt_checkpoint_read(ledger, &point) == VT_OK && point.tip.height == 0 &&
             vt_pages_open(&pages, &point, &err) == VT_OK,
         "a state store at genesis");
    vt_state_walk(point.tip.state, VT_LEDGER_ASSET, find_funder, &funder);
    vt_state_unref(point.tip.state);
    must(funder.is_found, "a genesis account with enough tokens");
    for (uint64_t i = 0; i < accounts; i++) {
        struct vt_address address;

        address_of(i, &address);
        vt_account_key(&address, &keys[i]);
    }
    qsort(keys, accounts, sizeof *keys, by_bytes);
    vt_loading_begin(&l, &pages, &point, &err);
    put_account(&l, &funder.key, &funder.account);
    for (uint64_t i = 0; i < accounts; i++) {
        put_account(&l, &keys[i], &account);
    }
    must(vt_loading_end(&l, NULL) == VT_OK, "loading");
    *chain_id = point.tip.id;
    vt_state_unref(point.tip.state);
    vt_pages_close(&pages);
    vt_free(keys);
}

/* ---- the payments -------------------------------------------------------- */

static void print_payment(const struct vt_hash *chain_id, struct payer *from,
                          uint64_t to, uint64_t number)
{
    struct vt_tx_transfer transfer = {.amount = vt_amount_u64(1)};
    struct vt_buf body = VT_BUF_INIT(TX_MAX);
    struct vt_buf raw = VT_BUF_INIT(TX_MAX);
    struct vt_tx tx = {.version = VT_TX_VERSION,
                       .chain_id = *chain_id,
                       .scheme = (uint8_t)scheme->code,
                       .pk = vt_view_of(from->pk, scheme->pk_len),
                       .nonce = from->nonce++,
                       .kind = VT_TX_TRANSFER};
    char hex[2 * TX_MAX + 1];
    struct vt_hash digest;
    uint32_t sig_len = 0;
    uint8_t sig[256];

    address_of(to, &transfer.to);
    must(vt_tx_transfer_encode(&transfer, &body) == VT_OK, "a transfer");
    tx.payload = vt_buf_view(&body);
    must(vt_tx_encode_unsigned(&tx, &raw) == VT_OK, "a transaction");
    vt_tx_sign_hash(vt_buf_view(&raw), &digest);
    must(scheme->sign(from->sk, digest.b, sig, &sig_len) == VT_OK &&
             vt_tx_append_sig(&raw, vt_view_of(sig, sig_len)) == VT_OK,
         "a signature");
    vt_hex_encode(raw.data, raw.len, hex);
    (void)printf("{\"jsonrpc\":\"2.0\",\"id\":%u,\"method\":\"tx.submit\","
                 "\"params\":{\"chain\":\"main\","
                 "\"raw\":\"%s\",\"wait\":\"received\"}}",
                 (unsigned)number, hex);
    vt_buf_fini(&body);
    vt_buf_fini(&raw);
}

static void print_payments(const struct vt_hash *chain_id, uint64_t accounts,
                           uint64_t payments, int to_new)
{
    struct vt_rng from;
    struct vt_rng to;

    vt_rng_init(&from, 1);
    vt_rng_init(&to, 2);
    for (uint64_t i = 0; i < payments; i++) {
        const uint64_t number = i % VT_CLIENT_BATCH_MAX;

        (void)putchar(number == 0 ? '[' : ',');
        print_payment(chain_id, payers[vt_rng_below(&from, accounts)],
                      to_new ? accounts + i : vt_rng_below(&to, accounts),
                      number);
        if (number + 1 == VT_CLIENT_BATCH_MAX || i + 1 == payments) {
            (void)puts("]");
        }
    }
}

/* ---- the plugins --------------------------------------------------------- */

static struct vt_store open_store(struct vt_registry *registry,
                                  const char *plugin, const char *dir)
{
    struct vt_host_args args = {.kind = VT_KIND_STORAGE,
                                .host_name = "scale_fill",
                                .chain_name = "main"};
    struct vt_options *options;
    struct vt_store store;
    struct vt_cfg cfg;
    char section[64];

    (void)snprintf(section, sizeof section, "storage.%s", plugin);
    must(vt_registry_load(registry, plugin, VT_KIND_STORAGE, &args.module,
                          &err) == VT_OK &&
             vt_options_new(section, args.module->desc.keys, "/", &options,
                            &err) == VT_OK,
         plugin);
    vt_options_cfg(options, &cfg);
    store.table = args.module->storage;
    must(store.table->open(vt_host_new(&args), &cfg, dir, &store.db, &err) ==
             VT_OK,
         dir);
    return store;
}

int main(int argc, char **argv)
{
    const struct vt_registry_policy policy = {.path = getenv("VT_PLUGIN_PATH"),
                                              .trust_any_owner = 1};
    const int to_new = argc == 6 && strcmp(argv[5], "new") == 0;
    const int has_sizes = argc == 5 || to_new;
    const uint64_t accounts = has_sizes ? strtoull(argv[3], NULL, 10) : 0;
    const uint64_t payments = has_sizes ? strtoull(argv[4], NULL, 10) : 0;
    struct vt_store ledger[VT_LEDGER_COUNT];
    const struct vt_module *schnorr;
    struct vt_registry *registry;
    struct vt_hash chain_id;

    must(accounts > 0 && policy.path != NULL,
         "usage: VT_PLUGIN_PATH=... scale_fill PLUGIN FOLDER ACCOUNTS "
         "PAYMENTS [new]");
    must(vt_registry_new(&policy, &registry, &err) == VT_OK &&
             vt_registry_load(registry, "schnorr", VT_KIND_SIGNATURE, &schnorr,
                              &err) == VT_OK,
         "schnorr");
    scheme = schnorr->signature;
    ledger[0] = open_store(registry, argv[1], argv[2]);
    ledger[1] = ledger[2] = ledger[3] = ledger[0];
    make_payers(accounts, payments);
    fill(ledger, accounts, &chain_id);
    ledger[0].table->close(ledger[0].db);
    print_payments(&chain_id, accounts, payments, to_new);
    return fflush(stdout) != 0;
}
