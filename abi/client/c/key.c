/* SPDX-License-Identifier: Apache-2.0
 *
 * key.c - keys and their files. The node's signature plugins are linked in,
 * and are called through the plugin ABI.
 */
#include "internal.h"

#include <vt/plugin.h>

#include "base/file.h"
#include "identity/keyfile.h"

#include <errno.h>
#include <limits.h>
#include <stdio.h>

extern const struct vt_plugin VT_PLUGIN_SYMBOL(schnorr);
extern const struct vt_plugin VT_PLUGIN_SYMBOL(ed25519);
extern const struct vt_plugin VT_PLUGIN_SYMBOL(p256);

#define NOTE_MAX 4096u

/* Returns NULL if the library lacks the scheme. */
static const struct vt_plugin *plugin_of(const char *scheme)
{
    static const struct vt_plugin *const plugins[] = {
        &VT_PLUGIN_SYMBOL(schnorr), &VT_PLUGIN_SYMBOL(ed25519),
#ifdef SDK_HAS_P256
        &VT_PLUGIN_SYMBOL(p256),
#endif
        NULL};
    size_t i = 0;

    while (plugins[i] != NULL && strcmp(plugins[i]->name, scheme) != 0) {
        i++;
    }
    return plugins[i];
}

static vtc_key *new_key(const struct vt_plugin *plugin, vtc_error *error)
{
    const struct vt_iface *interface = plugin->ifaces.ptr;
    vtc_key *key = sdk_alloc(sizeof *key, error);

    if (key != NULL) {
        key->scheme = interface->table;
        key->scheme_name = plugin->name;
    }
    return key;
}

vtc_key *sdk_key_new(const char *scheme, vtc_error *error)
{
    if (!sdk_given(scheme, "the scheme", error)) {
        return NULL;
    }
    if (strcmp(scheme, "schnorr") == 0 || strcmp(scheme, "ed25519") == 0) {
        return new_key(plugin_of(scheme), error);
    }
    sdk_fail(error, VTC_INPUT, "the scheme is schnorr or ed25519, not '%.40s'",
             scheme);
    return NULL;
}

/* An external key needs no plugin, which the library may be built without. */
static vtc_key *new_p256(vtc_error *error)
{
    static const struct vt_signature sizes = {.code = VT_SCHEME_P256,
                                              .pk_len = 33};
    const struct vt_plugin *plugin = plugin_of("p256");
    vtc_key *key =
        plugin != NULL ? new_key(plugin, error) : sdk_alloc(sizeof *key, error);

    if (key != NULL && plugin == NULL) {
        key->scheme = &sizes;
        key->scheme_name = "p256";
    }
    return key;
}

/* A chain accepts only the lower of s and the curve's order minus s. */
static void lower_s(uint8_t s[32])
{
    static const uint8_t order[32] = {
        0xff, 0xff, 0xff, 0xff, 0x00, 0x00, 0x00, 0x00, 0xff, 0xff, 0xff,
        0xff, 0xff, 0xff, 0xff, 0xff, 0xbc, 0xe6, 0xfa, 0xad, 0xa7, 0x17,
        0x9e, 0x84, 0xf3, 0xb9, 0xca, 0xc2, 0xfc, 0x63, 0x25, 0x51};
    uint8_t other[32];
    int borrow = 0;

    for (size_t i = sizeof other; i-- > 0;) {
        const int digit = order[i] - s[i] - borrow;

        other[i] = (uint8_t)digit;
        borrow = digit < 0;
    }
    if (memcmp(other, s, sizeof other) < 0) {
        memcpy(s, other, sizeof other);
    }
}

static struct vt_view public_key_of(const vtc_key *key)
{
    return vt_view_of(key->public_key,
                      key->list_len > 0 ? key->list_len : key->scheme->pk_len);
}

static uint8_t code_of(const vtc_key *key)
{
    return (uint8_t)(key->list_len > 0 ? VT_SCHEME_LISTED : key->scheme->code);
}

struct vt_listed sdk_key_list(const vtc_key *account)
{
    struct vt_listed who = {0};

    (void)vt_listed_decode(public_key_of(account), &who);
    return who;
}

struct vt_address sdk_key_own_address(const vtc_key *key)
{
    struct vt_address own;

    vt_address_from_key(code_of(key), public_key_of(key), &own);
    return own;
}

vtc_key *sdk_key_complete(vtc_key *key, vtc_error *error)
{
    if (sdk_ok(error) && key->seed != NULL && key->scheme->keypair != NULL) {
        key->secret = vt_secret_new(key->scheme->sk_len);
        (void)sdk_check(key->secret == NULL
                            ? VT_E_NOMEM
                            : key->scheme->keypair(key->seed->bytes,
                                                   key->secret->bytes,
                                                   key->public_key),
                        VTC_SYSTEM, NULL, error);
    }
    if (!sdk_ok(error)) {
        vtc_key_free(key);
        return NULL;
    }
    key->address = sdk_key_own_address(key);
    return key;
}

vtc_key *vtc_key_generate(const char *scheme, vtc_error *error)
{
    struct vt_err why = VT_ERR_INIT;
    vtc_key *key = sdk_key_new(scheme, error);

    if (key == NULL) {
        return NULL;
    }
    (void)sdk_check(vt_keyfile_new_seed(key->scheme, &key->seed, &why),
                    VTC_SYSTEM, &why, error);
    return sdk_key_complete(key, error);
}

static struct vt_keyfile *read_file(const char *path, vtc_error *error)
{
    struct vt_err why = VT_ERR_INIT;
    struct vt_keyfile *file = NULL;

    if (sdk_given(path, "the path of the key file", error)) {
        (void)sdk_check(vt_keyfile_read(path, &file, &why), VTC_INPUT, &why,
                        error);
    }
    return file;
}

static struct vt_view password_view(const char *password)
{
    return password == NULL ? vt_view_of(NULL, 0) : vt_view_str(password);
}

/* The label ends with a space. */
static int read_labelled(const char *text, const char *label,
                         struct vt_address *out, vtc_error *error)
{
    const char *at = strstr(text, label);
    vtc_text word;

    if (at == NULL) {
        sdk_fail(error, VTC_INPUT, "it lacks a line '%sADDRESS'", label);
        return 0;
    }
    at += strlen(label);
    (void)snprintf(word.text, sizeof word.text, "%.*s",
                   (int)strcspn(at, " \t\r\n"), at);
    return sdk_parse_address(word.text, out, error);
}

void sdk_recall_account(const char *path, struct vt_address *address,
                        vtc_error *error)
{
    SDK_BUF text = VT_BUF_INIT(NOTE_MAX);
    char note[PATH_MAX + sizeof ".acts-for"];
    struct vt_address key, account;
    vtc_error why = {0};
    int failure;

    (void)snprintf(note, sizeof note, "%s.acts-for", path);
    failure = vt_file_read(note, &text);
    if (failure == ENOENT) {
        return;
    }
    if (failure != 0 || vt_buf_put_u8(&text, 0) != VT_OK) {
        sdk_fail(&why, VTC_INPUT, "%s", strerror(failure ? failure : EFBIG));
    } else if (read_labelled((const char *)text.data, "key ", &key, &why) &&
               read_labelled((const char *)text.data, "account ", &account,
                             &why)) {
        /* An earlier key of this name may have left the file. */
        *address = vt_address_eq(&key, address) ? account : *address;
        return;
    }
    sdk_fail(error, VTC_INPUT,
             "%s: %s; restore this file, or delete it to sign for the key's "
             "own account",
             note, why.message);
}

static vtc_key *key_for_file(const struct vt_keyfile *file, vtc_error *error)
{
    const struct vt_plugin *plugin = plugin_of(file->scheme);

    if (plugin == NULL) {
        sdk_fail(error, VTC_INPUT,
                 "%s: this SDK lacks the scheme %s; sign with the command "
                 "line, or give the account a schnorr key with `vtchain "
                 "account rotate`",
                 file->path, file->scheme);
        return NULL;
    }
    if (file->signer[0] != '\0') {
        sdk_fail(error, VTC_INPUT,
                 "%s: it links to a %s key in an external signer; reach that "
                 "with vtc_key_external",
                 file->path, file->scheme);
        return NULL;
    }
    return new_key(plugin, error);
}

vtc_key *vtc_key_load(const char *path, const char *password, vtc_error *error)
{
    struct vt_err why = VT_ERR_INIT;
    struct vt_keyfile *file = read_file(path, error);
    vtc_key *key = file == NULL ? NULL : key_for_file(file, error);

    if (key != NULL && !file->is_plain && password == NULL) {
        sdk_fail(error, VTC_INPUT, "%s is encrypted; give its password", path);
    } else if (key != NULL) {
        (void)sdk_check(vt_keyfile_seed(file, password_view(password),
                                        key->scheme, &key->seed, &why),
                        VTC_INPUT, &why, error);
    }
    vt_keyfile_free(file);
    key = key == NULL ? NULL : sdk_key_complete(key, error);
    if (key != NULL) {
        sdk_recall_account(path, &key->address, error);
    }
    if (!sdk_ok(error)) {
        vtc_key_free(key);
        return NULL;
    }
    return key;
}

void vtc_key_save(const vtc_key *key, const char *path, const char *password,
                  vtc_error *error)
{
    struct vt_err why = VT_ERR_INIT;

    if (sdk_given(key, "the key", error) &&
        sdk_given(key->seed, "the secret of an external key", error) &&
        sdk_given(path, "the path of the key file", error)) {
        const struct vt_keyfile_args args = {.path = path,
                                             .stem = key->scheme->scheme,
                                             .scheme = key->scheme,
                                             .seed = vt_secret_view(key->seed),
                                             .password =
                                                 password_view(password)};

        (void)sdk_check(vt_keyfile_write(&args, &why), VTC_INPUT, &why, error);
    }
}

/* Funds paid to the address of a wrong public key would be lost. */
static void check_pair(const vtc_key *key, vtc_error *error)
{
    uint8_t signature[SDK_SIGNATURE_LEN];
    uint32_t verdict = VT_GOOD;
    struct vt_hash probe;

    /* Nobody can find a transaction with this id. */
    memcpy(probe.b, "VTChain checks this key pair now", sizeof probe.b);
    sdk_sign_digest(key, &probe, signature, error);
    if (sdk_ok(error) && key->scheme->verify != NULL &&
        (key->scheme->verify(public_key_of(key), probe.b,
                             vt_view_of(signature, sizeof signature),
                             &verdict) != VT_OK ||
         verdict != VT_GOOD)) {
        sdk_fail(error, VTC_INPUT,
                 "the private and the public key are not a pair, so nobody "
                 "could sign for their address; check their labels and ids in "
                 "the token");
    }
}

vtc_key *vtc_key_external(const char *scheme, const char *public_key,
                          vtc_sign_fn *sign, void *context, vtc_error *error)
{
    vtc_key *key = scheme != NULL && strcmp(scheme, "p256") == 0
                       ? new_p256(error)
                       : sdk_key_new(scheme, error);
    SDK_BUF bytes = VT_BUF_INIT(VT_LISTED_PK_MAX);

    if (key == NULL) {
        return NULL;
    }
    if (sign == NULL) {
        sdk_fail(error, VTC_INPUT, "the function that signs is missing");
        return sdk_key_complete(key, error);
    }
    if (sdk_parse_hex(public_key, "the public key", &bytes, error) &&
        bytes.len == key->scheme->pk_len) {
        memcpy(key->public_key, bytes.data, bytes.len);
    } else {
        sdk_fail(error, VTC_INPUT,
                 "the public key must have %u hexadecimal digits",
                 2 * key->scheme->pk_len);
    }
    key->sign = sign;
    key->context = context;
    check_pair(key, error);
    return sdk_key_complete(key, error);
}

void vtc_key_set_account(vtc_key *key, const char *account, vtc_error *error)
{
    struct vt_address address;

    if (sdk_given(key, "the key", error) &&
        sdk_parse_address(account, &address, error)) {
        key->address = address;
    }
}

void vtc_key_free(vtc_key *key)
{
    if (key != NULL) {
        vt_secret_free(key->seed);
        vt_secret_free(key->secret);
        vt_free(key);
    }
}

vtc_text vtc_key_address(const vtc_key *key)
{
    return key == NULL ? (vtc_text){""} : sdk_address_text(&key->address);
}

vtc_text vtc_key_own_address(const vtc_key *key)
{
    struct vt_address own;

    if (key == NULL) {
        return (vtc_text){""};
    }
    own = sdk_key_own_address(key);
    return sdk_address_text(&own);
}

vtc_text vtc_key_public(const vtc_key *key)
{
    vtc_text out = {""};

    if (key != NULL && key->list_len == 0) {
        vt_hex_encode(key->public_key, key->scheme->pk_len, out.text);
    }
    return out;
}

vtc_text vtc_key_file_address(const char *path, vtc_error *error)
{
    struct vt_keyfile *file = read_file(path, error);
    struct vt_address address;

    if (file == NULL) {
        return (vtc_text){""};
    }
    address = file->address;
    vt_keyfile_free(file);
    sdk_recall_account(path, &address, error);
    return sdk_ok(error) ? sdk_address_text(&address) : (vtc_text){""};
}

void sdk_key_describe(const vtc_key *key, struct vt_tx *tx)
{
    tx->scheme = code_of(key);
    tx->pk = public_key_of(key);
    vt_tx_set_sender(tx, &key->address);
}

static void check_size(const struct vt_buf *raw, vtc_error *error)
{
    if (raw->failed == VT_E_LIMIT) {
        sdk_fail(error, VTC_INPUT, "the transaction exceeds %u bytes",
                 VT_TX_MAX);
    }
    (void)sdk_check(raw->failed, VTC_SYSTEM, NULL, error);
}

void sdk_encode_unsigned(const vtc_key *key, struct vt_tx *tx,
                         struct vt_buf *raw, vtc_error *error)
{
    if (tx->version == 0) {
        tx->version =
            vt_tx_has_request_id(tx) ? VT_TX_VERSION_3 : VT_TX_VERSION;
    }
    sdk_key_describe(key, tx);
    (void)vt_tx_encode_unsigned(tx, raw);
    vt_tx_sign_hash(vt_buf_view(raw), &tx->id);
    check_size(raw, error);
}

void sdk_sign_digest(const vtc_key *key, const struct vt_hash *digest,
                     uint8_t out[SDK_SIGNATURE_LEN], vtc_error *error)
{
    uint32_t len = SDK_SIGNATURE_LEN;

    if (!sdk_ok(error)) {
        return;
    }
    if (key->sign == NULL) {
        (void)sdk_check(
            key->scheme->sign(key->secret->bytes, digest->b, out, &len),
            VTC_SYSTEM, NULL, error);
    } else if (key->sign(key->context, digest->b, out) != 0) {
        sdk_fail(error, VTC_INPUT,
                 "nothing was sent, because the external key did not sign");
    } else if (key->scheme->code == VT_SCHEME_P256) {
        lower_s(out + 32);
    }
}

void sdk_append_signature(struct vt_buf *raw, struct vt_view signature,
                          vtc_error *error)
{
    (void)vt_tx_append_sig(raw, signature);
    check_size(raw, error);
}

void sdk_append_signatures(const vtc_key *account,
                           const struct sdk_signatures *given,
                           struct vt_buf *raw, vtc_error *error)
{
    const struct vt_listed who = sdk_key_list(account);
    SDK_BUF joined = VT_BUF_INIT(VT_LISTED_SIG_MAX);
    struct vt_listed_sigs list = {0};

    for (uint32_t i = 0; i < who.count; i++) {
        if (((given->signers >> i) & 1u) != 0) {
            list.sig[i] = vt_view_of(given->of[i], SDK_SIGNATURE_LEN);
        }
    }
    if (sdk_check(vt_listed_sigs_encode(&who, &list, &joined), VTC_INPUT, NULL,
                  error)) {
        sdk_append_signature(raw, vt_buf_view(&joined), error);
    }
}

void sdk_sign(const vtc_key *key, struct vt_tx *tx, struct vt_buf *raw,
              vtc_error *error)
{
    struct sdk_signatures made = {.signers = key->signers};

    sdk_encode_unsigned(key, tx, raw, error);
    if (key->list_len == 0) {
        sdk_sign_digest(key, &tx->id, made.of[0], error);
        sdk_append_signature(raw, vt_view_of(made.of[0], SDK_SIGNATURE_LEN),
                             error);
        return;
    }
    for (uint32_t i = 0; i < VT_LISTED_KEYS_MAX; i++) {
        if (((key->signers >> i) & 1u) != 0) {
            sdk_sign_digest(key->members[i], &tx->id, made.of[i], error);
        }
    }
    sdk_append_signatures(key, &made, raw, error);
}
