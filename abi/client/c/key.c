/* SPDX-License-Identifier: Apache-2.0
 *
 * key.c - keys and their files. The node's two signature plugins are linked in,
 * and are called through the plugin ABI.
 */
#include "internal.h"

#include <vt/plugin.h>

#include "identity/keyfile.h"

#define SIGNATURE_LEN 64u

extern const struct vt_plugin VT_PLUGIN_SYMBOL(schnorr);
extern const struct vt_plugin VT_PLUGIN_SYMBOL(ed25519);

struct vtc_key {
    const struct vt_signature *scheme;
    uint8_t public_key[VT_TX_PK_MAX];
    struct vt_address address;
    struct vt_secret *seed, *secret; /* NULL for an external key */
    vtc_sign_fn *sign;
    void *context;
};

static vtc_key *new_key(const char *scheme, vtc_error *error)
{
    static const struct vt_plugin *const plugins[] = {
        &VT_PLUGIN_SYMBOL(schnorr), &VT_PLUGIN_SYMBOL(ed25519), NULL};

    if (!sdk_given(scheme, "the scheme", error)) {
        return NULL;
    }
    for (size_t i = 0; plugins[i] != NULL; i++) {
        const struct vt_iface *interface = plugins[i]->ifaces.ptr;
        vtc_key *key = strcmp(plugins[i]->name, scheme) == 0
                           ? sdk_alloc(sizeof *key, error)
                           : NULL;

        if (key != NULL) {
            key->scheme = interface->table;
            return key;
        }
    }
    sdk_fail(error, VTC_INPUT, "the scheme is schnorr or ed25519, not '%.40s'",
             scheme);
    return NULL;
}

static struct vt_view public_key_of(const vtc_key *key)
{
    return vt_view_of(key->public_key, key->scheme->pk_len);
}

/* Derives what the key still lacks. After an error it frees the key. */
static vtc_key *complete(vtc_key *key, vtc_error *error)
{
    if (sdk_ok(error) && key->seed != NULL) {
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
    vt_address_from_key((uint8_t)key->scheme->code, public_key_of(key),
                        &key->address);
    return key;
}

vtc_key *vtc_key_generate(const char *scheme, vtc_error *error)
{
    struct vt_err why = VT_ERR_INIT;
    vtc_key *key = new_key(scheme, error);

    if (key == NULL) {
        return NULL;
    }
    (void)sdk_check(vt_keyfile_new_seed(key->scheme, &key->seed, &why),
                    VTC_SYSTEM, &why, error);
    return complete(key, error);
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

vtc_key *vtc_key_load(const char *path, const char *password, vtc_error *error)
{
    struct vt_err why = VT_ERR_INIT;
    struct vt_keyfile *file = read_file(path, error);
    vtc_key *key = file == NULL ? NULL : new_key(file->scheme, error);

    if (key != NULL && !file->is_plain && password == NULL) {
        sdk_fail(error, VTC_INPUT, "%s is encrypted; give its password", path);
    } else if (key != NULL) {
        (void)sdk_check(vt_keyfile_seed(file, password_view(password),
                                        key->scheme, &key->seed, &why),
                        VTC_INPUT, &why, error);
    }
    vt_keyfile_free(file);
    return key == NULL ? NULL : complete(key, error);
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

vtc_key *vtc_key_external(const char *scheme, const char *public_key,
                          vtc_sign_fn *sign, void *context, vtc_error *error)
{
    vtc_key *key = new_key(scheme, error);
    struct vt_hash bytes;

    if (key == NULL) {
        return NULL;
    }
    if (sign == NULL) {
        sdk_fail(error, VTC_INPUT, "the function that signs is missing");
    }
    if (sdk_parse_hash(public_key, "the public key", &bytes, error)) {
        memcpy(key->public_key, bytes.b, sizeof bytes.b);
    }
    key->sign = sign;
    key->context = context;
    return complete(key, error);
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

vtc_text vtc_key_file_address(const char *path, vtc_error *error)
{
    struct vt_keyfile *file = read_file(path, error);
    const vtc_text address =
        file == NULL ? (vtc_text){""} : sdk_address_text(&file->address);

    vt_keyfile_free(file);
    return address;
}

const struct vt_address *sdk_key_sender(const vtc_key *key)
{
    return &key->address;
}

void sdk_sign(const vtc_key *key, struct vt_tx *tx, struct vt_buf *raw,
              vtc_error *error)
{
    uint8_t signature[VT_TX_SIG_MAX] = {0};
    uint32_t len = SIGNATURE_LEN;

    tx->version = VT_TX_VERSION;
    tx->scheme = (uint8_t)key->scheme->code;
    tx->pk = public_key_of(key);
    (void)vt_tx_encode_unsigned(tx, raw);
    vt_tx_sign_hash(vt_buf_view(raw), &tx->id);
    if (raw->failed != VT_OK) {
        /* Reported below. */
    } else if (key->secret != NULL) {
        (void)sdk_check(
            key->scheme->sign(key->secret->bytes, tx->id.b, signature, &len),
            VTC_SYSTEM, NULL, error);
    } else if (key->sign(key->context, tx->id.b, signature) != 0) {
        sdk_fail(error, VTC_INPUT, "the external key did not sign");
    }
    if (vt_tx_append_sig(raw, vt_view_of(signature, len)) == VT_E_LIMIT) {
        sdk_fail(error, VTC_INPUT, "the transaction exceeds %u bytes",
                 VT_TX_MAX);
    }
    (void)sdk_check(raw->failed, VTC_SYSTEM, NULL, error);
}
