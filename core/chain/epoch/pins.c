/* SPDX-License-Identifier: Apache-2.0
 *
 * pins.c - checks a node's plugins against the [publishers] of an epoch.
 *
 * Stored epochs are not checked again, because the keys that they pinned may
 * have been revoked since.
 */
#include "base/log.h"
#include "base/status.h"
#include "chain/epoch/epochs.h"

#include <inttypes.h>
#include <string.h>

struct pin_check {
    const struct vt_epoch *epoch;
    const struct vt_epoch *before; /* it met its pins; may be NULL */
    struct vt_err *err;
    vt_status status;
};

static int is_same_file(const struct vt_module *a, const struct vt_module *b)
{
    return strcmp(a->stem, b->stem) == 0 &&
           memcmp(a->sha256, b->sha256, sizeof a->sha256) == 0;
}

/* An operator may replace the file of a plugin that has passed, to prepare an
 * upgrade. That must not halt the chain at its next election. */
static int has_passed(const struct pin_check *c, const struct vt_module *module)
{
    const struct vt_plugin_rule *then;
    const struct vt_plugin_rule *now;

    if (c->before == NULL ||
        (!is_same_file(c->before->parts->module, module) &&
         !vt_chain_config_uses(c->before->config, module->stem))) {
        return 0;
    }
    then =
        vt_plugin_rules_find(&c->before->config->publishers, module->desc.id);
    now = vt_plugin_rules_find(&c->epoch->config->publishers, module->desc.id);
    return then != NULL && now != NULL && then->is_anybody == now->is_anybody &&
           then->protocol_min == now->protocol_min &&
           then->protocol_max == now->protocol_max &&
           memcmp(then->publisher, now->publisher, sizeof now->publisher) == 0;
}

/* A new publisher may have signed the running bytes since they were loaded. */
static vt_status check_module(const struct pin_check *c,
                              const struct vt_module *module)
{
    struct vt_module signed_anew = *module;
    struct vt_err ignored = VT_ERR_INIT;
    struct vt_plugin_file file;

    if (has_passed(c, module) ||
        vt_pin_check(c->epoch->config, module, &ignored) == VT_OK) {
        return VT_OK;
    }
    if (vt_registry_find(c->epoch->maker->registry, module->stem, &file,
                         &ignored) == VT_OK &&
        memcmp(file.sha256, module->sha256, sizeof file.sha256) == 0) {
        signed_anew.origin = file.origin;
    }
    return vt_pin_check(c->epoch->config, &signed_anew, c->err);
}

/* Only loaded plugins count, so a light node needs no stores. */
static void check_if_used(void *ctx, const struct vt_module *module)
{
    struct pin_check *c = ctx;

    if (c->status == VT_OK &&
        vt_chain_config_uses(c->epoch->config, module->stem)) {
        c->status = check_module(c, module);
    }
}

vt_status vt_epochs_check_pins(const struct vt_epochs *epochs,
                               const struct vt_epoch *epoch, struct vt_err *err)
{
    struct pin_check c = {epoch, epochs->pinned, err, VT_OK};

    if (epoch->config->publishers.count == 0 || epoch->maker == NULL ||
        epoch->maker->registry == NULL) {
        return VT_OK;
    }
    c.status = check_module(&c, epoch->parts->module);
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
