/* SPDX-License-Identifier: Apache-2.0
 *
 * identify.c - callers who have signed in, with a key or at a provider.
 */
#include "api/auth.h"

#include "api/oidc.h"
#include "api/own/own.h"
#include "base/alloc.h"
#include "base/bytes.h"
#include "base/items.h"
#include "base/status.h"
#include "ledger/address.h"
#include "modules/accounts/accounts.h"
#include "modules/certificates/certificates.h"
#include "net/loop.h"

#include <stdio.h>

#define MARK_INTERVAL_MS 60000

/* ---- configuration ------------------------------------------------------- */

/* An origin has no path, and a browser would never sign for one with a slash.
 */
static vt_status check_audiences(const char *list, struct vt_err *err)
{
    const char *item;
    size_t len;

    while ((len = vt_item_next(&list, &item)) > 0) {
        const size_t skip = strncmp(item, "https://", 8) == 0  ? 8
                            : strncmp(item, "http://", 7) == 0 ? 7
                                                               : len;

        if (skip >= len || memchr(item + skip, '/', len - skip) != NULL) {
            return vt_err_set(err, VT_E_INVALID,
                              "[api] sign_in: '%.*s' is no origin; write it "
                              "like https://apps.example",
                              (int)len, item);
        }
    }
    return VT_OK;
}

/* Anybody can make a key, so any other right would be one for everybody. */
static vt_status check_sign_in_rights(const char *list, struct vt_err *err)
{
    uint32_t rights = 0;

    if (vt_rights_on(list, NULL, &rights, err) == VT_E_INVALID) {
        return vt_err_wrap(err, "[api] sign_in_rights");
    }
    return rights == VT_RIGHT_OWN
               ? VT_OK
               : vt_err_set(err, VT_E_INVALID,
                            "[api] sign_in_rights must give the right own and "
                            "no other, as in main:own");
}

vt_status vt_auth_init_sign_in(struct vt_auth *auth,
                               const struct vt_node_config *config,
                               struct vt_err *err)
{
    const int has_sign_in =
        config->api_sign_in != NULL && config->api_sign_in[0] != '\0';

    if (has_sign_in && config->role_bits == 0) {
        return vt_err_set(err, VT_E_INVALID,
                          "[api] sign_in: a light node cannot tell which key "
                          "rules an account; use a full node");
    }
    if (has_sign_in &&
        (check_audiences(config->api_sign_in, err) != VT_OK ||
         check_sign_in_rights(config->api_sign_in_rights, err) != VT_OK)) {
        return VT_E_INVALID;
    }
    vt_sign_outs_init(&auth->sign_outs, config->data_dir);
    auth->interfaces = vt_interfaces_new();
    auth->sign_ins = has_sign_in ? vt_alloc(sizeof *auth->sign_ins) : NULL;
    if (auth->interfaces == NULL || (has_sign_in && auth->sign_ins == NULL)) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for the API");
    }
    return vt_oidc_new(config, &auth->oidc, err);
}

/* ---- ending sessions ----------------------------------------------------- */

static void add_mark(struct vt_api_chain *chain, const struct vt_snap *snap)
{
    const size_t at = chain->mark_count++ % VT_API_MARKS;

    chain->marks[at].height = snap->status.executed_height;
    chain->marks[at].time_ms = snap->status.final_time_ms;
}

/* The state has only the height of a revocation, and the loop cannot read
 * blocks. So it notes a block each minute, and takes the time of the first one
 * that is not lower. That is never too early. */
static int64_t time_of_height(struct vt_api_chain *chain,
                              const struct vt_snap *snap, uint64_t height)
{
    for (uint64_t i = chain->mark_count > VT_API_MARKS
                          ? chain->mark_count - VT_API_MARKS
                          : 0;
         i < chain->mark_count; i++) {
        if (chain->marks[i % VT_API_MARKS].height >= height) {
            return chain->marks[i % VT_API_MARKS].time_ms;
        }
    }
    add_mark(chain, snap);
    return snap->status.final_time_ms;
}

void vt_auth_watch_sessions(struct vt_auth *auth)
{
    for (uint32_t i = 0; auth->sign_ins != NULL && i < auth->node->chain_count;
         i++) {
        struct vt_api_chain *chain = auth->node->chains[i];
        const size_t last = (chain->mark_count - 1) % VT_API_MARKS;
        struct vt_snap snap;

        vt_api_snap(chain, &snap);
        if (snap.status.final_time_ms >=
            chain->marks[last].time_ms + MARK_INTERVAL_MS) {
            add_mark(chain, &snap);
        }
        vt_api_snap_fini(&snap);
    }
    vt_sign_outs_sweep(&auth->sign_outs, vt_clock_wall_ms());
}

enum { IS_CERTIFIED = 1, WAS_REVOKED = 2 };

static bool find_binding(const struct vt_api_chain *chain,
                         const struct vt_state *state,
                         const struct vt_address *account,
                         struct vt_tx_participant *out)
{
    const struct vt_address alias = vt_ethereum_form(account);

    return vt_participant_get(state, account, out) == VT_OK ||
           (vt_address_names(chain->rules, &alias, account) &&
            vt_participant_get(state, &alias, out) == VT_OK);
}

/* What the chains say about a sign-in's account. A revoked account may sign in
 * anew, because it must still reach its funds. */
static uint32_t find_certificates(const struct vt_api_node *node,
                                  const struct vt_sign_in *as)
{
    uint32_t found = 0;

    for (uint32_t i = 0; i < node->chain_count; i++) {
        struct vt_api_chain *chain = node->chains[i];
        struct vt_certificate certificate;
        struct vt_tx_participant binding;
        struct vt_snap snap;

        if (!vt_api_offers_own(node, chain->name)) {
            continue;
        }
        vt_api_snap(chain, &snap);
        if (snap.state != NULL &&
            find_binding(chain, snap.state, &as->account, &binding) &&
            vt_key_owns(snap.state, &as->signer, &as->account) &&
            vt_certificate_get(snap.state, &binding.certificate,
                               &certificate) == VT_OK) {
            found |= IS_CERTIFIED;
            if (certificate.state == VT_CERTIFICATE_REVOKED &&
                as->issued_ms <=
                    time_of_height(chain, &snap, certificate.revoked_at)) {
                found |= WAS_REVOKED;
            }
        }
        vt_api_snap_fini(&snap);
    }
    return found;
}

vt_status vt_auth_sign_out(const struct vt_caller *caller, struct vt_err *err)
{
    if (caller->session.until_ms == 0) {
        return vt_err_set(err, VT_E_INVALID,
                          "the request has no sign-in to end; the operator "
                          "ends other tokens with `vtchain access revoke`");
    }
    return vt_sign_outs_add(
        &caller->auth->sign_outs, &caller->session,
        !caller->is_signed_in ||
            find_certificates(caller->auth->node, &caller->sign_in) != 0,
        err);
}

/* ---- accounts ------------------------------------------------------------ */

static void get_schemes(void *ctx, struct vt_schemes *out)
{
    const struct vt_api_node *node = ctx;

    for (uint32_t i = 0; i < node->chain_count; i++) {
        vt_api_add_schemes(node->chains[i], out);
    }
}

/* The signer is part of the owner, because a token can claim any account. */
static struct vt_session session_of(const struct vt_sign_in *as,
                                    int64_t lifetime_max_ms)
{
    const struct vt_view parts[] = {
        vt_view_of(&as->account, sizeof as->account),
        vt_view_of(&as->signer, sizeof as->signer),
        vt_view_of(as->audience.b, sizeof as->audience.b)};
    struct vt_session session = {.issued_ms = as->issued_ms,
                                 .until_ms = as->issued_ms + lifetime_max_ms +
                                             VT_SIGN_IN_SKEW_MS};

    vt_hash_tagged("VTC/session/1", parts, 3, &session.owner);
    return session;
}

vt_status vt_auth_identify_account(struct vt_auth *auth, struct vt_view token,
                                   struct vt_caller *caller, struct vt_err *err)
{
    const struct vt_node_config *config = auth->node->args.config;
    const struct vt_sign_in_terms terms = {
        .audiences = config->api_sign_in,
        .now_ms = vt_clock_wall_ms(),
        .lifetime_max_ms = (int64_t)(config->api_sign_in_max_ns / 1000000),
        .get_schemes = get_schemes,
        .ctx = auth->node};
    vt_status status;

    if (auth->sign_ins == NULL) {
        return vt_err_set(err, VT_E_DENIED,
                          "this node offers no sign-in; see [api] sign_in");
    }
    caller->is_signed_in = 1;
    status =
        vt_sign_in_check(&terms, auth->sign_ins, token, &caller->sign_in, err);
    if (status != VT_OK) {
        return status;
    }
    if ((find_certificates(auth->node, &caller->sign_in) & WAS_REVOKED) != 0) {
        return vt_err_set(err, VT_E_DENIED,
                          "the sign-in has ended, because the account's "
                          "certificate was revoked; sign in again");
    }
    caller->session = session_of(&caller->sign_in, terms.lifetime_max_ms);
    return vt_sign_outs_check(&auth->sign_outs, &caller->session, err);
}

/* ---- staff --------------------------------------------------------------- */

static vt_status add_group(struct vt_auth *auth, const struct vt_json *group,
                           struct vt_caller *caller, struct vt_err *err)
{
    const char *name = vt_json_text_or(group, "", "");
    struct vt_grant grant = {.kind = VT_GRANT_GROUP};
    struct vt_err cause = VT_ERR_INIT;
    vt_status status = VT_E_NOTFOUND;

    if (vt_grant_set_name(&grant, name)) {
        status = vt_grant_load(auth->node->args.config->api_grants_dir, &grant,
                               &cause);
    }
    if (status != VT_OK) {
        return status == VT_E_NOTFOUND
                   ? VT_OK
                   : vt_auth_unreadable_grant(auth, &cause, err);
    }
    if (grant.is_disabled ||
        (grant.expires_ms != 0 && grant.expires_ms <= vt_clock_wall_ms())) {
        return VT_OK;
    }
    if (caller->group_count == VT_GROUPS_MAX) {
        return vt_err_set(err, VT_E_DENIED,
                          "more than %u of the token's groups have a grant",
                          VT_GROUPS_MAX);
    }
    memcpy(caller->groups[caller->group_count++], grant.rights,
           sizeof grant.rights);
    if (grant.rate > caller->grant.rate) {
        caller->grant.rate = grant.rate;
    }
    return VT_OK;
}

/* A claim's name may have dots, as a URL does. Otherwise they make a path. */
static const struct vt_json *find_claim(const struct vt_json *claims,
                                        const char *wanted)
{
    const struct vt_json *value;
    const char *name = NULL;

    for (size_t i = 0; (value = vt_json_member(claims, i, &name)) != NULL;
         i++) {
        if (strcmp(name, wanted) == 0) {
            return value;
        }
    }
    return vt_json_at(claims, wanted);
}

/* Cursors and rates go by this name, so two subjects must never share it. */
static void name_user(const char *subject, struct vt_caller *caller)
{
    char hex[2 * VT_HASH_LEN + 1];
    struct vt_hash hash;

    vt_hash_plain(subject, strlen(subject), &hash);
    vt_hex_encode(hash.b, sizeof hash.b, hex);
    (void)snprintf(caller->principal, sizeof caller->principal, "user %.64s",
                   strlen(subject) < sizeof hex - 1 ? subject : hex);
}

vt_status vt_auth_identify_user(struct vt_auth *auth, struct vt_view token,
                                struct vt_caller *caller, struct vt_err *err)
{
    const char *claim = auth->node->args.config->api_oidc_claim;
    struct vt_json *claims = NULL;
    const struct vt_json *groups;
    vt_status status = vt_oidc_check(auth->oidc, token, &claims, err);

    if (status != VT_OK) {
        return status;
    }
    name_user(vt_json_text_or(claims, "sub", ""), caller);
    caller->grant.expires_ms =
        (int64_t)(uint32_t)vt_json_floor_or(claims, "exp", 0) * 1000;
    caller->session.until_ms = caller->grant.expires_ms + VT_SIGN_IN_SKEW_MS;
    caller->session.issued_ms =
        (int64_t)(uint32_t)vt_json_floor_or(claims, "iat", 0) * 1000;
    vt_hash_plain(caller->principal, strlen(caller->principal),
                  &caller->session.owner);
    status = vt_sign_outs_check(&auth->sign_outs, &caller->session, err);
    groups = find_claim(claims, claim);
    /* Entra ID does this for a user who is in more than 200 groups. */
    if (status == VT_OK && groups == NULL &&
        find_claim(vt_json_at(claims, "_claim_names"), claim) != NULL) {
        status = vt_err_set(err, VT_E_DENIED,
                            "the provider has left the user's groups out of "
                            "the token; let it send only those of this "
                            "application, or use its roles");
    }
    if (status == VT_OK && !vt_json_is_array(groups)) {
        status = add_group(auth, groups, caller, err);
    }
    for (size_t i = 0; status == VT_OK && vt_json_item(groups, i) != NULL;
         i++) {
        status = add_group(auth, vt_json_item(groups, i), caller, err);
    }
    vt_json_free(claims);
    return status;
}
