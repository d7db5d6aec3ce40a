/* SPDX-License-Identifier: Apache-2.0
 *
 * check_epochs.c - past epochs hold no virtual machines or loaded code that
 * they do not need.
 */
#include "base/alloc.h"
#include "base/status.h"
#include "chain/epoch/epochs.h"
#include "modules/contracts/tests/harness.h"
#include "modules/governance/amendment.h"
#include "plugin/registry.h"

#include <stdlib.h>
#include <unistd.h>

static const char genesis[] =
    "[chain]\nname = t\nrules = 2\nconsensus = pbft\nengines = wasm\n"
    "genesis_time = 1800000000000\n[engine.wasm]\nmode = dynamic\n"
    "[economy]\ntoken_supply = 1\n[validators]\nnode1 = "
    "ecd5536b71bdb1dea5352e86539ffa573a5ec28020e1a8a10310b30fb024b5ff\n"
    "[genesis]\nvt1qxlq8e9jlvenqa9urtgv8ykr4pqh3cu8gv47lfpc = 1 BVC\n";

static struct vt_setup *amend(const struct vt_setup *before, uint32_t version,
                              const char *assignment)
{
    struct vt_buf text = VT_BUF_INIT(VT_TX_MAX);
    struct vt_err err = VT_ERR_INIT;
    struct vt_setup *after = NULL;

    vt_amendment_begin(version, &text);
    ck_assert_msg(
        vt_amendment_add(vt_view_str(assignment), &text, &err) == VT_OK &&
            vt_setup_amend(
                &before->parts_args, before->config, before->rules,
                &(struct vt_tx_switch){.engine = vt_view_str(VT_AMENDMENT_NAME),
                                       .options = vt_buf_view(&text)},
                &after, &err) == VT_OK,
        "%s", err.text);
    vt_buf_fini(&text);
    return after;
}

START_TEST(only_a_change_that_concerns_the_machines_makes_new_ones)
{
    static const struct {
        uint32_t version;
        const char *assignment;
        size_t live_sets;
    } changes[] = {{2, "economy.burn_max=1", 1},
                   {2, "contracts.block_gas=200000000", 1},
                   {3, "economy.burn_max=2", 2},
                   {3, "economy.burn_max=3", 2}};
    enum { COUNT = sizeof changes / sizeof changes[0] };
    const struct vt_registry_policy policy = {
        .path = getenv("VT_TEST_PLUGIN_DIR"), .trust_any_owner = 1};
    struct vt_setup_args args = {.config_path = "t.ini",
                                 .config_text = vt_view_str(genesis),
                                 .host_name = "test"};
    struct vt_setup *setups[COUNT + 1];
    struct vt_err err = VT_ERR_INIT;
    const struct vt_machines *newest;
    size_t live_sets = 1;

    ck_assert_msg(vt_registry_new(&policy, &args.registry, &err) == VT_OK &&
                      vt_setup_new(&args, &setups[0], &err) == VT_OK,
                  "%s", err.text);
    newest = setups[0]->machines;
    for (size_t i = 0; i < COUNT; i++) {
        struct vt_setup *s = setups[i + 1] =
            amend(setups[i], changes[i].version, changes[i].assignment);

        live_sets += s->machines != NULL;
        newest = s->machines != NULL ? s->machines : newest;
        ck_assert_uint_eq(live_sets, changes[i].live_sets);
        ck_assert_ptr_eq(vt_rules_machines(s->rules), newest);
    }
    for (size_t i = 0; i <= COUNT; i++) {
        vt_setup_free(setups[i]);
    }
    vt_registry_free(args.registry);
}
END_TEST

/* Readiness, the start of an epoch and the start of a node all ask this. */
START_TEST(an_old_vm_for_webassembly_cannot_run_rule_version_3)
{
    static const struct {
        const char *bytecode;
        uint64_t runtime_max;
        uint32_t version;
        vt_status status;
    } cases[] = {{"wasm", 0, 2, VT_OK},
                 {"wasm", 0, 3, VT_E_UNSUPPORTED},
                 {"wasm", 32u << 20, 3, VT_OK},
                 {"other", 0, 3, VT_OK}};

    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        const struct vt_vm_table vm = {.bytecode = cases[i].bytecode,
                                       .runtime_max = cases[i].runtime_max};
        const struct vt_module module = {.stem = "old", .vm = &vm};
        const struct vt_rules rules = {.version = cases[i].version};
        struct vt_err err = VT_ERR_INIT;

        ck_assert_int_eq(vt_setup_runs(&module, &rules, 0, &err),
                         cases[i].status);
        ck_assert(cases[i].status == VT_OK ||
                  strstr(err.text, "install the plugin that matches") != NULL);
    }
}
END_TEST

static void begin_epoch(struct vt_epochs *epochs, const struct vt_rules *rules)
{
    struct vt_epoch *epoch = vt_alloc(sizeof *epoch);

    ck_assert_ptr_nonnull(epoch);
    epoch->rules = rules;
    ck_assert_int_eq(vt_epochs_push(epochs, epoch, NULL), VT_OK);
}

START_TEST(code_is_unloaded_when_an_epoch_begins_with_other_machines)
{
    const struct vt_rules others = {.machines = vt_machines_new()};
    struct vt_epochs epochs = {0};

    harness_begin();
    vt_epochs_ground(&epochs, &(struct vt_chain_args){0});
    begin_epoch(&epochs, h.box.rules);
    deploy(0);
    begin_epoch(&epochs, h.box.rules);
    ck_assert_uint_eq(h.loaded, 1);
    begin_epoch(&epochs, &others);
    ck_assert_uint_eq(h.loaded, 0);
    ck_assert_uint_eq(run(""), VT_TX_DONE); /* as a replay would */
    ck_assert_uint_eq(h.loaded, 1);
    vt_epochs_fini(&epochs);
    vt_machines_free(others.machines);
    harness_end();
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {
        an_old_vm_for_webassembly_cannot_run_rule_version_3,
        code_is_unloaded_when_an_epoch_begins_with_other_machines};
    const TTest *const with_plugin[] = {
        only_a_change_that_concerns_the_machines_makes_new_ones};
    Suite *suite = suite_create("machines of past epochs");
    const char *folder = getenv("VT_TEST_PLUGIN_DIR");
    char path[4096];

    VT_SUITE_ADD(suite, "loaded code", tests);
    /* A build may lack the plugin. */
    (void)snprintf(path, sizeof path, "%s/wasm.so",
                   folder == NULL ? "." : folder);
    if (access(path, F_OK) == 0) {
        VT_SUITE_ADD(suite, "machines", with_plugin);
    }
    return vt_suite_run(suite);
}
