/* SPDX-License-Identifier: Apache-2.0
 *
 * toolchain.c - the compiler's process. A thread that has entered the sandbox
 * starts it with posix_spawn, and a shell sets the limits that this cannot.
 */
#include "toolchain.h"

#include "sandbox.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <limits.h>
#include <poll.h>
#include <pthread.h>
#include <signal.h>
#include <spawn.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#define POLL_MS 50
#define SAID_BYTES 160
/* How a shell reports a command that was killed. */
#define STATUS_KILLED (128 + SIGKILL)

/* The x87 unit rounds twice, so its results differ from WebAssembly's. */
#ifdef __i386__
#define FLOAT_FLAGS " -msse2 -mfpmath=sse"
#else
#define FLOAT_FLAGS ""
#endif

/* The bound on frames is what thread.c assumes below the stack's floor. Without
 * -pipe, the compiler's passes take their memory one after another. */
#define FLAGS                                                                  \
    "-std=c11 -fPIC -fvisibility=hidden -ffp-contract=off -fno-math-errno "    \
    "-fno-stack-protector -fno-asynchronous-unwind-tables "                    \
    "-Wframe-larger-than=131072" FLOAT_FLAGS

/* Each is used if the compiler accepts it. The first avoids a penalty that many
 * Intel processors have for jumps. */
#define OPTIONAL_FLAGS "-Wa,-mbranches-within-32B-boundaries"

const char wasm_toolchain_flags[] = FLAGS " " OPTIONAL_FLAGS;

/* Everything variable is a positional parameter, so nothing needs quoting.
 * No file may grow beyond 256 MiB, which is 524288 blocks. The soft limit on
 * CPU time comes first, so that reaching it does not look like being killed.
 * `cc` may be ccache, which cannot reach its files. */
#define COMPILE                                                                \
    "cd \"$1\" && ulimit -c 0 && ulimit -f 524288 && ulimit -v \"$3\" && "     \
    "ulimit -t $(($2 + 5)) && ulimit -S -t \"$2\" && "                         \
    "export HOME=\"$1\" TMPDIR=. LC_ALL=C CCACHE_DISABLE=1 && more= && "       \
    "for flag in " OPTIONAL_FLAGS "; do if \"$4\" -Werror $flag -c -x c "      \
    "-o /dev/null /dev/null >/dev/null 2>&1; then more=\"$more $flag\"; fi; "  \
    "done && exec \"$4\" " FLAGS " $more $5"

/* The shell writes one line and waits for one, see release(). After that,
 * standard input is a pipe that this process holds open and never writes to.
 * However the process ends, a watcher then reads the end of the pipe and kills
 * the whole group. A background job loses standard input, so it gets a copy. */
#define SCRIPT                                                                 \
    "echo; read -r line || exit; exec 3<&0 </dev/null; "                       \
    "{ read -r line; kill -s KILL 0; } <&3 >/dev/null 2>&1 & "                 \
    "(" COMPILE ") 3<&-; result=$?; "                                          \
    "{ trap '' TERM; kill -s TERM 0; wait; } 2>/dev/null; exit $result"

struct process {
    const struct wasm_compiler_options *options;
    struct wasm_command *command;
    char program[PATH_MAX];
    int input[2];
    int output[2];
    pid_t pid;
    const char *step; /* what failed */
    int failure;      /* an errno value */
};

static const char *search_path(void)
{
    const char *path = getenv("PATH");

    return path != NULL ? path : "/usr/bin:/bin";
}

static bool locate(const char *program, char file[static PATH_MAX])
{
    if (strchr(program, '/') != NULL) {
        (void)snprintf(file, PATH_MAX, "%s", program);
        return access(file, X_OK) == 0;
    }
    for (const char *path = search_path(); *path != '\0';) {
        size_t length = strcspn(path, ":");

        (void)snprintf(file, PATH_MAX, "%.*s/%s", (int)length, path, program);
        if (access(file, X_OK) == 0) {
            return true;
        }
        path += length + (path[length] == ':');
    }
    return false;
}

bool wasm_compiler_is_installed(const char *program)
{
    char file[PATH_MAX];

    return locate(program, file);
}

static int spawn_shell(struct process *p, posix_spawn_file_actions_t *actions)
{
    char shell[] = "/bin/sh";
    char option[] = "-c";
    char script[] = SCRIPT;
    char folder[PATH_MAX];
    char seconds[24];
    char kib[24];
    char words[256];
    char path[PATH_MAX];
    char *arguments[] = {shell,   option, script,     shell, folder,
                         seconds, kib,    p->program, words, NULL};
    char *environment[] = {path, NULL};
    posix_spawnattr_t attributes;
    sigset_t none;
    sigset_t all;
    int failure = posix_spawnattr_init(&attributes);

    if (failure != 0) {
        return failure;
    }
    (void)snprintf(folder, sizeof folder, "%s", p->command->folder);
    (void)snprintf(seconds, sizeof seconds, "%" PRIu32,
                   p->command->cpu_seconds);
    (void)snprintf(kib, sizeof kib, "%" PRIu64,
                   (uint64_t)p->options->memory_mib * 1024);
    (void)snprintf(words, sizeof words, "%s", p->command->arguments);
    (void)snprintf(path, sizeof path, "PATH=%s", search_path());
    sigemptyset(&none);
    sigfillset(&all);
    /* In a group of its own, the compiler can be stopped with its children. */
    posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETPGROUP |
                                              POSIX_SPAWN_SETSIGMASK |
                                              POSIX_SPAWN_SETSIGDEF);
    posix_spawnattr_setsigmask(&attributes, &none);
    posix_spawnattr_setsigdefault(&attributes, &all);
    failure = posix_spawn(&p->pid, shell, actions, &attributes, arguments,
                          environment);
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

static int spawn(struct process *p)
{
    posix_spawn_file_actions_t actions;
    int failure = posix_spawn_file_actions_init(&actions);

    if (failure != 0) {
        return failure;
    }
    if (posix_spawn_file_actions_adddup2(&actions, p->input[0], 0) != 0 ||
        posix_spawn_file_actions_adddup2(&actions, p->output[1], 1) != 0 ||
        posix_spawn_file_actions_adddup2(&actions, p->output[1], 2) != 0 ||
        close_the_rest(&actions) != 0) {
        failure = ENOMEM;
    } else {
        failure = spawn_shell(p, &actions);
    }
    posix_spawn_file_actions_destroy(&actions);
    return failure;
}

/* The process inherits this thread's sandbox and priority. */
static void *spawn_confined(void *argument)
{
    struct process *p = argument;

    (void)setpriority(PRIO_PROCESS, 0, (int)p->options->niceness);
    p->failure = wasm_sandbox_files(p->program, p->command->folder);
    if (p->failure == 0) {
        p->failure = wasm_sandbox_calls();
    }
    if (p->failure == 0 || p->options->may_run_unconfined) {
        p->failure = spawn(p);
    } else {
        p->step = "confine";
    }
    return NULL;
}

static bool start(struct process *p)
{
    pthread_t thread;
    int failure;

    if (!locate(p->options->program, p->program)) {
        p->step = "find";
        p->failure = ENOENT;
    } else if (pipe2(p->input, O_CLOEXEC) != 0 ||
               pipe2(p->output, O_CLOEXEC) != 0) {
        p->failure = errno;
    } else {
        failure = pthread_create(&thread, NULL, spawn_confined, p);
        if (failure == 0) {
            pthread_join(thread, NULL);
        } else {
            p->failure = failure;
        }
        (void)close(p->output[1]);
        p->output[1] = -1;
    }
    return p->failure == 0 && p->pid > 0;
}

/* Lets the shell go on, once it is the first choice of the kernel's OOM killer.
 * It cannot arrange that itself, because its sandbox has no /proc. */
static bool release(const struct process *p)
{
    static const char highest[] = "1000";
    char path[64];
    int file;

    (void)snprintf(path, sizeof path, "/proc/%ld/oom_score_adj", (long)p->pid);
    file = open(path, O_WRONLY | O_CLOEXEC);
    if (file >= 0) {
        const ssize_t ignored = write(file, highest, sizeof highest - 1);

        (void)ignored;
        (void)close(file);
    }
    return write(p->input[1], "\n", 1) == 1;
}

static int64_t now_ms(void)
{
    struct timespec now = {0};

    (void)clock_gettime(CLOCK_MONOTONIC, &now);
    return (int64_t)now.tv_sec * 1000 + now.tv_nsec / 1000000;
}

/* Reads the compiler's output to its end, and keeps the start of it as one
 * printable line. Returns false if it is time to stop the compiler. */
static bool collect(const struct process *p, char said[static SAID_BYTES])
{
    int64_t deadline = now_ms() + (int64_t)p->options->wall_seconds * 1000;
    struct pollfd waiting = {.fd = p->output[0], .events = POLLIN};
    bool is_released = false;
    size_t used = 0;

    while (!atomic_load(p->command->cancelled) && now_ms() < deadline) {
        char buffer[4096];
        ssize_t size;

        if (poll(&waiting, 1, POLL_MS) <= 0) {
            continue;
        }
        size = read(waiting.fd, buffer, sizeof buffer);
        if (size == 0) {
            return true;
        }
        if (!is_released) {
            is_released = true;
            if (!release(p)) {
                return false;
            }
            continue;
        }
        for (ssize_t i = 0; i < size && used + 1 < SAID_BYTES; i++) {
            said[used++] =
                (char)(buffer[i] >= ' ' && buffer[i] <= '~' ? buffer[i] : ' ');
        }
    }
    return false;
}

static uint64_t to_ms(struct timeval time)
{
    return (uint64_t)time.tv_sec * 1000 + (uint64_t)time.tv_usec / 1000;
}

/* Returns the shell's exit status. */
static int reap(const struct process *p)
{
    struct rusage usage = {0};
    int status = 0;
    pid_t waited;

    do {
        waited = wait4(p->pid, &status, 0, &usage);
    } while (waited < 0 && errno == EINTR);
    p->command->used_ms = to_ms(usage.ru_utime) + to_ms(usage.ru_stime);
    return waited == p->pid && WIFEXITED(status) ? WEXITSTATUS(status)
                                                 : STATUS_KILLED;
}

static enum wasm_outcome finish(const struct process *p,
                                struct wasm_error *error)
{
    char said[SAID_BYTES] = "";
    const bool has_ended = collect(p, said);
    int status;

    if (!has_ended) {
        (void)kill(-p->pid, SIGKILL);
        (void)snprintf(said, sizeof said, "it was stopped before it finished");
    }
    status = reap(p);
    if (has_ended && status == 0) {
        return WASM_COMPILED;
    }
    (void)snprintf(error->text, sizeof error->text, "%.80s failed: %s",
                   p->options->program,
                   said[0] != '\0' ? said : "it may have reached a limit");
    /* gcc outlives a pass that is killed, and says so. */
    return !has_ended || status == STATUS_KILLED || strstr(said, "Killed")
               ? WASM_INTERRUPTED
               : WASM_REFUSED;
}

enum wasm_outcome wasm_toolchain_run(
    const struct wasm_compiler_options *options, struct wasm_command *command,
    struct wasm_error *error)
{
    struct process p = {.options = options,
                        .command = command,
                        .input = {-1, -1},
                        .output = {-1, -1},
                        .step = "start"};
    enum wasm_outcome outcome = WASM_INTERRUPTED;

    if (start(&p)) {
        outcome = finish(&p, error);
    } else {
        (void)snprintf(error->text, sizeof error->text, "cannot %s %.160s: %s",
                       p.step, options->program, strerror(p.failure));
    }
    for (size_t i = 0; i < 4; i++) {
        const int end = i < 2 ? p.input[i] : p.output[i - 2];

        if (end >= 0) {
            (void)close(end);
        }
    }
    return outcome;
}
