/* SPDX-License-Identifier: Apache-2.0
 *
 * deploy_child.c - runs the commands that a deployment needs on its chains as
 * child processes, so that this code depends on none of their modules.
 */
#include "cli/net/deploy.h"

#include "cli/plugins.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#define OUTPUT_MAX 67108864u
#define TAIL_MAX 600u /* bytes of a script's output in an error */

struct child {
    const char *const *argv;
    const char *dir; /* of another program; NULL runs this one here */
    const struct vt_doc *variables;
    int signs;
};

/* A password that was typed reaches the child through a file in memory. */
static int offer_password(const struct vt_secret *password)
{
    const struct vt_view bytes = vt_secret_view(password);
    const int fd = memfd_create("password", 0);
    char path[64];

    (void)snprintf(path, sizeof path, "/proc/self/fd/%d", fd);
    return fd >= 0 && fchmod(fd, 0600) == 0 &&
           write(fd, bytes.ptr, bytes.len) == (ssize_t)bytes.len &&
           setenv("VTCHAIN_PASSWORD_FILE", path, 1) == 0;
}

/* Another organisation's node could use the token at ours. */
static int offer_node(const struct vt_deploy *run, const char *admin)
{
    const size_t host = (size_t)(run->node - run->file.inventory.hosts);
    char endpoint[VT_NET_HOST_TEXT];
    char text[PATH_MAX + 32];
    int failed;

    (void)snprintf(
        text, sizeof text, "https://%s",
        vt_net_host_endpoint(run->node, run->node->api_port, endpoint));
    failed = setenv("VTCHAIN_NODE", text, 1);
    (void)snprintf(text, sizeof text, "%s/api.token", admin);
    failed |= (run->file.own_hosts & VT_HOST_BIT(host)) != 0
                  ? setenv("VTCHAIN_TOKEN_FILE", text, 1)
                  : unsetenv("VTCHAIN_TOKEN_FILE");
    (void)snprintf(text, sizeof text, "%s/ca/trust.crt", admin);
    failed |= setenv("VTCHAIN_TLS_CA", text, 1);
    failed |= unsetenv("VTCHAIN_TOKEN") | unsetenv("VTCHAIN_TLS_CERT") |
              unsetenv("VTCHAIN_TLS_KEY");
    return failed == 0;
}

/* Runs in the child, and returns only if it fails. */
static void enter(struct vt_deploy *run, const struct child *child, int output)
{
    char self[PATH_MAX] = "";
    char path[PATH_MAX];
    char admin[PATH_MAX];
    int is_ready =
        prctl(PR_SET_PDEATHSIG, SIGTERM) == 0 &&
        readlink("/proc/self/exe", self, sizeof self - 1) > 0 &&
        setenv("VTCHAIN", self, 1) == 0 &&
        vt_cli_plugin_path(run->cli, path) == 0 &&
        (path[0] == '\0' || setenv("VT_PLUGIN_PATH", path, 1) == 0) &&
        dup2(output, STDOUT_FILENO) >= 0;

    if (is_ready && run->node != NULL) {
        is_ready =
            realpath(vt_deploy_path(run, path, VT_NET_ADMIN), admin) != NULL &&
            offer_node(run, admin);
    }
    if (is_ready && child->signs && run->ca.password != NULL) {
        is_ready = offer_password(run->ca.password);
    }
    if (is_ready && child->dir != NULL) {
        is_ready = chdir(child->dir) == 0 && dup2(output, STDERR_FILENO) >= 0;
        VT_DOC_FOR (row, child->variables) {
            is_ready &= setenv(row->key, row->value, 1) == 0;
        }
    }
    if (is_ready) {
        (void)execvp(child->dir == NULL ? self : child->argv[0],
                     (char **)(uintptr_t)child->argv);
    }
}

/* Gives the child's output and exit status. A file takes the output, so that a
 * process that a script leaves behind cannot keep this one waiting. */
static int spawn(struct vt_deploy *run, const struct child *child,
                 struct vt_buf *output, int *status)
{
    char path[PATH_MAX];
    pid_t pid = -1;
    int fd;

    if (child->signs && vt_deploy_unlock(run) != 0) {
        return run->cli->exit_code;
    }
    (void)snprintf(path, sizeof path, "%s/output", run->scratch);
    (void)unlink(path);
    (void)fflush(NULL);
    fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
    if (fd >= 0) {
        pid = fork();
        if (pid == 0) {
            enter(run, child, fd);
            _exit(127);
        }
        (void)close(fd);
    }
    if (pid < 0) {
        return vt_cli_failed(run->cli, "%s cannot be started: %s",
                             child->argv[0], strerror(errno));
    }
    while (waitpid(pid, status, 0) < 0 && errno == EINTR) {
        (void)kill(pid, SIGTERM);
    }
    (void)vt_file_read(path, output);
    return vt_interrupted
               ? vt_cli_failed(run->cli, "interrupted; repeat the command to "
                                         "go on")
               : 0;
}

int vt_deploy_run_words(struct vt_deploy *run, int signs,
                        const char *const *words, struct vt_json **out)
{
    const char *argv[VT_DEPLOY_WORDS_MAX + 6] = {"vtchain"};
    const struct child child = {.argv = argv, .signs = signs};
    SCOPED_BUF output = VT_BUF_INIT(OUTPUT_MAX);
    SCOPED_JSON answer = NULL;
    char key[PATH_MAX];
    size_t count = 1;
    int status = 0;
    int is_pending;

    for (; words[count - 1] != NULL && count <= VT_DEPLOY_WORDS_MAX; count++) {
        argv[count] = words[count - 1];
    }
    argv[count++] = "--json";
    if (signs) {
        argv[count++] = "--timeout=60s";
        argv[count++] = "--key";
        argv[count] = vt_deploy_path(
            run, key, VT_NET_ADMIN "/keys/" VT_DEPLOY_OPERATOR ".key");
    }
    if (spawn(run, &child, &output, &status) != 0) {
        return run->cli->exit_code;
    }
    (void)vt_json_parse(vt_buf_view(&output), OUTPUT_MAX, &answer, NULL);
    is_pending = WIFEXITED(status) && WEXITSTATUS(status) == VT_EXIT_PENDING;
    run->is_incomplete |= is_pending;
    if (is_pending ? vt_json_at(answer, "error") != NULL : status != 0) {
        return vt_cli_fail(
            run->cli, is_pending ? VT_EXIT_PENDING : VT_EXIT_FAILED,
            vt_json_text_or(answer, "error.code", "failed"),
            "`vtchain %s %s` failed: %s", argv[1], argv[2],
            vt_json_text_or(answer, "error.message", "it gave no answer"));
    }
    if (out != NULL) {
        *out = vt_json_hold(answer);
    }
    return 0;
}

int vt_deploy_allow_missing(struct vt_deploy *run)
{
    if (run->cli->exit_code != 0 && strcmp(run->cli->code, "not_found") == 0) {
        vt_cli_forget_error(run->cli);
    }
    return run->cli->exit_code;
}

void vt_deploy_allow_silence(struct vt_deploy *run)
{
    if (run->cli->exit_code != 0 && !vt_interrupted) {
        (void)snprintf(run->silence, sizeof run->silence, "%s",
                       run->cli->message);
        vt_cli_forget_error(run->cli);
    }
}

int vt_deploy_shell(struct vt_deploy *run, const char *const *argv,
                    const char *dir, const struct vt_doc *variables)
{
    const struct child child = {argv, dir, variables, variables->count > 0};
    SCOPED_BUF output = VT_BUF_INIT(OUTPUT_MAX);
    const char *tail;
    int status = 0;

    if (spawn(run, &child, &output, &status) != 0 || status == 0) {
        return run->cli->exit_code;
    }
    tail = vt_buf_text(&output);
    while (strlen(tail) > TAIL_MAX && strchr(tail, '\n') != NULL) {
        tail = strchr(tail, '\n') + 1;
    }
    return vt_cli_failed(run->cli,
                         "`%s %s` failed; repeat the command when that is "
                         "mended. It ended with: %s",
                         argv[0], argv[1], tail);
}
