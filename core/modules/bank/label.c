/* SPDX-License-Identifier: Apache-2.0
 *
 * label.c - see label.h. The module that mints foreign assets makes the text.
 */
#include "modules/bank/label.h"

#include "base/bytes.h"
#include "ledger/module.h"
#include "modules/bank/bank.h"
#include "modules/bank/namesakes.h"

#include <stdio.h>

#define KEY_SIZE 64

static void append_id(const struct vt_hash *id, char text[VT_LABEL_SIZE])
{
    const size_t len = strlen(text);
    char hex[2 * VT_HASH_LEN + 1];

    vt_hex_encode(id->b, VT_HASH_LEN, hex);
    (void)snprintf(text + len, VT_LABEL_SIZE - len, "#%.*s", VT_LABEL_ID_DIGITS,
                   hex);
}

/* `out` is zero, except for its origin_keys. */
static void make_label(const struct vt_rules *rules,
                       const struct vt_state *state, const struct vt_hash *id,
                       const struct vt_asset *asset, struct vt_asset_label *out)
{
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
    if (state != NULL && strpbrk(out->text, "@#") == NULL &&
        vt_has_namesake(rules->chain_name, state, id, asset)) {
        append_id(id, out->text);
    }
}

void vt_asset_label(const struct vt_rules *rules, const struct vt_state *state,
                    const struct vt_hash *id, const struct vt_asset *asset,
                    struct vt_asset_label *out)
{
    memset(out, 0, sizeof *out);
    make_label(rules, state, id, asset, out);
}

/* Each proof follows its key, and has a u32 length. */
vt_status vt_asset_origin_prove(const struct vt_rules *rules,
                                const struct vt_state *state,
                                const struct vt_hash *id,
                                const struct vt_asset *asset,
                                struct vt_buf *out)
{
    struct vt_buf keys = VT_BUF_INIT((size_t)VT_ORIGIN_KEYS_MAX * VT_HASH_LEN);
    struct vt_asset_label label = {.origin_keys = &keys};
    vt_status status;

    make_label(rules, state, id, asset, &label);
    status = keys.failed;
    for (size_t at = 0; at < keys.len && status == VT_OK; at += VT_HASH_LEN) {
        struct vt_buf proof = VT_BUF_INIT(VT_PROOF_MAX);
        struct vt_hash key;

        memcpy(key.b, keys.data + at, VT_HASH_LEN);
        status = vt_state_prove(state, VT_LEDGER_LOG, &key, &proof);
        (void)vt_buf_put(out, key.b, VT_HASH_LEN);
        (void)vt_buf_put_var(out, vt_buf_view(&proof));
        vt_buf_fini(&proof);
    }
    vt_buf_fini(&keys);
    return status != VT_OK ? status : out->failed;
}

/* Adds the next proven entry to *state, and its key to the list. */
static vt_status take_proof(struct vt_rd *rd, const struct vt_hash *root,
                            struct vt_buf *keys, struct vt_state **state)
{
    struct vt_state_change entry = {0};
    struct vt_state *next = NULL;
    vt_status status;
    int is_present = 0;

    vt_rd_copy(rd, entry.key.b, VT_HASH_LEN);
    if (vt_state_check_proof(root, VT_LEDGER_LOG, &entry.key,
                             vt_rd_var(rd, VT_PROOF_MAX), &is_present,
                             &entry.value) != VT_OK ||
        rd->failed || vt_buf_put(keys, entry.key.b, VT_HASH_LEN) != VT_OK) {
        return VT_E_CORRUPT;
    }
    status = is_present
                 ? vt_state_update(*state, VT_LEDGER_LOG, &entry, 1, &next)
                 : VT_OK;
    if (is_present && status == VT_OK) {
        vt_state_unref(*state);
        *state = next;
    }
    return status;
}

/* An entry that was left out would pass for an absent one, so the proven keys
 * must be those that the label then depends on. */
vt_status vt_asset_origin_check(const struct vt_rules *rules,
                                const struct vt_hash *root,
                                const struct vt_hash *id,
                                const struct vt_asset *asset,
                                struct vt_view proofs, struct vt_state **out)
{
    struct vt_buf proven =
        VT_BUF_INIT((size_t)VT_ORIGIN_KEYS_MAX * VT_HASH_LEN);
    struct vt_buf needed =
        VT_BUF_INIT((size_t)VT_ORIGIN_KEYS_MAX * VT_HASH_LEN);
    struct vt_asset_label label = {.origin_keys = &needed};
    struct vt_state *state = vt_state_new();
    vt_status status = state == NULL ? VT_E_NOMEM : VT_OK;
    struct vt_rd rd;

    vt_rd_init(&rd, proofs);
    while (status == VT_OK && rd.left > 0) {
        status = take_proof(&rd, root, &proven, &state);
    }
    if (status == VT_OK) {
        make_label(rules, state, id, asset, &label);
        status = vt_view_eq(vt_buf_view(&proven), vt_buf_view(&needed))
                     ? needed.failed
                     : VT_E_CORRUPT;
    }
    *out = status == VT_OK ? vt_state_ref(state) : NULL;
    vt_state_unref(state);
    vt_buf_fini(&needed);
    vt_buf_fini(&proven);
    return status;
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
