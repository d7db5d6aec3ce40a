/* SPDX-License-Identifier: Apache-2.0
 *
 * origin.c - attested facts, reserved symbols and the labels of assets.
 */
#include "modules/moves/origin.h"

#include "base/bytes.h"
#include "base/utf8.h"
#include "modules/bank/bank.h"
#include "modules/moves/internal.h"
#include "modules/subchains/subchains.h"
#include "wire/names.h"

#include <stdio.h>
#include <strings.h>

#define RESERVED_KINDS 3u /* the token, the gas asset and a custody asset */
#define SHORT_CHAIN_DIGITS 8

/* ---- facts --------------------------------------------------------------- */

void vt_fact_key(enum vt_fact fact, const struct vt_hash *subject,
                 struct vt_hash *out)
{
    const uint8_t kind = (uint8_t)fact;
    const struct vt_view parts[] = {
        vt_view_of(&kind, 1),
        vt_view_of(subject, subject == NULL ? 0 : sizeof *subject)};

    vt_hash_tagged("VTC/fact/1", parts, 2, out);
}

static int read_fact(const struct vt_state *state, const struct vt_hash *key,
                     struct vt_hash *out)
{
    struct vt_vouched vouched;

    if (vt_vouched_get(state, key, VT_FACT_HEIGHT, &vouched) != VT_OK ||
        vouched.height != VT_FACT_HEIGHT || vouched.time_ms != 0) {
        return 0;
    }
    *out = vouched.state;
    return 1;
}

int vt_fact_get(const struct vt_state *state, enum vt_fact fact,
                const struct vt_hash *subject, struct vt_hash *out)
{
    struct vt_hash key;

    vt_fact_key(fact, subject, &key);
    return read_fact(state, &key, out);
}

int vt_fact_is_known(const struct vt_state *state, const struct vt_hash *key)
{
    struct vt_hash value;

    return read_fact(state, key, &value);
}

/* ---- chains by name ------------------------------------------------------ */

static int is_parent(const struct vt_rules *rules, const struct vt_state *state,
                     const struct vt_hash *chain)
{
    struct vt_hash parent;

    return rules->is_subchain &&
           vt_fact_get(state, VT_FACT_PARENT, NULL, &parent) &&
           vt_hash_eq(&parent, chain);
}

static int find_chain(const struct vt_rules *rules,
                      const struct vt_state *state, const char *name,
                      struct vt_hash *out)
{
    struct vt_subchain subchain;

    if (rules->is_subchain) {
        return strcmp(name, rules->parent_name) == 0 &&
               vt_fact_get(state, VT_FACT_PARENT, NULL, out);
    }
    if (strcmp(name, rules->chain_name) == 0 ||
        vt_subchain_get(state, vt_view_str(name), &subchain) != VT_OK) {
        return 0;
    }
    *out = subchain.what.chain;
    return 1;
}

/* The register accepts a subchain that has the name of its parent, so such a
 * name is never shown. */
void vt_moved_chain_name(const struct vt_rules *rules,
                         const struct vt_state *state,
                         const struct vt_hash *chain,
                         char out[VT_CHAIN_NAME_MAX + 1])
{
    const char *parent =
        rules->is_subchain ? rules->parent_name : rules->chain_name;
    struct vt_view name = vt_view_of(NULL, 0);
    struct vt_hash padded;

    if (is_parent(rules, state, chain)) {
        (void)snprintf(out, VT_CHAIN_NAME_MAX + 1, "%s", parent);
        return;
    }
    if (rules->is_subchain) {
        if (vt_fact_get(state, VT_FACT_NAME, chain, &padded)) {
            name = vt_view_of(padded.b,
                              strnlen((const char *)padded.b, sizeof padded.b));
        }
    } else if (vt_subchain_by_id_get(state, chain, &name) != VT_OK) {
        return;
    }
    if (name.len > 0 && vt_chain_name_is_good(name) &&
        !vt_view_eq(name, vt_view_str(parent))) {
        (void)snprintf(out, VT_CHAIN_NAME_MAX + 1, "%.*s", (int)name.len,
                       (const char *)name.ptr);
    }
}

/* ---- reserved symbols ---------------------------------------------------- */

/* The ids that a chain gives to the assets whose symbols no user can choose. */
static void reserved_ids(const char *symbol, struct vt_hash out[RESERVED_KINDS])
{
    out[0] = vt_asset_token;
    out[1] = vt_asset_gas;
    vt_asset_id(&vt_address_outside, vt_view_str(symbol), &out[2]);
}

int vt_asset_reserved_on(const struct vt_rules *rules,
                         const struct vt_state *state, const char *chain,
                         const char *symbol, struct vt_hash *out)
{
    struct vt_hash there[RESERVED_KINDS];
    struct vt_hash chain_id;
    struct vt_asset asset;

    if (!find_chain(rules, state, chain, &chain_id)) {
        return 0;
    }
    reserved_ids(symbol, there);
    for (size_t i = 0; i < RESERVED_KINDS; i++) {
        vt_moved_asset(&chain_id, &there[i], out);
        if (vt_asset_get(state, out, &asset) == VT_OK &&
            strcmp(asset.symbol, symbol) == 0) {
            return 1;
        }
    }
    return 0;
}

int vt_asset_reserved(const struct vt_rules *rules,
                      const struct vt_state *state, const char *symbol,
                      struct vt_hash *out)
{
    struct vt_hash here[RESERVED_KINDS];
    struct vt_asset asset;

    reserved_ids(symbol, here);
    for (size_t i = 0; i < RESERVED_KINDS; i++) {
        *out = here[i];
        if ((state != NULL || vt_asset_is_native(out)) &&
            vt_asset_find(rules, state, out, &asset) == VT_OK &&
            strcmp(asset.symbol, symbol) == 0) {
            return 1;
        }
    }
    return state != NULL && rules->is_subchain &&
           vt_asset_reserved_on(rules, state, rules->parent_name, symbol, out);
}

/* Programs often compare symbols without regard to case. */
static int imitates(const struct vt_rules *rules, const struct vt_state *state,
                    const struct vt_hash *id, const char *symbol)
{
    char upper[VT_SYMBOL_MAX + 1] = "";
    struct vt_hash owner;

    for (size_t i = 0; i < VT_SYMBOL_MAX && symbol[i] != '\0'; i++) {
        const int is_lower = symbol[i] >= 'a' && symbol[i] <= 'z';

        upper[i] = (char)(is_lower ? symbol[i] - 'a' + 'A' : symbol[i]);
    }
    return strcasecmp(symbol, rules->token_name) == 0 ||
           strcasecmp(symbol, rules->gas_name) == 0 ||
           ((vt_asset_reserved(rules, state, symbol, &owner) ||
             (strcmp(upper, symbol) != 0 &&
              vt_asset_reserved(rules, state, upper, &owner))) &&
            !vt_hash_eq(&owner, id));
}

/* ---- labels -------------------------------------------------------------- */

/* Another chain may send any bytes as a symbol, also those of a whole label.
 * Returns 1 if it had to replace some. */
static int clean_symbol(const char *symbol, char out[VT_SYMBOL_MAX + 1])
{
    const int is_plain = vt_utf8_is_plain(vt_view_str(symbol));

    (void)snprintf(out, VT_SYMBOL_MAX + 1, "%s",
                   symbol[0] == '\0' ? "?" : symbol);
    for (char *c = out; *c != '\0'; c++) {
        if (strchr("@#/ ", *c) != NULL ||
            (!is_plain && ((uint8_t)*c < '!' || (uint8_t)*c > '~'))) {
            *c = '?';
        }
    }
    return strcmp(out, symbol) != 0;
}

/* Older rules archived a subchain without an exit. */
static int has_closed(const struct vt_state *state, const struct vt_hash *chain)
{
    struct vt_exit_status status;
    struct vt_subchain subchain;
    struct vt_view name;

    return (vt_exit_status_get(state, chain, &status) == VT_OK &&
            status.phase == VT_EXIT_CLOSED) ||
           (vt_subchain_by_id_get(state, chain, &name) == VT_OK &&
            vt_subchain_get(state, name, &subchain) == VT_OK &&
            subchain.is_archived);
}

/* Fills in the origin. Returns 1 if symbol and chain name identify the asset,
 * because the issuing chain reserves the symbol and it came by way of the
 * parent. Older rules had other routes, which gave other ids. */
static int trace(const struct vt_rules *rules, const struct vt_state *state,
                 const struct vt_asset_origin *source, const char *symbol,
                 struct vt_asset_label *out)
{
    const int is_from_parent = is_parent(rules, state, &source->chain);
    const int is_forwarded =
        is_from_parent &&
        vt_fact_get(state, VT_FACT_ISSUER, &source->asset, &out->origin_chain);
    struct vt_hash ids[RESERVED_KINDS];
    int is_reserved = 0;

    out->has_origin = 1;
    out->source_chain = source->chain;
    out->source_asset = source->asset;
    if (!is_forwarded) {
        out->origin_chain = source->chain;
    }
    vt_moved_chain_name(rules, state, &out->origin_chain, out->origin_name);
    out->is_origin_closed =
        !rules->is_subchain && has_closed(state, &out->origin_chain);
    reserved_ids(symbol, ids);
    for (size_t i = 0; i < RESERVED_KINDS; i++) {
        struct vt_hash at_source = ids[i];

        if (is_forwarded) {
            vt_moved_asset(&out->origin_chain, &ids[i], &at_source);
        }
        is_reserved |= vt_hash_eq(&at_source, &source->asset);
    }
    return is_reserved && out->origin_name[0] != '\0' &&
           (is_from_parent || !rules->is_subchain);
}

static void add_fact_key(enum vt_fact fact, const struct vt_hash *subject,
                         struct vt_buf *keys)
{
    struct vt_hash name;
    struct vt_hash key;

    vt_fact_key(fact, subject, &name);
    vt_vouched_key(&name, VT_FACT_HEIGHT, &key);
    (void)vt_buf_put(keys, key.b, sizeof key.b);
}

/* Lists the entries from which trace() has the issuing chain and its name. */
static void list_origin_keys(const struct vt_rules *rules,
                             const struct vt_hash *id,
                             const struct vt_asset_label *label)
{
    struct vt_buf *keys = label->origin_keys;
    struct vt_hash key;

    vt_asset_origin_key(id, &key);
    (void)vt_buf_put(keys, key.b, sizeof key.b);
    if (rules->is_subchain) {
        add_fact_key(VT_FACT_PARENT, NULL, keys);
        add_fact_key(VT_FACT_ISSUER, &label->source_asset, keys);
        add_fact_key(VT_FACT_NAME, &label->origin_chain, keys);
    } else {
        vt_subchain_by_id_key(&label->origin_chain, &key);
        (void)vt_buf_put(keys, key.b, sizeof key.b);
    }
}

static int has_minted_name(const struct vt_asset *asset)
{
    return strncasecmp(asset->name, VT_MOVED_NAME, strlen(VT_MOVED_NAME)) == 0;
}

/* The id of a minted asset does not derive from its issuer, and its name has
 * the start of its chain's id. So a proof of the entry shows that much. */
static int is_minted(const struct vt_hash *id, const struct vt_asset *asset)
{
    struct vt_hash registered;

    if (!has_minted_name(asset)) {
        return 0;
    }
    vt_asset_id(&asset->issuer, vt_view_str(asset->symbol), &registered);
    return !vt_hash_eq(&registered, id);
}

void vt_moves_label_asset(const struct vt_rules *rules,
                          const struct vt_state *state,
                          const struct vt_hash *id,
                          const struct vt_asset *asset,
                          struct vt_asset_label *out)
{
    char symbol[VT_SYMBOL_MAX + 1];
    char chain[VT_CHAIN_NAME_MAX + 2] = "";
    char hex[2 * VT_HASH_LEN + 1];
    struct vt_asset_origin source;
    const int is_lookalike = clean_symbol(asset->symbol, symbol) ||
                             imitates(rules, state, id, asset->symbol);
    int needs_id = is_lookalike || has_minted_name(asset);

    if (state != NULL && vt_asset_origin_get(state, id, &source) == VT_OK) {
        needs_id = !trace(rules, state, &source, asset->symbol, out) ||
                   strcmp(symbol, asset->symbol) != 0;
        if (out->origin_keys != NULL) {
            list_origin_keys(rules, id, out);
        }
        vt_hex_encode(out->origin_chain.b, VT_HASH_LEN, hex);
        if (out->origin_name[0] != '\0') {
            (void)snprintf(chain, sizeof chain, "@%s", out->origin_name);
        } else {
            (void)snprintf(chain, sizeof chain, "@0x%.*s", SHORT_CHAIN_DIGITS,
                           hex);
        }
    } else if (is_minted(id, asset)) {
        (void)snprintf(chain, sizeof chain, "@0x%.*s", SHORT_CHAIN_DIGITS,
                       asset->name + strlen(VT_MOVED_NAME));
    }
    vt_hex_encode(id->b, VT_HASH_LEN, hex);
    (void)snprintf(out->text, sizeof out->text, "%s%s%s%.*s", symbol, chain,
                   needs_id ? "#" : "", needs_id ? VT_LABEL_ID_DIGITS : 0, hex);
    if (is_lookalike) {
        memcpy(out->symbol, out->text, sizeof out->symbol);
    }
}
