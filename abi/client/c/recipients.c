/* SPDX-License-Identifier: Apache-2.0
 *
 * recipients.c - keeps payments on a subchain from a key that was replaced on
 * the parent chain, which the subchain's ledger cannot know.
 */
#include "client.h"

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

static int has_other_key(const struct vt_json *entry,
                         const struct vt_address *account)
{
    vtc_error absent = {0};
    struct vt_address key;

    return sdk_parse_address(vt_json_text_or(entry, "value.key", ""), &key,
                             &absent) &&
           !vt_address_eq(&key, account);
}

static int ask_keys(struct sdk_key_check *k, const struct vt_address *account,
                    vtc_error *error)
{
    SDK_JSON params = sdk_format(error, "{\"account\":\"%s\"}",
                                 sdk_address_text(account).text);
    vtc_error unreadable = *error;
    SDK_JSON there = sdk_call_on(k->connection, k->parent.text, "moves.key",
                                 params, &unreadable);
    SDK_JSON here = NULL;

    /* A parent that cannot be read must not get in the way of a payment. */
    k->is_unreadable = !sdk_ok(&unreadable);
    if (!has_other_key(there, account)) {
        return 0;
    }
    here = sdk_call_with(k->connection, "accounts.get", params, error);
    /* A chain below rule version 3 denies it, and has only original keys. */
    if (error->kind == VTC_ACCESS) {
        *error = (vtc_error){0};
    }
    return sdk_ok(error) && !has_other_key(here, account);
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
        verdict = ask_keys(k, account, error) ? &exposed : &safe;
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
    return sdk_ok(error) && !k->is_unreadable &&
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

void sdk_check_keys(struct sdk_key_check *k, const struct vt_tx *tx,
                    vtc_error *error)
{
    const char *chain = k->connection->client->chain;
    SDK_JSON first = NULL;
    struct vt_address to;

    if (k->parent.text[0] == '\0' || !find_exposed(k, tx, &to, error)) {
        return;
    }
    if (vt_tx_has_request_id(tx)) {
        first = sdk_call(k->connection, "ledger.request", error,
                         "{\"sender\":\"%s\",\"id\":\"%s\"}",
                         sdk_address_text(&tx->sender).text,
                         sdk_hash_text(&tx->request_id).text);
    }
    /* A repeat must get the outcome of the first transaction. */
    if (!sdk_ok(error) || vt_json_at(first, "value.tx") != NULL) {
        return;
    }
    sdk_fail(error, VTC_REJECTED,
             "nothing was sent, because %s has replaced its key on %s, but its "
             "original key, which may be lost or stolen, still rules on %s; "
             "have its owner run `vtchain account rotate --chain %s --key "
             "ORIGINAL --to NEW`, or use other_key or "
             "vtc_submit_many_unchecked if you trust that key",
             sdk_address_text(&to).text, k->parent.text, chain, chain);
    (void)snprintf(error->code, sizeof error->code, "other_key");
}

void sdk_check_signed_keys(struct sdk_key_check *k, const vtc_tx *tx,
                           vtc_error *error)
{
    SDK_BUF raw = VT_BUF_INIT(VT_TX_MAX);
    SDK_JSON found = NULL;
    vtc_error lookup = {0};
    struct vt_tx decoded;

    if (k->parent.text[0] != '\0' &&
        sdk_parse_tx(vtc_tx_raw(tx), &raw, &decoded, error)) {
        sdk_check_keys(k, &decoded, error);
    }
    if (error->kind != VTC_REJECTED) {
        return;
    }
    found = sdk_call(k->connection, "tx.get", &lookup, "{\"id\":\"%s\"}",
                     tx->id.text);
    /* To reject what the node has already would invite a second payment. */
    if (strcmp(vt_json_text_or(found, "where", ""), "unknown") != 0) {
        *error = lookup;
    }
}
