/* SPDX-License-Identifier: Apache-2.0
 *
 * tools.c - writes and reads the record of the tools that built a package.
 */
#include "config.h"

#include "modules/contracts/cli/tools.h"

#include "base/bytes.h"
#include "modules/contracts/cli/sdk.h"
#include "modules/contracts/contracts.h"

#include <errno.h>
#include <string.h>

/* Nodes of every release accept this member and ignore it, whereas they refuse
 * an interface with a new one. */
#define RECORD_KEY "language"
#define RECORD_START "vtchain "
#define RECORD_MAX 4096u
#define WORD_MAX 80u
#define LINE_BYTES_MAX (2 * (size_t)WORD_MAX + 2)
#define FILE_MAX (1u << 20)

struct tool {
    char name[WORD_MAX + 1], version[WORD_MAX + 1];
};

/* A word may end up in a command that a user copies into a shell. */
static void copy_word(const char *text, size_t len, char out[WORD_MAX + 1])
{
    static const char allowed[] =
        "abcdefghijklmnopqrstuvwxyz"
        "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789@/_.+:,=-";

    len = len < WORD_MAX ? len : WORD_MAX;
    for (size_t i = 0; i < len; i++) {
        out[i] = text[i];
        if (strchr(allowed, text[i]) == NULL) {
            out[i] = '_';
        }
    }
    out[len] = '\0';
}

/* Takes lines off *text up to one with two words. Returns 0 at the end. */
static int next_tool(const char **text, struct tool *out)
{
    while (**text != '\0') {
        const char *line = *text;
        const size_t len = strcspn(line, "\n");
        const size_t name_len = strcspn(line, " \n");

        *text += len + (line[len] == '\n');
        if (name_len > 0 && name_len + 1 < len) {
            copy_word(line, name_len, out->name);
            copy_word(line + name_len + 1, len - name_len - 1, out->version);
            return 1;
        }
    }
    return 0;
}

struct vt_json *vt_tools_of(const struct vt_json *interface)
{
    char record[RECORD_MAX + 1];
    const char *rest = record;
    struct vt_json *list = NULL;
    struct vt_json_maker m;
    struct tool tool;

    (void)snprintf(record, sizeof record, "%s",
                   vt_json_text_or(interface, "methods[0]." RECORD_KEY, ""));
    vt_json_begin_array(&m);
    while (strncmp(record, RECORD_START, strlen(RECORD_START)) == 0 &&
           next_tool(&rest, &tool)) {
        vt_json_put_object(&m, NULL, AS_TEXT("name", tool.name),
                           AS_TEXT("version", tool.version));
    }
    (void)vt_json_end(&m, &list);
    return list;
}

static void put_methods(struct vt_json_maker *m, const struct vt_json *methods,
                        const char *record)
{
    const struct vt_json *first = vt_json_item(methods, 0);

    vt_json_open_array(m, "methods");
    vt_json_open_object(m, NULL);
    for (size_t i = 0; i < vt_json_count(first); i++) {
        const char *key = NULL;
        const struct vt_json *value = vt_json_member(first, i, &key);

        if (strcmp(key, RECORD_KEY) != 0) {
            vt_json_put(m, key, value);
        }
    }
    if (record != NULL) {
        vt_json_put_text(m, RECORD_KEY, record);
    }
    vt_json_close(m);
    for (size_t i = 1; i < vt_json_count(methods); i++) {
        vt_json_put(m, NULL, vt_json_item(methods, i));
    }
    vt_json_close(m);
}

struct vt_json *vt_tools_replace(const struct vt_json *interface,
                                 const char *record)
{
    struct vt_json *copy = NULL;
    struct vt_json_maker m;

    vt_json_begin(&m);
    for (size_t i = 0; i < vt_json_count(interface); i++) {
        const char *key = NULL;
        const struct vt_json *value = vt_json_member(interface, i, &key);

        if (strcmp(key, "methods") == 0 && vt_json_count(value) > 0) {
            put_methods(&m, value, record);
        } else {
            vt_json_put(&m, key, value);
        }
    }
    (void)vt_json_end(&m, &copy);
    return copy;
}

/* One hash stands for the lines that do not fit. */
static void write_record(const char *lines, struct vt_buf *out)
{
    char digest[2 * VT_HASH_LEN + 1];
    struct vt_hash hash;
    struct tool tool;

    (void)vt_buf_printf(out, RECORD_START PACKAGE_VERSION);
    while (out->len + 2 * LINE_BYTES_MAX <= RECORD_MAX &&
           next_tool(&lines, &tool)) {
        (void)vt_buf_printf(out, "\n%s %s", tool.name, tool.version);
    }
    if (*lines != '\0') {
        vt_hash_plain(lines, strlen(lines), &hash);
        vt_hex_encode(hash.b, VT_HASH_LEN, digest);
        (void)vt_buf_printf(out, "\nfurther-tools %.16s", digest);
    }
}

static int add_record(struct vt_cli *cli, const char *record,
                      struct vt_buf *interface)
{
    SCOPED_BUF text = VT_BUF_INIT(4 * (size_t)VT_INTERFACE_MAX);
    SCOPED_JSON before = NULL;
    SCOPED_JSON after = NULL;

    if (vt_json_parse(vt_buf_view(interface), interface->len, &before, NULL) ==
        VT_OK) {
        after = vt_tools_replace(before, record);
    }
    if (after == NULL || vt_json_print(after, 0, &text) != VT_OK) {
        return vt_cli_no_memory(cli);
    }
    if (text.len > VT_INTERFACE_MAX) {
        vt_cli_note(cli, "warning: the interface is too large to record the "
                         "tools as well; note their versions yourself");
        return 0;
    }
    vt_buf_clear(interface);
    return vt_buf_put(interface, text.data, text.len) == VT_OK
               ? 0
               : vt_cli_no_memory(cli);
}

int vt_tools_record(struct vt_cli *cli, const char *out_dir,
                    struct vt_buf *interface)
{
    SCOPED_BUF lines = VT_BUF_INIT(FILE_MAX);
    SCOPED_BUF record = VT_BUF_INIT(RECORD_MAX + 1);
    char path[PATH_MAX];
    int error;

    if (vt_sdk_path(cli, path, out_dir, "tools") != 0) {
        return cli->exit_code;
    }
    /* The SDKs of earlier releases write no such file. */
    error = vt_file_read(path, &lines);
    if (error != 0 && error != ENOENT) {
        return vt_cli_bad_input(cli, "%s: %s", path, strerror(error));
    }
    write_record(vt_buf_text(&lines), &record);
    return add_record(cli, vt_buf_text(&record), interface);
}
