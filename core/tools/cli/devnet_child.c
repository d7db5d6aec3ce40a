/* SPDX-License-Identifier: Apache-2.0
 *
 * devnet_child.c - see devnet_child.h.
 */
#include "cli/devnet_child.h"

#include <fcntl.h>
#include <inttypes.h>
#include <signal.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#define ANSWER_MAX 65536u

static _Noreturn void run_network(const struct vt_cli *cli, int output)
{
    char nodes[32];
    char port[32];
    char self[PATH_MAX] = "";
    const char *argv[10] = {"vtchain", "dev", "--json", nodes, port};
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
    (void)prctl(PR_SET_PDEATHSIG, SIGTERM);
    if (dup2(output, STDOUT_FILENO) >= 0 &&
        readlink("/proc/self/exe", self, sizeof self - 1) > 0) {
        (void)execv(self, (char **)(uintptr_t)argv);
    }
    _exit(127);
}

int vt_devnet_child_start(struct vt_devnet_child *child, struct vt_cli *cli)
{
    struct vt_buf line = VT_BUF_INIT(ANSWER_MAX);
    int ends[2];
    char c;

    (void)fflush(NULL);
    if (pipe2(ends, O_CLOEXEC) != 0) {
        return vt_cli_failed(cli, "the network cannot be started");
    }
    child->pid = fork();
    if (child->pid == 0) {
        run_network(cli, ends[1]);
    }
    (void)close(ends[1]);
    while (read(ends[0], &c, 1) == 1 && c != '\n') {
        (void)vt_buf_put(&line, &c, 1);
    }
    (void)close(ends[0]);
    (void)vt_json_parse(vt_buf_view(&line), ANSWER_MAX, &child->network, NULL);
    vt_buf_fini(&line);
    return vt_json_at(child->network, "dir") != NULL
               ? 0
               : vt_cli_failed(cli, "the network did not start: %s",
                               vt_json_text_or(child->network, "error.message",
                                               "it was interrupted"));
}

void vt_devnet_child_stop(struct vt_devnet_child *child)
{
    vt_json_free(child->network);
    if (child->pid > 0) {
        (void)kill(child->pid, SIGTERM);
        (void)waitpid(child->pid, NULL, 0);
    }
}
