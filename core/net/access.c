/* SPDX-License-Identifier: Apache-2.0
 *
 * access.c - which chains a peer may know of: members all, others as the
 * chain's policy says of their certificate. What a peer may not know is as if
 * this node did not run it.
 */
#include "net/access.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/items.h"
#include "config/roles.h"
#include "modules/channels/channels.h"
#include "net/links_int.h"
#include "net/runner_int.h"

#include <stdio.h>
#include <string.h>

static int is_admitted(const struct vt_chain_link *chain, const char *name,
                       const struct vt_cert_info *cert)
{
    char roles[VT_ROLES_TEXT];
    const struct vt_channel_subject who = {
        .name = name,
        .organisation = cert->organisation,
        .roles = vt_roles_format(cert->roles, roles)};

    return vt_channel_admits(&chain->policy, &who);
}

static bool is_source(const struct vt_chain_link *chain, const char *name)
{
    const char *list = chain->sources == NULL ? "" : chain->sources;
    char wanted[sizeof chain->name + VT_NODE_NAME_MAX + 1];
    const char *item;
    size_t len;

    (void)snprintf(wanted, sizeof wanted, "%s:%s", chain->name, name);
    while ((len = vt_item_next(&list, &item)) > 0) {
        if (vt_view_eq(vt_view_of(item, len), vt_view_str(wanted))) {
            return true;
        }
    }
    return false;
}

int vt_access_ok(const struct vt_chain_link *chain, const struct vt_peer *peer,
                 const struct vt_cert_info *cert)
{
    return chain->id_of[peer->slot] < VT_PEER_OBSERVER ||
           is_admitted(chain, peer->name, cert) || is_source(chain, peer->name);
}

static int is_validator(const struct vt_chain_link *chain, const char *name)
{
    for (uint32_t i = 0; i < chain->member_count; i++) {
        if (strcmp(chain->member_names[i], name) == 0) {
            return 1;
        }
    }
    return 0;
}

int vt_access_admits(const struct vt_chain_link *chain, const char *name,
                     const struct vt_cert_info *cert)
{
    return is_validator(chain, name) || is_admitted(chain, name, cert);
}

int vt_links_is_validator(struct vt_links *links,
                          const struct vt_hash *chain_id, const char *name)
{
    const struct vt_chain_link *chain;
    int is_found;

    (void)pthread_rwlock_rdlock(&links->table);
    chain = vt_links_chain_by_id(links, chain_id);
    is_found = chain != NULL && is_validator(chain, name);
    (void)pthread_rwlock_unlock(&links->table);
    return is_found;
}

/* With table held for writing: may the peer's link still carry the chain? */
static int link_may(const struct vt_chain_link *chain, struct vt_peer *peer)
{
    int may;

    (void)pthread_mutex_lock(&peer->queue);
    may = peer->conn != NULL && vt_access_ok(chain, peer, &peer->conn->cert);
    (void)pthread_mutex_unlock(&peer->queue);
    return may;
}

void vt_access_cut(struct vt_links *links, struct vt_chain_link *chain,
                   int must_tell)
{
    const uint32_t count = atomic_load(&links->slot_count);

    for (uint32_t slot = 0; slot < count; slot++) {
        if (!atomic_load(&chain->shared[slot]) ||
            link_may(chain, vt_peer_at(links, slot))) {
            continue;
        }
        atomic_store(&chain->shared[slot], 0);
        vt_archives_forget(chain, vt_peer_at(links, slot));
        atomic_store(&links->removed_ns, vt_clock_mono_ns());
        if (must_tell) {
            vt_runner_peer(chain->runner, chain->id_of[slot], 0);
        }
    }
    atomic_store(&links->announce, 1);
    vt_links_wake(links);
}

vt_status vt_access_set(struct vt_chain_link *chain, struct vt_view policy)
{
    uint8_t *copy = vt_memdup(policy.ptr, policy.len);
    struct vt_tx_channel decoded;

    if (copy == NULL) {
        return VT_E_NOMEM;
    }
    if (vt_tx_channel_decode(vt_view_of(copy, policy.len), &decoded) != VT_OK) {
        vt_free(copy);
        return VT_E_CORRUPT;
    }
    vt_free(chain->policy_bytes);
    chain->policy_bytes = copy;
    chain->policy_len = policy.len;
    chain->policy = decoded;
    return VT_OK;
}

/* With table held. */
static int is_same(const struct vt_chain_link *chain, struct vt_view policy)
{
    return vt_view_eq(vt_view_of(chain->policy_bytes, chain->policy_len),
                      policy);
}

vt_status vt_links_set_access(struct vt_links *links,
                              const struct vt_hash *chain_id,
                              struct vt_view policy)
{
    struct vt_chain_link *chain;
    vt_status status = VT_OK;
    int is_news;

    (void)pthread_rwlock_rdlock(&links->table);
    chain = vt_links_chain_by_id(links, chain_id);
    is_news = chain != NULL && !is_same(chain, policy);
    (void)pthread_rwlock_unlock(&links->table);
    if (!is_news) { /* nearly always: this is asked for each block */
        return chain == NULL ? VT_E_NOTFOUND : VT_OK;
    }
    (void)pthread_rwlock_wrlock(&links->table);
    chain = vt_links_chain_by_id(links, chain_id);
    if (chain != NULL) {
        status = vt_access_set(chain, policy);
        if (status == VT_OK) {
            vt_access_cut(links, chain, 1);
        }
    }
    (void)pthread_rwlock_unlock(&links->table);
    return status;
}

void vt_links_set_sources(struct vt_links *links,
                          const struct vt_hash *chain_id, const char *sources)
{
    struct vt_chain_link *chain;

    (void)pthread_rwlock_wrlock(&links->table);
    chain = vt_links_chain_by_id(links, chain_id);
    if (chain != NULL) {
        chain->sources = sources;
        vt_access_cut(links, chain, 1);
    }
    (void)pthread_rwlock_unlock(&links->table);
}
