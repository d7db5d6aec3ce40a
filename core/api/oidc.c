/* SPDX-License-Identifier: Apache-2.0
 *
 * oidc.c - see oidc.h.
 */
#include "api/oidc.h"

#include "api/jwt.h"
#include "api/outside.h"
#include "base/alloc.h"
#include "base/bytes.h"
#include "base/items.h"
#include "base/log.h"
#include "base/pool.h"
#include "base/status.h"
#include "net/loop.h"

#include <stdatomic.h>
#include <stdio.h>
#include <string.h>

#define SECOND_NS UINT64_C(1000000000)
/* A key that the provider has withdrawn is accepted for at most this long. */
#define REFRESH_NS (300 * SECOND_NS)
/* Anybody can name an unknown key, so that must not flood the provider. */
#define RETRY_NS (5 * SECOND_NS)
#define FETCH_MS 10000U
#define DOCUMENT_MAX 262144U
#define CLOCK_SKEW_S 60
#define CACHED 256U

enum phase { PHASE_IDLE, PHASE_FETCHING, PHASE_FETCHED };

struct vt_oidc {
    const struct vt_node_config *config;
    struct vt_pool *fetcher;
    struct vt_json *keys; /* NULL until the first fetch has succeeded */
    uint64_t fetched_ns;  /* when the last one ended; 0 before it */
    int has_failed;       /* the last one has */
    /* The tokens that these keys have signed. An event stream shows its token
     * again for each burst of events. */
    struct verified {
        struct vt_hash token;
        struct vt_json *claims;
    } verified[CACHED];
    _Atomic int phase, is_stopping;
    /* These belong to the fetcher in PHASE_FETCHING. */
    struct vt_json *new_keys;
    struct vt_err problem;
};

static int is_secure(const char *url)
{
    static const char *const plain[] = {"http://127.0.0.1", "http://localhost",
                                        "http://[::1]"};

    for (size_t i = 0; i < sizeof plain / sizeof *plain; i++) {
        const size_t len = strlen(plain[i]);

        if (strncmp(url, plain[i], len) == 0) {
            return strchr(":/", url[len]) != NULL && strchr(url, '@') == NULL;
        }
    }
    return strncmp(url, "https://", 8) == 0;
}

/* ---- on the fetcher's thread --------------------------------------------- */

/* Returns NULL with the reason in `problem`. */
static struct vt_json *fetch_json(struct vt_oidc *oidc, const char *url)
{
    const char *ca = oidc->config->api_oidc_ca;
    const struct vt_outside outside = {.stop = &oidc->is_stopping,
                                       .limit_ms = FETCH_MS,
                                       .ca_file = ca[0] == '\0' ? NULL : ca};
    const struct vt_net_request request = {.size = sizeof request,
                                           .answer_max = DOCUMENT_MAX,
                                           .url = url,
                                           .type = ""};
    struct vt_buf body = VT_BUF_INIT(DOCUMENT_MAX);
    struct vt_json *json = NULL;
    uint32_t http_status = 0;
    struct vt_sink sink;

    vt_buf_sink(&body, &sink);
    if (vt_outside_ask_with(&outside, NULL, &request, &http_status, &sink,
                            &oidc->problem) == VT_OK &&
        (http_status != 200 || vt_json_parse(vt_buf_view(&body), DOCUMENT_MAX,
                                             &json, NULL) != VT_OK)) {
        (void)vt_err_set(&oidc->problem, VT_E_IO,
                         "%.160s gives no JSON document (HTTP %u)", url,
                         http_status);
    }
    vt_buf_fini(&body);
    return json;
}

static struct vt_json *fetch_keys(struct vt_oidc *oidc,
                                  const struct vt_json *metadata)
{
    const char *issuer = vt_json_text_or(metadata, "issuer", "");
    const char *url = vt_json_text_or(metadata, "jwks_uri", "");
    struct vt_json *keys = NULL;

    if (strcmp(issuer, oidc->config->api_oidc_issuer) != 0) {
        (void)vt_err_set(&oidc->problem, VT_E_INVALID,
                         "the provider calls itself '%.160s'; use exactly that",
                         issuer);
    } else if (!is_secure(url)) {
        (void)vt_err_set(&oidc->problem, VT_E_INVALID,
                         "its jwks_uri is no https address");
    } else {
        keys = fetch_json(oidc, url);
    }
    if (keys != NULL && !vt_json_is_array(vt_json_at(keys, "keys"))) {
        (void)vt_err_set(&oidc->problem, VT_E_INVALID,
                         "its jwks_uri gives no key set");
        vt_json_free(keys);
        return NULL;
    }
    return keys;
}

static void fetch(void *arg)
{
    struct vt_oidc *oidc = arg;
    const char *issuer = oidc->config->api_oidc_issuer;
    const size_t len = strlen(issuer);
    struct vt_json *metadata;
    char url[512];

    (void)snprintf(url, sizeof url, "%.*s/.well-known/openid-configuration",
                   (int)(len - (issuer[len - 1] == '/')), issuer);
    metadata = fetch_json(oidc, url);
    oidc->new_keys = metadata == NULL ? NULL : fetch_keys(oidc, metadata);
    vt_json_free(metadata);
    atomic_store(&oidc->phase, PHASE_FETCHED);
}

/* ---- on the loop --------------------------------------------------------- */

static void forget_keys(struct vt_oidc *oidc)
{
    for (size_t i = 0; i < CACHED; i++) {
        vt_json_free(oidc->verified[i].claims);
        oidc->verified[i].claims = NULL;
    }
    vt_json_free(oidc->keys);
}

static void take_result(struct vt_oidc *oidc)
{
    if (atomic_load(&oidc->phase) != PHASE_FETCHED) {
        return;
    }
    if (oidc->new_keys != NULL) {
        forget_keys(oidc);
        oidc->keys = oidc->new_keys;
    } else if (!oidc->has_failed) {
        vt_log("api", VT_LOG_WARN,
               "the keys of [api] oidc_issuer cannot be fetched, so only those "
               "that are known work: %s",
               oidc->problem.text);
    }
    oidc->has_failed = oidc->new_keys == NULL;
    oidc->new_keys = NULL;
    oidc->fetched_ns = vt_clock_mono_ns();
    atomic_store(&oidc->phase, PHASE_IDLE);
}

/* Returns 1 if a fetch is under way. */
static int fetch_if_older(struct vt_oidc *oidc, uint64_t age_ns)
{
    take_result(oidc);
    if (atomic_load(&oidc->phase) == PHASE_IDLE &&
        (oidc->fetched_ns == 0 ||
         vt_clock_mono_ns() - oidc->fetched_ns >= age_ns)) {
        atomic_store(&oidc->phase, PHASE_FETCHING);
        if (vt_pool_submit(oidc->fetcher, fetch, oidc) != VT_OK) {
            atomic_store(&oidc->phase, PHASE_IDLE);
        }
    }
    return atomic_load(&oidc->phase) != PHASE_IDLE;
}

void vt_oidc_on_clock(struct vt_oidc *oidc)
{
    (void)fetch_if_older(oidc, oidc->has_failed ? RETRY_NS : REFRESH_NS);
}

static int is_for(const struct vt_json *audience, const char *client)
{
    for (size_t i = 0; i < vt_json_count(audience); i++) {
        if (strcmp(vt_json_text_or(vt_json_item(audience, i), "", ""),
                   client) == 0) {
            return 1;
        }
    }
    return strcmp(vt_json_text_or(audience, "", ""), client) == 0;
}

/* OpenID Connect, RFC 9068, Okta and version 1 of Entra ID's tokens each have
 * their own claim for the client to which a token was issued. */
static const char *client_of(const struct vt_json *claims, const char *fallback)
{
    static const char *const names[] = {"azp", "client_id", "cid", "appid"};

    for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
        if (vt_json_at(claims, names[i]) != NULL) {
            return vt_json_text_or(claims, names[i], "");
        }
    }
    return fallback;
}

/* A provider may add this node to the audience of any application's token. */
static bool is_held_by_known_client(const struct vt_node_config *config,
                                    const struct vt_json *claims)
{
    const char *client = client_of(claims, config->api_oidc_audience);
    const char *others = config->api_oidc_clients;
    bool is_known = strcmp(client, config->api_oidc_audience) == 0;
    const char *item;
    size_t len;

    while (!is_known && (len = vt_item_next(&others, &item)) > 0) {
        is_known = vt_view_eq(vt_view_of(item, len), vt_view_str(client));
    }
    return is_known;
}

static const char *fault_in(const struct vt_node_config *config,
                            const struct vt_json *claims)
{
    const uint64_t now_s = (uint64_t)vt_clock_wall_ms() / 1000;

    if (strcmp(vt_json_text_or(claims, "iss", ""), config->api_oidc_issuer) !=
        0) {
        return "the token is not from [api] oidc_issuer";
    }
    if (!is_for(vt_json_at(claims, "aud"), config->api_oidc_audience)) {
        return "the token is not for [api] oidc_audience";
    }
    if (!is_held_by_known_client(config, claims)) {
        return "the token was issued to a client that [api] oidc_clients does "
               "not list";
    }
    if (vt_json_text_or(claims, "sub", "")[0] == '\0') {
        return "the token names no subject";
    }
    if (vt_json_at(claims, "nbf") != NULL &&
        vt_json_floor_or(claims, "nbf", UINT64_MAX) > now_s + CLOCK_SKEW_S) {
        return "the token is not valid yet; check the clocks";
    }
    return vt_json_floor_or(claims, "exp", 0) <= now_s
               ? "the token has expired; sign in again"
               : NULL;
}

static vt_status verify(struct vt_oidc *oidc, struct vt_view token,
                        struct vt_json **claims, struct vt_err *err)
{
    struct verified *slot;
    struct vt_hash hash;
    vt_status status;

    vt_hash_plain(token.ptr, token.len, &hash);
    slot = &oidc->verified[vt_get_u64(hash.b) % CACHED];
    if (slot->claims != NULL && vt_hash_eq(&slot->token, &hash)) {
        *claims = vt_json_hold(slot->claims);
        return VT_OK;
    }
    status = vt_jwt_verify(oidc->keys, token, claims, err);
    if (status == VT_OK) {
        vt_json_free(slot->claims);
        *slot = (struct verified){hash, vt_json_hold(*claims)};
    }
    return status;
}

vt_status vt_oidc_check(struct vt_oidc *oidc, struct vt_view token,
                        struct vt_json **claims, struct vt_err *err)
{
    const char *fault;
    vt_status status;

    take_result(oidc);
    status = verify(oidc, token, claims, err);
    if (status == VT_E_NOTFOUND &&
        (fetch_if_older(oidc, RETRY_NS) || oidc->has_failed)) {
        return vt_err_set(err, VT_E_STATE,
                          "the node does not have the provider's key yet; try "
                          "again, or see the node's log");
    }
    if (status != VT_OK) {
        return VT_E_DENIED;
    }
    fault = fault_in(oidc->config, *claims);
    if (fault != NULL) {
        vt_json_free(*claims);
        *claims = NULL;
        return vt_err_set(err, VT_E_DENIED, "%s", fault);
    }
    return VT_OK;
}

vt_status vt_oidc_new(const struct vt_node_config *config, struct vt_oidc **out,
                      struct vt_err *err)
{
    const char *issuer = config->api_oidc_issuer;
    struct vt_oidc *oidc;

    if (issuer == NULL || issuer[0] == '\0') {
        return VT_OK;
    }
    if (!is_secure(issuer)) {
        return vt_err_set(err, VT_E_INVALID,
                          "[api] oidc_issuer must begin with https://");
    }
    if (config->api_oidc_audience[0] == '\0') {
        return vt_err_set(err, VT_E_INVALID,
                          "[api] oidc_issuer needs oidc_audience, the client "
                          "id that the provider has given to these pages");
    }
    if (vt_jwt_check_support(err) != VT_OK) {
        return vt_err_wrap(err, "[api] oidc_issuer");
    }
    oidc = vt_alloc(sizeof *oidc);
    if (oidc != NULL) {
        oidc->config = config;
        oidc->fetcher = vt_pool_new_serial("oidc", 2, 0);
    }
    if (oidc == NULL || oidc->fetcher == NULL) {
        vt_free(oidc);
        return vt_err_set(err, VT_E_NOMEM, "no memory for OIDC");
    }
    *out = oidc;
    return VT_OK;
}

void vt_oidc_free(struct vt_oidc *oidc)
{
    if (oidc != NULL) {
        atomic_store(&oidc->is_stopping, 1);
        vt_pool_free(oidc->fetcher);
        forget_keys(oidc);
        vt_json_free(oidc->new_keys);
        vt_free(oidc);
    }
}
