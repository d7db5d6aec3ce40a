/* SPDX-License-Identifier: Apache-2.0
 *
 * commands.c - the options that every command has, and the rows of all groups
 * as one table.
 */
#include "cli/commands.h"

const struct vt_cli_option vt_cli_globals[] = {
    FLAG("json", "print one JSON value on stdout, also for errors"),
    STRING("node", "ENDPOINT",
           "node to ask: [https://]host:port, unix:/path or the name of a "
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
    FLAG("no_color", "disable colour, even on a terminal"),
    FLAG("quiet", "suppress notes and progress on stderr"),
    FLAG("verbose", "log each request and its duration on stderr"),
    FLAG("help", "show help for the command"),
    FLAG("version", "show the version"),
    {.value = NULL}};

#define GROUP(name) vt_cli_##name##_commands,

const struct vt_cli_command *vt_cli_next(const struct vt_cli_command *previous)
{
    static const struct vt_cli_command *const groups[] = {VT_CLI_GROUPS(GROUP)};
    const struct vt_cli_command *before = NULL;

    for (size_t i = 0; i < sizeof groups / sizeof groups[0]; i++) {
        for (const struct vt_cli_command *c = groups[i]; c->path != NULL; c++) {
            if (before == previous) {
                return c;
            }
            before = c;
        }
    }
    return NULL;
}
