/* SPDX-License-Identifier: Apache-2.0
 *
 * rights.c - what a caller may do, by its grant and each chain's channel
 * policy.
 */
#include "api/auth.h"

#include "base/bytes.h"
#include "modules/accounts/accounts.h"
#include "modules/channels/channels.h"
#include "net/loop.h"
#include "net/problems.h"

#include <stdio.h>

/* What a chain's channel policy says about a caller. */
enum standing {
    STANDING_UNKNOWN, /* the policy cannot be read; it counts as excluded */
    STANDING_EXCLUDED,
    STANDING_ADMITTED,
    STANDING_OPEN
};

static int admits(const struct vt_api_chain *chain,
                  const struct vt_tx_channel *policy,
                  const struct vt_cert_info *certificate)
{
    struct vt_links *links = chain->node->args.links;
    char roles[VT_ROLES_TEXT];
    const struct vt_channel_subject subject = {
        .name = certificate->subject,
        .organisation = certificate->organisation,
        .roles = vt_roles_format(certificate->roles, roles)};

    return vt_channel_admits(policy, &subject) ||
           (links != NULL &&
            vt_links_is_validator(links, &chain->id, subject.name));
}

static enum standing standing_on(struct vt_api_chain *chain,
                                 const struct vt_caller *caller)
{
    enum standing standing = STANDING_UNKNOWN;
    struct vt_tx_channel policy;
    struct vt_view bytes;
    struct vt_snap snap;

    if (chain == NULL) {
        return STANDING_UNKNOWN;
    }
    if (chain->far != NULL) {
        return chain->far_is_open ? STANDING_OPEN : STANDING_EXCLUDED;
    }
    vt_api_snap(chain, &snap);
    if (snap.state != NULL &&
        vt_channel_get(chain->rules, snap.state, &bytes) == VT_OK &&
        vt_tx_channel_decode(bytes, &policy) == VT_OK) {
        if (!policy.is_listed) {
            standing = STANDING_OPEN;
        } else if (caller->has_certificate &&
                   admits(chain, &policy, &caller->certificate)) {
            standing = STANDING_ADMITTED;
        } else {
            standing = STANDING_EXCLUDED;
        }
    }
    vt_api_snap_fini(&snap);
    return standing;
}

static int is_granted(const struct vt_caller *caller, const char *chain,
                      uint32_t *rights)
{
    uint32_t all = 0;
    int has_entry = caller->has_grant &&
                    vt_grant_rights(&caller->grant, chain, &all, NULL) == VT_OK;

    for (uint32_t i = 0; i < caller->group_count; i++) {
        uint32_t of_group = 0;

        has_entry |=
            vt_rights_on(caller->groups[i], chain, &of_group, NULL) == VT_OK;
        all |= of_group;
    }
    *rights = all & VT_RIGHTS_ALL;
    return has_entry;
}

static uint32_t right_of_key(const struct vt_state *state,
                             const struct vt_sign_in *as)
{
    if (vt_key_owns(state, &as->signer, &as->account)) {
        return VT_RIGHT_OWN;
    }
    return vt_key_may_accept(state, &as->signer, &as->account,
                             vt_clock_wall_ms())
               ? VT_RIGHT_TAKE_OVER
               : 0;
}

int vt_api_offers_own(const struct vt_api_node *node, const char *chain)
{
    uint32_t rights = 0;

    return vt_rights_on(node->args.config->api_sign_in_rights, chain, &rights,
                        NULL) == VT_OK &&
           (rights & VT_RIGHT_OWN) != 0;
}

/* A sign-in ends on a chain with the block that replaces its key. */
static uint32_t own_right(const struct vt_caller *caller,
                          struct vt_api_chain *chain)
{
    uint32_t rights = 0;
    struct vt_snap snap;

    if (!caller->is_signed_in || chain == NULL ||
        !vt_api_offers_own(chain->node, chain->name)) {
        return 0;
    }
    vt_api_snap(chain, &snap);
    rights =
        snap.state == NULL ? 0 : right_of_key(snap.state, &caller->sign_in);
    vt_api_snap_fini(&snap);
    return rights;
}

/* The right own would hide nothing if anybody could read the chain. */
static uint32_t anonymous_rights(const struct vt_auth *auth, const char *chain)
{
    return auth->hides_customers && vt_api_offers_own(auth->node, chain)
               ? 0
               : auth->anonymous_rights;
}

uint32_t vt_caller_rights(const struct vt_caller *caller, const char *chain)
{
    struct vt_api_chain *running;
    enum standing standing;
    uint32_t granted = 0;

    if (caller->has_admin_token) {
        return VT_RIGHTS_ALL;
    }
    /* A tunnel leaves no trace, so the address alone never administers. */
    if (caller->is_trusted) {
        (void)is_granted(caller, chain, &granted);
        return VT_RIGHTS_CLIENT | granted;
    }
    running = vt_api_chain_find(caller->auth->node, chain);
    standing = standing_on(running, caller);
    if (caller->has_certificate && standing <= STANDING_EXCLUDED) {
        /* A grant does not overrule the governors. It can only let the holder
         * start a chain that does not run here yet. */
        return running == NULL && is_granted(caller, chain, &granted)
                   ? granted & VT_RIGHT_ADMINISTER
                   : 0;
    }
    if (is_granted(caller, chain, &granted)) {
        return granted;
    }
    if (caller->has_certificate && !caller->has_grant) {
        return VT_RIGHTS_CLIENT;
    }
    return own_right(caller, running) |
           (standing == STANDING_OPEN ? anonymous_rights(caller->auth, chain)
                                      : 0);
}

int vt_caller_may_have_rights(const struct vt_caller *caller, const char *chain)
{
    uint32_t granted = 0;

    if (caller->is_trusted) {
        return 1;
    }
    if (is_granted(caller, chain, &granted)) {
        return granted != 0;
    }
    return (caller->has_certificate && !caller->has_grant) ||
           (caller->is_signed_in &&
            vt_api_offers_own(caller->auth->node, chain)) ||
           anonymous_rights(caller->auth, chain) != 0;
}

/* A chain that has just been opened is in the API before its policy is. */
int vt_caller_meets_outage(const struct vt_caller *caller, const char *chain)
{
    struct vt_api_chain *running = vt_api_chain_find(caller->auth->node, chain);

    if (!vt_caller_may_have_rights(caller, chain)) {
        return 0;
    }
    return running != NULL ? standing_on(running, caller) == STANDING_UNKNOWN
                           : vt_problem_closes(chain);
}

int vt_caller_reads(const struct vt_caller *caller, const char *chain)
{
    return (vt_caller_rights(caller, chain) & VT_RIGHT_READ) != 0;
}

int vt_caller_is_granted(const struct vt_caller *caller, const char *chain)
{
    uint32_t unused;

    return is_granted(caller, chain, &unused);
}

int vt_caller_sees(const struct vt_caller *caller, const char *chain)
{
    return (vt_caller_rights(caller, chain) &
            (VT_RIGHT_READ | VT_RIGHT_OWN | VT_RIGHT_TAKE_OVER)) != 0;
}

int vt_caller_reads_all(const struct vt_caller *caller)
{
    struct vt_api_node *node = caller->auth->node;
    const struct vt_node_config *config = node->args.config;
    char closed[VT_PROBLEM_CHAIN_SIZE] = "";

    while (vt_api_next_closed(node, closed)) {
        if (!vt_caller_reads(caller, closed)) {
            return 0;
        }
    }
    /* A configured chain may not run, and a joined one is not configured. */
    for (size_t i = 0; i < config->chain_count; i++) {
        if (!vt_caller_reads(caller, config->chains[i].name)) {
            return 0;
        }
    }
    for (uint32_t i = 0; i < node->chain_count; i++) {
        if (!vt_caller_reads(caller, node->chains[i]->name)) {
            return 0;
        }
    }
    return 1;
}

int vt_caller_needs_open(const struct vt_caller *caller, const char *chain)
{
    uint32_t unused;

    return !caller->is_trusted && !is_granted(caller, chain, &unused);
}

void vt_caller_trouble(const struct vt_caller *caller, char out[400])
{
    struct vt_api_node *node = caller->auth->node;

    vt_api_trouble(node, out);
    if (out[0] == '\0' || vt_caller_reads_all(caller)) {
        return;
    }
    out[0] = '\0';
    for (uint32_t i = 0; i < node->chain_count && out[0] == '\0'; i++) {
        if (vt_caller_reads(caller, node->chains[i]->name)) {
            vt_api_chain_trouble(node->chains[i], out);
        }
    }
    /* A load balancer has no credentials but must still learn of the outage. */
    if (out[0] == '\0') {
        (void)snprintf(out, 400,
                       "the node is not ready; the reason needs a token with "
                       "the rights *:read");
    }
}

/* ---- metrics ------------------------------------------------------------- */

static int starts_with(const char *text, const char *prefix)
{
    return strncmp(text, prefix, strlen(prefix)) == 0;
}

static int is_visible(const struct vt_caller *caller, int reads_all,
                      struct vt_view series)
{
    static const char label[] = "chain=\"";
    const char *line = (const char *)series.ptr;
    const char *name = memmem(line, series.len, label, strlen(label));
    char chain[64] = "";

    if (name != NULL) {
        name += strlen(label);
        (void)snprintf(chain, sizeof chain, "%.*s", (int)strcspn(name, "\""),
                       name);
    }
    if (chain[0] != '\0') {
        return vt_caller_reads(caller, chain);
    }
    return reads_all || starts_with(line, "vtchain_build_info") ||
           starts_with(line, "vtchain_uptime_seconds");
}

void vt_caller_filter_metrics(const struct vt_caller *caller,
                              struct vt_buf *text)
{
    struct vt_buf kept = VT_BUF_INIT(text->max);
    /* HELP and TYPE are held back: a metric's name can reveal a chain's
     * plugins. */
    struct vt_view heading = {NULL, 0};
    int reads_all;
    size_t len;

    if (caller->is_trusted || text->failed != VT_OK) {
        return;
    }
    reads_all = vt_caller_reads_all(caller);
    for (const char *line = vt_buf_text(text); *line != '\0'; line += len) {
        len = strcspn(line, "\n");
        len += line[len] == '\n';
        if (starts_with(line, "# HELP") ||
            (line[0] == '#' && heading.len == 0)) {
            heading = vt_view_of(line, len);
        } else if (line[0] == '#') {
            heading.len +=
                line == (const char *)heading.ptr + heading.len ? len : 0;
        } else if (is_visible(caller, reads_all, vt_view_of(line, len))) {
            (void)vt_buf_put(&kept, heading.ptr, heading.len);
            (void)vt_buf_put(&kept, line, len);
            heading.len = 0;
        }
    }
    vt_buf_fini(text);
    *text = kept;
}
