/* SPDX-License-Identifier: Apache-2.0
 *
 * check_adapter.c - the host's side of settlement adapters: whose anchors are
 * used, which tables are refused, and who gets the network under which limit.
 */
#include "unit/suite.h"

#include "base/status.h"
#include "plugin/host.h"

#include <stdlib.h>
#include <string.h>

/* The loader only checks that these are there. */
#define ANY(T, member) .member = ((__typeof__(((struct T *)0)->member))abort)
#define ANCHORS(depth)                                                         \
    {                                                                          \
        .size = sizeof(struct vt_settlement), .finality_depth = (depth),       \
        .retry_after_ns = 1, ANY(vt_settlement, create),                       \
        ANY(vt_settlement, destroy), ANY(vt_settlement, submit),               \
        ANY(vt_settlement, poll), ANY(vt_settlement, check_proof),             \
        ANY(vt_settlement, cost)                                               \
    }

static const struct vt_settlement draft = ANCHORS(1);
static const struct vt_settlement anchors = ANCHORS(2);
static const struct vt_adapter custody = {.size = sizeof custody,
                                          ANY(vt_adapter, open),
                                          ANY(vt_adapter, close),
                                          ANY(vt_adapter, public_key),
                                          ANY(vt_adapter, tip),
                                          ANY(vt_adapter, address),
                                          ANY(vt_adapter, scan),
                                          ANY(vt_adapter, quote),
                                          ANY(vt_adapter, sign),
                                          ANY(vt_adapter, send),
                                          ANY(vt_adapter, audit)};
static struct vt_err err = VT_ERR_INIT;

/* Offers the table, and perhaps the draft. Returns NULL if it is refused. */
static const struct vt_module *load(const struct vt_adapter *table,
                                    int has_draft)
{
    const struct vt_iface ifaces[] = {{VT_IF_ADAPTER, table},
                                      {"x.settlement/1", &draft}};
    const struct vt_registry_policy policy = {.signature = 0};
    const struct vt_plugin plugin = {
        .magic = VT_PLUGIN_MAGIC,
        .size = sizeof plugin,
        .abi_major = VT_ABI_MAJOR,
        .id = "org.vtchain.test",
        .name = "test",
        .version = "1",
        .vendor = "",
        .license = "",
        .url = "",
        .build = "",
        .ifaces = {ifaces, has_draft ? 2 : 1, sizeof ifaces[0]}};
    const struct vt_module *module = NULL;
    struct vt_registry *registry;

    ck_assert_int_eq(vt_registry_new(&policy, &registry, &err), VT_OK);
    (void)vt_registry_add(registry, &plugin, &module, &err);
    vt_registry_free(registry);
    return module;
}

START_TEST(only_the_anchors_of_the_stable_id_are_copied)
{
    struct vt_adapter table = {.size = sizeof table, .anchors = &anchors};
    const struct vt_module *module = load(&table, 0);

    ck_assert_ptr_ne(module->settlement, &anchors);
    ck_assert_uint_eq(module->settlement->finality_depth, 2);
    ck_assert_ptr_null(module->adapter);

    table = custody;
    table.anchors = &anchors;
    module = load(&table, 1);
    ck_assert_uint_eq(module->settlement->finality_depth, 2);
    ck_assert_ptr_null(module->adapter->anchors);
    ck_assert_int_eq(vt_module_check_anchors(module, &err), VT_OK);

    module = load(&custody, 0);
    ck_assert(vt_module_offers(module, VT_KIND_SETTLEMENT));
    ck_assert_int_eq(vt_module_check_anchors(module, &err), VT_E_UNSUPPORTED);
}
END_TEST

static void expect_refused(const struct vt_adapter *table, const char *words)
{
    for (int has_draft = 0; has_draft < 2; has_draft++) {
        ck_assert_ptr_null(load(table, has_draft));
        ck_assert_msg(strstr(err.text, words) != NULL, "%s", err.text);
    }
}

START_TEST(a_faulty_table_is_refused)
{
    struct vt_settlement faulty = anchors;
    struct vt_adapter table = {.size = sizeof table};

    expect_refused(&table, "its adapter table is incomplete");
    table = custody;
    table.audit = NULL;
    expect_refused(&table, "its adapter table is incomplete");
    table = custody;
    table.flags = VT_ADF_BATCH;
    expect_refused(&table, "its adapter table is incomplete");
    table = custody;
    table.anchors = &faulty;
    faulty.poll = NULL;
    expect_refused(&table, "its settlement table is incomplete");
    faulty.size = 8;
    expect_refused(&table, "its settlement table has a wrong size");
    table.anchors = &anchors;
    table.open = NULL;
    expect_refused(&table, "its adapter table is incomplete");
}
END_TEST

START_TEST(later_members_are_null_unless_the_table_has_them)
{
    static const struct vt_adapter later = {
        ANY(vt_adapter, final_height), ANY(vt_adapter, costs),
        ANY(vt_adapter, pending), ANY(vt_adapter, collect),
        ANY(vt_adapter, unspent)};
    const size_t old_size = VT_UPTO(struct vt_adapter, audit);

    for (int is_new = 0; is_new < 2; is_new++) {
        struct vt_adapter table = later;
        const struct vt_adapter *t;

        memcpy(&table, &custody, old_size);
        table.size = (uint32_t)(is_new ? sizeof table : old_size);
        t = vt_validate_adapter(load(&table, 0)->adapter, "test");
        ck_assert_int_eq((t->final_height != NULL) + (t->costs != NULL) +
                             (t->pending != NULL) + (t->collect != NULL) +
                             (t->unspent != NULL),
                         5 * is_new);
        /* The inner functions would get the wrapper's instance. */
        ck_assert(t->final_height != later.final_height &&
                  t->costs != later.costs && t->pending != later.pending &&
                  t->collect != later.collect && t->unspent != later.unspent);
    }
}
END_TEST

static vt_status tell_limit(void *ctx, const struct vt_net_request *request,
                            uint32_t *http_status, struct vt_sink *answer,
                            struct vt_err *error)
{
    (void)ctx, (void)answer, (void)error;
    *http_status = request->answer_max;
    return VT_OK;
}

/* The limit that reaches the network, or 0 if the service is not granted. */
static uint32_t limit_of(enum vt_plugin_kind kind, const char *id)
{
    const struct vt_host_args args = {.kind = kind, .net = {tell_limit, NULL}};
    const struct vt_net_request request = {.size = sizeof request,
                                           .answer_max = 64u << 20};
    const struct vt_host *host = vt_host_new(&args);
    const struct vt_svc_net *net =
        host->service(host, id, VT_UPTO(struct vt_svc_net, ask));
    uint32_t limit = 0;

    if (net != NULL) {
        ck_assert_int_eq(net->ask(host, &request, &limit, NULL, &err), VT_OK);
    }
    vt_host_free(host);
    return limit;
}

START_TEST(only_adapters_get_the_network_and_the_draft_keeps_its_limit)
{
    for (enum vt_plugin_kind kind = 0; kind < VT_KIND_COUNT; kind++) {
        const int is_adapter = kind == VT_KIND_SETTLEMENT;

        ck_assert_uint_eq(limit_of(kind, VT_SVC_HTTP),
                          is_adapter ? 64u << 20 : 0);
        ck_assert_uint_eq(limit_of(kind, VT_SVC_NET),
                          is_adapter ? 1u << 20 : 0);
    }
}
END_TEST

int main(void)
{
    const TTest *const all[] = {
        only_the_anchors_of_the_stable_id_are_copied, a_faulty_table_is_refused,
        later_members_are_null_unless_the_table_has_them,
        only_adapters_get_the_network_and_the_draft_keeps_its_limit};
    Suite *suite = suite_create("adapter");

    VT_SUITE_ADD(suite, "host", all);
    return vt_suite_run(suite);
}
