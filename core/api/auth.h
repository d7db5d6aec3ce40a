/* SPDX-License-Identifier: Apache-2.0
 *
 * auth.h - who calls the API (auth.c) and what the caller may do (rights.c).
 *
 * api.c authenticates every request before it routes it. Requests reach a chain
 * only through vt_caller_rights, which applies the channel policy in force.
 * Thread: loop.
 */
#ifndef VT_API_AUTH_H
#define VT_API_AUTH_H

#include "api/admin_token.h"
#include "api/chains.h"
#include "api/grants.h"
#include "api/rate.h"
#include "api/server.h"
#include "api/sign_in.h"
#include "api/sign_out.h"
#include "config/node_config.h"
#include "identity/certs.h"

#define VT_GROUPS_MAX 16U /* of one user that have a grant */
#define VT_CHAIN_OUTAGE_TEXT                                                   \
    "is closed for now on this node; `vtchain status` gives the cause"

struct vt_auth {
    struct vt_api_node *node;  /* borrowed; set before the first request */
    uint32_t anonymous_rights; /* on open chains */
    int hides_customers;       /* except on those with the right own */
    struct vt_https *https;    /* owned; NULL without TLS */
    struct vt_sign_in_cache *sign_ins; /* owned; NULL without [api] sign_in */
    struct vt_oidc *oidc;              /* owned; NULL without an issuer */
    struct vt_interfaces *interfaces;  /* owned; see own/own.h */
    struct vt_admin_token admin_token; /* unset on an exposed node */
    struct vt_sign_outs sign_outs;
    /* Separate, so that many addresses cannot crowd out known clients. */
    struct vt_rate by_address, by_credential;
    uint64_t quiet_until_ns; /* of the log of unreadable grants */
    uint32_t metric_unauthenticated, metric_limited;
};

/* An anonymous caller has only `auth`. */
struct vt_caller {
    struct vt_auth *auth;
    int is_trusted; /* a local client of a node that is not exposed */
    int has_admin_token;
    int has_grant;
    int has_certificate; /* and presented no token */
    struct vt_grant grant;
    struct vt_cert_info certificate;
    /* Anybody can make a key, so for rates and cursors this one is anonymous.
     */
    int is_signed_in;
    struct vt_sign_in sign_in;
    struct vt_session session; /* of an account or an OIDC user */
    char groups[VT_GROUPS_MAX]
               [VT_GRANT_RIGHTS_MAX + 1]; /* an OIDC user's grants */
    uint32_t group_count;
    /* "token NAME", "certificate NAME", "user SUBJECT" or "" */
    char principal[80];
    struct in6_addr address; /* zero for a service's call */
};

/* ---- auth.c -------------------------------------------------------------- */

/* Tells callers apart by their credential, or else by their address. */
struct vt_claimant vt_caller_claimant(const struct vt_caller *caller);
/* Whether any option says that more than local programs call the API. */
int vt_auth_is_exposed(const struct vt_node_config *config);
/* Checks the access options and loads the TLS files into a zeroed auth. Returns
 * VT_OK or an error that names the option; call vt_auth_fini in both cases. */
vt_status vt_auth_init(struct vt_auth *auth,
                       const struct vt_node_config *config, struct vt_err *err);
void vt_auth_fini(struct vt_auth *auth);
/* Checks the credentials of an open request as of now. Returns VT_OK;
 * VT_E_DENIED if they are not valid; VT_E_STATE if they cannot be checked. The
 * text is meant for the client. After an error *out is anonymous. */
vt_status vt_auth_identify(struct vt_auth *auth,
                           const struct vt_http_call *http,
                           struct vt_caller *out, struct vt_err *err);
/* Identifies a new request and counts it as one call. Returns 0 if it answered
 * the request with 401, 429 or 503. */
int vt_auth_admit(struct vt_auth *auth, struct vt_http_call *http,
                  struct vt_caller *out);
/* Counts a further call. Returns 0 if it exceeds the caller's rate. */
int vt_auth_charge(const struct vt_caller *caller);
/* Reloads what has changed. Call it every second. */
void vt_auth_on_clock(struct vt_auth *auth);
/* Logs the cause, and returns VT_E_STATE with a text for the client. */
vt_status vt_auth_unreadable_grant(struct vt_auth *auth,
                                   const struct vt_err *cause,
                                   struct vt_err *err);

/* ---- identify.c: parts of vt_auth_init and vt_auth_identify -------------- */

vt_status vt_auth_init_sign_in(struct vt_auth *auth,
                               const struct vt_node_config *config,
                               struct vt_err *err);
vt_status vt_auth_identify_account(struct vt_auth *auth, struct vt_view token,
                                   struct vt_caller *caller,
                                   struct vt_err *err);
vt_status vt_auth_identify_user(struct vt_auth *auth, struct vt_view token,
                                struct vt_caller *caller, struct vt_err *err);
/* Notes the times of blocks, and deletes expired records of sign-outs. */
void vt_auth_watch_sessions(struct vt_auth *auth);
/* Ends the caller's session. Returns as vt_sign_outs_add, or VT_E_INVALID for a
 * caller that has none. */
vt_status vt_auth_sign_out(const struct vt_caller *caller, struct vt_err *err);

/* ---- rights.c ------------------------------------------------------------ */

/* Whether [api] sign_in_rights gives accounts the right own on a chain. */
int vt_api_offers_own(const struct vt_api_node *node, const char *chain);
/* The caller's enum vt_right bits on a chain. With 0 the response must be the
 * one for an unknown chain, except in an outage. A chain whose policy is
 * unknown counts as listed. */
uint32_t vt_caller_rights(const struct vt_caller *caller, const char *chain);
/* Whether the caller would have rights if the chain ran and were open. */
int vt_caller_may_have_rights(const struct vt_caller *caller,
                              const char *chain);
/* Whether a chain that seems unknown to the caller may only be out of service.
 * The response must then be VT_CHAIN_OUTAGE_TEXT with a code that invites a
 * retry, because clients take "not found" for a fact about their payment. */
int vt_caller_meets_outage(const struct vt_caller *caller, const char *chain);
int vt_caller_reads(const struct vt_caller *caller, const char *chain);
/* Whether a grant of its own names the chain, as that of staff does. */
int vt_caller_is_granted(const struct vt_caller *caller, const char *chain);
/* Whether it may read the chain, or at least what is public on it. */
int vt_caller_sees(const struct vt_caller *caller, const char *chain);
/* Whether the caller may read every chain of the node. Only such a caller sees
 * data that mixes all chains, such as peers and traffic counters. */
int vt_caller_reads_all(const struct vt_caller *caller);
/* Whether the caller has rights on the chain only as long as it is open. */
int vt_caller_needs_open(const struct vt_caller *caller, const char *chain);
/* Like vt_api_trouble, but the reason names no chain hidden from the caller. */
void vt_caller_trouble(const struct vt_caller *caller, char out[400]);
/* Removes the series that the caller may not see from Prometheus text. */
void vt_caller_filter_metrics(const struct vt_caller *caller,
                              struct vt_buf *text);

#endif
