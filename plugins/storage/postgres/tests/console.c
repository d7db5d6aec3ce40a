/* SPDX-License-Identifier: Apache-2.0
 *
 * console FOLDER [OPTION VALUE]...: opens a store for faults.py, and answers
 * each line of standard input with one line. A failure starts with "error".
 *
 *   put KEY VALUE, del KEY   commit this change
 *   fill COUNT SIZE          commits the keys 0 to COUNT - 1
 *   get KEY, count           read the held snapshot, or else a new one
 *   hold, release            begin and end the held snapshot
 *   stats
 */
#include <vt/plugin.h>
#include <vt/storage.h>

#include "base/bytes.h"
#include "base/status.h"
#include "config/option.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

extern const struct vt_plugin postgres_LTX_vt_plugin_v1;

static const struct vt_storage *table;
static struct vt_db *db;
static struct vt_db_tx *held;
static struct vt_err err = VT_ERR_INIT;

static vt_status fill(struct vt_db_tx *tx, long count, long size)
{
    static const uint8_t zeros[1 << 16];
    const struct vt_view value = {zeros, (size_t)size % sizeof zeros};
    vt_status status = VT_OK;

    for (long i = 0; i < count && status == VT_OK; i++) {
        char key[24];

        (void)snprintf(key, sizeof key, "%ld", i);
        status = table->put(tx, 0, vt_view_str(key), value);
    }
    return status;
}

static vt_status write_store(const char *verb, const char *a, const char *b)
{
    struct vt_db_tx *tx;
    vt_status status = table->begin(db, VT_TX_RW, &tx, &err);

    if (status != VT_OK) {
        return status;
    }
    if (strcmp(verb, "fill") == 0) {
        status = fill(tx, strtol(a, NULL, 10), strtol(b, NULL, 10));
    } else if (strcmp(verb, "del") == 0) {
        status = table->del(tx, 0, vt_view_str(a));
    } else {
        status = table->put(tx, 0, vt_view_str(a), vt_view_str(b));
    }
    if (status != VT_OK) {
        table->abort(tx);
        return status;
    }
    return table->commit(tx, VT_COMMIT_SYNC, &err);
}

static vt_status count_keys(struct vt_db_tx *tx, struct vt_buf *answer)
{
    struct vt_db_cursor *cursor = NULL;
    struct vt_view key = {NULL, 0};
    struct vt_view value;
    long count = 0;
    vt_status status = table->cursor(tx, 0, &cursor);

    if (status == VT_OK) {
        status = table->seek(cursor, key, &key, &value);
    }
    for (; status == VT_OK; count++) {
        status = table->step(cursor, 1, &key, &value);
    }
    table->cursor_close(cursor);
    return status == VT_E_NOTFOUND ? vt_buf_printf(answer, "%ld", count)
                                   : status;
}

static vt_status get(struct vt_db_tx *tx, const char *key,
                     struct vt_buf *answer)
{
    struct vt_view value;
    const vt_status status = table->get(tx, 0, vt_view_str(key), &value);

    if (status == VT_E_NOTFOUND) {
        return vt_buf_printf(answer, "none");
    }
    return status == VT_OK ? vt_buf_put(answer, value.ptr, value.len) : status;
}

/* An empty key counts the keys. */
static vt_status read_store(const char *key, struct vt_buf *answer)
{
    struct vt_db_tx *tx = held;
    vt_status status =
        held != NULL ? VT_OK : table->begin(db, VT_TX_RO, &tx, &err);

    if (status == VT_OK) {
        status = key[0] == '\0' ? count_keys(tx, answer) : get(tx, key, answer);
    }
    if (tx != held) {
        table->abort(tx);
    }
    return status;
}

static const char *next_word(char **line)
{
    const char *word = strsep(line, " \n");

    return word != NULL ? word : "";
}

static vt_status run(char *line, struct vt_buf *answer)
{
    const char *verb = next_word(&line);
    const char *first = next_word(&line);
    struct vt_sink sink;

    if (strcmp(verb, "get") == 0 || strcmp(verb, "count") == 0) {
        return read_store(first, answer);
    }
    if (strcmp(verb, "hold") == 0) {
        return table->begin(db, VT_TX_RO, &held, &err);
    }
    if (strcmp(verb, "release") == 0) {
        table->abort(held);
        held = NULL;
        return VT_OK;
    }
    if (strcmp(verb, "stats") == 0) {
        vt_buf_sink(answer, &sink);
        return table->stats(db, &sink);
    }
    return write_store(verb, first, next_word(&line));
}

static void reply(vt_status status, const char *answer)
{
    if (status != VT_OK) {
        (void)printf("error %s %s", vt_status_name(status), err.text);
    } else {
        for (answer = answer[0] != '\0' ? answer : "ok"; *answer; answer++) {
            (void)putchar(*answer == '\n' ? ' ' : *answer);
        }
    }
    (void)putchar('\n');
    (void)fflush(stdout);
    err = (struct vt_err)VT_ERR_INIT;
}

static const void *no_service(const struct vt_host *self, const char *id,
                              uint32_t min_size)
{
    (void)self;
    (void)id;
    (void)min_size;
    return NULL;
}

int main(int argc, char **argv)
{
    const struct vt_plugin *plugin = &postgres_LTX_vt_plugin_v1;
    const struct vt_host host = {.size = sizeof host, .service = no_service};
    struct vt_options *options = NULL;
    struct vt_cfg cfg;
    char line[256];
    vt_status status =
        vt_options_new("storage.postgres", plugin->keys, "/", &options, &err);

    table = VT_AT(struct vt_iface, plugin->ifaces, 0)->table;
    for (int i = 2; i + 1 < argc && status == VT_OK; i += 2) {
        status = vt_options_set(options, argv[i], argv[i + 1], "console", &err);
    }
    if (status == VT_OK) {
        vt_options_cfg(options, &cfg);
        status = table->open(&host, &cfg, argv[1], &db, &err);
    }
    reply(status, "");
    while (db != NULL && fgets(line, sizeof line, stdin) != NULL) {
        struct vt_buf answer = VT_BUF_INIT(1 << 20);

        status = run(line, &answer);
        reply(status, vt_buf_text(&answer));
        vt_buf_fini(&answer);
    }
    table->abort(held);
    table->close(db);
    vt_options_free(options);
    return 0;
}
