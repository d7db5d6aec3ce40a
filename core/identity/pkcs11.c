/* SPDX-License-Identifier: Apache-2.0
 *
 * pkcs11.c - loads a key in a PKCS#11 token through OpenSSL's provider
 * "pkcs11", or through the engine of that name where OpenSSL still has engines.
 */
#define OPENSSL_SUPPRESS_DEPRECATED /* the engine */

#include "identity/pkcs11.h"

#include "base/bytes.h"
#include "base/status.h"

#include <openssl/crypto.h>
#include <openssl/err.h>
#include <openssl/provider.h>
#include <openssl/store.h>
#include <openssl/ui.h>
#ifndef OPENSSL_NO_ENGINE
#include <openssl/engine.h>
#endif

#include <string.h>

#define NAME "pkcs11"
#define SCHEME "pkcs11:"
#define PIN_MAX 255u
#define SHOWN_MAX 100u

struct login {
    char pin[PIN_MAX + 1];
    int has_pin;
    int was_pin_used;
};

int vt_pkcs11_is_uri(const char *text)
{
    return strncmp(text, SCHEME, sizeof SCHEME - 1) == 0;
}

int vt_pkcs11_shown_len(const char *uri)
{
    const char *pin = strstr(uri, "pin-value=");
    const size_t len =
        pin == NULL || pin == uri ? strlen(uri) : (size_t)(pin - uri) - 1;

    return (int)(len < SHOWN_MAX ? len : SHOWN_MAX);
}

/* The first reason is the token's own; what follows only repeats that it
 * failed. */
static vt_status refused(const char *uri, struct vt_err *err)
{
    const char *why = ERR_reason_error_string(ERR_peek_error());
    vt_status status = vt_err_set(
        err, VT_E_DENIED,
        "%.*s: the token does not let us use this key (%.80s): compare its "
        "names with `p11tool --list-all`, and the PIN",
        vt_pkcs11_shown_len(uri), uri, why == NULL ? "no reason given" : why);

    ERR_clear_error();
    return status;
}

/* ---- the provider -------------------------------------------------------- */

/* Gives the PIN once, because every wrong attempt brings a token closer to
 * locking itself. A node has no terminal to ask at. */
static int give_pin(char *out, int size, int is_writing, void *ctx)
{
    struct login *login = ctx;
    const size_t len = strlen(login->pin);

    (void)is_writing;
    if (!login->has_pin || login->was_pin_used || len > (size_t)size) {
        return -1;
    }
    login->was_pin_used = 1;
    memcpy(out, login->pin, len);
    return (int)len;
}

static EVP_PKEY *first_private_key(OSSL_STORE_CTX *store)
{
    EVP_PKEY *key = NULL;
    OSSL_STORE_INFO *info;

    (void)OSSL_STORE_expect(store, OSSL_STORE_INFO_PKEY);
    while (key == NULL && !OSSL_STORE_eof(store) &&
           (info = OSSL_STORE_load(store)) != NULL) {
        key = OSSL_STORE_INFO_get1_PKEY(info);
        OSSL_STORE_INFO_free(info);
    }
    return key;
}

static OSSL_LIB_CTX *private_context; /* NULL: the provider is not installed */

/* A context of its own keeps the provider out of all other cryptography. It is
 * never freed: at exit, a module such as SoftHSM destroys its state first and
 * crashes if the provider closes its sessions afterwards. */
static void load_provider(void)
{
    OSSL_LIB_CTX *context = OSSL_LIB_CTX_new();

    if (context != NULL && OSSL_PROVIDER_load(context, NAME) != NULL &&
        OSSL_PROVIDER_load(context, "default") != NULL) {
        private_context = context;
    } else {
        OSSL_LIB_CTX_free(context);
    }
}

static vt_status from_provider(OSSL_LIB_CTX *context, const char *uri,
                               struct login *login, EVP_PKEY **out,
                               struct vt_err *err)
{
    UI_METHOD *ui = UI_UTIL_wrap_read_pem_callback(give_pin, 0);
    OSSL_STORE_CTX *store = ui == NULL
                                ? NULL
                                : OSSL_STORE_open_ex(uri, context, NULL, ui,
                                                     login, NULL, NULL, NULL);

    *out = store == NULL ? NULL : first_private_key(store);
    (void)OSSL_STORE_close(store);
    UI_destroy_method(ui);
    return *out == NULL ? refused(uri, err) : VT_OK;
}

/* ---- the engine ---------------------------------------------------------- */

#ifndef OPENSSL_NO_ENGINE
static int ask_nobody(UI *ui, UI_STRING *string)
{
    (void)ui;
    (void)string;
    return 0;
}

static EVP_PKEY *load(ENGINE *engine, const char *uri,
                      const struct login *login)
{
    UI_METHOD *nobody = UI_create_method("nobody");
    EVP_PKEY *key = NULL;

    if (nobody != NULL && UI_method_set_reader(nobody, ask_nobody) == 0 &&
        ENGINE_init(engine) == 1) {
        if (!login->has_pin ||
            ENGINE_ctrl_cmd_string(engine, "PIN", login->pin, 0)) {
            key = ENGINE_load_private_key(engine, uri, nobody, NULL);
        }
        (void)ENGINE_finish(engine); /* the key holds on to it */
    }
    UI_destroy_method(nobody);
    return key;
}
#endif

/* Returns 0, and changes nothing, if there is no engine. */
static int from_engine(const char *uri, const struct login *login,
                       EVP_PKEY **out, vt_status *status, struct vt_err *err)
{
#ifndef OPENSSL_NO_ENGINE
    ENGINE *engine;

    ENGINE_load_dynamic();
    engine = ENGINE_by_id(NAME);
    if (engine != NULL) {
        *out = load(engine, uri, login);
        (void)ENGINE_free(engine);
        *status = *out == NULL ? refused(uri, err) : VT_OK;
        return 1;
    }
    ERR_clear_error();
#endif
    (void)uri;
    (void)login;
    (void)out;
    (void)status;
    (void)err;
    return 0;
}

/* ---- the choice ---------------------------------------------------------- */

/* A provider that is merely installed comes after the engine, so that
 * installing it does not change a working setup. */
static vt_status open_key(const char *uri, struct login *login, EVP_PKEY **out,
                          struct vt_err *err)
{
    static CRYPTO_ONCE once = CRYPTO_ONCE_STATIC_INIT;
    vt_status status = VT_OK;

    (void)OPENSSL_init_crypto(OPENSSL_INIT_LOAD_CONFIG, NULL);
    if (OSSL_PROVIDER_available(NULL, NAME)) {
        status = from_provider(NULL, uri, login, out, err);
        /* The engine may be set up for another module. */
        if (status != VT_OK && !login->was_pin_used &&
            strstr(uri, "pin-") == NULL) {
            (void)from_engine(uri, login, out, &status, err);
        }
        return status;
    }
    if (from_engine(uri, login, out, &status, err)) {
        return status;
    }
    (void)CRYPTO_THREAD_run_once(&once, load_provider);
    if (private_context != NULL) {
        return from_provider(private_context, uri, login, out, err);
    }
    ERR_clear_error();
    return vt_err_set(err, VT_E_UNSUPPORTED,
                      "%.*s: OpenSSL has no PKCS#11 support here: install "
                      "pkcs11-provider (Debian 12: from backports, or "
                      "libengine-pkcs11-openssl)",
                      vt_pkcs11_shown_len(uri), uri);
}

vt_status vt_pkcs11_key(const char *uri, struct vt_view pin, EVP_PKEY **out,
                        struct vt_err *err)
{
    struct login login = {.has_pin = pin.ptr != NULL};
    vt_status status;

    if (pin.len > PIN_MAX) {
        return vt_err_set(err, VT_E_DENIED,
                          "%.*s: the PIN is longer than %u bytes",
                          vt_pkcs11_shown_len(uri), uri, PIN_MAX);
    }
    if (pin.ptr != NULL) {
        memcpy(login.pin, pin.ptr, pin.len);
    }
    ERR_clear_error();
    status = open_key(uri, &login, out, err);
    vt_wipe(&login, sizeof login);
    return status;
}
