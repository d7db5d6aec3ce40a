/* SPDX-License-Identifier: Apache-2.0
 *
 * auth.c - from a request's token or client certificate to a caller.
 */
#include "api/auth.h"

#include "api/allowlist.h"
#include "api/oidc.h"
#include "api/own/own.h"
#include "base/alloc.h"
#include "base/bytes.h"
#include "base/log.h"
#include "base/status.h"
#include "modules/certificates/certificates.h"
#include "net/https.h"
#include "plugin/host.h"

#include <stdio.h>

#define LOG_INTERVAL_NS UINT64_C(10000000000)

/* ---- configuration ------------------------------------------------------- */

static int is_set(const char *option)
{
    return option != NULL && option[0] != '\0';
}

int vt_auth_is_exposed(const struct vt_node_config *config)
{
    return config->api_expose || is_set(config->api_cert_file) ||
           is_set(config->api_hosts) || is_set(config->api_origins) ||
           is_set(config->api_proxies);
}

static const char *conflict_in(const struct vt_node_config *config)
{
    if (is_set(config->api_cert_file) != is_set(config->api_key_file)) {
        return "set both certificate and certificate_key, or neither";
    }
    if (is_set(config->api_cert_file) &&
        strncmp(config->api_listen, "unix:", 5) == 0) {
        return "a unix socket has no TLS; listen on host:port or remove "
               "certificate";
    }
    if (config->api_client_certs == VT_CLIENT_CERTS_OFF) {
        return NULL;
    }
    if (!is_set(config->api_cert_file)) {
        return "client_certificates needs TLS; set certificate and "
               "certificate_key";
    }
    if (config->role_bits == 0) {
        return "client_certificates: a light node cannot check on-chain "
               "revocations; use tokens";
    }
    if (is_set(config->api_origins) &&
        strchr(config->api_origins, '*') != NULL) {
        return "origins = * would let any site use a browser's client "
               "certificate; list the origins";
    }
    return NULL;
}

static vt_status read_anonymous(struct vt_auth *auth,
                                const struct vt_node_config *config,
                                struct vt_err *err)
{
    const char *rights =
        is_set(config->api_anonymous) ? config->api_anonymous : "";

    if (strcmp(rights, "auto") != 0) {
        return vt_rights_parse(vt_view_str(rights), &auth->anonymous_rights,
                               err);
    }
    auth->anonymous_rights = VT_RIGHTS_CLIENT;
    /* A development network has only local callers and pages. */
    auth->hides_customers = is_set(config->api_sign_in) &&
                            (vt_auth_is_exposed(config) ||
                             strstr(config->api_sign_in, "https://") != NULL);
    return VT_OK;
}

vt_status vt_auth_init(struct vt_auth *auth,
                       const struct vt_node_config *config, struct vt_err *err)
{
    const char *conflict = conflict_in(config);

    if (conflict != NULL) {
        return vt_err_set(err, VT_E_INVALID, "[api] %s", conflict);
    }
    if (read_anonymous(auth, config, err) != VT_OK) {
        return vt_err_wrap(err, "[api] anonymous");
    }
    if ((auth->anonymous_rights & VT_RIGHT_OWN) != 0) {
        return vt_err_set(err, VT_E_INVALID,
                          "[api] anonymous cannot include own; give it in "
                          "sign_in_rights");
    }
    if ((auth->anonymous_rights & VT_RIGHT_ADMINISTER) != 0) {
        return vt_err_set(err, VT_E_INVALID,
                          "[api] anonymous cannot include administer; create a "
                          "token with `vtchain access token`");
    }
    if (vt_allowlists_check(config, err) != VT_OK ||
        vt_auth_init_sign_in(auth, config, err) != VT_OK) {
        return VT_E_INVALID;
    }
    auth->metric_unauthenticated =
        vt_metric_counter("api_unauthenticated_total", NULL,
                          "Requests refused for their credentials.");
    auth->metric_limited = vt_metric_counter("api_rate_limited_total", NULL,
                                             "Calls refused by a rate limit.");
    return is_set(config->api_cert_file)
               ? vt_https_new(config, &auth->https, err)
               : VT_OK;
}

void vt_auth_fini(struct vt_auth *auth)
{
    vt_admin_token_remove(&auth->admin_token);
    vt_sign_outs_fini(&auth->sign_outs);
    vt_https_free(auth->https);
    vt_rate_fini(&auth->by_address);
    vt_rate_fini(&auth->by_credential);
    vt_free(auth->sign_ins);
    vt_oidc_free(auth->oidc);
    vt_interfaces_free(auth->interfaces);
}

void vt_auth_on_clock(struct vt_auth *auth)
{
    if (auth->https != NULL) {
        vt_https_refresh(auth->https);
    }
    if (auth->oidc != NULL) {
        vt_oidc_on_clock(auth->oidc);
    }
    vt_auth_watch_sessions(auth);
}

/* ---- credentials --------------------------------------------------------- */

/* Returns 1 if TLS now knows all revocations in the chain's state. */
static int import_revocations(struct vt_auth *auth, struct vt_api_chain *chain)
{
    struct vt_snap snap;
    struct vt_hash id;
    uint64_t count = 0;
    int is_complete;

    vt_api_snap(chain, &snap);
    is_complete = snap.state != NULL &&
                  vt_revocation_count_get(snap.state, &count) == VT_OK;
    while (is_complete && chain->revocations_imported < count) {
        is_complete = vt_revocation_get(snap.state, chain->revocations_imported,
                                        &id) == VT_OK &&
                      vt_https_revoke(auth->https, &id) == VT_OK;
        if (is_complete) {
            chain->revocations_imported++;
        }
    }
    vt_api_snap_fini(&snap);
    return is_complete;
}

static int import_all_revocations(struct vt_auth *auth)
{
    const struct vt_node_config *config = auth->node->args.config;
    int has_main_chain = 0;

    for (uint32_t i = 0; i < auth->node->chain_count; i++) {
        if (auth->node->chains[i]->config->parent[0] == '\0') {
            has_main_chain = 1;
            if (!import_revocations(auth, auth->node->chains[i])) {
                return 0;
            }
        }
    }
    /* A configured chain that is closed right now may be the main chain. */
    for (size_t i = 0; i < config->chain_count && !has_main_chain; i++) {
        if (vt_api_chain_find(auth->node, config->chains[i].name) == NULL) {
            return 0;
        }
    }
    return 1;
}

static vt_status check_certificate(struct vt_auth *auth,
                                   struct vt_https_session *tls,
                                   struct vt_caller *caller, struct vt_err *err)
{
    const int knows_revocations = import_all_revocations(auth);
    const vt_status status = vt_https_client(tls, &caller->certificate, err);

    if (status == VT_E_NOTFOUND) {
        return auth->node->args.config->api_client_certs ==
                       VT_CLIENT_CERTS_REQUIRED
                   ? vt_err_set(err, VT_E_DENIED,
                                "this node requires a client certificate")
                   : VT_OK;
    }
    if (status == VT_OK && !knows_revocations) {
        return vt_err_set(err, VT_E_STATE,
                          "the node cannot check revocations yet; try again");
    }
    caller->has_certificate = status == VT_OK;
    return status;
}

/* The cause names a file, so it goes to the log and not to the client. */
vt_status vt_auth_unreadable_grant(struct vt_auth *auth,
                                   const struct vt_err *cause,
                                   struct vt_err *err)
{
    const uint64_t now_ns = vt_clock_mono_ns();

    if (now_ns >= auth->quiet_until_ns) {
        auth->quiet_until_ns = now_ns + LOG_INTERVAL_NS;
        vt_log("api", VT_LOG_ERROR,
               "a client is refused until its grant can be read: %s",
               cause->text);
    }
    return vt_err_set(
        err, VT_E_STATE,
        "the node cannot read this client's grant; its log says why");
}

/* The grant keeps the certificate's name, which owns its cursors and rate. */
static vt_status load_certificate_grant(const char *dir, struct vt_grant *grant,
                                        struct vt_err *err)
{
    struct vt_grant others = {.kind = grant->kind, .name = VT_GRANT_OTHERS};
    vt_status status = vt_grant_load(dir, grant, err);

    if (status == VT_E_NOTFOUND &&
        (status = vt_grant_load(dir, &others, err)) == VT_OK) {
        memcpy(others.name, grant->name, sizeof others.name);
        *grant = others;
    }
    return status;
}

static vt_status find_grant(struct vt_auth *auth,
                            const struct vt_gate_client *client,
                            struct vt_caller *caller, struct vt_err *err)
{
    const char *dir = auth->node->args.config->api_grants_dir;
    struct vt_grant *grant = &caller->grant;
    struct vt_err cause = VT_ERR_INIT;
    vt_status status;

    if (client->has_token) {
        status = vt_grant_of_token(dir, client->token, grant, &cause);
        if (status == VT_E_NOTFOUND) {
            return vt_err_set(err, VT_E_DENIED,
                              "the token is unknown or revoked; ask the node's "
                              "operator for a new one");
        }
    } else {
        grant->kind = VT_GRANT_CERTIFICATE;
        (void)snprintf(grant->name, sizeof grant->name, "%.63s",
                       caller->certificate.subject);
        status = load_certificate_grant(dir, grant, &cause);
    }
    if (status != VT_OK && status != VT_E_NOTFOUND) {
        return vt_auth_unreadable_grant(auth, &cause, err);
    }
    caller->has_grant = status == VT_OK;
    (void)snprintf(caller->principal, sizeof caller->principal, "%.11s %s",
                   vt_grant_kinds[grant->kind], grant->name);
    if (grant->is_disabled) {
        return vt_err_set(err, VT_E_DENIED,
                          "the grant of %s comes from a backup; the node's "
                          "operator confirms it with `vtchain access enable`",
                          caller->principal);
    }
    if (grant->expires_ms != 0 && grant->expires_ms <= vt_clock_wall_ms()) {
        return vt_err_set(err, VT_E_DENIED,
                          "the grant of %s has expired; ask the node's "
                          "operator for a new one",
                          caller->principal);
    }
    return VT_OK;
}

/* The gate keeps only the short tokens of grants. It has checked the scheme. */
static struct vt_view long_token(const struct vt_http_call *http)
{
    struct vt_view token = vt_http_field(http, "authorization");
    size_t start = token.len;

    while (start > 0 && token.ptr[start - 1] > ' ') {
        start--;
    }
    return start == 0 ? vt_view_of(NULL, 0)
                      : vt_view_of(token.ptr + start, token.len - start);
}

static vt_status check_credentials(struct vt_auth *auth,
                                   const struct vt_http_call *http,
                                   struct vt_caller *caller, struct vt_err *err)
{
    const struct vt_gate_client *client = vt_http_client(http);
    const struct vt_view token =
        client->has_token ? long_token(http) : vt_view_of(NULL, 0);

    caller->has_certificate &= !client->has_token;
    if (vt_is_sign_in_token(token)) {
        return vt_auth_identify_account(auth, token, caller, err);
    }
    /* A JWT has dots. So may the name in a grant's token, which begins with
     * "vtc_". */
    if (auth->oidc != NULL && token.len > 0 && token.ptr[0] != 'v' &&
        memchr(token.ptr, '.', token.len) != NULL) {
        return vt_auth_identify_user(auth, token, caller, err);
    }
    return find_grant(auth, client, caller, err);
}

/* A token can only add to the rights of a local client, whose cursors stay the
 * operator's. */
static void identify_local(struct vt_auth *auth,
                           const struct vt_gate_client *client,
                           struct vt_caller *caller)
{
    if (client->has_token) {
        if (vt_admin_token_matches(&auth->admin_token, client->token)) {
            caller->has_admin_token = 1;
        } else if (find_grant(auth, client, caller, NULL) != VT_OK) {
            *caller = (struct vt_caller){.auth = auth};
        }
    }
    caller->principal[0] = '\0';
    caller->is_trusted = 1;
}

vt_status vt_auth_identify(struct vt_auth *auth,
                           const struct vt_http_call *http,
                           struct vt_caller *out, struct vt_err *err)
{
    const struct vt_gate_client *client = vt_http_client(http);
    vt_status status = VT_OK;

    *out = (struct vt_caller){.auth = auth};
    if (!auth->node->is_exposed && !client->is_forwarded) {
        identify_local(auth, client, out);
        return VT_OK;
    }
    if (auth->node->args.config->api_client_certs != VT_CLIENT_CERTS_OFF) {
        status = check_certificate(auth, client->tls, out, err);
    }
    if (status == VT_OK && (client->has_token || out->has_certificate)) {
        status = check_credentials(auth, http, out, err);
    }
    if (status != VT_OK) {
        *out = (struct vt_caller){.auth = auth};
    }
    return status;
}

/* ---- admission ----------------------------------------------------------- */

static struct vt_view name_of(const struct vt_caller *caller)
{
    if (caller->is_signed_in) {
        return vt_view_of(&caller->sign_in.signer,
                          sizeof caller->sign_in.signer);
    }
    if (caller->principal[0] != '\0') {
        return vt_view_str(caller->principal);
    }
    /* A local client has no principal. The admin token's name is empty. */
    return caller->has_grant || caller->has_admin_token
               ? vt_view_str(caller->grant.name)
               : vt_view_of(&caller->address, sizeof caller->address);
}

static enum vt_rank rank_of(const struct vt_caller *caller)
{
    uint32_t rights = 0;

    (void)vt_rights_on(caller->grant.rights, nullptr, &rights, nullptr);
    if (caller->has_admin_token || (rights & VT_RIGHT_ADMINISTER) != 0) {
        return VT_RANK_OPERATOR;
    }
    return caller->principal[0] != '\0' || caller->has_grant ||
                   caller->is_trusted
               ? VT_RANK_MEMBER
               : VT_RANK_GUEST;
}

struct vt_claimant vt_caller_claimant(const struct vt_caller *caller)
{
    const struct vt_view name = name_of(caller);
    struct vt_hash hash;

    vt_hash_plain(name.ptr, name.len, &hash);
    return (struct vt_claimant){vt_get_u64(hash.b), rank_of(caller)};
}

int vt_auth_charge(const struct vt_caller *caller)
{
    struct vt_auth *auth = caller->auth;
    const uint32_t limit = caller->grant.rate != 0
                               ? caller->grant.rate
                               : auth->node->args.config->api_rate;
    const uint64_t now_ns = vt_clock_mono_ns();
    const int is_allowed =
        caller->principal[0] != '\0'
            ? vt_rate_allow(&auth->by_credential,
                            vt_view_str(caller->principal), limit, now_ns)
            : vt_rate_allow(
                  &auth->by_address,
                  vt_view_of(&caller->address, sizeof caller->address), limit,
                  now_ns);

    if (!is_allowed) {
        vt_metric_add(auth->metric_limited, 1);
    }
    return is_allowed;
}

int vt_auth_admit(struct vt_auth *auth, struct vt_http_call *http,
                  struct vt_caller *out)
{
    const struct vt_node_config *config = auth->node->args.config;
    const struct vt_gate_client *client = vt_http_client(http);
    struct vt_err err = VT_ERR_INIT;
    const vt_status status = vt_auth_identify(auth, http, out, &err);

    out->address = vt_allowlist_client_address(
        config->api_proxies, client->peer, client->forwarded_for);
    if (!vt_auth_charge(out)) {
        vt_http_answer_later(
            http, 429, "the rate limit is exceeded; try again in a second");
        return 0;
    }
    if (status != VT_OK) {
        vt_metric_add(auth->metric_unauthenticated, 1);
        if (status == VT_E_DENIED) {
            vt_http_answer_text(http, 401, err.text);
        } else {
            vt_http_answer_later(http, 503, err.text);
        }
    }
    return status == VT_OK;
}
