/* SPDX-License-Identifier: Apache-2.0
 *
 * links_int.h - the links' inside, shared by their files. Private to core/net,
 * its tests and its bench.
 *
 * Threads: the loop owns connections and all that is marked so. Other threads
 * queue frames and write them themselves when they can.
 *
 * Locks, in the order they may be taken: table (chains, and which peer is which
 * member; read by senders, written when a chain or peer appears), a peer's io
 * (its stream and output), a peer's queue (its frames, score). A peer lives as
 * long as the links, so that no sender ever holds a dead one.
 */
#ifndef VT_NET_LINKS_INT_H
#define VT_NET_LINKS_INT_H

#include "base/list.h"
#include "base/map.h"
#include "base/rng.h"
#include "chain/retention.h"
#include "modules/channels/channels.h"
#include "net/budget.h"
#include "net/inbox.h"
#include "net/links.h"
#include "net/outq.h"
#include "net/peer_slots.h"
#include "net/stream.h"

#include <pthread.h>

struct vt_renewal;
struct vt_directory;
struct event;
struct evconnlistener;
struct evdns_base;
struct evdns_getaddrinfo_request;

#define VT_IN_BYTES 65536u     /* receive buffer of a link */
#define VT_BIG_FRAME 32768u    /* above: received into memory of its own */
#define VT_DIRECT_MAX 262144u  /* bytes a sender's thread writes by itself */
#define VT_READ_BUDGET 524288u /* bytes of one link per turn of the loop */
#define VT_WRITE_BUDGET 1048576u
#define VT_OBSERVERS_MAX 64u /* nodes neither configured nor members */
#define VT_HELLO_VERSION 1u
#define VT_SLOT_NONE 0xffffu
#define VT_GOODBYE_DUPLICATE "there is a link already"

#define VT_SCORE_MAX 100
#define VT_FAULT_FRAME 34  /* a malformed frame: the third one in a row bans */
#define VT_FAULT_CHAIN 10  /* the chain says so */
#define VT_FAULT_UNKNOWN 5 /* a frame of a chain we do not share */
#define VT_FAULT_FLOOD 1   /* more link frames than anybody needs */
#define VT_LINK_FRAMES_MAX 32u /* per second, before they cost */
/* At once, because a node that has stalled reads those of many seconds. */
#define VT_LINK_FRAMES_BURST (10 * VT_LINK_FRAMES_MAX)

/* Times and limits that tests shorten. */
struct vt_links_tune {
    uint32_t handshake_ms;  /* from connect to the greeting */
    uint32_t linger_ms;     /* for the other side to read why */
    uint32_t ping_ms;       /* silence before a ping */
    uint32_t dead_ms;       /* without an answer to it */
    uint32_t backoff_ms;    /* first wait before dialing again */
    uint32_t ban_ms;        /* first pause of a peer with score 0 */
    uint32_t strangers_max; /* connections that have not greeted yet */
    uint32_t tick_ms;
};

enum vt_conn_state {
    VT_CONN_DIALING,
    VT_CONN_HANDSHAKE,
    VT_CONN_GREETING, /* certificates are good, HELLO is awaited */
    VT_CONN_UP,
    VT_CONN_LINGER, /* said why it closes, waits for the other's end */
    VT_CONN_DEAD    /* freed when the callback returns */
};

/* The last reading of a peer's clock. */
struct vt_peer_clock {
    uint64_t asked_ns;    /* 0: no query is open */
    uint64_t answered_ns; /* 0: no reading yet */
    int64_t time_ms, error_ms;
};

struct vt_conn {
    struct vt_list entry; /* in links->conns or links->dead */
    struct vt_links *links;
    struct vt_peer *peer; /* whom we dial, or whom the certificate names */
    enum vt_conn_state state;
    int fd;
    int dialed;
    int stranger;    /* counted in links->strangers */
    char remote[64]; /* address text */
    struct event *read_event, *write_event, *timer;

    /* under peer->io once peer->conn is this */
    struct vt_stream *stream;
    struct vt_outbuf out;
    struct vt_blob *current; /* being written, from current_at on */
    size_t current_at;
    int blocked; /* the loop will go on writing when the socket lets it */
    int failed;  /* a sender met an error; the loop closes */
    char failure[VT_WHY_BYTES];

    struct vt_outq outq; /* under peer->queue once peer->conn is this */

    /* loop */
    uint8_t *in; /* VT_IN_BYTES */
    size_t in_len;
    struct vt_item_frame *big; /* a large frame on its way in */
    size_t big_have, big_cap, big_total;
    uint64_t heard_ns, ping_ns;  /* ping_ns 0: none unanswered */
    struct vt_cert_info cert;    /* not written any more once the link is up */
    struct vt_hash greeted;      /* hash of the greeting we sent last */
    struct vt_hash told_plugins; /* and of the list of plugins */
    struct vt_peer_clock clock;
};

struct vt_peer {
    struct vt_links *links;
    uint32_t slot;
    char name[65];
    char address[128]; /* to dial, "" = we never do */
    int configured;
    int was_removed; /* from [peers], by a reload */

    pthread_mutex_t io;
    pthread_mutex_t queue;
    struct vt_conn *conn; /* the link that is up; changes with both held */
    _Atomic int dirty;    /* frames were queued and nobody tried to write */

    /* under queue */
    int32_t score;
    int reported; /* penalty has news for the loop */
    char penalty[128];

    /* loop */
    struct vt_conn *dialing;
    struct event *dial_timer;
    struct evdns_getaddrinfo_request *resolving;
    uint32_t lookups; /* picks one of the addresses of its name in turn */
    uint32_t backoff_ms;
    uint64_t up_since_ns, used_ns;
    uint64_t banned_until_ns;
    uint32_t bans;
    uint32_t link_frames;                /* each tick forgives some */
    uint32_t notices;                    /* checked since the last tick */
    struct vt_hello_chain *their_chains; /* ordered by id */
    uint32_t their_count;
    struct vt_plugin_note *plugins; /* it says that it runs */
    uint32_t plugin_count;
    int64_t cert_expires_ms;
    char last_error[160];
    char logged_error[160]; /* so that a retry does not repeat it */
    uint64_t logged_ns;

    _Atomic uint64_t bytes_in, bytes_out, frames_in, frames_out;
    uint32_t metric_bytes_in, metric_bytes_out;
    uint32_t metric_frames_in, metric_frames_out;
    uint32_t metric_up, metric_queue;
};

struct vt_chain_link {
    struct vt_runner *runner;
    struct vt_chain *chain;
    struct vt_hash chain_id, params;
    char name[33];
    uint8_t *canonical;
    size_t canonical_len;
    char (*member_names)[65];
    uint32_t member_count;
    _Atomic uint64_t first_height; /* of the blocks this node has */
    /* under table */
    uint16_t slot_of[VT_MEMBERS_MAX]; /* member -> slot */
    uint32_t id_of[VT_SLOTS_MAX];     /* slot -> peer id */
    uint8_t *policy_bytes;            /* who may share it */
    size_t policy_len;
    const char *sources;            /* see access.h; may be NULL */
    struct vt_tx_channel policy;    /* the same, decoded */
    struct vt_plugin_note *plugins; /* it runs on here */
    uint32_t plugin_count;
    struct vt_archive_info archive;     /* this node's; without a name: none */
    struct vt_item *batch, **batch_end; /* received in this turn; loop */
    struct vt_list in_batched;          /* while `batch` is not NULL */
    struct vt_budget out;               /* bytes; the chain's thread */
    /* set by the loop with table held, cleared by who holds it for writing */
    _Atomic uint8_t shared[VT_SLOTS_MAX];
    _Atomic uint8_t archive_counts[VT_SLOTS_MAX];
    /* loop */
    uint8_t told[VT_SLOTS_MAX];    /* we sent our parameters */
    uint8_t differs[VT_SLOTS_MAX]; /* its parameters are others */
    char difference[200];
    int is_announced;  /* greetings list it, and only then may it be shared */
    int64_t notice_ms; /* when this node last signed its notice; or 0 */
    uint64_t notice_first; /* the first height in it */
    int halt_tried;
};

struct vt_links {
    struct vt_loop *loop;
    struct vt_links_tune tune;
    char name[65];
    char listen[128];
    uint64_t frame_max_bytes;
    uint32_t reconnect_max_ms;
    const struct vt_stream_ops *ops;
    void *ops_ctx;
    struct vt_tls *tls;
    struct vt_renewal *renewal;     /* NULL without TLS */
    struct vt_directory *directory; /* the same; loop */

    pthread_rwlock_t table;
    struct vt_chain_link *chains[VT_CHAINS_MAX];
    uint32_t chain_count;
    struct vt_map *chains_by_id;
    /* The chains that have a batch. The loop changes it with table held, and
     * others with table held for writing. */
    struct vt_list batched;
    _Atomic uint64_t removed_ns; /* a chain left: its late frames are free */

    _Atomic(struct vt_peer *) slots[VT_SLOTS_MAX];
    _Atomic uint32_t slot_count;
    _Atomic int announce; /* our chains changed: greet again */

    /* loop */
    struct evconnlistener *listener;
    struct evdns_base *dns;
    uint64_t dns_version; /* of the files it was configured from */
    struct evdns_getaddrinfo_request *resolving; /* the listen address */
    struct event *tick, *wake;
    struct vt_list conns, dead;
    uint32_t strangers;
    int started, stopping;
    struct vt_rng rng;
    uint32_t log_tokens, log_hidden;
    uint32_t announcements; /* since the last tick */

    uint32_t metric_dropped[VT_OUT_CLASSES];
    uint32_t metric_refused, metric_faults, metric_strangers;
    uint32_t metric_unknown_chain;
};

/* ---- links.c ------------------------------------------------------------- */

/* As vt_links_new with another stream than TLS; ctx lives as long as the links.
 */
vt_status vt_links_new_over(const struct vt_links_args *args,
                            const struct vt_stream_ops *ops, void *ctx,
                            struct vt_links **out, struct vt_err *err);
/* Ask the loop to look at failed links, penalties and our chains. Thread: any.
 */
void vt_links_wake(struct vt_links *links);

/* With table held. NULL: there is none. */
struct vt_chain_link *vt_links_chain_by_id(struct vt_links *links,
                                           const struct vt_hash *id);

/* ---- access.c ------------------------------------------------------------ */

/* May the owner of this certificate, who is peer, know of the chain? With table
 * held. */
int vt_access_ok(const struct vt_chain_link *chain, const struct vt_peer *peer,
                 const struct vt_cert_info *cert);
/* The same by name, for somebody there is no link with. */
int vt_access_admits(const struct vt_chain_link *chain, const char *name,
                     const struct vt_cert_info *cert);
/* Copies the policy. Returns VT_OK, VT_E_CORRUPT, VT_E_NOMEM: it is as before.
 * With table held for writing. */
vt_status vt_access_set(struct vt_chain_link *chain, struct vt_view policy);
/* Policy or members changed: links of those who may not share the chain any
 * more carry nothing of it from here on; with must_tell the chain hears of it.
 * The loop greets again. With table held for writing. */
void vt_access_cut(struct vt_links *links, struct vt_chain_link *chain,
                   int must_tell);

/* ---- route.c ------------------------------------------------------------- */

/* Loop or any: write what is queued for the peer, as far as it goes. */
void vt_peer_flush(struct vt_peer *peer);
/* Loop: one whole chain frame; big is its memory (taken over) or NULL. Returns
 * 0 when the frame belongs to no chain we share. */
int vt_route_in(struct vt_conn *conn, const struct vt_hash *chain_id,
                struct vt_view bytes, struct vt_item_frame *big);
/* With table held: the slot of a chain's peer, VT_SLOT_NONE if we have none. */
uint32_t vt_route_slot(const struct vt_chain_link *chain, uint32_t id);
/* Loop: hand what vt_route_in gathered to the chains' threads. */
void vt_route_deliver(struct vt_links *links);

/* ---- peers.c ------------------------------------------------------------- */

struct vt_peer *vt_peer_at(const struct vt_links *links, uint32_t slot);
struct vt_peer *vt_peer_find(const struct vt_links *links, const char *name);
/* 1 when a chain here has a member of that name. */
int vt_peer_is_member(struct vt_links *links, const char *name);
/* Finds or makes room for a node that is not in the configuration. NULL when
 * there are too many. Loop. */
struct vt_peer *vt_peer_admit(struct vt_links *links, const char *name);
vt_status vt_peer_add(struct vt_links *links, const char *name,
                      const char *address, struct vt_err *err);
void vt_peer_free(struct vt_peer *peer);
/* Which member of the chain each peer is. With table held for writing. */
void vt_peer_map(struct vt_links *links, struct vt_chain_link *chain);
/* Remember and log once; text may hold foreign bytes. Loop. */
void vt_peer_error(struct vt_peer *peer, const char *text);
/* Lower the score; text as above. Returns 1 when it is used up: then the
 * peer's connections are closed and it is left alone for a while. Loop. */
int vt_peer_fault(struct vt_peer *peer, int32_t points, const char *text);
int vt_peer_banned(const struct vt_peer *peer);
/* Once a second: scores rise, bans begin, gauges move. Loop. */
void vt_peer_tick(struct vt_peer *peer);
/* Loop: act on what vt_links_penalize left. */
void vt_peer_reported(struct vt_peer *peer);
/* One line about a connection of nobody known; not more than a few a second. */
void vt_links_refused(struct vt_links *links, const char *remote,
                      const char *text);

/* ---- dial.c -------------------------------------------------------------- */

/* Dial when it is time, unless there is a link, an attempt or no address. */
void vt_dial_schedule(struct vt_peer *peer);
void vt_dial_cancel(struct vt_peer *peer);
vt_status vt_listen_start(struct vt_links *links, struct vt_err *err);
/* Once a second: resumes accepting, and follows a changed address. */
void vt_listen_tick(struct vt_links *links);

/* ---- resolver.c, clock_query.c ------------------------------------------- */

/* Owned by the links. NULL without memory or descriptors. Loop. */
struct evdns_base *vt_links_resolver(struct vt_links *links);
/* Asks for the peer's time if a new reading is due. Loop. */
void vt_clocks_query(struct vt_conn *conn);
void vt_clocks_on_ping(struct vt_conn *conn, struct vt_view payload);
void vt_clocks_on_pong(struct vt_conn *conn, struct vt_view payload);

/* ---- conn.c, conn_write.c ------------------------------------------------ */

/* A connection over fd, which it owns from now on (closed also on failure).
 * peer is NULL for an accepted one. NULL: out of memory. */
struct vt_conn *vt_conn_new(struct vt_links *links, int fd,
                            struct vt_peer *peer);
/* Queue a link frame. Loop. */
void vt_conn_put(struct vt_conn *conn, uint8_t kind, struct vt_view payload);
/* Write as far as it goes. Loop. */
void vt_conn_push(struct vt_conn *conn);
/* Ask for a sign of life. Loop. */
void vt_conn_ping(struct vt_conn *conn);
/* End it. reason goes to the other side as GOODBYE when it is not NULL and
 * certificates are checked. Loop. */
void vt_conn_close(struct vt_conn *conn, const char *reason);
/* At once, without a word. After vt_conn_close, or when that is no use. Loop.
 */
void vt_conn_kill(struct vt_conn *conn);
/* Free what was closed. At the end of each callback of the loop. */
void vt_conn_reap(struct vt_links *links);
/* With peer->io held when the link is up. */
enum vt_io vt_conn_write(struct vt_conn *conn);
int vt_conn_is_up(const struct vt_conn *conn);
/* It has greeted: the link is up and its peer's. */
void vt_conn_attach(struct vt_conn *conn);
/* It no longer counts among those who have not greeted. */
void vt_conn_no_stranger(struct vt_conn *conn);
/* It was up: from here on only the loop sees it. */
void vt_conn_detach(struct vt_conn *conn);
/* It ends by itself or for an error of transport: log why, close. */
void vt_conn_fail(struct vt_conn *conn, const char *why);
/* The other side broke the protocol: there is no way to go on reading. */
void vt_conn_malformed(struct vt_conn *conn, const char *text);
/* We want no link with this node: log why, tell it, close. */
void vt_conn_object(struct vt_conn *conn, const char *why);
/* peer->io of a link that is up; unlock writes what came in between. */
void vt_conn_lock(struct vt_conn *conn);
void vt_conn_unlock(struct vt_conn *conn);

/* ---- shake.c ------------------------------------------------------------- */

/* The socket is connected: begin the handshake; then go on with it. */
void vt_conn_begin(struct vt_conn *conn);
void vt_conn_shake(struct vt_conn *conn);

/* ---- renewal.c ----------------------------------------------------------- */

/* own is what tls shows to others. NULL: no memory. */
struct vt_renewal *vt_renewal_new(struct vt_tls *tls,
                                  const struct vt_cert_info *own);
void vt_renewal_free(struct vt_renewal *renewal); /* NULL is fine */
/* Once a second: changed files, warnings. Loop. */
void vt_renewal_tick(struct vt_links *links);
/* What the main chain has revoked is refused from now on. Loop. */
void vt_renewal_wake(struct vt_links *links);

/* ---- conn_read.c --------------------------------------------------------- */

/* Read and act on what has arrived. */
void vt_conn_read(struct vt_conn *conn);

/* ---- plugin_sets.c ------------------------------------------------------- */

/* Our plugins, as far as the other side may know of them; nothing when it heard
 * the same before. Loop. */
void vt_plugins_send(struct vt_conn *conn);
void vt_plugins_take(struct vt_conn *conn, struct vt_view payload);

/* ---- archives.c ---------------------------------------------------------- */

/* Once a second, and only to a peer that understands it. Loop. */
void vt_archives_send(struct vt_peer *peer);
void vt_archives_take(struct vt_conn *conn, struct vt_view payload);
/* The peer no longer shares the chain. With table held. */
void vt_archives_forget(struct vt_chain_link *chain,
                        const struct vt_peer *peer);

/* ---- hello.c ------------------------------------------------------------- */

/* Of two nodes the one with the smaller name decides which connection is the
 * link, by greeting last: 1 when that is us. */
int vt_hello_we_decide(const struct vt_peer *peer);
/* With the chains the other side may know of; nothing when it heard the same
 * before. Returns 1 if it has queued one. */
int vt_hello_send(struct vt_conn *conn);
/* Whether its greeting announces a feature, by a chain of this name. */
int vt_peer_has_mark(const struct vt_peer *peer, const char *mark);
void vt_hello_take(struct vt_conn *conn, struct vt_view payload);
void vt_params_take(struct vt_conn *conn, struct vt_view payload);
/* Which chains the link carries now; tells the chains who came or went. */
void vt_share_update(struct vt_peer *peer);
/* The link is gone: all chains lose the peer. */
void vt_share_end(struct vt_peer *peer);
/* Halt chains that too many members run with other parameters. */
void vt_params_check(struct vt_links *links);

#endif
