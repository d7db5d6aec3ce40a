/* SPDX-License-Identifier: Apache-2.0
 *
 * heads.c - the newest final headers: bounded, in order of height, kept over a
 * restart, so that nobody can lead an ordinary node back to an older block.
 */
#include "light/inside.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/file.h"
#include "base/log.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#define SAVE_EVERY_NS UINT64_C(10000000000)
#define FILE_MAX (2 * VT_HEADS_BYTES)

void vt_head_fill(struct vt_head *out, const struct vt_header *header,
                  const struct vt_hash *id)
{
    memset(out, 0, sizeof *out);
    out->height = header->height;
    out->epoch = header->epoch;
    out->exec_height = header->exec_height;
    out->time_ms = header->time_ms;
    out->tx_count = header->tx_count;
    out->state_root = header->state_root;
    out->id = *id;
}

/* ---- the list, under the lock -------------------------------------------- */

static void drop(struct vt_light *light, size_t index)
{
    struct vt_head *at = &light->heads[index];

    light->head_bytes -= at->header_len + at->seal_len;
    vt_free(at->bytes);
    light->head_count--;
    memmove(at, at + 1, (light->head_count - index) * sizeof *at);
}

/* Where a header of this height stands or would stand. */
static size_t place_of(const struct vt_light *light, uint64_t height)
{
    size_t i = light->head_count;

    while (i > 0 && light->heads[i - 1].height >= height) {
        i--;
    }
    return i;
}

static void insert(struct vt_light *light, const struct vt_head *head)
{
    size_t len = head->header_len + head->seal_len;
    size_t at;

    while (light->head_count > 0 &&
           (light->head_count == VT_HEADS_MAX ||
            light->head_bytes + len > VT_HEADS_BYTES)) {
        drop(light, 0);
    }
    at = place_of(light, head->height);
    memmove(&light->heads[at + 1], &light->heads[at],
            (light->head_count - at) * sizeof light->heads[0]);
    light->heads[at] = *head;
    light->head_count++;
    light->head_bytes += len;
}

void vt_heads_add(struct vt_light *light, const struct vt_head *head,
                  struct vt_view header, struct vt_view seal)
{
    struct vt_head copy = *head;
    size_t at;
    int is_new;
    int must_save = 0;

    copy.header_len = header.len;
    copy.seal_len = seal.len;
    copy.bytes = vt_alloc(header.len + seal.len);
    if (copy.bytes == NULL) {
        return; /* it is asked for again when it is needed */
    }
    memcpy(copy.bytes, header.ptr, header.len);
    memcpy(copy.bytes + header.len, seal.ptr, seal.len);
    (void)pthread_mutex_lock(&light->lock);
    at = place_of(light, head->height);
    is_new = at == light->head_count || light->heads[at].height != head->height;
    /* what is older than all that fits is not worth a newer one's place */
    if (is_new && (at > 0 || light->head_count < VT_HEADS_MAX)) {
        insert(light, &copy);
        copy.bytes = NULL;
        must_save = light->saved_ns + SAVE_EVERY_NS < head->seen_ns;
        light->saved_ns = must_save ? head->seen_ns : light->saved_ns;
    }
    (void)pthread_mutex_unlock(&light->lock);
    vt_free(copy.bytes);
    if (must_save) {
        vt_heads_save(light);
    }
}

int vt_heads_get(struct vt_light *light, const struct vt_hash *id,
                 struct vt_head *out)
{
    size_t i;

    (void)pthread_mutex_lock(&light->lock);
    i = light->head_count;
    while (i > 0 && id != NULL && !vt_hash_eq(&light->heads[i - 1].id, id)) {
        i--;
    }
    if (i > 0) {
        *out = light->heads[i - 1];
        out->bytes = NULL;
    }
    (void)pthread_mutex_unlock(&light->lock);
    return i > 0;
}

int vt_heads_bytes(struct vt_light *light, uint64_t height,
                   struct vt_buf *header, struct vt_buf *seal)
{
    size_t at;
    int is_kept;

    (void)pthread_mutex_lock(&light->lock);
    at = place_of(light, height);
    is_kept = at < light->head_count && light->heads[at].height == height;
    if (is_kept) {
        const struct vt_head *h = &light->heads[at];

        (void)vt_buf_put(header, h->bytes, h->header_len);
        (void)vt_buf_put(seal, h->bytes + h->header_len, h->seal_len);
    }
    (void)pthread_mutex_unlock(&light->lock);
    return is_kept;
}

int vt_heads_id_at(struct vt_light *light, uint64_t height, struct vt_hash *out)
{
    size_t at;
    int is_kept;

    (void)pthread_mutex_lock(&light->lock);
    at = place_of(light, height);
    is_kept = at < light->head_count && light->heads[at].height == height;
    if (is_kept) {
        *out = light->heads[at].id;
    }
    (void)pthread_mutex_unlock(&light->lock);
    return is_kept;
}

void vt_heads_forget(struct vt_light *light, uint64_t height)
{
    size_t at;

    (void)pthread_mutex_lock(&light->lock);
    at = place_of(light, height);
    if (at < light->head_count && light->heads[at].height == height) {
        drop(light, at);
    }
    (void)pthread_mutex_unlock(&light->lock);
}

uint64_t vt_heads_settled(struct vt_light *light)
{
    uint64_t now = vt_clock_mono_ns();
    uint64_t height = 0;

    (void)pthread_mutex_lock(&light->lock);
    for (size_t i = light->head_count; i > 0 && height == 0; i--) {
        if (light->heads[i - 1].seen_ns + light->args.node->lag_max_ns <= now) {
            height = light->heads[i - 1].height;
        }
    }
    (void)pthread_mutex_unlock(&light->lock);
    return height;
}

void vt_heads_free(struct vt_light *light)
{
    while (light->head_count > 0) {
        drop(light, light->head_count - 1);
    }
}

/* ---- the file: header and seal in turns, each behind its length ---------- */

void vt_heads_save(struct vt_light *light)
{
    struct vt_buf bytes = VT_BUF_INIT(FILE_MAX);
    char path[sizeof light->dir + 16];

    (void)pthread_mutex_lock(&light->lock);
    for (size_t i = 0; i < light->head_count; i++) {
        const struct vt_head *h = &light->heads[i];

        (void)vt_buf_put_var(&bytes, vt_view_of(h->bytes, h->header_len));
        (void)vt_buf_put_var(&bytes,
                             vt_view_of(h->bytes + h->header_len, h->seal_len));
    }
    (void)pthread_mutex_unlock(&light->lock);
    (void)snprintf(path, sizeof path, "%s/heads", light->dir);
    if (bytes.len > 0 && vt_file_replace(path, &bytes, 0666, NULL) != VT_OK) {
        vt_log("light", VT_LOG_WARN, "%s: %s cannot be written: %s",
               light->args.name, path, strerror(errno));
    }
    vt_buf_fini(&bytes);
}

static void take(struct vt_light *light, struct vt_view header,
                 struct vt_view seal)
{
    struct vt_header h;
    struct vt_hash id;
    struct vt_head head;

    /* else it is asked for again when it is needed */
    if (vt_follow_header(light->follow, header, seal, &h, &id, NULL) == VT_OK) {
        vt_head_fill(&head, &h, &id);
        vt_heads_add(light, &head, header, seal);
    }
}

void vt_heads_load(struct vt_light *light)
{
    struct vt_buf bytes = VT_BUF_INIT(FILE_MAX);
    char path[sizeof light->dir + 16];

    (void)snprintf(path, sizeof path, "%s/heads", light->dir);
    (void)vt_file_read(path, &bytes); /* what is missing is asked for again */
    for (struct vt_rd rd = {bytes.data, bytes.len, 0}; rd.left > 0;) {
        struct vt_view header = vt_rd_var(&rd, FILE_MAX);
        struct vt_view seal = vt_rd_var(&rd, VT_SEAL_MAX);

        if (rd.failed) {
            break;
        }
        take(light, header, seal);
    }
    vt_buf_fini(&bytes);
}
