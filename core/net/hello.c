/* SPDX-License-Identifier: Apache-2.0
 *
 * hello.c - the greeting: which of two connections stays, which chains a link
 * carries, and what happens when a chain of the same name is another one. No
 * side learns of a chain that is not for it, see access.c.
 */
#include "base/alloc.h"
#include "base/bytes.h"
#include "base/log.h"
#include "base/status.h"
#include "config/chain_config.h"
#include "ledger/ledger.h"
#include "net/directory.h"
#include "net/links_int.h"
#include "net/runner_int.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define TOLD 1u  /* we sent our parameters on this link */
#define HEARD 2u /* it sent its own */
#define STALE_NS 1000000000u

_Static_assert(VT_CHAINS_MAX + 8 <= VT_HELLO_CHAINS_MAX, "with the marks");

static const char *const required_marks[] = {VT_HELLO_MARKS};
#define MARK_COUNT (uint32_t)(sizeof required_marks / sizeof required_marks[0])

/* ---- sending ------------------------------------------------------------- */

int vt_hello_we_decide(const struct vt_peer *peer)
{
    return strcmp(peer->links->name, peer->name) < 0;
}

/* A greeting that says nothing new would still tell that something happened to
 * a chain the other side may not know of. */
static int is_said(struct vt_conn *conn, struct vt_view payload)
{
    struct vt_hash hash;

    vt_hash_bytes("VTC/greeting/1", payload.ptr, payload.len, &hash);
    if (vt_hash_eq(&hash, &conn->greeted)) {
        return 1;
    }
    conn->greeted = hash;
    return 0;
}

/* With table held. `only_common` leaves out the chains whose names the peer has
 * not listed. */
static void list_chains(const struct vt_conn *conn, struct vt_hello *hello,
                        uint32_t max, int only_common)
{
    const struct vt_links *links = conn->links;

    for (uint32_t i = 0; i < links->chain_count && hello->chain_count < max;
         i++) {
        const struct vt_chain_link *chain = links->chains[i];

        if (chain->is_announced &&
            vt_access_ok(chain, conn->peer, &conn->cert) &&
            (!only_common || vt_peer_has_mark(conn->peer, chain->name))) {
            struct vt_hello_chain *to = &hello->chains[hello->chain_count++];

            to->chain_id = chain->chain_id;
            to->params = chain->params;
            memcpy(to->name, chain->name, sizeof to->name);
        }
    }
}

static void add_mark(struct vt_hello *hello, const char *mark)
{
    struct vt_hello_chain *to = &hello->chains[hello->chain_count++];

    memset(to, 0, sizeof *to);
    (void)snprintf(to->name, sizeof to->name, "%s", mark);
}

/* If the chains do not fit a short greeting, the first one lists some of them.
 * After the peer's own, it gets all, or with a small frame_max those it runs.
 */
static void fill(const struct vt_conn *conn, struct vt_hello *hello)
{
    const uint32_t short_max = VT_HELLO_SHORT_MAX - MARK_COUNT - 2;
    struct vt_links *links = conn->links;
    const int takes_long =
        links->frame_max_bytes >= vt_frame_max(VT_FRAME_HELLO) + VT_FRAME_HEAD;
    char rules[32];

    hello->version = VT_HELLO_VERSION;
    (void)snprintf(hello->node, sizeof hello->node, "%s", links->name);
    (void)pthread_rwlock_rdlock(&links->table);
    list_chains(conn, hello, VT_CHAINS_MAX, 0);
    if (hello->chain_count > short_max &&
        !(takes_long && vt_conn_is_up(conn) &&
          vt_peer_has_mark(conn->peer, VT_CHAINS_MARK))) {
        hello->chain_count = 0;
        list_chains(conn, hello, short_max, vt_conn_is_up(conn));
    }
    (void)pthread_rwlock_unlock(&links->table);
    for (uint32_t i = 0; i < MARK_COUNT; i++) {
        add_mark(hello, required_marks[i]);
    }
    (void)snprintf(rules, sizeof rules, VT_RULES_MARK "%u", VT_RULES_NEWEST);
    add_mark(hello, rules);
    if (takes_long) {
        add_mark(hello, VT_CHAINS_MARK);
    }
}

int vt_hello_send(struct vt_conn *conn)
{
    struct vt_hello *hello = vt_alloc(sizeof *hello);
    struct vt_buf buf = VT_BUF_INIT(vt_frame_max(VT_FRAME_HELLO));
    int is_new;

    if (hello == NULL) {
        return 0; /* the other side gives up after its deadline */
    }
    fill(conn, hello);
    is_new = vt_hello_encode(hello, &buf) == VT_OK &&
             !is_said(conn, vt_buf_view(&buf));
    if (is_new) {
        vt_conn_put(conn, VT_FRAME_HELLO, vt_buf_view(&buf));
    }
    vt_buf_fini(&buf);
    vt_free(hello);
    return is_new;
}

/* With table held. */
static void tell_params(struct vt_conn *conn, struct vt_chain_link *chain)
{
    struct vt_params params = {
        .text = {chain->canonical, chain->canonical_len}};
    struct vt_buf buf = VT_BUF_INIT(vt_frame_max(VT_FRAME_PARAMS));

    memcpy(params.name, chain->name, sizeof params.name);
    if (vt_params_encode(&params, &buf) == VT_OK) {
        vt_conn_put(conn, VT_FRAME_PARAMS, vt_buf_view(&buf));
    }
    vt_buf_fini(&buf);
    chain->told[conn->peer->slot] |= TOLD;
}

/* ---- which chains a link carries ----------------------------------------- */

enum kinship { STRANGER, SAME, NAMESAKE };

static int compare_chains(const void *a, const void *b)
{
    const struct vt_hello_chain *x = a;
    const struct vt_hello_chain *y = b;
    const int order = memcmp(x->chain_id.b, y->chain_id.b, VT_HASH_LEN);

    return order != 0 ? order : memcmp(x->params.b, y->params.b, VT_HASH_LEN);
}

/* Whoever may not know of a chain is a stranger to it, whatever it claims. */
static enum kinship compare(const struct vt_chain_link *chain,
                            const struct vt_peer *peer)
{
    const struct vt_hello_chain own = {.chain_id = chain->chain_id,
                                       .params = chain->params};

    if (peer->conn == NULL || peer->their_count == 0 || !chain->is_announced ||
        !vt_access_ok(chain, peer, &peer->conn->cert)) {
        return STRANGER;
    }
    if (bsearch(&own, peer->their_chains, peer->their_count, sizeof own,
                compare_chains) != NULL) {
        return SAME;
    }
    return vt_peer_has_mark(peer, chain->name) ? NAMESAKE : STRANGER;
}

void vt_share_update(struct vt_peer *peer)
{
    struct vt_links *links = peer->links;
    const uint32_t slot = peer->slot;

    (void)pthread_rwlock_rdlock(&links->table);
    for (uint32_t i = 0; i < links->chain_count; i++) {
        struct vt_chain_link *chain = links->chains[i];
        enum kinship kin = compare(chain, peer);
        uint8_t now = kin == SAME;

        if (now != atomic_load(&chain->shared[slot])) {
            atomic_store_explicit(&chain->shared[slot], now,
                                  memory_order_release);
            vt_runner_peer(chain->runner, chain->id_of[slot], now);
            vt_directory_anew(links, slot);
            vt_archives_forget(chain, peer);
        }
        if (kin == SAME) {
            chain->differs[slot] = 0;
        }
        if (kin == NAMESAKE && (chain->told[slot] & TOLD) == 0) {
            tell_params(peer->conn, chain);
        }
    }
    (void)pthread_rwlock_unlock(&links->table);
    if (peer->conn != NULL) {
        vt_conn_push(peer->conn);
    }
}

void vt_share_end(struct vt_peer *peer)
{
    struct vt_links *links = peer->links;

    (void)pthread_rwlock_rdlock(&links->table);
    for (uint32_t i = 0; i < links->chain_count; i++) {
        struct vt_chain_link *chain = links->chains[i];

        chain->told[peer->slot] = 0;
        if (atomic_exchange(&chain->shared[peer->slot], 0)) {
            vt_runner_peer(chain->runner, chain->id_of[peer->slot], 0);
            vt_archives_forget(chain, peer);
        }
    }
    (void)pthread_rwlock_unlock(&links->table);
}

/* ---- taking a greeting --------------------------------------------------- */

int vt_peer_has_mark(const struct vt_peer *peer, const char *mark)
{
    uint32_t at = 0;

    while (at < peer->their_count &&
           strcmp(peer->their_chains[at].name, mark) != 0) {
        at++;
    }
    return at < peer->their_count;
}

static int keep_chains(struct vt_peer *peer, const struct vt_hello *hello)
{
    struct vt_hello_chain *chains =
        vt_memdup(hello->chains, hello->chain_count * sizeof *chains);

    if (chains == NULL) {
        return 0;
    }
    vt_free(peer->their_chains);
    qsort(chains, hello->chain_count, sizeof *chains, compare_chains);
    peer->their_chains = chains;
    peer->their_count = hello->chain_count;
    return 1;
}

/* There is a link and here is another connection. If the link does not answer
 * it is dead without having told us; ask it, the other side will come again. */
static int link_is_dead(struct vt_conn *link)
{
    if (link->ping_ns == 0) {
        vt_conn_ping(link);
        return 0;
    }
    return vt_clock_mono_ns() - link->ping_ns > STALE_NS;
}

static int become_link(struct vt_conn *conn)
{
    struct vt_peer *peer = conn->peer;

    if (vt_hello_we_decide(peer)) {
        if (peer->conn != NULL && !link_is_dead(peer->conn)) {
            vt_conn_close(conn, VT_GOODBYE_DUPLICATE);
            return 0;
        }
        (void)vt_hello_send(conn);
    }
    if (peer->conn != NULL) {
        vt_conn_close(peer->conn, "replaced by a newer connection");
    }
    vt_conn_attach(conn);
    conn->heard_ns = peer->up_since_ns = vt_clock_mono_ns();
    peer->logged_error[0] = '\0'; /* the same error again is news again */
    peer->plugin_count = 0;       /* it tells them anew, if it still does */
    vt_metric_set(peer->metric_up, 1);
    vt_log("net", VT_LOG_INFO, "%s: connected, %s %s", peer->name,
           conn->dialed ? "dialed" : "accepted from", conn->remote);
    return 1;
}

static int has_required_marks(const struct vt_hello *hello)
{
    uint32_t found = 0;

    for (uint32_t i = 0; i < hello->chain_count; i++) {
        for (uint32_t k = 0; k < MARK_COUNT; k++) {
            if (strcmp(hello->chains[i].name, required_marks[k]) == 0) {
                found |= 1u << k;
            }
        }
    }
    return found == (1u << MARK_COUNT) - 1;
}

static void take(struct vt_conn *conn, const struct vt_hello *hello)
{
    char text[VT_WHY_BYTES];

    if (hello->version != VT_HELLO_VERSION) {
        (void)snprintf(text, sizeof text,
                       "it speaks version %u of the node protocol, here is %u: "
                       "bring both nodes up to date",
                       (unsigned)hello->version, VT_HELLO_VERSION);
        vt_conn_object(conn, text);
        return;
    }
    if (strcmp(hello->node, conn->peer->name) != 0) {
        (void)snprintf(text, sizeof text,
                       "it calls itself '%s' but has the certificate of '%s'",
                       hello->node, conn->peer->name);
        vt_conn_object(conn, text);
        return;
    }
    if (!has_required_marks(hello)) {
        (void)snprintf(text, sizeof text,
                       "node '%s' runs a release before 0.3.0, which cannot "
                       "connect to this one; upgrade that node",
                       hello->node);
        vt_conn_object(conn, text);
        return;
    }
    if (!vt_conn_is_up(conn) && !become_link(conn)) {
        return;
    }
    if (!keep_chains(conn->peer, hello)) {
        vt_conn_fail(conn, "no memory for a greeting");
        return;
    }
    /* It must know of a chain before that chain sends it anything. */
    (void)vt_hello_send(conn);
    vt_share_update(conn->peer);
    vt_plugins_send(conn);
}

void vt_hello_take(struct vt_conn *conn, struct vt_view payload)
{
    struct vt_hello *hello = vt_alloc(sizeof *hello);
    struct vt_err err = VT_ERR_INIT;

    if (hello == NULL) {
        vt_conn_fail(conn, "no memory for a greeting");
    } else if (vt_hello_decode(payload, hello, &err) == VT_OK) {
        take(conn, hello);
    } else {
        vt_conn_malformed(conn, err.text);
    }
    vt_free(hello);
}

/* ---- other parameters under the same name -------------------------------- */

/* With table held. */
static void note_difference(struct vt_chain_link *chain, struct vt_peer *peer,
                            struct vt_view theirs, char text[VT_WHY_BYTES])
{
    struct vt_view ours = {chain->canonical, chain->canonical_len};
    char diff[160];

    vt_chain_config_diff(ours, theirs, diff, sizeof diff);
    chain->differs[peer->slot] = 1;
    chain->told[peer->slot] |= HEARD;
    (void)snprintf(
        text, VT_WHY_BYTES, "chain %s is another one there: %s", chain->name,
        diff[0] == '\0' ? "same parameters, another genesis block" : diff);
    (void)snprintf(chain->difference, sizeof chain->difference,
                   "most validators run other parameters, e.g. %s: %s",
                   peer->name, diff);
}

void vt_params_take(struct vt_conn *conn, struct vt_view payload)
{
    struct vt_links *links = conn->links;
    struct vt_peer *peer = conn->peer;
    struct vt_err err = VT_ERR_INIT;
    struct vt_params params;
    char text[VT_WHY_BYTES] = "";

    if (vt_params_decode(payload, &params, &err) != VT_OK) {
        vt_conn_malformed(conn, err.text);
        return;
    }
    (void)pthread_rwlock_rdlock(&links->table);
    for (uint32_t i = 0; i < links->chain_count; i++) {
        struct vt_chain_link *chain = links->chains[i];

        if (strcmp(chain->name, params.name) == 0 &&
            (chain->told[peer->slot] & HEARD) == 0 &&
            compare(chain, peer) == NAMESAKE) {
            note_difference(chain, peer, params.text, text);
        }
    }
    (void)pthread_rwlock_unlock(&links->table);
    if (text[0] == '\0') { /* twice, or for a chain that is the same */
        (void)vt_peer_fault(peer, VT_FAULT_UNKNOWN,
                            "it sends unsolicited parameters");
        return;
    }
    vt_peer_error(peer, text);
    vt_params_check(links);
}

struct halt_order {
    struct vt_chain *chain;
    char why[200];
};

/* On the chain's thread. */
static void halt_if_new(void *arg)
{
    struct halt_order *order = arg;
    struct vt_chain_status status;

    vt_chain_get_status(order->chain, &status);
    if (status.final_height == 0 && !status.halted) {
        vt_chain_halt(order->chain, order->why);
    }
    vt_free(order);
}

/* With table held. */
static void check_chain(struct vt_chain_link *chain)
{
    uint32_t differing = 0;
    struct halt_order *order;

    for (uint32_t i = 0; i < chain->member_count; i++) {
        differing += chain->slot_of[i] != VT_SLOT_NONE &&
                     chain->differs[chain->slot_of[i]];
    }
    if (chain->halt_tried || chain->member_count == 0 ||
        differing <= (chain->member_count - 1) / 3) {
        return;
    }
    order = vt_alloc(sizeof *order);
    if (order == NULL) {
        return; /* the tick tries again */
    }
    order->chain = chain->chain;
    memcpy(order->why, chain->difference, sizeof order->why);
    if (vt_runner_post(chain->runner, halt_if_new, order) == VT_OK) {
        chain->halt_tried = 1;
    } else {
        vt_free(order);
    }
}

void vt_params_check(struct vt_links *links)
{
    (void)pthread_rwlock_rdlock(&links->table);
    for (uint32_t i = 0; i < links->chain_count; i++) {
        check_chain(links->chains[i]);
    }
    (void)pthread_rwlock_unlock(&links->table);
}
