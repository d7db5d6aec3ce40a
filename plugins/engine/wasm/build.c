/* SPDX-License-Identifier: Apache-2.0
 *
 * build.c - each translation unit becomes a durable object file, so an
 * interrupted build loses only the units that were under way.
 */
#include "build.h"

#include "emit.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <limits.h>
#include <pthread.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

/* Packages require that a library is hardened and names the C library. */
#define LINK_FLAGS "-shared -s -Wl,-z,relro,-z,now,--no-as-needed -lm"
#define JOBS_MAX 64u
#define COMMAND_SECONDS_MAX 600u
/* Sources, objects and the library, and a reserve for the node's stores. */
#define DISK_BYTES_PER_INSTRUCTION 512u
#define DISK_RESERVE_BYTES (32u << 20)

struct build {
    const struct wasm_order *order;
    struct wasm_plan *plan;

    pthread_mutex_t lock; /* guards the rest */
    struct wasm_progress progress;
    uint32_t next_unit;
    enum wasm_outcome outcome; /* the first failure */
    struct wasm_error *error;
};

/* A large function that the compiler refuses goes on to the next of these. */
static const struct attempt {
    const char *optimisation;
    bool interprets;
} attempts[] = {{"-O2", false}, {"-O1", false}, {"-O1", true}};

bool wasm_file_error(struct wasm_error *error, const char *action,
                     const char *path)
{
    (void)snprintf(error->text, sizeof error->text, "cannot %s %.160s: %s",
                   action, path, strerror(errno));
    return false;
}

static const char *file_of(const struct build *b, uint32_t unit,
                           const char *suffix, char path[static PATH_MAX])
{
    (void)snprintf(path, PATH_MAX, "%s/%" PRIu32 ".%s", b->order->folder, unit,
                   suffix);
    return path;
}

static bool is_last(const struct build *b, uint32_t unit)
{
    return unit + 1 == b->plan->units;
}

static bool is_finished(const struct build *b, uint32_t unit)
{
    char path[PATH_MAX];

    return access(file_of(b, unit, "o", path), F_OK) == 0;
}

static void announce(struct build *b, enum wasm_stage stage)
{
    const struct wasm_compiler_options *options = b->order->options;

    b->progress.stage = stage;
    if (options->progress != NULL) {
        options->progress(options->context, &b->progress);
    }
}

static bool has_disk_space(const struct build *b, struct wasm_error *error)
{
    const uint64_t needed =
        DISK_RESERVE_BYTES +
        (uint64_t)b->order->module->ir_count * DISK_BYTES_PER_INSTRUCTION;
    struct statvfs disk;

    if (statvfs(b->order->folder, &disk) != 0 || disk.f_blocks == 0 ||
        (uint64_t)disk.f_bavail * disk.f_frsize >= needed) {
        return true;
    }
    (void)snprintf(error->text, sizeof error->text,
                   "compiling it needs %" PRIu64 " MiB of free disk space",
                   needed >> 20);
    return false;
}

static bool write_source(const struct build *b, uint32_t unit, bool interprets,
                         struct wasm_error *error)
{
    char path[PATH_MAX];
    FILE *out = fopen(file_of(b, unit, "c", path), "we");
    bool written;

    if (out == NULL) {
        return wasm_file_error(error, "write", path);
    }
    written = wasm_emit(b->plan, unit, interprets, out);
    return (fclose(out) == 0 && written) ||
           wasm_file_error(error, "write", path);
}

/* A crash must not leave half a file under the final name. */
static bool publish(const struct build *b, uint32_t unit,
                    struct wasm_error *error)
{
    char from[PATH_MAX];
    char object[PATH_MAX];
    const char *to =
        is_last(b, unit) ? b->order->library : file_of(b, unit, "o", object);
    int fd =
        open(file_of(b, unit, "new", from), O_RDONLY | O_NOFOLLOW | O_CLOEXEC);
    bool done = fd >= 0 && fchmod(fd, 0700) == 0 && fsync(fd) == 0 &&
                rename(from, to) == 0;

    if (!done) {
        wasm_file_error(error, "store", to);
    }
    if (fd >= 0) {
        (void)close(fd);
    }
    return done;
}

/* Adds to the CPU time used, and returns what the next command may take. */
static uint32_t spend(struct build *b, uint64_t ms)
{
    const uint64_t limit = b->order->options->cpu_seconds;
    uint64_t used;

    pthread_mutex_lock(&b->lock);
    b->progress.cpu_ms += ms;
    used = b->progress.cpu_ms / 1000;
    pthread_mutex_unlock(&b->lock);
    if (used >= limit) {
        return 0;
    }
    return limit - used < COMMAND_SECONDS_MAX ? (uint32_t)(limit - used)
                                              : COMMAND_SECONDS_MAX;
}

static enum wasm_outcome try_unit(struct build *b, uint32_t unit,
                                  const struct attempt *attempt,
                                  struct wasm_error *error)
{
    const bool links = is_last(b, unit);
    char arguments[128];
    char source[PATH_MAX];
    struct wasm_command command = {.folder = b->order->folder,
                                   .arguments = arguments,
                                   .cpu_seconds = spend(b, 0),
                                   .cancelled = b->order->cancelled};
    enum wasm_outcome outcome = WASM_INTERRUPTED;

    if (command.cpu_seconds == 0) {
        (void)snprintf(error->text, sizeof error->text,
                       "compiling it takes more than %" PRIu32 " s of CPU time",
                       b->order->options->cpu_seconds);
        return WASM_REFUSED;
    }
    (void)snprintf(
        arguments, sizeof arguments, "%s -o %" PRIu32 ".new %" PRIu32 ".c%s %s",
        attempt->optimisation, unit, unit, links && unit > 0 ? " [0-9]*.o" : "",
        links ? LINK_FLAGS : "-c");
    if (has_disk_space(b, error) &&
        write_source(b, unit, attempt->interprets, error)) {
        outcome = wasm_toolchain_run(b->order->options, &command, error);
        (void)spend(b, command.used_ms);
    }
    (void)unlink(file_of(b, unit, "c", source));
    return outcome == WASM_COMPILED && !publish(b, unit, error)
               ? WASM_INTERRUPTED
               : outcome;
}

static void compile_unit(struct build *b, uint32_t unit)
{
    const struct attempt *attempt = attempts;
    struct wasm_error error;
    enum wasm_outcome outcome = try_unit(b, unit, attempt, &error);

    while (outcome == WASM_REFUSED && !attempt->interprets &&
           unit < b->plan->large) {
        outcome = try_unit(b, unit, ++attempt, &error);
    }
    pthread_mutex_lock(&b->lock);
    if (outcome == WASM_COMPILED) {
        b->progress.units_done++;
        b->progress.interpreted += attempt->interprets;
        announce(b, WASM_ADVANCED);
    } else if (b->outcome == WASM_COMPILED) {
        b->outcome = outcome;
        *b->error = error;
    }
    pthread_mutex_unlock(&b->lock);
}

/* Works through all units but the last, which needs the others. */
static void *work(void *argument)
{
    struct build *b = argument;

    pthread_mutex_lock(&b->lock);
    while (b->outcome == WASM_COMPILED && !is_last(b, b->next_unit)) {
        const uint32_t unit = b->next_unit++;

        pthread_mutex_unlock(&b->lock);
        if (!is_finished(b, unit)) {
            compile_unit(b, unit);
        }
        pthread_mutex_lock(&b->lock);
    }
    pthread_mutex_unlock(&b->lock);
    return NULL;
}

static void compile_units(struct build *b)
{
    pthread_t helpers[JOBS_MAX];
    uint32_t count = 0;

    while (count + 1 < b->order->options->jobs && count < JOBS_MAX &&
           pthread_create(&helpers[count], NULL, work, b) == 0) {
        count++;
    }
    work(b);
    while (count > 0) {
        pthread_join(helpers[--count], NULL);
    }
    if (b->outcome == WASM_COMPILED) {
        compile_unit(b, b->next_unit);
    }
}

enum wasm_outcome wasm_build(const struct wasm_order *order,
                             struct wasm_error *error)
{
    struct build b = {
        .order = order,
        .plan = wasm_plan_new(order->module, order->options->unit_size),
        .lock = PTHREAD_MUTEX_INITIALIZER,
        .error = error};

    if (b.plan == NULL) {
        (void)snprintf(error->text, sizeof error->text,
                       "there is no memory to generate its source");
        return WASM_INTERRUPTED;
    }
    b.progress = (struct wasm_progress){.module = order->title,
                                        .bytes = order->module->binary_size,
                                        .units = b.plan->units,
                                        .interpreted = b.plan->oversized};
    for (uint32_t unit = 0; !is_last(&b, unit); unit++) {
        b.progress.units_done += is_finished(&b, unit);
    }
    announce(&b, WASM_BEGUN);
    compile_units(&b);
    announce(&b, WASM_ENDED);
    pthread_mutex_destroy(&b.lock);
    free(b.plan);
    return b.outcome;
}
