/* SPDX-License-Identifier: Apache-2.0
 *
 * evm.c - the plugin: its options, its instances and its table of prices.
 */
#include <vt/plugin.h>

#include "opcodes.h"
#include "prices.h"
#include "run.h"
#include "transact.h"

#include <stdlib.h>

enum { KEY_FORK, KEY_CACHE_SIZE };

static const struct vt_key keys[] = {
    {"fork", VT_T_ENUM, VT_KF_CONSENSUS, "osaka", "cancun|osaka",
     "The Ethereum upgrade whose instructions and gas apply.", "0.1"},
    {"cache_size", VT_T_BYTES, 0, "64MiB", "1MiB..1024GiB",
     "Memory for analysed bytecode.", "0.1"},
};

static void destroy(struct vt_vm *vm)
{
    if (vm != NULL) {
        evm_precompiles_free(vm->precompiles);
        evm_cache_free(vm->cache);
        free(vm);
    }
}

static vt_status create(const struct vt_host *host, const struct vt_cfg *cfg,
                        struct vt_vm **out, struct vt_err *err)
{
    struct vt_vm *vm = calloc(1, sizeof *vm);
    vt_status status;

    (void)host;
    (void)err;
    if (vm == NULL) {
        return VT_E_NOMEM;
    }
    vm->fork = cfg->u64(cfg, KEY_FORK) == 0 ? EVM_CANCUN : EVM_OSAKA;
    vm->cache = evm_cache_new(cfg->u64(cfg, KEY_CACHE_SIZE));
    status = vm->cache == NULL
                 ? VT_E_NOMEM
                 : evm_precompiles_new(vm->fork, &vm->precompiles);
    if (status != VT_OK) {
        destroy(vm);
        return status;
    }
    *out = vm;
    return VT_OK;
}

#define OPCODE_LINE(number, name, gas, inputs, outputs, action)                \
#name " " #gas "\n"
#define PRICE_LINE(name, value) #name " " #value "\n"

/* The fork decides which of the lines apply, and what precompiles cost. */
static vt_status gas_table(struct vt_vm *vm, uint64_t revision,
                           struct vt_sink *out)
{
    static const char lines[] = EVM_OPCODES(OPCODE_LINE) EVM_PRICES(PRICE_LINE);
    const char *fork = vm->fork == EVM_CANCUN ? "cancun\n" : "osaka\n";
    vt_status status;

    if (revision != EVM_REVISION) {
        return VT_E_UNSUPPORTED;
    }
    status = out->write(out, fork, strlen(fork));
    return status == VT_OK ? out->write(out, lines, sizeof lines - 1) : status;
}

static const struct vt_vm_table table = {
    .size = VT_UPTO(struct vt_vm_table, transact),
    .bytecode = VT_EVM_BYTECODE,
    .revision_min = EVM_REVISION,
    .revision_max = EVM_REVISION,
    .create = create,
    .destroy = destroy,
    .gas_table = gas_table,
    .transact = evm_transact,
};

static const struct vt_iface interfaces[] = {{VT_IF_VM, &table}};

VT_PLUGIN_DEFINE(evm) = {
    .magic = VT_PLUGIN_MAGIC,
    .size = VT_UPTO(struct vt_plugin, self_test),
    .abi_major = VT_ABI_MAJOR,
    .abi_minor = 2,
    .flags = VT_PF_DETERMINISTIC,
    .protocol = 1,
    .id = "org.vtchain.evm",
    .name = "evm",
    .version = "0.4.0",
    .vendor = "VTChain",
    .license = "Apache-2.0",
    .url = "https://vtchain.org",
    .build = "",
    .ifaces = VT_TAB(interfaces),
    .needs = VT_TAB_NONE,
    .keys = VT_TAB(keys),
};
