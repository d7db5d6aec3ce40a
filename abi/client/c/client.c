/* SPDX-License-Identifier: Apache-2.0
 *
 * client.c - a client's options, and what it knows about assets.
 */
#include "client.h"

#include "base/items.h"
#include "identity/secret.h"

#include <stdio.h>

#define TIMEOUT_MS 30000u
#define REQUEST_TIMEOUT_MS 10000u
#define ANSWER_MAX ((size_t)16 << 20) /* twice the largest answer of a node */
#define STRINGS_MAX ((size_t)64 << 10)
#define SENDERS_MAX (UINT32_MAX / 4) /* all that a map can hold */

static const char *keep(vtc_client *client, const char *text, size_t len,
                        vtc_error *error)
{
    struct vt_secret *strings = client->strings;
    char *copy = (char *)strings->bytes + strings->len;

    if (len >= strings->size - strings->len) {
        sdk_fail(error, VTC_INPUT, "the options exceed %zu bytes", STRINGS_MAX);
        return "";
    }
    strings->len += len + 1;
    return memcpy(copy, text, len);
}

static const char *keep_optional(vtc_client *client, const char *text,
                                 vtc_error *error)
{
    return text == NULL ? NULL : keep(client, text, strlen(text), error);
}

static void add_nodes(vtc_client *client, const char *nodes,
                      const vtc_client_options *o, vtc_error *error)
{
    const uint32_t ms =
        o->request_timeout_ms == 0 ? REQUEST_TIMEOUT_MS : o->request_timeout_ms;
    struct vt_client_args args = {.connect_timeout_ms = ms,
                                  .total_timeout_ms = ms,
                                  .answer_max_bytes = ANSWER_MAX,
                                  .is_embedded = 1};
    const char *item;
    size_t len;

    args.files[VT_CLIENT_CA] = keep_optional(client, o->ca_file, error);
    args.files[VT_CLIENT_CERT] =
        keep_optional(client, o->certificate_file, error);
    args.files[VT_CLIENT_KEY] = keep_optional(client, o->key_file, error);
    args.files[VT_CLIENT_KEY_PASSWORD] =
        keep_optional(client, o->key_password_file, error);
    while ((len = vt_item_next(&nodes, &item)) > 0 &&
           client->node_count < SDK_NODES_MAX) {
        args.endpoint = keep(client, item, len, error);
        client->nodes[client->node_count++].args = args;
    }
    if (len > 0 || client->node_count == 0) {
        sdk_fail(error, VTC_INPUT, "give the addresses of 1 to %u nodes",
                 SDK_NODES_MAX);
    }
}

static void add_tokens(vtc_client *client, const char *tokens, vtc_error *error)
{
    const char *item;
    size_t count = 0;
    size_t len;

    for (; (len = vt_item_next(&tokens, &item)) > 0; count++) {
        const char *token = keep(client, item, len, error);

        for (size_t i = count; i < client->node_count; i++) {
            client->nodes[i].args.token = token;
        }
    }
    if (count > 1 && count != client->node_count) {
        sdk_fail(
            error, VTC_INPUT,
            "there are %zu tokens for %zu nodes; give one, or one for each",
            count, client->node_count);
    }
}

/* The first connection to each node checks its address and the credentials. */
static void check_nodes(vtc_client *client, vtc_error *error)
{
    for (size_t i = 0; i < client->node_count && sdk_ok(error); i++) {
        struct sdk_node *node = &client->nodes[i];
        struct vt_err why = VT_ERR_INIT;

        if (sdk_check(vt_client_new(&node->args, node->idle, &why), VTC_INPUT,
                      &why, error)) {
            node->idle_count = 1;
        }
    }
}

vtc_client *vtc_client_new(const char *nodes, const char *chain,
                           const vtc_client_options *options, vtc_error *error)
{
    static const vtc_client_options defaults;
    static const uint8_t seed[16]; /* The caller chooses the senders. */
    const vtc_client_options *o = options == NULL ? &defaults : options;
    vtc_client *client = sdk_alloc(sizeof *client, error);

    if (client == NULL) {
        return NULL;
    }
    (void)pthread_mutex_init(&client->lock, NULL);
    client->timeout_ms = o->timeout_ms == 0 ? TIMEOUT_MS : o->timeout_ms;
    client->allows_stale = o->allow_stale != 0;
    client->on_outage = o->on_outage;
    client->outage_context = o->outage_context;
    client->accounts = vt_map_new(VT_ADDRESS_LEN, SENDERS_MAX, seed);
    client->strings = vt_secret_new(STRINGS_MAX);
    if (client->accounts == NULL || client->strings == NULL) {
        sdk_fail_status(error, VTC_SYSTEM, VT_E_NOMEM, NULL);
    } else if (sdk_given(nodes, "the list of nodes", error) &&
               sdk_given(chain, "the name of the chain", error)) {
        client->strings->len = 0;
        client->chain = keep_optional(client, chain, error);
        add_nodes(client, nodes, o, error);
        add_tokens(client, o->token == NULL ? "" : o->token, error);
        check_nodes(client, error);
    }
    if (o->chain_id != NULL) {
        (void)sdk_parse_hash(o->chain_id, "the chain id", &client->chain_id,
                             error);
        client->has_chain_id = 1;
    }
    if (!sdk_ok(error)) {
        vtc_client_free(client);
        return NULL;
    }
    return client;
}

void vtc_client_free(vtc_client *client)
{
    size_t position = 0;
    void *account;

    if (client == NULL) {
        return;
    }
    for (size_t i = 0; i < client->node_count; i++) {
        while (client->nodes[i].idle_count > 0) {
            vt_client_free(
                client->nodes[i].idle[--client->nodes[i].idle_count]);
        }
    }
    while (client->accounts != NULL &&
           vt_map_next(client->accounts, &position, NULL, &account)) {
        sdk_account_free(account);
    }
    vt_map_free(client->accounts);
    vt_secret_free(client->strings);
    (void)pthread_mutex_destroy(&client->lock);
    vt_free(client);
}

vtc_text sdk_asset_name(const char *asset, vtc_error *error)
{
    vtc_text name = sdk_hash_text(&vt_asset_token);
    struct vt_address issuer;
    const char *slash;

    if (asset == NULL) {
        return name;
    }
    (void)snprintf(name.text, sizeof name.text, "%.*s",
                   (int)strcspn(asset, "/"), asset);
    slash = strchr(asset, '/');
    if (slash != NULL && slash[1] == '\0') {
        sdk_fail(error, VTC_INPUT, "'%s' lacks a symbol; give ISSUER/SYMBOL",
                 asset);
    } else if (slash != NULL && sdk_parse_address(name.text, &issuer, error)) {
        const struct vt_view parts[] = {vt_view_of(&issuer, sizeof issuer),
                                        vt_view_str(slash + 1)};
        struct vt_hash id;

        vt_hash_tagged("VTC/asset/1", parts, 2, &id);
        name = sdk_hash_text(&id);
    }
    return name;
}

vtc_text vtc_balance(vtc_client *client, const char *address, const char *asset,
                     vtc_error *error)
{
    VTC_AUTO(vtc_value) found = NULL;
    struct vt_address parsed;
    vtc_text amount = {""};

    if (sdk_parse_address(address, &parsed, error)) {
        found = vtc_rpc(client, "balance.get", error,
                        "{\"address\":\"%s\",\"asset\":\"%s\"}", address,
                        sdk_asset_name(asset, error).text);
        (void)snprintf(amount.text, sizeof amount.text, "%s",
                       vt_json_text_or(sdk_json(found), "amount", ""));
    }
    return amount;
}

static int recall_asset(vtc_client *client, struct sdk_asset *asset)
{
    int is_known = 0;

    (void)pthread_mutex_lock(&client->lock);
    for (size_t i = 0; i < client->assets_seen && i < SDK_ASSETS_MAX; i++) {
        if (strcmp(client->assets[i].name.text, asset->name.text) == 0) {
            *asset = client->assets[i];
            is_known = 1;
        }
    }
    (void)pthread_mutex_unlock(&client->lock);
    return is_known;
}

static void fetch_asset(vtc_client *client, struct sdk_asset *asset,
                        vtc_error *error)
{
    VTC_AUTO(vtc_value)
    found = vtc_rpc(client, "asset.get", error, "{\"asset\":\"%s\"}",
                    asset->name.text);

    if (vt_json_get_hash(sdk_json(found), "id", &asset->id, NULL) != VT_OK ||
        !sdk_get_number(sdk_json(found), "decimals", &asset->decimals)) {
        sdk_fail(error, VTC_UNAVAILABLE, "the node did not describe the asset");
        return;
    }
    (void)pthread_mutex_lock(&client->lock);
    client->assets[client->assets_seen++ % SDK_ASSETS_MAX] = *asset;
    (void)pthread_mutex_unlock(&client->lock);
}

int sdk_units(vtc_client *client, const char *amount, const char *asset,
              struct vt_hash *id, struct vt_amount *units, vtc_error *error)
{
    struct sdk_asset found = {.name = sdk_asset_name(asset, error)};

    if (sdk_ok(error) && !recall_asset(client, &found)) {
        fetch_asset(client, &found, error);
    }
    *id = found.id;
    return sdk_parse_amount(amount, found.decimals, units, error);
}
