/* SPDX-License-Identifier: Apache-2.0
 *
 * request_id.c - see request_id.h.
 */
#include "cli/request_id.h"

#include "api/codes.h"
#include "base/bytes.h"
#include "cli/acting.h"
#include "cli/extension.h"
#include "cli/multisig/multisig.h"
#include "cli/paths.h"
#include "cli/plugins.h"
#include "cli/tx.h"
#include "config/value.h"
#include "ledger/module.h"
#include "ledger/request.h"
#include "modules/compound/compound.h"
#include "net/loop.h"
#include "plugin/host.h"
#include "wire/salt.h"

#define KEY_MAX 256u
#define POLL_MS 100u
#define EXPIRY_MS 300000u
#define LATER_EXPIRY_MS 86400000u /* of bytes that are submitted later */
#define CLOCK_MARGIN_MS 60000u    /* for a validator whose clock is behind */
#define RUNS_MAX 4 /* Each step of a command can lose the race. */

static int is_given(const struct vt_cli *cli, const char *option)
{
    return cli->options != NULL &&
           vt_options_index(cli->options, option) >= 0 &&
           vt_cli_given(cli, option);
}

int vt_cli_has_request_id(const struct vt_cli *cli)
{
    return is_given(cli, "request_id");
}

int vt_cli_wants_nonce(const struct vt_cli *cli)
{
    return is_given(cli, "nonce") || is_given(cli, "valid_for");
}

int vt_cli_request_id_check(struct vt_cli *cli)
{
    size_t len;

    if (vt_cli_wants_nonce(cli) &&
        (vt_cli_has_request_id(cli) || is_given(cli, "request_expiry"))) {
        return vt_cli_usage(cli, "a transaction has either a nonce or a "
                                 "request id, so --nonce and --valid-for "
                                 "exclude --request-id and --request-expiry");
    }
    if (!vt_cli_has_request_id(cli)) {
        return 0;
    }
    len = strlen(vt_cli_text(cli, "request_id"));
    if (len == 0 || len > KEY_MAX) {
        return vt_cli_usage(cli,
                            "--request-id has %zu bytes; give a key of 1 to "
                            "%u, such as an order number",
                            len, KEY_MAX);
    }
    if (is_given(cli, "add_to")) {
        return vt_cli_usage(cli, "give --request-id to `tx compound`, which "
                                 "sends the file of --add-to");
    }
    return 0;
}

void vt_cli_step_id(const struct vt_hash *key, const char *step,
                    struct vt_hash *out)
{
    const struct vt_view parts[] = {{key->b, VT_HASH_LEN}, vt_view_str(step)};

    if (strcmp(step, VT_CLI_MAIN_STEP) == 0) {
        *out = *key;
    } else {
        vt_hash_tagged("VTC/requeststep/1", parts, 2, out);
    }
}

static void id_of_step(const struct vt_cli *cli, const char *step,
                       struct vt_hash *out)
{
    struct vt_hash key;

    vt_request_id_of_key(vt_view_str(vt_cli_text(cli, "request_id")), &key);
    vt_cli_step_id(&key, step, out);
}

void vt_cli_name_step(struct vt_cli *cli, const char *step)
{
    cli->request.step = step;
}

void vt_cli_request_id_apply(struct vt_cli *cli, const char *step,
                             struct vt_tx *tx)
{
    char content[2 * VT_HASH_LEN + 1];
    struct vt_hash intent;

    vt_tx_intent(tx, &intent);
    vt_hex_encode(intent.b, VT_HASH_LEN, content);
    id_of_step(cli, step != NULL ? step : content, &tx->request_id);
    cli->request.sent = tx->request_id;
    tx->version = VT_TX_VERSION_3;
    tx->guard = VT_GUARD_REQUEST_KEY;
}

/* Returns chain.request_memory, or UINT64_MAX if the node does not tell. */
static uint64_t ask_memory_ms(struct vt_cli *cli, const char *chain,
                              char text[32])
{
    SCOPED_JSON params = NULL;
    int64_t ns = 0;

    if (vt_cli_query(cli, "chain.params", &params, AS_TEXT("chain", chain)) !=
        0) {
        vt_cli_forget_error(cli); /* The chain still checks the expiry. */
    }
    (void)snprintf(
        text, 32, "%s",
        vt_json_text_or(vt_json_named(vt_json_at(params, "parameters"),
                                      "chain.request_memory"),
                        "value", ""));
    return vt_value_number(VT_T_DURATION_NS, NULL, text, &ns, NULL) == VT_OK
               ? (uint64_t)ns / 1000000
               : UINT64_MAX;
}

/* Signers need time, but the retry of a key must expire before the ledger
 * forgets the first attempt. The chain would refuse too late an expiry only
 * when all signatures have been collected. */
static int choose_lifetime(struct vt_cli *cli, const char *chain,
                           const struct vt_tx *tx, uint64_t *out)
{
    uint64_t limit_ms;
    char limit[32];

    *out = EXPIRY_MS;
    if (!is_given(cli, "request_expiry")) {
        if (!vt_tx_has_request_id(tx) &&
            (is_given(cli, "dry_run") || is_given(cli, "unsigned"))) {
            limit_ms = ask_memory_ms(cli, chain, limit) - CLOCK_MARGIN_MS;
            *out = limit_ms < LATER_EXPIRY_MS ? limit_ms : LATER_EXPIRY_MS;
        }
        return 0;
    }
    *out = vt_cli_u64(cli, "request_expiry") / 1000000;
    limit_ms = ask_memory_ms(cli, chain, limit);
    return *out <= limit_ms
               ? 0
               : vt_cli_fail(cli, VT_EXIT_FAILED, "request_too_early",
                             "chain %s allows a --request-expiry of at most "
                             "%s; shorten it, use `--nonce next`, or "
                             "have the governors raise chain.request_memory",
                             chain, limit);
}

/* Only a key may expire more than a few minutes ahead, so a random id that
 * must last longer is sent as one. */
static int draw_id(struct vt_cli *cli, uint64_t lifetime_ms, struct vt_tx *tx)
{
    if (vt_random(tx->request_id.b, VT_HASH_LEN) != VT_OK) {
        return vt_cli_failed(cli, "the system gives no random numbers");
    }
    tx->version = VT_TX_VERSION_3;
    tx->guard = lifetime_ms + CLOCK_MARGIN_MS <= VT_RANDOM_ID_LIFETIME_MS
                    ? VT_GUARD_RANDOM_ID
                    : VT_GUARD_REQUEST_KEY;
    vt_request_id_add_expiry(tx);
    return 0;
}

int vt_cli_request_complete(struct vt_cli *cli, const char *chain,
                            const struct vt_json *status, struct vt_tx *tx)
{
    const uint64_t now_ms = vt_cli_node_time_ms(cli, status);
    uint64_t lifetime_ms = 0;

    if (vt_cli_check_node_time(cli, now_ms) != 0 ||
        choose_lifetime(cli, chain, tx, &lifetime_ms) != 0) {
        return cli->exit_code;
    }
    tx->expires_ms = now_ms + lifetime_ms;
    if (!vt_tx_has_request_id(tx)) {
        return draw_id(cli, lifetime_ms, tx);
    }
    /* Otherwise values that were signed for one chain could reach another. */
    if (cli->request.has_first && strcmp(chain, vt_cli_chain(cli)) == 0 &&
        !vt_hash_eq(&tx->chain_id, &cli->request.first_chain)) {
        return vt_cli_failed(
            cli, "the node gave two ids for chain %s; use another node", chain);
    }
    return 0;
}

/* ---- repeats ------------------------------------------------------------- */

/* Gives the transaction that ran under a request id of --key. */
static int find_run(struct vt_cli *cli, const char *chain,
                    const struct vt_hash *id, struct vt_hash *out)
{
    SCOPED_JSON entry = NULL;
    struct vt_address sender;

    if (vt_cli_signer_address(cli, vt_cli_text(cli, "key"), &sender) &&
        vt_cli_look_up(cli, "ledger.request", &entry, AS_TEXT("chain", chain),
                       AS_ADDRESS("sender", &sender), AS_HASH("id", id)) != 0) {
        vt_cli_forget_error(cli); /* The next call reports it. */
    }
    return vt_json_get_hash(entry, "tx", out, NULL) == VT_OK;
}

static int find_step(struct vt_cli *cli, const char *chain, const char *step,
                     struct vt_hash *out)
{
    struct vt_hash id;

    if (!vt_cli_has_request_id(cli)) {
        return 0;
    }
    id_of_step(cli, step, &id);
    return find_run(cli, chain, &id, out);
}

int vt_cli_find_attempt(struct vt_cli *cli, const char *chain, int *is_found)
{
    SCOPED_JSON waiting = NULL;
    SCOPED_JSON ran = NULL;
    struct vt_address sender;
    struct vt_hash id;
    int64_t refusal = 0;
    int code;

    *is_found = 0;
    if (!vt_cli_has_request_id(cli) ||
        !vt_cli_signer_address(cli, vt_cli_text(cli, "key"), &sender)) {
        return 0;
    }
    id_of_step(cli, VT_CLI_MAIN_STEP, &id);
    /* In this order, an attempt that becomes final meanwhile is not missed. */
    code = vt_cli_query(cli, "tx.waiting", &waiting, AS_TEXT("chain", chain),
                        AS_ADDRESS("address", &sender), AS_HASH("id", &id));
    (void)vt_json_get_i64(cli->details, "node.code", &refusal, NULL);
    /* A light node cannot tell. */
    if (code == 0 || refusal == VT_RPC_ELSEWHERE) {
        vt_cli_forget_error(cli);
        code =
            vt_cli_look_up(cli, "ledger.request", &ran, AS_TEXT("chain", chain),
                           AS_ADDRESS("sender", &sender), AS_HASH("id", &id));
    }
    *is_found = !vt_json_is_null(vt_json_at(waiting, "tx")) || ran != NULL;
    return code;
}

int vt_cli_request_is_repeat(struct vt_cli *cli, const char *chain)
{
    int is_found;

    if (vt_cli_find_attempt(cli, chain, &is_found) != 0) {
        vt_cli_forget_error(cli); /* The next call reports it. */
    }
    return is_found;
}

int vt_cli_request_id_is_used(struct vt_cli *cli, const char *chain)
{
    struct vt_hash first;

    return find_step(cli, chain, VT_CLI_MAIN_STEP, &first);
}

/* --sponsor and --use-fee make an action of the payload. */
static int decode_kind(const struct vt_tx *tx, uint16_t kind, void *record)
{
    struct vt_action action = {.kind = tx->kind, .payload = tx->payload};
    struct vt_tx_compound compound = {.count = 0};

    if (tx->kind == VT_TX_COMPOUND) {
        (void)vt_tx_compound_decode(tx->payload, &compound);
    }
    while (action.kind != kind) {
        if (!vt_action_take(&compound.actions, &action)) {
            return 0;
        }
    }
    return vt_record_decode(vt_tx_type_find(kind)->record, action.payload,
                            record) == VT_OK;
}

/* The signature plugin of --key, or NULL. */
static const struct vt_signature *signer_scheme(struct vt_cli *cli)
{
    const char *name = vt_cli_text(cli, "key");
    const struct vt_signature *scheme = NULL;
    struct vt_err err = VT_ERR_INIT;
    struct vt_cli_account account;
    struct vt_keyfile *file = NULL;
    char path[PATH_MAX];

    if (vt_path_key(cli, name, path, &err) == VT_OK &&
        vt_keyfile_read(path, &file, &err) == VT_OK) {
        (void)vt_cli_scheme(cli, file->scheme, &scheme);
        vt_keyfile_free(file);
    } else if (vt_cli_account_read(cli, name, &account) == 0) {
        scheme = account.scheme;
    }
    return scheme;
}

/* The key will sign values from `tx`, so the node's word is not enough. */
static int is_own_step(struct vt_cli *cli, const char *step,
                       const struct vt_tx *tx)
{
    const struct vt_schemes schemes = {
        .scheme = {signer_scheme(cli)}, .count = 1, .accepts_version_3 = 1};
    struct vt_address sender;
    struct vt_hash request_id;
    struct vt_address signer;
    struct vt_hash chain_id;
    uint8_t verdict = VT_BAD;

    id_of_step(cli, step, &request_id);
    return schemes.scheme[0] != NULL && tx->guard == VT_GUARD_REQUEST_KEY &&
           vt_hash_eq(&tx->request_id, &request_id) &&
           vt_cli_signer_address(cli, vt_cli_text(cli, "key"), &sender) &&
           vt_address_eq(&tx->sender, &sender) &&
           vt_cli_key_address(cli, vt_cli_text(cli, "key"), &signer) &&
           vt_address_eq(&tx->signer, &signer) &&
           vt_cli_chain_id(cli, vt_cli_chain(cli), &chain_id) == 0 &&
           vt_hash_eq(&tx->chain_id, &chain_id) &&
           (!cli->request.has_first ||
            vt_hash_eq(&chain_id, &cli->request.first_chain)) &&
           vt_txs_verify(&schemes, &tx, 1, &verdict) == VT_OK &&
           verdict == VT_GOOD;
}

int vt_cli_request_first(struct vt_cli *cli, const char *step, uint16_t kind,
                         void *record)
{
    struct vt_hash id;
    struct vt_tx tx;

    if (!vt_cli_has_request_id(cli)) {
        return 0;
    }
    if (!find_step(cli, vt_cli_chain(cli), step, &id)) {
        cli->request.has_missed = 1;
        return 0;
    }
    if (vt_cli_tx_fetch(cli, &id, &cli->request.first, &tx) != 0 ||
        !is_own_step(cli, step, &tx)) {
        vt_cli_forget_error(cli);
        vt_cli_note(cli, "this node cannot show the first transaction with "
                         "this request id, so a repeat may end as a conflict");
        return 0;
    }
    cli->request.first_chain = tx.chain_id;
    cli->request.has_first = 1;
    return decode_kind(&tx, kind, record);
}

void vt_cli_note_repeat(struct vt_cli *cli, const struct vt_json *answer)
{
    if (vt_json_bool_or(answer, "repeated", 0)) {
        cli->request.is_repeated = 1;
        vt_cli_note(cli, "an earlier transaction has this request id, so "
                         "nothing new is executed; this is its outcome");
    }
}

static int await_rival(struct vt_cli *cli)
{
    const uint64_t end_ns = vt_clock_mono_ns() + vt_cli_u64(cli, "timeout");
    struct vt_hash first;

    vt_cli_forget_error(cli);
    while (!find_run(cli, vt_cli_chain(cli), &cli->request.sent, &first)) {
        if (vt_clock_mono_ns() >= end_ns) {
            return vt_cli_fail(cli, VT_EXIT_PENDING, "request_pending",
                               "another attempt with this request id is "
                               "waiting, so the outcome is not known yet; run "
                               "the same command again");
        }
        vt_sleep_ms(POLL_MS);
    }
    return 0;
}

int vt_cli_run(struct vt_cli *cli)
{
    int (*command)(struct vt_cli * cli) = cli->command->run;
    int code = 0;

    for (size_t i = 0; vt_cli_extensions[i] != NULL; i++) {
        command = vt_cli_extensions[i]->run != NULL ? vt_cli_extensions[i]->run
                                                    : command;
    }
    for (int run = 1; code == 0; run++) {
        cli->request = (struct vt_cli_attempt){.first = VT_BUF_INIT(VT_TX_MAX)};
        code = command(cli);
        vt_buf_fini(&cli->request.first);
        if (code == 0 || run == RUNS_MAX || !cli->request.has_missed ||
            (strcmp(cli->code, "request_conflict") != 0 &&
             strcmp(cli->code, "request_pending") != 0)) {
            break;
        }
        code = await_rival(cli);
    }
    return code;
}
