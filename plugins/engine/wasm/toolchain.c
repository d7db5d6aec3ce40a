/* SPDX-License-Identifier: Apache-2.0
 *
 * toolchain.c - the compiler's process. It is started with posix_spawn, which
 * is safe among threads, and a shell sets the limits that posix_spawn cannot.
 */
#include "toolchain.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <poll.h>
#include <signal.h>
#include <spawn.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#define POLL_MS 50

/* The x87 unit rounds twice, so its results differ from WebAssembly's. */
#ifdef __i386__
#define FLOAT_FLAGS " -msse2 -mfpmath=sse"
#else
#define FLOAT_FLAGS ""
#endif

/* The bound on frames is what thread.c assumes below the stack's floor. */
#define FLAGS                                                                  \
    "-std=c11 -O2 -pipe -shared -fPIC -fvisibility=hidden -ffp-contract=off "  \
    "-fno-math-errno -fno-stack-protector -fno-asynchronous-unwind-tables "    \
    "-Wframe-larger-than=131072" FLOAT_FLAGS

/* Each is used if the compiler accepts it. The first avoids a penalty that many
 * Intel processors have for jumps. */
#define OPTIONAL_FLAGS "-Wa,-mbranches-within-32B-boundaries"

const char wasm_toolchain_flags[] = FLAGS " " OPTIONAL_FLAGS;

/* Everything variable is a positional parameter, so nothing needs quoting.
 * No file may grow beyond 256 MiB, which is 524288 blocks. */
#define COMPILE                                                                \
    "cd \"$1\" && ulimit -c 0 && ulimit -f 524288 && ulimit -t \"$2\" && "     \
    "ulimit -v \"$3\" && export TMPDIR=. LC_ALL=C && more= && "                \
    "for flag in " OPTIONAL_FLAGS "; do if \"$5\" -Werror $flag -c -x c "      \
    "-o probe.o /dev/null 2>/dev/null; then more=\"$more $flag\"; fi; done "   \
    "&& "                                                                      \
    "exec nice -n \"$4\" \"$5\" " FLAGS " $more"                               \
    " -o " WASM_OBJECT_FILE " " WASM_SOURCE_FILE " -lm"

/* Standard input is a pipe that this process holds open and never writes to.
 * However the process ends, a watcher then reads the end of the pipe and kills
 * the whole group. A background job loses standard input, so it gets a copy. */
#define SCRIPT                                                                 \
    "exec 3<&0 </dev/null; "                                                   \
    "{ read -r line; kill -s KILL 0; } <&3 >/dev/null 2>&1 & "                 \
    "(" COMPILE ") 3<&-; result=$?; "                                          \
    "{ kill -s KILL $!; wait $!; } 2>/dev/null; exit $result"

struct command {
    char folder[4096];
    char program[4096];
    char numbers[3][24];
    char path[4096];
};

static int spawn_shell(struct command *c, posix_spawn_file_actions_t *actions,
                       pid_t *pid)
{
    char shell[] = "/bin/sh";
    char option[] = "-c";
    char script[] = SCRIPT;
    char *arguments[] = {
        shell,         option,        script,        shell,      c->folder,
        c->numbers[0], c->numbers[1], c->numbers[2], c->program, NULL};
    char *environment[] = {c->path, NULL};
    posix_spawnattr_t attributes;
    sigset_t none;
    sigset_t all;
    int failure = posix_spawnattr_init(&attributes);

    if (failure != 0) {
        return failure;
    }
    sigemptyset(&none);
    sigfillset(&all);
    /* In a group of its own, the compiler can be stopped with its children. */
    posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETPGROUP |
                                              POSIX_SPAWN_SETSIGMASK |
                                              POSIX_SPAWN_SETSIGDEF);
    posix_spawnattr_setsigmask(&attributes, &none);
    posix_spawnattr_setsigdefault(&attributes, &all);
    failure =
        posix_spawn(pid, shell, actions, &attributes, arguments, environment);
    posix_spawnattr_destroy(&attributes);
    return failure;
}

static int close_the_rest(posix_spawn_file_actions_t *actions)
{
#if defined(__GLIBC__) && (__GLIBC__ > 2 || __GLIBC_MINOR__ >= 34)
    return posix_spawn_file_actions_addclosefrom_np(actions, 3);
#else
    (void)actions;
    return 0;
#endif
}

/* Starts the compiler with `input` as its standard input, and `output` as its
 * standard output and error. */
static int spawn(const struct wasm_compiler_options *options,
                 const char *folder, int input, int output, pid_t *pid)
{
    const char *path = getenv("PATH");
    posix_spawn_file_actions_t actions;
    struct command c;
    int failure = posix_spawn_file_actions_init(&actions);

    if (failure != 0) {
        return failure;
    }
    (void)snprintf(c.folder, sizeof c.folder, "%s", folder);
    (void)snprintf(c.program, sizeof c.program, "%s", options->program);
    (void)snprintf(c.numbers[0], sizeof c.numbers[0], "%" PRIu32,
                   options->cpu_seconds);
    (void)snprintf(c.numbers[1], sizeof c.numbers[1], "%" PRIu64,
                   (uint64_t)options->memory_mib * 1024);
    (void)snprintf(c.numbers[2], sizeof c.numbers[2], "%" PRIu32,
                   options->niceness);
    (void)snprintf(c.path, sizeof c.path, "PATH=%s",
                   path != NULL ? path : "/usr/bin:/bin");
    if (posix_spawn_file_actions_adddup2(&actions, input, 0) != 0 ||
        posix_spawn_file_actions_adddup2(&actions, output, 1) != 0 ||
        posix_spawn_file_actions_adddup2(&actions, output, 2) != 0 ||
        close_the_rest(&actions) != 0) {
        failure = ENOMEM;
    } else {
        failure = spawn_shell(&c, &actions, pid);
    }
    posix_spawn_file_actions_destroy(&actions);
    return failure;
}

static int64_t now_ms(void)
{
    struct timespec now = {0};

    (void)clock_gettime(CLOCK_MONOTONIC, &now);
    return (int64_t)now.tv_sec * 1000 + now.tv_nsec / 1000000;
}

/* Reads the compiler's output to its end, and keeps the start of it as one
 * printable line. Returns false if it is time to stop the compiler. */
static bool collect(int input, uint32_t seconds, const atomic_bool *cancelled,
                    char *said, size_t room)
{
    int64_t deadline = now_ms() + (int64_t)seconds * 1000;
    struct pollfd waiting = {.fd = input, .events = POLLIN};
    size_t used = 0;

    while (!atomic_load(cancelled) && now_ms() < deadline) {
        char buffer[4096];
        ssize_t size;

        if (poll(&waiting, 1, POLL_MS) <= 0) {
            continue;
        }
        size = read(input, buffer, sizeof buffer);
        if (size == 0) {
            return true;
        }
        for (ssize_t i = 0; i < size && used + 1 < room; i++) {
            said[used++] =
                (char)(buffer[i] >= ' ' && buffer[i] <= '~' ? buffer[i] : ' ');
        }
    }
    return false;
}

static bool succeeded(pid_t pid)
{
    int status = 0;
    pid_t waited;

    do {
        waited = waitpid(pid, &status, 0);
    } while (waited < 0 && errno == EINTR);
    return waited == pid && WIFEXITED(status) && WEXITSTATUS(status) == 0;
}

static bool run(const struct wasm_compiler_options *options, const char *folder,
                int input, const atomic_bool *cancelled,
                struct wasm_error *error)
{
    char said[192] = "";
    int ends[2];
    pid_t pid = 0;
    int failure = pipe2(ends, O_CLOEXEC) == 0 ? 0 : errno;
    bool finished = false;

    if (failure == 0) {
        failure = spawn(options, folder, input, ends[1], &pid);
        (void)close(ends[1]);
        finished = failure == 0 && collect(ends[0], options->wall_seconds,
                                           cancelled, said, sizeof said);
        (void)close(ends[0]);
    }
    if (failure != 0 || pid <= 0) {
        (void)snprintf(error->text, sizeof error->text, "cannot start %s: %s",
                       options->program, strerror(failure));
        return false;
    }
    if (!finished) {
        (void)kill(-pid, SIGKILL);
        (void)snprintf(said, sizeof said, "it was stopped before it finished");
    }
    if (succeeded(pid) && finished) {
        return true;
    }
    (void)snprintf(error->text, sizeof error->text, "%s failed: %s",
                   options->program,
                   said[0] != '\0' ? said : "it may have reached a limit");
    return false;
}

bool wasm_toolchain_run(const struct wasm_compiler_options *options,
                        const char *folder, const atomic_bool *cancelled,
                        struct wasm_error *error)
{
    int watched[2];
    bool done;

    if (pipe2(watched, O_CLOEXEC) != 0) {
        (void)snprintf(error->text, sizeof error->text, "cannot start %s: %s",
                       options->program, strerror(errno));
        return false;
    }
    done = run(options, folder, watched[0], cancelled, error);
    (void)close(watched[0]);
    (void)close(watched[1]);
    return done;
}
