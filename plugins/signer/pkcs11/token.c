/* SPDX-License-Identifier: Apache-2.0
 *
 * token.c - finds the module, the token and the key of a URI, and signs.
 *
 * Many modules notice a token's return only when they are initialised again,
 * which p11-kit does after their last user has let go. So a key whose token is
 * away disconnects the other keys that may use its module. They connect again
 * on use.
 */
#include "config.h"

#include "token.h"

#include "fail.h"
#include "login.h"

#include <p11-kit/p11-kit.h>
#include <p11-kit/uri.h>

#include <pthread.h>
#include <stdlib.h>
#include <string.h>

#define SLOTS_MAX 256u
#define ATTRIBUTE_MAX 128u
#define FILE_SCHEME "file:"

/* The keys whose URIs have the same module-path, or none. */
struct group {
    pthread_mutex_t lock; /* held over their calls; taken before list_lock */
    unsigned key_count;   /* guarded by list_lock */
};

struct token_key {
    struct token_key *next;
    struct group *group; /* NULL until it is in the list */
    P11KitUri *uri;
    struct login login;
    /* While it is connected: */
    CK_FUNCTION_LIST *module;
    CK_SESSION_HANDLE session;
    CK_OBJECT_HANDLE private_key;
    /* Kept from the first connection: */
    struct token_public public_key;
};

/* The tokens that match a URI; the module of the first stays initialised. */
struct search {
    unsigned count;
    CK_FUNCTION_LIST *module;
    CK_SLOT_ID slot;
};

static pthread_mutex_t list_lock = PTHREAD_MUTEX_INITIALIZER;
static struct token_key *all_keys;

/* ---- the URI ------------------------------------------------------------- */

/* p11-kit leaves an attribute that is not given as zeros. */
static int names_token(P11KitUri *uri)
{
    const CK_TOKEN_INFO *token = p11_kit_uri_get_token_info(uri);

    return token->label[0] != 0 || token->serialNumber[0] != 0;
}

/* Returns NULL unless it is a full path, bare or as a file: URI. */
static const char *pin_file(const char *source)
{
    if (strncmp(source, FILE_SCHEME, strlen(FILE_SCHEME)) == 0) {
        source += strlen(FILE_SCHEME);
    }
    return source[0] == '/' ? source : NULL;
}

/* Returns what is wrong, or NULL. It never quotes the URI, which may have a
 * PIN in it. */
static const char *parse(struct token_key *key, const char *text)
{
    const int code = p11_kit_uri_parse(text, P11_KIT_URI_FOR_ANY, key->uri);
    const char *source = p11_kit_uri_get_pin_source(key->uri);
    const char *module = p11_kit_uri_get_module_path(key->uri);

    if (code != P11_KIT_URI_OK || p11_kit_uri_any_unrecognized(key->uri)) {
        return "does not follow RFC 7512; write it as "
               "pkcs11:token=LABEL;object=LABEL";
    }
    if (p11_kit_uri_get_pin_value(key->uri) != NULL) {
        return "must not contain pin-value, because it is stored and shown; "
               "use pin-source=file:PATH or " LOGIN_PIN_VARIABLE;
    }
    if (!names_token(key->uri)) {
        return "needs token= or serial=, so that the PIN goes to no other "
               "token";
    }
    key->login.file = source == NULL ? NULL : pin_file(source);
    if ((source != NULL && key->login.file == NULL) ||
        (module != NULL && module[0] != '/')) {
        return "needs full paths in pin-source and module-path";
    }
    return NULL;
}

static const char *path_of(const struct token_key *key)
{
    const char *path = p11_kit_uri_get_module_path(key->uri);

    return path == NULL ? "" : path;
}

/* ---- the list of keys ---------------------------------------------------- */

/* Returns 0 if there is no memory. */
static int join_list(struct token_key *key)
{
    (void)pthread_mutex_lock(&list_lock);
    for (struct token_key *other = all_keys; other; other = other->next) {
        if (strcmp(path_of(key), path_of(other)) == 0) {
            key->group = other->group;
        }
    }
    if (key->group == NULL &&
        (key->group = malloc(sizeof *key->group)) != NULL) {
        *key->group = (struct group){PTHREAD_MUTEX_INITIALIZER, 0};
    }
    if (key->group != NULL) {
        key->group->key_count++;
        key->next = all_keys;
        all_keys = key;
    }
    (void)pthread_mutex_unlock(&list_lock);
    return key->group != NULL;
}

static void leave_list(struct token_key *key)
{
    struct token_key **link = &all_keys;

    (void)pthread_mutex_lock(&list_lock);
    while (*link != key) {
        link = &(*link)->next;
    }
    *link = key->next;
    if (--key->group->key_count == 0) {
        (void)pthread_mutex_destroy(&key->group->lock);
        free(key->group);
    }
    (void)pthread_mutex_unlock(&list_lock);
}

/* ---- the token ----------------------------------------------------------- */

static int is_match(P11KitUri *uri, CK_FUNCTION_LIST *module, CK_SLOT_ID id)
{
    const CK_SLOT_ID wanted = p11_kit_uri_get_slot_id(uri);
    CK_SLOT_INFO slot;
    CK_TOKEN_INFO token;

    return (wanted == (CK_SLOT_ID)-1 || wanted == id) &&
           module->C_GetSlotInfo(id, &slot) == CKR_OK &&
           p11_kit_uri_match_slot_info(uri, &slot) &&
           module->C_GetTokenInfo(id, &token) == CKR_OK &&
           p11_kit_uri_match_token_info(uri, &token);
}

static int is_wanted(P11KitUri *uri, CK_FUNCTION_LIST *module)
{
    const char *wanted = p11_kit_uri_get_module_name(uri);
    char *name = p11_kit_module_get_name(module);
    const int is_same =
        wanted == NULL || name == NULL || strcmp(name, wanted) == 0;

    free(name);
    return is_same;
}

/* Takes over the module. */
static void search_module(P11KitUri *uri, CK_FUNCTION_LIST *module,
                          struct search *found)
{
    CK_SLOT_ID slots[SLOTS_MAX];
    CK_ULONG count = SLOTS_MAX;
    CK_ULONG needed = 0;
    CK_INFO info;

    if (!is_wanted(uri, module) ||
        p11_kit_module_initialize(module) != CKR_OK) {
        p11_kit_module_release(module);
        return;
    }
    /* The call without a list is what makes a module look for new slots. */
    if (module->C_GetInfo(&info) != CKR_OK ||
        !p11_kit_uri_match_module_info(uri, &info) ||
        module->C_GetSlotList(CK_TRUE, NULL, &needed) != CKR_OK ||
        module->C_GetSlotList(CK_TRUE, slots, &count) != CKR_OK) {
        count = 0;
    }
    for (CK_ULONG i = 0; i < count; i++) {
        if (is_match(uri, module, slots[i]) && found->count++ == 0) {
            found->module = module;
            found->slot = slots[i];
        }
    }
    if (found->module != module) {
        (void)p11_kit_module_finalize(module);
        p11_kit_module_release(module);
    }
}

static vt_status search(P11KitUri *uri, struct search *found,
                        struct vt_err *err)
{
    const char *path = p11_kit_uri_get_module_path(uri);
    CK_FUNCTION_LIST **modules;

    if (path != NULL) {
        CK_FUNCTION_LIST *module = p11_kit_module_load(path, 0);

        if (module == NULL) {
            return token_fail(err, VT_E_IO,
                              "cannot load the PKCS#11 module %.120s; check "
                              "module-path in the URI",
                              path);
        }
        search_module(uri, module, found);
        return VT_OK;
    }
    modules = p11_kit_modules_load(NULL, 0);
    for (size_t i = 0; modules != NULL && modules[i] != NULL; i++) {
        search_module(uri, modules[i], found);
    }
    if (modules != NULL) {
        modules[0] = NULL; /* only the list is left to release */
        p11_kit_modules_release(modules);
    }
    return VT_OK;
}

static vt_status open_session(struct token_key *key, struct vt_err *err)
{
    struct search found = {0};
    const vt_status status = search(key->uri, &found, err);
    CK_RV rv;

    key->module = found.module;
    if (status != VT_OK) {
        return status;
    }
    if (found.count == 0) {
        return token_fail(err, VT_E_IO,
                          "the token is not present; compare the URI with "
                          "`p11tool --list-tokens`");
    }
    if (found.count > 1) {
        return token_fail(err, VT_E_INVALID,
                          "%u tokens match the URI; add serial= to it",
                          found.count);
    }
    rv = key->module->C_OpenSession(found.slot, CKF_SERIAL_SESSION, NULL, NULL,
                                    &key->session);
    /* Some modules have only read-write sessions, and no error code says so. If
     * that is not the cause, the first error is the one to report. */
    if (rv != CKR_OK && key->module->C_OpenSession(
                            found.slot, CKF_SERIAL_SESSION | CKF_RW_SESSION,
                            NULL, NULL, &key->session) == CKR_OK) {
        return VT_OK;
    }
    return rv == CKR_OK ? VT_OK
                        : token_fail(err, VT_E_IO,
                                     "cannot open a session with the token: %s",
                                     p11_kit_strerror(rv));
}

static void disconnect(struct token_key *key)
{
    if (key->module == NULL) {
        return;
    }
    if (key->session != CK_INVALID_HANDLE) {
        (void)key->module->C_CloseSession(key->session);
    }
    (void)p11_kit_module_finalize(key->module);
    p11_kit_module_release(key->module);
    key->module = NULL;
    key->session = CK_INVALID_HANDLE;
}

/* ---- the key ------------------------------------------------------------- */

static vt_status find_object(const struct token_key *key, CK_OBJECT_CLASS class,
                             CK_OBJECT_HANDLE *out, struct vt_err *err)
{
    static const CK_ATTRIBUTE_TYPE names[] = {CKA_LABEL, CKA_ID};
    const char *half = class == CKO_PUBLIC_KEY ? "public" : "private";
    CK_ATTRIBUTE wanted[3] = {{CKA_CLASS, &class, sizeof class}};
    CK_OBJECT_HANDLE found[2] = {0};
    CK_ULONG count = 1;
    CK_RV rv;

    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        const CK_ATTRIBUTE *given =
            p11_kit_uri_get_attribute(key->uri, names[i]);

        if (given != NULL) {
            wanted[count++] = *given;
        }
    }
    rv = key->module->C_FindObjectsInit(key->session, wanted, count);
    if (rv == CKR_OK) {
        rv = key->module->C_FindObjects(key->session, found, 2, &count);
        (void)key->module->C_FindObjectsFinal(key->session);
    }
    if (rv != CKR_OK) {
        return token_fail(err, VT_E_IO, "cannot search the token: %s",
                          p11_kit_strerror(rv));
    }
    *out = found[0];
    return count == 1
               ? VT_OK
               : token_fail(err, count == 0 ? VT_E_NOTFOUND : VT_E_INVALID,
                            "the token has %s %s key that matches the URI; "
                            "compare object= and id= with `p11tool --login "
                            "--list-all`",
                            count == 0 ? "no" : "more than one", half);
}

/* An attribute that is missing or too long is empty. */
static struct vt_view read_attribute(const struct token_key *key,
                                     CK_OBJECT_HANDLE object,
                                     CK_ATTRIBUTE_TYPE type,
                                     uint8_t room[ATTRIBUTE_MAX])
{
    CK_ATTRIBUTE attribute = {type, room, ATTRIBUTE_MAX};
    const CK_RV rv =
        key->module->C_GetAttributeValue(key->session, object, &attribute, 1);

    return (struct vt_view){room, rv == CKR_OK &&
                                          attribute.ulValueLen <= ATTRIBUTE_MAX
                                      ? attribute.ulValueLen
                                      : 0};
}

static vt_status read_public_key(struct token_key *key, CK_OBJECT_HANDLE object,
                                 struct vt_err *err)
{
    struct token_public *known = &key->public_key;
    uint8_t room[ATTRIBUTE_MAX];
    struct token_public found = {
        .curve = curve_find(read_attribute(key, object, CKA_EC_PARAMS, room))};

    if (found.curve == NULL ||
        !curve_public_key(found.curve,
                          read_attribute(key, object, CKA_EC_POINT, room),
                          found.bytes)) {
        return token_fail(err, VT_E_UNSUPPORTED,
                          "the key in the token is not an Ed25519, P-256 or "
                          "secp256k1 key; generate one of these");
    }
    if (known->curve != NULL &&
        (known->curve != found.curve ||
         memcmp(known->bytes, found.bytes, sizeof found.bytes) != 0)) {
        return token_fail(err, VT_E_NOTFOUND,
                          "the token now has another key under this URI; "
                          "restore the earlier one");
    }
    *known = found;
    return VT_OK;
}

static vt_status find_key(struct token_key *key, struct vt_err *err)
{
    CK_OBJECT_HANDLE public_key = CK_INVALID_HANDLE;
    uint8_t room[ATTRIBUTE_MAX];
    vt_status status =
        find_object(key, CKO_PRIVATE_KEY, &key->private_key, err);

    if (status == VT_OK) {
        status = find_object(key, CKO_PUBLIC_KEY, &public_key, err);
    }
    if (status != VT_OK) {
        return status;
    }
    if (read_attribute(key, key->private_key, CKA_ALWAYS_AUTHENTICATE, room)
                .len == 1 &&
        room[0] != CK_FALSE) {
        return token_fail(err, VT_E_UNSUPPORTED,
                          "the key wants its PIN for every signature; generate "
                          "one without CKA_ALWAYS_AUTHENTICATE");
    }
    return read_public_key(key, public_key, err);
}

static vt_status connect_once(struct token_key *key, struct vt_err *err)
{
    vt_status status = open_session(key, err);

    if (status == VT_OK) {
        status = login_ensure(&key->login, key->module, key->session, err);
    }
    if (status == VT_OK) {
        status = find_key(key, err);
    }
    if (status != VT_OK) {
        disconnect(key);
    }
    return status;
}

/* A key without module-path may use any module. A busy key of another group is
 * left alone, because its token may hang. Returns whether any was connected. */
static int disconnect_others(const struct token_key *key)
{
    int has_others = 0;

    (void)pthread_mutex_lock(&list_lock);
    for (struct token_key *other = all_keys; other; other = other->next) {
        const int is_foreign = other->group != key->group;

        if (is_foreign &&
            ((path_of(key)[0] != '\0' && path_of(other)[0] != '\0') ||
             pthread_mutex_trylock(&other->group->lock) != 0)) {
            continue;
        }
        has_others |= other->module != NULL;
        disconnect(other);
        if (is_foreign) {
            (void)pthread_mutex_unlock(&other->group->lock);
        }
    }
    (void)pthread_mutex_unlock(&list_lock);
    return has_others;
}

static vt_status ensure_connected(struct token_key *key, struct vt_err *err)
{
    const vt_status status =
        key->module != NULL ? VT_OK : connect_once(key, err);

    if (status != VT_E_IO && status != VT_E_NOTFOUND) {
        return status;
    }
    return disconnect_others(key) ? connect_once(key, err) : status;
}

static vt_status sign_once(struct token_key *key, const uint8_t message[32],
                           uint8_t out[CURVE_SIGNATURE_SIZE],
                           struct vt_err *err)
{
    const vt_status status = ensure_connected(key, err);
    CK_MECHANISM mechanism = {CKM_ECDSA, NULL, 0};
    CK_ULONG len = CURVE_SIGNATURE_SIZE;
    uint8_t input[32];
    CK_RV rv;

    if (status != VT_OK) {
        return status;
    }
    if (key->public_key.curve->order == NULL) {
        mechanism.mechanism = CKM_EDDSA;
    }
    memcpy(input, message, sizeof input);
    rv = key->module->C_SignInit(key->session, &mechanism, key->private_key);
    if (rv == CKR_OK) {
        rv = key->module->C_Sign(key->session, input, sizeof input, out, &len);
    }
    if (rv != CKR_OK || len != CURVE_SIGNATURE_SIZE) {
        disconnect(key);
        return token_fail(err, VT_E_IO, "the token did not sign: %s",
                          rv != CKR_OK ? p11_kit_strerror(rv)
                                       : "its signature has a wrong length");
    }
    curve_normalise(key->public_key.curve, out);
    return VT_OK;
}

/* ---- the interface ------------------------------------------------------- */

vt_status token_key_new(const char *uri, struct vt_view pin,
                        struct token_key **out, struct vt_err *err)
{
    struct token_key *key = calloc(1, sizeof *key);
    const char *fault;

    *out = NULL;
    if (key == NULL || (key->uri = p11_kit_uri_new()) == NULL) {
        free(key);
        return token_fail(err, VT_E_NOMEM, "no memory for a signer");
    }
    /* A PIN that is too long is refused when it is needed. */
    key->login.given.len = pin.len;
    if (pin.len > 0 && pin.len <= LOGIN_PIN_MAX) {
        memcpy(key->login.given.bytes, pin.ptr, pin.len);
    }
    p11_kit_be_quiet(); /* it would write to stderr, R21 */
    fault = parse(key, uri);
    if (fault != NULL) {
        token_key_free(key);
        return token_fail(err, VT_E_INVALID, "the pkcs11: URI %s", fault);
    }
    if (!join_list(key)) {
        token_key_free(key);
        return token_fail(err, VT_E_NOMEM, "no memory for a signer");
    }
    *out = key;
    return VT_OK;
}

void token_key_free(struct token_key *key)
{
    if (key == NULL) {
        return;
    }
    if (key->group != NULL) {
        (void)pthread_mutex_lock(&key->group->lock);
        disconnect(key);
        (void)pthread_mutex_unlock(&key->group->lock);
        leave_list(key);
    }
    p11_kit_uri_free(key->uri);
    explicit_bzero(key, sizeof *key);
    free(key);
}

/* The token may have left and returned since the last call, so a failure on an
 * old connection is followed by one attempt on a new one. */
vt_status token_key_public(struct token_key *key, struct token_public *out,
                           struct vt_err *err)
{
    vt_status status = VT_OK;

    (void)pthread_mutex_lock(&key->group->lock);
    if (key->module == NULL || find_key(key, NULL) != VT_OK) {
        disconnect(key);
        status = ensure_connected(key, err);
    }
    *out = key->public_key;
    (void)pthread_mutex_unlock(&key->group->lock);
    return status;
}

vt_status token_key_sign(struct token_key *key, const uint8_t message[32],
                         uint8_t out[CURVE_SIGNATURE_SIZE], struct vt_err *err)
{
    vt_status status = VT_OK;

    (void)pthread_mutex_lock(&key->group->lock);
    if (key->module == NULL || sign_once(key, message, out, NULL) != VT_OK) {
        status = sign_once(key, message, out, err);
    }
    (void)pthread_mutex_unlock(&key->group->lock);
    return status;
}
