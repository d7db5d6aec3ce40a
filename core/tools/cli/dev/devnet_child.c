/* SPDX-License-Identifier: Apache-2.0
 *
 * devnet_child.c - see devnet_child.h.
 */
#include "cli/dev/devnet_child.h"

#include "cli/plugins.h"

#include <fcntl.h>
#include <inttypes.h>
#include <signal.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#define ANSWER_MAX 65536u

/* Runs a program, and reads the line of JSON that says it is ready. */
static int start(struct vt_devnet_child *child, struct vt_cli *cli,
                 const char *program, const char *const *argv, const char *what)
{
    SCOPED_BUF line = VT_BUF_INIT(ANSWER_MAX);
    int ends[2];
    char c;

    (void)fflush(NULL);
    if (pipe2(ends, O_CLOEXEC) != 0) {
        return vt_cli_failed(cli, "%s cannot be started", what);
    }
    child->pid = fork();
    if (child->pid == 0) {
        (void)prctl(PR_SET_PDEATHSIG, SIGTERM);
        if (dup2(ends[1], STDOUT_FILENO) >= 0) {
            (void)execv(program, (char **)(uintptr_t)argv);
        }
        _exit(127);
    }
    (void)close(ends[1]);
    while (read(ends[0], &c, 1) == 1 && c != '\n') {
        (void)vt_buf_put(&line, &c, 1);
    }
    (void)close(ends[0]);
    (void)vt_json_parse(vt_buf_view(&line), ANSWER_MAX, &child->network, NULL);
    return child->network != NULL && vt_json_at(child->network, "error") == NULL
               ? 0
               : vt_cli_failed(cli, "%s did not start: %s", what,
                               vt_json_text_or(child->network, "error.message",
                                               "it was interrupted"));
}

static const char *own_path(char out[PATH_MAX])
{
    const ssize_t len = readlink("/proc/self/exe", out, PATH_MAX - 1);

    out[len > 0 ? len : 0] = '\0';
    return out;
}

int vt_devnet_child_start(struct vt_devnet_child *child, struct vt_cli *cli)
{
    char nodes[32];
    char port[32];
    char self[PATH_MAX];
    const char *argv[11] = {"vtchain", "dev", "--json", nodes, port};
    size_t count = 5;

    (void)snprintf(nodes, sizeof nodes, "--nodes=%" PRIu64,
                   vt_cli_u64(cli, "nodes"));
    (void)snprintf(port, sizeof port, "--port=%" PRIu64,
                   vt_cli_u64(cli, "port"));
    if (vt_cli_given(cli, "keep")) {
        argv[count++] = "--keep";
        argv[count++] = vt_cli_text(cli, "keep");
    }
    if (vt_cli_given(cli, "plugins")) {
        argv[count++] = "--plugins";
        argv[count++] = vt_cli_text(cli, "plugins");
    }
    if (vt_options_index(cli->options, "evm") >= 0 && vt_cli_flag(cli, "evm")) {
        argv[count++] = "--evm";
    }
    return start(child, cli, own_path(self), argv, "the network");
}

int vt_devnet_child_script(struct vt_devnet_child *child, struct vt_cli *cli,
                           const struct vt_devnet *net,
                           const struct vt_devnet_script *script)
{
    char self[PATH_MAX];
    char plugins[PATH_MAX];
    const char *const argv[] = {"sh",
                                "-c",
                                script->text,
                                script->name,
                                own_path(self),
                                net->dir,
                                net->nodes[0].api,
                                plugins,
                                script->args[0],
                                script->args[1],
                                NULL};
    const int code = vt_cli_plugin_path(cli, plugins);

    return code != 0 ? code : start(child, cli, "/bin/sh", argv, script->name);
}

void vt_devnet_child_stop(struct vt_devnet_child *child)
{
    vt_json_free(child->network);
    if (child->pid > 0) {
        (void)kill(child->pid, SIGTERM);
        (void)waitpid(child->pid, NULL, 0);
    }
}
