/* SPDX-License-Identifier: Apache-2.0
 *
 * check_retire.c - which evidence still reaches its plugin after a switch.
 */
#include "base/bytes.h"
#include "base/status.h"
#include "chain/epoch/epoch.h"
#include "unit/suite.h"

#include <string.h>

static const struct vt_consensus table = {
    .size = VT_UPTO(struct vt_consensus, check_proof)};
static const struct vt_signature scheme = {
    .scheme = "test", .code = 1, .pk_len = 1};
static const struct vt_schemes schemes = {.scheme = {&scheme}, .count = 1};
static const struct vt_module modules[] = {
    {.stem = "vendor", .desc.id = "com.example.vendor", .consensus = &table},
    {.stem = "pbft", .desc.id = "org.vtchain.pbft", .consensus = &table},
    {.stem = "raft", .desc.id = "org.vtchain.raft", .consensus = &table}};

static vt_status make(void *, const char *engine, struct vt_view,
                      struct vt_parts **out, struct vt_err *err)
{
    const struct vt_module *module = modules;
    struct vt_options *options;

    while (strcmp(module->stem, engine) != 0) {
        module++;
    }
    ck_assert_int_eq(
        vt_options_new(engine, module->desc.keys, "/", &options, err), VT_OK);
    return vt_parts_of(&(struct vt_parts_args){}, module, options, out, err);
}

static vt_status convict(void *, const struct vt_tx_evidence *, int *is_good,
                         uint32_t *, struct vt_address *)
{
    *is_good = 1;
    return VT_OK;
}

static struct vt_epoch *switch_to(const struct vt_epoch *before,
                                  const char *plugin)
{
    const struct vt_tx_switch change = {.at = before->cs.start_height + 99,
                                        .engine = vt_view_str(plugin)};
    struct vt_buf spec = VT_BUF_INIT(VT_TX_MAX);
    struct vt_err err = VT_ERR_INIT;
    struct vt_epoch_entry entry = {.start_height = change.at + 1};
    struct vt_epoch *next;

    ck_assert_int_eq(vt_tx_switch_encode(&change, &spec), VT_OK);
    entry.spec = vt_buf_view(&spec);
    ck_assert_int_eq(vt_epoch_next(before->ground, before, &entry,
                                   &(struct vt_hash){}, &next, &err),
                     VT_OK);
    vt_buf_fini(&spec);
    return next;
}

/* Epoch 0 has the plugin `from`, and the next two have `to`. Returns whether
 * the last of them judges evidence of the epoch `accused`. */
static bool judges(unsigned rule_version, const char *from, const char *to,
                   uint64_t accused)
{
    const struct vt_parts_maker maker = {.make = make};
    const struct vt_judge of_chain = {.judge = convict};
    struct vt_buf ini = VT_BUF_INIT(1024);
    struct vt_err err = VT_ERR_INIT;
    struct vt_chain_config *config;
    struct vt_epoch_ground ground;
    struct vt_epoch *epochs[3];
    const struct vt_judge *judge;
    struct vt_rules *rules;
    struct vt_parts *parts;
    int is_good = 0;

    (void)vt_buf_printf(&ini,
                        "[chain]\nname = t\nconsensus = %s\ngenesis_time = "
                        "1000000\nrules = %u\n[validators]\none = 01\n",
                        from, rule_version);
    ck_assert_int_eq(vt_chain_config_load_text("test", vt_buf_text(&ini),
                                               ini.len, &config, &err),
                     VT_OK);
    ck_assert_int_eq(vt_rules_new(config, &rules, &err), VT_OK);
    ck_assert_int_eq(make(nullptr, from, vt_view_str(""), &parts, &err), VT_OK);
    ground = (struct vt_epoch_ground){.config = config,
                                      .rules = rules,
                                      .schemes = &schemes,
                                      .parts = parts,
                                      .maker = &maker,
                                      .judge = &of_chain};
    ck_assert_int_eq(vt_epoch_first(&ground, &epochs[0], &err), VT_OK);
    epochs[1] = switch_to(epochs[0], to);
    epochs[2] = switch_to(epochs[1], "");
    judge = epochs[2]->electorate.judge;
    (void)judge->judge(judge->ctx, &(struct vt_tx_evidence){.epoch = accused},
                       &is_good, &(uint32_t){0}, &(struct vt_address){});
    for (size_t i = 3; i-- > 0;) {
        vt_epoch_free(epochs[i]);
    }
    vt_parts_free(parts);
    vt_rules_free(rules);
    vt_chain_config_free(config);
    vt_buf_fini(&ini);
    return is_good;
}

START_TEST(evidence_ends_with_a_vendors_plugin)
{
    ck_assert(!judges(4, "vendor", "raft", 0));
    ck_assert(judges(4, "vendor", "raft", 1));
}
END_TEST

START_TEST(evidence_outlasts_other_switches)
{
    ck_assert(judges(3, "vendor", "raft", 0));
    ck_assert(judges(4, "vendor", "vendor", 0));
    ck_assert(judges(4, "pbft", "raft", 0));
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {evidence_ends_with_a_vendors_plugin,
                                  evidence_outlasts_other_switches};
    Suite *suite = suite_create("retire");

    VT_SUITE_ADD(suite, "retire", tests);
    return vt_suite_run(suite);
}
