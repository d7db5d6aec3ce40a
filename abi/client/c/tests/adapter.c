/* SPDX-License-Identifier: Apache-2.0
 *
 * adapter.c - connects the shared scenario to the installed library;
 * abi/client/README.md has the protocol.
 */
#include "neutral.h"

#include "token.h"

#include <pthread.h>
#include <stdlib.h>
#include <string.h>

#define CLIENTS_MAX 256
#define MEMBERS_MAX 16
#define PAYMENTS_MAX 64
#define SUBMISSIONS_MAX 2048
#define FILE_MAX (4 << 20)

/* A subscription may outlive the next `connect`, so all clients stay. */
static vtc_client *clients[CLIENTS_MAX], *client;
static size_t client_count;
static pthread_mutex_t signed_lock = PTHREAD_MUTEX_INITIALIZER;
static json_t *last_signed, *schema;

static struct {
    pthread_t thread;
    vtc_subscription *subscription;
    json_t *events;
    size_t count;
    vtc_error error;
} listener;

static void require(int condition)
{
    if (!condition) {
        abort();
    }
}

/* Takes over `result`. */
static json_t *reply(json_t *result, const vtc_error *error, const vtc_tx *tx)
{
    static const char *const names[] = {
        [VTC_INPUT] = "Input",         [VTC_UNAVAILABLE] = "Unavailable",
        [VTC_ACCESS] = "Access",       [VTC_REJECTED] = "Rejected",
        [VTC_EXECUTION] = "Execution", [VTC_OUTCOME_UNKNOWN] = "OutcomeUnknown",
        [VTC_CONTRACT] = "Contract",   [VTC_RPC] = "Rpc",
        [VTC_PROOF] = "Proof",         [VTC_SYSTEM] = "System"};

    if (error->kind == VTC_OK) {
        return json_pack("{s:o?}", "result", result);
    }
    json_decref(result);
    return json_pack("{s:s+,s:s,s:s,s:o,s:{s:s?,s:s?}}", "error",
                     names[error->kind], "Error", "message", error->message,
                     "reason", error->reason, "code",
                     error->kind == VTC_RPC ? json_integer(error->rpc_code)
                                            : json_string(error->code),
                     "transaction", "id", vtc_tx_id(tx), "raw", vtc_tx_raw(tx));
}

/* ---- operations without a node ------------------------------------------- */

static json_t *op_record(json_t *r, vtc_error *e)
{
    json_t *declared = json_array_get(schema, number(r, "record"));
    const char *name = text(declared, "name");
    vtc_value *value = vtc_record_decode(name, text(r, "bytes") + 2, e);
    char *printed = vtc_value_json(value, e);
    VTC_AUTO(vtc_value) bytes = vtc_record_encode(name, e, "%s", printed);
    json_t *fields = from_value(value, e);

    free(printed);
    mark_fields(schema, declared, fields);
    return bytes == NULL ? fields
                         : json_pack("{s:o,s:s+}", "value", fields, "bytes",
                                     "0x", vtc_value_text(bytes, ""));
}

static json_t *op_address(json_t *r, vtc_error *e)
{
    return json_sprintf("0x%s", vtc_address_bytes(text(r, "text"), e).text);
}

static json_t *op_same_address(json_t *r, vtc_error *e)
{
    return json_boolean(
        vtc_same_address(text(r, "text"), text(r, "address"), e));
}

static json_t *op_amount(json_t *r, vtc_error *e)
{
    const unsigned decimals = number(r, "decimals");
    const vtc_text units = vtc_amount_to_units(text(r, "text"), decimals, e);

    return json_pack("[s+,s]", units.text, "n",
                     vtc_amount_from_units(units.text, decimals, e).text);
}

static vtc_key *signer_of(const json_t *r, vtc_error *e)
{
    const char *account = strchr(text(r, "key"), '@');
    char *name = strndup(text(r, "key"), strcspn(text(r, "key"), "@"));
    vtc_key *key = strncmp(name, "pkcs11:", 7) == 0
                       ? token_key(name + 7, e)
                       : vtc_key_load(name, NULL, e);

    if (account != NULL) {
        vtc_key_set_account(key, account + 1, e);
    }
    free(name);
    return key;
}

static vtc_value *load_account(const json_t *r, vtc_error *e)
{
    const char *name = text(r, "account"), *account = strchr(name, '@');
    char *path = strndup(name, strcspn(name, "@"));
    VTC_AUTO(vtc_value) found = vtc_multisig_load(path, e);

    free(path);
    return account == NULL ? vtc_value_copy(found)
                           : vtc_multisig_for_account(found, account + 1, e);
}

static json_t *op_load_key(json_t *r, vtc_error *e)
{
    const char *file = text(r, "file");
    VTC_AUTO(vtc_key) key = vtc_key_load(file, text(r, "password"), e);

    return json_string(vtc_key_address(key).text);
}

static json_t *op_new_key(json_t *r, vtc_error *e)
{
    VTC_AUTO(vtc_key) key = vtc_key_generate(text(r, "scheme"), e);

    vtc_key_save(key, text(r, "file"), text(r, "password"), e);
    return json_string(vtc_key_address(key).text);
}

static json_t *op_decode(json_t *r, vtc_error *e)
{
    static const char *const names[] = {
        "id",         "sender",   "nonce",      "valid_until", "fee",
        "request_id", "is_keyed", "expires_ms", "signer"};
    json_t *tx = from_value(vtc_decode_transaction(text(r, "raw"), e), e);
    json_t *fields = json_array();

    /* Appending a member that is absent does nothing. */
    for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
        (void)json_array_append(fields, json_object_get(tx, names[i]));
    }
    json_decref(tx);
    return fields;
}

static json_t *op_sign(json_t *r, vtc_error *e)
{
    VTC_AUTO(vtc_key) key = signer_of(r, e);
    VTC_AUTO(vtc_value) decoded = vtc_decode_transaction(text(r, "raw"), e);
    char *printed = vtc_value_json(decoded, e);
    vtc_value *signed_tx = vtc_sign_transaction(key, e, "%s", printed);

    free(printed);
    return from_value(signed_tx, e);
}

static json_t *op_sign_plainly(json_t *r, vtc_error *e)
{
    VTC_AUTO(vtc_key) key = signer_of(r, e);
    VTC_AUTO(vtc_value) tx = vtc_decode_transaction(text(r, "raw"), e);
    char *payload = vtc_value_json(vtc_value_at(tx, "payload"), e);
    vtc_value *signed_tx = vtc_sign_transaction(
        key, e,
        "{\"chain_id\":\"%s\",\"gas_limit\":0,\"fee\":\"%s\",\"kind\":\"%s\","
        "\"payload\":%s}",
        vtc_value_text(tx, "chain_id"), vtc_value_text(tx, "fee"),
        vtc_value_text(tx, "kind"), payload);

    free(payload);
    return from_value(signed_tx, e);
}

static json_t *op_verify_inclusion(json_t *r, vtc_error *e)
{
    VTC_AUTO(vtc_value) proof = vtc_value_new(e, "%s", argument(r, "proof"));
    VTC_AUTO(vtc_value)
    proven = vtc_verify_inclusion(proof, text(r, "block"), e);

    return json_pack("s?", vtc_value_text(proven, "transaction.id"));
}

static json_t *op_verify_transaction(json_t *r, vtc_error *e)
{
    const char *block = text(r, "block");
    VTC_AUTO(vtc_value) proof = vtc_value_new(e, "%s", argument(r, "proof"));
    VTC_AUTO(vtc_value) proven = vtc_verify_transaction(proof, block, e);

    return json_pack("{s:s?,s:s?}", "id",
                     vtc_value_text(proven, "transaction.id"), "code",
                     vtc_value_text(proven, "receipt.code"));
}

static json_t *op_verify_account(json_t *r, vtc_error *e)
{
    VTC_AUTO(vtc_value) found = NULL;

    found = vtc_verify_entry("account", text(r, "proof"), text(r, "root"), e,
                             "{\"address\":\"%s\"}", text(r, "address"));
    return found ? json_sprintf("%sn", vtc_value_text(found, "token")) : NULL;
}

static json_t *op_verify_holder(json_t *r, vtc_error *e)
{
    VTC_AUTO(vtc_value) found = NULL;

    found = vtc_verify_entry("asset_holder", text(r, "proof"), text(r, "root"),
                             e, "{\"asset\":\"%s\",\"address\":\"%s\"}",
                             text(r, "id"), text(r, "address"));
    return found ? json_string(vtc_value_text(found, "freeze_reason")) : NULL;
}

static json_t *op_verify_request(json_t *r, vtc_error *e)
{
    VTC_AUTO(vtc_value) found = NULL;

    found = vtc_verify_entry("request_entry", text(r, "proof"), text(r, "root"),
                             e, "{\"sender\":\"%s\",\"id\":\"%s\"}",
                             text(r, "address"), text(r, "id"));
    return found ? json_string(vtc_value_text(found, "tx")) : NULL;
}

/* ---- transactions -------------------------------------------------------- */

static int note_outage(void *path, const vtc_error *error)
{
    FILE *file = fopen(path, "w");

    require(file != NULL && fputs(error->message, file) >= 0);
    return fclose(file);
}

static json_t *op_connect(json_t *r, vtc_error *e)
{
    static char outage_path[] = "outage";
    const vtc_client_options options = {
        .allow_stale = json_is_true(json_object_get(r, "allow_stale")),
        .on_outage = note_outage,
        .outage_context = outage_path,
        .token = text(r, "token"),
        .chain_id = text(r, "chain_id"),
        .ca_file = text(r, "ca"),
        .certificate_file = text(r, "certificate"),
        .key_file = text(r, "certificate_key"),
        .timeout_ms = number(r, "timeout_ms"),
        .request_timeout_ms = number(r, "request_timeout_ms")};
    const json_t *list = json_object_get(r, "nodes");
    char nodes[1024] = "";

    for (size_t i = 0; i < json_array_size(list); i++) {
        (void)snprintf(nodes + strlen(nodes), sizeof nodes - strlen(nodes),
                       "%s,", json_string_value(json_array_get(list, i)));
    }
    require(client_count < CLIENTS_MAX);
    client = vtc_client_new(nodes, text(r, "chain"), &options, e);
    clients[client_count++] = client;
    return NULL;
}

static json_t *op_rpc(json_t *r, vtc_error *e)
{
    return from_value(
        vtc_rpc(client, text(r, "method"), e, "%s", argument(r, "params")), e);
}

static json_t *op_balance(json_t *r, vtc_error *e)
{
    return json_string(
        vtc_balance(client, text(r, "address"), text(r, "asset"), e).text);
}

static int note_amount(void *amounts, const vtc_value *entry)
{
    return json_array_append_new(amounts,
                                 json_string(vtc_value_text(entry, "amount")));
}

static uint64_t time_ms(const json_t *r, const char *key)
{
    return (uint64_t)json_integer_value(json_object_get(r, key));
}

static json_t *op_statement(json_t *r, vtc_error *e)
{
    const vtc_statement_options options = {.asset = text(r, "asset"),
                                           .from_ms = time_ms(r, "from_ms"),
                                           .to_ms = time_ms(r, "to_ms"),
                                           .page_size = number(r, "page_size")};
    json_t *amounts = json_array();
    VTC_AUTO(vtc_value) whole = NULL;

    whole = vtc_statement(client, text(r, "address"), &options, note_amount,
                          amounts, e);
    return json_pack("{s:s?,s:s?,s:o}", "opening",
                     vtc_value_text(whole, "opening"), "closing",
                     vtc_value_text(whole, "closing"), "amounts", amounts);
}

static int remember(void *context, const vtc_tx *tx)
{
    json_t *kept =
        json_pack("{s:s,s:s}", "id", vtc_tx_id(tx), "raw", vtc_tx_raw(tx));

    (void)context;
    (void)pthread_mutex_lock(&signed_lock);
    last_signed = replace(last_signed, kept);
    return pthread_mutex_unlock(&signed_lock);
}

static json_t *op_last_signed(json_t *r, vtc_error *e)
{
    (void)r, (void)e;
    return json_incref(last_signed);
}

/* Leaves out what describes the node's last answer, not the transaction. */
static json_t *outcome_of(const vtc_tx *tx, vtc_error *e)
{
    json_t *outcome = from_borrowed(vtc_tx_outcome(tx), e);

    (void)json_object_del(outcome, "stage");
    (void)json_object_del(outcome, "duplicate");
    return outcome;
}

/* Returns the outcome. */
static json_t *send_tx(vtc_tx *tx, const json_t *r, vtc_error *e)
{
    const char *stage = text(r, "wait");
    const char *file = text(r, "key");
    const vtc_send_options options = {
        .fee = text(r, "fee"),
        .sponsor = text(r, "sponsor"),
        .gas_limit = number(r, "gas_limit"),
        .valid_for = number(r, "valid_for"),
        .request_id = text(r, "request_id"),
        .request_expiry_ms = number(r, "request_expiry_ms"),
        .ordered = json_is_true(json_object_get(r, "ordered")),
        .wait_for_proof = stage != NULL && strcmp(stage, "executed") == 0,
        .on_signed = remember};
    VTC_AUTO(vtc_key) key = file ? signer_of(r, e) : NULL;

    vtc_tx_send(tx, key, &options, e);
    return outcome_of(tx, e);
}

struct payment {
    pthread_t thread;
    const json_t *request;
    const char *amount;
};

static void *pay(void *context)
{
    const struct payment *p = context;
    vtc_error e = {0};
    VTC_AUTO(vtc_tx) tx = vtc_tx_new(client, &e);
    json_t *outcome;

    vtc_tx_transfer(tx, text(p->request, "to"), p->amount, NULL,
                    text(p->request, "memo"), &e);
    outcome = send_tx(tx, p->request, &e);
    return reply(outcome, &e, tx);
}

static json_t *op_pay(json_t *r, vtc_error *e)
{
    const json_t *amounts = json_object_get(r, "amounts");
    const size_t count = json_array_size(amounts);
    struct payment payments[PAYMENTS_MAX];
    json_t *replies = json_array();
    void *answer;

    (void)e;
    require(count <= PAYMENTS_MAX);
    for (size_t i = 0; i < count; i++) {
        payments[i].request = r;
        payments[i].amount = json_string_value(json_array_get(amounts, i));
        require(!pthread_create(&payments[i].thread, NULL, pay, &payments[i]));
    }
    for (size_t i = 0; i < count; i++) {
        (void)pthread_join(payments[i].thread, &answer);
        json_array_append_new(replies, answer);
    }
    return replies;
}

static json_t *op_send(json_t *r, vtc_error *e)
{
    VTC_AUTO(vtc_value) decoded = vtc_decode_transaction(text(r, "raw"), e);
    VTC_AUTO(vtc_tx) tx = vtc_tx_new(client, e);
    char *payload = vtc_value_json(vtc_value_at(decoded, "payload"), e);

    vtc_tx_add(tx, vtc_value_text(decoded, "kind"), e, "%s", payload);
    free(payload);
    return send_tx(tx, r, e);
}

static json_t *op_wait(json_t *r, vtc_error *e)
{
    VTC_AUTO(vtc_tx) tx = vtc_tx_restore(client, text(r, "raw"), e);

    return send_tx(tx, r, e);
}

static json_t *op_submit_many(json_t *r, vtc_error *e)
{
    static const char *raws[SUBMISSIONS_MAX];
    static vtc_error results[SUBMISSIONS_MAX];
    const json_t *list = json_object_get(r, "transactions");
    const size_t count = json_array_size(list);
    json_t *replies = json_array();

    require(count <= SUBMISSIONS_MAX);
    for (size_t i = 0; i < count; i++) {
        raws[i] = text(json_array_get(list, i), "raw");
    }
    vtc_submit_many(client, raws, count, results, e);
    for (size_t i = 0; i < count && e->kind == VTC_OK; i++) {
        VTC_AUTO(vtc_tx) tx = vtc_tx_restore(client, raws[i], e);

        json_array_append_new(replies, reply(NULL, &results[i], tx));
    }
    return replies;
}

/* ---- multisig accounts --------------------------------------------------- */

static const char *item(const json_t *r, const char *list, size_t index)
{
    return json_string_value(json_array_get(json_object_get(r, list), index));
}

static json_t *op_multisig_address(json_t *r, vtc_error *e)
{
    VTC_AUTO(vtc_value) account = load_account(r, e);

    return json_string(vtc_multisig_address(account, e).text);
}

static json_t *op_multisig_propose(json_t *r, vtc_error *e)
{
    VTC_AUTO(vtc_value) account = load_account(r, e);
    VTC_AUTO(vtc_tx) tx = vtc_tx_new(client, e);
    VTC_AUTO(vtc_value) proposal = NULL;
    const vtc_send_options options = {.request_id = text(r, "request_id")};

    vtc_tx_transfer(tx, text(r, "to"), text(r, "amount"), NULL, NULL, e);
    proposal = vtc_tx_propose(tx, account, &options, e);
    vtc_multisig_save(proposal, text(r, "out"), e);
    return NULL;
}

static json_t *op_multisig_sign(json_t *r, vtc_error *e)
{
    VTC_AUTO(vtc_value) proposal = vtc_multisig_load(text(r, "file"), e);
    VTC_AUTO(vtc_key) key = signer_of(r, e);
    VTC_AUTO(vtc_value) signature = vtc_multisig_sign(proposal, key, e);

    vtc_multisig_save(signature, text(r, "out"), e);
    return NULL;
}

static json_t *op_multisig_send(json_t *r, vtc_error *e)
{
    VTC_AUTO(vtc_value) proposal = vtc_multisig_load(item(r, "files", 0), e);
    VTC_AUTO(vtc_value) combined = NULL;
    VTC_AUTO(vtc_tx) tx = NULL;
    vtc_value *signatures[MEMBERS_MAX] = {0};
    size_t count = 0;

    for (; count < MEMBERS_MAX && item(r, "files", count + 1); count++) {
        signatures[count] = vtc_multisig_load(item(r, "files", count + 1), e);
    }
    combined = vtc_multisig_combine(
        proposal, (const vtc_value *const *)signatures, count, e);
    while (count > 0) {
        vtc_value_free(signatures[--count]);
    }
    tx = vtc_tx_restore(client, vtc_value_text(combined, "raw"), e);
    return send_tx(tx, r, e);
}

static json_t *op_multisig_pay(json_t *r, vtc_error *e)
{
    VTC_AUTO(vtc_value) account = load_account(r, e);
    VTC_AUTO(vtc_tx) tx = NULL;
    vtc_key *members[MEMBERS_MAX] = {0}, *key;
    size_t count = 0;

    for (; count < MEMBERS_MAX && item(r, "keys", count); count++) {
        members[count] = vtc_key_load(item(r, "keys", count), NULL, e);
    }
    key = vtc_multisig_key(account, (const vtc_key *const *)members, count, e);
    tx = vtc_pay(client, key, text(r, "to"), text(r, "amount"), NULL, e);
    vtc_key_free(key);
    while (count > 0) {
        vtc_key_free(members[--count]);
    }
    return outcome_of(tx, e);
}

/* ---- contracts ----------------------------------------------------------- */

/* Returns the size, and leaves the file in `bytes`. */
static size_t upload(const json_t *r, const char *which, char *bytes,
                     vtc_error *e)
{
    VTC_AUTO(vtc_key) key = vtc_key_load(text(r, "key"), NULL, e);
    FILE *file = fopen(text(r, which), "rb");
    size_t size;

    require(file != NULL);
    size = fread(bytes, 1, FILE_MAX, file);
    (void)fclose(file);
    (void)vtc_upload(client, key, bytes, size, e);
    return size;
}

static json_t *op_deploy(json_t *r, vtc_error *e)
{
    static char bytes[FILE_MAX];
    VTC_AUTO(vtc_tx) tx = vtc_tx_new(client, e);
    size_t size;

    (void)upload(r, "runtime", bytes, e);
    size = upload(r, "package", bytes, e);
    vtc_tx_deploy(tx, bytes, size, NULL, NULL, e, "%s", argument(r, "args"));
    json_decref(send_tx(tx, r, e));
    return json_string(vtc_value_text(vtc_tx_outcome(tx), "run.contract"));
}

static json_t *op_wait_for_migration(json_t *r, vtc_error *e)
{
    return json_sprintf("%llun", (unsigned long long)vtc_wait_for_migration(
                                     client, text(r, "contract"), e));
}

static vtc_contract *contract_of(const json_t *r, vtc_error *e)
{
    return vtc_contract_at(client, text(r, "contract"), e);
}

static json_t *typed_result(const vtc_contract *contract, const json_t *r,
                            const vtc_value *value, vtc_error *e)
{
    json_t *interface = from_borrowed(vtc_contract_interface(contract), e);
    const char *type =
        text(named(json_object_get(interface, "methods"), text(r, "method")),
             "returns");
    json_t *result = from_borrowed(value, e);

    if (type != NULL) {
        mark(json_object_get(interface, "types"), type, result);
    }
    json_decref(interface);
    return result;
}

static json_t *typed_events(const vtc_contract *contract,
                            const vtc_value *outcome, vtc_error *e)
{
    json_t *interface = from_borrowed(vtc_contract_interface(contract), e);
    json_t *events = from_value(vtc_contract_events(contract, outcome, e), e);
    json_t *typed = json_array();

    for (size_t i = 0; i < json_array_size(events); i++) {
        json_t *fields = json_object_get(json_array_get(events, i), "fields");
        const char *name = text(json_array_get(events, i), "name");

        mark_fields(json_object_get(interface, "types"),
                    named(json_object_get(interface, "events"), name), fields);
        json_array_append_new(
            typed, json_pack("{s:s,s:O}", "name", name, "fields", fields));
    }
    json_decref(events);
    json_decref(interface);
    return typed;
}

static json_t *op_view(json_t *r, vtc_error *e)
{
    VTC_AUTO(vtc_contract) contract = contract_of(r, e);
    VTC_AUTO(vtc_value) result = NULL;

    result = vtc_contract_view(contract, text(r, "method"), NULL, e, "%s",
                               argument(r, "args"));
    return typed_result(contract, r, result, e);
}

static void add_action(vtc_tx *tx, const json_t *action, vtc_error *e)
{
    const char *to = text(action, "to");
    VTC_AUTO(vtc_contract) contract = to ? NULL : contract_of(action, e);

    if (to != NULL) {
        vtc_tx_transfer(tx, to, text(action, "amount"), NULL, NULL, e);
    } else {
        vtc_tx_call(tx, contract, text(action, "method"),
                    text(action, "amount"), NULL, e, "%s",
                    argument(action, "args"));
    }
}

static json_t *op_call(json_t *r, vtc_error *e)
{
    VTC_AUTO(vtc_contract) contract = contract_of(r, e);
    VTC_AUTO(vtc_tx) tx = vtc_tx_new(client, e);
    const vtc_value *outcome;

    add_action(tx, r, e);
    json_decref(send_tx(tx, r, e));
    outcome = vtc_tx_outcome(tx);
    return json_pack(
        "{s:o?,s:o}", "result",
        typed_result(contract, r, vtc_value_at(outcome, "run.result"), e),
        "events", typed_events(contract, outcome, e));
}

static json_t *op_compound(json_t *r, vtc_error *e)
{
    const json_t *actions = json_object_get(r, "actions");
    VTC_AUTO(vtc_tx) tx = vtc_tx_new(client, e);

    for (size_t i = 0; i < json_array_size(actions); i++) {
        add_action(tx, json_array_get(actions, i), e);
    }
    return send_tx(tx, r, e);
}

/* ---- events -------------------------------------------------------------- */

static vtc_subscription *subscribe(const json_t *r, vtc_error *e)
{
    const vtc_subscribe_options options = {.start = number(r, "start"),
                                           .after = text(r, "after")};

    return vtc_subscribe(client, "transaction,timer", &options, e);
}

static int find_event(void *contract, const char *type, const char *id,
                      const vtc_value *data)
{
    (void)type, (void)id;
    listener.events =
        replace(listener.events, typed_events(contract, data, &listener.error));
    return json_array_size(listener.events) > 0;
}

static json_t *op_contract_event(json_t *r, vtc_error *e)
{
    VTC_AUTO(vtc_contract) contract = contract_of(r, e);
    VTC_AUTO(vtc_subscription) subscription = subscribe(r, e);

    vtc_subscription_run(subscription, find_event, contract, e);
    return json_incref(listener.events);
}

static int gather(void *context, const char *type, const char *id,
                  const vtc_value *data)
{
    (void)context, (void)type;
    json_array_append_new(
        listener.events,
        json_pack("{s:s,s:s}", "id", id, "tx", vtc_value_text(data, "tx.id")));
    return json_array_size(listener.events) == listener.count;
}

static void *run_listener(void *context)
{
    vtc_subscription_run(listener.subscription, gather, NULL, &listener.error);
    return context;
}

static json_t *op_subscribe(json_t *r, vtc_error *e)
{
    listener.subscription = subscribe(r, e);
    listener.events = replace(listener.events, json_array());
    listener.count = number(r, "count");
    require(!pthread_create(&listener.thread, NULL, run_listener, NULL));
    return NULL;
}

static json_t *op_collect(json_t *r, vtc_error *e)
{
    (void)r;
    (void)pthread_join(listener.thread, NULL);
    vtc_subscription_free(listener.subscription);
    *e = listener.error;
    return json_incref(listener.events);
}

static const struct {
    const char *name;
    json_t *(*run)(json_t *request, vtc_error *error);
} operations[] = {{"record", op_record},
                  {"address", op_address},
                  {"same_address", op_same_address},
                  {"amount", op_amount},
                  {"load_key", op_load_key},
                  {"new_key", op_new_key},
                  {"decode", op_decode},
                  {"sign", op_sign},
                  {"verify_transaction", op_verify_transaction},
                  {"verify_inclusion", op_verify_inclusion},
                  {"sign_plainly", op_sign_plainly},
                  {"verify_account", op_verify_account},
                  {"verify_holder", op_verify_holder},
                  {"verify_request", op_verify_request},
                  {"connect", op_connect},
                  {"rpc", op_rpc},
                  {"balance", op_balance},
                  {"statement", op_statement},
                  {"last_signed", op_last_signed},
                  {"pay", op_pay},
                  {"send", op_send},
                  {"wait", op_wait},
                  {"submit_many", op_submit_many},
                  {"multisig_address", op_multisig_address},
                  {"multisig_propose", op_multisig_propose},
                  {"multisig_sign", op_multisig_sign},
                  {"multisig_send", op_multisig_send},
                  {"multisig_pay", op_multisig_pay},
                  {"deploy", op_deploy},
                  {"wait_for_migration", op_wait_for_migration},
                  {"view", op_view},
                  {"call", op_call},
                  {"compound", op_compound},
                  {"contract_event", op_contract_event},
                  {"subscribe", op_subscribe},
                  {"collect", op_collect}};

static json_t *answer(json_t *request)
{
    for (size_t i = 0; i < sizeof operations / sizeof *operations; i++) {
        if (strcmp(operations[i].name, text(request, "op")) == 0) {
            vtc_error error = {0};
            json_t *result = operations[i].run(request, &error);

            return reply(result, &error, NULL);
        }
    }
    abort();
}

int main(void)
{
    vtc_error error = {0};
    char *line = NULL;
    size_t size = 0;

    schema = from_value(vtc_schema(&error), &error);
    while (getline(&line, &size, stdin) > 0) {
        json_t *request = json_loads(line, 0, NULL);
        json_t *plain = answer(request);
        json_t *neutral = to_neutral(plain);

        (void)json_dumpf(neutral, stdout, JSON_ENSURE_ASCII);
        (void)puts("");
        (void)fflush(stdout);
        json_decref(neutral);
        json_decref(plain);
        json_decref(request);
    }
    free(line);
    while (client_count > 0) {
        vtc_client_free(clients[--client_count]);
    }
    return error.kind != VTC_OK;
}
