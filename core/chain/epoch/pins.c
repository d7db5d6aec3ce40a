/* SPDX-License-Identifier: Apache-2.0
 *
 * pins.c - checks a node's plugins against the [publishers] of an epoch.
 *
 * Once governors have changed the pins, only the newest ones count for stored
 * epochs, because the keys that those pinned may have been revoked since.
 */
#include "base/log.h"
#include "base/status.h"
#include "chain/epoch/epochs.h"
#include "modules/contracts/machines.h"

#include <inttypes.h>
#include <string.h>

struct pin_check {
    const struct vt_epoch *epoch;
    const struct vt_epoch *before; /* it met its pins; may be NULL */
    const struct vt_epochs *epochs;
    struct vt_err *err;
    vt_status status;
};

static int is_same_file(const struct vt_module *a, const struct vt_module *b)
{
    return strcmp(a->stem, b->stem) == 0 &&
           memcmp(a->sha256, b->sha256, sizeof a->sha256) == 0;
}

/* An operator may replace the file of a plugin that has passed, to prepare an
 * upgrade. That must not halt the chain at its next election, so a plugin that
 * stays in use is checked again only if its pin changes. */
static int keeps_pin(const struct pin_check *c, const struct vt_module *module)
{
    const char *id = module->desc.id;
    const struct vt_plugin_rule *then =
        c->before == NULL
            ? NULL
            : vt_plugin_rules_find(&c->before->config->publishers, id);
    const struct vt_plugin_rule *now =
        vt_plugin_rules_find(&c->epoch->config->publishers, id);

    return then != NULL && now != NULL && then->is_anybody == now->is_anybody &&
           then->protocol_min == now->protocol_min &&
           then->protocol_max == now->protocol_max &&
           memcmp(then->publisher, now->publisher, sizeof now->publisher) == 0;
}

/* A new publisher may have signed the running bytes since they were loaded. */
static void check_module(struct pin_check *c,
                         const struct vt_chain_config *config,
                         const struct vt_module *module)
{
    struct vt_module signed_anew = *module;
    struct vt_err ignored = VT_ERR_INIT;
    struct vt_plugin_file file;

    if (c->status != VT_OK || vt_pin_check(config, module, &ignored) == VT_OK) {
        return;
    }
    if (vt_registry_find(c->epoch->maker->registry, module->stem, &file,
                         &ignored) == VT_OK &&
        memcmp(file.sha256, module->sha256, sizeof file.sha256) == 0) {
        signed_anew.origin = file.origin;
    }
    c->status = vt_pin_check(config, &signed_anew, c->err);
}

static int runs_machine(const struct vt_epoch *epoch,
                        const struct vt_module *module)
{
    const struct vt_machines *machines = vt_rules_machines(epoch->rules);
    const struct vt_machine *m;

    for (uint32_t i = 0; (m = vt_machines_at(machines, i)) != NULL; i++) {
        if (m->table == module->engine && m->stable == module->vm) {
            return 1;
        }
    }
    return 0;
}

/* Each amendment loads the virtual machines again, perhaps from other files. */
static int uses(const struct vt_epoch *epoch, const struct vt_module *module)
{
    const int is_loaded_once =
        module->storage != NULL || module->signature != NULL;

    return runs_machine(epoch, module) ||
           (is_loaded_once &&
            vt_chain_config_uses(epoch->config, module->stem));
}

/* Only loaded plugins count, so a light node needs no stores. */
static void check_if_used(void *ctx, const struct vt_module *module)
{
    struct pin_check *c = ctx;

    if (uses(c->epoch, module) &&
        !(keeps_pin(c, module) && uses(c->before, module))) {
        check_module(c, c->epoch->config, module);
    }
}

/* The last configuration that pinned the plugin, or NULL. */
static const struct vt_chain_config *last_pinning(
    const struct pin_check *c, const struct vt_module *module)
{
    for (size_t i = c->epochs->count + 1; i-- > 0;) {
        const struct vt_epoch *e =
            i == c->epochs->count ? c->epoch : c->epochs->list[i];

        if (vt_plugin_rules_find(&e->config->publishers, module->desc.id) !=
            NULL) {
            return e->config;
        }
    }
    return NULL;
}

/* The consensus plugins of earlier epochs still judge evidence and seals. */
static void check_earlier_consensus(struct pin_check *c)
{
    const struct vt_module *last = NULL;

    for (size_t i = 0; i < c->epochs->count; i++) {
        const struct vt_module *module = c->epochs->list[i]->parts->module;
        const int has_passed = keeps_pin(c, module) && i <= c->before->cs.epoch;
        const struct vt_chain_config *config =
            module == last || has_passed ? NULL : last_pinning(c, module);

        if (config != NULL) {
            check_module(c, config, module);
        }
        last = module;
    }
}

vt_status vt_epochs_check_pins(const struct vt_epochs *epochs,
                               const struct vt_epoch *epoch, struct vt_err *err)
{
    struct pin_check c = {epoch, epochs->pinned, epochs, err, VT_OK};
    const struct vt_module *consensus = epoch->parts->module;

    if (epoch->config->publishers.count == 0 || epoch->maker == NULL ||
        epoch->maker->registry == NULL) {
        return VT_OK;
    }
    if (!keeps_pin(&c, consensus) ||
        !is_same_file(c.before->parts->module, consensus)) {
        check_module(&c, epoch->config, consensus);
    }
    if (c.before == NULL || c.before->config != epoch->config ||
        c.before->cs.epoch + 1 < epoch->cs.epoch) {
        check_earlier_consensus(&c);
    }
    vt_registry_each(check_if_used, &c);
    return c.status;
}

vt_status vt_epochs_enforce_pins(struct vt_epochs *epochs,
                                 const struct vt_epoch *epoch,
                                 struct vt_err *err)
{
    const struct vt_chain_config *config = epoch->config;
    const vt_status status = vt_epochs_check_pins(epochs, epoch, err);

    if (status == VT_OK) {
        epochs->pinned = epoch;
    } else if (epoch->cs.epoch < config->publishers_epoch) {
        vt_log("chain", VT_LOG_WARN,
               "%s: this node's plugins do not meet the [publishers] of epoch "
               "%" PRIu64
               "; publishers_epoch allows that before epoch %" PRIu64,
               config->name, epoch->cs.epoch, config->publishers_epoch);
        return VT_OK;
    }
    return status;
}
