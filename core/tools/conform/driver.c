/* SPDX-License-Identifier: Apache-2.0
 *
 * driver.c - see driver.h.
 */
#include "conform/driver.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#define EXIT_NOT_RUN 127

static const struct vt_key keys[] = {
    [VT_DRIVER_NETWORK] = {"network", VT_T_STRING, 0, "toy:1", "1..64",
                           "CAIP-2 id of the network.", "0.2"},
    [VT_DRIVER_COINS] = {"coins", VT_T_BOOL, 0, "no", NULL,
                         "Whether the ledger has unspent outputs.", "0.2"},
    [VT_DRIVER_DECIMALS] = {"decimals", VT_T_UINT, 0, "8", "0..18",
                            "Decimal places of the asset.", "0.2"},
    [VT_DRIVER_TOKEN] = {"token", VT_T_STRING, 0, "", "0..127",
                         "The asset, unless it is the ledger's coin.", "0.2"},
    [VT_DRIVER_LOCATOR] = {"locator", VT_T_STRING, 0, "", "0..128",
                           "A well-formed locator, in hexadecimal.", "0.2"},
    [VT_DRIVER_HOSTS] = {"hosts", VT_T_STRING, 0, "", NULL,
                         "Hosts of the test ledger.", "0.2"},
    [VT_DRIVER_COMMAND] = {"command", VT_T_STRING, 0, "", "0..180",
                           "Shell command that drives the test ledger.", "0.2"},
};
const struct vt_tab vt_driver_keys = VT_TAB(keys);

/* Returns the status of waitpid, or -1. */
static int run(const char *const *argv, int output, int errors)
{
    int status = -1;
    const pid_t child = fork();

    if (child == 0) {
        (void)dup2(output, STDOUT_FILENO);
        (void)dup2(errors, STDERR_FILENO);
        (void)execv("/bin/sh", (char *const *)(uintptr_t)argv);
        _exit(EXIT_NOT_RUN);
    }
    while (child > 0 && waitpid(child, &status, 0) < 0 && errno == EINTR) {
    }
    return status;
}

/* Reads the start of a file, and closes it. */
static void take_text(int fd, char *out, size_t size)
{
    const ssize_t len = pread(fd, out, size - 1, 0);

    out[len > 0 ? len : 0] = '\0';
    (void)close(fd);
}

const char *vt_driver_run(struct vt_trial *t, const char *verb, const char *a,
                          const char *b, const char *c)
{
    static char line[VT_AD_TEXT_SIZE];
    const char *command = vt_options_text(t->ledger, VT_DRIVER_COMMAND);
    char script[200];
    char said[300];
    const char *const argv[] = {"sh", "-c", script, "sh", verb, a, b, c, NULL};
    const int output = memfd_create("output", MFD_CLOEXEC);
    const int errors = memfd_create("errors", MFD_CLOEXEC);
    int status;

    VT_EXPECT(t, output >= 0 && errors >= 0, "no file for the test: %s",
              strerror(errno));
    vt_trial_note(t, "ledger.command %s", verb);
    (void)snprintf(script, sizeof script, "%s \"$@\" </dev/null", command);
    status = run(argv, output, errors);
    take_text(output, line, sizeof line);
    take_text(errors, said, sizeof said);
    VT_EXPECT(t, status == 0, "ledger.command `%s %s` failed: %s", command,
              verb, said);
    line[strcspn(line, "\r\n")] = '\0';
    return line;
}
