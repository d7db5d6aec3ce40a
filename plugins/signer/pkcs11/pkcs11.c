/* SPDX-License-Identifier: Apache-2.0
 *
 * pkcs11.c - vt.signer/1 for keys in a PKCS#11 token.
 *
 * PKCS#11 has no timeouts, and a call cannot be interrupted. So each call runs
 * in a thread of its own, which the caller waits for only until its deadline.
 */
#include "config.h"

#include <vt/plugin.h>
#include <vt/signer.h>

#include "fail.h"
#include "token.h"

#include <pthread.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#define SECOND_NS UINT64_C(1000000000)
#define CLOSE_TIMEOUT_NS (5 * SECOND_NS)

enum job { JOB_DESCRIBE, JOB_SIGN };

/* While is_running, the members from `job` on belong to the thread. */
struct vt_signer_key {
    pthread_t thread;
    int is_running;
    enum job job;
    struct token_key *token;
    uint8_t digest[32];
    int wants_ecdsa; /* the request is for an outside ledger */
    vt_status status;
    struct vt_err err;
    struct token_public public_key;
    uint8_t signature[CURVE_SIGNATURE_SIZE];
};

static vt_status sign(struct vt_signer_key *key)
{
    vt_status status = VT_OK;

    if (key->public_key.curve == NULL) {
        status = token_key_public(key->token, &key->public_key, &key->err);
    }
    if (status != VT_OK) {
        return status;
    }
    if (key->wants_ecdsa !=
        (strcmp(key->public_key.curve->scheme, VT_SIGNER_ECDSA) == 0)) {
        return token_fail(&key->err, VT_E_UNSUPPORTED,
                          "custody needs a secp256k1 key, and a chain an "
                          "Ed25519 or P-256 key; name another one");
    }
    return token_key_sign(key->token, key->digest, key->signature, &key->err);
}

static void *work(void *arg)
{
    struct vt_signer_key *key = arg;

    key->status =
        key->job == JOB_SIGN
            ? sign(key)
            : token_key_public(key->token, &key->public_key, &key->err);
    return NULL;
}

static struct timespec deadline_after(uint64_t timeout_ns)
{
    struct timespec at;
    uint64_t ns;

    (void)clock_gettime(CLOCK_REALTIME, &at);
    ns = (uint64_t)at.tv_nsec + timeout_ns % SECOND_NS;
    at.tv_sec += (time_t)(timeout_ns / SECOND_NS + ns / SECOND_NS);
    at.tv_nsec = (long)(ns % SECOND_NS);
    return at;
}

/* Returns 0 if there is no thread to be had. Signals are blocked in it, R32. */
static int start(pthread_t *thread, void *(*run)(void *), void *arg)
{
    sigset_t all;
    sigset_t before;
    int failure;

    (void)sigfillset(&all);
    (void)pthread_sigmask(SIG_SETMASK, &all, &before);
    failure = pthread_create(thread, NULL, run, arg);
    (void)pthread_sigmask(SIG_SETMASK, &before, NULL);
    return failure == 0;
}

static vt_status await_idle(struct vt_signer_key *key,
                            const struct timespec *deadline, struct vt_err *err)
{
    if (key->is_running &&
        pthread_timedjoin_np(key->thread, NULL, deadline) != 0) {
        return token_fail(err, VT_E_IO,
                          "the token does not answer in time; check its "
                          "connection");
    }
    key->is_running = 0;
    return VT_OK;
}

/* Signs for a request, or reads the public key if that is NULL. */
static vt_status run(struct vt_signer_key *key,
                     const struct vt_sign_request *request, uint64_t timeout_ns,
                     struct vt_err *err)
{
    const struct timespec deadline = deadline_after(timeout_ns);
    vt_status status = await_idle(key, &deadline, err);

    if (status != VT_OK) {
        return status;
    }
    key->job = request == NULL ? JOB_DESCRIBE : JOB_SIGN;
    if (request != NULL) {
        memcpy(key->digest, request->digest, sizeof key->digest);
        key->wants_ecdsa = request->purpose == VT_SIGN_DIGEST;
    }
    key->is_running = start(&key->thread, work, key);
    if (!key->is_running) {
        return token_fail(err, VT_E_NOMEM, "no thread to call the token");
    }
    status = await_idle(key, &deadline, err);
    return status != VT_OK || key->status == VT_OK
               ? status
               : token_fail(err, key->status, "%s", key->err.text);
}

static vt_status pkcs11_public_key(struct vt_signer_key *key,
                                   uint64_t timeout_ns,
                                   struct vt_signer_info *out,
                                   struct vt_err *err)
{
    const vt_status status = run(key, NULL, timeout_ns, err);

    if (status == VT_OK) {
        const struct curve *curve = key->public_key.curve;

        (void)snprintf(out->scheme, sizeof out->scheme, "%s", curve->scheme);
        out->pk_len = curve->key_len;
        memcpy(out->pk, key->public_key.bytes, curve->key_len);
    }
    return status;
}

static vt_status pkcs11_sign(struct vt_signer_key *key,
                             const struct vt_sign_request *request,
                             uint8_t *out, uint32_t *out_len,
                             struct vt_err *err)
{
    const uint32_t purpose = request->purpose;
    vt_status status;

    if (purpose != VT_SIGN_TRANSACTION && purpose != VT_SIGN_VOTE &&
        purpose != VT_SIGN_FILE_PASS && purpose != VT_SIGN_DIGEST) {
        return token_fail(err, VT_E_UNSUPPORTED,
                          "a token makes signatures, but no VRF proofs or "
                          "other output; use a key file or the remote signer");
    }
    if (request->message.len > VT_SIGNER_MESSAGE_MAX) {
        return token_fail(err, VT_E_LIMIT, "the message has over %u bytes",
                          VT_SIGNER_MESSAGE_MAX);
    }
    status = run(key, request, request->timeout_ns, err);
    if (status == VT_OK) {
        memcpy(out, key->signature, sizeof key->signature);
        *out_len = sizeof key->signature;
    }
    return status;
}

static void *release(void *arg)
{
    struct vt_signer_key *key = arg;

    if (key->is_running) {
        (void)pthread_join(key->thread, NULL);
    }
    token_key_free(key->token);
    free(key);
    return NULL;
}

/* A token that hangs must not keep the process from ending. */
static void pkcs11_close(struct vt_signer_key *key)
{
    const struct timespec deadline = deadline_after(CLOSE_TIMEOUT_NS);
    pthread_t thread;

    if (key == NULL) {
        return;
    }
    if (!start(&thread, release, key)) {
        (void)release(key);
    } else if (pthread_timedjoin_np(thread, NULL, &deadline) != 0) {
        (void)pthread_detach(thread);
    }
}

static vt_status pkcs11_open(const struct vt_host *host,
                             const struct vt_signer_args *args,
                             struct vt_signer_key **out, struct vt_err *err)
{
    struct vt_signer_key *key;
    vt_status status;

    (void)host;
    *out = NULL;
    if (args->scheme != NULL && !curve_has_scheme(args->scheme)) {
        return token_fail(err, VT_E_UNSUPPORTED,
                          "a PKCS#11 token cannot sign with %.36s; use an "
                          "ed25519 or p256 key, or the remote signer",
                          args->scheme);
    }
    key = calloc(1, sizeof *key);
    if (key == NULL) {
        return token_fail(err, VT_E_NOMEM, "no memory for a signer");
    }
    status = token_key_new(args->uri, args->pin, &key->token, err);
    if (status != VT_OK) {
        free(key);
        return status;
    }
    *out = key;
    return VT_OK;
}

static const struct vt_signer_table pkcs11_table = {
    .size = VT_UPTO(struct vt_signer_table, sign),
    .open = pkcs11_open,
    .close = pkcs11_close,
    .public_key = pkcs11_public_key,
    .sign = pkcs11_sign,
};
static const struct vt_iface pkcs11_ifaces[] = {{VT_IF_SIGNER, &pkcs11_table}};

VT_PLUGIN_DEFINE(pkcs11) = {
    .magic = VT_PLUGIN_MAGIC,
    .size = VT_UPTO(struct vt_plugin, self_test),
    .abi_major = VT_ABI_MAJOR,
    .abi_minor = 2,
    .protocol = 1,
    .id = "org.vtchain.pkcs11",
    .name = "pkcs11",
    .version = "0.4.0",
    .vendor = "VTChain",
    .license = "Apache-2.0",
    .url = "https://vtchain.org",
    .build = "",
    .ifaces = VT_TAB(pkcs11_ifaces),
};
