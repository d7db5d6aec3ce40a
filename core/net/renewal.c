/* SPDX-License-Identifier: Apache-2.0
 *
 * renewal.c - new certificates, lists and revocations while the node runs.
 *
 * Files are looked at once a second. What has changed serves from the next
 * handshake on; links that are up stay, unless the other side is not trusted
 * any more.
 */
#include "base/alloc.h"
#include "base/bytes.h"
#include "base/log.h"
#include "base/status.h"
#include "net/links_int.h"
#include "net/tls.h"

#include <pthread.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

struct vt_renewal {
    struct vt_tls *tls;
    struct vt_cert_info own;
    uint64_t seen;  /* of the files that were read last */
    int warned;     /* the highest expiry level that was logged */
    int is_unsaved; /* recording the CRLs has failed, and that was logged */
    struct vt_err failure; /* of the last reload, if it failed */
    char crl_warning[VT_CERT_WARNING_TEXT];
    uint32_t metric_crl_end, metric_crl_warning;
    uint32_t metric_end, metric_warning, metric_reloads;

    pthread_mutex_t mutex;
    struct vt_hash *revoked; /* told by the chain, not acted on yet */
    size_t revoked_count;
};

/* Changes when any of the files does. */
static uint64_t look(const struct vt_tls *tls)
{
    struct vt_hash hash;
    int64_t marks[VT_TLS_FILES][4];

    memset(marks, 0, sizeof marks);
    for (uint32_t i = 0; i < VT_TLS_FILES; i++) {
        struct stat st;

        if (vt_tls_file(tls, i)[0] != '\0' &&
            stat(vt_tls_file(tls, i), &st) == 0) {
            marks[i][0] = st.st_mtim.tv_sec;
            marks[i][1] = st.st_mtim.tv_nsec;
            marks[i][2] = st.st_size;
            marks[i][3] = (int64_t)st.st_ino;
        }
    }
    vt_hash_bytes("VTC/files/1", marks, sizeof marks, &hash);
    return vt_get_u64(hash.b);
}

/* ---- warnings ------------------------------------------------------------ */

/* How many limits are passed, and what there is to do. */
static int level(const struct vt_renewal *r, char out[VT_CERT_WARNING_TEXT])
{
    return vt_trust_expiry_warning(vt_tls_trust(r->tls), vt_clock_wall_ms(),
                                   out);
}

/* Once for each limit that is passed, and at the start. */
static void warn(struct vt_renewal *r)
{
    char text[VT_CERT_WARNING_TEXT];
    const int passed = level(r, text);

    vt_metric_set(r->metric_warning, passed);
    if (passed > r->warned) {
        r->warned = passed;
        vt_log("net", passed == VT_TRUST_EXPIRED ? VT_LOG_ERROR : VT_LOG_WARN,
               "%s %s", vt_tls_file(r->tls, 0), text);
    }
}

static void set_crl_warning(struct vt_renewal *r, const char *text)
{
    if (text[0] != '\0' && strcmp(text, r->crl_warning) != 0) {
        vt_log("net", r->failure.code == VT_OK ? VT_LOG_WARN : VT_LOG_ERROR,
               "%s", text);
    }
    (void)snprintf(r->crl_warning, sizeof r->crl_warning, "%s", text);
    vt_metric_set(r->metric_crl_warning, text[0] != '\0');
    vt_metric_set(r->metric_crl_end,
                  vt_trust_lists_end(vt_tls_trust(r->tls)) / 1000);
}

/* Reports the first reason why this node might not know of a revocation. */
static void warn_lists(struct vt_links *links)
{
    struct vt_renewal *r = links->renewal;
    char text[VT_CERT_WARNING_TEXT];

    if (r->failure.code != VT_OK) {
        (void)snprintf(
            text, sizeof text,
            "the changed certificate files are not used, the old ones stay: %s",
            r->failure.text);
    } else {
        (void)vt_trust_crl_warning(vt_tls_trust(r->tls), vt_clock_wall_ms(),
                                   text);
    }
    VT_LIST_FOR_SAFE (at, next, &links->conns) {
        struct vt_conn *conn = VT_CONTAINER(at, struct vt_conn, entry);

        if (text[0] == '\0' && conn->state == VT_CONN_UP) {
            vt_conn_lock(conn);
            (void)vt_tls_lacks_crl(conn->stream, text);
            vt_conn_unlock(conn);
        }
    }
    set_crl_warning(r, text);
}

static void save_lists(struct vt_renewal *r)
{
    struct vt_err err = VT_ERR_INIT;
    const int has_failed = vt_trust_save(vt_tls_trust(r->tls), &err) != VT_OK;

    if (has_failed && !r->is_unsaved) {
        vt_log("net", VT_LOG_WARN, "cannot record the CRLs, will retry: %s",
               err.text);
    }
    r->is_unsaved = has_failed;
}

/* ---- acting -------------------------------------------------------------- */

static void check_links(struct vt_links *links)
{
    VT_LIST_FOR_SAFE (at, next, &links->conns) {
        struct vt_conn *conn = VT_CONTAINER(at, struct vt_conn, entry);
        struct vt_err err = VT_ERR_INIT;
        vt_status status;

        if (conn->state != VT_CONN_GREETING && conn->state != VT_CONN_UP) {
            continue;
        }
        vt_conn_lock(conn);
        status = vt_tls_check(conn->stream, &err);
        vt_conn_unlock(conn);
        if (status != VT_OK) {
            vt_conn_object(conn, err.text);
        }
    }
}

static void adopt(struct vt_links *links, const struct vt_cert_info *own)
{
    struct vt_renewal *r = links->renewal;

    vt_log("net", VT_LOG_INFO,
           "certificate files reloaded: ours has serial number %s",
           own->serial);
    r->own = *own;
    r->warned = 0;
    r->failure.code = VT_OK;
    vt_metric_add(r->metric_reloads, 1);
    vt_metric_set(r->metric_end, own->not_after_ms / 1000);
    check_links(links);
}

static void reload(struct vt_links *links)
{
    struct vt_renewal *r = links->renewal;
    struct vt_cert_info own;
    struct vt_err err = VT_ERR_INIT;

    if (vt_tls_reload(r->tls, &own, &err) != VT_OK) {
        r->failure = err; /* warn_lists reports it */
        return;
    }
    adopt(links, &own);
}

vt_status vt_links_reload_certificates(struct vt_links *links,
                                       const struct vt_node_config *config,
                                       struct vt_err *err)
{
    struct vt_cert_info own;
    const vt_status status = vt_tls_use_files(links->tls, config, &own, err);

    if (status == VT_OK) {
        adopt(links, &own);
    }
    return status;
}

static int take_revoked(struct vt_renewal *r)
{
    struct vt_hash *ids;
    size_t count;

    (void)pthread_mutex_lock(&r->mutex);
    ids = r->revoked;
    count = r->revoked_count;
    r->revoked = NULL;
    r->revoked_count = 0;
    (void)pthread_mutex_unlock(&r->mutex);
    for (size_t i = 0; i < count; i++) {
        if (vt_trust_revoke(vt_tls_trust(r->tls), &ids[i]) != VT_OK) {
            vt_log("net", VT_LOG_ERROR,
                   "too many on-chain revocations to track another one: list "
                   "it in [network] crl");
        }
    }
    vt_free(ids);
    return count > 0;
}

void vt_renewal_wake(struct vt_links *links)
{
    if (links->renewal != NULL && take_revoked(links->renewal)) {
        check_links(links);
    }
}

void vt_renewal_tick(struct vt_links *links)
{
    struct vt_renewal *r = links->renewal;
    uint64_t seen;

    if (r == NULL) {
        return;
    }
    vt_renewal_wake(links);
    seen = look(r->tls);
    /* A read error can pass without any change to the files. */
    if (seen != r->seen || r->failure.code == VT_E_IO) {
        r->seen = seen;
        reload(links);
    }
    warn(r);
    warn_lists(links);
    save_lists(r);
}

/* ---- from outside -------------------------------------------------------- */

vt_status vt_links_revoke(struct vt_links *links, const struct vt_hash *ids,
                          size_t count)
{
    struct vt_renewal *r = links->renewal;
    struct vt_hash *more;

    if (r == NULL || count == 0) {
        return VT_OK;
    }
    (void)pthread_mutex_lock(&r->mutex);
    more =
        r->revoked_count + count > VT_TRUST_REVOKED_MAX
            ? NULL
            : vt_realloc(r->revoked, (r->revoked_count + count) * sizeof *more);
    if (more != NULL) {
        memcpy(more + r->revoked_count, ids, count * sizeof *ids);
        r->revoked = more;
        r->revoked_count += count;
    }
    (void)pthread_mutex_unlock(&r->mutex);
    vt_links_wake(links);
    return more == NULL ? VT_E_NOMEM : VT_OK;
}

void vt_links_block_time(struct vt_links *links, int64_t block_ms)
{
    if (links->renewal != NULL) {
        vt_trust_set_block_time(vt_tls_trust(links->renewal->tls), block_ms);
    }
}

int vt_links_own_cert(const struct vt_links *links, struct vt_cert_info *out)
{
    if (links->renewal == NULL) {
        return 0;
    }
    *out = links->renewal->own;
    return 1;
}

void vt_links_cert_warning(const struct vt_links *links,
                           char out[VT_CERT_WARNING_TEXT])
{
    out[0] = '\0';
    if (links->renewal != NULL) {
        (void)level(links->renewal, out);
    }
}

const char *vt_links_crl_warning(const struct vt_links *links)
{
    return links->renewal == NULL ? "" : links->renewal->crl_warning;
}

struct vt_renewal *vt_renewal_new(struct vt_tls *tls,
                                  const struct vt_cert_info *own)
{
    struct vt_renewal *r = vt_alloc(sizeof *r);
    char text[VT_TRUST_WARNING_TEXT];

    if (r != NULL) {
        r->tls = tls;
        r->own = *own;
        r->seen = look(tls);
        (void)pthread_mutex_init(&r->mutex, NULL);
        r->metric_end = vt_metric_gauge(
            "certificate_expiry_timestamp_seconds", NULL,
            "Unix time at which this node's certificate expires.");
        r->metric_warning =
            vt_metric_gauge("certificate_warning", NULL,
                            "1, 2, 3: this node's certificate expires within "
                            "90, 30, 7 days; 4: it has expired.");
        r->metric_reloads =
            vt_metric_counter("certificate_reloads_total", NULL,
                              "Times changed certificate files were taken.");
        vt_metric_set(r->metric_end, own->not_after_ms / 1000);
        r->metric_crl_end = vt_metric_gauge(
            "crl_expiry_timestamp_seconds", NULL,
            "Unix time at which the first installed CRL expires; 0 for none.");
        r->metric_crl_warning =
            vt_metric_gauge("crl_warning", NULL,
                            "1: this node may not know of all revocations; its "
                            "status says why.");
        /* Now rather than at the first tick, which `node --check` never has. */
        (void)vt_trust_crl_warning(vt_tls_trust(tls), vt_clock_wall_ms(), text);
        set_crl_warning(r, text);
        warn(r);
    }
    return r;
}

void vt_renewal_free(struct vt_renewal *r)
{
    if (r != NULL) {
        (void)pthread_mutex_destroy(&r->mutex);
        vt_free(r->revoked);
        vt_free(r);
    }
}
