/* SPDX-License-Identifier: Apache-2.0
 *
 * recovery_file.c - see recovery_file.h.
 */
#include "modules/custody/cli/recovery_file.h"

#include "base/bytes.h"
#include "cli/backup/stopped.h"
#include "ledger/query.h"

#include <unistd.h>

#define FORMAT "vtchain-custody-recovery/1"
#define FILE_BYTES_MAX ((size_t)1 << 30)

int vt_recovery_json_read(struct vt_cli *cli, const char *path,
                          struct vt_json **out)
{
    SCOPED_BUF text = VT_BUF_INIT(FILE_BYTES_MAX);
    struct vt_err err = VT_ERR_INIT;
    const int error = vt_file_read(path, &text);

    *out = NULL;
    if (error != 0) {
        return vt_cli_bad_input(cli, "%s: %s", path, strerror(error));
    }
    return vt_json_parse(vt_buf_view(&text), FILE_BYTES_MAX, out, &err) == VT_OK
               ? 0
               : vt_cli_bad_input(cli, "%s: %s", path, err.text);
}

int vt_recovery_json_write(struct vt_cli *cli, const char *path,
                           const struct vt_json *json)
{
    SCOPED_BUF text = VT_BUF_INIT(FILE_BYTES_MAX);
    struct vt_err err = VT_ERR_INIT;

    if (vt_json_print(json, 1, &text) != VT_OK ||
        vt_buf_put_u8(&text, '\n') != VT_OK) {
        return vt_cli_no_memory(cli);
    }
    if (vt_file_replace(path, &text, 0644, &err) != VT_OK) {
        return vt_cli_fail_err(cli, &err);
    }
    (void)vt_parent_sync(path);
    return 0;
}

/* ---- making -------------------------------------------------------------- */

struct source {
    struct vt_cli *cli;
    const char *network;
    struct vt_hash chain_id;
    const struct vt_rules *rules;
    const struct vt_state *state; /* NULL: ask the node */
    struct vt_json **out;
};

/* Gives all items of a scan. `network` is 0 if the method takes none. */
static int scan(const struct source *s, const char *method, uint64_t network,
                struct vt_json **out)
{
    const struct vt_query *query = vt_query_find(method);
    SCOPED_JSON params =
        vt_json_object(AS_NUMBER(network != 0 ? "network" : NULL, network));
    SCOPED_JSON answer = NULL;
    struct vt_json_maker m;
    const struct vt_describe d = {
        .json = &m, .rules = s->rules, .state = s->state};
    struct vt_err err = VT_ERR_INIT;
    struct vt_entry_key prefix;

    if (s->state == NULL) {
        return vt_cli_scan(s->cli, method, out, MEMBERS_OF(params));
    }
    if (vt_query_key(query, params, &prefix, &err) != VT_OK) {
        return vt_cli_fail_err(s->cli, &err);
    }
    vt_json_begin(&m);
    vt_query_scan(query, &prefix, NULL, UINT64_MAX, &d);
    answer = vt_cli_made(s->cli, &m);
    *out = vt_json_hold(vt_json_at(answer, "items"));
    return s->cli->exit_code;
}

static void put_assets(struct vt_json_maker *m, const struct vt_json *assets,
                       uint64_t network)
{
    vt_json_open_array(m, "assets");
    VT_JSON_FOR (asset, assets) {
        const struct vt_json *terms = vt_json_at(asset, "terms");

        if (vt_json_u64_or(terms, "network", 0) == network) {
            vt_json_put_object(
                m, NULL, AS_JSON("symbol", vt_json_at(terms, "symbol")),
                AS_JSON("token", vt_json_at(terms, "token")),
                AS_JSON("decimals", vt_json_at(terms, "decimals")),
                AS_JSON("amount_min", vt_json_at(terms, "amount_min")));
        }
    }
    vt_json_close(m);
}

static int describe(const struct source *s, const struct vt_json *network)
{
    const uint64_t number = vt_json_u64_or(network, "number", 0);
    SCOPED_JSON vaults = NULL;
    SCOPED_JSON assets = NULL;
    struct vt_json_maker m;

    if (scan(s, "custody.vaults", number, &vaults) != 0 ||
        scan(s, "custody.assets", 0, &assets) != 0) {
        return s->cli->exit_code;
    }
    vt_json_begin(&m);
    vt_json_put_text(&m, "format", FORMAT);
    vt_json_put_text(&m, "chain", vt_cli_chain(s->cli));
    vt_json_put_hash(&m, "chain_id", &s->chain_id);
    vt_json_put_object(&m, "network", AS_NUMBER("number", number),
                       AS_JSON("ledger", vt_json_at(network, "ledger")));
    vt_json_put(&m, "vaults", vaults);
    put_assets(&m, assets, number);
    *s->out = vt_cli_made(s->cli, &m);
    return s->cli->exit_code;
}

static int make(const struct source *s)
{
    SCOPED_JSON networks = NULL;

    if (scan(s, "custody.networks", 0, &networks) != 0) {
        return s->cli->exit_code;
    }
    VT_JSON_FOR (network, networks) {
        if (vt_json_text_is(network, "ledger.name", s->network)) {
            return describe(s, network);
        }
    }
    return vt_cli_bad_input(s->cli,
                            "chain %s has no outside network '%.40s'; see "
                            "`vtchain settlement networks`",
                            vt_cli_chain(s->cli), s->network);
}

int vt_recovery_file_fetch(struct vt_cli *cli, const char *network,
                           struct vt_json **out)
{
    struct source s = {.cli = cli, .network = network, .out = out};

    *out = NULL;
    return vt_cli_chain_id(cli, vt_cli_chain(cli), &s.chain_id) != 0
               ? cli->exit_code
               : make(&s);
}

/* A failure to make the content is left in the command's error. */
static vt_status read_unit(void *ctx, const struct vt_unit *unit,
                           struct vt_err *err)
{
    struct source *s = ctx;
    const struct vt_chain *chain = vt_unit_chain(unit);
    uint64_t height;
    struct vt_state *state = vt_chain_state(chain, &height);

    (void)err;
    s->chain_id = *vt_chain_id(chain);
    s->rules = vt_chain_rules(chain);
    s->state = state;
    (void)make(s);
    vt_state_unref(state);
    return VT_OK;
}

static vt_status read_chain(void *ctx, struct vt_stopped_chain *chain,
                            struct vt_err *err)
{
    return vt_stopped_replay(chain, read_unit, ctx, err);
}

int vt_recovery_file_extract(struct vt_cli *cli, const char *ini,
                             const char *network, struct vt_json **out)
{
    struct source s = {.cli = cli, .network = network, .out = out};
    struct vt_err err = VT_ERR_INIT;
    struct vt_stopped node;
    vt_status status = vt_stopped_open(cli, ini, &node, &err);

    *out = NULL;
    if (status == VT_OK) {
        status = vt_stopped_each(&node, read_chain, &s, &err);
    }
    vt_stopped_close(&node);
    return status == VT_OK ? cli->exit_code : vt_cli_fail_err(cli, &err);
}

/* A first vault that has given out no address may be replaced on the chain. */
static int keeps_vaults(const struct vt_json *old, const struct vt_json *json)
{
    const struct vt_json *vaults = vt_json_at(json, "vaults");
    int keeps = vt_json_text_is(old, "format", FORMAT) &&
                vt_json_equal(vt_json_at(old, "chain_id"),
                              vt_json_at(json, "chain_id")) &&
                vt_json_equal(vt_json_at(old, "network.ledger.name"),
                              vt_json_at(json, "network.ledger.name"));

    VT_JSON_FOR (vault, vt_json_at(old, "vaults")) {
        const struct vt_json *now = vt_json_item(vaults, vault_at);

        keeps &=
            (vault_at == 0 && vt_json_u64_or(vault, "slot_count", 0) <= 1) ||
            vt_json_equal(vt_json_at(vault, "terms"), vt_json_at(now, "terms"));
    }
    return keeps;
}

int vt_recovery_file_save(struct vt_cli *cli, const char *path,
                          const struct vt_json *json)
{
    SCOPED_JSON old = NULL;

    if (access(path, F_OK) == 0 &&
        vt_recovery_json_read(cli, path, &old) != 0) {
        return cli->exit_code;
    }
    if (old != NULL && !keeps_vaults(old, json)) {
        return vt_cli_bad_input(cli,
                                "%s is not about this chain and network, or "
                                "has a vault that the chain lacks; keep it "
                                "under another name",
                                path);
    }
    return vt_json_equal(old, json) ? 0
                                    : vt_recovery_json_write(cli, path, json);
}

/* ---- decoding ------------------------------------------------------------ */

void *vt_recovery_file_alloc(struct vt_recovery_file *file, size_t count,
                             size_t size)
{
    void *memory = vt_arena_alloc(&file->arena, (count + 1) * size);

    file->is_malformed |= memory == NULL;
    return memory;
}

struct vt_view vt_recovery_file_hex(struct vt_recovery_file *file,
                                    const struct vt_json *json,
                                    const char *path)
{
    const char *text = vt_json_text_or(json, path, "?");
    const size_t len = strlen(text) / 2;
    uint8_t *bytes = vt_recovery_file_alloc(file, len, 1);

    if (bytes == NULL || vt_hex_decode(text, strlen(text), bytes, len) != 0) {
        file->is_malformed = 1;
        return vt_view_of(NULL, 0);
    }
    return vt_view_of(bytes, len);
}

static void decode_vault(struct vt_recovery_file *file,
                         const struct vt_json *json, struct vt_ad_vault *out)
{
    const struct vt_json *operators = vt_json_at(json, "terms.operators");
    const size_t count = vt_json_count(operators);
    const uint64_t threshold = vt_json_u64_or(json, "terms.threshold", 0);
    const uint64_t first = vt_json_u64_or(json, "first_slot", UINT32_MAX);
    const uint64_t slots = vt_json_u64_or(json, "slot_count", 0);
    struct vt_view *keys = vt_recovery_file_alloc(file, count, sizeof *keys);

    *out = (struct vt_ad_vault){
        .size = VT_UPTO(struct vt_ad_vault, locator),
        .threshold = (uint32_t)threshold,
        .first_slot = (uint32_t)first,
        .slot_count = (uint32_t)slots,
        .keys = {keys, (uint32_t)count, sizeof *keys},
        .locator = vt_recovery_file_hex(file, json, "terms.locator")};
    file->is_malformed |= count > VT_AD_KEYS_MAX || threshold == 0 ||
                          threshold > count || slots == 0 ||
                          first + slots > VT_SLOTS_MAX + VT_VAULTS_MAX ||
                          out->locator.len > VT_AD_ID_MAX;
    for (size_t i = 0; i < count && !file->is_malformed; i++) {
        keys[i] = vt_recovery_file_hex(file, vt_json_item(operators, i), "key");
        file->is_malformed |= keys[i].len > VT_AD_KEY_MAX;
    }
}

static void decode_ledger(struct vt_recovery_file *file)
{
    const struct vt_json *json = vt_json_at(file->network, "ledger");
    struct vt_outside_network *out = &file->ledger;

    file->has_coins = vt_json_text_is(json, "model", "coins");
    out->addresses =
        vt_json_text_is(json, "addresses", "bitcoin")    ? VT_ADDRESS_BITCOIN
        : vt_json_text_is(json, "addresses", "ethereum") ? VT_ADDRESS_ETHEREUM
                                                         : VT_ADDRESS_ANY;
    out->versions = vt_recovery_file_hex(file, json, "versions");
    (void)snprintf(out->prefix, sizeof out->prefix, "%s",
                   vt_json_text_or(json, "prefix", ""));
}

int vt_recovery_file_decode(struct vt_cli *cli, const char *path,
                            const struct vt_json *json,
                            struct vt_recovery_file *out)
{
    const struct vt_json *vaults = vt_json_at(json, "vaults");

    *out = (struct vt_recovery_file){.json = vt_json_hold(json),
                                     .network = vt_json_at(json, "network"),
                                     .assets = vt_json_at(json, "assets")};
    vt_arena_init(&out->arena, FILE_BYTES_MAX);
    out->is_malformed =
        !vt_json_text_is(json, "format", FORMAT) ||
        vt_json_get_hash(json, "chain_id", &out->chain_id, NULL) != VT_OK ||
        vt_json_count(vaults) > VT_VAULTS_MAX;
    decode_ledger(out);
    while (out->vault_count < vt_json_count(vaults) && !out->is_malformed) {
        decode_vault(out, vt_json_item(vaults, out->vault_count),
                     &out->vaults[out->vault_count]);
        out->vault_count++;
    }
    if (out->is_malformed) {
        return vt_cli_bad_input(cli,
                                "%s is damaged or no recovery file; make one "
                                "with `vtchain settlement export`",
                                path);
    }
    return out->vault_count > 0
               ? 0
               : vt_cli_bad_input(cli, "%s: the network has no vault", path);
}

void vt_recovery_file_free(struct vt_recovery_file *file)
{
    vt_json_free(file->json);
    vt_arena_fini(&file->arena);
}

const struct vt_ad_vault *vt_recovery_file_vault_of(
    const struct vt_recovery_file *file, uint32_t slot)
{
    for (uint32_t i = 0; i < file->vault_count; i++) {
        if (slot - file->vaults[i].first_slot < file->vaults[i].slot_count) {
            return &file->vaults[i];
        }
    }
    return NULL;
}
