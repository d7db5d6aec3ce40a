/* SPDX-License-Identifier: Apache-2.0
 *
 * token.c - connects vtc_key_external to a PKCS#11 token.
 */
#include "token.h"

#include <p11-kit/pkcs11.h>

#include <dlfcn.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define KEYS_MAX 64
#define POINT_MAX 67

struct token_key {
    CK_OBJECT_HANDLE handle;
    CK_MECHANISM mechanism;
};

/* A session runs one operation at a time. */
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static CK_FUNCTION_LIST *module;
static CK_SESSION_HANDLE session;
static struct token_key keys[KEYS_MAX];
static size_t key_count;

static void require(int condition)
{
    if (!condition) {
        abort();
    }
}

static void log_in(void)
{
    char *pin = getenv("VT_PKCS11_PIN");
    void *library = dlopen(getenv("VT_PKCS11_MODULE"), RTLD_NOW);
    CK_C_GetFunctionList list;
    CK_SLOT_ID slots[8];
    CK_ULONG count = 8;

    require(pin != NULL && library != NULL);
    *(void **)&list = dlsym(library, "C_GetFunctionList");
    require(list(&module) == CKR_OK && module->C_Initialize(NULL) == CKR_OK);
    require(module->C_GetSlotList(CK_TRUE, slots, &count) == CKR_OK);
    require(module->C_OpenSession(slots[0], CKF_SERIAL_SESSION, NULL, NULL,
                                  &session) == CKR_OK);
    require(module->C_Login(session, CKU_USER, (CK_UTF8CHAR *)pin,
                            strlen(pin)) == CKR_OK);
}

static CK_OBJECT_HANDLE find(CK_OBJECT_CLASS kind, const char *label)
{
    CK_ATTRIBUTE wanted[] = {{CKA_CLASS, &kind, sizeof kind},
                             {CKA_LABEL, (void *)label, strlen(label)}};
    CK_OBJECT_HANDLE found = 0;
    CK_ULONG count = 0;

    require(module->C_FindObjectsInit(session, wanted, 2) == CKR_OK &&
            module->C_FindObjects(session, &found, 1, &count) == CKR_OK &&
            module->C_FindObjectsFinal(session) == CKR_OK && count == 1);
    return found;
}

static int sign(void *context, const uint8_t digest[32], uint8_t signature[64])
{
    struct token_key *key = context;
    CK_ULONG len = 64;
    int failed;

    (void)pthread_mutex_lock(&lock);
    failed = module->C_SignInit(session, &key->mechanism, key->handle) ||
             module->C_Sign(session, (CK_BYTE *)digest, 32, signature, &len);
    (void)pthread_mutex_unlock(&lock);
    return failed;
}

vtc_key *token_key(const char *label, vtc_error *error)
{
    uint8_t point[POINT_MAX];
    CK_ATTRIBUTE read = {CKA_EC_POINT, point, sizeof point};
    struct token_key *key;
    char hex[2 * 33 + 1];
    uint8_t *start;
    int is_p256;

    (void)pthread_mutex_lock(&lock);
    if (module == NULL) {
        log_in();
    }
    require(key_count < KEYS_MAX);
    key = &keys[key_count++];
    key->handle = find(CKO_PRIVATE_KEY, label);
    require(module->C_GetAttributeValue(session, find(CKO_PUBLIC_KEY, label),
                                        &read, 1) == CKR_OK);
    (void)pthread_mutex_unlock(&lock);
    /* Two bytes of DER may precede the point. One of P-256 is 4, x and y. */
    is_p256 = read.ulValueLen >= 65;
    start = point + read.ulValueLen - (is_p256 ? 65 : 32);
    key->mechanism.mechanism = is_p256 ? CKM_ECDSA : CKM_EDDSA;
    if (is_p256) {
        start[0] = 2 + start[64] % 2;
    }
    for (size_t i = 0; i < (is_p256 ? 33u : 32u); i++) {
        (void)snprintf(hex + 2 * i, 3, "%02x", start[i]);
    }
    return vtc_key_external(is_p256 ? "p256" : "ed25519", hex, sign, key,
                            error);
}
