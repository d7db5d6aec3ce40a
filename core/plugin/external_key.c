/* SPDX-License-Identifier: Apache-2.0
 *
 * external_key.c - the host's side of vt.signer/1.
 */
#include "plugin/external_key.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/log.h"
#include "base/pool.h"
#include "base/queue.h"
#include "base/status.h"
#include "plugin/loader.h"

#include <libgen.h>
#include <limits.h>
#include <stdatomic.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#define SECOND_NS UINT64_C(1000000000)
#define DEFAULT_TIMEOUT_NS (10 * SECOND_NS)
#define PROBE_INTERVAL_NS (SECOND_NS / 2)
#define ECDSA_SIGNATURE_LEN 64u
#define REFUSALS_REPORTED 3u /* in a row, on one chain */

struct vt_external_key {
    const struct vt_signer_table *table;
    const struct vt_host *host;
    struct vt_signer_key *instance;
    const struct vt_signature *scheme; /* may be NULL */
    uint8_t pk[VT_SIGNER_KEY_MAX];
    size_t pk_len;
    uint64_t timeout_ns;
    pthread_mutex_t call_lock; /* held during each call of the plugin */
    pthread_mutex_t health_lock;
    struct vt_signer_health health;
    /* The chain that was refused last, and how often since its last signed
     * vote. They are under health_lock. */
    uint8_t refused_chain[32];
    uint64_t refusals;
    char refusal[248];
    _Atomic uint64_t last_call_ns;
    _Atomic int is_unused;
    /* Set by vt_external_key_watch. Closing the queue stops the watcher. */
    struct vt_queue *stop;
    struct vt_pool *watcher;
    uint32_t available_metric, signed_metric, refused_metric, time_metric;
};

static uint64_t clock_ns(clockid_t clock)
{
    struct timespec now;

    (void)clock_gettime(clock, &now);
    return (uint64_t)now.tv_sec * SECOND_NS + (uint64_t)now.tv_nsec;
}

static uint64_t mono_ns(void *unused)
{
    (void)unused;
    return clock_ns(CLOCK_MONOTONIC);
}

static int64_t wall_ms(void *unused)
{
    (void)unused;
    return (int64_t)(clock_ns(CLOCK_REALTIME) / 1000000);
}

static vt_status load_plugin(struct vt_registry *registry, const char *uri,
                             const struct vt_module **out, struct vt_err *err)
{
    const size_t len = strcspn(uri, ":");
    char stem[VT_STEM_MAX + 1] = "";

    if (uri[len] == ':' && len < sizeof stem) {
        memcpy(stem, uri, len);
    }
    if (!vt_stem_valid(stem) || strlen(uri) > VT_SIGNER_URI_MAX) {
        return vt_err_set(
            err, VT_E_INVALID,
            "a signer's URI has at most %u bytes and starts with "
            "the name of its plugin, as in `pkcs11:` or `remote:`",
            VT_SIGNER_URI_MAX);
    }
    return vt_registry_load(registry, stem, VT_KIND_SIGNER, out, err);
}

static vt_status open_instance(struct vt_external_key *key,
                               const struct vt_module *module,
                               const struct vt_external_key_args *args,
                               struct vt_err *err)
{
    const struct vt_host_args host = {.module = module,
                                      .kind = VT_KIND_SIGNER,
                                      .host_name = "vtchain",
                                      .mono_ns = mono_ns,
                                      .wall_ms = wall_ms};
    char path[PATH_MAX];
    struct vt_signer_args open = {.size = VT_UPTO(struct vt_signer_args, pin),
                                  .uri = args->uri,
                                  .scheme = args->scheme != NULL
                                                ? args->scheme->scheme
                                                : args->scheme_name,
                                  .pin = args->pin};

    (void)snprintf(path, sizeof path, "%s",
                   args->key_file != NULL ? args->key_file : ".");
    open.folder = dirname(path);
    key->host = vt_host_new(&host);
    if (key->host == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for a signer");
    }
    return key->table->open(key->host, &open, &key->instance, err);
}

/* A PIN belongs in the query, but older PKCS#11 URIs have it in the path. */
static int shown_len(const char *uri)
{
    const char *pin = strstr(uri, "pin-value");
    const char *query = uri + strcspn(uri, "?");

    return (int)((pin != NULL && pin < query ? pin : query) - uri);
}

/* Passes on what a plugin said, with the signer's name. */
static vt_status report(const struct vt_external_key *key, vt_status status,
                        const struct vt_err *cause, struct vt_err *err)
{
    return status == VT_OK
               ? VT_OK
               : vt_err_set(err, status, "%s: %.247s", key->health.name,
                            cause->text[0] != '\0' ? cause->text
                                                   : vt_status_text(status));
}

struct vt_external_key *vt_external_key_new(
    const struct vt_signer_table *table, struct vt_signer_key *instance,
    const struct vt_external_key_args *args)
{
    struct vt_external_key *key =
        args->pk.len > VT_SIGNER_KEY_MAX ? NULL : vt_alloc(sizeof *key);

    if (key == NULL) {
        return NULL;
    }
    (void)pthread_mutex_init(&key->call_lock, NULL);
    (void)pthread_mutex_init(&key->health_lock, NULL);
    key->table = table;
    key->instance = instance;
    key->scheme = args->scheme;
    key->pk_len = args->pk.len;
    if (key->pk_len > 0) {
        memcpy(key->pk, args->pk.ptr, key->pk_len);
    }
    key->timeout_ns =
        args->timeout_ns > 0 ? args->timeout_ns : DEFAULT_TIMEOUT_NS;
    key->health.is_available = 1;
    key->health.has_vrf = (key->table->flags & VT_SIGNER_HAS_VRF) != 0;
    (void)snprintf(key->health.name, sizeof key->health.name, "%.*s",
                   shown_len(args->uri), args->uri);
    return key;
}

vt_status vt_external_key_open(struct vt_registry *registry,
                               const struct vt_external_key_args *args,
                               struct vt_external_key **out, struct vt_err *err)
{
    const struct vt_module *module = NULL;
    struct vt_err cause = VT_ERR_INIT;
    struct vt_external_key *key;
    vt_status status = load_plugin(registry, args->uri, &module, err);

    if (module == NULL || status != VT_OK) {
        return status;
    }
    key = vt_external_key_new(module->signer, NULL, args);
    if (key == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for a signer");
    }
    status = report(key, open_instance(key, module, args, &cause), &cause, err);
    if (status != VT_OK) {
        key->instance = NULL;
        vt_external_key_close(key);
        return status;
    }
    *out = key;
    return VT_OK;
}

void vt_external_key_close(struct vt_external_key *key)
{
    if (key == NULL) {
        return;
    }
    if (key->stop != NULL) {
        vt_queue_close(key->stop);
    }
    vt_pool_free(key->watcher);
    vt_queue_free(key->stop);
    if (key->instance != NULL) {
        key->table->close(key->instance);
    }
    vt_host_free(key->host);
    (void)pthread_mutex_destroy(&key->call_lock);
    (void)pthread_mutex_destroy(&key->health_lock);
    vt_free(key);
}

void vt_external_key_health(struct vt_external_key *key,
                            struct vt_signer_health *out)
{
    (void)pthread_mutex_lock(&key->health_lock);
    *out = key->health;
    if (out->is_available && key->refusals >= REFUSALS_REPORTED) {
        (void)snprintf(out->problem, sizeof out->problem, "%s", key->refusal);
    }
    (void)pthread_mutex_unlock(&key->health_lock);
}

/* Records the outcome of a call. The caller holds call_lock. */
static void set_available(struct vt_external_key *key, vt_status status,
                          const struct vt_err *cause)
{
    struct vt_signer_health *health = &key->health;
    const int was_available = health->is_available;

    (void)pthread_mutex_lock(&key->health_lock);
    health->is_available = status == VT_OK;
    (void)snprintf(health->problem, sizeof health->problem, "%.247s",
                   status == VT_OK          ? ""
                   : cause->text[0] != '\0' ? cause->text
                                            : vt_status_text(status));
    (void)pthread_mutex_unlock(&key->health_lock);
    atomic_store(&key->last_call_ns, mono_ns(NULL));
    if (key->stop == NULL) {
        return;
    }
    vt_metric_set(key->available_metric, health->is_available);
    if (was_available && !health->is_available) {
        vt_log("signer", VT_LOG_ERROR,
               "%s is unavailable, so signing is paused: %s", health->name,
               health->problem);
    } else if (!was_available && health->is_available) {
        vt_log("signer", VT_LOG_INFO, "%s is available again", health->name);
    }
}

static vt_status check_info(const struct vt_external_key *key,
                            const struct vt_signer_info *info,
                            struct vt_err *err)
{
    if (info->pk_len == 0 || info->pk_len > sizeof info->pk ||
        memchr(info->scheme, '\0', sizeof info->scheme) == NULL) {
        return vt_err_set(err, VT_E_CORRUPT,
                          "the plugin returned a malformed public key");
    }
    if (key->pk_len > 0 && !vt_view_eq(vt_view_of(key->pk, key->pk_len),
                                       vt_view_of(info->pk, info->pk_len))) {
        return vt_err_set(err, VT_E_CORRUPT,
                          "it holds a different key than the key file names; "
                          "correct the URI, or restore the signer's key");
    }
    return VT_OK;
}

vt_status vt_external_key_describe(struct vt_external_key *key,
                                   struct vt_signer_info *out,
                                   struct vt_err *err)
{
    struct vt_err cause = VT_ERR_INIT;
    vt_status status;

    memset(out, 0, sizeof *out);
    out->size = VT_UPTO(struct vt_signer_info, pk);
    (void)pthread_mutex_lock(&key->call_lock);
    status =
        key->table->public_key(key->instance, key->timeout_ns, out, &cause);
    if (status == VT_OK) {
        status = check_info(key, out, &cause);
    }
    if (status == VT_OK) {
        (void)pthread_mutex_lock(&key->health_lock);
        key->health.has_vrf = (out->flags & VT_SIGNER_HAS_VRF) != 0;
        (void)pthread_mutex_unlock(&key->health_lock);
    }
    set_available(key, status, &cause);
    (void)pthread_mutex_unlock(&key->call_lock);
    return report(key, status, &cause, err);
}

static int is_answer_valid(const struct vt_external_key *key,
                           const struct vt_sign_request *request,
                           struct vt_view answer)
{
    const struct vt_signature *scheme = key->scheme;
    const struct vt_view pk = {key->pk, key->pk_len};
    uint32_t verdict = VT_BAD;
    uint8_t value[32];

    if (scheme == NULL) {
        return request->purpose == VT_SIGN_DIGEST &&
               answer.len == ECDSA_SIGNATURE_LEN;
    }
    if (request->purpose == VT_SIGN_VRF) {
        return vt_scheme_has_vrf(scheme) && answer.len == scheme->vrf_len &&
               scheme->vrf_verify(pk, vt_view_of(request->digest, 32), answer,
                                  value, &verdict) == VT_OK &&
               verdict == VT_GOOD;
    }
    return answer.len <= scheme->sig_max &&
           scheme->verify(pk, request->digest, answer, &verdict) == VT_OK &&
           verdict == VT_GOOD;
}

/* refusal is NULL if the vote was signed. Once a chain is reported, the
 * occasional refusal on another one does not displace it. */
static void note_vote(struct vt_external_key *key,
                      const struct vt_sign_request *vote,
                      const struct vt_err *refusal)
{
    (void)pthread_mutex_lock(&key->health_lock);
    if (refusal != NULL) {
        key->health.refused_votes++;
        if (key->refusals < REFUSALS_REPORTED &&
            memcmp(key->refused_chain, vote->chain_id, 32) != 0) {
            memcpy(key->refused_chain, vote->chain_id, 32);
            key->refusals = 0;
        }
    }
    if (memcmp(key->refused_chain, vote->chain_id, 32) == 0) {
        key->refusals = refusal != NULL ? key->refusals + 1 : 0;
        (void)snprintf(key->refusal, sizeof key->refusal, "%.247s",
                       refusal != NULL ? refusal->text : "");
    }
    (void)pthread_mutex_unlock(&key->health_lock);
}

/* The caller holds call_lock. */
static vt_status call_sign(struct vt_external_key *key,
                           const struct vt_sign_request *request, uint8_t *out,
                           uint32_t *out_len, struct vt_err *cause)
{
    const uint64_t start_ns = mono_ns(NULL);
    uint8_t answer[VT_SIGNER_OUTPUT_MAX];
    uint32_t len = 0;
    vt_status status =
        key->table->sign(key->instance, request, answer, &len, cause);

    vt_metric_add(key->time_metric, mono_ns(NULL) - start_ns);
    if (status == VT_OK &&
        !is_answer_valid(key, request, vt_view_of(answer, len))) {
        status = vt_err_set(cause, VT_E_CORRUPT,
                            "its signature is not valid for the expected key; "
                            "check which key the URI names");
    }
    if (status == VT_OK) {
        memcpy(out, answer, len);
        *out_len = len;
        vt_metric_add(key->signed_metric, 1);
        if (request->purpose == VT_SIGN_VOTE) {
            note_vote(key, request, NULL);
        }
    } else if (status == VT_E_STATE) {
        note_vote(key, request, cause);
        vt_metric_add(key->refused_metric, 1);
    } else if (status != VT_E_UNSUPPORTED && status != VT_E_LIMIT) {
        set_available(key, status, cause);
        return key->stop != NULL ? VT_E_IO : status;
    }
    set_available(key, VT_OK, cause);
    return status;
}

static vt_status check_available(struct vt_external_key *key,
                                 struct vt_err *cause)
{
    struct vt_signer_health health;

    vt_external_key_health(key, &health);
    return key->stop == NULL || health.is_available
               ? VT_OK
               : vt_err_set(cause, VT_E_IO, "%s", health.problem);
}

vt_status vt_external_key_sign(struct vt_external_key *key,
                               const struct vt_sign_request *request,
                               uint8_t *out, uint32_t *out_len,
                               struct vt_err *err)
{
    struct vt_sign_request complete = *request;
    struct vt_err cause = VT_ERR_INIT;
    vt_status status = vt_sign_request_complete(&complete);

    complete.timeout_ns = key->timeout_ns;
    if (status == VT_OK) {
        status = check_available(key, &cause);
    }
    if (status == VT_OK) {
        (void)pthread_mutex_lock(&key->call_lock);
        status = check_available(key, &cause); /* It may have failed since. */
        if (status == VT_OK) {
            status = call_sign(key, &complete, out, out_len, &cause);
        }
        (void)pthread_mutex_unlock(&key->call_lock);
    }
    return report(key, status, &cause, err);
}

static void watch(void *arg)
{
    struct vt_external_key *key = arg;
    struct vt_signer_info info;
    void *none;

    while (!vt_queue_closed(key->stop)) {
        const uint64_t due_ns =
            atomic_load(&key->last_call_ns) + PROBE_INTERVAL_NS;

        if (mono_ns(NULL) < due_ns) {
            (void)vt_queue_pop(key->stop, &none, 1, due_ns);
        } else if (atomic_load(&key->is_unused)) {
            atomic_store(&key->last_call_ns, mono_ns(NULL));
        } else {
            (void)vt_external_key_describe(key, &info, NULL);
        }
    }
}

void vt_external_key_set_unused(struct vt_external_key *key, int is_unused)
{
    atomic_store(&key->is_unused, is_unused);
}

vt_status vt_external_key_watch(struct vt_external_key *key)
{
    struct vt_signer_info info;

    key->available_metric = vt_metric_gauge(
        "signer_available", NULL, "1 while the external signer answers.");
    key->signed_metric = vt_metric_counter(
        "signer_signatures_total", NULL, "Signatures of the external signer.");
    key->refused_metric =
        vt_metric_counter("signer_refused_votes_total", NULL,
                          "Votes that the external signer's guard refused.");
    key->time_metric =
        vt_metric_counter("signer_nanoseconds_total", NULL,
                          "Time spent waiting for the external signer.");
    key->stop = vt_queue_new(1);
    key->watcher = vt_pool_new_serial("signer-watch", 1, 0);
    if (key->stop == NULL || key->watcher == NULL) {
        return VT_E_NOMEM;
    }
    (void)vt_external_key_describe(key, &info, NULL);
    return vt_pool_submit(key->watcher, watch, key);
}
