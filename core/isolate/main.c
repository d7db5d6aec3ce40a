/* SPDX-License-Identifier: Apache-2.0
 *
 * main.c - vtchain-plugin-host: one plugin in a process of its own, for the
 * node that started it. Nobody else has a use for it.
 */
#include "config.h"

#include "base/bytes.h"
#include "base/hash.h"
#include "base/log.h"
#include "base/status.h"
#include "isolate/box.h"
#include "isolate/describe.h"
#include "isolate/image.h"
#include "isolate/reach.h"
#include "isolate/serve.h"

#include <malloc.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <time.h>
#include <unistd.h>

#define EXIT_USAGE 2
#define EXIT_NO_SENSE 3 /* the other side speaks otherwise */
#define TEXT_MAX 4096u
#define LINE_MAX_BYTES 1024u
#define LINES_MAX 200u /* of one question */
#define OPTIONS_MAX 256u

/* Log lines of one question; those beyond the limit are lost. */
static uint32_t lines;

/* Between whatever else is being written: in one piece. */
static void send_line(void *ctx, uint32_t level, const char *subsystem,
                      const char *line)
{
    const struct vt_talk *talk = ctx;
    uint8_t bytes[16 + LINE_MAX_BYTES];
    size_t len = strnlen(line, LINE_MAX_BYTES);

    (void)subsystem; /* the node knows who this is */
    if (lines++ >= LINES_MAX) {
        return;
    }
    vt_put_u32(bytes, (uint32_t)(8 + len));
    vt_put_u32(bytes + 4, VT_TALK_LOG);
    vt_put_u32(bytes + 8, level);
    vt_put_u32(bytes + 12, (uint32_t)len);
    memcpy(bytes + 16, line, len);
    (void)send(talk->fd, bytes, 16 + len, MSG_NOSIGNAL);
}

/* ---- loading ------------------------------------------------------------- */

struct order {
    const char *host_name, *chain_name, *log_level;
    enum vt_plugin_kind kind;
    uint64_t memory_max_bytes;
    uint32_t validate, schemes, accepts_version_3;
};

static void read_order(struct vt_rd *rd, struct vt_arena *texts,
                       struct order *out)
{
    const char *version = vt_image_get_text(rd, texts, TEXT_MAX);

    out->host_name = vt_image_get_text(rd, texts, TEXT_MAX);
    out->chain_name = vt_image_get_text(rd, texts, TEXT_MAX);
    out->log_level = vt_image_get_text(rd, texts, TEXT_MAX);
    out->kind = (enum vt_plugin_kind)vt_rd_u32(rd);
    out->memory_max_bytes = vt_rd_u64(rd);
    out->validate = vt_rd_u32(rd);
    out->schemes = vt_rd_u32(rd);
    out->accepts_version_3 = vt_rd_u32(rd);
    rd->failed =
        rd->failed || version == NULL ||
        strcmp(version, PACKAGE_VERSION) != 0 || out->log_level == NULL ||
        out->schemes > 8 ||
        (out->kind != VT_KIND_CONSENSUS && out->kind != VT_KIND_SETTLEMENT);
}

/* The node has checked the file and whose it is. */
static vt_status load_one(struct vt_registry *registry, struct vt_rd *rd,
                          struct vt_arena *texts, enum vt_plugin_kind kind,
                          const struct vt_module **out, struct vt_err *err)
{
    const char *stem = vt_image_get_text(rd, texts, TEXT_MAX);
    const char *path = vt_image_get_text(rd, texts, TEXT_MAX);

    if (stem == NULL || path == NULL) {
        return vt_err_set(err, VT_E_INVALID, "no plugin is named");
    }
    return path[0] == '\0' ? vt_registry_load(registry, stem, kind, out, err)
                           : vt_registry_load_file(registry, path, out, err);
}

static vt_status load_all(struct vt_served *s, struct vt_rd *rd,
                          struct vt_arena *texts, const struct order *order,
                          struct vt_err *err)
{
    struct vt_registry_policy policy = {.validate = order->validate,
                                        .trust_any_owner = 1};
    struct vt_registry *registry;
    vt_status status = vt_registry_new(&policy, &registry, err);

    if (status == VT_OK) {
        status = load_one(registry, rd, texts, s->kind, &s->module, err);
    }
    if (status == VT_OK && !vt_module_offers(s->module, s->kind)) {
        status = vt_err_set(err, VT_E_UNSUPPORTED,
                            "plugin %s offers no %s: name another plugin",
                            s->module->stem, vt_plugin_kind_name(s->kind));
    }
    if (status == VT_OK && s->kind == VT_KIND_SETTLEMENT) {
        status = vt_module_check_anchors(s->module, err);
        s->module = status == VT_OK ? s->module : NULL;
    }
    s->schemes.accepts_version_3 = order->accepts_version_3 != 0;
    for (uint32_t i = 0; i < order->schemes && status == VT_OK; i++) {
        const struct vt_module *scheme;

        status = load_one(registry, rd, texts, VT_KIND_SIGNATURE, &scheme, err);
        if (status == VT_OK) {
            s->schemes.scheme[s->schemes.count++] = scheme->signature;
        }
    }
    return status;
}

/* The files that load_all() is about to read. */
static vt_status wall_files(const struct vt_rd *rd, struct vt_arena *texts,
                            const struct order *order, struct vt_err *err)
{
    const int rules = vt_reach_begin();
    struct vt_rd look = *rd;

    for (uint32_t i = 0; i <= order->schemes && !look.failed; i++) {
        const char *stem = vt_image_get_text(&look, texts, TEXT_MAX);
        const char *path = vt_image_get_text(&look, texts, TEXT_MAX);

        vt_reach_add(rules, stem == NULL || path == NULL ? "" : path);
    }
    return vt_reach_end(rules, err);
}

static void count_tested(struct vt_served *s)
{
    struct vt_metric_row row;

    while (vt_metric_get(s->tested + 1, &row)) {
        s->tested++;
    }
}

static uint64_t clock_ns(clockid_t clock)
{
    struct timespec now;

    (void)clock_gettime(clock, &now);
    return (uint64_t)now.tv_sec * 1000000000u + (uint64_t)now.tv_nsec;
}

static uint64_t mono_ns(void *ctx)
{
    (void)ctx;
    return clock_ns(CLOCK_MONOTONIC);
}

static int64_t wall_ms(void *ctx)
{
    (void)ctx;
    return (int64_t)(clock_ns(CLOCK_REALTIME) / 1000000u);
}

static vt_status load(struct vt_served *s, struct vt_rd *rd, struct vt_err *err)
{
    /* for the names, which the plugin may keep */
    static struct vt_arena texts = {.max_bytes = 1u << 20};
    struct vt_host_args args = {.schemes = &s->schemes,
                                .mono_ns = mono_ns,
                                .wall_ms = wall_ms,
                                .net = {vt_serve_net, s}};
    struct order order;
    struct vt_hash warm;
    vt_status status;

    read_order(rd, &texts, &order);
    if (rd->failed) {
        return vt_err_set(err, VT_E_UNSUPPORTED,
                          "vtchain-plugin-host is of another release than the "
                          "node: install both from one");
    }
    s->kind = order.kind;
    args.kind = order.kind;
    status = vt_log_set_levels(order.log_level, err);
    if (status == VT_OK) {
        status = wall_files(rd, &texts, &order, err);
    }
    if (status == VT_OK) {
        status = vt_box_for_loading(err);
    }
    if (status == VT_OK) {
        status = load_all(s, rd, &texts, &order, err);
    }
    if (status == VT_OK) {
        count_tested(s);
        args.module = s->module;
        args.host_name = order.host_name;
        args.chain_name = order.chain_name;
        s->host = vt_host_new(&args);
        /* OpenSSL looks for what it needs when it is asked first */
        vt_hash_plain("", 0, &warm);
        status = s->host == NULL ? VT_E_NOMEM
                                 : vt_box_for_work(order.memory_max_bytes, err);
    }
    return status;
}

/* ---- options ------------------------------------------------------------- */

static const struct vt_served_value *value_at(const struct vt_cfg *cfg,
                                              uint32_t index)
{
    static const struct vt_served_value none = {0, {(const uint8_t *)"", 0}};
    const struct vt_served *s = cfg->ctx;

    return index < s->value_count ? &s->values[index] : &none;
}

static int64_t cfg_i64(const struct vt_cfg *cfg, uint32_t index)
{
    return (int64_t)value_at(cfg, index)->number;
}

static uint64_t cfg_u64(const struct vt_cfg *cfg, uint32_t index)
{
    return value_at(cfg, index)->number;
}

static struct vt_view cfg_bytes(const struct vt_cfg *cfg, uint32_t index)
{
    return value_at(cfg, index)->bytes;
}

static int take_options(struct vt_served *s, struct vt_rd *rd)
{
    uint32_t count = vt_rd_u32(rd);

    if (s->cs != NULL || s->st != NULL || count > OPTIONS_MAX) {
        return 0;
    }
    s->value_count = 0;
    vt_arena_fini(&s->values_arena);
    s->values =
        vt_arena_alloc(&s->values_arena, (count + 1u) * sizeof *s->values);
    for (uint32_t i = 0; i < count && s->values != NULL; i++) {
        struct vt_view bytes;
        uint8_t *copy;

        s->values[i].number = vt_rd_u64(rd);
        bytes = vt_rd_var(rd, UINT32_MAX);
        copy = vt_arena_alloc(&s->values_arena, bytes.len + 1);
        if (copy == NULL) {
            return 0;
        }
        if (bytes.len > 0) {
            memcpy(copy, bytes.ptr, bytes.len);
        }
        s->values[i].bytes = vt_view_of(copy, bytes.len);
        s->value_count = i + 1;
    }
    vt_serve_answer(s, VT_OK, NULL);
    return s->values != NULL && vt_rd_end(rd);
}

/* ---- serving ------------------------------------------------------------- */

static int do_load(struct vt_served *s, struct vt_rd *rd)
{
    struct vt_err err = VT_ERR_INIT;
    /* a node that asks again asks for the same */
    vt_status status = s->module != NULL ? VT_OK : load(s, rd, &err);

    vt_serve_answer(s, status, &err);
    if (status == VT_OK) {
        vt_describe_put(&s->talk.out, s->module, s->kind);
    }
    return 1;
}

static int serve(struct vt_served *s, uint32_t kind, struct vt_rd *rd)
{
    if (kind == VT_TALK_LOAD) {
        return do_load(s, rd);
    }
    if (s->module == NULL) {
        return 0;
    }
    if (kind == VT_TALK_OPTIONS) {
        return take_options(s, rd);
    }
    return s->kind == VT_KIND_CONSENSUS ? vt_serve_consensus(s, kind, rd)
                                        : vt_serve_settlement(s, kind, rd);
}

int main(int argc, char **argv)
{
    static struct vt_served served;
    struct vt_err err = VT_ERR_INIT;
    struct vt_rd question;
    uint32_t kind;

    if (argc != 2 || strspn(argv[1], "0123456789") != strlen(argv[1])) {
        (void)fprintf(stderr, "vtchain-plugin-host is started by a node whose "
                              "chain has isolation = process\n");
        return EXIT_USAGE;
    }
    if (vt_box_begin(strtol(argv[1], NULL, 10), &err) != VT_OK) {
        return EXIT_FAILURE;
    }
    (void)mallopt(M_ARENA_MAX, 1);
    vt_registry_set_builtins(vt_builtin_plugins);
    vt_talk_init(&served.talk, VT_BOX_SOCKET, VT_TALK_ASK_MAX,
                 VT_TALK_ANSWER_MAX);
    vt_arena_init(&served.values_arena, 1u << 22);
    served.cfg = (struct vt_cfg){.size = VT_UPTO(struct vt_cfg, bytes),
                                 .ctx = &served,
                                 .i64 = cfg_i64,
                                 .u64 = cfg_u64,
                                 .bytes = cfg_bytes};
    vt_log_set_sink(send_line, &served.talk);
    while (vt_talk_receive(&served.talk, 0, &kind, &question) == VT_OK) {
        lines = 0;
        if (!serve(&served, kind, &question)) {
            _exit(EXIT_NO_SENSE);
        }
        if (vt_talk_send(&served.talk) != VT_OK) {
            break;
        }
    }
    _exit(EXIT_SUCCESS);
}
