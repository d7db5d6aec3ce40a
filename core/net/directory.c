/* SPDX-License-Identifier: Apache-2.0
 *
 * directory.c - see directory.h. A notice has a number, the order in which it
 * came to this node; each link is told what has a higher one than it heard
 * last.
 */
#include "net/directory.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/log.h"
#include "base/status.h"
#include "identity/signed.h"
#include "net/loop.h"
#include "net/tls.h"

#include <stdio.h>
#include <string.h>

#define MINUTE_MS INT64_C(60000)
#define SAY_AGAIN_MS (3 * MINUTE_MS)
#define GOOD_FOR_MS (10 * MINUTE_MS)
#define LONGEST_MS (60 * MINUTE_MS) /* that others may ask for */
#define AHEAD_MS (5 * MINUTE_MS)    /* of our clock */
#define FRAME_BYTES 65536u          /* after this no further notice */
#define CHECKS_MAX 256u /* a second for one peer: an honest one needs half */

struct entry {
    struct vt_notice notice;
    char name[65], organisation[VT_CERT_NAME_TEXT];
    uint64_t number;
    size_t len;
    uint8_t *raw; /* signed, as it travels */
};

struct vt_directory {
    char address[VT_NOTICE_ADDRESS_MAX + 1];
    uint32_t roles;
    int is_mute; /* it cannot sign, and said so */
    struct entry *entries;
    size_t count, cap;
    uint64_t number; /* of the newest */
    uint64_t told[VT_SLOTS_MAX];
};

struct vt_directory *vt_directory_new(const char *address, uint32_t roles)
{
    struct vt_directory *d = vt_alloc(sizeof *d);

    if (d != NULL) {
        (void)snprintf(d->address, sizeof d->address, "%s", address);
        d->roles = roles;
    }
    return d;
}

void vt_directory_free(struct vt_directory *d)
{
    if (d != NULL) {
        for (size_t i = 0; i < d->count; i++) {
            vt_free(d->entries[i].raw);
        }
        vt_free(d->entries);
        vt_free(d);
    }
}

/* ---- the table ----------------------------------------------------------- */

static struct entry *find(const struct vt_directory *d,
                          const struct vt_hash *chain_id, const char *name)
{
    for (size_t i = 0; i < d->count; i++) {
        if (vt_hash_eq(&d->entries[i].notice.chain_id, chain_id) &&
            strcmp(d->entries[i].name, name) == 0) {
            return &d->entries[i];
        }
    }
    return NULL;
}

static struct entry *add(struct vt_directory *d)
{
    struct entry *entries =
        d->count == VT_NOTICES_MAX
            ? NULL
            : vt_grow(d->entries, sizeof *entries, d->count, &d->cap, 16);

    if (entries == NULL) {
        return NULL;
    }
    d->entries = entries;
    memset(&d->entries[d->count], 0, sizeof d->entries[0]);
    return &d->entries[d->count++];
}

/* One node has one notice of a chain, the newest. Without room it is as if
 * nothing had come: it will be said again. */
static void keep(struct vt_directory *d, const struct vt_notice *notice,
                 const struct vt_cert_info *signer, struct vt_view raw)
{
    struct entry *e = find(d, &notice->chain_id, signer->subject);
    uint8_t *copy;

    if (e != NULL && e->notice.issued_ms >= notice->issued_ms) {
        return;
    }
    copy = vt_memdup(raw.ptr, raw.len);
    if (e == NULL && copy != NULL) {
        e = add(d);
    }
    if (e == NULL || copy == NULL) {
        vt_free(copy);
        return;
    }
    vt_free(e->raw);
    e->raw = copy;
    e->len = raw.len;
    e->notice = *notice;
    e->number = ++d->number;
    (void)snprintf(e->name, sizeof e->name, "%s", signer->subject);
    (void)snprintf(e->organisation, sizeof e->organisation, "%s",
                   signer->organisation);
}

static void drop_expired(struct vt_directory *d, int64_t now_ms)
{
    for (size_t i = d->count; i-- > 0;) {
        if (d->entries[i].notice.expires_ms <= now_ms) {
            vt_free(d->entries[i].raw);
            d->entries[i] = d->entries[--d->count];
        }
    }
}

/* ---- what this node says of itself --------------------------------------- */

/* Returns 0 if it could not be signed. */
static int say(struct vt_links *links, const struct vt_notice *notice)
{
    struct vt_buf bytes = VT_BUF_INIT(VT_SIGNED_MAX);
    struct vt_buf raw = VT_BUF_INIT(VT_SIGNED_MAX);
    struct vt_cert_info own;
    vt_status status = vt_notice_encode(notice, &bytes);

    if (status == VT_OK) {
        status =
            vt_tls_sign(links->tls, VT_NOTICE_TAG, vt_buf_view(&bytes), &raw);
    }
    if (status == VT_OK && vt_links_own_cert(links, &own)) {
        keep(links->directory, notice, &own, vt_buf_view(&raw));
        links->directory->is_mute = 0;
    } else if (!links->directory->is_mute) { /* it is tried every second */
        links->directory->is_mute = 1;
        vt_log("net", VT_LOG_WARN,
               "others are not told where this node's API is: %s",
               vt_status_text(status));
    }
    vt_buf_fini(&bytes);
    vt_buf_fini(&raw);
    return !links->directory->is_mute;
}

static void say_own(struct vt_links *links, int64_t now_ms)
{
    struct vt_directory *d = links->directory;

    if (d->address[0] == '\0') {
        return;
    }
    (void)pthread_rwlock_rdlock(&links->table);
    for (uint32_t i = 0; i < links->chain_count; i++) {
        struct vt_chain_link *chain = links->chains[i];
        struct vt_notice notice = {.chain_id = chain->chain_id,
                                   .roles = d->roles,
                                   .first_height =
                                       atomic_load(&chain->first_height),
                                   .issued_ms = now_ms,
                                   .expires_ms = now_ms + GOOD_FOR_MS};

        if (chain->notice_ms + SAY_AGAIN_MS > now_ms &&
            chain->notice_first == notice.first_height) {
            continue;
        }
        memcpy(notice.address, d->address, sizeof notice.address);
        if (say(links, &notice)) {
            chain->notice_ms = now_ms;
            chain->notice_first = notice.first_height;
        }
    }
    (void)pthread_rwlock_unlock(&links->table);
}

/* ---- news for the others ------------------------------------------------- */

/* With table held. */
static int may_hear(struct vt_links *links, const struct vt_peer *peer,
                    const struct entry *e)
{
    const struct vt_chain_link *chain =
        vt_links_chain_by_id(links, &e->notice.chain_id);

    return chain != NULL && atomic_load(&chain->shared[peer->slot]) &&
           strcmp(e->name, peer->name) != 0;
}

/* The next one in order of numbers. */
static const struct entry *next_after(const struct vt_directory *d,
                                      uint64_t number)
{
    const struct entry *best = NULL;

    for (size_t i = 0; i < d->count; i++) {
        const struct entry *e = &d->entries[i];

        if (e->number > number && (best == NULL || e->number < best->number)) {
            best = e;
        }
    }
    return best;
}

static void tell(struct vt_links *links, struct vt_peer *peer)
{
    struct vt_directory *d = links->directory;
    struct vt_buf frame = VT_BUF_INIT(vt_frame_max(VT_FRAME_NOTICES));
    const struct entry *e = d->told[peer->slot] == d->number
                                ? NULL
                                : next_after(d, d->told[peer->slot]);

    (void)pthread_rwlock_rdlock(&links->table);
    while (e != NULL && frame.len < FRAME_BYTES) {
        if (may_hear(links, peer, e)) {
            (void)vt_buf_put_var(&frame, vt_view_of(e->raw, e->len));
        }
        d->told[peer->slot] = e->number;
        e = next_after(d, e->number);
    }
    (void)pthread_rwlock_unlock(&links->table);
    if (frame.len > 0 && frame.failed == VT_OK) {
        vt_conn_put(peer->conn, VT_FRAME_NOTICES, vt_buf_view(&frame));
        vt_conn_push(peer->conn);
    }
    vt_buf_fini(&frame);
}

void vt_directory_tick(struct vt_links *links)
{
    const uint32_t count = atomic_load(&links->slot_count);
    const int64_t now_ms = vt_clock_wall_ms();

    if (links->directory == NULL) {
        return;
    }
    drop_expired(links->directory, now_ms);
    say_own(links, now_ms);
    for (uint32_t slot = 0; slot < count; slot++) {
        struct vt_peer *peer = vt_peer_at(links, slot);

        if (peer->conn != NULL) {
            tell(links, peer);
        }
    }
}

void vt_directory_anew(struct vt_links *links, uint32_t slot)
{
    if (links->directory != NULL) {
        links->directory->told[slot] = 0;
    }
}

/* ---- what others say ----------------------------------------------------- */

static int is_known(const struct vt_directory *d, struct vt_view raw)
{
    for (size_t i = 0; i < d->count; i++) {
        if (vt_view_eq(raw, vt_view_of(d->entries[i].raw, d->entries[i].len))) {
            return 1;
        }
    }
    return 0;
}

/* May the signer serve the chain, and may we hear of it from this peer? */
static int is_welcome(struct vt_links *links, const struct vt_peer *peer,
                      const struct vt_notice *notice,
                      const struct vt_cert_info *signer)
{
    const struct vt_chain_link *chain;
    int good;

    (void)pthread_rwlock_rdlock(&links->table);
    chain = vt_links_chain_by_id(links, &notice->chain_id);
    good = chain != NULL && atomic_load(&chain->shared[peer->slot]) &&
           vt_access_admits(chain, signer->subject, signer);
    (void)pthread_rwlock_unlock(&links->table);
    return good;
}

static int is_timely(const struct vt_notice *notice,
                     const struct vt_cert_info *signer, int64_t now_ms)
{
    return notice->expires_ms > now_ms &&
           notice->issued_ms <= now_ms + AHEAD_MS &&
           notice->expires_ms <= notice->issued_ms + LONGEST_MS &&
           notice->expires_ms <= signer->not_after_ms + LONGEST_MS;
}

/* Returns VT_E_CORRUPT for what no honest node passes on. What is too much is
 * passed over: signatures cost the loop time, and it will be said again. */
static vt_status take(struct vt_links *links, struct vt_peer *peer,
                      struct vt_view raw)
{
    struct vt_err err = VT_ERR_INIT;
    struct vt_cert_info signer;
    struct vt_notice notice;
    struct vt_view bytes;
    vt_status status;

    if (is_known(links->directory, raw) || peer->notices == CHECKS_MAX) {
        return VT_OK;
    }
    peer->notices++;
    status = vt_signed_open(vt_tls_trust(links->tls), VT_NOTICE_TAG, raw,
                            &bytes, &signer, &err);
    if (status == VT_OK) {
        status = vt_notice_decode(bytes, &notice);
    }
    if (status == VT_OK && (notice.roles & ~signer.roles) == 0 &&
        is_timely(&notice, &signer, vt_clock_wall_ms()) &&
        is_welcome(links, peer, &notice, &signer)) {
        keep(links->directory, &notice, &signer, raw);
    }
    return status == VT_E_CORRUPT ? status : VT_OK;
}

int vt_directory_take(struct vt_conn *conn, struct vt_view payload)
{
    vt_status status = VT_OK;
    struct vt_rd rd;

    if (conn->links->directory == NULL) {
        return 1;
    }
    vt_rd_init(&rd, payload);
    while (rd.left > 0 && status == VT_OK) {
        struct vt_view raw = vt_rd_var(&rd, VT_SIGNED_MAX);

        status = rd.failed ? VT_E_CORRUPT : take(conn->links, conn->peer, raw);
    }
    return status == VT_OK ||
           !vt_peer_fault(conn->peer, VT_FAULT_FRAME,
                          "it sends a malformed directory entry");
}

void vt_links_set_first(struct vt_links *links, const struct vt_hash *chain_id,
                        uint64_t first_height)
{
    struct vt_chain_link *chain;

    (void)pthread_rwlock_rdlock(&links->table);
    chain = vt_links_chain_by_id(links, chain_id);
    if (chain != NULL) {
        atomic_store(&chain->first_height, first_height);
    }
    (void)pthread_rwlock_unlock(&links->table);
}

/* ---- looking ------------------------------------------------------------- */

size_t vt_links_notices(const struct vt_links *links,
                        const struct vt_hash *chain_id,
                        struct vt_notice_info *out, size_t max)
{
    const struct vt_directory *d = links->directory;
    size_t found = 0;

    for (size_t i = 0; d != NULL && i < d->count && found < max; i++) {
        const struct entry *e = &d->entries[i];

        if (vt_hash_eq(&e->notice.chain_id, chain_id)) {
            out[found].notice = e->notice;
            out[found].name = e->name;
            out[found].organisation = e->organisation;
            out[found++].raw = vt_view_of(e->raw, e->len);
        }
    }
    return found;
}
