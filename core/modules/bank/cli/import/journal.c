/* SPDX-License-Identifier: Apache-2.0
 *
 * journal.c - see journal.h. Records are applied by the same code when they are
 * made and when they are read again.
 */
#include "modules/bank/cli/import/journal.h"

#include "base/bytes.h"
#include "base/file.h"
#include "base/status.h"
#include "base/text.h"
#include "json/json.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <unistd.h>

#define FILE_MAX ((size_t)1 << 30)
#define RECORD_MAX (4 * (size_t)VT_TX_MAX)

static const char *const states[] = {"pending", "done", "failed", "void"};

void vt_import_row_id(uint16_t kind, struct vt_view payload, uint32_t copy,
                      struct vt_hash *out)
{
    uint8_t head[6] = {0};
    const struct vt_view parts[] = {vt_view_of(head, sizeof head), payload};

    vt_put_u16(head, kind);
    vt_put_u32(head + 2, copy);
    vt_hash_tagged("VTC/import-row/1", parts, 2, out);
}

static const char *keep_text(struct vt_import_journal *j,
                             const struct vt_json *record, const char *key)
{
    const char *text = vt_json_text_or(record, key, "");

    return vt_arena_dup(&j->arena, text, strlen(text) + 1);
}

static void apply_source(struct vt_import_source *source,
                         const struct vt_json *record)
{
    source->rows = vt_json_u64_or(record, "source.rows", 0);
    (void)snprintf(source->path, sizeof source->path, "%s",
                   vt_json_text_or(record, "source.path", ""));
    (void)snprintf(source->notes, sizeof source->notes, "%s",
                   vt_json_text_or(record, "source.notes", ""));
    (void)snprintf(source->stamp, sizeof source->stamp, "%s",
                   vt_json_text_or(record, "source.stamp", ""));
}

static vt_status apply_attempt(struct vt_import_journal *j,
                               const struct vt_json *record,
                               struct vt_attempt **out)
{
    const char *hex = vt_json_text_or(record, "raw", "");
    const size_t len = strlen(hex) / 2;
    struct vt_attempt *a = vt_arena_alloc(&j->arena, sizeof *a + len);
    struct vt_hash id;
    vt_status status;

    if (a == NULL || (a->notes = keep_text(j, record, "notes")) == NULL) {
        return VT_E_NOMEM;
    }
    if (vt_hex_decode(hex, strlen(hex), (uint8_t *)(a + 1), len) != 0 ||
        vt_tx_decode(vt_view_of(a + 1, len), &a->tx, NULL) != VT_OK ||
        vt_json_get_hash(record, "id", &id, NULL) != VT_OK ||
        !vt_hash_eq(&id, &a->tx.id) || vt_map_get(j->by_id, id.b) != NULL) {
        return VT_E_INVALID;
    }
    a->line = (uint32_t)vt_json_u64_or(record, "line", 0);
    a->copy = (uint32_t)vt_json_u64_or(record, "copy", 0);
    a->signed_height = vt_json_u64_or(record, "signed_height", 0);
    a->time_ms = vt_json_u64_or(record, "time_ms", 0);
    a->fee = a->text = "";
    a->ran = id;
    if (vt_json_at(record, "source") != NULL) {
        apply_source(&j->source, record);
    }
    vt_import_row_id(a->tx.kind, a->tx.payload, a->copy, &a->row);
    a->earlier = vt_map_get(j->by_row, a->row.b);
    *out = a;
    status = vt_map_put(j->by_id, id.b, a, NULL);
    return status != VT_OK ? status : vt_map_put(j->by_row, a->row.b, a, NULL);
}

static vt_status apply_outcome(struct vt_import_journal *j,
                               const struct vt_json *record)
{
    const char *state = vt_json_text_or(record, "state", "");
    const char *fee = keep_text(j, record, "fee");
    const char *text = keep_text(j, record, "text");
    struct vt_attempt *a = NULL;
    struct vt_hash id;

    if (fee == NULL || text == NULL) {
        return VT_E_NOMEM;
    }
    if (vt_json_get_hash(record, "id", &id, NULL) == VT_OK) {
        a = vt_map_get(j->by_id, id.b);
    }
    if (vt_json_at(record, "ran") != NULL &&
        vt_json_get_hash(record, "ran", &id, NULL) != VT_OK) {
        return VT_E_INVALID;
    }
    for (int s = VT_ATTEMPT_DONE; a != NULL && s <= VT_ATTEMPT_VOID; s++) {
        if (strcmp(state, states[s]) == 0) {
            a->state = (enum vt_attempt_state)s;
            a->height = vt_json_u64_or(record, "height", 0);
            a->ran = id;
            a->fee = fee;
            a->text = text;
            return VT_OK;
        }
    }
    return VT_E_INVALID;
}

static vt_status apply(struct vt_import_journal *j,
                       const struct vt_json *record, struct vt_attempt **out)
{
    return vt_json_at(record, "raw") != NULL ? apply_attempt(j, record, out)
                                             : apply_outcome(j, record);
}

static vt_status fail(const struct vt_import_journal *j, vt_status status,
                      struct vt_err *err)
{
    return vt_err_set(err, status == VT_E_LIMIT ? status : VT_E_IO,
                      "the journal cannot be used: %s: %s",
                      status == VT_E_IO      ? strerror(errno)
                      : status == VT_E_LIMIT ? "it is full"
                                             : vt_status_text(status),
                      j->path);
}

/* A last line without its end was cut off by a crash. It was never durable, so
 * its transaction was never sent. */
static vt_status apply_lines(struct vt_import_journal *j, struct vt_view text,
                             struct vt_err *err)
{
    struct vt_view line;

    while (text.len > 0 && text.ptr[text.len - 1] != '\n') {
        text.len--;
    }
    j->size = text.len;
    for (size_t number = 1; vt_text_next_line(&text, &line); number++) {
        struct vt_json *record = NULL;
        struct vt_attempt *added = NULL;
        vt_status status = vt_json_parse(line, RECORD_MAX, &record, NULL);

        if (status == VT_OK) {
            status = apply(j, record, &added);
        }
        vt_json_free(record);
        if (status == VT_E_INVALID) {
            return vt_err_set(err, VT_E_CORRUPT, "line %zu is damaged", number);
        }
        if (status != VT_OK) {
            return fail(j, status, err);
        }
    }
    return VT_OK;
}

vt_status vt_import_journal_read(struct vt_import_journal *j, const char *path,
                                 struct vt_err *err)
{
    static const uint8_t seed[16]; /* The keys are hashes already. */
    struct vt_buf text = VT_BUF_INIT(FILE_MAX);
    vt_status status;

    *j = (struct vt_import_journal){
        .fd = -1,
        .by_id = vt_map_new(VT_HASH_LEN, VT_JOURNAL_ATTEMPTS_MAX, seed),
        .by_row = vt_map_new(VT_HASH_LEN, VT_JOURNAL_ATTEMPTS_MAX, seed),
        .unsaved = VT_BUF_INIT(FILE_MAX)};
    (void)snprintf(j->path, sizeof j->path, "%s", path);
    vt_arena_init(&j->arena, 2 * FILE_MAX - 1);
    if (j->by_id == NULL || j->by_row == NULL) {
        return fail(j, VT_E_NOMEM, err);
    }
    errno = vt_file_read(path, &text);
    status = errno == 0 || errno == ENOENT
                 ? apply_lines(j, vt_buf_view(&text), err)
                 : fail(j, VT_E_IO, err);
    vt_buf_fini(&text);
    return status;
}

/* The file and the folders above it may be new. An ancestor that cannot be
 * opened is not one that this user has just made. */
static int sync_folders(const char *path)
{
    char folder[PATH_MAX];
    int is_synced = 1;

    (void)snprintf(folder, sizeof folder, "%s", path);
    for (char *end; is_synced && (end = strrchr(folder, '/')) != NULL;) {
        int fd;

        *end = '\0';
        fd = open(folder, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
        if (fd >= 0) {
            is_synced = fsync(fd) == 0 || errno == EINVAL || errno == EROFS;
            (void)close(fd);
        }
    }
    return is_synced;
}

vt_status vt_import_journal_attach(struct vt_import_journal *j,
                                   struct vt_err *err)
{
    j->fd = open(j->path, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600);
    /* A killed import may have written records that are not durable yet. */
    return j->fd >= 0 && ftruncate(j->fd, (off_t)j->size) == 0 &&
                   fsync(j->fd) == 0 && sync_folders(j->path)
               ? VT_OK
               : fail(j, VT_E_IO, err);
}

void vt_import_journal_close(struct vt_import_journal *j)
{
    if (j->fd >= 0) {
        (void)close(j->fd);
    }
    vt_map_free(j->by_id);
    vt_map_free(j->by_row);
    vt_buf_fini(&j->unsaved);
    vt_arena_fini(&j->arena);
    *j = (struct vt_import_journal){.fd = -1};
}

static vt_status append(struct vt_import_journal *j, struct vt_json_maker *m,
                        struct vt_attempt **out, struct vt_err *err)
{
    struct vt_json *record = NULL;
    vt_status status = vt_json_end(m, &record);

    if (status == VT_OK) {
        status = apply(j, record, out);
    }
    if (status == VT_OK) {
        status = vt_json_print(record, 0, &j->unsaved);
        status = status != VT_OK ? status : vt_buf_put_u8(&j->unsaved, '\n');
        j->unsaved.failed = status;
    }
    vt_json_free(record);
    return status == VT_OK ? VT_OK : fail(j, status, err);
}

vt_status vt_import_journal_add(struct vt_import_journal *j,
                                const struct vt_attempt *given,
                                const struct vt_import_source *source,
                                struct vt_view raw, struct vt_attempt **out,
                                struct vt_err *err)
{
    struct vt_json_maker m;
    struct vt_tx tx;
    const vt_status status = vt_tx_decode(raw, &tx, err);

    if (status != VT_OK) {
        return status;
    }
    /* The outcome must fit too, or the file could not be read again. */
    if (j->size + j->unsaved.len > FILE_MAX / 2) {
        return fail(j, VT_E_LIMIT, err);
    }
    vt_json_begin(&m);
    vt_json_put_hash(&m, "id", &tx.id);
    vt_json_put_u64(&m, "line", given->line);
    vt_json_put_u64(&m, "copy", given->copy);
    vt_json_put_u64(&m, "signed_height", given->signed_height);
    vt_json_put_u64(&m, "time_ms", given->time_ms);
    if (given->notes[0] != '\0') {
        vt_json_put_text(&m, "notes", given->notes);
    }
    if (source->rows != j->source.rows ||
        strcmp(source->path, j->source.path) != 0 ||
        strcmp(source->stamp, j->source.stamp) != 0 ||
        strcmp(source->notes, j->source.notes) != 0) {
        vt_json_open_object(&m, "source");
        vt_json_put_u64(&m, "rows", source->rows);
        vt_json_put_text(&m, "path", source->path);
        vt_json_put_text(&m, "notes", source->notes);
        vt_json_put_text(&m, "stamp", source->stamp);
        vt_json_close(&m);
    }
    vt_json_put_hex(&m, "raw", raw);
    return append(j, &m, out, err);
}

vt_status vt_import_journal_settle(struct vt_import_journal *j,
                                   struct vt_attempt *attempt,
                                   const struct vt_attempt *outcome,
                                   struct vt_err *err)
{
    struct vt_json_maker m;

    vt_json_begin(&m);
    vt_json_put_hash(&m, "id", &attempt->tx.id);
    vt_json_put_text(&m, "state", states[outcome->state]);
    if (!vt_hash_is_zero(&outcome->ran) &&
        !vt_hash_eq(&outcome->ran, &attempt->tx.id)) {
        vt_json_put_hash(&m, "ran", &outcome->ran);
    }
    vt_json_put_u64(&m, "height", outcome->height);
    vt_json_put_text(&m, "fee", outcome->fee);
    vt_json_put_text(&m, "text", outcome->text);
    return append(j, &m, &attempt, err);
}

vt_status vt_import_journal_save(struct vt_import_journal *j,
                                 struct vt_err *err)
{
    struct vt_buf *unsaved = &j->unsaved;
    size_t at = 0;

    if (unsaved->failed != VT_OK) {
        return fail(j, unsaved->failed, err);
    }
    while (at < unsaved->len) {
        const ssize_t written =
            write(j->fd, unsaved->data + at, unsaved->len - at);

        if (written < 0 && errno != EINTR) {
            break;
        }
        at += written < 0 ? 0 : (size_t)written;
    }
    if (at < unsaved->len || (at > 0 && fdatasync(j->fd) != 0)) {
        unsaved->failed = VT_E_IO;
        return fail(j, VT_E_IO, err);
    }
    j->size += at;
    vt_buf_clear(unsaved);
    return VT_OK;
}

struct vt_attempt *vt_import_journal_find(const struct vt_import_journal *j,
                                          const struct vt_hash *row)
{
    struct vt_attempt *newest[VT_ATTEMPT_VOID + 1] = {NULL};

    for (struct vt_attempt *a = vt_map_get(j->by_row, row->b); a != NULL;
         a = a->earlier) {
        if (newest[a->state] == NULL) {
            newest[a->state] = a;
        }
    }
    return newest[VT_ATTEMPT_DONE] != NULL      ? newest[VT_ATTEMPT_DONE]
           : newest[VT_ATTEMPT_PENDING] != NULL ? newest[VT_ATTEMPT_PENDING]
                                                : newest[VT_ATTEMPT_FAILED];
}

struct vt_attempt *vt_import_journal_next(const struct vt_import_journal *j,
                                          size_t *position)
{
    void *attempt = NULL;

    return vt_map_next(j->by_id, position, NULL, &attempt) ? attempt : NULL;
}
