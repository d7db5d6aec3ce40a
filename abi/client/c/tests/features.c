/* SPDX-License-Identifier: Apache-2.0
 *
 * features.c - tests what only the C library has. It runs under network.py.
 */
#include <jansson.h>

#include <arpa/inet.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>
#include <vtchain-client.h>

#define HASH "abababababababababababababababababababababababababababababababab"
#define CHECK(condition) check(condition, __LINE__, #condition)
#define FAILED(kind, words) CHECK(has_failed(kind, words))

static vtc_error e;
static vtc_client *client;
static vtc_key *alice;
static vtc_text bob;

static void check(int holds, int line, const char *condition)
{
    if (!holds || e.kind != VTC_OK) {
        (void)fprintf(stderr, "features.c:%d: %s; error %d: %s\n", line,
                      condition, e.kind, e.message);
        exit(1);
    }
}

/* Clears the error if it is the expected one. */
static int has_failed(vtc_error_kind kind, const char *words)
{
    if (e.kind != kind || strstr(e.message, words) == NULL) {
        return 0;
    }
    e = (vtc_error){0};
    return 1;
}

static int is_text(const vtc_value *value, const char *path, const char *text)
{
    const char *found = vtc_value_text(value, path);

    return found != NULL && strcmp(found, text) == 0;
}

static void formats_keep_their_structure(void)
{
    VTC_AUTO(vtc_value) value = NULL;
    const char *name = NULL;

    value = vtc_value_new(
        &e, "{\"a\":\"\\\"%s%%\",\"b\":[%d,\"%lld\",\"%llu\",%s]}",
        "\",\"b\":\n", -7, (long long)INT64_MIN, 1ULL << 63, "true");
    CHECK(is_text(value, "a", "\"\",\"b\":\n%"));
    CHECK(vtc_value_int(value, "b[0]", 0) == -7);
    CHECK(vtc_value_int(value, "b[1]", 0) == INT64_MIN);
    CHECK(vtc_value_int(value, "b[2]", 5) == 5);
    CHECK(vtc_value_int(value, "b[3]", 5) == 1);
    CHECK(vtc_value_count(vtc_value_item(value, 1, &name)) == 4);
    CHECK(name != NULL && strcmp(name, "b") == 0);
    (void)vtc_value_new(&e, "[%s]", "1,2");
    FAILED(VTC_INPUT, "exactly one");
    (void)vtc_value_new(&e, "[%f]", 0.5);
    FAILED(VTC_INPUT, "'%f]'");
}

static void bad_input_is_named(void)
{
    const vtc_client_options two = {.token = "a,b"};
    VTC_AUTO(vtc_tx) tx = vtc_tx_new(client, &e);

    (void)vtc_client_new("127.0.0.1:1,127.0.0.1:2,127.0.0.1:3", "main", &two,
                         &e);
    FAILED(VTC_INPUT, "2 tokens for 3 nodes");
    vtc_tx_transfer(tx, bob.text, "1", NULL, NULL, &e);
    vtc_tx_add(tx, "notarize", &e, "{\"hash\":\"" HASH "\",\"notes\":\"\"}");
    FAILED(VTC_INPUT, "notarize: there is no field 'notes'");
    vtc_tx_add(tx, "notarize", &e, "{\"hash\":\"ab\"}");
    FAILED(VTC_INPUT, "notarize: hash: it must be 64 hexadecimal digits");
    /* The transfer must not go out without the rest. */
    vtc_tx_send(tx, alice, NULL, &e);
    FAILED(VTC_INPUT, "could not be added");
    /* The first error is the one that is reported. */
    vtc_tx_free(
        vtc_pay(client, vtc_key_load("no.key", NULL, &e), "", "", NULL, &e));
    FAILED(VTC_INPUT, "no.key");
}

static int sign_with_known(void *hex, const uint8_t digest[32],
                           uint8_t signature[64])
{
    (void)digest;
    for (size_t i = 0; i < 64; i++) {
        const char *at = (const char *)hex + 2 * i;
        const char pair[] = {at[0], at[1], '\0'};

        signature[i] = (uint8_t)strtoul(pair, NULL, 16);
    }
    return 0;
}

static void an_external_key_signs(void)
{
#define ENVELOPE                                                               \
    "{\"chain_id\":\"" HASH "\",\"nonce\":1,\"valid_until\":0,"                \
    "\"gas_limit\":0,\"fee\":\"5\",\"kind\":999,\"payload\":\"00\"}"
    /* This key's signature of the digest with which a new key is checked. */
    char public_key[] =
        "ea4a6c63e29c520abef5507b132ec5f9954776aebebe7b92421eea691446d22c";
    char signature[] =
        "b3803ba18c2fe3b246f55cec04cd442dadc9a7aa9181ca1ffc3ec3d066109b0f"
        "11c6abb9c32a25c49c5c2569c4f5c92c62a658cebded57c74808964605254607";
    VTC_AUTO(vtc_key)
    external =
        vtc_key_external("ed25519", public_key, sign_with_known, signature, &e);
    VTC_AUTO(vtc_value) found = vtc_sign_transaction(external, &e, ENVELOPE);
    const char *raw = vtc_value_text(found, "raw");

    CHECK(raw != NULL && strstr(raw, public_key) != NULL &&
          strstr(raw, signature) != NULL);
    public_key[0] = 'f';
    vtc_key_free(vtc_key_external("ed25519", public_key, sign_with_known,
                                  signature, &e));
    FAILED(VTC_INPUT, "not a pair");
    vtc_key_save(external, "external.key", NULL, &e);
    FAILED(VTC_INPUT, "external key");
}

static int refuse(void *context, const vtc_tx *tx)
{
    (void)context;
    return vtc_tx_raw(tx) != NULL;
}

static int64_t next_nonce(void)
{
    VTC_AUTO(vtc_value) account = NULL;

    account = vtc_rpc(client, "account.get", &e, "{\"address\":\"%s\"}",
                      vtc_key_address(alice).text);
    return vtc_value_int(account, "next_nonce", -1);
}

static void a_transaction_is_paid_once(void)
{
    const vtc_send_options options = {
        .fee_max = "1", .valid_for = 100000, .wait_for_proof = 1};
    VTC_AUTO(vtc_tx) tx = vtc_tx_new(client, &e);
    VTC_AUTO(vtc_value) sent = NULL;
    VTC_AUTO(vtc_value) found = NULL;
    VTC_AUTO(vtc_value) proven = NULL;

    vtc_tx_transfer(tx, bob.text, "1", "TRD", "é", &e);
    vtc_tx_add(tx, "notarize", &e, "{\"hash\":\"%s\",\"note\":\"%s\"}", HASH,
               "\"");
    vtc_tx_send(tx, alice, &(vtc_send_options){.fee_max = "0.0001"}, &e);
    FAILED(VTC_INPUT, "fee_max is 0.0001");
    vtc_tx_send(tx, alice, &(vtc_send_options){.on_signed = refuse}, &e);
    FAILED(VTC_INPUT, "nothing was sent");
    CHECK(vtc_tx_id(tx) == NULL && next_nonce() == 0);
    vtc_tx_send(tx, alice, &options, &e);
    vtc_tx_send(tx, alice, &options, &e);
    CHECK(is_text(vtc_tx_outcome(tx), "receipt.code", "done"));
    CHECK(next_nonce() == 1);
    sent = vtc_decode_transaction(vtc_tx_raw(tx), &e);
    CHECK(is_text(sent, "kind", "compound"));
    CHECK(vtc_value_int(sent, "valid_until", 0) >= 100000);
    vtc_tx_transfer(tx, bob.text, "1", NULL, NULL, &e);
    FAILED(VTC_INPUT, "signed already");

    found = vtc_rpc(client, "notary.get", &e,
                    "{\"hash\":\"" HASH "\",\"proof\":true}");
    proven = vtc_verify_entry("document", vtc_value_text(found, "proof"),
                              vtc_value_text(found, "state_root"), &e,
                              "{\"hash\":\"" HASH "\"}");
    CHECK(is_text(proven, "note", "\""));
}

static int take_one(void *last, const char *type, const char *id,
                    const vtc_value *data)
{
    (void)type;
    (void)snprintf(last, sizeof(vtc_text), "%s%s", id,
                   vtc_value_at(data, "proof") != NULL ? " proof" : "");
    return 1;
}

static void *stop(void *subscription)
{
    vtc_subscription_stop(subscription);
    return NULL;
}

static void a_subscription_continues_and_stops(void)
{
    const vtc_subscribe_options first = {.start = 1, .with_proofs = 1};
    VTC_AUTO(vtc_subscription) s = NULL;
    VTC_AUTO(vtc_subscription) bad = vtc_subscribe(client, "block", NULL, &e);
    vtc_text one = {""}, two = {""};
    pthread_t thread;

    vtc_subscription_run(bad, take_one, one.text, &e);
    FAILED(VTC_INPUT, "types: give final");
    s = vtc_subscribe(client, "transaction", &first, &e);
    vtc_tx_free(vtc_pay(client, alice, bob.text, "1", NULL, &e));
    vtc_subscription_run(s, take_one, one.text, &e);
    vtc_subscription_run(s, take_one, two.text, &e);
    CHECK(strstr(one.text, ".1 proof") != NULL);
    CHECK(strtol(two.text, NULL, 10) > strtol(one.text, NULL, 10));
    /* No third transaction comes, so only the stop can end this run. */
    CHECK(pthread_create(&thread, NULL, stop, s) == 0);
    vtc_subscription_run(s, take_one, two.text, &e);
    CHECK(pthread_join(thread, NULL) == 0);
}

/* ---- a node that rejects every transaction, but may hang up first ---------
 */

static _Atomic int hang_ups;

/* Returns 0 to close the connection. */
static int answer_request(int peer)
{
    char request[4096] = "", body[256];
    size_t len = 0;
    ssize_t count = 1;
    int is_submission;

    while (count > 0 && strstr(request, "}}") == NULL) {
        count = read(peer, request + len, sizeof request - 1 - len);
        len += count > 0 ? (size_t)count : 0;
    }
    is_submission = strstr(request, "tx.submit") != NULL;
    if (count <= 0 || (is_submission && hang_ups-- > 0)) {
        return 0;
    }
    (void)snprintf(body, sizeof body, "{\"id\":%ld,%s}",
                   strtol(strstr(request, "\"id\":") + 5, NULL, 10),
                   is_submission
                       ? "\"error\":{\"code\":-32000,\"message\":\"full\"}"
                       : "\"result\":{\"chain_id\":\"" HASH
                         "\",\"next_nonce\":0,"
                         "\"final_height\":1,\"gas\":{\"decimals\":0}}");
    return dprintf(peer, "HTTP/1.1 200 OK\r\nContent-Length: %zu\r\n\r\n%s",
                   strlen(body), body) > 0;
}

static void *serve(void *listener)
{
    int peer;

    while ((peer = accept(*(int *)listener, NULL, NULL)) >= 0) {
        while (answer_request(peer)) {
        }
        (void)close(peer);
    }
    return NULL;
}

static void send_to(const char *node)
{
    const vtc_send_options options = {.fee = "1", .timeout_ms = 1};
    VTC_AUTO(vtc_client) other = vtc_client_new(node, "main", NULL, &e);
    VTC_AUTO(vtc_tx) tx = vtc_tx_new(other, &e);

    vtc_tx_add(tx, "notarize", &e, "{\"hash\":\"" HASH "\"}");
    vtc_tx_send(tx, alice, &options, &e);
}

/* libcurl repeats a request when a reused connection closes. Behind a load
 * balancer, the node that rejects the copy is not the one that has the first.
 */
static void a_rejected_copy_proves_nothing(void)
{
    struct sockaddr_in address = {.sin_family = AF_INET,
                                  .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    socklen_t size = sizeof address;
    int listener = socket(AF_INET, SOCK_STREAM, 0);
    pthread_t thread;
    char node[32];

    CHECK(bind(listener, (struct sockaddr *)&address, size) == 0);
    CHECK(getsockname(listener, (struct sockaddr *)&address, &size) == 0);
    CHECK(listen(listener, 4) == 0);
    CHECK(pthread_create(&thread, NULL, serve, &listener) == 0);
    (void)snprintf(node, sizeof node, "127.0.0.1:%d", ntohs(address.sin_port));
    send_to(node);
    FAILED(VTC_REJECTED, "full");
    hang_ups = 1;
    send_to(node);
    FAILED(VTC_OUTCOME_UNKNOWN, "full");
    CHECK(shutdown(listener, SHUT_RDWR) == 0 &&
          pthread_join(thread, NULL) == 0);
    (void)close(listener);
}

/* A signature fits only its own proposal, whatever else a damaged one says. */
static void damage_is_noticed(const vtc_value *proposal, const vtc_value *part,
                              const char *raw)
{
    char *text = vtc_value_json(proposal, &e);
    unsigned seed = 1;

    CHECK(text != NULL);
    for (size_t at = 0; text[at] != '\0'; at++) {
        const char original = text[at];
        vtc_error error = {0};
        VTC_AUTO(vtc_value) damaged = NULL;
        VTC_AUTO(vtc_value) joined = NULL;

        seed = seed * 1103515245u + 12345u;
        text[at] = "0123456789abcdef\"[{ "[(seed >> 16) % 20];
        damaged = vtc_value_new(&error, "%s", text);
        joined = vtc_multisig_combine(damaged, &part, 1, &error);
        CHECK(error.kind == VTC_INPUT || is_text(joined, "raw", raw));
        text[at] = original;
    }
    free(text);
}

/* Files keep the own address, and only PATH.acts-for names another account. */
static void an_account_is_recorded_beside_its_file(void)
{
    VTC_AUTO(vtc_key) one = vtc_key_generate("ed25519", &e);
    VTC_AUTO(vtc_key) two = vtc_key_generate("ed25519", &e);
    const vtc_text own = vtc_key_address(one), other = vtc_key_address(two);
    const vtc_text keys[] = {vtc_key_public(one), vtc_key_public(two)};
    const char *const list[] = {keys[0].text, keys[1].text};
    VTC_AUTO(vtc_value) made = vtc_multisig_account("ed25519", 1, list, 2, &e);
    VTC_AUTO(vtc_value) named = vtc_multisig_for_account(made, other.text, &e);
    VTC_AUTO(vtc_value) saved = NULL;
    VTC_AUTO(vtc_key) loaded = NULL;
    FILE *note = fopen("acting.key.acts-for", "w");

    (void)fprintf(note, "key %s\naccount %s\n", own.text, other.text);
    (void)fclose(note);
    vtc_key_save(one, "acting.key", NULL, &e);
    loaded = vtc_key_load("acting.key", NULL, &e);
    CHECK(strcmp(vtc_key_own_address(loaded).text, own.text) == 0);
    CHECK(strcmp(vtc_key_file_address("acting.key", &e).text, other.text) == 0);
    CHECK(strcmp(vtc_multisig_address(named, &e).text, other.text) == 0);
    vtc_multisig_save(named, "named.account", &e);
    saved = vtc_multisig_load("named.account", &e);
    CHECK(
        is_text(made, "account.address", vtc_multisig_address(saved, &e).text));
}

/* Whoever signs, the bytes are the same. */
static void a_multisig_account_signs_offline(void)
{
#define REQUEST                                                                \
    "{\"chain_id\":\"" HASH "\",\"request_key\":\"a\",\"expires_ms\":7,"       \
    "\"gas_limit\":0,\"fee\":\"5\",\"kind\":999,\"payload\":\"00\"}"
    VTC_AUTO(vtc_key) one = vtc_key_generate("ed25519", &e);
    VTC_AUTO(vtc_key) two = vtc_key_generate("ed25519", &e);
    const vtc_text keys[] = {vtc_key_public(one), vtc_key_public(two)};
    const char *const list[] = {keys[0].text, keys[1].text};
    const vtc_key *const members[] = {two};
    VTC_AUTO(vtc_value) made = vtc_multisig_account("ed25519", 1, list, 2, &e);
    VTC_AUTO(vtc_key) signer = vtc_multisig_key(made, members, 1, &e);
    VTC_AUTO(vtc_value) direct = vtc_sign_transaction(signer, &e, REQUEST);
    VTC_AUTO(vtc_value) proposal = vtc_multisig_propose(made, &e, REQUEST);
    VTC_AUTO(vtc_value) shown = vtc_multisig_decode(proposal, &e);
    VTC_AUTO(vtc_value) part = vtc_multisig_sign(proposal, two, &e);
    const vtc_value *const parts[] = {part};
    VTC_AUTO(vtc_value) joined = vtc_multisig_combine(proposal, parts, 1, &e);

    CHECK(is_text(joined, "raw", vtc_value_text(direct, "raw")));
    CHECK(is_text(shown, "sender", vtc_multisig_address(made, &e).text));
    CHECK(vtc_value_int(shown, "is_keyed", 0) == 1);
    CHECK(vtc_value_int(shown, "expires_ms", 0) == 7);
    damage_is_noticed(proposal, part, vtc_value_text(direct, "raw"));
    (void)vtc_multisig_sign(proposal, signer, &e);
    FAILED(VTC_INPUT, "a member's public key");
    vtc_multisig_save(made, "made.account", &e);
    vtc_multisig_save(made, "made.account", &e);
    FAILED(VTC_INPUT, "exists");
}

int main(void)
{
    json_malloc_t allocate = NULL;

    json_set_alloc_funcs(malloc, free);
    client = vtc_client_new(getenv("VT_NODES"), "trade", NULL, &e);
    alice = vtc_key_load("net/keys/alice.key", NULL, &e);
    bob = vtc_key_file_address("net/keys/bob.key", &e);
    formats_keep_their_structure();
    bad_input_is_named();
    an_external_key_signs();
    an_account_is_recorded_beside_its_file();
    a_multisig_account_signs_offline();
    a_transaction_is_paid_once();
    a_subscription_continues_and_stops();
    a_rejected_copy_proves_nothing();
    json_get_alloc_funcs(&allocate, NULL);
    CHECK(allocate == malloc);
    vtc_key_free(alice);
    vtc_client_free(client);
    return 0;
}
