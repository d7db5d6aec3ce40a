/* SPDX-License-Identifier: Apache-2.0
 *
 * asset_name.c - finds the asset that a symbol, a label or an id names.
 */
#include "api/methods/rpc_account.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/status.h"
#include "modules/bank/bank.h"
#include "modules/moves/origin.h"

#include <stdio.h>

/* SYMBOL[@CHAIN][#DIGITS] */
struct name {
    char symbol[VT_SYMBOL_MAX + 1];
    char chain[VT_CHAIN_NAME_MAX + 1];
    int has_digits;
    struct vt_hash start; /* the digits, and then zeros */
};

struct search {
    size_t matches, namesakes;
    struct vt_hash match;
    char list[128]; /* the labels of the first namesakes */
};

static int parse(const char *text, struct name *out)
{
    const size_t symbol_len = strcspn(text, "@#");
    const char *chain = text + symbol_len + (text[symbol_len] == '@');
    const size_t chain_len = strcspn(chain, "#");
    const char *digits = chain + chain_len;

    *out = (struct name){.has_digits = *digits == '#'};
    if (symbol_len == 0 || symbol_len > VT_SYMBOL_MAX ||
        chain_len > VT_CHAIN_NAME_MAX ||
        (chain_len == 0 && text[symbol_len] == '@')) {
        return 0;
    }
    memcpy(out->symbol, text, symbol_len);
    memcpy(out->chain, chain, chain_len);
    return !out->has_digits ||
           vt_hex_decode(digits + 1, strlen(digits + 1), out->start.b,
                         VT_LABEL_ID_DIGITS / 2) == 0;
}

/* A label that was printed before the chain's name was known stays valid. */
static int names_chain(const char *chain, const struct vt_asset_label *label)
{
    struct vt_hash id;
    const size_t len = strlen(chain) / 2 - 1;

    if (strncmp(chain, "0x", 2) != 0) {
        return chain[0] == '\0' || strcmp(chain, label->origin_name) == 0;
    }
    return label->has_origin && len > 0 &&
           vt_hex_decode(chain + 2, strlen(chain + 2), id.b, len) == 0 &&
           (memcmp(id.b, label->origin_chain.b, len) == 0 ||
            memcmp(id.b, label->source_chain.b, len) == 0);
}

static void list_namesake(struct search *s, const struct vt_hash *id,
                          const struct vt_asset_label *label)
{
    const size_t used = strlen(s->list);
    const int is_bare = strpbrk(label->text, "@#") == NULL;
    char hex[2 * VT_HASH_LEN + 1];
    char item[2 * VT_LABEL_SIZE];

    vt_hex_encode(id->b, VT_HASH_LEN, hex);
    (void)snprintf(item, sizeof item, "%s%s%s%.*s", used > 0 ? ", " : "",
                   label->text, is_bare ? "#" : "",
                   is_bare ? VT_LABEL_ID_DIGITS : 0, hex);
    if (used + strlen(item) < sizeof s->list) {
        memcpy(s->list + used, item, strlen(item) + 1);
    }
    s->namesakes++;
}

/* A bare symbol matches nothing here, however few assets have it, because
 * anybody could have been the first to register it. */
static void consider(struct search *s, const struct name *name,
                     const struct vt_hash *id,
                     const struct vt_asset_label *label)
{
    const size_t len = strcspn(label->text, "@#");

    if (!vt_view_eq(vt_view_of(label->text, len), vt_view_str(name->symbol))) {
        return;
    }
    list_namesake(s, id, label);
    if (names_chain(name->chain, label) &&
        (name->has_digits
             ? memcmp(id->b, name->start.b, VT_LABEL_ID_DIGITS / 2) == 0
             : name->chain[0] != '\0' && strchr(label->text, '#') == NULL)) {
        s->match = *id;
        s->matches++;
    }
}

/* Looks at VT_API_ASSETS_MAX of the assets that have been held. */
static vt_status search(struct vt_api_chain *chain,
                        const struct vt_state *state, const struct name *name,
                        struct search *out)
{
    struct vt_hash *ids = vt_alloc_array(VT_API_ASSETS_MAX, sizeof *ids);
    size_t count;

    if (ids == NULL) {
        return VT_E_NOMEM;
    }
    count = vt_api_assets_after(chain, &name->start, ids);
    for (size_t i = 0; i < count; i++) {
        struct vt_asset_label label;
        struct vt_asset asset;

        if (name->has_digits &&
            memcmp(ids[i].b, name->start.b, VT_LABEL_ID_DIGITS / 2) != 0) {
            break;
        }
        if (vt_api_asset(chain, state, &ids[i], &asset) &&
            (name->has_digits || strcmp(asset.symbol, name->symbol) == 0)) {
            vt_asset_label(chain->rules, state, &ids[i], &asset, &label);
            consider(out, name, &ids[i], &label);
        }
    }
    vt_free(ids);
    return VT_OK;
}

static vt_status find_by_label(struct vt_api_chain *chain,
                               const struct vt_state *state, const char *text,
                               struct vt_hash *id, struct vt_err *err)
{
    struct search s = {0};
    struct name name;

    if (state != NULL && parse(text, &name)) {
        if (!name.has_digits && name.chain[0] != '\0' &&
            vt_asset_reserved_on(chain->rules, state, name.chain, name.symbol,
                                 id)) {
            return VT_OK;
        }
        if (search(chain, state, &name, &s) != VT_OK) {
            return vt_err_set(err, VT_E_NOMEM, "out of memory");
        }
    }
    *id = s.match;
    if (s.namesakes > 0 && s.matches != 1) {
        return vt_err_set(err, VT_E_NOTFOUND,
                          "'%.40s' does not identify an asset; give an id or a "
                          "label (%zu with this symbol): %s",
                          text, s.namesakes, s.list);
    }
    return s.matches == 1
               ? VT_OK
               : vt_err_set(
                     err, VT_E_NOTFOUND,
                     "'%.40s' is not the symbol of a native asset (%s or %s) "
                     "or of an outside one; give other assets by their label, "
                     "their id of 64 hexadecimal digits, or on the command "
                     "line as ISSUER/SYMBOL",
                     text, vt_rules_asset_name(chain->rules, 0),
                     vt_rules_asset_name(chain->rules, 1));
}

vt_status vt_api_name_asset(struct vt_api_chain *chain,
                            const struct vt_state *state, const char *name,
                            struct vt_hash *id, struct vt_asset *out,
                            struct vt_err *err)
{
    if (vt_hex_decode(name, strlen(name), id->b, sizeof id->b) != 0 &&
        !vt_asset_reserved(chain->rules, state, name, id) &&
        find_by_label(chain, state, name, id, err) != VT_OK) {
        return VT_E_NOTFOUND;
    }
    return vt_api_asset(chain, state, id, out)
               ? VT_OK
               : vt_err_set(err, VT_E_NOTFOUND, "no asset has the id %.64s",
                            name);
}
