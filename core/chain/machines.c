/* SPDX-License-Identifier: Apache-2.0
 *
 * machines.c - from `engines` of a chain's INI to virtual machines.
 */
#include "chain/setup.h"

#include "base/status.h"
#include "modules/contracts/contracts.h"
#include "modules/contracts/files.h"
#include "modules/governance/amendment.h"
#include "wire/ethereum.h"

#include <inttypes.h>
#include <string.h>

/* The rule version added images to this bytecode without a new revision. A VM
 * from before would refuse them, and so record other receipts than its peers.
 */
static int lacks_images(const struct vt_vm_table *vm)
{
    return strcmp(vm->bytecode, "wasm") == 0 && vm->runtime_max == 0;
}

vt_status vt_setup_runs(const struct vt_module *module,
                        const struct vt_rules *rules, uint64_t want,
                        struct vt_err *err)
{
    const struct vt_vm_table *vm = module->vm;
    const uint64_t min =
        vm != NULL ? vm->revision_min : module->engine->revision_min;
    const uint64_t max =
        vm != NULL ? vm->revision_max : module->engine->revision_max;

    if (vm != NULL && rules != NULL &&
        vt_rules_version(rules) < VT_RULES_GOVERNED) {
        return vt_err_set(
            err, VT_E_UNSUPPORTED,
            "engine %s needs rule version 2 or later: set `rules = %u` in "
            "[chain] for a new chain, or add the engine to a running one "
            "with `vtchain chain set`",
            module->stem, VT_RULES_NEWEST);
    }
    if (vm != NULL && rules != NULL &&
        vt_rules_version(rules) >= VT_RULES_IMAGES && lacks_images(vm)) {
        return vt_err_set(err, VT_E_UNSUPPORTED,
                          "engine %s: this plugin is too old for rule version "
                          "%u; install the plugin that matches this release "
                          "and restart the node",
                          module->stem, (unsigned)vt_rules_version(rules));
    }
    if (vm != NULL && vm->transact != NULL && rules != NULL &&
        (vt_rules_version(rules) < VT_RULES_ETHEREUM ||
         vt_tx_kind_name(VT_TX_KIND_ETHEREUM) == NULL)) {
        return vt_err_set(err, VT_E_UNSUPPORTED,
                          "engine %s needs rule version 3 (`vtchain chain "
                          "upgrade`), and a node with the module evm",
                          module->stem);
    }
    if (want >= min && want <= max) {
        return VT_OK;
    }
    return vt_err_set(err, VT_E_UNSUPPORTED,
                      "engine %s: the chain runs revision %" PRIu64
                      " of its rules, this release has %" PRIu64 " to %" PRIu64
                      ": install a matching one",
                      module->stem, want, min, max);
}

static vt_status make(struct vt_setup *s, uint32_t i,
                      const struct vt_module *module, struct vt_err *err)
{
    struct vt_host_args host = {
        .module = module,
        .kind = VT_KIND_ENGINE,
        .host_name = s->parts_args.host_name,
        .chain_name = s->config->name,
        .schemes = &s->schemes,
        .native_dir = vt_registry_native_dir(s->parts_args.registry)};
    struct vt_machine m = {.table = module->engine,
                           .stable = module->vm,
                           .schemes = s->schemes.scheme,
                           .scheme_count = s->schemes.count,
                           .revision = s->config->engine_revisions[i]};
    struct vt_cfg cfg;
    vt_status status;

    s->machine[i].host = vt_host_new(&host);
    if (s->machine[i].host == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for a virtual machine");
    }
    vt_options_cfg(s->machine[i].options, &cfg);
    status = m.stable != NULL
                 ? m.stable->create(s->machine[i].host, &cfg, &m.vm, err)
                 : m.table->create(s->machine[i].host, &cfg, &m.vm, err);
    if (status != VT_OK) {
        return vt_err_wrap(err, "engine %s", module->stem);
    }
    status = vt_machines_add(s->machines, &m);
    if (status != VT_OK) {
        (m.stable != NULL ? m.stable->destroy : m.table->destroy)(m.vm);
        return vt_err_set(err, status,
                          "engine %s: another one of the chain runs %s, too: "
                          "name one of them",
                          module->stem, vt_machine_bytecode(&m));
    }
    return VT_OK;
}

static vt_status load(struct vt_setup *s, uint32_t i, struct vt_err *err)
{
    const char *stem = s->config->engines[i];
    const struct vt_module *module = NULL;
    vt_status status = vt_registry_load(s->parts_args.registry, stem,
                                        VT_KIND_ENGINE, &module, err);

    if (status == VT_OK && !s->defers_pins) {
        status = vt_setup_permits(s->config, module, err);
    }
    if (status == VT_OK) {
        status = vt_setup_runs(module, s->rules, s->config->engine_revisions[i],
                               err);
    }
    if (status == VT_OK) {
        status = vt_setup_options(s, VT_KIND_ENGINE, stem, module,
                                  &s->machine[i].options, err);
    }
    return status == VT_OK ? make(s, i, module, err) : status;
}

vt_status vt_setup_load_machines(struct vt_setup *s, struct vt_err *err)
{
    vt_status status = VT_OK;

    if (s->config->engine_count == 0) {
        return VT_OK;
    }
    s->machines = vt_machines_new();
    if (s->machines == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for virtual machines");
    }
    vt_machines_limit(s->machines, s->config->code_cache_bytes);
    for (uint32_t i = 0; i < s->config->engine_count && status == VT_OK; i++) {
        status = load(s, i, err);
    }
    vt_rules_run_on(s->rules, s->machines);
    return status;
}

void vt_setup_free_machines(struct vt_setup *s)
{
    vt_machines_free(s->machines);
    for (uint32_t i = 0; i < VT_ENGINES_MAX; i++) {
        vt_host_free(s->machine[i].host);
        vt_options_free(s->machine[i].options);
    }
}
