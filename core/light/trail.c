/* SPDX-License-Identifier: Apache-2.0
 *
 * trail.c - from genesis along the borders of epochs to the newest headers. The
 * borders are kept in a file, each behind the one before, and checked again at
 * the next start like anything that comes from outside.
 */
#include "light/inside.h"

#include "base/bytes.h"
#include "base/log.h"
#include "base/status.h"
#include "net/problems.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

/* Borders beyond it are not stored; the next start fetches them again. */
#define UNWRITTEN_MAX (16u << 20)

/* ---- the file: u32 length and bytes, last header and handoff in turns ---- */

static int read_part(FILE *f, size_t max, struct vt_buf *out)
{
    uint8_t len[4];
    uint8_t *room;

    vt_buf_clear(out);
    if (fread(len, 1, sizeof len, f) != sizeof len || vt_get_u32(len) > max) {
        return 0;
    }
    room = vt_buf_grow(out, vt_get_u32(len));
    return room != NULL &&
           fread(room, 1, vt_get_u32(len), f) == vt_get_u32(len);
}

struct border {
    struct vt_buf last, handoff;
};

static void border_init(struct border *b)
{
    vt_buf_init(&b->last, VT_HEADER_MAX);
    vt_buf_init(&b->handoff, VT_HANDOFF_MAX);
}

static void border_fini(struct border *b)
{
    vt_buf_fini(&b->last);
    vt_buf_fini(&b->handoff);
}

static int read_border(FILE *f, struct border *out)
{
    return read_part(f, VT_HEADER_MAX, &out->last) &&
           read_part(f, VT_HANDOFF_MAX, &out->handoff);
}

/* The file must have no gap, so what the disk refuses is kept for later. A
 * partial border at its end is cut off by the next start. */
static void write_unwritten(struct vt_light *light)
{
    struct vt_buf *rest = &light->unwritten;

    while (rest->len > 0) {
        const ssize_t done =
            write(fileno(light->borders), rest->data, rest->len);

        if (done <= 0) {
            vt_problem_report(VT_CAUSE_STORAGE, light->args.name,
                              "%s/borders cannot be written: %s", light->dir,
                              strerror(errno));
            return;
        }
        rest->len -= (size_t)done;
        memmove(rest->data, rest->data + done, rest->len);
    }
    (void)vt_problem_resolve(VT_CAUSE_STORAGE, light->args.name);
}

static void write_border(struct vt_light *light, const struct border *b)
{
    (void)vt_buf_put_var(&light->unwritten, vt_buf_view(&b->last));
    (void)vt_buf_put_var(&light->unwritten, vt_buf_view(&b->handoff));
    write_unwritten(light);
}

void vt_trail_retry(struct vt_light *light)
{
    (void)pthread_mutex_lock(&light->follow_lock);
    write_unwritten(light);
    (void)pthread_mutex_unlock(&light->follow_lock);
}

static vt_status read_all(struct vt_light *light)
{
    struct border b;
    struct vt_err err = VT_ERR_INIT;
    off_t good = 0;
    vt_status status = VT_OK;

    border_init(&b);
    while (status == VT_OK && read_border(light->borders, &b)) {
        status = vt_follow_next(light->follow, vt_buf_view(&b.last),
                                vt_buf_view(&b.handoff), &err);
        good = status == VT_OK ? ftello(light->borders) : good;
    }
    border_fini(&b);
    if (status != VT_OK && status != VT_E_CORRUPT) {
        return status; /* not the file's fault */
    }
    if (status != VT_OK) {
        vt_log("light", VT_LOG_WARN,
               "%s: %s/borders is right up to epoch %" PRIu64
               " only, the rest is asked for again: %s",
               light->args.name, light->dir, vt_follow_epoch(light->follow),
               err.text);
    }
    return ftruncate(fileno(light->borders), good) == 0 ? VT_OK : VT_E_IO;
}

vt_status vt_trail_open(struct vt_light *light, struct vt_err *err)
{
    char path[sizeof light->dir + 16];
    vt_status status;

    (void)snprintf(path, sizeof path, "%s/borders", light->dir);
    vt_buf_init(&light->unwritten, UNWRITTEN_MAX);
    light->borders = fopen(path, "a+e");
    if (light->borders == NULL) {
        return vt_err_set(err, VT_E_IO, "%s: %s", path, strerror(errno));
    }
    (void)fseeko(light->borders, 0, SEEK_SET);
    status = read_all(light);
    if (status != VT_OK) {
        return vt_err_set(err, status, "%s: %s", path, vt_status_text(status));
    }
    vt_heads_load(light);
    return vt_follow_enforce_pins(light->follow, err);
}

void vt_trail_close(struct vt_light *light)
{
    if (light->borders != NULL) {
        vt_heads_save(light);
        (void)fclose(light->borders);
    }
    vt_buf_fini(&light->unwritten);
    vt_heads_free(light);
}

void vt_trail_borders(struct vt_light *light, uint64_t first, uint64_t count,
                      struct vt_json_maker *m)
{
    struct border b;

    border_init(&b);
    first = first > 0 ? first : 1;
    (void)pthread_mutex_lock(&light->follow_lock);
    (void)fflush(light->borders); /* writes go around the stream's buffer */
    (void)fseeko(light->borders, 0, SEEK_SET);
    for (uint64_t epoch = 1; epoch < first + count; epoch++) {
        if (!read_border(light->borders, &b)) {
            break;
        }
        if (epoch >= first) {
            vt_json_open_object(m, NULL);
            vt_json_put_u64(m, "epoch", epoch);
            vt_json_put_hex(m, "last", vt_buf_view(&b.last));
            vt_json_put_hex(m, "handoff", vt_buf_view(&b.handoff));
            vt_json_close(m);
        }
    }
    (void)pthread_mutex_unlock(&light->follow_lock);
    border_fini(&b);
}

/* ---- epochs -------------------------------------------------------------- */

static uint64_t newest_epoch(struct vt_light *light)
{
    uint64_t epoch;

    (void)pthread_mutex_lock(&light->follow_lock);
    epoch = vt_follow_epoch(light->follow);
    (void)pthread_mutex_unlock(&light->follow_lock);
    return epoch;
}

static vt_status cross(struct vt_ask *ask, const struct vt_json *json)
{
    struct vt_light *light = ask->light;
    struct border b;
    uint64_t epoch = 0;
    vt_status status = vt_json_get_u64(json, "epoch", &epoch, &ask->err);

    border_init(&b);
    if (status == VT_OK) {
        status = vt_json_get_hex(json, "last", &b.last, &ask->err);
    }
    if (status == VT_OK) {
        status = vt_json_get_hex(json, "handoff", &b.handoff, &ask->err);
    }
    (void)pthread_mutex_lock(&light->follow_lock);
    /* another thread may have been here */
    if (status == VT_OK && epoch == vt_follow_epoch(light->follow) + 1) {
        status = vt_follow_next(light->follow, vt_buf_view(&b.last),
                                vt_buf_view(&b.handoff), &ask->err);
        if (status == VT_OK) {
            write_border(light, &b);
        }
    }
    (void)pthread_mutex_unlock(&light->follow_lock);
    border_fini(&b);
    return status;
}

vt_status vt_trail_reach(struct vt_ask *ask, uint64_t epoch)
{
    vt_status status = VT_OK;
    uint64_t known;

    while (status == VT_OK && (known = newest_epoch(ask->light)) < epoch) {
        struct vt_json_maker m;
        struct vt_json *list = NULL;

        vt_ask_params(ask, &m);
        vt_json_put_u64(&m, "first", known + 1);
        status = vt_ask_call(ask, "chain.borders", &m, 0, &list);
        if (status == VT_OK && vt_json_count(list) == 0) {
            status =
                vt_err_set(&ask->err, VT_E_CORRUPT,
                           "nothing leads from epoch %" PRIu64 " to %" PRIu64,
                           known, epoch);
        }
        for (size_t i = 0; i < vt_json_count(list) && status == VT_OK; i++) {
            status = cross(ask, vt_json_item(list, i));
        }
        vt_json_free(list);
        if (status == VT_OK && newest_epoch(ask->light) == known) {
            status = vt_err_set(&ask->err, VT_E_CORRUPT,
                                "asked for the boundary after epoch %" PRIu64
                                " it showed others",
                                known);
        }
    }
    return status;
}

/* ---- headers ------------------------------------------------------------- */

/* Is the header final? Asks for the borders of epochs that are not known yet,
 * then keeps it. Returns VT_OK and *out without bytes, VT_E_CORRUPT, what the
 * call says. */
static vt_status check_header(struct vt_ask *ask, struct vt_view bytes,
                              struct vt_view seal, struct vt_head *out)
{
    struct vt_light *light = ask->light;
    struct vt_header h;
    struct vt_hash id;
    vt_status status = vt_header_decode(bytes, &h, &ask->err);

    if (status == VT_OK) {
        status = vt_trail_reach(ask, h.epoch);
    }
    if (status != VT_OK) {
        return status;
    }
    (void)pthread_mutex_lock(&light->follow_lock);
    status = vt_follow_header(light->follow, bytes, seal, &h, &id, &ask->err);
    (void)pthread_mutex_unlock(&light->follow_lock);
    if (status != VT_OK) {
        return status;
    }
    vt_head_fill(out, &h, &id);
    out->seen_ns = vt_clock_mono_ns();
    if (ask->is_comparing) {
        return VT_OK;
    }
    status = vt_forks_check_header(ask, out, &h.parent);
    if (status == VT_OK) {
        vt_heads_add(light, out, bytes, seal);
    }
    return status;
}

static void append(struct vt_buf *to, const struct vt_buf *from)
{
    if (to != NULL) {
        (void)vt_buf_put(to, from->data, from->len);
    }
}

vt_status vt_ask_block(struct vt_ask *ask, struct vt_json_maker *params,
                       struct vt_head *out, struct vt_buf *header,
                       struct vt_buf *seal)
{
    struct vt_buf bytes = VT_BUF_INIT(VT_HEADER_MAX);
    struct vt_buf proof = VT_BUF_INIT(VT_SEAL_MAX);
    struct vt_json *block = NULL;
    vt_status status = vt_ask_call(ask, "block.get", params, 0, &block);

    if (status == VT_OK) {
        status = vt_json_get_hex(block, "header", &bytes, &ask->err);
    }
    if (status == VT_OK) {
        status = vt_json_get_hex(block, "proof", &proof, &ask->err);
    }
    vt_json_free(block);
    if (status == VT_OK) {
        status =
            check_header(ask, vt_buf_view(&bytes), vt_buf_view(&proof), out);
    }
    if (status == VT_OK) {
        append(header, &bytes);
        append(seal, &proof);
    }
    vt_buf_fini(&bytes);
    vt_buf_fini(&proof);
    return status;
}

vt_status vt_trail_prove(struct vt_ask *ask, struct vt_view header,
                         struct vt_head *out)
{
    struct vt_json_maker m;
    struct vt_hash id;
    vt_status status;

    vt_header_id(header, &id);
    if (vt_heads_get(ask->light, &id, out)) {
        return VT_OK;
    }
    vt_ask_params(ask, &m);
    vt_json_put_hash(&m, "id", &id);
    vt_json_put_u64(&m, "count", 0);
    status = vt_ask_block(ask, &m, out, NULL, NULL);
    return status == VT_OK && !vt_hash_eq(&out->id, &id)
               ? vt_err_set(&ask->err, VT_E_CORRUPT,
                            "asked for one block it showed another")
               : status;
}
