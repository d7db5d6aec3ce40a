/* SPDX-License-Identifier: Apache-2.0
 *
 * commands.c - the options that every command has, and the rows of all groups
 * as one table.
 */
#include "cli/commands.h"

#include "cli/extension.h"

#include <assert.h>
#include <string.h>

const struct vt_cli_option vt_cli_globals[] = {
    FLAG("json", "print one JSON value on stdout, also for errors"),
    STRING("node", "ENDPOINT",
           "node to ask: [https://]host:port[/prefix], a list of those with "
           "commas, unix:/path or the name of a "
           "context; "
           "VTCHAIN_NODE, the current context or 127.0.0.1:7201 by default"),
    PATH("token_file", "FILE", VT_COMPLETE_FILE,
         "file with a bearer token for the node's API"),
    PATH("tls_ca", "FILE", VT_COMPLETE_FILE,
         "CA of the node's certificate, instead of the system's"),
    PATH("tls_cert", "FILE", VT_COMPLETE_FILE, "client certificate"),
    PATH("tls_key", "FILE", VT_COMPLETE_FILE,
         "private key of the client certificate"),
    PATH("tls_password_file", "FILE", VT_COMPLETE_FILE,
         "file whose first line decrypts that key"),
    FLAG("allow_stale", "accept answers from a node that lags or has halted"),
    FLAG("no_color", "disable colour, even on a terminal"),
    FLAG("quiet", "suppress notes and progress on stderr"),
    FLAG("verbose", "log each request and its duration on stderr"),
    FLAG("help", "show help for the command"),
    FLAG("version", "show the version"),
    {.value = NULL}};

#define ROWS_MAX 1024u

/* Returns a copy of the row that also has the option. */
static const struct vt_cli_command *with_option(
    const struct vt_cli_command *row, const struct vt_cli_option *option)
{
    static struct vt_cli_command
        copies[VT_CLI_EXTENSIONS_MAX * VT_CLI_EXTENSION_OPTIONS_MAX];
    static size_t used;
    struct vt_cli_command *copy = &copies[used++];
    size_t count = 0;

    while (row->options[count].key.name != NULL) {
        count++;
    }
    assert(count < VT_CLI_ROW_OPTIONS_MAX);
    *copy = *row;
    copy->options[count] = *option;
    return copy;
}

static const struct vt_cli_command *extend(const struct vt_cli_command *row)
{
    for (size_t i = 0; vt_cli_extensions[i] != NULL; i++) {
        const struct vt_cli_extension *e = vt_cli_extensions[i];

        for (size_t k = 0; k < VT_CLI_EXTENSION_OPTIONS_MAX; k++) {
            if (e->options[k].command != NULL &&
                strcmp(e->options[k].command, row->path) == 0) {
                row = with_option(row, &e->options[k].option);
            }
        }
    }
    return row;
}

static void collect(const struct vt_cli_command **rows)
{
    size_t count = 0;

    for (size_t i = 0; vt_cli_groups[i] != NULL; i++) {
        for (const struct vt_cli_command *c = vt_cli_groups[i]; c->path != NULL;
             c++) {
            assert(count < ROWS_MAX);
            rows[count++] = extend(c);
        }
    }
}

const struct vt_cli_command *vt_cli_next(const struct vt_cli_command *previous)
{
    static const struct vt_cli_command *rows[ROWS_MAX + 1];

    if (rows[0] == NULL) {
        collect(rows);
    }
    for (size_t i = 0; previous != NULL && rows[i] != NULL; i++) {
        if (rows[i] == previous) {
            return rows[i + 1];
        }
    }
    return previous == NULL ? rows[0] : NULL;
}
