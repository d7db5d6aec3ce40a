/* SPDX-License-Identifier: Apache-2.0
 *
 * blocks.c - stores the chains of a ledger simulation, and executes them again.
 *
 * Usage: blocks record WORKLOAD SEED STEPS
 *        blocks replay FILE...
 *        blocks store FILE INI FOLDER
 *
 * The first writes SEED-CHAIN.blocks, and prints the kinds that the model saw
 * succeed. The second prints the kind and result code of each transaction,
 * and writes its outcome and its postings to outcomes.jsonl for outcomes.py.
 * The third also keeps the blocks in the log that INI names, in the absolute
 * FOLDER, so that a node can serve the chain.
 *
 * A file has a chain's genesis file and its last state root, and then each
 * block and its seal, all with their lengths in front. A replay makes the
 * checks of a node that catches up, and uses none of the generators.
 */
#include "api/outcome/outcome.h"
#include "api/show.h"
#include "api/show_posting.h"
#include "base/alloc.h"
#include "base/file.h"
#include "base/status.h"
#include "chain/import.h"
#include "chain/setup.h"
#include "json/json_line.h"
#include "modules/contracts/sim/checker.h"
#include "modules/contracts/sim/relay.h"
#include "net/runner.h"
#include "node/stores.h"
#include "sim/cluster.h"
#include "sim/ledger/run.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define FILE_MAX (64u << 20)

static struct vt_err err = VT_ERR_INIT;
static char place[300]; /* for messages */

static void require(vt_status status)
{
    if (status != VT_OK) {
        (void)fprintf(stderr, "%s: %s (status %d)\n", place, err.text,
                      (int)status);
        exit(1);
    }
}

/* ---- recording ----------------------------------------------------------- */

/* A run may have destroyed some of the nodes. */
static struct vt_chain *longest_chain(const struct sim_cluster *cluster)
{
    const struct sim_node *best = NULL;

    for (uint32_t i = 0; i < cluster->slots; i++) {
        const struct sim_node *node = &cluster->nodes[i];

        if (node->up &&
            (best == NULL || node->final_height > best->final_height)) {
            best = node;
        }
    }
    return best == NULL ? NULL : best->chain;
}

static void save_chain(void *ctx, const struct sim_cluster *cluster)
{
    struct vt_chain *chain = longest_chain(cluster);
    struct vt_buf file = VT_BUF_INIT(FILE_MAX);
    struct vt_buf part = VT_BUF_INIT(FILE_MAX);
    struct vt_chain_status now;
    char path[100];

    (void)ctx;
    require(chain == NULL ? vt_err_set(&err, VT_E_STATE, "no node is up")
                          : VT_OK);
    vt_chain_get_status(chain, &now);
    cluster->args->write_config(cluster->args->ctx, cluster, &part);
    (void)vt_buf_put_var(&file, vt_buf_view(&part));
    (void)vt_buf_put_var(&file, vt_view_of(now.state_root.b, VT_HASH_LEN));
    for (uint64_t height = 1; height <= now.executed_height; height++) {
        struct vt_block *block;

        part.len = 0;
        require(vt_chain_block(chain, height, &block, &part));
        (void)vt_buf_put_var(&file, block->raw);
        (void)vt_buf_put_var(&file, vt_buf_view(&part));
        vt_block_unref(block);
    }
    (void)snprintf(path, sizeof path, "%" PRIu64 "-%s.blocks",
                   cluster->args->seed, now.name);
    require(vt_file_write(path, &file, 0666, &err));
    vt_buf_fini(&part);
    vt_buf_fini(&file);
}

static void record(struct vt_registry *registry, const char *workload,
                   const char *seed, const char *steps)
{
    static struct vt_lsim_selection selection;
    static struct vt_lsim_scenario scenario;
    static struct vt_lsim_result result;
    const struct vt_lsim_args args = {
        .registry = registry, .selection = &selection, .on_end = save_chain};
    struct vt_sim_scenario *s = &scenario.sim;

    (void)snprintf(place, sizeof place, "seed %s of %s", seed, workload);
    vt_sim_scenario_init(s);
    /* Raft has the shortest seals. */
    (void)snprintf(s->engine, sizeof s->engine, "raft");
    s->seed = strtoull(seed, NULL, 10);
    s->txs = (uint32_t)strtoul(steps, NULL, 10);
    s->real_crypto = 1;
    require(vt_lsim_select(workload, &selection, &err));
    require(vt_lsim_run(&scenario, &args, &result, &err));
    if (result.violation[0] != '\0') {
        require(vt_err_set(&err, VT_E_STATE, "%s", result.violation));
    }
    for (uint32_t k = 0; k < VT_LSIM_KINDS; k++) {
        if (result.kinds[k].done > 0) {
            (void)printf("%s done\n", vt_lsim_kinds[k].name);
        }
    }
    vt_sim_scenario_fini(s);
}

/* ---- replaying ----------------------------------------------------------- */

static struct vt_buf outcomes = VT_BUF_INIT(FILE_MAX);

static int admit(void *ctx, const struct vt_block *block,
                 const struct vt_state *after)
{
    (void)block;
    vt_state_root(after, ctx);
    return 1;
}

static void note_outcome(const struct vt_rules *rules,
                         const struct vt_state *state,
                         const struct vt_tx_outcome *outcome)
{
    const struct vt_posting_origin origin = {VT_POSTED_BY_TRANSACTION,
                                             outcome->index};
    struct vt_json_line line;
    const struct vt_describe d = {vt_json_line_begin(&line, &outcomes), rules,
                                  state, NULL};

    vt_describe_tx(&d, "tx", outcome->tx);
    vt_show_receipt(d.json, rules, outcome->receipt);
    vt_show_outcome(&d, "outcome", outcome);
    vt_show_postings_of(
        &d, (struct vt_posting_reader){.rest = outcome->postings}, origin, 0);
    vt_json_line_end(&line);
    require(vt_buf_put_u8(&outcomes, '\n'));
}

static void print_results(struct vt_chain *chain, const struct vt_block *block)
{
    struct vt_buf postings = VT_BUF_INIT(VT_POSTINGS_MAX);
    struct vt_chain_status now;
    uint64_t height;
    struct vt_state *state = vt_chain_state(chain, &height);

    vt_chain_get_status(chain, &now);
    require(vt_chain_postings(chain, block->header.height, &postings));
    for (uint32_t i = 0; i < block->header.tx_count; i++) {
        struct vt_tx_status found;

        require(vt_chain_tx(chain, &block->txs[i].id, &found));
        note_outcome(now.rules, state,
                     &(struct vt_tx_outcome){.tx = &block->txs[i],
                                             .receipt = &found.receipt,
                                             .postings = vt_buf_view(&postings),
                                             .index = i,
                                             .payments_max = VT_PAYMENTS_MAX});
        for (uint32_t k = 0; k < VT_LSIM_KINDS; k++) {
            if (found.where == VT_TX_FINAL &&
                vt_lsim_kinds[k].number == block->txs[i].kind) {
                (void)printf("%s %s\n", vt_lsim_kinds[k].name,
                             vt_tx_code_name(found.receipt.code));
            }
        }
    }
    vt_state_unref(state);
    vt_buf_fini(&postings);
}

/* A header has the roots of the state and of the receipts before it. So the
 * last block's results are not printed, and its state root is stored apart. */
static void import_blocks(struct vt_chain *chain, const char *path,
                          struct vt_rd *rd)
{
    const struct vt_view last_root = vt_rd_var(rd, VT_HASH_LEN);
    struct vt_chain_status genesis;
    struct vt_hash root;

    vt_chain_get_status(chain, &genesis);
    root = genesis.state_root;
    for (uint64_t height = 1; rd->left > 0; height++) {
        struct vt_block *block;

        (void)snprintf(place, sizeof place, "%s, block %" PRIu64, path, height);
        require(vt_block_decode(vt_rd_var(rd, FILE_MAX), &block, &err));
        require(vt_chain_import_block(chain, block, vt_rd_var(rd, VT_SEAL_MAX),
                                      admit, &root, &err));
        if (rd->left > 0) {
            print_results(chain, block);
        }
        vt_block_unref(block);
    }
    if (!vt_view_eq(last_root, vt_view_of(root.b, VT_HASH_LEN))) {
        require(vt_err_set(&err, VT_E_INVALID, "it gives another state root"));
    }
}

/* A node follows only the recoveries that its operator has installed. */
static void install_recoveries(struct vt_setup *setup, struct vt_rd rd)
{
    (void)vt_rd_var(&rd, VT_HASH_LEN);
    while (rd.left > 0) {
        const struct vt_view raw = vt_rd_var(&rd, FILE_MAX);
        const struct vt_view seal = vt_rd_var(&rd, VT_SEAL_MAX);
        struct vt_recovery *r;

        require(raw.len == 0 ? VT_E_CORRUPT : VT_OK);
        if (!vt_seal_is_recovery(seal)) {
            continue;
        }
        r = vt_alloc(sizeof *r);
        require(r == NULL ? VT_E_NOMEM : VT_OK);
        *r = (struct vt_recovery){setup->recoveries, NULL,
                                  VT_BUF_INIT(VT_SEAL_MAX)};
        setup->recoveries = r;
        require(vt_block_decode(raw, &r->block, &err));
        require(vt_buf_put(&r->seal, seal.ptr, seal.len));
    }
}

static void run_chain(const struct vt_setup *setup, const char *path,
                      struct vt_rd *rd, const char *folder)
{
    const struct vt_runner_args runner_args = {.name = "replay"};
    struct vt_stores stores = {.setup = setup, .dir = folder};
    struct vt_chain_args args = vt_setup_chain_args(setup);
    struct vt_sim_disk *log = vt_sim_disk_new(NULL);
    struct vt_sim_disk *state = vt_sim_disk_new(NULL);
    struct vt_runner *runner;
    struct vt_chain *chain;

    require(log == NULL || state == NULL ? VT_E_NOMEM : VT_OK);
    require(vt_runner_new(&runner_args, &runner, &err));
    args.keeps_postings = 1;
    args.world = vt_runner_world(runner);
    args.log = (struct vt_store){&vt_sim_disk_table, vt_sim_disk_db(log)};
    if (folder != NULL) {
        require(vt_stores_open(&stores, VT_STORE_LOG, VT_STORE_LEDGER, &err));
        args.log = stores.set.at[VT_STORE_LOG];
    }
    for (int i = 0; i < VT_LEDGER_COUNT; i++) {
        args.ledger[i] =
            (struct vt_store){&vt_sim_disk_table, vt_sim_disk_db(state)};
    }
    require(vt_chain_new(&args, &chain, &err));
    require(vt_chain_open(chain, NULL, NULL, &err));
    import_blocks(chain, path, rd);
    require(vt_chain_import_sync(chain, &err));
    vt_chain_free(chain);
    vt_stores_fini(&stores);
    vt_runner_free(runner);
    vt_sim_disk_free(state);
    vt_sim_disk_free(log);
}

/* `ini` and `folder` are NULL unless the blocks are to be kept. */
static void replay(struct vt_registry *registry, const char *path,
                   const char *ini, const char *folder)
{
    struct vt_setup_args args = {
        .config_path = path, .host_name = "blocks", .registry = registry};
    struct vt_buf file = VT_BUF_INIT(FILE_MAX);
    struct vt_setup *setup;
    struct vt_rd rd;

    (void)snprintf(place, sizeof place, "%s", path);
    if (vt_file_read(path, &file) != 0) {
        require(vt_err_set(&err, VT_E_IO, "it cannot be read"));
    }
    vt_rd_init(&rd, vt_buf_view(&file));
    args.config_text = vt_rd_var(&rd, FILE_MAX);
    if (ini != NULL) {
        args.config_path = ini;
        args.config_text = (struct vt_view){};
    }
    require(vt_setup_new(&args, &setup, &err));
    install_recoveries(setup, rd);
    run_chain(setup, path, &rd, folder);
    vt_setup_free(setup);
    vt_buf_fini(&file);
}

int main(int argc, char **argv)
{
    const struct vt_registry_policy policy = {
        .path = getenv("VT_TEST_PLUGIN_DIR"), .trust_any_owner = 1};
    const int records = argc == 5 && strcmp(argv[1], "record") == 0;
    const int stores = argc == 5 && strcmp(argv[1], "store") == 0;
    const int replays = argc >= 3 && strcmp(argv[1], "replay") == 0;
    const struct vt_module *module;
    struct vt_registry *registry;

    if (!records && !stores && !replays) {
        (void)fputs("usage: blocks record WORKLOAD SEED STEPS\n"
                    "       blocks replay FILE...\n"
                    "       blocks store FILE INI FOLDER\n",
                    stderr);
        return 2;
    }
    require(vt_registry_new(&policy, &registry, &err));
    require(vt_registry_add(registry, &vt_relay_plugin, &module, &err));
    require(vt_registry_add(registry, &vt_checker_plugin, &module, &err));
    if (records) {
        record(registry, argv[2], argv[3], argv[4]);
    }
    if (stores) {
        replay(registry, argv[2], argv[3], argv[4]);
    }
    for (int i = 2; replays && i < argc; i++) {
        replay(registry, argv[i], NULL, NULL);
    }
    if (replays) {
        require(vt_file_write("outcomes.jsonl", &outcomes, 0666, &err));
    }
    vt_buf_fini(&outcomes);
    vt_registry_free(registry);
    return 0;
}
