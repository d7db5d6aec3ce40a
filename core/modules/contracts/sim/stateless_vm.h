/* SPDX-License-Identifier: Apache-2.0
 *
 * stateless_vm.h - what the simulation's two virtual machines share. Neither
 * has any state, so these functions own nothing, never fail, and suit any
 * thread.
 */
#ifndef VT_MODULES_CONTRACTS_SIM_STATELESS_VM_H
#define VT_MODULES_CONTRACTS_SIM_STATELESS_VM_H

#include <vt/vm.h>

static inline vt_status vt_stateless_create(const struct vt_host *host,
                                            const struct vt_cfg *cfg,
                                            struct vt_vm **out,
                                            struct vt_err *err)
{
    static max_align_t stateless;

    (void)host, (void)cfg, (void)err;
    *out = (struct vt_vm *)(void *)&stateless;
    return VT_OK;
}

static inline void vt_stateless_destroy(struct vt_vm *vm)
{
    (void)vm;
}

static inline void vt_stateless_release(struct vt_vm *vm, struct vt_code *code)
{
    (void)vm, (void)code;
}

/* Initialises a struct vt_plugin. */
#define VT_STATELESS_PLUGIN(stem, interfaces)                                  \
    {                                                                          \
        .magic = VT_PLUGIN_MAGIC, .size = sizeof(struct vt_plugin),            \
        .abi_major = VT_ABI_MAJOR, .flags = VT_PF_DETERMINISTIC,               \
        .protocol = 1, .id = "org.vtchain." stem, .name = (stem),              \
        .version = "1", .vendor = "", .license = "Apache-2.0", .url = "",      \
        .build = "", .ifaces = VT_TAB(interfaces)                              \
    }

#endif
