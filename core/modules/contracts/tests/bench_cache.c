/* SPDX-License-Identifier: Apache-2.0
 *
 * bench_cache.c - the memory that 10,000 different contracts add to a node
 * whose caches are small. The stored code itself is not counted.
 *
 * Usage: bench_cache PLUGIN_FOLDER PACKAGE, the counter of a compiled language.
 */
#include "base/bytes.h"
#include "base/file.h"
#include "base/status.h"
#include "chain/setup.h"
#include "modules/contracts/contracts.h"

#include <stdio.h>
#include <stdlib.h>
#include <sys/resource.h>

#define CONTRACTS 10000u
#define PER_BLOCK 50u
#define CACHES_MIB 32 /* `cache` and `pool_size` together */
#define STATE_MIB 24  /* for the contracts' entries and storage */

static const char genesis[] =
    "[chain]\nname = bench\nrules = 2\nconsensus = pbft\nengines = wasm\n"
    "genesis_time = 1800000000000\n"
    "[contracts]\nblock_gas = 1000000000\ncache = 16MiB\n"
    "[engine.wasm]\nmode = dynamic\npool_size = 16MiB\n"
    "[economy]\ntoken_supply = 1\n[validators]\nnode1 = "
    "ecd5536b71bdb1dea5352e86539ffa573a5ec28020e1a8a10310b30fb024b5ff\n"
    "[genesis]\nvt1qxlq8e9jlvenqa9urtgv8ykr4pqh3cu8gv47lfpc = 1 BVC\n";

enum phase { UPLOAD, DEPLOY, CALL };

static struct vt_buf package = VT_BUF_INIT(VT_TX_MAX);
static struct vt_setup *setup;
static struct vt_state *state;
static uint64_t nonce;

static void must(int condition, const char *problem)
{
    if (!condition) {
        (void)fprintf(stderr, "bench_cache: %s\n", problem);
        exit(EXIT_FAILURE);
    }
}

static void send(struct vt_exec *x, enum phase phase, uint32_t number)
{
    struct vt_tx tx = {
        .scheme = 1, .nonce = nonce++, .sender = {{1}}, .gas_limit = 10000000};
    struct vt_tx_upload upload = {.size = (uint32_t)package.len,
                                  .data = vt_buf_view(&package)};
    struct vt_tx_invoke invoke = {
        .act = phase == DEPLOY ? VT_INVOKE_DEPLOY : VT_INVOKE_CALL,
        .input = vt_view_str(phase == DEPLOY ? "" : "[\"add\",1]")};
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);
    uint32_t code;

    must(package.data != NULL, "the package is empty");
    vt_put_u32(package.data + package.len - 4, number);
    vt_hash_plain(package.data, package.len, &upload.file);
    invoke.code = upload.file;
    vt_contract_address(&tx.sender, CONTRACTS + number, &invoke.contract);
    tx.kind = phase == UPLOAD ? VT_TX_UPLOAD : VT_TX_INVOKE;
    (void)(phase == UPLOAD ? vt_tx_upload_encode(&upload, &payload)
                           : vt_tx_invoke_encode(&invoke, &payload));
    tx.payload = vt_buf_view(&payload);
    must(vt_exec_tx(x, &tx, &code) == VT_OK, "the ledger failed");
    must(code == VT_TX_DONE, vt_tx_code_text(code));
    vt_buf_fini(&payload);
}

/* Returns the peak memory so far, in MiB. */
static long run_phase(enum phase phase)
{
    struct vt_exec_block block = {
        .height = 1, .time_ms = 1800000000000, .parent_time_ms = 1800000000000};
    struct rusage usage;

    for (uint32_t number = 0; number < CONTRACTS;) {
        const struct vt_receipt *receipts;
        struct vt_hash root;
        struct vt_exec *x;
        size_t count;

        must(vt_exec_new(setup->rules, state, &block, &x) == VT_OK,
             "no memory");
        vt_state_unref(state);
        do {
            send(x, phase, number++);
        } while (number % PER_BLOCK != 0);
        must(vt_exec_finish(x, &state, &receipts, &count, &root) == VT_OK,
             "the ledger failed");
        vt_exec_free(x);
    }
    must(getrusage(RUSAGE_SELF, &usage) == 0, "getrusage failed");
    return usage.ru_maxrss / 1024;
}

int main(int argc, char **argv)
{
    /* A custom section, whose last four bytes tell the packages apart. */
    static const uint8_t section[] = {0, 5, 0, 0, 0, 0, 0};
    struct vt_registry_policy policy = {.trust_any_owner = 1};
    struct vt_setup_args args = {.config_path = "bench",
                                 .config_text = vt_view_str(genesis),
                                 .host_name = "bench"};
    struct vt_err err = VT_ERR_INIT;
    long before;
    long growth;

    must(argc == 3 && vt_file_read(argv[2], &package) == 0,
         "run this through `make bench-contracts`");
    policy.path = argv[1];
    must(vt_buf_put(&package, section, sizeof section) == VT_OK &&
             vt_registry_new(&policy, &args.registry, &err) == VT_OK &&
             vt_setup_new(&args, &setup, &err) == VT_OK &&
             vt_rules_genesis(setup->rules, &state, &err) == VT_OK,
         err.text);
    before = run_phase(UPLOAD);
    (void)run_phase(DEPLOY);
    (void)run_phase(CALL);
    growth = run_phase(CALL) - before;
    (void)printf(
        "%u contracts, each called twice, add %ld MiB. The target is %d MiB "
        "of caches and %d of state.\n",
        CONTRACTS, growth, CACHES_MIB, STATE_MIB);
    return growth <= CACHES_MIB + STATE_MIB ? EXIT_SUCCESS : EXIT_FAILURE;
}
