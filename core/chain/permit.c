/* SPDX-License-Identifier: Apache-2.0
 *
 * permit.c - may this chain run on that plugin? Its own parameters say so,
 * whatever else the node would load.
 */
#include "chain/setup.h"

#include "base/bytes.h"
#include "base/status.h"

#include <inttypes.h>
#include <string.h>

static vt_status wrong_publisher(const struct vt_chain_config *config,
                                 const struct vt_plugin_rule *rule,
                                 const struct vt_module *module,
                                 struct vt_err *err)
{
    const char *who = vt_module_publisher(module);
    char hex[65];

    vt_hex_encode(rule->publisher, sizeof rule->publisher, hex);
    return vt_err_set(err, VT_E_DENIED,
                      "chain %s takes %.50s only from the publisher with key "
                      "%.16s..., not from %s: install and trust that one's, or "
                      "set [chain] publishers_epoch if governors replaced it",
                      config->name, rule->id, hex,
                      who[0] == '\0' ? "nobody known" : who);
}

vt_status vt_pin_check(const struct vt_chain_config *config,
                       const struct vt_module *module, struct vt_err *err)
{
    const struct vt_plugin *d = &module->desc;
    const struct vt_plugin_rule *rule;

    if (config->publishers.count == 0) {
        return VT_OK;
    }
    rule = vt_plugin_rules_find(&config->publishers, d->id);
    if (rule == NULL) {
        return vt_err_set(err, VT_E_DENIED,
                          "chain %s does not run on plugin %.60s: use one "
                          "that its [publishers] name",
                          config->name, d->id);
    }
    if (d->protocol < rule->protocol_min || d->protocol > rule->protocol_max) {
        return vt_err_set(err, VT_E_DENIED,
                          "chain %s takes %.60s with protocol %" PRIu32
                          "..%" PRIu32 ", this one has %" PRIu32
                          ": install a matching release",
                          config->name, rule->id, rule->protocol_min,
                          rule->protocol_max, d->protocol);
    }
    /* commands only read what the chain says; nodes ask for publishers */
    return rule->is_anybody || module->origin.kind == VT_ORIGIN_UNASKED ||
                   (module->origin.kind == VT_ORIGIN_PUBLISHER &&
                    memcmp(module->origin.key, rule->publisher,
                           sizeof rule->publisher) == 0)
               ? VT_OK
               : wrong_publisher(config, rule, module, err);
}

vt_status vt_setup_permits(const struct vt_chain_config *config,
                           const struct vt_module *module, struct vt_err *err)
{
    return config->publishers_epoch > 0 ? VT_OK
                                        : vt_pin_check(config, module, err);
}
