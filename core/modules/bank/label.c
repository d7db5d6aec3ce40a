/* SPDX-License-Identifier: Apache-2.0
 *
 * label.c - see label.h. The module that mints foreign assets makes the text.
 */
#include "modules/bank/label.h"

#include "base/bytes.h"
#include "ledger/module.h"
#include "modules/bank/bank.h"

#include <stdio.h>

#define KEY_SIZE 64

void vt_asset_label(const struct vt_rules *rules, const struct vt_state *state,
                    const struct vt_hash *id, const struct vt_asset *asset,
                    struct vt_asset_label *out)
{
    memset(out, 0, sizeof *out);
    memcpy(out->text, asset->symbol, strnlen(asset->symbol, VT_SYMBOL_MAX));
    memcpy(out->symbol, out->text, VT_SYMBOL_MAX);
    if (rules == NULL || vt_asset_is_native(id)) {
        return;
    }
    for (size_t i = 0; i < vt_ledger_module_count; i++) {
        if (vt_ledger_modules[i].label_asset != NULL) {
            vt_ledger_modules[i].label_asset(rules, state, id, asset, out);
        }
    }
}

static const char *sibling(const char *key, const char *name,
                           char out[KEY_SIZE])
{
    (void)snprintf(out, KEY_SIZE, "%.*s%s",
                   (int)(strlen(key) - strlen("symbol")), key, name);
    return out;
}

void vt_describe_asset_symbol(const struct vt_describe *d, const char *key,
                              const struct vt_hash *id,
                              const struct vt_asset *asset)
{
    struct vt_asset_label label;
    char name[KEY_SIZE];

    vt_asset_label(d->rules, d->state, id, asset, &label);
    vt_describe_text(d, key, vt_view_str(label.symbol));
    if (strcmp(label.text, asset->symbol) != 0) {
        vt_describe_name(d, sibling(key, "label", name), label.text);
    }
    if (label.has_origin) {
        vt_describe_hash(d, sibling(key, "origin_chain", name),
                         label.origin_chain);
    }
    if (label.is_origin_closed) {
        vt_describe_bool(d, sibling(key, "origin_closed", name), 1);
    }
}

void vt_describe_symbol(const struct vt_describe *d, const char *key,
                        const char *symbol, struct vt_hash id)
{
    struct vt_asset asset;

    if (d->state == NULL || vt_asset_is_native(&id) ||
        vt_asset_get(d->state, &id, &asset) != VT_OK) {
        asset = (struct vt_asset){0};
        (void)snprintf(asset.symbol, sizeof asset.symbol, "%s", symbol);
    }
    vt_describe_asset_symbol(d, key, &id, &asset);
}
