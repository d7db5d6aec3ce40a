/* SPDX-License-Identifier: Apache-2.0
 *
 * recipients.c - keeps payments on a subchain from a key that was replaced on
 * the parent chain, which the subchain's ledger cannot know.
 */
#include "client.h"

#include "api/codes.h"
#include "modules/compound/schema.h"

#include <stdio.h>

#define VERDICTS_MAX ((size_t)1 << 20)

/* Their addresses are the values of the map of verdicts. */
static char safe, exposed;

void sdk_learn_parent(vtc_client *client, const struct vt_json *status)
{
    (void)pthread_mutex_lock(&client->lock);
    (void)snprintf(client->parent.text, sizeof client->parent.text, "%s",
                   vt_json_text_or(status, "parent", ""));
    client->knows_parent = 1;
    (void)pthread_mutex_unlock(&client->lock);
}

int sdk_known_parent(vtc_client *client, vtc_text *out)
{
    int is_known;

    (void)pthread_mutex_lock(&client->lock);
    *out = client->parent;
    is_known = client->knows_parent;
    (void)pthread_mutex_unlock(&client->lock);
    return is_known;
}

/* Every action that pays on its own chain calls the recipient `to`. */
static int read_recipient(uint16_t kind, struct vt_view payload,
                          struct vt_address *out)
{
    const struct sdk_record *record = sdk_record_of_kind(kind);
    vtc_error malformed = {0};
    SDK_JSON fields = NULL;

    if (record == NULL || (record->flags & VT_KIND_ACTION) == 0) {
        return 0;
    }
    fields = sdk_decode(record, payload, &malformed);
    return sdk_parse_address(vt_json_text_or(fields, "to", ""), out,
                             &malformed);
}

/* Clears the error if the node denies the question, does not run the chain or
 * lacks the method. Any other failure says nothing about the keys. */
static int forget_if_withheld(vtc_error *error)
{
    if (error->rpc_code != VT_RPC_DENIED &&
        error->rpc_code != VT_RPC_NOT_FOUND &&
        error->rpc_code != VT_RPC_METHOD) {
        return 0;
    }
    *error = (vtc_error){0};
    return 1;
}

struct question {
    struct sdk_key_check *check;
    const struct vt_address *account; /* of compare_keys */
    const struct vt_tx *tx;           /* of find_attempt */
    const char *id;                   /* of `tx`, or NULL if it is unsigned */
    int answer;
};

static int ask(sdk_task *task, struct question q, vtc_error *error)
{
    if (q.check->connection == NULL) {
        sdk_run(q.check->client, SDK_ANY, 0, task, &q, error);
    } else if (sdk_ok(error)) {
        task(q.check->connection, &q, error);
    }
    return sdk_ok(error) && q.answer;
}

static void ask_parent(struct sdk_connection *c, void *context,
                       vtc_error *error)
{
    SDK_JSON status = sdk_call(c, "chain.status", error, "{}");

    (void)context;
    /* The client may have only the right to submit. */
    if (!forget_if_withheld(error) && sdk_ok(error)) {
        sdk_learn_parent(c->client, status);
    }
}

static int read_key(const struct vt_json *entry, struct vt_address *out)
{
    vtc_error absent = {0};

    return sdk_parse_address(vt_json_text_or(entry, "value.key", ""), out,
                             &absent);
}

static void compare_keys(struct sdk_connection *c, void *context,
                         vtc_error *error)
{
    struct question *q = context;
    SDK_JSON params = sdk_format(error, "{\"account\":\"%s\"}",
                                 sdk_address_text(q->account).text);
    SDK_JSON entry =
        sdk_call_on(c, q->check->parent.text, "moves.key", params, error);
    SDK_JSON keys = NULL;
    struct vt_address there;
    struct vt_address here;

    q->check->is_withheld = forget_if_withheld(error);
    q->answer = 0;
    if (!read_key(entry, &there)) {
        return;
    }
    keys = sdk_call_with(c, "moves.key", params, error);
    /* A chain below rule version 3 denies it, and has only original keys. */
    (void)forget_if_withheld(error);
    q->answer =
        !vt_address_eq(&there, read_key(keys, &here) ? &here : q->account);
}

static int has_request(struct sdk_connection *c, const struct vt_tx *tx,
                       vtc_error *error)
{
    const vtc_text sender = sdk_address_text(&tx->sender);
    const vtc_text id = sdk_hash_text(&tx->request_id);
    /* In this order, an attempt that becomes final meanwhile is not missed. */
    SDK_JSON waiting =
        sdk_call(c, "tx.waiting", error, "{\"address\":\"%s\",\"id\":\"%s\"}",
                 sender.text, id.text);
    SDK_JSON ran = NULL;

    if (!vt_json_is_null(vt_json_at(waiting, "tx"))) {
        return 1;
    }
    /* An older node or a light node cannot tell. */
    if (error->kind == VTC_RPC) {
        *error = (vtc_error){0};
    }
    ran = sdk_call(c, "ledger.request", error,
                   "{\"sender\":\"%s\",\"id\":\"%s\"}", sender.text, id.text);
    return vt_json_at(ran, "value.tx") != NULL;
}

/* To reject what the node has already would invite a second payment. */
static void find_attempt(struct sdk_connection *c, void *context,
                         vtc_error *error)
{
    struct question *q = context;
    SDK_JSON found = NULL;

    /* The ledger remembers a request id also where the block is pruned. */
    if (vt_tx_has_request_id(q->tx)) {
        q->answer = has_request(c, q->tx, error);
    }
    if (!q->answer && q->id != NULL) {
        found = sdk_call(c, "tx.get", error, "{\"id\":\"%s\"}", q->id);
        q->answer =
            strcmp(vt_json_text_or(found, "where", "unknown"), "unknown") != 0;
    }
}

static int is_exposed(struct sdk_key_check *k, const struct vt_address *account,
                      vtc_error *error)
{
    static const uint8_t seed[16]; /* The keys are hashes already. */
    char *verdict;

    if (k->verdicts == NULL) {
        k->verdicts = vt_map_new(sizeof *account, VERDICTS_MAX, seed);
    }
    if (k->verdicts == NULL) {
        return sdk_check(VT_E_NOMEM, VTC_SYSTEM, NULL, error);
    }
    verdict = vt_map_get(k->verdicts, account);
    if (verdict == NULL) {
        const struct question q = {.check = k, .account = account};

        verdict = ask(compare_keys, q, error) ? &exposed : &safe;
        /* Without room, the node is only asked again. */
        (void)!vt_map_put(k->verdicts, account, verdict, NULL);
    }
    return verdict == &exposed;
}

static int pays_exposed(struct sdk_key_check *k, const struct vt_tx *tx,
                        const struct vt_action *action, struct vt_address *out,
                        vtc_error *error)
{
    /* A contract has no key, and a conversion pays nobody else. */
    return sdk_ok(error) && !k->is_withheld &&
           read_recipient(action->kind, action->payload, out) &&
           out->b[0] != 0 && !vt_address_eq(out, &tx->sender) &&
           is_exposed(k, out, error);
}

static int find_exposed(struct sdk_key_check *k, const struct vt_tx *tx,
                        struct vt_address *out, vtc_error *error)
{
    struct vt_action action = {.kind = tx->kind, .payload = tx->payload};
    struct vt_tx_compound compound;

    if (tx->kind != VT_TX_COMPOUND ||
        vt_tx_compound_decode(tx->payload, &compound) != VT_OK) {
        return pays_exposed(k, tx, &action, out, error);
    }
    while (vt_action_take(&compound.actions, &action)) {
        if (pays_exposed(k, tx, &action, out, error)) {
            return 1;
        }
    }
    return 0;
}

/* `id` is that of a signed transaction, or NULL. */
static void check(struct sdk_key_check *k, const struct vt_tx *tx,
                  const char *id, const char *lead, vtc_error *error)
{
    const struct question q = {.check = k, .tx = tx, .id = id};
    const char *chain = k->client->chain;
    struct vt_address to;

    if (k->parent.text[0] == '\0' || !find_exposed(k, tx, &to, error) ||
        ask(find_attempt, q, error) || !sdk_ok(error)) {
        return;
    }
    sdk_fail(error, VTC_REJECTED,
             "%s: %s has replaced its key on %s, but another key, which may be "
             "lost or stolen, rules on %s; have its owner run `vtchain account "
             "rotate --chain %s --key OLD --to NEW`, or use other_key or "
             "vtc_submit_many_unchecked if you trust that key",
             lead, sdk_address_text(&to).text, k->parent.text, chain, chain);
    (void)snprintf(error->code, sizeof error->code, "other_key");
}

void sdk_check_keys(struct sdk_key_check *k, const struct vt_tx *tx,
                    vtc_error *error)
{
    check(k, tx, NULL,
          tx->guard == VT_GUARD_REQUEST_KEY
              ? "this attempt was not sent, but an earlier one may still run, "
                "so keep the request id"
              : "nothing was sent",
          error);
}

void sdk_check_batch(vtc_client *client, vtc_tx *const *txs, size_t count,
                     uint8_t *is_known, vtc_error *error)
{
    struct sdk_key_check k = {.client = client};
    vtc_error lookup = {0};
    struct vt_tx tx;

    if (!sdk_known_parent(client, &k.parent)) {
        sdk_run(client, SDK_ANY, 0, ask_parent, NULL, error);
        (void)sdk_known_parent(client, &k.parent);
    }
    for (size_t i = 0; i < count && k.parent.text[0] != '\0' && sdk_ok(error);
         i++) {
        SDK_BUF raw = VT_BUF_INIT(VT_TX_MAX);
        char lead[160];

        (void)snprintf(lead, sizeof lead,
                       "transaction %zu of %zu stops the batch; an earlier "
                       "call may have sent some of it, so do not sign it again",
                       i + 1, count);
        if (sdk_parse_tx(vtc_tx_raw(txs[i]), &raw, &tx, error)) {
            check(&k, &tx, txs[i]->id.text, lead, error);
        }
    }
    vt_map_free(k.verdicts);
    for (size_t i = 0; i < count && error->kind == VTC_REJECTED; i++) {
        const struct question q = {
            .check = &k, .tx = &tx, .id = txs[i]->id.text};
        SDK_BUF raw = VT_BUF_INIT(VT_TX_MAX);

        is_known[i] = sdk_parse_tx(vtc_tx_raw(txs[i]), &raw, &tx, &lookup) &&
                      ask(find_attempt, q, &lookup);
        if (!sdk_ok(&lookup)) {
            *error = lookup;
        }
    }
}
