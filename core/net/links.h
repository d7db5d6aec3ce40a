/* SPDX-License-Identifier: Apache-2.0
 *
 * links.h - TLS 1.3 links to the other nodes, frames, routing per chain.
 *
 * One event loop thread. Both sides show certificates from the network's CA;
 * the common name is the node's name and tells which validator a peer is. A
 * link carries all chains both sides take part in and each lets the other know
 * of; frames of other chains are dropped and cost the sender a penalty. Limits,
 * metrics and what happens when something is full are in README.md.
 */
#ifndef VT_NET_LINKS_H
#define VT_NET_LINKS_H

#include "config/node_config.h"
#include "identity/certs.h"
#include "net/loop.h"
#include "net/runner.h"
#include "wire/notice.h"

struct vt_links;

struct vt_links_args {
    struct vt_loop *loop;
    /* listen, peers, certificates; what is needed later is copied */
    const struct vt_node_config *config;
};
/* Reads and checks the certificates. Returns VT_OK; VT_E_IO, VT_E_CORRUPT,
 * VT_E_DENIED for the files, with the cure; VT_E_INVALID for a peer that
 * cannot be (a bad name, this node itself, one name twice); VT_E_NOMEM. */
vt_status vt_links_new(const struct vt_links_args *args, struct vt_links **out,
                       struct vt_err *err);
/* A chain as the links see it; all is copied but runner and chain. */
struct vt_links_chain {
    struct vt_runner *runner;
    struct vt_chain *chain;
    struct vt_hash chain_id, params;
    const char *name;
    struct vt_view canonical; /* the parameters behind `params`, as text */
    struct vt_view policy;    /* ledger/channel.h; empty: open to all */
    const char *const *member_names; /* [i] is the node name of member i */
    uint32_t member_count;
    uint64_t send_max_bytes; /* a second, 0 = no limit; vt_links_send */
    uint64_t first_height;   /* of the blocks this node has */
};
/* Register a chain before or after start. When a peer runs a chain of the same
 * name with other parameters both sides exchange the canonical texts and log
 * the first key that differs with both values; a chain that has no final block
 * yet and differs from more than a third of its members is halted with that
 * text. Returns VT_E_LIMIT above VT_CHAINS_MAX chains, VT_MEMBERS_MAX members
 * or VT_PARAMS_TEXT_MAX bytes of text, VT_E_STATE when the id is there
 * already. Thread: any. */
vt_status vt_links_add_chain(struct vt_links *links,
                             const struct vt_links_chain *chain,
                             struct vt_err *err);
/* Another epoch of the chain has other members: its peers go by their old
 * numbers and come back by the new ones. Returns VT_OK, VT_E_LIMIT above
 * VT_MEMBERS_MAX, VT_E_NOTFOUND, VT_E_NOMEM. Thread: any. */
vt_status vt_links_set_members(struct vt_links *links,
                               const struct vt_hash *chain_id,
                               const char *const *names, uint32_t count);
/* Who besides the members may receive the chain's data. When it returns, links
 * of those who may not carry nothing of it any more. Returns VT_OK, also when
 * it is the policy there was; VT_E_NOTFOUND, VT_E_CORRUPT, VT_E_NOMEM. Thread:
 * any.
 */
vt_status vt_links_set_access(struct vt_links *links,
                              const struct vt_hash *chain_id,
                              struct vt_view policy);
/* Whether the chain has a validator of that name now. Thread: any. */
int vt_links_is_validator(struct vt_links *links,
                          const struct vt_hash *chain_id, const char *name);
/* The chain's blocks are here from another height on. Thread: any. */
void vt_links_set_first(struct vt_links *links, const struct vt_hash *chain_id,
                        uint64_t first_height);
/* What this node's archive of the chain holds, for its peers. Copied. Thread:
 * any. */
struct vt_archive_info;
void vt_links_set_archive(struct vt_links *links,
                          const struct vt_hash *chain_id,
                          const struct vt_archive_info *info);
/* A peer's archive counts only once its history is known to agree with this
 * node's, which holds until the connection ends. Thread: any. */
void vt_links_count_archive(struct vt_links *links,
                            const struct vt_hash *chain_id, uint32_t peer,
                            int counts);
/* Returns 1 and the node name behind a chain's peer id. Thread: any. */
int vt_links_peer_name(struct vt_links *links, const struct vt_hash *chain_id,
                       uint32_t peer, char out[65]);
/* The plugins a chain runs on here: told to peers who may know of the chain.
 * Copied. Returns VT_OK; VT_E_LIMIT above VT_PLUGIN_NOTES_MAX; VT_E_NOTFOUND,
 * VT_E_NOMEM. Thread: any. */
struct vt_plugin_note;
vt_status vt_links_set_plugins(struct vt_links *links,
                               const struct vt_hash *chain_id,
                               const struct vt_plugin_note *notes,
                               uint32_t count);
/* What the nodes we are linked with say that they run (wire/plugin_note.h).
 * Thread: loop. */
typedef void (*vt_links_plugin_fn)(void *ctx, const char *node,
                                   const struct vt_plugin_note *note);
void vt_links_plugins(struct vt_links *links, vt_links_plugin_fn fn, void *ctx);
/* When it returns the runner is not touched any more. Thread: any. */
void vt_links_remove_chain(struct vt_links *links,
                           const struct vt_hash *chain_id);
/* Listen and dial. Returns VT_E_IO with address and reason when the address
 * cannot be listened on. Before the loop runs or on its thread. */
vt_status vt_links_start(struct vt_links *links, struct vt_err *err);
/* Judges [network] listen as vt_links_start does, but does not listen and
 * accepts an address that is in use. Before the loop runs. */
vt_status vt_links_check_listen(const struct vt_links *links,
                                struct vt_err *err);
/* Checks a new [peers] section. Returns VT_OK, VT_E_INVALID or VT_E_LIMIT.
 * Thread: loop. */
vt_status vt_links_check_peers(const struct vt_links *links,
                               const struct vt_node_config *config,
                               struct vt_err *err);
/* Applies a checked section. Connections that this node dialed to a removed or
 * changed address are closed. Returns VT_OK or VT_E_NOMEM. Thread: loop. */
vt_status vt_links_set_peers(struct vt_links *links,
                             const struct vt_node_config *config,
                             struct vt_err *err);
/* Loads the certificate files that config names and checks all links again.
 * Returns as vt_links_new; after an error the old files stay. Thread: loop. */
vt_status vt_links_reload_certificates(struct vt_links *links,
                                       const struct vt_node_config *config,
                                       struct vt_err *err);
/* Says goodbye and closes. On the loop thread, before the loop ends, or when
 * the loop does not run. */
void vt_links_stop(struct vt_links *links);
/* Stopped or never started. NULL is fine. */
void vt_links_free(struct vt_links *links);

/* Queue a frame; used by the runner's world. It leaves with vt_links_flush.
 * Returns VT_OK, also when the peer is gone or its queue full; VT_E_LIMIT for
 * a payload above the kind's maximum. Frames of class BULK are dropped, too,
 * while the chain has sent more than it may. Thread: the chain's. */
vt_status vt_links_send(struct vt_links *links, const struct vt_hash *chain_id,
                        uint32_t peer, uint32_t klass,
                        const struct vt_frame *frame);
/* Write out what was queued: the calling thread writes what is short and what
 * the socket takes, the loop does the rest. After each burst of sends. Thread:
 * any. */
void vt_links_flush(struct vt_links *links);
/* The peer sent something wrong for this chain: its score falls, at zero its
 * link is closed and stays so for a while. Thread: any. */
void vt_links_penalize(struct vt_links *links, const struct vt_hash *chain_id,
                       uint32_t peer, const char *reason);

/* Certificates the main chain has revoked, by vt_cert_info.id: refused from now
 * on, and links with them end. Returns VT_OK, VT_E_NOMEM. Thread: any. */
vt_status vt_links_revoke(struct vt_links *links, const struct vt_hash *ids,
                          size_t count);
/* Time of the last final block of the main chain: dates of certificates are
 * judged by it, too (identity/trust.h). Thread: any. */
void vt_links_block_time(struct vt_links *links, int64_t block_ms);
/* This node's own certificate. Returns 1, 0 when there is none. Thread: loop.
 */
int vt_links_own_cert(const struct vt_links *links, struct vt_cert_info *out);
/* What to do about its end, from 90 days before on; "" when there is nothing to
 * do. Thread: loop. */
#define VT_CERT_WARNING_TEXT 320u
void vt_links_cert_warning(const struct vt_links *links,
                           char out[VT_CERT_WARNING_TEXT]);
/* Why this node might not know of a revocation, with the fix; "" if all is
 * well. Borrowed until the loop goes on. Thread: loop. */
const char *vt_links_crl_warning(const struct vt_links *links);

#define VT_NOTICES_MAX 16384u /* of all chains */
/* The directory of a chain: who says that it serves it, this node included.
 * Views live until the loop goes on. Returns how many, at most max. Thread:
 * loop. */
struct vt_notice_info {
    struct vt_notice notice;
    const char *name, *organisation;
    struct vt_view raw; /* with certificate and signature, identity/signed.h */
};
size_t vt_links_notices(const struct vt_links *links,
                        const struct vt_hash *chain_id,
                        struct vt_notice_info *out, size_t max);

struct vt_peer_info {
    char name[65];
    char address[128];
    int connected;
    uint64_t bytes_in, bytes_out, frames_in, frames_out; /* since start */
    int64_t cert_expires_ms; /* of its certificate, 0 unknown */
    int32_t score;           /* 100 is spotless, at 0 the link is closed */
    char last_error[160];    /* "" = none so far */
};
/* Fills at most max; returns how many. Thread: loop. */
size_t vt_links_peers(struct vt_links *links, struct vt_peer_info *out,
                      size_t max);

#endif
