/* SPDX-License-Identifier: Apache-2.0
 *
 * sandbox.c - does what an isolated plugin may do, and what it may not, under
 * the real seccomp filters. The C library picks different system calls on each
 * processor, so `boot` also runs this as the first process of other kernels.
 */
#include "config.h"

#include "base/status.h"
#include "isolate/box.h"

#include <dlfcn.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/mount.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#define MEMORY_BYTES (64u << 20)
#define EXIT_SKIP 77

/* Each action returns nonzero if its calls have succeeded. */

static int use_socket(void)
{
    char byte = 0;

    return recv(VT_BOX_SOCKET, &byte, 1, 0) == 1 &&
           send(VT_BOX_SOCKET, &byte, 1, MSG_NOSIGNAL) == 1;
}

static int compare_bytes(const void *a, const void *b)
{
    return memcmp(a, b, 1);
}

static int use_memory(void)
{
    void *small = calloc(1, 1u << 20);
    void *large = small == NULL ? NULL : realloc(small, 8u << 20);

    if (large == NULL) {
        free(small);
        return 0;
    }
    qsort(large, 4096, 1, compare_bytes);
    free(large);
    return 1;
}

static int exceed_memory(void)
{
    return mmap(NULL, (size_t)2 * MEMORY_BYTES, PROT_READ,
                MAP_PRIVATE | MAP_ANONYMOUS, -1, 0) == MAP_FAILED;
}

static int read_clocks(void)
{
    struct timespec now;
    struct timeval day;

    /* The vDSO has no clock of CPU time, so those are real system calls. */
    return clock_gettime(CLOCK_MONOTONIC, &now) == 0 &&
           clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &now) == 0 &&
           clock_getres(CLOCK_PROCESS_CPUTIME_ID, &now) == 0 &&
           gettimeofday(&day, NULL) == 0 && time(NULL) != -1;
}

static volatile sig_atomic_t caught;

static void on_signal(int number)
{
    caught = number;
}

static int handle_signal(void)
{
    return signal(SIGUSR1, on_signal) != SIG_ERR && raise(SIGUSR1) == 0 &&
           caught == SIGUSR1;
}

static int call_abort(void)
{
    abort();
}

static int open_file(void)
{
    return open("/proc/self/statm", O_RDONLY | O_CLOEXEC) >= 0;
}

static int open_socket(void)
{
    return socket(AF_UNIX, SOCK_STREAM, 0) >= 0;
}

static int map_code(void)
{
    return mmap(NULL, 4096, PROT_READ | PROT_EXEC, MAP_PRIVATE | MAP_ANONYMOUS,
                -1, 0) != MAP_FAILED;
}

#ifdef __i386__
static int map_code_by_old_mmap(void)
{
    const long arguments[] = {0,  4096, PROT_EXEC, MAP_PRIVATE | MAP_ANONYMOUS,
                              -1, 0};

    return syscall(SYS_mmap, arguments, 0, 0) != -1;
}
#endif

static const struct action {
    const char *name;
    int (*run)(void);
    int signal; /* that must end the process, or 0 */
} actions[] = {{"send and receive", use_socket, 0},
               {"allocate and sort", use_memory, 0},
               {"get no memory beyond the limit", exceed_memory, 0},
               {"read clocks", read_clocks, 0},
               {"return from a signal handler", handle_signal, 0},
               {"abort", call_abort, SIGABRT},
               {"be killed for opening a file", open_file, SIGSYS},
               {"be killed for opening a socket", open_socket, SIGSYS},
#ifdef __i386__
               {"be killed for the old mmap", map_code_by_old_mmap, SIGSYS},
#endif
               {"be killed for mapping code", map_code, SIGSYS}};

/* What the plugin host does while it loads: map a library and read files. */
static int load(void)
{
    FILE *file = fopen("/proc/self/statm", "re");
    const int good = file != NULL && fseek(file, 1, SEEK_SET) == 0;

    if (file != NULL) {
        (void)fclose(file);
    }
    return good && dlopen("libm.so.6", RTLD_NOW) != NULL;
}

static int run_in_sandbox(const struct action *action, int fd, pid_t parent)
{
    struct vt_err err = VT_ERR_INIT;

    if (dup2(fd, VT_BOX_SOCKET) < 0 || vt_box_begin(parent, &err) != VT_OK ||
        vt_box_for_loading(&err) != VT_OK || !load() ||
        vt_box_for_work(MEMORY_BYTES, &err) != VT_OK) {
        (void)fprintf(stderr, "cannot enter the sandbox: %s\n", err.text);
        return 0;
    }
    return action->run();
}

static int ends_as_expected(const struct action *action)
{
    const pid_t parent = getpid();
    int status = -1;
    int ends[2];
    pid_t child;

    if (socketpair(AF_UNIX, SOCK_STREAM, 0, ends) != 0 ||
        write(ends[0], "x", 1) != 1) {
        return 0;
    }
    child = fork();
    if (child == 0) {
        _exit(run_in_sandbox(action, ends[1], parent) ? 0 : 1);
    }
    if (child > 0) {
        (void)waitpid(child, &status, 0);
    }
    (void)close(ends[0]);
    (void)close(ends[1]);
    return action->signal == 0
               ? status == 0
               : WIFSIGNALED(status) && WTERMSIG(status) == action->signal;
}

int main(void)
{
    unsigned failed = 0;

#ifdef VT_SANITIZER
    (void)puts("with a sanitizer, the filters kill nothing");
    return EXIT_SKIP;
#endif
    if (getpid() == 1) {
        (void)mount("proc", "/proc", "proc", 0, NULL);
    }
    for (size_t i = 0; i < sizeof actions / sizeof actions[0]; i++) {
        const int good = ends_as_expected(&actions[i]);

        (void)printf("sandbox: %s: %s\n", actions[i].name,
                     good ? "ok" : "FAILED");
        failed += !good;
    }
    (void)printf("sandbox: %u failed\n", failed);
    return failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
