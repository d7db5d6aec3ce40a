/* SPDX-License-Identifier: Apache-2.0
 *
 * snapshot.c - reads a network's vaults and payouts from the chain.
 */
#include "modules/custody/cli/snapshot.h"

#include "base/bytes.h"

#define ARENA_MAX ((size_t)256 << 20)

_Static_assert(VT_OPERATORS_MAX == VT_AD_KEYS_MAX &&
                   VT_OUTSIDE_KEY_MAX == VT_AD_KEY_MAX &&
                   VT_OUTSIDE_ID_MAX == VT_AD_ID_MAX &&
                   VT_OUTSIDE_TEXT_MAX + 1 == VT_AD_TEXT_SIZE &&
                   VT_PAYOUT_COINS_MAX == VT_AD_COINS_MAX &&
                   VT_PAYOUT_SIGNATURE_MAX == VT_AD_SIGNATURE_MAX &&
                   VT_BATCH_MAX == VT_AD_OUTPUTS_MAX &&
                   VT_CHANGE_MAX == VT_AD_CHANGE_MAX,
               "the chain has the limits that adapters are promised");

static void *allocate(struct vt_custody_snapshot *s, size_t count, size_t size)
{
    void *memory = vt_arena_alloc(&s->arena, (count + 1) * size);

    s->is_malformed |= memory == NULL;
    return memory;
}

struct vt_view vt_snapshot_bytes(struct vt_custody_snapshot *s,
                                 const struct vt_json *json, const char *path)
{
    const char *text = vt_json_text_or(json, path, "?");
    const size_t len = strlen(text) / 2;
    uint8_t *bytes = allocate(s, len, 1);

    if (bytes == NULL || vt_hex_decode(text, strlen(text), bytes, len) != 0) {
        s->is_malformed = 1;
        return vt_view_of(NULL, 0);
    }
    return vt_view_of(bytes, len);
}

struct vt_address vt_snapshot_address(struct vt_custody_snapshot *s,
                                      const struct vt_json *json,
                                      const char *path)
{
    struct vt_address address = {{0}};

    s->is_malformed |= vt_read_account(vt_json_text_or(json, path, ""),
                                       &address, NULL) != VT_OK;
    return address;
}

struct vt_hash vt_snapshot_hash(struct vt_custody_snapshot *s,
                                const struct vt_json *json, const char *path)
{
    struct vt_hash hash = {{0}};

    s->is_malformed |= vt_json_get_hash(json, path, &hash, NULL) != VT_OK;
    return hash;
}

struct vt_tab vt_snapshot_coins(struct vt_custody_snapshot *s,
                                const struct vt_json *coins)
{
    struct vt_ad_coin *all = allocate(s, vt_json_count(coins), sizeof *all);
    uint32_t count = 0;

    for (; all != NULL && count < vt_json_count(coins); count++) {
        const struct vt_json *coin = vt_json_item(coins, count);

        all[count].size = VT_UPTO(struct vt_ad_coin, id);
        all[count].slot = (uint32_t)vt_json_u64_or(coin, "slot", 0);
        all[count].id = vt_snapshot_bytes(s, coin, "id");
        vt_run_amount(vt_amount_u64(vt_json_u64_or(coin, "units", 0)),
                      all[count].amount_be);
    }
    return (struct vt_tab){all, count, sizeof *all};
}

const struct vt_json *vt_snapshot_asset(const struct vt_custody_snapshot *s,
                                        const char *path, const char *text)
{
    VT_JSON_FOR (asset, s->assets) {
        if (vt_snapshot_is_own(s, asset) &&
            strcmp(vt_json_text_or(asset, path, "?"), text) == 0) {
            return asset;
        }
    }
    return NULL;
}

const struct vt_ad_vault *vt_snapshot_vault(const struct vt_custody_snapshot *s,
                                            const struct vt_json *json,
                                            const char *path)
{
    const uint64_t number = vt_json_u64_or(json, path, 0);

    return number >= 1 && number <= s->vault_count ? &s->vaults[number - 1]
                                                   : NULL;
}

struct vt_amount vt_snapshot_units(const uint8_t amount_be[32])
{
    struct vt_amount amount;

    return vt_run_read_amount(amount_be, &amount)
               ? amount
               : (struct vt_amount){UINT64_MAX, UINT64_MAX};
}

size_t vt_snapshot_find(const struct vt_custody_snapshot *s, uint64_t number)
{
    size_t at = 0;

    while (at < vt_json_count(s->queue) && s->payouts[at].number != number) {
        at++;
    }
    return at;
}

uint32_t vt_snapshot_next_slot(const struct vt_custody_snapshot *s)
{
    const struct vt_ad_vault *newest = &s->vaults[s->vault_count - 1];

    return newest->first_slot + newest->slot_count;
}

int vt_snapshot_is_unproven(const struct vt_custody_snapshot *s)
{
    return vt_json_u64_or(s->vault_proposal, "number", 0) == 1;
}

const struct vt_json *vt_snapshot_proposal(const struct vt_custody_snapshot *s,
                                           const struct vt_json *asset)
{
    VT_JSON_FOR (proposal, s->asset_proposals) {
        if (vt_json_text_is(proposal, "asset",
                            vt_json_text_or(asset, "asset", ""))) {
            return proposal;
        }
    }
    return NULL;
}

int vt_snapshot_is_own(const struct vt_custody_snapshot *s,
                       const struct vt_json *asset)
{
    return vt_json_u64_or(asset, "terms.network", 0) == s->number;
}

int vt_snapshot_is_open(const struct vt_custody_snapshot *s,
                        const struct vt_json *asset)
{
    return vt_snapshot_is_own(s, asset) &&
           vt_snapshot_proposal(s, asset) == NULL;
}

struct vt_amount vt_asset_amount(const struct vt_json *asset, const char *path)
{
    return vt_json_amount_or_zero(
        asset, path, (uint32_t)vt_json_u64_or(asset, "terms.decimals", 0));
}

void vt_snapshot_read_vault(struct vt_custody_snapshot *s,
                            const struct vt_json *json, struct vt_ad_vault *out)
{
    const struct vt_json *operators = vt_json_at(json, "terms.operators");
    struct vt_view *keys = allocate(s, VT_AD_KEYS_MAX, sizeof *keys);

    *out = (struct vt_ad_vault){
        .size = VT_UPTO(struct vt_ad_vault, locator),
        .threshold = (uint32_t)vt_json_u64_or(json, "terms.threshold", 0),
        .first_slot = (uint32_t)vt_json_u64_or(json, "first_slot", 0),
        .slot_count = (uint32_t)vt_json_u64_or(json, "slot_count", 0),
        .keys = {keys, (uint32_t)vt_json_count(operators), sizeof *keys},
        .locator = vt_snapshot_bytes(s, json, "terms.locator")};
    s->is_malformed |= out->keys.count == 0 || out->keys.count > VT_AD_KEYS_MAX;
    for (uint32_t i = 0; i < out->keys.count && !s->is_malformed; i++) {
        keys[i] = vt_snapshot_bytes(s, vt_json_item(operators, i), "key");
    }
}

static const char *copy_text(struct vt_custody_snapshot *s, const char *text)
{
    char *copy = allocate(s, strlen(text), 1);

    return copy == NULL ? "" : memcpy(copy, text, strlen(text) + 1);
}

static int read_batch(struct vt_cli *cli, struct vt_custody_snapshot *s,
                      struct vt_ad_payout *out)
{
    SCOPED_JSON terms = NULL;
    SCOPED_JSON items = NULL;
    struct vt_ad_output *outputs;

    if (vt_cli_scan(cli, "custody.batch_items", &items,
                    AS_NUMBER("batch", out->number)) != 0 ||
        vt_cli_look_up(cli, "custody.batch", &terms,
                       AS_NUMBER("number", out->number)) != 0) {
        return cli->exit_code;
    }
    outputs = allocate(s, vt_json_count(items), sizeof *outputs);
    for (size_t i = 0; outputs != NULL && i < vt_json_count(items); i++) {
        const struct vt_json *item = vt_json_item(items, i);

        outputs[i] = (struct vt_ad_output){
            .size = VT_UPTO(struct vt_ad_output, address),
            .address = copy_text(s, vt_json_text_or(item, "to", ""))};
        vt_run_amount(vt_amount_u64(vt_json_u64_or(item, "units", 0)),
                      outputs[i].amount_be);
    }
    out->outputs = (struct vt_tab){outputs, (uint32_t)vt_json_count(items),
                                   sizeof *outputs};
    out->change_count = (uint32_t)vt_json_u64_or(terms, "change_count", 0);
    return vt_json_u64_or(terms, "count", UINT64_MAX) == out->outputs.count
               ? 0
               : vt_cli_failed(cli, "a batch has ended while it was read");
}

static int read_returned_stray(struct vt_cli *cli,
                               struct vt_custody_snapshot *s,
                               struct vt_ad_payout *out)
{
    SCOPED_JSON stray = NULL;

    if (vt_cli_look_up(cli, "custody.returned_stray", &stray,
                       AS_NUMBER("payout", out->number)) != 0) {
        return cli->exit_code;
    }
    out->token = copy_text(s, vt_json_text_or(stray, "token", ""));
    out->vault = vt_snapshot_vault(s, stray, "vault");
    vt_run_amount(vt_json_amount_or_zero(stray, "units", 0), out->amount_be);
    return out->vault != NULL
               ? 0
               : vt_cli_failed(cli, "a payout has ended while it was read");
}

int vt_snapshot_read_payout(struct vt_cli *cli, struct vt_custody_snapshot *s,
                            const struct vt_json *json,
                            struct vt_ad_payout *out)
{
    const uint32_t decimals = (uint32_t)vt_json_u64_or(json, "decimals", 0);
    const struct vt_json *asset =
        vt_snapshot_asset(s, "asset", vt_json_text_or(json, "asset", ""));
    const struct vt_address owner = vt_snapshot_address(s, json, "owner");

    *out = (struct vt_ad_payout){
        .size = VT_UPTO(struct vt_ad_payout, change_count),
        .number = vt_json_u64_or(json, "number", 0),
        .rate = vt_json_u64_or(json, "rate", 0),
        .token = vt_json_text_or(asset, "terms.token", ""),
        .address = vt_json_text_or(json, "to", ""),
        .vault = vt_snapshot_vault(s, json, "vault"),
        .to_vault = vt_snapshot_vault(s, json, "to_vault"),
        .coins = vt_snapshot_coins(s, vt_json_at(json, "coins"))};
    vt_run_amount(vt_json_amount_or_zero(json, "amount", decimals),
                  out->amount_be);
    vt_run_amount(vt_json_amount_or_zero(json, "fee_max", decimals),
                  out->fee_max_be);
    /* A withdrawal gets its vault when it starts. */
    if (vt_json_u64_or(json, "vault", 0) == 0 && s->vault_count > 0) {
        out->vault = &s->vaults[s->vault_count - 1];
    }
    s->is_malformed |= asset == NULL || out->vault == NULL;
    if (vt_address_eq(&owner, &vt_address_outside)) {
        return read_batch(cli, s, out);
    }
    s->is_malformed |= (out->address[0] == '\0') != (out->to_vault != NULL);
    return out->to_vault == NULL && vt_json_text_is(json, "amount", "0")
               ? read_returned_stray(cli, s, out)
               : 0;
}

static void drop_batch_items(struct vt_custody_snapshot *s)
{
    struct vt_json *all = s->queue;
    struct vt_json_maker kept;

    vt_json_begin_array(&kept);
    VT_JSON_FOR (payout, all) {
        if (vt_json_u64_or(payout, "rate", 0) == 0 ||
            vt_json_count(vt_json_at(payout, "coins")) > 0) {
            vt_json_put(&kept, NULL, payout);
        }
    }
    s->queue = NULL;
    s->is_malformed |= vt_json_end(&kept, &s->queue) != VT_OK;
    vt_json_free(all);
}

static void read_tokens(struct vt_custody_snapshot *s)
{
    struct vt_view *tokens =
        allocate(s, vt_json_count(s->assets), sizeof *tokens);

    s->tokens = (struct vt_tab){tokens, 0, sizeof *tokens};
    VT_JSON_FOR (asset, s->assets) {
        const char *token = vt_json_text_or(asset, "terms.token", "");

        if (tokens != NULL && token[0] != '\0' &&
            vt_snapshot_is_own(s, asset)) {
            tokens[s->tokens.count++] = vt_view_str(token);
        }
    }
}

/* Each answer is at least as new as the one before. So the rest is newer than
 * the operator's progress, and names no vault or asset that is unknown. */
static int ask(struct vt_cli *cli, struct vt_custody_snapshot *s)
{
    SCOPED_JSON status = NULL;

    if (vt_cli_network(cli, NULL, s->number, &s->network) != 0 ||
        vt_cli_scan(cli, "custody.queue", &s->queue,
                    AS_NUMBER("network", s->number)) != 0 ||
        vt_cli_scan(cli, "custody.vaults", &s->vault_list,
                    AS_NUMBER("network", s->number)) != 0 ||
        vt_cli_chain_status(cli, vt_cli_chain(cli), &status) != 0 ||
        vt_cli_restore_record(cli, status, &s->is_recorded) != 0) {
        return cli->exit_code;
    }
    s->paused_ms = vt_json_u64_or(status, "custody_paused_ms", 0);
    s->is_restored =
        s->is_recorded || vt_json_u64_or(status, "custody_restored_ms", 0) != 0;
    /* A check names its proposal's revision, so the terms must not be older. */
    if (vt_cli_look_up(cli, "custody.vault_proposal", &s->vault_proposal,
                       AS_NUMBER("network", s->number)) != 0 ||
        vt_cli_scan(cli, "custody.asset_proposals", &s->asset_proposals,
                    NO_MEMBERS) != 0) {
        return cli->exit_code;
    }
    return vt_cli_scan(cli, "custody.assets", &s->assets, NO_MEMBERS);
}

int vt_snapshot_take(struct vt_cli *cli, uint32_t network,
                     struct vt_custody_snapshot *out)
{
    int code;

    *out = (struct vt_custody_snapshot){.number = network};
    vt_arena_init(&out->arena, ARENA_MAX);
    code = ask(cli, out);
    if (code != 0) {
        return code;
    }
    out->has_coins = vt_json_text_is(out->network, "ledger.model", "coins");
    for (; out->vault_count < vt_json_count(out->vault_list) &&
           out->vault_count < VT_VAULTS_MAX;
         out->vault_count++) {
        vt_snapshot_read_vault(out,
                               vt_json_item(out->vault_list, out->vault_count),
                               &out->vaults[out->vault_count]);
    }
    if (out->has_coins) {
        drop_batch_items(out);
    }
    read_tokens(out);
    out->payouts =
        allocate(out, vt_json_count(out->queue), sizeof *out->payouts);
    for (size_t i = 0; i < vt_json_count(out->queue) && !out->is_malformed;
         i++) {
        code = vt_snapshot_read_payout(cli, out, vt_json_item(out->queue, i),
                                       &out->payouts[i]);
        if (code != 0) {
            return code;
        }
    }
    return out->is_malformed
               ? vt_cli_failed(cli, "the node's answers about custody are "
                                    "malformed; is it of this release?")
               : 0;
}

void vt_snapshot_free(struct vt_custody_snapshot *s)
{
    vt_json_free(s->network);
    vt_json_free(s->vault_list);
    vt_json_free(s->assets);
    vt_json_free(s->queue);
    vt_json_free(s->vault_proposal);
    vt_json_free(s->asset_proposals);
    vt_arena_fini(&s->arena);
}
