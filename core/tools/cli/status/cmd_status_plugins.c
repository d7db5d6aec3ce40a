/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_status_plugins.c - which plugins the nodes run, and who runs another file
 * than most.
 */
#include "base/alloc.h"
#include "cli/node.h"
#include "cli/plugins.h"
#include "cli/table.h"

#include <stdlib.h>
#include <string.h>

struct row {
    const struct vt_json *json;
    const char *id, *sha256, *node; /* inside json */
    int is_here, differs;
};

static int by_file(const void *a, const void *b)
{
    const struct row *x = a;
    const struct row *y = b;
    int order = strcmp(x->id, y->id);

    if (order == 0) {
        order = strcmp(x->sha256, y->sha256);
    }
    return order != 0 ? order : strcmp(x->node, y->node);
}

static int same_plugin(const struct row *x, const struct row *y)
{
    return strcmp(x->id, y->id) == 0;
}

/* Rows of one plugin, files in a row. What most have is right; when as many
 * have another file, what this node has. */
static void compare(struct row *rows, size_t count)
{
    size_t best = 0;
    size_t best_weight = 0;

    for (size_t i = 0; i < count;) {
        size_t end = i;
        size_t weight = 0;

        while (end < count && strcmp(rows[end].sha256, rows[i].sha256) == 0) {
            weight += 2 + (size_t)rows[end].is_here;
            end++;
        }
        if (weight > best_weight) {
            best = i;
            best_weight = weight;
        }
        i = end;
    }
    for (size_t i = 0; i < count; i++) {
        rows[i].differs = strcmp(rows[i].sha256, rows[best].sha256) != 0;
    }
}

static void put_row(struct vt_json_maker *m, const struct row *row)
{
    static const char *const keys[] = {"node",      "here",          "id",
                                       "version",   "protocol",      "sha256",
                                       "publisher", "publisher_key", "trouble"};
    char file[17] = "";

    vt_json_open_object(m, NULL);
    for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++) {
        vt_json_put(m, keys[i], vt_json_at(row->json, keys[i]));
    }
    (void)snprintf(file, sizeof file, "%.16s", row->sha256);
    vt_json_put_text(m, "file", file);
    vt_json_put_bool(m, "differs", row->differs);
    vt_json_close(m);
}

/* Sorted by plugin, with `differs`. Returns how many differ. */
static size_t judge(const struct vt_json *answer, struct row *rows,
                    struct vt_json_maker *m)
{
    const size_t count = vt_json_count(answer);
    size_t differing = 0;

    for (size_t i = 0; i < count; i++) {
        const struct vt_json *json = vt_json_item(answer, i);

        rows[i].json = json;
        rows[i].id = vt_json_text_or(json, "id", "");
        rows[i].sha256 = vt_json_text_or(json, "sha256", "");
        rows[i].node = vt_json_text_or(json, "node", "");
        (void)vt_json_get_bool(json, "here", &rows[i].is_here, NULL);
    }
    qsort(rows, count, sizeof *rows, by_file);
    for (size_t i = 0; i < count;) {
        size_t end = i;

        while (end < count && same_plugin(&rows[end], &rows[i])) {
            end++;
        }
        compare(&rows[i], end - i);
        i = end;
    }
    for (size_t i = 0; i < count; i++) {
        put_row(m, &rows[i]);
        differing += (size_t)rows[i].differs;
    }
    return differing;
}

static int print(struct vt_cli *cli, struct vt_json_maker *m, size_t differing)
{
    static const struct vt_column columns[] = {
        {"PLUGIN", "id", 0},       {"NODE", "node", 0},
        {"VERSION", "version", 0}, {"PROTOCOL", "protocol", 1},
        {"FILE", "file", 0},       {"PUBLISHER", "publisher", 0},
        {"DIFFERS", "differs", 0}};
    const int code =
        vt_cli_show_rows(cli, 0, m, VT_COLUMNS(columns), "no plugins");

    if (differing > 0) {
        vt_cli_note(cli, "%zu plugin files differ from those of most nodes",
                    differing);
    }
    return code;
}

int vt_cmd_status_plugins(struct vt_cli *cli)
{
    SCOPED_JSON answer = NULL;
    struct vt_json_maker m;
    struct row *rows;
    size_t differing;
    int code = vt_cli_call(cli, "plugin.list", NULL, 0, &answer);

    if (code != 0) {
        return code;
    }
    rows = vt_alloc_array(vt_json_count(answer) + 1, sizeof *rows);
    if (rows == NULL) {
        return vt_cli_no_memory(cli);
    }
    vt_json_begin_array(&m);
    differing = judge(answer, rows, &m);
    vt_free(rows);
    return print(cli, &m, differing);
}
