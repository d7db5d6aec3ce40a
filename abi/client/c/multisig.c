/* SPDX-License-Identifier: Apache-2.0
 *
 * multisig.c - threshold accounts, and the files that their members exchange
 * with the command line and the wallet. A file is a plain JSON value, so each
 * function checks the files that it is given.
 */
#include "client.h"

#include <vt/signature.h>

#include "base/file.h"
#include "base/text.h"

#include <stdlib.h>

#define FORMAT "vtchain multisig 1"
/* This member exists only in memory, because other readers would ignore it. */
#define ACTS_FOR "acts_for"
#define FILE_MAX ((size_t)256 << 10)

/* ---- accounts ------------------------------------------------------------ */

static int compare_keys(const void *a, const void *b)
{
    return memcmp(a, b, sizeof(struct vt_hash));
}

static void list_keys(vtc_key *account, struct vt_listed *who,
                      struct vt_hash *keys, vtc_error *error)
{
    SDK_BUF bytes = VT_BUF_INIT(VT_LISTED_PK_MAX);

    qsort(keys, who->count, sizeof *keys, compare_keys);
    who->scheme = (uint8_t)account->scheme->code;
    for (uint32_t i = 0; i < who->count; i++) {
        uint32_t verdict = VT_BAD;

        who->key[i] = vt_view_of(keys[i].b, sizeof keys[i].b);
        (void)account->scheme->pk_check(who->key[i], &verdict);
        if (verdict != VT_GOOD) {
            sdk_fail(error, VTC_INPUT, "%s is not a valid %s key",
                     sdk_hash_text(&keys[i]).text, account->scheme_name);
        } else if (i > 0 && vt_hash_eq(&keys[i - 1], &keys[i])) {
            sdk_fail(error, VTC_INPUT, "the account lists the key %s twice",
                     sdk_hash_text(&keys[i]).text);
        }
    }
    if (sdk_check(vt_listed_encode(who, &bytes), VTC_INPUT, NULL, error)) {
        memcpy(account->public_key, bytes.data, bytes.len);
        account->list_len = bytes.len;
    }
}

/* Returns a key without members, which cannot sign yet. */
static vtc_key *new_account(const char *scheme, uint64_t threshold,
                            const char *const *public_keys, size_t count,
                            vtc_error *error)
{
    struct vt_listed who = {.need = (uint32_t)threshold,
                            .count = (uint32_t)count};
    struct vt_hash keys[VT_LISTED_KEYS_MAX];
    vtc_key *account;

    if (count < 2 || count > VT_LISTED_KEYS_MAX) {
        sdk_fail(error, VTC_INPUT,
                 "a multisig account has 2 to %u keys, not %zu",
                 VT_LISTED_KEYS_MAX, count);
        return NULL;
    }
    if (threshold < 1 || threshold > count) {
        sdk_fail(error, VTC_INPUT, "the threshold must be from 1 to %zu",
                 count);
    }
    if (!sdk_given(public_keys, "the list of keys", error)) {
        return NULL;
    }
    for (size_t i = 0; i < count; i++) {
        (void)sdk_parse_hash(public_keys[i], "a key of the account", &keys[i],
                             error);
    }
    account = sdk_key_new(scheme, error);
    if (account == NULL) {
        return NULL;
    }
    list_keys(account, &who, keys, error);
    return sdk_key_complete(account, error);
}

/* With `what`, the file must be of that sort. */
static int check_file(const vtc_value *file, const char *what, vtc_error *error)
{
    const char *found = vt_json_text_or(sdk_json(file), "what", "");

    if (strcmp(vt_json_text_or(sdk_json(file), "format", ""), FORMAT) != 0) {
        sdk_fail(error, VTC_INPUT,
                 "the format of the file is not '" FORMAT "'");
    } else if (what != NULL && strcmp(found, what) != 0) {
        sdk_fail(error, VTC_INPUT, "the file holds '%.20s', not '%s'", found,
                 what);
    }
    return sdk_ok(error);
}

/* A file must not show one account and be for another. */
static int has_address(const struct vt_json *account, const vtc_key *key,
                       vtc_error *error)
{
    struct vt_address stated;

    if (vt_json_at(account, "address") != NULL &&
        sdk_parse_address(vt_json_text_or(account, "address", ""), &stated,
                          error) &&
        !vt_address_eq(&stated, &key->address)) {
        sdk_fail(
            error, VTC_INPUT,
            "the address in the file is not that of its keys and threshold");
    }
    return sdk_ok(error);
}

/* Takes the list of an account file or of a proposal, with its own address. */
static vtc_key *list_of(const vtc_value *file, vtc_error *error)
{
    const struct vt_json *account = vt_json_at(sdk_json(file), "account");
    const struct vt_json *list = vt_json_at(account, "keys");
    const char *keys[VT_LISTED_KEYS_MAX];
    vtc_key *key;

    if (check_file(file, NULL, error) && !vt_json_is_array(list)) {
        sdk_fail(error, VTC_INPUT, "the file has no list 'account.keys'");
    } else if (vt_json_bool_or(account, "all", 0)) {
        sdk_fail(error, VTC_INPUT,
                 "the keys of this account sign as one (MuSig2); use the "
                 "command line or the wallet for it");
    }
    for (size_t i = 0; i < VT_LISTED_KEYS_MAX; i++) {
        keys[i] = vt_json_text_or(vt_json_item(list, i), "", "");
    }
    key = new_account(vt_json_text_or(account, "scheme", NULL),
                      vt_json_u64_or(account, "threshold", 0), keys,
                      vt_json_count(list), error);
    if (key != NULL && !has_address(account, key, error)) {
        vtc_key_free(key);
        return NULL;
    }
    return key;
}

static int is_account(const vtc_value *file)
{
    return strcmp(vt_json_text_or(sdk_json(file), "what", ""), "account") == 0;
}

/* As list_of, with the address that vtc_multisig_for_account has added. */
static vtc_key *account_of(const vtc_value *file, vtc_error *error)
{
    const char *address = is_account(file)
                              ? vt_json_text_or(sdk_json(file), ACTS_FOR, NULL)
                              : NULL;
    vtc_key *key = list_of(file, error);

    if (key != NULL && address != NULL &&
        !sdk_parse_address(address, &key->address, error)) {
        vtc_key_free(key);
        return NULL;
    }
    return key;
}

static void begin_file(struct vt_json_maker *m, const char *what)
{
    vt_json_begin(m);
    vt_json_put_text(m, "format", FORMAT);
    vt_json_put_text(m, "what", what);
}

static void put_account(struct vt_json_maker *m, const vtc_key *account)
{
    const struct vt_listed who = sdk_key_list(account);

    vt_json_open_object(m, "account");
    vt_json_put_text(m, "scheme", account->scheme_name);
    vt_json_put_bool(m, "all", 0);
    vt_json_put_u64(m, "threshold", who.need);
    vt_json_open_array(m, "keys");
    for (uint32_t i = 0; i < who.count; i++) {
        vt_json_put_hex(m, NULL, who.key[i]);
    }
    vt_json_close(m);
    vt_json_put_text(m, "address", vtc_key_own_address(account).text);
    vt_json_close(m);
}

static vtc_value *account_value(const vtc_key *account, vtc_error *error)
{
    struct vt_address own;
    struct vt_json_maker m;

    if (account == NULL) {
        return NULL;
    }
    own = sdk_key_own_address(account);
    begin_file(&m, "account");
    put_account(&m, account);
    if (!vt_address_eq(&own, &account->address)) {
        vt_json_put_text(&m, ACTS_FOR, vtc_key_address(account).text);
    }
    return sdk_owned(sdk_end(&m, error));
}

vtc_value *vtc_multisig_account(const char *scheme, unsigned threshold,
                                const char *const *public_keys, size_t count,
                                vtc_error *error)
{
    VTC_AUTO(vtc_key) account = NULL;

    account = new_account(scheme, threshold, public_keys, count, error);
    return account_value(account, error);
}

vtc_value *vtc_multisig_for_account(const vtc_value *account,
                                    const char *address, vtc_error *error)
{
    VTC_AUTO(vtc_key) key = list_of(account, error);

    vtc_key_set_account(key, address, error);
    return account_value(key, error);
}

vtc_text vtc_multisig_address(const vtc_value *account, vtc_error *error)
{
    VTC_AUTO(vtc_key) key = account_of(account, error);

    return vtc_key_address(key);
}

/* Returns 0 after an error. */
static uint32_t place_of(const struct vt_listed *who, const char *public_key,
                         vtc_error *error)
{
    struct vt_hash key;

    if (!sdk_parse_hash(public_key, "a member's public key", &key, error)) {
        return 0;
    }
    for (uint32_t i = 0; i < who->count; i++) {
        if (vt_view_eq(who->key[i], vt_view_of(key.b, sizeof key.b))) {
            return i;
        }
    }
    sdk_fail(error, VTC_INPUT, "the key %s does not belong to the account",
             public_key);
    return 0;
}

/* A transaction carries exactly as many signatures as the threshold, so this
 * keeps only the lowest bits of a set of places. */
static uint32_t choose(const struct vt_listed *who, uint32_t given,
                       vtc_error *error)
{
    uint32_t chosen = 0, count = 0;

    for (uint32_t i = 0; i < who->count && count < who->need; i++) {
        chosen |= given & (1u << i);
        count += (given >> i) & 1u;
    }
    if (count < who->need) {
        sdk_fail(error, VTC_INPUT,
                 "%u of %u keys must sign, but there are only %u", who->need,
                 who->count, count);
    }
    return chosen;
}

vtc_key *vtc_multisig_key(const vtc_value *account,
                          const vtc_key *const *members, size_t count,
                          vtc_error *error)
{
    vtc_key *key = sdk_given(members, "the list of members", error)
                       ? account_of(account, error)
                       : NULL;
    struct vt_listed who;

    if (key == NULL) {
        return NULL;
    }
    who = sdk_key_list(key);
    for (size_t i = 0; i < count; i++) {
        const uint32_t place =
            place_of(&who, vtc_key_public(members[i]).text, error);

        key->members[place] = members[i];
        key->signers |= 1u << place;
    }
    key->signers = choose(&who, key->signers, error);
    if (!sdk_ok(error)) {
        vtc_key_free(key);
        return NULL;
    }
    return key;
}

/* ---- proposals ----------------------------------------------------------- */

static vtc_value *make_proposal(const vtc_key *account, struct vt_tx *tx,
                                vtc_error *error)
{
    SDK_BUF raw = VT_BUF_INIT(VT_TX_MAX);
    struct vt_json_maker m;

    if (!sdk_given(account, "the account", error)) {
        return NULL;
    }
    sdk_encode_unsigned(account, tx, &raw, error);
    begin_file(&m, "transaction");
    put_account(&m, account);
    vt_json_put_hex(&m, "unsigned", vt_buf_view(&raw));
    return sdk_owned(sdk_end(&m, error));
}

vtc_value *vtc_multisig_propose(const vtc_value *account, vtc_error *error,
                                const char *format, ...)
{
    VTC_AUTO(vtc_key) key = account_of(account, error);
    SDK_BUF payload = VT_BUF_INIT(VT_TX_MAX);
    SDK_JSON json = NULL;
    struct vt_tx tx = {0};

    SDK_FORMAT_ARGUMENTS(json, error, format);
    sdk_read_envelope(json, &tx, &payload, error);
    return make_proposal(key, &tx, error);
}

vtc_value *vtc_tx_propose(vtc_tx *tx, const vtc_value *account,
                          const vtc_send_options *options, vtc_error *error)
{
    static const vtc_send_options defaults;
    VTC_AUTO(vtc_key) key = account_of(account, error);
    struct sdk_draft d = {.tx = tx,
                          .key = key,
                          .options = options == NULL ? &defaults : options,
                          .is_proposal = 1};
    vtc_value *proposal = NULL;

    if (!sdk_given(tx, "the transaction", error)) {
        return NULL;
    }
    sdk_draft_begin(&d, error);
    if (sdk_draft_complete(&d, error)) {
        proposal = make_proposal(key, &d.envelope, error);
    }
    sdk_draft_end(&d);
    return proposal;
}

struct proposal {
    vtc_key *account;
    struct vt_listed who;
    struct vt_buf raw; /* with an empty signature */
    size_t unsigned_len;
    struct vt_tx tx;
};

static void close_proposal(struct proposal *p)
{
    vtc_key_free(p->account);
    vt_buf_fini(&p->raw);
}

#define PROPOSAL(name)                                                         \
    __attribute__((cleanup(close_proposal))) struct proposal name = {          \
        .raw = VT_BUF_INIT(VT_TX_MAX)}

static int open_proposal(const vtc_value *file, struct proposal *p,
                         vtc_error *error)
{
    struct vt_err why = VT_ERR_INIT;

    (void)check_file(file, "transaction", error);
    p->account = list_of(file, error);
    if (p->account == NULL || !sdk_parse_hex(vtc_value_text(file, "unsigned"),
                                             "'unsigned'", &p->raw, error)) {
        return 0;
    }
    p->who = sdk_key_list(p->account);
    p->unsigned_len = p->raw.len;
    sdk_append_signature(&p->raw, vt_view_of(NULL, 0), error);
    if (sdk_check(vt_tx_decode(vt_buf_view(&p->raw), &p->tx, &why), VTC_INPUT,
                  &why, error) &&
        !vt_address_eq(&p->tx.signer, &p->account->address)) {
        sdk_fail(error, VTC_INPUT,
                 "the transaction's sender is not this account");
    }
    return sdk_ok(error);
}

vtc_value *vtc_multisig_decode(const vtc_value *proposal, vtc_error *error)
{
    PROPOSAL(p);

    return open_proposal(proposal, &p, error)
               ? sdk_owned(sdk_describe_tx(&p.tx, error))
               : NULL;
}

vtc_value *vtc_multisig_sign(const vtc_value *proposal, const vtc_key *member,
                             vtc_error *error)
{
    const vtc_text public_key = vtc_key_public(member);
    uint8_t signature[SDK_SIGNATURE_LEN] = {0};
    struct vt_json_maker m;
    PROPOSAL(p);

    if (!sdk_given(member, "the key", error) ||
        !open_proposal(proposal, &p, error)) {
        return NULL;
    }
    (void)place_of(&p.who, public_key.text, error);
    sdk_sign_digest(member, &p.tx.id, signature, error);
    begin_file(&m, "signature");
    vt_json_put_hash(&m, "id", &p.tx.id);
    vt_json_put_text(&m, "key", public_key.text);
    vt_json_put_hex(&m, "signature", vt_view_of(signature, sizeof signature));
    return sdk_owned(sdk_end(&m, error));
}

/* Verifies a signature, stores it at its member's place and returns that. */
static uint32_t take_signature(const struct proposal *p, const vtc_value *file,
                               struct sdk_signatures *out, vtc_error *error)
{
    const char *hex = vt_json_text_or(sdk_json(file), "signature", "");
    uint32_t place, verdict = VT_BAD;
    struct vt_hash id;

    if (check_file(file, "signature", error) &&
        sdk_parse_hash(vtc_value_text(file, "id"), "'id'", &id, error) &&
        !vt_hash_eq(&id, &p->tx.id)) {
        sdk_fail(error, VTC_INPUT, "it belongs to another transaction");
    }
    place = place_of(&p->who, vtc_value_text(file, "key"), error);
    if (vt_hex_decode(hex, strlen(hex), out->of[place], SDK_SIGNATURE_LEN) ==
        0) {
        (void)p->account->scheme->verify(
            p->who.key[place], p->tx.id.b,
            vt_view_of(out->of[place], SDK_SIGNATURE_LEN), &verdict);
    }
    if (verdict != VT_GOOD) {
        sdk_fail(error, VTC_INPUT, "it is not valid");
    }
    return place;
}

vtc_value *vtc_multisig_combine(const vtc_value *proposal,
                                const vtc_value *const *signatures,
                                size_t count, vtc_error *error)
{
    struct sdk_signatures given = {0};
    struct vt_json_maker m;
    PROPOSAL(p);

    if (!sdk_given(signatures, "the list of signatures", error) ||
        !open_proposal(proposal, &p, error)) {
        return NULL;
    }
    for (size_t i = 0; i < count; i++) {
        given.signers |= 1u << take_signature(&p, signatures[i], &given, error);
        if (!sdk_ok(error)) {
            sdk_wrap(error, error->kind, "signature %zu", i + 1);
            return NULL;
        }
    }
    given.signers = choose(&p.who, given.signers, error);
    p.raw.len = p.unsigned_len;
    sdk_append_signatures(p.account, &given, &p.raw, error);
    vt_json_begin(&m);
    vt_json_put_hash(&m, "id", &p.tx.id);
    vt_json_put_hex(&m, "raw", vt_buf_view(&p.raw));
    return sdk_owned(sdk_end(&m, error));
}

/* ---- files --------------------------------------------------------------- */

/* Only the file beside it can name another account for a list. */
static vtc_value *load_account(const vtc_value *file, const char *path,
                               vtc_error *error)
{
    VTC_AUTO(vtc_key) key = list_of(file, error);

    if (key == NULL) {
        sdk_wrap(error, error->kind, "%s", path);
        return NULL;
    }
    sdk_recall_account(path, &key->address, error);
    return account_value(key, error);
}

vtc_value *vtc_multisig_load(const char *path, vtc_error *error)
{
    struct vt_err why = VT_ERR_INIT;
    SDK_BUF text = VT_BUF_INIT(FILE_MAX);
    SDK_JSON json = NULL;

    if (!sdk_given(path, "the path", error) ||
        !sdk_check(vt_text_read(path, 0, &text, &why), VTC_INPUT, &why,
                   error)) {
        return NULL;
    }
    (void)sdk_check(vt_json_parse(vt_buf_view(&text), FILE_MAX, &json, &why),
                    VTC_INPUT, &why, error);
    if (!check_file(sdk_borrowed(json), NULL, error)) {
        sdk_wrap(error, error->kind, "%s", path);
        return NULL;
    }
    return is_account(sdk_borrowed(json))
               ? load_account(sdk_borrowed(json), path, error)
               : sdk_owned(vt_json_hold(json));
}

void vtc_multisig_save(const vtc_value *file, const char *path,
                       vtc_error *error)
{
    SDK_BUF text = VT_BUF_INIT(FILE_MAX);
    VTC_AUTO(vtc_key) list = is_account(file) ? list_of(file, error) : NULL;
    VTC_AUTO(vtc_value) plain = account_value(list, error);
    int failure;

    file = plain == NULL ? file : plain;
    if (!sdk_given(path, "the path", error) || !check_file(file, NULL, error) ||
        !sdk_check(vt_json_print(sdk_json(file), 1, &text), VTC_INPUT, NULL,
                   error) ||
        !sdk_check(vt_buf_put_u8(&text, '\n'), VTC_INPUT, NULL, error)) {
        return;
    }
    failure = vt_file_create(path, vt_buf_view(&text), 0644);
    if (failure != 0) {
        sdk_fail(error, VTC_INPUT, "%s: %s", path, strerror(failure));
    }
}
