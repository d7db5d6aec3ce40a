/* SPDX-License-Identifier: Apache-2.0
 *
 * check_vm.c - the host's side of virtual machines: which interface is used,
 * who gets vt.native/1, what it opens, and the report of a stalled call.
 */
#include "unit/suite.h"

#include "base/bytes.h"
#include "base/log.h"
#include "base/stall.h"
#include "base/status.h"
#include "plugin/host.h"

#include <stdio.h>
#include <string.h>

/* The loader only checks that these are there. */
#define ANY(T, member) ((__typeof__(((struct T *)0)->member))abort)
#define COMMON(T)                                                              \
    .size = sizeof(struct T), .bytecode = "test", .revision_min = 1,           \
    .revision_max = 1, .create = ANY(T, create), .destroy = ANY(T, destroy),   \
    .release = ANY(T, release), .execute = ANY(T, execute),                    \
    .gas_table = ANY(T, gas_table)

static struct vt_vm_table stable = {
    COMMON(vt_vm_table), .load = ANY(vt_vm_table, load),
    .sample = {(const uint8_t *)"s", 1}, .endless = {(const uint8_t *)"e", 1}};
static const struct vt_vm_engine draft = {
    COMMON(vt_vm_engine), .validate = ANY(vt_vm_engine, validate),
    .prepare = ANY(vt_vm_engine, prepare), .sample = "s", .sample_len = 1};
static const struct vt_iface both[] = {{VT_IF_VM, &stable},
                                       {VT_IF_ENGINE, &draft}};

static struct vt_err err = VT_ERR_INIT;
static char folder[] = "/tmp/vt-native-XXXXXX";
static char native_dir[64];
static struct vt_registry *registry;
static const struct vt_host *host;

/* Offers the first `count` interfaces. Returns NULL if it is refused. */
static const struct vt_module *load(uint32_t count, uint32_t flags,
                                    uint32_t signature)
{
    const struct vt_registry_policy policy = {
        .cache_dir = folder, .native_dir = native_dir, .signature = signature};
    const struct vt_plugin plugin = {.magic = VT_PLUGIN_MAGIC,
                                     .size = sizeof plugin,
                                     .abi_major = VT_ABI_MAJOR,
                                     .flags = flags,
                                     .id = "org.vtchain.test",
                                     .name = "test",
                                     .version = "1",
                                     .vendor = "",
                                     .license = "",
                                     .url = "",
                                     .build = "",
                                     .ifaces = {both, count, sizeof both[0]}};
    const struct vt_module *module = NULL;

    vt_registry_free(registry);
    ck_assert_int_eq(vt_registry_new(&policy, &registry, &err), VT_OK);
    (void)vt_registry_add(registry, &plugin, &module, &err);
    return module;
}

static const struct vt_svc_native *native_of(const struct vt_module *module,
                                             enum vt_plugin_kind kind)
{
    const struct vt_host_args args = {.module = module,
                                      .kind = kind,
                                      .native_dir =
                                          vt_registry_native_dir(registry)};

    vt_host_free(host);
    host = vt_host_new(&args);
    return host->service(host, VT_SVC_NATIVE,
                         VT_UPTO(struct vt_svc_native, close));
}

static void shell(const char *script)
{
    char command[512];

    (void)snprintf(command, sizeof command, "cd %s && %s", folder, script);
    /* NOLINTNEXTLINE(cert-env33-c): the test's own commands */
    ck_assert_int_eq(system(command), 0);
}

START_TEST(a_plugin_with_both_interfaces_is_used_through_the_draft)
{
    const struct vt_module *module = load(1, 0, 0);

    ck_assert(module->vm != NULL && module->engine == NULL);
    ck_assert_int_eq(vt_module_kind(module), VT_KIND_ENGINE);
    module = load(2, 0, 0);
    ck_assert(module->vm == NULL && module->engine != NULL);
    stable.endless.len = 0;
    ck_assert_ptr_null(load(1, 0, 0));
    ck_assert_ptr_nonnull(strstr(err.text, "its vm table is incomplete"));
    stable.endless.len = 1;
}
END_TEST

START_TEST(native_code_needs_the_flag_the_kind_and_the_policy)
{
    const uint32_t flag = VT_PF_NATIVE_CODE;

    ck_assert_ptr_null(native_of(load(1, flag, 0), VT_KIND_ENGINE));
    (void)snprintf(native_dir, sizeof native_dir, "%s/native", folder);
    ck_assert_ptr_nonnull(native_of(load(1, flag, 0), VT_KIND_ENGINE));
    ck_assert_ptr_null(native_of(load(1, 0, 0), VT_KIND_ENGINE));
    ck_assert_ptr_null(native_of(load(1, flag, 0), VT_KIND_CONSENSUS));
    ck_assert_ptr_null(native_of(load(1, flag, 2), VT_KIND_ENGINE));
}
END_TEST

static vt_status open_and_close(const struct vt_svc_native *native,
                                const char *name)
{
    char path[128];
    void *library = NULL;
    vt_status status;

    (void)snprintf(path, sizeof path, "%s/%s", native_dir, name);
    status = native->open(host, path, &library, &err);
    if (status == VT_OK) {
        ck_assert_int_eq(*(int *)native->symbol(library, "answer"), 42);
        ck_assert_ptr_null(native->symbol(library, "missing"));
        ck_assert_int_eq(native->close(library), VT_OK);
    }
    return status;
}

START_TEST(only_private_libraries_in_the_cache_folder_open)
{
    const struct vt_svc_native *native;
    struct vt_module module;
    char plugin[64];
    void *library = NULL;
    const char *cache = NULL;
    uint8_t digest[32];
    char hex[65];

    ck_assert_ptr_nonnull(mkdtemp(folder));
    (void)snprintf(native_dir, sizeof native_dir, "%s/native", folder);
    native = native_of(load(1, VT_PF_NATIVE_CODE, 0), VT_KIND_ENGINE);
    ck_assert_int_eq(native->folder(host, &cache, &err), VT_OK);
    ck_assert_str_eq(cache + strlen(folder), "/native/test");
    shell("umask 077 && cd native && echo 'int answer = 42;' >test/a.c && "
          "${VT_TEST_CC:-cc} -shared -fPIC -o test/a.so test/a.c && "
          "cp test/a.so test.so && ln -s ../test.so test/link.so && "
          "cp test/a.so test/open.so && chmod 666 test/open.so");
    ck_assert_int_eq(open_and_close(native, "test/a.so"), VT_OK);
    ck_assert_int_eq(open_and_close(native, "test/b.so"), VT_E_NOTFOUND);
    ck_assert_int_eq(open_and_close(native, "test/a.c"), VT_E_IO);
    ck_assert_int_eq(open_and_close(native, "test.so"), VT_E_DENIED);
    ck_assert_int_eq(open_and_close(native, "test/../test.so"), VT_E_DENIED);
    ck_assert_int_eq(open_and_close(native, "test/link.so"), VT_E_DENIED);
    ck_assert_int_eq(open_and_close(native, "test/open.so"), VT_E_DENIED);

    /* A plain name is looked for beside the plugin's file. */
    module = *load(1, VT_PF_NATIVE_CODE, 0);
    (void)snprintf(plugin, sizeof plugin, "%s/test.so", native_dir);
    module.file = plugin;
    module.is_builtin = 0;
    native = native_of(&module, VT_KIND_ENGINE);
    ck_assert_int_eq(native->open(host, "a.so", &library, &err), VT_E_NOTFOUND);
    shell("mv native/test native/test.native");
    ck_assert_int_eq(native->open(host, "open.so", &library, &err),
                     VT_E_DENIED);
    ck_assert_int_eq(native->open(host, "a.so", &library, &err), VT_OK);
    ck_assert_int_eq(native->close(library), VT_OK);
    shell("rm -r native && rmdir \"$PWD\"");

    native->sha256("abc", 3, digest);
    vt_hex_encode(digest, sizeof digest, hex);
    ck_assert_str_eq(hex, "ba7816bf8f01cfea414140de5dae2223"
                          "b00361a396177a9cb410ff61f20015ad");
}
END_TEST

static void count_report(void *reports, uint32_t level, const char *subsystem,
                         const char *line)
{
    (void)subsystem;
    ck_assert_uint_eq(level, VT_LOG_ERROR);
    ck_assert_ptr_nonnull(strstr(line, "for outer has run for 30 s"));
    ++*(int *)reports;
}

START_TEST(only_a_call_that_keeps_running_is_reported)
{
    int reports = 0;

    vt_log_set_sink(count_report, &reports);
    for (unsigned i = 0; i < 2 * VT_STALL_SECONDS; i++) {
        vt_stall_enter("short");
        vt_stall_tick();
        vt_stall_leave();
    }
    vt_stall_enter("outer");
    for (unsigned i = 0; i < VT_STALL_SECONDS; i++) {
        ck_assert_int_eq(reports, 0);
        vt_stall_enter("nested");
        vt_stall_tick();
        vt_stall_leave();
    }
    vt_stall_leave();
    for (unsigned i = 0; i < VT_STALL_SECONDS; i++) {
        vt_stall_tick();
    }
    ck_assert_int_eq(reports, 1);
    vt_log_set_sink(NULL, NULL);
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {
        a_plugin_with_both_interfaces_is_used_through_the_draft,
        native_code_needs_the_flag_the_kind_and_the_policy,
        only_private_libraries_in_the_cache_folder_open,
        only_a_call_that_keeps_running_is_reported};
    Suite *suite = suite_create("vm");

    VT_SUITE_ADD(suite, "host", tests);
    return vt_suite_run(suite);
}
