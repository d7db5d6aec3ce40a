/* SPDX-License-Identifier: Apache-2.0
 *
 * helper.c - talks to the program that has the ABI codec, a line of JSON at a
 * time. It starts with the first request, and ends with this process.
 */
#include "base/bytes.h"
#include "modules/contracts/cli/sdk.h"
#include "modules/evm/cli/solidity.h"

#include <errno.h>
#include <spawn.h>
#include <sys/socket.h>
#include <unistd.h>

#define LINE_MAX_BYTES (64u << 20)

static int channel = -1;

static int spawn_node(char *script, char *dir, int end)
{
    char node[] = "node";
    char *const argv[] = {node, script, dir, NULL};
    posix_spawn_file_actions_t files;
    pid_t pid = 0;
    int error = posix_spawn_file_actions_init(&files);

    if (error == 0) {
        (void)posix_spawn_file_actions_adddup2(&files, end, STDIN_FILENO);
        (void)posix_spawn_file_actions_adddup2(&files, end, STDOUT_FILENO);
        error = posix_spawnp(&pid, node, &files, NULL, argv, environ);
        (void)posix_spawn_file_actions_destroy(&files);
    }
    return error;
}

static int start(struct vt_cli *cli, const char *dir)
{
    char root[PATH_MAX];
    char script[PATH_MAX];
    char folder[PATH_MAX];
    int ends[2];
    int error;

    if (vt_sdk_root(cli, root) != 0 ||
        vt_sdk_path(cli, script, root, "solidity/helper.mjs") != 0 ||
        vt_sdk_path(cli, folder, dir, "") != 0) {
        return cli->exit_code;
    }
    if (access(script, R_OK) != 0) {
        return vt_cli_fail(cli, VT_EXIT_FAILED, "no_sdk",
                           "%s: %s; install the SDK for solidity", script,
                           strerror(errno));
    }
    /* Unlike a pipe, a socket can be written to without SIGPIPE. */
    if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends) != 0) {
        return vt_cli_failed(cli, "socketpair: %s", strerror(errno));
    }
    error = spawn_node(script, folder, ends[1]);
    (void)close(ends[1]);
    if (error != 0) {
        (void)close(ends[0]);
        return vt_cli_fail(cli, VT_EXIT_FAILED, "missing_tool",
                           "Solidity needs Node.js 26 (%s). Install it from "
                           "https://nodejs.org",
                           strerror(error));
    }
    channel = ends[0];
    return 0;
}

/* Replaces the request in `line` by the answer. Returns 0 if there is none. */
static int exchange(struct vt_buf *line)
{
    char chunk[4096];

    for (size_t at = 0; at < line->len;) {
        const ssize_t len =
            send(channel, line->data + at, line->len - at, MSG_NOSIGNAL);

        if (len < 0 && errno != EINTR) {
            return 0;
        }
        at += len < 0 ? 0 : (size_t)len;
    }
    vt_buf_clear(line);
    while (line->len == 0 || line->data[line->len - 1] != '\n') {
        const ssize_t len = read(channel, chunk, sizeof chunk);

        if (len > 0 ? vt_buf_put(line, chunk, (size_t)len) != VT_OK
                    : len == 0 || errno != EINTR) {
            return 0;
        }
    }
    return 1;
}

int vt_solidity_ask_with(struct vt_cli *cli, const char *dir,
                         struct vt_json **out,
                         const struct vt_json_entry *request)
{
    SCOPED_JSON question = vt_cli_object_of(cli, request);
    SCOPED_JSON answer = NULL;
    SCOPED_BUF line = VT_BUF_INIT(LINE_MAX_BYTES);
    const char *code;

    *out = NULL;
    if (question == NULL || (channel < 0 && start(cli, dir) != 0)) {
        return cli->exit_code;
    }
    (void)vt_json_print(question, 0, &line);
    if (vt_buf_put_u8(&line, '\n') != VT_OK || !exchange(&line) ||
        vt_json_parse(vt_buf_view(&line), line.len, &answer, NULL) != VT_OK) {
        return vt_cli_failed(cli, "the Solidity SDK's helper.mjs gave no "
                                  "answer; it needs Node.js 26 or later");
    }
    code = vt_json_text_or(answer, "code", NULL);
    if (code != NULL) {
        return vt_cli_fail(cli,
                           strncmp(code, "bad_", strlen("bad_")) == 0
                               ? VT_EXIT_BAD_INPUT
                               : VT_EXIT_FAILED,
                           code, "%s", vt_json_text_or(answer, "message", ""));
    }
    *out = vt_json_hold(vt_json_at(answer, "result"));
    return 0;
}
