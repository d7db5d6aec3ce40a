/* SPDX-License-Identifier: Apache-2.0
 *
 * uneven.c - a faulty VM: its interpreter charges one unit of gas more than its
 * other mode. All code does nothing.
 */
#include <vt/plugin.h>
#include <vt/vm.h>

static char handle; /* stands for the VM and for all code */

static vt_status create(const struct vt_host *host, const struct vt_cfg *cfg,
                        struct vt_vm **out, struct vt_err *err)
{
    (void)host;
    (void)cfg;
    (void)err;
    *out = (struct vt_vm *)&handle;
    return VT_OK;
}

static void destroy(struct vt_vm *vm)
{
    (void)vm;
}

static vt_status load(struct vt_vm *vm, const struct vt_vm_program *program,
                      struct vt_vm_loaded *loaded, struct vt_err *err)
{
    (void)vm;
    (void)program;
    (void)err;
    loaded->code = (struct vt_code *)&handle;
    return VT_OK;
}

static void release(struct vt_vm *vm, struct vt_code *code)
{
    (void)vm;
    (void)code;
}

static vt_status execute(struct vt_vm *vm, struct vt_code *code,
                         const struct vt_vm_host *host,
                         struct vt_vm_frame *frame)
{
    (void)vm;
    (void)code;
    (void)host;
    frame->gas -= (frame->flags & VT_VM_INTERPRET) != 0 && frame->gas > 0;
    return VT_OK;
}

static vt_status gas_table(struct vt_vm *vm, uint64_t revision,
                           struct vt_sink *out)
{
    (void)vm;
    (void)revision;
    (void)out;
    return VT_OK;
}

static const struct vt_vm_table table = {
    .size = VT_UPTO(struct vt_vm_table, endless),
    .bytecode = "uneven",
    .revision_min = 1,
    .revision_max = 1,
    .create = create,
    .destroy = destroy,
    .load = load,
    .release = release,
    .execute = execute,
    .gas_table = gas_table,
    .sample = {(const uint8_t *)"s", 1},
    .endless = {(const uint8_t *)"e", 1}};

static const struct vt_iface interfaces[] = {{VT_IF_VM, &table}};

VT_PLUGIN_DEFINE(uneven) = {.magic = VT_PLUGIN_MAGIC,
                            .size = VT_UPTO(struct vt_plugin, self_test),
                            .abi_major = VT_ABI_MAJOR,
                            .abi_minor = 1,
                            .flags = VT_PF_DETERMINISTIC,
                            .protocol = 1,
                            .id = "org.vtchain.test.uneven",
                            .name = "uneven",
                            .version = "0.1",
                            .vendor = "VTChain",
                            .license = "Apache-2.0",
                            .url = "https://vtchain.org",
                            .build = "",
                            .ifaces = VT_TAB(interfaces)};
